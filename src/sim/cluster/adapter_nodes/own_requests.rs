//! Sends the simulator's own requests to a core, and passes their results to the drivers.
//!
//! [`crate::sim::adapter_protocol::own_requests`] describes the protocol.

use bytes::Bytes;

use crate::check::core_step::CallKind;
use crate::history::value;
use crate::sim::HostId;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::gateway::Done;
use crate::sim::adapter_protocol::messages::Fields;
use crate::sim::adapter_protocol::own_requests::{MemberChange, OwnRequest};
use crate::sim::cluster::{Answer, Cluster, Hooks};

impl Cluster<'_> {
    /// Gives a node a request, now or when it is idle. A node that is down gets none.
    pub(crate) fn request_of_core(&mut self, host: HostId, request: OwnRequest) {
        self.request_after_step(host, request);
        self.send_own_request(host);
    }

    /// Gives a node a request when the step that it is in is over.
    pub(crate) fn request_after_step(&mut self, host: HostId, request: OwnRequest) {
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.own_requests.unsent.push_back(request);
        }
    }

    /// Sends the next request that waits, if the node is idle.
    pub(super) fn send_own_request(&mut self, host: HostId) {
        let is_paused = self.hosts[host].is_paused;
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| !node.is_busy() && !is_paused) else { return };
        let Some(request) = node.own_requests.unsent.pop_front() else { return };
        let msg_id = node.gateway.next_number();
        node.own_requests.unanswered.insert(msg_id, request.clone());
        match request {
            OwnRequest::Read | OwnRequest::AimedRead { .. } => {
                self.send_to_core(host, "read", Fields::Read { msg_id, offset: 0, limit: 0 })
            }
            OwnRequest::Append => {
                self.send_append(host, msg_id, value::foreign(self.monitor.digest().events << 8 | u64::from(host.0)))
            }
            OwnRequest::RecordedAppend { value } => self.send_append(host, msg_id, value),
            OwnRequest::OfServer { request, .. } => {
                self.send_to_core(host, request.kind, Fields::Nothing {});
                for (name, value) in [("msg_id", msg_id.into())].into_iter().chain(request.fields) {
                    self.foreign_nodes.extend_question(format!(r#","{name}":{value}"#).as_bytes());
                }
            }
            OwnRequest::Member { change, .. } => {
                let (kind, HostId(member)) = change.message();
                self.send_to_core(host, kind, Fields::Nothing {});
                let is_addition = matches!(change, MemberChange::Add(_));
                let call = if is_addition { CallKind::AddMember } else { CallKind::RemoveMember(member as usize) };
                self.show_call(host, msg_id, call);
                self.foreign_nodes.extend_question(format!(r#","msg_id":{msg_id},"member":{member}"#).as_bytes());
            }
            OwnRequest::Change { voters, .. } => {
                self.send_to_core(host, "change_voters", Fields::Nothing {});
                self.show_call(
                    host,
                    msg_id,
                    CallKind::ChangeVoters(voters.iter().fold(0, |all, node| all | 1 << node)),
                );
                let voters = serde_json::Value::from(voters);
                self.foreign_nodes.extend_question(format!(r#","msg_id":{msg_id},"voters":{voters}"#).as_bytes());
            }
        }
    }

    fn send_append(&mut self, host: HostId, msg_id: u64, value: u64) {
        let value = Bytes::copy_from_slice(&value.to_be_bytes());
        self.foreign_nodes.contents.offer(&value);
        self.send_to_core(host, "append", Fields::Append { msg_id, value: Blob(value) });
    }

    /// Handles the result of a request; `None` stands for `change_ok`. Returns false unless it fits one of the simulator's own.
    pub(super) fn own_request_is_done(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        number: u64,
        done: Option<&Done>,
    ) -> bool {
        let Some(request) =
            self.hosts[host].foreign_mut().and_then(|node| node.own_requests.unanswered.remove(&number))
        else {
            return false;
        };
        let fits = matches!(
            (&request, done),
            (_, Some(Done::Failed { .. }))
                | (OwnRequest::Change { .. } | OwnRequest::Member { .. }, None)
                | (OwnRequest::Read | OwnRequest::AimedRead { .. }, Some(Done::Read { .. }))
                | (OwnRequest::Append | OwnRequest::RecordedAppend { .. }, Some(Done::Appended { .. }))
        );
        if fits {
            hooks.on_answer(self, Answer::OfCore { from: host, request, done });
        }
        fits
    }
}
