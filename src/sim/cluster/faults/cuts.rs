//! Links that are cut, and the ends of the cuts that last for a time.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::held::Link;
use crate::sim::context::context;
use crate::sim::hosts::Hosts;
use crate::sim::scheduled::ClusterEvent;
use crate::time::Instant;

/// The cuts whose end is scheduled.
#[derive(Debug, Default)]
pub(crate) struct Cuts {
    /// The directions that each end heals, by its number.
    ends: BTreeMap<u32, Vec<Link>>,
    begun: u32,
}

impl Cuts {
    /// The number of ends that are scheduled.
    pub fn under_way(&self) -> usize {
        self.ends.len()
    }
}

impl Cluster<'_> {
    /// Ends all cuts that would end later.
    pub(crate) fn end_cuts(&mut self) {
        while let Some(&number) = self.faults.cuts.ends.keys().next() {
            self.end_cut(number);
        }
    }

    /// Lets the network of a dense run hold back frames of this node until then.
    pub(crate) fn expose(&mut self, host: HostId, until: Instant) {
        self.network.expose(host, until);
    }

    /// Heals these directions of links.
    pub(crate) fn heal(&mut self, links: &[Link]) {
        for &(from, to) in links {
            self.network.heal(context!(self), from, to);
        }
    }

    pub(super) fn cut(&mut self, links: &[Link]) {
        links.iter().for_each(|&(from, to)| self.network.cut(from, to));
    }

    pub(super) fn end_cut_after(&mut self, links: &[Link], lasting: Option<Duration>) {
        let Some(lasting) = lasting else { return };
        let number = self.faults.cuts.begun;
        self.faults.cuts.begun += 1;
        self.faults.cuts.ends.insert(number, links.to_vec());
        self.queue.schedule(self.now + lasting, ClusterEvent::CutEnds { number });
    }

    pub(in crate::sim::cluster) fn end_cut(&mut self, number: u32) {
        let Some(links) = self.faults.cuts.ends.remove(&number).filter(|links| !links.is_empty()) else { return };
        self.note(|| format!("{} links healed: {}", links.len(), list_links(&links)));
        self.heal(&links);
    }

    /// Heals some directions of links. The scheduled ends forget these, because each would heal a later cut.
    pub(super) fn heal_links(&mut self, is_healed: impl Fn(HostId, HostId) -> bool) {
        for links in self.faults.cuts.ends.values_mut() {
            links.retain(|&(from, to)| !is_healed(from, to));
        }
        self.network.heal_all(context!(self), is_healed);
    }
}

/// A cut between two groups of hosts, in the words of the trace.
pub(crate) fn cut_in_words(kind: Fault, [some, others]: &[Vec<HostId>; 2], hosts: &Hosts) -> String {
    let (these, those) = (hosts.named(some), hosts.named(others));
    match kind {
        Fault::CutOneWay => format!("cut one way: {these} to {those}"),
        _ => format!("cut between {these} and {those}"),
    }
}

pub(super) fn list_links(links: &[Link]) -> String {
    let named: Vec<String> = links.iter().take(12).map(|(from, to)| format!("{}>{}", from.0, to.0)).collect();
    named.join(" ")
}
