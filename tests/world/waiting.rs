//! A command that waits for a slow core or a build shows its progress, also in a pipe.

use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Stdio};

use crate::program::{Desk, PROGRESS, ROOT};

/// The toy, which hangs as soon as it is asked to start a node.
const CORE: &str = r#"
import json, subprocess, sys, time
toy = subprocess.Popen([sys.executable, sys.argv[1]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
for line in sys.stdin:
    if any(it["type"] == "start" for it in json.loads(line)):
        time.sleep(100)
    print(line, end="", file=toy.stdin, flush=True)
    print(toy.stdout.readline(), end="", flush=True)
"#;

/// The first line of progress. The command is killed then, and its core ends with it.
fn first_progress(mut command: Command) -> String {
    let mut process = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the built program starts");
    let mut told = Vec::new();
    let lines = BufReader::new(process.stderr.take().expect("a pipe")).lines().map_while(Result::ok);
    let first = lines.inspect(|line| told.push(line.clone())).find(|line| line.starts_with(PROGRESS));
    process.kill().and_then(|()| process.wait()).expect("the process is ours");
    first.unwrap_or_else(|| panic!("{command:?} has shown no progress: {told:?}"))
}

#[test]
fn a_command_that_waits_says_for_what() {
    let desk = Desk::new("waiting");
    desk.write("core.py", CORE);
    desk.write("calm.json", r#"{ "about": "Calm.", "version": 1, "voters": 1, "duration": "1s" }"#);
    // This stands in for a slow build. It ends when kraftbed has ended.
    desk.write("bin/go", "#!/bin/sh\nwhile kill -0 $PPID; do sleep 1; done\n");
    std::fs::set_permissions(desk.folder.join("bin/go"), PermissionsExt::from_mode(0o755)).expect("a file");
    let core = format!("python3 core.py {ROOT}/src/cores/toy/toy.py");
    let cases: [(&[&str], &str); 7] = [
        (&["run", "calm.json", "--core", &core], "running calm with seed 1"),
        (&["sweep", "calm.json", "--seeds", "3", "--core", &core, "--quiet"], "sweeping: 0/3 runs"),
        (&["shrink", "calm.json", "--core", &core], "shrinking calm with seed 1: at most "),
        (&["keep", "calm.json", "--core", &core], "running calm with seed 1"),
        (&["core", "check", &core], "checking the core with the scenario check_calm"),
        (&["run", "calm.json", "--core", "sleep 100"], "starting the core sleep 100"),
        (&["run", "calm.json", "--core", "etcd"], "building etcd in "),
    ];
    let path = format!("{}:{}", desk.folder.join("bin").display(), env!("PATH"));
    std::thread::scope(|scope| {
        for (words, expected) in cases {
            let mut command = desk.command(words);
            command.env("PATH", &path).env("XDG_CACHE_HOME", desk.folder.join("cache"));
            scope.spawn(move || {
                let line = first_progress(command);
                assert!(line.contains(expected), "{words:?}: {line}");
            });
        }
    });
}
