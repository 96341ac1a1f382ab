//! `kraftbed::history` as released. Generated; never edit it.

use crate::*;

use kraftbed::history::{self as _};
fn history_Ask(it: history::Ask) -> history::Invocation { it }
fn history_ClientId(it: &history::ClientId) { match it { history::ClientId(f0) => { let _: *const u32 = f0; } } }
fn history_ClientId_traits(it: history::ClientId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_Completion(it: &history::Completion) { match it { history::Completion::Appended { offset } => { let _: *const u64 = offset; }, history::Completion::Tail { end } => { let _: *const u64 = end; }, history::Completion::Read { values, next } => { let _: *const Vec<(u64, u64)> = values; let _: *const u64 = next; }, history::Completion::Got { value } => { let _: *const Option<u64> = value; }, history::Completion::Put { offset } => { let _: *const u64 = offset; }, history::Completion::Compared { offset, found } => { let _: *const u64 = offset; let _: *const Option<u64> = found; }, history::Completion::Unreadable { reason } => { let _: *const String = reason; } } }
fn history_Completion_traits(it: history::Completion) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_Invocation(it: &history::Invocation) { match it { history::Invocation::Append { values } => { let _: *const Vec<u64> = values; }, history::Invocation::Tail => (), history::Invocation::Read { from } => { let _: *const u64 = from; }, history::Invocation::Get { key } => { let _: *const u32 = key; }, history::Invocation::Put { key, value } => { let _: *const u32 = key; let _: *const u64 = value; }, history::Invocation::Cas { key, from, to } => { let _: *const u32 = key; let _: *const Option<u64> = from; let _: *const u64 = to; } } }
fn history_Invocation_key<'s>(a: &'s history::Invocation) -> Option<u32> { history::Invocation::key(a) }
fn history_Invocation_traits(it: history::Invocation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_Model(it: history::Model) -> history::model::Model { it }
fn history_Operation(it: &history::Operation) { match it { history::Operation { client, ask, invoked, returned, outcome } => { let _: *const history::ClientId = client; let _: *const history::Invocation = ask; let _: *const time::Instant = invoked; let _: *const Option<time::Instant> = returned; let _: *const history::Outcome = outcome; } } }
fn history_Operation_traits(it: history::Operation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_Outcome(it: &history::Outcome) { match it { history::Outcome::Ok(f0) => { let _: *const history::Completion = f0; }, history::Outcome::Failed => (), history::Outcome::Open => () } }
fn history_Outcome_traits(it: history::Outcome) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_Recorder(it: history::Recorder) -> history::recorder::Recorder { it }
fn history_Told(it: history::Told) -> history::Completion { it }
use kraftbed::history::engine::{self as _};
use kraftbed::history::format::{self as _};
use kraftbed::history::model::{self as _};
use kraftbed::history::objects::{self as _};
use kraftbed::history::recorder::{self as _};
use kraftbed::history::value::{self as _};
fn history_engine_Budget<'b>(it: &history::engine::Budget<'b>) { match it { history::engine::Budget { steps_max, bytes_max, is_over } => { let _: *const u64 = steps_max; let _: *const u64 = bytes_max; let _: *const &'b (dyn Fn() -> bool + Sync) = is_over; } } }
const fn history_engine_Budget_BOUNDLESS() -> history::engine::Budget<'static> { history::engine::Budget::BOUNDLESS }
fn history_engine_Budget_traits<'b>(it: history::engine::Budget<'b>) -> impl Clone + Copy + Send + Sync { it }
fn history_engine_Exhausted(it: &history::engine::Exhausted) { match it { history::engine::Exhausted::Steps => (), history::engine::Exhausted::Memory => (), history::engine::Exhausted::Time => (), history::engine::Exhausted::Width => () } }
fn history_engine_Exhausted_name(a: history::engine::Exhausted) -> &'static str { history::engine::Exhausted::name(a) }
fn history_engine_Exhausted_traits(it: history::engine::Exhausted) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::history::engine::bits::{self as _};
use kraftbed::history::engine::core::{self as _};
use kraftbed::history::engine::decide::{self as _};
use kraftbed::history::engine::finished::{self as _};
use kraftbed::history::engine::gaps::{self as _};
use kraftbed::history::engine::locks::{self as _};
use kraftbed::history::engine::log::{self as _};
use kraftbed::history::engine::log_core::{self as _};
use kraftbed::history::engine::orders::{self as _};
use kraftbed::history::engine::producer::{self as _};
use kraftbed::history::engine::proof::{self as _};
use kraftbed::history::engine::queue::{self as _};
use kraftbed::history::engine::search::{self as _};
use kraftbed::history::engine::sets::{self as _};
use kraftbed::history::engine::sweep::{self as _};
use kraftbed::history::engine::told::{self as _};
use kraftbed::history::engine::witness::{self as _};
use kraftbed::history::engine::words::{self as _};
use kraftbed::history::engine::zones::{self as _};
fn history_engine_bits_Bits<const N: usize>(it: &history::engine::bits::Bits<N>) { match it { history::engine::bits::Bits { .. } => () } }
const fn history_engine_bits_Bits_EMPTY<const N: usize>() -> history::engine::bits::Bits<N> { history::engine::bits::Bits::EMPTY }
fn history_engine_bits_Bits_has<'s, const N: usize>(a: &'s history::engine::bits::Bits<N>, b: usize) -> bool { history::engine::bits::Bits::has(a, b) }
fn history_engine_bits_Bits_set<'s, const N: usize>(a: &'s mut history::engine::bits::Bits<N>, b: usize) { history::engine::bits::Bits::set(a, b) }
fn history_engine_bits_Bits_clear<'s, const N: usize>(a: &'s mut history::engine::bits::Bits<N>, b: usize) { history::engine::bits::Bits::clear(a, b) }
fn history_engine_bits_Bits_is_within<'s, const N: usize>(a: &'s history::engine::bits::Bits<N>, b: &history::engine::bits::Bits<N>) -> bool { history::engine::bits::Bits::is_within(a, b) }
fn history_engine_bits_Bits_without<'s, const N: usize>(a: &'s history::engine::bits::Bits<N>, b: &history::engine::bits::Bits<N>) -> history::engine::bits::Members<N> { history::engine::bits::Bits::without(a, b) }
fn history_engine_bits_Bits_words<'s, const N: usize>(a: &'s history::engine::bits::Bits<N>) -> &'s [u64; N] { history::engine::bits::Bits::words(a) }
fn history_engine_bits_Bits_traits<const N: usize>(it: history::engine::bits::Bits<N>) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_bits_Members<const N: usize>(it: &history::engine::bits::Members<N>) { match it { history::engine::bits::Members { .. } => () } }
fn history_engine_bits_Members_traits<const N: usize>(it: history::engine::bits::Members<N>) -> impl Iterator + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_core_Core(it: &history::engine::core::Core) { match it { history::engine::core::Core { start, entries, is_minimal } => { let _: *const history::model::Start = start; let _: *const Vec<history::objects::Entry> = entries; let _: *const bool = is_minimal; } } }
fn history_engine_core_Core_kind<'s>(a: &'s history::engine::core::Core) -> &'static str { history::engine::core::Core::kind(a) }
fn history_engine_core_Core_required<'s>(a: &'s history::engine::core::Core) -> impl Iterator<Item = &'s history::objects::Entry> { history::engine::core::Core::required(a) }
fn history_engine_core_Core_traits(it: history::engine::core::Core) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_core_beside(a: &[history::objects::Entry], b: &[u32]) -> Vec<history::objects::Entry> { history::engine::core::beside(a, b) }
fn history_engine_core_shrink(a: Vec<history::objects::Entry>, b: history::model::Start, c: bool, d: impl FnMut(&[history::objects::Entry], history::model::Start) -> Option<bool>) -> history::engine::core::Core { history::engine::core::shrink(a, b, c, d) }
fn history_engine_core_until(a: &[history::objects::Entry], b: u32) -> Vec<history::objects::Entry> { history::engine::core::until(a, b) }
fn history_engine_decide_Decision(it: &history::engine::decide::Decision) { match it { history::engine::decide::Decision { verdict, engine, effort } => { let _: *const history::engine::decide::Verdict = verdict; let _: *const history::engine::decide::Engine = engine; let _: *const history::engine::search::SearchCost = effort; } } }
fn history_engine_decide_Decision_traits(it: history::engine::decide::Decision) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_decide_Engine(it: &history::engine::decide::Engine) { match it { history::engine::decide::Engine::Zones => (), history::engine::decide::Engine::Queue => (), history::engine::decide::Engine::Sets => (), history::engine::decide::Engine::Locks => (), history::engine::decide::Engine::Search => (), history::engine::decide::Engine::Witness => () } }
fn history_engine_decide_Engine_name(a: history::engine::decide::Engine) -> &'static str { history::engine::decide::Engine::name(a) }
fn history_engine_decide_Engine_traits(it: history::engine::decide::Engine) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_decide_Part(it: &history::engine::decide::Part) { match it { history::engine::decide::Part { key, entries } => { let _: *const (history::objects::Name, Option<history::objects::Name>) = key; let _: *const Vec<history::objects::Entry> = entries; } } }
fn history_engine_decide_Part_traits(it: history::engine::decide::Part) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_decide_Refutation(it: &history::engine::decide::Refutation) { match it { history::engine::decide::Refutation { conflict, blocked, prefix } => { let _: *const Vec<history::objects::Entry> = conflict; let _: *const Option<history::objects::Entry> = blocked; let _: *const Vec<history::objects::Entry> = prefix; } } }
fn history_engine_decide_Refutation_traits(it: history::engine::decide::Refutation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_decide_Refutation_traits1(it: history::engine::decide::Verdict) -> impl From<history::engine::decide::Refutation> { it }
fn history_engine_decide_Verdict(it: &history::engine::decide::Verdict) { match it { history::engine::decide::Verdict::Linearizable => (), history::engine::decide::Verdict::NotLinearizable(f0) => { let _: *const history::engine::decide::Refutation = f0; }, history::engine::decide::Verdict::Undecided(f0) => { let _: *const history::engine::Exhausted = f0; } } }
fn history_engine_decide_Verdict_traits(it: history::engine::decide::Verdict) -> impl Clone + Debug + Eq + From<history::engine::decide::Refutation> + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_decide_by_search(a: &history::objects::ObjectHistory, b: &[history::objects::Entry], c: history::model::Start, d: &history::engine::Budget<'_>) -> history::engine::decide::Decision { history::engine::decide::by_search(a, b, c, d) }
fn history_engine_decide_by_witness(a: &history::objects::ObjectHistory, b: &[history::objects::Entry], c: &[u32]) -> Result<history::engine::decide::Decision, history::objects::Entry> { history::engine::decide::by_witness(a, b, c) }
fn history_engine_decide_conflict_of(a: &history::objects::ObjectHistory, b: &history::engine::decide::Refutation, c: &history::engine::Budget<'_>) -> history::engine::core::Core { history::engine::decide::conflict_of(a, b, c) }
fn history_engine_decide_core_of(a: &history::objects::ObjectHistory, b: &history::engine::decide::Refutation, c: &history::engine::Budget<'_>) -> history::engine::core::Core { history::engine::decide::core_of(a, b, c) }
fn history_engine_decide_decide(a: &history::objects::ObjectHistory, b: &history::engine::decide::Part, c: &history::engine::Budget<'_>) -> history::engine::decide::Decision { history::engine::decide::decide(a, b, c) }
fn history_engine_decide_earliest(a: &history::objects::ObjectHistory, b: &[history::engine::decide::Part], c: (usize, &history::engine::decide::Refutation), d: &history::engine::Budget<'_>) -> (usize, history::engine::decide::Refutation) { history::engine::decide::earliest(a, b, c, d) }
fn history_engine_decide_parts(a: &history::objects::ObjectHistory) -> Vec<history::engine::decide::Part> { history::engine::decide::parts(a) }
fn history_engine_finished_check(a: &[history::Operation], b: history::model::Model) -> Result<(), history::engine::log::Violation> { history::engine::finished::check(a, b) }
fn history_engine_finished_check_within(a: &[history::Operation], b: history::model::Model, c: &dyn Fn() -> bool) -> Option<Result<(), history::engine::log::Violation>> { history::engine::finished::check_within(a, b, c) }
fn history_engine_gaps_Gaps(it: &history::engine::gaps::Gaps) { match it { history::engine::gaps::Gaps { .. } => () } }
fn history_engine_gaps_Gaps_insert<'s>(a: &'s mut history::engine::gaps::Gaps, b: u64, c: u64, d: usize) { history::engine::gaps::Gaps::insert(a, b, c, d) }
fn history_engine_gaps_Gaps_get<'s>(a: &'s history::engine::gaps::Gaps, b: u64) -> Option<usize> { history::engine::gaps::Gaps::get(a, b) }
fn history_engine_gaps_Gaps_traits(it: history::engine::gaps::Gaps) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_locks_conflict(a: &[history::objects::Entry], b: history::model::Start) -> Option<history::engine::core::Core> { history::engine::locks::conflict(a, b) }
fn history_engine_locks_core(a: &[history::objects::Entry], b: history::model::Start) -> Option<history::engine::core::Core> { history::engine::locks::core(a, b) }
fn history_engine_locks_is_impossible(a: &[history::objects::Entry], b: history::model::Start) -> bool { history::engine::locks::is_impossible(a, b) }
fn history_engine_locks_order(a: &[history::objects::Entry], b: bool) -> Result<Vec<u32>, (u32, Vec<u32>)> { history::engine::locks::order(a, b) }
fn history_engine_log_Anomaly(it: &history::engine::log::Anomaly) { match it { history::engine::log::Anomaly::LostWrite => (), history::engine::log::Anomaly::Duplicate => (), history::engine::log::Anomaly::SharedOffset => (), history::engine::log::Anomaly::Rewritten => (), history::engine::log::Anomaly::TornBatch => (), history::engine::log::Anomaly::DirtyRead => (), history::engine::log::Anomaly::Invented => (), history::engine::log::Anomaly::Nonmonotonic => (), history::engine::log::Anomaly::StaleTail => (), history::engine::log::Anomaly::Reordered => (), history::engine::log::Anomaly::OutOfSequence => (), history::engine::log::Anomaly::Unreadable => () } }
fn history_engine_log_Anomaly_kind(a: history::engine::log::Anomaly) -> &'static str { history::engine::log::Anomaly::kind(a) }
fn history_engine_log_Anomaly_name(a: history::engine::log::Anomaly) -> &'static str { history::engine::log::Anomaly::name(a) }
fn history_engine_log_Anomaly_traits(it: history::engine::log::Anomaly) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_log_LogMonitor(it: &history::engine::log::LogMonitor) { match it { history::engine::log::LogMonitor { .. } => () } }
fn history_engine_log_LogMonitor_new() -> history::engine::log::LogMonitor { history::engine::log::LogMonitor::new() }
fn history_engine_log_LogMonitor_answers<'s>(a: &'s history::engine::log::LogMonitor) -> u64 { history::engine::log::LogMonitor::answers(a) }
fn history_engine_log_LogMonitor_on_invoked<'s>(a: &'s mut history::engine::log::LogMonitor, b: usize, c: &history::Operation) { history::engine::log::LogMonitor::on_invoked(a, b, c) }
fn history_engine_log_LogMonitor_on_returned<'s>(a: &'s mut history::engine::log::LogMonitor, b: usize, c: &history::Operation) -> Result<(), history::engine::log::Violation> { history::engine::log::LogMonitor::on_returned(a, b, c) }
fn history_engine_log_LogMonitor_traits(it: history::engine::log::LogMonitor) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u64 = history::engine::log::OFFSET_MAX;
fn history_engine_log_Violation(it: &history::engine::log::Violation) { match it { history::engine::log::Violation { anomaly, message, operations } => { let _: *const history::engine::log::Anomaly = anomaly; let _: *const String = message; let _: *const Vec<usize> = operations; } } }
fn history_engine_log_Violation_traits(it: history::engine::log::Violation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_log_check(a: &[history::Operation]) -> Result<(), history::engine::log::Violation> { history::engine::log::check(a) }
fn history_engine_log_check_within(a: &[history::Operation], b: &dyn Fn() -> bool) -> Option<Result<(), history::engine::log::Violation>> { history::engine::log::check_within(a, b) }
fn history_engine_log_core_relaxed(a: &[history::Operation], b: &[usize]) -> (Vec<history::Operation>, Vec<usize>) { history::engine::log_core::relaxed(a, b) }
fn history_engine_log_core_shrink(a: &[history::Operation], b: &[usize], c: impl Fn(&[history::Operation]) -> Result<(), history::engine::log::Violation>) -> history::engine::log::Violation { history::engine::log_core::shrink(a, b, c) }
fn history_engine_orders_DeadEnd(it: &history::engine::orders::DeadEnd) { match it { history::engine::orders::DeadEnd { order, held, next } => { let _: *const Vec<history::objects::Entry> = order; let _: *const Vec<history::engine::orders::Held> = held; let _: *const Vec<(history::objects::Entry, Vec<(history::objects::Entry, history::engine::orders::UnusableReason)>)> = next; } } }
fn history_engine_orders_DeadEnd_traits(it: history::engine::orders::DeadEnd) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_orders_Held(it: &history::engine::orders::Held) { match it { history::engine::orders::Held::AnythingBut(f0) => { let _: *const std::collections::BTreeSet<history::objects::Name> = f0; }, history::engine::orders::Held::Value(f0) => { let _: *const history::objects::Name = f0; }, history::engine::orders::Held::Text(f0) => { let _: *const String = f0; }, history::engine::orders::Held::Unobserved => (), history::engine::orders::Held::Elements(f0) => { let _: *const Vec<history::objects::Name> = f0; } } }
fn history_engine_orders_Held_traits(it: history::engine::orders::Held) -> impl Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_orders_ObjectState(it: history::engine::orders::ObjectState) -> history::engine::orders::Held { it }
fn history_engine_orders_UnusableReason(it: &history::engine::orders::UnusableReason) { match it { history::engine::orders::UnusableReason::Placed => (), history::engine::orders::UnusableReason::NeedsOther => (), history::engine::orders::UnusableReason::TooLate => () } }
fn history_engine_orders_UnusableReason_traits(it: history::engine::orders::UnusableReason) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_orders_Useless(it: history::engine::orders::Useless) -> history::engine::orders::UnusableReason { it }
fn history_engine_orders_dead_ends(a: &history::objects::ObjectHistory, b: &history::engine::core::Core) -> Vec<history::engine::orders::DeadEnd> { history::engine::orders::dead_ends(a, b) }
fn history_engine_producer_check(a: &[history::Operation]) -> Result<(), history::engine::log::Violation> { history::engine::producer::check(a) }
fn history_engine_proof_holds(a: &mut impl history::engine::search::Object, b: &[history::engine::search::Op], c: &[u32]) -> bool { history::engine::proof::holds(a, b, c) }
fn history_engine_queue_Queues(it: &history::engine::queue::Queues) { match it { history::engine::queue::Queues::Legal => (), history::engine::queue::Queues::Conflict(f0) => { let _: *const Vec<u32> = f0; } } }
fn history_engine_queue_Queues_traits(it: history::engine::queue::Queues) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_queue_decide(a: &[history::objects::Entry]) -> Option<history::engine::queue::Queues> { history::engine::queue::decide(a) }
fn history_engine_search_Effort(it: history::engine::search::Effort) -> history::engine::search::SearchCost { it }
fn history_engine_search_Found(it: &history::engine::search::Found) { match it { history::engine::search::Found::Order(f0) => { let _: *const Vec<u32> = f0; }, history::engine::search::Found::Blocked { op, prefix } => { let _: *const u32 = op; let _: *const Vec<u32> = prefix; }, history::engine::search::Found::Undecided(f0) => { let _: *const history::engine::Exhausted = f0; } } }
fn history_engine_search_Found_traits(it: history::engine::search::Found) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
#[derive(Debug)] struct history_engine_search_Object_required;
impl history::engine::search::Object for history_engine_search_Object_required { fn starts(self: &Self) -> Vec<u32> { loop {} } fn step(self: &mut Self, _: u32, _: usize) -> Option<u32> { loop {} } fn leads_to(self: &Self, _: u32, _: usize) -> bool { loop {} } fn sets_up(self: &Self, _: usize, _: usize) -> bool { loop {} } fn last_setup(self: &Self, _: usize) -> Option<u32> { loop {} } fn bytes(self: &Self) -> u64 { loop {} } }
#[derive(Debug)] struct history_engine_search_Object_all;
impl history::engine::search::Object for history_engine_search_Object_all { fn starts(self: &Self) -> Vec<u32> { loop {} } fn step(self: &mut Self, _: u32, _: usize) -> Option<u32> { loop {} } fn leads_to(self: &Self, _: u32, _: usize) -> bool { loop {} } fn sets_up(self: &Self, _: usize, _: usize) -> bool { loop {} } fn last_setup(self: &Self, _: usize) -> Option<u32> { loop {} } fn bytes(self: &Self) -> u64 { loop {} } }
fn history_engine_search_Object_dyn(_: &dyn history::engine::search::Object) {}
fn history_engine_search_Op(it: &history::engine::search::Op) { match it { history::engine::search::Op { call, ret, class, is_read } => { let _: *const u32 = call; let _: *const u32 = ret; let _: *const u64 = class; let _: *const bool = is_read; } } }
fn history_engine_search_Op_traits(it: history::engine::search::Op) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_search_SearchCost(it: &history::engine::search::SearchCost) { match it { history::engine::search::SearchCost { steps, bytes } => { let _: *const u64 = steps; let _: *const u64 = bytes; } } }
fn history_engine_search_SearchCost_traits(it: history::engine::search::SearchCost) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = history::engine::search::WIDTH_MAX;
fn history_engine_search_search(a: &mut impl history::engine::search::Object, b: &[history::engine::search::Op], c: &history::engine::Budget<'_>) -> (history::engine::search::Found, history::engine::search::SearchCost) { history::engine::search::search(a, b, c) }
fn history_engine_sets_Sets(it: &history::engine::sets::Sets) { match it { history::engine::sets::Sets::Legal => (), history::engine::sets::Sets::Conflict(f0) => { let _: *const Vec<u32> = f0; } } }
fn history_engine_sets_Sets_traits(it: history::engine::sets::Sets) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_sets_decide(a: &[history::objects::Entry], b: &[Vec<history::objects::Name>]) -> Option<history::engine::sets::Sets> { history::engine::sets::decide(a, b) }
fn history_engine_sets_seen<'s>(a: &'s history::objects::Entry, b: &'s [Vec<history::objects::Name>]) -> &'s [history::objects::Name] { history::engine::sets::seen(a, b) }
fn history_engine_sets_stray_element(a: &[history::objects::Entry], b: &[history::objects::Name], c: &history::objects::Entry) -> Option<history::objects::Name> { history::engine::sets::stray_element(a, b, c) }
fn history_engine_sweep_Deed(it: history::engine::sweep::Deed) -> history::engine::sweep::OperationKind { it }
const _: u32 = history::engine::sweep::INVENTED;
fn history_engine_sweep_LogEntry(it: &history::engine::sweep::LogEntry) { match it { history::engine::sweep::LogEntry { deed, call, ret, process } => { let _: *const history::engine::sweep::OperationKind = deed; let _: *const u32 = call; let _: *const u32 = ret; let _: *const u32 = process; } } }
fn history_engine_sweep_LogEntry_traits(it: history::engine::sweep::LogEntry) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_sweep_LogHistory(it: &history::engine::sweep::LogHistory) { match it { history::engine::sweep::LogHistory { entries, values, cells } => { let _: *const Vec<history::engine::sweep::LogEntry> = entries; let _: *const u32 = values; let _: *const Vec<(u64, u32)> = cells; } } }
fn history_engine_sweep_LogHistory_of(a: &[history::Operation]) -> Option<history::engine::sweep::LogHistory> { history::engine::sweep::LogHistory::of(a) }
fn history_engine_sweep_LogHistory_traits(it: history::engine::sweep::LogHistory) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_sweep_OperationKind(it: &history::engine::sweep::OperationKind) { match it { history::engine::sweep::OperationKind::Append { first, count, base } => { let _: *const u32 = first; let _: *const u32 = count; let _: *const Option<u64> = base; }, history::engine::sweep::OperationKind::Failed { first, count } => { let _: *const u32 = first; let _: *const u32 = count; }, history::engine::sweep::OperationKind::Tail { end } => { let _: *const u64 = end; }, history::engine::sweep::OperationKind::Read { first, count, from, next } => { let _: *const u32 = first; let _: *const u32 = count; let _: *const u64 = from; let _: *const u64 = next; } } }
fn history_engine_sweep_OperationKind_traits(it: history::engine::sweep::OperationKind) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_sweep_is_legal(a: &history::engine::sweep::LogHistory) -> Option<bool> { history::engine::sweep::is_legal(a) }
fn history_engine_told_beside_what_was_read(a: &str, b: u64, c: u64) -> String { history::engine::told::beside_what_was_read(a, b, c) }
fn history_engine_told_found(a: &str, b: u64, c: Option<u64>) -> String { history::engine::told::found(a, b, c) }
fn history_engine_told_names(a: &[u64]) -> String { history::engine::told::names(a) }
fn history_engine_told_of_log(a: &[&history::Operation]) -> Vec<String> { history::engine::told::of_log(a) }
fn history_engine_told_part_of_append(a: &str, b: u64, c: [Option<u64>; 2]) -> String { history::engine::told::part_of_append(a, b, c) }
fn history_engine_witness_order(a: &mut impl history::engine::search::Object, b: &[history::engine::search::Op], c: &[u32]) -> Result<Vec<u32>, u32> { history::engine::witness::order(a, b, c) }
fn history_engine_words_Explanation(it: &history::engine::words::Explanation) { match it { history::engine::words::Explanation { sentence, operations, elements } => { let _: *const String = sentence; let _: *const Vec<history::objects::Entry> = operations; let _: *const Vec<history::objects::Name> = elements; } } }
fn history_engine_words_Explanation_traits(it: history::engine::words::Explanation) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_words_dead_end(a: &history::objects::ObjectHistory, b: &history::engine::orders::DeadEnd) -> String { history::engine::words::dead_end(a, b) }
fn history_engine_words_deed(a: &history::objects::ObjectHistory, b: &history::objects::Entry) -> String { history::engine::words::deed(a, b) }
fn history_engine_words_describe(a: &history::objects::ObjectHistory, b: &history::objects::Entry) -> String { history::engine::words::describe(a, b) }
fn history_engine_words_explain(a: &history::objects::ObjectHistory, b: &[history::objects::Entry], c: &history::engine::core::Core) -> history::engine::words::Explanation { history::engine::words::explain(a, b, c) }
fn history_engine_words_kind(a: &str) -> Option<&'static str> { history::engine::words::kind(a) }
fn history_engine_words_long_answer(a: &history::objects::ObjectHistory, b: &history::objects::Entry, c: &[history::objects::Name]) -> Option<String> { history::engine::words::long_answer(a, b, c) }
fn history_engine_words_sentence(a: &history::objects::ObjectHistory, b: &[history::objects::Entry], c: &history::engine::core::Core) -> String { history::engine::words::sentence(a, b, c) }
fn history_engine_zones_Zones(it: &history::engine::zones::Zones) { match it { history::engine::zones::Zones::Order(f0) => { let _: *const Vec<u32> = f0; }, history::engine::zones::Zones::Conflict(f0) => { let _: *const Vec<u32> = f0; } } }
fn history_engine_zones_Zones_traits(it: history::engine::zones::Zones) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_zones_decide(a: &[history::objects::Entry], b: history::objects::Name) -> Option<history::engine::zones::Zones> { history::engine::zones::decide(a, b) }
fn history_format_Allowance<'a>(it: history::format::Allowance<'a>) -> history::format::allowance::Allowance<'a> { it }
fn history_format_Dialect(it: &history::format::Dialect) { match it { history::format::Dialect { failed_cas, nil_read, initial } => { let _: *const history::format::FailedCas = failed_cas; let _: *const history::format::NilRead = nil_read; let _: *const String = initial; } } }
fn history_format_Dialect_traits(it: history::format::Dialect) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_FailedCas(it: &history::format::FailedCas) { match it { history::format::FailedCas::DidNotHappen => (), history::format::FailedCas::Refused => () } }
fn history_format_FailedCas_traits(it: history::format::FailedCas) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_Format(it: &history::format::Format) { match it { history::format::Format::Edn => (), history::format::Format::PorcupineKv => (), history::format::Format::Json => (), history::format::Format::JepsenLog => (), history::format::Format::EtcdLog => (), history::format::Format::Columns => (), history::format::Format::Lines => () } }
const fn history_format_Format_ALL() -> [history::format::Format; 7] { history::format::Format::ALL }
fn history_format_Format_name(a: history::format::Format) -> &'static str { history::format::Format::name(a) }
fn history_format_Format_parse(a: &str) -> Option<history::format::Format> { history::format::Format::parse(a) }
fn history_format_Format_dialect(a: history::format::Format) -> history::format::Dialect { history::format::Format::dialect(a) }
fn history_format_Format_traits(it: history::format::Format) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_Hints(it: &history::format::Hints) { match it { history::format::Hints { format, model, failed_cas, nil_read, initial, order } => { let _: *const Option<history::format::Format> = format; let _: *const Option<history::model::Model> = model; let _: *const Option<history::format::FailedCas> = failed_cas; let _: *const Option<history::format::NilRead> = nil_read; let _: *const Option<String> = initial; let _: *const Option<history::format::times::Order> = order; } } }
fn history_format_Hints_traits(it: history::format::Hints) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_Imported(it: &history::format::Imported) { match it { history::format::Imported { format, dialect, operations, kept_bytes, notes, subject } => { let _: *const history::format::Format = format; let _: *const Option<history::format::Dialect> = dialect; let _: *const u64 = operations; let _: *const u64 = kept_bytes; let _: *const Vec<history::format::parse_error::ParseError> = notes; let _: *const history::format::Subject = subject; } } }
fn history_format_Imported_answers<'s>(a: &'s history::format::Imported) -> u64 { history::format::Imported::answers(a) }
fn history_format_Imported_models<'s>(a: &'s history::format::Imported) -> Vec<history::model::Model> { history::format::Imported::models(a) }
fn history_format_Imported_traits(it: history::format::Imported) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_NilRead(it: &history::format::NilRead) { match it { history::format::NilRead::Silent => (), history::format::NilRead::Observes => () } }
fn history_format_NilRead_traits(it: history::format::NilRead) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_Order(it: history::format::Order) -> history::format::times::Order { it }
fn history_format_ParseError(it: history::format::ParseError) -> history::format::parse_error::ParseError { it }
fn history_format_ParseErrorKind(it: history::format::ParseErrorKind) -> history::format::parse_error::ParseErrorKind { it }
fn history_format_Subject(it: &history::format::Subject) { match it { history::format::Subject { objects, log, log_model } => { let _: *const Option<Box<history::objects::ObjectHistory>> = objects; let _: *const Vec<history::Operation> = log; let _: *const Option<history::model::Model> = log_model; } } }
fn history_format_Subject_traits(it: history::format::Subject) -> impl Clone + Debug + Default + From<history::objects::ObjectHistory> + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_Wrong(it: history::format::Wrong) -> history::format::parse_error::ParseErrorKind { it }
use kraftbed::history::format::allowance::{self as _};
use kraftbed::history::format::columns::{self as _};
use kraftbed::history::format::edn::{self as _};
use kraftbed::history::format::etcd::{self as _};
fn history_format_format_of(a: &[u8]) -> Option<history::format::Format> { history::format::format_of(a) }
fn history_format_import(a: &[u8], b: &history::format::Hints) -> Result<history::format::Imported, history::format::parse_error::ParseError> { history::format::import(a, b) }
use kraftbed::history::format::import::{self as _};
fn history_format_import_within(a: &[u8], b: &history::format::Hints, c: &history::format::allowance::Allowance<'_>) -> Result<history::format::Imported, history::format::parse_error::ParseError> { history::format::import_within(a, b, c) }
use kraftbed::history::format::intervals::{self as _};
fn history_format_is_value(a: &str) -> bool { history::format::is_value(a) }
use kraftbed::history::format::jepsen::{self as _};
use kraftbed::history::format::jepsen_log::{self as _};
use kraftbed::history::format::lines::{self as _};
use kraftbed::history::format::logs::{self as _};
use kraftbed::history::format::names::{self as _};
use kraftbed::history::format::operation_kind::{self as _};
use kraftbed::history::format::pair::{self as _};
use kraftbed::history::format::parse_error::{self as _};
use kraftbed::history::format::prefix::{self as _};
use kraftbed::history::format::skipped::{self as _};
use kraftbed::history::format::times::{self as _};
use kraftbed::history::format::wrong::{self as _};
fn history_format_allowance_Allowance<'a>(it: &history::format::allowance::Allowance<'a>) { match it { history::format::allowance::Allowance { .. } => () } }
fn history_format_allowance_Allowance_boundless<'a>() -> history::format::allowance::Allowance<'static> { history::format::allowance::Allowance::boundless() }
fn history_format_allowance_Allowance_new<'a>(a: u64, b: &'a dyn Fn() -> bool) -> history::format::allowance::Allowance<'a> { history::format::allowance::Allowance::new(a, b) }
fn history_format_allowance_Allowance_beside<'s, 'a>(a: &'s history::format::allowance::Allowance<'a>, b: usize) -> history::format::allowance::Allowance<'a> { history::format::allowance::Allowance::beside(a, b) }
fn history_format_allowance_Allowance_check<'s, 'a>(a: &'s history::format::allowance::Allowance<'a>, b: usize, c: usize) -> Result<(), history::format::parse_error::Bad> { history::format::allowance::Allowance::check(a, b, c) }
fn history_format_columns_read<'b>(a: &'b [u8], b: Option<history::model::Model>, c: &history::format::Dialect, d: &'b history::format::allowance::Allowance<'b>) -> Result<(history::format::Subject, u64), history::format::parse_error::Bad> { history::format::columns::read(a, b, c, d) }
fn history_format_edn_Cursor<'b>(it: &history::format::edn::Cursor<'b>) { match it { history::format::edn::Cursor { .. } => () } }
fn history_format_edn_Cursor_new<'b>(a: &'b [u8], b: usize, c: history::format::edn::Syntax, d: &'b history::format::allowance::Allowance<'b>) -> history::format::edn::Cursor<'b> { history::format::edn::Cursor::new(a, b, c, d) }
fn history_format_edn_Cursor_new_at<'b>(a: &history::format::edn::Cursor<'b>, b: usize) -> history::format::edn::Cursor<'b> { history::format::edn::Cursor::new_at(a, b) }
fn history_format_edn_Cursor_allow<'s, 'b>(a: &'s history::format::edn::Cursor<'b>, b: usize) -> Result<(), history::format::parse_error::Bad> { history::format::edn::Cursor::allow(a, b) }
fn history_format_edn_Cursor_at<'s, 'b>(a: &'s history::format::edn::Cursor<'b>) -> usize { history::format::edn::Cursor::at(a) }
fn history_format_edn_Cursor_peek<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) -> Result<Option<u8>, history::format::parse_error::Bad> { history::format::edn::Cursor::peek(a) }
fn history_format_edn_Cursor_rest<'s, 'b>(a: &'s history::format::edn::Cursor<'b>) -> &'b [u8] { history::format::edn::Cursor::rest(a) }
fn history_format_edn_Cursor_pass<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) { history::format::edn::Cursor::pass(a) }
fn history_format_edn_Cursor_token<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) -> &'b [u8] { history::format::edn::Cursor::token(a) }
fn history_format_edn_Cursor_word<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) -> Result<std::borrow::Cow<'b, [u8]>, history::format::parse_error::Bad> { history::format::edn::Cursor::word(a) }
fn history_format_edn_Cursor_pass_tag<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) { history::format::edn::Cursor::pass_tag(a) }
fn history_format_edn_Cursor_found<'s, 'b>(a: &'s history::format::edn::Cursor<'b>) -> String { history::format::edn::Cursor::found(a) }
fn history_format_edn_Cursor_wrong<'s, 'b>(a: &'s history::format::edn::Cursor<'b>, b: &'static str) -> history::format::parse_error::Bad { history::format::edn::Cursor::wrong(a, b) }
fn history_format_edn_Cursor_form<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>, b: &mut history::format::names::Values) -> Result<history::format::names::Form, history::format::parse_error::Bad> { history::format::edn::Cursor::form(a, b) }
fn history_format_edn_Cursor_skip<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) -> Result<(), history::format::parse_error::Bad> { history::format::edn::Cursor::skip(a) }
fn history_format_edn_Cursor_string<'s, 'b>(a: &'s mut history::format::edn::Cursor<'b>) -> Result<std::borrow::Cow<'b, str>, history::format::parse_error::Bad> { history::format::edn::Cursor::string(a) }
fn history_format_edn_Cursor_traits<'b>(it: history::format::edn::Cursor<'b>) -> impl Clone { it }
const _: usize = history::format::edn::DEPTH_MAX;
fn history_format_edn_Syntax(it: &history::format::edn::Syntax) { match it { history::format::edn::Syntax::Edn => (), history::format::edn::Syntax::Json => () } }
fn history_format_edn_Syntax_traits(it: history::format::edn::Syntax) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_edn_text(a: &[u8], b: usize, c: usize) -> Result<&str, history::format::parse_error::Bad> { history::format::edn::text(a, b, c) }
fn history_format_edn_unescape(a: &str, b: usize) -> Result<String, history::format::parse_error::Bad> { history::format::edn::unescape(a, b) }
const _: &[u8] = history::format::etcd::MARK;
fn history_format_etcd_mark(a: &[u8]) -> Option<usize> { history::format::etcd::mark(a) }
fn history_format_etcd_read<'b>(a: &'b [u8], b: &'b history::format::allowance::Allowance<'b>) -> Result<history::format::pair::Recording, history::format::parse_error::Bad> { history::format::etcd::read(a, b) }
fn history_format_import_format_of(a: &[u8]) -> Option<history::format::Format> { history::format::import::format_of(a) }
fn history_format_import_import(a: &[u8], b: &history::format::Hints) -> Result<history::format::Imported, history::format::parse_error::ParseError> { history::format::import::import(a, b) }
fn history_format_import_import_within(a: &[u8], b: &history::format::Hints, c: &history::format::allowance::Allowance<'_>) -> Result<history::format::Imported, history::format::parse_error::ParseError> { history::format::import::import_within(a, b, c) }
fn history_format_import_is_value(a: &str) -> bool { history::format::import::is_value(a) }
const _: usize = history::format::intervals::BYTES_PER_INTERVAL;
fn history_format_intervals_Interval(it: &history::format::intervals::Interval) { match it { history::format::intervals::Interval { action, a, b, key, process, invoked, returned } => { let _: *const history::objects::Action = action; let _: *const history::objects::Name = a; let _: *const history::objects::Name = b; let _: *const history::objects::Name = key; let _: *const u32 = process; let _: *const u64 = invoked; let _: *const Option<u64> = returned; } } }
fn history_format_intervals_Interval_traits(it: history::format::intervals::Interval) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_intervals_place(a: &mut history::objects::ObjectHistory, b: &[history::format::intervals::Interval]) -> Vec<u32> { history::format::intervals::place(a, b) }
fn history_format_jepsen_Actor(it: &history::format::jepsen::Actor) { match it { history::format::jepsen::Actor::Unsaid => (), history::format::jepsen::Actor::Nobody => (), history::format::jepsen::Actor::Numbered(f0) => { let _: *const u32 = f0; }, history::format::jepsen::Actor::Named(f0) => { let _: *const history::objects::Name = f0; } } }
fn history_format_jepsen_Actor_of_name(a: &[u8], b: &mut history::format::pair::Recording) -> history::format::jepsen::Actor { history::format::jepsen::Actor::of_name(a, b) }
fn history_format_jepsen_Actor_number(a: history::format::jepsen::Actor) -> Option<u32> { history::format::jepsen::Actor::number(a) }
fn history_format_jepsen_Actor_traits(it: history::format::jepsen::Actor) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = history::format::jepsen::KINDS;
const _: &[u8] = history::format::jepsen::OURS;
fn history_format_jepsen_deed(a: &[u8], b: usize) -> Result<history::format::operation_kind::OperationKind, history::format::parse_error::Bad> { history::format::jepsen::deed(a, b) }
fn history_format_jepsen_is_known(a: &[u8]) -> bool { history::format::jepsen::is_known(a) }
fn history_format_jepsen_is_reason(a: &history::format::names::Values, b: history::format::names::Form) -> bool { history::format::jepsen::is_reason(a, b) }
fn history_format_jepsen_is_refusal(a: &str) -> bool { history::format::jepsen::is_refusal(a) }
fn history_format_jepsen_number_clients(a: &mut history::format::pair::Recording) { history::format::jepsen::number_clients(a) }
fn history_format_jepsen_read<'b>(a: &'b [u8], b: history::format::edn::Syntax, c: &'b history::format::allowance::Allowance<'b>) -> Result<(bool, history::format::pair::Recording), history::format::parse_error::Bad> { history::format::jepsen::read(a, b, c) }
fn history_format_jepsen_log_Style(it: &history::format::jepsen_log::Style) { match it { history::format::jepsen_log::Style::Dash => (), history::format::jepsen_log::Style::Logger => (), history::format::jepsen_log::Style::Bare => () } }
fn history_format_jepsen_log_Style_traits(it: history::format::jepsen_log::Style) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_jepsen_log_operation(a: &[u8]) -> Option<(usize, history::format::jepsen_log::Style)> { history::format::jepsen_log::operation(a) }
fn history_format_jepsen_log_read<'b>(a: &'b [u8], b: &'b history::format::allowance::Allowance<'b>) -> Result<history::format::pair::Recording, history::format::parse_error::Bad> { history::format::jepsen_log::read(a, b) }
const _: &str = history::format::lines::HEADER;
const _: &str = history::format::lines::HEADER_OF_PRODUCERS;
fn history_format_lines_read<'b>(a: &'b [u8], b: Option<history::model::Model>, c: &history::format::Dialect, d: &'b history::format::allowance::Allowance<'b>, e: &mut history::format::skipped::Skipped) -> Result<(history::format::Subject, u64), history::format::parse_error::Bad> { history::format::lines::read(a, b, c, d, e) }
fn history_format_lines_write(a: usize, b: &history::Operation, c: &mut String) { history::format::lines::write(a, b, c) }
fn history_format_logs_Asked(it: &history::format::logs::Asked) { match it { history::format::logs::Asked::Append => (), history::format::logs::Asked::Tail => (), history::format::logs::Asked::Poll => () } }
fn history_format_logs_Asked_parse(a: &[u8]) -> Option<history::format::logs::Asked> { history::format::logs::Asked::parse(a) }
fn history_format_logs_Asked_traits(it: history::format::logs::Asked) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_logs_LogEvent(it: &history::format::logs::LogEvent) { match it { history::format::logs::LogEvent { at, process, client, kind, asked, value, place, error, time } => { let _: *const u32 = at; let _: *const u32 = process; let _: *const u32 = client; let _: *const history::format::operation_kind::Kind = kind; let _: *const history::format::logs::Asked = asked; let _: *const history::format::names::Form = value; let _: *const Option<u64> = place; let _: *const history::format::names::Form = error; let _: *const u64 = time; } } }
fn history_format_logs_LogEvent_traits(it: history::format::logs::LogEvent) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = history::format::logs::UNREADABLE;
fn history_format_logs_are_timed(a: &[history::format::logs::LogEvent]) -> bool { history::format::logs::are_timed(a) }
fn history_format_logs_operations(a: &[u8], b: &[history::format::logs::LogEvent], c: &history::format::names::Values) -> Result<Vec<history::Operation>, history::format::parse_error::Bad> { history::format::logs::operations(a, b, c) }
fn history_format_names_Form(it: &history::format::names::Form) { match it { history::format::names::Form::One(f0) => { let _: *const history::objects::Name = f0; }, history::format::names::Form::Row(f0, f1) => { let _: *const u32 = f0; let _: *const u32 = f1; }, history::format::names::Form::Set(f0, f1) => { let _: *const u32 = f0; let _: *const u32 = f1; } } }
fn history_format_names_Form_traits(it: history::format::names::Form) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: history::format::names::Form = history::format::names::NOTHING;
fn history_format_names_Values(it: &history::format::names::Values) { match it { history::format::names::Values { names, pool, .. } => { let _: *const history::objects::Names = names; let _: *const Vec<history::format::names::Form> = pool; } } }
fn history_format_names_Values_token<'s>(a: &'s mut history::format::names::Values, b: &str) -> history::format::names::Form { history::format::names::Values::token(a, b) }
fn history_format_names_Values_text<'s>(a: &'s mut history::format::names::Values, b: &str) -> history::format::names::Form { history::format::names::Values::text(a, b) }
fn history_format_names_Values_row<'s>(a: &'s mut history::format::names::Values, b: &[history::format::names::Form]) -> history::format::names::Form { history::format::names::Values::row(a, b) }
fn history_format_names_Values_set<'s>(a: &'s mut history::format::names::Values, b: impl Iterator<Item = history::objects::Name>) -> history::format::names::Form { history::format::names::Values::set(a, b) }
fn history_format_names_Values_kept_bytes<'s>(a: &'s history::format::names::Values) -> usize { history::format::names::Values::kept_bytes(a) }
fn history_format_names_Values_forms<'s>(a: &'s history::format::names::Values, b: history::format::names::Form) -> &'s [history::format::names::Form] { history::format::names::Values::forms(a, b) }
fn history_format_names_Values_pair<'s>(a: &'s history::format::names::Values, b: history::format::names::Form) -> Option<(history::format::names::Form, history::format::names::Form)> { history::format::names::Values::pair(a, b) }
fn history_format_names_Values_is_number<'s>(a: &'s history::format::names::Values, b: history::format::names::Form) -> bool { history::format::names::Values::is_number(a, b) }
fn history_format_names_Values_name_of<'s>(a: &'s mut history::format::names::Values, b: history::format::names::Form) -> history::objects::Name { history::format::names::Values::name_of(a, b) }
fn history_format_names_Values_spelled<'s>(a: &'s history::format::names::Values, b: history::format::names::Form) -> String { history::format::names::Values::spelled(a, b) }
fn history_format_names_Values_spelled_within<'s>(a: &'s history::format::names::Values, b: history::format::names::Form) -> String { history::format::names::Values::spelled_within(a, b) }
fn history_format_names_Values_unquoted<'s>(a: &'s mut history::format::names::Values) -> Vec<Option<history::objects::Name>> { history::format::names::Values::unquoted(a) }
fn history_format_names_Values_traits(it: history::format::names::Values) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_operation_kind_Kind(it: &history::format::operation_kind::Kind) { match it { history::format::operation_kind::Kind::Invoke => (), history::format::operation_kind::Kind::Ok => (), history::format::operation_kind::Kind::Fail => (), history::format::operation_kind::Kind::Info => () } }
fn history_format_operation_kind_Kind_parse(a: &[u8]) -> Option<history::format::operation_kind::Kind> { history::format::operation_kind::Kind::parse(a) }
fn history_format_operation_kind_Kind_traits(it: history::format::operation_kind::Kind) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_operation_kind_OperationKind(it: &history::format::operation_kind::OperationKind) { match it { history::format::operation_kind::OperationKind::Read => (), history::format::operation_kind::OperationKind::Write => (), history::format::operation_kind::OperationKind::Cas => (), history::format::operation_kind::OperationKind::Get => (), history::format::operation_kind::OperationKind::Put => (), history::format::operation_kind::OperationKind::Append => (), history::format::operation_kind::OperationKind::Enqueue => (), history::format::operation_kind::OperationKind::Dequeue => (), history::format::operation_kind::OperationKind::Add => (), history::format::operation_kind::OperationKind::Remove => (), history::format::operation_kind::OperationKind::Contains => (), history::format::operation_kind::OperationKind::Acquire => (), history::format::operation_kind::OperationKind::Release => () } }
fn history_format_operation_kind_OperationKind_is_of_lock(a: history::format::operation_kind::OperationKind) -> bool { history::format::operation_kind::OperationKind::is_of_lock(a) }
fn history_format_operation_kind_OperationKind_parse(a: &[u8]) -> Option<history::format::operation_kind::OperationKind> { history::format::operation_kind::OperationKind::parse(a) }
fn history_format_operation_kind_OperationKind_name(a: history::format::operation_kind::OperationKind) -> &'static str { history::format::operation_kind::OperationKind::name(a) }
fn history_format_operation_kind_OperationKind_traits(it: history::format::operation_kind::OperationKind) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_pair_Deed(it: history::format::pair::Deed) -> history::format::operation_kind::OperationKind { it }
fn history_format_pair_Effect(it: &history::format::pair::Effect) { match it { history::format::pair::Effect::Did(f0, f1, f2) => { let _: *const history::objects::Action = f0; let _: *const history::format::names::Form = f1; let _: *const history::format::names::Form = f2; }, history::format::pair::Effect::MayDo(f0, f1, f2) => { let _: *const history::objects::Action = f0; let _: *const history::format::names::Form = f1; let _: *const history::format::names::Form = f2; }, history::format::pair::Effect::Failed => (), history::format::pair::Effect::Nothing => () } }
fn history_format_pair_Effect_traits(it: history::format::pair::Effect) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_pair_Event(it: &history::format::pair::Event) { match it { history::format::pair::Event { at, process, kind, deed, key, value, time } => { let _: *const u32 = at; let _: *const u32 = process; let _: *const history::format::operation_kind::Kind = kind; let _: *const history::format::operation_kind::OperationKind = deed; let _: *const history::objects::Name = key; let _: *const history::format::names::Form = value; let _: *const u64 = time; } } }
fn history_format_pair_Event_traits(it: history::format::pair::Event) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_pair_Keys(it: &history::format::pair::Keys) { match it { history::format::pair::Keys { .. } => () } }
fn history_format_pair_Keys_key<'s>(a: &'s mut history::format::pair::Keys, b: history::objects::Name, c: &history::format::names::Values, d: &mut history::objects::Names) -> history::objects::Name { history::format::pair::Keys::key(a, b, c, d) }
fn history_format_pair_Keys_traits(it: history::format::pair::Keys) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_pair_Kind(it: history::format::pair::Kind) -> history::format::operation_kind::Kind { it }
fn history_format_pair_OperationKind(it: history::format::pair::OperationKind) -> history::format::operation_kind::OperationKind { it }
fn history_format_pair_Recording(it: &history::format::pair::Recording) { match it { history::format::pair::Recording { events, values, found, logs, has_log, is_ours, has_nemesis, clients, times, is_sorted, passed } => { let _: *const Vec<history::format::pair::Event> = events; let _: *const history::format::names::Values = values; let _: *const Vec<(u32, history::format::names::Form)> = found; let _: *const Vec<history::format::logs::LogEvent> = logs; let _: *const bool = has_log; let _: *const bool = is_ours; let _: *const bool = has_nemesis; let _: *const history::objects::Names = clients; let _: *const history::format::times::Times = times; let _: *const bool = is_sorted; let _: *const history::format::skipped::Skipped = passed; } } }
fn history_format_pair_Recording_kept_bytes<'s>(a: &'s history::format::pair::Recording) -> usize { history::format::pair::Recording::kept_bytes(a) }
fn history_format_pair_Recording_traits(it: history::format::pair::Recording) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_pair_Said(it: history::format::pair::Said) -> history::format::pair::Effect { it }
const _: u64 = history::format::pair::UNTIMED;
fn history_format_pair_bare(a: &mut history::objects::ObjectHistory, b: &mut history::format::names::Values) -> Result<(), history::format::parse_error::Bad> { history::format::pair::bare(a, b) }
fn history_format_pair_initial_of(a: history::model::Model, b: &history::format::Dialect, c: history::format::edn::Syntax, d: &mut history::format::names::Values) -> Result<history::objects::Name, history::format::parse_error::Bad> { history::format::pair::initial_of(a, b, c, d) }
fn history_format_pair_list(a: &mut history::objects::ObjectHistory, b: history::format::names::Form, c: &mut history::format::names::Values) -> u32 { history::format::pair::list(a, b, c) }
fn history_format_pair_model_of(a: &[(usize, history::format::operation_kind::OperationKind, bool)]) -> Result<history::model::Model, history::format::parse_error::Bad> { history::format::pair::model_of(a) }
fn history_format_pair_pair(a: &[u8], b: &mut history::format::pair::Recording, c: &history::format::Hints, d: &history::format::Dialect) -> Result<(history::objects::ObjectHistory, u64), history::format::parse_error::Bad> { history::format::pair::pair(a, b, c, d) }
fn history_format_pair_say(a: history::format::operation_kind::OperationKind, b: history::format::names::Form, c: Option<(history::format::operation_kind::Kind, history::format::names::Form)>, d: history::model::Model, e: &history::format::Dialect, f: &history::format::names::Values) -> Result<history::format::pair::Effect, history::format::parse_error::ParseErrorKind> { history::format::pair::say(a, b, c, d, e, f) }
fn history_format_parse_error_Bad(it: &history::format::parse_error::Bad) { match it { history::format::parse_error::Bad { at, wrong } => { let _: *const usize = at; let _: *const history::format::parse_error::ParseErrorKind = wrong; } } }
fn history_format_parse_error_Bad_expected(a: usize, b: &'static str, c: impl Into<String>) -> history::format::parse_error::Bad { history::format::parse_error::Bad::expected(a, b, c) }
fn history_format_parse_error_Bad_located(a: history::format::parse_error::Bad, b: &[u8]) -> history::format::parse_error::ParseError { history::format::parse_error::Bad::located(a, b) }
fn history_format_parse_error_Bad_traits(it: history::format::parse_error::Bad) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_parse_error_ParseError(it: &history::format::parse_error::ParseError) { match it { history::format::parse_error::ParseError { line, column, wrong } => { let _: *const usize = line; let _: *const usize = column; let _: *const history::format::parse_error::ParseErrorKind = wrong; } } }
fn history_format_parse_error_ParseError_exhausted<'s>(a: &'s history::format::parse_error::ParseError) -> Option<history::engine::Exhausted> { history::format::parse_error::ParseError::exhausted(a) }
fn history_format_parse_error_ParseError_traits(it: history::format::parse_error::ParseError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_parse_error_ParseErrorKind(it: &history::format::parse_error::ParseErrorKind) { match it { history::format::parse_error::ParseErrorKind::Expected { expected, found } => { let _: *const &'static str = expected; let _: *const String = found; }, history::format::parse_error::ParseErrorKind::NotText => (), history::format::parse_error::ParseErrorKind::Nested => (), history::format::parse_error::ParseErrorKind::TooLarge => (), history::format::parse_error::ParseErrorKind::Empty => (), history::format::parse_error::ParseErrorKind::UnknownFormat { found } => { let _: *const String = found; }, history::format::parse_error::ParseErrorKind::Missing { what } => { let _: *const &'static str = what; }, history::format::parse_error::ParseErrorKind::UnknownOperation { name } => { let _: *const String = name; }, history::format::parse_error::ParseErrorKind::UnknownVersion { version } => { let _: *const u64 = version; }, history::format::parse_error::ParseErrorKind::NotOfModel { name, model } => { let _: *const String = name; let _: *const history::model::Model = model; }, history::format::parse_error::ParseErrorKind::Mixed { name, other } => { let _: *const String = name; let _: *const String = other; }, history::format::parse_error::ParseErrorKind::AsksTwice { process, line } => { let _: *const u32 = process; let _: *const usize = line; }, history::format::parse_error::ParseErrorKind::NeverAsked { process } => { let _: *const u32 = process; }, history::format::parse_error::ParseErrorKind::OtherAnswer { asked, answered } => { let _: *const String = asked; let _: *const String = answered; }, history::format::parse_error::ParseErrorKind::Backwards => (), history::format::parse_error::ParseErrorKind::AppendedTwice { value } => { let _: *const String = value; }, history::format::parse_error::ParseErrorKind::TooManyHoles { end } => { let _: *const u64 = end; }, history::format::parse_error::ParseErrorKind::TextNil => (), history::format::parse_error::ParseErrorKind::Twice { what } => { let _: *const String = what; }, history::format::parse_error::ParseErrorKind::OtherValue { asked, answered, line } => { let _: *const String = asked; let _: *const String = answered; let _: *const usize = line; }, history::format::parse_error::ParseErrorKind::Initial { text } => { let _: *const String = text; }, history::format::parse_error::ParseErrorKind::Elsewhere { what, tool } => { let _: *const &'static str = what; let _: *const &'static str = tool; }, history::format::parse_error::ParseErrorKind::OutOfOrder { time, before, line } => { let _: *const time::Instant = time; let _: *const time::Instant = before; let _: *const usize = line; }, history::format::parse_error::ParseErrorKind::NoOperation => (), history::format::parse_error::ParseErrorKind::Note { text } => { let _: *const String = text; }, history::format::parse_error::ParseErrorKind::Renamed { value, name } => { let _: *const u64 = value; let _: *const String = name; }, history::format::parse_error::ParseErrorKind::Exhausted(f0) => { let _: *const history::engine::Exhausted = f0; } } }
fn history_format_parse_error_ParseErrorKind_traits(it: history::format::parse_error::ParseErrorKind) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_parse_error_Wrong(it: history::format::parse_error::Wrong) -> history::format::parse_error::ParseErrorKind { it }
fn history_format_parse_error_line_length(a: &[u8]) -> usize { history::format::parse_error::line_length(a) }
fn history_format_parse_error_line_of(a: &[u8], b: usize) -> usize { history::format::parse_error::line_of(a, b) }
fn history_format_parse_error_newlines(a: &[u8]) -> usize { history::format::parse_error::newlines(a) }
const _: usize = history::format::prefix::BYTES_PER_ROW;
fn history_format_prefix_Deed(it: history::format::prefix::Deed) -> history::format::prefix::OperationKind { it }
fn history_format_prefix_OperationKind(it: &history::format::prefix::OperationKind) { match it { history::format::prefix::OperationKind::Append { value, offset } => { let _: *const u64 = value; let _: *const Option<u64> = offset; }, history::format::prefix::OperationKind::Tail { end, hash } => { let _: *const Option<u64> = end; let _: *const u64 = hash; } } }
fn history_format_prefix_OperationKind_traits(it: history::format::prefix::OperationKind) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_prefix_Row(it: &history::format::prefix::Row) { match it { history::format::prefix::Row { at, client, invoked, returned, deed } => { let _: *const usize = at; let _: *const u32 = client; let _: *const u64 = invoked; let _: *const Option<u64> = returned; let _: *const history::format::prefix::OperationKind = deed; } } }
fn history_format_prefix_Row_traits(it: history::format::prefix::Row) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_prefix_next(a: u64, b: u64) -> u64 { history::format::prefix::next(a, b) }
fn history_format_prefix_operations(a: &[history::format::prefix::Row], b: &history::format::allowance::Allowance<'_>) -> Result<Vec<history::Operation>, history::format::parse_error::Bad> { history::format::prefix::operations(a, b) }
fn history_format_skipped_Skipped(it: &history::format::skipped::Skipped) { match it { history::format::skipped::Skipped { .. } => () } }
fn history_format_skipped_Skipped_add<'s>(a: &'s mut history::format::skipped::Skipped, b: usize, c: history::format::skipped::SkippedKind, d: &[u8]) { history::format::skipped::Skipped::add(a, b, c, d) }
fn history_format_skipped_Skipped_note<'s>(a: &'s mut history::format::skipped::Skipped, b: usize, c: String) { history::format::skipped::Skipped::note(a, b, c) }
fn history_format_skipped_Skipped_is_empty<'s>(a: &'s history::format::skipped::Skipped) -> bool { history::format::skipped::Skipped::is_empty(a) }
fn history_format_skipped_Skipped_notes(a: history::format::skipped::Skipped, b: &[u8]) -> Vec<history::format::parse_error::ParseError> { history::format::skipped::Skipped::notes(a, b) }
fn history_format_skipped_Skipped_traits(it: history::format::skipped::Skipped) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_skipped_SkippedKind(it: &history::format::skipped::SkippedKind) { match it { history::format::skipped::SkippedKind::Line => (), history::format::skipped::SkippedKind::Key => (), history::format::skipped::SkippedKind::Time => (), history::format::skipped::SkippedKind::Entry => (), history::format::skipped::SkippedKind::Event => () } }
fn history_format_skipped_SkippedKind_traits(it: history::format::skipped::SkippedKind) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_times_Order(it: &history::format::times::Order) { match it { history::format::times::Order::Lines => (), history::format::times::Order::Times => () } }
fn history_format_times_Order_traits(it: history::format::times::Order) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_times_Times(it: &history::format::times::Times) { match it { history::format::times::Times { .. } => () } }
fn history_format_times_Times_read<'s>(a: &'s mut history::format::times::Times, b: &mut history::format::edn::Cursor<'_>) -> Result<Option<u64>, history::format::parse_error::Bad> { history::format::times::Times::read(a, b) }
fn history_format_times_Times_traits(it: history::format::times::Times) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_format_times_arrange(a: &[u8], b: &mut history::format::pair::Recording, c: Option<history::format::times::Order>) -> Result<(), history::format::parse_error::Bad> { history::format::times::arrange(a, b, c) }
fn history_format_wrong_Bad(it: history::format::wrong::Bad) -> history::format::parse_error::Bad { it }
fn history_format_wrong_ParseError(it: history::format::wrong::ParseError) -> history::format::parse_error::ParseError { it }
fn history_format_wrong_ParseErrorKind(it: history::format::wrong::ParseErrorKind) -> history::format::parse_error::ParseErrorKind { it }
fn history_format_wrong_Wrong(it: history::format::wrong::Wrong) -> history::format::parse_error::ParseErrorKind { it }
fn history_format_wrong_line_length(a: &[u8]) -> usize { history::format::wrong::line_length(a) }
fn history_format_wrong_line_of(a: &[u8], b: usize) -> usize { history::format::wrong::line_of(a, b) }
fn history_format_wrong_newlines(a: &[u8]) -> usize { history::format::wrong::newlines(a) }
fn history_model_Model(it: &history::model::Model) { match it { history::model::Model::Register => (), history::model::Model::CasRegister => (), history::model::Model::Kv => (), history::model::Model::Log => (), history::model::Model::Queue => (), history::model::Model::Set => (), history::model::Model::Lock => (), history::model::Model::Producer => () } }
const fn history_model_Model_ALL() -> [history::model::Model; 8] { history::model::Model::ALL }
fn history_model_Model_name(a: history::model::Model) -> &'static str { history::model::Model::name(a) }
fn history_model_Model_parse(a: &str) -> Option<history::model::Model> { history::model::Model::parse(a) }
fn history_model_Model_traits(it: history::model::Model) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_model_Start(it: &history::model::Start) { match it { history::model::Start::Holds(f0) => { let _: *const history::objects::Name = f0; }, history::model::Start::Unknown => () } }
fn history_model_Start_traits(it: history::model::Start) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::history::model::collection::{self as _};
use kraftbed::history::model::register::{self as _};
use kraftbed::history::model::text::{self as _};
fn history_model_collection_Collection<'h>(it: &history::model::collection::Collection<'h>) { match it { history::model::collection::Collection { .. } => () } }
fn history_model_collection_Collection_new<'h>(a: history::model::collection::Kind, b: &[history::objects::Entry], c: &'h [Vec<history::objects::Name>]) -> (history::model::collection::Collection<'h>, Vec<history::engine::search::Op>, Vec<u32>) { history::model::collection::Collection::new(a, b, c) }
fn history_model_collection_Collection_traits<'h>(it: history::model::collection::Collection<'h>) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_model_collection_Collection_traits1(it: history::model::collection::Collection<'_>) -> impl history::engine::search::Object { it }
fn history_model_collection_Kind(it: &history::model::collection::Kind) { match it { history::model::collection::Kind::Queue => (), history::model::collection::Kind::Set => () } }
fn history_model_collection_Kind_traits(it: history::model::collection::Kind) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: history::objects::Name = history::model::register::ABSENT;
const _: history::objects::Name = history::model::register::FREE;
const _: history::objects::Name = history::model::register::HELD;
const _: history::objects::Name = history::model::register::PRESENT;
fn history_model_register_Register(it: &history::model::register::Register) { match it { history::model::register::Register { .. } => () } }
fn history_model_register_Register_new(a: &[history::objects::Entry], b: history::model::Start) -> (history::model::register::Register, Vec<history::engine::search::Op>, Vec<u32>) { history::model::register::Register::new(a, b) }
fn history_model_register_Register_traits(it: history::model::register::Register) -> impl Clone + Debug + Send + Sync + history::engine::search::Object + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_model_register_observes(a: &history::objects::Entry) -> Option<history::objects::Name> { history::model::register::observes(a) }
fn history_model_text_Text<'h>(it: &history::model::text::Text<'h>) { match it { history::model::text::Text { .. } => () } }
fn history_model_text_Text_new<'h>(a: &[history::objects::Entry], b: history::objects::Name, c: &'h history::objects::Names) -> (history::model::text::Text<'h>, Vec<history::engine::search::Op>, Vec<u32>) { history::model::text::Text::new(a, b, c) }
fn history_model_text_Text_traits<'h>(it: history::model::text::Text<'h>) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_model_text_Text_traits1(it: history::model::text::Text<'_>) -> impl history::engine::search::Object { it }
fn history_objects_Action(it: &history::objects::Action) { match it { history::objects::Action::Read => (), history::objects::Action::Write => (), history::objects::Action::Cas => (), history::objects::Action::Refused => (), history::objects::Action::Append => (), history::objects::Action::Insert => (), history::objects::Action::Remove => (), history::objects::Action::Take => (), history::objects::Action::Discard => (), history::objects::Action::Contains => (), history::objects::Action::Lacks => (), history::objects::Action::Empty => (), history::objects::Action::Elements => (), history::objects::Action::Acquire => (), history::objects::Action::Release => () } }
fn history_objects_Action_is_observation(a: history::objects::Action) -> bool { history::objects::Action::is_observation(a) }
fn history_objects_Action_traits(it: history::objects::Action) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_objects_Clock(it: &history::objects::Clock) { match it { history::objects::Clock::Nanoseconds => (), history::objects::Clock::Lines => (), history::objects::Clock::Events => () } }
fn history_objects_Clock_traits(it: history::objects::Clock) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_objects_Dropped(it: &history::objects::Dropped) { match it { history::objects::Dropped { failed, silent } => { let _: *const u64 = failed; let _: *const u64 = silent; } } }
fn history_objects_Dropped_traits(it: history::objects::Dropped) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_objects_Entry(it: &history::objects::Entry) { match it { history::objects::Entry { action, a, b, key, process, call, ret } => { let _: *const history::objects::Action = action; let _: *const history::objects::Name = a; let _: *const history::objects::Name = b; let _: *const history::objects::Name = key; let _: *const u32 = process; let _: *const u32 = call; let _: *const u32 = ret; } } }
fn history_objects_Entry_is_observation<'s>(a: &'s history::objects::Entry) -> bool { history::objects::Entry::is_observation(a) }
fn history_objects_Entry_relaxed<'s>(a: &'s history::objects::Entry) -> Option<history::objects::Entry> { history::objects::Entry::relaxed(a) }
fn history_objects_Entry_traits(it: history::objects::Entry) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_objects_Failed(it: &history::objects::Failed) { match it { history::objects::Failed { deed, key, process, invoked } => { let _: *const (history::objects::Action, history::objects::Name, history::objects::Name) = deed; let _: *const history::objects::Name = key; let _: *const u32 = process; let _: *const u64 = invoked; } } }
fn history_objects_Failed_traits(it: history::objects::Failed) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: history::objects::Name = history::objects::NIL;
fn history_objects_Name(it: history::objects::Name) -> u32 { it }
fn history_objects_Names(it: &history::objects::Names) { match it { history::objects::Names { .. } => () } }
fn history_objects_Names_new() -> history::objects::Names { history::objects::Names::new() }
fn history_objects_Names_name<'s>(a: &'s mut history::objects::Names, b: &str) -> history::objects::Name { history::objects::Names::name(a, b) }
fn history_objects_Names_find<'s>(a: &'s history::objects::Names, b: &str) -> Option<history::objects::Name> { history::objects::Names::find(a, b) }
fn history_objects_Names_text<'s>(a: &'s history::objects::Names, b: history::objects::Name) -> &'s str { history::objects::Names::text(a, b) }
fn history_objects_Names_kept_bytes<'s>(a: &'s history::objects::Names) -> usize { history::objects::Names::kept_bytes(a) }
fn history_objects_Names_len<'s>(a: &'s history::objects::Names) -> usize { history::objects::Names::len(a) }
fn history_objects_Names_is_empty<'s>(a: &'s history::objects::Names) -> bool { history::objects::Names::is_empty(a) }
fn history_objects_Names_traits(it: history::objects::Names) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u32 = history::objects::OPEN;
fn history_objects_ObjectHistory(it: &history::objects::ObjectHistory) { match it { history::objects::ObjectHistory { model, initial, entries, lists, values, keys, stamps, clock, dropped, failed } => { let _: *const history::model::Model = model; let _: *const history::objects::Name = initial; let _: *const Vec<history::objects::Entry> = entries; let _: *const Vec<Vec<history::objects::Name>> = lists; let _: *const history::objects::Names = values; let _: *const history::objects::Names = keys; let _: *const Vec<u64> = stamps; let _: *const history::objects::Clock = clock; let _: *const history::objects::Dropped = dropped; let _: *const Vec<history::objects::Failed> = failed; } } }
fn history_objects_ObjectHistory_new(a: history::model::Model, b: history::objects::Clock) -> history::objects::ObjectHistory { history::objects::ObjectHistory::new(a, b) }
fn history_objects_ObjectHistory_moment<'s>(a: &'s history::objects::ObjectHistory, b: u32) -> String { history::objects::ObjectHistory::moment(a, b) }
fn history_objects_ObjectHistory_moment_of<'s>(a: &'s history::objects::ObjectHistory, b: u64) -> String { history::objects::ObjectHistory::moment_of(a, b) }
fn history_objects_ObjectHistory_traits(it: history::objects::ObjectHistory) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_objects_ObjectHistory_traits1(it: history::format::Subject) -> impl From<history::objects::ObjectHistory> { it }
fn history_recorder_Recorder(it: &history::recorder::Recorder) { match it { history::recorder::Recorder { .. } => () } }
fn history_recorder_Recorder_new() -> history::recorder::Recorder { history::recorder::Recorder::new() }
fn history_recorder_Recorder_invoked<'s>(a: &'s mut history::recorder::Recorder, b: time::Instant, c: history::ClientId, d: u64, e: history::Invocation) -> usize { history::recorder::Recorder::invoked(a, b, c, d, e) }
fn history_recorder_Recorder_returned<'s>(a: &'s mut history::recorder::Recorder, b: time::Instant, c: history::ClientId, d: u64, e: history::Outcome) -> usize { history::recorder::Recorder::returned(a, b, c, d, e) }
fn history_recorder_Recorder_operations<'s>(a: &'s history::recorder::Recorder) -> &'s [history::Operation] { history::recorder::Recorder::operations(a) }
fn history_recorder_Recorder_into_operations(a: history::recorder::Recorder) -> Vec<history::Operation> { history::recorder::Recorder::into_operations(a) }
fn history_recorder_Recorder_running<'s>(a: &'s history::recorder::Recorder) -> usize { history::recorder::Recorder::running(a) }
fn history_recorder_Recorder_traits(it: history::recorder::Recorder) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_value_foreign(a: u64) -> u64 { history::value::foreign(a) }
fn history_value_is_foreign(a: u64) -> bool { history::value::is_foreign(a) }
fn history_value_name(a: u64) -> String { history::value::name(a) }
fn history_value_number(a: history::ClientId, b: u32) -> u64 { history::value::number(a, b) }
fn history_value_parse(a: &str) -> Option<u64> { history::value::parse(a) }
fn history_value_word(a: u64) -> String { history::value::word(a) }
fn history_value_write_name(a: u64, b: &mut impl std::fmt::Write) -> std::fmt::Result { history::value::write_name(a, b) }
