//! Old paths in `foreign`.

mod lists;

pub(crate) mod built_in {
    pub use crate::compat::foreign::lists::{known, known_of_all};

    /// The names of the cores that came with commit 72ca10b.
    pub const BUILT_IN: &str = "toy, etcd, raft-rs, hashicorp, openraft, kafka:VERSION and kafka:PATH";
}

pub(crate) mod hub {
    #[doc(hidden)]
    pub use crate::foreign::hub::WorldSlot as Seat;
}

pub(crate) mod root {
    pub use crate::compat::plan::runs::with_processes::{
        evidence, fit, fit_full, refusal, run, run_full, run_while, take_turns,
    };
    /// Runs in which other cores than ours play nodes.
    pub mod runs {
        pub use crate::compat::plan::runs::with_processes::*;
        pub use crate::foreign::runner::open;

        /// How long a core may take for an answer.
        pub const PATIENCE: std::time::Duration = crate::foreign::limits::Limits::DEFAULT.answer_timeout;
    }
}
