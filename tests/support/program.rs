//! The built program, called as a person calls it, in a folder of its own where `scenarios` is the repository's.
#![expect(clippy::disallowed_methods, reason = "a folder to run in has files")]

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::LazyLock;

use serde_json::Value;

use crate::{folder, tested};

/// Where the repository is.
pub const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// A scenario in each folder. It does not expect its planted bug, so every seed fails, in results called `restarts_as_leader`.
pub const FAILS: &str = "restarts_as_leader.json";

const FAILING: &str = r#"{ "about": "The leader loses power.",
    "version": 1, "voters": 3, "plant": "restarts_as_leader", "workload": [{ "clients": 2, "kind": "producer", "rate": "20/s" }],
    "steps": [{ "when": { "high_watermark_over": 10 }, "do": { "crash": "leader", "lasting": "100ms" } }] }"#;

/// The beginning of a line of progress.
pub const PROGRESS: &str = "kraftbed: [";

/// A folder to run in.
pub struct Desk {
    pub folder: PathBuf,
}

/// How a call ended and what it printed.
pub struct Answer {
    pub code: i32,
    /// Both have each folded line as one.
    pub stdout: String,
    pub stderr: String,
    /// Standard output as it was printed.
    #[allow(dead_code, reason = "not every suite reads it")]
    pub printed: String,
}

impl Desk {
    /// An empty folder of this name with a link to the scenarios.
    pub fn new(name: &str) -> Desk {
        let folder = folder::of_this_run().join("world").join(name);
        let _ = std::fs::remove_dir_all(&folder);
        std::fs::create_dir_all(&folder).expect("the build's folder for tests can be written");
        let link = std::os::unix::fs::symlink(Path::new(ROOT).join("scenarios"), folder.join("scenarios"));
        link.expect("a link can be made");
        let desk = Desk { folder };
        desk.write(FAILS, FAILING);
        desk
    }

    /// Writes a file, and the folders above it.
    pub fn write(&self, file: &str, content: impl AsRef<[u8]>) {
        let path = self.folder.join(file);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect(file);
        std::fs::write(path, content).expect(file);
    }

    #[allow(dead_code, reason = "not every suite reads files")]
    pub fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.folder.join(file)).expect(file)
    }

    /// A call that is still to be started.
    pub fn command(&self, words: &[&str]) -> Command {
        let mut command = tested::command();
        // Seeds and limits of the shell that runs the tests are not those of the tests.
        let is_kept = |name: &OsString| name == "KRAFTBED_CHECKOUT" || name == "KRAFTBED_RUN_COMMANDS";
        for (name, _) in std::env::vars_os().filter(|(name, _)| !is_kept(name)) {
            if ["KRAFTBED_", "MADSIM_TEST_"].iter().any(|ours| name.to_string_lossy().starts_with(ours)) {
                command.env_remove(name);
            }
        }
        command.args(words).env("PATH", &*PATH).current_dir(&self.folder);
        command
    }

    /// Runs the program with these words.
    pub fn call(&self, words: &[&str]) -> Answer {
        Answer::of(self.command(words).output().expect("the built program starts"))
    }

    /// Runs it with `--output json`; it must end with this code.
    pub fn json(&self, words: &[&str], code: i32) -> Value {
        let answer = self.call(&[words, &["--output", "json"]].concat());
        assert_eq!(answer.code, code, "{words:?}: {}", answer.stderr);
        serde_json::from_str(&answer.stdout).expect("one JSON object on stdout")
    }
}

/// The `PATH` of the program, on which `python3` is the interpreter itself. With pyenv or asdf, that name is a script which
/// takes longer than the interpreter's start, and the tests start hundreds of cores.
static PATH: LazyLock<OsString> = LazyLock::new(|| {
    let asked = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
    let interpreter = Answer::of(asked.expect("the tests need python3")).printed;
    let first = folder::of_this_run().join("python");
    let _ = std::fs::remove_dir_all(&first);
    std::fs::create_dir(&first).expect("the build's folder for tests can be written");
    std::os::unix::fs::symlink(interpreter.trim_end(), first.join("python3")).expect("a link can be made");
    let others = std::env::var_os("PATH").expect("a PATH");
    std::env::join_paths([first].into_iter().chain(std::env::split_paths(&others))).expect("a path without a colon")
});

impl Answer {
    /// From a process that has ended.
    pub fn of(output: Output) -> Answer {
        let [printed, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text"));
        // On a busy machine, any command may take long enough to show its progress.
        let stderr = String::from_iter(stderr.split_inclusive('\n').filter(|line| !line.starts_with(PROGRESS)));
        Answer {
            code: output.status.code().unwrap_or(-1),
            stdout: unfolded(&printed),
            stderr: unfolded(&stderr),
            printed,
        }
    }
}

/// Joins each indented line to the one before, if its first word would have made that one wider than 120 columns.
pub fn unfolded(text: &str) -> String {
    let (mut joined, mut before) = (String::new(), 0);
    for line in text.split_inclusive('\n') {
        // The first word in brackets is folded together with the next one.
        let mut words = line.split_whitespace();
        let first = words.next().unwrap_or_default();
        let second = words.next().filter(|_| first.starts_with('(') && !first.contains(')'));
        let word = first.chars().count() + second.map_or(0, |second| 1 + second.chars().count());
        if line.starts_with("    ") && before <= 120 && before + 1 + word > 120 && !text.starts_with('{') {
            joined.pop();
            joined = joined + " " + line.trim_start();
        } else {
            joined += line;
        }
        before = line.trim_end().chars().count();
    }
    joined
}
