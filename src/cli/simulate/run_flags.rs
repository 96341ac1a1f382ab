//! The flags of `run`, `sweep`, `shrink` and `keep`: those that [`RunFlags`] declares, and the groups that choose the core.

use std::error::Error;

use crate::campaign::library::LeftOut;
use crate::campaign::{FindingList, Named};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::remark;
use crate::cli::simulate::{core_name, known};
use crate::report::schema::flags::RunFlags;
use crate::scenario::overrides::Override;

/// The arguments.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub core: core_name::Arguments,
    #[command(flatten)]
    pub given: RunFlags,
    #[command(flatten)]
    known: known::Arguments,
}

impl Arguments {
    /// The same flags, and those options of a stored result that its scenario file does not hold. A given flag counts first.
    pub fn with_those_of_result(&self, stored: &RunFlags) -> Arguments {
        let mut all = self.clone();
        all.core.limits.fall_back_on(stored);
        all.known.fall_back_on(stored);
        all
    }

    /// The options as a result stores them. `--events-max` and `--until` differ between the commands, which add them.
    pub fn flags(&self) -> RunFlags {
        let given = RunFlags { known: self.known.flag(), ..self.given.clone() };
        self.core.added_to(given).normalized()
    }

    /// The scenario file from which a result was made, with the `--set` of that result, and then with the given one. `None` if the
    /// file no longer takes them.
    pub fn as_in_result(&self, file: Named, stored: &RunFlags) -> Option<Named> {
        let overrides = [stored.overrides()?, self.given.overrides()?].concat();
        Some(Named { scenario: file.scenario.with_overrides(&overrides).ok()?, ..file })
    }

    /// Starts the cores, gives the other flags to these scenarios, and takes out the scenarios that cannot be played with them.
    /// `file_commands` are the values of `--file-command`.
    pub fn apply(
        &self,
        scenarios: &mut Vec<Named>,
        file_commands: &[String],
        detail: Detail,
    ) -> Result<(LeftOut, FindingList), Box<dyn Error>> {
        let overrides = self.given.overrides().unwrap_or_default();
        let cores_of_set = overrides.iter().filter_map(Override::core);
        let typed = Vec::from_iter(file_commands.iter().map(String::as_str).chain(cores_of_set));
        let left_out = self.core.fit(scenarios, &typed, detail)?;
        self.given.apply(scenarios, &|line| remark(line));
        Ok((left_out, self.known.list_for(scenarios)?))
    }
}
