//! A voter grants a pre-vote only to a node whose log is not behind its own.
//!
//! A node that wins a pre-vote begins a new epoch. If it cannot win the election, too, it has only deposed a leader, or delayed a
//! better candidate.
//!
//! The voter's log is that of its files. A truncation may still wait for the disk, so a voter is not judged while its files are
//! longer than the log in its memory.
//!
//! Source: KIP-996.

use crate::check::kinds::{Kind, Reports};
use crate::check::{Detailed, Interests, Observation, ObservedEvent, Property, Seen};
use crate::raft::message::{Request, ResponseBody};

/// See the module.
#[derive(Debug, Default)]
pub struct PreVotesCompareLogs {
    granted: u64,
}

impl Property<Detailed> for PreVotesCompareLogs {
    fn name(&self) -> &'static str {
        "pre_votes_compare_logs"
    }

    fn statement(&self) -> &'static str {
        "A voter grants a pre-vote only to a node whose log is not behind its own (KIP-996)."
    }

    fn interests(&self) -> Interests {
        Interests::ELECTION_MESSAGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        let Observation { node, disks, what, .. } = *seen.observation;
        let ObservedEvent::Answered { request: Request::Vote(asked), response } = what else { return Ok(()) };
        let is_granted = asked.pre_vote && response.body == (ResponseBody::Vote { granted: true });
        let (true, Some(candidate), Some(disk), Some(state)) =
            (is_granted, asked.candidate, disks.of(node), seen.state())
        else {
            return Ok(());
        };
        self.granted += 1;
        let own = disk.log.last().map(|mark| (mark.epoch, mark.end)).unwrap_or_default();
        let theirs = (asked.last_epoch.unwrap_or_default(), asked.last_offset.unwrap_or_default());
        if theirs >= own || state.log_end < own.1 {
            return Ok(());
        }
        let (end_offsets, last_epochs) = ([theirs.1, own.1], [theirs.0, own.0]);
        self.violated(
            seen,
            Kind::PreVoteForShorterLog { epoch: asked.epoch, candidate_node: candidate.id, end_offsets, last_epochs },
        )
    }

    fn exercised(&self) -> u64 {
        self.granted
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, mark, vote};
    use crate::raft::message::VoteRequest;

    #[test]
    fn a_pre_vote_for_a_log_that_is_behind() {
        let mut stage = Stage::of(PreVotesCompareLogs::default(), 3);
        stage.node(1).persist(4, None, None).write(&[mark(0, 3, 2)]).sync();
        stage.step(1).unwrap();
        let mut grant = |log| {
            let Request::Vote(asked) = vote(2, 4, log) else { unreachable!("a vote") };
            let asked = Request::Vote(VoteRequest { pre_vote: true, ..asked });
            stage.answer(1, &asked, &answer(4, None, ResponseBody::Vote { granted: true }))
        };
        grant((3, 2)).unwrap();
        grant((1, 3)).unwrap();
        assert!(
            grant((9, 1)).unwrap_err().message.contains("up to 9 in epoch 1, is behind its own, up to 3 in epoch 2")
        );
    }
}
