//! The times of the operations that a history of objects lacks, or has without an end. Only the measurement of availability
//! needs them.

use crate::history::availability::{Attempt, Ending};
use crate::history::format::error_words::is_reason;
use crate::history::format::event::Event;
use crate::history::format::missing_keys;
use crate::history::format::names::{NOTHING, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::time::Instant;

/// An operation in Jepsen's events. A compare-and-set that fails without an error has an answer: it found another value. So has an
/// operation whose error says that the key is missing.
pub(super) fn of_events(call: &Event, completion: Option<&Event>, values: &Values) -> Attempt {
    let Some(completion) = completion else { return of(call.deed, Kind::Info, call.time, None) };
    let is_failed_cas = call.deed == OperationKind::Cas && completion.kind == Kind::Fail;
    let is_refused = is_failed_cas && call.value != NOTHING && !is_reason(values, completion.value);
    let is_answered = is_refused || missing_keys::observation(call, completion, values).is_some();
    of(call.deed, if is_answered { Kind::Ok } else { completion.kind }, call.time, Some(completion.time))
}

/// An operation with this kind of completion.
pub(super) fn of(deed: OperationKind, kind: Kind, invoked: u64, returned: Option<u64>) -> Attempt {
    let ending = match kind {
        Kind::Ok => Ending::Succeeded,
        Kind::Fail => Ending::Failed,
        Kind::Info | Kind::Invoke => Ending::Open,
    };
    let is_write = match deed {
        OperationKind::Read | OperationKind::Get | OperationKind::Contains => false,
        // In a healthy system too, it waits or fails while another client holds the lock.
        OperationKind::Acquire => false,
        // These fail in a healthy system, if the lock is free or the queue is empty.
        OperationKind::Release | OperationKind::Dequeue => kind != Kind::Fail,
        OperationKind::Write | OperationKind::Cas | OperationKind::Put | OperationKind::Append => true,
        OperationKind::Enqueue | OperationKind::Add | OperationKind::Remove => true,
    };
    Attempt { begin: Instant(invoked), end: returned.map(Instant), is_write, ending }
}
