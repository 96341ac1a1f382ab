//! The load of a round: producers that go on while a fault is injected, and a ledger of the answers to them.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::client::producer::{Ended, Fate, Refused, Settings};
use crate::ids::Offset;
use crate::prng::Prng;
use crate::real_quorum::torture::witness::Progress;
use crate::server::clock::Clock;
use crate::server::load::drive::Drive;
use crate::server::load::ledger::Ledger;
use crate::server::load::pace::{Pace, Schedule};
use crate::server::load::payload::{Keys, Payloads, Source};
use crate::server::signals::Interrupt;
use crate::time::Instant;

/// The settings of the load.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The producers' settings.
    pub settings: Settings,
    /// Producers, each with connections of its own.
    pub clients: u32,
    /// Records a second, all of them together.
    pub rate: u64,
    /// Bytes of a value, at least 16.
    pub value_bytes: usize,
    /// The seed of what the producers draw.
    pub seed: u64,
}

/// The answers to all producers together.
#[derive(Clone, Debug, Default)]
pub struct LoadResult {
    /// Every batch, by its checksum.
    pub ledger: Ledger,
    /// Records acknowledged.
    pub acked: u64,
    /// Records refused.
    pub failed: u64,
    /// Records with an unknown outcome.
    pub open: u64,
}

/// A load under way.
#[derive(Debug)]
pub struct Load {
    clock: Clock,
    is_over: Arc<AtomicBool>,
    acks: Receiver<Ack>,
    thread: JoinHandle<io::Result<LoadResult>>,
}

/// Limits how far the load runs ahead of a consumer.
#[derive(Debug)]
pub(crate) struct Window {
    pub consumer: Arc<Progress>,
    /// The most records that are under way, or acknowledged and not read yet.
    pub records_max: u64,
}

/// A batch was acknowledged.
#[derive(Clone, Copy, Debug)]
struct Ack {
    pushed: Instant,
    at: Instant,
}

impl Load {
    /// Begins a load that waits for a consumer, if it has a window. An interrupt ends the load with an error.
    pub(crate) fn start(plan: Plan, window: Option<Window>, interrupt: Interrupt) -> io::Result<Load> {
        let drive = Drive::new(&plan.settings, plan.clients, Prng::new(plan.seed, 1))?;
        let (clock, is_over, (sender, acks)) = (drive.clock(), Arc::new(AtomicBool::new(false)), channel());
        let flag = Arc::clone(&is_over);
        let thread = thread::Builder::new()
            .name("kraftbed-load".into())
            .spawn(move || Worker { window, ..Worker::new(&plan, drive, sender) }.work(&flag, &interrupt))?;
        Ok(Load { clock, is_over, acks, thread })
    }

    /// This moment, on the load's clock.
    pub fn now(&self) -> Instant {
        self.clock.monotonic()
    }

    /// How long after `since` the first batch was acknowledged that was pushed after it, if that happens in time: an
    /// acknowledgement of something older may have been on its way already.
    pub fn next_ack(&self, since: Instant, within: Duration) -> Option<Duration> {
        let end = since + within;
        loop {
            match self.acks.recv_timeout(self.clock.until(end)) {
                Ok(ack) if ack.pushed >= since => return Some(ack.at.since(since)),
                Ok(_) => {}
                Err(RecvTimeoutError::Timeout | RecvTimeoutError::Disconnected) => return None,
            }
        }
    }

    /// Sends nothing new, waits until every batch has ended, and returns the answers.
    pub fn finish(self) -> io::Result<LoadResult> {
        self.is_over.store(true, Ordering::Relaxed);
        self.thread.join().expect("the load must not panic")
    }
}

struct Worker {
    drive: Drive,
    producers: Vec<LoadProducer>,
    acks: Sender<Ack>,
    result: LoadResult,
    start: Instant,
    window: Option<Window>,
    /// The offset after the last acknowledged record.
    acked_end: Offset,
}

/// One producer's records.
struct LoadProducer {
    payloads: Payloads,
    schedule: Schedule,
    pushed: u64,
}

impl Worker {
    fn new(plan: &Plan, drive: Drive, acks: Sender<Ack>) -> Worker {
        let pace = Pace::PerSecond(plan.rate as f64);
        // A batch is found again by its checksum, so no two values may be equal: each names who wrote it.
        let source = Source::Named(plan.value_bytes);
        let producers = (0..plan.clients).map(|client| {
            let payloads = Payloads::new(source.clone(), Keys::None, plan.seed, client, plan.clients);
            LoadProducer { payloads, schedule: pace.of_client(client, plan.clients), pushed: 0 }
        });
        let (start, producers, result) = (drive.now(), producers.collect(), LoadResult::default());
        Worker { start, producers, drive, acks, result, window: None, acked_end: Offset::ZERO }
    }

    fn work(mut self, is_over: &AtomicBool, interrupt: &Interrupt) -> io::Result<LoadResult> {
        let mut is_flushing = false;
        loop {
            interrupt.check()?;
            if is_over.load(Ordering::Relaxed) {
                if !is_flushing {
                    is_flushing = true;
                    self.drive.flush();
                }
            } else {
                (0..self.producers.len()).for_each(|client| self.push(client));
            }
            self.drive.turn(TURN)?;
            let now = self.drive.now();
            while let Some((client, ended)) = self.drive.next_ended() {
                self.on_ended(client, &ended, now);
            }
            if is_flushing && self.drive.is_idle() {
                return Ok(self.result);
            }
        }
    }

    /// Pushes what is due.
    fn push(&mut self, client: usize) {
        let now = self.drive.now();
        let timestamp = self.drive.timestamp(now);
        let room = self.room().min(BURST_RECORDS);
        let producer = &mut self.producers[client];
        let due = producer.schedule.due_by(self.start, now).min(producer.pushed + room);
        while producer.pushed < due {
            let (shape, write) = producer.payloads.next(timestamp);
            match self.drive.push(client, now, &shape, write) {
                Ok(()) => {}
                // The record is due again when there is room.
                Err(Refused::Full | Refused::TooLarge { .. }) => return,
            }
            producer.payloads.advance();
            producer.pushed += 1;
        }
    }

    /// How many more records one client may push.
    fn room(&self) -> u64 {
        let Some(Window { consumer, records_max }) = &self.window else { return u64::MAX };
        let pushed: u64 = self.producers.iter().map(|producer| producer.pushed).sum();
        let under_way = pushed - self.result.acked - self.result.failed - self.result.open;
        let unread = self.acked_end.0.saturating_sub(consumer.read().0);
        records_max.saturating_sub(under_way + unread).div_ceil(self.producers.len() as u64)
    }

    fn on_ended(&mut self, client: usize, ended: &Ended, now: Instant) {
        self.result.ledger.note(client, ended);
        let records = u64::from(ended.records);
        match ended.fate {
            Fate::Acked { base } => {
                self.acked_end = self.acked_end.max(base.unwrap_or_default() + records);
                self.result.acked += records;
                let pushed = ended.runs.first().map_or(Instant::ZERO, |run| run.at);
                // The receiver is gone if the round no longer waits for acknowledgements.
                let _ = self.acks.send(Ack { pushed, at: now });
            }
            Fate::Failed { .. } => self.result.failed += records,
            Fate::Open { .. } => self.result.open += records,
        }
    }
}

/// How long a turn may wait: the grain of the pace.
const TURN: Duration = Duration::from_millis(1);

/// The most records that one client pushes in a turn: a client that was blocked for seconds catches up over some turns.
const BURST_RECORDS: u64 = 500;
