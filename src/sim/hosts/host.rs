//! A simulated machine: its disk, its clocks and its node.

use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;

use bytes::Bytes;
use litemap::LiteMap;

use crate::log::{BackgroundQueue, FileName, FileOp, FileRange, Gone, LoadId, QueuedOp};
use crate::node::Node;
use crate::node::repair::standstill::Standstill;
use crate::node::start::{AtHole, Decision};
use crate::prng::Prng;
use crate::raft::{RoleKind, View};
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::moment::Task;
use crate::scenario::settings::Settings;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Foreign;
use crate::sim::clock::Clock;
use crate::sim::decide::{Decider, Stream};
use crate::sim::disk::Disk;
use crate::sim::hosts::addresses::Addresses;
use crate::sim::hosts::damaged_start::DamagedStart;
use crate::sim::hosts::hidden_damage::HiddenDamage;
use crate::sim::hosts::identity::Identity;
use crate::sim::hosts::outsider::Outsider;
use crate::sim::hosts::synced_ends::SyncedEnds;
use crate::sim::hosts::work::WorkCounter;
use crate::sim::hosts::{Downtime, PauseCause};
use crate::sim::monitor::marks::Marks;
use crate::sim::net::HostState;
use crate::sim::queue::Queue;
use crate::sim::scheduled::{ClusterEvent, Scheduled};
use crate::time::Instant;

/// A machine with a node on it: all the state that a cluster has of one node.
#[derive(Debug)]
pub(crate) struct Host {
    /// Its number; also its node id.
    pub id: HostId,
    /// Another core gets those of the plan instead.
    pub settings: Settings,
    pub identity: Identity,
    pub addresses: Addresses,
    pub clock: Clock,

    // The process.
    pub state: State,
    /// Increases with every start and every crash. Events of earlier incarnations are ignored.
    pub incarnation: u32,
    /// The number of starts.
    pub starts: u32,
    pub is_paused: bool,
    pub pause_cause: PauseCause,
    /// When it continues by itself.
    pub continues_at: Option<Instant>,
    /// Events that arrived while the process was paused.
    pub waiting: VecDeque<Deferred>,
    /// The earliest timer that is scheduled, in true time.
    pub timer: Option<Instant>,
    pub downtime: Downtime,
    /// The process that runs on a wrong disk, while the node of this quorum counts as down.
    pub outsider: Option<Box<Outsider>>,

    // The disk.
    pub disk: Disk,
    /// The raises of the recovery point. The disk takes them and the other operations in a random order.
    pub background: BackgroundQueue,
    pub synced_ends: SyncedEnds,
    /// Draws of this disk.
    pub stream: Stream,
    /// The number of times that the disk was replaced.
    pub wipes: u64,
    /// When the disk operation under way is complete.
    pub disk_due: Instant,
    /// The disk operation under way has shortened the log.
    pub has_cut_log: bool,
    /// The task to which the last file operation belongs.
    pub task: Option<Task>,
    /// The reads of the running process.
    pub loads: Loads,
    pub hidden_damage: HiddenDamage,
    pub damaged_start: Option<Box<DamagedStart>>,
    /// Whether a fault has ever damaged its files.
    pub has_had_damage: bool,
    /// The way in which the next decision of a start treats a hole.
    pub at_hole: AtHole,
    /// The last raise of the recovery point, for the plant that lets it follow a truncation.
    pub planted_raise: Vec<FileOp>,

    /// The decision of a start whose repairs are under way.
    pub decision: Option<Box<Decision>>,

    /// The number of repairs in recovery after which the process dies, and how: by a kill or a power loss.
    pub dies_in_boot_after: Option<(u64, Fault)>,

    // The monitor reads these fields.
    /// The batches in its log files.
    pub marks: Marks,
    pub work: WorkCounter,
}

/// When a node starts again after a planned crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlannedRestart {
    /// After a random time.
    Drawn,
    /// After this time.
    After(Duration),
    /// When a step starts it.
    ByStep,
}

/// The sync for which a planned crash waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashMoment {
    /// The next sync.
    AnySync,
    /// The next sync with unsynced bytes in this many sectors of one file, so that a power loss can keep some and lose
    /// others.
    Tearing {
        /// At least two.
        sectors: usize,
    },
}

/// The state of a machine's process.
pub enum State {
    /// No process; the kernel refuses connections.
    Down,
    /// No power: the machine does not answer.
    Dark,
    /// The process reads its disk.
    Booting(Box<Boot>),
    /// The node runs.
    Up(Box<Node>),
    /// A node with another core runs.
    Foreign(Box<Foreign>),
}

/// A process between its start and its first step.
#[derive(Debug, Default)]
pub struct Boot {
    /// The next operations: those that format an empty directory, and then the repairs.
    pub format: VecDeque<FileOp>,
    /// Repairs carried out so far.
    pub repairs: u64,
    /// Set while the node waits for damaged records.
    pub standstill: Option<Standstill>,
}

/// An event that a paused process handles when it continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deferred {
    /// The disk has finished an operation.
    Disk,
    /// A boot repair is finished.
    Boot,
    /// A load is finished.
    Load(u32),
}

/// The reads of one process that are under way.
#[derive(Debug, Default)]
pub struct Loads {
    running: LiteMap<u32, (LoadId, FileRange)>,
    /// The results of the reads that took their bytes when they began.
    early: LiteMap<u32, Result<Bytes, Gone>>,
    begun: u32,
}

impl Loads {
    /// Begins a read, and returns its number.
    pub fn begin(&mut self, load: LoadId, range: FileRange) -> u32 {
        let number = self.begun;
        self.begun += 1;
        self.running.insert(number, (load, range));
        number
    }

    /// Ends a read of this process.
    pub fn end(&mut self, number: u32) -> (LoadId, FileRange) {
        self.running.remove(&number).expect("invariant: a read ends once, in the process that began it")
    }

    /// Gives a read its bytes before it ends.
    pub fn fill(&mut self, number: u32, bytes: Result<Bytes, Gone>) {
        self.early.insert(number, bytes);
    }

    /// The bytes that a read got before it ended.
    pub fn take_early(&mut self, number: u32) -> Option<Result<Bytes, Gone>> {
        self.early.remove(&number)
    }

    /// The reads under way.
    pub(crate) fn ids(&self) -> impl Iterator<Item = LoadId> {
        self.running.values().map(|(load, _)| *load)
    }

    /// The number of reads under way.
    pub fn count(&self) -> usize {
        self.running.len()
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            State::Down => "Down",
            State::Dark => "Dark",
            State::Booting(_) => "Booting",
            State::Up(_) => "Up",
            State::Foreign(_) => "Foreign",
        })
    }
}

impl Host {
    /// A machine with an empty disk, not started.
    pub fn new(plan: &Plan, decider: &Decider, id: HostId, settings: Settings) -> Host {
        let mut clock_stream = decider.stream(&format!("clock {}", id.0));
        Host {
            id,
            clock: Clock::new(drift(plan, &mut clock_stream)),
            disk: Disk::new(plan.power_loss),
            marks: Marks::default(),
            state: State::Down,
            incarnation: 0,
            starts: 0,
            is_paused: false,
            pause_cause: PauseCause::default(),
            continues_at: None,
            timer: None,
            stream: decider.stream(&format!("disk {}", id.0)),
            wipes: 0,
            hidden_damage: HiddenDamage::default(),
            damaged_start: None,
            has_had_damage: false,
            at_hole: AtHole::default(),
            planted_raise: Vec::new(),
            decision: None,
            work: WorkCounter::default(),
            settings,
            identity: Identity::new(plan, id),
            addresses: Addresses::first(plan, id),
            task: None,
            downtime: Downtime::None,
            outsider: None,
            background: BackgroundQueue::default(),
            synced_ends: SyncedEnds::default(),
            disk_due: Instant::ZERO,
            has_cut_log: false,
            dies_in_boot_after: None,
            loads: Loads::default(),
            waiting: VecDeque::new(),
        }
    }

    /// How the machine treats packets that arrive.
    pub fn presence(&self) -> HostState {
        match self.state {
            State::Up(_) | State::Foreign(_) if self.is_paused => HostState::Paused,
            State::Up(_) | State::Foreign(_) => HostState::Up,
            State::Booting(_) if self.stands_still() && self.is_paused => HostState::Paused,
            State::Booting(_) if self.stands_still() => HostState::Up,
            State::Down if self.outsider.is_some() => HostState::Up,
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
            State::Foreign(node) if node.startup.has_facts => Some(node.view()),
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
            State::Booting(boot) => boot.standstill.as_ref()?.deadline(),
            _ => self.outsider.as_ref()?.node.deadline(),
        }
    }

    /// Whether a node runs, ours or another.
    pub fn is_up(&self) -> bool {
        matches!(self.state, State::Up(_) | State::Foreign(_))
    }

    /// Whether its start waits for damaged records, with open ports.
    pub fn stands_still(&self) -> bool {
        matches!(&self.state, State::Booting(boot) if boot.standstill.is_some())
    }

    /// Whether a process exists, running or booting.
    pub fn is_started(&self) -> bool {
        self.is_up() || matches!(self.state, State::Booting(_))
    }

    /// Whether this read belongs to the node's search for damage or to a repair, for which no request waits.
    pub(crate) fn is_verifying(&self, load: LoadId) -> bool {
        self.node().is_some_and(|node| node.replica().is_verifying(load) || node.is_for_repair(load))
    }

    /// The next file operation of the running process.
    pub fn next_file_op(&mut self) -> Option<QueuedOp> {
        let must_wait = || self.disk.queue.peek().is_none_or(BackgroundQueue::must_finish_before);
        match self.node().is_some() && !self.background.is_empty() && (must_wait() || self.stream.chance(1, 2)) {
            true => self.background.take().map(|op| QueuedOp { op, completes: None }),
            false => self.disk.queue.next(),
        }
    }

    /// Whether the disk has completed all operations of the running process.
    pub fn is_disk_idle(&self) -> bool {
        self.disk.is_idle() && self.background.is_empty()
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
        (self.background, self.synced_ends, self.planted_raise, self.decision) = Default::default();
        let mut boot = Boot::default();
        if !self.marked_disk().names.contains_key(&FileName::MetaProperties) {
            boot.format = self.format(plan).into();
        }
        self.state = State::Booting(Box::new(boot));
    }

    /// The random numbers of the incarnation that starts.
    pub fn incarnation_prng(&self, plan: &Plan) -> Prng {
        let name = format!("node {} incarnation {}", self.id.0, self.incarnation);
        Prng::new(plan.seed, crate::digest::Digest::of(name.as_bytes()))
    }

    /// The process, if it has another core.
    pub(crate) fn foreign(&self) -> Option<&Foreign> {
        match &self.state {
            State::Foreign(node) => Some(node),
            _ => None,
        }
    }

    /// The same, to change it.
    pub(crate) fn foreign_mut(&mut self) -> Option<&mut Foreign> {
        match &mut self.state {
            State::Foreign(node) => Some(node),
            _ => None,
        }
    }

    /// Pauses the process, for this time if one is given. A later pause takes the place of an earlier one.
    pub(crate) fn pause(
        &mut self,
        queue: &mut Queue<Scheduled>,
        now: Instant,
        lasting: Option<Duration>,
        cause: PauseCause,
    ) {
        (self.is_paused, self.pause_cause) = (true, cause);
        self.continues_at = lasting.map(|lasting| now + lasting);
        if let Some(at) = self.continues_at {
            queue.schedule(at, ClusterEvent::Continue { host: self.id, incarnation: self.incarnation });
        }
    }

    /// Schedules a tick for the node's deadline, unless an earlier one is scheduled.
    pub(crate) fn arm_timer(&mut self, queue: &mut Queue<Scheduled>, now: Instant) {
        let Some(deadline) = self.deadline() else { return };
        let at = self.clock.true_time(deadline).max(now);
        if self.timer.is_none_or(|scheduled| at < scheduled) {
            self.timer = Some(at);
            queue.schedule(at, ClusterEvent::Tick { host: self.id });
        }
    }
}

/// The drift of a machine's clocks, in parts per million.
pub(crate) fn drift(plan: &Plan, stream: &mut Stream) -> i64 {
    match plan.faults.contains_key(&Fault::Drift) {
        true => stream.around_zero(plan.settings.drift_ppm),
        false => 0,
    }
}
