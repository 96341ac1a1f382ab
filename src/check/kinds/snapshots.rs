//! The kinds of violation of the properties in `check/snapshots/`.

use std::time::Duration;

use crate::check::facts::Checksum;
use crate::check::kinds::table::kinds;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::FileName;

kinds! { on node;
    // snapshots_equal_replay
    SnapshotUnreadable "snapshot_unreadable" { file: FileName, error: String }
        ("node {node}: a power loss would leave {file} unreadable: {error}")
        [rule: "A snapshot gets its final name only when the whole file, from header to footer, is synced to disk."]
    SnapshotOfUncommitted "snapshot_of_uncommitted" { end_offset: Offset, committed_offset: Offset }
        ("node {node} has a snapshot up to offset {end_offset}, but the committed log ends at {committed_offset}")
        [rule: "A snapshot has only committed records."]
    SnapshotEndsInBatch "snapshot_ends_in_batch" { end_offset: Offset, batch_offsets: [Offset; 2] }
        ("node {node} has a snapshot that ends at offset {end_offset}, inside the batch from {} to {}", batch_offsets[0], batch_offsets[1])
        [rule: "A snapshot ends where a batch ends, because a follower that installs it can append only whole batches."]
        [remedy: "node {node} takes the snapshot at the end of the batch"]
    SnapshotOfOtherEpoch "snapshot_of_another_epoch" { end_offset: Offset, epochs: [Epoch; 2] }
        ("node {node} has a snapshot of epoch {} up to offset {end_offset}, but the last record below it is of epoch {}", epochs[0], epochs[1])
        [rule: "The epoch in the name of a snapshot is that of the last record that it replaces."]
    SnapshotDiffers "snapshot_differs" { end_offset: Offset, part: &'static str, difference: String }
        ("node {node} has a snapshot up to offset {end_offset} that differs from a replay of the committed log in its {part}: \
          {difference}")
        [rule: "A snapshot has exactly the state that the committed records below its end make."]
    RestoredDiffers "restored_state_differs" { end_offset: Offset, digests: [Checksum; 2] }
        ("node {node} restores the snapshot up to offset {end_offset} with digest {:016x}, but a replay of the committed log gives {:016x}",
         digests[0].0, digests[1].0)
        [rule: "After a node has restored a snapshot, its state machine has the state that the committed records below the \
                snapshot's end make."]

    // snapshot_covers_start
    StartNotCovered "start_not_covered" { start_offset: Offset, covered_offset: Offset }
        ("the log of node {node} starts at offset {start_offset}, but its durable snapshots have only the records below {covered_offset}")
        [rule: "A log starts above offset 0 only if a valid snapshot on the same disk has all records below that start."]
        [remedy: "node {node} keeps the records from offset {covered_offset} on, or fetches a snapshot from its leader"]
    KeptLogCleaned "kept_log_cleaned" { start_offset: Offset }
        ("node {node} removes the records below offset {start_offset}, although cleaning is off")
        [rule: "A node removes committed records only if cleaning is turned on."]

    // disk_is_bounded
    SnapshotStays "old_snapshot_stays" { file: FileName, snapshots: usize, bytes: u64 }
        ("node {node} still has {file}, among {snapshots} snapshots and {bytes} bytes that cleaning counts")
        [rule: "A node whose files exceed the retention removes its oldest snapshot, unless a follower or a client has just asked \
                for one."]
        [remedy: "node {node} removes {file}, and the segments below the next snapshot"]
    RemovedWithinRetention "removed_within_retention" { file: FileName, bytes: u64 }
        ("node {node} removes {file}, although the retention keeps it: it is young enough, and its log and snapshots have {bytes} bytes")
        [rule: "Cleaning removes a segment or a snapshot only if the files are larger than the retention, or a snapshot above it is \
                older than the retention. A log that is kept has two snapshots."]
        [remedy: "node {node} keeps {file}"]
    UncleanedAtStart "uncleaned_at_start" { file: FileName, bytes: u64 }
        ("node {node} writes after its start, and still has {file} among {bytes} bytes that exceed the retention")
        [rule: "A node cleans its log before it writes, so that a lower retention makes room on a full disk."]
        [remedy: "node {node} removes {file} at its start"]
    SnapshotOverdue "snapshot_overdue" { bytes: u64, late: Duration }
        ("node {node} has applied {bytes} bytes since its last snapshot, and the next one was due {late:?} ago")
        [rule: "A node takes a snapshot when it has applied the configured number of bytes, or when an applied record has been in no \
                snapshot for the configured interval."]

    // retained_records_survive
    LaterSnapshotOffered "later_snapshot_offered" { replica: ReplicaId, offered_offset: Offset, oldest_offset: Offset }
        ("node {node} offers node {replica} its snapshot at offset {offered_offset}, although it has one at {oldest_offset}: \
          node {replica} would lack the retained records between them")
        [rule: "A leader offers its oldest snapshot first, because a follower gets no records below the snapshot that it installs."]
        [remedy: "node {node} offers the snapshot at offset {oldest_offset}"]
}
