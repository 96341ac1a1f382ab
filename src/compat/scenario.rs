//! Old paths in `scenario`.

pub(crate) mod root {
    pub use crate::compat::plan::full_plan::FullPlan;
    pub use crate::compat::plan::plan::Plan;
    /// The faults that a step can put on single nodes or links.
    pub mod impairment {
        pub use crate::compat::plan::impairment::{Entry, IMPAIRMENTS, Impairment};
        pub use crate::scenario::script::impairment::{Receiver, Size};
    }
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
    use crate::scenario::FaultKind;

    /// The action that brings a kind of fault about in a step, if there is one.
    pub fn action_of(kind: FaultKind) -> Option<&'static str> {
        crate::scenario::keys::action_for(kind.into())
    }

    /// The values of `during` that name no file operation.
    pub const MOMENTS: &[(&str, Moment)] = &[("sync", Moment::Sync), ("recovery", Moment::Recovery)];
}

pub(crate) mod swarm {
    #[doc(hidden)]
    pub use crate::scenario::swarm::ClusterTraits as Ground;

    use std::collections::BTreeMap;

    use crate::compat::plan::plan::released_faults;
    use crate::scenario::reader::{Node, Reader};
    use crate::scenario::swarm::{ClusterTraits, read_faults};
    use crate::scenario::{FaultKind, ScenarioError};

    /// Reads `faults`: kinds with their strength as listed, and those that the swarm turned on.
    pub fn faults(
        reader: &Reader<'_>,
        node: &Node<'_>,
        cluster: ClusterTraits,
    ) -> Result<BTreeMap<FaultKind, u8>, ScenarioError> {
        read_faults(reader, node, cluster).map(released_faults)
    }

    impl ClusterTraits {
        /// The condition that this kind of fault needs and the cluster lacks, in words that complete "expected".
        pub fn forbids(self, kind: FaultKind) -> Option<&'static str> {
            self.lacks(kind.into())
        }
    }
}

pub(crate) mod steps {
    /// Nothing in a run takes longer than this many nanoseconds.
    pub const DAY: u64 = crate::scenario::reader::DAY;
}
