//! The statements of an explanation. Each can be checked against the operations on one object.
//!
//! An operation *may be between* two others unless it precedes the first, or the second precedes it. To *write* a value also
//! means to add or enqueue it. Failed operations count only where a claim says so.

use crate::history::explain::reason::Evidence;
use crate::history::model::Start;
use crate::history::name::Name;
use crate::history::objects::{Entry, Failed};

#[derive(Clone, Debug)]
pub(crate) enum Claim {
    /// The operation has returned with its answer.
    Returned(Entry),
    Called(Entry),
    /// The operation with both of its times.
    Lasted(Entry),
    /// The operation has failed. Had it taken effect, it might explain the wrong answer.
    Failed(Failed),
    /// A read of a whole set has the elements in `with`, and lacks those in `without`.
    ReadElements {
        read: Entry,
        with: Vec<Name>,
        without: Vec<Name>,
    },
    /// Only this write can have given the read its value.
    Saw {
        read: Entry,
        write: Entry,
    },

    /// No operation writes the value.
    NeverWritten {
        value: Name,
    },
    /// The read precedes all operations that write the value.
    WrittenLater {
        value: Name,
        read: Entry,
    },
    /// No operation that writes the value may be between, except for the spent ones.
    NotWrittenBetween {
        value: Name,
        pair: [Entry; 2],
        spent: Vec<Entry>,
    },
    /// No operation that writes another value may be between.
    NotOverwritten {
        value: Name,
        pair: [Entry; 2],
    },
    /// No write of the value of either read may follow the other read and precede this one.
    NotWrittenDuring {
        reads: [Entry; 2],
    },
    /// No order has one of the swaps between. They are `count` in all. Nothing that may be between writes an `unwritten` value.
    SwapsExcluded {
        pair: [Entry; 2],
        swaps: Vec<Entry>,
        count: usize,
        unwritten: Vec<Name>,
    },
    /// No order explains the answers, whichever of the other changes take effect.
    NoOrder {
        answers: Vec<Entry>,
        start: Start,
    },

    /// The writes that the read does not precede can form no more than `formed_bytes` of its text.
    Unformed {
        read: Entry,
        formed_bytes: usize,
    },
    /// In no way can the writes form the text with this append.
    LacksAppend {
        read: Entry,
        append: Entry,
    },
    /// Nothing that may be between puts a text from which appends can form that of the read.
    NotPutBetween {
        pair: [Entry; 2],
    },
    /// The only way to form the text has the first append before the second.
    HasInOrder {
        read: Entry,
        appends: [Entry; 2],
    },
    /// The only way to form the text needs the text of this append `count` times, and fewer operations append it.
    HasRepeated {
        read: Entry,
        append: Entry,
        count: usize,
    },
    /// The text of the second read does not begin with that of the first.
    NotContinued {
        reads: [Entry; 2],
    },
    /// The same in both directions.
    Forked {
        reads: [Entry; 2],
    },

    /// No remove of the element may be between.
    NotRemovedBetween {
        element: Name,
        pair: [Entry; 2],
    },
    /// Each read has an element that the other lacks, and no remove of it may be between.
    NeitherFirst {
        reads: [Entry; 2],
    },
    /// The read lacks so many elements whose adds precede it, and that nothing removes.
    LacksAcknowledged {
        read: Entry,
        count: usize,
    },

    /// One operation enqueues the element.
    EnqueuedOnce {
        element: Name,
    },
    /// No dequeue returns the element.
    NeverDequeued {
        element: Name,
    },
    /// The enqueues of `elements` elements precede this operation, and no dequeue returns one of them. Only `open` dequeues without
    /// an answer may precede the answer.
    TooFewDequeues {
        after: Entry,
        answer: Entry,
        elements: usize,
        open: usize,
    },
    /// At each moment of the dequeue, one of these enqueues had returned, and no dequeue of its element was called.
    NeverEmpty {
        dequeue: Entry,
        enqueues: Vec<Entry>,
    },

    /// The release precedes all acquires.
    NeverAcquired {
        release: Entry,
    },
    /// Both acquire the lock, or both release it, and no opposite operation may be between, in either order.
    NotAlternating {
        pair: [Entry; 2],
    },
    /// The client of the acquire calls no release after it, until the answer.
    NotReleased {
        acquire: Entry,
        answer: Entry,
    },
    /// From the position `from` until the answer, `count` operations like it are called and return. Only `opposite` operations of
    /// the other kind overlap that time.
    Surplus {
        from: u32,
        answer: Entry,
        count: usize,
        opposite: usize,
    },
}

/// A part of a claim.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Field<'c> {
    Operation(Evidence),
    Operations(&'c [Entry]),
    Value(Name),
    Values(&'c [Name]),
    Count(usize),
    /// A position in the history.
    Moment(u32),
}

type Fields<'c> = (&'static str, Vec<(&'static str, Field<'c>)>);

impl Claim {
    /// The name of the claim, and its parts by their names.
    pub fn fields(&self) -> Fields<'_> {
        use Field::{Count, Moment, Operations, Value, Values};
        let one = |name, entry: &Entry| (name, Field::Operation(Evidence::Entry(*entry)));
        match self {
            Claim::Returned(entry) => ("returned", vec![one("operation", entry)]),
            Claim::Called(entry) => ("called", vec![one("operation", entry)]),
            Claim::Lasted(entry) => ("lasted", vec![one("operation", entry)]),
            Claim::Failed(failed) => ("failed", vec![("operation", Field::Operation(Evidence::Failed(*failed)))]),
            Claim::ReadElements { read, with, without } => {
                ("read_elements", vec![one("read", read), ("with", Values(with)), ("without", Values(without))])
            }
            Claim::Saw { read, write } => ("saw", vec![one("read", read), one("write", write)]),
            Claim::NeverWritten { value } => ("never_written", vec![("value", Value(*value))]),
            Claim::WrittenLater { value, read } => ("written_later", vec![("value", Value(*value)), one("read", read)]),
            Claim::NotWrittenBetween { value, pair, spent } => {
                let fields = vec![("value", Value(*value)), ("pair", Operations(pair)), ("spent", Operations(spent))];
                ("not_written_between", fields)
            }
            Claim::NotOverwritten { value, pair } => {
                ("not_overwritten", vec![("value", Value(*value)), ("pair", Operations(pair))])
            }
            Claim::NotWrittenDuring { reads } => ("not_written_during", vec![("reads", Operations(reads))]),
            Claim::SwapsExcluded { pair, swaps, count, unwritten } => {
                let operations = [("pair", Operations(pair)), ("swaps", Operations(swaps))];
                ("swaps_excluded", [operations, [("count", Count(*count)), ("unwritten", Values(unwritten))]].concat())
            }
            Claim::NoOrder { answers, .. } => ("no_order", vec![("answers", Operations(answers))]),
            Claim::Unformed { read, formed_bytes } => {
                ("unformed", vec![one("read", read), ("formed_bytes", Count(*formed_bytes))])
            }
            Claim::LacksAppend { read, append } => ("lacks_append", vec![one("read", read), one("append", append)]),
            Claim::NotPutBetween { pair } => ("not_put_between", vec![("pair", Operations(pair))]),
            Claim::HasInOrder { read, appends } => {
                ("has_in_order", vec![one("read", read), ("appends", Operations(appends))])
            }
            Claim::HasRepeated { read, append, count } => {
                ("has_repeated", vec![one("read", read), one("append", append), ("count", Count(*count))])
            }
            Claim::NotContinued { reads } => ("not_continued", vec![("reads", Operations(reads))]),
            Claim::Forked { reads } => ("forked", vec![("reads", Operations(reads))]),
            Claim::NotRemovedBetween { element, pair } => {
                ("not_removed_between", vec![("value", Value(*element)), ("pair", Operations(pair))])
            }
            Claim::NeitherFirst { reads } => ("neither_first", vec![("reads", Operations(reads))]),
            Claim::LacksAcknowledged { read, count } => {
                ("lacks_acknowledged", vec![one("read", read), ("count", Count(*count))])
            }
            Claim::EnqueuedOnce { element } => ("enqueued_once", vec![("value", Value(*element))]),
            Claim::NeverDequeued { element } => ("never_dequeued", vec![("value", Value(*element))]),
            Claim::TooFewDequeues { after, answer, elements, open } => {
                let counts = [("elements", Count(*elements)), ("open", Count(*open))];
                ("too_few_dequeues", [[one("after", after), one("answer", answer)], counts].concat())
            }
            Claim::NeverEmpty { dequeue, enqueues } => {
                ("never_empty", vec![one("dequeue", dequeue), ("enqueues", Operations(enqueues))])
            }
            Claim::NeverAcquired { release } => ("never_acquired", vec![one("release", release)]),
            Claim::NotAlternating { pair } => ("not_alternating", vec![("pair", Operations(pair))]),
            Claim::NotReleased { acquire, answer: end } => {
                ("not_released", vec![one("acquire", acquire), one("answer", end)])
            }
            Claim::Surplus { from, answer, count, opposite } => {
                let counts = [("count", Count(*count)), ("opposite", Count(*opposite))];
                ("surplus", [[("from", Moment(*from)), one("answer", answer)], counts].concat())
            }
        }
    }
}
