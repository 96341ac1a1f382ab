//! `sweep --partition`: a share of the runs, which engines that run many jobs at once can choose.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::WriteError;
use crate::campaign::store::stored::Stored;
use crate::cli::shared::stdout::{Unwritten, say, say_folded};
use crate::cli::simulate::environment::value_of;
use crate::cli::simulate::junit_report;
use crate::cli::simulate::show::results_root;
use crate::report::index::Index;
use crate::report::index::json::SHARES_MAX;

/// A share: `(m, n)` is the m-th of n, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    pub share: (u64, u64),
    /// Whether the engine chose it.
    pub is_chosen: bool,
}

impl Share {
    /// The default folder of its results. Jobs that an engine has started may share a disk.
    pub(crate) fn folder(self, usual: &str) -> PathBuf {
        self.folder_with_suffix(usual, "")
    }

    /// The same, with a suffix behind the name of the folder that holds all results of the sweep.
    pub(crate) fn folder_with_suffix(self, usual: &str, suffix: &str) -> PathBuf {
        let (m, n) = self.share;
        let name = if self.is_chosen { format!("shards{suffix}/{m}-of-{n}") } else { format!("{usual}{suffix}") };
        results_root().join(name)
    }

    /// Refuses places that have other files. If this job is killed, no earlier result or report may pass for its own.
    pub(crate) fn prepare_files(self, stored: Stored, folder: &Path, junit: Option<&Path>) -> Result<(), WriteError> {
        junit_report::reserve(junit, &stored.files(folder))?;
        stored.check(folder)?;
        // `merge` would take an earlier result for a share. A whole sweep is made even if its folder cannot be written.
        stored.set_aside(folder).or_else(|error| if self.share.1 > 1 { Err(error) } else { Ok(()) })
    }
}

/// Says the shares of a joined sweep that are not whole.
pub(crate) fn say_missing(joined: &Index) -> Result<(), Unwritten> {
    joined.missing_words().map_or(Ok(()), |missing| say_folded(format_args!("missing: {missing}")))?;
    joined.interrupted_shares().iter().try_for_each(|share| say(format_args!("interrupted: {share}")))
}

/// The variables in which an engine tells a job its number, and how many jobs there are.
struct Engine {
    name: &'static str,
    number: &'static str,
    /// `None` if the engine does not tell it.
    count: Option<&'static str>,
}

/// All engines; the first whose number is set counts.
const ENGINES: [Engine; 8] = [
    Engine { name: "any engine", number: "KRAFTBED_SHARD", count: Some("KRAFTBED_SHARDS") },
    Engine { name: "Slurm", number: "SLURM_ARRAY_TASK_ID", count: Some("SLURM_ARRAY_TASK_COUNT") },
    Engine { name: "Kubernetes", number: "JOB_COMPLETION_INDEX", count: None },
    Engine { name: "GitLab", number: "CI_NODE_INDEX", count: Some("CI_NODE_TOTAL") },
    Engine { name: "CircleCI", number: "CIRCLE_NODE_INDEX", count: Some("CIRCLE_NODE_TOTAL") },
    Engine { name: "Buildkite", number: "BUILDKITE_PARALLEL_JOB", count: Some("BUILDKITE_PARALLEL_JOB_COUNT") },
    Engine { name: "AWS Batch", number: "AWS_BATCH_JOB_ARRAY_INDEX", count: Some("AWS_BATCH_JOB_ARRAY_SIZE") },
    Engine { name: "Azure Pipelines", number: "SYSTEM_JOBPOSITIONINPHASE", count: Some("SYSTEM_TOTALJOBSINPHASE") },
];

/// Reads `slice:m/n`, `auto` or `auto/n`.
pub fn parse(text: &str) -> Result<Share, String> {
    parse_with(text, &value_of)
}

fn parse_with(text: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<Share, String> {
    let wrong = || {
        format!(
            "\"{text}\" is no partition: expected slice:m/n with 1 ≤ m ≤ n ≤ {SHARES_MAX}, auto, or auto/n for n jobs"
        )
    };
    let number = |text: &str| text.parse::<u64>().ok().filter(|number| (1..=SHARES_MAX).contains(number));
    if let Some(slice) = text.strip_prefix("slice:") {
        let (m, n) = slice.split_once('/').ok_or_else(wrong)?;
        let share = number(m).zip(number(n)).filter(|(m, n)| m <= n).ok_or_else(wrong)?;
        return Ok(Share { share, is_chosen: false });
    }
    let given = match text.strip_prefix("auto").ok_or_else(wrong)? {
        "" => None,
        count => Some(count.strip_prefix('/').and_then(number).ok_or_else(wrong)?),
    };
    choose(given, variable)
}

/// The share of this job. Numbers may begin anywhere: each job gets another share, and a job that is repeated alone
/// gets the same one again.
fn choose(given: Option<u64>, variable: &dyn Fn(&str) -> Option<String>) -> Result<Share, String> {
    let set = |engine: &&Engine| variable(engine.number).is_some();
    let Some(engine) = ENGINES.iter().find(set) else {
        let names: Vec<&str> = ENGINES.iter().map(|engine| engine.number).collect();
        return Err(format!("auto needs a variable with the number of this job: one of {}", names.join(", ")));
    };
    let read = |name: &str| match variable(name) {
        Some(value) => value.trim().parse::<u64>().map_err(|_| format!("{name} is {value:?}, expected a whole number")),
        None => Err(format!("{} does not say how many jobs there are: write auto/n for n jobs", engine.name)),
    };
    let count = given.map_or_else(|| read(engine.count.unwrap_or_default()), Ok)?;
    if !(1..=SHARES_MAX).contains(&count) {
        return Err(format!("{count} jobs, expected 1 to {SHARES_MAX}"));
    }
    let stride = if engine.name == "Slurm" { slurm_stride(count, &|name| read(name).ok())? } else { 1 };
    Ok(Share { share: (read(engine.number)? / stride % count + 1, count), is_chosen: true })
}

/// The distance between the numbers of a Slurm array that has a job for each of the `shares`. An array of another size repeats some
/// jobs of an earlier one, so its own distances mean nothing.
fn slurm_stride(shares: u64, number: &dyn Fn(&str) -> Option<u64>) -> Result<u64, String> {
    if number("SLURM_ARRAY_TASK_COUNT").is_some_and(|jobs| jobs != shares) {
        return Ok(1);
    }
    let stride = number("SLURM_ARRAY_TASK_STEP").unwrap_or(1).max(1);
    match number("SLURM_ARRAY_TASK_MIN").zip(number("SLURM_ARRAY_TASK_MAX")) {
        Some((least, most)) if most.saturating_sub(least) / stride != shares - 1 => Err(format!(
            "the {shares} numbers of the Slurm array, from {least} to {most}, have uneven gaps, so a job cannot tell its \
             place: use --array=0-{}; to repeat some of n jobs, write auto/n",
            shares - 1
        )),
        _ => Ok(stride),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn share(text: &str, variables: &[(&str, &str)]) -> Result<(u64, u64), String> {
        let value = |name: &str| variables.iter().find(|(known, _)| *known == name).map(|(_, value)| value.to_string());
        parse_with(text, &value).map(|share| share.share)
    }

    #[test]
    fn an_engine_chooses_a_different_share_for_each_job() {
        assert_eq!(share("slice:2/4", &[]), Ok((2, 4)));
        assert_eq!(share("auto/8", &[("JOB_COMPLETION_INDEX", "7")]), Ok((8, 8)));
        let gitlab = |index| share("auto", &[("CI_NODE_INDEX", index), ("CI_NODE_TOTAL", "3")]);
        assert_eq!([gitlab("1"), gitlab("2"), gitlab("3")], [Ok((2, 3)), Ok((3, 3)), Ok((1, 3))]);
    }

    #[test]
    fn what_an_engine_does_not_say_is_asked_for() {
        let told = |text, variables: &[(&str, &str)]| share(text, variables).expect_err("it is refused");
        assert!(told("auto", &[]).contains("SLURM_ARRAY_TASK_ID"));
        assert!(
            told("auto", &[("JOB_COMPLETION_INDEX", "7")]).contains("Kubernetes does not say how many jobs there are")
        );
        let gaps = [("SLURM_ARRAY_TASK_ID", "9"), ("SLURM_ARRAY_TASK_COUNT", "2")];
        let gaps = [&gaps[..], &[("SLURM_ARRAY_TASK_MIN", "1"), ("SLURM_ARRAY_TASK_MAX", "9")]].concat();
        assert!(told("auto", &gaps).contains("gaps"));
        assert_eq!(share("auto/10", &gaps), Ok((10, 10)));
        for text in ["", "slice:0/4", "slice:5/4", "auto/0", "auto4", "half"] {
            assert!(told(text, &[]).contains("is no partition"), "{text}");
        }
    }
}
