//! `kraftbed::check` as released. Generated; never edit it.

use crate::*;

fn check_DurabilityGap(it: &check::DurabilityGap) { match it { check::DurabilityGap::Entry(f0) => { let _: *const log::FileName = f0; }, check::DurabilityGap::Bytes(f0) => { let _: *const log::FileName = f0; }, check::DurabilityGap::Behind(f0) => { let _: *const log::FileName = f0; } } }
fn check_Effort(it: &check::Effort) { match it { check::Effort { steps_in_busiest_second, connects_in_busiest_second, connects_max, idle_ticks, unflushed_bytes_most, unflushed_bytes_allowed, forgotten } => { let _: *const u64 = steps_in_busiest_second; let _: *const u64 = connects_in_busiest_second; let _: *const u64 = connects_max; let _: *const u64 = idle_ticks; let _: *const u64 = unflushed_bytes_most; let _: *const u64 = unflushed_bytes_allowed; let _: *const Option<(&'static str, std::time::Duration)> = forgotten; } } }
fn check_Effort_traits(it: check::Effort) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_End<'a>(it: &check::End<'a>) { match it { check::End { at, views, disks, history, settle, unfinished, efforts, unanswered } => { let _: *const time::Instant = at; let _: *const &'a [Option<raft::view::View<'a>>] = views; let _: *const &'a [check::DiskView<'a>] = disks; let _: *const &'a [history::Operation] = history; let _: *const Option<check::Settle> = settle; let _: *const u64 = unfinished; let _: *const &'a [check::Effort] = efforts; let _: *const Option<&'static str> = unanswered; } } }
fn check_FilesAtRest<'a>(it: &check::FilesAtRest<'a>) { match it { check::FilesAtRest { files, rest, segment_bytes, preallocate_bytes, recovery_point_bytes, owed } => { let _: *const &'a [(log::FileName, bytes::Bytes)] = files; let _: *const check::IdleReason = rest; let _: *const u64 = segment_bytes; let _: *const u64 = preallocate_bytes; let _: *const u64 = recovery_point_bytes; let _: *const &'a [(log::FileName, String)] = owed; } } }
#[derive(Debug)] struct check_ResponseFrame_all;
impl check::ResponseFrame for check_ResponseFrame_all { fn read(self: &Self, _: &check::ClientRequest) -> Option<check::ClientResponse> { loop {} } fn refused_below(self: &Self) -> Option<ids::Offset> { loop {} } }
fn check_WorkDone(it: check::WorkDone) -> check::Effort { it }
