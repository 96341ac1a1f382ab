//! Checks files of recorded histories: reads them, and decides their parts on several threads within a budget.

mod ambiguity;
pub(crate) mod availability;
pub(crate) mod check;
pub(crate) mod conflict;
pub(crate) mod decisions;
pub(crate) mod files;
pub(crate) mod folders;
pub(crate) mod initial_value;
mod kafka;
pub(crate) mod keys;
mod left_out;
mod model_cache;
mod model_command;
mod model_operations;
mod model_process;
pub(crate) mod model_trait;
mod objects;
mod order;
mod own_model;
pub(crate) mod page;
pub(crate) mod reading;
mod unknown_fields;
mod unread;
pub(crate) mod workload;
