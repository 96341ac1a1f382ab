//! Writes and parses the texts of events from which reports take facts.
//!
//! Most events have only a text, and stored traces keep it. So the simulator writes these texts here, and reports parse
//! them here. A text that changes must still be parsed in its old form, because results of earlier releases contain it.
//! The page of a run also searches texts: `report/page/lanes.js` colours a message by the name of its API.

use std::fmt::Display;
use std::ops::Range;
use std::time::Duration;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::{FileName, FileOp, SnapshotId};
use crate::raft::message::{FetchResponse, Fetched, Request, Response, ResponseBody};
use crate::raft::view::RoleKind;
use crate::trace::EventKind;

/// The states of a whole server behind its start.
pub(crate) const READY: &str = "is ready";
pub(crate) const IDLE: &str = "stays idle, because it is no member";

/// The start of the list of files that a power loss has changed, on a node with directories.
pub(crate) const AFTER_POWER_LOSS: &str = "after the power loss, ";

/// A fault that hits one node, or its end. The text begins with the node: `n2 loses its disk`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFault {
    PowerLoss,
    DiskLoss,
    /// A power loss that also damages synced bytes.
    Corruption,
    /// A power loss has kept a later unsynced write and lost an earlier one.
    UnorderedLoss,
    Pause,
    PauseEnd,
    StopDrill,
    ResignDrill,
    IsolationDrill,
}

impl NodeFault {
    /// The text for this fault on a node.
    pub fn on(self, node: u32) -> String {
        let (_, words) = NODE_FAULTS.iter().find(|(fault, _)| *fault == self).expect("invariant: each fault has a row");
        format!("n{node} {words}")
    }

    /// The text with the duration of the fault.
    pub fn lasting(self, node: u32, duration: Duration) -> String {
        format!("{} for {duration:?}", self.on(node))
    }

    /// The text with details that no report parses.
    pub fn detailed(self, node: u32, details: impl Display) -> String {
        format!("{}: {details}", self.on(node))
    }

    /// The node and the fault in the text of a `Fault` event; `None` for other faults.
    pub fn parse(text: &str) -> Option<(u32, NodeFault)> {
        let (node, said) = split_node(text)?;
        let is_suffix = |rest: &str| rest.is_empty() || rest.starts_with(" for ") || rest.starts_with(": ");
        let (fault, _) = NODE_FAULTS.iter().find(|(_, words)| said.strip_prefix(words).is_some_and(is_suffix))?;
        Some((node, *fault))
    }

    /// Whether the node loses synced data, or unsynced writes other than the last ones.
    pub fn loses_data(self) -> bool {
        matches!(self, NodeFault::DiskLoss | NodeFault::Corruption | NodeFault::UnorderedLoss)
    }

    /// Whether it is the only disturbance of a quiet cluster, after the other faults have ended.
    pub fn is_drill(self) -> bool {
        matches!(self, NodeFault::StopDrill | NodeFault::ResignDrill | NodeFault::IsolationDrill)
    }
}

/// The node with which the text of a fault begins, and the rest of the text.
pub fn split_node(text: &str) -> Option<(u32, &str)> {
    let (node, rest) = text.split_once(' ')?;
    Some((node.strip_prefix('n')?.parse().ok()?, rest))
}

/// Whether the text of a fault has this name of a node or client as one of its words.
pub fn mentions(text: &str, name: &str) -> bool {
    text.split(' ').any(|word| word == name)
}

/// Why a node went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownCause {
    PowerLost,
    ProcessEnded,
}

impl DownCause {
    /// The text of the `Down` event.
    pub fn text(self) -> &'static str {
        match self {
            DownCause::PowerLost => "power lost",
            DownCause::ProcessEnded => "process ended",
        }
    }

    /// The cause in the text of a `Down` event.
    pub fn parse(text: &str) -> Option<DownCause> {
        [DownCause::PowerLost, DownCause::ProcessEnded].into_iter().find(|cause| cause.text() == text)
    }
}

/// The text of a `Started` event: `log ends at 7`.
pub fn start(log_end: Offset) -> String {
    format!("log ends at {log_end}")
}

/// The log end offset in the text of a `Started` event. A node of another core reports it later.
pub fn log_end_at_start(text: &str) -> Option<Offset> {
    offset(text.strip_prefix("log ends at ")?)
}

/// The text of a `State` event: `leader@4 end=7`.
pub fn state(role: RoleKind, epoch: Epoch, log_end: Option<Offset>) -> String {
    let end = log_end.map_or(String::new(), |end| format!(" end={end}"));
    format!("{}@{epoch}{end}", role.name())
}

/// The log end offset in the text of a `State` event.
pub fn log_end_in_state(text: &str) -> Option<Offset> {
    offset(text.split_once(" end=")?.1)
}

/// A `State` event about a snapshot. An offset follows its words: `has installed snapshot 120@3, 900 bytes`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SnapshotEvent {
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
    Restored,
    Cleaned,
    KeepsLog,
    Damaged,
}

impl SnapshotEvent {
    /// The text of the event. The details begin with the offset.
    pub fn text(self, details: &str) -> String {
        format!("{} {details}", SNAPSHOT_EVENTS[self as usize].2)
    }

    /// The name of its mark.
    pub fn name(self) -> &'static str {
        SNAPSHOT_EVENTS[self as usize].1
    }

    /// The kind and the offset of an event; `None` if it is not about a snapshot.
    pub fn of(kind: &EventKind) -> Option<(SnapshotEvent, Offset)> {
        let EventKind::State { what } = kind else { return None };
        SNAPSHOT_EVENTS.iter().find_map(|(event, _, words)| {
            let details = what.strip_prefix(words)?.strip_prefix(' ')?;
            Some((*event, offset(details.split('@').next()?)?))
        })
    }
}

/// The text of a `Disk` event that syncs the only directory of a core with its own files.
pub(crate) const SYNC_NAMES: &str = "sync names";

/// The end of a `Disk` event that removes a file below a snapshot. With it, no reader takes the event for a truncation.
pub(crate) const BELOW_SNAPSHOT: &str = ", below a snapshot";

/// The text of a `Disk` event. `path` gives the name of a file, which another core chooses itself.
pub fn file_op(op: &FileOp, path: impl Fn(FileName) -> String) -> String {
    match *op {
        FileOp::Write { file, at, ref bytes } => {
            format!("write {} {at}+{}", path(file), bytes.iter().map(Bytes::len).sum::<usize>())
        }
        FileOp::Preallocate { file, length } => format!("reserve {} {length}", path(file)),
        FileOp::Truncate { file, length } => format!("truncate {} {length}", path(file)),
        FileOp::Sync { file } => format!("sync {}", path(file)),
        FileOp::SyncDirectory(directory) => format!("sync directory {directory:?}"),
        FileOp::Rename { from, to } => format!("rename {} {}", path(from), path(to)),
        FileOp::Remove { file } => format!("remove {}", path(file)),
    }
}

/// The details of a kill or a power loss between two file operations. The first may be unknown.
pub(crate) fn stop(last: Option<String>, next: &str) -> String {
    match last {
        Some(last) => format!("between `{last}` and `{next}`"),
        None => format!("before `{next}`"),
    }
}

/// Whether the text of a fault says that this node stopped between two file operations.
pub(crate) fn is_stop(text: &str, node: u32) -> bool {
    let details = split_node(text).filter(|(hit, _)| *hit == node).and_then(|(_, said)| said.split_once(": "));
    details.is_some_and(|(_, details)| details.starts_with("between `") || details.starts_with("before `"))
}

/// An operation on a segment of the log. Segments are known by `.log` in their names, also those of other cores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentOp {
    Write,
    Sync,
    Truncate,
    /// A removal without [`BELOW_SNAPSHOT`].
    Remove,
}

impl SegmentOp {
    /// The operation in the text of a `Disk` event; `None` for other files and other operations.
    pub fn parse(text: &str) -> Option<SegmentOp> {
        match text.split_once(' ')? {
            ("write", rest) if rest.contains(".log") => Some(SegmentOp::Write),
            ("sync", path) if path.contains(".log") => Some(SegmentOp::Sync),
            ("truncate", rest) if rest.contains(".log ") => Some(SegmentOp::Truncate),
            ("remove", path) if path.ends_with(".log") => Some(SegmentOp::Remove),
            _ => None,
        }
    }
}

/// A request of a replica, as traces and golden scripts write it: `Fetch@4 98@3`.
pub fn request(request: &Request) -> String {
    let api = api_name(request);
    match request {
        Request::Vote(vote) => {
            format!("{api}@{} {}@{}", vote.epoch, or_dash(vote.last_offset), or_dash(vote.last_epoch))
        }
        Request::BeginQuorumEpoch(begin) => format!("{api}@{}", begin.epoch),
        Request::EndQuorumEpoch(end) => format!("{api}@{}", end.epoch),
        Request::Fetch(fetch) => {
            format!("{api}@{} {}@{}", fetch.epoch, or_dash(fetch.offset), or_dash(fetch.last_epoch))
        }
    }
}

/// The response to a request of a replica: `Vote@4 granted`, `Fetch@4 98..120 hw=98`.
pub fn response(request: &Request, response: &Response) -> String {
    let error = if response.error.code() == 0 { String::new() } else { format!(" {:?}", response.error) };
    let body = match &response.body {
        ResponseBody::Vote { granted: true } => " granted".to_owned(),
        ResponseBody::Vote { granted: false } => " refused".to_owned(),
        ResponseBody::BeginQuorumEpoch | ResponseBody::EndQuorumEpoch => String::new(),
        ResponseBody::Fetch(FetchResponse { high_watermark, found, .. }) => {
            format!(" {} hw={}", fetched(found), or_dash(*high_watermark))
        }
    };
    format!("{}@{}{error}{body}", api_name(request), response.epoch)
}

/// A FetchSnapshot for the bytes from a position on: `FetchSnapshot@4 120@3 from byte 512`.
pub(crate) fn snapshot_request(epoch: Epoch, id: SnapshotId, position: i64) -> String {
    format!("FetchSnapshot@{epoch} {}@{} from byte {position}", id.end, id.epoch)
}

/// Its response, with a range of bytes and the size of the file, or with an error: `FetchSnapshot@4 bytes 512..1024 of 1300`.
pub(crate) fn snapshot_response(epoch: Epoch, found: Result<(Range<i64>, i64), String>) -> String {
    let found = found.map_or_else(|error| error, |(bytes, size)| format!("bytes {bytes:?} of {size}"));
    format!("FetchSnapshot@{epoch} {found}")
}

/// A Fetch between replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fetch {
    /// `from` is the log end offset of the sender.
    Request { from: Option<Offset> },
    /// `end` is the offset after the last record in the response; `None` without records.
    Response { end: Option<Offset> },
}

impl Fetch {
    /// The Fetch in the text of a `Sent` event; `None` for other messages.
    pub fn parse(text: &str) -> Option<Fetch> {
        let offsets = text.strip_prefix("Fetch@")?.split(' ').nth(1).unwrap_or_default();
        Some(match text.contains(" hw=") {
            true => Fetch::Response { end: offsets.split_once("..").and_then(|(_, end)| offset(end)) },
            false => Fetch::Request { from: offsets.split_once('@').and_then(|(from, _)| offset(from)) },
        })
    }
}

/// A response of which only the header is read: `answer to #48, 102 bytes`.
pub fn unread_response(correlation: i32, size_bytes: usize) -> String {
    format!("answer to #{correlation}, {size_bytes} bytes")
}

/// The same if its request is known: `answer to Produce #48: NotLeaderOrFollower`.
pub(crate) fn named_response(request: &str, correlation: i32, error: Option<String>) -> String {
    let error = error.map_or(String::new(), |error| format!(": {error}"));
    format!("answer to {}{error}", client_request(request, correlation))
}

/// A request by its name alone: `append #48`.
pub(crate) fn client_request(name: &str, correlation: i32) -> String {
    format!("{name} #{correlation}")
}

/// Whether the text of a message has only its size or its beginning, so that different messages may have this text.
pub(crate) fn hides_content(text: &str) -> bool {
    text.ends_with(" bytes") || text.ends_with('…')
}

/// The text of a message without its correlation id, which only pairs it with another: `append` for `append #48`.
pub(crate) fn without_correlation(text: &str) -> String {
    let Some((name, rest)) = text.split_once('#').filter(|(name, _)| *name != "answer to ") else {
        return text.to_owned();
    };
    name.trim_end().to_owned() + rest.trim_start_matches(|letter: char| letter == '-' || letter.is_ascii_digit())
}

/// The correlation id in the text of a response of which only the header is read.
pub fn response_correlation(text: &str) -> Option<i32> {
    text.strip_prefix("answer to ")?.split_once('#')?.1.split([',', ':']).next()?.parse().ok()
}

/// The correlation id of a request of which only the header is read: 48 in `Produce v9#48`. That text comes from
/// `node::wire::peer_request::describe`, which knows the names of the APIs.
pub fn request_correlation(text: &str) -> Option<i32> {
    text.rsplit_once('#')?.1.parse().ok()
}

fn api_name(request: &Request) -> &'static str {
    match request {
        Request::Vote(vote) if vote.pre_vote => "PreVote",
        Request::Vote(_) => "Vote",
        Request::BeginQuorumEpoch(_) => "BeginQuorumEpoch",
        Request::EndQuorumEpoch(_) => "EndQuorumEpoch",
        Request::Fetch(_) => "Fetch",
    }
}

fn fetched(found: &Fetched) -> String {
    match found {
        Fetched::Records(batches) => match (batches.first(), batches.last()) {
            (Some(first), Some(last)) => format!("{}..{}", first.base_offset(), last.end()),
            _ => "nothing".to_owned(),
        },
        Fetched::Diverging { epoch, end } => format!("diverging {end}@{epoch}"),
        Fetched::Snapshot(id) => format!("snapshot {}@{}", id.end, id.epoch),
    }
}

fn or_dash(number: Option<impl Display>) -> String {
    number.map_or("-".to_owned(), |number| number.to_string())
}

fn offset(digits: &str) -> Option<Offset> {
    digits.parse().ok().map(Offset)
}

/// The words after the node's name. The first row of a fault is written; a later one is only parsed.
const NODE_FAULTS: [(NodeFault, &str); 11] = [
    (NodeFault::PowerLoss, "loses power"),
    (NodeFault::DiskLoss, "loses its disk"),
    (NodeFault::Corruption, "loses power and synced bytes"),
    (NodeFault::UnorderedLoss, "loses unsynced data, and not in the order of the writes"),
    (NodeFault::Pause, "is paused"),
    (NodeFault::PauseEnd, "continues"),
    (NodeFault::StopDrill, "is asked to stop, in a quiet cluster"),
    (NodeFault::ResignDrill, "is asked to resign, in a quiet cluster"),
    (NodeFault::IsolationDrill, "is cut off from a quiet cluster"),
    // Results of commit 50809fa have these words.
    (NodeFault::Pause, "stands still"),
    (NodeFault::PauseEnd, "goes on"),
];

/// The name and the words of each event, in the order of declaration.
const SNAPSHOT_EVENTS: [(SnapshotEvent, &str, &str); 9] = [
    (SnapshotEvent::Saved, "saved", "has saved snapshot"),
    (SnapshotEvent::Downloading, "downloading", "downloads snapshot"),
    (SnapshotEvent::Abandoned, "abandoned", "abandons snapshot"),
    (SnapshotEvent::Installing, "installing", "begins to install snapshot"),
    (SnapshotEvent::Installed, "installed", "has installed snapshot"),
    (SnapshotEvent::Restored, "restored", "restores its state from snapshot"),
    (SnapshotEvent::Cleaned, "log_cleaned", "cleans its log below"),
    (SnapshotEvent::KeepsLog, "log_kept", "keeps its log instead of snapshot"),
    (SnapshotEvent::Damaged, "damage_found", "finds damage in its log at"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::wire::peer_request;
    use crate::raft::message::{ErrorCode, FetchRequest, SaidHighWatermark};
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    #[test]
    fn faults_are_parsed_as_they_were_written() {
        for (fault, words) in NODE_FAULTS {
            let lasting = fault.lasting(12, Duration::from_millis(1500));
            for text in [fault.on(12), lasting, fault.detailed(12, "a bit"), format!("n12 {words}")] {
                assert_eq!(NodeFault::parse(&text), Some((12, fault)), "{text}");
                assert!(mentions(&text, "n12") && !mentions(&text, "n1"), "{text}");
            }
        }
        assert_eq!(NodeFault::Pause.lasting(3, Duration::from_secs(1)), "n3 is paused for 1s");
        for other in ["n1 is not paused: it is down", "n1 is asked to stop", "no node loses power", "n1", ""] {
            assert_eq!(NodeFault::parse(other), None, "{other}");
        }
    }

    #[test]
    fn starts_states_and_crashes_are_parsed_as_they_were_written() {
        assert_eq!(log_end_at_start(&start(Offset(7))), Some(Offset(7)));
        assert_eq!(log_end_at_start("3 files"), None);
        for end in [None, Some(Offset(7))] {
            assert_eq!(log_end_in_state(&state(RoleKind::Leader, Epoch(4), end)), end);
        }
        for cause in [DownCause::PowerLost, DownCause::ProcessEnded] {
            assert_eq!(DownCause::parse(cause.text()), Some(cause));
        }
    }

    #[test]
    fn snapshots_are_parsed_as_they_were_written() {
        for (event, ..) in SNAPSHOT_EVENTS {
            for details in ["120", "120@3, 900 bytes"] {
                let kind = EventKind::State { what: event.text(details) };
                assert_eq!(SnapshotEvent::of(&kind), Some((event, Offset(120))));
            }
        }
        assert_eq!(SegmentOp::parse(&format!("remove 0.log{BELOW_SNAPSHOT}")), None);
    }

    #[test]
    fn only_operations_on_segments_are_parsed() {
        let segment = FileName::Segment(Offset(100));
        for file in [segment, FileName::Index(Offset(100)), FileName::QuorumState] {
            let ops = [
                (FileOp::Write { file, at: 0, bytes: vec![Bytes::from("abc")] }, Some(SegmentOp::Write)),
                (FileOp::Sync { file }, Some(SegmentOp::Sync)),
                (FileOp::Truncate { file, length: 5 }, Some(SegmentOp::Truncate)),
                (FileOp::Remove { file }, Some(SegmentOp::Remove)),
                (FileOp::Preallocate { file, length: 5 }, None),
                (FileOp::Rename { from: file, to: file }, None),
                (FileOp::SyncDirectory(file.directory()), None),
            ];
            for (op, expected) in ops {
                let text = file_op(&op, |file| file.to_string());
                assert_eq!(SegmentOp::parse(&text), expected.filter(|_| file == segment), "{text}");
            }
        }
    }

    #[test]
    fn fetches_are_parsed_as_they_were_written() {
        let fetch = |offset| {
            Request::Fetch(FetchRequest {
                replica: None,
                epoch: Epoch(4),
                offset,
                last_epoch: Some(Epoch(3)),
                high_watermark: SaidHighWatermark::Known(None),
                max_wait: Duration::ZERO,
                max_bytes: 0,
            })
        };
        for from in [None, Some(Offset(98))] {
            assert_eq!(Fetch::parse(&request(&fetch(from))), Some(Fetch::Request { from }));
        }
        let mut builder = BatchBuilder::new(Timestamp(0));
        builder.push(None, Some(b"value"));
        let batch = builder.build().stamped(Offset(98), Epoch(4));
        let responses = [
            (ErrorCode::None, Fetched::Records(vec![batch]), Some(Offset(99))),
            (ErrorCode::None, Fetched::Records(Vec::new()), None),
            (ErrorCode::None, Fetched::Diverging { epoch: Epoch(2), end: Offset(90) }, None),
            (ErrorCode::FencedLeaderEpoch, Fetched::Records(Vec::new()), None),
        ];
        for (error, found, end) in responses {
            let body = ResponseBody::Fetch(FetchResponse { high_watermark: None, log_start: Offset::ZERO, found });
            let text = response(&fetch(None), &Response { error, epoch: Epoch(4), leader: None, endpoint: None, body });
            assert_eq!(Fetch::parse(&text), Some(Fetch::Response { end }), "{text}");
        }
        assert_eq!(Fetch::parse("Fetch v17#5"), None, "a client's Fetch");
    }

    #[test]
    fn a_response_and_its_request_have_one_correlation_id() {
        // The header of a Metadata request of version 1, with the correlation id 48 and without a client id.
        let text = peer_request::describe(&[0, 3, 0, 1, 0, 0, 0, 48, 0xff, 0xff]).expect("a known API");
        assert_eq!(request_correlation(&text), Some(48));
        assert_eq!(response_correlation(&unread_response(48, 102)), Some(48));
        assert_eq!(request_correlation(&unread_response(48, 102)), None);
        assert_eq!(request_correlation(&client_request("append", 48)), Some(48));
        assert_eq!(without_correlation(&named_response("append", 48, Some("full".into()))), "answer to append: full");
        for error in [None, Some("NotLeaderOrFollower".to_owned())] {
            assert_eq!(response_correlation(&named_response("Produce", 48, error)), Some(48));
        }
    }
}
