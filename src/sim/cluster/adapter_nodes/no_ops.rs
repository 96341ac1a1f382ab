//! The records that a leader with the feature `no_ops` appends on its own, as Kafka's controller does.
//!
//! The checks after the faults need a quiet cluster, so these appends end with the faults. They go on if a fetch can wait for
//! longer than a timeout: only the records keep such followers from an election, and the run has no calm period.

use std::collections::BTreeMap;

use crate::scenario::core_settings::CoreSetting;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::Setting;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::Cluster;
use crate::sim::{HostId, limits};

impl Cluster<'_> {
    /// Takes the setting out of the `start` of a node if the appends have ended, or if another node would give the records to clients.
    pub(super) fn omit_no_ops(&self, host: HostId, settings: &mut BTreeMap<&str, Setting>) {
        let has_feature = |node| self.foreign_nodes.has_feature(node, Feature::NoOps);
        let have_ended = self.is_healed() && limits::is_restful(&self.plan);
        if has_feature(host) && (have_ended || !self.roster.members().all(has_feature)) {
            settings.remove(INTERVAL);
        }
    }

    /// Tells a node that has the setting that the faults are over.
    pub(in crate::sim::cluster) fn end_no_ops(&mut self, host: HostId) {
        let Some(core) = self.foreign_nodes.core(host).filter(|core| core.has(Feature::NoOps)) else { return };
        let text = self.foreign_nodes.core_text(&self.plan, host);
        let is_drawn = core.declared.draw(&self.plan, &text).iter().any(|(name, _)| name == INTERVAL);
        let has_setting = is_drawn || CoreSetting::of(&text, INTERVAL).is_some();
        if has_setting && limits::is_restful(&self.plan) {
            self.notify(host, Notice::EndNoOps);
        }
    }
}

/// The setting with the time between two records.
const INTERVAL: &str = "no_op_ms";
