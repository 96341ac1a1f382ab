//! The requests whose APIs came after the release of `Api`.

use bytes::Bytes;

use crate::node::Output;
use crate::node::node::Node;
use crate::node::serve::exchange::Caller;
use crate::protocol::codec::RequestStart;
use crate::protocol::later::LaterApi;
use crate::protocol::{ConnectionId, Frame};
use crate::time::Now;

impl Node {
    pub(super) fn on_later_request(
        &mut self,
        now: Now,
        connection: ConnectionId,
        frame: &Bytes,
        (api, start): (LaterApi, RequestStart),
        out: &mut Vec<Output>,
    ) {
        let (min, max) = api.versions();
        match api {
            _ if !(min..=max).contains(&start.version) => {
                let why = format!("{api} has versions {min} to {max} here, not {}", start.version);
                self.hang_up(connection, frame, &why, out);
            }
            LaterApi::FetchSnapshot => self.on_fetch_snapshot(now, connection, frame, start, out),
            _ => self.on_voter_change(now, connection, frame, (api, start), out),
        }
    }

    pub(super) fn reply_later(
        &mut self,
        api: LaterApi,
        caller: Caller,
        frame: Frame,
        error: i16,
        out: &mut Vec<Output>,
    ) {
        self.metrics.count_later_request(api, error);
        self.inbound.respond(caller.connection, caller.slot, Some(frame), out);
        self.hold_or_resume(caller.connection, out);
    }
}
