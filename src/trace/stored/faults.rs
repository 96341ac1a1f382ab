//! The sentences of `Fault` events. That of a fault which hits one node begins with the node: `n2 loses its disk`.

use crate::scenario::fault::Fault;
use crate::trace::event::{Act, Deed, NodeFault, Remark};
use crate::trace::{Place, words};

pub(super) fn parse(kind: Option<Fault>, text: &str) -> Act {
    let (node, said) = split_node(text).map_or((None, text), |(node, said)| (Some(node), said));
    let (brief, details) = said.split_at(start_of_details(said));
    let effect = NODE_FAULTS.iter().find(|(_, words)| *words == brief).map(|(effect, _)| *effect);
    let is_stop = |(_, details): (&str, &str)| details.starts_with("between `") || details.starts_with("before `");
    let remark = Remark {
        words: brief.to_owned(),
        details: details.to_owned(),
        places: said.split(' ').filter_map(words::parse_place).collect(),
        effect: effect.filter(|_| node.is_some()),
        is_between_operations: node.is_some() && said.split_once(": ").is_some_and(is_stop),
    };
    Act { kind, node, deed: Deed::Remark(remark) }
}

fn split_node(text: &str) -> Option<(u32, &str)> {
    let (first, rest) = text.split_once(' ')?;
    if let Place::Node(node) = words::parse_place(first)? { Some((node, rest)) } else { None }
}

/// The details begin with a duration or a colon.
fn start_of_details(text: &str) -> usize {
    let is_duration = |(at, word): &(usize, &str)| text[at + word.len()..].starts_with(|c: char| c.is_ascii_digit());
    let duration = text.match_indices(" for ").find(is_duration).map(|(at, _)| at);
    duration.into_iter().chain(text.find(": ")).min().unwrap_or(text.len())
}

/// The words after the node's name.
const NODE_FAULTS: [(NodeFault, &str); 15] = [
    (NodeFault::PowerLoss, "loses power"),
    (NodeFault::DataLoss, "loses its disk"),
    (NodeFault::DataLoss, "loses power and synced bytes"),
    (NodeFault::DataLoss, "loses synced bytes while it runs"),
    (NodeFault::DataLoss, "loses unsynced data, and not in the order of the writes"),
    (NodeFault::Pause, "is paused"),
    (NodeFault::PauseEnd, "continues"),
    (NodeFault::Drill, "is asked by the examiner to stop, in a quiet cluster"),
    (NodeFault::Drill, "is asked by the examiner to resign, in a quiet cluster"),
    (NodeFault::Drill, "is cut off by the examiner from a quiet cluster"),
    // Results of commit 7589956e and earlier have these words.
    (NodeFault::Drill, "is asked to stop, in a quiet cluster"),
    (NodeFault::Drill, "is asked to resign, in a quiet cluster"),
    (NodeFault::Drill, "is cut off from a quiet cluster"),
    // Results of commit 50809fa have these words.
    (NodeFault::Pause, "stands still"),
    (NodeFault::PauseEnd, "goes on"),
];
