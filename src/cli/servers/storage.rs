//! `kraftbed storage format|info|random-uuid`: Kafka's `kafka-storage.sh`. `allow-vote` is ours.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::allow_vote;
use crate::cli::shared::examples;
use crate::cli::shared::stdout::{complain, say_lines};
use crate::server::data::initial_voters::InitialVoters;
use crate::server::data::release::Bootstrap;
use crate::server::data::storage::{self, FormatOptions, Formatted, StorageError, Voter};

/// The arguments. As in Kafka's tool, a later option replaces an earlier one of the same name.
#[derive(Debug, clap::Args)]
#[command(args_override_self = true)]
pub struct Arguments {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Format the Kafka log directories on this node.
    Format(Format),
    /// Get information about the Kafka log directories on this node.
    Info(Config),
    /// Print a random UUID.
    RandomUuid,
    /// Let a stopped node vote although it waits for nodes that are lost. Explains the risk first. (Not in Kafka.)
    #[command(after_help = examples::ALLOW_VOTE)]
    AllowVote(allow_vote::Arguments),
}

#[derive(Debug, clap::Args)]
struct Config {
    /// The Kafka configuration file to use.
    #[arg(long, short = 'c')]
    config: PathBuf,
}

#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("quorum").args(["standalone", "no_initial_controllers", "initial_controllers"]))]
struct Format {
    #[command(flatten)]
    config: Config,
    /// The cluster ID to use.
    #[arg(long, short = 't')]
    cluster_id: String,
    /// Refused, because there is no authentication here.
    #[arg(long, short = 'S', value_name = "ADD_SCRAM")]
    add_scram: Vec<String>,
    /// When this option is passed, the format command will skip over already formatted directories rather than failing.
    #[arg(long, short = 'g')]
    ignore_formatted: bool,
    /// The release version to use for the initial feature settings. The minimum is 3.3-IV3; the default is 4.3-IV0. It is
    /// printed, and changes nothing here.
    #[arg(long, short = 'r', value_name = "RELEASE_VERSION")]
    release_version: Option<String>,
    /// The setting to use for a specific feature, in feature=level format. It is printed, and changes nothing here.
    #[arg(long, short = 'f', value_name = "FEATURE")]
    feature: Vec<String>,
    /// Begin a dynamic quorum with this node as its only voter. controller.quorum.voters must not be set.
    #[arg(long, short = 's')]
    standalone: bool,
    /// Format a node that joins a running quorum, through controller.quorum.bootstrap.servers.
    #[arg(long, short = 'N')]
    no_initial_controllers: bool,
    /// Begin a dynamic quorum with these voters, the same list on all of them. controller.quorum.voters must not be set. Without
    /// --new-voter, the first election waits until all of them run.
    #[arg(long, short = 'I', value_name = "ID@HOST:PORT:DIRECTORY,…")]
    initial_controllers: Option<String>,
    /// Vouch that this node's ID has never voted in the cluster. Without that, a voter with an empty directory first asks all
    /// other voters, because it may have lost its disk and its vote. Also for a directory that is formatted and was never
    /// used. Never use it for a replaced disk. (Not in Kafka.)
    #[arg(long)]
    new_voter: bool,
}

impl Config {
    /// Warnings name the file, as in the log of `serve`.
    fn warn(&self, warning: &str) {
        complain(format_args!("{}: {warning}", self.config.display()));
    }
}

impl Format {
    fn run(&self) -> Result<String, StorageError> {
        let wishes = FormatOptions {
            cluster_id: self.cluster_id.clone(),
            formatted: if self.ignore_formatted { Formatted::Ignore } else { Formatted::Refuse },
            voter: if self.new_voter { Voter::New } else { Voter::Unknown },
            bootstrap: self.bootstrap().map_err(StorageError::Unsupported)?,
        };
        let initial = match &self.initial_controllers {
            Some(list) => InitialVoters::Listed(list.clone()),
            None if self.standalone => InitialVoters::Standalone,
            None if self.no_initial_controllers => InitialVoters::None,
            None => InitialVoters::Unsaid,
        };
        storage::format_directories(&self.config.config, &wishes, &initial, &|warning| self.config.warn(warning))
    }

    /// Refuses options for features that do not exist here. Returns the versions to print.
    fn bootstrap(&self) -> Result<Bootstrap, String> {
        if !self.add_scram.is_empty() {
            return Err("--add-scram is not supported: there is no authentication, so the credentials would protect \
                        nothing."
                .into());
        }
        Bootstrap::wanted(self.release_version.as_deref(), &self.feature)
    }
}

/// Runs the action. A problem is 1, as of Kafka's tool.
pub fn run(arguments: &Arguments) -> ExitCode {
    let done = match &arguments.action {
        Action::AllowVote(arguments) => return allow_vote::run(arguments),
        Action::Format(format) => format.run().map(|text| (text + "\n", true)),
        Action::Info(config) => {
            let info = storage::info(&config.config, &|warning| config.warn(warning));
            info.map(|(info, voters)| {
                // Kafka's output has no place for it.
                voters.inspect(|voters| complain(format_args!("The log names these voters: {voters}")));
                (info.to_string(), info.problems.is_empty())
            })
        }
        Action::RandomUuid => storage::random_uuid().map(|uuid| (uuid + "\n", true)),
    };
    match done {
        Ok((text, is_well)) => {
            let is_told = say_lines(text.strip_suffix('\n').unwrap_or(&text))
                .inspect_err(|unwritten| complain(unwritten))
                .is_ok();
            if is_well && is_told { ExitCode::SUCCESS } else { ExitCode::FAILURE }
        }
        Err(error) => {
            complain(error);
            ExitCode::FAILURE
        }
    }
}
