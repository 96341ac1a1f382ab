//! A simulated machine: its disk, its clocks and its node.

use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;

use bytes::Bytes;
use litemap::LiteMap;

use crate::check::WorkDone;
use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::log::recovery::RecoveryOptions;
use crate::log::{CLUSTER_METADATA_ID, FileName, FileOp, FileRange, Gone, Layout, LoadId, MetaProperties, Recovery};
use crate::node::config::MachineKind;
use crate::node::{self, Node};
use crate::prng::Prng;
use crate::raft::{self, RoleKind, View, Voter, VoterSet};
use crate::scenario::FaultKind;
use crate::scenario::plan::{Plan, Settings};
use crate::sim::HostId;
use crate::sim::clock::Clock;
use crate::sim::decide::{Decider, Stream};
use crate::sim::disk::Disk;
use crate::sim::foreign::Foreign;
use crate::sim::image::CrashModel;
use crate::sim::network::HostState;
use crate::sim::observe::marks::Marks;
use crate::sim::roster::Roster;
use crate::time::Instant;

pub use crate::compat::sim::host::*;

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
    /// The operations that format an empty directory.
    pub format: VecDeque<FileOp>,
    /// Recovery, once the directory is formatted.
    pub recovery: Option<Recovery>,
    /// Repairs carried out so far.
    pub repairs: u64,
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

    /// The number of reads under way.
    pub fn count(&self) -> usize {
        self.running.len()
    }
}

/// Counts a node's work.
#[derive(Clone, Copy, Debug, Default)]
pub struct WorkCounter {
    second: u64,
    steps: u64,
    connects: u64,
    /// When the process last continued after a pause.
    continued_at: Option<Instant>,
    last_tick: Option<Instant>,
    was_idle: bool,
    pub(crate) effort: WorkDone,
}

impl WorkCounter {
    /// A tick is about to be handled. Returns the number of ticks without effect so far.
    pub fn ticks(&mut self, at: Instant) -> u64 {
        let is_repeated = self.last_tick.replace(at) == Some(at);
        if is_repeated && self.was_idle {
            self.effort.idle_ticks += 1;
        }
        self.effort.idle_ticks
    }

    /// An input was handled, with this many outputs.
    pub fn stepped(&mut self, at: Instant, outputs: usize) {
        let second = at.0 / 1_000_000_000;
        if self.second != second {
            self.second = second;
            (self.steps, self.connects) = (0, 0);
        }
        // A process that continues handles the requests of its whole pause at this instant.
        self.steps += u64::from(!self.has_just_continued(at));
        self.was_idle = outputs == 0;
        self.effort.steps_in_busiest_second = self.effort.steps_in_busiest_second.max(self.steps);
    }

    /// The process continues after a pause.
    pub fn continues(&mut self, at: Instant) {
        self.continued_at = Some(at);
    }

    /// Whether the process has continued at this very moment.
    pub fn has_just_continued(&self, at: Instant) -> bool {
        self.continued_at == Some(at)
    }

    /// A leader has so many bytes of records in memory that are not durable yet.
    pub fn holds(&mut self, unflushed_bytes: usize) {
        self.effort.unflushed_bytes_most = self.effort.unflushed_bytes_most.max(unflushed_bytes as u64);
    }

    /// The last step asked for a tick at once.
    pub fn spins(&mut self) {
        self.effort.idle_ticks += u64::from(self.was_idle);
    }

    /// The last step asked for a connection.
    pub fn connects(&mut self) {
        self.connects += 1;
        self.effort.connects_in_busiest_second = self.effort.connects_in_busiest_second.max(self.connects);
    }

    /// The result, with the limits of this plan.
    pub fn done(&self, plan: &Plan) -> WorkDone {
        WorkDone {
            connects_max: connects_max(plan),
            unflushed_bytes_allowed: unflushed_bytes_allowed(plan),
            ..self.effort
        }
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
    pub fn new(plan: &Plan, decider: &Decider, id: HostId) -> Host {
        let mut clock_stream = decider.stream(&format!("clock {}", id.0));
        Host {
            id,
            clock: Clock::new(drift(plan, &mut clock_stream)),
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
        self.recovery_options_with(plan, &plan.settings)
    }

    /// The same for a node with settings of its own.
    pub(crate) fn recovery_options_with(&self, plan: &Plan, settings: &Settings) -> RecoveryOptions {
        RecoveryOptions {
            topic_id: CLUSTER_METADATA_ID,
            tail_bytes_max: settings.log_tail_bytes,
            producers_max: settings.producers_max,
            segment_bytes: settings.segment_bytes,
            preallocate_bytes: settings.preallocate_bytes,
            is_only_voter: Roster::initial(plan).is_only_voter(self.id),
        }
    }

    /// The random numbers of the incarnation that starts.
    pub fn incarnation_prng(&self, plan: &Plan) -> Prng {
        let name = format!("node {} incarnation {}", self.id.0, self.incarnation);
        Prng::new(plan.seed, crate::digest::Digest::of(name.as_bytes()))
    }

    /// The identity of this machine's disk. Each disk has an id of its own.
    pub fn meta(&self, plan: &Plan) -> MetaProperties {
        meta_of(plan, self.id, self.wipes)
    }
}

/// The identity of a machine's disk after so many replacements.
pub(crate) fn meta_of(plan: &Plan, id: HostId, wipes: u64) -> MetaProperties {
    let mut prng = Prng::new(plan.seed, crate::digest::Digest::of(format!("directory {} {wipes}", id.0).as_bytes()));
    let mut directory = [0u8; 16];
    directory[..8].copy_from_slice(&prng.word().to_be_bytes());
    directory[8..].copy_from_slice(&prng.word().to_be_bytes());
    MetaProperties {
        cluster_id: crate::ids::uuid_to_text([0; 16]).into(),
        node_id: ReplicaId(id.0),
        directory_id: DirectoryId(directory),
    }
}

/// The configuration of a node of this plan.
pub fn node_config(plan: &Plan, id: HostId) -> node::Config {
    node_config_with(plan, &plan.settings, id)
}

/// The same for a node with settings of its own.
pub(crate) fn node_config_with(plan: &Plan, settings: &Settings, id: HostId) -> node::Config {
    let roster = Roster::initial(plan);
    let voter = |&host: &HostId| Voter { key: ReplicaKey::of(ReplicaId(host.0)), endpoints: vec![listener(host)] };
    let mut raft = raft::Config::new(ReplicaId(id.0), VoterSet::new(roster.voters().iter().map(voter).collect()));
    raft.listeners = vec![listener(id)];
    raft.listeners.extend((settings.listeners > 1).then(|| client_listener(plan, id)));
    raft.election_timeout = settings.election_timeout;
    raft.fetch_timeout = settings.fetch_timeout;
    raft.election_backoff_max = settings.election_backoff_max;
    raft.request_timeout = settings.request_timeout;
    raft.retry_backoff = settings.retry_backoff;
    raft.fetch_max_wait = settings.fetch_max_wait;
    raft.fetch_bytes_max = settings.fetch_bytes_max;
    raft.log_tail_bytes_max = settings.log_tail_bytes;
    // With little memory for the log, the other limits are low, too, so that clients reach them.
    let has_little_memory = settings.log_tail_bytes < LITTLE_MEMORY_BYTES;
    raft.unflushed_bytes_max = unflushed_bytes_max(settings);
    if has_little_memory {
        raft.loads_max = 1;
        // The fetches of all replicas and of the examiner wait at the same time.
        raft.parked_max = roster.node_count() + 2;
    }
    raft.recovery_point_bytes = settings.recovery_point_bytes;
    raft.producers_max = settings.producers_max;
    raft.quirks = plan.quirks;
    let mut config = node::Config::new(raft);
    config.connections_max = settings.connections_max;
    if has_little_memory {
        config.requests_in_flight_max = 2;
    }
    // Enough for the batches of these clients. Small limits are cheap to examine.
    config.inflated_bytes_max = 2 * BATCH_BYTES + 64 * value_bytes_max(plan);
    config.raft.batch_bytes_max = config.raft.batch_bytes_max.min(config.inflated_bytes_max);
    if plan.workload.iter().any(|work| work.kind.is_about_keys()) {
        config.machine = MachineKind::Kv;
    }
    config
}

/// The most bytes of records that may be in a leader's memory and not yet durable: its limit, which the last batch may
/// pass, and the answer to a fetch from before its election.
fn unflushed_bytes_allowed(plan: &Plan) -> u64 {
    let settings = &plan.settings;
    let batch_bytes = BATCH_BYTES + BATCH_VALUES * value_bytes_max(plan);
    (unflushed_bytes_max(settings) + settings.fetch_bytes_max + batch_bytes) as u64
}

fn unflushed_bytes_max(settings: &Settings) -> usize {
    settings.log_tail_bytes / 16
}

fn value_bytes_max(plan: &Plan) -> usize {
    plan.workload.iter().map(|work| work.value_bytes).max().unwrap_or(0)
}

/// The most connections that a node may open within a second: to each other node one in each back-off of a fast clock,
/// and more after changes of its role or superseded requests.
pub fn connects_max(plan: &Plan) -> u64 {
    let others = Roster::initial(plan).node_count().saturating_sub(1) as u64;
    let pauses = 1_000_000_000 / plan.settings.retry_backoff.as_nanos().max(1) as u64;
    others * (pauses * 6 / 5 + CONNECTS_BESIDES)
}

/// Simulated clients send smaller batches than these bytes and so many values.
const BATCH_BYTES: usize = 16 << 10;
const BATCH_VALUES: usize = 8;

/// Below this size of the log's tail in memory, all limits of a node are low.
const LITTLE_MEMORY_BYTES: usize = 256 << 10;

/// Where a host listens to clients: at its only listener, or at its second: `n3:9093`.
pub fn client_listener(plan: &Plan, id: HostId) -> Listener {
    match plan.settings.listeners {
        1 => listener(id),
        _ => Listener { name: "CLIENTS".into(), endpoint: Endpoint::new(&format!("n{}", id.0), CLIENT_PORT) },
    }
}

/// Where a host listens to other hosts, and to clients if it has one listener: `n3:9092`.
pub fn listener(id: HostId) -> Listener {
    Listener { name: "PLAINTEXT".into(), endpoint: Endpoint::new(&format!("n{}", id.0), PORT) }
}

/// The host that listens at an endpoint.
pub fn host_at(endpoint: &Endpoint, hosts: usize) -> Option<HostId> {
    let number: u32 = endpoint.host.strip_prefix('n')?.parse().ok()?;
    ([PORT, CLIENT_PORT].contains(&endpoint.port) && (number as usize) < hosts).then_some(HostId(number))
}

/// The effects that a power loss may have under this plan's faults.
pub fn crash_model(plan: &Plan) -> CrashModel {
    let is_on = |kind| plan.faults.contains_key(&kind);
    CrashModel {
        torn: is_on(FaultKind::Torn),
        sectors: is_on(FaultKind::LostSectors),
        entries: is_on(FaultKind::LostEntries),
    }
}

fn drift(plan: &Plan, stream: &mut Stream) -> i64 {
    match plan.faults.contains_key(&FaultKind::Drift) {
        true => stream.around_zero(plan.settings.drift_ppm),
        false => 0,
    }
}

const PORT: u16 = 9092;
const CLIENT_PORT: u16 = 9093;

/// Connections to one node within a second that do not follow a failure.
const CONNECTS_BESIDES: u64 = 25;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_that_waited_for_a_paused_process_are_no_busy_loop() {
        let mut counter = WorkCounter::default();
        counter.continues(Instant(5));
        (0..100_000).for_each(|_| counter.stepped(Instant(5), 1));
        counter.stepped(Instant(6), 1);
        assert_eq!(counter.effort.steps_in_busiest_second, 1);
    }
}
