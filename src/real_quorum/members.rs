//! Nodes of a local quorum, each a process of its own: this program as `serve`.
//!
//! Everything stays in one directory, so that a quorum can be looked at, started again on its data, or taken apart by
//! hand:
//!
//! ```text
//!  DIR/node-1.properties   what `serve` was given          DIR/node-1.log   what it said on stdout and stderr
//!  DIR/node-1/             its log.dirs
//! ```
//!
//! Where none of the nodes has data yet, the quorum begins here, and its directories say that their voters are new. A node
//! that comes back without its data later may have voted: it asks the others first, as any node does.
//!
//! Nodes run in process groups of their own: a Ctrl-C in the terminal reaches only the command that has started them.
//!
//! **Invariants**
//! - no process outlives the value, nor the process that has started it, however they end;
//! - a node gets no request until its own process has said that it holds its ports, because another server may listen there;
//! - a process that has ended is reported once, by [`Members::ended`] or [`Members::await_end`].

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "real processes, files and time")]

mod launching;
mod of_scenario;

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::ops::Range;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::{Child, ExitStatus};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use rustix::process::{Pid, getppid, kill_process};

pub use rustix::process::Signal;

use crate::ids::Endpoint;
use crate::log::checkpoint::escape;
use crate::node::Properties;
use crate::os::usage;
use crate::server::data::start::begin_quorum;
use crate::server::run::{ServeError, read_properties};
use crate::server::signals::Interrupt;
use crate::server::{admin, config_file};

pub(crate) use launching::tell_listening;
pub(crate) use of_scenario::ScenarioNodes;

/// The settings of a quorum.
#[derive(Clone, Debug)]
pub struct Plan {
    /// How many nodes, with ids from 1.
    pub nodes: u16,
    /// Port of node 1; the others follow it.
    pub base_port: u16,
    /// The addresses that clients and other nodes connect to, in the order of the nodes; the nodes' own ports if there are
    /// none.
    pub advertised: Vec<Endpoint>,
    /// Port on which node 1 serves metrics, if any does; the others follow it.
    pub metrics_base_port: Option<u16>,
    /// Where everything is kept.
    pub directory: PathBuf,
    /// Properties for every node, after the generated ones.
    pub overrides: Vec<(String, String)>,
}

/// Whether the properties of a quorum list its voters, or its log does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuorumKind {
    Static,
    Dynamic,
}

/// Something that the operating system refused.
#[derive(Debug)]
pub struct SystemError {
    /// The action that failed.
    pub what: String,
    /// Its answer.
    pub source: io::Error,
}

/// A node whose process has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExitedNode {
    /// Its id.
    pub node: u16,
    pub status: ExitStatus,
    /// The last line that it said.
    pub last_line: String,
}

/// The nodes of one quorum.
#[derive(Debug)]
pub struct Members {
    plan: Plan,
    program: PathBuf,
    /// Those of the plan; for a scenario also node 0.
    ids: Range<u16>,
    /// In the order of the ids.
    processes: Vec<Option<Child>>,
    /// In the order of the ids.
    ports: Vec<HeldPorts>,
    /// Where the nodes listen, in the order of the ids.
    endpoints: Vec<Endpoint>,
    /// The sockets on which new processes send their status, by id; `None` if the nodes send none.
    status_sockets: Option<BTreeMap<u16, UnixStream>>,
    interrupt: Interrupt,
}

/// Whether our process of a node holds the node's ports. Clones share the answer.
#[derive(Clone, Debug, Default)]
pub(crate) struct HeldPorts(Arc<AtomicBool>);

impl HeldPorts {
    /// False before the process has reported, and after its end.
    pub fn are_held(&self) -> bool {
        self.0.load(Ordering::SeqCst)
    }

    fn hold(&self) {
        self.0.store(true, Ordering::SeqCst);
    }

    fn release(&self) {
        self.0.store(false, Ordering::SeqCst);
    }
}

impl QuorumKind {
    /// The key of the list by which nodes find each other, and which they tell to clients.
    pub(crate) fn key(self) -> &'static str {
        match self {
            QuorumKind::Static => "controller.quorum.voters",
            QuorumKind::Dynamic => "controller.quorum.bootstrap.servers",
        }
    }

    /// That list. The voters have the first endpoints.
    pub(crate) fn list(self, voters: impl Iterator<Item = u16>, endpoints: &[Endpoint]) -> String {
        let items: Vec<String> = match self {
            QuorumKind::Static => endpoints.iter().zip(voters).map(|(at, node)| format!("{node}@{at}")).collect(),
            QuorumKind::Dynamic => endpoints.iter().map(Endpoint::to_string).collect(),
        };
        items.join(",")
    }

    fn property(self, voters: impl Iterator<Item = u16>, endpoints: &[Endpoint]) -> String {
        format!("{}={}", self.key(), self.list(voters, endpoints))
    }
}

impl Plan {
    /// One node in this folder, without a port.
    pub(crate) fn in_folder(directory: &Path) -> Plan {
        let (advertised, overrides) = (Vec::new(), Vec::new());
        Plan { nodes: 1, base_port: 0, advertised, metrics_base_port: None, directory: directory.into(), overrides }
    }

    /// Where clients find the nodes, in the order of their ids.
    pub fn clients_endpoints(&self) -> Vec<Endpoint> {
        match self.advertised.is_empty() {
            true => self.ids().map(|node| self.endpoint(node)).collect(),
            false => self.advertised.clone(),
        }
    }

    /// Where a node listens.
    pub fn endpoint(&self, node: u16) -> Endpoint {
        Endpoint::new("localhost", self.base_port.wrapping_add(node).wrapping_sub(1))
    }

    /// Where a node serves metrics.
    pub fn metrics(&self, node: u16) -> Option<Endpoint> {
        self.metrics_base_port.map(|port| Endpoint::new("localhost", port + node - 1))
    }

    /// A node's `log.dirs`.
    pub fn log_directory(&self, node: u16) -> PathBuf {
        self.directory.join(format!("node-{node}"))
    }

    /// A node's properties file.
    pub fn properties_file(&self, node: u16) -> PathBuf {
        self.directory.join(format!("node-{node}.properties"))
    }

    /// The file that receives a node's output.
    pub fn said_file(&self, node: u16) -> PathBuf {
        self.directory.join(format!("node-{node}.log"))
    }

    /// The nodes.
    pub fn ids(&self) -> impl Iterator<Item = u16> + use<> {
        1..=self.nodes
    }

    /// The warnings of a node about the overrides. A node reports errors itself.
    pub(crate) fn warnings(&self, kind: QuorumKind) -> Vec<String> {
        let generated = Plan { overrides: Vec::new(), ..self.clone() }.properties(1, kind);
        let Ok(generated) = Properties::parse(generated.as_bytes()) else { return Vec::new() };
        config_file::settings_of(generated, &self.overrides).map_or(Vec::new(), |settings| settings.warnings)
    }

    fn write_properties(&self, kind: QuorumKind) -> Result<(), SystemError> {
        self.ids().try_for_each(|node| {
            let file = self.properties_file(node);
            fs::write(&file, self.properties(node, kind)).map_err(|source| system(shown(&file), source))
        })
    }

    pub(super) fn properties(&self, node: u16, kind: QuorumKind) -> String {
        let quorum = kind.property(self.ids(), &self.clients_endpoints());
        self.properties_with(node, &quorum, self.advertised.get(usize::from(node) - 1), &self.overrides)
    }

    fn properties_with(
        &self,
        node: u16,
        quorum: &str,
        advertised: Option<&Endpoint>,
        overrides: &[(String, String)],
    ) -> String {
        let directory = self.log_directory(node).display().to_string();
        let key = directory_key(&directory);
        let mut text = format!(
            "{HEADER}\nnode.id={node}\nlisteners=PLAINTEXT://{}\n{quorum}\n{key}={}\n",
            self.endpoint(node),
            escape(&directory)
        );
        if let Some(advertised) = advertised {
            text += &format!("advertised.listeners=PLAINTEXT://{advertised}\n");
        }
        for (key, value) in overrides {
            text += &property_line(key, value);
        }
        text
    }
}

impl Members {
    /// Writes the directories and properties of a quorum, none of whose nodes runs yet.
    pub(crate) fn prepare(plan: Plan, kind: QuorumKind) -> Result<Members, SystemError> {
        let ids = 1..plan.nodes + 1;
        let members = Members::in_directory(plan, ids)?;
        members.plan.write_properties(kind)?;
        // The node itself reports errors in its properties or its directory.
        let _ = vouch(&members.plan, members.ids());
        Ok(members)
    }

    /// Makes the directory, but no file.
    fn in_directory(plan: Plan, ids: Range<u16>) -> Result<Members, SystemError> {
        let program = std::env::current_exe().map_err(|source| system("find this program", source))?;
        // The properties file would name another directory, because it can hold only UTF-8.
        if plan.directory.to_str().is_none() {
            let why = io::Error::new(io::ErrorKind::InvalidInput, "expected a path in UTF-8, as properties need it");
            return Err(system(shown(&plan.directory), why));
        }
        fs::create_dir_all(&plan.directory).map_err(|source| system(shown(&plan.directory), source))?;
        let processes = ids.clone().map(|_| None).collect();
        let ports = ids.clone().map(|_| HeldPorts::default()).collect();
        let endpoints = ids.clone().map(|node| plan.endpoint(node)).collect();
        let interrupt = Interrupt::default();
        Ok(Members { plan, program, ids, processes, ports, endpoints, status_sockets: None, interrupt })
    }

    /// Where a node listens.
    pub(crate) fn endpoint(&self, node: u16) -> &Endpoint {
        &self.endpoints[self.index(node)]
    }

    /// The nodes.
    pub(crate) fn ids(&self) -> Range<u16> {
        self.ids.clone()
    }

    /// Writes other addresses into the properties of a dynamic quorum. Each node reads them at its next start.
    pub(crate) fn advertise(&mut self, advertised: Vec<Endpoint>) -> Result<(), SystemError> {
        self.plan.advertised = advertised;
        self.plan.write_properties(QuorumKind::Dynamic)
    }

    /// The settings of this quorum.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Whether a node has been started and has not been reported as ended.
    pub fn is_running(&self, node: u16) -> bool {
        self.processes[self.index(node)].is_some()
    }

    /// Whether a node holds its ports, from now on.
    pub(crate) fn ports(&self, node: u16) -> &HeldPorts {
        &self.ports[self.index(node)]
    }

    /// The flag that ends the waits for this quorum.
    pub(crate) fn interrupt(&self) -> &Interrupt {
        &self.interrupt
    }

    /// Sleeps. An interrupt ends the sleep with an error.
    pub(crate) fn pause(&self, time: Duration) -> Result<(), SystemError> {
        let end = Instant::now() + time;
        loop {
            self.interrupt.check().map_err(|source| system("wait for the nodes", source))?;
            let rest = end.saturating_duration_since(Instant::now());
            if rest.is_zero() {
                return Ok(());
            }
            sleep(rest.min(END_POLL));
        }
    }

    /// The nodes that run.
    pub fn running(&self) -> Vec<u16> {
        self.ids().filter(|&node| self.is_running(node)).collect()
    }

    /// The id of a node's process, while it runs.
    pub fn process_id(&self, node: u16) -> Option<u32> {
        self.processes[self.index(node)].as_ref().map(Child::id)
    }

    /// Memory that a node which runs holds at this moment; 0 where the system has no `/proc`.
    pub fn resident_bytes(&self, node: u16) -> u64 {
        let id = self.process_id(node).expect("invariant: the node runs");
        usage::resident_bytes(id.into())
    }

    /// Sends a signal to a node that runs.
    pub fn signal(&self, node: u16, signal: Signal) {
        let id = self.process_id(node).and_then(|id| Pid::from_raw(id as i32));
        if let Some(id) = id {
            // A process that has just ended cannot be asked for anything any more, and will be reported.
            let _ = kill_process(id, signal);
        }
    }

    /// Ends a node at once, and waits until it is gone.
    pub fn kill(&mut self, node: u16) {
        if let Some(mut process) = self.take_process(node) {
            let _ = process.kill();
            let _ = process.wait();
        }
    }

    /// Waits for a node that was asked to stop.
    pub fn await_end(&mut self, node: u16, within: Duration) -> Option<ExitStatus> {
        let end = Instant::now() + within;
        loop {
            let process = self.slot(node).as_mut()?;
            if let Ok(Some(status)) = process.try_wait() {
                self.take_process(node);
                return Some(status);
            }
            if Instant::now() > end {
                return None;
            }
            sleep(END_POLL);
        }
    }

    /// Nodes that have ended since this was asked last.
    pub fn ended(&mut self) -> Vec<ExitedNode> {
        let mut all = Vec::new();
        for node in self.ids() {
            let Some(process) = self.slot(node) else { continue };
            if let Ok(Some(status)) = process.try_wait() {
                self.take_process(node);
                all.push(ExitedNode { node, status, last_line: self.last_line(node) });
            }
        }
        all
    }

    /// The last line that a node has said.
    pub fn last_line(&self, node: u16) -> String {
        let said = fs::read(self.plan.said_file(node)).unwrap_or_default();
        last_words(&String::from_utf8_lossy(&said)).to_owned()
    }

    /// Removes everything that a node that does not run has stored.
    pub fn wipe(&self, node: u16) -> Result<(), SystemError> {
        assert!(!self.is_running(node), "node {node} must not run while its directory is wiped");
        let directory = self.plan.log_directory(node);
        fs::remove_dir_all(&directory).map_err(|source| system(shown(&directory), source))
    }

    /// The leader and its epoch, according to the nodes among `nodes` that run. The answer with the newest epoch wins; a node that
    /// is cut off knows only older ones.
    pub fn leader(&self, nodes: &[u16]) -> Option<(i32, u16)> {
        let running = nodes.iter().copied().filter(|&node| self.ports(node).are_held() && !self.interrupt.is_set());
        let told = running.filter_map(|node| admin::leader(self.endpoint(node)).ok());
        let newest = told.filter_map(|(leader, epoch)| Some((epoch, leader?))).max();
        newest.and_then(|(epoch, leader)| Some((epoch, u16::try_from(leader).ok()?)))
    }

    /// Names a node that holds its port and does not answer, such as a paused one.
    pub(crate) fn silence(&self) -> Option<String> {
        let mut listening = self.ids().filter(|&node| self.ports(node).are_held() && !self.interrupt.is_set());
        let node = listening.find(|&node| admin::leader(self.endpoint(node)).is_err())?;
        Some(format!("node {node} does not answer on {}", self.endpoint(node)))
    }

    fn take_process(&mut self, node: u16) -> Option<Child> {
        self.ports(node).release();
        self.slot(node).take()
    }

    fn slot(&mut self, node: u16) -> &mut Option<Child> {
        let index = self.index(node);
        &mut self.processes[index]
    }

    fn index(&self, node: u16) -> usize {
        usize::from(node - self.ids.start)
    }
}

impl Drop for Members {
    fn drop(&mut self) {
        for node in self.ids() {
            self.kill(node);
        }
    }
}

/// A line of a properties file.
pub(super) fn property_line(key: &str, value: &str) -> String {
    // A key has blanks only within it. In a value, a colon needs no escape, and addresses are easier to edit without.
    format!("{}={}\n", escape(key).replace(' ', "\\ "), escape(value).replace("\\:", ":"))
}

/// The key that can name this data directory. A comma splits log.dirs, but not metadata.log.dir. That one takes precedence over a
/// log.dirs among the overrides.
pub(super) fn directory_key(directory: &str) -> &'static str {
    if directory.contains(',') { "metadata.log.dir" } else { "log.dirs" }
}

/// Ends this process when its parent ends. A parent that is killed, or whose terminal is closed, can end nothing itself.
pub fn end_with(parent: u32) -> io::Result<()> {
    #[cfg(target_os = "linux")]
    rustix::process::set_parent_process_death_signal(Some(Signal::KILL))?;
    // Other systems have no such signal. They give an orphan another parent, which a thread can notice.
    #[cfg(not(target_os = "linux"))]
    std::thread::Builder::new().name("parent".into()).spawn(move || {
        while is_child_of(parent) {
            sleep(Duration::from_millis(100));
        }
        kill_process(rustix::process::getpid(), Signal::KILL)
    })?;
    // It may have ended before.
    match is_child_of(parent) {
        true => Ok(()),
        false => Err(io::Error::other("the process that has started this node is gone")),
    }
}

fn is_child_of(parent: u32) -> bool {
    getppid().is_some_and(|found| found.as_raw_pid() == parent as i32)
}

/// The voters of a quorum whose directories are made here are new.
fn vouch(plan: &Plan, voters: Range<u16>) -> Result<(), ServeError> {
    let configs = voters.map(|node| read_properties(&plan.properties_file(node), &[]));
    Ok(begin_quorum(&configs.collect::<Result<Vec<_>, _>>()?)?)
}

/// The last line of a log, or after a panic its message, although notes of Rust and a backtrace may follow. Of several panics, the
/// first one is the cause of the others.
fn last_words(said: &str) -> &str {
    let (mut message, mut first) = ("", None);
    // Lines of the log begin with their time.
    for line in said.lines().rev().take_while(|line| !line.starts_with('[')) {
        if line.starts_with("thread '") && line.contains(" panicked at ") {
            first = Some(message);
        }
        message = line;
    }
    first.or(said.lines().last()).unwrap_or_default()
}

fn shown(path: &Path) -> String {
    path.display().to_string()
}

/// The error for a failed action.
pub fn system(what: impl Into<String>, source: io::Error) -> SystemError {
    SystemError { what: what.into(), source }
}

impl std::fmt::Display for SystemError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.what, self.source)
    }
}

impl std::error::Error for SystemError {}

/// The line by which kraftbed knows the properties files that it has written.
pub(super) const HEADER: &str = "# Written by kraftbed.";

/// How often a process that was asked to stop is looked at.
const END_POLL: Duration = Duration::from_millis(10);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::ServerConfig;

    #[test]
    fn a_property_is_read_as_it_was_given() {
        let hostile = " it's é\nnode.id=9\\ #\u{1b}[31m😀, ";
        let overrides = vec![("cluster.id".to_owned(), hostile.to_owned()), (format!("a b{hostile}"), String::new())];
        let directory = PathBuf::from(format!("/tmp/{hostile}"));
        let plan = Plan { nodes: 1, base_port: 9, advertised: vec![], metrics_base_port: None, directory, overrides };
        let read = Properties::parse(plan.properties(1, QuorumKind::Static).as_bytes()).expect("well-formed");
        let value = |key: &str| read.find(key).map(|property| property.value.clone());
        assert_eq!(value("cluster.id").as_deref(), Some(hostile));
        assert_eq!(value(&format!("a b{hostile}")).as_deref(), Some(""));
        let config = ServerConfig::of(&read).expect("a configuration");
        assert_eq!(config.log_dir, plan.log_directory(1).display().to_string());
        assert_eq!(value("node.id").as_deref(), Some("1"));
    }

    #[test]
    fn the_last_words_of_a_panic_are_its_message() {
        let log = "[2026-12-23 08:39:53,221] INFO [KafkaRaftServer id=1] started\n";
        let panic = "\nthread 'main' (7) panicked at src/raft/gate.rs:1:9:\ninvariant: it is written\n";
        let note = "note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace\n";
        assert_eq!(last_words(&[log, panic, note].concat()), "invariant: it is written");
        let other =
            "\nthread 'main' (8) panicked at src/server/disk.rs:1:9:\nthe disk thread must not end before the disk\n";
        assert_eq!(last_words(&[log, panic, note, other].concat()), "invariant: it is written");
        assert_eq!(last_words(&[panic, note, log].concat()), log.trim_end(), "it was started again");
        assert_eq!(last_words(&[log, "Exiting: the disk is full\n"].concat()), "Exiting: the disk is full");
        assert_eq!(last_words(""), "");
    }

    #[test]
    fn an_override_moves_the_data() {
        let overrides = vec![("log.dirs".to_owned(), "/data".to_owned())];
        let directory = PathBuf::from("/tmp/q");
        let plan = Plan { nodes: 1, base_port: 9, advertised: vec![], metrics_base_port: None, directory, overrides };
        let read = Properties::parse(plan.properties(1, QuorumKind::Static).as_bytes()).expect("well-formed");
        assert_eq!(ServerConfig::of(&read).expect("a configuration").log_dir, "/data");
    }
}
