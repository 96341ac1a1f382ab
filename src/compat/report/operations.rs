//! The types and methods of reports that lend a released operation.

use crate::history::Operation;
use crate::report::export::processes::{OperationEvent, OperationStep, Processes};
use crate::report::story::past::Past;
use crate::trace::typed::TypedEvent;
use crate::trace::{Event, EventKind};

/// An event of an operation, with its process.
#[derive(Clone, Copy, Debug)]
pub struct Step<'a> {
    /// Whether the operation begins or ends.
    pub moment: OperationEvent,
    pub process: usize,
    /// The number of the operation.
    pub index: usize,
    /// The operation, with its answer if it is over.
    pub operation: &'a Operation,
    /// The event itself.
    pub event: &'a Event,
}

impl Processes {
    /// Processes for the clients of a trace, the first of each having the client's number.
    pub fn new(events: &[Event]) -> Processes {
        Processes::of(&TypedEvent::all(events))
    }

    /// The step of an operation that an event stands for, if any. Events must be given in their order.
    pub fn step<'a>(&mut self, event: &'a Event) -> Option<Step<'a>> {
        let (operation, typed) = (operation_of(event)?, TypedEvent::of(event));
        let OperationStep { moment, process, index, .. } = self.follow(&typed)?;
        Some(Step { moment, process, index, operation, event })
    }
}

impl<'e> Past<'e> {
    /// The event by which a client got the answer to an operation, and the operation.
    pub fn answer(&self, operation: u64) -> Option<(usize, &'e Operation)> {
        let (row, _) = self.answered(operation)?;
        Some((row, operation_of(self.events.get(row)?)?))
    }
}

fn operation_of(event: &Event) -> Option<&Operation> {
    if let EventKind::Operation { operation, .. } = &event.kind { Some(operation) } else { None }
}
