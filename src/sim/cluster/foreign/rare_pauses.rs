//! The feature `rare_pauses`: a whole server pauses single tasks for long, at a few places in its code that it rarely visits.
//!
//! Only the core knows its places. It picks them by a number that the seed draws, so no run depends on another one.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::plain;
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::foreign::notices::Notice;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::foreign::Rule;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::host::Breach;
use crate::sim::foreign::messages::Setting;
use crate::time::Instant;

impl Cluster<'_> {
    /// Takes the setting out of the `start` of a node, if the faults are over.
    pub(super) fn omit_pauses_after_faults(&self, host: HostId, settings: &mut BTreeMap<&str, Setting>) {
        if self.is_healed() && self.has_rare_pauses(host) {
            settings.remove(SETTING);
        }
    }

    /// Tells a node that the faults are over.
    pub(in crate::sim::cluster) fn end_rare_pauses(&mut self, host: HostId) {
        if self.has_rare_pauses(host) {
            self.notify(host, Notice::EndPauses);
        }
    }

    /// Handles the output `paused`.
    pub(super) fn on_paused(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        ms: u64,
        text: &str,
    ) -> Result<(), Breach> {
        if !self.has_rare_pauses(host) {
            let what = "the output `paused`, but `features` lacks `rare_pauses` or `key_values`";
            return Err((Rule::ValidJson, what.to_owned()));
        }
        let lasting = self.pace(host).to_node(ms).since(Instant::ZERO).min(LASTING_MAX);
        let place = plain::line(String::from_iter(text.chars().take(PLACE_CHARS_MAX)));
        // The other tasks go on with the input of this step.
        let step = self.monitor.recorder.cause();
        self.inject(hooks, Source::Machine, Effect::PauseTask { host, lasting, place });
        self.monitor.recorder.caused_by(step);
        Ok(())
    }

    fn has_rare_pauses(&self, host: HostId) -> bool {
        self.servers.is_some() && self.foreign_nodes.has_feature(host, Feature::RarePauses)
    }
}

/// The value of the setting. Half of the runs have no pauses, and neither has one without faults or with an expectation.
pub(crate) fn draw(prng: &mut Prng, plan: &Plan) -> u64 {
    let is_calm = plan.faults.is_empty() && plan.steps.is_empty();
    let has_expectation = plan.until.is_some() || plan.expect.leader_changes.is_some();
    if is_calm || has_expectation || prng.chance(1, 2) { 0 } else { prng.range(1..1 << 30) }
}

/// The setting with the number that picks the places. With 0, no task is paused.
pub(crate) const SETTING: &str = "rare_pauses";

/// Longer than any run, and short enough to be added to a time.
const LASTING_MAX: Duration = Duration::from_secs(1 << 24);

const PLACE_CHARS_MAX: usize = 400;
