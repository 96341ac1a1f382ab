//! The node's part in every request of a [`MaintenanceApi`]: it checks the version, and sends the response.
//!
//! `snapshots` and `voters` handle the requests themselves.

use bytes::Bytes;

use crate::node::node::Node;
use crate::node::output::Output;
use crate::protocol::codec::RequestStart;
use crate::protocol::connection::Slot;
use crate::protocol::maintenance::MaintenanceApi;
use crate::protocol::{ConnectionId, Frame};
use crate::time::Now;

/// The origin of a request, and what its response needs. The fields are those of `serve::exchange::Caller`.
#[derive(Clone, Copy, Debug)]
pub(super) struct MaintenanceCaller {
    pub connection: ConnectionId,
    pub slot: Slot,
    pub listener: usize,
    pub api: MaintenanceApi,
    pub version: i16,
    pub correlation: i32,
}

impl Node {
    pub(super) fn on_maintenance(
        &mut self,
        now: Now,
        connection: ConnectionId,
        frame: &Bytes,
        api: MaintenanceApi,
        RequestStart { version, correlation, .. }: RequestStart,
        out: &mut Vec<Output>,
    ) {
        let (min, max) = api.versions();
        if !(min..=max).contains(&version) {
            let why = format!("{api} has versions {min} to {max} here, not {version}");
            return self.hang_up(connection, frame, &why, out);
        }
        let (slot, listener) = self.inbound.open_slot(connection, frame);
        let caller = MaintenanceCaller { connection, slot, listener, api, version, correlation };
        let handled = match api {
            MaintenanceApi::FetchSnapshot => self.on_fetch_snapshot(now, caller, frame, out),
            MaintenanceApi::AddRaftVoter | MaintenanceApi::RemoveRaftVoter | MaintenanceApi::UpdateFeatures => {
                self.on_voter_change(now, caller, frame, out)
            }
        };
        match handled {
            Ok(()) => self.hold_or_resume(connection, out),
            Err(error) => self.hang_up(connection, frame, &format!("{api}, {error}"), out),
        }
    }

    /// Puts a response into its position, and sends all responses that are next in order.
    pub(super) fn respond(&mut self, caller: MaintenanceCaller, frame: Frame, error: i16, out: &mut Vec<Output>) {
        self.metrics.count_maintenance_request(caller.api, error);
        self.inbound.respond(caller.connection, caller.slot, Some(frame), out);
        self.hold_or_resume(caller.connection, out);
    }
}
