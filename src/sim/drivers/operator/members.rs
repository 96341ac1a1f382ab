//! The requests of the operator to a core with the feature `members`.
//!
//! The operator names the new voters to the leader, again and again until the judge knows the change to be committed. While the
//! leader has a change that is not committed, the operator asks for its next goal instead, which that leader must refuse.

use crate::check::kinds::voters::nodes;
use crate::sim::HostId;
use crate::sim::drivers::operator::calls::pause_between_calls;
use crate::sim::drivers::operator::{Goal, MemberChange};
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::own_requests::OwnRequest;
use crate::sim::world::World;

impl World<'_> {
    /// Ends the first goal, or sends a request.
    pub(super) fn change_members(&mut self) {
        let Some(wishes) = self.operator.as_ref().map(|operator| &operator.wishes) else { return };
        let Some(first) = wishes.front().map(|wish| wish.goal) else { return };
        let second = wishes.get(1).map(|wish| wish.goal).filter(|second| second.node() != first.node());
        let committed = match self.run_judge.judge().ledger().committed_voter_record() {
            Some(record) => nodes(&record.majorities()[0]),
            None => self.roster.voters().iter().map(|voter| voter.index()).collect(),
        };
        match with_goals(&committed, [first]) {
            wanted if wanted == committed && !self.needs_member_change(first) => {
                self.recorder.fault(self.now, None, || format!("the operator has reached its goal to {first}"))
            }
            wanted if wanted.is_empty() => {
                self.recorder.fault(self.now, None, || format!("the operator does not {first}, the last voter"))
            }
            _ => {
                self.hosts.leader().into_iter().for_each(|leader| self.ask_leader(leader, first, second));
                return self.wake_operator(self.now + pause_between_calls(&self.plan));
            }
        }
        self.end_wish(0);
    }

    /// Records a core's answer to a request for these voters. Returns the number of the operator's last request.
    pub(crate) fn change_is_answered_by_core(&mut self, from: HostId, voters: &[usize], error: Option<u32>) -> u64 {
        self.record_outcome(from, error, || format!("for the voters {}", names(voters)));
        self.operator.as_ref().map_or(0, |operator| operator.calls)
    }

    pub(super) fn record_outcome(&mut self, from: HostId, error: Option<u32>, request: impl FnOnce() -> String) {
        let outcome = error.map_or("succeeds".to_owned(), |code| format!("ends with error {code}"));
        self.recorder
            .fault(self.now, None, || format!("the operator's request {} {outcome} at n{}", request(), from.0));
    }

    fn ask_leader(&mut self, leader: HostId, first: Goal, second: Option<Goal>) {
        let (ledger, state) = (self.run_judge.judge().ledger(), &self.hosts[leader]);
        let log = state.marks.view().log;
        let mut uncommitted = ledger.voter_records().iter().filter(|record| !ledger.is_committed(record));
        let is_changing = uncommitted.any(|record| log.at(record.offset) == Some(record.batch));
        let (records, is_joint) =
            (ledger.voter_records().len(), self.foreign_nodes.has_feature(leader, Feature::JointChanges));
        let is_paused = state.is_paused;
        let Some(node) = self.hosts[leader].foreign_mut().filter(|node| node.unsent.is_empty() && !is_paused) else {
            return;
        };
        let present = nodes(&node.members[0]);
        if !is_changing && let Some(change) = self.draw_member_change(first, &present) {
            return self.ask_for_member(leader, change);
        }
        let voters = match with_goals(&present, [first].into_iter().chain(second)) {
            _ if is_changing => with_goals(&present, second),
            both if is_joint && !both.is_empty() => both,
            _ => with_goals(&present, [first]),
        };
        if voters == present || voters.is_empty() {
            return;
        }
        self.recorder
            .fault(self.now, None, || format!("the operator asks n{} for the voters {}", leader.0, names(&voters)));
        let Some(operator) = &mut self.operator else { return };
        operator.calls += 1;
        let call = operator.calls;
        self.request_of_core(leader, OwnRequest::Change { voters, records, call });
    }

    fn ask_for_member(&mut self, leader: HostId, change: MemberChange) {
        self.recorder.fault(self.now, None, || format!("the operator asks n{} to {change}", leader.0));
        let Some(operator) = &mut self.operator else { return };
        operator.calls += 1;
        let call = operator.calls;
        operator.joins.on_call(call);
        self.request_of_core(leader, OwnRequest::Member { change, call });
    }
}

/// The voters after these goals, ascending.
fn with_goals(voters: &[usize], goals: impl IntoIterator<Item = Goal>) -> Vec<usize> {
    let mut voters = voters.to_vec();
    for goal in goals {
        voters.retain(|voter| !matches!(goal, Goal::Add(node) | Goal::Remove(node) if node.index() == *voter));
        voters.extend(if let Goal::Add(node) = goal { Some(node.index()) } else { None });
    }
    voters.sort();
    voters
}

fn names(voters: &[usize]) -> String {
    Vec::from_iter(voters.iter().map(|voter| format!("n{voter}"))).join(", ")
}
