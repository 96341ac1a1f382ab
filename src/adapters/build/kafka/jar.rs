//! Reads as much of Java's formats as a patch needs: the files of a jar, and the names in a class file.

use std::io::Read;
use std::path::Path;

use flate2::read::DeflateDecoder;

/// A file in a jar.
pub(in crate::adapters) struct Entry<'a> {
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
pub(in crate::adapters) fn entries(jar: &[u8]) -> Option<Vec<Entry<'_>>> {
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

/// The name of the class in a class file, such as `org/apache/kafka/raft/QuorumState`. `None` if these bytes are no class
/// file.
pub(super) fn class_name(file: &[u8]) -> Option<&str> {
    let (constants, end) = constants(file)?;
    let class = constants.get(short(file, end + 2)?)?;
    let name = text(file, *constants.get(short(file, class + 1)?)?)?;
    // The name becomes a path.
    name.split('/').all(|part| !part.is_empty() && !part.contains('.')).then_some(name)
}

/// The path of the source of the class file at this path. A file in Scala can have several top-level classes.
pub(super) fn source_path(path: &str, file: &[u8]) -> String {
    let mut texts = constants(file).into_iter().flat_map(|(constants, _)| constants).filter_map(|at| text(file, at));
    match texts.find(|text| text.ends_with(".scala") && !text.contains(['/', ' '])) {
        Some(name) => Path::new(path).with_file_name(name).display().to_string(),
        None => format!("{}.java", top_level(path)),
    }
}

/// `a/B` for `a/B$C.class`.
pub(super) fn top_level(path: &str) -> &str {
    path.split(['$', '.']).next().unwrap_or(path)
}

/// Where each constant begins, by its number from 1, and where the last one ends (The Java Virtual Machine
/// Specification, 4.1 and 4.4).
fn constants(file: &[u8]) -> Option<(Vec<usize>, usize)> {
    let count = short(file, 8).filter(|_| file.starts_with(b"\xca\xfe\xba\xbe"))?;
    let (mut constants, mut at) = (vec![0], 10);
    while constants.len() < count {
        let (bytes, numbers) = match *file.get(at)? {
            TEXT => (3 + short(file, at + 1)?, 1),
            5 | 6 => (9, 2),
            7 | 8 | 16 | 19 | 20 => (3, 1),
            15 => (4, 1),
            _ => (5, 1),
        };
        constants.extend(std::iter::repeat_n(at, numbers));
        at += bytes;
    }
    Some((constants, at))
}

/// The constant that begins here, if it is a text.
fn text(file: &[u8], at: usize) -> Option<&str> {
    str::from_utf8(file.get(at + 3..at + 3 + short(file, at + 1)?)?).ok().filter(|_| file[at] == TEXT)
}

fn short(file: &[u8], at: usize) -> Option<usize> {
    Some(usize::from(u16::from_be_bytes(file.get(at..at + 2)?.try_into().ok()?)))
}

/// The tag of a constant in UTF-8.
const TEXT: u8 = 1;
