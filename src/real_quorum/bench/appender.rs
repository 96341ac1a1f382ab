//! A file to which the floor appends durably, in one of several ways. The cheapest way depends on the machine and on the load.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

use rustix::fs::{FallocateFlags, fallocate};

/// A way to write. Each append ends with `fdatasync`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Writes {
    /// Through the page cache.
    Plain,
    /// Over zeros that were written before, so that a sync changes no metadata of the file.
    Zeroed,
    /// Old pages are dropped from the cache, so that the kernel uses the same memory again.
    Dropping,
    /// With `O_DIRECT`, in whole blocks.
    Direct,
}

impl Writes {
    pub const ALL: [Writes; 4] = [Writes::Plain, Writes::Zeroed, Writes::Dropping, Writes::Direct];

    /// The reverse of [`Writes::name`].
    pub fn parse(text: &str) -> Result<Writes, String> {
        let wrong = || format!("\"writes\" is {text:?}, expected one of {}", Writes::ALL.map(Writes::name).join(", "));
        Writes::ALL.into_iter().find(|writes| writes.name() == text).ok_or_else(wrong)
    }

    /// Its word in results.
    pub fn name(self) -> &'static str {
        ["plain", "zeroed", "dropping", "direct"][self as usize]
    }
}

pub(super) struct Appender {
    pub end: u64,
    file: File,
    writes: Writes,
    allocated: u64,
    /// For direct writes: the bytes of the last, incomplete block, and room for an aligned copy of an append.
    last_block: Vec<u8>,
    buffer: Vec<u8>,
}

impl Appender {
    /// An empty file. Fails if the file system does not have this way to write.
    pub fn create(path: &Path, writes: Writes) -> io::Result<Appender> {
        let file = File::options().create(true).truncate(true).write(true).open(path)?;
        if writes == Writes::Direct {
            cache::bypass(&file)?;
        }
        Ok(Appender { end: 0, file, writes, allocated: 0, last_block: Vec::new(), buffer: Vec::new() })
    }

    /// Returns when the bytes are durable.
    pub fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        let end = self.end + bytes.len() as u64;
        if end > self.allocated {
            let step = (end - self.allocated).next_multiple_of(ALLOCATED_BYTES);
            // Some file systems cannot reserve space. There, nodes do without it, too.
            let _ = fallocate(&self.file, FallocateFlags::empty(), self.allocated, step);
            self.allocated += step;
        }
        let step_end = end.next_multiple_of(STEP_BYTES);
        let begins_step = step_end > self.end.next_multiple_of(STEP_BYTES);
        match self.writes {
            Writes::Zeroed if begins_step => self.file.write_all_at(&vec![0; (step_end - end) as usize], end)?,
            Writes::Dropping if begins_step => cache::drop_below(&self.file, self.end)?,
            _ => {}
        }
        match self.writes {
            Writes::Direct => self.write_blocks(bytes)?,
            _ => self.file.write_all_at(bytes, self.end)?,
        }
        self.file.sync_data()?;
        self.end = end;
        Ok(())
    }

    fn write_blocks(&mut self, bytes: &[u8]) -> io::Result<()> {
        let (kept, filled) = (self.last_block.len(), self.last_block.len() + bytes.len());
        self.buffer.resize(self.buffer.len().max(filled + 2 * BLOCK_BYTES), 0);
        let first = self.buffer.as_ptr().align_offset(BLOCK_BYTES);
        let blocks = &mut self.buffer[first..first + filled.next_multiple_of(BLOCK_BYTES)];
        blocks[..kept].copy_from_slice(&self.last_block);
        blocks[kept..filled].copy_from_slice(bytes);
        blocks[filled..].fill(0);
        blocks[filled - filled % BLOCK_BYTES..filled].clone_into(&mut self.last_block);
        self.file.write_all_at(blocks, self.end - kept as u64)
    }
}

#[cfg(target_os = "linux")]
mod cache {
    use std::fs::File;
    use std::io;
    use std::num::NonZero;

    use rustix::fs::{Advice, OFlags, fadvise, fcntl_setfl};

    pub(super) fn bypass(file: &File) -> io::Result<()> {
        Ok(fcntl_setfl(file, OFlags::DIRECT)?)
    }

    pub(super) fn drop_below(file: &File, end: u64) -> io::Result<()> {
        Ok(fadvise(file, 0, NonZero::new(end), Advice::DontNeed)?)
    }
}

#[cfg(not(target_os = "linux"))]
mod cache {
    use std::fs::File;
    use std::io;

    pub(super) fn bypass(_: &File) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn drop_below(_: &File, _: u64) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }
}

/// Bytes that a file grows by, 16 MiB.
const ALLOCATED_BYTES: u64 = 16 << 20;

/// Zeros are written, and pages are dropped, once for so many bytes.
const STEP_BYTES: u64 = 1 << 20;

const BLOCK_BYTES: usize = 4096;

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a real file is read")]
mod tests {
    use super::*;

    #[test]
    fn each_way_that_the_file_system_has_writes_the_same_bytes() {
        let folder = tempfile::tempdir().unwrap();
        let appends = [1, 4095, 100, 5000, 1 << 20, 7].map(|length| vec![length as u8 | 1; length]);
        for writes in Writes::ALL {
            let path = folder.path().join(writes.name());
            let append = |mut file: Appender| appends.iter().try_for_each(|bytes| file.append(bytes));
            match Appender::create(&path, writes).and_then(append) {
                Ok(()) => assert!(std::fs::read(path).unwrap().starts_with(&appends.concat()), "{writes:?}"),
                Err(error) => assert!(matches!(writes, Writes::Dropping | Writes::Direct), "{error}"),
            }
        }
    }
}
