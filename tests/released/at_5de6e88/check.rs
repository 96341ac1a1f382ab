//! `kraftbed::check` as released. Generated; never edit it.

use crate::*;

use kraftbed::check::{self as _};
fn check_BatchMark(it: &check::BatchMark) { match it { check::BatchMark { base, end, epoch, crc } => { let _: *const ids::Offset = base; let _: *const ids::Offset = end; let _: *const ids::Epoch = epoch; let _: *const u32 = crc; } } }
fn check_BatchMark_of(a: &record::batch::RecordBatch) -> check::BatchMark { check::BatchMark::of(a) }
fn check_BatchMark_traits(it: check::BatchMark) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_BatchMark_traits1(it: check::MarkLog) -> impl std::iter::Extend<check::BatchMark> + std::iter::FromIterator<check::BatchMark> { it }
const _: &str = check::CORE;
fn check_Canary(it: &check::Canary) { match it { check::Canary::Silent => (), check::Canary::Sings => () } }
fn check_Canary_traits(it: check::Canary) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_ClientRequest(it: &check::ClientRequest) { match it { check::ClientRequest::Produce { acks, timeout, checksum, timestamp } => { let _: *const i16 = acks; let _: *const std::time::Duration = timeout; let _: *const u32 = checksum; let _: *const time::Timestamp = timestamp; }, check::ClientRequest::Fetch { epoch, from, wait_max } => { let _: *const Option<ids::Epoch> = epoch; let _: *const ids::Offset = from; let _: *const std::time::Duration = wait_max; }, check::ClientRequest::ListOffsets { epoch } => { let _: *const Option<ids::Epoch> = epoch; }, check::ClientRequest::Metadata => (), check::ClientRequest::ApiVersions => (), check::ClientRequest::InitProducerId => () } }
fn check_ClientRequest_name<'s>(a: &'s check::ClientRequest) -> &'static str { check::ClientRequest::name(a) }
fn check_ClientRequest_traits(it: check::ClientRequest) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_ClientResponse(it: &check::ClientResponse) { match it { check::ClientResponse { error, leader, high_watermark } => { let _: *const i16 = error; let _: *const Option<(ids::Epoch, Option<ids::ReplicaId>)> = leader; let _: *const Option<ids::Offset> = high_watermark; } } }
fn check_ClientResponse_traits(it: check::ClientResponse) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Damage(it: &check::Damage) { match it { check::Damage::None => (), check::Damage::Wiped => (), check::Damage::Rotten => (), check::Damage::Marked => () } }
fn check_Damage_traits(it: check::Damage) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Detailed(it: &check::Detailed) { match it { check::Detailed { violation, details } => { let _: *const check::Violation = violation; let _: *const Option<check::Details> = details; } } }
fn check_Detailed_traits(it: check::Detailed) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Details(it: &check::Details) { match it { check::Details { kind, facts } => { let _: *const String = kind; let _: *const check::Facts = facts; } } }
fn check_Details_of_conflict(a: &str, b: Option<String>, c: Vec<usize>) -> check::Details { check::Details::of_conflict(a, b, c) }
fn check_Details_is_same_conflict<'s>(a: &'s check::Details, b: &check::Details) -> bool { check::Details::is_same_conflict(a, b) }
fn check_Details_signature<'s>(a: &'s check::Details, b: &str) -> String { check::Details::signature(a, b) }
fn check_Details_traits(it: check::Details) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_DiskView<'a>(it: &check::DiskView<'a>) { match it { check::DiskView { log, durable, quorum, lapse, damage } => { let _: *const &'a check::MarkLog = log; let _: *const usize = durable; let _: *const Option<&'a log::quorum_state::QuorumState> = quorum; let _: *const Option<check::DurabilityGap> = lapse; let _: *const check::Damage = damage; } } }
fn check_DiskView_durable_end<'s>(a: &'s check::DiskView<'_>) -> ids::Offset { check::DiskView::durable_end(a) }
fn check_DiskView_durable_at<'s>(a: &'s check::DiskView<'_>, b: ids::Offset) -> Option<check::BatchMark> { check::DiskView::durable_at(a, b) }
fn check_DiskView_durable_before<'s>(a: &'s check::DiskView<'_>, b: ids::Offset) -> Option<check::BatchMark> { check::DiskView::durable_before(a, b) }
fn check_DiskView_traits<'a>(it: check::DiskView<'a>) -> impl Clone + Copy + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
#[derive(Debug)] struct check_Disks_required;
impl check::Disks for check_Disks_required { fn of(self: &Self, _: usize) -> Option<check::DiskView<'_>> { loop {} } }
#[derive(Debug)] struct check_Disks_all;
impl check::Disks for check_Disks_all { fn of(self: &Self, _: usize) -> Option<check::DiskView<'_>> { loop {} } }
fn check_Disks_dyn(_: &dyn check::Disks) {}
fn check_Drill(it: &check::Drill) { match it { check::Drill::FollowerCut { node } => { let _: *const usize = node; }, check::Drill::LeaderCut { node, epoch, resigns_within, elected_within } => { let _: *const usize = node; let _: *const ids::Epoch = epoch; let _: *const std::time::Duration = resigns_within; let _: *const std::time::Duration = elected_within; }, check::Drill::Healed => (), check::Drill::Recovered => () } }
fn check_Drill_traits(it: check::Drill) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_DurabilityGap(it: &check::DurabilityGap) { match it { check::DurabilityGap::Entry(f0) => { let _: *const log::layout::FileName = f0; }, check::DurabilityGap::Bytes(f0) => { let _: *const log::layout::FileName = f0; }, check::DurabilityGap::Behind(f0) => { let _: *const log::layout::FileName = f0; } } }
fn check_DurabilityGap_traits(it: check::DurabilityGap) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Effort(it: check::Effort) -> check::WorkDone { it }
fn check_End<'a>(it: &check::End<'a>) { match it { check::End { at, views, disks, history, settle, unfinished, efforts, unanswered } => { let _: *const time::Instant = at; let _: *const &'a [Option<raft::view::View<'a>>] = views; let _: *const &'a [check::DiskView<'a>] = disks; let _: *const &'a [history::Operation] = history; let _: *const Option<check::Settle> = settle; let _: *const u64 = unfinished; let _: *const &'a [check::WorkDone] = efforts; let _: *const Option<&'static str> = unanswered; } } }
fn check_End_traits<'a>(it: check::End<'a>) -> impl Clone + Copy + Debug + Default + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Evidence(it: &check::Evidence) { match it { check::Evidence { .. } => () } }
const fn check_Evidence_NONE() -> check::Evidence { check::Evidence::NONE }
const fn check_Evidence_ROLE() -> check::Evidence { check::Evidence::ROLE }
const fn check_Evidence_EPOCH() -> check::Evidence { check::Evidence::EPOCH }
const fn check_Evidence_LEADER() -> check::Evidence { check::Evidence::LEADER }
const fn check_Evidence_VOTE() -> check::Evidence { check::Evidence::VOTE }
const fn check_Evidence_HIGH_WATERMARK() -> check::Evidence { check::Evidence::HIGH_WATERMARK }
const fn check_Evidence_LOG_END() -> check::Evidence { check::Evidence::LOG_END }
const fn check_Evidence_VIEW() -> check::Evidence { check::Evidence::VIEW }
const fn check_Evidence_FILES() -> check::Evidence { check::Evidence::FILES }
const fn check_Evidence_WIRE() -> check::Evidence { check::Evidence::WIRE }
const fn check_Evidence_CLIENTS() -> check::Evidence { check::Evidence::CLIENTS }
const fn check_Evidence_READS() -> check::Evidence { check::Evidence::READS }
const fn check_Evidence_OURS() -> check::Evidence { check::Evidence::OURS }
const fn check_Evidence_ALL() -> check::Evidence { check::Evidence::ALL }
fn check_Evidence_has(a: check::Evidence, b: check::Evidence) -> bool { check::Evidence::has(a, b) }
fn check_Evidence_traits(it: check::Evidence) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::ops::BitAnd + std::ops::BitOr + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Examined(it: &check::Examined) { match it { check::Examined { question, node, took, lie } => { let _: *const &'static str = question; let _: *const usize = node; let _: *const std::time::Duration = took; let _: *const Option<String> = lie; } } }
fn check_Examined_traits(it: check::Examined) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Fact(it: &check::Fact) { match it { check::Fact::Number(f0) => { let _: *const u64 = f0; }, check::Fact::Text(f0) => { let _: *const String = f0; }, check::Fact::List(f0) => { let _: *const Vec<check::Fact> = f0; } } }
fn check_Fact_text<'s>(a: &'s check::Fact) -> Option<&'s str> { check::Fact::text(a) }
fn check_Fact_traits(it: check::Fact) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Fact_traits1<'de>(it: check::Fact) -> impl serde::de::Deserialize<'de> { it }
fn check_Facts(it: &check::Facts) { match it { check::Facts { .. } => () } }
fn check_Facts_with(a: check::Facts, b: &str, c: Option<check::Fact>) -> check::Facts { check::Facts::with(a, b, c) }
fn check_Facts_get<'s>(a: &'s check::Facts, b: &str) -> Option<&'s check::Fact> { check::Facts::get(a, b) }
fn check_Facts_iter<'s>(a: &'s check::Facts) -> impl Iterator<Item = (&'s str, &'s check::Fact)> { check::Facts::iter(a) }
fn check_Facts_is_empty<'s>(a: &'s check::Facts) -> bool { check::Facts::is_empty(a) }
fn check_Facts_numbers<'s>(a: &'s check::Facts, b: &str) -> Vec<u64> { check::Facts::numbers(a, b) }
fn check_Facts_texts<'s>(a: &'s check::Facts, b: &str) -> Vec<&'s str> { check::Facts::texts(a, b) }
fn check_Facts_traits(it: check::Facts) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::convert::TryFrom<std::collections::BTreeMap<String, check::Fact>> + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Facts_traits1<'de>(it: check::Facts) -> impl serde::de::Deserialize<'de> { it }
fn check_FilesAtRest<'a>(it: &check::FilesAtRest<'a>) { match it { check::FilesAtRest { files, rest, segment_bytes, preallocate_bytes, recovery_point_bytes, owed } => { let _: *const &'a [(log::layout::FileName, bytes::Bytes)] = files; let _: *const check::IdleReason = rest; let _: *const u64 = segment_bytes; let _: *const u64 = preallocate_bytes; let _: *const u64 = recovery_point_bytes; let _: *const &'a [(log::layout::FileName, String)] = owed; } } }
fn check_FilesAtRest_traits<'a>(it: check::FilesAtRest<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Handover(it: &check::Handover) { match it { check::Handover { epoch, stops, prompt, alone_for, elected_within } => { let _: *const ids::Epoch = epoch; let _: *const Option<usize> = stops; let _: *const std::time::Duration = prompt; let _: *const std::time::Duration = alone_for; let _: *const std::time::Duration = elected_within; } } }
fn check_Handover_traits(it: check::Handover) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_IdleReason(it: &check::IdleReason) { match it { check::IdleReason::Calm => (), check::IdleReason::Closed => () } }
fn check_IdleReason_traits(it: check::IdleReason) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Inbound<'a>(it: &check::Inbound<'a>) { match it { check::Inbound::Responded(f0) => { let _: *const &'a dyn check::ResponseFrame = f0; }, check::Inbound::Held => (), check::Inbound::Resumed => (), check::Inbound::Closed => () } }
fn check_Inbound_traits<'a>(it: check::Inbound<'a>) -> impl Clone + Copy + Debug { it }
fn check_Interests(it: &check::Interests) { match it { check::Interests { .. } => () } }
const fn check_Interests_NONE() -> check::Interests { check::Interests::NONE }
const fn check_Interests_STARTED() -> check::Interests { check::Interests::STARTED }
const fn check_Interests_ELECTION() -> check::Interests { check::Interests::ELECTION }
const fn check_Interests_HIGH_WATERMARK() -> check::Interests { check::Interests::HIGH_WATERMARK }
const fn check_Interests_CURSORS() -> check::Interests { check::Interests::CURSORS }
const fn check_Interests_LOG() -> check::Interests { check::Interests::LOG }
const fn check_Interests_QUORUM_STATE() -> check::Interests { check::Interests::QUORUM_STATE }
const fn check_Interests_COMMITTED() -> check::Interests { check::Interests::COMMITTED }
const fn check_Interests_APPLIED() -> check::Interests { check::Interests::APPLIED }
const fn check_Interests_ASKED() -> check::Interests { check::Interests::ASKED }
const fn check_Interests_ANSWERED() -> check::Interests { check::Interests::ANSWERED }
const fn check_Interests_NOTED() -> check::Interests { check::Interests::NOTED }
const fn check_Interests_DOWN() -> check::Interests { check::Interests::DOWN }
const fn check_Interests_AUDITED() -> check::Interests { check::Interests::AUDITED }
const fn check_Interests_PANICKED() -> check::Interests { check::Interests::PANICKED }
const fn check_Interests_INVOKED() -> check::Interests { check::Interests::INVOKED }
const fn check_Interests_RETURNED() -> check::Interests { check::Interests::RETURNED }
const fn check_Interests_CONSUMED() -> check::Interests { check::Interests::CONSUMED }
const fn check_Interests_CALM() -> check::Interests { check::Interests::CALM }
const fn check_Interests_EXAMINED() -> check::Interests { check::Interests::EXAMINED }
const fn check_Interests_HANDED_OVER() -> check::Interests { check::Interests::HANDED_OVER }
const fn check_Interests_DRILLED() -> check::Interests { check::Interests::DRILLED }
const fn check_Interests_CLOSED() -> check::Interests { check::Interests::CLOSED }
const fn check_Interests_SHELVED() -> check::Interests { check::Interests::SHELVED }
const fn check_Interests_REFUSED_UNFAIRLY() -> check::Interests { check::Interests::REFUSED_UNFAIRLY }
const fn check_Interests_ELECTION_MESSAGE() -> check::Interests { check::Interests::ELECTION_MESSAGE }
const fn check_Interests_OUTBOUND() -> check::Interests { check::Interests::OUTBOUND }
const fn check_Interests_STEP() -> check::Interests { check::Interests::STEP }
const fn check_Interests_INBOUND() -> check::Interests { check::Interests::INBOUND }
const fn check_Interests_PROGRESS() -> check::Interests { check::Interests::PROGRESS }
fn check_Interests_places(a: check::Interests) -> impl Iterator<Item = usize> { check::Interests::places(a) }
fn check_Interests_overlap(a: check::Interests, b: check::Interests) -> bool { check::Interests::overlap(a, b) }
fn check_Interests_traits(it: check::Interests) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::ops::BitOr + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Judge(it: &check::Judge) { match it { check::Judge { .. } => () } }
fn check_Judge_new(a: &check::Options) -> check::Judge { check::Judge::new(a) }
fn check_Judge_of(a: Vec<Box<dyn check::Property>>) -> check::Judge { check::Judge::of(a) }
fn check_Judge_of_detailed(a: Vec<Box<dyn check::Property<check::Detailed>>>) -> check::Judge { check::Judge::of_detailed(a) }
fn check_Judge_observe<'s>(a: &'s mut check::Judge, b: &check::Observation<'_>) -> Option<check::Violation> { check::Judge::observe(a, b) }
fn check_Judge_observe_in_detail<'s>(a: &'s mut check::Judge, b: &check::Observation<'_>) -> Option<check::Detailed> { check::Judge::observe_in_detail(a, b) }
fn check_Judge_finish<'s>(a: &'s mut check::Judge, b: &check::End<'_>) -> Option<check::Violation> { check::Judge::finish(a, b) }
fn check_Judge_finish_in_detail<'s>(a: &'s mut check::Judge, b: &check::End<'_>) -> Option<check::Detailed> { check::Judge::finish_in_detail(a, b) }
fn check_Judge_undecided<'s>(a: &'s check::Judge) -> Option<String> { check::Judge::undecided(a) }
fn check_Judge_exercised<'s>(a: &'s check::Judge) -> std::collections::BTreeMap<&'static str, u64> { check::Judge::exercised(a) }
fn check_Judge_entries<'s>(a: &'s check::Judge) -> usize { check::Judge::entries(a) }
fn check_Judge_ledger<'s>(a: &'s check::Judge) -> &'s check::Ledger { check::Judge::ledger(a) }
fn check_Judge_traits(it: check::Judge) -> impl Debug { it }
const _: &str = check::KV_LINEARIZABLE;
const _: &str = check::LEADER_CHANGES;
fn check_Lapse(it: check::Lapse) -> check::DurabilityGap { it }
fn check_Ledger(it: &check::Ledger) { match it { check::Ledger { .. } => () } }
fn check_Ledger_enter<'s>(a: &'s mut check::Ledger, b: &check::Observation<'_>) -> check::Interests { check::Ledger::enter(a, b) }
fn check_Ledger_node<'s>(a: &'s check::Ledger, b: usize) -> Option<&'s check::Mirror> { check::Ledger::node(a, b) }
fn check_Ledger_nodes<'s>(a: &'s check::Ledger) -> &'s [check::Mirror] { check::Ledger::nodes(a) }
fn check_Ledger_committed<'s>(a: &'s check::Ledger) -> &'s check::MarkLog { check::Ledger::committed(a) }
fn check_Ledger_committed_before<'s>(a: &'s check::Ledger) -> usize { check::Ledger::committed_before(a) }
fn check_Ledger_freshly_committed<'s>(a: &'s check::Ledger) -> impl Iterator<Item = &'s check::BatchMark> { check::Ledger::freshly_committed(a) }
fn check_Ledger_unbacked<'s>(a: &'s check::Ledger) -> Option<ids::Offset> { check::Ledger::unbacked(a) }
fn check_Ledger_committed_end<'s>(a: &'s check::Ledger) -> ids::Offset { check::Ledger::committed_end(a) }
fn check_Ledger_committed_in<'s>(a: &'s check::Ledger, b: usize) -> ids::Epoch { check::Ledger::committed_in(a, b) }
fn check_Ledger_committed_at<'s>(a: &'s check::Ledger, b: ids::Offset) -> Option<&'s check::BatchMark> { check::Ledger::committed_at(a, b) }
fn check_Ledger_committed_from<'s>(a: &'s check::Ledger, b: ids::Offset) -> impl Iterator<Item = &'s check::BatchMark> { check::Ledger::committed_from(a, b) }
fn check_Ledger_granted<'s>(a: &'s check::Ledger, b: ids::Epoch, c: usize) -> Option<ids::ReplicaKey> { check::Ledger::granted(a, b, c) }
fn check_Ledger_unshared<'s>(a: &'s check::Ledger) -> usize { check::Ledger::unshared(a) }
fn check_Ledger_epoch_max_before<'s>(a: &'s check::Ledger) -> ids::Epoch { check::Ledger::epoch_max_before(a) }
fn check_Ledger_traits(it: check::Ledger) -> impl Debug + Default + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_MarkLog(it: &check::MarkLog) { match it { check::MarkLog { .. } => () } }
const fn check_MarkLog_EMPTY() -> &'static check::MarkLog { check::MarkLog::EMPTY }
fn check_MarkLog_len<'s>(a: &'s check::MarkLog) -> usize { check::MarkLog::len(a) }
fn check_MarkLog_is_empty<'s>(a: &'s check::MarkLog) -> bool { check::MarkLog::is_empty(a) }
fn check_MarkLog_get<'s>(a: &'s check::MarkLog, b: usize) -> Option<&'s check::BatchMark> { check::MarkLog::get(a, b) }
fn check_MarkLog_first<'s>(a: &'s check::MarkLog) -> Option<&'s check::BatchMark> { check::MarkLog::first(a) }
fn check_MarkLog_last<'s>(a: &'s check::MarkLog) -> Option<&'s check::BatchMark> { check::MarkLog::last(a) }
fn check_MarkLog_iter<'s>(a: &'s check::MarkLog) -> impl Iterator<Item = &'s check::BatchMark> { check::MarkLog::iter(a) }
fn check_MarkLog_iter_from<'s>(a: &'s check::MarkLog, b: usize) -> impl Iterator<Item = &'s check::BatchMark> { check::MarkLog::iter_from(a, b) }
fn check_MarkLog_partition_point<'s>(a: &'s check::MarkLog, b: impl FnMut(&check::BatchMark) -> bool) -> usize { check::MarkLog::partition_point(a, b) }
fn check_MarkLog_find<'s>(a: &'s check::MarkLog, b: ids::Offset) -> Option<usize> { check::MarkLog::find(a, b) }
fn check_MarkLog_find_near<'s>(a: &'s check::MarkLog, b: usize, c: ids::Offset) -> Option<usize> { check::MarkLog::find_near(a, b, c) }
fn check_MarkLog_at<'s>(a: &'s check::MarkLog, b: ids::Offset) -> Option<check::BatchMark> { check::MarkLog::at(a, b) }
fn check_MarkLog_find_end<'s>(a: &'s check::MarkLog, b: ids::Offset) -> Option<usize> { check::MarkLog::find_end(a, b) }
fn check_MarkLog_push<'s>(a: &'s mut check::MarkLog, b: check::BatchMark) { check::MarkLog::push(a, b) }
fn check_MarkLog_truncate<'s>(a: &'s mut check::MarkLog, b: usize) { check::MarkLog::truncate(a, b) }
fn check_MarkLog_share<'s>(a: &'s mut check::MarkLog, b: &check::MarkLog) { check::MarkLog::share(a, b) }
fn check_MarkLog_unshared<'s>(a: &'s check::MarkLog) -> usize { check::MarkLog::unshared(a) }
fn check_MarkLog_traits(it: check::MarkLog) -> impl Clone + Debug + Default + std::iter::Extend<check::BatchMark> + std::iter::FromIterator<check::BatchMark> + std::ops::Index<usize> + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Mirror(it: &check::Mirror) { match it { check::Mirror { state, before, incarnation, log, durable, kept, removed, removed_durable, election, election_before, time, .. } => { let _: *const Option<check::State> = state; let _: *const Option<check::State> = before; let _: *const u32 = incarnation; let _: *const check::MarkLog = log; let _: *const usize = durable; let _: *const usize = kept; let _: *const Vec<check::BatchMark> = removed; let _: *const usize = removed_durable; let _: *const _ = election; let _: *const _ = election_before; let _: *const check::NodeTime = time; } } }
fn check_Mirror_holds<'s>(a: &'s check::Mirror, b: &check::BatchMark) -> bool { check::Mirror::holds(a, b) }
fn check_Mirror_lost_log<'s>(a: &'s check::Mirror) -> &'s check::MarkLog { check::Mirror::lost_log(a) }
fn check_Mirror_lost<'s>(a: &'s check::Mirror, b: &check::BatchMark, c: &check::DiskView<'_>) -> bool { check::Mirror::lost(a, b, c) }
fn check_Mirror_added<'s>(a: &'s check::Mirror) -> impl Iterator<Item = &'s check::BatchMark> { check::Mirror::added(a) }
fn check_Mirror_may_send_since<'s>(a: &'s check::Mirror) -> Option<time::Instant> { check::Mirror::may_send_since(a) }
fn check_Mirror_traits(it: check::Mirror) -> impl Debug + Default + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = check::NO_BUSY_LOOP;
fn check_NodeSettings_majority<'s>(a: &'s check::NodeSettings) -> usize { check::NodeSettings::majority(a) }
fn check_NodeSettings_traits(it: check::NodeSettings) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_NodeTime(it: &check::NodeTime) { match it { check::NodeTime { settings, now, running_since, disk_idle_since, election_written_at, .. } => { let _: *const check::NodeSettings = settings; let _: *const time::Now = now; let _: *const time::Instant = running_since; let _: *const Option<time::Instant> = disk_idle_since; let _: *const time::Instant = election_written_at; } } }
fn check_NodeTime_late_by<'s>(a: &'s check::NodeTime, b: time::Instant) -> Option<std::time::Duration> { check::NodeTime::late_by(a, b) }
fn check_NodeTime_early_by<'s>(a: &'s check::NodeTime, b: time::Instant) -> Option<std::time::Duration> { check::NodeTime::early_by(a, b) }
fn check_NodeTime_traits(it: check::NodeTime) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: [(&str, &str); 2] = check::OF_SCENARIOS;
const _: [&str; 4] = check::OF_STEPS;
fn check_Observation<'a>(it: &check::Observation<'a>) { match it { check::Observation { at, node, incarnation, disks, what } => { let _: *const time::Instant = at; let _: *const usize = node; let _: *const u32 = incarnation; let _: *const &'a dyn check::Disks = disks; let _: *const check::ObservedEvent<'a> = what; } } }
const fn check_Observation_NO_NODE() -> usize { check::Observation::NO_NODE }
fn check_Observation_traits<'a>(it: check::Observation<'a>) -> impl Clone + Copy + Debug { it }
fn check_ObservedEvent<'a>(it: &check::ObservedEvent<'a>) { match it { check::ObservedEvent::Step(f0) => { let _: *const &'a check::Step<'a> = f0; }, check::ObservedEvent::Started { view, recovered } => { let _: *const raft::view::View<'a> = view; let _: *const &'a log::recovery::Recovered = recovered; }, check::ObservedEvent::Stepped { view } => { let _: *const raft::view::View<'a> = view; }, check::ObservedEvent::Applied { batches, end, machine } => { let _: *const &'a [record::batch::RecordBatch] = batches; let _: *const ids::Offset = end; let _: *const u64 = machine; }, check::ObservedEvent::Asked { request } => { let _: *const &'a raft::message::Request = request; }, check::ObservedEvent::Answered { request, response } => { let _: *const &'a raft::message::Request = request; let _: *const &'a raft::message::Response = response; }, check::ObservedEvent::Outbound { connection, what } => { let _: *const u64 = connection; let _: *const check::Outbound<'a> = what; }, check::ObservedEvent::Inbound { connection, what } => { let _: *const u64 = connection; let _: *const check::Inbound<'a> = what; }, check::ObservedEvent::Progress(f0) => { let _: *const &'a [raft::view::Progress] = f0; }, check::ObservedEvent::Noted(f0) => { let _: *const &'a raft::note::Note = f0; }, check::ObservedEvent::Closed => (), check::ObservedEvent::Shelved(f0) => { let _: *const &'a check::FilesAtRest<'a> = f0; }, check::ObservedEvent::Down { power } => { let _: *const bool = power; }, check::ObservedEvent::Audited { recovered } => { let _: *const &'a log::recovery::Recovered = recovered; }, check::ObservedEvent::Panicked { message } => { let _: *const &'a str = message; }, check::ObservedEvent::Invoked { index, operation } => { let _: *const usize = index; let _: *const &'a history::Operation = operation; }, check::ObservedEvent::Returned { index, operation } => { let _: *const usize = index; let _: *const &'a history::Operation = operation; }, check::ObservedEvent::Consumed { from, batches, high_watermark } => { let _: *const ids::Offset = from; let _: *const &'a [record::batch::RecordBatch] = batches; let _: *const ids::Offset = high_watermark; }, check::ObservedEvent::RefusedUnfairly { client, error } => { let _: *const usize = client; let _: *const &'a str = error; }, check::ObservedEvent::Calm => (), check::ObservedEvent::HandedOver(f0) => { let _: *const check::Handover = f0; }, check::ObservedEvent::Drilled(f0) => { let _: *const check::Drill = f0; }, check::ObservedEvent::Examined { finding, prompt } => { let _: *const Option<&'a check::Examined> = finding; let _: *const std::time::Duration = prompt; } } }
fn check_ObservedEvent_traits<'a>(it: check::ObservedEvent<'a>) -> impl Clone + Copy + Debug { it }
fn check_Options(it: &check::Options) { match it { check::Options { waive, canary } => { let _: *const Vec<String> = waive; let _: *const check::Canary = canary; } } }
fn check_Options_traits(it: check::Options) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Outbound<'a>(it: &check::Outbound<'a>) { match it { check::Outbound::Opened { peer } => { let _: *const usize = peer; }, check::Outbound::Sent { request, version, pause } => { let _: *const &'a raft::message::Request = request; let _: *const i16 = version; let _: *const std::time::Duration = pause; }, check::Outbound::Received { response } => { let _: *const &'a raft::message::Response = response; }, check::Outbound::Closed => () } }
fn check_Outbound_traits<'a>(it: check::Outbound<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
#[derive(Debug)] struct check_Property_required;
impl<V> check::Property<V> for check_Property_required { fn name(self: &Self) -> &'static str { loop {} } fn statement(self: &Self) -> &'static str { loop {} } fn exercised(self: &Self) -> u64 { loop {} } }
#[derive(Debug)] struct check_Property_all;
impl<V> check::Property<V> for check_Property_all { fn name(self: &Self) -> &'static str { loop {} } fn statement(self: &Self) -> &'static str { loop {} } fn interests(self: &Self) -> check::Interests { loop {} } fn observe(self: &mut Self, _: &check::Seen<'_>) -> Result<(), V> { loop {} } fn finish(self: &mut Self, _: &check::End<'_>, _: &check::Ledger) -> Result<(), V> { loop {} } fn undecided(self: &Self) -> Option<&str> { loop {} } fn entries(self: &Self) -> usize { loop {} } fn is_liveness(self: &Self) -> bool { loop {} } fn exercised(self: &Self) -> u64 { loop {} } fn fails(self: &Self, _: &check::Seen<'_>, _: String) -> Result<(), check::Violation> { loop {} } fn fails_in_the_end(self: &Self, _: &check::End<'_>, _: Option<usize>, _: String) -> Result<(), check::Violation> { loop {} } }
fn check_Property_dyn<V>(_: &dyn check::Property<V>) {}
#[derive(Debug)] struct check_ResponseFrame_required;
impl check::ResponseFrame for check_ResponseFrame_required { fn read(self: &Self, _: &check::ClientRequest) -> Option<check::ClientResponse> { loop {} } }
#[derive(Debug)] struct check_ResponseFrame_all;
impl check::ResponseFrame for check_ResponseFrame_all { fn read(self: &Self, _: &check::ClientRequest) -> Option<check::ClientResponse> { loop {} } }
fn check_ResponseFrame_dyn(_: &dyn check::ResponseFrame) {}
fn check_Rest(it: check::Rest) -> check::IdleReason { it }
fn check_Seen<'a>(it: &check::Seen<'a>) { match it { check::Seen { observation, kinds, ledger } => { let _: *const &'a check::Observation<'a> = observation; let _: *const check::Interests = kinds; let _: *const &'a check::Ledger = ledger; } } }
fn check_Seen_traits<'a>(it: check::Seen<'a>) -> impl Clone + Copy + Debug { it }
fn check_Settle(it: &check::Settle) { match it { check::Settle { began, leader_within } => { let _: *const time::Instant = began; let _: *const std::time::Duration = leader_within; } } }
fn check_Settle_traits(it: check::Settle) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Shelf<'a>(it: check::Shelf<'a>) -> check::FilesAtRest<'a> { it }
fn check_State(it: &check::State) { match it { check::State { key, role, epoch, leader, vote, withholds_vote, high_watermark, log_start, flushed, log_end } => { let _: *const ids::ReplicaKey = key; let _: *const raft::view::RoleKind = role; let _: *const ids::Epoch = epoch; let _: *const Option<ids::ReplicaId> = leader; let _: *const Option<ids::ReplicaKey> = vote; let _: *const bool = withholds_vote; let _: *const Option<ids::Offset> = high_watermark; let _: *const ids::Offset = log_start; let _: *const ids::Offset = flushed; let _: *const ids::Offset = log_end; } } }
fn check_State_traits(it: check::State) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_Step<'a>(it: &check::Step<'a>) { match it { check::Step { now, input, was_paused, is_writing, is_reading } => { let _: *const time::Now = now; let _: *const check::StepInput<'a> = input; let _: *const bool = was_paused; let _: *const bool = is_writing; let _: *const bool = is_reading; } } }
fn check_Step_traits<'a>(it: check::Step<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_StepInput<'a>(it: &check::StepInput<'a>) { match it { check::StepInput::Start(f0) => { let _: *const &'a check::NodeSettings = f0; }, check::StepInput::Tick => (), check::StepInput::DiskDone => (), check::StepInput::Resign => (), check::StepInput::Shutdown { deadline } => { let _: *const time::Instant = deadline; }, check::StepInput::Accepted { connection } => { let _: *const u64 = connection; }, check::StepInput::Closed { connection } => { let _: *const u64 = connection; }, check::StepInput::PeerRequest { connection, request } => { let _: *const u64 = connection; let _: *const &'a raft::message::Request = request; }, check::StepInput::PeerResponse { connection, response } => { let _: *const u64 = connection; let _: *const &'a raft::message::Response = response; }, check::StepInput::ClientRequest { connection, request } => { let _: *const u64 = connection; let _: *const Option<check::ClientRequest> = request; }, check::StepInput::Other => () } }
fn check_StepInput_traits<'a>(it: check::StepInput<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = check::UNTIL;
fn check_Violation(it: &check::Violation) { match it { check::Violation { property, message, at, node } => { let _: *const &'static str = property; let _: *const String = message; let _: *const time::Instant = at; let _: *const Option<usize> = node; } } }
fn check_Violation_traits(it: check::Violation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_What<'a>(it: check::What<'a>) -> check::ObservedEvent<'a> { it }
fn check_WorkDone(it: &check::WorkDone) { match it { check::WorkDone { steps_in_busiest_second, connects_in_busiest_second, connects_max, idle_ticks, unflushed_bytes_most, unflushed_bytes_allowed, forgotten } => { let _: *const u64 = steps_in_busiest_second; let _: *const u64 = connects_in_busiest_second; let _: *const u64 = connects_max; let _: *const u64 = idle_ticks; let _: *const u64 = unflushed_bytes_most; let _: *const u64 = unflushed_bytes_allowed; let _: *const Option<(&'static str, std::time::Duration)> = forgotten; } } }
fn check_WorkDone_traits(it: check::WorkDone) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn check_all() -> Vec<(&'static str, &'static str)> { check::all() }
fn check_is_liveness(a: &str) -> bool { check::is_liveness(a) }
fn check_missing(a: &str, b: check::Evidence) -> Vec<&'static str> { check::missing(a, b) }
fn check_unjudged(a: check::Evidence) -> impl Iterator<Item = &'static str> { check::unjudged(a) }
