//! The flags with which `storage format` begins a dynamic quorum, and Kafka's refusals of them. (Kafka: `StorageTool`,
//! `Formatter`, `DynamicVoters`.)
//!
//! A directory gets a quorum-state only if its key has certainly never voted: the id is random and no static list names the
//! node, or the user vouches for it. An id from `--initial-controllers` may be that of a lost disk.

use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId};
use crate::node::Config;
use crate::node::settings::{ServerConfig, VoterSource};
use crate::raft::{KRAFT_VERSIONS, VoterSet};
use crate::record::VoterRecord;
use crate::server::data::start::random_directory_id;
use crate::server::data::storage::{FormatOptions, StorageError, Voter};
use crate::sort::Sort;

/// The flag of `storage format`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum InitialVoters {
    Unsaid,
    /// `--no-initial-controllers`.
    None,
    Standalone,
    /// The value of `--initial-controllers`.
    Listed(String),
}

/// The content of a new metadata directory.
#[derive(Debug)]
pub(super) struct Founding {
    pub directory: DirectoryId,
    /// The voters of the bootstrap checkpoint. Without any, there is no such file.
    pub voters: Vec<VoterRecord>,
    /// Whether the directory gets a quorum-state.
    pub is_new: bool,
    /// Kafka's word for the directory.
    pub kind: &'static str,
}

impl InitialVoters {
    /// Checks the flag against the properties and the other flags.
    pub(super) fn founding(&self, read: &ServerConfig, wishes: &FormatOptions) -> Result<Founding, StorageError> {
        let (node, random) = (&read.node, random_directory_id().map_err(StorageError::Start)?);
        self.check(read, wishes.bootstrap.kraft_version()).map_err(StorageError::Unsupported)?;
        let voters = match self {
            InitialVoters::Unsaid | InitialVoters::None => Vec::new(),
            InitialVoters::Standalone => vec![voter_record(node, random)],
            InitialVoters::Listed(list) => {
                parse(list, read).map_err(|why| StorageError::Unsupported(format!("--initial-controllers: {why}")))?
            }
        };
        let own = voters.iter().find(|voter| voter.id == node.raft.id).map(|voter| voter.directory);
        let is_static_voter = voters.is_empty() && node.raft.voters.find(node.raft.id).is_some();
        if wishes.voter == Voter::New && own.is_none() && !is_static_voter {
            return Err(StorageError::NoVoter { node: node.raft.id });
        }
        if own.is_some() && !read.membership.voters.can_vote {
            let why = format!("Node {} cannot be a voter, because process.roles makes it only a broker.", node.raft.id);
            return Err(StorageError::Unsupported(why));
        }
        let directory = own.unwrap_or(random);
        let has_keys = !voters.is_empty() || node.raft.voters.is_empty();
        let kind = match own {
            Some(_) => "dynamic metadata voter",
            None if voters.is_empty() => "metadata",
            None => "dynamic metadata",
        };
        Ok(Founding { directory, voters, is_new: wishes.voter == Voter::New || has_keys && directory == random, kind })
    }

    /// Unlike Kafka, a controller that names no voter and no bootstrap server needs no flag: it is the only voter of a static quorum.
    fn check(&self, ServerConfig { membership, .. }: &ServerConfig, level: Option<i16>) -> Result<(), String> {
        let has_voters = matches!(self, InitialVoters::Standalone | InitialVoters::Listed(_));
        let has_servers = matches!(membership.source, VoterSource::Log | VoterSource::Itself);
        let joins = has_servers && membership.voters.can_vote;
        let refusal = match level {
            _ if has_voters && membership.source == VoterSource::List => {
                "You cannot specify controller.quorum.voters and format the node with --initial-controllers or --standalone. If \
                 you want to use dynamic quorum, please remove controller.quorum.voters and specify \
                 controller.quorum.bootstrap.servers instead."
            }
            _ if joins && *self == InitialVoters::Unsaid => {
                "Because controller.quorum.voters is not set on this controller, you must specify one of the following: \
                 --standalone, --initial-controllers, or --no-initial-controllers."
            }
            Some(0) if has_voters || joins => {
                "Cannot set kraft.version to 0 if controller.quorum.voters is empty and one of the flags --standalone, \
                 --initial-controllers, or --no-initial-controllers is used. For dynamic controllers support, try removing the \
                 --feature flag for kraft.version."
            }
            Some(1) if !has_voters && !has_servers => {
                "Cannot set kraft.version to 1 unless controller.quorum.voters is empty and one of the flags --standalone, \
                 --initial-controllers, or --no-initial-controllers is used. A controller without bootstrap servers \
                 needs one of the first two."
            }
            _ => return Ok(()),
        };
        Err(refusal.into())
    }
}

/// A node as a voter, with the listener that peers use. It adds its other listeners when it runs.
pub(super) fn voter_record(node: &Config, directory: DirectoryId) -> VoterRecord {
    let endpoints = node.advertised.iter().take(1).cloned().collect();
    VoterRecord { id: node.raft.id, directory, endpoints, kraft_versions: KRAFT_VERSIONS }
}

/// Parses `id@host:port:directory,…`, and sorts the voters by id.
fn parse(list: &str, read: &ServerConfig) -> Result<Vec<VoterRecord>, String> {
    let voter = |item: &str| {
        let (id, rest) = item.split_once('@')?;
        let (at, directory) = rest.rsplit_once(':')?;
        let endpoint = Endpoint::parse_url(at).filter(|at| !at.host.is_empty())?;
        Some(VoterRecord {
            id: ReplicaId::from_i32(id.parse().ok()?)?,
            // Kafka's UUID of zeros stands for no directory.
            directory: DirectoryId::parse(directory).filter(|id| id.0 != [0; 16])?,
            endpoints: vec![Listener { name: read.membership.name_for_peers.clone(), endpoint }],
            kraft_versions: KRAFT_VERSIONS,
        })
    };
    let mut voters: Vec<VoterRecord> = Vec::new();
    for item in list.trim().trim_end_matches(',').split(',').map(str::trim) {
        let new = voter(item).ok_or_else(|| format!("expected id@host:port:directory, found {item:?}"))?;
        match voters.iter().find(|known| known.id == new.id || known.endpoints == new.endpoints) {
            Some(known) if known.id == new.id => {
                return Err(format!("Node id {} was specified more than once.", new.id));
            }
            Some(known) => return Err(format!("voters {} and {} have the same address", known.id, new.id)),
            None => voters.push(new),
        }
    }
    voters.sort_stable_by_key(|voter| voter.id);
    Ok(voters)
}

/// The voters as `--initial-controllers` takes them: `id@host:port:directory,…`.
pub(in crate::server) fn voters_as_flag(voters: &VoterSet) -> String {
    let entries = voters.iter().map(|voter| {
        let at = voters.endpoint(voter.key.id).map(|at| format!("@{at}")).unwrap_or_default();
        let directory = voter.key.directory.map(|id| format!(":{id}")).unwrap_or_default();
        format!("{}{at}{directory}", voter.key.id)
    });
    entries.collect::<Vec<_>>().join(",")
}
