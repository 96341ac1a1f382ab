//! The node's reads from its disk. If the place of the records is not in memory, it reads their `.index` file first.

use bytes::Bytes;

use crate::log::{Gone, LoadId, Stored};
use crate::node::node::Node;
use crate::node::output::Output;
use crate::raft::step::Input;

impl Node {
    pub(super) fn load(&mut self, load: LoadId, what: Stored, out: &mut Vec<Output>) {
        if let Some(range) = self.layout.missing_index(&what) {
            self.locating.push((load, range.file, what));
            return out.push(Output::Load { load, range });
        }
        match self.layout.locate(&what) {
            Some(range) => out.push(Output::Load { load, range }),
            None => self.inbox.push_back(Input::Loaded { load, bytes: Err(Gone) }),
        }
    }

    /// Passes the result of a read to the replica. If it is an index, the read of the records follows with the same id.
    pub(super) fn on_loaded(&mut self, load: LoadId, bytes: Result<Bytes, Gone>, out: &mut Vec<Output>) {
        let locating = self.locating.extract_if(.., |(known, ..)| *known == load).next();
        match (locating, bytes) {
            (Some((_, file, what)), Ok(index)) => {
                self.layout.keep_index(file, index);
                self.load(load, what, out);
            }
            (_, bytes) => self.inbox.push_back(Input::Loaded { load, bytes }),
        }
    }
}
