//! Reads as much of Java's formats as a patch needs: the files of a jar, and the name in a class file.

use std::io::Read;

use flate2::read::DeflateDecoder;

/// A file in a jar.
pub(super) struct Entry<'a> {
    pub path: &'a str,
    is_deflated: bool,
    stored: &'a [u8],
}

impl Entry<'_> {
    /// `None` if the jar is damaged.
    pub fn content(&self) -> Option<Vec<u8>> {
        if !self.is_deflated {
            return Some(self.stored.to_vec());
        }
        let mut content = Vec::new();
        DeflateDecoder::new(self.stored).read_to_end(&mut content).ok().map(|_| content)
    }
}

/// The files of a jar, from the central directory of the ZIP format. `None` if these bytes are no jar.
pub(super) fn entries(jar: &[u8]) -> Option<Vec<Entry<'_>>> {
    let number = |at: usize, bytes: usize| {
        Some(jar.get(at..at + bytes)?.iter().rev().fold(0, |number, &byte| number << 8 | usize::from(byte)))
    };
    let end = memchr::memmem::rfind(jar, b"PK\x05\x06")?;
    let (mut at, mut entries) = (number(end + 16, 4)?, Vec::new());
    while jar.get(at..)?.starts_with(b"PK\x01\x02") {
        let (path_bytes, header) = (number(at + 28, 2)?, number(at + 42, 4)?);
        let first = header + 30 + number(header + 26, 2)? + number(header + 28, 2)?;
        entries.push(Entry {
            path: str::from_utf8(jar.get(at + 46..at + 46 + path_bytes)?).ok()?,
            is_deflated: number(at + 10, 2)? != 0,
            stored: jar.get(first..first + number(at + 20, 4)?)?,
        });
        at += 46 + path_bytes + number(at + 30, 2)? + number(at + 32, 2)?;
    }
    Some(entries)
}

/// The name of the class in a class file, such as `org/apache/kafka/raft/QuorumState` (The Java Virtual Machine
/// Specification, 4.1 and 4.4). `None` if these bytes are no class file.
pub(super) fn class_name(file: &[u8]) -> Option<&str> {
    let short = |at: usize| Some(usize::from(u16::from_be_bytes(file.get(at..at + 2)?.try_into().ok()?)));
    let count = short(8).filter(|_| file.starts_with(b"\xca\xfe\xba\xbe"))?;
    // Where each constant begins, by its number from 1.
    let (mut constants, mut at) = (vec![0], 10);
    while constants.len() < count {
        let (bytes, numbers) = match file.get(at)? {
            1 => (3 + short(at + 1)?, 1),
            5 | 6 => (9, 2),
            7 | 8 | 16 | 19 | 20 => (3, 1),
            15 => (4, 1),
            _ => (5, 1),
        };
        constants.extend(std::iter::repeat_n(at, numbers));
        at += bytes;
    }
    let class = constants.get(short(at + 2)?)?;
    let text = constants.get(short(class + 1)?)?;
    let name = str::from_utf8(file.get(text + 3..text + 3 + short(text + 1)?)?).ok()?;
    // The name becomes a path.
    name.split('/').all(|part| !part.is_empty() && !part.contains('.')).then_some(name)
}
