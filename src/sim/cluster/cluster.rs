//! The state of a cluster. Only this folder can change it. Drivers read it through the methods of this file.

use std::rc::Rc;

use crate::check::Evidence;
use crate::log::SnapshotSettings;
use crate::node::output::Output;
use crate::scenario::bandwidth::Bandwidth;
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::client_hosts::{CLIENTS_MAX, ClientHosts};
use crate::sim::cluster::adapter_nodes::servers::Servers;
use crate::sim::cluster::data_limit::DataLimit;
use crate::sim::cluster::faults::Faults;
use crate::sim::cluster::snapshots::snapshot_settings;
use crate::sim::decide::Decider;
use crate::sim::hosts::Hosts;
use crate::sim::membership::Membership;
use crate::sim::monitor::Monitor;
use crate::sim::net::Network;
use crate::sim::queue::Queue;
use crate::sim::roster::Roster;
use crate::sim::scheduled::Scheduled;
use crate::sim::{HostId, NODES_MAX};
use crate::time::Instant;
use crate::trace::recorder::{Recorder, Trace};

/// The simulated machines and their network.
#[derive(Debug)]
pub(crate) struct Cluster<'p> {
    /// The plan, without the changes of voters that the cores cannot follow.
    pub(super) plan: Rc<Plan>,
    /// The settings of snapshots with which every node starts.
    pub(super) snapshots: SnapshotSettings,
    pub(super) now: Instant,
    pub(super) queue: Queue<Scheduled>,
    pub(super) decider: Decider,

    pub(super) hosts: Hosts,
    pub(super) clients: ClientHosts,
    pub(super) roster: Roster,
    pub(super) membership: Membership,
    pub(super) network: Network,
    /// That of the plan, until the last checks.
    pub(super) disk_bandwidth: Option<Bandwidth>,
    pub(super) foreign_nodes: ForeignNodes<'p>,
    /// Only if the nodes are whole servers.
    pub(super) servers: Option<Box<Servers>>,
    pub(super) faults: Faults,
    pub(super) monitor: Monitor,
    pub(super) data_limit: DataLimit,

    /// The outputs of the step under way.
    pub(super) outputs: Vec<Output>,
}

/// The `ClusterView` of a cluster. It borrows single fields, so the monitor can change at the same time.
macro_rules! view_of {
    ($cluster:expr) => {
        &$crate::sim::monitor::ClusterView {
            now: $cluster.now,
            is_healed: $cluster.faults.healed_at.is_some(),
            plan: &$cluster.plan,
            snapshots: &$cluster.snapshots,
            hosts: &$cluster.hosts,
            cores: &$cluster.foreign_nodes,
            clients: &$cluster.clients,
            roster: &$cluster.roster,
            membership: &$cluster.membership,
            network: &$cluster.network,
        }
    };
}

pub(super) use view_of;

impl<'p> Cluster<'p> {
    /// A cluster at time zero: machines with empty disks, switched off.
    pub fn new(plan: &Plan, trace: Trace, foreign_nodes: ForeignNodes<'p>) -> Cluster<'p> {
        let mut plan = plan.clone();
        foreign_nodes.fit_quorum(&mut plan);
        plan.use_longest_settings();
        let (roster, clients, decider) = (Roster::initial(&plan), ClientHosts::of(&plan), Decider::of(&plan, trace));
        assert!(roster.node_count() <= NODES_MAX, "a world holds at most {NODES_MAX} nodes");
        assert!(clients.operator_number() < CLIENTS_MAX, "a world holds at most {CLIENTS_MAX} clients");
        let mut hosts = Hosts::new(&plan, &decider);
        if plan.dense.mixed_settings && !foreign_nodes.has_any() {
            hosts.mix_settings(&plan);
        }
        let mut cluster = Cluster {
            snapshots: snapshot_settings(&plan, &foreign_nodes),
            now: Instant::ZERO,
            queue: Queue::new(plan.shuffle_ties.then(|| decider.stream("ties"))),
            membership: Membership::new(&plan, &hosts, foreign_nodes.evidence),
            // One client more: the examiner.
            network: Network::new(&plan, &decider, clients.len() + 1),
            disk_bandwidth: plan.settings.disk_bandwidth,
            servers: foreign_nodes.evidence.is_of_server().then(|| Box::new(Servers::new(&plan))),
            faults: Faults::new(&decider, trace),
            monitor: Monitor::new(&plan, &decider, trace),
            data_limit: DataLimit::default(),
            outputs: Vec::with_capacity(32),
            plan: Rc::new(plan),
            decider,
            hosts,
            clients,
            foreign_nodes,
            roster,
        };
        if let Some(odds) = cluster.plan.dense.held {
            let includes_clients = cluster.foreign_nodes.has_streams(HostId(0));
            cluster.network.hold_packets(odds, cluster.plan.settings.election_timeout, includes_clients);
        }
        cluster.monitor.run_judge_mut().prepare(view_of!(cluster));
        if cluster.plan.datagram && !cluster.foreign_nodes.evidence.has(Evidence::WIRE) {
            cluster.network.hold_copies(cluster.plan.settings.election_timeout * ELECTIONS_HELD);
        }
        cluster
    }

    /// Gives up the machines, the cores and the trace, at the end of a run.
    pub fn into_parts(self) -> (Hosts, ForeignNodes<'p>, Recorder) {
        (self.hosts, self.foreign_nodes, self.monitor.into_recorder())
    }

    /// The simulated time, without any clock's error.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// The plan, as the cores can play it. Its `settings` have the longest timeouts of any node.
    pub fn plan(&self) -> &Rc<Plan> {
        &self.plan
    }

    /// The settings of snapshots with which every node starts.
    pub fn snapshots(&self) -> SnapshotSettings {
        self.snapshots
    }

    /// The events to come.
    pub fn queue(&self) -> &Queue<Scheduled> {
        &self.queue
    }

    /// The source of the run's random choices.
    pub fn decider(&self) -> &Decider {
        &self.decider
    }

    /// The machines with nodes.
    pub fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// The machines without nodes.
    pub fn clients(&self) -> ClientHosts {
        self.clients
    }

    /// The voters and the observers.
    pub fn roster(&self) -> &Roster {
        &self.roster
    }

    /// The keys of the committed voters, and how they may change.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// The links and connections.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The cores of the nodes that another program plays.
    pub fn cores(&self) -> &ForeignNodes<'p> {
        &self.foreign_nodes
    }

    /// The faults in force, and the record of those that took effect.
    pub fn faults(&self) -> &Faults {
        &self.faults
    }

    /// Whether the faults are over.
    pub fn is_healed(&self) -> bool {
        self.faults.healed_at.is_some()
    }

    /// All that is known of the run so far.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }
}

/// The longest delay of a message's second copy, in election timeouts.
const ELECTIONS_HELD: u32 = 8;
