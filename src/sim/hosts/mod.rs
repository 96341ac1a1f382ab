//! The machines on which the nodes run.
//!
//! | file | job |
//! |---|---|
//! | `host` | one machine: its disk, its clocks and its process |
//! | `config` | the addresses, identities and configurations that a plan gives its nodes |
//! | `work` | counts the work of a node, for the check against busy loops |

pub(crate) mod config;
pub(crate) mod host;
pub(crate) mod work;

pub(crate) use host::{CrashMoment, Deferred, Host, PlannedCrash, PlannedRestart, State};
