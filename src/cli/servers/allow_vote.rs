//! `kraftbed storage allow-vote`: a person decides that a quorum goes on without what is lost. (Not in Kafka.)

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::serve::key_and_value;
use crate::cli::shared::stdout::{complain, say_lines};
use crate::server::data::allow_vote::{Allowed, DataLossConsent, allow};

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The Kafka configuration file of the node, which must not run.
    #[arg(long, short = 'c')]
    config: PathBuf,
    /// Replaces a property of the file, as for serve; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// Accept that acknowledged records may be lost. Without this option, the command changes nothing and explains the risk.
    #[arg(long)]
    accept_data_loss: bool,
}

/// Runs it. While the user has not accepted what may be lost, that is a failure: nothing was done.
pub fn run(arguments: &Arguments) -> ExitCode {
    let consent = if arguments.accept_data_loss { DataLossConsent::Given } else { DataLossConsent::Missing };
    match allow(&arguments.config, &arguments.overrides, consent) {
        Ok(allowed) => {
            let is_told = say_lines(&allowed).inspect_err(|unwritten| complain(unwritten)).is_ok();
            let is_asked = matches!(allowed, Allowed::Asked { .. });
            if is_told && !is_asked { ExitCode::SUCCESS } else { ExitCode::FAILURE }
        }
        Err(error) => {
            complain(error);
            ExitCode::FAILURE
        }
    }
}
