//! The parts of a failure that other seeds, and later versions of the code, share with that failure.
//!
//! Two failures of one test are the same if their symptoms have the same *signature*. A signature has no line number and no value.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::check::{without_closures, without_values};
use crate::trace::threads::{Awaited, Reason, Thread, ThreadDump};

/// As the adapter's `Symptom.java` reports it, with the waits of a thread dump.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Symptom {
    pub kind: SymptomKind,
    parts: Vec<Part>,
    /// The places at which other threads are stuck.
    #[serde(default)]
    waits: BTreeSet<String>,
}

/// How a run has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SymptomKind {
    Assertion,
    /// The test's own statement has thrown it, for example because a result is missing.
    ExceptionInTest,
    Exception,
    /// The last wait before the assertion has timed out, which the test may have expected.
    AssertionAfterTimeout,
    /// A wait of the test has timed out.
    WaitTimeout,
    /// The engine has stopped the test, wherever the test was.
    TestTimeout,
    Blocked,
    Deadlock,
    /// The test has ended the JVM.
    Crash,
}

/// One exception, or the place at which a run has ended.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Part {
    exception: String,
    message: String,
    /// Methods and statements, the innermost first.
    places: Vec<String>,
}

impl SymptomKind {
    /// Whether a check or a wait of the test has failed, and not the code under test.
    pub fn is_of_test(self) -> bool {
        matches!(self, SymptomKind::Assertion | SymptomKind::ExceptionInTest) || self.is_timeout()
    }

    /// Whether more time might have let the test pass.
    pub fn is_timeout(self) -> bool {
        matches!(self, SymptomKind::AssertionAfterTimeout | SymptomKind::WaitTimeout | SymptomKind::TestTimeout)
    }
}

impl Symptom {
    /// A text that is equal for the same failure.
    pub fn signature(&self) -> String {
        let waits = self.waits.iter().map(|wait| format!("a wait {wait}"));
        Vec::from_iter(self.texts_of_parts().into_iter().chain(waits)).join("; ")
    }

    /// Whether the test's own thread has failed in the same way, whatever the other threads do.
    pub fn has_same_parts(&self, other: &Symptom) -> bool {
        self.texts_of_parts() == other.texts_of_parts()
    }

    /// Whether the test has waited for something that does not come.
    pub fn is_hang(&self) -> bool {
        match self.kind {
            SymptomKind::Assertion | SymptomKind::ExceptionInTest | SymptomKind::Exception | SymptomKind::Crash => {
                false
            }
            SymptomKind::AssertionAfterTimeout => self.has_waits(),
            SymptomKind::WaitTimeout | SymptomKind::TestTimeout | SymptomKind::Blocked | SymptomKind::Deadlock => true,
        }
    }

    /// Whether the signature names a thread that is stuck.
    pub fn has_waits(&self) -> bool {
        !self.waits.is_empty()
    }

    /// Adds the places at which the threads of this dump are stuck.
    pub fn add_waits(&mut self, dump: &ThreadDump) {
        let (waiters, others) = dump.threads.split_at(dump.waiters.min(dump.threads.len()));
        if dump.reason == Reason::Deadlock {
            // The seed decides which thread closes the cycle.
            self.parts.iter_mut().for_each(|part| part.places.clear());
            self.kind = SymptomKind::Deadlock;
            self.waits = waiters.iter().filter_map(place_of_wait).collect();
            return;
        }
        let stuck = BTreeSet::from_iter(others.iter().filter(|it| is_stuck(it)).filter_map(place_of_wait));
        if stuck.len() <= WAITS_MAX {
            self.waits = stuck;
        }
    }

    /// For a timeout that the delays explain. Where the threads stand at that moment is chance.
    pub fn keep_only_bound(&mut self) {
        self.waits.clear();
        self.parts.truncate(1);
        if self.kind == SymptomKind::TestTimeout {
            self.parts.iter_mut().for_each(|part| part.places.clear());
        }
    }

    fn texts_of_parts(&self) -> BTreeSet<String> {
        let text = |Part { exception, message, places }: &Part| {
            let places = places.iter().map(|place| format!("in {place}"));
            let words = [exception.clone(), without_values(message)].into_iter().chain(places);
            Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ")
        };
        self.parts.iter().map(text).collect()
    }
}

/// Whether the thread waits in the program's code, until another thread wakes it. A thread that waits for its next task is idle.
pub(super) fn is_stuck(thread: &Thread) -> bool {
    let needs_other = matches!(thread.awaits, Awaited::Lock | Awaited::Result | Awaited::Signal);
    let is_idle = thread.stack.is_empty() || thread.call.as_ref().is_some_and(|call| call.ends_with("Queue.take"));
    needs_other && thread.until.is_none() && !is_idle
}

fn place_of_wait(thread: &Thread) -> Option<String> {
    let frame = thread.stack.first()?;
    let class = frame.class.rsplit('.').next()?;
    let method = without_closures(&format!("{class}.{}", frame.method));
    Some(match &thread.call {
        Some(call) => format!("in {call} in {method}"),
        None => format!("for a lock in {method}"),
    })
}

/// A larger program always has many threads that wait for work, and their places differ from seed to seed.
const WAITS_MAX: usize = 3;
