//! The outputs of a node without the notes about snapshots and voters, and the functions of a node that give them.

use crate::ids::{Endpoint, Offset};
use crate::log::{FileRange, Layout, LoadId, QueuedOp, Recovered};
use crate::node::{Config, Input, Node, output};
use crate::prng::Prng;
use crate::protocol::maintenance::MaintenanceApi;
use crate::protocol::{Api, ConnectionId, Frame};
use crate::raft::Note;
use crate::record::RecordBatch;
use crate::time::{Instant, Now};

/// An output of a node. The driver carries them out in order.
#[derive(Clone, Debug)]
pub enum Output {
    /// Open a connection, and report `Opened` or `Closed` with this id.
    Connect { connection: ConnectionId, endpoint: Endpoint },
    /// Send a frame.
    Frame { connection: ConnectionId, frame: Frame },
    /// Close a connection after all its frames are sent. The driver does not report `Closed` for it.
    Close { connection: ConnectionId },
    /// Stop reading from a connection, for backpressure.
    Hold { connection: ConnectionId },
    /// Read from the connection again.
    Resume { connection: ConnectionId },
    /// Put a file operation into the [`crate::log::FileQueue`].
    File(QueuedOp),
    /// Read this range of a file, and report `Loaded`.
    Load { load: LoadId, range: FileRange },
    /// Committed batches were applied; `machine` is the machine's digest after them.
    Applied { batches: Vec<RecordBatch>, end: Offset, machine: u64 },
    /// A line for the operator: a record that a verbose node prints, or a gap that the machine has found.
    Printed(String),
    /// A line for the server's log, such as the reason for refusing a client's records, or the limit that makes a
    /// client wait. The driver does not print all of them.
    Complaint { about: &'static str, line: String },
    /// An event for the trace.
    Note(Note),
    /// The node has stopped. Drop it.
    Stopped,
}

impl Output {
    fn of(output: output::Output) -> Option<Output> {
        Some(match output {
            output::Output::Connect { connection, endpoint, .. } => Output::Connect { connection, endpoint },
            output::Output::Frame { connection, frame } => Output::Frame { connection, frame },
            output::Output::Close { connection } => Output::Close { connection },
            output::Output::Hold { connection } => Output::Hold { connection },
            output::Output::Resume { connection } => Output::Resume { connection },
            output::Output::File(op) => Output::File(op),
            output::Output::RaiseRecoveryPoint(_) => unreachable!("a node without features has no background"),
            output::Output::Load { load, range } => Output::Load { load, range },
            output::Output::Applied { batches, end, machine } => Output::Applied { batches, end, machine },
            output::Output::Printed(line) => Output::Printed(line),
            output::Output::Complaint { about, line } => Output::Complaint { about, line },
            output::Output::Warning(line) => Output::Complaint { about: "warnings", line },
            output::Output::Note(note) => Output::Note(note),
            output::Output::Stopped => Output::Stopped,
            output::Output::SnapshotNote(_)
            | output::Output::Conflict(_)
            | output::Output::VoterNote(_)
            | output::Output::Adopted { .. } => {
                return None;
            }
        })
    }
}

/// Runs live code, and appends those of its outputs to `out` that [`Output`] can express.
pub(crate) fn converted<T>(out: &mut Vec<Output>, run: impl FnOnce(&mut Vec<output::Output>) -> T) -> T {
    let mut outputs = Vec::new();
    let result = run(&mut outputs);
    out.extend(outputs.into_iter().filter_map(Output::of));
    result
}

impl Node {
    /// Starts a node from the recovered state of its disk, without snapshots and changes of voters.
    pub fn recover(
        config: Config,
        durable: Recovered,
        layout: Layout,
        prng: Prng,
        now: Now,
        out: &mut Vec<Output>,
    ) -> Node {
        converted(out, |out| Node::new(config, durable, None, layout, prng, now, out))
    }

    /// Handles one input, and appends its outputs to `out`, which the caller reuses.
    pub fn step(&mut self, now: Now, input: Input, out: &mut Vec<Output>) {
        converted(out, |out| self.handle(now, input, out));
    }

    /// The arrival time and the API of the oldest unanswered request. A FetchSnapshot counts as a Fetch, and a change
    /// of voters as an UpdateRaftVoter.
    pub fn oldest_request(&self) -> Option<(Instant, Api)> {
        let api = |key| match Api::find(key) {
            Some(api) => api,
            None if key == MaintenanceApi::FetchSnapshot.key() => Api::Fetch,
            None => Api::UpdateRaftVoter,
        };
        self.unanswered().map(|(since, key)| (since, api(key))).min()
    }
}
