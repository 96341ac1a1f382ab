//! Both sides of openraft's calls, with their labels. A snapshot travels in one message.

use std::pin::pin;
use std::time::Duration;

use futures_util::future::{self, BoxFuture, Either};
use futures_util::stream::{BoxStream, Stream, StreamExt};
use kit::NodeId;
use kit::network::{self, Caller, Label, LogEnd};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, stream_append_sequential};
use openraft::raft::{AppendEntriesRequest, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::raft::{TransferLeaderRequest, TransferLeaderResponse};
use openraft::{AnyError, LogIdOptionExt, RaftNetworkFactory, RaftNetworkV2};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::addresses::Route;
use crate::node::Node;
use crate::store::{SavedSnapshot, SharedStore};
use crate::types::{Address, Snapshot, Types, Vote, epoch, last_epoch};
use crate::{append, cures};

#[derive(Serialize, Deserialize)]
pub enum Request {
    Append(AppendEntriesRequest<Types>),
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Snapshot(Vote, SavedSnapshot),
    Transfer(TransferLeaderRequest<Types>),
    /// A follower asks for the result of [`Node::read_index`].
    ReadIndex,
    /// The operator makes a node campaign.
    Elect,
}

impl Request {
    pub async fn call<R: DeserializeOwned>(self, to: NodeId, timeout: Duration) -> Option<R> {
        network::call(to, self.label(), self, timeout).await
    }

    /// `None` if openraft has stopped. The caller then gets no response.
    pub async fn answer(self, node: &Node, caller: Caller) -> Option<()> {
        let raft = &node.raft;
        match self {
            Self::Append(request) => {
                let (response, vote, end) = append::answer(raft, request).await?;
                caller.reply(Label::append_response(epoch(vote.leader_id), end), response);
            }
            Self::Vote(request) => {
                let response = raft.vote(request).await.ok()?;
                caller.reply(Label::vote_response(epoch(response.vote.leader_id), response.vote_granted), response);
            }
            Self::PreVote(request) => {
                let response = raft.pre_vote(request).await.ok()?;
                caller.reply(Label::pre_vote_response(epoch(response.vote.leader_id), response.vote_granted), response);
            }
            Self::Snapshot(vote, snapshot) => {
                let end = snapshot.state.end;
                let response = raft.install_full_snapshot(vote, snapshot.into()).await.ok()?;
                // The leader counts this response as it counts one to an append.
                let confirmed = (response.vote == vote).then_some(end);
                if node.syncs_after_snapshot && confirmed.is_some() {
                    cures::sync_confirmed_entries(&node.store, end).await;
                }
                caller.reply(Label::append_response(epoch(response.vote.leader_id), confirmed), response);
            }
            Self::Transfer(request) => {
                caller.reply(Label::other("transfer_response"), raft.handle_transfer_leader(request).await.ok()?);
            }
            Self::ReadIndex => caller.reply(Label::other("read_index_response"), node.read_index().await),
            Self::Elect => {
                caller.reply(Label::other("transfer_response"), raft.trigger().elect(fastrand::bool()).await.ok()?)
            }
        }
        Some(())
    }

    fn label(&self) -> Label {
        let log = |request: &VoteRequest<Types>| LogEnd {
            end: request.last_log_id.next_index(),
            last_epoch: last_epoch(request.last_log_id),
        };
        match self {
            Self::Append(request) => {
                let from = request.prev_log_id.next_index();
                let offsets = from..from + request.entries.len() as u64;
                Label::append_request(epoch(request.vote.leader_id), offsets, request.leader_commit.next_index())
                    .after_epoch(last_epoch(request.prev_log_id))
            }
            Self::Vote(request) => Label::vote_request(epoch(request.vote.leader_id), log(request)),
            Self::PreVote(request) => Label::pre_vote_request(epoch(request.vote.leader_id), log(request)),
            Self::Snapshot(vote, snapshot) => Label::snapshot_request(epoch(vote.leader_id), snapshot.state),
            Self::Transfer(_) | Self::Elect => Label::other("transfer_request"),
            Self::ReadIndex => Label::other("read_index_request"),
        }
    }
}

#[derive(Clone)]
pub struct Network {
    pub store: SharedStore,
    pub is_pipelined: bool,
    pub transfers_only_to_voters: bool,
    pub follows_moves: bool,
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Peer;

    async fn new_client(&mut self, node: NodeId, address: &Address) -> Peer {
        Peer { node, route: Route::new(node, *address), network: self.clone() }
    }
}

pub struct Peer {
    node: NodeId,
    route: Route,
    network: Network,
}

impl Peer {
    async fn append(&self, request: AppendEntriesRequest<Types>, option: RPCOption) -> CallResult<append::Response> {
        // A leader can tell its followers of its commit before it tells its storage. It also passes on what it has heard
        // of earlier leaders' commits. These are no commits of its own, and a snapshot may still truncate them.
        let own_commit = request.leader_commit.filter(|last| last.leader_id == request.vote.leader_id);
        self.network.store.lock().on_commit(own_commit);
        Ok(append::from_wire(self.call(Request::Append(request), option).await?))
    }

    /// openraft demands the order of a stream, but an append can overtake the one before it. So a refused one is repeated.
    fn pipeline(&self, requests: BoxStream<'static, AppendEntriesRequest<Types>>, option: RPCOption) -> Responses<'_> {
        let timeout = option.hard_ttl();
        let send = move |request: AppendEntriesRequest<Types>| async move {
            let response = self.append(request.clone(), RPCOption::new(timeout)).await;
            (response.map(|response| append::for_stream(response, &request)), request)
        };
        let responses = requests.map(send).buffered(PIPELINED_APPENDS).enumerate();
        Box::pin(responses.then(move |(number, (response, request))| async move {
            if number > 0 && matches!(response, Ok(Err(_))) { send(request).await.0 } else { response }
        }))
    }

    async fn call<R: DeserializeOwned>(&self, request: Request, option: RPCOption) -> Result<R, Unreachable<Types>> {
        if !self.route.is_open(&self.network) {
            return Err(Unreachable::new(&AnyError::error("the node has left this address")));
        }
        let response = request.call(self.node, option.hard_ttl()).await;
        response.ok_or_else(|| Unreachable::new(&AnyError::error("the call has timed out")))
    }
}

impl RaftNetworkV2<Types> for Peer {
    type SnapshotData = kit::machine::Snapshot;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> CallResult<append::Response> {
        self.append(request, option).await
    }

    fn stream_append<'s, S>(&'s mut self, requests: S, option: RPCOption) -> BoxFuture<'s, CallResult<Responses<'s>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        match self.network.is_pipelined {
            true => Box::pin(future::ok(self.pipeline(requests.boxed(), option))),
            false => stream_append_sequential(self, requests, option),
        }
    }

    async fn vote(&mut self, request: VoteRequest<Types>, option: RPCOption) -> CallResult<VoteResponse<Types>> {
        Ok(self.call(Request::Vote(request), option).await?)
    }

    async fn pre_vote(&mut self, request: VoteRequest<Types>, option: RPCOption) -> CallResult<VoteResponse<Types>> {
        Ok(self.call(Request::PreVote(request), option).await?)
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> CallResult<TransferLeaderResponse<Types>> {
        let is_checked = self.network.transfers_only_to_voters && *request.to_node_id() == self.node;
        if is_checked && cures::drops_transfer(&self.network.store.lock(), self.node) {
            return Err(Unreachable::new(&AnyError::error("the target is a learner")).into());
        }
        Ok(self.call(Request::Transfer(request), option).await?)
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + Send,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let snapshot = SavedSnapshot { meta: snapshot.meta, state: snapshot.snapshot };
        match future::select(pin!(cancel), pin!(self.call(Request::Snapshot(vote, snapshot), option))).await {
            Either::Left((closed, _)) => Err(closed.into()),
            Either::Right((response, _)) => Ok(response?),
        }
    }
}

type CallResult<R> = Result<R, RPCError<Types>>;
type Responses<'s> = BoxStream<'s, CallResult<append::StreamResponse>>;

const PIPELINED_APPENDS: usize = 4;
