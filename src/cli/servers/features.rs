//! `kraftbed features`: Kafka's `kafka-features.sh`, for the only feature of a node, `kraft.version`.

use std::process::ExitCode;

use crate::cli::servers::admin_options::{Servers, ended, waiting};
use crate::cli::servers::controllers::change;
use crate::cli::shared::signals;
use crate::cli::shared::stdout::say;
use crate::client::voter_changes::ChangeRequest;
use crate::server::data::release::{KRAFT_VERSION, name_and_level};

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    servers: Servers,
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Shows the level of kraft.version: 0 in a static quorum, 1 in a dynamic one.
    Describe(Servers),
    /// Writes the voters of a static quorum to its log, so that they can change. All voters must run. There is no way back.
    Upgrade(Upgrade),
}

#[derive(Debug, clap::Args)]
struct Upgrade {
    #[command(flatten)]
    servers: Servers,
    /// The feature and its new level: kraft.version=1.
    #[arg(long, value_name = "FEATURE=LEVEL")]
    feature: String,
    /// Validate this upgrade, but do not perform it.
    #[arg(long)]
    dry_run: bool,
}

pub(crate) fn run(Arguments { servers, action }: &Arguments) -> ExitCode {
    signals::end_process_1();
    ended(match action {
        Action::Describe(after) => describe(servers, after),
        Action::Upgrade(upgrade) => upgrade.run(servers),
    })
}

fn describe(before: &Servers, after: &Servers) -> Result<(), String> {
    let (admin, _) = after.admin(before)?;
    let line = admin.feature(KRAFT_VERSION, waiting(&admin, "a leader that answers"));
    say(line.map_err(|error| error.to_string())?).map_err(|error| error.to_string())
}

impl Upgrade {
    fn run(&self, before: &Servers) -> Result<(), String> {
        let (name, level) = name_and_level(&self.feature)?;
        if name != KRAFT_VERSION {
            return Err(format!("--feature: expected {KRAFT_VERSION}, found {name}"));
        }
        let (admin, _) = self.servers.admin(before)?;
        let (was, could) = if self.dry_run { ("can be", "Can") } else { ("was", "Could") };
        let changed = change(&admin, &ChangeRequest::Upgrade { level, is_dry_run: self.dry_run });
        changed.map_err(|why| format!("{could} not upgrade {name} to {level}. {why}"))?;
        say(format_args!("{name} {was} upgraded to {level}.")).map_err(|error| error.to_string())
    }
}
