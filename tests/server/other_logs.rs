//! Nodes that meet another log than their own: that of another quorum, or that of a leader without their committed records.

use std::fs;
use std::thread::sleep;
use std::time::Duration;

use kraftbed::internal::record::Batches;

use crate::directories::{copy_released, use_bootstrap_servers};
use crate::quorum::Quorum;
use crate::snapshots::{await_line, files, fill, strays, with_snapshots};
use crate::voters::{ACCEPT_LOSS, STANDALONE, assert_refused, await_voters, done, dynamic, lose_disk};
use crate::votes::copy;
use crate::{client, numbers, read_all, with_arguments};

/// The other disk is one of f4dfce89, so its `meta.properties` has no id of a log.
#[test]
fn a_disk_of_another_quorum_is_neither_cut_nor_extended() {
    // That log has 200 records.
    for count in [40, 400] {
        let mut quorum = Quorum::start_as(&format!("other-disk-{count}"), 3, with_snapshots(&[]));
        fill(&quorum, 3, 0..count);
        lose_disk(&mut quorum, 3);
        copy_released("f4dfce89/another-static/node3", &quorum.log_directory(3));
        let brought = checksums(&quorum, 3);
        quorum.launch(3);
        await_line(&quorum, 3, "began apart, so one of the two");
        fill(&quorum, 2, count..count + 20);
        assert_eq!(read_all(&mut client(&quorum, 2)), numbers(0..count + 20));
        quorum.kill(3);
        assert_eq!(checksums(&quorum, 3), brought);
    }
}

#[test]
fn the_first_voter_begins_no_second_quorum_on_a_new_disk() {
    let mut quorum = grown("emptied-first-voter");
    lose_disk(&mut quorum, 1);
    assert_refused(&quorum, 1, STANDALONE, "would begin a second one");
    let own = format!("controller.quorum.bootstrap.servers=localhost:{}", quorum.port(1));
    let before = quorum.said(1, "stderr").len();
    quorum.launch_as(1, &with_arguments(&["--override", &own]));
    await_line(&quorum, 1, "its own only bootstrap server, so it waits");
    fill(&quorum, 3, 100..120);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..120));
    assert!(!quorum.said(1, "stderr")[before..].contains("transition to Leader"));

    // The command cannot know of the quorum if the node is its own only bootstrap server.
    lose_disk(&mut quorum, 1);
    use_bootstrap_servers(&quorum, 1, &format!("localhost:{}", quorum.port(1)));
    done(&quorum, 1, STANDALONE);
    // The others are paused, because a node that hears of them before its first commit gives its log up, and joins them.
    (2..=3).for_each(|id| quorum.signal(id, "STOP"));
    let before = quorum.said(1, "stderr").len();
    quorum.launch(1);
    quorum.wait_for("the first commit", || quorum.said(1, "stderr")[before..].find("this node leads"));
    (2..=3).for_each(|id| quorum.signal(id, "CONT"));
    assert_eq!(quorum.await_end(1).code(), Some(1));
    await_line(&quorum, 1, "so that clients do not write to two logs");
}

#[test]
fn a_node_that_would_lead_on_any_empty_directory_adds_no_voter() {
    let mut quorum = dynamic("names-no-quorum", 2, "");
    let text = fs::read_to_string(quorum.properties(1)).expect("a file of this test");
    fs::write(quorum.properties(1), text.replace("controller.quorum.bootstrap.servers", "#")).expect("the same file");
    done(&quorum, 1, STANDALONE);
    (1..=2).for_each(|id| quorum.launch(id));
    quorum.await_listening(2);
    assert_refused(&quorum, 2, ADD, "with an empty disk it would begin a second quorum");
}

/// The damage lies between the record with one voter and those with more.
#[test]
fn a_cut_log_does_not_lead_with_its_older_voters() {
    for has_recovery_point in [true, false] {
        let mut quorum = grown(&format!("older-voters-{has_recovery_point}"));
        (1..=3).for_each(|id| assert!(quorum.terminate(id).success()));
        let segment = files(&quorum, 1, "log").remove(0);
        let mut bytes = fs::read(&segment).expect("a segment");
        bytes[1000] ^= 1;
        fs::write(segment, bytes).expect("a file of this test");
        if !has_recovery_point {
            fs::remove_file(quorum.log_directory(1).join("recovery-point-offset-checkpoint"))
                .expect("a recovery point");
        }
        let before = quorum.said(1, "stderr").len();
        quorum.launch(1);
        quorum.await_listening(1);
        quorum.terminate(1);
        assert!(done(&quorum, 1, ACCEPT_LOSS).contains("It does not campaign"));
        quorum.launch(1);
        quorum.await_listening(1);
        (2..=3).for_each(|id| quorum.launch(id));
        assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..100));
        assert!(!quorum.said(1, "stderr")[before..].contains("transition to Leader"));
    }
}

#[test]
fn a_follower_keeps_committed_records_until_their_loss_is_accepted() {
    let mut quorum = Quorum::start_as("old-copies", 3, with_snapshots(&[NO_SNAPSHOTS]));
    let old_copy = |quorum: &Quorum, id| quorum.log_directory(id).with_extension("old");
    fill(&quorum, 3, 0..20);
    for id in 1..=2 {
        quorum.terminate(id);
        copy(&quorum.log_directory(id), &old_copy(&quorum, id));
        quorum.launch(id);
        quorum.await_listening(id);
    }
    fill(&quorum, 3, 20..100);
    // A node stores the end of its committed records a quarter of a second after it has learnt of it.
    sleep(Duration::from_secs(2));
    quorum.kill(3);
    let kept = checksums(&quorum, 3);
    for id in 1..=2 {
        lose_disk(&mut quorum, id);
        copy(&old_copy(&quorum, id), &quorum.log_directory(id));
    }
    // Each restart begins an epoch. The leader of the old copies must be in a later one than node 3.
    for round in 0..4 {
        (1..=2).for_each(|id| quorum.launch(id));
        fill(&quorum, 2, 1000 + round..1001 + round);
        (1..=2).for_each(|id| quorum.kill(id));
    }
    (1..=2).for_each(|id| quorum.launch(id));
    fill(&quorum, 2, 2000..2001);
    for _ in 0..2 {
        quorum.launch(3);
        assert_eq!(quorum.await_end(3).code(), Some(1));
        assert_eq!(checksums(&quorum, 3), kept);
    }
    await_line(&quorum, 3, "This node may have their last copy");
    assert_refused(&quorum, 3, "storage allow-vote -c FILE", "Nothing was changed");
    done(&quorum, 3, ACCEPT_LOSS);
    let aside = fs::read(strays(&quorum, 3)[0].join("00000000000000000000.log")).expect("the segment");
    assert_eq!(checksums_in(aside), kept);
    quorum.launch(3);
    await_line(&quorum, 3, "votes again");
}

/// A dynamic quorum in which node 1 has written the numbers below 100 alone, before nodes 2 and 3 were added.
fn grown(name: &str) -> Quorum {
    let mut quorum = dynamic(name, 3, "");
    done(&quorum, 1, STANDALONE);
    quorum.launch(1);
    fill(&quorum, 1, 0..100);
    for id in 2..=3 {
        quorum.launch(id);
        quorum.await_listening(id);
        done(&quorum, id, ADD);
    }
    await_voters(&quorum, &[1, 2, 3]);
    quorum
}

/// The checksums of the batches in the log of a node that does not run.
fn checksums(quorum: &Quorum, id: usize) -> Vec<u32> {
    files(quorum, id, "log").into_iter().flat_map(|file| checksums_in(fs::read(file).expect("a segment"))).collect()
}

fn checksums_in(segment: Vec<u8>) -> Vec<u32> {
    Batches::of(&segment.into()).map_while(Result::ok).map(|batch| batch.header.crc).collect()
}

const ADD: &str = "quorum --bootstrap-server ALL --command-config FILE add-controller";
const NO_SNAPSHOTS: &str = "metadata.log.max.record.bytes.between.snapshots=100000000";
