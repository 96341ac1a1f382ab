//! openraft's `RaftStateMachine` around the kit's machine. Only its snapshots are durable.

use std::io;

use futures_util::{Stream, TryStreamExt};
use kit::facts::{self, SnapshotEvent};
use kit::machine;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::{EntryPayload, RaftSnapshotBuilder};

use crate::store::{SavedSnapshot, SharedStore};
use crate::types::{LogId, Snapshot, SnapshotMeta, StoredMembership, Types, last_epoch};

pub struct StateMachine {
    store: SharedStore,
    /// The last applied entry and membership.
    applied: SnapshotMeta,
}

impl StateMachine {
    pub fn recover(store: SharedStore) -> Self {
        let snapshot = store.lock().snapshot.clone().inspect(|snapshot| machine::restore(snapshot.state));
        Self { store, applied: snapshot.map(|snapshot| snapshot.meta).unwrap_or_default() }
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = machine::Snapshot;
    type SnapshotBuilder = SnapshotBuilder;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        Ok((self.applied.last_log_id, self.applied.last_membership.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin,
    {
        self.store.delay().await;
        while let Some((entry, client)) = entries.try_next().await? {
            let value = match entry.payload {
                EntryPayload::Normal(value) => Some(value),
                EntryPayload::Blank => None,
                EntryPayload::Membership(membership) => {
                    self.applied.last_membership = StoredMembership::new(Some(entry.log_id), membership);
                    None
                }
            };
            machine::apply(entry.log_id.index, value);
            self.applied.last_log_id = Some(entry.log_id);
            if let Some(client) = client {
                client.send(());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder {
        let state = machine::snapshot(last_epoch(self.applied.last_log_id));
        SnapshotBuilder { store: self.store.clone(), snapshot: SavedSnapshot { meta: self.applied.clone(), state } }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, state: machine::Snapshot) -> io::Result<()> {
        self.store.delay().await;
        facts::snapshot(SnapshotEvent::Installing, state);
        save(&self.store, SavedSnapshot { meta: meta.clone(), state })?.await?;
        facts::snapshot(SnapshotEvent::Installed, state);
        machine::restore(state);
        self.applied = meta.clone();
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        Ok(self.store.lock().snapshot.clone().map(Snapshot::from))
    }
}

/// Saves a copy of the state, while the state machine goes on.
pub struct SnapshotBuilder {
    store: SharedStore,
    snapshot: SavedSnapshot,
}

impl RaftSnapshotBuilder<Types> for SnapshotBuilder {
    type SnapshotData = machine::Snapshot;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        self.store.delay().await;
        save(&self.store, self.snapshot.clone())?.await?;
        facts::snapshot(SnapshotEvent::Saved, self.snapshot.state);
        Ok(self.snapshot.clone().into())
    }
}

impl From<SavedSnapshot> for Snapshot {
    fn from(saved: SavedSnapshot) -> Self {
        Self { meta: saved.meta, snapshot: saved.state }
    }
}

fn save(store: &SharedStore, snapshot: SavedSnapshot) -> io::Result<impl Future<Output = io::Result<()>> + use<>> {
    let mut store = store.lock();
    store.save_snapshot(snapshot)?;
    Ok(store.snapshot_file.try_sync())
}
