//! The lines of a file in which its operations stand, and the operations on objects that its history leaves out.
//!
//! No verdict depends on them. A page shows them, so that a reader finds each line of the file in the timeline.

use std::collections::BTreeMap;

use crate::history::format::event::LogEvent;
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::parse_error::newlines;
use crate::history::name::Name;
use crate::sort::Sort;

/// The origin of each operation of a file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Origins {
    /// By the index of the entry in the history of objects.
    pub entries: Vec<FileLines>,
    /// By the index of the operation in the log.
    pub log: Vec<FileLines>,
    pub left_out: Vec<LeftOut>,
}

/// The lines, from 1, in which the invocation and the completion of an operation begin. 0 stands for no line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct FileLines {
    pub invoked: u32,
    pub completed: u32,
}

/// An operation that failed, or a read that says nothing. Its names are those of the history's values.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeftOut {
    pub deed: OperationKind,
    /// The kind of its completion, or [`Kind::Info`] without one.
    pub ending: Kind,
    pub key: Name,
    /// The element that a `contains` asks for.
    pub element: Option<Name>,
    /// Its index among the history's failed changes, if it is one.
    pub failed: Option<u32>,
    pub process: u32,
    /// The stamp of its invocation.
    pub invoked: u64,
    /// The stamp of its completion.
    pub returned: Option<u64>,
    /// The positions of both among those of the entries, if the history has positions for them.
    pub positions: Option<(u32, u32)>,
    pub lines: FileLines,
}

/// Finds the lines of ascending places in a text.
pub(super) struct LineCounter<'b> {
    bytes: &'b [u8],
    at: usize,
    line: u32,
}

impl Origins {
    /// Keeps the lines of intervals, given the entry that each of them became.
    pub(super) fn place(&mut self, lines: &[FileLines], entries: &[u32]) {
        self.entries = vec![FileLines::default(); lines.len()];
        for (&lines, &entry) in lines.iter().zip(entries) {
            self.entries[entry as usize] = lines;
        }
    }

    /// The memory that they take.
    pub(super) fn kept_bytes(&self) -> usize {
        size_of_val(&self.entries[..]) + size_of_val(&self.log[..]) + size_of_val(&self.left_out[..])
    }
}

impl FileLines {
    /// An operation that has both of its times in one line.
    pub(super) fn single(line: u32) -> FileLines {
        FileLines { invoked: line, completed: line }
    }
}

impl LineCounter<'_> {
    pub(super) fn new(bytes: &[u8]) -> LineCounter<'_> {
        LineCounter { bytes, at: 0, line: 1 }
    }

    /// The line of a byte that does not stand before the last one asked for.
    pub(super) fn line_at(&mut self, at: usize) -> u32 {
        self.line += newlines(&self.bytes[self.at..at]) as u32;
        self.at = at;
        self.line
    }
}

/// The line of each of these bytes. They may come in any order, because events may be sorted by their times.
pub(super) fn lines_at(bytes: &[u8], places: impl Iterator<Item = u32>) -> Vec<u32> {
    let (mut found, mut counter) = (Vec::from_iter(places), LineCounter::new(bytes));
    if found.is_sorted() {
        found.iter_mut().for_each(|place| *place = counter.line_at(*place as usize));
        return found;
    }
    let mut ascending = Vec::from_iter(found.iter().copied().zip(0u32..));
    ascending.sort_stable();
    for (place, index) in ascending {
        found[index as usize] = counter.line_at(place as usize);
    }
    found
}

/// The lines of the operations that these events become, in the order of their invocations.
pub(super) fn of_log(bytes: &[u8], events: &[LogEvent]) -> Vec<FileLines> {
    let mut operations: Vec<FileLines> = Vec::new();
    let mut under_way: BTreeMap<u32, usize> = BTreeMap::new();
    for (event, line) in events.iter().zip(lines_at(bytes, events.iter().map(|event| event.at))) {
        if event.kind == Kind::Invoke {
            under_way.insert(event.process, operations.len());
            operations.push(FileLines { invoked: line, completed: 0 });
        } else if let Some(index) = under_way.remove(&event.process) {
            operations[index].completed = line;
        }
    }
    operations
}

#[cfg(test)]
mod tests {
    use crate::history::format::meanings::Reading;
    use crate::history::format::{Allowance, Hints, Order, import_with_refusals};

    type Pairs = Vec<(u32, u32)>;

    /// The lines of the entries, of the log's operations, and of those that are left out.
    fn lines(text: &str, order: Option<Order>) -> [Pairs; 3] {
        let hints = Hints { order, ..Hints::default() };
        let read = import_with_refusals(text.as_bytes(), &hints, &[], Reading::Lenient, &Allowance::boundless());
        let origins = read.expect("a history").1.origins;
        let left_out = origins.left_out.iter().map(|operation| operation.lines).collect();
        [origins.entries, origins.log, left_out].map(|all| all.iter().map(|it| (it.invoked, it.completed)).collect())
    }

    #[test]
    fn events_keep_their_lines_in_either_order() {
        let text = "; Two logs, one after the other.
            {:process 0, :type :invoke, :f :write, :value 1, :time 30}
            {:process 0, :type :info, :f :write, :value 1, :time 40}
            {:process 1, :type :invoke, :f :read, :value nil, :time 10}
            {:process 1, :type :fail, :f :read, :value nil, :time 15}
            {:process 1, :type :invoke, :f :write, :value 2, :time 20}";
        assert_eq!(lines(text, Some(Order::Lines)), [vec![(2, 3), (6, 0)], vec![], vec![(4, 5)]]);
        assert_eq!(lines(text, Some(Order::Times)), [vec![(6, 0), (2, 3)], vec![], vec![(4, 5)]]);
    }

    #[test]
    fn intervals_keep_their_lines_when_they_are_sorted() {
        let text = r#"{"client":1,"invoked":30,"returned":40,"f":"put","key":"a","value":1,"outcome":"ok"}

            {"client":2,"invoked":25,"returned":26,"f":"put","key":"a","value":3,"outcome":"failed"}
            {"client":2,"invoked":10,"returned":20,"f":"put","key":"a","value":2,"outcome":"ok"}"#;
        assert_eq!(lines(text, None), [vec![(4, 4), (1, 1)], vec![], vec![(3, 3)]]);
        let columns = "1 5 6 0 w 1 0 0\n2 3 -1 0 r 0 9 1\n3 1 2 0 w 2 0 0\n";
        assert_eq!(lines(columns, None), [vec![(3, 3), (1, 1)], vec![], vec![(2, 2)]]);
    }

    #[test]
    fn operations_of_a_log_keep_their_lines() {
        let events = "{:process 0, :type :invoke, :f :append, :value [1]}
            {:process 1, :type :invoke, :f :tail, :value nil}
            {:process 1, :type :ok, :f :tail, :value 0}
            {:process 0, :type :info, :f :append, :value [1]}";
        assert_eq!(lines(events, None)[1], [(1, 4), (2, 3)]);
        let intervals = r#"{"client":1,"invoked":1,"returned":2,"f":"put","key":"a","value":"x","outcome":"ok"}
            {"client":2,"invoked":3,"returned":4,"f":"tail","end":0,"outcome":"ok"}"#;
        assert_eq!(lines(intervals, None)[1], [(2, 2)]);
        assert_eq!(lines("5 0 1 a 1 0 0 0\n\n5 2 3 a 2 1 0 0\n", None)[1], [(1, 1), (3, 3)]);
    }
}
