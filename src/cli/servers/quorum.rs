//! `kraftbed quorum`: a local quorum in one command, and `kafka-metadata-quorum.sh` for any quorum.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::admin_options::{Servers, ended, waiting};
use crate::cli::servers::controllers::{Add, Remove};
use crate::cli::servers::serve::{key_and_value, warn_of_overrides};
use crate::cli::shared::numbers;
use crate::cli::shared::signals;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::ids::{Endpoint, Offset};
use crate::real_quorum::members::ExitedNode;
use crate::real_quorum::quorum::{Event, Options, watch};
use crate::server::admin;
use crate::server::clock::wall;

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    servers: Servers,
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Starts a local quorum of separate processes and watches it until Ctrl-C.
    Start(Start),
    /// Describe the metadata quorum info
    Describe(Describe),
    /// Makes a running observer a voter. --command-config names its properties, and its log directory must be on this machine.
    AddController(Add),
    /// Removes a voter, unless that leaves no running majority. If its node runs, it goes on as an observer.
    RemoveController(Remove),
}

#[derive(Debug, clap::Args)]
struct Start {
    /// How many nodes. [default: as before, or 3]
    #[arg(long, value_parser = numbers::whole::<u16>(1..=99))]
    nodes: Option<u16>,
    /// The log names the voters, so that add-controller and remove-controller can change them. If such a quorum goes on with more
    /// nodes, the further ones are observers.
    #[arg(long)]
    dynamic: bool,
    /// Port of the first node; the others follow it. [default: as before, or 9092]
    #[arg(long, value_parser = numbers::whole(0..=u16::MAX))]
    base_port: Option<u16>,
    /// Where settings, logs and data are kept, for this user alone. A quorum that was there before goes on with its settings.
    /// [default: kraftbed-quorum]
    #[arg(long)]
    dir: Option<PathBuf>,
    /// A property for every node, which stays in their files; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
}

#[derive(Debug, clap::Args)]
struct Describe {
    #[command(flatten)]
    servers: Servers,
    /// A short summary of the quorum status
    #[arg(long)]
    status: bool,
    /// Detailed information about the status of replication
    #[arg(long)]
    replication: bool,
    /// Human-readable output
    #[arg(long)]
    human_readable: bool,
}

/// Runs the action. Failure is 1, as of Kafka's tool.
pub fn run(arguments: &Arguments) -> ExitCode {
    if !matches!(arguments.action, Action::Start(_)) {
        signals::end_process_1();
    }
    ended(match &arguments.action {
        Action::Start(_) if !arguments.servers.are_none() => {
            Err("--bootstrap-server, --bootstrap-controller and --command-config are not for start".into())
        }
        Action::Start(start) => start.run(),
        Action::Describe(describe) => describe.run(&arguments.servers),
        Action::AddController(add) => add.run(&arguments.servers),
        Action::RemoveController(remove) => remove.run(&arguments.servers),
    })
}

impl Start {
    fn run(&self) -> Result<(), String> {
        let directory = self.dir.clone().unwrap_or_else(default_folder);
        let directory = std::path::absolute(&directory).map_err(|error| format!("{}: {error}", directory.display()))?;
        let Start { nodes, base_port, dynamic: is_dynamic, .. } = *self;
        let options = Options { directory, nodes, base_port, is_dynamic, overrides: self.overrides.clone() };
        watch(&options, show).map_err(|error| error.to_string())
    }
}

/// Before a new quorum begins there, the user learns of one that an earlier release has left in its default folder.
fn default_folder() -> PathBuf {
    let (folder, former) = (PathBuf::from(FOLDER), std::env::temp_dir().join(FOLDER));
    if !folder.exists() && former.join("node-1.properties").exists() {
        let former = former.display();
        complain(format_args!("a new quorum begins in {FOLDER}; to go on with the earlier one, pass --dir {former}"));
    }
    folder
}

fn show(event: Event) {
    let text = match event {
        Event::Warning(warning) => return warn_of_overrides(vec![warning]),
        Event::Started { node, endpoint, process, properties } => {
            format!("node {node} on {endpoint}, process {process}: {}", properties.display())
        }
        Event::Leads { node, epoch } => format!("node {node} leads in epoch {epoch}"),
        Event::Ready { topic, bootstrap } => {
            let _ = say(format_args!("the only topic is {topic}"));
            format!("bootstrap.servers={}", Vec::from_iter(bootstrap.iter().map(Endpoint::to_string)).join(","))
        }
        Event::Died(ExitedNode { node, status, last_line }) => {
            format!("node {node} died, {status}; the last line of its log: {last_line}")
        }
        Event::Stopping => "stopping".into(),
        Event::Stopped { node, status } => format!("node {node} stopped, {status}"),
    };
    // The quorum goes on when its output is closed.
    let _ = say(text);
}

impl Describe {
    fn run(&self, before: &Servers) -> Result<(), String> {
        match (self.status, self.replication) {
            (true, true) => {
                return Err(
                    "Only one of --status or --replication should be specified with describe sub-command".into()
                );
            }
            (false, false) => {
                return Err("One of --status or --replication must be specified with describe sub-command".into());
            }
            (true, false) if self.human_readable => {
                return Err("The option --human-readable is only supported along with --replication".into());
            }
            _ => {}
        }
        let (admin, _) = self.servers.admin(before)?;
        let on_wait = waiting(&admin, "a leader that answers");
        let described = admin::describe(&admin.servers, admin.bootstrap, admin.patience, on_wait);
        let (cluster_id, quorum, leader) = described.map_err(|error| error.to_string())?;
        let start = admin::log_start(&leader).unwrap_or_default();
        let text = match self.status {
            true if start == Offset::ZERO => quorum.status(&cluster_id),
            true => quorum.status(&cluster_id).map(|lines| format!("{lines}\n{:24}{start}", "LogStartOffset:")),
            false => quorum.replication(self.human_readable.then(|| wall().0)),
        };
        let text = text.ok_or_else(|| format!("the leader {} is not among the voters", quorum.leader))?;
        say_lines(text).map_err(|error| error.to_string())?;
        // Kafka's output has no place for it.
        for (node, why) in admin::objections(&quorum).into_iter().chain(quorum.below(start)) {
            complain(format_args!("node {node}: {why}"));
        }
        Ok(())
    }
}

const FOLDER: &str = "kraftbed-quorum";
