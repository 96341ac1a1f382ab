//! A reason as a message: the anomaly, the calls and returns in the order of time, and then what follows from them.

use crate::history::explain::claim::Claim;
use crate::history::explain::headline::headline;
use crate::history::explain::reason::{Anomaly, Evidence, Reason};
use crate::history::explain::words::Words;
use crate::history::model::{Model, Start};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, ObjectHistory};
use crate::sort::Sort;
use crate::text::plain::counted;

/// The message about the object that has these operations.
pub(super) fn message(history: &ObjectHistory, all: &[Entry], reason: &Reason) -> String {
    let is_text = all.iter().any(|entry| entry.action == Action::Append)
        || reason.claims.iter().any(|claim| matches!(claim, Claim::Unformed { .. }));
    let sentences = Sentences { words: Words { history }, is_text, is_dirty: reason.anomaly == Anomaly::DirtyRead };
    let mut claims = Vec::from_iter(&reason.claims);
    claims.sort_stable_by_key(|claim| position(history, claim).unwrap_or(u64::MAX));
    let mut texts = Vec::from_iter(claims.iter().flat_map(|claim| sentences.of(claim)));
    if claims.iter().any(|claim| matches!(claim, Claim::Failed(_))) {
        texts.push("if the failure was a timeout, record it as :info or open".to_owned());
    }
    let object = all.first().and_then(|entry| sentences.words.object(entry.key));
    let object = object.map_or(String::new(), |object| format!(" on {object}"));
    headline(&format!("{}{object}", reason.anomaly.name()), &texts)
}

/// Twice the position of the event that a claim is about, so that a failed operation can stand between two others.
fn position(history: &ObjectHistory, claim: &Claim) -> Option<u64> {
    match claim {
        Claim::Returned(entry) | Claim::ReadElements { read: entry, .. } | Claim::Saw { read: entry, .. } => {
            Some(2 * u64::from(entry.ret) + 1)
        }
        Claim::Called(entry) | Claim::Lasted(entry) => Some(2 * u64::from(entry.call) + 1),
        Claim::Failed(failed) => Some(2 * u64::from(Evidence::Failed(*failed).call(history))),
        _ => None,
    }
}

struct Sentences<'h> {
    words: Words<'h>,
    /// A text that grows is in quotes, because it may be empty or have spaces.
    is_text: bool,
    /// Whether a failed operation has written what no other one has.
    is_dirty: bool,
}

impl Sentences<'_> {
    fn of(&self, claim: &Claim) -> Vec<String> {
        let (words, wrote) = (&self.words, self.wrote());
        let (other, ever) = if self.is_dirty { ("else ", "else") } else { ("", "ever") };
        vec![match claim {
            Claim::Returned(entry) => self.returned(entry),
            Claim::Called(entry) => self.began(entry, &words.history.moment(entry.call)),
            Claim::Lasted(entry) => format!("{}, {}", self.between(entry.call, entry.ret), self.did(entry)),
            Claim::Failed(failed) => {
                self.began(&failed.as_entry(), &words.history.moment_of(failed.invoked)) + ", which failed"
            }
            Claim::ReadElements { read, with, without } => {
                let listed = |word, names: &[Name]| {
                    String::from_iter(names.iter().map(|&it| format!(", {word} {}", self.value(it))))
                };
                self.returned(read) + &listed("with", with) + &listed("without", without)
            }
            Claim::Saw { read, write } => {
                format!(
                    "{}, so client {}'s {} had taken effect",
                    self.returned(read),
                    write.process,
                    self.request(write)
                )
            }
            Claim::NeverWritten { value } => format!("nothing {ever} {wrote} {}", self.value(*value)),
            Claim::WrittenLater { value, .. } => format!("nothing {other}{wrote} {} before that", self.value(*value)),
            Claim::NotWrittenBetween { value, spent, .. } => {
                let when = if spent.is_empty() { "in between" } else { "again" };
                format!("nothing {wrote} {} {when}", self.value(*value))
            }
            Claim::NotOverwritten { .. } => "nothing wrote another value in between".to_owned(),
            Claim::NotWrittenDuring { reads: [one, two] } => {
                format!("nothing wrote {} or {} during these reads", self.value(one.a), self.value(two.a))
            }
            Claim::SwapsExcluded { swaps, count, unwritten, .. } => return self.of_swaps(swaps, *count, unwritten),
            Claim::NoOrder { answers, start } => self.of_no_order(answers.len(), *start),
            Claim::Unformed { read, formed_bytes } => self.of_unformed(read, *formed_bytes),
            Claim::LacksAppend { append, .. } => format!("this text lacks the append of {}", self.value(append.a)),
            Claim::NotPutBetween { .. } => "nothing wrote the beginning of this text in between".to_owned(),
            Claim::HasInOrder { appends: [first, second], .. } => {
                format!("this text has {} before {}", self.value(first.a), self.value(second.a))
            }
            Claim::HasRepeated { append, count, .. } => format!("this text has {} {count} times", self.value(append.a)),
            Claim::NotContinued { .. } => "the second text does not begin with the first".to_owned(),
            Claim::Forked { .. } => "neither text begins with the other".to_owned(),
            Claim::NotRemovedBetween { element, .. } => format!("nothing removed {} in between", self.value(*element)),
            Claim::NeitherFirst { .. } => "neither can be the earlier one".to_owned(),
            Claim::LacksAcknowledged { count, .. } => format!("this read lacks {count} acknowledged elements in all"),
            Claim::EnqueuedOnce { element } => format!("nothing else enqueued {}", self.value(*element)),
            Claim::NeverDequeued { element } => format!("no dequeue returned {}", self.value(*element)),
            Claim::TooFewDequeues { elements, open, .. } => {
                let open = counted(*open, "dequeue");
                format!("{elements} earlier elements were never dequeued, and only {open} had no answer")
            }
            Claim::NeverEmpty { enqueues, .. } => self.of_never_empty(enqueues),
            Claim::NeverAcquired { .. } => "no client had acquired it".to_owned(),
            Claim::NotAlternating { pair } => format!("no client {} it in between", lock_verbs(&pair[1])[1]),
            Claim::NotReleased { acquire, .. } => format!("client {} had not released it", acquire.process),
            Claim::Surplus { from, answer, count, opposite } => {
                let ([done, undone], span) = (lock_verbs(answer), self.between(*from, answer.ret));
                let (count, opposite) = (times(*count), times(*opposite));
                format!("{span}, clients {done} the lock {count}, and {undone} it at most {opposite}")
            }
        }]
    }

    fn wrote(&self) -> &'static str {
        match self.words.history.model {
            Model::Set => "added",
            Model::Queue => "enqueued",
            _ => "wrote",
        }
    }

    fn value(&self, name: Name) -> String {
        match self.is_text {
            true => format!("{:?}", self.words.history.text_of(name)),
            false => self.words.text(name).into_owned(),
        }
    }

    /// An operation that has returned: `client 2 read 5`.
    fn did(&self, entry: &Entry) -> String {
        let (client, a) = (entry.process, || self.value(entry.a));
        let did = match entry.action {
            Action::Cas => return format!("client {client}'s {} succeeded", self.words.cas(entry)),
            Action::Refused => {
                return format!("client {client}'s {} failed, so the value was not {}", self.words.cas(entry), a());
            }
            Action::Read => format!("read {}", a()),
            Action::Write | Action::Insert => format!("{} {}", self.wrote(), a()),
            Action::Append => format!("appended {}", a()),
            Action::Discard => format!("removed {}", a()),
            Action::Remove => format!("dequeued {}", a()),
            Action::Take => "dequeued something".to_owned(),
            Action::Contains => format!("found {}", a()),
            Action::Lacks => format!("did not find {}", a()),
            Action::Empty => "found the queue empty".to_owned(),
            Action::Elements => {
                format!("read {}", counted(self.words.history.lists[entry.a as usize].len(), "element"))
            }
            Action::Acquire | Action::Release => format!("{} the lock", lock_verbs(entry)[0]),
        };
        format!("client {client} {did}")
    }

    /// `at 1.1s, client 2 read 5`.
    fn returned(&self, entry: &Entry) -> String {
        format!("{}, {}", self.words.history.moment(entry.ret), self.did(entry))
    }

    /// `at 1s, client 2 began its write of 5`.
    fn began(&self, entry: &Entry, moment: &str) -> String {
        format!("{moment}, client {} began its {}", entry.process, self.request(entry))
    }

    fn request(&self, entry: &Entry) -> String {
        match entry.action {
            Action::Cas => self.words.cas(entry),
            Action::Write => format!("write of {}", self.value(entry.a)),
            Action::Append => format!("append of {}", self.value(entry.a)),
            _ => self.words.deed(entry),
        }
    }

    /// `between line 2 and line 5`.
    fn between(&self, from: u32, to: u32) -> String {
        let [from, to] = [from, to].map(|position| self.words.history.moment(position));
        format!("between {} and {}", from.trim_start_matches("at "), to.trim_start_matches("at "))
    }

    fn of_swaps(&self, swaps: &[Entry], count: usize, unwritten: &[Name]) -> Vec<String> {
        let of_swap = |swap: &Entry| {
            let (client, cas, needed) = (swap.process, self.words.cas(swap), self.value(swap.a));
            let unwritten = if unwritten.contains(&swap.a) { ", which nothing wrote then" } else { "" };
            format!("client {client}'s {cas} cannot come in between: it needs {needed}{unwritten}")
        };
        let more = (count > swaps.len()).then(|| format!("the same holds for {} more", count - swaps.len()));
        swaps.iter().map(of_swap).chain(more).collect()
    }

    fn of_no_order(&self, count: usize, start: Start) -> String {
        let history = self.words.history;
        let answers = match count {
            1 => "this answer".to_owned(),
            ..=LIST_MAX => "these answers".to_owned(),
            count => format!("these answers and {} more", count - LIST_MAX),
        };
        let before = match start {
            Start::Unknown => ", whatever was there before".to_owned(),
            Start::Holds(_) if matches!(history.model, Model::Queue | Model::Set | Model::Lock) => String::new(),
            Start::Holds(_) => format!(" if the first value is {}", self.value(history.initial)),
        };
        format!("no order explains {answers}{before}")
    }

    fn of_unformed(&self, read: &Entry, formed_bytes: usize) -> String {
        let other = if self.is_dirty { "other " } else { "" };
        match formed_bytes {
            0 => format!("no {other}writes until then can form this text"),
            _ => {
                let end = &self.words.history.text_of(read.a)[formed_bytes..];
                format!("no {other}appends until then can form its end, {end:?}")
            }
        }
    }

    fn of_never_empty(&self, enqueues: &[Entry]) -> String {
        let mut elements = Vec::from_iter(enqueues.iter().take(LIST_MAX).map(|enqueue| self.value(enqueue.a)));
        if enqueues.len() > LIST_MAX {
            elements.push(format!("and {} more", enqueues.len() - LIST_MAX));
        }
        format!("during that call, it always held one of {}", elements.join(", "))
    }
}

/// The verb of an operation on a lock, and that of the opposite one.
fn lock_verbs(entry: &Entry) -> [&'static str; 2] {
    if entry.action == Action::Acquire { ["acquired", "released"] } else { ["released", "acquired"] }
}

fn times(count: usize) -> String {
    if count == 1 { "once".to_owned() } else { format!("{count} times") }
}

/// The most operations that a sentence lists.
pub(super) const LIST_MAX: usize = 6;
