//! Help, output, progress and signals, for all commands.

pub mod examples;
pub mod manual;
pub(crate) mod numbers;
pub(crate) mod overview;
pub(crate) mod paths;
pub(crate) mod progress;
pub mod signals;
pub mod stdout;
