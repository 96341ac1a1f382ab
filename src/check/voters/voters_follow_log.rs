//! A node's voters and its `kraft.version` are those of the last records in its log, committed or not (R18).
//!
//! After every step, the keys in the node's view equal the judge's own reading of its log, its snapshot and its bootstrap
//! checkpoint. Another core is compared only at the end of a step, when it reports its version. A node with other voters counts other majorities, so that two leaders can commit.
//!
//! A core that uses a set only when it has applied its record may promise to campaign only when it has applied all committed ones.
//!
//! Source: KIP-853; Raft thesis 4.1.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::{Kind, nodes};
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Mirror, Violation};
use crate::raft::view::RoleKind;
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
        Interests::VOTERS
            | Interests::ELECTION
            | Interests::CURSORS
            | Interests::HIGH_WATERMARK
            | Interests::KRAFT_VERSION
            | Interests::TOLD_VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node).filter(|mirror| mirror.voters.are_read()) else { return Ok(()) };
        let found = match seen.observation.what {
            ObservedEvent::Stepped { view } | ObservedEvent::Started { view, .. } => {
                self.changes += u64::from(seen.kinds.overlap(Interests::VOTERS) && mirror.kraft_version() > 0);
                if seen.allows(Allowance::VotersToldLate) {
                    early_campaign(mirror)
                } else {
                    other_voters(mirror, view.voters)
                }
            }
            ObservedEvent::KraftVersion(level) => other_version(mirror, level),
            ObservedEvent::ToldVoters { voters, kraft_version } => {
                other_voters(mirror, voters).or_else(|| other_version(mirror, kraft_version))
            }
            ObservedEvent::ToldMembers(told) => {
                self.changes += 1;
                other_members(mirror, told)
            }
            _ => None,
        };
        found.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.changes
    }
}

fn other_voters(mirror: &Mirror, own: &VoterSet) -> Option<Kind> {
    (!own.keys().eq(mirror.voters().keys())).then(|| Kind::VotersDiffer {
        own_nodes: nodes(own),
        voter_nodes: nodes(mirror.voters()),
        voters_offset: mirror.voters.records().last().map(|record| record.offset),
    })
}

fn early_campaign(mirror: &Mirror) -> Option<Kind> {
    let state = mirror.state.filter(|state| state.role == RoleKind::Candidate)?;
    let voters_offset = mirror.voters.queued().get(mirror.voters.records().len())?.offset;
    (mirror.promises.applies_before_campaign && Some(voters_offset) < state.high_watermark)
        .then_some(Kind::CampaignsBeforeApplying { epoch: state.epoch, voters_offset })
}

fn other_version(mirror: &Mirror, level: i16) -> Option<Kind> {
    let [own_version, log_version] = [level, mirror.kraft_version()].map(|it| it.unsigned_abs().into());
    (level != mirror.kraft_version()).then_some(Kind::VersionDiffers { own_version, log_version })
}

fn other_members(mirror: &Mirror, told: &[VoterSet]) -> Option<Kind> {
    // A node that joins knows no voters until it gets them from a leader.
    let is_new = mirror.voters.records().is_empty() && (!mirror.is_listed() || mirror.log.last().is_none());
    if is_new && told.iter().all(VoterSet::is_empty) {
        return None;
    }
    let owed = mirror.majorities();
    let set = |sets: &[VoterSet], index: usize| sets.get(index).map(nodes).unwrap_or_default();
    let index = (0..2).find(|&index| set(told, index) != set(owed, index))?;
    let voters_offset = mirror.voters.records().last().map(|record| record.offset);
    let (own_nodes, voter_nodes) = (set(told, index), set(owed, index));
    Some(match index {
        0 => Kind::VotersDiffer { own_nodes, voter_nodes, voters_offset },
        _ => Kind::OutgoingDiffer { own_nodes, voter_nodes, voters_offset },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, keyed_set};

    #[test]
    fn a_truncation_brings_back_the_earlier_voters() {
        let mut stage = Stage::dynamic(VotersFollowLog::default());
        stage.shows_voters(&[0, 1]);
        assert_eq!(stage.writes_voters(1, 3, &[0, 1]), Ok(()));
        assert!(stage.see(1, ObservedEvent::KraftVersion(0)).is_err());
        stage.node(1).truncate(1);
        assert!(stage.step(1).unwrap_err().message.contains("has the voters [0, 1], but its log has [0, 1, 2]"));
    }

    #[test]
    fn a_node_may_show_no_voters_only_before_its_first_record_of_them() {
        let (mut stage, none) = (Stage::dynamic(VotersFollowLog::default()), [VoterSet::default()]);
        stage.see(1, ObservedEvent::ToldMembers(&none)).unwrap();
        stage.shows_voters(&[0, 1]);
        stage.writes_voters(1, 3, &[0, 1]).unwrap();
        assert!(stage.see(1, ObservedEvent::ToldMembers(&none)).is_err());
    }

    #[test]
    fn another_core_has_the_voters_of_its_log_at_the_end_of_the_step() {
        let stage = || Stage::dynamic(VotersFollowLog::default());
        Allowance::VotersToldLate.still_reports("voters_differ_from_log", stage, |stage, variant| {
            stage.writes_voters(1, 3, &[0, 1])?;
            let voters = &keyed_set(variant.pick(&[0, 1][..], &[0, 1, 2]));
            stage.see(1, ObservedEvent::ToldVoters { voters, kraft_version: 1 })
        });
    }
}
