//! Sentences about operations, and the reasons why those on a register or a lock conflict.

use std::borrow::Cow;

use crate::history::engine::conflict::Conflict;
use crate::history::explain::orders::{self, DeadEnd, ObjectState, UnusableReason, leaves};
use crate::history::explain::reason::Reason;
use crate::history::explain::texts;
use crate::history::model::register::{ABSENT, FREE, HELD, PRESENT};
use crate::history::model::{Model, Start};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, Failed, OPEN, ObjectHistory};
use crate::sort::Sort;

/// A summary of a read that is too long to show: the number of elements, and whether it contains these.
pub fn long_answer(history: &ObjectHistory, entry: &Entry, elements: &[Name]) -> Option<String> {
    let list = (entry.action == Action::Elements).then(|| &history.lists[entry.a as usize])?;
    let told = |element: &Name| {
        let (verb, text) =
            (if list.binary_search(element).is_ok() { "with" } else { "without" }, history.values.text(*element));
        format!(", {verb} {}", printed(text))
    };
    let told: String = elements.iter().map(told).collect();
    (list.len() > ELEMENTS_MAX).then(|| format!("{} elements{told}", list.len()))
}

/// An operation with its client and times: `write of 5 by client 2 (at 1.0s to 1.1s)`.
pub fn describe(history: &ObjectHistory, entry: &Entry) -> String {
    Words { history }.told(entry)
}

/// An operation as a noun: `write of 5`.
pub fn deed(history: &ObjectHistory, entry: &Entry) -> String {
    Words { history }.deed(entry)
}

/// How far an order of a conflict's operations gets, and why it does not go on.
pub fn dead_end(history: &ObjectHistory, end: &DeadEnd) -> String {
    let words = Words { history };
    let by = |entry: &Entry| format!("{} by client {}", words.deed(entry), entry.process);
    let order: Vec<String> = end.order.iter().map(by).collect();
    let order = if order.is_empty() { "at first".to_owned() } else { order.join(", ") };
    let held: Vec<String> = end.held.iter().take(LIST_MAX).map(|held| words.held(held)).collect();
    let more = if end.held.len() > LIST_MAX { " or something else" } else { "" };
    let next = end.next.iter().map(|(next, sources)| {
        let why = |(source, why): &(Entry, UnusableReason)| match why {
            UnusableReason::Placed => format!("{} has come before", by(source)),
            UnusableReason::TooLate => format!("{} can only come later", by(source)),
            UnusableReason::NeedsOther => format!("{} cannot come either", by(source)),
        };
        let mut reasons: Vec<String> = sources.iter().take(SOURCES_MAX).map(why).collect();
        if sources.len() > SOURCES_MAX {
            reasons.push(format!("and so on for {} more", sources.len() - SOURCES_MAX));
        }
        let reasons = if reasons.is_empty() { String::new() } else { format!(" ({})", reasons.join("; ")) };
        format!("{} cannot come next{reasons}", by(next))
    });
    let next = next.collect::<Vec<String>>().join(", and ");
    format!("{order}: {} {}{more}; {next}", words.holder(), held.join(" or "))
}

/// The words of a history.
pub(super) struct Words<'h> {
    pub(super) history: &'h ObjectHistory,
}

impl Words<'_> {
    pub(super) fn text(&self, name: Name) -> Cow<'_, str> {
        printed(self.history.values.text(name))
    }

    pub(super) fn object(&self, key: Name) -> Option<String> {
        (key != NIL).then(|| format!("key {}", printed(self.history.keys.text(key))))
    }

    /// An operation as a noun: `write of 5`.
    fn deed(&self, entry: &Entry) -> String {
        if entry.action == Action::Elements {
            let count = self.history.lists[entry.a as usize].len();
            return format!("read of {count} element{}", if count == 1 { "" } else { "s" });
        }
        let (a, b) = (self.text(entry.a), self.text(entry.b));
        match entry.action {
            Action::Read => format!("read of {a}"),
            Action::Write => format!("write of {a}"),
            Action::Cas => format!("compare-and-set from {a} to {b}"),
            Action::Refused => format!("compare-and-set that found something other than {a}"),
            Action::Append => format!("append of {a}"),
            Action::Insert if self.history.model == Model::Set => format!("add of {a}"),
            Action::Insert => format!("enqueue of {a}"),
            Action::Discard => format!("remove of {a}"),
            Action::Remove => format!("dequeue of {a}"),
            Action::Take => "dequeue of something".to_owned(),
            Action::Contains => format!("finding of {a}"),
            Action::Lacks => format!("not finding of {a}"),
            Action::Empty => "dequeue that found nothing".to_owned(),
            Action::Elements => unreachable!("invariant: told above, since it names no value"),
            Action::Acquire => "acquire".to_owned(),
            Action::Release => "release".to_owned(),
        }
    }

    fn told(&self, entry: &Entry) -> String {
        let call = self.history.moment(entry.call);
        match entry.ret {
            OPEN => format!("{} by client {} (asked {call}, never answered)", self.deed(entry), entry.process),
            ret => {
                let ret = self.history.moment(ret);
                let ret = ret.strip_prefix("at ").unwrap_or(&ret);
                format!("{} by client {} ({call} to {ret})", self.deed(entry), entry.process)
            }
        }
    }

    /// The object of a dead end, with its verb.
    fn holder(&self) -> &'static str {
        match self.history.model {
            Model::Set => "the element is",
            Model::Lock => "the lock is",
            _ => "it holds",
        }
    }

    fn held(&self, held: &ObjectState) -> String {
        match (held, self.history.model) {
            (ObjectState::AnythingBut(values), _) if values.is_empty() => "anything".to_owned(),
            (ObjectState::AnythingBut(values), _) => {
                let values: Vec<Cow<'_, str>> = values.iter().map(|value| self.text(*value)).collect();
                format!("anything but {}", values.join(", "))
            }
            (ObjectState::Value(PRESENT), Model::Set) => "present".to_owned(),
            (ObjectState::Value(ABSENT), Model::Set) => "absent".to_owned(),
            (ObjectState::Value(HELD), Model::Lock) => "held".to_owned(),
            (ObjectState::Value(FREE), Model::Lock) => "free".to_owned(),
            (ObjectState::Value(name), _) => self.text(*name).into_owned(),
            (ObjectState::Text(text), _) => format!("{text:?}"),
            (ObjectState::Unobserved, _) => "a text that none of these saw".to_owned(),
            (ObjectState::Elements(elements), _) => {
                let elements: Vec<Cow<'_, str>> = elements.iter().map(|element| self.text(*element)).collect();
                format!("[{}]", elements.join(", "))
            }
        }
    }

    /// An operation by its answer: `read of 5 by client 2 at 1.1s`.
    pub(super) fn seen(&self, entry: &Entry) -> String {
        format!("{} by client {} {}", self.deed(entry), entry.process, self.history.moment(entry.ret))
    }

    /// Names the failed operation that would explain the value if it had happened.
    pub(super) fn failed(&self, seen: &Entry, value: Name) -> String {
        let until = self.history.stamps.get(seen.ret as usize).copied().unwrap_or(u64::MAX);
        // A small value comes back by chance, and a compare-and-set fails for good reason.
        let is_written = self.history.entries.iter().any(|entry| entry.key == seen.key && leaves(entry) == Some(value));
        let is_source = |failed: &&Failed| {
            let leaves = match failed.deed {
                (Action::Write | Action::Insert, a, _) => a == value,
                (Action::Cas, a, b) => b == value && a != b && !is_written,
                _ => false,
            };
            leaves && failed.key == seen.key && failed.invoked <= until
        };
        let Some(failed) = self.history.failed.iter().filter(is_source).max_by_key(|failed| failed.invoked) else {
            return String::new();
        };
        let ((action, a, b), process) = (failed.deed, failed.process);
        let entry = Entry { action, a, b, key: failed.key, process, call: 0, ret: OPEN };
        let (deed, moment) = (self.deed(&entry), self.history.moment_of(failed.invoked));
        format!("{UNHAPPENED}{deed} by client {process}, asked {moment}; record a timeout as :info or open")
    }

    /// A value was observed that cannot have been there.
    pub(super) fn of_value(&self, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
        let value = last.a;
        let seen = self.seen(last);
        if all.iter().any(|entry| entry.action == Action::Append) {
            return texts::of_text(self, all, required, last);
        }
        let text = self.text(value);
        let sources = || all.iter().filter(|entry| leaves(entry) == Some(value));
        if value != self.history.initial && sources().next().is_none() {
            return Some(Reason::new(format!("{seen}{UNWRITTEN}{}", self.failed(last, value))));
        }
        if value != self.history.initial && sources().all(|source| source.call > last.ret) {
            let first = *sources().min_by_key(|source| source.call)?;
            let moment = self.history.moment(first.call);
            let text = format!("{seen}{UNASKED} {text} was first asked to be written, {moment}");
            return Some(Reason::with(text, vec![first]));
        }
        // Something else was there, and nothing brought the value back.
        let other = |entry: &&&Entry| is_other(entry, value) && entry.ret < last.call;
        let Some(other) = required.iter().filter(other).max_by_key(|entry| entry.ret) else {
            return self.of_two_reads(all, required, last);
        };
        let between = |source: &&Entry| source.ret > other.call && source.call < last.ret && *source != last;
        let swaps: Vec<Entry> = sources().filter(between).copied().collect();
        let since = match required.len() {
            _ if swaps.is_empty() => format!(" and {UNRENEWED} {text} since{}", self.failed(last, value)),
            2 => self.of_swaps(all, other, &swaps)?,
            3..=SPENT_MAX => self.of_spent(all, required, other, &swaps)?,
            _ => return None,
        };
        let verb = if other.is_observation() { "told" } else { "acknowledged" };
        let (deed, moment) = (self.deed(other), self.history.moment(other.ret));
        let text = format!("{seen}, after {deed} was {verb} to client {} {moment}{since}", other.process);
        Some(Reason::with(text, swaps.into_iter().take(LIST_MAX).collect()))
    }

    /// Each operation that might have brought the value back was there before: a read of the conflict saw what it had left.
    fn of_spent(&self, all: &[Entry], required: &[&Entry], other: &Entry, sources: &[Entry]) -> Option<String> {
        let value = leaves(sources.first()?)?;
        // The operation that saw the value when only this operation can have left it: another value was held before, or initially.
        let saw = |source: &Entry| {
            let is_witness = |entry: &&&Entry| {
                let before = required.iter().filter(|before| is_other(before, value) && before.ret < entry.call);
                let from = match before.map(|before| before.call).max() {
                    None if self.history.initial == value => return false,
                    from => from.unwrap_or(0),
                };
                let is_source = |of: &&Entry| leaves(of) == Some(value) && of.ret > from && of.call < entry.ret;
                let has_seen = matches!(entry.action, Action::Read | Action::Cas) && entry.a == value;
                has_seen && entry.ret < other.call && all.iter().filter(is_source).eq([source])
            };
            required.iter().find(is_witness).copied()
        };
        let told = |source: &Entry| {
            let (deed, witness) = (self.deed(source), saw(source)?);
            Some(format!("{deed} by client {} {SPENT} {}", source.process, self.seen(witness)))
        };
        let told: Vec<String> = sources.iter().map(told).collect::<Option<_>>()?;
        Some(format!("; {}", told.join("; ")))
    }

    /// Two reads at the same time saw different values, and nothing was written that would let either come second.
    fn of_two_reads(&self, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
        let [other] = required.iter().filter(|entry| **entry != last).copied().collect::<Vec<_>>()[..] else {
            return None;
        };
        let is_renewed = |first: &Entry, second: &Entry| {
            let between = |entry: &Entry| entry.ret > first.call && entry.call < second.ret;
            all.iter().any(|entry| leaves(entry) == Some(second.a) && between(entry))
        };
        let are_reads = [other, last].iter().all(|entry| entry.action == Action::Read) && other.a != last.a;
        if !are_reads || is_renewed(other, last) || is_renewed(last, other) {
            return None;
        }
        let (one, two) = (self.text(other.a), self.text(last.a));
        let (first, second) = (self.seen(other), self.seen(last));
        Some(Reason::new(format!(
            "{first}, and {second}: {UNRENEWED} {one} or {two} meanwhile, so neither can be the second"
        )))
    }

    /// Compare-and-sets leave the value, but each needs another one that it cannot have found after `other`.
    fn of_swaps(&self, all: &[Entry], other: &Entry, swaps: &[Entry]) -> Option<String> {
        if swaps.iter().any(|swap| swap.action != Action::Cas) {
            return None;
        }
        let why = |swap: &Entry| {
            let is_source = |entry: &&Entry| leaves(entry) == Some(swap.a) && *entry != swap;
            let mut sources =
                all.iter().filter(is_source).filter(|entry| entry.ret > other.call && entry.call < swap.ret);
            let needed = self.text(swap.a);
            let unrenewed = if sources.next().is_none() { ", which nothing wrote since" } else { "" };
            format!("{} by client {} {UNRESTORED}: it needs {needed}{unrenewed}", self.deed(swap), swap.process)
        };
        let mut reasons: Vec<String> = swaps.iter().take(SOURCES_MAX).map(why).collect();
        if swaps.len() > SOURCES_MAX {
            reasons.push(format!("and so on for {} more", swaps.len() - SOURCES_MAX));
        }
        Some(format!("; {}", reasons.join("; ")))
    }

    /// A compare-and-set did not find what must have been there.
    pub(super) fn of_refusal(&self, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
        let holds = |entry: &Entry| leaves(entry).or((entry.action == Action::Read).then_some(entry.a));
        let [other] = required.iter().filter(|entry| **entry != last).copied().collect::<Vec<_>>()[..] else {
            return None;
        };
        let is_other = |entry: &Entry| {
            entry != other
                && leaves(entry).is_some_and(|left| left != last.a)
                && entry.ret > other.call
                && entry.call < last.ret
        };
        if holds(other) != Some(last.a) || all.iter().any(|entry| is_other(entry) || entry.action == Action::Append) {
            return None;
        }
        let verb = if other.is_observation() { "told" } else { "acknowledged" };
        let (deed, moment) = (self.deed(other), self.history.moment(other.ret));
        Some(Reason::new(format!(
            "{}, after {deed} was {verb} to client {} {moment} and {UNRENEWED} anything else since",
            self.seen(last),
            other.process
        )))
    }

    /// A list of the operations of the conflict, and the writes that may have led to their answers.
    pub(super) fn of_any(&self, all: &[Entry], conflict: &Conflict, required: &[&Entry]) -> Reason {
        let mut list: Vec<String> = required.iter().take(LIST_MAX).map(|entry| self.told(entry)).collect();
        if required.len() > LIST_MAX {
            list.push(format!("and {} more", required.len() - LIST_MAX));
        }
        let these = match required.len() {
            1 => "no order explains this operation".to_owned(),
            count => format!("{NO_ORDER} {count}"),
        };
        let text = format!("{these}{}: {}", self.before(conflict), list.join("; "));
        let first = required.iter().map(|entry| entry.call).min().unwrap_or(0);
        let optional = conflict.entries.iter().filter(|entry| entry.ret == OPEN).copied().collect();
        let is_plain = !matches!(self.history.model, Model::Queue | Model::Set)
            && !all.iter().any(|entry| entry.action == Action::Append);
        let calls: Vec<u32> = match is_plain && required.len() <= SPENT_MAX {
            true => orders::useful(required, optional).iter().map(|entry| entry.call).collect(),
            false => Vec::new(),
        };
        let named = all.iter().filter(|entry| calls.binary_search(&entry.call).is_ok() && entry.ret > first);
        let named: Vec<Entry> = named.copied().collect();
        Reason::with(text, if named.len() > LIST_MAX { Vec::new() } else { named })
    }

    /// A lock was taken more often than it can have been free, or let go more often than held.
    pub(super) fn of_lock(&self, all: &[Entry], conflict: &Conflict, last: &Entry) -> Option<Reason> {
        let (done, undone) = match last.action {
            Action::Acquire => ("granted", "released"),
            _ => ("released", "granted"),
        };
        let mut counted: Vec<&Entry> = conflict.required().filter(|entry| entry.action == last.action).collect();
        let is_possible = |entry: &&Entry| entry.action != last.action && entry.call < last.ret;
        let others: Vec<u32> = conflict.entries.iter().filter(is_possible).map(|entry| entry.call).collect();
        let is_free = conflict.start != Start::Unknown && last.action == Action::Release;
        if counted.len() != conflict.required().count() || counted.len() + usize::from(is_free) < others.len() + 2 {
            return None;
        }
        counted.sort_stable_by_key(|entry| entry.ret);
        let by = |entry: &Entry| format!("{done} to client {} {}", entry.process, self.history.moment(entry.ret));
        let by = |entry: &Entry| by(entry).replace("released to", "released by");
        let text = match (&counted[..], others.len()) {
            ([only], 0) => format!("the lock was {}, and never {undone} before", by(only)),
            ([first, second], 0) => {
                format!("the lock was {}, after it was {} and not {undone} since", by(second), by(first))
            }
            (_, possible) => {
                let until = self.history.moment(last.ret);
                let from = counted
                    .iter()
                    .map(|entry| entry.call)
                    .min()
                    .map_or(String::new(), |call| self.history.moment(call));
                let at = |moment: &str| moment.trim_start_matches("at ").to_owned();
                let times = if possible == 1 { "once".to_owned() } else { format!("{possible} times") };
                let (count, from, until) = (counted.len(), at(&from), at(&until));
                format!("the lock was {done} {count} times from {from} to {until}, and {undone} {times} at most")
            }
        };
        let named: Vec<Entry> = all.iter().filter(|entry| others.binary_search(&entry.call).is_ok()).copied().collect();
        Some(Reason::with(text, named))
    }

    fn before(&self, conflict: &Conflict) -> String {
        match conflict.start {
            Start::Unknown => ", whatever was there before".to_owned(),
            Start::Holds(_) if matches!(self.history.model, Model::Queue | Model::Set) => String::new(),
            Start::Holds(_) => format!(", from {} on", self.text(self.history.initial)),
        }
    }
}

/// Whether the operation proves that something other than the value was held.
fn is_other(entry: &Entry, value: Name) -> bool {
    match entry.action {
        Action::Refused => entry.a == value,
        Action::Read => entry.a != value,
        _ => leaves(entry).is_some_and(|left| left != value),
    }
}

/// Escapes characters that would end the line, move the cursor or change the text's direction.
fn printed(text: &str) -> Cow<'_, str> {
    let is_plain = |c: char| !c.is_control() && !matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    if text.chars().all(is_plain) {
        return Cow::Borrowed(text);
    }
    let shown = |c: char| if is_plain(c) { c.to_string() } else { c.escape_default().to_string() };
    Cow::Owned(text.chars().map(shown).collect())
}

/// For a value without a write.
pub(crate) const UNWRITTEN: &str = ", which nothing ever wrote";

/// For a value that was read before its write began.
pub(crate) const UNASKED: &str = ", before";

/// Says that no write came in between.
pub(crate) const UNRENEWED: &str = "nothing wrote";

/// For a compare-and-set that writes the value, but was not possible after the other value.
pub(crate) const UNRESTORED: &str = "cannot have come since";

/// For a failed operation that would explain the value.
const UNHAPPENED: &str = "; a failed operation never happened: ";

/// For a write of the value that took effect before the value was overwritten, because an earlier read saw it.
const SPENT: &str = "came before that, as it explains";

/// For operations that conflict only together.
pub(crate) const NO_ORDER: &str = "no order explains these";

/// The most operations of a conflict for which writes that might explain it are looked up.
const SPENT_MAX: usize = 12;

/// The most operations that a sentence lists.
const LIST_MAX: usize = 6;

/// Elements of a read that are shown.
const ELEMENTS_MAX: usize = 16;

/// The most operations that a dead end lists as unusable.
const SOURCES_MAX: usize = 3;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::elements::tests::told;

    #[test]
    fn a_write_that_failed_and_was_seen() {
        let (sentence, _) = told(Model::Register, "1 invoke write 5; 1 fail write 5; 2 invoke read nil; 2 ok read 5");
        assert_eq!(
            sentence,
            "read of 5 by client 2 at line 4, which nothing ever wrote; a failed operation never happened: write of 5 by client 1, \
             asked at line 1; record a timeout as :info or open"
        );
        // A read cannot have seen a write that failed later, and a value that was never written is not the result of a no-op
        // compare-and-set.
        let later = "2 invoke read nil; 2 ok read 5; 1 invoke write 5; 1 fail write 5";
        assert_eq!(told(Model::Register, later).0, "read of 5 by client 2 at line 2, which nothing ever wrote");
        let same = "1 invoke cas [5 5]; 1 fail cas [5 5]; 2 invoke read nil; 2 ok read 5";
        assert_eq!(told(Model::CasRegister, same).0, "read of 5 by client 2 at line 4, which nothing ever wrote");
        let cas = "1 invoke cas [4 5]; 1 fail cas [4 5]; 2 invoke read nil; 2 ok read 5";
        assert!(
            told(Model::CasRegister, cas).0.ends_with(
                "compare-and-set from 4 to 5 by client 1, asked at line 1; record a timeout as :info or open"
            )
        );
        let gone = "1 invoke write 1; 1 ok write 1; 1 invoke write 2; 1 ok write 2; 3 invoke write 1; 3 fail write 1; \
                    2 invoke read nil; 2 ok read 1";
        assert_eq!(
            told(Model::Register, gone).0,
            "read of 1 by client 2 at line 8, after write of 2 was acknowledged to client 1 at line 4 and nothing wrote 1 since; a \
             failed operation never happened: write of 1 by client 3, asked at line 5; record a timeout as :info or open"
        );
    }

    #[test]
    fn a_compare_and_set_that_might_have_helped() {
        let lines = "0 invoke write 14; 0 ok write 14; 3 invoke cas [14 12]; 1 invoke write 10; 1 ok write 10; 3 ok cas [14 12]; \
                     3 invoke read nil; 3 ok read 12";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(
            sentence,
            "read of 12 by client 3 at line 8, after write of 10 was acknowledged to client 1 at line 5; compare-and-set from 14 to 12 \
             by client 3 cannot have come since: it needs 14, which nothing wrote since"
        );
        assert_eq!(operations, ["compare-and-set from 14 to 12", "write of 10", "read of 12"]);
    }

    #[test]
    fn a_write_without_an_answer_explains_one_return_of_its_value_and_not_two() {
        let lines = "9 invoke write 4; 0 invoke read nil; 0 ok read 4; 1 invoke write 1; 1 ok write 1; 0 invoke read nil; 0 ok read 4";
        let (sentence, operations) = told(Model::Register, lines);
        assert_eq!(
            sentence,
            "read of 4 by client 0 at line 7, after write of 1 was acknowledged to client 1 at line 5; write of 4 by client 9 came \
             before that, as it explains read of 4 by client 0 at line 3"
        );
        assert_eq!(operations, ["write of 4", "read of 4", "write of 1", "read of 4"]);
    }

    #[test]
    fn one_operation_that_no_order_explains() {
        let lines =
            "1 invoke cas [2 1]; 0 invoke cas [1 3]; 0 ok cas [1 3]; 0 invoke write 2; 0 ok write 2; 1 ok cas [2 1]";
        assert_eq!(
            told(Model::CasRegister, lines).0,
            "no order explains this operation, from nil on: compare-and-set from 1 to 3 by client 0 (at line 2 to line 3)"
        );
    }

    /// A value that was never written needs no other operation to be wrong.
    #[test]
    fn a_compare_and_set_that_changes_nothing_is_no_write() {
        let lines = "0 invoke write 2; 0 ok write 2; 1 invoke cas [4 4]; 1 ok cas [4 4]";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(sentence, "compare-and-set from 4 to 4 by client 1 at line 4, which nothing ever wrote");
        assert_eq!(operations, ["compare-and-set from 4 to 4"]);
    }

    #[test]
    fn reads_and_refusals_at_odds() {
        let both = "0 invoke read nil; 1 invoke read nil; 0 ok read nil; 1 ok read nil";
        let lines = format!(
            "2 invoke write 1; 2 ok write 1; 2 invoke write 2; 2 ok write 2; {}",
            both.replace("ok read nil", "ok read 1")
        );
        assert!(
            told(Model::Register, &lines)
                .0
                .contains("after write of 2 was acknowledged to client 2 at line 4 and nothing wrote 1 since")
        );
    }

    #[test]
    fn locks() {
        let lock = |lines: &str| told(Model::Lock, lines).0;
        let (acquire, release) = ("1 invoke acquire nil; 1 ok acquire nil", "2 invoke release nil; 2 ok release nil");
        assert_eq!(lock(release), "the lock was released by client 2 at line 2, and never granted before");
        assert_eq!(
            lock(&format!("{acquire}; {acquire}")),
            "the lock was granted to client 1 at line 4, after it was granted to client 1 at line 2 and not released since"
        );
        assert_eq!(
            lock(&format!("{acquire}; {release}; {release}")),
            "the lock was released by client 2 at line 6, after it was released by client 2 at line 4 and not granted since"
        );
        assert_eq!(
            lock(&format!("3 invoke release nil; {acquire}; {acquire}; {acquire}")),
            "the lock was granted 3 times from line 2 to line 7, and released once at most"
        );
    }
}
