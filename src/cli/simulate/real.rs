//! `--real`: real nodes play the scenarios of `run` and `sweep`, and their results take the form of simulated ones.

use std::path::PathBuf;

use crate::campaign::Named;
use crate::campaign::real_runs::RealRuns;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::remark;
use crate::cli::simulate::show;
use crate::progress::Task;
use crate::real_quorum::play::{self, Options, RealRun, refusal};
use crate::report::schema::flags::RunFlags;
use crate::scenario::drawn::Plan;
use crate::sim::Finished;
use crate::sim::runner::Played;
use crate::text::plain::counted;

/// The arguments.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// Play the scenario on real processes, ports and files of this machine. A run takes the scenario's time, and does not replay
    /// exactly. A sweep has 10 runs for each scenario unless --seeds is given, and keeps all results. The names of the results'
    /// default folders end in -real.
    #[arg(long, conflicts_with_all = ["core", "upgrade_to", "core_patch", "core_timeout", "core_memory", "known"])]
    #[arg(conflicts_with_all = ["plant", "power_loss", "events_max"])]
    pub real: bool,
    /// With --real, run the nodes with this program, such as a changed build of kraftbed. It gets the arguments of `kraftbed serve`.
    #[arg(long, value_name = "FILE", requires = "real", value_parser = parse_program)]
    node_program: Option<String>,
}

impl Arguments {
    /// The other options of a command, together with these.
    pub fn added_to(&self, flags: RunFlags) -> RunFlags {
        RunFlags { real: self.real, node_program: self.node_program.clone(), ..flags }
    }

    /// Takes out the scenarios that real nodes cannot play. It is an error if none is left.
    pub fn select(&self, scenarios: &mut Vec<Named>, detail: Detail) -> Result<(), String> {
        if !self.real {
            return Ok(());
        }
        let mut refusals = Vec::new();
        scenarios.retain(|named| refusal::of(&named.scenario).map(|why| refusals.push(why)).is_none());
        match &refusals[..] {
            [only] if scenarios.is_empty() => return Err(format!("--real cannot play {only}")),
            [first, ..] if scenarios.is_empty() => {
                return Err(format!("--real can play none of the {} scenarios; the first is {first}", refusals.len()));
            }
            all if all.len() <= REFUSALS_SHOWN || detail == Detail::Verbose => {
                all.iter().for_each(|why| remark(format_args!("--real skips {why}")));
            }
            all => remark(format_args!("--real skips {}; --verbose says why", counted(all.len(), "scenario"))),
        }
        scenarios.iter().filter_map(|named| refusal::unused_settings(&named.scenario)).for_each(remark);
        Ok(())
    }

    /// The only run of a command, until it ends or a signal comes.
    pub fn run(&self, plan: &Plan, interrupted: &Interrupted) -> Played {
        let _task = Task::begin(format_args!("running {} with seed {} on real nodes", plan.name, plan.seed));
        played(play::run(plan, &self.options(interrupted), &|| interrupted.exit().is_none()))
    }

    /// The runs of a sweep; `None` without `--real`.
    pub fn runs(&self, interrupted: &Interrupted) -> Option<RealRuns> {
        let options = self.real.then(|| self.options(interrupted))?;
        Some(RealRuns::new(Box::new(move |plan, is_wanted| played(play::run(plan, &options, is_wanted)))))
    }

    fn options(&self, interrupted: &Interrupted) -> Options {
        // Without a folder in its name, the program would be looked up in PATH.
        let program = self.node_program.as_ref().map(|file| PathBuf::from(".").join(file));
        Options { program, root: show::results_root(), interrupt: interrupted.interrupt() }
    }
}

fn played(RealRun { outcome, history, files, states, timeline, missed_steps }: RealRun) -> Played {
    let (decisions, core_log) = Default::default();
    let finished = Finished { outcome, history, disks: files, decisions, core_log };
    let (actions, earlier, prevented, warnings) = Default::default();
    let mut played =
        Played { finished, actions, earlier, states, prevented, warnings, missed_steps, timeline, draws: Vec::new() };
    played.drop_figures_if_in_vain();
    played
}

fn parse_program(text: &str) -> Result<String, String> {
    PathBuf::from(text)
        .is_file()
        .then(|| text.to_owned())
        .ok_or_else(|| "expected the path of a program's file".to_owned())
}

/// The runs of a sweep for each scenario, unless their number is given.
pub(super) const RUNS_EACH: u64 = 10;

const REFUSALS_SHOWN: usize = 3;
