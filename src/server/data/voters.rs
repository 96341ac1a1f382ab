//! Compares the voters in a directory with the configured ones, at the start of a node.

use std::collections::BTreeSet;
use std::net::ToSocketAddrs;
use std::path::Path;

use crate::ids::ReplicaId;
use crate::log::{FileName, FoundSnapshots, Recovered};
use crate::node::settings::{Membership, VoterSource};
use crate::raft::{self, VoterSet, voters_found};
use crate::server::console::{Console, Level};
use crate::server::data::start::StartError;

/// Refuses a static list that has changed too much. If the files name the voters, a node is not its own static list, and
/// bootstrap servers count beside a list.
pub(super) fn check(
    config: &mut raft::Config,
    membership: &Membership,
    recovered: &Recovered,
    found: &FoundSnapshots,
    root: &Path,
    console: &Console,
) -> Result<(), StartError> {
    if voters_found(config, recovered, found).kraft_version() > 0 {
        if membership.source == VoterSource::Alone {
            config.voters = VoterSet::default();
        }
        return Ok(());
    }
    if membership.source == VoterSource::List {
        config.bootstrap.clear();
    }
    let before = recovered.quorum.as_ref().map_or(&[][..], |file| &file.voters);
    let now: Vec<ReplicaId> = config.voters.iter().map(|voter| voter.key.id).collect();
    // An observer elects no leader, so it may start after any number of changes.
    if now.contains(&config.id) && changes(before, &now) > 1 {
        let (found, configured, file) = (named(before), named(&now), root.join(FileName::QuorumState.to_string()));
        return Err(StartError::OtherVoters { found, configured, file, is_alone: now.len() == 1 });
    }
    if let Some(what) = other_voters(before, &now) {
        console.log(Level::Warn, SOURCE, what);
    }
    match membership.source {
        VoterSource::Alone => console.log(Level::Info, SOURCE, ALONE),
        VoterSource::Log if before.contains(&config.id) => console.log(Level::Warn, SOURCE, LIST_IS_GONE),
        VoterSource::Log if membership.voters.can_vote => console.log(Level::Info, SOURCE, OBSERVES),
        VoterSource::Log | VoterSource::List => {}
    }
    Ok(())
}

/// Whether the voters have this node under a name that has no address, such as that of a former container.
pub(super) fn is_recorded_host_gone(config: &raft::Config, recovered: &Recovered, found: &FoundSnapshots) -> bool {
    let voters = voters_found(config, recovered, found);
    let recorded = voters.last().endpoint(config.id).filter(|_| voters.kraft_version() > 0);
    recorded.is_some_and(|at| (&*at.host, at.port).to_socket_addrs().is_err())
}

/// The voters as `--initial-controllers` takes them: `id@host:port:directory,…`.
pub(in crate::server) fn listed(voters: &VoterSet) -> String {
    let entries = voters.iter().map(|voter| {
        let at = voters.endpoint(voter.key.id).map(|at| format!("@{at}")).unwrap_or_default();
        let directory = voter.key.directory.map(|id| format!(":{id}")).unwrap_or_default();
        format!("{}{at}{directory}", voter.key.id)
    });
    entries.collect::<Vec<_>>().join(",")
}

/// How many voters were added or removed since the last start. After one change, each majority of the new voters shares a node with
/// each majority of the old ones. After more, the new voters may elect a leader that lacks acknowledged records. (Kafka accepts no
/// change at all: `QuorumState.initialize`.)
fn changes(before: &[ReplicaId], now: &[ReplicaId]) -> usize {
    let before: BTreeSet<ReplicaId> = before.iter().copied().collect();
    let now: BTreeSet<ReplicaId> = now.iter().copied().collect();
    if before.is_empty() || now.is_empty() { 0 } else { before.symmetric_difference(&now).count() }
}

/// The warning if the quorum has other voters than at the last start.
fn other_voters(before: &[ReplicaId], now: &[ReplicaId]) -> Option<String> {
    (changes(before, now) > 0).then(|| {
        format!(
            "The voters were {} when this node last wrote its quorum-state, and are {} now. Records can be lost unless all \
             nodes start with the same voters, and one is added or removed at a time",
            named(before),
            named(now)
        )
    })
}

fn named(voters: &[ReplicaId]) -> String {
    let voters: BTreeSet<ReplicaId> = voters.iter().copied().collect();
    voters.iter().map(ReplicaId::to_string).collect::<Vec<_>>().join(", ")
}

const ALONE: &str =
    "Neither the properties nor the log directory name another node, so this one is the only voter of a static quorum";

const OBSERVES: &str = "The log directory names no voters, so this node is an observer, and asks its bootstrap servers for the \
    leader. The first voters of a new quorum need `storage format` with --standalone or --initial-controllers";

const LIST_IS_GONE: &str = "This node was a voter of a static quorum, and neither its properties nor its log name the voters. It \
    does not campaign: put controller.quorum.voters back until `features upgrade` has made the quorum dynamic";

/// The source that the log lines name.
const SOURCE: &str = "RaftManager";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_voters_than_before_are_named() {
        let ids = |ids: &[u32]| ids.iter().copied().map(ReplicaId).collect::<Vec<_>>();
        let told = other_voters(&ids(&[1, 2, 3]), &ids(&[1])).expect("a warning");
        assert!(told.starts_with("The voters were 1, 2, 3 when this node"), "{told}");
        assert_eq!(other_voters(&ids(&[3, 1, 2]), &ids(&[1, 2, 3])), None);
        assert_eq!(other_voters(&[], &ids(&[1])), None, "a new voter's file names none");
        assert_eq!(changes(&ids(&[1, 2, 3]), &ids(&[1, 2, 3, 4])), 1);
        assert_eq!(changes(&ids(&[1, 2, 3]), &ids(&[1, 2, 4])), 2, "one is removed, and another one added");
    }
}
