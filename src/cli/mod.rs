//! The commands, one in each file. A command reads its arguments, calls the code that does the work, and prints the result.

mod command;
pub(crate) mod histories;
pub(crate) mod junit;
pub(crate) mod servers;
pub(crate) mod shared;
pub(crate) mod simulate;

pub use command::main;
