//! Old paths in `log`.

pub(crate) mod layout {
    pub use crate::log::file::{Directory, FileName, FileOp, FileRange, PARTITION_DIRECTORY, Replaced};
}
