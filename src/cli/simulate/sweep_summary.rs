//! The output of `sweep` after its last run: lines for people, or one JSON object.

use std::collections::BTreeMap;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::time::Duration;

use crate::adapters::builds;
use crate::campaign::store::{evidence, files};
use crate::campaign::sweep::plan_for;
use crate::campaign::verdict::JudgedSweep;
use crate::campaign::{Failure, SweepSettings, SweptRuns, coverage, main_faults, shared_state};
use crate::check;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, say, say_folded, say_lines};
use crate::cli::simulate::shown_failures::{KeptFailure, ShownFailure, replay};
use crate::cli::simulate::sweep_log::{Caller, SweepLog};
use crate::cli::simulate::{assertions, baseline, code_coverage, few_lines, headlines, known, show, shrink, warnings};
use crate::outcome::Exit;
use crate::outcome::coverage::CoverageKey;
use crate::report::availability::table::Table;
use crate::report::index::baseline::Comparison;
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::index::{Index, Run};
use crate::report::schema::flags::RunFlags;
use crate::report::schema::real::RealKey;
use crate::report::schema::sweep::{FailureOutput, NondeterminismLine, SweepFigures, SweepOutput, UndecidedRun};
use crate::report::schema::{self, Hexadecimal};
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::features::Feature;
use crate::text::plain;
use crate::text::plain::counted;
use crate::text::stack;

/// A sweep that has ended and has been judged.
pub(super) struct Summary<'a> {
    pub options: &'a SweepSettings,
    pub result: &'a SweptRuns,
    pub judged: &'a JudgedSweep,
    /// The failures of `result`, in the order of the output.
    pub shown: &'a [ShownFailure<'a>],
    pub log: &'a SweepLog<'a>,
    pub coverage: &'a CoverageKey,
    /// The processor time of the runs, with that of the cores' processes.
    pub cpu: Duration,
    pub detail: Detail,
}

impl KeptFailure<'_> {
    /// The violation of its smallest seed in a sentence.
    pub fn message<'a>(&'a self, index: &'a Index) -> &'a str {
        let Failure { seed, named, signature, .. } = self.failure;
        let is_smallest = |run: &&Run| run.seed == *seed && index.scenarios[run.scenario].path == named.path;
        let trouble = index.runs.iter().filter(is_smallest).find_map(|run| run.trouble.as_deref());
        trouble.map_or(signature, |trouble| &trouble.message)
    }
}

impl Summary<'_> {
    /// The output for programs.
    pub fn json(&self) -> String {
        let JudgedSweep { index, comparison, exit } = self.judged;
        schema::pretty(&SweepOutput {
            figures: figures(self.result, self.options, *exit, self.cpu),
            baseline: comparison.as_ref().map(|comparison| &comparison.report),
            warnings: &index.warnings,
            kept: &index.kept,
            coverage: self.coverage,
            mildest: &index.mildest,
            scenarios_run: ScenariosRun::of(index),
            flags: &index.flags,
            availability: Table::of(index),
            real: RealKey::of(&self.options.flags, &self.result.exercised),
        })
    }

    /// Prints the output for people. The notes, and the counts of what was judged, stand before the verdict.
    pub fn say(&self, page: Option<&Path>, notes: &[String], counts: Option<String>) -> Result<(), Unwritten> {
        let JudgedSweep { index, comparison, exit } = self.judged;
        self.say_findings()?;
        if self.log.caller == Caller::User && *exit == Exit::Passed {
            Table::of(index).lines(index).into_iter().try_for_each(say)?;
        }
        index.kept.lines(index, &index.builds, &self.options.flags).into_iter().try_for_each(say_folded)?;
        self.coverage.coverage.iter().flat_map(code_coverage::brief).try_for_each(say_folded)?;
        say_folded(self.totals())?;
        let real = RealKey::of(&self.options.flags, &self.result.exercised);
        if real.checked.is_none() {
            say_speed(self.result, self.cpu)?;
        }
        if self.detail == Detail::Verbose && real.checked.is_none() {
            say_details(self.result, self.options, self.cpu)?;
        }
        page.map_or(Ok(()), |page| say(format_args!("page: {}", page.display())))?;
        say_lines(show::digest_or_checks(self.result.digest, &real))?;
        notes.iter().try_for_each(say_folded)?;
        index.unchecked_words(*exit).map_or(Ok(()), say_folded)?;
        counts.map_or(Ok(()), say)?;
        comparison.as_ref().map(Comparison::words).map_or(Ok(()), say_folded)?;
        // The test of an application shows the whole story of its failure.
        if self.log.caller == Caller::User {
            headlines::say_all(self.judged)?;
        }
        self.judged.reasons().into_iter().try_for_each(say_folded)?;
        say(exit.word().to_uppercase())
    }

    /// Prints the failures, warnings, undecided runs and known findings. A sweep without any prints nothing.
    pub fn say_findings(&self) -> Result<(), Unwritten> {
        let index = &self.judged.index;
        self.say_failures()?;
        warnings::say_all(&index.warnings, &index.runs_by_path(), self.detail)?;
        say_unsettled(self.result, self.options, self.log)?;
        self.say_known_and_coverage()?;
        for what in coverage::missing_marks(self.result, self.options) {
            say(format_args!("never exercised: {what}"))?;
        }
        Ok(())
    }

    /// The sentence that says how the runs ended.
    pub fn totals(&self) -> String {
        totals(self.result, &self.judged.index)
    }

    /// Without `--verbose`, both parts share [`few_lines::LINES_MAX`] lines.
    fn say_known_and_coverage(&self) -> Result<(), Unwritten> {
        // The coverage is about the brokers. The test of an application names its own missed situations.
        let no_marks = BTreeMap::new();
        let exercised = if self.log.caller == Caller::User { &self.result.exercised } else { &no_marks };
        if self.detail == Detail::Verbose {
            known::say_seen(self.result, self.options)?;
            return assertions::lines(exercised, Detail::Verbose).into_iter().try_for_each(say_folded);
        }
        let least_coverage = few_lines::count(&assertions::within(exercised, assertions::LINES_MIN));
        let known = known::within(self.result, self.options, few_lines::LINES_MAX - least_coverage);
        let coverage = assertions::within(exercised, few_lines::LINES_MAX - few_lines::count(&known));
        known.into_iter().chain(coverage).try_for_each(say_lines)
    }

    /// Says each failure, and those of the baseline that are gone.
    fn say_failures(&self) -> Result<(), Unwritten> {
        let JudgedSweep { index, comparison, .. } = self.judged;
        for shown in self.shown {
            let failure = shown.run.failure;
            let comparison = comparison.as_ref().filter(|_| !failure.is_as_expected);
            if failure.is_as_expected && self.detail == Detail::Brief {
                let (word, property, runs) = (show::word_of(true), &failure.property, counted(failure.count, "run"));
                say_folded(format_args!(
                    "{word} {property}: {runs}, first {} seed {}",
                    failure.named.name, failure.seed
                ))?;
            } else if let Some(old) = baseline::old_text(comparison, &failure.signature, self.detail) {
                say_lines(old.trim_end())?;
            } else {
                let new = baseline::new_text(&failure.signature, comparison, &replay(failure, self.options));
                say_lines(failure_text(shown, index, self.options, self.detail) + &new)?;
            }
        }
        baseline::say_gone(comparison.as_ref())
    }
}

/// Says the first run that did not repeat exactly, the first that is undecided, and those that were stopped.
fn say_unsettled(result: &SweptRuns, options: &SweepSettings, log: &SweepLog<'_>) -> Result<(), Unwritten> {
    if let Some((scenario, seed, first, second)) = &result.nondeterminism {
        say(format_args!(
            "NONDETERMINISM {scenario} seed {seed}: digests {} and {}",
            show::digest(*first),
            show::digest(*second)
        ))?;
        let named = options.scenarios.iter().find(|named| named.name == *scenario);
        let suspicion = named.and_then(|named| shared_state::suspicion(&plan_for(named, *seed, options.plants)));
        suspicion.map_or(Ok(()), say_folded)?;
        let core = named.and_then(|named| named.scenario.core());
        let (compared, all) = options.check_determinism;
        if compared < all
            && !log.is_difference_named
            && core.is_some_and(|core| builds::declared(core).features.contains(&Feature::ThreadSteps))
        {
            say("with --check-determinism, the same sweep compares all runs, and names the first step that differs")?;
        }
    }
    log.other_replays.iter().try_for_each(say_lines)?;
    if let Some((seed, path, why)) = &result.first_undecided {
        let others =
            (result.undecided > 1).then(|| format!("; the smallest seed of {} undecided runs", result.undecided));
        say_folded(show::undecided(path, *seed, why) + &others.unwrap_or_default())?;
        log.undecided.get(&(*seed, path.clone())).map_or(Ok(()), say_lines)?;
    }
    log.unfinished_words().map_or(Ok(()), say_folded)
}

fn totals(result: &SweptRuns, index: &Index) -> String {
    format!(
        "{}: {} passed, {} failed{}, {} undecided{}{}{}",
        counted(result.runs, "run"),
        result.passed,
        result.failed,
        match result.failures.iter().filter(|failure| !failure.is_as_expected).count() {
            0 => String::new(),
            1 => " in one way".to_owned(),
            ways => format!(" in {ways} ways"),
        },
        result.undecided,
        show::caught(result.caught),
        if result.partial { ", cut short" } else { "" },
        ScenariosRun::of(index).clause(),
    )
}

fn say_speed(result: &SweptRuns, cpu: Duration) -> Result<(), Unwritten> {
    let (length, unit) = match result.virtual_time.as_secs_f64() {
        seconds @ ..60.0 => (seconds, "seconds"),
        seconds @ ..3600.0 => (seconds / 60.0, "minutes"),
        seconds => (seconds / 3600.0, "hours"),
    };
    let (wall, rate) = (result.wall.as_secs_f64(), per_second(result.runs, cpu));
    say(format_args!("{length:.1} virtual {unit} in {wall:.1} s; {rate:.1} runs per CPU-second"))
}

fn per_second(count: u64, time: Duration) -> f64 {
    count as f64 / time.as_secs_f64().max(1e-9)
}

/// Says what the clusters went through, and how soon they recovered.
fn say_details(result: &SweptRuns, options: &SweepSettings, cpu: Duration) -> Result<(), Unwritten> {
    let (events, messages) = (counted(result.events, "event"), counted(result.messages, "message"));
    let (operations, rate) = (counted(result.operations, "operation"), per_second(result.events, cpu));
    say_folded(format_args!("{events}, {messages}, {operations}; {rate:.0} events per CPU-second"))?;
    for (what, why) in coverage::silent_marks(result, options) {
        say_folded(format_args!("never exercised, as in most sweeps: {what}: {why}"))?;
    }
    let doses: Vec<String> = result.doses.iter().map(|(kind, count)| format!("{} {count}", kind.name())).collect();
    say_folded(format_args!("faults: {}", if doses.is_empty() { "none".to_owned() } else { doses.join(", ") }))?;
    if options.scenarios.iter().any(|named| named.scenario.main_fault().is_some()) {
        main_faults::lines(&result.exercised).into_iter().try_for_each(say_folded)?;
    }
    [show::stops, show::snapshots, show::voters]
        .iter()
        .filter_map(|line| line(&result.exercised))
        .try_for_each(say_folded)?;
    if let Some([p50, p99, most]) = settle_times(result) {
        say(format_args!("from the end of faults to quiet: p50 {p50:.2} s, p99 {p99:.2} s, most {most:.2} s"))?;
    }
    Ok(())
}

fn failure_text(shown: &ShownFailure<'_>, index: &Index, options: &SweepSettings, detail: Detail) -> String {
    let ShownFailure { group, mildest, run: kept } = *shown;
    let (failure, folder) = (kept.failure, kept.folder.as_deref());
    let replay = replay(failure, options);
    let told = match &failure.finished {
        Some(finished) => {
            let plan = plan_for(&failure.named, failure.seed, options.plants);
            let limits = RunOptions { events_max: options.events_max, ..RunOptions::default() };
            let evidence = evidence::of_failure(&plan, finished, kept.states);
            let evidence = shared_state::before(evidence, &plan, &finished.outcome, limits);
            show::stored_failure(
                &finished.outcome,
                show::word_of(failure.is_as_expected),
                &show::evidence(&failure.named, &plan, &evidence, kept.ordered.as_ref(), detail),
                &replay,
                folder.map(|folder| show::Stored { folder, subject: evidence::subject(finished, kept.states) }),
            )
        }
        None => {
            let word = show::word_of(failure.is_as_expected);
            let rule = check::kinds::rule_line(&failure.property, failure.details.as_ref());
            let headline = stack::headline(kept.message(index));
            plain::folded(&format!("{word} {}: {}\n{rule}", failure.property, plain::line(headline)))
                + &format!("replay: {replay}\n")
        }
    };
    let scenarios = match group.runs_of.len() {
        1 => format!("of {}", plain::line(&failure.named.name)),
        several => format!("in {several} scenarios"),
    };
    let (count, seed) = (group.count, failure.seed);
    let smaller = folder.map(|folder| folder.join(files::SMALLER)).filter(|file| file.exists());
    let scenario = &failure.named.scenario;
    let smaller = smaller.map(|file| shrink::replay_of_smaller(&file, &options.flags, scenario.cores()));
    let smaller = smaller.map_or(String::new(), |command| format!("smaller: {command}\n"));
    let (runs, verb) = (counted(index.runs.len(), "run"), if count == 1 { "fails" } else { "fail" });
    let kind = failure.details.as_ref().map_or(String::new(), |details| format!("kind: {}\n", details.kind));
    let keep = folder.filter(|_| scenario.kept.is_none() && !options.flags.real).map_or(String::new(), |folder| {
        // The result has stored the other options. The core is named, so that `keep` need not ask for consent.
        let core = RunFlags::default().with_cores(scenario.core(), scenario.cores()).words();
        format!("keep it: {} keep {}{core}\n", show::program(), plain::path_word(folder.as_os_str().as_bytes()))
    });
    let milder = mildest.filter(|mildest| mildest.failure.count < count);
    let among = milder.map_or(String::new(), |it| format!(" of {}", it.severity.words(it.failure.count)));
    let counts = format!("{count} of {runs} {verb} this way, {scenarios}; seed {seed} is the smallest{among}\n");
    format!("{told}{smaller}{keep}{kind}{}", plain::folded(&counts))
}

fn settle_times(result: &SweptRuns) -> Option<[f64; 3]> {
    let mut times = result.settle_times.clone();
    times.sort();
    let at = |percent: usize| times[(times.len() - 1) * percent / 100].as_secs_f64();
    (!times.is_empty()).then(|| [at(50), at(99), at(100)])
}

fn figures(result: &SweptRuns, options: &SweepSettings, exit: Exit, cpu: Duration) -> SweepFigures {
    let (_, peak) = show::resources();
    let failure = |failure: &Failure| FailureOutput {
        as_expected: failure.is_as_expected,
        count: failure.count,
        facts: schema::facts_of(failure.details.as_ref()),
        kind: schema::kind_of(failure.details.as_ref()),
        property: failure.property.clone(),
        replay: replay(failure, options),
        runs_of: failure.runs_of.clone(),
        scenario: failure.named.name.clone(),
        seed: failure.seed,
        signature: failure.signature.clone(),
    };
    let undecided = |(seed, scenario, why): &(u64, String, String)| UndecidedRun {
        scenario: scenario.clone(),
        seed: *seed,
        why: why.clone(),
    };
    let nondeterminism = |(scenario, seed, first, second): &(String, u64, u64, u64)| NondeterminismLine {
        digests: [Hexadecimal(*first), Hexadecimal(*second)],
        scenario: scenario.clone(),
        seed: *seed,
    };
    let cpu_seconds = cpu.as_secs_f64().max(1e-9);
    SweepFigures {
        as_expected: result.caught,
        cpu_seconds: show::seconds(cpu),
        digest: Hexadecimal(result.digest),
        events: result.events,
        events_per_cpu_second: result.events as f64 / cpu_seconds,
        exercised: result.exercised.clone(),
        failed: result.failed,
        failures: result.failures.iter().map(failure).collect(),
        first_undecided: result.first_undecided.as_ref().map(undecided),
        gone: options
            .known
            .gone(&result.known, &options.scenarios, &result.runs_of)
            .into_iter()
            .map(|finding| finding.name.clone())
            .collect(),
        known: known::seen(result, options),
        messages: result.messages,
        never_exercised: coverage::missing_marks(result, options),
        nondeterminism: result.nondeterminism.iter().map(nondeterminism).collect(),
        operations: result.operations,
        partial: result.partial,
        passed: result.passed,
        peak_rss_bytes: peak,
        runs: result.runs,
        seeds_per_cpu_second: result.runs as f64 / cpu_seconds,
        undecided: result.undecided,
        verdict: exit.word().to_owned(),
        virtual_seconds: show::seconds(result.virtual_time),
        wall_seconds: show::seconds(result.wall),
    }
}
