//! The parts of a server that outlive a start of its node: the ports, the signals and the metrics.
//!
//! A start that finds a damaged batch [stands still](crate::node::repair) here, until a peer has given that batch.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::ids::Listener;
use crate::node::output::Output;
use crate::node::repair::standstill::Standstill;
use crate::node::settings::ServerConfig;
use crate::node::start::{AtHole, StartSettings};
use crate::node::{Input, Node};
use crate::server::clock::Clock;
use crate::server::console::{Console, Level};
use crate::server::data::files::DataDirectory;
use crate::server::data::start::{RealMachine, StartError, start};
use crate::server::metrics::Watchers;
use crate::server::net::addresses::misleading_name;
use crate::server::net::binding::{BindError, check_free};
use crate::server::net::network::{Event, Network};
use crate::server::run::{ServeError, endpoints};
use crate::server::signals::Signals;
use crate::server::vote_right_monitor::VoteRightMonitor;
use crate::server::{entropy, limits};

/// The process of a server.
#[derive(Debug)]
pub(super) struct Process {
    pub network: Network,
    pub clock: Clock,
    pub console: Console,
    pub signals: Signals,
    pub watchers: Option<Watchers>,
    pub standing: VoteRightMonitor,
    /// The listeners whose ports are not open yet.
    unopened: Vec<Listener>,
    /// A start may take minutes, because it looks up names and may read the whole log. A signal ends it at once.
    is_starting: Arc<AtomicBool>,
}

impl Process {
    /// Serves the metrics at this address, and checks that the ports of the node are free.
    pub fn new(
        config: &ServerConfig,
        metrics: Option<&String>,
        console: Console,
        standing: VoteRightMonitor,
    ) -> Result<Process, ServeError> {
        let (clock, raft) = (Clock::start(), &config.node.raft);
        let mut network = Network::new(limits::of_network(config))?;
        let mut signals = Signals::catch()?;
        network.watch_signals(signals.source())?;
        let is_starting = Arc::new(AtomicBool::new(true));
        signals.end_at_once_while(&is_starting)?;
        for endpoint in raft.bootstrap.iter().chain(endpoints(&raft.voters)) {
            network.trust(endpoint, clock.monotonic());
        }
        let listen =
            |at: &String| Watchers::listen(at, network.waker()).map_err(|error| ServeError::Metrics(at.clone(), error));
        let watchers = metrics.map(listen).transpose()?;
        // Before recovery, because a second server on the same ports must not touch the files. After the metrics, because these may
        // have taken one of the ports.
        config.listeners.iter().try_for_each(check_free)?;
        Ok(Process {
            network,
            clock,
            console,
            signals,
            watchers,
            standing,
            unopened: config.listeners.clone(),
            is_starting,
        })
    }

    /// Starts a node, after the repair of each hole in its log. `on_listening` is called when the process holds all its ports.
    pub fn start_node(
        &mut self,
        mut settings: StartSettings,
        directory: &mut DataDirectory,
        on_listening: &mut dyn FnMut(),
        out: &mut Vec<Output>,
    ) -> Result<Node, ServeError> {
        self.is_starting.store(true, Ordering::SeqCst);
        let mut standstill: Option<Standstill> = None;
        let node = loop {
            let refusal = match start(settings.clone(), directory, &self.console, &self.clock, out) {
                Err(StartError::Refused(refusal)) => refusal,
                started => break started?,
            };
            let Some(hole) = refusal.hole().cloned() else { return Err(StartError::Refused(refusal).into()) };
            let what = format_args!("{refusal}. {STANDS_STILL}");
            self.console.log(Level::Error, SOURCE, what);
            // The damaged log of a dynamic quorum may not name the present voters.
            if !hole.voters.is_empty() || settings.config.raft.voters.is_empty() {
                self.network.look_up_all_names();
            }
            let machine = &mut RealMachine(directory.root());
            match &mut standstill {
                Some(standstill) => standstill.resume(hole, machine),
                None => {
                    self.network.close_all();
                    let correlation = entropy::prng()?.below(i32::MAX as u64) as i32;
                    standstill = Some(Standstill::new(settings.clone(), hole, correlation, machine));
                }
            }
            self.open_ports(on_listening)?;
            let standstill = standstill.as_mut().expect("invariant: it has just begun");
            settings.at_hole = self.stand_still(standstill, directory)?;
        };
        self.network.close_all();
        if standstill.is_some() {
            let view = node.replica().view();
            let may_vote = view.voters.contains(view.key) && !view.is_recovering && !view.is_unsure;
            let result = if may_vote { "so this node votes again" } else { "and this node goes on with its start" };
            self.console.log(Level::Warn, SOURCE, format_args!("The log is repaired, {result}"));
        }
        self.is_starting.store(false, Ordering::SeqCst);
        self.open_ports(on_listening)?;
        Ok(node)
    }

    /// Listens, once the node has read its log. Scripts and load balancers take an open port for a node that can answer. (Kafka:
    /// `Acceptor` in `SocketServer`.)
    fn open_ports(&mut self, on_listening: &mut dyn FnMut()) -> Result<(), BindError> {
        for (index, listener) in std::mem::take(&mut self.unopened).iter().enumerate() {
            let addresses = self.network.listen(index, listener)?;
            let what = format_args!("Awaiting connections on {}://{}", listener.name, listener.endpoint);
            self.console.log(Level::Info, "SocketServer", what);
            if let Some(what) = misleading_name(&listener.endpoint, &addresses) {
                self.console.log(Level::Warn, "SocketServer", what);
            }
        }
        on_listening();
        Ok(())
    }

    /// Repairs one hole. Returns the way in which the start must go on.
    fn stand_still(
        &mut self,
        standstill: &mut Standstill,
        directory: &mut DataDirectory,
    ) -> Result<AtHole, ServeError> {
        let (root, mut outputs) = (directory.root().to_owned(), Vec::new());
        let machine = &mut RealMachine(&root);
        loop {
            standstill.handle(self.clock.monotonic(), Input::Tick, machine, &mut outputs);
            self.execute(&mut outputs);
            let operations = standstill.take_operations();
            if !operations.is_empty() {
                directory.perform_all(&operations)?;
                standstill.on_written(self.clock.monotonic(), machine, &mut outputs);
                continue;
            }
            if let Some(at_hole) = standstill.next_start() {
                return Ok(at_hole);
            }
            self.console.flush();
            self.watchers.iter().for_each(|watchers| watchers.answer_while_waiting(&standstill.wait()));
            let deadline = standstill.deadline().into_iter().chain(self.network.deadline()).min();
            self.network.wait(deadline.map(|deadline| self.clock.until(deadline)), self.clock.monotonic())?;
            while let Some(event) = self.network.next_event() {
                let input = match event {
                    Event::Opened { connection, listener } => Input::Opened { connection, listener },
                    Event::Frame { connection, frame } => Input::Frame { connection, frame },
                    Event::Closed { connection } => Input::Closed { connection },
                    Event::Woken | Event::Signalled => continue,
                };
                standstill.handle(self.clock.monotonic(), input, machine, &mut outputs);
                self.execute(&mut outputs);
            }
        }
    }

    fn execute(&mut self, outputs: &mut Vec<Output>) {
        let now = self.clock.monotonic();
        for output in outputs.drain(..) {
            match output {
                Output::Connect { connection, endpoint, .. } => self.network.connect(connection, &endpoint, now),
                Output::Frame { connection, frame } => self.network.send(connection, frame),
                Output::Close { connection } => self.network.close(connection, now),
                Output::Waits(wait) => self.console.log(Level::Error, SOURCE, self.standing.wait_with_remedy(&wait)),
                _ => {}
            }
        }
        self.network.flush();
    }
}

/// The end of the line with which a node begins to stand still. `torture` waits for it.
pub(crate) const STANDS_STILL: &str =
    "This node asks the others for these records, and does not vote until it has them";

/// The source that the log lines name.
const SOURCE: &str = "LogRecovery";
