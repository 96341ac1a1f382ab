//! Old paths in `foreign`.

pub(crate) mod hub {
    #[doc(hidden)]
    pub use crate::foreign::hub::WorldSlot as Seat;
}
