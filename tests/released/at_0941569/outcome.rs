//! `kraftbed::outcome` as released. Generated; never edit it.

use crate::*;

use kraftbed::outcome::{self as _};
fn outcome_Exit(it: &outcome::Exit) { match it { outcome::Exit::Passed => (), outcome::Exit::Violated => (), outcome::Exit::Usage => (), outcome::Exit::Undecided => (), outcome::Exit::NothingSelected => (), outcome::Exit::NoProgress => (), outcome::Exit::Nondeterminism => (), outcome::Exit::Missed => (), outcome::Exit::Panicked => (), outcome::Exit::Interrupted => (), outcome::Exit::Terminated => () } }
const fn outcome_Exit_ALL() -> [outcome::Exit; 11] { outcome::Exit::ALL }
fn outcome_Exit_code(a: outcome::Exit) -> u8 { outcome::Exit::code(a) }
fn outcome_Exit_word(a: outcome::Exit) -> &'static str { outcome::Exit::word(a) }
fn outcome_Exit_of_escape(a: u64, b: u64) -> outcome::Exit { outcome::Exit::of_escape(a, b) }
fn outcome_Exit_of_signal(a: i32) -> outcome::Exit { outcome::Exit::of_signal(a) }
fn outcome_Exit_traits(it: outcome::Exit) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn outcome_Exit_traits1<'de>(it: outcome::Exit) -> impl serde::de::Deserialize<'de> { it }
fn outcome_Exit_traits2(it: std::process::ExitCode) -> impl From<outcome::Exit> { it }
fn outcome_Outcome(it: &outcome::Outcome) { match it { outcome::Outcome { scenario, seed, verdict, details, digest, events, messages, operations, virtual_time, doses, exercised, leader_changes, settled_in, is_stopped, trace } => { let _: *const String = scenario; let _: *const u64 = seed; let _: *const outcome::Verdict = verdict; let _: *const Option<check::Details> = details; let _: *const u64 = digest; let _: *const u64 = events; let _: *const u64 = messages; let _: *const u64 = operations; let _: *const std::time::Duration = virtual_time; let _: *const std::collections::BTreeMap<scenario::fault::FaultKind, u64> = doses; let _: *const std::collections::BTreeMap<String, u64> = exercised; let _: *const u64 = leader_changes; let _: *const Option<std::time::Duration> = settled_in; let _: *const bool = is_stopped; let _: *const Vec<trace::Event> = trace; } } }
fn outcome_Outcome_exit<'s>(a: &'s outcome::Outcome) -> outcome::Exit { outcome::Outcome::exit(a) }
fn outcome_Outcome_as_expected<'s>(a: &'s outcome::Outcome, b: &scenario::plan::Expect) -> Option<bool> { outcome::Outcome::as_expected(a, b) }
fn outcome_Outcome_exit_expecting<'s>(a: &'s outcome::Outcome, b: &scenario::plan::Expect) -> outcome::Exit { outcome::Outcome::exit_expecting(a, b) }
fn outcome_Outcome_signature<'s>(a: &'s outcome::Outcome) -> Option<String> { outcome::Outcome::signature(a) }
fn outcome_Outcome_traits(it: outcome::Outcome) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn outcome_Outcome_traits1(it: foreign::check::Played) -> impl std::borrow::Borrow<outcome::Outcome> { it }
fn outcome_Verdict(it: &outcome::Verdict) { match it { outcome::Verdict::Passed => (), outcome::Verdict::Violated(f0) => { let _: *const check::Violation = f0; }, outcome::Verdict::Undecided(f0) => { let _: *const String = f0; } } }
fn outcome_Verdict_message<'s>(a: &'s outcome::Verdict) -> Option<&'s str> { outcome::Verdict::message(a) }
fn outcome_Verdict_traits(it: outcome::Verdict) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn outcome_signature(a: &check::Violation) -> String { outcome::signature(a) }
fn outcome_signature_of(a: &str, b: &str) -> String { outcome::signature_of(a, b) }
