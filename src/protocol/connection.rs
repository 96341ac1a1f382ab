//! The state of a connection: the order of responses, the negotiated versions, and the unanswered requests.
//!
//! Kafka clients expect the responses of a connection in the order of their requests, and do not use the correlation id
//! to match them. So an [`Inbound`] connection has a slot for each request. A later request is handled while an earlier
//! one is parked; only its response waits. An [`Outbound`] connection carries one request at a time. It begins with
//! ApiVersions, whose response determines the version of each RPC.
//!
//! **Invariants**
//! - The responses leave in the order of the slots, each at most once.
//! - The first slot of an inbound connection is always unanswered, because answered ones leave at once.

use std::collections::VecDeque;

use kafka_protocol::messages::ApiVersionsResponse;

use crate::protocol::Frame;
use crate::protocol::versions::{Api, KRAFT_VERSION, highest_common};

/// A connection that another host has opened.
#[derive(Debug)]
pub struct Inbound {
    /// The index of the listener that accepted it.
    pub listener: usize,
    /// Whether the driver was told to stop reading from it.
    pub is_held: bool,
    /// The client id in its first request, for messages to people.
    pub client: Option<String>,
    /// The number of the first slot.
    first: Slot,
    slots: VecDeque<Answered>,
}

/// The number of a request on its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot(pub u64);

/// The state of a slot.
#[derive(Debug)]
enum Answered {
    /// With the bytes of the request that count as waiting.
    NotYet(usize),
    With(Frame),
    /// With `acks=0`, the client expects no response.
    Silently,
}

impl Inbound {
    /// A new connection without requests.
    pub fn new(listener: usize) -> Inbound {
        Inbound { listener, is_held: false, client: None, first: Slot(0), slots: VecDeque::new() }
    }

    /// Registers a new request, of which so many bytes count in [`Inbound::waiting_bytes`]. Returns its position in the order
    /// of responses.
    pub(crate) fn open_slot(&mut self, request_bytes: usize) -> Slot {
        self.slots.push_back(Answered::NotYet(request_bytes));
        Slot(self.first.0 + self.slots.len() as u64 - 1)
    }

    /// Removes the slot of the last request, which will be handled later.
    pub fn take_back_slot(&mut self) {
        let slot = self.slots.pop_back();
        assert!(matches!(slot, Some(Answered::NotYet(_))), "only an unanswered request can be kept");
    }

    /// Sets the response of a slot; `None` if the client expects none.
    pub fn answer(&mut self, slot: Slot, frame: Option<Frame>) {
        let index = slot.0.checked_sub(self.first.0).expect("invariant: a slot is answered once") as usize;
        let answered = &mut self.slots[index];
        assert!(matches!(answered, Answered::NotYet(_)), "a slot is answered twice");
        *answered = frame.map_or(Answered::Silently, Answered::With);
    }

    /// The next response in order, if it is ready. Slots without a response are skipped.
    pub fn next_frame(&mut self) -> Option<Frame> {
        loop {
            match self.slots.front()? {
                Answered::NotYet(_) => return None,
                Answered::With(_) | Answered::Silently => self.first.0 += 1,
            }
            if let Some(Answered::With(frame)) = self.slots.pop_front() {
                return Some(frame);
            }
        }
    }

    /// The number of requests that are unanswered, or whose response waits for an earlier one.
    pub fn in_flight(&self) -> usize {
        self.slots.len()
    }

    /// The counted bytes of the unanswered requests, and the bytes of the responses that wait for an earlier one.
    pub(crate) fn waiting_bytes(&self) -> (usize, usize) {
        let (mut request_bytes, mut response_bytes) = (0, 0);
        for slot in &self.slots {
            match slot {
                Answered::NotYet(bytes) => request_bytes += bytes,
                Answered::With(frame) => response_bytes += frame.size_bytes(),
                Answered::Silently => {}
            }
        }
        (request_bytes, response_bytes)
    }
}

/// The state of a connection that this side has opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outbound {
    /// The connection is not open yet.
    Connecting,
    /// ApiVersions was sent in this version, with this correlation id.
    Negotiating { version: i16, correlation: i32 },
    /// Requests may be sent.
    Ready(Common),
}

/// The highest common version of each RPC between nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Common {
    vote: Option<i16>,
    begin_quorum_epoch: Option<i16>,
    end_quorum_epoch: Option<i16>,
    fetch: Option<i16>,
    update_raft_voter: Option<i16>,
    describe_quorum: Option<i16>,
    update_features: Option<i16>,
    fetch_snapshot: Option<i16>,
    add_raft_voter: Option<i16>,
    remove_raft_voter: Option<i16>,
    /// The range of `kraft.version` that the other node supports.
    pub(crate) kraft_versions: (i16, i16),
}

impl Common {
    /// The common versions with the sender of this response.
    pub fn of(theirs: &ApiVersionsResponse) -> Common {
        let common = |api: Api, served_from: i16| {
            let range = theirs.api_keys.iter().find(|range| range.api_key == api.key())?;
            highest_common((served_from, api.offer().max), (range.min_version, range.max_version))
        };
        let feature = theirs.supported_features.iter().find(|feature| &*feature.name == KRAFT_VERSION);
        Common {
            vote: common(Api::Vote, 0),
            begin_quorum_epoch: common(Api::BeginQuorumEpoch, 0),
            end_quorum_epoch: common(Api::EndQuorumEpoch, 0),
            fetch: common(Api::Fetch, REPLICA_FETCH_VERSION_MIN),
            update_raft_voter: common(Api::UpdateRaftVoter, 0),
            describe_quorum: common(Api::DescribeQuorum, LISTENERS_VERSION_MIN),
            update_features: common(Api::UpdateFeatures, 0),
            fetch_snapshot: common(Api::FetchSnapshot, 0),
            add_raft_voter: common(Api::AddRaftVoter, 0),
            remove_raft_voter: common(Api::RemoveRaftVoter, 0),
            kraft_versions: feature.map_or((0, 0), |feature| (feature.min_version, feature.max_version)),
        }
    }

    /// The common version of an API, if there is one.
    pub fn version(&self, api: Api) -> Option<i16> {
        match api {
            Api::Vote => self.vote,
            Api::BeginQuorumEpoch => self.begin_quorum_epoch,
            Api::EndQuorumEpoch => self.end_quorum_epoch,
            Api::Fetch => self.fetch,
            Api::UpdateRaftVoter => self.update_raft_voter,
            Api::DescribeQuorum => self.describe_quorum,
            Api::UpdateFeatures => self.update_features,
            Api::FetchSnapshot => self.fetch_snapshot,
            Api::AddRaftVoter => self.add_raft_voter,
            Api::RemoveRaftVoter => self.remove_raft_voter,
            _ => None,
        }
    }
}

/// The least version of a replica's Fetch. From 13 on it contains the topic's id; a KRaft leader answers older ones
/// with INVALID_REQUEST.
pub const REPLICA_FETCH_VERSION_MIN: i16 = 13;

/// The least version of DescribeQuorum that contains listeners.
const LISTENERS_VERSION_MIN: i16 = 2;

#[cfg(test)]
mod tests {
    use super::*;

    use bytes::Bytes;

    fn frame(text: &'static str) -> Frame {
        Frame::of(Bytes::from_static(text.as_bytes()))
    }

    #[test]
    fn answers_leave_in_the_order_of_requests() {
        let mut connection = Inbound::new(0);
        let slots = [connection.open_slot(0), connection.open_slot(0), connection.open_slot(0)];
        connection.answer(slots[2], Some(frame("third")));
        assert_eq!(connection.next_frame(), None, "the first is still parked");
        connection.answer(slots[0], Some(frame("first")));
        assert_eq!(connection.next_frame(), Some(frame("first")));
        assert_eq!(connection.next_frame(), None, "the second is still parked");
        connection.answer(slots[1], None);
        assert_eq!(connection.next_frame(), Some(frame("third")), "acks=0 has no answer and blocks nothing");
        assert_eq!(connection.in_flight(), 0);
    }

    #[test]
    #[should_panic(expected = "answered once")]
    fn a_slot_that_left_is_not_answered_again() {
        let mut connection = Inbound::new(0);
        let slot = connection.open_slot(0);
        connection.answer(slot, None);
        connection.next_frame();
        connection.answer(slot, None);
    }
}
