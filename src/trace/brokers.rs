//! The events of Kafka's brokers as data: the content of messages, the logs of replicas, and the metadata of partitions.
//!
//! They stand beside the events of a trace. The protocol's output `broker_event`, a trace and the page of a run all
//! have them in the same JSON. No property reads them, and a run is the same with and without them.

use serde::{Deserialize, Serialize};

use crate::history::topics::{Sending, TopicEvent};
use crate::trace::{EventId, Place};

/// A broker event at its place in a trace.
#[derive(Debug, PartialEq, Eq)]
pub struct PlacedBrokerEvent {
    /// The event with its sentence, or the sending of its message, or else the last event before it.
    pub event: EventId,
    pub place: Place,
    pub what: BrokerEvent,
}

/// An event that a whole broker reports.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrokerEvent {
    #[serde(flatten)]
    pub kind: BrokerEventKind,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub about: Vec<About>,
}

/// The kinds of such events, with their data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub enum BrokerEventKind {
    /// The `process.roles` of a server that starts.
    Roles {
        roles: Vec<String>,
    },
    /// A request or a response in the next frame. A retry has the same words.
    Message {
        kind: MessageKind,
        words: String,
    },
    /// A replica has appended a batch. Each record is an offset and a short label.
    Appended {
        partition: String,
        offset: u64,
        epoch: i32,
        records: Vec<(u64, String)>,
    },
    /// A replica has opened or truncated its log.
    LogEnds {
        partition: String,
        offset: u64,
    },
    LogStarts {
        partition: String,
        offset: u64,
    },
    HighWatermark {
        partition: String,
        offset: u64,
    },
    /// The controller has committed this state of a partition.
    Metadata {
        partition: String,
        leader: Option<u32>,
        epoch: i32,
        replicas: Vec<u32>,
        in_sync: Vec<u32>,
    },
    /// A sentence about some subjects. Without a sentence of its own, it names the subjects of the event before it.
    Remark,
    /// The subjects of an assertion that is broken, or of a request that the cluster has not served.
    Subjects,
    /// The cause of a known finding occurs, and its workaround is off.
    Defect {
        name: String,
    },
    /// The simulator adds this and the next kind to topic events. A client reports a send, a commit or a transaction.
    Written,
    /// A client reports a poll, its position, or a group's offset.
    Read,
}

/// The part that a message has in its exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageKind {
    Request,
    Response,
    /// The response to a Fetch request.
    Fetched,
}

/// Something that a story can follow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum About {
    /// The record with this value.
    Value(u64),
    /// A group's offset of a partition. Newer requests lack the topic's name, so only the partition's index counts.
    Commit {
        group: String,
        index: i32,
        offset: i64,
    },
    /// By the workload's number.
    Transaction(u64),
    /// A transactional producer, by Kafka's producer id.
    Producer(i64),
    Partition(String),
    Group(String),
    /// A member of a group or another client, by its `client.id`.
    Client(String),
    /// The processes on the node with this number.
    Instance(u32),
    /// The key or the id of a record, or the key of a row.
    Key(String),
}

impl About {
    /// The kind and the name by which a sentence or a log line calls it; `None` for the subjects of a record's path.
    pub fn named(&self) -> Option<(&'static str, String)> {
        Some(match self {
            About::Partition(name) => ("partition", name.clone()),
            About::Group(name) => ("group", name.clone()),
            About::Client(name) => ("client", name.clone()),
            About::Instance(node) => ("instance", format!("n{node}")),
            About::Key(name) => ("key", name.clone()),
            About::Value(_) | About::Commit { .. } | About::Transaction(_) | About::Producer(_) => return None,
        })
    }

    /// Whether a client writes it.
    pub fn is_data(&self) -> bool {
        matches!(self, About::Value(_) | About::Commit { .. })
    }
}

impl BrokerEvent {
    /// The subjects of a client's event; `None` if no story follows it.
    pub fn of_client(event: TopicEvent<'_>) -> Option<BrokerEvent> {
        use BrokerEventKind::{Read, Written};
        let within = |partition: &str| About::Partition(partition.to_owned());
        let (kind, mut about, transaction) = match event {
            TopicEvent::Sending(Sending { partition, value, transaction, .. }) => {
                (Written, vec![About::Value(value), within(partition)], transaction)
            }
            TopicEvent::Sent { value, .. } => (Written, vec![About::Value(value)], None),
            TopicEvent::Began { transaction, .. } | TopicEvent::Ended { transaction, .. } => {
                (Written, Vec::new(), Some(transaction))
            }
            TopicEvent::Committing { group, partition, offset, transaction, .. } => {
                let index = partition.rsplit('-').next()?.parse().ok()?;
                (Written, vec![About::Commit { group: group.to_owned(), index, offset: offset as i64 }], transaction)
            }
            TopicEvent::Polled { records, partition, .. } => {
                (Read, records.iter().map(|it| About::Value(it.1)).chain([within(partition)]).collect(), None)
            }
            TopicEvent::Moved { partition, .. } | TopicEvent::ReadAll { partition, .. } => {
                (Read, vec![within(partition)], None)
            }
            TopicEvent::Fetched { group, .. } => (Read, vec![About::Group(group.to_owned())], None),
            _ => return None,
        };
        about.extend(transaction.map(About::Transaction));
        Some(BrokerEvent { kind, about })
    }

    /// Whether the event names this subject, or changes it.
    pub fn is_about(&self, subject: &About) -> bool {
        self.about.contains(subject) || matches!(subject, About::Partition(name) if self.partition() == Some(name))
    }

    /// The partition whose log or metadata the event changes.
    pub fn partition(&self) -> Option<&str> {
        match &self.kind {
            BrokerEventKind::Appended { partition, .. }
            | BrokerEventKind::LogEnds { partition, .. }
            | BrokerEventKind::LogStarts { partition, .. }
            | BrokerEventKind::HighWatermark { partition, .. }
            | BrokerEventKind::Metadata { partition, .. } => Some(partition),
            _ => None,
        }
    }
}
