//! `kraftbed::foreign` as released. Generated; never edit it.

use crate::*;

use kraftbed::foreign::{self as _};
fn foreign_Process(it: foreign::Process) -> foreign::process::Process { it }
fn foreign_Tape(it: foreign::Tape) -> foreign::tape::Tape { it }
use kraftbed::foreign::built_in::{self as _};
use kraftbed::foreign::check::{self as _};
fn foreign_evidence(a: &scenario::plan::Plan) -> Option<check::Evidence> { foreign::evidence(a) }
fn foreign_fit(a: scenario::plan::Plan) -> scenario::plan::Plan { foreign::fit(a) }
fn foreign_fit_full(a: scenario::FullPlan) -> scenario::FullPlan { foreign::fit_full(a) }
use kraftbed::foreign::hub::{self as _};
fn foreign_open(a: &str, b: &dyn Fn(&str)) -> Result<(), sim::foreign::core::CoreError> { foreign::open(a, b) }
use kraftbed::foreign::pool::{self as _};
use kraftbed::foreign::process::{self as _};
fn foreign_refusal(a: &scenario::plan::Plan) -> Option<String> { foreign::refusal(a) }
fn foreign_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { foreign::run(a, b) }
fn foreign_run_full(a: &scenario::FullPlan, b: sim::run::RunOptions) -> sim::Finished { foreign::run_full(a, b) }
fn foreign_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { foreign::run_while(a, b, c) }
use kraftbed::foreign::runs::{self as _};
async fn foreign_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &impl Fn() -> bool, d: &std::rc::Rc<std::cell::RefCell<foreign::tape::Tape>>) -> sim::Finished { foreign::take_turns(a, b, c, d).await }
use kraftbed::foreign::tape::{self as _};
const _: &str = foreign::built_in::BUILT_IN;
fn foreign_built_in_command(a: &str, b: &dyn Fn(&str)) -> Result<String, sim::foreign::core::CoreError> { foreign::built_in::command(a, b) }
fn foreign_built_in_known(a: &str) -> Option<(&'static str, &'static str)> { foreign::built_in::known(a) }
fn foreign_built_in_known_of_all(a: &str) -> Vec<(&'static str, &'static str)> { foreign::built_in::known_of_all(a) }
fn foreign_built_in_with_version(a: &str) -> String { foreign::built_in::with_version(a) }
fn foreign_check_PlayCured<'c>(it: foreign::check::PlayCured<'c>) -> &'c dyn Fn(&'static str, scenario::scenario::Scenario, &dyn Fn(&scenario::scenario::Scenario) -> foreign::check::Played) -> (foreign::check::Played, Vec<String>) { it }
fn foreign_check_Played(it: &foreign::check::Played) { match it { foreign::check::Played { .. } => () } }
fn foreign_check_Played_traits(it: foreign::check::Played) -> impl Debug + Send + Sync + std::borrow::Borrow<outcome::Outcome> + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn foreign_check_RuleResult(it: &foreign::check::RuleResult) { match it { foreign::check::RuleResult::Kept(f0, f1) => { let _: *const sim::foreign::core::Rule = f0; let _: *const &'static str = f1; }, foreign::check::RuleResult::Known { what, scenario } => { let _: *const String = what; let _: *const &'static str = scenario; }, foreign::check::RuleResult::Broken(f0) => { let _: *const String = f0; }, foreign::check::RuleResult::Failed { why, scenario, core } => { let _: *const String = why; let _: *const &'static str = scenario; let _: *const String = core; }, foreign::check::RuleResult::Silent(f0) => { let _: *const String = f0; } } }
fn foreign_check_RuleResult_traits(it: foreign::check::RuleResult) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u64 = foreign::check::SEED;
fn foreign_check_check(a: &str, b: foreign::check::PlayCured<'_>, c: &mut dyn FnMut(&foreign::check::RuleResult)) -> Result<(), sim::foreign::core::CoreError> { foreign::check::check(a, b, c) }
fn foreign_hub_Hub(it: &foreign::hub::Hub) { match it { foreign::hub::Hub { .. } => () } }
fn foreign_hub_Hub_new(a: std::sync::Arc<foreign::hub::SharedProcess>) -> std::rc::Rc<foreign::hub::Hub> { foreign::hub::Hub::new(a) }
fn foreign_hub_Hub_of_owner(a: std::sync::Arc<foreign::hub::SharedProcess>) -> std::rc::Rc<foreign::hub::Hub> { foreign::hub::Hub::of_owner(a) }
fn foreign_hub_Hub_process<'s>(a: &'s foreign::hub::Hub) -> &'s std::sync::Arc<foreign::hub::SharedProcess> { foreign::hub::Hub::process(a) }
fn foreign_hub_Hub_take_log<'s>(a: &'s foreign::hub::Hub) -> String { foreign::hub::Hub::take_log(a) }
fn foreign_hub_Hub_traits(it: foreign::hub::Hub) -> impl Debug + Send + std::panic::UnwindSafe { it }
fn foreign_hub_Seat(it: foreign::hub::Seat) -> foreign::hub::WorldSlot { it }
fn foreign_hub_SharedProcess(it: &foreign::hub::SharedProcess) { match it { foreign::hub::SharedProcess { .. } => () } }
fn foreign_hub_SharedProcess_new(a: foreign::process::Process) -> std::sync::Arc<foreign::hub::SharedProcess> { foreign::hub::SharedProcess::new(a) }
fn foreign_hub_SharedProcess_is_owned<'s>(a: &'s foreign::hub::SharedProcess) -> bool { foreign::hub::SharedProcess::is_owned(a) }
fn foreign_hub_SharedProcess_is_shared<'s>(a: &'s foreign::hub::SharedProcess) -> bool { foreign::hub::SharedProcess::is_shared(a) }
fn foreign_hub_SharedProcess_share<'s>(a: &'s foreign::hub::SharedProcess) { foreign::hub::SharedProcess::share(a) }
fn foreign_hub_SharedProcess_retire<'s>(a: &'s foreign::hub::SharedProcess) { foreign::hub::SharedProcess::retire(a) }
fn foreign_hub_SharedProcess_is_retired<'s>(a: &'s foreign::hub::SharedProcess) -> bool { foreign::hub::SharedProcess::is_retired(a) }
fn foreign_hub_SharedProcess_traits(it: foreign::hub::SharedProcess) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn foreign_hub_WorldSlot(it: &foreign::hub::WorldSlot) { match it { foreign::hub::WorldSlot { .. } => () } }
fn foreign_hub_WorldSlot_of(a: &std::rc::Rc<foreign::hub::Hub>) -> foreign::hub::WorldSlot { foreign::hub::WorldSlot::of(a) }
fn foreign_hub_WorldSlot_greet<'s>(a: &'s foreign::hub::WorldSlot, b: &[u8]) -> Result<Vec<u8>, sim::foreign::core::CoreError> { foreign::hub::WorldSlot::greet(a, b) }
fn foreign_hub_WorldSlot_ask<'s>(a: &'s foreign::hub::WorldSlot, b: &[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>> { foreign::hub::WorldSlot::ask(a, b) }
fn foreign_hub_WorldSlot_traits(it: foreign::hub::WorldSlot) -> impl Debug { it }
fn foreign_pool_Choice(it: &foreign::pool::Choice) { match it { foreign::pool::Choice::Any => (), foreign::pool::Choice::Own => (), foreign::pool::Choice::Other => (), foreign::pool::Choice::Alone => () } }
fn foreign_pool_Choice_traits(it: foreign::pool::Choice) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn foreign_pool_Lent(it: &foreign::pool::Lent) { match it { foreign::pool::Lent { .. } => () } }
fn foreign_pool_Lent_traits(it: foreign::pool::Lent) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn foreign_pool_lend() -> Vec<foreign::pool::Lent> { foreign::pool::lend() }
fn foreign_pool_retire(a: &[std::rc::Rc<foreign::hub::Hub>]) { foreign::pool::retire(a) }
fn foreign_pool_take(a: &str, b: foreign::pool::Choice) -> Result<(std::rc::Rc<foreign::hub::Hub>, foreign::hub::WorldSlot), sim::foreign::core::CoreError> { foreign::pool::take(a, b) }
fn foreign_process_Process(it: &foreign::process::Process) { match it { foreign::process::Process { .. } => () } }
fn foreign_process_Process_start(a: &str, b: std::time::Duration) -> Result<foreign::process::Process, sim::foreign::core::CoreError> { foreign::process::Process::start(a, b) }
fn foreign_process_Process_exchange<'s>(a: &'s mut foreign::process::Process, b: &[u8]) -> Result<Vec<u8>, sim::foreign::core::CoreError> { foreign::process::Process::exchange(a, b) }
fn foreign_process_Process_take_log<'s>(a: &'s mut foreign::process::Process) -> String { foreign::process::Process::take_log(a) }
fn foreign_process_Process_end(a: foreign::process::Process) -> Option<std::process::ExitStatus> { foreign::process::Process::end(a) }
fn foreign_process_Process_expect_silence<'s>(a: &'s mut foreign::process::Process) -> Result<(), sim::foreign::core::CoreError> { foreign::process::Process::expect_silence(a) }
fn foreign_process_Process_traits(it: foreign::process::Process) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: std::time::Duration = foreign::runs::PATIENCE;
fn foreign_runs_evidence(a: &scenario::plan::Plan) -> Option<check::Evidence> { foreign::runs::evidence(a) }
fn foreign_runs_fit(a: scenario::plan::Plan) -> scenario::plan::Plan { foreign::runs::fit(a) }
fn foreign_runs_fit_full(a: scenario::FullPlan) -> scenario::FullPlan { foreign::runs::fit_full(a) }
fn foreign_runs_open(a: &str, b: &dyn Fn(&str)) -> Result<(), sim::foreign::core::CoreError> { foreign::runs::open(a, b) }
fn foreign_runs_refusal(a: &scenario::plan::Plan) -> Option<String> { foreign::runs::refusal(a) }
fn foreign_runs_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { foreign::runs::run(a, b) }
fn foreign_runs_run_full(a: &scenario::FullPlan, b: sim::run::RunOptions) -> sim::Finished { foreign::runs::run_full(a, b) }
fn foreign_runs_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { foreign::runs::run_while(a, b, c) }
async fn foreign_runs_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &impl Fn() -> bool, d: &std::rc::Rc<std::cell::RefCell<foreign::tape::Tape>>) -> sim::Finished { foreign::runs::take_turns(a, b, c, d).await }
fn foreign_tape_Tape(it: &foreign::tape::Tape) { match it { foreign::tape::Tape { lines, .. } => { let _: *const Vec<(Vec<u8>, Vec<u8>)> = lines; } } }
fn foreign_tape_Tape_of(a: Vec<(Vec<u8>, Vec<u8>)>) -> foreign::tape::Tape { foreign::tape::Tape::of(a) }
fn foreign_tape_Tape_recording() -> foreign::tape::Tape { foreign::tape::Tape::recording() }
fn foreign_tape_Tape_play<'s>(a: &'s mut foreign::tape::Tape) { foreign::tape::Tape::play(a) }
fn foreign_tape_Tape_is_played<'s>(a: &'s foreign::tape::Tape) -> bool { foreign::tape::Tape::is_played(a) }
fn foreign_tape_Tape_rewind<'s>(a: &'s mut foreign::tape::Tape) { foreign::tape::Tape::rewind(a) }
fn foreign_tape_Tape_note<'s>(a: &'s mut foreign::tape::Tape, b: &[u8], c: &[u8]) -> Result<(), sim::foreign::core::CoreError> { foreign::tape::Tape::note(a, b, c) }
fn foreign_tape_Tape_traits(it: foreign::tape::Tape) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn foreign_tape_compare(a: sim::foreign::core::Rule, b: &[u8], c: &[u8], d: &[u8]) -> Result<(), sim::foreign::core::CoreError> { foreign::tape::compare(a, b, c, d) }
