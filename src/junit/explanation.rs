//! The operations behind a failure, as the adapter's `Observer` reports them, and their lines in a story.

use serde::{Deserialize, Serialize};

use crate::junit::run::Delay;
use crate::text::plain::{self, counted};

/// The findings from the recorded repetitions of a failing run.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Explanation {
    /// The moment of a delay without which the test passes.
    pub compared: Option<u64>,
    race: Option<Race>,
    /// Whether two runs differ only in the order of the race's operations, and only one of these runs fails.
    order_decides: bool,
    /// The last reads of the failing thread, the latest first.
    reads: Vec<Read>,
    /// Other threads at the moment of the failure.
    threads: Vec<Thread>,
    /// Of the failing run, and of the passing one. The explanation holds only if the unobserved runs have them, too.
    #[serde(skip_serializing)]
    pub digests: Vec<String>,
}

/// How much speaks for a race. The weakest comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    NoPair,
    Candidates,
    /// The order decides, but the later operation does not precede the failure.
    DecidingOrder,
    Confirmed,
}

/// Two operations on one object that have the opposite order in the passing run. Each run may lack its later one.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Race {
    object: String,
    /// Whether the failing thread makes neither operation.
    #[serde(default)]
    is_between_workers: bool,
    /// The last write before both, in the failing run.
    earlier: Option<Operation>,
    first: Operation,
    second: Option<Operation>,
    first_passing: Option<Operation>,
    second_passing: Operation,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Read {
    object: String,
    read: Operation,
    /// How often the thread has read this value since the last write.
    count: u64,
    since_ms: u64,
    /// The last writes before the read, the earliest first.
    writes: Vec<Operation>,
    next_write: Option<Operation>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Operation {
    thread: String,
    at_ms: u64,
    action: String,
    /// The innermost frames, and then the nearest frames of the project.
    stack: Vec<String>,
    /// The thread's last call that has used shared memory, with its place. Only the operations of a race have it.
    call_before: Option<String>,
    /// A line that the same code has logged at the same time.
    log: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Thread {
    thread: String,
    action: String,
    stack: Vec<String>,
}

impl Explanation {
    /// For the race that it names.
    pub fn evidence(&self) -> Evidence {
        match &self.race {
            None => Evidence::NoPair,
            Some(_) if !self.order_decides => Evidence::Candidates,
            Some(race) if race.second.is_none() => Evidence::DecidingOrder,
            Some(_) => Evidence::Confirmed,
        }
    }

    /// Whether the order of two other threads than the failing one decides the test.
    pub fn confirms_race_of_workers(&self) -> bool {
        self.evidence() == Evidence::Confirmed && self.race.as_ref().is_some_and(|race| race.is_between_workers)
    }

    /// The race and the first read are always told. The rest is told as far as the room of so many lines allows.
    pub fn lines(&self, delays: &[Delay], room: usize) -> Vec<String> {
        let compared = delays.iter().find(|delay| Some(delay.moment) == self.compared);
        let without = compared.map(|it| format!("without the delay of \"{}\" at {} ms", it.thread, it.at_ms));
        let mut lines = match (&self.race, without) {
            (Some(race), Some(without)) => race.lines(&without, self.evidence()),
            (None, Some(without)) => vec![format!("{without}, the test passes, {NO_PAIR}")],
            _ if delays.is_empty() => Vec::new(),
            (_, None) => vec![NO_PASSING_RUN.to_owned()],
        };
        let writes_max = if self.race.is_some() { 1 } else { usize::MAX };
        let mut parts = Vec::from_iter(self.reads.iter().map(|read| read.lines(writes_max)));
        if !self.threads.is_empty() {
            let threads = self
                .threads
                .iter()
                .map(|it| format!("  \"{}\" {}{}", it.thread, it.action, frames(", in ", &it.stack)));
            parts.push(["other threads at the failure:".to_owned()].into_iter().chain(threads).collect());
        }
        // The threads get their room before the further reads.
        let reserved = parts.last().filter(|_| !self.threads.is_empty()).map_or(0, Vec::len);
        for (index, part) in parts.into_iter().enumerate() {
            let needed = lines.len() + part.len() + if index < self.reads.len() { reserved } else { 0 };
            if needed <= room || index == 0 && self.race.is_none() {
                lines.extend(part);
            }
        }
        lines.into_iter().map(plain::line).collect()
    }
}

impl Race {
    fn lines(&self, without: &str, evidence: Evidence) -> Vec<String> {
        let claim =
            if evidence == Evidence::Confirmed { "two threads race" } else { "A and B are candidates for a race" };
        let mut lines = vec![format!("{claim} on {}. In this run:", self.object)];
        lines.extend(self.earlier.iter().flat_map(|it| it.lines("before both, ")));
        lines.extend(self.first.lines("A: "));
        let passing = &self.second_passing;
        lines.extend(match &self.second {
            Some(second) => second.lines("B: "),
            None => [format!("  B: \"{}\" does not get to the following place in time", passing.thread)]
                .into_iter()
                .chain(passing.place())
                .collect(),
        });
        lines.push(format!("{without}, the test passes, and B is first:"));
        lines.push(format!("  B: {}", passing.sentence()));
        lines.push(match &self.first_passing {
            Some(first) => format!("  A: {}", first.sentence()),
            None => format!("  A: \"{}\" makes this operation later, or never", self.first.thread),
        });
        let verdict = match evidence {
            Evidence::Confirmed => {
                "confirmed: of two runs that differ only in the order of A and B, the run with B first passes"
            }
            Evidence::DecidingOrder => "B does not precede the failure, but a run passes if only B is moved before A",
            Evidence::Candidates | Evidence::NoPair => {
                "not confirmed: no run has shown that the order of A and B alone decides"
            }
        };
        lines.push(verdict.to_owned());
        lines
    }
}

impl Read {
    fn lines(&self, writes_max: usize) -> Vec<String> {
        let unwritten = if self.writes.is_empty() { ", with no write seen before it" } else { "" };
        let mut lines = vec![format!("the failing code's last read of {}{unwritten}:", self.object)];
        let writes = &self.writes[self.writes.len().saturating_sub(writes_max)..];
        lines.extend(writes.iter().flat_map(|write| write.lines("")));
        let mut read = self.read.lines("last read: ");
        if self.count > 1 {
            read[0] += &format!(" ({} since {} ms)", counted(self.count, "time"), self.since_ms);
        }
        lines.extend(read);
        lines.extend(self.next_write.iter().flat_map(|write| write.lines("next write: ")));
        lines
    }
}

impl Operation {
    fn lines(&self, label: &str) -> Vec<String> {
        let log = self.log.iter().map(|line| format!("      and logs {line}"));
        [format!("  {label}{}", self.sentence())].into_iter().chain(self.place()).chain(log).collect()
    }

    fn sentence(&self) -> String {
        format!("at {} ms, \"{}\" {}", self.at_ms, self.thread, self.action)
    }

    fn place(&self) -> impl Iterator<Item = String> {
        let before = self.call_before.iter().map(|call| format!("      after a call of {call}"));
        (!self.stack.is_empty()).then(|| frames("      in ", &self.stack)).into_iter().chain(before)
    }
}

/// Empty without frames.
fn frames(before: &str, stack: &[String]) -> String {
    match stack {
        [] => String::new(),
        [only] => format!("{before}{only}"),
        [first, callers @ ..] => format!("{before}{first}, called by {}", callers.join(", ")),
    }
}

const NO_PAIR: &str = "but no two operations were found whose order decides";

const NO_PASSING_RUN: &str = "no race is named, because no passing run with one delay less was found";
