//! A test, and one run of it, in the form in which the adapter in `src/kits/junit` reports them.

use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::check::without_values;
use crate::junit::deaths::ReportedDeath;
use crate::junit::explanation::Explanation;
use crate::junit::symptom::Symptom;
use crate::junit::trials::Diagnosis;
use crate::trace::threads::ThreadDump;

/// A test method, or one invocation of a parameterized method.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Test {
    /// Empty for the current folder.
    #[serde(default)]
    pub module: String,
    pub class: String,
    pub method: String,
    /// From 1.
    pub invocation: Option<u32>,
    /// The further numbers of a test in a parameterized class.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inner_invocations: Vec<u32>,
    /// JUnit's ids of the methods with this name.
    pub ids: Vec<String>,
    pub is_parameterized: bool,
    /// The ids of the earlier tests, or of the whole class, that each run also executes, without delays.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub predecessors: Vec<String>,
    /// Whether the set-up gets delays too, because the adapter does not see where the engine calls the test's method.
    #[serde(default)]
    pub delays_set_up: bool,
    #[serde(skip)]
    pub earlier: Earlier,
}

/// The tests that the engine runs before a test of the same class.
#[derive(Clone, Debug, Default)]
pub(crate) struct Earlier {
    /// Of the whole class, with `None` for a test that the build leaves out.
    pub ids: Arc<[Option<String>]>,
    pub range: Range<usize>,
    pub is_declared: bool,
}

impl Test {
    /// `app:com.example.QueueTest#drains[2]`, which is also a pattern.
    pub fn name(&self) -> String {
        let numbers: String = self.numbers().iter().map(|number| format!("[{number}]")).collect();
        in_module(&self.module, &format!("{}#{}{numbers}", self.class, self.method))
    }
}

/// The name behind its module, if the module has a name.
pub(crate) fn in_module(module: &str, name: &str) -> String {
    if module.is_empty() { name.to_owned() } else { format!("{module}:{name}") }
}

/// The result of a test with one seed. Only a recorded run has its delays and its log.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Run {
    pub outcome: Outcome,
    pub digest: String,
    /// `None` if JUnit has not reached the test.
    pub display_name: Option<String>,
    pub message: String,
    /// The class of the exception and the line of the test.
    pub place: String,
    /// `None` unless the run has failed or timed out, and in the files of commit 7589956e and earlier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub symptom: Option<Symptom>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub diagnosis: Option<Diagnosis>,
    /// The values that a failed assertion of equality has compared.
    #[serde(skip_serializing)]
    pub compared: Option<String>,
    /// The time that a failed run has lost, as lists of delays that interrupt no work.
    #[serde(skip_serializing)]
    pub slowdowns: Vec<Vec<Delay>>,
    /// Whether another thread's wait has timed out, too. Only a run that dumps its threads at a timeout knows it.
    #[serde(skip_serializing)]
    pub has_worker_timed_out: bool,
    pub failed_at_ms: Option<u64>,
    pub virtual_ms: u64,
    pub size: Size,
    #[serde(skip_serializing)]
    pub reach: Reach,
    /// The exceptions that have ended other threads, which JUnit ignores.
    pub uncaught: Vec<String>,
    #[serde(skip_serializing)]
    pub deaths: Vec<ReportedDeath>,
    /// The jars that have run in this JVM, and whose threads do not switch at plain fields.
    #[serde(skip_serializing)]
    pub undelayed_jars: Vec<String>,
    pub limits: Vec<MetLimit>,
    pub delays: Vec<Delay>,
    /// The threads of the run at its timeout, at its deadlock, or when it stays blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub threads: Option<ThreadDump>,
    #[serde(skip_serializing)]
    pub log: Vec<String>,
    /// The moments of one thread after the moment that the request follows.
    #[serde(skip_serializing)]
    pub sequel: Vec<u64>,
    /// Further runs in another JVM give it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub explanation: Option<Explanation>,
}

/// The end of a run, as far as a sweep compares it with the ends of other runs.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Ending {
    /// How the run has ended.
    pub outcome: Outcome,
    /// The class of the exception, and the line of the test.
    #[serde(default)]
    pub place: String,
    /// Equal for the same trouble. Runs without trouble lack the signature.
    ///
    /// So do the results of commit 7589956e and earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signature: Option<String>,
    /// The sort of the failure or timeout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<Category>,
}

/// The sort of a failure or a timeout. The gravest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Category {
    WrongResult,
    Hang,
    TightTimeBound,
}

impl Run {
    /// The parts that a sweep compares.
    pub fn ending(&self) -> Ending {
        let signature = match self.outcome {
            Outcome::Absent | Outcome::Skipped | Outcome::Passed => None,
            Outcome::TimedOut | Outcome::Failed | Outcome::Blocked => self.symptom.as_ref().map(Symptom::signature),
            Outcome::NotSimulated | Outcome::NoResult => {
                Some(without_values(self.message.lines().next().unwrap_or_default()))
            }
        };
        Ending { outcome: self.outcome, place: self.place.clone(), signature, category: self.category() }
    }

    /// Slow threads can also lead to a race between two workers, which no patience of the test would fix.
    pub fn explain(&mut self, explanation: Explanation) {
        if explanation.confirms_race_of_workers() {
            self.diagnosis.take_if(|diagnosis| *diagnosis == Diagnosis::TightTimeBound);
        }
        self.explanation = Some(explanation);
    }

    fn category(&self) -> Option<Category> {
        let symptom = self.symptom.as_ref()?;
        match self.outcome {
            Outcome::TimedOut => Some(Category::TightTimeBound),
            Outcome::Failed if self.diagnosis == Some(Diagnosis::TightTimeBound) => Some(Category::TightTimeBound),
            Outcome::Failed if symptom.is_hang() => Some(Category::Hang),
            Outcome::Failed => Some(Category::WrongResult),
            Outcome::Blocked => Some(Category::Hang),
            _ => None,
        }
    }
}

impl Ending {
    /// Whether both runs have the same trouble. Older results tell troubles apart only by their places.
    pub fn is_like(&self, other: &Ending) -> bool {
        let has_same_cause = match (&self.signature, &other.signature) {
            (Some(own), Some(others)) => own == others && self.category == other.category,
            _ => self.place == other.place,
        };
        self.outcome == other.outcome && has_same_cause
    }

    /// The trouble in a few words.
    pub fn headline(&self) -> String {
        match self.outcome {
            Outcome::Blocked => "it stays blocked".to_owned(),
            Outcome::TimedOut => format!("{}, under delays that explain the timeout", self.place),
            _ if self.place.is_empty() => self.signature.clone().unwrap_or_default(),
            _ => self.place.clone(),
        }
    }
}

/// A difference between the simulator and a real JVM that a run has met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MetLimit {
    /// The name of the limit.
    pub name: String,
    /// The first line of the project that has met the limit.
    pub place: String,
}

/// How far the engine has come in a run.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub(crate) struct Reach {
    /// How many of the test's numbers have named an invocation.
    pub depth: usize,
    /// Whether the engine has returned.
    pub has_ended: bool,
    /// Whether the test has begun, and the adapter has not seen the call of its method.
    pub misses_method: bool,
}

/// How a run has ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Outcome {
    /// The engine has reported no result of the test. Only the adapter and stored results have this outcome.
    Absent,
    Skipped,
    Passed,
    /// The test has failed by a timeout that the delays explain.
    TimedOut,
    Failed,
    /// The test has not ended.
    Blocked,
    /// The test has made a call that is not simulated.
    NotSimulated,
    /// The JVM has ended or was too slow, or the class cannot be loaded.
    #[default]
    NoResult,
}

impl Outcome {
    /// Whether it shows a bug of the test or of the code under test.
    pub fn is_failure(self) -> bool {
        matches!(self, Outcome::Failed | Outcome::Blocked)
    }

    /// Whether it is a failure, or leaves the test undecided.
    pub fn is_trouble(self) -> bool {
        !matches!(self, Outcome::Absent | Outcome::Skipped | Outcome::Passed)
    }
}

/// The work of the test's own method. A seed scales its delays by the size of the calm run.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Size {
    pub points: u64,
    pub weight: u64,
    pub ms: u64,
}

/// One departure from the calm schedule. A replay needs only the first three fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Delay {
    /// A hash of the thread, the place in the code, and the number of the visit there.
    pub moment: u64,
    pub kind: DelayKind,
    /// Milliseconds, or how far a priority is lowered.
    pub amount: u32,
    #[serde(default)]
    pub at_ms: u64,
    #[serde(default)]
    pub thread: String,
    /// The innermost frame comes first.
    #[serde(default)]
    pub stack: Vec<String>,
    #[serde(default)]
    pub meanwhile: Vec<Activity>,
}

/// The kinds of `Delay.java`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DelayKind {
    Switch,
    Priority,
    Pause,
    Freeze,
    Packet,
    Sync,
}

impl Delay {
    /// The virtual time that it takes.
    pub fn millis(&self) -> u32 {
        if matches!(self.kind, DelayKind::Switch | DelayKind::Priority) { 0 } else { self.amount }
    }
}

/// Some of the source lines that a thread has run during a delay.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Activity {
    pub thread: String,
    pub lines: Vec<String>,
}

/// The seed of the run without delays.
pub(crate) const CALM: u64 = 0;
