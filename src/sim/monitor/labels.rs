//! Reads the labels of another core's messages, for the judge and for the list of requests that wait.
//!
//! The judge gets votes as if they were Kafka's.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::check::Evidence;
use crate::check::deliveries::Content;
use crate::check::event::ObservedEvent;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{ErrorCode, Request, Response, ResponseBody, VoteRequest};
use crate::sim::HostId;
use crate::sim::adapter_protocol::entries::checked_epoch;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::labels::Label;
use crate::sim::monitor::exchanges::{Answer, Exchanges, Route};
use crate::sim::monitor::peer_requests::describe_opaque;
use crate::sim::monitor::quorum::Ballot;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;
use crate::trace::states::Purpose;

/// The last epoch and the end of the log that each candidate has claimed in each epoch.
pub(super) type Claims = BTreeMap<(HostId, Epoch), (Epoch, Offset)>;

impl Monitor {
    /// Shows the judge a message that leaves with a label.
    pub(crate) fn on_label(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, to): (HostId, HostId),
        label: &Label,
    ) -> Result<(), Breach> {
        self.show_promises(cluster, (host, to), label)?;
        if cluster.cores.evidence.has(Evidence::MESSAGES) {
            self.run_judge.show(cluster, Some(host), ObservedEvent::Sends(&label.raft_message(to)));
        }
        Ok(())
    }

    /// Shows the votes, appends and acknowledgements by which a message promises something.
    fn show_promises(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, to): (HostId, HostId),
        label: &Label,
    ) -> Result<(), Breach> {
        if self.recorder.is_on() {
            self.exchanges.follow_label(cluster, (host, to), label);
        }
        self.watch_label(cluster, (host, to), label);
        if !cluster.cores.evidence.has(Evidence::MESSAGES) {
            return Ok(());
        }
        let message = label.raft_message(to);
        self.run_judge.show_replication(cluster, host, &message);
        if let (Content::Entries(entries), None) = (message.content(), label.from)
            && entries.end > Offset::ZERO
        {
            self.quorum.watch.downloads.on_sent(cluster.now, (host.0, to.0), entries.end);
        }
        if label.kind == "timeout_now" {
            self.run_judge.show(cluster, Some(host), ObservedEvent::OrdersCampaign { successor: to.index() });
        }
        if !["vote_request", "vote_response", "append_request", "append_response"].contains(&&*label.kind) {
            return Ok(());
        }
        let epoch = checked_epoch(label.require("epoch", label.epoch)?)?;
        let acknowledged = match label.kind.as_str() {
            "vote_request" => {
                let last_epoch = checked_epoch(label.require("last_epoch", label.last_epoch)?)?;
                let log = (last_epoch, Offset(label.require("end", label.end)?));
                self.claims.insert((host, epoch), log);
                let what = ObservedEvent::Asked { request: &vote_request(host, epoch, log) };
                self.run_judge.show(cluster, Some(host), what);
                return Ok(());
            }
            "vote_response" => {
                // Without a label on the request, the candidate's log is not known, and counts as long enough.
                let log = self.claims.get(&(to, epoch)).copied().unwrap_or((epoch, Offset(u64::MAX)));
                let body = ResponseBody::Vote { granted: label.require("ok", label.ok)? };
                let response = &Response { error: ErrorCode::None, epoch, leader: None, endpoint: None, body };
                let what = ObservedEvent::Answered { request: &vote_request(to, epoch, log), response };
                self.run_judge.show(cluster, Some(host), what);
                return Ok(());
            }
            "append_request" => {
                self.run_judge.show(cluster, Some(host), ObservedEvent::ActsAsLeader { follower: to.index(), epoch });
                None
            }
            "append_response" if label.require("ok", label.ok)? => {
                Some((to.index(), Offset(label.require("end", label.end)?)))
            }
            _ => None,
        };
        self.run_judge.show(cluster, Some(host), ObservedEvent::Labelled { epoch, acknowledged });
        Ok(())
    }

    /// A message leaves without a label, so an answer cannot be told from a request.
    pub(crate) fn on_unlabelled(&mut self, now: Instant, (from, to): (HostId, HostId), bytes: &Bytes) {
        if self.recorder.is_on() {
            let route = Route { from, to: Some(to), purpose: Purpose::Message, name: String::new() };
            self.exchanges.on_request(route, now, &describe_opaque(bytes).to_string(), None);
        }
    }
}

impl Exchanges {
    /// Pairs requests and responses by their kinds: `append_request` and `append_response`, or `Heartbeat` and `HeartbeatResp`.
    fn follow_label(&mut self, cluster: &ClusterView<'_>, (host, to): (HostId, HostId), label: &Label) {
        let answered = label.answered();
        let name = answered.or(label.kind.strip_suffix("_request")).unwrap_or(&label.kind).to_owned();
        let purpose = match name.as_str() {
            "pre_vote" => Purpose::PreVote,
            "vote" => Purpose::Vote,
            "append" => Purpose::Other,
            _ => Purpose::Message,
        };
        if answered.is_none() {
            let log = label.last_epoch.map(Epoch).zip(label.end.map(Offset));
            let is_pre_vote = purpose != Purpose::Vote;
            let ballot = |(epoch, log)| Ballot { candidate: host, is_pre_vote, epoch: Epoch(epoch), log };
            let ballot = label.epoch.zip(log).map(ballot);
            let route = Route { from: host, to: Some(to), purpose, name };
            return self.on_request(route, cluster.now, &label.message().to_string(), ballot);
        }
        let route = Route { from: to, to: Some(host), purpose, name };
        let answer = match (purpose, label.ok) {
            (Purpose::PreVote | Purpose::Vote, Some(is_granted)) => self.vote_answer(cluster, &route, is_granted),
            _ => Answer::Reaction(format!("answers {}", label.message())),
        };
        self.on_answer(&route, cluster.now, answer);
    }
}

impl RunJudge {
    fn show_replication(&mut self, cluster: &ClusterView<'_>, host: HostId, message: &RaftMessage) {
        let (Content::Entries(entries), Some(epoch)) = (&message.content(), message.epoch) else { return };
        let what = match message.from {
            Some(_) if message.kind == MessageKind::AppendRequest => {
                ObservedEvent::SendsAppend { follower: message.peer, epoch, entries }
            }
            None if entries.end > Offset::ZERO => ObservedEvent::SendsSnapshot { follower: message.peer },
            _ => return,
        };
        self.show(cluster, Some(host), what);
    }
}

fn vote_request(candidate: HostId, epoch: Epoch, (last_epoch, end): (Epoch, Offset)) -> Request {
    Request::Vote(VoteRequest {
        epoch,
        candidate: Some(ReplicaKey::of(ReplicaId(candidate.0))),
        voter: None,
        last_epoch: Some(last_epoch),
        last_offset: Some(end),
        pre_vote: false,
    })
}
