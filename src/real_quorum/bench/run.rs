//! All loads in turn, each beside its floor.

use std::fs;
use std::path::Path;

use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::floor::Floor;
use crate::real_quorum::bench::measured_quorum::MeasuredQuorum;
use crate::real_quorum::bench::round::{self, Schedule};
use crate::real_quorum::bench::search::Search;
use crate::real_quorum::bench::{BenchError, LocalQuorums, Options, Target, disk, limits, local};
use crate::real_quorum::members::system;
use crate::report::bench::case::{Case, Load, is_behind};
use crate::report::schema::bench::{BenchResult, BenchRow, DiskSpeed, HighestRate};
use crate::server::signals::Interrupt;
use crate::sort::Sort;

/// The way in which the floor of a case wrote in an earlier result.
pub(crate) struct EarlierFloor {
    pub case: Case,
    pub writes: Writes,
}

/// A running `bench`.
pub(crate) struct Bench<'a> {
    pub options: &'a Options,
    /// The floor of such a case writes as it did then, so that the two floors differ only by the machine's speed.
    pub earlier: &'a [EarlierFloor],
    /// An interrupt ends the current round, which then does not count.
    pub interrupt: &'a Interrupt,
    /// Gets the next measurement in words, and the number of rows so far.
    pub say: &'a dyn Fn(&str, usize),
    /// The measurements so far, also after an error.
    pub result: BenchResult,
}

/// The settings that all floors of one quorum share.
#[derive(Clone, Copy)]
struct Floors<'a> {
    nodes: u16,
    directory: &'a Path,
    /// The ways to write that the disk has.
    ways: &'a [Writes],
}

impl<'a> Bench<'a> {
    /// Measures all loads.
    pub fn run(&mut self) -> Result<(), BenchError> {
        match &self.options.target {
            Target::Local(quorums) => self.run_local(quorums),
            Target::Remote(remote) => self.load(MeasuredQuorum::reach(remote, self.options, self.interrupt)?, None),
        }
    }

    fn run_local(&mut self, quorums: &LocalQuorums) -> Result<(), BenchError> {
        let (options, directory) = (self.options, &quorums.directory);
        let plan = |nodes| local::plan(quorums, nodes, &options.loads);
        // The limits take seconds, so a used port is reported first.
        let largest = plan(quorums.nodes.iter().copied().max().unwrap_or(0));
        largest.check_ports(largest.ids())?;
        (self.say)("limits of the machine", 0);
        fs::create_dir_all(directory).map_err(|source| system(directory.display().to_string(), source))?;
        self.result.limits = limits::measure(directory)?;
        for &nodes in &quorums.nodes {
            let rates = disk::rates(directory, nodes, trial(options).time, self.interrupt);
            let speed = |&(writes, mb_per_second): &(Writes, f64)| DiskSpeed {
                mb_per_second,
                writers: nodes,
                writes: writes.name().to_owned(),
            };
            self.result.disk.extend(rates.iter().map(speed));
            let ways = &Vec::from_iter(rates.iter().map(|&(writes, _)| writes));
            let quorum = MeasuredQuorum::start(plan(nodes), options, self.interrupt)?;
            self.load(quorum, Some(Floors { nodes, directory, ways }))?;
        }
        Ok(())
    }

    /// Measures all loads on one quorum.
    fn load(&mut self, mut quorum: MeasuredQuorum<'a>, floors: Option<Floors<'_>>) -> Result<(), BenchError> {
        let (options, nodes) = (self.options, floors.map(|floors| floors.nodes));
        for &record_bytes in &options.record_bytes {
            for &load in &options.loads {
                quorum = self.measure(quorum, floors, Case { nodes, record_bytes, load })?;
            }
            if !options.searches {
                continue;
            }
            let first_tried = self.result.rows.len();
            let round_time = Schedule::of(Load::Rate(1), options.time, options.rounds).time;
            let mut search = Search::new((ROUND_RECORDS_LEAST / round_time.as_secs_f64()).ceil() as u64);
            while let Some(rate) = search.next_rate() {
                let case = Case { nodes, record_bytes, load: Load::Rate(rate) };
                if case.find(&self.result.rows).is_none() {
                    quorum = self.measure(quorum, floors, case)?;
                }
                let row = case.find(&self.result.rows).expect("invariant: a measured case has a row");
                let is_kept = !is_behind(row) && row.missed_thresholds.is_empty();
                if is_kept { search.on_kept(rate) } else { search.on_missed(rate) }
            }
            for rows in [&mut self.result.rows, &mut self.result.floor] {
                rows.get_mut(first_tried..).into_iter().for_each(|tried| tried.sort_stable_by_key(|row| row.rate));
            }
            self.result.highest_rates.push(HighestRate { nodes: nodes.unwrap_or(0), rate: search.kept, record_bytes });
        }
        Ok(())
    }

    /// Adds the row of one case. Returns the quorum for the next one.
    fn measure(
        &mut self,
        quorum: MeasuredQuorum<'a>,
        floors: Option<Floors<'_>>,
        case: Case,
    ) -> Result<MeasuredQuorum<'a>, BenchError> {
        (self.say)(&case.to_string(), self.result.rows.len());
        let schedule = Schedule::of(case.load, self.options.time, self.options.rounds);
        let floor = floors.map(|floors| self.floor(floors, case)).transpose()?;
        let (batch_bytes, mut of_quorum, mut of_floor) = (quorum.batch_bytes(case), Vec::new(), Vec::new());
        let ended = (0..schedule.rounds).try_fold(quorum, |quorum, _| -> Result<_, BenchError> {
            let mut quorum = quorum.renewed()?;
            let floor_round = floor.as_ref().map(|floor| floor.measure(schedule, self.interrupt)).transpose()?;
            of_quorum.push(quorum.measure(case, schedule)?);
            of_floor.extend(floor_round);
            Ok(quorum)
        });
        // After an interrupt, the finished rounds make the row.
        if ended.is_ok() || self.interrupt.is_set() && !of_quorum.is_empty() {
            let row = round::row(case, &of_quorum);
            let missed = self.options.thresholds.iter().filter(|threshold| threshold.miss(&row).is_some());
            let missed_thresholds = missed.map(|threshold| threshold.text.clone()).collect();
            self.result.rows.push(BenchRow { batch_bytes: Some(batch_bytes), missed_thresholds, ..row });
            self.result.floor.extend(floor.map(|floor| BenchRow {
                client_cpu_seconds: None,
                writes: Some(floor.writes.name().to_owned()),
                ..round::row(case, &of_floor)
            }));
        }
        ended
    }

    /// The floor of a case, with the way to write that is best in a short trial.
    fn floor<'f>(&self, Floors { nodes, directory, ways }: Floors<'f>, case: Case) -> Result<Floor<'f>, BenchError> {
        let floor = |writes| Floor { nodes, record_bytes: case.record_bytes, load: case.load, writes, directory };
        if let Some(earlier) = self.earlier.iter().find(|it| it.case == case && ways.contains(&it.writes)) {
            return Ok(floor(earlier.writes));
        }
        let mut best = (f64::INFINITY, Writes::Plain);
        for &writes in ways {
            let figures = floor(writes).measure(trial(self.options), self.interrupt)?.figures(case.load);
            let cost = match case.load {
                Load::InFlight { .. } => -figures.records_per_second,
                Load::Rate(_) => figures.p50_us as f64,
            };
            best = if cost < best.0 { (cost, writes) } else { best };
        }
        Ok(floor(best.1))
    }
}

/// The one round in which a way to write is tried.
fn trial(options: &Options) -> Schedule {
    let longest = std::time::Duration::from_millis(400);
    Schedule { rounds: 1, time: options.time.map_or(longest, |time| longest.min(time / 4)) }
}

/// The search tries no rate with fewer records in a round.
const ROUND_RECORDS_LEAST: f64 = 20.0;
