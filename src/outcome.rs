//! The result of a run: verdict, signature, exit code.

pub(crate) mod core_build;
pub(crate) mod coverage;
pub(crate) mod event;
pub(crate) mod missed;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::check::{Details, Violation, is_liveness};
use crate::scenario::Fault;
use crate::scenario::drawn::Expect;
use crate::trace::Event;

/// How a run was judged.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// Nothing forbidden was seen.
    Passed,
    /// A property did not hold (exit 1; liveness exits 5).
    Violated(Violation),
    /// The run reached its limit of events, the checker its limit for one key, or another core did not answer (exit 3).
    /// Or another core served no client and showed no fact, so that nothing was judged (exit 4).
    Undecided(String),
}

impl Verdict {
    /// The violation in a sentence, or the reason why the run is undecided.
    pub fn message(&self) -> Option<&str> {
        match self {
            Verdict::Passed => None,
            Verdict::Violated(violation) => Some(&violation.message),
            Verdict::Undecided(why) => Some(why),
        }
    }
}

/// Everything that is kept of a run.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Outcome {
    /// The scenario's name.
    pub scenario: String,
    pub seed: u64,
    /// The judgement.
    pub verdict: Verdict,
    /// The run's digest: of every event in order, so that equal digests mean equal runs.
    pub digest: u64,
    /// Simulated events.
    pub events: u64,
    /// Frames delivered.
    pub messages: u64,
    /// Client operations that ended.
    pub operations: u64,
    /// Virtual time, settle included.
    pub virtual_time: Duration,
    /// The number of injected faults, by kind.
    #[doc(hidden)]
    pub doses: BTreeMap<Fault, u64>,
    /// How often each mark was reached, such as `property:NAME`, `note:NAME` or `left:ROLE`.
    #[doc(hidden)]
    pub exercised: BTreeMap<String, u64>,
    /// Changes of leadership after the first election.
    pub leader_changes: u64,
    /// The time from the end of the faults until the cluster was quiet.
    pub settled_in: Option<Duration>,
    /// Whether the run was stopped before its end. Then it is judged only up to there.
    pub is_stopped: bool,
    /// The recorded events, when the run was traced.
    #[doc(hidden)]
    pub trace: Vec<Event>,
}

impl Outcome {
    /// The violation as data.
    pub fn details(&self) -> Option<&Details> {
        match &self.verdict {
            Verdict::Violated(violation) => violation.details.as_ref(),
            Verdict::Passed | Verdict::Undecided(_) => None,
        }
    }

    /// The kinds of fault that took effect, with their numbers.
    pub(crate) fn faults(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.doses.iter().map(|(kind, count)| (kind.name(), *count))
    }

    /// The exit code of a command that made only this run.
    pub fn exit(&self) -> Exit {
        match &self.verdict {
            Verdict::Passed => Exit::Passed,
            Verdict::Violated(violation) if is_liveness(violation.property) => Exit::NoProgress,
            Verdict::Violated(_) => Exit::Violated,
            Verdict::Undecided(why) => Exit::of_undecided(why),
        }
    }

    /// Whether the violation is the one by which the scenario's planted bug must be caught; `None` if the scenario expects
    /// none, or nothing was violated.
    pub fn as_expected(&self, expect: &Expect) -> Option<bool> {
        match (&self.verdict, &expect.violates) {
            (Verdict::Violated(violation), Some(expected)) => Some(violation.property == expected),
            _ => None,
        }
    }

    /// The exit code of a command that made only this run, of a scenario with these expectations. A planted bug has escaped
    /// only if as many runs as the scenario allows have not caught it.
    pub(crate) fn exit_expecting(&self, expect: &Expect) -> Exit {
        match (self.as_expected(expect), &self.verdict) {
            (Some(true), _) => Exit::Passed,
            (None, Verdict::Passed) if expect.violates.is_some() => Exit::of_escape(1, expect.seeds_to_catch()),
            _ => self.exit(),
        }
    }

    /// Equal for failures that probably have the same cause; `None` for a run that did not fail.
    pub fn signature(&self) -> Option<String> {
        match &self.verdict {
            Verdict::Violated(Violation { property, .. }) => {
                Some(self.details().map_or_else(|| (*property).to_owned(), |details| details.signature(property)))
            }
            Verdict::Passed | Verdict::Undecided(_) => None,
        }
    }

    /// Whether a violation has shown only at the end, because something did not happen in time, or because the whole history is judged.
    pub(crate) fn is_late(&self) -> bool {
        let is_late = |violation: &Violation| is_liveness(violation.property) || self.settled_in.is_some();
        matches!(&self.verdict, Verdict::Violated(violation) if is_late(violation))
    }
}

/// How a command ends: the one table of exit codes. (The codes of `serve` and of Kafka's tools are Kafka's.)
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Exit {
    /// 0: nothing forbidden was seen.
    Passed,
    /// 1: safety violated.
    Violated,
    /// 2: usage, scenario or configuration error.
    Usage,
    /// 3: a budget ran out, and no violation was found until then.
    Undecided,
    /// 4: nothing was selected to run, or nothing was judged.
    NothingSelected,
    /// 5: no progress after faults were over.
    NoProgress,
    /// 6: two runs of one seed have different digests: two runs of a sweep, or this run and that of `run --expect-digest`.
    Nondeterminism,
    /// 7: a threshold or coverage was missed.
    Missed,
    /// 101: the testbed itself panicked.
    Panicked,
    /// 130: interrupted (SIGINT); the findings so far are kept, and marked partial.
    Interrupted,
    /// 143: terminated (SIGTERM); the same.
    Terminated,
}

impl Exit {
    /// All of them, ascending by code.
    pub const ALL: [Exit; 11] = [
        Exit::Passed,
        Exit::Violated,
        Exit::Usage,
        Exit::Undecided,
        Exit::NothingSelected,
        Exit::NoProgress,
        Exit::Nondeterminism,
        Exit::Missed,
        Exit::Panicked,
        Exit::Interrupted,
        Exit::Terminated,
    ];

    /// The process exit code.
    pub fn code(self) -> u8 {
        match self {
            Exit::Passed => 0,
            Exit::Violated => 1,
            Exit::Usage => 2,
            Exit::Undecided => 3,
            Exit::NothingSelected => 4,
            Exit::NoProgress => 5,
            Exit::Nondeterminism => 6,
            Exit::Missed => 7,
            Exit::Panicked => 101,
            Exit::Interrupted => 130,
            Exit::Terminated => 143,
        }
    }

    /// The word in JSON and in the last line of a command.
    pub fn word(self) -> &'static str {
        match self {
            Exit::Passed => "passed",
            Exit::Violated => "violated",
            Exit::Usage => "usage",
            Exit::Undecided => "undecided",
            Exit::NothingSelected => "nothing_selected",
            Exit::NoProgress => "no_progress",
            Exit::Nondeterminism => "nondeterminism",
            Exit::Missed => "missed",
            Exit::Panicked => "panicked",
            Exit::Interrupted => "interrupted",
            Exit::Terminated => "terminated",
        }
    }

    /// The exit code if no run has caught a planted bug that must be caught within so many runs.
    pub(crate) fn of_escape(runs: u64, within: u64) -> Exit {
        if runs < within { Exit::Undecided } else { Exit::Missed }
    }

    /// The exit code of a run that is undecided for this reason.
    pub(crate) fn of_undecided(why: &str) -> Exit {
        if why == NOTHING_JUDGED { Exit::NothingSelected } else { Exit::Undecided }
    }

    /// The exit code of a command that this signal has stopped.
    pub(crate) fn of_signal(signal: i32) -> Exit {
        const SIGTERM: i32 = 15;
        if signal == SIGTERM { Exit::Terminated } else { Exit::Interrupted }
    }
}

impl From<Exit> for std::process::ExitCode {
    fn from(exit: Exit) -> std::process::ExitCode {
        std::process::ExitCode::from(exit.code())
    }
}

/// Why a run is undecided in which a core gave the judge nothing to look at. Stored results are read by these words.
pub(crate) const NOTHING_JUDGED: &str = "nothing was judged: a core served no client and showed no fact";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_codes_and_words_are_distinct_and_ascend() {
        assert!(Exit::ALL.windows(2).all(|pair| pair[0].code() < pair[1].code()));
        let words: std::collections::BTreeSet<_> = Exit::ALL.iter().map(|exit| exit.word()).collect();
        assert_eq!(words.len(), Exit::ALL.len());
        for exit in Exit::ALL {
            assert_eq!(serde_json::to_value(exit).expect("a word"), exit.word());
        }
        assert_eq!(Exit::of_signal(2).code(), 130);
        assert_eq!(Exit::of_signal(15).code(), 143);
    }
}
