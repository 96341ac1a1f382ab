//! The logs of the nodes as a few lines of text, like figure 7 of the Raft paper. `page/logs.js` draws the same on the page.
//!
//! ```text
//!   offset  0..23  24  25  26  27..45
//!   n0      [1]    1   2   2v  2|
//!   n1      [1]    1|  1?
//!                      ^
//! ```
//!
//! A column ends wherever any log changes its epoch or has a mark, so all records in a cell are alike.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::ids::Offset;
use crate::report::story::logs::NodeLog;
use crate::sort::Sort;
use crate::text::plain::{self, COLUMNS};

/// The picture with its heading and its legend; empty if no log has a record.
pub(super) fn lines(logs: &BTreeMap<u32, NodeLog>, contested: Option<Offset>) -> String {
    if logs.values().all(|log| log.stretches.is_empty()) {
        return String::new();
    }
    let column = |offsets: Range<Offset>| {
        let (first, last) = (offsets.start.0, offsets.end.0 - 1);
        let head = if first == last { first.to_string() } else { format!("{first}..{last}") };
        let mark = if contested == Some(offsets.start) { CONTESTED } else { "" };
        Vec::from_iter([head].into_iter().chain(logs.values().map(|log| cell(log, &offsets))).chain([mark.to_owned()]))
    };
    let names = ["offset".to_owned()].into_iter().chain(logs.keys().map(|node| format!("n{node}")));
    let mut columns = vec![names.chain([String::new()]).collect()];
    let stretches = stretches(logs, contested);
    columns.extend(fitting(stretches.iter().cloned().map(column).collect()));
    let row = |row: usize| {
        let cells = columns.iter().map(|column| format!("{:<1$}", column[row], width(column)));
        format!("{}\n", format!("  {}", cells.collect::<String>()).trim_end())
    };
    let rows: String = (0..logs.len() + 2).map(row).filter(|row| row != "\n").collect();
    let is_used = |(sign, _): &&(&str, &str)| columns.iter().any(|it| it[1..].iter().any(|cell| cell.contains(sign)));
    let legend: String = LEGEND.iter().filter(is_used).map(|(_, words)| format!("; {words}")).collect();
    plain::folded(&format!("the logs on disk; a cell has the epoch of its records{legend}:\n\n{rows}{}", voters(logs)))
}

/// The offsets of each column. Two equal records keep a column each, and more are folded into one.
fn stretches(logs: &BTreeMap<u32, NodeLog>, contested: Option<Offset>) -> Vec<Range<Offset>> {
    let alone = |offset: Offset| [offset, Offset(offset.0.saturating_add(1))];
    let mut bounds = BTreeSet::from_iter(contested.into_iter().flat_map(alone));
    for log in logs.values() {
        bounds.extend(log.stretches.iter().flat_map(|(offsets, _)| [offsets.start, offsets.end]));
        bounds.extend(log.voter_records.iter().flat_map(|(offset, _)| alone(*offset)));
        bounds.extend([log.durable, log.snapshot, log.start.max(log.snapshot), log.committed.unwrap_or_default()]);
    }
    let pairs: Vec<Offset> = bounds.iter().copied().zip(bounds.iter().skip(1)).filter_map(middle_of_pair).collect();
    bounds.extend(pairs);
    bounds.iter().zip(bounds.iter().skip(1)).map(|(start, end)| *start..*end).collect()
}

fn middle_of_pair((start, end): (Offset, &Offset)) -> Option<Offset> {
    (end.0 - start.0 == 2).then(|| Offset(start.0 + 1))
}

fn cell(log: &NodeLog, offsets: &Range<Offset>) -> String {
    let epoch = log.epoch_at(offsets.start);
    let number = epoch.map_or(String::new(), |epoch| epoch.to_string());
    let signs = [
        (log.voter_records.iter().any(|(offset, _)| *offset == offsets.start), "v"),
        (epoch.is_some() && offsets.end > log.durable, "?"),
        (log.committed == Some(offsets.end), "|"),
    ];
    let signs: String = signs.into_iter().filter(|(has, _)| *has).map(|(_, sign)| sign).collect();
    if offsets.end <= log.snapshot { format!("[{number}]{signs}") } else { number + &signs }
}

/// The columns that fit into a line: those around the contested offset, the end of each log, and the last ones. `…` stands for
/// the others.
fn fitting(mut columns: Vec<Vec<String>>) -> Vec<Vec<String>> {
    let is_contested = |column: &Vec<String>| column.last().is_some_and(|mark| mark == CONTESTED);
    let contested = columns.iter().position(is_contested).unwrap_or(usize::MAX);
    let mut ranked = Vec::from_iter((0..columns.len()).rev());
    let rows = 1..columns.first().map_or(0, |column| column.len() - 1);
    let ends = BTreeSet::from_iter(rows.filter_map(|row| columns.iter().rposition(|column| !column[row].is_empty())));
    ranked.sort_stable_by_key(|index| (index.abs_diff(contested) > 2, !ends.contains(index)));
    let mut room = COLUMNS.saturating_sub("  offset  ".len() + (ends.len() + 1) * "…  ".chars().count());
    let fits = |index: &usize| room.checked_sub(width(&columns[*index])).map(|rest| room = rest).is_some();
    let kept = BTreeSet::from_iter(ranked.into_iter().take_while(fits));
    for (_, column) in columns.iter_mut().enumerate().filter(|(index, _)| !kept.contains(index)) {
        column.iter_mut().for_each(String::clear);
        column[0] = "…".to_owned();
    }
    columns.dedup();
    columns
}

fn width(column: &[String]) -> usize {
    column.iter().map(|cell| cell.chars().count()).max().unwrap_or(0) + 2
}

/// The voters of the last records that change them.
fn voters(logs: &BTreeMap<u32, NodeLog>) -> String {
    let records = logs.values().flat_map(|log| &log.voter_records);
    let records = BTreeSet::from_iter(records.map(|(offset, voters)| (*offset, voters.to_string())));
    let last = records.iter().skip(records.len().saturating_sub(VOTER_RECORDS_MAX));
    let last = Vec::from_iter(last.map(|(offset, voters)| format!("at {offset}: {voters}")));
    if last.is_empty() { String::new() } else { format!("  voters {}\n", last.join("; ")) }
}

const CONTESTED: &str = "^";

const LEGEND: [(&str, &str); 5] = [
    ("|", "| high watermark"),
    ("?", "? not synced"),
    ("[", "[ ] in a snapshot"),
    ("v", "v changes the voters"),
    (CONTESTED, "^ contested"),
];

const VOTER_RECORDS_MAX: usize = 3;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::trace::states::{Change, Configuration, NodeSet};

    fn log(changes: impl IntoIterator<Item = Change>) -> NodeLog {
        let mut log = NodeLog::default();
        changes.into_iter().for_each(|change| log.apply(change));
        log
    }

    fn appended(epoch: u32, offsets: Range<u64>) -> Change {
        Change::Appended { epoch: Epoch(epoch), first: Offset(offsets.start), end: Offset(offsets.end) }
    }

    #[test]
    fn every_mark_stands_at_its_offset() {
        let leader = log([
            appended(1, 0..40),
            Change::Truncated { end: Offset(25) },
            appended(2, 25..46),
            Change::VoterRecord { offset: Offset(26), voters: Configuration { voters: NodeSet(0b11), outgoing: None } },
            Change::Durable { end: Offset(46) },
            Change::Committed { end: Some(Offset(46)) },
            Change::Snapshot { end: Offset(24) },
        ]);
        let end = Offset(25);
        let behind = log([appended(1, 0..26), Change::Durable { end }, Change::Committed { end: Some(end) }]);
        let picture = lines(&BTreeMap::from([(0, leader), (1, behind)]), Some(end));
        let rows = [
            "  offset  0..23  24  25  26  27..45",
            "  n0      [1]    1   2   2v  2|",
            "  n1      1      1|  1?",
            "                     ^",
            "  voters at 26: n0 n1",
        ];
        assert_eq!(Vec::from_iter(picture.split_once(":\n\n").unwrap().1.lines()), rows);
    }

    #[test]
    fn records_that_are_neither_in_a_file_nor_in_a_snapshot_are_a_hole() {
        let changes = [Change::Snapshot { end: Offset(16) }, Change::Cleaned { start: Offset(17) }];
        let cleaned = log([appended(1, 0..24), Change::Durable { end: Offset(24) }].into_iter().chain(changes));
        let picture = lines(&BTreeMap::from([(0, cleaned)]), None);
        assert!(picture.ends_with("  offset  0..15  16  17..23\n  n0      [1]        1\n"), "{picture}");
    }

    #[test]
    fn a_short_log_beside_a_long_one_keeps_its_end() {
        let epochs =
            |count| log((0..count).map(|epoch| appended(epoch, u64::from(epoch) * 9..u64::from(epoch + 1) * 9)));
        let picture = lines(&BTreeMap::from([(0, epochs(500)), (1, epochs(100))]), None);
        assert!(picture.contains("…  891..899  …"), "{picture}");
    }

    #[test]
    fn a_log_of_many_epochs_keeps_its_end_and_the_contested_offset() {
        let long = log((0..500).map(|epoch| appended(epoch, u64::from(epoch) * 9..u64::from(epoch + 1) * 9)));
        let picture = lines(&BTreeMap::from([(0, long)]), Some(Offset(903)));
        let head = picture.lines().find(|line| line.starts_with("  offset")).unwrap();
        assert!(picture.lines().all(|line| line.chars().count() <= COLUMNS), "{picture}");
        assert!(head.contains(" 903 ") && head.ends_with("4491..4499") && head.matches('…').count() == 2, "{picture}");
    }
}
