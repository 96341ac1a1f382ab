//! The rules for the anomalies of topics. [`crate::history::topics`] has their words and messages.

use crate::check::kinds::Explanation;
use crate::history::topics::AnomalyKind;

/// The kind of an anomaly that a loss of data explains, while a condition of durability does not hold.
pub(crate) const UNPROTECTED_LOSS: &str = "unprotected_loss";

pub(super) const EXPLANATIONS: &[Explanation] = &[
    row(AnomalyKind::UnsentRecord, "A partition holds only records that a producer has sent to it."),
    row(AnomalyKind::TwoRecordsAtOneOffset, "All acknowledgements and polls agree on the record at an offset."),
    row(AnomalyKind::DuplicatedRecord, "A record that is sent once is at one offset at most, despite retries."),
    row(AnomalyKind::FailedSendRead, "No consumer gets a record whose send has failed for certain."),
    row(AnomalyKind::AbortedRead, "A read_committed consumer gets no record of an aborted transaction."),
    row(AnomalyKind::UncommittedRead, "A read_committed consumer gets no record of a transaction that is still open."),
    row(AnomalyKind::TornTransaction, "The records and offsets of a transaction are all committed, or none of them."),
    row(AnomalyKind::LostRecord, "An acknowledged or read record stays until retention or compaction removes it."),
    row(AnomalyKind::ReorderedRecords, "A partition has a producer's acknowledged records in the order of sending."),
    row(AnomalyKind::PollSkips, "Between seeks and rebalances, a consumer gets every record that is visible to it."),
    row(AnomalyKind::PollGoesBack, "Between seeks and rebalances, a consumer gets ascending offsets."),
    row(AnomalyKind::UncommittedOffset, "A group's offset comes from a commit that has not failed or been aborted."),
    row(AnomalyKind::LostCommit, "A group's committed offset stays until another commit replaces it."),
    row(AnomalyKind::ProcessedTwice, "Transactions that commit their input offsets process each record once."),
    Explanation::of(UNPROTECTED_LOSS, "A strict run loses no data, even where Kafka does not promise to keep it.")
        .facts(&["anomaly", "condition", "topic_events"]),
];

const fn row(kind: AnomalyKind, rule: &'static str) -> Explanation {
    Explanation::of(kind.word(), rule).facts(&["topic_events"])
}
