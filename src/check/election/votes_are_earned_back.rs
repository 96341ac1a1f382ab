//! R11: a voter that has lost records or votes earns its vote back before it uses it.
//!
//! A voter v loses its disk, or a part of it. When v next votes, for another node or for itself, two things must hold:
//! - *Records*: v's durable log again holds every batch that was durable there before the loss and that is committed by
//!   now. Otherwise a majority may elect a leader that lacks a committed record.
//! - *Votes*, if `quorum-state` was lost: there was a leader in a later epoch than the last one in which v had
//!   supported another node. Otherwise v may vote twice in that epoch, or its leader still counts acknowledgements of
//!   lost records.
//!
//! So the marker that v reads at a start names at least the last epoch in which v had supported another node. A voter without
//! a quorum-state recovers above the highest epoch that the other voters have answered. And only a voter that has lost something
//! reports that it withholds its vote.
//!
//! The property fails before a committed record is lost. The loss itself takes an election at the right moment, which
//! most seeds never reach.
//!
//! Source: Raft §5.4.1 assumes that servers vote with their whole log. KIP-853 says that static voters do not survive
//! the loss of a disk.

use std::collections::BTreeSet;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::step::Outbound;
use crate::check::{BuiltIn, Damage, Description, Evidence, Interests, MarkLog, Violation, of_node};
use crate::ids::{Epoch, ReplicaKey};
use crate::log::Recovered;
use crate::raft::message::{ErrorCode, Request, ResponseBody};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct VotesAreEarnedBack {
    /// By dense number.
    nodes: Vec<Voter>,
    /// Epochs that had a leader.
    led: BTreeSet<Epoch>,
    judged: u64,
}

/// The history of a node's disk, as far as the property needs it.
#[derive(Debug, Default)]
struct Voter {
    /// The last epoch in which its quorum-state named another node, as leader or by its vote.
    supported: Epoch,
    key: Option<ReplicaKey>,
    /// The disk's content before a loss, until the node votes again.
    lost: Option<Lost>,
    /// While its process has no quorum-state: the connections of its unanswered questions, and the highest epoch in an answer.
    inquiry: (Vec<u64>, Epoch),
}

#[derive(Debug)]
struct Lost {
    log: MarkLog,
    /// `Voter::supported` at the time of the loss, if the quorum-state was lost, too.
    supported: Option<Epoch>,
    /// `Voter::supported` at the time of the first loss.
    marker_least: Epoch,
}

impl VotesAreEarnedBack {
    fn voter(&mut self, node: usize) -> &mut Voter {
        of_node(&mut self.nodes, node)
    }

    fn on_look(&mut self, seen: &Seen<'_>) {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return };
        let Some(state) = mirror.state else { return };
        if state.role == RoleKind::Leader {
            self.led.insert(state.epoch);
        }
        // A new key has promised nothing. A static voter has, by its id.
        let voter = self.voter(node);
        if voter.key.replace(state.key) != Some(state.key) && !mirror.is_listed() {
            (voter.lost, voter.supported) = (None, Epoch::ZERO);
        }
        let (election, vote) = (mirror.election, mirror.election.vote.map(|vote| vote.id));
        if [election.leader, vote].into_iter().flatten().any(|named| named != state.key.id) {
            let voter = self.voter(node);
            voter.supported = voter.supported.max(election.epoch);
        }
    }

    fn on_down(&mut self, seen: &Seen<'_>) {
        let node = seen.observation.node;
        let Some(disk) = seen.observation.disks.of(node) else { return };
        let Some(mirror) = seen.ledger.node(node) else { return };
        let voter = self.voter(node);
        if !matches!(disk.damage, Damage::Wiped | Damage::Rotten) {
            return;
        }
        let supported = disk.quorum.is_none().then_some(voter.supported);
        let log = mirror.lost_log();
        match &mut voter.lost {
            // A second loss before the next vote: the voter must make up for both.
            Some(lost) => {
                lost.supported = lost.supported.max(supported);
                if log.len() > lost.log.len() {
                    lost.log = log.clone();
                }
            }
            None => voter.lost = Some(Lost { log: log.clone(), supported, marker_least: voter.supported }),
        }
    }

    /// A voter without a quorum-state asks the other voters, and then raises its marker.
    fn on_start(&mut self, seen: &Seen<'_>, recovered: &Recovered) -> Result<(), Violation> {
        self.voter(seen.observation.node).inquiry = Default::default();
        let least = self.voter(seen.observation.node).lost.as_ref().map(|lost| lost.marker_least);
        match (recovered.recovering.filter(|_| recovered.quorum.is_some()), least) {
            (Some(marker_epoch), Some(lost_epoch)) if marker_epoch < lost_epoch => {
                self.violated(seen, Kind::MarkerTooLow { marker_epoch, lost_epoch })
            }
            _ => Ok(()),
        }
    }

    fn on_inquiry(&mut self, node: usize, connection: u64, what: Outbound<'_>) {
        let (asked_on, highest) = &mut self.voter(node).inquiry;
        let was_asked = asked_on.extract_if(.., |on| *on == connection).count() > 0;
        let (error, epoch) = match what {
            Outbound::Sent { .. } | Outbound::SentFetchSnapshot { .. } => return asked_on.push(connection),
            Outbound::Received { response } => (response.error, response.epoch),
            Outbound::ReceivedFetchSnapshot { response } => (response.fetch_error(), response.epoch),
            Outbound::Opened { .. } | Outbound::Closed => return,
        };
        if was_asked && matches!(error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch) {
            *highest = epoch.max(*highest);
        }
    }

    fn on_note(&mut self, seen: &Seen<'_>, note: &Note) -> Result<(), Violation> {
        let marker_epoch = match *note {
            Note::Recovering { above } => above,
            Note::NewVoter => Epoch::ZERO,
            Note::VoteWithheld { .. } if seen.state().is_some_and(|state| !state.withholds_vote) => {
                return self.violated(seen, Kind::WithholdingInvented {});
            }
            _ => return Ok(()),
        };
        let (_, answered_epoch) = self.voter(seen.observation.node).inquiry;
        if marker_epoch < answered_epoch {
            self.violated(seen, Kind::AnsweredEpochIgnored { marker_epoch, answered_epoch })
        } else {
            Ok(())
        }
    }

    fn on_vote(&mut self, seen: &Seen<'_>, epoch: Epoch) -> Result<(), Violation> {
        let node = seen.observation.node;
        self.judged += 1;
        let Some(lost) = self.voter(node).lost.take() else { return Ok(()) };
        let Some(disk) = seen.observation.disks.of(node) else { return Ok(()) };
        if let Some(supported) = lost.supported.filter(|supported| *supported > Epoch::ZERO)
            && !self.led.iter().any(|&led| supported < led && led < epoch)
        {
            return self.violated(seen, Kind::VotesLost { epoch, lost_epoch: supported });
        }
        let committed = seen.ledger.committed();
        let is_owed = |index: usize| lost.log.get(index).is_some_and(|mark| Some(mark) == committed.get(index));
        let missing = (0..lost.log.len())
            .take_while(|&index| is_owed(index))
            .filter(|&index| index >= disk.durable || disk.log.get(index) != committed.get(index))
            .map(|index| committed[index])
            .find(|mark| disk.durable_at(mark.base).as_ref() != Some(mark));
        let Some(mark) = missing else { return Ok(()) };
        self.violated(seen, Kind::RecordsLost { offset: mark.base, record_epoch: mark.epoch })
    }
}

impl BuiltIn for VotesAreEarnedBack {
    const DESCRIPTION: Description = Description {
        name: "votes_are_earned_back",
        statement: "A voter that has lost records or its vote does not vote before it has its committed records \
                    again, under a later leader (Raft 5.4.1).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some(
            "it is a rule of kraftbed's own node; Raft and KIP-595 assume that a voter never loses its disk",
        ),
        not_for_libraries: Some("Raft assumes that a voter never loses its durable files"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DOWN
            | Interests::ELECTION_MESSAGE
            | Interests::ELECTION
            | Interests::QUORUM_STATE
            | Interests::NOTED
            | Interests::OUTBOUND
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Down { .. } => self.on_down(seen),
            ObservedEvent::Stepped { .. } => self.on_look(seen),
            ObservedEvent::Started { recovered, .. } => {
                self.on_look(seen);
                return self.on_start(seen, recovered);
            }
            ObservedEvent::Noted(note) => return self.on_note(seen, note),
            ObservedEvent::Outbound { connection, what }
                if seen.state().is_some_and(|state| state.withholds_vote && state.epoch == Epoch::ZERO) =>
            {
                self.on_inquiry(seen.observation.node, connection, what);
            }
            ObservedEvent::Asked { request: Request::Vote(vote) } if !vote.pre_vote => {
                return self.on_vote(seen, vote.epoch);
            }
            ObservedEvent::Answered { request: Request::Vote(vote), response }
                if !vote.pre_vote && response.body == (ResponseBody::Vote { granted: true }) =>
            {
                return self.on_vote(seen, vote.epoch);
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, fetch, mark, vote};
    use crate::raft::message::Response;

    const GRANTED: ResponseBody = ResponseBody::Vote { granted: true };

    /// Node 1 holds two committed batches and loses its disk.
    fn emptied() -> Stage {
        let mut stage = Stage::of(VotesAreEarnedBack::default(), 3);
        for node in 0..2 {
            stage.node(node).write(&[mark(0, 1, 1), mark(1, 4, 1)]).sync();
            stage.step(node).unwrap();
        }
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
        stage.node(1).wipe();
        stage.down(1).unwrap();
        stage
    }

    fn grants(stage: &mut Stage) -> Result<(), Violation> {
        stage.answer(1, &vote(2, 2, (0, 0)), &answer(2, None, GRANTED))
    }

    #[test]
    fn a_voter_that_has_its_records_back_votes() {
        let mut stage = emptied();
        stage.start(1).unwrap();
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 4, 1)]).sync();
        grants(&mut stage).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn a_marker_names_the_last_epoch_before_the_loss() {
        let starts = |marker| {
            let mut stage = Stage::of(VotesAreEarnedBack::default(), 3);
            stage.node(1).persist(4, Some(0), None);
            stage.follows(1, 0, 4).unwrap();
            stage.node(1).damage = Damage::Rotten;
            stage.down(1).unwrap();
            let recovered = Recovered { recovering: Some(Epoch(marker)), ..stage.node(1).recovered() };
            stage.start_with(1, &recovered)
        };
        starts(4).unwrap();
        assert!(starts(3).unwrap_err().message.contains("took part in epoch 4 before its loss"));
    }

    #[test]
    fn an_emptied_voter_recovers_above_every_epoch_that_it_has_heard() {
        let recovers = |above| {
            let mut stage = emptied();
            stage.node(1).is_recovering = true;
            stage.start(1).unwrap();
            for (connection, epoch) in [(0, 5), (2, 3)] {
                let sent = Outbound::Sent { request: &fetch(1, 0), version: 17, pause: Default::default() };
                let response = &Response { error: ErrorCode::FencedLeaderEpoch, ..answer(epoch, None, GRANTED) };
                for what in [sent, Outbound::Received { response }] {
                    stage.see(1, ObservedEvent::Outbound { connection, what }).unwrap();
                }
            }
            stage.note(1, Note::Recovering { above: Epoch(above) })
        };
        recovers(5).unwrap();
        assert!(recovers(3).unwrap_err().message.ends_with("a voter has answered 5"));
    }

    #[test]
    fn a_healthy_voter_does_not_report_that_it_withholds_its_vote() {
        let reports = |is_recovering| {
            let mut stage = Stage::of(VotesAreEarnedBack::default(), 3);
            stage.node(1).is_recovering = is_recovering;
            stage.step(1).unwrap();
            stage.note(1, Note::VoteWithheld { above: None, silent: Vec::new() })
        };
        reports(true).unwrap();
        assert!(reports(false).is_err());
    }

    #[test]
    fn an_emptied_voter_does_not_vote() {
        let mut stage = emptied();
        stage.start(1).unwrap();
        let violation = grants(&mut stage).unwrap_err();
        let expected = "node 1 votes again without offset 0 of epoch 1, which is committed and was durable there";
        assert_eq!(violation.message, expected);
    }

    #[test]
    fn a_second_loss_before_the_next_vote_counts() {
        let mut stage = emptied();
        stage.start(1).unwrap();
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 4, 1), mark(4, 6, 1)]).sync();
        stage.step(1).unwrap();
        stage.node(0).write(&[mark(4, 6, 1)]).sync().high_watermark(6);
        stage.step(0).unwrap();
        stage.node(1).wipe();
        stage.down(1).unwrap();
        stage.start(1).unwrap();
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 4, 1)]).sync();
        assert!(grants(&mut stage).unwrap_err().message.contains("without offset 4"));
    }
}
