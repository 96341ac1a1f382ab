//! `kraftbed junit --seed` and `--delays`: one run of one test.

use std::error::Error;
use std::path::Path;

use serde_json::json;

use crate::adapters::build::junit::subject::Subject;
use crate::adapters::processes::debug;
use crate::cli::junit::arguments::Arguments;
use crate::cli::junit::{modules, shrink};
use crate::cli::shared::progress;
use crate::cli::shared::stdout::{remark, say, say_lines};
use crate::cli::simulate::show;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::results::{RunResult, TestResult};
use crate::junit::run::{CALM, Run, Test};
use crate::junit::saved::{self, Saved};
use crate::junit::search::Jvms;
use crate::junit::story;
use crate::outcome::Exit;
use crate::progress::Task;
use crate::report::schema;

/// The command that replays.
pub(super) struct Replay<'a> {
    pub arguments: &'a Arguments,
    pub subject: &'a Subject,
}

impl Replay<'_> {
    /// Replays the delays of this file.
    pub fn of_file(&self, file: &Path) -> Result<Exit, Box<dyn Error>> {
        let stored: Saved = saved::read(file)?;
        let mut run =
            self.run(Jvm::new(&modules::program_of(self.subject, &stored.test)?.command), stored.request())?;
        if let Some(explanation) = stored.run.explanation.clone().filter(|_| stored.run.digest == run.digest) {
            run.explain(explanation);
        }
        if run.delays.len() < stored.run.delays.len() {
            remark(
                "some delays of the file did not occur, so the code has changed; only a sweep shows whether it is fixed",
            );
        }
        self.report(&Saved::new(self.subject, stored.request(), run), None, "replay.json")
    }

    /// Replays a seed, after the calm run by which the seed scales its delays.
    pub fn of_seed(&self, mut jvm: Jvm, test: &Test, seed: u64) -> Result<Exit, Box<dyn Error>> {
        let mut test = test.first_invocation();
        let task = Task::begin(format_args!("running {} without delays", test.name()));
        let calm = jvm.run_calmly(&mut test);
        drop(task);
        let request = Request { seed, calm: calm.size, ..Request::calm(&test) };
        let saved = Saved::new(self.subject, request, self.run(jvm, request)?);
        self.report(&saved, Some(&calm).filter(|_| seed != CALM), saved::RUN)
    }

    fn run(&self, mut jvm: Jvm, request: Request<'_>) -> Result<Run, Box<dyn Error>> {
        let Arguments { debug, log_level, no_shrink, .. } = self.arguments;
        let mut debugged = None;
        if let Some(port) = *debug {
            progress::stop();
            let (agent, advice) = debug::agent(port)?;
            debugged.insert(Jvm::new(&format!("{} {agent}", jvm.command))).patience = debug::NO_LIMIT;
            remark(format_args!("the test {advice}"));
        }
        let _task = Task::begin(format_args!("running {} with seed {}", request.test.name(), request.seed));
        let run = debugged.as_mut().unwrap_or(&mut jvm).run_once(Request { log_level: Some(log_level), ..request });
        let mut run = jvm.diagnose(request, run);
        if run.outcome.is_failure() && run.delays.is_empty() && debug.is_none() && !no_shrink {
            shrink::explain(&mut Jvms::new(&jvm.command), request, &mut run);
        }
        Ok(run)
    }

    /// The calm run tells whether a limit of the simulator may be the cause of a failure.
    fn report(&self, saved: &Saved, calm: Option<&Run>, file: &str) -> Result<Exit, Box<dyn Error>> {
        let (Saved { seed, run, .. }, mut test) = (saved, TestResult::default());
        calm.into_iter().for_each(|calm| test.add(CALM, RunResult::new(calm, 0)));
        test.add(*seed, RunResult::new(run, 0));
        let exit = test.verdicts_of_runs().last().unwrap_or_default().exit();
        let file = saved.folder(&self.arguments.folder(), file, self.arguments.delays.as_deref()).join(file);
        let (unwritten, log) = (saved.write(&file).err(), file.with_extension("log").display().to_string());
        let date = (*seed == CALM).then(|| self.subject.date());
        let suspects = story::suspects(&test, date.as_ref()).into_iter().filter(|_| run.outcome.is_failure());
        let story = Vec::from_iter([story::of(run)].into_iter().chain(suspects)).join("\n");
        if self.arguments.wants_json() {
            let (test, digest) = (saved.test.name(), &run.digest);
            let all =
                json!({"verdict": exit, "test": test, "seed": seed, "digest": digest, "story": story, "log": log});
            say_lines(schema::pretty(&all))?;
        } else {
            say_lines(story)?;
            say(format_args!("log: {log}"))?;
            say_lines(format_args!("digest {}\n{}", run.digest, story::word(exit)))?;
        }
        Ok(show::unless_unwritten(exit, unwritten))
    }
}
