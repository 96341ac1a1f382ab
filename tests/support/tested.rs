//! The program that the tests call.

use std::process::Command;
use std::sync::LazyLock;

use kraftbed::internal::embedded;

/// The program that cargo has built for the tests.
pub fn program() -> &'static str {
    env!("CARGO_BIN_EXE_kraftbed")
}

/// A call of the program.
pub fn command() -> Command {
    let mut command = Command::new(program());
    command.envs(variables());
    command
}

/// The environment of the program. It may start the commands that files name, because the tests write those files.
///
/// Comparing the checkout's bundle with the embedded one takes longer than most calls do, so the tests do that once for all.
pub fn variables() -> [(&'static str, &'static str); 2] {
    static IS_EDITED: LazyLock<bool> = LazyLock::new(embedded::is_edited);
    let checkout = if *IS_EDITED { env!("CARGO_MANIFEST_DIR") } else { "" };
    [("KRAFTBED_RUN_COMMANDS", "yes"), ("KRAFTBED_CHECKOUT", checkout)]
}
