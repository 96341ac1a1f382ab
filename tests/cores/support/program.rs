//! Calls of kraftbed and of other programs.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

use crate::tested;

/// An empty folder. Each test needs another name.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("core-tests").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

/// The exit code and the standard output.
pub fn call(folder: &Path, arguments: &[&str]) -> (i32, String) {
    let output = tested::command().args(arguments).current_dir(folder).output();
    let output = output.expect("the built program starts");
    eprint!("{}", String::from_utf8_lossy(&output.stderr));
    (output.status.code().expect("an exit code"), String::from_utf8(output.stdout).expect("UTF-8"))
}

/// Splits the arguments at blanks. Returns the exit code, and standard output together with standard error.
pub fn call_line(folder: &Path, line: &str) -> (i32, String) {
    let mut command = tested::command();
    let output = command.args(line.split(' ')).current_dir(folder).output().expect("the program starts");
    (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

/// Whether the command succeeds, and all that it prints.
pub fn go(folder: &Path, arguments: &[&str]) -> (bool, String) {
    let Output { status, stdout, stderr } =
        Command::new("go").args(arguments).current_dir(folder).output().expect("Go");
    (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
}

/// The standard output of a command that must succeed.
#[track_caller]
pub fn succeed(command: &mut Command) -> String {
    let output = command.output().expect("the program starts");
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[track_caller]
pub fn shell(folder: &Path, script: &str) {
    succeed(Command::new("sh").args(["-ec", script]).current_dir(folder));
}

pub fn read_json(file: &Path) -> Value {
    serde_json::from_slice(&fs::read(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))).expect("JSON")
}

/// Runs kraftbed, checks its exit code, and returns its output.
#[track_caller]
pub fn printed(folder: &Path, line: &str, expected: i32) -> String {
    let (code, printed) = call_line(folder, line);
    assert_eq!(code, expected, "{line}: {printed}");
    printed
}
