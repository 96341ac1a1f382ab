//! The state machine that clients read: a checksum of all applied values, and the records that no read has returned.
//!
//! It is empty at each start. The judge compares it with the committed entries and with the other nodes.

use std::mem;

use serde::{Deserialize, Serialize};

use crate::protocol::Output;
use crate::{Bytes, context};

/// Applies a committed entry. `value` is `None` for an entry of the core's own, which may also be skipped.
#[track_caller]
pub fn apply(offset: u64, value: Option<Bytes>) {
    assert!(offset >= end(), "the core applies offset {offset}, but has already applied all below {}", end());
    context::with(|context| {
        let machine = &mut context.machine;
        (machine.end, machine.has_changed) = (offset + 1, true);
        if let Some(value) = value {
            let mut hasher = crc32fast::Hasher::new_with_initial(machine.digest);
            hasher.update(&value);
            machine.digest = hasher.finalize();
            machine.unread.push((offset, value));
        }
    });
}

/// The offset behind the last applied entry.
pub fn end() -> u64 {
    context::with(|context| context.machine.end)
}

/// The present state. `epoch` is that of the last applied entry.
pub fn snapshot(epoch: u64) -> Snapshot {
    report();
    context::with(|context| Snapshot { end: context.machine.end, epoch, digest: context.machine.digest })
}

/// Loads a snapshot: the leader's, or after the first view the node's own.
pub fn restore(Snapshot { end, epoch, digest }: Snapshot) {
    report();
    context::with(|context| context.machine = Machine { end, digest, ..Machine::default() });
    context::emit(Output::Restored { end, epoch });
}

/// The state after all entries below `end`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Snapshot {
    pub end: u64,
    pub epoch: u64,
    digest: u32,
}

#[derive(Default)]
pub(crate) struct Machine {
    end: u64,
    digest: u32,
    unread: Vec<(u64, Bytes)>,
    has_changed: bool,
}

pub(crate) fn take_unread() -> Vec<(u64, Bytes)> {
    context::with(|context| mem::take(&mut context.machine.unread))
}

/// One output stands for all entries that were applied since the last one.
pub(crate) fn report() {
    context::with(|context| {
        if mem::take(&mut context.machine.has_changed) {
            context.emit(Output::Applied { end: context.machine.end, digest: context.machine.digest });
        }
    });
}
