//! The options of a replay line that say with which program, core and scenario file its run was made.

use std::path::Path;

use crate::adapters::builds;
use crate::campaign::Named;
use crate::campaign::store::files::{SCENARIO, SMALLER, VERDICT, builds_in};
use crate::campaign::store::{build, results};
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::{core_name, show};
use crate::outcome::core_build::CoreBuild;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::warnings::WarningsKey;
use crate::scenario::drawn::Plan;
use crate::text::plain;

/// Where the run was made that is to be repeated.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// The commit of the build that made this run. Another build prints a warning.
    #[arg(long, value_name = "COMMIT")]
    commit: Option<String>,
    /// The hash of the scenario file in that run. Another file prints a warning.
    #[arg(long, value_name = "HASH", value_parser = show::parse_digest)]
    scenario_hash: Option<u64>,
    /// The version, libraries and runtime of another core in that run. Another build prints a warning.
    #[arg(long, value_name = "BUILD", allow_hyphen_values = true)]
    core_build: Vec<String>,
    /// A command that the scenario file started in that run. It needs no further consent, and a file that names another one is refused.
    #[arg(long, value_name = "COMMAND", allow_hyphen_values = true)]
    pub(super) file_command: Vec<String>,
}

impl Arguments {
    /// Refuses a file that would start another command than the replay line shows.
    pub(crate) fn check_commands(&self, scenarios: &[Named], chosen: &core_name::Arguments) -> Result<(), String> {
        let shown = builds::commands(
            self.file_command.iter().chain(&chosen.core).chain(&chosen.upgrade_to).map(|core| chosen.patch.on(core)),
        );
        for named in scenarios.iter().filter(|_| !self.file_command.is_empty()) {
            let cores = named.scenario.cores().map(|core| chosen.patch.on(core));
            if let Some(other) = builds::commands(cores).iter().find(|it| !shown.contains(it)) {
                let (found, expected) = (plain::word(other), plain::word(&self.file_command[0]));
                return Err(format!("{} names the command {found}, and --file-command expects {expected}", named.path));
            }
        }
        Ok(())
    }

    /// Warns if this program, its cores or this file may not repeat the run.
    pub fn compare(&self, named: &Named) {
        let differences =
            [self.commit.as_deref().and_then(build::other_than), self.other_file(named), self.other_core(named)];
        differences.iter().flatten().for_each(|difference| complain(format_args!("kraftbed: {difference}")));
    }

    /// The warning for a run that passes, if it may be the replay of a failure. Call it before the new result is written.
    pub(super) fn doubt_of_pass(
        &self,
        named: &Named,
        plan: &Plan,
        flags: &RunFlags,
        warned: &WarningsKey,
    ) -> Option<String> {
        let stored = results::verdict_beside(Path::new(&named.path));
        let is_replay = stored.is_none() && (named.scenario.seed().is_some() || self.scenario_hash.is_some());
        let earlier = stored.or_else(|| results::earlier_verdict(&show::results_root(), plan, flags));
        let mut names = earlier.iter().flat_map(|it| it.property.iter().chain(&it.kind));
        let is_tolerated = names.any(|name| plan.waive.contains(name) || warned.warnings.contains_key(name));
        let begin = match earlier.and_then(|it| it.property) {
            _ if is_tolerated => return None,
            Some(property) => {
                format!("this run failed {} before, and now takes another course, so", plain::line(property))
            }
            None if is_replay => "if this run failed before, it now takes another course, so".to_owned(),
            None => return None,
        };
        Some(format!(
            "{begin} its passing proves no fix. With the code that failed, put `keep` in place of `run`: that makes a test for many seeds"
        ))
    }

    /// The scenarios in the folder of a result need no option: the verdict beside them names the builds.
    fn other_core(&self, named: &Named) -> Option<String> {
        let words = |builds: Vec<CoreBuild>| builds.iter().map(CoreBuild::to_string).collect::<Vec<_>>();
        let path = Path::new(&named.path);
        let then = match self.core_build.is_empty() && [SCENARIO, SMALLER].iter().any(|name| path.ends_with(name)) {
            true => words(builds_in(&path.with_file_name(VERDICT))),
            false => self.core_build.clone(),
        };
        let now = words(builds::of(named.scenario.cores()));
        let asked = then.iter().find(|build| !now.contains(build))?;
        let now = if now.is_empty() { "kraftbed's own core".to_owned() } else { now.join(" and ") };
        Some(format!("the run was made with {asked}, but this is {now}: the run may differ"))
    }

    fn other_file(&self, named: &Named) -> Option<String> {
        let asked = self.scenario_hash.filter(|asked| *asked != named.scenario.hash())?;
        let (found, asked) = (show::digest(named.scenario.hash()), show::digest(asked));
        Some(format!("{} has hash {found}, and had {asked} when the run was made: the run may differ", named.path))
    }
}
