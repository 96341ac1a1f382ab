//! `kraftbed why RESULT`: the events at which a failure has become likely, and what happens instead in a branch that passes.
#![expect(clippy::disallowed_types, reason = "commands have a clock")]

use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::rc::Rc;
use std::time::{Duration, Instant};

use crate::adapters::processes::limits;
use crate::adapters::{self, runner};
use crate::campaign::Named;
use crate::campaign::shrinker::options::USUAL_TIME_LIMIT;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::results::Remarks;
use crate::campaign::store::{files, outputs, results};
use crate::campaign::why::branches::{BranchRuns, Parent};
use crate::campaign::why::search::{Findings, Jump, Trial, search};
use crate::campaign::why::{Tally, words};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{complain, say_lines};
use crate::cli::simulate::failed_run::{self, FailedRun};
use crate::cli::simulate::{report, show, shrink};
use crate::outcome::{Exit, Verdict};
use crate::progress::Task;
use crate::report::difference::{self, Difference};
use crate::report::schema::flags::RunFlags;
use crate::report::schema::searches::Limit;
use crate::report::schema::why::{Chance, DecisiveEvent, PassingBranch, WhyFile};
use crate::report::schema::{self, Hexadecimal};
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::runner::{Played, Runner};
use crate::sim::world::branching::DrawingEvent;
use crate::text::plain::{self, counted};
use crate::text::stack;
use crate::trace::recorder::Trace;
use crate::trace::{Event, EventKind};

/// Arguments of `why`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    run: failed_run::Arguments,
    /// End the search after this time, such as 90s or 1h, with the best result so far. [default: 10m]
    #[arg(long, value_parser = numbers::duration, allow_hyphen_values = true)]
    time_limit: Option<Duration>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    let interrupted = Interrupted::catch()?;
    let (failed, jobs) = (arguments.run.find("why")?, arguments.run.jobs()?);
    let (began, time_limit) = (Instant::now(), arguments.time_limit.unwrap_or(USUAL_TIME_LIMIT));
    let task = Task::begin(format_args!("branching {} with seed {}", failed.plan.name, failed.plan.seed));
    let task = task.within(Some(time_limit));
    let played = replay(&failed, &interrupted);
    let outcome = &played.finished.outcome;
    adapters::misfit(outcome).map_or(Ok(()), Err)?;
    let Verdict::Violated(violation) = &outcome.verdict else {
        return Ok(interrupted.exit().unwrap_or_else(|| say_no_failure(&failed, &played)));
    };
    check_digest(&failed.named, outcome.digest)?;
    let replay = show::replay(&failed.named, failed.plan.seed, &failed.flags);
    let remarks = Remarks {
        replay: Some(&replay),
        flags: Some(&failed.flags),
        states: Some(&played.states),
        ..Remarks::default()
    };
    let folder = shrink::write_original(&failed.named, &failed.plan, &played.finished, remarks)?;
    outputs::check(&folder.join(files::WHY), Purpose::DecisiveEvents)?;
    let flag = interrupted.flag();
    let is_wanted = || began.elapsed() < time_limit && !flag.load(std::sync::atomic::Ordering::Relaxed);
    let report = |runs| task.count(runs, None, "run");
    let draws = &played.draws[..];
    let mut runs =
        BranchRuns::new(Parent { plan: &failed.plan, outcome, draws, jobs, is_wanted: &is_wanted, report: &report });
    let findings = limits::within(Some(time_limit), || search(&mut runs, draws.len(), &profile(draws)));
    let limit = interrupted.exit().map(|_| Limit::Signal).or((!is_wanted()).then_some(Limit::Time));
    let answer =
        Answer { failed: &failed, played: &played, folder: &folder, parent: runs.parent(), findings: &findings };
    let explained = findings.jumps.iter().map(|jump| answer.explain(jump, limit)).collect::<Result<Vec<_>, _>>()?;
    let (decisive, texts): (Vec<_>, Vec<String>) = explained.into_iter().unzip();
    let file = WhyFile { decisive, limit, ..answer.file(violation.property) };
    let text = answer.text(&file, &texts);
    drop(runs);
    drop(task);
    outputs::write(&folder.join(files::WHY), Purpose::DecisiveEvents, (schema::pretty(&file) + "\n").as_bytes())?;
    report::rewrite_page(&folder)?;
    let headline =
        format!("FAILED {}: {}", violation.property, plain::without_stacks(&stack::headline(&violation.message)));
    let headline = plain::folded(&format!("{} (at {})\n", plain::line(headline), violation.at.rounded()));
    say_lines(if arguments.run.is_json() { schema::pretty(&file) } else { headline + &text })?;
    Ok(interrupted.exit().unwrap_or(Exit::Passed))
}

/// The failed run, with its trace and its drawing events.
fn replay(failed: &FailedRun, interrupted: &Interrupted) -> Played {
    let runner = Runner { is_wanted: &|| interrupted.exit().is_none(), notes_draws: true, ..Runner::new(RECORDED) };
    wait(runner::take_turns(&failed.plan, runner, &Rc::default()))
}

fn say_no_failure(failed: &FailedRun, played: &Played) -> Exit {
    let (run, outcome) = (format!("{} with seed {}", failed.named.path, failed.plan.seed), &played.finished.outcome);
    let Verdict::Undecided(why) = &outcome.verdict else {
        complain(format_args!("kraftbed: {run} does not fail; `why` needs the code with which it failed"));
        return Exit::NothingSelected;
    };
    complain(format_args!("kraftbed: {run} is undecided: {}", plain::line(why)));
    outcome.exit()
}

/// The answer goes into the folder of a result, so it must be about the run in that folder.
fn check_digest(named: &Named, digest: u64) -> Result<(), String> {
    let folder = results::folder_of(Path::new(&named.path));
    let stored = folder.and_then(|folder| results::verdict_beside(&folder.join(files::SCENARIO))?.digest);
    match folder.zip(stored).filter(|(_, stored)| stored.0 != digest) {
        Some((folder, stored)) => Err(format!(
            "{}: the run now has the digest {}, expected {stored}; make it again with `run`, and name the folder of that result",
            folder.display(),
            Hexadecimal(digest)
        )),
        None => Ok(()),
    }
}

/// Positions at equal distances in time.
fn profile(draws: &[DrawingEvent]) -> Vec<usize> {
    let end = draws.last().map_or(0, |last| last.at.0);
    (1..PROFILE_PARTS).map(|part| draws.partition_point(|draw| draw.at.0 < end / PROFILE_PARTS * part)).collect()
}

/// A search that is over.
struct Answer<'a> {
    failed: &'a FailedRun,
    played: &'a Played,
    folder: &'a Path,
    parent: &'a Parent<'a>,
    findings: &'a Findings,
}

impl Answer<'_> {
    /// The file without its decisive events and its limit.
    fn file(&self, property: &str) -> WhyFile {
        let is_plotted = |(position, tally): &(&usize, &Tally)| {
            **position < self.played.draws.len() && tally.runs >= PLOTTED_RUNS_MIN
        };
        let chances = self.findings.tallies.iter().filter(is_plotted);
        WhyFile {
            chances: chances.map(|(&position, &tally)| self.chance(position, tally)).collect(),
            conclusion: words::conclusion(self.findings, &self.played.draws),
            decisive: Vec::new(),
            digest: Hexadecimal(self.played.finished.outcome.digest),
            limit: None,
            property: property.to_owned(),
            runs: self.findings.runs,
            version: 1,
        }
    }

    /// After the last drawing event, the only branch is the failed run itself.
    fn chance(&self, position: usize, Tally { runs, failed }: Tally) -> Chance {
        let draws = &self.played.draws;
        match draws.get(position) {
            Some(draw) => Chance { at_nanoseconds: draw.at.0, event: draw.event, failed, runs },
            None => Chance {
                at_nanoseconds: draws[position - 1].at.0,
                event: draws[position - 1].event + 1,
                failed: 1,
                runs: 1,
            },
        }
    }

    /// A decisive event for the file, and for people. Its passing branch gets a result of its own.
    fn explain(&self, jump: &Jump, limit: Option<Limit>) -> Result<(DecisiveEvent, String), Box<dyn Error>> {
        let (draw, trace) = (&self.played.draws[jump.position], &self.played.finished.outcome.trace);
        let after = words::chance_after(jump.after, jump.position + 1 == self.played.draws.len());
        let (drawn, before) = (words::drawn(draw), words::chance(jump.before));
        let mut text =
            format!("event {} at {} raises the chance from {before} to {after}\n", draw.event, draw.at.rounded());
        text = plain::folded(&format!("{text}it draws {}\n", drawn.join("; ")));
        let own = trace.get(draw.trace_events[0] as usize..draw.trace_events[1] as usize).unwrap_or_default();
        text.extend(shown_events(own).map(|event| difference::row("", event)));
        let passing = jump.passing.filter(|_| limit != Some(Limit::Signal));
        let passing = match passing.map(|trial| self.write_branch(trial).map(|written| (trial, written))).transpose()? {
            Some((trial, (branch, events))) => {
                let numbers = if trial.is_single { "only for this event" } else { "from this event on" };
                text += &format!("a branch with other numbers {numbers} passes; ");
                text += &Difference::of([trace, &events]).in_words(["the failure", "the branch"]);
                text += &format!("replay the branch: {}\ncompare: {}\n", branch.replay, branch.diff);
                Some(branch)
            }
            None => None,
        };
        let (before, after) = (self.chance(jump.position, jump.before), self.chance(jump.position + 1, jump.after));
        Ok((DecisiveEvent { after, before, drawn, passing, trace_events: draw.trace_events }, text))
    }

    /// Runs a branch again, and writes its result. Returns its trace, too.
    fn write_branch(&self, trial: Trial) -> Result<(PassingBranch, Vec<Event>), Box<dyn Error>> {
        let (plan, named) = (self.parent.plan_of(trial), &self.failed.named);
        let Played { finished, states, .. } = runner::play(&plan, RECORDED);
        let flags = RunFlags {
            branch: plan.branches.given.iter().map(ToString::to_string).collect(),
            ..self.failed.flags.clone()
        };
        let replay = show::replay(named, plan.seed, &flags);
        let remarks =
            Remarks { replay: Some(&replay), flags: Some(&flags), states: Some(&states), ..Remarks::default() };
        let folder = results::write_run(named, &show::results_root(), &plan, &finished, remarks)?;
        let [one, other] = [self.folder, &folder].map(|folder| plain::path_word(folder.as_os_str().as_bytes()));
        let diff = format!("{} diff {one} {other}", show::program());
        Ok((PassingBranch { diff, folder: folder.display().to_string(), replay }, finished.outcome.trace))
    }

    fn text(&self, file: &WhyFile, explained: &[String]) -> String {
        let from_start = self.findings.tallies.get(&0).copied().unwrap_or_default();
        let mut text = match explained {
            [] => plain::folded(&format!("{}\n", file.conclusion)),
            _ => format!(
                "with other random numbers from the start, the chance of this failure is {}\n",
                words::chance(from_start)
            ),
        };
        text.extend(explained.iter().map(|event| format!("\n{event}")));
        let others = self.findings.other_failures;
        let others = if others == 0 { String::new() } else { format!(", of which {others} failed in another way") };
        let end = match file.limit {
            Some(Limit::Time) => "; with a longer --time-limit, the search may find more",
            Some(_) => "; the search was interrupted",
            None => "",
        };
        let page = self.folder.join(files::PAGE);
        text + &format!(
            "\n{} of branches{others}{end}\npage: {}",
            counted(file.runs, "run"),
            plain::line(page.display())
        )
    }
}

/// The first events of a step. A tick says nothing, unless the step has no other event.
fn shown_events(step: &[Event]) -> impl Iterator<Item = &Event> {
    step.iter().filter(move |event| event.kind != EventKind::Tick || step.len() == 1).take(STEP_EVENTS_MAX)
}

const RECORDED: RunOptions = RunOptions { trace: Trace::Recorded, until: None, events_max: None };

/// The plot has a point between each two of so many equal parts of the run.
const PROFILE_PARTS: u64 = 8;
const PLOTTED_RUNS_MIN: u64 = 4;
const STEP_EVENTS_MAX: usize = 5;
