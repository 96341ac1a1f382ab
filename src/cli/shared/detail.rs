//! The flags `--verbose` and `--quiet` of the simulator's commands.

/// The argument about the amount of output.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Print everything: all settings, the counts of faults, each known finding in full, and what was left out.
    #[arg(long, short = 'v')]
    verbose: bool,
}

/// Lines on standard error that a program which calls kraftbed may not want to pass on to its user.
#[derive(Clone, Copy, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Notices {
    /// Leave out the notices on standard error: that a file's command is started, each failure as soon as a sweep finds it,
    /// and the number of judged properties. Progress, warnings and errors remain.
    #[arg(long)]
    quiet: bool,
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

impl Notices {
    /// True, unless the flag is given.
    pub fn are_wanted(self) -> bool {
        !self.quiet
    }
}
