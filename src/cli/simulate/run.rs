//! `kraftbed run SCENARIO [SEED]`: one run; a failure begins with its verdict, and a run that passes ends with it.
#![expect(clippy::disallowed_types, reason = "commands have a clock")]

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::adapters::{self, runner};
use crate::campaign::missed_steps;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::results::Remarks;
use crate::campaign::store::{build, evidence, outputs, results};
use crate::campaign::sweep::plan_for;
use crate::campaign::{FindingList, Library, Named, ordered, shared_state};
use crate::check;
use crate::check::counter::Counter;
use crate::cli::shared::detail::{self, Detail};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, remark, say, say_folded, say_lines};
use crate::cli::simulate::known_run::{self, Shown};
use crate::cli::simulate::{debug, environment, junit_report, known, origin, real, run_flags, show, warnings};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::report::availability::measured::{Measured, MeasuredKey};
use crate::report::junit::{self, Case, Suite};
use crate::report::schema;
use crate::report::schema::disks::{Disks, OrderedRun};
use crate::report::schema::flag_values::Nanoseconds;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::real::RealKey;
use crate::report::schema::run::{CuredRun, RunFigures, RunOutput, TimelineLine};
use crate::report::schema::warnings::WarningsKey;
use crate::scenario::drawn::{Expect, Plan};
use crate::sim::RunOptions;
use crate::sim::runner::Played;
use crate::text::plain::{self, counted};
use crate::time::Instant;
use crate::trace;
use crate::trace::recorder::Trace;
use crate::trace::{core_log, run_timeline};

/// Arguments of `run`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The name of a scenario, the path of its file, or the folder of a result.
    scenario: String,
    /// The seed, as in `--seed`.
    #[arg(value_name = "SEED", value_parser = show::parse_seed, allow_negative_numbers = true, conflicts_with = "seed")]
    positional_seed: Option<u64>,
    /// The seed: decimal, 0x…, or a git hash. 1 unless the scenario pins one.
    #[arg(long, short = 's', value_parser = show::parse_seed, allow_hyphen_values = true)]
    seed: Option<u64>,
    /// Stop at this virtual time, such as 14.207s or 500ms. The result goes to the folder SEED-until.
    #[arg(long, value_parser = parse_time, allow_hyphen_values = true, conflicts_with = "real")]
    until: Option<Instant>,
    /// Stop after this many messages, timers and disk operations; the run is then undecided. [default: 100000000]
    #[arg(long, value_parser = numbers::whole(1..=u64::MAX))]
    events_max: Option<u64>,
    /// The digest of the same run elsewhere. If this run has another one, the exit code is 6.
    #[arg(long, value_name = "DIGEST", value_parser = show::parse_digest, conflicts_with_all = ["until", "real"])]
    expect_digest: Option<u64>,
    #[command(flatten)]
    origin: origin::Arguments,
    #[command(flatten)]
    flags: run_flags::Arguments,
    #[command(flatten)]
    real: real::Arguments,
    #[command(flatten)]
    debug: debug::Arguments,
    #[command(flatten)]
    detail: detail::Arguments,
    /// Print every event, with the fields of messages and the log lines of another core. In JSON, a line for each event comes first.
    #[arg(long)]
    trace: bool,
    /// Write a JUnit report, too.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    junit_report::reserve(arguments.junit.as_deref(), &[])?;
    let Some((named, known)) = prepare(arguments)? else { return Ok(Exit::NothingSelected) };
    let (named, seed) = (&named, seed_of(arguments, &named)?);
    let plants = arguments.flags.given.plants();
    let as_json = arguments.output == "json";
    // The run is made and judged even if its output is on a full disk.
    let is_announced = !as_json && arguments.detail.detail() == Detail::Verbose;
    let mut unsaid =
        is_announced.then(|| say_lines(results::parameters(&plan_for(named, seed, plants))).err()).flatten();
    arguments.debug.wait(named);
    let began = std::time::Instant::now();
    let (until, events_max) = (arguments.until, arguments.events_max);
    let options = RunOptions { trace: Trace::Recorded, until, events_max };
    let mut debugger = Some(&arguments.debug);
    // Real nodes must be ended, and their files removed.
    let interrupted = arguments.real.real.then(Interrupted::catch).transpose()?;
    let play = |named: &Named| {
        let plan = plan_for(named, seed, plants);
        let played = match &interrupted {
            Some(interrupted) => arguments.real.run(&plan, interrupted),
            None => runner::run_packed(&plan, options),
        };
        debugger.take().into_iter().for_each(|debugger| debugger.end(&played.finished.outcome));
        played
    };
    let flags = RunFlags { events_max, until_ns: until.map(|at| Nanoseconds(at.0)), ..arguments.flags.flags() };
    let flags = arguments.real.added_to(flags).with_known(&known);
    let replay_of = |named: &Named| show::replay(named, seed, &flags);
    let Shown { named, played, first_digest, known: again } = known_run::play(&known, named, play, replay_of);
    let (named, Played { finished, states, warnings, missed_steps, .. }) = (&named, &played);
    adapters::misfit(&finished.outcome).map_or(Ok(()), Err)?;
    // A violation has ended the run before `--until` did, so its line also serves `shrink` and `keep`.
    let verdict = &finished.outcome.verdict;
    let flags = RunFlags { until_ns: flags.until_ns.filter(|_| !matches!(verdict, Verdict::Violated(_))), ..flags };
    let replay_of = |named: &Named| show::replay(named, seed, &flags);
    let (replay, mut warnings) = (replay_of(named), warnings::of_run(named, seed, warnings, replay_of));
    warnings.join(missed_steps::of_run(named, seed, missed_steps, &flags));
    let plan = plan_for(named, seed, plants);
    let ordered = ordered::compare(&plan, &finished.outcome, options);
    let evidence = evidence::of_failure(&plan, finished, states);
    let evidence = shared_state::before(evidence, &plan, &finished.outcome, options);
    let (plan, played, again, flags, detail) = (&plan, &played, again.as_ref(), &flags, arguments.detail.detail());
    let run = JudgedRun { named, plan, played, again, flags, replay, warnings, evidence, ordered, detail };
    let doubt = run.doubt_of_pass(arguments);
    let folder = results::write_run(named, &show::results_root(), plan, finished, run.remarks(until));
    let digest = if arguments.expect_digest == Some(first_digest) { first_digest } else { finished.outcome.digest };
    let case = run.case(began.elapsed()).with_digests((arguments.expect_digest.unwrap_or(digest), digest));
    let junit = arguments.junit.as_ref().map(|file| run.write_junit(file, case));
    let say = if as_json { JudgedRun::say_json } else { JudgedRun::say_text };
    unsaid = unsaid.or(say(&run, arguments, folder.as_deref().ok()).err());
    doubt.into_iter().for_each(remark);
    if let Some(expected) = arguments.expect_digest.filter(|expected| *expected != digest) {
        return Ok(complain_of_digest(expected, digest));
    }
    if let Some(again) = again.filter(|_| !as_json) {
        unsaid = unsaid.or(say_lines(plain::folded(again.text.trim_end())).err());
    }
    let exit = again.map_or_else(|| finished.outcome.exit_expecting(&plan.expect), |again| again.exit);
    let exit = interrupted.and_then(|interrupted| interrupted.exit()).unwrap_or(exit);
    let exit = show::unless_unwritten(exit, folder.err().or(junit.and_then(Result::err)));
    Ok(show::unless_unwritten(exit, unsaid))
}

fn complain_of_digest(expected: u64, found: u64) -> Exit {
    let (expected, found) = (show::digest(expected), show::digest(found));
    complain(format_args!("kraftbed: nondeterminism: digest {found} where {expected} is expected"));
    Exit::Nondeterminism
}

/// The run that the command shows.
struct JudgedRun<'a> {
    named: &'a Named,
    plan: &'a Plan,
    played: &'a Played,
    /// The known findings that the seed has met, and the result of its last run.
    again: Option<&'a known::Again>,
    flags: &'a RunFlags,
    replay: String,
    warnings: WarningsKey,
    evidence: String,
    /// The same run with metadata in order.
    ordered: Option<OrderedRun>,
    detail: Detail,
}

impl JudgedRun<'_> {
    /// The known findings in which the runs ended, if there are any.
    fn cured(&self) -> Option<CuredRun> {
        self.again.map(|again| again.result.clone()).filter(|cured| !cured.findings.is_empty())
    }

    /// The warning for a whole simulated run that passes, if it may be the replay of a failure.
    fn doubt_of_pass(&self, arguments: &Arguments) -> Option<String> {
        let is_ordinary = arguments.until.is_none() && arguments.expect_digest.is_none() && !self.flags.real;
        let has_passed = self.played.finished.outcome.verdict == Verdict::Passed && is_ordinary;
        has_passed.then(|| arguments.origin.doubt_of_pass(self.named, self.plan, self.flags, &self.warnings))?
    }

    fn real(&self) -> RealKey {
        RealKey::of(self.flags, &self.played.finished.outcome.exercised)
    }

    fn remarks(&self, until: Option<Instant>) -> Remarks<'_> {
        Remarks {
            until,
            replay: Some(&self.replay),
            flags: Some(self.flags),
            earlier: Some(&self.played.earlier),
            states: Some(&self.played.states),
            known: self.cured(),
            ordered: self.ordered.clone(),
        }
    }

    /// Writes JUnit's report, which says what the exit code says.
    fn write_junit(&self, file: &Path, case: Case) -> Result<(), WriteError> {
        let Named { name, path, scenario } = self.named;
        let mut properties = junit::properties(path, scenario.hash(), build::name());
        properties.extend((!self.plan.cores.is_empty()).then(|| ("core", self.plan.all_core_words())));
        properties.extend(self.flags.of_run(scenario).properties());
        let suite = Suite { name: name.clone(), properties, cases: vec![case] };
        outputs::write(file, Purpose::JunitReport, junit::document(&[suite]).as_bytes())
    }

    fn case(&self, took: Duration) -> Case {
        let replay = self.again.map_or(&self.replay, |again| &again.result.replay);
        let findings = self.again.map_or(&[][..], |again| &again.result.findings);
        Case::of(self.last_outcome(), &self.plan.expect, took, replay, &self.evidence).with_findings(findings)
    }

    fn last_outcome(&self) -> &Outcome {
        self.again.map_or(&self.played.finished.outcome, |again| &again.outcome)
    }

    fn say_json(&self, arguments: &Arguments, folder: Option<&Path>) -> Result<(), Unwritten> {
        let judged = results::judged_words(self.plan, self.last_outcome());
        let judged = judged.filter(|_| arguments.flags.core.consent.notices.are_wanted());
        judged.iter().for_each(|judged| complain(format_args!("kraftbed: {judged}")));
        if arguments.trace {
            let mut events = self.played.earlier.followed_by(&self.played.finished.outcome.trace);
            events.try_for_each(|event| say_lines(trace::timeline::json_line(&event)))?;
        }
        let figures = show::run_figures(&self.played.finished.outcome, &self.plan.expect, &self.replay);
        let numbers = self.named.scenario.numbers_of_steps(self.plan.seed);
        let timeline =
            self.played.timeline.iter().map(|it| TimelineLine { at_nanoseconds: it.at.0, what: it.text(&numbers) });
        let output = RunOutput {
            figures: RunFigures { known: self.cured(), ..figures },
            warnings: &self.warnings,
            disks: Disks::of(self.plan, self.ordered.clone()),
            flags: self.flags.of_run(&self.named.scenario),
            timeline: timeline.collect(),
            measured: MeasuredKey::of(self.played.states.availability.as_ref()),
            real: self.real(),
            causes: &self.evidence,
            folder: folder.map(Path::to_string_lossy),
        };
        // With events before it, each line is one JSON value.
        say_lines(if arguments.trace { schema::compact(&output) } else { schema::pretty(&output) })
    }

    fn say_text(&self, arguments: &Arguments, folder: Option<&Path>) -> Result<(), Unwritten> {
        let outcome = &self.played.finished.outcome;
        if arguments.trace {
            let events = self.played.earlier.followed_by(&outcome.trace);
            core_log::among(events, &core_log::parse(&self.played.finished.core_log)).try_for_each(say)?;
        }
        if self.detail == Detail::Verbose {
            let log = core_log::parse(&self.played.finished.core_log);
            core_log::drawn_settings(&log).into_iter().try_for_each(say_folded)?;
        }
        let is_violated = matches!(outcome.verdict, Verdict::Violated(_));
        if !is_violated && self.detail == Detail::Brief {
            say_lines(results::changed_parameters(self.named, self.plan).trim_end())?;
        }
        if !is_violated {
            say_lines(self.timeline_text().trim_end())?;
        }
        if let Some(folder) = folder.filter(|_| !is_violated) {
            say_folded(format_args!("faults: {}", show::faults(outcome)))?;
            say(format_args!("files: {} (`kraftbed report` makes a page of them)", folder.display()))?;
        }
        let say_warnings = || warnings::say_all(&self.warnings, &BTreeMap::from([(&*self.named.path, 1)]), self.detail);
        match is_violated {
            true => self.say_verdict(folder).and_then(|()| say_warnings())?,
            false => say_warnings().and_then(|()| self.say_verdict(folder))?,
        }
        say_escape(outcome, &self.plan.expect)
    }

    fn timeline_text(&self) -> String {
        let numbers = self.named.scenario.numbers_of_steps(self.plan.seed);
        let lines = match self.detail {
            Detail::Brief => run_timeline::short_lines(&self.played.timeline, &numbers),
            Detail::Verbose => run_timeline::all_lines(&self.played.timeline, &numbers),
        };
        let heading = if lines.is_empty() { "timeline: no step, fault or election\n" } else { "timeline:\n" };
        let folded = lines.iter().map(|line| plain::folded_at(&plain::line(line), run_timeline::TEXT_COLUMN) + "\n");
        let figures = self.played.states.availability.iter().flat_map(|measured| Measured::of(measured).lines());
        let availability = figures.map(|line| plain::folded(&line) + "\n");
        heading.to_owned() + &String::from_iter(folded.chain(availability))
    }

    fn say_verdict(&self, folder: Option<&Path>) -> Result<(), Unwritten> {
        let outcome = &self.played.finished.outcome;
        // A whole server shows no leader.
        let is_of_server = Counter::Checks.is_reached(&outcome.exercised, "nodes_start_again");
        let unit = match self.flags.real {
            true => "seconds".to_owned(),
            false => format!("virtual seconds, digest {}", show::digest(outcome.digest)),
        };
        let summary = format!(
            "{}, {}{:.1} {unit}",
            counted(outcome.operations, "operation"),
            if is_of_server { String::new() } else { counted(outcome.leader_changes, "leader change") + ", " },
            outcome.virtual_time.as_secs_f64(),
        );
        let judged = results::judged_words(self.plan, self.last_outcome()).map(|judged| match self.detail {
            Detail::Verbose => judged + "\n",
            Detail::Brief => {
                let count = check::judged_count(&self.last_outcome().exercised, &self.plan.waive);
                format!("{count}; --verbose lists the properties and faults that are left out\n")
            }
        });
        let judged = judged.unwrap_or_else(|| plain::folded(&self.real().lines()));
        match &outcome.verdict {
            Verdict::Passed if outcome.is_stopped => {
                say_lines(plain::folded(&format!("{judged}PASSED until it was stopped: {summary}")))
            }
            Verdict::Passed => say_lines(format_args!("{judged}PASSED {summary}")),
            Verdict::Undecided(why) => {
                say_folded(format_args!("UNDECIDED {why}"))?;
                say_lines(format_args!(
                    "{}replay: {}\n{judged}{summary}",
                    show::last_output(&self.played.finished),
                    self.replay
                ))
            }
            Verdict::Violated(_) => {
                say_lines(format_args!("{}{}{judged}{summary}", self.failure_text(folder), self.timeline_text()))
            }
        }
    }

    fn failure_text(&self, folder: Option<&Path>) -> String {
        let is_expected = self.played.finished.outcome.as_expected(&self.plan.expect) == Some(true);
        let word = self.again.map_or(show::word_of(is_expected), known::Again::heading);
        let evidence = show::evidence(self.named, self.plan, &self.evidence, self.ordered.as_ref(), self.detail);
        let stored = folder.map(|folder| show::Stored {
            folder,
            subject: evidence::subject(&self.played.finished, &self.played.states),
        });
        show::stored_failure(&self.played.finished.outcome, word, &evidence, &self.replay, stored)
    }
}

/// Starts the cores, and returns the scenario with their known findings; `None` if they cannot play it.
fn prepare(arguments: &Arguments) -> Result<Option<(Named, FindingList)>, Box<dyn Error>> {
    let mut found = Library::choose(arguments.library.as_deref()).find(&arguments.scenario)?;
    let stored = found.first().and_then(|named| results::flags_beside(Path::new(&named.path)));
    if stored.is_some_and(|flags| flags.real) && !arguments.real.real {
        let folder = &arguments.scenario;
        remark(format_args!("{folder} is a run of real nodes; without --real, its scenario runs in the simulator"));
    }
    found.iter_mut().for_each(results::name_replay);
    arguments.flags.given.set_keys(&mut found)?;
    let is_any = !found.is_empty();
    arguments.origin.check_commands(&found, &arguments.flags.core)?;
    arguments.debug.begin(&arguments.flags.core);
    let detail = if arguments.output == "json" { Detail::Verbose } else { arguments.detail.detail() };
    let (_, known) = arguments.flags.apply(&mut found, &arguments.origin.file_command, detail)?;
    if found.len() == 1 {
        arguments.real.select(&mut found, detail)?;
    }
    if found.is_empty() && is_any {
        return Ok(None);
    }
    let several = |found: Vec<Named>| {
        format!("\"{}\" is a folder of {} scenarios; `run` takes one", arguments.scenario, found.len())
    };
    let [named] = <[Named; 1]>::try_from(found).map_err(several)?;
    arguments.origin.compare(&named);
    Ok(Some((named, known)))
}

/// The seed that was asked for, or that the scenario pins.
fn seed_of(arguments: &Arguments, named: &Named) -> Result<u64, Box<dyn Error>> {
    let asked = arguments.seed.or(arguments.positional_seed);
    if let (Some(_), Some(pinned)) = (asked, named.scenario.seed()) {
        return Err(format!("{} pins seed {pinned}; leave --seed out", named.path).into());
    }
    let chosen = match named.scenario.seed() {
        None => environment::SEED.or_flag(asked, show::parse_seed)?,
        pinned => pinned,
    };
    Ok(chosen.unwrap_or(1))
}

/// Says so if the run has not caught the planted bug of its scenario.
fn say_escape(outcome: &Outcome, expect: &Expect) -> Result<(), Unwritten> {
    let (Verdict::Passed, Some(property)) = (&outcome.verdict, &expect.violates) else { return Ok(()) };
    let within = counted(expect.seeds_to_catch(), "run");
    say(format_args!("{property} has not caught the injected bug; the scenario allows {within} for that"))
}

/// A virtual time: a duration since the start, in seconds where no unit is given.
fn parse_time(text: &str) -> Result<Instant, String> {
    let since = numbers::duration(&numbers::with_unit(text));
    since.map(|since| Instant::ZERO + since).map_err(|why| format!("\"{text}\" is no virtual time: {why}"))
}
