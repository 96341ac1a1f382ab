//! The moments of elections: candidates, votes, leaders, changes of roles.

use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::report::tracks::Field;
use crate::trace::{Event, EventKind, Place, words};

/// The candidates of an epoch, the votes of other nodes, and the leaders.
pub fn election(past: &Past<'_>, epoch: u64) -> Vec<Moment> {
    let told = past.notes().filter_map(|(row, node, note)| {
        let what = match note {
            Note::Became { role: RoleKind::Candidate, epoch: of, .. } if u64::from(of.0) == epoch => {
                let end = past.value(node, Field::End, row);
                let log = match end {
                    None => String::new(),
                    Some(0) => ", with an empty log".to_owned(),
                    Some(end) => format!(", with a log up to {end}"),
                };
                format!("asks for votes in epoch {epoch}{log}")
            }
            Note::Became { role: RoleKind::Leader, epoch: of, .. } if u64::from(of.0) == epoch => {
                format!("leads epoch {epoch}")
            }
            Note::Voted { epoch: of, candidate } if u64::from(of.0) == epoch && candidate.id.0 != node => {
                format!("votes for n{} in epoch {epoch}", candidate.id)
            }
            _ => return None,
        };
        Some(Moment::essential(row, what))
    });
    told.collect()
}

/// The node that won an epoch.
pub fn leader(past: &Past<'_>, epoch: u64) -> Vec<Moment> {
    let leader = past.leader(epoch);
    leader.into_iter().map(|(row, _)| Moment::essential(row, format!("leads epoch {epoch}"))).collect()
}

/// The nodes that became leader, each with its epoch.
pub fn leaders(past: &Past<'_>) -> Vec<Moment> {
    let told = past.notes().filter_map(|(row, _, note)| match note {
        Note::Became { role: RoleKind::Leader, epoch, .. } => {
            Some(Moment::essential(row, format!("leads epoch {epoch}")))
        }
        _ => None,
    });
    told.collect()
}

/// The votes of a node in an epoch, including a vote for itself.
pub fn votes(past: &Past<'_>, of: u64, epoch: u64) -> Vec<Moment> {
    let told = past.notes().filter(|(_, node, _)| u64::from(*node) == of).filter_map(|(row, node, note)| {
        let candidate = match note {
            Note::Became { role: RoleKind::Candidate, epoch: of, .. } if u64::from(of.0) == epoch => {
                "itself".to_owned()
            }
            Note::Voted { epoch: of, candidate } if u64::from(of.0) == epoch && candidate.id.0 != node => {
                format!("n{}", candidate.id)
            }
            _ => return None,
        };
        Some(Moment::essential(row, format!("votes for {candidate} in epoch {epoch}")))
    });
    told.collect()
}

/// The last drill, which is one request to a quiet cluster or one fault in it, and the changes of roles since.
pub fn drill(past: &Past<'_>) -> Vec<Moment> {
    let drilled = |event: &Event| match &event.kind {
        EventKind::Fault(fault) if fault.is_drill() => Some(fault.to_string()),
        _ => None,
    };
    let Some((begin, what)) = past.trace.iter().enumerate().rev().find_map(|(row, event)| Some((row, drilled(event)?)))
    else {
        return Vec::new();
    };
    // A node without a leader alternates between unattached and prospective. These changes explain nothing.
    let is_change = |note: &Note| matches!(note, Note::Became { role, .. } if !matches!(role, RoleKind::Unattached | RoleKind::Prospective));
    let changes = past.notes().filter(|(row, _, note)| *row > begin && is_change(note));
    let changes = changes.map(|(row, _, note)| Moment::new(Weight::Helpful, row, words::note(note)));
    std::iter::once(Moment::essential(begin, what)).chain(changes).collect()
}

/// The last change of each node's role, or the start or end of its process, if that is later.
pub fn roles(past: &Past<'_>) -> Vec<Moment> {
    let is_change = |node: u32| {
        move |event: &Event| {
            event.place == Place::Node(node)
                && matches!(
                    event.kind,
                    EventKind::Note(Note::Became { .. }) | EventKind::Started { .. } | EventKind::Down { .. }
                )
        }
    };
    let last = past.nodes().filter_map(|node| past.trace.iter().rposition(is_change(node)));
    last.map(|row| Moment::essential(row, words::what(&past.trace[row]))).collect()
}
