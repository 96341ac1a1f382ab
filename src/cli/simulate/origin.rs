//! `--commit` and `--scenario-hash`: a line after `replay:` says by which build and of which file its run was made.

use crate::campaign::Named;
use crate::campaign::store::build;
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::show;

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
}

impl Arguments {
    /// Warns if this program or this file may not repeat the run.
    pub fn compare(&self, named: &Named) {
        let differences = [self.commit.as_deref().and_then(build::other_than), self.other_file(named)];
        differences.iter().flatten().for_each(|difference| complain(format_args!("kraftbed: {difference}")));
    }

    fn other_file(&self, named: &Named) -> Option<String> {
        let asked = self.scenario_hash.filter(|asked| *asked != named.scenario.hash())?;
        let (found, asked) = (show::digest(named.scenario.hash()), show::digest(asked));
        Some(format!("{} has hash {found}, and had {asked} when the run was made: the run may differ", named.path))
    }
}
