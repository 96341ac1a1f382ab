//! The settings of each node. With `mixed_settings` they differ, as in a cluster whose configuration is being changed.
//!
//! A node only gets smaller values than the scenario has, so the limits that follow from the scenario hold for all nodes.

use crate::digest::Digest;
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::scenario::settings::Settings;
use crate::sim::HostId;

/// The settings of one node of a mixed cluster: each timeout is at least half of the scenario's, and each size an eighth.
pub(super) fn draw(plan: &Plan, node: HostId) -> Settings {
    let mut prng = Prng::new(plan.seed, Digest::of(format!("settings {}", node.0).as_bytes()));
    let mut settings = plan.settings_of(node.0);
    for timeout in [&mut settings.election_timeout, &mut settings.fetch_max_wait] {
        *timeout = *timeout * prng.range(4..9) as u32 / 8;
    }
    let mut smaller = |bytes: u64| (bytes >> prng.below(4)).max(bytes.min(BYTES_MIN));
    for bytes in [&mut settings.fetch_bytes_max, &mut settings.log_tail_bytes, &mut settings.recovery_point_bytes] {
        *bytes = smaller(*bytes as u64) as usize;
    }
    for bytes in [&mut settings.segment_bytes, &mut settings.preallocate_bytes] {
        *bytes = smaller(*bytes);
    }
    settings
}

const BYTES_MIN: u64 = 1024;
