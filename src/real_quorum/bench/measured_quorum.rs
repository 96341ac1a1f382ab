//! A fresh quorum of real nodes, loaded by the program's own producers, with counters of what it cost.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "processes are measured in real time")]

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use crate::campaign::store::history::write_history;
use crate::client::producer::Settings;
use crate::history::{Model, Operation};
use crate::history_files::check::{self, Verdict};
use crate::os::usage;
use crate::prng::Prng;
use crate::real_quorum::bench::{BenchError, Checked, Load, Options, Row};
use crate::real_quorum::members::{ExitedNode, Members, Plan, QuorumKind, system};
use crate::server::load::pace::Pace;
use crate::server::load::payload::{Keys, Source};
use crate::server::load::perf::{self, FollowUp, Line};
use crate::server::signals::Interrupt;

/// A quorum that is measured.
#[derive(Debug)]
pub struct MeasuredQuorum {
    members: Members,
    /// The number of the last load. It is also its seed, so that no two loads have the same producers.
    serial: u64,
}

/// The cost of a load.
#[derive(Clone, Copy, Debug, Default)]
struct Cost {
    /// Of all nodes.
    cpu_seconds: f64,
    /// Of this process.
    client_cpu_seconds: f64,
    /// Of all nodes.
    syncs: u64,
}

impl MeasuredQuorum {
    /// Starts `nodes` nodes on empty directories, and waits for a leader. After an interrupt, the start and each measurement
    /// end with an error.
    pub(crate) fn start(options: &Options, nodes: u16, interrupt: &Interrupt) -> Result<MeasuredQuorum, BenchError> {
        let mut members = Members::start(plan(options, nodes), QuorumKind::Static, interrupt)?;
        all_alive(&mut members)?;
        let end = Instant::now() + LEADER_WITHIN;
        let all = members.running();
        while members.leader(&all).is_none() {
            all_alive(&mut members)?;
            if Instant::now() > end {
                let silence = members.silence().map_or(String::new(), |silence| format!(": {silence}"));
                return Err(BenchError::NotReady { why: format!("no node leads after {LEADER_WITHIN:?}{silence}") });
            }
            members.pause(POLL)?;
        }
        Ok(MeasuredQuorum { members, serial: 0 })
    }

    /// Loads the quorum.
    pub(crate) fn measure(&mut self, options: &Options, record_bytes: usize, load: Load) -> Result<Row, BenchError> {
        self.run(options, record_bytes, load, options.seconds / 4, FollowUp::default())?;
        let after = FollowUp { history: options.check, ..FollowUp::default() };
        let (summary, cost) = self.run(options, record_bytes, load, options.seconds, after)?;
        Ok(Row {
            nodes: self.members.plan().nodes,
            record_bytes,
            load,
            records: summary.acked,
            seconds: summary.took.as_secs_f64(),
            latencies: summary.latencies,
            requests: summary.counters.requests,
            syncs: cost.syncs,
            cpu_seconds: cost.cpu_seconds + cost.client_cpu_seconds,
            client_cpu_seconds: Some(cost.client_cpu_seconds),
            writes: None,
            checked: summary.history.map(|history| checked(history.operations(), options)).transpose()?,
        })
    }

    fn run(
        &mut self,
        options: &Options,
        record_bytes: usize,
        load: Load,
        seconds: Duration,
        after: FollowUp,
    ) -> Result<(perf::Summary, Cost), BenchError> {
        self.serial += 1;
        // A client would wait for a node that hangs, and could not name it.
        let answered = self.cost();
        all_alive(&mut self.members)?;
        answered?;
        let plan = self.members.plan();
        let mut settings = Settings::new(plan.clients_endpoints(), "kraftbed-bench", TOPIC);
        settings.request_bytes_max = settings.request_bytes_max.max(options.batch_bytes);
        // A client that waits for each answer gains nothing from waiting for more records.
        settings.linger = Duration::ZERO;
        settings.batch_bytes = options.batch_bytes;
        // The load decides how many records are under way. The default buffer would hold fewer than 8,000 of 4 KiB.
        settings.buffer_bytes_max = settings.buffer_bytes_max.max(BUFFERS_BYTES_MAX / load.clients as usize);
        let value = vec![b'A'; record_bytes];
        let plan = perf::Plan {
            settings,
            clients: load.clients,
            records: u64::MAX >> 1,
            warmup: 0,
            pace: Pace::Unlimited,
            in_flight_records_max: Some((load.in_flight / u64::from(load.clients)).max(1)),
            clients_with_one_more: (load.in_flight % u64::from(load.clients)) as u32,
            connects_first: true,
            time_limit: Some(seconds),
            // A history must tell values apart. Otherwise the client copies one value, as that of the floor does.
            source: if after.history { Source::Named(record_bytes) } else { Source::Texts(vec![value.into()]) },
            keys: Keys::None,
            seed: self.serial,
            interval_ms: 5000,
            after,
            interrupt: self.members.interrupt().clone(),
        };
        let (mut trouble, mut begin, mut end) = (None, Ok(Cost::default()), Ok(Cost::default()));
        let summary = perf::run(&plan, Prng::new(self.serial, 0), &mut |line| match line {
            Line::Begins => begin = self.cost(),
            Line::Ends if begin.is_ok() => end = self.cost(),
            Line::Trouble(what) => {
                trouble.get_or_insert(what);
            }
            Line::Progress(_) | Line::Ends => {}
        });
        // The others may go on, but the figures would be those of a smaller quorum.
        all_alive(&mut self.members)?;
        plan.interrupt.check().map_err(|source| system("measure the quorum", source))?;
        let (begin, end, mut summary) = (begin?, end?, summary?);
        if let Some(error) = summary.unread.take() {
            return Err(error.into());
        }
        let cost = Cost {
            cpu_seconds: end.cpu_seconds - begin.cpu_seconds,
            client_cpu_seconds: end.client_cpu_seconds - begin.client_cpu_seconds,
            syncs: end.syncs.saturating_sub(begin.syncs),
        };
        match trouble.filter(|_| summary.failed > 0) {
            Some(why) => Err(BenchError::NotReady { why }),
            None => Ok((summary, cost)),
        }
    }

    /// The cost since the start of the quorum.
    fn cost(&self) -> Result<Cost, BenchError> {
        let nodes = self.members.plan().ids().filter_map(|node| self.members.process_id(node));
        let (client_cpu_seconds, cpu_seconds) = (cpu_seconds(std::process::id()), nodes.map(cpu_seconds).sum());
        let syncs = self.members.plan().ids().map(|node| self.syncs(node)).sum::<Result<_, _>>()?;
        Ok(Cost { cpu_seconds, client_cpu_seconds, syncs })
    }

    /// The syncs of a node so far, as the node counts them.
    fn syncs(&self, node: u16) -> Result<u64, BenchError> {
        let endpoint = self.members.plan().metrics(node).expect("invariant: measured nodes serve metrics");
        let end = Instant::now() + METRICS_WITHIN;
        loop {
            if let Some(syncs) = syncs_of(&endpoint.host, endpoint.port) {
                return Ok(syncs);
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
pub(crate) fn plan(options: &Options, nodes: u16) -> Plan {
    let clients = options.loads.iter().map(|load| load.clients).max().unwrap_or_default();
    let connections = ("max.connections".to_owned(), (CONNECTIONS_SPARE + clients).to_string());
    Plan {
        nodes,
        base_port: options.base_port,
        advertised: Vec::new(),
        metrics_base_port: Some(options.base_port + METRICS_ABOVE),
        directory: options.directory.join(format!("{nodes}-nodes")),
        // If the user sets this property, too, the last value counts.
        overrides: [&[connections][..], &options.overrides[..]].concat(),
    }
}

/// An error if a node has ended.
fn all_alive(members: &mut Members) -> Result<(), BenchError> {
    match members.ended().into_iter().next() {
        None => Ok(()),
        Some(ExitedNode { node, status, last_line }) => {
            Err(BenchError::NotReady { why: format!("node {node} died, {status}: {last_line}") })
        }
    }
}

/// Judges a history. One that cannot be is kept beside the results, where `check` finds it.
fn checked(history: &[Operation], options: &Options) -> Result<Checked, BenchError> {
    let start = Instant::now();
    let mut verdict = check::log(history, Model::Producer);
    let seconds = start.elapsed().as_secs_f64();
    if let Verdict::NotLinearizable { message, .. } = &mut verdict {
        let free = (1..).map(|number| options.directory.with_extension(format!("history-{number}.jsonl")));
        let file = free.into_iter().find(|file| !file.exists()).expect("invariant: numbers do not end");
        write_history(&file, history).map_err(BenchError::History)?;
        *message += &format!(" (history: {})", file.display());
    }
    Ok(Checked { operations: history.len() as u64, seconds, verdict })
}

/// The CPU time that a process has used, user and system.
pub fn cpu_seconds(process: u32) -> f64 {
    usage::cpu_time_of(process).as_secs_f64()
}

fn syncs_of(host: &str, port: u16) -> Option<u64> {
    let mut stream = TcpStream::connect((host, port)).ok()?;
    stream.set_read_timeout(Some(METRICS_WITHIN / 5)).ok()?;
    stream.write_all(b"GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n").ok()?;
    let mut page = String::new();
    stream.read_to_string(&mut page).ok()?;
    let line = page.lines().find_map(|line| line.strip_prefix("kraftbed_fsync_seconds_count "))?;
    line.trim().parse().ok()
}

/// The topic of all records.
const TOPIC: &str = "__cluster_metadata";

/// Metrics are served on ports so far above the nodes' own.
const METRICS_ABOVE: u16 = 100;

/// Memory for the records of all clients together, 1 GiB.
const BUFFERS_BYTES_MAX: usize = 1 << 30;

/// Connections that a node serves besides one for each client. Without the property, it would serve a thousand in all.
const CONNECTIONS_SPARE: u32 = 1_000;

/// How long the first election may take.
const LEADER_WITHIN: Duration = Duration::from_secs(30);

/// How long a node may take to serve its metrics.
const METRICS_WITHIN: Duration = Duration::from_secs(10);

/// How often the quorum is asked for its leader.
const POLL: Duration = Duration::from_millis(50);
