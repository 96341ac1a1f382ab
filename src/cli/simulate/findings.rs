//! `kraftbed core findings NAME`: looks for the known findings of a core in each of its versions, and prints a table.

use std::error::Error;
use std::path::PathBuf;

use crate::adapters::build::built_in;
use crate::adapters::builds;
use crate::adapters::name::CoreName;
use crate::campaign::findings::{FindingSearch, Search, search_lists};
use crate::campaign::general_sweep::GeneralSweep;
use crate::campaign::known::runs_in_words;
use crate::campaign::known::spelling::Names;
use crate::campaign::store::results;
use crate::campaign::{FindingList, Library};
use crate::cli::shared::stdout::{complain, say};
use crate::cli::simulate::consent;
use crate::outcome::Exit;
use crate::sim::adapter_protocol::core::split_settings;
use crate::text::plain;

/// The arguments.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// The core; with a version, such as kafka:4.3.1, only that one.
    #[arg(default_value = "kafka")]
    name: String,
    /// Take the findings of this file, and look for them in the core that it names.
    #[arg(long, value_name = "FILE")]
    known: Option<PathBuf>,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
    /// The results of an earlier `sweep --core …` of the default scenarios. A further column says which of its runs was the
    /// first to meet each finding. May be given several times.
    #[arg(long, value_name = "FOLDER")]
    general: Vec<PathBuf>,
    #[command(flatten)]
    consent: consent::Arguments,
}

/// A finding that a list lacks is a violation, one that its core has lost is missed. The first of these that there is
/// decides the exit code, whatever the order of the findings.
pub(super) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let Arguments { name, consent, .. } = arguments;
    let (name, known) = (name.as_str(), arguments.known.as_deref());
    let library = &Library::choose(arguments.library.as_deref());
    let sweeps = arguments.general.iter().map(|folder| GeneralSweep::read(folder)).collect::<Result<Vec<_>, _>>()?;
    results::silence_panics();
    let (family, version) =
        CoreName::parse(name).map_or((name, None), |core| (core.shipped.name, core.origin.map(|_| name)));
    let mut lists = match version.filter(|_| known.is_none()) {
        Some(core) => vec![FindingList { core: Some(core.to_owned()), ..FindingList::choose(None, [core])? }],
        None => FindingList::lists(known, family)?,
    };
    lists.iter_mut().for_each(|list| list.findings.retain(|finding| !finding.needs_application));
    if lists.iter().all(|list| list.findings.is_empty()) {
        complain(format_args!("kraftbed: no findings of {} are known", plain::line(name)));
        return Ok(Exit::NothingSelected);
    }
    // The search itself refuses a scenario that does not exist.
    lists.iter_mut().flat_map(|list| list.note_misspelt(&Names::default())).next().map_or(Ok(()), Err)?;
    let cores: Vec<&str> = lists.iter().map(|list| list.core.as_deref().unwrap_or_default()).collect();
    for (list, core) in lists.iter().zip(&cores).filter(|(list, _)| list.core.is_some()) {
        if let (Some(file), [command]) = (known, &builds::commands([core])[..]) {
            consent.allow(&file.display().to_string(), command)?;
        }
        let shown_by = list.findings.iter().flat_map(|finding| finding.all_shown_by());
        let shown_by = shown_by.flat_map(|runs| library.find(&runs.scenario)).flatten();
        consent.allow_scenarios(&shown_by.collect::<Vec<_>>(), Some(core))?;
    }
    let tell = |line: &str| complain(format_args!("kraftbed: {line}"));
    // A build that fails ends the command before any search, with the lines of its tool.
    cores.iter().try_for_each(|core| built_in::command(split_settings(core).0, &tell).map(drop))?;
    let found = search_lists(&lists, library, &tell)?;
    let version =
        |core: &str| plain::line(core.strip_prefix(family).unwrap_or(core).trim_start_matches(':')).to_string();
    let of_sweeps = sweeps.iter().map(|sweep| format!("general sweep of {}", version(&sweep.core)));
    let columns: Vec<String> = cores.iter().map(|core| version(core)).chain(of_sweeps).collect();
    say(format_args!("| finding | ticket | scenario | {} | power loss |", columns.join(" | ")))?;
    say(format_args!("|{}", "---|".repeat(4 + columns.len())))?;
    found.iter().try_for_each(|searched| say(row(searched, &sweeps)))?;
    Ok(judge(&found, &cores))
}

/// Says where the table differs from the lists.
fn judge(found: &[FindingSearch], cores: &[&str]) -> Exit {
    let (mut is_new, mut is_gone, mut is_undecided) = (false, false, false);
    for searched in found {
        let (finding, shown_by) = (plain::line(&searched.finding.name), &searched.finding.shown_by);
        let scenario = &shown_by.scenario;
        for list in searched.unlisted() {
            complain(format_args!("NEW {finding}: {} shows it, and its list lacks it", cores[list]));
            is_new = true;
        }
        for list in searched.gone() {
            let (core, runs) = (cores[list], runs_in_words(searched.finding.all_shown_by()));
            complain(format_args!("GONE {finding}: {runs} with {core} should have shown it"));
            is_gone = true;
        }
        for (core, search) in cores.iter().zip(&searched.searches) {
            let Search::Undecided { seed, .. } = search else { continue };
            complain(format_args!("UNDECIDED {finding}: no result for seed {seed} of {scenario} with {core}"));
            is_undecided = true;
        }
    }
    let exits = [(is_new, Exit::Violated), (is_gone, Exit::Missed), (is_undecided, Exit::Undecided)];
    exits.into_iter().find(|(is_so, _)| *is_so).map_or(Exit::Passed, |(_, exit)| exit)
}

fn row(searched: &FindingSearch, sweeps: &[GeneralSweep]) -> String {
    let cell = |search: &Search| match search {
        Search::Seen { seed } => seed.to_string(),
        Search::NotSeen { seeds } => format!("not in {seeds}"),
        Search::Undecided { seeds, .. } => format!("undecided in {seeds}"),
    };
    let finding = &searched.finding;
    let met = |sweep: &GeneralSweep| match sweep.first_runs.get(&finding.name) {
        Some(number) => format!("run {number}"),
        None => format!("not in {}", sweep.runs),
    };
    let cells: Vec<String> = searched.searches.iter().map(cell).chain(sweeps.iter().map(met)).collect();
    let name = plain::line(&finding.name);
    format!(
        "| `{name}`{} | {} | `{}` | {} | {} |",
        finding.effect_note(),
        plain::line(finding.ticket()),
        finding.shown_by.scenario,
        cells.join(" | "),
        if finding.needs_posix() { "`posix` only" } else { "any" }
    )
}
