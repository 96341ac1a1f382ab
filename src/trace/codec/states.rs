//! The states of the nodes as bytes. They follow the events in a trace.
//!
//! ```text
//!  length ┤ per change: event − previous event │ node │ tag │ fields ├  count ┤ per wait: its fields ├
//!  varint │             zigzag varint                                   varint
//! ```

use std::time::Duration;

use crate::ids::Offset;
use crate::time::Instant;
use crate::trace::EventId;
use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::states::{Change, Configuration, NodeChange, NodeSet, NodeStates, Purpose, Wait};

/// Changes in the order of their events. They stay encoded in memory, because a long run has millions.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct PackedChanges {
    bytes: Vec<u8>,
    last_event: u64,
}

impl PackedChanges {
    pub const EMPTY: PackedChanges = PackedChanges { bytes: Vec::new(), last_event: 0 };

    /// Appends a change, which must not be earlier than the last one.
    pub fn push(&mut self, NodeChange { after, node, what }: NodeChange) {
        let mut writer = Writer::after(std::mem::take(&mut self.bytes));
        writer.difference(std::mem::replace(&mut self.last_event, after.0), after.0);
        writer.number(node.into());
        match what {
            Change::Appended { epoch, first, end } => writer.numbers(&[0, epoch.0.into(), first.0, end.0]),
            Change::Truncated { end } => writer.numbers(&[1, end.0]),
            Change::VoterRecord { offset, voters } => writer.numbers(&[2, offset.0, bits(voters)]),
            Change::Durable { end } => writer.numbers(&[3, end.0]),
            Change::Committed { end } => {
                writer.number(4);
                writer.optional(end.map(|end| end.0), Writer::number);
            }
            Change::Snapshot { end } => writer.numbers(&[5, end.0]),
            Change::Voters { counted, by_log } => writer.numbers(&[6, bits(counted), bits(by_log)]),
            Change::Cleaned { start } => writer.numbers(&[7, start.0]),
            Change::TailKept { first, end } => writer.numbers(&[8, first.0, end.0]),
            Change::TailDropped => writer.number(9),
        }
        self.bytes = writer.bytes;
    }

    /// The changes, the oldest first.
    pub fn iter(&self) -> impl Iterator<Item = NodeChange> {
        let (mut reader, mut event) = (Reader::new(&self.bytes), 0);
        std::iter::from_fn(move || {
            (reader.at < reader.bytes.len()).then(|| reader.change(&mut event).expect("invariant: changes can be read"))
        })
    }
}

impl Writer {
    pub(super) fn states(&mut self, NodeStates { changes, waits, .. }: &NodeStates) {
        self.number(changes.bytes.len() as u64);
        self.bytes.extend_from_slice(&changes.bytes);
        self.number(waits.len() as u64);
        for Wait { from, to, purpose, request, sent_at, every, reaction } in waits {
            self.place(*from);
            self.place(*to);
            self.tagged_text(*purpose as u64, request);
            self.number(sent_at.0);
            self.optional(every.map(|every| every.as_nanos() as u64), Writer::number);
            self.text(reaction);
        }
    }
}

impl Reader<'_> {
    pub(in crate::trace) fn states(&mut self) -> Result<NodeStates, DecodeError> {
        let length = self.number("length of the changes")?;
        let (begin, mut changes, mut event) = (self.at, PackedChanges::EMPTY, 0);
        while ((self.at - begin) as u64) < length {
            changes.push(self.change(&mut event)?);
        }
        let count = self.number("count of waits")?;
        let waits = (0..count).map(|_| self.wait()).collect::<Result<_, _>>()?;
        Ok(NodeStates { changes, waits, ..NodeStates::default() })
    }

    /// `event` is that of the previous change, and becomes that of this one.
    fn change(&mut self, event: &mut u64) -> Result<NodeChange, DecodeError> {
        *event = self.difference(*event, "event of a change")?;
        let node = self.small("node")?;
        let what = match self.number("change")? {
            0 => Change::Appended { epoch: self.epoch()?, first: self.offset()?, end: self.offset()? },
            1 => Change::Truncated { end: self.offset()? },
            2 => Change::VoterRecord { offset: self.offset()?, voters: self.configuration()? },
            3 => Change::Durable { end: self.offset()? },
            4 => Change::Committed { end: self.optional("offset", |reader| reader.number("offset").map(Offset))? },
            5 => Change::Snapshot { end: self.offset()? },
            6 => Change::Voters { counted: self.configuration()?, by_log: self.configuration()? },
            7 => Change::Cleaned { start: self.offset()? },
            8 => Change::TailKept { first: self.offset()?, end: self.offset()? },
            9 => Change::TailDropped,
            other => return Err(self.error("change", format!("tag {other}"))),
        };
        Ok(NodeChange { after: EventId(*event), node, what })
    }

    fn configuration(&mut self) -> Result<Configuration, DecodeError> {
        let bits = self.number("set of nodes")?;
        let outgoing = (bits >> u32::BITS) as u32;
        Ok(Configuration { voters: NodeSet(bits as u32), outgoing: (outgoing != 0).then_some(NodeSet(outgoing)) })
    }

    fn wait(&mut self) -> Result<Wait, DecodeError> {
        let (from, to, tag) = (self.place()?, self.place()?, self.number("purpose")?);
        let purposes = [
            Purpose::Connection,
            Purpose::PreVote,
            Purpose::Vote,
            Purpose::Other,
            Purpose::Message,
            Purpose::BlockedTasks,
        ];
        let purpose = purposes.into_iter().find(|purpose| *purpose as u64 == tag);
        let purpose = purpose.ok_or_else(|| self.error("purpose", format!("tag {tag}")))?;
        let (request, sent_at) = (self.text("request")?, Instant(self.number("time")?));
        let every = self.optional("interval", |reader| reader.number("interval").map(Duration::from_nanos))?;
        Ok(Wait { from, to, purpose, request, sent_at, every, reaction: self.text("reaction")? })
    }
}

/// The outgoing voters are the upper half of the number.
fn bits(Configuration { voters, outgoing }: Configuration) -> u64 {
    u64::from(outgoing.unwrap_or_default().0) << u32::BITS | u64::from(voters.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::trace::{Place, codec};

    fn sample() -> NodeStates {
        let (end, voters) = (Offset(300), Configuration { voters: NodeSet(0b101), outgoing: None });
        let all = [
            Change::Appended { epoch: Epoch(2), first: Offset(7), end },
            Change::Truncated { end },
            Change::VoterRecord { offset: end, voters },
            Change::Durable { end },
            Change::Committed { end: Some(end) },
            Change::Committed { end: None },
            Change::Snapshot { end },
            Change::Cleaned { start: end },
            Change::Voters { counted: voters, by_log: Configuration { outgoing: Some(NodeSet(1)), ..voters } },
            Change::TailKept { first: Offset(7), end },
            Change::TailDropped,
        ];
        let mut changes = PackedChanges::EMPTY;
        (0..).zip(all).for_each(|(node, what)| changes.push(NodeChange { after: EventId(9), node, what }));
        assert!(changes.iter().map(|change| change.what).eq(all));
        let wait = Wait {
            from: Place::Node(1),
            to: Place::World,
            purpose: Purpose::Vote,
            request: "Vote@2 1@1".into(),
            sent_at: Instant(5),
            every: Some(Duration::from_secs(1)),
            reaction: "refuses".into(),
        };
        NodeStates { changes, waits: vec![wait], ..NodeStates::default() }
    }

    #[test]
    fn states_are_read_as_written_and_damage_is_no_panic() {
        let mut bytes = Vec::new();
        codec::write(0, std::iter::empty::<&crate::trace::Event>(), Some(&sample()), &mut bytes).unwrap();
        assert_eq!(codec::decode_with_states(&bytes), Ok((Vec::new(), sample())));
        for at in 0..bytes.len() {
            assert!(codec::decode_with_states(&bytes[..at]).is_err(), "cut at {at}");
            for flip in [1, 4, 0x80] {
                let mut damaged = bytes.clone();
                damaged[at] ^= flip;
                codec::decode_with_states(&damaged).iter().for_each(|(_, states)| states.changes.iter().for_each(drop));
            }
        }
    }

    #[test]
    fn a_trace_of_version_1_has_no_states() {
        assert_eq!(codec::decode_with_states(b"KBED\x01\x00"), Ok((Vec::new(), NodeStates::default())));
    }
}
