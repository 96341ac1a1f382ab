//! The faults of steps as events of the trace, for simulated and real runs alike. Clients are numbered after the nodes.

use crate::interpreter::HostId;
use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::trace::Place;
use crate::trace::event::{Act, Deed};

pub(crate) fn place(host: HostId, node_count: usize) -> Place {
    match host.index().checked_sub(node_count) {
        None => Place::Node(host.0),
        Some(client) => Place::Client(client as u32),
    }
}

pub(crate) fn places(hosts: &[HostId], node_count: usize) -> Vec<Place> {
    hosts.iter().map(|&host| place(host, node_count)).collect()
}

/// One direction of a link.
pub(crate) fn link((from, to): (HostId, HostId), node_count: usize) -> (Place, Place) {
    (place(from, node_count), place(to, node_count))
}

/// A cut between two groups of hosts.
pub(crate) fn cut(kind: Fault, [some, others]: &[Vec<HostId>; 2], node_count: usize) -> Act {
    let (some, others) = (places(some, node_count), places(others, node_count));
    Act::of(Deed::CutBetween { is_one_way: kind == Fault::CutOneWay, some, others })
}

pub(crate) fn connect_only(groups: &[Vec<HostId>], node_count: usize) -> Act {
    Act::of(Deed::ConnectOnly { groups: groups.iter().map(|group| places(group, node_count)).collect() })
}

/// All links of these hosts are healed, or else all links.
pub(crate) fn heal(hosts: Option<&[HostId]>, node_count: usize) -> Act {
    Act::of(Deed::Healed { places: hosts.map(|hosts| places(hosts, node_count)) })
}

pub(crate) fn heal_between([some, others]: &[Vec<HostId>; 2], node_count: usize) -> Act {
    Act::of(Deed::HealedBetween { some: places(some, node_count), others: places(others, node_count) })
}

/// An impairment of one group of hosts, or of the links between two.
pub(crate) fn impair(impairment: &Impairment, groups: &[Vec<HostId>], node_count: usize) -> Act {
    let Impairment { kind, odds, lasting, .. } = *impairment;
    let groups = groups.iter().map(|group| places(group, node_count)).collect();
    Act::of(Deed::Impaired { kind, groups, size: impairment.size(), odds, lasting })
}
