//! The rules for the content of a response to a client.
//!
//! - A response names no epoch or leader that the node's disk lacks (R5). Metadata names the newest ones, and has an error if and
//!   only if it names no leader.
//! - A node that leads from the request until the response does not deny it. It refuses exactly the epochs that differ from its own,
//!   reports no timeout before the client's timeout, and no lower high watermark than it had at the request.
//! - Such a node refuses a Fetch below the start that it had at the request, and names that start or a later one. It says of no
//!   other offset within its log that it is out of range. `honest_clients_are_served` judges that the start is not too high.
//! - A leader tells the end of its log only after a majority has fetched since the request (R10). It counts itself only if it is a
//!   voter (R20).

use std::cmp::Ordering;

use crate::check::kinds::clients::Kind;
use crate::check::step::ClientRequest;
use crate::check::{ClientResponse, Mirror, State};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::message::ErrorCode;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;
use crate::time::Instant;

/// A request of a client that the node has not answered yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unanswered {
    pub request: ClientRequest,
    pub arrived: Instant,
    pub due: Instant,
    /// For a Fetch, since when a record at its offset is committed.
    pub has_records_since: Instant,
    /// Whether the node had more connections than it serves. Then nothing is due.
    pub waits_for_turn: bool,
    /// Whether a majority of earlier voters has fetched since.
    pub is_confirmed: bool,
    /// The node's state at the arrival, as long as its role and epoch stay the same.
    pub state: Option<State>,
}

/// Judges a response that leaves now. `fetched` has the time of each replica's last fetch. `start` is the start of the log
/// that a refusal names.
pub(super) fn judge(
    node: &Mirror,
    fetched: &[Instant],
    asked: &Unanswered,
    response: &ClientResponse,
    start: Option<Offset>,
) -> Result<(), Kind> {
    let of_leader = || {
        let leader = asked.state.filter(|state| state.role == RoleKind::Leader)?;
        untrue_of_leader(node, &leader, asked, response).or_else(|| untrue_range(&leader, asked, response.error, start))
    };
    let found = response.leader.and_then(|named| untrue_name(node, asked, response.error, named)).or_else(of_leader);
    let found = found.or_else(|| unconfirmed(node, fetched, asked).filter(|_| response.error == 0));
    found.map_or(Ok(()), |(rule, answer)| Err(Kind::ResponseWrong { request: asked.request.name(), rule, answer }))
}

/// The rule that a response breaks, and its content in words.
type Broken = (&'static str, String);

fn untrue_name(node: &Mirror, asked: &Unanswered, error: i16, named: (Epoch, Option<ReplicaId>)) -> Option<Broken> {
    let (disk, (epoch, leader)) = (node.election, named);
    let is_metadata = asked.request == ClientRequest::Metadata;
    // A response that has waited for an earlier one was made in an earlier state.
    let is_fresh =
        asked.arrived == node.time.now.monotonic && node.may_send_since().is_some_and(|since| since < asked.arrived);
    let rule = match () {
        () if epoch > disk.epoch || (epoch == disk.epoch && leader.is_some() && leader != disk.leader) => {
            "names only an epoch and a leader that are on its disk"
        }
        () if is_metadata && (error == LEADER_NOT_AVAILABLE) != leader.is_none() => {
            "reports LEADER_NOT_AVAILABLE if and only if it names no leader"
        }
        () if is_metadata && is_fresh && asked.state.is_some_and(|state| (state.epoch, state.leader) != named) => {
            "names the epoch and the leader that it knows"
        }
        () => return None,
    };
    let leader = leader.map_or("no leader".into(), |id| format!("leader {id}"));
    Some((rule, format!("error {error}, epoch {epoch} and {leader}")))
}

/// `leader` is the state at the request, and the node has led since.
fn untrue_of_leader(node: &Mirror, leader: &State, asked: &Unanswered, response: &ClientResponse) -> Option<Broken> {
    let error = response.error;
    let rule = match asked.request {
        _ if error == ErrorCode::NotLeaderOrFollower.code() => "does not deny that it leads",
        ClientRequest::Produce { timeout, .. } if error == REQUEST_TIMED_OUT => {
            node.time.early_by(asked.arrived + timeout).map(|_| "waits until the client's timeout is over")?
        }
        ClientRequest::Fetch { epoch, .. }
        | ClientRequest::FetchSnapshot { epoch }
        | ClientRequest::ListOffsets { epoch }
            if !fits_epoch(leader, epoch, error) =>
        {
            "refuses an older epoch as fenced, a later one as unknown, and not its own"
        }
        ClientRequest::Fetch { .. } if error == 0 && response.high_watermark < leader.high_watermark => {
            let told = response.high_watermark.map_or("no high watermark".into(), |to| format!("high watermark {to}"));
            return Some(("reports no lower high watermark than it has", told));
        }
        _ => return None,
    };
    Some((rule, format!("error {error}")))
}

/// `leader` is the state at the request. The start may have passed the offset since.
fn untrue_range(leader: &State, asked: &Unanswered, error: i16, start: Option<Offset>) -> Option<Broken> {
    let ClientRequest::Fetch { from, .. } = asked.request else { return None };
    let is_outside = error == ErrorCode::OffsetOutOfRange.code();
    let rule = match () {
        () if from < leader.log_start && (error == 0 || (is_outside && start < Some(leader.log_start))) => {
            "refuses an offset below the start of its log, and names that start"
        }
        () if is_outside && from <= leader.log_end && start <= Some(from) => "serves every offset of its log",
        () => return None,
    };
    let start = start.map_or("no start".into(), |start| format!("start {start}"));
    Some((rule, format!("error {error} and {start} for offset {from}")))
}

fn unconfirmed(node: &Mirror, fetched: &[Instant], asked: &Unanswered) -> Option<Broken> {
    let ClientRequest::ListOffsets { .. } = asked.request else { return None };
    let own = node.state.as_ref().filter(|_| !asked.is_confirmed)?;
    let count = confirmations(node.voters(), own, fetched, asked);
    let others = count - usize::from(node.voters().contains(own.key));
    let rule = "waits until a majority has confirmed its leadership";
    (count < node.voters().majority()).then(|| (rule, format!("an offset after fetches of {others} voters")))
}

/// The number of these voters that have fetched since the request, or are the node itself.
pub(super) fn confirmations(voters: &VoterSet, own: &State, fetched: &[Instant], asked: &Unanswered) -> usize {
    let has_fetched = |id: ReplicaId| fetched.get(id.0 as usize).is_some_and(|&at| at >= asked.arrived);
    voters.iter().filter(|voter| voter.key.admits(own.key) || has_fetched(voter.key.id)).count()
}

/// Whether the error fits the leader epoch that the client names. (KIP-320.)
fn fits_epoch(leader: &State, named: Option<Epoch>, error: i16) -> bool {
    let (fenced, unknown) = (ErrorCode::FencedLeaderEpoch.code(), ErrorCode::UnknownLeaderEpoch.code());
    match named.map_or(Ordering::Equal, |named| named.cmp(&leader.epoch)) {
        Ordering::Less => error == fenced,
        Ordering::Equal => error != fenced && error != unknown,
        Ordering::Greater => error == unknown,
    }
}

const LEADER_NOT_AVAILABLE: i16 = 5;
const REQUEST_TIMED_OUT: i16 = 7;
