//! Audits: at random times the recovery code reads a copy of a disk as a power loss would leave it, and the judge
//! checks the result.
//!
//! An audit continues where the last one of that disk ended. It leaves out the segments that an earlier audit has read,
//! as long as nothing has truncated or damaged them since ([`Marks::on_audited`]). The copy then looks like the
//! directory of a node whose log begins at a snapshot, which recovery supports. So an audit costs as much as the newest
//! segments, however long the log is.
//!
//! A log that is cleaned is short, so its audit reads all files, and recovers with the snapshots.
//!
//! [`Marks::on_audited`]: crate::sim::monitor::marks::Marks::on_audited

use std::iter;
use std::panic::{AssertUnwindSafe, catch_unwind};

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::checkpoint::{read_epochs, write_epochs};
use crate::log::recovery::{Demand, RecoveryOptions};
use crate::log::{
    Cleanup, Discarded, EpochIndex, EpochStart, FileName, FileOp, FileRange, Recovered, Recovery, SnapshotSettings,
};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::hosts::config::crash_model;
use crate::sim::image::{CrashModel, SyncedFiles, copy_after_loss};
use crate::sim::monitor::{ClusterView, Monitor};
use crate::sim::panics::panic_message;

impl Monitor {
    /// Once in so many calls, recovers a copy of a node's disk. The error says why the node could not start from it.
    pub(crate) fn maybe_recover_copy(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        once_in: u64,
    ) -> Option<Result<(Recovered, Vec<Discarded>), String>> {
        if !self.audits.chance(1, once_in) {
            return None;
        }
        let state = &cluster.hosts[host];
        let settings = Some(*cluster.snapshots).filter(|settings| settings.cleanup == Cleanup::Delete);
        let from = if settings.is_some() { Offset::ZERO } else { state.marks.audit_from() };
        let image = Image::new(&state.disk, from, crash_model(cluster.plan), &mut self.audits);
        image.content(FileName::MetaProperties)?;
        Some(recover_copy(&image, state.recovery_options(cluster.plan), settings))
    }
}

/// The number of operations like this one between two audits, if any follows it. Real power losses seldom fall between two file
/// operations of a running node: after a removal by cleaning, and in a dense run, whose logs are short, after any change of names.
pub(crate) fn audited_once_in(plan: &Plan, host: &Host, op: &FileOp) -> Option<u64> {
    let is_dense = plan.dense.every.is_some();
    match op {
        _ if host.node().is_none() => None,
        FileOp::Remove { file: FileName::Segment(_) } if is_dense => Some(1),
        FileOp::Remove { .. } | FileOp::Rename { .. } if is_dense => Some(NAMES_BETWEEN_AUDITS),
        FileOp::Remove { file: FileName::Segment(_) }
            if plan.snapshots.cleans && host.marks.covered() > Offset::ZERO =>
        {
            Some(REMOVALS_BETWEEN_AUDITS)
        }
        _ => None,
    }
}

/// A disk after a power loss, as recovery reads it. Only the files that the loss may change are copies.
struct Image<'a> {
    disk: &'a Disk,
    copy: Disk,
    /// The epoch checkpoint of a log that does not begin at 0.
    epochs: Option<String>,
}

impl<'a> Image<'a> {
    /// The image without the segments below `from`.
    fn new(disk: &'a Disk, from: Offset, crash_model: CrashModel, stream: &mut Stream) -> Image<'a> {
        let synced_files = if disk.is_ordered() { SyncedFiles::Copied } else { SyncedFiles::Empty };
        let copy = copy_after_loss(disk, from, synced_files, crash_model, stream);
        let mut image = Image { disk, copy, epochs: None };
        if from > Offset::ZERO {
            image.epochs = image.content(FileName::LeaderEpochCheckpoint).and_then(|text| trimmed_epochs(text, from));
        }
        image
    }

    fn content(&self, file: FileName) -> Option<&[u8]> {
        let &number = self.copy.names.get(&file)?;
        let original = &self.disk.files[number];
        Some(match &self.epochs {
            Some(epochs) if file == FileName::LeaderEpochCheckpoint => epochs.as_bytes(),
            _ if self.disk.is_ordered() || original.is_dirty() => &self.copy.files[number].cache,
            _ => &original.cache,
        })
    }

    fn listing(&self) -> Vec<(FileName, u64)> {
        self.copy.names.keys().map(|&file| (file, self.content(file).unwrap_or_default().len() as u64)).collect()
    }

    fn read(&self, range: FileRange) -> Bytes {
        let rest = self.content(range.file).and_then(|bytes| bytes.get(range.at as usize..)).unwrap_or_default();
        Bytes::copy_from_slice(&rest[..rest.len().min(range.length as usize)])
    }
}

/// An epoch checkpoint that begins where the log does, as it is after a snapshot; `None` if it cannot be read.
fn trimmed_epochs(text: &[u8], from: Offset) -> Option<String> {
    let epochs = read_epochs(text).ok()?;
    let later = epochs.entries().iter().copied().filter(|entry| entry.start > from);
    let kept = iter::once(EpochStart { epoch: epochs.epoch_at(from)?, start: from }).chain(later).collect();
    Some(write_epochs(
        &EpochIndex::from_entries(kept).expect("invariant: the end of an index ascends as the index does"),
    ))
}

/// The real recovery, run to its end over a copy of a disk.
fn recover_copy(
    image: &Image<'_>,
    options: RecoveryOptions,
    snapshots: Option<SnapshotSettings>,
) -> Result<(Recovered, Vec<Discarded>), String> {
    let recovered = catch_unwind(AssertUnwindSafe(|| {
        let mut recovery = match snapshots {
            Some(settings) => Recovery::new(&image.listing(), options, settings),
            None => Recovery::ignoring_snapshots(&image.listing(), options),
        };
        loop {
            match recovery.demand() {
                Ok(Demand::Read(range)) => recovery.supply(image.read(range)),
                // Recovery reads nothing after its first repair.
                Ok(Demand::File(_)) => {}
                Ok(Demand::Finished) => {
                    let discarded = recovery.discarded().to_vec();
                    return Ok((recovery.finish().0, discarded));
                }
                Err(error) => return Err(format!("after a power loss the node would refuse to start: {error}")),
            }
        }
    }));
    recovered.unwrap_or_else(|panic| Err(panic_message(&*panic)))
}

/// The mean number of rises of a high watermark between two audits. Each audit reads the newest segments, so they must
/// be rare.
pub(crate) const COMMITS_BETWEEN_AUDITS: u64 = 100;

/// The mean number of truncations between two audits. The traces of a truncation on disk are soon covered by newer records.
pub(crate) const TRUNCATIONS_BETWEEN_AUDITS: u64 = 4;

const REMOVALS_BETWEEN_AUDITS: u64 = 8;
const NAMES_BETWEEN_AUDITS: u64 = 24;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::sim::world::World;
    use crate::time::Instant;
    use crate::trace::recorder::Trace;

    /// However long the log gets, an audit reads its newest segments only, and finds in them what a whole one does.
    #[test]
    fn an_audit_goes_on_where_the_last_one_ended() {
        let text = r#"{
            "about": "A log of many segments.", "version": 1, "voters": 3, "duration": "60s",
            "settings": { "segment_bytes": 4096 },
            "workload": [{ "clients": 2, "kind": "append", "rate": "12/s" }],
            "faults": { "torn": "strong", "lost_sectors": "strong" }
        }"#;
        let plan = Scenario::parse("audits.json", text, &[]).expect("a scenario").plan(1, "audits");
        let mut world = World::of(&plan, Trace::Digest, crate::sim::adapter_protocol::ForeignNodes::none());
        world.begin();
        while world.step(Some(Instant(60_000_000_000))) {}
        let mut draws = world.cluster.decider().stream("audit");
        for host in world.cluster.hosts().iter() {
            let from = host.marks.audit_from();
            let mut recover = |from: Offset| {
                let image = Image::new(&host.disk, from, CrashModel::default(), &mut draws);
                recover_copy(&image, host.recovery_options(&plan), None).expect("the directory is sound").0
            };
            let (whole, newest) = (recover(Offset::ZERO), recover(from));
            assert!(newest.tail.len() * 4 < whole.tail.len(), "{} of {}", newest.tail.len(), whole.tail.len());
            assert_eq!((newest.start, newest.end, newest.flushed), (from, whole.end, whole.flushed.max(from)));
            assert_eq!((newest.cuts, newest.recovering), (whole.cuts, whole.recovering));
            assert!(whole.tail.ends_with(&newest.tail));
        }
    }
}
