//! No node that lacks a committed record could win an election among its own voters.
//!
//! After every commit and every change of a node's voters: for each node that may campaign and lacks the last committed batch, the
//! voters of its set whose durable logs are not ahead of its own are no majority. Keys that are dead, and nodes that must earn
//! their vote back, do not vote. The property fails long before such a node is elected, which most seeds never reach.
//!
//! Source: TLA+ `LeaderCompleteness`; Raft thesis 4.1.

use crate::check::allowances::Allowance;
use crate::check::event::Seen;
use crate::check::kinds::voters::{Kind, nodes};
use crate::check::{BatchMark, BuiltIn, Damage, Description, Evidence, ExercisedBy, Interests, Mirror, Violation};
use crate::ids::ReplicaKey;

#[derive(Debug, Default)]
pub(crate) struct ElectableNodesAreComplete {
    judged: u64,
}

impl BuiltIn for ElectableNodesAreComplete {
    const DESCRIPTION: Description = Description {
        name: "electable_nodes_are_complete",
        statement: "No node that lacks a committed record could win an election among the voters in its log (TLA+ \
                    LeaderCompleteness).",
        needs: &[Evidence::LOG, Evidence::MEMBERS, Evidence::LOG_END, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::COMMITTED | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ledger = seen.ledger;
        let (Some(last), Some(committed)) = (ledger.committed().last(), ledger.committed_voters()) else {
            return Ok(());
        };
        self.judged += 1;
        // Among the committed voters, `committed_is_durable_on_majority` has shown it.
        let others = ledger.nodes().iter().enumerate().filter(|(_, it)| !it.voters().keys().eq(committed.keys()));
        for (node, mirror) in others.filter(|(node, _)| !ledger.is_installing(*node)) {
            if let Some(granting_nodes) = majority_without(seen, mirror, last) {
                let (offset, epoch, voter_nodes) = (last.base, last.epoch, nodes(mirror.voters()));
                let kind =
                    Kind::IncompleteNodeElectable { candidate_node: node, offset, epoch, granting_nodes, voter_nodes };
                return self.violated(seen, kind);
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

/// The voters that would elect this node, if they are a majority and it lacks the batch.
fn majority_without(seen: &Seen<'_>, candidate: &Mirror, batch: &BatchMark) -> Option<Vec<usize>> {
    let state = candidate.state.filter(|state| !state.withholds_vote && candidate.may_campaign())?;
    let log = candidate.log.last().map(|mark| (mark.epoch, mark.end)).unwrap_or_default();
    // While writes wait for the disk, the voters are ahead of the files.
    if log.1 != state.log_end || candidate.holds(batch) {
        return None;
    }
    // A log that has replaced one of the same length comes with the old view, and is judged after its sync.
    if seen.allows(Allowance::EntriesBeforeView) && !candidate.removed.is_empty() {
        return None;
    }
    // A core that uses a set when it has applied it does so before it campaigns.
    let unapplied = candidate.voters.queued().get(candidate.voters.records().len());
    if unapplied.is_some_and(|record| record.offset < candidate.known_committed) {
        return None;
    }
    let grants = |voter: &ReplicaKey| {
        let node = voter.id.0 as usize;
        let Some((mirror, disk)) = seen.ledger.node(node).zip(seen.observation.disks.of(node)) else { return false };
        let last = disk.durable.checked_sub(1).map(|last| (disk.log[last].epoch, disk.log[last].end));
        let votes_by_id = || mirror.is_listed() || !seen.ledger.allows(node, Allowance::UnlistedVoter);
        let is_asked = if voter.directory.is_some() { mirror.key == Some(*voter) } else { votes_by_id() };
        is_asked && disk.damage == Damage::None && last.unwrap_or_default() <= log
    };
    let wins = candidate.majorities().iter().all(|voters| voters.keys().filter(grants).count() >= voters.majority());
    wins.then(|| candidate.voters().keys().filter(grants).map(|key| key.id.0 as usize).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    #[test]
    fn two_removals_at_once_leave_a_majority_behind() {
        for (voters, is_safe) in [(&[0, 1][..], true), (&[0], false)] {
            let mut stage = Stage::dynamic(ElectableNodesAreComplete::default());
            stage.writes_voters(0, 3, voters).unwrap();
            if is_safe {
                stage.writes_voters(1, 3, voters).unwrap();
            }
            stage.node(0).high_watermark(4);
            match is_safe {
                true => stage.step(0).unwrap(),
                false => assert!(stage.step(0).unwrap_err().message.contains("[1, 2] of its voters")),
            }
        }
    }

    #[test]
    fn entries_that_replace_others_are_judged_after_the_next_change_of_the_log() {
        let stage = || Stage::dynamic(ElectableNodesAreComplete::default());
        Allowance::EntriesBeforeView.still_reports("incomplete_node_electable", stage, |stage, variant| {
            stage.down(2)?;
            stage.node(1).write(&[mark(3, 4, 1)]);
            stage.step(1)?;
            stage.node(0).write(&[mark(3, 6, 2)]);
            stage.writes_voters(0, 6, &[0])?;
            stage.node(0).high_watermark(7);
            stage.step(0)?;
            stage.node(1).truncate(1);
            (3..variant.pick(4, 5)).try_for_each(|offset| stage.writes_voters(1, offset, &[1]))
        });
    }

    #[test]
    fn a_node_votes_by_its_id_only_if_its_own_list_names_it() {
        let stage = || Stage::of(ElectableNodesAreComplete::default(), 3);
        Allowance::UnlistedVoter.still_reports("incomplete_node_electable", stage, |stage, variant| {
            let (listed, unlisted) = [1, 2].split_at(variant.pick(1, 2));
            listed.iter().try_for_each(|&node| stage.step(node))?;
            stage.shows_voters(&[0]);
            unlisted.iter().try_for_each(|&node| stage.step(node))?;
            stage.node(0).high_watermark(1);
            stage.writes_voters(0, 0, &[0])
        });
    }
}
