//! The KRaft replica: takes an [`Input`] and emits [`Effect`]s. It uses no clock, file, socket or API version.
//!
//! # The protocol
//!
//! A quorum keeps one log. Time is divided into *epochs* ([`Epoch`]; the Raft paper calls them terms), each with at
//! most one leader. The leader appends records, and the other replicas copy them. Kafka differs from the paper in one
//! point: followers *pull*. With [`Request::Fetch`] a follower asks for the records from an offset on, and also says
//! that all records below that offset are durable in its log. So the next fetch acknowledges the records of the last
//! answer.
//!
//! **Election.** A voter that hears from no leader becomes *prospective*. It asks the others whether they would vote
//! for it (KIP-996, [`message::VoteRequest::pre_vote`]). If a majority would, it becomes a *candidate*: it moves to the
//! next epoch, writes a vote for itself to disk, and then asks for votes. A voter grants one vote in each epoch, only
//! to a candidate whose log is not behind its own, and answers when the vote is on disk. A candidate with a majority
//! becomes *leader*: it writes that to disk, and then appends a LEADER_CHANGE record at the start of its epoch. With
//! BeginQuorumEpoch it announces itself to the voters that do not fetch.
//!
//! **Commit.** The leader stamps the batches of an [`Input::Propose`], appends them, and passes them to the disk and to
//! all parked fetches in the same step. It knows how far each log is durable: its own from [`Input::DiskDone`], the
//! others' from their fetches. Records that a majority holds are committed, provided that one of them is of the
//! leader's own epoch. Then the *high watermark* rises (`voters::high_watermark`), [`Effect::Apply`] passes the
//! batches to the state machine, and the proposals are answered. The leader also answers all fetches that carry a lower
//! high watermark within a millisecond (KIP-1166), so that the followers learn the new one.
//!
//! **Divergence.** A fetch contains the epoch of the follower's last record. If the leader's log has another epoch at
//! that place, the answer is *diverging*: it names the end of that epoch in the leader's log, or of the largest epoch
//! below it. The follower truncates its log and fetches again. This takes at most one round for each epoch that
//! differs.
//!
//! **Snapshots.** Each replica saves the state that its committed records make, and may then remove the segments below it. If a
//! follower needs records that the leader has removed, the leader offers its newest snapshot. The follower fetches it with
//! FetchSnapshot, replaces its log by it, and fetches from its end on (KIP-630).
//!
//! **End of leadership.** A leader steps down after a message of a later epoch, after [`Input::Resign`] or
//! [`Input::Shutdown`], and by check-quorum, when a majority has not fetched for 1.5 fetch timeouts. It also steps down
//! if its own disk completes no write for that time, although its followers commit records. Except in the first case it
//! is *resigned*: its EndQuorumEpoch names successors, the one with the longest log first, and they campaign one after
//! another. If a node finds in its own quorum-state file that it leads an epoch, it starts as resigned, never
//! as leader.
//!
//! **Observers** are replicas outside the voter set. They fetch, but they do not campaign, and their fetches commit
//! nothing.
//!
//! **Changes of voters.** At `kraft.version` 1 the voters are records in the log, and a voter is a *key*: a node id with the id
//! of its directory. The last voter record is in force, committed or not. The leader adds or removes one voter at a time, so
//! that the majorities of the old set and the new one overlap (KIP-853). A replica that may have forgotten its promises takes
//! a new key.
//!
//! # The modules
//!
//! | module | job |
//! |---|---|
//! | `replica`, `step` | handles a step; its inputs and effects |
//! | `requests`, `responses` | the checks of messages that all roles have in common |
//! | `role/` | one struct for each role; its `poll` returns the role that it wants to change to |
//! | `transition` | the only place that changes the role |
//! | `context` | the state that all roles share, and the methods that emit effects |
//! | `gate` | holds back frames until the disk is ready |
//! | `calls`, `parked` | unanswered requests to peers; requests that wait for an answer from this replica |
//! | `apply`, `loaded` | passes committed batches to the state machine; finds batches in the bytes of a load |
//! | `recovering` | withholds the vote of a replica that has lost data (R11) |
//! | `identity` | tells the logs of two quorums apart (R28) |
//! | `conflict` | the reasons for which a replica cannot go on with another node |
//! | `snapshots` | takes and installs snapshots, and cleans the log |
//! | `verification` | searches the files for damage (R27) |
//! | `membership` | the replica's own key, and the changes with which it joins the voters |
//! | `probes`, `routes` | ask which replica answers at an address; the addresses to try beside the recorded ones |
//! | `shutdown` | hands leadership over, and closes the log |
//! | `invariants` | the conditions that are checked after every step |
//! | `config`, `message`, `note`, `view`, `voters` | settings, messages, events for the trace, visible state, voter sets |
//!
//! # The rules of durability
//!
//! | rule | place |
//! |---|---|
//! | R1: disk operations complete in order, and a completion covers all earlier ones | the driver; [`crate::log::Log::on_disk_done`] |
//! | R2: a replica fetches, and retries a fetch, only when its whole log is durable | `role/fetching.rs` |
//! | R3: only an answer that confirms the follower's log raises its high watermark, and never beyond the confirmed part | `role/follower.rs` |
//! | R4: only the answer to the current request counts; a change of role forgets all requests | `calls.rs`, `transition.rs` |
//! | R5: no frame leaves before the election state is on disk | `gate.rs` |
//! | R6: the leader counts its own log only as far as it is flushed | `role/leader.rs` |
//! | R7: after a truncation, the completion of an earlier append counts only up to the new end | [`crate::log::Log::truncate`] |
//! | R8: a completion belongs to one incarnation; R9: a failed sync stops the node | the driver |
//! | R10: a fetch confirms leadership only if it follows an answer on the same connection | `role/leader/confirms.rs` |
//! | R11: a replica that has lost synced data only fetches until it has recovered | `recovering.rs`; `requests.rs` refuses the votes |
//! | If it has lost its quorum-state, it first asks all other voters for their epochs | `recovering.rs` |
//! | R12: the state that recovery has read is synced before any frame leaves | [`Replica::recover`] |
//! | R13: a snapshot gets its name only when it is durable, and counts only then | `snapshots/saving.rs` |
//! | R14: cleaning removes whole segments below a snapshot, oldest first, each durably, while the retention is exceeded | `snapshots/saving.rs`; the layout; the start |
//! | R15: a leader offers a snapshot only if its log cannot serve the fetch, and its oldest one first | [`crate::log::Log::position`]; `role/leader/snapshots.rs` |
//! | R16: an install leaves the old log or the new one after any crash; R17: it acknowledges nothing | `snapshots/installing.rs` |
//! | R18: the last voter record in memory is in force; a truncation restores the one before | `VoterHistory` |
//! | R19: one change at a time, after a commit in the leader's epoch; R20: only keys of the present set count | `role/leader/changes.rs` |
//! | R21: a removed voter campaigns until it knows that its removal is committed | `membership.rs` |
//! | R22: a replica votes by the logs, not by its own set, which may be stale | `requests.rs` |
//! | R23: no replica stays ahead of the leader's epoch in silence | `membership.rs` |
//! | R24: a key that may have forgotten promises is never used again | `recovering.rs` |
//! | R25: a leader records an address only if that voter answers there | `probes.rs`, `role/leader/updates.rs` |
//! | R26: a replica also looks for voters at other addresses than the recorded ones | `routes.rs`, `role/search.rs` |
//! | R27: a node repairs a damaged batch in place from any peer, and rebuilds the files that follow from its records | `verification.rs`; `node/repair/` |
//! | R28: two logs that began apart are never taken for one | `identity.rs` |
//! | R29: a follower truncates no record that it has stored as committed, and stops instead | `role/follower.rs`, `recovery_point.rs` |
//! | R30: voters that have lost their leader take turns, and the best log goes first | `role/turns.rs` |
//!
//! A vote request may contain the end of the log in memory, although R2 is strict about fetches. The reason is that the
//! candidate writes its own vote after all appends (R1), and the request waits for that vote (R5).
//!
//! # The duties of the driver
//!
//! 1. The monotonic `now` never decreases.
//! 2. The driver carries out the effects in the order in which they were emitted. It sends all frames of a step before
//!    it waits for any sync: the replica itself holds back the frames that must wait.
//! 3. Disk operations complete in order, and `DiskDone { seq }` covers all of them up to `seq`.
//! 4. A `Response` is delivered at most once for each [`CallId`]. Completions and answers of an earlier incarnation are
//!    never delivered.
//!    If a `Send` replaces an unanswered request, it goes over a new connection, which has a new [`LinkId`] at the
//!    receiver. Otherwise R10 takes a request for one that was sent after the last answer, and a linearizable read may
//!    be stale.
//! 5. `step` gets a `Tick` when [`Replica::deadline`] has come. An earlier one does no harm.
//! 6. If the driver cannot carry out an effect, the node stops.
//! 7. Each `Load` is answered with one `Loaded` of the same id, at any time and in any order. This also holds if the
//!    request that needed the load has long been answered, because the load counts as under way until then. The bytes
//!    may have been read at any time since the load was emitted. So records that were truncated or overwritten in the
//!    meantime may be missing ([`Gone`](crate::log::Gone)) or old; the replica recognises them by their offsets and
//!    epochs, and drops a torn batch at the end. A load of an earlier incarnation is not answered.
//!
//! # Differences from Java
//!
//! Where `KafkaRaftClient` crashes, hangs or spins, this replica answers with an error, drops the message, or backs
//! off. These further differences affect failovers, latency or the safety of records:
//!
//! - In Java, followers refuse the pre-vote of a successor, because the leader that resigned has answered them. So the
//!   best successor often loses. Here a follower that knows of the resignation grants it.
//! - In Java, two followers of a dead leader can refuse each other's pre-votes, and then wait for that leader for another fetch
//!   timeout. Here the one with the longer log asks again as soon as the other one asks (R30).
//! - In Java, two voters that grant each other's pre-votes both start an election, and split the votes. Here the one with the shorter
//!   log, or else the higher id, waits for its election timeout (R30).
//! - Java answers a fetch at once if the only news is a higher high watermark. Here the fetch waits a millisecond for the next records.
//! - In Java the leader counts its own log before the flush. With a single voter, this loses acknowledged records. Here
//!   it counts after the flush (the plant `single_voter_counts_appended` has Java's order).
//! - In Java a voter without a quorum-state votes at once, even if it had voted before its disk was replaced. Here it
//!   first asks all other voters, and votes again only after it has recovered.
//! - In Java a removed voter never campaigns, which can leave a quorum without a leader. Here it does (R21).
//! - Java adds an observer that was caught up at any time. Here it must have been within the last fetch timeout.
//! - Java tells quorums apart only by their cluster ids. Here the first batch has a random number, and a tagged field in the header of
//!   each request names the log (R28). Java ignores both.
//! - Java's follower forgets its high watermark at a restart, and may then truncate committed records. Here it stops (R29).
//!
//! The documentation of the source file `src/raft/mod.rs` lists the smaller differences.
//!
//! # Details
//!
//! The smaller differences from Java:
//!
//! - A node that must stop while it campaigns may still win in Java, and then resigns at once. Here it stops
//!   campaigning.
//! - In Java, the last node of a quorum to stop waits until its deadline. Here it stops when it notices that no other node
//!   can be elected. That takes about two election timeouts at most if the other processes have ended, and longer if their
//!   machines do not answer. A voter that has not led and knows no leader does not wait either, for example when a whole
//!   quorum is stopped at once.
//! - An INVALID_REQUEST answer, or an answer of the wrong type, stops the Java process. Here the replica pauses its
//!   requests to that peer.
//! - A message that names a second leader of the epoch, or the receiver itself, stops the Java process. Here a request
//!   gets INVALID_REQUEST, and there is a [`Note::Contradiction`]. Nothing changes except that a later epoch is
//!   adopted.
//! - A vote request with the receiver's own id fails an assertion in Java. Here it gets INVALID_REQUEST.
//! - In Java, a prospective replica returns to its leader only when its pre-vote is lost. Here it also does when it gets a
//!   BeginQuorumEpoch of this leader. After an EndQuorumEpoch, it asks for pre-votes again.
//! - In Java, any replica gets a vote. Here a static candidate gets one only if both nodes are configured voters.
//! - A divergence below the high watermark stops the Java process. Here it does, too, also after a restart (R29).
//! - Java appends or silently drops fetched batches that leave a gap, lower the epoch, or have an epoch later than the
//!   current one, and restarts its fetch timer. Here the whole answer is dropped, so that the follower gives up such a
//!   leader in time.
//! - A lower high watermark throws an exception in Java. Here it is ignored.
//! - After error 75, and after error 6 from a resigned leader that still names itself, Java repeats its request without
//!   a pause. Here it waits for `retry_backoff`.
//! - When a leader becomes Unattached, Java leaves waiting requests unanswered. Here every ticket is answered.
//! - A parked fetch that expires gets a stale answer in Java. Here the answer is computed at that time.
//! - In Java, diverging fetches do not count for check-quorum, so long truncations depose a leader. Here they count.
//! - An epoch at the limit of 31 bits overflows in Java. Here no replica campaigns beyond it.
//! - A timeout of 0 expires again and again without a pause in Java. Here the shortest timeout is a millisecond.
//! - When a BeginQuorumEpoch lists more endpoints of the known leader, Java's follower restarts its role and its timers
//!   (KAFKA-16927). Here only the leader's first listener is kept, and the timers go on.
//! - A lone voter writes its candidacy and its leadership as one quorum-state, because it asks no other voter in
//!   between.
//! - In Java an empty follower gets a snapshot if there is one. Here it gets the log, as long as that begins at 0.
//! - Java compares epochs to decide whether its log continues a snapshot. Here the log must have the snapshot's last record.
//! - The quorum-state is rewritten at the start only if it changes.
//! - In Java a node that has voted for itself restarts as a candidate. In a dynamic quorum it does so here only if it knows no
//!   leader, because its log may have other voters by now.
//! - Java answers an upgrade of `kraft.version` at the append. Here the answer waits for the commit.
//! - Java appends a record for an UpdateRaftVoter that changes nothing. Here the log stays as it is.
//! - Java 4.3 records the address in an UpdateRaftVoter untried (KAFKA-20661), asks for votes only at recorded addresses, and keeps
//!   one address of its leader (KAFKA-20514). Here R25 and R26 hold.
//!
//! # What is missing
//!
//! The replica does not know about segments, nor when a new one begins. A pre-vote of a higher epoch raises the receiver's epoch, as in Java.

mod apply;
mod calls;
pub(crate) mod config;
mod conflict;
mod context;
mod gate;
mod identity;
mod invariants;
mod loaded;
mod membership;
pub(crate) mod message;
pub(crate) mod note;
mod parked;
mod probes;
mod recovering;
mod recovery_point;
pub(crate) mod replica;
mod requests;
mod responses;
mod role;
mod routes;
mod shutdown;
mod snapshots;
pub(crate) mod step;
mod transition;
mod verification;
pub(crate) mod view;
pub(crate) mod voters;

pub use config::Config;
pub use conflict::Conflict;
pub use membership::state::VoterSettings;
pub use message::{
    BeginQuorumEpochRequest, ChangeOutcome, EndQuorumEpochRequest, ErrorCode, FetchRequest, FetchResponse,
    FetchSnapshotRequest, FetchSnapshotResponse, Fetched, ProbeAnswer, Request, Response, ResponseBody,
    SaidHighWatermark, SnapshotChunk, VoteRequest, VoterChange,
};
pub use note::{Note, SnapshotNote, VoterNote};
pub use replica::Replica;
pub use step::{Effect, Input, Piece, RepairStep};
pub use view::{Progress, Published, RoleKind, View};
pub use voters::{KRAFT_VERSIONS, Voter, VoterSet};

pub(crate) use membership::voters_found;
pub(crate) use view::VoteRight;
pub(crate) use voters::VoterHistory;

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SequenceError;
use crate::record::RecordBatch;
use crate::time::Instant;

/// The id of a request that waits for a [`TicketResponse`]. The node chooses it; it is unique within an incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub u64);

/// The id of a request that this replica has sent; unique within an incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId(pub u64);

/// The id of a connection. The replica only compares it (R10). Later connections have greater ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkId(pub u64);

/// When a Produce is acknowledged. (Kafka: `acks`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Acks {
    /// `acks=0`: never. The ticket is answered all the same, so that the node can forget it.
    None,
    /// `acks=1`: after the leader has flushed the records.
    Leader,
    /// `acks=-1`: after the records are committed.
    All,
}

/// The limits of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadLimits {
    /// The read waits until this many bytes are committed, until `bytes_max` has no room for the next batch, or until the
    /// deadline.
    pub bytes_min: usize,
    /// The most bytes to return; one batch is always returned, whatever its size.
    pub bytes_max: usize,
    /// The time at which the read is answered with the records that are there.
    pub deadline: Instant,
}

/// Why a request got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CallError {
    /// The connection was lost, or could not be opened.
    Disconnected,
    /// The peer supports no common version of the API.
    Unsupported,
}

/// The receiver of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Destination {
    /// The receiving replica; `None` for a bootstrap server with an unknown id.
    pub replica: Option<ReplicaKey>,
    /// The receiver's endpoint.
    pub endpoint: Endpoint,
}

/// The response to a ticket.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum TicketResponse {
    /// To a request of a peer.
    Response(Response),
    /// To a proposal that is in the log, or may be.
    Proposed(Proposed),
    /// To a read. `high_watermark` is `None` while it is unknown.
    Records { batches: Vec<RecordBatch>, start: Offset, high_watermark: Option<Offset> },
    /// To a confirm: the high watermark, read after a majority has confirmed that this node leads the epoch.
    Confirmed { offset: Offset, epoch: Epoch },
    /// The request had no effect. A refused proposal is in no log.
    Refused(Refusal),
}

/// The outcome of a proposal that was appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Proposed {
    /// The batches are committed at this base offset.
    Committed(Offset),
    /// The batches are flushed on the leader at this base offset (`acks=1`).
    Appended(Offset),
    /// The batch is a retry. The original is committed at this base offset.
    Duplicate(Offset),
    /// The leadership ended or the deadline passed before the commit. A later leader may still commit the batches.
    Unknown,
}

/// Why a request had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Refusal {
    /// This node does not lead. The id is that of the durably known leader.
    NotLeader(Option<ReplicaId>),
    /// The offset lies outside the log.
    OutOfRange,
    /// The client's epoch is older than this node's.
    FencedEpoch,
    /// The client's epoch is newer than this node's.
    UnknownEpoch,
    /// The sequence number of an idempotent producer does not fit.
    Sequence(SequenceError),
    /// The batch may not enter the log.
    InvalidRecord,
    /// The deadline passed before the request had an effect.
    TimedOut,
    ShuttingDown,
    /// A limit of `config.rs` is reached. The client may retry later.
    Busy,
}
