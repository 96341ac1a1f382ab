//! Chooses the list of known findings, and prints those of a sweep.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::adapters::{builds, lists};
use crate::campaign::known::spelling::Names;
use crate::campaign::known::{FindingList, ListedFinding, ShownBy, runs_in_words};
use crate::campaign::{Library, Named, SweepSettings, SweptRuns};
use crate::cli::shared::stdout::{Unwritten, complain, remark, say_folded, say_lines};
use crate::cli::simulate::{few_lines, show};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::report::schema::flags::{KnownFlag, RunFlags};
use crate::report::schema::run::CuredRun;
use crate::report::schema::sweep::KnownFinding;
use crate::sort::Sort;
use crate::text::plain;
use crate::text::plain::counted;
use crate::text::stack;

/// The arguments about known findings.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// The known findings of the core: a file, or none. Their workarounds keep them from failing a run; none shows
    /// their harm. [default: the list for the name and version that the core reports]
    #[arg(long, value_name = "FILE")]
    known: Option<PathBuf>,
}

impl Arguments {
    /// Takes the list of a stored result, unless one is given.
    pub(super) fn fall_back_on(&mut self, stored: &RunFlags) {
        let Some(flag) = stored.known.as_ref().filter(|_| self.known.is_none()) else { return };
        let file = Path::new(OsStr::from_bytes(flag.value()));
        match *flag == KnownFlag::NoFindings || file.is_file() {
            true => self.known = Some(file.to_owned()),
            false => remark(format_args!("the run was made with --known {}, which is not here", file.display())),
        }
    }

    /// The option as a result stores it, before the list has been read.
    pub(super) fn flag(&self) -> Option<KnownFlag> {
        self.known.as_ref().map(|file| KnownFlag::new(file.as_os_str().as_bytes(), None))
    }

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
pub(crate) fn seen(result: &SweptRuns, options: &SweepSettings) -> Vec<KnownFinding> {
    let line = |finding: &ListedFinding| {
        let seen = result.known.seen.get(&finding.name)?;
        let (seed, scenario) = seen.smallest.clone();
        let named = options.scenarios.iter().find(|named| named.path == scenario);
        Some(KnownFinding {
            message: stack::headline(&seen.message) + finding.effect_note(),
            name: finding.name.clone(),
            replay: named.map_or(String::new(), |named| show::replay(named, seed, &options.flags)),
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

/// Says the known findings of a sweep in full, each with a command that shows it, and those that are gone.
pub(crate) fn say_seen(result: &SweptRuns, options: &SweepSettings) -> Result<(), Unwritten> {
    for KnownFinding { message, name, replay, runs, seed, ticket, .. } in seen(result, options) {
        let listed = options.known.findings.iter().find(|finding| finding.name == name);
        let about = listed.map_or(String::new(), ListedFinding::description);
        say_folded(format_args!("KNOWN {}: {}", plain::line(&name), plain::line(about)))?;
        let ticket = ticket.unwrap_or_else(|| "none found".to_owned());
        let (all, verb) = (counted(result.runs, "run"), if runs == 1 { "shows" } else { "show" });
        let window = window_note(listed);
        say_folded(format_args!("ticket: {}; {runs} of {all} {verb} it{window}", plain::line(&ticket)))?;
        say_folded(format_args!("seed {seed}: {}", plain::line(&message)))?;
        say_lines(format_args!("replay: {replay}\n"))?;
    }
    unseen_lines(result, options).into_iter().try_for_each(say_folded)
}

/// The known findings of a sweep, and those that are gone, folded into at most so many lines, from two on.
pub(super) fn within(result: &SweptRuns, options: &SweepSettings, lines_max: usize) -> Vec<String> {
    let mut seen = seen(result, options);
    let seen_lines = few_lines::folded(seen.iter().map(|finding| brief_line(finding, options)));
    let unseen_lines = few_lines::folded(unseen_lines(result, options));
    if few_lines::count(&seen_lines) + few_lines::count(&unseen_lines) <= lines_max {
        return [seen_lines, unseen_lines].concat();
    }
    let gone = options.known.gone(&result.known, &options.scenarios, &result.runs_of);
    let gone = Vec::from_iter(gone.iter().map(|finding| finding.name.clone()));
    let room_of_gone = if seen.is_empty() { lines_max } else { 1 };
    let mut lines = Vec::new();
    if !gone.is_empty() {
        lines.push(few_lines::list("GONE: ", &gone, "; --verbose has all", room_of_gone));
    }
    if !seen.is_empty() {
        seen.sort_stable_by_key(|finding| Reverse(finding.runs));
        let names = Vec::from_iter(seen.iter().map(|finding| format!("{} ({})", finding.name, finding.runs)));
        // Programs take the word after "KNOWN " for the name of a finding.
        let head = format!("KNOWN: {}, with their runs: ", counted(seen.len(), "finding"));
        let room = lines_max - few_lines::count(&lines);
        lines.insert(0, few_lines::list(&head, &names, "; the page and --verbose have all", room));
    }
    lines
}

fn brief_line(
    KnownFinding { name, runs, scenario, seed, ticket, .. }: &KnownFinding,
    options: &SweepSettings,
) -> String {
    let listed = options.known.findings.iter().find(|finding| finding.name == *name);
    let scenario = Path::new(scenario).file_stem().unwrap_or_default().display();
    let ticket = ticket.as_ref().map_or(String::new(), |ticket| format!(", {ticket}"));
    let (runs, effect) = (counted(*runs, "run"), listed.map_or("", ListedFinding::effect_note));
    format!("KNOWN {name}: {runs}{effect}, first {scenario} seed {seed}{ticket}{}", window_note(listed))
}

fn window_note(listed: Option<&ListedFinding>) -> &'static str {
    let counts_window = listed.is_some_and(|finding| finding.counts_window);
    if counts_window { "; counts the cause, which often does no harm" } else { "" }
}

/// A line for each finding that has not occurred, although one of its scenarios had enough runs.
fn unseen_lines(result: &SweptRuns, options: &SweepSettings) -> Vec<String> {
    let line = |(finding, untried): (&ListedFinding, Vec<&ShownBy>)| match untried.is_empty() {
        true => format!("GONE {}: {} should have shown it", finding.name, runs_in_words(finding.all_shown_by())),
        false => {
            let (name, needed) = (&finding.name, runs_in_words(untried));
            format!("not seen: {name}; another variant of it may remain, and needs {needed}")
        }
    };
    options.known.unseen(&result.known, &options.scenarios, &result.runs_of).into_iter().map(line).collect()
}

/// The result of a seed that has met known findings.
pub struct Again {
    /// How the command ends.
    pub exit: Exit,
    /// How the last run ended.
    pub outcome: Outcome,
    /// The same for people.
    pub text: String,
    /// The same for programs.
    pub result: CuredRun,
}

impl Again {
    /// The words before the violation that `run` prints. If a repeated run has passed, its verdict follows in [`Again::text`].
    pub(crate) fn heading(&self) -> &'static str {
        match self.outcome.verdict {
            Verdict::Passed => "violation of",
            Verdict::Violated(_) | Verdict::Undecided(_) => show::word_of(self.exit == Exit::Passed),
        }
    }
}
