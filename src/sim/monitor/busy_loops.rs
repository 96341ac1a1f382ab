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
//!
//! Exchanges are followed only in worlds with another core. `requests_keep_rules` judges the pauses of kraftbed's own nodes. The
//! limit of steps holds for all nodes.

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
use crate::sim::monitor::{ClusterView, Monitor};

/// The state of one node in the search for busy loops.
#[derive(Clone, Debug, Default)]
pub(crate) struct Activity {
    /// The exchange of the node's current step. A step that begins one has none until it sends.
    exchange: Option<Rc<Exchange>>,
    /// The messages on their way to the node, the oldest first.
    incoming: VecDeque<(Bytes, Rc<Exchange>)>,
    /// The largest log end and high watermark of the node's process.
    reached: (Offset, Option<Offset>),
    /// The ticks in a row that had outputs, made no progress, and asked for the next tick at once.
    spins: u64,
}

#[derive(Debug, Default)]
struct Exchange {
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
            // The network passes on the sender's buffer. Its address tells equal messages of different exchanges apart.
            Input::Frame { frame, .. } | Input::PeerFrame { frame, .. } => {
                let at = self.incoming.iter().rposition(|(sent, _)| sent.as_ptr() == frame.as_ptr());
                at.and_then(|at| self.incoming.remove(at)).map(|(_, exchange)| exchange)
            }
            _ => None,
        };
    }

    /// A new process of a node begins without an exchange, and with nothing reached.
    pub(crate) fn forget(&mut self) {
        *self = Activity { incoming: std::mem::take(&mut self.incoming), ..Activity::default() };
    }

    /// The current step of a node has served a client, or its log has come further than before.
    pub(crate) fn makes_progress(&mut self) {
        self.spins = 0;
        if let Some(exchange) = &self.exchange {
            exchange.messages.set(0);
            exchange.repeats.set(0);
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
        let exchange = Rc::clone(self.nodes[from.index()].activity.exchange.get_or_insert_default());
        let incoming = &mut self.nodes[to.index()].activity.incoming;
        if incoming.len() == INCOMING_MAX {
            incoming.pop_front();
        }
        incoming.push_back((message.clone(), Rc::clone(&exchange)));
        // The progress of kraftbed's own nodes is not followed, so their messages do not count.
        if cluster.cores.hello(from).is_none() {
            return;
        }
        let messages = exchange.messages.get() + 1;
        exchange.messages.set(messages);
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
            self.on_busy_loop(cluster.now, from, &Kind::MessagesWithoutProgress { messages, peer: to.index() });
        }
    }

    /// A tick had outputs and asked for the next tick at once. `WorkCounter` counts those without outputs.
    pub(crate) fn count_spin(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        self.nodes[host.index()].activity.spins += 1;
        let ticks = self.nodes[host.index()].activity.spins;
        if ticks > SPINS_MAX {
            self.on_busy_loop(cluster.now, host, &Kind::TicksWithoutProgress { ticks });
        }
    }

    /// Ends the run if a node has taken more steps within a second than all work so far explains.
    pub(crate) fn limit_steps(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let steps = cluster.hosts[host].work.done.steps_in_busiest_second;
        let work = || self.history.operations().len() + self.run_judge.ledger().committed().len();
        if steps > steps_max(0, 0) && steps > steps_max(work() as u64, cluster.hosts.len()) {
            self.on_busy_loop(cluster.now, host, &Kind::TooManySteps { steps });
        }
    }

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
