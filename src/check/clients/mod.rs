//! Properties of the answers to clients.

pub(super) mod acked_writes_survive;
pub(super) mod answers_are_right;
pub(super) mod clients_are_answered;
pub(super) mod consumers_see_committed;
pub(super) mod contradiction;
pub(super) mod honest_clients_are_served;
pub(super) mod kv_linearizable;
pub(super) mod log_linearizable;
pub(super) mod producers_in_order;
pub(super) mod reads_are_confirmed;
pub(super) mod tail_reads_linearizable;
