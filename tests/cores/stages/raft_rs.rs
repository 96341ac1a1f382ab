//! raft-rs: its findings, its coverage, and a copy of its adapter.

use std::process::Command;

use crate::bugs::Language;
use crate::bugs::inject::RUST_BUILDS;
use crate::seeds;
use crate::support::coverage::{column, measure, profile};
use crate::support::findings::{keeps_digests, meets, recognises_causes};
use crate::support::injected::are_caught;
use crate::support::program::folder;
use crate::support::projects::copy_passes_the_check_in;

#[test]
fn raft_rs_has_its_findings() {
    let findings = [
        "repeated_read_confirms_later_reads",
        "lone_voter_sends_before_its_term_is_synced",
        "lone_voter_campaigns_during_sync",
        "campaign_during_install_panics",
        "removed_leader_keeps_leading",
        "snapshot_request_blocks_appends",
        "batch_joins_empty_append",
    ];
    seeds::all(findings.map(|finding| meets("raft-rs", finding)));
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("raft-rs");
    keeps_digests("raft-rs", 300);
}

#[test]
fn injected_bugs_violate_their_properties() {
    are_caught(|list| list.language() == Language::Rust);
}

#[test]
fn the_copy_in_rust_passes_the_check() {
    copy_passes_the_check_in(Command::new("sh").env("CARGO_BUILD_BUILD_DIR", RUST_BUILDS), ("--language", "rust"));
}

#[test]
fn coverage_has_only_the_code_of_the_library() {
    let folder = folder("coverage-raft-rs");
    let coverage = measure(&folder, "raft-rs");
    let missed = column(&coverage["never_entered"], "name");
    assert!(missed.contains(&"enter_joint") && !missed.contains(&"become_leader"), "{missed:?}");
    assert_eq!(coverage["total"], profile(&folder, &coverage).matches("\nDA:").count());
    assert!(column(&coverage["files"], "file").iter().all(|file| file.starts_with("raft-0.")));
}
