//! `kraftbed bench-floor`: one process of the floor, which `bench` starts.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::campaign::store::outputs;
use crate::cli::shared::stdout::complain;
use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::floor;

/// Arguments of one process of the floor.
#[derive(Debug, clap::Args)]
pub struct Arguments {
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
pub fn run(arguments: &Arguments) -> ExitCode {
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
