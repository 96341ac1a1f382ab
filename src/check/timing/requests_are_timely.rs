//! A node sends the requests of its role when they are due, and repeats them until they are answered.
//!
//! | role | sends | to | until |
//! |---|---|---|---|
//! | follower, unattached | Fetch, or FetchSnapshot during a download | any node | the role ends |
//! | prospective, candidate | Vote | every voter | that voter has answered, or the election is lost |
//! | prospective | Vote, again | a voter that has refused, and asks for pre-votes with a shorter log (R30) | that voter has answered again |
//! | leader | BeginQuorumEpoch | every voter that has not fetched for half a fetch timeout | it fetches again |
//! | resigned | EndQuorumEpoch | every voter | that voter has answered |
//!
//! The first request is due at once, and the next one after the retry backoff: counted from the response, from the loss of the
//! connection, or from the request timeout. A leader looks for silent voters once in half a fetch timeout. An attempt to connect
//! counts as a request. Nothing is due while a leader writes its quorum-state, while another node's disk is busy, or while a voter
//! has no quorum-state. The disk is busy while a follower writes a chunk of a snapshot or installs it (R17).
//!
//! A request that is never repeated costs nothing on a healthy network. After a lost message it costs a whole timeout.
//!
//! The network client of another core adds waits of its own. [`followers`] has its wider limits.
//!
//! Source: Kafka's `RequestManager`, and the `poll` of each state in `KafkaRaftClient`.

mod followers;

use std::cmp::Ordering;
use std::time::Duration;

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::step::{NEVER, Outbound, StepInput};
use crate::check::timing::rivals::Rival;
use crate::check::{
    BuiltIn, Description, Evidence, Interests, Mirror, NodeSettings, NodeTime, State, Subject, Violation, of_node,
};
use crate::ids::ReplicaKey;
use crate::raft::message::{ErrorCode, Request, Response, ResponseBody};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct RequestsAreTimely {
    /// By dense number.
    nodes: Vec<Requests>,
    cores: Vec<followers::Followers>,
    roles: u64,
}

/// The requests that one process owes. All instants are those of its own clock.
#[derive(Debug, Default)]
struct Requests {
    /// The peer of each connection that the node has opened.
    peers: LiteMap<u64, usize>,
    /// One for each voter; only one while the node fetches.
    owed: Vec<Owed>,
    is_fetching: bool,
    /// The longest wait before a request is repeated.
    pause: Duration,
    is_stopping: bool,
    /// The sender of the current step's pre-vote.
    rival: Option<Rival>,
}

/// The next request to a peer.
#[derive(Clone, Copy, Debug, Default)]
struct Owed {
    /// The receiver; `None` for a Fetch, which may go to any voter.
    voter: Option<usize>,
    /// The node pauses from here on, and then sends the request.
    pause_from: Instant,
    /// No request is needed before this moment: the voter has fetched, or has given its final answer.
    needless_until: Instant,
    /// The connection of the unanswered request.
    awaited_on: Option<u64>,
    has_refused_vote: bool,
}

impl BuiltIn for RequestsAreTimely {
    const DESCRIPTION: Description = Description {
        name: "requests_are_timely",
        statement: "A node sends the messages of its role when they are due: a candidate asks every voter, and a leader leaves \
                    out no follower (Raft figure 2, Kafka's RequestManager).",
        needs: &[
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::HIGH_WATERMARK,
            Evidence::LOG_END,
            Evidence::MESSAGES,
            Evidence::LOG,
        ],
        judges: Subject::Steps,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::STEP
            | Interests::NOTED
            | Interests::OUTBOUND
            | Interests::VOTERS
            | Interests::CORE_STEP
            | Interests::SENDS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if seen.kinds.overlap(Interests::CORE_STEP | Interests::SENDS) {
            let found = of_node(&mut self.cores, node).observe(seen, &mut self.roles);
            return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
        }
        let Some(mirror) = seen.ledger.node(node).filter(|_| !seen.allows(Allowance::OtherSteps)) else {
            return Ok(());
        };
        let requests = of_node(&mut self.nodes, node);
        match (seen.observation.what, mirror.state) {
            (ObservedEvent::Step(_), None) => *requests = Requests::default(),
            (ObservedEvent::Step(step), Some(state)) => {
                if let Some(kind) = requests.overdue(mirror, &state) {
                    return self.violated(seen, kind);
                }
                requests.on_input(mirror, &state, step.input);
            }
            (ObservedEvent::Noted(&Note::Became { role, .. }), _) => {
                self.roles += 1;
                requests.begin_role(mirror, node, role);
            }
            (ObservedEvent::Noted(Note::VoteRefused { .. }), Some(state)) if state.role == RoleKind::Prospective => {
                requests.on_refusal(&mirror.time)
            }
            (ObservedEvent::Outbound { connection, what }, _) => requests.on_outbound(&mirror.time, connection, what),
            (ObservedEvent::Stepped { .. }, Some(state)) if state.role == RoleKind::Leader => {
                requests.follow_voters(mirror)
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.roles
    }
}

impl Requests {
    fn begin_role(&mut self, mirror: &Mirror, node: usize, role: RoleKind) {
        let settings = &mirror.time.settings;
        let voters = || mirror.voters().iter().map(|voter| voter.key.id.0 as usize);
        let owed = Owed { pause_from: mirror.time.now.monotonic, ..Owed::default() };
        // A node without voters asks its bootstrap servers.
        let asks_servers = mirror.voters().is_empty() && !settings.is_own_bootstrap;
        let has_others = asks_servers || voters().any(|voter| voter != node);
        self.is_fetching = role == RoleKind::Follower || (role == RoleKind::Unattached && has_others);
        let to_voter = |voter| Owed {
            voter: Some(voter),
            needless_until: if voter == node { NEVER } else { Instant::ZERO },
            ..owed
        };
        self.owed.clear();
        match self.is_fetching {
            true => self.owed.push(owed),
            false => self.owed.extend(voters().map(to_voter)),
        }
        let heartbeat = if role == RoleKind::Leader { heartbeat_period(settings) } else { Duration::ZERO };
        self.pause = settings.retry_backoff + heartbeat;
    }

    /// A leader calls no voter that it has removed. A new one has just fetched, and a request to its former key may
    /// still wait for its timeout.
    fn follow_voters(&mut self, mirror: &Mirror) {
        let (now, settings) = (mirror.time.now.monotonic, &mirror.time.settings);
        let pause_from = now + settings.request_timeout;
        let needless_until = now + 2 * heartbeat_period(settings);
        let owed = |voter| self.owed.iter().find(|owed| owed.voter == voter).copied();
        let voters = mirror.voters().iter().map(|voter| Some(voter.key.id.0 as usize));
        self.owed = voters
            .map(|voter| owed(voter).unwrap_or(Owed { voter, pause_from, needless_until, ..Owed::default() }))
            .collect();
    }

    /// The first request that the node should have sent by now.
    fn overdue(&self, mirror: &Mirror, state: &State) -> Option<Kind> {
        let time = &mirror.time;
        let due = |owed: &Owed| (owed.pause_from + self.pause).max(owed.needless_until);
        let owed = self.owed.iter().find(|owed| due(owed) < time.now.monotonic)?;
        let late = time.late_by(due(owed).max(mirror.may_send_since()?.max(time.running_since) + self.pause))?;
        // A former key of the candidate grants no vote.
        let is_own_key_dead = mirror.voters().find(state.key.id).is_some() && !mirror.voters().contains(state.key);
        let refusals = self.owed.iter().filter(|owed| owed.has_refused_vote).count() + usize::from(is_own_key_dead);
        let is_lost = self.is_stopping || refusals + mirror.voters().majority() > mirror.voters().len();
        let request = match state.role {
            RoleKind::Unattached if state.withholds_vote && state.epoch.0 == 0 => return None,
            RoleKind::Follower | RoleKind::Unattached => "Fetch",
            RoleKind::Prospective | RoleKind::Candidate if is_lost => return None,
            RoleKind::Prospective | RoleKind::Candidate => "Vote",
            RoleKind::Leader => "BeginQuorumEpoch",
            RoleKind::Resigned => "EndQuorumEpoch",
        };
        Some(Kind::RequestLate { role: state.role, epoch: state.epoch, request, asked_node: owed.voter, late })
    }

    fn on_input(&mut self, mirror: &Mirror, state: &State, input: StepInput<'_>) {
        let now = mirror.time.now.monotonic;
        self.rival = None;
        match input {
            StepInput::Shutdown { .. } => self.is_stopping = true,
            StepInput::Closed { connection } => self.end_wait(connection, now),
            StepInput::PeerResponse { connection, response } => {
                self.end_wait(connection, now);
                self.on_response(connection, response);
            }
            StepInput::PeerRequest { request: Request::Fetch(fetch), .. } if fetch.epoch == state.epoch => {
                self.on_fetch(mirror, state, fetch.replica);
            }
            StepInput::PeerRequest { request, .. } => self.rival = Rival::of(mirror, request),
            // A FetchSnapshot counts as a fetch, for the follower and for the leader.
            StepInput::PeerFetchSnapshotResponse { connection, .. } => self.end_wait(connection, now),
            StepInput::PeerFetchSnapshot { request, .. } if request.epoch == state.epoch => {
                self.on_fetch(mirror, state, request.replica);
            }
            _ => {}
        }
    }

    /// The node refuses a pre-vote. A rival with a shorter log would grant the pre-vote that it has refused earlier.
    fn on_refusal(&mut self, time: &NodeTime) {
        let behind = self.rival.filter(|rival| rival.log == Ordering::Less);
        let owed = behind.and_then(|rival| self.owed_to(Some(rival.id.0 as usize)));
        let now = time.now.monotonic;
        let is_asked_again = |owed: &Owed| owed.pause_from > now;
        if let Some(owed) = owed.filter(|owed| owed.has_refused_vote && !is_asked_again(owed)) {
            *owed = Owed { voter: owed.voter, pause_from: now, ..Owed::default() };
        }
    }

    /// A leader need not call a voter that fetches in its epoch.
    fn on_fetch(&mut self, mirror: &Mirror, state: &State, replica: Option<ReplicaKey>) {
        let voter = replica.filter(|key| state.role == RoleKind::Leader && mirror.voters().contains(*key));
        if let Some(owed) = voter.and_then(|key| self.owed_to(Some(key.id.0 as usize))) {
            owed.needless_until = mirror.time.now.monotonic + 2 * heartbeat_period(&mirror.time.settings);
        }
    }

    /// The request on this connection is answered or lost.
    fn end_wait(&mut self, connection: u64, now: Instant) {
        if let Some(owed) = self.owed.iter_mut().find(|owed| owed.awaited_on == Some(connection)) {
            (owed.pause_from, owed.awaited_on) = (now, None);
        }
    }

    /// An answer to a Vote or an EndQuorumEpoch is final, unless it is an error.
    fn on_response(&mut self, connection: u64, response: &Response) {
        let is_final = matches!(response.body, ResponseBody::Vote { .. } | ResponseBody::EndQuorumEpoch);
        if is_final
            && response.error == ErrorCode::None
            && !self.is_fetching
            && let Some(owed) = self.owed_on(connection)
        {
            owed.needless_until = NEVER;
            owed.has_refused_vote = response.body == ResponseBody::Vote { granted: false };
        }
    }

    fn on_outbound(&mut self, time: &NodeTime, connection: u64, what: Outbound<'_>) {
        let awaited_on = match what {
            // This connection may carry the exchange of listeners and no Raft request. So its loss does not start the retry backoff.
            Outbound::Opened { peer, .. } => {
                self.peers.insert(connection, peer);
                None
            }
            Outbound::Sent { .. } | Outbound::SentFetchSnapshot { .. } => Some(connection),
            Outbound::Received { .. } | Outbound::ReceivedFetchSnapshot { .. } => return,
            Outbound::Closed => {
                self.peers.remove(&connection);
                return;
            }
        };
        if let Some(owed) = self.owed_on(connection) {
            (owed.pause_from, owed.awaited_on) = (time.now.monotonic + time.settings.request_timeout, awaited_on);
        }
    }

    fn owed_on(&mut self, connection: u64) -> Option<&mut Owed> {
        let voter = if self.is_fetching { None } else { Some(*self.peers.get(&connection)?) };
        self.owed_to(voter)
    }

    fn owed_to(&mut self, voter: Option<usize>) -> Option<&mut Owed> {
        self.owed.iter_mut().find(|owed| owed.voter == voter)
    }
}

/// (Kafka: `LeaderState.beginQuorumEpochTimeoutMs`.)
fn heartbeat_period(settings: &NodeSettings) -> Duration {
    (settings.fetch_timeout / 2).max(Duration::from_millis(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, end, fetch, step};
    use crate::check::step::Step;

    /// Node 0 takes this role, and sends a request to nodes 1 and 2, on the connections with these numbers.
    fn stage(role: RoleKind) -> Stage {
        let mut stage = Stage::of(RequestsAreTimely::default(), 3);
        stage.begins_as(0, role).unwrap();
        for peer in 1..3 {
            let sent = Outbound::Sent { request: &end(2, &[]), version: 1, pause: Duration::ZERO };
            for what in [Outbound::Opened { peer, is_bootstrap: false }, sent] {
                stage.see(0, ObservedEvent::Outbound { connection: peer as u64, what }).unwrap();
            }
        }
        stage
    }

    fn answers(stage: &mut Stage, connection: u64, body: ResponseBody) {
        stage.handle(0, 10, StepInput::PeerResponse { connection, response: &answer(2, None, body) }).unwrap();
    }

    #[test]
    fn a_resignation_is_repeated_to_a_voter_that_has_not_answered() {
        let mut stage = stage(RoleKind::Resigned);
        answers(&mut stage, 1, ResponseBody::EndQuorumEpoch);
        stage.handle(0, 100, StepInput::Closed { connection: 2 }).unwrap();
        stage.handle(0, 120, StepInput::Tick).unwrap();
        let message = stage.handle(0, 150, StepInput::Tick).unwrap_err().message;
        assert!(message.ends_with("its next EndQuorumEpoch to node 2 was due 30ms ago"), "{message}");
    }

    #[test]
    fn a_request_is_repeated_after_its_timeout_unless_the_disk_is_busy() {
        let busy = Step { is_writing: true, ..step(2100, StepInput::Tick) };
        stage(RoleKind::Follower).see(0, ObservedEvent::Step(&busy)).unwrap();
        assert!(stage(RoleKind::Follower).handle(0, 2100, StepInput::Tick).is_err());
    }

    #[test]
    fn a_candidate_asks_until_the_election_is_decided() {
        let mut stage = stage(RoleKind::Candidate);
        answers(&mut stage, 1, ResponseBody::Vote { granted: false });
        assert!(stage.handle(0, 2100, StepInput::Tick).unwrap_err().message.contains("Vote to node 2"));
    }

    #[test]
    fn a_leader_calls_only_the_voters_that_do_not_fetch() {
        let mut stage = stage(RoleKind::Leader);
        stage.handle(0, 3000, StepInput::PeerRequest { connection: 9, request: &fetch(1, 0) }).unwrap();
        assert!(stage.handle(0, 3100, StepInput::Tick).unwrap_err().message.contains("BeginQuorumEpoch to node 2"));
    }
}
