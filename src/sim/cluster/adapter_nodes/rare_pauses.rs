//! Records the pauses of single tasks as faults, and ends them with the other faults.
//!
//! [`crate::sim::adapter_protocol::rare_pauses`] describes the protocol.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::messages::Setting;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::adapter_protocol::rare_pauses::SETTING;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::text::plain;
use crate::time::Instant;

impl Cluster<'_> {
    /// Takes the setting out of the `start` of a node, if the faults are over.
    pub(super) fn omit_pauses_after_faults(&self, host: HostId, settings: &mut BTreeMap<&str, Setting>) {
        if self.is_healed() && self.foreign_nodes.is_server_with(host, Feature::RarePauses) {
            settings.remove(SETTING);
        }
    }

    /// Tells a node that the faults are over.
    pub(in crate::sim::cluster) fn end_rare_pauses(&mut self, host: HostId) {
        if self.foreign_nodes.is_server_with(host, Feature::RarePauses) {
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
        if !self.foreign_nodes.is_server_with(host, Feature::RarePauses) {
            let what = "the output `paused`, but `features` lacks `rare_pauses` or `key_values`";
            return Err((Rule::ValidJson, what.to_owned()));
        }
        let lasting = self.pace(host).to_node(ms).since(Instant::ZERO).min(LASTING_MAX);
        let place = plain::line(String::from_iter(text.chars().take(PLACE_CHARS_MAX)));
        // The other tasks go on with the input of this step.
        let step = self.monitor.recorder().cause();
        self.inject(hooks, Source::Machine, Effect::PauseTask { host, lasting, place });
        self.monitor.caused_by(step);
        Ok(())
    }
}

/// Longer than any run, and short enough to be added to a time.
const LASTING_MAX: Duration = Duration::from_secs(1 << 24);

const PLACE_CHARS_MAX: usize = 400;
