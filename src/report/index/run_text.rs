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

/// The address of the page in a run's folder. Only the parts of a relative path get that far, and each is spelled as in an address.
pub(super) fn page_address(folder: &str) -> String {
    let spelled = |byte: u8| match byte {
        b'/' | b'.' | b'-' | b'_' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' => char::from(byte).to_string(),
        other => format!("%{other:02X}"),
    };
    format!("./{}/report.html", String::from_iter(folder.bytes().map(spelled)))
}
