//! One round on a quorum: the load of `producer-perf-test`, with counters of what it cost.
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "this process is measured in real time")]

use std::path::Path;
use std::time::{Duration, Instant};

use crate::campaign::store::files;
use crate::campaign::store::history::write_history;
use crate::client::config::PRODUCE_IN_FLIGHT_MAX;
use crate::client::producer::Settings;
use crate::history::{Model, Operation};
use crate::history_files::check::{self, Verdict};
use crate::os::usage;
use crate::real_quorum::bench::local::LocalQuorum;
use crate::real_quorum::bench::round::{Checked, Cost, Round, Schedule};
use crate::real_quorum::bench::{BenchError, Options, RemoteQuorum, counters};
use crate::real_quorum::members::{Plan, system};
use crate::report::bench::case::{Case, Load};
use crate::server::entropy;
use crate::server::load::pace::Pace;
use crate::server::load::payload::{Keys, Source};
use crate::server::load::perf::{self, FollowUp, Line};
use crate::server::signals::Interrupt;

/// A quorum that is measured.
#[derive(Debug)]
pub(super) struct MeasuredQuorum<'a> {
    options: &'a Options,
    interrupt: &'a Interrupt,
    nodes: Nodes<'a>,
    /// The bytes of the values in the log.
    written_bytes: u64,
}

#[derive(Debug)]
enum Nodes<'a> {
    Local(Box<LocalQuorum>),
    Remote(&'a RemoteQuorum),
}

impl<'a> MeasuredQuorum<'a> {
    /// Starts a quorum on this machine. After an interrupt, the start and each round end with an error.
    pub fn start(plan: Plan, options: &'a Options, interrupt: &'a Interrupt) -> Result<Self, BenchError> {
        let nodes = Nodes::Local(Box::new(LocalQuorum::start(plan, interrupt)?));
        Ok(MeasuredQuorum { options, interrupt, nodes, written_bytes: 0 })
    }

    /// Writes one record to a running quorum, so that a wrong address or topic is reported soon, with its reason.
    pub fn reach(remote: &'a RemoteQuorum, options: &'a Options, interrupt: &'a Interrupt) -> Result<Self, BenchError> {
        let quorum = MeasuredQuorum { options, interrupt, nodes: Nodes::Remote(remote), written_bytes: 0 };
        let case = Case { nodes: None, record_bytes: 1, load: Load::InFlight { records: 1, clients: 1 } };
        let mut plan = quorum.plan(case, Schedule { rounds: 1, time: FIRST_ANSWER_WITHIN }, FollowUp::default());
        (plan.records, plan.connects_first) = (1, false);
        (plan.settings.request_timeout, plan.settings.delivery_timeout) = (FIRST_ANSWER_WITHIN, FIRST_ANSWER_WITHIN);
        let (prng, mut troubles) = (entropy::prng().map_err(|source| system("make a client", source))?, Vec::new());
        let summary = perf::run(&plan, prng, &mut |line| {
            if let Line::Trouble(what) = line {
                troubles.push(what);
            }
        })?;
        if summary.acked == 0 {
            // The last trouble is the timeout of the record, and the one before it has the reason.
            let reason = troubles.iter().rev().take(2).next_back().map_or("no answer", String::as_str);
            return Err(BenchError::NotReady { why: format!("a first record was not acknowledged: {reason}") });
        }
        quorum.cost()?;
        Ok(quorum)
    }

    /// Replaces a local quorum by an empty one if its log is large, so that many loads do not fill the disk.
    pub fn renewed(self) -> Result<Self, BenchError> {
        let Nodes::Local(local) = &self.nodes else { return Ok(self) };
        if self.written_bytes < LOG_BYTES_MAX {
            return Ok(self);
        }
        let (plan, options, interrupt) = (local.plan().clone(), self.options, self.interrupt);
        drop(self);
        files::remove(&plan.directory).map_err(BenchError::Files)?;
        MeasuredQuorum::start(plan, options, interrupt)
    }

    /// Warms the quorum up, and measures one round.
    pub fn measure(&mut self, case: Case, schedule: Schedule) -> Result<Round, BenchError> {
        self.run(&self.plan(case, schedule.warm_up(), FollowUp::default()))?;
        let after = FollowUp { history: self.options.check, ..FollowUp::default() };
        let (summary, cost) = self.run(&self.plan(case, schedule, after))?;
        let checked = match (summary.history, &self.nodes) {
            (Some(history), Nodes::Local(local)) => Some(checked(history.operations(), &local.plan().directory)?),
            _ => None,
        };
        let (took, delivered, requests) = (summary.took, summary.delivered, summary.counters.requests);
        Ok(Round {
            took,
            acknowledged: summary.corrected.unwrap_or(summary.latencies),
            delivered,
            requests,
            retries: summary.counters.retries,
            cost,
            checked,
        })
    }

    /// The `batch.size` for a load. A producer has only five batches in flight. They are large enough for all records of the
    /// load, so that the quorum has as many bytes in flight as the floor.
    pub fn batch_bytes(&self, case: Case) -> usize {
        let most = match self.nodes {
            Nodes::Local(_) => LOCAL_BATCH_BYTES_MAX,
            Nodes::Remote(_) => KAFKA_BATCH_BYTES_MAX,
        };
        let needed = match case.load {
            Load::InFlight { records, clients } => {
                let of_batch = records.div_ceil(u64::from(clients) * (PRODUCE_IN_FLIGHT_MAX as u64 - 1));
                usize::try_from(of_batch)
                    .unwrap_or(usize::MAX)
                    .saturating_mul(case.record_bytes + RECORD_OVERHEAD_BYTES)
            }
            Load::Rate(_) => KAFKA_BATCH_BYTES_MAX,
        };
        self.options.batch_bytes.unwrap_or(needed.clamp(BATCH_BYTES_LEAST, most))
    }

    fn settings(&self) -> Settings {
        match &self.nodes {
            Nodes::Local(local) => Settings::new(local.plan().clients_endpoints(), CLIENT_ID, TOPIC),
            Nodes::Remote(remote) => Settings::new(remote.bootstrap.clone(), CLIENT_ID, &remote.topic),
        }
    }

    fn plan(&self, case: Case, schedule: Schedule, after: FollowUp) -> perf::Plan {
        let (mut settings, clients) = (self.settings(), case.load.clients());
        settings.batch_bytes = self.batch_bytes(case);
        settings.request_bytes_max = settings.request_bytes_max.max(settings.batch_bytes);
        // Waiting for more records would count as latency.
        settings.linger = Duration::ZERO;
        (settings.delivery_timeout, settings.block_max) = (ANSWER_WITHIN, ANSWER_WITHIN);
        let (records, pace, in_flight) = match case.load {
            Load::InFlight { records, .. } => {
                // The load decides how many records are under way. The default buffer would hold fewer than 8,000 of 4 KiB.
                settings.buffer_bytes_max = settings.buffer_bytes_max.max(BUFFERS_BYTES_MAX / clients as usize);
                (u64::MAX >> 1, Pace::Unlimited, Some(records))
            }
            // The first record only opens the connection.
            Load::Rate(rate) => (schedule.records_at(rate) + 1, Pace::PerSecond(rate as f64), None),
        };
        let value = vec![b'A'; case.record_bytes];
        perf::Plan {
            settings,
            clients,
            records,
            warmup: 0,
            pace,
            in_flight_records_max: in_flight.map(|records| records / u64::from(clients)),
            clients_with_one_more: in_flight.map_or(0, |records| (records % u64::from(clients)) as u32),
            connects_first: true,
            time_limit: Some(schedule.time_limit(case.load)),
            // A history must tell values apart. Otherwise the client copies one value, as that of the floor does.
            source: if after.history { Source::Named(case.record_bytes) } else { Source::Texts(vec![value.into()]) },
            keys: Keys::None,
            seed: 0,
            interval_ms: 5000,
            window: Some(schedule.window()),
            has_consumer: in_flight.is_none(),
            after,
            interrupt: self.interrupt.clone(),
        }
    }

    fn run(&mut self, plan: &perf::Plan) -> Result<(perf::Summary, Cost), BenchError> {
        // A client would wait for a node that hangs, and could not name it.
        let answered = self.cost();
        self.check_alive()?;
        answered?;
        let prng = entropy::prng().map_err(|source| system("make a client", source))?;
        let (mut trouble, mut begin, mut end) = (None, Ok(Cost::default()), Ok(Cost::default()));
        let summary = perf::run(plan, prng, &mut |line| match line {
            Line::Begins => begin = self.cost(),
            Line::Ends if begin.is_ok() => end = self.cost(),
            Line::Trouble(what) => {
                if trouble.is_none() {
                    (self.options.warn)(&what);
                }
                trouble = Some(what);
            }
            Line::Progress(_) | Line::Ends => {}
        });
        // The others may go on, but the figures would be those of a smaller quorum.
        self.check_alive()?;
        plan.interrupt.check().map_err(|source| system("measure the quorum", source))?;
        let (begin, end, mut summary) = (begin?, end?, summary?);
        if let Some(error) = summary.unread.take() {
            return Err(error.into());
        }
        self.written_bytes += summary.bytes;
        match trouble.filter(|_| summary.failed > 0) {
            Some(why) => Err(BenchError::NotReady { why }),
            // The sums of a node begin again if it restarts.
            None => Ok((summary, end.with(begin, |end, begin| (end - begin).max(0.0)))),
        }
    }

    fn check_alive(&mut self) -> Result<(), BenchError> {
        match &mut self.nodes {
            Nodes::Local(local) => local.check_alive(),
            Nodes::Remote(_) => Ok(()),
        }
    }

    /// The cost since the start of the nodes and of this process.
    fn cost(&self) -> Result<Cost, BenchError> {
        let of_nodes = match &self.nodes {
            Nodes::Local(local) => local.costs()?,
            Nodes::Remote(remote) => {
                let read =
                    |at| counters::read(at).map_err(|source| system(format!("read the metrics at {at}"), source));
                remote.metrics.iter().map(read).collect::<Result<_, _>>()?
            }
        };
        let of_client =
            Cost { client_cpu_seconds: usage::cpu_time_of(std::process::id()).as_secs_f64(), ..Cost::default() };
        Ok(of_nodes.into_iter().fold(of_client, |sum, node| sum.with(node, |sum, part| sum + part)))
    }
}

/// Judges a history. One that is not linearizable is kept beside the data folder, which has the quorum's folder.
fn checked(history: &[Operation], quorum_folder: &Path) -> Result<Checked, BenchError> {
    let start = Instant::now();
    let mut verdict = check::log(history, Model::Producer);
    let seconds = start.elapsed().as_secs_f64();
    if let Verdict::NotLinearizable { message, .. } = &mut verdict {
        let data = quorum_folder.parent().expect("invariant: a quorum's folder is in the data folder");
        let mut names = (1..).map(|number| data.with_extension(format!("history-{number}.jsonl")));
        let file = names.find(|file| !file.exists()).expect("invariant: numbers do not end");
        write_history(&file, history).map_err(BenchError::Files)?;
        *message += &format!(" (history: {})", file.display());
    }
    Ok(Checked { operations: history.len() as u64, seconds, verdict })
}

const CLIENT_ID: &str = "kraftbed-bench";

/// The topic of a local quorum.
const TOPIC: &str = "__cluster_metadata";

/// Memory for the records of all clients together, 1 GiB.
const BUFFERS_BYTES_MAX: usize = 1 << 30;

/// A local quorum begins anew between two rounds once its log has 2 GiB.
const LOG_BYTES_MAX: u64 = 2 << 30;

const BATCH_BYTES_LEAST: usize = 128 << 10;

/// Half of what a node accepts.
const LOCAL_BATCH_BYTES_MAX: usize = 4 << 20;

/// Just below the default of a broker's `message.max.bytes`.
const KAFKA_BATCH_BYTES_MAX: usize = 1_000_000;

/// The most bytes of a record in a batch, besides its value.
const RECORD_OVERHEAD_BYTES: usize = 12;

/// How long a running quorum may take for its first answer.
const FIRST_ANSWER_WITHIN: Duration = Duration::from_secs(10);

/// A record that takes longer ends the measurement.
const ANSWER_WITHIN: Duration = Duration::from_secs(30);
