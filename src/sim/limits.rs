//! The times that hold after the faults: how fast links and disks are, and how soon a node must answer.

use std::time::Duration;

use crate::node::start::longest_fetch_timeout;
use crate::scenario::drawn::Plan;
use crate::scenario::regions::Members;
use crate::scenario::settings::Settings;

/// The limit for an answer in a quiet cluster: a few round trips and a few syncs.
pub(crate) fn prompt(plan: &Plan) -> Duration {
    let distance =
        if plan.regions.is_empty() { Duration::ZERO } else { longest_distance(plan).min(distance_max(plan)) };
    local_prompt(plan) + distance * PROMPT_DELAYS
}

/// The longest latency between two regions during the last checks. It keeps each link within [`delay_max`], and leaves true what
/// [`is_restful`] says, so regions cost no check.
pub(crate) fn distance_max(plan: &Plan) -> Duration {
    let for_elections = delay_max(&plan.shortest_settings()).saturating_sub(timely(plan).1);
    let for_fetches = shortest_timeout(plan).saturating_sub(longest_local_wait(plan)) / PROMPT_DELAYS;
    for_elections.min(for_fetches)
}

/// Whether the links or disks of a plan are too slow for the last checks.
pub(crate) fn is_slow(plan: &Plan) -> bool {
    plan.lowest_bandwidth().is_some() || longest_distance(plan) > distance_max(plan)
}

fn longest_distance(plan: &Plan) -> Duration {
    plan.longest_distance(Members::Nodes).max(plan.longest_distance(Members::Clients))
}

fn local_prompt(plan: &Plan) -> Duration {
    ((timely(plan).1 + plan.settings.sync.1) * PROMPT_DELAYS).max(PROMPT_AT_LEAST)
}

fn longest_local_wait(plan: &Plan) -> Duration {
    by_any_clock(plan.settings.fetch_max_wait, Clocks::Slow, plan) + local_prompt(plan)
}

/// The longest fetch timeout of any node. kraftbed's own nodes draw theirs, unless the scenario forbids that.
pub(crate) fn fetch_timeout_max(plan: &Plan) -> Duration {
    let is_staggered = !plan.dense.equal_timeouts && plan.common_core().is_none();
    if is_staggered { longest_fetch_timeout(plan.settings.fetch_timeout) } else { plan.settings.fetch_timeout }
}

/// Whether a waiting fetch is answered within the timeouts. Otherwise followers or leaders time out even without faults. The leader
/// that measures the wait may have the slowest clock, and the follower that measures the timeout the fastest.
pub(crate) fn is_restful(plan: &Plan) -> bool {
    longest_local_wait(plan) < shortest_timeout(plan)
}

/// The shortest true time after which any node gives up a fetch.
pub(crate) fn shortest_timeout(plan: &Plan) -> Duration {
    let shortest = plan.shortest_settings();
    by_any_clock(shortest.fetch_timeout.min(shortest.request_timeout), Clocks::Fast, plan)
}

/// The latency of the local network after the faults.
pub(crate) fn timely(plan: &Plan) -> (Duration, Duration) {
    let timely = delay_max(&plan.shortest_settings());
    let (least, most) = plan.settings.latency;
    (least.min(timely), most.min(timely))
}

/// The longest delay of a link, and the longest sync, after the faults. An election needs several of each within its timeout, and the
/// first request on a connection needs up to four round trips.
pub fn delay_max(settings: &Settings) -> Duration {
    (settings.election_timeout / 20).min(settings.request_timeout / 10).min(settings.fetch_timeout / 10)
}

/// The clock of the node that measures a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Clocks {
    Fast,
    Slow,
}

/// The shortest or longest true time in which a node's clock measures this duration.
pub(crate) fn by_any_clock(duration: Duration, clocks: Clocks, plan: &Plan) -> Duration {
    let drift = duration * plan.settings.drift_ppm / 1_000_000;
    match clocks {
        Clocks::Fast => duration.saturating_sub(drift),
        // A slow clock needs more than its drift to make up for it.
        Clocks::Slow => duration + drift * 3 / 2,
    }
}

/// Longer than a request waits for a read from the disk.
pub(crate) const SLOW_READ: Duration = Duration::from_millis(600);

/// The messages, and the syncs, for which an answer may wait.
const PROMPT_DELAYS: u32 = 12;

/// The least limit for an answer. Reads and writes of files take time even if links and syncs take none.
const PROMPT_AT_LEAST: Duration = Duration::from_millis(1);
