//! Commands of the shell, for systems that lack the programs of the same name.

use std::process::Command;

/// `kill`, still without arguments. The program is in a package, procps, that small images leave out.
pub fn kill() -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", "kill \"$@\"", "sh"]);
    command
}
