//! The flag `--verbose` of the simulator's commands.

/// The argument about the amount of output.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Print everything: all settings, the counts of faults, each known finding in full, and what was left out.
    #[arg(long, short = 'v')]
    verbose: bool,
}

/// The amount of output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Brief,
    Verbose,
}

impl Arguments {
    /// Brief, unless the flag is given.
    pub fn detail(&self) -> Detail {
        if self.verbose { Detail::Verbose } else { Detail::Brief }
    }
}
