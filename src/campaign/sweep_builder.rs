//! A sweep for programs: the options of `kraftbed sweep` as methods, and its verdict as a value.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads")]

use std::fmt;
use std::num::NonZero;
use std::path::PathBuf;
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use crate::adapters::build::built_in;
use crate::adapters::processes::limits::Limits;
use crate::campaign::library::fit_to_cores;
use crate::campaign::store::index;
use crate::campaign::sweep::{SweptRuns, Update, run_sweep};
use crate::campaign::verdict::JudgedSweep;
use crate::campaign::{Failure, FindingList, Named, Progress, SweepSettings, missed_steps};
use crate::outcome::Exit;
use crate::plant::Plant;
use crate::report::index::kept::KeptKey;
use crate::report::schema::flag_values;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::warnings::WarningsKey;
use crate::sort::IntoMap;

/// Many runs of scenarios on several threads, as `kraftbed sweep` makes them. Each method is named after its flag there.
///
/// The [first page](crate#sweeping) has an example.
#[derive(Debug)]
#[must_use = "nothing runs until `finish` is called"]
pub struct Sweep {
    settings: SweepSettings,
    known: Option<PathBuf>,
    core_limits: Limits,
}

/// The verdict of a sweep, with its counts.
#[derive(Debug)]
#[non_exhaustive]
pub struct SweepResult {
    /// The exit code of `kraftbed sweep` for these runs. Only [`Exit::Passed`] means that the sweep has passed.
    pub exit: Exit,
    /// The scenarios that were left out, and the reasons for a verdict that the counts do not explain, a line each.
    pub remarks: Vec<String>,
    /// The runs that have ended.
    pub runs: u64,
    pub passed: u64,
    /// The runs with a violation that their scenario does not expect.
    pub failed: u64,
    pub undecided: u64,
    /// The digest of all runs. It does not depend on the number of jobs.
    pub digest: u64,
    /// The ways to fail, the most frequent first.
    pub failures: Vec<Failure>,
}

/// Why a sweep cannot be made: an option is wrong, a core does not start, or a result cannot be written.
#[derive(Debug)]
pub struct SweepError(String);

impl Sweep {
    /// 1,000 runs of these scenarios from seed 1 on, with one job for each processor. A twentieth of them is made twice.
    pub fn new(scenarios: Vec<Named>) -> Sweep {
        let jobs = std::thread::available_parallelism().map_or(1, NonZero::get);
        let settings = SweepSettings { jobs, check_determinism: (5, 100), ..SweepSettings::new(scenarios, 1000) };
        Sweep { settings, known: None, core_limits: Limits::current() }
    }

    /// The number of runs in all.
    pub fn seeds(mut self, runs: u64) -> Sweep {
        self.settings.seeds = runs;
        self
    }

    /// The first seed.
    pub fn seed_base(mut self, seed: u64) -> Sweep {
        self.settings.seed_base = seed;
        self
    }

    /// The number of parallel runs.
    pub fn jobs(mut self, jobs: usize) -> Sweep {
        self.settings.jobs = jobs.max(1);
        self
    }

    /// Makes only one of so many shares of the runs. The first share is 1.
    pub fn partition(mut self, share: u64, shares: u64) -> Sweep {
        self.settings.partition = (share, shares);
        self
    }

    /// Begins only runs that are likely to end within this time.
    pub fn time_limit(mut self, limit: Duration) -> Sweep {
        self.settings.time_limit = Some(limit);
        self
    }

    /// Begins no run after this many failures.
    pub fn max_fail(mut self, failures: u64) -> Sweep {
        self.settings.failures_max = Some(failures);
        self
    }

    /// Stops a run after this many events. It is then undecided.
    pub fn events_max(mut self, events: u64) -> Sweep {
        self.settings.flags.events_max = Some(events);
        self
    }

    /// Makes so many in a hundred runs twice, and compares them.
    pub fn check_determinism(mut self, percent: u64) -> Sweep {
        self.settings.check_determinism = (percent.min(100), 100);
        self
    }

    /// Records every run, and writes its folder below this one. Otherwise the sweep writes no file.
    pub fn keep_all(mut self, folder: impl Into<PathBuf>) -> Sweep {
        self.settings.keep_all_below = Some(folder.into());
        self
    }

    /// Injects this bug, in addition to those of the scenarios and of earlier calls.
    pub fn plant(mut self, plant: Plant) -> Sweep {
        self.settings.flags.plant.push(plant.name().to_owned());
        self
    }

    /// Lets another core play the nodes: `etcd`, `kafka:4.3.1`, `kafka:4.3.1 patch:FOLDER`, or the command that starts your own.
    pub fn core(mut self, core: &str) -> Sweep {
        self.settings.flags.core = Some(built_in::with_version(core));
        self
    }

    /// Upgrades the nodes of another core to this one when they restart.
    pub fn upgrade_to(mut self, core: &str) -> Sweep {
        self.settings.flags.upgrade_to = Some(built_in::with_version(core));
        self
    }

    /// The longest wait for an answer of a core. It holds for all cores that this process starts from [`Sweep::finish`] on.
    pub fn core_timeout(mut self, timeout: Duration) -> Sweep {
        self.core_limits.answer_timeout = timeout;
        self
    }

    /// The most resident bytes of a core's process. It holds like [`Sweep::core_timeout`].
    pub fn core_memory(mut self, bytes: u64) -> Sweep {
        self.core_limits.memory_bytes_max = bytes;
        self
    }

    /// The known findings of the core: a file, or `none`. Without it, the core has the list that comes with kraftbed.
    pub fn known(self, file: impl Into<PathBuf>) -> Sweep {
        Sweep { known: Some(file.into()), ..self }
    }

    /// Gives a key of every scenario a value, as in `settings.fetch_timeout=1s`.
    pub fn set(mut self, key_and_value: &str) -> Sweep {
        self.settings.flags.set.push(key_and_value.to_owned());
        self
    }

    /// The model of a power loss: `posix` or `ordered`.
    pub fn power_loss(mut self, model: &str) -> Sweep {
        self.settings.flags.power_loss = Some(model.to_owned());
        self
    }

    /// Leaves out this kind of fault, and the scenarios that need it.
    pub fn without(mut self, fault: &str) -> Sweep {
        self.settings.flags.without.push(fault.to_owned());
        self
    }

    /// Does not check this property, or this kind of violation.
    pub fn waive(mut self, name: &str) -> Sweep {
        self.settings.flags.waive.push(name.to_owned());
        self
    }

    /// Fails a run at a warning.
    pub fn strict(mut self) -> Sweep {
        self.settings.flags.strict = true;
        self
    }

    /// Makes the runs. It starts every core that a scenario names, without a question.
    pub fn finish(self) -> Result<SweepResult, SweepError> {
        self.finish_watched(&AtomicBool::new(false), &|_| {})
    }

    /// Makes the runs until `interrupted` is set, and calls `on_progress` after each one.
    pub fn finish_watched(
        self,
        interrupted: &AtomicBool,
        on_progress: &(dyn Fn(&Progress) + Sync),
    ) -> Result<SweepResult, SweepError> {
        let (settings, mut remarks) = self.prepare().map_err(SweepError)?;
        let missed = Mutex::new(WarningsKey::default());
        let on_update = |update: Update<'_>| match update {
            Update::Progress(progress) => on_progress(&progress),
            Update::Missed(named, seed, steps) => {
                let of_run = missed_steps::of_run(named, seed, steps, &settings.flags);
                missed.lock().unwrap_or_else(PoisonError::into_inner).join(of_run);
            }
            _ => {}
        };
        let (swept, ..) = run_sweep(&settings, interrupted, &on_update);
        if let Some(error) = &swept.unwritten {
            return Err(SweepError(error.to_string()));
        }
        let mut judged = judge(&swept, &settings, missed.into_inner().unwrap_or_else(PoisonError::into_inner));
        if interrupted.load(std::sync::atomic::Ordering::Relaxed) {
            judged.end_with(Exit::Interrupted);
        }
        remarks.extend(judged.reasons());
        let SweptRuns { runs, passed, failed, undecided, digest, failures, .. } = swept;
        Ok(SweepResult { exit: judged.exit, remarks, runs, passed, failed, undecided, digest, failures })
    }

    /// Checks the options, starts the cores, and gives the options to the scenarios. The lines say what is left out.
    fn prepare(self) -> Result<(SweepSettings, Vec<String>), String> {
        let Sweep { mut settings, known, core_limits } = self;
        check(&settings)?;
        core_limits.set();
        let (flags, scenarios) = (settings.flags.clone().normalized(), &mut settings.scenarios);
        flags.set_keys(scenarios).map_err(|error| error.to_string())?;
        if let Some(core) = &flags.upgrade_to {
            scenarios.iter_mut().for_each(|named| named.scenario.set_upgrade(core));
        }
        let remarks = std::cell::RefCell::new(Vec::new());
        let tell = |line: &str| remarks.borrow_mut().push(line.to_owned());
        let left_out = fit_to_cores(scenarios, flags.core.as_deref(), &tell).map_err(|error| error.to_string())?;
        left_out.lines().for_each(|line| tell(line));
        flags.apply(scenarios, &tell);
        let cores = Vec::from_iter(scenarios.iter().flat_map(|named| named.scenario.cores()));
        settings.known = FindingList::choose(known.as_deref(), cores.iter().copied())?;
        settings.known.note_unfit_cures(cores).iter().for_each(|line| tell(line));
        (settings.plants, settings.events_max) = (flags.plants(), flags.events_max);
        settings.flags = flags.with_known(&settings.known);
        Ok((settings, remarks.into_inner()))
    }
}

/// Refuses the values that the command refuses.
fn check(settings: &SweepSettings) -> Result<(), String> {
    let (share, shares) = settings.partition;
    if !(1..=shares).contains(&share) {
        return Err(format!("partition: found share {share} of {shares}, expected a share from 1 to their number"));
    }
    let RunFlags { set, power_loss, without, waive, .. } = &settings.flags;
    let check_all = |method: &str, texts: &[String], check: fn(&str) -> Result<String, String>| {
        texts.iter().try_for_each(|text| check(text).map(drop).map_err(|why| format!("{method}({text:?}): {why}")))
    };
    check_all("set", set, flag_values::key_and_value)?;
    check_all("power_loss", power_loss.as_slice(), flag_values::power_loss)?;
    check_all("without", without, flag_values::fault)?;
    check_all("waive", waive, flag_values::property)
}

/// The verdict by the rules of the command.
fn judge(swept: &SweptRuns, settings: &SweepSettings, missed: WarningsKey) -> JudgedSweep {
    let mut index = index::of(swept, &[], settings, &|_, _| String::new());
    let measurement = |named: &Named| Some((named.path.clone(), named.scenario.kept.clone()?.into()));
    index.kept = KeptKey { kept: settings.scenarios.iter().filter_map(measurement).into_map() };
    (index.warnings, index.flags.options) = (missed, Some(settings.flags.clone()));
    let mut judged = JudgedSweep::new(index, None);
    if swept.panicked.is_some() {
        judged.end_with(Exit::Panicked);
    }
    judged
}

impl fmt::Display for SweepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for SweepError {}
