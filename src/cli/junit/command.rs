//! `kraftbed junit`: builds the tests, and then lists them, sweeps them, or replays one run.
#![expect(clippy::disallowed_types, reason = "a time limit needs a clock")]

use std::collections::BTreeMap;
use std::error::Error;
use std::path::PathBuf;
use std::time::Instant;

use serde_json::json;

use crate::adapters::build::junit::program::Program;
use crate::adapters::build::junit::subject::Subject;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::stored::Stored;
use crate::cli::junit::arguments::{Arguments, replay_line};
use crate::cli::junit::modules::Selected;
use crate::cli::junit::replay::Replay;
use crate::cli::junit::{shrink, summary};
use crate::cli::shared::numbers;
use crate::cli::shared::numbers::{parse_ratio, parse_seeds};
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, remark, say, say_lines};
use crate::cli::simulate::{code_coverage, environment, show};
use crate::junit::discovery::Found;
use crate::junit::judged::Judged;
use crate::junit::jvm::Jvm;
use crate::junit::reports;
use crate::junit::results::Results;
use crate::junit::run::{CALM, Test};
use crate::junit::sweep::{self, Progress, Settings};
use crate::outcome::Exit;
use crate::progress::Task;
use crate::report::index::baseline::Baseline;
use crate::report::schema;
use crate::text::plain::{self, counted};

/// A sweep whose tests are built.
struct Sweep<'a> {
    arguments: &'a Arguments,
    subject: &'a Subject,
    baseline: Option<Baseline>,
    deadline: Option<Instant>,
    interrupted: Interrupted,
}

/// Runs it.
pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    arguments.limits.set();
    let (subject, folder) = (&arguments.subject()?, arguments.folder());
    if let Some(file) = &arguments.delays {
        return Replay { arguments, subject }.of_file(file);
    }
    let is_sweep = !arguments.list && arguments.seed.is_none();
    if is_sweep {
        arguments.baseline.check(Stored::TESTS, &folder)?;
        arguments.partition.prepare_files(Stored::TESTS, &folder, arguments.junit.as_deref())?;
    }
    let baseline = summary::read_baseline(&arguments.baseline, &folder)?;
    let mut selected = Selected::find(arguments, subject)?;
    // The name in a replay line can also match an overload, or the same test in another execution of Surefire.
    let is_named = |test: &Test| arguments.tests == [test.first_invocation().name()];
    if arguments.seed.is_some() && selected.tests().any(is_named) {
        selected.modules.iter_mut().for_each(|(_, found)| found.tests.retain(is_named));
    }
    let count = selected.tests().count();
    if is_sweep && count + selected.unreadable().count() > 0 {
        let time_limit = environment::TIME_LIMIT.or_flag(arguments.time_limit, numbers::duration)?;
        let deadline = time_limit.and_then(|limit| Instant::now().checked_add(limit));
        return Sweep { arguments, subject, baseline, deadline, interrupted: Interrupted::catch()? }.report(selected);
    }
    selected.unreadable().for_each(|(class, why)| remark(format_args!("{class} cannot be loaded: {why}")));
    selected.left_out().for_each(|(test, why)| remark(format_args!("{test} is left out: {why}")));
    match (arguments.seed.filter(|_| !arguments.list), count) {
        (_, 0) => {
            remark("nothing to run: no test is selected");
            Ok(Exit::NothingSelected)
        }
        (None, _) => Ok(list(arguments, &selected).map(|()| Exit::Passed)?),
        (Some(seed), 1) => {
            selected.modules.retain(|(_, found)| !found.tests.is_empty());
            let (jvm, found) = selected.modules.remove(0);
            Replay { arguments, subject }.of_seed(jvm, &found.tests[0], seed)
        }
        (Some(_), _) => Err(format!("the patterns select {count} tests; --seed replays one").into()),
    }
}

fn list(arguments: &Arguments, selected: &Selected) -> Result<(), Unwritten> {
    let names = Vec::from_iter(selected.tests().map(Test::name));
    if !arguments.wants_json() {
        return names.iter().try_for_each(say);
    }
    let (left_out, unreadable) = (BTreeMap::from_iter(selected.left_out()), BTreeMap::from_iter(selected.unreadable()));
    say_lines(schema::pretty(&json!({"tests": names, "left_out": left_out, "unreadable": unreadable})))
}

impl Sweep<'_> {
    fn report(&self, Selected { programs, modules, unfollowed }: Selected) -> Result<Exit, Box<dyn Error>> {
        let (Sweep { arguments, interrupted, .. }, folder) = (self, self.arguments.folder());
        for module in programs.keys().filter(|_| arguments.coverage.is_some()) {
            code_coverage::reserve(&self.folder_of_coverage(module))?;
        }
        let (results, mut unwritten) = self.run(modules)?;
        let mut judged = Judged::new(Results { unfollowed, ..results }, self.baseline.as_ref());
        if arguments.complete {
            judged.demand_all_runs();
        }
        judged.end_with(interrupted.exit().unwrap_or(judged.exit));
        let write = |judged: &Judged| summary::write(judged, &folder, arguments.junit.as_deref()).err();
        unwritten = write(&judged).or(unwritten);
        let unmeasured = programs.iter().try_for_each(|(module, program)| self.write_coverage(module, program)).err();
        if !arguments.no_shrink && unwritten.is_none() {
            shrink::all(arguments, &mut judged, &programs, self.deadline, interrupted);
            // A search can change the category of a failure.
            let exit = judged.exit;
            judged = Judged::new(judged.results, self.baseline.as_ref());
            judged.end_with(exit);
            unwritten = write(&judged);
        }
        match arguments.wants_json() {
            true => say_lines(reports::json(&judged))?,
            false => summary::say_all(&judged, unwritten.is_none().then_some(&folder))?,
        }
        Ok(show::unless_unwritten(show::unless_unwritten(judged.exit, unwritten), unmeasured))
    }

    fn run(&self, modules: Vec<(Jvm, Found)>) -> Result<(Results, Option<WriteError>), Box<dyn Error>> {
        let Sweep { arguments, subject, deadline, .. } = *self;
        let seeds = environment::SEEDS.or_flag(arguments.seeds, parse_seeds)?.unwrap_or(20);
        let first = environment::SEED.or_flag(arguments.seed_base, show::parse_seed)?.unwrap_or_default().max(CALM + 1);
        let methods = counted(modules.iter().map(|(_, found)| found.tests.len()).sum::<usize>(), "test method");
        self.say(&format!("{methods}, each without delays and with {}", counted(seeds, "seed")))?;
        let task =
            Task::begin("sweeping the tests").within(deadline.map(|it| it.saturating_duration_since(Instant::now())));
        let on_run = |Progress { runs, planned, failed_tests, news }: Progress<'_>| {
            if let Some((name, trouble)) = news {
                let what = trouble.ending.headline();
                complain(format_args!("kraftbed: {name} fails with seed {}: {what}", trouble.seed));
            }
            task.count(runs, Some(planned), "run");
            task.note(format!("{} failed", counted(failed_tests, "test")));
        };
        let settings = Settings {
            subject,
            seeds: first..first.saturating_add(seeds),
            jobs: environment::JOBS.or_flag(arguments.jobs, show::parse_jobs)?.unwrap_or_else(show::default_jobs),
            share: arguments.partition.share,
            deadline,
            failures_max: arguments.max_fail,
            baseline: self.baseline.as_ref(),
            repeated: environment::CHECK_DETERMINISM
                .or_flag(arguments.check_determinism, parse_ratio)?
                .unwrap_or((5, 100)),
            log_level: &arguments.log_level,
            folder: &arguments.folder(),
            interrupted: self.interrupted.flag(),
            replay: &|name, seed| replay_line(subject, &format!("{} --seed {seed}", plain::word(name))),
            on_run: &on_run,
        };
        Ok(sweep::run(&settings, modules))
    }

    fn folder_of_coverage(&self, module: &str) -> PathBuf {
        self.arguments.folder().join("coverage").join(module.trim_start_matches("../"))
    }

    fn write_coverage(&self, module: &str, program: &Program) -> Result<(), Box<dyn Error>> {
        let _task = Task::begin("writing the reports of coverage");
        let folder = self.folder_of_coverage(module);
        let Some(mut coverage) = program.coverage(&folder)? else { return Ok(()) };
        code_coverage::write_summary(&mut coverage, &folder)?;
        Ok(code_coverage::brief(&coverage).iter().try_for_each(|line| self.say(line))?)
    }

    /// A line for people, which JSON leaves out.
    fn say(&self, line: &str) -> Result<(), Unwritten> {
        if self.arguments.wants_json() { Ok(()) } else { say(line) }
    }
}
