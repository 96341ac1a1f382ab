//! `kraftbed::scenario` as released. Generated; never edit it.

use crate::*;

use kraftbed::scenario::{self as _};
fn scenario_Family(it: scenario::Family) -> scenario::fault::Family { it }
fn scenario_FaultKind(it: scenario::FaultKind) -> scenario::fault::FaultKind { it }
fn scenario_FullPlan(it: &scenario::FullPlan) { match it { scenario::FullPlan { .. } => () } }
fn scenario_FullPlan_with<'s>(a: &'s scenario::FullPlan, b: scenario::plan::Plan) -> scenario::FullPlan { scenario::FullPlan::with(a, b) }
fn scenario_FullPlan_decided<'s>(a: &'s scenario::FullPlan, b: scenario::plan::Decisions) -> scenario::FullPlan { scenario::FullPlan::decided(a, b) }
fn scenario_FullPlan_to_scenario_text<'s>(a: &'s scenario::FullPlan) -> String { scenario::FullPlan::to_scenario_text(a) }
fn scenario_FullPlan_to_short_text<'s>(a: &'s scenario::FullPlan) -> String { scenario::FullPlan::to_short_text(a) }
fn scenario_FullPlan_traits(it: scenario::FullPlan) -> impl Clone + Debug + Eq + From<scenario::plan::Plan> + PartialEq + Send + Sync + std::fmt::Display + std::ops::Deref + std::ops::DerefMut + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_Plan(it: scenario::Plan) -> scenario::plan::Plan { it }
fn scenario_Scenario(it: scenario::Scenario) -> scenario::scenario::Scenario { it }
fn scenario_ScenarioError(it: scenario::ScenarioError) -> scenario::error::ScenarioError { it }
use kraftbed::scenario::decisions::{self as _};
use kraftbed::scenario::describe::{self as _};
use kraftbed::scenario::draw::{self as _};
use kraftbed::scenario::error::{self as _};
use kraftbed::scenario::fault::{self as _};
use kraftbed::scenario::impairment::{self as _};
use kraftbed::scenario::json::{self as _};
use kraftbed::scenario::keys::{self as _};
fn scenario_nearest<'a>(a: &str, b: &[&'a str]) -> Option<&'a str> { scenario::nearest(a, b) }
use kraftbed::scenario::plan::{self as _};
use kraftbed::scenario::reader::{self as _};
use kraftbed::scenario::scenario::{self as _};
use kraftbed::scenario::settings::{self as _};
use kraftbed::scenario::steps::{self as _};
use kraftbed::scenario::swarm::{self as _};
use kraftbed::scenario::text::{self as _};
use kraftbed::scenario::write::{self as _};
fn scenario_decisions_parse_choice(a: &str) -> Option<scenario::plan::Choice> { scenario::decisions::parse_choice(a) }
fn scenario_decisions_read_decisions(a: &scenario::reader::Reader<'_>, b: &scenario::reader::Node<'_>) -> Result<scenario::plan::Decisions, scenario::error::ScenarioError> { scenario::decisions::read_decisions(a, b) }
fn scenario_decisions_write_decisions(a: &scenario::plan::Decisions) -> scenario::json::Value { scenario::decisions::write_decisions(a) }
fn scenario_draw_Draws(it: &scenario::draw::Draws) { match it { scenario::draw::Draws::Least => (), scenario::draw::Draws::Most => (), scenario::draw::Draws::Seeded(f0) => { let _: *const u64 = f0; } } }
fn scenario_draw_Draws_between(a: scenario::draw::Draws, b: &str, c: u64, d: u64) -> u64 { scenario::draw::Draws::between(a, b, c, d) }
fn scenario_draw_Draws_traits(it: scenario::draw::Draws) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_error_ScenarioError(it: &scenario::error::ScenarioError) { match it { scenario::error::ScenarioError { file, at, key, found, expected } => { let _: *const String = file; let _: *const scenario::json::Position = at; let _: *const String = key; let _: *const String = found; let _: *const String = expected; } } }
fn scenario_error_ScenarioError_traits(it: scenario::error::ScenarioError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_error_either(a: &[&str]) -> String { scenario::error::either(a) }
fn scenario_error_nearest<'a>(a: &str, b: &[&'a str]) -> Option<&'a str> { scenario::error::nearest(a, b) }
fn scenario_fault_Family(it: &scenario::fault::Family) { match it { scenario::fault::Family::Network => (), scenario::fault::Family::Disk => (), scenario::fault::Family::Process => (), scenario::fault::Family::Clock => () } }
const fn scenario_fault_Family_ALL() -> [scenario::fault::Family; 4] { scenario::fault::Family::ALL }
fn scenario_fault_Family_name(a: scenario::fault::Family) -> &'static str { scenario::fault::Family::name(a) }
fn scenario_fault_Family_kinds(a: scenario::fault::Family) -> impl Iterator<Item = scenario::fault::FaultKind> { scenario::fault::Family::kinds(a) }
fn scenario_fault_Family_traits(it: scenario::fault::Family) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_fault_FaultKind(it: &scenario::fault::FaultKind) { match it { scenario::fault::FaultKind::Cut => (), scenario::fault::FaultKind::CutOneWay => (), scenario::fault::FaultKind::Isolate => (), scenario::fault::FaultKind::Reset => (), scenario::fault::FaultKind::Stall => (), scenario::fault::FaultKind::Jitter => (), scenario::fault::FaultKind::Drop => (), scenario::fault::FaultKind::Duplicate => (), scenario::fault::FaultKind::Reorder => (), scenario::fault::FaultKind::Torn => (), scenario::fault::FaultKind::LostSectors => (), scenario::fault::FaultKind::LostEntries => (), scenario::fault::FaultKind::SlowSync => (), scenario::fault::FaultKind::FailedSync => (), scenario::fault::FaultKind::Rot => (), scenario::fault::FaultKind::Kill => (), scenario::fault::FaultKind::Power => (), scenario::fault::FaultKind::KillInRecovery => (), scenario::fault::FaultKind::Pause => (), scenario::fault::FaultKind::Wipe => (), scenario::fault::FaultKind::Shutdown => (), scenario::fault::FaultKind::Resign => (), scenario::fault::FaultKind::Drift => (), scenario::fault::FaultKind::Offset => (), scenario::fault::FaultKind::Jump => (), scenario::fault::FaultKind::DiskFull => () } }
const fn scenario_fault_FaultKind_ALL() -> [scenario::fault::FaultKind; 26] { scenario::fault::FaultKind::ALL }
fn scenario_fault_FaultKind_parse(a: &str) -> Option<scenario::fault::FaultKind> { scenario::fault::FaultKind::parse(a) }
fn scenario_fault_FaultKind_name(a: scenario::fault::FaultKind) -> &'static str { scenario::fault::FaultKind::name(a) }
fn scenario_fault_FaultKind_about(a: scenario::fault::FaultKind) -> &'static str { scenario::fault::FaultKind::about(a) }
fn scenario_fault_FaultKind_family(a: scenario::fault::FaultKind) -> scenario::fault::Family { scenario::fault::FaultKind::family(a) }
fn scenario_fault_FaultKind_is_in_swarms(a: scenario::fault::FaultKind) -> bool { scenario::fault::FaultKind::is_in_swarms(a) }
fn scenario_fault_FaultKind_needs_datagrams(a: scenario::fault::FaultKind) -> bool { scenario::fault::FaultKind::needs_datagrams(a) }
fn scenario_fault_FaultKind_is_durable(a: scenario::fault::FaultKind) -> bool { scenario::fault::FaultKind::is_durable(a) }
fn scenario_fault_FaultKind_traits(it: scenario::fault::FaultKind) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: [&str; 3] = scenario::fault::STRENGTHS;
fn scenario_impairment_Entry(it: &scenario::impairment::Entry) { match it { scenario::impairment::Entry { kind, on, size, by, odds } => { let _: *const scenario::fault::FaultKind = kind; let _: *const scenario::impairment::Receiver = on; let _: *const scenario::impairment::Size = size; let _: *const (i64, i64) = by; let _: *const Option<(u64, u64)> = odds; } } }
fn scenario_impairment_Entry_parse(a: &str) -> Option<&'static scenario::impairment::Entry> { scenario::impairment::Entry::parse(a) }
fn scenario_impairment_Entry_options<'s>(a: &'s scenario::impairment::Entry) -> Vec<&'static str> { scenario::impairment::Entry::options(a) }
fn scenario_impairment_Entry_read<'s, 'a>(a: &'s scenario::impairment::Entry, b: &scenario::reader::Reader<'a>, c: &scenario::reader::Object<'a>) -> Result<scenario::impairment::Impairment, scenario::error::ScenarioError> { scenario::impairment::Entry::read(a, b, c) }
fn scenario_impairment_Entry_traits(it: scenario::impairment::Entry) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &[scenario::impairment::Entry] = scenario::impairment::IMPAIRMENTS;
fn scenario_impairment_Impairment(it: &scenario::impairment::Impairment) { match it { scenario::impairment::Impairment { kind, by, odds, lasting } => { let _: *const scenario::fault::FaultKind = kind; let _: *const (i64, i64) = by; let _: *const (u64, u64) = odds; let _: *const Option<std::time::Duration> = lasting; } } }
fn scenario_impairment_Impairment_entry<'s>(a: &'s scenario::impairment::Impairment) -> &'static scenario::impairment::Entry { scenario::impairment::Impairment::entry(a) }
fn scenario_impairment_Impairment_options<'s>(a: &'s scenario::impairment::Impairment) -> Vec<(&'static str, scenario::json::Value)> { scenario::impairment::Impairment::options(a) }
fn scenario_impairment_Impairment_size<'s>(a: &'s scenario::impairment::Impairment) -> String { scenario::impairment::Impairment::size(a) }
fn scenario_impairment_Impairment_traits(it: scenario::impairment::Impairment) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_impairment_Receiver(it: &scenario::impairment::Receiver) { match it { scenario::impairment::Receiver::Nodes => (), scenario::impairment::Receiver::Links => () } }
fn scenario_impairment_Receiver_traits(it: scenario::impairment::Receiver) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_impairment_Size(it: &scenario::impairment::Size) { match it { scenario::impairment::Size::None => (), scenario::impairment::Size::Longer => (), scenario::impairment::Size::Shift => (), scenario::impairment::Size::Drift => () } }
fn scenario_impairment_Size_traits(it: scenario::impairment::Size) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_json_Member(it: &scenario::json::Member) { match it { scenario::json::Member { at, name, value } => { let _: *const scenario::json::Position = at; let _: *const String = name; let _: *const scenario::json::Value = value; } } }
fn scenario_json_Member_traits(it: scenario::json::Member) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_json_Position(it: &scenario::json::Position) { match it { scenario::json::Position { line, column } => { let _: *const usize = line; let _: *const usize = column; } } }
fn scenario_json_Position_traits(it: scenario::json::Position) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_json_Shape(it: &scenario::json::Shape) { match it { scenario::json::Shape::Null => (), scenario::json::Shape::Truth(f0) => { let _: *const bool = f0; }, scenario::json::Shape::Number(f0) => { let _: *const String = f0; }, scenario::json::Shape::Text(f0) => { let _: *const String = f0; }, scenario::json::Shape::List(f0) => { let _: *const Vec<scenario::json::Value> = f0; }, scenario::json::Shape::Object(f0) => { let _: *const Vec<scenario::json::Member> = f0; } } }
fn scenario_json_Shape_traits(it: scenario::json::Shape) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_json_SyntaxError(it: &scenario::json::SyntaxError) { match it { scenario::json::SyntaxError { at, rule } => { let _: *const scenario::json::Position = at; let _: *const String = rule; } } }
fn scenario_json_SyntaxError_traits(it: scenario::json::SyntaxError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_json_Value(it: &scenario::json::Value) { match it { scenario::json::Value { at, shape } => { let _: *const scenario::json::Position = at; let _: *const scenario::json::Shape = shape; } } }
fn scenario_json_Value_parse(a: &str) -> Result<scenario::json::Value, scenario::json::SyntaxError> { scenario::json::Value::parse(a) }
fn scenario_json_Value_new(a: scenario::json::Shape) -> scenario::json::Value { scenario::json::Value::new(a) }
fn scenario_json_Value_text(a: impl Into<String>) -> scenario::json::Value { scenario::json::Value::text(a) }
fn scenario_json_Value_number(a: u64) -> scenario::json::Value { scenario::json::Value::number(a) }
fn scenario_json_Value_list(a: impl IntoIterator<Item = scenario::json::Value>) -> scenario::json::Value { scenario::json::Value::list(a) }
fn scenario_json_Value_object<'a>(a: impl IntoIterator<Item = (&'a str, scenario::json::Value)>) -> scenario::json::Value { scenario::json::Value::object(a) }
fn scenario_json_Value_with_members<'a>(a: scenario::json::Value, b: impl IntoIterator<Item = (&'a str, scenario::json::Value)>) -> scenario::json::Value { scenario::json::Value::with_members(a, b) }
fn scenario_json_Value_remove_defaults<'s>(a: &'s mut scenario::json::Value, b: &scenario::json::Value, c: &[&str]) { scenario::json::Value::remove_defaults(a, b, c) }
fn scenario_json_Value_unwrap_single<'s>(a: &'s mut scenario::json::Value, b: &str) { scenario::json::Value::unwrap_single(a, b) }
fn scenario_json_Value_to_line<'s>(a: &'s scenario::json::Value) -> String { scenario::json::Value::to_line(a) }
fn scenario_json_Value_to_pretty<'s>(a: &'s scenario::json::Value) -> String { scenario::json::Value::to_pretty(a) }
fn scenario_json_Value_traits(it: scenario::json::Value) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = scenario::json::WIDTH;
fn scenario_json_quoted(a: &str) -> String { scenario::json::quoted(a) }
const _: &[(&str, client::producer::settings::Acks)] = scenario::keys::ACKS;
const _: &[&str] = scenario::keys::ACTIONS;
const _: &[&str] = scenario::keys::ACTION_OPTIONS;
const _: &[(&str, u64)] = scenario::keys::CHOICES;
const _: &[&str] = scenario::keys::CONDITION;
const _: &[&str] = scenario::keys::DECISION;
const _: &[&str] = scenario::keys::EXPECT;
const _: &[(&str, scenario::plan::Moment)] = scenario::keys::MOMENTS;
const _: &[(&str, client::Reads)] = scenario::keys::READS;
const _: &[&str] = scenario::keys::SCENARIO;
const _: &[&str] = scenario::keys::STEP;
const _: &[&str] = scenario::keys::STREAMS;
const _: &[&str] = scenario::keys::SWARM;
const _: &[&str] = scenario::keys::TARGETS;
const _: &[&str] = scenario::keys::WORK;
fn scenario_keys_action_of(a: scenario::fault::FaultKind) -> Option<&'static str> { scenario::keys::action_of(a) }
fn scenario_keys_families() -> Vec<&'static str> { scenario::keys::families() }
fn scenario_keys_faults() -> Vec<&'static str> { scenario::keys::faults() }
fn scenario_keys_is_stream(a: &str) -> bool { scenario::keys::is_stream(a) }
fn scenario_keys_settings() -> Vec<&'static str> { scenario::keys::settings() }
fn scenario_keys_stream_shape(a: &str) -> String { scenario::keys::stream_shape(a) }
fn scenario_keys_word_for<T: PartialEq>(a: &[(&'static str, T)], b: &T) -> &'static str { scenario::keys::word_for(a, b) }
fn scenario_keys_words<T>(a: &[(&'static str, T)]) -> Vec<&'static str> { scenario::keys::words(a) }
fn scenario_keys_work_kinds() -> Vec<(&'static str, client::Kind)> { scenario::keys::work_kinds() }
fn scenario_plan_Action(it: &scenario::plan::Action) { match it { scenario::plan::Action::Crash(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Kill(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Shutdown { target, within } => { let _: *const scenario::plan::Target = target; let _: *const std::time::Duration = within; }, scenario::plan::Action::Pause { target, lasting } => { let _: *const scenario::plan::Target = target; let _: *const Option<std::time::Duration> = lasting; }, scenario::plan::Action::Restart(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Wipe(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Rot(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Resign(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Isolate(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::Partition(f0) => { let _: *const Vec<scenario::plan::Target> = f0; }, scenario::plan::Action::Cut(f0) => { let _: *const Vec<(scenario::plan::Target, scenario::plan::Target)> = f0; }, scenario::plan::Action::CutOneWay(f0) => { let _: *const Vec<(scenario::plan::Target, scenario::plan::Target)> = f0; }, scenario::plan::Action::Impair { impairment, nodes } => { let _: *const scenario::impairment::Impairment = impairment; let _: *const scenario::plan::Target = nodes; }, scenario::plan::Action::ImpairLinks { impairment, links } => { let _: *const scenario::impairment::Impairment = impairment; let _: *const Vec<(scenario::plan::Target, scenario::plan::Target)> = links; }, scenario::plan::Action::Heal => (), scenario::plan::Action::HealNodes(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::Action::OneOf(f0) => { let _: *const Vec<scenario::plan::Action> = f0; }, scenario::plan::Action::Timed { action, during, lasting } => { let _: *const Box<scenario::plan::Action> = action; let _: *const Option<scenario::plan::Moment> = during; let _: *const Option<std::time::Duration> = lasting; } } }
fn scenario_plan_Action_traits(it: scenario::plan::Action) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Choice(it: scenario::plan::Choice) -> u64 { it }
fn scenario_plan_Condition(it: &scenario::plan::Condition) { match it { scenario::plan::Condition { high_watermark_over, high_watermark_gains, high_watermark_times, high_watermark_ahead_of, leader, elapsed, on, at_most } => { let _: *const Option<u64> = high_watermark_over; let _: *const Option<u64> = high_watermark_gains; let _: *const Option<u64> = high_watermark_times; let _: *const Option<scenario::plan::Target> = high_watermark_ahead_of; let _: *const Option<scenario::plan::LeaderIs> = leader; let _: *const Option<std::time::Duration> = elapsed; let _: *const scenario::plan::WatermarkScope = on; let _: *const Option<std::time::Duration> = at_most; } } }
fn scenario_plan_Condition_traits(it: scenario::plan::Condition) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Decisions(it: scenario::plan::Decisions) -> std::collections::BTreeMap<String, std::collections::BTreeMap<u64, scenario::plan::Choice>> { it }
fn scenario_plan_DefaultDraw(it: &scenario::plan::DefaultDraw) { match it { scenario::plan::DefaultDraw::Seed => (), scenario::plan::DefaultDraw::Neutral => () } }
fn scenario_plan_DefaultDraw_traits(it: scenario::plan::DefaultDraw) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Expect(it: &scenario::plan::Expect) { match it { scenario::plan::Expect { leader_changes, violates, within_seeds } => { let _: *const Option<(u64, u64)> = leader_changes; let _: *const Option<String> = violates; let _: *const Option<u64> = within_seeds; } } }
fn scenario_plan_Expect_seeds_to_catch<'s>(a: &'s scenario::plan::Expect) -> u64 { scenario::plan::Expect::seeds_to_catch(a) }
fn scenario_plan_Expect_traits(it: scenario::plan::Expect) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_LeaderIs(it: &scenario::plan::LeaderIs) { match it { scenario::plan::LeaderIs::Agreed => (), scenario::plan::LeaderIs::One(f0) => { let _: *const scenario::plan::Target = f0; }, scenario::plan::LeaderIs::Not(f0) => { let _: *const scenario::plan::Target = f0; } } }
fn scenario_plan_LeaderIs_traits(it: scenario::plan::LeaderIs) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Moment(it: &scenario::plan::Moment) { match it { scenario::plan::Moment::Sync => (), scenario::plan::Moment::Recovery => () } }
fn scenario_plan_Moment_traits(it: scenario::plan::Moment) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_On(it: scenario::plan::On) -> scenario::plan::WatermarkScope { it }
fn scenario_plan_Otherwise(it: scenario::plan::Otherwise) -> scenario::plan::DefaultDraw { it }
fn scenario_plan_Plan(it: &scenario::plan::Plan) { match it { scenario::plan::Plan { name, about, hash, seed, voters, observers, cores, settings, workload, faults, steps, duration, until, waive, expect, quirks, beyond_budget, datagram, shuffle_ties, decisions, otherwise, covers_within } => { let _: *const String = name; let _: *const String = about; let _: *const u64 = hash; let _: *const u64 = seed; let _: *const u32 = voters; let _: *const u32 = observers; let _: *const std::collections::BTreeMap<u32, String> = cores; let _: *const scenario::plan::Settings = settings; let _: *const Vec<scenario::plan::Work> = workload; let _: *const std::collections::BTreeMap<scenario::fault::FaultKind, u8> = faults; let _: *const Vec<scenario::plan::Step> = steps; let _: *const std::time::Duration = duration; let _: *const Option<scenario::plan::Condition> = until; let _: *const Vec<String> = waive; let _: *const scenario::plan::Expect = expect; let _: *const quirk::Quirks = quirks; let _: *const bool = beyond_budget; let _: *const bool = datagram; let _: *const bool = shuffle_ties; let _: *const scenario::plan::Decisions = decisions; let _: *const scenario::plan::DefaultDraw = otherwise; let _: *const u64 = covers_within; } } }
fn scenario_plan_Plan_planned_faults<'s>(a: &'s scenario::plan::Plan) -> String { scenario::plan::Plan::planned_faults(a) }
fn scenario_plan_Plan_core_words<'s>(a: &'s scenario::plan::Plan) -> String { scenario::plan::Plan::core_words(a) }
fn scenario_plan_Plan_decided<'s>(a: &'s scenario::plan::Plan, b: scenario::plan::Decisions) -> scenario::plan::Plan { scenario::plan::Plan::decided(a, b) }
fn scenario_plan_Plan_common_core<'s>(a: &'s scenario::plan::Plan) -> Option<&'s str> { scenario::plan::Plan::common_core(a) }
fn scenario_plan_Plan_decisions_count<'s>(a: &'s scenario::plan::Plan) -> usize { scenario::plan::Plan::decisions_count(a) }
fn scenario_plan_Plan_to_scenario_text<'s>(a: &'s scenario::plan::Plan) -> String { scenario::plan::Plan::to_scenario_text(a) }
fn scenario_plan_Plan_to_short_text<'s>(a: &'s scenario::plan::Plan) -> String { scenario::plan::Plan::to_short_text(a) }
fn scenario_plan_Plan_traits(it: scenario::plan::Plan) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Plan_traits1(it: scenario::FullPlan) -> impl From<scenario::plan::Plan> { it }
fn scenario_plan_Reads(it: scenario::plan::Reads) -> client::Reads { it }
fn scenario_plan_Settings(it: &scenario::plan::Settings) { match it { scenario::plan::Settings { election_timeout, fetch_timeout, election_backoff_max, request_timeout, retry_backoff, fetch_max_wait, fetch_bytes_max, log_tail_bytes, segment_bytes, preallocate_bytes, recovery_point_bytes, latency, sync, read, drift_ppm, listeners, connections_max, producers_max, old_voters, old_fetch_version } => { let _: *const std::time::Duration = election_timeout; let _: *const std::time::Duration = fetch_timeout; let _: *const std::time::Duration = election_backoff_max; let _: *const std::time::Duration = request_timeout; let _: *const std::time::Duration = retry_backoff; let _: *const std::time::Duration = fetch_max_wait; let _: *const usize = fetch_bytes_max; let _: *const usize = log_tail_bytes; let _: *const u64 = segment_bytes; let _: *const u64 = preallocate_bytes; let _: *const usize = recovery_point_bytes; let _: *const (std::time::Duration, std::time::Duration) = latency; let _: *const (std::time::Duration, std::time::Duration) = sync; let _: *const (std::time::Duration, std::time::Duration) = read; let _: *const u32 = drift_ppm; let _: *const usize = listeners; let _: *const usize = connections_max; let _: *const usize = producers_max; let _: *const usize = old_voters; let _: *const usize = old_fetch_version; } } }
fn scenario_plan_Settings_default_of<'s>(a: &'s scenario::plan::Settings, b: &scenario::settings::Setting) -> (u64, u64) { scenario::plan::Settings::default_of(a, b) }
fn scenario_plan_Settings_traits(it: scenario::plan::Settings) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Step(it: &scenario::plan::Step) { match it { scenario::plan::Step { trigger, bind, actions } => { let _: *const scenario::plan::Trigger = trigger; let _: *const Vec<(String, scenario::plan::Target)> = bind; let _: *const Vec<scenario::plan::Action> = actions; } } }
fn scenario_plan_Step_traits(it: scenario::plan::Step) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Target(it: &scenario::plan::Target) { match it { scenario::plan::Target::Leader => (), scenario::plan::Target::Voters => (), scenario::plan::Target::Followers => (), scenario::plan::Target::Observers => (), scenario::plan::Target::All => (), scenario::plan::Target::Rest => (), scenario::plan::Target::Majority => (), scenario::plan::Target::Id(f0) => { let _: *const u32 = f0; }, scenario::plan::Target::Name(f0) => { let _: *const String = f0; }, scenario::plan::Target::List(f0) => { let _: *const Vec<scenario::plan::Target> = f0; }, scenario::plan::Target::Any(f0) => { let _: *const Box<scenario::plan::Target> = f0; }, scenario::plan::Target::Clients(f0) => { let _: *const Vec<u32> = f0; } } }
fn scenario_plan_Target_traits(it: scenario::plan::Target) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Trigger(it: &scenario::plan::Trigger) { match it { scenario::plan::Trigger { after, at, when } => { let _: *const Option<std::time::Duration> = after; let _: *const Option<std::time::Duration> = at; let _: *const Option<scenario::plan::Condition> = when; } } }
fn scenario_plan_Trigger_traits(it: scenario::plan::Trigger) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_WatermarkScope(it: &scenario::plan::WatermarkScope) { match it { scenario::plan::WatermarkScope::Any => (), scenario::plan::WatermarkScope::All => (), scenario::plan::WatermarkScope::Majority => (), scenario::plan::WatermarkScope::Target(f0) => { let _: *const scenario::plan::Target = f0; } } }
fn scenario_plan_WatermarkScope_traits(it: scenario::plan::WatermarkScope) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_Work(it: &scenario::plan::Work) { match it { scenario::plan::Work { clients, kind, operations, rate, value_bytes, reads, acks } => { let _: *const u32 = clients; let _: *const client::Kind = kind; let _: *const Option<u64> = operations; let _: *const Option<(u64, std::time::Duration)> = rate; let _: *const usize = value_bytes; let _: *const client::Reads = reads; let _: *const client::producer::settings::Acks = acks; } } }
fn scenario_plan_Work_traits(it: scenario::plan::Work) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_plan_parse_choice(a: &str) -> Option<scenario::plan::Choice> { scenario::plan::parse_choice(a) }
fn scenario_reader_Node<'a>(it: &scenario::reader::Node<'a>) { match it { scenario::reader::Node { path, value } => { let _: *const String = path; let _: *const &'a scenario::json::Value = value; } } }
fn scenario_reader_Node_found<'s, 'a>(a: &'s scenario::reader::Node<'a>) -> String { scenario::reader::Node::found(a) }
fn scenario_reader_Node_as_text<'s, 'a>(a: &'s scenario::reader::Node<'a>) -> Option<&'a str> { scenario::reader::Node::as_text(a) }
fn scenario_reader_Node_as_number<'s, 'a>(a: &'s scenario::reader::Node<'a>) -> Option<u64> { scenario::reader::Node::as_number(a) }
fn scenario_reader_Node_traits<'a>(it: scenario::reader::Node<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_reader_Object<'a>(it: &scenario::reader::Object<'a>) { match it { scenario::reader::Object { .. } => () } }
fn scenario_reader_Object_node<'s, 'a>(a: &'s scenario::reader::Object<'a>) -> &'s scenario::reader::Node<'a> { scenario::reader::Object::node(a) }
fn scenario_reader_Object_get<'s, 'a>(a: &'s scenario::reader::Object<'a>, b: &str) -> Option<scenario::reader::Node<'a>> { scenario::reader::Object::get(a, b) }
fn scenario_reader_Object_entries<'s, 'a>(a: &'s scenario::reader::Object<'a>) -> impl Iterator<Item = (&'a str, scenario::reader::Node<'a>)> + 's { scenario::reader::Object::entries(a) }
fn scenario_reader_Object_traits<'a>(it: scenario::reader::Object<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_reader_Reader<'a>(it: &scenario::reader::Reader<'a>) { match it { scenario::reader::Reader { file, draws, properties } => { let _: *const &'a str = file; let _: *const scenario::draw::Draws = draws; let _: *const &'a [&'a str] = properties; } } }
fn scenario_reader_Reader_at<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: scenario::draw::Draws) -> scenario::reader::Reader<'a> { scenario::reader::Reader::at(a, b) }
fn scenario_reader_Reader_wrong<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'_>, c: impl Into<String>) -> scenario::error::ScenarioError { scenario::reader::Reader::wrong(a, b, c) }
fn scenario_reader_Reader_refuse<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'_>, c: impl Into<String>, d: impl Into<String>) -> scenario::error::ScenarioError { scenario::reader::Reader::refuse(a, b, c, d) }
fn scenario_reader_Reader_list<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: &str) -> Result<Vec<scenario::reader::Node<'a>>, scenario::error::ScenarioError> { scenario::reader::Reader::list(a, b, c) }
fn scenario_reader_Reader_object<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: &[&str]) -> Result<scenario::reader::Object<'a>, scenario::error::ScenarioError> { scenario::reader::Reader::object(a, b, c) }
fn scenario_reader_Reader_open_object<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<scenario::reader::Object<'a>, scenario::error::ScenarioError> { scenario::reader::Reader::open_object(a, b) }
fn scenario_reader_Reader_require<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Object<'a>, c: &str) -> Result<scenario::reader::Node<'a>, scenario::error::ScenarioError> { scenario::reader::Reader::require(a, b, c) }
fn scenario_reader_Reader_text<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<&'a str, scenario::error::ScenarioError> { scenario::reader::Reader::text(a, b) }
fn scenario_reader_Reader_word<'s, 'a, T: Clone>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: &[(&'static str, T)]) -> Result<T, scenario::error::ScenarioError> { scenario::reader::Reader::word(a, b, c) }
fn scenario_reader_Reader_number<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: u64, d: u64) -> Result<u64, scenario::error::ScenarioError> { scenario::reader::Reader::number(a, b, c, d) }
fn scenario_reader_Reader_size<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: u64, d: u64) -> Result<u64, scenario::error::ScenarioError> { scenario::reader::Reader::size(a, b, c, d) }
fn scenario_reader_Reader_duration<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: u64, d: u64) -> Result<std::time::Duration, scenario::error::ScenarioError> { scenario::reader::Reader::duration(a, b, c, d) }
fn scenario_reader_Reader_span<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: u64, d: u64) -> Result<(u64, u64), scenario::error::ScenarioError> { scenario::reader::Reader::span(a, b, c, d) }
fn scenario_reader_Reader_signed<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: &str, d: impl Fn(&str) -> Option<i64>) -> Result<i64, scenario::error::ScenarioError> { scenario::reader::Reader::signed(a, b, c, d) }
fn scenario_reader_Reader_rate<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<(u64, std::time::Duration), scenario::error::ScenarioError> { scenario::reader::Reader::rate(a, b) }
fn scenario_reader_Reader_ratio<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<(u64, u64), scenario::error::ScenarioError> { scenario::reader::Reader::ratio(a, b) }
fn scenario_reader_Reader_truth<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<bool, scenario::error::ScenarioError> { scenario::reader::Reader::truth(a, b) }
fn scenario_reader_Reader_rank<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>, c: &[&str]) -> Result<usize, scenario::error::ScenarioError> { scenario::reader::Reader::rank(a, b, c) }
fn scenario_reader_Reader_property<'s, 'a>(a: &'s scenario::reader::Reader<'a>, b: &scenario::reader::Node<'a>) -> Result<String, scenario::error::ScenarioError> { scenario::reader::Reader::property(a, b) }
fn scenario_reader_Reader_traits<'a>(it: scenario::reader::Reader<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u32 = scenario::scenario::CLIENTS_MAX;
const _: u32 = scenario::scenario::NODES_MAX;
const _: u64 = scenario::scenario::OPERATIONS_MAX;
const _: &[(&str, scenario::plan::DefaultDraw)] = scenario::scenario::OTHERWISE;
fn scenario_scenario_Scenario(it: &scenario::scenario::Scenario) { match it { scenario::scenario::Scenario { .. } => () } }
fn scenario_scenario_Scenario_parse(a: &str, b: &str, c: &[&str]) -> Result<scenario::scenario::Scenario, scenario::error::ScenarioError> { scenario::scenario::Scenario::parse(a, b, c) }
fn scenario_scenario_Scenario_draw<'s>(a: &'s scenario::scenario::Scenario, b: u64, c: &str) -> scenario::plan::Plan { scenario::scenario::Scenario::draw(a, b, c) }
fn scenario_scenario_Scenario_draw_full<'s>(a: &'s scenario::scenario::Scenario, b: u64, c: &str) -> scenario::FullPlan { scenario::scenario::Scenario::draw_full(a, b, c) }
fn scenario_scenario_Scenario_set_core<'s>(a: &'s mut scenario::scenario::Scenario, b: &str) { scenario::scenario::Scenario::set_core(a, b) }
fn scenario_scenario_Scenario_change_cores<'s>(a: &'s mut scenario::scenario::Scenario, b: impl Fn(&str) -> String) { scenario::scenario::Scenario::change_cores(a, b) }
fn scenario_scenario_Scenario_waive<'s>(a: &'s mut scenario::scenario::Scenario, b: &str) { scenario::scenario::Scenario::waive(a, b) }
fn scenario_scenario_Scenario_cores<'s>(a: &'s scenario::scenario::Scenario) -> impl Iterator<Item = &'s str> { scenario::scenario::Scenario::cores(a) }
fn scenario_scenario_Scenario_core<'s>(a: &'s scenario::scenario::Scenario) -> Option<&'s str> { scenario::scenario::Scenario::core(a) }
fn scenario_scenario_Scenario_about<'s>(a: &'s scenario::scenario::Scenario) -> &'s str { scenario::scenario::Scenario::about(a) }
fn scenario_scenario_Scenario_hash<'s>(a: &'s scenario::scenario::Scenario) -> u64 { scenario::scenario::Scenario::hash(a) }
fn scenario_scenario_Scenario_seed<'s>(a: &'s scenario::scenario::Scenario) -> Option<u64> { scenario::scenario::Scenario::seed(a) }
fn scenario_scenario_Scenario_observers<'s>(a: &'s scenario::scenario::Scenario) -> (u32, u32) { scenario::scenario::Scenario::observers(a) }
fn scenario_scenario_Scenario_quirks<'s>(a: &'s scenario::scenario::Scenario) -> quirk::Quirks { scenario::scenario::Scenario::quirks(a) }
fn scenario_scenario_Scenario_expect<'s>(a: &'s scenario::scenario::Scenario) -> &'s scenario::plan::Expect { scenario::scenario::Scenario::expect(a) }
fn scenario_scenario_Scenario_covers_within<'s>(a: &'s scenario::scenario::Scenario) -> u64 { scenario::scenario::Scenario::covers_within(a) }
fn scenario_scenario_Scenario_catches_within<'s>(a: &'s scenario::scenario::Scenario) -> u64 { scenario::scenario::Scenario::catches_within(a) }
fn scenario_scenario_Scenario_traits(it: scenario::scenario::Scenario) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u64 = scenario::scenario::VALUE_BYTES_MAX;
const _: u64 = scenario::scenario::VOTERS_MAX;
const _: &[scenario::settings::Setting] = scenario::settings::SETTINGS;
fn scenario_settings_Setting(it: &scenario::settings::Setting) { match it { scenario::settings::Setting { name, about, unit, default, bounds, read, write } => { let _: *const &'static str = name; let _: *const &'static str = about; let _: *const scenario::settings::Unit = unit; let _: *const (u64, u64) = default; let _: *const (u64, u64) = bounds; let _: *const fn(&scenario::plan::Settings) -> (u64, u64) = read; let _: *const fn(&mut scenario::plan::Settings, (u64, u64)) = write; } } }
fn scenario_settings_Setting_show<'s>(a: &'s scenario::settings::Setting, b: (u64, u64)) -> String { scenario::settings::Setting::show(a, b) }
fn scenario_settings_Setting_show_one<'s>(a: &'s scenario::settings::Setting, b: u64) -> String { scenario::settings::Setting::show_one(a, b) }
fn scenario_settings_Setting_traits(it: scenario::settings::Setting) -> impl Clone + Copy + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_settings_Unit(it: &scenario::settings::Unit) { match it { scenario::settings::Unit::Duration => (), scenario::settings::Unit::Span => (), scenario::settings::Unit::Bytes => (), scenario::settings::Unit::PartsPerMillion => (), scenario::settings::Unit::Count => () } }
fn scenario_settings_Unit_traits(it: scenario::settings::Unit) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u64 = scenario::steps::DAY;
const _: std::time::Duration = scenario::steps::GRACE;
fn scenario_steps_ScriptReader<'a, 'r>(it: &scenario::steps::ScriptReader<'a, 'r>) { match it { scenario::steps::ScriptReader { .. } => () } }
fn scenario_steps_ScriptReader_new<'a, 'r>(a: &'r scenario::reader::Reader<'a>, b: scenario::swarm::ClusterTraits, c: u32) -> scenario::steps::ScriptReader<'a, 'r> { scenario::steps::ScriptReader::new(a, b, c) }
fn scenario_steps_ScriptReader_steps<'s, 'a, 'r>(a: &'s mut scenario::steps::ScriptReader<'a, 'r>, b: &scenario::reader::Node<'a>) -> Result<Vec<scenario::plan::Step>, scenario::error::ScenarioError> { scenario::steps::ScriptReader::steps(a, b) }
fn scenario_steps_ScriptReader_until<'s, 'a, 'r>(a: &'s scenario::steps::ScriptReader<'a, 'r>, b: &scenario::reader::Node<'a>) -> Result<scenario::plan::Condition, scenario::error::ScenarioError> { scenario::steps::ScriptReader::until(a, b) }
fn scenario_steps_ScriptReader_traits<'a, 'r>(it: scenario::steps::ScriptReader<'a, 'r>) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_swarm_ClusterTraits(it: &scenario::swarm::ClusterTraits) { match it { scenario::swarm::ClusterTraits { voters, voters_most, clients, datagram, beyond_budget } => { let _: *const u32 = voters; let _: *const u32 = voters_most; let _: *const u32 = clients; let _: *const bool = datagram; let _: *const bool = beyond_budget; } } }
fn scenario_swarm_ClusterTraits_forbids(a: scenario::swarm::ClusterTraits, b: scenario::fault::FaultKind) -> Option<&'static str> { scenario::swarm::ClusterTraits::forbids(a, b) }
fn scenario_swarm_ClusterTraits_traits(it: scenario::swarm::ClusterTraits) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn scenario_swarm_Ground(it: scenario::swarm::Ground) -> scenario::swarm::ClusterTraits { it }
fn scenario_swarm_faults(a: &scenario::reader::Reader<'_>, b: &scenario::reader::Node<'_>, c: scenario::swarm::ClusterTraits) -> Result<std::collections::BTreeMap<scenario::fault::FaultKind, u8>, scenario::error::ScenarioError> { scenario::swarm::faults(a, b, c) }
const _: [(&str, u64); 6] = scenario::text::UNITS;
fn scenario_text_parse_duration(a: &str) -> Option<std::time::Duration> { scenario::text::parse_duration(a) }
fn scenario_text_parse_nanos(a: &str) -> Option<(u64, u64)> { scenario::text::parse_nanos(a) }
fn scenario_text_parse_rate(a: &str) -> Option<(u64, std::time::Duration)> { scenario::text::parse_rate(a) }
fn scenario_text_parse_ratio(a: &str) -> Option<(u64, u64)> { scenario::text::parse_ratio(a) }
fn scenario_text_parse_signed(a: &str) -> Option<i64> { scenario::text::parse_signed(a) }
fn scenario_text_show_duration(a: std::time::Duration) -> String { scenario::text::show_duration(a) }
fn scenario_text_show_rate(a: (u64, std::time::Duration)) -> String { scenario::text::show_rate(a) }
fn scenario_text_show_signed(a: i64) -> String { scenario::text::show_signed(a) }
fn scenario_text_whole(a: &str) -> Option<u64> { scenario::text::whole(a) }
