//! Clients as the processes of a history. Checkers demand that a process has one operation at a time, and none after an
//! operation with an unknown outcome.
//!
//! A client of kraftbed may have several operations under way, and continues after an unknown outcome. So it becomes
//! several processes. It gets another one whenever none of its processes is free.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::ClientId;
use crate::history::operation::{Invocation, Operation, Outcome};
use crate::trace::{Event, EventKind};

/// The kind of an operation's event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationEvent {
    Asked,
    /// The client learned the outcome, or gave up.
    Over,
}

/// An event of an operation, with its process.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OperationStep<'a> {
    /// Whether the operation begins or ends.
    pub moment: OperationEvent,
    pub process: usize,
    /// The number of the operation.
    pub index: usize,
    /// The operation, with its answer if it is over.
    pub operation: &'a Operation,
}

/// The processes of a run.
#[derive(Debug, Default)]
pub struct Processes {
    /// The free processes of each client.
    idle: BTreeMap<ClientId, BTreeSet<usize>>,
    /// The process of each operation that is under way.
    busy: BTreeMap<usize, usize>,
    next: usize,
}

impl Processes {
    /// Processes for the clients of a trace, the first of each having the client's number.
    pub(crate) fn of(events: &[Event]) -> Processes {
        let mut processes = Processes::default();
        for event in events {
            if let EventKind::Operation { operation, .. } = &event.kind {
                let client = operation.client;
                processes.idle.entry(client).or_default().insert(client.0 as usize);
                processes.next = processes.next.max(client.0 as usize + 1);
            }
        }
        processes
    }

    /// The step of an operation that an event stands for, if any. Events must be given in their order.
    pub(crate) fn follow<'a>(&mut self, event: &'a Event) -> Option<OperationStep<'a>> {
        let EventKind::Operation { index, ref operation } = event.kind else { return None };
        let idle = self.idle.entry(operation.client).or_default();
        if let Some(process) = self.busy.remove(&index) {
            if operation.outcome != Outcome::Open && !is_write_in_doubt(operation) {
                idle.insert(process);
            }
            return Some(OperationStep { moment: OperationEvent::Over, process, index, operation });
        }
        let process = match idle.pop_first() {
            Some(process) => process,
            None => self.another(),
        };
        self.busy.insert(index, process);
        Some(OperationStep { moment: OperationEvent::Asked, process, index, operation })
    }

    /// An unused process.
    pub fn another(&mut self) -> usize {
        self.next += 1;
        self.next - 1
    }

    /// The operations that are under way, by number, with their processes.
    pub fn under_way(&self) -> impl Iterator<Item = (usize, usize)> {
        self.busy.iter().map(|(index, process)| (*index, *process))
    }
}

/// Whether another checker can have a model of this event. It has none of an author's operations.
pub(super) fn has_model(event: &&Event) -> bool {
    !matches!(&event.kind, EventKind::Operation { operation, .. } if matches!(operation.ask, Invocation::Authored { .. }))
}

/// Whether it is a write to a key with an impossible answer. It may still happen, as one without an answer.
pub(super) fn is_write_in_doubt(operation: &Operation) -> bool {
    operation.ask.on_key().is_some_and(|asked| asked.command.writes().is_some())
        && matches!(&operation.outcome, Outcome::Ok(told) if !operation.ask.is_answered_by(told))
}
