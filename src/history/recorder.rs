//! Writes a history down while a run goes on.
//!
//! One recorder serves all clients of a run. Its clock is the run's own (true time in the simulator, one process-wide
//! clock on real sockets), never a client's: an interval that was measured on two clocks proves nothing.
//!
//! **Invariants**: operations stand in the order of their invokes; an operation that has not ended is
//! [`Outcome::Open`], so a history that is cut off at any moment is a legal history.

use litemap::LiteMap;

use crate::history::{ClientId, Invocation, Operation, Outcome, operation as live};
use crate::time::Instant;

/// All operations of Kafka's sessions, and which of them are still under way.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    operations: Vec<Operation>,
    running: Running,
}

/// The same for a simulated run, whose clients may have any operation.
#[derive(Debug, Default)]
pub(crate) struct RunHistory {
    operations: Vec<live::Operation>,
    running: Running,
    ended: u64,
    /// The released history, once it has ended at an operation that it cannot say.
    released: Option<Vec<Operation>>,
}

/// The index of each operation under way, by client and serial.
#[derive(Clone, Debug, Default)]
struct Running(LiteMap<(ClientId, u64), usize>);

impl Recorder {
    /// An empty history.
    pub fn new() -> Recorder {
        Recorder::default()
    }

    /// A client has asked. `serial` names the operation among those of this client; the answer is the operation's
    /// index in the history.
    pub fn invoked(&mut self, at: Instant, client: ClientId, serial: u64, ask: Invocation) -> usize {
        let index = self.running.begin(client, serial, self.operations.len());
        self.operations.push(Operation { client, ask, invoked: at, returned: None, outcome: Outcome::Open });
        index
    }

    /// A client was told how an operation ended. An open operation keeps no time of return: it may yet happen.
    pub fn returned(&mut self, at: Instant, client: ClientId, serial: u64, outcome: Outcome) -> usize {
        let index = self.running.end(client, serial);
        let operation = &mut self.operations[index];
        operation.returned = (outcome != Outcome::Open).then_some(at);
        operation.outcome = outcome;
        index
    }

    /// Everything that was asked so far, in the order of the invokes.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Everything that was asked.
    pub fn into_operations(self) -> Vec<Operation> {
        self.operations
    }

    /// How many operations are under way.
    pub fn running(&self) -> usize {
        self.running.0.len()
    }
}

impl RunHistory {
    /// As [`Recorder::invoked`].
    pub fn invoked(&mut self, at: Instant, client: ClientId, serial: u64, ask: live::Invocation) -> usize {
        if self.released.is_none() && !ask.has_released_form() {
            self.released = Some(released(self.operations.clone()));
        }
        let index = self.running.begin(client, serial, self.operations.len());
        self.operations.push(live::Operation {
            client,
            ask,
            invoked: at,
            returned: None,
            outcome: live::Outcome::Open,
        });
        index
    }

    /// As [`Recorder::returned`].
    pub fn returned(&mut self, at: Instant, client: ClientId, serial: u64, outcome: live::Outcome) -> usize {
        self.ended += 1;
        let index = self.running.end(client, serial);
        let operation = &mut self.operations[index];
        operation.returned = (outcome != live::Outcome::Open).then_some(at);
        operation.outcome = outcome;
        index
    }

    /// Sets the text of an author's operation.
    pub fn describe(&mut self, index: usize, description: String) {
        if let live::Invocation::Authored { text, .. } = &mut self.operations[index].ask {
            *text = description;
        }
    }

    /// All operations, in the order of their invocations.
    pub fn operations(&self) -> &[live::Operation] {
        &self.operations
    }

    /// Takes all operations out, at the end of the run, and returns the released history.
    pub fn take_released(&mut self) -> Vec<Operation> {
        let operations = std::mem::take(&mut self.operations);
        self.released.take().unwrap_or_else(|| released(operations))
    }

    /// The number of operations that have ended.
    pub fn ended(&self) -> u64 {
        self.ended
    }

    /// The number of operations under way.
    pub fn running(&self) -> usize {
        self.running.0.len()
    }
}

impl Running {
    fn begin(&mut self, client: ClientId, serial: u64, index: usize) -> usize {
        let before = self.0.insert((client, serial), index);
        assert!(before.is_none(), "client {client} gave operation {serial} twice");
        index
    }

    fn end(&mut self, client: ClientId, serial: u64) -> usize {
        let index = self.0.remove(&(client, serial));
        index.unwrap_or_else(|| panic!("client {client} ended operation {serial}, which is not under way"))
    }
}

fn released(operations: Vec<live::Operation>) -> Vec<Operation> {
    let released =
        |operation: live::Operation| operation.released().expect("invariant: the released history has not ended");
    operations.into_iter().map(released).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Completion;
    use crate::history::key::Command;

    #[test]
    fn the_released_history_ends_before_a_delete() {
        let (mut history, written) =
            (RunHistory::default(), live::Outcome::Ok(live::Completion::Written { offset: None }));
        for (client, command) in (0..).zip([Command::Put { value: 1 }, Command::Put { value: 2 }, Command::Delete]) {
            history.invoked(Instant(1), ClientId(client), 0, command.on(0).into());
            if client == 0 {
                history.returned(Instant(1), ClientId(0), 0, written.clone());
            }
        }
        history.returned(Instant(1), ClientId(1), 0, written);
        history.invoked(Instant(2), ClientId(0), 1, Command::Get.on(0).into());
        let outcomes = Vec::from_iter(history.take_released().into_iter().map(|operation| operation.outcome));
        assert_eq!(outcomes, [Outcome::Ok(Completion::Put { offset: 0 }), Outcome::Open]);
    }

    #[test]
    fn an_open_operation_has_no_return() {
        let mut recorder = Recorder::new();
        let first = recorder.invoked(Instant(1), ClientId(1), 0, Invocation::Tail);
        let second = recorder.invoked(Instant(2), ClientId(2), 0, Invocation::Append { values: vec![7] });
        recorder.returned(Instant(3), ClientId(1), 0, Outcome::Ok(Completion::Tail { end: 4 }));
        recorder.returned(Instant(4), ClientId(2), 0, Outcome::Open);
        assert_eq!((first, second, recorder.running()), (0, 1, 0));
        assert_eq!(recorder.operations()[0].returned, Some(Instant(3)));
        assert_eq!(recorder.operations()[1].returned, None);
    }
}
