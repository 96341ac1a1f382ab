//! The workloads: the clients of a run, and their check at its end.
//!
//! | part | clients |
//! |---|---|
//! | `kafka` | producers and consumers that speak Kafka's protocol, over the simulated network |
//! | `servers` | those of whole servers |
//!
//! A new workload implements [`Workload`], and gets a line in [`of`]. It enters its operations into the history with
//! `Cluster::operation_invoked` and `operation_returned`, and the judge checks them there. `Monitor::measure_last_operation`
//! makes an operation count for the availability.

pub(crate) mod kafka;
pub(super) mod servers;

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;
use std::time::Duration;

use crate::check::Evidence;
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::{Answer, Cluster, NodeEvent};
use crate::sim::drivers::operator::Operator;
use crate::trace::Place;

/// The clients of a run.
pub(crate) trait Workload: fmt::Debug {
    /// Sets the first timers of the clients.
    fn start(&mut self, cluster: &mut Cluster<'_>);

    /// A `Timer::Client` of this client is due.
    fn on_timer(&mut self, cluster: &mut Cluster<'_>, client: usize);

    /// Handles the answer to a request of one of the clients.
    fn on_answer(&mut self, cluster: &mut Cluster<'_>, answer: Answer<'_>);

    /// The process of a node has ended, or its watch has begun or seen a key.
    fn on_node_event(&mut self, _host: HostId, _event: NodeEvent<'_>) {}

    /// The faults are over, and the clients shall finish their work.
    fn finish(&mut self, _cluster: &mut Cluster<'_>) {}

    /// Goes on with the check at the end. It is called again and again after the faults.
    fn check(&mut self, cluster: &mut Cluster<'_>, operator: Option<&Operator>) -> Check;

    /// Shows the random numbers that each client has of its own.
    fn visit_own_numbers(&mut self, _visit: &mut dyn FnMut(Place, &mut Prng)) {}

    /// The number of clients that have work left.
    fn unfinished(&self) -> usize {
        0
    }

    /// The longest time after the faults without a successful operation.
    fn patience(&self, plan: &Plan) -> Duration;
}

/// The state of a workload's check at the end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Check {
    Running,
    /// All its requests were answered. The judge has seen the answers.
    Done,
    /// The cluster does not answer, and the judge has seen why.
    GaveUp,
}

/// The workload that fits the cluster's nodes.
pub(super) fn of(cluster: &Cluster<'_>, server_draws: &Rc<RefCell<Prng>>) -> Box<dyn Workload> {
    let clients = kafka::planned_clients(cluster.plan(), cluster.decider(), cluster.hosts().len());
    if cluster.cores().evidence.is_of_server() && !cluster.cores().evidence.has(Evidence::KEYS) {
        return Box::new(servers::Starts);
    }
    if cluster.cores().evidence.is_of_server() {
        return Box::new(servers::KeyClients::new(clients.into_iter().map(|(_, work)| work), Rc::clone(server_draws)));
    }
    let mut clients = kafka::KafkaClients::new(cluster.plan(), clients);
    if cluster.cores().has_datagram_reads(cluster.plan()) {
        clients.read_tails();
    }
    Box::new(clients)
}
