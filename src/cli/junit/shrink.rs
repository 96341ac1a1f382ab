//! `kraftbed shrink` for the failure of a JUnit test, and the search that follows a sweep of `kraftbed junit`.
#![expect(clippy::disallowed_types, reason = "a time limit needs a clock")]

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use crate::adapters::build::junit::program::Program;
use crate::campaign::shrinker::options::USUAL_TIME_LIMIT;
use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::cli::junit::arguments::{Arguments, LOG_LEVEL, replay_line};
use crate::cli::junit::modules;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{remark, say, say_lines};
use crate::cli::simulate::consent;
use crate::junit::judged::Judged;
use crate::junit::jvm::Request;
use crate::junit::results::{Trouble, Verdict};
use crate::junit::run::{CALM, Category, Ending, Run};
use crate::junit::saved::{self, Saved};
use crate::junit::search::{self, Jvms, Settings, Smaller, Stage};
use crate::junit::story;
use crate::outcome::Exit;
use crate::progress::Task;
use crate::sort::Sort;
use crate::text::plain::{self, counted};

/// The search for one failure.
pub(crate) struct Search<'a> {
    /// The folder of the failure.
    pub folder: &'a Path,
    /// Where the result goes, if not into that folder.
    pub file: Option<PathBuf>,
    pub time_limit: Duration,
    pub interrupted: &'a Interrupted,
}

impl Search<'_> {
    /// Builds the code that the failure names, and prints the story of the smaller run.
    pub fn run(&self, consent: &consent::Arguments) -> Result<Exit, Box<dyn Error>> {
        let file = self.folder.join(saved::RUN);
        let saved: Saved = saved::read(&file)?;
        if !saved.run.outcome.is_trouble() {
            remark(format_args!("{} with seed {} does not fail", saved.test.name(), saved.seed));
            return Ok(Exit::NothingSelected);
        }
        self.check_place()?;
        if saved.subject.names_code() {
            let options = saved.subject.options();
            consent.allow_named(&format!("{} names the code to test:{options}", file.display()), &options)?;
        }
        let mut jvms = Jvms::new(&modules::program_of(&saved.subject, &saved.test)?.command);
        let (smaller, replay) = self.shrink(&mut jvms, &saved, u64::MAX, LOG_LEVEL)?;
        say_lines(story::of(&smaller))?;
        if !outputs::is_stream(&self.file()) {
            say(format_args!("log: {}", self.file().with_extension("log").display()))?;
        }
        say(format_args!("replay: {replay}"))?;
        Ok(self.interrupted.exit().unwrap_or(Exit::Passed))
    }

    /// The file of a whole run has the same mark as that of a smaller one.
    fn check_place(&self) -> Result<(), WriteError> {
        let file = self.file();
        files::apart(&file, &[self.folder.join(saved::RUN)])?;
        if file.ends_with(saved::RUN) { outputs::check_unused(&file) } else { Ok(()) }?;
        saved::check(&file)
    }

    fn file(&self) -> PathBuf {
        self.file.clone().unwrap_or_else(|| self.folder.join(files::SMALLER))
    }

    /// Returns the smaller run, and the command that replays it.
    fn shrink(
        &self,
        jvms: &mut Jvms,
        saved: &Saved,
        runs_max: u64,
        log_level: &str,
    ) -> Result<(Run, String), Box<dyn Error>> {
        let (name, began) = (saved.test.name(), Instant::now());
        let task = Task::begin(format_args!("shrinking {name}"));
        let task = task.within((runs_max == u64::MAX).then_some(self.time_limit));
        let is_wanted = |stage| {
            self.interrupted.exit().is_none()
                && match stage {
                    // The comparison gets the last fifth of the time.
                    Stage::Removing => began.elapsed() < self.time_limit / 5 * 4,
                    Stage::Comparing => began.elapsed() < self.time_limit,
                    Stage::Confirming => true,
                }
        };
        let on_run = |runs, left| {
            task.count(runs, None, "run");
            task.note(format!("{} so far", counted(left, "delay")));
        };
        let settings = Settings { runs_max, log_level, is_wanted: &is_wanted, on_run: &on_run };
        let Smaller { run, runs, is_cut_short } = jvms.search(saved, &settings, &|why| unexplained(&name, &why))?;
        let (smaller, file) = (Saved::new(&saved.subject, saved.request(), run), self.file());
        smaller.write(&file)?;
        let (left, all) = (smaller.run.delays.len(), counted(saved.run.delays.len(), "delay"));
        let cut = match is_cut_short {
            true if runs_max < u64::MAX => "; --shrink searches longer",
            true => "; the search was cut short",
            false => "",
        };
        remark(format_args!("{name} fails with {left} of its {all}, after {}{cut}", counted(runs, "run")));
        let words = format!("--delays {}", plain::path_word(file.as_os_str().as_encoded_bytes()));
        Ok((smaller.run, replay_line(&saved.subject, &words)))
    }
}

/// Gives each new failure its explanation, and each failure of a seed its smaller run. A short search ends at the deadline.
pub(super) fn all(
    arguments: &Arguments,
    Judged { results, changes, .. }: &mut Judged,
    programs: &BTreeMap<String, Program>,
    deadline: Option<Instant>,
    interrupted: &Interrupted,
) {
    let mut warm = BTreeMap::new();
    let mut wanted = Vec::new();
    for (name, test) in results.tests.iter().filter(|(_, test)| test.verdict != Verdict::MeetsLimit) {
        let new = test.troubles.iter().enumerate().filter(|(_, it)| !changes[name].old_seeds.contains(&it.seed));
        let new = new.filter(|(_, it)| it.ending.outcome.is_failure() || arguments.shrink && it.seed != CALM);
        wanted.extend(new.map(|(index, it)| (name.clone(), index, it.ending.clone())));
    }
    // A time limit may end the searches, and a tight time bound needs its story least.
    wanted.sort_stable_by_key(|(_, _, ending)| ending.category == Some(Category::TightTimeBound));
    for (name, index, ending) in wanted {
        let test = results.tests.get_mut(&name).expect("invariant: the name is that of a test");
        let trouble = &mut test.troubles[index];
        let Some(folder) = trouble.folder.clone().filter(|_| interrupted.exit().is_none()) else { continue };
        let time_left = deadline.map_or(Duration::MAX, |it| it.saturating_duration_since(Instant::now()));
        let time_limit = if arguments.shrink { USUAL_TIME_LIMIT } else { time_left };
        if time_limit.is_zero() {
            return remark(
                "the time limit leaves no time to explain the failures; `shrink` explains a failure's folder",
            );
        }
        let search = Search { folder: &folder, file: None, time_limit, interrupted };
        let Ok(saved) = saved::read::<Saved>(&folder.join(saved::RUN)).map_err(remark) else { continue };
        // The tests are sorted by module, so the JVMs of earlier modules can end.
        warm.retain(|module, _| *module == saved.test.module);
        let jvms = warm.entry(saved.test.module.clone()).or_insert_with_key(|it| Jvms::new(&programs[it].command));
        match retell(arguments, trouble, saved, &search, jvms) {
            Ok(told) if told.outcome == ending.outcome => test.correct_category(&ending, told.category),
            Ok(_) => {}
            Err(why) => remark(why),
        }
    }
}

/// Returns the ending of the run that the story tells.
fn retell(
    arguments: &Arguments,
    trouble: &mut Trouble,
    mut saved: Saved,
    search: &Search<'_>,
    jvms: &mut Jvms,
) -> Result<Ending, Box<dyn Error>> {
    if trouble.seed == CALM {
        explain(jvms, Request::calm(&saved.test), &mut saved.run);
        trouble.story = story::of(&saved.run);
        saved.write_without_log(&search.folder.join(saved::RUN))?;
        return Ok(saved.run.ending());
    }
    let runs_max = if arguments.shrink { u64::MAX } else { search::short_runs_max(saved.calm) };
    let (run, replay) = search.shrink(jvms, &saved, runs_max, &arguments.log_level)?;
    let undelayed = if run.delays.is_empty() {
        "the failure needs no delay; a seed also decides random numbers and hashes\n"
    } else {
        ""
    };
    trouble.story = format!("{undelayed}{}", story::of(&run));
    trouble.replay_of_seed = Some(std::mem::replace(&mut trouble.replay, replay));
    Ok(run.ending())
}

/// Gives the failed run of this request its explanation, without a search.
pub(super) fn explain(jvms: &mut Jvms, request: Request<'_>, run: &mut Run) {
    let name = request.test.name();
    let _task = Task::begin(format_args!("observing {name}"));
    jvms.explain(request, run).unwrap_or_else(|why| unexplained(&name, &why));
}

fn unexplained(name: &str, why: &str) {
    remark(format_args!("the operations of {name} cannot be told: {why}"));
}
