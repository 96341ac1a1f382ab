//! The goals of the operator: those of steps, random ones, and the dead keys that are left after the faults.
//!
//! A *dead key* is a voter whose node has another directory. After the faults the operator replaces those that no node replaces
//! by itself.

use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;

use crate::check::event::{ObservedEvent, Unfinished};
use crate::ids::ReplicaKey;
use crate::protocol::errors;
use crate::sim::HostId;
use crate::sim::decide::Decider;
use crate::sim::drivers::operator::joins::Joins;
use crate::sim::drivers::operator::{Goal, Operator, Wish};
use crate::sim::world::World;

impl Operator {
    pub(crate) fn new(host: HostId, decider: &Decider) -> Operator {
        Operator {
            host,
            wishes: VecDeque::new(),
            call: None,
            calls: 0,
            next_node: None,
            described: None,
            due: None,
            next_goal_at: None,
            goals: decider.stream("goals"),
            slips: decider.stream("slips"),
            receivers: decider.stream("operator"),
            joins: Joins::default(),
        }
    }
}

impl Goal {
    pub(super) fn node(self) -> Option<HostId> {
        match self {
            Goal::Add(node) | Goal::Remove(node) | Goal::Admit(node) => Some(node),
            Goal::Upgrade => None,
        }
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Goal::Add(node) => write!(f, "add n{}", node.0),
            Goal::Remove(node) => write!(f, "remove n{}", node.0),
            Goal::Admit(node) => write!(f, "add n{} as an observer", node.0),
            Goal::Upgrade => f.write_str("upgrade the quorum"),
        }
    }
}

impl World<'_> {
    pub(crate) fn is_operator(&self, host: HostId) -> bool {
        self.operator.as_ref().is_some_and(|operator| operator.host == host)
    }

    /// The goal on which the operator works.
    pub(crate) fn first_goal(&self) -> Option<Goal> {
        Some(self.operator.as_ref()?.wishes.front()?.goal)
    }

    /// Whether one of the operator's goals is the removal of this node.
    pub(crate) fn is_to_be_removed(&self, node: HostId) -> bool {
        let mut wishes = self.operator.iter().flat_map(|operator| &operator.wishes);
        wishes.any(|wish| matches!(wish.goal, Goal::Remove(removed) if removed == node))
    }

    /// Gives the operator a goal, behind its others. With `refusal` it is a mistake, which is sent whatever the budget says, and must
    /// get this error. Any unknown outcome counts as REQUEST_TIMED_OUT, so with that error the request is sent only once.
    pub(crate) fn operator_wants(&mut self, goal: Goal, refusal: Option<i16>) {
        let Some(operator) = &mut self.operator else { return };
        operator.wishes.push_back(Wish { goal, refusal, last_error: None });
        if operator.wishes.len() == 1 && operator.call.is_none() {
            operator.next_node = None;
            self.wake_operator(self.now);
        }
        self.recorder.fault(self.now, None, || format!("the operator wants to {goal}"));
    }

    /// Adds a random goal if one is due. The second goal is the last one that waits.
    pub(super) fn draw_goal(&mut self) {
        let (now, is_over) = (self.now, self.ending.settle.has_begun());
        let Some(pause) = self.plan.operator.as_ref().map(|keys| keys.pause) else { return };
        let Some(operator) = self.operator.as_mut().filter(|operator| operator.next_goal_at <= Some(now)) else {
            return;
        };
        let pause = operator.goals.pause(pause.as_nanos() as u64 / 8 + 1, pause.as_nanos() as u64 * 15 / 8);
        let is_first = operator.next_goal_at.replace(now + Duration::from_nanos(pause)).is_none();
        let (waiting, first) = (operator.wishes.len(), operator.wishes.front().map(|wish| wish.goal.node()));
        if is_over || is_first || waiting > 1 || first == Some(None) {
            return self.wake_for_goal();
        }
        let mut last = first;
        // Two goals at once make a joint change, or tempt a leader to make two changes at a time.
        for _ in 0..if self.membership.changes_members() && waiting == 0 { 2 } else { 1 } {
            if let Some(goal) = self.random_goal().filter(|goal| last != Some(goal.node())) {
                self.give_goal(goal, None);
                last = Some(goal.node());
            }
        }
        self.wake_for_goal();
    }

    fn wake_for_goal(&mut self) {
        let at = self.operator.as_ref().and_then(|operator| operator.next_goal_at);
        at.filter(|_| !self.ending.settle.has_begun()).into_iter().for_each(|at| self.schedule_operator(at));
    }

    /// Small quorums grow more often than they shrink, and a third of the removals hit the leader.
    fn random_goal(&mut self) -> Option<Goal> {
        if self.servers.is_some() {
            return self.random_change_of_members().filter(|_| self.first_goal().is_none());
        }
        let (leader, is_dynamic) =
            (self.hosts.leader(), self.membership.is_dynamic() || self.membership.changes_members());
        let dead: Vec<HostId> = self.keys_to_replace().map(|key| HostId(key.id.0)).collect();
        let (voters, observers) = (self.roster.voters(), self.roster.observers().collect::<Vec<_>>());
        let draws = &mut self.operator.as_mut()?.goals;
        if !is_dynamic {
            return draws.chance(1, 2).then_some(Goal::Upgrade);
        }
        if !dead.is_empty() && draws.chance(2, 3) {
            return Some(Goal::Add(dead[draws.index(dead.len())]));
        }
        let grows = voters.len() <= 1 || draws.chance(if voters.len() == 2 { 4 } else { 3 }, 6);
        match leader {
            _ if grows && !observers.is_empty() => Some(Goal::Add(observers[draws.index(observers.len())])),
            _ if voters.len() <= 1 => None,
            Some(leader) if draws.chance(1, 3) => Some(Goal::Remove(leader)),
            _ => Some(Goal::Remove(voters[draws.index(voters.len())])),
        }
    }

    fn dead_keys(&self) -> impl Iterator<Item = ReplicaKey> {
        self.membership.committed.iter().copied().filter(|&key| !key.admits(self.hosts.present_key(key)))
    }

    /// The dead keys but those that a node has given up, and must replace by itself (R24).
    fn keys_to_replace(&self) -> impl Iterator<Item = ReplicaKey> {
        self.dead_keys().filter(|key| !self.hosts[HostId(key.id.0)].identity.given_up.contains(key))
    }

    /// After the faults, gives the operator the next of these keys.
    pub(crate) fn replace_dead_keys(&mut self) {
        if self.operator.as_ref().is_none_or(|operator| !operator.wishes.is_empty()) || self.plan.quorum.auto_join {
            return;
        }
        let is_settled = |key: &ReplicaKey| self.hosts[HostId(key.id.0)].view().is_some_and(|view| !view.is_unsure);
        let left = self.keys_to_replace().find(is_settled);
        left.into_iter().for_each(|key| self.operator_wants(Goal::Add(HostId(key.id.0)), None));
    }

    /// Whether the voters stay as they are: no goal, request, dead key or old address is left, and all nodes that join by themselves vote.
    pub(crate) fn voters_are_settled(&self) -> bool {
        let Some(operator) = &self.operator else { return true };
        let joins = self.plan.quorum.auto_join && self.membership.is_dynamic();
        // A removed leader must resign first.
        let is_led_by_voter = self.hosts.leader().is_none_or(|leader| self.roster.is_voter(leader));
        let all_vote = is_led_by_voter && (!joins || self.roster.observers().next().is_none());
        let is_joint = self.run_judge.judge().ledger().committed_voter_record().is_some_and(|it| it.joint.is_some());
        operator.wishes.is_empty()
            && all_vote
            && !is_joint
            && self.addresses_are_recorded()
            && self.dead_keys().next().is_none()
            && self.open_changes().is_empty()
    }

    /// Shows the judge the changes that are still missing at the end of the run.
    pub(crate) fn show_unfinished_changes(&mut self) {
        let Some(operator) = &self.operator else { return };
        let goal = operator
            .wishes
            .front()
            .map(|wish| (wish.goal.to_string(), wish.last_error.map_or("none".into(), errors::describe)));
        let keys = self.roster.nodes().map(|node| self.hosts[node].key()).collect();
        let unfinished = Unfinished { goal, keys, auto_join: self.plan.quorum.auto_join };
        self.run_judge.show(&self.hosts, self.now, Some(HostId(0)), ObservedEvent::OperatorEnded(&unfinished));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::faults::enacted::TimedAction;
    use crate::sim::monitor::recorder::Trace;
    use crate::trace::EventKind;

    /// A run of a dynamic quorum with these further keys, which must pass, and the lines about its operator.
    fn run(keys: &str) -> (Vec<TimedAction>, Vec<String>) {
        let text = format!(r#"{{ "about": "Changes.", "version": 1, "quorum": "dynamic", "duration": "8s", {keys} }}"#);
        let plan = Scenario::parse("changes.json", &text, &[]).unwrap_or_else(|error| panic!("{error}")).plan(1, "");
        let mut world = World::of(&plan, Trace::Recorded, crate::sim::foreign::ForeignNodes::none());
        world.begin();
        while world.step(None) {}
        let (actions, finished) = (world.faults.enacted.actions().to_vec(), world.finish());
        assert_eq!(finished.outcome.verdict, Verdict::Passed);
        let lines = finished.outcome.trace.iter().filter_map(|event| match &event.kind {
            EventKind::Fault { what, .. } => what.strip_prefix("the operator").map(str::to_owned),
            _ => None,
        });
        (actions, lines.collect())
    }

    #[test]
    fn random_goals_are_recorded_as_steps() {
        let (actions, lines) =
            run(r#""voters": 3, "observers": 1, "workload": [{ "clients": 1, "kind": "operator", "rate": "1/s" }]"#);
        let steps = actions.iter().filter(|(_, action)| action.is_request()).count();
        assert!(steps > 2, "{lines:?}");
        assert_eq!(steps, lines.iter().filter(|line| line.starts_with(" wants to")).count());
    }

    #[test]
    fn a_dead_key_is_replaced_after_the_faults() {
        let (_, lines) = run(r#""voters": 3, "steps": [{ "at": "4s", "do": { "wipe": 1 } }]"#);
        let succeeded: Vec<_> = lines.iter().filter_map(|line| Some(line.split_once(" succeeds")?.0)).collect();
        assert_eq!(succeeded, ["'s request to remove the dead key of n1", "'s request to add n1"]);
    }

    #[test]
    fn a_change_with_an_unknown_outcome_is_repeated_at_the_next_leader() {
        let (_, lines) = run(
            r#""voters": 3, "steps": [{ "at": "3s", "let": { "old": "leader" }, "do": [{ "isolate": "old" }, { "remove_voter": "old" }] }]"#,
        );
        assert!(lines.iter().filter(|line| line.starts_with(" asks")).count() > 1, "{lines:?}");
        assert!(lines.last().is_some_and(|line| line.contains("succeeds")), "{lines:?}");
    }

    #[test]
    fn the_last_voter_stays() {
        let (_, lines) = run(r#""voters": 1, "observers": 1, "steps": [{ "at": "3s", "do": { "remove_voter": 0 } }]"#);
        assert_eq!(lines[1..], [" does not remove n0: too few sound voters would remain"]);
    }

    /// That follower has the leader's endpoint only from the voters.
    #[test]
    fn a_restarted_follower_acknowledges_the_removal_of_its_leader() {
        let (_, lines) = run(r#""voters": 2, "steps": [
            { "at": "4s", "do": { "kill": "followers", "lasting": "10ms" } }, { "after": "1s", "do": { "remove_voter": "leader" } }]"#);
        assert!(lines[2].contains("succeeds"), "{lines:?}");
    }
}
