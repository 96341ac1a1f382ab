//! The operator: a client that changes the voters while all faults go on.
//!
//! It works on its goals in their order. It describes the quorum, sends the change that the goal still needs, and begins again.
//! NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT and a lost connection leave the outcome unknown, and any other refusal may
//! come from a former leader. So a goal ends only with a success, or when a leader shows the change and the judge knows
//! it to be committed. While a leader shows an uncommitted change, the operator already asks for its next one, which
//! that leader must refuse.
//!
//! | file | job |
//! |---|---|
//! | `goals` | the goals: those of steps, random ones, and the dead keys that are left after the faults |
//! | `calls` | the requests for a goal, each on a connection of its own |
//! | `slips` | dry runs and requests with wrong ids, which must change nothing |
//! | `members` | the requests to a core that does not speak Kafka's protocol |
//! | `joins` | the nodes that are outside the cluster of such a core |
//! | `servers` | the requests that add and remove the members of a whole server |
//!
//! The operator is the last client of a world whose voters may change. Other worlds have none.

mod calls;
pub(super) mod goals;
mod joins;
mod members;
mod servers;
mod slips;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use crate::client::quorum_info::QuorumInfo;
use crate::client::voter_changes::ChangeRequest;
pub(crate) use crate::interpreter::orders::Goal;
use crate::outcome::missed::MissedStep;
use crate::prng::Prng;
use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::decide::Stream;
use crate::time::Instant;

#[derive(Debug)]
pub(crate) struct Operator {
    host: HostId,
    wishes: VecDeque<Wish>,
    call: Option<Call>,
    /// The number of calls so far.
    calls: u64,
    /// The node to describe next. `None` for the leader.
    next_node: Option<HostId>,
    /// The last description of the quorum.
    described: Option<QuorumInfo>,
    /// The end of the call under way, or the beginning of the next one.
    due: Option<Instant>,
    next_goal_at: Option<Instant>,
    /// Draws the random goals. Steps that replace them leave the other draws as they are.
    goals: Stream,
    receivers: Stream,
    /// Draws the requests that must change nothing.
    slips: Stream,
    joins: joins::Joins,
    /// The draws for whole servers. The workload takes its own from the same sequence.
    server_draws: Rc<RefCell<Prng>>,
    /// The last error that a whole server has given.
    pub server_error: Option<String>,
    /// When a goal last ended, which counts as a successful operation.
    progressed_at: Instant,
    /// The steps whose goals the operator has given up.
    pub dropped_goals: Vec<MissedStep>,
}

/// A goal that is not reached yet.
#[derive(Clone, Copy, Debug)]
struct Wish {
    goal: Goal,
    /// For a mistake, the error with which it must be refused.
    refusal: Option<i16>,
    last_error: Option<i16>,
    /// The step that has given the goal, if one has.
    step: Option<usize>,
}

/// A request under way.
#[derive(Debug)]
struct Call {
    connection: ConnectionId,
    to: HostId,
    /// The request, and the place of its goal among the wishes unless it is a slip. `None` for DescribeQuorum.
    change: Option<(ChangeRequest, Option<usize>)>,
    is_sent: bool,
}
