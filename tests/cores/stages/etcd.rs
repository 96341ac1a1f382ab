//! etcd's Raft library: its findings, its coverage, and copies of its adapter.

use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;
use serde_json::Value;

use crate::support::adapters::{names_its_build, pass_with_equal_digests, refusal_of_changes};
use crate::support::coverage::{column, measure, profile, sweep};
use crate::support::findings::{findings, keeps_digests, meets, recognises_causes};
use crate::support::program::{call, call_line, folder, go, shell};
use crate::support::projects::{copy_passes_the_check, unpack_release};
use crate::support::runs::build;
use crate::{ROOT, seeds};

#[test]
fn etcd_passes_and_a_seed_has_one_digest_in_two_processes() {
    pass_with_equal_digests("etcd");
}

#[test]
fn a_leader_of_etcd_resigns_beside_an_observer() {
    build("etcd");
    let text = r#"{
        "about": "The leader resigns beside an observer.",
        "version": 1, "voters": 3, "observers": 1, "core": "etcd", "faults": { "drawn_settings": true },
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
        "steps": [{ "at": "5s", "let": { "old": "leader" }, "do": { "resign": "old" } }],
        "until": { "leader": { "not": "old" }, "at_most": "6s" }
    }"#;
    let scenario = Scenario::parse("resign.json", text, &[]).expect("the text is a scenario");
    assert_eq!(run(&scenario.plan(1, "resign"), RunOptions::default()).outcome.verdict, Verdict::Passed);
}

#[test]
fn a_run_does_not_end_while_a_follower_syncs_in_the_background() {
    let scenario = format!("{ROOT}/tests/bugs/scenarios/last_appends_sync_slowly.json");
    let (code, told) = call(&folder("slow last syncs"), &["sweep", &scenario, "--core", "etcd", "--seeds", "60"]);
    assert_eq!(code, 0, "{told}");
}

/// A run passes only if all nodes catch up after the faults.
#[test]
fn nodes_of_etcd_are_outside_the_cluster_until_they_are_added() {
    let text = r#"{
        "about": "Node 3 joins, node 0 leaves, and node 4 waits.", "version": 1, "voters": 3, "observers": 2, "quorum": "dynamic",
        "core": "etcd +pre_vote", "settings": { "joins": true }, "faults": { "drawn_settings": true },
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s", "reads": "none" }],
        "steps": [
            { "when": { "high_watermark_over": 5, "on": "all" }, "do": { "add_voter": 3 } },
            { "when": { "voters": 4 }, "do": { "remove_voter": 0 } }
        ],
        "until": { "voters": 3, "high_watermark_gains": 20, "on": NODES, "at_most": "20s" }
    }"#;
    build("etcd");
    for (nodes, get_log) in [(r#""all""#, true), ("0", false), ("4", false)] {
        let scenario = Scenario::parse("joins.json", &text.replace("NODES", nodes), &[]).expect("a scenario");
        match run(&scenario.plan(1, "joins"), RunOptions::default()).outcome.verdict {
            Verdict::Passed if get_log => {}
            Verdict::Violated(violation) if !get_log && violation.property == "until" => {}
            other => panic!("{nodes}: {other:?}"),
        }
    }
}

#[test]
fn an_upgrade_of_the_quorum_is_refused() {
    let why = refusal_of_changes("etcd");
    assert!(why.contains("upgrades"), "{why}");
}

#[test]
fn a_result_names_the_library_and_the_runtime_and_a_second_run_builds_nothing() {
    names_its_build("etcd", ("go.etcd.io/raft/v3@v3.7.0", "go1."));
}

#[test]
fn etcd_has_the_stale_read_until_version_3_7() {
    let runs = seeds::all([
        meets("etcd:3.6.0", "repeated_read_confirms_later_reads"),
        meets("etcd", "demoted_leader_blocks_election"),
        meets("etcd", "lone_voter_reads_before_its_first_commit"),
        meets("etcd", "lone_voter_keeps_waiting_reads"),
        meets("etcd", "late_change_follows_snapshot"),
    ]);
    let (scenario, seed) = &runs[0];
    assert_eq!(findings("etcd:3.7.0", scenario, *seed), Ok(Vec::new()));
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("etcd");
    keeps_digests("etcd", 300);
}

#[test]
fn a_released_copy_of_an_adapter_keeps_its_second_runs() {
    let folder = folder("released-etcd");
    unpack_release(&folder, "8fab931", &["src/cores/etcd", "src/kits/go-kit"]);
    shell(&folder, "go build -C src/cores/etcd -buildvcs=false -o ../../../core");
    let (code, printed) = call_line(&folder, "sweep leader_demotes_itself --core ./core --seeds 20 --jobs 1");
    assert!(code == 0 && printed.contains("KNOWN demoted_leader_blocks_election: "), "{printed}");
    let (code, printed) =
        call_line(&folder, "sweep leader_demotes_itself --core ./core --seeds 20 --jobs 1 --known none");
    assert_eq!(code, 5, "{printed}");
}

#[test]
fn the_copy_in_go_passes_the_check() {
    let (has_passed, told) = go(&copy_passes_the_check("--language", "go").join("my raft"), &["test"]);
    assert!(has_passed, "{told}");
}

#[test]
fn the_profile_of_etcd_has_its_raft_code_and_the_totals_of_the_summary() {
    let folder = folder("coverage-etcd");
    let coverage = measure(&folder, "etcd");
    let missed = column(&coverage["never_entered"], "name");
    assert!(missed.contains(&"ConfChangesFromString") && !missed.contains(&"raft.becomeLeader"), "{missed:?}");
    assert!(column(&coverage["unreached_branches"], "name").contains(&"stepLeader"));
    assert!(!missed[..10].iter().any(|name| name.contains("String") || name.contains("Describe")), "{missed:?}");
    let (mut reached, mut total) = (0, 0);
    for block in profile(&folder, &coverage).lines().skip(1) {
        assert!(block.starts_with("go.etcd.io/raft/") && !block.contains(".pb.go"), "{block}");
        let statements: u64 = block.split(' ').nth(1).and_then(|it| it.parse().ok()).expect(block);
        total += statements;
        reached += if block.ends_with(" 0") { 0 } else { statements };
    }
    assert_eq!([&coverage["reached"], &coverage["total"]].map(Value::as_u64), [Some(reached), Some(total)]);
    let (code, told) = call_line(&folder, "sweep check_calm --core etcd --coverage=raft.go,nowhere");
    assert!(code == 2 && told.contains("no measured file has nowhere in its path"), "{told}");
}

#[test]
fn a_copy_of_an_adapter_counts_the_same_files_and_lost_counters_are_reported() {
    let folder = folder("coverage-copy");
    assert_eq!(call_line(&folder, "core new mine --language go").0, 0);
    shell(&folder, "go build -C mine -trimpath -buildvcs=false -coverpkg=.,go.etcd.io/raft/... -o core .");
    assert_eq!(measure(&folder, "mine/core")["files"], measure(&folder, "etcd")["files"]);
    // The first process serves the check, and the second one the run.
    let core = "echo >>starts; [ $(wc -l <starts) -ne 2 ] || unset GOCOVERDIR; exec mine/core";
    let output =
        sweep(&folder, &["check_calm", "--seeds", "1", "--check-determinism", "1", "--coverage", "--core", core]);
    assert_eq!(output["coverage"][0]["lost_processes"], 1);
}
