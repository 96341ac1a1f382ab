//! A server's output: records and verdicts of its machine on stdout, log lines on stderr, as Kafka writes both.
//!
//! Both quote texts of others: properties, names, records. Every line is escaped here ([`plain::line`]), so that no text can
//! forge another line or send control sequences to a terminal.

use std::fmt::{self, Display};
use std::io::{self, BufWriter, Write};
use std::str::FromStr;

use crate::ids::ReplicaId;
use crate::raft::note::Note;
use crate::server::clock::wall;
use crate::text::plain;
use crate::time::Timestamp;

/// The two streams of one server.
#[derive(Debug)]
pub struct Console {
    stdout: BufWriter<io::Stdout>,
    log: Log,
    id: ReplicaId,
}

/// The log of a process: lines of this level and above are written to stderr.
#[derive(Clone, Copy, Debug)]
pub struct Log(pub Level);

/// How much a log line matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Debug,
    /// The course of things.
    Info,
    /// Worth a look.
    Warn,
    /// The node stops, or lost something.
    Error,
}

impl Console {
    /// The streams of the node with this id.
    pub fn new(id: ReplicaId, log: Log) -> Console {
        Console { stdout: BufWriter::new(io::stdout()), log, id }
    }

    /// A line for stdout; it appears with the next [`Console::flush`].
    pub fn print(&mut self, line: &str) {
        // A reader of our output that has gone away is no reason to stop a node.
        let _ = writeln!(self.stdout, "{}", plain::line(line));
    }

    /// Makes printed lines visible.
    pub fn flush(&mut self) {
        if !self.stdout.buffer().is_empty() {
            let _ = self.stdout.flush();
        }
    }

    /// A log line of this node.
    pub fn log(&self, level: Level, source: &str, what: impl Display) {
        self.log.line(level, format_args!("{source} id={}", self.id), what);
    }

    /// A log line for what happened inside the replica.
    pub fn note(&self, note: &Note) {
        let level = match note {
            Note::HighWatermark { .. } | Note::StaleAnswer | Note::VoteRefused { .. } => Level::Debug,
            Note::CheckQuorumFailed { .. } | Note::Recovering { .. } | Note::Unreadable { .. } => Level::Warn,
            _ => Level::Info,
        };
        self.log(level, "RaftManager", Sentence(note));
    }
}

impl Log {
    /// A line in the form of Kafka's log4j configuration, `[date] LEVEL [source] text`, if the level is enabled.
    pub fn line(self, level: Level, source: impl Display, what: impl Display) {
        if level < self.0 {
            return;
        }
        let mut line = plain::line(format_args!("[{}] {level} [{source}] {what}", Date(wall())));
        line.push('\n');
        let _ = io::stderr().write_all(line.as_bytes());
    }
}

impl FromStr for Level {
    type Err = String;

    fn from_str(text: &str) -> Result<Level, String> {
        let levels = [Level::Debug, Level::Info, Level::Warn, Level::Error];
        let named = levels.into_iter().find(|level| level.to_string().eq_ignore_ascii_case(text));
        named.ok_or_else(|| "expected debug, info, warn or error".into())
    }
}

/// A note in the words of Kafka's log.
struct Sentence<'a>(&'a Note);

impl Display for Sentence<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Note::Became { role, epoch, leader: Some(leader) } => {
                write!(f, "Completed transition to {role:?}(epoch={epoch}, leader={leader})")
            }
            Note::Became { role, epoch, leader: None } => write!(f, "Completed transition to {role:?}(epoch={epoch})"),
            Note::Leads { epoch, start } => {
                write!(f, "High watermark passed the start of epoch {epoch} at offset {start}: this node leads")
            }
            Note::Voted { epoch, candidate } => write!(f, "Voted for replica {} in epoch {epoch}", candidate.id),
            Note::Diverged { keep } => write!(f, "Truncating to offset {keep}: the log diverges from the leader's"),
            Note::CheckQuorumFailed { epoch } => {
                write!(f, "Resigning from epoch {epoch}: a majority of the voters has stopped fetching")
            }
            Note::Recovering { above } => write!(
                f,
                "This node has lost records, or its votes. It fetches, without voting, until a leader of an epoch above {above} \
                 has made up for it"
            ),
            Note::Unreadable { from } => {
                write!(f, "The disk did not return the records from offset {from} on. This node verifies their segment")
            }
            Note::Recovered => write!(f, "Recovered what was missing: this node votes again"),
            other => write!(f, "{other}"),
        }
    }
}

impl Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Level::Debug => "DEBUG",
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
        })
    }
}

/// A timestamp as log4j's `%d` writes it, in UTC.
struct Date(Timestamp);

impl Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = jiff::Timestamp::from_millisecond(self.0.0).unwrap_or_default();
        write!(f, "{}", time.strftime("%Y-%m-%d %H:%M:%S,%3f"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_read_as_kafka_logs_them() {
        assert_eq!(Date(Timestamp(0)).to_string(), "1970-01-01 00:00:00,000");
        assert_eq!(Date(Timestamp(951_782_400_123)).to_string(), "2000-02-29 00:00:00,123");
        assert_eq!(Date(Timestamp(1_767_225_599_999)).to_string(), "2025-12-31 23:59:59,999");
    }
}
