//! The timers of a voter that has given up its leader, and gets the pre-vote of a rival (R30).
//!
//! - A follower that has returned from its own pre-vote, and has not heard from its leader since, campaigns as soon as it refuses a
//!   shorter log.
//! - A prospective voter that grants the pre-vote of a rival that goes first starts no election before its election timeout.

use std::cmp::Ordering;

use crate::check::step::StepInput;
use crate::check::timing::rivals::Rival;
use crate::check::timing::timers_are_kept::Timers;
use crate::check::{Mirror, NodeTime};
use crate::ids::Epoch;
use crate::raft::message::{Request, Response, ResponseBody};
use crate::raft::view::RoleKind;
use crate::time::Instant;

/// The rivals of a node in its present role.
#[derive(Debug, Default)]
pub(super) struct Turns {
    /// The fetch deadline of a follower that has returned from a pre-vote. An answer of the leader moves the follower's timer away.
    returned_until: Option<Instant>,
    /// Whether the leader has sent a request in this role, or in the step that began it.
    has_leader_called: bool,
    /// Whether the follower's turn has come.
    pub is_due: bool,
    /// Whether the node has granted the pre-vote of a rival that goes first.
    yields: bool,
    input: Input,
    /// Whether the node knew a leader before the current step.
    knew_leader: bool,
}

/// The input of the current step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Input {
    PreVote(Rival),
    CallOfLeader,
    GrantedVote,
    #[default]
    Other,
}

impl Turns {
    /// A step begins. The mirror has the state before that step.
    pub fn on_input(&mut self, mirror: &Mirror, input: StepInput<'_>) {
        self.input = match input {
            StepInput::PeerRequest { request: Request::BeginQuorumEpoch(_) | Request::EndQuorumEpoch(_), .. } => {
                Input::CallOfLeader
            }
            StepInput::PeerRequest { request, .. } => Rival::of(mirror, request).map_or(Input::Other, Input::PreVote),
            StepInput::PeerResponse { response, .. } if is_granted(response) => Input::GrantedVote,
            _ => Input::Other,
        };
        self.knew_leader = mirror.state.is_some_and(|state| state.leader.is_some());
        self.has_leader_called |= self.input == Input::CallOfLeader;
    }

    /// An answer that has waited for the disk may belong to an earlier role, and does not count.
    pub fn on_answered(&mut self, node: usize, request: &Request, response: &Response) {
        if let (Input::PreVote(rival), Request::Vote(vote)) = (self.input, request) {
            let is_to_rival = vote.pre_vote && vote.candidate.is_some_and(|sender| sender.id == rival.id);
            self.yields |= is_to_rival && is_granted(response) && rival.goes_before(node);
        }
    }

    /// Whether only the election timer may start an election. A voter that knows no pre-vote starts one at once, with another answer.
    pub fn must_yield(&self) -> bool {
        self.yields && self.input == Input::GrantedVote
    }
}

impl Timers {
    /// A new role begins, whose timer is set.
    pub(super) fn begin_turns(&mut self, before: Option<(RoleKind, Epoch)>, role: RoleKind, epoch: Epoch) {
        let ends_pre_vote = role == RoleKind::Follower && before == Some((RoleKind::Prospective, epoch));
        let has_returned = ends_pre_vote && self.turns.knew_leader;
        self.turns = Turns {
            returned_until: has_returned.then_some(self.earliest),
            has_leader_called: self.turns.input == Input::CallOfLeader,
            ..Turns::default()
        };
    }

    /// A follower refuses a vote.
    pub(super) fn on_refusal(&mut self, time: &NodeTime) {
        let is_behind = matches!(self.turns.input, Input::PreVote(rival) if rival.log == Ordering::Less);
        let Some(returned_until) = self.turns.returned_until.filter(|_| is_behind) else { return };
        let may_have_given_up = self.earliest == returned_until;
        let has_given_up = self.latest == returned_until && !self.turns.has_leader_called;
        if may_have_given_up {
            self.earliest = time.now.monotonic;
        }
        if has_given_up {
            (self.latest, self.turns.is_due) = (time.now.monotonic, true);
        }
    }
}

fn is_granted(response: &Response) -> bool {
    response.body == ResponseBody::Vote { granted: true }
}
