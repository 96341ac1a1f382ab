//! An append for a leader that has written no entry of its epoch.
//!
//! Until it has one, a leader can neither commit the entries of earlier epochs nor cut the longer log of a follower. Most cores append
//! one when they win, but Raft lets them wait for a client, and after the faults the clients stop.

use crate::check::Evidence;
use crate::history::operation::{Invocation, Outcome};
use crate::history::{ClientId, value};
use crate::sim::HostId;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::hosts::Host;
use crate::trace::event::Act;

impl Ending {
    /// Sends the append when the leader has needed it for an election timeout.
    pub(crate) fn offer_first_entry(&mut self, cluster: &mut Cluster<'_>) {
        let Some(leader) = self.leader_without_entry(cluster) else {
            self.without_entry_since = None;
            return;
        };
        if cluster.now().since(*self.without_entry_since.get_or_insert(cluster.now()))
            >= cluster.plan().settings.election_timeout
        {
            self.without_entry_since = None;
            cluster.note(|| Act::remark_on(leader.0, "gets an append, so that it can commit its log"));
            let value = record_own_append(cluster);
            cluster.request_of_core(leader, OwnRequest::RecordedAppend { value });
        }
    }

    fn leader_without_entry(&self, cluster: &Cluster<'_>) -> Option<HostId> {
        let is_shown = cluster.cores().evidence.has(Evidence::PROGRESS | Evidence::CLIENTS);
        if !cluster.cores().are_plain_raft() || !is_shown || !cluster.is_healed() {
            return None;
        }
        let leader = cluster.hosts().leader()?;
        let view = cluster.hosts()[leader].view()?;
        // Without the feature `entries`, this log is empty.
        let has_entry = cluster.hosts()[leader].marks.view().log.last().is_some_and(|last| last.epoch == view.epoch);
        let longest = cluster.hosts().iter().filter_map(Host::view).map(|view| view.log_end).max();
        (!has_entry && view.high_watermark < longest).then_some(leader)
    }
}

/// Enters an append of the simulator into the history, as that of a further client with an unknown outcome. Returns its value.
fn record_own_append(cluster: &mut Cluster<'_>) -> u64 {
    let (client, serial) = (cluster.clients().len(), cluster.monitor().history().operations().len() as u64);
    let value = value::number(ClientId(client as u32), serial as u32);
    cluster.operation_invoked(client, serial, Invocation::Append { values: vec![value] });
    cluster.operation_returned(client, serial, Outcome::Open);
    value
}
