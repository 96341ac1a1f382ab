//! The broken promises that the model of topics reports.

/// One broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Anomaly {
    pub kind: AnomalyKind,
    /// The number of the partition that shows it; `None` for the offsets of a group.
    pub partition: Option<usize>,
    /// One sentence that begins with the name of the kind.
    pub message: String,
    /// The operations that show it, ascending.
    pub operations: Vec<usize>,
    /// The condition of durability that did not hold, if a loss of data explains the anomaly.
    pub excuse: Option<String>,
}

/// Causes stand before their consequences.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum AnomalyKind {
    UnsentRecord,
    TwoRecordsAtOneOffset,
    DuplicatedRecord,
    FailedSendRead,
    AbortedRead,
    UncommittedRead,
    TornTransaction,
    LostRecord,
    ReorderedRecords,
    PollSkips,
    PollGoesBack,
    UncommittedOffset,
    LostCommit,
    ProcessedTwice,
}

impl AnomalyKind {
    /// The stable word of the kind, for programs.
    pub(crate) const fn word(self) -> &'static str {
        self.words().0
    }

    /// Its name at the start of a sentence.
    pub(crate) const fn name(self) -> &'static str {
        self.words().1
    }

    const fn words(self) -> (&'static str, &'static str) {
        match self {
            AnomalyKind::UnsentRecord => ("unsent_record", "record that was not sent"),
            AnomalyKind::TwoRecordsAtOneOffset => ("two_records_at_one_offset", "two records at one offset"),
            AnomalyKind::DuplicatedRecord => ("duplicated_record", "duplicated record"),
            AnomalyKind::FailedSendRead => ("failed_send_read", "read of a failed send"),
            AnomalyKind::AbortedRead => ("aborted_read", "read of an aborted record"),
            AnomalyKind::UncommittedRead => ("uncommitted_read", "read of an uncommitted record"),
            AnomalyKind::TornTransaction => ("torn_transaction", "torn transaction"),
            AnomalyKind::LostRecord => ("lost_record", "lost record"),
            AnomalyKind::ReorderedRecords => ("reordered_records", "reordered records"),
            AnomalyKind::PollSkips => ("poll_skips", "poll that skips a record"),
            AnomalyKind::PollGoesBack => ("poll_goes_back", "poll that goes back"),
            AnomalyKind::UncommittedOffset => ("uncommitted_offset", "offset that was never committed"),
            AnomalyKind::LostCommit => ("lost_commit", "lost commit"),
            AnomalyKind::ProcessedTwice => ("processed_twice", "record processed twice"),
        }
    }
}
