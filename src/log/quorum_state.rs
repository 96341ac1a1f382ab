//! The quorum-state file: epoch, leader and vote. (Kafka: `FileQuorumStateStore`, `QuorumStateData.json`.)
//!
//! The file is one line of JSON, and is replaced as a whole. Version 0 is for static quorums and contains the voters'
//! ids. Version 1 is for dynamic quorums and contains the directory of the voted candidate. Kafka writes −1 for "none"
//! and a zero UUID for "no directory". An unreadable file stops the node, because a replica that has forgotten its vote
//! may vote twice.

use std::fmt::{self, Write};

use serde_json::{Map, Value};

use crate::ids::{DirectoryId, Epoch, ReplicaId, ReplicaKey};
use crate::log::checkpoint::TextError;

/// The election state that a replica must never forget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumState {
    /// The largest epoch in which this replica has taken part.
    pub epoch: Epoch,
    /// The leader of that epoch, if known.
    pub leader: Option<ReplicaId>,
    /// The replica that this one voted for in that epoch.
    pub vote: Option<ReplicaKey>,
    /// The version of Kafka's file format: 0 for static voters, 1 for dynamic ones. It follows `kraft.version`.
    pub version: u8,
    /// The ids of the voters. Only version 0 contains them.
    pub voters: Vec<ReplicaId>,
}

impl QuorumState {
    /// The state of a voter that knows no epoch and has never voted.
    pub const NEW_VOTER: QuorumState =
        QuorumState { epoch: Epoch::ZERO, leader: None, vote: None, version: 0, voters: Vec::new() };

    /// The text of the file, exactly as Kafka writes it.
    pub fn to_text(&self) -> String {
        let leader = self.leader.map_or(NONE, ReplicaId::as_i32);
        let epoch = self.epoch.as_i32();
        let voted = self.vote.map_or(NONE, |vote| vote.id.as_i32());
        let mut text = String::with_capacity(TEXT_BYTES_USUAL);
        let mut put = |part: fmt::Arguments<'_>| text.write_fmt(part).expect("invariant: a string takes any text");
        let cluster = if self.version == 0 { r#""clusterId":"","# } else { "" };
        put(format_args!(r#"{{{cluster}"leaderId":{leader},"leaderEpoch":{epoch},"votedId":{voted},"#));
        if self.version == 0 {
            put(format_args!(r#""appliedOffset":0,"currentVoters":["#));
            for (index, id) in self.voters.iter().enumerate() {
                put(format_args!(r#"{}{{"voterId":{id}}}"#, if index > 0 { "," } else { "" }));
            }
            put(format_args!(r#"],"data_version":0}}"#));
        } else {
            let directory = self.vote.and_then(|vote| vote.directory).unwrap_or(NO_DIRECTORY);
            put(format_args!(r#""votedDirectoryId":"{directory}","data_version":1}}"#));
        }
        text
    }

    /// Parses the first line of the file, whatever the order of its keys.
    pub fn parse(bytes: &[u8]) -> Result<QuorumState, TextError> {
        let line = bytes.split(|&byte| byte == b'\n').next().unwrap_or_default();
        QuorumState::parse_usual(line).map_or_else(|| QuorumState::parse_any(line), Ok)
    }

    /// Parses a line that is exactly as [`QuorumState::to_text`] writes it, without a tree of JSON values.
    fn parse_usual(line: &[u8]) -> Option<QuorumState> {
        let line = std::str::from_utf8(line).ok()?;
        let of_static = line.strip_prefix(r#"{"clusterId":"","#);
        let mut rest = of_static.or(line.strip_prefix('{'))?;
        let leader = ReplicaId::from_i32(take_number(&mut rest, r#""leaderId":"#)?);
        let epoch = Epoch::from_i32(take_number(&mut rest, r#","leaderEpoch":"#)?)?;
        let voted = ReplicaId::from_i32(take_number(&mut rest, r#","votedId":"#)?);
        if of_static.is_none() {
            let directory = rest.strip_prefix(r#","votedDirectoryId":""#)?.strip_suffix(r#"","data_version":1}"#)?;
            let directory = Some(DirectoryId::parse(directory)?).filter(|directory| *directory != NO_DIRECTORY);
            let vote = voted.map(|id| ReplicaKey { id, directory });
            return Some(QuorumState { epoch, leader, vote, version: 1, voters: Vec::new() });
        }
        rest = rest.strip_prefix(r#","appliedOffset":0,"currentVoters":["#)?;
        let mut voters = Vec::new();
        while rest != r#"],"data_version":0}"# {
            let before = if voters.is_empty() { r#"{"voterId":"# } else { r#",{"voterId":"# };
            voters.push(ReplicaId::from_i32(take_number(&mut rest, before)?)?);
            rest = rest.strip_prefix('}')?;
        }
        Some(QuorumState { epoch, leader, vote: voted.map(ReplicaKey::of), version: 0, voters })
    }

    fn parse_any(line: &[u8]) -> Result<QuorumState, TextError> {
        let object: Map<String, Value> = serde_json::from_slice(line).map_err(|error| TextError {
            at: error.column().saturating_sub(1) as u64,
            reason: format!("expected one line of JSON, found {error}"),
        })?;
        let fields = Fields { line, object };
        // A missing or unknown version is refused, not guessed. (KAFKA-15412)
        let version = fields.number("data_version", 0, 1)? as u8;
        let epoch = Epoch(fields.number("leaderEpoch", 0, i64::from(i32::MAX))? as u32);
        let leader = ReplicaId::from_i32(fields.number("leaderId", i64::from(NONE), i64::from(i32::MAX))? as i32);
        let voted = ReplicaId::from_i32(fields.number("votedId", i64::from(NONE), i64::from(i32::MAX))? as i32);
        let directory = match version {
            0 => None,
            _ => fields.directory("votedDirectoryId")?,
        };
        let vote = voted.map(|id| ReplicaKey { id, directory });
        let voters = match version {
            0 => fields.voters("currentVoters")?,
            _ => vec![],
        };
        Ok(QuorumState { epoch, leader, vote, version, voters })
    }
}

/// Takes `before` and a number of JSON from −1 on.
fn take_number(rest: &mut &str, before: &str) -> Option<i32> {
    let text = rest.strip_prefix(before)?;
    let number;
    (number, *rest) = text.split_at(text.find([',', '}'])?);
    let is_json = matches!(number.as_bytes(), b"-1" | b"0" | [b'1'..=b'9', ..]);
    number.parse().ok().filter(|_| is_json)
}

/// The keys of the line. Its errors contain the position.
struct Fields<'a> {
    line: &'a [u8],
    object: Map<String, Value>,
}

impl Fields<'_> {
    fn number(&self, key: &'static str, from: i64, to: i64) -> Result<i64, TextError> {
        let value = self.object.get(key);
        let number = value.and_then(Value::as_i64).filter(|number| (from..=to).contains(number));
        number.ok_or_else(|| self.error(key, format!("a number from {from} to {to}"), value))
    }

    fn directory(&self, key: &'static str) -> Result<Option<DirectoryId>, TextError> {
        let value = self.object.get(key);
        let directory = value.and_then(Value::as_str).and_then(DirectoryId::parse);
        let directory = directory.ok_or_else(|| self.error(key, "a UUID in base64".to_string(), value))?;
        Ok((directory != NO_DIRECTORY).then_some(directory))
    }

    /// The voters; none for `null`, which Kafka writes if it knows no voters.
    fn voters(&self, key: &'static str) -> Result<Vec<ReplicaId>, TextError> {
        let value = self.object.get(key);
        let id_of = |voter: &Value| {
            let id = voter.get("voterId").and_then(Value::as_i64)?;
            i32::try_from(id).ok().and_then(ReplicaId::from_i32)
        };
        let voters = match value {
            Some(Value::Array(voters)) => voters.iter().map(id_of).collect(),
            Some(Value::Null) => Some(vec![]),
            _ => None,
        };
        voters.ok_or_else(|| self.error(key, "a list of {\"voterId\": id}".to_string(), value))
    }

    fn error(&self, key: &str, expected: String, found: Option<&Value>) -> TextError {
        let quoted = format!("\"{key}\"");
        let at = self.line.windows(quoted.len()).position(|window| window == quoted.as_bytes());
        let found = found.map_or("nothing".to_string(), Value::to_string);
        TextError { at: at.unwrap_or(0) as u64, reason: format!("{key}: expected {expected}, found {found}") }
    }
}

/// Enough for the text with five voters.
const TEXT_BYTES_USUAL: usize = 256;

/// Kafka's number for "no leader" and "no vote".
const NONE: i32 = -1;

/// Kafka's UUID for "no directory". (Kafka: `ReplicaKey.NO_DIRECTORY_ID`.)
const NO_DIRECTORY: DirectoryId = DirectoryId([0; 16]);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    #[test]
    fn both_parsers_agree_on_written_and_on_damaged_lines() {
        let mut prng = Prng::new(1, 0);
        for _ in 0..5_000 {
            let version = prng.below(2) as u8;
            let mut id = || ReplicaId::from_i32(prng.below(13) as i32 - 1);
            let (leader, voted) = (id(), id());
            let voters = Vec::from_iter([id(), id(), id()].into_iter().flatten().filter(|_| version == 0));
            let directory = (version == 1).then(|| DirectoryId([1 + prng.below(255) as u8; 16]));
            let (epoch, vote) = (Epoch(prng.below(200) as u32), voted.map(|id| ReplicaKey { id, directory }));
            let state = QuorumState { epoch, leader, vote, version, voters };
            let mut line = state.to_text().into_bytes();
            assert_eq!(QuorumState::parse_usual(&line), Some(state));
            let at = prng.below(line.len() as u64) as usize;
            line.splice(at..at + prng.below(2) as usize, [*prng.pick(b"0-+9, }\"\\")]);
            assert_eq!(QuorumState::parse(&line), QuorumState::parse_any(&line), "{}", line.escape_ascii());
        }
    }
}
