//! Old paths at the root of the crate.

pub(crate) mod root {
    /// The planted bugs: mistakes of real implementations that can be switched on by name.
    pub mod quirk {
        pub use crate::plant::{Plants as Quirks, Quirk};
    }
}
