//! Sweeps the failures in the folder `kept`, and then new seeds. Cargo builds the adapter first.
//!
//! `KRAFTBED_SEED` sets the first seed, and `KRAFTBED_SEEDS` the number of new runs.

use std::process::Command;
use std::time::UNIX_EPOCH;
use std::{env, fs};

#[test]
fn kept_failures_and_new_seeds_pass() {
    let now = UNIX_EPOCH.elapsed().expect("the clock is past 1970").as_millis();
    let seed = variable("KRAFTBED_SEED").unwrap_or_else(|| now.to_string());
    let mut kept = fs::read_dir("kept").into_iter().flatten().flatten();
    if kept.any(|file| !file.file_name().to_string_lossy().starts_with('.')) {
        sweep(&seed, &["kept", "--complete"]);
    }
    sweep(&seed, &["--seeds", variable("KRAFTBED_SEEDS").as_deref().unwrap_or("100")]);
}

fn sweep(seed: &str, arguments: &[&str]) {
    let kraftbed = variable("KRAFTBED").unwrap_or_else(|| "kraftbed".to_owned());
    let status =
        Command::new(&kraftbed).args(["sweep", "--core", &core(), "--seed-base", seed]).args(arguments).status();
    let status = status.unwrap_or_else(|error| {
        panic!(
            "cannot start {kraftbed}: {error}\nInstall kraftbed with `cargo install --locked --path .` in its \
             repository, or set KRAFTBED to the program's path."
        )
    });
    assert!(
        status.success(),
        "kraftbed sweep: {status}\nIn this package's folder, the command after `replay:` repeats a run, and \
         `KRAFTBED_SEED={seed} cargo test` repeats the sweep."
    );
}

/// The adapter as a shell command. With a relative path, a failure in CI replays in another checkout.
fn core() -> String {
    let path = env!("CARGO_BIN_EXE_adapter");
    let path = path.strip_prefix(concat!(env!("CARGO_MANIFEST_DIR"), "/")).unwrap_or(path);
    let is_plain = path.chars().all(|it| it.is_alphanumeric() || "/._-".contains(it));
    if is_plain { path.to_owned() } else { format!("'{}'", path.replace('\'', r"'\''")) }
}

fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}
