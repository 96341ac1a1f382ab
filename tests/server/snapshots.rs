//! Nodes that take snapshots, clean their logs, and fetch snapshots from each other; and the tools on such nodes.

use std::fs;
use std::path::{Path, PathBuf};

use kraftbed::ids::Offset;
use kraftbed::internal::client::{Completion, Invocation};

use crate::commands::run;
use crate::damage::base_of;
use crate::quorum::{Quorum, Start, free_ports};
use crate::{client, folder, get, metric, numbers, produce, read_all, read_from, with_arguments};

/// Nodes with a snapshot every 1,000 bytes, short timeouts, and these further properties.
pub fn with_snapshots(properties: &[&str]) -> Start {
    let often = [
        "metadata.log.max.record.bytes.between.snapshots=1000",
        "quorum.fetch.timeout.ms=600",
        "quorum.election.timeout.ms=300",
    ];
    with_arguments(&often.iter().chain(properties).flat_map(|&pair| ["--override", pair]).collect::<Vec<_>>())
}

/// The same, with metrics on this port.
fn watched(port: u16, properties: &[&str]) -> Start {
    let mut start = with_snapshots(properties);
    start.arguments.extend(["--metrics".into(), format!("localhost:{port}")]);
    start
}

/// Writes these numbers, twenty in a batch of about 280 bytes.
pub fn fill(quorum: &Quorum, nodes: usize, range: std::ops::Range<u32>) {
    let mut speaker = client(quorum, nodes);
    for values in numbers(range).chunks(20) {
        produce(&mut speaker, values);
    }
}

/// The files of a node's partition that have this extension, sorted.
pub fn files(quorum: &Quorum, id: usize, extension: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(quorum.log_directory(id).join("__cluster_metadata-0")).expect("the node has a log");
    let mut files: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    files.sort();
    files
}

/// The folders in which a node has set files aside.
pub fn strays(quorum: &Quorum, id: usize) -> Vec<PathBuf> {
    let entries = fs::read_dir(quorum.log_directory(id)).expect("the node has a directory").flatten();
    entries.map(|entry| entry.path()).filter(|path| path.to_string_lossy().ends_with("-stray")).collect()
}

/// Flips a bit in the middle of a file.
pub fn damage(file: &Path) {
    let mut bytes = fs::read(file).expect("a file of this test");
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(file, bytes).expect("a file of this test");
}

pub fn await_line(quorum: &Quorum, id: usize, words: &str) {
    quorum.wait_for(words, || quorum.said(id, "stderr").contains(words).then_some(()));
}

/// The start of the leader's log and the warnings, as `quorum describe` prints them.
fn describe(quorum: &Quorum) -> (Option<Offset>, String) {
    let (out, error, code) = run(&["quorum", "--bootstrap-server", &quorum.bootstrap(), "describe", "--status"]);
    assert_eq!(code, Some(0), "{error}");
    (out.lines().find_map(|line| line.strip_prefix("LogStartOffset:")?.trim().parse().ok()).map(Offset), error)
}

#[test]
fn kafkas_retention_keys_alone_remove_no_record() {
    let start = with_snapshots(&["metadata.max.retention.bytes=0", "metadata.max.retention.ms=0", MONOTONIC]);
    let mut quorum = Quorum::start_as("keep", 1, start);
    fill(&quorum, 1, 0..1000);
    await_line(&quorum, 1, "metadata.max.retention.bytes has no effect without kraftbed.log.cleanup=delete");
    quorum.wait_for("two snapshots", || (files(&quorum, 1, "checkpoint").len() == 2).then_some(()));
    quorum.kill(1);
    quorum.launch(1);
    assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..1000));
    await_line(&quorum, 1, "Restored the state from the snapshot at offset");
    assert_eq!(describe(&quorum), (None, String::new()));
    assert!(!quorum.said(1, "stdout").contains("expected"), "the machine has kept its counters");
    quorum.kill(1);
    quorum.launch_as(1, &Start::default());
    await_line(&quorum, 1, "it has another kraftbed.machine, so the node applies the whole log");
    quorum.wait_for("a replay", || (quorum.said(1, "stdout").matches(": 0\n").count() == 2).then_some(()));
}

#[test]
fn a_cleaned_log_stays_small_and_begins_later() {
    let port = free_ports(1)[0];
    let mut quorum = Quorum::start_as("delete", 1, watched(port, &CLEAN));
    fill(&quorum, 1, 0..2000);
    await_line(&quorum, 1, "Cleaned the log: it begins at offset");
    for name in ["snapshots_taken_total", "snapshot_end_offset", "snapshot_bytes", "log_start_offset"] {
        assert!(metric(port, &format!("kraftbed_{name}")) > Some(1), "{name}");
    }
    assert!(quorum.terminate(1).success());
    let kept = ["log", "checkpoint"].into_iter().flat_map(|extension| files(&quorum, 1, extension));
    let bytes: u64 = kept.map(|file| fs::metadata(file).expect("the node has stopped").len()).sum();
    assert!(bytes < 8000, "{bytes} of 28,000 bytes are left");
    // Cleaning can be turned off again.
    quorum.launch_as(1, &Start::default());
    let mut speaker = client(&quorum, 1);
    produce(&mut speaker, &numbers(2000..2001));
    let start = describe(&quorum).0.expect("a start above 0");
    assert_eq!(read_from(&mut speaker, start), numbers(start.0 as u32 - 1..2001));
    let below = speaker.invoke(Invocation::Fetch { from: Offset(start.0 - 1) }).expect("polling works");
    assert!(matches!(below, Completion::Failed { error: 1 }), "{below:?}");
}

#[test]
fn a_follower_behind_the_log_needs_cleaning_or_an_empty_directory() {
    let port = free_ports(1)[0];
    let mut quorum = Quorum::start_as("behind", 3, with_snapshots(&CLEAN));
    fill(&quorum, 3, 0..20);
    let behind = quorum.await_leader(0).0 % 3 + 1;
    quorum.wait_for("a follower with records", || quorum.said(behind, "stdout").contains(": 19\n").then_some(()));
    quorum.kill(behind);
    fill(&quorum, 3, 20..1000);
    let (_, warning) = describe(&quorum);
    assert!(warning.starts_with(&format!("node {behind}: ")) && warning.contains("needs a snapshot"), "{warning}");
    quorum.launch_as(behind, &watched(port, &[]));
    await_line(&quorum, behind, "start it with kraftbed.log.cleanup=delete");
    quorum.wait_for("the reason", || get(port, "/healthz").filter(|(_, why)| why.contains("cleanup=delete")));
    assert!(quorum.terminate(behind).success());
    assert!(files(&quorum, behind, "log")[0].ends_with("00000000000000000000.log"), "it has kept its records");
    quorum.launch_as(behind, &watched(port, &CLEAN));
    quorum.wait_for("an install", || (metric(port, "kraftbed_snapshots_installed_total") == Some(1)).then_some(()));
    quorum.wait_for("a follower that has caught up", || describe(&quorum).1.is_empty().then_some(()));
    quorum.kill(behind);
    fs::remove_dir_all(quorum.log_directory(behind)).expect("the data of this test");
    quorum.launch_as(behind, &with_snapshots(&[]));
    await_line(&quorum, behind, "this node votes again");
    assert_eq!(quorum.said(behind, "stderr").matches("Installed the leader's snapshot").count(), 2);
}

#[test]
fn a_damaged_snapshot_is_set_aside_and_the_older_one_serves() {
    let mut quorum = Quorum::start_as("damaged-snapshot", 1, with_snapshots(&[MONOTONIC]));
    fill(&quorum, 1, 0..400);
    assert!(quorum.terminate(1).success());
    let newest = files(&quorum, 1, "checkpoint").pop().expect("a snapshot");
    let dump = || run(&["dump-log", "--files", newest.to_str().expect("text")]);
    let (out, error, _) = dump();
    assert!(out.contains("\nkraftbed machine: monotonic") && out.contains("\nkraftbed producer: "), "{out}");
    assert_eq!(error, "");
    damage(&newest);
    assert!(dump().1.starts_with("Damaged snapshot "), "{:?}", dump());
    let damaged = fs::read(&newest).expect("a file of this test");
    quorum.launch(1);
    assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..400));
    let aside = strays(&quorum, 1).pop().expect("a folder");
    assert_eq!(fs::read(aside.join(newest.file_name().expect("a name"))).ok(), Some(damaged));
    await_line(&quorum, 1, &aside.display().to_string());
}

/// The start does not read old segments, so the running node must find their damage.
#[test]
fn damage_below_the_snapshot_is_found_while_the_node_runs() {
    let start = with_snapshots(&["metadata.log.max.record.bytes.between.snapshots=5000"]);
    let mut quorum = Quorum::start_as("old-damage", 1, start);
    fill(&quorum, 1, 0..3000);
    assert!(quorum.terminate(1).success());
    damage(&files(&quorum, 1, "log")[1]);
    quorum.launch(1);
    await_line(&quorum, 1, "The log is damaged at offset");
    await_line(&quorum, 1, "It knows no other node that it could ask");
    let next_segment = base_of(&files(&quorum, 1, "log")[2]);
    let newest = read_from(&mut client(&quorum, 1), next_segment);
    assert!(!newest.is_empty() && numbers(0..3000).ends_with(&newest));
    assert!(strays(&quorum, 1).is_empty());
}

#[test]
fn a_wrong_value_is_refused_with_its_range() {
    let quorum = Quorum::prepare("snapshot-keys", 1, Start::default());
    for (pair, why) in [
        ("kraftbed.log.cleanup=compact", "expected keep or delete, found \"compact\""),
        ("metadata.log.max.record.bytes.between.snapshots=0", "expected a number of 1 or more, found \"0\""),
        ("metadata.log.max.snapshot.interval.ms=-1", "expected a number of 0 or more, found \"-1\""),
        ("metadata.max.retention.bytes=1G", "expected a number, or -1 for no limit, found \"1G\""),
        ("controller.quorum.fetch.snapshot.max.bytes=2147483648", "expected at most 2147483647, found"),
    ] {
        let (_, log, code) = run(&["serve", quorum.properties(1).to_str().expect("text"), "--override", pair]);
        assert!(log.contains(why) && code == Some(1), "{log}");
    }
}

#[test]
fn torture_makes_nodes_install_snapshots_and_loses_nothing() {
    let directory = folder::of_this_run().join("torture-cleaned");
    for base in (30_000..31_000).step_by(97) {
        let _ = fs::remove_dir_all(&directory);
        let line =
            format!("torture --clean --rounds 2 --fault kill_follower --fault wipe --output json --base-port {base}");
        let tuned = "--override quorum.fetch.timeout.ms=600 --override quorum.election.timeout.ms=300 --dir";
        let words = line.split(' ').chain(tuned.split(' ')).chain(directory.to_str());
        let (out, error, code) = run(&words.collect::<Vec<_>>());
        // Other programs use these ports, so the next ones are tried.
        if !error.contains("cannot listen") {
            assert_eq!(code, Some(0), "{out}{error}");
            let result: serde_json::Value = serde_json::from_str(&out).expect("one JSON object");
            return assert!(result["snapshots_installed"].as_u64() > Some(0), "{out}");
        }
    }
    panic!("no quorum came up");
}

const CLEAN: [&str; 2] = ["kraftbed.log.cleanup=delete", "metadata.max.retention.bytes=4000"];

const MONOTONIC: &str = "kraftbed.machine=monotonic";
