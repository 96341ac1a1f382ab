//! Prints the known findings of `run` and `sweep`.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::path::PathBuf;

use crate::campaign::known::{Cured, FindingList, ListedFinding};
use crate::campaign::sweep::plan_of;
use crate::campaign::{Named, Sweep, SweepSettings};
use crate::cli::shared::stdout::{Unwritten, complain, say, say_lines};
use crate::cli::simulate::show;
use crate::foreign;
use crate::outcome::{Exit, Outcome, Verdict};
use crate::plain;
use crate::plant::{Plant, Plants};
use crate::report::schema::run::CuredRun;
use crate::report::schema::sweep::KnownFinding;
use crate::sim::RunOptions;
use crate::sim::foreign::core::split_settings;

/// The arguments about known findings.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// Findings of the core that are known: a file, or none. They fail no run: it is made again with a cure for what was found, and
    /// judged by that. [default: the list that comes with the core]
    #[arg(long, value_name = "FILE")]
    known: Option<PathBuf>,
}

impl Arguments {
    /// The findings that are known of the cores of these scenarios.
    pub(crate) fn list_for(&self, scenarios: &[Named]) -> Result<FindingList, String> {
        self.of_cores(scenarios.iter().flat_map(|named| named.scenario.cores()).collect())
    }

    /// The findings that are known of this core.
    pub(crate) fn list_for_core(&self, core: &str) -> Result<FindingList, String> {
        self.of_cores(BTreeSet::from([core]))
    }

    /// Says so if the list was made for another core.
    fn of_cores(&self, cores: BTreeSet<&str>) -> Result<FindingList, String> {
        let name = |core: &str| split_settings(core).0.split(':').next().unwrap_or_default().to_owned();
        let known = FindingList::choose(self.known.as_deref(), cores.iter().copied())?;
        if let (Some(file), Some(core)) = (&known.asked, &known.core)
            && !cores.iter().any(|played| name(played) == name(core))
        {
            let (file, core) = (plain::line(file.display()), plain::line(core));
            complain(format_args!("kraftbed: {file} lists findings of {core}, which plays no node here"));
        }
        Ok(known)
    }
}

/// The known findings of a sweep, by name.
pub(crate) fn seen(result: &Sweep, options: &SweepSettings) -> Vec<KnownFinding> {
    let plants: Vec<Plant> = options.plants.each().collect();
    let line = |finding: &ListedFinding| {
        let seen = result.known.seen.get(&finding.name)?;
        let (seed, scenario) = seen.smallest.clone();
        let named = options.scenarios.iter().find(|named| named.path == scenario);
        Some(KnownFinding {
            message: seen.message.clone(),
            name: finding.name.clone(),
            replay: named
                .map_or(String::new(), |named| show::replay(named, seed, &plants, &options.known, options.events_max)),
            runs: seen.runs,
            scenario,
            seed,
            ticket: finding.ticket.clone(),
        })
    };
    let mut seen: Vec<KnownFinding> = options.known.findings.iter().filter_map(line).collect();
    seen.sort_by(|one, other| one.name.cmp(&other.name));
    seen
}

/// Says the known findings of a sweep, each with its ticket and a line that shows it; and those that are gone.
pub(crate) fn say_seen(result: &Sweep, options: &SweepSettings) -> Result<(), Unwritten> {
    for KnownFinding { message, name, replay, runs, seed, ticket, .. } in seen(result, options) {
        let about =
            options.known.findings.iter().find(|finding| finding.name == name).map_or("", |finding| &finding.about);
        say(format_args!("KNOWN {}: {}", plain::line(&name), plain::line(about)))?;
        let ticket = ticket.unwrap_or_else(|| "none found".to_owned());
        say(format_args!("ticket: {}; {runs} of {} runs show it", plain::line(&ticket), result.runs))?;
        say(format_args!("seed {seed}: {}", plain::line(&message)))?;
        say_lines(format_args!("replay: {replay}\n"))?;
    }
    for finding in options.known.gone(&result.known, &options.scenarios, &result.runs_of) {
        let (name, shown_by) = (plain::line(&finding.name), &finding.shown_by);
        say(format_args!("GONE {name}: {} runs of {} should have shown it", shown_by.seeds, shown_by.scenario))?;
    }
    Ok(())
}

/// A run that ended in a known finding, and was made again with the cure.
pub struct Again {
    /// How the command ends.
    pub exit: Exit,
    /// How the last of these runs ended.
    pub outcome: Outcome,
    /// The same for people.
    pub text: String,
    /// The same for programs.
    pub result: CuredRun,
}

/// Makes a run that ended in a known finding again with its cure, and again for as long as it ends in one. `None` where the run ended
/// in no known finding.
pub(crate) fn run_cured(
    known: &FindingList,
    (named, seed, plants): (&Named, u64, &[Plant]),
    (outcome, options): (&Outcome, RunOptions),
) -> Option<Again> {
    known.finding(named, outcome)?;
    let quirks = plants.iter().copied().fold(Plants::NONE, Plants::and);
    let mut first = Some(outcome.clone());
    let again = |named: &Named| -> Result<_, Infallible> {
        Ok(Some(first.take().unwrap_or_else(|| foreign::run(&plan_of(named, seed, quirks), options).outcome)))
    };
    let Ok(Some(Cured { named, made, found })) = known.run(named, again) else { return None };
    let mut text = String::new();
    for finding in found.iter().filter_map(|found| known.findings.iter().find(|finding| finding.name == found.name)) {
        let (name, about) = (plain::line(&finding.name), plain::line(&finding.about));
        let cure = match &finding.cure {
            Some(cure) => format!("its cure is {cure}"),
            None => "it has no cure, so the property is waived".to_owned(),
        };
        text += &format!("KNOWN {name}: {about}\nticket: {}; {cure}\n", plain::line(finding.ticket()));
    }
    let verdict = match &made.verdict {
        Verdict::Passed => "PASSED".to_owned(),
        Verdict::Violated(violation) => format!("FAILED {violation}"),
        Verdict::Undecided(why) => format!("UNDECIDED {why}"),
    };
    let replay = show::replay(&named, seed, plants, known, options.events_max);
    let how = if found.iter().all(|found| found.cure.is_some()) { "with the cure" } else { "without the property" };
    text += &format!("{how}: {}\nreplay: {replay}\n", plain::line(verdict));
    let exit = made.exit_expecting(named.scenario.expect());
    let result = CuredRun { findings: known.violations(found), replay, verdict: made.exit().word().to_owned() };
    Some(Again { exit, outcome: made, text, result })
}
