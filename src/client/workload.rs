//! Decides which operations a client invokes, and when. The simulator and the real sockets use the same workloads.
//!
//! A workload is the behaviour of one client. It appends values that are unique in the history. Between appends it
//! reads what a checker needs: the end of the log, the next records, and records that it has read before, because only
//! a repeated read shows that a record has changed.
//!
//! The *pace* counts appends: append number `k` is invoked in the `k`-th interval since the start, at a random moment
//! within it, so the rate is exact over any number of whole intervals. An append that is late is invoked as soon as
//! there is room.
//!
//! Clients of keys ([`objects`]) have one operation at a time, and their pace counts all operations.
//!
//! **Finishing.** [`Workload::finish`] ends the pace. The rest of a fixed number of operations is invoked at once, and
//! an endless workload stops. Then the client reads the whole log once more, or every key ([`Audit`]), so that the loss
//! of an acknowledged value is found even if no client has read it since.
//!
//! **A cleaned log.** A read below the leader's start fails, and the client continues at that start.
//!
//! [`objects`]: crate::client::objects

use std::time::Duration;

use litemap::LiteMap;

use crate::client::objects::Objects;
use crate::history::availability::{Pace, WhenLate};
use crate::history::{Completion, Invocation, Outcome, value};
use crate::prng::Prng;
use crate::time::Instant;

pub use crate::client::work::{Audit, ClientWork, Kind, Reads};

/// The acknowledgements that a client wants.
pub use crate::client::producer::Acks;

/// One client's behaviour.
#[derive(Clone, Debug)]
pub struct Workload {
    brief: ClientWork,
    pub(super) prng: Prng,
    appends_in_flight_max: usize,
    values_per_append_max: u64,
    stage: Phase,
    /// When the next append is due; `None` before the first step.
    slot: Option<SendTime>,
    /// The read before the next append, and the earliest time for it.
    question: Option<(Question, Instant)>,
    running: LiteMap<u64, Purpose>,
    asked: u64,
    sequence: u32,
    objects: Objects,
    /// The offset that the consumer reads next.
    position: u64,
    /// The highest start of a log that a leader has named. The records below it may be cleaned.
    start: u64,
    /// The offset after the last value that was acknowledged.
    acked_end: u64,
    /// How often the audit still reads again because a node does not know of all acknowledged values.
    audit_retries: u32,
}

#[derive(Clone, Copy, Debug)]
struct SendTime {
    /// The start of the interval.
    interval: Instant,
    /// The time within the interval at which the append is due.
    due: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Invokes operations at its pace.
    Paced,
    /// Invokes the remaining operations as fast as answers arrive.
    Finishing,
    /// Asks for the end of the log, for the audit.
    AuditEnd,
    /// Reads from `at` to `end`, or until nothing more comes.
    AuditRead { at: u64, end: Option<u64> },
    /// Reads from `at` again when it is `due`, which is set in the next step.
    AuditWait { at: u64, due: Option<Instant> },
    /// Gets this key, then those after it.
    AuditKeys { key: u32 },
    /// Nothing is left to do.
    Finished,
}

/// A read between two appends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Question {
    /// Ask for the end of the log.
    End,
    /// Read the records that the consumer has not seen.
    Next,
    /// Read again from this offset on.
    Again { from: u64 },
}

/// The purpose of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    /// An append of so many values.
    Append {
        values: u64,
    },
    /// An operation on a key.
    Operate,
    /// A read that advances the consumer.
    Consume,
    /// A read that does not advance the consumer.
    Look,
    Audit,
}

impl Purpose {
    fn is_append(&self) -> bool {
        matches!(self, Purpose::Append { .. })
    }
}

impl Workload {
    /// A workload that has invoked nothing yet.
    pub fn new(brief: ClientWork, mut prng: Prng) -> Workload {
        let (appends_in_flight_max, values_per_append_max) = match brief.kind {
            Kind::Append | Kind::Kv | Kind::Cas => (1, 1),
            Kind::Producer => (prng.range(1..6) as usize, 3),
        };
        Workload {
            brief,
            prng,
            appends_in_flight_max,
            values_per_append_max,
            stage: Phase::Paced,
            slot: None,
            question: None,
            running: LiteMap::new(),
            asked: 0,
            sequence: 0,
            objects: Objects::new(&brief),
            position: 0,
            start: 0,
            acked_end: 0,
            audit_retries: AUDIT_RETRIES_MAX,
        }
    }

    /// The client's task.
    pub fn brief(&self) -> &ClientWork {
        &self.brief
    }

    /// The most appends that may be under way at once.
    pub fn appends_in_flight_max(&self) -> usize {
        self.appends_in_flight_max
    }

    /// The number of operations invoked so far, with those of the audit.
    pub fn asked(&self) -> u64 {
        self.asked
    }

    /// The operation to invoke at this moment, with its serial; `None` if none is due or there is no room.
    pub fn next(&mut self, now: Instant) -> Option<(u64, Invocation)> {
        self.move_on(now);
        let (purpose, ask) = match self.stage {
            Phase::Paced | Phase::Finishing => self.next_operation(now)?,
            Phase::AuditEnd if self.running.is_empty() => (Purpose::Audit, Invocation::Tail),
            Phase::AuditRead { at, .. } if self.running.is_empty() => (Purpose::Audit, Invocation::Read { from: at }),
            Phase::AuditKeys { key } if self.running.is_empty() => (Purpose::Audit, Invocation::get(key)),
            Phase::AuditEnd
            | Phase::AuditRead { .. }
            | Phase::AuditWait { .. }
            | Phase::AuditKeys { .. }
            | Phase::Finished => return None,
        };
        let serial = self.asked;
        self.asked += 1;
        self.running.insert(serial, purpose);
        Some((serial, ask))
    }

    /// The plan after the operation that [`Workload::next`] has just given; `None` for the audit, and without a pace.
    pub(crate) fn pace(&self) -> Option<Pace> {
        let interval = self.brief.pace.filter(|_| matches!(self.stage, Phase::Paced | Phase::Finishing))?;
        let write_interval =
            if self.brief.kind.is_about_keys() { self.objects.write_interval(interval) } else { interval };
        let next_due = self.slot.filter(|_| !self.is_exhausted()).map(|slot| slot.due);
        Some(Pace { next_due, write_interval, when_late: WhenLate::CatchesUp })
    }

    /// Takes the outcome of an operation.
    pub fn on_returned(&mut self, serial: u64, outcome: &Outcome) {
        let purpose = self.running.remove(&serial).expect("invariant: only operations under way end");
        match (purpose, outcome) {
            (Purpose::Append { values }, Outcome::Ok(Completion::Appended { offset })) => {
                self.acked_end = self.acked_end.max(offset + values);
            }
            (Purpose::Consume, Outcome::Ok(Completion::Read { next, .. })) => self.position = self.position.max(*next),
            (Purpose::Operate, Outcome::Ok(told)) => self.objects.on_told(told),
            (Purpose::Audit, Outcome::Ok(told)) => self.on_audited(told),
            // A refused or expired audit read is repeated. Any other outcome needs no reaction.
            _ => {}
        }
    }

    /// A leader has refused a read because its log begins here. The consumer and the audit continue at this offset.
    pub(crate) fn skip_to(&mut self, start: u64) {
        (self.start, self.position) = (self.start.max(start), self.position.max(start));
        if let Phase::AuditRead { at, .. } = &mut self.stage {
            *at = start;
        }
    }

    /// The time at which [`Workload::next`] may have an operation that it does not have at this moment.
    pub fn deadline(&self) -> Option<Instant> {
        if let Phase::AuditWait { due, .. } = self.stage {
            return due;
        }
        if self.stage != Phase::Paced || self.is_exhausted() {
            return None;
        }
        let question = self.question.filter(|_| self.has_room_to_look()).map(|(_, due)| due);
        let append = self.slot.filter(|_| self.has_room_to_append()).map(|slot| slot.due);
        question.into_iter().chain(append).min()
    }

    /// Adds reads of the end of the log, unless the work has no reads.
    pub(super) fn read_tails(&mut self) {
        if self.brief.reads == Reads::Committed {
            self.brief.reads = Reads::Tail;
        }
    }

    /// Lets the audit of a work without reads do without a read of the log's end.
    pub(super) fn audit_without_tail(&mut self) {
        if self.brief.reads == Reads::None {
            self.brief.reads = Reads::Committed;
        }
    }

    /// Ends the pace: no new work, then the audit, then the end.
    pub fn finish(&mut self) {
        if self.stage == Phase::Paced {
            self.stage = Phase::Finishing;
        }
    }

    /// Whether the workload is done. One with a fixed number of operations is done when they have ended; after
    /// [`Workload::finish`], only when the audit has ended, too.
    pub fn is_done(&self) -> bool {
        match self.stage {
            Phase::Paced => self.is_exhausted() && self.running.is_empty(),
            Phase::Finished => true,
            Phase::Finishing
            | Phase::AuditEnd
            | Phase::AuditRead { .. }
            | Phase::AuditWait { .. }
            | Phase::AuditKeys { .. } => false,
        }
    }

    fn move_on(&mut self, now: Instant) {
        if let Phase::AuditWait { at, due } = self.stage {
            self.stage = match due {
                Some(due) if due <= now => Phase::AuditRead { at, end: None },
                _ => Phase::AuditWait { at, due: Some(due.unwrap_or(now + AUDIT_RETRY_AFTER)) },
            };
        }
        let is_idle = self.running.is_empty();
        let has_work = self.brief.operations.is_some() && !self.is_exhausted();
        if self.stage == Phase::Finishing && is_idle && !has_work {
            self.stage = match self.brief.audit {
                Audit::ReadAll if self.brief.kind.is_about_keys() => {
                    Phase::AuditKeys { key: self.objects.keys().start }
                }
                Audit::ReadAll if self.brief.reads == Reads::Committed => Phase::AuditRead { at: 0, end: None },
                Audit::ReadAll => Phase::AuditEnd,
                Audit::Skip => Phase::Finished,
            };
        }
    }

    fn next_operation(&mut self, now: Instant) -> Option<(Purpose, Invocation)> {
        let is_ending = self.stage == Phase::Finishing && self.brief.operations.is_none();
        if self.is_exhausted() || is_ending {
            return None;
        }
        let is_paced = self.stage == Phase::Paced;
        if self.has_room_to_look()
            && let Some((question, _)) = self.question.take_if(|(_, due)| !is_paced || *due <= now)
        {
            return Some(match question {
                Question::End => (Purpose::Look, Invocation::Tail),
                Question::Next => (Purpose::Consume, Invocation::Read { from: self.position }),
                Question::Again { from } => (Purpose::Look, Invocation::Read { from }),
            });
        }
        if !self.has_room_to_append() || !self.is_due(now) {
            return None;
        }
        if self.brief.kind.is_about_keys() {
            return Some((Purpose::Operate, self.objects.draw(&mut self.prng)));
        }
        self.question = self.draw_question().map(|question| (question, self.draw_moment(now)));
        let values = self.new_values();
        Some((Purpose::Append { values: values.len() as u64 }, Invocation::Append { values }))
    }

    /// Whether an append is due. If so, plans the next one for the next interval.
    fn is_due(&mut self, now: Instant) -> bool {
        let Some(pace) = self.brief.pace else { return true };
        if self.stage == Phase::Finishing {
            // The rest is invoked at once. Its due times only serve the measurement.
            self.slot.iter_mut().for_each(|slot| slot.due += pace);
            return true;
        }
        let slot = match self.slot {
            Some(slot) => slot,
            None => self.draw_slot(now, pace),
        };
        if now < slot.due {
            self.slot = Some(slot);
            return false;
        }
        self.slot = Some(self.draw_slot(slot.interval + pace, pace));
        true
    }

    fn draw_slot(&mut self, interval: Instant, pace: Duration) -> SendTime {
        let length = u64::try_from(pace.as_nanos()).expect("invariant: a pace is shorter than centuries");
        let due = interval + Duration::from_nanos(self.prng.below(length.max(1)));
        SendTime { interval, due }
    }

    fn draw_question(&mut self) -> Option<Question> {
        let drawn = self.prng.below(10);
        let known = self.position.saturating_sub(self.start);
        match drawn {
            _ if self.brief.reads == Reads::None => None,
            0..6 => None,
            6 | 7 if self.brief.reads == Reads::Tail => Some(Question::End),
            6 | 7 => Some(Question::Next),
            8 => Some(Question::Next),
            // A repeated read costs more in a long log, so there it is rarer.
            _ if known > SHORT_LOG && !self.prng.chance(SHORT_LOG, known) => Some(Question::Next),
            // A repeated read must return the same records. Half of these reads begin at the start of the log.
            _ if self.prng.chance(1, 2) => Some(Question::Again { from: self.start }),
            // The others may begin just below it, where another leader may still have records.
            _ => {
                let least = self.start.saturating_sub(1);
                Some(Question::Again { from: least + self.prng.below(self.position - least + 1) })
            }
        }
    }

    /// When to read: at once, or at a random time before the next append is due. A client that reads only right after
    /// its writes would never ask a leader that has been replaced since.
    fn draw_moment(&mut self, now: Instant) -> Instant {
        let Some(slot) = self.slot.filter(|slot| slot.due > now && self.brief.pace.is_some()) else { return now };
        match self.prng.chance(1, 2) {
            true => now,
            false => Instant(now.0 + self.prng.below(slot.due.0 - now.0)),
        }
    }

    fn new_values(&mut self) -> Vec<u64> {
        let count = self.prng.range(1..self.values_per_append_max + 1);
        let mut values = Vec::with_capacity(count as usize);
        for _ in 0..count {
            values.push(value::number(self.brief.client, self.sequence));
            self.sequence = self.sequence.checked_add(1).expect("invariant: a client writes fewer than 2³² values");
        }
        values
    }

    fn has_room_to_append(&self) -> bool {
        let appends = self.running.values().filter(|purpose| purpose.is_append()).count();
        match self.brief.kind {
            Kind::Append | Kind::Kv | Kind::Cas => self.running.is_empty(),
            Kind::Producer => appends < self.appends_in_flight_max,
        }
    }

    fn has_room_to_look(&self) -> bool {
        match self.brief.kind {
            Kind::Append | Kind::Kv | Kind::Cas => self.running.is_empty(),
            Kind::Producer => self.running.values().all(Purpose::is_append),
        }
    }

    fn is_exhausted(&self) -> bool {
        self.brief.operations.is_some_and(|operations| self.asked >= operations)
    }

    fn on_audited(&mut self, told: &Completion) {
        self.stage = match (self.stage, told) {
            (Phase::AuditEnd, Completion::Tail { end }) if *end > 0 => Phase::AuditRead { at: 0, end: Some(*end) },
            (Phase::AuditRead { at, end }, Completion::Read { next, .. })
                if end.map_or(*next > at, |end| *next < end) =>
            {
                Phase::AuditRead { at: *next, end }
            }
            // A node that has just started, or was just elected, may not know what is committed.
            (Phase::AuditRead { at, end: None }, Completion::Read { .. })
                if at < self.acked_end && self.audit_retries > 0 =>
            {
                self.audit_retries -= 1;
                Phase::AuditWait { at, due: None }
            }
            (Phase::AuditKeys { key }, Completion::Got { .. }) if key + 1 < self.objects.keys().end => {
                Phase::AuditKeys { key: key + 1 }
            }
            _ => Phase::Finished,
        };
    }
}

/// The pause before the audit reads again.
const AUDIT_RETRY_AFTER: Duration = Duration::from_millis(100);

/// How often it does so: for longer than a few elections. Then an acknowledged value counts as lost.
const AUDIT_RETRIES_MAX: u32 = 200;

/// The most records in a log that clients read again at the full rate.
const SHORT_LOG: u64 = 4096;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::ClientId;

    /// A workload that has appended one value, at offset 4, and begins its audit.
    fn audited() -> Workload {
        let mut workload = Workload::new(
            ClientWork {
                client: ClientId(0),
                kind: Kind::Append,
                operations: Some(1),
                pace: None,
                value_bytes: 8,
                reads: Reads::Committed,
                audit: Audit::ReadAll,
            },
            Prng::new(1, 1),
        );
        let (append, _) = workload.next(Instant::ZERO).expect("an append");
        workload.on_returned(append, &Outcome::Ok(Completion::Appended { offset: 4 }));
        workload.finish();
        workload
    }

    fn read(workload: &mut Workload, now: Instant, next: u64) {
        let (serial, ask) = workload.next(now).expect("a read");
        assert!(matches!(ask, Invocation::Read { .. }));
        workload.on_returned(serial, &Outcome::Ok(Completion::Read { values: Vec::new(), next }));
    }

    #[test]
    fn audit_reads_again_until_it_has_passed_all_acknowledged_values() {
        let mut workload = audited();
        read(&mut workload, Instant::ZERO, 0);
        assert_eq!(workload.next(Instant::ZERO), None, "a pause");
        let due = workload.deadline().expect("the end of the pause");
        read(&mut workload, due, 5);
        assert!(!workload.is_done(), "more may come");
        read(&mut workload, due, 5);
        assert!(workload.is_done());
    }

    #[test]
    fn audit_ends_though_an_acknowledged_value_is_lost() {
        let mut workload = audited();
        let mut now = Instant::ZERO;
        for _ in 0..=AUDIT_RETRIES_MAX {
            read(&mut workload, now, 0);
            workload.next(now);
            now = workload.deadline().unwrap_or(now);
        }
        assert!(workload.is_done());
    }

    #[test]
    fn audit_continues_at_the_start_of_a_cleaned_log() {
        let mut workload = audited();
        let (serial, _) = workload.next(Instant::ZERO).expect("a read");
        workload.skip_to(3);
        workload.on_returned(serial, &Outcome::Failed);
        assert_eq!(workload.next(Instant::ZERO).map(|(_, ask)| ask), Some(Invocation::Read { from: 3 }));
    }
}
