//! etcd's raft and raft-rs: the findings, and the adapters that `core new` copies.

use std::path::{Path, PathBuf};
use std::process::Command;

use kraftbed::campaign::Known;
use serde_json::Value;

use crate::{is_there, seeds};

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

/// The names of the known findings that a run meets, if it passes with their cures.
fn findings(core: &str, scenario: &str, seed: u64) -> Result<Vec<String>, String> {
    let arguments = ["run", scenario, "--seed", &seed.to_string(), "--core", core, "--output", "json"];
    let (code, told) = call(&folder(&format!("{core} {scenario}")), &arguments);
    assert_ne!(code, 2, "{told}");
    let told: Value = serde_json::from_str(&told).expect("JSON");
    let all = told["known"]["findings"].as_array().into_iter().flatten();
    let names = all.map(|finding| finding["name"].as_str().expect("a name").to_owned());
    if code == 0 { Ok(names.collect()) } else { Err(told.to_string()) }
}

/// A run that meets a known finding, in the scenario that the core's list names for it.
pub fn meets(core: &str, finding: &str) -> Result<(String, u64), String> {
    let lists = Known::lists(None, core.split([':', ' ']).next().expect("a name")).expect("the core's lists");
    let runs = lists.into_iter().flat_map(|list| list.findings).find(|it| it.name == finding).expect(finding).shown_by;
    seeds::find(&format!("{core}: {finding}"), 10 * runs.seeds, |seed| match findings(core, &runs.scenario, seed)? {
        found if found.iter().any(|name| name == finding) => Ok((runs.scenario.clone(), seed)),
        others => Err(format!("{others:?}")),
    })
}

#[test]
fn etcd_has_the_stale_read_until_version_3_7() {
    if is_there("etcd:3.6.0", &["go"]) {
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
}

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
        let (has_passed, told) = crate::kits::go(&copy_passes_the_check("--language", "go").join("my raft"), &["test"]);
        assert!(has_passed, "{told}");
    }
}

#[test]
fn the_copy_in_rust_passes_the_check() {
    copy_passes_the_check("--language", "rust");
}
