//! How an index shows one run: the sign and the class of its verdict.

use crate::outcome::Exit;

/// The sign of a verdict, which a colour only repeats.
pub fn sign(exit: Exit) -> &'static str {
    match exit {
        Exit::Passed => "✓",
        Exit::Undecided | Exit::NothingSelected => "?",
        Exit::NoProgress => "!",
        Exit::Nondeterminism => "≠",
        Exit::Missed => "○",
        _ => "✗",
    }
}

/// The class of a verdict: `good`, `bad` or `unsure`.
pub fn class(exit: Exit) -> &'static str {
    match exit {
        Exit::Passed => "good",
        Exit::Undecided | Exit::NothingSelected | Exit::Missed => "unsure",
        _ => "bad",
    }
}
