//! Links that are cut, and the ends of the cuts that last for a time.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::interpreter::orders::connect_only;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Source;
use crate::sim::cluster::faults::held::Link;
use crate::sim::context::context;
use crate::sim::hosts::Hosts;
use crate::sim::net::Network;
use crate::sim::scheduled::ClusterEvent;
use crate::time::Instant;
use crate::trace::Place;
use crate::trace::event::{Act, Deed};

/// The cuts of steps and of the nemesis that are in force.
#[derive(Debug, Default)]
pub(crate) struct Cuts {
    in_force: BTreeMap<u32, Cut>,
    /// The number of the next cut.
    pub(super) begun: u32,
}

#[derive(Debug)]
struct Cut {
    /// The directions that no step has healed yet. There is at least one.
    links: Vec<Link>,
    is_of_step: bool,
    has_end: bool,
}

impl Cuts {
    /// The number of cuts.
    pub fn under_way(&self) -> usize {
        self.in_force.len()
    }

    /// Whether a step has cut this direction of a link.
    pub fn is_cut_by_step(&self, link: Link) -> bool {
        self.in_force.values().any(|cut| cut.is_of_step && cut.links.contains(&link))
    }

    pub(super) fn is_in_force(&self, number: u32) -> bool {
        self.in_force.contains_key(&number)
    }

    pub(super) fn has_timed_cut_of_step(&self) -> bool {
        self.in_force.values().any(|cut| cut.is_of_step && cut.has_end)
    }
}

impl Cluster<'_> {
    /// Ends all cuts of the nemesis.
    pub(crate) fn end_random_cuts(&mut self) {
        let random = self.faults.cuts.in_force.iter().filter(|(_, cut)| !cut.is_of_step).map(|(number, _)| *number);
        Vec::from_iter(random).into_iter().for_each(|number| self.end_cut(number));
    }

    /// Lets the network of a dense run hold back frames of this node until then.
    pub(crate) fn expose(&mut self, host: HostId, until: Instant) {
        self.network.expose(host, until);
    }

    /// Heals these directions of links.
    pub(crate) fn heal(&mut self, links: &[Link]) {
        self.monitor.on_access_changed();
        for &(from, to) in links {
            self.network.heal(context!(self), from, to);
        }
    }

    /// Notes links that were just cut, and schedules their healing. The last phases heal their own cuts.
    pub(super) fn end_cut_after(&mut self, source: &Source, links: &[Link], lasting: Option<Duration>) {
        let (number, is_of_step) = (self.faults.cuts.begun, *source == Source::Step);
        if links.is_empty() || (lasting.is_none() && !is_of_step) {
            return;
        }
        self.faults.cuts.begun += 1;
        self.faults.cuts.in_force.insert(number, Cut { links: links.to_vec(), is_of_step, has_end: lasting.is_some() });
        if let Some(lasting) = lasting {
            self.queue.schedule(self.now + lasting, ClusterEvent::CutEnds { number });
        }
    }

    pub(in crate::sim::cluster) fn end_cut(&mut self, number: u32) {
        let Some(Cut { links, .. }) = self.faults.cuts.in_force.remove(&number) else { return };
        let healed = places_of(&links, &self.hosts);
        self.note(|| Act::of(Deed::LinksHealed { links: healed }));
        self.heal(&links);
    }

    /// Heals some directions of links. The cuts forget these, because the end of each would heal a later cut.
    pub(super) fn heal_links(&mut self, is_healed: impl Fn(HostId, HostId) -> bool) {
        self.faults.cuts.in_force.retain(|_, cut| {
            cut.links.retain(|&(from, to)| !is_healed(from, to));
            !cut.links.is_empty()
        });
        self.network.heal_all(context!(self), is_healed);
        self.monitor.on_access_changed();
    }

    /// Replaces the cuts between all nodes, and between nodes and the clients in the groups.
    pub(super) fn connect_only(&mut self, groups: &[Vec<HostId>], lasting: Option<Duration>) {
        let (hosts, links) = connect_only(groups, self.hosts.len(), self.clients.len());
        self.heal_links(|from, to| hosts.contains(&from) && hosts.contains(&to));
        self.network.cut_links(&links);
        self.end_cut_after(&Source::Step, &links, lasting);
    }
}

impl Network {
    pub(super) fn cut_links(&mut self, links: &[Link]) {
        links.iter().for_each(|&(from, to)| self.cut(from, to));
    }
}

/// Directions of links, as the trace has them.
pub(super) fn places_of(links: &[Link], hosts: &Hosts) -> Vec<(Place, Place)> {
    links.iter().map(|&(from, to)| (hosts.place(from), hosts.place(to))).collect()
}
