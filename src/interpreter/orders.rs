//! The orders that a driver carries out: the actions of a step, with hosts in the place of targets.

use std::fmt;
use std::time::Duration;

use crate::interpreter::HostId;
use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Format, Moment};
use crate::trace::event::Act;

#[derive(Debug)]
pub(crate) enum Order<'a> {
    /// An action on processes or disks, for each of these nodes. Its target is to be ignored.
    OnNodes {
        action: &'a Action,
        nodes: Vec<HostId>,
        timing: Timing<'a>,
    },
    Reformat {
        nodes: Vec<HostId>,
        format: Format,
        controllers: Option<Vec<HostId>>,
    },
    /// Each node moves to the first address of the node at its place in `to`, or else to a new address.
    Move {
        nodes: Vec<HostId>,
        to: Vec<HostId>,
    },
    /// One action may give several of these, and then one `CutLasts`. Each link has its sender first.
    Cut {
        kind: Fault,
        between: Between,
    },
    /// All links that the action has cut stay so for this time, or until a step heals them.
    CutLasts {
        links: Vec<Link>,
        lasting: Option<Duration>,
    },
    /// Replaces the cuts between nodes: see [`connect_only`].
    ConnectOnly {
        groups: Vec<Vec<HostId>>,
        lasting: Option<Duration>,
    },
    Impair {
        impairment: Impairment,
        nodes: Vec<HostId>,
    },
    /// Each link has the smaller id first.
    ImpairLinks {
        impairment: Impairment,
        all: Vec<Between>,
    },
    /// Ends the cuts and impairments of these hosts, or of all.
    Heal {
        hosts: Option<Vec<HostId>>,
    },
    HealLinks {
        groups: [Vec<HostId>; 2],
    },
    /// With `refused`, the leader must answer with this error code.
    ChangeVoters {
        goal: Goal,
        refused: Option<i16>,
    },
}

/// The moment for which a crash waits, and the time after which the node starts again.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Timing<'a> {
    pub during: Option<&'a Moment>,
    pub lasting: Option<Duration>,
}

/// Two groups of hosts, and the links between the groups. There is at least one link.
#[derive(Debug)]
pub(crate) struct Between {
    pub groups: [Vec<HostId>; 2],
    pub links: Vec<Link>,
}

/// Two hosts. A cut has the sender first.
pub(crate) type Link = (HostId, HostId);

/// A state of the voters that the operator brings about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Goal {
    /// The node votes with its present key. A dead key with its id is removed first.
    Add(HostId),
    Remove(HostId),
    /// The node is a member of the cluster, at least as an observer.
    Admit(HostId),
    /// `kraft.version` is 1.
    Upgrade,
}

impl Goal {
    /// The operator's remark about this goal, for the trace: these words, and then the goal.
    pub(crate) fn remark(self, words: &str) -> Act {
        let node = match self {
            Goal::Add(node) | Goal::Remove(node) | Goal::Admit(node) => Some(node.0),
            Goal::Upgrade => None,
        };
        Act::remark(node, format!("the operator {words} {self}"))
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Goal::Add(node) => write!(f, "add n{}", node.0),
            Goal::Remove(node) => write!(f, "remove n{}", node.0),
            Goal::Admit(node) => write!(f, "add n{} as an observer", node.0),
            Goal::Upgrade => f.write_str("upgrade the quorum"),
        }
    }
}

/// The hosts between which `connect_only` heals all cuts, and the directions that it cuts then. Clients that no group names keep
/// their links.
pub(crate) fn connect_only(groups: &[Vec<HostId>], node_count: usize, client_count: usize) -> (Vec<HostId>, Vec<Link>) {
    let named = groups.concat();
    let is_node = |host: HostId| host.index() < node_count;
    let all = (0..(node_count + client_count) as u32).map(HostId);
    let hosts = Vec::from_iter(all.filter(|host| is_node(*host) || named.contains(host)));
    let shares_group = |from, to| groups.iter().any(|group| group.contains(&from) && group.contains(&to));
    let is_cut = |&(from, to): &Link| is_node(from.min(to)) && !shares_group(from, to);
    let links = pairs(&[hosts.clone(), hosts.clone()]).filter(is_cut).collect();
    (hosts, links)
}

/// Each host of the first group with each other host of the second.
pub(super) fn pairs([some, others]: &[Vec<HostId>; 2]) -> impl Iterator<Item = Link> {
    some.iter().flat_map(move |&one| others.iter().map(move |&other| (one, other))).filter(|(one, other)| one != other)
}
