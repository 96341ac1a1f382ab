//! The copies of the message that led to a violation.
//!
//! A node may handle a message correctly once, and wrongly the second time. If a copy waits inside the core for a sync, the chain of
//! causes leads only to the first one. So a story shows the copies before and after the one in that chain.

use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::event::Api;
use crate::trace::{EventKind, Place, words};

/// The arrival `trigger`. If the same process has got the same message from that node several times, also the first and the last
/// of these arrivals.
pub(super) fn of(past: &Past<'_>, trigger: Moment) -> Vec<Moment> {
    let place = past.trace[trigger.row].place;
    let Some((from @ Place::Node(_), message)) = past.arrival(trigger.row) else { return vec![trigger] };
    // A follower sends the same Fetch until its log grows, and gets the same answer.
    if matches!(message.api(), Api::FetchRequest { .. } | Api::FetchResponse { .. }) || message.is_opaque() {
        return vec![trigger];
    }
    let own = (0..past.last()).rev().filter(|&row| past.trace[row].place == place);
    let of_process =
        own.take_while(|&row| row > trigger.row || !matches!(past.trace[row].kind, EventKind::Down { .. }));
    let copies = Vec::from_iter(of_process.filter(|&row| past.arrival(row) == Some((from, message))));
    let numbered = (1..).zip(copies.iter().copied().rev());
    let shown = numbered.filter(|&(number, row)| number == 1 || number == copies.len() || row == trigger.row);
    let (from, what) = (words::place(from), message.without_correlation());
    let sentence = |number| match number {
        1 => trigger.what.clone(),
        _ => format!("gets from {from} again: {what} ({number} times so far)"),
    };
    shown.map(|(number, row)| Moment::essential(row, sentence(number))).collect()
}
