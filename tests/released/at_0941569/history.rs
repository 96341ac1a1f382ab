//! `kraftbed::history` as released. Generated; never edit it.

use crate::*;

fn history_engine_decide_conflict_of(a: &history::objects::ObjectHistory, b: &history::engine::decide::Refutation, c: &history::engine::Budget<'_>) -> history::engine::core::Core { history::engine::decide::conflict_of(a, b, c) }
fn history_engine_locks_conflict(a: &[history::objects::Entry], b: history::model::Start) -> Option<history::engine::core::Core> { history::engine::locks::conflict(a, b) }
fn history_engine_orders_DeadEnd(it: &history::engine::orders::DeadEnd) { match it { history::engine::orders::DeadEnd { order, held, next } => { let _: *const Vec<history::objects::Entry> = order; let _: *const Vec<history::engine::orders::Held> = held; let _: *const Vec<(history::objects::Entry, Vec<(history::objects::Entry, history::engine::orders::UnusableReason)>)> = next; } } }
fn history_engine_orders_Held(it: &history::engine::orders::Held) { match it { history::engine::orders::Held::AnythingBut(f0) => { let _: *const std::collections::BTreeSet<history::objects::Name> = f0; }, history::engine::orders::Held::Value(f0) => { let _: *const history::objects::Name = f0; }, history::engine::orders::Held::Text(f0) => { let _: *const String = f0; }, history::engine::orders::Held::Unobserved => (), history::engine::orders::Held::Elements(f0) => { let _: *const Vec<history::objects::Name> = f0; } } }
fn history_engine_orders_Held_traits(it: history::engine::orders::Held) -> impl Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn history_engine_orders_ObjectState(it: history::engine::orders::ObjectState) -> history::engine::orders::Held { it }
fn history_engine_words_kind(a: &str) -> Option<&'static str> { history::engine::words::kind(a) }
use kraftbed::history::format::etcd::{self as _};
const _: &[u8] = history::format::etcd::MARK;
fn history_format_etcd_mark(a: &[u8]) -> Option<usize> { history::format::etcd::mark(a) }
fn history_format_etcd_read<'b>(a: &'b [u8], b: &'b history::format::allowance::Allowance<'b>) -> Result<history::format::pair::Recording, history::format::parse_error::Bad> { history::format::etcd::read(a, b) }
fn history_format_pair_Deed(it: history::format::pair::Deed) -> history::format::operation_kind::OperationKind { it }
