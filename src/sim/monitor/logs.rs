//! Records the changes of each node's log and voters, for the pictures of a report.
//!
//! It compares the node with the last look at it, and runs only if the run is recorded.

use std::slice;

use crate::check::{BatchMark, Evidence, Ledger, MarkLog};
use crate::ids::Offset;
use crate::raft::VoterSet;
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::monitor::marks::StaleTail;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::trace::states::{Change, Configuration};

/// A node as the trace has it.
#[derive(Debug, Default)]
pub(crate) struct RecordedLog {
    batches: MarkLog,
    /// The first entry that another core has replaced since. It may have kept those behind it.
    replaced: Option<Offset>,
    durable: Offset,
    committed: Option<Offset>,
    snapshot: Offset,
    start: Offset,
    voters: (Configuration, Configuration),
    tail: Option<StaleTail>,
    /// Whether the trace says that the node has kept that tail.
    has_kept_tail: bool,
}

impl Monitor {
    /// Records the changes of all nodes.
    #[inline]
    pub(crate) fn record_logs(&mut self, cluster: &ClusterView<'_>) {
        if self.recorder.is_on() {
            cluster.roster.nodes().for_each(|host| self.record_changes(cluster, host));
        }
    }

    /// Records the changes of one node, as effects of the last event.
    #[inline]
    pub(crate) fn record_log(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        if self.recorder.is_on() {
            self.record_changes(cluster, host);
        }
    }

    #[cold]
    fn record_changes(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let joint = cluster.hosts[host].foreign().map(|node| configuration(&node.voters.members));
        let joint = joint.filter(|told| told.outgoing.is_some());
        let (state, ledger) = (&cluster.hosts[host], self.run_judge.ledger());
        let (recorded, mut changes) = (&mut self.logs[host.index()], Vec::new());
        if cluster.cores.evidence.has(Evidence::LOG) {
            recorded.follow_batches(state.marks.view().log, ledger, &mut changes);
            recorded.follow_ends(state, &mut changes);
            changes.extend(recorded.follow_tail(state));
        }
        if let Some(view) = state.view() {
            let counted = joint.unwrap_or_else(|| configuration(slice::from_ref(view.voters)));
            let is_new = cluster.membership.changes_members() && view.voters.is_empty() && view.log_end == Offset::ZERO;
            let mirror = ledger.node(host.index()).filter(|mirror| !is_new && !mirror.voters().is_empty());
            let voters = (counted, mirror.map_or(counted, |mirror| configuration(mirror.majorities())));
            if std::mem::replace(&mut recorded.voters, voters) != voters {
                changes.push(Change::Voters { counted, by_log: voters.1 });
            }
        }
        changes.into_iter().for_each(|what| self.recorder.change(host.0, what));
    }
}

impl RecordedLog {
    /// Another core has replaced its entries from this offset on.
    pub fn on_replaced(&mut self, first: Offset) {
        self.replaced = Some(self.replaced.map_or(first, |earlier| earlier.min(first)));
    }

    /// Another core has stored a snapshot that conflicts with its log, and must drop these entries.
    pub fn on_conflict(&mut self, tail: StaleTail) {
        self.tail = Some(tail);
    }

    /// A core need not report that it drops a stale tail, so only the end of the log in its view may show that it has not.
    fn follow_tail(&mut self, host: &Host) -> Option<Change> {
        let (StaleTail { first, end }, view) = (self.tail?, host.view()?);
        if view.log_end <= first.base || host.marks.view().log.at(first.base).is_some_and(|mark| mark != first) {
            self.tail = None;
            return std::mem::take(&mut self.has_kept_tail).then_some(Change::TailDropped);
        }
        let is_kept = view.high_watermark >= Some(first.base) && view.log_end == end;
        (is_kept && !std::mem::replace(&mut self.has_kept_tail, true))
            .then_some(Change::TailKept { first: first.base, end })
    }

    fn follow_batches(&mut self, log: &MarkLog, ledger: &Ledger, changes: &mut Vec<Change>) {
        let mut kept = self.batches.len().min(log.len());
        if let Some(first) = self.replaced.take() {
            kept = kept.min(self.batches.partition_point(|mark| mark.base < first));
        }
        while kept > 0 && self.batches[kept - 1] != log[kept - 1] {
            kept -= 1;
        }
        if let Some(removed) = self.batches.get(kept) {
            changes.push(Change::Truncated { end: removed.base });
            self.batches.truncate(kept);
        }
        for &mark @ BatchMark { base, end, epoch, .. } in log.iter_from(kept) {
            match changes.last_mut() {
                Some(Change::Appended { epoch: before, end: last, .. }) if (*before, *last) == (epoch, base) => {
                    *last = end
                }
                _ => changes.push(Change::Appended { epoch, first: base, end }),
            }
            let record = ledger.voter_records().iter().find(|record| record.batch == mark);
            changes.extend(
                record.map(|it| Change::VoterRecord { offset: it.offset, voters: configuration(it.majorities()) }),
            );
            self.batches.push(mark);
        }
        self.batches.share(ledger.committed());
    }

    fn follow_ends(&mut self, host: &Host, changes: &mut Vec<Change>) {
        let durable = host.marks.view().durable_end();
        if std::mem::replace(&mut self.durable, durable) != durable {
            changes.push(Change::Durable { end: durable });
        }
        let committed = host.view().and_then(|view| view.high_watermark);
        if std::mem::replace(&mut self.committed, committed) != committed {
            changes.push(Change::Committed { end: committed });
        }
        let snapshot = host.marks.shown.as_ref().map_or_else(|| host.marks.covered(), |shown| shown.covered(None));
        if std::mem::replace(&mut self.snapshot, snapshot) != snapshot {
            changes.push(Change::Snapshot { end: snapshot });
        }
        let start = host.disk.log_start();
        if std::mem::replace(&mut self.start, start) != start {
            changes.push(Change::Cleaned { start });
        }
    }
}

/// From the sets of which a decision needs a majority, the new one first.
fn configuration(sets: &[VoterSet]) -> Configuration {
    let mut sets = sets.iter().map(|set| set.keys().map(|key| key.id.0).collect());
    Configuration { voters: sets.next().unwrap_or_default(), outgoing: sets.next() }
}
