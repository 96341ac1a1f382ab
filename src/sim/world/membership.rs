//! The keys and the configurations of the nodes, and the voters that are committed.
//!
//! The initial voters of a dynamic quorum are formatted with their list, and every other disk as by `--no-initial-controllers`.
//! All nodes are bootstrap servers. A quorum that begins static keeps its lists until every voter has the upgrade record. From
//! then on, half of the restarts replace a node's list by the bootstrap servers.

use crate::digest::Digest;
use crate::ids::{DirectoryId, Listener, Offset, ReplicaId, ReplicaKey};
use crate::log::recovery::RecoveryOptions;
use crate::log::{CLUSTER_METADATA_ID, FileOp, Layout, MetaProperties};
use crate::node;
use crate::prng::Prng;
use crate::raft::{KRAFT_VERSIONS, VoterNote, VoterSet, VoterSettings};
use crate::record::control::VoterRecord;
use crate::scenario::drawn::Plan;
use crate::scenario::script::Format;
use crate::sim::HostId;
use crate::sim::hosts::config::{client_listener, listener, meta_of, node_config_with};
use crate::sim::observe::coverage::VoterMark;
use crate::sim::roster::Roster;
use crate::sim::world::World;
use crate::trace::{EventKind, voter_phrase};

#[derive(Debug)]
pub(crate) struct Membership {
    may_change: bool,
    /// By node.
    pub members: Vec<Member>,
    /// The keys of the last committed voter set. A static quorum has no directory ids.
    pub committed: Vec<ReplicaKey>,
    /// The number of committed batches when these keys were read.
    batches_seen: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub directory: DirectoryId,
    /// Whether the node has had another directory id.
    pub has_former_key: bool,
    /// Whether the node itself has changed its directory id. It then asks the leader to replace its former key (R24).
    pub replaces_key: bool,
    /// Whether its configuration has the static list.
    pub has_list: bool,
    /// The nodes in the bootstrap checkpoint of its disk; none without a checkpoint.
    controllers: Vec<HostId>,
    format: Format,
    /// The offset of the voter record that is in force in its process.
    voters_offset: Option<Offset>,
}

impl Membership {
    /// The state with which a run begins.
    pub fn new(plan: &Plan) -> Membership {
        let (roster, is_dynamic) = (Roster::initial(plan), plan.quorum.is_dynamic);
        let member = |host| {
            let (format, controllers) = match is_dynamic && roster.is_voter(host) {
                true if plan.quorum.founders_ask => (Format::InitialControllers, roster.voters()),
                true => (Format::NewVoter, roster.voters()),
                false => (Format::NoInitialControllers, &[][..]),
            };
            let (directory, controllers) = (meta_of(plan, host, 0).directory_id, controllers.to_vec());
            Member {
                directory,
                has_former_key: false,
                replaces_key: false,
                has_list: !is_dynamic,
                controllers,
                format,
                voters_offset: None,
            }
        };
        let members: Vec<Member> = roster.nodes().map(member).collect();
        let key = |host: &HostId| ReplicaKey {
            id: ReplicaId(host.0),
            directory: is_dynamic.then_some(members[host.index()].directory),
        };
        Membership {
            may_change: plan.may_change_voters(),
            committed: roster.voters().iter().map(key).collect(),
            batches_seen: 0,
            members,
        }
    }

    /// Whether `kraft.version` 1 is committed.
    pub fn is_dynamic(&self) -> bool {
        self.committed.iter().any(|key| key.directory.is_some())
    }
}

impl World<'_> {
    /// Whether the quorum is dynamic, or the operator or a step may ask for a change.
    pub(crate) fn voters_may_change(&self) -> bool {
        self.membership.may_change
    }

    /// The present key of a node, also while it is down.
    pub(crate) fn key_of(&self, host: HostId) -> ReplicaKey {
        ReplicaKey { id: ReplicaId(host.0), directory: Some(self.membership.members[host.index()].directory) }
    }

    /// The configuration with which a node starts.
    pub(crate) fn config_of(&self, host: HostId) -> node::Config {
        let mut config = node_config_with(&self.plan, &self.settings[host.index()], host);
        if self.plan.dense.mixed_settings {
            // Limits that no setting has. A node that replaces its disk takes the place of its former key.
            config.raft.replicas_max = self.hosts.len() + 1;
            config.raft.load_bytes_max = config.raft.fetch_bytes_max / 2;
        }
        if !self.membership.members[host.index()].has_list {
            config.raft.voters = VoterSet::default();
            config.raft.bootstrap = self.roster.nodes().map(|node| listener(node).endpoint).collect();
        }
        config
    }

    pub(crate) fn voter_settings(&self) -> VoterSettings {
        VoterSettings { auto_join: self.plan.quorum.auto_join, ..VoterSettings::default() }
    }

    pub(crate) fn recovery_options(&self, host: HostId) -> RecoveryOptions {
        let options = self.hosts[host.index()].recovery_options_with(&self.plan, &self.settings[host.index()]);
        match self.membership.members[host.index()].has_list {
            true => options,
            false => RecoveryOptions { is_only_voter: self.hosts.len() == 1, ..options },
        }
    }

    /// The voters in the bootstrap checkpoint with which a node's disk is formatted; empty for a disk without one.
    pub(crate) fn initial_controllers(&self, host: HostId) -> Vec<VoterRecord> {
        let member = &self.membership.members[host.index()];
        let voter = |&node: &HostId| VoterRecord {
            id: ReplicaId(node.0),
            directory: match member.format {
                Format::Standalone => self.hosts[node.index()].meta(&self.plan).directory_id,
                _ => meta_of(&self.plan, node, 0).directory_id,
            },
            endpoints: self.listeners_of(node),
            kraft_versions: KRAFT_VERSIONS,
        };
        member.controllers.iter().map(voter).collect()
    }

    fn listeners_of(&self, host: HostId) -> Vec<Listener> {
        let mut listeners = vec![listener(host), client_listener(&self.plan, host)];
        listeners.dedup();
        listeners
    }

    /// The operations that format the empty disk of a node without a static list; `None` for a node with one.
    pub(super) fn format_without_list(&self, host: HostId) -> Option<Vec<FileOp>> {
        let member = Some(&self.membership.members[host.index()]).filter(|member| !member.has_list)?;
        let meta = MetaProperties { directory_id: member.directory, ..self.hosts[host.index()].meta(&self.plan) };
        let voters = self.initial_controllers(host);
        let mut ops = if voters.is_empty() { Vec::new() } else { Layout::bootstrap(&voters) };
        let format =
            if member.format == Format::InitialControllers { Layout::format } else { Layout::format_new_voter };
        ops.extend(format(&meta, CLUSTER_METADATA_ID));
        Some(ops)
    }

    /// Chooses how a disk that was just replaced will be formatted. `controllers` replaces the list of the initial voters.
    pub(crate) fn choose_format(&mut self, host: HostId, format: Format, controllers: Option<Vec<HostId>>) {
        let present = self.hosts[host.index()].wipes;
        let (disk, controllers) = match format {
            Format::NoInitialControllers => (present, Vec::new()),
            Format::Standalone => (present, vec![host]),
            Format::InitialControllers | Format::NewVoter => {
                (0, controllers.unwrap_or_else(|| Roster::initial(&self.plan).voters().to_vec()))
            }
        };
        let member = &mut self.membership.members[host.index()];
        (member.directory, member.has_former_key) = (meta_of(&self.plan, host, disk).directory_id, true);
        (member.format, member.controllers) = (format, controllers);
    }

    /// Removes the static list of a node that is about to start, if that is safe and the seed says so.
    pub(super) fn maybe_remove_list(&mut self, host: HostId) {
        if !self.membership.is_dynamic() || !self.membership.members[host.index()].has_list {
            return;
        }
        let name = format!("list {} {}", host.0, self.hosts[host.index()].starts);
        if self.all_voters_have_upgraded() && Prng::new(self.plan.seed, Digest::of(name.as_bytes())).chance(1, 2) {
            self.membership.members[host.index()].has_list = false;
            self.coverage.voters(VoterMark::ListRemoved);
            self.fault(None, || format!("n{} gets bootstrap servers in place of its static list", host.0));
        }
    }

    /// Whether the record of the upgrade is durable on every voter.
    fn all_voters_have_upgraded(&self) -> bool {
        let ledger = self.run_judge.judge().ledger();
        let Some(upgrade) = ledger.voter_records().iter().find(|record| ledger.is_committed(record)) else {
            return false;
        };
        self.roster.voters().iter().all(|voter| {
            let disk = self.hosts[voter.index()].marks.view();
            let index = disk.log.partition_point(|mark| mark.base < upgrade.batch.base);
            index < disk.durable && disk.log[index] == upgrade.batch
        })
    }

    /// Notes the directory id with which a node starts. A crash may have undone its new key.
    pub(super) fn starts_with(&mut self, host: HostId, meta: &MetaProperties) {
        let member = &mut self.membership.members[host.index()];
        (member.directory, member.voters_offset) = (meta.directory_id, None);
    }

    /// Handles a note of kraftbed's own node.
    pub(crate) fn voters_noted(&mut self, host: HostId, note: VoterNote) {
        let what = voter_phrase::note(&note);
        match note {
            VoterNote::Changed { offset, .. } => {
                if offset < std::mem::replace(&mut self.membership.members[host.index()].voters_offset, offset) {
                    self.coverage.voters(VoterMark::Reverted);
                }
            }
            VoterNote::NewKey { key, .. } => {
                let member = &mut self.membership.members[host.index()];
                member.directory = key.directory.expect("invariant: a node knows its own directory id");
                (member.has_former_key, member.replaces_key) = (true, true);
                self.coverage.voters(VoterMark::NewKey);
            }
            VoterNote::Joining { .. } => self.coverage.voters(VoterMark::Joining),
            VoterNote::NeedsNewKey | VoterNote::JoinRefused { .. } => {}
        }
        let place = self.place(host);
        if let Some(what) = what {
            self.recorder.record(self.now, place, || EventKind::State { what });
        }
    }

    /// Lets the roster follow the committed voters.
    pub(super) fn follow_voters(&mut self) {
        let ledger = self.run_judge.judge().ledger();
        if std::mem::replace(&mut self.membership.batches_seen, ledger.committed().len()) == ledger.committed().len() {
            return;
        }
        let Some(voters) = ledger.committed_voters() else { return };
        if voters.iter().map(|voter| &voter.key).eq(&self.membership.committed) {
            return;
        }
        let keys: Vec<ReplicaKey> = voters.iter().map(|voter| voter.key).collect();
        let before = &self.membership.committed;
        let is_gone = |host: HostId| self.roster.is_voter(host) && keys.iter().all(|key| key.id.0 != host.0);
        let marks = [
            (!self.membership.is_dynamic() && !self.members_may_change(), VoterMark::Upgraded),
            (keys.len() > before.len(), VoterMark::Added),
            (keys.len() < before.len(), VoterMark::Removed),
            (self.leaders.last().is_some_and(|&(_, leader)| is_gone(HostId(leader))), VoterMark::LeaderRemoved),
        ];
        marks.into_iter().filter(|(is_so, _)| *is_so).for_each(|(_, mark)| self.coverage.voters(mark));
        self.roster.follow(&keys);
        self.membership.committed = keys;
    }
}
