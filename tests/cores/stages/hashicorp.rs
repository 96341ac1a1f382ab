//! hashicorp/raft, on simulated storage and on its real stores.

use std::fs;
use std::path::Path;

use crate::bugs::inject::Injector;
use crate::bugs::lists;
use crate::seeds;
use crate::support::adapters::keeps_the_protocol;
use crate::support::findings::{keeps_digests, meets, recognises_causes};
use crate::support::program::{call, folder, go};

#[test]
fn the_adapter_keeps_the_rules_of_the_protocol() {
    keeps_the_protocol("hashicorp");
}

#[test]
fn hashicorp_has_its_findings_with_and_without_the_simulator() {
    seeds::all([
        meets("hashicorp", "heartbeat_races_main_loop"),
        meets("hashicorp", "install_keeps_conflicting_log"),
        meets("hashicorp", "transfer_never_ends"),
        meets("hashicorp", "timed_out_append_renews_lease"),
        meets("hashicorp", "verify_counts_nonvoters"),
        meets("hashicorp", "verify_counts_earlier_responses"),
        meets("hashicorp", "late_vote_elects_second_leader"),
        meets("hashicorp", "late_transfer_reaches_nonvoter"),
        meets("hashicorp", "candidate_keeps_old_leader"),
        meets("hashicorp", "late_append_restores_old_voters"),
        meets("hashicorp", "install_forgets_later_voters"),
        meets("hashicorp", "failed_pipeline_blocks_replication"),
        meets("hashicorp", "replay_skips_voters"),
        meets("hashicorp", "long_replay_blocks_start"),
        meets("hashicorp", "failed_write_changes_voters"),
        meets("hashicorp", "torn_bootstrap_leaves_no_voters"),
        meets("hashicorp", "own_snapshot_overtaken"),
        meets("hashicorp", "transfer_trusts_next_index"),
        meets("hashicorp", "buffered_call_outlives_shutdown"),
        meets("hashicorp:1.7.3", "torn_vote_skips_log_check"),
    ]);
    let defects = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/cores/hashicorp/defects");
    let (_, told) = go(&defects, &["test", "-v"]);
    assert!(told.contains("--- FAIL") && !told.contains("--- PASS") && !told.contains("--- SKIP"), "{told}");
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("hashicorp");
    keeps_digests("hashicorp", 300);
}

/// Slow links make elections fail, until the terms and votes need a new block of the full disk.
#[test]
fn a_candidate_of_hashicorp_that_cannot_store_its_vote_may_vote_for_another() {
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 5, "duration": "15s", "faults": { "drawn_settings": true },
        "settings": { "election_timeout": "100ms", "sync": ["20ms", "30ms"], "latency": ["40ms", "120ms"] },
        "steps": [{ "at": "10ms", "do": { "disk_full": "all", "odds": "1/2", "lasting": "15s" } }]
    }"#;
    let (folder, core) = (folder("vote not stored"), "hashicorp +pre_vote=false +clear_old_candidate");
    fs::write(folder.join("x.json"), scenario).expect("a file");
    let (code, told) = call(&folder, &["sweep", "x.json", "--seeds", "10", "--core", core]);
    assert_eq!(code, 0, "{told}");
}

/// The first transfer may name an observer, and then fails. The second can begin before the library allows it.
#[test]
fn a_leader_that_stops_hands_over_after_a_failed_transfer() {
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 2, "observers": 3, "duration": "300ms", "faults": { "drawn_settings": true },
        "settings": { "election_timeout": "100ms" }, "workload": [{ "clients": 1, "kind": "append", "operations": 2 }]
    }"#;
    let (folder, core) =
        (folder("second transfer"), "hashicorp +named_successor +refuse_late_transfer +yield_one_in=2");
    fs::write(folder.join("x.json"), scenario).expect("a file");
    let (code, told) = call(&folder, &["sweep", "x.json", "--seeds", "60", "--core", core]);
    assert_eq!(code, 0, "{told}");
}

#[test]
fn a_checkout_fails_if_it_shows_a_finding_far_more_often_than_its_release() {
    let list = lists().into_iter().find(|list| list.name == "regression/hashicorp_lookalikes").expect("the list");
    let checkout = Injector::new(&list).edited("frequent", &["BootstrapCluster stores no entry"]);
    let (core, folder) = (format!("hashicorp:{} +live_bootstrap=false", checkout.display()), folder("more frequent"));
    let sweep = ["sweep", "hashicorp_replay", "--seeds", "40", "--core", &core, "--junit", "j.xml"];
    let risen = "the known finding torn_bootstrap_leaves_no_voters has become more frequent";
    for command in [&sweep[..], &["merge", "sim-results", "-o", "joined", "--junit", "j.xml"]] {
        let (code, told) = call(&folder, command);
        assert!(code == 1 && told.contains(risen) && told.contains("40 passed"), "{told}");
        assert!(std::fs::read_to_string(folder.join("j.xml")).expect("the report").contains(risen));
    }
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn hashicorp_has_its_findings_on_both_real_stores() {
    seeds::all([
        meets("hashicorp-stores +raft_wal=false", "torn_vote_skips_log_check"),
        meets("hashicorp-stores +raft_wal=false", "snapshot_files_not_synced"),
        meets("hashicorp-stores +raft_wal", "sealed_segment_refuses_appends"),
        meets("hashicorp-stores +raft_wal", "reopened_segment_not_synced"),
        meets("hashicorp-stores +raft_wal=false", "reopened_database_not_synced"),
    ]);
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn raft_wal_loses_entries_to_a_late_snapshot_and_its_adapter_keeps_the_rules() {
    seeds::all([meets("hashicorp-stores", "install_deletes_acknowledged_entries")]);
    keeps_the_protocol("hashicorp-stores");
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn workarounds_on_real_stores_act_only_at_their_causes() {
    recognises_causes("hashicorp-stores");
    keeps_digests("hashicorp-stores", 300);
}
