//! The feature `voters`: the plans that its cores can play, the keys that they tell, and the operator's requests.
//!
//! The simulator formats the disks, so a core finds its first voters in the bootstrap checkpoint. The operator is a client, but its
//! requests about voters pass the gateway, and reach the core as frames of a connection.
//!
//! # The protocol
//!
//! With the feature `voters`, a core with Kafka's wire and files changes its voters as KIP-853 says. It does so only if
//! the `settings` of `start` have `"voters": true`: in scenarios whose voters may change, if all other cores of the run
//! have the feature. A quorum that begins static also needs `kraft_upgrade`.
//!
//! | with that setting | |
//! |---|---|
//! | `voters` of `start` | The node's static list. It is empty in a dynamic quorum, and may become so after an upgrade. `observers` has all other nodes. Every node can be a bootstrap server. |
//! | `files` of `start` | An initial voter of a dynamic quorum finds its bootstrap checkpoint, `00000000000000000000-0000000000.checkpoint`. |
//! | `directory_id` of `start` | It is new for each disk. So a dynamic quorum gets the fault `wipe`, even if the core does not list it. |
//! | connections | The operator connects too, and sends DescribeQuorum 2, AddRaftVoter 0, RemoveRaftVoter 0 and UpdateFeatures 0 or 1. The core's answer to a peer's ApiVersions names `kraft.version`. |
//! | observers | Every node can become a voter, so it syncs its records before it fetches. |
//!
//! The output `keys` stands before the first `view`, and before each one for which it has changed. It counts from that
//! `view` on:
//!
//! ```text
//! {"type":"keys","voters":[[0,"HFL1TYmCM4SzKg5oOojzMw"],[3,"g5DOGVCa5eJPaq_Z66MO1A"]],"kraft_version":1,"vote":"HFL1TYmCM4SzKg5oOojzMw"}
//! ```
//!
//! `voters` are those in force, ascending, each with its directory id or `null`. `vote` is the directory id of the
//! node's candidate, or `null`. At the end of each answer, `voters_follow_log` compares `voters` and `kraft_version`
//! with the node's log.

use crate::check::Evidence;
use crate::ids::{DirectoryId, ReplicaId, ReplicaKey};
use crate::raft::{Voter, VoterSet};
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::quorum_keys::QuorumKeys;
use crate::scenario::script::Action;
use crate::scenario::script::Format::InitialControllers;
use crate::sim::HostId;
use crate::sim::adapter_protocol::answer::ToldKeys;
use crate::sim::adapter_protocol::assignment::Cores;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Format, Hello};
use crate::sim::hosts::config::listener;

/// The content of the output `keys`.
#[derive(Debug)]
pub(crate) struct Keys {
    pub voters: VoterSet,
    pub kraft_version: i16,
    /// The directory of the candidate that has the node's vote.
    pub vote: Option<DirectoryId>,
}

impl Keys {
    pub(crate) fn parse(told: &ToldKeys, nodes: usize) -> Result<Keys, String> {
        let directory = |text: &Option<String>| {
            let parsed = |text: &String| DirectoryId::parse(text).ok_or_else(|| format!("{text:?} is no directory id"));
            text.as_ref().map(parsed).transpose()
        };
        let is_ascending = told.voters.is_sorted_by(|(one, _), (other, _)| one < other);
        if !is_ascending || told.voters.last().is_some_and(|(id, _)| *id as usize >= nodes) {
            return Err(format!("the voters of `keys` must be ascending nodes below {nodes}"));
        }
        let voter = |(id, text): &(u32, Option<String>)| {
            let key = ReplicaKey { id: ReplicaId(*id), directory: directory(text)? };
            Ok(Voter { key, endpoints: vec![listener(HostId(*id))] })
        };
        let voters = VoterSet::new(told.voters.iter().map(voter).collect::<Result<_, String>>()?);
        Ok(Keys { voters, kraft_version: told.kraft_version, vote: directory(&told.vote)? })
    }
}

impl Cores {
    pub(super) fn fit_quorum(&self, plan: &mut Plan) {
        // Its nodes always start with the initial voters, and have no keys.
        if self.changes_members() {
            let joins = if self.without(Feature::Joins).is_some() { Some(false) } else { plan.quorum.joins };
            plan.quorum = QuorumKeys { joins, ..QuorumKeys::default() };
            return;
        }
        let cannot_upgrade = !plan.quorum.is_dynamic && self.without(Feature::KraftUpgrade).is_some();
        if cannot_upgrade || self.with_fixed_voters().is_some() {
            (plan.quorum, plan.operator) = Default::default();
        }
        plan.quorum.own_bootstrap = false;
        plan.quorum.auto_join &= self.without(Feature::AutoJoin).is_none();
        plan.quorum.bootstrap_name &= self.without(Feature::Addresses).is_none();
    }

    /// Why the cores cannot play the steps and conditions about voters, addresses and tasks.
    pub(super) fn refuse_changes(&self, plan: &Plan) -> Option<String> {
        let counts = plan.conditions().any(|condition| condition.voters.is_some());
        let changes = counts || plan.actions().any(Action::is_about_voters);
        let has_former_key = |action: &Action| matches!(action, Action::Reformat { format: InitialControllers, .. });
        let reuses_key = !plan.beyond_budget && plan.actions().any(has_former_key);
        let forgetful = self.hellos().find(|hello| !hello.lists(Fault::Wipe));
        let of_kafka = plan.actions().any(|it| it.refused().is_some() || matches!(it, Action::Reformat { .. }));
        let stalls_tasks =
            |it: &Action| matches!(it, Action::Impair { impairment, .. } if impairment.kind == Fault::TaskStall);
        let needs = [
            (changes && !self.changes_members(), self.with_fixed_voters(), "changes voters"),
            (of_kafka, self.with_fixed_voters(), "formats disks or expects errors as Kafka does"),
            (changes && !plan.quorum.is_dynamic, self.without(Feature::KraftUpgrade), "upgrades kraft.version"),
            (
                counts && plan.quorum.auto_join,
                self.without(Feature::AutoJoin),
                "waits for nodes that join by themselves",
            ),
            (plan.actions().any(Action::is_about_addresses), self.without(Feature::Addresses), "changes addresses"),
            (plan.actions().any(stalls_tasks), self.without(Feature::TaskStalls), "stalls single tasks"),
            (reuses_key, forgetful, "gives an empty disk its former key"),
        ];
        let (hello, what) =
            needs.into_iter().find_map(|(is_needed, core, what)| Some((core.filter(|_| is_needed)?, what)))?;
        Some(format!("the scenario {what}, which {} {} does not support", hello.name, hello.version))
    }

    /// The description of a core, with the fault `wipe` if it takes that in this quorum.
    pub(super) fn with_wipes(&self, hello: &Hello, plan: &Plan) -> Hello {
        let mut hello = hello.clone();
        hello.faults.extend(self.replaces_disks(plan).then_some(Fault::Wipe));
        hello
    }

    /// In a dynamic quorum an empty disk has a new key, which has promised nothing. So every core survives it.
    pub(super) fn replaces_disks(&self, plan: &Plan) -> bool {
        plan.quorum.is_dynamic && self.with_fixed_voters().is_none()
    }

    /// Whether all nodes change their voters by the feature `joins`, or by `members`, where the operator must find their leader.
    fn changes_members(&self) -> bool {
        self.evidence().has_entries() && self.evidence().has(Evidence::MEMBERS | Evidence::VIEW)
            || self.evidence().is_of_server() && self.without(Feature::Joins).is_none()
    }

    /// A core whose voters cannot change as Kafka's do. The judge needs Kafka's files and messages to follow such a change.
    fn with_fixed_voters(&self) -> Option<&Hello> {
        let is_opaque = |hello: &&Hello| hello.wire == Format::Opaque || hello.files == Format::Opaque;
        self.without(Feature::Voters).or_else(|| self.hellos().find(is_opaque))
    }
}
