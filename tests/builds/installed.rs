//! `cargo install` is enough: the installed program does its work in an empty folder.

use std::path::PathBuf;
use std::process::Command;

use crate::folder;
use crate::program::{Answer, ROOT};

/// Where the program was installed, and an empty folder to call it in.
pub struct Installed {
    program: PathBuf,
    folder: PathBuf,
}

impl Installed {
    /// The release build of the packaged crate, which all tests and the gate share.
    pub fn packaged(name: &str) -> Installed {
        let answer = Answer::of(Command::new(format!("{ROOT}/.ci/install")).output().expect("the script starts"));
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        Installed::new(name, PathBuf::from(answer.printed.trim_end()))
    }

    pub fn new(name: &str, program: PathBuf) -> Installed {
        let folder = folder::of_this_run().join("installed").join(name);
        let _ = std::fs::remove_dir_all(&folder);
        std::fs::create_dir_all(&folder).expect("the build's folder for tests can be written");
        Installed { program, folder }
    }

    pub fn call(&self, words: &[&str]) -> Answer {
        let output = Command::new(&self.program).args(words).current_dir(&self.folder).output();
        Answer::of(output.expect("the installed program starts"))
    }

    /// What the README does with a checkout works without one.
    pub fn does_its_work(&self) {
        assert!(self.call(&["--version"]).stdout.contains(&commit()));
        let listed = self.call(&["list", "scenarios"]);
        assert!(listed.stdout.contains("scenarios/standard.json"), "{}", listed.stdout);
        let swept = self.call(&["sweep", "--seeds", "3"]);
        assert_eq!(swept.code, 0, "{}", swept.stdout);
        let library = swept.stdout.lines().next().unwrap_or_default();
        assert_eq!(library, "3 runs of the scenarios that are part of kraftbed");
        let hunted = self.call(&["hunt", "restarts_as_leader", "--standard-seeds", "0"]);
        assert_eq!(hunted.code, 0, "{}", hunted.stdout);
        let failed = self.call(&["run", "standard", "--seed", "2", "--plant", "restarts_as_leader"]);
        let replay = failed.stdout.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a line to paste");
        let pasted =
            Command::new("sh").args(["-c", replay]).current_dir(&self.folder).output().expect("a shell starts");
        assert_eq!(Answer::of(pasted).stdout, failed.stdout);
        assert_eq!(self.call(&["report", "sim-results/standard/2"]).code, 0);
    }
}

/// The commit of the checkout.
fn commit() -> String {
    let output =
        Command::new("git").args(["-C", ROOT, "rev-parse", "--short=10", "HEAD"]).output().expect("git starts");
    // Every text contains an empty one.
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

#[test]
fn from_the_packaged_crate() {
    Installed::packaged("crate").does_its_work();
}
