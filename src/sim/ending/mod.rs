//! The phases after the faults: the cluster heals and becomes quiet, and is then examined and drilled.

pub mod drills;
pub mod examination;
pub mod files_at_rest;
pub mod settle;
