//! Old paths in `server`.

pub mod start;

pub(crate) mod limit_counters {
    #[doc(hidden)]
    pub use crate::server::net::limit_counters::LimitCounters as Hits;
}

pub(crate) mod load_ledger {
    #[doc(hidden)]
    pub use crate::server::load::ledger::DeliveryGuarantee as Promise;
}

pub(crate) mod load_perf {
    #[doc(hidden)]
    pub use crate::server::load::perf::FollowUp as After;
}

pub(crate) mod members {
    #[doc(hidden)]
    pub use crate::lab::members::ExitedNode as Ended;
}

pub(crate) mod root {
    pub use crate::compat::server::start;
    pub use crate::lab::members;
    pub use crate::lab::quorum;
    pub use crate::lab::relay;
    pub use crate::server::data::disk;
    pub use crate::server::data::files;
    pub use crate::server::data::release;
    pub use crate::server::data::storage;
    pub use crate::server::net::addresses;
    pub use crate::server::net::binding;
    pub use crate::server::net::connection;
    pub use crate::server::net::limit_counters;
    #[doc(hidden)]
    pub use crate::server::net::limit_counters as hits;
    pub use crate::server::net::network;
}

pub(crate) mod load_settings {
    #[doc(hidden)]
    pub use crate::server::client_config::ConfigException;
}
