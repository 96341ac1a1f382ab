//! Sentences as stored results have them. Add rows, and change none: those results must stay readable.

use crate::ids::Offset;
use crate::trace::phrase::{faults, files, messages, states};
use crate::trace::typed::{
    Api, Correlation, DiskChange, DownCause, Kind, NodeFault, SnapshotEvent, State, Violation, Voters,
};
use crate::trace::{EventKind, Place};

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
        assert_eq!((message.api, message.correlation, message.is_opaque), (api, None, false), "{text}");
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
        assert_eq!(
            (message.api, message.correlation, message.is_opaque),
            (Api::Other, correlation, is_opaque),
            "{text}"
        );
    }
}

#[test]
fn stored_faults_are_read() {
    let effects = [
        ("n2 loses power", NodeFault::PowerLoss),
        ("n2 loses its disk", NodeFault::DiskLoss),
        ("n2 loses power and synced bytes: Bit", NodeFault::Corruption),
        ("n2 loses synced bytes while it runs: quorum-state is missing", NodeFault::SilentCorruption),
        ("n2 loses unsynced data, and not in the order of the writes", NodeFault::UnorderedLoss),
        ("n2 is paused for 1.5s", NodeFault::Pause),
        ("n2 stands still for 1.5s", NodeFault::Pause),
        ("n2 continues", NodeFault::PauseEnd),
        ("n2 goes on", NodeFault::PauseEnd),
        ("n2 is asked to stop, in a quiet cluster", NodeFault::StopDrill),
        ("n2 is asked to resign, in a quiet cluster", NodeFault::ResignDrill),
        ("n2 is cut off from a quiet cluster", NodeFault::IsolationDrill),
    ];
    for (text, effect) in effects {
        let fault = faults::parse(None, text);
        assert_eq!((fault.node, fault.effect, fault.stops(2)), (Some(2), Some(effect), false), "{text}");
    }
    for text in ["n2 killed: before `sync a.log`", "n2 loses power: between `write a.log 0+9` and `sync a.log`"] {
        assert!(faults::parse(None, text).stops(2), "{text}");
    }
    let cut = faults::parse(None, "cut between n12 and c0");
    assert_eq!((cut.node, cut.places), (None, vec![Place::Node(12), Place::Client(0)]));
    for (text, brief) in [("2 links cut for 1.5s: 0>1 1>0", "2 links cut"), ("n1 waits for n2", "n1 waits for n2")] {
        assert_eq!(faults::parse(None, text).brief().to_string(), brief);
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
        assert_eq!(files::parse(text), change, "{text}");
    }
}

#[test]
fn stored_states_are_read() {
    let snapshot = |event| State::Snapshot(event, Offset(120));
    let voters = |nodes: &[u32], offset| State::Voters(Voters { nodes: nodes.to_vec(), offset });
    let samples = [
        ("leader@4 end=7", State::Role { log_end: Some(Offset(7)) }),
        ("follower@4", State::Role { log_end: None }),
        ("has saved snapshot 120@3, 900 bytes", snapshot(SnapshotEvent::Saved)),
        ("downloads snapshot 120@3", snapshot(SnapshotEvent::Downloading)),
        ("abandons snapshot 120@3: the leader has changed", snapshot(SnapshotEvent::Abandoned)),
        ("begins to install snapshot 120@3", snapshot(SnapshotEvent::Installing)),
        ("has installed snapshot 120@3, 900 bytes", snapshot(SnapshotEvent::Installed)),
        ("restores its state from snapshot 120@3", snapshot(SnapshotEvent::Restored)),
        ("cleans its log below 120", snapshot(SnapshotEvent::Cleaned)),
        ("keeps its log instead of snapshot 120@3", snapshot(SnapshotEvent::KeepsLog)),
        ("finds damage in its log at 120", snapshot(SnapshotEvent::Damaged)),
        ("finds damage in snapshot 120@3", snapshot(SnapshotEvent::DamagedSnapshot)),
        ("rebuilds the indexes of the segment at 120", snapshot(SnapshotEvent::IndexesRebuilt)),
        ("has the voters n0, n1 (former disk), n2, from offset 12", voters(&[0, 1, 2], Some(Offset(12)))),
        ("has the voters n3", voters(&[3], None)),
        ("knows no voters", voters(&[], None)),
        ("takes a new directory id, because it has no quorum-state", State::NewKey),
        ("asks its leader to add it as a voter", State::Joining),
        ("writes the entries 7..9, up to epoch 3", State::EntriesWritten),
        ("has synced the entries below 9", State::EntriesSynced),
        ("removes the entries from offset 7 on", State::EntriesCut),
        ("is ready", State::Ready),
        ("leads", State::Leads),
        ("no longer leads", State::NoLongerLeads),
        ("leads the partition numbers-0", State::LeadsPartition),
        ("stays idle, because it is no member", State::Idle),
        ("writes epoch 3 and its vote for n1", State::Other),
        ("gives up its start: wal@3 is torn at end=7", State::Other),
    ];
    for (text, state) in samples {
        assert_eq!(states::parse(text), state, "{text}");
    }
    assert_eq!(["log ends at 7", "3 files"].map(states::parse_start), [Some(Offset(7)), None]);
    let causes = [DownCause::PowerLost, DownCause::ProcessEnded].map(Some);
    assert_eq!(["power lost", "process ended"].map(states::parse_down), causes);
}

#[test]
fn a_violation_is_about_what_its_property_or_its_message_names() {
    let samples = [
        ("one_leader_per_epoch", "nodes 1 and 2 lead epoch 4", false, false),
        ("said_only_durable", "node 1 has not synced its snapshot", true, false),
        ("voters_change_by_one", "2 change at once", false, true),
    ];
    for (property, message, is_about_snapshots, is_about_voters) in samples {
        let stored = EventKind::Violated { property, message: message.to_owned() };
        assert_eq!(Kind::of(&stored), Kind::Violated(Violation { property, is_about_snapshots, is_about_voters }));
    }
}
