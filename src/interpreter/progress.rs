//! The progress of a scenario's steps, and the values with which their conditions are compared.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::ids::Offset;
use crate::interpreter::HostId;
use crate::interpreter::cluster::ClusterState;
use crate::interpreter::conditions::Conditions;
use crate::interpreter::routes::hosts_of;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Target, Trigger};
use crate::sort::IntoMap;
use crate::time::Instant;

#[derive(Debug)]
pub(crate) struct Progress {
    /// The next step.
    pub(super) next: usize,
    steps: usize,
    pub(super) armed: Armed,
    /// The hosts of each role and region, and those that steps have named.
    pub(super) names: BTreeMap<String, Vec<HostId>>,
    /// The nodes and clients of each region.
    regions: Vec<Vec<HostId>>,
    /// The names that stand for whole regions.
    region_names: BTreeSet<String>,
    /// The partition whose leader each step means by `leader`, by the index of the step.
    partitions: BTreeMap<usize, String>,
    /// The largest high watermark that each node has reached.
    pub(super) high_watermarks: Vec<Offset>,
    /// The last log end of each node.
    pub(super) log_ends: Vec<Offset>,
    /// The largest log end that any node has reached.
    log_end: Offset,
    /// Whether a condition waits for acknowledged writes.
    counts_writes: bool,
}

/// The values at the time of the previous step, with which conditions are compared.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Armed {
    pub at: Instant,
    pub high_watermark: Offset,
    pub log_end: Offset,
    pub acknowledged_writes: u64,
}

impl Progress {
    /// Before the first step.
    pub fn new(plan: &Plan) -> Progress {
        let nodes = plan.node_count() as usize;
        let partitions = plan.steps.iter().enumerate().filter_map(|(index, it)| Some((index, it.leader_of.clone()?)));
        let roles = plan.roles_with_ids().map(|(role, ids)| (role.name.clone(), ids.map(HostId).collect()));
        let regions = Vec::from_iter(plan.regions.iter().map(|region| hosts_of(plan, region)));
        let region_names = plan.regions.iter().map(|region| region.name.clone());
        Progress {
            next: 0,
            steps: plan.steps.len(),
            armed: Armed::default(),
            names: roles.chain(region_names.clone().zip(regions.clone())).into_map(),
            regions,
            region_names: region_names.collect(),
            partitions: partitions.collect(),
            high_watermarks: vec![Offset::ZERO; nodes],
            log_ends: vec![Offset::ZERO; nodes],
            log_end: Offset::ZERO,
            counts_writes: plan.conditions().any(|condition| condition.acknowledged.is_some()),
        }
    }

    /// Records the high watermark and the log end of a node.
    pub fn reached(&mut self, host: HostId, high_watermark: Option<Offset>, log_end: Offset) {
        let largest = &mut self.high_watermarks[host.index()];
        *largest = (*largest).max(high_watermark.unwrap_or_default());
        self.log_ends[host.index()] = log_end;
        self.log_end = self.log_end.max(log_end);
    }

    /// Gives a name to the hosts that this target has at present.
    pub(super) fn bind(&mut self, name: &str, target: &Target, hosts: Vec<HostId>) {
        match self.is_region(target) {
            true => self.region_names.insert(name.to_owned()),
            false => self.region_names.remove(name),
        };
        self.names.insert(name.to_owned(), hosts);
    }

    /// Whether a target has a whole region, and so its clients.
    pub(super) fn is_region(&self, target: &Target) -> bool {
        match target {
            Target::RegionOf(_) => true,
            Target::Name(name) => self.region_names.contains(name),
            Target::List(targets) => targets.iter().any(|target| self.is_region(target)),
            _ => false,
        }
    }

    /// The hosts of all regions that have one of these hosts.
    pub(super) fn regions_of(&self, hosts: &[HostId]) -> Vec<HostId> {
        let is_meant = |region: &&Vec<HostId>| hosts.iter().any(|host| region.contains(host));
        self.regions.iter().filter(is_meant).flatten().copied().collect()
    }

    /// A step has acted. The conditions of the next one count from here.
    pub(super) fn advance(&mut self, now: Instant, acknowledged_writes: u64) {
        self.next += 1;
        self.armed = Armed { at: now, high_watermark: self.largest(), log_end: self.log_end, acknowledged_writes };
    }

    /// The index of the step that acts or waits.
    pub fn present_step(&self) -> usize {
        self.next
    }

    /// Whether all steps are done.
    pub fn is_done(&self) -> bool {
        self.next >= self.steps
    }

    /// Whether all steps are done, and `until` holds. Without `until`, `duration` takes its place.
    pub fn has_reached_goal(&self, cluster: &impl ClusterState, plan: &Plan) -> bool {
        self.is_done()
            && match &plan.until {
                Some(until) => Conditions { cluster, progress: self }.holds(until),
                None => cluster.now() >= Instant::ZERO + plan.duration,
            }
    }

    /// The time from which the wait of the next step counts as too long: its own time has come, and `duration` is over.
    pub fn could_act_at(&self, plan: &Plan) -> Option<Instant> {
        let trigger = &plan.steps.get(self.next)?.trigger;
        Some(self.time_of(trigger).max(Instant::ZERO + plan.duration))
    }

    /// The time for which a step waits, if it waits for one.
    pub fn time_of(&self, trigger: &Trigger) -> Instant {
        let after = self.armed.at + trigger.after.unwrap_or_default();
        after.max(Instant::ZERO + trigger.at.unwrap_or_default())
    }

    /// The progress, for messages. So many writes were acknowledged since the start of the run.
    pub fn words(&self, acknowledged_writes: u64) -> String {
        let done = format!("{} of {} steps done", self.next, self.steps);
        match self.counts_writes {
            true => {
                format!("{done}, {} writes acknowledged since", acknowledged_writes - self.armed.acknowledged_writes)
            }
            false => format!("{done}, largest high watermark {}, log end {}", self.largest(), self.log_end),
        }
    }

    pub(super) fn largest(&self) -> Offset {
        self.high_watermarks.iter().copied().max().unwrap_or_default()
    }

    pub(super) fn partition(&self) -> Option<&str> {
        self.partitions.get(&self.next).map(String::as_str)
    }
}

/// The interval at which a driver checks the condition of the next step.
pub(crate) const SCRIPT_POLL: Duration = Duration::from_millis(2);
