//! The events that clients and nodes report about topics. `src/adapters/PROTOCOL.md` has their form in JSON.

/// One event. A `value` names one record of the whole history.
#[derive(Clone, Copy, Debug)]
pub enum TopicEvent<'a> {
    /// The partition has this policy from now on, in addition to earlier ones. Without any, it keeps all records.
    Partition {
        partition: &'a str,
        cleanup: Cleanup,
    },
    Sending(Sending<'a>),
    Sent {
        value: u64,
        outcome: Ending,
        offset: Option<u64>,
    },
    /// The record may be in the log once more than otherwise, and at any place.
    Resent {
        value: u64,
    },
    Ended {
        transaction: u64,
        outcome: Ending,
    },
    /// Each record is an offset and a value.
    Polled {
        consumer: u64,
        partition: &'a str,
        records: &'a [(u64, u64)],
        isolation: Isolation,
    },
    /// The consumer's next record is the first one at or after `offset`, or else any.
    Moved {
        consumer: u64,
        partition: &'a str,
        offset: Option<u64>,
    },
    /// Since its last move, the consumer has read all committed records, from the start of the log to its end.
    ReadAll {
        consumer: u64,
        partition: &'a str,
        start: u64,
        end: u64,
    },
    Committing {
        commit: u64,
        group: &'a str,
        partition: &'a str,
        offset: u64,
        transaction: Option<u64>,
    },
    /// With `may_repeat`, a copy of the request may take effect at any later time.
    Committed {
        commit: u64,
        outcome: Ending,
        may_repeat: bool,
    },
    Fetching {
        fetch: u64,
    },
    Fetched {
        fetch: u64,
        group: &'a str,
        partition: &'a str,
        offset: Option<u64>,
    },
    /// A condition of durability has ceased to hold for a partition from `offset` on, or else for all partitions and groups.
    Unprotected {
        partition: Option<&'a str>,
        offset: Option<u64>,
        condition: &'a str,
    },
    /// The partition keeps the records that are sent from now on.
    Protected {
        partition: &'a str,
    },
    /// A transaction begins, whose coordinator keeps its state in this partition.
    Began {
        transaction: u64,
        partition: &'a str,
    },
    /// The coordinator of a group keeps its offsets in this partition.
    Group {
        group: &'a str,
        partition: &'a str,
    },
}

/// A producer begins to send a record.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sending<'a> {
    pub producer: u64,
    pub partition: &'a str,
    pub value: u64,
    pub key: Option<u64>,
    pub transaction: Option<u64>,
    /// The value of the input record from which this one was made.
    pub source: Option<u64>,
    /// The producer is not idempotent, so the log may get any number of copies, in any order.
    pub may_repeat: bool,
    /// The record is a tombstone that compaction may remove.
    pub may_expire: bool,
    /// The record may end without an acknowledgement in a healthy cluster, so it shows nothing about the availability.
    pub may_fail: bool,
}

/// The outcome of a send, a transaction or a commit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Ending {
    Ok,
    /// It never takes effect.
    Failed,
    #[default]
    Unknown,
}

/// Kafka's `cleanup.policy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cleanup {
    Delete,
    Compact,
}

/// Kafka's `isolation.level`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Isolation {
    Committed,
    Uncommitted,
}
