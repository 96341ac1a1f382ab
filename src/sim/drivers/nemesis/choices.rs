//! The victims and the details of each kind of random fault. Wipes and rot are limited, so that a correct quorum survives them.

use std::time::Duration;

use crate::check::Damage;
use crate::scenario::Fault;
use crate::scenario::keys::ADVERTISED;
use crate::scenario::script::impairment::Impairment;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::nemesis::nemesis::Nemesis;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::planned_crashes::{PlannedCrash, PlannedCrashes};
use crate::sim::drivers::script::effects::move_node;
use crate::sim::hosts::{CrashMoment, PlannedRestart};
use crate::sim::monitor::coverage::Situation;
use crate::sim::net::HostState;
use crate::trace::event::Act;

/// The nemesis during the choice of one fault.
pub(in crate::sim::drivers) struct Chooser<'a, 'p> {
    pub nemesis: &'a mut Nemesis,
    pub planned: &'a mut PlannedCrashes,
    pub operator: Option<&'a Operator>,
    pub cluster: &'a mut Cluster<'p>,
    /// The node for which the fault has waited. Without it, the fault draws one.
    pub victim: Option<HostId>,
}

impl Chooser<'_, '_> {
    /// The effects of a fault of this kind. There are none if it finds no victim, or waits for a later moment.
    pub fn choose(mut self, kind: Fault) -> Vec<Effect> {
        Vec::from_iter(match kind {
            Fault::Cut | Fault::CutOneWay => self.cut(kind),
            Fault::Isolate => self.isolation(),
            Fault::Reset => self.reset(),
            Fault::Power if self.nemesis.stream.chance(1, 6) => return self.power_loss_of_all(),
            Fault::Kill | Fault::Power => self.crash(kind),
            Fault::Torn | Fault::LostSectors => self.torn_write(),
            Fault::KillInRecovery => self.kill_in_recovery(),
            Fault::Pause => self.pause(),
            Fault::Wipe => self.wipe(),
            Fault::Rot => return self.rot().unwrap_or_default(),
            Fault::Shutdown => self.shutdown(),
            Fault::Resign => self.resignation(),
            Fault::Jump => self.jump(),
            Fault::DiskFull => self.full_disk(),
            Fault::Move => return self.moves(),
            Fault::Advertise => self.advertise(),
            Fault::TaskStall => self.task_stall(),
            ambient => unreachable!("{ambient:?} is not injected by the nemesis"),
        })
    }

    /// The node that a fault hits: a running one, and in half of the cases the leader.
    pub(super) fn victim(&mut self, kind: Fault) -> Option<HostId> {
        let victim = self.victim.or_else(|| self.draw_victim())?;
        if let Some(role) = self.cluster.hosts()[victim].role() {
            self.cluster.monitor_mut().coverage_mut().count_situation(Situation::Hit(kind, role));
        }
        Some(victim)
    }

    /// The same, unless that node still recovers or is paused.
    fn running_victim(&mut self, kind: Fault) -> Option<HostId> {
        self.victim(kind).filter(|&host| self.cluster.hosts()[host].presence() == HostState::Up)
    }

    /// The same, unless a step has put this kind of fault on that node: the random fault would replace that one.
    fn unimpaired_victim(&mut self, kind: Fault) -> Option<HostId> {
        self.victim(kind).filter(|&host| !self.cluster.faults().impaired.has_one_of_step(kind, host))
    }

    fn draw_victim(&mut self) -> Option<HostId> {
        let (hosts, stream) = (self.cluster.hosts(), &mut self.nemesis.stream);
        let leader = hosts.leader();
        if stream.chance(1, 2) && leader.is_some() {
            return leader;
        }
        let running: Vec<HostId> = hosts.iter().filter(|host| host.is_started()).map(|host| host.id).collect();
        let down = hosts.len() - running.len();
        if running.is_empty() || (down > self.cluster.roster().minority() && !stream.chance(1, 5)) {
            return None;
        }
        Some(running[stream.index(running.len())])
    }

    fn reset(&mut self) -> Option<Effect> {
        let standing = self.cluster.network().standing().len();
        (standing > 0).then(|| Effect::Reset { place: self.nemesis.stream.index(standing) })
    }

    /// Kills a node or cuts its power, at once, between two file operations, or during its next sync. Bugs in recovery concern
    /// bytes that are written but not synced, and mostly there are few.
    fn crash(&mut self, kind: Fault) -> Option<Effect> {
        let (host, restart) = (self.victim(kind)?, PlannedRestart::Drawn);
        if self.planned.try_plan_random_stop(self.cluster, host, kind) {
            return None;
        }
        if self.cluster.hosts()[host].presence() == HostState::Up && self.nemesis.stream.chance(1, 2) {
            self.planned.plan_in_sync(host, PlannedCrash { kind, moment: CrashMoment::AnySync, restart });
            return None;
        }
        Some(Effect::Crash { host, kind, restart })
    }

    fn power_loss_of_all(&self) -> Vec<Effect> {
        let started = self.cluster.hosts().iter().filter(|host| host.is_started());
        started
            .map(|host| Effect::Crash { host: host.id, kind: Fault::Power, restart: PlannedRestart::Drawn })
            .collect()
    }

    /// Cuts a node's power during a sync of several sectors. At a random time a power loss hardly ever tears a batch,
    /// because the unsynced bytes mostly lie in one sector.
    fn torn_write(&mut self) -> Option<Effect> {
        let host = self.victim(Fault::Torn)?;
        // Two sectors may be one batch. More are unsynced only if batches have gathered behind a slow sync.
        let moment = CrashMoment::Tearing { sectors: self.nemesis.stream.between(2, TORN_SECTORS_MAX) as usize };
        if self.cluster.hosts()[host].is_up() {
            self.planned
                .plan_in_sync(host, PlannedCrash { kind: Fault::Power, moment, restart: PlannedRestart::Drawn });
        }
        None
    }

    fn kill_in_recovery(&mut self) -> Option<Effect> {
        let host = self.victim(Fault::KillInRecovery)?;
        Some(Effect::KillTwice { host, repairs: self.nemesis.stream.between(0, 6) })
    }

    fn shutdown(&mut self) -> Option<Effect> {
        let host = self.running_victim(Fault::Shutdown)?;
        Some(Effect::Shutdown { host, within: SHUTDOWN_WITHIN, restart: PlannedRestart::Drawn })
    }

    fn pause(&mut self) -> Option<Effect> {
        let host = self.running_victim(Fault::Pause)?;
        Some(Effect::Pause { host, lasting: Some(self.nemesis.random_duration(self.cluster.plan(), 3)) })
    }

    /// Replaces the disk of a voter, or of any node if the voters may change, unless that could lose committed records.
    fn wipe(&mut self) -> Option<Effect> {
        let (roster, budget) = (self.cluster.roster(), Budget::of(self.cluster, self.operator));
        let all_up = self.cluster.hosts().iter().all(|host| host.is_up() && host.marks.damage == Damage::None);
        let mut victims: Vec<HostId> = match self.cluster.membership().may_change() {
            true => roster.nodes().collect(),
            false => roster.voters().iter().copied().filter(|_| all_up).collect(),
        };
        victims.retain(|&victim| self.victim.is_none_or(|chosen| chosen == victim) && budget.may_wipe(victim));
        if victims.is_empty() {
            return None;
        }
        let host = victims[self.nemesis.stream.index(victims.len())];
        self.nemesis.records_hit += self.affordable_loss(host)?;
        Some(Effect::Wipe { host })
    }

    /// Damages synced bytes of a node, and in half of the cases those of all others at the same time.
    fn rot(&mut self) -> Option<Vec<Effect>> {
        let first = self.victim(Fault::Rot)?;
        let may_rot =
            |host: &HostId| self.cluster.can_rot(*host) && Budget::of(self.cluster, self.operator).may_rot(*host);
        self.nemesis.records_hit += self.affordable_loss(first).filter(|_| may_rot(&first))?;
        let hits_all = !self.cluster.cores().has_any() && self.nemesis.stream.chance(1, 2);
        let others = self.cluster.roster().nodes().filter(|host| hits_all && *host != first).filter(may_rot);
        let victims = Vec::from_iter([first].into_iter().chain(others));
        let effect = |host| match self.cluster.may_rot_while_running(host) && self.nemesis.stream.chance(1, 2) {
            true => Effect::RotWhileRunning { host },
            false => Effect::Rot { host, restart: PlannedRestart::Drawn },
        };
        Some(victims.into_iter().map(effect).collect())
    }

    /// The records that a node must copy again if it loses its log; `None` if random faults have made nodes copy too many. Without
    /// this limit, the cost of a run whose nodes keep their logs would grow with the square of its duration.
    fn affordable_loss(&self, victim: HostId) -> Option<u64> {
        let committed = self.cluster.monitor().ledger().committed_end().0;
        // A snapshot replaces the cleaned records, but the judge compares them again.
        let cleaned = self.cluster.hosts()[victim].disk.log_start().0.min(committed);
        let records = committed - cleaned + cleaned / 4;
        (self.nemesis.records_hit + records <= RECORDS_HIT_FREELY + COPIES_MAX * committed).then_some(records)
    }

    fn resignation(&self) -> Option<Effect> {
        let hosts = self.cluster.hosts();
        hosts.leader().filter(|&leader| !hosts[leader].is_paused).map(|host| Effect::Resign { host })
    }

    fn jump(&mut self) -> Option<Effect> {
        let host = HostId(self.nemesis.stream.index(self.cluster.hosts().len()) as u32);
        let by_ms = self.nemesis.stream.around_zero(JUMP_MS_MAX);
        (by_ms != 0).then_some(Effect::MoveWallClock { host, kind: Fault::Jump, by_ms })
    }

    fn full_disk(&mut self) -> Option<Effect> {
        let hosts = vec![self.unimpaired_victim(Fault::DiskFull)?];
        let lasting = Some(self.nemesis.random_duration(self.cluster.plan(), 3));
        Some(Effect::Impair {
            impairment: Impairment { kind: Fault::DiskFull, by: (0, 0), odds: (1, 1), lasting },
            hosts,
        })
    }

    /// Moves all nodes to new addresses, or one node to a new address or to the first one of any node.
    fn moves(&mut self) -> Vec<Effect> {
        let Some(victim) = self.victim(Fault::Move) else { return Vec::new() };
        let stream = &mut self.nemesis.stream;
        let moves = match stream.chance(1, 4) {
            true => self.cluster.roster().nodes().map(|host| (host, None)).collect(),
            false => {
                vec![(victim, stream.chance(1, 2).then(|| HostId(stream.index(self.cluster.hosts().len()) as u32)))]
            }
        };
        let mut effects = Vec::new();
        for (host, to) in moves {
            match move_node(self.cluster, host, to) {
                Ok(effect) => effects.extend(effect),
                Err(why_not) => self.cluster.note(|| Act::remark([host.0], why_not)),
            }
        }
        effects
    }

    fn advertise(&mut self) -> Option<Effect> {
        let host = self.victim(Fault::Advertise)?;
        let (_, address) = ADVERTISED[self.nemesis.stream.index(ADVERTISED.len())];
        Some(Effect::Advertise { host, address })
    }

    /// The rarer the stalls are, the longer they may be, so that the node still gets its work done.
    fn task_stall(&mut self) -> Option<Effect> {
        let (hosts, plan) = (vec![self.unimpaired_victim(Fault::TaskStall)?], self.cluster.plan());
        let lasting = Some(self.nemesis.random_duration(plan, 8));
        let one_in = 1 << self.nemesis.stream.between(2, 7);
        let longest = (plan.settings.election_timeout * one_in / 32).min(Duration::from_secs(60)).as_nanos() as i64;
        let (by, odds) = ((longest, longest), (1, one_in.into()));
        Some(Effect::Impair { impairment: Impairment { kind: Fault::TaskStall, by, odds, lasting }, hosts })
    }
}

/// The time that a node gets for a graceful stop.
const SHUTDOWN_WITHIN: Duration = Duration::from_millis(500);

/// The most unsynced sectors for which a planned power loss waits.
const TORN_SECTORS_MAX: u64 = 3;

/// Random wipes and rot hit so many records, which few short runs reach, and the committed log so many times more.
const RECORDS_HIT_FREELY: u64 = 20_000;
const COPIES_MAX: u64 = 4;

/// The largest jump of a wall clock, in milliseconds: a minute.
const JUMP_MS_MAX: u32 = 60_000;
