//! During the faults, too, a leader with another core stays only as long as it hears from a majority of its voters.
//!
//! Times are [running times](crate::check::core_step). The count begins anew when the voters change, and when the leader may begin a
//! handover, for which etcd restarts its timer. `timers_are_kept` judges kraftbed's own node.

use std::time::Duration;

use crate::check::core_step::CoreStep;
use crate::check::deliveries::{Delivery, reached_by_majorities};
use crate::check::kinds::timing::Kind;
use crate::check::{Mirror, State};
use crate::ids::ReplicaKey;

/// The messages of one leader in its epoch.
#[derive(Debug, Default)]
pub(super) struct Hearing {
    /// The running time at the last step.
    running: Duration,
    /// The beginning of the count.
    since: Duration,
    /// When the leader last heard from each replica; `None` for a message that waits for the next step.
    heard: Vec<(ReplicaKey, Option<Duration>)>,
}

impl Hearing {
    /// Gives the voters a whole timeout from the last step on.
    pub fn count_anew(&mut self) {
        self.since = self.running;
        self.heard.retain(|(_, at)| at.is_none());
    }

    /// A message of another epoch does not count.
    pub fn on_delivery(&mut self, state: &State, delivery: &Delivery) {
        if delivery.epoch.is_none_or(|epoch| epoch == state.epoch) {
            self.heard.retain(|(sender, _)| *sender != delivery.sender);
            self.heard.push((delivery.sender, None));
        }
    }

    /// Judges the last step, after which the node is in this state.
    pub fn on_step(&mut self, mirror: &Mirror, leader: Option<State>, step: &CoreStep) -> Option<Kind> {
        let found = leader.and_then(|leader| self.is_overdue(mirror, &leader));
        self.running = step.running;
        self.heard.iter_mut().for_each(|(_, at)| _ = at.get_or_insert(step.running));
        if step.may_hand_over || leader.is_none() {
            self.count_anew();
        }
        found
    }

    fn is_overdue(&self, mirror: &Mirror, leader: &State) -> Option<Kind> {
        let owed = mirror.promises.steps_down_within.filter(|owed| self.since + *owed < self.running)?;
        let heard_at = |voter: ReplicaKey| {
            let messages = self.heard.iter().filter(|(sender, _)| voter.admits(*sender));
            let last = messages.map(|(_, at)| at.unwrap_or(self.running)).max();
            Some(if voter.admits(leader.key) { self.running } else { last.unwrap_or(self.since) })
        };
        let silence = self.running - reached_by_majorities(mirror.majorities(), heard_at)?;
        let is_silent = |voter: &ReplicaKey| heard_at(*voter).is_some_and(|at| at + owed < self.running);
        let silent_nodes = || mirror.voters().keys().filter(is_silent).map(|voter| voter.id.0 as usize).collect();
        (silence > owed).then(|| Kind::LeadsWithoutVoters { epoch: leader.epoch, silent_nodes: silent_nodes(), owed })
    }
}
