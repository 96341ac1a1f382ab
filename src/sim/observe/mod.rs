//! Observers of a run. They read files and frames for the judge, record the trace and count marks.
//!
//! | file | job |
//! |---|---|
//! | [`run_judge`] | the judge of one run, and its verdict |
//! | [`inputs`] | the input of each step of a node |
//! | [`peer_requests`] | the requests and responses between replicas, read from the wire |
//! | [`client_frames`] | the frames between clients and nodes |
//! | `change_frames` | the requests that change the voters, and their responses |
//! | [`marks`] | the batches in the log files of a node |
//! | `replay` | the judge's own replay of the committed log, and the snapshots that it is compared with |
//! | `voters` | the voter records that a node finds or writes |
//! | [`audit`] | the recovery of a copy of a disk, as a power loss would leave it |
//! | `spot_checks` | requests to single nodes under faults, compared with their state |
//! | `memory` | the sizes of the structures in the memory of a node |
//! | [`busy_loops`] | the messages, ticks and steps that make no progress |
//! | [`coverage`] | the situations that a run reached |
//! | [`circumstances`] | what was true when another core violated a property |
//! | [`recorder`] | the trace |

pub mod audit;
pub(crate) mod busy_loops;
pub(crate) mod change_frames;
pub(crate) mod circumstances;
pub(crate) mod client_frames;
pub mod coverage;
pub(crate) mod inputs;
pub mod marks;
mod memory;
pub mod peer_requests;
pub mod recorder;
pub(crate) mod replay;
pub mod run_judge;
pub(crate) mod snapshot_frames;
pub(crate) mod spot_checks;
mod voters;
