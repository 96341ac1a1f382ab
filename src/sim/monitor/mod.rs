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
//! | `reach` | the links and processes of a run with tight bounds |
//! | `replay` | the judge's own replay of the committed log, and the snapshots that it is compared with |
//! | `voters` | the voter records that a node finds or writes |
//! | [`audit`] | the recovery of a copy of a disk, as a power loss would leave it |
//! | `spot_checks` | requests to single nodes under faults, compared with their state |
//! | `deliveries`, `files` | the messages that reach a node, and its disk before each operation |
//! | `memory` | the sizes of the structures in the memory of a node |
//! | [`busy_loops`] | the messages, ticks and steps that make no progress |
//! | [`coverage`] | the situations that a run reached |
//! | [`circumstances`] | what was true when another core violated a property |
//! | `logs`, `exchanges` | for reports: the changes of each log, and the requests that are repeated |
//! | `leaders` | the elections of a run |
//! | [`recorder`], `run_digest` | the trace, and the digest of all events |

pub mod audit;
pub(crate) mod busy_loops;
pub(crate) mod change_frames;
pub(crate) mod circumstances;
pub(crate) mod client_frames;
pub mod coverage;
pub(crate) mod deliveries;
pub(crate) mod exchanges;
mod files;
pub(crate) mod inputs;
mod leaders;
mod logs;
pub mod marks;
mod memory;
pub mod peer_requests;
mod reach;
pub mod recorder;
pub(crate) mod replay;
pub(crate) mod run_digest;
pub mod run_judge;
pub(crate) mod snapshot_frames;
pub(crate) mod spot_checks;
mod voters;

use crate::node::wire::names::Names;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::{Decider, Stream};
use crate::sim::hosts::config::node_config;

/// The state of the observers that concerns no single node.
#[derive(Debug)]
pub(crate) struct Observers {
    pub peer_requests: peer_requests::PeerRequests,
    pub arrived_changes: Vec<change_frames::ArrivedChange>,
    pub frame_times: deliveries::FrameTimes,
    pub replay: replay::Replay,
    pub spot_checks: spot_checks::SpotChecks,
    /// Draws the audits, and the looks at files.
    pub audits: Stream,
    pub leaders: leaders::Leaders,
    pub coverage: coverage::Coverage,
    /// By node.
    pub logs: Vec<logs::RecordedLog>,
    pub exchanges: exchanges::Exchanges,
}

impl Observers {
    /// Nothing has been seen.
    pub fn new(plan: &Plan, decider: &Decider) -> Observers {
        Observers {
            peer_requests: peer_requests::PeerRequests::new(Names::of(&node_config(plan, HostId(0)))),
            arrived_changes: Vec::new(),
            frame_times: deliveries::FrameTimes::default(),
            replay: replay::Replay::default(),
            spot_checks: spot_checks::SpotChecks::new(decider),
            audits: decider.stream("audit"),
            leaders: leaders::Leaders::default(),
            coverage: coverage::Coverage::default(),
            logs: (0..plan.voters + plan.observers).map(|_| logs::RecordedLog::default()).collect(),
            exchanges: exchanges::Exchanges::default(),
        }
    }
}
