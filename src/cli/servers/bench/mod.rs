//! `kraftbed bench`, and the other commands' work on its results.

mod arguments;
pub(crate) mod command;
pub(crate) mod floor;
mod folder;
pub(crate) mod results;

pub(crate) use arguments::Arguments;
