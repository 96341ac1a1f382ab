//! The random cuts of the nemesis: which links it cuts, for how long, and how they heal.

use std::time::Duration;

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::faults::nemesis::{FaultEnd, Nemesis};
use crate::sim::queue::Queue;
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;

impl Nemesis {
    /// Schedules the end of a cut.
    pub(crate) fn heal_after(
        &mut self,
        queue: &mut Queue<ScheduledEvent>,
        now: Instant,
        wait: Duration,
        links: Vec<(HostId, HostId)>,
    ) {
        self.end_after(queue, now, wait, FaultEnd::Heal(links));
    }
}

impl World<'_> {
    pub(super) fn inject_cut(&mut self, kind: Fault) {
        let hosts = self.hosts.len() + self.clients.len();
        let sides = self.draw_sides(kind, hosts);
        let mut links = Vec::new();
        for from in 0..hosts {
            for to in 0..hosts {
                let crosses = match kind {
                    Fault::CutOneWay => sides[from] && !sides[to],
                    _ => sides[from] != sides[to],
                };
                let is_client_pair = from.max(to) >= self.hosts.len() && kind == Fault::CutOneWay;
                if crosses && !is_client_pair {
                    links.push((HostId(from as u32), HostId(to as u32)));
                }
            }
        }
        self.cut_and_heal(kind, links);
    }

    /// Divides the nodes for a cut. A cut in one direction often separates one node from all others: a leader that
    /// receives nothing still believes that it leads, and a leader that sends nothing is replaced while it still
    /// receives every fetch.
    fn draw_sides(&mut self, kind: Fault, hosts: usize) -> Vec<bool> {
        let is_lone = kind == Fault::CutOneWay && self.faults.nemesis.stream.chance(1, 2);
        let lone = if is_lone { self.victim(kind) } else { None };
        let Some(lone) = lone else {
            return (0..hosts).map(|_| self.faults.nemesis.stream.chance(1, 2)).collect();
        };
        let is_mute = self.faults.nemesis.stream.chance(1, 3);
        (0..hosts).map(|host| (host == lone.index()) == is_mute).collect()
    }

    pub(super) fn inject_isolation(&mut self) {
        let Some(victim) = self.victim(Fault::Isolate) else { return };
        let others = self.roster.nodes().filter(|&other| other != victim);
        let links = others.flat_map(|other| [(victim, other), (other, victim)]).collect();
        self.cut_and_heal(Fault::Isolate, links);
    }

    fn cut_and_heal(&mut self, kind: Fault, links: Vec<(HostId, HostId)>) {
        if links.is_empty() {
            return;
        }
        self.faults.counts.add(kind);
        // Most cuts last about as long as check-quorum takes. Some are much longer, to reveal a node that never
        // notices.
        let is_dense = self.plan.dense.every.is_some();
        let halves = if self.faults.nemesis.stream.chance(1, 4) != is_dense { 16 } else { 3 };
        // Frequent cuts would pile up until no majority is connected. So most of them are long, and end at the next cut.
        if is_dense && !self.faults.nemesis.stream.chance(1, 8) {
            self.faults.nemesis.cuts().into_iter().for_each(|number| self.nemesis_ends(number));
        }
        let lasts = self.faults.nemesis.random_duration(&self.plan, halves);
        self.recorder
            .fault(self.now, Some(kind), || format!("{} links cut for {lasts:?}: {}", links.len(), list(&links)));
        for &(from, to) in &links {
            self.network.cut(from, to);
        }
        self.enact_cut(&links, Some(lasts));
        self.faults.nemesis.heal_after(&mut self.queue, self.now, lasts, links);
    }

    pub(super) fn end_cut(&mut self, links: Vec<(HostId, HostId)>) {
        self.recorder.fault(self.now, None, || format!("{} links healed: {}", links.len(), list(&links)));
        for (from, to) in links {
            self.heal(from, to);
        }
    }

    pub(crate) fn heal(&mut self, from: HostId, to: HostId) {
        self.network.heal(context!(self), from, to);
    }
}

fn list(links: &[(HostId, HostId)]) -> String {
    let named: Vec<String> = links.iter().take(12).map(|(from, to)| format!("{}>{}", from.0, to.0)).collect();
    named.join(" ")
}
