//! `kraftbed check HISTORY…`: are recorded histories linearizable, or do they keep another promise?
#![expect(clippy::disallowed_types, reason = "how long it takes is told")]

use std::error::Error;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use crate::campaign::store::evidence;
use crate::campaign::store::files;
use crate::cli::histories::deciding::Flags;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, say, say_lines};
use crate::cli::simulate::show;
use crate::history::format::{ParseError, ParseErrorKind};
use crate::history_files::availability::Timed;
use crate::history_files::check::{Checked, Unreadable, Verdict, verdict_of};
use crate::history_files::files::CheckedFile;
use crate::history_files::workload::JudgedWorkload;
use crate::os::usage::peak_rss_bytes;
use crate::outcome::Exit;
use crate::progress::Task;
use crate::report::availability::measured::MeasuredKey;
use crate::report::schema;
use crate::report::schema::history::{CheckOutput, CheckTotal, CheckedHistory, HistoryVerdict, UnreadableFile};
use crate::text::plain;

/// Arguments of `check`.
#[derive(Debug, clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Files, gzipped or not, or the folders of runs or Jepsen tests; `-` is standard input.
    #[arg(required = true, value_name = "HISTORY")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    flags: Flags,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

/// The results of all files.
#[derive(Default)]
struct Total {
    linearizable: u64,
    not_linearizable: u64,
    undecided: u64,
    /// The linearizable ones that have no answer that could be checked.
    empty: u64,
    /// Those that are checked for anomalies and not for linearizability, whatever their verdict.
    of_other_promises: u64,
    operations: u64,
    cpu: Duration,
    /// The files that cannot be read, each with the reason.
    unreadable: Vec<(String, Unreadable)>,
    /// The number of files that were not read, because a signal came first.
    unread: usize,
    interrupted: Option<Exit>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    if arguments.files.iter().filter(|file| file.as_os_str() == "-").count() > 1 {
        return Err("- is named twice: standard input can be read once".into());
    }
    let options = arguments.flags.options(u64::MAX);
    let interrupted = Interrupted::catch()?;
    let as_json = arguments.output == "json";
    let (start, task) = (Instant::now(), Task::begin("checking"));
    let (mut total, mut histories, mut unsaid) = (Total::default(), Vec::new(), None);
    for (number, file) in arguments.files.iter().enumerate() {
        if interrupted.exit().is_some() {
            total.unread = arguments.files.len() - number;
            break;
        }
        task.count(number as u64, Some(arguments.files.len() as u64), "file");
        let (file, read) = arguments.flags.check(file, &options, &interrupted);
        let name = file.display().to_string();
        match read {
            Ok(read) => {
                total.count(&read);
                if as_json {
                    histories.push(history_output(name, &read));
                } else {
                    unsaid = unsaid.or(say_lines(text_of(&plain::line(&name), &read)).err());
                }
            }
            Err(error) => {
                complain(format_args!("kraftbed: {name}:{error}"));
                total.unreadable.push((name, error));
            }
        }
    }
    total.interrupted = interrupted.exit();
    let exit = total.exit();
    let took = start.elapsed();
    let said = match as_json {
        true => say_lines(schema::pretty(&CheckOutput { histories, total: total.output(took) })),
        false => total.say(took),
    };
    if exit == Exit::NothingSelected {
        let is_run = arguments.files.iter().any(|file| file.join(files::VERDICT).exists());
        let run = if is_run { "; the run's summary.txt has the verdict of its other checks" } else { "" };
        let empty = counted(total.empty, "history", "histories");
        complain(format_args!("kraftbed: nothing was checked in {empty}: no answer could be wrong{run}"));
    }
    Ok(show::unless_unwritten(exit, unsaid.or(said.err())))
}

impl Total {
    fn count(&mut self, file @ CheckedFile { checked, kafka, .. }: &CheckedFile) {
        self.of_other_promises += u64::from(kafka.is_some() || file.promise().is_some());
        match checked.verdict {
            Verdict::Linearizable => self.linearizable += 1,
            Verdict::NotLinearizable { .. } => self.not_linearizable += 1,
            Verdict::Undecided { .. } => self.undecided += 1,
        }
        self.empty += u64::from(is_empty(checked));
        self.operations += checked.operations;
        self.cpu += checked.cpu;
    }

    fn histories(&self) -> u64 {
        self.linearizable + self.not_linearizable + self.undecided
    }

    /// The exit code of the signal, if one came; otherwise that of the worst result, and a violation is the worst.
    fn exit(&self) -> Exit {
        if let Some(exit) = self.interrupted {
            return exit;
        }
        match (self.not_linearizable, self.unreadable.len(), self.undecided) {
            (1.., _, _) => Exit::Violated,
            (_, 1.., _) => Exit::Usage,
            (_, _, 1..) => Exit::Undecided,
            _ if self.empty > 0 => Exit::NothingSelected,
            _ => Exit::Passed,
        }
    }

    fn output(&self, took: Duration) -> CheckTotal {
        let error = |(file, error): &(String, Unreadable)| {
            let (line, column, message) = match error {
                Unreadable::Load(error) => (None, None, error.to_string()),
                Unreadable::Parse(error) => (Some(error.line), Some(error.column), error.wrong.to_string()),
            };
            UnreadableFile { column, file: file.clone(), line, message }
        };
        CheckTotal {
            cpu_seconds: self.cpu.as_secs_f64(),
            histories: self.histories(),
            interrupted: self.interrupted.is_some(),
            linearizable: self.linearizable,
            not_linearizable: self.not_linearizable,
            not_read: self.unread,
            nothing_to_check: self.empty,
            operations: self.operations,
            peak_rss_bytes: peak_rss_bytes(),
            seconds: took.as_secs_f64(),
            undecided: self.undecided,
            unreadable: self.unreadable.iter().map(error).collect(),
        }
    }

    fn say(&self, took: Duration) -> Result<(), Unwritten> {
        let unreadable = match self.unreadable.len() {
            0 => String::new(),
            count => format!(", {count} unreadable"),
        };
        let empty = match self.empty {
            0 => String::new(),
            count => format!(", {count} with nothing to check"),
        };
        let interrupted = match (self.interrupted, self.unread) {
            (None, _) => String::new(),
            (Some(_), unread) => format!("; interrupted, {unread} not read"),
        };
        let (good, bad) = match self.of_other_promises {
            0 => ("linearizable", "not linearizable"),
            _ => ("without anomalies", "with anomalies"),
        };
        say(format_args!(
            "{}: {} {good}, {} {bad}, {} undecided{empty}{unreadable}; {} in {:.3} s{interrupted}",
            counted(self.histories(), "history", "histories"),
            self.linearizable - self.empty,
            self.not_linearizable,
            self.undecided,
            counted(self.operations, "operation", "operations"),
            took.as_secs_f64()
        ))
    }
}

fn counted(count: u64, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// Whether the history has no answer that could be checked.
fn is_empty(checked: &Checked) -> bool {
    checked.answers == 0 && checked.verdict == Verdict::Linearizable
}

/// One line for a history, and what conflicts below it.
fn text_of(name: &str, file: &CheckedFile) -> String {
    let (checked, verdict) = (&file.checked, verdict_words(file));
    let (model, operations) = (file.model(), counted(checked.operations, "operation", "operations"));
    let dialect = checked.dialect.as_ref().map_or(String::new(), |dialect| format!(" {dialect}"));
    let took = checked.took.as_secs_f64() * 1000.0;
    let format = checked.format();
    let head = format_args!("{name}: {verdict} ({model}, {operations}, {took:.1} ms; {format}{dialect})");
    // Only the message about a violation names values.
    let is_violated = matches!(checked.verdict, Verdict::NotLinearizable { .. });
    let is_needed = |note: &&ParseError| is_violated || !matches!(note.wrong, ParseErrorKind::Renamed { .. });
    let notes = file.notes().filter(is_needed).map(|note| format!("\n  note: {name}:{}", plain::line(note)));
    let mut text = plain::line(head);
    if let Verdict::NotLinearizable { message, core, orders } = &checked.verdict {
        text += &format!("\n  {}\n{}", plain::line(message), evidence::of_core(core, orders, file.clock()));
    }
    let first_finding = file.workload.iter().flat_map(|workload| workload.judgement.findings.first());
    let edges = first_finding.flat_map(|finding| &finding.cycle).map(|edge| edge.sentence.clone());
    let of_keys = file.keys.further().take(FURTHER_MAX).map(|conflict| &conflict.message);
    let lines = edges.chain(of_keys.map(|message| format!("also {message}")));
    text.extend(lines.map(|line| format!("\n  {}", plain::line(line))));
    for finding in file.further_findings() {
        text += &format!("\n  also {}", plain::line(&finding.message));
        text.extend(finding.cycle.iter().map(|edge| format!("\n    {}", plain::line(&edge.sentence))));
    }
    text.extend(file.remarks().iter().map(|remark| format!("\n  {}", plain::line(remark))));
    text.extend(Timed::of(file).iter().flat_map(|timed| timed.measure().lines()).map(|line| format!("\n  {line}")));
    text.extend(notes);
    text
}

fn verdict_words(file: &CheckedFile) -> String {
    let (checked, is_of_kafka) = (&file.checked, file.kafka.is_some());
    match (&checked.verdict, file.promise()) {
        (Verdict::Undecided { why }, _) => format!("UNDECIDED: {why}"),
        (Verdict::Linearizable, _) if is_empty(checked) => "nothing to check".to_owned(),
        (Verdict::Linearizable, Some(_)) => "promise kept".to_owned(),
        (Verdict::Linearizable, None) if is_of_kafka => "no anomaly".to_owned(),
        (Verdict::Linearizable, None) => "linearizable".to_owned(),
        (Verdict::NotLinearizable { .. }, Some(_)) => "promise BROKEN".to_owned(),
        (Verdict::NotLinearizable { .. }, None) if is_of_kafka => {
            checked.details.iter().map(|details| details.kind.replace('_', " ").to_uppercase()).collect()
        }
        (Verdict::NotLinearizable { .. }, None) => "NOT linearizable".to_owned(),
    }
}

fn history_output(file: String, read: &CheckedFile) -> CheckedHistory {
    let checked = &read.checked;
    let verdict = HistoryVerdict {
        cpu_seconds: Some(checked.cpu.as_secs_f64()),
        file: Some(file),
        model: read.model(),
        peak_rss_bytes: Some(checked.peak_rss_bytes),
        seconds: Some(checked.took.as_secs_f64()),
        ..verdict_of(checked)
    };
    let availability = Timed::of(read).map(|timed| timed.measure());
    let promise = read.workload.as_ref().map(JudgedWorkload::written);
    CheckedHistory { verdict, keys: read.keys.written(), promise, measured: MeasuredKey { availability } }
}

const AFTER_HELP: &str = "\
Reads Jepsen's and Knossos' EDN and the same in JSON, lines of a Jepsen log and history.txt, Porcupine's key-value
maps, JSON lines as kraftbed writes them, and histories in eight columns. `kraftbed help history-formats` has
examples. A note counts what was skipped in a file, and names the first line and column. A file without any operation
cannot be read.

Every key is checked. One violation is explained in full, and the other violated or undecided keys are named or
counted; with --output-format json, all are named. After a violation, keys that need a long search get 10 s more, or
the rest of --time-limit.

A history that no model reads is checked against the promise of its workload, or that of --promise. For transactions,
that is strict-serializable, or else serializable, snapshot-isolation, read-committed or read-uncommitted. The other
promises are eventual-set, counter, eventual-counter, unique-ids, drained-queue and bank-total. A history of Jepsen's
or Maelstrom's Kafka workload is checked for anomalies, such as a lost record. For exit codes and in JSON, a history
without an anomaly counts as linearizable.

A history in which no read was answered has nothing to check. The command then does not pass.
With --output-format json, the verdict on such a history is linearizable, and it counts both as that and as
nothing_to_check.

An error that says what the server saw counts. A cas found another value if it failed with :did-not-succeed,
:cas-failed, :value-mismatch, :precondition-failed or 22; --refusal adds one. A key had no value after an error such as
:key-does-not-exist, and a queue was empty after :empty. Of an error in a vector, the first element counts; of a map,
its :type; of a text, the part before a colon or a number. If the verdict depends on a read of nil, or on a cas that
failed without a known error, the history is undecided until --nil-read or --failed-cas gives the meaning.

Exit codes: 0 all are linearizable, 1 one is not, 2 one cannot be read, 3 one is undecided, 4 one has nothing to
check, 130 interrupted, with the verdicts so far.";

/// The further violated keys that get a line of their own.
const FURTHER_MAX: usize = 9;
