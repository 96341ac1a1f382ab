//! Old paths in `check`, and its released items that the crate does not use.
//!
//! The observations and `Property` are the public way to write a property, so they are not hidden.

mod conversion;
mod judges;
mod observation;
pub(crate) mod property;
mod undetailed;

use crate::check::NodeSettings;

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::check::{
        DurabilityGap as Lapse, FilesAtRest as Shelf, IdleReason as Rest, ObservedEvent as What, WorkDone as Effort,
    };
    pub use crate::compat::check::observation::{
        ClientRequest, Inbound, Observation, ObservedEvent, Outbound, ResponseFrame, Step, StepInput,
    };
    pub use crate::compat::check::property::{Property, Seen};

    /// The name of the property that judges the operations on keys.
    pub const KV_LINEARIZABLE: &str = "kv_linearizable";

    /// Four properties that judge single steps of a node. They do not judge a scenario that expects the violation of another
    /// property.
    pub const OF_STEPS: [&str; 4] =
        ["clients_are_answered", "leaders_count_fetches", "timers_are_kept", "requests_are_timely"];
}

impl NodeSettings {
    /// The number of voters that are a majority.
    pub fn majority(&self) -> usize {
        self.voters / 2 + 1
    }
}
