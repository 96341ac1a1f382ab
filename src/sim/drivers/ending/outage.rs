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
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::operator::Operator;
use crate::sim::hosts::PlannedRestart;
use crate::time::Instant;
use crate::trace::event::Act;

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

    /// The effect with which it begins, after all other faults have ended.
    pub fn effect(&self, cluster: &Cluster<'_>) -> Effect {
        let (host, restart) = (self.absent, PlannedRestart::ByStep);
        match self.kind {
            // Without power a node does not even refuse connections, which is the harder case. Not every core takes a power loss.
            Kind::Down if cluster.hosts()[host].is_started() => {
                let kind = if cluster.plan().faults.contains_key(&Fault::Power) { Fault::Power } else { Fault::Kill };
                Effect::Crash { host, kind, restart }
            }
            Kind::Down => Effect::KeepDown { host, restart, step: None },
            Kind::Paused => Effect::Pause { host, lasting: None },
            Kind::Isolated | Kind::CutFrom(_) => {
                let others = cluster.roster().nodes().filter(|&other| self.is_cut(host, other));
                let links = others.flat_map(|other| [(host, other), (other, host)]).collect();
                let kind = if self.kind == Kind::Isolated { Fault::Isolate } else { Fault::Cut };
                Effect::Cut { kind, links, lasting: None }
            }
        }
    }

    /// Its fault in words.
    pub fn fault(&self) -> Act {
        let node = self.absent.0;
        match self.kind {
            Kind::Down => Act::remark_on(node, "stays down"),
            Kind::Paused => Act::remark_on(node, "stays paused"),
            Kind::Isolated => Act::remark_on(node, "stays cut off"),
            Kind::CutFrom(leader) => {
                Act::remark([leader.0, node], format!("the link between n{} and n{node} stays cut", leader.0))
            }
        }
    }

    fn is_cut(&self, one: HostId, other: HostId) -> bool {
        let is_away = |peer| self.kind == Kind::Isolated || self.kind == Kind::CutFrom(peer);
        one != other && (one == self.absent && is_away(other) || other == self.absent && is_away(one))
    }
}

impl Ending {
    /// Draws the outage of this run, if it has one. In half of the cases it hits the leader.
    pub(crate) fn draw_outage(&self, cluster: &Cluster<'_>, operator: Option<&Operator>) -> Option<Outage> {
        let evidence = cluster.cores().evidence;
        // A core that counts a change when it applies it may need a majority of any earlier set.
        let knows_sets = !cluster.membership().may_change() || evidence.has(Evidence::WIRE);
        let is_judged = evidence.has(Evidence::PROGRESS) && knows_sets && self.settle.is_restful;
        if !cluster.plan().dense.outage || !is_judged || cluster.plan().beyond_budget {
            return None;
        }
        let (mut stream, leader) = (cluster.decider().stream("outage"), cluster.hosts().leader());
        let budget = Budget::of(cluster, operator);
        let dispensable: Vec<HostId> = cluster.roster().nodes().filter(|&node| budget.may_stay_away(node)).collect();
        let first = leader.filter(|leader| dispensable.contains(leader) && !stream.chance(1, 2));
        let absent = first.or_else(|| dispensable.get(stream.index(dispensable.len().max(1))).copied())?;
        let mut kinds = vec![Kind::Down, Kind::Isolated];
        kinds.extend(cluster.hosts()[absent].is_up().then_some(Kind::Paused));
        // Without pre-votes, the node at the cut link deposes every leader that it cannot hear.
        let is_harmless = |node| {
            cluster.cores().hello(node).is_none()
                || cluster.cores().promises(cluster.plan(), node, Promise::HarmlessIsolation)
        };
        let may_cut = cluster.plan().settings.old_voters == 0
            && !cluster.membership().may_change()
            && cluster.roster().nodes().all(is_harmless);
        kinds.extend(
            leader.filter(|leader| may_cut && *leader != absent && dispensable.contains(leader)).map(Kind::CutFrom),
        );
        let kind = kinds[stream.index(kinds.len())];
        let is_there = |&node: &HostId| node != absent || matches!(kind, Kind::CutFrom(_));
        let sound = cluster.roster().nodes().filter(is_there).filter(|&node| budget.can_vote(node)).collect();
        Some(Outage { absent, kind, sound, began: cluster.now(), goal: None, slowest: (Offset::ZERO, cluster.now()) })
    }

    /// Returns whether the last fault must end: the sound nodes have reached their goal, or their time is over.
    pub(crate) fn follow_outage(&mut self, cluster: &mut Cluster<'_>) -> bool {
        let Some(mut outage) = self.outage.take() else { return false };
        let view = |node: HostId| cluster.hosts()[node].view();
        // A node that has recovered meanwhile may lead, too.
        let others = cluster.roster().nodes().filter(|node| *node != outage.absent || outage.sound.contains(node));
        let leaders = others.filter_map(|node| Some((node, view(node)?)));
        let leader = leaders.filter(|(_, view)| view.role == RoleKind::Leader).max_by_key(|(_, view)| view.epoch);
        // Within this time, a leader without a majority has stepped down, and its followers have given it up.
        let has_lasted = cluster.now().since(outage.began) >= cluster.plan().settings.fetch_timeout * 2;
        if let Some((_, led)) =
            leader.filter(|(_, led)| has_lasted && outage.goal.is_none_or(|goal| goal.0 != led.epoch))
        {
            outage.goal = Some((led.epoch, led.log_end));
        }
        let reached = |view: View<'_>| {
            let follows = leader.is_some_and(|(_, led)| cluster.cores().evidence.is_led_by(&view, &led));
            follows && outage.goal.is_some_and(|(_, end)| view.high_watermark >= Some(end))
        };
        let demanded =
            outage.sound.iter().filter(|&&node| leader.is_none_or(|(leader, _)| !outage.is_cut(leader, node)));
        let behind = demanded.clone().copied().find(|&node| !view(node).is_some_and(reached));
        let slowest = demanded.filter_map(|&node| view(node)).map(|view| view.log_end).min().unwrap_or_default();
        if slowest > outage.slowest.0 {
            outage.slowest = (slowest, cluster.now());
        }
        if behind.is_some() && !self.settle.is_outage_overdue(cluster, outage.began, outage.slowest.1) {
            self.outage = Some(outage);
            return false;
        }
        let (fault, waited) = (outage.fault().to_string(), cluster.now().since(outage.began));
        let end = OutageEnd {
            fault,
            waited,
            leader: leader.map(|(_, led)| led.key.id),
            goal: outage.goal.map(|goal| goal.1),
            is_behind: behind.is_some(),
        };
        cluster.show(Some(behind.unwrap_or(outage.absent)), ObservedEvent::OutageEnded(&end));
        let goes_on = !cluster.monitor().run_judge().is_over();
        if goes_on {
            cluster.note(|| Act::remark([outage.absent.0], format!("the outage of n{} is over", outage.absent.0)));
        }
        goes_on
    }
}
