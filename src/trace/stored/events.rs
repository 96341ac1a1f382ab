//! The layout of the events of versions 1 to 6: a tag, and the fields of the kind. A text is its length and UTF-8.

use crate::raft::note::Note;
use crate::scenario::fault::Fault;
use crate::trace::codec::coded::Coded;
use crate::trace::codec::{DecodeError, Reader};
use crate::trace::event::{DownCause, Violation};
use crate::trace::states::NodeStates;
use crate::trace::stored::{faults, files, messages, operations, states};
use crate::trace::{Event, EventKind};

/// Reads a trace of this version, behind its version byte.
pub(in crate::trace) fn read(reader: &mut Reader<'_>, version: u8) -> Result<(Vec<Event>, NodeStates), DecodeError> {
    let mut events = reader.events(kind)?;
    let mut states = if version >= 2 { reader.states()? } else { NodeStates::default() };
    if version >= 3 {
        operations::read_later(reader, &mut events)?;
    }
    if version >= 4 {
        states.courses = reader.courses()?;
    }
    if version >= 5 {
        states.brokers = reader.broker_events()?;
    }
    if version >= 6 {
        states.dumps = reader.thread_dumps()?;
    }
    Ok((events, states))
}

fn kind(reader: &mut Reader<'_>) -> Result<EventKind, DecodeError> {
    let message = |reader: &mut Reader<'_>| reader.text("frame").map(|text| messages::parse(&text));
    Ok(match reader.number("event kind")? {
        0 => EventKind::Sent { to: reader.place()?, message: message(reader)? },
        1 => EventKind::Received { from: reader.place()?, message: message(reader)? },
        2 => EventKind::Lost { to: reader.place()?, message: message(reader)?, why: reader.word("reason")? },
        3 => EventKind::Disk(files::parse(&reader.text("file operation")?)),
        4 => EventKind::Note(Note::read(reader)?),
        5 => EventKind::Tick,
        6 => {
            let kind = reader.optional("fault kind", fault_kind)?;
            EventKind::Fault(faults::parse(kind, &reader.text("fault")?))
        }
        7 => {
            let incarnation = reader.small("incarnation")?;
            EventKind::Started { incarnation, start: states::parse_start(&reader.text("start")?) }
        }
        8 => EventKind::Down { cause: down_cause(reader)? },
        9 => {
            let index = reader.small("operation number")? as usize;
            EventKind::Operation { index, operation: operations::read_of_event(reader)? }
        }
        10 => EventKind::State(states::parse(&reader.text("state")?)),
        11 => EventKind::Violated(violation(reader.word("property")?, reader.text("violation")?)),
        other => return Err(reader.error("event kind", format!("tag {other}"))),
    })
}

fn fault_kind(reader: &mut Reader<'_>) -> Result<Fault, DecodeError> {
    let number = reader.small("fault kind")?;
    FAULT_KINDS.get(number as usize).copied().ok_or_else(|| reader.error("fault kind", format!("number {number}")))
}

/// All versions have written only these two sentences.
fn down_cause(reader: &mut Reader<'_>) -> Result<DownCause, DecodeError> {
    match reader.text("end of a node")?.as_str() {
        "power lost" => Ok(DownCause::PowerLost),
        "process ended" => Ok(DownCause::ProcessEnded),
        other => Err(reader.error("end of a node", format!("{other:?}"))),
    }
}

/// Each property writes its own messages, so only single words are looked for.
pub(super) fn violation(property: &'static str, message: String) -> Violation {
    let has = |word: &str| property.contains(word) || message.contains(word);
    let (is_about_snapshots, is_about_voters) = (has("snapshot"), ["voter", "key", "electable"].into_iter().any(has));
    Violation { property, message, is_about_snapshots, is_about_voters }
}

/// The kinds of fault by their numbers. An event of a later kind has none.
const FAULT_KINDS: [Fault; 26] = [
    Fault::Cut,
    Fault::CutOneWay,
    Fault::Isolate,
    Fault::Reset,
    Fault::Stall,
    Fault::Jitter,
    Fault::Drop,
    Fault::Duplicate,
    Fault::Reorder,
    Fault::Torn,
    Fault::LostSectors,
    Fault::LostEntries,
    Fault::SlowSync,
    Fault::FailedSync,
    Fault::Rot,
    Fault::Kill,
    Fault::Power,
    Fault::KillInRecovery,
    Fault::Pause,
    Fault::Wipe,
    Fault::Shutdown,
    Fault::Resign,
    Fault::Drift,
    Fault::Offset,
    Fault::Jump,
    Fault::DiskFull,
];
