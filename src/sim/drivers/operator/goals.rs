//! The goals of the operator: those of steps, random ones, and the dead keys that are left after the faults.
//!
//! A *dead key* is a voter whose node has another directory. After the faults the operator replaces those that no node replaces
//! by itself.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

use crate::check::event::{ObservedEvent, Unfinished};
use crate::ids::ReplicaKey;
use crate::outcome::missed::{MissCause, MissedStep};
use crate::prng::Prng;
use crate::protocol::errors;
use crate::scenario::script::{Action, Target};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::decide::Decider;
use crate::sim::drivers::operator::joins::Joins;
use crate::sim::drivers::operator::{Goal, Operator, Wish};
use crate::sim::scheduled::Timer;
use crate::time::Instant;
use crate::trace::event::Act;

impl Operator {
    pub(crate) fn new(host: HostId, decider: &Decider, server_draws: Rc<RefCell<Prng>>) -> Operator {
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
            server_draws,
            server_error: None,
            progressed_at: Instant::ZERO,
            dropped_goals: Vec::new(),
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

    /// The step that gives the operator this goal.
    pub(crate) fn step(self, refused: Option<i16>) -> Action {
        match self {
            Goal::Add(node) => Action::AddVoter { nodes: Target::Id(node.0), refused },
            Goal::Remove(node) => Action::RemoveVoter { nodes: Target::Id(node.0), refused },
            Goal::Admit(_) => unreachable!("only the end of the faults gives this goal"),
            Goal::Upgrade => Action::UpgradeQuorum { refused },
        }
    }
}

impl Operator {
    /// The goal on which the operator works.
    pub(crate) fn first_goal(&self) -> Option<Goal> {
        Some(self.wishes.front()?.goal)
    }

    /// Whether one of the operator's goals is the removal of this node.
    pub(crate) fn is_to_remove(&self, node: HostId) -> bool {
        self.wishes.iter().any(|wish| matches!(wish.goal, Goal::Remove(removed) if removed == node))
    }

    /// Gives the operator a goal, behind its others. With `refusal` it is a mistake, which is sent whatever the budget says, and must
    /// get this error. Any unknown outcome counts as REQUEST_TIMED_OUT, so with that error the request is sent only once.
    pub(crate) fn add_goal(&mut self, cluster: &mut Cluster<'_>, goal: Goal, refusal: Option<i16>) {
        self.wishes.push_back(Wish { goal, refusal, last_error: None, step: None });
        if self.wishes.len() == 1 && self.call.is_none() {
            self.next_node = None;
            self.wake_after(cluster, |_| Duration::ZERO);
        }
        cluster.note(|| goal.remark("wants to"));
    }

    /// The same for the goal of a step.
    pub(crate) fn add_goal_of_step(
        &mut self,
        cluster: &mut Cluster<'_>,
        step: usize,
        goal: Goal,
        refusal: Option<i16>,
    ) {
        self.add_goal(cluster, goal, refusal);
        self.wishes.back_mut().expect("invariant: the goal was just added").step = Some(step);
    }

    /// Gives up the first goal. If a step has given it, that step has missed.
    pub(super) fn drop_goal(&mut self, cluster: &mut Cluster<'_>, cause: MissCause, why: String) {
        cluster.note(|| Act::remark([], &why));
        let step = self.wishes.front().and_then(|wish| wish.step);
        self.dropped_goals.extend(step.map(|step| MissedStep { step, cause, why }));
        self.end_wish(cluster, 0);
    }

    /// Adds a random goal if one is due. The second goal is the last one that waits.
    pub(super) fn draw_goal(&mut self, cluster: &mut Cluster<'_>) {
        let (now, is_over) = (cluster.now(), cluster.is_healed());
        let Some(pause) = cluster.plan().operator.as_ref().map(|keys| keys.pause) else { return };
        if self.next_goal_at > Some(now) {
            return;
        }
        let pause = self.goals.pause(pause.as_nanos() as u64 / 8 + 1, pause.as_nanos() as u64 * 15 / 8);
        let is_first = self.next_goal_at.replace(now + Duration::from_nanos(pause)).is_none();
        let (waiting, first) = (self.wishes.len(), self.wishes.front().map(|wish| wish.goal.node()));
        if is_over || is_first || waiting > 1 || first == Some(None) {
            return self.wake_for_goal(cluster);
        }
        let mut last = first;
        // Two goals at once make a joint change, or tempt a leader to make two changes at a time.
        for _ in 0..if cluster.membership().changes_members() && waiting == 0 { 2 } else { 1 } {
            if let Some(goal) = self.random_goal(cluster).filter(|goal| last != Some(goal.node())) {
                cluster.record_step(goal.step(None));
                self.add_goal(cluster, goal, None);
                last = Some(goal.node());
            }
        }
        self.wake_for_goal(cluster);
    }

    fn wake_for_goal(&mut self, cluster: &mut Cluster<'_>) {
        if let Some(at) = self.next_goal_at.filter(|_| !cluster.is_healed()) {
            cluster.set_timer(at, Timer::Operator);
        }
    }

    /// Small quorums grow more often than they shrink, and a third of the removals hit the leader.
    fn random_goal(&mut self, cluster: &Cluster<'_>) -> Option<Goal> {
        if cluster.cores().evidence.is_of_server() {
            return self.random_change_of_members(cluster).filter(|_| self.first_goal().is_none());
        }
        let (leader, is_dynamic) =
            (cluster.hosts().leader(), cluster.membership().is_dynamic() || cluster.membership().changes_members());
        let dead: Vec<HostId> = keys_to_replace(cluster).map(|key| HostId(key.id.0)).collect();
        let (voters, observers) = (cluster.roster().voters(), cluster.roster().observers().collect::<Vec<_>>());
        let draws = &mut self.goals;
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

    /// After the faults, gives the operator the next of these keys.
    pub(crate) fn replace_dead_keys(&mut self, cluster: &mut Cluster<'_>) {
        if !self.wishes.is_empty() || cluster.plan().quorum.auto_join {
            return;
        }
        let is_settled =
            |key: &ReplicaKey| cluster.hosts()[HostId(key.id.0)].view().is_some_and(|view| !view.is_unsure);
        let left = keys_to_replace(cluster).find(is_settled);
        left.into_iter().for_each(|key| self.add_goal(cluster, Goal::Add(HostId(key.id.0)), None));
    }

    /// Whether the voters stay as they are: no goal, request, dead key or old address is left, and all nodes that join by themselves vote.
    pub(crate) fn voters_are_settled(&self, cluster: &Cluster<'_>) -> bool {
        let joins = cluster.plan().quorum.auto_join && cluster.membership().is_dynamic();
        // A removed leader must resign first.
        let is_led_by_voter = cluster.hosts().leader().is_none_or(|leader| cluster.roster().is_voter(leader));
        let all_vote = is_led_by_voter && (!joins || cluster.roster().observers().next().is_none());
        let is_joint = cluster.monitor().ledger().committed_voter_record().is_some_and(|it| it.joint.is_some());
        self.wishes.is_empty()
            && all_vote
            && !is_joint
            && addresses_are_recorded(cluster)
            && dead_keys(cluster).next().is_none()
            && cluster.open_changes().is_empty()
            && self.asked_change().is_none()
    }

    /// Shows the judge the changes that are still missing at the end of the run.
    pub(crate) fn show_unfinished_changes(&mut self, cluster: &mut Cluster<'_>) {
        let goal = self
            .wishes
            .front()
            .map(|wish| (wish.goal.to_string(), wish.last_error.map_or("none".into(), errors::describe)));
        let keys = cluster.roster().nodes().map(|node| cluster.hosts()[node].key()).collect();
        let unfinished = Unfinished { goal, keys, auto_join: cluster.plan().quorum.auto_join };
        cluster.show(Some(HostId(0)), ObservedEvent::OperatorEnded(&unfinished));
    }
}

fn dead_keys(cluster: &Cluster<'_>) -> impl Iterator<Item = ReplicaKey> {
    cluster.membership().committed.iter().copied().filter(|&key| !key.admits(cluster.hosts().present_key(key)))
}

/// The dead keys but those that a node has given up, and must replace by itself (R24).
fn keys_to_replace(cluster: &Cluster<'_>) -> impl Iterator<Item = ReplicaKey> {
    dead_keys(cluster).filter(|key| !cluster.hosts()[HostId(key.id.0)].identity.given_up.contains(key))
}

/// Whether the committed voter record has the present address of every voter.
fn addresses_are_recorded(cluster: &Cluster<'_>) -> bool {
    let voters = cluster.monitor().ledger().committed_voters();
    voters.iter().flat_map(|voters| voters.iter()).all(|voter| {
        let present = &cluster.hosts()[HostId(voter.key.id.0)].addresses.listens_at;
        voter.endpoints.iter().all(|recorded| recorded.endpoint.host == *present)
    })
}

/// When a client last had a successful operation, or the operator last reached a goal.
pub(crate) fn last_progress(cluster: &Cluster<'_>, operator: Option<&Operator>) -> Instant {
    cluster.monitor().history().answered_at.max(operator.map_or(Instant::ZERO, |operator| operator.progressed_at))
}

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::cluster::faults::enacted::TimedAction;
    use crate::sim::world::World;
    use crate::trace::EventKind;
    use crate::trace::recorder::Trace;

    /// A run of a dynamic quorum with these further keys, which must pass, and the lines about its operator.
    fn run(keys: &str) -> (Vec<TimedAction>, Vec<String>) {
        let text = format!(r#"{{ "about": "Changes.", "version": 1, "quorum": "dynamic", "duration": "8s", {keys} }}"#);
        let plan = Scenario::parse("changes.json", &text, &[]).unwrap_or_else(|error| panic!("{error}")).plan(1, "");
        let mut world = World::of(&plan, Trace::Recorded, crate::sim::adapter_protocol::ForeignNodes::none());
        world.begin();
        while world.step(None) {}
        let (actions, finished) = (world.cluster.faults().enacted.actions().to_vec(), world.finish());
        assert_eq!(finished.outcome.verdict, Verdict::Passed);
        let lines = finished.outcome.trace.iter().filter_map(|event| match &event.kind {
            EventKind::Fault(act) => act.to_string().strip_prefix("the operator").map(str::to_owned),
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
