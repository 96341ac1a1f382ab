//! The small text files beside the log: Kafka's checkpoints, `meta.properties` and `partition.metadata`, and our own
//! `recovering` marker.
//!
//! ```text
//!  leader-epoch-checkpoint   recovery-point-offset-checkpoint   recovering   partition.metadata
//!  0            version      0                                  0            version: 0
//!  2            lines        2                                  7  epoch     topic_id: AAAAAAAAAAAAAAAAAAAAAQ
//!  1 0          epoch start  __cluster_metadata 0 128           older voters
//!  3 41                      kraftbed.committed 0 120
//! ```
//!
//! The line `kraftbed.committed` has the end of the records that the node knows to be committed (R29). Kafka and earlier releases take
//! it for the point of another topic, and skip it. The marker has the line `older voters` only if a cut has removed a change of voters.
//!
//! All files are replaced atomically, so after a power loss a file contains the old text or the new one. Any other text
//! means that the disk has lost or damaged data, and the errors here give the byte.

use std::borrow::Cow;
use std::fmt::{self, Write};

use smallvec::SmallVec;

use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, uuid_from_text, uuid_to_text};
use crate::log::{EpochIndex, EpochStart, LogId, MetaProperties, OwnProperties};

/// An error in the text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TextError {
    /// The position in the file, in bytes.
    pub at: u64,
    /// The text expected and the text found.
    pub reason: String,
}

/// The text of `leader-epoch-checkpoint`.
pub(crate) fn write_epochs(epochs: &EpochIndex) -> String {
    let (entries, mut text) = (epochs.entries(), String::with_capacity(128));
    let mut line = |line: fmt::Arguments<'_>| writeln!(text, "{line}").expect("invariant: a string takes any text");
    line(format_args!("0\n{}", entries.len()));
    entries.iter().for_each(|entry| line(format_args!("{} {}", entry.epoch, entry.start)));
    text
}

/// Parses `leader-epoch-checkpoint`.
pub(crate) fn read_epochs(bytes: &[u8]) -> Result<EpochIndex, TextError> {
    let mut lines = Lines::of(bytes)?;
    lines.version()?;
    let count = lines.number("a count of lines", i32::MAX as u64)?;
    let mut entries = Vec::new();
    for _ in 0..count {
        let line = lines.next("an epoch and its first offset")?;
        let entry = line.text.split_once(' ').and_then(|(epoch, start)| {
            let epoch = Epoch::from_i32(epoch.parse().ok()?)?;
            Some(EpochStart { epoch, start: Offset::from_i64(start.parse().ok()?)? })
        });
        entries.push(entry.ok_or_else(|| line.error("an epoch and its first offset"))?);
    }
    lines.end()?;
    EpochIndex::from_entries(entries).ok_or_else(|| TextError {
        at: 0,
        reason: "expected epochs and offsets that ascend, found some that do not".to_string(),
    })
}

/// The text of `recovery-point-offset-checkpoint`.
pub(in crate::log) fn write_recovery_point(point: Offset, committed: Offset) -> String {
    match committed {
        Offset::ZERO => format!("0\n1\n{TOPIC} 0 {point}\n"),
        _ => format!("0\n2\n{TOPIC} 0 {point}\n{COMMITTED} 0 {committed}\n"),
    }
}

/// Parses `recovery-point-offset-checkpoint`. Returns the offset of our partition, `None` if the file lists only
/// others.
pub fn read_recovery_point(bytes: &[u8]) -> Result<Option<Offset>, TextError> {
    read_offset_of(TOPIC, bytes)
}

/// The end of the committed records in that file; 0 if it has none, or is damaged.
pub(crate) fn read_committed(bytes: &[u8]) -> Offset {
    read_offset_of(COMMITTED, bytes).ok().flatten().unwrap_or_default()
}

fn read_offset_of(wanted: &str, bytes: &[u8]) -> Result<Option<Offset>, TextError> {
    let mut lines = Lines::of(bytes)?;
    lines.version()?;
    let count = lines.number("a count of lines", i32::MAX as u64)?;
    let mut point = None;
    for _ in 0..count {
        let line = lines.next("a topic, a partition and an offset")?;
        let fields: SmallVec<[&str; 3]> = line.text.split(' ').collect();
        let [topic, partition, offset] = fields[..] else {
            return Err(line.error("a topic, a partition and an offset"));
        };
        let offset = offset.parse().ok().and_then(Offset::from_i64).ok_or_else(|| line.error("an offset"))?;
        if (topic, partition) == (wanted, "0") {
            point = Some(offset);
        }
    }
    lines.end()?;
    Ok(point)
}

/// The content of the `recovering` marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::log) struct Marker {
    /// The highest epoch in which the node may have taken part.
    pub epoch: Epoch,
    /// Whether a cut has left the log with older voters than it had.
    pub has_older_voters: bool,
}

/// The text of the `recovering` marker.
pub(in crate::log) fn write_marker(Marker { epoch, has_older_voters }: Marker) -> String {
    if has_older_voters { format!("0\n{epoch}\n{OLDER_VOTERS}\n") } else { format!("0\n{epoch}\n") }
}

/// Parses the `recovering` marker.
pub(in crate::log) fn read_marker(bytes: &[u8]) -> Result<Marker, TextError> {
    let mut lines = Lines::of(bytes)?;
    lines.version()?;
    let epoch = Epoch(lines.number("an epoch", i32::MAX as u64)? as u32);
    let last = lines.try_next();
    if let Some(line) = last.filter(|line| line.text != OLDER_VOTERS) {
        return Err(line.error("the end of the file"));
    }
    lines.end()?;
    Ok(Marker { epoch, has_older_voters: last.is_some() })
}

const OLDER_VOTERS: &str = "older voters";

/// The text of `partition.metadata`. The id of `__cluster_metadata` is the UUID 1.
pub(in crate::log) fn write_partition_metadata(topic_id: [u8; 16]) -> String {
    format!("version: 0\ntopic_id: {}", uuid_to_text(topic_id))
}

/// Parses `partition.metadata`. Returns the topic's id and the position of its line. (Kafka: `PartitionMetadataFile`.)
pub(in crate::log) fn read_partition_metadata(bytes: &[u8]) -> Result<([u8; 16], u64), TextError> {
    let mut lines = Lines::of(bytes)?;
    let version = lines.next("version: 0")?;
    if version.text != "version: 0" {
        return Err(version.error("version: 0"));
    }
    let line = lines.next("topic_id: and a UUID in base64")?;
    let topic_id = line.text.strip_prefix("topic_id: ").and_then(uuid_from_text);
    let topic_id = topic_id.ok_or_else(|| line.error("topic_id: and a UUID in base64"))?;
    lines.end()?;
    Ok((topic_id, line.at as u64))
}

/// The text of `meta.properties`, without the date that Java writes into the second line.
pub(crate) fn write_meta(meta: &MetaProperties) -> String {
    let (node, directory, cluster) = (meta.node_id, meta.directory_id, escape(&meta.cluster_id));
    format!("#\nnode.id={node}\ndirectory.id={directory}\nversion=1\ncluster.id={cluster}\n")
}

/// The lines that kraftbed adds to `meta.properties`.
pub(in crate::log) fn write_own_properties(own: &OwnProperties) -> String {
    let mut text = String::new();
    if !own.former_directories.is_empty() {
        let ids = Vec::from_iter(own.former_directories.iter().map(DirectoryId::to_string));
        text += &format!("{FORMER_DIRECTORIES}{}\n", ids.join(","));
    }
    if let Some(id) = own.log_id {
        text += &format!("{LOG_ID}{id}\n");
    }
    text
}

/// Parses those lines. A damaged id counts as absent.
pub(crate) fn read_own_properties(meta: &[u8]) -> OwnProperties {
    let text = String::from_utf8_lossy(meta);
    let value = |key| text.lines().find_map(|line| line.strip_prefix(key)).unwrap_or_default();
    OwnProperties {
        former_directories: value(FORMER_DIRECTORIES).split(',').filter_map(DirectoryId::parse).collect(),
        log_id: LogId::parse(value(LOG_ID)),
    }
}

const FORMER_DIRECTORIES: &str = "kraftbed.former.directory.ids=";
const LOG_ID: &str = "kraftbed.log.id=";

/// Parses `meta.properties`, version 0 or 1. (Kafka: `MetaProperties`.)
pub(crate) fn read_meta(bytes: &[u8]) -> Result<MetaProperties, TextError> {
    let mut lines = Lines::of(bytes)?;
    let mut properties = SmallVec::<[_; 8]>::new();
    while let Some(line) = lines.try_next() {
        let text = line.text.trim_start();
        if text.is_empty() || text.starts_with(['#', '!']) {
            continue;
        }
        let (key, value) = text.split_once('=').ok_or_else(|| line.error("key=value"))?;
        properties.push((key.trim_end(), value.trim_start(), line));
    }
    let find = |wanted: &str| properties.iter().find(|(key, ..)| *key == wanted);
    let require = |wanted: &str| {
        find(wanted).ok_or_else(|| TextError {
            at: bytes.len() as u64,
            reason: format!("expected {wanted}, found the end of the file"),
        })
    };
    let (_, version, line) = require("version")?;
    let id_key = match *version {
        "0" => "broker.id",
        "1" => "node.id",
        _ => return Err(line.error("version=0 or version=1")),
    };
    let (_, id, line) = require(id_key)?;
    let id = id.parse().ok().and_then(ReplicaId::from_i32).ok_or_else(|| line.error("a node id"))?;
    let (_, directory, line) = require("directory.id")?;
    let directory_id = DirectoryId::parse(directory).ok_or_else(|| line.error("a UUID in base64"))?;
    let (_, cluster, line) = require("cluster.id")?;
    let cluster_id = unescape(cluster).ok_or_else(|| line.error("text as java.util.Properties escapes it"))?;
    Ok(MetaProperties { cluster_id: cluster_id.into(), node_id: id, directory_id })
}

/// The text of a `meta.properties` with this `directory.id` added, if that was the only thing missing. Kafka 3.3 to 3.6
/// wrote files without one, and later versions add it. (Kafka: `KafkaRaftServer.initializeLogDirs`.)
pub(in crate::log) fn complete_meta(bytes: &[u8], id: DirectoryId) -> Option<String> {
    let text = std::str::from_utf8(bytes).ok()?;
    let complete = format!("{}\ndirectory.id={id}\n", text.trim_end_matches(['\r', '\n']));
    // An unknown key may be a damaged `directory.id`. With a new id, the node would no longer be a voter.
    let is_known = |key: &str| ["version", "broker.id", "node.id", "cluster.id"].contains(&key.trim());
    let is_comment = |line: &&str| line.trim_start().starts_with(['#', '!']);
    let mut keys = text.lines().filter(|line| !is_comment(line)).filter_map(|line| Some(line.split_once('=')?.0));
    let lacks_only_id = keys.all(is_known) && !text.contains("directory.id");
    (lacks_only_id && read_meta(complete.as_bytes()).is_ok()).then_some(complete)
}

/// Escapes a value of a properties file as `java.util.Properties.store` does.
pub fn escape(value: &str) -> String {
    let mut text = String::with_capacity(value.len());
    for (index, character) in value.chars().enumerate() {
        match character {
            ' ' if index > 0 => text.push(' '),
            ' ' | '\\' | ':' | '=' | '#' | '!' => text.extend(['\\', character]),
            '\n' => text.push_str("\\n"),
            '\r' => text.push_str("\\r"),
            '\t' => text.push_str("\\t"),
            ' '..='~' => text.push(character),
            _ => {
                let mut units = [0; 2];
                for unit in character.encode_utf16(&mut units) {
                    text.push_str(&format!("\\u{unit:04X}"));
                }
            }
        }
    }
    text
}

/// Undoes [`escape`], as `java.util.Properties.load` does; `None` for an incomplete escape.
fn unescape(value: &str) -> Option<Cow<'_, str>> {
    if !value.contains('\\') {
        return Some(value.into());
    }
    let mut units: Vec<u16> = Vec::with_capacity(value.len());
    let mut characters = value.chars();
    while let Some(character) = characters.next() {
        let plain = match character {
            '\\' => match characters.next()? {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'u' => {
                    let digits: String = characters.by_ref().take(4).collect();
                    units.push(u16::from_str_radix(&digits, 16).ok().filter(|_| digits.len() == 4)?);
                    continue;
                }
                other => other,
            },
            other => other,
        };
        units.extend(plain.encode_utf16(&mut [0; 2]).iter());
    }
    String::from_utf16(&units).ok().map(Cow::Owned)
}

/// The lines of a file, with the current position.
struct Lines<'a> {
    text: &'a str,
    at: usize,
}

/// A line without its line break, and its position in the file.
#[derive(Clone, Copy)]
struct Line<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Lines<'a> {
    fn of(bytes: &'a [u8]) -> Result<Lines<'a>, TextError> {
        let text = std::str::from_utf8(bytes).map_err(|error| TextError {
            at: error.valid_up_to() as u64,
            reason: "expected text, found bytes that are not UTF-8".to_string(),
        })?;
        Ok(Lines { text, at: 0 })
    }

    fn try_next(&mut self) -> Option<Line<'a>> {
        let rest = &self.text[self.at..];
        if rest.is_empty() {
            return None;
        }
        let text = rest.split('\n').next().unwrap_or(rest);
        let line = Line { text: text.strip_suffix('\r').unwrap_or(text), at: self.at };
        self.at = (self.at + text.len() + 1).min(self.text.len());
        Some(line)
    }

    fn next(&mut self, expected: &str) -> Result<Line<'a>, TextError> {
        let at = self.at as u64;
        self.try_next()
            .ok_or_else(|| TextError { at, reason: format!("expected {expected}, found the end of the file") })
    }

    fn version(&mut self) -> Result<(), TextError> {
        self.number("version 0", 0).map(|_| ())
    }

    fn number(&mut self, expected: &str, max: u64) -> Result<u64, TextError> {
        let line = self.next(expected)?;
        let number = line.text.parse().ok().filter(|&number| number <= max);
        number.ok_or_else(|| line.error(expected))
    }

    fn end(&mut self) -> Result<(), TextError> {
        self.try_next().map_or(Ok(()), |line| Err(line.error("the end of the file")))
    }
}

impl Line<'_> {
    fn error(&self, expected: &str) -> TextError {
        let found: String = self.text.chars().take(FOUND_CHARACTERS_MAX).collect();
        TextError { at: self.at as u64, reason: format!("expected {expected}, found {found:?}") }
    }
}

/// The replicated topic, whose only partition is 0. (Kafka: `Topic.CLUSTER_METADATA_TOPIC_NAME`.)
const TOPIC: &str = "__cluster_metadata";

const COMMITTED: &str = "kraftbed.committed";

/// How many characters of an invalid line an error message shows.
const FOUND_CHARACTERS_MAX: usize = 60;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_without_an_id_is_given_one() {
        let id = DirectoryId([7; 16]);
        let old = "#\n#Wed Mar 01 10:00:00 UTC 2023\ncluster.id=my-cluster\nversion=1\nnode.id=1\n";
        for text in [old, old.trim_end(), &old.replace('\n', "\r\n")] {
            let complete = complete_meta(text.as_bytes(), id).expect("only the id is missing");
            let meta = MetaProperties { cluster_id: "my-cluster".into(), node_id: ReplicaId(1), directory_id: id };
            assert_eq!(read_meta(complete.as_bytes()), Ok(meta));
            assert_eq!(complete_meta(complete.as_bytes(), DirectoryId([8; 16])), None, "it has one");
        }
        for damaged in [&old[..60], "", &old.replace("node.id=1", "node.id=x"), &format!("{old}directory.id=x\n")] {
            assert_eq!(complete_meta(damaged.as_bytes(), id), None, "{damaged:?}");
        }
    }
}
