//! Old paths in `raft`.

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::raft::TicketResponse as Answer;
}
