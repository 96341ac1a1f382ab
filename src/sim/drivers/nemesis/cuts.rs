//! The random cuts of the nemesis: which links it cuts, and for how long.

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::faults::Effect;
use crate::sim::drivers::nemesis::choices::Chooser;

impl Chooser<'_, '_> {
    pub(super) fn cut(&mut self, kind: Fault) -> Option<Effect> {
        let hosts = self.cluster.hosts().len() + self.cluster.clients().len();
        let sides = self.draw_sides(kind, hosts);
        let mut links = Vec::new();
        for from in 0..hosts {
            for to in 0..hosts {
                let crosses = match kind {
                    Fault::CutOneWay => sides[from] && !sides[to],
                    _ => sides[from] != sides[to],
                };
                let is_client_pair = from.max(to) >= self.cluster.hosts().len() && kind == Fault::CutOneWay;
                if crosses && !is_client_pair {
                    links.push((HostId(from as u32), HostId(to as u32)));
                }
            }
        }
        self.lasting_cut(kind, links)
    }

    /// Divides the nodes for a cut. A cut in one direction often separates one node from all others: a leader that
    /// receives nothing still believes that it leads, and a leader that sends nothing is replaced while it still
    /// receives every fetch.
    fn draw_sides(&mut self, kind: Fault, hosts: usize) -> Vec<bool> {
        let is_lone = kind == Fault::CutOneWay && self.nemesis.stream.chance(1, 2);
        let lone = if is_lone { self.victim(kind) } else { None };
        let Some(lone) = lone else {
            return (0..hosts).map(|_| self.nemesis.stream.chance(1, 2)).collect();
        };
        let is_mute = self.nemesis.stream.chance(1, 3);
        (0..hosts).map(|host| (host == lone.index()) == is_mute).collect()
    }

    pub(super) fn isolation(&mut self) -> Option<Effect> {
        let victim = self.victim(Fault::Isolate)?;
        let others = self.cluster.roster().nodes().filter(|&other| other != victim);
        let links = others.flat_map(|other| [(victim, other), (other, victim)]).collect();
        self.lasting_cut(Fault::Isolate, links)
    }

    fn lasting_cut(&mut self, kind: Fault, links: Vec<(HostId, HostId)>) -> Option<Effect> {
        if links.is_empty() {
            return None;
        }
        // Most cuts last about as long as check-quorum takes. Some are much longer, to reveal a node that never
        // notices.
        let is_dense = self.cluster.plan().dense.every.is_some();
        let halves = if self.nemesis.stream.chance(1, 4) != is_dense { 16 } else { 3 };
        // Frequent cuts would pile up until no majority is connected. So most of them are long, and end at the next cut.
        if is_dense && !self.nemesis.stream.chance(1, 8) {
            self.cluster.end_random_cuts();
        }
        Some(Effect::Cut { kind, links, lasting: Some(self.nemesis.random_duration(self.cluster.plan(), halves)) })
    }
}
