//! `kraftbed shrink` for the failure of a JUnit test, and `kraftbed junit --shrink`.
#![expect(clippy::disallowed_types, reason = "a time limit needs a clock")]

use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use crate::campaign::store::files;
use crate::cli::junit::arguments::LOG_LEVEL;
use crate::cli::junit::command::{build, replay_line};
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{remark, say, say_lines};
use crate::cli::simulate::consent;
use crate::cli::simulate::shrink::USUAL_TIME_LIMIT;
use crate::foreign::junit_build::program::Program;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::results::Results;
use crate::junit::run::{CALM, Run};
use crate::junit::saved::{self, Saved};
use crate::junit::{shrinker, story};
use crate::outcome::Exit;
use crate::plain::{self, counted};
use crate::progress::Task;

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
        if saved.subject.names_code() {
            let options = saved.subject.options();
            consent.allow_named(&format!("{} names the code to test:{options}", file.display()), &options)?;
        }
        let (smaller, replay) = self.shrink(&mut Jvm::new(&build(&saved.subject, None)?.command), &saved)?;
        say_lines(story::of(&smaller))?;
        say(format_args!("log: {}", self.file().with_extension("log").display()))?;
        say(format_args!("replay: {replay}"))?;
        Ok(self.interrupted.exit().unwrap_or(Exit::Passed))
    }

    fn file(&self) -> PathBuf {
        self.file.clone().unwrap_or_else(|| self.folder.join(files::SMALLER))
    }

    /// Returns the smaller run, which a fresh JVM has confirmed, and the command that replays it.
    fn shrink(&self, jvm: &mut Jvm, saved: &Saved) -> Result<(Run, String), Box<dyn Error>> {
        let (original, name) = (&saved.run, saved.test.name());
        let task = Task::begin(format_args!("shrinking {name}")).within(Some(self.time_limit));
        let is_same =
            |run: &Run| run.place == original.place && (run.outcome == original.outcome || run.outcome.is_failure());
        if !is_same(&jvm.run(saved.request())) {
            return Err(
                format!("{name} no longer fails in this way; after a change of the code, sweep it again").into()
            );
        }
        let began = Instant::now();
        let (mut delays, mut left, mut runs) = (original.delays.clone(), original.delays.len(), 0);
        let ended = shrinker::shrink(&mut delays, &mut |tried| {
            (began.elapsed() < self.time_limit && self.interrupted.exit().is_none()).then(|| {
                let fails = is_same(&jvm.run(Request { delays: Some(tried), ..saved.request() }));
                (runs, left) = (runs + 1, if fails { tried.len() } else { left });
                task.count(runs, None, "run");
                task.note(format!("{} so far", counted(left, "delay")));
                fails
            })
        });
        let request = Request { delays: Some(&delays), log_level: Some(LOG_LEVEL), ..saved.request() };
        let run = match self.interrupted.exit() {
            Some(_) => Run { delays: delays.clone(), ..original.clone() },
            None => Jvm::new(&jvm.command).run(request),
        };
        if !is_same(&run) {
            return Err(format!("{name} does not replay: a fresh JVM does not confirm the smaller failure").into());
        }
        let smaller = Saved::new(&saved.subject, request, run);
        let file = self.file();
        smaller.write(&file)?;
        let (left, all) = (smaller.run.delays.len(), counted(original.delays.len(), "delay"));
        let cut = if ended.is_none() { "; the search was cut short" } else { "" };
        remark(format_args!("{name} fails with {left} of its {all}, after {}{cut}", counted(runs, "run")));
        let words = format!("--delays {}", plain::path_word(file.as_os_str().as_encoded_bytes()));
        Ok((smaller.run, replay_line(&saved.subject, &words)))
    }
}

/// Gives each failure of a seed the story and the replay of its smaller run.
pub(super) fn all(results: &mut Results, program: &Program, interrupted: &Interrupted) {
    let mut jvm = Jvm::new(&program.command);
    for trouble in results.tests.values_mut().flat_map(|test| &mut test.troubles).filter(|it| it.seed != CALM) {
        let Some(folder) = trouble.folder.as_deref().filter(|_| interrupted.exit().is_none()) else { continue };
        let search = Search { folder, file: None, time_limit: USUAL_TIME_LIMIT, interrupted };
        match saved::read(&folder.join(saved::RUN)).map_err(Box::from).and_then(|it| search.shrink(&mut jvm, &it)) {
            Ok((run, replay)) => (trouble.story, trouble.replay) = (story::of(&run), replay),
            Err(why) => remark(why),
        }
    }
}
