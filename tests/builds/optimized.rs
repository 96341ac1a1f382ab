//! The release build makes the same runs as the debug build.

use kraftbed::internal::trace::Trace;

use crate::installed::Installed;
use crate::sample::{SAMPLE, digest_here};

/// Overflow, assertions and optimization must not be what a run depends on. The release build is the README's.
#[test]
fn a_seed_has_one_digest_in_debug_and_in_release() {
    let release = Installed::packaged("digests");
    for (name, seed) in SAMPLE {
        let answer = release.call(&["run", name, "--seed", &seed.to_string(), "--output", "json"]);
        assert_eq!(answer.code, 0, "{name} seed {seed}: {}", answer.stderr);
        let there: serde_json::Value = serde_json::from_str(&answer.stdout).expect("one JSON object");
        assert_eq!(there["digest"], digest_here(name, seed, Trace::Digest), "{name} seed {seed}");
    }
}
