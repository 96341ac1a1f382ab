//! Progress is judged by what clients get done, however much they were asked to do.

use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;

fn outcome(text: &str) -> Outcome {
    run(&Scenario::parse("progress.json", text, &[]).expect("a scenario").plan(1, "progress"), RunOptions::default())
        .outcome
}

/// A leader that has forgotten a producer lets unknown ones begin at any sequence number.
#[test]
fn a_leader_may_have_forgotten_producers_before_it_is_examined() {
    let outcome = outcome(
        r#"{
            "about": "More producers than a node remembers.", "version": 1, "voters": 3, "duration": "1s",
            "settings": { "producers_max": 2 },
            "workload": [{ "clients": 4, "kind": "producer", "operations": 20 }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// Links and disks are so slow that the work takes longer than a cluster is waited for in which no client gets an answer.
#[test]
fn clients_may_work_for_as_long_as_they_get_answers() {
    let outcome = outcome(
        r#"{
            "about": "Much to do, and one second for it.", "version": 1, "voters": 3, "duration": "1s",
            "settings": {
                "latency": "7ms", "sync": "20ms", "election_timeout": "400ms", "fetch_timeout": "800ms",
                "request_timeout": "800ms", "fetch_max_wait": "200ms"
            },
            "workload": [{ "clients": 1, "kind": "append", "operations": 2400, "reads": "none" }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
    // Forty rounds of elections at 1.6 s, and three times what an operation may take.
    let settled = outcome.settled_in.expect("the run has settled").as_secs();
    assert!(settled > 64 + 30, "it took {settled} s only, which any cluster is given");
}

/// A follower has missed so much that it needs longer than a cluster is waited for in which nothing moves.
#[test]
fn a_node_may_copy_the_log_for_as_long_as_it_takes() {
    let outcome = outcome(
        r#"{
            "about": "A follower copies one record at a time.", "version": 1, "voters": 3, "duration": "60s",
            "settings": {
                "latency": "5ms", "election_timeout": "100ms", "fetch_timeout": "200ms", "request_timeout": "200ms",
                "fetch_max_wait": "50ms", "fetch_bytes_max": 1024
            },
            "workload": [{ "clients": 8, "kind": "append", "rate": "240/s", "value_bytes": 900, "reads": "none" }],
            "steps": [{ "after": "1s", "do": { "kill": { "any": "followers" } } }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// A connection needs a packet in each direction before it carries anything.
#[test]
fn links_may_be_slow_if_the_timeouts_are_long() {
    let outcome = outcome(
        r#"{
            "about": "Links that need more than half a second.", "version": 1, "voters": 3, "duration": "5m",
            "settings": {
                "latency": "600ms", "election_timeout": "30s", "fetch_timeout": "60s", "request_timeout": "30s",
                "election_backoff_max": "30s"
            },
            "workload": [{ "clients": 1, "kind": "append", "rate": "1/10s" }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// The examiner asks nodes to wait for longer than the whole calm period lasts.
#[test]
fn a_drill_waits_for_the_examination_however_short_the_timeouts_are() {
    let outcome = outcome(
        r#"{
            "about": "Quick machines with short timeouts.", "version": 1, "voters": 3, "duration": "1s",
            "settings": {
                "latency": "100us", "sync": "100us", "election_timeout": "50ms", "fetch_timeout": "50ms",
                "request_timeout": "50ms", "fetch_max_wait": "10ms"
            }
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

#[test]
fn as_many_clients_as_there_may_be_get_done() {
    let outcome = outcome(
        r#"{
            "about": "A crowd.", "version": 1, "voters": 3, "duration": "2s",
            "workload": [{ "clients": 255, "kind": "append", "operations": 510 }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
    assert!(outcome.operations >= 510);
}

/// The examiner would have to wait until a client leaves.
#[test]
fn a_cluster_is_not_examined_while_clients_take_all_connections() {
    let outcome = outcome(
        r#"{
            "about": "More clients than connections are left.", "version": 1, "voters": 3, "duration": "1s",
            "settings": { "connections_max": 16 },
            "workload": [{ "clients": 10, "kind": "append", "operations": 20 }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// The examiner's questions take longer than the calm, each of them no longer than it may.
#[test]
fn a_drill_waits_for_the_end_of_the_examination() {
    let outcome = outcome(
        r#"{
            "about": "Links that are slow for the timeouts.", "version": 1, "voters": 3, "duration": "5s",
            "settings": {
                "latency": "20ms", "election_timeout": "400ms", "fetch_timeout": "800ms", "request_timeout": "800ms",
                "fetch_max_wait": "100ms"
            },
            "workload": [{ "clients": 1, "kind": "append", "operations": 300 }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// A consumer's Fetch reaches its own deadline before the leader that is cut off steps down.
#[test]
fn a_leader_that_is_cut_off_may_stay_for_longer_than_a_request_waits() {
    let outcome = outcome(
        r#"{
            "about": "Long timeouts.", "version": 1, "voters": 3, "duration": "1s",
            "settings": { "fetch_timeout": "30s", "request_timeout": "30s" }
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// There is no other voter that the node would have to serve before its clients.
#[test]
fn a_lone_voter_may_serve_few_clients() {
    let outcome = outcome(
        r#"{
            "about": "One voter and few connections.", "version": 1, "voters": 1, "duration": "1s",
            "settings": { "connections_max": 20 }
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// It leads before its log is synced again. The records of that log do not fill its memory.
#[test]
fn a_lone_voter_may_start_with_a_long_log() {
    let outcome = outcome(
        r#"{
            "about": "One voter starts again.", "version": 1, "voters": 1, "duration": "4s",
            "settings": { "sync": "20ms", "log_tail_bytes": 65536, "fetch_bytes_max": 4096 },
            "workload": [{ "clients": 4, "kind": "append", "rate": "100/s", "value_bytes": 1000 }],
            "steps": [{ "after": "3s", "do": { "kill": 0, "lasting": "100ms" } }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
}

/// Otherwise the run would pass without an examination.
#[test]
fn a_run_waits_for_packets_that_a_fault_has_delayed_for_minutes() {
    let outcome = outcome(
        r#"{
            "about": "The links of the leader stall for ten minutes.", "version": 1, "voters": 3, "duration": "5s",
            "steps": [{ "at": "4s", "do": { "stall": [["leader", "followers"]], "by": "10m", "odds": "1/1" } }]
        }"#,
    );
    assert_eq!(outcome.verdict, Verdict::Passed);
    assert!(outcome.exercised["property:answers_are_right"] > 0);
}
