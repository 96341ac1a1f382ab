//! The conditions of steps, and the nodes of a target that needs no draw.

use crate::check::Evidence;
use crate::ids::Offset;
use crate::scenario::script::{Condition, LeaderIs, Step, Target, WatermarkScope};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::script::script::{Armed, Script};
use crate::sim::hosts::{Host, Hosts};
use crate::sim::roster::Roster;
use crate::time::Instant;

/// All that a step can look at.
pub(super) struct Conditions<'w> {
    now: Instant,
    hosts: &'w Hosts,
    roster: &'w Roster,
    script: &'w Script,
    clients: usize,
    acknowledged_writes: u64,
    evidence: Evidence,
    has_joins: bool,
    /// That of the next step.
    leader_of: Option<&'w str>,
}

impl Script {
    pub(super) fn conditions<'w>(&'w self, cluster: &'w Cluster<'_>) -> Conditions<'w> {
        Conditions {
            now: cluster.now(),
            hosts: cluster.hosts(),
            roster: cluster.roster(),
            script: self,
            clients: cluster.clients().len(),
            acknowledged_writes: cluster.history().acknowledged_writes,
            evidence: cluster.cores().evidence,
            has_joins: cluster.membership().has_joins(),
            leader_of: cluster.plan().steps.get(self.next).and_then(|step| step.leader_of.as_deref()),
        }
    }
}

impl Conditions<'_> {
    /// The node that the next step means by `leader`.
    pub(super) fn leader(&self) -> Option<HostId> {
        self.leader_of.map_or_else(|| self.hosts.leader(), |partition| self.hosts.leader_of(partition))
    }

    pub(super) fn is_due(&self, step: &Step) -> bool {
        let armed = self.script.armed;
        let trigger = &step.trigger;
        self.now >= self.script.time_of(trigger)
            && trigger.when.as_ref().is_none_or(|condition| self.holds(condition, armed))
    }

    pub(super) fn holds(&self, condition: &Condition, armed: Armed) -> bool {
        let over = |least: Offset| self.high_watermark_is(&condition.on, |high_watermark| high_watermark > least);
        let at_least = |least: Offset| self.high_watermark_is(&condition.on, |high_watermark| high_watermark >= least);
        let starts_over = |least: Offset| self.holds_on(&condition.on, |host| self.hosts[host].log_start() > least);
        condition.high_watermark_over.is_none_or(|least| over(Offset(least)))
            && condition.high_watermark_gains.is_none_or(|gain| at_least(armed.high_watermark + gain))
            && condition.high_watermark_times.is_none_or(|times| at_least(Offset(armed.log_end.0 * times)))
            && condition.high_watermark_ahead_of.as_ref().is_none_or(|target| {
                let largest = |hosts: Vec<HostId>| hosts.iter().map(|host| self.high_watermark_of(*host)).max();
                self.nodes_of(target).is_some_and(|hosts| over(largest(hosts).unwrap_or_default()))
            })
            && condition.log_start_over.is_none_or(|least| starts_over(Offset(least)))
            && condition.log_start_ahead_of.as_ref().is_none_or(|target| {
                let largest = |hosts: Vec<HostId>| hosts.iter().map(|host| self.script.log_ends[host.index()]).max();
                self.nodes_of(target).is_some_and(|hosts| starts_over(largest(hosts).unwrap_or_default()))
            })
            && condition.acknowledged.is_none_or(|least| self.acknowledged_writes - armed.acknowledged_writes >= least)
            && condition.voters.is_none_or(|voters| self.roster.voters().len() as u64 == voters)
            && condition.leader.as_ref().is_none_or(|leader| self.leader_is(leader))
            && condition.elapsed.is_none_or(|elapsed| self.now.since(armed.at) >= elapsed)
    }

    fn high_watermark_is(&self, on: &WatermarkScope, holds: impl Fn(Offset) -> bool) -> bool {
        match on {
            WatermarkScope::Any => holds(self.script.largest()),
            _ => self.holds_on(on, |host| holds(self.high_watermark_of(host))),
        }
    }

    fn holds_on(&self, on: &WatermarkScope, holds: impl Fn(HostId) -> bool) -> bool {
        // The values of a process that is about to be replaced say nothing about the next one.
        let is_ready = |host: HostId| holds(host) && !self.hosts[host].is_about_to_restart();
        match on {
            WatermarkScope::Any => self.roster.nodes().any(&holds),
            // If all nodes are down, the condition would hold for none, and so at once.
            WatermarkScope::All => {
                let mut started = self.members().filter(|&host| self.hosts[host].is_started()).peekable();
                started.peek().is_some() && started.all(is_ready)
            }
            WatermarkScope::Majority => {
                self.roster.voters().iter().filter(|&&host| holds(host)).count() >= self.roster.majority()
            }
            WatermarkScope::Target(target) => self.nodes_of(target).is_some_and(|it| it.into_iter().all(is_ready)),
        }
    }

    /// The nodes that get the log.
    fn members(&self) -> impl Iterator<Item = HostId> {
        self.roster.nodes().filter(|&host| !self.has_joins || self.roster.is_voter(host))
    }

    /// The high watermark of a node; if it is down, the last one.
    fn high_watermark_of(&self, host: HostId) -> Offset {
        match self.hosts[host].view() {
            Some(view) => view.high_watermark.unwrap_or_default(),
            None => self.script.high_watermarks[host.index()],
        }
    }

    fn leader_is(&self, leader: &LeaderIs) -> bool {
        match leader {
            // A whole server does not name the leader that it follows.
            LeaderIs::Agreed if self.evidence.is_of_server() => self.leader().is_some(),
            LeaderIs::Agreed => {
                let Some(agreed) = self.leader().and_then(|leader| self.hosts[leader].view()) else {
                    return false;
                };
                self.members()
                    .filter(|&host| !self.hosts[host].is_paused)
                    .filter_map(|host| self.hosts[host].view())
                    .all(|view| self.evidence.is_led_by(&view, &agreed))
            }
            LeaderIs::One(target) => {
                self.leader().zip(self.nodes_of(target)).is_some_and(|(it, all)| all.contains(&it))
            }
            LeaderIs::Not(target) => {
                self.leader().zip(self.nodes_of(target)).is_some_and(|(it, all)| !all.contains(&it))
            }
        }
    }

    /// The nodes of a target that needs no draw. `None` if the target needs a leader, and no node leads.
    pub(super) fn nodes_of(&self, target: &Target) -> Option<Vec<HostId>> {
        let voters = self.roster.voters().iter().copied();
        let nodes = 0..self.hosts.len() as u32;
        Some(match target {
            Target::Leader => vec![self.leader()?],
            Target::Voters => voters.collect(),
            Target::Followers => {
                let leader = self.leader()?;
                voters.filter(|&host| host != leader).collect()
            }
            Target::Observers => self.roster.observers().collect(),
            Target::All | Target::Rest => nodes.map(HostId).collect(),
            Target::Majority => voters.take(self.roster.majority()).collect(),
            Target::Id(id) => nodes.contains(id).then_some(HostId(*id)).into_iter().collect(),
            Target::Name(name) => self.script.names.get(name).cloned().unwrap_or_default(),
            Target::List(targets) => targets.iter().map(|it| self.nodes_of(it)).collect::<Option<Vec<_>>>()?.concat(),
            Target::Clients(numbers) => {
                let is_meant = |number: &u32| numbers.is_empty() || numbers.contains(number);
                (0..self.clients as u32).filter(is_meant).map(|number| HostId(nodes.end + number)).collect()
            }
            Target::Any(from) => self.nodes_of(from)?,
        })
    }
}

impl Host {
    /// The log start of a node. Its files tell it also while the node is down, and for a core that does not report it.
    fn log_start(&self) -> Offset {
        self.disk.log_start().max(self.view().map_or(Offset::ZERO, |view| view.log_start))
    }
}
