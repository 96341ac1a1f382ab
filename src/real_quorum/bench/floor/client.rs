//! The floor's client: it keeps a number of records under way, or sends each record when it is due.

use std::collections::VecDeque;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use crate::os::readable::await_input;
use crate::real_quorum::bench::floor::LENGTH_BYTES;
use crate::real_quorum::bench::round::{Round, Schedule};
use crate::report::bench::case::Load;
use crate::server::clock::Clock;
use crate::server::load::meter::Meter;
use crate::server::load::pace::Pace;
use crate::server::signals::Interrupt;
use crate::time::Instant;

/// The connection to the floor's leader.
pub(super) struct Client {
    stream: TcpStream,
    clock: Clock,
    load: Load,
    frame_bytes: usize,
    /// Whole frames, to be sent a part of.
    frames: Vec<u8>,
    in_flight_max: u64,
    sent: u64,
    acked: u64,
    writes: u64,
    /// The time of each write whose records are not all acknowledged, and the records sent by then.
    moments: VecDeque<(Instant, u64)>,
}

impl Client {
    /// Connects to the leader at this port.
    pub fn connect(port: u16, frame_bytes: usize, load: Load) -> io::Result<Client> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(ANSWER_WITHIN))?;
        stream.set_write_timeout(Some(ANSWER_WITHIN))?;
        stream.write_all(b"C")?;
        let value_bytes = u32::try_from(frame_bytes - LENGTH_BYTES).expect("invariant: records are small");
        let mut frame = value_bytes.to_be_bytes().to_vec();
        frame.resize(frame_bytes, 7);
        let in_flight_max = match load {
            Load::InFlight { records, .. } => records,
            Load::Rate(_) => (BUFFER_BYTES / frame_bytes) as u64,
        };
        let frames = frame.repeat(in_flight_max.min((BURST_BYTES / frame_bytes + 1) as u64) as usize);
        let (clock, moments) = (Clock::start(), VecDeque::new());
        Ok(Client { stream, clock, load, frame_bytes, frames, in_flight_max, sent: 0, acked: 0, writes: 0, moments })
    }

    /// Makes the load for the time of one round.
    pub fn run(&mut self, schedule: Schedule, interrupt: &Interrupt) -> io::Result<Round> {
        let (start, writes_before) = (self.clock.monotonic(), self.writes);
        let mut meter = Meter::new(start, Some(schedule.window()));
        match self.load {
            Load::InFlight { .. } => {
                while self.clock.monotonic().since(start) < schedule.time {
                    interrupt.check()?;
                    self.send_up_to(u64::MAX)?;
                    self.receive(|sent_at, now, numbers| meter.record(sent_at, now, numbers.end - numbers.start))?;
                }
            }
            Load::Rate(rate) => self.keep_rate(rate, schedule, start, &mut meter, interrupt)?,
        }
        let (end, requests) = (self.clock.monotonic(), self.writes - writes_before);
        Ok(Round { took: end.since(start), acknowledged: meter.finish(end), requests, ..Round::default() })
    }

    /// Returns when all records that were sent are acknowledged. As at the quorum's client, the first one is due after one interval.
    fn keep_rate(
        &mut self,
        rate: u64,
        schedule: Schedule,
        start: Instant,
        meter: &mut Meter,
        interrupt: &Interrupt,
    ) -> io::Result<()> {
        let (pace, first) = (Pace::PerSecond(rate as f64), self.sent);
        let due = |number: u64| pace.due(start, number - first + 1);
        let (mut end, limit) = (first + schedule.records_at(rate), start + schedule.time_limit(self.load));
        while self.acked < end {
            interrupt.check()?;
            let now = self.clock.monotonic();
            self.send_up_to(end.min(first + pace.due_by(start, now) - 1))?;
            if now >= limit {
                end = self.sent;
            }
            let may_send = self.sent < end.min(self.acked + self.in_flight_max);
            let has_answer = match may_send {
                true => await_input(&self.stream, self.clock.until(due(self.sent)))?,
                false => self.acked < self.sent,
            };
            if has_answer {
                self.receive(|_, now, numbers| numbers.for_each(|number| meter.record(due(number), now, 1)))?;
            }
        }
        Ok(())
    }

    /// Sends the records below this number, as far as they may be under way.
    fn send_up_to(&mut self, end: u64) -> io::Result<()> {
        let end = end.min(self.acked + self.in_flight_max);
        while self.sent < end {
            let count = (end - self.sent).min((self.frames.len() / self.frame_bytes) as u64);
            self.sent += count;
            self.moments.push_back((self.clock.monotonic(), self.sent));
            self.writes += 1;
            self.stream.write_all(&self.frames[..count as usize * self.frame_bytes]).map_err(name_silence)?;
        }
        Ok(())
    }

    /// Waits for one acknowledgement. `on_acked` gets the time of a write, this moment, and the numbers of the write's records.
    fn receive(&mut self, mut on_acked: impl FnMut(Instant, Instant, std::ops::Range<u64>)) -> io::Result<()> {
        let mut committed = [0; 8];
        self.stream.read_exact(&mut committed).map_err(name_silence)?;
        let (acked, now) = (u64::from_be_bytes(committed) / self.frame_bytes as u64, self.clock.monotonic());
        while let Some(&(sent_at, until)) = self.moments.front() {
            on_acked(sent_at, now, self.acked..until.min(acked));
            self.acked = until.min(acked);
            if until > acked {
                break;
            }
            self.moments.pop_front();
        }
        Ok(())
    }
}

/// Puts the timeout of a socket into words.
fn name_silence(error: io::Error) -> io::Error {
    match error.kind() {
        ErrorKind::WouldBlock => io::Error::other(format!("its leader has not answered within {ANSWER_WITHIN:?}")),
        _ => error,
    }
}

const ANSWER_WITHIN: Duration = Duration::from_secs(30);

/// Bytes that the client writes at once.
const BURST_BYTES: usize = 64 << 10;

/// The most bytes under way at a rate. (Kafka: `buffer.memory`.)
const BUFFER_BYTES: usize = 32 << 20;
