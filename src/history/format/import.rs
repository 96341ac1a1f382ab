//! From bytes to a history: which format, which dialect, and the reader for it.

use std::borrow::Cow;
use std::mem::take;

use crate::history::availability::Attempt;
use crate::history::format::allowance::Allowance;
use crate::history::format::body::Body;
use crate::history::format::edn::{Cursor, Syntax, value};
use crate::history::format::event::Event;
use crate::history::format::jepsen_log::Style;
use crate::history::format::meanings::{Ambiguous, Reading};
use crate::history::format::names::Values;
use crate::history::format::nemesis::Fault;
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::origins::{self, Origins};
use crate::history::format::parse_error::{Bad, ParseError, ParseErrorKind};
use crate::history::format::recording::Recording;
use crate::history::format::skipped::Skipped;
use crate::history::format::text::decode;
use crate::history::format::unknown_fields::UnknownField;
use crate::history::format::{
    Dialect, FailedCas, Format, Hints, Imported, NilRead, Subject, alike, columns, deletes, jepsen, jepsen_log,
    json_log, late_values, lines, logs, pair, porcupine, refusals, times,
};
use crate::history::name::NIL;
use crate::history::objects::{Clock, Entry};
use crate::history::{Completion, Invocation, Model, Operation, Outcome};

/// The parts of a file that the deciders do not get.
#[derive(Debug, Default)]
pub(crate) struct Unchecked {
    pub faults: Vec<Fault>,
    /// The stamp of the return of each failed operation on an object.
    pub failed_returns: Vec<Option<u64>>,
    /// The operations on objects that have no entry with a return, if the history has times.
    pub attempts: Vec<Attempt>,
    /// Whether the times of the log are only the numbers of its events.
    pub is_log_untimed: bool,
    pub ambiguous: Ambiguous,
    pub fields: Vec<UnknownField>,
    pub origins: Origins,
}

impl Unchecked {
    fn taken_from(passed: &mut Skipped, bytes: &[u8]) -> Unchecked {
        let (failed_returns, attempts) = (take(&mut passed.failed_returns), take(&mut passed.attempts));
        let ambiguous = take(&mut passed.meanings.ambiguous);
        let fields = passed.unknown_fields.located(bytes);
        let origins = take(&mut passed.origins);
        Unchecked { failed_returns, attempts, ambiguous, fields, origins, ..Unchecked::default() }
    }
}

/// Reads a history. A read of nil, or a failed compare-and-set, says nothing if its meaning is open.
pub fn import(bytes: &[u8], hints: &Hints) -> Result<Imported, ParseError> {
    import_within(bytes, hints, &Allowance::boundless())
}

/// Reads a history, as far as it is allowed.
pub fn import_within(bytes: &[u8], hints: &Hints, allowance: &Allowance<'_>) -> Result<Imported, ParseError> {
    import_with_refusals(bytes, hints, &[], Reading::Lenient, allowance).map(|(imported, _)| imported)
}

/// The same, with further errors by which a failed compare-and-set says that it found another value.
pub(crate) fn import_with_refusals(
    bytes: &[u8],
    hints: &Hints,
    refusals: &[String],
    reading: Reading,
    allowance: &Allowance<'_>,
) -> Result<(Imported, Unchecked), ParseError> {
    let text = text_of(bytes, allowance)?;
    let copied = if let Cow::Owned(text) = &text { text.len() } else { 0 };
    let (mut imported, unchecked) =
        read(&text, hints, refusals, reading, &allowance.beside(copied)).map_err(|bad| {
            let is_refused_json = !matches!(bad.wrong, ParseErrorKind::Exhausted(_)) && is_json(&text);
            is_refused_json.then(|| porcupine::error(&text)).flatten().unwrap_or(bad).located(&text)
        })?;
    imported.kept_bytes += unchecked.origins.kept_bytes() as u64;
    imported.notes.extend(renamed(&text, &imported.subject.log));
    Ok((imported, unchecked))
}

/// How a file is written, from how it begins; none where nothing in it says so.
pub fn format_of(bytes: &[u8]) -> Option<Format> {
    let begin = &bytes[..bytes.len().min(BEGIN_BYTES)];
    detect(&text_of(begin, &Allowance::boundless()).ok()?).ok()
}

/// The text that the readers get.
pub(super) fn text_of<'b>(bytes: &'b [u8], allowance: &Allowance<'_>) -> Result<Cow<'b, [u8]>, ParseError> {
    let text = decode(bytes, allowance)?;
    let unwrapped = json_log::as_text(&text, allowance).map_err(|bad| bad.located(&text))?;
    Ok(unwrapped.map_or(text, Cow::Owned))
}

fn read(
    bytes: &[u8],
    hints: &Hints,
    refusals: &[String],
    reading: Reading,
    allowance: &Allowance<'_>,
) -> Result<(Imported, Unchecked), Bad> {
    // Places of texts have 32 bits.
    if bytes.len() > u32::MAX as usize {
        return Err(Bad { at: 0, wrong: ParseErrorKind::TooLarge });
    }
    let format = match (hints.format, detect(bytes)) {
        // Both are JSON: which of them it is can be seen.
        (Some(Format::Lines | Format::Json), Ok(found @ (Format::Lines | Format::Json))) => found,
        (Some(format), _) => format,
        (None, found) => found?,
    };
    allowance.check(0, bytes.len())?;
    let beside = &allowance.beside(bytes.len());
    let (usual, mut recording) = match format {
        Format::Edn | Format::PorcupineKv | Format::Json => {
            let syntax = if is_json(bytes) { Syntax::Json } else { Syntax::Edn };
            let (has_keys, recording) = jepsen::read(bytes, syntax, beside)?;
            (if has_keys { Format::PorcupineKv } else { Format::Edn }, recording)
        }
        Format::EtcdLog | Format::JepsenLog => (format, jepsen_log::read(bytes, beside)?),
        Format::Columns | Format::Lines => return of_intervals(bytes, format, hints, beside),
    };
    let format = match format {
        Format::Edn if hints.format.is_none() => usual,
        _ => format,
    };
    let mut dialect = dialect(if format == Format::Json { usual } else { format }, hints);
    jepsen::number_clients(&mut recording);
    times::arrange(bytes, &mut recording, hints.order)?;
    late_values::fill_in(&mut recording, hints.model);
    // A test that deletes keys has to tell a missing key by its reads.
    let has_deletes = deletes::rewrite(&mut recording, hints.model)?;
    if (recording.is_ours || has_deletes) && hints.nil_read.is_none() {
        dialect.nil_read = NilRead::Observes;
    }
    // In kraftbed's exports, a failed operation did not happen.
    recording.passed.meanings.reading = if recording.is_ours { Reading::Lenient } else { reading };
    if hints.failed_cas != Some(FailedCas::DidNotHappen) {
        refusals::settle(&mut recording, hints.failed_cas, refusals);
    }
    let is_history = recording.has_nemesis || hints.format.is_some() && recording.passed.is_empty();
    let nemesis = take(&mut recording.passed.nemesis);
    let among_objects = nemesis.positions(&recording.events, |event| event.at);
    let (subject, operations) = of_events(bytes, &mut recording, hints, &dialect)?;
    if operations == 0 && !is_history {
        return Err(Bad { at: 0, wrong: ParseErrorKind::NoOperation });
    }
    let among_logs = nemesis.positions(&recording.logs, |event| event.at);
    let faults = match &subject.objects {
        Some(history) if subject.log.is_empty() => nemesis.into_faults(bytes, history.clock, among_objects),
        _ if logs::are_timed(&recording.logs) => nemesis.into_faults(bytes, Clock::Nanoseconds, among_logs),
        _ => nemesis.into_faults(bytes, Clock::Events, among_logs),
    };
    let dialect = recording.passed.meanings.shown(dialect);
    let is_log_untimed = !subject.log.is_empty() && !logs::are_timed(&recording.logs);
    let unchecked = Unchecked { faults, is_log_untimed, ..Unchecked::taken_from(&mut recording.passed, bytes) };
    Ok((imported(format, dialect, subject, operations, recording.passed.notes(bytes)), unchecked))
}

/// Reads a format in which each line has both times of its operation.
fn of_intervals(
    bytes: &[u8],
    format: Format,
    hints: &Hints,
    allowance: &Allowance<'_>,
) -> Result<(Imported, Unchecked), Bad> {
    let dialect = dialect(format, hints);
    let mut passed = Skipped::default();
    let (subject, operations) = match format {
        Format::Columns => columns::read(bytes, hints.model, &dialect, allowance, &mut passed.origins)?,
        _ => lines::read(bytes, hints.model, &dialect, allowance, &mut passed)?,
    };
    let is_log_untimed = format == Format::Columns && subject.log_model.is_some();
    if is_log_untimed {
        passed.note(0, NO_TIMES.to_owned());
    }
    let unchecked = Unchecked { is_log_untimed, ..Unchecked::taken_from(&mut passed, bytes) };
    Ok((imported(format, dialect, subject, operations, passed.notes(bytes)), unchecked))
}

/// The subject of a file's events. An explicit `--model` keeps only its operations.
fn of_events(bytes: &[u8], recording: &mut Recording, hints: &Hints, dialect: &Dialect) -> Result<(Subject, u64), Bad> {
    let wants_log = hints.model.is_none_or(|model| matches!(model, Model::Log | Model::Producer));
    let is_log = recording.is_ours || recording.has_log || wants_log && hints.model.is_some();
    let (mut subject, mut count) = (Subject::default(), 0);
    if is_log {
        let is_keyed = |event: &&Event| event.deed == OperationKind::Append && event.key != NIL;
        if let Some(keyed) = recording.events.iter().find(is_keyed) {
            return Err(logs::has_key(keyed.at as usize));
        }
        recording.events.retain(|event| event.deed != OperationKind::Append);
        let calls = recording.logs.iter().filter(|event| event.kind == Kind::Invoke);
        count = calls.count() as u64;
        if wants_log && (count > 0 || recording.events.is_empty()) {
            subject.log_model = Some(hints.model.unwrap_or(Model::Log));
            subject.log = logs::operations(bytes, &recording.logs, &recording.values)?;
            recording.passed.origins.log = origins::of_log(bytes, &recording.logs);
            if let Some(first) = recording.logs.first().filter(|_| !logs::are_timed(&recording.logs)) {
                recording.passed.note(first.at as usize, NO_TIMES.to_owned());
            }
        }
    }
    match (hints.model, recording.events.first()) {
        (Some(model @ (Model::Log | Model::Producer)), Some(first)) if subject.log_model.is_none() => {
            let name = first.deed.name().to_owned();
            Err(Bad { at: first.at as usize, wrong: ParseErrorKind::NotOfModel { name, model } })
        }
        (Some(Model::Log | Model::Producer), _) => Ok((subject, count)),
        (None, None) if subject.log_model.is_some() => Ok((subject, count)),
        _ => {
            let (history, operations) = pair::pair(bytes, recording, hints, dialect)?;
            subject.objects = Some(Box::new(history));
            Ok((subject, count + operations))
        }
    }
}

fn imported(
    format: Format,
    dialect: Dialect,
    subject: Subject,
    operations: u64,
    mut notes: Vec<ParseError>,
) -> Imported {
    let model = subject.objects.as_ref().map(|history| history.model);
    let needs_dialect = matches!(model, Some(Model::Register | Model::CasRegister | Model::Kv));
    let kept_bytes = kept_bytes(&subject) as u64;
    notes.extend(subject.objects.iter().flat_map(|history| alike::notes(history)));
    Imported { format, dialect: needs_dialect.then_some(dialect), operations, kept_bytes, notes, subject }
}

/// Says how messages name the values of a log if the file has numbers: `7` is `c0-7`.
fn renamed(text: &[u8], log: &[Operation]) -> Option<ParseError> {
    let first = log.iter().find_map(|operation| match (&operation.ask, &operation.outcome) {
        (Invocation::Append { values }, _) => values.first().copied(),
        (_, Outcome::Ok(Completion::Read { values, .. })) => values.first().map(|&(_, value)| value),
        _ => None,
    })?;
    let name = crate::history::value::name(first);
    // The first value stands near the beginning.
    let begin = &text[..text.len().min(BEGIN_BYTES)];
    let is_written = begin.windows(name.len()).any(|part| part == name.as_bytes());
    (!is_written).then(|| Bad { at: 0, wrong: ParseErrorKind::Renamed { value: first, name } }.located(&[]))
}

fn kept_bytes(subject: &Subject) -> usize {
    let of_log: usize = subject.log.iter().map(lines::bytes_of).sum();
    let of_objects = subject.objects.as_ref().map_or(0, |history| {
        let lists: usize = history.lists.iter().map(|list| size_of_val(&list[..])).sum();
        let texts = history.values.kept_bytes() + history.keys.kept_bytes();
        history.entries.len() * size_of::<Entry>() + history.stamps.len() * size_of::<u64>() + lists + texts
    });
    of_log + of_objects
}

fn dialect(format: Format, hints: &Hints) -> Dialect {
    let usual = format.dialect();
    Dialect {
        failed_cas: hints.failed_cas.unwrap_or(usual.failed_cas),
        nil_read: hints.nil_read.unwrap_or(usual.nil_read),
        initial: hints.initial.clone().unwrap_or(usual.initial),
    }
}

/// Whether a text is one value, as one format or another writes it.
pub fn is_value(text: &str) -> bool {
    [Syntax::Edn, Syntax::Json].into_iter().any(|syntax| value(text, syntax, &mut Values::default()).is_some())
}

/// How a file is written, from how it begins.
pub(super) fn detect(bytes: &[u8]) -> Result<Format, Bad> {
    let start = bytes.iter().position(|byte| !byte.is_ascii_whitespace());
    let Some(start) = start else { return Err(Bad { at: 0, wrong: ParseErrorKind::Empty }) };
    let rest = &bytes[start..];
    let line = rest.split(|&byte| byte == b'\n').next().unwrap_or_default();
    match rest[0] {
        _ if jepsen_log::operation(line).is_some() => {}
        b'{' | b'[' if is_json(rest) => return Ok(if is_of_events(rest) { Format::Json } else { Format::Lines }),
        b'{' | b'[' | b'(' | b';' | b'#' if !is_bracketed(line) => return Ok(Format::Edn),
        _ => {}
    }
    let is_between = |byte: &u8| byte.is_ascii_whitespace() || *byte == b',';
    let words: Vec<&[u8]> = line.split(is_between).filter(|word| !word.is_empty()).take(9).collect();
    if words.len() == 8 && words[..3].iter().all(|word| word.iter().all(|byte| byte.is_ascii_digit() || *byte == b'-'))
    {
        return Ok(Format::Columns);
    }
    let lines = || rest.split(|&byte| byte == b'\n').take(LINES_MAX);
    match lines().find_map(jepsen_log::operation).or_else(|| lines().find_map(jepsen_log::operation_anywhere)) {
        Some((_, Style::Dash)) => Ok(Format::EtcdLog),
        Some(_) => Ok(Format::JepsenLog),
        None if is_bracketed(line) && !is_stamped(line) => Ok(Format::Edn),
        None => {
            let line = &line[..line.len().min(LINE_SHOWN)];
            let found = format!("`{}`", String::from_utf8_lossy(line).trim_end());
            Err(Bad { at: start, wrong: ParseErrorKind::UnknownFormat { found } })
        }
    }
}

/// Whether a line begins as a log's may, with a word in brackets: `[main]`, `[11:25:24]`. A vector of operations does not.
fn is_bracketed(line: &[u8]) -> bool {
    matches!(line, [b'[', first, ..] if first.is_ascii_alphanumeric())
}

/// Whether a line begins with a date in brackets: `[2019-04-01 11:25:24]`.
fn is_stamped(line: &[u8]) -> bool {
    matches!(line, [b'[', b'1' | b'2', second, third, fourth, b'-', ..]
        if [second, third, fourth].iter().all(|digit| digit.is_ascii_digit()))
}

/// Whether the first key of the first map is a text with a colon after it.
pub(super) fn is_json(bytes: &[u8]) -> bool {
    let is_before = |byte: &u8| byte.is_ascii_whitespace() || *byte == b'[';
    let Some(start) = bytes.iter().position(|byte| !is_before(byte)) else { return false };
    let boundless = Allowance::boundless();
    let mut cursor = Cursor::new(bytes, start, Syntax::Json, &boundless);
    if bytes[start] != b'{' {
        return false;
    }
    cursor.pass();
    cursor.peek().is_ok_and(|next| next == Some(b'"'))
        && (cursor.string().is_err() || cursor.peek().is_ok_and(|next| next.is_none_or(|next| next == b':')))
}

/// Whether JSON has events, two for each operation, rather than operations: the keys of the first ones say so.
fn is_of_events(bytes: &[u8]) -> bool {
    let body = Body::find(bytes, Syntax::Json, &Allowance::boundless(), &mut Skipped::default());
    let rest = &bytes[body.map_or(0, |body| body.start)..];
    let begin = &rest[..rest.len().min(KEYS_WITHIN)];
    let has = |key: &[u8]| begin.windows(key.len()).any(|window| window == key);
    let is_of_operations = has(b"\"invoked\"") || has(b"\"outcome\"") || has(b"\"kraftbed_history\"");
    !is_of_operations && (has(b"\"type\"") || has(b"\"process\""))
}

/// Said of a log whose events lack times, or have times that do not tell their order.
const NO_TIMES: &str =
    "this log has no usable times: messages name the numbers of its events instead, and 0.000000002s is event 2";

/// How many bytes of a line are shown that no format begins with.
const LINE_SHOWN: usize = 40;

/// How far to look for the first operation in a log.
const LINES_MAX: usize = 1_000_000;

/// How much of a file is looked at that was not read to its end; an even number, for UTF-16.
const BEGIN_BYTES: usize = 1 << 20;

/// How far to look for the keys of the first operation.
const KEYS_WITHIN: usize = 4096;
