//! `kraftbed::scenario` as released. Generated; never edit it.

use crate::*;

fn scenario_FullPlan(it: &scenario::FullPlan) { match it { scenario::FullPlan { .. } => () } }
fn scenario_FullPlan_with<'s>(a: &'s scenario::FullPlan, b: scenario::plan::Plan) -> scenario::FullPlan { scenario::FullPlan::with(a, b) }
fn scenario_FullPlan_decided<'s>(a: &'s scenario::FullPlan, b: scenario::plan::Decisions) -> scenario::FullPlan { scenario::FullPlan::decided(a, b) }
fn scenario_FullPlan_to_scenario_text<'s>(a: &'s scenario::FullPlan) -> String { scenario::FullPlan::to_scenario_text(a) }
fn scenario_FullPlan_to_short_text<'s>(a: &'s scenario::FullPlan) -> String { scenario::FullPlan::to_short_text(a) }
fn scenario_FullPlan_traits(it: scenario::FullPlan) -> impl Clone + Debug + Eq + From<scenario::plan::Plan> + PartialEq + Send + Sync + std::fmt::Display + std::ops::Deref + std::ops::DerefMut + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_decisions_parse_choice(a: &str) -> Option<scenario::plan::Choice> { scenario::decisions::parse_choice(a) }
const _: &[(&str, client::Reads)] = scenario::keys::READS;
fn scenario_keys_work_kinds() -> Vec<(&'static str, client::Kind)> { scenario::keys::work_kinds() }
fn scenario_plan_Plan_traits1(it: scenario::FullPlan) -> impl From<scenario::plan::Plan> { it }
fn scenario_plan_Reads(it: scenario::plan::Reads) -> client::Reads { it }
fn scenario_plan_Work(it: &scenario::plan::Work) { match it { scenario::plan::Work { clients, kind, operations, rate, value_bytes, reads, acks } => { let _: *const u32 = clients; let _: *const client::Kind = kind; let _: *const Option<u64> = operations; let _: *const Option<(u64, std::time::Duration)> = rate; let _: *const usize = value_bytes; let _: *const client::Reads = reads; let _: *const client::producer::settings::Acks = acks; } } }
fn scenario_scenario_Scenario_draw_full<'s>(a: &'s scenario::scenario::Scenario, b: u64, c: &str) -> scenario::FullPlan { scenario::scenario::Scenario::draw_full(a, b, c) }
