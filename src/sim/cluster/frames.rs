//! The packets that reach a host, and the frames that leave one.

use bytes::Bytes;

use crate::client;
use crate::ids::Endpoint;
use crate::node::Input;
use crate::node::output::Purpose;
use crate::protocol::{ConnectionId, Frame, old_voters};
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Answer, Cluster, Hooks, NodeEvent};
use crate::sim::context::context;
use crate::sim::hosts::Host;
use crate::sim::net::{Acceptor, Arrival, Packet};
use crate::trace::event::{Act, Deed};

impl Cluster<'_> {
    /// Carries out an output of a client, the operator or the examiner.
    pub(crate) fn send(&mut self, host: HostId, output: client::Output) {
        match output {
            client::Output::Connect { connection, endpoint } => {
                self.connect(host, connection, self.hosts.acceptor_for_client(&endpoint));
            }
            client::Output::Frame { connection, frame } => {
                let packet = self.monitor.on_client_frame(view_of!(self), host, connection, frame.into_payload());
                self.network.send(context!(self), host, connection, packet);
            }
            client::Output::Close { connection } => self.network.close(context!(self), host, connection),
            client::Output::Told { .. } => unreachable!("a client handles the completions of its session itself"),
        }
    }

    /// Opens a connection from any host.
    pub(crate) fn connect(&mut self, host: HostId, connection: ConnectionId, acceptor: Acceptor) {
        self.network.connect(context!(self), host, connection, acceptor);
    }

    /// Passes a packet to its node or client.
    pub(super) fn deliver(&mut self, hooks: &mut impl Hooks, arrival: Arrival) {
        let is_for_outsider = self.hosts.get(arrival.host.index()).is_some_and(|host| host.outsider.is_some());
        let stands_still = self.hosts.get(arrival.host.index()).is_some_and(Host::stands_still);
        match is_for_outsider || stands_still {
            true => self.monitor.on_outsider_arrival(view_of!(self), &arrival),
            false => self.monitor.on_arrival(view_of!(self), &arrival),
        }
        if arrival.host.index() >= self.hosts.len() {
            return self.deliver_to_client(hooks, arrival);
        }
        let Arrival { host, from, connection, .. } = arrival;
        if let Packet::Frame { bytes, decoded: None, .. } = &arrival.parcel
            && let Some(versions) = self.old_versions(&arrival, bytes)
        {
            return self.node_sends(hooks, host, connection, versions);
        }
        let input = match arrival.parcel {
            Packet::Syn => Input::Opened { connection, listener: self.hosts.listener_for(&self.plan, from) },
            Packet::Accepted => Input::Opened { connection, listener: 0 },
            Packet::Frame { bytes, decoded: Some(decoded), .. }
                if is_for_outsider || self.hosts[host].node().is_some() =>
            {
                Input::PeerFrame { connection, frame: bytes, decoded }
            }
            Packet::Frame { bytes, .. } => Input::Frame { connection, frame: bytes },
            Packet::Window { .. } => unreachable!("only a stream has a window"),
            Packet::Closed => Input::Closed { connection },
        };
        match is_for_outsider {
            true => self.outsider_step(hooks, host, input),
            false if stands_still => self.standstill_step(hooks, host, Some(input)),
            false => self.node_step(hooks, host, input),
        }
    }

    fn deliver_to_client(&mut self, hooks: &mut impl Hooks, mut arrival: Arrival) {
        if self.is_client_machine(arrival.host) {
            return self.deliver_to_machine(arrival);
        }
        let is_answer = matches!(arrival.parcel, Packet::Frame { .. });
        if is_answer && arrival.host != self.clients.examiner() && self.faults.answer_is_lost(&self.plan) {
            // The connection is reset while the answer is on its way, so the client cannot know the outcome.
            self.network.close(context!(self), arrival.host, arrival.connection);
            let client = self.clients.number(arrival.host);
            let what = || Act::of(Deed::AnswerLost { client: client as u32 });
            self.faults.counts.add_described(Fault::Reset, what);
            arrival.parcel = Packet::Closed;
        }
        hooks.on_answer(self, Answer::Packet(arrival));
    }

    /// Begins a node's attempt to connect.
    pub(super) fn node_connects(&mut self, host: HostId, connection: ConnectionId, to: &Endpoint, purpose: Purpose) {
        let acceptor = self.hosts.acceptor_for_node(&self.plan, host, to);
        match self.monitor.has_own_limit(purpose) {
            true => self.hosts[host].work.probes(),
            false => self.hosts[host].work.connects(),
        }
        self.monitor.on_connect(view_of!(self), (host, acceptor.host()), connection, to, purpose);
        self.connect(host, connection, acceptor);
    }

    /// Puts a node's frame on the network.
    pub(super) fn node_sends(&mut self, hooks: &mut impl Hooks, host: HostId, connection: ConnectionId, frame: Frame) {
        let peer = self.network.peer(host, connection);
        let packet = self.monitor.on_node_frame(view_of!(self), (host, peer), connection, frame.into_payload());
        if let (Some(to), Packet::Frame { bytes, .. }) = (peer.filter(|to| to.index() >= self.hosts.len()), &packet) {
            hooks.on_node_event(self, host, NodeEvent::Responds { to, frame: bytes });
        }
        self.network.send(context!(self), host, connection, packet);
    }

    /// The response of an old voter, if this frame is another node's ApiVersions request to it. The node does not get such a
    /// request, because it would offer all its versions.
    fn old_versions(&self, arrival: &Arrival, frame: &Bytes) -> Option<Frame> {
        let (settings, to) = (&self.plan.settings, arrival.host);
        let mut old = self.roster.voters().iter().take(settings.old_voters);
        let is_old = old.any(|&voter| voter == to) && self.hosts[to].node().is_some();
        let is_from_node = arrival.from.index() < self.hosts.len() && !arrival.connection.is_outbound();
        (is_old && is_from_node).then(|| old_voters::api_versions(frame, settings.old_fetch_version as i16))?
    }
}

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::raft::{Note, RoleKind};
    use crate::scenario::Scenario;
    use crate::sim::runner::{RunOptions, run};
    use crate::trace::EventKind;
    use crate::trace::event::Api;
    use crate::trace::recorder::Trace;

    #[test]
    fn old_voters_elect_a_leader_without_a_pre_vote() {
        for version in 13..=17 {
            let text = format!(
                r#"{{ "about": "Old.", "version": 1, "voters": 3, "duration": "5s",
                    "settings": {{ "old_voters": 3, "old_fetch_version": {version} }},
                    "workload": [{{ "clients": 1, "kind": "append", "rate": "10/s" }}] }}"#
            );
            let plan = Scenario::parse("old.json", &text, &[]).expect("a scenario").plan(1, "old");
            let outcome = run(&plan, RunOptions { trace: Trace::Recorded, ..RunOptions::default() }).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "Fetch {version}");
            let has = |is_it: fn(&EventKind) -> bool| outcome.trace.iter().any(|event| is_it(&event.kind));
            assert!(has(|kind| matches!(kind, EventKind::Note(Note::Became { role: RoleKind::Leader, .. }))));
            assert!(!has(|kind| matches!(kind, EventKind::Sent { message, .. } if message.api() == Api::PreVote)));
        }
    }
}
