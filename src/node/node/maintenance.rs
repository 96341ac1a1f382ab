//! The node's part in every request that maintains the quorum: it finds the handler, and sends the response.
//!
//! `snapshots` and `voters` handle the requests themselves.

use bytes::Bytes;

use crate::node::node::Node;
use crate::node::output::Output;
use crate::node::serve::exchange::Caller;
use crate::protocol::{Api, Frame};
use crate::time::Now;

impl Node {
    /// Handles a FetchSnapshot or a change of voters.
    pub(super) fn on_maintenance(&mut self, now: Now, caller: Caller, frame: &Bytes, out: &mut Vec<Output>) {
        let handled = match caller.api {
            Api::FetchSnapshot => self.on_fetch_snapshot(now, caller, frame, out),
            _ => self.on_voter_change(now, caller, frame, out),
        };
        match handled {
            Ok(()) => self.hold_or_resume(caller.connection, out),
            Err(error) => self.hang_up(caller.connection, frame, &format!("{}, {error}", caller.api), out),
        }
    }

    /// Puts a response into its position, and sends all responses that are next in order.
    pub(super) fn respond(&mut self, caller: Caller, frame: Frame, error: i16, out: &mut Vec<Output>) {
        self.metrics.count_request(caller.api, error);
        self.inbound.respond(caller.connection, caller.slot, Some(frame), out);
        self.hold_or_resume(caller.connection, out);
    }
}
