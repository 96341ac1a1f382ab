//! The answer of a core to one message: its outputs, in the order in which the core wrote them.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use crate::sim::adapter_protocol::assertions::Broken;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::disk_errors::WriteError;
use crate::sim::adapter_protocol::entries::Stored;
use crate::sim::adapter_protocol::labels::Label;
use crate::sim::adapter_protocol::members::Members;
use crate::sim::adapter_protocol::messages::Facts;
use crate::sim::adapter_protocol::topics::ToldTopicEvent;
use crate::trace::brokers::BrokerEvent;
use crate::trace::threads::ThreadDump;

/// The answer to one message.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(expecting = "an answer")]
pub(crate) struct Answer {
    /// `error`, when the adapter did not understand the message.
    #[serde(rename = "type", default)]
    pub kind: Option<String>,
    /// The reason of that error.
    #[serde(default)]
    pub text: Option<String>,
    /// When the node wants a tick.
    #[serde(default)]
    pub next: Option<u64>,
    /// Whether the adapter stalls a thread of the node. The time until the next step is then no running time.
    #[serde(default)]
    pub stalled: bool,
    #[serde(default, deserialize_with = "outputs")]
    pub outputs: Vec<Output>,
    /// A run is the same with and without these.
    #[serde(default)]
    pub cured: Vec<Prevented>,
    /// Answers `list_blocked`.
    #[serde(default)]
    pub blocked: Vec<String>,
    /// A run is the same with and without these, too.
    #[serde(default)]
    pub thread_dumps: Vec<ThreadDump>,
}

/// A violation that a reporting cure has prevented.
#[derive(Clone, Debug, Deserialize)]
pub struct Prevented {
    pub cure: String,
    /// The name in the list of known findings.
    pub finding: String,
    /// The violation in words.
    pub text: String,
}

/// Something that a node does or tells. The outputs from `Log` on belong to features.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Output {
    /// A message to another node.
    Send {
        dest: u32,
        bytes: Blob,
    },
    /// Open a connection.
    Connect {
        connection: i64,
        address: String,
    },
    /// A frame on a connection.
    Frame {
        connection: i64,
        bytes: Blob,
    },
    /// Close a connection.
    Close {
        connection: i64,
        /// Whether the peer of a stream gets a reset.
        #[serde(default)]
        reset: bool,
    },
    /// Write bytes at a place of a file.
    Write {
        file: String,
        at: u64,
        bytes: Blob,
    },
    /// Cut a file.
    Truncate {
        file: String,
        length: u64,
    },
    /// Give a file another name.
    Rename {
        file: String,
        to: String,
    },
    /// Remove a file.
    Remove {
        file: String,
    },
    /// Make a file's bytes durable.
    Sync {
        file: String,
        /// Whether it is an `fsync`, and not an `fdatasync`.
        #[serde(default)]
        metadata: bool,
    },
    /// Make names durable.
    SyncNames {},
    /// A client's record is committed.
    AppendOk {
        in_reply_to: u64,
        offset: u64,
    },
    /// Committed records, and the end of what is committed.
    ReadOk {
        in_reply_to: u64,
        records: Vec<(u64, Blob)>,
        end: u64,
    },
    /// A client's operation failed.
    Error {
        in_reply_to: u64,
        code: u32,
        #[serde(default)]
        text: String,
    },
    /// How far the state machine is.
    Applied {
        end: u64,
        digest: u64,
    },
    /// The node's view of the cluster.
    View(Facts),
    /// It has stopped as it was asked to.
    Stopped {},
    /// It has failed.
    Crashed {
        text: String,
    },
    /// A line of the core's own log. A run is the same with and without it.
    Log {
        #[serde(default)]
        level: Option<String>,
        text: String,
    },
    /// The core tells its application the leader of an epoch, or that it knows none.
    Leadership {
        epoch: u32,
        #[serde(default)]
        leader: Option<u32>,
    },
    /// A step in the life of a snapshot, which has `size` bytes by then.
    Snapshot {
        event: SnapshotEvent,
        end: u64,
        epoch: u32,
        #[serde(default)]
        size: u64,
    },
    /// The state machine is replaced by that of a snapshot.
    Restored {
        end: u64,
        epoch: u32,
        #[serde(default)]
        values: Vec<Blob>,
    },
    /// The log begins at this offset from now on.
    Cleaned {
        start: u64,
    },
    Keys(ToldKeys),
    /// The last operation on a file has stored this.
    Stored(Box<Stored>),
    /// A process has found this in its files.
    Recovered(Box<Stored>),
    /// The meaning of the next `send`.
    Label(Box<Label>),
    /// The members in force.
    Members(Members),
    /// This and the next seven are the outputs of a whole server.
    Ready {},
    Leads {
        leads: bool,
        /// `None` for the whole cluster.
        #[serde(default)]
        partition: Option<String>,
    },
    StartFailed {
        text: String,
    },
    /// The answer to a write without a condition.
    #[serde(alias = "delete_ok", alias = "set_up_ok")]
    PutOk {
        in_reply_to: u64,
    },
    GetOk {
        in_reply_to: u64,
        value: Option<Blob>,
    },
    CasOk {
        in_reply_to: u64,
        value: Option<Blob>,
    },
    Watching {},
    Watched {
        key: String,
        /// `None` for a delete.
        value: Option<Blob>,
        revision: Option<u64>,
    },
    ChangeOk {
        in_reply_to: u64,
    },
    MakeDirectory {
        file: String,
        /// Whether the machine has had it from the start, so that no power loss takes it.
        #[serde(default)]
        durable: bool,
    },
    /// Give a file a further name.
    Link {
        file: String,
        to: String,
    },
    /// The node has let a write fail, as the simulator told it to.
    WriteFailed {
        file: String,
        error: WriteError,
    },
    /// Sync a file, or else the names, while the node goes on.
    BeginSync {
        id: u64,
        #[serde(default)]
        file: Option<String>,
        #[serde(default)]
        metadata: bool,
    },
    /// A task of the node runs on and on while no time passes.
    Spins {
        text: String,
    },
    /// A client has finished a part of the workload, which this text describes.
    InvokeOk {
        in_reply_to: u64,
        #[serde(default)]
        text: String,
    },
    /// An assertion has held so many times.
    Held {
        name: String,
        count: u32,
    },
    /// An event that must sometimes happen has done so.
    Happened {
        name: String,
        count: u32,
    },
    /// The run has used an item of a checklist.
    Used {
        list: String,
        name: String,
    },
    /// A sentence for the trace, which `broken` can name by its number.
    StoryEvent {
        number: u32,
        text: String,
    },
    Broken(Box<Broken>),
    TopicEvent(Box<ToldTopicEvent>),
    /// A task of the node waits for this time, at the place that the text names.
    Paused {
        ms: u64,
        text: String,
    },
    /// The node is at a critical moment, and asks for a fault: a pause of its process, or else a kill.
    AimFault {
        pause_ms: Option<u32>,
    },
    /// The node begins or ceases to accept connections at a port.
    Listen {
        port: u16,
        open: bool,
    },
    /// The node has room for the bytes of a stream up to this count.
    Window {
        connection: i64,
        end: u64,
    },
    /// An event for the story and the page of whole Kafka. A run is the same with and without it.
    BrokerEvent {
        text: Option<String>,
        #[serde(flatten)]
        event: Box<BrokerEvent>,
    },
    /// The words for the next `frame`. A run is the same with and without them.
    Describe {
        text: String,
    },
}

/// The voters in force and the node's vote, with their directory ids.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct ToldKeys {
    pub voters: Vec<(u32, Option<String>)>,
    pub kraft_version: i16,
    #[serde(default)]
    pub vote: Option<String>,
}

/// The `event` of the output `snapshot`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SnapshotEvent {
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
}

impl Output {
    /// Whether only a recorded run has it.
    pub fn is_for_trace(&self) -> bool {
        matches!(self, Output::Log { .. } | Output::Describe { .. } | Output::BrokerEvent { .. })
    }

    /// The core's number for a background sync.
    pub fn background_id(&self) -> Option<u64> {
        if let Output::BeginSync { id, .. } = self { Some(*id) } else { None }
    }
}

impl Answer {
    /// Whether it is `{}`, apart from log lines.
    pub fn is_empty(&self) -> bool {
        self.next.is_none() && self.outputs.iter().all(Output::is_for_trace)
    }
}

/// Reads each output through a [`Value`], so that the last of two fields with one name counts.
fn outputs<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Output>, D::Error> {
    let values = Vec::<Value>::deserialize(deserializer)?;
    values.into_iter().map(|value| Output::deserialize(value).map_err(D::Error::custom)).collect()
}
