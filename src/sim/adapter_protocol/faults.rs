//! Which faults another core gets.
//!
//! A fault that never happens proves nothing, and a scenario that waits for its effect would blame the core. So a random fault that
//! does not fit the core is taken out of the plan, and a scenario with such a step is refused.

use crate::check::Evidence;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::fault::Source;
use crate::scenario::regions::Members;
use crate::scenario::script::{Action, Moment, Target};
use crate::sim::adapter_protocol::messages::{Format, Hello};
use crate::sim::roster::Roster;

impl Hello {
    /// Whether the core lists this kind of fault.
    pub(super) fn lists(&self, kind: Fault) -> bool {
        self.faults.contains(&kind)
    }
}

/// Why a kind of fault has no effect on another core without features, even if the core lists it.
pub(crate) fn without_effect(kind: Fault) -> Option<&'static str> {
    match kind {
        Fault::Offset | Fault::Jump => Some("it sees no wall clock"),
        Fault::DiskFull => Some("its writes never fail"),
        Fault::Rot => Some("its files have no recovery point of kraftbed's"),
        _ => None,
    }
}

/// The same for one core. After its greeting, a core lists the faults of disk space and wall clocks only with their features.
fn without_effect_on(hello: &Hello, kind: Fault) -> Option<&'static str> {
    without_effect(kind).filter(|_| kind == Fault::Rot || !hello.lists(kind))
}

/// Whether a core gets random faults of this kind.
pub(super) fn takes(hello: &Hello, kind: Fault) -> bool {
    hello.lists(kind) && without_effect_on(hello, kind).is_none() && (!kind.needs_datagrams() || takes_datagrams(hello))
}

/// Whether the messages of a core may travel one by one, outside the order of their connection.
pub(super) fn takes_datagrams(hello: &Hello) -> bool {
    let mut kinds = Fault::ALL.iter().copied().filter(|kind| kind.needs_datagrams());
    hello.wire == Format::Opaque && kinds.all(|kind| hello.lists(kind))
}

/// Why a core cannot play a plan because of its faults. `plays` says whether the core plays a node.
pub(super) fn refuse(hello: &Hello, shown: Evidence, plan: &Plan, plays: &dyn Fn(u32) -> bool) -> Option<String> {
    let name = &hello.name;
    let mut asked = Vec::new();
    plan.steps.iter().flat_map(|step| &step.actions).for_each(|action| asked_for(action, &mut asked));
    // A step may damage the files of any whole server, also of one that does not claim to notice it.
    asked.retain(|(kind, _)| *kind != Fault::Rot || !shown.is_of_server());
    for (kind, target) in asked {
        let fault = kind.name();
        let is_taken = match without_effect_on(hello, kind) {
            Some(why) if target.is_none_or(|target| may_name(target, plan, plan.steps.len(), plays)) => {
                return Some(format!("the scenario asks for the fault `{fault}`, which cannot affect {name}: {why}"));
            }
            // The step hits one of kraftbed's own nodes. The loss of its data concerns the other nodes too.
            Some(_) => !kind.is_durable() || hello.lists(kind),
            None => takes(hello, kind),
        };
        if !is_taken {
            return Some(format!("the scenario asks for the fault `{fault}`, which {name} cannot take"));
        }
    }
    let expects_change = plan.expect.leader_changes.is_some_and(|(least, _)| least > 0);
    let deposes = |kind: &Fault| match kind {
        Fault::Jump => false,
        Fault::FailedSync => true,
        _ => kind.row().source != Source::Ambient,
    };
    let (taken, left_out): (Vec<_>, Vec<_>) =
        plan.faults.keys().copied().filter(deposes).partition(|&kind| takes(hello, kind));
    let fault = left_out.first().filter(|_| expects_change && taken.is_empty() && plan.steps.is_empty())?.name();
    Some(format!("the scenario expects a change of leader from the fault `{fault}`, which {name} does not get"))
}

/// The faults of an action that not every core gets, each with the nodes that it hits if these matter.
fn asked_for<'p>(action: &'p Action, asked: &mut Vec<(Fault, Option<&'p Target>)>) {
    match action {
        Action::Crash(_) => asked.push((Fault::Power, None)),
        Action::Wipe(_) | Action::Reformat { .. } => asked.push((Fault::Wipe, None)),
        Action::Rot(nodes) => asked.push((Fault::Rot, Some(nodes))),
        Action::Resign(_) => asked.push((Fault::Resign, None)),
        Action::OneOf(actions) => actions.iter().for_each(|action| asked_for(action, asked)),
        Action::Timed { during: Some(Moment::Recovery), .. } => asked.push((Fault::KillInRecovery, None)),
        Action::Timed { action, .. } => asked_for(action, asked),
        Action::Impair { impairment, nodes } => {
            let kind = impairment.kind;
            asked.extend((kind == Fault::FailedSync || without_effect(kind).is_some()).then_some((kind, Some(nodes))));
        }
        Action::ImpairLinks { impairment, .. } => {
            asked.extend(impairment.kind.needs_datagrams().then_some((impairment.kind, None)));
        }
        _ => {}
    }
}

/// Whether a target may be one of the nodes for which `is_meant` holds. Names are followed through at most `depth` other names, because
/// a later step may define a name by itself.
fn may_name(target: &Target, plan: &Plan, depth: usize, is_meant: &dyn Fn(u32) -> bool) -> bool {
    let roster = Roster::initial(plan);
    match target {
        Target::Id(node) => is_meant(*node),
        Target::Leader | Target::Followers | Target::Voters => roster.voters().iter().any(|node| is_meant(node.0)),
        Target::Majority => roster.voters().iter().take(roster.majority()).any(|node| is_meant(node.0)),
        Target::Observers => roster.observers().any(|node| is_meant(node.0)),
        Target::All | Target::Rest => roster.nodes().any(|node| is_meant(node.0)),
        Target::List(targets) => targets.iter().any(|target| may_name(target, plan, depth, is_meant)),
        Target::Any(target) => may_name(target, plan, depth, is_meant),
        Target::RegionOf(_) => roster.nodes().any(|node| is_meant(node.0)),
        Target::Name(name) => {
            if let Some(region) = plan.regions.iter().find(|region| region.name == *name) {
                return plan.members_of(region, Members::Nodes).into_iter().any(is_meant);
            }
            let mut bound = plan.steps.iter().flat_map(|step| &step.bind).filter(|(known, _)| known == name);
            depth == 0 || bound.any(|(_, target)| may_name(target, plan, depth - 1, is_meant))
        }
        Target::Clients(_) => false,
    }
}
