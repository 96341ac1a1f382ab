//! Records from when to when each lasting fault is in force at a node, so that a story can name it.
//!
//! A [`Course`] begins in [`Cluster::inject`]. Faults end in many places, so the cluster looks after each event whether the open
//! ones still hold. Only a recorded run has any.

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::cluster::faults::held::Link;
use crate::time::Instant;
use crate::trace::EventId;
use crate::trace::states::{Course, NodeSet};

/// The courses that have not ended, each with its place among the recorder's.
#[derive(Debug, Default)]
pub(crate) struct OpenCourses(Vec<(usize, HostId, Condition)>);

/// The state that keeps a course open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Condition {
    /// Exactly these nodes are cut off from the node, in one direction or both.
    CutFrom(NodeSet),
    /// A link between the node and a client is cut, by a fault that cuts no link between nodes.
    CutFromClient(Link),
    Paused,
    Impaired(Fault),
    LinkImpaired(Fault, Link),
    /// The process of this incarnation has got an error from its disk, and still runs.
    DiskError(u32),
    /// A file of a whole server is damaged. The simulator sees no repair.
    Damaged,
    /// A task of the process of this incarnation is paused until this time, or until the faults are over.
    TaskPaused(u32, Instant),
}

impl Cluster<'_> {
    /// Begins the courses of an effect that was just carried out. `event` has its sentence.
    pub(super) fn begin_courses(&mut self, effect: &Effect, event: EventId) {
        let nodes = self.roster.nodes();
        let is_node = |host| self.roster.nodes().any(|node| node == host);
        let link_of = |links: &[Link], node| links.iter().copied().find(|link| link.0 == node || link.1 == node);
        let begun: Vec<(HostId, Condition)> = match *effect {
            Effect::Cut { ref links, .. } | Effect::CutBetween { ref links, .. }
                if !links.iter().any(|link| is_node(link.0) && is_node(link.1)) =>
            {
                nodes.filter_map(|node| Some((node, Condition::CutFromClient(link_of(links, node)?)))).collect()
            }
            Effect::Cut { .. } | Effect::CutBetween { .. } | Effect::ConnectOnly { .. } => {
                nodes.map(|node| (node, Condition::CutFrom(self.cut_from(node)))).collect()
            }
            Effect::Pause { host, .. } | Effect::StallProcess { host, .. } => vec![(host, Condition::Paused)],
            Effect::ImpairNode { impairment, host, .. } => vec![(host, Condition::Impaired(impairment.kind))],
            Effect::ImpairLinks { impairment, ref links, .. } => nodes
                .filter_map(|node| Some((node, Condition::LinkImpaired(impairment.kind, link_of(links, node)?))))
                .collect(),
            Effect::SyncError { host, .. } | Effect::WriteError { host, .. } => {
                vec![(host, Condition::DiskError(self.hosts[host].incarnation))]
            }
            Effect::DamageFile { host, .. } => vec![(host, Condition::Damaged)],
            Effect::PauseTask { host, lasting, .. } => {
                vec![(host, Condition::TaskPaused(self.hosts[host].incarnation, self.now + lasting))]
            }
            _ => return,
        };
        begun.into_iter().for_each(|(node, condition)| self.begin_course(node, condition, event));
        self.end_courses();
    }

    /// Ends the courses whose faults are over. A cut that has healed in part goes on as a new course.
    pub(in crate::sim::cluster) fn end_courses(&mut self) {
        while let Some(at) = self.faults.courses.0.iter().position(|&(_, node, it)| !self.is_in_force(node, it)) {
            let (place, node, condition) = self.faults.courses.0.remove(at);
            let event = self.monitor.end_course(self.now, place);
            if let Condition::CutFrom(_) = condition {
                self.begin_course(node, Condition::CutFrom(self.cut_from(node)), event);
            }
        }
    }

    /// Of two faults with one condition, the first one stays.
    fn begin_course(&mut self, node: HostId, condition: Condition, event: EventId) {
        let is_open = self.faults.courses.0.iter().any(|&(_, of, open)| (of, open) == (node, condition));
        if is_open || !self.is_in_force(node, condition) {
            return;
        }
        let cut_from = if let Condition::CutFrom(nodes) = condition { Some(nodes) } else { None };
        let course = Course { event, node: node.0, cut_from, began_at: self.now, ended_at: None };
        self.faults.courses.0.push((self.monitor.begin_course(course), node, condition));
    }

    fn is_in_force(&self, node: HostId, condition: Condition) -> bool {
        match condition {
            Condition::CutFrom(nodes) => nodes != NodeSet::default() && nodes == self.cut_from(node),
            Condition::CutFromClient(link) => self.network.is_cut(link.0, link.1),
            Condition::Paused => self.hosts[node].is_paused,
            Condition::Impaired(kind) => self.faults.impaired.of(kind, node).is_some(),
            Condition::LinkImpaired(kind, link) => self.network.impaired.of(kind, link).is_some(),
            Condition::DiskError(incarnation) => self.hosts[node].incarnation == incarnation,
            Condition::Damaged => true,
            Condition::TaskPaused(incarnation, until) => {
                self.hosts[node].incarnation == incarnation && self.now < until && !self.is_healed()
            }
        }
    }

    fn cut_from(&self, node: HostId) -> NodeSet {
        let is_cut =
            |&other: &HostId| other != node && (self.network.is_cut(node, other) || self.network.is_cut(other, node));
        self.roster.nodes().filter(is_cut).map(|other| other.0).collect()
    }
}
