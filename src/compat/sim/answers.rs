//! The answer of a core without the outputs of features, and the functions that give one.

use serde::Deserialize;

use crate::sim::foreign::assignment::Question;
use crate::sim::foreign::blob::Blob;
use crate::sim::foreign::messages::Facts;
use crate::sim::foreign::{Core, CoreError, Foreign, ForeignNodes, answer as live, reader};

/// The answer to one message.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Answer {
    /// `error`, when the adapter did not understand the message.
    #[serde(rename = "type", default)]
    pub kind: Option<String>,
    /// Why not.
    #[serde(default)]
    pub text: Option<String>,
    /// When the node wants a tick.
    #[serde(default)]
    pub next: Option<u64>,
    /// The node's actions, in order.
    #[serde(default)]
    pub outputs: Vec<Output>,
}

impl Answer {
    /// Whether it is `{}`.
    pub fn is_empty(&self) -> bool {
        self.next.is_none() && self.outputs.is_empty()
    }
}

/// Something that a node does.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Output {
    /// A message to another node.
    Send { dest: u32, bytes: Blob },
    /// Open a connection.
    Connect { connection: i64, address: String },
    /// A frame on a connection.
    Frame { connection: i64, bytes: Blob },
    /// Close a connection.
    Close { connection: i64 },
    /// Write bytes at a place of a file.
    Write { file: String, at: u64, bytes: Blob },
    /// Cut a file.
    Truncate { file: String, length: u64 },
    /// Give a file another name.
    Rename { file: String, to: String },
    /// Remove a file.
    Remove { file: String },
    /// Make a file's bytes durable.
    Sync { file: String },
    /// Make names durable.
    SyncNames {},
    /// A client's record is committed.
    AppendOk { in_reply_to: u64, offset: u64 },
    /// Committed records, and the end of what is committed.
    ReadOk { in_reply_to: u64, records: Vec<(u64, Blob)>, end: u64 },
    /// A client's operation failed.
    Error {
        in_reply_to: u64,
        code: u32,
        #[serde(default)]
        text: String,
    },
    /// How far the state machine is.
    Applied { end: u64, digest: u64 },
    /// The node's view of the cluster.
    View(Facts),
    /// It has stopped as it was asked to.
    Stopped {},
    /// It has failed.
    Crashed { text: String },
}

impl Output {
    fn of(output: live::Output) -> Option<Output> {
        Some(match output {
            live::Output::Send { dest, bytes } => Output::Send { dest, bytes },
            live::Output::Connect { connection, address } => Output::Connect { connection, address },
            live::Output::Frame { connection, bytes } => Output::Frame { connection, bytes },
            live::Output::Close { connection, .. } => Output::Close { connection },
            live::Output::Write { file, at, bytes } => Output::Write { file, at, bytes },
            live::Output::Truncate { file, length } => Output::Truncate { file, length },
            live::Output::Rename { file, to } => Output::Rename { file, to },
            live::Output::Remove { file } => Output::Remove { file },
            live::Output::Sync { file, .. } => Output::Sync { file },
            live::Output::SyncNames {} => Output::SyncNames {},
            live::Output::AppendOk { in_reply_to, offset } => Output::AppendOk { in_reply_to, offset },
            live::Output::ReadOk { in_reply_to, records, end } => Output::ReadOk { in_reply_to, records, end },
            live::Output::Error { in_reply_to, code, text } => Output::Error { in_reply_to, code, text },
            live::Output::Applied { end, digest } => Output::Applied { end, digest },
            live::Output::View(facts) => Output::View(facts),
            live::Output::Stopped {} => Output::Stopped {},
            live::Output::Crashed { text } => Output::Crashed { text },
            _ => return None,
        })
    }
}

/// Reads a line that holds one answer, as most cores write it; `None` for any other line.
pub fn answer(line: &[u8]) -> Option<Answer> {
    let whole = reader::reply(line)?;
    let count = whole.outputs.len();
    Some(converted(whole).0).filter(|answer| answer.outputs.len() == count)
}

/// The answer without the outputs of features, and 32 bits of its checksum.
fn converted(answer: live::Answer) -> (Answer, u32) {
    let checksum = answer.checksum() as u32;
    let live::Answer { kind, text, next, outputs, .. } = answer;
    (Answer { kind, text, next, outputs: outputs.into_iter().filter_map(Output::of).collect() }, checksum)
}

impl Core {
    /// Asks, and returns the answer with its checksum. Outputs that belong to a feature, such as `log`, are left out.
    pub async fn ask(&mut self, line: Vec<u8>) -> Result<(Answer, u32), CoreError> {
        self.reply(line).await.map(converted)
    }
}

impl ForeignNodes<'_> {
    /// The first question that has no answer yet, with the answer and its checksum, as [`Core::ask`] gives them.
    pub async fn next_answer(&mut self) -> Option<(Question, Result<(Answer, u32), CoreError>)> {
        self.next_reply().await.map(|(question, answer)| (question, answer.map(converted)))
    }
}

impl Foreign {
    /// Whether an output does something, or tells something new.
    pub fn is_effect(&self, output: &Output) -> bool {
        let Output::View(facts) = output else { return true };
        self.is_news(&live::Output::View(facts.clone()))
    }
}
