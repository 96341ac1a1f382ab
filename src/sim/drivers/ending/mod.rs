//! The phases after the faults: the cluster heals and becomes quiet, and is then examined and drilled.
//!
//! `drivers/phases.rs` calls them in their order.
//!
//! | file | job |
//! |---|---|
//! | `expectations` | the end of the faults, and the demands of the scenario until then |
//! | `first_entry` | an append for a leader that cannot commit without one |
//! | [`settle`] | the way to a quiet cluster, and the calm period |
//! | `speed_up` | the end of long distances and of limits of bandwidth |
//! | `outage` | one fault that stays until the other nodes have gone on without its victim |
//! | [`examination`] | requests to a quiet cluster, and whether the answers are right |
//! | `calm_requests` | requests to the quiet cluster of another core, which has promised to serve them |
//! | [`drills`] | one fault or request in a quiet cluster |
//! | `addresses` | the nodes that need a corrected file after faults of addresses |

mod addresses;
mod calm_requests;
pub(crate) mod drills;
pub(crate) mod examination;
mod expectations;
mod first_entry;
pub(crate) mod outage;
pub(crate) mod settle;
mod speed_up;

use crate::examiner::Examiner;
use crate::scenario::drawn::Plan;
use crate::sim::decide::Decider;
use crate::sim::limits;
use crate::time::Instant;

/// The progress of the phases after the faults.
#[derive(Debug)]
pub(crate) struct Ending {
    pub outage: Option<outage::Outage>,
    pub settle: settle::Settle,
    /// `None` before the first examination.
    pub examiner: Option<Examiner>,
    pub drills: drills::Drills,
    /// Whether the steps are done, and `until` has held or `duration` has passed.
    is_goal_reached: bool,
    /// Whether distances or bandwidths are still too slow for the last checks.
    is_slow: bool,
    /// Since when the leader has needed an entry of its epoch.
    without_entry_since: Option<Instant>,
}

impl Ending {
    /// No phase has begun.
    pub fn new(plan: &Plan, decider: &Decider) -> Ending {
        Ending {
            outage: None,
            settle: settle::Settle::of(plan),
            examiner: None,
            drills: drills::Drills::new(decider),
            is_goal_reached: false,
            is_slow: limits::is_slow(plan),
            without_entry_since: None,
        }
    }
}
