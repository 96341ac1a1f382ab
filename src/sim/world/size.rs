//! Counts the objects of a world that must not accumulate. Only the logs on its disks, the history, and one mark for
//! each batch may grow during a run.
//!
//! Objects for messages, connections, reads, files and faults must be freed again, or long runs run out of memory. A
//! test compares the counts after an hour with those after a minute.

use crate::sim::world::World;

/// The number of objects at one time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WorldSize {
    /// Events in the queue.
    pub happenings: usize,
    /// Connections that can still have events.
    pub connections: usize,
    /// Requests between replicas that were delivered and not answered.
    pub requests: usize,
    /// Reads of disks that are under way.
    pub loads: usize,
    /// Files without a name.
    pub nameless_files: usize,
    /// Faults that are under way.
    pub faults: usize,
    /// Marks of batches that the judge keeps more than once.
    pub marks: usize,
    /// Entries that properties keep beyond those marks: operations under way, and values that were written or refused and must not
    /// appear later.
    pub entries: usize,
}

impl World<'_> {
    /// The counts at this moment.
    pub fn holdings(&self) -> WorldSize {
        let disks = self.cluster.hosts().iter().map(|host| &host.disk);
        WorldSize {
            happenings: self.cluster.queue().len(),
            connections: self.cluster.network().connections(),
            requests: self.cluster.monitor().waiting_requests(),
            loads: self.cluster.hosts().iter().map(|host| host.loads.count()).sum(),
            nameless_files: disks.map(|disk| disk.files.count().saturating_sub(disk.names.len())).sum(),
            faults: self.drivers.delayed_faults() + self.cluster.faults().cuts.under_way(),
            marks: self.cluster.hosts().iter().map(|host| host.marks.unshared()).sum::<usize>()
                + self.cluster.monitor().ledger().unshared(),
            entries: self.cluster.monitor().run_judge().judge().entries(),
        }
    }
}
