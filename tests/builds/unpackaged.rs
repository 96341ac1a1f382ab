//! The program also installs from a checkout, and from the URL of a repository.

use std::process::Command;

use crate::installed::{Installed, Optimization, install};
use crate::program::{Answer, ROOT};

/// The README's command.
#[test]
fn from_a_checkout() {
    let program = install("path", ["--path", ROOT], Optimization::OfProfile);
    Installed::new("path", program).does_its_work(&commit());
}

#[test]
fn from_a_repository() {
    let program = install("git", ["--git", &format!("file://{ROOT}")], Optimization::Off);
    Installed::new("git", program).does_its_work(&commit());
}

fn commit() -> String {
    Answer::of(Command::new("git").args(["-C", ROOT, "rev-parse", "HEAD"]).output().expect("git starts")).stdout
}
