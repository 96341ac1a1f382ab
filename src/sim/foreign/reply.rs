//! The answer of a core to one message, with the outputs of all features in the order in which the core wrote them.
//!
//! [`Answer`] is the same without features. The checksum of a [`Reply`] comes from its values and not from its line, so
//! that the digest of a run depends neither on log lines nor on how an adapter writes its JSON.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use crate::digest::Digest;
use crate::sim::foreign::features::FeatureOutput;
use crate::sim::foreign::messages::{Answer, Facts, Output};

/// The answer to one message. Its fields are those of [`Answer`].
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(expecting = "an answer")]
pub(crate) struct Reply {
    #[serde(rename = "type", default)]
    pub(crate) kind: Option<String>,
    #[serde(default)]
    pub(crate) text: Option<String>,
    #[serde(default)]
    pub(crate) next: Option<u64>,
    #[serde(default)]
    pub(crate) outputs: Vec<AnyOutput>,
}

/// An output of any type.
#[derive(Clone, Debug)]
pub(crate) enum AnyOutput {
    /// One that needs no feature.
    Basic(Output),
    Feature(FeatureOutput),
}

impl Reply {
    /// Whether it is `{}`, apart from log lines.
    pub(crate) fn is_empty(&self) -> bool {
        self.next.is_none() && self.outputs.iter().all(AnyOutput::is_log)
    }

    /// A checksum of all that it says, apart from log lines.
    pub(crate) fn checksum(&self) -> u64 {
        let mut digest = Digest::new();
        digest.word(known(self.next));
        for output in &self.outputs {
            match output {
                AnyOutput::Basic(output) => fold(output, &mut digest),
                AnyOutput::Feature(output) => output.fold(&mut digest),
            }
        }
        digest.value()
    }

    /// The answer without the outputs of features, and 32 bits of the checksum.
    pub(super) fn into_basic(self) -> (Answer, u32) {
        let checksum = self.checksum() as u32;
        let basic = |output| if let AnyOutput::Basic(output) = output { Some(output) } else { None };
        let outputs = self.outputs.into_iter().filter_map(basic).collect();
        (Answer { kind: self.kind, text: self.text, next: self.next, outputs }, checksum)
    }
}

impl AnyOutput {
    pub(crate) fn is_log(&self) -> bool {
        matches!(self, AnyOutput::Feature(FeatureOutput::Log { .. }))
    }
}

impl<'de> Deserialize<'de> for AnyOutput {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<AnyOutput, D::Error> {
        let value = Value::deserialize(deserializer)?;
        let output = match value["type"].as_str().is_some_and(|kind| FeatureOutput::TYPES.contains(&kind)) {
            true => FeatureOutput::deserialize(value).map(AnyOutput::Feature),
            false => Output::deserialize(value).map(AnyOutput::Basic),
        };
        output.map_err(D::Error::custom)
    }
}

/// Adds an output to a checksum: a number for its type, then its fields.
fn fold(output: &Output, digest: &mut Digest) {
    let mut add = |numbers: &[u64], texts: &[&[u8]]| {
        numbers.iter().for_each(|number| digest.word(*number));
        texts.iter().for_each(|text| digest.bytes(text));
    };
    match output {
        Output::Send { dest, bytes } => add(&[1, u64::from(*dest)], &[&bytes.0]),
        Output::Connect { connection, address } => add(&[2, *connection as u64], &[address.as_bytes()]),
        Output::Frame { connection, bytes } => add(&[3, *connection as u64], &[&bytes.0]),
        Output::Close { connection } => add(&[4, *connection as u64], &[]),
        Output::Write { file, at, bytes } => add(&[5, *at], &[file.as_bytes(), &bytes.0]),
        Output::Truncate { file, length } => add(&[6, *length], &[file.as_bytes()]),
        Output::Rename { file, to } => add(&[7], &[file.as_bytes(), to.as_bytes()]),
        Output::Remove { file } => add(&[8], &[file.as_bytes()]),
        Output::Sync { file } => add(&[9], &[file.as_bytes()]),
        Output::SyncNames {} => add(&[10], &[]),
        Output::AppendOk { in_reply_to, offset } => add(&[11, *in_reply_to, *offset], &[]),
        Output::ReadOk { in_reply_to, records, end } => {
            add(&[12, *in_reply_to, *end, records.len() as u64], &[]);
            records.iter().for_each(|(offset, value)| add(&[*offset], &[&value.0]));
        }
        Output::Error { in_reply_to, code, text } => add(&[13, *in_reply_to, u64::from(*code)], &[text.as_bytes()]),
        Output::Applied { end, digest } => add(&[14, *end, *digest], &[]),
        Output::View(Facts { role, epoch, leader, vote, high_watermark, log_end, voters }) => {
            add(&[15, known(role.map(|role| role as u64)), known(*epoch), known(*log_end)], &[]);
            add(&[known(leader.map(known)), known(vote.map(known)), known(high_watermark.map(known))], &[]);
            voters.iter().flatten().for_each(|voter| add(&[u64::from(*voter)], &[]));
        }
        Output::Stopped {} => add(&[16], &[]),
        Output::Crashed { text } => add(&[17], &[text.as_bytes()]),
    }
}

/// 0 for a number that is not there.
fn known(number: Option<impl Into<u64>>) -> u64 {
    number.map_or(0, |number| number.into().wrapping_add(1))
}
