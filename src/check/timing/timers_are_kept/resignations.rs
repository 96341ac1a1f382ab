//! A leader with another core gives up its role only for a reason that the run shows.
//!
//! | reason | the run shows |
//! |---|---|
//! | its epoch is over | the node has handled a message of a later epoch, or may have got one without a label |
//! | it was asked to | `resign`, `shutdown`, or a forwarded request for a transfer |
//! | it is removed | a set of voters in its log lacks it |
//! | it may have lost the majority | for a third of a timeout, no majority has been heard, or the node was held up |
//! | its disk fails | a write or a sync has returned an error |
//!
//! A new member has had no time to answer, so its silence counts from the leader's first message to it.

use crate::check::allowances::Allowance;
use crate::check::core_process::{CoreNode, node_of};
use crate::check::deliveries::reached_by_majorities;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::check::{State, of_node};
use crate::ids::{Epoch, ReplicaKey};
use crate::raft::view::RoleKind;
use crate::time::Instant;

/// The reasons of one leader in its epoch. All instants are those of its own clock.
#[derive(Debug, Default)]
pub(super) struct Resignations {
    epoch: Epoch,
    /// Whether it was asked to leave, or has learned of a later epoch.
    may_leave: bool,
    /// By node: when the leader has last heard from it. Before that, when it first sent to it, or had it as a voter.
    heard: Vec<Option<Instant>>,
    /// The sender of the present step's message, which a timer of the same step may not have seen.
    hearing: Option<(usize, Instant)>,
}

impl Resignations {
    /// Follows an event of the node, and counts the resignations that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>, judged: &mut u64) -> Option<Kind> {
        let is_leader = |state: &State| state.role == RoleKind::Leader;
        match seen.observation.what {
            ObservedEvent::CoreStep(step) => {
                // A request or a later epoch may reach a node just before it wins.
                if core.state.epoch != self.epoch {
                    *self = Resignations { epoch: core.state.epoch, ..Resignations::default() };
                }
                self.may_leave |= step.is_asked_to_leave || step.message.is_some_and(|it| self.is_later(&it));
                if is_leader(&core.state) {
                    self.on_step(core);
                }
            }
            ObservedEvent::Sends(message) if is_leader(&core.state) => self.expect(message.peer, core),
            ObservedEvent::Stepped { .. } if !is_leader(&core.state) => {
                let led = core.mirror.before.filter(is_leader)?;
                *judged += 1;
                return self.judge(seen, core, led.epoch);
            }
            _ => {}
        }
        None
    }

    fn is_later(&self, message: &RaftMessage) -> bool {
        let is_pre_vote = message.may_be_ignored() && message.kind != MessageKind::VoteRequest;
        message.epoch > Some(self.epoch) && !is_pre_vote
    }

    fn on_step(&mut self, core: &CoreNode<'_>) {
        if let Some((peer, at)) = self.hearing.take() {
            *of_node(&mut self.heard, peer) = Some(at);
        }
        core.other_voters().for_each(|voter| self.expect(voter, core));
        let message = core.step.message.filter(|message| message.follows(self.epoch));
        self.hearing = message.map(|message| (message.peer, core.step.clock));
    }

    fn expect(&mut self, peer: usize, core: &CoreNode<'_>) {
        of_node(&mut self.heard, peer).get_or_insert(core.step.clock);
    }

    fn judge(&self, seen: &Seen<'_>, core: &CoreNode<'_>, epoch: Epoch) -> Option<Kind> {
        let (node, now) = (seen.observation.node, core.step.clock);
        let has_reason = self.may_leave
            || self.epoch != epoch
            || core.state.epoch > epoch && core.state.role != RoleKind::Candidate
            || core.has_timeouts() && seen.ledger.epoch_max_before() > epoch
            || !core.is_settled_voter(node)
            || core.was_held_up()
            || seen.allows(Allowance::EndAfterDiskError);
        let heard_at = |voter: ReplicaKey| match node_of(voter) {
            own if own == node => Some(now),
            peer => core.relies_on(peer).then(|| self.heard.get(peer).copied().flatten().unwrap_or(now)),
        };
        let silence = now.since(reached_by_majorities(core.mirror.majorities(), heard_at)?);
        let is_needless = !has_reason && silence < core.step.shortest_timer();
        is_needless.then_some(Kind::ResignsWithoutReason { epoch, silence })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Violation;
    use crate::check::fixture::Stage;
    use crate::check::fixture::library::{accepts, asks, heartbeat, library};
    use crate::check::timing::timers_are_kept::TimersAreKept;

    /// The leader has heard from node 1 at 1,000 ms.
    fn heard() -> Stage {
        let mut stage = library(TimersAreKept::default());
        stage.runs_until(0, 10).unwrap();
        stage.gets(0, 1000, accepts(1, 3)).unwrap();
        stage
    }

    fn resigns(mut stage: Stage, millis: u64) -> Result<(), Violation> {
        stage.runs_until(0, millis)?;
        stage.is(0, RoleKind::Resigned, 2)
    }

    #[test]
    fn a_leader_that_hears_a_majority_stays() {
        assert!(resigns(heard(), 1030).unwrap_err().message.contains("stops leading epoch 2 without a reason"));
        resigns(heard(), 1034).expect("its lease may be over");
    }

    #[test]
    fn a_later_epoch_is_a_reason() {
        let mut stage = heard();
        stage.gets(0, 1001, asks(2, 3, (3, 2))).unwrap();
        resigns(stage, 1002).unwrap();
    }

    #[test]
    fn a_new_voter_has_time_to_answer() {
        let with_voter = |first_message_millis| {
            let mut stage = library(TimersAreKept::default());
            stage.runs_until(0, first_message_millis)?;
            stage.sends(0, heartbeat(3))?;
            stage.gets(0, 1000, accepts(1, 3))?;
            stage.shows_voters(&[0, 3]);
            stage.step(0)?;
            resigns(stage, 1001)
        };
        assert!(with_voter(990).is_err());
        with_voter(900).expect("it has been silent as an observer");
    }
}
