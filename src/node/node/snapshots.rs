//! The node's part in snapshots: it passes FetchSnapshot on, saves and restores the applied state, and chooses what to clean.

use bytes::Bytes;

use crate::log::snapshot::Snapshot;
use crate::node::Output;
use crate::node::connection_limiter::RequestSource;
use crate::node::node::{Awaited, Node, PendingRequest};
use crate::node::peer::peers::AnyBody;
use crate::node::serve::exchange::Caller;
use crate::node::wire::fetch_snapshot;
use crate::plant::Plant;
use crate::protocol::codec::RequestStart;
use crate::protocol::later::LaterApi;
use crate::protocol::{Api, ConnectionId};
use crate::raft::message::FetchSnapshotResponse;
use crate::raft::{SnapshotEffect, SnapshotInput, SnapshotNote, Ticket};
use crate::record::ControlRecord;
use crate::time::Now;

impl Node {
    /// The events about snapshots since the last call. [`Output`] is released, and gets no variant for them.
    pub(crate) fn take_snapshot_notes(&mut self) -> Vec<SnapshotNote> {
        std::mem::take(&mut self.snapshot_notes)
    }

    pub(super) fn on_fetch_snapshot(
        &mut self,
        now: Now,
        connection: ConnectionId,
        frame: &Bytes,
        start: RequestStart,
        out: &mut Vec<Output>,
    ) {
        let (api, RequestStart { version, correlation, .. }) = (LaterApi::FetchSnapshot, start);
        let asked = match fetch_snapshot::read_request(frame, version, &self.names) {
            Ok(asked) => asked,
            Err(error) => return self.hang_up(connection, frame, &format!("{api}, {error}"), out),
        };
        let (slot, listener) = self.inbound.open_slot(connection, frame);
        // `Api` is released, so this request counts as a Fetch where one must be named.
        let caller = Caller { connection, slot, listener, api: Api::Fetch, version, correlation };
        let sender = asked.as_ref().ok().and_then(|asked| asked.replica);
        let is_voter = sender.is_some_and(|sender| self.replica.voters().find(sender.id).is_some());
        let source = if is_voter { RequestSource::Voter } else { RequestSource::Stranger };
        match asked {
            _ if !self.inbound.admits(connection, source, frame, out) => {}
            Ok(body) => {
                self.inbox.push_back(SnapshotInput::Request { ticket: self.next_ticket, body }.into());
                self.await_answer(PendingRequest { caller, response: Awaited::Chunk, since: now.monotonic });
            }
            Err(refused) => self.reply_later(api, caller, refused.encode(version, correlation), refused.error, out),
        }
        self.hold_or_resume(connection, out);
    }

    pub(super) fn carry_out_snapshot(&mut self, now: Now, effect: SnapshotEffect, out: &mut Vec<Output>) {
        match effect {
            SnapshotEffect::Send { to, call, body } => {
                let outcome = self.peers.send_any(to, AnyBody::Snapshot(call, body), &self.names, out);
                self.receive(now, outcome);
            }
            SnapshotEffect::Answer { ticket, body } => self.on_chunk(now, ticket, body, out),
            SnapshotEffect::Disk { seq, op } => {
                self.layout.plan_snapshot(seq, op, self.config.raft.quirks, &mut self.file_ops);
                self.queue_file_ops(seq, out);
            }
            SnapshotEffect::Take(id) => {
                let mut snapshot = self.applied.snapshot(id, now.wall);
                if self.config.raft.quirks.contains(Plant::SnapshotVotersFromLogEnd)
                    && let Some(ControlRecord::Voters(voters)) = snapshot.controls.last_mut()
                {
                    *voters = self.replica.voters().records();
                }
                self.inbox.push_back(SnapshotInput::Taken { id, bytes: snapshot.encode() }.into());
                self.planted_snapshot =
                    self.config.raft.quirks.contains(Plant::LeaderRestoresSnapshot).then_some(snapshot);
            }
            SnapshotEffect::Restore(snapshot) => self.restore(&snapshot),
            SnapshotEffect::MayClean { needed, damaged } => {
                let cleaning = self.layout.cleaning(self.replica.snapshot_settings(), needed, damaged, now.wall);
                self.inbox.push_back(SnapshotInput::Clean(cleaning).into());
            }
            SnapshotEffect::Note(note) => self.snapshot_notes.push(note),
        }
    }

    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        let machine = self.applied.restore(snapshot);
        self.snapshot_notes.push(SnapshotNote::Restored { id: snapshot.id, machine });
    }

    fn on_chunk(&mut self, now: Now, ticket: Ticket, mut response: FetchSnapshotResponse, out: &mut Vec<Output>) {
        let PendingRequest { caller, .. } = self.take_waiting(ticket);
        let (cx, published) = (self.context(now, caller), self.replica.published());
        response.endpoint = response.leader.and_then(|id| cx.quorum_endpoint_of(&published, id)).or(response.endpoint);
        let frame = fetch_snapshot::write_response(&response, caller.version, caller.correlation, &self.names);
        self.reply_later(LaterApi::FetchSnapshot, caller, frame, fetch_snapshot::error_of(&response), out);
    }
}
