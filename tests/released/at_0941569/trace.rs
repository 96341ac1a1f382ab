//! `kraftbed::trace` as released. Generated; never edit it.

use crate::*;

use kraftbed::trace::{self as _};
fn trace_Event(it: &trace::Event) { match it { trace::Event { id, cause, at, place, kind } => { let _: *const trace::EventId = id; let _: *const Option<trace::EventId> = cause; let _: *const time::Instant = at; let _: *const trace::Place = place; let _: *const trace::EventKind = kind; } } }
fn trace_Event_traits(it: trace::Event) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn trace_EventId(it: &trace::EventId) { match it { trace::EventId(f0) => { let _: *const u64 = f0; } } }
fn trace_EventId_traits(it: trace::EventId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn trace_EventKind(it: &trace::EventKind) { match it { trace::EventKind::Sent { to, what } => { let _: *const trace::Place = to; let _: *const String = what; }, trace::EventKind::Received { from, what } => { let _: *const trace::Place = from; let _: *const String = what; }, trace::EventKind::Lost { to, what, why } => { let _: *const trace::Place = to; let _: *const String = what; let _: *const &'static str = why; }, trace::EventKind::Disk { what } => { let _: *const String = what; }, trace::EventKind::Note(f0) => { let _: *const raft::note::Note = f0; }, trace::EventKind::Tick => (), trace::EventKind::Fault { kind, what } => { let _: *const Option<scenario::fault::FaultKind> = kind; let _: *const String = what; }, trace::EventKind::Started { incarnation, what } => { let _: *const u32 = incarnation; let _: *const String = what; }, trace::EventKind::Down { what } => { let _: *const String = what; }, trace::EventKind::Operation { index, operation } => { let _: *const usize = index; let _: *const history::Operation = operation; }, trace::EventKind::State { what } => { let _: *const String = what; }, trace::EventKind::Violated { property, message } => { let _: *const &'static str = property; let _: *const String = message; } } }
fn trace_EventKind_traits(it: trace::EventKind) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn trace_Place(it: &trace::Place) { match it { trace::Place::Node(f0) => { let _: *const u32 = f0; }, trace::Place::Client(f0) => { let _: *const u32 = f0; }, trace::Place::World => () } }
fn trace_Place_traits(it: trace::Place) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::trace::codec::{self as _};
use kraftbed::trace::timeline::{self as _};
use kraftbed::trace::words::{self as _};
fn trace_codec_DecodeError(it: &trace::codec::DecodeError) { match it { trace::codec::DecodeError { at, what, found } => { let _: *const usize = at; let _: *const &'static str = what; let _: *const String = found; } } }
fn trace_codec_DecodeError_traits(it: trace::codec::DecodeError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn trace_codec_decode(a: &[u8]) -> Result<Vec<trace::Event>, trace::codec::DecodeError> { trace::codec::decode(a) }
fn trace_codec_encode(a: &[trace::Event]) -> Vec<u8> { trace::codec::encode(a) }
fn trace_timeline_json_line(a: &trace::Event) -> String { trace::timeline::json_line(a) }
fn trace_timeline_kind(a: &trace::EventKind) -> &'static str { trace::timeline::kind(a) }
fn trace_timeline_last_causes(a: &[trace::Event], b: usize) -> String { trace::timeline::last_causes(a, b) }
fn trace_timeline_line(a: &trace::Event) -> String { trace::timeline::line(a) }
fn trace_timeline_table(a: &[&trace::Event]) -> String { trace::timeline::table(a) }
fn trace_words_event(a: &trace::Event) -> String { trace::words::event(a) }
fn trace_words_note(a: &raft::note::Note) -> String { trace::words::note(a) }
fn trace_words_operation(a: &history::Operation) -> String { trace::words::operation(a) }
fn trace_words_place(a: trace::Place) -> String { trace::words::place(a) }
fn trace_words_what(a: &trace::Event) -> String { trace::words::what(a) }
