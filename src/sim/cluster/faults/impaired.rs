//! Faults that a step puts on single nodes and links, from their beginning to their end.
//!
//! Each has the effect of the swarm's fault of the same kind, such as a slow sync or a lost frame, and each effect
//! counts as a fault. A node that stops because of its disk starts again after a while, and stops again until the fault
//! has ended.
//!
//! **Invariant.** A node or link has at most one impairment of each kind: a new one replaces the old one.

use std::time::Duration;

use crate::log::FileOp;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::impairment::Impairment;
use crate::sim::HostId;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::storage::is_sync;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::{Host, State};
use crate::sim::net::Network;
use crate::sim::queue::Queue;
use crate::sim::scheduled::{ClusterEvent, Scheduled};
use crate::time::Instant;
use crate::trace::event::{Act, Deed};

pub use crate::sim::cluster::faults::held::{Held, Link};

impl Host {
    /// Changes the drift of a node's clocks, and its timer with it.
    fn drift(&mut self, queue: &mut Queue<Scheduled>, now: Instant, ppm: i64) {
        self.clock.drift(now, ppm);
        self.timer = None;
        self.arm_timer(queue, now);
    }

    /// Completes the sync under way, unless it ends soon. Otherwise a disk that hangs for minutes would go on hanging
    /// after the end of its fault.
    pub(super) fn end_slow_sync(&mut self, queue: &mut Queue<Scheduled>, plan: &Plan, now: Instant) {
        let soon = now + plan.settings.election_timeout;
        if self.disk.current.is_none() || self.disk_due <= soon {
            return;
        }
        self.disk_due = now;
        let incarnation = self.incarnation;
        let event = match self.state {
            State::Booting(_) => ClusterEvent::Boot { host: self.id, incarnation },
            _ => ClusterEvent::Disk { host: self.id, incarnation },
        };
        queue.schedule(now, event);
    }
}

impl Cluster<'_> {
    /// Numbers an impairment, and schedules its end. All nodes and links that get it with this number lose it together.
    pub(crate) fn number_impairment(&mut self, impairment: &Impairment) -> u32 {
        let number = self.faults.impaired.begun;
        self.faults.impaired.begun += 1;
        if let Some(lasting) = impairment.lasting {
            self.queue.schedule(self.now + lasting, ClusterEvent::ImpairmentEnds { number });
        }
        number
    }

    /// Whether the impairment of a step has hit a frame or an operation.
    pub(crate) fn impairment_has_hit(&self, number: u32) -> bool {
        self.faults.impaired.has_hit(number) || self.network.impaired.has_hit(number)
    }

    pub(super) fn impair(&mut self, hooks: &mut impl Hooks, source: &Source, impairment: Impairment, hosts: &[HostId]) {
        let number = self.number_impairment(&impairment);
        for &host in hosts {
            self.inject(hooks, source.clone(), Effect::ImpairNode { impairment, number, host });
        }
    }

    pub(super) fn impair_node(&mut self, source: &Source, impairment: Impairment, number: u32, host: HostId) {
        let (is_of_step, drift_ppm_before) = (*source == Source::Step, self.hosts[host].clock.drift_ppm());
        self.faults.impaired.all.push(Held { number, on: host, impairment, is_of_step, drift_ppm_before });
        match impairment.kind {
            Fault::Drift => self.hosts[host].drift(&mut self.queue, self.now, impairment.by.0),
            Fault::Jump => self.hosts[host].clock.jump(impairment.by.0),
            Fault::TaskStall => self.stall_tasks(host),
            Fault::DiskFull => self.fill_disk(host),
            _ => {}
        }
    }

    /// The time of an impairment is over, unless it was healed before.
    pub(in crate::sim::cluster) fn impairment_has_lasted(&mut self, number: u32) {
        self.end_on_nodes(|held| held.number == number);
        self.end_on_links(|held| held.number == number);
    }

    pub(super) fn end_on_nodes(&mut self, ends: impl Fn(&Held<HostId>) -> bool) {
        for Held { on: host, impairment, drift_ppm_before, .. } in self.faults.impaired.take(ends) {
            match impairment.kind {
                Fault::Drift => self.hosts[host].drift(&mut self.queue, self.now, drift_ppm_before),
                Fault::Jump => self.hosts[host].clock.jump(-impairment.by.0),
                Fault::SlowSync => self.hosts[host].end_slow_sync(&mut self.queue, &self.plan, self.now),
                Fault::TaskStall => self.resume_tasks(host),
                Fault::DiskFull => self.end_write_faults(host),
                _ => {}
            }
            self.note(|| Act::remark([host.0], format!("{} on n{} ends", impairment.kind.name(), host.0)));
        }
    }

    pub(super) fn end_on_links(&mut self, ends: impl Fn(&Held<Link>) -> bool) {
        for Held { on: (one, other), impairment, .. } in self.network.impaired.take(ends) {
            self.note(|| {
                Act::remark(
                    [one.0, other.0],
                    format!("{} between n{} and n{} ends", impairment.kind.name(), one.0, other.0),
                )
            });
        }
    }

    /// The node's impairment of this kind, if it hits the next file operation.
    pub(in crate::sim::cluster) fn impairment_hits(&mut self, kind: Fault, host: HostId) -> Option<Impairment> {
        let impairment = self.faults.impaired.of(kind, host)?;
        let (some, all) = impairment.odds;
        let hits = some == all || self.hosts[host].stream.chance(some, all);
        if hits {
            self.faults.impaired.note_hit(kind, host);
        }
        hits.then_some(impairment)
    }

    /// The nanoseconds by which an impairment prolongs a sync of this node.
    pub(in crate::sim::cluster) fn impairment_slows_sync(&mut self, host: HostId) -> u64 {
        let Some(Impairment { by: (least, most), .. }) = self.impairment_hits(Fault::SlowSync, host) else {
            return 0;
        };
        let more = self.hosts[host].stream.between(least as u64, most as u64);
        let what = || Act::of(Deed::SyncTakesLonger { node: host.0, more: Duration::from_nanos(more) });
        self.faults.counts.add_described(Fault::SlowSync, what);
        more
    }

    /// Whether an impairment of its disk makes this operation fail. Then the node stops, as a real one does (R9).
    pub(in crate::sim::cluster) fn impairment_fails(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        op: &FileOp,
    ) -> bool {
        let is_full = self.faults.impaired.of(Fault::DiskFull, host).is_some() && self.hosts[host].disk.needs_space(op);
        let effect = if is_full && self.impairment_hits(Fault::DiskFull, host).is_some() {
            Effect::StopOnFullDisk { host }
        } else if is_sync(op) && self.impairment_hits(Fault::FailedSync, host).is_some() {
            Effect::FailSync { host }
        } else {
            return false;
        };
        self.inject(hooks, Source::Machine, effect);
        true
    }
}

impl Network {
    /// The nanoseconds by which an impairment of this kind delays a frame.
    pub(in crate::sim) fn impairment_delays(&mut self, kind: Fault, from: HostId, to: HostId) -> Option<u64> {
        let link = (from.min(to), from.max(to));
        let Impairment { by: (least, most), odds, .. } = self.impaired.of(kind, link)?;
        let (least, most) = (least as u64, most as u64);
        let stream = self.stream(from, to);
        let more = match kind {
            Fault::Jitter if odds.0 == odds.1 => Some(stream.between(least, most)).filter(|&more| more > 0),
            _ => stream.maybe(odds, least, most),
        };
        more.inspect(|_| self.impaired.note_hit(kind, link))
    }

    /// The most by which a step delays each frame of this link.
    pub(in crate::sim) fn longest_jitter(&self, from: HostId, to: HostId) -> Duration {
        let jitter = self.impaired.of(Fault::Jitter, (from.min(to), from.max(to)));
        jitter.map_or(Duration::ZERO, |jitter| Duration::from_nanos(jitter.by.1 as u64))
    }

    /// Whether an impairment of that kind hits a frame.
    pub(in crate::sim) fn impairment_hits(&mut self, kind: Fault, from: HostId, to: HostId) -> bool {
        let link = (from.min(to), from.max(to));
        let Some(Impairment { odds, .. }) = self.impaired.of(kind, link) else { return false };
        let hits = self.stream(from, to).chance(odds.0, odds.1);
        if hits {
            self.impaired.note_hit(kind, link);
        }
        hits
    }

    pub(super) fn impair(&mut self, impairment: Impairment, number: u32, links: &[Link]) {
        for &on in links {
            // The list may name a link twice.
            self.impaired.take(|held| held.impairment.kind == impairment.kind && held.on == on);
            self.impaired.all.push(Held { number, on, impairment, is_of_step: true, drift_ppm_before: 0 });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::sim::world::World;
    use crate::time::Instant;
    use crate::trace::recorder::Trace;

    const TEXT: &str = r#"{
        "about": "One clock runs fast, another jumps.", "version": 1, "voters": 3,
        "steps": [
            { "at": "1s", "do": [{ "drift": 0, "by": "100ms/s" }, { "jump": 1, "by": "-5s", "lasting": "2s" }] },
            { "at": "5s", "do": { "drift": 0, "by": "-100ms/s" } },
            { "at": "7s", "do": { "heal": 0 } }
        ],
        "duration": "10s"
    }"#;

    #[test]
    fn only_the_clocks_that_a_step_names_are_wrong_and_only_as_long_as_it_says() {
        let plan = Scenario::parse("clocks.json", TEXT, &[]).expect("the text above is a scenario").plan(1, "clocks");
        let mut world = World::of(&plan, Trace::Digest, crate::sim::adapter_protocol::ForeignNodes::none());
        world.begin();
        let mut wrong_at = |seconds| {
            let at = Instant::ZERO + Duration::from_secs(seconds);
            while world.step(Some(at)) {}
            let clocks = world.cluster.hosts().iter().map(|host| host.clock.read(at));
            let healthy = crate::sim::clock::Clock::default().read(at);
            let wrong = clocks.map(|now| {
                let monotonic_ms = (now.monotonic.0 as i64 - at.0 as i64) / 1_000_000;
                (monotonic_ms, now.wall.0 - healthy.wall.0)
            });
            wrong.collect::<Vec<_>>()
        };
        let near = |found: Vec<(i64, i64)>, expected: [(i64, i64); 3]| {
            let is_near = |one: i64, other: i64| (one - other).abs() <= 10;
            let mut pairs = found.iter().zip(&expected);
            assert!(pairs.all(|(f, e)| is_near(f.0, e.0) && is_near(f.1, e.1)), "{found:?}, not {expected:?}");
        };
        near(wrong_at(2), [(100, 100), (0, -5_000), (0, 0)]);
        near(wrong_at(4), [(300, 300), (0, 0), (0, 0)]);
        near(wrong_at(6), [(300, 300), (0, 0), (0, 0)]);
        near(wrong_at(9), [(200, 200), (0, 0), (0, 0)]);
    }
}
