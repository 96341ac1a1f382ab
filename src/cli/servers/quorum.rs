//! `kraftbed quorum`: a local quorum in one command, and `kafka-metadata-quorum.sh` for any quorum.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::admin_options::{Servers, ended, waiting};
use crate::cli::servers::controllers::{Add, Remove};
use crate::cli::servers::serve::{key_and_value, warn_of_overrides};
use crate::cli::shared::numbers;
use crate::cli::shared::signals;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::ids::Offset;
use crate::lab::members::{ExitedNode, Plan, QuorumKind};
use crate::lab::quorum::{Event, watch_as};
use crate::server::admin;
use crate::server::clock::wall;
use crate::server::run::read_properties;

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
    /// Removes a voter. If its node runs, it goes on as an observer.
    RemoveController(Remove),
}

#[derive(Debug, clap::Args)]
struct Start {
    /// How many nodes.
    #[arg(long, default_value_t = 3, value_parser = numbers::whole::<u16>(1..=99))]
    nodes: u16,
    /// The log names the voters, so that add-controller and remove-controller can change them. If such a quorum goes on with more
    /// nodes, the further ones are observers.
    #[arg(long)]
    dynamic: bool,
    /// Port of the first node; the others follow it.
    #[arg(long, default_value_t = 9092, value_parser = numbers::whole(0..=u16::MAX))]
    base_port: u16,
    /// Where properties, logs and data are kept; a quorum that was there before goes on. Default: kraftbed-quorum in the
    /// directory for temporary files.
    #[arg(long)]
    dir: Option<PathBuf>,
    /// A property for every node; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
}

#[derive(Debug, clap::Args)]
struct Describe {
    #[command(flatten)]
    servers: Servers,
    /// A short summary of the quorum status and the other provides detailed information about the status of replication.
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
        let directory = self.dir.clone().unwrap_or_else(|| std::env::temp_dir().join("kraftbed-quorum"));
        let directory = std::path::absolute(&directory).map_err(|error| format!("{}: {error}", directory.display()))?;
        let overrides = self.overrides.clone();
        let (nodes, base_port, advertised) = (self.nodes, self.base_port, Vec::new());
        let plan = Plan { nodes, base_port, advertised, metrics_base_port: None, directory, overrides };
        let mut has_led = false;
        let kind = if self.dynamic { QuorumKind::Dynamic } else { QuorumKind::Static };
        if base_port.checked_add(nodes - 1).is_some() {
            warn_of_overrides(plan.warnings(kind));
        }
        let watched = watch_as(&plan, kind, |event| {
            // The quorum goes on when its output is closed.
            let _ = say(describe_event(&event));
            if matches!(event, Event::Leads { .. }) && !has_led {
                has_led = true;
                if let Ok(read) = read_properties(&plan.properties_file(1), &[]) {
                    let _ = say(format_args!("the only topic is {}", read.config.node.topic));
                }
                let _ = say(format_args!("bootstrap.servers={}", plan.bootstrap()));
            }
        });
        watched.map_err(|error| error.to_string())
    }
}

fn describe_event(event: &Event) -> String {
    match event {
        Event::Started { node, endpoint, process, properties } => {
            format!("node {node} on {endpoint}, process {process}: {}", properties.display())
        }
        Event::Leads { node, epoch } => format!("node {node} leads in epoch {epoch}"),
        Event::Died(ExitedNode { node, status, last_line }) => {
            format!("node {node} died, {status}; the last line of its log: {last_line}")
        }
        Event::Stopping => "stopping".into(),
        Event::Stopped { node, status } => format!("node {node} stopped, {status}"),
    }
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
        let described = admin::describe_with_leader(&admin.servers, admin.bootstrap, admin.patience, on_wait);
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
