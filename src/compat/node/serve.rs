//! The request handlers of a node, whose result holds the released input of a replica.

use bytes::Bytes;
use kafka_protocol::messages as kafka;

use crate::ids::{Listener, ReplicaId};
use crate::node::serve;
use crate::node::serve::exchange::{Context, Listing, OutgoingResponse, PendingResponse};
use crate::node::wire::peer_request::DecodedFrame;
use crate::prng::Prng;
use crate::protocol::Frame;
use crate::raft::{Input, Ticket, TicketResponse};
use crate::record::DecodeError;

/// The state of a request after the first step.
#[derive(Debug)]
pub enum Handled {
    /// The request is answered.
    Reply(OutgoingResponse),
    /// The replica must answer this input first.
    Wait(PendingResponse, Input),
    /// The request is answered, and this voter has reported these listeners.
    Learned(OutgoingResponse, ReplicaId, Vec<Listener>),
}

impl Handled {
    /// A response with this error code.
    pub fn frame(frame: Frame, error: i16) -> Handled {
        Handled::Reply(OutgoingResponse::Frame(frame, error))
    }

    /// The result for `acks=0`. There is no response, so an error can only be signalled by closing the connection.
    pub fn silenced(self) -> Handled {
        match self {
            Handled::Reply(OutgoingResponse::Refusal(_, why)) => Handled::Reply(OutgoingResponse::Close.because(why)),
            Handled::Reply(_) => Handled::Reply(OutgoingResponse::Close),
            served => served,
        }
    }

    fn of(handled: serve::exchange::Handled) -> Handled {
        match handled {
            serve::exchange::Handled::Reply(reply) => Handled::Reply(reply),
            serve::exchange::Handled::Wait(response, input) => Handled::Wait(response, Input::of(input)),
            serve::exchange::Handled::Learned(reply, voter, listeners) => Handled::Learned(reply, voter, listeners),
        }
    }
}

impl Listing {
    /// Takes the next step after the replica's answer.
    pub fn on_answer(self, cx: &Context<'_>, ticket: Ticket, answer: TicketResponse) -> Handled {
        Handled::of(self.advance(cx, ticket, answer))
    }
}

/// The types that a node and its request handlers exchange.
pub mod exchange {
    pub use crate::compat::node::serve::Handled;
    pub use crate::node::serve::exchange::{
        Caller, Context, Listing, OutgoingResponse, PartitionPlace, PendingResponse, leader_id,
    };
    #[doc(hidden)]
    pub use {Handled as Served, OutgoingResponse as Reply, PendingResponse as Question};
}

/// The Kafka API of a node: decodes requests and makes the responses.
pub mod api {
    use crate::compat::node::serve::*;

    pub use crate::node::serve::api::unknown_api_versions;

    /// Handles one request whose version is offered. An error means that the frame is malformed.
    pub fn serve(
        cx: &Context<'_>,
        ticket: Ticket,
        frame: &Bytes,
        decoded: Option<&DecodedFrame>,
        prng: &mut Prng,
    ) -> Result<Handled, DecodeError> {
        serve::api::serve(cx, ticket, frame, decoded, prng).map(Handled::of)
    }

    /// Completes the response with the replica's answer. A search in the log asks the replica again, with this ticket.
    pub fn answer(cx: &Context<'_>, ticket: Ticket, pending: PendingResponse, answer: TicketResponse) -> Handled {
        Handled::of(serve::api::answer(cx, ticket, pending, answer))
    }
}

/// FindCoordinator, OffsetFetch and InitProducerId.
pub mod coordinators {
    use crate::compat::node::serve::*;

    /// FindCoordinator: one key up to version 3, several from version 4 on.
    pub fn find_coordinator(cx: &Context<'_>, asked: &kafka::FindCoordinatorRequest) -> Handled {
        Handled::of(serve::coordinators::find_coordinator(cx, asked))
    }

    /// OffsetFetch: no group has committed anything.
    pub fn offset_fetch(cx: &Context<'_>, asked: &kafka::OffsetFetchRequest) -> Handled {
        Handled::of(serve::coordinators::offset_fetch(cx, asked))
    }

    /// InitProducerId: 63 random bits, so that every node can answer without stored state.
    pub fn init_producer_id(cx: &Context<'_>, asked: &kafka::InitProducerIdRequest, prng: &mut Prng) -> Handled {
        Handled::of(serve::coordinators::init_producer_id(cx, asked, prng))
    }
}

/// Metadata, DescribeCluster, DescribeQuorum and UpdateRaftVoter.
pub mod describe {
    use crate::compat::node::serve::*;

    /// Answers Metadata for all topics, for topics by name or id, or for none.
    pub fn metadata(cx: &Context<'_>, asked: &kafka::MetadataRequest) -> Handled {
        Handled::of(serve::describe::metadata(cx, asked))
    }

    /// Answers DescribeCluster.
    pub fn cluster(cx: &Context<'_>, asked: &kafka::DescribeClusterRequest) -> Handled {
        Handled::of(serve::describe::cluster(cx, asked))
    }

    /// Answers DescribeQuorum. Only the leader knows the positions of the other replicas.
    pub fn quorum(cx: &Context<'_>, asked: &kafka::DescribeQuorumRequest) -> Handled {
        Handled::of(serve::describe::quorum(cx, asked))
    }

    /// Answers UpdateRaftVoter, with which a voter reports its listeners.
    pub fn update_voter(cx: &Context<'_>, asked: &kafka::UpdateRaftVoterRequest) -> Handled {
        Handled::of(serve::describe::update_voter(cx, asked))
    }
}

/// The Fetch of a consumer.
pub mod fetch {
    use crate::compat::node::serve::*;

    pub use crate::node::serve::fetch::fetched;

    /// Handles a consumer's Fetch. The requested position in our partition becomes a read.
    pub fn fetch(cx: &Context<'_>, ticket: Ticket, asked: &kafka::FetchRequest) -> Handled {
        Handled::of(serve::fetch::fetch(cx, ticket, asked))
    }
}

/// ListOffsets and OffsetForLeaderEpoch.
pub mod offsets {
    use crate::compat::node::serve::*;

    pub use crate::node::serve::exchange::Listing;

    /// Handles a ListOffsets.
    pub fn list_offsets(cx: &Context<'_>, ticket: Ticket, asked: &kafka::ListOffsetsRequest) -> Handled {
        Handled::of(serve::offsets::list_offsets(cx, ticket, asked))
    }

    /// Answers OffsetForLeaderEpoch (KIP-320).
    pub fn ends_of_epochs(cx: &Context<'_>, asked: &kafka::OffsetForLeaderEpochRequest) -> Handled {
        Handled::of(serve::offsets::ends_of_epochs(cx, asked))
    }
}

/// Produce.
pub mod produce {
    use crate::compat::node::serve::*;

    pub use crate::node::serve::produce::{produced, produced_silently};

    /// Handles a Produce. The batch for our partition becomes a proposal.
    pub fn produce(cx: &Context<'_>, ticket: Ticket, asked: kafka::ProduceRequest, frame_bytes: usize) -> Handled {
        Handled::of(serve::produce::produce(cx, ticket, asked, frame_bytes))
    }
}
