//! `kraftbed::log` as released. Generated; never edit it.

use crate::*;

use kraftbed::log::{self as _};
fn log_Admission(it: log::Admission) -> log::producers::Admission { it }
const _: [u8; 16] = log::CLUSTER_METADATA_ID;
fn log_Cut(it: log::Cut) -> log::recovery::Cut { it }
fn log_Demand(it: log::Demand) -> log::recovery::Demand { it }
fn log_DiskOp(it: &log::DiskOp) { match it { log::DiskOp::Adopt => (), log::DiskOp::Append { batches, first_of_epoch } => { let _: *const Vec<record::batch::RecordBatch> = batches; let _: *const Vec<log::epochs::EpochStart> = first_of_epoch; }, log::DiskOp::Truncate { end, epochs } => { let _: *const ids::Offset = end; let _: *const Vec<log::epochs::EpochStart> = epochs; }, log::DiskOp::QuorumState(f0) => { let _: *const log::quorum_state::QuorumState = f0; }, log::DiskOp::Recovering(f0) => { let _: *const Option<ids::Epoch> = f0; }, log::DiskOp::RecoveryPoint(f0) => { let _: *const ids::Offset = f0; }, log::DiskOp::Close => () } }
fn log_DiskOp_traits(it: log::DiskOp) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_DiskSeq(it: &log::DiskSeq) { match it { log::DiskSeq(f0) => { let _: *const u64 = f0; } } }
fn log_DiskSeq_traits(it: log::DiskSeq) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_EpochIndex(it: log::EpochIndex) -> log::epochs::EpochIndex { it }
fn log_EpochStart(it: log::EpochStart) -> log::epochs::EpochStart { it }
fn log_FileName(it: &log::FileName) { match it { log::FileName::MetaProperties => (), log::FileName::RecoveryPoint => (), log::FileName::PartitionMetadata => (), log::FileName::QuorumState => (), log::FileName::Recovering => (), log::FileName::LeaderEpochCheckpoint => (), log::FileName::Segment(f0) => { let _: *const ids::Offset = f0; }, log::FileName::Index(f0) => { let _: *const ids::Offset = f0; }, log::FileName::TimeIndex(f0) => { let _: *const ids::Offset = f0; }, log::FileName::Snapshot(f0) => { let _: *const log::SnapshotId = f0; }, log::FileName::Temporary(f0) => { let _: *const log::layout::Replaced = f0; }, log::FileName::Numbered(f0) => { let _: *const u32 = f0; } } }
fn log_FileName_parse(a: &str) -> Option<log::FileName> { log::FileName::parse(a) }
fn log_FileName_directory(a: log::FileName) -> log::layout::Directory { log::FileName::directory(a) }
fn log_FileName_traits(it: log::FileName) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_FileOp(it: &log::FileOp) { match it { log::FileOp::Write { file, at, bytes } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const Vec<bytes::Bytes> = bytes; }, log::FileOp::Preallocate { file, length } => { let _: *const log::FileName = file; let _: *const u64 = length; }, log::FileOp::Truncate { file, length } => { let _: *const log::FileName = file; let _: *const u64 = length; }, log::FileOp::Sync { file } => { let _: *const log::FileName = file; }, log::FileOp::SyncDirectory(f0) => { let _: *const log::layout::Directory = f0; }, log::FileOp::Rename { from, to } => { let _: *const log::FileName = from; let _: *const log::FileName = to; }, log::FileOp::Remove { file } => { let _: *const log::FileName = file; } } }
fn log_FileOp_traits(it: log::FileOp) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_FileQueue(it: log::FileQueue) -> log::queue::FileQueue { it }
fn log_FileRange(it: &log::FileRange) { match it { log::FileRange { file, at, length } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const u64 = length; } } }
fn log_FileRange_traits(it: log::FileRange) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_Gone(it: &log::Gone) { match it { log::Gone => () } }
fn log_Gone_traits(it: log::Gone) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_Layout(it: log::Layout) -> log::layout::Layout { it }
fn log_LoadId(it: &log::LoadId) { match it { log::LoadId(f0) => { let _: *const u64 = f0; } } }
fn log_LoadId_traits(it: log::LoadId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_Log(it: log::Log) -> log::log::Log { it }
fn log_MetaProperties(it: &log::MetaProperties) { match it { log::MetaProperties { cluster_id, node_id, directory_id } => { let _: *const std::sync::Arc<str> = cluster_id; let _: *const ids::ReplicaId = node_id; let _: *const ids::DirectoryId = directory_id; } } }
fn log_MetaProperties_traits(it: log::MetaProperties) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_Position(it: log::Position) -> log::log::Position { it }
fn log_ProducerTable(it: log::ProducerTable) -> log::producers::ProducerTable { it }
fn log_QueuedOp(it: log::QueuedOp) -> log::queue::QueuedOp { it }
fn log_QuorumState(it: log::QuorumState) -> log::quorum_state::QuorumState { it }
fn log_Recovered(it: log::Recovered) -> log::recovery::Recovered { it }
fn log_Recovery(it: log::Recovery) -> log::recovery::Recovery { it }
fn log_RecoveryError(it: log::RecoveryError) -> log::recovery::RecoveryError { it }
fn log_SequenceError(it: log::SequenceError) -> log::producers::SequenceError { it }
fn log_Slice(it: log::Slice) -> log::log::Slice { it }
fn log_SnapshotId(it: &log::SnapshotId) { match it { log::SnapshotId { end, epoch } => { let _: *const ids::Offset = end; let _: *const ids::Epoch = epoch; } } }
fn log_SnapshotId_traits(it: log::SnapshotId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_Stored(it: &log::Stored) { match it { log::Stored::Log { from, bytes_max } => { let _: *const ids::Offset = from; let _: *const usize = bytes_max; }, log::Stored::Snapshot { id, position, bytes_max } => { let _: *const log::SnapshotId = id; let _: *const u64 = position; let _: *const usize = bytes_max; } } }
fn log_Stored_traits(it: log::Stored) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::log::checkpoint::{self as _};
use kraftbed::log::dump::{self as _};
use kraftbed::log::epochs::{self as _};
use kraftbed::log::layout::{self as _};
use kraftbed::log::log::{self as _};
use kraftbed::log::producers::{self as _};
use kraftbed::log::queue::{self as _};
use kraftbed::log::quorum_state::{self as _};
use kraftbed::log::recovery::{self as _};
fn log_checkpoint_TextError(it: &log::checkpoint::TextError) { match it { log::checkpoint::TextError { at, reason } => { let _: *const u64 = at; let _: *const String = reason; } } }
fn log_checkpoint_TextError_traits(it: log::checkpoint::TextError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_checkpoint_escape(a: &str) -> String { log::checkpoint::escape(a) }
fn log_checkpoint_read_recovery_point(a: &[u8]) -> Result<Option<ids::Offset>, log::checkpoint::TextError> { log::checkpoint::read_recovery_point(a) }
fn log_dump_Dump<W>(it: &log::dump::Dump<W>) { match it { log::dump::Dump { .. } => () } }
fn log_dump_Dump_new<W: std::io::Write>(a: W, b: log::dump::Options) -> log::dump::Dump<W> { log::dump::Dump::new(a, b) }
fn log_dump_Dump_log<'s, W: std::io::Write>(a: &'s mut log::dump::Dump<W>, b: log::dump::File<'_>) -> Result<(), log::dump::DumpError> { log::dump::Dump::log(a, b) }
fn log_dump_Dump_index<'s, W: std::io::Write>(a: &'s mut log::dump::Dump<W>, b: log::dump::File<'_>, c: log::dump::File<'_>) -> Result<(), log::dump::DumpError> { log::dump::Dump::index(a, b, c) }
fn log_dump_Dump_time_index<'s, W: std::io::Write>(a: &'s mut log::dump::Dump<W>, b: log::dump::File<'_>, c: log::dump::File<'_>, d: log::dump::File<'_>) -> Result<(), log::dump::DumpError> { log::dump::Dump::time_index(a, b, c, d) }
fn log_dump_Dump_print<'s, W: std::io::Write>(a: &'s mut log::dump::Dump<W>, b: &str) -> Result<(), log::dump::DumpError> { log::dump::Dump::print(a, b) }
fn log_dump_Dump_findings<'s, W: std::io::Write>(a: &'s log::dump::Dump<W>) -> Vec<String> { log::dump::Dump::findings(a) }
fn log_dump_Dump_traits<W>(it: log::dump::Dump<W>) -> impl Send where W: Send { it }
fn log_dump_Dump_traits1<W>(it: log::dump::Dump<W>) -> impl Sync where W: Sync { it }
fn log_dump_Dump_traits2<W>(it: log::dump::Dump<W>) -> impl std::panic::UnwindSafe where W: std::panic::UnwindSafe { it }
fn log_dump_Dump_traits3<W>(it: log::dump::Dump<W>) -> impl std::panic::RefUnwindSafe where W: std::panic::RefUnwindSafe { it }
fn log_dump_Dump_traits4<W: Debug>(it: log::dump::Dump<W>) -> impl Debug { it }
fn log_dump_DumpError(it: &log::dump::DumpError) { match it { log::dump::DumpError::Name { name } => { let _: *const String = name; }, log::dump::DumpError::RecordSize { size, file } => { let _: *const i32 = size; let _: *const String = file; }, log::dump::DumpError::Batch { position, file } => { let _: *const usize = position; let _: *const String = file; }, log::dump::DumpError::Records { base_offset, why } => { let _: *const i64 = base_offset; let _: *const String = why; }, log::dump::DumpError::Sanity(f0) => { let _: *const String = f0; }, log::dump::DumpError::Slice { position, file } => { let _: *const u32 = position; let _: *const String = file; }, log::dump::DumpError::Output(f0) => { let _: *const String = f0; } } }
fn log_dump_DumpError_traits(it: log::dump::DumpError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_dump_File<'a>(it: &log::dump::File<'a>) { match it { log::dump::File { path, absolute, bytes } => { let _: *const &'a str = path; let _: *const &'a str = absolute; let _: *const &'a bytes::Bytes = bytes; } } }
fn log_dump_File_traits<'a>(it: log::dump::File<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_dump_Options(it: &log::dump::Options) { match it { log::dump::Options { deep_iteration, print_data_log, skip_record_metadata, index_sanity_check, verify_index_only, bytes_max, is_for_terminal } => { let _: *const bool = deep_iteration; let _: *const bool = print_data_log; let _: *const bool = skip_record_metadata; let _: *const bool = index_sanity_check; let _: *const bool = verify_index_only; let _: *const Option<usize> = bytes_max; let _: *const bool = is_for_terminal; } } }
fn log_dump_Options_traits(it: log::dump::Options) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_epochs_EpochIndex(it: &log::epochs::EpochIndex) { match it { log::epochs::EpochIndex { .. } => () } }
fn log_epochs_EpochIndex_from_entries(a: Vec<log::epochs::EpochStart>) -> Option<log::epochs::EpochIndex> { log::epochs::EpochIndex::from_entries(a) }
fn log_epochs_EpochIndex_begin<'s>(a: &'s mut log::epochs::EpochIndex, b: ids::Epoch, c: ids::Offset) -> Option<log::epochs::EpochStart> { log::epochs::EpochIndex::begin(a, b, c) }
fn log_epochs_EpochIndex_truncate_from<'s>(a: &'s mut log::epochs::EpochIndex, b: ids::Offset) { log::epochs::EpochIndex::truncate_from(a, b) }
fn log_epochs_EpochIndex_end_of<'s>(a: &'s log::epochs::EpochIndex, b: ids::Epoch, c: ids::Offset) -> (ids::Epoch, ids::Offset) { log::epochs::EpochIndex::end_of(a, b, c) }
fn log_epochs_EpochIndex_epoch_at<'s>(a: &'s log::epochs::EpochIndex, b: ids::Offset) -> Option<ids::Epoch> { log::epochs::EpochIndex::epoch_at(a, b) }
fn log_epochs_EpochIndex_last<'s>(a: &'s log::epochs::EpochIndex) -> Option<log::epochs::EpochStart> { log::epochs::EpochIndex::last(a) }
fn log_epochs_EpochIndex_entries<'s>(a: &'s log::epochs::EpochIndex) -> &'s [log::epochs::EpochStart] { log::epochs::EpochIndex::entries(a) }
fn log_epochs_EpochIndex_traits(it: log::epochs::EpochIndex) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_epochs_EpochStart(it: &log::epochs::EpochStart) { match it { log::epochs::EpochStart { epoch, start } => { let _: *const ids::Epoch = epoch; let _: *const ids::Offset = start; } } }
fn log_epochs_EpochStart_traits(it: log::epochs::EpochStart) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_layout_Directory(it: &log::layout::Directory) { match it { log::layout::Directory::Root => (), log::layout::Directory::Partition => () } }
fn log_layout_Directory_traits(it: log::layout::Directory) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_layout_FileName(it: log::layout::FileName) -> log::FileName { it }
fn log_layout_FileOp(it: log::layout::FileOp) -> log::FileOp { it }
fn log_layout_FileRange(it: log::layout::FileRange) -> log::FileRange { it }
fn log_layout_Layout(it: &log::layout::Layout) { match it { log::layout::Layout { .. } => () } }
fn log_layout_Layout_format(a: &log::MetaProperties, b: [u8; 16]) -> Vec<log::FileOp> { log::layout::Layout::format(a, b) }
fn log_layout_Layout_format_new_voter(a: &log::MetaProperties, b: [u8; 16]) -> Vec<log::FileOp> { log::layout::Layout::format_new_voter(a, b) }
fn log_layout_Layout_vouch_for_new_voter() -> Vec<log::FileOp> { log::layout::Layout::vouch_for_new_voter() }
fn log_layout_Layout_complete(a: &[u8], b: ids::DirectoryId) -> Option<Vec<log::FileOp>> { log::layout::Layout::complete(a, b) }
fn log_layout_Layout_record_loss<'s>(a: &'s mut log::layout::Layout, b: ids::Epoch) -> Vec<log::FileOp> { log::layout::Layout::record_loss(a, b) }
fn log_layout_Layout_end<'s>(a: &'s log::layout::Layout) -> ids::Offset { log::layout::Layout::end(a) }
fn log_layout_Layout_plan<'s>(a: &'s mut log::layout::Layout, b: log::DiskSeq, c: log::DiskOp, d: &mut Vec<log::FileOp>) { log::layout::Layout::plan(a, b, c, d) }
fn log_layout_Layout_locate<'s>(a: &'s log::layout::Layout, b: &log::Stored) -> Option<log::FileRange> { log::layout::Layout::locate(a, b) }
fn log_layout_Layout_traits(it: log::layout::Layout) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = log::layout::PARTITION_DIRECTORY;
fn log_layout_Replaced(it: &log::layout::Replaced) { match it { log::layout::Replaced::MetaProperties => (), log::layout::Replaced::RecoveryPoint => (), log::layout::Replaced::PartitionMetadata => (), log::layout::Replaced::QuorumState => (), log::layout::Replaced::Recovering => (), log::layout::Replaced::LeaderEpochCheckpoint => () } }
const fn log_layout_Replaced_ALL() -> [log::layout::Replaced; 6] { log::layout::Replaced::ALL }
fn log_layout_Replaced_file(a: log::layout::Replaced) -> log::FileName { log::layout::Replaced::file(a) }
fn log_layout_Replaced_traits(it: log::layout::Replaced) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_log_Log(it: &log::log::Log) { match it { log::log::Log { .. } => () } }
fn log_log_Log_recover(a: &log::recovery::Recovered, b: usize, c: quirk::Quirks) -> log::log::Log { log::log::Log::recover(a, b, c) }
fn log_log_Log_append<'s>(a: &'s mut log::log::Log, b: record::batch::RecordBatch) -> Option<log::epochs::EpochStart> { log::log::Log::append(a, b) }
fn log_log_Log_submitted<'s>(a: &'s mut log::log::Log, b: log::DiskSeq) { log::log::Log::submitted(a, b) }
fn log_log_Log_on_disk_done<'s>(a: &'s mut log::log::Log, b: log::DiskSeq) -> bool { log::log::Log::on_disk_done(a, b) }
fn log_log_Log_boundary<'s>(a: &'s log::log::Log, b: ids::Offset) -> ids::Offset { log::log::Log::boundary(a, b) }
fn log_log_Log_truncate<'s>(a: &'s mut log::log::Log, b: ids::Offset) -> ids::Offset { log::log::Log::truncate(a, b) }
fn log_log_Log_stable<'s>(a: &'s mut log::log::Log, b: ids::Offset) { log::log::Log::stable(a, b) }
fn log_log_Log_read<'s>(a: &'s log::log::Log, b: ids::Offset, c: ids::Offset, d: usize) -> log::log::Slice { log::log::Log::read(a, b, c, d) }
fn log_log_Log_position<'s>(a: &'s log::log::Log, b: ids::Offset, c: ids::Epoch) -> log::log::Position { log::log::Log::position(a, b, c) }
fn log_log_Log_end_of_epoch<'s>(a: &'s log::log::Log, b: ids::Epoch) -> (ids::Epoch, ids::Offset) { log::log::Log::end_of_epoch(a, b) }
fn log_log_Log_start<'s>(a: &'s log::log::Log) -> ids::Offset { log::log::Log::start(a) }
fn log_log_Log_flushed<'s>(a: &'s log::log::Log) -> ids::Offset { log::log::Log::flushed(a) }
fn log_log_Log_end<'s>(a: &'s log::log::Log) -> ids::Offset { log::log::Log::end(a) }
fn log_log_Log_last_epoch<'s>(a: &'s log::log::Log) -> ids::Epoch { log::log::Log::last_epoch(a) }
fn log_log_Log_epochs<'s>(a: &'s log::log::Log) -> &'s log::epochs::EpochIndex { log::log::Log::epochs(a) }
fn log_log_Log_producers<'s>(a: &'s log::log::Log) -> &'s log::producers::ProducerTable { log::log::Log::producers(a) }
fn log_log_Log_unflushed_bytes<'s>(a: &'s log::log::Log) -> usize { log::log::Log::unflushed_bytes(a) }
fn log_log_Log_tail_bytes<'s>(a: &'s log::log::Log) -> usize { log::log::Log::tail_bytes(a) }
fn log_log_Log_tail_start<'s>(a: &'s log::log::Log) -> ids::Offset { log::log::Log::tail_start(a) }
fn log_log_Log_bytes_in_memory<'s>(a: &'s log::log::Log, b: ids::Offset, c: ids::Offset, d: usize) -> Option<usize> { log::log::Log::bytes_in_memory(a, b, c, d) }
fn log_log_Log_traits(it: log::log::Log) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_log_Position(it: &log::log::Position) { match it { log::log::Position::Valid => (), log::log::Position::Diverging { epoch, end } => { let _: *const ids::Epoch = epoch; let _: *const ids::Offset = end; }, log::log::Position::BeforeStart => () } }
fn log_log_Position_traits(it: log::log::Position) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_log_Slice(it: &log::log::Slice) { match it { log::log::Slice::Batches(f0) => { let _: *const Vec<record::batch::RecordBatch> = f0; }, log::log::Slice::Cold => () } }
fn log_log_Slice_traits(it: log::log::Slice) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_producers_Admission(it: &log::producers::Admission) { match it { log::producers::Admission::Append => (), log::producers::Admission::Duplicate { base, end } => { let _: *const ids::Offset = base; let _: *const ids::Offset = end; } } }
fn log_producers_Admission_traits(it: log::producers::Admission) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_producers_ProducerTable(it: &log::producers::ProducerTable) { match it { log::producers::ProducerTable { .. } => () } }
fn log_producers_ProducerTable_new(a: usize) -> log::producers::ProducerTable { log::producers::ProducerTable::new(a) }
fn log_producers_ProducerTable_admit<'s>(a: &'s log::producers::ProducerTable, b: &record::batch::RecordBatch, c: ids::Offset) -> Result<log::producers::Admission, log::producers::SequenceError> { log::producers::ProducerTable::admit(a, b, c) }
fn log_producers_ProducerTable_record<'s>(a: &'s mut log::producers::ProducerTable, b: &record::batch::RecordBatch) { log::producers::ProducerTable::record(a, b) }
fn log_producers_ProducerTable_truncate<'s>(a: &'s mut log::producers::ProducerTable, b: ids::Offset) { log::producers::ProducerTable::truncate(a, b) }
fn log_producers_ProducerTable_stable<'s>(a: &'s mut log::producers::ProducerTable, b: ids::Offset) { log::producers::ProducerTable::stable(a, b) }
fn log_producers_ProducerTable_len<'s>(a: &'s log::producers::ProducerTable) -> usize { log::producers::ProducerTable::len(a) }
fn log_producers_ProducerTable_len_in_memory<'s>(a: &'s log::producers::ProducerTable) -> usize { log::producers::ProducerTable::len_in_memory(a) }
fn log_producers_ProducerTable_is_empty<'s>(a: &'s log::producers::ProducerTable) -> bool { log::producers::ProducerTable::is_empty(a) }
fn log_producers_ProducerTable_traits(it: log::producers::ProducerTable) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_producers_SequenceError(it: &log::producers::SequenceError) { match it { log::producers::SequenceError::OutOfOrder => (), log::producers::SequenceError::StaleEpoch => (), log::producers::SequenceError::DuplicateForgotten => () } }
fn log_producers_SequenceError_traits(it: log::producers::SequenceError) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_queue_FileQueue(it: &log::queue::FileQueue) { match it { log::queue::FileQueue { .. } => () } }
fn log_queue_FileQueue_push<'s>(a: &'s mut log::queue::FileQueue, b: log::queue::QueuedOp) { log::queue::FileQueue::push(a, b) }
fn log_queue_FileQueue_next<'s>(a: &'s mut log::queue::FileQueue) -> Option<log::queue::QueuedOp> { log::queue::FileQueue::next(a) }
fn log_queue_FileQueue_len<'s>(a: &'s log::queue::FileQueue) -> usize { log::queue::FileQueue::len(a) }
fn log_queue_FileQueue_is_empty<'s>(a: &'s log::queue::FileQueue) -> bool { log::queue::FileQueue::is_empty(a) }
fn log_queue_FileQueue_traits(it: log::queue::FileQueue) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_queue_QueuedOp(it: &log::queue::QueuedOp) { match it { log::queue::QueuedOp { op, completes } => { let _: *const log::FileOp = op; let _: *const Option<log::DiskSeq> = completes; } } }
fn log_queue_QueuedOp_traits(it: log::queue::QueuedOp) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_quorum_state_QuorumState(it: &log::quorum_state::QuorumState) { match it { log::quorum_state::QuorumState { epoch, leader, vote, version, voters } => { let _: *const ids::Epoch = epoch; let _: *const Option<ids::ReplicaId> = leader; let _: *const Option<ids::ReplicaKey> = vote; let _: *const u8 = version; let _: *const Vec<ids::ReplicaId> = voters; } } }
const fn log_quorum_state_QuorumState_NEW_VOTER() -> log::quorum_state::QuorumState { log::quorum_state::QuorumState::NEW_VOTER }
fn log_quorum_state_QuorumState_to_text<'s>(a: &'s log::quorum_state::QuorumState) -> String { log::quorum_state::QuorumState::to_text(a) }
fn log_quorum_state_QuorumState_parse(a: &[u8]) -> Result<log::quorum_state::QuorumState, log::checkpoint::TextError> { log::quorum_state::QuorumState::parse(a) }
fn log_quorum_state_QuorumState_traits(it: log::quorum_state::QuorumState) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_Cut(it: &log::recovery::Cut) { match it { log::recovery::Cut { file, at, bytes, end, reason, below_recovery_point } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const u64 = bytes; let _: *const ids::Offset = end; let _: *const String = reason; let _: *const bool = below_recovery_point; } } }
fn log_recovery_Cut_traits(it: log::recovery::Cut) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_Demand(it: &log::recovery::Demand) { match it { log::recovery::Demand::Read(f0) => { let _: *const log::FileRange = f0; }, log::recovery::Demand::File(f0) => { let _: *const log::FileOp = f0; }, log::recovery::Demand::Finished => () } }
fn log_recovery_Demand_traits(it: log::recovery::Demand) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_Recovered(it: &log::recovery::Recovered) { match it { log::recovery::Recovered { meta, quorum, start, flushed, end, epochs, producers, tail, cold, controls, recovering, cuts } => { let _: *const log::MetaProperties = meta; let _: *const Option<log::quorum_state::QuorumState> = quorum; let _: *const ids::Offset = start; let _: *const ids::Offset = flushed; let _: *const ids::Offset = end; let _: *const log::epochs::EpochIndex = epochs; let _: *const log::producers::ProducerTable = producers; let _: *const Vec<record::batch::RecordBatch> = tail; let _: *const Vec<ids::Offset> = cold; let _: *const Vec<(ids::Offset, record::control::ControlRecord)> = controls; let _: *const Option<ids::Epoch> = recovering; let _: *const Vec<log::recovery::Cut> = cuts; } } }
fn log_recovery_Recovered_traits(it: log::recovery::Recovered) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_Recovery(it: &log::recovery::Recovery) { match it { log::recovery::Recovery { .. } => () } }
fn log_recovery_Recovery_new(a: &[(log::FileName, u64)], b: log::recovery::RecoveryOptions) -> log::recovery::Recovery { log::recovery::Recovery::new(a, b) }
fn log_recovery_Recovery_demand<'s>(a: &'s mut log::recovery::Recovery) -> Result<log::recovery::Demand, log::recovery::RecoveryError> { log::recovery::Recovery::demand(a) }
fn log_recovery_Recovery_supply<'s>(a: &'s mut log::recovery::Recovery, b: bytes::Bytes) { log::recovery::Recovery::supply(a, b) }
fn log_recovery_Recovery_missing_file<'s>(a: &'s log::recovery::Recovery) -> Option<(ids::Offset, ids::Offset)> { log::recovery::Recovery::missing_file(a) }
fn log_recovery_Recovery_finish(a: log::recovery::Recovery) -> (log::recovery::Recovered, log::layout::Layout) { log::recovery::Recovery::finish(a) }
fn log_recovery_Recovery_traits(it: log::recovery::Recovery) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_RecoveryError(it: &log::recovery::RecoveryError) { match it { log::recovery::RecoveryError { file, at, reason } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const String = reason; } } }
fn log_recovery_RecoveryError_traits(it: log::recovery::RecoveryError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_recovery_RecoveryError_traits1(it: server::start::StartError) -> impl From<log::recovery::RecoveryError> { it }
fn log_recovery_RecoveryOptions(it: &log::recovery::RecoveryOptions) { match it { log::recovery::RecoveryOptions { topic_id, tail_bytes_max, producers_max, segment_bytes, preallocate_bytes, is_only_voter } => { let _: *const [u8; 16] = topic_id; let _: *const usize = tail_bytes_max; let _: *const usize = producers_max; let _: *const u64 = segment_bytes; let _: *const u64 = preallocate_bytes; let _: *const bool = is_only_voter; } } }
fn log_recovery_RecoveryOptions_traits(it: log::recovery::RecoveryOptions) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
