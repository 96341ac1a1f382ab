//! An examiner: probes every node of a quiet cluster with requests whose correct answers are known.
//!
//! Workloads are honest clients: they never skip a sequence number, never send a stale epoch, and never write to a node
//! that does not lead. So they do not notice a broker that accepts such requests. The examiner sends them all, one
//! after another, and compares each answer with Kafka's protocol. It also measures the time of each answer. In a quiet
//! cluster an answer needs only its round trips and syncs; one that takes longer has waited for a timer, which is a
//! bug, too.
//!
//! The examiner's values have numbers that no workload uses.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::protocol::StrBytes;

use crate::client::codec::batch_bytes;
use crate::client::link::{Answer, ClientIdentity, Link, RequestPurpose};
use crate::client::message::{Request, Response};
use crate::client::producer::Acks;
use crate::client::{Input, OperationId, Output, consume};
use crate::examiner::finding::Finding;
use crate::examiner::flood::{FLOOD_FROM, Flood};
use crate::examiner::probe::closes::closing;
use crate::examiner::probe::partitions::{awaiting, racing, reads_of_least};
use crate::examiner::probe::prober::{Prober, probes};
use crate::examiner::probe::samples::{LEADER_EPOCH, MAX_TIMESTAMP, altered, timed, unframed};
use crate::examiner::probe::searches::{from_slow_disk, inside_batch, newest};
use crate::examiner::probe::versions::reads_of_zstd;
use crate::examiner::probe::waits::{of_voter, waits};
use crate::examiner::tasks::{
    ClientRequest, Expect, MOMENT, Producer, Task, tasks, tasks_after, tasks_to_deny, tasks_without,
};
use crate::examiner::truth::{Cleaning, Truth};
use crate::ids::Offset;
use crate::protocol::ConnectionId;
use crate::protocol::errors::*;
use crate::record::{BatchBuilder, Compression, ProducerStamp, RecordBatch};
use crate::time::{Instant, Timestamp};

/// The set of probes to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProbeSet {
    /// All probes, to all nodes.
    Calm,
    /// For a cluster in which this follower is cut off from all other nodes: the others must go on.
    FollowerCut(usize),
    /// For a leader that is cut off from all other nodes: it can neither acknowledge nor confirm anything. It steps
    /// down within this time.
    LeaderCut(Duration),
    /// For a cluster that is quiet again after a drill, perhaps with another leader.
    Recovered,
    /// For a leader whose disk reads more slowly than a request may wait.
    SlowReads,
}

/// The examiner of one run.
#[derive(Debug)]
pub struct Examiner {
    truth: Truth,
    identity: ClientIdentity,
    /// A connection to each node for `tasks`.
    links: Vec<Link>,
    /// The nodes that have closed their connection in `links`.
    lost: BTreeSet<usize>,
    /// Two more connections to each node, for the probes that are sent first. The last probe of the second one closes it.
    probers: Vec<Prober>,
    /// Connections for requests that wait at a leader that is cut off or reads slowly. They are opened after the last task.
    waiters: Vec<Prober>,
    /// Whether `waiters` are still to come.
    owes_waits: bool,
    flood: Flood,
    /// The remaining client requests. The first one has been sent if `asked_at` is set.
    tasks: VecDeque<Task>,
    asked_at: Option<Instant>,
    producers: Vec<i64>,
    /// The end of the last batch that was appended for the examiner.
    end: i64,
    /// The base offset of each batch, by its first sequence number.
    bases: Vec<(i32, i64)>,
}

impl Examiner {
    /// An examiner that has sent nothing yet.
    pub(crate) fn of(truth: Truth) -> Examiner {
        Examiner {
            identity: ClientIdentity::new("examiner", 0),
            links: Vec::new(),
            lost: BTreeSet::new(),
            probers: Vec::new(),
            waiters: Vec::new(),
            owes_waits: false,
            flood: Flood::default(),
            tasks: VecDeque::new(),
            asked_at: None,
            producers: Vec::new(),
            bases: Vec::new(),
            end: truth.end.as_i64(),
            truth,
        }
    }

    /// Whether every probe was answered.
    pub fn is_done(&self) -> bool {
        self.tasks.is_empty() && !self.owes_waits && self.is_probed() && self.waiters.iter().all(Prober::is_done)
    }

    /// A probe that was sent and has no answer.
    pub fn unanswered(&self) -> Option<&'static str> {
        let own = self.tasks.front().filter(|_| self.asked_at.is_some()).map(|task| task.question);
        own.or_else(|| self.probers.iter().chain(&self.waiters).find_map(Prober::unanswered))
    }

    /// Starts a set of probes; `truth` replaces the state of the previous set. The first call connects to every node.
    pub(crate) fn begin_set(&mut self, now: Instant, truth: Truth, set: ProbeSet, out: &mut Vec<Output>) {
        assert!(self.is_done(), "one set of probes at a time");
        self.end = truth.end.as_i64();
        self.truth = truth;
        self.tasks = match set {
            ProbeSet::Calm => tasks(&self.truth),
            ProbeSet::FollowerCut(away) => tasks_without(&self.truth, away),
            ProbeSet::LeaderCut(_) => tasks_to_deny(&self.truth),
            ProbeSet::Recovered => tasks_after(&self.truth),
            ProbeSet::SlowReads => {
                let connection = self.connect_waiter(out);
                return self.waiters.push(Prober::scripted(connection, &self.truth, from_slow_disk));
            }
        };
        // A leader that stays for longer than a request waits answers it at its deadline, without an error. Clocks drift.
        self.owes_waits = matches!(set, ProbeSet::LeaderCut(resigns_within) if resigns_within < PATIENCE * 4 / 5);
        if !self.links.is_empty() {
            for node in std::mem::take(&mut self.lost) {
                self.links[node] = Link::connect(connection(node), self.truth.nodes[node].clone(), now + PATIENCE, out);
            }
            return self.ask_next(now, out);
        }
        let nodes = &self.truth.nodes;
        for (index, (node, endpoint)) in nodes.iter().enumerate().cycle().take(2 * nodes.len()).enumerate() {
            let connection = connection(nodes.len() + index);
            out.push(Output::Connect { connection, endpoint: endpoint.clone() });
            self.probers.push(match index == node {
                true => Prober::scripted(connection, &self.truth, move |truth| probes(truth, node)),
                false => Prober::new(connection, closing(&self.truth, node).into_iter().collect()),
            });
        }
        for (index, endpoint) in nodes.iter().enumerate() {
            self.links.push(Link::connect(connection(index), endpoint.clone(), now + PATIENCE, out));
        }
    }

    /// The state from which the examiner knows the correct answers.
    pub(crate) fn truth(&self) -> &Truth {
        &self.truth
    }

    /// The leader's start or snapshots have changed. The driver says so before it passes the next input.
    pub(crate) fn on_cleaning(&mut self, cleaning: Cleaning) {
        self.truth.cleaning = cleaning;
        self.probers.iter_mut().chain(&mut self.waiters).for_each(|prober| prober.on_cleaning(&self.truth));
    }

    /// Takes an input, checks the answer if it is one, and sends the next probe.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>) -> Option<Finding> {
        let (Input::Opened { connection } | Input::Frame { connection, .. } | Input::Closed { connection }) = input
        else {
            return None;
        };
        let index = (connection.0 - ConnectionId::FIRST_OUTBOUND.0) as usize;
        if let Input::Closed { .. } = input
            && index < self.links.len()
        {
            self.lost.insert(index);
        }
        let finding = match input {
            input if index >= FLOOD_FROM => {
                self.flood.step(index - FLOOD_FROM, &input, &self.truth.topic, out);
                None
            }
            input if index >= WAITERS_FROM => {
                let finding = self.waiters[index - WAITERS_FROM].step(now, input, out);
                finding.map(|finding| Finding { may_wait: true, ..finding })
            }
            input if index >= self.links.len() => self.probers[index - self.links.len()].step(now, input, out),
            Input::Frame { frame, .. } => {
                match self.links[index].receive(&frame, &mut self.identity, now + PATIENCE, out) {
                    Ok(Some(Answer { response, .. })) => {
                        self.read_back(now, &response, out);
                        Some(self.on_response(now, &response))
                    }
                    Ok(None) => None,
                    Err(malformed) => Some(self.finding(now, Some(malformed.to_string()))),
                }
            }
            // A node may close the connection when no probe is left.
            Input::Closed { .. } if self.is_done() => None,
            Input::Closed { .. } => Some(self.finding(now, Some("the connection is closed".into()))),
            _ => {
                self.links[index].on_opened(&mut self.identity, now + PATIENCE, out);
                None
            }
        };
        self.ask_next(now, out);
        finding
    }

    fn is_probed(&self) -> bool {
        self.probers.iter().all(Prober::is_done)
    }

    fn ask_next(&mut self, now: Instant, out: &mut Vec<Output>) {
        if self.asked_at.is_some() || !self.is_probed() {
            return;
        }
        if let Some(Task { ask: ClientRequest::Fetch { from, .. }, expect: Expect::Records, .. }) =
            self.tasks.front_mut()
        {
            *from = self.truth.cleaning.start.max(*from);
        }
        let Some(task) = self.tasks.front().cloned() else { return self.wait(out) };
        if !self.links[task.node].is_ready() {
            return;
        }
        self.asked_at = Some(now);
        self.prepare(now, &task, out);
        let request = self.request(&task.ask);
        let call = RequestPurpose::Operation(OperationId(0));
        self.links[task.node].request(call, &request, &mut self.identity, now + PATIENCE, out);
    }

    /// Does what must precede the request of a task.
    fn prepare(&mut self, now: Instant, task: &Task, out: &mut Vec<Output>) {
        match task.ask {
            ClientRequest::Awaited => self.probers[task.node].ask(now, awaiting(&self.truth, self.end), out),
            ClientRequest::Twice => {
                self.probers[task.node].ask(now, racing(&self.truth, encoded(Some(TWICE), 1), self.end), out);
            }
            ClientRequest::Behind => {
                let topic = self.truth.topic.clone();
                let (records, acks) = (encoded(None, 1), Acks::None.code());
                let request = Request::Produce { topic, records, timeout: PATIENCE, acks };
                let call = RequestPurpose::Operation(OperationId(0));
                self.links[task.node].request(call, &request, &mut self.identity, now + PATIENCE, out);
                self.end += 1;
            }
            ClientRequest::Flood => self.flood.rise(&self.truth, out),
            ClientRequest::Crowd => {
                let connection = connection(self.links.len() + self.probers.len());
                out.push(Output::Connect { connection, endpoint: self.truth.nodes[task.node].clone() });
                self.probers.push(Prober::new(connection, of_voter(&self.truth)));
            }
            ClientRequest::Ebb => self.flood.ebb(out),
            _ => {}
        }
    }

    /// Opens the connections for requests that wait, if they are due.
    fn wait(&mut self, out: &mut Vec<Output>) {
        if !std::mem::take(&mut self.owes_waits) {
            return;
        }
        // The leader has appended two more records, which it cannot commit.
        let end = self.truth.end.as_i64() + 2;
        for probes in waits(&self.truth, end) {
            let connection = self.connect_waiter(out);
            self.waiters.push(Prober::new(connection, probes));
        }
    }

    fn connect_waiter(&self, out: &mut Vec<Output>) -> ConnectionId {
        let connection = connection(WAITERS_FROM + self.waiters.len());
        out.push(Output::Connect { connection, endpoint: self.truth.nodes[self.truth.leader].clone() });
        connection
    }

    fn request(&self, ask: &ClientRequest) -> Request {
        let topic = self.truth.topic.clone();
        let produce = |topic, records| Request::Produce { topic, records, timeout: PATIENCE, acks: Acks::All.code() };
        match *ask {
            ClientRequest::Metadata | ClientRequest::Crowd => Request::Metadata { topic },
            ClientRequest::Identity => Request::InitProducerId,
            ClientRequest::Produce { producer, epoch, sequence, count } => {
                let id = match producer {
                    Producer::Known => Some(self.producers.first().copied().unwrap_or_default()),
                    Producer::Aged => Some(UNKNOWN_PRODUCER + 1),
                    Producer::Other(id) => Some(UNKNOWN_PRODUCER + 2 + i64::from(id)),
                    Producer::None => None,
                };
                let stamp = id.map(|id| ProducerStamp { id, epoch, base_sequence: sequence });
                produce(topic, encoded(stamp, count))
            }
            ClientRequest::Damaged => {
                let mut records = BytesMut::from(&encoded(None, 1)[..]);
                let last = records.len() - 1;
                records[last] ^= 1;
                produce(topic, records.freeze())
            }
            ClientRequest::Fetch { from, epoch, bytes_max } => {
                Request::Fetch { topic, leader_epoch: epoch, from, wait_max: Duration::ZERO, bytes_max }
            }
            ClientRequest::Wait(wait_max) => self.read_at_end(topic, wait_max),
            ClientRequest::Flood | ClientRequest::Ebb => self.read_at_end(topic, FLOOD_LASTS),
            ClientRequest::Behind => produce(topic, encoded(None, 1)),
            ClientRequest::Awaited => {
                let batch = filled(BatchBuilder::new(Timestamp(0)).compression(Compression::Zstd), 1);
                let records = altered(&batch, MAX_TIMESTAMP, &i64::MAX.to_be_bytes());
                produce(topic, records)
            }
            ClientRequest::Twice => produce(topic, encoded(Some(TWICE), 1)),
            ClientRequest::Timed => produce(topic, timed(&self.truth)),
            ClientRequest::Unframed => produce(topic, unframed()),
            ClientRequest::Hasty => {
                Request::Produce { topic, records: encoded(None, 1), timeout: MOMENT, acks: Acks::All.code() }
            }
            ClientRequest::Alone => Request::Produce {
                topic,
                records: encoded(None, 1),
                timeout: Duration::ZERO,
                acks: Acks::Leader.code(),
            },
            ClientRequest::Tail { epoch } => Request::Tail { topic, leader_epoch: epoch },
        }
    }

    /// Sends the probes that ask about the batch that was just appended.
    fn read_back(&mut self, now: Instant, response: &Response, out: &mut Vec<Output>) {
        let (Some(task), &Response::Produce { error: NONE, base, .. }) = (self.tasks.front(), response) else { return };
        let probes: fn(&Truth, i64) -> Vec<_> = match task.ask {
            ClientRequest::Awaited => {
                |truth, base| reads_of_zstd(truth, base).into_iter().chain(newest(truth)).collect()
            }
            ClientRequest::Timed => {
                |truth, base| inside_batch(truth, base).into_iter().chain(reads_of_least(truth, base)).collect()
            }
            _ => return,
        };
        self.probers[task.node].ask_scripted(now, &self.truth, move |truth| probes(truth, base), out);
    }

    /// A Fetch at the end of the log.
    fn read_at_end(&self, topic: StrBytes, wait_max: Duration) -> Request {
        let from = Offset::from_i64(self.end).unwrap_or_default();
        Request::Fetch { topic, leader_epoch: self.truth.epoch, from, wait_max, bytes_max: 1 << 16 }
    }

    fn on_response(&mut self, now: Instant, response: &Response) -> Finding {
        let Some(task) = self.tasks.front().cloned() else {
            return self.finding(now, Some(format!("an answer without a probe: {response:?}")));
        };
        let judged = self.judge(&task, response);
        let read = match (&task.ask, response, judged.is_ok()) {
            (&ClientRequest::Fetch { from, .. }, Response::Fetch { error: 0, high_watermark, records, .. }, true) => {
                let batches = RecordBatch::parse_all(records).unwrap_or_default();
                Offset::from_i64(*high_watermark).map(|told| (from, batches, told))
            }
            _ => None,
        };
        let flushed = Offset::from_i64(self.end).filter(|_| matches!(task.ask, ClientRequest::Alone));
        Finding { read, flushed, ..self.finding(now, judged.err()) }
    }

    /// Ends the current probe.
    fn finding(&mut self, now: Instant, lie: Option<String>) -> Finding {
        let took = self.asked_at.take().map(|at| now.since(at)).unwrap_or_default();
        let task = self.tasks.pop_front();
        // The wait that the request asks for does not count. A slow clock makes it longer.
        let wait = match task.as_ref().map(|task| &task.ask) {
            Some(ClientRequest::Wait(wait)) => *wait,
            Some(ClientRequest::Flood | ClientRequest::Ebb) => FLOOD_LASTS,
            Some(ClientRequest::Hasty) => MOMENT,
            _ => Duration::ZERO,
        };
        let took = took.saturating_sub(wait * 5 / 4);
        let (question, node) = task.map_or(("nothing", 0), |task| (task.question, task.node));
        Finding { question, node, took, lie, read: None, flushed: None, may_wait: false }
    }

    fn judge(&mut self, task: &Task, response: &Response) -> Result<(), String> {
        let found = || format!("the answer is {response:?}");
        let (expect, end, leader) = (&task.expect, self.end, (self.truth.leader, self.truth.epoch));
        let wrong = || format!("{}, expected {}", found(), expect.words(leader, end));
        match (&task.expect, response) {
            (Expect::Leader, Response::Metadata { error: 0, brokers, leader, epoch }) => {
                let is_true = (*leader, *epoch) == (self.truth.leader as i32, self.truth.epoch);
                let is_named = |id: i32| brokers.contains(&(id, self.truth.nodes[id as usize].clone()));
                let knows_all = self.truth.voter_ids().all(is_named);
                (is_true && knows_all).then_some(()).ok_or_else(wrong)
            }
            (Expect::NewIdentity, &Response::InitProducerId { error: 0, id, epoch }) => {
                let is_new = id >= 0 && epoch >= 0 && !self.producers.contains(&id);
                self.producers.push(id);
                is_new.then_some(()).ok_or_else(wrong)
            }
            (Expect::Appended, &Response::Produce { error: 0, base, .. }) => {
                let (producer, sequence, count) = match task.ask {
                    ClientRequest::Produce { producer, sequence, count, .. } => (producer, sequence, count),
                    ClientRequest::Timed => (Producer::None, 0, 3),
                    _ => (Producer::None, 0, 1),
                };
                if matches!(producer, Producer::Known | Producer::Aged) {
                    self.bases.retain(|&(known, _)| known != sequence);
                    self.bases.push((sequence, base));
                }
                // The examiner is the only writer, so the end of the log is known.
                let due = std::mem::replace(&mut self.end, base.saturating_add(i64::from(count)));
                (base == due).then_some(()).ok_or_else(|| format!("{}, expected offset {due}", found()))
            }
            (Expect::Again, &Response::Produce { error: 0, base, .. }) => {
                let ClientRequest::Produce { sequence, .. } = task.ask else { return Err(wrong()) };
                let is_same = self.bases.contains(&(sequence, base));
                is_same.then_some(()).ok_or_else(|| format!("{}, expected one of {:?}", found(), self.bases))
            }
            (&Expect::Error(expected), response) => self.is_refusal(response, expected).then_some(()).ok_or_else(wrong),
            (Expect::Records, Response::Fetch { error: 0, high_watermark, records, .. }) => {
                let &ClientRequest::Fetch { from, bytes_max, .. } = &task.ask else { return Err(wrong()) };
                consume::check(from, records, *high_watermark, bytes_max)?;
                let floor = self.truth.end.as_i64();
                let is_all = !records.is_empty() && *high_watermark >= floor;
                is_all.then_some(()).ok_or_else(|| {
                    format!(
                        "{} bytes, high watermark {high_watermark}, expected records, and at least {floor}",
                        records.len()
                    )
                })
            }
            // The leader has cleaned these records while the request was under way.
            (Expect::Records, Response::Fetch { error: OFFSET_OUT_OF_RANGE, .. }) if matches!(task.ask, ClientRequest::Fetch { from, .. } if from < self.truth.cleaning.start) => {
                Ok(())
            }
            (Expect::Nothing | Expect::Turns, Response::Fetch { error: 0, high_watermark, records, .. }) => {
                let is_right = records.is_empty() && *high_watermark == self.end;
                is_right.then_some(()).ok_or_else(wrong)?;
                if matches!(task.expect, Expect::Turns) { self.flood.judge(self.truth.connections_max) } else { Ok(()) }
            }
            (Expect::End, &Response::Tail { error: 0, end }) => (end == self.end).then_some(()).ok_or_else(wrong),
            _ => Err(wrong()),
        }
    }

    /// Whether the response has this error, and names no leader except the true one.
    fn is_refusal(&self, response: &Response, expected: i16) -> bool {
        let (error, hint) = match response {
            Response::Produce { error, hint, .. } | Response::Fetch { error, hint, .. } => (*error, hint.as_ref()),
            Response::Tail { error, .. } => (*error, None),
            _ => return false,
        };
        let (leader, epoch) = (self.truth.leader, self.truth.epoch);
        let misleads = hint.is_some_and(|hint| {
            let is_elsewhere = hint.endpoint.as_ref().is_some_and(|at| *at != self.truth.nodes[leader]);
            (hint.leader, hint.epoch) != (leader as i32, epoch) || is_elsewhere
        });
        error == expected && !misleads
    }
}

/// A batch whose values no workload uses. Its unused fields differ from those of the workloads: the leader epoch is the Java
/// client's −1, and without a producer, epoch and sequence number are the 0 of kafkajs and Sarama.
fn encoded(stamp: Option<ProducerStamp>, count: u32) -> Bytes {
    let stamp = stamp.unwrap_or(ProducerStamp { id: -1, epoch: 0, base_sequence: 0 });
    let batch = filled(BatchBuilder::new(Timestamp(0)).producer(stamp), count);
    altered(&batch, LEADER_EPOCH, &(-1i32).to_be_bytes())
}

fn filled(mut builder: BatchBuilder, count: u32) -> Bytes {
    for _ in 0..count {
        builder.push(None, Some(&[0xff; 16]));
    }
    batch_bytes(&builder.build())
}

fn connection(node: usize) -> ConnectionId {
    ConnectionId(ConnectionId::FIRST_OUTBOUND.0 + node as u64)
}

/// The examiner's timeout. The properties that check its findings allow much less time.
const PATIENCE: Duration = Duration::from_secs(30);

/// How long clients come, and how long they leave. Longer than any answer takes that does not wait.
const FLOOD_LASTS: Duration = Duration::from_millis(200);

/// The first of the producer ids that the examiner uses, although no node has assigned them.
const UNKNOWN_PRODUCER: i64 = 1 << 61;

/// The only batch of its producer, which is sent twice at once.
const TWICE: ProducerStamp = ProducerStamp { id: UNKNOWN_PRODUCER, epoch: 0, base_sequence: 0 };

/// The number of the first connection for requests that wait, among all connections of the examiner.
const WAITERS_FROM: usize = 1 << 10;
