//! A watch sees each write since its beginning once, and all watches see one order, which agrees with real time.
//!
//! Each value is written once, and each key is deleted at most once, so a key and its new value name a write. Two watches have the
//! same order and no gap if each write has the same successor in both. The delete of a missing key has no event, so a watch
//! must see a delete only after an acknowledged write to that key which it must see too.
//!
//! Source: etcd's API guarantees: events are ordered, unique and reliable.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::history::key::{Held, word};
use crate::history::operation::Operation;

/// Writes are named by their index in the history.
#[derive(Debug, Default)]
pub(crate) struct WatchesSeeWrites {
    /// The key and the value of each operation so far, if it was a write.
    values: Vec<Option<(u32, Held)>>,
    writes: BTreeMap<(u32, Held), usize>,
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
            let value = operation.written();
            self.values.push(value);
            self.writes.extend(value.map(|value| (value, index)));
            let Some((key, value)) = value else { continue };
            for watch in self.watches.values_mut() {
                // A key from before the watch may have been lost in a restart, which other properties report.
                let is_watched = |put: usize| watch.seen.contains(&put) || watch.unseen.contains(&put);
                let mut puts = self.writes.range((key, Some(0))..=(key, Some(u64::MAX))).map(|(_, &put)| put);
                let is_before = |put: usize| history[put].written().is_some() && history[put].precedes(operation);
                if value.is_some() || puts.any(|put| is_watched(put) && is_before(put)) {
                    watch.unseen.insert(index);
                }
            }
        }
    }

    fn sees(&mut self, node: usize, write: usize, history: &[Operation]) -> Option<Kind> {
        let (watch, name) = (self.watches.entry(node).or_default(), |write: usize| name(self.values[write]));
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
            value: name(value),
            revision,
            other_node,
            other_revision,
            operation,
        })
    }
}

/// A write in words: its value, and for a delete also its key.
fn name(write: Option<(u32, Held)>) -> String {
    match write {
        Some((key, None)) => format!("nil under key {key}"),
        _ => word(write.and_then(|(_, value)| value)),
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

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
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
                let write = key.and_then(|key| self.writes.get(&(key, value)).copied());
                match write.filter(|&write| history[write].written().is_some()) {
                    Some(write) => {
                        self.sees(node, write, history).or_else(|| self.has_revision(node, write, revision?))
                    }
                    None => Some(Kind::WatchSeesUnwritten {
                        value: key.map_or_else(|| word(value), |key| name(Some((key, value)))),
                    }),
                }
            }
            ServerEvent::WatchWaited { waited } => {
                let mut unseen = self.watches.get(&node).into_iter().flat_map(|watch| &watch.unseen).copied();
                let missed =
                    unseen.find(|&write| history[write].returned.is_some() && history[write].written().is_some());
                missed.map(|operation| Kind::WatchStalls { value: name(self.values[operation]), waited, operation })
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
    use crate::check::fixture::servers::{delete, put};

    /// Each node watches from the third write on, and sees its values with their revisions. The outcome of value 3 is unknown.
    fn watch(nodes: &[&[(u64, u64)]]) -> Result<(), String> {
        let history = [put(1, 0, Some(1)), put(2, 2, Some(3)), put(3, 4, None), put(4, 5, Some(6)), put(5, 7, Some(8))];
        let mut stage = Stage::of(WatchesSeeWrites::default(), 3);
        (0..nodes.len()).try_for_each(|node| stage.serve(node, ServerEvent::Watching, &history[..2]))?;
        for (node, events) in nodes.iter().enumerate() {
            for &(value, revision) in *events {
                stage.serve(
                    node,
                    ServerEvent::Watched { key: Some(0), value: Some(value), revision: Some(revision) },
                    &history,
                )?;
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
    fn a_delete_must_be_seen_if_the_key_was_there() {
        let watch = |history: &[Operation], values: &[Held]| {
            let mut stage = Stage::of(WatchesSeeWrites::default(), 1);
            stage.serve(0, ServerEvent::Watching, &[])?;
            let mut events = values.iter().map(|&value| ServerEvent::Watched { key: Some(0), value, revision: None });
            events.try_for_each(|event| stage.serve(0, event, history))
        };
        let present = [put(1, 0, Some(1)), delete(2, Some(3)), put(2, 4, Some(5))];
        watch(&present, &[Some(1), None, Some(2)]).unwrap();
        assert!(watch(&present, &[Some(1), Some(2)]).unwrap_err().contains("without having seen nil under key 0"));
        assert!(watch(&present, &[Some(1), None, None]).unwrap_err().contains("twice"));
        assert!(watch(&present[..1], &[Some(1), None]).unwrap_err().contains("never written"));
        let perhaps_missing = [put(1, 0, Some(3)), delete(1, Some(2)), put(2, 4, Some(5))];
        watch(&perhaps_missing, &[Some(1), Some(2)]).unwrap();
        watch(&perhaps_missing, &[Some(1), None, Some(2)]).unwrap();
        assert!(watch(&perhaps_missing, &[Some(1), Some(2), None]).is_err());
    }

    #[test]
    fn a_watch_is_not_accused_of_a_key_that_was_lost_before_it() {
        let history = [put(1, 0, Some(1)), delete(2, Some(3)), put(2, 4, Some(5))];
        let mut stage = Stage::of(WatchesSeeWrites::default(), 1);
        stage.serve(0, ServerEvent::Watching, &history[..1]).unwrap();
        stage.serve(0, ServerEvent::Watched { key: Some(0), value: Some(2), revision: None }, &history).unwrap();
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
