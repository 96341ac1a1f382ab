//! A leader adds or removes one voter at a time (R19).
//!
//! For every voter record, when its leader writes it: in the first batch of an epoch it has the keys that were in force before.
//! Otherwise a record of that epoch is committed, the previous voter record is committed, and at most one key is added or removed.
//! `kraft.version` never falls.
//!
//! Another core may make a joint change instead: a record has two sets, and shares one with the record before it and one with the next. A
//! change that is joint, or that counts only when it is applied, need not wait for a commit in the leader's epoch.
//!
//! Source: Raft thesis 4.1, with Ongaro's correction of 2015; KIP-853.

use std::sync::Arc;

use crate::check::allowances::Allowance;
use crate::check::event::Seen;
use crate::check::kinds::voters::{Kind, nodes};
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Mirror, Violation, WrittenVoters};
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub(crate) struct VotersChangeOneByOne {
    /// The records that were judged, by their index among all written ones.
    judged: Vec<bool>,
}

impl BuiltIn for VotersChangeOneByOne {
    const DESCRIPTION: Description = Description {
        name: "voters_change_one_by_one",
        statement: "A leader adds or removes one voter at a time, after it has committed the last change and a record of its \
                    epoch (Raft thesis 4.1).",
        needs: &[Evidence::LOG, Evidence::MEMBERS, Evidence::LOG_END, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        let all = seen.ledger.voter_records();
        self.judged.resize(all.len(), false);
        for (index, record) in all.iter().enumerate() {
            if !self.judged[index] && written(mirror).contains(record) {
                self.judged[index] = true;
                judge(seen, mirror, record).or_else(|kind| self.violated(seen, kind))?;
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged.len() as u64
    }
}

/// A record is judged when it comes into force. If that is only after its commit, it is judged when it is written.
fn written(writer: &Mirror) -> &[Arc<WrittenVoters>] {
    if writer.voters.applied.is_some() { writer.voters.queued() } else { writer.voters.records() }
}

/// Whether a record has [`Allowance::RepeatedVoters`].
fn is_repetition(seen: &Seen<'_>, writer: &Mirror, record: &WrittenVoters) -> bool {
    let previous = written(writer).iter().rfind(|earlier| earlier.offset < record.offset);
    let before = previous.map_or(std::slice::from_ref(writer.voters.before(|_| false)), |it| it.majorities());
    seen.allows(Allowance::RepeatedVoters)
        && matches!((before, record.majorities()), ([old], [new]) if old.keys().eq(new.keys()))
}

fn judge(seen: &Seen<'_>, writer: &Mirror, record: &WrittenVoters) -> Result<(), Kind> {
    let WrittenVoters { offset: voters_offset, epoch, .. } = *record;
    let previous = written(writer).iter().rfind(|earlier| earlier.offset < voters_offset);
    let before = previous.map_or(writer.voters.before(|_| false), |previous| &previous.voters);
    let sets = [previous.map_or(std::slice::from_ref(before), |previous| previous.majorities()), record.majorities()];
    let is_joint = sets.iter().any(|sets| sets.len() > 1);
    let keeps_set = sets[0].iter().any(|old| sets[1].iter().any(|new| old.keys().eq(new.keys())));
    if is_joint && !keeps_set {
        let words =
            |sets: &[VoterSet]| Vec::from_iter(sets.iter().map(|set| format!("{:?}", nodes(set)))).join(" and ");
        return Err(Kind::JointJump { voters_offset, from_sets: words(sets[0]), to_sets: words(sets[1]) });
    }
    if !keeps_set && (record.begins_epoch || !record.voters.is_near(before)) {
        return Err(Kind::VotersJump { voters_offset, from_nodes: nodes(before), to_nodes: nodes(&record.voters) });
    }
    if previous.is_some_and(|previous| record.kraft_version < previous.kraft_version) {
        return Err(Kind::VersionFell { voters_offset });
    }
    if record.begins_epoch || is_repetition(seen, writer, record) {
        return Ok(());
    }
    let committed = seen.ledger.committed();
    let first = committed.get(committed.partition_point(|mark| mark.epoch < epoch));
    if first.is_none_or(|first| first.epoch != epoch) && !is_joint && writer.voters.applied.is_none() {
        return Err(Kind::ChangeBeforeOwnCommit { voters_offset, epoch });
    }
    let mut earlier = written(writer).iter().filter(|earlier| earlier.offset < voters_offset);
    let last_change = earlier.rfind(|earlier| !is_repetition(seen, writer, earlier));
    match last_change.filter(|change| !seen.ledger.is_committed(change)) {
        Some(previous) => Err(Kind::ChangeOverlaps { voters_offset, previous_offset: previous.offset, epoch }),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_change_waits_for_the_commit_of_the_last_one() {
        let mut stage = Stage::dynamic(VotersChangeOneByOne::default());
        assert_eq!(stage.writes_voters(0, 3, &[0, 1]), Ok(()));
        assert!(stage.writes_voters(0, 4, &[0]).unwrap_err().message.contains("at offset 3 is not committed"));
        let mut stage = Stage::dynamic(VotersChangeOneByOne::default());
        assert!(stage.writes_voters(0, 3, &[0]).unwrap_err().message.contains("from [0, 1, 2] to [0]"));
    }

    #[test]
    fn only_a_record_that_repeats_the_voters_need_not_wait() {
        let stage = || Stage::dynamic(VotersChangeOneByOne::default());
        Allowance::RepeatedVoters.still_reports("changes_overlap", stage, |stage, variant| {
            stage.writes_voters(0, 3, &[0, 1])?;
            stage.writes_voters(0, 4, variant.pick(&[0, 1][..], &[0]))
        });
    }

    #[test]
    fn a_change_waits_for_the_last_change_and_not_for_its_repetition() {
        let stage = || Stage::dynamic(VotersChangeOneByOne::default());
        Allowance::RepeatedVoters.still_reports("changes_overlap", stage, |stage, variant| {
            (3..5).try_for_each(|offset| stage.writes_voters(0, offset, variant.pick(&[0, 1, 2][..], &[0, 1])))?;
            stage.writes_voters(0, 5, variant.pick(&[0, 1][..], &[0]))
        });
    }
}
