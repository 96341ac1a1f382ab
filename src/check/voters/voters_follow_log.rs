//! A node's voters and its `kraft.version` are those of the last records in its log, committed or not (R18).
//!
//! After every step, the keys in the node's view equal the judge's own reading of its log, its snapshot and its bootstrap
//! checkpoint. Another core is compared only at the end of a step, when it reports its version. A node with other voters counts other majorities, so that two leaders can commit.
//!
//! Source: KIP-853; Raft thesis 4.1.

use crate::check::kinds::voters::{Kind, nodes};
use crate::check::{BuiltIn, Description, Detailed, Evidence, ExercisedBy, Interests, ObservedEvent, Report, Seen};
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub(crate) struct VotersFollowLog {
    changes: u64,
}

impl BuiltIn for VotersFollowLog {
    const DESCRIPTION: Description = Description {
        name: "voters_follow_log",
        statement: "A node's voters and kraft.version are those of the last records in its log, committed or not (KIP-853).",
        needs: &[Evidence::LOG, Evidence::MEMBERS, Evidence::LOG_END],
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::VOTERS | Interests::CURSORS | Interests::HIGH_WATERMARK | Interests::SNAPSHOT | Interests::REPORTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node).filter(|mirror| mirror.voters.are_read()) else { return Ok(()) };
        if let Some(Report::Members(told)) = seen.report() {
            self.changes += 1;
            let owed = mirror.majorities();
            let set = |sets: &[VoterSet], index: usize| sets.get(index).map(nodes).unwrap_or_default();
            let Some(index) = (0..2).find(|&index| set(told, index) != set(owed, index)) else { return Ok(()) };
            let voters_offset = mirror.voters.records().last().map(|record| record.offset);
            let (own_nodes, voter_nodes) = (set(told, index), set(owed, index));
            let kind = match index {
                0 => Kind::VotersDiffer { own_nodes, voter_nodes, voters_offset },
                _ => Kind::OutgoingDiffer { own_nodes, voter_nodes, voters_offset },
            };
            return self.violated(seen, kind);
        }
        let level = if let Some(&Report::KraftVersion(level)) = seen.report() { Some(level) } else { None };
        self.changes += u64::from(seen.kinds.overlap(Interests::VOTERS) && mirror.kraft_version() > 0);
        if let ObservedEvent::Stepped { view } | ObservedEvent::Started { view, .. } = seen.observation.what
            && (level.is_some() || !seen.is_foreign())
            && !view.voters.keys().eq(mirror.voters().keys())
        {
            let voters_offset = mirror.voters.records().last().map(|record| record.offset);
            let (own_nodes, voter_nodes) = (nodes(view.voters), nodes(mirror.voters()));
            return self.violated(seen, Kind::VotersDiffer { own_nodes, voter_nodes, voters_offset });
        }
        let Some(level) = level.filter(|level| *level != mirror.kraft_version()) else { return Ok(()) };
        let [own_version, log_version] = [level, mirror.kraft_version()].map(|it| it.unsigned_abs().into());
        self.violated(seen, Kind::VersionDiffers { own_version, log_version })
    }

    fn exercised(&self) -> u64 {
        self.changes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_truncation_brings_back_the_earlier_voters() {
        let mut stage = Stage::dynamic(VotersFollowLog::default());
        stage.shows_voters(&[0, 1]);
        assert_eq!(stage.writes_voters(1, 3, &[0, 1]), Ok(()));
        assert!(stage.report(1, Report::KraftVersion(0)).is_err());
        stage.node(1).truncate(1);
        assert!(stage.step(1).unwrap_err().message.contains("has the voters [0, 1], but its log has [0, 1, 2]"));
    }
}
