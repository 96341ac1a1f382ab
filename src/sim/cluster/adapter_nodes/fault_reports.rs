//! Finds the faults in force for [`crate::sim::adapter_protocol::fault_reports`].
//!
//! Faults end in many places, so the cluster looks at the machines before each message. A fault without a duration,
//! such as a reset, is in force for one message to each core.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::adapter_protocol::fault_reports::{Kind, Touch, field_of};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::limits::delay_max;
use crate::time::Instant;

/// The faults that leave no state in a machine, and the last report to each core.
#[derive(Debug, Default)]
pub(crate) struct FaultReports {
    until: BTreeMap<Touch, Instant>,
    /// These faults last until the process of this incarnation ends.
    of_process: BTreeMap<Touch, u32>,
    wall_offsets_ms: BTreeMap<HostId, i64>,
    /// By core: the time of its last message, and the faults in force then.
    told: BTreeMap<usize, (Instant, Vec<Touch>)>,
}

impl FaultReports {
    fn extend(&mut self, host: HostId, kind: Kind, end: Instant) {
        let until = self.until.entry(Touch { node: host.0, kind }).or_default();
        *until = end.max(*until);
    }
}

impl Cluster<'_> {
    /// Notes an effect that the state of its machine does not show.
    pub(in crate::sim::cluster) fn note_for_reports(&mut self, effect: &Effect) {
        let (host, kind) = match *effect {
            Effect::PauseTask { host, lasting, .. } => return self.note_delay(host, lasting),
            Effect::Shutdown { host, .. } => (host, Kind::Stop),
            Effect::SyncError { host, .. } | Effect::WriteError { host, .. } => (host, Kind::Disk),
            _ => return,
        };
        if let Some(servers) = &mut self.servers {
            servers.reports.of_process.insert(Touch { node: host.0, kind }, self.hosts[host].incarnation);
        }
    }

    /// Notes that a task or a sync of this node takes this time, if a healthy node would be faster.
    pub(in crate::sim::cluster) fn note_delay(&mut self, host: HostId, lasting: Duration) {
        if let Some(servers) = &mut self.servers
            && lasting > delay_max(&self.plan.shortest_settings())
        {
            servers.reports.extend(host, Kind::Delay, self.now + lasting);
        }
    }

    /// Adds the true time to the last message, and the faults in force if they have changed.
    pub(super) fn report_faults(&mut self, to: HostId) {
        if self.servers.is_none() || !self.foreign_nodes.has_feature(to, Feature::FaultReports) {
            return;
        }
        self.note_clock_steps();
        let core = self.foreign_nodes.index_of_core(to).expect("invariant: a feature belongs to a core");
        let (since, before) = self.servers_mut().reports.told.remove(&core).unwrap_or_default();
        let mut touches = self.network_faults(since);
        self.roster.nodes().for_each(|node| touches.extend(self.node_faults(node, since)));
        let mut fields = format!(r#","true_now":{}"#, self.pace(to).to_core(self.now.0));
        if touches != before {
            fields += &field_of(&touches);
        }
        self.foreign_nodes.extend_question(fields.as_bytes());
        let now = self.now;
        self.servers_mut().reports.told.insert(core, (now, touches));
    }

    /// A step backwards delays a process's timers until the clock has reached its former time.
    fn note_clock_steps(&mut self) {
        let Some(servers) = &mut self.servers else { return };
        for node in self.roster.nodes() {
            let offset_ms = self.hosts[node].clock.wall_offset_ms();
            let before_ms = servers.reports.wall_offsets_ms.insert(node, offset_ms).unwrap_or_default();
            if offset_ms != before_ms && self.now > Instant::ZERO {
                let back = Duration::from_millis((before_ms - offset_ms).try_into().unwrap_or(0));
                servers.reports.extend(node, Kind::ClockStep, self.now + back);
            }
        }
    }

    fn network_faults(&self, since: Instant) -> Vec<Touch> {
        let delay_max = delay_max(&self.plan.shortest_settings());
        // A round trip between two regions takes so much of a timeout that a healthy cluster may miss it.
        let is_too_far = self.network.longest_distance() > delay_max * 3;
        let is_slow = is_too_far || !self.is_healed() && self.plan.settings.latency.1 > delay_max;
        let hosts = Vec::from_iter(self.roster.nodes().chain(self.client_machines()));
        let cut_from = |host: HostId| {
            hosts.iter().filter(move |&&peer| self.network.is_cut(host, peer) || self.network.is_cut(peer, host))
        };
        // Each cut link counts for at least one end, so any two untouched machines can talk.
        let is_cut = |host| cut_from(host).any(|&peer| cut_from(host).count() >= cut_from(peer).count());
        let touched =
            hosts.iter().filter(|&&host| is_slow || is_cut(host) || self.network.is_disturbed_since(host, since));
        touched.map(|host| Touch { node: host.0, kind: Kind::Network }).collect()
    }

    fn node_faults(&self, node: HostId, since: Instant) -> impl Iterator<Item = Touch> {
        let (host, server, reports) = (&self.hosts[node], self.servers().node(node), &self.servers().reports);
        let is_new = host.starts == 0 || (host.starts == 1 && host.is_started());
        let by_state = [
            (Kind::FirstStart, !server.was_ready),
            (Kind::Stop, !server.is_ready && !is_new),
            (Kind::Delay, host.is_paused || self.faults.impaired.of(Fault::TaskStall, node).is_some()),
            (Kind::Disk, server.is_damaged),
            (Kind::ClockStep, false),
            (Kind::WrongClock, host.clock.wall_offset_ms() != 0 || host.clock.drift_ppm() != 0),
        ];
        by_state.into_iter().filter_map(move |(kind, is_in_force)| {
            let touch = Touch { node: node.0, kind };
            let is_noted = reports.until.get(&touch).is_some_and(|until| *until >= since)
                || reports.of_process.get(&touch) == Some(&host.incarnation);
            (is_in_force || is_noted).then_some(touch)
        })
    }
}
