//! The operations of the workload with the times that their clients saw, for the measurement of availability.
//!
//! The history itself has no time at which a client gave up, and it lacks the records that the producers of whole Kafka send.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::history::availability::{self, Attempt, Availability, Ending};
use crate::history::operation::{Invocation, Outcome};
use crate::history::topics::{self, TopicEvent};
use crate::sim::monitor::Monitor;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(crate) struct Attempts {
    /// By the index in the history.
    of_history: Vec<(Source, Attempt)>,
    /// The records that were sent to each partition.
    of_partitions: BTreeMap<String, Vec<Attempt>>,
    /// The partition of each record under way, and its place there, by its value.
    sending: BTreeMap<u64, (String, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    /// An operation on the log or on a key.
    Client,
    /// An operation of an author's workload. It counts as a write, and only in a run without other operations.
    Author,
    /// The simulator's own operation, or the setup or the check of an author's workload.
    Test,
}

impl Attempts {
    /// Notes the next operation of the history.
    pub fn invoked(&mut self, now: Instant, ask: &Invocation) {
        let source = if let Invocation::Authored { .. } = ask { Source::Author } else { Source::Client };
        let is_write = ask.is_write();
        self.of_history.push((source, Attempt { begin: now, end: None, is_write, ending: Ending::Open }));
    }

    /// Notes the end of the operation with this index in the history.
    pub fn returned(&mut self, now: Instant, index: usize, outcome: &Outcome) {
        let attempt = &mut self.of_history[index].1;
        attempt.end = Some(now);
        attempt.ending = Ending::of(outcome);
    }

    fn on_topic_event(&mut self, now: Instant, event: TopicEvent<'_>) {
        match event {
            TopicEvent::Sending(record) => {
                let sent = self.of_partitions.entry(record.partition.to_owned()).or_default();
                self.sending.insert(record.value, (record.partition.to_owned(), sent.len()));
                sent.push(Attempt { begin: now, end: None, is_write: true, ending: Ending::Open });
            }
            TopicEvent::Sent { value, outcome, .. } => {
                let Some((partition, place)) = self.sending.remove(&value) else { return };
                let attempt = &mut self.of_partitions.entry(partition).or_default()[place];
                attempt.end = Some(now);
                attempt.ending = match outcome {
                    topics::Ending::Ok => Ending::Succeeded,
                    topics::Ending::Failed => Ending::Failed,
                    topics::Ending::Unknown => Ending::Open,
                };
            }
            _ => {}
        }
    }

    /// Whether writes have begun after the last successful one, whose end is longer ago than this. That is quicker to learn than
    /// the outages.
    pub fn may_have_outage(&self, now: Instant, length: Duration) -> bool {
        let is_stalled = |attempts: &mut dyn Iterator<Item = &Attempt>| {
            let mut writes = attempts.filter(|attempt| attempt.is_write).enumerate();
            let last_success = writes.find_map(|(later_writes, write)| Some((later_writes, write.written_at()?)));
            last_success.is_some_and(|(later_writes, at)| later_writes > 0 && now.since(at) > length)
        };
        match self.of_partitions.is_empty() {
            true => is_stalled(&mut self.of_source(self.source()).rev()),
            false => self.of_partitions.values().any(|sent| is_stalled(&mut sent.iter().rev())),
        }
    }

    fn measure(&self, now: Instant) -> Option<Availability> {
        if !self.of_partitions.is_empty() {
            let partitions = Vec::from_iter(self.of_partitions.iter().map(|(name, sent)| (name.as_str(), &sent[..])));
            return Some(availability::measure_partitions(&partitions, now));
        }
        let attempts = Vec::from_iter(self.of_source(self.source()).copied());
        (!attempts.is_empty()).then(|| availability::measure(&attempts, now))
    }

    /// The source whose operations are measured.
    fn source(&self) -> Source {
        if self.of_source(Source::Client).next().is_some() { Source::Client } else { Source::Author }
    }

    fn of_source(&self, wanted: Source) -> impl DoubleEndedIterator<Item = &Attempt> {
        self.of_history.iter().filter(move |(source, _)| *source == wanted).map(|(_, attempt)| attempt)
    }
}

impl Monitor {
    /// The operation that has just been invoked is no part of the workload.
    pub(crate) fn leave_last_operation_unmeasured(&mut self) {
        self.attempts.of_history.last_mut().expect("invariant: an operation has been invoked").0 = Source::Test;
    }

    /// Notes the beginning or the end of a producer's record.
    pub(crate) fn measure_record(&mut self, now: Instant, event: TopicEvent<'_>) {
        self.attempts.on_topic_event(now, event);
    }

    /// The service that the clients have seen so far; `None` if they have had no operation.
    pub(crate) fn availability(&self, now: Instant) -> Option<Availability> {
        let measured = self.attempts.measure(now)?;
        let elections = measured.began.and_then(|began| self.leaders.elected_after(began));
        Some(Availability { elections, ..measured })
    }
}
