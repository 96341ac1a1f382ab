//! The one place in which a fault takes effect.
//!
//! A new [`Effect`] needs an arm in each of four functions: its kind, its event, what it does, and the step that repeats it.
//! If a step or the nemesis chooses the effect, it also needs its words in `timeline`.
//! The driver that chooses an effect also checks its preconditions, because the nemesis and the steps have different ones.

use std::sync::Arc;
use std::time::Duration;

use crate::interpreter::acts;
use crate::node::Input;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::moment::{FileMoment, Operation};
use crate::scenario::script::{Action, Advertised, Format, Moment, Target};
use crate::sim::HostId;
use crate::sim::adapter_protocol::disk_errors::WriteError;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::faults::cuts::places_of;
use crate::sim::cluster::faults::enacted::{
    dies_in_recovery, nodes, nodes_or_clients, of_clock, of_crash, of_cuts, timed,
};
use crate::sim::cluster::faults::held::Link;
use crate::sim::cluster::faults::rot::damage_in_words;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::hidden_damage::Harm;
use crate::sim::hosts::{Hosts, PauseCause, PlannedRestart};
use crate::sim::monitor::coverage::Situation;
use crate::time::Instant;
use crate::trace::event::{Act, BetweenOperations, Deed};

/// The part of the simulator that has chosen an effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Nemesis,
    Step,
    /// The cluster itself: a disk that fails, or a part of another effect.
    Machine,
    /// A phase after the faults, with its own event for the trace. Every run has these phases, so no step repeats their
    /// faults.
    LastPhase(Act),
    /// The same for the drill of a quiet cluster. No scenario asks for it, so it counts as a fault only if the run then fails.
    Drill(Act),
}

/// A fault with its victims, or a step's order to end one. Where there is a `kind` of crash, it is a kill or a power loss.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Ends a process at once.
    Crash { host: HostId, kind: Fault, restart: PlannedRestart },
    /// A crash between two file operations.
    Stop(Box<Stop>),
    /// The node's next recovery will crash before its first repair.
    PlanCrashInRecovery { host: HostId, kind: Fault },
    /// A kill, and another after so many repairs of the next recovery.
    KillTwice { host: HostId, repairs: u64 },
    /// The crash that one of these two has planned.
    CrashInRecovery { host: HostId, kind: Fault },
    /// The node is down already, and its scheduled start is cancelled. `step` is the action that has found it so.
    KeepDown { host: HostId, restart: PlannedRestart, step: Option<Action> },
    /// Starts a node that is down, or continues a paused one.
    Restart { host: HostId },
    /// Pauses a process for this time, or until a step continues it.
    Pause { host: HostId, lasting: Option<Duration> },
    /// The fault `task_stall` pauses a process that has no separate tasks.
    StallProcess { host: HostId, lasting: Duration },
    /// A graceful stop. The time until the next start counts from the end of the process.
    Shutdown { host: HostId, within: Duration, restart: PlannedRestart },
    /// Asks the leader to resign.
    Resign { host: HostId },

    /// Kills a node, and replaces its disk by an empty one.
    Wipe { host: HostId },
    /// A wipe, after which the disk is formatted in this way.
    Reformat { host: HostId, format: Format, controllers: Option<Vec<HostId>> },
    /// A wipe of a node that cannot heal, and has no backup.
    ReplaceDisk { host: HostId },
    /// A power loss, followed by `Corrupt` if synced bytes are left for that.
    Rot { host: HostId, restart: PlannedRestart },
    /// `Corrupt` without a power loss.
    RotWhileRunning { host: HostId },
    /// The disk has got this damage.
    Corrupt { host: HostId, harms: Vec<Harm> },
    /// A file of a whole server has got this damage.
    DamageFile { host: HostId, what: String },
    /// The data of the sync must be considered lost, and the node stops (R9).
    FailSync { host: HostId },
    /// A write finds no space, and the node stops.
    StopOnFullDisk { host: HostId },
    /// A core with the feature `disk_errors` gets an error for a background sync of this file, and may go on.
    SyncError { host: HostId, id: u64, file: String },
    /// Such a core has got this error for a write.
    WriteError { host: HostId, file: String, error: WriteError },

    /// Cuts these directions of links.
    Cut { kind: Fault, links: Vec<Link>, lasting: Option<Duration> },
    /// The links between two groups of hosts. A step may have several of these, and then one `CutLasts`.
    CutBetween { kind: Fault, groups: [Vec<HostId>; 2], links: Vec<Link> },
    /// All links that a step has cut stay so for this time, or until a step heals them.
    CutLasts { links: Vec<Link>, lasting: Option<Duration> },
    /// Replaces the cuts between nodes, so that only the hosts of one group reach each other.
    ConnectOnly { groups: Vec<Vec<HostId>>, lasting: Option<Duration> },
    /// Resets the connection with this place among those that stand.
    Reset { place: usize },
    /// Ends the cuts and impairments of these nodes, or of all.
    Heal { hosts: Option<Vec<HostId>> },
    /// Ends the cuts and impairments of the links between two groups of hosts.
    HealLinks { groups: [Vec<HostId>; 2] },
    /// Restarts a node at the first address of the node `to`, or at a new one.
    Move { host: HostId, to: Option<HostId> },
    /// The part of a move that concerns one node.
    ChangeAddress { host: HostId, address: Arc<str> },
    /// Restarts a node with this advertised address.
    Advertise { host: HostId, address: Advertised },

    /// The clock of this node has drifted from the start.
    Drift { host: HostId },
    /// An offset from the start, or a jump.
    MoveWallClock { host: HostId, kind: Fault, by_ms: i64 },
    /// A fault that lasts on these nodes.
    Impair { impairment: Impairment, hosts: Vec<HostId> },
    /// A whole server has paused one of its tasks, at this place in its code.
    PauseTask { host: HostId, lasting: Duration, place: String },
    /// The part of an impairment that concerns one node. `number` is that of [`Cluster::number_impairment`].
    ImpairNode { impairment: Impairment, number: u32, host: HostId },
    /// A fault that lasts on the links between two groups of hosts.
    ImpairLinks { impairment: Impairment, number: u32, groups: [Vec<HostId>; 2], links: Vec<Link> },
}

/// A crash that has waited for a moment between two file operations.
#[derive(Clone, Debug)]
pub(crate) struct Stop {
    pub host: HostId,
    pub kind: Fault,
    pub restart: PlannedRestart,
    pub moment: FileMoment,
    pub planned_at: Instant,
    /// The operation that is not carried out.
    pub next: Operation,
    /// The operations before and after the crash.
    pub between: BetweenOperations,
}

impl Cluster<'_> {
    /// Counts a fault, records it in the trace, carries it out, and notes the step that repeats it.
    pub(crate) fn inject(&mut self, hooks: &mut impl Hooks, source: Source, effect: Effect) {
        self.monitor.on_access_changed();
        if effect.disturbs(&self.plan) {
            self.monitor.attempts_mut().course_mut().on_fault(self.now);
        }
        if let Source::LastPhase(what) | Source::Drill(what) = &source {
            match effect.kind() {
                Some(kind) => {
                    match source {
                        Source::Drill(_) => self.faults.drill = Some(kind),
                        _ => self.faults.counts.add(kind),
                    }
                    self.monitor.record_fault(self.now, Some(kind), || what.clone());
                }
                None => self.note(|| what.clone()),
            }
            self.faults.timeline.add_last_phase(self.now, what);
            let event = self.monitor.recorder().last_event();
            self.carry_out_fault(hooks, &source, &effect);
            event.into_iter().for_each(|event| self.begin_courses(&effect, event));
            return;
        }
        self.prepare_fault(hooks, &effect);
        let kind = effect.kind();
        if let Some(kind) = kind.filter(|_| effect.is_counted()) {
            self.faults.counts.add(kind);
        }
        let is_recorded = self.monitor.recorder().is_on();
        if is_recorded && let Some(what) = effect.act(&source, &self.hosts) {
            self.monitor.record_fault(self.now, kind, || what);
        }
        let event = self.monitor.recorder().last_event();
        self.add_to_timeline(&source, &effect);
        let down_for = self.carry_out_fault(hooks, &source, &effect);
        if is_recorded {
            event.into_iter().for_each(|event| self.begin_courses(&effect, event));
            let at = if let Effect::Stop(stop) = &effect { stop.planned_at } else { self.now };
            for step in self.steps_for(effect, down_for) {
                self.faults.enacted.record(at, step);
            }
        }
    }

    /// Counts the fault of the drill, after a violation.
    pub(crate) fn count_drill(&mut self) {
        self.faults.drill.take().into_iter().for_each(|kind| self.faults.counts.add(kind));
    }

    /// Does what must stand before the fault in the trace.
    fn prepare_fault(&mut self, hooks: &mut impl Hooks, effect: &Effect) {
        match *effect {
            Effect::Stop(ref stop) => {
                self.monitor.coverage_mut().count_situation(Situation::StoppedBefore(stop.next));
                if let Some(task) = self.hosts[stop.host].task.take() {
                    self.monitor.coverage_mut().count_situation(Situation::StoppedIn(task));
                }
                // The judge has not yet seen what another core has reported in this step.
                self.show_foreign(hooks, stop.host);
            }
            // A new impairment replaces the old one of its kind.
            Effect::ImpairNode { impairment, host, .. } => {
                self.end_on_nodes(|held| held.on == host && held.impairment.kind == impairment.kind);
            }
            Effect::ImpairLinks { impairment, ref links, .. } => {
                self.end_on_links(|held| held.impairment.kind == impairment.kind && links.contains(&held.on));
            }
            _ => {}
        }
    }

    /// Returns the time until the victim starts again, if the step that repeats the fault must name it.
    fn carry_out_fault(&mut self, hooks: &mut impl Hooks, source: &Source, effect: &Effect) -> Option<Duration> {
        self.note_for_reports(effect);
        match *effect {
            Effect::Crash { host, kind, restart } => return self.crash(hooks, host, kind, restart),
            Effect::Stop(ref stop) => return self.crash(hooks, stop.host, stop.kind, stop.restart),
            Effect::PlanCrashInRecovery { host, kind } => self.hosts[host].dies_in_boot_after = Some((0, kind)),
            Effect::KillTwice { host, repairs } => {
                // A death that a step has planned keeps its place.
                self.hosts[host].dies_in_boot_after.get_or_insert((repairs, Fault::Kill));
                return self.crash(hooks, host, Fault::Kill, PlannedRestart::Drawn);
            }
            Effect::CrashInRecovery { host, kind } => return self.crash(hooks, host, kind, PlannedRestart::Drawn),
            Effect::KeepDown { host, restart, .. } => {
                self.hosts[host].incarnation += 1;
                return self.plan_restart(hooks, host, restart);
            }
            Effect::Restart { host } => self.run_again(hooks, host),
            Effect::Pause { host, lasting } if *source == Source::Step => self.pause(host, lasting, PauseCause::Step),
            Effect::Pause { host, lasting } => self.pause(host, lasting, PauseCause::RandomFault),
            Effect::StallProcess { host, lasting } => self.pause(host, Some(lasting), PauseCause::TaskStall),
            Effect::Shutdown { host, within, restart } => self.shut_down(hooks, host, within, restart),
            Effect::Resign { host } => self.node_step(hooks, host, Input::Resign),
            Effect::Wipe { host } | Effect::ReplaceDisk { host } => self.wipe(hooks, source, host),
            Effect::Reformat { host, format, ref controllers } => {
                self.wipe(hooks, source, host);
                self.hosts[host].choose_format(&self.plan, format, controllers.clone());
            }
            Effect::Rot { host, restart } => {
                self.rot(hooks, host);
                return self.plan_restart(hooks, host, restart);
            }
            Effect::RotWhileRunning { host } => self.rot_while_running(hooks, host),
            Effect::Corrupt { host, ref harms } => self.hide_damage(host, harms),
            Effect::DamageFile { host, .. } => self.servers_mut().note_damage(host),
            Effect::FailSync { host } => {
                self.power_off(hooks, host);
                self.restart_unless_kept_down(hooks, host);
            }
            Effect::StopOnFullDisk { host } => {
                self.kill(hooks, host);
                self.restart_unless_kept_down(hooks, host);
            }
            Effect::SyncError { host, id, .. } => self.notify(host, Notice::SyncFailed { id }),
            Effect::WriteError { host, .. } => self.monitor.run_judge_mut().on_disk_error(host),
            Effect::Cut { ref links, lasting, .. } => {
                self.network.cut_links(links);
                self.end_cut_after(source, links, lasting);
            }
            Effect::CutBetween { ref links, .. } => self.network.cut_links(links),
            Effect::CutLasts { ref links, lasting } => self.end_cut_after(source, links, lasting),
            Effect::ConnectOnly { ref groups, lasting } => self.connect_only(groups, lasting),
            Effect::PauseTask { .. } => {}
            Effect::Reset { place } => _ = self.network.reset_one(context!(self), |_| place),
            Effect::Heal { hosts: None } => self.heal_all(),
            Effect::Heal { hosts: Some(ref hosts) } => self.heal_nodes(hosts),
            Effect::HealLinks { ref groups } => self.heal_between(groups),
            Effect::Move { host, to } => self.move_node(hooks, host, to),
            Effect::ChangeAddress { host, ref address } => self.restart_at(hooks, host, address.clone()),
            Effect::Advertise { host, address } => self.advertise(hooks, host, address),
            Effect::Drift { host } => self.count_drift(host),
            Effect::MoveWallClock { host, by_ms, .. } => self.hosts[host].clock.jump(by_ms),
            Effect::Impair { impairment, ref hosts } => self.impair(hooks, source, impairment, hosts),
            Effect::ImpairNode { impairment, number, host } => self.impair_node(source, impairment, number, host),
            Effect::ImpairLinks { impairment, number, ref links, .. } => self.network.impair(impairment, number, links),
        }
        None
    }

    fn count_drift(&mut self, host: HostId) {
        self.faults.counts.add_described(Fault::Drift, || Act::of(Deed::ClockDrifts { node: host.0 }));
    }

    fn pause(&mut self, host: HostId, lasting: Option<Duration>, cause: PauseCause) {
        self.hosts[host].pause(&mut self.queue, self.now, lasting, cause);
    }

    /// The steps that repeat an effect. `down_for` is the time until its victim starts again.
    fn steps_for(&self, effect: Effect, down_for: Option<Duration>) -> Vec<Action> {
        let id = |host: HostId| Target::Id(host.0);
        vec![match effect {
            Effect::Crash { host, kind, .. } => of_crash(kind, host, down_for),
            Effect::Stop(stop) => Action::Timed {
                action: Box::new(of_crash(stop.kind, stop.host, None)),
                during: Some(Moment::File(stop.moment)),
                lasting: down_for,
            },
            Effect::PlanCrashInRecovery { host, kind } => dies_in_recovery(kind, host),
            Effect::KillTwice { host, .. } => {
                return vec![dies_in_recovery(Fault::Kill, host), of_crash(Fault::Kill, host, down_for)];
            }
            Effect::KeepDown { step, .. } => return Vec::from_iter(step),
            Effect::Restart { host } => Action::Restart(id(host)),
            Effect::Pause { host, lasting } => Action::Pause { target: id(host), lasting },
            Effect::Shutdown { host, within, restart } => {
                let lasting = if let PlannedRestart::After(lasting) = restart { Some(lasting) } else { None };
                timed(Action::Shutdown { target: id(host), within }, lasting)
            }
            Effect::Resign { host } => Action::Resign(id(host)),
            Effect::Wipe { host } => Action::Wipe(id(host)),
            Effect::Reformat { host, format, controllers } => {
                Action::Reformat { nodes: id(host), format, controllers: controllers.as_deref().map(nodes) }
            }
            Effect::Rot { host, .. } => timed(Action::Rot(id(host)), down_for),
            Effect::RotWhileRunning { host } => Action::Rot(id(host)),
            Effect::Cut { links, lasting, .. } | Effect::CutLasts { links, lasting } => {
                return of_cuts(&links, self.hosts.len(), self.clients, lasting);
            }
            Effect::ConnectOnly { groups, lasting } => {
                let groups = groups.iter().filter(|group| !group.is_empty());
                timed(Action::ConnectOnly(groups.map(|it| nodes_or_clients(it, self.hosts.len())).collect()), lasting)
            }
            Effect::Heal { hosts: None } => Action::Heal,
            Effect::Heal { hosts: Some(hosts) } if hosts.iter().any(|host| host.index() >= self.hosts.len()) => {
                Action::HealNodes(nodes_or_clients(&hosts, self.hosts.len()))
            }
            Effect::Heal { hosts: Some(hosts) } => Action::HealNodes(nodes(&hosts)),
            Effect::HealLinks { groups: [some, others] } => Action::HealLinks(vec![(
                nodes_or_clients(&some, self.hosts.len()),
                nodes_or_clients(&others, self.hosts.len()),
            )]),
            Effect::Move { host, to } => Action::Move { nodes: id(host), to: to.map(id) },
            Effect::Advertise { host, address } => Action::Advertise { nodes: id(host), address },
            Effect::Drift { host } => of_clock(Fault::Drift, host, self.hosts[host].clock.drift_ppm()),
            Effect::MoveWallClock { host, by_ms, .. } => of_clock(Fault::Jump, host, by_ms),
            Effect::Impair { impairment, hosts } => Action::Impair { impairment, nodes: nodes(&hosts) },
            Effect::ImpairLinks { impairment, groups: [some, others], .. } => {
                Action::ImpairLinks { impairment, links: vec![(nodes(&some), nodes(&others))] }
            }
            // These are parts of other effects, or no step has them.
            Effect::CrashInRecovery { .. }
            | Effect::ReplaceDisk { .. }
            | Effect::Corrupt { .. }
            | Effect::DamageFile { .. }
            | Effect::FailSync { .. }
            | Effect::StopOnFullDisk { .. }
            | Effect::SyncError { .. }
            | Effect::WriteError { .. }
            | Effect::PauseTask { .. }
            | Effect::StallProcess { .. }
            | Effect::CutBetween { .. }
            | Effect::Reset { .. }
            | Effect::ChangeAddress { .. }
            | Effect::ImpairNode { .. } => return Vec::new(),
        }]
    }
}

impl Effect {
    /// The kind of fault in the counts and in the trace. `None` if this is no fault, or if its parts have the kinds.
    fn kind(&self) -> Option<Fault> {
        Some(match self {
            Effect::Crash { kind, .. }
            | Effect::Cut { kind, .. }
            | Effect::CutBetween { kind, .. }
            | Effect::MoveWallClock { kind, .. } => *kind,
            Effect::Stop(stop) => stop.kind,
            Effect::KillTwice { .. } | Effect::CrashInRecovery { .. } => Fault::KillInRecovery,
            Effect::Pause { .. } => Fault::Pause,
            Effect::Shutdown { .. } => Fault::Shutdown,
            Effect::Resign { .. } => Fault::Resign,
            Effect::Wipe { .. } | Effect::Reformat { .. } | Effect::ReplaceDisk { .. } => Fault::Wipe,
            Effect::Corrupt { .. } | Effect::DamageFile { .. } => Fault::Rot,
            Effect::FailSync { .. } | Effect::SyncError { .. } | Effect::WriteError { error: WriteError::Io, .. } => {
                Fault::FailedSync
            }
            Effect::StopOnFullDisk { .. } | Effect::WriteError { error: WriteError::NoSpace, .. } => Fault::DiskFull,
            Effect::PauseTask { .. } | Effect::StallProcess { .. } => Fault::TaskStall,
            Effect::ConnectOnly { .. } => Fault::Cut,
            Effect::Reset { .. } => Fault::Reset,
            Effect::ChangeAddress { .. } => Fault::Move,
            Effect::Advertise { .. } => Fault::Advertise,
            Effect::ImpairNode { impairment, .. } | Effect::ImpairLinks { impairment, .. } => impairment.kind,
            Effect::PlanCrashInRecovery { .. }
            | Effect::KeepDown { .. }
            | Effect::Restart { .. }
            | Effect::Rot { .. }
            | Effect::RotWhileRunning { .. }
            | Effect::CutLasts { .. }
            | Effect::Heal { .. }
            | Effect::HealLinks { .. }
            | Effect::Move { .. }
            | Effect::Drift { .. }
            | Effect::Impair { .. } => return None,
        })
    }

    /// A fault that hits later is counted then: the second kill, and each sync or frame of an impairment.
    fn is_counted(&self) -> bool {
        match self {
            Effect::ImpairNode { impairment, .. } => matches!(impairment.kind, Fault::Drift | Fault::Jump),
            Effect::KillTwice { .. } | Effect::ImpairLinks { .. } => false,
            _ => true,
        }
    }

    /// Whether it may begin an outage. Distances and the clocks with which the nodes begin are conditions of the whole run.
    fn disturbs(&self, plan: &Plan) -> bool {
        match self {
            Effect::ImpairLinks { impairment, .. } => !plan.is_distance(impairment),
            _ => self.kind().is_some_and(|kind| kind != Fault::Offset),
        }
    }

    /// Its event in the trace, if it has one of its own.
    fn act(&self, source: &Source, hosts: &Hosts) -> Option<Act> {
        let on = |host: HostId, deed| Act::on(host.0, deed);
        let crash =
            |kind, between| if kind == Fault::Power { Deed::LosesPower { between } } else { Deed::Killed { between } };
        Some(match *self {
            Effect::Crash { host, kind, .. } => on(host, crash(kind, None)),
            Effect::Stop(ref stop) => on(stop.host, crash(stop.kind, Some(Box::new(stop.between.clone())))),
            Effect::KillTwice { host, .. } => on(host, Deed::KilledTwice),
            Effect::CrashInRecovery { host, .. } => on(host, Deed::DiesInRecovery),
            Effect::Restart { host } if !hosts[host].is_started() => on(host, Deed::Started),
            Effect::Pause { host, lasting } if *source == Source::Nemesis => on(host, Deed::Paused { lasting }),
            Effect::Pause { host, .. } => on(host, Deed::Paused { lasting: None }),
            Effect::StallProcess { host, lasting } => on(host, Deed::Stalls { lasting }),
            Effect::Shutdown { host, .. } => on(host, Deed::AskedToStop),
            Effect::Resign { host } => on(host, Deed::AskedToResign),
            Effect::Wipe { host } | Effect::Reformat { host, .. } | Effect::ReplaceDisk { host } => {
                on(host, Deed::LosesDisk)
            }
            Effect::Corrupt { host, ref harms } => {
                on(host, Deed::Corrupted { is_running: hosts[host].is_up(), damage: damage_in_words(harms) })
            }
            Effect::DamageFile { host, ref what } => {
                on(host, Deed::Corrupted { is_running: false, damage: what.clone() })
            }
            Effect::PauseTask { host, lasting, ref place } => {
                Act::of(Deed::TaskPaused { node: host.0, lasting, code: place.clone() })
            }
            Effect::FailSync { host } => Act::of(Deed::SyncFails { node: host.0, file: None }),
            Effect::StopOnFullDisk { host } => on(host, Deed::StopsOnFullDisk),
            Effect::SyncError { host, ref file, .. } => {
                Act::of(Deed::SyncFails { node: host.0, file: Some(file.clone()) })
            }
            Effect::WriteError { host, ref file, error } => {
                Act::of(Deed::WriteFails { node: host.0, file: file.clone(), error: error.to_string() })
            }
            Effect::Cut { ref links, lasting, .. } => {
                Act::of(Deed::LinksCut { links: places_of(links, hosts), lasting: lasting? })
            }
            Effect::CutBetween { kind, ref groups, .. } => acts::cut(kind, groups, hosts.len()),
            Effect::ConnectOnly { ref groups, .. } => acts::connect_only(groups, hosts.len()),
            Effect::Reset { .. } => Act::of(Deed::ConnectionReset { link: None }),
            Effect::Heal { hosts: ref healed } => acts::heal(healed.as_deref(), hosts.len()),
            Effect::HealLinks { ref groups } => acts::heal_between(groups, hosts.len()),
            Effect::ChangeAddress { host, ref address } => on(host, Deed::Moves { host: address.to_string() }),
            Effect::Advertise { host, address: Advertised::NoHost } => on(host, Deed::Advertises { host: None }),
            Effect::Advertise { host, address } => {
                on(host, Deed::Advertises { host: Some(hosts[host].host_advertised_as(address).to_string()) })
            }
            Effect::MoveWallClock { host, by_ms, .. } => Act::of(Deed::WallClockMoves { node: host.0, by_ms }),
            Effect::ImpairNode { ref impairment, host, .. } => acts::impair(impairment, &[vec![host]], hosts.len()),
            Effect::ImpairLinks { ref impairment, ref groups, .. } => acts::impair(impairment, groups, hosts.len()),
            Effect::PlanCrashInRecovery { .. }
            | Effect::KeepDown { .. }
            | Effect::Restart { .. }
            | Effect::Rot { .. }
            | Effect::RotWhileRunning { .. }
            | Effect::CutLasts { .. }
            | Effect::Move { .. }
            | Effect::Drift { .. }
            | Effect::Impair { .. } => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::sim::decide::Decider;
    use crate::trace::Place;
    use crate::trace::event::NodeFault;
    use crate::trace::recorder::Trace;

    #[test]
    fn reports_know_the_victim_of_a_fault() {
        let scenario = Scenario::parse("three.json", r#"{ "about": "Three voters.", "version": 1, "voters": 3 }"#, &[]);
        let plan = scenario.expect("a scenario").plan(1, "three");
        let hosts = Hosts::new(&plan, &Decider::of(&plan, Trace::Digest));
        let read = |effect: &Effect| {
            let act = effect.act(&Source::Step, &hosts).expect("an event");
            assert_eq!(act.places(), [Place::Node(1)], "{act:?}");
            (act.node, act.effect())
        };
        let (host, restart, file) = (HostId(1), PlannedRestart::Drawn, || "wal".to_owned());
        let on_the_process = [
            (Effect::Crash { host, kind: Fault::Kill, restart }, None),
            (Effect::Crash { host, kind: Fault::Power, restart }, Some(NodeFault::PowerLoss)),
            (Effect::KillTwice { host, repairs: 1 }, None),
            (Effect::CrashInRecovery { host, kind: Fault::Kill }, None),
            (Effect::Restart { host }, None),
            (Effect::Pause { host, lasting: None }, Some(NodeFault::Pause)),
            (Effect::StallProcess { host, lasting: Duration::ZERO }, Some(NodeFault::Pause)),
            (Effect::Shutdown { host, within: Duration::ZERO, restart }, None),
            (Effect::Resign { host }, None),
            (Effect::Wipe { host }, Some(NodeFault::DataLoss)),
            (Effect::ReplaceDisk { host }, Some(NodeFault::DataLoss)),
            (Effect::StopOnFullDisk { host }, None),
            (Effect::ChangeAddress { host, address: "elsewhere".into() }, None),
            (Effect::Advertise { host, address: Advertised::NoHost }, None),
        ];
        for (effect, node_fault) in on_the_process {
            assert_eq!(read(&effect), (Some(1), node_fault), "{effect:?}");
        }
        let on_its_devices = [
            Effect::FailSync { host },
            Effect::SyncError { host, id: 0, file: file() },
            Effect::PauseTask { host, lasting: Duration::ZERO, place: "apply".to_owned() },
            Effect::MoveWallClock { host, kind: Fault::Jump, by_ms: 5 },
        ];
        for effect in on_its_devices {
            assert_eq!(read(&effect), (None, None), "{effect:?}");
        }
    }
}
