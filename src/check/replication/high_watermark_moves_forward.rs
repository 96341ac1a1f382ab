//! A node's high watermark only grows, stays inside its log, and comes from a leader.
//!
//! *Delta check*, per incarnation: a known high watermark never falls (it may become unknown, and known again higher).
//! *State checks*: it is at most the end of the node's own log; and a node that does not lead has none above the largest
//! that a leader ever computed. The same holds for every high watermark that is said on the wire.
//!
//! Source: Kafka's `MonotonicHighWatermark`, which looks at one leader only; KAFKA-16530.

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::Offset;
use crate::raft::message::{Request, ResponseBody, SaidHighWatermark};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub struct HighWatermarkMovesForward {
    reached: Vec<Offset>,
    led: Offset,
    moves: u64,
}

impl HighWatermarkMovesForward {
    fn on_look(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if self.reached.len() <= node {
            self.reached.resize(node + 1, Offset::ZERO);
        }
        if seen.kinds.overlap(Interests::STARTED) {
            self.reached[node] = Offset::ZERO;
        }
        let Some(state) = seen.state() else { return Ok(()) };
        let Some(to) = state.high_watermark else { return Ok(()) };
        self.moves += 1;
        let before = std::mem::replace(&mut self.reached[node], to);
        if to < before {
            let kind = Kind::HighWatermarkFell { from_offset: before, to_offset: to };
            Self::warn(seen, Some(Allowance::FallingHighWatermark), kind).or_else(|kind| self.violated(seen, kind))?;
        }
        if to > state.log_end {
            let kind = Kind::HighWatermarkPastLog { high_watermark_offset: to, end_offset: state.log_end };
            let is_told = state.role != RoleKind::Leader && to <= self.led && seen.ledger.is_shown(Evidence::LOG);
            let reason = is_told.then_some(Allowance::HighWatermarkBeforeEntries);
            Self::warn(seen, reason, kind).or_else(|kind| self.violated(seen, kind))?;
        }
        if matches!(state.role, RoleKind::Leader | RoleKind::Resigned) || to > self.led && is_shown_late(seen, to) {
            self.led = self.led.max(to);
        }
        self.was_led(seen, to)
    }

    /// A leader that commits and resigns in one step ends it without a high watermark, and has told it all the same.
    fn on_noted(&mut self, seen: &Seen<'_>, to: Offset) {
        let state = seen.state();
        if state.is_some_and(|state| matches!(state.role, RoleKind::Leader | RoleKind::Resigned)) {
            self.led = self.led.max(to);
        }
    }

    fn was_led(&self, seen: &Seen<'_>, to: Offset) -> Result<(), Violation> {
        let kind = Kind::HighWatermarkPastLeaders { high_watermark_offset: to, leaders_offset: self.led };
        if to > self.led { self.violated(seen, kind) } else { Ok(()) }
    }
}

/// Whether a former leader shows the commit of an entry of its own epoch, which its voters have acknowledged in that epoch.
fn is_shown_late(seen: &Seen<'_>, to: Offset) -> bool {
    let (ledger, node) = (seen.ledger, seen.observation.node);
    let (Some(last), Some(mirror)) = (ledger.committed_at(Offset(to.0 - 1)), ledger.node(node)) else { return false };
    let is_alone = |sets: &[VoterSet]| sets.iter().all(|voters| voters.keys().all(|key| key.id == seen.own_id()));
    // The voters may have changed since the commit.
    let at_entry = mirror.voters.majorities(|record| record.offset < last.end);
    let mut sets = [mirror.majorities(), at_entry].into_iter().chain(ledger.former_majorities(node, last));
    let is_committed =
        !ledger.is_shown(Evidence::MESSAGES) || sets.any(|it| is_alone(it) || ledger.is_acknowledged(it, last));
    seen.allows(Allowance::TaskStalls) && ledger.winner(last.epoch) == Some(seen.own_id()) && is_committed
}

/// The high watermark that a frame names.
fn said(observation: &Observation<'_>) -> Option<Offset> {
    match observation.what {
        ObservedEvent::Asked { request: Request::Fetch(fetch) } => match fetch.high_watermark {
            SaidHighWatermark::Known(to) => to,
            SaidHighWatermark::Unsaid => None,
        },
        ObservedEvent::Answered { response, .. } => match &response.body {
            ResponseBody::Fetch(fetch) => fetch.high_watermark,
            _ => None,
        },
        _ => None,
    }
}

impl BuiltIn for HighWatermarkMovesForward {
    const DESCRIPTION: Description = Description {
        name: "high_watermark_moves_forward",
        statement: "A high watermark never falls, never passes the log it belongs to, nor the largest that a leader \
                    computed (KAFKA-16530).",
        needs: &[Evidence::ROLE, Evidence::HIGH_WATERMARK, Evidence::LOG_END],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        let looks = Interests::HIGH_WATERMARK | Interests::STARTED | Interests::CURSORS;
        looks | Interests::ASKED | Interests::ANSWERED | Interests::NOTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Asked { .. } | ObservedEvent::Answered { .. } => {
                said(seen.observation).map_or(Ok(()), |to| self.was_led(seen, to))
            }
            // These name no high watermark.
            ObservedEvent::AskedFetchSnapshot { .. } | ObservedEvent::AnsweredFetchSnapshot { .. } => Ok(()),
            ObservedEvent::Noted(note) => {
                if let Note::HighWatermark { to } = note {
                    self.on_noted(seen, *to);
                }
                Ok(())
            }
            _ => self.on_look(seen),
        }
    }

    fn exercised(&self) -> u64 {
        self.moves
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};
    use crate::ids::Epoch;

    fn led() -> Stage {
        let mut stage = Stage::of(HighWatermarkMovesForward::default(), 3);
        for node in 0..3 {
            stage.node(node).write(&[mark(0, 3, 1), mark(3, 6, 1)]);
        }
        stage.node(0).high_watermark(3);
        stage.leads(0, 1).unwrap();
        stage
    }

    #[test]
    fn followers_come_behind_their_leader() {
        let mut stage = led();
        stage.node(1).high_watermark(3);
        stage.follows(1, 0, 1).unwrap();
        stage.node(1).high_watermark = None;
        stage.step(1).unwrap();
    }

    #[test]
    fn a_high_watermark_does_not_fall_but_a_restart_forgets_it() {
        let mut stage = led();
        stage.down(0).unwrap();
        stage.node(0).high_watermark(0);
        stage.start(0).unwrap();
        let mut stage = led();
        stage.node(0).high_watermark(0);
        assert_eq!(stage.step(0).unwrap_err().message, "high watermark of node 0 fell from 3 to 0");
    }

    #[test]
    fn only_a_leader_raises_the_high_watermark() {
        let mut stage = led();
        stage.node(1).high_watermark(6);
        assert!(stage.follows(1, 0, 1).unwrap_err().message.ends_with("no leader ever had more than 3"));
    }

    #[test]
    fn a_leader_that_resigns_in_the_same_step_has_raised_it() {
        let mut stage = led();
        stage.node(0).high_watermark = None;
        stage.is(0, RoleKind::Resigned, 1).unwrap();
        stage.note(0, Note::HighWatermark { to: Offset(6) }).unwrap();
        stage.node(1).high_watermark(6);
        stage.follows(1, 0, 1).unwrap();
    }

    #[test]
    fn only_the_leader_of_an_entry_may_show_its_commit_late() {
        Allowance::TaskStalls.still_reports("high_watermark_past_leaders", led, |stage, variant| {
            commits_late(stage, variant.pick(0, 1), Epoch(1))
        });
    }

    #[test]
    fn a_late_commit_counts_no_copy_of_a_later_epoch() {
        Allowance::TaskStalls.still_reports("high_watermark_past_leaders", led, |stage, variant| {
            commits_late(stage, 0, Epoch(variant.pick(1, 2)))
        });
    }

    /// Node 1 acknowledges the entries of epoch 1 in this epoch, and the node shows their commit as a follower of epoch 2.
    fn commits_late(stage: &mut Stage, node: usize, epoch: Epoch) -> Result<(), Violation> {
        stage.leads(0, 1)?;
        stage.see(1, ObservedEvent::Labelled { epoch, acknowledged: Some((0, Offset(6))) })?;
        stage.follows(node, 2, 2)?;
        stage.node(node).high_watermark(6);
        stage.step(node)
    }

    #[test]
    fn a_high_watermark_stays_inside_the_log() {
        let mut stage = led();
        stage.node(0).high_watermark(7);
        assert!(stage.step(0).unwrap_err().message.ends_with("its log ends at 6"));
    }

    #[test]
    fn a_high_watermark_that_has_fallen_still_comes_from_a_leader() {
        Allowance::FallingHighWatermark.still_reports("high_watermark_past_leaders", led, |stage, variant| {
            [3, 0, variant.pick(3, 6)].into_iter().try_for_each(|to| {
                stage.node(1).high_watermark(to);
                stage.follows(1, 0, 1)
            })
        });
    }

    #[test]
    fn a_high_watermark_beyond_the_log_is_that_of_a_leader() {
        Allowance::HighWatermarkBeforeEntries.still_reports("high_watermark_past_log", led, |stage, variant| {
            stage.node(1).truncate(0).high_watermark(variant.pick(3, 4));
            stage.follows(1, 0, 1)
        });
    }
}
