//! The process of a model command: lines to its standard input, and lines from its standard output.
//!
//! Each wait ends when a limit is reached or a signal comes. The process keeps kraftbed's standard error, so the user
//! sees its own messages. It is killed with all its children when this is dropped.
#![expect(clippy::disallowed_types, reason = "a process is waited for in real time")]

use std::io::{self, ErrorKind, Read, Write};
use std::os::fd::{AsFd, BorrowedFd};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};

use crate::history::engine::Exhausted;
use crate::history_files::reading::Watch;
use crate::os::group::Guard;
use crate::os::usage::GroupMeter;

/// The reason for which a model has not answered.
#[derive(Debug)]
pub(super) enum Failure {
    Exhausted(Exhausted),
    /// The model is at fault. The text continues the words "the model".
    Broken(String),
}

/// A running command.
pub(super) struct ModelProcess<'w> {
    leader: Child,
    guard: Option<Guard>,
    input: Option<ChildStdin>,
    output: ChildStdout,
    /// The bytes that were read beyond the last line.
    unread: Vec<u8>,
    watch: &'w Watch<'w>,
    bytes_max: u64,
    meter: GroupMeter,
    measured_at: Instant,
    resident_bytes: u64,
    /// The times at which the wait for this line began, and at which the command last computed.
    asked_at: Instant,
    busy_at: Instant,
    /// The limit that has cut an exchange short. After it, lines cannot be matched with their questions.
    exhausted: Option<Exhausted>,
}

impl<'w> ModelProcess<'w> {
    /// Starts a command line with `sh`.
    pub fn start(line: &str, watch: &'w Watch<'w>, bytes_max: u64) -> io::Result<ModelProcess<'w>> {
        let mut command = Command::new("sh");
        command.args(["-c", line]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let (mut leader, guard) = Guard::start(&mut command)?;
        let input = leader.stdin.take().expect("invariant: the input is a pipe");
        let output = leader.stdout.take().expect("invariant: the output is a pipe");
        rustix::io::ioctl_fionbio(&input, true)?;
        let now = Instant::now();
        Ok(ModelProcess {
            meter: GroupMeter::new(leader.id()),
            leader,
            guard: Some(guard),
            input: Some(input),
            output,
            unread: Vec::new(),
            watch,
            bytes_max,
            measured_at: now,
            resident_bytes: 0,
            asked_at: now,
            busy_at: now,
            exhausted: None,
        })
    }

    /// Writes a line, which ends in a newline, and reads the answer.
    pub fn exchange(&mut self, mut line: &[u8]) -> Result<Vec<u8>, Failure> {
        self.expect_turn()?;
        self.asked_at = Instant::now();
        self.busy_at = self.asked_at;
        while !line.is_empty() {
            let input = self.input.as_mut().expect("invariant: no question follows the end");
            match input.write(line) {
                Ok(count) => line = &line[count..],
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {
                    is_ready(input.as_fd(), PollFlags::OUT);
                    self.check_limits()?;
                }
                Err(_) => return Err(self.ended("input")),
            }
        }
        self.read_line()
    }

    /// Reads a line without its newline.
    pub fn read_line(&mut self) -> Result<Vec<u8>, Failure> {
        let mut searched = 0;
        loop {
            if let Some(length) = self.unread[searched..].iter().position(|&byte| byte == b'\n') {
                let rest = self.unread.split_off(searched + length + 1);
                let mut line = std::mem::replace(&mut self.unread, rest);
                line.pop();
                return Ok(line);
            }
            searched = self.unread.len();
            self.check_limits()?;
            if !self.read_some() {
                return Err(self.ended("output"));
            }
        }
    }

    /// Ends the command's input. An error if it has printed more lines than it was asked for: then answers may have
    /// been taken for those to other questions.
    pub fn finish(&mut self) -> Result<(), Failure> {
        self.expect_turn()?;
        self.input = None;
        let began = Instant::now();
        while self.unread.is_empty() && began.elapsed() < GRACE && !self.watch.is_over() && self.read_some() {}
        self.expect_turn()
    }

    /// The memory of the command when it was last measured.
    pub fn resident_bytes(&self) -> u64 {
        self.resident_bytes
    }

    /// Waits a moment for output, and keeps it. False at the end of the output.
    fn read_some(&mut self) -> bool {
        if !is_ready(self.output.as_fd(), PollFlags::IN) {
            return true;
        }
        let mut chunk = [0; CHUNK_BYTES];
        match self.output.read(&mut chunk) {
            Ok(count) => {
                self.unread.extend_from_slice(&chunk[..count]);
                count > 0
            }
            Err(error) => error.kind() == ErrorKind::Interrupted,
        }
    }

    /// An error unless each question has had one answer.
    fn expect_turn(&self) -> Result<(), Failure> {
        if let Some(why) = self.exhausted {
            return Err(Failure::Exhausted(why));
        }
        if self.unread.is_empty() {
            return Ok(());
        }
        let found = excerpt(&self.unread);
        Err(Failure::Broken(format!(
            "printed the further line {found}: expected one line for each question, and other output on standard error"
        )))
    }

    fn check_limits(&mut self) -> Result<(), Failure> {
        if self.watch.is_over() {
            return Err(Failure::Exhausted(*self.exhausted.insert(Exhausted::Time)));
        }
        if self.measured_at.elapsed() >= MEASURING_INTERVAL {
            let usage = self.meter.read();
            self.measured_at = Instant::now();
            self.resident_bytes = usage.resident_bytes;
            // Without `/proc`, a command counts as busy.
            if usage.resident_bytes == 0 || usage.is_runnable() {
                self.busy_at = self.measured_at;
            }
        }
        if self.resident_bytes + self.unread.capacity() as u64 > self.bytes_max {
            return Err(Failure::Exhausted(*self.exhausted.insert(Exhausted::Memory)));
        }
        let hang = match () {
            () if self.busy_at.elapsed() > IDLE_MAX => {
                format!("has been idle for {} s: expected a line. Does it flush its output?", IDLE_MAX.as_secs())
            }
            () if self.asked_at.elapsed() > BUSY_MAX => {
                format!("has computed for {} s: expected a line", BUSY_MAX.as_secs())
            }
            () => return Ok(()),
        };
        Err(Failure::Broken(hang))
    }

    /// The failure of a command that has closed its input or its output.
    #[expect(clippy::disallowed_methods, reason = "the exit follows the end of the pipes by a moment")]
    fn ended(&mut self, pipe: &str) -> Failure {
        let began = Instant::now();
        while began.elapsed() < GRACE {
            if let Ok(Some(status)) = self.leader.try_wait() {
                return Failure::Broken(format!("ended ({status}): expected a line"));
            }
            std::thread::sleep(EXIT_INTERVAL);
        }
        Failure::Broken(format!("closed its {pipe}: expected a line"))
    }
}

impl Drop for ModelProcess<'_> {
    fn drop(&mut self) {
        if let Some(guard) = self.guard.take() {
            guard.kill(&mut self.leader);
        }
    }
}

/// The beginning of a line, in backticks.
pub(super) fn excerpt(bytes: &[u8]) -> String {
    let line = bytes.split(|&byte| byte == b'\n').next().unwrap_or_default();
    let shown = String::from_utf8_lossy(&line[..line.len().min(EXCERPT_BYTES)]);
    format!("`{shown}{}`", if line.len() > EXCERPT_BYTES { "…" } else { "" })
}

/// Waits until a pipe is ready or closed, but no longer than [`LOOK_INTERVAL`].
fn is_ready(pipe: BorrowedFd<'_>, flags: PollFlags) -> bool {
    poll(&mut [PollFd::new(&pipe, flags)], Some(&LOOK_INTERVAL)).is_ok_and(|ready| ready > 0)
}

/// The longest wait between two looks at the limits.
const LOOK_INTERVAL: Timespec = Timespec { tv_sec: 0, tv_nsec: 50_000_000 };

const MEASURING_INTERVAL: Duration = Duration::from_millis(100);

/// How long a command may neither answer nor compute.
const IDLE_MAX: Duration = Duration::from_secs(5);

/// How long a command may take for one line. Its start may include a compilation.
const BUSY_MAX: Duration = Duration::from_secs(60);

/// How long a command may run after the end of its input or output.
const GRACE: Duration = Duration::from_secs(1);

const EXIT_INTERVAL: Duration = Duration::from_millis(5);

const CHUNK_BYTES: usize = 8192;

const EXCERPT_BYTES: usize = 200;
