//! A voter with another core campaigns when its timer or its leader says so, and leads when it has the votes.
//!
//! - The timer begins anew when the voter answers its leader, and in a library also when it grants a vote. It runs for at least
//!   a third of a timeout. An order of the leader, or its resignation, permits a campaign at once.
//! - A voter that hears and sends nothing for eight timeouts of running time has lost its timer. It may wait longer
//!   once it has campaigned in vain.
//! - A voter campaigns at once when its leader orders that, unless a snapshot or a change of voters may be under way.
//! - A candidate leads at once when a majority has granted its votes. They lapse if it asks for pre-votes of a later
//!   epoch before that is late: its own vote may have waited for its disk until the election had timed out.

use std::time::Duration;

use crate::check::Interests;
use crate::check::allowances::Allowance;
use crate::check::core_process::{CoreNode, node_of};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::check::reach::Nodes;
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;
use crate::time::Instant;

/// The election timer of one process. All instants are those of its own clock, and all durations are running times.
#[derive(Debug, Default)]
pub(super) struct Campaigns {
    /// The timer has certainly begun anew in this epoch, at this instant or later, for this reason.
    restart: Option<(Epoch, Instant, &'static str)>,
    /// The latest epoch in which it has not answered a leader, and when it handled the oldest such message.
    leader_heard_at: Option<(Epoch, Instant)>,
    /// The receiver and the offset of its last Fetch.
    last_fetch: Option<(usize, Option<Offset>)>,
    /// When it handled the oldest vote request that it has not answered.
    candidate_heard_at: Option<Instant>,
    /// The last epoch in which it has granted a vote. A repeated grant restarts no timer.
    voted_in: Epoch,
    /// The last epoch in which it was told that the leader leaves.
    released_in: Option<Epoch>,
    /// The last epoch in which it has got a snapshot.
    snapshot_in: Option<Epoch>,
    /// Its last message or change of role.
    active_at: Duration,
    /// Whether it has campaigned since it last followed a leader.
    has_campaigned: bool,
    /// When it handled the order to campaign that it has not obeyed, and the high watermark that it had shown by then.
    ordered_at: Option<(Duration, Option<Offset>)>,
    /// The voters whose votes it has handled as a candidate, and when it handled the last one.
    granted: (Nodes, Duration),
}

impl Campaigns {
    /// Follows an event of the node, and counts the campaigns that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>, judged: &mut u64) -> Option<Kind> {
        match seen.observation.what {
            ObservedEvent::CoreStep(step) => {
                let found = self.overdue(seen, core);
                step.message.iter().for_each(|message| self.on_message(core, message));
                self.released_in = step.is_asked_to_leave.then_some(core.state.epoch).max(self.released_in);
                return found;
            }
            ObservedEvent::Sends(message) => self.on_sent(seen, core, message),
            _ if seen.kinds.overlap(Interests::ELECTION) => {
                let before = core.mirror.before?;
                self.active_at = core.step.running;
                self.has_campaigned =
                    campaigns(core.state.role) || self.has_campaigned && core.state.role != RoleKind::Follower;
                if (before.role, before.epoch) != (core.state.role, core.state.epoch) {
                    (self.ordered_at, self.granted) = (None, Default::default());
                }
                if matches!(before.role, RoleKind::Follower | RoleKind::Unattached) && campaigns(core.state.role) {
                    *judged += 1;
                    return self.judge_beginning(seen, core, before.epoch);
                }
            }
            _ => {}
        }
        None
    }

    /// The leader of this epoch has sent the node an order to campaign, which may arrive without its label, or before the
    /// node has that epoch.
    pub fn release(&mut self, epoch: Option<Epoch>) {
        self.released_in = self.released_in.max(epoch);
    }

    fn on_message(&mut self, core: &CoreNode<'_>, message: &RaftMessage) {
        let (state, step) = (core.state, core.step);
        self.active_at = step.running;
        let is_of_epoch = message.epoch == Some(state.epoch) && core.relies_on(message.peer);
        match message.kind {
            MessageKind::TimeoutNow | MessageKind::TransferRequest => {
                self.released_in = self.released_in.max(message.epoch).max(Some(state.epoch));
                let is_of_leader =
                    state.role == RoleKind::Follower && state.leader.is_some_and(|it| it.0 as usize == message.peer);
                let may_be_busy = self.snapshot_in == Some(state.epoch) || !core.has_applied_all();
                if message.kind == MessageKind::TimeoutNow && is_of_epoch && is_of_leader && !may_be_busy {
                    self.ordered_at.get_or_insert((step.running, state.high_watermark));
                }
            }
            MessageKind::VoteRequest => _ = self.candidate_heard_at.get_or_insert(step.clock),
            MessageKind::VoteResponse if is_of_epoch && message.ok == Some(true) => {
                self.granted = (self.granted.0 | 1 << message.peer, step.running);
            }
            _ if message.may_be_of_leader() && message.epoch > self.leader_heard_at.map(|(epoch, _)| epoch) => {
                self.leader_heard_at = message.epoch.map(|epoch| (epoch, step.clock));
            }
            _ => {}
        }
        self.snapshot_in = message.snapshot_end().and(message.epoch).max(self.snapshot_in);
    }

    fn on_sent(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>, message: &RaftMessage) {
        self.active_at = core.step.running;
        let is_to_leader = core.state.leader.is_some_and(|leader| leader.0 as usize == message.peer);
        // A Fetch may have waited for its connection. Only a higher offset proves that the node has handled a response.
        let is_answer = message.kind != MessageKind::Fetch
            || self
                .last_fetch
                .replace((message.peer, message.end))
                .is_some_and(|(peer, end)| peer == message.peer && end < message.end);
        if message.follows(core.state.epoch) && is_to_leader && core.state.role == RoleKind::Follower {
            let heard = self.leader_heard_at.take().filter(|(epoch, _)| is_answer && *epoch == core.state.epoch);
            self.restart = heard.map(|(epoch, at)| (epoch, at, "answered its leader")).max(self.restart);
        }
        if message.kind == MessageKind::PreVoteRequest && message.epoch > Some(core.state.epoch) {
            self.granted = Default::default();
        }
        if message.kind == MessageKind::VoteResponse {
            let heard_at = self.candidate_heard_at.take();
            let epoch = message.epoch.filter(|&epoch| message.ok == Some(true) && epoch > self.voted_in);
            if let Some((epoch, at)) = epoch.zip(heard_at).filter(|_| seen.allows(Allowance::PaperMessages)) {
                (self.voted_in, self.restart) = (epoch, self.restart.max(Some((epoch, at, "granted a vote"))));
            }
        }
    }

    /// Judges a campaign that the node begins after this epoch, or in it.
    fn judge_beginning(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>, epoch: Epoch) -> Option<Kind> {
        let (_, at, cause) = self.restart.take().filter(|(of, ..)| *of == epoch)?;
        let (waited, timeout) = (core.step.clock.since(at), core.step.leader_timeout);
        let has_reason = self.released_in >= Some(epoch)
            || core.other_voters().next().is_none()
            || core.was_held_up()
            || seen.allows(Allowance::UnpromptedCampaign);
        (!has_reason && waited < core.step.shortest_timer()).then_some(Kind::CampaignsWithoutReason {
            epoch,
            waited,
            cause,
            timeout,
        })
    }

    /// The step that the node should have taken before this one.
    fn overdue(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>) -> Option<Kind> {
        let (node, state, owed) = (seen.observation.node, core.state, core.step.prompt());
        let is_free = !core.has_waiting_change() && !seen.allows(Allowance::EndAfterDiskError);
        if state.role == RoleKind::Leader || !is_free || !core.is_settled_voter(node) {
            (self.active_at, self.ordered_at) = (core.step.running, None);
            return None;
        }
        // A commit that it shows only after the order may be that of a change of voters, which it had yet to apply.
        self.ordered_at.take_if(|(_, high_watermark)| *high_watermark != state.high_watermark);
        if self.ordered_at.take_if(|(at, _)| core.ran_since(*at) > owed).is_some() {
            return Some(Kind::OrderToCampaignIgnored { epoch: state.epoch, owed });
        }
        let (granted, granted_at) = self.granted;
        let is_majority = |voters: &VoterSet| {
            voters.keys().map(node_of).filter(|&it| it == node || granted >> it & 1 == 1).count() >= voters.majority()
        };
        let has_won =
            state.role == RoleKind::Candidate && granted != 0 && core.mirror.majorities().iter().all(is_majority);
        if has_won && core.ran_since(granted_at) > owed {
            self.granted = Default::default();
            return Some(Kind::WinnerDoesNotLead { epoch: state.epoch, owed });
        }
        let owed = core.step.leader_timeout.max(core.step.election_timeout) * SILENT_TIMEOUTS_MAX;
        (core.ran_since(self.active_at) > owed && !self.has_campaigned).then(|| {
            self.active_at = core.step.running;
            Kind::NeverCampaigns { epoch: state.epoch, owed }
        })
    }
}

/// Whether a message may permit a campaign in its sender's epoch, although its receiver cannot tell that from a label.
pub(super) fn is_order_of_sender(message: &RaftMessage) -> bool {
    let is_transfer_without_epoch = message.kind == MessageKind::TransferRequest && message.epoch.is_none();
    message.kind == MessageKind::TimeoutNow || is_transfer_without_epoch
}

fn campaigns(role: RoleKind) -> bool {
    matches!(role, RoleKind::Prospective | RoleKind::Candidate)
}

/// hashicorp/raft looks at the time of its last contact once in up to two timeouts, and openraft adds a wait for a short log.
const SILENT_TIMEOUTS_MAX: u32 = 8;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Violation;
    use crate::check::fixture::Stage;
    use crate::check::fixture::library::{accepts, appends, asks, heartbeat, library, votes};
    use crate::check::timing::timers_are_kept::TimersAreKept;

    /// Node 1 has answered its leader at 500 ms.
    fn following() -> Stage {
        let mut stage = library(TimersAreKept::default());
        stage.gets(1, 500, appends(0, 3..3)).unwrap();
        stage.sends(1, accepts(0, 3)).unwrap();
        stage
    }

    fn campaigns_at(stage: &mut Stage, millis: u64) -> Result<(), Violation> {
        stage.runs_until(1, millis)?;
        stage.is(1, RoleKind::Candidate, 4)
    }

    #[test]
    fn a_follower_waits_for_its_timer() {
        campaigns_at(&mut following(), 534).unwrap();
        assert!(campaigns_at(&mut following(), 533).unwrap_err().message.contains("33ms after it answered its leader"));
    }

    #[test]
    fn only_a_fetch_of_a_higher_offset_shows_that_the_timer_has_restarted() {
        let fetches_and_campaigns = |next_offset| {
            let mut stage = library(TimersAreKept::default());
            stage.sends(1, RaftMessage { kind: MessageKind::Fetch, ..accepts(0, 2) })?;
            stage.gets(1, 500, RaftMessage { kind: MessageKind::FetchResponse, ..heartbeat(0) })?;
            stage.sends(1, RaftMessage { kind: MessageKind::Fetch, ..accepts(0, next_offset) })?;
            campaigns_at(&mut stage, 533)
        };
        fetches_and_campaigns(2).unwrap();
        assert!(fetches_and_campaigns(3).unwrap_err().message.contains("33ms after it answered its leader"));
    }

    #[test]
    fn a_vote_restarts_the_timer() {
        let mut stage = following();
        stage.gets(1, 590, asks(2, 3, (3, 2))).unwrap();
        stage.is(1, RoleKind::Unattached, 3).unwrap();
        stage.sends(1, votes(2, 3, true)).unwrap();
        assert!(campaigns_at(&mut stage, 600).unwrap_err().message.contains("10ms after it granted a vote"));
    }

    #[test]
    fn an_order_to_campaign_is_obeyed_at_once() {
        let ordered = || {
            let mut stage = following();
            stage.see(1, ObservedEvent::AppliedUpTo { end: Offset(3), machine: 0 }).unwrap();
            stage.gets(1, 501, RaftMessage { kind: MessageKind::TimeoutNow, ..heartbeat(0) }).unwrap();
            stage
        };
        campaigns_at(&mut ordered(), 502).unwrap();
        assert!(ordered().runs_until(1, 527).unwrap_err().message.contains("ordered that"));
    }

    #[test]
    fn a_transfer_permits_a_campaign_in_the_epoch_of_its_sender() {
        let campaigns_in_epoch_3 = |sender_epoch| {
            let mut stage = library(TimersAreKept::default());
            stage.is(0, RoleKind::Leader, sender_epoch)?;
            let transfer = RaftMessage { kind: MessageKind::TransferRequest, ..RaftMessage::default() };
            stage.sends(0, RaftMessage { peer: 1, ..transfer })?;
            stage.gets(1, 490, transfer)?;
            stage.gets(1, 500, RaftMessage { epoch: Some(Epoch(3)), ..appends(0, 3..3) })?;
            stage.follows(1, 0, 3)?;
            stage.sends(1, RaftMessage { epoch: Some(Epoch(3)), ..accepts(0, 3) })?;
            campaigns_at(&mut stage, 501)
        };
        campaigns_in_epoch_3(3).unwrap();
        assert!(campaigns_in_epoch_3(2).unwrap_err().message.contains("1ms after it answered its leader"));
    }

    #[test]
    fn a_candidate_with_a_majority_leads() {
        let mut stage = following();
        campaigns_at(&mut stage, 600).unwrap();
        stage.gets(1, 610, votes(2, 4, true)).unwrap();
        assert!(stage.runs_until(1, 636).unwrap_err().message.contains("is still a candidate"));
    }

    /// Seed 1374 of `frequent_slow_sync` with hashicorp/raft.
    #[test]
    fn votes_lapse_when_the_next_election_begins() {
        let asks_for_pre_votes_of = |epoch| {
            let mut stage = following();
            campaigns_at(&mut stage, 600)?;
            stage.gets(1, 610, votes(2, 4, true))?;
            stage.sends(1, RaftMessage { kind: MessageKind::PreVoteRequest, ..asks(2, epoch, (3, 2)) })?;
            stage.runs_until(1, 636)
        };
        asks_for_pre_votes_of(5).unwrap();
        assert!(asks_for_pre_votes_of(4).unwrap_err().message.contains("is still a candidate"));
    }

    #[test]
    fn a_core_that_campaigns_on_request_still_needs_its_timer() {
        Allowance::UnpromptedCampaign.still_reports("never_campaigns", following, |stage, variant| {
            let millis = variant.pick(501, 1301);
            campaigns_at(stage, millis)
        });
    }
}
