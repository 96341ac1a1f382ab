//! The correct behaviour instead of a violation, in one sentence.
//!
//! The rule of a property is general. The sentence applies it to the violation: it names the node and its correct action.

use crate::check::{Details, Fact};

/// The correct behaviour; `None` for kinds without a sentence, and if the details lack a fact that the sentence needs.
pub fn of(details: &Details) -> Option<String> {
    let (_, sentence) = SENTENCES.iter().find(|(kind, _)| *kind == details.kind)?;
    let mut told = String::new();
    // Every second part is the name of a fact.
    for (index, part) in sentence.split(['{', '}']).enumerate() {
        if index % 2 == 0 {
            told += part;
            continue;
        }
        match details.facts.get(part)? {
            Fact::Number(number) => told += &number.to_string(),
            Fact::Text(text) => told += text,
            Fact::List(_) => return None,
        }
    }
    Some(told)
}

/// Sentences by kind of violation; names of facts stand in braces.
const SENTENCES: &[(&str, &str)] = &[
    (
        "two_votes",
        "node {node} refuses the second candidate of epoch {epoch}; if it has lost its votes, it recovers before it votes again",
    ),
    ("candidate_epoch_ignored", "node {node} moves to epoch {epoch} before it answers"),
    ("vote_refused_without_reason", "node {node} grants its {what}"),
    ("pre_vote_for_shorter_log", "node {node} refuses the pre-vote, because the other log is behind its own"),
    ("votes_for_shorter_log", "node {node} refuses its vote, because the candidate's log is behind its own"),
    (
        "voted_after_losing_votes",
        "node {node} does not vote until a leader was elected without it in an epoch above {lost_epoch}",
    ),
    ("voted_after_losing_records", "node {node} copies the record at offset {offset} again, and only then votes"),
    ("votes_without_its_votes", "node {node} recovers first, and only then votes"),
    ("campaigns_without_its_votes", "node {node} recovers first, and only then asks for votes"),
    ("leads_again_after_restart", "node {node} resigns from epoch {epoch} when it starts again"),
    ("leads_without_majority", "node {node} leads only after {votes_needed} of {voters} voters have voted for it"),
    ("vote_changed", "node {node} keeps its vote until it enters a later epoch"),
    ("durable_vote_changed", "node {node} keeps its vote until it enters a later epoch"),
    ("epoch_fell", "node {node} stays in epoch {from_epoch}"),
    ("epoch_not_durable", "node {node} syncs its quorum-state of epoch {epoch}, and only then sends the message"),
    ("vote_not_durable", "node {node} syncs its vote for node {candidate_node}, and only then answers"),
    ("candidacy_not_durable", "node {node} syncs its vote for itself, and only then asks others"),
    (
        "leader_not_durable",
        "node {node} syncs its quorum-state with the leader, and only then names that leader to others",
    ),
    (
        "fetch_not_durable",
        "node {node} syncs its log, and only then fetches from {offset}, because a Fetch says that all earlier records are synced",
    ),
    ("candidate_log_not_durable", "node {node} syncs its log, and only then tells voters where it ends"),
    (
        "request_forgotten",
        "node {node} answers every request, at the latest at its deadline or when the leadership ends",
    ),
    (
        "recovery_point_lags",
        "node {node} writes its recovery point each time that it has flushed {allowed_bytes} bytes",
    ),
    ("too_many_bytes_unflushed", "node {node} makes producers wait until its disk has caught up"),
    ("flushed_not_durable", "node {node} counts records as flushed only after a sync that began after their write"),
    ("committed_on_minority", "node {node} waits until a majority of the voters has the record on disk"),
    (
        "commits_older_epoch",
        "node {node} waits until a majority has a record of its own epoch {epoch}, which commits all earlier records as well",
    ),
    ("leader_lacks_committed", "the voters that have the record refuse their vote to node {leader_node}"),
    ("committed_removed", "node {node} keeps the record at offset {offset}, because committed records stay"),
    ("answer_late", "node {asked_node} answers within {owed}"),
    (
        "acknowledged_values_uncommitted",
        "the leader answers when its high watermark has reached {end_offset}, and not before",
    ),
    ("cut_off_leader_stays", "node {leader_node} steps down after {owed} without fetches of a majority"),
    (
        "cut_off_disturbs",
        "node {cut_off_node} gets no pre-vote, because the others hear the leader, and stays in its epoch",
    ),
    ("successor_behind", "the leader names node {ahead_node} as its first successor"),
    (
        "stale_tail_read",
        "the node that answers late asks a majority whether it still leads, and learns that it does not",
    ),
    (
        "duplicate",
        "a leader refuses a batch only if it has not appended it, and answers the retry of an idempotent producer with the first offset",
    ),
    ("refused_unfairly", "the node accepts the request, or tells the client to try again"),
    ("two_leaders", "each voter votes once in epoch {epoch}, so only one candidate gets a majority"),
    ("durable_epoch_fell", "the quorum-state of node {node} stays at epoch {from_epoch}, until it gets a later one"),
    ("leader_changed", "node {node} keeps its leader until it enters a later epoch"),
    ("durable_leader_changed", "node {node} keeps its leader until it enters a later epoch"),
    ("starts_below_durable_epoch", "node {node} starts in epoch {disk_epoch}, which is on its disk"),
    ("campaigns_without_being_voter", "node {node} is an observer, and looks for the leader instead"),
    ("offset_gap", "node {node} refuses a batch that does not begin at {end_offset}"),
    ("epochs_fall_in_log", "node {node} refuses a batch of an earlier epoch than its last record"),
    (
        "content_differs",
        "only the leader of epoch {epoch} writes the record at offset {offset}, and the other nodes copy its bytes",
    ),
    ("past_differs", "a follower removes the records that its leader does not have, and only then copies further ones"),
    (
        "committed_without_records",
        "node {node} raises its high watermark only over records that a majority of the voters has on disk",
    ),
    ("high_watermark_fell", "the high watermark of node {node} stays at {from_offset}, until it rises"),
    ("high_watermark_past_log", "node {node} raises its high watermark to {end_offset} at most, where its log ends"),
    (
        "high_watermark_past_leaders",
        "node {node} takes over the high watermark that its leader reports, and no higher one",
    ),
    (
        "file_name_not_durable",
        "node {node} syncs the directory after the change, and only then completes the operation",
    ),
    ("file_bytes_not_durable", "node {node} syncs {file} after the change, and only then completes the operation"),
    ("durable_records_cut", "node {node} keeps all records up to {durable_offset} when it starts"),
    ("recovered_not_durable", "node {node} syncs its log when it starts, and only then counts its records as flushed"),
    ("loss_invented", "node {node} starts as an ordinary voter, because no synced data is missing"),
    (
        "loss_unnoticed",
        "node {node} notices the missing data when it starts, and does not vote before it has recovered",
    ),
    ("accepted_leader_unknown", "node {node} follows the leader whose message it accepts"),
    ("machine_out_of_order", "node {node} applies the record at offset {next_offset} first"),
    ("machine_given_uncommitted", "node {node} applies only records below its high watermark"),
    ("machine_behind", "node {node} applies every record below its high watermark"),
    ("consumer_told_uncommitted", "the node reports a high watermark of {committed_offset} at most"),
    ("consumer_given_uncommitted", "the node gives consumers only records below its high watermark"),
    ("consumer_skips_records", "the answer begins with the record at offset {next_offset}"),
    (
        "acknowledged_value_lost",
        "a majority of the voters has the record on disk before the leader answers, so every later leader has it, too",
    ),
    ("acknowledged_value_moved", "the answer names offset {found_offset}"),
    ("refused_value_found", "the leader refuses a value only if it will never be committed"),
    (
        "acknowledged_command_uncommitted",
        "the leader answers when offset {offset} is below its high watermark, and not before",
    ),
    ("stale_tail", "the node asks a majority whether it still leads, and only then answers where the log ends"),
    ("uncommitted_tail", "the leader answers with its high watermark, {committed_offset} at most"),
    ("node_behind", "node {node} finds the leader, and fetches until it has the whole log"),
    ("changed_in_calm", "node {node} keeps its role and its epoch, because its leader answers in time"),
    ("campaigns_before_successor", "node {candidate_node} waits, so that node {successor_node} can campaign first"),
    ("campaigns_beside_successor", "node {node} waits, so that node {candidate_node} can win"),
    (
        "successors_not_told",
        "the leader sends EndQuorumEpoch to every successor, and connects to those that it has no connection to",
    ),
    ("successor_late", "the successor that the leader names first campaigns at once, and wins the next epoch"),
    ("stop_late", "node {node} stops as soon as another node leads"),
    ("connections_kept", "node {node} closes a connection before it opens another one in its place"),
    ("request_behind_another", "node {node} closes the connection, and sends the request on a new one"),
    ("request_incomplete", "node {node} fills in {field}"),
    ("requests_without_pause", "node {node} pauses before it asks node {asked_node} again"),
    (
        "request_late",
        "node {node} sends its {request} at once, and repeats it after the retry backoff until it is answered",
    ),
    ("role_ends_early", "node {node} stays {role} until its timer fires"),
    ("role_ends_late", "node {node} keeps its timer running, and leaves the role when it fires"),
    ("shutdown_overdue", "node {node} closes its log and stops"),
    ("commit_missed", "node {node} raises its high watermark in the step in which it learns of the majority"),
    ("progress_wrong", "node {node} reports {owed}"),
    (
        "response_late",
        "node {node} answers as soon as the records are committed, the wait is over, or it does not lead",
    ),
    ("connection_not_read", "node {node} reads from the connection again when it can answer"),
    ("too_many_requests_read", "node {node} stops reading from a connection with {allowed} unanswered requests"),
    ("clients_wait_needlessly", "node {node} frees the slot of every connection that ends"),
    ("answered_epoch_ignored", "node {node} recovers under a leader of an epoch above {answered_epoch}"),
    ("marker_too_low", "node {node} writes the highest epoch that it may have taken part in into its marker"),
    ("too_many_connections", "node {node} pauses before it connects again"),
    ("cut_off_unnoticed", "node {cut_off_node} asks for pre-votes when its fetch timeout is over"),
    ("cut_off_leader_not_replaced", "another voter campaigns when its fetch timeout is over, and wins"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Facts;

    #[test]
    fn a_kind_has_one_sentence() {
        let kinds: std::collections::BTreeSet<&str> = SENTENCES.iter().map(|(kind, _)| *kind).collect();
        assert_eq!(kinds.len(), SENTENCES.len());
    }

    #[test]
    fn facts_are_filled_in() {
        let number = |number| Some(Fact::Number(number));
        let facts = Facts::default().with("node", number(3)).with("epoch", number(7));
        let details = Details { kind: "two_votes".into(), facts };
        let remedy = of(&details).expect("a sentence");
        assert!(remedy.starts_with("node 3 refuses the second candidate of epoch 7;"), "{remedy}");
        assert_eq!(of(&Details { facts: Facts::default(), ..details }), None, "a result may lack a fact");
    }
}
