//! A simulated cluster. [`World`] takes the earliest event from its queue and carries out its effects, until the run is
//! over.
//!
//! A run has these phases: start, faults, healing, outage, settling, examination, drill, last examination, end. Read `phases.rs`
//! first.
//!
//! | file | part of the world |
//! |---|---|
//! | [`world`] | the state that all parts share, the loop, and the steps of nodes |
//! | `event` | the events in the queue |
//! | `phases` | the start of a run, and the order of its phases |
//! | [`boot`] | starts of nodes: formatting, recovery, the first step |
//! | [`clients`] | clients, and the answers that they get |
//! | `frames` | packets that reach a host, and frames that leave a node |
//! | [`storage`] | disk operations, syncs that are slow or fail, reads |
//! | `snapshots` | the settings and notes of snapshots, and the file operations that belong to them |
//! | `membership` | the committed voters, and the notes of nodes about them |
//! | `finish` | the judgement of the final state, and the results |
//! | [`size`] | counts of objects that must not accumulate |
//!
//! The folders `faults`, `ending`, `observe` and `foreign` beside this one add the other behaviour of a world.

pub mod boot;
pub mod clients;
mod event;
pub(crate) mod finish;
mod frames;
pub(crate) mod membership;
mod phases;
pub mod size;
mod snapshots;
pub mod storage;
pub mod world;

pub use event::ScheduledEvent;
pub use size::WorldSize;
pub(crate) use world::panic_message;
pub use world::{CLIENTS_MAX, World};

pub use crate::compat::sim::world::*;
