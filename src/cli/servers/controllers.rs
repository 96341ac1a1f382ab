//! `kraftbed quorum add-controller|remove-controller`, with the options and the output of Kafka's `kafka-metadata-quorum.sh`.

use std::time::Duration;

use crate::cli::servers::admin_options::{Servers, waiting};
use crate::cli::servers::serve::directory_id;
use crate::cli::shared::numbers;
use crate::cli::shared::stdout::say;
use crate::client::voter_changes::ChangeRequest;
use crate::ids::{DirectoryId, ReplicaId, ReplicaKey};
use crate::server::admin::changes::{self, Admin};
use crate::server::admin::majority::{FETCHES_WITHIN, UnsafeChange};
use crate::server::client_config::Patience;

#[derive(Debug, clap::Args)]
pub(super) struct Add {
    #[command(flatten)]
    servers: Servers,
    /// Print what would be done, but do not do it.
    #[arg(long)]
    dry_run: bool,
    /// Make the change also if it leaves no running majority. The quorum then has no leader until more voters run.
    #[arg(long)]
    force: bool,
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
    /// Make the change also if it leaves no running majority. The quorum then has no leader until more voters run.
    #[arg(long)]
    force: bool,
}

impl Add {
    /// `before` has the options before the verb.
    pub fn run(&self, before: &Servers) -> Result<(), String> {
        let (admin, properties) = self.servers.admin(before)?;
        let properties =
            properties.ok_or("You must supply the configuration file of the controller with --command-config.")?;
        let (key, listeners) = changes::controller(properties)?;
        let endpoints: Vec<String> = listeners.iter().map(|at| format!("{}://{}", at.name, at.endpoint)).collect();
        let request = ChangeRequest::Add { key, listeners };
        if !self.force {
            self.check_majority(&admin, &request).map_err(|error| error.to_string())?;
        }
        if !self.dry_run {
            change(&admin, &request)?;
        }
        let verb = if self.dry_run { "DRY RUN of adding" } else { "Added" };
        let endpoints = endpoints.join(", ");
        say(format_args!("{verb} {} and endpoints: {endpoints}", named(key))).map_err(|error| error.to_string())
    }

    fn check_majority(&self, admin: &Admin, request: &ChangeRequest) -> Result<(), UnsafeChange> {
        if !self.dry_run {
            // The new node may still be starting.
            let within = admin.patience.whole.max(FETCHES_WITHIN);
            return admin.check_majority(request, within, waiting(admin, LEADER));
        }
        // As with Kafka's tool, a dry run also shows the new voter while no quorum runs.
        let impatient = Admin { patience: Patience { whole: Duration::ZERO, ..admin.patience }, ..admin.clone() };
        match impatient.check_majority(request, FETCHES_WITHIN, |_| {}) {
            Err(UnsafeChange::Undescribed(_)) => Ok(()),
            checked => checked,
        }
    }
}

impl Remove {
    /// As [`Add::run`].
    pub fn run(&self, before: &Servers) -> Result<(), String> {
        let ((admin, _), id) = (self.servers.admin(before)?, ReplicaId(self.controller_id));
        let key = match self.controller_directory_id {
            None => admin.voter(id, waiting(&admin, LEADER)).map_err(|error| error.to_string())?,
            directory => ReplicaKey { id, directory },
        };
        if key.directory.is_none() {
            return Err(changes::STATIC.into());
        }
        let request = ChangeRequest::Remove { key };
        if !self.force {
            let checked = admin.check_majority(&request, FETCHES_WITHIN, waiting(&admin, LEADER));
            checked.map_err(|error| error.to_string())?;
        }
        if !self.dry_run {
            change(&admin, &request)?;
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

const LEADER: &str = "a leader that answers";
