//! Old paths in `check`.

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::check::{
        DurabilityGap as Lapse, FilesAtRest as Shelf, IdleReason as Rest, ObservedEvent as What, WorkDone as Effort,
    };
}
