//! The command that checks recorded histories, and its options.

pub mod check;
pub mod deciding;
