//! The hosts without a node. After the nodes come the clients of the workload, then the operator, then the examiner.

use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::roster::Roster;

/// The numbers of these hosts.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClientHosts {
    nodes: usize,
    of_workload: usize,
    has_operator: bool,
}

impl ClientHosts {
    /// The clients of a plan. It has an operator if its voters may change.
    pub fn of(plan: &Plan) -> ClientHosts {
        ClientHosts {
            nodes: Roster::initial(plan).node_count(),
            of_workload: plan.workload.iter().map(|work| work.clients as usize).sum(),
            has_operator: plan.may_change_voters(),
        }
    }

    /// The number of clients, with the operator and without the examiner.
    pub fn len(self) -> usize {
        self.of_workload + usize::from(self.has_operator)
    }

    /// The host of the client with this number.
    pub fn host(self, client: usize) -> HostId {
        HostId((self.nodes + client) as u32)
    }

    /// The number of the client on this host.
    pub fn number(self, host: HostId) -> usize {
        host.index() - self.nodes
    }

    /// The number after those of the workload's clients.
    pub fn operator_number(self) -> usize {
        self.of_workload
    }

    /// The operator's host, if there is an operator.
    pub fn operator(self) -> Option<HostId> {
        self.has_operator.then(|| self.host(self.of_workload))
    }

    /// False in a world without an operator.
    pub fn is_operator(self, host: HostId) -> bool {
        self.operator() == Some(host)
    }

    /// The host after the last client. No fault cuts it off.
    pub fn examiner(self) -> HostId {
        self.host(self.len())
    }
}

/// Most clients in one world, the examiner included.
pub const CLIENTS_MAX: usize = crate::scenario::scenario::CLIENTS_MAX as usize + 1;
