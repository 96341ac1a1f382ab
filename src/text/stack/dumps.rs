//! Reads the stacks that Go, Python, Java and Rust print to standard error.
//!
//! The results leave out the frames of the language's runtime and standard library, and those of kraftbed's kits.

use crate::text::stack::FRAMES_SHOWN;

/// The frames of the last stack that was printed with these words, innermost first.
pub(super) fn frames_of(words: &str, standard_error: &str) -> Vec<String> {
    let Some(words) = words.lines().next().filter(|words| !words.is_empty()) else { return Vec::new() };
    let frames = [python, java, go, rust].iter().find_map(|read| read(words, standard_error));
    without_recursion(frames.unwrap_or_default())
}

/// The last fatal error of Go's runtime, with its frames in the form of the Go kit.
pub(crate) fn fatal_error_of_go(standard_error: &str) -> Option<String> {
    let words = standard_error.lines().rfind(|line| line.starts_with("fatal error: "))?;
    let frames = without_recursion(go(words, standard_error)?);
    let list = frames[..frames.len().min(FRAMES_SHOWN)].join(", from ");
    Some(if list.is_empty() { words.to_owned() } else { format!("{words}, in {list}") })
}

/// The running goroutine follows the words. A frame has two lines: `main.poll(0x1)`, and `\t/a/raft.go:7 +0x1d`.
fn go(words: &str, text: &str) -> Option<Vec<String>> {
    let is_head = |line: &&str| line.starts_with("goroutine ") && line.contains("[running");
    let mut lines = text[text.rfind(words)?..].lines();
    lines.find(is_head)?;
    let lines = Vec::from_iter(lines.take_while(|line| !line.is_empty() && !line.starts_with("created by ")));
    // A function that recovers from a panic prints its own frame first.
    let start = lines.iter().rposition(|line| line.starts_with("panic(")).map_or(0, |panic| panic + 1);
    let frame = |pair: &[&str]| {
        let function = pair[0].rsplit_once('(')?.0;
        let place = pair[1].strip_prefix('\t')?.rsplit('/').next()?.split(' ').next()?;
        let root = function.split('/').next().filter(|_| function.contains('/')).or(function.split('.').next())?;
        let is_own = !GO_ROOTS.split_whitespace().any(|other| other == root) && !pair[1].contains("/go-kit/");
        is_own.then(|| format!("{} ({place})", function.rsplit('/').next().unwrap_or(function)))
    };
    Some(lines[start..].windows(2).filter_map(frame).collect())
}

/// The words end with the innermost frame, `at poll(raft.py:7)`. A traceback has `File "/a/raft.py", line 7, in poll`.
fn python(words: &str, text: &str) -> Option<Vec<String>> {
    let innermost = words.rsplit_once(" at ")?.1;
    let frame = |line: &str| {
        let (path, rest) = line.strip_prefix("  File \"")?.split_once("\", line ")?;
        let ((number, function), file) = (rest.split_once(", in ")?, path.rsplit('/').next()?);
        let is_standard = path.contains("/lib/python") && !path.contains("-packages/");
        (!is_standard && file != "conversation.py" && function != "<module>")
            .then(|| format!("{function}({file}:{number})"))
    };
    text.rsplit(TRACEBACK).find_map(|traceback| {
        let frames = Vec::from_iter(traceback.lines().rev().filter_map(frame).skip_while(|it| it != innermost));
        Some(frames).filter(|frames| !frames.is_empty())
    })
}

/// The words end with the innermost frame, `at a.Raft.poll(Raft.java:7)`. Frames of the JDK begin with their module.
fn java(words: &str, text: &str) -> Option<Vec<String>> {
    let first = format!("\tat {}\n", words.rsplit_once(" at ")?.1);
    let frames = text[text.rfind(&first)?..].lines().map_while(|line| line.strip_prefix("\tat "));
    let is_own = |frame: &&str| !["java.", "jdk.", "kraftbed."].iter().any(|other| frame.starts_with(other));
    Some(frames.filter(is_own).map(str::to_owned).collect())
}

/// The words follow the line `thread 'main' panicked at /a/raft-0.7.0/src/log.rs:7:5:`, which names no function.
fn rust(words: &str, text: &str) -> Option<Vec<String>> {
    let head = text[..text.rfind(&format!(":\n{words}"))?].lines().last()?;
    let place = head.split_once(" panicked at ")?.1.rsplit_once(':')?.0;
    let start = place.rfind("/src/").and_then(|end| place[..end].rfind('/')).map_or(0, |slash| slash + 1);
    Some(vec![place[start..].to_owned()])
}

/// Each frame once. A stack may overflow anywhere in a cycle of calls, so the cycle begins with its smallest frame.
fn without_recursion(frames: Vec<String>) -> Vec<String> {
    let is_in_cycle = |frame: &&String| frames.iter().filter(|other| other == frame).count() >= RECURSION_MIN;
    let smallest = frames.iter().filter(is_in_cycle).min();
    let mut distinct = Vec::new();
    for frame in frames.iter().skip_while(|frame| smallest.is_some_and(|smallest| smallest != *frame)) {
        if !distinct.contains(frame) {
            distinct.push(frame.clone());
        }
    }
    distinct
}

pub(super) const TRACEBACK: &str = "Traceback (most recent call last):";

/// A frame that a stack has so often is part of an endless recursion. Go prints only a hundred frames.
const RECURSION_MIN: usize = 8;

/// The first parts of the import paths of Go's standard library, and of the kit.
const GO_ROOTS: &str = "archive bufio bytes cmp compress container context crypto database encoding errors fmt hash \
    internal io iter kraftbed log maps math mime net os path reflect regexp runtime slices sort strconv strings sync \
    syscall text time unicode";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stack_keeps_only_the_frames_of_the_core_in_every_language() {
        let go = "node 1 panics: lost\ngoroutine 1 [running]:\nruntime/debug.Stack()\n\t/go/stack.go:26 +0x5e\n\
            main.step.func1()\n\t/a/main.go:71 +0x1\npanic({0x1, 0x2})\n\t/go/panic.go:7 +0x1\nsort.Slice(...)\n\t/go/a.go:1\n\
            go.etcd.io/raft/v3.(*raft).Step(0x1, {0x2})\n\t/m/raft.go:7 +0x1d\n\
            kraftbed/kit/protocol.Serve()\n\t/k/protocol.go:80 +0x1\nmain.main()\n\t/a/main.go:3 +0x1\n";
        let python = "Traceback (most recent call last):\n  File \"/a/conversation.py\", line 9, in answer\n    x()\n  \
            File \"/a/toy.py\", line 3, in on_tick\n    y()\n  File \"/a/toy.py\", line 7, in poll\n    z()\n  \
            File \"/usr/lib/python3.11/json/decoder.py\", line 1, in decode\nKeyError: 7\n";
        let java = "a.Error: no\n\tat java.base/java.util.List.get(List.java:1)\n\tat a.B.poll(B.java:7)\n\
            \tat a.B.run(B.java:3)\n\tat kraftbed.Main.step(Main.java:9)\nlater\n\tat a.C.other(C.java:1)\n";
        let rust = "thread 'main' (7) panicked at /r/raft-0.7.0/src/log.rs:7:5:\nlost\nnote: run with\n";
        for (words, text, frames) in [
            ("lost", go, &["v3.(*raft).Step (raft.go:7)", "main.main (main.go:3)"][..]),
            ("KeyError: 7 at poll(toy.py:7)", python, &["poll(toy.py:7)", "on_tick(toy.py:3)"]),
            ("a.Error: no at a.B.poll(B.java:7)", java, &["a.B.poll(B.java:7)", "a.B.run(B.java:3)"]),
            ("lost", rust, &["raft-0.7.0/src/log.rs:7"]),
        ] {
            assert_eq!(frames_of(words, text), frames);
            assert!(frames_of("other words at b(b.py:1)", text).is_empty());
        }
    }

    #[test]
    fn a_stack_overflow_has_the_same_text_wherever_the_stack_ends() {
        let (a, b) = ("main.a(0x1)\n\t/a/a.go:1 +0x1 fp=0x1\n", "main.b(0x1)\n\t/a/a.go:2 +0x1 fp=0x1\n");
        for innermost in ["", b, "main.leaf()\n\t/a/a.go:9 +0x1\n"] {
            let dump = format!(
                "fatal error: stack overflow\n\nruntime stack:\nruntime.throw()\n\t/go/panic.go:1\n\n\
                 goroutine 7 gp=0x1 [running]:\n{innermost}{}...99 frames elided...\nmain.run()\n\t/a/a.go:3 +0x1\n\n\
                 goroutine 1 [sleep]:\nmain.main()\n\t/a/a.go:4\n",
                [a, b].concat().repeat(20)
            );
            let expected =
                "fatal error: stack overflow, in main.a (a.go:1), from main.b (a.go:2), from main.run (a.go:3)";
            assert_eq!(fatal_error_of_go(&dump).as_deref(), Some(expected));
        }
    }
}
