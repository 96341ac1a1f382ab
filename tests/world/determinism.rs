//! The proof of determinism: one scenario and one seed have one digest, wherever and however they are run.

use std::sync::atomic::AtomicBool;

use kraftbed::internal::campaign::{SweepSettings, run_sweep};
use kraftbed::internal::trace::Trace;
use kraftbed::plant::{Plant, Plants};

use crate::cases;
use crate::program::Desk;
use crate::sample::{SAMPLE, digest_here};
use crate::scenarios::options;

#[test]
fn a_seed_has_one_digest_in_one_process_recorded_or_not() {
    for (name, seed) in SAMPLE {
        let first = digest_here(name, seed, Trace::Digest);
        assert_eq!(first, digest_here(name, seed, Trace::Digest), "{name} seed {seed}, run twice");
        assert_eq!(first, digest_here(name, seed, Trace::Recorded), "{name} seed {seed}, recorded");
    }
}

#[test]
fn a_seed_has_one_digest_in_two_processes() {
    let desk = Desk::new("two_processes");
    for (name, seed) in SAMPLE {
        let there = desk.json(&["run", name, "--seed", &seed.to_string()], 0);
        assert_eq!(there["digest"], digest_here(name, seed, Trace::Digest), "{name} seed {seed}");
    }
}

#[test]
fn a_sweep_has_one_digest_whatever_the_jobs_and_the_shares() {
    let wanted = ["light", "network_faults", "canElectInitialLeader"];
    let digest = |change: &dyn Fn(&mut SweepSettings)| {
        let mut options = options(&wanted, if cases::are_all() { 5 } else { 2 });
        change(&mut options);
        let result = run_sweep(&options, &AtomicBool::new(false), &|_| {}).0;
        (result.runs, result.digest)
    };
    let whole = digest(&|_| {});
    assert_eq!(whole, digest(&|options| options.jobs = 1));
    assert_eq!(whole, digest(&|options| options.jobs = 5));
    let shares = [1, 2, 3, 4].map(|share| digest(&|options| options.partition = (share, 4)));
    let sum = shares.iter().fold((0, 0u64), |sum, share| (sum.0 + share.0, sum.1.wrapping_add(share.1)));
    assert_eq!(whole, sum, "the shares of a sweep add up to the whole");
}

#[test]
fn a_seed_that_failed_in_a_sweep_fails_alone_in_the_same_way() {
    let mut options = options(&["standard"], 6);
    options.plants = Plants::NONE.and(Plant::RestartsAsLeader);
    let result = run_sweep(&options, &AtomicBool::new(false), &|_| {}).0;
    let failure = result.failures.first().expect("this plant does not survive six seeds");

    let desk = Desk::new("alone");
    let seed = failure.seed.to_string();
    let alone = desk.json(&["run", "standard", "--seed", &seed, "--plant", "restarts_as_leader"], 1);

    assert_eq!(alone["property"], failure.property.as_str());
    assert_eq!(alone["signature"], failure.signature.as_str());
    let recorded = failure.finished.as_ref().expect("the smallest seed is recorded");
    assert_eq!(alone["digest"], format!("0x{:016x}", recorded.outcome.digest));
    assert_eq!(result.nondeterminism, None);
}
