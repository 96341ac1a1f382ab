//! Help, output, progress and signals, for all commands.

pub(crate) mod detail;
pub(crate) mod examples;
pub(crate) mod help;
pub(crate) mod long_help;
pub(crate) mod manual;
pub(crate) mod numbers;
mod offered;
pub(crate) mod option_groups;
pub(crate) mod overview;
pub(crate) mod paths;
pub(crate) mod progress;
pub(crate) mod signals;
pub(crate) mod stdout;
