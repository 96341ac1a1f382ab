//! No message claims a state that a power loss at the same moment could undo.
//!
//! For every frame that leaves a node, with `disk` as the part of its disk that survives every power loss:
//! - a Fetch from offset o with last epoch e: the durable log reaches o, and the batch that ends there is of epoch e;
//! - a Vote request: the durable quorum-state has that epoch, with a vote for the sender, and the durable log is what the
//!   request claims (a pre-vote: only that its epoch is durable);
//! - a granted vote: the durable quorum-state holds exactly that vote, or a later epoch; and the candidate's log was at
//!   least as long as what the voter had on disk when it voted (Raft's election restriction). The same vote may be granted
//!   again later, when the voter has more, or when the epoch's winner has cut the candidate's log;
//! - an acknowledgement of a core whose leader sends the entries: the durable log reaches that offset, and equals the leader's there;
//! - a message that names an epoch: that epoch, or a later one, is durable; if it names the leader: that leader is durable.
//!
//! Kafka's core makes a request before the connection is ready, and Raft permits late messages. So a Fetch may also claim a log that
//! the sender had durably in the same epoch and has cut or replaced since, if it said so then. If the sender is in a later
//! epoch by now, the log end in its Fetch or Vote request is not judged: it ignores the answer. Nor is that of a Vote request if the
//! sender follows another leader of that epoch.
//!
//! Another core may name an epoch as its last one that it has won and written no record of ([`Allowance::EmptyEpoch`]).
//!
//! Source: rules R2, R5 and R12 of [`crate::raft`]. Where Kafka is synchronous, this is what an
//! asynchronous core breaks first.

use std::collections::BTreeMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::storage::Kind;
use crate::check::storage::claimed_log::{Undurable, log_is_durable};
use crate::check::{BuiltIn, Description, DiskView, Evidence, Interests, Mirror, State, Violation, of_node};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::message::{FetchRequest, Request, Response, ResponseBody, VoteRequest};
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct SaidOnlyDurable {
    judged: u64,
    /// By node.
    votes: Vec<Option<Vote>>,
    /// By node.
    fetched: Vec<Fetched>,
    /// By node: the last epoch in which it has used [`Allowance::RequestBeforeSync`], until it wins that epoch.
    asked_early: Vec<Option<Epoch>>,
    /// The epoch of each candidate's last Vote request, and the log that the request has claimed.
    candidacies: BTreeMap<ReplicaId, (Epoch, (Epoch, Offset))>,
    /// The last epoch in which each node has followed a leader.
    followed: BTreeMap<ReplicaId, Epoch>,
}

/// The last vote of a node.
#[derive(Clone, Copy, Debug)]
struct Vote {
    epoch: Epoch,
    candidate: ReplicaId,
    /// The last epoch and the end of the voter's log at that time.
    log: (Epoch, Offset),
    /// The same for the candidate, by its last request before the vote.
    candidate_log: Option<(Epoch, Offset)>,
}

/// The claim of a Fetch: the sender's epoch, and the end and the last epoch of its log.
type Claim = (Epoch, Option<Offset>, Option<Epoch>);

/// The true claims of a node's fetches.
#[derive(Clone, Debug, Default)]
struct Fetched {
    last: Claim,
    /// Those that came before a cut of the log, or before an install of another core. All are of the epoch of the last one.
    cut: Vec<Claim>,
}

impl Fetched {
    fn note(&mut self, seen: &Seen<'_>, claim: Claim) {
        let is_replaced = claim.2 != self.last.2 && seen.allows(Allowance::FetchDuringCut);
        if claim.0 != self.last.0 {
            self.cut.clear();
        } else if (claim.1 < self.last.1 || is_replaced) && !self.cut.contains(&self.last) {
            self.cut.push(self.last);
        }
        self.last = claim;
    }
}

impl SaidOnlyDurable {
    fn on_asked(&mut self, disk: &DiskView<'_>, seen: &Seen<'_>, request: &Request) -> Result<(), Kind> {
        let node = seen.observation.node;
        let mirror = seen.ledger.node(node);
        match request {
            Request::Fetch(fetch) => {
                epoch_is_durable(disk, fetch.epoch, None)?;
                if self.fetched.len() <= node {
                    self.fetched.resize(node + 1, Fetched::default());
                }
                if disk.quorum.is_some_and(|quorum| quorum.epoch > fetch.epoch) {
                    return Ok(());
                }
                let claim = (fetch.epoch, fetch.offset, fetch.last_epoch);
                let fetched = &mut self.fetched[node];
                let is_repeated = seen.allows(Allowance::FetchDuringCut) && fetched.last == claim;
                // A Fetch without an offset, such as that of a broker, claims nothing.
                if fetch.offset.is_some() && !is_repeated && !fetched.cut.contains(&claim) {
                    fetch_is_durable(disk, mirror, fetch)?;
                    fetched.note(seen, claim);
                }
                Ok(())
            }
            Request::Vote(vote) if vote.pre_vote => epoch_is_durable(disk, vote.epoch, None),
            Request::Vote(vote) => {
                self.candidacies.insert(seen.own_id(), (vote.epoch, claim_of(vote)));
                let has_voted = |it: &Mirror| {
                    it.election.vote.is_some() && it.state.is_some_and(|it| it.role == RoleKind::Candidate)
                };
                let is_claim = !seen.allows(Allowance::SeparateVoteWrites) || mirror.is_some_and(has_voted);
                let durable = match is_claim {
                    true => candidacy_is_durable(disk, seen.own_id(), vote.epoch),
                    false => epoch_is_durable(disk, vote.epoch, None),
                };
                if let Err(kind) = durable {
                    *of_node(&mut self.asked_early, node) = Some(vote.epoch);
                    Self::warn(seen, Some(Allowance::RequestBeforeSync), kind)?;
                }
                if is_claim { candidate_log_is_durable(disk, seen, vote) } else { Ok(()) }
            }
            Request::BeginQuorumEpoch(begin) => epoch_is_durable(disk, begin.epoch, begin.leader),
            Request::EndQuorumEpoch(end) => epoch_is_durable(disk, end.epoch, end.leader),
        }
    }

    fn on_answered(
        &mut self,
        disk: &DiskView<'_>,
        seen: &Seen<'_>,
        request: &Request,
        response: &Response,
    ) -> Result<(), Kind> {
        epoch_is_durable(disk, response.epoch, response.leader).or_else(|kind| {
            let refuses = response.body == ResponseBody::Vote { granted: false };
            Self::warn(seen, refuses.then_some(Allowance::RefusalBeforeSync), kind)
        })?;
        let (Request::Vote(vote), ResponseBody::Vote { granted: true }) = (request, &response.body) else {
            return Ok(());
        };
        let (false, Some(candidate)) = (vote.pre_vote, vote.candidate) else { return Ok(()) };
        let election = disk.quorum.map(|quorum| (quorum.epoch, quorum.vote));
        if election.is_none_or(|(epoch, durable)| {
            epoch < vote.epoch || epoch == vote.epoch && !durable.is_some_and(|durable| durable.admits(candidate))
        }) {
            return Err(Kind::VoteNotDurable {
                epoch: vote.epoch,
                candidate_node: candidate.id,
                disk_epoch: election.map(|(epoch, _)| epoch),
                disk_node: election.and_then(|(_, durable)| durable).map(|key| key.id),
            });
        }
        // The log at the time of a vote is kept only until the next vote.
        if seen.allows(Allowance::TaskStalls) && seen.state().is_some_and(|state| state.epoch > vote.epoch) {
            return Ok(());
        }
        let node = seen.observation.node;
        let known = self.vote(disk, node, (vote.epoch, candidate.id));
        // When the node voted, a cut of its log could still wait for the disk. It is done before the vote is granted.
        let own = known.log.min(last_of(disk));
        self.votes[node] = Some(Vote { log: own, ..known });
        // A loser that restarts asks for its votes again, as in Kafka, and may have followed the winner since.
        let has_lost = self.followed.get(&candidate.id) >= Some(&vote.epoch);
        let theirs = claim_of(vote);
        if theirs < own && !(has_lost && known.candidate_log >= Some(own)) {
            let (epoch, end_offsets, last_epochs) = (vote.epoch, [theirs.1, own.1], [theirs.0, own.0]);
            let kind = Kind::VotesForShorterLog { epoch, candidate_node: candidate.id, end_offsets, last_epochs };
            let has_won = seen.ledger.winner(epoch) == Some(candidate.id);
            return Self::warn(seen, has_won.then_some(Allowance::LateVote), kind);
        }
        Ok(())
    }

    /// A node's vote, with its log as it is now unless the vote is known already.
    fn vote(&mut self, disk: &DiskView<'_>, node: usize, (epoch, candidate): (Epoch, ReplicaId)) -> Vote {
        if self.votes.len() <= node {
            self.votes.resize(node + 1, None);
        }
        let known = self.votes[node].filter(|vote| (vote.epoch, vote.candidate) == (epoch, candidate));
        let asked_with = || self.candidacies.get(&candidate).filter(|asked| asked.0 == epoch).map(|asked| asked.1);
        let first = || Vote { epoch, candidate, log: last_of(disk), candidate_log: asked_with() };
        *self.votes[node].insert(known.unwrap_or_else(first))
    }
}

fn claim_of(vote: &VoteRequest) -> (Epoch, Offset) {
    (vote.last_epoch.unwrap_or_default(), vote.last_offset.unwrap_or_default())
}

/// The last epoch and the end of the log.
fn last_of(disk: &DiskView<'_>) -> (Epoch, Offset) {
    disk.log.last().map(|mark| (mark.epoch, mark.end)).unwrap_or_default()
}

/// The epoch, and the leader where one is named, are on the platter, or a later epoch is.
fn epoch_is_durable(disk: &DiskView<'_>, epoch: Epoch, leader: Option<ReplicaId>) -> Result<(), Kind> {
    let durable = disk.quorum.map(|quorum| quorum.epoch).unwrap_or_default();
    if durable < epoch {
        return Err(Kind::EpochNotDurable { epoch, disk_epoch: durable });
    }
    let known = disk.quorum.and_then(|quorum| quorum.leader);
    match leader {
        Some(leader) if durable == epoch && known != Some(leader) => {
            Err(Kind::LeaderNotDurable { epoch, leader_node: leader, disk_node: known })
        }
        _ => Ok(()),
    }
}

fn fetch_is_durable(disk: &DiskView<'_>, mirror: Option<&Mirror>, fetch: &FetchRequest) -> Result<(), Kind> {
    let Some(offset) = fetch.offset else { return Ok(()) };
    log_is_durable(disk, mirror, offset, fetch.last_epoch).map_err(|undurable| match undurable {
        Undurable::End(durable_offset) => match mirror.and_then(|mirror| mirror.state).map(|state| state.log_end) {
            Some(end_offset) if end_offset < offset => Kind::FetchBeyondLog { offset, durable_offset, end_offset },
            _ => Kind::FetchNotDurable { offset, durable_offset },
        },
        Undurable::Epochs(epoch, disk_epoch) => Kind::FetchOfOtherEpoch { offset, epoch, disk_epoch },
    })
}

fn acknowledgement_is_true(
    disk: &DiskView<'_>,
    seen: &Seen<'_>,
    epoch: Epoch,
    (leader_node, end): (usize, Offset),
) -> Result<(), Kind> {
    // A later leader may have cut the log since the core made the message.
    if disk.quorum.is_some_and(|quorum| quorum.epoch > epoch) {
        return Ok(());
    }
    let (durable_offset, end_offset) = (disk.durable_end(), last_of(disk).1);
    if end > end_offset.max(durable_offset) {
        return Err(Kind::AcknowledgedBeyondLog { offset: end, durable_offset, end_offset });
    }
    if end > durable_offset {
        return Err(Kind::AcknowledgementNotDurable { offset: end, durable_offset });
    }
    let leads = |leader: &&Mirror| leader.state.is_some_and(|it| (it.role, it.epoch) == (RoleKind::Leader, epoch));
    let leader = seen.ledger.node(leader_node).filter(leads);
    match disk.durable_before(end).and_then(|own| Some((own, leader?.log.at(own.base)?))) {
        Some((own, owed)) if own != owed => Err(Kind::AcknowledgedOtherEntry {
            offset: own.base,
            epoch: owed.epoch,
            leader_node,
            disk_epoch: own.epoch,
        }),
        _ => Ok(()),
    }
}

fn candidacy_is_durable(disk: &DiskView<'_>, own: ReplicaId, epoch: Epoch) -> Result<(), Kind> {
    epoch_is_durable(disk, epoch, None)?;
    let voted = disk.quorum.and_then(|quorum| quorum.vote).map(|key| key.id);
    if disk.quorum.is_some_and(|quorum| quorum.epoch == epoch) && voted != Some(own) && !leads(disk, own) {
        return Err(Kind::CandidacyNotDurable { epoch, disk_node: voted });
    }
    Ok(())
}

fn candidate_log_is_durable(disk: &DiskView<'_>, seen: &Seen<'_>, vote: &VoteRequest) -> Result<(), Kind> {
    let (mirror, own) = (seen.ledger.node(seen.observation.node), seen.own_id());
    let follows = |leader| leader != own;
    let has_left = disk.quorum.is_some_and(|quorum| quorum.epoch > vote.epoch || quorum.leader.is_some_and(follows));
    let with_tasks = seen.state().filter(|_| seen.allows(Allowance::TaskStalls));
    let leader_of =
        |it: State| if seen.ledger.is_shown(Evidence::LEADER) { it.leader } else { seen.ledger.winner(it.epoch) };
    let has_left = has_left || with_tasks.is_some_and(|it| it.epoch > vote.epoch || leader_of(it).is_some_and(follows));
    let Some(offset) = vote.last_offset.filter(|_| !has_left) else { return Ok(()) };
    log_is_durable(disk, mirror, offset, vote.last_epoch).map_err(|undurable| match undurable {
        Undurable::End(durable_offset) => Kind::CandidateLogNotDurable { offset, durable_offset },
        Undurable::Epochs(epoch, disk_epoch) => Kind::CandidateLogOfOtherEpoch { offset, epoch, disk_epoch },
    })
}

fn leads(disk: &DiskView<'_>, own: ReplicaId) -> bool {
    disk.quorum.is_some_and(|quorum| quorum.leader == Some(own))
}

impl BuiltIn for SaidOnlyDurable {
    const DESCRIPTION: Description = Description {
        name: "said_only_durable",
        statement: "No message claims an epoch, a vote, a leadership or a log that the sender would lose in a power \
                    loss, and no vote goes to a log that is behind the voter's (Raft 5.4.1 and figure 2).",
        needs: &[Evidence::MESSAGES, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ASKED | Interests::ANSWERED | Interests::ELECTION | Interests::LABELLED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { node, disks, what, .. } = *seen.observation;
        let Some(disk) = disks.of(node) else { return Ok(()) };
        let judged = match what {
            ObservedEvent::Asked { request } => self.on_asked(&disk, seen, request),
            ObservedEvent::Answered { request, response } => self.on_answered(&disk, seen, request, response),
            // A FetchSnapshot and its response name an epoch, and claim no log.
            ObservedEvent::AskedFetchSnapshot { request } => epoch_is_durable(&disk, request.epoch, None),
            ObservedEvent::AnsweredFetchSnapshot { response, .. } => {
                epoch_is_durable(&disk, response.epoch, response.leader)
            }
            ObservedEvent::Stepped { view } => {
                self.followed.extend((view.role == RoleKind::Follower).then_some((view.key.id, view.epoch)));
                if let Some(candidate) = view.vote {
                    let vote = self.vote(&disk, node, (view.epoch, candidate.id));
                    if seen.ledger.is_installing(node) && seen.allows(Allowance::VoteByLogBeforeInstall) {
                        self.votes[node] = Some(Vote { log: vote.log.min((view.last_epoch, view.log_end)), ..vote });
                    }
                }
                let wins = |epoch: &mut Epoch| (view.role, view.epoch) == (RoleKind::Leader, *epoch);
                let Some(epoch) = of_node(&mut self.asked_early, node).take_if(wins) else { return Ok(()) };
                candidacy_is_durable(&disk, view.key.id, epoch)
            }
            ObservedEvent::Labelled { epoch, acknowledged } => {
                let is_true = |acknowledged| acknowledgement_is_true(&disk, seen, epoch, acknowledged);
                // The message is a leader's request, or else a response.
                let refuses = || acknowledged.is_none() && seen.ledger.winner(epoch) != Some(seen.own_id());
                let warn = |kind| Self::warn(seen, refuses().then_some(Allowance::RefusalBeforeSync), kind);
                epoch_is_durable(&disk, epoch, None).or_else(warn).and_then(|()| acknowledged.map_or(Ok(()), is_true))
            }
            _ => return Ok(()),
        };
        self.judged += 1;
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::{Stage, answer, begin, key, mark, vote};
    use crate::log::SnapshotId;
    use crate::raft::message::SaidHighWatermark;
    use crate::raft::note::SnapshotNote;

    fn stage() -> Stage {
        Stage::of(SaidOnlyDurable::default(), 3)
    }

    fn fetch(epoch: u32, offset: u64, last_epoch: u32) -> Request {
        Request::Fetch(FetchRequest {
            replica: None,
            epoch: Epoch(epoch),
            offset: Some(Offset(offset)),
            last_epoch: Some(Epoch(last_epoch)),
            high_watermark: SaidHighWatermark::Known(None),
            max_wait: Duration::ZERO,
            max_bytes: 1,
        })
    }

    const GRANTED: ResponseBody = ResponseBody::Vote { granted: true };

    #[test]
    fn a_fetch_claims_what_is_durable() {
        let mut stage = stage();
        stage.node(1).persist(2, Some(0), None).write(&[mark(0, 3, 1)]).sync().write(&[mark(3, 4, 2)]);
        stage.ask(1, &fetch(2, 3, 1)).unwrap();
        assert!(stage.ask(1, &fetch(2, 4, 2)).unwrap_err().message.contains("its durable log ends at 3"));
    }

    #[test]
    fn a_fetch_names_the_epoch_of_its_last_record() {
        let mut stage = stage();
        stage.node(1).persist(2, Some(0), None).write(&[mark(0, 3, 1)]).sync();
        assert!(stage.ask(1, &fetch(2, 3, 2)).is_err());
    }

    #[test]
    fn a_fetch_may_leave_after_its_epoch() {
        let mut stage = stage();
        stage.node(1).persist(3, Some(0), None).write(&[mark(0, 3, 1)]).sync();
        stage.ask(1, &fetch(2, 7, 1)).unwrap();
        assert!(stage.ask(1, &fetch(3, 7, 1)).is_err());
    }

    #[test]
    fn a_fetch_may_leave_after_the_log_was_cut() {
        let mut stage = stage();
        stage.node(1).persist(2, Some(0), None).write(&[mark(0, 3, 1), mark(3, 4, 1)]).sync();
        stage.ask(1, &fetch(2, 4, 1)).unwrap();
        stage.node(1).truncate(1).write(&[mark(3, 5, 2)]).sync();
        stage.ask(1, &fetch(2, 3, 1)).unwrap();
        stage.ask(1, &fetch(2, 5, 2)).unwrap();
        stage.ask(1, &fetch(2, 4, 1)).expect("a request that was made before the cut");
        assert!(stage.ask(1, &fetch(2, 5, 1)).is_err(), "a claim that was never true");
    }

    #[test]
    fn a_fetch_of_another_core_may_leave_while_the_log_is_cut() {
        Allowance::FetchDuringCut.still_reports("fetch_not_durable", stage, |stage, variant| {
            stage.node(1).persist(2, Some(0), None).write(&[mark(0, 3, 1), mark(3, 4, 1)]).sync();
            stage.ask(1, &fetch(2, 4, 1))?;
            stage.node(1).truncate(1);
            stage.ask(1, &fetch(2, variant.pick(4, 5), 1))
        });
    }

    #[test]
    fn a_vote_request_may_leave_after_its_epoch() {
        let mut stage = stage();
        stage.node(2).persist(4, None, Some(2)).write(&[mark(0, 3, 3)]).sync();
        assert!(stage.ask(2, &vote(2, 4, (9, 3))).is_err(), "a log end that is not durable");
        let mut stage = self::stage();
        stage.node(2).persist(5, None, None).write(&[mark(0, 3, 3)]).sync();
        stage.ask(2, &vote(2, 4, (9, 3))).expect("a request of an epoch that is over");
    }

    /// Seen with Kafka 4.1.0: the connection to the third voter was ready only when another had won.
    #[test]
    fn a_vote_request_may_leave_after_the_election() {
        let mut stage = stage();
        stage.node(0).persist(18, None, Some(0)).write(&[mark(0, 31, 15), mark(31, 32, 16)]).sync();
        stage.ask(0, &vote(0, 18, (32, 16))).unwrap();
        stage.node(0).truncate(1).write(&[mark(31, 32, 18)]).sync();
        assert!(stage.ask(0, &vote(0, 18, (32, 16))).is_err(), "a candidate has no records of its epoch");
        stage.node(0).persist(18, Some(2), Some(0));
        stage.ask(0, &vote(0, 18, (32, 16))).unwrap();
    }

    #[test]
    fn a_vote_is_durable_before_it_is_granted() {
        let mut stage = stage();
        stage.node(1).persist(4, None, None);
        let asked = vote(2, 4, (0, 0));
        assert!(stage.answer(1, &asked, &answer(4, None, GRANTED)).is_err());
        let mut stage = self::stage();
        stage.node(1).persist(4, None, Some(2));
        stage.answer(1, &asked, &answer(4, None, GRANTED)).unwrap();
    }

    #[test]
    fn a_vote_goes_to_a_log_that_is_long_enough() {
        let mut stage = stage();
        stage.node(1).persist(4, None, Some(2)).write(&[mark(0, 3, 3)]).sync();
        let refused = stage.answer(1, &vote(2, 4, (9, 2)), &answer(4, None, GRANTED)).unwrap_err();
        assert!(
            refused.message.ends_with("whose log, up to 9 in epoch 2, is behind its own, up to 3 in epoch 3"),
            "{refused}"
        );
    }

    #[test]
    fn a_vote_whose_first_answer_was_lost_is_granted_again() {
        let mut stage = stage();
        let voter = stage.node(1).persist(4, None, Some(2));
        (voter.epoch, voter.vote) = (Epoch(4), Some(key(2)));
        stage.step(1).unwrap();
        stage.node(1).write(&[mark(0, 3, 4)]).sync();
        stage.answer(1, &vote(2, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap();
    }

    #[test]
    fn a_right_vote_is_granted_again_to_a_loser_whose_log_the_winner_has_cut() {
        for (first_end, has_lost, is_allowed) in [(3, true, true), (3, false, false), (2, true, false)] {
            let mut stage = stage();
            stage.node(2).persist(4, None, Some(2)).write(&[mark(0, first_end, 3)]).sync();
            stage.ask(2, &vote(2, 4, (first_end, 3))).unwrap();
            stage.node(1).persist(4, None, Some(2)).write(&[mark(0, 3, 3)]).sync().vote = Some(key(2));
            stage.is(1, RoleKind::Unattached, 4).unwrap();
            if has_lost {
                stage.follows(2, 0, 4).unwrap();
            }
            assert_eq!(stage.answer(1, &vote(2, 4, (1, 3)), &answer(4, None, GRANTED)).is_ok(), is_allowed);
        }
    }

    #[test]
    fn a_vote_may_follow_a_cut_that_waits_for_the_disk() {
        let mut stage = stage();
        let voter = stage.node(1).persist(4, None, Some(2)).write(&[mark(0, 3, 3), mark(3, 5, 3)]).sync();
        (voter.epoch, voter.vote) = (Epoch(4), Some(key(2)));
        stage.step(1).unwrap();
        stage.node(1).truncate(1);
        stage.answer(1, &vote(2, 4, (4, 3)), &answer(4, None, GRANTED)).unwrap();
        stage.node(1).write(&[mark(3, 6, 4)]).sync();
        stage.answer(1, &vote(2, 4, (4, 3)), &answer(4, None, GRANTED)).expect("the same vote, after the election");
        assert!(stage.answer(1, &vote(2, 4, (2, 3)), &answer(4, None, GRANTED)).is_err());
    }

    #[test]
    fn a_leader_speaks_when_its_leadership_is_durable() {
        let mut stage = stage();
        stage.node(0).persist(4, None, Some(0));
        assert!(stage.ask(0, &begin(0, 4)).is_err());
        let mut stage = self::stage();
        stage.node(0).persist(4, Some(0), None);
        stage.ask(0, &begin(0, 4)).unwrap();
    }

    #[test]
    fn an_answer_of_an_epoch_that_is_only_in_memory() {
        let mut stage = stage();
        stage.node(1).persist(4, None, None);
        let told = answer(5, None, ResponseBody::BeginQuorumEpoch);
        assert!(stage.answer(1, &begin(0, 5), &told).unwrap_err().message.contains("sends a message of epoch 5"));
    }

    #[test]
    fn another_core_may_name_an_epoch_that_it_won_without_a_record() {
        let mut stage = stage();
        stage.has_other_core(1);
        for node in [0, 1] {
            stage.node(node).write(&[mark(0, 3, 1)]).sync();
            stage.leads(node, 2).unwrap();
            stage.node(node).persist(4, Some(2), None);
        }
        stage.ask(1, &fetch(4, 3, 2)).unwrap();
        assert!(stage.ask(0, &fetch(4, 3, 2)).is_err(), "kraftbed's own node names the epoch of a record");
        stage.leads(1, 4).unwrap();
        stage.ask(1, &fetch(4, 3, 2)).expect("a request that leaves after its next victory");
        stage.node(1).write(&[mark(3, 4, 1)]).sync();
        assert!(stage.ask(1, &fetch(4, 4, 2)).is_err(), "another log than the one with which it won");
    }

    #[test]
    fn an_epoch_without_a_record_counts_only_for_its_winner() {
        Allowance::EmptyEpoch.still_reports("fetch_of_another_epoch", stage, |stage, variant| {
            stage.node(1).write(&[mark(0, 3, 1)]).sync();
            stage.is(1, variant.pick(RoleKind::Leader, RoleKind::Candidate), 2)?;
            stage.node(1).persist(4, Some(2), None);
            stage.ask(1, &fetch(4, 3, 2))
        });
    }

    #[test]
    fn a_request_may_leave_before_the_own_vote_but_not_before_its_epoch() {
        Allowance::SeparateVoteWrites.still_reports("epoch_not_durable", stage, |stage, variant| {
            stage.node(2).persist(variant.pick(4, 3), None, None);
            stage.is(2, RoleKind::Candidate, 4)?;
            stage.ask(2, &vote(2, 4, (0, 0)))
        });
    }

    #[test]
    fn a_stalled_vote_is_compared_with_the_log_only_in_its_epoch() {
        Allowance::TaskStalls.still_reports("votes_for_shorter_log", stage, |stage, variant| {
            stage.node(1).persist(4, None, Some(2)).write(&[mark(0, 3, 3)]).sync();
            stage.is(1, RoleKind::Unattached, variant.pick(5, 4))?;
            stage.answer(1, &vote(2, 4, (2, 3)), &answer(4, None, GRANTED))
        });
    }

    #[test]
    fn a_node_that_installs_a_snapshot_votes_by_its_old_log() {
        Allowance::VoteByLogBeforeInstall.still_reports("votes_for_shorter_log", stage, |stage, variant| {
            let id = SnapshotId { end: Offset(9), epoch: Epoch(3) };
            stage.see(1, ObservedEvent::SnapshotNoted(&SnapshotNote::Installing { id }))?;
            let voter = stage.node(1).persist(4, None, Some(2)).write(&[mark(0, 3, 3), mark(3, 9, 3)]).sync();
            (voter.vote, voter.log_end) = (Some(key(2)), Some(Offset(3)));
            stage.is(1, RoleKind::Unattached, 4)?;
            stage.answer(1, &vote(2, 4, (variant.pick(3, 2), 3)), &answer(4, None, GRANTED))
        });
    }

    #[test]
    fn only_a_refusal_may_name_an_epoch_that_is_not_durable() {
        Allowance::RefusalBeforeSync.still_reports("epoch_not_durable", stage, |stage, variant| {
            let granted = variant.pick(false, true);
            stage.answer(0, &vote(1, 2, (0, 0)), &answer(2, None, ResponseBody::Vote { granted }))
        });
        Allowance::RefusalBeforeSync.still_reports("epoch_not_durable", stage, |stage, variant| {
            stage.leads(variant.pick(1, 0), 2)?;
            stage.see(0, ObservedEvent::Labelled { epoch: Epoch(2), acknowledged: None })
        });
    }

    #[test]
    fn a_candidate_that_asks_before_its_sync_does_not_win_before_it() {
        Allowance::RequestBeforeSync.still_reports("candidacy_not_durable", stage, |stage, variant| {
            stage.ask(0, &vote(0, 2, (0, 0)))?;
            stage.node(0).persist(2, None, variant.pick(Some(0), None));
            stage.leads(0, 2)
        });
    }

    #[test]
    fn only_the_winner_may_get_a_vote_for_a_shorter_log() {
        let stage = || Stage::of(SaidOnlyDurable::default(), 3);
        Allowance::LateVote.still_reports("votes_for_shorter_log", stage, |stage, variant| {
            stage.leads(variant.pick(0, 2), 2)?;
            stage.node(1).persist(2, None, Some(0)).write(&[mark(0, 3, 2)]).sync();
            stage.answer(1, &vote(0, 2, (0, 0)), &answer(2, None, ResponseBody::Vote { granted: true }))
        });
    }
}
