//! The earlier events of a long run, compressed.
//!
//! A run that passes needs its events only to write them to files, one after the other. Packed, they take a few bytes each.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;

use crate::trace::{Event, codec};

/// The first events of a trace.
#[derive(Debug, Default)]
pub struct PackedEvents {
    blocks: Vec<Box<[u8]>>,
    count: usize,
}

impl PackedEvents {
    /// Takes all events out of the list if they fill a block.
    pub fn take_block(&mut self, events: &mut Vec<Event>) {
        if events.len() >= BLOCK_EVENTS {
            self.take_all(events);
        }
    }

    /// Takes all events out of the list.
    pub fn take_all(&mut self, events: &mut Vec<Event>) {
        self.blocks.push(compress_to_vec(&codec::encode(events), 1).into());
        self.count += events.len();
        events.clear();
    }

    /// The number of events.
    pub fn count(&self) -> usize {
        self.count
    }

    /// The events in order, and then the later ones. One block at a time is unpacked.
    pub fn followed_by(&self, later: &[Event]) -> impl Iterator<Item = Event> {
        let blocks = self.blocks.iter().map(|block| codec::decode(&decompress_to_vec(block).ok()?).ok());
        blocks.flat_map(|events| events.expect("invariant: a packed block can be read")).chain(later.iter().cloned())
    }
}

/// Most runs have fewer events, and pack none.
const BLOCK_EVENTS: usize = 1 << 16;
