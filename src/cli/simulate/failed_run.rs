//! The arguments with which `shrink` and `keep` name a run that has failed.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::adapters::runner;
use crate::campaign::store::results;
use crate::campaign::sweep::plan_for;
use crate::campaign::{FindingList, Library, Named};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, complain_lines, say_lines};
use crate::cli::simulate::{environment, known_run, origin, run_flags, show};
use crate::outcome::Verdict;
use crate::report::schema::flags::RunFlags;
use crate::scenario::drawn::Plan;
use crate::sim::RunOptions;

/// A result, or the words of a replay line.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// The name of a scenario, the path of its file, or the folder of a result.
    pub scenario: String,
    /// The seed: decimal, 0x…, or a git hash. 1 unless the scenario pins one.
    #[arg(long, short = 's', value_parser = show::parse_seed, allow_hyphen_values = true)]
    seed: Option<u64>,
    #[command(flatten)]
    pub flags: run_flags::Arguments,
    #[command(flatten)]
    origin: origin::Arguments,
    /// The number of parallel runs. Without it, one for each processor.
    #[arg(long, short = 'j', value_parser = show::parse_jobs, allow_hyphen_values = true)]
    jobs: Option<usize>,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", value_name = "FORMAT", value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

/// The run that the arguments name.
pub(super) struct FailedRun {
    pub named: Named,
    pub plan: Plan,
    pub known: FindingList,
    /// The given options, and those that a result has stored beside its scenario.
    pub flags: RunFlags,
}

impl Arguments {
    /// Starts the cores, and finds the run. Errors name the command.
    ///
    /// If the seed fails although workarounds act, the plan has these workarounds, as in `run`. A result has its own already.
    pub fn find(&self, command: &str) -> Result<FailedRun, Box<dyn Error>> {
        let mut found = self.library().find(&self.scenario)?;
        let stored = found.first().and_then(|named| results::flags_beside(Path::new(&named.path)));
        if stored.as_ref().is_some_and(|flags| flags.real) {
            return Err(format!(
                "{} is a run of real nodes; `{command}` needs a run that replays exactly",
                self.scenario
            )
            .into());
        }
        let flags = self.flags.with_those_of_result(&stored.unwrap_or_default());
        flags.given.set_keys(&mut found)?;
        self.origin.check_commands(&found, &flags.core)?;
        let (_, known) = flags.apply(&mut found, &self.origin.file_command, Detail::Brief)?;
        let mut named = only_scenario(self, found, command)?;
        let (seed, plants) = (seed(self, &named)?, flags.given.plants());
        if !known.findings.is_empty() && results::verdict_beside(Path::new(&named.path)).is_none() {
            let play = |named: &Named| runner::run_packed(&plan_for(named, seed, plants), RunOptions::default());
            let shown = known_run::play(&known, &named, play, |_| String::new());
            if matches!(shown.played.finished.outcome.verdict, Verdict::Violated(_)) {
                named = shown.named;
            }
        }
        let mut plan = plan_for(&named, seed, plants);
        plan.name = results::original_name(&named).unwrap_or(plan.name);
        Ok(FailedRun { named, plan, flags: flags.flags().with_known(&known), known })
    }

    /// Whether the output is for programs.
    pub fn is_json(&self) -> bool {
        self.output == "json"
    }

    /// Prints the scenario that a search has found. The search took minutes, so a scenario without a file is never left out.
    pub fn say_scenario(&self, text: &str, file: Option<&Path>) -> Result<(), Unwritten> {
        if !self.is_json() {
            return say_lines(text);
        }
        if file.is_none() {
            complain_lines(text);
        }
        Ok(())
    }

    /// The number of threads.
    pub fn jobs(&self) -> Result<usize, Box<dyn Error>> {
        Ok(environment::JOBS.or_flag(self.jobs, show::parse_jobs)?.unwrap_or_else(show::default_jobs))
    }

    /// The place in which names of scenarios are looked up.
    pub fn library(&self) -> Library {
        Library::choose(self.library.as_deref())
    }
}

fn only_scenario(arguments: &Arguments, mut found: Vec<Named>, command: &str) -> Result<Named, Box<dyn Error>> {
    let wanted = &arguments.scenario;
    let named = match found.len() {
        0 => return Err(format!("the core cannot run \"{wanted}\"").into()),
        1 => found.remove(0),
        count => return Err(format!("\"{wanted}\" stands for {count} scenarios; `{command}` takes one").into()),
    };
    arguments.origin.compare(&named);
    Ok(named)
}

fn seed(arguments: &Arguments, named: &Named) -> Result<u64, Box<dyn Error>> {
    match named.scenario.seed() {
        Some(pinned) if arguments.seed.is_some_and(|seed| seed != pinned) => {
            Err(format!("{} pins seed {pinned}; leave --seed out", named.path).into())
        }
        Some(pinned) => Ok(pinned),
        None => Ok(environment::SEED.or_flag(arguments.seed, show::parse_seed)?.unwrap_or(1)),
    }
}
