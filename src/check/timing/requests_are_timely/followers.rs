//! A leader or a candidate with another core leaves no [reliable](crate::check::core_process) peer out.
//!
//! | the node | sends | within this running time |
//! |---|---|---|
//! | a library's leader | any message to each voter | an election timeout |
//! | a library's leader | an append or a snapshot to a member that answers it, and lacks entries | four election timeouts |
//! | Kafka's leader | the response to a Fetch | a fetch timeout, or soon after the wait that the Fetch allows, if that is longer |
//! | a library's candidate | a vote request to each voter | a quarter of an election timeout |
//!
//! A leader owes nothing while it hands its role over. It may also fall silent when it has lost the majority, so that the others
//! elect another. That silence may outlast the fault, and ends with the leader's next message. A candidate whose calls can fail
//! unseen is not judged, because it may have taken a dead connection.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::{CoreNode, node_of};
use crate::check::deliveries::reached_by_majorities;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::check::of_node;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::view::RoleKind;

/// The peers of one process in its present role. All durations are running times.
#[derive(Debug, Default)]
pub(super) struct Followers {
    role: Option<(RoleKind, Epoch)>,
    is_leaving: bool,
    /// Whether faults may have cost a library's leader the majority since its last message.
    may_be_silent: bool,
    /// By dense number.
    peers: Vec<Peer>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    /// Since when the node owes it a message.
    waits_since: Option<Duration>,
    /// The running time that the response to its last Fetch may take, if the leader waits for records as long as it may.
    fetch_may_take: Duration,
    has_vote_request: bool,
    acknowledged: Offset,
    /// Whether it has accepted an append since it was last unreliable, so that the leader waits for no backoff.
    has_accepted: bool,
    /// Since when it answers the leader, lacks entries, and gets none.
    starves_since: Option<Duration>,
    answered_at: Duration,
    /// The last message to it. Responses can go on arriving from a member that the leader has removed.
    sent_at: Duration,
}

impl Followers {
    /// Follows a step or a message of the node, and counts the roles that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let Some(core) = seen.core_node().filter(|it| matches!(it.state.role, RoleKind::Leader | RoleKind::Candidate))
        else {
            self.role = None;
            return None;
        };
        let role = Some((core.state.role, core.state.epoch));
        if self.role != role {
            *self = Followers { role, ..Followers::default() };
            *judged += 1;
        }
        let ObservedEvent::Sends(message) = seen.observation.what else { return self.on_step(seen, &core) };
        self.is_leaving |= message.kind == MessageKind::TransferRequest;
        self.may_be_silent &= !message.may_be_of_leader();
        let peer = of_node(&mut self.peers, message.peer);
        peer.waits_since = None;
        peer.sent_at = if message.may_be_of_leader() { core.step.running } else { peer.sent_at };
        peer.has_vote_request |= message.kind == MessageKind::VoteRequest;
        if message.kind == MessageKind::AppendRequest || message.snapshot_end().is_some() {
            peer.starves_since = None;
        }
        None
    }

    fn on_step(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>) -> Option<Kind> {
        self.is_leaving |= core.step.is_asked_to_leave || seen.allows(Allowance::EndAfterDiskError);
        if self.is_leaving {
            return None;
        }
        let (is_leader, now) = (core.state.role == RoleKind::Leader, core.step.running);
        let is_fetched = !seen.allows(Allowance::PaperMessages);
        self.peers.iter_mut().enumerate().for_each(|(node, peer)| peer.has_accepted &= core.relies_on(node));
        let is_reliable =
            |voter: ReplicaKey| (voter.admits(core.state.key) || core.relies_on(node_of(voter))).then_some(());
        let is_kept =
            |voter: ReplicaKey| (voter.admits(core.state.key) || !core.may_have_lost(node_of(voter))).then_some(());
        if is_leader && !is_fetched && !self.may_be_silent {
            self.may_be_silent = reached_by_majorities(core.mirror.majorities(), is_kept).is_none();
        }
        let is_due = match is_leader {
            true => !self.may_be_silent && reached_by_majorities(core.mirror.majorities(), is_reliable).is_some(),
            false => !core.has_timeouts(),
        };
        let mut found = None;
        for node in core.other_voters() {
            let peer = of_node(&mut self.peers, node);
            if !is_due || !core.relies_on(node) || !core.is_settled_voter(node) || !is_leader && peer.has_vote_request {
                peer.waits_since = None;
            } else if !is_fetched {
                peer.waits_since.get_or_insert(now);
            }
            let owed = if is_leader { core.step.leader_timeout.max(peer.fetch_may_take) } else { core.step.prompt() };
            if peer.waits_since.take_if(|since| core.ran_since(*since) > owed).is_some() {
                let (role, epoch) = (core.state.role, core.state.epoch);
                found = Some(Kind::VoterLeftOut { role, epoch, voter_node: node, owed });
            }
        }
        let message = core.step.message.filter(|message| is_leader && message.follows(core.state.epoch));
        found.or(message.and_then(|message| self.on_follower(core, &message)))
    }

    fn on_follower(&mut self, core: &CoreNode<'_>, message: &RaftMessage) -> Option<Kind> {
        let (leader, step, peer) = (core.state, core.step, of_node(&mut self.peers, message.peer));
        if message.kind == MessageKind::Fetch {
            peer.waits_since = core.other_voters().any(|voter| voter == message.peer).then_some(step.running);
            peer.fetch_may_take = message.max_wait.unwrap_or_default() + step.prompt();
            return None;
        }
        peer.acknowledged = peer.acknowledged.max(message.acknowledged(leader.epoch).unwrap_or_default());
        peer.has_accepted |= message.kind == MessageKind::AppendResponse && core.relies_on(message.peer);
        let was_silent = core.ran_since(std::mem::replace(&mut peer.answered_at, step.running)) > step.election_timeout;
        let is_removed = core.ran_since(peer.sent_at) > step.election_timeout;
        if was_silent || is_removed || peer.acknowledged >= leader.log_end || core.has_timeouts() && !peer.has_accepted
        {
            peer.starves_since = None;
            return None;
        }
        let owed = step.election_timeout * STARVING_TIMEOUTS_MAX;
        peer.starves_since.get_or_insert(step.running);
        peer.starves_since.take_if(|since| core.ran_since(*since) > owed)?;
        let (matched_offset, end_offset) = (peer.acknowledged, leader.log_end);
        Some(Kind::FollowerGetsNoEntries {
            epoch: leader.epoch,
            follower_node: message.peer,
            matched_offset,
            end_offset,
            owed,
        })
    }
}

/// A leader may wait for the result of a snapshot that the network has lost.
const STARVING_TIMEOUTS_MAX: u32 = 4;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::check::fixture::library::{accepts, appends, asks, heartbeat, library};
    use crate::check::timing::requests_are_timely::RequestsAreTimely;
    use crate::check::{Evidence, Violation};

    /// For 500 ms, the leader sends these messages every 50 ms, and node 1 answers with this acknowledgement.
    fn leads(sent: &[RaftMessage], acknowledged: u64) -> Result<(), Violation> {
        let mut stage = library(RequestsAreTimely::default());
        (1..=10).try_for_each(|beat| {
            stage.gets(0, beat * 50, accepts(1, acknowledged))?;
            sent.iter().try_for_each(|message| stage.sends(0, *message))
        })
    }

    #[test]
    fn a_leader_sends_to_every_voter() {
        leads(&[heartbeat(1), heartbeat(2)], 3).unwrap();
        assert!(leads(&[heartbeat(1)], 3).unwrap_err().message.contains("has sent nothing to voter 2"));
    }

    #[test]
    fn a_leader_that_has_lost_the_majority_owes_nothing_until_it_sends_again() {
        let new_stage = || library(RequestsAreTimely::default());
        Allowance::LostCall.still_reports("voter_left_out", new_stage, |stage, variant| {
            stage.runs_until(0, 50)?;
            stage.gets(0, 200, accepts(1, 3))?;
            if variant.pick(false, true) {
                stage.sends(0, heartbeat(2))?;
            }
            stage.runs_until(0, 250)?;
            stage.runs_until(0, 400)
        });
    }

    #[test]
    fn kafkas_leader_answers_within_the_fetch_timeout_or_soon_after_a_longer_wait() {
        let holds_fetch = |max_wait_millis, held_millis| {
            let mut stage = library(RequestsAreTimely::default());
            stage.shows_only(Evidence::VIEW | Evidence::LOG | Evidence::MESSAGES | Evidence::WIRE);
            let max_wait = Some(Duration::from_millis(max_wait_millis));
            stage.gets(0, 0, RaftMessage { kind: MessageKind::Fetch, max_wait, ..accepts(1, 3) })?;
            stage.runs_until(0, held_millis)
        };
        holds_fetch(20, 100).unwrap();
        assert!(holds_fetch(20, 101).unwrap_err().message.contains("to voter 1 for more than 100ms"));
        holds_fetch(200, 225).unwrap();
        assert!(holds_fetch(200, 226).unwrap_err().message.contains("to voter 1 for more than 225ms"));
    }

    #[test]
    fn a_follower_that_lacks_entries_gets_more_than_heartbeats() {
        leads(&[appends(1, 2..3), heartbeat(2)], 2).unwrap();
        assert!(leads(&[heartbeat(1), heartbeat(2)], 2).unwrap_err().message.contains("only below 2 of 3"));
    }

    #[test]
    fn a_candidate_asks_every_voter() {
        let campaigns = |voters: &[usize]| {
            let mut stage: Stage = library(RequestsAreTimely::default());
            stage.is(1, RoleKind::Candidate, 3)?;
            voters.iter().try_for_each(|&voter| stage.sends(1, asks(voter, 3, (3, 2))))?;
            stage.runs_until(1, 10)?;
            stage.runs_until(1, 36)
        };
        campaigns(&[0, 2]).unwrap();
        assert!(
            campaigns(&[0]).unwrap_err().message.contains("is candidate in epoch 3, and has sent nothing to voter 2")
        );
    }
}
