//! Turns the fixed times and ids of a shrunk scenario into steps that wait for leaders, and name nodes by their roles.
//!
//! With another seed, other nodes win the elections, and at other times.
//!
//! A kept file may waive `until`, because its conditions only aim the faults.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::campaign::shrinker::simplifications::{ids, targets_of};
use crate::raft::{Note, RoleKind};
use crate::scenario::script::{Condition, LeaderIs, Step, Target, Trigger};
use crate::trace::{Event, EventKind, Place};

/// The time and the winner of each election of a run.
pub(super) fn elections(trace: &[Event]) -> Vec<(Duration, u32)> {
    let election = |event: &Event| match (&event.kind, event.place) {
        (EventKind::Note(Note::Became { role: RoleKind::Leader, .. }), Place::Node(node)) => {
            Some((Duration::from_nanos(event.at.0), node))
        }
        _ => None,
    };
    trace.iter().filter_map(election).collect()
}

/// Each step keeps its distance from the step or the election before it. `None` if a step has no fixed time.
pub(super) fn by_roles(steps: &[Step], voters: u32, elections: &[(Duration, u32)]) -> Option<Vec<Step>> {
    let (mut relative, mut names) = (Vec::new(), BTreeMap::<u32, String>::new());
    let (mut before, mut leaders) = (Duration::ZERO, Vec::new());
    let mut actions = Vec::from_iter(steps.iter().flat_map(|step| step.actions.clone()));
    let used = Vec::from_iter(actions.iter_mut().flat_map(targets_of).flat_map(|target| ids(target)));
    for step in steps {
        let at = step.trigger.at?;
        if let Some(&(elected, leader)) = elections.iter().rfind(|(elected, _)| before < *elected && *elected <= at) {
            let former = leaders.last().filter(|former| **former != leader).map(|id| Target::Name(names[id].clone()));
            let leads = former.map_or(LeaderIs::One(Target::Leader), LeaderIs::Not);
            leaders.push(leader);
            let mut roles = vec![(leader, format!("leader_{}", leaders.len()), Target::Leader)];
            let followers =
                (0..voters).filter(|id| *id != leader && used.contains(id) && !names.contains_key(id)).zip(1..);
            roles.extend(
                followers.map(|(id, nth)| (id, format!("follower_{nth}"), Target::Any(Box::new(Target::Followers)))),
            );
            names.extend(roles.iter().map(|(id, name, _)| (*id, name.clone())));
            let when = Some(Condition { leader: Some(leads), ..Condition::default() });
            let bind = roles.into_iter().map(|(_, name, target)| (name, target)).collect();
            relative.push(Step {
                trigger: Trigger { after: None, at: None, when },
                bind,
                actions: Vec::new(),
                leader_of: None,
            });
            before = elected;
        }
        let after = Some(Duration::from_millis(at.saturating_sub(before).as_millis() as u64));
        let mut step = Step { trigger: Trigger { after, at: None, when: None }, ..step.clone() };
        step.actions.iter_mut().flat_map(targets_of).for_each(|target| rename(target, &names));
        relative.push(step);
        before = at;
    }
    Some(relative)
}

fn rename(target: &mut Target, names: &BTreeMap<u32, String>) {
    match target {
        Target::Id(id) if names.contains_key(id) => *target = Target::Name(names[id].clone()),
        Target::List(targets) => targets.iter_mut().for_each(|target| rename(target, names)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    fn steps(text: &str) -> Vec<Step> {
        let text = format!(r#"{{ "about": "Steps.", "version": 1, "voters": 2, "steps": [{text}] }}"#);
        Scenario::parse("steps.json", &text, &[]).unwrap_or_else(|error| panic!("{error}")).plan(1, "").steps
    }

    #[test]
    fn a_step_follows_the_last_election_before_it() {
        let fixed = steps(r#"{ "at": "3s", "do": { "cut": [[1, 0]] } }, { "at": "9s", "do": { "kill": 0 } }"#);
        let elections = [(1, 1), (8, 0)].map(|(at, node)| (Duration::from_secs(at), node));
        let expected = steps(
            r#"{ "when": { "leader": "leader" }, "let": { "leader_1": "leader", "follower_1": { "any": "followers" } } },
               { "after": "2s", "do": { "cut": [["leader_1", "follower_1"]] } },
               { "when": { "leader": { "not": "leader_1" } }, "let": { "leader_2": "leader" } },
               { "after": "1s", "do": { "kill": "leader_2" } }"#,
        );
        assert_eq!(by_roles(&fixed, 2, &elections), Some(expected));
    }
}
