//! The addresses of the nodes, and the node that a connection to an address reaches.
//!
//! All nodes use the same ports, so an address is a host name:
//!
//! | host | reaches |
//! |---|---|
//! | `n3` | the node that listens there; at first node 3 |
//! | `new1` | the same for an address to which a node has moved |
//! | `quorum` | all nodes in turn, one for each connection of a process |
//! | `localhost` | the node that connects |
//! | `node3` | node 3 at any address. Clients use these names, because they do not restart after a move |
//!
//! **Invariant.** No two nodes listen at one address.

use std::sync::Arc;

use crate::ids::{Endpoint, Listener};
use crate::scenario::drawn::Plan;
use crate::scenario::script::Advertised;
use crate::sim::HostId;
use crate::sim::hosts::config::{CLIENT_PORT, PORT, listener};
use crate::sim::hosts::{Host, Hosts};
use crate::sim::net::Acceptor;

/// The addresses of one machine, and those in its configuration.
#[derive(Clone, Debug)]
pub(crate) struct Addresses {
    pub listens_at: Arc<str>,
    pub advertised: Advertised,
    /// The addresses that all nodes had when the process started, by id.
    pub configured: Vec<Arc<str>>,
    pub moves: u32,
    /// Whether its configuration names no other bootstrap server than itself.
    pub is_own_bootstrap: bool,
    /// The number of connections that the process has opened to the bootstrap name.
    name_turn: usize,
}

impl Addresses {
    /// The address with which a node begins a run.
    pub fn first(plan: &Plan, host: HostId) -> Addresses {
        let listens_at = listener(host).endpoint.host;
        let is_own_bootstrap = plan.quorum.own_bootstrap && host == HostId(0);
        Addresses {
            listens_at,
            advertised: Advertised::Own,
            configured: Vec::new(),
            moves: 0,
            is_own_bootstrap,
            name_turn: 0,
        }
    }
}

impl Host {
    /// The listener at which peers really reach the node.
    pub fn peer_listener(&self) -> Listener {
        at_host(&self.addresses.listens_at, listener(self.id))
    }

    /// The listener that the process has in its configuration for this node.
    pub fn configured_listener(&self, node: HostId) -> Listener {
        at_host(&self.addresses.configured[node.index()], listener(node))
    }

    /// The host of the listeners that the process advertises.
    pub fn advertised_host(&self) -> Arc<str> {
        self.host_advertised_as(self.addresses.advertised)
    }

    /// The host that the node advertises with this setting.
    pub fn host_advertised_as(&self, advertised: Advertised) -> Arc<str> {
        let Addresses { listens_at, configured, .. } = &self.addresses;
        match advertised {
            Advertised::Own => listens_at.clone(),
            // The server takes the host from the static list.
            Advertised::NoHost if self.identity.has_list => listens_at.clone(),
            Advertised::NoHost | Advertised::Localhost => LOCALHOST.into(),
            Advertised::Unreachable => format!("unreachable{}", self.id.0).into(),
            Advertised::OtherNode => configured[(self.id.index() + 1) % configured.len()].clone(),
        }
    }

    /// The bootstrap servers of the process.
    pub fn bootstrap_servers(&self, plan: &Plan) -> Vec<Endpoint> {
        match plan.quorum.bootstrap_name {
            _ if self.addresses.is_own_bootstrap => vec![self.peer_listener().endpoint],
            true => vec![Endpoint::new(BOOTSTRAP_NAME, PORT)],
            false => self.addresses.configured.iter().map(|host| Endpoint::new(host, PORT)).collect(),
        }
    }
}

impl Hosts {
    /// Gives a process that starts the present addresses of all nodes.
    pub fn configure_addresses(&mut self, host: HostId) {
        self[host].addresses.configured = self.iter().map(|node| node.addresses.listens_at.clone()).collect();
        self[host].addresses.name_turn = 0;
    }

    /// An address that no node has had.
    pub fn new_address(&self) -> Arc<str> {
        format!("new{}", 1 + self.iter().map(|host| host.addresses.moves).sum::<u32>()).into()
    }

    /// The host that has this address.
    pub fn listening_at(&self, address: &str) -> Option<HostId> {
        self.iter().find(|host| *host.addresses.listens_at == *address).map(|host| host.id)
    }

    /// The other end of a connection that this node opens.
    pub fn acceptor_for_node(&mut self, plan: &Plan, from: HostId, to: &Endpoint) -> Acceptor {
        let unused = if plan.quorum.silent_addresses { Acceptor::Silent } else { Acceptor::Refused };
        match &*to.host {
            _ if ![PORT, CLIENT_PORT].contains(&to.port) => Acceptor::Refused,
            LOCALHOST => Acceptor::Host(from),
            BOOTSTRAP_NAME => {
                let turn = self[from].addresses.name_turn;
                self[from].addresses.name_turn = (turn + 1) % self.len();
                Acceptor::Host(HostId(turn as u32))
            }
            address => self.reached_at(address).map_or(unused, Acceptor::Host),
        }
    }

    /// The other end of a connection that a client opens.
    pub fn acceptor_for_client(&self, to: &Endpoint) -> Acceptor {
        self.reached_at(&to.host).filter(|_| [PORT, CLIENT_PORT].contains(&to.port)).into()
    }

    fn reached_at(&self, address: &str) -> Option<HostId> {
        self.listening_at(address)
            .or_else(|| self.iter().map(|host| host.id).find(|&node| *stable_name(node) == *address))
    }
}

/// An endpoint at which clients reach this listener of a node throughout the run.
pub(crate) fn for_clients(plan: &Plan, node: HostId, listener: Listener) -> Endpoint {
    if plan.varies_addresses() { at_host(&stable_name(node), listener).endpoint } else { listener.endpoint }
}

/// The listener with another host.
pub(crate) fn at_host(host: &Arc<str>, mut listener: Listener) -> Listener {
    listener.endpoint.host = host.clone();
    listener
}

fn stable_name(node: HostId) -> Arc<str> {
    format!("node{}", node.0).into()
}

const BOOTSTRAP_NAME: &str = "quorum";
const LOCALHOST: &str = "localhost";
