//! `kraftbed junit`: builds the tests, and then lists them, sweeps them, or replays one run.
#![expect(clippy::disallowed_types, reason = "a time limit needs a clock")]

use std::error::Error;
use std::path::Path;
use std::time::{Duration, Instant};

use crate::campaign::store::files;
use crate::cli::junit::arguments::Arguments;
use crate::cli::junit::{shrink, summary};
use crate::cli::shared::numbers;
use crate::cli::shared::progress;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{complain, remark, say, say_lines};
use crate::cli::simulate::sweep::{parse_ratio, parse_seeds};
use crate::cli::simulate::{code_coverage, core_limits, environment, show};
use crate::foreign::debug;
use crate::foreign::junit_build::program::Program;
use crate::foreign::junit_build::project::Project;
use crate::foreign::junit_build::subject::Subject;
use crate::junit::discovery::Found;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::results::{self, Results};
use crate::junit::run::{CALM, Outcome, Run, Test};
use crate::junit::saved::{self, Saved};
use crate::junit::search::Jvms;
use crate::junit::selection::Selection;
use crate::junit::story;
use crate::junit::sweep::{self, Progress, Settings};
use crate::outcome::Exit;
use crate::plain::{self, counted};
use crate::progress::Task;
use crate::sim::foreign::CoreError;

/// Runs it.
pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    arguments.limits.set();
    arguments.junit.iter().for_each(|file| files::void_junit(file));
    let selection = Selection::parse(&arguments.tests)?;
    let saved = arguments.delays.as_deref().map(saved::read::<Saved>).transpose()?;
    let program = build(&arguments.subject(), arguments.coverage.as_deref())?;
    let mut jvm = Jvm::new(&program.command);
    if let Some(saved) = saved {
        return replay(arguments, jvm, saved.request(), Some(&saved.run));
    }
    let search = Task::begin("looking for tests");
    let found = jvm.find(
        &Project::read(&arguments.subject(), &[].into(), &|_| ())?.modules[0],
        &program.roots,
        &selection,
        &arguments.tag,
    )?;
    drop(search);
    if arguments.list || arguments.seed.is_some() {
        found.unreadable.iter().for_each(|(class, why)| remark(format_args!("{class} cannot be loaded: {why}")));
    }
    match (arguments.seed, &found.tests[..]) {
        (_, []) if found.unreadable.is_empty() => {
            remark("nothing to run: no test is selected");
            Ok(Exit::NothingSelected)
        }
        (_, tests) if arguments.list => Ok(tests.iter().try_for_each(|it| say(it.name())).map(|()| Exit::Passed)?),
        (Some(seed), [test]) => {
            let test = Test { invocation: test.invocation.or(test.is_parameterized.then_some(1)), ..test.clone() };
            let _task = Task::begin(format_args!("running {} without delays", test.name()));
            let calm = if seed == CALM { Run::default() } else { jvm.run(Request::calm(&test)) };
            replay(arguments, jvm, Request { seed, calm: calm.size, ..Request::calm(&test) }, None)
        }
        (Some(_), tests) => Err(format!("the patterns select {} tests; --seed replays one", tests.len()).into()),
        (None, _) => sweep_and_report(arguments, &program, found, jvm),
    }
}

/// An error may have the lines of a compiler.
pub(super) fn build(subject: &Subject, coverage: Option<&[String]>) -> Result<Program, CoreError> {
    let project = Project::read(subject, &[].into(), &|line| remark(line)).map_err(CoreError::Silent)?;
    Program::build(subject, &project.modules[0], coverage, &|line| remark(line)).map_err(CoreError::Silent)
}

/// The command with these words, for this code.
pub(super) fn replay_line(subject: &Subject, words: &str) -> String {
    format!("{} junit {words}{}{}", show::program(), subject.options(), core_limits::replay_options())
}

/// `stored` is the run of a file with delays.
fn replay(
    arguments: &Arguments,
    mut jvm: Jvm,
    request: Request<'_>,
    stored: Option<&Run>,
) -> Result<Exit, Box<dyn Error>> {
    if let Some(port) = arguments.debug {
        progress::stop();
        let (agent, advice) = debug::agent(port)?;
        jvm = Jvm::new(&format!("{} {agent}", jvm.command));
        jvm.patience = debug::NO_LIMIT;
        remark(format_args!("the test {advice}"));
    }
    let _task = Task::begin(format_args!("running {} with seed {}", request.test.name(), request.seed));
    let mut run = jvm.run(Request { log_level: Some(&arguments.log_level), ..request });
    run.explanation = stored.filter(|it| it.digest == run.digest).and_then(|it| it.explanation.clone());
    let is_calm_failure = run.outcome.is_failure() && run.delays.is_empty();
    if is_calm_failure && run.explanation.is_none() && arguments.debug.is_none() && !arguments.no_shrink {
        shrink::explain(&mut Jvms::new(&jvm.command), request, &mut run);
    }
    let saved = Saved::new(&arguments.subject(), request, run);
    let exit = match saved.run.outcome {
        Outcome::Passed => Exit::Passed,
        Outcome::Absent | Outcome::Skipped => Exit::NothingSelected,
        Outcome::Failed | Outcome::Blocked => Exit::Violated,
        Outcome::TimedOut | Outcome::NotSimulated | Outcome::NoResult => Exit::Undecided,
    };
    if request.delays.is_some_and(|listed| saved.run.delays.len() < listed.len()) {
        remark(
            "some delays of the file did not occur, so the code has changed; only a sweep shows whether it is fixed",
        );
    }
    let file = saved.folder(&arguments.folder()).join(if stored.is_some() { "replay.json" } else { saved::RUN });
    let unwritten = saved.write(&file).err();
    say_lines(story::of(&saved.run))?;
    say(format_args!("log: {}", file.with_extension("log").display()))?;
    say_lines(format_args!("digest {}\n{}", saved.run.digest, story::word(exit)))?;
    Ok(show::unless_unwritten(exit, unwritten))
}

fn sweep_and_report(arguments: &Arguments, program: &Program, found: Found, jvm: Jvm) -> Result<Exit, Box<dyn Error>> {
    let (interrupted, folder) = (Interrupted::catch()?, arguments.folder());
    // `merge` must not take an earlier result for that of a job which was killed.
    let _ = std::fs::remove_file(folder.join(results::JSON));
    let time_limit = environment::TIME_LIMIT.or_flag(arguments.time_limit, numbers::duration)?;
    let deadline = time_limit.and_then(|limit| Instant::now().checked_add(limit));
    let (mut results, mut unwritten) = sweep(arguments, found, jvm, time_limit.zip(deadline), &interrupted)?;
    let exit = match results.exit() {
        Exit::Passed if arguments.complete && results.is_partial => Exit::Missed,
        exit => interrupted.exit().unwrap_or(exit),
    };
    let write = |results: &Results| summary::write(results, exit, &folder, arguments.junit.as_deref()).err();
    unwritten = write(&results).or(unwritten);
    let unmeasured = say_coverage(program, &folder.join("coverage")).err();
    if !arguments.no_shrink && unwritten.is_none() {
        shrink::all(arguments, &mut results, program, deadline, &interrupted);
        unwritten = write(&results);
    }
    summary::say_all(&results, exit, unwritten.is_none().then_some(&folder))?;
    Ok(show::unless_unwritten(show::unless_unwritten(exit, unwritten), unmeasured))
}

fn sweep(
    arguments: &Arguments,
    found: Found,
    mut jvm: Jvm,
    time_limit: Option<(Duration, Instant)>,
    interrupted: &Interrupted,
) -> Result<(Results, Option<files::WriteError>), Box<dyn Error>> {
    let seeds = environment::SEEDS.or_flag(arguments.seeds, parse_seeds)?.unwrap_or(20);
    let first = environment::SEED.or_flag(arguments.seed_base, show::parse_seed)?.unwrap_or_default().max(CALM + 1);
    let jobs = environment::JOBS.or_flag(arguments.jobs, show::parse_jobs)?.unwrap_or_else(show::default_jobs);
    let (time_limit, deadline) = time_limit.unzip();
    let runs = seeds.saturating_add(1).saturating_mul(found.tests.len() as u64) / arguments.partition.share.1;
    if runs / jobs.max(1) as u64 > QUICK_RUNS_MAX {
        jvm = jvm.optimizing();
    }
    say(format_args!(
        "{}, each without delays and with {}",
        counted(found.tests.len(), "test method"),
        counted(seeds, "seed")
    ))?;
    let (subject, task) = (arguments.subject(), Task::begin("sweeping the tests").within(time_limit));
    task.count(0, Some(runs), "run");
    let on_run = |Progress { runs, planned, failed_tests, news }: Progress<'_>| {
        if let Some((name, trouble)) = news {
            let what = if trouble.outcome == Outcome::Blocked { "it stays blocked" } else { &trouble.place };
            complain(format_args!("kraftbed: {name} fails with seed {}: {what}", trouble.seed));
        }
        task.count(runs, Some(planned), "run");
        task.note(format!("{} failed", counted(failed_tests, "test")));
    };
    let settings = Settings {
        subject: &subject,
        seeds: first..first.saturating_add(seeds),
        jobs,
        share: arguments.partition.share,
        deadline,
        failures_max: arguments.max_fail,
        repeated: environment::CHECK_DETERMINISM.or_flag(arguments.check_determinism, parse_ratio)?.unwrap_or((5, 100)),
        log_level: &arguments.log_level,
        folder: &arguments.folder(),
        interrupted: interrupted.flag(),
        replay: &|name, seed| replay_line(&subject, &format!("{} --seed {seed}", plain::word(name))),
        on_run: &on_run,
    };
    Ok(sweep::run(&settings, found, jvm))
}

fn say_coverage(program: &Program, folder: &Path) -> Result<(), Box<dyn Error>> {
    let _task = Task::begin("writing the reports of coverage");
    let Some(mut coverage) = program.coverage(folder)? else { return Ok(()) };
    code_coverage::write_summary(&mut coverage, folder)?;
    Ok(code_coverage::brief(&coverage).iter().try_for_each(say)?)
}

/// Up to about so many runs, a JVM with only its quick compiler needs less time.
const QUICK_RUNS_MAX: u64 = 250;
