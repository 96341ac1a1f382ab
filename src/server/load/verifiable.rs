//! A producer that counts up and says what became of each record, for tests that must know what was acknowledged.
//!
//! It never tries again, and so does not number its batches either: every record is sent once, and an answer that is lost
//! is an error, whatever became of the record. (Kafka: `VerifiableProducer`.)

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use crate::client::producer::{Acks, Ended, Fate, Refused, Settings, exception};
use crate::history::{ClientId, Completion, Invocation, Outcome, Recorder, value};
use crate::ids::Offset;
use crate::prng::Prng;
use crate::record::{RecordBatch, Shape};
use crate::server::load::drive::Drive;
use crate::server::load::pace::Pace;
use crate::server::load::reading::{Fetched, ReadError, Reader};
use crate::server::signals::Interrupt;
use crate::time::{Instant, Timestamp};

/// The settings of the producer.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The producer's settings.
    pub settings: Settings,
    /// How many records; without a number, as many as come before the process is asked to stop.
    pub records: Option<u64>,
    /// How fast.
    pub pace: Pace,
    /// The prefix of every value, followed by a dot.
    pub value_prefix: Option<i32>,
    /// Keys count from 0 up to here, and begin again.
    pub repeating_keys: Option<i32>,
    /// The timestamp of the first record; without it, records carry the current time.
    pub create_time: Option<i64>,
    /// Whether to write a history down.
    pub history: bool,
}

/// A message of the producer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// Before the first record.
    Started,
    /// A record was acknowledged; the offset is −1 if the answer has none.
    Acked { record: Record, offset: i64 },
    /// A record was not acknowledged.
    Failed { record: Record, class: &'static str, message: &'static str },
    /// A problem with a connection or the topic that the user should see.
    Trouble(String),
    /// After the last record's event.
    Stopped,
    /// The totals, after all other events.
    Summed { sent: u64, acked: u64, took: Duration },
}

/// A record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    pub key: Option<String>,
    pub value: String,
}

/// Runs the producer until its last record has ended, or until SIGTERM or SIGINT. `tell` gets the events in their order.
/// Returns the history if the plan has one: record `n` is value `n` of client 0, whatever its text. The history ends with a read of
/// the acknowledged records.
pub fn run(plan: &Plan, mut prng: Prng, tell: &mut dyn FnMut(Event)) -> io::Result<Option<Recorder>> {
    let (interrupt, reader_prng) = (Interrupt::on_signals()?, Prng::new(prng.word(), 0));
    let mut drive = Drive::new(&plan.settings, 1, prng)?;
    drive.catch_signals()?;
    let start = drive.now();
    let history = plan.history.then(Recorder::new);
    let (waiting, acked_at) = (BTreeMap::new(), BTreeMap::new());
    let mut run = Run { plan, drive, start, sent: 0, acked: 0, waiting, blocked: None, history, acked_at };
    tell(Event::Started);
    run.produce(&interrupt, tell)?;
    let took = run.drive.now().since(start);
    if let Err(error) = run.read_back(&interrupt, reader_prng) {
        tell(Event::Trouble(format!("the history has no complete read: {error}")));
    }
    tell(Event::Stopped);
    tell(Event::Summed { sent: run.sent, acked: run.acked, took });
    Ok(run.history)
}

struct Run<'a> {
    plan: &'a Plan,
    drive: Drive,
    start: Instant,
    sent: u64,
    acked: u64,
    /// Which record the producer knows by which number, as long as it has not ended.
    waiting: BTreeMap<u64, u64>,
    /// Since when there is no room for the next record.
    blocked: Option<Instant>,
    history: Option<Recorder>,
    /// With a history: the number of the record that was acknowledged at each offset.
    acked_at: BTreeMap<Offset, u64>,
}

impl Run<'_> {
    fn produce(&mut self, interrupt: &Interrupt, tell: &mut dyn FnMut(Event)) -> io::Result<()> {
        let (mut taken, mut grace) = (0, interrupt.grace());
        loop {
            let is_over = self.drive.stops_asked() > 0 || Some(self.sent) == self.plan.records;
            // With nothing under way, another turn would wait for nothing.
            if is_over && self.drive.is_idle() {
                return Ok(());
            }
            let patience = match is_over {
                true => {
                    self.drive.flush();
                    PATIENCE
                }
                false => self.push_some(&mut taken, tell),
            };
            self.drive.turn(patience)?;
            while let Some((_, ended)) = self.drive.next_ended() {
                self.on_ended(&ended, tell);
            }
            if let Some(trouble) = self.drive.take_trouble() {
                tell(Event::Trouble(trouble));
            }
            // Asked twice, it does not wait for answers any more.
            if self.drive.stops_asked() > 1 || grace.is_over(self.drive.now()) {
                return Ok(());
            }
        }
    }

    /// Adds reads of the acknowledged offsets to the history, as far as the log retains these offsets.
    fn read_back(&mut self, interrupt: &Interrupt, prng: Prng) -> Result<(), ReadError> {
        let (Some(&first), Some(&last)) = (self.acked_at.keys().next(), self.acked_at.keys().next_back()) else {
            return Ok(());
        };
        let mut reader = Reader::new(&self.drive.learned_settings(), prng, self.drive.clock())?.until(interrupt);
        reader.await_commits(last + 1)?;
        let from = first.max(reader.start()?);
        let Some(mut history) = self.history.take() else { return Ok(()) };
        let mut serial = 0;
        let read = reader.recorded_end(&mut history, AUDITOR).and_then(|end| {
            reader.read(from, end.min(last + 1), |fetched| {
                serial += 1;
                fetched.record(&mut history, AUDITOR, serial, self.own_values(fetched));
            })
        });
        self.history = Some(history);
        read.map(drop)
    }

    /// The records of this producer in a Fetch. Other producers write the same texts, so a record counts only at its acknowledged
    /// offset. A lost or changed record is then missing from the read.
    fn own_values(&self, fetched: &Fetched<'_>) -> Completion {
        let mut values = Vec::new();
        for batch in fetched.batches.iter().filter(|batch| !batch.is_control()) {
            let read = batch.each_value(|offset, found| {
                let acked = self.acked_at.get(&offset).filter(|_| offset >= fetched.from);
                if let Some(&number) = acked.filter(|&&number| found == Some(self.record(number).value.as_bytes())) {
                    values.push((offset.0, value::number(ClientId(0), number as u32)));
                }
            });
            if let Err(invalid) = read {
                return Completion::Unreadable { reason: invalid.to_string() };
            }
        }
        Completion::Read { values, next: fetched.batches.last().map_or(fetched.from, RecordBatch::end).0 }
    }

    /// Pushes what is due, a batch or so at most; how long there is nothing more to do.
    fn push_some(&mut self, taken: &mut u64, tell: &mut dyn FnMut(Event)) -> Duration {
        for _ in 0..RECORDS_PER_TURN {
            let now = self.drive.now();
            if Some(self.sent) == self.plan.records {
                return Duration::ZERO;
            }
            if self.plan.pace.due_by(self.start, now) <= self.sent {
                return self.drive.clock().until(self.plan.pace.due(self.start, self.sent)).min(PATIENCE);
            }
            let record = self.record(self.sent);
            let (timestamp, value) = (self.timestamp(now), record.value.as_bytes());
            let shape = Shape { timestamp, key: record.key.as_deref().map(str::as_bytes), value_bytes: value.len() };
            match self.drive.push(0, now, &shape, |place| place.copy_from_slice(value)) {
                Ok(()) => {
                    self.waiting.insert(*taken, self.sent);
                    if let Some(history) = &mut self.history {
                        let ask = Invocation::Append { values: vec![value::number(ClientId(0), self.sent as u32)] };
                        history.invoked(now, ClientId(0), self.sent, ask);
                    }
                    *taken += 1;
                }
                Err(Refused::Full) if now.since(*self.blocked.get_or_insert(now)) < self.plan.settings.block_max => {
                    return PATIENCE;
                }
                Err(Refused::Full) => {
                    let message = "Failed to allocate memory within the configured max blocking time.";
                    tell(Event::Failed { record, class: "TimeoutException", message });
                }
                Err(Refused::TooLarge { .. }) => {
                    let message = "The message is larger than the max.request.size configuration.";
                    tell(Event::Failed { record, class: "RecordTooLargeException", message });
                }
            }
            self.blocked = None;
            self.sent += 1;
        }
        Duration::ZERO
    }

    fn on_ended(&mut self, ended: &Ended, tell: &mut dyn FnMut(Event)) {
        for index in 0..u64::from(ended.records) {
            let number = self.waiting.remove(&(ended.first_record + index));
            let number = number.expect("invariant: a record ends once, after it was taken");
            let record = self.record(number);
            if let Some(history) = &mut self.history {
                let outcome = outcome(self.plan.settings.acks, ended.fate, index);
                history.returned(self.drive.now(), ClientId(0), number, outcome);
                if let Fate::Acked { base: Some(base) } = ended.fate {
                    self.acked_at.insert(base + index, number);
                }
            }
            tell(match ended.fate {
                Fate::Acked { base } => {
                    self.acked += 1;
                    Event::Acked { record, offset: base.map_or(-1, |Offset(base)| (base + index) as i64) }
                }
                Fate::Failed { error } | Fate::Open { error } => {
                    let (class, message) = exception::exception_of(error);
                    Event::Failed { record, class, message }
                }
            });
        }
    }

    fn record(&self, number: u64) -> Record {
        let value = match self.plan.value_prefix {
            Some(prefix) => format!("{prefix}.{number}"),
            None => number.to_string(),
        };
        // Kafka counts up and begins again at the number, which it never reaches when that is 0 or less.
        let key = self.plan.repeating_keys.map(|keys| match u64::try_from(keys) {
            Ok(keys @ 1..) => (number % keys).to_string(),
            _ => number.to_string(),
        });
        Record { key, value }
    }

    /// Given a first time, Kafka's tool adds the time since its start to it with every record: the stamps run ahead.
    fn timestamp(&self, now: Instant) -> Timestamp {
        match self.plan.create_time {
            None => self.drive.timestamp(now),
            Some(first) => {
                let since = i64::try_from(now.since(self.start).as_millis()).unwrap_or(i64::MAX);
                Timestamp(first.saturating_add(since))
            }
        }
    }
}

/// The outcome of record `index` of a batch in a history. A record that only the leader had to hold may be lost with the leader.
pub(in crate::server::load) fn outcome(acks: Acks, fate: Fate, index: u64) -> Outcome {
    match fate {
        Fate::Acked { .. } if acks != Acks::All => Outcome::Open,
        Fate::Acked { base: Some(base) } => Outcome::Ok(Completion::Appended { offset: base.0 + index }),
        Fate::Acked { base: None } | Fate::Open { .. } => Outcome::Open,
        Fate::Failed { .. } => Outcome::Failed,
    }
}

/// The client of the history that reads.
const AUDITOR: ClientId = ClientId(1);

/// How long one wait may take when nothing is due.
const PATIENCE: Duration = Duration::from_secs(1);

/// Records pushed between two looks at the sockets.
const RECORDS_PER_TURN: usize = 64;
