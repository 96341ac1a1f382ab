//! Finds busy loops while a run lasts, because such a run may never reach the checks at its end.
//!
//! An *exchange* is all messages between nodes that follow from one timer, one request of a client or one event of a connection:
//! the messages of that step, the answers to them, the answers to those, and so on. A sound exchange ends after a few messages,
//! or it makes progress: a log grows, a high watermark rises, or a client is served. Its messages are counted since its last
//! progress, so the limit depends neither on the latency nor on the load.
//!
//! | kind | limit |
//! |---|---|
//! | `messages_without_progress` | An exchange may have 1,000 + 2 × nodes × (nodes + records) messages without progress. *Records* is the length of the longest log, or without `log_end` the number of client operations. At most 100 messages of 4 KiB or more may repeat the previous one on their link |
//! | `ticks_without_progress` | 1,000 ticks in a row that have outputs and ask for the next tick at once |
//! | `idle_ticks` | 1,000 such ticks without outputs. Fewer are reported at the end of the run |
//! | `too_many_steps` | 50,000 messages to one node within a second, and a few for each operation and each committed batch |
//! | `task_spins` | One step that never ends. The adapter's kit notices it, and names the place in the code |
//!
//! Exchanges are followed only in worlds with another core. `requests_keep_rules` judges the pauses of kraftbed's own nodes. The
//! limit of steps holds for all nodes.
//!
//! # Details
//!
//! A node may hold back its answers to many exchanges, for example until a sync ends, and send them in one step. So each further
//! message of a step to one peer begins a *branch*, while the node has got more messages from that peer than it has answered. A
//! branch counts on by itself from the numbers of its exchange, so a loop through such steps still reaches the limit.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use bytes::Bytes;

use crate::check::kinds::process::Kind;
use crate::check::{Evidence, steps_max};
use crate::ids::Offset;
use crate::node::Input;
use crate::raft::View;
use crate::sim::HostId;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};

/// The state of one node in the search for busy loops.
#[derive(Clone, Debug, Default)]
pub(crate) struct Activity {
    /// The exchange of the node's current step. A step that begins one has none until it sends.
    exchange: Option<Rc<Exchange>>,
    /// The messages on their way to the node, each with its sender, the oldest first.
    incoming: VecDeque<(HostId, Bytes, Rc<Exchange>)>,
    /// The number of each peer's messages that no message to that peer has followed yet.
    unanswered: BTreeMap<HostId, u64>,
    /// The receivers of the node's current step.
    receivers: Vec<HostId>,
    /// The largest log end and high watermark of the node's process.
    reached: (Offset, Option<Offset>),
    /// The ticks in a row that had outputs, made no progress, and asked for the next tick at once.
    spins: u64,
}

/// A clone is a branch.
#[derive(Clone, Debug, Default)]
struct Exchange {
    /// The number of times that any branch has made progress.
    progress: Rc<Cell<u64>>,
    /// That number at the last message of this branch.
    progress_seen: Cell<u64>,
    /// The messages of other cores since the last progress.
    messages: Cell<u64>,
    /// The longest log when these messages passed [`MESSAGES_MAX`].
    records: Cell<u64>,
    /// The last large message on each link.
    last_large: RefCell<BTreeMap<(HostId, HostId), Bytes>>,
    /// The large messages since the last progress that were equal to the one before on their link.
    repeats: Cell<u64>,
}

impl Exchange {
    /// Counts a message, and returns their number since the last progress.
    fn count_message(&self) -> u64 {
        if self.progress_seen.replace(self.progress.get()) != self.progress.get() {
            self.messages.set(0);
            self.repeats.set(0);
        }
        self.messages.update(|messages| messages + 1);
        self.messages.get()
    }

    /// Notes a message, and returns whether large ones were repeated too often. A loop of those would take minutes to reach
    /// [`MESSAGES_MAX`]. Small ones may repeat: a follower gives the same refusal for each record that does not match.
    fn repeats_too_often(&self, link: (HostId, HostId), message: &Bytes) -> bool {
        if message.len() >= LARGE_BYTES {
            let last = self.last_large.borrow_mut().insert(link, message.clone());
            self.repeats.set(self.repeats.get() + u64::from(last.as_ref() == Some(message)));
        }
        self.repeats.get() > REPEATS_MAX
    }
}

impl Activity {
    /// The next message of the node's current step begins a new exchange.
    pub(crate) fn end_exchange(&mut self) {
        self.exchange = None;
    }

    /// A tick asked for the next one at a later time.
    pub(crate) fn end_spins(&mut self) {
        self.spins = 0;
    }

    /// A node begins a step with this input.
    pub(crate) fn follow_exchange(&mut self, input: &Input) {
        self.exchange = match input {
            Input::DiskDone { .. } | Input::Loaded { .. } => return,
            Input::Frame { frame, .. } | Input::PeerFrame { frame, .. } => self.receive(frame),
            _ => None,
        };
        self.receivers.clear();
    }

    /// Returns the exchange of a message that has arrived, if a node has sent it.
    fn receive(&mut self, message: &Bytes) -> Option<Rc<Exchange>> {
        // The network passes on the sender's buffer. Its address tells equal messages of different exchanges apart.
        let at = self.incoming.iter().rposition(|(_, sent, _)| sent.as_ptr() == message.as_ptr())?;
        let (from, _, exchange) = self.incoming.remove(at)?;
        *self.unanswered.entry(from).or_default() += 1;
        Some(exchange)
    }

    /// Returns the exchange or the branch of the next message to this peer.
    fn send(&mut self, to: HostId) -> Rc<Exchange> {
        let (exchange, unanswered) = (self.exchange.get_or_insert_default(), self.unanswered.entry(to).or_default());
        let is_first = !self.receivers.contains(&to);
        let was_held_back = !is_first && *unanswered > 0;
        self.receivers.extend(is_first.then_some(to));
        *unanswered = unanswered.saturating_sub(1);
        if was_held_back { Rc::new(Exchange::clone(exchange)) } else { Rc::clone(exchange) }
    }

    /// A new process of a node begins without an exchange, and with nothing reached.
    pub(crate) fn forget(&mut self) {
        *self = Activity { incoming: std::mem::take(&mut self.incoming), ..Activity::default() };
    }

    /// The current step of a node has served a client, or its log has come further than before.
    pub(crate) fn makes_progress(&mut self) {
        self.spins = 0;
        if let Some(exchange) = &self.exchange {
            exchange.progress.update(|times| times + 1);
        }
    }

    /// Notes how far a node's log is, after its core has told a view.
    pub(crate) fn follow_progress(&mut self, view: &View<'_>) {
        let before = self.reached;
        self.reached = (before.0.max(view.log_end), before.1.max(view.high_watermark));
        if self.reached != before {
            self.makes_progress();
        }
    }
}

impl Monitor {
    /// A node sends a message to a node, which may be itself.
    pub(crate) fn continue_exchange(&mut self, cluster: &ClusterView<'_>, from: HostId, to: HostId, message: &Bytes) {
        let exchange = self.nodes[from.index()].activity.send(to);
        let incoming = &mut self.nodes[to.index()].activity.incoming;
        if incoming.len() == INCOMING_MAX {
            incoming.pop_front();
        }
        incoming.push_back((from, message.clone(), Rc::clone(&exchange)));
        // The progress of kraftbed's own nodes is not followed, so their messages do not count.
        if cluster.cores.hello(from).is_none() {
            return;
        }
        let messages = exchange.count_message();
        if messages == MESSAGES_MAX {
            let ends = cluster.hosts.iter().filter_map(|host| Some(host.view()?.log_end.0));
            exchange.records.set(ends.max().unwrap_or(0));
        }
        // Without the log's end, the copying of records cannot be seen. Each operation of a client may have added one.
        let is_log_shown = cluster.cores.evidence.has(Evidence::LOG_END);
        let records = if is_log_shown { exchange.records.get() } else { self.history.operations().len() as u64 };
        // A leader may search for the matching record of each follower one by one, and every node may tell every other.
        let nodes = cluster.hosts.len() as u64;
        let allowed = MESSAGES_MAX.saturating_add(records.saturating_add(nodes).saturating_mul(2 * nodes));
        if messages > allowed || exchange.repeats_too_often((from, to), message) {
            self.run_judge.on_busy_loop(
                cluster.now,
                from,
                &Kind::MessagesWithoutProgress { messages, peer: to.index() },
            );
        }
    }

    /// A tick had outputs and asked for the next tick at once. `WorkCounter` counts those without outputs.
    pub(crate) fn count_spin(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        self.nodes[host.index()].activity.spins += 1;
        let ticks = self.nodes[host.index()].activity.spins;
        if ticks > SPINS_MAX {
            self.run_judge.on_busy_loop(cluster.now, host, &Kind::TicksWithoutProgress { ticks });
        }
    }

    /// Ends the run if a node has taken more steps within a second than all work so far explains.
    pub(crate) fn limit_steps(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let steps = cluster.hosts[host].work.done.steps_in_busiest_second;
        let work = || self.history.operations().len() + self.run_judge.ledger().committed().len();
        if steps > steps_max(0, 0) && steps > steps_max(work() as u64, cluster.hosts.len()) {
            self.run_judge.on_busy_loop(cluster.now, host, &Kind::TooManySteps { steps });
        }
    }
}

impl RunJudge {
    /// Ends the run if a node has ticked so often without effect that it would go on for ever at the same instant. Returns whether
    /// it does.
    pub(crate) fn limit_idle_ticks(&mut self, cluster: &ClusterView<'_>, host: HostId, ticks: u64) -> bool {
        ticks >= IDLE_TICKS_MAX && self.on_busy_loop(cluster.now, host, &Kind::IdleTicks { ticks })
    }
}

/// The messages of an exchange without progress, besides those that the sizes of the log and the cluster explain.
const MESSAGES_MAX: u64 = 1_000;

/// The least size of a large message.
const LARGE_BYTES: usize = 4_096;

/// The large messages of an exchange without progress that may be equal to the one before.
const REPEATS_MAX: u64 = 100;

/// The ticks in a row without progress that may ask for the next one at once: they take a second.
const SPINS_MAX: u64 = 1_000;

/// The messages to a node that are remembered. Lost ones are never taken out otherwise.
const INCOMING_MAX: usize = 1_024;

/// The ticks without any effect that a node may take at one instant.
const IDLE_TICKS_MAX: u64 = 1_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::ConnectionId;

    const PEER: HostId = HostId(1);

    /// The node gets a message of each exchange, and then sends so many in one step. Returns the exchanges of those.
    fn answers(node: &mut Activity, exchanges: Vec<Rc<Exchange>>, count: usize) -> Vec<Rc<Exchange>> {
        for exchange in exchanges {
            let frame = Bytes::from(vec![0]);
            node.incoming.push_back((PEER, frame.clone(), exchange));
            node.follow_exchange(&Input::Frame { connection: ConnectionId(1), frame });
        }
        (0..count).map(|_| node.send(PEER)).inspect(|exchange| _ = exchange.count_message()).collect()
    }

    fn heartbeats(count: usize) -> Vec<Rc<Exchange>> {
        (0..count).map(|_| Rc::default()).collect()
    }

    /// A leader of raft-rs answers each response to a heartbeat with the same append, until the follower has acknowledged it.
    #[test]
    fn many_answers_in_one_step_are_no_loop_if_as_many_messages_have_arrived() {
        let append = Bytes::from(vec![0; LARGE_BYTES]);
        let is_loop = |arrived| {
            let sent = answers(&mut Activity::default(), heartbeats(arrived), 1_010);
            let are_too_many = sent.iter().any(|exchange| exchange.messages.get() > MESSAGES_MAX);
            (are_too_many, sent.iter().any(|exchange| exchange.repeats_too_often((PEER, HostId(0)), &append)))
        };
        assert_eq!(is_loop(1_010), (false, false));
        assert_eq!(is_loop(1), (true, true));
    }

    #[test]
    fn a_loop_of_held_answers_reaches_the_limit_until_any_branch_makes_progress() {
        let mut node = Activity::default();
        let last = (0..=MESSAGES_MAX).fold(heartbeats(3), |arrived, _| answers(&mut node, arrived, 3));
        assert!(last.iter().all(|exchange| exchange.messages.get() > MESSAGES_MAX));
        node.makes_progress();
        assert!(last.iter().all(|exchange| exchange.count_message() == 1));
    }
}
