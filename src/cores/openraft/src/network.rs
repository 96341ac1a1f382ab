//! Both sides of openraft's calls, with their labels. A snapshot travels in one message.

use std::time::Duration;

use kit::NodeId;
use kit::files::{self, Target};
use kit::network::{self, Caller, Label, LogEnd};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::raft::{TransferLeaderRequest, TransferLeaderResponse};
use openraft::{AnyError, LogIdOptionExt, RaftNetworkFactory, RaftNetworkV2};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::append;
use crate::node::Node;
use crate::store::{LOG_FILE, SavedSnapshot, SharedStore};
use crate::types::{Snapshot, Types, Vote, epoch, last_epoch};

#[derive(Serialize, Deserialize)]
pub enum Request {
    Append(AppendEntriesRequest<Types>),
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Snapshot(Vote, SavedSnapshot),
    Transfer(TransferLeaderRequest<Types>),
    /// A follower asks for the result of [`Node::read_index`].
    ReadIndex,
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
                if node.syncs_after_snapshot {
                    files::sync(Target::File(LOG_FILE)).await;
                }
                // The leader counts this response as it counts one to an append.
                let confirmed = (response.vote == vote).then_some(end);
                caller.reply(Label::append_response(epoch(response.vote.leader_id), confirmed), response);
            }
            Self::Transfer(request) => {
                caller.reply(Label::other("transfer_response"), raft.handle_transfer_leader(request).await.ok()?);
            }
            Self::ReadIndex => caller.reply(Label::other("read_index_response"), node.read_index().await),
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
            }
            Self::Vote(request) => Label::vote_request(epoch(request.vote.leader_id), log(request)),
            Self::PreVote(request) => Label::pre_vote_request(epoch(request.vote.leader_id), log(request)),
            Self::Snapshot(..) => Label::other("snapshot_request"),
            Self::Transfer(_) => Label::other("transfer_request"),
            Self::ReadIndex => Label::other("read_index_request"),
        }
    }
}

pub struct Network(pub SharedStore);

impl RaftNetworkFactory<Types> for Network {
    type Network = Peer;

    async fn new_client(&mut self, node: NodeId, (): &()) -> Peer {
        Peer { node, store: self.0.clone() }
    }
}

pub struct Peer {
    node: NodeId,
    store: SharedStore,
}

impl Peer {
    async fn call<R: DeserializeOwned>(&self, request: Request, option: RPCOption) -> Result<R, Unreachable<Types>> {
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
        // A leader can tell its followers of a commit before it tells its storage.
        self.store.lock().on_commit(request.leader_commit);
        Ok(append::from_wire(self.call(Request::Append(request), option).await?))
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
        Ok(self.call(Request::Transfer(request), option).await?)
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        _cancel: impl Future<Output = ReplicationClosed>,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let snapshot = SavedSnapshot { meta: snapshot.meta, state: snapshot.snapshot };
        Ok(self.call(Request::Snapshot(vote, snapshot), option).await?)
    }
}

type CallResult<R> = Result<R, RPCError<Types>>;
