//! The moments of records and logs: appended, copied, committed, not synced, lost.

use crate::ids::Offset;
use crate::raft::note::Note;
use crate::report::story::logs::NodeLog;
use crate::report::story::past::{Past, is_node};
use crate::report::story::{Moment, Weight, voters};
use crate::report::tracks::{Field, STATES};
use crate::trace::event::{Api, DiskChange, DownCause, State};
use crate::trace::states::Change;
use crate::trace::{Event, EventKind, words};

/// The node that wrote the record, the nodes that copied or lost it, and its commit.
pub fn record(past: &Past<'_>, offset: u64, epoch: u64) -> Vec<Moment> {
    let Some((elected, writer)) = past.leader(epoch) else { return Vec::new() };
    let record = format!("the record at offset {offset} of epoch {epoch}");
    let mut told = vec![Moment::new(Weight::Helpful, elected, format!("leads epoch {epoch}"))];
    let has = |&(_, end): &(usize, i64)| end > offset as i64;
    // A node in an earlier epoch cannot have the record, and one in a later epoch may have another one at this offset.
    let replaced = past.replaced_in(offset, epoch).unwrap_or(u64::MAX);
    let can_have =
        |node: u32, row: usize| past.value(node, Field::Epoch, row).is_some_and(|of| (epoch..replaced).contains(&of));
    let mut written = elected;
    for node in std::iter::once(writer).chain(past.nodes().filter(|&node| node != writer)) {
        let ends = past.track(node, Field::End);
        let is_copy = |end: &&(usize, i64)| end.0 >= written && has(end) && can_have(node, end.0);
        let Some(&(row, _)) = ends.iter().find(is_copy) else { continue };
        if node == writer {
            // The leader may have written it long before: a trace tells the end of a leader's log only when its role changes, and
            // when it answers a Fetch.
            written = row;
            told.push(Moment::essential(row, format!("has {record}")));
        } else if past.trace[row].kind.snapshot().is_some() {
            told.push(Moment::new(Weight::Helpful, row, format!("has installed a snapshot in place of {record}")));
        } else {
            told.push(Moment::new(Weight::Helpful, row, format!("has copied {record}")));
        }
        if let Some(&(row, end)) = ends.iter().find(|end| end.0 > row && !has(end)) {
            told.push(Moment::essential(row, format!("has lost {record}: its log ends at {end}")));
        }
    }
    let commits = |row: usize, node: u32, note: &Note| {
        row >= written && matches!(note, Note::HighWatermark { to } if to.0 > offset) && can_have(node, row)
    };
    if let Some((row, node, _)) = past.notes().find(|&(row, node, note)| commits(row, node, note)) {
        let voters = voters::counted(past, node, row).map_or(String::new(), |set| format!(", with the voters {set}"));
        told.push(Moment::essential(row, format!("counts {record} as committed{voters}")));
    }
    told
}

/// The last loss of a node's data, the start after it, and the recovery. Without a loss in the trace, the last start.
pub fn loss(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let rows = || past.trace.iter().enumerate().filter(|(_, event)| is_node(event.place, of));
    let is_loss = |event: &Event| matches!(&event.kind, EventKind::Fault(fault) if fault.loses_data(of));
    let lost = past.trace.iter().rposition(is_loss);
    let is_start = |event: &Event| matches!(event.kind, EventKind::Started { .. });
    let start = match lost {
        Some(lost) => rows().find(|&(row, event)| row > lost && is_start(event)),
        None => rows().rfind(|(_, event)| is_start(event)),
    };
    let Some((start, started)) = start else { return Vec::new() };
    let mut told = vec![Moment::essential(start, words::event(started))];
    told.extend(lost.map(|row| Moment::essential(row, words::what(&past.trace[row]))));
    for (row, event) in rows().skip_while(|&(row, _)| row <= start) {
        if let EventKind::Note(note @ (Note::Recovering { .. } | Note::Recovered | Note::NewVoter)) = &event.kind {
            told.push(Moment::essential(row, words::note(note)));
        }
    }
    told
}

/// The first write to a node's log after its last sync or power loss.
pub fn unsynced(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let rows = || past.trace.iter().enumerate().filter(|(_, event)| is_node(event.place, of));
    let is_settled = |kind: &EventKind| {
        kind.disk_change() == Some(DiskChange::LogSynced)
            || matches!(
                kind,
                EventKind::Down { cause: DownCause::PowerLost } | EventKind::State(State::EntriesSynced { .. })
            )
    };
    let synced = rows().rfind(|(_, event)| is_settled(&event.kind)).map_or(0, |(row, _)| row);
    let is_write = |kind: &EventKind| {
        kind.disk_change() == Some(DiskChange::LogWritten)
            || matches!(kind, EventKind::State(State::EntriesWritten { .. }))
    };
    let written = rows().find(|(row, event)| *row > synced && is_write(&event.kind));
    let what = "writes to its log, and has not synced it since";
    written.into_iter().map(|(row, _)| Moment::essential(row, what.into())).collect()
}

/// The last time that a node shortened its log.
pub fn cut(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let (mut log, mut last) = (NodeLog::default(), None);
    for (row, _, change) in past.changes().filter(|(_, node, _)| u64::from(*node) == of) {
        if let Change::Truncated { end } = change {
            let is_down = past.value(of as u32, Field::Role, row).is_some_and(|role| STATES[role as usize] == "down");
            let verb = if is_down { "loses the end of its log" } else { "truncates its log" };
            last = Some(Moment::essential(row, format!("{verb} from offset {end} on; it ended at {}", log.end())));
        }
        log.apply(change);
    }
    if log.end() > Offset::ZERO || last.is_some() { Vec::from_iter(last) } else { cut_of_files(past, of) }
}

/// The same from the operations on its files, for a trace without the changes of logs.
fn cut_of_files(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let is_cut = |kind: &EventKind| {
        kind.disk_change() == Some(DiskChange::LogShortened)
            || matches!(kind, EventKind::State(State::EntriesCut { .. }))
    };
    let row = past.trace.iter().rposition(|event| is_node(event.place, of) && is_cut(&event.kind));
    row.into_iter()
        .map(|row| Moment::essential(row, format!("shortens its log: {}", words::what(&past.trace[row]))))
        .collect()
}

/// The last Fetch of a node; if the offset is known, the last one from there.
pub fn fetch(past: &Past<'_>, of: u64, offset: Option<u64>) -> Vec<Moment> {
    let is_meant = |api| matches!(api, Api::FetchRequest { from } if offset.is_none() || from == offset.map(Offset));
    let is_fetch = |event: &Event| is_node(event.place, of) && sent_api(event).is_some_and(is_meant);
    let row = past.trace.iter().rposition(is_fetch);
    row.into_iter().map(|row| Moment::essential(row, words::event(&past.trace[row]))).collect()
}

/// The last answer to a Fetch of a node.
pub fn fetched(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let is_to = |event: &Event| matches!(event.kind, EventKind::Sent { to, .. } if is_node(to, of));
    let is_fetched = |event: &Event| is_to(event) && matches!(sent_api(event), Some(Api::FetchResponse { .. }));
    let row = past.trace.iter().rposition(is_fetched);
    row.into_iter().map(|row| Moment::essential(row, words::event(&past.trace[row]))).collect()
}

/// The API of the message that this event sends.
fn sent_api(event: &Event) -> Option<Api> {
    if let EventKind::Sent { message, .. } = &event.kind { Some(message.api()) } else { None }
}
