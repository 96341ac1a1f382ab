//! Runs a program that builds a core: Go, cargo, Maven or javac.
#![expect(clippy::disallowed_methods, reason = "cores are built from files, by other programs")]

use std::io::{self, ErrorKind};
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::mpsc;

use rustix::process::{Pid, Signal, kill_process};

use crate::adapters::processes::limits;
use crate::text::plain;

/// Runs it to its end. `needs` names what the user must install if the program is missing. If it fails, the error is the
/// line `failure`, and below it all that the program has printed.
pub(in crate::adapters) fn run(
    command: &mut Command,
    needs: &str,
    failure: impl FnOnce() -> String,
) -> Result<(), String> {
    output(command, needs, failure).map(drop)
}

/// The same, and returns its standard output.
pub(in crate::adapters) fn output(
    command: &mut Command,
    needs: &str,
    failure: impl FnOnce() -> String,
) -> Result<String, String> {
    let program = command.get_program().display().to_string();
    let output = output_unless_interrupted(command).map_err(|error| match error.kind() {
        // A missing folder gives the same error.
        ErrorKind::NotFound if command.get_current_dir().is_none_or(Path::is_dir) => {
            format!("it needs {needs}, and there is no program {program}")
        }
        _ => format!("{program}: {error}"),
    })?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let printed = without_colors(&String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
    let printed = if printed.trim().is_empty() { format!("{program}: {}", output.status) } else { printed };
    Err(format!("{}:\n{}", plain::line(failure()), printed.trim_end()))
}

/// A build takes minutes, for which a cancelled job does not wait.
fn output_unless_interrupted(command: &mut Command) -> io::Result<Output> {
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let (id, (sender, receiver)) = (Pid::from_child(&child), mpsc::channel());
    std::thread::spawn(move || sender.send(child.wait_with_output()));
    while !limits::is_interrupted() {
        if let Ok(output) = receiver.recv_timeout(limits::INTERVAL) {
            return output;
        }
    }
    kill_process(id, Signal::TERM)?;
    Err(ErrorKind::Interrupted.into())
}

/// Writes a file, and the folders above it.
pub(in crate::adapters) fn write(file: &Path, content: impl AsRef<[u8]>) -> Result<(), String> {
    let folder = file.parent().map_or(Ok(()), std::fs::create_dir_all);
    folder.and_then(|()| std::fs::write(file, content)).map_err(at(file))
}

/// Puts the path before an error.
pub(in crate::adapters) fn at(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", plain::line(path.display()))
}

/// Some builds of Maven reset the terminal's colors even in batch mode.
fn without_colors(text: &str) -> String {
    let mut parts = text.split("\u{1b}[");
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| {
        let after = part.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';');
        after.strip_prefix('m').unwrap_or(part)
    });
    [first].into_iter().chain(rest).collect()
}
