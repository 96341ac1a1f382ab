//! The node's part in snapshots: it passes FetchSnapshot on, and saves and restores the applied state.

use bytes::Bytes;

use crate::log::SnapshotId;
use crate::log::snapshot::Snapshot;
use crate::node::connection_limiter::RequestSource;
use crate::node::node::{Awaited, Node};
use crate::node::output::{Output, note_snapshot};
use crate::node::serve::exchange::{Caller, quorum_endpoint};
use crate::node::wire::fetch_snapshot;
use crate::plant::Plant;
use crate::raft::message::FetchSnapshotResponse;
use crate::raft::step::Input;
use crate::raft::{SnapshotNote, Ticket};
use crate::record::{ControlRecord, DecodeError};
use crate::time::Now;

impl Node {
    pub(super) fn on_fetch_snapshot(
        &mut self,
        now: Now,
        caller: Caller,
        frame: &Bytes,
        out: &mut Vec<Output>,
    ) -> Result<(), DecodeError> {
        let asked = fetch_snapshot::read_request(frame, caller.version, &self.names)?;
        let sender = asked.as_ref().ok().and_then(|asked| asked.replica);
        let is_voter = sender.is_some_and(|sender| self.replica.voters().find(sender.id).is_some());
        let source = if is_voter { RequestSource::Voter } else { RequestSource::Stranger };
        match asked {
            _ if !self.inbound.admits(caller.connection, source, frame, out) => {}
            Ok(body) => {
                self.inbox.push_back(Input::FetchSnapshot { ticket: self.next_ticket, body });
                self.await_answer(Awaited::Maintenance(caller), now.monotonic);
            }
            Err(refused) => {
                self.respond(caller, refused.encode(caller.version, caller.correlation), refused.error, out);
            }
        }
        Ok(())
    }

    /// Sends the replica's answer to a FetchSnapshot.
    pub(super) fn on_chunk(&mut self, ticket: Ticket, mut response: FetchSnapshotResponse, out: &mut Vec<Output>) {
        let Awaited::Maintenance(caller) = self.take_waiting(ticket).awaited else {
            unreachable!("only a FetchSnapshot is answered with a chunk");
        };
        let published = self.replica.published();
        let known = response.leader.and_then(|id| quorum_endpoint(&self.config, caller.listener, &published, id));
        response.endpoint = known.or(response.endpoint);
        let frame = fetch_snapshot::write_response(&response, caller.version, caller.correlation, &self.names);
        self.respond(caller, frame, fetch_snapshot::error_of(&response), out);
    }

    /// Encodes the applied state for the replica.
    pub(super) fn take_snapshot(&mut self, now: Now, id: SnapshotId) {
        let mut snapshot = self.applied.snapshot(id, now.wall);
        if self.config.raft.plants.contains(Plant::SnapshotVotersFromLogEnd)
            && let Some(ControlRecord::Voters(voters)) = snapshot.controls.last_mut()
        {
            *voters = self.replica.voters().records();
        }
        self.inbox
            .push_back(Input::SnapshotTaken { id, bytes: snapshot.encode_padded(self.replica.snapshot_settings()) });
        self.planted_snapshot = self.config.raft.plants.contains(Plant::LeaderRestoresSnapshot).then_some(snapshot);
    }

    pub(super) fn restore(&mut self, snapshot: &Snapshot, out: &mut Vec<Output>) {
        let machine = self.applied.restore(snapshot);
        note_snapshot(SnapshotNote::Restored { id: snapshot.id, machine }, out);
    }
}
