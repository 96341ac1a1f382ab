//! `kraftbed::log` as released. Generated; never edit it.

use crate::*;

fn log_FileName(it: &log::FileName) { match it { log::FileName::MetaProperties => (), log::FileName::RecoveryPoint => (), log::FileName::PartitionMetadata => (), log::FileName::QuorumState => (), log::FileName::Recovering => (), log::FileName::LeaderEpochCheckpoint => (), log::FileName::Segment(f0) => { let _: *const ids::Offset = f0; }, log::FileName::Index(f0) => { let _: *const ids::Offset = f0; }, log::FileName::TimeIndex(f0) => { let _: *const ids::Offset = f0; }, log::FileName::Snapshot(f0) => { let _: *const log::SnapshotId = f0; }, log::FileName::Temporary(f0) => { let _: *const log::layout::Replaced = f0; }, log::FileName::Numbered(f0) => { let _: *const u32 = f0; } } }
fn log_FileName_parse(a: &str) -> Option<log::FileName> { log::FileName::parse(a) }
fn log_FileName_directory(a: log::FileName) -> log::layout::Directory { log::FileName::directory(a) }
fn log_FileName_traits(it: log::FileName) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_FileOp(it: &log::FileOp) { match it { log::FileOp::Write { file, at, bytes } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const Vec<bytes::Bytes> = bytes; }, log::FileOp::Preallocate { file, length } => { let _: *const log::FileName = file; let _: *const u64 = length; }, log::FileOp::Truncate { file, length } => { let _: *const log::FileName = file; let _: *const u64 = length; }, log::FileOp::Sync { file } => { let _: *const log::FileName = file; }, log::FileOp::SyncDirectory(f0) => { let _: *const log::layout::Directory = f0; }, log::FileOp::Rename { from, to } => { let _: *const log::FileName = from; let _: *const log::FileName = to; }, log::FileOp::Remove { file } => { let _: *const log::FileName = file; } } }
fn log_FileOp_traits(it: log::FileOp) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_FileRange(it: &log::FileRange) { match it { log::FileRange { file, at, length } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const u64 = length; } } }
fn log_FileRange_traits(it: log::FileRange) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_SnapshotId_traits(it: log::SnapshotId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn log_layout_FileName(it: log::layout::FileName) -> log::FileName { it }
fn log_layout_FileOp(it: log::layout::FileOp) -> log::FileOp { it }
fn log_layout_FileRange(it: log::layout::FileRange) -> log::FileRange { it }
fn log_layout_Layout_format(a: &log::MetaProperties, b: [u8; 16]) -> Vec<log::FileOp> { log::layout::Layout::format(a, b) }
fn log_layout_Layout_format_new_voter(a: &log::MetaProperties, b: [u8; 16]) -> Vec<log::FileOp> { log::layout::Layout::format_new_voter(a, b) }
fn log_layout_Layout_vouch_for_new_voter() -> Vec<log::FileOp> { log::layout::Layout::vouch_for_new_voter() }
fn log_layout_Layout_complete(a: &[u8], b: ids::DirectoryId) -> Option<Vec<log::FileOp>> { log::layout::Layout::complete(a, b) }
fn log_layout_Layout_record_loss<'s>(a: &'s mut log::layout::Layout, b: ids::Epoch) -> Vec<log::FileOp> { log::layout::Layout::record_loss(a, b) }
fn log_layout_Layout_plan<'s>(a: &'s mut log::layout::Layout, b: log::DiskSeq, c: log::DiskOp, d: &mut Vec<log::FileOp>) { log::layout::Layout::plan(a, b, c, d) }
fn log_layout_Layout_locate<'s>(a: &'s log::layout::Layout, b: &log::Stored) -> Option<log::FileRange> { log::layout::Layout::locate(a, b) }
fn log_layout_Replaced_file(a: log::layout::Replaced) -> log::FileName { log::layout::Replaced::file(a) }
fn log_queue_QueuedOp(it: &log::queue::QueuedOp) { match it { log::queue::QueuedOp { op, completes } => { let _: *const log::FileOp = op; let _: *const Option<log::DiskSeq> = completes; } } }
fn log_recovery_Cut(it: &log::recovery::Cut) { match it { log::recovery::Cut { file, at, bytes, end, reason, below_recovery_point } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const u64 = bytes; let _: *const ids::Offset = end; let _: *const String = reason; let _: *const bool = below_recovery_point; } } }
fn log_recovery_Demand(it: &log::recovery::Demand) { match it { log::recovery::Demand::Read(f0) => { let _: *const log::FileRange = f0; }, log::recovery::Demand::File(f0) => { let _: *const log::FileOp = f0; }, log::recovery::Demand::Finished => () } }
fn log_recovery_Recovery_new(a: &[(log::FileName, u64)], b: log::recovery::RecoveryOptions) -> log::recovery::Recovery { log::recovery::Recovery::new(a, b) }
fn log_recovery_RecoveryError(it: &log::recovery::RecoveryError) { match it { log::recovery::RecoveryError { file, at, reason } => { let _: *const log::FileName = file; let _: *const u64 = at; let _: *const String = reason; } } }
