//! The members of a scenario's quorum. Their ids begin at 0, some may be observers, and each has its own properties.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::os::unix::net::UnixStream;
use std::path::PathBuf;

use crate::ids::Endpoint;
use crate::real_quorum::members::{Members, Plan, QuorumKind, SystemError, shown, system, vouch};
use crate::server::signals::Interrupt;

/// The settings of these nodes.
#[derive(Debug)]
pub(crate) struct ScenarioNodes {
    pub kind: QuorumKind,
    /// The first nodes are the voters.
    pub voters: u16,
    /// The advertised address and the further properties of each node.
    pub nodes: Vec<(Endpoint, Vec<(String, String)>)>,
    /// The port of node 0; the others follow it.
    pub first_port: u16,
    pub directory: PathBuf,
    /// The program that runs the nodes, if it is not this one.
    pub program: Option<PathBuf>,
}

impl Members {
    /// Directories and properties of a new quorum, none of whose nodes runs yet. Each process will send its status.
    pub(crate) fn prepare_scenario(settings: ScenarioNodes, interrupt: &Interrupt) -> Result<Members, SystemError> {
        let ScenarioNodes { kind, voters, nodes, first_port, directory, program } = settings;
        let count = nodes.len() as u16;
        let (advertised, overrides) = (Vec::new(), Vec::new());
        let base_port = first_port + 1;
        let plan = Plan { nodes: count - 1, base_port, advertised, metrics_base_port: None, directory, overrides };
        let mut members = Members::in_directory(plan, 0..count)?;
        let quorum = kind.property(0..voters, &Vec::from_iter(nodes.iter().map(|(endpoint, _)| endpoint.clone())));
        for (node, (advertised, own)) in (0..).zip(&nodes) {
            let text = members.plan.properties_with(node, &quorum, Some(advertised), own);
            let file = members.plan.properties_file(node);
            fs::write(&file, text).map_err(|source| system(shown(&file), source))?;
        }
        let formatted = vouch(&members.plan, 0..voters);
        formatted.map_err(|error| system("format the voters", io::Error::other(error.to_string())))?;
        members.program = program.unwrap_or_else(|| members.program.clone());
        members.status_sockets = Some(BTreeMap::new());
        members.interrupt = interrupt.clone();
        Ok(members)
    }

    /// The socket on which the process that was launched last sends its status.
    pub(crate) fn take_status_socket(&mut self, node: u16) -> Option<UnixStream> {
        self.status_sockets.as_mut()?.remove(&node)
    }
}
