//! The messages of foreign nodes to each other, and their answers to clients.
//!
//! # Wire `kafka`
//!
//! Messages travel on connections, in order. `bytes` is one frame of Kafka's protocol without its length field. Node N
//! listens at `nN:9092`, until it moves. The node numbers the connections that it opens -1, -2, …; the simulator
//! numbers those that it accepts 0, 1, …. Numbers are not used again before the next `start`. Only nodes and the
//! operator connect to the core: clients reach it through `append` and `read`.
//!
//! | direction | type | further fields | meaning |
//! |---|---|---|---|
//! | from the core | `connect` | `connection`, `address` | Open a connection; `opened` or `closed` comes back. |
//! | to the core | `opened` | `connection` | The connection is up: one that the node asked for, or a new one from a peer. |
//! | both | `frame` | `connection`, `bytes` | A request or a response. It is dropped if the connection is gone. |
//! | to the core | `closed` | `connection` | The connection is gone, or could not be made. |
//! | from the core | `close` | `connection` | Close it; no `closed` comes back. |

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::check::Evidence;
use crate::node::Input;
use crate::node::output::Output;
use crate::protocol::{ConnectionId, Frame};
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::gateway::{CoreRequest, Done};
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::messages::{Fact, Fields, Reads};
use crate::sim::adapter_protocol::node::Peer;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::context::context;
use crate::sim::hosts::{Host, State};
use crate::sim::monitor::peer_requests::describe_opaque;
use crate::sim::net::{Acceptor, Packet};

impl Cluster<'_> {
    /// Sends a message that only the core understands, on a connection that is opened when it is needed.
    pub(super) fn send_to(&mut self, host: HostId, to: HostId, bytes: Bytes) -> Result<(), Breach> {
        if to.index() >= self.hosts.len() && !self.is_client_machine(to) {
            return Err((
                Rule::ReferencesExist,
                format!("there is no node {}, the last is {}", to.0, self.hosts.len() - 1),
            ));
        }
        self.follow_message(host, to, &bytes)?;
        let now = self.now;
        let (peers, opened) = self.peers_of(host).expect("invariant: only a process has outputs");
        if let Some(peer) = peers.get_mut(&to) {
            match peer.connecting_since {
                None => {
                    let connection = peer.connection;
                    self.post(host, connection, to, bytes);
                }
                // Messages beyond the limit of a connection that cannot be made are lost, as on a network.
                Some(_) if peer.waiting.len() < WAITING_MAX => peer.waiting.push(bytes),
                Some(_) => {}
            }
            return Ok(());
        }
        let connection = ConnectionId(ConnectionId::FIRST_OUTBOUND.0 + *opened);
        *opened += 1;
        peers.insert(to, Peer { connection, connecting_since: Some(now), waiting: vec![bytes] });
        self.network.connect(context!(self), host, connection, Acceptor::Host(to));
        Ok(())
    }

    /// Shows the monitor a message between two nodes, with its label.
    fn follow_message(&mut self, host: HostId, to: HostId, bytes: &Bytes) -> Result<(), Breach> {
        let label = self.hosts.get_mut(host.index()).and_then(|host| host.foreign_mut()?.label.take());
        if host.max(to).index() >= self.hosts.len() {
            return Ok(());
        }
        self.monitor.continue_exchange(view_of!(self), host, to, bytes);
        if let Some(label) = label {
            if self.monitor.recorder().is_on() {
                self.foreign_nodes.labels.remember_for_trace(bytes, &label);
            }
            if self.foreign_nodes.evidence.has(Evidence::MESSAGES) {
                self.foreign_nodes.labels.remember((host, to), bytes, &label, self.now);
            }
            self.monitor.on_label(view_of!(self), (host, to), &label)?;
        } else {
            self.monitor.on_unlabelled(self.now, (host, to), bytes);
        }
        Ok(())
    }

    /// The connections that a node's process or a client's machine has opened, and their number so far.
    fn peers_of(&mut self, host: HostId) -> Option<(&mut BTreeMap<HostId, Peer>, &mut u64)> {
        if self.is_client_machine(host) {
            let machine = self.machine_mut(host);
            return Some((&mut machine.peers, &mut machine.opened));
        }
        self.hosts[host].foreign_mut().map(|node| (&mut node.links.peers, &mut node.links.opened))
    }

    /// Closes the connections that carry such messages, at the end of the faults. A core cannot see that one is stalled, or that
    /// its peer has lost power, and would lose a message long after the fault.
    pub(in crate::sim::cluster) fn reconnect_peers(&mut self, host: HostId) {
        let peers = self.peers_of(host).map(|(peers, _)| std::mem::take(peers)).unwrap_or_default();
        peers.into_values().for_each(|peer| self.close_foreign(host, peer.connection));
    }

    /// A connection to another node is open: messages that waited for it leave.
    pub(super) fn peer_opened(&mut self, host: HostId, connection: ConnectionId) {
        let Some((peers, _)) = self.peers_of(host) else { return };
        let Some((&to, peer)) = peers.iter_mut().find(|(_, peer)| peer.connection == connection) else { return };
        peer.connecting_since = None;
        for bytes in std::mem::take(&mut peer.waiting) {
            // These messages come from many steps, and would together look like a busy loop.
            if !self.is_client_machine(host) {
                self.monitor.activity(host).end_exchange();
            }
            self.post(host, connection, to, bytes);
        }
    }

    /// A connection to another node is refused or broken. A core with its own TCP resets its sockets to that node.
    pub(super) fn peer_closed(&mut self, host: HostId, connection: ConnectionId) {
        let Some((peers, _)) = self.peers_of(host) else { return };
        let Some((&peer, _)) = peers.iter().find(|(_, peer)| peer.connection == connection) else { return };
        peers.remove(&peer);
        if self.foreign_nodes.has_feature(host, Feature::Resets) {
            let is_killed = self.hosts.get(peer.index()).is_some_and(|peer| matches!(peer.state, State::Down));
            self.notify(host, Notice::Reset { peer, is_killed });
        }
    }

    fn post(&mut self, host: HostId, connection: ConnectionId, to: HostId, bytes: Bytes) {
        let what = || self.foreign_nodes.labels.message(&bytes).unwrap_or_else(|| describe_opaque(&bytes));
        let sent = self.monitor.record_sent(view_of!(self), (host, to), what);
        self.network.send(context!(self), host, connection, Packet::Frame { bytes, sent, decoded: None });
    }

    pub(super) fn client_asks(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        connection: ConnectionId,
        frame: &Bytes,
    ) {
        let Some(hello) = self.foreign_nodes.hello(host) else { return };
        let (told, reads) = (hello.view.clone(), hello.reads);
        let has_listener = self.foreign_nodes.has_feature(host, Feature::Listener);
        let committed = self.monitor.ledger().committed_end();
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let leader = node.leader(&told);
        // A new leader tells its application when that has all records of earlier epochs. Without a listener, its view shows it.
        let is_behind = |epoch| match has_listener {
            true => told.contains(&Fact::Leader) && node.state_machine.leads_in != Some(epoch),
            false => node.view().high_watermark.is_some_and(|known| known < committed),
        };
        let is_follower = leader.is_none_or(|(leader, epoch)| leader.0 != host.0 || is_behind(epoch));
        let mut replies = Vec::new();
        let request = node.gateway.serve(connection, frame, leader, &mut replies);
        if let (Some((msg_id, CoreRequest::Read { from, limit })), Some(told)) = (&request, &mut node.told) {
            told.asked(*msg_id, *from, *limit);
        }
        self.reply(hooks, host, replies);
        match request {
            Some((msg_id, CoreRequest::Append { value })) => {
                if self.foreign_nodes.evidence.has_entries() {
                    self.foreign_nodes.contents.offer(&value);
                }
                self.send_to_core(host, "append", Fields::Append { msg_id, value: Blob(value) });
            }
            // The end of the log counts as linearizable. Of this core, only the leader of a calm cluster knows it.
            Some((msg_id, CoreRequest::Read { limit: 0, .. })) if reads == Reads::Committed && is_follower => {
                let refusal = self.client_told(hooks, host, msg_id, Done::Failed { code: NOT_LEADER });
                refusal.expect("invariant: the gateway has this request");
            }
            Some((msg_id, CoreRequest::Read { from, limit })) => {
                self.send_to_core(host, "read", Fields::Read { msg_id, offset: from.0, limit });
            }
            None => {}
        }
    }

    pub(super) fn client_told(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        number: u64,
        done: Done,
    ) -> Result<(), Breach> {
        self.show_result(host, number, &done);
        if self.own_request_is_done(hooks, host, number, Some(&done)) {
            return Ok(());
        }
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        node.gateway.check(number, &done).map_err(|what| (Rule::ValidJson, what))?;
        match &done {
            Done::Read { records, end } => self.report_read(host, number, records, *end),
            &Done::Appended { at } => hooks.on_node_event(self, host, NodeEvent::Acknowledged { at }),
            Done::Failed { .. } => {}
        }
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        let is_served = !matches!(done, Done::Failed { .. });
        let mut replies = Vec::new();
        if !node.gateway.complete(number, done, &mut replies) {
            return Err(not_open(number));
        }
        if is_served {
            self.foreign_nodes.note_judged(host);
            self.monitor.activity(host).makes_progress();
        }
        self.reply(hooks, host, replies);
        Ok(())
    }

    /// A frame of the core goes to a peer, or through the gateway to the operator.
    pub(super) fn core_sends(&mut self, hooks: &mut impl Hooks, host: HostId, connection: ConnectionId, frame: Frame) {
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| node.gateway.has(connection)) else {
            return self.node_sends(hooks, host, connection, frame);
        };
        let mut replies = Vec::new();
        node.gateway.on_response(connection, frame, &mut replies);
        self.reply(hooks, host, replies);
    }

    /// Closes a connection, and drops its inputs that wait for the node's disk. The node no longer knows the connection, and
    /// would take a client's frame for a message of a peer.
    pub(super) fn close_foreign(&mut self, host: HostId, closed: ConnectionId) {
        if let Some(node) = self.hosts.get_mut(host.index()).and_then(Host::foreign_mut) {
            node.gateway.on_closed(closed);
            node.inbox.retain(|(input, _)| match input {
                Input::Opened { connection, .. } | Input::Frame { connection, .. } | Input::Closed { connection } => {
                    *connection != closed
                }
                _ => true,
            });
        }
        self.network.close(context!(self), host, closed);
    }

    fn reply(&mut self, hooks: &mut impl Hooks, host: HostId, replies: Vec<Output>) {
        for reply in replies {
            match reply {
                Output::Frame { connection, frame } => self.node_sends(hooks, host, connection, frame),
                Output::Close { connection } => self.close_foreign(host, connection),
                other => unreachable!("a gateway answers or closes, and does not {other:?}"),
            }
        }
    }
}

/// The error of an answer to no request.
pub(crate) fn not_open(number: u64) -> Breach {
    (Rule::ReferencesExist, format!("`in_reply_to` is {number}, which names no open operation of this kind"))
}

/// The protocol's error `temporarily-unavailable`. The client then asks the leader.
pub(super) const NOT_LEADER: u32 = 11;

/// Messages to a node that wait for the connection. Further ones are lost.
const WAITING_MAX: usize = 1000;
