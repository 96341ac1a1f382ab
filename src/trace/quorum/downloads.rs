//! Follows the snapshots that nodes get from their leaders.
//!
//! A follower of Kafka's protocol says when it begins to fetch a snapshot. A core that follows the Raft paper only says that it
//! has installed one, so its download begins when the leader first sends that snapshot.

use std::collections::BTreeMap;

use crate::history::availability::catch_ups::{Download, DownloadEnding};
use crate::ids::Offset;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(crate) struct Downloads {
    /// By node.
    open: BTreeMap<u32, Download>,
    /// By receiver.
    sent: BTreeMap<u32, SentSnapshot>,
    /// In the order of their ends.
    pub(super) ended: Vec<Download>,
}

#[derive(Clone, Copy, Debug)]
struct SentSnapshot {
    end: Offset,
    source: u32,
    at: Instant,
}

impl Downloads {
    /// A node begins to fetch a snapshot, and so gives up an earlier one.
    pub fn on_begun(&mut self, now: Instant, node: u32, source: Option<u32>) {
        self.on_abandoned(now, node, None);
        self.open.insert(node, begun(now, node, source));
    }

    /// A leader sends a node the snapshot with this end.
    pub fn on_sent(&mut self, now: Instant, (source, node): (u32, u32), end: Offset) {
        if self.sent.get(&node).is_none_or(|earlier| (earlier.source, earlier.end) != (source, end)) {
            self.sent.insert(node, SentSnapshot { end, source, at: now });
        }
    }

    /// So many bytes have arrived in all.
    pub fn on_bytes(&mut self, node: u32, bytes: u64) {
        self.open.get_mut(&node).into_iter().for_each(|download| download.bytes = Some(bytes));
    }

    /// A node has installed the snapshot with this end. `bytes` is its size, if the core tells it.
    pub fn on_installed(&mut self, now: Instant, node: u32, end: Offset, bytes: Option<u64>) {
        let sent = self.sent.remove(&node).filter(|sent| sent.end == end);
        let unannounced = || begun(sent.map_or(now, |sent| sent.at), node, sent.map(|sent| sent.source));
        let download = self.open.remove(&node).unwrap_or_else(unannounced);
        let bytes = bytes.or(download.bytes);
        self.ended.push(Download { to: now, bytes, ending: DownloadEnding::Installed, ..download });
    }

    /// A node gives its download up, if it has one.
    pub fn on_abandoned(&mut self, now: Instant, node: u32, why: Option<String>) {
        let Some(download) = self.open.remove(&node) else { return };
        self.ended.push(Download { to: now, ending: DownloadEnding::Abandoned, why, ..download });
    }

    /// The node goes down, or the run ends.
    pub(super) fn interrupt(&mut self, now: Instant, node: u32) {
        self.ended.extend(self.open.remove(&node).map(|download| Download { to: now, ..download }));
    }

    /// A snapshot that was sent while the node was away may be lost.
    pub(super) fn on_return(&mut self, node: u32) {
        self.sent.remove(&node);
    }
}

fn begun(at: Instant, node: u32, source: Option<u32>) -> Download {
    Download { node, source, from: at, to: at, bytes: None, ending: DownloadEnding::Interrupted, why: None }
}
