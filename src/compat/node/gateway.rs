//! The functions of a gateway that give released outputs.

use bytes::Bytes;

use crate::compat::node::step::{Output, converted};
use crate::ids::{Epoch, ReplicaId};
use crate::protocol::ConnectionId;
use crate::sim::foreign::gateway::{CoreRequest, Done, Gateway};

impl Gateway {
    /// Handles a frame of a client. Returns the request for the core, with its number, unless the gateway can answer
    /// the request itself. `leader` is the leader that the node knows. An unsupported request closes its connection.
    pub fn on_frame(
        &mut self,
        connection: ConnectionId,
        frame: &Bytes,
        leader: Option<(ReplicaId, Epoch)>,
        out: &mut Vec<Output>,
    ) -> Option<(u64, CoreRequest)> {
        converted(out, |out| self.serve(connection, frame, leader, out))
    }

    /// Answers the client whose request the core has carried out. Returns false if no request with this number is
    /// under way, or if the result does not fit it.
    pub fn on_done(&mut self, number: u64, done: Done, out: &mut Vec<Output>) -> bool {
        converted(out, |out| self.complete(number, done, out))
    }
}
