//! The tag of each variant in a trace, and the order of its fields.
//!
//! Stored traces depend on these rows. A new variant gets the next tag. Any other change needs a new version of the format, and a
//! reader of this one in `trace::stored`.

use crate::history::key::{Command, KeyOperation};
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome};
use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::scenario::fault::Fault;
use crate::time::Instant;
use crate::trace::codec::coded::{Coded, enum_layout, struct_layout};
use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::event::{
    Act, Api, BetweenOperations, Content, Deed, DiskChange, DiskOperation, DownCause, FetchResult, Message, NodeFault,
    Remark, Rpc, SnapshotEvent, Start, State, Tally, Violation, Voters,
};
use crate::trace::{EventKind, Place};

enum_layout! { Place, "place":
    0 => World,
    1 => Node(number),
    2 => Client(number),
}

enum_layout! { EventKind, "event kind":
    0 => Sent { to, message },
    1 => Received { from, message },
    2 => Lost { to, message, why },
    3 => Disk(operation),
    4 => Note(note),
    5 => Tick,
    6 => Fault(act),
    7 => Started { incarnation, start },
    8 => Down { cause },
    9 => Operation { index, operation },
    10 => State(state),
    11 => Violated(violation),
}

enum_layout! { Message, "message":
    0 => Rpc(rpc),
    1 => Request { name, version, correlation, content },
    2 => Response { request, correlation, error, content },
    3 => UnreadResponse { correlation, size_bytes },
    4 => Unread { size_bytes },
    5 => Window { end },
    6 => EndOfStream,
    7 => Described { api, is_opaque, words },
}

enum_layout! { Api, "API":
    0 => PreVote,
    1 => Vote,
    2 => BeginQuorumEpoch,
    3 => EndQuorumEpoch,
    4 => FetchRequest { from },
    5 => FetchResponse { end },
    6 => FetchSnapshot,
    7 => Append,
    8 => Other,
}

enum_layout! { Rpc, "RPC":
    0 => VoteRequest { pre_vote, epoch, candidate, last_offset, last_epoch },
    1 => VoteResponse { pre_vote, error, epoch, leader, granted },
    2 => BeginEpochRequest { epoch, leader },
    3 => BeginEpochResponse { error, epoch, leader },
    4 => EndEpochRequest { epoch, leader, successors },
    5 => EndEpochResponse { error, epoch, leader },
    6 => FetchRequest { epoch, replica, offset, last_epoch, high_watermark, max_wait_ms, max_bytes },
    7 => FetchResponse { error, epoch, leader, high_watermark, log_start_offset, result },
    8 => SnapshotRequest { epoch, snapshot_end_offset, snapshot_epoch, position },
    9 => SnapshotResponse { error, epoch, position, end, size_bytes },
    10 => VoterChange { api, voter },
    11 => Upgrade { api, kraft_version },
    12 => ChangeOutcome { api, error },
    13 => Labelled { name, epoch, ok, from, end, last_epoch, high_watermark },
}

enum_layout! { FetchResult, "result of a fetch":
    0 => Nothing,
    1 => Records { first_offset, end_offset },
    2 => Diverging { diverging_end_offset, diverging_epoch },
    3 => Snapshot { snapshot_end_offset, snapshot_epoch },
}

enum_layout! { Content, "content of a message":
    0 => ProduceRequest { acks, timeout_ms, records, producer_id, sequence },
    1 => ProduceResponse { error, base_offset, leader, leader_epoch },
    2 => FetchRequest { leader_epoch, offset, max_wait_ms, max_bytes },
    3 => FetchResponse { error, high_watermark, log_start_offset, first_offset, end_offset },
    4 => ListOffsetsRequest { leader_epoch, timestamp },
    5 => ListOffsetsResponse { error, offset, timestamp, leader_epoch },
    6 => MetadataRequest { topics },
    7 => MetadataResponse { error, brokers, leader, leader_epoch },
    8 => InitProducerIdResponse { error, producer_id, producer_epoch },
}

enum_layout! { DiskOperation, "file operation":
    0 => Create { file },
    1 => Write { file, at, size_bytes },
    2 => Reserve { file, length },
    3 => Truncate { file, length },
    4 => Sync { file },
    5 => SyncDirectory { directory },
    6 => Rename { from, to, is_below_snapshot },
    7 => Remove { file, is_below_snapshot },
    8 => MakeDirectory { directory },
    9 => Link { from, to },
    10 => PowerLoss { losses },
    11 => Described { change, words },
}

enum_layout! { DiskChange, "change of a disk":
    0 => LogWritten,
    1 => LogSynced,
    2 => LogShortened,
    3 => PowerLoss,
    4 => Other,
}

enum_layout! { Deed, "fault":
    0 => Killed { between },
    1 => LosesPower { between },
    2 => KilledTwice,
    3 => DiesInRecovery,
    4 => Started,
    5 => Paused { lasting },
    6 => Stalls { lasting },
    7 => Continues,
    8 => AskedToStop,
    9 => AskedToResign,
    10 => LosesDisk,
    11 => Corrupted { is_running, damage },
    12 => UnorderedLoss,
    13 => StopsOnFullDisk,
    14 => Moves { host },
    15 => Advertises { host },
    16 => StopDrill,
    17 => ResignDrill,
    18 => IsolationDrill,
    19 => TaskPaused { node, lasting, code },
    20 => SyncFails { node, file },
    21 => WriteFails { node, file, error },
    22 => SyncTakes { node, takes },
    23 => SyncTakesLonger { node, more },
    24 => ClockDrifts { node },
    25 => WallClockMoves { node, by_ms },
    26 => LinksCut { links, lasting },
    27 => LinksHealed { links },
    28 => CutBetween { is_one_way, some, others },
    29 => ConnectOnly { groups },
    30 => Healed { places },
    31 => HealedBetween { some, others },
    32 => ConnectionReset { link },
    33 => AnswerLost { client },
    34 => FrameLate { link, more },
    35 => FrameLost { link },
    36 => FrameDoubled { link },
    37 => FrameOvertaken { link, takes },
    38 => Impaired { kind, groups, size, odds, lasting },
    39 => Remark(remark),
}

enum_layout! { NodeFault, "effect of a fault":
    0 => PowerLoss,
    1 => DataLoss,
    2 => Pause,
    3 => PauseEnd,
    4 => Drill,
}

enum_layout! { Start, "start":
    0 => Log { end },
    1 => Files { count, core, is_upgraded },
    2 => Described { words },
}

enum_layout! { DownCause, "end of a node":
    0 => PowerLost,
    1 => ProcessEnded,
}

enum_layout! { State, "state":
    0 => Role { role, epoch, log_end },
    1 => Snapshot { event, offset, epoch, size_bytes, why },
    2 => Voters { voters, former },
    3 => NewKey,
    4 => Joining { removes_former_key },
    5 => JoinRefused { error, message },
    6 => AddressDiffers { advertised, recorded },
    7 => HostAdopted { address },
    8 => AddressRecorded { voter, address },
    9 => AddressKept { voter, address, why },
    10 => VoterFound { voter, address },
    11 => Connections(tally),
    12 => EntriesWritten { first, end, last_epoch },
    13 => EntriesSynced { end },
    14 => EntriesCut { from },
    15 => VoteWritten { epoch, candidate },
    16 => Ready,
    17 => Idle,
    18 => Leads { partition },
    19 => NoLongerLeads { partition },
    20 => StartFailed { error },
    21 => EndsAfterDiskError { error },
    22 => Watching,
    23 => Watched { key, value, revision },
    24 => Sometimes { name },
    25 => TopicEvent { number, words },
    26 => StoryEvent { number, words },
    27 => Remark { words },
}

enum_layout! { SnapshotEvent, "event of a snapshot":
    0 => Saved,
    1 => Downloading,
    2 => Abandoned,
    3 => Installing,
    4 => Installed,
    5 => Restored,
    6 => Cleaned,
    7 => KeepsLog,
    8 => Damaged,
    9 => DamagedSnapshot,
    10 => IndexesRebuilt,
}

enum_layout! { Invocation, "invocation":
    0 => Append { values },
    1 => Tail,
    2 => Read { from },
    3 => Key(operation),
    4 => Authored { name, text },
}

enum_layout! { Command, "command":
    0 => Get,
    1 => Put { value },
    2 => Cas { from, to },
    3 => Delete,
}

enum_layout! { Outcome, "outcome":
    0 => Ok(completion),
    1 => Failed,
    2 => Open,
}

enum_layout! { Completion, "answer":
    0 => Appended { offset },
    1 => Tail { end },
    2 => Read { values, next },
    3 => Got { value },
    4 => Written { offset },
    5 => Compared { offset, found },
    6 => Done,
    7 => Unreadable { reason },
}

enum_layout! { RoleKind, "role":
    0 => Unattached,
    1 => Follower,
    2 => Prospective,
    3 => Candidate,
    4 => Leader,
    5 => Resigned,
}

enum_layout! { Note, "note":
    0 => Became { role, epoch, leader },
    1 => Leads { epoch, start },
    2 => Voted { epoch, candidate },
    3 => VoteRefused { epoch, candidate, pre_vote },
    4 => Diverged { keep },
    5 => HighWatermark { to },
    6 => CheckQuorumFailed { epoch },
    7 => StaleAnswer,
    8 => Contradiction { what },
    9 => Recovering { above },
    10 => Recovered,
    11 => Unreadable { from },
    12 => NewVoter,
    13 => VoteWithheld { above, silent },
    14 => AcknowledgementTakenBack { voter, from, to },
}

struct_layout!(Act { kind, node, deed });
struct_layout!(BetweenOperations { last, next });
struct_layout!(Remark { words, details, places, effect, is_between_operations });
struct_layout!(Violation { property, message, is_about_snapshots, is_about_voters });
struct_layout!(Voters { nodes, offset });
struct_layout!(Tally { since, total, largest });
struct_layout!(Operation { client, ask, invoked, returned, outcome });
struct_layout!(KeyOperation { key, command });
struct_layout!(ReplicaKey { id, directory });
struct_layout!(ReplicaId(number));
struct_layout!(ClientId(number));
struct_layout!(Epoch(number));
struct_layout!(Offset(number));
struct_layout!(Instant(nanoseconds));

impl Coded for DirectoryId {
    fn write(&self, writer: &mut Writer) {
        writer.bytes.extend_from_slice(&self.0);
    }

    fn read(reader: &mut Reader<'_>) -> Result<DirectoryId, DecodeError> {
        let bytes = reader.take(16, "directory")?;
        Ok(DirectoryId(bytes.try_into().expect("invariant: sixteen bytes were taken")))
    }
}

/// A kind of fault is stored by its name, so the table of faults may have any order.
impl Coded for Fault {
    fn write(&self, writer: &mut Writer) {
        self.name().to_owned().write(writer);
    }

    fn read(reader: &mut Reader<'_>) -> Result<Fault, DecodeError> {
        let name = String::read(reader)?;
        let kind = Fault::ALL.iter().find(|kind| kind.name() == name);
        kind.copied().ok_or_else(|| reader.error("fault kind", format!("{name:?}")))
    }
}
