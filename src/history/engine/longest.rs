//! The longest valid order of a part, for a reader.
//!
//! Of a part that is not linearizable, the order explains every answer before the first wrong one. It then takes those answered
//! operations that were under way at that moment and fit. An operation without an answer is in it only if an answer needs it.

use crate::history::engine::conflict::{self, TRIAL_STEPS_MAX};
use crate::history::engine::decide::{self, Part, Refutation, Verdict};
use crate::history::engine::precedence::Precedence;
use crate::history::engine::queue_prefix::QueuePrefixes;
use crate::history::engine::{Budget, order};
use crate::history::model::Model;
use crate::history::model::state::State;
use crate::history::objects::{Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The operations that take effect, in their order.
pub(crate) struct LongestOrder {
    pub entries: Vec<Entry>,
    /// The first answer that no order explains, and the refutation of the whole part.
    pub wrong: Option<(Entry, Refutation)>,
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
    let trials = Budget { steps_max: TRIAL_STEPS_MAX, ..*budget };
    let (end, order) = if history.model == Model::Queue {
        let prefixes = QueuePrefixes::new(history, &part.entries);
        let end = prefixes.first_wrong(&refutation, &trials).end;
        (end, prefixes.order(end - 1, budget)?)
    } else {
        let (_, end) = decide::up_to_first(history, part, &conflict::unblocked(&refutation), &trials);
        (end, order_of(&part.until(end - 1))?)
    };
    let wrong = *part.entries.iter().find(|entry| entry.ret == end)?;
    let entries = complete(history, part, precedence, order, &wrong)?;
    Some(LongestOrder { entries, wrong: Some((wrong, refutation)) })
}

/// Gives the operations of an order their answers back, and adds those under way. `None` if an answer does not fit.
fn complete(
    history: &ObjectHistory,
    part: &Part,
    precedence: &Precedence,
    order: Vec<Entry>,
    wrong: &Entry,
) -> Option<Vec<Entry>> {
    let order = Vec::from_iter(order.iter().map(|entry| conflict::recorded(&part.entries, entry)));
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
