//! The requests that the simulator itself gives to a core, without a client and a network: those to a quiet cluster, aimed reads,
//! and changes of its members. Each waits until the node is idle.

use crate::ids::Offset;
use crate::sim::HostId;
use crate::sim::adapter_protocol::server_calls::Request;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum OwnRequest {
    Read,
    Append,
    /// An append that stands in the history, because clients may still read its value.
    RecordedAppend {
        value: u64,
    },
    /// A read that must find the log up to this offset.
    AimedRead {
        known: Offset,
    },
    /// A request to a whole server, for the call of this number.
    OfServer {
        call: u64,
        request: Request,
    },
    /// The voters shall be these nodes. When the operator made its call of this number, the judge knew so many voter records.
    Change {
        voters: Vec<usize>,
        records: usize,
        call: u64,
    },
    /// The operator's call of this number adds or removes a member.
    Member {
        change: MemberChange,
        call: u64,
    },
}

/// The message `add_member` or `remove_member`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberChange {
    Add(HostId),
    RemoveObserver(HostId),
    /// At the time of the request, the judge knew so many voter records.
    RemoveVoter {
        node: HostId,
        records: usize,
    },
}

impl MemberChange {
    /// The type of the message, and its `member`.
    pub(crate) fn message(self) -> (&'static str, HostId) {
        match self {
            MemberChange::Add(node) => ("add_member", node),
            MemberChange::RemoveObserver(node) | MemberChange::RemoveVoter { node, .. } => ("remove_member", node),
        }
    }
}

/// The errors of an operation that did not happen.
pub(crate) const DEFINITE: [u32; 3] = [10, 11, 14];
