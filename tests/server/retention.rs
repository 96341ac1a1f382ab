//! The retained records survive the procedures of the guide.

use std::fs;

use crate::quorum::Quorum;
use crate::snapshots::{await_line, files, fill, with_snapshots};

/// The base offset of a node's first segment.
fn log_start(quorum: &Quorum, id: usize) -> u64 {
    let first = files(quorum, id, "log").remove(0);
    first.file_stem().and_then(|name| name.to_str()?.parse().ok()).expect("a segment")
}

#[test]
fn each_disk_is_replaced_in_turn() {
    let start = with_snapshots(&["cluster.id=q", "kraftbed.log.cleanup=delete", "metadata.max.retention.bytes=30000"]);
    let mut quorum = Quorum::start_as("retained", 3, start);
    fill(&quorum, 3, 0..4000);
    for id in 1..=3 {
        quorum.terminate(id);
        let (start_before, said_before) = (log_start(&quorum, id), quorum.said(id, "stderr").len());
        fs::remove_dir_all(quorum.log_directory(id)).expect("a directory of this test");
        quorum.launch(id);
        quorum.wait_for("a vote", || quorum.said(id, "stderr")[said_before..].contains("votes again").then_some(()));
        // The newest snapshot ends after offset 3,800. The nodes differ by a few snapshots of 80 records.
        let start = log_start(&quorum, id);
        assert!((1..3400).contains(&start_before) && start < start_before + 400, "{start_before}, then {start}");
    }
}

#[test]
fn a_start_cleans_only_down_to_the_retention() {
    let mut quorum = Quorum::start_as("retention-lowered", 1, with_snapshots(&[]));
    fill(&quorum, 1, 0..4000);
    quorum.terminate(1);
    let sizes = |quorum: &Quorum| {
        let all = [files(quorum, 1, "log"), files(quorum, 1, "checkpoint")].concat();
        Vec::from_iter(all.into_iter().map(|file| (file.metadata().expect("a file").len(), file)))
    };
    let before = sizes(&quorum);
    let total: u64 = before.iter().map(|(bytes, _)| bytes).sum();
    // Two segments are one byte too few.
    let retention = format!("metadata.max.retention.bytes={}", total - before[0].0 - before[1].0 - 1);
    quorum.launch_as(1, &with_snapshots(&["kraftbed.log.cleanup=delete", &retention]));
    await_line(&quorum, 1, "Cleaned the log");
    assert_eq!(files(&quorum, 1, "log")[0], before[3].1);
}
