//! etcd's raft and raft-rs: the property that catches a mistake, the findings, and the adapters that `core new` copies.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::is_there;
use crate::library_mistakes::MISTAKES;

/// The beginning of a mistake's name, a scenario, a seed, and the property that fails.
type Case = (&'static str, &'static str, u64, &'static str);

pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("libraries").join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("a folder");
    folder
}

/// The exit code and the standard output.
pub fn call(folder: &Path, arguments: &[&str]) -> (i32, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_kraftbed")).args(arguments).current_dir(folder).output();
    let output = output.expect("the built program starts");
    eprint!("{}", String::from_utf8_lossy(&output.stderr));
    (output.status.code().expect("an exit code"), String::from_utf8(output.stdout).expect("UTF-8"))
}

/// Each run fails with the mistake, and passes without it.
fn are_caught(test: &str, cases: &[Case]) {
    let folder = folder(test);
    // Without the waivers, the commit fails before it leaves an electable node behind.
    let changes = include_str!("../../scenarios/voters/cleaned_voter_changes.json");
    let waived =
        changes.replacen('{', r#"{ "waive": ["committed_is_durable_on_majority", "commits_are_acknowledged"],"#, 1);
    std::fs::write(folder.join("waived.json"), waived).expect("a file");
    for &(name, scenario, seed, property) in cases {
        let mistake = MISTAKES.iter().find(|mistake| mistake.name.starts_with(name)).expect("a mistake of this name");
        let run = |core: &str| call(&folder, &["run", scenario, "--seed", &seed.to_string(), "--core", core]);
        let (_, told) = run(&mistake.put_into(&folder.join("core")));
        assert!(told.starts_with(&format!("FAILED {property}: ")), "{name}: {told}");
        let (code, told) = run(name.split_once([':', '\'']).expect("a core").0);
        assert_eq!(code, 0, "{name}: {told}");
    }
}

#[test]
fn rafts_rules_catch_mistakes_in_the_toy() {
    are_caught(
        "toy",
        &[
            ("toy: a restart forgets the vote", "compare_and_set", 1, "recovery_keeps_durable"),
            ("toy: messages leave before the sync", "compare_and_set", 1, "said_only_durable"),
            ("toy: a candidate leads with half", "compare_and_set", 1, "leaders_are_elected"),
            ("toy: a leader commits an entry of an earlier", "idempotent_producers", 1, "leader_commits_own_epoch"),
            ("toy: a leader commits without a majority", "compare_and_set", 1, "committed_is_durable_on_majority"),
            ("toy: a late append truncates", "compare_and_set", 1, "committed_stays"),
            ("toy: a leader acknowledges", "compare_and_set", 1, "acked_writes_survive"),
            ("toy: a node repeats its answer", "compare_and_set", 1, "vote_uniqueness"),
            ("toy: a follower overwrites", "idempotent_producers", 1, "log_is_contiguous"),
        ],
    );
}

#[test]
fn the_rules_on_snapshots_and_voters_catch_mistakes_in_etcd() {
    if is_there("etcd", &["go"]) {
        are_caught(
            "voters",
            &[
                ("etcd: the term before an append", "cleaned_diverging_tails", 2, "offset_and_epoch_identify_content"),
                ("etcd: a new leader trusts", "dense_elections", 5, "followers_rely_on_leader"),
                ("etcd: replaced entries", "dense_losses", 70, "said_only_durable"),
                ("etcd: a repeated append", "dense_voters", 1, "said_only_durable"),
                ("etcd: an old snapshot is installed", "dense_datagrams", 62, "never_panics"),
                ("etcd: a snapshot lacks the outgoing", "tail_reads", 1, "voters_follow_log"),
                ("etcd: two changes of voters", "tail_reads", 1, "voters_change_one_by_one"),
                ("etcd: a leader that has removed itself", "tail_reads", 33, "voter_changes_finish"),
                ("etcd: a learner campaigns", "low_limits", 1, "roles_are_valid"),
                (
                    "etcd: the outgoing voters have no part in a commit",
                    "waived.json",
                    7,
                    "electable_nodes_are_complete",
                ),
                ("etcd's adapter: a dropped change", "tail_reads", 1, "voter_changes_are_true"),
                ("etcd's adapter: a snapshot lacks", "idempotent_producers", 1, "snapshots_equal_replay"),
                ("etcd's adapter: the log is cleaned", "idempotent_producers", 1, "snapshot_covers_start"),
            ],
        );
    }
}

#[test]
fn etcd_is_held_to_its_promises() {
    if is_there("etcd", &["go"]) {
        are_caught(
            "promises",
            &[
                ("etcd: a follower's read is never", "late_fetches_confirm_nothing", 1, "operations_finish"),
                ("etcd: voters refuse the target", "cleaned_voter_changes", 6, "handover_is_prompt"),
                ("etcd: a transfer to a follower that is behind", "dense_clients", 15, "handover_is_prompt"),
                ("etcd: a leader without a majority", "late_fetches_confirm_nothing", 1, "cut_off_leader_steps_down"),
                ("etcd: a new leader reads before", "late_fetches_confirm_nothing", 1, "tail_reads_linearizable"),
                ("etcd: a new leader drops reads", "late_fetches_confirm_nothing", 1, "operations_finish"),
                ("etcd: a voter that hears its leader", "check_calm", 25, "cut_off_follower_disturbs_nobody"),
                ("etcd: a node campaigns before", "dense_voters", 40, "voters_follow_log"),
                ("etcd: a refused pre-vote", "dense_voters", 1, "epochs_and_votes_move_forward"),
            ],
        );
    }
}

/// The names of the known findings that a run meets. It must pass with their cures.
pub fn findings(core: &str, scenario: &str, seed: &str) -> Vec<String> {
    let arguments = ["run", scenario, "--seed", seed, "--core", core, "--output", "json"];
    let (code, told) = call(&folder(&format!("{core} {scenario}")), &arguments);
    assert_eq!(code, 0, "{told}");
    let told: Value = serde_json::from_str(&told).expect("JSON");
    let all = told["known"]["findings"].as_array().into_iter().flatten();
    all.map(|finding| finding["name"].as_str().expect("a name").to_owned()).collect()
}

#[test]
fn etcd_has_the_stale_read_until_version_3_7() {
    if is_there("etcd:3.6.0", &["go"]) {
        assert_eq!(findings("etcd:3.6.0", "late_duplicates", "2"), ["repeated_read_confirms_later_reads"]);
        assert_eq!(findings("etcd:3.7.0", "late_duplicates", "2"), [""; 0]);
        assert_eq!(findings("etcd", "leader_demotes_itself", "2"), ["demoted_leader_blocks_election"]);
        assert_eq!(findings("etcd", "dense_single_voter", "3"), ["lone_voter_reads_before_its_first_commit"]);
    }
}

#[test]
fn raft_rs_has_its_findings() {
    assert_eq!(findings("raft-rs", "late_duplicates", "3"), ["repeated_read_confirms_later_reads"]);
    assert_eq!(findings("raft-rs", "lone_voter_has_observer", "1"), ["lone_voter_sends_before_its_term_is_synced"]);
}

/// Follows the lines that `core new` prints. The page's test does that for Python.
pub fn copy_passes_the_check(flag: &str, language: &str) -> PathBuf {
    let folder = folder(&format!("new{flag}-{language}"));
    let (code, told) = call(&folder, &["core", "new", "my raft", flag, language]);
    assert_eq!(code, 0, "{told}");
    let commands = told.lines().skip(2).collect::<Vec<_>>().join(" && ");
    let output = Command::new("sh").args(["-c", &commands]).current_dir(&folder).output().expect("a shell");
    let (told, errors) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success() && told.contains("\nPASSED"), "{commands}: {told}{errors}");
    assert_eq!(call(&folder, &["core", "new", "my raft", flag, language]).0, 2, "no file is replaced");
    folder
}

#[test]
fn the_copy_in_go_passes_the_check() {
    if is_there("etcd", &["go"]) {
        copy_passes_the_check("--language", "go");
    }
}

#[test]
fn the_copy_in_rust_passes_the_check() {
    copy_passes_the_check("--language", "rust");
}
