//! A local quorum in the foreground: started, described as it runs, stopped with Ctrl-C.
//!
//! A node that dies by itself is reported and not restarted, so that the user sees whether the others go on. A signal asks
//! each node once to stop (SIGTERM), and waits. `folder` keeps the settings with the data, and `setup` joins them with the
//! options of a start.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "processes are waited for in real time")]

mod error;
mod folder;
mod node_file;
mod setup;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitStatus;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::ids::Endpoint;
use crate::node::ServerConfig;
use crate::real_quorum::members::{ExitedNode, Members, Signal, system};
use crate::real_quorum::quorum::folder::Folder;
use crate::real_quorum::quorum::node_file::NodeFile;
use crate::real_quorum::quorum::setup::reachable;
use crate::server::signals::Interrupt;

pub use error::QuorumError;

/// The options of one start. Those that are not given keep the values that the folder has.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// An absolute path.
    pub directory: PathBuf,
    pub nodes: Option<u16>,
    pub base_port: Option<u16>,
    /// Whether the quorum must be dynamic.
    pub is_dynamic: bool,
    /// Properties for every node.
    pub overrides: Vec<(String, String)>,
}

/// An event of the quorum, for the terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Event {
    /// A warning about the properties of the nodes, or about a slow first election.
    Warning(String),
    /// A node's process runs.
    Started { node: u16, endpoint: Endpoint, process: u32, properties: PathBuf },
    /// A leader was elected, or another one.
    Leads { node: u16, epoch: i32 },
    /// The first leader was elected, and clients can use this topic at these addresses.
    Ready { topic: String, bootstrap: Vec<Endpoint> },
    /// A node's process ended by itself.
    Died(ExitedNode),
    /// The watcher was asked to stop and asks the nodes.
    Stopping,
    /// A node ended because it was asked to.
    Stopped { node: u16, status: ExitStatus },
}

/// Starts a quorum and watches it until a signal arrives. `tell` gets each event as it happens.
pub(crate) fn watch(options: &Options, mut tell: impl FnMut(Event)) -> Result<(), QuorumError> {
    let interrupt = Interrupt::on_signals().map_err(|source| system("catch signals", source))?;
    let folder = Folder::open(&options.directory)?;
    let files = setup::node_files(options, &folder)?;
    let configs = files.iter().map(|file| file.settings()).collect::<Result<Vec<_>, QuorumError>>()?;
    warnings(&configs).for_each(|warning| tell(Event::Warning(warning)));
    let mut members = start(&folder, &files, &configs, &interrupt)?;
    for NodeFile { node, path, .. } in files {
        let process = members.process_id(node).expect("invariant: no end was reported yet");
        tell(Event::Started { node, endpoint: members.endpoint(node).clone(), process, properties: path });
    }
    let bootstrap = configs.iter().map(|config| reachable(&config.node.advertised[0].endpoint)).collect();
    let mut ready = Some(Event::Ready { topic: configs[0].node.topic.to_string(), bootstrap });
    let patience = Instant::now() + LEADER_WITHIN;
    let (mut leader, mut doubts_from) = (None, Some(Instant::now() + LEADER_USUALLY_WITHIN));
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
            ready.take().into_iter().for_each(&mut tell);
        }
        if doubts_from.take_if(|at| leader.is_none() && Instant::now() > *at).is_some() {
            for &node in &running {
                let (log, line) = (members.plan().said_file(node), members.last_line(node));
                tell(Event::Warning(format!("no node leads yet. The last line of {} is: {line}", log.display())));
            }
        }
        if leader.is_none() && Instant::now() > patience {
            let silence = members.silence().map(std::io::Error::other);
            stop(&mut members, &mut tell)?;
            let no_leader = QuorumError::NoLeader { after: LEADER_WITHIN };
            let named = silence.map(|silence| system(no_leader.to_string(), silence).into());
            return Err(named.unwrap_or(no_leader));
        }
        sleep(PAUSE);
    }
    tell(Event::Stopping);
    stop(&mut members, &mut tell)
}

/// Writes the files and starts the nodes. If a port is in use, no file changes.
fn start(
    folder: &Folder,
    files: &[NodeFile],
    configs: &[ServerConfig],
    interrupt: &Interrupt,
) -> Result<Members, QuorumError> {
    let endpoints = configs.iter().map(|config| reachable(&config.listeners[0].endpoint)).collect();
    let mut members = Members::at_endpoints(folder.directory(), endpoints, interrupt)?;
    folder.write(files)?;
    members.format_if_new()?;
    folder.write_record(files.len() as u16)?;
    members.launch_all()?;
    Ok(members)
}

/// The warnings that the nodes write only to their logs, each once.
fn warnings(configs: &[ServerConfig]) -> impl Iterator<Item = String> {
    let all = configs.iter().flat_map(|config| config.warnings.iter().cloned());
    BTreeSet::from_iter(all).into_iter()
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
    if nodes.is_empty() { Ok(()) } else { Err(QuorumError::Killed { nodes, after: STOP_WITHIN }) }
}

/// How often the watcher looks.
const PAUSE: Duration = Duration::from_millis(200);
/// After this time without a leader, the user gets the news of the nodes. They may wait for damaged records, for example.
const LEADER_USUALLY_WITHIN: Duration = Duration::from_secs(10);
/// How long the first election may take.
const LEADER_WITHIN: Duration = Duration::from_secs(60);
/// How long nodes may take to hand over and to sync.
const STOP_WITHIN: Duration = Duration::from_secs(30);
