//! The orders that a page draws through its timeline, with the state after each step.
//!
//! A check keeps no orders, because they need as much memory as the history. So each key, and the log, is ordered again here. The
//! order of a violated one ends before its wrong answer.

use std::collections::BTreeMap;

use crate::history::engine::conflict::TRIAL_STEPS_MAX;
use crate::history::engine::decide::{Part, Refutation, parts};
use crate::history::engine::{Budget, log_order, longest, order};
use crate::history::explain::accusation;
use crate::history::explain::log_prefix::{self, LogPrefix};
use crate::history::explain::reason::Evidence;
use crate::history::explain::states::ShownState;
use crate::history::explain::words::{self, Words};
use crate::history::format::intervals::{self, Interval};
use crate::history::key::{self, KeyOperation};
use crate::history::model::Model;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Clock, Entry, ObjectHistory};
use crate::history::workload::judgement::KeyOrder;
use crate::history::workload::recorded::Recorded;
use crate::history::{Operation, Outcome};
use crate::text::plain::counted;

/// The orders of the keys and the log of one history, joined into one. Operations have the numbers of the page.
#[derive(Debug, Default)]
pub(crate) struct Steps {
    steps: Vec<Vec<Step>>,
    pub stops: Vec<Stop>,
    /// The number of keys and logs whose order was not found within the limits.
    pub missing: usize,
}

#[derive(Debug)]
struct Step {
    operation: usize,
    /// The call, in any unit that is the same for all steps.
    call: u64,
    state: String,
}

/// The end of an order that does not explain all answers.
#[derive(Debug)]
pub(crate) struct Stop {
    /// The first answer that no order explains.
    pub operation: usize,
    /// The state before it.
    pub state: String,
    pub sentence: String,
    /// The last operations of the order.
    pub last_steps: Vec<usize>,
}

/// The number of an operation on the page, by its index in a history; `None` if the page leaves it out.
pub(crate) type Numbering<'n> = &'n dyn Fn(usize) -> Option<usize>;

impl Steps {
    /// The orders of a simulated run, whose operations have these indexes in a conflict.
    pub fn of_run(run: &[Operation], conflict: &[usize]) -> Steps {
        let mut history = ObjectHistory::new(Model::Kv, Clock::Nanoseconds);
        let on_keys = run.iter().enumerate().filter_map(|(index, it)| Some((index, interval(&mut history, it)?)));
        let (indexes, intervals): (Vec<usize>, Vec<Interval>) = on_keys.unzip();
        let mut numbers = vec![0; indexes.len()];
        for (place, index) in intervals::place(&mut history, &intervals).into_iter().zip(indexes) {
            numbers[place as usize] = index;
        }
        let mut steps = Steps::default();
        steps.add_objects(&history, &|index| Some(numbers[index]), conflict, &BUDGET_OF_RUN);
        steps.add_log(run, &Some, conflict);
        steps
    }

    /// The end of the order that leads to one of these operations.
    pub fn stop_in(&self, conflict: &[usize]) -> Option<&Stop> {
        self.stops.iter().find(|stop| conflict.contains(&stop.operation))
    }

    /// Orders each key. The keys of the operations in `conflict` come first, because the budget may end.
    pub fn add_objects(
        &mut self,
        history: &ObjectHistory,
        number: Numbering<'_>,
        conflict: &[usize],
        budget: &Budget<'_>,
    ) {
        let number = |entry: &Entry| number(history.index_of(entry));
        let is_accused = |entry: &Entry| number(entry).is_some_and(|number| conflict.contains(&number));
        let mut parts = parts(history);
        parts.retain(|part| part.entries.iter().any(|entry| number(entry).is_some()));
        let (accused, others): (Vec<Part>, _) = parts.into_iter().partition(|part| part.entries.iter().any(is_accused));
        let mut orders = Vec::new();
        for part in accused.iter().chain(&others) {
            let Some(longest) = (!(budget.is_over)()).then(|| longest::of_part(history, part, budget)).flatten() else {
                self.missing += 1;
                continue;
            };
            if let Some((wrong, refutation)) = &longest.wrong
                && let Some(operation) = number(wrong)
            {
                let last = &longest.entries[longest.entries.len().saturating_sub(LAST_STEPS)..];
                let focus = || elements_of_violation(history, part, refutation, budget);
                let (state, sentence) = stop_in_words(history, part, &longest.entries, wrong, focus);
                self.stops.push(Stop {
                    operation,
                    state,
                    sentence,
                    last_steps: last.iter().filter_map(number).collect(),
                });
            }
            orders.push(longest.entries);
        }
        let mut states = BTreeMap::new();
        let steps = order::merged(orders, |entry| entry.call.into()).into_iter().filter_map(|entry| {
            let state = states.entry(entry.key).or_insert_with(|| ShownState::new(history));
            state.apply(&entry);
            let (operation, call) = (number(&entry)?, history.stamp(entry.call));
            Some(Step { operation, call, state: state_in_words(history, &entry, &state.words(&[])) })
        });
        self.steps.push(steps.collect());
    }

    /// Orders a log. If it is violated, `conflict` has the indexes of the operations that show it.
    pub fn add_log(&mut self, log: &[Operation], number: Numbering<'_>, conflict: &[usize]) {
        let wrong = log_prefix::accused(log, conflict);
        let prefix = match wrong.map(|answer| LogPrefix::before(log, answer)) {
            Some(None) => return self.missing += 1,
            prefix => prefix.flatten(),
        };
        let order = log_order::of_log(prefix.as_ref().map_or(log, |prefix| &prefix.operations));
        let Some(order) = order else { return self.missing += 1 };
        let words = |end: u64| format!("the log ends at {end}");
        if let Some(operation) = wrong.and_then(number) {
            let state = words(order.last().map_or(0, |&(_, end)| end));
            let all = counted(log.iter().filter(|operation| operation.ask.is_on_log()).count(), "operation");
            let mut sentence = format!(
                "A valid order has {} of the {all} on the log. After it, {state}, and the next answer is wrong.",
                order.len()
            );
            if let Some(count) = prefix.map(|prefix| prefix.left_out).filter(|&count| count > 0) {
                let answers = counted(count, "earlier answer");
                sentence += &format!(" The order leaves out {answers}, because the log has another violation.");
            }
            self.stops.push(Stop { operation, state, sentence, last_steps: Vec::new() });
        }
        let step = |(index, end): (usize, u64)| {
            Some(Step { operation: number(index)?, call: log[index].invoked.0, state: words(end) })
        };
        self.steps.push(order.into_iter().filter_map(step).collect());
    }

    /// Adds an order that a model of the user has accepted.
    pub fn add_own(&mut self, history: &Recorded, order: &KeyOrder, number: Numbering<'_>) {
        let step = |(index, state): &(usize, String)| {
            let call = history.operations[*index].invoked.event.into();
            Some(Step { operation: number(*index)?, call, state: state.clone() })
        };
        self.steps.push(order.steps.iter().filter_map(step).collect());
        let Some((wrong, state)) = &order.wrong else { return };
        let count = counted(order.steps.len(), "operation");
        let sentence = format!("A valid order has {count} before the wrong answer. After that order, {state}.");
        let last = &order.steps[order.steps.len().saturating_sub(LAST_STEPS)..];
        let last_steps = last.iter().filter_map(|(index, _)| number(*index)).collect();
        self.stops.extend(number(*wrong).map(|operation| Stop {
            operation,
            state: state.clone(),
            sentence,
            last_steps,
        }));
    }

    /// The operations in one order, each with the state of its object after it.
    pub fn into_order(self) -> Vec<(usize, String)> {
        let mut orders = self.steps;
        // The stamps of one history may go back a little, so a single order stays as it is.
        let steps = if orders.len() == 1 { orders.remove(0) } else { order::merged(orders, |step| step.call) };
        steps.into_iter().map(|step| (step.operation, step.state)).collect()
    }
}

/// The elements of a queue or a set that the explanation of a part is about.
fn elements_of_violation(
    history: &ObjectHistory,
    part: &Part,
    refutation: &Refutation,
    budget: &Budget<'_>,
) -> Vec<Name> {
    let trials = Budget { steps_max: TRIAL_STEPS_MAX, ..*budget };
    let reason = accusation::first(history, std::slice::from_ref(part), (0, refutation), &trials).reason;
    let mut elements = reason.elements();
    for evidence in reason.evidence(history) {
        let Evidence::Entry(entry) = evidence else { continue };
        let has_element = !matches!(entry.action, Action::Elements | Action::Empty | Action::Take);
        if has_element && !elements.contains(&entry.a) && elements.len() < FOCUS_MAX {
            elements.push(entry.a);
        }
    }
    elements
}

/// The state before the wrong answer, and a sentence about the order. `focus` gives the elements that it must show.
fn stop_in_words(
    history: &ObjectHistory,
    part: &Part,
    order: &[Entry],
    wrong: &Entry,
    focus: impl FnOnce() -> Vec<Name>,
) -> (String, String) {
    let mut state = ShownState::new(history);
    order.iter().for_each(|entry| state.apply(entry));
    let words = Words { history };
    let (state, object) = match part.key.1 {
        Some(element) => {
            let presence = if state.element_count() == 0 { "absent" } else { "present" };
            (format!("element {} is {presence}", words.text(element)), Some(format!("element {}", words.text(element))))
        }
        None => {
            let focus = if state.is_abridged() { focus() } else { Vec::new() };
            (state_in_words(history, wrong, &state.words(&focus)), words.object(wrong.key))
        }
    };
    let (count, all) = (order.len(), counted(part.entries.len(), "operation"));
    let (object, wrong) =
        (object.map_or(String::new(), |object| format!(" on {object}")), words::describe(history, wrong));
    let sentence = format!(
        "No order gets past the {wrong}. A valid order before it has {count} of the {all}{object}. After that order, {state}."
    );
    (state, sentence)
}

fn state_in_words(history: &ObjectHistory, entry: &Entry, state: &str) -> String {
    let name = match (entry.key, history.model) {
        (NIL, Model::Queue | Model::Set | Model::Lock) => history.model.name(),
        (NIL, _) => "value",
        (key, _) => history.keys.text(key),
    };
    // A number alone would look like a value.
    let noun = if name.starts_with(|first: char| first.is_ascii_digit()) { "key " } else { "" };
    format!("{noun}{name} = {state}")
}

/// `None` unless the operation is on a key, and tells or may change its value.
fn interval(history: &mut ObjectHistory, operation: &Operation) -> Option<Interval> {
    let KeyOperation { key, command } = operation.ask.on_key()?;
    let (found, returned) = match &operation.outcome {
        Outcome::Ok(told) if operation.ask.is_answered_by(told) => (told.found(), operation.returned),
        Outcome::Open => (None, None),
        _ => return None,
    };
    let (action, a, b) = match (command.expects(), command.writes()) {
        (None, Some(value)) => (Action::Write, value, None),
        (Some(from), Some(to)) if found.is_none_or(|found| found == from) => (Action::Cas, from, to),
        _ => (Action::Read, found?, None),
    };
    let [a, b] = [a, b].map(|held| history.values.name(&key::word(held)));
    let (key, process) = (history.keys.name(&key.to_string()), operation.client.0);
    Some(Interval { action, a, b, key, process, invoked: operation.invoked.0, returned: returned.map(|at| at.0) })
}

/// The number of steps before a wrong answer that the figure of its conflict has.
const LAST_STEPS: usize = 3;

/// The most elements of a violation that a long state shows.
const FOCUS_MAX: usize = 4;

/// Steps and no clock, so that equal runs have equal pages.
const BUDGET_OF_RUN: Budget<'static> = Budget { steps_max: 1_000_000, bytes_max: 256 << 20, is_over: &|| false };
