//! A fresh quorum of real nodes, which `bench` starts itself.
#![expect(clippy::disallowed_types, reason = "processes are measured in real time")]

use std::time::{Duration, Instant};

use crate::os::usage;
use crate::real_quorum::bench::round::Cost;
use crate::real_quorum::bench::{BenchError, LocalQuorums, counters};
use crate::real_quorum::members::{ExitedNode, Members, Plan, QuorumKind};
use crate::report::bench::case::Load;
use crate::server::signals::Interrupt;

/// The running nodes.
#[derive(Debug)]
pub(super) struct LocalQuorum {
    members: Members,
}

impl LocalQuorum {
    /// Starts the nodes, and waits for a leader. After an interrupt, the start ends with an error.
    pub fn start(plan: Plan, interrupt: &Interrupt) -> Result<LocalQuorum, BenchError> {
        let mut quorum = LocalQuorum { members: Members::start(plan, QuorumKind::Static, interrupt)? };
        quorum.check_alive()?;
        let end = Instant::now() + LEADER_WITHIN;
        let all = quorum.members.running();
        while quorum.members.leader(&all).is_none() {
            quorum.check_alive()?;
            if Instant::now() > end {
                let silence = quorum.members.silence().map_or(String::new(), |silence| format!(": {silence}"));
                return Err(BenchError::NotReady { why: format!("no node leads after {LEADER_WITHIN:?}{silence}") });
            }
            quorum.members.pause(POLL)?;
        }
        Ok(quorum)
    }

    /// Its settings.
    pub fn plan(&self) -> &Plan {
        self.members.plan()
    }

    /// An error if a node has ended.
    pub fn check_alive(&mut self) -> Result<(), BenchError> {
        match self.members.ended().into_iter().next() {
            None => Ok(()),
            Some(ExitedNode { node, status, last_line }) => {
                Err(BenchError::NotReady { why: format!("node {node} died, {status}: {last_line}") })
            }
        }
    }

    /// The cost of each node since its start.
    pub fn costs(&self) -> Result<Vec<Cost>, BenchError> {
        let cost = |node| {
            let cpu_time = self.members.process_id(node).map(usage::cpu_time_of).unwrap_or_default();
            Ok(Cost { cpu_seconds: cpu_time.as_secs_f64(), ..self.counters(node)? })
        };
        self.plan().ids().map(cost).collect()
    }

    fn counters(&self, node: u16) -> Result<Cost, BenchError> {
        let endpoint = self.plan().metrics(node).expect("invariant: measured nodes serve metrics");
        let end = Instant::now() + METRICS_WITHIN;
        loop {
            if let Ok(cost) = counters::read(&endpoint) {
                return Ok(cost);
            }
            if Instant::now() > end {
                let why = format!("node {node} has not served its metrics on {endpoint} within {METRICS_WITHIN:?}");
                return Err(BenchError::NotReady { why });
            }
            self.members.pause(POLL)?;
        }
    }
}

/// The settings of the quorum with this number of nodes.
pub(crate) fn plan(quorums: &LocalQuorums, nodes: u16, loads: &[Load]) -> Plan {
    let clients = loads.iter().map(|load| load.clients()).max().unwrap_or_default();
    let connections = ("max.connections".to_owned(), (CONNECTIONS_SPARE + clients).to_string());
    Plan {
        nodes,
        base_port: quorums.base_port,
        advertised: Vec::new(),
        metrics_base_port: Some(quorums.base_port + METRICS_ABOVE),
        directory: quorums.directory.join(format!("{nodes}-nodes")),
        // If the user sets this property, too, the last value counts.
        overrides: [&[connections][..], &quorums.overrides[..]].concat(),
    }
}

/// Metrics are served on ports so far above the nodes' own.
const METRICS_ABOVE: u16 = 100;

/// Connections that a node serves besides one for each client. Without the property, it would serve a thousand in all.
const CONNECTIONS_SPARE: u32 = 1_000;

/// How long the first election may take.
const LEADER_WITHIN: Duration = Duration::from_secs(30);

/// How long a node may take to serve its metrics.
const METRICS_WITHIN: Duration = Duration::from_secs(10);

/// How often the quorum is asked for its leader.
const POLL: Duration = Duration::from_millis(50);
