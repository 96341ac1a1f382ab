//! Old paths in `client`.

pub(crate) mod connection_pool {
    #[doc(hidden)]
    pub use crate::client::connection_pool::ConnectionPool as Contact;
}

pub(crate) mod examiner {
    #[doc(hidden)]
    pub use crate::examiner::examiner::ProbeSet as Paper;
}

pub(crate) mod link {
    #[doc(hidden)]
    pub use crate::client::link::{ClientIdentity as Voice, RequestPurpose as Call};
}

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::client::{
        ClientWork as Brief, Completion as Told, Invocation as Ask, OperationId as AskId, ProbeSet as Paper,
        connection_pool as contact,
    };
    pub mod examiner {
        pub use crate::examiner::examiner::*;
        pub use crate::examiner::finding::Finding;
        pub use crate::examiner::flood::FLOOD_CLIENT;
        pub use crate::examiner::truth::{StoredBatch, Truth};
    }
    pub use crate::examiner::examiner::{Examiner, ProbeSet};
    pub use crate::examiner::finding::Finding;
    pub use crate::examiner::truth::Truth;
}

pub(crate) mod outcome {
    #[doc(hidden)]
    pub use crate::client::outcome::AttemptResult as Certain;
    #[doc(hidden)]
    pub use crate::compat::first_release::outcome_of;
}

pub(crate) mod wire {
    #[doc(hidden)]
    pub use crate::protocol::{Api, errors::UNSUPPORTED_VERSION};
}

pub(crate) mod workload {
    #[doc(hidden)]
    pub use crate::client::work::ClientWork as Brief;
}
