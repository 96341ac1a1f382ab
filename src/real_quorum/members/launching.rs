//! The one way to start nodes: check that their ports are free, start the processes, and wait until these hold the ports.
//!
//! An open port proves nothing, because another server may have taken it. So each process reports through a socket, its stdin.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use crate::ids::{Endpoint, Listener};
use crate::real_quorum::members::{END_POLL, Members, Plan, QuorumKind, SystemError, shown, system, vouch};
use crate::server::net::binding::check_free;
use crate::server::signals::Interrupt;

impl Plan {
    /// Fails if another process listens on a port of one of these nodes.
    pub(crate) fn check_ports(&self, nodes: impl IntoIterator<Item = u16>) -> Result<(), SystemError> {
        nodes.into_iter().try_for_each(|node| check_ports(node, self.endpoint(node), self.metrics(node)))
    }
}

fn check_ports(node: u16, own: Endpoint, metrics: Option<Endpoint>) -> Result<(), SystemError> {
    for endpoint in std::iter::once(own).chain(metrics) {
        let what = format!("node {node} cannot listen on port {}", endpoint.port);
        check_free(&Listener { name: "PLAINTEXT".into(), endpoint }).map_err(|error| system(what, error.source))?;
    }
    Ok(())
}

impl Members {
    /// Prepares a quorum, and starts all its nodes. If a port is in use, no file changes.
    pub(crate) fn start(plan: Plan, kind: QuorumKind, interrupt: &Interrupt) -> Result<Members, SystemError> {
        let mut members = Members::prepare_on_free_ports(plan, kind, interrupt)?;
        members.launch_all()?;
        Ok(members)
    }

    /// The first half of [`Members::start`].
    pub(crate) fn prepare_on_free_ports(
        plan: Plan,
        kind: QuorumKind,
        interrupt: &Interrupt,
    ) -> Result<Members, SystemError> {
        plan.check_ports(plan.ids())?;
        let mut members = Members::prepare(plan, kind)?;
        members.interrupt = interrupt.clone();
        Ok(members)
    }

    /// Nodes whose properties files the caller writes, and which listen at these endpoints. Fails if a port is in use.
    pub(crate) fn at_endpoints(
        directory: &Path,
        endpoints: Vec<Endpoint>,
        interrupt: &Interrupt,
    ) -> Result<Members, SystemError> {
        let nodes = endpoints.len() as u16;
        let mut members = Members::in_directory(Plan { nodes, ..Plan::in_folder(directory) }, 1..nodes + 1)?;
        members.endpoints = endpoints;
        members.interrupt = interrupt.clone();
        members.check_ports(members.ids())?;
        Ok(members)
    }

    /// Formats the directories of the nodes, unless one of them has data.
    pub(crate) fn format_if_new(&self) -> Result<(), SystemError> {
        let formatted = vouch(&self.plan, self.ids());
        formatted.map_err(|error| system("format the voters", io::Error::other(error.to_string())))
    }

    /// Starts a node that does not run, and waits until it holds its ports or has ended. Returns the process's id. The node ends
    /// with the thread that calls this.
    pub fn launch(&mut self, node: u16) -> Result<u32, SystemError> {
        self.launch_together(&[node])?;
        Ok(self.process_id(node).expect("invariant: the end of the new process was not reported yet"))
    }

    pub(crate) fn launch_all(&mut self) -> Result<(), SystemError> {
        self.launch_together(&Vec::from_iter(self.ids()))
    }

    /// Starts these nodes, and waits until each holds its ports or has ended. An interrupt ends the wait.
    pub(crate) fn launch_together(&mut self, nodes: &[u16]) -> Result<(), SystemError> {
        self.check_ports(nodes.iter().copied())?;
        let reports = nodes.iter().map(|&node| self.spawn(node)).collect::<Result<Vec<_>, _>>()?;
        let end = Instant::now() + START_WITHIN;
        for (&node, report) in nodes.iter().zip(reports) {
            self.await_listening(node, &report, end).map_err(|source| system(format!("start node {node}"), source))?;
            if let Some(sockets) = &mut self.status_sockets {
                sockets.insert(node, report);
            }
        }
        Ok(())
    }

    fn check_ports(&self, mut nodes: impl Iterator<Item = u16>) -> Result<(), SystemError> {
        nodes.try_for_each(|node| check_ports(node, self.endpoint(node).clone(), self.plan.metrics(node)))
    }

    /// Returns the socket on which the new process reports.
    fn spawn(&mut self, node: u16) -> Result<UnixStream, SystemError> {
        assert!(!self.is_running(node), "node {node} runs already");
        let said = self.plan.said_file(node);
        let log = File::options().append(true).create(true).open(&said);
        let log = log.and_then(|log| Ok((log.try_clone()?, log)));
        let (out, err) = log.map_err(|source| system(shown(&said), source))?;
        let (report, stdin) = UnixStream::pair().map_err(|source| system("make a socket", source))?;
        let mut command = Command::new(&self.program);
        command.arg("serve").arg(self.plan.properties_file(node));
        command.args(["--parent", &std::process::id().to_string(), "--tell-listening"]);
        command.args(self.status_sockets.is_some().then_some("--tell-status"));
        if let Some(metrics) = self.plan.metrics(node) {
            command.args(["--metrics", &metrics.to_string()]);
        }
        command.stdin(OwnedFd::from(stdin)).stdout(out).stderr(err).process_group(0);
        let process = command.spawn().map_err(|source| system(shown(&self.program), source))?;
        *self.slot(node) = Some(process);
        Ok(report)
    }

    fn await_listening(&mut self, node: u16, mut report: &UnixStream, end: Instant) -> io::Result<()> {
        report.set_read_timeout(Some(END_POLL))?;
        while !self.interrupt.is_set() {
            match report.read(&mut [0]) {
                // The process ends, and must be gone when the caller asks for ended nodes.
                Ok(0) => return self.slot(node).as_mut().map_or(Ok(()), |process| process.wait().map(drop)),
                Ok(_) => {
                    self.ports(node).hold();
                    break;
                }
                Err(error) if !matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {
                    return Err(error);
                }
                Err(_) if Instant::now() > end => {
                    let why = format!("no port is open after {START_WITHIN:?}. Its log ends: {}", self.last_line(node));
                    return Err(io::Error::new(ErrorKind::TimedOut, why));
                }
                Err(_) => {}
            }
        }
        Ok(())
    }
}

/// Tells the process that has started this node that the node holds its ports.
pub(crate) fn tell_listening() {
    // The parent no longer listens if it was interrupted.
    let _ = rustix::io::write(io::stdin(), b"\n");
}

/// A node without a snapshot reads its whole log before it opens its ports.
const START_WITHIN: Duration = Duration::from_secs(300);
