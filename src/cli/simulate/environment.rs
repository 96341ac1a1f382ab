//! Defaults from the environment, where no flag says otherwise; under madsim's names too, if madsim means the same.
#![expect(clippy::disallowed_methods, reason = "the environment is read here and nowhere else")]

/// A variable: our name for it, and madsim's if there is one.
#[derive(Clone, Copy, Debug)]
pub struct Variable(&'static [&'static str]);

/// `--seed` of a run, `--seed-base` of a sweep.
pub const SEED: Variable = Variable(&["KRAFTBED_SEED", "MADSIM_TEST_SEED"]);
/// `--seeds`.
pub const SEEDS: Variable = Variable(&["KRAFTBED_SEEDS", "MADSIM_TEST_NUM"]);
/// `--jobs`.
pub const JOBS: Variable = Variable(&["KRAFTBED_JOBS", "MADSIM_TEST_JOBS"]);
/// `--time-limit`. madsim's limit is one of virtual time, for each run.
pub const TIME_LIMIT: Variable = Variable(&["KRAFTBED_TIME_LIMIT"]);
/// `--check-determinism`. madsim's variable has no ratio: any value switches its check on.
pub const CHECK_DETERMINISM: Variable = Variable(&["KRAFTBED_CHECK_DETERMINISM"]);
/// `--run-commands`.
pub(crate) const RUN_COMMANDS: Variable = Variable(&["KRAFTBED_RUN_COMMANDS"]);

/// The value of a variable that another program sets. An empty one counts as not set.
pub fn value_of(name: &str) -> Option<String> {
    std::env::var_os(name).filter(|value| !value.is_empty()).map(|value| value.to_string_lossy().into_owned())
}

impl Variable {
    /// The value of the flag, or else of the variable; `None` if neither is set. An empty variable counts as not set.
    pub fn or_flag<T>(self, flag: Option<T>, parse: fn(&str) -> Result<T, String>) -> Result<Option<T>, String> {
        if flag.is_some() {
            return Ok(flag);
        }
        let set = self.0.iter().find_map(|name| Some((name, value_of(name)?)));
        let Some((name, value)) = set else { return Ok(None) };
        parse(&value).map(Some).map_err(|why| format!("{name}: {why}"))
    }
}
