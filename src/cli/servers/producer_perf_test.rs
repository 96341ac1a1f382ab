//! `kraftbed producer-perf-test`: Kafka's `kafka-producer-perf-test.sh`, its flags, its lines, and more exact figures.

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use crate::campaign::store::history::{reserve_history, write_history};
use crate::cli::servers::producer_properties::{Sources, absolute, thread_died};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{self, complain};
use crate::client::producer::Idempotence;
use crate::prng::Prng;
use crate::report::schema;
use crate::report::schema::perf::{Consumption, LatencySummary, PerfOutput, Verification};
use crate::server::load::histogram::Percentiles;
use crate::server::load::ledger::Report;
use crate::server::load::pace::Pace;
use crate::server::load::payload::{self, Keys, Source};
use crate::server::load::perf::{self, FollowUp, Line, Plan, Summary};
use crate::server::load::reading::Consumed;
use crate::server::signals::Interrupt;

/// The arguments. As in Kafka's tool, a later option replaces an earlier one of the same name.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Note that you must provide exactly one of --record-size, --payload-file or --payload-monotonic."
)]
#[command(args_override_self = true)]
#[command(group = clap::ArgGroup::new("payload").required(true).args(["record_size", "payload_file", "payload_monotonic"]))]
pub struct Arguments {
    /// The server(s) to connect to. This config takes precedence over bootstrap.servers specified via --command-property or
    /// --command-config.
    #[arg(long)]
    bootstrap_server: Option<String>,
    /// Produce records to this topic. All go to its partition 0.
    #[arg(long)]
    topic: String,
    /// Number of records to produce.
    #[arg(long, allow_negative_numbers = true, value_parser = numbers::checked_later(1..=i64::MAX))]
    num_records: i64,
    /// Record size in bytes.
    #[arg(long, allow_negative_numbers = true, value_parser = numbers::checked_later(1..=i32::MAX))]
    record_size: Option<i32>,
    /// File to read the record payloads from. This works only for UTF-8 encoded text files. Payloads will be read from this
    /// file and a payload will be randomly selected when sending records.
    #[arg(long)]
    payload_file: Option<PathBuf>,
    /// Payload is a monotonically increasing integer.
    #[arg(long)]
    payload_monotonic: bool,
    /// Provides the delimiter to be used when --payload-file is provided. Defaults to new line. A text such as '\t', '\r\n'
    /// or '\|', and no other regular expression.
    #[arg(long, default_value = "\\n", allow_hyphen_values = true)]
    payload_delimiter: String,
    /// Throttle maximum record throughput to *approximately* THROUGHPUT records/sec. Set this to -1 to disable throttling.
    #[arg(long, allow_negative_numbers = true)]
    throughput: f64,
    /// (DEPRECATED) Kafka producer related configuration properties like client.id. Use --command-property instead.
    #[arg(long, num_args = 1.., value_name = "PROP-NAME=PROP-VALUE")]
    producer_props: Option<Vec<String>>,
    /// Kafka producer related configuration properties like client.id. These configs take precedence over those passed via
    /// --command-config or --producer.config.
    #[arg(long, num_args = 1.., value_name = "PROP-NAME=PROP-VALUE")]
    command_property: Option<Vec<String>>,
    /// (DEPRECATED) Producer config properties file. Use --command-config instead.
    #[arg(long = "producer.config", value_name = "CONFIG-FILE")]
    producer_config: Option<PathBuf>,
    /// Producer config properties file.
    #[arg(long, value_name = "CONFIG-FILE")]
    command_config: Option<PathBuf>,
    /// Print out metrics at the end of the test.
    #[arg(long)]
    print_metrics: bool,
    /// The transactional id to use; refused, because there are no transactions here.
    #[arg(long)]
    transactional_id: Option<String>,
    /// The maximum duration of each transaction; refused, because there are no transactions here.
    #[arg(long, allow_negative_numbers = true, value_parser = numbers::checked_later(1..=i64::MAX))]
    transaction_duration_ms: Option<i64>,
    /// The number of records to treat as warmup. These initial records will not be included in steady-state statistics. An
    /// additional summary line will be printed describing the steady-state statistics.
    #[arg(long, default_value_t = 0, allow_negative_numbers = true, value_parser = numbers::whole(i64::MIN..=i64::MAX))]
    warmup_records: i64,
    /// Interval in milliseconds at which to print progress info.
    #[arg(long, default_value_t = 5000, allow_negative_numbers = true, value_name = "INTERVAL-MS")]
    #[arg(value_parser = numbers::checked_later(1..=i64::MAX))]
    reporting_interval: i64,
    /// How many keys there are, with --key-distribution range or random.
    #[arg(long, allow_negative_numbers = true, value_parser = numbers::checked_later(1..=i32::MAX))]
    record_key_range: Option<i32>,
    /// No keys, keys in turn, or random ones.
    #[arg(long, value_enum, ignore_case = true, default_value = "none")]
    key_distribution: KeyDistribution,
    /// The seed of payloads and keys.
    #[arg(long, default_value_t = 0, allow_negative_numbers = true, value_parser = numbers::whole(i64::MIN..=i64::MAX))]
    random_seed: i64,
    #[command(flatten)]
    ours: Ours,
}

/// Options that Kafka's tool does not have.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Not in Kafka's tool")]
struct Ours {
    /// The format on stdout: Kafka's lines, or one JSON object or CSV row with percentiles in microseconds.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT", value_enum, default_value = "text")]
    output: Output,
    /// Exit with 1 if any record failed, or if --verify misses an acknowledged record.
    #[arg(long)]
    strict: bool,
    /// Read everything back and compare it with what was acknowledged. The result is `verified`; or `VIOLATED`, with exit
    /// code 1; or `LOST`, if records are missing that acks=0 or acks=1 may lose.
    #[arg(long)]
    verify: bool,
    /// Measure how fast everything can be read back.
    #[arg(long)]
    consume: bool,
    /// Write a history for `kraftbed check` to this file. Values are then numbered, not random. Without idempotence, as with
    /// acks=1, each record is sent only once, because a retry may write it twice.
    #[arg(long, value_name = "FILE")]
    history: Option<PathBuf>,
    /// The number of producers, each with its own connection. The server's max.connections must allow them.
    #[arg(long, default_value_t = 1, value_parser = numbers::whole::<u32>(1..=10_000))]
    clients: u32,
    /// The most records of each producer that may be in flight.
    #[arg(long, value_name = "RECORDS", value_parser = numbers::whole(1..=u64::MAX))]
    in_flight: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum KeyDistribution {
    None,
    Range,
    Random,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Output {
    Text,
    Json,
    Csv,
}

/// Runs it. 0 also when records failed, unless strict; 1 for wrong arguments.
pub fn run(arguments: &Arguments) -> ExitCode {
    if let Err(reason) = check(arguments) {
        complain(format_args!("kafka-producer-perf-test: error: {reason}"));
        return ExitCode::FAILURE;
    }
    let plan = match plan(arguments) {
        Ok(plan) => plan,
        Err(error) => return thread_died(&*error),
    };
    let output = arguments.ours.output;
    if plan.warmup > 0 && output == Output::Text {
        let warmup = plan.warmup;
        say(&format!(
            "Warmup first {warmup} records. Steady state results will print after the complete test summary."
        ));
    } else if plan.warmup > 0 {
        complain("--warmup-records changes nothing here: JSON and CSV have the figures of all records");
    }
    let interrupted = match Interrupted::catch() {
        Ok(interrupted) => interrupted,
        Err(error) => return thread_died(&error),
    };
    let exit = measure(arguments, &Plan { interrupt: interrupted.interrupt(), ..plan });
    interrupted.exit().map_or(exit, ExitCode::from)
}

/// Makes the test, and prints and writes its results.
fn measure(arguments: &Arguments, plan: &Plan) -> ExitCode {
    let output = arguments.ours.output;
    let reserve = |file| reserve_history(file, arguments.payload_file.as_slice());
    if let Some(Err(error)) = arguments.ours.history.as_deref().map(reserve) {
        return thread_died(&error);
    }
    let summary = perf::run(plan, Prng::new(plan.seed, 0), &mut |line| match line {
        Line::Progress(text) if output == Output::Text => say(&text),
        Line::Progress(text) | Line::Trouble(text) => complain(text),
        Line::Begins | Line::Ends => {}
    });
    let summary = match summary {
        Ok(summary) => summary,
        Err(error) => return thread_died(&error),
    };
    // The file may be on a full disk.
    print(arguments, &plan.settings.client_id, &summary);
    if let (Some(file), Some(history)) = (&arguments.ours.history, &summary.history)
        && let Err(error) = write_history(file, history.operations())
    {
        return thread_died(&error);
    }
    if let Some(error) = &summary.unread {
        return thread_died(error);
    }
    let is_wrong = summary.report.as_ref().is_some_and(|report| !report.is_clean());
    let has_lost = summary.failed > 0 || summary.report.as_ref().is_some_and(|report| !report.is_verified());
    match is_wrong || arguments.ours.strict && has_lost {
        true => ExitCode::FAILURE,
        false => ExitCode::SUCCESS,
    }
}

/// Checks that no parser can make, with Kafka's messages.
fn check(arguments: &Arguments) -> Result<(), &'static str> {
    let has_keys = arguments.key_distribution != KeyDistribution::None;
    let rules = [
        (arguments.num_records <= 0, "--num-records should be greater than zero."),
        (
            arguments.warmup_records.max(0) >= arguments.num_records,
            "The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records.",
        ),
        (arguments.record_size.is_some_and(|size| size <= 0), "--record-size should be greater than zero."),
        (
            arguments.bootstrap_server.is_none() && !arguments.sources().is_any(),
            "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or \
             --command-config must be specified.",
        ),
        (
            arguments.command_property.is_some() && arguments.producer_props.is_some(),
            "--command-property and --producer-props cannot be specified together.",
        ),
        (
            arguments.command_config.is_some() && arguments.producer_config.is_some(),
            "--command-config and --producer.config cannot be specified together.",
        ),
        (
            arguments.transaction_duration_ms.is_some_and(|duration| duration <= 0),
            "--transaction-duration-ms should be greater than zero.",
        ),
        (arguments.reporting_interval <= 0, "--reporting-interval should be greater than zero."),
        (
            has_keys && arguments.record_key_range.is_none_or(|range| range <= 0),
            "--record-key-range should be greater than zero when --key-distribution is range or random.",
        ),
        (
            !has_keys && arguments.record_key_range.is_some(),
            "--record-key-range needs --key-distribution range or random.",
        ),
        (
            arguments.ours.history.is_some() && arguments.payload_file.is_some(),
            "--history needs values that differ: use --record-size or --payload-monotonic.",
        ),
    ];
    rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, reason)| Err(reason))
}

fn plan(arguments: &Arguments) -> Result<Plan, Box<dyn std::error::Error>> {
    let source = source(arguments)?;
    let properties = arguments.sources().read("perf-producer-client")?;
    let has_transactions = arguments.transactional_id.is_some() || arguments.transaction_duration_ms.is_some();
    if has_transactions || properties.find("transactional.id").is_some() {
        return Err("org.apache.kafka.common.errors.UnsupportedVersionException: there are no transactions here".into());
    }
    let keys = arguments.record_key_range.map_or(0, |range| range as u32);
    let mut settings = properties.settings(&arguments.topic)?;
    // In a history, a value at two offsets is a fault of the log.
    if arguments.ours.history.is_some() && settings.idempotence == Idempotence::Off {
        settings.retries = 0;
    }
    Ok(Plan {
        settings,
        clients: arguments.ours.clients,
        records: arguments.num_records as u64,
        warmup: arguments.warmup_records.max(0) as u64,
        pace: Pace::of(arguments.throughput),
        in_flight_records_max: arguments.ours.in_flight,
        clients_with_one_more: 0,
        connects_first: false,
        time_limit: None,
        interrupt: Interrupt::default(),
        source,
        keys: match arguments.key_distribution {
            KeyDistribution::None => Keys::None,
            KeyDistribution::Range => Keys::Range(keys),
            KeyDistribution::Random => Keys::Random(keys),
        },
        seed: arguments.random_seed as u64,
        interval_ms: arguments.reporting_interval as u64,
        window: None,
        has_consumer: false,
        after: FollowUp {
            verify: arguments.ours.verify,
            consume: arguments.ours.consume,
            history: arguments.ours.history.is_some(),
        },
    })
}

fn source(arguments: &Arguments) -> Result<Source, Box<dyn std::error::Error>> {
    let say = arguments.notice();
    if arguments.ours.history.is_some() {
        return Ok(Source::Named(arguments.record_size.unwrap_or(0) as usize));
    }
    if let Some(size) = arguments.record_size {
        return Ok(Source::Letters(size as usize));
    }
    let Some(file) = &arguments.payload_file else { return Ok(Source::Numbers) };
    say(&format!("Reading payloads from: {}", absolute(file).display()));
    let text = payload::read(file)?;
    if text.is_empty() {
        return Err("java.lang.IllegalArgumentException: File does not exist or empty file provided.".into());
    }
    let texts = payload::split(&text, &payload::delimiter(&arguments.payload_delimiter)?);
    say(&format!("Number of records read: {}", texts.len()));
    Ok(Source::Texts(texts))
}

impl Arguments {
    fn sources(&self) -> Sources<'_> {
        Sources {
            bootstrap_server: self.bootstrap_server.as_deref(),
            old_pairs: self.producer_props.as_deref(),
            pairs: self.command_property.as_deref(),
            old_file: self.producer_config.as_deref().map(Path::new),
            file: self.command_config.as_deref().map(Path::new),
            notice: self.notice(),
        }
    }

    /// Writes a line for people. JSON and CSV have stdout to themselves.
    fn notice(&self) -> fn(&str) {
        match self.ours.output {
            Output::Text => |line| say(line),
            Output::Json | Output::Csv => |line| complain(line),
        }
    }
}

fn print(arguments: &Arguments, client_id: &str, summary: &Summary) {
    match arguments.ours.output {
        Output::Json => return say(&schema::compact(&output(summary))),
        Output::Csv => {
            // CSV has no column for the comparison.
            summary.report.iter().filter(|report| !report.is_verified()).map(comparison).for_each(complain);
            return csv_of(summary).iter().for_each(say);
        }
        Output::Text => {}
    }
    if let Some(consumed) = &summary.consumed {
        let seconds = consumed.took.as_secs_f64();
        let (records, megabytes) = (consumed.records as f64, consumed.bytes as f64 / MEGABYTE);
        say(&format!(
            "{} records read, {:.1} records/sec ({:.2} MB/sec), {} fetches.",
            consumed.records,
            records / seconds,
            megabytes / seconds,
            consumed.fetches
        ));
    }
    if let Some(report) = &summary.report {
        say(&comparison(report));
    }
    summary.totals.iter().for_each(say);
    if arguments.print_metrics {
        metrics(client_id, summary);
    }
}

/// The result of `--verify` in a line.
fn comparison(report: &Report) -> String {
    match (report.is_verified(), report.is_clean()) {
        (true, _) => format!("verified: {report}"),
        (false, true) => format!("LOST: {report}; only acks=all promises to keep acknowledged records"),
        (false, false) => format!("VIOLATED: {report}"),
    }
}

/// Some of the figures of Kafka's producer, under its names. (Kafka: `ToolsUtils.printMetrics`.)
fn metrics(client_id: &str, summary: &Summary) {
    let counters = &summary.counters;
    let per_request = |figure: u64| figure as f64 / counters.requests.max(1) as f64;
    let rows = [
        ("batch-size-avg", format!("{:.3}", per_request(counters.batch_bytes))),
        ("record-error-total", format!("{:.3}", summary.failed as f64)),
        ("record-send-total", format!("{:.3}", (summary.acked + summary.failed) as f64)),
        ("records-per-request-avg", format!("{:.3}", per_request(summary.acked + summary.failed))),
        ("request-total", format!("{:.3}", counters.requests as f64)),
    ];
    let name = |name: &str| format!("producer-metrics:{name}:{{client-id={client_id}}}");
    let names: Vec<String> = rows.iter().map(|(metric, _)| name(metric)).collect();
    let width = names.iter().map(String::len).max().unwrap_or(0);
    say("");
    say(&format!("{:<width$}   Value", "Metric Name"));
    for (name, (_, value)) in names.iter().zip(&rows) {
        say(&format!("{name:<width$} : {value}"));
    }
}

fn output(summary: &Summary) -> PerfOutput {
    let seconds = summary.took.as_secs_f64();
    PerfOutput {
        bytes: summary.bytes,
        consume: summary.consumed.as_ref().map(consumption),
        corrected: summary.corrected.as_ref().map(|corrected| latencies(&corrected.latencies.percentiles())),
        disconnects: summary.counters.disconnects,
        failed: summary.failed,
        latency: latencies(&summary.latencies.latencies.percentiles()),
        mb_per_second: summary.bytes as f64 / seconds / MEGABYTE,
        records: summary.acked,
        records_per_request: summary.acked as f64 / summary.counters.requests.max(1) as f64,
        records_per_second: summary.acked as f64 / seconds,
        requests: summary.counters.requests,
        retries: summary.counters.retries,
        seconds,
        verify: summary.report.as_ref().map(verification),
    }
}

fn verification(report: &Report) -> Verification {
    Verification {
        acked: report.acked,
        clean: report.is_verified(),
        duplicated: report.duplicated,
        first_wrong: report.first_wrong.clone(),
        foreign: report.foreign,
        forged: report.forged,
        found: report.found,
        misplaced: report.misplaced,
        missing: report.missing,
        reordered: report.reordered,
        surfaced: report.surfaced,
    }
}

fn consumption(consumed: &Consumed) -> Consumption {
    let seconds = consumed.took.as_secs_f64();
    Consumption {
        bytes: consumed.bytes,
        fetches: consumed.fetches,
        mb_per_second: consumed.bytes as f64 / seconds / MEGABYTE,
        records: consumed.records,
        records_per_second: consumed.records as f64 / seconds,
        seconds,
    }
}

fn latencies(of: &Percentiles) -> LatencySummary {
    let &Percentiles { mean_us, p50_us, p75_us, p95_us, p99_us, p999_us, p9999_us, max_us } = of;
    LatencySummary { max_us, mean_us, p50_us, p75_us, p95_us, p9999_us, p999_us, p99_us }
}

fn csv_of(summary: &Summary) -> [String; 2] {
    let seconds = summary.took.as_secs_f64();
    let latency = &summary.latencies.latencies.percentiles();
    let corrected = &summary.corrected.as_ref().map(|corrected| corrected.latencies.percentiles());
    let corrected =
        |figure: fn(&Percentiles) -> u64| corrected.as_ref().map_or(String::new(), |of| figure(of).to_string());
    let columns: [(&str, String); 17] = [
        ("records", summary.acked.to_string()),
        ("failed", summary.failed.to_string()),
        ("bytes", summary.bytes.to_string()),
        ("seconds", format!("{seconds:.3}")),
        ("records_per_second", format!("{:.1}", summary.acked as f64 / seconds)),
        ("mb_per_second", format!("{:.2}", summary.bytes as f64 / seconds / MEGABYTE)),
        ("mean_us", format!("{:.1}", latency.mean_us)),
        ("p50_us", latency.p50_us.to_string()),
        ("p95_us", latency.p95_us.to_string()),
        ("p99_us", latency.p99_us.to_string()),
        ("p999_us", latency.p999_us.to_string()),
        ("max_us", latency.max_us.to_string()),
        ("corrected_p50_us", corrected(|of| of.p50_us)),
        ("corrected_p99_us", corrected(|of| of.p99_us)),
        ("corrected_p999_us", corrected(|of| of.p999_us)),
        ("corrected_max_us", corrected(|of| of.max_us)),
        ("requests", summary.counters.requests.to_string()),
    ];
    [columns.each_ref().map(|(name, _)| *name).join(","), columns.map(|(_, value)| value).join(",")]
}

/// A line on stdout. A reader that has gone away is no reason to stop.
fn say(line: &(impl Display + ?Sized)) {
    let _ = stdout::say(line);
}

/// The tool in Kafka's words.
pub const LONG_ABOUT: &str = "This tool is used to verify the producer performance.";

/// Kafka's tools say MB and mean 2²⁰ bytes.
const MEGABYTE: f64 = 1024.0 * 1024.0;

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct CommandLine {
        #[command(flatten)]
        arguments: Arguments,
    }

    /// `check` accuses a log that holds a value twice.
    #[test]
    fn only_idempotent_producers_repeat_records_of_a_history() {
        let retries = |acks: &str| {
            let line = "x --topic t --num-records 1 --record-size 9 --throughput -1 --history h --command-property";
            let words = line.split(' ').chain(["bootstrap.servers=localhost:9092", acks]);
            plan(&CommandLine::parse_from(words).arguments).expect("a plan").settings.retries
        };
        assert_eq!((retries("acks=1"), retries("acks=all")), (0, i32::MAX as u32));
    }

    #[test]
    fn a_range_of_keys_needs_a_distribution() {
        let line =
            "x --topic t --num-records 1 --record-size 9 --throughput -1 --bootstrap-server h:1 --record-key-range 3";
        let checked =
            |more: &[&str]| check(&CommandLine::parse_from(line.split(' ').chain(more.iter().copied())).arguments);
        assert_eq!(checked(&[]), Err("--record-key-range needs --key-distribution range or random."));
        assert_eq!(checked(&["--key-distribution", "range"]), Ok(()));
    }
}
