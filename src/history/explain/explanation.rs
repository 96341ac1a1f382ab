//! Explains a conflict: chooses the rules that fit its model and its wrong answer.

use crate::history::engine::conflict::{self, Conflict};
use crate::history::engine::precedence::Precedence;
use crate::history::explain::claim::Claim;
use crate::history::explain::orders::{self, leaves};
use crate::history::explain::reason::{Anomaly, Evidence, Reason};
use crate::history::explain::sentences::{self, LIST_MAX};
use crate::history::explain::{locks, queues, registers, sets, texts};
use crate::history::model::Model;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, Failed, OPEN, ObjectHistory};
use crate::sort::Sort;

/// Why a conflict cannot be explained.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The name of the anomaly, then the facts in the order of time.
    pub sentence: String,
    /// The operations that show the anomaly, by call. A failed one is no entry, and is left out.
    pub operations: Vec<Entry>,
    /// The elements of a set that it is about.
    pub elements: Vec<Name>,
}

/// A conflict among all operations on its object.
pub(super) struct Case<'c> {
    pub history: &'c ObjectHistory,
    pub all: &'c [Entry],
    pub precedence: Precedence,
    /// The answer of the conflict that returns last.
    pub wrong: Entry,
    /// The other answers of the conflict, the latest first.
    pub others: Vec<Entry>,
}

/// Why the conflict cannot be explained, with the operations that show it. `all` are those of the object, whenever they happened.
pub fn explain(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> Explanation {
    of_reason(history, all, &reason(history, all, conflict))
}

/// The same for a reason that is known.
pub(crate) fn of_reason(history: &ObjectHistory, all: &[Entry], reason: &Reason) -> Explanation {
    let entry = |evidence| if let Evidence::Entry(entry) = evidence { Some(entry) } else { None };
    let operations = reason.evidence(history).into_iter().filter_map(entry).collect();
    Explanation { sentence: message(history, all, reason), operations, elements: reason.elements() }
}

/// The sentence of `explain` alone.
pub fn sentence(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> String {
    explain(history, all, conflict).sentence
}

/// A reason in words.
pub(crate) fn message(history: &ObjectHistory, all: &[Entry], reason: &Reason) -> String {
    sentences::message(history, all, reason)
}

/// The typed form of [`explain`].
pub(crate) fn reason(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> Reason {
    by_rule(history, all, conflict).unwrap_or_else(|| of_any(history, all, conflict))
}

/// The reason why the last answer of the conflict is wrong, if a rule of the model finds one. Its claims are a proof by
/// themselves, so it leaves out the other operations of the conflict.
pub(super) fn by_rule(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> Option<Reason> {
    let answers = latest_first(conflict);
    let (&wrong, others) = answers.split_first()?;
    let case = &Case { history, all, precedence: Precedence::of(history, all), wrong, others: others.to_vec() };
    match history.model {
        Model::Set => sets::reason(case),
        Model::Lock => locks::reason(case),
        Model::Queue => queues::reason(case),
        _ if case.grows() => texts::reason(case),
        _ => registers::reason(case),
    }
}

fn latest_first(conflict: &Conflict) -> Vec<Entry> {
    let mut answers = Vec::from_iter(conflict.required().copied());
    answers.sort_stable_by_key(|entry| std::cmp::Reverse(entry.ret));
    answers
}

/// A list of the answers of the conflict, and the changes that may have led to them.
fn of_any(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> Reason {
    let answers = Vec::from_iter(conflict.required().copied());
    let is_swap = |entry: &Entry| entry.action == Action::Cas && entry.a != entry.b;
    let anomaly = match answers[..] {
        [one, two] if one.a == two.a && answers.iter().all(is_swap) => Anomaly::LostUpdate,
        _ => Anomaly::NoOrder,
    };
    let is_register =
        !matches!(history.model, Model::Queue | Model::Set) && !all.iter().any(|entry| entry.action == Action::Append);
    let mut context = Vec::new();
    if is_register && answers.len() <= registers::ANSWERS_MAX {
        let optional = conflict.entries.iter().filter(|entry| entry.ret == OPEN).copied().collect();
        let useful = orders::useful(&Vec::from_iter(&answers), optional);
        let is_useful = |entry: &&Entry| useful.binary_search_by_key(&entry.call, |it| it.call).is_ok();
        let first = answers.first().map_or(0, |entry| entry.call);
        context.extend(all.iter().filter(is_useful).filter(|entry| entry.ret > first));
    } else if history.model == Model::Queue {
        let optional = conflict.entries.iter().filter(|entry| entry.ret == OPEN && entry.action != Action::Take);
        context.extend(optional.map(|entry| conflict::recorded(all, entry)));
    }
    if context.len() > LIST_MAX {
        context.clear();
    }
    let listed = Reason::new(anomaly, latest_first(conflict).into_iter().take(LIST_MAX).map(Claim::Lasted));
    Reason { context, ..listed.and([Claim::NoOrder { answers, start: conflict.start }]) }
}

impl Case<'_> {
    /// Whether the object is a text to which any operation appends, even a failed one.
    fn grows(&self) -> bool {
        self.all.iter().any(|entry| entry.action == Action::Append)
            || self.failed().any(|it| it.deed.0 == Action::Append)
    }

    /// The operations on the object with this effect.
    pub fn of(&self, action: Action) -> impl DoubleEndedIterator<Item = &Entry> {
        self.all.iter().filter(move |entry| entry.action == action)
    }

    /// The operations that may take effect between these two.
    pub fn between<'p>(&'p self, pair: [&'p Entry; 2]) -> impl Iterator<Item = &'p Entry> {
        self.all.iter().filter(move |entry| self.precedence.may_be_between(entry, pair))
    }

    /// Whether `earlier` stands before `later` in every order.
    pub fn precedes(&self, earlier: &Entry, later: &Entry) -> bool {
        self.precedence.precedes(earlier, later)
    }

    /// The failed operations on the object that were called before the wrong answer.
    pub fn failed(&self) -> impl Iterator<Item = &Failed> {
        let until = self.history.stamp(self.wrong.ret);
        self.history.failed.iter().filter(move |failed| failed.key == self.wrong.key && failed.invoked <= until)
    }

    /// The last failed operation that would have written the value.
    pub fn failed_write(&self, value: Name) -> Option<Claim> {
        // A small value comes back by chance, and a compare-and-set fails for good reason.
        let is_written = self.all.iter().any(|entry| leaves(entry) == Some(value));
        let is_source = |failed: &&Failed| match failed.deed {
            (Action::Write | Action::Insert, a, _) => a == value,
            (Action::Cas, a, b) => b == value && a != b && !is_written,
            _ => false,
        };
        self.failed().filter(is_source).max_by_key(|failed| failed.invoked).copied().map(Claim::Failed)
    }

    /// The reason if the wrong answer has a value, and precedes all `sources` of that value. `answer` is the claim about it.
    pub fn of_unwritten(&self, answer: Claim, value: Name, sources: &[Entry]) -> Option<Reason> {
        if !sources.iter().all(|source| self.precedes(&self.wrong, source)) {
            return None;
        }
        let absence = match sources {
            [] => Claim::NeverWritten { value },
            _ => Claim::WrittenLater { value, read: self.wrong },
        };
        Some(match (self.failed_write(value), sources.first()) {
            (Some(failed), _) => Reason::new(Anomaly::DirtyRead, [failed, answer, absence]),
            (None, Some(first)) => Reason::new(Anomaly::FutureRead, [answer, Claim::Called(*first), absence]),
            (None, None) => Reason::new(Anomaly::Invented, [answer, absence]),
        })
    }
}

#[cfg(test)]
pub(super) mod tests {
    use crate::history::Model;
    use crate::history::engine::Budget;
    use crate::history::engine::conflict::Conflict;
    use crate::history::engine::decide::{Part, Verdict, decide, parts};
    use crate::history::explain::accusation;
    use crate::history::explain::explanation::explain;
    use crate::history::explain::words::Words;
    use crate::history::format::Hints;
    use crate::history::format::import::import;
    use crate::history::objects::ObjectHistory;

    /// The explanation of the first part that is not linearizable, and the operations that show it.
    pub fn told(model: Model, lines: &str) -> (String, Vec<String>) {
        let (history, part, conflict) = refuted(model, lines);
        let told = explain(&history, &part.entries, &conflict);
        (told.sentence, told.operations.iter().map(|entry| Words { history: &history }.deed(entry)).collect())
    }

    /// The first part that is not linearizable, with its conflict. A line is `process type f value`.
    pub fn refuted(model: Model, lines: &str) -> (ObjectHistory, Part, Conflict) {
        let map = |line: &str| {
            let [process, kind, f, value] = line.trim().splitn(4, ' ').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n")
        };
        let text: String = lines.split(';').map(map).collect();
        let hints = Hints { model: Some(model), ..Hints::default() };
        let history = import(text.as_bytes(), &hints).expect("a history").subject.objects.expect("objects");
        for part in parts(&history) {
            if let Verdict::NotLinearizable(refutation) = decide(&history, &part, &Budget::BOUNDLESS).verdict {
                let alone = std::slice::from_ref(&part);
                let conflict = accusation::first(&history, alone, (0, &refutation), &Budget::BOUNDLESS).conflict;
                return (*history, part, conflict);
            }
        }
        panic!("it is linearizable")
    }
}
