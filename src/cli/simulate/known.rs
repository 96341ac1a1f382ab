//! Prints the known findings of `run` and `sweep`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::campaign::known::spelling::Names;
use crate::campaign::known::{Cured, FindingList, ListedFinding, runs_in_words};
use crate::campaign::sweep::plan_for;
use crate::campaign::{Library, Named, Sweep, SweepSettings};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, complain, remark, say_folded, say_lines};
use crate::cli::simulate::show;
use crate::foreign::{builds, lists, runner};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::plain;
use crate::plain::counted;
use crate::plant::{Plant, Plants};
use crate::report::schema::run::CuredRun;
use crate::report::schema::sweep::KnownFinding;
use crate::sim::RunOptions;
use crate::sim::runner::Played;
use crate::sort::Sort;

/// The arguments about known findings.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// The known findings of the core: a file, or none. A run that ends in one is repeated with its workaround, and the
    /// repeated run gives the verdict. [default: the list for the name and version that the core reports]
    #[arg(long, value_name = "FILE")]
    known: Option<PathBuf>,
}

impl Arguments {
    /// The findings that are known of the cores of these scenarios.
    pub(crate) fn list_for(&self, scenarios: &[Named]) -> Result<FindingList, String> {
        self.of_cores(scenarios.iter().flat_map(|named| named.scenario.cores()).collect(), scenarios)
    }

    /// The findings that are known of this core.
    pub(crate) fn list_for_core(&self, core: &str) -> Result<FindingList, String> {
        self.of_cores(BTreeSet::from([core]), &[])
    }

    /// Says so if the list was made for another core or an older version, or if a cure does not fit. The cores have been opened.
    fn of_cores(&self, cores: BTreeSet<&str>, scenarios: &[Named]) -> Result<FindingList, String> {
        let name = |core: &str| lists::name_and_version(core).0;
        let mut known = FindingList::choose(self.known.as_deref(), cores.iter().copied())?;
        if let (Some(file), Some(core)) = (&known.asked, known.core.as_ref().or(known.cores.first()))
            && !cores.iter().any(|played| name(played) == name(core))
        {
            let (file, core) = (plain::line(file.display()), plain::line(core));
            complain(format_args!(
                "kraftbed: {file} lists findings of {core}, which runs on no node here; they apply to the cores that do"
            ));
        }
        let notes: BTreeSet<String> = cores.iter().filter_map(|core| lists::note(core)).collect();
        for note in notes.iter().filter(|_| known.asked.is_none()) {
            remark(note);
        }
        if known.asked.is_some() && !known.findings.is_empty() {
            note_misspelt(&mut known, &cores, scenarios).iter().for_each(remark);
        }
        for line in known.note_unfit_cures(cores) {
            complain(format_args!("kraftbed: {}", plain::line(line)));
        }
        Ok(known)
    }
}

/// Compares the words of a user's list with these cores, these scenarios and the shipped ones.
fn note_misspelt(known: &mut FindingList, cores: &BTreeSet<&str>, scenarios: &[Named]) -> Vec<String> {
    let library = Library::choose(None).all().unwrap_or_default();
    let declared = Vec::from_iter(cores.iter().map(|core| builds::declared(core)));
    let shipped = cores.iter().flat_map(|core| FindingList::lists(None, &lists::name_and_version(core).0)).flatten();
    let cures = Vec::from_iter(shipped.flat_map(|list| list.findings).filter_map(|finding| finding.cure));
    known.note_misspelt(&Names {
        scenarios: scenarios.iter().chain(&library).map(|named| named.name.as_str()).collect(),
        settings: declared.iter().flat_map(|it| it.setting_names()).chain(cures.iter().map(String::as_str)).collect(),
    })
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
    seen.sort_stable_by(|one, other| one.name.cmp(&other.name));
    seen
}

/// Says the known findings of a sweep, and those that are gone. Verbose output has a command that shows each.
pub(crate) fn say_seen(result: &Sweep, options: &SweepSettings, detail: Detail) -> Result<(), Unwritten> {
    for KnownFinding { message, name, replay, runs, scenario, seed, ticket } in seen(result, options) {
        let listed = options.known.findings.iter().find(|finding| finding.name == name);
        let counts_window = listed.is_some_and(|finding| finding.counts_window);
        let window = if counts_window { "; counts windows in which a crash could do harm, not the harm" } else { "" };
        if detail == Detail::Brief {
            let scenario = Path::new(&scenario).file_stem().unwrap_or_default().display();
            let ticket = ticket.map_or(String::new(), |ticket| format!(", {ticket}"));
            let runs = counted(runs, "run");
            say_folded(format_args!("KNOWN {name}: {runs}, first {scenario} seed {seed}{ticket}{window}"))?;
            continue;
        }
        let about = listed.map_or(String::new(), ListedFinding::description);
        say_folded(format_args!("KNOWN {}: {}", plain::line(&name), plain::line(about)))?;
        let ticket = ticket.unwrap_or_else(|| "none found".to_owned());
        let (all, verb) = (counted(result.runs, "run"), if runs == 1 { "shows" } else { "show" });
        say_folded(format_args!("ticket: {}; {runs} of {all} {verb} it{window}", plain::line(&ticket)))?;
        say_folded(format_args!("seed {seed}: {}", plain::line(&message)))?;
        say_lines(format_args!("replay: {replay}\n"))?;
    }
    for (finding, untried) in options.known.unseen(&result.known, &options.scenarios, &result.runs_of) {
        let name = plain::line(&finding.name);
        say_folded(match untried.is_empty() {
            true => format!("GONE {name}: {} should have shown it", runs_in_words(finding.all_shown_by())),
            false => {
                format!("not seen: {name}; another variant of it may remain, and needs {}", runs_in_words(untried))
            }
        })?;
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

impl Again {
    /// The words before the violation that `run` prints. If the repeated run has passed, its verdict follows in [`Again::text`].
    pub(crate) fn heading(&self) -> &'static str {
        match self.outcome.verdict {
            Verdict::Passed => "violation of",
            Verdict::Violated(_) | Verdict::Undecided(_) => show::word_of(self.exit == Exit::Passed),
        }
    }
}

/// Makes a run that ended in a known finding again with its cure, and again for as long as it ends in one. `None` where the run ended
/// in no known finding. If the last run did not pass, it is returned with its scenario, and is shown in place of the first.
pub(crate) fn run_cured(
    known: &FindingList,
    named: &Named,
    seed: u64,
    plants: &[Plant],
    outcome: &Outcome,
    options: RunOptions,
) -> Option<(Again, Option<(Named, Played)>)> {
    let (suspected, _) = known.finding(named, outcome)?;
    let quirks = plants.iter().copied().fold(Plants::NONE, Plants::and);
    let mut last = None;
    let again =
        |named: &Named| last.insert(runner::play(&plan_for(named, seed, quirks), options)).finished.outcome.clone();
    let Cured { named, mut made, found } = known.go_on((named, outcome.clone()), again);
    let is_uncured = known.pass_if_uncured(&named, &mut made);
    let mut text = String::new();
    if found.iter().all(|found| found.name != suspected.name) {
        let (name, cure) = (plain::line(&suspected.name), suspected.cure.as_deref().unwrap_or_default());
        text +=
            &format!("this is not the known finding {name}: the violation also occurs with its workaround, +{cure}\n");
    }
    for finding in found.iter().filter_map(|found| known.findings.iter().find(|finding| finding.name == found.name)) {
        let (name, about) = (plain::line(&finding.name), plain::line(finding.description()));
        let cure = match &finding.cure {
            Some(cure) if finding.is_cure_unfit => format!("its workaround +{cure} does not fit this build"),
            Some(cure) => format!("its workaround is +{cure}"),
            None => "it has no workaround, so the property is waived".to_owned(),
        };
        text += &format!("KNOWN {name}: {about}\nticket: {}; {cure}\n", plain::line(finding.ticket()));
    }
    let how =
        if found.iter().all(|found| found.cure.is_some()) { "with the workaround" } else { "without the property" };
    text += &match made.verdict {
        Verdict::Passed if is_uncured => {
            "PASSED: the run has ended at this known finding, and nothing after it was checked\n".to_owned()
        }
        Verdict::Passed => format!("PASSED when the run was repeated {how}\n"),
        Verdict::Violated(_) | Verdict::Undecided(_) => format!("the result above is that of the run repeated {how}\n"),
    };
    let replay = show::replay(&named, seed, plants, known, options.events_max);
    let exit = made.exit_expecting(named.scenario.expect());
    let result = CuredRun { findings: known.violations(found), replay, verdict: made.exit().word().to_owned() };
    let shown = last.filter(|_| made.verdict != Verdict::Passed).map(|last| (named.into_owned(), last));
    Some((Again { exit, outcome: made, text, result }, shown))
}
