//! The workload that the author of a server has written. It runs beside the clients that put and get.
//!
//! The first client sets it up, once the cluster is set up. Until the faults are over, each client then runs one operation after
//! the other. The check follows the audit, at each client in turn. A set-up or a check that ends with an error is repeated.

use std::time::Duration;

use crate::check::server_event::ServerEvent;
use crate::digest::Digest;
use crate::history::availability::Pace;
use crate::prng::Prng;
use crate::sim::adapter_protocol::server_calls::Reply;
use crate::sim::adapter_protocol::workload::DrawnWorkload;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::client_machines::WorkloadRequest;
use crate::sim::drivers::workload::Check;
use crate::sim::drivers::workload::servers::patience_with_servers;
use crate::sim::scheduled::Timer;
use crate::time::Instant;

#[derive(Debug)]
pub(crate) struct AuthoredClients {
    workload: DrawnWorkload,
    pub(crate) draws: Prng,
    /// By client: when it invoked its last operation.
    invoked_at: Vec<Instant>,
    is_set_up: bool,
    /// The number of clients whose check has succeeded.
    checked: usize,
    /// When the audit ended, or since then a set-up or a check last succeeded.
    progressed_at: Option<Instant>,
    /// The error of the last set-up or check, and the earliest time of the next one.
    error: Option<String>,
    next_at: Instant,
}

impl AuthoredClients {
    /// `None` if the run has no such workload.
    pub(crate) fn of(cluster: &Cluster<'_>) -> Option<AuthoredClients> {
        let workload = cluster.authored_workload().filter(|_| cluster.clients().operator_number() > 0)?;
        Some(AuthoredClients {
            is_set_up: !workload.has_set_up,
            workload,
            draws: Prng::new(cluster.plan().seed, Digest::of(b"authored workload")),
            invoked_at: Vec::new(),
            checked: 0,
            progressed_at: None,
            error: None,
            next_at: Instant::ZERO,
        })
    }

    /// Starts the clients' machines.
    pub(crate) fn start(&mut self, cluster: &mut Cluster<'_>) {
        self.invoked_at = vec![Instant::ZERO; cluster.start_client_machines(&self.workload)];
        (0..self.invoked_at.len()).for_each(|client| self.schedule(cluster, client));
    }

    /// Lets an idle client run its next request.
    pub(crate) fn on_timer(&mut self, cluster: &mut Cluster<'_>, client: usize) {
        if cluster.is_healed() {
            return;
        }
        self.invoked_at[client] = cluster.now();
        let has_served = cluster.roster().members().any(|node| cluster.servers().node(node).was_ready);
        let request = match self.is_set_up {
            _ if !has_served || cluster.needs_set_up() => None,
            false => (client == 0 && cluster.now() >= self.next_at).then_some(WorkloadRequest::SetUp),
            true => self.draw_operation(),
        };
        match request {
            Some(operation @ WorkloadRequest::Operation { .. }) => {
                cluster.request_of_client(client, operation);
                let pace = Pace::of_pauses(cluster.now(), self.interval(), self.interval());
                cluster.monitor_mut().measure_last_operation(pace);
            }
            Some(request) => cluster.request_of_client(client, request),
            None => self.schedule(cluster, client),
        }
    }

    /// A request of this client has ended.
    pub(crate) fn on_ended(
        &mut self,
        cluster: &mut Cluster<'_>,
        client: usize,
        request: &WorkloadRequest,
        reply: &Reply,
    ) {
        match (request, reply) {
            (WorkloadRequest::Operation { .. }, _) => {}
            (_, Reply::Done) => {
                self.is_set_up = true;
                self.checked += usize::from(*request == WorkloadRequest::Check);
                self.progressed_at = self.progressed_at.map(|_| cluster.now());
            }
            _ => (self.error, self.next_at) = (reply.error(), cluster.now() + cluster.plan().settings.election_timeout),
        }
        if !cluster.is_healed() {
            self.schedule(cluster, client);
        }
    }

    /// Whether [`Self::check`] has been called.
    pub(crate) fn is_checking(&self) -> bool {
        self.progressed_at.is_some()
    }

    /// Goes on with the check. It is called again and again after the audit.
    pub(crate) fn check(&mut self, cluster: &mut Cluster<'_>) -> Check {
        let waited = cluster.now().since(*self.progressed_at.get_or_insert(cluster.now()));
        if cluster.servers().has_open_workload_requests() {
            return Check::Running;
        }
        let request = match self.is_set_up {
            false => WorkloadRequest::SetUp,
            true if self.workload.has_check && self.checked < self.invoked_at.len() => WorkloadRequest::Check,
            true => return Check::Done,
        };
        if waited > patience_with_servers(cluster) {
            let (waited, error) = (Duration::from_secs(waited.as_secs()), self.error.as_deref());
            cluster.show_server(None, ServerEvent::NotServed { request: request.name(), waited, error });
            return Check::GaveUp;
        }
        if cluster.now() >= self.next_at {
            cluster.request_of_client(self.checked, request);
        }
        Check::Running
    }

    /// `None` if all operations are off.
    fn draw_operation(&mut self) -> Option<WorkloadRequest> {
        let total: u64 = self.workload.weights.iter().map(|(_, weight)| weight).sum();
        let mut rest = self.draws.below(total.max(1));
        for (name, weight) in &self.workload.weights {
            if rest < *weight {
                return Some(WorkloadRequest::Operation { name: name.clone() });
            }
            rest -= weight;
        }
        None
    }

    /// The mean time between two operations of one client.
    fn interval(&self) -> Duration {
        Duration::from_nanos(1_000_000_000 * self.invoked_at.len() as u64 / self.workload.operations_per_second)
    }

    /// The pace counts from the client's last invocation.
    fn schedule(&mut self, cluster: &mut Cluster<'_>, client: usize) {
        let pace_nanos = self.interval().as_nanos() as u64;
        let at = self.invoked_at[client] + Duration::from_nanos(self.draws.below(2 * pace_nanos + 1));
        cluster.set_timer(at.max(cluster.now() + PAUSE_MIN), Timer::AuthoredClient(client as u32));
    }
}

/// Between the end of a request and the client's next one. A request may take no time.
const PAUSE_MIN: Duration = Duration::from_micros(100);
