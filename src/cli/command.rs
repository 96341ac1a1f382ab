//! The command line: which commands there are, and what each one calls.

use std::error::Error;
use std::ffi::OsString;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

use crate::adapters::builds;
use crate::adapters::processes::pool;
use crate::campaign::store::build;
use crate::cli::histories::check;
use crate::cli::junit;
use crate::cli::servers::bench;
use crate::cli::servers::dump_log;
use crate::cli::servers::features;
use crate::cli::servers::names;
use crate::cli::servers::producer_perf_test;
use crate::cli::servers::quorum;
use crate::cli::servers::serve;
use crate::cli::servers::storage;
use crate::cli::servers::torture;
use crate::cli::servers::verifiable_producer;
use crate::cli::shared::examples;
use crate::cli::shared::help;
use crate::cli::shared::long_help;
use crate::cli::shared::manual;
use crate::cli::shared::numbers;
use crate::cli::shared::option_groups;
use crate::cli::shared::overview;
use crate::cli::shared::progress;
use crate::cli::shared::signals;
use crate::cli::shared::stdout::{complain, complain_lines};
use crate::cli::simulate::compare;
use crate::cli::simulate::core;
use crate::cli::simulate::diff;
use crate::cli::simulate::export;
use crate::cli::simulate::hunt;
use crate::cli::simulate::keep;
use crate::cli::simulate::list;
use crate::cli::simulate::merge;
use crate::cli::simulate::report;
use crate::cli::simulate::run;
use crate::cli::simulate::shrink;
use crate::cli::simulate::sweep;
use crate::cli::simulate::sweeps;
use crate::cli::simulate::why;
use crate::embedded;
use crate::outcome::Exit;
use crate::sim::adapter_protocol::CoreError;
use crate::text::plain::COLUMNS;

/// Kafka Raft as a deterministic simulation testbed.
#[derive(Debug, Parser)]
#[command(name = "kraftbed", version = build::name(), about, after_help = AFTER_HELP)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs one simulation: a scenario with a seed.
    #[command(after_help = examples::RUN)]
    Run(run::Arguments),
    /// Runs many simulations, over many scenarios and seeds.
    #[command(after_help = examples::SWEEP)]
    Sweep(sweep::Arguments),
    /// Runs a project's JUnit tests with many schedules, and replays flaky ones.
    Junit(Box<junit::arguments::Arguments>),
    /// Finds the smallest scenario that fails like a given run.
    #[command(after_help = examples::SHRINK)]
    Shrink(shrink::Arguments),
    /// Finds the event at which a failure became likely, and a branch that passes.
    #[command(after_help = examples::WHY)]
    Why(why::Arguments),
    /// Shows where two runs part.
    #[command(after_help = examples::DIFF)]
    Diff(diff::Arguments),
    /// Turns a failure into a regression test that shows it for many seeds.
    #[command(after_help = examples::KEEP)]
    Keep(keep::Arguments),
    /// Joins the results of the shards of a sweep.
    Merge(merge::Arguments),
    /// Compares the outages and latencies of sweeps, or results of bench.
    #[command(after_help = examples::COMPARE)]
    Compare(compare::Arguments),
    /// Converts a run for Perfetto, ShiViz, Jepsen or Porcupine.
    #[command(after_help = examples::EXPORT)]
    Export(export::Arguments),
    /// Shows which property catches each injected bug, and after how many runs.
    #[command(after_help = examples::HUNT)]
    Hunt(hunt::Arguments),
    /// Makes an HTML page of a run, a benchmark or a recorded history.
    #[command(after_help = examples::REPORT)]
    Report(report::Arguments),
    /// Checks whether recorded histories are linearizable, or keep another promise.
    Check(check::Arguments),
    /// Lists scenarios, faults, properties, injected bugs, cores or known findings.
    #[command(after_help = examples::LIST)]
    List(list::Arguments),
    /// Runs one node on real ports.
    #[command(after_help = examples::SERVE, after_long_help = long_help::serve())]
    Serve(serve::Arguments),
    /// Measures a producer's throughput, like kafka-producer-perf-test.sh.
    #[command(long_about = producer_perf_test::LONG_ABOUT)]
    ProducerPerfTest(Box<producer_perf_test::Arguments>),
    /// Produces integers and prints each result, like kafka-verifiable-producer.sh.
    #[command(long_about = verifiable_producer::LONG_ABOUT, after_help = examples::VERIFIABLE_PRODUCER)]
    VerifiableProducer(verifiable_producer::Arguments),
    /// Prints segments and indexes, like kafka-dump-log.sh.
    #[command(after_help = examples::DUMP_LOG)]
    DumpLog(dump_log::Arguments),
    /// Formats or describes a data directory, like kafka-storage.sh.
    #[command(after_help = examples::STORAGE)]
    Storage(storage::Arguments),
    /// Starts a local quorum; describes or changes one like kafka-metadata-quorum.sh.
    #[command(after_help = examples::QUORUM)]
    Quorum(quorum::Arguments),
    /// Makes a static quorum dynamic, like kafka-features.sh.
    #[command(after_help = examples::FEATURES)]
    Features(features::Arguments),
    /// Creates or checks an adapter, reproduces known findings, or fetches Kafka's source.
    Core(core::Arguments),
    /// Runs a quorum under load and faults, and checks it after every round.
    #[command(after_help = examples::TORTURE)]
    Torture(torture::Arguments),
    /// Measures a quorum, and compares it with the limits of the machine.
    #[command(after_help = examples::BENCH)]
    Bench(bench::Arguments),
    /// Prints the completions of commands and options for a shell.
    Completions(manual::Completions),
    /// Writes a manual page for each command.
    Man(manual::Man),
    /// One process of what `bench` measures beside a quorum.
    #[command(hide = true)]
    BenchFloor(bench::floor::Arguments),
    /// Makes a sweep for each line of standard input. The JUnit tests of a Kafka application call this command.
    #[command(hide = true)]
    Sweeps,
}

/// Parses the command line, runs the command, and says how the process is to end.
#[expect(clippy::disallowed_methods, reason = "the command line is read here")]
pub fn main() -> ExitCode {
    if let Err(why) = embedded::check() {
        return ended(Err(why.into()));
    }
    let line = names::translate(std::env::args_os().collect());
    if line.asks_for_help() {
        return line.help(Arguments::command().term_width(COLUMNS));
    }
    if let Some(request) = help::Request::parse(&line.words, Arguments::command) {
        return ended(help::run(request, Arguments::command()));
    }
    match parse(line.words.iter().cloned()) {
        Ok(arguments) => run(arguments.command),
        Err(error) => {
            let same = parse(line.printable()).err().filter(|same| same.kind() == error.kind());
            line.refuse(&same.unwrap_or(error))
        }
    }
}

fn parse(words: impl Iterator<Item = OsString>) -> Result<Arguments, clap::Error> {
    let mut program =
        overview::with_groups(option_groups::with_groups(numbers::with_negative_values(Arguments::command())));
    let mut matches = program.try_get_matches_from_mut(words).map_err(with_tip_for_seed)?;
    Arguments::from_arg_matches_mut(&mut matches).map_err(|error| error.format(&mut program))
}

/// The nearest option to `--seed` is `--seeds`, which would make so many runs.
fn with_tip_for_seed(mut error: clap::Error) -> clap::Error {
    let word = |word: &str| ContextValue::String(word.to_owned());
    let is_meant = [(ContextKind::InvalidArg, "--seed"), (ContextKind::SuggestedArg, "--seeds")];
    if is_meant.iter().all(|(kind, text)| error.get(*kind) == Some(&word(text))) {
        error.insert(ContextKind::SuggestedArg, word("--seed-base"));
        error.remove(ContextKind::Usage);
    }
    error
}

/// The commands for real nodes have logs of their own.
fn shows_progress(command: &Command) -> bool {
    use Command::{Bench, Check, Core, Export, Hunt, Junit, Keep, Merge, Report, Run, Shrink, Sweep, Sweeps, Why};
    matches!(command, Run(_) | Sweep(_) | Junit(_) | Keep(_) | Shrink(_) | Merge(_) | Export(_) | Report(_))
        || matches!(command, Hunt(_) | Core(_) | Bench(_) | Check(_) | Sweeps | Why(_))
}

fn run(command: Command) -> ExitCode {
    if shows_progress(&command) {
        progress::start();
    }
    // Other commands that may take long catch signals.
    if matches!(command, Command::Run(_) | Command::Core(_) | Command::DumpLog(_) | Command::ProducerPerfTest(_)) {
        signals::end_process_1();
    }
    match command {
        Command::Run(arguments) => ended(run::run(&arguments)),
        Command::Sweep(arguments) => ended(sweep::run(&arguments)),
        Command::Sweeps => ended(sweeps::run(conclude)),
        Command::Junit(arguments) => ended(junit::command::run(&arguments)),
        Command::Keep(arguments) => ended(keep::run(&arguments)),
        Command::Shrink(arguments) => ended(shrink::run(&arguments)),
        Command::Why(arguments) => ended(why::run(&arguments)),
        Command::Diff(arguments) => ended(diff::run(&arguments)),
        Command::Merge(arguments) => ended(merge::run(&arguments)),
        Command::Compare(arguments) => ended(compare::run(&arguments)),
        Command::Export(arguments) => ended(export::run(&arguments)),
        Command::Hunt(arguments) => ended(hunt::run(&arguments)),
        Command::Report(arguments) => ended(report::run(&arguments)),
        Command::Check(arguments) => ended(check::run(&arguments)),
        Command::List(arguments) => ended(list::run(&arguments)),
        Command::Serve(arguments) => serve::run(&arguments),
        Command::ProducerPerfTest(arguments) => producer_perf_test::run(&arguments),
        Command::VerifiableProducer(arguments) => verifiable_producer::run(&arguments),
        Command::DumpLog(arguments) => dump_log::run(&arguments),
        Command::Storage(arguments) => storage::run(&arguments),
        Command::Quorum(arguments) => quorum::run(&arguments),
        Command::Features(arguments) => features::run(&arguments),
        Command::Core(arguments) => ended(core::run(&arguments)),
        Command::Torture(arguments) => ended(torture::run(&arguments)),
        Command::Bench(arguments) => ended(bench::command::run(&arguments)),
        Command::Completions(arguments) => ended(manual::completions(&arguments, Arguments::command())),
        Command::Man(arguments) => ended(manual::man(&arguments, Arguments::command())),
        Command::BenchFloor(arguments) => bench::floor::run(&arguments),
    }
}

/// A command of our own ends with one of our codes.
fn ended(exit: Result<Exit, Box<dyn Error>>) -> ExitCode {
    // A core that does not end gives a warning, too.
    drop(pool::lend());
    progress::stop();
    conclude(exit).into()
}

/// Prints the warnings about cores, and the error.
fn conclude(exit: Result<Exit, Box<dyn Error>>) -> Exit {
    builds::take_warnings().iter().for_each(|warning| complain(format_args!("kraftbed: {warning}")));
    let usage = |error: Box<dyn Error>| {
        match error.downcast_ref() {
            // It can end with the lines of a compiler.
            Some(CoreError::Silent(why)) => complain_lines(format_args!("kraftbed: {why}")),
            _ => complain(format_args!("kraftbed: {error}")),
        }
        Exit::Usage
    };
    exit.unwrap_or_else(usage)
}

const AFTER_HELP: &str = "\
Examples:
  kraftbed sweep --seeds 1000               a thousand simulated runs of kraftbed's own core
  kraftbed sweep --seeds 100 --core etcd    a hundred of another core; `kraftbed list cores` names them
  kraftbed help sweep                       the options of a command
  kraftbed help contents                    the pages of the manual; `kraftbed help TOPIC` prints one
  kraftbed help --search replace disk       the sections of the manual that have these words

Exit codes: 0 passed, 1 safety violated, 2 usage or scenario error, 3 undecided, 4 nothing run or checked,
5 no progress, 6 nondeterminism, 7 threshold or coverage missed, 101 panic of kraftbed, 130/143 interrupted.
`quorum`, `serve`, `storage`, `features`, `dump-log` and the two producers have Kafka's exit codes: 1 is any failure.
`quorum` and `serve` end with 2 if an argument is wrong.";
