//! Divides a history into parts, and gives each part to the cheapest decider that is exact for it. A decider returns
//! `None` if its conditions do not hold, and then the search decides.

use std::collections::BTreeSet;

use crate::history::engine::conflict::{self, Conflict};
use crate::history::engine::precedence::{self, Precedence};
use crate::history::engine::queue::Queues;
use crate::history::engine::search::{BRIEF_STEPS, Found, Object, Op, SearchCost, search};
use crate::history::engine::sets::{self, Sets};
use crate::history::engine::shortcuts::{self, Outcome};
use crate::history::engine::zones::Zones;
use crate::history::engine::{Budget, Exhausted, locks, order, proof, queue, removals, witness, zones};
use crate::history::model::collection::{Collection, Kind};
use crate::history::model::register::{ABSENT, Register};
use crate::history::model::text::Text;
use crate::history::model::{Model, Start};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// The operations on one object.
#[derive(Clone, Debug)]
pub struct Part {
    /// Which object; of a set that falls apart, which element too.
    pub key: (Name, Option<Name>),
    /// By call.
    pub entries: Vec<Entry>,
}

/// The decider of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Engine {
    Zones,
    Queue,
    Sets,
    Locks,
    Search,
    Witness,
}

impl Engine {
    /// The name in results.
    pub fn name(self) -> &'static str {
        match self {
            Engine::Zones => "zones",
            Engine::Queue => "queue",
            Engine::Sets => "sets",
            Engine::Locks => "locks",
            Engine::Search => "search",
            Engine::Witness => "witness",
        }
    }
}

/// The verdict on a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// An order explains all operations. If the decider builds the order, it was replayed.
    Linearizable,
    /// There is none.
    NotLinearizable(Refutation),
    /// Not known.
    Undecided(Exhausted),
}

/// Why there is no order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refutation {
    /// Operations that no order explains, whatever the others did.
    pub conflict: Vec<Entry>,
    /// Whether the conflict leaves out the past, and has no order whatever the object held before it.
    pub forgets_past: bool,
    /// The operation whose return no order gets past, if the decider knows it.
    pub blocked: Option<Entry>,
    /// The longest order that gets there.
    pub prefix: Vec<Entry>,
}

/// The verdict on a part, and what it took.
#[derive(Clone, Debug)]
pub struct Decision {
    pub verdict: Verdict,
    /// The decider.
    pub engine: Engine,
    pub effort: SearchCost,
}

/// The parts of a history. If each is linearizable, so is the whole, and if not, not.
pub fn parts(history: &ObjectHistory) -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    if history.model != Model::Set {
        // Keys are dense: no need to sort.
        let mut places: Vec<u32> = vec![OPEN; history.keys.len()];
        for entry in &history.entries {
            let place = &mut places[entry.key as usize];
            if *place == OPEN {
                *place = parts.len() as u32;
                parts.push(Part { key: (entry.key, None), entries: Vec::new() });
            }
            parts[*place as usize].entries.push(*entry);
        }
        return parts;
    }
    // A set that is never read whole falls apart into its elements.
    let whole_reads = history.entries.iter().filter(|entry| entry.action == Action::Elements);
    let read_whole = BTreeSet::from_iter(whole_reads.map(|entry| entry.key));
    let key_of = |entry: &Entry| (entry.key, (!read_whole.contains(&entry.key)).then_some(entry.a));
    let mut entries = history.entries.clone();
    entries.sort_by_key(|entry| (key_of(entry), entry.call));
    for entry in entries {
        match parts.last_mut().filter(|part| part.key == key_of(&entry)) {
            Some(part) => part.entries.push(entry),
            None => parts.push(Part { key: key_of(&entry), entries: vec![entry] }),
        }
    }
    parts
}

/// Decides one part of a history.
pub fn decide(history: &ObjectHistory, part: &Part, budget: &Budget<'_>) -> Decision {
    decide_with(history, &part.entries, &Precedence::of(history, &part.entries), budget)
}

/// Decides some operations of a part, which has this precedence.
fn decide_with(history: &ObjectHistory, entries: &[Entry], precedence: &Precedence, budget: &Budget<'_>) -> Decision {
    let decision = by_positions(history, entries, budget);
    if decision.verdict != Verdict::Linearizable || !precedence.has_ties() {
        return decision;
    }
    if order::built(history, entries).is_some_and(|order| precedence.allows(&order)) {
        return decision;
    }
    let (found, effort) = searched(history, entries, Start::Holds(history.initial), precedence, budget);
    let verdict = match found {
        Found::Order(_) => Verdict::Linearizable,
        Found::Undecided(exhausted) => Verdict::Undecided(exhausted),
        Found::Blocked { .. } => Refutation::new(entries.to_vec()).into(),
    };
    Decision { verdict, engine: Engine::Search, effort }
}

/// Decides as if there were no ties.
fn by_positions(history: &ObjectHistory, entries: &[Entry], budget: &Budget<'_>) -> Decision {
    let start = Start::Holds(history.initial);
    match history.model {
        Model::Queue => match queue::decide(entries) {
            Some(Queues::Legal) => Decision::by(Engine::Queue, Verdict::Linearizable),
            Some(Queues::Conflict(conflict)) => {
                let refutation = Refutation::of(entries, &conflict);
                // The conflicting operations conflict without the others.
                match queue::decide(&refutation.conflict) {
                    Some(Queues::Conflict(_)) => Decision::by(Engine::Queue, refutation),
                    _ => by_search(history, entries, start, budget),
                }
            }
            None => by_search(history, entries, start, budget),
        },
        Model::Set if !is_element(entries) => match sets::decide(entries, &history.lists) {
            Some(Sets::Legal) => Decision::by(Engine::Sets, Verdict::Linearizable),
            Some(Sets::Conflict(conflict)) => {
                let conflict = conflict::beside(entries, &conflict);
                Decision::by(Engine::Sets, Refutation::new(conflict))
            }
            None => by_search(history, entries, start, budget),
        },
        Model::Lock => match locks::order(entries, false) {
            Ok(order) => {
                assert_holds(history, entries, &order);
                Decision::by(Engine::Locks, Verdict::Linearizable)
            }
            Err((blocked, prefix)) => {
                let (entry, blocked) = (|index: u32| entries[index as usize], entries[blocked as usize]);
                let (conflict, prefix) =
                    (conflict::until(entries, blocked.ret), prefix.into_iter().map(entry).collect());
                Decision::by(Engine::Locks, Refutation { blocked: Some(blocked), prefix, ..Refutation::new(conflict) })
            }
        },
        Model::Register | Model::CasRegister | Model::Kv => match zones::decide(entries, history.initial) {
            Some(Zones::Order(order)) => {
                assert_holds(history, entries, &order);
                Decision::by(Engine::Zones, Verdict::Linearizable)
            }
            Some(Zones::Conflict(conflict)) => refuted(history, entries, &conflict, Engine::Zones, budget),
            None => by_search(history, entries, start, budget),
        },
        _ => by_search(history, entries, start, budget),
    }
}

/// Confirms a monitor's conflict with the search; if the search disagrees, it decides the whole part. (A conflict may lack an
/// operation that it needs: the value may come from an operation without an answer, and its reader may be in another part.)
fn refuted(
    history: &ObjectHistory,
    entries: &[Entry],
    conflict: &[u32],
    engine: Engine,
    budget: &Budget<'_>,
) -> Decision {
    let refutation = Refutation::of(entries, conflict);
    let start = Start::Holds(history.initial);
    // The conflict has few operations, so this search is cheap even if the budget is too small for the whole part.
    let sure = Budget { steps_max: budget.steps_max.max(CONFLICT_STEPS_MAX), ..*budget };
    let searched = by_search(history, &refutation.conflict, start, &sure);
    match searched.verdict {
        Verdict::Linearizable => by_search(history, entries, start, budget),
        Verdict::NotLinearizable(_) => Decision { engine, ..searched }.with(refutation),
        Verdict::Undecided(_) => searched,
    }
}

/// The earliest answer of a history that has no order, whatever is answered later: its part, and the refutation up to that
/// answer. One part is known to be refuted; in the others only earlier answers matter. A part that the budget does not
/// suffice for is skipped.
pub fn earliest(
    history: &ObjectHistory,
    parts: &[Part],
    (known, refutation): (usize, &Refutation),
    budget: &Budget<'_>,
) -> (usize, Refutation) {
    let (mut first, (mut found, mut end)) = (known, up_to_first(history, &parts[known], refutation, budget));
    for (other, part) in parts.iter().enumerate().filter(|&(other, _)| other != known) {
        if let Some(refutation) = refutation_until(history, part, end, budget) {
            (first, (found, end)) = (other, up_to_first(history, part, &refutation, budget));
        }
    }
    // The refutation must not depend on where the search began.
    (first, refutation_until(history, &parts[first], end, budget).unwrap_or(found))
}

/// `None` if the part has an order up to the return at `end`, or if the budget does not suffice.
fn refutation_until(history: &ObjectHistory, part: &Part, end: u32, budget: &Budget<'_>) -> Option<Refutation> {
    match decide_with(history, &part.until(end), &Precedence::of(history, &part.entries), budget).verdict {
        Verdict::NotLinearizable(refutation) => Some(refutation),
        Verdict::Linearizable | Verdict::Undecided(_) => None,
    }
}

/// The first answer of a refuted part that cannot be explained, by the position of its return, and what refutes the part up to it.
pub(super) fn up_to_first(
    history: &ObjectHistory,
    part: &Part,
    known: &Refutation,
    budget: &Budget<'_>,
) -> (Refutation, u32) {
    // A search has got past all that came before, though without the ties.
    if let Some(blocked) = known.blocked.filter(|_| !Precedence::of(history, &part.entries).has_ties()) {
        return (known.clone(), blocked.ret);
    }
    let refutation_at = |end: u32| refutation_until(history, part, end, budget);
    let mut ends: Vec<u32> = part.entries.iter().map(|entry| entry.ret).filter(|&ret| ret != OPEN).collect();
    ends.sort();
    // A conflict is complete at its own last return, and mostly not sooner: search from there, doubling the distance.
    let last = known.conflict.iter().map(|entry| entry.ret).filter(|&ret| ret != OPEN).max().unwrap_or(OPEN);
    // Refuted up to `ends[high]`, and not up to `ends[low - 1]`.
    let (mut low, mut high, mut found) = (0, ends.partition_point(|&end| end < last), known.clone());
    high = high.min(ends.len().saturating_sub(1));
    let mut distance = 1;
    while low < high {
        let earlier = high.saturating_sub(distance);
        match refutation_at(ends[earlier]) {
            Some(refutation) => (high, found, distance) = (earlier, refutation, distance * 2),
            None => {
                low = earlier + 1;
                break;
            }
        }
    }
    while low < high {
        let middle = low.midpoint(high);
        match refutation_at(ends[middle]) {
            Some(refutation) => (high, found) = (middle, refutation),
            None => low = middle + 1,
        }
    }
    (found, ends.get(high).copied().unwrap_or(OPEN))
}

/// The conflict of a part that is not linearizable.
pub fn conflict_of(history: &ObjectHistory, refutation: &Refutation, budget: &Budget<'_>) -> Conflict {
    let start = if refutation.forgets_past { Start::Unknown } else { Start::Holds(history.initial) };
    let can_forget = !needs_text(history, &refutation.conflict) && !is_collection(history);
    let precedence = precedence_around(history, &refutation.conflict);
    let is_impossible = |entries: &[Entry], start: Start| {
        // Many short searches may follow, each too short to look at the clock itself.
        if (budget.is_over)() {
            return None;
        }
        let monitored = match history.model {
            Model::Lock => Some(locks::is_impossible(entries, start)),
            Model::Queue => queue::decide(entries).map(|found| found != Queues::Legal),
            Model::Set if !is_element(entries) => {
                sets::decide(entries, &history.lists).map(|found| found != Sets::Legal)
            }
            _ => None,
        };
        if let Some(is_impossible) = monitored.filter(|&is_impossible| is_impossible || !precedence.has_ties()) {
            return Some(is_impossible);
        }
        let is_whole_set = history.model == Model::Set && !is_element(entries);
        let settled = (is_whole_set && !precedence.has_ties()).then(|| removals::settled(entries, &history.lists));
        match searched(history, settled.as_deref().unwrap_or(entries), start, &precedence, budget).0 {
            Found::Order(_) => Some(false),
            Found::Blocked { .. } => Some(true),
            Found::Undecided(_) => None,
        }
    };
    counted_conflict(history, &refutation.conflict, start)
        .filter(|core| is_impossible(&core.entries, core.start) != Some(false))
        .unwrap_or_else(|| conflict::shrink(refutation.conflict.clone(), start, can_forget, is_impossible))
}

/// The precedence of the part that has these operations.
fn precedence_around(history: &ObjectHistory, entries: &[Entry]) -> Precedence {
    let Some(first) = entries.first().filter(|_| precedence::may_have_ties(history, entries)) else {
        return Precedence::default();
    };
    let has_first = |part: &Part| part.entries.binary_search_by_key(&first.call, |entry| entry.call).is_ok();
    parts(history).into_iter().find(has_first).map(|part| Precedence::of(history, &part.entries)).unwrap_or_default()
}

/// The conflict of a lock or a set. A rule names the operations that conflict, so that no trials are needed.
fn counted_conflict(history: &ObjectHistory, conflict: &[Entry], start: Start) -> Option<Conflict> {
    match history.model {
        Model::Lock => locks::conflict(conflict, start).or_else(|| locks::long_conflict(conflict, start)),
        Model::Set if !is_element(conflict) => match sets::decide(conflict, &history.lists)? {
            Sets::Conflict(found) => {
                Some(Conflict { start, entries: conflict::beside(conflict, &found), is_minimal: true })
            }
            Sets::Legal => None,
        },
        _ => None,
    }
}

/// Decides without the monitors of whole parts. Of equal times, only the positions count.
pub fn by_search(history: &ObjectHistory, entries: &[Entry], start: Start, budget: &Budget<'_>) -> Decision {
    let (outcome, effort) = in_stages(history, entries, start, &Precedence::default(), budget);
    Decision { verdict: verdict_of(entries, outcome), engine: Engine::Search, effort }
}

/// Decides by the shortcuts alone, however easy the part is. `None` if they do not apply to it.
pub fn by_shortcuts(history: &ObjectHistory, entries: &[Entry], budget: &Budget<'_>) -> Option<Verdict> {
    let (outcome, _) = shortcut(history, entries, Start::Holds(history.initial), budget)?;
    Some(verdict_of(entries, outcome))
}

fn verdict_of(entries: &[Entry], outcome: Outcome) -> Verdict {
    let entry = |index: u32| entries[index as usize];
    match outcome {
        Outcome::Searched(Found::Order(_)) => Verdict::Linearizable,
        Outcome::Searched(Found::Undecided(exhausted)) => Verdict::Undecided(exhausted),
        Outcome::Searched(Found::Blocked { op, prefix }) => Verdict::NotLinearizable(Refutation {
            blocked: Some(entry(op)),
            prefix: prefix.into_iter().map(entry).collect(),
            ..Refutation::new(conflict::until(entries, entry(op).ret))
        }),
        Outcome::Refuted(excerpt) => {
            Refutation { forgets_past: excerpt.start == Start::Unknown, ..Refutation::new(excerpt.entries) }.into()
        }
    }
}

/// The result of the search, with the indexes of the entries. If a shortcut refutes them, the prefix is empty.
pub(super) fn searched(
    history: &ObjectHistory,
    entries: &[Entry],
    start: Start,
    precedence: &Precedence,
    budget: &Budget<'_>,
) -> (Found, SearchCost) {
    match in_stages(history, entries, start, precedence, budget) {
        (Outcome::Searched(found), effort) => (found, effort),
        (Outcome::Refuted(excerpt), effort) => {
            let answers = excerpt.entries.iter().filter(|entry| entry.ret != OPEN);
            let last = answers.max_by_key(|entry| entry.ret).expect("invariant: a conflict has an answer");
            let op = entries.partition_point(|entry| entry.call < last.call) as u32;
            (Found::Blocked { op, prefix: Vec::new() }, effort)
        }
    }
}

/// The search decides most short parts soonest, so the shortcuts get their turn only if it takes long.
fn in_stages(
    history: &ObjectHistory,
    entries: &[Entry],
    start: Start,
    precedence: &Precedence,
    budget: &Budget<'_>,
) -> (Outcome, SearchCost) {
    let respects_ties = |(outcome, _): &(Outcome, SearchCost)| match outcome {
        Outcome::Searched(Found::Order(order)) => precedence.allows(order.iter().map(|&it| &entries[it as usize])),
        _ => true,
    };
    let by_shortcut = || {
        let untied = || by_untied(history, entries, start, precedence, budget).filter(respects_ties);
        shortcut(history, entries, start, budget).filter(respects_ties).or_else(untied)
    };
    let is_long = entries.len() > SHORT_ENTRIES_MAX;
    if is_long && let Some(decided) = by_shortcut() {
        return decided;
    }
    let is_decided = || !is_long && by_shortcut().is_some();
    let (found, effort) = SearchTask { history, entries, precedence, budget, is_decided: &is_decided }.search(start);
    // The shortcut of a short history costs little, so it is taken again for its result.
    let has_given_up = !is_long && effort.steps > BRIEF_STEPS && matches!(found, Found::Undecided(Exhausted::Steps));
    has_given_up.then(by_shortcut).flatten().unwrap_or((Outcome::Searched(found), effort))
}

/// Looks for an order under one guess at the order of equal times.
fn by_untied(
    history: &ObjectHistory,
    entries: &[Entry],
    start: Start,
    precedence: &Precedence,
    budget: &Budget<'_>,
) -> Option<(Outcome, SearchCost)> {
    let (untied, indexes) = precedence.has_ties().then(|| precedence.untied(entries))?;
    let built = (start != Start::Unknown).then(|| order::built_indexes(history, &untied)).flatten();
    let steps_max = budget.steps_max.min(entries.len() as u64 * UNTIED_STEPS_PER_ENTRY);
    let (order, effort) = match built {
        Some(order) => (order, SearchCost::default()),
        None => match shortcut(history, &untied, start, &Budget { steps_max, ..*budget })? {
            (Outcome::Searched(Found::Order(order)), effort) => (order, effort),
            _ => return None,
        },
    };
    Some((Outcome::Searched(Found::Order(order.iter().map(|&index| indexes[index as usize]).collect())), effort))
}

fn shortcut(
    history: &ObjectHistory,
    entries: &[Entry],
    start: Start,
    budget: &Budget<'_>,
) -> Option<(Outcome, SearchCost)> {
    match history.model {
        Model::Kv if needs_text(history, entries) => shortcuts::of_text(history, entries, budget),
        Model::Register | Model::CasRegister | Model::Kv => shortcuts::of_register(entries, start, budget),
        Model::Set if is_element(entries) => shortcuts::of_element(entries, budget),
        _ => None,
    }
}

/// Decides about a register from a witnessed order of its changes: entries by number, each once. The result is an order of all
/// entries, or an entry that has no place in the witnessed order.
pub fn by_witness(history: &ObjectHistory, entries: &[Entry], changes: &[u32]) -> Result<Decision, Entry> {
    assert!(!is_collection(history) && !needs_text(history, entries), "a register's history");
    let (mut object, ops, which) = Register::new(entries, Start::Holds(history.initial));
    let number = numbers(entries, &which);
    let is_change = |op: &u32| *op != OPEN && !ops[*op as usize].is_read;
    let changes: Vec<u32> = changes.iter().map(|&entry| number[entry as usize]).filter(is_change).collect();
    match witness::order(&mut object, &ops, &changes) {
        Ok(_) => Ok(Decision::by(Engine::Witness, Verdict::Linearizable)),
        Err(op) => Err(entries[which[op as usize] as usize]),
    }
}

struct SearchTask<'s> {
    history: &'s ObjectHistory,
    entries: &'s [Entry],
    precedence: &'s Precedence,
    budget: &'s Budget<'s>,
    is_decided: &'s dyn Fn() -> bool,
}

impl SearchTask<'_> {
    fn search(&self, start: Start) -> (Found, SearchCost) {
        let SearchTask { history, entries, precedence, .. } = *self;
        let initial = match start {
            Start::Holds(name) => name,
            Start::Unknown => history.initial,
        };
        let is_element = history.model == Model::Set && is_element(entries);
        if is_collection(history) && !is_element {
            let kind = if history.model == Model::Queue { Kind::Queue } else { Kind::Set };
            let (mut object, ops, which) = Collection::new(kind, entries, &history.lists);
            if precedence.has_ties() {
                object.look_ahead(precedence);
            }
            return self.run((object, ops, which));
        }
        if needs_text(history, entries) {
            return self.run(Text::new(entries, initial, &history.values));
        }
        self.run(Register::new(entries, if is_element { Start::Holds(ABSENT) } else { start }))
    }

    /// Searches through an object of the entries, and replays the order that it finds.
    fn run(&self, (mut object, mut ops, which): (impl Object, Vec<Op>, Vec<u32>)) -> (Found, SearchCost) {
        let entry = |op: &u32| &self.entries[which[*op as usize] as usize];
        let mut predecessors = Vec::new();
        if self.precedence.has_ties() {
            predecessors = self.precedence.predecessors(&Vec::from_iter((0..ops.len() as u32).map(|op| *entry(&op))));
            precedence::separate_classes(self.history, &mut ops, &predecessors);
        }
        let (found, effort) = search(&mut object, &ops, &predecessors, self.budget, self.is_decided);
        let entries = |ops: Vec<u32>| ops.into_iter().map(|op| which[op as usize]).collect();
        let found = match found {
            Found::Order(order) => {
                assert!(proof::holds(&mut object, &ops, &order), "invariant: a found order explains the history");
                assert!(self.precedence.allows(order.iter().map(entry)), "invariant: a found order respects ties");
                Found::Order(entries(order))
            }
            Found::Blocked { op, prefix } => Found::Blocked { op: which[op as usize], prefix: entries(prefix) },
            undecided @ Found::Undecided(_) => undecided,
        };
        (found, effort)
    }
}

/// Replays the order of blocks.
fn assert_holds(history: &ObjectHistory, entries: &[Entry], order: &[u32]) {
    let (mut object, ops, which) = Register::new(entries, Start::Holds(history.initial));
    let number = numbers(entries, &which);
    let order: Vec<u32> = order.iter().map(|&entry| number[entry as usize]).filter(|&op| op != OPEN).collect();
    assert!(proof::holds(&mut object, &ops, &order), "invariant: an order of blocks explains the history");
}

/// The operation of each entry. Objects leave out what cannot matter.
fn numbers(entries: &[Entry], which: &[u32]) -> Vec<u32> {
    let mut number = vec![OPEN; entries.len()];
    (0..).zip(which).for_each(|(op, &entry)| number[entry as usize] = op);
    number
}

fn is_collection(history: &ObjectHistory) -> bool {
    matches!(history.model, Model::Queue | Model::Set)
}

/// Whether operations of a set are about one element of it.
pub(super) fn is_element(entries: &[Entry]) -> bool {
    entries.iter().all(|entry| entry.action != Action::Elements && entry.a == entries[0].a)
}

fn needs_text(history: &ObjectHistory, entries: &[Entry]) -> bool {
    history.model == Model::Kv && entries.iter().any(|entry| entry.action == Action::Append)
}

impl Part {
    /// The operations up to the return at `end`.
    pub(super) fn until(&self, end: u32) -> Vec<Entry> {
        // Later answers are unknown here, such as the element that a dequeue returns.
        let known = conflict::until(&self.entries, end).into_iter();
        known.filter_map(|entry| if entry.ret == OPEN { entry.relaxed() } else { Some(entry) }).collect()
    }
}

impl Decision {
    fn with(self, refutation: Refutation) -> Decision {
        Decision { verdict: refutation.into(), ..self }
    }

    fn by(engine: Engine, verdict: impl Into<Verdict>) -> Decision {
        Decision { verdict: verdict.into(), engine, effort: SearchCost::default() }
    }
}

impl Refutation {
    fn new(conflict: Vec<Entry>) -> Refutation {
        Refutation { conflict, forgets_past: false, blocked: None, prefix: Vec::new() }
    }

    fn of(entries: &[Entry], conflict: &[u32]) -> Refutation {
        let mut conflict: Vec<Entry> = conflict.iter().map(|&index| entries[index as usize]).collect();
        conflict.sort_by_key(|entry| entry.call);
        conflict.dedup();
        Refutation::new(conflict)
    }
}

impl From<Refutation> for Verdict {
    fn from(refutation: Refutation) -> Verdict {
        Verdict::NotLinearizable(refutation)
    }
}

/// Operations that the search may try to make sure of what a monitor found, however small the budget.
const CONFLICT_STEPS_MAX: u64 = 1_000_000;

/// The steps of a guess at the order of equal times, after which the search tries all their orders.
const UNTIED_STEPS_PER_ENTRY: u64 = 100;

/// A longer part goes to the shortcuts at once.
const SHORT_ENTRIES_MAX: usize = 2_000;
