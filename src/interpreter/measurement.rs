//! The measurement of a run's availability, as the simulator and the player of real runs both make it.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::client::config::FETCH_WAIT_MAX;
use crate::client::work::Reads;
use crate::history::availability::Availability;
use crate::history::availability::course::Course;
use crate::history::availability::load::Load;
use crate::history::availability::measure::measure;
use crate::interpreter::demands::Leaders;
use crate::scenario::drawn::{Plan, Work};
use crate::time::Instant;

/// The operations of one sort of clients.
#[derive(Debug)]
pub(crate) struct MeasuredClients {
    pub load: Load,
    /// In words. A comparison needs equal clients on both sides.
    kinds: BTreeSet<String>,
}

impl MeasuredClients {
    /// The clients of a plan's `workload`.
    pub fn of_plan(plan: &Plan) -> MeasuredClients {
        let words = |work: &Work| match work.reads {
            Reads::None => work.kind.name().to_owned(),
            Reads::Committed => format!("{} with committed reads", work.kind.name()),
            Reads::Tail => format!("{} with reads", work.kind.name()),
        };
        MeasuredClients { load: Load::default(), kinds: plan.workload.iter().map(words).collect() }
    }

    /// Clients that a core brings along.
    pub fn named(kind: &str) -> MeasuredClients {
        MeasuredClients { load: Load::default(), kinds: BTreeSet::from([kind.to_owned()]) }
    }

    /// The service that they have seen until now; `None` if they have had no operation.
    pub fn measure(&self, course: &Course, leaders: &Leaders, now: Instant) -> Option<Availability> {
        let measured = (!self.load.is_empty()).then(|| measure(&self.load, course, now))?;
        let elections = measured.began.and_then(|began| leaders.elected_after(began));
        Some(Availability { elections, client_kinds: self.kinds.clone(), ..measured })
    }

    /// Whether an outage that is under way may be longer than this.
    pub fn may_have_outage(&self, course: &Course, now: Instant, length: Duration) -> bool {
        let may_wait = course.load_end.is_none() || self.load.is_busy();
        may_wait && now.since(self.load.served_until()) > length
    }
}

/// The course of a run before its first fault.
pub(crate) fn course_of(plan: &Plan) -> Course {
    let threshold = plan.outage_threshold();
    Course {
        threshold,
        healthy_max: plan.healthy_operation_max().min(threshold),
        read_wait: FETCH_WAIT_MAX,
        first_election_max: plan.first_election_max(),
        ..Course::default()
    }
}
