//! Properties of a node's files, and of the part of them that survives a power loss.

mod claimed_log;
pub(super) mod completed_is_durable;
pub(super) mod damage_costs_no_record;
pub(super) mod dependencies_are_durable;
pub(super) mod files_are_in_order;
pub(super) mod flushed_is_durable;
pub(super) mod recovery_keeps_durable;
pub(super) mod said_only_durable;
