//! `cargo install` is enough: the installed program does its work in an empty folder.
#![expect(clippy::disallowed_methods, reason = "the tests edit a copy of the checkout")]

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::folder;
use crate::program::{Answer, ROOT};

/// Where the program was installed, and an empty folder to call it in.
pub struct Installed {
    program: PathBuf,
    folder: PathBuf,
    /// The value of `KRAFTBED_CHECKOUT`. If it is empty, the program uses its embedded files.
    checkout: PathBuf,
}

impl Installed {
    /// The release build of the packaged crate, which all tests and the gate share.
    pub fn packaged(name: &str) -> Installed {
        let answer = Answer::of(Command::new(format!("{ROOT}/.ci/install")).output().expect("the script starts"));
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        let program = PathBuf::from(format!("{ROOT}/target/installed/bin/kraftbed"));
        Installed { checkout: answer.stdout.trim_end().into(), ..Installed::new(name, program) }
    }

    pub fn new(name: &str, program: PathBuf) -> Installed {
        let folder = folder::of_this_run().join("installed").join(name);
        let _ = std::fs::remove_dir_all(&folder);
        std::fs::create_dir_all(&folder).expect("the build's folder for tests can be written");
        Installed { program, folder, checkout: PathBuf::new() }
    }

    pub fn call(&self, words: &[&str]) -> Answer {
        self.start(&self.program, words)
    }

    fn start(&self, program: &Path, words: &[&str]) -> Answer {
        let mut command = Command::new(program);
        command.args(words).env("KRAFTBED_CHECKOUT", &self.checkout).current_dir(&self.folder);
        Answer::of(command.output().expect("the program starts"))
    }

    /// What the README does with a checkout works without one.
    pub fn does_its_work(&self, commit: &str) {
        assert!(self.call(&["--version"]).stdout.contains(&commit[..10]));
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
        assert_eq!(self.start(Path::new("sh"), &["-c", replay]).stdout, failed.stdout);
        assert_eq!(self.call(&["report", "sim-results/standard/2"]).code, 0);
    }
}

#[test]
fn from_the_packaged_crate() {
    let installed = Installed { checkout: PathBuf::new(), ..Installed::packaged("crate") };
    let record = std::fs::read(format!("{ROOT}/target/installed/source/.cargo_vcs_info.json")).expect("the commit");
    let record: Value = serde_json::from_slice(&record).expect("JSON");
    installed.does_its_work(record["git"]["sha1"].as_str().expect("the commit"));
}

/// The gate calls an earlier build in this way, so a kit that is broken in the checkout must fail the gate.
#[test]
fn a_checkout_takes_the_place_of_the_embedded_files() {
    let embedded = Installed { checkout: PathBuf::new(), ..Installed::packaged("embedded") };
    let mut copy = Installed::packaged("checkout");
    copy.checkout = copy.folder.join("copy");
    let copied = copy.start(Path::new("cp"), &["-r", &format!("{ROOT}/target/installed/source"), "copy"]);
    assert_eq!(copied.code, 0, "{}", copied.stderr);
    let maker = |installed: &Installed| {
        assert_eq!(installed.call(&["sweep", "light", "--seeds", "1"]).code, 0);
        let sweep = std::fs::read(installed.folder.join("sim-results/sweep/sweep.json")).expect("a result");
        let sweep: Value = serde_json::from_slice(&sweep).expect("JSON");
        ["program", "commit"].map(|field| sweep[field].as_str().expect(field).to_owned())
    };
    let [digest, commit] = maker(&embedded);
    assert_eq!(maker(&copy), [digest.clone(), commit.clone()]);

    std::fs::write(copy.checkout.join("src/kits/jvm-kit/build.sh"), "echo a broken kit >&2; exit 1").expect("a file");
    let broken = copy.call(&["core", "new", "server", "--kit", "java-server"]);
    assert!(broken.code == 2 && broken.stderr.contains("a broken kit"), "{}", broken.printed);
    let [edited_digest, edited_commit] = maker(&copy);
    assert_ne!(edited_digest, digest);
    assert_eq!(edited_commit, format!("{}+", commit.trim_end_matches('+')));

    std::fs::remove_dir_all(copy.checkout.join("src/kits")).expect("the copy can be written");
    let refused = copy.call(&["list", "cores"]);
    assert!(refused.code == 2 && refused.stderr.contains("src/kits: No such file"), "{}", refused.printed);
}
