//! The faults that change the voters. They use the code of `quorum add-controller` and `remove-controller`.

use std::fs;
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use crate::client::quorum_info::Bootstrap;
use crate::client::voter_changes::ChangeRequest;
use crate::ids::ReplicaId;
use crate::node::settings::properties::Properties;
use crate::prng::Prng;
use crate::real_quorum::members::system;
use crate::real_quorum::torture::RoundError;
use crate::real_quorum::torture::fault::VoterFault;
use crate::real_quorum::torture::load::Load;
use crate::real_quorum::torture::round::{ACK_WITHIN, POLL, QUIET_WITHIN, Torture};
use crate::server::admin::changes::{self, Admin};
use crate::server::client_config::Patience;

impl Torture {
    /// Injects the fault, and undoes it. Returns the longest wait of the load for an acknowledgement after one of its steps.
    pub(super) fn change_voters(
        &mut self,
        fault: VoterFault,
        victim: u16,
        load: &Load,
        prng: &mut Prng,
    ) -> Result<Duration, RoundError> {
        let mut nodes = vec![victim];
        let mut longest = Duration::ZERO;
        let mut await_ack = || {
            let waited = load.next_ack(load.now(), ACK_WITHIN).ok_or(RoundError::NoAck { within: ACK_WITHIN });
            waited.map(|waited| longest = longest.max(waited))
        };
        if fault == VoterFault::ShrinkAndGrow {
            nodes = self.members.plan().ids().filter(|&node| node != victim).collect();
            prng.shuffle(&mut nodes);
        }
        for &node in &nodes {
            if fault == VoterFault::ReplaceDisk {
                self.replace_disk(node)?;
                await_ack()?;
            }
            let key = self.admin().voter(ReplicaId(node.into()), |_| {});
            let key = key.map_err(|why| RoundError::NoQuiet { what: why.to_string() })?;
            self.change(fault, &ChangeRequest::Remove { key }, prng)?;
            await_ack()?;
            if fault == VoterFault::ShrinkAndGrow && prng.chance(1, 2) {
                self.replace_disk(node)?;
            }
        }
        sleep(Duration::from_millis(prng.below(1000)));
        prng.shuffle(&mut nodes);
        for node in nodes {
            self.change(fault, &self.addition(node)?, prng)?;
            await_ack()?;
        }
        Ok(longest)
    }

    fn replace_disk(&mut self, node: u16) -> Result<(), RoundError> {
        self.members.kill(node);
        self.members.wipe(node)?;
        self.members.launch(node)?;
        Ok(())
    }

    /// The request that adds a node, once that has formatted its directory.
    fn addition(&self, node: u16) -> Result<ChangeRequest, RoundError> {
        let (file, end) = (self.members.plan().properties_file(node), Instant::now() + QUIET_WITHIN);
        let bytes = fs::read(&file).map_err(|source| system(file.display().to_string(), source))?;
        loop {
            match Properties::parse(&bytes).map_err(|error| error.to_string()).and_then(changes::controller) {
                Ok((key, listeners)) => return Ok(ChangeRequest::Add { key, listeners }),
                Err(what) if Instant::now() > end => return Err(RoundError::NoQuiet { what }),
                Err(_) => self.members.pause(POLL)?,
            }
        }
    }

    fn change(&mut self, fault: VoterFault, request: &ChangeRequest, prng: &mut Prng) -> Result<(), RoundError> {
        let (admin, leader) = (self.admin(), self.members.leader(&self.members.running()));
        thread::scope(|scope| {
            let changed = thread::Builder::new().name("kraftbed-change".into());
            let changed = changed.spawn_scoped(scope, || admin.change(request, |_| {}));
            let changed = changed.map_err(|source| system("start a thread", source))?;
            if let Some((_, leader)) = leader.filter(|_| fault == VoterFault::KillDuringChange) {
                // A change takes some round trips and a sync.
                sleep(Duration::from_micros(prng.below(10_000)));
                self.members.kill(leader);
                self.members.launch(leader)?;
            }
            let changed = changed.join().expect("a change must not panic");
            changed.map_err(|why| RoundError::NoQuiet { what: format!("the voters do not change: {why}") })
        })
    }

    fn admin(&self) -> Admin {
        let servers = self.members.plan().clients_endpoints();
        Admin { servers, bootstrap: Bootstrap::Servers, patience: Patience::default() }
    }
}
