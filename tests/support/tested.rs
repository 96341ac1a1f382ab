//! The program that the tests call.
#![allow(clippy::disallowed_methods, reason = "the environment chooses the program")]

use std::process::Command;
use std::sync::LazyLock;

/// The program that cargo has built for the tests. The gate names the installed one in `KRAFTBED_TESTED`, which simulates faster.
pub fn program() -> &'static str {
    static NAMED: LazyLock<Option<String>> = LazyLock::new(|| std::env::var("KRAFTBED_TESTED").ok());
    NAMED.as_deref().unwrap_or(env!("CARGO_BIN_EXE_kraftbed"))
}

/// A call of the program. It may start the commands that files name, because the tests write those files.
pub fn command() -> Command {
    let mut command = Command::new(program());
    command.env("KRAFTBED_RUN_COMMANDS", "yes");
    command
}
