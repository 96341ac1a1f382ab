//! Old paths in `node`.

pub(crate) mod connection_limiter {
    #[doc(hidden)]
    pub use crate::node::connection_limiter::{ConnectionLimiter as Seats, RequestSource as Asker};
}

pub(crate) mod exchange {
    #[doc(hidden)]
    pub use crate::node::serve::exchange::{Handled as Served, OutgoingResponse as Reply, PendingResponse as Question};
}

pub(crate) mod metrics {
    #[doc(hidden)]
    pub use crate::node::metrics::Metrics as Tally;
}

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::compat::first_release::records;
    pub use crate::sim::foreign::gateway::Gateway;
    pub mod gateway {
        pub use crate::sim::foreign::gateway::*;
    }
    pub mod properties {
        pub use crate::node::settings::properties::*;
    }
    pub use crate::node::peer::duplicate_ids as namesakes;
    pub use crate::node::peer::listener_calls;
    pub use crate::node::peer::listeners;
    pub use crate::node::peer::peers;
    pub use crate::node::serve::api;
    pub use crate::node::serve::coordinators;
    pub use crate::node::serve::describe;
    pub use crate::node::serve::errors;
    pub use crate::node::serve::exchange;
    pub use crate::node::serve::fetch;
    pub use crate::node::serve::offsets;
    pub use crate::node::serve::partitions;
    pub use crate::node::serve::produce;
    pub use crate::node::serve::times;
    pub use crate::node::wire::answers;
    pub use crate::node::wire::peer_request;
    #[doc(hidden)]
    pub use crate::node::wire::peer_request as overhear;
    pub use crate::node::wire::replica_fetch;
    pub use crate::node::wire::translate;
    #[doc(hidden)]
    pub use crate::node::{connection_limiter as seats, metrics as tally, vote_right as standing};
}

pub(crate) mod partitions {
    pub use crate::node::serve::exchange::PartitionPlace;
    #[doc(hidden)]
    pub use crate::node::serve::partitions::deadline_after as wait;
}

pub(crate) mod peer_duplicate_ids {
    #[doc(hidden)]
    pub use crate::node::peer::duplicate_ids::DuplicateIds as Namesakes;
}

pub(crate) mod peer_request {
    #[doc(hidden)]
    pub use crate::node::wire::peer_request::PeerRequest as Overheard;
}

pub(crate) mod peers {
    #[doc(hidden)]
    pub use crate::node::peer::peers::PeerResponse as Outcome;

    use bytes::Bytes;

    use crate::node::Output;
    use crate::node::peer::peers::{AnyBody, AnyResponse, Body, PeerResponse, Peers};
    use crate::node::wire::names::Names;
    use crate::node::wire::peer_request::DecodedFrame;
    use crate::protocol::ConnectionId;
    use crate::raft::Destination;

    impl Peers {
        /// Sends a request, at once or as soon as its connection is ready.
        pub fn send(
            &mut self,
            to: Destination,
            body: Body,
            names: &Names,
            out: &mut Vec<Output>,
        ) -> Option<PeerResponse> {
            basic(self.send_any(to, AnyBody::Basic(body), names, out))
        }

        /// A connection is lost, and with it the request that it carried or was opened for.
        pub fn on_closed(&mut self, connection: ConnectionId) -> Option<PeerResponse> {
            basic(self.on_any_closed(connection))
        }

        /// Handles a frame on a connection that this node opened.
        pub fn on_frame(
            &mut self,
            connection: ConnectionId,
            frame: Bytes,
            decoded: Option<DecodedFrame>,
            names: &Names,
            out: &mut Vec<Output>,
        ) -> Option<PeerResponse> {
            basic(self.on_any_frame(connection, frame, decoded, names, out))
        }
    }

    fn basic(response: Option<AnyResponse>) -> Option<PeerResponse> {
        if let AnyResponse::Basic(response) = response? { Some(response) } else { None }
    }
}

pub(crate) mod serve_offsets {
    pub use crate::node::serve::exchange::Listing;
}

pub(crate) mod wire_answers {
    pub use crate::node::wire::fetched::{batches, detached};
}

pub(crate) mod wire_translate {
    pub use crate::node::wire::names::{LeaderAt, Names};
}

impl crate::node::Node {
    /// The former name of [`Self::metrics`].
    #[doc(hidden)]
    pub fn tally(&self) -> &crate::node::metrics::Metrics {
        self.metrics()
    }

    /// A voter for which two processes run, if the node has noticed one since the last call.
    pub fn take_namesake(&mut self) -> Option<crate::ids::ReplicaId> {
        self.take_duplicate_id()
    }
}
