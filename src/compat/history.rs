//! Old paths in `history`.

pub(crate) mod engine_orders {
    #[doc(hidden)]
    pub use crate::history::explain::orders::{ObjectState as Held, UnusableReason as Useless};
}

pub(crate) mod engine_search {
    #[doc(hidden)]
    pub use crate::history::engine::search::SearchCost as Effort;
}

pub(crate) mod engine_sets {
    use crate::history::objects::{Action, Entry, Name};

    /// The element of a read that was not asked to be added before it returned.
    #[doc(hidden)]
    pub fn stray_element(all: &[Entry], seen: &[Name], read: &Entry) -> Option<Name> {
        let adds = all.iter().filter(|of| of.action == Action::Insert && of.call < read.ret);
        let asked = std::collections::BTreeSet::from_iter(adds.map(|of| of.a));
        seen.iter().copied().find(|element| !asked.contains(element))
    }
}

pub(crate) mod engine_sweep {
    #[doc(hidden)]
    pub use crate::history::engine::sweep::OperationKind as Deed;
}

pub(crate) mod format {
    #[doc(hidden)]
    pub use crate::compat::first_release::etcd;
    #[doc(hidden)]
    pub use crate::history::format::{ParseErrorKind as Wrong, parse_error as wrong};
}

pub(crate) mod format_pair {
    #[doc(hidden)]
    pub use crate::history::format::operation_kind::OperationKind as Deed;
    #[doc(hidden)]
    pub use crate::history::format::pair::Effect as Said;
}

pub(crate) mod format_parse_error {
    #[doc(hidden)]
    pub use crate::history::format::parse_error::ParseErrorKind as Wrong;
}

pub(crate) mod format_prefix {
    #[doc(hidden)]
    pub use crate::history::format::prefix::OperationKind as Deed;
}

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::history::{Completion as Told, Invocation as Ask};
}

pub(crate) mod engine {
    pub mod log_core {
        pub use crate::history::engine::log_conflict::*;
    }
    pub mod core {
        pub use crate::history::engine::conflict::{Conflict as Core, beside, shrink, until};
    }
    pub use crate::history::explain::orders;
    pub use crate::history::explain::told;
    pub mod words {
        #[doc(hidden)]
        pub use crate::compat::first_release::kind;
        pub use crate::history::explain::explanation::{Explanation, explain, sentence};
        pub use crate::history::explain::words::*;
    }
}

pub(crate) mod engine_locks {
    #[doc(hidden)]
    pub use crate::history::engine::locks::conflict as core;
}

pub(crate) mod engine_decide {
    #[doc(hidden)]
    pub use crate::history::engine::decide::conflict_of as core_of;
}
