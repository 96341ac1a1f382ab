//! The release build makes the same runs as the debug build.

use std::process::Command;

use kraftbed::sim::recorder::Trace;

use crate::program::{Answer, Desk, ROOT};
use crate::sample::{SAMPLE, digest_here};

/// Overflow, assertions and optimization must not be what a run depends on. The release build is the README's.
#[test]
fn a_seed_has_one_digest_in_debug_and_in_release() {
    let desk = Desk::new("release");
    let manifest = format!("{ROOT}/Cargo.toml");
    for (name, seed) in SAMPLE {
        let cargo = Command::new(env!("CARGO"))
            .args(["run", "--release", "--quiet", "--manifest-path", &manifest, "--"])
            .args(["run", name, "--seed", &seed.to_string(), "--output", "json"])
            .current_dir(&desk.folder)
            .output();
        let answer = Answer::of(cargo.expect("cargo starts"));
        assert_eq!(answer.code, 0, "{name} seed {seed}: {}", answer.stderr);
        let there: serde_json::Value = serde_json::from_str(&answer.stdout).expect("one JSON object");
        assert_eq!(there["digest"], digest_here(name, seed, Trace::Digest), "{name} seed {seed}");
    }
}
