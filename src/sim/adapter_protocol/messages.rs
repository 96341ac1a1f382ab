//! The messages of the protocol as types, and their JSON. `src/adapters/PROTOCOL.md` describes the meaning of each.
//!
//! A field that is absent, one that is `null` and one that has a value are three things in a view: unchanged, unknown,
//! known. [`Facts`] keeps them apart.

use std::collections::BTreeMap;

use bytes::Bytes;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

use crate::log::SnapshotId;
use crate::raft::RoleKind;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::hosts::Host;

/// The version of the protocol that the simulator speaks.
pub const PROTOCOL: u32 = 1;

/// The length of an ordinary line.
const LINE_BYTES: usize = 256;

/// A message to a core.
#[derive(Clone, Debug)]
pub struct Message<'a> {
    /// The name of its type.
    pub kind: &'static str,
    /// The receiver; `hello` is for the whole process.
    pub to: Option<Address>,
    /// All else.
    pub fields: Fields<'a>,
}

/// The receiver of a message, and its time.
#[derive(Clone, Copy, Debug)]
pub struct Address {
    /// The run.
    pub world: u32,
    /// The node; `end` is for all of them.
    pub node: Option<u32>,
    /// The time of the node's own clock, in milliseconds.
    pub now: Option<u64>,
}

/// The fields that only some types of message have.
#[derive(Clone, Debug)]
pub enum Fields<'a> {
    /// Nothing: `tick`, `kill`, `end`, `resign`, `shutdown`.
    Nothing {},
    /// `hello`: the version of the protocol.
    Hello { protocol: u32 },
    /// `start`: all that a process knows when it begins.
    Start(Box<Start<'a>>),
    /// `message`: a message of node `src`.
    Message { src: u32, bytes: Blob },
    /// `opened`, `closed`: of a connection, by the node's number for it.
    Connection { connection: i64 },
    /// `frame`: a frame on a connection.
    Frame { connection: i64, bytes: Blob },
    /// `append`: a client's record.
    Append { msg_id: u64, value: Blob },
    /// `read`: a client wants committed records from `offset` on, `limit` at most.
    Read { msg_id: u64, offset: u64, limit: u64 },
}

/// The fields of `start`.
#[derive(Clone, Debug)]
pub struct Start<'a> {
    /// Where the node's chance comes from.
    pub seed: u64,
    /// The voters, ascending.
    pub voters: &'a [u32],
    /// The nodes that copy the log without a vote, ascending.
    pub observers: &'a [u32],
    /// The scenario's times, in milliseconds, and the settings that stand behind the core's command.
    pub settings: BTreeMap<&'a str, Setting>,
    /// The node's files.
    pub files: BTreeMap<String, Blob>,
    /// Kafka's id of the cluster.
    pub cluster_id: String,
    /// Kafka's id of the node's directory.
    pub directory_id: String,
}

/// The value of a setting.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(untagged)]
pub enum Setting {
    /// A time in milliseconds, or another number.
    Time(u64),
    /// A switch of the adapter.
    Switch(bool),
}

impl Message<'_> {
    /// Its line, without the end. A run has thousands of them, so the line is written without a serializer's detours.
    pub fn line(&self) -> Vec<u8> {
        let mut line = Line(Vec::with_capacity(LINE_BYTES));
        line.0.extend_from_slice(b"[{\"type\":\"");
        line.0.extend_from_slice(self.kind.as_bytes());
        line.0.push(b'"');
        if let Some(Address { world, node, now }) = self.to {
            line.number(r#","world":"#, world);
            node.inspect(|node| line.number(r#","node":"#, *node));
            now.inspect(|now| line.number(r#","now":"#, *now));
        }
        match &self.fields {
            Fields::Nothing {} => {}
            Fields::Hello { protocol } => {
                line.number(r#","protocol":"#, *protocol);
                line.field(r#","features":"#, Feature::ALL.iter().map(|feature| feature.name()).collect::<Vec<_>>());
            }
            Fields::Start(start) => line.start(start),
            Fields::Message { src, bytes } => {
                line.number(r#","src":"#, *src);
                line.blob(r#","bytes":"#, bytes);
            }
            Fields::Connection { connection } => line.field(r#","connection":"#, connection),
            Fields::Frame { connection, bytes } => {
                line.field(r#","connection":"#, connection);
                line.blob(r#","bytes":"#, bytes);
            }
            Fields::Append { msg_id, value } => {
                line.number(r#","msg_id":"#, *msg_id);
                line.blob(r#","value":"#, value);
            }
            Fields::Read { msg_id, offset, limit } => {
                line.number(r#","msg_id":"#, *msg_id);
                line.number(r#","offset":"#, *offset);
                line.number(r#","limit":"#, *limit);
            }
        }
        line.0.extend_from_slice(b"}]");
        line.0
    }
}

/// The fields of the message `snapshot`, for which [`Fields`] has no variant. Each begins with a comma.
pub(crate) fn snapshot_fields(id: SnapshotId, values: Vec<Bytes>) -> Vec<u8> {
    let mut line = Line(Vec::with_capacity(LINE_BYTES));
    line.number(r#","end":"#, id.end.0);
    line.number(r#","epoch":"#, id.epoch.0);
    line.name(r#","values":["#);
    for (number, value) in values.into_iter().enumerate() {
        line.blob(if number > 0 { "," } else { "" }, &Blob(value));
    }
    line.name("]");
    line.0
}

/// The fields that the feature `addresses` adds to `start`.
pub(crate) fn address_fields(host: &Host, plan: &Plan) -> Vec<u8> {
    let mut line = Line(Vec::with_capacity(LINE_BYTES));
    line.field(r#","hosts":"#, Vec::from_iter(host.addresses.configured.iter().map(|name| &**name)));
    line.field(r#","advertised_host":"#, &*host.advertised_host());
    line.field(
        r#","bootstrap_hosts":"#,
        Vec::from_iter(host.bootstrap_servers(plan).iter().map(|server| &*server.host)),
    );
    line.0
}

/// A line that is being written.
struct Line(Vec<u8>);

impl Line {
    fn value(&mut self, value: impl Serialize) {
        serde_json::to_writer(&mut self.0, &value).expect("invariant: messages are plain data");
    }

    /// A field's name stands with its punctuation, so that it is written at once.
    fn name(&mut self, name: &str) {
        self.0.extend_from_slice(name.as_bytes());
    }

    fn field(&mut self, name: &str, value: impl Serialize) {
        self.name(name);
        self.value(value);
    }

    fn number(&mut self, name: &str, value: impl Into<u64>) {
        self.name(name);
        let (mut digits, mut from, mut rest) = ([0; 20], 20, value.into());
        while from == 20 || rest > 0 {
            from -= 1;
            digits[from] = b'0' + (rest % 10) as u8;
            rest /= 10;
        }
        self.0.extend_from_slice(&digits[from..]);
    }

    fn blob(&mut self, name: &str, blob: &Blob) {
        self.name(name);
        blob.write(&mut self.0);
    }

    fn start(&mut self, start: &Start<'_>) {
        self.field(r#","seed":"#, start.seed);
        self.field(r#","voters":"#, start.voters);
        self.field(r#","observers":"#, start.observers);
        self.field(r#","settings":"#, &start.settings);
        self.name(r#","files":"#);
        self.0.push(b'{');
        for (number, (name, content)) in start.files.iter().enumerate() {
            if number > 0 {
                self.0.push(b',');
            }
            self.value(name);
            self.0.push(b':');
            content.write(&mut self.0);
        }
        self.0.push(b'}');
        self.field(r#","cluster_id":"#, &start.cluster_id);
        self.field(r#","directory_id":"#, &start.directory_id);
    }
}

/// A core's description of itself.
#[derive(Clone, Debug, Deserialize)]
pub struct Hello {
    /// `hello_ok`.
    #[serde(rename = "type")]
    pub kind: String,
    /// The version of the protocol that it speaks.
    pub protocol: u32,
    /// Its name.
    pub name: String,
    /// Its version.
    pub version: String,
    /// The format of its messages.
    pub wire: Format,
    /// The format of its files.
    pub files: Format,
    /// The effect of a sync.
    pub disk: Disk,
    /// The operations that clients can use.
    pub operations: Vec<Operation>,
    /// How much a read promises.
    #[serde(default)]
    pub reads: Reads,
    /// The records that answer a read.
    #[serde(default)]
    pub records: Records,
    /// The facts that its views tell.
    #[serde(default)]
    pub view: Vec<Fact>,
    /// Whether a node that is no voter can copy the log.
    #[serde(default = "yes")]
    pub observers: bool,
    /// The faults that it can take.
    #[serde(deserialize_with = "fault_kinds")]
    pub faults: Vec<Fault>,
}

fn yes() -> bool {
    true
}

/// A format, by the programs that understand it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    /// Only the core itself.
    Opaque,
    /// Kafka's format.
    Kafka,
}

/// The effect of a sync on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Disk {
    /// The node stands still until the disk is done.
    Blocking,
}

/// An operation of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// Append a record.
    Append,
    /// Read committed records.
    Read,
}

/// The consistency of a read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// All that was committed before it was asked.
    Linearizable,
    /// Committed records, perhaps not the newest.
    #[default]
    Committed,
}

/// The records that a core tells when it is asked to read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Records {
    /// Those that the client wants.
    #[default]
    All,
    /// Those that this process has not told yet.
    New,
}

/// A fact of a view, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    /// Its role.
    Role,
    /// Its epoch.
    Epoch,
    /// The leader of that epoch.
    Leader,
    /// Its vote in that epoch.
    Vote,
    /// The end of what it knows to be committed.
    HighWatermark,
    /// The offset that the next record will get.
    LogEnd,
    /// The voters.
    Voters,
}

impl Fact {
    /// The name of its field.
    pub fn name(self) -> &'static str {
        match self {
            Fact::Role => "role",
            Fact::Epoch => "epoch",
            Fact::Leader => "leader",
            Fact::Vote => "vote",
            Fact::HighWatermark => "high_watermark",
            Fact::LogEnd => "log_end",
            Fact::Voters => "voters",
        }
    }
}

/// The facts of a view that are there. `Some(None)` is a fact that the node does not know.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Facts {
    /// Its role.
    #[serde(default, deserialize_with = "role")]
    pub role: Option<RoleKind>,
    /// Its epoch.
    #[serde(default)]
    pub epoch: Option<u32>,
    /// The leader of that epoch.
    #[serde(default, deserialize_with = "present")]
    pub leader: Option<Option<u32>>,
    /// Its vote in that epoch.
    #[serde(default, deserialize_with = "present")]
    pub vote: Option<Option<u32>>,
    /// The end of what it knows to be committed.
    #[serde(default, deserialize_with = "present")]
    pub high_watermark: Option<Option<u64>>,
    /// The offset that the next record will get.
    #[serde(default)]
    pub log_end: Option<u64>,
    /// The voters.
    #[serde(default)]
    pub voters: Option<Vec<u32>>,
}

impl Facts {
    /// Whether this fact is there.
    pub fn tell(&self, fact: Fact) -> bool {
        match fact {
            Fact::Role => self.role.is_some(),
            Fact::Epoch => self.epoch.is_some(),
            Fact::Leader => self.leader.is_some(),
            Fact::Vote => self.vote.is_some(),
            Fact::HighWatermark => self.high_watermark.is_some(),
            Fact::LogEnd => self.log_end.is_some(),
            Fact::Voters => self.voters.is_some(),
        }
    }
}

/// A field that is there, `null` or not.
fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

fn role<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<RoleKind>, D::Error> {
    let name = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
    let found = RoleKind::ALL.into_iter().find(|role| role.name() == name);
    let names = || RoleKind::ALL.map(RoleKind::name).join(", ");
    found.map(Some).ok_or_else(|| D::Error::custom(format!("no role {name:?}, expected one of {}", names())))
}

fn fault_kinds<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Fault>, D::Error> {
    let names = Vec::<String>::deserialize(deserializer)?;
    let kind = |name: &String| {
        let found = Fault::ALL.iter().copied().find(|kind| kind.name() == name && kind.is_in_greetings());
        found.ok_or_else(|| D::Error::custom(format!("no fault {name:?}; `kraftbed list faults` shows them")))
    };
    names.iter().map(kind).collect()
}
