//! `kraftbed core check COMMAND`: tries an adapter for another core. `kraftbed core findings NAME`: looks for its known findings.
//! `kraftbed core source`: fetches a file of Kafka for a patch.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::campaign::findings::{FindingSearch, Search, search_lists};
use crate::campaign::known::Cured;
use crate::campaign::store::results;
use crate::campaign::{FindingList, Library, Named};
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::cli::simulate::{consent, core_name, known, show};
use crate::foreign;
use crate::foreign::builds;
use crate::foreign::check::{Played, RuleResult, SEED, check, rule_of};
use crate::foreign::kafka_build::name::{self, Kafka, Origin};
use crate::foreign::kafka_build::source;
use crate::outcome::Exit;
use crate::plain;
use crate::plain::counted;
use crate::scenario::Scenario;
use crate::sim::foreign::CoreError;
use crate::sim::foreign::core::is_misfit;

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Tries the rules of the protocol one by one, and says how to fix each broken one.
    #[command(after_help = "\
Exit codes: 0 all rules were kept, as far as they were tried; 1 a rule was broken, or a run failed; 2 the core does not start, or does
not answer `hello`; 3 it does not answer later.")]
    Check {
        /// A command that speaks the protocol of src/foreign/README.md; or toy, etcd, kafka:VERSION, kafka:PATH.
        #[arg(value_name = "COMMAND", value_parser = core_name::parse)]
        core: String,
        #[command(flatten)]
        patch: core_name::Patch,
        #[command(flatten)]
        known: known::Arguments,
    },
    /// Writes the source of one of Kafka's classes into a folder, so that you can change it and test it with --core-patch.
    Source {
        /// The version, such as kafka:4.3.1.
        #[arg(value_name = "kafka:VERSION")]
        core: String,
        /// The class, with or without its package, such as KafkaRaftClient.
        class: String,
        /// The folder of the patch. It is created if it is missing.
        folder: String,
    },
    /// Looks for the known findings of a core in each of its versions, and prints a table in Markdown: after how many runs each is
    /// seen. Takes minutes.
    #[command(after_help = "\
Exit codes: 0 all is as listed; 1 a version shows a finding that its list lacks; 3 a run came to no verdict; 4 no findings are
known; 7 a listed finding is gone.")]
    Findings {
        /// The core; with a version, such as kafka:4.3.1, only that one.
        #[arg(default_value = "kafka")]
        name: String,
        /// Take the findings of this file, and look for them in the core that it names.
        #[arg(long, value_name = "FILE")]
        known: Option<PathBuf>,
        /// Use the scenarios in this folder, not those in `scenarios` or in the program.
        #[arg(long, value_name = "FOLDER")]
        library: Option<PathBuf>,
        #[command(flatten)]
        consent: consent::Arguments,
    },
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    match &arguments.action {
        Action::Check { core, patch, known } => {
            patch.check([core.as_str()])?;
            run_check(&patch.on(core), known)
        }
        Action::Source { core, class, folder } => run_source(core, class, &name::folder(folder)),
        Action::Findings { name, known, library, consent } => {
            run_findings(name, known.as_deref(), &Library::choose(library.as_deref()), consent)
        }
    }
}

fn run_source(core: &str, class: &str, folder: &Path) -> Result<Exit, Box<dyn Error>> {
    let Some(Kafka { origin: Origin::Version(version), patch: None }) = Kafka::parse(core) else {
        return Err(format!("found \"{core}\", expected kafka:VERSION; a checkout has its sources already").into());
    };
    let tell = |line: &str| complain(format_args!("kraftbed: {line}"));
    let file = source::fetch(version, class, folder, &tell).map_err(CoreError::Silent)?;
    let (program, folder) = (show::program(), plain::word(folder.as_os_str().as_bytes()));
    say(format_args!("wrote {}; change it, and then:", file.display()))?;
    say(format_args!("{program} sweep --core kafka:{version} --core-patch {folder} --seeds 20"))?;
    Ok(Exit::Passed)
}

fn run_check(core: &str, known: &known::Arguments) -> Result<Exit, Box<dyn Error>> {
    match foreign::open(core, &|line| complain(format_args!("kraftbed: {line}"))) {
        // The check finds a greeting that breaks a rule again, and says how to fix it.
        Ok(()) | Err(CoreError::Broken(..)) => {}
        Err(silent) => return Err(silent.into()),
    }
    let known = known.list_for_core(core)?;
    let play_cured = |name: &'static str, scenario: Scenario, run: &dyn Fn(&Scenario) -> Played| {
        let named = Named { name: name.to_owned(), path: name.to_owned(), scenario };
        let cured = known.run(&named, |named| Ok::<_, Infallible>(Some(run(&named.scenario))));
        let Ok(Some(Cured { made, found, .. })) = cured else { unreachable!("every run is made") };
        (made, found.iter().map(|found| format!("{}: {}", plain::line(&found.name), found.message)).collect())
    };
    let (mut exit, mut unwritten, mut broken, mut failed) = (Exit::Passed, None, BTreeSet::new(), 0u32);
    check(core, &play_cured, &mut |result| {
        exit = match result {
            RuleResult::Silent(why) if is_misfit(why) => Exit::Usage,
            RuleResult::Broken(..) | RuleResult::Failed { .. } => Exit::Violated,
            RuleResult::Silent(_) if exit == Exit::Passed => Exit::Undecided,
            RuleResult::Silent(_) | RuleResult::Kept(..) | RuleResult::Known { .. } => exit,
        };
        if let RuleResult::Broken(message) = result {
            // Two trials can break one rule.
            broken.insert(rule_of(message));
        }
        failed += u32::from(matches!(result, RuleResult::Failed { .. }));
        unwritten = unwritten.take().or(say_lines(result).err());
        if let RuleResult::Failed { scenario, core, .. } = result {
            let (program, core) = (show::program(), builds::core_options(Some(core), []));
            let line = format!("replay  {program} run {scenario} --seed {SEED}{core} --known none");
            unwritten = unwritten.take().or(say(line).err());
        }
    })?;
    let end = match exit {
        Exit::Passed => "PASSED: the core keeps the rules as far as they were tried".to_owned(),
        Exit::Usage => "UNDECIDED the adapter cannot run this build".to_owned(),
        Exit::Undecided => "UNDECIDED: the core gave no answer".to_owned(),
        _ => failure_line(broken.len(), failed),
    };
    unwritten.or(say(end).err()).map_or(Ok(exit), |error| Err(error.into()))
}

/// The last line of a check that has failed: `FAILED: 3 rules are broken, and 1 run failed`.
fn failure_line(broken_rules: usize, failed_runs: u32) -> String {
    let verb = if broken_rules == 1 { "is" } else { "are" };
    let rules = (broken_rules > 0).then(|| format!("{} {verb} broken", counted(broken_rules, "rule")));
    let runs = (failed_runs > 0).then(|| format!("{} failed", counted(failed_runs, "run")));
    format!("FAILED: {}", rules.into_iter().chain(runs).collect::<Vec<_>>().join(", and "))
}

/// A finding that a list lacks is a violation, one that its core has lost is missed. The first of these that there is
/// decides the exit code, whatever the order of the findings.
fn run_findings(
    name: &str,
    known: Option<&Path>,
    library: &Library,
    consent: &consent::Arguments,
) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    let (family, version) = name.split_once(':').map_or((name, None), |(family, _)| (family, Some(name)));
    let lists = match version.filter(|_| known.is_none()) {
        Some(core) => vec![FindingList { core: Some(core.to_owned()), ..FindingList::choose(None, [core])? }],
        None => FindingList::lists(known, family)?,
    };
    if lists.iter().all(|list| list.findings.is_empty()) {
        complain(format_args!("kraftbed: no findings of {} are known", plain::line(name)));
        return Ok(Exit::NothingSelected);
    }
    let cores: Vec<&str> = lists.iter().map(|list| list.core.as_deref().unwrap_or_default()).collect();
    for (list, core) in lists.iter().zip(&cores).filter(|(list, _)| list.core.is_some()) {
        if let (Some(file), [command]) = (known, &builds::commands([core])[..]) {
            consent.allow(&file.display().to_string(), command)?;
        }
        let shown_by = list.findings.iter().flat_map(|finding| library.find(&finding.shown_by.scenario)).flatten();
        consent.allow_scenarios(&shown_by.collect::<Vec<_>>(), Some(core))?;
    }
    let found = search_lists(&lists, library, &|line| complain(format_args!("kraftbed: {line}")))?;
    let versions: Vec<&str> =
        cores.iter().map(|core| core.strip_prefix(family).unwrap_or(core).trim_start_matches(':')).collect();
    say(format_args!("| finding | ticket | scenario | {} |", versions.join(" | ")))?;
    say(format_args!("|{}", "---|".repeat(3 + versions.len())))?;
    found.iter().try_for_each(|searched| say(row(searched)))?;
    let (mut is_new, mut is_gone, mut is_undecided) = (false, false, false);
    for searched in &found {
        let (finding, shown_by) = (plain::line(&searched.finding.name), &searched.finding.shown_by);
        let scenario = &shown_by.scenario;
        for list in searched.unlisted() {
            complain(format_args!("NEW {finding}: {} shows it, and its list lacks it", cores[list]));
            is_new = true;
        }
        for list in searched.gone() {
            let (core, runs) = (cores[list], counted(shown_by.seeds, "run"));
            complain(format_args!("GONE {finding}: {runs} of {scenario} with {core} should have shown it"));
            is_gone = true;
        }
        for (core, search) in cores.iter().zip(&searched.searches) {
            let Search::Undecided { seed, .. } = search else { continue };
            complain(format_args!("UNDECIDED {finding}: no result for seed {seed} of {scenario} with {core}"));
            is_undecided = true;
        }
    }
    let exits = [(is_new, Exit::Violated), (is_gone, Exit::Missed), (is_undecided, Exit::Undecided)];
    Ok(exits.into_iter().find(|(is_so, _)| *is_so).map_or(Exit::Passed, |(_, exit)| exit))
}

fn row(searched: &FindingSearch) -> String {
    let cell = |search: &Search| match search {
        Search::Seen { seed } => seed.to_string(),
        Search::NotSeen { seeds } => format!("not in {seeds}"),
        Search::Undecided { seeds, .. } => format!("undecided in {seeds}"),
    };
    let (finding, cells) = (&searched.finding, searched.searches.iter().map(cell).collect::<Vec<_>>());
    let name = plain::line(&finding.name);
    format!(
        "| `{name}` | {} | `{}` | {} |",
        plain::line(finding.ticket()),
        finding.shown_by.scenario,
        cells.join(" | ")
    )
}
