//! The node's files, for a storage with a format of its own. They are read from [`Start::files`](crate::Start::files).
//!
//! A power loss can undo or tear each change that is not synced.

use std::collections::BTreeMap;

use tokio::sync::oneshot;

use crate::protocol::Output;
use crate::{context, tasks};

/// Creates the file if it is missing.
pub fn write(file: &str, at: usize, bytes: &[u8]) {
    context::emit(Output::Write { file, at, bytes: bytes.into() });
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
    let file = match target {
        Target::File(file) => Some(file),
        Target::Names => None,
    };
    let (sender, synced) = oneshot::channel();
    context::with(|context| {
        context.syncs.last += 1;
        context.syncs.open.insert(context.syncs.last, sender);
        context.emit(Output::BeginSync { id: context.syncs.last, file });
    });
    let scheduling_point = tasks::scheduling_point();
    async {
        synced.await.expect("invariant: a node's context outlives its tasks");
        scheduling_point.await;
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
    open: BTreeMap<u64, oneshot::Sender<()>>,
}

pub(crate) fn on_synced(id: u64) {
    if let Some(sender) = context::with(|context| context.syncs.open.remove(&id)) {
        let _ = sender.send(());
    }
}
