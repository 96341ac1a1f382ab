//! `kraftbed storage allow-vote`: a person decides that a quorum goes on without what is lost. (Not in Kafka.)

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::serve::{directory_id, key_and_value};
use crate::cli::shared::stdout::{complain, say_lines};
use crate::ids::DirectoryId;
use crate::server::data::allow_vote::{Allowed, DataLossConsent, allow_as};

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
}

/// Runs it. While the user has not accepted what may be lost, that is a failure: nothing was done.
pub fn run(arguments: &Arguments) -> ExitCode {
    let consent = if arguments.accept_data_loss { DataLossConsent::Given } else { DataLossConsent::Missing };
    match allow_as(&arguments.config, &arguments.overrides, arguments.replica_directory_id, consent) {
        Ok((allowed, taken)) => {
            let is_asked = matches!(allowed, Allowed::Asked { .. });
            let key = match taken {
                Some(id) if is_asked => format!(
                    "The node would take back directory.id {id}, by which the voters know it. That is needed only if the quorum \
                     can elect no leader. Otherwise use `quorum remove-controller` and `add-controller`, which lose nothing.\n"
                ),
                Some(id) => format!("The node has taken back directory.id {id}.\n"),
                None => String::new(),
            };
            let is_told =
                say_lines(format_args!("{key}{allowed}")).inspect_err(|unwritten| complain(unwritten)).is_ok();
            if is_told && !is_asked { ExitCode::SUCCESS } else { ExitCode::FAILURE }
        }
        Err(error) => {
            complain(error);
            ExitCode::FAILURE
        }
    }
}
