//! The longest valid order of a part, for a reader.
//!
//! Of a part that is not linearizable, the order explains every answer before the first wrong one. It then takes those answered
//! operations that were under way at that moment and fit. An operation without an answer is in it only if an answer needs it.

use crate::history::engine::decide::{self, Part, Verdict};
use crate::history::engine::precedence::Precedence;
use crate::history::engine::search::Found;
use crate::history::engine::{Budget, conflict, order};
use crate::history::model::Start;
use crate::history::model::state::State;
use crate::history::objects::{Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The operations that take effect, in their order.
pub(crate) struct LongestOrder {
    pub entries: Vec<Entry>,
    /// The first answer that no order explains.
    pub wrong: Option<Entry>,
}

/// `None` if the budget ends first.
pub(crate) fn of_part(history: &ObjectHistory, part: &Part, budget: &Budget<'_>) -> Option<LongestOrder> {
    let precedence = &Precedence::of(history, &part.entries);
    let order_of = |entries: &[Entry]| order::of_part(history, entries, precedence, budget);
    let refutation = match decide::decide(history, part, budget).verdict {
        Verdict::Linearizable => return Some(LongestOrder { entries: order_of(&part.entries)?, wrong: None }),
        Verdict::NotLinearizable(refutation) => refutation,
        Verdict::Undecided(_) => return None,
    };
    let (_, end) = decide::up_to_first(history, part, &refutation, budget);
    let mut answers = Vec::from_iter(part.entries.iter().filter(|entry| entry.ret <= end).copied());
    answers.sort_stable_by_key(|entry| entry.ret);
    let ending_at = |wrong: Entry, order: Vec<Entry>| {
        Some(LongestOrder { entries: complete(history, part, precedence, order, &wrong)?, wrong: Some(wrong) })
    };
    if let Some(longest) = ending_at(*answers.last()?, order_of(&part.until(end - 1))?) {
        return Some(longest);
    }
    // That order lets a dequeue under way take another element than it returned later. With the right one, an earlier answer may be
    // wrong already.
    for wrong in answers.into_iter().rev() {
        let known = conflict::until(&part.entries, wrong.ret - 1);
        match decide::searched(history, &known, Start::Holds(history.initial), precedence, budget).0 {
            Found::Order(order) => return ending_at(wrong, order.iter().map(|&index| known[index as usize]).collect()),
            Found::Blocked { .. } if !(budget.is_over)() => {}
            _ => break,
        }
    }
    None
}

/// Gives the operations of an order their answers back, and adds those under way. `None` if an answer does not fit.
fn complete(
    history: &ObjectHistory,
    part: &Part,
    precedence: &Precedence,
    order: Vec<Entry>,
    wrong: &Entry,
) -> Option<Vec<Entry>> {
    let answered = |entry: &Entry| part.entries[part.entries.partition_point(|other| other.call < entry.call)];
    let order = Vec::from_iter(order.iter().map(answered));
    let is_under_way = |entry: &&Entry| entry.call < wrong.ret && wrong.ret < entry.ret && entry.ret != OPEN;
    let mut waiting = Vec::from_iter(part.entries.iter().filter(is_under_way).copied());
    waiting.retain(|entry| !precedence.precedes(wrong, entry) && !order.contains(entry));
    waiting.sort_stable_by_key(|entry| (!entry.is_observation(), entry.ret));
    let mut first_returns = Vec::from_iter(order.iter().map(|entry| entry.ret).chain([OPEN]));
    for place in (0..order.len()).rev() {
        first_returns[place] = first_returns[place].min(first_returns[place + 1]);
    }
    let (mut state, mut longest) = (State::new(history), Vec::new());
    for (place, first_return) in first_returns.into_iter().enumerate() {
        let rest = &order[place..];
        // An observation fits anywhere. A change must wait for the end, because it would spoil the answers after it.
        while let Some(index) = waiting.iter().position(|entry| {
            (entry.is_observation() || rest.is_empty())
                && entry.call < first_return
                && state.permits(history, entry)
                && !rest.iter().chain(&waiting).any(|other| precedence.precedes(other, entry))
                && !longest.iter().any(|other| precedence.precedes(entry, other))
        }) {
            state.apply(history, &waiting[index]);
            longest.push(waiting.remove(index));
        }
        if let Some(entry) = rest.first() {
            state.apply(history, entry).then(|| longest.push(*entry))?;
        }
    }
    Some(longest)
}
