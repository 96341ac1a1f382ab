//! The rate at which the disk syncs large appends, with one writer for each node and without a network.
#![expect(clippy::disallowed_types, reason = "real time is measured")]

use std::path::Path;
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use crate::real_quorum::bench::appender::{Appender, Writes};
use crate::report::bench::tables::APPEND_BYTES;
use crate::server::signals::Interrupt;

/// Each way to write that works in this directory, with the rate of each writer in units of 2²⁰ bytes a second.
pub(super) fn rates(directory: &Path, writers: u16, time: Duration, interrupt: &Interrupt) -> Vec<(Writes, f64)> {
    let files = Vec::from_iter((0..writers).map(|writer| directory.join(format!("disk-{writer}.tmp"))));
    let rate = |writes| {
        let total: io::Result<f64> = thread::scope(|scope| {
            let threads =
                Vec::from_iter(files.iter().map(|file| scope.spawn(move || write(file, writes, time, interrupt))));
            threads.into_iter().map(|thread| thread.join().expect("a writer must not panic")).sum()
        });
        files.iter().for_each(|file| drop(fs::remove_file(file)));
        Some((writes, total.ok()? / f64::from(writers)))
    };
    Writes::ALL.into_iter().filter_map(rate).collect()
}

fn write(path: &Path, writes: Writes, time: Duration, interrupt: &Interrupt) -> io::Result<f64> {
    let (mut file, bytes, began) = (Appender::create(path, writes)?, vec![7; APPEND_BYTES], Instant::now());
    while began.elapsed() < time {
        interrupt.check()?;
        file.append(&bytes)?;
    }
    Ok(file.end as f64 / f64::from(1 << 20) / began.elapsed().as_secs_f64())
}
