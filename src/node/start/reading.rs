//! Reads a file around its unreadable sectors, so that they are damage like any other.

use bytes::Bytes;

use crate::log::FileRange;
use crate::node::start::{Machine, ReadError};

/// Reads a range within a file. Sectors that the disk cannot return read as zeros.
pub(crate) fn read_around_errors(machine: &mut impl Machine, range: FileRange) -> Result<Bytes, ReadError> {
    match machine.read(range) {
        Err(error) if error.is_damage => {}
        read => return read,
    }
    let (first, last) = (range.at / SECTOR_BYTES, (range.at + range.length.saturating_sub(1)) / SECTOR_BYTES);
    if first == last {
        return Ok(vec![0; range.length as usize].into());
    }
    let middle = (first + last).div_ceil(2) * SECTOR_BYTES;
    let before = read_around_errors(machine, FileRange { length: middle - range.at, ..range })?;
    let after =
        read_around_errors(machine, FileRange { at: middle, length: range.at + range.length - middle, ..range })?;
    Ok([before, after].concat().into())
}

/// The smallest part of a file that a disk can fail to read.
pub(crate) const SECTOR_BYTES: u64 = 512;
