//! Old paths in `scenario`.

pub(crate) mod root {
    pub use crate::compat::plan::full_plan::FullPlan;
    pub use crate::compat::plan::plan::Plan;
    /// A scenario drawn with a seed: everything explicit.
    pub mod plan {
        pub use crate::client::work::Reads;
        pub use crate::compat::plan::plan::Plan;
        pub use crate::compat::plan::script::{Action, Condition, Moment, Step, Trigger};
        #[doc(hidden)]
        pub use crate::scenario::decisions::parse_choice;
        #[doc(hidden)]
        pub use crate::scenario::drawn::DefaultDraw as Otherwise;
        pub use crate::scenario::drawn::{Choice, Decisions, DefaultDraw, Expect, Settings, Work};
        #[doc(hidden)]
        pub use crate::scenario::script::WatermarkScope as On;
        pub use crate::scenario::script::{LeaderIs, Target, WatermarkScope};
    }
}

pub(crate) mod keys {
    use crate::compat::plan::script::Moment;

    /// The values of `during` that name no file operation.
    pub const MOMENTS: &[(&str, Moment)] = &[("sync", Moment::Sync), ("recovery", Moment::Recovery)];
}

pub(crate) mod swarm {
    #[doc(hidden)]
    pub use crate::scenario::swarm::ClusterTraits as Ground;
}

pub(crate) mod steps {
    /// Nothing in a run takes longer than this many nanoseconds.
    pub const DAY: u64 = crate::scenario::reader::DAY;
}
