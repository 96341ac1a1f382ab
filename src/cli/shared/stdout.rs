//! Standard output and standard error, as our own commands write to them.
//!
//! The reader may close the output early (`| head -1`): the command ignores that and ends as it would have otherwise.
//! A full disk is an error.
//!
//! The output may contain names and texts from users' files. They are escaped here ([`plain`]), so that none of them
//! controls a terminal or imitates a line of kraftbed.

use std::error::Error;
use std::fmt::{self, Display};
use std::io::{ErrorKind, Write, stderr, stdout};

use crate::cli::shared::progress;
use crate::text::plain;

/// The output could not be written.
#[derive(Debug)]
pub struct Unwritten(std::io::Error);

impl Display for Unwritten {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot write to standard output: {}", self.0)
    }
}

impl Error for Unwritten {}

/// Writes a line to standard error, and ignores a closed one.
pub fn complain(text: impl Display) {
    complain_lines(plain::line(text));
}

/// The same for a text of several lines. Users' texts in it must be escaped with [`plain::line`].
pub(crate) fn complain_lines(text: impl Display) {
    // The harness of the unit tests captures only the output of the macros.
    if cfg!(test) {
        return eprintln!("{text}");
    }
    let _pause = progress::pause();
    let _ = writeln!(stderr(), "{}", plain::lines(text));
}

/// Writes a line, whatever line ends are in the names and values that it quotes.
pub fn say(text: impl Display) -> Result<(), Unwritten> {
    write(plain::line(text))
}

/// The same for a sentence, which is broken into lines that fit a terminal.
pub(crate) fn say_folded(text: impl Display) -> Result<(), Unwritten> {
    write(plain::folded(&plain::line(text)))
}

/// Writes a remark of kraftbed to standard error, in lines that fit a terminal.
pub(crate) fn remark(text: impl Display) {
    complain_lines(plain::folded(&plain::line(format_args!("kraftbed: {text}"))));
}

/// Writes a text of several lines, or JSON. Users' texts in it must be escaped with [`plain::line`], or be JSON strings.
pub fn say_lines(text: impl Display) -> Result<(), Unwritten> {
    write(plain::lines(text))
}

fn write(text: String) -> Result<(), Unwritten> {
    if cfg!(test) {
        println!("{text}");
        return Ok(());
    }
    let (_pause, mut out) = (progress::pause(), stdout().lock());
    match writeln!(out, "{text}").and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Unwritten(error)),
        _ => Ok(()),
    }
}
