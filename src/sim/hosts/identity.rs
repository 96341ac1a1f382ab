//! The key of a node, the way in which its disk is formatted, and the configuration with which it starts.
//!
//! The initial voters of a dynamic quorum are formatted with their list, and every other disk as by `--no-initial-controllers`.
//! All nodes are bootstrap servers, unless a setting says otherwise. A quorum that begins static keeps its lists until every voter has
//! the upgrade record. From then on, half of the restarts replace a node's list by the bootstrap servers.

use crate::ids::{DirectoryId, Offset, ReplicaId, ReplicaKey};
use crate::log::recovery::RecoveryOptions;
use crate::log::{CLUSTER_METADATA_ID, FileOp, Layout, MetaProperties, SnapshotSettings};
use crate::node;
use crate::node::node::kafka::KafkaWrites;
use crate::node::settings::VoterSource;
use crate::node::start::{AtHole, StartSettings};
use crate::raft::{KRAFT_VERSIONS, Voter, VoterSet, VoterSettings};
use crate::record::control::VoterRecord;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Advertised, Format};
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::hosts::config::{client_listener, listener, meta_of, node_config};
use crate::sim::roster::Roster;

/// A node as a member of the quorum.
#[derive(Clone, Debug)]
pub(crate) struct Identity {
    pub directory: DirectoryId,
    /// Whether the node has had another directory id.
    pub has_former_key: bool,
    /// Whether the node itself has changed its directory id. It then asks the leader to replace its former key (R24).
    pub replaces_key: bool,
    /// The keys that it has given up on its present disk, and must replace by itself.
    pub given_up: Vec<ReplicaKey>,
    /// Whether its configuration has the static list.
    pub has_list: bool,
    /// The offset of the voter record that is in force in its process.
    pub voters_offset: Option<Offset>,
    /// The nodes in the bootstrap checkpoint of its disk; none without a checkpoint.
    controllers: Vec<HostId>,
    format: Format,
}

impl Identity {
    /// The identity with which a node begins a run.
    pub fn new(plan: &Plan, host: HostId) -> Identity {
        let roster = Roster::initial(plan);
        let (format, controllers) = match plan.quorum.is_dynamic && roster.is_voter(host) {
            true if plan.quorum.founders_ask => (Format::InitialControllers, roster.voters()),
            true => (Format::NewVoter, roster.voters()),
            false => (Format::NoInitialControllers, &[][..]),
        };
        Identity {
            directory: meta_of(plan, host, 0).directory_id,
            has_former_key: false,
            replaces_key: false,
            given_up: Vec::new(),
            has_list: !plan.quorum.is_dynamic,
            voters_offset: None,
            controllers: controllers.to_vec(),
            format,
        }
    }

    /// Notes the directory id with which the node starts. A crash may have undone its new key.
    pub fn starts_with(&mut self, meta: &MetaProperties) {
        (self.directory, self.voters_offset) = (meta.directory_id, None);
    }
}

impl Host {
    /// The present key of the node, also while it is down.
    pub fn key(&self) -> ReplicaKey {
        ReplicaKey { id: ReplicaId(self.id.0), directory: Some(self.identity.directory) }
    }

    /// The identity of this machine's disk. Each disk has an id of its own.
    pub fn meta(&self, plan: &Plan) -> MetaProperties {
        meta_of(plan, self.id, self.wipes)
    }

    /// The configuration with which the node starts.
    pub fn config(&self, plan: &Plan) -> node::Config {
        let (mut config, roster) = (node_config(plan, &self.settings, self.id), Roster::initial(plan));
        if plan.dense.mixed_settings {
            // Limits that no setting has. A node that replaces its disk takes the place of its former key.
            config.raft.replicas_max = roster.node_count() + 1;
            config.raft.load_bytes_max = config.raft.fetch_bytes_max / 2;
        }
        let advertised = self.advertised_host();
        config.raft.listeners.iter_mut().for_each(|listener| listener.endpoint.host = advertised.clone());
        config.advertised.clone_from(&config.raft.listeners);
        if self.identity.has_list {
            let voter = |key: ReplicaKey| Voter { key, endpoints: vec![self.configured_listener(HostId(key.id.0))] };
            config.raft.voters = VoterSet::new(config.raft.voters.keys().map(voter).collect());
        } else {
            config.raft.voters = VoterSet::default();
        }
        // A static list lacks the voters that were added after an upgrade, and these may move.
        if !self.identity.has_list || plan.varies_addresses() && plan.may_change_voters() {
            config.raft.bootstrap = self.bootstrap_servers(plan);
        }
        config
    }

    /// The settings with which the node starts.
    pub fn start_settings(&self, plan: &Plan, snapshots: SnapshotSettings) -> StartSettings {
        let is_host_guessed = self.addresses.advertised == Advertised::NoHost;
        StartSettings {
            config: self.config(plan),
            snapshots,
            voters: VoterSettings { auto_join: plan.quorum.auto_join, is_host_guessed, ..VoterSettings::default() },
            source: match self.identity.has_list {
                true => VoterSource::List,
                false if self.addresses.is_own_bootstrap => VoterSource::Itself,
                false => VoterSource::Log,
            },
            // A simulated Kafka node reads any record.
            kafka_writes: KafkaWrites::Accept,
            root: String::new(),
            segment_bytes: self.settings.segment_bytes,
            preallocate_bytes: self.settings.preallocate_bytes,
            names_cluster: true,
            directory_id: None,
            is_staggered: !plan.dense.equal_timeouts,
            at_hole: AtHole::default(),
        }
    }

    /// The options with which an audit recovers a copy of the disk.
    pub fn recovery_options(&self, plan: &Plan) -> RecoveryOptions {
        let roster = Roster::initial(plan);
        RecoveryOptions {
            topic_id: CLUSTER_METADATA_ID,
            tail_bytes_max: self.settings.log_tail_bytes,
            producers_max: self.settings.producers_max,
            segment_bytes: self.settings.segment_bytes,
            preallocate_bytes: self.settings.preallocate_bytes,
            is_only_voter: if self.identity.has_list {
                roster.is_only_voter(self.id)
            } else {
                roster.node_count() == 1
            },
        }
    }

    /// Chooses how a disk that was just replaced will be formatted. `controllers` replaces the list of the initial voters.
    pub fn choose_format(&mut self, plan: &Plan, format: Format, controllers: Option<Vec<HostId>>) {
        let (disk, controllers) = match format {
            Format::NoInitialControllers => (self.wipes, Vec::new()),
            Format::Standalone => (self.wipes, vec![self.id]),
            Format::InitialControllers | Format::NewVoter => {
                (0, controllers.unwrap_or_else(|| Roster::initial(plan).voters().to_vec()))
            }
        };
        let identity = &mut self.identity;
        (identity.directory, identity.has_former_key) = (meta_of(plan, self.id, disk).directory_id, true);
        identity.given_up.clear();
        (identity.format, identity.controllers) = (format, controllers);
    }

    /// The operations of `storage format` for the empty disk of kraftbed's own node.
    pub(super) fn format(&self, plan: &Plan) -> Vec<FileOp> {
        if self.identity.has_list {
            // The first disk is formatted as that of a new voter. The node itself formats a replacement.
            let is_first = self.wipes == 0;
            return if is_first { Layout::format_new_voter(&self.meta(plan), CLUSTER_METADATA_ID) } else { Vec::new() };
        }
        let meta = MetaProperties { directory_id: self.identity.directory, ..self.meta(plan) };
        let format =
            if self.identity.format == Format::InitialControllers { Layout::format } else { Layout::format_new_voter };
        [self.bootstrap(plan), format(&meta, CLUSTER_METADATA_ID)].concat()
    }

    /// Formats the disk for another core, if it is empty. Such a core needs only the bootstrap checkpoint.
    pub fn format_for_core(&mut self, plan: &Plan) {
        if self.disk.names.is_empty() {
            self.bootstrap(plan).iter().for_each(|op| self.disk.carry_out(op));
        }
    }

    /// The operations that write the bootstrap checkpoint; none for a disk without one.
    fn bootstrap(&self, plan: &Plan) -> Vec<FileOp> {
        let disk = if self.identity.format == Format::Standalone { self.wipes } else { 0 };
        let voter = |&node: &HostId| {
            let mut endpoints = vec![listener(node), client_listener(plan, node)];
            endpoints.dedup();
            let directory = meta_of(plan, node, disk).directory_id;
            VoterRecord { id: ReplicaId(node.0), directory, endpoints, kraft_versions: KRAFT_VERSIONS }
        };
        let voters: Vec<VoterRecord> = self.identity.controllers.iter().map(voter).collect();
        if voters.is_empty() { Vec::new() } else { Layout::bootstrap(&voters) }
    }
}
