//! Sentences about operations, and the reasons why those on a register or a lock conflict.

use std::borrow::Cow;

use crate::history::engine::conflict::Conflict;
use crate::history::explain::orders::{self, DeadEnd, ObjectState, UnusableReason, leaves};
use crate::history::explain::reason::{self, Fact, Reason};
use crate::history::explain::texts;
use crate::history::model::register::{ABSENT, FREE, HELD, PRESENT};
use crate::history::model::{Model, Start};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, Failed, OPEN, ObjectHistory};
use crate::plain::counted;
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

    /// `cas 2→4`. A history need not have the new value of one that failed.
    pub(super) fn cas(&self, entry: &Entry) -> String {
        match (entry.action, entry.b) {
            (Action::Refused, NIL) => format!("cas from {}", self.text(entry.a)),
            _ => format!("cas {}→{}", self.text(entry.a), self.text(entry.b)),
        }
    }

    /// An operation that has returned, as a sentence: `client 2 read 5`.
    fn did(&self, entry: &Entry) -> String {
        let (client, a) = (entry.process, || self.text(entry.a));
        let did = match entry.action {
            Action::Cas => return format!("client {client}'s {} succeeded", self.cas(entry)),
            Action::Refused => {
                return format!("client {client}'s {} failed, so the value was not {}", self.cas(entry), a());
            }
            Action::Read => format!("read {}", a()),
            Action::Write => format!("wrote {}", a()),
            Action::Append => format!("appended {}", a()),
            Action::Insert if self.history.model == Model::Set => format!("added {}", a()),
            Action::Insert => format!("enqueued {}", a()),
            Action::Discard => format!("removed {}", a()),
            Action::Remove => format!("dequeued {}", a()),
            Action::Take => "dequeued something".to_owned(),
            Action::Contains => format!("found {}", a()),
            Action::Lacks => format!("did not find {}", a()),
            Action::Empty => "found the queue empty".to_owned(),
            Action::Elements => format!("read {}", counted(self.history.lists[entry.a as usize].len(), "element")),
            Action::Acquire => "acquired the lock".to_owned(),
            Action::Release => "released the lock".to_owned(),
        };
        format!("client {client} {did}")
    }

    /// The return of an operation: `at 1.1s, client 2 read 5`.
    pub(super) fn returned(&self, entry: &Entry) -> Fact {
        Fact { position: entry.ret, text: format!("{}, {}", self.history.moment(entry.ret), self.did(entry)) }
    }

    /// The call of an operation: `at 1s, client 2 began its write of 5`.
    pub(super) fn called(&self, entry: &Entry) -> Fact {
        let (moment, client) = (self.history.moment(entry.call), entry.process);
        Fact { position: entry.call, text: format!("{moment}, client {client} began its {}", self.request(entry)) }
    }

    fn request(&self, entry: &Entry) -> String {
        if entry.action == Action::Cas { self.cas(entry) } else { self.deed(entry) }
    }

    /// `between line 2 and line 5`.
    fn between(&self, from: u32, to: u32) -> String {
        let [from, to] = [from, to].map(|position| self.history.moment(position));
        format!("between {} and {}", from.trim_start_matches("at "), to.trim_start_matches("at "))
    }

    /// A value was seen that no operation left, unless a failed one did. `verb` is that of the missing operation: `wrote`.
    pub(super) fn of_unwritten(&self, seen: &Entry, fact: Fact, value: Name, verb: &str) -> Reason {
        let failed = self.failed(seen, value);
        let (anomaly, ever) = if failed.is_some() { (reason::DIRTY_READ, "else") } else { (reason::INVENTED, "ever") };
        Reason::new(anomaly, vec![fact]).remark(format!("nothing {ever} {verb} {}", self.text(value))).despite(failed)
    }

    /// A value was seen before the call of the `first` operation that leaves it.
    pub(super) fn of_early(&self, first: &Entry, fact: Fact, value: Name, verb: &str) -> Reason {
        let reason = Reason::new(reason::FUTURE_READ, vec![fact, self.called(first)]).naming([*first]);
        reason.remark(format!("nothing {verb} {} before that", self.text(value)))
    }

    /// The call of the failed operation that would explain the value if it had happened.
    pub(super) fn failed(&self, seen: &Entry, value: Name) -> Option<Fact> {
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
        let failed = self.history.failed.iter().filter(is_source).max_by_key(|failed| failed.invoked)?;
        let ((action, a, b), process) = (failed.deed, failed.process);
        let entry = Entry { action, a, b, key: failed.key, process, call: 0, ret: OPEN };
        let (request, moment) = (self.request(&entry), self.history.moment_of(failed.invoked));
        let position = self.history.stamps.partition_point(|&stamp| stamp < failed.invoked) as u32;
        Some(Fact { position, text: format!("{moment}, client {process} began its {request}, which failed") })
    }

    /// A value was observed that cannot have been there.
    pub(super) fn of_value(&self, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
        let value = last.a;
        let seen = self.returned(last);
        if all.iter().any(|entry| entry.action == Action::Append) {
            return texts::of_text(self, all, required, last);
        }
        let text = self.text(value);
        let sources = || all.iter().filter(|entry| leaves(entry) == Some(value));
        if value != self.history.initial && sources().next().is_none() {
            return Some(self.of_unwritten(last, seen, value, "wrote"));
        }
        if value != self.history.initial && sources().all(|source| source.call > last.ret) {
            return Some(self.of_early(sources().min_by_key(|source| source.call)?, seen, value, "wrote"));
        }
        // Something else was there, and nothing brought the value back.
        let other = |entry: &&&Entry| is_other(entry, value) && entry.ret < last.call;
        let Some(other) = required.iter().filter(other).max_by_key(|entry| entry.ret) else {
            return self.of_two_reads(all, required, last);
        };
        let between = |source: &&Entry| source.ret > other.call && source.call < last.ret && *source != last;
        let swaps: Vec<Entry> = sources().filter(between).copied().collect();
        let anomaly = if last.action == Action::Cas { reason::STALE_CAS } else { reason::STALE_READ };
        let stale = Reason::new(anomaly, vec![self.returned(other), seen]).naming(swaps.iter().copied().take(LIST_MAX));
        match required.len() {
            _ if swaps.is_empty() => {
                Some(stale.remark(format!("nothing wrote {text} in between")).despite(self.failed(last, value)))
            }
            2 => Some(self.of_swaps(all, other, &swaps)?.into_iter().fold(stale, Reason::remark)),
            3..=SPENT_MAX => {
                let stale = self.of_spent(all, required, other, &swaps)?.into_iter().fold(stale, Reason::fact);
                Some(stale.remark(format!("nothing wrote {text} again")))
            }
            _ => None,
        }
    }

    /// Each operation that might have brought the value back was there before: a read of the conflict saw what it had left.
    fn of_spent(&self, all: &[Entry], required: &[&Entry], other: &Entry, sources: &[Entry]) -> Option<Vec<Fact>> {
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
            let mut fact = self.returned(saw(source)?);
            fact.text += &format!(", so client {}'s {} had taken effect", source.process, self.request(source));
            Some(fact)
        };
        sources.iter().map(told).collect()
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
        let reason = Reason::new(reason::CONTRADICTORY_READS, vec![self.returned(other), self.returned(last)]);
        Some(reason.remark(format!("nothing wrote {one} or {two} during these reads")))
    }

    /// Compare-and-sets leave the value, but each needs another one that it cannot have found after `other`.
    fn of_swaps(&self, all: &[Entry], other: &Entry, swaps: &[Entry]) -> Option<Vec<String>> {
        if swaps.iter().any(|swap| swap.action != Action::Cas) {
            return None;
        }
        let why = |swap: &Entry| {
            let is_source = |entry: &&Entry| leaves(entry) == Some(swap.a) && *entry != swap;
            let mut sources =
                all.iter().filter(is_source).filter(|entry| entry.ret > other.call && entry.call < swap.ret);
            let needed = self.text(swap.a);
            let unrenewed = if sources.next().is_none() { ", which nothing wrote then" } else { "" };
            format!("client {}'s {} cannot come in between: it needs {needed}{unrenewed}", swap.process, self.cas(swap))
        };
        let mut reasons: Vec<String> = swaps.iter().take(SOURCES_MAX).map(why).collect();
        if swaps.len() > SOURCES_MAX {
            reasons.push(format!("the same holds for {} more", swaps.len() - SOURCES_MAX));
        }
        Some(reasons)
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
        let reason = Reason::new(reason::WRONG_FAILURE, vec![self.returned(other), self.returned(last)]);
        Some(reason.remark("nothing wrote another value in between"))
    }

    /// A list of the operations of the conflict, and the writes that may have led to their answers.
    pub(super) fn of_any(&self, all: &[Entry], conflict: &Conflict, required: &[&Entry]) -> Reason {
        let anomaly = match required {
            [one, two] if one.a == two.a && required.iter().all(|of| of.action == Action::Cas && of.a != of.b) => {
                reason::LOST_UPDATE
            }
            _ => reason::NO_ORDER,
        };
        let fact = |entry: &&Entry| Fact {
            position: entry.call,
            text: format!("{}, {}", self.between(entry.call, entry.ret), self.did(entry)),
        };
        let these = match required.len() {
            1 => "this answer".to_owned(),
            ..=LIST_MAX => "these answers".to_owned(),
            count => format!("these answers and {} more", count - LIST_MAX),
        };
        let reason = Reason::new(anomaly, required.iter().take(LIST_MAX).map(fact).collect())
            .remark(format!("no order explains {these}{}", self.before(conflict)));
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
        if named.len() > LIST_MAX { reason } else { reason.naming(named) }
    }

    /// A lock was taken more often than it can have been free, or let go more often than held.
    pub(super) fn of_lock(&self, all: &[Entry], conflict: &Conflict, last: &Entry) -> Option<Reason> {
        let (anomaly, done, undone) = match last.action {
            Action::Acquire => (reason::TWO_HOLDERS, "acquired", "released"),
            _ => (reason::NO_HOLDER, "released", "acquired"),
        };
        let mut counted: Vec<&Entry> = conflict.required().filter(|entry| entry.action == last.action).collect();
        let is_possible = |entry: &&Entry| entry.action != last.action && entry.call < last.ret;
        let others: Vec<u32> = conflict.entries.iter().filter(is_possible).map(|entry| entry.call).collect();
        let is_free = conflict.start != Start::Unknown && last.action == Action::Release;
        if counted.len() != conflict.required().count() || counted.len() + usize::from(is_free) < others.len() + 2 {
            return None;
        }
        counted.sort_stable_by_key(|entry| entry.ret);
        let returns = || counted.iter().map(|entry| self.returned(entry)).collect();
        let (facts, remark) = match (counted.len(), others.len()) {
            (1, 0) => (returns(), format!("no client had {undone} it")),
            (2, 0) => (returns(), format!("no client {undone} it in between")),
            (count, possible) => {
                let position = counted.iter().map(|entry| entry.call).min()?;
                let text = format!("{}, clients {done} the lock {count} times", self.between(position, last.ret));
                let times = if possible == 1 { "once".to_owned() } else { format!("{possible} times") };
                (vec![Fact { position, text }], format!("they {undone} it at most {times}"))
            }
        };
        let named = all.iter().filter(|entry| others.binary_search(&entry.call).is_ok()).copied();
        Some(Reason::new(anomaly, facts).remark(remark).naming(named))
    }

    fn before(&self, conflict: &Conflict) -> String {
        match conflict.start {
            Start::Unknown => ", whatever was there before".to_owned(),
            Start::Holds(_) if matches!(self.history.model, Model::Queue | Model::Set | Model::Lock) => String::new(),
            Start::Holds(_) => format!(" if the first value is {}", self.text(self.history.initial)),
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
            "dirty read: at line 1, client 1 began its write of 5, which failed. At line 4, client 2 read 5. \
             Nothing else wrote 5. If the failure was a timeout, record it as :info or open"
        );
        // A read cannot have seen a write that failed later, and a value that was never written is not the result of a no-op
        // compare-and-set.
        let later = "2 invoke read nil; 2 ok read 5; 1 invoke write 5; 1 fail write 5";
        assert_eq!(told(Model::Register, later).0, "invented value: at line 2, client 2 read 5. Nothing ever wrote 5");
        let same = "1 invoke cas [5 5]; 1 fail cas [5 5]; 2 invoke read nil; 2 ok read 5";
        assert_eq!(
            told(Model::CasRegister, same).0,
            "invented value: at line 4, client 2 read 5. Nothing ever wrote 5"
        );
        let cas = "1 invoke cas [4 5]; 1 fail cas [4 5]; 2 invoke read nil; 2 ok read 5";
        assert!(told(Model::CasRegister, cas).0.ends_with(
            "its cas 4→5, which failed. At line 4, client 2 read 5. Nothing else wrote 5. If the failure was a \
             timeout, record it as :info or open"
        ));
        let gone = "1 invoke write 1; 1 ok write 1; 1 invoke write 2; 1 ok write 2; 3 invoke write 1; 3 fail write 1; \
                    2 invoke read nil; 2 ok read 1";
        assert_eq!(
            told(Model::Register, gone).0,
            "stale read: at line 4, client 1 wrote 2. At line 5, client 3 began its write of 1, which failed. At \
             line 8, client 2 read 1. Nothing wrote 1 in between. If the failure was a timeout, record it as :info \
             or open"
        );
    }

    #[test]
    fn a_compare_and_set_that_might_have_helped() {
        let lines = "0 invoke write 14; 0 ok write 14; 3 invoke cas [14 12]; 1 invoke write 10; 1 ok write 10; 3 ok cas [14 12]; \
                     3 invoke read nil; 3 ok read 12";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(
            sentence,
            "stale read: at line 5, client 1 wrote 10. At line 8, client 3 read 12. Client 3's cas 14→12 cannot \
             come in between: it needs 14, which nothing wrote then"
        );
        assert_eq!(operations, ["compare-and-set from 14 to 12", "write of 10", "read of 12"]);
    }

    #[test]
    fn a_write_without_an_answer_explains_one_return_of_its_value_and_not_two() {
        let lines = "9 invoke write 4; 0 invoke read nil; 0 ok read 4; 1 invoke write 1; 1 ok write 1; 0 invoke read nil; 0 ok read 4";
        let (sentence, operations) = told(Model::Register, lines);
        assert_eq!(
            sentence,
            "stale read: at line 3, client 0 read 4, so client 9's write of 4 had taken effect. At line 5, client 1 \
             wrote 1. At line 7, client 0 read 4. Nothing wrote 4 again"
        );
        assert_eq!(operations, ["write of 4", "read of 4", "write of 1", "read of 4"]);
    }

    #[test]
    fn one_operation_that_no_order_explains() {
        let lines =
            "1 invoke cas [2 1]; 0 invoke cas [1 3]; 0 ok cas [1 3]; 0 invoke write 2; 0 ok write 2; 1 ok cas [2 1]";
        assert_eq!(
            told(Model::CasRegister, lines).0,
            "no valid order: between line 2 and line 3, client 0's cas 1→3 succeeded. No order explains this answer \
             if the first value is nil"
        );
    }

    /// A value that was never written needs no other operation to be wrong.
    #[test]
    fn a_compare_and_set_that_changes_nothing_is_no_write() {
        let lines = "0 invoke write 2; 0 ok write 2; 1 invoke cas [4 4]; 1 ok cas [4 4]";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(sentence, "invented value: at line 4, client 1's cas 4→4 succeeded. Nothing ever wrote 4");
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
                .contains("at line 4, client 2 wrote 2. At line 7, client 0 read 1. Nothing wrote 1 in between")
        );
    }

    #[test]
    fn locks() {
        let lock = |lines: &str| told(Model::Lock, lines).0;
        let (acquire, release) = ("1 invoke acquire nil; 1 ok acquire nil", "2 invoke release nil; 2 ok release nil");
        assert_eq!(
            lock(release),
            "release of a free lock: at line 2, client 2 released the lock. No client had acquired it"
        );
        assert_eq!(
            lock(&format!("{acquire}; {acquire}")),
            "lock held twice: at line 2, client 1 acquired the lock. At line 4, client 1 acquired the lock. No \
             client released it in between"
        );
        assert_eq!(
            lock(&format!("{acquire}; {release}; {release}")),
            "release of a free lock: at line 4, client 2 released the lock. At line 6, client 2 released the lock. \
             No client acquired it in between"
        );
        assert_eq!(
            lock(&format!("3 invoke release nil; {acquire}; {acquire}; {acquire}")),
            "lock held twice: between line 2 and line 7, clients acquired the lock 3 times. They released it at \
             most once"
        );
    }
}
