//! The command that checks recorded histories, and its options.

pub(crate) mod check;
pub(crate) mod deciding;
