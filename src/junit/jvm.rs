//! A JVM that lists tests and runs them, one at a time. It starts at the first request, and again after it has ended.

use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::foreign::Process;
use crate::foreign::limits::{self, Limits};
use crate::junit::explanation::Explanation;
use crate::junit::run::{CALM, Delay, Run, Size, Test};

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
}

impl Request<'_> {
    /// The run without delays.
    pub fn calm(test: &Test) -> Request<'_> {
        Request { test, seed: CALM, calm: Size::default(), delays: None, log_level: None, followed: None }
    }

    fn message(self, kind: &str) -> Value {
        let Request { test, seed, calm, delays, log_level, followed } = self;
        let invocation = test.invocation.map_or(String::new(), |it| format!("/[test-template-invocation:#{it}]"));
        let listed =
            delays.into_iter().flatten().map(|it| json!({"moment": it.moment, "kind": it.kind, "amount": it.amount}));
        json!({
            "type": kind,
            "ids": Vec::from_iter(test.ids.iter().map(|id| format!("{id}{invocation}"))),
            "seed": seed,
            "calm": (seed != CALM && delays.is_none()).then_some(calm),
            "delays": Vec::from_iter(listed),
            "limit_ms": VIRTUAL_MS_MAX + 4 * calm.ms * u64::from(seed != CALM),
            "is_recorded": log_level.is_some(),
            "log_level": log_level,
            "followed": followed,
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

    /// If a JVM that has made other runs gives no answer, a new JVM tries again: those runs may have filled the memory.
    pub fn run(&mut self, request: Request<'_>) -> Run {
        let message = request.message("run");
        let was_warm = self.process.is_some();
        let answer = self
            .ask(&message)
            .or_else(|why| if was_warm && !limits::is_overdue() { self.ask(&message) } else { Err(why) });
        answer.unwrap_or_else(|message| Run { message, ..Run::default() })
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
        let started = self
            .process
            .take()
            .map_or_else(|| Process::start(&(self.command.clone() + self.compiler), self.patience), Ok);
        let mut process = started.map_err(|error| error.to_string())?;
        let line = process.exchange(format!("[{message}]").as_bytes()).map_err(|error| error.to_string())?;
        self.process = Some(process);
        let [answer] =
            serde_json::from_slice(&line).map_err(|error| format!("the JVM's answer cannot be read: {error}"))?;
        Ok(answer)
    }
}

/// A test that has not ended after 30 minutes of virtual time is blocked.
const VIRTUAL_MS_MAX: u64 = 30 * 60 * 1000;
