//! Old paths in `scenario`.

pub(crate) mod plan {
    #[doc(hidden)]
    pub use crate::scenario::plan::{DefaultDraw as Otherwise, WatermarkScope as On};
}

pub(crate) mod swarm {
    #[doc(hidden)]
    pub use crate::scenario::swarm::ClusterTraits as Ground;
}
