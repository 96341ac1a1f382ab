//! The released examples of all kits, and a use of each public item, compile with today's kits.
//!
//! They are in `tests/released/kits`. If a test fails, do not edit them: undo the change of the kit.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{ROOT, is_there};
use crate::jvm_kit::find_jdk;
use crate::libraries::{call, folder};

#[test]
fn the_go_kit_keeps_its_api() {
    if is_there("hashicorp", &["go"]) {
        succeeds(Command::new("go").args(["build", "./..."]).current_dir(beside_kit("go")));
    }
}

#[test]
fn the_tokio_kit_keeps_its_api() {
    let example = beside_kit("tokio");
    fs::rename(example.join("Cargo.toml.in"), example.join("Cargo.toml")).expect("a manifest");
    fs::copy(example.join("../raft/Cargo.lock"), example.join("Cargo.lock")).expect("today's versions of libraries");
    let target = concat!(env!("CARGO_TARGET_TMPDIR"), "/released-kits");
    let mut cargo = Command::new("cargo");
    cargo.args(["check", "--config", "cargo-config.toml", "--target-dir", target]).current_dir(example);
    succeeds(cargo.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS"));
}

/// The project's own test builds its core with the kit's script, and sweeps it.
#[test]
fn the_jvm_kit_keeps_its_api_and_a_released_java_server_passes() {
    if find_jdk().is_some() && is_there("toy", &["mvn"]) {
        let mut maven = Command::new("mvn");
        maven.args(["--batch-mode", "--quiet", "test"]).current_dir(beside_kit("java-server"));
        maven.env("KRAFTBED", env!("CARGO_BIN_EXE_kraftbed")).env("KRAFTBED_SEED", "1").env("KRAFTBED_SEEDS", "1");
        let told = succeeds(&mut maven);
        assert!(told.contains("1 passed, 0 failed"), "{told}");
    }
}

/// A copy of the released example, beside the kit that `core new` writes.
fn beside_kit(kit: &str) -> PathBuf {
    let folder = folder(&format!("released-{kit}"));
    let (code, told) = call(&folder, &["core", "new", "project", "--kit", kit]);
    assert_eq!(code, 0, "{told}");
    let released = Path::new(ROOT).join(format!("tests/released/kits/{kit}-example"));
    let copy = folder.join("project/released");
    succeeds(Command::new("cp").arg("-R").args([&released, &copy]));
    copy
}

/// Returns the standard output.
#[track_caller]
fn succeeds(command: &mut Command) -> String {
    let output = command.output().expect("the program is installed");
    let told = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{command:?}: {told}{}", String::from_utf8_lossy(&output.stderr));
    told
}
