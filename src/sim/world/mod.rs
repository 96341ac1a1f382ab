//! A simulated cluster. [`World`] takes the earliest event from its queue and carries out its effects, until the run is
//! over.
//!
//! [`world`] has the state that all parts share, and the loop. Each other file adds one part of the behaviour:
//!
//! | file | part of the world |
//! |---|---|
//! | [`boot`] | starts of nodes: formatting, recovery, the first step |
//! | [`clients`] | clients, and the answers that they get |
//! | `frames` | packets that reach a host, and frames that leave a node |
//! | `inputs` | the input of each step of a node, shown to the judge |
//! | [`storage`] | disk operations, syncs that are slow or fail, reads |
//! | [`nemesis`] | faults at random times |
//! | [`awaited_role`], [`hits`] | faults that wait until a node has a certain role |
//! | [`script`], [`targets`] | the steps of a scenario, and the nodes that they mean |
//! | [`enacted`] | what nemesis and script did, as actions that steps can repeat |
//! | [`impaired`] | faults that a step puts on single nodes and links |
//! | [`crashes`] | crashes, wipes and pauses of nodes |
//! | [`rot`] | damage to synced bytes |
//! | [`settle`] | the end of the faults, and the way to a quiet cluster |
//! | [`examination`] | requests to a quiet cluster, and whether the answers are right |
//! | [`drills`] | one fault or request in a quiet cluster |
//! | [`files_at_rest`] | the files of idle nodes, shown to the judge |
//! | [`size`] | counts of objects that must not accumulate |
//! | [`context`] | the state that a part may use while it acts |

pub mod boot;
pub mod clients;
pub mod context;
mod frames;
pub mod size;
pub mod storage;
pub mod world;

pub use size::WorldSize;
pub(crate) use world::panic_message;
pub use world::{CLIENTS_MAX, ScheduledEvent, World};

pub use crate::compat::sim::world::*;
