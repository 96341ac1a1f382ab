//! `kraftbed::cli` as released. Generated; never edit it.

use crate::*;

fn cli_known_Arguments_of<'s>(a: &'s cli::known::Arguments, b: &[campaign::library::Named]) -> Result<campaign::Known, String> { cli::known::Arguments::of(a, b) }
fn cli_known_Arguments_of_core<'s>(a: &'s cli::known::Arguments, b: &str) -> Result<campaign::Known, String> { cli::known::Arguments::of_core(a, b) }
fn cli_known_run_cured(a: &campaign::Known, b: (&campaign::library::Named, u64, &[quirk::Quirk]), c: (&outcome::Outcome, sim::run::RunOptions)) -> Option<cli::known::Again> { cli::known::run_cured(a, b, c) }
fn cli_known_say_seen(a: &campaign::sweep::Sweep, b: &campaign::SweepOptions) -> Result<(), cli::stdout::Unwritten> { cli::known::say_seen(a, b) }
fn cli_known_seen(a: &campaign::sweep::Sweep, b: &campaign::SweepOptions) -> Vec<report::schema::sweep::KnownFinding> { cli::known::seen(a, b) }
fn cli_producer_properties_read_properties(a: &std::path::Path) -> Result<node::Properties, Box<dyn std::error::Error>> { cli::producer_properties::read_properties(a) }
fn cli_show_outcome_json(a: &outcome::Outcome, b: &str) -> serde_json::Value { cli::show::outcome_json(a, b) }
fn cli_show_quoted(a: &str) -> String { cli::show::quoted(a) }
fn cli_show_replay(a: &campaign::library::Named, b: u64, c: &[quirk::Quirk], d: &campaign::Known, e: Option<u64>) -> String { cli::show::replay(a, b, c, d, e) }
fn cli_shrink_search(a: &scenario::plan::Plan, b: &campaign::shrink::ShrinkOptions, c: &cli::signals::Interrupted) -> Result<campaign::shrink::search::Shrunk, campaign::shrink::search::NotShrunk> { cli::shrink::search(a, b, c) }
fn cli_stdout_name_of(a: &std::path::Path) -> String { cli::stdout::name_of(a) }
