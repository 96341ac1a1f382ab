//! The moment at which a cluster or a node got stuck: its last progress, and the faults and the step of the scenario around it.
//!
//! A failure of progress is reported long after that moment, and the last events before it only repeat each other.

use crate::check::Details;
use crate::history::operation::Outcome;
use crate::raft::note::Note;
use crate::report::appearance::Subkind;
use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::event::{Act, Deed};
use crate::trace::{EventKind, Place, words};

/// The last progress; the last fault before it, the first one after it, and the last one of the run; and the last other step. Empty
/// for a kind of violation that is no lack of progress.
pub(super) fn of(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    if !KINDS.contains(&details.kind.as_str()) {
        return Vec::new();
    }
    let progress = last_progress(past, details);
    let acts = |is_wanted: fn(&Act) -> bool| {
        (0..past.last()).filter(move |&row| matches!(&past.trace[row].kind, EventKind::Fault(act) if is_wanted(act)))
    };
    // The faults of single messages and syncs count only in a run without others.
    let is_frequent = |row: &usize| matches!(Subkind::of(&past.trace[*row].kind), Subkind::FrequentFault);
    let (frequent, rare): (Vec<usize>, Vec<usize>) = acts(|act| act.kind.is_some()).partition(is_frequent);
    let faults = if rare.is_empty() { frequent } else { rare };
    let (before, after) =
        faults.split_at(faults.partition_point(|&row| progress.as_ref().is_some_and(|it| row < it.row)));
    let rows =
        [before.last(), after.first(), after.last()].into_iter().flatten().copied().chain(acts(is_step).next_back());
    rows.map(|row| Moment::essential(row, words::what(&past.trace[row]))).chain(progress).collect()
}

/// The last commit of the accused node, or of any node if none is accused. For an outage, and for a whole server, it is the last
/// success of a client.
fn last_progress(past: &Past<'_>, details: &Details) -> Option<Moment> {
    let violation = &past.trace[past.last()];
    let outage = details.facts.duration("began");
    let commit = past.notes().filter_map(|(row, node, note)| match (note, violation.place) {
        (Note::HighWatermark { to }, Place::World) => Some((row, to, "no node commits")),
        (Note::HighWatermark { to }, accused) if accused == Place::Node(node) => Some((row, to, "it commits no")),
        _ => None,
    });
    // Followers, and nodes that start again, repeat the commits of the leader.
    let highest = commit.reduce(|highest, next| if next.1 > highest.1 { next } else { highest });
    if let Some((row, to, none)) = highest.filter(|(_, to, _)| outage.is_none() && to.0 > 0) {
        return Some(Moment::essential(row, format!("commits up to offset {to}; {none} more after this")));
    }
    let until = outage.map_or(violation.at.0, |began| began.as_nanos() as u64);
    past.trace.iter().enumerate().rev().filter(|(_, event)| event.at.0 <= until).find_map(|(row, event)| {
        match &event.kind {
            EventKind::Operation { operation, .. } if matches!(operation.outcome, Outcome::Ok(_)) => {
                let when = if outage.is_some() { "before the outage" } else { "of a client" };
                Some(Moment::essential(row, format!("{}, the last success {when}", words::of_operation(operation))))
            }
            _ => None,
        }
    })
}

/// A step that is no fault, such as a heal, a start, or a request of the operator. A remark about no node only names a phase.
fn is_step(act: &Act) -> bool {
    act.kind.is_none() && (!matches!(act.deed, Deed::Remark(_)) || !act.places().is_empty())
}

const KINDS: &[&str] = &[
    "acknowledged_value_unread",
    "behind_in_outage",
    "follows_in_other_role",
    "goal_not_reached",
    "leader_late",
    "leader_not_followed",
    "no_leader",
    "no_leader_in_outage",
    "node_behind",
    "node_down",
    "not_served",
    "operations_unfinished",
    "outage_too_long",
    "replica_behind",
    "start_hangs",
    "step_stuck",
    "until_not_true",
    "vote_withheld",
    "watch_stalls",
];
