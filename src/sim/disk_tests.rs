//! Tests of [`Disk`]: the durability of bytes and names, and the operations that need space.

use std::borrow::Cow;

use bytes::Bytes;

use crate::log::file::Directory;
use crate::log::{FileName, FileOp};
use crate::sim::disk::Disk;

const FILE: FileName = FileName::QuorumState;

fn write(disk: &mut Disk, at: u64, bytes: &'static [u8]) {
    disk.carry_out(&FileOp::Write { file: FILE, at, bytes: vec![Bytes::from_static(bytes)] });
}

#[test]
fn bytes_are_durable_after_file_and_directory_sync_only() {
    let mut disk = Disk::default();
    write(&mut disk, 0, b"abc");
    assert!(!disk.is_durable(FILE, 3));
    disk.carry_out(&FileOp::Sync { file: FILE });
    assert!(!disk.is_durable(FILE, 3), "the name is not on the platter");
    disk.carry_out(&FileOp::SyncDirectory(Directory::Partition));
    assert!(disk.is_durable(FILE, 3));
    write(&mut disk, 3, b"d");
    assert!(disk.is_durable(FILE, 3) && !disk.is_durable(FILE, 4));
}

#[test]
fn only_files_that_grow_need_space() {
    let mut disk = Disk::default();
    let write = |at, bytes: &'static [u8]| FileOp::Write { file: FILE, at, bytes: vec![Bytes::from_static(bytes)] };
    assert!(disk.needs_space(&write(0, b"")), "a new file needs its entry");
    disk.carry_out(&FileOp::Preallocate { file: FILE, length: 4 });
    assert_eq!([write(1, b"abc"), write(1, b"abcd")].map(|op| disk.needs_space(&op)), [false, true]);
    assert!(!disk.needs_space(&FileOp::Truncate { file: FILE, length: 2 }));
    assert!(!disk.needs_space(&FileOp::Sync { file: FILE }));
}

#[test]
fn overwriting_keeps_the_durable_bytes_apart() {
    let mut disk = Disk::default();
    write(&mut disk, 0, b"abc");
    disk.carry_out(&FileOp::Sync { file: FILE });
    disk.carry_out(&FileOp::Truncate { file: FILE, length: 1 });
    write(&mut disk, 1, b"xyz");
    assert_eq!((disk.files[0].cache.as_slice(), disk.files[0].durable()), (&b"axyz"[..], Cow::from(&b"abc"[..])));
}
