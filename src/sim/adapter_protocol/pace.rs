//! The clock of a core whose election timeout is a constant.
//!
//! Such a core declares `election_timeout_ms` among its settings. Its clock then runs so fast that this timeout lasts as long as the
//! scenario's. So faults, clients and all limits of the judge keep pace with the core, and none of them needs to know.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::Setting;
use crate::sim::hosts::Host;
use crate::sim::roster::Roster;
use crate::time::Instant;

/// The length of one of a core's milliseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace {
    nanos: u64,
}

impl Pace {
    /// So many nanoseconds of the node's clock, in the core's milliseconds.
    pub(crate) fn to_core(self, nanos: u64) -> u64 {
        nanos / self.nanos
    }

    /// A time of the core, on the node's clock.
    pub(crate) fn to_node(self, millis: u64) -> Instant {
        Instant(millis.saturating_mul(self.nanos))
    }

    /// Converts the settings of these names, which are times of the scenario.
    pub(crate) fn convert<'n>(self, settings: &mut BTreeMap<&str, Setting>, names: impl IntoIterator<Item = &'n str>) {
        for name in names {
            if let Some(Setting::Time(millis)) = settings.get_mut(name) {
                *millis = self.to_core(millis.saturating_mul(NANOS_PER_MILLI));
            }
        }
    }
}

impl ForeignNodes<'_> {
    pub(crate) fn pace(&self, plan: &Plan, host: HostId) -> Pace {
        let own_ms = self.core(host).and_then(|core| core.declared.election_timeout_ms);
        let scenario_ms = || plan.settings_of(host.0).election_timeout.as_millis() as u64;
        Pace { nanos: own_ms.map_or(NANOS_PER_MILLI, |own_ms| (scenario_ms() * NANOS_PER_MILLI / own_ms).max(1)) }
    }

    /// The scenario's time in which the clocks of all cores advance by at least this time.
    pub(crate) fn paced(&self, plan: &Plan, of_cores: Duration) -> Duration {
        let times =
            Roster::initial(plan).nodes().map(|node| self.pace(plan, node).to_node(of_cores.as_millis() as u64));
        times.max().unwrap_or_default().since(Instant::ZERO)
    }

    /// Adds to the last message by how much the node's wall clock is wrong, if it is and the core has one.
    pub(crate) fn add_wall_offset(&mut self, host: &Host) {
        let millis = host.clock.wall_offset_ms();
        if millis != 0 && self.has_feature(host.id, Feature::WallClock) {
            self.extend_question(format!(r#","wall_offset":{millis}"#).as_bytes());
        }
    }

    /// The `now` of a message to this node.
    pub(crate) fn core_time(&self, plan: &Plan, host: &Host, now: Instant) -> u64 {
        self.pace(plan, host.id).to_core(host.clock.read(now).monotonic.0)
    }
}

const NANOS_PER_MILLI: u64 = 1_000_000;
