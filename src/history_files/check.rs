//! `check`: histories from files, each decided in its parts, on several threads, under a budget.

use std::fmt;
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use serde_json::Value;

use crate::check::Details;
use crate::history::engine::{Exhausted, finished, log};
use crate::history::explain::told;
use crate::history::format::meanings::Reading;
use crate::history::format::{
    Allowance, Dialect, Format, Hints, ParseError, ParseErrorKind, Subject, format_of, import_with_refusals,
};
use crate::history::objects::ObjectHistory;
use crate::history::{Completion, Invocation, Model, Operation, Outcome};
use crate::history_files::conflict::{CoreOperation, of_log};
use crate::history_files::decisions::Goal;
use crate::history_files::files::{CheckedFile, Choices};
use crate::history_files::keys::{KeyVerdicts, ViolatedKey};
use crate::history_files::reading::{LoadError, Loaded, Watch, load};
use crate::history_files::{ambiguity, objects, unknown_fields, workload};
use crate::os::usage::{cpu_time, peak_rss_bytes};
use crate::report::schema::history::HistoryVerdict;
use crate::report::schema::{facts_of, kind_of};

/// How to check. Write `..Options::default()` for the fields that you do not need.
#[derive(Clone, Debug)]
pub struct Options {
    /// The meaning of the files' words, as the user gave it.
    pub hints: Hints,
    /// How long one history may take.
    pub time_max: Option<Duration>,
    /// Bytes that one history may take: its text unpacked, what is read from it, and the states that searches keep.
    pub bytes_max: u64,
    /// Operations that the search of one part may try.
    pub steps_max: u64,
    /// Threads.
    pub jobs: usize,
}

impl Default for Options {
    /// One thread, 1 GiB, and no other limit.
    fn default() -> Options {
        Options { hints: Hints::default(), time_max: None, bytes_max: 1 << 30, steps_max: u64::MAX, jobs: 1 }
    }
}

/// A history that was checked.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Checked {
    /// The format of the file; `None` if it was not read far enough to know.
    pub format: Option<Format>,
    /// The models of its operations.
    pub models: Vec<Model>,
    /// The dialect in which it was read.
    pub dialect: Option<Dialect>,
    /// The number of operations.
    pub operations: u64,
    /// The number of answers on which the verdict rests. If it is 0, nothing was checked.
    pub answers: u64,
    /// Parts of the file that were skipped, and words with more than one possible meaning, each with its place.
    pub notes: Vec<ParseError>,
    pub verdict: Verdict,
    /// The conflict as data.
    pub details: Option<Details>,
    /// How long reading and deciding took.
    pub took: Duration,
    /// CPU time of all threads.
    pub cpu: Duration,
    /// The most memory that this process has had until the end of it.
    pub peak_rss_bytes: u64,
}

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Verdict {
    /// There is an order that explains every answer.
    Linearizable,
    /// There is none. The operations of `core` conflict, and each sentence of `orders` says why an order of them fails.
    NotLinearizable { message: String, core: Vec<CoreOperation>, orders: Vec<String> },
    /// The budget was exhausted, or the verdict depends on a meaning that the caller has not given.
    Undecided { why: String },
}

/// A file that is no history.
#[derive(Debug)]
#[non_exhaustive]
pub enum Unreadable {
    /// It cannot be read.
    Load(LoadError),
    /// It cannot be understood.
    Parse(ParseError),
}

impl Checked {
    /// The model, in a word.
    pub fn model(&self) -> String {
        match self.models[..] {
            [] => "unknown".to_owned(),
            _ => self.models.iter().map(|model| model.name()).collect::<Vec<_>>().join("+"),
        }
    }

    /// How it was written, in a word.
    pub fn format(&self) -> &'static str {
        self.format.map_or("unknown", Format::name)
    }

    pub(super) fn blank(format: Option<Format>) -> Checked {
        Checked {
            format,
            models: Vec::new(),
            dialect: None,
            operations: 0,
            answers: 0,
            notes: Vec::new(),
            verdict: Verdict::Linearizable,
            details: None,
            took: Duration::ZERO,
            cpu: Duration::ZERO,
            peak_rss_bytes: 0,
        }
    }

    /// The result for a file that was not read to its end.
    pub(super) fn unread(format: Option<Format>, why: Exhausted, reached: &str) -> Checked {
        let why = format!("{} exhausted in reading, {reached}", why.name());
        Checked { verdict: Verdict::Undecided { why }, ..Checked::blank(format) }
    }

    pub(super) fn measured(self, watch: &Watch<'_>, cpu: Duration) -> Checked {
        let verdict = match (self.verdict, watch.is_interrupted()) {
            (Verdict::Undecided { .. }, true) => Verdict::Undecided { why: "interrupted".to_owned() },
            (verdict, _) => verdict,
        };
        let (took, cpu) = (watch.elapsed(), cpu_time().saturating_sub(cpu));
        Checked { verdict, took, cpu, peak_rss_bytes: peak_rss_bytes(), ..self }
    }
}

impl fmt::Display for Unreadable {
    /// The text after the name of the file.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unreadable::Load(error) => write!(f, " {error}"),
            Unreadable::Parse(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for Unreadable {}

/// The result for programs.
pub fn verdict_of(checked: &Checked) -> HistoryVerdict {
    let (verdict, message, core, orders) = match &checked.verdict {
        Verdict::Linearizable => ("linearizable", None, &[][..], &[][..]),
        Verdict::NotLinearizable { message, core, orders } => {
            ("not_linearizable", Some(message), &core[..], &orders[..])
        }
        Verdict::Undecided { why } => ("undecided", Some(why), &[][..], &[][..]),
    };
    HistoryVerdict {
        answers: checked.answers,
        core: core.iter().map(CoreOperation::written).collect(),
        dialect: checked.dialect.as_ref().map(ToString::to_string),
        facts: facts_of(checked.details.as_ref()),
        format: checked.format().to_owned(),
        kind: kind_of(checked.details.as_ref()),
        message: message.cloned(),
        model: checked.model(),
        notes: checked.notes.iter().map(ToString::to_string).collect(),
        operations: checked.operations,
        orders: orders.to_vec(),
        verdict: verdict.to_owned(),
        ..HistoryVerdict::default()
    }
}

/// `verdict_of` as a value of JSON.
pub fn facts(checked: &Checked) -> Value {
    serde_json::to_value(verdict_of(checked)).expect("invariant: names are keys")
}

/// Checks one history. `hear` is called with the number of its parts that are decided, and the number of all.
pub fn check(bytes: &[u8], options: &Options, hear: &(dyn Fn(usize, usize) + Sync)) -> Result<Checked, Unreadable> {
    check_ignoring(bytes, &[], options, hear)
}

/// The same, for a history whose operations have these fields of your own, none of which can change the verdict.
///
/// Any other field that the model does not know makes a history undecided that would pass without it.
pub fn check_ignoring(
    bytes: &[u8],
    fields: &[&str],
    options: &Options,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> Result<Checked, Unreadable> {
    let (watch, cpu) = (Watch::new(options.time_max, None), cpu_time());
    let ignored_fields = fields.iter().map(|&field| field.to_owned()).collect();
    let choices = Choices { ignored_fields, ..Choices::default() };
    let read = read_and_decide(bytes, Purpose::Verdict, options, &choices, &watch, hear).map_err(Unreadable::Parse)?;
    Ok(unknown_fields::heeded(read, &choices.ignored_fields).checked.measured(&watch, cpu))
}

/// Checks the history of a simulated run. Its clients know that what failed did not happen, so no failed operation is offered as an
/// explanation. The bytes were written from `run`. A conflict has the indexes in `run`, also if the subject's log lacks them.
pub(crate) fn check_run(bytes: &[u8], run: &[Operation], options: &Options) -> Result<Checked, Unreadable> {
    let (watch, cpu) = (Watch::new(options.time_max, None), cpu_time());
    let read = read_and_decide(bytes, Purpose::Run(run), options, &Choices::default(), &watch, &|_, _| ())
        .map_err(Unreadable::Parse)?;
    Ok(read.checked.measured(&watch, cpu))
}

/// Reads a file and checks what is in it, until a signal comes; also what was read.
pub fn check_file(
    file: &Path,
    options: &Options,
    interrupted: Option<&AtomicBool>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> Result<(Subject, Checked), Unreadable> {
    let (watch, cpu) = (Watch::new(options.time_max, interrupted), cpu_time());
    let loaded = load(file, options.bytes_max, &watch).map_err(Unreadable::Load)?;
    let CheckedFile { subject, checked, .. } =
        decide_loaded(loaded, Purpose::Verdict, options, &Choices::default(), &watch, hear)?;
    Ok((subject, checked.measured(&watch, cpu)))
}

/// The use of a check.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'r> {
    /// One violated key is enough.
    Verdict,
    /// The same for the history of a simulated run, which has these operations.
    Run(&'r [Operation]),
    /// The user also learns the verdict on each key.
    EveryKey,
}

/// Decides the bytes of a file, unless they are only a part of it.
pub(super) fn decide_loaded(
    loaded: Loaded,
    purpose: Purpose<'_>,
    options: &Options,
    choices: &Choices,
    watch: &Watch<'_>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> Result<CheckedFile, Unreadable> {
    match loaded {
        Loaded::Whole(bytes) => {
            let read = read_and_decide(bytes, purpose, options, choices, watch, hear).map_err(Unreadable::Parse)?;
            Ok(unknown_fields::heeded(read, &choices.ignored_fields))
        }
        Loaded::Part { bytes, why } => {
            let reached = format!("after {} bytes", bytes.len());
            let format = options.hints.format.or_else(|| format_of(&bytes));
            Ok(Checked::unread(format, why, &reached).into())
        }
    }
}

/// Reads a history and decides it. Most histories need only the strict reading. If that one fails, the lenient reading tells
/// whether the verdict depends on ambiguous completions.
fn read_and_decide(
    bytes: impl AsRef<[u8]>,
    purpose: Purpose<'_>,
    options: &Options,
    choices: &Choices,
    watch: &Watch<'_>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> Result<CheckedFile, ParseError> {
    // A weaker promise is recognised only in a history that no model reads.
    let may_recognise = matches!(purpose, Purpose::EveryKey) && options.hints.model.is_none();
    let strict = match read(bytes.as_ref(), Reading::Strict, options, choices, watch) {
        Err(error) if may_recognise && matches!(error.wrong, ParseErrorKind::OtherPromise { .. }) => {
            return workload::read_and_decide(bytes.as_ref(), options, choices, watch)?.ok_or(error);
        }
        strict => strict?,
    };
    if strict.unchecked.ambiguous.is_empty() {
        // Searches may need the memory of the text.
        drop(bytes);
        return Ok(decide(strict, purpose, options, watch, hear));
    }
    let text_bytes = bytes.as_ref().len() as u64;
    let beside_text = Options { bytes_max: options.bytes_max.saturating_sub(text_bytes), ..options.clone() };
    let strict = decide(strict, Purpose::Verdict, &beside_text, watch, hear);
    // The figures of availability must not take an unknown error for a response.
    if strict.checked.verdict == Verdict::Linearizable && strict.unchecked.ambiguous.unknown_error.is_none() {
        return Ok(strict);
    }
    let unless_violated = ambiguity::verdict(strict);
    let lenient = read(bytes.as_ref(), Reading::Lenient, options, choices, watch)?;
    drop(bytes);
    let mut lenient = decide(lenient, purpose, options, watch, hear);
    if lenient.checked.verdict == Verdict::Linearizable {
        lenient.checked.verdict = unless_violated;
    }
    Ok(lenient)
}

/// A history without its verdict. It is undecided and has no operations if the budget ended its reading.
fn read(
    bytes: &[u8],
    reading: Reading,
    options: &Options,
    choices: &Choices,
    watch: &Watch<'_>,
) -> Result<CheckedFile, ParseError> {
    let is_over = || watch.is_over();
    let allowance = Allowance::new(options.bytes_max, &is_over);
    let (imported, unchecked) =
        match import_with_refusals(bytes, &options.hints, &choices.refusals, reading, &allowance) {
            Ok(imported) => imported,
            Err(error) => {
                let why = error.exhausted().ok_or(error.clone())?;
                let reached = format!("at line {}", error.line);
                let format = options.hints.format.or_else(|| format_of(bytes));
                return Ok(Checked::unread(format, why, &reached).into());
            }
        };
    let checked = Checked {
        models: imported.models(),
        dialect: imported.dialect.clone(),
        operations: imported.operations,
        answers: imported.answers().saturating_sub(unchecked.ambiguous.count()),
        notes: imported.notes,
        ..Checked::blank(Some(imported.format))
    };
    Ok(CheckedFile { subject: imported.subject, kept_bytes: imported.kept_bytes, unchecked, ..checked.into() })
}

/// Gives a history that was read to its end its verdict.
fn decide(
    mut file: CheckedFile,
    purpose: Purpose<'_>,
    options: &Options,
    watch: &Watch<'_>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> CheckedFile {
    if matches!(file.checked.verdict, Verdict::Undecided { .. }) {
        return file;
    }
    let left = Options { bytes_max: options.bytes_max.saturating_sub(file.kept_bytes), ..options.clone() };
    let is_of_run = matches!(purpose, Purpose::Run(_));
    file.subject.objects.iter_mut().filter(|_| is_of_run).for_each(|history| history.failed.clear());
    let (verdict, conflict, keys) = verdict(&file.subject, &file.unchecked.failed_returns, purpose, &left, watch, hear);
    let details = conflict.map(|conflict| conflict.details(&verdict));
    CheckedFile { checked: Checked { verdict, details, ..file.checked }, keys, ..file }
}

/// The conflict, without its operations.
struct Conflict {
    kind: &'static str,
    key: Option<String>,
}

impl Conflict {
    fn details(self, verdict: &Verdict) -> Details {
        let core = if let Verdict::NotLinearizable { core, .. } = verdict { &core[..] } else { &[] };
        Details::of_conflict(self.kind, self.key, core.iter().filter_map(|of| of.index).collect())
    }
}

/// Decides the log first, because that is quick. A violation of the log is the verdict, whatever the keys have.
fn verdict(
    subject: &Subject,
    failed_returns: &[Option<u64>],
    purpose: Purpose<'_>,
    options: &Options,
    watch: &Watch<'_>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> (Verdict, Option<Conflict>, KeyVerdicts) {
    let (of_log, log_conflict) = match subject.log_model {
        Some(model) => log_within(&subject.log, model, options, watch),
        None => (Verdict::Linearizable, None),
    };
    let (goal, run) = match purpose {
        Purpose::Verdict => (Goal::FirstViolation, &[][..]),
        Purpose::Run(run) => (Goal::FirstViolation, run),
        Purpose::EveryKey => (Goal::EveryPart { patience: options.time_max.is_none().then_some(PATIENCE) }, &[][..]),
    };
    let Some(history) = subject.objects.as_ref().filter(|_| log_conflict.is_none() || goal != Goal::FirstViolation)
    else {
        return (of_log, log_conflict, KeyVerdicts::default());
    };
    let log = subject.log_model.map(|_| of_log.clone());
    let mut keys = KeyVerdicts { log, ..objects::decide(history, failed_returns, goal, options, watch, hear) };
    let undecided = keys.undecided.first().map(|(key, why)| {
        let name = key.name.as_ref().map_or(String::new(), |name| format!(" of key {name}"));
        let others = match keys.undecided.len() - 1 {
            0 => String::new(),
            others => format!(", and of {others} other keys"),
        };
        Verdict::Undecided { why: format!("{why} on {} operations{name}{others}", key.operations.len()) }
    });
    if undecided.is_some() || !keys.violated.is_empty() {
        let places = Places::new(subject, run);
        keys.renumber(|index| places.of(index));
    }
    let (verdict, conflict) = match keys.violated.first() {
        _ if log_conflict.is_some() => (of_log, log_conflict),
        Some(ViolatedKey { key, conflict: Some(found) }) => {
            let (message, core, orders) = (found.message.clone(), found.core.clone(), found.orders.clone());
            (
                Verdict::NotLinearizable { message, core, orders },
                Some(Conflict { kind: found.kind, key: key.name.clone() }),
            )
        }
        _ => (undecided.unwrap_or(of_log), None),
    };
    (verdict, conflict, keys)
}

/// The verdict on a log. Without enough memory and time for the whole log it is undecided, because a log has no parts.
fn log_within(
    history: &[Operation],
    model: Model,
    options: &Options,
    watch: &Watch<'_>,
) -> (Verdict, Option<Conflict>) {
    let values = |operation: &Operation| match (&operation.ask, &operation.outcome) {
        (Invocation::Append { values }, _) => values.len(),
        (_, Outcome::Ok(Completion::Read { values, .. })) => values.len(),
        _ => 0,
    };
    let bytes = history.len() * BYTES_PER_OPERATION + history.iter().map(values).sum::<usize>() * BYTES_PER_VALUE;
    let why = match () {
        () if watch.is_over() => Exhausted::Time,
        () if bytes as u64 > options.bytes_max => Exhausted::Memory,
        () => match finished::check_within(history, model, &|| watch.is_over()) {
            Some(judged) => return log_told(history, judged),
            None => Exhausted::Time,
        },
    };
    (Verdict::Undecided { why: format!("{} exhausted on {} operations", why.name(), history.len()) }, None)
}

/// The indexes that results and pages give to the entries of a history by key. `None` keeps their own.
pub(super) struct Places(Option<Vec<usize>>);

impl Places {
    /// `run` is empty unless a simulated run has written the history.
    pub(super) fn new(subject: &Subject, run: &[Operation]) -> Places {
        Places(subject.objects.as_ref().filter(|_| !(run.is_empty() && subject.log.is_empty())).map(|history| {
            let log = if run.is_empty() { &subject.log } else { run };
            places_in_log(log, history)
        }))
    }

    pub(super) fn of(&self, index: usize) -> Option<usize> {
        self.0.as_ref().map_or(Some(index), |places| places.get(index).copied())
    }
}

/// The index in the log of each entry of the history by key. Both come from the same lines, but the history is sorted by the
/// time of the call, and lacks some operations. Empty if the history has operations from other lines, too.
fn places_in_log(log: &[Operation], history: &ObjectHistory) -> Vec<usize> {
    let of = |are_failed_compared: bool| {
        let of_keys = |&place: &usize| {
            log[place].ask.on_key().is_some_and(|asked| match log[place].outcome {
                Outcome::Ok(_) => true,
                // A compare-and-set that failed may count as one that was refused.
                Outcome::Failed => are_failed_compared && asked.command.expects().is_some(),
                Outcome::Open => asked.command.writes().is_some(),
            })
        };
        let mut places: Vec<usize> = (0..log.len()).filter(of_keys).collect();
        places.sort_by_key(|&place| log[place].invoked);
        places
    };
    [of(false), of(true)].into_iter().find(|places| places.len() == history.entries.len()).unwrap_or_default()
}

/// The verdict on operations of one log.
pub fn log(history: &[Operation], model: Model) -> Verdict {
    log_told(history, finished::check(history, model)).0
}

fn log_told(history: &[Operation], judged: Result<(), log::Violation>) -> (Verdict, Option<Conflict>) {
    match judged {
        Ok(()) => (Verdict::Linearizable, None),
        Err(violation) => {
            let core: Vec<&Operation> = violation.operations.iter().map(|&index| &history[index]).collect();
            let told = told::of_log(&core);
            let core =
                violation.operations.iter().zip(told).map(|(&index, told)| of_log(history, index, told)).collect();
            let conflict = Conflict { kind: violation.anomaly.kind(), key: None };
            (Verdict::NotLinearizable { message: violation.message, core, orders: Vec::new() }, Some(conflict))
        }
    }
}

/// How long the search of hard keys goes on after a violation, if the check has no time limit.
const PATIENCE: Duration = Duration::from_secs(10);

/// Bytes that the deciders of logs keep for an operation, by measurement.
const BYTES_PER_OPERATION: usize = 128;

/// And of each value that it appended or read.
const BYTES_PER_VALUE: usize = 48;

#[cfg(test)]
mod tests {
    use super::*;

    fn core(model: Model, lines: &[&str]) -> (Vec<Operation>, Vec<CoreOperation>) {
        let hints = Hints { model: Some(model), ..Hints::default() };
        let options = Options { hints, time_max: None, bytes_max: 1 << 20, steps_max: 1_000, jobs: 1 };
        let (text, watch) = (lines.join("\n"), Watch::new(None, None));
        let CheckedFile { subject, checked, .. } =
            read_and_decide(text.as_bytes(), Purpose::Verdict, &options, &Choices::default(), &watch, &|_, _| ())
                .expect("a history");
        match checked.verdict {
            Verdict::NotLinearizable { core, .. } => (subject.log, core),
            other => panic!("{other:?}"),
        }
    }

    fn indexes(core: &[CoreOperation]) -> Vec<Option<usize>> {
        core.iter().map(|of| of.index).collect()
    }

    #[test]
    fn operations_at_equal_times_have_their_own_numbers() {
        let lines = [
            r#"{"client":1,"invoked":10,"returned":40,"f":"append","values":[7],"outcome":"open"}"#,
            r#"{"client":1,"invoked":10,"returned":40,"f":"append","values":["c1-0"],"outcome":"ok","offset":2}"#,
            r#"{"client":1,"invoked":10,"returned":40,"f":"append","values":["c1-1"],"outcome":"ok","offset":1}"#,
        ];
        assert_eq!(indexes(&core(Model::Producer, &lines).1), [Some(1), Some(2)]);
    }

    /// Kraftbed's own puts have offsets. A page must not show the gets of other histories without their puts.
    #[test]
    fn operations_by_key_of_others_are_numbered_among_themselves() {
        let lines = [
            r#"{"client":1,"invoked":10,"returned":20,"f":"put","key":1,"value":5,"outcome":"ok"}"#,
            r#"{"client":1,"invoked":30,"returned":40,"f":"put","key":1,"value":6,"outcome":"ok"}"#,
            r#"{"client":2,"invoked":50,"returned":60,"f":"get","key":1,"value":5,"outcome":"ok"}"#,
        ];
        let (log, core) = core(Model::Kv, &lines);
        assert_eq!((log.len(), indexes(&core)), (0, vec![Some(1), Some(2)]));
    }

    /// Operations that the history by key lacks are still in the log.
    #[test]
    fn operations_by_key_have_their_places_in_the_log() {
        let lines = [
            r#"{"client":1,"invoked":5,"f":"get","key":0,"outcome":"open"}"#,
            r#"{"client":1,"invoked":5,"returned":9,"f":"cas","key":0,"from":1,"to":2,"outcome":"failed"}"#,
            r#"{"client":1,"invoked":5,"returned":9,"f":"put","key":0,"value":1,"outcome":"ok","offset":1}"#,
            r#"{"client":2,"invoked":10,"returned":12,"f":"put","key":0,"value":2,"outcome":"ok","offset":2}"#,
            r#"{"client":2,"invoked":20,"returned":22,"f":"get","key":0,"value":1,"outcome":"ok"}"#,
        ];
        let (log, core) = core(Model::Kv, &lines);
        assert_eq!((log.len(), indexes(&core)), (5, vec![Some(3), Some(4)]));
    }
}
