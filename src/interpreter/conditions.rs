//! The conditions of steps, and the nodes of a target that needs no draw.

use crate::ids::Offset;
use crate::interpreter::HostId;
use crate::interpreter::cluster::{ClusterState, Process};
use crate::interpreter::progress::Progress;
use crate::scenario::script::{Condition, LeaderIs, Target, Trigger, WatermarkScope};

/// A cluster, as the next step sees it.
pub(super) struct Conditions<'a, Cluster> {
    pub cluster: &'a Cluster,
    pub progress: &'a Progress,
}

impl<Cluster: ClusterState> Conditions<'_, Cluster> {
    pub(super) fn is_due(&self, trigger: &Trigger) -> bool {
        self.cluster.now() >= self.progress.time_of(trigger)
            && trigger.when.as_ref().is_none_or(|condition| self.holds(condition))
    }

    pub(super) fn holds(&self, condition: &Condition) -> bool {
        let (cluster, armed) = (self.cluster, self.progress.armed);
        let over = |least: Offset| self.high_watermark_is(&condition.on, |high_watermark| high_watermark > least);
        let at_least = |least: Offset| self.high_watermark_is(&condition.on, |high_watermark| high_watermark >= least);
        let starts_over = |least: Offset| self.holds_on(&condition.on, |host| cluster.log_start(host) > least);
        let new_writes = cluster.acknowledged_writes() - armed.acknowledged_writes;
        condition.high_watermark_over.is_none_or(|least| over(Offset(least)))
            && condition.high_watermark_gains.is_none_or(|gain| at_least(armed.high_watermark + gain))
            && condition.high_watermark_times.is_none_or(|times| at_least(Offset(armed.log_end.0 * times)))
            && condition.high_watermark_ahead_of.as_ref().is_none_or(|target| {
                let largest = |hosts: Vec<HostId>| hosts.iter().map(|host| self.high_watermark_of(*host)).max();
                self.nodes_of(target).is_some_and(|hosts| over(largest(hosts).unwrap_or_default()))
            })
            && condition.log_start_over.is_none_or(|least| starts_over(Offset(least)))
            && condition.log_start_ahead_of.as_ref().is_none_or(|target| {
                let largest = |hosts: Vec<HostId>| hosts.iter().map(|host| self.progress.log_ends[host.index()]).max();
                self.nodes_of(target).is_some_and(|hosts| starts_over(largest(hosts).unwrap_or_default()))
            })
            && condition.acknowledged.is_none_or(|least| new_writes >= least)
            && condition.voters.is_none_or(|voters| cluster.voters().len() as u64 == voters)
            && condition.leader.as_ref().is_none_or(|leader| self.leader_is(leader))
            && condition.elapsed.is_none_or(|elapsed| cluster.now().since(armed.at) >= elapsed)
    }

    /// [`Self::hosts_of`] without the clients of regions.
    fn nodes_of(&self, target: &Target) -> Option<Vec<HostId>> {
        let mut hosts = self.hosts_of(target)?;
        hosts.retain(|host| host.index() < self.cluster.node_count());
        Some(hosts)
    }

    /// The hosts of a target that needs no draw. `None` if the target needs a leader, and no node leads.
    pub(super) fn hosts_of(&self, target: &Target) -> Option<Vec<HostId>> {
        let voters = self.cluster.voters().iter().copied();
        let nodes = 0..self.cluster.node_count() as u32;
        Some(match target {
            Target::Leader => vec![self.leader()?],
            Target::Voters => voters.collect(),
            Target::Followers => {
                let leader = self.leader()?;
                voters.filter(|&host| host != leader).collect()
            }
            Target::Observers => self.cluster.observers(),
            Target::All | Target::Rest => nodes.map(HostId).collect(),
            Target::Majority => voters.take(self.cluster.majority()).collect(),
            Target::Id(id) => nodes.contains(id).then_some(HostId(*id)).into_iter().collect(),
            Target::Name(name) => self.progress.names.get(name).cloned().unwrap_or_default(),
            Target::List(targets) => targets.iter().map(|it| self.hosts_of(it)).collect::<Option<Vec<_>>>()?.concat(),
            Target::Clients(numbers) => {
                let is_meant = |number: &u32| numbers.is_empty() || numbers.contains(number);
                let clients = 0..self.cluster.client_count() as u32;
                clients.filter(is_meant).map(|number| HostId(nodes.end + number)).collect()
            }
            Target::Any(from) => self.hosts_of(from)?,
            Target::RegionOf(of) => self.progress.regions_of(&self.hosts_of(of)?),
        })
    }

    /// The node that the next step means by `leader`.
    fn leader(&self) -> Option<HostId> {
        self.cluster.leader(self.progress.partition())
    }

    fn high_watermark_is(&self, on: &WatermarkScope, holds: impl Fn(Offset) -> bool) -> bool {
        match on {
            WatermarkScope::Any => holds(self.progress.largest()),
            _ => self.holds_on(on, |host| holds(self.high_watermark_of(host))),
        }
    }

    fn holds_on(&self, on: &WatermarkScope, holds: impl Fn(HostId) -> bool) -> bool {
        let cluster = self.cluster;
        // The values of a process that is about to be replaced say nothing about the next one.
        let is_ready = |host: HostId| holds(host) && cluster.process(host) != Process::Stopping { will_restart: true };
        match on {
            WatermarkScope::Any => cluster.nodes().any(&holds),
            // If all nodes are down, the condition would hold for none, and so at once.
            WatermarkScope::All => {
                let counts = |host: &HostId| cluster.gets_log(*host) && cluster.process(*host).is_started();
                let mut started = cluster.nodes().filter(counts).peekable();
                started.peek().is_some() && started.all(is_ready)
            }
            WatermarkScope::Majority => {
                cluster.voters().iter().filter(|&&host| holds(host)).count() >= cluster.majority()
            }
            WatermarkScope::Target(target) => self.nodes_of(target).is_some_and(|it| it.into_iter().all(is_ready)),
        }
    }

    /// The high watermark of a node; if it is down, the last one.
    fn high_watermark_of(&self, host: HostId) -> Offset {
        self.cluster.high_watermark(host).unwrap_or_else(|| self.progress.high_watermarks[host.index()])
    }

    fn leader_is(&self, demand: &LeaderIs) -> bool {
        let Some(leader) = self.leader() else { return false };
        match demand {
            LeaderIs::Agreed => self.cluster.agrees_on(leader),
            LeaderIs::One(target) => self.nodes_of(target).is_some_and(|all| all.contains(&leader)),
            LeaderIs::Not(target) => self.nodes_of(target).is_some_and(|all| !all.contains(&leader)),
        }
    }
}
