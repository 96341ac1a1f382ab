//! The subjects of a violation, from its kind and its facts.

use crate::check::{Details, Fact, Facts};

/// A thing whose life in the trace explains a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The record at an offset: appended, copied, committed, lost. Without an epoch, it is the last one written there.
    Record { offset: u64, epoch: Option<u64> },
    /// The candidates, votes and leaders of an epoch.
    Election { epoch: u64 },
    /// The leader of an epoch.
    Leader { epoch: u64 },
    /// The leaders of all epochs.
    Leaders,
    /// The votes of one node in an epoch.
    Votes { node: u64, epoch: u64 },
    /// The last time that a node lost data, and its recovery.
    Loss { node: u64 },
    /// The log of a node since its last sync.
    Unsynced { node: u64 },
    /// The last time that a node shortened its log.
    Cut { node: u64 },
    /// The last Fetch of a node; if the offset is known, the last one from there.
    Fetch { node: u64, offset: Option<u64> },
    /// The last answer of a leader to a Fetch of a node.
    Fetched { node: u64 },
    /// The last message of each kind that a node has got from a peer, and sent to it. Without a peer, those of all its peers.
    Exchange { node: u64, peer: Option<u64> },
    /// The last drill, which is one request to a quiet cluster or one fault in it, and the changes of roles since.
    Drill,
    /// The last event of a node that ticks without end.
    Idle { node: u64 },
    /// The last change of each node's role.
    Roles,
    /// The node that refused a client.
    Refusal,
    /// An operation of a client, by its index in the history.
    Answer { operation: u64 },
}

/// The subjects of a violation.
pub fn of(details: &Details) -> Vec<Subject> {
    let special: Vec<Subject> = special(&details.kind, &details.facts).into_iter().flatten().collect();
    if special.is_empty() { usual(&details.facts) } else { special }
}

/// The subjects of the kinds that have their own; `None` for a subject whose facts are missing.
fn special(kind: &str, facts: &Facts) -> Vec<Option<Subject>> {
    let number = |name: &str| numbers(facts, name).first().copied();
    let on_node = |subject: fn(u64) -> Subject| number("node").map(subject);
    let (loss, unsynced) = (|node| Subject::Loss { node }, |node| Subject::Unsynced { node });
    let (fetch, cut) = (|node| Subject::Fetch { node, offset: None }, |node| Subject::Cut { node });
    match kind {
        // The candidate lacks the voter's last record.
        "votes_for_shorter_log" | "pre_vote_for_shorter_log" => {
            let (ends, epochs) = (numbers(facts, "end_offsets"), numbers(facts, "last_epochs"));
            let last = ends.get(1).and_then(|end| end.checked_sub(1));
            vec![record(last, epochs.get(1).copied()), election(number("epoch"))]
        }
        "wrong_leader_named" => vec![leader(number("led_epoch")), election(number("epoch"))],
        "voted_after_losing_votes" => {
            let votes = number("node").zip(number("lost_epoch")).map(|(node, epoch)| Subject::Votes { node, epoch });
            vec![votes, on_node(loss)]
        }
        "voted_after_losing_records" => vec![record(number("offset"), number("record_epoch")), on_node(loss)],
        "votes_without_its_votes" | "campaigns_without_its_votes" | "answered_epoch_ignored" => vec![on_node(loss)],
        "flushed_not_durable" | "fetch_not_durable" | "candidate_log_not_durable" | "acknowledgement_not_durable" => {
            vec![on_node(unsynced)]
        }
        "committed_on_minority" => vec![record(number("offset"), number("epoch")), on_node(unsynced)],
        "acknowledged_values_uncommitted" | "uncommitted_tail" | "consumer_told_uncommitted" => {
            vec![record(number("committed_offset"), None)]
        }
        "start_not_covered" => vec![record(number("covered_offset"), None)],
        "acknowledged_beyond_log" | "fetch_beyond_log" | "voters_differ_from_log" => vec![on_node(cut)],
        "node_behind" => {
            vec![on_node(fetch), on_node(|node| Subject::Fetched { node }), Some(Subject::Roles)]
        }
        kind if OF_EXCHANGES.contains(&kind) => {
            let peer = ["candidate_node", "leader_node", "voter_node", "follower_node", "asked_node"]
                .into_iter()
                .find_map(number);
            vec![number("node").map(|node| Subject::Exchange { node, peer }), leader(number("epoch"))]
        }
        kind if OF_DRILLS.contains(&kind) => vec![Some(Subject::Drill)],
        "idle_ticks" => vec![on_node(|node| Subject::Idle { node })],
        "successor_behind" => {
            // The last Fetch of a node may not have reached the leader.
            let told = |node, offset| number(node).map(|node| Subject::Fetch { node, offset: number(offset) });
            let (successor, ahead) = (told("successor_node", "successor_offset"), told("ahead_node", "ahead_offset"));
            vec![leader(number("epoch")), successor, ahead]
        }
        kind if OF_ROLES.contains(&kind) || OF_TIGHT_BOUNDS.contains(&kind) => vec![Some(Subject::Roles)],
        // A vote restarts the election timer.
        "role_ends_early" | "role_ends_late" | "removed_leader_leads_on" => {
            vec![election(number("epoch")), Some(Subject::Roles)]
        }
        "marker_too_low" => vec![election(number("lost_epoch")), on_node(loss)],
        "progress_wrong" => vec![number("voter_node").map(fetch)],
        "requests_without_pause" => vec![on_node(fetch), Some(Subject::Roles)],
        "leader_changes_unexpected" | "outage_too_long" | "request_forgotten" => vec![Some(Subject::Leaders)],
        "refused_unfairly" => vec![Some(Subject::Refusal)],
        _ => of_commits(kind, facts),
    }
}

/// The same for the kinds about committed records.
fn of_commits(kind: &str, facts: &Facts) -> Vec<Option<Subject>> {
    let number = |name: &str| numbers(facts, name).first().copied();
    match kind {
        "commits_older_epoch" => {
            let last = number("offset").and_then(|end| end.checked_sub(1));
            vec![record(last, number("record_epoch")), leader(number("epoch"))]
        }
        // The first wrong entry is at this offset, or behind it.
        "machine_differs_from_log" | "machines_differ" => vec![record(number("agreed_offset"), None)],
        "committed_differs" | "tail_kept_behind_snapshot" => {
            let of = |epoch: &u64| record(number("offset"), Some(*epoch));
            numbers(facts, "epochs").iter().map(of).collect()
        }
        // The log has the value at both offsets.
        "value_twice" => numbers(facts, "offsets").into_iter().map(|offset| record(Some(offset), None)).collect(),
        "committed_removed" => {
            vec![record(number("offset"), number("epoch")), number("node").map(|node| Subject::Cut { node })]
        }
        "leader_lacks_committed" => {
            vec![record(number("offset"), number("record_epoch")), election(number("epoch"))]
        }
        _ => Vec::new(),
    }
}

/// The subjects of all other kinds, by the names of their facts.
fn usual(facts: &Facts) -> Vec<Subject> {
    let first = |name: &str| numbers(facts, name).first().copied();
    let epoch = first("record_epoch").or(first("epoch"));
    let record = first("offset").map(|offset| Subject::Record { offset, epoch });
    // Beside an offset, the epoch is that of the record, and its election does not matter.
    let election = if record.is_none() { election(first("epoch")) } else { None };
    let answer = |operation| Subject::Answer { operation };
    record.into_iter().chain(election).chain(facts.numbers("operation").into_iter().map(answer)).collect()
}

fn record(offset: Option<u64>, epoch: Option<u64>) -> Option<Subject> {
    offset.map(|offset| Subject::Record { offset, epoch })
}

fn election(epoch: Option<u64>) -> Option<Subject> {
    epoch.map(|epoch| Subject::Election { epoch })
}

fn leader(epoch: Option<u64>) -> Option<Subject> {
    epoch.map(|epoch| Subject::Leader { epoch })
}

/// The number or the numbers of one fact.
fn numbers(facts: &Facts, name: &str) -> Vec<u64> {
    let number = |fact: &Fact| if let Fact::Number(number) = fact { Some(*number) } else { None };
    match facts.get(name) {
        Some(Fact::List(items)) => items.iter().filter_map(number).collect(),
        fact => fact.and_then(number).into_iter().collect(),
    }
}

/// The kinds that the last changes of roles explain.
const OF_ROLES: &[&str] = &[
    "no_leader",
    "no_leader_in_outage",
    "behind_in_outage",
    "leader_not_followed",
    "operations_unfinished",
    "until_not_true",
    "step_stuck",
    "request_late",
    "shutdown_overdue",
    "response_late",
    "response_wrong",
    "spot_check_failed",
    "read_not_confirmed",
    "calm_request_unanswered",
    "calm_request_refused",
];

/// The kinds in which a node omits a step, or takes one, against the messages that it has got.
const OF_EXCHANGES: &[&str] = &[
    "append_ignored",
    "append_misnames_entry",
    "append_refused_without_reason",
    "campaigns_without_reason",
    "commit_missed",
    "follower_gets_no_entries",
    "needless_snapshot",
    "never_campaigns",
    "nonvoter_asked",
    "order_to_campaign_ignored",
    "resigns_without_reason",
    "vote_ignored",
    "voter_left_out",
    "winner_does_not_lead",
];

/// The kinds that the last faults explain, together with those changes.
pub(super) const OF_TIGHT_BOUNDS: [&str; 3] = ["service_late", "needless_election", "leader_unheard"];

/// The kinds of violation that the last drill explains.
const OF_DRILLS: [&str; 13] = [
    "cut_off_unnoticed",
    "cut_off_disturbs",
    "cut_off_leader_stays",
    "cut_off_leader_not_replaced",
    "changed_in_calm",
    "no_leader_after_handover",
    "leader_does_not_stop",
    "campaigns_before_successor",
    "campaigns_beside_successor",
    "successors_not_told",
    "successor_late",
    "stop_late",
    "answer_missing",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_copies_of_a_value_are_subjects() {
        let offsets = Fact::List(vec![Fact::Number(545), Fact::Number(555)]);
        let details = Details { kind: "value_twice".into(), facts: Facts::default().with("offsets", Some(offsets)) };
        let copy = |offset| Subject::Record { offset, epoch: None };
        assert_eq!(of(&details), [copy(545), copy(555)]);
    }

    #[test]
    fn successors_are_compared_by_the_fetches_that_the_violation_names() {
        let names = ["epoch", "successor_node", "successor_offset", "ahead_node", "ahead_offset"];
        let facts = names.into_iter().zip([1, 3, 30, 0, 37]);
        let facts = facts.fold(Facts::default(), |facts, (name, number)| facts.with(name, Some(Fact::Number(number))));
        let fetch = |node, offset| Subject::Fetch { node, offset: Some(offset) };
        let details = Details { kind: "successor_behind".into(), facts };
        assert_eq!(of(&details), [Subject::Leader { epoch: 1 }, fetch(3, 30), fetch(0, 37)]);
    }
}
