//! Divides a history into parts, and gives each part to the cheapest decider that is exact for it. A decider returns
//! `None` if its conditions do not hold, and then the search decides.

use crate::history::engine::conflict::{self, Conflict};
use crate::history::engine::queue::Queues;
use crate::history::engine::search::{Found, Object, Op, SearchCost, search};
use crate::history::engine::sets::{self, Sets};
use crate::history::engine::zones::Zones;
use crate::history::engine::{Budget, Exhausted, locks, proof, queue, witness, zones};
use crate::history::model::collection::{Collection, Kind};
use crate::history::model::register::{ABSENT, Register};
use crate::history::model::text::Text;
use crate::history::model::{Model, Start};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

pub use crate::compat::history::engine_decide::*;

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
    let falls_apart =
        history.model == Model::Set && !history.entries.iter().any(|entry| entry.action == Action::Elements);
    let key_of = |entry: &Entry| (entry.key, falls_apart.then_some(entry.a));
    let mut parts: Vec<Part> = Vec::new();
    if !falls_apart {
        // Keys are dense: no need to sort.
        let mut places: Vec<u32> = vec![OPEN; history.keys.len()];
        for entry in &history.entries {
            let place = &mut places[entry.key as usize];
            if *place == OPEN {
                *place = parts.len() as u32;
                parts.push(Part { key: key_of(entry), entries: Vec::new() });
            }
            parts[*place as usize].entries.push(*entry);
        }
        return parts;
    }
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
    let entries = &part.entries[..];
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
                Decision::by(Engine::Sets, Refutation { conflict, blocked: None, prefix: Vec::new() })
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
                Decision::by(Engine::Locks, Refutation { conflict, blocked: Some(blocked), prefix })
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
        let shorter = part.until(end);
        if let Verdict::NotLinearizable(refutation) = decide(history, &shorter, budget).verdict {
            (first, (found, end)) = (other, up_to_first(history, &shorter, &refutation, budget));
        }
    }
    // The refutation must not depend on where the search began.
    match decide(history, &parts[first].until(end), budget).verdict {
        Verdict::NotLinearizable(refutation) => (first, refutation),
        Verdict::Linearizable | Verdict::Undecided(_) => (first, found),
    }
}

/// The first answer of a refuted part that cannot be explained, by the position of its return, and what refutes the part up to it.
fn up_to_first(history: &ObjectHistory, part: &Part, known: &Refutation, budget: &Budget<'_>) -> (Refutation, u32) {
    // A search has got past all that came before.
    if let Some(blocked) = known.blocked {
        return (known.clone(), blocked.ret);
    }
    let refutation_at = |end: u32| match decide(history, &part.until(end), budget).verdict {
        Verdict::NotLinearizable(refutation) => Some(refutation),
        Verdict::Linearizable | Verdict::Undecided(_) => None,
    };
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
    let start = Start::Holds(history.initial);
    let can_forget = !needs_text(history, &refutation.conflict) && !is_collection(history);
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
        monitored.or_else(|| match by_search(history, entries, start, budget).verdict {
            Verdict::Linearizable => Some(false),
            Verdict::NotLinearizable(_) => Some(true),
            Verdict::Undecided(_) => None,
        })
    };
    counted_conflict(history, &refutation.conflict, start)
        .filter(|core| is_impossible(&core.entries, core.start) != Some(false))
        .unwrap_or_else(|| conflict::shrink(refutation.conflict.clone(), start, can_forget, is_impossible))
}

/// The conflict of a lock or a set. A rule names the operations that conflict, so that no trials are needed.
fn counted_conflict(history: &ObjectHistory, conflict: &[Entry], start: Start) -> Option<Conflict> {
    match history.model {
        Model::Lock => locks::conflict(conflict, start),
        Model::Set if !is_element(conflict) => match sets::decide(conflict, &history.lists)? {
            Sets::Conflict(found) => {
                Some(Conflict { start, entries: conflict::beside(conflict, &found), is_minimal: true })
            }
            Sets::Legal => None,
        },
        _ => None,
    }
}

/// Decides by search alone.
pub fn by_search(history: &ObjectHistory, entries: &[Entry], start: Start, budget: &Budget<'_>) -> Decision {
    let (found, effort) = searched(history, entries, start, budget);
    let entry = |index: u32| entries[index as usize];
    let verdict = match found {
        Found::Order(_) => Verdict::Linearizable,
        Found::Undecided(exhausted) => Verdict::Undecided(exhausted),
        Found::Blocked { op, prefix } => Verdict::NotLinearizable(Refutation {
            conflict: conflict::until(entries, entry(op).ret),
            blocked: Some(entry(op)),
            prefix: prefix.into_iter().map(entry).collect(),
        }),
    };
    Decision { verdict, engine: Engine::Search, effort }
}

/// The result of the search, with the indexes of the entries.
pub(super) fn searched(
    history: &ObjectHistory,
    entries: &[Entry],
    start: Start,
    budget: &Budget<'_>,
) -> (Found, SearchCost) {
    let initial = match start {
        Start::Holds(name) => name,
        Start::Unknown => history.initial,
    };
    let is_element = history.model == Model::Set && is_element(entries);
    if is_collection(history) && !is_element {
        let kind = if history.model == Model::Queue { Kind::Queue } else { Kind::Set };
        let (object, ops, which) = Collection::new(kind, entries, &history.lists);
        return proven(object, &ops, &which, budget);
    }
    if needs_text(history, entries) {
        let (object, ops, which) = Text::new(entries, initial, &history.values);
        return proven(object, &ops, &which, budget);
    }
    let (object, ops, which) = Register::new(entries, if is_element { Start::Holds(ABSENT) } else { start });
    proven(object, &ops, &which, budget)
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

fn proven(mut object: impl Object, ops: &[Op], which: &[u32], budget: &Budget<'_>) -> (Found, SearchCost) {
    let (found, effort) = search(&mut object, ops, budget);
    let entries = |ops: Vec<u32>| ops.into_iter().map(|op| which[op as usize]).collect();
    let found = match found {
        Found::Order(order) => {
            assert!(proof::holds(&mut object, ops, &order), "invariant: an order that was found explains the history");
            Found::Order(entries(order))
        }
        Found::Blocked { op, prefix } => Found::Blocked { op: which[op as usize], prefix: entries(prefix) },
        undecided @ Found::Undecided(_) => undecided,
    };
    (found, effort)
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
    /// This part up to the return at `end`.
    fn until(&self, end: u32) -> Part {
        // Later answers are unknown here, such as the element that a dequeue returns.
        let known = conflict::until(&self.entries, end).into_iter();
        let entries = known.filter_map(|entry| if entry.ret == OPEN { entry.relaxed() } else { Some(entry) }).collect();
        Part { key: self.key, entries }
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
    fn of(entries: &[Entry], conflict: &[u32]) -> Refutation {
        let mut conflict: Vec<Entry> = conflict.iter().map(|&index| entries[index as usize]).collect();
        conflict.sort_by_key(|entry| entry.call);
        conflict.dedup();
        Refutation { conflict, blocked: None, prefix: Vec::new() }
    }
}

impl From<Refutation> for Verdict {
    fn from(refutation: Refutation) -> Verdict {
        Verdict::NotLinearizable(refutation)
    }
}

/// Operations that the search may try to make sure of what a monitor found, however small the budget.
const CONFLICT_STEPS_MAX: u64 = 1_000_000;
