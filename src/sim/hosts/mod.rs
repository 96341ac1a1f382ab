//! The machines on which the nodes run.
//!
//! | file | job |
//! |---|---|
//! | `hosts` | all machines, by their numbers |
//! | `host` | one machine: its disk, its clocks and its process |
//! | `config` | the first addresses, identities and configurations that a plan gives its nodes |
//! | `addresses` | the present addresses of the nodes, and the node that a connection reaches |
//! | `downtime` | the time for which a step keeps a node from running |
//! | `hidden_damage` | damage that no start has seen, and the reads that return it |
//! | `damaged_start`, `copies` | the real bytes on which a damaged node starts; the intact copies that the damage has left |
//! | `identity` | the key of a node, the format of its disk, and the configuration with which it starts |
//! | `mixed_settings` | timeouts and sizes that differ from node to node |
//! | `outsider` | a node on the disk of another quorum |
//! | `synced_ends` | the records whose damage a node has promised to notice |
//! | `work` | counts the work of a node, for the check against busy loops |

pub(crate) mod addresses;
pub(crate) mod config;
pub(crate) mod copies;
pub(crate) mod damaged_start;
mod downtime;
pub(crate) mod hidden_damage;
pub(crate) mod host;
mod hosts;
mod identity;
mod mixed_settings;
pub(crate) mod outsider;
mod synced_ends;
pub(crate) mod work;

pub(crate) use downtime::{Downtime, PauseCause};
pub(crate) use host::{CrashMoment, Deferred, Host, PlannedRestart, State};
pub(crate) use hosts::Hosts;
