//! The effects that the actions of a step have on single nodes and links.

use std::time::Duration;

use crate::outcome::missed::MissCause;
use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Moment, Target};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::cluster::faults::cuts::cut_in_words;
use crate::sim::cluster::faults::enacted::{of_crash, timed};
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::planned_crashes::{PlannedCrash, PlannedCrashes};
use crate::sim::hosts::{CrashMoment, Downtime, PlannedRestart, State};

/// The effect of an action, if it has one at this time. The error is a sentence for the trace, which says why it has none.
pub(in crate::sim::drivers) type Choice = Result<Option<Effect>, String>;

/// The moment for which a crash waits, and the time after which the node starts again.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::sim::drivers) struct Timing<'a> {
    pub during: Option<&'a Moment>,
    pub lasting: Option<Duration>,
}

/// The effect of an action on one node. A crash that must wait for its moment is planned instead.
pub(in crate::sim::drivers) fn on_node(
    cluster: &Cluster<'_>,
    operator: Option<&Operator>,
    planned: &mut PlannedCrashes,
    action: &Action,
    host: HostId,
    timing: Timing<'_>,
) -> Choice {
    let state = &cluster.hosts()[host];
    Ok(match *action {
        Action::Crash(_) => crash(cluster, planned, host, Fault::Power, timing),
        Action::Kill(_) => crash(cluster, planned, host, Fault::Kill, timing),
        Action::Restart(_) => Some(Effect::Restart { host }),
        Action::Wipe(_) => return wipe(cluster, operator, host, Effect::Wipe { host }),
        Action::Rot(_) => return rot(cluster, operator, host, timing.restart()),
        Action::Resign(_) => {
            (cluster.hosts().leader() == Some(host) && !state.is_paused).then_some(Effect::Resign { host })
        }
        Action::Shutdown { .. } if state.is_paused => return Err(format!("n{} does not stop: it is paused", host.0)),
        Action::Shutdown { within, .. } if state.is_started() => {
            Some(Effect::Shutdown { host, within, restart: timing.restart() })
        }
        // As after a second kill, this step decides when the node starts.
        Action::Shutdown { within, .. } => {
            let step = Some(timed(Action::Shutdown { target: Target::Id(host.0), within }, timing.lasting));
            Some(Effect::KeepDown { host, restart: timing.restart(), step })
        }
        Action::Pause { lasting, .. } if state.is_started() => Some(Effect::Pause { host, lasting }),
        Action::Pause { .. } => return Err(format!("n{} is not paused: it is down", host.0)),
        Action::Advertise { address, .. } => Some(Effect::Advertise { host, address }),
        _ => unreachable!("{action:?} does not act on single nodes"),
    })
}

/// This effect, which replaces the disk of a node, if the budget allows it.
pub(in crate::sim::drivers) fn wipe(
    cluster: &Cluster<'_>,
    operator: Option<&Operator>,
    host: HostId,
    effect: Effect,
) -> Choice {
    match Budget::of(cluster, operator).may_wipe(host) {
        true => Ok(Some(effect)),
        false => Err(format!("n{} keeps its disk: no more durable faults are allowed", host.0)),
    }
}

/// Moves a node to the first address of the node `to`, or to a new one.
pub(in crate::sim::drivers) fn move_node(cluster: &Cluster<'_>, host: HostId, to: Option<HostId>) -> Choice {
    match may_move(cluster) {
        false => Err(format!(
            "n{} keeps its address: the first voters ask each other at the addresses of their format",
            host.0
        )),
        true => Ok(Some(Effect::Move { host, to })),
    }
}

/// Whether nodes may get other addresses.
pub(in crate::sim::drivers) fn may_move(cluster: &Cluster<'_>) -> bool {
    !cluster.plan().quorum.founders_ask || !cluster.ledger().committed().is_empty()
}

/// Cuts the links between two groups. If a target is no node, there may be no link.
pub(in crate::sim::drivers) fn cut_between(cluster: &Cluster<'_>, kind: Fault, groups: [Vec<HostId>; 2]) -> Choice {
    let mut links: Vec<_> = match kind {
        Fault::CutOneWay => pairs(&groups).collect(),
        _ => pairs(&groups).flat_map(|(one, other)| [(one, other), (other, one)]).collect(),
    };
    // Clients have no links with each other.
    links.retain(|(from, to)| from.min(to).index() < cluster.hosts().len());
    match links.is_empty() {
        true => Err(format!("{}: there is no such link", cut_in_words(kind, &groups, cluster.hosts()))),
        false => Ok(Some(Effect::CutBetween { kind, groups, links })),
    }
}

/// Heals the links between two groups.
pub(in crate::sim::drivers) fn heal_links(
    cluster: &Cluster<'_>,
    groups: [Vec<HostId>; 2],
) -> Result<Effect, (MissCause, String)> {
    if pairs(&groups).any(|(one, other)| cluster.network().has_fault(one, other)) {
        return Ok(Effect::HealLinks { groups });
    }
    let (cause, why) = match pairs(&groups).next() {
        None => (MissCause::StateOfRun, "there is no such link"),
        Some(_) => (MissCause::GoalHolds, "no such link has a fault"),
    };
    let [these, those] = groups.map(|group| cluster.hosts().named(&group));
    Err((cause, format!("heal between {these} and {those}: {why}")))
}

/// Why the hosts of one group of a partition do not reach each other, if an earlier step is the cause.
pub(in crate::sim::drivers) fn earlier_cut_within(cluster: &Cluster<'_>, groups: &[Vec<HostId>]) -> Option<String> {
    let mut links =
        groups.iter().flat_map(|group| group.iter().flat_map(|&from| group.iter().map(move |&to| (from, to))));
    let (from, to) = links.find(|link| cluster.faults().cuts.is_cut_by_step(*link))?;
    let [one, other] = [from, to].map(|host| cluster.hosts().named(&[host]));
    Some(format!(
        "{one} and {other} are in one group, but an earlier cut between them stays; `connect_only` replaces earlier cuts"
    ))
}

/// Why an action has nothing to do on any of these nodes, although it may name nodes on which it does not act.
pub(in crate::sim::drivers) fn finds_none(
    cluster: &Cluster<'_>,
    action: &Action,
    hosts: &[HostId],
) -> Option<(MissCause, String)> {
    let runs = |host: &HostId| cluster.hosts()[*host].is_started() && !cluster.hosts()[*host].is_paused;
    let goes_on = |host: &HostId| runs(host) && cluster.hosts()[*host].downtime == Downtime::None;
    let (cause, why) = match action {
        Action::Restart(_) if hosts.iter().all(goes_on) => {
            (MissCause::GoalHolds, "`restart` finds no node that is down or paused")
        }
        Action::Kill(_) | Action::Shutdown { .. } if !hosts.iter().any(|host| cluster.hosts()[*host].is_started()) => {
            (MissCause::GoalHolds, "the step finds no running process")
        }
        Action::Crash(_) if hosts.iter().all(|host| matches!(cluster.hosts()[*host].state, State::Dark)) => {
            (MissCause::GoalHolds, "the step finds no machine with power")
        }
        Action::Resign(_) if !cluster.hosts().leader().is_some_and(|it| hosts.contains(&it) && runs(&it)) => {
            (MissCause::StateOfRun, "`resign` finds no running leader")
        }
        _ => return None,
    };
    (!hosts.is_empty()).then(|| (cause, format!("{why} among {}", cluster.hosts().named(hosts))))
}

/// Impairs the links between two groups.
pub(in crate::sim::drivers) fn impair_links(
    cluster: &Cluster<'_>,
    impairment: Impairment,
    number: u32,
    groups: [Vec<HostId>; 2],
) -> Choice {
    let links = Vec::from_iter(pairs(&groups).map(|(one, other)| (one.min(other), one.max(other))));
    if links.is_empty() {
        let [these, those] = groups.map(|group| cluster.hosts().named(&group));
        return Err(format!("{} between {these} and {those}: there is no such link", impairment.kind.name()));
    }
    Ok(Some(Effect::ImpairLinks { impairment, number, groups, links }))
}

impl Timing<'_> {
    fn restart(self) -> PlannedRestart {
        self.lasting.map_or(PlannedRestart::ByStep, PlannedRestart::After)
    }
}

/// The effect of a kill or a power loss, unless it must wait for its moment.
pub(in crate::sim::drivers) fn crash(
    cluster: &Cluster<'_>,
    planned: &mut PlannedCrashes,
    host: HostId,
    kind: Fault,
    timing: Timing<'_>,
) -> Option<Effect> {
    let (state, restart) = (&cluster.hosts()[host], timing.restart());
    // A power loss also takes what a killed process has left in the cache.
    let is_down = !state.is_started() && (kind != Fault::Power || matches!(state.state, State::Dark));
    match timing.during {
        None if is_down => {
            return Some(Effect::KeepDown { host, restart, step: Some(of_crash(kind, host, timing.lasting)) });
        }
        None => return Some(Effect::Crash { host, kind, restart }),
        Some(Moment::Recovery) => return Some(Effect::PlanCrashInRecovery { host, kind }),
        Some(Moment::File(moment)) => planned.plan_stop(cluster.now(), host, kind, moment.clone(), restart),
        Some(Moment::Sync) => planned.plan_in_sync(host, PlannedCrash { kind, moment: CrashMoment::AnySync, restart }),
    }
    None
}

fn rot(cluster: &Cluster<'_>, operator: Option<&Operator>, host: HostId, restart: PlannedRestart) -> Choice {
    if cluster.can_rot(host) && Budget::of(cluster, operator).may_rot(host) {
        let goes_on = restart == PlannedRestart::ByStep && cluster.may_rot_while_running(host);
        return Ok(Some(if goes_on { Effect::RotWhileRunning { host } } else { Effect::Rot { host, restart } }));
    }
    let why = match cluster.hosts()[host].is_started() {
        false => "it is down",
        true if !cluster.may_vote_later(host) => "it is no voter",
        true if cluster.cores().evidence.is_of_server() => "damaged nodes must stay a minority of fixed members",
        true => "no more durable faults are allowed, or no record was synced a second ago",
    };
    Err(format!("n{} keeps its data: {why}", host.0))
}

/// Each host of the first group with each other host of the second.
fn pairs([some, others]: &[Vec<HostId>; 2]) -> impl Iterator<Item = (HostId, HostId)> {
    some.iter().flat_map(move |&one| others.iter().map(move |&other| (one, other))).filter(|(one, other)| one != other)
}
