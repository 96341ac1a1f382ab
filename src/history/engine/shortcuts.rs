//! Decides registers and texts that are too long or too concurrent for the general search.
//!
//! A register first gets the short proofs of `shortage`, and then the search of `segments`. To refute a history, that
//! search would have to go back through all of it. So whenever it stalls, it is also given `windows` of the operations
//! just before the stall, which are refuted quickly if the violation lies there. Each window is first reduced to the
//! value at which the search is stuck, because a register of two values has few states. A text is translated into a
//! register by `pieces`.
//!
//! Each order is replayed. Each refutation is an excerpt, from which the search for a conflict starts.

use crate::history::engine::pieces::{self, Pieces, Translation};
use crate::history::engine::search::{Found, SearchCost};
use crate::history::engine::segment_moves::Mode;
use crate::history::engine::windows::Excerpt;
use crate::history::engine::zones::{self, Zones};
use crate::history::engine::{Budget, Exhausted, conflict, proof, segments, shortage};
use crate::history::model::Start;
use crate::history::model::register::{ABSENT, PRESENT, Register};
use crate::history::model::text::Text;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// The result of a search or a shortcut.
pub(super) enum Outcome {
    /// With the indexes of the entries.
    Searched(Found),
    /// The excerpt has no order.
    Refuted(Excerpt),
}

/// `None` if too many operations are under way at once.
pub(super) fn of_register(entries: &[Entry], start: Start, budget: &Budget<'_>) -> Option<(Outcome, SearchCost)> {
    if let Some(excerpt) = shortage::conflict(entries, start) {
        return Some((Outcome::Refuted(excerpt), SearchCost::default()));
    }
    let (register, ops, which) = Register::new(entries, start);
    let has_optional_changes = ops.iter().any(|op| op.ret == OPEN);
    let mut mode = if has_optional_changes { Mode::Thrifty } else { Mode::Exact };
    let mut search = segments::begin(&register, &ops, mode)?;
    let (mut patience, mut spent) = (PATIENCE_FIRST, SearchCost::default());
    let outcome = loop {
        let found =
            search.resume(patience, &Budget { steps_max: budget.steps_max.saturating_sub(spent.steps), ..*budget });
        if let Some(Found::Order(order)) = found {
            assert!(proof::holds(&mut register.clone(), &ops, &order), "invariant: segments explain the history");
            break Outcome::Searched(Found::Order(order.into_iter().map(|op| which[op as usize]).collect()));
        }
        let Some(stuck) = search.stuck().filter(|_| found != Some(Found::Undecided(Exhausted::Time))) else {
            break Outcome::Searched(found.expect("invariant: a search that stalls is stuck"));
        };
        let stuck = entries[which[stuck as usize] as usize];
        let known = conflict::until(entries, stuck.ret);
        let bytes_max = budget.bytes_max.saturating_sub(search.effort().bytes);
        let window_budget = Budget { steps_max: patience.min(budget.steps_max), bytes_max, ..*budget };
        let refuted = |focus| refuted_window(&known, focus, &window_budget);
        match (refuted(Some(stuck.a)).or_else(|| refuted(None)), found) {
            (Some(excerpt), _) => break Outcome::Refuted(excerpt),
            (None, Some(undecided @ Found::Undecided(_))) => break Outcome::Searched(undecided),
            (None, None) if mode == Mode::Exact || patience < THRIFTY_PATIENCE_MAX => patience *= GROWTH as u64,
            (None, _) if mode == Mode::Exact => break Outcome::Refuted(Excerpt::new(known, start)),
            (None, _) => {
                (mode, spent) = (Mode::Exact, search.effort());
                search = segments::begin(&register, &ops, mode)?;
            }
        }
    };
    let SearchCost { steps, bytes } = search.effort();
    Some((outcome, SearchCost { steps: steps + spent.steps, bytes: bytes.max(spent.bytes) }))
}

/// The same for one element of a set. A conflict keeps the past, because a set has no unknown start.
pub(super) fn of_element(entries: &[Entry], budget: &Budget<'_>) -> Option<(Outcome, SearchCost)> {
    let as_register = |entry: &Entry| {
        let action = if entry.action.is_observation() { Action::Read } else { Action::Write };
        let a = if matches!(entry.action, Action::Insert | Action::Contains) { PRESENT } else { ABSENT };
        Entry { action, a, ..*entry }
    };
    let start = Start::Holds(ABSENT);
    match of_register(&Vec::from_iter(entries.iter().map(as_register)), start, budget)? {
        (Outcome::Refuted(excerpt), effort) => {
            let end = excerpt.entries.iter().map(|entry| entry.ret).filter(|&ret| ret != OPEN).max()?;
            Some((Outcome::Refuted(Excerpt { start, entries: conflict::until(entries, end) }), effort))
        }
        searched => Some(searched),
    }
}

/// `None` if the reads do not tell the order of the appends.
pub(super) fn of_text(
    history: &ObjectHistory,
    entries: &[Entry],
    budget: &Budget<'_>,
) -> Option<(Outcome, SearchCost)> {
    let (order, effort) = match text_order(history, entries, budget)? {
        (Ok(Found::Order(order)), effort) => (order, effort),
        (Ok(undecided), effort) => return Some((Outcome::Searched(undecided), effort)),
        (Err(suspects), effort) => {
            let few = pieces::without_unread(history, conflict::beside(entries, &suspects));
            // The suspects may lack an operation that the contradiction needs.
            let is_enough = matches!(text_order(history, &few, budget), Some((Err(_), _)));
            let entries = if is_enough { few } else { pieces::without_unread(history, entries.to_vec()) };
            return Some((Outcome::Refuted(Excerpt { start: Start::Holds(history.initial), entries }), effort));
        }
    };
    let (mut text, ops, which) = Text::new(entries, history.initial, &history.values);
    let replayed = Vec::from_iter(order.iter().filter_map(|index| Some(which.binary_search(index).ok()? as u32)));
    assert!(proof::holds(&mut text, &ops, &replayed), "invariant: an order of the pieces explains the text");
    Some((Outcome::Searched(Found::Order(order)), effort))
}

/// The error has the indexes of the entries that contradict each other.
fn text_order(
    history: &ObjectHistory,
    entries: &[Entry],
    budget: &Budget<'_>,
) -> Option<(Result<Found, Vec<u32>>, SearchCost)> {
    let Translation { entries: translated, initial, readers } = match pieces::translate(history, entries)? {
        Pieces::Register(translation) => translation,
        Pieces::Conflict(reads) => return Some((Err(reads), SearchCost::default())),
    };
    let with_readers = |mut suspects: Vec<u32>| {
        suspects.extend(Vec::from_iter(suspects.iter().filter_map(|&index| readers[index as usize])));
        suspects.retain(|&index| entries[index as usize].ret != OPEN);
        suspects
    };
    let index_of = |entry: &Entry| entries.partition_point(|other| other.call < entry.call) as u32;
    Some(match zones::decide(&translated, initial) {
        Some(Zones::Order(mut order)) => {
            // An optional change that leads to no read need not have happened.
            let (_, _, needed) = Register::new(&translated, Start::Holds(initial));
            order.retain(|index| needed.binary_search(index).is_ok());
            (Ok(Found::Order(order)), SearchCost::default())
        }
        Some(Zones::Conflict(suspects)) => (Err(with_readers(suspects)), SearchCost::default()),
        None => match of_register(&translated, Start::Holds(initial), budget)? {
            (Outcome::Searched(found), effort) => (Ok(found), effort),
            (Outcome::Refuted(excerpt), effort) => {
                (Err(with_readers(excerpt.entries.iter().map(index_of).collect())), effort)
            }
        },
    })
}

/// The shortest of some ever longer ends of the history that has no order. The budget is that of each search.
fn refuted_window(entries: &[Entry], focus: Option<Name>, budget: &Budget<'_>) -> Option<Excerpt> {
    let calls = Vec::from_iter(entries.iter().filter(|entry| entry.ret != OPEN).map(|entry| entry.call));
    let mut answers = WINDOW_FIRST;
    while answers < calls.len() * GROWTH {
        let window = Excerpt::since(entries, calls[calls.len().saturating_sub(answers)]);
        let focused = focus.map(|value| window.focused_on(value));
        let (register, ops, _) = Register::new(focused.as_ref().unwrap_or(&window.entries), window.start);
        let searched = |mode| segments::begin(&register, &ops, mode)?.resume(u64::MAX, budget);
        match searched(Mode::Generous)? {
            Found::Blocked { .. } => return Some(window),
            Found::Order(_) if matches!(searched(Mode::Exact)?, Found::Blocked { .. }) => return Some(window),
            Found::Order(_) => answers *= GROWTH,
            Found::Undecided(_) => return None,
        }
    }
    None
}

/// The patience at which the thrifty search gives way to the exact one.
const THRIFTY_PATIENCE_MAX: u64 = 4_000_000;

/// The steps without progress after which the search first tries windows.
const PATIENCE_FIRST: u64 = 50_000;

/// The answers in the shortest window.
const WINDOW_FIRST: usize = 4;

/// The factor by which the patience and the windows grow.
const GROWTH: usize = 3;
