//! The faults of one cluster.

use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::faults::{courses, cuts, enacted, fault_counts, held, timeline};
use crate::sim::decide::{Decider, Stream};
use crate::time::Instant;
use crate::trace::recorder::Trace;

/// The faults in force, and the record of those that took effect.
#[derive(Debug)]
pub(crate) struct Faults {
    pub cuts: cuts::Cuts,
    pub(super) courses: courses::OpenCourses,
    pub(super) timeline: timeline::Timeline,
    /// Those of links are in the network.
    pub impaired: held::Impaired<HostId>,
    /// Draws which answers to clients are lost.
    lost_answers: Stream,
    /// When the last slow read ends.
    pub slow_reads_until: Instant,
    /// Whether every read is slow, for the examiner's very last request.
    pub(in crate::sim::cluster) reads_slowly: bool,
    /// When the faults have ended. After an outage, the end of that.
    pub healed_at: Option<Instant>,
    /// The node that an outage keeps away.
    pub absent: Option<HostId>,
    /// The fault of the drill, which is not counted yet.
    pub(super) drill: Option<Fault>,
    pub enacted: enacted::Enacted,
    pub counts: fault_counts::FaultCounts,
}

impl Faults {
    /// No fault has begun.
    pub fn new(decider: &Decider, trace: Trace) -> Faults {
        Faults {
            cuts: cuts::Cuts::default(),
            courses: courses::OpenCourses::default(),
            timeline: timeline::Timeline::new(trace),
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

    /// Whether a connection is reset just before it delivers an answer to a client.
    pub(in crate::sim::cluster) fn answer_is_lost(&mut self, plan: &Plan) -> bool {
        let strength = u64::from(plan.faults.get(&Fault::Reset).copied().unwrap_or(0));
        strength > 0 && self.healed_at.is_none() && self.lost_answers.chance(strength, 60)
    }
}
