//! Properties of the answers to clients.

pub(crate) mod acked_writes_survive;
pub(crate) mod answers_are_right;
pub(crate) mod clients_are_answered;
pub(crate) mod consumers_see_committed;
pub(crate) mod contradiction;
pub(crate) mod honest_clients_are_served;
pub(crate) mod kv_linearizable;
pub(crate) mod log_linearizable;
pub(crate) mod producers_in_order;
pub(crate) mod tail_reads_linearizable;
