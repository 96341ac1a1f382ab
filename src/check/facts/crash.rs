//! Reduces the text of a crash to the part that is the same in every run with that bug: its words and its function.
//!
//! A core reports a crash as free text, in the way of its language, and stored results have only that text. Values and line
//! numbers are left out, because they change with the seed and with every edit. If a text names no function, its file counts.

/// A fault in the code of a node that ends the whole process, because no adapter can answer after it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum CauseOfEnd<'a> {
    /// The adapter has ended the process with the protocol's exit code for an endless loop.
    Spins(&'a str),
    /// The runtime of the language has ended it, for an error that no program can catch.
    Crashed(&'a str),
}

impl CauseOfEnd<'_> {
    /// With the last words of the process. `None` if the adapter may be at fault.
    pub fn parse(trouble: &str) -> Option<CauseOfEnd<'_>> {
        let end = before(before(trouble, "; it was asked "), " after the beginning of an answer, ");
        let end = end.strip_prefix("the core has ended with ")?;
        if let Some(words) = end.strip_suffix(" (exit status: 76)") {
            return Some(CauseOfEnd::Spins(words));
        }
        let words = before(before(end, " (exit status: "), " (signal: ");
        FATAL_ERRORS.iter().any(|error| words.starts_with(error)).then_some(CauseOfEnd::Crashed(words))
    }
}

/// The identity of a panic or an exception: `index N is out of range, in raft.(*Raft).commit`.
pub(super) fn of_panic(text: &str) -> String {
    let text = text.trim();
    match [tokio_kit, rust, go_kit, python, java].iter().find_map(|split| split(text)) {
        Some((message, place)) => format!("{}, in {}", without_values(message), without_closures(place)),
        None => without_values(text),
    }
}

/// The identity of the end of a process: that of its last words, or else its exit status. Its last input does not count.
pub(super) fn of_end(trouble: &str) -> String {
    let end = before(before(trouble, "; it was asked "), " after the beginning of an answer, ");
    match end.split_once(" with ") {
        Some((_, words)) => of_panic(before(before(words, " (exit status: "), " (signal: ")),
        None => end.to_owned(),
    }
}

/// `panic in FUNCTION at src/raft.rs:7: MESSAGE`.
fn tokio_kit(text: &str) -> Option<(&str, &str)> {
    let (function, rest) = text.strip_prefix("panic in ")?.split_once(" at ")?;
    let (place, message) = rest.split_once(char::is_whitespace)?;
    place.contains(".rs:").then_some((message, function))
}

/// `panic at src/raft.rs:7: MESSAGE`. The folders above `src` may name a version or a checkout.
fn rust(text: &str) -> Option<(&str, &str)> {
    let rest = text.strip_prefix("panic at ").or_else(|| Some(text.split_once("panicked at ")?.1))?;
    let (place, message) = rest.split_once(char::is_whitespace)?;
    Some((message, place.split_once(':')?.0.rsplit("src/").next()?))
}

/// `MESSAGE, in FUNCTION (raft.go:7), from CALLER (raft.go:3)`. The packages `log` and `os` only carry out a crash.
fn go_kit(text: &str) -> Option<(&str, &str)> {
    let (message, stack) = text.rsplit_once(", in ").filter(|(_, stack)| stack.contains(".go:"))?;
    let frame = stack.split(", from ").find(|frame| !matches!(before(frame, "."), "log" | "os"))?;
    Some((message, before(frame, " (")))
}

/// A traceback, or `MESSAGE (File "raft.py", line 7, in FUNCTION)`.
fn python(text: &str) -> Option<(&str, &str)> {
    let (start, frame) = text.rsplit_once("File \"")?;
    let message = start.strip_suffix(" (").or_else(|| frame.lines().skip(1).find(|line| !line.starts_with(' ')))?;
    Some((message, frame.lines().next()?.split_once(", in ")?.1.trim_end_matches(')')))
}

/// A stack of Java or JavaScript, or `MESSAGE at FUNCTION(Raft.java:7)`.
fn java(text: &str) -> Option<(&str, &str)> {
    let of_stack = text.lines().skip(1).find_map(|line| Some((text, line.trim_start().strip_prefix("at ")?)));
    let is_frame = |frame: &str| !frame.contains(' ') && frame.contains(':') && frame.contains('.');
    let (message, frame) = of_stack.or_else(|| text.rsplit_once(" at ").filter(|(_, frame)| is_frame(frame)))?;
    Some((message, frame.split(['(', ':']).next()?.trim_end().rsplit('/').next()?))
}

/// Compilers number closures by their order in the source: `run.func2`, `lambda$poll$3`.
pub(crate) fn without_closures(function: &str) -> String {
    let is_name = |part: &&str| !part.trim_start_matches("func").bytes().all(|byte| byte.is_ascii_digit());
    Vec::from_iter(function.split(['.', '$']).filter(is_name)).join(".")
}

/// The message up to its first empty or indented line, with one `N` for each value or list of values.
pub(crate) fn without_values(message: &str) -> String {
    let lines = message.trim_start().lines().take_while(|line| line.starts_with(|first: char| !first.is_whitespace()));
    let mut words = Vec::from_iter(lines.flat_map(words).map(masked));
    words.dedup();
    words.join(" ")
}

/// Splits a line at the spaces outside brackets, so that a printed structure is one word.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0usize;
    let is_gap = move |letter: char| {
        depth = (depth + usize::from("([{".contains(letter))).saturating_sub(usize::from(")]}".contains(letter)));
        depth == 0 && letter == ' '
    };
    line.split(is_gap).filter(|word| !word.is_empty())
}

/// `N` for a value. A name before it stays: `term=7` and `term(7)` become `term=N`.
fn masked(word: &str) -> String {
    let has_digit = |text: &str| text.contains(|letter: char| letter.is_ascii_digit());
    let bare = word.trim_end_matches([',', '.', ':', ';']);
    let (name, value) = bare.split_at(bare.find(['=', '(', '[', '{']).unwrap_or(bare.len()));
    let is_field = value.contains('=') && value.contains(char::is_alphabetic);
    let has_value = has_digit(value) || is_field || matches!(value.trim_start_matches('='), "[]" | "{}");
    match () {
        () if has_digit(name) || name.starts_with("Optional") || VALUE_WORDS.contains(&name) => "N".to_owned(),
        () if !has_value => word.to_owned(),
        () if name.is_empty() => "N".to_owned(),
        () => format!("{name}=N"),
    }
}

/// The text up to the first `end`, or all of it.
fn before<'a>(text: &'a str, end: &str) -> &'a str {
    text.split_once(end).map_or(text, |(start, _)| start)
}

/// Of Go, and of Rust.
const FATAL_ERRORS: [&str; 4] = [
    "fatal error: stack overflow",
    "fatal error: concurrent map ",
    "fatal error: sync: ",
    "fatal runtime error: stack overflow",
];

/// Values that have no digit.
const VALUE_WORDS: [&str; 8] = ["Some", "None", "null", "<nil>", "true", "false", "True", "False"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_keeps_its_words_and_its_function_in_every_language() {
        for (text, identity) in [
            ("panic at raft-0.9.1/src/core/log.rs:7: term 3 has pears", "term N has pears, in core/log.rs"),
            ("panic in <a::B as a::C>::run at src/b.rs:7: stuck at 3", "stuck at N, in <a::B as a::C>::run"),
            ("7 is lost, in log.Panicf (log.go:4), from a.(*B).run.func2 (b.go:7)", "N is lost, in a.(*B).run"),
            ("no vote, in main.phase2 (b.go:7), from main.run (b.go:3)", "no vote, in main.phase2"),
            ("a.Error: stuck at 7 at a.B.lambda$poll$1(B.java:7)", "a.Error: stuck at N, in a.B.lambda.poll"),
            ("a.Error: no\n\tat a.B.poll(B.java:7)\n\tat a.B.run(B.java:3)", "a.Error: no, in a.B.poll"),
            ("Error: no\n    at B.poll (/a/b.js:7:1)", "Error: no, in B.poll"),
            ("Traceback:\n  File \"a.py\", line 3, in poll\n    x()\nKeyError: 7\n", "KeyError: N, in poll"),
            ("commit(7) is beyond [last(3)], term=2", "commit=N is beyond N term=N"),
            ("assertion failed: end <= log.end()", "assertion failed: end <= log.end()"),
            ("the ends differ\n  left: Leader\n right: Follower", "the ends differ"),
            ("", ""),
        ] {
            assert_eq!(of_panic(text), identity);
        }
    }

    #[test]
    fn values_of_any_form_are_left_out() {
        let values = ["-7", "0x1f", "n2", "1, 2", "[]", "[1 2]", "None", "Some(7)", "OptionalInt.empty", "{a=[b, c]}"];
        for value in values {
            assert_eq!(of_panic(&format!("the vote {value} is lost")), "the vote N is lost", "{value}");
        }
    }

    #[test]
    fn only_a_loop_or_an_error_that_no_adapter_can_catch_is_the_fault_of_the_node() {
        let overflow = "fatal runtime error: stack overflow";
        for (how, cause) in [
            ("it spins (exit status: 76)", Some(CauseOfEnd::Spins("it spins"))),
            ("fatal runtime error: stack overflow (signal: 6 (SIGABRT))", Some(CauseOfEnd::Crashed(overflow))),
            ("fatal error: runtime: out of memory (exit status: 2)", None),
            ("panic: no (exit status: 2)", None),
        ] {
            assert_eq!(CauseOfEnd::parse(&format!("the core has ended with {how}; it was asked tick")), cause);
        }
    }

    #[test]
    fn a_process_is_known_by_its_last_words() {
        for (how, identity) in [
            ("with thread 'main' (81) panicked at src/a.rs:2:5: no (exit status: 101)", "no, in a.rs"),
            ("with KeyError: 7 (File \"a.py\", line 3, in poll) (exit status: 1)", "KeyError: N, in poll"),
            ("with panic: no (exit status: 2) after the beginning of an answer, [{", "panic: no"),
            ("(signal: 11 (SIGSEGV))", "the core has ended (signal: 11 (SIGSEGV))"),
        ] {
            assert_eq!(of_end(&format!("the core has ended {how}; it was asked tick")), identity);
        }
    }
}
