//! The operations of all clients, as the judge and the trace get them.

use crate::check::event::ObservedEvent;
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::{ClientId, Recorder};
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;

/// The history of a run so far.
#[derive(Debug, Default)]
pub(crate) struct History {
    recorded: Recorder,
    /// When an operation last ended with success. Refusals do not count, because a client may repeat a refused operation forever.
    pub answered_at: Instant,
    pub acknowledged_writes: u64,
    /// An estimate of the memory that the history and its files need.
    pub bytes: u64,
}

impl History {
    /// All operations with their answers.
    pub fn operations(&self) -> &[Operation] {
        self.recorded.operations()
    }

    /// The number of operations that have ended.
    pub fn ended(&self) -> u64 {
        self.recorded.ended()
    }

    /// The number of operations that have not ended.
    pub fn running(&self) -> usize {
        self.recorded.running()
    }

    /// Gives an author's operation the description that comes with its end.
    pub(crate) fn describe_operation(&mut self, index: usize, description: String) {
        self.recorded.describe(index, description);
    }

    /// The success of an author's operation counts like an acknowledged write.
    pub(crate) fn count_acknowledgement(&mut self, now: Instant) {
        self.acknowledged_writes += 1;
        self.answered_at = now;
    }

    /// Takes all operations out at the end of a run.
    pub(crate) fn take_operations(&mut self) -> Vec<Operation> {
        self.recorded.take_operations()
    }
}

impl Monitor {
    /// A client has invoked an operation.
    pub(crate) fn on_invoked(&mut self, cluster: &ClusterView<'_>, client: ClientId, serial: u64, ask: Invocation) {
        self.history.bytes += OPERATION_BYTES;
        let index = self.history.recorded.invoked(cluster.now, client, serial, ask);
        let operation = &self.history.operations()[index];
        self.run_judge.show(cluster, None, ObservedEvent::Invoked { index, operation });
        self.recorder.operation(cluster.now, index, operation);
    }

    /// An operation has ended.
    pub(crate) fn on_returned(&mut self, cluster: &ClusterView<'_>, client: ClientId, serial: u64, outcome: Outcome) {
        // The success of an author's operation does not show that the cluster serves.
        if let Outcome::Ok(done) = &outcome
            && *done != Completion::Done
        {
            self.history.acknowledged_writes += u64::from(done.is_of_write());
            self.history.answered_at = cluster.now;
        }
        if let Outcome::Ok(Completion::Read { values, .. }) = &outcome {
            self.history.bytes += values.len() as u64 * READ_VALUE_BYTES;
        }
        let index = self.history.recorded.returned(cluster.now, client, serial, outcome);
        let operation = &self.history.operations()[index];
        self.attempts.on_returned(cluster.now, index, &operation.outcome);
        self.run_judge.show(cluster, None, ObservedEvent::Returned { index, operation });
        self.recorder.operation(cluster.now, index, operation);
    }
}

/// The size of an operation, with the checker's entries for it.
const OPERATION_BYTES: u64 = 256;

/// The size of each value that a read returns.
const READ_VALUE_BYTES: u64 = 32;
