//! Old paths in `raft`.

mod step;

pub(crate) mod root {
    pub(crate) use crate::compat::raft::step::HeldCopy;
    pub use crate::compat::raft::step::{Effect, Input};
    #[doc(hidden)]
    pub use crate::raft::TicketResponse as Answer;
}
