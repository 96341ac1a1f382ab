//! A local quorum in the foreground: started, described as it runs, stopped with Ctrl-C.
//!
//! A node that dies by itself is reported and not restarted, so that the user sees whether the others go on. A signal asks
//! each node once to stop (SIGTERM), and waits.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "processes are waited for in real time")]

use std::fmt;
use std::path::{Path, PathBuf};
use std::process::ExitStatus;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::ids::Endpoint;
use crate::lab::members::{ExitedNode, Members, Plan, QuorumKind, Signal, SystemError, system};
use crate::node::Properties;
use crate::node::settings::VoterSource;
use crate::server::data::files::{DataDirectory, FileError};
use crate::server::data::start::{recorded_voters, trace_of_use};
use crate::server::data::storage::random_uuid;
use crate::server::run::read_properties;
use crate::server::signals::Interrupt;

/// An event of the quorum, for the terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A node's process runs.
    Started { node: u16, endpoint: Endpoint, process: u32, properties: PathBuf },
    /// A leader was elected, or another one.
    Leads { node: u16, epoch: i32 },
    /// A node's process ended by itself.
    Died(ExitedNode),
    /// The watcher was asked to stop and asks the nodes.
    Stopping,
    /// A node ended because it was asked to.
    Stopped { node: u16, status: ExitStatus },
}

/// Why a quorum could not be started, or did not end well.
#[derive(Debug)]
pub enum QuorumError {
    /// A file or a process could not be made.
    System(SystemError),
    /// More nodes than ports above the first.
    Ports,
    /// The quorum in this folder runs already, or its files cannot be read.
    File(FileError),
    /// The quorum in this folder was started with another number of nodes.
    OtherSize {
        directory: PathBuf,
        nodes: usize,
    },
    AllDied,
    /// Nodes that did not stop in time were killed.
    Killed {
        nodes: Vec<u16>,
    },
    /// No leader was elected in time.
    NoLeader,
}

impl fmt::Display for QuorumError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            QuorumError::System(error) => error.fmt(f),
            QuorumError::Ports => write!(f, "the last node's port would be above 65535"),
            QuorumError::File(error) => error.fmt(f),
            QuorumError::OtherSize { directory, nodes } => write!(
                f,
                "the quorum in {} was started with --nodes {nodes}. With another number, it could lose records: name that \
                 number, or another folder with --dir",
                directory.display()
            ),
            QuorumError::AllDied => write!(f, "every node has died"),
            QuorumError::Killed { nodes } => {
                write!(f, "killed nodes that did not stop within {STOP_WITHIN:?}: {nodes:?}")
            }
            QuorumError::NoLeader => write!(f, "no node leads after {LEADER_WITHIN:?}"),
        }
    }
}

impl std::error::Error for QuorumError {}

impl From<SystemError> for QuorumError {
    fn from(error: SystemError) -> QuorumError {
        QuorumError::System(error)
    }
}

/// Starts a quorum and watches it until a signal arrives. `tell` gets each event as it happens.
pub fn watch(plan: &Plan, tell: impl FnMut(Event)) -> Result<(), QuorumError> {
    watch_as(plan, QuorumKind::Static, tell)
}

/// As [`watch`], with the kind of a new quorum.
pub(crate) fn watch_as(plan: &Plan, kind: QuorumKind, mut tell: impl FnMut(Event)) -> Result<(), QuorumError> {
    let interrupt = Interrupt::on_signals().map_err(|source| system("catch signals", source))?;
    let mut members = start(plan, kind, &interrupt, &mut tell)?;
    let patience = Instant::now() + LEADER_WITHIN;
    let mut leader = None;
    while !interrupt.is_set() {
        members.ended().into_iter().for_each(|ended| tell(Event::Died(ended)));
        let running = members.running();
        if running.is_empty() {
            return Err(QuorumError::AllDied);
        }
        let newest = members.leader(&running);
        if let Some((epoch, node)) = newest.filter(|_| newest > leader) {
            leader = newest;
            tell(Event::Leads { node, epoch });
        }
        if leader.is_none() && Instant::now() > patience {
            let silence = members.silence().map(std::io::Error::other);
            stop(&mut members, &mut tell)?;
            let named = silence.map(|silence| system(QuorumError::NoLeader.to_string(), silence).into());
            return Err(named.unwrap_or(QuorumError::NoLeader));
        }
        sleep(PAUSE);
    }
    tell(Event::Stopping);
    stop(&mut members, &mut tell)
}

fn start(
    plan: &Plan,
    kind: QuorumKind,
    interrupt: &Interrupt,
    tell: &mut impl FnMut(Event),
) -> Result<Members, QuorumError> {
    if plan.base_port.checked_add(plan.nodes - 1).is_none() {
        return Err(QuorumError::Ports);
    }
    let kind = check_folder(plan, kind)?;
    let members = Members::start(with_cluster_id(plan)?, kind, interrupt)?;
    for node in plan.ids() {
        let process = members.process_id(node).expect("invariant: no end was reported yet");
        let (endpoint, properties) = (plan.endpoint(node), plan.properties_file(node));
        tell(Event::Started { node, endpoint, process, properties });
    }
    Ok(members)
}

/// Unless the user names a `cluster.id`, a quorum goes on with that of its directories, and a new quorum gets a random one.
fn with_cluster_id(plan: &Plan) -> Result<Plan, SystemError> {
    let mut plan = plan.clone();
    if plan.overrides.iter().any(|(key, _)| key == CLUSTER_ID) {
        return Ok(plan);
    }
    let moved = plan.overrides.iter().filter(|(key, _)| ["log.dirs", "metadata.log.dir"].contains(&key.as_str()));
    let moved = moved.flat_map(|(_, list)| list.split(',')).map(|directory| PathBuf::from(directory.trim()));
    let stored = moved.chain(plan.ids().map(|node| plan.log_directory(node))).find_map(|directory| {
        let meta = Properties::parse(&std::fs::read(directory.join("meta.properties")).ok()?).ok()?;
        Some(meta.find(CLUSTER_ID)?.value.clone())
    });
    let failed = |error: String| system("draw a cluster id", std::io::Error::other(error));
    let id = stored.map_or_else(random_uuid, Ok).map_err(|error| failed(error.to_string()))?;
    plan.overrides.push((CLUSTER_ID.to_owned(), id));
    Ok(plan)
}

/// Refuses a folder whose quorum runs, because its properties files would be replaced. Also refuses another number of nodes
/// than before: nodes that lack the newest records could be a majority, elect a leader, and remove these records. Returns the kind
/// of the quorum: a dynamic one stays dynamic, with any number of nodes.
fn check_folder(plan: &Plan, kind: QuorumKind) -> Result<QuorumKind, QuorumError> {
    // Where this file is missing or cannot be understood, there is no quorum to continue.
    let Ok(before) = read_properties(&plan.properties_file(1), &[]) else { return Ok(kind) };
    let log_dir = Path::new(&before.config.log_dir);
    if !log_dir.is_dir() {
        return Ok(kind);
    }
    let directory = DataDirectory::open(log_dir).map_err(QuorumError::File)?;
    if trace_of_use(&directory).map_err(QuorumError::File)?.is_none() {
        return Ok(kind);
    }
    if before.membership.source == VoterSource::Log || recorded_voters(&before).is_some() {
        return Ok(QuorumKind::Dynamic);
    }
    if kind == QuorumKind::Dynamic {
        let why =
            "this quorum is static. Start it without --dynamic, and run `features upgrade --feature kraft.version=1`";
        return Err(system(plan.directory.display().to_string(), std::io::Error::other(why)).into());
    }
    match nodes_in(&plan.properties_file(1)) {
        nodes if nodes == usize::from(plan.nodes) => Ok(kind),
        nodes => Err(QuorumError::OtherSize { directory: plan.directory.clone(), nodes }),
    }
}

/// The number of nodes in the quorum of this properties file. An earlier, larger quorum may have left more files in the
/// folder.
fn nodes_in(properties: &Path) -> usize {
    let text = std::fs::read_to_string(properties).unwrap_or_default();
    let voters = text.lines().find_map(|line| line.strip_prefix("controller.quorum.voters="));
    voters.map_or(1, |voters| voters.split(',').count())
}

/// Asks every node to stop, and waits.
fn stop(members: &mut Members, tell: &mut impl FnMut(Event)) -> Result<(), QuorumError> {
    for node in members.running() {
        members.signal(node, Signal::TERM);
    }
    let end = Instant::now() + STOP_WITHIN;
    while Instant::now() < end && !members.running().is_empty() {
        for ExitedNode { node, status, .. } in members.ended() {
            tell(Event::Stopped { node, status });
        }
        sleep(PAUSE / 10);
    }
    let nodes = members.running();
    if nodes.is_empty() { Ok(()) } else { Err(QuorumError::Killed { nodes }) }
}

const CLUSTER_ID: &str = "cluster.id";

/// How often the watcher looks.
const PAUSE: Duration = Duration::from_millis(200);
/// How long the first election may take.
const LEADER_WITHIN: Duration = Duration::from_secs(60);
/// How long nodes may take to hand over and to sync.
const STOP_WITHIN: Duration = Duration::from_secs(30);
