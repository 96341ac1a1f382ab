//! The disk of a real node: operations in their order (R1), flushed on the node's own thread or on the one disk thread.
//!
//! A lone operation is carried out inline: on few cores a hop between threads costs as much as half a flush, and the
//! frames of the step have left already. When a second operation waits, all waiting operations go to the disk thread as
//! one job, so that sockets are served while it syncs; operations that arrive meanwhile form the next job (group commit
//! without a linger timer). A leader with followers hands over a lone operation, too: if it answered no fetch during a slow
//! sync, it would lose its leadership. Besides, two followers often sync sooner, and then it need not wait for its own disk to
//! answer a client.
//!
//! The [`DataDirectory`] moves with the job: only its owner can write, so there is no lock and no way to overtake. Only
//! the raises of the recovery point have a thread of their own (`background`).
//!
//! **Invariants**
//! - operations complete in the order they were pushed;
//! - after the first error nothing more is carried out (R9).

use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, TryRecvError, channel};
use std::thread::JoinHandle;
use std::{io, thread};

use bytes::Bytes;
use mio::Waker;

use crate::log::{DiskSeq, FileOp, FileQueue, QueuedOp};
use crate::node::metrics::Histogram;
use crate::server::data::background::Background;
use crate::server::data::files::{DataDirectory, FileError};

/// A node's disk. Operations are pushed, then [`Disk::work`] is called once the frames of the turn have left.
#[derive(Debug)]
pub struct Disk {
    queue: FileQueue,
    /// Disk operations in `queue`, each of which is one or more file operations.
    waiting: usize,
    /// `None` while the disk thread has it.
    directory: Option<DataDirectory>,
    /// `None` only while the value is dropped.
    jobs: Option<Sender<Job>>,
    reports: Receiver<Report>,
    background: Arc<Background>,
    threads: Vec<JoinHandle<()>>,
    syncs: Histogram,
}

/// Work for the disk thread.
#[derive(Debug)]
struct Job {
    directory: DataDirectory,
    operations: Vec<QueuedOp>,
}

/// A message from the disk thread.
#[derive(Debug)]
enum Report {
    /// This operation and all before it are durable.
    Done(DiskSeq),
    /// The job is over and the directory is free again. Its last completion comes with it, so the node wakes only once.
    Over(DataDirectory, Option<DiskSeq>),
    /// An operation failed; the thread has stopped.
    Failed(FileError),
}

impl Disk {
    /// Takes over a recovered directory. `waker` interrupts the node's poll when the disk thread has something to say.
    pub fn start(directory: DataDirectory, waker: Arc<Waker>) -> io::Result<Disk> {
        let (jobs, jobs_to_do) = channel();
        let (reports_from, reports) = channel();
        let (background, twin) = (Arc::new(Background::default()), directory.twin());
        let named = |name: &str| thread::Builder::new().name(name.into());
        let (shared, own_waker) = (Arc::clone(&background), Arc::clone(&waker));
        let disk = named("kraftbed-disk").spawn(move || serve_jobs(&jobs_to_do, &shared, &reports_from, &own_waker))?;
        let shared = Arc::clone(&background);
        let raises = named("kraftbed-point").spawn(move || shared.serve(twin, &waker))?;
        Ok(Disk {
            queue: FileQueue::default(),
            waiting: 0,
            directory: Some(directory),
            jobs: Some(jobs),
            reports,
            background,
            threads: vec![disk, raises],
            syncs: Histogram::default(),
        })
    }

    /// Puts an operation behind all others.
    pub fn push(&mut self, operation: QueuedOp) {
        self.waiting += usize::from(operation.completes.is_some());
        self.queue.push(operation);
    }

    /// Raises the recovery point, beside the other operations.
    pub(crate) fn raise_recovery_point(&self, operations: Vec<FileOp>) {
        self.background.push(operations);
    }

    /// Whether [`Disk::work`] would do something at this moment.
    pub fn has_work(&self) -> bool {
        self.directory.is_some() && !self.queue.is_empty()
    }

    /// Carries out what waits, or hands it to the disk thread; completions go to `done` in order.
    pub fn work(&mut self, done: &mut Vec<DiskSeq>) -> Result<(), FileError> {
        if self.waiting > 1 {
            self.hand_over();
            return Ok(());
        }
        let Some(mut directory) = self.take_directory() else { return Ok(()) };
        while let Some(operation) = self.queue.next() {
            self.background.await_turn(&operation.op)?;
            directory.perform(&operation.op)?;
            done.extend(operation.completes);
        }
        self.take_back(directory);
        Ok(())
    }

    /// Hands what waits to the disk thread, also a lone operation.
    pub fn hand_over(&mut self) {
        let Some(directory) = self.take_directory() else { return };
        let operations = std::iter::from_fn(|| self.queue.next()).fold(Vec::new(), join);
        let jobs = self.jobs.as_ref().expect("invariant: the disk thread lives as long as the disk");
        jobs.send(Job { directory, operations }).expect("the disk thread must not end before the disk");
    }

    /// The directory, if something waits and the disk thread does not have it.
    fn take_directory(&mut self) -> Option<DataDirectory> {
        let directory = self.directory.take_if(|_| !self.queue.is_empty())?;
        self.waiting = 0;
        Some(directory)
    }

    /// Takes what the disk thread has finished; completions go to `done` in order.
    pub fn collect(&mut self, done: &mut Vec<DiskSeq>) -> Result<(), FileError> {
        self.background.check()?;
        loop {
            match self.reports.try_recv() {
                Ok(Report::Done(seq)) => done.push(seq),
                Ok(Report::Over(directory, last)) => {
                    done.extend(last);
                    self.take_back(directory);
                }
                Ok(Report::Failed(error)) => return Err(error),
                Err(TryRecvError::Empty) => return Ok(()),
                Err(TryRecvError::Disconnected) => panic!("the disk thread must not end before the disk"),
            }
        }
    }

    fn take_back(&mut self, mut directory: DataDirectory) {
        directory.take_sync_times().for_each(|time| self.syncs.add(time));
        self.directory = Some(directory);
    }

    /// How long syncs took.
    pub fn syncs(&self) -> &Histogram {
        &self.syncs
    }
}

impl Drop for Disk {
    /// Waits for the threads, so that the directory is unlocked and quiet afterwards.
    fn drop(&mut self) {
        self.jobs = None;
        // The disk thread may wait for a raise, so it ends first. A panic of a thread has been reported where it was noticed.
        for thread in self.threads.drain(..) {
            let _ = thread.join();
            self.background.close();
        }
    }
}

/// Adds an operation to a job. A write that continues the one before becomes a part of it, so that a group commit is one write.
fn join(mut job: Vec<QueuedOp>, next: QueuedOp) -> Vec<QueuedOp> {
    let size = |parts: &[Bytes]| parts.iter().map(|part| part.len() as u64).sum::<u64>();
    if let Some(QueuedOp { op: FileOp::Write { file, at, bytes }, completes: None }) = job.last_mut()
        && let QueuedOp { op: FileOp::Write { file: next_file, at: next_at, bytes: next_bytes }, completes: None } = &next
        && let end = *at + size(bytes)
        && let Some(last) = bytes.last_mut()
        && file == next_file
        // An append begins on the end mark of the one before, and covers it.
        && let Some(covered) = end.checked_sub(*next_at).filter(|&covered| covered <= size(next_bytes))
        && let Some(kept) = last.len().checked_sub(covered as usize)
    {
        last.truncate(kept);
        bytes.extend_from_slice(next_bytes);
    } else {
        job.push(next);
    }
    job
}

fn serve_jobs(jobs: &Receiver<Job>, background: &Background, reports: &Sender<Report>, waker: &Waker) {
    // The receiver is gone once the node is gone, so a failed send is ignored.
    let tell = |report| {
        let _ = reports.send(report);
        let _ = waker.wake();
    };
    for Job { mut directory, operations } in jobs {
        let mut done = None;
        for operation in operations {
            if let Some(seq) = done.take() {
                tell(Report::Done(seq));
            }
            if let Err(error) = background.await_turn(&operation.op).and_then(|()| directory.perform(&operation.op)) {
                return tell(Report::Failed(error));
            }
            done = operation.completes;
        }
        tell(Report::Over(directory, done));
    }
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a real directory is looked at")]
mod tests {
    use std::fs;
    use std::time::Duration;

    use bytes::Bytes;
    use mio::{Events, Poll, Token};
    use tempfile::TempDir;

    use super::*;
    use crate::ids::{DirectoryId, Offset, ReplicaId};
    use crate::log::FileRange;
    use crate::log::recovery::RecoveryOptions;
    use crate::log::{CLUSTER_METADATA_ID, Demand, FileName, Layout, MetaProperties, Recovery};
    use crate::prng::Prng;
    use crate::server::data::files::read_range;

    const SEGMENT: FileName = FileName::Segment(Offset::ZERO);

    fn write(at: u64, parts: &[&'static [u8]]) -> QueuedOp {
        let bytes = parts.iter().map(|part| Bytes::from_static(part)).collect();
        QueuedOp { op: FileOp::Write { file: SEGMENT, at, bytes }, completes: None }
    }

    fn sync(completes: u64) -> QueuedOp {
        QueuedOp { op: FileOp::Sync { file: SEGMENT }, completes: Some(DiskSeq(completes)) }
    }

    fn disk(scratch: &TempDir) -> (Disk, Poll) {
        let poll = Poll::new().unwrap();
        let waker = Arc::new(Waker::new(poll.registry(), Token(0)).unwrap());
        (Disk::start(DataDirectory::open(scratch.path()).unwrap(), waker).unwrap(), poll)
    }

    fn content(scratch: &TempDir) -> Option<Bytes> {
        read_range(scratch.path(), FileRange { file: SEGMENT, at: 0, length: 1 << 40 }).unwrap()
    }

    #[test]
    fn a_lone_operation_is_durable_when_work_returns() {
        let scratch = TempDir::new().unwrap();
        let (mut disk, _poll) = disk(&scratch);
        assert_eq!(content(&scratch), None);
        let mut done = Vec::new();
        for operation in [write(0, &[b"one", b"", b"two"]), sync(1)] {
            disk.push(operation);
        }
        disk.work(&mut done).unwrap();
        assert_eq!((done, disk.has_work()), (vec![DiskSeq(1)], false));
        assert_eq!(content(&scratch).as_deref(), Some(&b"onetwo"[..]));
    }

    #[test]
    fn two_operations_go_to_the_disk_thread_and_come_back_in_order() {
        let scratch = TempDir::new().unwrap();
        let (mut disk, mut poll) = disk(&scratch);
        for operation in [write(0, &[b"one"]), sync(1), write(3, &[b"two"]), sync(2)] {
            disk.push(operation);
        }
        let mut done = Vec::new();
        disk.work(&mut done).unwrap();
        assert!(!disk.has_work(), "nothing can be done while the thread has the directory");
        disk.push(write(6, &[b"three"]));
        disk.push(sync(3));
        await_thread(&mut disk, &mut poll, &mut done);
        assert_eq!(done.last(), Some(&DiskSeq(2)), "what came later was not part of the job");
        disk.work(&mut done).unwrap();
        assert_eq!((done.last(), done.is_sorted()), (Some(&DiskSeq(3)), true));
        assert_eq!(content(&scratch).as_deref(), Some(&b"onetwothree"[..]));
    }

    fn await_thread(disk: &mut Disk, poll: &mut Poll, done: &mut Vec<DiskSeq>) {
        let mut events = Events::with_capacity(8);
        while disk.directory.is_none() {
            poll.poll(&mut events, Some(Duration::from_secs(5))).unwrap();
            assert!(!events.is_empty(), "the disk thread wakes the node");
            disk.collect(done).unwrap();
        }
    }

    #[test]
    fn a_lone_operation_can_be_handed_over() {
        let scratch = TempDir::new().unwrap();
        let (mut disk, mut poll) = disk(&scratch);
        let mut done = Vec::new();
        disk.hand_over();
        assert!(disk.directory.is_some(), "without an operation, the thread gets nothing");
        [write(0, &[b"one"]), sync(1)].into_iter().for_each(|operation| disk.push(operation));
        disk.hand_over();
        assert!(disk.directory.is_none());
        await_thread(&mut disk, &mut poll, &mut done);
        assert_eq!((done, content(&scratch).as_deref()), (vec![DiskSeq(1)], Some(&b"one"[..])));
    }

    #[test]
    fn joined_writes_leave_the_bytes_of_the_single_ones() {
        let content = |operations: &[QueuedOp]| {
            let mut file = [0; 64];
            for operation in operations {
                let FileOp::Write { at, bytes, .. } = &operation.op else { continue };
                let bytes = bytes.concat();
                file[*at as usize..][..bytes.len()].copy_from_slice(&bytes);
            }
            file
        };
        let prng = &mut Prng::new(1, 0);
        for _ in 0..2000 {
            let parts: [&[&[u8]]; 4] = [&[b"a"], &[b"bcd", b"ef"], &[b"ghijk"], &[b"l", b"mnop"]];
            let single = Vec::from_iter((0..4).map(|_| write(prng.below(12), parts[prng.below(4) as usize])));
            assert_eq!(content(&single.iter().cloned().fold(Vec::new(), join)), content(&single), "{single:?}");
        }
        let appends = [write(0, &[b"one", b"MARK"]), write(3, &[b"two", b"MARK"]), sync(1), write(6, &[b"three"])];
        assert_eq!(appends.into_iter().fold(Vec::new(), join).len(), 3);
    }

    #[test]
    fn nothing_is_done_after_the_first_failure() {
        let scratch = TempDir::new().unwrap();
        let (mut disk, _poll) = disk(&scratch);
        let missing = FileOp::Rename { from: FileName::QuorumState, to: FileName::Recovering };
        disk.push(QueuedOp { op: missing, completes: Some(DiskSeq(1)) });
        let mut done = Vec::new();
        let error = disk.work(&mut done).unwrap_err();
        assert!(
            error.to_string().starts_with("cannot rename ") && error.to_string().contains("quorum-state"),
            "{error}"
        );
        disk.push(sync(2));
        disk.work(&mut done).unwrap();
        assert_eq!(done, [], "R9");
    }

    /// The directory writes zeros into reserved space on its own.
    #[test]
    fn a_file_has_the_bytes_of_its_operations_and_no_others() {
        let scratch = TempDir::new().unwrap();
        let (mut directory, mut prng) = (DataDirectory::open(scratch.path()).unwrap(), Prng::new(1, 0));
        let mut expected: Vec<u8> = Vec::new();
        for step in 1..=200 {
            let at = prng.below(expected.len() as u64 + 1);
            let operation = match prng.below(8) {
                0 => FileOp::Truncate { file: SEGMENT, length: at },
                1 | 2 => FileOp::Preallocate { file: SEGMENT, length: at + prng.below(3 << 20) },
                _ => FileOp::Write { file: SEGMENT, at, bytes: vec![vec![step; 1 << prng.below(19)].into()] },
            };
            match &operation {
                FileOp::Preallocate { length, .. } => expected.resize(expected.len().max(*length as usize), 0),
                FileOp::Write { bytes, .. } => {
                    let range = at as usize..at as usize + bytes[0].len();
                    expected.resize(expected.len().max(range.end), 0);
                    expected[range].fill(step);
                }
                _ => expected.truncate(at as usize),
            }
            directory.perform(&operation).unwrap();
            if prng.chance(1, 2) {
                directory.perform(&FileOp::Sync { file: SEGMENT }).unwrap();
            }
            assert!(fs::read(scratch.path().join(SEGMENT.to_string())).unwrap() == expected, "after operation {step}");
        }
    }

    /// Recovery cuts a segment to its listed length.
    #[test]
    fn a_linked_segment_has_the_length_of_its_file() {
        let scratch = TempDir::new().unwrap();
        let directory = DataDirectory::open(scratch.path()).unwrap();
        let elsewhere = scratch.path().join("elsewhere");
        fs::write(&elsewhere, [7; 1000]).unwrap();
        std::os::unix::fs::symlink(&elsewhere, scratch.path().join(SEGMENT.to_string())).unwrap();
        assert_eq!(directory.list().unwrap(), [(SEGMENT, 1000)]);
    }

    #[test]
    fn a_formatted_directory_is_recovered_and_locked() {
        let scratch = TempDir::new().unwrap();
        let mut directory = DataDirectory::open(scratch.path()).unwrap();
        let refused = DataDirectory::open(scratch.path()).unwrap_err();
        assert!(refused.to_string().contains("another process is using this log directory"), "{refused}");
        let meta = MetaProperties {
            cluster_id: "AAAAAAAAAAAAAAAAAAAAAA".into(),
            node_id: ReplicaId(1),
            directory_id: DirectoryId([7; 16]),
        };
        for operation in Layout::format(&meta, CLUSTER_METADATA_ID) {
            directory.perform(&operation).unwrap();
        }
        fs::write(scratch.path().join("lost+found"), b"not ours").unwrap();
        let names: Vec<FileName> = directory.list().unwrap().into_iter().map(|(name, _)| name).collect();
        assert!(names.contains(&FileName::MetaProperties) && names.contains(&FileName::PartitionMetadata), "{names:?}");
        let options = RecoveryOptions {
            topic_id: CLUSTER_METADATA_ID,
            tail_bytes_max: 1 << 20,
            producers_max: 1000,
            segment_bytes: 1 << 20,
            preallocate_bytes: 0,
            is_only_voter: true,
        };
        let mut recovery = Recovery::new(&directory.list().unwrap(), options, Default::default());
        let (recovered, _) = loop {
            match recovery.demand().unwrap() {
                Demand::Read(range) => recovery.supply(directory.read(range).unwrap().unwrap_or_default()),
                Demand::File(operation) => directory.perform(&operation).unwrap(),
                Demand::Finished => break recovery.finish(),
            }
        };
        assert_eq!((recovered.meta, recovered.end), (meta, Offset::ZERO));
        drop(directory);
        DataDirectory::open(scratch.path()).expect("the lock ends with its holder");
    }
}
