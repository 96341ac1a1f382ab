//! The released `Host`. A program can make one and show it to a judge; no world has one.

use std::collections::VecDeque;

use crate::check::{DiskView, Disks, Observation, ObservedEvent};
use crate::compat::plan::plan::Plan;
use crate::log::recovery::RecoveryOptions;
use crate::log::{CLUSTER_METADATA_ID, FileName, Layout, MetaProperties};
use crate::node::Node;
use crate::prng::Prng;
use crate::raft::{RoleKind, View};
use crate::scenario::FaultKind;
use crate::sim::HostId;
use crate::sim::clock::Clock;
use crate::sim::decide::{Decider, Stream};
use crate::sim::disk::Disk;
use crate::sim::hosts::config::meta_of;
use crate::sim::hosts::host::{Boot, CrashMoment, Deferred, Loads, PlannedRestart, State, drift};
use crate::sim::hosts::work::WorkCounter;
use crate::sim::monitor::marks::Marks;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::net::HostState;
use crate::sim::roster::Roster;
use crate::time::Instant;

/// A machine with a node on it.
#[derive(Debug)]
pub struct Host {
    /// Its number; also its node id.
    pub id: HostId,
    pub clock: Clock,
    pub disk: Disk,
    /// The batches in its log files.
    pub marks: Marks,
    /// The state of its process.
    pub state: State,
    /// Increases with every start and every crash. Events of earlier incarnations are ignored.
    pub incarnation: u32,
    /// The number of starts.
    pub starts: u32,
    /// Whether the process is paused.
    pub is_paused: bool,
    /// When it continues by itself.
    pub continues_at: Option<Instant>,
    /// The earliest timer that is scheduled, in true time.
    pub timer: Option<Instant>,
    /// Draws of this disk.
    pub stream: Stream,
    /// The number of times that the disk was replaced.
    pub wipes: u64,
    /// The work of the node, for the check against busy loops.
    pub effort: WorkCounter,
    /// When the disk operation under way is complete.
    pub disk_due: Instant,
    /// The disk operation under way has shortened the log.
    pub has_cut_log: bool,
    /// The number of repairs in recovery after which the process dies, and how: by a kill or a power loss.
    pub dies_in_boot_after: Option<(u64, FaultKind)>,
    /// The crash that is planned for a sync of this process.
    pub falls_in_sync: Option<PlannedCrash>,
    /// The reads of the running process.
    pub loads: Loads,
    /// Events that arrived while the process was paused.
    pub waiting: VecDeque<Deferred>,
}

/// A crash that waits for a sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlannedCrash {
    /// The kind of fault: a kill or a power loss.
    pub kind: FaultKind,
    /// The sync for which it waits.
    pub moment: CrashMoment,
    /// When the node starts again.
    pub restart: PlannedRestart,
}

impl Host {
    /// A machine with an empty disk, not started.
    pub fn new(plan: &Plan, decider: &Decider, id: HostId) -> Host {
        let mut clock_stream = decider.stream(&format!("clock {}", id.0));
        Host {
            id,
            clock: Clock::new(drift(&plan.live(), &mut clock_stream)),
            disk: Disk::default(),
            marks: Marks::default(),
            state: State::Down,
            incarnation: 0,
            starts: 0,
            is_paused: false,
            continues_at: None,
            timer: None,
            stream: decider.stream(&format!("disk {}", id.0)),
            wipes: 0,
            effort: WorkCounter::default(),
            disk_due: Instant::ZERO,
            has_cut_log: false,
            dies_in_boot_after: None,
            falls_in_sync: None,
            loads: Loads::default(),
            waiting: VecDeque::new(),
        }
    }

    /// How the machine treats packets that arrive.
    pub fn presence(&self) -> HostState {
        match self.state {
            State::Up(_) | State::Foreign(_) if self.is_paused => HostState::Paused,
            State::Up(_) | State::Foreign(_) => HostState::Up,
            State::Down | State::Booting(_) => HostState::Down,
            State::Dark => HostState::Dark,
        }
    }

    /// The node, if it runs.
    pub fn node(&self) -> Option<&Node> {
        match &self.state {
            State::Up(node) => Some(node),
            _ => None,
        }
    }

    /// The state of the replica, if the node runs.
    pub fn view(&self) -> Option<View<'_>> {
        match &self.state {
            State::Up(node) => Some(node.replica().view()),
            State::Foreign(node) if node.has_facts => Some(node.view()),
            _ => None,
        }
    }

    /// The role of the node, if it runs.
    pub fn role(&self) -> Option<RoleKind> {
        match &self.state {
            State::Up(node) => Some(node.replica().role()),
            _ => self.view().map(|view| view.role),
        }
    }

    /// The time at which the node needs a tick, by its own clock.
    pub fn deadline(&self) -> Option<Instant> {
        match &self.state {
            State::Up(node) => node.deadline(),
            State::Foreign(node) => node.deadline(),
            _ => None,
        }
    }

    /// Whether a node runs, ours or another.
    pub fn is_up(&self) -> bool {
        matches!(self.state, State::Up(_) | State::Foreign(_))
    }

    /// Whether a process exists, running or booting.
    pub fn is_started(&self) -> bool {
        self.is_up() || matches!(self.state, State::Booting(_))
    }

    /// Begins a start. An empty directory is formatted first.
    pub fn begin_boot(&mut self, plan: &Plan) {
        self.incarnation += 1;
        self.starts += 1;
        self.is_paused = false;
        self.timer = None;
        self.loads = Loads::default();
        self.waiting.clear();
        self.disk.forget_queue();
        let mut boot = Boot::default();
        if !self.disk.names.contains_key(&FileName::MetaProperties) {
            // The first disk is formatted as that of a new voter. A replacement is not, because the voter may have
            // voted before.
            let format = if self.wipes == 0 { Layout::format_new_voter } else { Layout::format };
            boot.format = format(&self.meta(plan), CLUSTER_METADATA_ID).into();
        }
        self.state = State::Booting(Box::new(boot));
    }

    /// Options of this host's recovery.
    pub fn recovery_options(&self, plan: &Plan) -> RecoveryOptions {
        let settings = &plan.settings;
        RecoveryOptions {
            topic_id: CLUSTER_METADATA_ID,
            tail_bytes_max: settings.log_tail_bytes,
            producers_max: settings.producers_max,
            segment_bytes: settings.segment_bytes,
            preallocate_bytes: settings.preallocate_bytes,
            is_only_voter: Roster::initial(&plan.live()).is_only_voter(self.id),
        }
    }

    /// The random numbers of the incarnation that starts.
    pub fn incarnation_prng(&self, plan: &Plan) -> Prng {
        let name = format!("node {} incarnation {}", self.id.0, self.incarnation);
        Prng::new(plan.seed, crate::digest::Digest::of(name.as_bytes()))
    }

    /// The identity of this machine's disk. Each disk has an id of its own.
    pub fn meta(&self, plan: &Plan) -> MetaProperties {
        meta_of(&plan.live(), self.id, self.wipes)
    }
}

impl RunJudge {
    /// Shows the judge what happened on a host, or on none.
    pub fn see(&mut self, hosts: &[Host], at: Instant, host: Option<HostId>, what: ObservedEvent<'_>) {
        let node = host.map_or(Observation::NO_NODE, HostId::index);
        let incarnation = hosts.get(node).map_or(0, |host| host.starts.saturating_sub(1));
        let observation = Observation { at, node, incarnation, disks: &HostDisks(hosts), what };
        if self.violation().is_none()
            && let Some(found) = self.judge.observe_in_detail(&observation)
        {
            self.accuse(found);
        }
    }
}

/// The disks of such hosts, as the judge sees them.
#[derive(Debug)]
struct HostDisks<'a>(&'a [Host]);

impl Disks for HostDisks<'_> {
    fn of(&self, node: usize) -> Option<DiskView<'_>> {
        self.0.get(node).map(|host| host.marks.view())
    }
}
