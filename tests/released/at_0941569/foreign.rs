//! `kraftbed::foreign` as released. Generated; never edit it.

use crate::*;

fn foreign_fit_full(a: scenario::FullPlan) -> scenario::FullPlan { foreign::fit_full(a) }
fn foreign_open(a: &str, b: &dyn Fn(&str)) -> Result<(), sim::foreign::core::CoreError> { foreign::open(a, b) }
fn foreign_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { foreign::run(a, b) }
fn foreign_run_full(a: &scenario::FullPlan, b: sim::run::RunOptions) -> sim::Finished { foreign::run_full(a, b) }
fn foreign_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { foreign::run_while(a, b, c) }
async fn foreign_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &impl Fn() -> bool, d: &std::rc::Rc<std::cell::RefCell<foreign::tape::Tape>>) -> sim::Finished { foreign::take_turns(a, b, c, d).await }
fn foreign_built_in_command(a: &str, b: &dyn Fn(&str)) -> Result<String, sim::foreign::core::CoreError> { foreign::built_in::command(a, b) }
fn foreign_check_check(a: &str, b: foreign::check::PlayCured<'_>, c: &mut dyn FnMut(&foreign::check::RuleResult)) -> Result<(), sim::foreign::core::CoreError> { foreign::check::check(a, b, c) }
fn foreign_hub_WorldSlot_greet<'s>(a: &'s foreign::hub::WorldSlot, b: &[u8]) -> Result<Vec<u8>, sim::foreign::core::CoreError> { foreign::hub::WorldSlot::greet(a, b) }
fn foreign_hub_WorldSlot_ask<'s>(a: &'s foreign::hub::WorldSlot, b: &[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>> { foreign::hub::WorldSlot::ask(a, b) }
fn foreign_pool_take(a: &str, b: foreign::pool::Choice) -> Result<(std::rc::Rc<foreign::hub::Hub>, foreign::hub::WorldSlot), sim::foreign::core::CoreError> { foreign::pool::take(a, b) }
fn foreign_process_Process_start(a: &str, b: std::time::Duration) -> Result<foreign::process::Process, sim::foreign::core::CoreError> { foreign::process::Process::start(a, b) }
fn foreign_process_Process_exchange<'s>(a: &'s mut foreign::process::Process, b: &[u8]) -> Result<Vec<u8>, sim::foreign::core::CoreError> { foreign::process::Process::exchange(a, b) }
fn foreign_process_Process_expect_silence<'s>(a: &'s mut foreign::process::Process) -> Result<(), sim::foreign::core::CoreError> { foreign::process::Process::expect_silence(a) }
fn foreign_runs_fit_full(a: scenario::FullPlan) -> scenario::FullPlan { foreign::runs::fit_full(a) }
fn foreign_runs_open(a: &str, b: &dyn Fn(&str)) -> Result<(), sim::foreign::core::CoreError> { foreign::runs::open(a, b) }
fn foreign_runs_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { foreign::runs::run(a, b) }
fn foreign_runs_run_full(a: &scenario::FullPlan, b: sim::run::RunOptions) -> sim::Finished { foreign::runs::run_full(a, b) }
fn foreign_runs_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { foreign::runs::run_while(a, b, c) }
async fn foreign_runs_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &impl Fn() -> bool, d: &std::rc::Rc<std::cell::RefCell<foreign::tape::Tape>>) -> sim::Finished { foreign::runs::take_turns(a, b, c, d).await }
fn foreign_tape_Tape_note<'s>(a: &'s mut foreign::tape::Tape, b: &[u8], c: &[u8]) -> Result<(), sim::foreign::core::CoreError> { foreign::tape::Tape::note(a, b, c) }
fn foreign_tape_compare(a: sim::foreign::core::Rule, b: &[u8], c: &[u8], d: &[u8]) -> Result<(), sim::foreign::core::CoreError> { foreign::tape::compare(a, b, c, d) }
