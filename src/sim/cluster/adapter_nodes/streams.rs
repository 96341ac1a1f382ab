//! Carries the streams of a whole server over the cluster's network.
//!
//! [`crate::sim::adapter_protocol::streams`] describes the protocol.

use bytes::Bytes;

use crate::ids::Endpoint;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::{Breach, connection_of, number_of, outbound};
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::adapter_protocol::streams::Streams;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::sim::context::context;
use crate::sim::monitor::peer_requests::describe_opaque;
use crate::sim::net::{Acceptor, HostState, Packet};
use crate::text::plain;
use crate::trace::brokers::{BrokerEvent, BrokerEventKind};
use crate::trace::event::Message;

impl Cluster<'_> {
    /// Carries out `listen`, `connect`, `describe`, `frame`, `window` or `close`.
    pub(super) fn stream_output(&mut self, host: HostId, output: Output) -> Result<(), Breach> {
        let Some(streams) = self.foreign_nodes.has_streams(host).then(|| self.streams_mut(host)).flatten() else {
            let what = "an output about a stream, but `features` lacks `streams`, or the core is no whole server";
            return Err((Rule::ValidJson, what.to_owned()));
        };
        match output {
            Output::Listen { port, open: true } => _ = streams.ports.insert(port),
            Output::Listen { port, open: false } => _ = streams.ports.remove(&port),
            Output::Describe { text } => streams.description = Some(text),
            Output::Frame { connection, bytes } => {
                let description = (streams.description.take(), std::mem::take(&mut streams.contents));
                self.send_on_stream(host, connection, bytes.0, description);
            }
            Output::Connect { connection, address } => self.open_stream(host, connection, &address)?,
            Output::Window { connection, end } => self.send_window(host, connection, end)?,
            Output::Close { connection, reset } => match reset {
                true => self.network.abort(context!(self), host, connection_of(connection)),
                false => self.network.close(context!(self), host, connection_of(connection)),
            },
            _ => unreachable!("the caller passes only these outputs"),
        }
        Ok(())
    }

    /// Carries out `broker_event`. The content of a message waits for its frame.
    pub(super) fn on_broker_event(&mut self, host: HostId, text: Option<String>, event: BrokerEvent) {
        match (&event.kind, self.streams_mut(host)) {
            (BrokerEventKind::Message { .. }, Some(streams)) => streams.contents.push(event),
            _ => self.monitor.record_broker_event(view_of!(self), host, text, event),
        }
    }

    /// Delivers the first packet of one direction of a connection to this port.
    pub(in crate::sim::cluster) fn stream_packet_arrives(&mut self, number: u32, lane: usize, port: u16) {
        let (host, (packet, is_reset)) = (self.network.receiver(number, lane), self.network.next_packet(number, lane));
        let is_refused = matches!(packet, Some(Packet::Syn))
            && self.streams_mut(host).is_none_or(|streams| !streams.ports.contains(&port));
        let presence = match self.hosts.presence(host) {
            HostState::Up if is_refused => HostState::Down,
            presence => presence,
        };
        let Some(arrival) = self.network.arrive(context!(self), number, lane, presence) else { return };
        self.monitor.on_stream_arrival(view_of!(self), &arrival);
        let connection = number_of(arrival.connection);
        let has_flow_control = self.foreign_nodes.have_flow_control([host, arrival.from]);
        let notice = match arrival.parcel {
            Packet::Syn => Notice::Accepted { connection, peer: arrival.from, port, has_flow_control },
            Packet::Accepted => Notice::Connected { connection, has_flow_control },
            Packet::Frame { bytes, .. } => Notice::Received { connection, bytes },
            Packet::Window { end, .. } => Notice::Window { connection, end },
            Packet::Closed => Notice::Closed { connection, is_reset },
        };
        self.notify(host, notice);
    }

    fn open_stream(&mut self, host: HostId, number: i64, address: &str) -> Result<(), Breach> {
        let connection = outbound(number)?;
        if self.network.peer(host, connection).is_some() {
            return Err((Rule::ReferencesExist, format!("connection {number} is already open")));
        }
        let parsed = Endpoint::parse(address);
        let parsed = parsed.and_then(|to| Some((HostId(to.host.strip_prefix('n')?.parse().ok()?), to.port)));
        let (to, port) = parsed.ok_or_else(|| {
            (Rule::ValidJson, format!("the `address` is {address:?}, expected a node and a port, such as \"n2:9092\""))
        })?;
        let exists = to.index() < self.hosts.len() || self.is_client_machine(to);
        self.network.connect(context!(self), host, connection, Acceptor::from(exists.then_some(to)));
        self.network.set_port(host, connection, port);
        Ok(())
    }

    /// The bytes are dropped if the connection is gone, of which the node may not know yet.
    fn send_on_stream(
        &mut self,
        host: HostId,
        number: i64,
        bytes: Bytes,
        (description, contents): (Option<String>, Vec<BrokerEvent>),
    ) {
        let connection = connection_of(number);
        let Some(peer) = self.network.peer(host, connection) else { return };
        let what = || match description {
            Some(text) => Message::described(plain::line(String::from_iter(text.chars().take(DESCRIPTION_CHARS_MAX)))),
            None if bytes.is_empty() => Message::EndOfStream,
            None => describe_opaque(&bytes),
        };
        let sent = self.monitor.record_sent(view_of!(self), (host, peer), what);
        contents.into_iter().for_each(|event| self.monitor.record_broker_event(view_of!(self), host, None, event));
        self.network.send(context!(self), host, connection, Packet::Frame { bytes, sent, decoded: None });
    }

    fn send_window(&mut self, host: HostId, number: i64, end: u64) -> Result<(), Breach> {
        let connection = connection_of(number);
        let Some(peer) = self.network.peer(host, connection) else { return Ok(()) };
        if !self.foreign_nodes.has_feature(host, Feature::FlowControl) {
            return Err((Rule::ValidJson, "the output `window`, but `features` lacks `flow_control`".to_owned()));
        }
        let sent = self.monitor.record_sent(view_of!(self), (host, peer), || Message::Window { end });
        self.network.send(context!(self), host, connection, Packet::Window { end, sent });
        Ok(())
    }

    /// `None` while the node is down.
    fn streams_mut(&mut self, host: HostId) -> Option<&mut Streams> {
        if self.is_client_machine(host) {
            return Some(&mut self.machine_mut(host).streams);
        }
        self.hosts.get_mut(host.index())?.foreign_mut().map(|node| &mut node.streams)
    }
}

const DESCRIPTION_CHARS_MAX: usize = 400;
