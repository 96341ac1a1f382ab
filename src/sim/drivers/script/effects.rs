//! The effects that the actions of a step have on single nodes.

use crate::interpreter::orders::Timing;
use crate::scenario::Fault;
use crate::scenario::script::{Action, Moment, Target};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::cluster::faults::enacted::{of_crash, timed};
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::planned_crashes::{PlannedCrash, PlannedCrashes};
use crate::sim::hosts::{CrashMoment, PlannedRestart, State};

/// The effect of an action, if it has one at this time. The error is a sentence for the trace, which says why it has none.
pub(in crate::sim::drivers) type Choice = Result<Option<Effect>, String>;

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
    !cluster.plan().quorum.founders_ask || !cluster.monitor().ledger().committed().is_empty()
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
