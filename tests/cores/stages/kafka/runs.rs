//! Runs of Kafka, alone and beside our nodes, pass and replay.

use std::collections::BTreeSet;
use std::path::PathBuf;

use kraftbed::internal::adapters::{built_in_command, fit, run};
use kraftbed::internal::history::{Invocation, Outcome as Answer};
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::text::word;
use kraftbed::internal::trace::{EventKind, Place, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::KAFKA;
use crate::support::adapters::{names_its_build, pass_with_equal_digests};
use crate::support::program::{call, folder, printed};
use crate::support::runs::{build, play, play_shipped, shipped, violating};
use crate::swarm::SCENARIO;

#[test]
fn kafka_passes_with_cures_and_a_seed_has_one_digest_in_two_processes() {
    pass_with_equal_digests(&format!("{KAFKA} +sync_on_start +sync_on_truncate"));
}

#[test]
fn a_result_names_the_library_and_the_runtime_and_a_second_run_builds_nothing() {
    names_its_build(KAFKA, ("kafka-raft-4.3.1.jar", "Java "));
}

#[test]
fn sweeps_of_mixed_quorums_pass() {
    let folder = folder("mixed-quorums");
    printed(&folder, "sweep mixed_quorum --seeds 20", 0);
    for nodes in [r#""2":"KAFKA""#, r#""0":"KAFKA","2":"KAFKA""#] {
        let core = format!("core={{{}}}", nodes.replace("KAFKA", KAFKA));
        let scenarios =
            ["mixed_quorum", "light", "rolling_restart", "leader_isolated", "canElectNewLeaderAfterOldLeaderFailure"];
        let (code, printed) = call(&folder, &[&["sweep", "--seeds", "20", "--set", &core][..], &scenarios].concat());
        assert!(code == 0 && printed.contains("20 passed"), "{printed}");
    }
}

/// Node 0 is ours, the others are Kafka's.
#[test]
fn kafka_and_ours_commit_in_one_quorum_whoever_leads() {
    build(KAFKA);
    let core = format!(r#""core": {{ "1": "{KAFKA} +sync_on_start", "2": "{KAFKA} +sync_on_start" }}, "voters""#);
    let text = SCENARIO.replace("\"voters\"", &core);
    let scenario = Scenario::parse("mixed.json", &text, &[]).expect("the text is a scenario");
    let (mut under_ours, mut under_kafkas) = (0, 0);
    for seed in 1..=4 {
        let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
        let finished = run(&scenario.plan(seed, "mixed"), options);
        assert_eq!(finished.outcome.verdict, Verdict::Passed, "seed {seed}");
        let elections = finished.outcome.trace.iter().filter_map(|event| match (&event.kind, event.place) {
            (EventKind::State(what), Place::Node(node)) if what.to_string().starts_with("leader@") => {
                Some((event.at, node))
            }
            _ => None,
        });
        let elections: Vec<_> = elections.collect();
        let acknowledged = finished.history.iter().filter(|operation| matches!(operation.outcome, Answer::Ok(_)));
        for at in acknowledged.filter_map(|operation| operation.returned) {
            match elections.iter().rev().find(|(elected, _)| *elected <= at) {
                Some((_, 0)) => under_ours += 1,
                _ => under_kafkas += 1,
            }
        }
    }
    assert!(
        under_ours > 10 && under_kafkas > 10,
        "records under a leader of ours {under_ours}, of Kafka's {under_kafkas}"
    );
}

/// Connections fail in both runs, so the jitter of the backoff is part of them. The first ends with an exception.
#[test]
fn a_seed_has_one_digest_with_every_jdk_and_any_identity_hashes() {
    let seed = violating(&shipped("restart_after_split_vote", KAFKA), "panicked").seed;
    let digests = |core: &str| {
        let swarm = play(&format!("{core} +sync_on_start"), 2).digest;
        [play_shipped("restart_after_split_vote", core, seed).outcome.digest, swarm]
    };
    let command = built_in_command(KAFKA, &|_| ()).expect("the core is built");
    let with_jdk = |jdk: PathBuf| format!("PATH={}:$PATH", word(jdk.join("bin").display().to_string()));
    let equal_hashes = "JDK_JAVA_OPTIONS='-XX:+UnlockExperimentalVMOptions -XX:hashCode=2'".to_owned();
    let expected = digests(KAFKA);
    for variable in other_jdks().into_iter().map(with_jdk).chain([equal_hashes]) {
        assert_eq!(digests(&format!("export {variable}; {command}")), expected, "{variable}");
    }
}

/// The JDKs from 17 on beside the one on the path, and those in `KRAFTBED_JDKS`.
fn other_jdks() -> BTreeSet<PathBuf> {
    let folders = |variable| std::env::var_os(variable).map_or(Vec::new(), |all| std::env::split_paths(&all).collect());
    let java = folders("PATH").into_iter().find_map(|folder| folder.join("java").canonicalize().ok());
    let home = java.as_deref().and_then(|java| java.ancestors().nth(2)).expect("java is in a folder `bin`");
    let beside = home.parent().and_then(|all| all.read_dir().ok()).into_iter().flatten().flatten();
    let is_recent = |jdk: &PathBuf| {
        let release = std::fs::read_to_string(jdk.join("release")).unwrap_or_default();
        let version = release.lines().find_map(|line| line.strip_prefix("JAVA_VERSION=\""));
        version.and_then(|version| version.split(['.', '"', '-']).next()?.parse::<u32>().ok()) >= Some(17)
    };
    let beside = beside.filter_map(|entry| entry.path().canonicalize().ok()).filter(is_recent);
    beside.filter(|jdk| jdk != home).chain(folders("KRAFTBED_JDKS")).collect()
}

/// A broker does not sync, so a power loss takes its log; that violates nothing. A controller that is no voter keeps its log.
#[test]
fn an_observer_is_a_broker_and_is_not_accused_of_its_unsynced_log() {
    build(KAFKA);
    let text = r#"{
        "about": "An observer loses power.",
        "version": 1, "voters": 3, "observers": 1, "faults": { "drawn_settings": true },
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
        "steps": [{ "at": "4s", "do": { "crash": 3, "lasting": "100ms" } }],
        "duration": "5s"
    }"#;
    let syncs_of_log = |switch: &str| {
        let mut scenario = Scenario::parse("broker.json", text, &[]).expect("the text is a scenario");
        scenario.set_core(&format!("{KAFKA} +rest_as_observer {switch}"));
        let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
        let outcome = run(&fit(scenario.plan(1, "broker")), options).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "{switch}");
        let is_sync = |kind: &EventKind| matches!(kind, EventKind::Disk(what) if what.to_string().contains("sync") && what.to_string().contains(".log"));
        outcome.trace.iter().filter(|event| event.place == Place::Node(3) && is_sync(&event.kind)).count()
    };
    assert_eq!(syncs_of_log("+real_fetch_wait"), 0);
    assert!(syncs_of_log("+controller_observers") > 10);
}

/// A former leader of Kafka names an old end of the log, and Kafka promises no more.
#[test]
fn no_client_asks_kafka_for_the_end_of_the_log() {
    let history = play_shipped("late_fetch_response", &format!("{KAFKA} +rest_as_observer"), 1).history;
    assert!(
        history.iter().any(|operation| matches!(operation.ask, Invocation::Read { .. })),
        "the audit reads the log"
    );
    assert!(!history.iter().any(|operation| matches!(operation.ask, Invocation::Tail)));
}
