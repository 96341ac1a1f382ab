//! Hosts and the faults of steps, in the words of the trace and of the timeline. Clients are numbered after the nodes.

use crate::interpreter::HostId;
use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::text::show_duration;
use crate::trace::{Place, words};

/// `n0 n2 c1`.
pub(crate) fn named(hosts: &[HostId], node_count: usize) -> String {
    let place = |host: &HostId| match host.index().checked_sub(node_count) {
        None => Place::Node(host.0),
        Some(client) => Place::Client(client as u32),
    };
    let names = Vec::from_iter(hosts.iter().map(place).map(words::place));
    if names.is_empty() { "no node".to_owned() } else { names.join(" ") }
}

/// `n0 n1 | n2`.
pub(crate) fn groups_in_words(groups: &[Vec<HostId>], node_count: usize) -> String {
    Vec::from_iter(groups.iter().map(|group| named(group, node_count))).join(" | ")
}

/// A cut between two groups of hosts.
pub(crate) fn cut_in_words(kind: Fault, [some, others]: &[Vec<HostId>; 2], node_count: usize) -> String {
    let (these, those) = (named(some, node_count), named(others, node_count));
    match kind {
        Fault::CutOneWay => format!("cut one way: {these} to {those}"),
        _ => format!("cut between {these} and {those}"),
    }
}

/// An impairment in words, of a node or of the link between two.
pub(crate) fn impairment_in_words(impairment: &Impairment, victim: &str) -> String {
    let (size, (hit, all)) = (impairment.size(), impairment.odds);
    let some_frames = format!("{hit} in {all} frames between {victim}");
    let what = match impairment.kind {
        Fault::SlowSync if hit < all => format!("{hit} in {all} syncs of {victim} take {size} longer"),
        Fault::FailedSync if hit < all => format!("{hit} in {all} syncs of {victim} fail"),
        Fault::DiskFull if hit < all => format!("the disk of {victim} is full for {hit} in {all} writes"),
        Fault::SlowSync => format!("each sync of {victim} takes {size} longer"),
        Fault::FailedSync => format!("each sync of {victim} fails"),
        Fault::DiskFull => format!("the disk of {victim} is full"),
        Fault::TaskStall => format!("tasks of {victim} stall for up to {size} at {hit} in {all} scheduling points"),
        Fault::Drift => format!("the clocks of {victim} drift by {size}"),
        Fault::Jump => format!("the wall clock of {victim} jumps by {size}"),
        Fault::Jitter if hit == all => format!("each frame between {victim} takes {size} longer"),
        Fault::Jitter | Fault::Stall => format!("{some_frames} take {size} longer"),
        Fault::Reset => format!("{some_frames} reset their connection"),
        Fault::Drop => format!("{some_frames} are lost"),
        Fault::Duplicate => format!("{some_frames} arrive twice"),
        Fault::Reorder => format!("{some_frames} are overtaken"),
        other => unreachable!("{other:?} does not last"),
    };
    let lasting = impairment.lasting.map(|lasting| format!(", for {}", show_duration(lasting)));
    what + &lasting.unwrap_or_default()
}

/// ` by 200ms`, or nothing for a fault without a size.
pub(crate) fn size(impairment: &Impairment) -> String {
    if impairment.by == (0, 0) { String::new() } else { format!(" by {}", impairment.size()) }
}
