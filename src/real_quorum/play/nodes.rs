//! The processes of a real run: their signals, their ends, and the starts that steps have planned.

use std::io::BufReader;
use std::net::Shutdown;
use std::os::unix::net::UnixStream;
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::check::kinds::process::Kind;
use crate::check::{NEVER_PANICS, before_numbers};
use crate::interpreter::HostId;
use crate::interpreter::cluster::Process;
use crate::real_quorum::members::{ExitedNode, Members, Signal, SystemError, system};
use crate::real_quorum::play::journal::SharedJournal;
use crate::real_quorum::play::timeline::Lasts;
use crate::real_quorum::status::Report;
use crate::real_quorum::torture::RoundError;
use crate::time::Instant;
use crate::trace::event::{Act, Deed};

#[derive(Debug)]
pub(super) struct Nodes {
    pub members: Members,
    nodes: Vec<Node>,
    journal: SharedJournal,
}

#[derive(Debug)]
struct Node {
    life: Life,
    pause: Option<Pause>,
    /// The socket of the process's status, and the thread that reads it.
    listener: Option<(UnixStream, JoinHandle<()>)>,
    /// Whether a process of this node has opened its port.
    has_listened: bool,
}

#[derive(Clone, Copy, Debug)]
enum Life {
    Running,
    /// The process is killed at its deadline. The next one starts after the downtime, or else by a step.
    Stopping {
        deadline: Instant,
        downtime: Option<Duration>,
    },
    Down {
        until: Option<Instant>,
    },
}

#[derive(Clone, Copy, Debug)]
struct Pause {
    until: Option<Instant>,
}

impl Nodes {
    /// No node runs yet. All start at the first [`Nodes::tend`].
    pub fn new(members: Members, journal: &SharedJournal) -> Nodes {
        let life = Life::Down { until: Some(Instant::ZERO) };
        let nodes = members.ids().map(|_| Node { life, pause: None, listener: None, has_listened: false }).collect();
        Nodes { members, nodes, journal: journal.clone() }
    }

    /// Notes the processes that have ended, and carries out the plans that are due.
    pub fn tend(&mut self) -> Result<(), SystemError> {
        self.members.ended().into_iter().for_each(|exited| self.on_exit(exited));
        let now = self.now();
        for node in self.all() {
            let Node { life, pause, .. } = self.nodes[node.index()];
            if pause.and_then(|pause| pause.until).is_some_and(|until| until <= now) {
                self.resume(node);
            }
            if let Life::Stopping { deadline, downtime } = life
                && deadline <= now
            {
                self.kill(node, downtime);
            }
        }
        let is_due =
            |node: &HostId| matches!(self.nodes[node.index()].life, Life::Down { until: Some(at) } if at <= now);
        let due = Vec::from_iter(self.all().filter(is_due));
        self.start(&due)
    }

    /// Kills the process, if there is one. The next one starts after the downtime, or else by a step.
    pub fn kill(&mut self, node: HostId, downtime: Option<Duration>) {
        self.members.kill(node.0 as u16);
        self.on_down(node, downtime);
    }

    /// Asks a running process to stop within this time.
    pub fn shut_down(&mut self, node: HostId, within: Duration, downtime: Option<Duration>) {
        // A second signal would end the process without a handover.
        if let Life::Running = self.nodes[node.index()].life {
            self.members.signal(node.0 as u16, Signal::TERM);
        }
        self.nodes[node.index()].life = Life::Stopping { deadline: self.now() + within, downtime };
    }

    /// Stops a process for this time, or until a step continues it.
    pub fn pause(&mut self, node: HostId, lasting: Option<Duration>) {
        self.members.signal(node.0 as u16, Signal::STOP);
        self.nodes[node.index()].pause = Some(Pause { until: lasting.map(|lasting| self.now() + lasting) });
    }

    /// Starts the nodes that are down, and continues the paused ones. A node that stops starts as soon as its process has ended.
    pub fn restart(&mut self, nodes: &[HostId]) -> Result<(), SystemError> {
        for &node in nodes {
            if let Life::Stopping { downtime, .. } = &mut self.nodes[node.index()].life {
                *downtime = Some(Duration::ZERO);
            }
            self.resume(node);
        }
        self.start(&Vec::from_iter(nodes.iter().copied().filter(|node| !self.process(*node).is_started())))
    }

    /// Kills a node, and removes its files. It starts again after the downtime.
    pub fn wipe(&mut self, node: HostId, downtime: Duration) -> Result<(), SystemError> {
        self.kill(node, Some(downtime));
        self.journal.lock().on_wiped(node);
        // The node may not have started since its last wipe.
        match self.members.plan().log_directory(node.0 as u16).exists() {
            true => self.members.wipe(node.0 as u16),
            false => Ok(()),
        }
    }

    /// Ends all processes, at the end of a run. The trace does not show that.
    pub fn end_all(&mut self) {
        self.all().for_each(|node| self.stop_listening(node));
        self.members.ids().for_each(|node| self.members.kill(node));
    }

    /// The state of a node's process.
    pub fn process(&self, node: HostId) -> Process {
        match self.nodes[node.index()].life {
            Life::Running => Process::Running,
            Life::Stopping { downtime, .. } => Process::Stopping { will_restart: downtime.is_some() },
            Life::Down { until } => Process::Down { has_power: true, will_restart: until.is_some() },
        }
    }

    /// Whether a step has paused the process.
    pub fn is_paused(&self, node: HostId) -> bool {
        self.nodes[node.index()].pause.is_some()
    }

    /// Whether a fault will end by itself.
    pub fn has_timed_fault(&self) -> bool {
        self.nodes.iter().any(|node| {
            matches!(node.life, Life::Stopping { downtime: Some(_), .. } | Life::Down { until: Some(_) })
                || node.pause.is_some_and(|pause| pause.until.is_some())
        })
    }

    /// Ascending.
    pub fn all(&self) -> impl Iterator<Item = HostId> + use<> {
        (0..self.nodes.len() as u32).map(HostId)
    }

    fn start(&mut self, nodes: &[HostId]) -> Result<(), SystemError> {
        self.members.launch_together(&Vec::from_iter(nodes.iter().map(|node| node.0 as u16)))?;
        for &node in nodes {
            let now = self.now();
            self.journal.lock().timeline.end(now, Lasts::Down(node));
            let listener = self.listen(node).map_err(|source| system(format!("listen to node {}", node.0), source))?;
            let state = &mut self.nodes[node.index()];
            state.has_listened |= self.members.ports(node.0 as u16).are_held();
            (state.life, state.listener) = (Life::Running, Some(listener));
        }
        Ok(())
    }

    fn listen(&mut self, node: HostId) -> std::io::Result<(UnixStream, JoinHandle<()>)> {
        let socket = self.members.take_status_socket(node.0 as u16).expect("invariant: the node was just launched");
        socket.set_read_timeout(None)?;
        let (mut reader, journal) = (BufReader::new(socket.try_clone()?), self.journal.clone());
        let read = move || {
            while let Some(report) = Report::read(&mut reader) {
                match report {
                    Report::Status(status) => journal.lock().on_status(node, status),
                    Report::Download(download) => journal.lock().on_download(node, download),
                }
            }
        };
        Ok((socket, thread::Builder::new().name("kraftbed-status".into()).spawn(read)?))
    }

    /// Returns when the journal has every status that was sent.
    fn stop_listening(&mut self, node: HostId) {
        let Some((socket, thread)) = self.nodes[node.index()].listener.take() else { return };
        let _ = socket.shutdown(Shutdown::Read);
        thread.join().expect("the reader of a status must not panic");
    }

    fn resume(&mut self, node: HostId) {
        if self.nodes[node.index()].pause.take().is_some() {
            let now = self.now();
            self.journal.lock().add_fault(None, Act::on(node.0, Deed::Continues));
            self.journal.lock().timeline.end(now, Lasts::Paused(node));
            self.members.signal(node.0 as u16, Signal::CONT);
        }
    }

    fn on_exit(&mut self, exited: ExitedNode) {
        let node = HostId(exited.node.into());
        let Node { life, has_listened, .. } = self.nodes[node.index()];
        self.on_down(node, if let Life::Stopping { downtime, .. } = life { downtime } else { None });
        if matches!(life, Life::Stopping { .. }) && exited.status.success() {
            return;
        }
        let panic = format!("{} ({})", exited.last_line, exited.status);
        let mut journal = self.journal.lock();
        if !has_listened {
            let said = if exited.last_line.is_empty() { "it printed nothing" } else { &exited.last_line };
            return journal.give_up(format!("node {} did not start ({}): {said}", node.0, exited.status));
        }
        let error = RoundError::from(exited);
        if error.is_environment() {
            return journal.give_up(error.to_string());
        }
        let (now, kind) = (journal.now(), Kind::Panicked { assertion: before_numbers(&panic), panic });
        journal.findings.note(NEVER_PANICS, now, Some((Some(node.index()), &kind)));
    }

    fn on_down(&mut self, node: HostId, downtime: Option<Duration>) {
        let had_process = self.process(node).is_started();
        self.stop_listening(node);
        let (mut journal, state) = (self.journal.lock(), &mut self.nodes[node.index()]);
        let now = journal.now();
        if had_process {
            journal.on_down(node);
        }
        journal.timeline.end(now, Lasts::Paused(node));
        (state.life, state.pause) = (Life::Down { until: downtime.map(|downtime| now + downtime) }, None);
    }

    fn now(&self) -> Instant {
        self.journal.lock().now()
    }
}
