//! The requests of the examiner, in the order in which it sends them.

use std::collections::VecDeque;
use std::time::Duration;

use crate::examiner::truth::Truth;
use crate::ids::Offset;
use crate::protocol::errors::*;

/// A request with its only correct answer.
#[derive(Clone, Debug)]
pub(super) struct Task {
    /// The request in words.
    pub question: &'static str,
    /// The node to send it to.
    pub node: usize,
    pub ask: ClientRequest,
    pub expect: Expect,
}

/// A request of a client.
#[derive(Clone, Debug)]
pub(super) enum ClientRequest {
    Metadata,
    Identity,
    /// `count` records of this producer epoch, from this sequence number on.
    Produce {
        producer: Producer,
        epoch: i16,
        sequence: i32,
        count: u32,
    },
    /// A batch with one flipped bit.
    Damaged,
    Fetch {
        from: Offset,
        epoch: i32,
        bytes_max: usize,
    },
    /// A Fetch at the end of the log, which asks to wait so long for a record.
    Wait(Duration),
    /// A record for a consumer that already waits for it. It is compressed with zstd, and old consumers ask for it later. The header
    /// of its batch names a later time than the record has.
    Awaited,
    /// A batch of a producer, on two connections at once.
    Twice,
    /// Three records with headers, and with timestamps that are later than all others and not in order.
    Timed,
    /// A record with a key and no value, compressed as librdkafka and Sarama do it.
    Unframed,
    /// A record with `acks=all` and a very short timeout.
    Hasty,
    /// A record with `acks=1`, which the leader alone acknowledges. Its timeout of 0 limits only a wait for replication.
    Alone,
    /// A record with `acks=0`, and on the same connection one with `acks=all`.
    Behind,
    /// A Fetch at the end of the log, while more clients connect than the node serves.
    Flood,
    /// A Metadata while clients wait. At the same time, a voter sends a request on a new connection.
    Crowd,
    /// A Fetch at the end of the log, while the clients leave.
    Ebb,
    Tail {
        epoch: i32,
    },
}

/// The producer of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Producer {
    /// The first id that the cluster assigned to the examiner.
    Known,
    /// An id that has reached the largest sequence numbers.
    Aged,
    /// One of many ids that write once.
    Other(u32),
    /// No producer id.
    None,
}

/// The correct answer to a request.
#[derive(Clone, Debug)]
pub(super) enum Expect {
    /// The true leader in its epoch, and every voter.
    Leader,
    /// A producer id that was not assigned before.
    NewIdentity,
    /// Appended at the end of the log.
    Appended,
    /// The offset at which the batch with this sequence number was appended before.
    Again,
    /// This error, and no leader except the true one.
    Error(i16),
    /// At least one batch; a second one only within the byte limit.
    Records,
    /// No records, and the true high watermark.
    Nothing,
    /// As [`Expect::Nothing`], while the clients of the flood are treated as they should be.
    Turns,
    /// The end of the committed records.
    End,
}

impl Expect {
    /// The right answer, if this node leads this epoch and the log ends at `end`.
    pub fn words(&self, (leader, epoch): (usize, i32), end: i64) -> String {
        match self {
            Expect::Leader => format!("leader {leader} of epoch {epoch}, and every voter with its endpoint"),
            Expect::NewIdentity => "a producer id that was not given out before".to_owned(),
            Expect::Appended | Expect::End => format!("no error, and offset {end}"),
            Expect::Again => "no error, and the offset at which the batch was appended before".to_owned(),
            Expect::Error(error) => format!("error {error}, and no other leader than {leader} of epoch {epoch}"),
            Expect::Records => "no error, and at least one batch".to_owned(),
            Expect::Nothing | Expect::Turns => format!("no error, no records, and high watermark {end}"),
        }
    }
}

/// All probes of a quiet cluster.
pub(super) fn tasks(truth: &Truth) -> VecDeque<Task> {
    let mut tasks = tasks_of_nodes(truth);
    tasks.extend(tasks_of_producers(truth));
    tasks.extend(tasks_of_consumers(truth));
    // Another node's clock may have written timestamps that this leader would refuse.
    if truth.newest().0 < truth.now.0 + CLOCK_LEAD_MS_MAX {
        let question = "records with headers and timestamps of their own";
        tasks.push_back(Task { question, node: truth.leader, ask: ClientRequest::Timed, expect: Expect::Appended });
    }
    if forgets(truth) {
        tasks.extend(tasks_of_aged(truth));
    }
    if truth.connections_max <= LIMIT_MAX {
        tasks.extend(tasks_of_flood(truth));
    }
    tasks
}

/// The requests that every node answers, and those that a follower refuses.
fn tasks_of_nodes(truth: &Truth) -> VecDeque<Task> {
    let mut tasks = VecDeque::new();
    let mut push = |node, question, ask, expect| tasks.push_back(Task { question, node, ask, expect });
    for node in 0..truth.nodes.len() {
        push(node, "Metadata", ClientRequest::Metadata, Expect::Leader);
        push(node, "InitProducerId", ClientRequest::Identity, Expect::NewIdentity);
    }
    for node in (0..truth.nodes.len()).filter(|&node| node != truth.leader) {
        push(node, "Produce to a follower", PLAIN, Expect::Error(NOT_LEADER_OR_FOLLOWER));
        let fetch = ClientRequest::Fetch { from: Offset::ZERO, epoch: -1, bytes_max: 1 };
        push(node, "Fetch from a follower", fetch, Expect::Error(NOT_LEADER_OR_FOLLOWER));
        push(
            node,
            "ListOffsets at a follower",
            ClientRequest::Tail { epoch: -1 },
            Expect::Error(NOT_LEADER_OR_FOLLOWER),
        );
    }
    tasks
}

/// Writes to the leader, with the rules for sequence numbers and producer epochs.
fn tasks_of_producers(truth: &Truth) -> VecDeque<Task> {
    let mut tasks = VecDeque::new();
    let mut push = |question, ask, expect| tasks.push_back(Task { question, node: truth.leader, ask, expect });
    push("Produce of damaged bytes", ClientRequest::Damaged, Expect::Error(CORRUPT_MESSAGE));
    push("a batch that is sent twice at once", ClientRequest::Twice, Expect::Appended);
    let batch = |sequence, count| ClientRequest::Produce { producer: Producer::Known, epoch: 0, sequence, count };
    push("the first batch of a producer", batch(0, 1), Expect::Appended);
    push("the same batch", batch(0, 1), Expect::Again);
    push("a batch after a gap", batch(7, 1), Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER));
    for (sequence, count) in [(1, 2), (3, 1), (4, 1), (5, 1), (6, 1)] {
        push("the next batch of a producer", batch(sequence, count), Expect::Appended);
    }
    push("the fifth last batch", batch(1, 2), Expect::Again);
    push("the third last batch", batch(4, 1), Expect::Again);
    push("a batch that the broker has forgotten", batch(0, 1), Expect::Error(DUPLICATE_SEQUENCE_NUMBER));
    push("a retry of half a batch", batch(1, 1), Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER));
    let later = |sequence| ClientRequest::Produce { producer: Producer::Known, epoch: 1, sequence, count: 1 };
    push("a new producer epoch that does not start at 0", later(1), Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER));
    push("a new producer epoch", later(0), Expect::Appended);
    push("a sequence number of the older epoch", later(5), Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER));
    push("an older producer epoch", batch(7, 1), Expect::Error(INVALID_PRODUCER_EPOCH));
    let latest = ClientRequest::Produce { producer: Producer::Known, epoch: 2, sequence: 0, count: 1 };
    push("the last batch again, but in a new producer epoch", latest, Expect::Appended);
    push("a key without a value, in snappy without framing", ClientRequest::Unframed, Expect::Appended);
    push("a batch without a producer", PLAIN, Expect::Appended);
    push("a batch behind one with acks=0", ClientRequest::Behind, Expect::Appended);
    tasks
}

/// Reads from the leader.
fn tasks_of_consumers(truth: &Truth) -> VecDeque<Task> {
    let mut tasks = VecDeque::new();
    let mut push = |question, ask, expect| tasks.push_back(Task { question, node: truth.leader, ask, expect });
    let tail = |epoch| ClientRequest::Tail { epoch };
    let fetch = |from, epoch, bytes_max| ClientRequest::Fetch { from, epoch, bytes_max };
    let (end, epoch) = (truth.end, truth.epoch);
    push("Fetch of an older epoch", fetch(end, epoch - 1, 1), Expect::Error(FENCED_LEADER_EPOCH));
    push("Fetch of a later epoch", fetch(end, epoch + 1, 1), Expect::Error(UNKNOWN_LEADER_EPOCH));
    push("ListOffsets of an older epoch", tail(epoch - 1), Expect::Error(FENCED_LEADER_EPOCH));
    push("Fetch beyond the end", fetch(Offset(end.0 + 1000), epoch, 1), Expect::Error(OFFSET_OUT_OF_RANGE));
    for part in 0..READS {
        let from = truth.cleaning.start + (end.0 - truth.cleaning.start.0) * part / READS;
        push("Fetch of one batch", fetch(from, epoch, 1), Expect::Records);
        push("Fetch of a few batches", fetch(from, epoch, 700), Expect::Records);
    }
    push("Fetch at the end", ClientRequest::Wait(MOMENT), Expect::Nothing);
    push("a record for a consumer that waits", ClientRequest::Awaited, Expect::Appended);
    push("ListOffsets", tail(epoch), Expect::End);
    tasks
}

/// Whether the leader remembers so few producers that the examiner can make it forget one.
fn forgets(truth: &Truth) -> bool {
    truth.producers_max <= LIMIT_MAX
}

/// A producer at the end of its sequence numbers, which go on at 0. No producer writes so many records in a run, so others write
/// until the leader has forgotten some. From then on, an unknown producer may begin at any number. (KIP-360.)
fn tasks_of_aged(truth: &Truth) -> impl Iterator<Item = Task> {
    let node = truth.leader;
    let others = (0..truth.producers_max as u32).map(move |id| {
        let ask = ClientRequest::Produce { producer: Producer::Other(id), epoch: 0, sequence: 0, count: 1 };
        Task { question: "the only batch of a producer", node, ask, expect: Expect::Appended }
    });
    let aged = |sequence, count| ClientRequest::Produce { producer: Producer::Aged, epoch: 0, sequence, count };
    let first = ("a batch near the largest sequence number", aged(i32::MAX - 2, 2), Expect::Appended);
    // That batch makes the leader forget the first of the other producers, and only that one.
    let other = |id, sequence| ClientRequest::Produce { producer: Producer::Other(id), epoch: 0, sequence, count: 1 };
    let gap = Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER);
    let forgotten = [
        ("a batch after a gap, of the oldest producer that is known", other(1, 5), gap.clone()),
        ("a batch after a gap, of a producer that is forgotten", other(0, 5), Expect::Appended),
        ("the batch that this producer wrote before it was forgotten", other(0, 0), gap),
    ];
    let forgotten = forgotten.into_iter().take(if truth.producers_max > 1 { usize::MAX } else { 0 });
    let last = [
        ("a batch whose sequence numbers wrap to 0", aged(i32::MAX, 3), Expect::Appended),
        ("the same batch, which wraps", aged(i32::MAX, 3), Expect::Again),
        ("the batch before it", aged(i32::MAX - 2, 2), Expect::Again),
        ("a batch after a gap behind the wrap", aged(3, 1), Expect::Error(OUT_OF_ORDER_SEQUENCE_NUMBER)),
        ("the first batch behind the wrap", aged(2, 1), Expect::Appended),
    ];
    let rest = [first].into_iter().chain(forgotten).chain(last);
    others.chain(rest.map(move |(question, ask, expect)| Task { question, node, ask, expect }))
}

/// More clients than the leader serves at once. Voters are served all the same, if there are others.
fn tasks_of_flood(truth: &Truth) -> impl Iterator<Item = Task> {
    let (node, is_alone) = (truth.leader, truth.voters.len() == 1);
    [
        ("a Fetch while too many clients connect", ClientRequest::Flood, Expect::Turns),
        ("Metadata while clients wait", ClientRequest::Crowd, Expect::Leader),
        ("a Fetch while the clients leave", ClientRequest::Ebb, Expect::Turns),
    ]
    .map(|(question, ask, expect)| Task { question, node, ask, expect })
    .into_iter()
    .filter(move |task| !is_alone || !matches!(task.ask, ClientRequest::Crowd))
}

/// Probes for a cluster that is quiet again after a drill, perhaps with another leader. It knows the producers of before.
pub(super) fn tasks_after(truth: &Truth) -> VecDeque<Task> {
    let mut tasks = VecDeque::new();
    let mut push = |node, question, ask, expect| tasks.push_back(Task { question, node, ask, expect });
    for node in 0..truth.nodes.len() {
        push(node, "Metadata after a drill", ClientRequest::Metadata, Expect::Leader);
    }
    let leader = truth.leader;
    let (producer, epoch, sequence, count) = match forgets(truth) {
        true => (Producer::Aged, 0, i32::MAX, 3),
        false => (Producer::Known, 2, 0, 1),
    };
    let retry = ClientRequest::Produce { producer, epoch, sequence, count };
    push(leader, "a batch from before the drill", retry, Expect::Again);
    let next = ClientRequest::Produce { producer, epoch, sequence: if forgets(truth) { 3 } else { 1 }, count: 1 };
    push(leader, "the next batch of its producer", next, Expect::Appended);
    push(leader, "a batch behind one with acks=0, after a drill", ClientRequest::Behind, Expect::Appended);
    push(leader, "ListOffsets after a drill", ClientRequest::Tail { epoch: truth.epoch }, Expect::End);
    tasks
}

/// Probes for a cluster in which one follower is cut off. The leader still has a majority, and must answer as usual.
pub(super) fn tasks_without(truth: &Truth, away: usize) -> VecDeque<Task> {
    let tail = ClientRequest::Tail { epoch: -1 };
    let leader = truth.leader;
    [
        (leader, "a batch while a follower is away", PLAIN, Expect::Appended),
        (leader, "ListOffsets while a follower is away", tail.clone(), Expect::End),
        (away, "ListOffsets at a follower that is cut off", tail, Expect::Error(NOT_LEADER_OR_FOLLOWER)),
    ]
    .map(|(node, question, ask, expect)| Task { question, node, ask, expect })
    .into()
}

/// Probes for a leader without a majority. It must not confirm anything, either while it still leads or after it has
/// stepped down. Only a write with `acks=1` succeeds, as long as the node leads. The requests of [`waits`] follow.
///
/// [`waits`]: crate::examiner::probe::waits::waits
pub(super) fn tasks_to_deny(truth: &Truth) -> VecDeque<Task> {
    [
        ("a batch with acks=1 for a leader that is cut off", ClientRequest::Alone, Expect::Appended),
        ("a batch for a leader that is cut off", ClientRequest::Hasty, Expect::Error(REQUEST_TIMED_OUT)),
    ]
    .map(|(question, ask, expect)| Task { question, node: truth.leader, ask, expect })
    .into()
}

/// One record without a producer id.
const PLAIN: ClientRequest = ClientRequest::Produce { producer: Producer::None, epoch: 0, sequence: 0, count: 1 };

/// How far the examiner's timestamps may lie ahead of the leader's clock. The leader accepts an hour.
const CLOCK_LEAD_MS_MAX: i64 = 60_000;

/// The number of offsets from which the log is read.
const READS: u64 = 5;

/// The largest limit that the examiner reaches.
const LIMIT_MAX: usize = 64;

/// The longest wait of a Fetch at the end.
pub(crate) const MOMENT: Duration = Duration::from_millis(5);
