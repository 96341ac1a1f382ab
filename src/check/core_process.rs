//! The known delays of a process with another core, for the rules about the steps that are due.
//!
//! Such a rule needs two facts that only the simulator has. A step is late only in [running time](crate::check::core_step), so no
//! pause, stall or sync counts against a core. And a core whose calls time out may drop a message that has reached it. So it owes
//! a peer something only while that peer is *reliable*: the two have exchanged a message after two timeouts without a fault on
//! either of them or between them, and no fault has come since.
//!
//! **Invariants**
//! - `reliable` is a subset of the prompt nodes of the last step.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_step::CoreStep;
use crate::check::event::Seen;
use crate::check::interests::places;
use crate::check::reach::Nodes;
use crate::check::{Mirror, State, of_node};
use crate::ids::{Offset, ReplicaId, ReplicaKey};
use crate::time::Instant;

/// The steps of one process so far. All instants are those of its own clock.
#[derive(Debug, Default)]
pub(crate) struct CoreProcess {
    /// The step that is under way, or the last one.
    pub step: CoreStep,
    /// The running time at the step before that.
    running_before: Duration,
    /// The last step before which the running time has advanced.
    ran_at: Instant,
    /// When it started, or last went on after it was kept from running for longer than [`CoreStep::prompt`].
    held_up_at: Instant,
    /// By node: since when the node, this process and the link between them have had no fault.
    sound_since: Vec<Instant>,
    sound: Nodes,
    reliable: Nodes,
    /// The end of its state machine, if the core tells that.
    pub applied: Option<Offset>,
    is_held_up: bool,
}

impl CoreProcess {
    /// A process before its first step.
    pub(super) fn new(start: &CoreStep) -> CoreProcess {
        CoreProcess { ran_at: start.clock, held_up_at: start.clock, ..CoreProcess::default() }
    }

    /// Enters the beginning of a step of this node, and returns whether the process was held up before it.
    pub(super) fn enter(&mut self, node: usize, step: &CoreStep) -> bool {
        self.running_before = self.step.running;
        let ran = step.running.saturating_sub(self.step.running);
        let is_held_up = step.clock.since(self.ran_at).saturating_sub(ran) > step.prompt();
        self.is_held_up = is_held_up;
        if is_held_up {
            self.held_up_at = step.clock;
        }
        if !ran.is_zero() {
            self.ran_at = step.clock;
        }
        let sound = if step.prompt_nodes >> node & 1 == 1 && !is_held_up { step.prompt_nodes } else { 0 };
        places(sound & !self.sound).for_each(|peer| *of_node(&mut self.sound_since, peer) = step.clock);
        (self.step, self.sound, self.reliable) = (*step, sound, self.reliable & sound);
        if let Some(message) = step.message.filter(|it| it.epoch.is_some() && it.ok != Some(false))
            && self.has_recovered_with(message.peer)
        {
            self.reliable |= 1 << message.peer;
        }
        is_held_up
    }

    /// Whether the last fault on the two nodes or between them was at least two timeouts before the last step.
    fn has_recovered_with(&self, peer: usize) -> bool {
        self.sound >> peer & 1 == 1
            && self.step.clock.since(self.sound_since[peer]) >= self.step.leader_timeout * RECOVERY_TIMEOUTS
    }

    /// Whether it was held up directly before its last step.
    pub(super) fn is_held_up(&self) -> bool {
        self.is_held_up
    }

    /// Another node goes down or was held up, which may be over before the next step of this one.
    pub(super) fn lose(&mut self, peer: usize) {
        self.sound &= !(1 << peer);
        self.reliable &= self.sound;
    }
}

/// A running node with another core, as the rules about due steps see it.
#[derive(Clone, Copy)]
pub(super) struct CoreNode<'a> {
    pub mirror: &'a Mirror,
    pub state: State,
    pub step: &'a CoreStep,
    process: &'a CoreProcess,
    has_timeouts: bool,
}

impl Seen<'_> {
    /// The node of the observation, if it runs another core and has shown its state. A node that is asked to stop owes no step.
    pub(super) fn core_node(&self) -> Option<CoreNode<'_>> {
        let mirror = self.ledger.node(self.observation.node)?;
        let (process, state) = (mirror.core.as_ref().filter(|process| !process.step.is_stopping)?, mirror.state?);
        let has_timeouts = self.allows(Allowance::LostCall);
        Some(CoreNode { mirror, state, step: &process.step, process, has_timeouts })
    }
}

impl CoreNode<'_> {
    /// Whether the core gets every message of this peer that reaches the node, and can send to the peer at any time.
    pub fn relies_on(&self, peer: usize) -> bool {
        !self.has_timeouts || self.process.reliable >> peer & 1 == 1
    }

    /// Whether a recent fault may have made the core's calls to this peer time out.
    pub fn may_have_lost(&self, peer: usize) -> bool {
        self.has_timeouts && !self.process.has_recovered_with(peer)
    }

    /// Whether the process has lately been kept from running, so that its timers may have expired unseen.
    pub fn was_held_up(&self) -> bool {
        self.step.clock.since(self.process.held_up_at) < self.step.leader_timeout * RECOVERY_TIMEOUTS
    }

    /// The running time since this one.
    pub fn ran_since(&self, running: Duration) -> Duration {
        self.step.running.saturating_sub(running)
    }

    /// The running time at the step before the present one.
    pub fn running_before(&self) -> Duration {
        self.process.running_before
    }

    /// The end of its state machine. If the core does not tell that, its high watermark.
    pub fn applied(&self) -> Offset {
        self.process.applied.or(self.state.high_watermark).unwrap_or_default()
    }

    /// Whether it has told that it has applied all that it has committed.
    pub fn has_applied_all(&self) -> bool {
        self.process.applied >= self.state.high_watermark
    }

    /// Whether a call of the core can fail unseen: it may time out, meet a dead connection, or be sent again without a label.
    pub fn has_timeouts(&self) -> bool {
        self.has_timeouts
    }

    /// Whether a node is a voter in the set in force, and in every later set of this node's log.
    pub fn is_settled_voter(&self, node: usize) -> bool {
        let (id, voters) = (ReplicaId(node as u32), &self.mirror.voters);
        let later = voters.queued()[voters.records().len()..].iter().map(|record| &record.majorities()[0]);
        self.mirror.majorities()[..1].iter().chain(later).all(|set| set.find(id).is_some())
    }

    /// Whether the node's log has a change of voters that is not in force yet.
    pub fn has_waiting_change(&self) -> bool {
        self.mirror.voters.queued().len() > self.mirror.voters.records().len()
    }

    /// The other voters in force.
    pub fn other_voters(&self) -> impl Iterator<Item = usize> {
        let own = self.state.key.id;
        self.mirror.voters().keys().filter(move |key| key.id != own).map(node_of)
    }
}

/// The dense number of a replica.
pub(super) fn node_of(key: ReplicaKey) -> usize {
    key.id.0 as usize
}

/// After a fault, a timer or a retransmission may still act on it for so many timeouts.
const RECOVERY_TIMEOUTS: u32 = 2;
