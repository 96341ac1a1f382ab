//! Withholds the pass of a history whose operations have fields that its built-in model does not know.
//!
//! A violation stands, and a note names the fields that it ignored.

use crate::history::format::unknown_fields::{NAMES_MAX, UnknownField};
use crate::history_files::check::Verdict;
use crate::history_files::files::CheckedFile;
use crate::text::plain;

/// The file with its verdict, unless that is a pass and an unknown field is not `ignored`.
pub(super) fn heeded(mut file: CheckedFile, ignored: &[String]) -> CheckedFile {
    let fields = match (&file.kafka, &file.workload) {
        (Some(kafka), _) => &kafka.unknown_fields,
        (_, Some(workload)) => &workload.history.unknown_fields,
        _ => &file.unchecked.fields,
    };
    file.checked.verdict = verdict(file.checked.verdict, fields, ignored);
    file
}

fn verdict(verdict: Verdict, fields: &[UnknownField], ignored: &[String]) -> Verdict {
    let is_ignored = |name: &String| ignored.iter().any(|given| is_named(name, given));
    let left = Vec::from_iter(fields.iter().filter(|field| !field.name.as_ref().is_some_and(is_ignored)));
    let (Verdict::Linearizable, Some(first)) = (&verdict, left.first()) else { return verdict };
    let names = Vec::from_iter(left.iter().filter_map(|field| field.name.as_deref()).take(NAMES_SHOWN));
    let flags = String::from_iter(names.iter().map(|name| format!(" --ignore-field {}", plain::word(name))));
    let (line, listed) = (first.line, names.join(", "));
    let others = if left.len() > names.len() { " and others" } else { "" };
    let why = match left.len() {
        _ if names.is_empty() => format!(
            "line {line} has a field beyond the first {NAMES_MAX} that the model does not know. Check the history with \
             --model-command, or remove such fields"
        ),
        1 => format!(
            "the model does not know the field {listed} in line {line}, which may change the verdict. State its rule \
             with --model-command, or add{flags}"
        ),
        _ => format!(
            "the model does not know the fields {listed}{others}, from line {line} on, which may change the verdict. \
             State their rules with --model-command, or add{flags}"
        ),
    };
    Verdict::Undecided { why }
}

/// Whether the user means this field. A keyword may be given with its colon.
pub(super) fn is_named(name: &str, given: &str) -> bool {
    given == name || given.strip_prefix(':') == Some(name)
}

/// The fields that a message names.
const NAMES_SHOWN: usize = 8;
