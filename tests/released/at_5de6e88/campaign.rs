//! `kraftbed::campaign` as released. Generated; never edit it.

use crate::*;

use kraftbed::campaign::{self as _};
fn campaign_Failure(it: campaign::Failure) -> campaign::sweep::Failure { it }
fn campaign_Known(it: campaign::Known) -> campaign::known::Known { it }
fn campaign_Library(it: campaign::Library) -> campaign::library::Library { it }
fn campaign_LoadError(it: campaign::LoadError) -> campaign::library::LoadError { it }
fn campaign_Named(it: campaign::Named) -> campaign::library::Named { it }
fn campaign_Progress(it: campaign::Progress) -> campaign::sweep::Progress { it }
fn campaign_Sweep(it: campaign::Sweep) -> campaign::sweep::Sweep { it }
fn campaign_SweepOptions(it: campaign::SweepOptions) -> campaign::sweep::SweepOptions { it }
use kraftbed::campaign::bench::{self as _};
use kraftbed::campaign::build::{self as _};
use kraftbed::campaign::check::{self as _};
use kraftbed::campaign::core_operation::{self as _};
use kraftbed::campaign::coverage::{self as _};
use kraftbed::campaign::decisions::{self as _};
use kraftbed::campaign::evidence::{self as _};
use kraftbed::campaign::findings::{self as _};
use kraftbed::campaign::hunt::{self as _};
use kraftbed::campaign::index::{self as _};
use kraftbed::campaign::initial_value::{self as _};
use kraftbed::campaign::known::{self as _};
use kraftbed::campaign::library::{self as _};
use kraftbed::campaign::marks::{self as _};
use kraftbed::campaign::place::{self as _};
fn campaign_play(a: &mut Vec<campaign::library::Named>, b: Option<&str>, c: &dyn Fn(&str)) -> Result<(), sim::foreign::core::Trouble> { campaign::play(a, b, c) }
use kraftbed::campaign::reading::{self as _};
use kraftbed::campaign::results::{self as _};
use kraftbed::campaign::shrink::{self as _};
fn campaign_sweep(a: &campaign::sweep::SweepOptions, b: &std::sync::atomic::AtomicBool, c: &(dyn Fn(&campaign::sweep::Progress) + Sync)) -> campaign::sweep::Sweep { campaign::sweep(a, b, c) }
use kraftbed::campaign::sweep::{self as _};
use kraftbed::campaign::torture::{self as _};
use kraftbed::campaign::usage::{self as _};
fn campaign_bench_BenchError(it: &campaign::bench::BenchError) { match it { campaign::bench::BenchError::System(f0) => { let _: *const server::members::SystemError = f0; }, campaign::bench::BenchError::NotReady { why } => { let _: *const String = why; }, campaign::bench::BenchError::Load(f0) => { let _: *const server::load::reading::ReadError = f0; }, campaign::bench::BenchError::History(f0) => { let _: *const campaign::results::WriteError = f0; } } }
fn campaign_bench_BenchError_traits(it: campaign::bench::BenchError) -> impl Debug + From<server::load::reading::ReadError> + From<server::members::SystemError> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_bench_Checked(it: &campaign::bench::Checked) { match it { campaign::bench::Checked { operations, seconds, verdict } => { let _: *const u64 = operations; let _: *const f64 = seconds; let _: *const campaign::check::Verdict = verdict; } } }
fn campaign_bench_Checked_traits(it: campaign::bench::Checked) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_Load(it: &campaign::bench::Load) { match it { campaign::bench::Load { in_flight, clients } => { let _: *const u64 = in_flight; let _: *const u32 = clients; } } }
fn campaign_bench_Load_traits(it: campaign::bench::Load) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_Measured(it: &campaign::bench::Measured) { match it { campaign::bench::Measured { limits, rows, floor, is_partial, error } => { let _: *const campaign::bench::limits::Limits = limits; let _: *const Vec<campaign::bench::Row> = rows; let _: *const Vec<campaign::bench::Row> = floor; let _: *const bool = is_partial; let _: *const Option<String> = error; } } }
fn campaign_bench_Measured_traits(it: campaign::bench::Measured) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_Options(it: &campaign::bench::Options) { match it { campaign::bench::Options { nodes, record_bytes, loads, seconds, rounds, batch_bytes, base_port, overrides, directory, check } => { let _: *const Vec<u16> = nodes; let _: *const Vec<usize> = record_bytes; let _: *const Vec<campaign::bench::Load> = loads; let _: *const std::time::Duration = seconds; let _: *const usize = rounds; let _: *const usize = batch_bytes; let _: *const u16 = base_port; let _: *const Vec<(String, String)> = overrides; let _: *const std::path::PathBuf = directory; let _: *const bool = check; } } }
fn campaign_bench_Options_traits(it: campaign::bench::Options) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_Row(it: &campaign::bench::Row) { match it { campaign::bench::Row { nodes, record_bytes, load, records, seconds, latencies, requests, syncs, cpu_seconds, checked } => { let _: *const u16 = nodes; let _: *const usize = record_bytes; let _: *const campaign::bench::Load = load; let _: *const u64 = records; let _: *const f64 = seconds; let _: *const server::load::histogram::Percentiles = latencies; let _: *const u64 = requests; let _: *const u64 = syncs; let _: *const f64 = cpu_seconds; let _: *const Option<campaign::bench::Checked> = checked; } } }
fn campaign_bench_Row_is_violated<'s>(a: &'s campaign::bench::Row) -> bool { campaign::bench::Row::is_violated(a) }
fn campaign_bench_Row_records_per_second<'s>(a: &'s campaign::bench::Row) -> f64 { campaign::bench::Row::records_per_second(a) }
fn campaign_bench_Row_mb_per_second<'s>(a: &'s campaign::bench::Row) -> f64 { campaign::bench::Row::mb_per_second(a) }
fn campaign_bench_Row_records_per_request<'s>(a: &'s campaign::bench::Row) -> f64 { campaign::bench::Row::records_per_request(a) }
fn campaign_bench_Row_traits(it: campaign::bench::Row) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_bench(a: &campaign::bench::Options, b: impl FnMut(&str, usize, usize) -> std::ops::ControlFlow<()>) -> Result<campaign::bench::Measured, campaign::bench::BenchError> { campaign::bench::bench(a, b) }
use kraftbed::campaign::bench::compare::{self as _};
use kraftbed::campaign::bench::floor::{self as _};
use kraftbed::campaign::bench::limits::{self as _};
use kraftbed::campaign::bench::measured_quorum::{self as _};
use kraftbed::campaign::bench::rig::{self as _};
use kraftbed::campaign::bench::run::{self as _};
fn campaign_bench_compare_Threshold(it: &campaign::bench::compare::Threshold) { match it { campaign::bench::compare::Threshold { text, .. } => { let _: *const String = text; } } }
fn campaign_bench_compare_Threshold_parse(a: &str) -> Result<campaign::bench::compare::Threshold, String> { campaign::bench::compare::Threshold::parse(a) }
fn campaign_bench_compare_Threshold_missed_by<'s>(a: &'s campaign::bench::compare::Threshold, b: &[report::schema::bench::BenchRow]) -> Vec<String> { campaign::bench::compare::Threshold::missed_by(a, b) }
fn campaign_bench_compare_Threshold_missed<'s>(a: &'s campaign::bench::compare::Threshold, b: &serde_json::Value) -> Vec<String> { campaign::bench::compare::Threshold::missed(a, b) }
fn campaign_bench_compare_Threshold_traits(it: campaign::bench::compare::Threshold) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_compare_load_of(a: &report::schema::bench::BenchRow) -> String { campaign::bench::compare::load_of(a) }
fn campaign_bench_compare_name(a: &serde_json::Value) -> String { campaign::bench::compare::name(a) }
fn campaign_bench_compare_worse(a: &serde_json::Value, b: &serde_json::Value, c: f64) -> Result<Vec<String>, String> { campaign::bench::compare::worse(a, b, c) }
fn campaign_bench_compare_worse_rows(a: &report::schema::bench::BenchResult, b: &report::schema::bench::BenchResult, c: f64) -> Result<Vec<String>, String> { campaign::bench::compare::worse_rows(a, b, c) }
fn campaign_bench_floor_Floor<'a>(it: &campaign::bench::floor::Floor<'a>) { match it { campaign::bench::floor::Floor { nodes, record_bytes, load, seconds, directory } => { let _: *const u16 = nodes; let _: *const usize = record_bytes; let _: *const campaign::bench::Load = load; let _: *const std::time::Duration = seconds; let _: *const &'a std::path::Path = directory; } } }
fn campaign_bench_floor_Floor_measure<'s>(a: &'s campaign::bench::floor::Floor<'_>) -> Result<campaign::bench::Row, server::members::SystemError> { campaign::bench::floor::Floor::measure(a) }
fn campaign_bench_floor_Floor_traits<'a>(it: campaign::bench::floor::Floor<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_floor_follow(a: u16, b: &std::path::Path) -> std::io::Result<()> { campaign::bench::floor::follow(a, b) }
fn campaign_bench_floor_lead(a: &std::path::Path, b: u16, c: usize) -> std::io::Result<()> { campaign::bench::floor::lead(a, b, c) }
fn campaign_bench_limits_Limits(it: &campaign::bench::limits::Limits) { match it { campaign::bench::limits::Limits { fdatasync_p50_us, fdatasync_per_second, loopback_round_trip_p50_us, sequential_write_mb_per_second } => { let _: *const u64 = fdatasync_p50_us; let _: *const f64 = fdatasync_per_second; let _: *const u64 = loopback_round_trip_p50_us; let _: *const f64 = sequential_write_mb_per_second; } } }
fn campaign_bench_limits_Limits_traits(it: campaign::bench::limits::Limits) -> impl Clone + Copy + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_limits_measure(a: &std::path::Path) -> Result<campaign::bench::limits::Limits, server::members::SystemError> { campaign::bench::limits::measure(a) }
fn campaign_bench_measured_quorum_MeasuredQuorum(it: &campaign::bench::measured_quorum::MeasuredQuorum) { match it { campaign::bench::measured_quorum::MeasuredQuorum { .. } => () } }
fn campaign_bench_measured_quorum_MeasuredQuorum_start(a: &campaign::bench::Options, b: u16) -> Result<campaign::bench::measured_quorum::MeasuredQuorum, campaign::bench::BenchError> { campaign::bench::measured_quorum::MeasuredQuorum::start(a, b) }
fn campaign_bench_measured_quorum_MeasuredQuorum_measure<'s>(a: &'s mut campaign::bench::measured_quorum::MeasuredQuorum, b: &campaign::bench::Options, c: usize, d: campaign::bench::Load) -> Result<campaign::bench::Row, campaign::bench::BenchError> { campaign::bench::measured_quorum::MeasuredQuorum::measure(a, b, c, d) }
fn campaign_bench_measured_quorum_MeasuredQuorum_traits(it: campaign::bench::measured_quorum::MeasuredQuorum) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_bench_measured_quorum_Rig(it: campaign::bench::measured_quorum::Rig) -> campaign::bench::measured_quorum::MeasuredQuorum { it }
fn campaign_bench_measured_quorum_cpu_seconds(a: u32) -> f64 { campaign::bench::measured_quorum::cpu_seconds(a) }
fn campaign_bench_rig_MeasuredQuorum(it: campaign::bench::rig::MeasuredQuorum) -> campaign::bench::measured_quorum::MeasuredQuorum { it }
fn campaign_bench_rig_Rig(it: campaign::bench::rig::Rig) -> campaign::bench::measured_quorum::MeasuredQuorum { it }
fn campaign_bench_rig_cpu_seconds(a: u32) -> f64 { campaign::bench::rig::cpu_seconds(a) }
fn campaign_bench_run_bench(a: &campaign::bench::Options, b: impl FnMut(&str, usize, usize) -> std::ops::ControlFlow<()>) -> Result<campaign::bench::Measured, campaign::bench::BenchError> { campaign::bench::run::bench(a, b) }
const _: &str = campaign::build::COMMIT;
const _: &str = campaign::build::VERSION;
fn campaign_build_argument() -> String { campaign::build::argument() }
fn campaign_build_is_changed() -> bool { campaign::build::is_changed() }
fn campaign_build_name() -> &'static str { campaign::build::name() }
fn campaign_build_other_than(a: &str) -> Option<String> { campaign::build::other_than(a) }
fn campaign_build_short_commit() -> &'static str { campaign::build::short_commit() }
fn campaign_build_sources() -> u64 { campaign::build::sources() }
fn campaign_check_Checked(it: &campaign::check::Checked) { match it { campaign::check::Checked { format, models, dialect, operations, answers, notes, verdict, details, took, cpu, peak_rss_bytes } => { let _: *const Option<history::format::Format> = format; let _: *const Vec<history::model::Model> = models; let _: *const Option<history::format::Dialect> = dialect; let _: *const u64 = operations; let _: *const u64 = answers; let _: *const Vec<history::format::parse_error::ParseError> = notes; let _: *const campaign::check::Verdict = verdict; let _: *const Option<check::Details> = details; let _: *const std::time::Duration = took; let _: *const std::time::Duration = cpu; let _: *const u64 = peak_rss_bytes; } } }
fn campaign_check_Checked_model<'s>(a: &'s campaign::check::Checked) -> String { campaign::check::Checked::model(a) }
fn campaign_check_Checked_format<'s>(a: &'s campaign::check::Checked) -> &'static str { campaign::check::Checked::format(a) }
fn campaign_check_Checked_traits(it: campaign::check::Checked) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_check_CoreOperation(it: &campaign::check::CoreOperation) { match it { campaign::check::CoreOperation { index, client, f, value, told, invoked, returned } => { let _: *const Option<usize> = index; let _: *const u64 = client; let _: *const &'static str = f; let _: *const serde_json::Value = value; let _: *const String = told; let _: *const u64 = invoked; let _: *const Option<u64> = returned; } } }
fn campaign_check_CoreOperation_traits(it: campaign::check::CoreOperation) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_check_Options(it: &campaign::check::Options) { match it { campaign::check::Options { hints, time_max, bytes_max, steps_max, jobs } => { let _: *const history::format::Hints = hints; let _: *const Option<std::time::Duration> = time_max; let _: *const u64 = bytes_max; let _: *const u64 = steps_max; let _: *const usize = jobs; } } }
fn campaign_check_Options_traits(it: campaign::check::Options) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_check_Unreadable(it: &campaign::check::Unreadable) { match it { campaign::check::Unreadable::Load(f0) => { let _: *const campaign::reading::LoadError = f0; }, campaign::check::Unreadable::Parse(f0) => { let _: *const history::format::parse_error::ParseError = f0; } } }
fn campaign_check_Unreadable_traits(it: campaign::check::Unreadable) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_check_Verdict(it: &campaign::check::Verdict) { match it { campaign::check::Verdict::Linearizable => (), campaign::check::Verdict::NotLinearizable { message, core, orders } => { let _: *const String = message; let _: *const Vec<campaign::check::CoreOperation> = core; let _: *const Vec<String> = orders; }, campaign::check::Verdict::Undecided { why } => { let _: *const String = why; } } }
fn campaign_check_Verdict_traits(it: campaign::check::Verdict) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_check_check(a: &[u8], b: &campaign::check::Options, c: &(dyn Fn(usize, usize) + Sync)) -> Result<campaign::check::Checked, campaign::check::Unreadable> { campaign::check::check(a, b, c) }
fn campaign_check_check_file(a: &std::path::Path, b: &campaign::check::Options, c: Option<&std::sync::atomic::AtomicBool>, d: &(dyn Fn(usize, usize) + Sync)) -> Result<(history::format::Subject, campaign::check::Checked), campaign::check::Unreadable> { campaign::check::check_file(a, b, c, d) }
fn campaign_check_check_simulated(a: &[u8], b: &campaign::check::Options) -> Result<campaign::check::Checked, campaign::check::Unreadable> { campaign::check::check_simulated(a, b) }
fn campaign_check_facts(a: &campaign::check::Checked) -> serde_json::Value { campaign::check::facts(a) }
fn campaign_check_log(a: &[history::Operation], b: history::model::Model) -> campaign::check::Verdict { campaign::check::log(a, b) }
fn campaign_check_reached(a: &history::format::Subject, b: &[campaign::check::CoreOperation], c: &campaign::check::Options, d: &std::sync::atomic::AtomicBool) -> Option<(String, Vec<campaign::check::CoreOperation>)> { campaign::check::reached(a, b, c, d) }
fn campaign_check_verdict_of(a: &campaign::check::Checked) -> report::schema::history::HistoryVerdict { campaign::check::verdict_of(a) }
fn campaign_core_operation_of_log(a: &[history::Operation], b: usize, c: String) -> campaign::check::CoreOperation { campaign::core_operation::of_log(a, b, c) }
fn campaign_core_operation_of_object(a: &history::objects::ObjectHistory, b: &history::objects::Entry) -> campaign::check::CoreOperation { campaign::core_operation::of_object(a, b) }
fn campaign_coverage_expected(a: &[campaign::library::Named], b: u64) -> std::collections::BTreeSet<String> { campaign::coverage::expected(a, b) }
fn campaign_coverage_missing(a: &campaign::sweep::Sweep, b: &campaign::sweep::SweepOptions) -> Vec<String> { campaign::coverage::missing(a, b) }
fn campaign_coverage_silent(a: &campaign::sweep::Sweep, b: &campaign::sweep::SweepOptions) -> Vec<(&'static str, &'static str)> { campaign::coverage::silent(a, b) }
fn campaign_decisions_Limits<'l>(it: &campaign::decisions::Limits<'l>) { match it { campaign::decisions::Limits { steps_max, bytes_max, threads, is_over, hear } => { let _: *const u64 = steps_max; let _: *const u64 = bytes_max; let _: *const usize = threads; let _: *const &'l (dyn Fn() -> bool + Sync) = is_over; let _: *const &'l (dyn Fn(usize, usize) + Sync) = hear; } } }
fn campaign_decisions_Limits_traits<'l>(it: campaign::decisions::Limits<'l>) -> impl Send + Sync { it }
fn campaign_decisions_decide_all(a: &history::objects::ObjectHistory, b: &[history::engine::decide::Part], c: &campaign::decisions::Limits<'_>) -> Vec<history::engine::decide::Decision> { campaign::decisions::decide_all(a, b, c) }
fn campaign_evidence_of_core(a: &[campaign::check::CoreOperation], b: &[String], c: history::objects::Clock) -> String { campaign::evidence::of_core(a, b, c) }
fn campaign_evidence_of_run(a: &scenario::plan::Plan, b: &sim::run::Finished) -> String { campaign::evidence::of_run(a, b) }
fn campaign_findings_Search(it: &campaign::findings::Search) { match it { campaign::findings::Search::Seen { seed } => { let _: *const u64 = seed; }, campaign::findings::Search::NotSeen { seeds } => { let _: *const u64 = seeds; }, campaign::findings::Search::Undecided { seeds, seed } => { let _: *const u64 = seeds; let _: *const u64 = seed; } } }
fn campaign_findings_Search_traits(it: campaign::findings::Search) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_findings_Searched(it: &campaign::findings::Searched) { match it { campaign::findings::Searched { finding, searches, listed } => { let _: *const campaign::known::Finding = finding; let _: *const Vec<campaign::findings::Search> = searches; let _: *const Vec<usize> = listed; } } }
fn campaign_findings_Searched_gone<'s>(a: &'s campaign::findings::Searched) -> impl Iterator<Item = usize> { campaign::findings::Searched::gone(a) }
fn campaign_findings_Searched_unlisted<'s>(a: &'s campaign::findings::Searched) -> impl Iterator<Item = usize> { campaign::findings::Searched::unlisted(a) }
fn campaign_findings_Searched_traits(it: campaign::findings::Searched) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_findings_search(a: &[campaign::known::Known], b: &campaign::library::Library, c: &(dyn Fn(&str) + Sync)) -> Result<Vec<campaign::findings::Searched>, String> { campaign::findings::search(a, b, c) }
fn campaign_hunt_Catch(it: campaign::hunt::Catch) -> campaign::hunt::PlantResult { it }
fn campaign_hunt_HuntOptions(it: &campaign::hunt::HuntOptions) { match it { campaign::hunt::HuntOptions { planted, standard, standard_seeds, jobs } => { let _: *const Vec<campaign::library::Named> = planted; let _: *const campaign::library::Named = standard; let _: *const u64 = standard_seeds; let _: *const usize = jobs; } } }
fn campaign_hunt_HuntOptions_traits(it: campaign::hunt::HuntOptions) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_hunt_PlantResult(it: &campaign::hunt::PlantResult) { match it { campaign::hunt::PlantResult { plant, scenario, is_caught, property, seeds_to_catch, standard } => { let _: *const quirk::Quirk = plant; let _: *const String = scenario; let _: *const bool = is_caught; let _: *const Option<String> = property; let _: *const Option<u64> = seeds_to_catch; let _: *const (u64, u64) = standard; } } }
fn campaign_hunt_PlantResult_is_as_expected<'s>(a: &'s campaign::hunt::PlantResult) -> bool { campaign::hunt::PlantResult::is_as_expected(a) }
fn campaign_hunt_PlantResult_traits(it: campaign::hunt::PlantResult) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_hunt_hunt<'a>(a: &'a campaign::hunt::HuntOptions, b: &'a std::sync::atomic::AtomicBool) -> impl Iterator<Item = campaign::hunt::PlantResult> + 'a { campaign::hunt::hunt(a, b) }
const _: &str = campaign::index::HTML;
const _: &str = campaign::index::JSON;
const _: &str = campaign::index::SWEEP;
fn campaign_index_find(a: &std::path::Path) -> Result<std::path::PathBuf, String> { campaign::index::find(a) }
fn campaign_index_name_folders(a: &mut report::index::Index, b: &std::collections::BTreeMap<String, std::path::PathBuf>, c: &std::path::Path) { campaign::index::name_folders(a, b, c) }
fn campaign_index_of(a: &campaign::sweep::Sweep, b: &campaign::sweep::SweepOptions, c: &dyn Fn(&campaign::library::Named, u64) -> String) -> report::index::Index { campaign::index::of(a, b, c) }
fn campaign_index_read(a: &std::path::Path, b: &std::path::Path) -> Result<report::index::Index, String> { campaign::index::read(a, b) }
fn campaign_index_remove(a: &std::path::Path) -> Result<(), campaign::results::WriteError> { campaign::index::remove(a) }
fn campaign_index_write(a: &report::index::Index, b: &std::path::Path) -> Result<(), campaign::results::WriteError> { campaign::index::write(a, b) }
fn campaign_initial_value_hint(a: &history::format::Subject, b: &campaign::check::Checked, c: &history::format::Hints) -> Option<history::format::parse_error::ParseError> { campaign::initial_value::hint(a, b, c) }
fn campaign_known_Cured<'a, T>(it: &campaign::known::Cured<'a, T>) { match it { campaign::known::Cured { named, made, found } => { let _: *const std::borrow::Cow<'a, campaign::library::Named> = named; let _: *const T = made; let _: *const Vec<campaign::known::Found> = found; } } }
fn campaign_known_Cured_traits<'a, T>(it: campaign::known::Cured<'a, T>) -> impl Send where T: Send { it }
fn campaign_known_Cured_traits1<'a, T>(it: campaign::known::Cured<'a, T>) -> impl Sync where T: Sync { it }
fn campaign_known_Cured_traits2<'a, T>(it: campaign::known::Cured<'a, T>) -> impl std::panic::UnwindSafe where T: std::panic::UnwindSafe { it }
fn campaign_known_Cured_traits3<'a, T>(it: campaign::known::Cured<'a, T>) -> impl std::panic::RefUnwindSafe where T: std::panic::RefUnwindSafe { it }
fn campaign_known_Cured_traits4<'a, T: Debug>(it: campaign::known::Cured<'a, T>) -> impl Debug { it }
fn campaign_known_Finding(it: &campaign::known::Finding) { match it { campaign::known::Finding { name, about, ticket, cure, shown_by, violations, lists } => { let _: *const String = name; let _: *const String = about; let _: *const Option<String> = ticket; let _: *const Option<String> = cure; let _: *const campaign::known::ShownBy = shown_by; let _: *const Vec<campaign::known::Symptom> = violations; let _: *const Vec<&'static str> = lists; } } }
fn campaign_known_Finding_ticket<'s>(a: &'s campaign::known::Finding) -> &'s str { campaign::known::Finding::ticket(a) }
fn campaign_known_Finding_traits(it: campaign::known::Finding) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_Finding_traits1<'de>(it: campaign::known::Finding) -> impl serde::de::Deserialize<'de> { it }
fn campaign_known_Found(it: &campaign::known::Found) { match it { campaign::known::Found { name, cure, message } => { let _: *const String = name; let _: *const Option<String> = cure; let _: *const String = message; } } }
fn campaign_known_Found_traits(it: campaign::known::Found) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_Known(it: &campaign::known::Known) { match it { campaign::known::Known { about, core, findings, asked } => { let _: *const String = about; let _: *const Option<String> = core; let _: *const Vec<campaign::known::Finding> = findings; let _: *const Option<std::path::PathBuf> = asked; } } }
fn campaign_known_Known_choose<'a>(a: Option<&std::path::Path>, b: impl IntoIterator<Item = &'a str>) -> Result<campaign::known::Known, String> { campaign::known::Known::choose(a, b) }
fn campaign_known_Known_lists(a: Option<&std::path::Path>, b: &str) -> Result<Vec<campaign::known::Known>, String> { campaign::known::Known::lists(a, b) }
fn campaign_known_Known_finding<'s, 'o>(a: &'s campaign::known::Known, b: &campaign::library::Named, c: &'o outcome::Outcome) -> Option<(&'s campaign::known::Finding, &'o str)> { campaign::known::Known::finding(a, b, c) }
fn campaign_known_Known_run<'s, 'a, T: std::borrow::Borrow<outcome::Outcome>, E>(a: &'s campaign::known::Known, b: &'a campaign::library::Named, c: impl FnMut(&campaign::library::Named) -> Result<Option<T>, E>) -> Result<Option<campaign::known::Cured<'a, T>>, E> { campaign::known::Known::run(a, b, c) }
async fn campaign_known_Known_take_turns<'s, 'a, T: std::borrow::Borrow<outcome::Outcome>, E>(a: &'s campaign::known::Known, b: &'a campaign::library::Named, c: impl std::ops::AsyncFnMut(&campaign::library::Named) -> Result<Option<T>, E>) -> Result<Option<campaign::known::Cured<'a, T>>, E> { campaign::known::Known::take_turns(a, b, c).await }
fn campaign_known_Known_violations<'s>(a: &'s campaign::known::Known, b: Vec<campaign::known::Found>) -> Vec<report::schema::sweep::KnownViolation> { campaign::known::Known::violations(a, b) }
fn campaign_known_Known_gone<'s>(a: &'s campaign::known::Known, b: &campaign::known::Tally, c: &[campaign::library::Named], d: &std::collections::BTreeMap<String, u64>) -> Vec<&'s campaign::known::Finding> { campaign::known::Known::gone(a, b, c, d) }
fn campaign_known_Known_traits(it: campaign::known::Known) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_Known_traits1<'de>(it: campaign::known::Known) -> impl serde::de::Deserialize<'de> { it }
fn campaign_known_Seen(it: &campaign::known::Seen) { match it { campaign::known::Seen { runs, smallest, message } => { let _: *const u64 = runs; let _: *const (u64, String) = smallest; let _: *const String = message; } } }
fn campaign_known_Seen_traits(it: campaign::known::Seen) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_ShownBy(it: &campaign::known::ShownBy) { match it { campaign::known::ShownBy { scenario, seeds } => { let _: *const String = scenario; let _: *const u64 = seeds; } } }
fn campaign_known_ShownBy_traits(it: campaign::known::ShownBy) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_ShownBy_traits1<'de>(it: campaign::known::ShownBy) -> impl serde::de::Deserialize<'de> { it }
fn campaign_known_Symptom(it: &campaign::known::Symptom) { match it { campaign::known::Symptom { property, kind, facts, scenario } => { let _: *const String = property; let _: *const String = kind; let _: *const std::collections::BTreeMap<String, serde_json::Value> = facts; let _: *const Option<String> = scenario; } } }
fn campaign_known_Symptom_traits(it: campaign::known::Symptom) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_known_Symptom_traits1<'de>(it: campaign::known::Symptom) -> impl serde::de::Deserialize<'de> { it }
fn campaign_known_Tally(it: &campaign::known::Tally) { match it { campaign::known::Tally { seen, cures } => { let _: *const std::collections::BTreeMap<String, campaign::known::Seen> = seen; let _: *const std::collections::BTreeMap<(String, u64), Vec<String>> = cures; } } }
fn campaign_known_Tally_note<'s>(a: &'s mut campaign::known::Tally, b: &campaign::library::Named, c: u64, d: &[campaign::known::Found]) { campaign::known::Tally::note(a, b, c, d) }
fn campaign_known_Tally_played<'s>(a: &'s campaign::known::Tally, b: &campaign::library::Named, c: u64) -> campaign::library::Named { campaign::known::Tally::played(a, b, c) }
fn campaign_known_Tally_traits(it: campaign::known::Tally) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_library_Library(it: &campaign::library::Library) { match it { campaign::library::Library { .. } => () } }
fn campaign_library_Library_new(a: impl Into<std::path::PathBuf>) -> campaign::library::Library { campaign::library::Library::new(a) }
fn campaign_library_Library_built_in() -> campaign::library::Library { campaign::library::Library::built_in() }
fn campaign_library_Library_choose(a: Option<&std::path::Path>) -> campaign::library::Library { campaign::library::Library::choose(a) }
fn campaign_library_Library_choose_planted(a: Option<&std::path::Path>) -> campaign::library::Library { campaign::library::Library::choose_planted(a) }
fn campaign_library_Library_find<'s>(a: &'s campaign::library::Library, b: &str) -> Result<Vec<campaign::library::Named>, campaign::library::LoadError> { campaign::library::Library::find(a, b) }
fn campaign_library_Library_all<'s>(a: &'s campaign::library::Library) -> Result<Vec<campaign::library::Named>, campaign::library::LoadError> { campaign::library::Library::all(a) }
fn campaign_library_Library_sound<'s>(a: &'s campaign::library::Library) -> Result<Vec<campaign::library::Named>, campaign::library::LoadError> { campaign::library::Library::sound(a) }
fn campaign_library_Library_planted<'s>(a: &'s campaign::library::Library) -> Result<Vec<campaign::library::Named>, campaign::library::LoadError> { campaign::library::Library::planted(a) }
fn campaign_library_Library_traits(it: campaign::library::Library) -> impl Clone + Debug + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_library_LoadError(it: &campaign::library::LoadError) { match it { campaign::library::LoadError::Unknown { wanted, nearest } => { let _: *const String = wanted; let _: *const Option<String> = nearest; }, campaign::library::LoadError::Io { path, error } => { let _: *const std::path::PathBuf = path; let _: *const std::io::Error = error; }, campaign::library::LoadError::NotText { path, at, found } => { let _: *const std::path::PathBuf = path; let _: *const usize = at; let _: *const u8 = found; }, campaign::library::LoadError::Scenario(f0) => { let _: *const scenario::error::ScenarioError = f0; } } }
fn campaign_library_LoadError_traits(it: campaign::library::LoadError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_library_Named(it: &campaign::library::Named) { match it { campaign::library::Named { name, path, scenario } => { let _: *const String = name; let _: *const String = path; let _: *const scenario::scenario::Scenario = scenario; } } }
fn campaign_library_Named_traits(it: campaign::library::Named) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_library_play(a: &mut Vec<campaign::library::Named>, b: Option<&str>, c: &dyn Fn(&str)) -> Result<(), sim::foreign::core::Trouble> { campaign::library::play(a, b, c) }
fn campaign_library_read(a: &std::path::Path) -> Result<String, campaign::library::LoadError> { campaign::library::read(a) }
const _: &[(&str, &[&str])] = campaign::marks::DEMANDED;
const _: &[(&str, &str)] = campaign::marks::RARE;
fn campaign_place_hash_text(a: u64) -> String { campaign::place::hash_text(a) }
fn campaign_reading_LoadError(it: &campaign::reading::LoadError) { match it { campaign::reading::LoadError::Io(f0) => { let _: *const std::io::Error = f0; }, campaign::reading::LoadError::Packed { unpacked_bytes, error } => { let _: *const usize = unpacked_bytes; let _: *const std::io::Error = error; } } }
fn campaign_reading_LoadError_traits(it: campaign::reading::LoadError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_reading_Loaded(it: &campaign::reading::Loaded) { match it { campaign::reading::Loaded::Whole(f0) => { let _: *const Vec<u8> = f0; }, campaign::reading::Loaded::Part { bytes, why } => { let _: *const Vec<u8> = bytes; let _: *const history::engine::Exhausted = why; } } }
fn campaign_reading_Loaded_traits(it: campaign::reading::Loaded) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_reading_Watch<'a>(it: &campaign::reading::Watch<'a>) { match it { campaign::reading::Watch { .. } => () } }
fn campaign_reading_Watch_new(a: Option<std::time::Duration>, b: Option<&std::sync::atomic::AtomicBool>) -> campaign::reading::Watch<'_> { campaign::reading::Watch::new(a, b) }
fn campaign_reading_Watch_is_interrupted<'s>(a: &'s campaign::reading::Watch<'_>) -> bool { campaign::reading::Watch::is_interrupted(a) }
fn campaign_reading_Watch_is_over<'s>(a: &'s campaign::reading::Watch<'_>) -> bool { campaign::reading::Watch::is_over(a) }
fn campaign_reading_Watch_elapsed<'s>(a: &'s campaign::reading::Watch<'_>) -> std::time::Duration { campaign::reading::Watch::elapsed(a) }
fn campaign_reading_Watch_traits<'a>(it: campaign::reading::Watch<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_reading_load(a: &std::path::Path, b: u64, c: &campaign::reading::Watch<'_>) -> Result<campaign::reading::Loaded, campaign::reading::LoadError> { campaign::reading::load(a, b, c) }
const _: &str = campaign::results::LINEARIZABILITY;
const _: &str = campaign::results::PAGE;
const _: &str = campaign::results::SCENARIO;
const _: &str = campaign::results::SMALLER;
const _: &str = campaign::results::VERDICT;
fn campaign_results_WriteError(it: &campaign::results::WriteError) { match it { campaign::results::WriteError { .. } => () } }
fn campaign_results_WriteError_new(a: &std::path::Path, b: std::io::Error) -> campaign::results::WriteError { campaign::results::WriteError::new(a, b) }
fn campaign_results_WriteError_traits(it: campaign::results::WriteError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_results_apart(a: &std::path::Path, b: &[std::path::PathBuf]) -> Result<(), campaign::results::WriteError> { campaign::results::apart(a, b) }
fn campaign_results_checked(a: &scenario::plan::Plan, b: &[history::Operation]) -> Result<campaign::check::Checked, campaign::check::Unreadable> { campaign::results::checked(a, b) }
fn campaign_results_is_same(a: &std::path::Path, b: &std::path::Path) -> bool { campaign::results::is_same(a, b) }
fn campaign_results_put(a: &std::path::Path, b: &[u8]) -> Result<(), campaign::results::WriteError> { campaign::results::put(a, b) }
fn campaign_results_put_at_once(a: &std::path::Path, b: &[u8]) -> Result<(), campaign::results::WriteError> { campaign::results::put_at_once(a, b) }
fn campaign_results_replay_of(a: &std::path::Path) -> String { campaign::results::replay_of(a) }
fn campaign_results_silence_panics() { campaign::results::silence_panics() }
fn campaign_results_write(a: &std::path::Path, b: &scenario::plan::Plan, c: &sim::run::Finished, d: (Option<time::Instant>, Option<&str>)) -> Result<std::path::PathBuf, campaign::results::WriteError> { campaign::results::write(a, b, c, d) }
fn campaign_results_write_history(a: &std::path::Path, b: &[history::Operation]) -> Result<(), campaign::results::WriteError> { campaign::results::write_history(a, b) }
fn campaign_results_write_known(a: &campaign::library::Named, b: &std::path::Path, c: &scenario::plan::Plan, d: &sim::run::Finished, e: (Option<time::Instant>, Option<&str>, Option<report::schema::run::CuredRun>)) -> Result<std::path::PathBuf, campaign::results::WriteError> { campaign::results::write_known(a, b, c, d, e) }
fn campaign_results_write_of(a: &campaign::library::Named, b: &std::path::Path, c: &scenario::plan::Plan, d: &sim::run::Finished, e: (Option<time::Instant>, Option<&str>)) -> Result<std::path::PathBuf, campaign::results::WriteError> { campaign::results::write_of(a, b, c, d, e) }
fn campaign_shrink_NotShrunk(it: campaign::shrink::NotShrunk) -> campaign::shrink::search::NotShrunk { it }
fn campaign_shrink_Progress(it: campaign::shrink::Progress) -> campaign::shrink::search::Progress { it }
fn campaign_shrink_ShrinkOptions(it: campaign::shrink::ShrinkOptions) -> campaign::shrink::search::ShrinkOptions { it }
fn campaign_shrink_Shrunk(it: campaign::shrink::Shrunk) -> campaign::shrink::search::Shrunk { it }
use kraftbed::campaign::shrink::search::{self as _};
fn campaign_shrink_shrink(a: &scenario::plan::Plan, b: &campaign::shrink::search::ShrinkOptions, c: &std::sync::atomic::AtomicBool, d: &dyn Fn(campaign::shrink::search::Progress)) -> Result<campaign::shrink::search::Shrunk, campaign::shrink::search::NotShrunk> { campaign::shrink::shrink(a, b, c, d) }
use kraftbed::campaign::shrink::simplifications::{self as _};
use kraftbed::campaign::shrink::trials::{self as _};
fn campaign_shrink_search_NotShrunk(it: &campaign::shrink::search::NotShrunk) { match it { campaign::shrink::search::NotShrunk::Passed(f0) => { let _: *const Box<sim::run::Finished> = f0; }, campaign::shrink::search::NotShrunk::Unreadable(f0) => { let _: *const String = f0; }, campaign::shrink::search::NotShrunk::Unstable(f0) => { let _: *const String = f0; } } }
fn campaign_shrink_search_NotShrunk_traits(it: campaign::shrink::search::NotShrunk) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_search_Progress(it: &campaign::shrink::search::Progress) { match it { campaign::shrink::search::Progress { runs, events, parts } => { let _: *const u64 = runs; let _: *const u64 = events; let _: *const u64 = parts; } } }
fn campaign_shrink_search_Progress_traits(it: campaign::shrink::search::Progress) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_search_ShrinkOptions(it: &campaign::shrink::search::ShrinkOptions) { match it { campaign::shrink::search::ShrinkOptions { jobs, events_max } => { let _: *const usize = jobs; let _: *const u64 = events_max; } } }
fn campaign_shrink_search_ShrinkOptions_traits(it: campaign::shrink::search::ShrinkOptions) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_search_Shrunk(it: &campaign::shrink::search::Shrunk) { match it { campaign::shrink::search::Shrunk { text, plan, finished, original, progress } => { let _: *const String = text; let _: *const scenario::plan::Plan = plan; let _: *const sim::run::Finished = finished; let _: *const sim::run::Finished = original; let _: *const campaign::shrink::search::Progress = progress; } } }
fn campaign_shrink_search_Shrunk_traits(it: campaign::shrink::search::Shrunk) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_search_shrink(a: &scenario::plan::Plan, b: &campaign::shrink::search::ShrinkOptions, c: &std::sync::atomic::AtomicBool, d: &dyn Fn(campaign::shrink::search::Progress)) -> Result<campaign::shrink::search::Shrunk, campaign::shrink::search::NotShrunk> { campaign::shrink::search::shrink(a, b, c, d) }
const _: &[campaign::shrink::simplifications::Pass] = campaign::shrink::simplifications::PASSES;
fn campaign_shrink_simplifications_Pass(it: &campaign::shrink::simplifications::Pass) { match it { campaign::shrink::simplifications::Pass { propose, tries } => { let _: *const fn(&scenario::plan::Plan, &campaign::shrink::trials::Failed) -> Vec<scenario::plan::Plan> = propose; let _: *const u64 = tries; } } }
fn campaign_shrink_simplifications_Pass_traits(it: campaign::shrink::simplifications::Pass) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_simplifications_as_steps(a: &scenario::plan::Plan, b: &[sim::world::enacted::EnactedAction], c: &campaign::shrink::trials::Failed) -> Vec<scenario::plan::Plan> { campaign::shrink::simplifications::as_steps(a, b, c) }
fn campaign_shrink_simplifications_count_parts(a: &scenario::plan::Plan) -> u64 { campaign::shrink::simplifications::count_parts(a) }
fn campaign_shrink_simplifications_parts_in_words(a: &scenario::plan::Plan) -> String { campaign::shrink::simplifications::parts_in_words(a) }
fn campaign_shrink_trials_Failed(it: &campaign::shrink::trials::Failed) { match it { campaign::shrink::trials::Failed { signature, at, events, operations, is_late } => { let _: *const String = signature; let _: *const std::time::Duration = at; let _: *const u64 = events; let _: *const u64 = operations; let _: *const bool = is_late; } } }
fn campaign_shrink_trials_Failed_of(a: &outcome::Outcome) -> Option<campaign::shrink::trials::Failed> { campaign::shrink::trials::Failed::of(a) }
fn campaign_shrink_trials_Failed_traits(it: campaign::shrink::trials::Failed) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_shrink_trials_Trials<'a>(it: &campaign::shrink::trials::Trials<'a>) { match it { campaign::shrink::trials::Trials { .. } => () } }
fn campaign_shrink_trials_Trials_new<'a>(a: &'a campaign::shrink::search::ShrinkOptions, b: &'a std::sync::atomic::AtomicBool, c: &campaign::shrink::trials::Failed) -> campaign::shrink::trials::Trials<'a> { campaign::shrink::trials::Trials::new(a, b, c) }
fn campaign_shrink_trials_Trials_is_over<'s, 'a>(a: &'s campaign::shrink::trials::Trials<'a>) -> bool { campaign::shrink::trials::Trials::is_over(a) }
fn campaign_shrink_trials_Trials_progress<'s, 'a>(a: &'s campaign::shrink::trials::Trials<'a>, b: u64) -> campaign::shrink::search::Progress { campaign::shrink::trials::Trials::progress(a, b) }
fn campaign_shrink_trials_Trials_first<'s, 'a>(a: &'s mut campaign::shrink::trials::Trials<'a>, b: &[scenario::plan::Plan], c: u64) -> Option<(scenario::plan::Plan, campaign::shrink::trials::Failed)> { campaign::shrink::trials::Trials::first(a, b, c) }
fn campaign_shrink_trials_Trials_traits<'a>(it: campaign::shrink::trials::Trials<'a>) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_sweep_Failure(it: &campaign::sweep::Failure) { match it { campaign::sweep::Failure { named, seed, digest, property, details, signature, is_as_expected, count, runs_of, finished } => { let _: *const campaign::library::Named = named; let _: *const u64 = seed; let _: *const u64 = digest; let _: *const String = property; let _: *const Option<check::Details> = details; let _: *const String = signature; let _: *const bool = is_as_expected; let _: *const u64 = count; let _: *const std::collections::BTreeMap<String, u64> = runs_of; let _: *const Option<sim::run::Finished> = finished; } } }
fn campaign_sweep_Failure_traits(it: campaign::sweep::Failure) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_sweep_Progress(it: &campaign::sweep::Progress) { match it { campaign::sweep::Progress { done, total, failed, virtual_time } => { let _: *const u64 = done; let _: *const u64 = total; let _: *const u64 = failed; let _: *const std::time::Duration = virtual_time; } } }
fn campaign_sweep_Progress_traits(it: campaign::sweep::Progress) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_sweep_Sweep(it: &campaign::sweep::Sweep) { match it { campaign::sweep::Sweep { runs, passed, failed, caught, undecided, partial, events, messages, operations, virtual_time, wall, digest, exercised, doses, runs_of, settle_times, failures, nondeterminism, first_undecided, known, made, pairs, panicked, unwritten } => { let _: *const u64 = runs; let _: *const u64 = passed; let _: *const u64 = failed; let _: *const u64 = caught; let _: *const u64 = undecided; let _: *const bool = partial; let _: *const u64 = events; let _: *const u64 = messages; let _: *const u64 = operations; let _: *const std::time::Duration = virtual_time; let _: *const std::time::Duration = wall; let _: *const u64 = digest; let _: *const std::collections::BTreeMap<String, u64> = exercised; let _: *const std::collections::BTreeMap<scenario::fault::FaultKind, u64> = doses; let _: *const std::collections::BTreeMap<String, u64> = runs_of; let _: *const Vec<std::time::Duration> = settle_times; let _: *const Vec<campaign::sweep::Failure> = failures; let _: *const Option<(String, u64, u64, u64)> = nondeterminism; let _: *const Option<(u64, String, String)> = first_undecided; let _: *const campaign::known::Tally = known; let _: *const Vec<report::index::Run> = made; let _: *const std::collections::BTreeMap<(String, String), u64> = pairs; let _: *const Option<(String, u64)> = panicked; let _: *const Option<campaign::results::WriteError> = unwritten; } } }
fn campaign_sweep_Sweep_exit<'s>(a: &'s campaign::sweep::Sweep) -> outcome::Exit { campaign::sweep::Sweep::exit(a) }
fn campaign_sweep_Sweep_traits(it: campaign::sweep::Sweep) -> impl Debug + Default + Send + Sync { it }
fn campaign_sweep_SweepOptions(it: &campaign::sweep::SweepOptions) { match it { campaign::sweep::SweepOptions { scenarios, seeds, seed_base, jobs, partition, time_limit, failures_max, events_max, quirks, known, check_determinism, keep_all_below } => { let _: *const Vec<campaign::library::Named> = scenarios; let _: *const u64 = seeds; let _: *const u64 = seed_base; let _: *const usize = jobs; let _: *const (u64, u64) = partition; let _: *const Option<std::time::Duration> = time_limit; let _: *const Option<u64> = failures_max; let _: *const Option<u64> = events_max; let _: *const quirk::Quirks = quirks; let _: *const campaign::known::Known = known; let _: *const (u64, u64) = check_determinism; let _: *const Option<std::path::PathBuf> = keep_all_below; } } }
fn campaign_sweep_SweepOptions_traits(it: campaign::sweep::SweepOptions) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u64 = campaign::sweep::WORLDS_EACH;
fn campaign_sweep_plan_of(a: &campaign::library::Named, b: u64, c: quirk::Quirks) -> scenario::plan::Plan { campaign::sweep::plan_of(a, b, c) }
fn campaign_sweep_sweep(a: &campaign::sweep::SweepOptions, b: &std::sync::atomic::AtomicBool, c: &(dyn Fn(&campaign::sweep::Progress) + Sync)) -> campaign::sweep::Sweep { campaign::sweep::sweep(a, b, c) }
fn campaign_torture_Fault(it: campaign::torture::Fault) -> campaign::torture::fault::Fault { it }
fn campaign_torture_Options(it: &campaign::torture::Options) { match it { campaign::torture::Options { rounds, seed, nodes, base_port, faults, overrides, directory } => { let _: *const u64 = rounds; let _: *const u64 = seed; let _: *const u16 = nodes; let _: *const u16 = base_port; let _: *const Vec<campaign::torture::fault::Fault> = faults; let _: *const Vec<(String, String)> = overrides; let _: *const std::path::PathBuf = directory; } } }
fn campaign_torture_Options_traits(it: campaign::torture::Options) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_Round(it: campaign::torture::Round) -> campaign::torture::round::Round { it }
fn campaign_torture_RoundError(it: campaign::torture::RoundError) -> campaign::torture::round_error::RoundError { it }
fn campaign_torture_Torture(it: campaign::torture::Torture) -> campaign::torture::round::Torture { it }
fn campaign_torture_Trouble(it: campaign::torture::Trouble) -> campaign::torture::round_error::RoundError { it }
use kraftbed::campaign::torture::disks::{self as _};
use kraftbed::campaign::torture::fault::{self as _};
use kraftbed::campaign::torture::load::{self as _};
use kraftbed::campaign::torture::round::{self as _};
use kraftbed::campaign::torture::round_error::{self as _};
use kraftbed::campaign::torture::strangers::{self as _};
use kraftbed::campaign::torture::trouble::{self as _};
fn campaign_torture_disks_batches(a: &std::path::Path, b: ids::Offset, c: ids::Offset) -> Result<Vec<record::batch::RecordBatch>, server::members::SystemError> { campaign::torture::disks::batches(a, b, c) }
fn campaign_torture_disks_difference(a: &[record::batch::RecordBatch], b: &[record::batch::RecordBatch], c: ids::Offset) -> Option<String> { campaign::torture::disks::difference(a, b, c) }
fn campaign_torture_fault_Fault(it: &campaign::torture::fault::Fault) { match it { campaign::torture::fault::Fault::KillLeader => (), campaign::torture::fault::Fault::StopLeader => (), campaign::torture::fault::Fault::KillFollower => (), campaign::torture::fault::Fault::Wipe => (), campaign::torture::fault::Fault::RollingRestart => (), campaign::torture::fault::Fault::KillAll => (), campaign::torture::fault::Fault::CutConnections => (), campaign::torture::fault::Fault::Strangers => () } }
const fn campaign_torture_fault_Fault_ALL() -> [campaign::torture::fault::Fault; 8] { campaign::torture::fault::Fault::ALL }
fn campaign_torture_fault_Fault_name(a: campaign::torture::fault::Fault) -> &'static str { campaign::torture::fault::Fault::name(a) }
fn campaign_torture_fault_Fault_parse(a: &str) -> Option<campaign::torture::fault::Fault> { campaign::torture::fault::Fault::parse(a) }
fn campaign_torture_fault_Fault_weight(a: campaign::torture::fault::Fault) -> u64 { campaign::torture::fault::Fault::weight(a) }
fn campaign_torture_fault_Fault_needs_followers(a: campaign::torture::fault::Fault) -> bool { campaign::torture::fault::Fault::needs_followers(a) }
fn campaign_torture_fault_Fault_request_timeout(a: campaign::torture::fault::Fault) -> std::time::Duration { campaign::torture::fault::Fault::request_timeout(a) }
fn campaign_torture_fault_Fault_traits(it: campaign::torture::fault::Fault) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_load_Load(it: &campaign::torture::load::Load) { match it { campaign::torture::load::Load { .. } => () } }
fn campaign_torture_load_Load_start(a: campaign::torture::load::Plan) -> std::io::Result<campaign::torture::load::Load> { campaign::torture::load::Load::start(a) }
fn campaign_torture_load_Load_now<'s>(a: &'s campaign::torture::load::Load) -> time::Instant { campaign::torture::load::Load::now(a) }
fn campaign_torture_load_Load_next_ack<'s>(a: &'s campaign::torture::load::Load, b: time::Instant, c: std::time::Duration) -> Option<std::time::Duration> { campaign::torture::load::Load::next_ack(a, b, c) }
fn campaign_torture_load_Load_finish(a: campaign::torture::load::Load) -> std::io::Result<campaign::torture::load::LoadResult> { campaign::torture::load::Load::finish(a) }
fn campaign_torture_load_Load_traits(it: campaign::torture::load::Load) -> impl Debug + Send { it }
fn campaign_torture_load_LoadResult(it: &campaign::torture::load::LoadResult) { match it { campaign::torture::load::LoadResult { ledger, acked, failed, open } => { let _: *const server::load::ledger::Ledger = ledger; let _: *const u64 = acked; let _: *const u64 = failed; let _: *const u64 = open; } } }
fn campaign_torture_load_LoadResult_traits(it: campaign::torture::load::LoadResult) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_load_Plan(it: &campaign::torture::load::Plan) { match it { campaign::torture::load::Plan { settings, clients, rate, value_bytes, seed } => { let _: *const client::producer::settings::Settings = settings; let _: *const u32 = clients; let _: *const u64 = rate; let _: *const usize = value_bytes; let _: *const u64 = seed; } } }
fn campaign_torture_load_Plan_traits(it: campaign::torture::load::Plan) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_load_Told(it: campaign::torture::load::Told) -> campaign::torture::load::LoadResult { it }
fn campaign_torture_round_Round(it: &campaign::torture::round::Round) { match it { campaign::torture::round::Round { number, fault, victim, after, promise, clients, rate, value_bytes, next_ack, records, end } => { let _: *const u64 = number; let _: *const campaign::torture::fault::Fault = fault; let _: *const u16 = victim; let _: *const std::time::Duration = after; let _: *const server::load::ledger::DeliveryGuarantee = promise; let _: *const u32 = clients; let _: *const u64 = rate; let _: *const usize = value_bytes; let _: *const std::time::Duration = next_ack; let _: *const [u64; 3] = records; let _: *const ids::Offset = end; } } }
fn campaign_torture_round_Round_traits(it: campaign::torture::round::Round) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_round_Torture(it: &campaign::torture::round::Torture) { match it { campaign::torture::round::Torture { .. } => () } }
fn campaign_torture_round_Torture_start(a: campaign::torture::Options) -> Result<campaign::torture::round::Torture, campaign::torture::round_error::RoundError> { campaign::torture::round::Torture::start(a) }
fn campaign_torture_round_Torture_members<'s>(a: &'s campaign::torture::round::Torture) -> &'s server::members::Members { campaign::torture::round::Torture::members(a) }
fn campaign_torture_round_Torture_round<'s>(a: &'s mut campaign::torture::round::Torture, b: u64, c: impl FnMut(&campaign::torture::round::Round)) -> Result<campaign::torture::round::Round, campaign::torture::round_error::RoundError> { campaign::torture::round::Torture::round(a, b, c) }
fn campaign_torture_round_Torture_traits(it: campaign::torture::round::Torture) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn campaign_torture_round_error_RoundError(it: &campaign::torture::round_error::RoundError) { match it { campaign::torture::round_error::RoundError::System(f0) => { let _: *const server::members::SystemError = f0; }, campaign::torture::round_error::RoundError::Died { node, status, last_line } => { let _: *const u16 = node; let _: *const std::process::ExitStatus = status; let _: *const String = last_line; }, campaign::torture::round_error::RoundError::BadEnd { node, how } => { let _: *const u16 = node; let _: *const String = how; }, campaign::torture::round_error::RoundError::NoQuiet { what } => { let _: *const String = what; }, campaign::torture::round_error::RoundError::NoAck { within } => { let _: *const std::time::Duration = within; }, campaign::torture::round_error::RoundError::Swollen { node, mebibytes, owed } => { let _: *const u16 = node; let _: *const u64 = mebibytes; let _: *const u64 = owed; }, campaign::torture::round_error::RoundError::Unreadable { what } => { let _: *const String = what; }, campaign::torture::round_error::RoundError::Wrong { place, what } => { let _: *const String = place; let _: *const String = what; } } }
fn campaign_torture_round_error_RoundError_is_violation<'s>(a: &'s campaign::torture::round_error::RoundError) -> bool { campaign::torture::round_error::RoundError::is_violation(a) }
fn campaign_torture_round_error_RoundError_is_environment<'s>(a: &'s campaign::torture::round_error::RoundError) -> bool { campaign::torture::round_error::RoundError::is_environment(a) }
fn campaign_torture_round_error_RoundError_is_refusal<'s>(a: &'s campaign::torture::round_error::RoundError) -> bool { campaign::torture::round_error::RoundError::is_refusal(a) }
fn campaign_torture_round_error_RoundError_traits(it: campaign::torture::round_error::RoundError) -> impl Debug + From<server::members::SystemError> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn campaign_torture_round_error_Trouble(it: campaign::torture::round_error::Trouble) -> campaign::torture::round_error::RoundError { it }
fn campaign_torture_strangers_Strangers(it: &campaign::torture::strangers::Strangers) { match it { campaign::torture::strangers::Strangers { .. } => () } }
fn campaign_torture_strangers_Strangers_send(a: Vec<u16>, b: u64) -> std::io::Result<campaign::torture::strangers::Strangers> { campaign::torture::strangers::Strangers::send(a, b) }
fn campaign_torture_strangers_Strangers_traits(it: campaign::torture::strangers::Strangers) -> impl Debug + Send + Sync { it }
fn campaign_torture_trouble_RoundError(it: campaign::torture::trouble::RoundError) -> campaign::torture::round_error::RoundError { it }
fn campaign_torture_trouble_Trouble(it: campaign::torture::trouble::Trouble) -> campaign::torture::round_error::RoundError { it }
fn campaign_usage_cpu_time() -> std::time::Duration { campaign::usage::cpu_time() }
fn campaign_usage_peak_rss_bytes() -> u64 { campaign::usage::peak_rss_bytes() }
