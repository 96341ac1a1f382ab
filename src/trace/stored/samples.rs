//! Sentences as stored results have them. Add rows, and change none: those results must stay readable.

use crate::ids::Offset;
use crate::trace::Place;
use crate::trace::codec::decode;
use crate::trace::event::{Api, Correlation, DiskChange, NodeFault, SnapshotEvent, Start, State, Violation, Voters};
use crate::trace::stored::{events, faults, files, messages, states};

#[test]
fn stored_messages_are_read() {
    let between_replicas = [
        ("PreVote@4 7@3", Api::PreVote),
        ("Vote@4 granted", Api::Vote),
        ("BeginQuorumEpoch@4", Api::BeginQuorumEpoch),
        ("EndQuorumEpoch@4", Api::EndQuorumEpoch),
        ("Fetch@4 98@3", Api::FetchRequest { from: Some(Offset(98)) }),
        ("Fetch@4 98..120 hw=98", Api::FetchResponse { end: Some(Offset(120)) }),
        ("Fetch@4 nothing hw=-", Api::FetchResponse { end: None }),
        ("Fetch@4 diverging 90@2 hw=80", Api::FetchResponse { end: None }),
        ("FetchSnapshot@4 120@3 from byte 512", Api::FetchSnapshot),
        ("Append@4 7..9 hw=7", Api::Append),
    ];
    for (text, api) in between_replicas {
        let message = messages::parse(text);
        assert_eq!(message.to_string(), text);
        assert_eq!((message.api(), message.correlation(), message.is_opaque()), (api, None, false), "{text}");
    }
    let others = [
        ("Produce v9#48", Some(Correlation::Request(48)), false),
        ("append #48", Some(Correlation::Request(48)), false),
        ("answer to Produce #48", Some(Correlation::Response(48)), false),
        ("answer to Produce #48: NotLeaderOrFollower", Some(Correlation::Response(48)), false),
        ("answer to #48, 102 bytes", Some(Correlation::Response(48)), true),
        ("102 bytes", None, true),
        ("{\"type\": \"append\", …", None, true),
    ];
    for (text, correlation, is_opaque) in others {
        let message = messages::parse(text);
        assert_eq!(message.to_string(), text);
        assert_eq!(
            (message.api(), message.correlation(), message.is_opaque()),
            (Api::Other, correlation, is_opaque),
            "{text}"
        );
    }
}

#[test]
fn stored_faults_are_read() {
    let effects = [
        ("n2 loses power", NodeFault::PowerLoss),
        ("n2 loses its disk", NodeFault::DataLoss),
        ("n2 loses power and synced bytes: Bit", NodeFault::DataLoss),
        ("n2 loses synced bytes while it runs: quorum-state is missing", NodeFault::DataLoss),
        ("n2 loses unsynced data, and not in the order of the writes", NodeFault::DataLoss),
        ("n2 is paused for 1.5s", NodeFault::Pause),
        ("n2 stands still for 1.5s", NodeFault::Pause),
        ("n2 continues", NodeFault::PauseEnd),
        ("n2 goes on", NodeFault::PauseEnd),
        ("n2 is asked to stop, in a quiet cluster", NodeFault::Drill),
        ("n2 is asked to resign, in a quiet cluster", NodeFault::Drill),
        ("n2 is cut off from a quiet cluster", NodeFault::Drill),
    ];
    for (text, effect) in effects {
        let fault = faults::parse(None, text);
        assert_eq!(fault.to_string(), text);
        assert_eq!((fault.node, fault.effect(), fault.stops(2)), (Some(2), Some(effect), false), "{text}");
    }
    for text in ["n2 killed: before `sync a.log`", "n2 loses power: between `write a.log 0+9` and `sync a.log`"] {
        assert!(faults::parse(None, text).stops(2), "{text}");
    }
    let cut = faults::parse(None, "cut between n12 and c0");
    assert_eq!((cut.node, cut.places()), (None, vec![Place::Node(12), Place::Client(0)]));
    for (text, brief) in [("2 links cut for 1.5s: 0>1 1>0", Some("2 links cut")), ("n1 waits for n2", None)] {
        assert_eq!(faults::parse(None, text).brief().as_deref(), brief);
    }
}

#[test]
fn stored_file_operations_are_read() {
    let changes = [
        ("write __cluster_metadata-0/00000000000000000000.log 0+91", DiskChange::LogWritten),
        ("sync __cluster_metadata-0/00000000000000000000.log", DiskChange::LogSynced),
        ("truncate __cluster_metadata-0/00000000000000000000.log 91", DiskChange::LogShortened),
        ("remove __cluster_metadata-0/00000000000000000100.log", DiskChange::LogShortened),
        ("remove __cluster_metadata-0/00000000000000000000.log, below a snapshot", DiskChange::Other),
        ("after the power loss, wal/0.log is gone", DiskChange::PowerLoss),
        ("sync names", DiskChange::Other),
    ];
    for (text, change) in changes {
        assert_eq!(files::parse(text).change(), change, "{text}");
    }
}

#[test]
fn stored_snapshots_are_read() {
    let samples = [
        ("has saved snapshot 120@3, 900 bytes", SnapshotEvent::Saved),
        ("downloads snapshot 120@3", SnapshotEvent::Downloading),
        ("abandons snapshot 120@3: the leader has changed", SnapshotEvent::Abandoned),
        ("begins to install snapshot 120@3", SnapshotEvent::Installing),
        ("has installed snapshot 120@3, 900 bytes", SnapshotEvent::Installed),
        ("restores its state from snapshot 120@3", SnapshotEvent::Restored),
        ("cleans its log below 120", SnapshotEvent::Cleaned),
        ("keeps its log instead of snapshot 120@3", SnapshotEvent::KeepsLog),
        ("finds damage in its log at 120", SnapshotEvent::Damaged),
        ("finds damage in snapshot 120@3", SnapshotEvent::DamagedSnapshot),
        ("rebuilds the indexes of the segment at 120", SnapshotEvent::IndexesRebuilt),
    ];
    for (text, expected) in samples {
        let state = states::parse(text);
        assert!(matches!(state, State::Snapshot { event, offset: Offset(120), .. } if event == expected), "{text}");
    }
}

#[test]
fn stored_voters_are_read() {
    let samples = [
        ("has the voters n0, n1 (former disk), n2, from offset 12", vec![0, 1, 2], Some(Offset(12)), vec![1]),
        ("has the voters n3", vec![3], None, vec![]),
        ("knows no voters", vec![], None, vec![]),
    ];
    for (text, nodes, offset, former) in samples {
        assert_eq!(states::parse(text), State::Voters { voters: Voters { nodes, offset }, former }, "{text}");
    }
}

#[test]
fn stored_states_are_read() {
    type IsExpected = fn(&State) -> bool;
    let samples: [(&str, IsExpected); 17] = [
        ("leader@4 end=7", |it| matches!(it, State::Role { log_end: Some(Offset(7)), .. })),
        ("follower@4", |it| matches!(it, State::Role { log_end: None, .. })),
        ("takes a new directory id, because it has no quorum-state", |it| *it == State::NewKey),
        ("asks its leader to add it as a voter", |it| matches!(it, State::Joining { .. })),
        ("writes the entries 7..9, up to epoch 3", |it| matches!(it, State::EntriesWritten { .. })),
        ("has synced the entries below 9", |it| matches!(it, State::EntriesSynced { .. })),
        ("removes the entries from offset 7 on", |it| matches!(it, State::EntriesCut { .. })),
        ("has asked for 9 connections since 2.000s: 6 to n6:1, 3 others", |it| matches!(it, State::Connections(_))),
        ("is ready", |it| *it == State::Ready),
        ("leads", |it| *it == State::Leads { partition: None }),
        ("no longer leads", |it| *it == State::NoLongerLeads { partition: None }),
        ("leads the partition numbers-0", |it| matches!(it, State::Leads { partition: Some(_) })),
        ("stays idle, because it is no member", |it| *it == State::Idle),
        ("topic event 7: t-0 may lose data: acks is 1", |it| matches!(it, State::TopicEvent { number: 7, .. })),
        ("story event 7: commits offset 12", |it| matches!(it, State::StoryEvent { number: 7, .. })),
        ("writes epoch 3 and its vote for n1", |it| matches!(it, State::Remark { .. })),
        ("gives up its start: wal@3 is torn at end=7", |it| matches!(it, State::Remark { .. })),
    ];
    for (text, is_expected) in samples {
        let state = states::parse(text);
        assert!(is_expected(&state), "{text}: {state:?}");
        assert_eq!(state.to_string(), text);
    }
    assert_eq!(states::parse_start("log ends at 7"), Start::Log { end: Offset(7) });
    assert_eq!(states::parse_start("3 files").to_string(), "3 files");
}

#[test]
fn a_violation_is_about_what_its_property_or_its_message_names() {
    let samples = [
        ("one_leader_per_epoch", "nodes 1 and 2 lead epoch 4", false, false),
        ("said_only_durable", "node 1 has not synced its snapshot", true, false),
        ("voters_change_by_one", "2 change at once", false, true),
    ];
    for (property, message, is_about_snapshots, is_about_voters) in samples {
        let expected = Violation { property, message: message.to_owned(), is_about_snapshots, is_about_voters };
        assert_eq!(events::violation(property, message.to_owned()), expected);
    }
}

/// The trace has version 3, so it has operations in its events and beside them.
#[test]
#[expect(clippy::disallowed_methods, reason = "traces are files")]
fn damage_to_a_stored_trace_is_no_panic() {
    let bytes =
        std::fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored/35ae5ae9/trace.kbed")).expect("a file");
    assert!(decode(&bytes).is_ok());
    for at in (0..bytes.len()).step_by(211) {
        assert!(decode(&bytes[..at]).is_err(), "cut at {at}");
        let mut damaged = bytes.clone();
        damaged[at] ^= 1;
        drop(decode(&damaged));
    }
}
