//! `kraftbed bench`: a real quorum under fixed loads, beside the machine's limits.

use std::error::Error;
use std::fmt::Display;
use std::fs;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use crate::campaign::store::{files, outputs};
use crate::cli::servers::bench_folder::DataFolder;
use crate::cli::servers::bench_tables;
use crate::cli::servers::serve::{key_and_value, warn_of_overrides};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::cli::simulate::show;
use crate::history_files::check::Verdict;
use crate::outcome::Exit;
use crate::progress::Task;
use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::compare::{self, Threshold};
use crate::real_quorum::bench::disk::DiskRate;
use crate::real_quorum::bench::limits::Limits;
use crate::real_quorum::bench::run::{EarlierFloor, bench};
use crate::real_quorum::bench::{Checked, Load, Measured, Options, Row, floor, measured_quorum};
use crate::real_quorum::members::QuorumKind;
use crate::report::schema;
use crate::report::schema::bench::{BenchResult, BenchRow, CheckedLoad, DiskSpeed, MachineLimits};
use crate::server::clock::wall;

/// Arguments of `bench`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Sizes of quorums.
    #[arg(long, value_delimiter = ',', default_value = "3,1", value_parser = numbers::whole::<u16>(1..=9))]
    nodes: Vec<u16>,
    /// Bytes of a record's value.
    #[arg(long, value_delimiter = ',', default_value = "10,100,1024")]
    #[arg(value_parser = numbers::whole::<u32>(1..=1_000_000))]
    record_bytes: Vec<u32>,
    /// Records in flight at a time, or RECORDS/CLIENTS. Fewer are in flight if they need more than 1 GiB.
    #[arg(long, value_delimiter = ',', default_value = "1,64,1000,16000,64/64,1000/250", value_parser = parse_load)]
    in_flight: Vec<Load>,
    /// How long each load is measured.
    #[arg(long, default_value = "2s", value_parser = numbers::positive_duration, allow_hyphen_values = true)]
    time: Duration,
    /// The number of measurements of each load, in turn with the floor. The medians count.
    #[arg(long, default_value_t = 1, value_parser = numbers::whole::<u32>(1..=99))]
    rounds: u32,
    /// Bytes of a producer's batch (batch.size).
    #[arg(long, default_value_t = 131_072, value_parser = numbers::whole(0..=u32::MAX))]
    batch_bytes: u32,
    /// Port of the first node; the others follow it, and metrics 100 above.
    #[arg(long, default_value_t = 29_092, value_parser = numbers::whole::<u16>(1..=65_000))]
    base_port: u16,
    /// The nodes clean their logs, as with --override kraftbed.log.cleanup=delete.
    #[arg(long)]
    clean: bool,
    /// A property for every node; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// An earlier result, from sim-results/bench. If the rate or the median time, relative to the floor, is worse by
    /// more than the tolerance, the exit code is 7. The floor writes as in that result.
    #[arg(long, visible_alias = "compare", value_name = "FILE")]
    baseline: Option<PathBuf>,
    /// The tolerance: how much worse a figure may be than in the earlier result.
    #[arg(long, default_value = "10%", value_parser = parse_percent, requires = "baseline")]
    tolerance: f64,
    /// A bound that every row must keep, such as 'p99<30ms' or 'throughput>1MB/s'; may be given several times.
    #[arg(long, value_name = "BOUND", value_parser = Threshold::parse)]
    threshold: Vec<Threshold>,
    /// Write a history of each load, reads included, and check it; exit with 1 if it is not linearizable. Recording
    /// slows the client down, and needs values of 8 bytes or more.
    #[arg(long)]
    check: bool,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

/// Arguments of one process of the floor.
#[derive(Debug, clap::Args)]
pub struct FloorArguments {
    #[arg(value_parser = ["lead", "follow"])]
    role: String,
    #[arg(long)]
    file: PathBuf,
    #[arg(long, default_value_t = 0)]
    port: u16,
    #[arg(long, default_value_t = 1)]
    nodes: u16,
    #[arg(long, default_value_t = 5)]
    frame_bytes: usize,
    #[arg(long, value_parser = Writes::parse, default_value = "plain")]
    writes: Writes,
}

/// Runs one process of the floor.
pub fn run_floor(arguments: &FloorArguments) -> ExitCode {
    if let Err(error) = outputs::check_unused(&arguments.file) {
        complain(format_args!("kraftbed bench-floor: {error}"));
        return ExitCode::FAILURE;
    }
    let done = match arguments.role.as_str() {
        "lead" => floor::lead(&arguments.file, arguments.nodes, arguments.frame_bytes, arguments.writes),
        _ => floor::follow(arguments.port, &arguments.file, arguments.writes),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            complain(format_args!("kraftbed bench-floor: {}: {error}", arguments.file.display()));
            ExitCode::FAILURE
        }
    }
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (old, floors) = arguments.baseline.as_deref().map(read_result).transpose()?.unzip();
    let folder = show::results_root().join("bench");
    let interrupted = Interrupted::catch()?;
    let data = DataFolder::new(&folder)?;
    let cleaning = arguments.clean.then(|| ("kraftbed.log.cleanup".to_owned(), "delete".to_owned()));
    // A value of a history begins with its number.
    let bytes_least = if arguments.check { u64::BITS / 8 } else { 1 };
    let options = Options {
        nodes: arguments.nodes.clone(),
        record_bytes: arguments.record_bytes.iter().map(|&bytes| bytes.max(bytes_least) as usize).collect(),
        loads: arguments.in_flight.clone(),
        seconds: arguments.time,
        rounds: arguments.rounds as usize,
        batch_bytes: arguments.batch_bytes as usize,
        base_port: arguments.base_port,
        overrides: cleaning.into_iter().chain(arguments.overrides.clone()).collect(),
        directory: data.path.clone(),
        check: arguments.check,
    };
    warn_of_overrides(measured_quorum::plan(&options, 1).warnings(QuorumKind::Static));
    let task = Task::begin("measuring");
    let go_on = |what: &str, done, total| {
        task.count(done as u64, Some(total as u64), "load");
        task.note(format!("now {what}"));
        if interrupted.exit().is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    let measured = bench(&options, go_on, &floors.unwrap_or_default(), &interrupted.interrupt());
    drop(task);
    // After an error, the logs of the nodes may say more.
    if measured.as_ref().is_ok_and(|measured| measured.error.is_none()) {
        data.remove();
    } else if let Some(logs) = data.keep_logs() {
        complain(format_args!("files: {}", logs.display()));
    }
    let measured = measured?;
    let is_violated = measured.rows.iter().any(Row::is_violated);
    let result = written(&measured);
    let text = schema::pretty(&result);
    let file = files::put_new(&folder, &wall().0.to_string(), format!("{text}\n").as_bytes());

    let misses = misses_of(&result, old.as_ref(), arguments);
    let said = match arguments.output.as_str() {
        "json" => say_lines(text),
        _ => {
            let place = file.as_ref().ok().map(|file| format!("result: {}", file.display()));
            bench_tables::lines(&result).into_iter().chain(place).try_for_each(say)
        }
    };
    misses.iter().for_each(|miss| complain(format_args!("missed: {miss}")));
    let exit = match (interrupted.exit(), misses.is_empty()) {
        _ if is_violated => Exit::Violated,
        (Some(exit), _) => exit,
        (None, true) => Exit::Passed,
        (None, false) => Exit::Missed,
    };
    let exit = show::unless_unwritten(exit, measured.error);
    Ok(show::unless_unwritten(show::unless_unwritten(exit, file.err()), said.err()))
}

/// Tells which thresholds hold. Returns their misses, and the rows that are worse than in the earlier result.
fn misses_of(result: &BenchResult, old: Option<&BenchResult>, arguments: &Arguments) -> Vec<String> {
    let mut misses = Vec::new();
    for threshold in &arguments.threshold {
        let missed = threshold.missed(&result.rows);
        match (missed.is_empty(), result.partial) {
            (false, _) => complain(format_args!("✗ {}", threshold.text)),
            (true, false) => complain(format_args!("✓ {}", threshold.text)),
            (true, true) => complain(format_args!("? {}: not all rows were measured", threshold.text)),
        }
        misses.extend(missed);
    }
    if let Some(old) = old {
        let worse = compare::worse(result, old, arguments.tolerance);
        // The measurements are shown all the same.
        misses.extend(worse.unwrap_or_else(|reason| vec![format!("--baseline: {reason}")]));
    }
    misses
}

fn read_result(path: &Path) -> Result<(BenchResult, Vec<EarlierFloor>), String> {
    let wrong = |error: &dyn Display| format!("--baseline {}: {error}", path.display());
    let text = fs::read_to_string(path).map_err(|error| wrong(&error))?;
    let value = serde_json::from_str(&text).map_err(|error| wrong(&error))?;
    let result: BenchResult = schema::read::read(&value).map_err(|misfit| wrong(&misfit))?;
    let floor = |row: &BenchRow| {
        // A result without this key was measured with plain writes.
        let writes = row.writes.as_deref().map_or(Ok(Writes::Plain), Writes::parse);
        writes.map(|writes| EarlierFloor { row: row.clone(), writes }).map_err(|error| wrong(&error))
    };
    let floors = result.floor.iter().map(floor).collect::<Result<_, _>>()?;
    Ok((result, floors))
}

fn written(measured: &Measured) -> BenchResult {
    let &Limits { fdatasync_p50_us, fdatasync_per_second, loopback_round_trip_p50_us, sequential_write_mb_per_second } =
        &measured.limits;
    BenchResult {
        disk: measured.disk.iter().map(disk_speed).collect(),
        floor: measured.floor.iter().map(row).collect(),
        limits: MachineLimits {
            fdatasync_p50_us,
            fdatasync_per_second,
            loopback_round_trip_p50_us,
            sequential_write_mb_per_second,
        },
        partial: measured.is_partial,
        rows: measured.rows.iter().map(row).collect(),
        version: 1,
    }
}

fn disk_speed(&DiskRate { writers, writes, mb_per_second }: &DiskRate) -> DiskSpeed {
    DiskSpeed { mb_per_second, writers, writes: writes.name().to_owned() }
}

fn row(row: &Row) -> BenchRow {
    BenchRow {
        check: row.checked.as_ref().map(checked),
        client_cpu_seconds: row.client_cpu_seconds,
        clients: row.load.clients,
        cpu_seconds: row.cpu_seconds,
        in_flight: row.load.in_flight,
        max_us: Some(row.latencies.max_us),
        mb_per_second: Some(row.mb_per_second()),
        nodes: row.nodes,
        p50_us: Some(row.latencies.p50_us),
        p95_us: Some(row.latencies.p95_us),
        p999_us: Some(row.latencies.p999_us),
        p99_us: Some(row.latencies.p99_us),
        record_bytes: row.record_bytes,
        records: row.records,
        records_per_request: row.records_per_request(),
        records_per_second: Some(row.records_per_second()),
        seconds: row.seconds,
        syncs: row.syncs,
        writes: row.writes.map(|writes| writes.name().to_owned()),
    }
}

fn checked(Checked { operations, seconds, verdict }: &Checked) -> CheckedLoad {
    let (word, message) = match verdict {
        Verdict::Linearizable => ("linearizable", None),
        Verdict::NotLinearizable { message, .. } => ("not_linearizable", Some(message)),
        Verdict::Undecided { why } => ("undecided", Some(why)),
    };
    CheckedLoad { message: message.cloned(), operations: *operations, seconds: *seconds, verdict: word.to_owned() }
}

fn parse_load(text: &str) -> Result<Load, String> {
    let wrong = || {
        format!(
            "expected RECORDS or RECORDS/CLIENTS, with 1 to 10000 clients and at least one record for each, found {text}"
        )
    };
    let (records, clients) = text.split_once('/').unwrap_or((text, "1"));
    let load =
        Load { in_flight: records.parse().map_err(|_| wrong())?, clients: clients.parse().map_err(|_| wrong())? };
    let is_sound = load.clients > 0 && load.clients <= 10_000 && load.in_flight >= u64::from(load.clients);
    if is_sound { Ok(load) } else { Err(wrong()) }
}

fn parse_percent(text: &str) -> Result<f64, String> {
    let number = text.strip_suffix('%').and_then(|number| number.trim().parse::<f64>().ok());
    let share = number.filter(|number| (0.0..=1000.0).contains(number)).map(|number| number / 100.0);
    share.ok_or_else(|| format!("expected a percentage from 0% to 1000%, such as 10%, found {text}"))
}
