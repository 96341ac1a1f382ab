//! `kraftbed serve`: one real node on real ports, started as Kafka's `test-raft-server-start.sh` of 2020 (a file and
//! overrides) or as today's `test-kraft-server-start.sh` (`--config`).

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::shared::numbers;
use crate::cli::shared::stdout::complain;
use crate::ids::DirectoryId;
use crate::node::Node;
use crate::real_quorum::members::{end_with, tell_listening};
use crate::real_quorum::status::StatusTeller;
use crate::server::console::Level;
use crate::server::load::myself::Plan;
use crate::server::run::{Options, serve};

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The node's properties: node.id, listeners, controller.quorum.voters, log.dirs, …
    #[arg(value_name = "FILE.properties", required_unless_present = "config")]
    file: Option<PathBuf>,
    /// The same file, under the option that today's Kafka has for it.
    #[arg(long, value_name = "FILE", conflicts_with = "file")]
    config: Option<PathBuf>,
    /// The id of the data directory. An empty directory gets it; any other must have it already. The node then never takes a new
    /// one after a lost disk. [default: a random id]
    #[arg(long, value_name = "ID", value_parser = directory_id)]
    replica_directory_id: Option<DirectoryId>,
    /// Replaces a property of the file; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// Which lines of the log go to stderr: debug, info, warn or error.
    #[arg(long, value_name = "LEVEL", default_value = "info")]
    log_level: Level,
    /// Serves /healthz there, and /metrics for Prometheus, which has the name and the meaning of each metric.
    #[arg(long, value_name = "HOST:PORT")]
    metrics: Option<String>,
    /// While this node leads, it loads itself, and prints throughput and latency every five seconds.
    /// The arguments and the output are those of Kafka's test-kraft-server-start.sh.
    #[arg(long)]
    self_load: bool,
    /// Records a second of that load.
    #[arg(long, default_value_t = 5000, requires = "self_load", value_parser = numbers::whole(1..=u32::MAX))]
    throughput: u32,
    /// Bytes of one of its records.
    #[arg(long, default_value_t = 256, requires = "self_load", value_name = "BYTES",
        value_parser = numbers::whole::<u32>(0..=4 << 20))]
    record_size: u32,
    /// The id of the process that has started this node. The node ends with it.
    #[arg(long, hide = true)]
    parent: Option<u32>,
    /// Stdin is a socket, which gets one byte once the node holds its ports.
    #[arg(long, hide = true)]
    tell_listening: bool,
    /// That socket then gets the node's status after each change.
    #[arg(long, hide = true, requires = "tell_listening")]
    tell_status: bool,
}

/// Serves until SIGTERM or SIGINT, which is success. An error is the last line of the log, with Kafka's exit code, 1.
pub fn run(arguments: &Arguments) -> ExitCode {
    if let Some(Err(error)) = arguments.parent.map(end_with) {
        complain(error);
        return ExitCode::FAILURE;
    }
    let file = arguments.file.as_ref().or(arguments.config.as_ref()).expect("invariant: clap requires one of the two");
    let options = Options {
        file: file.clone(),
        overrides: arguments.overrides.clone(),
        directory_id: arguments.replica_directory_id,
        log_level: arguments.log_level,
        metrics: arguments.metrics.clone(),
        self_load: self_load(arguments),
    };
    let on_listening = || {
        if arguments.tell_listening {
            tell_listening();
        }
    };
    let mut teller = arguments.tell_status.then(StatusTeller::default);
    let on_turn = |node: &Node| teller.iter_mut().for_each(|teller| teller.tell(node));
    match serve(&options, on_listening, on_turn) {
        Ok(()) => ExitCode::SUCCESS,
        Err(_) => ExitCode::FAILURE,
    }
}

fn self_load(arguments: &Arguments) -> Option<Plan> {
    let (throughput, record_bytes) = (arguments.throughput, arguments.record_size as usize);
    arguments.self_load.then_some(Plan { throughput, record_bytes })
}

/// Parses a directory id.
pub(crate) fn directory_id(text: &str) -> Result<DirectoryId, String> {
    DirectoryId::parse(text).ok_or_else(|| "expected a UUID in 22 characters of base64".into())
}

/// Prints the warnings that the nodes of a tool write only to their logs.
pub(super) fn warn_of_overrides(warnings: Vec<String>) {
    warnings.iter().for_each(|warning| complain(format_args!("kraftbed: warning: {warning}")));
}

/// Splits what `--override` is given.
pub fn key_and_value(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok((key.trim().into(), value.trim().into()))
}
