//! `kraftbed quorum add-controller|remove-controller`, with the options and the output of Kafka's `kafka-metadata-quorum.sh`.

use crate::cli::servers::admin_options::{Servers, waiting};
use crate::cli::servers::serve::directory_id;
use crate::cli::shared::numbers;
use crate::cli::shared::stdout::say;
use crate::client::voter_changes::ChangeRequest;
use crate::ids::{DirectoryId, ReplicaId, ReplicaKey};
use crate::server::admin::changes::{self, Admin};

#[derive(Debug, clap::Args)]
pub(super) struct Add {
    #[command(flatten)]
    servers: Servers,
    /// Print what would be done, but do not do it.
    #[arg(long)]
    dry_run: bool,
}

#[derive(Debug, clap::Args)]
pub(super) struct Remove {
    #[command(flatten)]
    servers: Servers,
    /// The id of the controller to remove.
    #[arg(long, short = 'i', value_name = "ID", value_parser = numbers::whole(0..=u32::MAX >> 1))]
    controller_id: u32,
    /// The directory id of the controller to remove. Kafka's tool requires it. [default: the one that the leader has]
    #[arg(long, short = 'd', value_name = "ID", value_parser = directory_id, allow_hyphen_values = true)]
    controller_directory_id: Option<DirectoryId>,
    /// Print what would be done, but do not do it.
    #[arg(long)]
    dry_run: bool,
}

impl Add {
    /// `before` has the options before the verb.
    pub fn run(&self, before: &Servers) -> Result<(), String> {
        let (admin, properties) = self.servers.admin(before)?;
        let properties =
            properties.ok_or("You must supply the configuration file of the controller with --command-config.")?;
        let (key, listeners) = changes::controller(properties)?;
        let endpoints: Vec<String> = listeners.iter().map(|at| format!("{}://{}", at.name, at.endpoint)).collect();
        if !self.dry_run {
            change(&admin, &ChangeRequest::Add { key, listeners })?;
        }
        let verb = if self.dry_run { "DRY RUN of adding" } else { "Added" };
        let endpoints = endpoints.join(", ");
        say(format_args!("{verb} {} and endpoints: {endpoints}", named(key))).map_err(|error| error.to_string())
    }
}

impl Remove {
    /// As [`Add::run`].
    pub fn run(&self, before: &Servers) -> Result<(), String> {
        let ((admin, _), id) = (self.servers.admin(before)?, ReplicaId(self.controller_id));
        let key = match self.controller_directory_id {
            None => admin.voter(id, waiting(&admin, "a leader that answers")).map_err(|error| error.to_string())?,
            directory => ReplicaKey { id, directory },
        };
        if key.directory.is_none() {
            return Err(changes::STATIC.into());
        }
        if !self.dry_run {
            change(&admin, &ChangeRequest::Remove { key })?;
        }
        // Kafka's line has two blanks, too.
        let verb = if self.dry_run { "DRY RUN of removing " } else { "Removed " };
        say(format_args!("{verb} KRaft {}", named(key))).map_err(|error| error.to_string())
    }
}

/// Makes a change, and tells the user if that takes long.
pub(super) fn change(admin: &Admin, request: &ChangeRequest) -> Result<(), String> {
    admin.change(request, waiting(admin, "the change")).map_err(|error| error.to_string())
}

fn named(ReplicaKey { id, directory }: ReplicaKey) -> String {
    format!("controller {id} with directory id {}", directory.expect("invariant: a change names a directory"))
}
