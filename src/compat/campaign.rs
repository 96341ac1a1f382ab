//! Old paths in `campaign`.

pub(crate) mod rounds;

pub(crate) mod bench_measured_quorum {
    #[doc(hidden)]
    pub use crate::lab::bench::measured_quorum::MeasuredQuorum as Rig;
}

pub(crate) mod bench {
    #[doc(hidden)]
    pub use crate::lab::bench::measured_quorum as rig;
}

pub(crate) mod hunt {
    #[doc(hidden)]
    pub use crate::compat::plants::PlantResult as Catch;
    pub use crate::compat::plants::{PlantResult, hunt};
}

pub(crate) mod torture_load {
    #[doc(hidden)]
    pub use crate::lab::torture::load::LoadResult as Told;
}

pub(crate) mod torture {
    #[doc(hidden)]
    pub use crate::lab::torture::{RoundError as Trouble, round_error as trouble};
}

pub(crate) mod torture_round_error {
    #[doc(hidden)]
    pub use crate::lab::torture::round_error::RoundError as Trouble;
}

pub(crate) mod root {
    pub use crate::campaign::store::build;
    /// The evidence of a failure as text.
    pub mod evidence {
        pub use crate::campaign::store::evidence::*;
        pub use crate::compat::plan::results::of_run;
    }
    /// Makes a failure smaller: looks for the smallest scenario in which a run fails in the same way.
    pub mod shrink {
        pub use crate::campaign::shrinker::options::{Progress, ShrinkOptions};
        pub use crate::campaign::shrinker::search::NotShrunk;
        pub use crate::compat::plan::shrink::{Shrunk, shrink};
        /// The search: one kind of simplification after another.
        pub mod search {
            pub use crate::campaign::shrinker::options::{Progress, ShrinkOptions};
            pub use crate::campaign::shrinker::search::NotShrunk;
            pub use crate::compat::plan::shrink::{Shrunk, shrink};
        }
        /// Proposals for simpler scenarios, the boldest first.
        pub mod simplifications {
            pub use crate::compat::plan::shrink::{PASSES, Pass, as_steps, count_parts, parts_in_words};
        }
        /// Runs scenarios that were proposed.
        pub mod trials {
            pub use crate::campaign::shrinker::trials::{Failed, Trials};
        }
    }
    pub use crate::compat::known::Known;
    pub use crate::compat::sweeps::{SweepOptions, sweep};
    pub mod index {
        pub use crate::campaign::store::index::*;
        pub use crate::compat::sweeps::index_of as of;
    }
    pub use crate::campaign::store::place;
    pub mod results {
        pub use crate::campaign::store::files::{
            LINEARIZABILITY, PAGE, SCENARIO, SMALLER, VERDICT, WriteError, apart, is_same, put, put_at_once,
        };
        pub use crate::campaign::store::history::write_history;
        pub use crate::campaign::store::results::*;
        pub use crate::compat::plan::results::{checked, write, write_known, write_of};
    }
    pub use crate::lab::bench;
    /// A real quorum under load, with one fault after another, checked after every round.
    pub mod torture {
        pub use crate::compat::campaign::rounds::{Fault, Options, Round};
        pub use crate::lab::torture::*;
        /// The faults of a quorum of processes.
        pub mod fault {
            pub use crate::compat::campaign::rounds::Fault;
        }
        /// One round: load, fault, recovery, quiet, comparison.
        pub mod round {
            pub use crate::compat::campaign::rounds::Round;
            pub use crate::lab::torture::Torture;
        }
    }
    pub mod usage {
        pub use crate::usage::*;

        impl GroupUsage {
            /// The present totals of this process group.
            pub fn of(group: u32) -> GroupUsage {
                GroupMeter::new(group).read()
            }
        }
    }
    pub mod check {
        pub use crate::recorded::check::*;
        pub use crate::recorded::conflict::CoreOperation;
        #[doc(hidden)]
        pub use crate::usage::peak_rss_bytes;
    }
    pub mod core_operation {
        pub use crate::recorded::conflict::{of_log, of_object};
    }
    pub use crate::recorded::decisions;
    pub use crate::recorded::initial_value;
    pub use crate::recorded::reading;
}

pub(crate) mod sweep {
    pub use crate::compat::plan::results::plan_of;
    pub use crate::compat::sweeps::{SweepOptions, sweep};
}

pub(crate) mod coverage {
    pub use crate::compat::sweeps::{missing, silent};
}

pub(crate) mod known {
    pub use crate::compat::known::{Finding, Known, Symptom};
}

pub(crate) mod findings {
    pub use crate::compat::known::{Searched, search};
}
