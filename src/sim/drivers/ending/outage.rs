//! The outage: one fault that stays when the others end, until the rest of the cluster has shown that it goes on.
//!
//! A healing of all faults rescues a node that waits for one particular peer. So a node stays down, paused or cut off, or the link
//! between the leader and one follower stays cut. The other nodes must elect a leader, and get and commit its log. The clients go
//! on meanwhile. Only then does the last fault end.
//!
//! There is an outage only if the other voters are a sound majority of every voter set that may count. A node with a lost or
//! damaged disk may need all voters, so nothing is demanded of it.

use crate::check::Evidence;
use crate::check::event::{ObservedEvent, OutageEnd};
use crate::ids::{Epoch, Offset};
use crate::raft::{RoleKind, View};
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::foreign::declared::Promise;
use crate::sim::world::World;
use crate::time::Instant;

/// An outage that lasts.
#[derive(Debug)]
pub(crate) struct Outage {
    pub absent: HostId,
    kind: Kind,
    /// The nodes that must go on.
    sound: Vec<HostId>,
    began: Instant,
    /// The epoch of the leader, and the end of its log when it was first seen. All sound nodes must commit up to there.
    goal: Option<(Epoch, Offset)>,
    /// The highest log end that the slowest sound node has had, and since when.
    slowest: (Offset, Instant),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Down,
    Paused,
    Isolated,
    /// Only the link to this leader is cut.
    CutFrom(HostId),
}

impl Outage {
    /// Whether the healing leaves this node down.
    pub fn keeps_down(&self, host: HostId) -> bool {
        (self.absent, self.kind) == (host, Kind::Down)
    }

    fn fault(&self) -> String {
        let node = self.absent.0;
        match self.kind {
            Kind::Down => format!("n{node} stays down"),
            Kind::Paused => format!("n{node} stays paused"),
            Kind::Isolated => format!("n{node} stays cut off"),
            Kind::CutFrom(leader) => format!("the link between n{} and n{node} stays cut", leader.0),
        }
    }

    fn is_cut(&self, one: HostId, other: HostId) -> bool {
        let is_away = |peer| self.kind == Kind::Isolated || self.kind == Kind::CutFrom(peer);
        one != other && (one == self.absent && is_away(other) || other == self.absent && is_away(one))
    }
}

impl World<'_> {
    /// Draws the outage of this run, if it has one. In half of the cases it hits the leader.
    pub(super) fn draw_outage(&self) -> Option<Outage> {
        let evidence = self.foreign_nodes.evidence;
        // A core that counts a change when it applies it may need a majority of any earlier set.
        let knows_sets = !self.membership.may_change() || evidence.has(Evidence::WIRE);
        let is_judged = evidence.has(Evidence::PROGRESS) && knows_sets && self.ending.settle.is_restful;
        if !self.plan.dense.outage || !is_judged || self.plan.beyond_budget {
            return None;
        }
        let (mut stream, leader) = (self.decider.stream("outage"), self.hosts.leader());
        let dispensable: Vec<HostId> = self.roster.nodes().filter(|&node| self.may_stay_away(node)).collect();
        let first = leader.filter(|leader| dispensable.contains(leader) && !stream.chance(1, 2));
        let absent = first.or_else(|| dispensable.get(stream.index(dispensable.len().max(1))).copied())?;
        let mut kinds = vec![Kind::Down, Kind::Isolated];
        kinds.extend(self.hosts[absent].is_up().then_some(Kind::Paused));
        // Without pre-votes, the node at the cut link deposes every leader that it cannot hear.
        let is_harmless = |node| {
            self.foreign_nodes.hello(node).is_none()
                || self.foreign_nodes.promises(&self.plan, node, Promise::HarmlessIsolation)
        };
        let may_cut =
            self.plan.settings.old_voters == 0 && !self.membership.may_change() && self.roster.nodes().all(is_harmless);
        kinds.extend(
            leader.filter(|leader| may_cut && *leader != absent && dispensable.contains(leader)).map(Kind::CutFrom),
        );
        let kind = kinds[stream.index(kinds.len())];
        let is_there = |&node: &HostId| node != absent || matches!(kind, Kind::CutFrom(_));
        let sound = self.roster.nodes().filter(is_there).filter(|&node| self.can_vote(node)).collect();
        Some(Outage { absent, kind, sound, began: self.now, goal: None, slowest: (Offset::ZERO, self.now) })
    }

    /// Injects the fault of the outage, after all others have ended.
    pub(super) fn begin_outage(&mut self, outage: Outage) {
        self.recorder.fault(self.now, None, || outage.fault());
        let absent = outage.absent;
        match outage.kind {
            Kind::Down if self.hosts[absent].is_started() => self.power_off_or_kill(absent),
            // A start may be scheduled.
            Kind::Down => self.hosts[absent].incarnation += 1,
            Kind::Paused => self.hosts[absent].pause(&mut self.queue, self.now, None),
            Kind::Isolated | Kind::CutFrom(_) => {
                for other in self.roster.nodes().filter(|&other| outage.is_cut(absent, other)) {
                    self.network.cut(absent, other);
                    self.network.cut(other, absent);
                }
            }
        }
        self.ending.outage = Some(outage);
    }

    /// Without power a node does not even refuse connections, which is the harder case. Not every core takes a power loss.
    fn power_off_or_kill(&mut self, host: HostId) {
        match self.plan.faults.contains_key(&Fault::Power) {
            true => self.power_off(host),
            false => self.kill(host),
        }
    }

    /// Ends the outage when the sound nodes have reached their goal, or when their time is over.
    pub(crate) fn follow_outage(&mut self) {
        let Some(mut outage) = self.ending.outage.take() else { return };
        let view = |node: HostId| self.hosts[node].view();
        // A node that has recovered meanwhile may lead, too.
        let others = self.roster.nodes().filter(|node| *node != outage.absent || outage.sound.contains(node));
        let leaders = others.filter_map(|node| Some((node, view(node)?)));
        let leader = leaders.filter(|(_, view)| view.role == RoleKind::Leader).max_by_key(|(_, view)| view.epoch);
        // Within this time, a leader without a majority has stepped down, and its followers have given it up.
        let has_lasted = self.now.since(outage.began) >= self.plan.settings.fetch_timeout * 2;
        if let Some((_, led)) =
            leader.filter(|(_, led)| has_lasted && outage.goal.is_none_or(|goal| goal.0 != led.epoch))
        {
            outage.goal = Some((led.epoch, led.log_end));
        }
        let reached = |view: View<'_>| {
            let follows = leader.is_some_and(|(_, led)| self.foreign_nodes.evidence.is_led_by(&view, &led));
            follows && outage.goal.is_some_and(|(_, end)| view.high_watermark >= Some(end))
        };
        let demanded =
            outage.sound.iter().filter(|&&node| leader.is_none_or(|(leader, _)| !outage.is_cut(leader, node)));
        let behind = demanded.clone().copied().find(|&node| !view(node).is_some_and(reached));
        let slowest = demanded.filter_map(|&node| view(node)).map(|view| view.log_end).min().unwrap_or_default();
        if slowest > outage.slowest.0 {
            outage.slowest = (slowest, self.now);
        }
        if behind.is_some() && !self.ending.settle.is_outage_overdue(self.now, outage.began, outage.slowest.1) {
            self.ending.outage = Some(outage);
            return;
        }
        let (fault, waited) = (outage.fault(), self.now.since(outage.began));
        let end = OutageEnd {
            fault,
            waited,
            leader: leader.map(|(_, led)| led.key.id),
            goal: outage.goal.map(|goal| goal.1),
            is_behind: behind.is_some(),
        };
        self.run_judge.show(
            &self.hosts,
            self.now,
            Some(behind.unwrap_or(outage.absent)),
            ObservedEvent::OutageEnded(&end),
        );
        if !self.run_judge.is_over() {
            self.recorder.fault(self.now, None, || format!("the outage of n{} is over", outage.absent.0));
            self.heal_all_but(None);
        }
    }
}
