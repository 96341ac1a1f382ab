//! Finds the frames of a core's own code in the text of a panic or an endless loop, and in the core's standard error.
//!
//! A violation keeps the core's whole text, because signatures and lists of known findings rest on it. Reports show its
//! words in one line, and a few frames below them.

mod dumps;

pub(crate) use dumps::fatal_error_of_go;

/// The text of a panic or an endless loop, taken apart.
pub(crate) struct Crash<'a> {
    /// The text without the Go kit's list of frames.
    pub words: &'a str,
    /// The frames of that list, innermost first: `main.(*Raft).commit (raft.go:7)`.
    frames: Vec<&'a str>,
}

impl<'a> Crash<'a> {
    /// The Go kit writes `WORDS, in FUNCTION (raft.go:7), from CALLER (raft.go:3)`.
    pub fn parse(text: &'a str) -> Crash<'a> {
        let is_frame = |frame: &str| frame.ends_with(')') && frame.contains(".go:") && !frame.contains('\n');
        let split = text.rsplit_once(", in ").filter(|(_, list)| list.split(", from ").next().is_some_and(is_frame));
        let Some((words, list)) = split else { return Crash { words: text, frames: Vec::new() } };
        let frames = list.split(", from ").filter(|frame| is_frame(frame));
        Crash { words, frames: without_logger(frames.collect()) }
    }

    /// The first frames, a line each. If the text has none, they come from the stack that the core has printed with it.
    pub fn lines_of_stack(&self, standard_error: &str) -> Vec<String> {
        let printed = if self.frames.is_empty() { dumps::frames_of(self.words, standard_error) } else { Vec::new() };
        let frames = [self.frames.clone(), without_logger(printed.iter().map(String::as_str).collect())].concat();
        frames.iter().take(FRAMES_SHOWN).map(|frame| format!("at {frame}")).collect()
    }
}

/// The message of a violation in one line, if it reports a panic or an endless loop: its first line, and its innermost
/// frame. Python names an exception in its last line. Any other message stays as it is.
pub(crate) fn headline(message: &str) -> String {
    let first = message.lines().next().unwrap_or_default();
    if let Some(before) = first.strip_suffix(dumps::TRACEBACK) {
        return format!("{before}{}", message.trim_end().lines().last().unwrap_or_default());
    }
    if !is_crash(message) {
        return message.to_owned();
    }
    let Crash { words, frames } = Crash::parse(message);
    let first = words.lines().next().unwrap_or_default();
    frames.first().map_or(first.to_owned(), |frame| format!("{}, in {frame}", first.trim_end_matches(':')))
}

/// The lines of a message that reports a panic or an endless loop, and has several lines or frames.
pub(crate) fn in_lines(message: &str) -> Option<Vec<String>> {
    let crash = Crash::parse(message);
    let is_long = message.contains('\n') || crash.frames.len() > 1;
    let words = crash.words.lines().map(|line| line.replace('\t', "    "));
    (is_long && is_crash(message)).then(|| words.chain(crash.lines_of_stack("")).collect())
}

/// Whether a line is an indented frame, such as `at a.Raft.poll(Raft.java:7)` or `at main.poll (raft.go:7)`.
pub(super) fn is_frame(line: &str) -> bool {
    let frame = line.strip_prefix(' ').and_then(|line| line.trim_start().strip_prefix("at "));
    frame.is_some_and(|frame| frame.ends_with(')') && frame.split(' ').count() <= 2)
}

fn is_crash(message: &str) -> bool {
    let first = message.lines().next().unwrap_or_default();
    [" panicked: ", " is in an endless loop: "].iter().any(|words| first.contains(words))
}

/// Leaves out the innermost frames that only carry out a crash, unless there are no others.
fn without_logger(mut frames: Vec<&str>) -> Vec<&str> {
    let is_logger = |frame: &str| {
        let function = frame.split(" (").next().unwrap_or_default();
        let (package, name) = (function.split('.').next(), function.rsplit('.').next().unwrap_or_default());
        package.is_some_and(|package| GO_LOGGERS.contains(&package))
            || ["Panic", "Fatal"].iter().any(|word| matches!(name.strip_prefix(word), Some("" | "f" | "ln")))
    };
    frames.drain(..frames.iter().position(|frame| !is_logger(frame)).unwrap_or(0));
    frames
}

const FRAMES_SHOWN: usize = 8;

const GO_LOGGERS: [&str; 4] = ["log", "os", "zap", "zapcore"];

#[cfg(test)]
mod tests {
    use super::*;

    const OF_KIT: &str = "node 2 panicked: no entry:\n\twant 3, in log.Panicf (log.go:4), \
        from raft.(*Logger).Panicf (logger.go:9), from raft.(*Log).at (log.go:7), from main.run (main.go:3)";

    #[test]
    fn a_headline_has_one_line_and_the_innermost_frame_of_the_core() {
        let blocked = "no leader; 1 goroutine blocked, in main.a (a.go:1), from main.b (a.go:2)";
        for (message, expected) in [
            (OF_KIT, "node 2 panicked: no entry, in raft.(*Log).at (log.go:7)"),
            (
                "node 0 is in an endless loop: it spins, in main.a (a.go:1), from main.b (a.go:2)",
                "node 0 is in an endless loop: it spins, in main.a (a.go:1)",
            ),
            ("node 0 panicked: a.Error: no\n\tat a.B.poll(B.java:7)", "node 0 panicked: a.Error: no"),
            (
                "node 0 panicked: Traceback (most recent call last):\n  x()\nKeyError: 7\n",
                "node 0 panicked: KeyError: 7",
            ),
            ("node 0 panicked: stuck, in epoch 3 (of 4)", "node 0 panicked: stuck, in epoch 3 (of 4)"),
            (blocked, blocked),
        ] {
            assert_eq!(headline(message), expected);
        }
    }

    #[test]
    fn each_frame_has_a_line() {
        let lines =
            ["node 2 panicked: no entry:", "    want 3", "at raft.(*Log).at (log.go:7)", "at main.run (main.go:3)"];
        assert_eq!(in_lines(OF_KIT).expect("lines"), lines);
        assert_eq!(in_lines(&headline(OF_KIT)), None);
    }
}
