//! `kraftbed junit`, and the parts of `shrink` and `merge` for its results.

pub(crate) mod arguments;
pub(crate) mod command;
mod modules;
mod replay;
pub(crate) mod shrink;
pub(crate) mod summary;
