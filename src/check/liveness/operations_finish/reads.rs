//! A leader with another core answers or refuses a read, if nothing keeps it from confirming its leadership.
//!
//! Only reads count that reach a leader after its first commit in its epoch: Raft lets a node drop the others. A read waits in
//! [running time](crate::check::core_step), and only while a majority of the voters is free of faults and has recently sent the
//! leader a message. Any interruption begins the wait anew. So does each step of a majority towards the entries before the read,
//! because a read may go through the log.

use std::time::Duration;

use crate::check::core_process::CoreProcess;
use crate::check::core_step::CoreStep;
use crate::check::deliveries::reached_by_majorities;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::liveness::Kind;
use crate::check::reach::Nodes;
use crate::check::{Mirror, State};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::view::RoleKind;
use crate::time::Instant;

/// The unanswered reads of one leader.
#[derive(Debug, Default)]
pub(super) struct OpenReads {
    epoch: Epoch,
    /// The running time at the last step.
    running: Duration,
    /// The end of the log that a majority had at the last step. It is kept only while reads are open.
    copied_end: Offset,
    /// The oldest first.
    reads: Vec<Read>,
}

#[derive(Clone, Copy, Debug)]
struct Read {
    arrived_at: Instant,
    /// The end of the leader's log at that time.
    log_end: Offset,
    /// The running time at which its wait began.
    since: Duration,
}

impl OpenReads {
    /// Follows an event of the node, and returns the violation if a read has waited for too long.
    pub fn observe(&mut self, seen: &Seen<'_>, mirror: &Mirror) -> Option<Kind> {
        let leader = mirror.state.filter(|state| state.role == RoleKind::Leader);
        if leader.is_none_or(|leader| leader.epoch != self.epoch) {
            self.reads.clear();
        }
        match seen.observation.what {
            ObservedEvent::CoreStep(step) => return self.on_step(seen, mirror, step),
            ObservedEvent::ReadArrived => {
                let State { epoch, log_end, .. } = leader.filter(|leader| has_committed(seen, leader))?;
                let sound_nodes = mirror.core.as_ref().map_or(Nodes::MAX, |process| process.step.sound_nodes);
                (self.epoch, self.copied_end) = (epoch, copied_end(seen, mirror, sound_nodes));
                self.reads.push(Read { arrived_at: seen.observation.at, log_end, since: self.running });
            }
            ObservedEvent::ReadAnswered { arrived_at } | ObservedEvent::ReadRefused { arrived_at } => {
                self.reads.remove(self.reads.iter().position(|read| read.arrived_at == arrived_at)?);
            }
            _ => {}
        }
        None
    }

    fn on_step(&mut self, seen: &Seen<'_>, mirror: &Mirror, step: &CoreStep) -> Option<Kind> {
        let before = std::mem::replace(&mut self.running, step.running);
        if self.reads.is_empty() {
            return None;
        }
        let copied_before = std::mem::replace(&mut self.copied_end, copied_end(seen, mirror, step.sound_nodes));
        if self.copied_end > copied_before {
            let behind_entries = self.reads.iter_mut().filter(|read| read.log_end > copied_before);
            behind_entries.for_each(|read| read.since = step.running);
        }
        if !reaches_majority(seen, mirror, step) {
            self.reads.iter_mut().for_each(|read| read.since = step.running);
            return None;
        }
        // The step that begins now may answer the read, so only the time up to the last one counts.
        let (oldest, owed) = (self.reads[0], step.election_timeout * READ_TIMEOUTS);
        let waited = seen.observation.at.since(oldest.arrived_at);
        (before > oldest.since + owed).then_some(Kind::ReadUnanswered { epoch: self.epoch, waited, owed })
    }
}

/// Whether the leader has committed an entry of its own epoch.
fn has_committed(seen: &Seen<'_>, leader: &State) -> bool {
    let last = leader.high_watermark.and_then(|end| seen.ledger.committed_at(Offset(end.0.checked_sub(1)?)));
    last.is_some_and(|last| last.epoch == leader.epoch)
}

/// The end of the log that a majority of the leader's voters has, among those without a fault.
fn copied_end(seen: &Seen<'_>, leader: &Mirror, sound_nodes: Nodes) -> Offset {
    let log_end = |voter: ReplicaKey| {
        let state = seen.ledger.node(voter.id.0 as usize)?.state?;
        (sound_nodes >> voter.id.0 & 1 == 1).then_some(state.log_end)
    };
    reached_by_majorities(leader.majorities(), log_end).unwrap_or_default()
}

/// Whether the leader and a majority are free of faults, and that majority has sent a message within an election timeout.
fn reaches_majority(seen: &Seen<'_>, mirror: &Mirror, step: &CoreStep) -> bool {
    let (Some(leader), now) = (mirror.state, seen.observation.at) else { return false };
    let is_sound = |key: ReplicaKey| {
        let process = seen.ledger.node(key.id.0 as usize).and_then(|mirror| mirror.core.as_ref());
        step.sound_nodes >> key.id.0 & 1 == 1 && !process.is_some_and(CoreProcess::is_held_up)
    };
    let sent_at = |voter: ReplicaKey| match voter.admits(leader.key) {
        true => Some(now),
        false => mirror.heard_from(voter, leader.epoch).map(|heard| heard.sent_at).max().filter(|_| is_sound(voter)),
    };
    let heard_at = reached_by_majorities(mirror.majorities(), sent_at);
    is_sound(leader.key) && heard_at.is_some_and(|at| now.since(at) <= step.election_timeout)
}

/// The longest wait of a read, in election timeouts.
const READ_TIMEOUTS: u32 = 5;
