//! A `MemLogStore` that can be slow. A power loss takes only entries whose callback was never called.

use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use openraft::LogState;
use openraft::alias::{EntryOf, LogIdOf, VoteOf};
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft_memstore::{MemLogStore, TypeConfig};

#[derive(Clone)]
pub struct Disk {
    log: Arc<MemLogStore>,
    /// `None` while flushes end at once.
    unflushed: Arc<Mutex<Option<Vec<Append>>>>,
    vote_delay: Arc<Mutex<Duration>>,
}

struct Append {
    after: Option<LogIdOf<TypeConfig>>,
    _callback: IOFlushed<TypeConfig>,
}

impl Disk {
    pub fn new(log: Arc<MemLogStore>) -> Self {
        Self { log, unflushed: Arc::default(), vote_delay: Arc::default() }
    }

    pub fn delay_votes(&self, delay: Duration) {
        *self.vote_delay.lock().unwrap() = delay;
    }

    pub fn stop_flushing(&self) {
        *self.unflushed.lock().unwrap() = Some(Vec::new());
    }

    pub async fn lose_power(&mut self) -> io::Result<()> {
        let unflushed = self.unflushed.lock().unwrap().take().unwrap_or_default();
        match unflushed.first() {
            Some(first) => self.log.truncate_after(first.after).await,
            None => Ok(()),
        }
    }
}

impl RaftLogStorage<TypeConfig> for Disk {
    type LogReader = Arc<MemLogStore>;

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<TypeConfig>) -> io::Result<()>
    where
        I: IntoIterator<Item = EntryOf<TypeConfig>, IntoIter: Send> + Send,
    {
        let after = self.log.get_log_state().await?.last_log_id;
        self.log.append(entries, IOFlushed::noop()).await?;
        match &mut *self.unflushed.lock().unwrap() {
            Some(unflushed) => unflushed.push(Append { after, _callback: callback }),
            None => callback.io_completed(Ok(())),
        }
        Ok(())
    }

    async fn get_log_state(&mut self) -> io::Result<LogState<TypeConfig>> {
        self.log.get_log_state().await
    }

    async fn get_log_reader(&mut self) -> Self::LogReader {
        self.log.clone()
    }

    async fn save_vote(&mut self, vote: &VoteOf<TypeConfig>) -> io::Result<()> {
        let delay = *self.vote_delay.lock().unwrap();
        tokio::time::sleep(delay).await;
        self.log.save_vote(vote).await
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<TypeConfig>>) -> io::Result<()> {
        self.log.truncate_after(last).await
    }

    async fn purge(&mut self, last: LogIdOf<TypeConfig>) -> io::Result<()> {
        self.log.purge(last).await
    }
}
