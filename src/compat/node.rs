//! Old paths in `node`.

mod gateway;
pub mod peers;
pub(crate) mod serve;
pub(crate) mod step;

pub(crate) mod connection_limiter {
    #[doc(hidden)]
    pub use crate::node::connection_limiter::{ConnectionLimiter as Seats, RequestSource as Asker};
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
    pub use crate::compat::node::peers;
    pub use crate::compat::node::serve::{api, coordinators, describe, exchange, fetch, offsets, produce};
    pub use crate::compat::node::step::Output;
    pub use crate::node::peer::duplicate_ids as namesakes;
    pub use crate::node::peer::listener_calls;
    pub use crate::node::peer::listeners;
    pub use crate::node::serve::errors;
    pub use crate::node::serve::partitions;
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

impl crate::node::peer::duplicate_ids::DuplicateIds {
    /// Registers a request, if it is a voter's fetch.
    pub fn see(&mut self, input: &crate::raft::Input, voters: &crate::raft::VoterSet) {
        self.on_input(&input.clone().into(), voters);
    }
}
