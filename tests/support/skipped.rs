//! A test that lacks something outside the repository says so. The end of the gate's output repeats these lines.
#![allow(clippy::disallowed_methods, reason = "the thread has the name of the test")]

use std::fmt::Display;
use std::io::{self, Write};

/// Says that the running test leaves out its cases that need this.
pub fn without(needed: impl Display) {
    let thread = std::thread::current();
    let line = format!("SKIPPED: {} needs {needed}\n", thread.name().expect("the thread of a test has its name"));
    // The output of `eprintln!` is shown only if the test fails.
    io::stderr().write_all(line.as_bytes()).expect("a terminal, or a file");
}
