//! A cluster in one process, whose nodes call each other directly unless they are isolated.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::Cursor;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use openraft::alias::{SnapshotOf, VoteOf};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError};
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::raft::{TransferLeaderRequest, TransferLeaderResponse};
use openraft::{AnyError, Config, RaftNetworkFactory, RaftNetworkV2};
use openraft_memstore::{ClientRequest, MemStateMachine, TypeConfig as C, new_mem_store};
use tokio::time::{sleep, timeout};

use crate::disk::Disk;

pub type Result<T = (), E = Box<dyn Error>> = std::result::Result<T, E>;
pub type Raft = openraft::Raft<C, Arc<MemStateMachine>>;

#[derive(Clone, Default)]
pub struct Router {
    config: Arc<Config>,
    disks: Vec<Disk>,
    nodes: Arc<Mutex<BTreeMap<u64, Node>>>,
    isolated: Arc<Mutex<Vec<u64>>>,
}

/// The state machine is not durable: each start makes a new one.
struct Node {
    raft: Raft,
    machine: Arc<MemStateMachine>,
}

impl Router {
    /// Node 0 leads.
    pub async fn new_cluster(config: Config, voters: u64) -> Result<Self> {
        let disks = (0..voters).map(|_| Disk::new(new_mem_store().0)).collect();
        let router = Self { config: Arc::new(config.validate()?), disks, ..Self::default() };
        for node in 0..voters {
            router.start(node).await?;
        }
        router.raft(0).initialize(BTreeSet::from_iter(0..voters)).await?;
        for node in 0..voters {
            router.raft(node).wait(Some(PATIENCE)).applied_index(Some(1), "the leader's first entry").await?;
        }
        Ok(router)
    }

    pub async fn start(&self, node: u64) -> Result {
        let (_, machine) = new_mem_store();
        let network = Link { router: self.clone(), from: node, to: node };
        let raft = Raft::new(node, self.config.clone(), network, self.disk(node), machine.clone()).await?;
        self.nodes.lock().unwrap().insert(node, Node { raft, machine });
        Ok(())
    }

    pub async fn power_off(&self, node: u64) -> Result {
        self.raft(node).shutdown().await?;
        Ok(self.disk(node).lose_power().await?)
    }

    /// Connects all other nodes.
    pub fn isolate(&self, nodes: &[u64]) {
        *self.isolated.lock().unwrap() = nodes.to_vec();
    }

    /// Whether any node commits the request.
    pub async fn accepts(&self, request: ClientRequest) -> bool {
        for node in 0..self.disks.len() as u64 {
            if let Ok(Ok(_)) = timeout(PATIENCE, self.raft(node).client_write(request.clone())).await {
                return true;
            }
        }
        false
    }

    pub fn raft(&self, node: u64) -> Raft {
        self.nodes.lock().unwrap()[&node].raft.clone()
    }

    pub fn disk(&self, node: u64) -> Disk {
        self.disks[node as usize].clone()
    }

    /// The last value that the node has applied.
    pub async fn status(&self, node: u64) -> Option<String> {
        let machine = self.nodes.lock().unwrap()[&node].machine.clone();
        machine.get_state_machine().await.client_status.into_values().next()
    }
}

#[derive(Clone)]
struct Link {
    router: Router,
    from: u64,
    to: u64,
}

impl Link {
    async fn peer(&self) -> Result<Raft, NetworkError<C>> {
        sleep(LATENCY).await;
        if self.router.isolated.lock().unwrap().iter().any(|node| [self.from, self.to].contains(node)) {
            return Err(failed(AnyError::error("isolated")));
        }
        Ok(self.router.raft(self.to))
    }
}

impl RaftNetworkFactory<C> for Link {
    type Network = Self;

    async fn new_client(&mut self, to: u64, (): &()) -> Self {
        Self { to, ..self.clone() }
    }
}

impl RaftNetworkV2<C> for Link {
    type SnapshotData = Cursor<Vec<u8>>;

    async fn append_entries(&mut self, rpc: AppendEntriesRequest<C>, _: RPCOption) -> Reply<AppendEntriesResponse<C>> {
        Ok(self.peer().await?.append_entries(rpc).await.map_err(failed)?)
    }

    async fn vote(&mut self, rpc: VoteRequest<C>, _: RPCOption) -> Reply<VoteResponse<C>> {
        Ok(self.peer().await?.vote(rpc).await.map_err(failed)?)
    }

    async fn pre_vote(&mut self, rpc: VoteRequest<C>, _: RPCOption) -> Reply<VoteResponse<C>> {
        Ok(self.peer().await?.pre_vote(rpc).await.map_err(failed)?)
    }

    async fn transfer_leader(
        &mut self,
        rpc: TransferLeaderRequest<C>,
        _: RPCOption,
    ) -> Reply<TransferLeaderResponse<C>> {
        Ok(self.peer().await?.handle_transfer_leader(rpc).await.map_err(failed)?)
    }

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<C>,
        snapshot: SnapshotOf<C, Self::SnapshotData>,
        _: impl Future<Output = ReplicationClosed>,
        _: RPCOption,
    ) -> Result<SnapshotResponse<C>, StreamingError<C>> {
        Ok(self.peer().await?.install_full_snapshot(vote, snapshot).await.map_err(failed)?)
    }
}

type Reply<T> = Result<T, RPCError<C>>;

fn failed(error: impl Error + 'static) -> NetworkError<C> {
    NetworkError::new(&error)
}

const LATENCY: Duration = Duration::from_millis(1);
const PATIENCE: Duration = Duration::from_secs(1);
