//! The performance test: sends records at a pace, says how it goes, and compares in the end.
//!
//! ```text
//!   burst ─▶ burst ─▶ … ─▶ turn ─▶ what has ended ─▶ statistics, ledger, history
//!     ▲  until a batch can leave, 16 KiB are written,        │
//!     └─ nothing is due, or there is no room ────────────────┘
//! ```
//!
//! A burst writes a few KiB of records at one reading of the clock. Latencies are therefore measured from the beginning of
//! a burst: never too short.

mod delivery;
mod read_back;

use std::io;
use std::time::Duration;

use crate::client::producer::{Counters, Ended, Fate, Refused, Run, Settings, exception};
use crate::history::{ClientId, Invocation, Recorder};
use crate::ids::Offset;
use crate::prng::Prng;
use crate::server::load::drive::Drive;
use crate::server::load::histogram::Latencies;
use crate::server::load::ledger::{Ledger, Report};
use crate::server::load::meter::{Meter, Metered};
use crate::server::load::pace::{Pace, Schedule};
use crate::server::load::payload::{Keys, Payloads, Source};
use crate::server::load::perf::delivery::{Acked, Delivery};
use crate::server::load::reading::{Consumed, ReadError, Reader};
use crate::server::load::stats::{Part, Stats};
use crate::server::load::verifiable::outcome;
use crate::server::signals::{Grace, Interrupt};
use crate::time::Instant;

/// The settings of a test.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The producers' settings.
    pub settings: Settings,
    /// Producers, each with connections of its own; records are dealt out to them.
    pub clients: u32,
    pub records: u64,
    /// Of these, how many come before the steady part.
    pub warmup: u64,
    /// How fast, all clients together.
    pub pace: Pace,
    /// Records of one client that may be under way at a time, for a load that waits for its answers.
    pub in_flight_records_max: Option<u64>,
    /// So many clients may have one more record under way.
    pub clients_with_one_more: u32,
    /// Whether every client first sends a record that does not count. Otherwise the latencies of the first records
    /// contain the time to connect. Not for loads with `linger.ms`: the record is flushed, and from then on its client sends
    /// every record at once.
    pub connects_first: bool,
    /// When to send no more, though there are more records.
    pub time_limit: Option<Duration>,
    /// The content of the records.
    pub source: Source,
    /// Under which keys.
    pub keys: Keys,
    /// The seed of payloads and keys.
    pub seed: u64,
    /// How often to say how it goes, ms.
    pub interval_ms: u64,
    /// The length of the windows of the latencies; `None` for one window.
    pub window: Option<Duration>,
    /// Whether a consumer reads the records while they are written. Only for one client at a fixed pace.
    pub has_consumer: bool,
    /// The phases after producing.
    pub after: FollowUp,
    /// Ends the sending. The test then has a result for the records so far.
    pub(crate) interrupt: Interrupt,
}

/// The phases of a test besides producing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FollowUp {
    /// Read everything back and compare it with what was acknowledged.
    pub verify: bool,
    /// Measure how fast it can be read.
    pub consume: bool,
    /// Write a history down, reads included.
    pub history: bool,
}

/// A message of a running test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// How it goes.
    Progress(String),
    /// A problem.
    Trouble(String),
    /// The measurement begins.
    Begins,
    /// It has ended; nothing has been read back yet.
    Ends,
}

/// The result of a test.
#[derive(Debug)]
pub struct Summary {
    /// The last line of Kafka's tool, and after a warm-up the one of the steady part.
    pub totals: Vec<String>,
    /// Acknowledged records.
    pub acked: u64,
    /// Records that were not.
    pub failed: u64,
    /// Bytes of acknowledged values.
    pub bytes: u64,
    /// From the first record to the last answer.
    pub took: Duration,
    /// How long records took, from when they were sent.
    pub(crate) latencies: Metered,
    /// How long they took from when they were due; none where the pace is unlimited, since nothing is due then.
    pub(crate) corrected: Option<Metered>,
    /// How long they took from when they were due until the consumer had them, if the plan has one.
    pub delivered: Option<Latencies>,
    /// Requests and the like.
    pub counters: Counters,
    /// The comparison of the log with the acknowledgements.
    pub report: Option<Report>,
    /// How fast reading was.
    pub consumed: Option<Consumed>,
    /// All operations with their answers.
    pub history: Option<Recorder>,
    /// Why the log could not be read back. The other results do not depend on it.
    pub unread: Option<ReadError>,
}

/// Runs the test. `say` gets the messages of the running test.
pub(crate) fn run(plan: &Plan, prng: Prng, say: &mut dyn FnMut(Line)) -> Result<Summary, ReadError> {
    let mut test = Test::new(plan, prng)?;
    let from = match plan.after.is_reading() {
        true => Some(test.reader()?.end()?),
        false => None,
    };
    test.start();
    if plan.connects_first {
        test.connect(say)?;
    }
    if plan.has_consumer {
        test.delivery = Some(Delivery::start(test.reader()?)?);
    }
    say(Line::Begins);
    test.start();
    test.produce(say)?;
    let end = test.drive.now();
    say(Line::Ends);
    let delivered = test.delivery.take().filter(|_| !plan.interrupt.is_set()).map(Delivery::finish).transpose()?;
    Ok(Summary { delivered, ..test.finish(end, from) })
}

struct Test<'a> {
    plan: &'a Plan,
    interrupt: &'a Interrupt,
    grace: Grace,
    prng: Prng,
    drive: Drive,
    producers: Vec<LoadClient>,
    start: Instant,
    whole: Stats,
    steady: Option<Stats>,
    /// When the steady part began.
    steady_from: Instant,
    pushed: u64,
    failed: u64,
    /// The offset after the last acknowledged record.
    acked_end: Offset,
    /// Requests before the measurement.
    requests_before: u64,
    latencies: Meter,
    corrected: Meter,
    delivery: Option<Delivery>,
    ledger: Ledger,
    history: Option<Recorder>,
    lines: Vec<String>,
}

struct LoadClient {
    payloads: Payloads,
    schedule: Schedule,
    in_flight_max: u64,
    /// How many records it is to send.
    share: u64,
    /// How many it has tried to send.
    tried: u64,
    /// How many have ended.
    ended: u64,
    /// Since when there is no room for its next record.
    blocked: Option<Instant>,
}

/// Why a burst ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BurstEnd {
    /// There is more to do at once.
    None,
    /// The next record is due then.
    Until(Instant),
    /// There is no room before something ends.
    Full,
    /// Nothing is left.
    Done,
}

impl FollowUp {
    fn is_reading(self) -> bool {
        self.verify || self.consume || self.history
    }
}

impl<'a> Test<'a> {
    fn new(plan: &'a Plan, mut prng: Prng) -> io::Result<Test<'a>> {
        let drive = Drive::new(&settings_of_each(plan), plan.clients, Prng::new(prng.word(), 0))?;
        let now = drive.now();
        let clients = u64::from(plan.clients);
        let producer = |client: u32| LoadClient {
            payloads: Payloads::new(plan.source.clone(), plan.keys, plan.seed, client, plan.clients),
            schedule: plan.pace.of_client(client, plan.clients),
            in_flight_max: match plan.in_flight_records_max {
                Some(most) => most + u64::from(client < plan.clients_with_one_more),
                None => u64::MAX,
            },
            share: plan.records / clients + u64::from(u64::from(client) < plan.records % clients),
            tried: 0,
            ended: 0,
            blocked: None,
        };
        Ok(Test {
            plan,
            interrupt: &plan.interrupt,
            grace: plan.interrupt.grace(),
            prng,
            producers: (0..plan.clients).map(producer).collect(),
            start: now,
            whole: Stats::new(now, plan.records, plan.interval_ms, Part::Whole),
            steady: None,
            steady_from: now,
            pushed: 0,
            failed: 0,
            acked_end: Offset::ZERO,
            requests_before: 0,
            latencies: Meter::new(now, None),
            corrected: Meter::new(now, None),
            delivery: None,
            ledger: Ledger::new(plan.settings.acks),
            history: plan.after.history.then(Recorder::new),
            lines: Vec::new(),
            drive,
        })
    }

    fn reader(&mut self) -> io::Result<Reader> {
        let reader = Reader::new(&self.drive.learned_settings(), Prng::new(self.prng.word(), 0), self.drive.clock());
        Ok(reader?.until(self.interrupt))
    }

    fn start(&mut self) {
        self.start = self.drive.now();
        self.latencies = Meter::new(self.start, self.plan.window);
        self.corrected = Meter::new(self.start, self.plan.window);
        self.whole = Stats::new(self.start, self.plan.records, self.plan.interval_ms, Part::Whole);
    }

    /// Lets every client send one record, and forgets how long that took.
    fn connect(&mut self, say: &mut dyn FnMut(Line)) -> Result<(), ReadError> {
        let shares: Vec<u64> =
            self.producers.iter_mut().map(|producer| std::mem::replace(&mut producer.share, 1)).collect();
        self.produce(say)?;
        self.producers.iter_mut().zip(shares).for_each(|(producer, share)| producer.share = share);
        self.requests_before = self.drive.counters().requests;
        Ok(())
    }

    fn produce(&mut self, say: &mut dyn FnMut(Line)) -> Result<(), ReadError> {
        let mut is_flushing = false;
        loop {
            let mut patience = PATIENCE;
            let mut is_done = true;
            for client in 0..self.producers.len() {
                let rest = self.bursts(client, say);
                is_done &= rest == BurstEnd::Done;
                patience = match rest {
                    BurstEnd::None => Duration::ZERO,
                    BurstEnd::Until(at) => patience.min(self.drive.clock().until(at)),
                    BurstEnd::Full | BurstEnd::Done => patience,
                };
            }
            if is_done && !is_flushing {
                is_flushing = true;
                self.drive.flush();
            }
            if is_flushing && self.drive.is_idle() {
                return Ok(());
            }
            if self.grace.is_over(self.drive.now()) {
                let unanswered: u64 = self.producers.iter().map(|producer| producer.tried - producer.ended).sum();
                self.failed += unanswered;
                say(Line::Trouble(format!("no broker has answered for {unanswered} records since the interrupt")));
                return Ok(());
            }
            self.drive.turn(patience)?;
            let now = self.drive.now();
            while let Some((client, ended)) = self.drive.next_ended() {
                self.on_ended(client, &ended, now, say);
                self.await_delivery(client, &ended)?;
            }
            self.lines.drain(..).for_each(|line| say(Line::Progress(line)));
            if let Some(trouble) = self.drive.take_trouble() {
                say(Line::Trouble(trouble));
            }
        }
    }

    /// Pushes records of one client until it is time for a turn.
    fn bursts(&mut self, client: usize, say: &mut dyn FnMut(Line)) -> BurstEnd {
        let mut bytes = 0;
        loop {
            let now = self.drive.now();
            let producer = &self.producers[client];
            let is_late = self.plan.time_limit.is_some_and(|limit| now.since(self.start) >= limit);
            if producer.tried == producer.share || is_late || self.interrupt.is_set() {
                return BurstEnd::Done;
            }
            let due = producer.schedule.due_by(self.start, now).min(producer.share);
            if due <= producer.tried {
                return BurstEnd::Until(producer.schedule.due(self.start, producer.tried));
            }
            let room = producer.ended.saturating_add(producer.in_flight_max);
            if room <= producer.tried {
                return BurstEnd::Full;
            }
            self.begin_steady_part(now);
            match self.burst(client, due.min(room), now) {
                Ok(pushed) => bytes += pushed,
                Err(Refused::TooLarge { bytes }) => {
                    self.refuse(client, say, too_large(bytes, &self.plan.settings));
                }
                Err(Refused::Full) => {
                    let since = *self.producers[client].blocked.get_or_insert(now);
                    if now.since(since) < self.plan.settings.block_max {
                        return BurstEnd::Full;
                    }
                    self.refuse(client, say, no_room(&self.plan.settings));
                }
            }
            // A client that waits for answers sends a fixed number of records: they leave together, as far as batches hold them.
            let is_bounded = self.plan.in_flight_records_max.is_some();
            let bytes_max = if is_bounded { self.plan.settings.batch_bytes.max(TURN_BYTES) } else { TURN_BYTES };
            if bytes >= bytes_max || !is_bounded && self.drive.is_due(client, now) {
                return BurstEnd::None;
            }
        }
    }

    /// Pushes records of a client, up to its record `limit`, a few KiB at most. Returns the bytes of their values.
    fn burst(&mut self, client: usize, limit: u64, now: Instant) -> Result<usize, Refused> {
        let timestamp = self.drive.timestamp(now);
        let producer = &mut self.producers[client];
        let until_steady = self.plan.warmup.checked_sub(self.pushed).filter(|&rest| rest > 0).unwrap_or(u64::MAX);
        let limit = limit.min(producer.tried.saturating_add(until_steady)).min(producer.tried + BURST_RECORDS);
        let mut bytes = 0;
        while producer.tried < limit && bytes < BURST_BYTES {
            let (shape, write) = producer.payloads.next(timestamp);
            let value_bytes = shape.value_bytes;
            self.drive.push(client, now, &shape, write)?;
            bytes += value_bytes;
            if let Some(history) = &mut self.history {
                let ask = Invocation::Append { values: vec![producer.payloads.value_number()] };
                history.invoked(now, ClientId(client as u32), producer.tried, ask);
            }
            producer.payloads.advance();
            producer.tried += 1;
            producer.blocked = None;
            self.pushed += 1;
        }
        Ok(bytes)
    }

    /// Skips the next record of a client, because it cannot be sent.
    fn refuse(&mut self, client: usize, say: &mut dyn FnMut(Line), why: String) {
        let producer = &mut self.producers[client];
        producer.payloads.advance();
        producer.share -= 1;
        producer.blocked = None;
        self.failed += 1;
        say(Line::Trouble(why));
    }

    fn begin_steady_part(&mut self, now: Instant) {
        if self.plan.warmup > 0 && self.pushed == self.plan.warmup && self.steady.is_none() {
            let records = self.plan.records - self.plan.warmup;
            self.steady = Some(Stats::new(now, records, self.plan.interval_ms, Part::Steady));
            self.steady_from = now;
            self.whole.silence();
        }
    }

    fn on_ended(&mut self, client: usize, ended: &Ended, now: Instant, say: &mut dyn FnMut(Line)) {
        let producer = &mut self.producers[client];
        producer.ended += u64::from(ended.records);
        if self.plan.after.verify {
            self.ledger.note(client, ended);
        }
        self.write_history(client, ended, now);
        let error = match ended.fate {
            Fate::Acked { base } => {
                self.acked_end = self.acked_end.max(base.unwrap_or_default() + u64::from(ended.records));
                return self.on_acked(client, ended, now);
            }
            Fate::Failed { error } | Fate::Open { error } => error,
        };
        self.failed += u64::from(ended.records);
        let (class, message) = exception::exception_of(error);
        let (records, settings) = (ended.records, &self.plan.settings);
        say(Line::Trouble(match ended.attempts {
            0 => format!(
                "org.apache.kafka.common.errors.TimeoutException: Expiring {records} record(s) for {}-0:{} ms has passed \
                 since batch creation",
                settings.topic,
                settings.delivery_timeout.as_millis()
            ),
            _ => format!("org.apache.kafka.common.errors.{class}: {message} ({records} records)"),
        }));
    }

    fn on_acked(&mut self, client: usize, ended: &Ended, now: Instant) {
        let mut record = ended.first_record;
        for run in &ended.runs {
            let &Run { at, records, value_bytes } = run;
            self.whole.record(now, at, u64::from(records), value_bytes, &mut self.lines);
            if let Some(steady) = self.steady.as_mut().filter(|_| at >= self.steady_from) {
                steady.record(now, at, u64::from(records), value_bytes, &mut self.lines);
            }
            self.latencies.record(at, now, u64::from(records));
            if self.plan.pace != Pace::Unlimited {
                let schedule = self.producers[client].schedule;
                for number in record..record + u64::from(records) {
                    self.corrected.record(schedule.due(self.start, number).min(at), now, 1);
                }
            }
            record += u64::from(records);
        }
    }

    fn await_delivery(&mut self, client: usize, ended: &Ended) -> Result<(), ReadError> {
        let (Some(delivery), Fate::Acked { base: Some(base) }) = (&mut self.delivery, ended.fate) else {
            return Ok(());
        };
        let numbers = ended.first_record..ended.first_record + u64::from(ended.records);
        delivery.on_acked(Acked { base, numbers, schedule: self.producers[client].schedule, start: self.start })
    }

    fn write_history(&mut self, client: usize, ended: &Ended, now: Instant) {
        let Some(history) = &mut self.history else { return };
        for index in 0..u64::from(ended.records) {
            let outcome = outcome(self.plan.settings.acks, ended.fate, index);
            history.returned(now, ClientId(client as u32), ended.first_record + index, outcome);
        }
    }

    fn finish(mut self, now: Instant, from: Option<Offset>) -> Summary {
        let counters = self.drive.counters();
        let totals = [Some(&self.whole), self.steady.as_ref()];
        let totals = totals.into_iter().flatten().map(|stats| stats.total_line(now)).collect();
        let took = now.since(self.start);
        let read = from.map_or(Ok((None, None)), |from| self.read_back(from));
        let ((report, consumed), unread) = match read {
            Ok(read) => (read, None),
            Err(error) => ((None, None), Some(error)),
        };
        Summary {
            totals,
            acked: self.whole.records(),
            failed: self.failed,
            bytes: self.whole.bytes(),
            took,
            latencies: self.latencies.finish(now),
            corrected: (self.plan.pace != Pace::Unlimited).then(|| self.corrected.finish(now)),
            delivered: None,
            counters: Counters { requests: counters.requests - self.requests_before, ..counters },
            report,
            consumed,
            history: self.history,
            unread,
        }
    }
}

/// The settings of each producer. A load without `--in-flight` fills all buffers, so `buffer.memory` limits their sum.
/// But each has room for the largest request, and for one batch more than may be in flight.
fn settings_of_each(plan: &Plan) -> Settings {
    let settings = plan.settings.clone();
    if plan.in_flight_records_max.is_some() {
        return settings;
    }
    let batches_bytes = settings.batch_bytes.saturating_mul(settings.in_flight_max.saturating_add(1));
    let least = batches_bytes.max(settings.request_bytes_max);
    let share = settings.buffer_bytes_max / plan.clients as usize;
    Settings { buffer_bytes_max: share.max(least).min(settings.buffer_bytes_max), ..settings }
}

fn too_large(bytes: usize, settings: &Settings) -> String {
    format!(
        "org.apache.kafka.common.errors.RecordTooLargeException: The message is {bytes} bytes when serialized which is \
         larger than {}, which is the value of the max.request.size configuration.",
        settings.request_bytes_max
    )
}

fn no_room(settings: &Settings) -> String {
    format!(
        "org.apache.kafka.common.errors.TimeoutException: Failed to allocate {} bytes within the configured max blocking \
         time {} ms.",
        settings.batch_bytes,
        settings.block_max.as_millis()
    )
}

/// How long one wait may take when nothing is due.
const PATIENCE: Duration = Duration::from_secs(1);

/// Bytes of values written at one reading of the clock.
const BURST_BYTES: usize = 4 << 10;

/// Records written at one reading of the clock.
const BURST_RECORDS: u64 = 256;

/// Bytes of values written between two looks at the sockets.
const TURN_BYTES: usize = 16 << 10;
