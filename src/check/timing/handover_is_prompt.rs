//! A leader that resigns or stops in a quiet cluster is followed at once by the successor that it names first.
//!
//! The best successor campaigns at once and wins the next epoch, because the others hold back. Several elections may be needed in two
//! cases: the best successor was not told in time, or it lost and several others campaign after their waits. It can lose with four
//! voters or more, because followers refuse its pre-vote until they know of the resignation. With four voters, the second successor
//! then wins when its wait is over, unless the leader that resigned has ended its epoch before. It does so after an election timeout.
//! If the best successor's requests are slower than that wait, the two may also split the votes of the next epoch.
//! Several elections may outlast the time that the leader was given to stop. It then stops, and the others still owe a leader.
//!
//! A voter that knows of the resignation has no such reason. If it refuses all the same and another node wins, that is a violation.
//! (`votes_are_fair` reports the refusal itself for kraftbed's own node.)
//!
//! A node that names a snapshot or cleans its log syncs for each segment, and its votes wait behind that (R1). Each of these syncs
//! extends the limits.
//!
//! `transfers` has the promises of a core whose leader orders its successor to campaign.
//!
//! Source: KIP-595, EndQuorumEpoch.

mod transfers;

use std::collections::BTreeSet;
use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, Handover, Interests, Ledger, State, Violation};
use crate::ids::{Epoch, ReplicaId};
use crate::raft::message::{ErrorCode, Request, Response, ResponseBody};
use crate::raft::view::RoleKind;
use crate::time::Instant;

use transfers::Transfers;

#[derive(Debug, Default)]
pub struct HandoverIsPrompt {
    owed: Option<Owed>,
    transfers: Transfers,
    handovers: u64,
}

/// A handover that was requested and is not complete.
#[derive(Clone, Debug)]
struct Owed {
    since: Instant,
    handover: Handover,
    /// The successors that the leader named, best first.
    named: Vec<ReplicaId>,
    /// The number of requests in which it has named them.
    told: usize,
    /// The node that has sent them, and the time after which it has entered a later epoch, in which it tells no further successor.
    teller: Option<usize>,
    told_for: Option<Duration>,
    /// The first node that campaigned.
    campaigner: Option<usize>,
    /// Whether the best successor has answered such a request.
    has_heard: bool,
    /// The nodes with [`Allowance::RefusalAfterResignation`] that have accepted such a request.
    informed: Vec<usize>,
    /// The first of them that has then refused its pre-vote to the best successor.
    refuser: Option<usize>,
    /// The first node that campaigned after the time in which the best successor was alone.
    late_campaigner: Option<usize>,
    /// The epoch of the first candidate, with [`Allowance::SkippedEpochs`].
    campaign_epoch: Option<Epoch>,
    /// The candidates of the epoch after the leader's.
    candidates: BTreeSet<usize>,
    /// Whether several elections may be needed.
    is_contested: bool,
    /// Whether there is another leader.
    is_led: bool,
    /// The time for the syncs of snapshots and cleaning so far.
    upkeep: Duration,
}

impl BuiltIn for HandoverIsPrompt {
    const DESCRIPTION: Description = Description {
        name: "handover_is_prompt",
        statement: "A leader that resigns or stops in a quiet cluster is followed at once, in the next epoch, by the \
                    successor that it names first (KIP-595, EndQuorumEpoch).",
        needs: &Evidence::of_drill(Evidence::HANDOVER),
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::HANDED_OVER
            | Interests::ELECTION
            | Interests::DOWN
            | Interests::ELECTION_MESSAGE
            | Interests::SEGMENT_SYNC
            | Interests::CORE_STEP
            | Interests::TRANSFER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { at, node, .. } = *seen.observation;
        if seen.kinds.overlap(Interests::CORE_STEP | Interests::TRANSFER) {
            return self.transfers.observe(seen).map_or(Ok(()), |kind| self.violated(seen, kind));
        }
        if let ObservedEvent::HandedOver(&handover) = seen.observation.what {
            self.owed = Some(Owed {
                since: at,
                handover,
                named: Vec::new(),
                told: 0,
                teller: None,
                told_for: None,
                campaigner: None,
                has_heard: false,
                informed: Vec::new(),
                refuser: None,
                late_campaigner: None,
                campaign_epoch: None,
                candidates: BTreeSet::new(),
                is_contested: false,
                is_led: false,
                upkeep: Duration::ZERO,
            });
            return Ok(());
        }
        let Some(owed) = &mut self.owed else { return Ok(()) };
        match seen.observation.what {
            ObservedEvent::SegmentSync { within } => {
                owed.upkeep += within;
                return Ok(());
            }
            ObservedEvent::Asked { request } => {
                owed.hears(node, request);
                return Ok(());
            }
            ObservedEvent::Answered { request, response } => {
                if seen.allows(Allowance::RefusalAfterResignation) && response.error == ErrorCode::None {
                    owed.sees_answer(node, request, response);
                }
                owed.has_heard |= matches!(request, Request::EndQuorumEpoch(_)) && owed.is_first(node);
                return Ok(());
            }
            _ => {}
        }
        if let Some(State { role: RoleKind::Candidate | RoleKind::Leader, epoch, .. }) = seen.state()
            && epoch > owed.handover.epoch
            && seen.allows(Allowance::SkippedEpochs)
        {
            owed.campaign_epoch.get_or_insert(epoch);
        }
        let found = match seen.state() {
            Some(state) => owed.sees(at, node, &state),
            None => owed.sees_down(at, node),
        };
        let is_done = owed.is_led && owed.handover.stops.is_none();
        if is_done {
            self.owed = None;
            self.handovers += 1;
        }
        found.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        let Some(Owed { handover, is_led, .. }) = self.owed.as_ref().filter(|_| end.settle.is_some()) else {
            return Ok(());
        };
        let epoch = handover.epoch;
        let kind = if *is_led { Kind::StopUnfinished { epoch } } else { Kind::HandoverUnfinished { epoch } };
        self.violated_in_the_end(end, None, kind)
    }

    fn exercised(&self) -> u64 {
        self.handovers
    }
}

impl Owed {
    /// The leader names its successors.
    fn hears(&mut self, node: usize, request: &Request) {
        match request {
            Request::EndQuorumEpoch(end) if end.epoch == self.handover.epoch => {
                self.named = end.successors.iter().map(|key| key.id).collect();
                (self.told, self.teller) = (self.told + 1, Some(node));
            }
            _ => {}
        }
    }

    fn sees_answer(&mut self, node: usize, request: &Request, response: &Response) {
        match request {
            Request::EndQuorumEpoch(end) if end.epoch == self.handover.epoch => self.informed.push(node),
            Request::Vote(vote) if vote.pre_vote && self.informed.contains(&node) => {
                let is_best = vote.candidate.is_some_and(|key| self.is_first(key.id.0 as usize));
                let is_refused = response.body == ResponseBody::Vote { granted: false };
                self.refuser = self.refuser.or((is_best && is_refused).then_some(node));
            }
            _ => {}
        }
    }

    /// Whether the leader named this node first.
    fn is_first(&self, node: usize) -> bool {
        self.named.first().is_some_and(|named| named.0 as usize == node)
    }

    /// A node has changed its role or its epoch.
    fn sees(&mut self, at: Instant, node: usize, state: &State) -> Option<Kind> {
        let Handover { epoch, prompt, alone_for, .. } = self.handover;
        let took = at.since(self.since);
        if self.teller == Some(node) && state.epoch > epoch {
            self.told_for.get_or_insert(took);
        }
        if matches!(state.role, RoleKind::Prospective | RoleKind::Candidate) {
            self.candidates.extend(((state.role, state.epoch) == (RoleKind::Candidate, epoch.next())).then_some(node));
            let has_another = !self.named.is_empty() && !self.is_first(node);
            self.is_contested |= self.campaigner.is_none() && has_another && !self.has_heard;
            let first = *self.campaigner.get_or_insert(node);
            if took >= alone_for && self.is_first(first) {
                self.is_contested |= *self.late_campaigner.get_or_insert(node) != node;
                // The leader that resigned has ended its epoch, so the next leader may need a later one.
                self.is_contested |= self.can_lose() && state.role == RoleKind::Prospective && state.epoch > epoch;
            }
            let is_late = took >= alone_for || self.is_led;
            if let Some(named) = self.named.first().filter(|named| **named != ReplicaId(first as u32) && !is_late) {
                let (successor_node, candidate_node) = (*named, first);
                return Some(Kind::CampaignsBeforeSuccessor { epoch, successor_node, candidate_node });
            }
            let is_alone = first == node || is_late;
            return (!is_alone).then_some(Kind::CampaignsBesideSuccessor { epoch, candidate_node: first });
        }
        if state.role != RoleKind::Leader || state.epoch <= epoch || self.is_led {
            return None;
        }
        self.is_led = true;
        // The best successor may still have waited for a disk when the second one campaigned.
        self.is_contested |= !self.upkeep.is_zero() && self.late_campaigner.is_some();
        self.is_contested |= self.can_lose() && self.candidates.len() > 1 && state.epoch > epoch.next();
        let owed = self.led_within();
        let first_epoch = self.campaign_epoch.unwrap_or(epoch.next());
        let is_prompt = took <= owed && (self.is_contested || state.epoch == first_epoch);
        let (told, successors) = (self.told, self.named.len());
        // A message may have to wait for its connection, but not for long.
        if told < successors && self.told_for.unwrap_or(took) > prompt / 6 + self.upkeep {
            return Some(Kind::SuccessorsNotTold { epoch, told, successors });
        }
        let (leader_node, leader_epoch) = (state.key.id, state.epoch);
        if let (Some(voter_node), Some(&successor_node)) = (self.refuser, self.named.first())
            && successor_node != leader_node
        {
            return Some(Kind::SuccessorRefused { epoch, successor_node, voter_node, leader_node, took });
        }
        (!is_prompt).then_some(Kind::SuccessorLate { epoch, leader_node, leader_epoch, took, owed })
    }

    /// Whether the best successor may lose. With three voters it needs only the vote of the old leader.
    fn can_lose(&self) -> bool {
        self.named.len() > 2
    }

    /// The limit for the next leader. If the best successor has lost, the second one campaigns when its wait is over.
    fn led_within(&self) -> Duration {
        let Handover { prompt, alone_for, elected_within, .. } = self.handover;
        let has_lost = self.can_lose() && self.late_campaigner.is_some() && self.late_campaigner != self.campaigner;
        let limit = match () {
            () if self.is_contested => elected_within,
            // `alone_for` is the wait by the fastest clock, and the second successor may have the slowest.
            () if has_lost => prompt + alone_for * 2,
            () => prompt,
        };
        limit + self.upkeep
    }

    /// A node has stopped.
    fn sees_down(&mut self, at: Instant, node: usize) -> Option<Kind> {
        if self.handover.stops != Some(node) {
            return None;
        }
        self.handover.stops = None;
        let (took, owed) = (at.since(self.since), self.led_within() + self.handover.prompt);
        let is_out_of_time = self.is_contested && took >= self.handover.stop_deadline;
        let is_prompt = (self.is_led || is_out_of_time) && took <= owed;
        (!is_prompt).then_some(Kind::StopLate { took, owed })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, end, settled};
    use crate::raft::message::ResponseBody;

    /// The leader of epoch 2 is asked to resign, with these limits in milliseconds.
    fn handover(prompt: u64, alone_for: u64) -> Handover {
        let [prompt, alone_for, elected_within] = [prompt, alone_for, 2 * prompt].map(Duration::from_millis);
        Handover { epoch: Epoch(2), stops: None, stop_deadline: Duration::ZERO, prompt, alone_for, elected_within }
    }

    #[test]
    fn a_leader_that_goes_has_one_successor_soon() {
        // A stage's clock moves by one millisecond with every observation.
        let asked = |prompt: u64, stops: Option<usize>| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            let handover = Handover { stops, ..handover(prompt, 3) };
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover)).unwrap();
            stage.is(1, RoleKind::Prospective, 2).unwrap();
            stage
        };
        let mut stage = asked(2, None);
        stage.leads(1, 3).unwrap();
        stage.is(2, RoleKind::Prospective, 3).unwrap();
        assert!(asked(1, None).leads(1, 3).unwrap_err().message.contains("node 1 leads epoch 3 after 2ms"));
        assert!(asked(2, None).leads(1, 4).is_err());
        assert!(asked(9, None).is(2, RoleKind::Prospective, 2).unwrap_err().message.contains("does not wait for it"));
        assert!(asked(2, None).finish(settled()).unwrap_err().message.contains("no node has led since"));
        let mut stage = asked(2, Some(0));
        stage.leads(1, 3).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.contains("has not stopped"));
        stage.down(0).unwrap();
        stage.finish(settled()).unwrap();
        assert!(asked(2, Some(0)).down(0).is_err());
    }

    /// Seed 811202 of `dense_voters`: a vote ended the epoch just before the last connection was ready.
    #[test]
    fn a_leader_tells_its_successors_only_until_its_epoch_ends() {
        let led_after = |waits_in_epoch: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(30, 99))).unwrap();
            stage.ask(0, &end(2, &[1, 2])).unwrap();
            (0..waits_in_epoch).for_each(|_| stage.follows(2, 0, 2).unwrap());
            stage.is(0, RoleKind::Unattached, 3).unwrap();
            (waits_in_epoch..9).for_each(|_| stage.follows(2, 0, 2).unwrap());
            stage.leads(1, 3)
        };
        led_after(3).unwrap();
        assert!(led_after(4).unwrap_err().message.contains("told only 1 of 2"));
    }

    #[test]
    fn a_successor_that_was_told_late_may_need_several_elections() {
        let contested = |hears: usize, waits: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(18, 1))).unwrap();
            let request = end(2, &[1, 2]);
            (0..2).for_each(|_| stage.ask(0, &request).unwrap());
            let told = answer(2, Some(0), ResponseBody::EndQuorumEpoch);
            stage.answer(hears, &request, &told).unwrap();
            stage.is(2, RoleKind::Prospective, 2).unwrap();
            stage.is(1, RoleKind::Candidate, 3).unwrap();
            (0..waits).for_each(|_| stage.ask(0, &request).unwrap());
            stage.leads(2, 4)
        };
        contested(2, 0).unwrap();
        contested(2, 30).unwrap();
        assert!(contested(2, 31).unwrap_err().message.contains("after 37ms, the limit is 36ms"));
        assert!(contested(1, 0).unwrap_err().message.contains("node 2 leads epoch 4"));
    }

    /// Seed 17700594 of `dense_idle_logs`: four voters split their votes twice.
    #[test]
    fn only_a_contest_lets_a_leader_stop_at_its_deadline_without_a_successor() {
        let stopped_after = |hears: usize, waits: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            let handover = Handover { stops: Some(0), stop_deadline: Duration::from_millis(10), ..handover(18, 1) };
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover)).unwrap();
            let request = end(2, &[1, 2]);
            (0..2).for_each(|_| stage.ask(0, &request).unwrap());
            stage.answer(hears, &request, &answer(2, Some(0), ResponseBody::EndQuorumEpoch)).unwrap();
            stage.is(2, RoleKind::Prospective, 2).unwrap();
            (0..waits).for_each(|_| stage.ask(0, &request).unwrap());
            stage.down(0).map(|()| stage)
        };
        let mut stage = stopped_after(2, 5).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.contains("no node has led since"));
        assert!(stopped_after(2, 4).is_err(), "before the deadline");
        assert!(stopped_after(1, 5).is_err(), "without a contest");
        assert!(stopped_after(2, 50).is_err(), "after the limit");
    }

    #[test]
    fn a_best_successor_that_lost_may_be_followed_by_a_contest() {
        let led_after = |late: &[usize]| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(18, 5))).unwrap();
            (0..2).for_each(|_| stage.ask(0, &end(2, &[1, 2])).unwrap());
            stage.is(1, RoleKind::Prospective, 2).unwrap();
            stage.follows(1, 0, 2).unwrap();
            late.iter().for_each(|&node| stage.is(node, RoleKind::Prospective, 2).unwrap());
            stage.leads(2, 4)
        };
        led_after(&[2, 1]).unwrap();
        assert!(led_after(&[2]).unwrap_err().message.contains("node 2 leads epoch 4"));
    }

    #[test]
    fn the_leader_that_resigned_may_win_after_the_epoch_that_it_ended() {
        let led_after = |successors: &[u32]| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(18, 5))).unwrap();
            successors.iter().for_each(|_| stage.ask(0, &end(2, successors)).unwrap());
            stage.is(1, RoleKind::Prospective, 2).unwrap();
            (0..5).for_each(|_| stage.follows(1, 0, 2).unwrap());
            stage.is(0, RoleKind::Prospective, 3).unwrap();
            stage.leads(0, 4)
        };
        led_after(&[1, 2, 3]).unwrap();
        assert!(led_after(&[1, 2]).unwrap_err().message.contains("node 0 leads epoch 4"));
    }

    #[test]
    fn the_second_successor_may_win_when_its_wait_is_over() {
        let led_after = |successors: &[u32], waits: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(8, 10))).unwrap();
            successors.iter().for_each(|_| stage.ask(0, &end(2, successors)).unwrap());
            stage.is(1, RoleKind::Prospective, 2).unwrap();
            (0..waits).for_each(|_| stage.follows(1, 0, 2).unwrap());
            stage.is(2, RoleKind::Prospective, 2).unwrap();
            stage.leads(2, 3)
        };
        led_after(&[1, 2, 3], 10).unwrap();
        assert!(led_after(&[1, 2, 3], 30).unwrap_err().message.contains("the limit is 28ms"));
        assert!(led_after(&[1, 2], 10).unwrap_err().message.contains("the limit is 8ms"));
    }

    #[test]
    fn each_cleaned_segment_adds_a_sync_to_the_limit() {
        let led_after = |segments: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(24, 99))).unwrap();
            let removal = ObservedEvent::SegmentSync { within: Duration::from_millis(1) };
            (0..segments).for_each(|_| stage.see(1, removal).unwrap());
            (segments..25).for_each(|_| stage.follows(2, 0, 2).unwrap());
            stage.leads(1, 3)
        };
        led_after(2).unwrap();
        assert!(led_after(1).unwrap_err().message.contains("after 26ms, the limit is 25ms"));
    }

    #[test]
    fn only_two_candidates_among_four_voters_may_need_a_further_epoch() {
        let led_later = |successors: &[u32], second: RoleKind, epoch: u32| {
            let mut stage = Stage::of(HandoverIsPrompt::default(), 4);
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(90, 5))).unwrap();
            (0..3).for_each(|_| stage.ask(0, &end(2, successors)).unwrap());
            stage.is(1, RoleKind::Candidate, 3).unwrap();
            stage.is(2, second, epoch).unwrap();
            stage.leads(2, 4)
        };
        led_later(&[1, 2, 3], RoleKind::Candidate, 3).unwrap();
        assert!(led_later(&[1, 2, 3], RoleKind::Prospective, 2).is_err());
        assert!(led_later(&[1, 2], RoleKind::Candidate, 3).is_err());
    }

    #[test]
    fn every_successor_is_told() {
        let led_after = |told: usize, waits: usize| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(18, 9))).unwrap();
            (0..told).for_each(|_| stage.ask(0, &end(2, &[1, 2])).unwrap());
            (0..waits).for_each(|_| stage.follows(2, 0, 2).unwrap());
            stage.leads(1, 3)
        };
        led_after(2, 4).unwrap();
        led_after(1, 0).unwrap();
        assert!(led_after(1, 4).unwrap_err().message.ends_with("told only 1 of 2 successors"));
    }

    #[test]
    fn the_successor_that_is_named_first_is_the_first_to_campaign() {
        let asked = |named: u32| {
            let mut stage = Stage::led(HandoverIsPrompt::default());
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(9, 9))).unwrap();
            stage.ask(0, &end(2, &[named, 3 - named])).unwrap();
            stage.is(1, RoleKind::Prospective, 2)
        };
        asked(1).unwrap();
        assert!(asked(2).unwrap_err().message.contains("named node 2 first, but node 1 campaigns before it"));
    }

    #[test]
    fn a_successor_may_skip_epochs_but_wins_its_first_campaign() {
        let stage = || Stage::led(HandoverIsPrompt::default());
        Allowance::SkippedEpochs.still_reports("successor_late", stage, |stage, variant| {
            stage.see(Observation::NO_NODE, ObservedEvent::HandedOver(&handover(9, 9)))?;
            stage.is(1, RoleKind::Candidate, 5)?;
            stage.leads(1, variant.pick(5, 6))
        });
    }
}
