//! Follows a run with the debugger in `tests/cores/debugger`.

use std::io::{BufRead, BufReader};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;

use crate::support::jvm_probe::jdk;
use crate::support::program::call_line;
use crate::{ROOT, tested};

/// Attaches once, as soon as the command announces its port. Returns the debugger's line for each of its commands, and
/// the standard output of the command.
pub fn follow(command: &mut Command, commands: &[&str]) -> (Vec<String>, String) {
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command starts");
    let errors = BufReader::new(child.stderr.take().expect("a pipe")).lines().map_while(Result::ok);
    let mut errors = errors.inspect(|line| eprintln!("{line}"));
    let address = errors.find_map(|line| Some(line.split_once("-attach ")?.1.to_owned())).expect("an address");
    TcpStream::connect(&address).expect("the port listens when it is announced");
    thread::spawn(move || errors.count());
    let mut debugger = Command::new(jdk().join("bin/java"));
    debugger.args(["-XX:TieredStopAtLevel=1", &format!("{ROOT}/tests/cores/debugger/Session.java"), &address]);
    let session = debugger.args(commands).stderr(Stdio::inherit()).output().expect("the debugger starts");
    let lines = Vec::from_iter(String::from_utf8_lossy(&session.stdout).lines().map(str::to_owned));
    println!("{lines:#?}");
    if !session.status.success() {
        child.kill().expect("the command can be killed");
        // The command's own children may keep the pipe open.
        drop(child.stdout.take());
    }
    let output = child.wait_with_output().expect("the command ends");
    assert!(session.status.success(), "the debugger has failed");
    (lines, String::from_utf8(output.stdout).expect("UTF-8"))
}

/// The same for kraftbed with these words. Its digest must be the same as without a debugger.
pub fn follow_same_run(folder: &Path, line: &str, commands: &[&str]) -> Vec<String> {
    let (_, plain) = call_line(folder, line);
    let mut command = tested::command();
    let (lines, told) = follow(command.args(line.split(' ')).arg("--debug=0").current_dir(folder), commands);
    assert_eq!(digest(&told), digest(&plain));
    lines
}

#[track_caller]
pub fn digest(told: &str) -> &str {
    told.split_once("digest ").and_then(|(_, rest)| rest.split_whitespace().next()).unwrap_or_else(|| panic!("{told}"))
}
