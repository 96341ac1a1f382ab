//! The verdict on a history that passes if its ambiguous completions say nothing.
//!
//! Such a history is linearizable only if it also passes when they all count as answers. Otherwise the user must give their meaning.

use crate::history::format::meanings::Ambiguous;
use crate::history::name::NIL;
use crate::history::objects::{Action, Entry};
use crate::history_files::check::Verdict;
use crate::history_files::files::CheckedFile;
use crate::text::plain;

/// `strict` has the verdict of the strict reading.
pub(super) fn verdict(strict: CheckedFile) -> Verdict {
    let ambiguous = &strict.unchecked.ambiguous;
    let why = match &strict.checked.verdict {
        Verdict::Linearizable => return Verdict::Linearizable,
        Verdict::Undecided { why } => format!("{why}. The verdict may depend on {}", questions(ambiguous, &[])),
        Verdict::NotLinearizable { message, core, .. } => {
            let entries = strict.subject.objects.as_ref().map_or(&[][..], |history| &history.entries);
            let conflict = Vec::from_iter(core.iter().filter_map(|operation| entries.get(operation.index?)));
            format!("the verdict depends on {} With the first meaning: {message}", questions(ambiguous, &conflict))
        }
    };
    Verdict::Undecided { why }
}

/// The questions about the operations of the conflict, or all questions if it has no ambiguous one.
fn questions(ambiguous: &Ambiguous, conflict: &[&Entry]) -> String {
    let of_nil = (ambiguous.nil_reads > 0).then(|| OF_NIL.to_owned());
    let of_cas = match &ambiguous.unknown_error {
        Some(error) => Some(of_error(error)),
        None => (ambiguous.failed_cas > 0).then(|| OF_CAS.to_owned()),
    };
    let is_nil_read =
        |entry: &&Entry| entry.action == Action::Elements || entry.action == Action::Read && entry.a == NIL;
    let has_refusal = conflict.iter().any(|entry| entry.action == Action::Refused);
    let all = [(of_nil, conflict.iter().any(is_nil_read)), (of_cas, has_refusal)];
    let is_any_involved = all.iter().any(|(question, is_involved)| question.is_some() && *is_involved);
    let asked = all.into_iter().filter(|(_, is_involved)| *is_involved || !is_any_involved);
    Vec::from_iter(asked.filter_map(|(question, _)| question)).join(" It also depends on ")
}

fn of_error(error: &str) -> String {
    format!(
        "the meaning of a failed cas with an unknown error, such as {error}. Add --refusal {} if that cas found another value, or \
         --failed-cas refused if only the known errors, and the lack of an error, say so.",
        plain::word(error)
    )
}

const OF_NIL: &str = "the meaning of a read of nil. Add --nil-read observes if there was no value, or --nil-read silent if such a \
                      read proves nothing.";

const OF_CAS: &str = "the meaning of a failed cas without an error. Add --failed-cas refused if it found another value, or \
                      --failed-cas did-not-happen if it proves nothing.";
