//! The command line: which commands there are, and what each one calls.

use std::error::Error;
use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};

use crate::campaign::store::build;
use crate::cli::histories::check;
use crate::cli::servers::bench;
use crate::cli::servers::dump_log;
use crate::cli::servers::names;
use crate::cli::servers::producer_perf_test;
use crate::cli::servers::quorum;
use crate::cli::servers::serve;
use crate::cli::servers::storage;
use crate::cli::servers::torture;
use crate::cli::servers::verifiable_producer;
use crate::cli::shared::examples;
use crate::cli::shared::manual;
use crate::cli::shared::signals;
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::core;
use crate::cli::simulate::export;
use crate::cli::simulate::hunt;
use crate::cli::simulate::list;
use crate::cli::simulate::merge;
use crate::cli::simulate::report;
use crate::cli::simulate::run;
use crate::cli::simulate::shrink;
use crate::cli::simulate::sweep;
use crate::outcome::Exit;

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
    /// Runs many simulations: many scenarios, each with many seeds.
    #[command(after_help = examples::SWEEP)]
    Sweep(sweep::Arguments),
    /// Finds the smallest scenario that fails like a given run.
    #[command(after_help = examples::SHRINK)]
    Shrink(shrink::Arguments),
    /// Joins the results of the shards of a sweep.
    Merge(merge::Arguments),
    /// Converts the trace of a run for other tools.
    #[command(after_help = examples::EXPORT)]
    Export(export::Arguments),
    /// Runs every planted bug, and shows which property catches it after how many seeds.
    #[command(after_help = examples::HUNT)]
    Hunt(hunt::Arguments),
    /// Makes a page of a run or of a recorded history.
    #[command(after_help = examples::REPORT)]
    Report(report::Arguments),
    /// Checks whether recorded histories are linearizable.
    Check(check::Arguments),
    /// Lists scenarios, faults, properties or planted bugs, one on each line.
    #[command(after_help = examples::LIST)]
    List(list::Arguments),
    /// Runs a real node on real ports.
    #[command(after_help = examples::SERVE)]
    Serve(serve::Arguments),
    /// Measures the throughput of a producer, as kafka-producer-perf-test.sh does.
    #[command(long_about = producer_perf_test::LONG_ABOUT)]
    ProducerPerfTest(Box<producer_perf_test::Arguments>),
    /// Produces increasing integers and prints the result of each, as kafka-verifiable-producer.sh does.
    #[command(long_about = verifiable_producer::LONG_ABOUT, after_help = examples::VERIFIABLE_PRODUCER)]
    VerifiableProducer(verifiable_producer::Arguments),
    /// Prints segments and indexes, as kafka-dump-log.sh does.
    #[command(after_help = examples::DUMP_LOG)]
    DumpLog(dump_log::Arguments),
    /// Formats or describes a data directory, as kafka-storage.sh does.
    #[command(after_help = examples::STORAGE)]
    Storage(storage::Arguments),
    /// Starts a local quorum, or describes any quorum, as kafka-metadata-quorum.sh does.
    #[command(after_help = examples::QUORUM)]
    Quorum(quorum::Arguments),
    /// Tests whether another Raft core speaks the simulator's protocol.
    Core(core::Arguments),
    /// Runs a real quorum under load and faults, and checks it after every round.
    #[command(after_help = examples::TORTURE)]
    Torture(torture::Arguments),
    /// Measures a real quorum, and compares it with the limits of the machine.
    #[command(after_help = examples::BENCH)]
    Bench(bench::Arguments),
    /// Prints the completions of commands and options for a shell.
    Completions(manual::Completions),
    /// Manual pages, one for each command.
    Man(manual::Man),
    /// One process of what `bench` measures beside a quorum.
    #[command(hide = true)]
    BenchFloor(bench::FloorArguments),
}

/// Parses the command line, runs the command, and says how the process is to end.
#[expect(clippy::disallowed_methods, reason = "the command line is read here")]
pub fn main() -> ExitCode {
    let line = names::translate(std::env::args_os().collect());
    if line.asks_for_help() {
        return line.help(Arguments::command());
    }
    match Arguments::try_parse_from(&line.words) {
        Ok(arguments) => run(arguments.command),
        Err(error) => {
            let same = Arguments::try_parse_from(line.printable()).err().filter(|same| same.kind() == error.kind());
            line.refuse(&same.unwrap_or(error))
        }
    }
}

fn run(command: Command) -> ExitCode {
    // Other commands that may take long catch signals.
    if matches!(command, Command::Run(_) | Command::Core(_) | Command::DumpLog(_) | Command::ProducerPerfTest(_)) {
        signals::end_process_1();
    }
    match command {
        Command::Run(arguments) => ended(run::run(&arguments)),
        Command::Sweep(arguments) => ended(sweep::run(&arguments)),
        Command::Shrink(arguments) => ended(shrink::run(&arguments)),
        Command::Merge(arguments) => ended(merge::run(&arguments)),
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
        Command::Core(arguments) => ended(core::run(&arguments)),
        Command::Torture(arguments) => ended(torture::run(&arguments)),
        Command::Bench(arguments) => ended(bench::run(&arguments)),
        Command::Completions(arguments) => ended(manual::completions(&arguments, Arguments::command())),
        Command::Man(arguments) => ended(manual::man(&arguments, Arguments::command())),
        Command::BenchFloor(arguments) => bench::run_floor(&arguments),
    }
}

/// A command of our own ends with one of our codes.
fn ended(exit: Result<Exit, Box<dyn Error>>) -> ExitCode {
    let usage = |error| {
        complain(format_args!("kraftbed: {error}"));
        Exit::Usage
    };
    exit.unwrap_or_else(usage).into()
}

const AFTER_HELP: &str = "\
Exit codes: 0 passed, 1 safety violated, 2 usage or scenario error, 3 undecided, 4 nothing run or judged, 5 no progress,
6 nondeterminism, 7 threshold or coverage missed, 101 panic of the testbed, 130/143 interrupted.
The commands from `serve` to `quorum` have Kafka's exit codes: 1 is any failure.
`serve` and `quorum` end with 2 if an argument is wrong.";
