//! Old paths in `foreign`.

mod lists;

pub(crate) mod built_in {
    pub use crate::compat::foreign::lists::{known, known_of_all};
}

pub(crate) mod hub {
    #[doc(hidden)]
    pub use crate::foreign::hub::WorldSlot as Seat;
}

pub(crate) mod runs {
    /// How long a core may take for an answer.
    pub const PATIENCE: std::time::Duration = crate::foreign::process::PATIENCE;
}
