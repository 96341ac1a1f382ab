//! Properties of a node's files, and of the part of them that survives a power loss.

pub(crate) mod completed_is_durable;
pub(crate) mod files_are_in_order;
pub(crate) mod flushed_is_durable;
pub(crate) mod recovery_keeps_durable;
pub(crate) mod said_only_durable;
