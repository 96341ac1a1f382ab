//! Damage of the newest records after a kill.

use std::fs;
use std::thread::sleep;
use std::time::Duration;

use crate::quorum::Quorum;
use crate::snapshots::{await_line, files, fill, strays};

/// Kills an idle node a second after it has acknowledged a few records, and flips a bit. Returns the segment's content.
fn killed_and_damaged(name: &str) -> (Quorum, Vec<u8>) {
    let mut quorum = Quorum::start(name, 1);
    fill(&quorum, 1, 0..300);
    sleep(Duration::from_secs(1));
    quorum.kill(1);
    let segment = &files(&quorum, 1, "log")[0];
    let mut bytes = fs::read(segment).expect("a segment");
    bytes[1000] ^= 1;
    fs::write(segment, &bytes).expect("a file of this test");
    (quorum, bytes)
}

#[test]
fn the_only_voter_refuses_to_start_without_a_record_that_it_synced_a_second_ago() {
    let (mut quorum, damaged) = killed_and_damaged("damaged-idle");
    quorum.launch(1);
    assert_eq!(quorum.await_end(1).code(), Some(1));
    await_line(&quorum, 1, "synced data is missing");
    assert!(fs::read(&files(&quorum, 1, "log")[0]).expect("a segment") == damaged);
}

#[test]
fn the_bytes_that_recovery_cuts_off_are_kept_aside() {
    let (mut quorum, damaged) = killed_and_damaged("damaged-cut");
    fs::remove_file(quorum.log_directory(1).join("recovery-point-offset-checkpoint")).expect("a recovery point");
    quorum.launch(1);
    await_line(&quorum, 1, " on are kept in ");
    let copy = fs::read_dir(&strays(&quorum, 1)[0]).expect("a folder").flatten().next().expect("a copy").path();
    let from: usize = copy.to_string_lossy().rsplit('-').next().and_then(|at| at.parse().ok()).expect("a position");
    let kept = fs::read(copy).expect("a copy");
    let (same, rest) = damaged[from..].split_at(kept.len());
    assert!(from <= 1000 && kept == same && rest.iter().all(|byte| *byte == 0));
    assert!(kept.len() < 1 << 20, "the reserved space is left out");
}
