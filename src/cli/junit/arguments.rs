//! The arguments of `kraftbed junit`.

use std::path::PathBuf;
use std::time::Duration;

use crate::adapters::build::junit::subject::{Date, Source, Subject};
use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::stored::Stored;
use crate::cli::shared::numbers;
use crate::cli::simulate::shards::{self, Share};
use crate::cli::simulate::{baseline, core_limits, show};
use crate::digest::Digest;

/// Arguments of `junit`.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("core_timeout", |it| it.help("Stop a run after this real time; the test is then undecided. [default: 2m]")))]
#[command(mut_arg("core_memory", |it| it.help("Stop a JVM that has more resident memory; the test is then undecided. [default: 4GiB]")))]
pub(crate) struct Arguments {
    /// Patterns as in Maven and Gradle: QueueTest, 'Queue*#drains', com.example.QueueTest.drains or '!SlowTest'. A number in
    /// brackets behind a method selects one invocation of a parameterized test. MODULE: in front selects a module. Without a
    /// pattern, all tests that the build runs.
    pub tests: Vec<String>,
    /// Only the tests whose tags match this expression of JUnit, such as 'integration & !slow'.
    #[arg(long, value_name = "EXPRESSION")]
    pub tag: Vec<String>,
    /// Name the selected tests, and run none.
    #[arg(long)]
    pub list: bool,
    /// The tests and their libraries, as for `java -cp`, or @FILE. [default: those of the project in this folder]
    #[arg(long, value_name = "PATH", conflicts_with = "kafka")]
    class_path: Option<String>,
    /// Run Kafka's own tests: those of a release from 4.0.0 on, or of a built checkout.
    #[arg(long, value_name = "VERSION|FOLDER")]
    kafka: Option<String>,
    /// Put the .java, .scala and .class files of this folder in front of the class path. They may include new tests.
    #[arg(long, value_name = "FOLDER")]
    core_patch: Option<String>,
    /// Let threads also switch at plain fields and at collections in the jars whose names contain this text, as they do in the
    /// project's own classes.
    #[arg(long, value_name = "JAR", value_delimiter = ',', value_parser = clap::builder::NonEmptyStringValueParser::new())]
    delay_in: Vec<String>,
    /// Set a system property.
    #[arg(short = 'D', long, value_name = "NAME=VALUE")]
    define: Vec<String>,
    /// Give an option to the JVM, such as -Xmx3g.
    #[arg(long, value_name = "OPTION", allow_hyphen_values = true)]
    jvm_option: Vec<String>,
    /// Give an argument to Maven or Gradle, such as -Pci.
    #[arg(long, value_name = "OPTION", allow_hyphen_values = true, conflicts_with_all = ["class_path", "kafka"])]
    build_option: Vec<String>,
    /// The clock of each run starts at this date, in UTC: 2027-03-01, or 2027-03-01T23:59:50Z. [default: 2026-12-15]
    #[arg(long, value_parser = |text: &str| Date::try_from(text.to_owned()))]
    date: Option<Date>,
    /// The number of runs with delays for each test, after its run without delays. [default: 20]
    #[arg(long, value_name = "RUNS", value_parser = numbers::parse_seeds)]
    pub seeds: Option<u64>,
    /// The first seed: decimal, 0x…, or a git hash. [default: 1]
    #[arg(long, value_parser = show::parse_seed)]
    pub seed_base: Option<u64>,
    /// Run only the m-th of n shares: slice:m/n, or auto as for `sweep`. `merge` joins the shares.
    #[arg(long, value_parser = shards::parse, default_value = "slice:1/1")]
    pub partition: Share,
    /// Repeat this share of the passed runs in another JVM, and compare them. [default: 0.05]
    #[arg(long, value_parser = numbers::parse_ratio, value_name = "RATIO")]
    pub check_determinism: Option<(u64, u64)>,
    /// The number of JVMs that run tests. Without it, one for each processor.
    #[arg(long, short = 'j', value_parser = show::parse_jobs)]
    pub jobs: Option<usize>,
    /// Begin no run after this time, such as 90s or 5m. The build does not count.
    #[arg(long, value_name = "TIME", value_parser = numbers::duration)]
    pub time_limit: Option<Duration>,
    /// Begin no run after this many tests have failed. Failures that the baseline has too do not count.
    #[arg(long, value_name = "N", value_parser = numbers::whole(1..=u64::MAX))]
    pub max_fail: Option<u64>,
    /// Exit with 7, not with 0, if the time limit cut the sweep short.
    #[arg(long)]
    pub complete: bool,
    #[command(flatten)]
    pub limits: core_limits::Arguments,
    /// Replay one test with this seed. Seed 0 has no delays.
    #[arg(long, short = 's', value_parser = show::parse_seed, group = "replay", conflicts_with_all = OF_SWEEP)]
    pub seed: Option<u64>,
    /// Replay the test and the delays of this file, which `shrink` has written.
    #[arg(long, value_name = "FILE", group = "replay", conflicts_with = "tests", conflicts_with_all = OF_SWEEP)]
    pub delays: Option<PathBuf>,
    /// Let the replay wait for a debugger, on this loopback port: 5005 unless given, any free one for 0.
    #[arg(long, value_name = "PORT", num_args = 0..=1, require_equals = true, default_missing_value = "5005")]
    #[arg(value_parser = numbers::whole(0..=u16::MAX), requires = "replay")]
    pub debug: Option<u16>,
    /// The lowest level of SLF4J in the log of a failure or a replay. The level changes no run.
    #[arg(long, value_name = "LEVEL", value_parser = ["debug", "info", "warn", "error"], ignore_case = true)]
    #[arg(default_value = LOG_LEVEL)]
    pub log_level: String,
    /// Search for up to 10 minutes for the delays that each failure needs. Without it, the search is short.
    #[arg(long, conflicts_with = "replay")]
    pub shrink: bool,
    /// Make no further runs to shrink or to explain a failure.
    #[arg(long, conflicts_with = "shrink")]
    pub no_shrink: bool,
    /// Measure with JaCoCo which code the runs reach. With values, only the files count whose paths contain one of them.
    #[arg(long, value_name = "PATH", num_args = 0..=1, require_equals = true, value_delimiter = ',')]
    pub coverage: Option<Vec<String>>,
    /// Where tests.json, index.html and the failures go. [default: sim-results/junit, and with --partition auto
    /// sim-results/shards/M-of-N]
    #[arg(long = "out", short = 'o', visible_alias = "index", value_name = "FOLDER")]
    index: Option<PathBuf>,
    /// Write a JUnit report, too.
    #[arg(long, value_name = "FILE")]
    pub junit: Option<PathBuf>,
    #[command(flatten)]
    pub baseline: baseline::Arguments,
    /// With json, stdout has one JSON object.
    #[arg(long, value_name = "FORMAT", value_parser = ["text", "json"], default_value = "text")]
    output_format: String,
}

impl Arguments {
    /// The code to run. A long class path is written to a file beside the results, so that replay lines stay short.
    pub fn subject(&self) -> Result<Subject, WriteError> {
        let mut class_path = self.class_path.clone();
        if let Some(long) =
            class_path.as_mut().filter(|it| it.len() > CLASS_PATH_BYTES_MAX && it.contains(':') && !it.starts_with('@'))
        {
            let file = self.folder().join(format!("class-path-{:08x}.txt", Digest::of(long.as_bytes()) as u32));
            files::put_at_once(&file, long.as_bytes())?;
            *long = format!("@{}", file.display());
        }
        Ok(Subject {
            source: self
                .kafka
                .clone()
                .map(Source::Kafka)
                .or(class_path.map(Source::ClassPath))
                .unwrap_or(Source::Build),
            patch: self.core_patch.clone(),
            jvm_options: self.define.iter().map(|it| format!("-D{it}")).chain(self.jvm_option.clone()).collect(),
            build_options: self.build_option.clone(),
            date: self.date.clone(),
            delayed_jars: self.delay_in.clone(),
        })
    }

    /// Whether stdout is for a program.
    pub fn wants_json(&self) -> bool {
        self.output_format == "json"
    }

    /// The folder of the results.
    pub fn folder(&self) -> PathBuf {
        self.index.clone().unwrap_or_else(|| self.partition.folder(Stored::TESTS.folder))
    }
}

/// The command with these words, for this code.
pub(super) fn replay_line(subject: &Subject, words: &str) -> String {
    format!("{} junit {words}{}{}", show::program(), subject.options(), core_limits::current_flags().words())
}

/// The longest class path that a replay line spells out.
const CLASS_PATH_BYTES_MAX: usize = 120;

/// The default of `--log-level`.
pub(super) const LOG_LEVEL: &str = "info";

/// The options that a replay would ignore.
const OF_SWEEP: [&str; 7] = ["seeds", "seed_base", "partition", "coverage", "junit", "baseline", "accept"];

const EXAMPLES: &str = "\
Examples:
  kraftbed junit                                      all tests of this Maven or Gradle project
  kraftbed junit QueueTest --seeds 500                one class, and the race behind each failure
  kraftbed junit 'QueueTest#drains' --seed 7 --debug  one run, under a debugger
  kraftbed junit --kafka 4.3.1 TransactionsTest       tests of Kafka

Exit codes: 0 all passed; 1 a test failed; 2 a wrong argument or pattern; 3 a test is undecided; 4 no test ran;
6 a seed gave two different runs; 7 with --complete, the time was too short.";
