//! A JVM that lists tests and runs them, one at a time. It starts at the first request, and again after it has ended.

use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::adapters::processes::limits::{self, Limits};
use crate::adapters::{Process, Stop};
use crate::junit::explanation::Explanation;
use crate::junit::run::{CALM, Delay, Outcome, Run, Size, Test};
use crate::junit::trials::Trial;

/// One process of a program of tests.
pub(crate) struct Jvm {
    pub command: String,
    /// The real time that an answer may take.
    pub patience: Duration,
    compiler: &'static str,
    process: Option<Process>,
}

/// The request for one run.
#[derive(Clone, Copy)]
pub(crate) struct Request<'a> {
    pub test: &'a Test,
    pub seed: u64,
    pub calm: Size,
    /// `None` for the delays that the seed draws.
    pub delays: Option<&'a [Delay]>,
    /// With a level, the run records its delays and its log.
    pub log_level: Option<&'a str>,
    /// The moment whose sequel a run lists, or whose delay an explanation leaves out.
    pub followed: Option<u64>,
    pub trial: Option<Trial>,
}

impl Request<'_> {
    /// The run without delays.
    pub fn calm(test: &Test) -> Request<'_> {
        Request { test, seed: CALM, calm: Size::default(), delays: None, log_level: None, followed: None, trial: None }
    }

    fn message(self, kind: &str) -> Value {
        let Request { test, seed, calm, delays, log_level, followed, trial } = self;
        let lift = if let Some(Trial::WithoutLimits(lift)) = trial { Some(lift) } else { None };
        let listed =
            delays.into_iter().flatten().map(|it| json!({"moment": it.moment, "kind": it.kind, "amount": it.amount}));
        json!({
            "type": kind,
            "class": test.class,
            "ids": test.numbered_ids(),
            "predecessors": test.predecessors,
            "delays_set_up": test.delays_set_up,
            "seed": seed,
            "calm": (seed != CALM && delays.is_none()).then_some(calm),
            "delays": Vec::from_iter(listed),
            "limit_ms": VIRTUAL_MS_MAX + 4 * calm.ms * u64::from(seed != CALM),
            "is_recorded": log_level.is_some(),
            "log_level": log_level,
            "followed": followed,
            "dumps_timeouts": log_level.is_some() || trial.is_some(),
            "loses_no_time": trial == Some(Trial::WithoutLostTime),
            "lift": lift,
        })
    }
}

impl Jvm {
    /// Starts nothing yet.
    pub fn new(command: &str) -> Jvm {
        Jvm { command: command.to_owned(), patience: Limits::current().answer_timeout, compiler: "", process: None }
    }

    /// Another JVM with the same options.
    pub fn sibling(&self) -> Jvm {
        Jvm { compiler: self.compiler, ..Jvm::new(&self.command) }
    }

    /// Another JVM, with the compiler that pays off in a long sweep.
    pub fn optimizing(&self) -> Jvm {
        Jvm { compiler: " -XX:TieredStopAtLevel=4", ..self.sibling() }
    }

    /// The first run of an invocation. Changes the test to the form that all its runs need.
    pub fn run_calmly(&mut self, test: &mut Test) -> Run {
        if test.earlier.is_declared {
            test.predecessors = test.earlier_ids();
        }
        let mut run = self.run(Request::calm(test));
        let others = match run.outcome {
            // In the build, a test can rely on earlier tests without declaring an order.
            Outcome::Failed | Outcome::Blocked if test.predecessors.is_empty() => test.earlier_ids(),
            // Some runners, such as JUnitParams, cannot select a single test.
            Outcome::NoResult if run.reach.has_ended && run.display_name.is_none() && !test.is_parameterized => {
                test.ids.iter().map(|id| Vec::from_iter(id.split('/').take(2)).join("/")).collect()
            }
            _ => Vec::new(),
        };
        if !others.is_empty() {
            let with_others = Test { predecessors: others, ..test.clone() };
            let again = self.run(Request::calm(&with_others));
            if again.outcome == Outcome::Passed || run.outcome == Outcome::NoResult {
                (*test, run) = (with_others, again);
            }
        }
        if run.reach.misses_method && (run.outcome == Outcome::Passed || run.outcome.is_failure()) {
            test.delays_set_up = true;
            run = self.run(Request::calm(test));
        }
        if run.outcome == Outcome::NoResult && !run.reach.has_ended && run.reach.depth == 0 && test.is_parameterized {
            run.message += "\nlater invocations of this test run only if a pattern has their numbers";
        }
        run
    }

    /// If a JVM that has made other runs gives no answer, a new JVM tries again: those runs may have filled the memory.
    pub fn run_once(&mut self, request: Request<'_>) -> Run {
        if request.test.ids.is_empty() {
            return Run { message: NO_INVOCATION.to_owned(), ..Run::default() };
        }
        let message = request.message("run");
        let was_warm = self.process.is_some();
        let answer = self
            .ask(&message)
            .or_else(|why| if was_warm && !limits::is_overdue() { self.ask(&message) } else { Err(why) });
        let mut run = answer.unwrap_or_else(|message| Run { message, ..Run::default() });
        if run.outcome == Outcome::Absent {
            run.outcome = Outcome::NoResult;
            if request.test.is_parameterized && request.test.numbers().get(run.reach.depth) > Some(&1) {
                NO_INVOCATION.clone_into(&mut run.message);
            }
        }
        run
    }

    /// Makes the run twice, and returns the first step of a thread that differs, in both runs.
    pub fn compare(&mut self, request: Request<'_>) -> Option<[String; 2]> {
        self.ask(&request.message("compare")).ok()
    }

    /// Makes the run with probes, and also the run without the followed delay. Ask such a JVM for nothing else.
    pub fn explain(&mut self, request: Request<'_>) -> Result<Explanation, String> {
        self.ask(&Request { log_level: None, ..request }.message("explain"))
    }

    pub(super) fn ask<Answer: DeserializeOwned>(&mut self, message: &Value) -> Result<Answer, String> {
        // The adapter answers on the socket of its standard input, because options and agents may print.
        let start = || Process::spawn(&format!("exec >&2; {}{}", self.command, self.compiler), self.patience);
        let started = self.process.take().map_or_else(start, Ok);
        let mut process = started.map_err(|error| format!("the JVM cannot be started: {error}"))?;
        let work = if message.get("ids").is_some() { "the test" } else { "the search for tests" };
        let line = process.exchange(format!("[{message}]").as_bytes()).map_err(|_| why_stopped(&mut process, work))?;
        self.process = Some(process);
        let [answer] =
            serde_json::from_slice(&line).map_err(|error| format!("the JVM's answer cannot be read: {error}"))?;
        Ok(answer)
    }
}

fn why_stopped(process: &mut Process, work: &str) -> String {
    match process.stop {
        Some(Stop::Late(within)) => {
            format!("{work} has computed for more than {within:?} of real time; a larger --core-timeout allows more")
        }
        Some(Stop::TooLarge) => format!("{work} needs more memory than --core-memory allows"),
        Some(Stop::Killed) => "the JVM was killed from outside, as the kernel does when memory runs out".to_owned(),
        Some(Stop::Ended(status)) => {
            let log = process.take_log();
            if log.contains("Terminating due to java.lang.OutOfMemoryError") {
                return format!(
                    "{work} has ended with an OutOfMemoryError; --jvm-option=-Xmx sets the size of the heap"
                );
            }
            let lines = Vec::from_iter(log.lines().filter(|it| !it.trim().is_empty() && !it.starts_with('\t')));
            let last = lines[lines.len().saturating_sub(LAST_LINES)..].join("\n");
            format!("the JVM has exited during {work} ({status})\n{last}").trim_end().to_owned()
        }
        None => format!("the JVM has given no readable result of {work}"),
    }
}

/// A JVM that refuses an option names it three lines before the end of its output.
const LAST_LINES: usize = 5;

const NO_INVOCATION: &str = "the test has no invocation of this number";

/// A test that has not ended after 30 minutes of virtual time is blocked.
const VIRTUAL_MS_MAX: u64 = 30 * 60 * 1000;
