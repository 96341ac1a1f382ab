//! The effects of faults on nodes, links and disks.
//!
//! The nemesis, the script and the last phases only choose an [`Effect`]. [`Cluster::inject`](crate::sim::cluster::Cluster::inject)
//! counts it, records it and carries it out. Links and disks draw their small faults themselves, for each frame or sync, and
//! count and record them with `FaultCounts::add_described`.
//!
//! | file | job |
//! |---|---|
//! | `effect` | all effects, and the one function that injects them |
//! | `cuts` | links that are cut |
//! | [`impaired`], [`held`] | faults that last on single nodes and links, and the list of those in force |
//! | `moves` | nodes that restart at other addresses |
//! | `rot`, `skipped_damage` | damage to synced bytes, and that which no recovery reads |
//! | `healing` | the end of all faults |
//! | `courses` | from when to when each lasting fault is in force, for stories |
//! | `timeline` | the steps, random faults and elections that `run` prints |
//! | [`enacted`] | the faults of a run, as actions that steps can repeat |
//! | [`fault_counts`] | how many faults of each kind took effect |
//!
//! [`crate::scenario::fault`] lists the kinds of fault, and says how to add one.

mod courses;
pub(crate) mod cuts;
mod effect;
pub mod enacted;
pub mod fault_counts;
mod healing;
pub(crate) mod held;
pub mod impaired;
mod moves;
mod rot;
pub(crate) mod skipped_damage;
mod timeline;

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::decide::{Decider, Stream};
use crate::sim::monitor::recorder::Trace;
use crate::time::Instant;

pub(crate) use effect::{Effect, Source, Stop};

/// The faults in force, and the record of those that took effect.
#[derive(Debug)]
pub(crate) struct Faults {
    pub cuts: cuts::Cuts,
    courses: courses::OpenCourses,
    timeline: timeline::Timeline,
    /// Those of links are in the network.
    pub impaired: held::Impaired<HostId>,
    /// Draws which answers to clients are lost.
    pub(super) lost_answers: Stream,
    /// When the last slow read ends.
    pub slow_reads_until: Instant,
    /// Whether every read is slow, for the examiner's very last request.
    pub(super) reads_slowly: bool,
    /// When the faults have ended. After an outage, the end of that.
    pub healed_at: Option<Instant>,
    /// The node that an outage keeps away.
    pub absent: Option<HostId>,
    /// The fault of the drill, which is not counted yet.
    drill: Option<Fault>,
    pub enacted: enacted::Enacted,
    pub counts: fault_counts::FaultCounts,
}

impl Faults {
    /// No fault has begun.
    pub fn new(decider: &Decider, trace: Trace) -> Faults {
        Faults {
            cuts: cuts::Cuts::default(),
            courses: courses::OpenCourses::default(),
            timeline: timeline::Timeline::default(),
            impaired: held::Impaired::default(),
            lost_answers: decider.stream("answers"),
            slow_reads_until: Instant::ZERO,
            reads_slowly: false,
            drill: None,
            healed_at: None,
            absent: None,
            enacted: enacted::Enacted::new(trace),
            counts: fault_counts::FaultCounts::new(trace == Trace::Recorded),
        }
    }
}
