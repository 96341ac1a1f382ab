//! The released examples of the kits, and a use of each public item, compile with today's kits.
//!
//! They are in `tests/released/kits`. If a test fails, do not edit them: undo the change of the kit.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::ROOT;
use crate::support::program::{call, folder, shell, succeed};
use crate::support::projects::maven_test;

#[test]
fn the_go_kit_keeps_its_api() {
    succeed(Command::new("go").args(["build", "./..."]).current_dir(beside_kit("go")));
}

#[test]
fn the_tokio_kit_keeps_its_api() {
    let example = beside_kit("tokio");
    fs::rename(example.join("Cargo.toml.in"), example.join("Cargo.toml")).expect("a manifest");
    fs::copy(example.join("../raft/Cargo.lock"), example.join("Cargo.lock")).expect("today's versions of libraries");
    let target = concat!(env!("CARGO_TARGET_TMPDIR"), "/released-kits");
    let mut cargo = Command::new("cargo");
    cargo.args(["check", "--config", "cargo-config.toml", "--target-dir", target]).current_dir(example);
    succeed(cargo.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS"));
}

/// The project's own test builds its core with the kit's script, and sweeps it.
#[test]
fn the_jvm_kit_keeps_its_api_and_a_released_java_server_passes() {
    let example = beside_kit("java-server");
    fs::create_dir(example.join("../jvm-kit")).expect("a folder");
    assert_eq!(call(&example, &["core", "update", ".."]).0, 0, "a project with this folder gets a copy of the kit");
    let (has_passed, told) = maven_test(&example, 1);
    assert!(has_passed && told.contains("1 passed, 0 failed"), "{told}");
}

/// The stage `application` runs this project with its own jar.
#[test]
fn the_application_kit_keeps_its_api() {
    let example = folder("released-application");
    for part in ["application-example", "application-7589956e"] {
        shell(&example, &format!("cp -R '{ROOT}/tests/released/kits/{part}/.' ."));
    }
    let (code, artifact) = call(&example, &["core", "maven", "--application", "kit-repository"]);
    assert_eq!(code, 0, "{artifact}");
    let version = artifact.trim_end().rsplit(':').next().expect("a version");
    shell(
        &example,
        &format!("sed -i 's/1-824b978a1cfe/{version}/' pom.xml && mvn --batch-mode --quiet test-compile >&2"),
    );
}

/// A copy of the released example, beside the kit that `core new` writes.
fn beside_kit(kit: &str) -> PathBuf {
    let folder = folder(&format!("released-{kit}"));
    let (code, told) = call(&folder, &["core", "new", "project", "--kit", kit]);
    assert_eq!(code, 0, "{told}");
    let released = Path::new(ROOT).join(format!("tests/released/kits/{kit}-example"));
    let copy = folder.join("project/released");
    succeed(Command::new("cp").arg("-R").args([&released, &copy]));
    copy
}
