//! A file of typed records that only grows. After any stop it has a prefix of its records, with all synced ones.

use std::io;
use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Start;
use crate::bytes::{decode, encode};
use crate::facts::{self, Stored};
use crate::files::{self, Target};

pub struct Journal<R> {
    file: &'static str,
    length: usize,
    records: PhantomData<fn(R)>,
}

impl<R: Serialize + DeserializeOwned> Journal<R> {
    /// The records before the first damaged one.
    pub fn read(start: &Start, file: &str) -> Vec<R> {
        intact_bodies(start, file).map(decode).collect()
    }

    /// Creates the file or cuts off its damaged end, and syncs it. Call it after [`facts::recovered`].
    pub fn open(start: &Start, file: &'static str) -> Self {
        let length = intact_bodies(start, file).map(|body| HEADER_BYTES + body.len()).sum();
        match start.files.get(file) {
            None => files::write(file, 0, &[]),
            Some(found) if found.len() > length => files::truncate(file, length),
            Some(_) => {}
        }
        // A killed process leaves records that can be read, but would not survive a power loss.
        files::sync_blocking(Target::File(file));
        files::sync_blocking(Target::Names);
        Self { file, length, records: PhantomData }
    }

    /// Writes without a sync. `content` describes the record to the judge, and may be empty.
    pub fn append(&mut self, record: &R, content: &Stored) {
        self.try_append(record, content).expect("the node cannot go on without its disk");
    }

    /// Like [`Journal::append`], which panics at an error of [`files::try_write`].
    pub fn try_append(&mut self, record: &R, content: &Stored) -> io::Result<()> {
        // | length of the body: 4 | checksum: 4 | body |
        let body = encode(record);
        let length = u32::try_from(body.len()).expect("a record has less than 4 GiB");
        files::try_write(self.file, self.length, &[&length.to_le_bytes(), &checksum(&body), &body[..]].concat())?;
        facts::stored(self.file, content);
        self.length += HEADER_BYTES + body.len();
        Ok(())
    }

    /// See [`files::sync`].
    #[track_caller]
    pub fn sync(&self) -> impl Future<Output = ()> + Send + use<R> {
        files::sync(Target::File(self.file))
    }

    /// See [`files::try_sync`].
    #[track_caller]
    pub fn try_sync(&self) -> impl Future<Output = io::Result<()>> + Send + use<R> {
        files::try_sync(Target::File(self.file))
    }

    /// See [`files::sync_blocking`].
    pub fn sync_blocking(&self) {
        files::sync_blocking(Target::File(self.file));
    }
}

fn intact_bodies<'a>(start: &'a Start, file: &str) -> impl Iterator<Item = &'a [u8]> {
    let mut unread = start.files.get(file).map_or(&[][..], |bytes| bytes);
    std::iter::from_fn(move || {
        let (length, rest) = unread.split_first_chunk()?;
        let (expected, rest) = rest.split_first_chunk()?;
        let (body, rest) = rest.split_at_checked(u32::from_le_bytes(*length) as usize)?;
        unread = rest;
        (checksum(body) == *expected).then_some(body)
    })
}

/// Inverted, so that the zeros of a lost sector are no valid record.
fn checksum(body: &[u8]) -> [u8; 4] {
    (!crc32fast::hash(body)).to_le_bytes()
}

const HEADER_BYTES: usize = 8;
