//! The process of a core: it gets a line, and must answer with a line in time.
//!
//! Standard input and standard output are one socket and not two pipes, because a socket has timeouts, and shows
//! whether the core has sent a line without being asked.
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "processes have clocks and threads")]

use std::io::{ErrorKind, Read};
use std::net::Shutdown;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use memchr::memchr;
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;
use rustix::net::{RecvFlags, SendFlags};
use rustix::process::Signal;

use crate::adapters::builds;
use crate::adapters::processes::group::{GRACE, Group, POLL};
use crate::adapters::processes::limits::{self, INTERVAL, Limits, Waited};
use crate::adapters::shipped::Shipped;
use crate::sim::adapter_protocol::core::shown;
use crate::sim::adapter_protocol::host::CRASH_CHARS_MAX;
use crate::sim::adapter_protocol::{CoreError, Rule};
use crate::text::stack;

/// The running process of a core. When this is dropped, the process's input ends. If it still runs after that, it is
/// killed.
#[derive(Debug)]
pub struct Process {
    group: Group,
    socket: UnixStream,
    /// How long an answer may take.
    patience: Duration,
    /// Bytes that have arrived and were not returned.
    buffer: Vec<u8>,
    /// The memory for one read.
    piece: Vec<u8>,
    has_answered: bool,
    /// The answer to all further lines, which the runs of other threads may still send.
    given_up: Option<CoreError>,
    pub(crate) stop: Option<Stop>,
    log: Arc<Mutex<Log>>,
}

/// Why a process has given no answer, for a caller with messages of its own.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Stop {
    Late(Duration),
    TooLarge,
    Killed,
    Ended(ExitStatus),
}

/// The end of what a process wrote to its standard error.
#[derive(Debug, Default)]
struct Log {
    text: Vec<u8>,
    /// The number of bytes before `text` that were not kept.
    dropped_bytes: usize,
    /// Go prints all goroutines after a fatal error, so the error itself may be among those bytes.
    fatal_error: Option<String>,
    is_over: bool,
}

impl Log {
    fn shorten(&mut self) {
        if self.text.len() > LOG_BYTES_MAX {
            let fatal_error = stack::fatal_error_of_go(&String::from_utf8_lossy(&self.text));
            self.fatal_error = fatal_error.or(self.fatal_error.take());
        }
        self.dropped_bytes += self.text.drain(..self.text.len().saturating_sub(LOG_BYTES_MAX)).len();
    }
}

impl Process {
    /// Starts a command as a shell does.
    pub fn start(command: &str, patience: Duration) -> Result<Process, CoreError> {
        let refused = |error| CoreError::Silent(format!("the core {command:?} cannot be started: {error}"));
        Process::spawn(command, patience).map_err(refused)
    }

    /// The same with the error of the operating system.
    pub(crate) fn spawn(command: &str, patience: Duration) -> std::io::Result<Process> {
        let (socket, theirs) = UnixStream::pair()?;
        let input: OwnedFd = theirs.try_clone()?.into();
        let output: OwnedFd = theirs.into();
        #[cfg(target_vendor = "apple")]
        rustix::net::sockopt::set_socket_nosigpipe(&socket, true)?;
        socket.set_read_timeout(Some(INTERVAL))?;
        let mut group =
            Group::start(Command::new("sh").args(["-c", command]).stdin(input).stdout(output).stderr(Stdio::piped()))?;
        let log = Arc::new(Mutex::new(Log::default()));
        let stderr = group.leader.stderr.take().expect("invariant: standard error is piped");
        let kept = Arc::clone(&log);
        std::thread::spawn(move || keep_log(stderr, &kept));
        Ok(Process {
            group,
            socket,
            patience,
            buffer: Vec::new(),
            piece: vec![0; PIECE_BYTES],
            has_answered: false,
            given_up: None,
            stop: None,
            log,
        })
    }

    /// Gives a line to the core and waits for its answer.
    pub fn exchange(&mut self, line: &[u8]) -> Result<Vec<u8>, CoreError> {
        self.given_up.clone().map_or(Ok(()), Err)?;
        self.expect_silence()?;
        self.send(line)?;
        let answer = compact(self.answer(line)?);
        self.has_answered = true;
        Ok(answer)
    }

    /// Sends a line, and takes what arrives meanwhile: a core may answer the first messages of a line before it has
    /// read the last one. If both only wrote, both would wait for ever.
    fn send(&mut self, asked: &[u8]) -> Result<(), CoreError> {
        let (line, mut waited) = ([asked, b"\n"].concat(), Waited::start());
        let mut rest = &line[..];
        while !rest.is_empty() {
            match send_at_once(&self.socket, rest) {
                Ok(count) => rest = &rest[count..],
                Err(Errno::AGAIN) => {
                    self.check_limits(&mut waited, asked, "does not read its standard input")?;
                    let mut sockets = [PollFd::new(&self.socket, PollFlags::IN | PollFlags::OUT)];
                    let _ = poll(&mut sockets, Timespec::try_from(INTERVAL).ok().as_ref());
                    if sockets[0].revents().contains(PollFlags::IN) {
                        self.receive(asked)?;
                    }
                }
                Err(Errno::INTR) => {}
                Err(_) => return Err(self.explain_end(asked)),
            }
            // A core can end its answer only after it has read the closing bracket, the last byte but one.
            if rest.len() > 1 && memchr(b'\n', &self.buffer).is_some() {
                let said = shown(&self.buffer);
                return Err(
                    Rule::SpeakWhenAsked.broken(format!("the core answered before it had read the whole line: {said}"))
                );
            }
        }
        Ok(())
    }

    /// Adds the bytes that arrive within [`INTERVAL`] to the buffer. Returns the place of the first newline among them.
    fn receive(&mut self, asked: &[u8]) -> Result<Option<usize>, CoreError> {
        let arrived = match self.socket.read(&mut self.piece).map_err(|error| error.kind()) {
            Ok(count @ 1..) => &self.piece[..count],
            Err(ErrorKind::Interrupted | ErrorKind::WouldBlock | ErrorKind::TimedOut) => return Ok(None),
            Ok(0) | Err(_) => return Err(self.explain_end(asked)),
        };
        let end = memchr(b'\n', arrived).map(|end| self.buffer.len() + end);
        if end.unwrap_or(self.buffer.len() + arrived.len()) > LINE_BYTES_MAX {
            return Err(self.refuse_long_line());
        }
        self.buffer.extend_from_slice(arrived);
        Ok(end)
    }

    /// The id of the process, and of its group.
    pub(crate) fn id(&self) -> u32 {
        self.group.leader.id()
    }

    /// The process's standard error since the last call.
    pub fn take_log(&mut self) -> String {
        let mut log = self.log.lock().expect("invariant: nothing panics while it logs");
        log.shorten();
        let text = String::from_utf8_lossy(&std::mem::take(&mut log.text)).into_owned();
        match std::mem::take(&mut log.dropped_bytes) {
            0 => text,
            bytes => format!("kraftbed: {bytes} bytes are left out; the limit is {} KiB\n{text}", LOG_BYTES_MAX >> 10),
        }
    }

    /// Ends the input, and says how the process ends; `None` if it does not within five seconds.
    pub fn end(mut self) -> Option<ExitStatus> {
        let _ = self.socket.shutdown(Shutdown::Write);
        let status = self.group.wait();
        self.group.kill();
        status
    }

    /// Fails if the core has written anything since its last answer.
    pub fn expect_silence(&mut self) -> Result<(), CoreError> {
        let mut more = [0; 512];
        let flags = RecvFlags::DONTWAIT;
        if let Ok((count, _)) = rustix::net::recv(&self.socket, &mut more, flags) {
            self.buffer.extend_from_slice(&more[..count]);
        }
        match self.buffer.is_empty() {
            true => Ok(()),
            false => Err(Rule::SpeakWhenAsked.broken(format!("nothing was asked; it says {}", shown(&self.buffer)))),
        }
    }

    fn answer(&mut self, asked: &[u8]) -> Result<Vec<u8>, CoreError> {
        let (mut waited, mut end) = (Waited::start(), memchr(b'\n', &self.buffer));
        loop {
            if let Some(end) = end {
                let rest = self.buffer.split_off(end + 1);
                self.buffer.truncate(end);
                return Ok(std::mem::replace(&mut self.buffer, rest));
            }
            self.check_limits(&mut waited, asked, "has not answered")?;
            end = self.receive(asked)?;
        }
    }

    fn refuse_long_line(&mut self) -> CoreError {
        self.group.kill();
        let beginning = String::from_utf8_lossy(&std::mem::take(&mut self.buffer)[..QUOTED_BYTES]).into_owned();
        let limit = LINE_BYTES_MAX >> 20;
        Rule::ValidJson
            .broken(format!("the core's line is longer than the limit of {limit} MiB; it begins with {beginning}"))
    }

    /// Kills a core that is late, or has too much memory.
    fn check_limits(&mut self, waited: &mut Waited, asked: &[u8], what: &str) -> Result<(), CoreError> {
        if let Some(within) = waited.exceeds(self.patience) {
            self.stop = Some(Stop::Late(within));
            // Most languages keep what is written to a pipe until there is much of it.
            let hint = if self.has_answered { "" } else { "; does it flush standard output after each line?" };
            let error = self.give_up(format!("the core {what} within {within:?}; it was asked {}{hint}", shown(asked)));
            // After a signal the runs do not count, so only this warning shows the hang.
            if limits::is_interrupted() && self.has_answered {
                let last = self.last_words().map_or(String::new(), |line| format!("; its last output: {line}"));
                builds::remember_warnings([format!("a core did not answer, and was killed{last}")].into_iter());
            }
            return Err(error);
        }
        if let Some(bytes) = self.group.excess_memory_bytes() {
            self.stop = Some(Stop::TooLarge);
            let (found, limit) = (bytes.div_ceil(1 << 20), Limits::current().memory_bytes_max >> 20);
            return Err(
                self.give_up(format!("the core has {found} MiB of memory, and --core-memory allows {limit} MiB"))
            );
        }
        Ok(())
    }

    /// Kills the core, and waits for the rest of its standard error.
    fn give_up(&mut self, why: String) -> CoreError {
        self.group.kill();
        self.last_words();
        self.given_up.insert(CoreError::Silent(why)).clone()
    }

    /// Explains how a core has ended that should still run.
    fn explain_end(&mut self, asked: &[u8]) -> CoreError {
        let status = self.group.wait();
        self.stop = status.map(|status| if is_killed(status) { Stop::Killed } else { Stop::Ended(status) });
        let end = match status {
            // A shell ends so if it finds no such command, or may not run it.
            Some(status) if !self.has_answered && matches!(status.code(), Some(126 | 127)) => {
                let why = self.last_words().unwrap_or_else(|| status.to_string());
                return CoreError::Silent(format!(
                    "the core cannot be started: {why}; kraftbed itself has {}",
                    Shipped::names()
                ));
            }
            Some(status) if is_killed(status) => {
                let why = "the core was killed from outside, as the kernel does when memory runs out";
                return self.give_up(format!("{why}; it was asked {}", shown(asked)));
            }
            Some(status) if status.code() == Some(EXIT_UNDECIDED) => {
                return self.give_up(format!(
                    "the core cannot go on: {}",
                    self.last_words().unwrap_or_else(|| status.to_string())
                ));
            }
            Some(status) => status.to_string(),
            None => "it has closed its standard output".to_owned(),
        };
        let beginning = match self.buffer.is_empty() {
            true => String::new(),
            false => format!(" after the beginning of an answer, {}", shown(&self.buffer)),
        };
        let is_spinning = status.and_then(|status| status.code()) == Some(EXIT_SPINS);
        let last = if is_spinning { self.last_line() } else { self.last_words() };
        let last = last.map_or(String::new(), |line| format!("with {line} "));
        CoreError::Ended(format!("{last}({end}){beginning}; it was asked {}", shown(asked)))
    }

    /// The reason for its end, from its standard error.
    fn last_words(&self) -> Option<String> {
        let log = self.whole_log();
        let text = String::from_utf8_lossy(&log.text);
        stack::fatal_error_of_go(&text).or(log.fatal_error.clone()).or_else(|| last_words(&text))
    }

    /// The last line of its standard error, with all frames that the line names.
    fn last_line(&self) -> Option<String> {
        let text = String::from_utf8_lossy(&self.whole_log().text).into_owned();
        Some(text.trim_end().lines().last()?.chars().take(CRASH_CHARS_MAX).collect())
    }

    /// Waits for the end of its standard error.
    fn whole_log(&self) -> MutexGuard<'_, Log> {
        let until = Instant::now() + LOG_WAIT;
        while Instant::now() < until && !self.log.lock().expect("invariant: nothing panics while it logs").is_over {
            std::thread::sleep(POLL);
        }
        self.log.lock().expect("invariant: nothing panics while it logs")
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.socket.shutdown(Shutdown::Both);
        if self.group.wait().is_none() {
            let warning =
                format!("a core was killed, because it still ran after the end of its input; the limit is {GRACE:?}");
            builds::remember_warnings([warning].into_iter());
        }
    }
}

/// Sends as much as the socket has room for. If the core has ended, the result is an error and not SIGPIPE.
#[cfg(not(target_vendor = "apple"))]
fn send_at_once(socket: &UnixStream, bytes: &[u8]) -> Result<usize, Errno> {
    rustix::net::send(socket, bytes, SendFlags::DONTWAIT | SendFlags::NOSIGNAL)
}

/// The same for macOS, where the socket has both settings: `send` ignores `DONTWAIT`, and [`Process::spawn`] turns SIGPIPE off.
#[cfg(target_vendor = "apple")]
fn send_at_once(socket: &UnixStream, bytes: &[u8]) -> Result<usize, Errno> {
    rustix::io::ioctl_fionbio(socket, true)?;
    let sent = rustix::net::send(socket, bytes, SendFlags::empty());
    rustix::io::ioctl_fionbio(socket, false)?;
    sent
}

/// Keeps the end of what is written to standard error.
fn keep_log(mut stderr: impl Read, log: &Mutex<Log>) {
    let mut piece = [0; 4096];
    while let Ok(count @ 1..) = stderr.read(&mut piece) {
        let mut log = log.lock().expect("invariant: nothing panics while it logs");
        log.text.extend_from_slice(&piece[..count]);
        if log.text.len() > LOG_BYTES_MAX * 2 {
            log.shorten();
        }
    }
    log.lock().expect("invariant: nothing panics while it logs").is_over = true;
}

/// The line without a byte order mark, and without spaces around its answers. So an answer has the same bytes when it
/// comes alone and when it comes with others.
fn compact(line: Vec<u8>) -> Vec<u8> {
    let text = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&line).trim_ascii();
    let answers = text.strip_prefix(b"[").and_then(|text| text.strip_suffix(b"]")).map(<[u8]>::trim_ascii);
    let shorter = answers.filter(|answers| answers.len() + 2 < line.len());
    let shorter = shorter.map(|answers| [b"[", answers, b"]"].concat());
    shorter.unwrap_or(line)
}

/// The reason why a program ended: usually its last line that is not empty. A program in JavaScript, Java, Go or Rust may end with a
/// stack, its version or a hint. Then the reason is the last line that names an error. The message of Rust is in the line after it.
/// For Python, the place in the source is added, which is in an earlier line.
fn last_words(text: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    // `go run` adds a line to what the program has said.
    if lines.len() > 1 {
        lines.pop_if(|last| last.starts_with("exit status "));
    }
    let end = lines.last()?;
    let is_go = end.contains(" +0x");
    let has_more = is_go || ["at ", "... ", "note: ", "Node.js v"].iter().any(|word| end.starts_with(word));
    // A function in a stack of Go may be called `checkError`.
    let names_error = |line: &&str| match is_go {
        true => line.starts_with("panic: ") || line.starts_with("fatal error: "),
        false => {
            !line.starts_with("at ") && ["Error", "Exception", "panicked at "].iter().any(|word| line.contains(word))
        }
    };
    let found = lines.iter().rposition(names_error).filter(|_| has_more).unwrap_or(lines.len() - 1);
    let last = shown(lines[found].as_bytes());
    if let Some(message) = lines.get(found + 1).filter(|_| last.contains("panicked at ") && last.ends_with(':')) {
        return Some(format!("{last} {}", shown(message.as_bytes())));
    }
    let mut before = lines[..found].iter().rev().take_while(|line| !line.starts_with("Traceback"));
    let place = before.find(|line| line.starts_with("File \""));
    Some(place.map_or(last.clone(), |place| format!("{last} ({})", shown(place.as_bytes()))))
}

/// Whether SIGKILL has ended a process, or the last command of a shell. No core ends itself in this way.
fn is_killed(status: ExitStatus) -> bool {
    let kill = Signal::KILL.as_raw();
    status.signal() == Some(kill) || status.code() == Some(128 + kill)
}

/// The exit code by which an adapter leaves its runs undecided: `EX_TEMPFAIL` of sysexits.h.
const EXIT_UNDECIDED: i32 = 75;

/// The exit code by which an adapter reports an endless loop of a node.
const EXIT_SPINS: i32 = 76;

/// How long standard error may stay open after the process has ended.
const LOG_WAIT: Duration = Duration::from_secs(2);

/// How much is read at a time.
const PIECE_BYTES: usize = 256 << 10;

/// The longest line of a core.
const LINE_BYTES_MAX: usize = 64 << 20;

/// How much of a longer line is quoted.
const QUOTED_BYTES: usize = 32;

/// How much of standard error is kept.
const LOG_BYTES_MAX: usize = 256 << 10;

#[cfg(test)]
mod tests {
    use super::*;

    fn ask_twice(command: &str, patience: Duration) -> Result<Vec<u8>, CoreError> {
        let mut process = Process::start(command, patience).expect("there is a shell");
        process.exchange(b"one")?;
        process.exchange(b"two")
    }

    /// Enough for a machine that does much else.
    const PATIENCE: Duration = Duration::from_secs(30);

    #[test]
    fn a_line_in_is_a_line_out() {
        assert_eq!(ask_twice("cat", PATIENCE), Ok(b"two".to_vec()));
    }

    #[test]
    fn spaces_around_answers_mean_nothing() {
        for (told, expected) in [
            ("[{\"next\": 1}]", "[{\"next\": 1}]"),
            ("\u{feff} [ {}, {} ] \r", "[{}, {}]"),
            ("[]", "[]"),
            ("ready ", "ready "),
        ] {
            assert_eq!(compact(told.into()), expected.as_bytes(), "{told}");
        }
    }

    #[test]
    fn a_core_may_answer_before_it_has_read_the_whole_line() {
        let mut process = Process::start("cat", Duration::from_secs(10)).expect("there is a shell");
        for length in [4 << 20, 3] {
            let line = vec![b'x'; length];
            assert!(process.exchange(&line).is_ok_and(|answer| answer == line), "{length} bytes");
        }
    }

    #[test]
    fn a_core_that_answers_without_reading_is_quoted() {
        let mut process = Process::start("yes", Duration::from_secs(10)).expect("there is a shell");
        let error = process.exchange(&vec![b'x'; 4 << 20]).unwrap_err().to_string();
        assert!(error.starts_with("rule 1, speak when asked: "), "{error}");
    }

    #[test]
    fn a_core_that_speaks_unasked_is_quoted() {
        let command = "while read line; do echo $line; echo and more; done";
        let mut process = Process::start(command, PATIENCE).expect("there is a shell");
        process.exchange(b"one").expect("an answer");
        // The second line comes some time after the first.
        let error = (0..3000).find_map(|_| {
            std::thread::sleep(POLL);
            process.expect_silence().err()
        });
        let error = error.expect("a second line").to_string();
        assert_eq!(error, "rule 1, speak when asked: nothing was asked; it says and more\n");
    }

    #[test]
    fn a_core_that_ends_leaves_its_last_words() {
        let command = "read line; echo $line; read line; echo no idea >&2; exit 3";
        let error = ask_twice(command, PATIENCE).unwrap_err();
        let expected = "the core has ended with no idea (exit status: 3); it was asked two";
        assert!(matches!(error, CoreError::Ended(_)), "{error:?}");
        assert_eq!(error.to_string(), expected);
    }

    #[test]
    fn last_words_name_the_error_in_every_language() {
        for (text, expected) in [
            (
                "Traceback (most recent call last):\n  File \"a.py\", line 3\n    x()\nKeyError: 7\n",
                "KeyError: 7 (File \"a.py\", line 3)",
            ),
            ("throw new Error('no')\n^\n\nError: no\n    at a.js:1:7\n\nNode.js v20.20.2\n", "Error: no"),
            (
                "\nthread 'main' panicked at a.rs:2:5:\nno\nnote: run with `RUST_BACKTRACE=1`\n",
                "thread 'main' panicked at a.rs:2:5: no",
            ),
            ("panic: no\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:3 +0x1d\n", "panic: no"),
            ("java.io.IOException: no\n\tat ErrorTest.main(ErrorTest.java:5)\n", "java.io.IOException: no"),
            ("panic: no\n\ngoroutine 1 [running]:\nmain.checkError(...)\n\t/a.go:3 +0x1d\n", "panic: no"),
            (
                "fatal error: deadlock!\n\ngoroutine 1 [select]:\nmain.main()\n\t/a.go:3 +0x1d\nexit status 2\n",
                "fatal error: deadlock!",
            ),
            ("2026/12/23 10:00:00 no port\nexit status 1\n", "2026/12/23 10:00:00 no port"),
            ("n1: TimeoutError, trying again\na.c:3: Assertion `x' failed.\n", "a.c:3: Assertion `x' failed."),
            ("hello\nno idea\n\n", "no idea"),
        ] {
            assert_eq!(last_words(text).as_deref(), Some(expected));
        }
        assert_eq!(last_words("\n"), None);
    }

    #[test]
    fn a_fatal_error_is_found_before_more_goroutines_than_the_log_keeps() {
        let dump = r"fatal error: stack overflow\n\ngoroutine 7 [running]:\nmain.deep()\n\t/a.go:3 +0x1\n\n";
        let command = format!("read line; printf '{dump}' >&2; yes other goroutines | head -n 50000 >&2; exit 2");
        let error = ask_twice(&command, PATIENCE).unwrap_err().to_string();
        assert!(error.contains("with fatal error: stack overflow, in main.deep (a.go:3) (exit status: 2)"), "{error}");
    }

    #[test]
    fn a_core_that_was_killed_is_no_finding() {
        let command = "read line; echo $line; read line; kill -9 $$";
        let error = ask_twice(command, PATIENCE).unwrap_err();
        assert!(matches!(&error, CoreError::Silent(why) if why.contains("killed from outside")), "{error}");
    }

    #[test]
    fn a_core_that_hangs_is_no_finding() {
        let error = ask_twice("read line; echo $line; sleep 60", Duration::from_secs(3)).unwrap_err();
        let expected = "the core has not answered within 3s; it was asked two";
        assert_eq!(error, CoreError::Silent(expected.into()));
    }
}
