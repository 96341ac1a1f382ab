//! The node's place in the quorum, and the part of a [`ServerConfig`] with which the node starts.

use std::sync::Arc;

use crate::node::node::kafka::{KafkaWrites, PROTECT_KEY};
use crate::node::settings::listeners::Listening;
use crate::node::settings::roles::Roles;
use crate::node::settings::{ServerConfig, Settings, SettingsError};
use crate::node::start::AtHole;
use crate::node::start::StartSettings;
use crate::raft::VoterSettings;

/// The settings for the node's place in the quorum.
#[derive(Clone, Debug)]
pub(crate) struct Membership {
    pub voters: VoterSettings,
    pub source: VoterSource,
    /// The name of the listener at which voters connect to each other.
    pub name_for_peers: Arc<str>,
}

/// The voters of a node whose log directory names none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterSource {
    /// The properties have a static list.
    List,
    /// The properties name no voter and no bootstrap server, so this node is the only voter.
    Alone,
    /// The node is its own only bootstrap server. This counts as `Log`, unless the directory is that of an only voter.
    Itself,
    /// The node asks its bootstrap servers for the leader, and reads the voters in the log that it fetches.
    Log,
}

impl ServerConfig {
    /// The settings for the start of this node.
    pub(crate) fn for_start(&self) -> StartSettings {
        StartSettings {
            config: self.node.clone(),
            snapshots: self.snapshots,
            voters: self.membership.voters,
            source: self.membership.source,
            kafka_writes: self.kafka_writes,
            root: self.log_dir.clone(),
            segment_bytes: self.segment_bytes,
            preallocate_bytes: PREALLOCATE_BYTES,
            names_cluster: self.names_cluster,
            directory_id: None,
            is_staggered: true,
            at_hole: AtHole::default(),
        }
    }
}

impl Settings<'_> {
    pub(super) fn kafka_writes(&self) -> Result<KafkaWrites, SettingsError> {
        let refuses = self.given(PROTECT_KEY).is_none() || self.is_on(PROTECT_KEY)?;
        Ok(if refuses { KafkaWrites::Refuse } else { KafkaWrites::Accept })
    }

    pub(super) fn membership(
        &self,
        roles: Roles,
        source: VoterSource,
        own: &Listening,
        warnings: &mut Vec<String>,
    ) -> Result<Membership, SettingsError> {
        let (can_vote, joins) = (roles != Roles::Broker, self.is_on(AUTO_JOIN)?);
        if joins && !can_vote {
            warnings.push(format!("{AUTO_JOIN} has no effect, because process.roles makes the node only a broker"));
        }
        let voters = VoterSettings { can_vote, auto_join: joins && can_vote, ..VoterSettings::default() };
        Ok(Membership { voters, source, name_for_peers: own.name_for_peers.clone() })
    }
}

/// Space reserved ahead of the log's end, 16 MiB.
const PREALLOCATE_BYTES: u64 = 16 << 20;

const AUTO_JOIN: &str = "controller.quorum.auto.join.enable";
