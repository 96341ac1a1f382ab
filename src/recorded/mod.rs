//! Checks files of recorded histories: reads them, and decides their parts on several threads within a budget.

pub mod check;
pub mod core_operation;
pub mod decisions;
pub mod initial_value;
pub mod reading;
