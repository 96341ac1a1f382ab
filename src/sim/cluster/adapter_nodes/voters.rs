//! Follows the keys that another core tells, and passes it the operator's requests.
//!
//! [`crate::sim::adapter_protocol::voters`] describes the protocol.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::node::Input;
use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::ToldKeys;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::{Breach, number_of};
use crate::sim::adapter_protocol::messages::{Fields, Setting};
use crate::sim::adapter_protocol::voters::Keys;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::sim::hosts::State;

impl Cluster<'_> {
    /// Adds the settings of the features to those of a `start`.
    pub(super) fn add_voter_settings(&self, host: HostId, all: &mut BTreeMap<&str, Setting>) {
        let changes = if self.membership.changes_members() { Feature::Members } else { Feature::Voters };
        let joins = self.later_members(host).is_some_and(|members| members.is_voter(host));
        let switches = [
            (Feature::Joins, joins),
            (changes, self.membership.may_change()),
            (Feature::AutoJoin, self.plan.quorum.auto_join),
        ];
        all.extend(switches.into_iter().filter(|(_, is_on)| *is_on).map(|(it, _)| (it.name(), Setting::Switch(true))));
    }

    /// Handles the output `keys`, which counts from the next view on.
    pub(super) fn on_keys(&mut self, host: HostId, told: &ToldKeys) -> Result<(), Breach> {
        if !self.membership.may_change() {
            return Err((Rule::ValidJson, "the output `keys`, but `start` has no setting `voters`".to_owned()));
        }
        let keys = Keys::parse(told, self.hosts.len()).map_err(|what| (Rule::ValidJson, what))?;
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.voters.next_keys = Some(keys);
        }
        Ok(())
    }

    /// Shows the judge the voters of a node at the end of a step. Within a step, a core may write records before it reads them.
    pub(super) fn report_voters(&mut self, host: HostId) {
        let (may_change, has_members) = (self.membership.may_change(), self.membership.changes_members());
        if self.has_waiting_tasks(host) {
            return;
        }
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| may_change && node.startup.is_announced) else {
            return;
        };
        if !std::mem::take(&mut node.voters.has_unjudged_voters) {
            return;
        }
        let State::Foreign(node) = &self.hosts[host].state else { return };
        let what = match has_members {
            true => ObservedEvent::ToldMembers(&node.voters.members),
            false => {
                ObservedEvent::ToldVoters { voters: node.view().voters, kraft_version: node.voters.keys.kraft_version }
            }
        };
        self.monitor.run_judge_mut().show_after_look(view_of!(self), host, what);
    }

    /// Gives the core a request of the operator. The core hears of a connection only before its first such request.
    pub(super) fn pass_to_core(&mut self, host: HostId, connection: ConnectionId, frame: Bytes) {
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let number = number_of(connection);
        if node.gateway.pass(connection) {
            return self.send_to_core(host, "frame", Fields::Frame { connection: number, bytes: Blob(frame) });
        }
        node.inbox.push_front((Input::Frame { connection, frame }, None));
        self.send_to_core(host, "opened", Fields::Connection { connection: number });
    }
}
