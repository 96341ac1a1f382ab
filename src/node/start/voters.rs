//! Compares the voters in a directory with the configured ones, at the start of a node.

use std::collections::BTreeSet;
use std::path::Path;

use crate::ids::{Epoch, ReplicaId, ReplicaKey};
use crate::log::{FileName, FileRange, QuorumState, Recovered};
use crate::node::settings::VoterSource;
use crate::node::start::{Line, Machine, Refusal, Severity, StartSettings};
use crate::plant::Plant;
use crate::raft::{self, Voter, VoterSet, voters_found};

/// Makes a node that is its own only bootstrap server the only voter of a static quorum, if its directory has been that before.
///
/// An empty directory begins no quorum: (1) the first voter is its own bootstrap server, as in Kafka's sample properties; (2) two
/// voters are added; (3) its disk is replaced; (4) it would lead a second quorum. The script `an_emptied_first_voter_observes` replays it.
pub(crate) fn keep_only_voter(settings: &mut StartSettings, files: &[(FileName, u64)], machine: &mut impl Machine) {
    if settings.source != VoterSource::Itself {
        return;
    }
    let config = &mut settings.config.raft;
    let text = machine.read(FileRange { file: FileName::QuorumState, at: 0, length: u64::MAX }).unwrap_or_default();
    let has_records = files.iter().any(|(file, length)| matches!(file, FileName::Segment(_)) && *length > 0);
    let was_only_voter = match QuorumState::parse(&text) {
        Ok(state) if state.epoch == Epoch::ZERO => config.plants.contains(Plant::EmptyDirectoryBeginsQuorum),
        Ok(state) => state.voters == [config.id],
        // The log decides: if it names voters, these count.
        Err(_) => has_records,
    };
    if was_only_voter {
        config.voters =
            VoterSet::new(vec![Voter { key: ReplicaKey::of(config.id), endpoints: config.listeners.clone() }]);
        config.bootstrap.clear();
        settings.source = VoterSource::Alone;
    }
}

/// Refuses a static list that has changed too much. If the files name the voters, a node is not its own static list, and
/// bootstrap servers count beside a list.
pub(super) fn check(settings: &mut StartSettings, recovered: &Recovered, lines: &mut Vec<Line>) -> Result<(), Refusal> {
    let config = &mut settings.config.raft;
    if voters_found(config, recovered).kraft_version() > 0 {
        if settings.source == VoterSource::Alone {
            config.voters = VoterSet::default();
        }
        return Ok(());
    }
    if settings.source == VoterSource::List {
        config.bootstrap.clear();
    }
    let before = recovered.quorum.as_ref().map_or(&[][..], |file| &file.voters);
    let now: Vec<ReplicaId> = config.voters.iter().map(|voter| voter.key.id).collect();
    // An observer elects no leader, so it may start after any number of changes.
    if now.contains(&config.id) && changes(before, &now) > 1 {
        let file = Path::new(&settings.root).join(FileName::QuorumState.to_string());
        let (found, configured) = (named(before), named(&now));
        return Err(Refusal::OtherVoters { found, configured, file, is_alone: now.len() == 1 });
    }
    lines.extend(other_voters(before, &now).map(|what| Severity::Warn.line(SOURCE, what)));
    lines.extend(match settings.source {
        VoterSource::Alone => Some(Severity::Info.line(SOURCE, ALONE)),
        VoterSource::Log | VoterSource::Itself if before.contains(&config.id) => {
            Some(Severity::Warn.line(SOURCE, LIST_IS_GONE))
        }
        VoterSource::Itself => Some(Severity::Warn.line(SOURCE, WAITS_FOR_LEADER)),
        VoterSource::Log if settings.voters.can_vote => Some(Severity::Info.line(SOURCE, OBSERVES)),
        VoterSource::Log | VoterSource::List => None,
    });
    Ok(())
}

/// Whether the voters have this node under a name that has no address, such as that of a former container.
pub(super) fn is_recorded_host_gone(config: &raft::Config, recovered: &Recovered, machine: &impl Machine) -> bool {
    let voters = voters_found(config, recovered);
    let recorded = voters.last().endpoint(config.id).filter(|_| voters.kraft_version() > 0);
    recorded.is_some_and(|endpoint| !machine.resolves(endpoint))
}

/// How many voters were added or removed since the last start. After one change, each majority of the new voters shares a node with
/// each majority of the old ones. After more, the new voters may elect a leader that lacks acknowledged records. (Kafka 4.3.1 has
/// no such check.)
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

const WAITS_FOR_LEADER: &str = "The log directory names no voters, and this node is its own only bootstrap server, so it waits until a \
    leader calls it. To join a quorum, list its controllers in controller.quorum.bootstrap.servers. To begin a new quorum, stop the \
    node, empty its log directory, and run `storage format --standalone`";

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
