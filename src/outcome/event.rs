//! The last event of a failed run: its violation, with the background that its story needs.

use crate::check::Violation;
use crate::trace::{EventKind, event};

/// The names of the property and of the kind decide about the background, because they never change.
pub(crate) fn of_violation(violation: &Violation) -> EventKind {
    let (property, kind) = (violation.property, violation.details.as_ref().map_or("", |details| details.kind.as_str()));
    let is_named = |part: &str| property.contains(part) || kind.contains(part);
    EventKind::Violated(event::Violation {
        is_about_snapshots: is_named("snapshot") || ABOUT_SNAPSHOTS.contains(&kind),
        is_about_voters: ["voter", "key", "electable"].into_iter().any(is_named) || ABOUT_VOTERS.contains(&kind),
        ..event::Violation::new(property, violation.message.clone())
    })
}

/// The kinds that are about snapshots, although their names do not say so.
const ABOUT_SNAPSHOTS: [&str; 7] = [
    "campaigns_during_install",
    "chunk_requested_early",
    "damage_without_fault",
    "fetch_during_install",
    "removed_within_retention",
    "restored_state_differs",
    "start_not_covered",
];

/// The same for voters.
const ABOUT_VOTERS: [&str; 18] = [
    "answered_epoch_ignored",
    "change_before_own_commit",
    "change_not_committed",
    "change_refused_wrongly",
    "changes_overlap",
    "commit_missed",
    "commit_not_acknowledged",
    "committed_on_minority",
    "committed_on_minority_in_the_end",
    "joint_change_stays",
    "member_change_not_requested",
    "old_address_stays",
    "quorum_state_not_static",
    "read_not_confirmed",
    "removed_leader_leads_on",
    "removed_leader_stays",
    "removed_node_rejoins",
    "resigns_without_reason",
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::kinds;

    #[test]
    fn each_listed_kind_exists() {
        for kind in ABOUT_SNAPSHOTS.into_iter().chain(ABOUT_VOTERS) {
            assert!(kinds::explanation(kind).is_some(), "{kind}");
        }
    }
}
