//! An unoptimized build makes the same runs as the optimized build of the tests.

use kraftbed::internal::trace::Trace;

use crate::installed::Installed;
use crate::sample::{SAMPLE, digest_here};

#[test]
fn a_seed_has_one_digest_with_and_without_optimization() {
    let unoptimized = Installed::packaged("digests");
    for (name, seed) in SAMPLE {
        let answer = unoptimized.call(&["run", name, "--seed", &seed.to_string(), "--output", "json"]);
        assert_eq!(answer.code, 0, "{name} seed {seed}: {}", answer.stderr);
        let there: serde_json::Value = serde_json::from_str(&answer.stdout).expect("one JSON object");
        assert_eq!(there["digest"], digest_here(name, seed, Trace::Digest), "{name} seed {seed}");
    }
}
