//! The copies of the message that led to a violation.
//!
//! A node may handle a message correctly once, and wrongly the second time. If a copy waits inside the core for a sync, the chain of
//! causes leads only to the first one. So a story shows the copies before and after the one in that chain.

use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::{EventKind, Place, phrase, words};

/// The arrival `trigger`. If the same process has got the same message from that node several times, also the first and the last
/// of these arrivals.
pub(super) fn of(past: &Past<'_>, trigger: Moment) -> Vec<Moment> {
    let place = past.events[trigger.row].place;
    let Some(message @ (from @ Place::Node(_), what)) = past.arrival(trigger.row) else { return vec![trigger] };
    // A follower sends the same Fetch until its log grows, and gets the same answer.
    if phrase::Fetch::parse(what).is_some() || phrase::hides_content(what) {
        return vec![trigger];
    }
    let own = (0..past.last()).rev().filter(|&row| past.events[row].place == place);
    let of_process =
        own.take_while(|&row| row > trigger.row || !matches!(past.events[row].kind, EventKind::Down { .. }));
    let copies = Vec::from_iter(of_process.filter(|&row| past.arrival(row) == Some(message)));
    let numbered = (1..).zip(copies.iter().copied().rev());
    let shown = numbered.filter(|&(number, row)| number == 1 || number == copies.len() || row == trigger.row);
    let (from, what) = (words::place(from), phrase::without_correlation(what));
    let sentence = |number| match number {
        1 => trigger.what.clone(),
        _ => format!("gets from {from} again: {what} ({number} times so far)"),
    };
    shown.map(|(number, row)| Moment::essential(row, sentence(number))).collect()
}
