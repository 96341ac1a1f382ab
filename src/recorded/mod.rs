//! Checks files of recorded histories: reads them, and decides their parts on several threads within a budget.

mod ambiguity;
pub(crate) mod availability;
pub mod check;
pub mod conflict;
pub mod decisions;
pub(crate) mod files;
pub(crate) mod folders;
pub mod initial_value;
mod kafka;
pub(crate) mod keys;
mod objects;
mod order;
pub(crate) mod page;
pub mod reading;
mod unread;
