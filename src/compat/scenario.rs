//! Old paths in `scenario`.

pub(crate) mod plan {
    #[doc(hidden)]
    pub use crate::scenario::decisions::parse_choice;
    #[doc(hidden)]
    pub use crate::scenario::plan::{DefaultDraw as Otherwise, WatermarkScope as On};
}

pub(crate) mod swarm {
    #[doc(hidden)]
    pub use crate::scenario::swarm::ClusterTraits as Ground;
}

pub(crate) mod steps {
    /// Nothing in a run takes longer than this many nanoseconds.
    pub const DAY: u64 = crate::scenario::reader::DAY;
}
