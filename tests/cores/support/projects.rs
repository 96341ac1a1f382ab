//! The projects that `core new` writes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::support::program::{call, folder, go, shell};
use crate::{ROOT, tested};

/// Follows the lines that `core new` prints. The page's test does that for Python.
pub fn copy_passes_the_check(flag: &str, language: &str) -> PathBuf {
    copy_passes_the_check_in(&mut Command::new("sh"), (flag, language))
}

/// The same in a shell with its own variables.
pub fn copy_passes_the_check_in(sh: &mut Command, (flag, language): (&str, &str)) -> PathBuf {
    let folder = folder(&format!("new{flag}-{language}"));
    let (code, told) = call(&folder, &["core", "new", "my raft", flag, language]);
    assert_eq!(code, 0, "{told}");
    let commands = told.lines().skip(2).collect::<Vec<_>>().join(" && ");
    let output = sh.args(["-c", &commands]).current_dir(&folder).output().expect("a shell");
    let (told, errors) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success() && told.contains("\nPASSED"), "{commands}: {told}{errors}");
    assert_eq!(call(&folder, &["core", "new", "my raft", flag, language]).0, 2, "no file is replaced");
    folder
}

/// The test of a new project passes, is never cached, and fails without kraftbed or for a file in `kept`.
pub fn project_test_sweeps(example: &Path, command: &[&str]) {
    let test = |kraftbed: &str| {
        let variables = [("KRAFTBED", kraftbed), ("KRAFTBED_SEED", "1"), ("KRAFTBED_SEEDS", "1")];
        let output = Command::new(command[0]).args(&command[1..]).envs(variables).current_dir(example).output();
        let Output { status, stdout, stderr } = output.expect("the tool is installed");
        (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
    };
    for _ in 0..2 {
        let (has_passed, told) = test(tested::program());
        assert!(has_passed && told.contains("1 passed, 0 failed") && !told.contains("(cached)"), "{told}");
    }
    let (has_passed, told) = test("./missing");
    assert!(!has_passed && told.contains("Install kraftbed"), "{told}");
    fs::create_dir(example.join("kept")).expect("a folder");
    fs::write(example.join("kept/torn.json"), "{").expect("a file");
    let (has_passed, told) = test(tested::program());
    assert!(!has_passed && told.contains("torn.json") && told.contains("KRAFTBED_SEED=1 "), "{told}");
}

pub fn edited_go_example(name: &str, edits: &[(&str, &str)]) -> PathBuf {
    edited_example(name, ("go", "raft.go"), edits)
}

/// The folder of a built copy of a Go kit's example, with these replacements in one file.
pub fn edited_example(name: &str, (kit, file): (&str, &str), edits: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    assert_eq!(call(&folder, &["core", "new", "copy", "--kit", kit]).0, 0);
    let example = folder.join("copy/raft");
    let mut source = fs::read_to_string(example.join(file)).expect("the example");
    for (old, new) in edits {
        assert!(source.contains(old), "{old}");
        source = source.replace(old, new);
    }
    fs::write(example.join(file), source).expect("a file");
    let build = ["run", "-trimpath", "kraftbed/kit/build", "-trimpath", "-buildvcs=false", "-o", "core", "."];
    let (is_built, told) = go(&example, &build);
    assert!(is_built, "{told}");
    example
}

pub fn new_java_server(name: &str) -> PathBuf {
    let folder = folder(name);
    let (code, told) = call(&folder, &["core", "new", "my_server", "--kit", "java-server"]);
    assert_eq!(code, 0, "{told}");
    folder.join("my_server/server")
}

/// Whether `mvn test` passes with this many runs, and its output.
pub fn maven_test(example: &Path, runs: u32) -> (bool, String) {
    let mut maven = Command::new("mvn");
    maven.args(["--batch-mode", "--quiet", "test"]).current_dir(example);
    maven.env("KRAFTBED", tested::program()).env("KRAFTBED_SEED", "1");
    let Output { status, stdout, stderr } = maven.env("KRAFTBED_SEEDS", runs.to_string()).output().expect("Maven");
    (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
}

/// Writes these folders as a released commit has them.
pub fn unpack_release(folder: &Path, commit: &str, paths: &[&str]) {
    let mut git = Command::new("git");
    git.args(["-c", "safe.directory=*", "-C", ROOT, "archive", "-o"]).arg(folder.join("release.tar"));
    let archived = git.arg(commit).args(paths).status().expect("git starts");
    assert!(archived.success(), "this checkout lacks the commit {commit}; run `git fetch --unshallow`");
    shell(folder, "tar -xf release.tar");
}
