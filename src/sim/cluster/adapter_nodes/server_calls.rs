//! The calls of drivers to a whole server.
//!
//! No network lies between a caller and a node, so clients also reach a leader that is cut off. Only the distance between their
//! regions delays a call and its reply. Every call ends once: with its answer, with the end of the node's process, or at its deadline.

use std::time::Duration;

use bytes::Bytes;
use serde_json::{Value, json};

use crate::digest::Digest;
use crate::history::key::{KeyOperation, word};
use crate::history::value;
use crate::sim::HostId;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::adapter_protocol::server_calls::{Reply, Request};
use crate::sim::client_hosts::ClientHosts;
use crate::sim::cluster::adapter_nodes::servers::Servers;
use crate::sim::cluster::adapter_nodes::traffic::not_open;
use crate::sim::cluster::{Answer, Cluster, Hooks};
use crate::sim::scheduled::ClusterEvent;
use crate::time::Instant;
use crate::trace::event::Message;
use crate::trace::{EventId, Place};

#[derive(Debug)]
pub(super) struct Call {
    pub to: HostId,
    pub caller: Caller,
    deadline: Instant,
    under_way: Option<UnderWay>,
}

/// The part of a call that travels between two regions, with the event that has sent it.
#[derive(Debug)]
struct UnderWay {
    part: Part,
    cause: Option<EventId>,
}

#[derive(Debug)]
enum Part {
    Request(Request),
    Reply(Reply),
}

/// The driver that waits for a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Caller {
    Client(usize),
    Operator,
    SetUp,
    AuditWrite,
    AuditGet { key: u32 },
}

impl Servers {
    pub(crate) fn request(&self, KeyOperation { key, command }: KeyOperation) -> Request {
        let blob = |value| json!(Blob(self.encode(value)).base64());
        let mut request = Request::of_key(command.name(), key);
        request.fields.extend(command.expects().map(|from| ("from", from.map_or(Value::Null, blob))));
        request.fields.extend(command.writes().flatten().map(|value| ("value", blob(value))));
        request.finds_value = command.finds_value();
        request
    }

    /// The name of a value, repeated up to the size that its client writes. So it can be found in files and logs.
    fn encode(&self, value: u64) -> Bytes {
        let name = value::name(value) + " ";
        let size = self.value_bytes.get(value::client(value).0 as usize).copied().unwrap_or(0);
        name.bytes().cycle().take(size.max(name.len())).collect()
    }

    pub(super) fn decode(&self, bytes: &[u8]) -> u64 {
        let named = str::from_utf8(bytes).ok().and_then(|text| value::parse(text.split(' ').next()?));
        named.filter(|&value| self.encode(value) == bytes).unwrap_or_else(|| value::foreign(Digest::of(bytes)))
    }
}

impl Cluster<'_> {
    /// Sends a request to a whole server. Its end reaches the drivers as an [`Answer::OfServer`].
    pub(crate) fn call(&mut self, caller: Caller, to: HostId, request: Request) {
        // The server's own timeout comes first, and has an error to show.
        let deadline = self.now + self.plan.settings.request_timeout * 5 / 4;
        let servers = self.servers_mut();
        servers.calls_made += 1;
        let call = servers.calls_made;
        servers.calls.insert(call, Call { to, caller, deadline, under_way: None });
        self.monitor.record_message(self.now, caller.place(self.clients), Place::Node(to.0), || {
            Message::described(request.to_string())
        });
        match self.draw_call_distance(caller, to) {
            Some(distance) => self.send_far(call, Part::Request(request), distance),
            None => self.request_of_core(to, OwnRequest::OfServer { call, request }),
        }
    }

    /// The request or the reply of a call has crossed the distance between two regions. The call may have ended meanwhile.
    pub(in crate::sim::cluster) fn call_arrives(&mut self, hooks: &mut impl Hooks, number: u64) {
        let Some(call) = self.servers_mut().calls.get_mut(&number) else { return };
        let (to, UnderWay { part, cause }) = (call.to, call.under_way.take().expect("invariant: a part has left"));
        self.monitor.caused_by(cause);
        match part {
            Part::Request(request) => self.request_of_core(to, OwnRequest::OfServer { call: number, request }),
            Part::Reply(reply) => self.end_server_call(hooks, number, reply),
        }
    }

    /// Only the clients of the workload have a place.
    fn draw_call_distance(&mut self, caller: Caller, node: HostId) -> Option<Duration> {
        let Caller::Client(client) = caller else { return None };
        self.network.draw_distance(self.clients.host(client), node)
    }

    fn send_far(&mut self, number: u64, part: Part, distance: Duration) {
        let cause = self.monitor.recorder().cause();
        let call = self.servers_mut().calls.get_mut(&number).expect("invariant: the call is open");
        call.under_way = Some(UnderWay { part, cause });
        let call = u32::try_from(number).expect("invariant: the limit of data ends a run with so many calls");
        self.queue.schedule(self.now + distance, ClusterEvent::CallArrives { call });
    }

    pub(super) fn on_reply(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        msg_id: u64,
        reply: Reply,
    ) -> Result<(), Breach> {
        let asked = self.hosts[host].foreign_mut().and_then(|node| node.own_requests.unanswered.remove(&msg_id));
        let Some(OwnRequest::OfServer { call, request }) = asked else { return Err(not_open(msg_id)) };
        if reply.error().is_none() {
            if matches!(reply, Reply::Found(_)) != request.finds_value {
                return Err(not_open(msg_id));
            }
            self.foreign_nodes.note_judged(host);
            self.monitor.activity(host).makes_progress();
        }
        let Some(&Call { caller, .. }) = self.servers_mut().calls.get(&call) else { return Ok(()) };
        let step = self.monitor.recorder().cause();
        self.monitor.record_message(self.now, Place::Node(host.0), caller.place(self.clients), || match &reply {
            Reply::Found(value) => Message::described(format!("{request} finds {}", word(*value))),
            other => Message::described(format!("{request}: {}", other.error().as_deref().unwrap_or("ok"))),
        });
        match self.draw_call_distance(caller, host) {
            Some(distance) => self.send_far(call, Part::Reply(reply), distance),
            None => self.end_server_call(hooks, call, reply),
        }
        self.monitor.caused_by(step);
        Ok(())
    }

    /// Ends the calls and the requests to clients whose deadline has passed.
    pub(crate) fn give_up_late_calls(&mut self, hooks: &mut impl Hooks) {
        let now = self.now;
        self.give_up_calls(hooks, |call| call.deadline <= now);
        self.give_up_late_requests(hooks);
    }

    pub(super) fn give_up_calls(&mut self, hooks: &mut impl Hooks, is_lost: impl Fn(&Call) -> bool) {
        let Some(servers) = &mut self.servers else { return };
        let (lost, open) = std::mem::take(&mut servers.calls).into_iter().partition(|(_, call)| is_lost(call));
        servers.calls = open;
        lost.values().for_each(|call| self.answer_caller(hooks, call, Reply::Unknown(None)));
    }

    fn end_server_call(&mut self, hooks: &mut impl Hooks, number: u64, reply: Reply) {
        let call = self.servers_mut().calls.remove(&number).expect("invariant: the call is open");
        self.answer_caller(hooks, &call, reply);
    }

    fn answer_caller(&mut self, hooks: &mut impl Hooks, call: &Call, reply: Reply) {
        self.servers_mut().is_set_up |= call.caller == Caller::SetUp && reply == Reply::Done;
        hooks.on_answer(self, Answer::OfServer { from: call.to, caller: call.caller, reply });
    }
}

impl Caller {
    fn place(self, clients: ClientHosts) -> Place {
        Place::Client(match self {
            Caller::Client(client) => client,
            Caller::Operator => clients.operator_number(),
            Caller::SetUp | Caller::AuditWrite | Caller::AuditGet { .. } => clients.len(),
        } as u32)
    }
}
