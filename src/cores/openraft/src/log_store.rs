//! openraft's `RaftLogStorage`. `append` returns before its sync, as the trait recommends; other changes wait for it.

use std::ops::RangeBounds;
use std::{io, iter};

use kit::{Start, facts, tasks};
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{LogIdOptionExt, LogState, RaftLogReader};
use tokio::sync::mpsc;

use crate::store::{Change, SharedStore};
use crate::types::{Entry, LogId, Types, Vote};

pub struct LogStore {
    store: SharedStore,
    unflushed: mpsc::UnboundedSender<IOFlushed<Types>>,
    saves_committed: bool,
}

impl LogStore {
    pub fn new(store: SharedStore, start: &Start) -> Self {
        let (unflushed, callbacks) = mpsc::unbounded_channel();
        tasks::spawn(flush(store.clone(), callbacks));
        Self { store, unflushed, saves_committed: start.is_on("save_committed") }
    }

    async fn change_durably(&self, change: Change) -> io::Result<()> {
        self.store.lock().change(change)?;
        let synced = self.store.lock().log_file.try_sync();
        synced.await
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = SharedStore;

    async fn get_log_reader(&mut self) -> SharedStore {
        self.store.clone()
    }

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let log = &self.store.lock().log;
        Ok(LogState { last_purged_log_id: log.purged, last_log_id: log.last() })
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        self.change_durably(Change::Vote(*vote)).await
    }

    async fn append<I: IntoIterator<Item = Entry>>(&mut self, entries: I, flushed: IOFlushed<Types>) -> io::Result<()> {
        let (mut store, entries) = (self.store.lock(), Vec::from_iter(entries));
        let first = store.log.last().next_index();
        store.change(Change::Append(entries))?;
        store.unsynced_appends.push_back(first);
        self.unflushed.send(flushed).map_err(|_| io::Error::other("the task that syncs the log has ended"))
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        self.change_durably(Change::Truncate { end: last.next_index() }).await
    }

    /// The entries are gone before the sync, and a follower that needs them gets a snapshot from then on.
    async fn purge(&mut self, last: LogId) -> io::Result<()> {
        self.store.lock().change(Change::Purge { last })?;
        facts::cleaned(last.index + 1);
        let synced = self.store.lock().log_file.try_sync();
        synced.await
    }

    /// Saving is optional, and the record becomes durable with the next sync.
    async fn save_committed(&mut self, last: Option<LogId>) -> io::Result<()> {
        self.store.lock().on_commit(last);
        if self.saves_committed {
            self.store.lock().change(Change::Commit { last })?;
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        Ok(self.store.lock().log.committed)
    }
}

impl RaftLogReader<Types> for SharedStore {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> io::Result<Vec<Entry>> {
        // A read from a real disk lets other tasks run.
        tasks::scheduling_point().await;
        self.delay().await;
        Ok(self.lock().log.entries.range(range).map(|(_, entry)| entry.clone()).collect())
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry>> {
        let entries_max = self.lock().read_entries_max;
        self.try_get_log_entries(start..end.min(start.saturating_add(entries_max))).await
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(self.lock().log.vote)
    }
}

/// One sync serves all appends that came during the sync before. openraft allows their callbacks in any order.
async fn flush(store: SharedStore, mut callbacks: mpsc::UnboundedReceiver<IOFlushed<Types>>) {
    while let Some(first) = callbacks.recv().await {
        let batch = Vec::from_iter(iter::successors(Some(first), |_| callbacks.try_recv().ok()));
        let synced = store.lock().log_file.try_sync();
        let result = synced.await.map_err(|error| error.to_string());
        store.lock().unsynced_appends.drain(..batch.len());
        for callback in batch {
            let (store, result) = (store.clone(), result.clone().map_err(io::Error::other));
            if store.lock().delay_max.is_none() {
                callback.io_completed(result);
                continue;
            }
            tasks::spawn(async move {
                store.delay().await;
                callback.io_completed(result);
            });
        }
    }
}
