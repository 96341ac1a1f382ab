//! The verdict on a history that is checked against a promise or a model of the user, in the form of the other verdicts.

use serde_json::Value;

use crate::check::Details;
use crate::history::format::names::{Form, Values};
use crate::history::format::workload::{self, Fields};
use crate::history::format::{Allowance, ParseError, format_of};
use crate::history::name::NIL;
use crate::history::topics::Ending;
use crate::history::workload::Promise;
use crate::history::workload::judgement::{Finding, Judgement};
use crate::history::workload::promise::Terms;
use crate::history::workload::recorded::Recorded;
use crate::history_files::check::{Checked, Options, Verdict};
use crate::history_files::conflict::CoreOperation;
use crate::history_files::files::{CheckedFile, Choices};
use crate::history_files::own_model;
use crate::history_files::reading::Watch;
use crate::report::schema::history as written;

/// A history with its judgement.
#[derive(Debug)]
pub(crate) struct JudgedWorkload {
    pub history: Recorded,
    /// `None` for linearizability, by a model of the user.
    pub promise: Option<Promise>,
    pub judgement: Judgement,
}

/// A history, or the result for a file whose reading a limit has ended.
pub(super) enum Read {
    Whole(Recorded),
    Part(Checked),
}

/// Returns `None` if the user has chosen no promise and no model, and the operations are of no known workload.
pub(super) fn read_and_decide(
    bytes: &[u8],
    options: &Options,
    choices: &Choices,
    watch: &Watch<'_>,
) -> Result<Option<CheckedFile>, ParseError> {
    let is_over = || watch.is_over();
    let fields = if choices.model_command.is_some() { Fields::All } else { Fields::Usual };
    let history = match read(bytes, options, fields, watch)? {
        Read::Whole(history) => history,
        Read::Part(unread) => return Ok(Some(unread.into())),
    };
    let (promise, judgement) = match &choices.model_command {
        Some(command) => (None, own_model::judge(&history, command, &choices.ignored_fields, options, watch)?),
        None => {
            let Some(promise) = choices.promise.or_else(|| Promise::recognise(&history)) else { return Ok(None) };
            let terms = Terms { initial: options.hints.initial.as_deref(), is_over: &is_over };
            (Some(promise), promise.judge(&history, &terms)?)
        }
    };
    let judged = JudgedWorkload { history, promise, judgement };
    let checked = judged.checked();
    // The operations take about as much memory as their text.
    Ok(Some(CheckedFile { kept_bytes: bytes.len() as u64, workload: Some(judged), ..checked.into() }))
}

/// Reads a history within the limits.
pub(super) fn read(bytes: &[u8], options: &Options, fields: Fields, watch: &Watch<'_>) -> Result<Read, ParseError> {
    let is_over = || watch.is_over();
    match workload::read(bytes, &options.hints, fields, &Allowance::new(options.bytes_max, &is_over)) {
        Ok(history) => Ok(Read::Whole(history)),
        Err(error) => {
            let why = error.exhausted().ok_or(error.clone())?;
            Ok(Read::Part(Checked::unread(format_of(bytes), why, &format!("at line {}", error.line))))
        }
    }
}

impl JudgedWorkload {
    /// The name of the promise, which stands in the place of a model's.
    pub fn model(&self) -> &'static str {
        self.promise.map_or("own", Promise::name)
    }

    /// The sentences about the whole history, after those about its findings.
    pub fn remarks(&self) -> Vec<String> {
        let levels = Vec::from_iter(self.judgement.ruled_out.iter().map(|level| level.name()));
        let ruled_out = (!levels.is_empty()).then(|| format!("the history rules out {}", levels.join(", ")));
        ruled_out.into_iter().chain(self.judgement.remarks.iter().cloned()).collect()
    }

    /// The same for programs.
    pub fn written(&self) -> written::PromiseVerdict {
        let anomaly = |finding: &Finding| {
            let place = |index: usize| finding.operations.iter().position(|other| *other == index);
            let edges = finding.cycle.iter().filter_map(|edge| {
                let (from, to) = (place(edge.from)?, place(edge.to)?);
                Some(written::Dependency { from, kind: edge.label, message: edge.sentence.clone(), to })
            });
            let core = self.core(finding).iter().map(CoreOperation::written).collect();
            written::Anomaly { core, cycle: edges.collect(), kind: finding.kind, message: finding.message.clone() }
        };
        written::PromiseVerdict {
            anomalies: self.judgement.findings.iter().map(anomaly).collect(),
            promise: self.promise.map_or("linearizable", Promise::name),
            remarks: self.judgement.remarks.clone(),
            ruled_out: self.judgement.ruled_out.iter().map(|level| level.name()).collect(),
        }
    }

    pub(super) fn checked(&self) -> Checked {
        let Judgement { answers, findings, undecided, .. } = &self.judgement;
        let verdict = match (findings.first(), undecided) {
            (Some(first), _) => {
                Verdict::NotLinearizable { message: first.message.clone(), core: self.core(first), orders: Vec::new() }
            }
            (None, Some(why)) => Verdict::Undecided { why: why.clone() },
            (None, None) => Verdict::Linearizable,
        };
        Checked {
            operations: self.history.operations.len() as u64,
            answers: *answers,
            notes: self.history.notes.clone(),
            verdict,
            details: findings.first().map(|first| Details::of_conflict(first.kind, None, first.operations.clone())),
            ..Checked::blank(Some(self.history.format))
        }
    }

    fn core(&self, finding: &Finding) -> Vec<CoreOperation> {
        finding.operations.iter().map(|&index| core_operation(&self.history, index)).collect()
    }
}

fn core_operation(history: &Recorded, index: usize) -> CoreOperation {
    let operation = &history.operations[index];
    let ending = match operation.outcome {
        Ending::Ok => "",
        Ending::Failed => "(failed) ",
        Ending::Unknown => "(unknown) ",
    };
    CoreOperation {
        index: Some(index),
        client: operation.process.into(),
        f: history.f(operation).to_owned(),
        value: json_of(&history.values, operation.value()),
        told: format!("{ending}{}", history.words(operation)),
        invoked: history.stamp(operation.invoked),
        returned: operation.completed.map(|moment| history.stamp(moment)),
    }
}

/// A value in JSON. A keyword becomes a text without its colon, and a set becomes a list.
pub(super) fn json_of(values: &Values, form: Form) -> Value {
    let forms = values.forms(form);
    match form {
        Form::One(NIL) => Value::Null,
        Form::One(name) => {
            let text = values.names.text(name);
            let quoted = text.strip_prefix('"').and_then(|text| text.strip_suffix('"'));
            // A whole number beyond 64 bits would lose digits, so it stays a text.
            let is_exact = |it: &Value| !it.is_f64() || text.contains(['.', 'e', 'E']);
            let plain = serde_json::from_str(text).ok().filter(|it: &Value| it.is_number() || it.is_boolean());
            let plain = plain.filter(is_exact);
            plain.unwrap_or_else(|| quoted.or(text.strip_prefix(':')).unwrap_or(text).into())
        }
        Form::Row(..) | Form::Set(..) => forms.iter().map(|form| json_of(values, *form)).collect(),
        Form::Map(..) => {
            let name = |key: Form| match json_of(values, key) {
                Value::String(text) => text,
                other => other.to_string(),
            };
            forms.chunks(2).map(|entry| (name(entry[0]), json_of(values, entry[1]))).collect()
        }
    }
}
