//! Zeros that are written ahead of small appends, which halves the time of their syncs.
//!
//! ext4 and XFS mark the blocks that `fallocate` reserves as unwritten. The first sync of such a block must also store that it is
//! written now, which takes further disk writes. Here one sync does that for many blocks, and the next ones write only their data.
//! The price is that the disk gets these bytes twice, so large appends go without it.
//!
//! Reserved space reads as zeros already. So no reader sees a change, and a power loss leaves the same bytes with and without it.

use std::fs::File;
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::{io, mem};

/// The reserved space of a file that nothing has been written to.
#[derive(Debug, Default)]
pub(super) struct Unwritten {
    space: Range<u64>,
    /// The bytes that were written since the last sync.
    unsynced_bytes: u64,
    /// Whether some of them went beyond the zeros.
    is_reached: bool,
}

impl Unwritten {
    /// The file has grown by this space.
    pub fn add(&mut self, reserved: Range<u64>) {
        let start = if self.space.end == reserved.start { self.space.start } else { reserved.start };
        self.space = start..reserved.end;
    }

    /// These bytes were written.
    pub fn on_write(&mut self, written: Range<u64>) {
        self.unsynced_bytes += written.end - written.start;
        self.is_reached |= written.end > self.space.start;
        self.space.start = self.space.start.max(written.end);
    }

    /// The range to fill with zeros before a sync. Mostly it is empty.
    pub fn take_zeros(&mut self) -> Range<u64> {
        let (start, is_small) = (self.space.start, mem::take(&mut self.unsynced_bytes) <= SMALL_BYTES_MAX);
        if mem::take(&mut self.is_reached) && is_small {
            self.space.start += self.space.end.saturating_sub(start).min(STEP_BYTES);
        }
        start..self.space.start
    }
}

/// Fills this range of a file with zeros. ext4 caches one large write as one large page, all of whose blocks each later sync visits.
/// So the zeros are written in pieces.
pub(super) fn write(file: &File, range: Range<u64>) -> io::Result<()> {
    static PIECE: [u8; 64 << 10] = [0; _];
    let write_piece = |at: u64| file.write_all_at(&PIECE[..PIECE.len().min((range.end - at) as usize)], at);
    range.clone().step_by(PIECE.len()).try_for_each(write_piece)
}

/// The largest sync that gains by zeros. Five batches of Kafka's producer are below it.
const SMALL_BYTES_MAX: u64 = 96 << 10;

/// The zeros of one step. More would make the sync that writes them slow.
const STEP_BYTES: u64 = 1 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    fn zeros_after(unwritten: &mut Unwritten, written: Range<u64>) -> Range<u64> {
        unwritten.on_write(written);
        unwritten.take_zeros()
    }

    #[test]
    fn small_syncs_get_zeros_once_for_each_step_and_only_in_reserved_space() {
        let file = &mut Unwritten::default();
        assert!(zeros_after(file, 0..100).is_empty());
        file.add(100..STEP_BYTES + 5000);
        assert_eq!(zeros_after(file, 90..200), 200..STEP_BYTES + 200);
        assert!(zeros_after(file, 190..300).is_empty());
        assert_eq!(zeros_after(file, STEP_BYTES..STEP_BYTES + 201), STEP_BYTES + 201..STEP_BYTES + 5000);
        assert!(zeros_after(file, STEP_BYTES + 4000..STEP_BYTES + 6000).is_empty());
    }

    #[test]
    fn a_large_sync_gets_none() {
        let file = &mut Unwritten::default();
        file.add(0..8 * STEP_BYTES);
        file.on_write(0..SMALL_BYTES_MAX);
        assert!(zeros_after(file, SMALL_BYTES_MAX..SMALL_BYTES_MAX + 1).is_empty());
        assert_eq!(zeros_after(file, STEP_BYTES - 1..STEP_BYTES), STEP_BYTES..2 * STEP_BYTES);
    }
}
