//! The node's files, for a storage with a format of its own. They are read from [`Start::files`](crate::Start::files).
//!
//! A power loss can undo or tear each change that is not synced.
//! With [`Extensions::disk_errors`](crate::Extensions::disk_errors), [`try_write`] and [`try_sync`] can fail.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use rand::RngExt;
use tokio::sync::oneshot;

use crate::protocol::Output;
use crate::{context, tasks};

/// Creates the file if it is missing.
pub fn write(file: &str, at: usize, bytes: &[u8]) {
    context::emit(Output::Write { file, at, bytes: bytes.into() });
}

/// Like [`write()`], but the disk may be full or broken. A failed write changes no byte.
pub fn try_write(file: &str, at: usize, bytes: &[u8]) -> io::Result<()> {
    let failure = context::with(|context| {
        let faults = &mut context.write_faults;
        if std::mem::take(&mut faults.fails_next) {
            return Some(("io", io::ErrorKind::Other));
        }
        let is_full = faults.full_one_in > 0 && context.random.random_ratio(1, faults.full_one_in);
        is_full.then_some(("no_space", io::ErrorKind::StorageFull))
    });
    if let Some((error, kind)) = failure {
        context::emit(Output::WriteFailed { file, error });
        return Err(io::Error::new(kind, format!("a write of {file} has failed: {error}")));
    }
    write(file, at, bytes);
    Ok(())
}

pub fn truncate(file: &str, length: usize) {
    context::emit(Output::Truncate { file, length });
}

pub fn rename(file: &str, to: &str) {
    context::emit(Output::Rename { file, to });
}

pub fn remove(file: &str) {
    context::emit(Output::Remove { file });
}

/// The part of the disk that a sync makes durable.
#[derive(Clone, Copy)]
pub enum Target<'a> {
    File(&'a str),
    /// The names of created, renamed and removed files.
    Names,
}

/// Begins a sync of the changes so far, and returns a future for its end. The node goes on meanwhile.
#[track_caller]
pub fn sync(target: Target) -> impl Future<Output = ()> + Send + use<> {
    let synced = try_sync(target);
    async { synced.await.expect("the node cannot go on without its disk") }
}

/// Like [`sync`], which panics at an error. A failed sync loses writes, so all later ones of its target fail too.
#[track_caller]
pub fn try_sync(target: Target) -> impl Future<Output = io::Result<()>> + Send + use<> {
    let file = match target {
        Target::File(file) => Some(file),
        Target::Names => None,
    };
    let (sender, synced) = oneshot::channel();
    context::with(|context| {
        context.syncs.last += 1;
        context.syncs.open.insert(context.syncs.last, (file.map(str::to_owned), sender));
        context.emit(Output::BeginSync { id: context.syncs.last, file });
    });
    let scheduling_point = tasks::scheduling_point();
    async {
        let result = synced.await.expect("invariant: a node's context outlives its tasks");
        scheduling_point.await;
        result
    }
}

/// Stops the whole node: the call returns at once, but all later outputs wait until the disk is done.
pub fn sync_blocking(target: Target) {
    context::emit(match target {
        Target::File(file) => Output::Sync { file },
        Target::Names => Output::SyncNames,
    });
}

#[derive(Default)]
pub(crate) struct Syncs {
    last: u64,
    open: BTreeMap<u64, (SyncedFile, oneshot::Sender<io::Result<()>>)>,
    failed: BTreeSet<SyncedFile>,
}

/// `None` stands for the names.
type SyncedFile = Option<String>;

#[derive(Default)]
pub(crate) struct WriteFaults {
    /// 0 while the disk has space.
    pub full_one_in: u32,
    pub fails_next: bool,
}

pub(crate) fn on_synced(id: u64) {
    if let Some((file, sender)) = context::with(|context| context.syncs.open.remove(&id)) {
        let has_failed = context::with(|context| context.syncs.failed.contains(&file));
        let _ = sender.send(if has_failed { Err(io::Error::other("a sync has failed")) } else { Ok(()) });
    }
}

pub(crate) fn on_sync_failed(id: u64) {
    context::with(|context| context.syncs.failed.extend(context.syncs.open.get(&id).map(|(file, _)| file.clone())));
    on_synced(id);
}
