//! The kits for goroutines and for tokio: their examples, and the findings in hashicorp/raft and openraft.

use std::path::Path;
use std::process::{Command, Output};

use super::is_there;
use crate::libraries::{call, copy_passes_the_check, findings, folder};

fn go(folder: &Path, arguments: &[&str]) -> (bool, String) {
    let Output { status, stdout, stderr } =
        Command::new("go").args(arguments).current_dir(folder).output().expect("Go");
    (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
}

#[test]
fn the_go_example_passes_and_its_mistakes_are_caught() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let copy = copy_passes_the_check("--kit", "go").join("my raft");
    let (has_passed, told) = go(&copy.join("go-kit"), &["test", "./..."]);
    assert!(has_passed, "{told}");
    let raft = copy.join("raft");
    let source = std::fs::read_to_string(raft.join("raft.go")).expect("the example");
    for (right, wrong, expected) in [
        (" && r.term == args.Term", "", "FAILED leaders_are_elected"),
        ("r.votes++", "panic(\"injected\")", "FAILED never_panics"),
        ("r.changed.Wait()", "r.mu.Unlock(); r.mu.Lock()", "goroutine spins"),
    ] {
        std::fs::write(raft.join("raft.go"), source.replace(right, wrong)).expect("a file");
        let (is_built, told) = go(&raft, &["run", "kraftbed/kit/build", "-o", "core", "."]);
        assert!(is_built, "{told}");
        let (_, told) = call(&raft, &["run", "dense_elections", "--seed", "6", "--core", "./core"]);
        assert!(told.contains(expected), "{right}: {told}");
    }
}

#[test]
fn the_tokio_example_passes_the_check() {
    copy_passes_the_check("--kit", "tokio");
}

#[track_caller]
fn meets(finding: &str, core: &str, (scenario, seed): (&str, &str)) {
    let found = findings(core, scenario, seed);
    assert!(found.iter().any(|name| name == finding), "{core} {scenario} {seed}: {found:?}");
}

#[test]
fn hashicorp_has_its_findings_with_and_without_the_simulator() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    meets("heartbeat_races_main_loop", "hashicorp", ("dense_leader_faults", "126"));
    meets("install_keeps_conflicting_log", "hashicorp", ("dense_disks", "19"));
    meets("transfer_never_ends", "hashicorp", ("dense_slow_links", "746"));
    meets("timed_out_append_renews_lease", "hashicorp", ("network_faults", "1"));
    meets("torn_vote_skips_log_check", "hashicorp:1.7.3", ("dense_elections", "1"));
    let defects = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/cores/hashicorp/defects");
    let (_, told) = go(&defects, &["test", "-v"]);
    assert!(told.contains("--- FAIL") && !told.contains("--- PASS"), "{told}");
}

#[test]
fn openraft_reuses_a_log_id_although_it_may_resume_its_leadership() {
    meets("restored_leader_reuses_log_id", "openraft", ("check_faults", "1"));
}

#[test]
fn openraft_passes_where_it_differs_from_other_cores_within_rafts_rules() {
    for (behaviour, scenario, seed) in [
        ("a handover skips epoch numbers", "slow_votes", "254"),
        ("a vote leaves after its epoch", "dense_disks", "33"),
        ("a commit is shown after its epoch", "dense_elections", "592"),
        ("a leader that has removed itself resumes", "dense_disks", "245"),
        ("a leader that was elected during its removal resumes", "dense_voters", "325"),
    ] {
        let (code, told) = call(&folder("allowed"), &["run", scenario, "--seed", seed, "--core", "openraft"]);
        assert_eq!(code, 0, "{behaviour}: {told}");
    }
}

#[test]
fn the_libraries_keep_the_rules_of_the_protocol() {
    for core in ["openraft", "hashicorp"].into_iter().filter(|&core| core == "openraft" || is_there(core, &["go"])) {
        let (code, told) = call(&folder("checked"), &["core", "check", core]);
        assert_eq!(code, 0, "{core}: {told}");
    }
}
