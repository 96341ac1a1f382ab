//! Old paths in `report`.

pub(crate) mod export_processes {
    #[doc(hidden)]
    pub use crate::report::export::processes::OperationEvent as Moment;
}

pub(crate) mod index {
    #[doc(hidden)]
    pub use crate::report::index::{FailureGroup as Way, RunFailure as Trouble, SweepOrigin as Maker};
}
