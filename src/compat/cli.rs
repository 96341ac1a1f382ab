//! Old paths in `cli`.

pub(crate) mod root {
    pub use crate::cli::histories::check;
    pub use crate::cli::histories::deciding;
    pub use crate::cli::servers::allow_vote;
    pub use crate::cli::servers::bench;
    pub use crate::cli::servers::dump_log;
    pub use crate::cli::servers::names;
    pub use crate::cli::servers::producer_perf_test;
    pub use crate::cli::servers::producer_properties;
    pub use crate::cli::servers::quorum;
    pub use crate::cli::servers::serve;
    pub use crate::cli::servers::storage;
    pub use crate::cli::servers::torture;
    pub use crate::cli::servers::verifiable_producer;
    pub use crate::cli::shared::examples;
    pub use crate::cli::shared::manual;
    pub use crate::cli::shared::signals;
    pub mod stdout {
        pub use crate::cli::shared::stdout::*;
        #[doc(hidden)]
        pub use crate::compat::first_release::name_of;
    }
    pub use crate::cli::simulate::core;
    pub use crate::cli::simulate::environment;
    pub use crate::cli::simulate::export;
    pub use crate::cli::simulate::hunt;
    pub mod known {
        pub use crate::cli::simulate::known::*;
        pub use crate::compat::plants::run_cured;
        pub use crate::compat::sweeps::{say_seen, seen};
    }
    pub use crate::cli::simulate::list;
    pub use crate::cli::simulate::merge;
    pub use crate::cli::simulate::origin;
    pub use crate::cli::simulate::report;
    pub use crate::cli::simulate::run;
    pub use crate::cli::simulate::shards;
    pub mod show {
        pub use crate::cli::simulate::show::*;
        #[doc(hidden)]
        pub use crate::compat::first_release::{outcome_json, quoted};
        pub use crate::compat::plants::{parse_plant, replay};
    }
    pub mod shrink {
        pub use crate::cli::simulate::shrink::*;
        pub use crate::compat::plan::results::write_smaller as write;
        pub use crate::compat::plan::shrink::{events_max, search};
    }
    pub use crate::cli::simulate::sweep;
}
