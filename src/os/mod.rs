//! Services of the operating system that several drivers and jobs need.

pub(crate) mod group;
pub(crate) mod limited_read;
pub(crate) mod machine;
pub(crate) mod readable;
pub(crate) mod usage;
pub(crate) mod walk;
