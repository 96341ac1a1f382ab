//! Compares the end of the log that a message claims with the durable part of its sender's disk.

use crate::check::{DiskView, Mirror};
use crate::ids::{Epoch, Offset};

/// Why a disk does not bear out what its node says of its log.
pub(super) enum Undurable {
    /// The durable log ends there, which is too early.
    End(Offset),
    /// The last record is said to be of one epoch and is of another.
    Epochs(Epoch, Epoch),
}

/// Whether the durable log reaches this end, with a last record of this epoch.
pub(super) fn log_is_durable(
    disk: &DiskView<'_>,
    mirror: Option<&Mirror>,
    end: Offset,
    last_epoch: Option<Epoch>,
) -> Result<(), Undurable> {
    let durable_end = disk.durable_end();
    if end > durable_end {
        return Err(Undurable::End(durable_end));
    }
    let (Some(mark), Some(epoch)) = (disk.durable_before(end), last_epoch) else { return Ok(()) };
    if mark.epoch != epoch && !mirror.is_some_and(|mirror| mirror.empty_epochs_at(end).any(|won| won == epoch)) {
        return Err(Undurable::Epochs(epoch, mark.epoch));
    }
    Ok(())
}
