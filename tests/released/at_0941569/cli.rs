//! `kraftbed::cli` as released. Generated; never edit it.

use crate::*;

use kraftbed::cli::{self as _};
use kraftbed::cli::allow_vote::{self as _};
use kraftbed::cli::bench::{self as _};
use kraftbed::cli::check::{self as _};
use kraftbed::cli::core::{self as _};
use kraftbed::cli::deciding::{self as _};
use kraftbed::cli::dump_log::{self as _};
use kraftbed::cli::environment::{self as _};
use kraftbed::cli::examples::{self as _};
use kraftbed::cli::export::{self as _};
use kraftbed::cli::hunt::{self as _};
use kraftbed::cli::known::{self as _};
use kraftbed::cli::list::{self as _};
fn cli_main() -> std::process::ExitCode { cli::main() }
use kraftbed::cli::manual::{self as _};
use kraftbed::cli::merge::{self as _};
use kraftbed::cli::names::{self as _};
use kraftbed::cli::origin::{self as _};
use kraftbed::cli::producer_perf_test::{self as _};
use kraftbed::cli::producer_properties::{self as _};
use kraftbed::cli::quorum::{self as _};
use kraftbed::cli::report::{self as _};
use kraftbed::cli::run::{self as _};
use kraftbed::cli::serve::{self as _};
use kraftbed::cli::shards::{self as _};
use kraftbed::cli::show::{self as _};
use kraftbed::cli::shrink::{self as _};
use kraftbed::cli::signals::{self as _};
use kraftbed::cli::stdout::{self as _};
use kraftbed::cli::storage::{self as _};
use kraftbed::cli::sweep::{self as _};
use kraftbed::cli::torture::{self as _};
use kraftbed::cli::verifiable_producer::{self as _};
fn cli_allow_vote_Arguments(it: &cli::allow_vote::Arguments) { match it { cli::allow_vote::Arguments { .. } => () } }
fn cli_allow_vote_Arguments_traits(it: cli::allow_vote::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_allow_vote_run(a: &cli::allow_vote::Arguments) -> std::process::ExitCode { cli::allow_vote::run(a) }
fn cli_bench_Arguments(it: &cli::bench::Arguments) { match it { cli::bench::Arguments { .. } => () } }
fn cli_bench_Arguments_traits(it: cli::bench::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_bench_FloorArguments(it: &cli::bench::FloorArguments) { match it { cli::bench::FloorArguments { .. } => () } }
fn cli_bench_FloorArguments_traits(it: cli::bench::FloorArguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_bench_run(a: &cli::bench::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::bench::run(a) }
fn cli_bench_run_floor(a: &cli::bench::FloorArguments) -> std::process::ExitCode { cli::bench::run_floor(a) }
fn cli_check_Arguments(it: &cli::check::Arguments) { match it { cli::check::Arguments { .. } => () } }
fn cli_check_Arguments_traits(it: cli::check::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_check_run(a: &cli::check::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::check::run(a) }
fn cli_core_Arguments(it: &cli::core::Arguments) { match it { cli::core::Arguments { .. } => () } }
fn cli_core_Arguments_traits(it: cli::core::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_core_run(a: &cli::core::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::core::run(a) }
fn cli_deciding_Flags(it: &cli::deciding::Flags) { match it { cli::deciding::Flags { .. } => () } }
fn cli_deciding_Flags_words<'s>(a: &'s cli::deciding::Flags) -> String { cli::deciding::Flags::words(a) }
fn cli_deciding_Flags_options<'s>(a: &'s cli::deciding::Flags, b: u64) -> campaign::check::Options { cli::deciding::Flags::options(a, b) }
fn cli_deciding_Flags_traits(it: cli::deciding::Flags) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_dump_log_Arguments(it: &cli::dump_log::Arguments) { match it { cli::dump_log::Arguments { .. } => () } }
fn cli_dump_log_Arguments_traits(it: cli::dump_log::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_dump_log_run(a: &cli::dump_log::Arguments) -> std::process::ExitCode { cli::dump_log::run(a) }
const _: cli::environment::Variable = cli::environment::CHECK_DETERMINISM;
const _: cli::environment::Variable = cli::environment::JOBS;
const _: cli::environment::Variable = cli::environment::SEED;
const _: cli::environment::Variable = cli::environment::SEEDS;
const _: cli::environment::Variable = cli::environment::TIME_LIMIT;
fn cli_environment_Variable(it: &cli::environment::Variable) { match it { cli::environment::Variable { .. } => () } }
fn cli_environment_Variable_or_flag<T>(a: cli::environment::Variable, b: Option<T>, c: fn(&str) -> Result<T, String>) -> Result<Option<T>, String> { cli::environment::Variable::or_flag(a, b, c) }
fn cli_environment_Variable_traits(it: cli::environment::Variable) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_environment_value_of(a: &str) -> Option<String> { cli::environment::value_of(a) }
const _: &str = cli::examples::BENCH;
const _: &str = cli::examples::DUMP_LOG;
const _: &str = cli::examples::EXPORT;
const _: &str = cli::examples::HUNT;
const _: &str = cli::examples::LIST;
const _: &str = cli::examples::QUORUM;
const _: &str = cli::examples::REPORT;
const _: &str = cli::examples::RUN;
const _: &str = cli::examples::SERVE;
const _: &str = cli::examples::SHRINK;
const _: &str = cli::examples::STORAGE;
const _: &str = cli::examples::SWEEP;
const _: &str = cli::examples::TORTURE;
const _: &str = cli::examples::VERIFIABLE_PRODUCER;
fn cli_export_Arguments(it: &cli::export::Arguments) { match it { cli::export::Arguments { .. } => () } }
fn cli_export_Arguments_traits(it: cli::export::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_export_run(a: &cli::export::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::export::run(a) }
fn cli_hunt_Arguments(it: &cli::hunt::Arguments) { match it { cli::hunt::Arguments { .. } => () } }
fn cli_hunt_Arguments_traits(it: cli::hunt::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_hunt_run(a: &cli::hunt::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::hunt::run(a) }
fn cli_known_Again(it: &cli::known::Again) { match it { cli::known::Again { exit, outcome, text, result } => { let _: *const outcome::Exit = exit; let _: *const outcome::Outcome = outcome; let _: *const String = text; let _: *const report::schema::run::CuredRun = result; } } }
fn cli_known_Again_traits(it: cli::known::Again) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_known_Arguments(it: &cli::known::Arguments) { match it { cli::known::Arguments { .. } => () } }
fn cli_known_Arguments_of<'s>(a: &'s cli::known::Arguments, b: &[campaign::library::Named]) -> Result<campaign::Known, String> { cli::known::Arguments::of(a, b) }
fn cli_known_Arguments_of_core<'s>(a: &'s cli::known::Arguments, b: &str) -> Result<campaign::Known, String> { cli::known::Arguments::of_core(a, b) }
fn cli_known_Arguments_traits(it: cli::known::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_known_run_cured(a: &campaign::Known, b: (&campaign::library::Named, u64, &[quirk::Quirk]), c: (&outcome::Outcome, sim::run::RunOptions)) -> Option<cli::known::Again> { cli::known::run_cured(a, b, c) }
fn cli_known_say_seen(a: &campaign::sweep::Sweep, b: &campaign::SweepOptions) -> Result<(), cli::stdout::Unwritten> { cli::known::say_seen(a, b) }
fn cli_known_seen(a: &campaign::sweep::Sweep, b: &campaign::SweepOptions) -> Vec<report::schema::sweep::KnownFinding> { cli::known::seen(a, b) }
fn cli_list_Arguments(it: &cli::list::Arguments) { match it { cli::list::Arguments { .. } => () } }
fn cli_list_Arguments_traits(it: cli::list::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_list_run(a: &cli::list::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::list::run(a) }
fn cli_manual_Completions(it: &cli::manual::Completions) { match it { cli::manual::Completions { .. } => () } }
fn cli_manual_Completions_traits(it: cli::manual::Completions) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_manual_Man(it: &cli::manual::Man) { match it { cli::manual::Man { .. } => () } }
fn cli_manual_Man_traits(it: cli::manual::Man) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_manual_completions(a: &cli::manual::Completions, b: clap::Command) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::manual::completions(a, b) }
fn cli_manual_man(a: &cli::manual::Man, b: clap::Command) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::manual::man(a, b) }
fn cli_merge_Arguments(it: &cli::merge::Arguments) { match it { cli::merge::Arguments { .. } => () } }
fn cli_merge_Arguments_traits(it: cli::merge::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_merge_run(a: &cli::merge::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::merge::run(a) }
fn cli_names_Words(it: &cli::names::Words) { match it { cli::names::Words { words, is_kafkas } => { let _: *const Vec<std::ffi::OsString> = words; let _: *const bool = is_kafkas; } } }
fn cli_names_Words_asks_for_help<'s>(a: &'s cli::names::Words) -> bool { cli::names::Words::asks_for_help(a) }
fn cli_names_Words_help<'s>(a: &'s cli::names::Words, b: clap::Command) -> std::process::ExitCode { cli::names::Words::help(a, b) }
fn cli_names_Words_printable<'s>(a: &'s cli::names::Words) -> impl Iterator<Item = std::ffi::OsString> { cli::names::Words::printable(a) }
fn cli_names_Words_refuse<'s>(a: &'s cli::names::Words, b: &clap::Error) -> std::process::ExitCode { cli::names::Words::refuse(a, b) }
fn cli_names_Words_traits(it: cli::names::Words) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_names_translate(a: Vec<std::ffi::OsString>) -> cli::names::Words { cli::names::translate(a) }
fn cli_origin_Arguments(it: &cli::origin::Arguments) { match it { cli::origin::Arguments { .. } => () } }
fn cli_origin_Arguments_compare<'s>(a: &'s cli::origin::Arguments, b: &campaign::library::Named) { cli::origin::Arguments::compare(a, b) }
fn cli_origin_Arguments_traits(it: cli::origin::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_producer_perf_test_Arguments(it: &cli::producer_perf_test::Arguments) { match it { cli::producer_perf_test::Arguments { .. } => () } }
fn cli_producer_perf_test_Arguments_traits(it: cli::producer_perf_test::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = cli::producer_perf_test::LONG_ABOUT;
fn cli_producer_perf_test_run(a: &cli::producer_perf_test::Arguments) -> std::process::ExitCode { cli::producer_perf_test::run(a) }
fn cli_producer_properties_Sources<'a>(it: &cli::producer_properties::Sources<'a>) { match it { cli::producer_properties::Sources { bootstrap_server, old_pairs, pairs, old_file, file, notice } => { let _: *const Option<&'a str> = bootstrap_server; let _: *const Option<&'a [String]> = old_pairs; let _: *const Option<&'a [String]> = pairs; let _: *const Option<&'a std::path::Path> = old_file; let _: *const Option<&'a std::path::Path> = file; let _: *const fn(&str) = notice; } } }
fn cli_producer_properties_Sources_is_any<'s>(a: &'s cli::producer_properties::Sources<'_>) -> bool { cli::producer_properties::Sources::is_any(a) }
fn cli_producer_properties_Sources_read<'s>(a: &'s cli::producer_properties::Sources<'_>, b: &str) -> Result<server::load::settings::ProducerProperties, Box<dyn std::error::Error>> { cli::producer_properties::Sources::read(a, b) }
fn cli_producer_properties_Sources_read_over<'s>(a: &'s cli::producer_properties::Sources<'_>, b: &mut server::load::settings::ProducerProperties) -> Result<(), Box<dyn std::error::Error>> { cli::producer_properties::Sources::read_over(a, b) }
fn cli_producer_properties_Sources_traits<'a>(it: cli::producer_properties::Sources<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_producer_properties_absolute(a: &std::path::Path) -> std::path::PathBuf { cli::producer_properties::absolute(a) }
fn cli_producer_properties_read_properties(a: &std::path::Path) -> Result<node::Properties, Box<dyn std::error::Error>> { cli::producer_properties::read_properties(a) }
fn cli_producer_properties_thread_died(a: &(impl std::fmt::Display + ?Sized)) -> std::process::ExitCode { cli::producer_properties::thread_died(a) }
fn cli_quorum_Arguments(it: &cli::quorum::Arguments) { match it { cli::quorum::Arguments { .. } => () } }
fn cli_quorum_Arguments_traits(it: cli::quorum::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_quorum_run(a: &cli::quorum::Arguments) -> std::process::ExitCode { cli::quorum::run(a) }
fn cli_report_Arguments(it: &cli::report::Arguments) { match it { cli::report::Arguments { .. } => () } }
fn cli_report_Arguments_traits(it: cli::report::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_report_run(a: &cli::report::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::report::run(a) }
fn cli_run_Arguments(it: &cli::run::Arguments) { match it { cli::run::Arguments { .. } => () } }
fn cli_run_Arguments_traits(it: cli::run::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_run_run(a: &cli::run::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::run::run(a) }
fn cli_serve_Arguments(it: &cli::serve::Arguments) { match it { cli::serve::Arguments { .. } => () } }
fn cli_serve_Arguments_traits(it: cli::serve::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_serve_key_and_value(a: &str) -> Result<(String, String), String> { cli::serve::key_and_value(a) }
fn cli_serve_run(a: &cli::serve::Arguments) -> std::process::ExitCode { cli::serve::run(a) }
fn cli_shards_Share(it: &cli::shards::Share) { match it { cli::shards::Share { share, is_chosen } => { let _: *const (u64, u64) = share; let _: *const bool = is_chosen; } } }
fn cli_shards_Share_traits(it: cli::shards::Share) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_shards_parse(a: &str) -> Result<cli::shards::Share, String> { cli::shards::parse(a) }
fn cli_show_caught(a: u64) -> String { cli::show::caught(a) }
fn cli_show_default_jobs() -> usize { cli::show::default_jobs() }
fn cli_show_digest(a: u64) -> String { cli::show::digest(a) }
fn cli_show_failure(a: &outcome::Outcome, b: &str, c: &str, d: &str, e: Option<&std::path::Path>) -> String { cli::show::failure(a, b, c, d, e) }
fn cli_show_faults(a: &outcome::Outcome) -> String { cli::show::faults(a) }
fn cli_show_outcome_json(a: &outcome::Outcome, b: &str) -> serde_json::Value { cli::show::outcome_json(a, b) }
fn cli_show_parse_digest(a: &str) -> Result<u64, String> { cli::show::parse_digest(a) }
fn cli_show_parse_jobs(a: &str) -> Result<usize, String> { cli::show::parse_jobs(a) }
fn cli_show_parse_plant(a: &str) -> Result<quirk::Quirk, String> { cli::show::parse_plant(a) }
fn cli_show_parse_seed(a: &str) -> Result<u64, String> { cli::show::parse_seed(a) }
fn cli_show_program() -> String { cli::show::program() }
fn cli_show_quoted(a: &str) -> String { cli::show::quoted(a) }
fn cli_show_replay(a: &campaign::library::Named, b: u64, c: &[quirk::Quirk], d: &campaign::Known, e: Option<u64>) -> String { cli::show::replay(a, b, c, d, e) }
fn cli_show_resources() -> (std::time::Duration, u64) { cli::show::resources() }
fn cli_show_results_root() -> std::path::PathBuf { cli::show::results_root() }
fn cli_show_run_output(a: &outcome::Outcome, b: &scenario::plan::Expect, c: &str) -> report::schema::run::RunOutput { cli::show::run_output(a, b, c) }
fn cli_show_seconds(a: std::time::Duration) -> f64 { cli::show::seconds(a) }
fn cli_show_unless_unwritten(a: outcome::Exit, b: Option<impl std::fmt::Display>) -> outcome::Exit { cli::show::unless_unwritten(a, b) }
fn cli_show_word_of(a: bool) -> &'static str { cli::show::word_of(a) }
fn cli_shrink_Arguments(it: &cli::shrink::Arguments) { match it { cli::shrink::Arguments { .. } => () } }
fn cli_shrink_Arguments_traits(it: cli::shrink::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_shrink_events_max(a: &scenario::plan::Plan) -> u64 { cli::shrink::events_max(a) }
fn cli_shrink_replay_of(a: &std::path::Path) -> String { cli::shrink::replay_of(a) }
fn cli_shrink_run(a: &cli::shrink::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::shrink::run(a) }
fn cli_shrink_search(a: &scenario::plan::Plan, b: &campaign::shrink::ShrinkOptions, c: &cli::signals::Interrupted) -> Result<campaign::shrink::search::Shrunk, campaign::shrink::search::NotShrunk> { cli::shrink::search(a, b, c) }
fn cli_shrink_write(a: &campaign::library::Named, b: &scenario::plan::Plan, c: &campaign::shrink::search::Shrunk, d: (&str, Option<&std::path::Path>)) -> Result<std::path::PathBuf, campaign::results::WriteError> { cli::shrink::write(a, b, c, d) }
fn cli_signals_Interrupted(it: &cli::signals::Interrupted) { match it { cli::signals::Interrupted { .. } => () } }
fn cli_signals_Interrupted_catch() -> Result<cli::signals::Interrupted, std::io::Error> { cli::signals::Interrupted::catch() }
fn cli_signals_Interrupted_flag<'s>(a: &'s cli::signals::Interrupted) -> &'s std::sync::atomic::AtomicBool { cli::signals::Interrupted::flag(a) }
fn cli_signals_Interrupted_exit<'s>(a: &'s cli::signals::Interrupted) -> Option<outcome::Exit> { cli::signals::Interrupted::exit(a) }
fn cli_signals_Interrupted_traits(it: cli::signals::Interrupted) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_signals_end_process_1() { cli::signals::end_process_1() }
fn cli_stdout_Unwritten(it: &cli::stdout::Unwritten) { match it { cli::stdout::Unwritten { .. } => () } }
fn cli_stdout_Unwritten_traits(it: cli::stdout::Unwritten) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn cli_stdout_complain(a: impl std::fmt::Display) { cli::stdout::complain(a) }
fn cli_stdout_name_of(a: &std::path::Path) -> String { cli::stdout::name_of(a) }
fn cli_stdout_say(a: impl std::fmt::Display) -> Result<(), cli::stdout::Unwritten> { cli::stdout::say(a) }
fn cli_stdout_say_lines(a: impl std::fmt::Display) -> Result<(), cli::stdout::Unwritten> { cli::stdout::say_lines(a) }
fn cli_storage_Arguments(it: &cli::storage::Arguments) { match it { cli::storage::Arguments { .. } => () } }
fn cli_storage_Arguments_traits(it: cli::storage::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_storage_run(a: &cli::storage::Arguments) -> std::process::ExitCode { cli::storage::run(a) }
fn cli_sweep_Arguments(it: &cli::sweep::Arguments) { match it { cli::sweep::Arguments { .. } => () } }
fn cli_sweep_Arguments_traits(it: cli::sweep::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_sweep_run(a: &cli::sweep::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::sweep::run(a) }
fn cli_torture_Arguments(it: &cli::torture::Arguments) { match it { cli::torture::Arguments { .. } => () } }
fn cli_torture_Arguments_traits(it: cli::torture::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn cli_torture_run(a: &cli::torture::Arguments) -> Result<outcome::Exit, Box<dyn std::error::Error>> { cli::torture::run(a) }
fn cli_verifiable_producer_Arguments(it: &cli::verifiable_producer::Arguments) { match it { cli::verifiable_producer::Arguments { .. } => () } }
fn cli_verifiable_producer_Arguments_traits(it: cli::verifiable_producer::Arguments) -> impl Debug + Send + Sync + clap::Args + clap::FromArgMatches + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = cli::verifiable_producer::LONG_ABOUT;
fn cli_verifiable_producer_run(a: &cli::verifiable_producer::Arguments) -> std::process::ExitCode { cli::verifiable_producer::run(a) }
