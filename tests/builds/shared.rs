//! The README's two commands share one build.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use crate::program::{Answer, ROOT};

/// Another profile, or a further feature of one dependency, would give the library another file.
#[test]
fn the_tests_use_each_library_that_the_main_command_has_built() {
    let of_main_command = libraries(&["build"]);
    let of_tests = libraries(&["test", "--no-run", "--test", "builds"]);
    assert!(of_main_command.iter().any(|file| file.contains("/libkraftbed-")), "{of_main_command:#?}");
    let built_again = Vec::from_iter(of_main_command.difference(&of_tests));
    assert!(built_again.is_empty(), "`cargo test` does not use {built_again:#?}");
}

/// The metadata files of the libraries that a command of cargo builds. Their names have a hash of their settings.
fn libraries(command: &[&str]) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(command).args(["--locked", "--message-format=json"]).current_dir(ROOT);
    let answer = Answer::of(cargo.output().expect("cargo starts"));
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let messages = answer.printed.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let files = messages.flat_map(|message| message["filenames"].as_array().cloned().unwrap_or_default());
    let names = files.map(|file| file.as_str().expect("a path").to_owned());
    names.filter(|name| name.ends_with(".rmeta")).collect()
}
