//! The options of `bench`: their defaults, the combinations that are refused, and their values for the result.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use crate::cli::servers::admin_options::endpoint;
use crate::cli::servers::serve::key_and_value;
use crate::cli::shared::numbers;
use crate::cli::shared::stdout::complain;
use crate::ids::Endpoint;
use crate::real_quorum::bench::round::Schedule;
use crate::real_quorum::bench::search::RATE_MAX;
use crate::real_quorum::bench::{LocalQuorums, Options, RemoteQuorum, Target};
use crate::report::bench::case::{Case, Load};
use crate::report::bench::threshold::Threshold;
use crate::report::bench::verdict::ROUNDS_MAX;

/// Arguments of `bench`.
#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Sizes of quorums. [default: 3,1; with --rate 3]
    #[arg(long, value_delimiter = ',', value_parser = numbers::whole::<u16>(1..=9))]
    nodes: Vec<u16>,
    /// Bytes of a record's value. [default: 10,100,1024; with --rate 100]
    #[arg(long, value_delimiter = ',', value_parser = numbers::whole::<u32>(1..=1_000_000))]
    record_bytes: Vec<u32>,
    /// Records in flight at a time, or RECORDS/CLIENTS. Fewer are in flight if they need more than 1 GiB.
    /// [default without --rate: 1,64,1000,16000,64/64,1000/250]
    #[arg(long, value_delimiter = ',', value_parser = parse_load)]
    in_flight: Vec<Load>,
    /// Measure at these records a second, or `auto` for the highest rate that keeps --threshold. A latency counts from the time at
    /// which its record was due, and a consumer reads the records meanwhile.
    #[arg(long, value_delimiter = ',', value_parser = parse_rate)]
    rate: Vec<Rate>,
    /// How long each load is measured. Without --rounds, this time is divided into up to ten rounds of at
    /// least 200ms, or 1s for a rate. [default: 2s; 5s for a rate]
    #[arg(long, value_parser = numbers::positive_duration, allow_hyphen_values = true)]
    time: Option<Duration>,
    /// Measure each load so often, each time for --time, in turn with the floor. A row has the records of all rounds.
    #[arg(long, value_parser = numbers::whole::<u32>(1..=ROUNDS_MAX as u32))]
    rounds: Option<u32>,
    /// Bytes of a producer's batch (batch.size). By default, five batches hold all records in flight, up to 4 MiB each. With --rate
    /// or --bootstrap-server, a batch has up to 1,000,000 bytes.
    #[arg(long, value_parser = numbers::whole(0..=u32::MAX))]
    batch_bytes: Option<u32>,
    /// Measure a running quorum or Kafka cluster, and start none. The records stay in its log.
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', value_parser = endpoint)]
    #[arg(conflicts_with_all = ["nodes", "base_port", "clean", "overrides", "dir", "check"])]
    bootstrap_server: Vec<Endpoint>,
    /// The topic at --bootstrap-server, whose partition 0 gets the records. [default: __cluster_metadata]
    #[arg(long)]
    topic: Option<String>,
    /// The --metrics addresses of all kraftbed nodes at --bootstrap-server. The result then says where a commit's time goes.
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', value_parser = endpoint)]
    metrics: Vec<Endpoint>,
    /// Port of the first node; the others follow it, and metrics 100 above.
    #[arg(long, default_value_t = 29_092, value_parser = numbers::whole::<u16>(1..=65_000))]
    base_port: u16,
    /// A folder on the disk to measure. The nodes and the floor write to a new folder in it, which is removed afterwards.
    /// [default: sim-results/bench]
    #[arg(long, value_name = "FOLDER")]
    pub(super) dir: Option<PathBuf>,
    /// The nodes clean their logs, as with --override kraftbed.log.cleanup=delete.
    #[arg(long)]
    clean: bool,
    /// A property for every node; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// An earlier result, from sim-results/bench. The exit code is 7 if the rate or the median latency, relative to the floor, is
    /// worse by more than the tolerance. It is 3 if the rounds differ too much to tell.
    #[arg(long, visible_alias = "compare", value_name = "FILE")]
    pub(super) baseline: Option<PathBuf>,
    /// The tolerance: how much worse a figure may be than in the earlier result.
    #[arg(long, default_value = "10%", value_parser = parse_percent, requires = "baseline")]
    pub(super) tolerance: f64,
    /// A bound that every row must keep, such as 'p99<30ms', 'consumer_p99<50ms' or 'throughput>1MB/s'; may be given several times.
    #[arg(long, value_name = "BOUND", value_parser = Threshold::parse)]
    pub(super) threshold: Vec<Threshold>,
    /// Write a history of each load, reads included, and check it; exit with 1 if it is not linearizable. Recording
    /// slows the client down, and needs values of 8 bytes or more, and a quorum that `bench` starts and does not clean.
    #[arg(long)]
    check: bool,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    pub(super) output: String,
}

/// A value of `--rate`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rate {
    Fixed(u64),
    Auto,
}

impl Arguments {
    /// Refuses options that cannot work together.
    pub(super) fn check_combination(&self) -> Result<(), String> {
        let last =
            |key: &str| self.all_overrides().into_iter().rfind(|(known, _)| known == key).map(|(_, value)| value);
        if self.is_local() && (self.topic.is_some() || !self.metrics.is_empty()) {
            return Err("--topic and --metrics are about a running quorum: name it with --bootstrap-server".into());
        }
        if self.check && last(CLEANUP).is_some_and(|value| value.trim() == "delete") {
            return Err(
                "--check reads all records back, but cleaning removes them: leave out --check, or the cleaning".into(),
            );
        }
        if let Some(key) = LOG_FOLDERS.into_iter().find(|key| self.dir.is_some() && last(key).is_some()) {
            return Err(format!("--dir and --override {key} both say where the logs are: leave out one"));
        }
        let loads = self.loads();
        let has_no_consumer = loads.iter().any(|load| matches!(load, Load::InFlight { .. }));
        for threshold in &self.threshold {
            if threshold.needs_rate() && has_no_consumer {
                return Err(format!(
                    "--threshold {}: a consumer reads only with --rate, and without --in-flight",
                    threshold.text
                ));
            }
            if self.searches() && !threshold.limits_latency() {
                let found = &threshold.text;
                return Err(format!(
                    "--rate auto: found --threshold {found}, expected upper bounds on latencies, such as p99<30ms"
                ));
            }
        }
        let is_empty = |load: &Load| matches!(*load, Load::Rate(rate) if self.schedule(*load).records_at(rate) == 0);
        match loads.into_iter().find(is_empty) {
            Some(load) => Err(format!(
                "--rate: at {load}, no record is due within a round of {:?}: raise --time",
                self.schedule(load).time
            )),
            None => Ok(()),
        }
    }

    /// Whether `bench` starts the quorums.
    pub(super) fn is_local(&self) -> bool {
        self.bootstrap_server.is_empty()
    }

    /// Whether it searches the highest rate.
    pub(super) fn searches(&self) -> bool {
        self.rate.contains(&Rate::Auto)
    }

    /// The settings. `directory` is the folder for the data of local quorums, and `None` for a quorum that runs already.
    pub(super) fn options(&self, directory: Option<PathBuf>) -> Options {
        let (bootstrap, topic, metrics) = (self.bootstrap_server.clone(), self.topic(), self.metrics.clone());
        let local = |directory| LocalQuorums {
            nodes: self.sizes(),
            base_port: self.base_port,
            overrides: self.all_overrides(),
            directory,
        };
        Options {
            target: directory
                .map(local)
                .map_or(Target::Remote(RemoteQuorum { bootstrap, topic, metrics }), Target::Local),
            record_bytes: self.record_sizes(),
            loads: self.loads(),
            searches: self.searches(),
            thresholds: self.threshold.clone(),
            time: self.time,
            rounds: self.rounds,
            batch_bytes: self.batch_bytes.map(|bytes| bytes as usize),
            check: self.check,
            warn: |trouble| complain(format_args!("kraftbed bench: {trouble}")),
        }
    }

    /// The cases that are measured, without those of the search.
    pub(super) fn cases(&self) -> Vec<Case> {
        let sizes = if self.is_local() { self.sizes().into_iter().map(Some).collect() } else { vec![None] };
        let mut cases = Vec::new();
        for nodes in sizes {
            for record_bytes in self.record_sizes() {
                cases.extend(self.loads().into_iter().map(|load| Case { nodes, record_bytes, load }));
            }
        }
        cases
    }

    /// The value of each option that decides the figures. Properties may have secrets, whose values are left out.
    pub(super) fn settings(&self) -> BTreeMap<String, String> {
        let in_flight = self.loads().into_iter().filter_map(|load| match load {
            Load::InFlight { records, clients } => Some(format!("{records}/{clients}")),
            Load::Rate(_) => None,
        });
        let rates = self.rate.iter().map(|rate| match rate {
            Rate::Fixed(rate) => rate.to_string(),
            Rate::Auto => "auto".to_owned(),
        });
        let schedules =
            self.loads().into_iter().chain(self.searches().then_some(Load::Rate(1))).map(|load| self.schedule(load));
        let schedules = distinct(schedules);
        let overrides =
            self.all_overrides().into_iter().map(|(key, value)| match SECRETS.iter().any(|word| key.contains(word)) {
                true => format!("{key}=[hidden]"),
                false => format!("{key}={value}"),
            });
        let mut all = vec![
            ("record-bytes", joined(self.record_sizes())),
            ("in-flight", joined(in_flight)),
            ("rate", joined(rates)),
            ("rounds", joined(schedules.iter().map(|schedule| schedule.rounds))),
            ("time", joined(schedules.iter().map(|schedule| format!("{:?}", schedule.time)))),
            ("batch-bytes", joined(self.batch_bytes)),
            ("threshold", joined(self.threshold.iter().map(|threshold| &threshold.text))),
            ("check", joined(self.check.then_some("true"))),
        ];
        all.extend(match self.is_local() {
            true => [
                ("nodes", joined(self.sizes())),
                ("override", joined(overrides)),
                ("dir", joined(self.dir.iter().map(|dir| dir.display()))),
            ],
            false => [
                ("bootstrap-server", joined(&self.bootstrap_server)),
                ("topic", self.topic()),
                ("metrics", joined(&self.metrics)),
            ],
        });
        all.into_iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| (name.to_owned(), value)).collect()
    }

    /// The fewest rounds of any load.
    pub(super) fn rounds_least(&self) -> Option<u32> {
        self.loads().into_iter().map(|load| self.schedule(load).rounds).min()
    }

    fn topic(&self) -> String {
        self.topic.as_deref().unwrap_or("__cluster_metadata").to_owned()
    }

    fn schedule(&self, load: Load) -> Schedule {
        Schedule::of(load, self.time, self.rounds)
    }

    fn sizes(&self) -> Vec<u16> {
        distinct(self.or_default(&self.nodes, &[3, 1], &[3]))
    }

    fn record_sizes(&self) -> Vec<usize> {
        // A value of a history begins with its number.
        let least = if self.check { u64::BITS / 8 } else { 1 };
        distinct(self.or_default(&self.record_bytes, &[10, 100, 1024], &[100]).map(|bytes| bytes.max(least) as usize))
    }

    fn loads(&self) -> Vec<Load> {
        let usual = [(1, 1), (64, 1), (1000, 1), (16_000, 1), (64, 64), (1000, 250)];
        let usual = usual.map(|(records, clients)| Load::InFlight { records, clients });
        let rates = self.rate.iter().filter_map(|rate| match *rate {
            Rate::Fixed(rate) => Some(Load::Rate(rate)),
            Rate::Auto => None,
        });
        distinct(self.or_default(&self.in_flight, &usual, &[]).chain(rates))
    }

    fn or_default<'a, T: Copy>(
        &self,
        given: &'a [T],
        usual: &'a [T],
        with_rate: &'a [T],
    ) -> impl Iterator<Item = T> + use<'a, T> {
        let default = if self.rate.is_empty() { usual } else { with_rate };
        (if given.is_empty() { default } else { given }).iter().copied()
    }

    fn all_overrides(&self) -> Vec<(String, String)> {
        let cleaning = self.clean.then(|| (CLEANUP.to_owned(), "delete".to_owned()));
        cleaning.into_iter().chain(self.overrides.clone()).collect()
    }
}

/// The first of equal items, in their order.
fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        kept.extend(Some(item).filter(|item| !kept.contains(item)));
    }
    kept
}

fn joined(items: impl IntoIterator<Item = impl ToString>) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(",")
}

fn parse_rate(text: &str) -> Result<Rate, String> {
    match text.parse() {
        Ok(rate @ 1..=RATE_MAX) => Ok(Rate::Fixed(rate)),
        _ if text == "auto" => Ok(Rate::Auto),
        _ => Err(format!("expected auto, or records a second as a whole number from 1 to {RATE_MAX}")),
    }
}

fn parse_load(text: &str) -> Result<Load, String> {
    let wrong = || {
        format!(
            "expected RECORDS or RECORDS/CLIENTS, with 1 to 10000 clients and at least one record for each, found {text}"
        )
    };
    let (records, clients) = text.split_once('/').unwrap_or((text, "1"));
    let (records, clients): (u32, u32) = records.parse().ok().zip(clients.parse().ok()).ok_or_else(wrong)?;
    let is_sound = (1..=10_000).contains(&clients) && records >= clients;
    if is_sound { Ok(Load::InFlight { records: records.into(), clients }) } else { Err(wrong()) }
}

fn parse_percent(text: &str) -> Result<f64, String> {
    let number = text.strip_suffix('%').and_then(|number| number.trim().parse::<f64>().ok());
    let share = number.filter(|number| (0.0..=1000.0).contains(number)).map(|number| number / 100.0);
    share.ok_or_else(|| format!("expected a percentage from 0% to 1000%, such as 10%, found {text}"))
}

const CLEANUP: &str = "kraftbed.log.cleanup";

const LOG_FOLDERS: [&str; 3] = ["log.dirs", "log.dir", "metadata.log.dir"];

/// Parts of the keys whose values Kafka hides, too.
const SECRETS: [&str; 4] = ["password", "secret", "jaas", "keystore.key"];
