//! The files of a node's directory, as recovery reads them. One file is the input, and the others are intact.

use std::sync::LazyLock;

use bytes::Bytes;
use kraftbed::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use kraftbed::internal::log::{Dump, DumpFile, DumpOptions};
use kraftbed::internal::record::Compression;
use kraftbed::log::{CLUSTER_METADATA_ID, Layout};
use kraftbed::log::{FileName, MetaProperties, QuorumState};
use kraftbed::record::RecordBatch;

use super::batches::{batch, control, whole, with_checksums};
use crate::recovery::disk::{Disk, options, recover};

/// A segment with batches of three epochs, and one that ends in reserved space.
pub fn segments() -> Vec<Vec<u8>> {
    let segment = content(SEGMENT);
    let reserved = [&segment[..], &[0; 2000]].concat();
    vec![segment, reserved]
}

/// Recovers the log as it is, and again with correct checksums: without them, few damaged inputs reach the other checks.
pub fn check_segment(input: &[u8]) -> bool {
    let mended = with_checksums(input);
    for segment in [input, &mended] {
        let bytes = Bytes::copy_from_slice(segment);
        let file = DumpFile { path: "00000000000000000000.log", absolute: "/00000000000000000000.log", bytes: &bytes };
        let shown = DumpOptions { print_data_log: true, ..DumpOptions::default() };
        let _ = Dump::new(std::io::sink(), shown).log(file);
    }
    check_file(SEGMENT, input) | (mended != input && check_file(SEGMENT, &mended))
}

/// Each small file, behind a line with its name.
pub fn small_files() -> Vec<Vec<u8>> {
    SMALL_FILES.iter().map(|file| [file.to_string().as_bytes(), b"\n", &content(*file)].concat()).collect()
}

/// Recovers a directory with a small file whose name is the first line of the input.
pub fn check_small_file(input: &[u8]) -> bool {
    let Some(end) = input.iter().position(|&byte| byte == b'\n') else { return false };
    let file = SMALL_FILES.iter().find(|file| file.to_string().as_bytes() == &input[..end]);
    file.is_some_and(|&file| check_file(file, &input[end + 1..]))
}

/// The quorum-state of a voter, with dynamic and with static voters.
pub fn quorum_states() -> Vec<Vec<u8>> {
    let vote = ReplicaKey { id: ReplicaId(2), directory: Some(DirectoryId([7; 16])) };
    let dynamic =
        QuorumState { epoch: Epoch(3), leader: Some(ReplicaId(2)), vote: Some(vote), version: 1, voters: vec![] };
    [dynamic.to_text().into_bytes(), content(FileName::QuorumState)].into()
}

/// Reads a quorum-state. It is written and read again as the same.
pub fn check_quorum_state(input: &[u8]) -> bool {
    match QuorumState::parse(input) {
        Ok(state) => assert_eq!(QuorumState::parse(state.to_text().as_bytes()), Ok(state)),
        Err(error) => {
            assert!(error.at <= input.len() as u64, "{error:?}");
            return false;
        }
    }
    true
}

/// Recovers the directory with this content of a file. Returns whether nothing had to be removed.
fn check_file(file: FileName, content: &[u8]) -> bool {
    let mut disk = DIRECTORY.clone();
    disk.put(file, content.to_vec());
    check_directory(disk)
}

/// Recovers a directory. Every error and every removed part lies inside its file, and a second recovery finds the same
/// log without repairs. Returns whether nothing had to be removed.
pub fn check_directory(mut disk: Disk) -> bool {
    let damaged = disk.clone();
    let length = |file| damaged.content(file).map_or(0, <[u8]>::len) as u64;
    let (first, mut layout) = match recover(&mut disk, &options(), |_| ()) {
        Ok(recovered) => recovered,
        Err(error) => {
            assert!(error.at <= length(error.file), "{error}");
            return false;
        }
    };
    for cut in &first.cuts {
        assert!(cut.at + cut.bytes <= length(cut.file), "{cut:?}");
    }
    // The start of a node records a loss.
    let of_loss = first.recovering.map(|epoch| layout.record_loss(epoch));
    of_loss.iter().flatten().for_each(|op| disk.apply(op));
    let again = recover(&mut disk, &options(), |op| {
        panic!("{op:?} after all repairs; the first recovery has cut {:?}", first.cuts)
    });
    let (second, _) = again.expect("a directory that was repaired is readable");
    assert_eq!((first.start, first.end, first.epochs), (second.start, second.end, second.epochs));
    assert_eq!((first.tail, first.controls, first.quorum), (second.tail, second.controls, second.quorum));
    first.cuts.is_empty()
}

/// The directory of a node that has taken part in three epochs.
static DIRECTORY: LazyLock<Disk> = LazyLock::new(|| {
    let meta = MetaProperties {
        cluster_id: "a cluster: №1".into(),
        node_id: ReplicaId(1),
        directory_id: DirectoryId([7; 16]),
    };
    let mut disk = Disk::default();
    Layout::format_new_voter(&meta, CLUSTER_METADATA_ID).iter().for_each(|op| disk.apply(op));
    let voters = vec![ReplicaId(1), ReplicaId(2), ReplicaId(3)];
    let state = QuorumState { epoch: Epoch(3), leader: Some(ReplicaId(2)), vote: None, version: 0, voters };
    disk.put(FileName::QuorumState, state.to_text().into_bytes());
    let mut log: Vec<RecordBatch> = Vec::new();
    for (epoch, codec) in
        [(1, Compression::None), (1, Compression::Gzip), (2, Compression::Zstd), (3, Compression::None)]
    {
        for batch in [control(), batch(codec)] {
            log.push(batch.stamped(log.last().map_or(Offset::ZERO, RecordBatch::end), Epoch(epoch)));
        }
    }
    disk.put(SEGMENT, log.iter().flat_map(whole).collect());
    disk.put(FileName::RecoveryPoint, b"0\n1\n__cluster_metadata 0 4\n".to_vec());
    recover(&mut disk, &options(), |_| ()).expect("a valid directory");
    disk.put(FileName::Recovering, b"0\n3\n".to_vec());
    disk
});

fn content(file: FileName) -> Vec<u8> {
    DIRECTORY.content(file).unwrap_or_else(|| panic!("the directory has no {file}")).to_vec()
}

const SEGMENT: FileName = FileName::Segment(Offset::ZERO);

const SMALL_FILES: [FileName; 6] = [
    FileName::MetaProperties,
    FileName::RecoveryPoint,
    FileName::PartitionMetadata,
    FileName::LeaderEpochCheckpoint,
    FileName::Recovering,
    FileName::QuorumState,
];
