//! The events of operations that [`EventKind::Operation`](crate::trace::EventKind::Operation) cannot hold.
//!
//! The released history of a run ends at the first operation that it cannot say (`history::released`). From there on, all
//! invocations and returns stand here, beside the events. The event itself has only their words, which no code parses.

use crate::history;
use crate::history::operation::Operation;
use crate::trace::EventId;

/// Invocations and returns, in their order.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct LaterOperations(pub Vec<OperationEvent>);

/// An operation at its invocation or its return.
#[derive(Debug, PartialEq, Eq)]
pub struct OperationEvent {
    /// `None` if the run is not recorded.
    pub event: Option<EventId>,
    /// Its index in the history.
    pub index: usize,
    pub operation: Operation,
}

impl LaterOperations {
    /// The operation of an event, if it stands here.
    pub fn of_event(&self, event: EventId) -> Option<&OperationEvent> {
        self.0.binary_search_by_key(&Some(event), |later| later.event).ok().map(|place| &self.0[place])
    }

    /// The whole history of the run, from its released beginning.
    pub fn history(&self, released: &[history::Operation]) -> Vec<Operation> {
        let mut history = Operation::all_stored(released);
        for OperationEvent { index, operation, .. } in &self.0 {
            match history.get_mut(*index) {
                Some(invoked) => invoked.clone_from(operation),
                None => history.push(operation.clone()),
            }
        }
        history
    }
}
