//! Reading a log back: for a measurement of reading, and to compare it with what was acknowledged.

use std::io;
use std::time::Duration;

use crate::client::invocation::Invocation;
use crate::client::producer::Settings;
use crate::client::{Completion, Config};
use crate::history::{self, ClientId, Outcome, Recorder};
use crate::ids::Offset;
use crate::prng::Prng;
use crate::protocol::errors;
use crate::record::RecordBatch;
use crate::server::client::Client;
use crate::server::clock::Clock;
use crate::server::signals::Interrupt;
use crate::time::Instant;

/// A consumer of everything.
#[derive(Debug)]
pub struct Reader {
    client: Client,
}

/// Why reading ended early.
#[derive(Debug)]
pub enum ReadError {
    /// The operating system refuses.
    System(io::Error),
    /// The broker refused, or said nothing in time.
    Refused { error: i16 },
    /// The answer is invalid: no log can hold it.
    Unreadable { reason: String },
}

impl std::fmt::Display for ReadError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            ReadError::System(error) if error.kind() == io::ErrorKind::Interrupted => {
                f.write_str("the log was not read: no broker has answered since the interrupt")
            }
            ReadError::System(error) => write!(f, "the operating system refuses: {error}"),
            // Clients report this code if no broker has refused the request.
            ReadError::Refused { error: errors::REQUEST_TIMED_OUT } => {
                f.write_str("the log cannot be read: no broker of bootstrap.servers has answered in time")
            }
            ReadError::Refused { error: error @ errors::OFFSET_OUT_OF_RANGE } => write!(
                f,
                "the log cannot be read: {}. If the log is cleaned, its retention is too short to read these records back",
                errors::describe(*error)
            ),
            ReadError::Refused { error } => write!(f, "the log cannot be read: {}", errors::describe(*error)),
            ReadError::Unreadable { reason } => write!(f, "the log cannot be read: {reason}"),
        }
    }
}

impl std::error::Error for ReadError {}

impl From<io::Error> for ReadError {
    fn from(error: io::Error) -> ReadError {
        ReadError::System(error)
    }
}

/// The result of one Fetch.
#[derive(Clone, Copy, Debug)]
pub struct Fetched<'a> {
    /// The offset asked for.
    pub from: Offset,
    /// Committed batches, control batches among them; the first contains the offset asked for.
    pub batches: &'a [RecordBatch],
    /// When it was asked for.
    pub asked: Instant,
    /// When it was there.
    pub told: Instant,
}

/// How fast reading was.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Consumed {
    /// When it began.
    pub began: Instant,
    /// How long it took.
    pub took: Duration,
    pub records: u64,
    /// Bytes of their values, as producers count them.
    pub bytes: u64,
    /// Fetches that brought something.
    pub fetches: u64,
}

impl Reader {
    /// A reader of the log that such a producer writes to.
    pub fn new(settings: &Settings, prng: Prng, clock: Clock) -> io::Result<Reader> {
        let mut config = Config::new(settings.bootstrap.clone(), &settings.client_id, &settings.topic);
        config.fetch_bytes_max = FETCH_BYTES_MAX;
        config.request_timeout = settings.request_timeout;
        config.operation_timeout = settings.delivery_timeout;
        Ok(Reader { client: Client::with_clock(config, prng, clock)? })
    }

    /// After this interrupt, each request waits only a few seconds for its answer.
    pub(crate) fn until(mut self, interrupt: &Interrupt) -> Reader {
        self.client.interrupt = interrupt.clone();
        self
    }

    /// This moment.
    pub fn now(&self) -> Instant {
        self.client.now()
    }

    /// The end of what is committed.
    pub fn end(&mut self) -> Result<Offset, ReadError> {
        match self.client.invoke(Invocation::Tail)? {
            Completion::Tail { end } => Ok(end),
            other => Err(failed(other)),
        }
    }

    /// As [`Reader::end`], and records the request as the first one of the client `auditor`.
    pub(super) fn recorded_end(&mut self, history: &mut Recorder, auditor: ClientId) -> Result<Offset, ReadError> {
        let asked = self.now();
        let end = self.end()?;
        history.invoked(asked, auditor, 0, history::Invocation::Tail);
        history.returned(self.now(), auditor, 0, Outcome::Ok(history::Completion::Tail { end: end.0 }));
        Ok(end)
    }

    /// Waits until the committed records reach `expected`, or their end stands still for a second. With `acks=0` or `acks=1`, a
    /// record is acknowledged before it is committed.
    pub(super) fn await_commits(&mut self, expected: Offset) -> Result<(), ReadError> {
        let (mut end, mut moved_at) = (self.end()?, self.now());
        while end < expected && self.now().since(moved_at) < STILL_FOR {
            std::thread::park_timeout(STILL_FOR / 50);
            let later = self.end()?;
            if later > end {
                (end, moved_at) = (later, self.now());
            }
        }
        Ok(())
    }

    /// The start of the leader's log. A read below it is refused with OFFSET_OUT_OF_RANGE.
    pub(crate) fn start(&mut self) -> Result<Offset, ReadError> {
        match self.client.invoke(Invocation::Earliest)? {
            Completion::Start { start } => Ok(start),
            other => Err(failed(other)),
        }
    }

    /// The batches of one Fetch; none if no record is committed within its wait.
    pub(crate) fn fetch(&mut self, from: Offset) -> Result<Vec<RecordBatch>, ReadError> {
        match self.client.invoke(Invocation::Fetch { from })? {
            Completion::Fetched { batches, .. } => Ok(batches),
            other => Err(failed(other)),
        }
    }

    /// Reads committed batches from one offset on until at least another.
    pub fn read(
        &mut self,
        from: Offset,
        to: Offset,
        mut each: impl FnMut(&Fetched<'_>),
    ) -> Result<Consumed, ReadError> {
        let mut consumed = Consumed { began: self.client.now(), ..Consumed::default() };
        let mut at = from;
        while at < to {
            let asked = self.client.now();
            let batches = self.fetch(at)?;
            consumed.fetches += u64::from(!batches.is_empty());
            each(&Fetched { from: at, batches: &batches, asked, told: self.client.now() });
            at = batches.last().map_or(at, RecordBatch::end);
            for batch in batches.iter().filter(|batch| !batch.is_control()) {
                let counted = batch.each_value(|offset, value| {
                    if (from..to).contains(&offset) {
                        consumed.records += 1;
                        consumed.bytes += value.map_or(0, |value| value.len() as u64);
                    }
                });
                counted.map_err(|invalid| ReadError::Unreadable { reason: invalid.to_string() })?;
            }
        }
        consumed.took = self.client.now().since(consumed.began);
        Ok(consumed)
    }
}

impl Fetched<'_> {
    /// Records this Fetch as request number `serial` of the client `auditor`.
    pub(super) fn record(&self, history: &mut Recorder, auditor: ClientId, serial: u64, told: history::Completion) {
        history.invoked(self.asked, auditor, serial, history::Invocation::Read { from: self.from.0 });
        history.returned(self.told, auditor, serial, Outcome::Ok(told));
    }
}

fn failed(told: Completion) -> ReadError {
    match told {
        Completion::Failed { error } => ReadError::Refused { error },
        Completion::Unreadable { reason } => ReadError::Unreadable { reason },
        other => ReadError::Unreadable { reason: format!("an answer to another question: {other:?}") },
    }
}

const STILL_FOR: Duration = Duration::from_secs(1);

/// The largest answer to a Fetch, 1 MiB. (Kafka: `max.partition.fetch.bytes`.)
const FETCH_BYTES_MAX: usize = 1 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broker_that_does_not_answer_has_not_refused() {
        let text = |error| ReadError::Refused { error }.to_string();
        assert!(text(7).ends_with("no broker of bootstrap.servers has answered in time"));
        assert!(text(3).contains("error 3, UnknownTopicOrPartition"));
    }
}
