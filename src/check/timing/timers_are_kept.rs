//! A voter keeps each role as long as its timers say, by its own clock: no shorter, and no longer.
//!
//! A timer that fires early disturbs a healthy leader or a candidate that is about to win. One that fires late makes an outage
//! longer. Neither loses a record, and a leader is still elected in the end, so no other property notices.
//!
//! | role | ends by itself after | counted from |
//! |---|---|---|
//! | follower | the fetch timeout | the leader's last answer |
//! | follower of a leader that has resigned | the wait for its place among the successors | the first EndQuorumEpoch |
//! | unattached, prospective, candidate, resigned | one to two election timeouts | the start of the role, or its last vote |
//! | leader | one and a half fetch timeouts | the last fetches of a majority, or the last write of a disk that hangs |
//!
//! A later epoch does not restart the timer of a voter without a leader. Otherwise a candidate that cannot win would keep the
//! others from campaigning. The time in which a vote waits for the disk does not count. A prospective voter returns to its leader
//! when it hears from it, unless that leader has resigned. A node that is asked to stop waits only if it has led, and only until
//! the deadline.
//!
//! Rivals change two of these timers: see [`turns`].
//!
//! FetchSnapshot counts as a fetch for both sides. While a voter installs a snapshot it does not campaign, and afterwards its timer
//! begins anew (R17).
//!
//! A follower or an unattached node that may not campaign (R21) has no timer. A voter record restarts the leader's timer (R20), and a
//! leader that has removed itself resigns in the step that commits its removal. A leader with a damaged log may resign at any time.
//!
//! Another core stands still during a sync, and has timers of its own. [`campaigns`] and [`resignations`] have its wider limits.
//!
//! Source: Kafka's `QuorumState`; KIP-595 (the waits of successors); KIP-996 (check-quorum and pre-votes).

mod campaigns;
mod resignations;
mod turns;

use std::time::Duration;

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::step::{NEVER, Outbound, StepInput};
use crate::check::timing::timers_are_kept::turns::Turns;
use crate::check::{
    BuiltIn, Description, Evidence, Interests, Mirror, NodeSettings, NodeTime, Subject, Violation, of_node,
};
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{BeginQuorumEpochRequest, EndQuorumEpochRequest, ErrorCode, Request};
use crate::raft::note::{Note, SnapshotNote};
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct TimersAreKept {
    /// By dense number.
    nodes: Vec<Timers>,
    cores: Vec<(resignations::Resignations, campaigns::Campaigns)>,
    roles: u64,
}

/// The timers of one process. All instants are those of its own clock.
#[derive(Debug, Default)]
struct Timers {
    /// `None` before its first role.
    role: Option<(RoleKind, Epoch)>,
    /// The role may end by itself from here on.
    earliest: Instant,
    /// The role must have ended by then.
    latest: Instant,
    /// Whether the leader of this epoch has told the node that it resigned.
    is_leader_gone: bool,
    is_installing: bool,
    /// Whether it may hand over at any time (R27).
    has_found_damage: bool,
    /// The connection of a follower's unanswered Fetch.
    fetching_on: Option<u64>,
    /// For a leader, when each voter has fetched last. Its own entry is [`NEVER`].
    fetched: LiteMap<ReplicaId, Instant>,
    /// The flushed end, and the time of the step in which it moved.
    flushed: (Offset, Instant),
    /// When the node must begin to close its log, once it is asked to stop.
    stop_by: Option<Instant>,
    step: CurrentStep,
    turns: Turns,
}

/// The effect of the current step's input on the timers.
#[derive(Clone, Copy, Debug, Default)]
struct CurrentStep {
    at: Instant,
    /// [`Timers::earliest`] before the step. It stays if the input turns out not to count.
    earliest_before: Instant,
    /// The connection on which the leader's answer arrives.
    answered_on: Option<u64>,
    /// The epoch whose leader resigns, and when this successor must campaign.
    resignation: Option<(Epoch, Instant)>,
    /// Whether only the election timer may end a pre-vote in this step.
    must_keep_pre_vote: bool,
}

impl BuiltIn for TimersAreKept {
    const DESCRIPTION: Description = Description {
        name: "timers_are_kept",
        statement: "A voter campaigns, leads, steps down and stops when its timers or its messages say so, no earlier and no \
                    later (Raft figure 2, KIP-595, KIP-996).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::LEADER, Evidence::MESSAGES, Evidence::LOG],
        judges: Subject::Steps,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        let of_steps = Interests::STEP | Interests::NOTED | Interests::OUTBOUND | Interests::SNAPSHOT_NOTED;
        let of_cores = Interests::CORE_STEP | Interests::SENDS | Interests::ELECTION;
        of_steps | of_cores | Interests::VOTERS | Interests::ELECTION_MESSAGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if seen.allows(Allowance::OtherSteps) {
            return self.observe_core(seen);
        }
        let Some(mirror) = seen.ledger.node(node).filter(|mirror| mirror.time.is_known) else { return Ok(()) };
        let timers = of_node(&mut self.nodes, node);
        let judged = match seen.observation.what {
            ObservedEvent::Step(step) => timers.on_step(mirror, node, step.input),
            ObservedEvent::Noted(&Note::Became { role, epoch, .. }) => {
                self.roles += 1;
                if role == RoleKind::Resigned && (is_removed(seen, mirror) || timers.has_found_damage) {
                    timers.step.earliest_before = mirror.time.now.monotonic;
                }
                timers.on_became(mirror, node, role, epoch)
            }
            ObservedEvent::Noted(note) => {
                timers.on_note(&mirror.time, note);
                Ok(())
            }
            ObservedEvent::SnapshotNoted(note) => {
                timers.on_snapshot(&mirror.time, note);
                Ok(())
            }
            ObservedEvent::Outbound { connection, what } => {
                timers.on_outbound(connection, what);
                Ok(())
            }
            ObservedEvent::Answered { request, response } => {
                timers.turns.on_answered(node, request, response);
                Ok(())
            }
            ObservedEvent::Stepped { .. }
                if seen.kinds.overlap(Interests::VOTERS) && matches!(timers.role, Some((RoleKind::Leader, _))) =>
            {
                timers.count_anew(mirror, node);
                Ok(())
            }
            _ => Ok(()),
        };
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.roles
    }
}

impl TimersAreKept {
    fn observe_core(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::Sends(order) = seen.observation.what
            && campaigns::is_order_of_sender(order)
        {
            of_node(&mut self.cores, order.peer).1.release(seen.state().map(|leader| leader.epoch));
        }
        let process = of_node(&mut self.cores, seen.observation.node);
        let Some(core) = seen.core_node() else {
            *process = Default::default();
            return Ok(());
        };
        let of_leader = process.0.observe(seen, &core, &mut self.roles);
        let of_voter = process.1.observe(seen, &core, &mut self.roles);
        of_leader.or(of_voter).map_or(Ok(()), |kind| self.doubted(seen, kind))
    }
}

impl Timers {
    fn on_step(&mut self, mirror: &Mirror, node: usize, input: StepInput<'_>) -> Result<(), Kind> {
        let (time, now) = (&mirror.time, mirror.time.now.monotonic);
        if let StepInput::Start(_) = input {
            *self = Timers::default();
        }
        let (Some((role, epoch)), Some(state)) = (self.role, mirror.state) else { return Ok(()) };
        if self.flushed.0 != state.flushed {
            self.flushed = (state.flushed, self.step.at);
        }
        let has_voted = role == RoleKind::Candidate || (role == RoleKind::Unattached && state.vote.is_some());
        if has_voted && (matches!(input, StepInput::DiskDone) || time.disk_idle_since.is_none()) {
            self.latest = self.latest.max(now + 2 * time.settings.election_timeout);
        }
        if let Some(stop_by) = self.stop_by {
            let late = time.disk_idle_since.and_then(|idle| time.late_by(stop_by.max(idle)));
            return late.map_or(Ok(()), |late| Err(Kind::ShutdownOverdue { late }));
        }
        if role == RoleKind::Leader && !mirror.may_campaign() {
            self.latest = self.latest.min(self.step.at);
        }
        let has_timer = mirror.may_campaign() || !matches!(role, RoleKind::Follower | RoleKind::Unattached);
        if let Some(late) =
            time.late_by(self.latest).filter(|_| has_timer && !state.withholds_vote && !self.is_installing)
        {
            let reason = match role {
                RoleKind::Leader if !mirror.may_campaign() => {
                    return Err(Kind::RemovedLeaderLeadsOn { role, epoch, late });
                }
                RoleKind::Leader => "the time in which a majority of the voters had to fetch",
                RoleKind::Follower if self.is_leader_gone => "its turn to succeed the leader that has resigned",
                RoleKind::Follower if self.turns.is_due => {
                    "it refused a shorter log, although it had given up its leader"
                }
                RoleKind::Follower => "its fetch timeout",
                // The request of the last step has ended the role.
                RoleKind::Prospective if self.latest == self.step.at => {
                    "a BeginQuorumEpoch or EndQuorumEpoch of its epoch"
                }
                _ => "its election timeout",
            };
            return Err(Kind::RoleEndsLate { role, epoch, late, reason });
        }
        self.step = CurrentStep { at: now, earliest_before: self.earliest, ..CurrentStep::default() };
        self.turns.on_input(mirror, input);
        self.on_input(mirror, node, (role, epoch), input);
        Ok(())
    }

    fn on_input(&mut self, mirror: &Mirror, node: usize, (role, epoch): (RoleKind, Epoch), input: StepInput<'_>) {
        let now = mirror.time.now.monotonic;
        match (role, input) {
            (_, StepInput::Tick) => self.step.must_keep_pre_vote = true,
            (RoleKind::Leader, StepInput::Resign) => self.step.earliest_before = now,
            (_, StepInput::Shutdown { deadline }) => {
                let has_successors = matches!(role, RoleKind::Leader | RoleKind::Resigned)
                    && mirror.voters().iter().any(|voter| voter.key.id.0 as usize != node);
                self.stop_by = Some(if has_successors { deadline } else { now });
            }
            (RoleKind::Follower, StepInput::PeerResponse { connection, response }) => {
                self.on_fetch_answer(&mirror.time, connection, response.error, response.epoch);
            }
            (_, StepInput::PeerRequest { request, .. }) => self.on_request(mirror, node, (role, epoch), request),
            // A FetchSnapshot counts as a fetch, for the follower and for the leader.
            (RoleKind::Follower, StepInput::PeerFetchSnapshotResponse { connection, response }) => {
                self.on_fetch_answer(&mirror.time, connection, response.fetch_error(), response.epoch);
            }
            (RoleKind::Leader, StepInput::PeerFetchSnapshot { request, .. }) if request.epoch == epoch => {
                self.on_fetch(mirror, request.replica);
            }
            _ => {}
        }
    }

    /// An answer of the leader postpones the campaign of a follower, unless the leader has resigned since.
    fn on_fetch_answer(&mut self, time: &NodeTime, connection: u64, error: ErrorCode, epoch: Epoch) {
        let is_awaited = self.fetching_on.take_if(|on| *on == connection).is_some();
        if error == ErrorCode::None && self.role == Some((RoleKind::Follower, epoch)) && !self.is_leader_gone {
            self.latest = time.now.monotonic + time.settings.fetch_timeout;
            self.earliest = if is_awaited { self.latest } else { self.earliest };
            self.step.answered_on = Some(connection);
        }
    }

    /// Fetches of voters keep the leader in office.
    fn on_fetch(&mut self, mirror: &Mirror, replica: Option<ReplicaKey>) {
        let voter = replica.filter(|key| mirror.voters().contains(*key));
        if let Some(fetched) = voter.and_then(|key| self.fetched.get_mut(&key.id)) {
            *fetched = mirror.time.now.monotonic;
            self.follow_majority(mirror);
        }
    }

    fn on_request(&mut self, mirror: &Mirror, node: usize, (role, epoch): (RoleKind, Epoch), request: &Request) {
        let (settings, now) = (&mirror.time.settings, mirror.time.now.monotonic);
        match (role, request) {
            (RoleKind::Leader, Request::Fetch(fetch)) if fetch.epoch == epoch => self.on_fetch(mirror, fetch.replica),
            // A message of the leader that was sent before its resignation must not end the campaign of a successor.
            (
                RoleKind::Prospective,
                Request::BeginQuorumEpoch(BeginQuorumEpochRequest { epoch: theirs, .. })
                | Request::EndQuorumEpoch(EndQuorumEpochRequest { epoch: theirs, .. }),
            ) if self.is_leader_gone && *theirs == epoch => self.step.must_keep_pre_vote = true,
            // The leader is at work, and needs the fetches of this voter.
            (RoleKind::Prospective, Request::BeginQuorumEpoch(begin)) if begin.epoch == epoch => self.latest = now,
            (_, Request::EndQuorumEpoch(end)) if end.epoch >= epoch => {
                self.step.resignation = Some((end.epoch, now + successor_wait(settings, end, node)));
                if (role, epoch) == (RoleKind::Prospective, end.epoch) {
                    self.latest = now;
                }
                self.heed_resignation();
            }
            _ => {}
        }
    }

    fn on_became(&mut self, mirror: &Mirror, node: usize, role: RoleKind, epoch: Epoch) -> Result<(), Kind> {
        let (time, now) = (&mirror.time, mirror.time.now.monotonic);
        if self.is_installing && matches!(role, RoleKind::Prospective | RoleKind::Candidate) {
            return Err(Kind::CampaignsDuringInstall { epoch });
        }
        let before = self.role.replace((role, epoch));
        if let Some((left, left_epoch)) = before
            && let Some(early) = self.too_early_by(mirror, left, (role, epoch == left_epoch))
        {
            return Err(Kind::RoleEndsEarly { role: left, epoch: left_epoch, early, next_role: role });
        }
        let (settings, inherited) = (&time.settings, (self.earliest, self.latest));
        self.restart_election_timer(time);
        match (before.map(|(left, _)| left), role) {
            (Some(RoleKind::Unattached | RoleKind::Candidate | RoleKind::Resigned), RoleKind::Unattached) => {
                (self.earliest, self.latest) = inherited;
            }
            // The timer goes on, unless the pre-vote is lost.
            (Some(RoleKind::Prospective), RoleKind::Unattached) => self.earliest = inherited.0,
            (_, RoleKind::Follower) => {
                (self.earliest, self.latest) = (now + settings.fetch_timeout, now + settings.fetch_timeout)
            }
            (_, RoleKind::Leader) => self.count_anew(mirror, node),
            _ => {}
        }
        self.begin_turns(before, role, epoch);
        self.is_leader_gone &= role == RoleKind::Prospective;
        self.fetching_on = None;
        self.step.answered_on = None;
        self.heed_resignation();
        Ok(())
    }

    /// How much too early the node leaves a role, if only a timer can make it take the new one.
    fn too_early_by(
        &self,
        mirror: &Mirror,
        left: RoleKind,
        (role, is_same_epoch): (RoleKind, bool),
    ) -> Option<Duration> {
        let time = &mirror.time;
        let due = match (left, role) {
            // A lone voter campaigns as soon as it starts.
            _ if self.stop_by.is_some() || mirror.voters().len() == 1 && role == RoleKind::Prospective => return None,
            (_, RoleKind::Prospective) => self.earliest,
            (RoleKind::Prospective, RoleKind::Candidate) if self.turns.must_yield() && !self.is_leader_gone => {
                self.step.earliest_before
            }
            (RoleKind::Prospective, RoleKind::Follower | RoleKind::Unattached)
                if is_same_epoch && self.step.must_keep_pre_vote =>
            {
                self.earliest
            }
            (RoleKind::Leader, RoleKind::Resigned) => {
                let is_unflushed = mirror.state.is_some_and(|state| state.flushed < state.log_end);
                let hangs_from = self.flushed.1 + check_quorum_timeout(&time.settings);
                self.step.earliest_before.min(if is_unflushed { hangs_from } else { NEVER })
            }
            _ => return None,
        };
        time.early_by(due)
    }

    fn on_note(&mut self, time: &NodeTime, note: &Note) {
        let role = self.role.map(|(role, _)| role);
        match (role, note) {
            // The candidate gets time to win. A voter that may vote again gets its first timer.
            (Some(RoleKind::Unattached | RoleKind::Prospective), Note::Voted { .. })
            | (Some(RoleKind::Unattached), Note::Recovered | Note::NewVoter) => self.restart_election_timer(time),
            (Some(RoleKind::Follower), Note::VoteRefused { .. }) => self.on_refusal(time),
            (_, Note::StaleAnswer | Note::Contradiction { .. }) => self.discount_answer(),
            _ => {}
        }
    }

    fn on_snapshot(&mut self, time: &NodeTime, note: &SnapshotNote) {
        let now = time.now.monotonic;
        match note {
            SnapshotNote::Damaged { .. } => self.has_found_damage = true,
            SnapshotNote::Installing { .. } => self.is_installing = true,
            SnapshotNote::Installed { .. } => {
                self.is_installing = false;
                match self.role {
                    // A successor whose turn has come campaigns at once.
                    Some((RoleKind::Follower, _)) if self.is_leader_gone => self.latest = self.latest.max(now),
                    Some((RoleKind::Follower, _)) => {
                        self.latest = now + time.settings.fetch_timeout;
                        self.earliest = self.latest;
                    }
                    _ => self.restart_election_timer(time),
                }
            }
            // The leader has offered a snapshot that the node may not install.
            SnapshotNote::KeepsLog { .. } => self.discount_answer(),
            _ => {}
        }
    }

    fn on_outbound(&mut self, connection: u64, what: Outbound<'_>) {
        match what {
            Outbound::Sent { request: Request::Fetch(_), .. } | Outbound::SentFetchSnapshot { .. } => {
                self.fetching_on = Some(connection)
            }
            // The answer was a duplicate.
            Outbound::Closed if self.step.answered_on == Some(connection) && self.fetching_on.is_none() => {
                self.discount_answer();
            }
            _ => {}
        }
    }

    fn restart_election_timer(&mut self, time: &NodeTime) {
        let (now, timeout) = (time.now.monotonic, time.settings.election_timeout);
        (self.earliest, self.latest) = (now + timeout, now + 2 * timeout);
    }

    /// The answer of this step does not postpone the campaign.
    fn discount_answer(&mut self) {
        if self.step.answered_on.take().is_some() {
            self.earliest = self.step.earliest_before;
        }
    }

    /// Sets the timer of a successor, if the node follows the leader that resigns in this step.
    fn heed_resignation(&mut self) {
        let follows = |(epoch, _): &mut (Epoch, Instant)| self.role == Some((RoleKind::Follower, *epoch));
        let Some((_, due)) = self.step.resignation.take_if(follows) else { return };
        let due = if self.is_leader_gone { due.min(self.latest) } else { due };
        (self.earliest, self.latest, self.is_leader_gone) = (due, due, true);
    }

    /// The leader gives each of its voters a whole timeout.
    fn count_anew(&mut self, mirror: &Mirror, node: usize) {
        let (voters, now) = (mirror.voters().iter().map(|voter| voter.key.id), mirror.time.now.monotonic);
        self.fetched = voters.map(|id| (id, if id.0 as usize == node { NEVER } else { now })).collect();
        self.follow_majority(mirror);
    }

    /// Sets the leader's check-quorum timer after a fetch. Kafka restarts this timer each time that a majority has fetched since the last
    /// restart. So the leader may stay for up to two timeouts after the oldest fetch of that majority.
    fn follow_majority(&mut self, mirror: &Mirror) {
        let (majority, now) = (mirror.voters().majority(), mirror.time.now.monotonic);
        let has_majority = |since: &Instant| self.fetched.values().filter(|&at| at >= since).count() >= majority;
        let heard = self.fetched.values().copied().filter(has_majority).max().unwrap_or(NEVER);
        let timeout = check_quorum_timeout(&mirror.time.settings);
        self.earliest = heard + timeout;
        self.latest = if heard == NEVER { NEVER } else { (heard + 2 * timeout).min(now + timeout) };
    }
}

/// Whether neither the node's own voters nor the committed ones name it.
fn is_removed(seen: &Seen<'_>, mirror: &Mirror) -> bool {
    let lacks_it = |voters: &VoterSet| mirror.state.is_some_and(|state| !voters.contains(state.key));
    lacks_it(mirror.voters()) && seen.ledger.committed_voters().is_some_and(lacks_it)
}

/// (Kafka: `LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR`.)
fn check_quorum_timeout(settings: &NodeSettings) -> Duration {
    settings.fetch_timeout * 3 / 2
}

/// The first successor campaigns at once, the last one after half of the longest wait, and each one before it after half the wait of
/// the next. (Kafka: `strictExponentialElectionBackoffMs`.)
fn successor_wait(settings: &NodeSettings, end: &EndQuorumEpochRequest, node: usize) -> Duration {
    let count = end.successors.len();
    match end.successors.iter().position(|key| key.id.0 as usize == node).unwrap_or(count) {
        0 => Duration::ZERO,
        place => (place..count).fold(settings.election_backoff_max, |wait, _| wait / 2).max(Duration::from_millis(1)),
    }
}

#[cfg(test)]
mod tests;
