//! The requests of the operator to a core with the feature `members`.
//!
//! The operator names the new voters to the leader, again and again until the judge knows the change to be committed. While the
//! leader has a change that is not committed, the operator asks for its next goal instead, which that leader must refuse.

use crate::check::event::ObservedEvent;
use crate::check::kinds::voters::nodes;
use crate::outcome::missed::MissCause;
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::own_requests::{DEFINITE, MemberChange, OwnRequest};
use crate::sim::cluster::Cluster;
use crate::sim::drivers::operator::calls::pause_between_calls;
use crate::sim::drivers::operator::{Goal, Operator};
use crate::trace::event::Act;

impl Operator {
    /// Ends the first goal, or sends a request.
    pub(super) fn change_members(&mut self, cluster: &mut Cluster<'_>) {
        let wishes = &self.wishes;
        let Some(first) = wishes.front().map(|wish| wish.goal) else { return };
        let second = wishes.get(1).map(|wish| wish.goal).filter(|second| second.node() != first.node());
        let committed = match cluster.monitor().ledger().committed_voter_record() {
            Some(record) => nodes(&record.majorities()[0]),
            None => cluster.roster().voters().iter().map(|voter| voter.index()).collect(),
        };
        match with_goals(&committed, [first]) {
            wanted if wanted == committed && !self.needs_member_change(cluster, first) => {
                cluster.note(|| first.remark("has reached its goal to"));
                self.end_wish(cluster, 0);
            }
            wanted if wanted.is_empty() => {
                self.drop_goal(
                    cluster,
                    MissCause::StateOfRun,
                    format!("the operator does not {first}, the last voter"),
                );
            }
            _ => {
                cluster.hosts().leader().into_iter().for_each(|leader| self.ask_leader(cluster, leader, first, second));
                self.wake_after(cluster, pause_between_calls);
            }
        }
    }

    /// Handles a core's answer to the call of this number. When it asked for these voters, the judge knew so many voter records.
    pub(crate) fn on_voters_answered(
        &mut self,
        cluster: &mut Cluster<'_>,
        from: HostId,
        (voters, records): (&[usize], usize),
        call: u64,
        error: Option<u32>,
    ) {
        self.record_outcome(cluster, from, error, || format!("for the voters {}", names(voters)));
        // A later request may ask for the same voters.
        if error.is_none_or(|code| call == self.calls && DEFINITE.contains(&code)) {
            cluster.show(Some(from), ObservedEvent::MembersAnswered { voters, records, refusal: error });
        }
    }

    pub(super) fn record_outcome(
        &mut self,
        cluster: &mut Cluster<'_>,
        from: HostId,
        error: Option<u32>,
        request: impl FnOnce() -> String,
    ) {
        let outcome = error.map_or("succeeds".to_owned(), |code| format!("ends with error {code}"));
        cluster
            .note(|| Act::remark([from.0], format!("the operator's request {} {outcome} at n{}", request(), from.0)));
    }

    fn ask_leader(&mut self, cluster: &mut Cluster<'_>, leader: HostId, first: Goal, second: Option<Goal>) {
        let (ledger, state) = (cluster.monitor().ledger(), &cluster.hosts()[leader]);
        let log = state.marks.view().log;
        let mut uncommitted = ledger.voter_records().iter().filter(|record| !ledger.is_committed(record));
        let is_changing = uncommitted.any(|record| log.at(record.offset) == Some(record.batch));
        let (records, is_joint) =
            (ledger.voter_records().len(), cluster.cores().has_feature(leader, Feature::JointChanges));
        let is_paused = state.is_paused;
        let Some(node) = state.foreign().filter(|node| node.own_requests.unsent.is_empty() && !is_paused) else {
            return;
        };
        let present = nodes(&node.voters.members[0]);
        if !is_changing && let Some(change) = self.draw_member_change(cluster, first, &present) {
            return self.ask_for_member(cluster, leader, change);
        }
        let voters = match with_goals(&present, [first].into_iter().chain(second)) {
            _ if is_changing => with_goals(&present, second),
            both if is_joint && !both.is_empty() => both,
            _ => with_goals(&present, [first]),
        };
        if voters == present || voters.is_empty() {
            return;
        }
        cluster.note(|| {
            Act::remark([leader.0], format!("the operator asks n{} for the voters {}", leader.0, names(&voters)))
        });
        self.calls += 1;
        let call = self.calls;
        cluster.request_of_core(leader, OwnRequest::Change { voters, records, call });
    }

    fn ask_for_member(&mut self, cluster: &mut Cluster<'_>, leader: HostId, change: MemberChange) {
        cluster.note(|| Act::remark([leader.0], format!("the operator asks n{} to {change}", leader.0)));
        self.calls += 1;
        let call = self.calls;
        self.joins.on_call(call);
        cluster.request_of_core(leader, OwnRequest::Member { change, call });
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
