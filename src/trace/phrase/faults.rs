//! The sentences of `Fault` events. That of a fault which hits one node begins with the node: `n2 loses its disk`.

use std::fmt::Display;
use std::time::Duration;

use crate::history::format::nemesis;
use crate::scenario::fault;
use crate::text::plain::rounded;
use crate::trace::typed::{Fault, NodeFault, Text};
use crate::trace::{Place, words};

impl NodeFault {
    /// The text for this fault on a node.
    pub fn on(self, node: u32) -> String {
        let (_, words) = NODE_FAULTS.iter().find(|(fault, _)| *fault == self).expect("invariant: each fault has a row");
        format!("n{node} {words}")
    }

    /// The text with the duration of the fault.
    pub fn lasting(self, node: u32, duration: Duration) -> String {
        format!("{} for {:?}", self.on(node), rounded(duration))
    }

    /// The text with details that no report parses.
    pub fn detailed(self, node: u32, details: impl Display) -> String {
        format!("{}: {details}", self.on(node))
    }
}

/// The details of a kill or a power loss between two file operations. The first may be unknown.
pub(crate) fn stop(last: Option<String>, next: &str) -> String {
    match last {
        Some(last) => format!("between `{last}` and `{next}`"),
        None => format!("before `{next}`"),
    }
}

/// Whether this is the sentence of the examiner's test of a quiet cluster.
pub(crate) fn is_drill(text: &str) -> bool {
    parse(None, text).is_drill()
}

pub(super) fn parse(kind: Option<fault::Fault>, text: &str) -> Fault<'_> {
    let (node, said) = split_node(text).unzip();
    let is_suffix = |rest: &str| rest.is_empty() || rest.starts_with(" for ") || rest.starts_with(": ");
    let row =
        said.and_then(|said| NODE_FAULTS.iter().find(|(_, words)| said.strip_prefix(words).is_some_and(is_suffix)));
    let is_stop = |(_, details): (&str, &str)| details.starts_with("between `") || details.starts_with("before `");
    Fault {
        kind,
        node,
        effect: row.map(|(effect, _)| *effect),
        is_between_operations: said.and_then(|said| said.split_once(": ")).is_some_and(is_stop),
        places: text.split(' ').filter_map(words::parse_place).collect(),
        text: Text(text),
    }
}

impl<'e> Fault<'e> {
    /// An event of the nemesis in a recorded history.
    pub fn of_history(fault: &'e nemesis::Fault) -> Fault<'e> {
        parse(None, &fault.words)
    }

    /// Its sentence without the node that it hits: `loses its disk`.
    pub fn without_node(&self) -> Text<'e> {
        split_node(self.text.0).map_or(self.text, |(_, said)| Text(said))
    }

    /// Its sentence without the duration and the details: `n2 is paused`.
    pub fn brief(&self) -> Text<'e> {
        let Text(text) = self.text;
        let is_duration =
            |(at, word): &(usize, &str)| text[at + word.len()..].starts_with(|c: char| c.is_ascii_digit());
        let duration = text.match_indices(" for ").find(is_duration).map(|(at, _)| at);
        Text(&text[..duration.into_iter().chain(text.find(": ")).min().unwrap_or(text.len())])
    }
}

fn split_node(text: &str) -> Option<(u32, &str)> {
    let (first, rest) = text.split_once(' ')?;
    if let Place::Node(node) = words::parse_place(first)? { Some((node, rest)) } else { None }
}

/// The words after the node's name. The first row of a fault is written; a later one is only parsed.
const NODE_FAULTS: [(NodeFault, &str); 15] = [
    (NodeFault::PowerLoss, "loses power"),
    (NodeFault::DiskLoss, "loses its disk"),
    (NodeFault::Corruption, "loses power and synced bytes"),
    (NodeFault::SilentCorruption, "loses synced bytes while it runs"),
    (NodeFault::UnorderedLoss, "loses unsynced data, and not in the order of the writes"),
    (NodeFault::Pause, "is paused"),
    (NodeFault::PauseEnd, "continues"),
    (NodeFault::StopDrill, "is asked by the examiner to stop, in a quiet cluster"),
    (NodeFault::ResignDrill, "is asked by the examiner to resign, in a quiet cluster"),
    (NodeFault::IsolationDrill, "is cut off by the examiner from a quiet cluster"),
    // Results of commit 7589956e and earlier have these words.
    (NodeFault::StopDrill, "is asked to stop, in a quiet cluster"),
    (NodeFault::ResignDrill, "is asked to resign, in a quiet cluster"),
    (NodeFault::IsolationDrill, "is cut off from a quiet cluster"),
    // Results of commit 50809fa have these words.
    (NodeFault::Pause, "stands still"),
    (NodeFault::PauseEnd, "goes on"),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_are_parsed_as_they_were_written() {
        for (effect, _) in NODE_FAULTS {
            let (plain, lasting) = (effect.on(12), effect.lasting(12, Duration::from_millis(1500)));
            for text in [&plain, &lasting, &effect.detailed(12, "a bit")] {
                let fault = parse(None, text);
                assert_eq!((fault.node, fault.effect, fault.stops(12)), (Some(12), Some(effect), false), "{text}");
                assert_eq!(fault.places, [Place::Node(12)]);
                assert_eq!(fault.brief(), Text(&plain));
                assert_eq!(&format!("n12 {}", fault.without_node()), text);
            }
        }
        for other in ["n1 is not paused: it is down", "n1 is asked to stop", "no node loses power", "n1", ""] {
            assert_eq!(parse(None, other).effect, None, "{other}");
        }
    }

    #[test]
    fn stops_are_parsed_as_they_were_written() {
        for last in [None, Some("write a 0+1".to_owned())] {
            let text = NodeFault::PowerLoss.detailed(2, stop(last, "sync a"));
            assert!(parse(None, &text).stops(2) && !parse(None, &text).stops(1), "{text}");
        }
    }
}
