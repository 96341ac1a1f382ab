//! The program also installs from a checkout, and from the URL of a repository.

use std::path::Path;
use std::process::Command;

use crate::folder;
use crate::installed::Installed;
use crate::program::{Answer, ROOT};

/// One test, because both builds share a folder for their libraries.
#[test]
fn from_a_checkout_and_from_a_repository() {
    let commit = Answer::of(Command::new("git").args(["-C", ROOT, "rev-parse", "HEAD"]).output().expect("git starts"));
    install("path", ["--path", ROOT]).does_its_work(&commit.stdout);
    install("git", ["--git", &format!("file://{ROOT}")]).does_its_work(&commit.stdout);
}

/// The build is not optimized, because the test is about the files that the program contains.
fn install(name: &str, source: [&str; 2]) -> Installed {
    let root = folder::of_this_run().join("unpackaged");
    // In the folder of the tests, the build would replace the program that they call.
    let target = root.join("target");
    forget_what_was_built(&target.join("release/.fingerprint"));
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["install", "--locked", "--no-track", "--force"]).args(source).arg("--root").arg(&root);
    cargo.args(["--config=profile.release.opt-level=0", "--config=profile.release.lto=false"]);
    let answer = Answer::of(cargo.env("CARGO_TARGET_DIR", target).env_remove("RUSTFLAGS").output().expect("cargo"));
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    Installed::new(name, root.join("bin/kraftbed"))
}

/// Makes cargo build the program anew, but not its libraries. Of a repository, cargo never looks whether a file has changed
/// since the last build, and so it would install the program of an earlier commit.
fn forget_what_was_built(fingerprints: &Path) {
    for entry in std::fs::read_dir(fingerprints).into_iter().flatten() {
        let entry = entry.expect("the build's folder can be read");
        if entry.file_name().to_string_lossy().starts_with("kraftbed-") {
            std::fs::remove_dir_all(entry.path()).expect("the build's folder can be written");
        }
    }
}
