//! `kraftbed storage allow-vote`: a person decides that a quorum goes on without what is lost. (Not in Kafka.)

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::serve::{directory_id, key_and_value};
use crate::cli::shared::stdout::{complain, say_lines};
use crate::ids::DirectoryId;
use crate::server::data::allow_vote::{Permission, allow};

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The Kafka configuration file of the node, which must not run.
    #[arg(long, short = 'c')]
    config: PathBuf,
    /// Replaces a property of the file, as for serve; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// In a dynamic quorum: the directory id by which the voters know this node. [default: that in the node's own log]
    #[arg(long, value_name = "ID", value_parser = directory_id, allow_hyphen_values = true)]
    replica_directory_id: Option<DirectoryId>,
    /// Accept that acknowledged records may be lost. Without this option, the command changes nothing and explains the risk.
    #[arg(long)]
    accept_data_loss: bool,
    /// Let the node also campaign if its log was cut before a change of voters. It then counts the older voters of that log, and may
    /// lead alone. Only for the case that the log of every node was cut so.
    #[arg(long)]
    older_voters: bool,
}

/// Runs it. While the user has not accepted what may be lost, that is a failure: nothing was done.
pub fn run(arguments: &Arguments) -> ExitCode {
    let permission = Permission {
        file: arguments.config.clone(),
        overrides: arguments.overrides.clone(),
        directory_id: arguments.replica_directory_id,
        accepts_data_loss: arguments.accept_data_loss,
        accepts_older_voters: arguments.older_voters,
    };
    match allow(&permission) {
        Ok(allowed) => {
            let is_told = say_lines(format_args!("{allowed}")).inspect_err(|unwritten| complain(unwritten)).is_ok();
            if is_told && !allowed.lacks_consent() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
        }
        Err(error) => {
            complain(error);
            ExitCode::FAILURE
        }
    }
}
