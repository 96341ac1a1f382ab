//! The commands of a script that change addresses, and the node that an address leads to.

use crate::ids::Endpoint;
use crate::node::cluster_tests::{Host, Outcome, Stage};
use crate::node::output::Purpose;

impl Stage {
    pub(super) fn change_address(&mut self, id: u32, command: &str, port: u16) -> Outcome {
        let host = self.hosts.get_mut(&id).ok_or("no such node")?;
        match command {
            "listen" => host.ports.push(port),
            "advertise" => host.config.advertised[0].endpoint.port = port,
            "move" => {
                (host.ports, host.config.advertised[0].endpoint.port) = (vec![port], port);
                self.hosts.values_mut().for_each(|host| host.config.raft.bootstrap[id as usize - 1].port = port);
            }
            _ => {
                let (mut config, directory, keys) = (host.config.clone(), host.directory.copy(), host.keys.clone());
                config.advertised[0].endpoint.port = port;
                let clone = Host { voters: host.voters, ..Host::new(config, directory, keys, port) };
                self.hosts.insert(port.into(), clone);
            }
        }
        Ok(())
    }

    /// The running node that a new connection reaches.
    pub(super) fn resolve(&mut self, endpoint: &Endpoint, purpose: Purpose) -> Option<u32> {
        let mut running = self.hosts.iter().filter(|(_, host)| host.node.is_some() || host.standstill.is_some());
        let found = match &*endpoint.host {
            NAME if self.network.lucky_probes.is_some_and(|left| left == 0 || purpose != Purpose::Probe) => None,
            NAME => {
                self.network.name_turns += 1;
                self.network.lucky_probes = self.network.lucky_probes.map(|left| left - 1);
                running.rev().cycle().nth(self.network.name_turns - 1)
            }
            "localhost" => running.find(|(_, host)| host.ports.contains(&endpoint.port)),
            _ => None,
        };
        found.map(|(&id, _)| id)
    }
}

/// A name for all nodes in turn, the last one first.
pub(super) const NAME: &str = "all";
