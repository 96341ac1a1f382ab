//! The loop of a real node, and [`serve`]: from a properties file to the exit of the process.
//!
//! A turn: wait for readiness, step the node with everything that arrived, let all frames leave, then touch the disk and
//! step the node with the completed disk operations. Frames leave before the disk is touched, so a commit takes one round trip
//! *beside* one flush instead of after it; the node itself holds back messages that must wait for the disk.

mod notes;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::ids::{DirectoryId, Endpoint, Offset};
use crate::log::{DiskSeq, Gone};
use crate::node::output::Output;
use crate::node::settings::ServerConfig;
use crate::node::start::{AtHole, StartSettings};
use crate::node::{Input, Node};
use crate::protocol::ConnectionId;
use crate::raft::note::Note;
use crate::raft::{Voter, VoterSet};
use crate::server::bootstrap_monitor::BootstrapMonitor;
use crate::server::commit_phases::CommitPhases;
use crate::server::config_file;
use crate::server::console::{Console, Level, Log};
use crate::server::data::allow_vote;
use crate::server::data::cache::PageCache;
use crate::server::data::disk::Disk;
use crate::server::data::files::{DataDirectory, FileError};
use crate::server::data::marks::Marks;
use crate::server::data::reader::Reader;
use crate::server::data::start::{StartError, prepare};
use crate::server::entropy;
use crate::server::limits;
use crate::server::load::myself::{Plan, SelfLoad};
use crate::server::metrics::Watched;
use crate::server::net::binding::BindError;
use crate::server::net::network::Event;
use crate::server::process::Process;
use crate::server::snapshot_monitor::SnapshotMonitor;
use crate::server::vote_right_monitor::VoteRightMonitor;
use crate::server::voter_monitor::VoterMonitor;
use crate::time::Instant;

/// The settings of a server.
#[derive(Clone, Debug)]
pub struct Options {
    /// The properties file.
    pub file: PathBuf,
    /// Properties that replace those of the file.
    pub overrides: Vec<(String, String)>,
    /// The id of the data directory: given to an empty one, expected of any other.
    pub directory_id: Option<DirectoryId>,
    /// Which lines of the log are written.
    pub log_level: Level,
    /// Where to serve metrics, `HOST:PORT`.
    pub metrics: Option<String>,
    /// The load that the node makes while it leads.
    pub self_load: Option<Plan>,
}

/// One node at work.
#[derive(Debug)]
pub struct Server {
    node: Node,
    process: Process,
    disk: Disk,
    reader: Reader,
    cache: PageCache,
    self_load: Option<SelfLoad>,
    bootstrap: BootstrapMonitor,
    snapshots: SnapshotMonitor,
    voters: VoterMonitor,
    phases: CommitPhases,
    /// The reason why the node has stopped by itself.
    failure: Option<String>,
    marks: Marks,
    /// Reused by every step.
    outputs: Vec<Output>,
    /// Connections that are being made, since when, and where they lead.
    connecting: BTreeMap<ConnectionId, (Instant, Endpoint)>,
    /// Endpoints that could not be reached, with each reason that the log has.
    unreachable: BTreeSet<(Endpoint, String)>,
    /// Completed disk operations; reused by every turn.
    durable: Vec<DiskSeq>,
    life: ServerPhase,
    /// Set while the node stops in order to start again, with the offset of the hole that this start must find.
    restarts_for: Option<Offset>,
}

/// How far a server has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ServerPhase {
    Running,
    /// The node was asked to stop and hands over.
    Stopping,
    Stopped,
}

/// Why a server ended other than by being asked to.
#[derive(Debug)]
pub enum ServeError {
    /// The properties file cannot be read or understood.
    Configuration(String),
    /// The node could not start.
    Start(StartError),
    /// A listener could not be bound.
    Bind(BindError),
    /// Metrics cannot be served there.
    Metrics(String, io::Error),
    /// A file operation failed; the next start recovers from the files as they are.
    File(FileError),
    /// Polling failed, or a thread or a pipe could not be made.
    System(io::Error),
}

/// Runs the node that a properties file describes until it is asked to stop. If it ends for another reason, the last line of
/// its log says why. `on_listening` is called once the node holds all its ports, and `on_turn` before each wait for input.
pub(crate) fn serve(
    options: &Options,
    on_listening: impl FnOnce(),
    on_turn: impl FnMut(&Node),
) -> Result<(), ServeError> {
    let (log, file) = (Log(options.log_level), options.file.display());
    let outcome = read_properties(&options.file, &options.overrides).and_then(|settings| {
        for warning in &settings.warnings {
            log.line(Level::Warn, "KafkaConfig", format_args!("{file}: {warning}"));
        }
        for ignored in &settings.ignored {
            log.line(Level::Debug, "KafkaConfig", format_args!("{file}: {ignored}"));
        }
        run_process(settings, options, on_listening, on_turn)
    });
    if let Err(error) = &outcome {
        log.line(Level::Error, "KafkaRaftServer", format_args!("Exiting: {error}"));
    }
    outcome
}

pub(crate) fn read_properties(file: &Path, overrides: &[(String, String)]) -> Result<ServerConfig, ServeError> {
    config_file::read(file, overrides).map_err(|why| ServeError::Configuration(format!("{}: {why}", file.display())))
}

/// Locks the directory, and runs the node. A damaged node may ask for a new start.
fn run_process(
    mut config: ServerConfig,
    options: &Options,
    on_listening: impl FnOnce(),
    mut on_turn: impl FnMut(&Node),
) -> Result<(), ServeError> {
    let console = Console::new(config.node.raft.id, Log(options.log_level));
    limits::leave_descriptors_for_files(&mut config.node, &console);
    let mut directory = DataDirectory::open(Path::new(&config.log_dir)).map_err(StartError::File)?;
    console.log(Level::Info, "KafkaConfig", format_args!("The only topic is {}", config.node.topic));
    let remedy = allow_vote::command_for_any_folder(&options.file, &options.overrides, directory.root());
    let mut process = Process::new(&config, options.metrics.as_ref(), console, VoteRightMonitor::new(remedy))?;
    let mut settings = prepare(config, options.directory_id, &mut directory, &process.console)?;
    let mut on_listening = Some(on_listening);
    let on_listening = &mut || on_listening.take().into_iter().for_each(|call| call());
    loop {
        let mut server = Server::start(process, settings.clone(), directory.twin(), options, on_listening)?;
        server.run(&mut on_turn)?;
        let Some(offset) = server.restarts_for else { return Ok(()) };
        settings.at_hole = AtHole::StandStill { reads_from: Some(offset) };
        process = server.process;
    }
}

impl Server {
    /// Recovers the node, and listens.
    fn start(
        mut process: Process,
        settings: StartSettings,
        mut directory: DataDirectory,
        options: &Options,
        on_listening: &mut dyn FnMut(),
    ) -> Result<Server, ServeError> {
        let (raft, prng) = (&settings.config.raft, entropy::prng()?);
        let bootstrap = BootstrapMonitor::new(if raft.voters.is_empty() { &raft.bootstrap } else { &[] });
        let self_load = options.self_load.map(|plan| SelfLoad::new(plan, &settings.config.topic, prng));
        let (marks, voters, mut outputs) =
            (Marks::of(directory.root()), VoterMonitor::new(settings.source), Vec::new());
        let node = process.start_node(settings, &mut directory, on_listening, &mut outputs)?;
        let reader = Reader::start(directory.root().to_owned(), process.network.waker())?;
        let cache = PageCache::start(directory.root().to_owned())?;
        let disk = Disk::start(directory, process.network.waker())?;
        let mut server = Server {
            node,
            process,
            disk,
            reader,
            cache,
            self_load,
            bootstrap,
            snapshots: SnapshotMonitor::default(),
            voters,
            phases: CommitPhases::default(),
            failure: None,
            marks,
            outputs,
            connecting: BTreeMap::new(),
            unreachable: BTreeSet::new(),
            durable: Vec::new(),
            life: ServerPhase::Running,
            restarts_for: None,
        };
        server.execute_outputs();
        server.process.console.log(Level::Info, "KafkaRaftServer", "started");
        Ok(server)
    }

    /// Works until the node has stopped.
    fn run(&mut self, on_turn: &mut impl FnMut(&Node)) -> Result<(), ServeError> {
        while self.life != ServerPhase::Stopped {
            self.turn(on_turn)?;
        }
        self.process.console.flush();
        if let Some(why) = self.failure.take() {
            return Err(ServeError::Configuration(why));
        }
        if self.restarts_for.is_none() {
            self.process.console.log(Level::Info, "KafkaRaftServer", "shut down completed");
        }
        Ok(())
    }

    /// Only a start can give up damaged files.
    fn restart_if_asked(&mut self) {
        if let Some(offset) = self.node.take_next_start().filter(|_| self.life == ServerPhase::Running) {
            let what = "The other nodes have removed the damaged records, so this node starts again, and begins its log where they do";
            self.process.console.log(Level::Warn, "LogRecovery", what);
            self.restarts_for = Some(offset);
            self.begin_stop();
        }
    }

    fn begin_stop(&mut self) {
        self.life = ServerPhase::Stopping;
        self.step(Input::Shutdown { deadline: self.process.clock.monotonic() + SHUTDOWN_WITHIN });
    }

    fn turn(&mut self, on_turn: &mut impl FnMut(&Node)) -> Result<(), ServeError> {
        self.work_self_load();
        self.process.network.flush();
        self.work_disk()?;
        self.process.network.flush();
        self.process.console.flush();
        on_turn(&self.node);
        self.process.network.wait(self.patience(), self.process.clock.monotonic())?;
        while let Some(event) = self.process.network.next_event() {
            self.on_event(event)?;
        }
        self.bootstrap.log(self.node.replica(), self.process.clock.monotonic(), &self.process.console);
        for warning in self.process.network.hits().take_warnings() {
            self.process.console.log(Level::Warn, "SocketServer", warning);
        }
        if self.may_read_again()
            || self.node.deadline().is_some_and(|deadline| deadline <= self.process.clock.monotonic())
        {
            self.step(Input::Tick);
        }
        self.restart_if_asked();
        Ok(())
    }

    /// Whether there is memory again for a consumer whose records are on the disk.
    fn may_read_again(&self) -> bool {
        self.node.replica().awaits_response_room() && self.process.network.response_room() > 0
    }

    /// Gives the node the load's frames and the load the node's answers, without a socket between them.
    fn work_self_load(&mut self) {
        let Some(load) = &mut self.self_load else { return };
        load.work(self.process.clock.now());
        while let Some(input) = self.self_load.as_mut().and_then(SelfLoad::next_input) {
            self.step(input);
        }
    }

    /// Carries out what concerns the load's own connections; anything else comes back.
    fn execute_for_self_load(&mut self, output: Output) -> Option<Output> {
        let Some(load) = &mut self.self_load else { return Some(output) };
        let now = self.process.clock.monotonic();
        match output {
            Output::Frame { connection, frame } if load.owns(connection) => {
                if let Some(line) = load.on_frame(now, connection, &frame) {
                    self.process.console.print(&line);
                }
            }
            Output::Close { connection } if load.owns(connection) => load.on_closed(now, connection),
            Output::Hold { connection } if load.owns(connection) => load.hold(connection),
            Output::Resume { connection } if load.owns(connection) => load.resume(connection),
            Output::Note(note) => {
                match note {
                    Note::Leads { .. } => load.claim(now),
                    Note::Became { .. } => load.resign(),
                    _ => {}
                }
                return Some(Output::Note(note));
            }
            other => return Some(other),
        }
        None
    }

    /// How long the poll may sleep.
    fn patience(&self) -> Option<Duration> {
        if self.disk.has_work() || self.reader.has_work() || self.may_read_again() || self.life == ServerPhase::Stopped
        {
            return Some(Duration::ZERO);
        }
        let load = self.self_load.as_ref().and_then(SelfLoad::deadline);
        let deadline = self.node.deadline().into_iter().chain(self.process.network.deadline()).chain(load).min();
        deadline.map(|deadline| self.process.clock.until(deadline))
    }

    fn on_event(&mut self, event: Event) -> Result<(), ServeError> {
        match event {
            Event::Opened { connection, listener } => {
                if let Some((_, endpoint)) = self.connecting.remove(&connection) {
                    self.unreachable.retain(|(known, _)| *known != endpoint);
                }
                self.step(Input::Opened { connection, listener });
            }
            Event::Frame { connection, frame } => self.step(Input::Frame { connection, frame }),
            Event::Closed { connection } => {
                self.log_unreachable(connection);
                self.step(Input::Closed { connection });
            }
            Event::Woken => {
                self.disk.collect(&mut self.durable)?;
                self.tell_durable();
                self.tell_watchers();
            }
            Event::Signalled => self.on_signals(),
        }
        Ok(())
    }

    /// Logs why a connection to another node could not be made: each reason once, until the node is reached. While a machine is
    /// off, two reasons may take turns for hours.
    fn log_unreachable(&mut self, connection: ConnectionId) {
        let Some((began, endpoint)) = self.connecting.remove(&connection) else { return };
        let failure = self.process.network.take_failure(connection).map(|error| error.to_string());
        // The node gives an attempt up when it needs the connection no longer, perhaps at once.
        let is_unanswered = self.process.clock.monotonic().since(began) >= ANSWER_WITHIN;
        let Some(why) = failure.or_else(|| is_unanswered.then(|| "no answer".to_owned())) else { return };
        let failure = (endpoint, why);
        if self.unreachable.contains(&failure) {
            return;
        }
        let (endpoint, why) = &failure;
        self.process.console.log(Level::Warn, "NetworkClient", format_args!("Cannot connect to {endpoint}: {why}"));
        // Peers may name any number of endpoints.
        if self.unreachable.len() >= UNREACHABLE_MAX {
            self.unreachable.clear();
        }
        self.unreachable.insert(failure);
    }

    fn tell_watchers(&mut self) {
        // Before its log is adopted, a node has nothing to tell; the disk wakes this thread when it is.
        if let Some(watchers) = self.process.watchers.as_ref().filter(|_| self.node.replica().has_adopted()) {
            let connections = self.process.network.connections();
            let (node, syncs, standing) = (&self.node, self.disk.syncs(), &self.process.standing);
            let watched = Watched { node, hits: self.process.network.hits(), connections, syncs, standing };
            watchers.answer(&watched, &self.snapshots, self.phases.totals);
        }
    }

    /// The first signal asks the node to hand over and stop, a second one does not wait for that.
    fn on_signals(&mut self) {
        for _ in 0..self.process.signals.take() {
            match self.life {
                _ if self.restarts_for.take().is_some() => {}
                ServerPhase::Running => {
                    self.process.console.log(Level::Info, "KafkaRaftServer", "shutting down");
                    self.begin_stop();
                }
                ServerPhase::Stopping => {
                    self.process.console.log(
                        Level::Warn,
                        "KafkaRaftServer",
                        "asked twice: stopping without handing over",
                    );
                    self.life = ServerPhase::Stopped;
                }
                ServerPhase::Stopped => {}
            }
        }
    }

    /// Reads and writes what was asked for, after the frames of the turn have left.
    fn work_disk(&mut self) -> Result<(), ServeError> {
        while let Some((load, result)) = self.reader.advance(|load| self.node.awaits_load(load)) {
            // The node treats a read that fails like one of a damaged file.
            let bytes = result.unwrap_or_else(|error| {
                self.process.network.hits().add("failed reads", self.process.clock.monotonic(), error);
                Err(Gone)
            });
            self.step(Input::Loaded { load, bytes });
            // The answer with these records must not wait for a sync.
            self.process.network.flush();
        }
        if self.disk.has_work() {
            self.phases.on_sync_begun(self.process.clock.monotonic());
        }
        if self.has_followers() {
            self.disk.hand_over();
        } else {
            self.disk.work(&mut self.durable)?;
        }
        self.tell_durable();
        Ok(())
    }

    /// Whether this node leads other voters. During a slow sync it must answer them, or it loses its leadership. Two of them can
    /// also commit records before its own disk has them.
    fn has_followers(&self) -> bool {
        let replica = self.node.replica();
        let is_other = |voter: &Voter| voter.key.id != replica.view().key.id;
        replica.has_adopted() && replica.published().is_leader && replica.voters().iter().any(is_other)
    }

    fn tell_durable(&mut self) {
        let mut durable = std::mem::take(&mut self.durable);
        for seq in durable.drain(..) {
            self.step(Input::DiskDone { seq });
        }
        self.durable = durable;
    }

    fn step(&mut self, input: Input) {
        if self.life == ServerPhase::Stopped {
            return;
        }
        self.node.set_response_room(self.process.network.response_room());
        let now = self.process.clock.now();
        self.node.handle(now, input, &mut self.outputs);
        self.phases.on_step(&self.node.replica().view(), now.monotonic);
        if let Some(id) = self.node.take_duplicate_id() {
            let what = format_args!(
                "two processes run as node {id}. Stop one of them, or give it the right node.id: they count as one voter, so \
                 acknowledged records can be lost"
            );
            self.process.network.hits().add("node.id", self.process.clock.monotonic(), what);
        }
        self.execute_outputs();
        self.process.network.set_backlog(self.node.backlog());
    }

    fn execute_outputs(&mut self) {
        let mut outputs = std::mem::take(&mut self.outputs);
        for output in outputs.drain(..) {
            self.execute(output);
        }
        self.outputs = outputs;
    }

    fn execute(&mut self, output: Output) {
        let Some(output) = self.execute_for_self_load(output) else { return };
        match output {
            Output::Connect { connection, endpoint, .. } => {
                self.process.network.connect(connection, &endpoint, self.process.clock.monotonic());
                self.connecting.insert(connection, (self.process.clock.monotonic(), endpoint));
            }
            Output::Frame { connection, frame } => self.process.network.send(connection, frame),
            Output::Close { connection } => {
                self.log_unreachable(connection);
                self.process.network.close(connection, self.process.clock.monotonic());
            }
            Output::Hold { connection } => self.process.network.hold(connection),
            Output::Resume { connection } => self.process.network.resume(connection),
            Output::File(operation) => {
                self.cache.on_operation(&operation.op, self.node.replica(), self.process.clock.monotonic());
                self.disk.push(operation);
            }
            Output::RaiseRecoveryPoint(operations) => self.disk.raise_recovery_point(operations),
            Output::Load { load, range } => {
                // The search for damage should read the disk, and not the cache.
                if !self.node.replica().is_verifying(load) {
                    self.cache.on_read(self.process.clock.monotonic());
                }
                self.reader.push(load, range);
            }
            // Only the checkers of the simulator need it.
            Output::Applied { .. } => {}
            Output::Printed(line) => self.process.console.print(&line),
            Output::Complaint { about, line } => {
                self.process.network.hits().add(about, self.process.clock.monotonic(), line)
            }
            Output::Warning(line) => self.process.console.log(Level::Warn, "RaftManager", line),
            Output::Waits(wait) => {
                self.process.console.log(Level::Error, "LogRecovery", self.process.standing.wait_with_remedy(&wait))
            }
            Output::Conflict(conflict) => self.on_conflict(conflict),
            Output::Note(note) => self.on_note(note),
            Output::SnapshotNote(note) => {
                self.snapshots.log(
                    &note,
                    self.node.replica().view().log_end,
                    self.process.clock.monotonic(),
                    &self.process.console,
                );
            }
            Output::VoterNote(note) => self.on_voter_note(&note),
            Output::Adopted { .. } => {}
            Output::Stopped => self.life = ServerPhase::Stopped,
        }
    }
}

pub(super) fn endpoints(voters: &VoterSet) -> impl Iterator<Item = &Endpoint> {
    voters.iter().filter_map(|voter| voters.endpoint(voter.key.id))
}

impl fmt::Display for ServeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServeError::Configuration(reason) => f.write_str(reason),
            ServeError::Start(error) => error.fmt(f),
            ServeError::Bind(error) => error.fmt(f),
            ServeError::Metrics(at, error) => write!(f, "cannot serve metrics at {at}: {error}"),
            ServeError::File(error) => write!(f, "{error}; the node stops, because nothing it could say would be sure"),
            ServeError::System(error) => write!(f, "the operating system refuses: {error}"),
        }
    }
}

impl std::error::Error for ServeError {}

impl From<StartError> for ServeError {
    fn from(error: StartError) -> ServeError {
        ServeError::Start(error)
    }
}

impl From<BindError> for ServeError {
    fn from(error: BindError) -> ServeError {
        ServeError::Bind(error)
    }
}

impl From<FileError> for ServeError {
    fn from(error: FileError) -> ServeError {
        ServeError::File(error)
    }
}

impl From<io::Error> for ServeError {
    fn from(error: io::Error) -> ServeError {
        ServeError::System(error)
    }
}

/// How long a connection may take to stand, 500 ms. Then the log may say that there is no answer.
const ANSWER_WITHIN: Duration = Duration::from_millis(500);

/// Failures that are remembered, so that each is logged once.
const UNREACHABLE_MAX: usize = 64;

/// How long a stopping node may take to hand leadership over and sync, 5 s.
const SHUTDOWN_WITHIN: Duration = Duration::from_secs(5);
