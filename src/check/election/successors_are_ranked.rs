//! A leader that leaves names a successor that no other voter is ahead of.
//!
//! The first successor campaigns at once, and the others wait. If another voter has more of the log, the first one cannot win, and
//! the quorum is without a leader for the whole wait.
//!
//! The order is judged by what the voters have told the leader: how far a voter certainly is, by the fetches that the leader has
//! answered, and how far it can be, by all fetches that it has sent in this epoch. A fetch that was sent earlier and arrives later takes
//! back what the leader knew: it could come from a voter that has lost its disk.
//!
//! The leader of a library names its successor by the order `timeout_now`, and is judged by the acknowledgements that have reached it.
//!
//! Source: Raft thesis 3.10; KIP-595, EndQuorumEpoch: `PreferredSuccessors`.

use litemap::LiteMap;

use crate::check::deliveries::{Content, Delivery};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};
use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{EndQuorumEpochRequest, ErrorCode, FetchRequest, Fetched, Request, Response, ResponseBody};
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub struct SuccessorsAreRanked {
    voters: LiteMap<ReplicaId, Told>,
    judged: u64,
}

/// The fetches of a voter in one epoch.
#[derive(Clone, Copy, Debug, Default)]
struct Told {
    epoch: Epoch,
    /// The directory in the last fetch.
    directory: Option<DirectoryId>,
    /// The leader has answered a fetch from here.
    certain: Option<Offset>,
    /// The last fetch that has arrived. It may still wait for its answer.
    arrived: Option<Offset>,
    /// The furthest fetch that was sent.
    possible: Option<Offset>,
    /// An earlier fetch arrived or was answered after a later one was sent, and no other was sent since. The order in which the two arrived is
    /// unknown.
    had_late_fetch: bool,
}

impl SuccessorsAreRanked {
    fn told(&self, voter: ReplicaKey, epoch: Epoch) -> Told {
        match self.voters.get(&voter.id) {
            Some(told) if told.epoch == epoch && voter.admits(ReplicaKey { directory: told.directory, ..voter }) => {
                *told
            }
            // The fetches of earlier epochs and of former keys are forgotten.
            Some(told) if told.epoch >= epoch => Told { epoch, possible: Some(Offset(u64::MAX)), ..Told::default() },
            _ => Told { epoch, ..Told::default() },
        }
    }

    fn on_fetch(&mut self, fetch: &FetchRequest) {
        let (Some(key), Some(offset)) = (fetch.replica, fetch.offset) else { return };
        if self.voters.get(&key.id).is_some_and(|told| told.epoch > fetch.epoch) {
            return;
        }
        let told = self.told(ReplicaKey::of(key.id), fetch.epoch);
        let told = Told {
            epoch: fetch.epoch,
            directory: key.directory,
            // A voter that has lost its disk begins again.
            certain: told.certain.map(|certain| certain.min(offset)),
            arrived: told.arrived.min(Some(offset)),
            possible: told.possible.max(Some(offset)),
            had_late_fetch: false,
        };
        self.voters.insert(key.id, told);
    }

    /// The answer to a late fetch is never seen if its connection has closed meanwhile.
    fn on_arrival(&mut self, delivery: &Delivery) {
        let (Content::Match(offset) | Content::Position(offset)) = delivery.content else { return };
        let Some(told) = self.voters.get_mut(&delivery.sender.id).filter(|told| Some(told.epoch) == delivery.epoch)
        else {
            return;
        };
        if told.certain.max(told.arrived.replace(offset)) > Some(offset) {
            (told.certain, told.had_late_fetch) = (told.certain.min(Some(offset)), true);
        }
    }

    fn on_answer(&mut self, fetch: &FetchRequest, response: &Response) {
        let ResponseBody::Fetch(fetched) = &response.body else { return };
        let (Some(key), Some(offset), Fetched::Records(batches)) = (fetch.replica, fetch.offset, &fetched.found) else {
            return;
        };
        let is_counted = |told: &&mut Told| response.error == ErrorCode::None && told.epoch == fetch.epoch;
        if let Some(told) = self.voters.get_mut(&key.id).filter(is_counted) {
            // A fetch from inside a batch acknowledges no part of it.
            let end = Some(batches.first().map_or(offset, |first| first.base_offset().min(offset)));
            told.had_late_fetch |= told.certain > end;
            told.certain = if told.had_late_fetch { told.certain.min(end) } else { end };
        }
    }

    fn on_end(&mut self, voters: Option<&VoterSet>, end: &EndQuorumEpochRequest) -> Option<Kind> {
        let first = *end.successors.first()?;
        let (first_node, first) = (first.id, self.told(first, end.epoch));
        // A voter that is not named may be ahead, too.
        let keys = end.successors.iter().copied().chain(voters.into_iter().flat_map(VoterSet::keys));
        let mut others = keys.map(|key| (key.id, self.told(key, end.epoch)));
        let ahead = others.find(|(_, told)| told.certain > first.possible);
        self.judged += 1;
        let (ahead_node, ahead) = ahead?;
        Some(Kind::SuccessorBehind {
            epoch: end.epoch,
            successor_node: first_node,
            successor_offset: first.possible,
            ahead_node,
            ahead_offset: ahead.certain,
        })
    }
}

/// The violation, if another voter has acknowledged more to a library's leader than the successor.
fn ordered_behind(seen: &Seen<'_>, successor: usize) -> Option<Kind> {
    let core = seen.core_node().filter(|core| core.state.role == RoleKind::Leader)?;
    let (epoch, id) = (core.state.epoch, |node: usize| ReplicaId(node as u32));
    let matched = |node| core.mirror.heard_from(ReplicaKey::of(id(node)), epoch).map(|heard| heard.matched).max();
    let successor_offset = matched(successor);
    let ahead = core.other_voters().find(|&voter| matched(voter) > successor_offset.or(Some(Offset::ZERO)))?;
    let (successor_node, ahead_node, ahead_offset) = (id(successor), id(ahead), matched(ahead));
    Some(Kind::SuccessorBehind { epoch, successor_node, successor_offset, ahead_node, ahead_offset })
}

impl BuiltIn for SuccessorsAreRanked {
    const DESCRIPTION: Description = Description {
        name: "successors_are_ranked",
        statement: "A leader that leaves names a successor that no other voter is ahead of (KIP-595, \
                    EndQuorumEpoch).",
        needs: &[Evidence::MESSAGES],
        exercised_by: ExercisedBy::Handovers,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::ASKED | Interests::ANSWERED | Interests::DELIVERED | Interests::TRANSFER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Asked { request: Request::Fetch(fetch) } => self.on_fetch(fetch),
            ObservedEvent::OrdersCampaign { successor } => {
                self.judged += 1;
                return ordered_behind(seen, successor).map_or(Ok(()), |kind| self.doubted(seen, kind));
            }
            ObservedEvent::Delivered(delivery) => self.on_arrival(delivery),
            ObservedEvent::Answered { request: Request::Fetch(fetch), response } => self.on_answer(fetch, response),
            ObservedEvent::Asked { request: Request::EndQuorumEpoch(end) } => {
                if let Some(kind) = self.on_end(seen.ledger.voters(seen.observation.node), end) {
                    return self.violated(seen, kind);
                }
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
    use crate::check::fixture::{Stage, answer, end, key};
    use crate::raft::message::{FetchResponse, SaidHighWatermark};

    fn fetch(voter: u32, offset: u64) -> Request {
        Request::Fetch(FetchRequest {
            replica: Some(key(voter)),
            epoch: Epoch(2),
            offset: Some(Offset(offset)),
            last_epoch: Some(Epoch(2)),
            high_watermark: SaidHighWatermark::Known(None),
            max_wait: std::time::Duration::ZERO,
            max_bytes: 1,
        })
    }

    /// Node 1 has fetched from 3, and node 2 from 1. The leader has answered both.
    fn stage() -> Stage {
        let mut stage = Stage::led(SuccessorsAreRanked::default());
        for (voter, offset) in [(1, 3), (2, 1)] {
            let body = ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO));
            stage.ask(voter, &fetch(voter as u32, offset)).unwrap();
            stage.answer(0, &fetch(voter as u32, offset), &answer(2, Some(0), body)).unwrap();
        }
        stage
    }

    #[test]
    fn the_furthest_voter_is_named_first() {
        let mut stage = stage();
        stage.ask(0, &end(2, &[1, 2])).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn a_voter_that_is_behind_is_not_named_first() {
        let violation = stage().ask(0, &end(2, &[2, 1])).unwrap_err();
        let expected = "the leader of epoch 2 names node 2 as its first successor, which has fetched from 1, although node 1 \
                        has from 3";
        assert_eq!(violation.message, expected);
    }

    #[test]
    fn a_voter_that_is_ahead_must_be_named() {
        let mut stage = stage();
        stage.start(0).unwrap();
        let violation = stage.ask(0, &end(2, &[2])).unwrap_err();
        assert!(violation.message.ends_with("although node 1 has from 3"), "{violation}");
    }

    #[test]
    fn a_fetch_on_its_way_may_have_arrived() {
        let mut stage = stage();
        stage.ask(2, &fetch(2, 3)).unwrap();
        stage.ask(0, &end(2, &[2, 1])).unwrap();
    }

    #[test]
    fn a_late_fetch_counts_without_an_answer() {
        let names_node_2_after = |offset: u64, epoch: u32| {
            let (mut stage, content) = (stage(), Content::Position(Offset(offset)));
            let late = Delivery { sender: key(1), epoch: Some(Epoch(epoch)), sent_at: Default::default(), content };
            stage.see(0, ObservedEvent::Delivered(&late)).unwrap();
            stage.ask(0, &end(2, &[2, 1]))
        };
        names_node_2_after(1, 2).unwrap();
        names_node_2_after(2, 2).unwrap_err();
        names_node_2_after(1, 1).unwrap_err();
    }

    #[test]
    fn a_fetch_is_late_if_it_follows_a_further_one_that_waits() {
        let names_node_1_after = |arrivals: [u64; 2]| {
            let mut stage = stage();
            stage.ask(2, &fetch(2, 4))?;
            arrivals.into_iter().try_for_each(|offset| stage.deliver(0, 2, 2, Content::Position(Offset(offset))))?;
            let body = ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO));
            stage.answer(0, &fetch(2, 4), &answer(2, Some(0), body))?;
            stage.ask(0, &end(2, &[1, 2]))
        };
        names_node_1_after([4, 1]).unwrap();
        names_node_1_after([1, 4]).unwrap_err();
    }

    #[test]
    fn a_late_fetch_takes_back_what_the_leader_knew() {
        let mut stage = stage();
        let answered = |stage: &mut Stage, offset: u64| {
            let body = ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO));
            stage.answer(0, &fetch(1, offset), &answer(2, Some(0), body)).unwrap();
        };
        // The fetch from 4 waits at the leader while that from 0 arrives and is answered.
        stage.ask(1, &fetch(1, 4)).unwrap();
        answered(&mut stage, 0);
        answered(&mut stage, 4);
        stage.ask(0, &end(2, &[2, 1])).unwrap();
        stage.ask(1, &fetch(1, 4)).unwrap();
        answered(&mut stage, 4);
        stage.ask(0, &end(2, &[2, 1])).unwrap_err();
    }

    #[test]
    fn a_library_orders_the_voter_with_the_longest_log() {
        let mut stage = crate::check::fixture::library::library(SuccessorsAreRanked::default());
        for (voter, end) in [(1, 3), (2, 2)] {
            stage.deliver(0, voter, 2, Content::Match(Offset(end))).unwrap();
        }
        stage.see(0, ObservedEvent::OrdersCampaign { successor: 1 }).unwrap();
        assert!(stage.see(0, ObservedEvent::OrdersCampaign { successor: 2 }).is_err());
    }
}
