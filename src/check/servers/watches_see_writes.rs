//! A watch sees each write since its beginning once, and all watches see one order, which agrees with real time.
//!
//! Each value is written once, so it names its write. Two watches have the same order and no gap if each write has the same
//! successor in both.
//!
//! Source: etcd's API guarantees: events are ordered, unique and reliable.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Detailed, Evidence, Interests};
use crate::history::key::word;
use crate::history::operation::Operation;

/// Writes are named by their index in the history.
#[derive(Debug, Default)]
pub(crate) struct WatchesSeeWrites {
    /// The value of each operation so far, if it was a write.
    values: Vec<Option<u64>>,
    writes: BTreeMap<u64, usize>,
    /// The last watch of each node.
    watches: BTreeMap<usize, Watch>,
    /// The successor and the revision of each write, with the node that saw it first.
    successors: BTreeMap<usize, (usize, usize)>,
    revisions: BTreeMap<usize, (u64, usize)>,
    events: u64,
}

#[derive(Debug, Default)]
struct Watch {
    seen: BTreeSet<usize>,
    last: Option<usize>,
    /// The writes since its beginning that it has not seen.
    unseen: BTreeSet<usize>,
}

impl WatchesSeeWrites {
    fn follow(&mut self, history: &[Operation]) {
        for (index, operation) in history.iter().enumerate().skip(self.values.len()) {
            let value = operation.written().and_then(|(_, value)| value);
            self.values.push(value);
            self.writes.extend(value.map(|value| (value, index)));
            self.watches.values_mut().for_each(|watch| watch.unseen.extend(value.map(|_| index)));
        }
    }

    fn sees(&mut self, node: usize, write: usize, history: &[Operation]) -> Option<Kind> {
        let (watch, name) = (self.watches.entry(node).or_default(), |write: usize| word(self.values[write]));
        if !watch.seen.insert(write) {
            return Some(Kind::WatchRepeats { value: name(write), operation: write });
        }
        watch.unseen.retain(|&other| other != write && history[other].written().is_some());
        let last = watch.last.replace(write);
        let skips = |skipped: usize, later: usize| {
            let is_skipped = history[skipped].precedes(&history[later]);
            is_skipped.then(|| Kind::WatchSkips {
                value: name(later),
                skipped_value: name(skipped),
                operations: [skipped, later],
            })
        };
        let skip = watch.unseen.iter().find_map(|&unseen| skips(unseen, write)).or_else(|| skips(write, last?));
        let (None, Some(last)) = (&skip, last) else { return skip };
        let (other, other_node) = *self.successors.entry(last).or_insert((write, node));
        (other != write).then(|| {
            let operations = [last, write, other];
            let [last_value, value, other_value] = operations.map(name);
            Kind::WatchesDiffer { last_value, value, other_node, other_value, operations }
        })
    }

    fn has_revision(&mut self, node: usize, operation: usize, revision: u64) -> Option<Kind> {
        let (other_revision, other_node) = *self.revisions.entry(operation).or_insert((revision, node));
        let value = self.values[operation];
        (revision != other_revision).then(|| Kind::RevisionsDiffer {
            value: word(value),
            revision,
            other_node,
            other_revision,
            operation,
        })
    }
}

impl BuiltIn for WatchesSeeWrites {
    const DESCRIPTION: Description = Description {
        name: "watches_see_writes",
        statement: "A watch of a whole server sees each write once, and all watches see one order (etcd's API guarantees).",
        needs: &[Evidence::KEYS, Evidence::WATCHES],
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        let ObservedEvent::Server { event, history } = seen.observation.what else { return Ok(()) };
        let node = seen.observation.node;
        self.follow(history);
        let kind = match *event {
            ServerEvent::Watching => {
                self.watches.insert(node, Watch::default());
                None
            }
            ServerEvent::Watched { key, value, revision } => {
                self.events += 1;
                let is_written =
                    |write: &usize| key.is_some_and(|key| history[*write].written() == Some((key, Some(value))));
                match self.writes.get(&value).copied().filter(is_written) {
                    Some(write) => {
                        self.sees(node, write, history).or_else(|| self.has_revision(node, write, revision?))
                    }
                    None => Some(Kind::WatchSeesUnwritten { value: word(Some(value)) }),
                }
            }
            ServerEvent::WatchWaited { waited } => {
                let mut unseen = self.watches.get(&node).into_iter().flat_map(|watch| &watch.unseen).copied();
                let missed =
                    unseen.find(|&write| history[write].returned.is_some() && history[write].written().is_some());
                missed.map(|operation| Kind::WatchStalls { value: word(self.values[operation]), waited, operation })
            }
            _ => None,
        };
        kind.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.events
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::check::fixture::servers::put;

    /// Each node watches from the third write on, and sees its values with their revisions. The outcome of value 3 is unknown.
    fn watch(nodes: &[&[(u64, u64)]]) -> Result<(), String> {
        let history = [put(1, 0, Some(1)), put(2, 2, Some(3)), put(3, 4, None), put(4, 5, Some(6)), put(5, 7, Some(8))];
        let mut stage = Stage::of(WatchesSeeWrites::default(), 3);
        (0..nodes.len()).try_for_each(|node| stage.serve(node, ServerEvent::Watching, &history[..2]))?;
        for (node, events) in nodes.iter().enumerate() {
            for &(value, revision) in *events {
                stage.serve(node, ServerEvent::Watched { key: Some(0), value, revision: Some(revision) }, &history)?;
            }
            stage.serve(node, ServerEvent::WatchWaited { waited: Default::default() }, &history)?;
        }
        Ok(())
    }

    #[test]
    fn a_watch_may_begin_early_and_an_open_write_may_come_late_or_never() {
        watch(&[&[(2, 2), (4, 3), (5, 4)], &[(4, 3), (5, 4), (3, 5)]]).unwrap();
    }

    #[test]
    fn invented_repeated_skipped_and_reordered_writes() {
        let fails = |nodes, part| assert!(watch(nodes).unwrap_err().contains(part), "{:?}", watch(nodes));
        fails(&[&[(9, 3)]], "never written");
        fails(&[&[(4, 3), (4, 4)]], "twice");
        fails(&[&[(5, 4)]], "sees 5 without having seen 4");
        fails(&[&[(2, 2), (1, 1)]], "sees 2 without having seen 1");
        fails(&[&[(4, 3), (3, 4), (5, 5)], &[(4, 3), (5, 5)]], "after 4, the watch of node 1 sees 5");
        fails(&[&[(4, 3), (5, 4)], &[(4, 4)]], "at revision 4");
        fails(&[&[(4, 3)]], "has not seen the acknowledged write of 5");
    }
}
