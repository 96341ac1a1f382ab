//! Spot checks: requests to a single node while faults go on, whose right answers follow from its state at that moment.
//!
//! They reach what a quiet cluster hides. There the log end equals the high watermark and no replica lags. A node there also refuses
//! a vote because it hears its leader, whether or not the request is meant for it.

use bytes::Bytes;
use kafka_protocol::messages::{
    BeginQuorumEpochRequest, BeginQuorumEpochResponse, BrokerId, DescribeQuorumRequest, DescribeQuorumResponse,
    InitProducerIdRequest, InitProducerIdResponse, ListOffsetsRequest, ListOffsetsResponse, MetadataRequest,
    MetadataResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse, TopicName, VoteRequest, VoteResponse,
    begin_quorum_epoch_request, describe_quorum_request, describe_quorum_response, list_offsets_request,
    offset_for_leader_epoch_request, vote_request,
};
use kafka_protocol::protocol::{Decodable, HeaderVersion, StrBytes};
use uuid::Uuid;

use crate::examiner::probe::table::{encoded, read};
use crate::protocol::errors::{INCONSISTENT_CLUSTER_ID, NONE, NOT_LEADER_OR_FOLLOWER};
use crate::protocol::special::EARLIEST;
use crate::protocol::{Api, Frame};

/// A request of a spot check. Its number is its correlation id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    ProducerId,
    Metadata,
    EndOfEpoch,
    LogStart,
    Quorum,
    VoteOfOtherVoter,
    VoteOfOtherDirectory,
    VoteOfOtherCluster,
    LeaderOfOtherCluster,
}

/// The node that gets a spot check, when the requests are made.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Receiver<'a> {
    pub id: i32,
    pub epoch: i32,
    pub cluster: &'a str,
    pub topic: &'a str,
}

/// The durable state of the node when it answers, as the protocol writes it: −1 stands for none.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub is_leader: bool,
    pub leader: i32,
    pub epoch: i32,
    pub log_start: i64,
    pub high_watermark: i64,
    pub voters: Vec<i32>,
    /// A leader's rows: the id of a replica, whether it is a voter, and its log end.
    pub replicas: Vec<(i32, bool, i64)>,
    /// The greatest epoch of the log up to the one that [`Question::EndOfEpoch`] has named, and its end.
    pub end_of_epoch: (i32, i64),
}

impl Question {
    /// The questions that a node answers at once. A spot check has them all.
    pub const FIRST: [Question; 4] =
        [Question::ProducerId, Question::Metadata, Question::EndOfEpoch, Question::LogStart];

    /// The questions after which a node may wait for its disk or close the connection. A spot check ends with one of them.
    pub const LAST: [Question; 5] = [
        Question::Quorum,
        Question::VoteOfOtherVoter,
        Question::VoteOfOtherDirectory,
        Question::VoteOfOtherCluster,
        Question::LeaderOfOtherCluster,
    ];

    /// The question that this frame answers.
    pub fn answered_by(frame: &[u8]) -> Option<Question> {
        let correlation = i32::from_be_bytes(*frame.first_chunk()?);
        Question::FIRST.into_iter().chain(Question::LAST).find(|&question| question as i32 == correlation)
    }

    /// The request in words.
    pub fn words(self) -> &'static str {
        match self {
            Question::ProducerId => "InitProducerId",
            Question::Metadata => "Metadata",
            Question::EndOfEpoch => "OffsetForLeaderEpoch",
            Question::LogStart => "ListOffsets for the start of the log",
            Question::Quorum => "DescribeQuorum",
            Question::VoteOfOtherVoter => "a vote for another voter",
            Question::VoteOfOtherDirectory => "a vote for another directory of this voter",
            Question::VoteOfOtherCluster => "a vote of another cluster",
            Question::LeaderOfOtherCluster => "BeginQuorumEpoch of another cluster",
        }
    }

    /// The request. `asked_epoch` is the epoch whose end is asked for.
    pub fn encode(self, to: Receiver<'_>, asked_epoch: i32) -> Frame {
        let ((api, version), number) = (self.api(), self as i32);
        let name = TopicName(StrBytes::from_string(to.topic.to_owned()));
        match self {
            Question::ProducerId => {
                encoded(api, version, number, &InitProducerIdRequest::default().with_transactional_id(None))
            }
            Question::Metadata => encoded(api, version, number, &MetadataRequest::default().with_topics(None)),
            Question::EndOfEpoch => {
                let partition = offset_for_leader_epoch_request::OffsetForLeaderPartition::default();
                let topic = offset_for_leader_epoch_request::OffsetForLeaderTopic::default().with_topic(name);
                let topics = vec![topic.with_partitions(vec![partition.with_leader_epoch(asked_epoch)])];
                encoded(api, version, number, &OffsetForLeaderEpochRequest::default().with_topics(topics))
            }
            Question::LogStart => {
                let partition = list_offsets_request::ListOffsetsPartition::default().with_timestamp(EARLIEST);
                let topic = list_offsets_request::ListOffsetsTopic::default().with_name(name);
                let topics = vec![topic.with_partitions(vec![partition])];
                encoded(api, version, number, &ListOffsetsRequest::default().with_topics(topics))
            }
            Question::Quorum => {
                let topic = describe_quorum_request::TopicData::default().with_topic_name(name);
                let topics = vec![topic.with_partitions(vec![describe_quorum_request::PartitionData::default()])];
                encoded(api, version, number, &DescribeQuorumRequest::default().with_topics(topics))
            }
            Question::VoteOfOtherVoter | Question::VoteOfOtherDirectory | Question::VoteOfOtherCluster => {
                encoded(api, version, number, &self.vote(to, name))
            }
            Question::LeaderOfOtherCluster => {
                let partition = begin_quorum_epoch_request::PartitionData::default().with_leader_epoch(to.epoch + 1);
                let topic = begin_quorum_epoch_request::TopicData::default().with_topic_name(name);
                let topics = vec![topic.with_partitions(vec![partition.with_leader_id(BrokerId(to.id ^ 1))])];
                let body = BeginQuorumEpochRequest::default().with_cluster_id(Some(OTHER_CLUSTER.into()));
                encoded(api, version, number, &body.with_voter_id(BrokerId(to.id)).with_topics(topics))
            }
        }
    }

    /// Checks an answer. Returns the producer id that it gives out, if any.
    pub fn judge(self, frame: Bytes, node: &NodeState) -> Result<Option<i64>, String> {
        let refusal = if node.is_leader { NONE } else { NOT_LEADER_OR_FOLLOWER };
        match self {
            Question::ProducerId => {
                let answer: InitProducerIdResponse = self.read(frame)?;
                expect("the error", answer.error_code, NONE)?;
                return Ok(Some(answer.producer_id.0));
            }
            Question::Metadata => judge_metadata(&self.read(frame)?, node)?,
            Question::EndOfEpoch => {
                let answer: OffsetForLeaderEpochResponse = self.read(frame)?;
                let end = only(answer.topics.iter().flat_map(|topic| &topic.partitions))?;
                expect("the error", end.error_code, refusal)?;
                let right = if node.is_leader { node.end_of_epoch } else { (-1, -1) };
                expect("the epoch and its end", (end.leader_epoch, end.end_offset), right)?;
            }
            Question::LogStart => {
                let answer: ListOffsetsResponse = self.read(frame)?;
                let start = only(answer.topics.iter().flat_map(|topic| &topic.partitions))?;
                expect("the error", start.error_code, refusal)?;
                expect("the offset", start.offset, if node.is_leader { node.log_start } else { -1 })?;
            }
            Question::Quorum => {
                let answer: DescribeQuorumResponse = self.read(frame)?;
                let quorum = only(answer.topics.iter().flat_map(|topic| &topic.partitions))?;
                let refusal = if node.replicas.is_empty() { NOT_LEADER_OR_FOLLOWER } else { NONE };
                expect("the error", quorum.error_code, refusal)?;
                judge_quorum(quorum, node)?;
            }
            Question::VoteOfOtherVoter | Question::VoteOfOtherDirectory => {
                let answer: VoteResponse = self.read(frame)?;
                let vote = only(answer.topics.iter().flat_map(|topic| &topic.partitions))?;
                expect("the vote", vote.vote_granted, false)?;
                expect("the presence of an error", vote.error_code != NONE, true)?;
            }
            Question::VoteOfOtherCluster => {
                expect("the error", self.read::<VoteResponse>(frame)?.error_code, INCONSISTENT_CLUSTER_ID)?;
            }
            Question::LeaderOfOtherCluster => {
                expect("the error", self.read::<BeginQuorumEpochResponse>(frame)?.error_code, INCONSISTENT_CLUSTER_ID)?;
            }
        }
        Ok(None)
    }

    /// A candidate with the best log. A request of the node's own cluster names no later epoch, because the node would adopt it.
    fn vote(self, to: Receiver<'_>, name: TopicName) -> VoteRequest {
        let (cluster, epoch) = match self {
            Question::VoteOfOtherCluster => (OTHER_CLUSTER, to.epoch + 1),
            _ => (to.cluster, to.epoch),
        };
        let partition = vote_request::PartitionData::default()
            .with_replica_id(BrokerId(to.id ^ 1))
            .with_replica_epoch(epoch)
            .with_last_offset_epoch(epoch - 1)
            .with_last_offset(1 << 40)
            .with_voter_directory_id(if self == Question::VoteOfOtherDirectory { Uuid::max() } else { Uuid::nil() });
        let topic = vote_request::TopicData::default().with_topic_name(name).with_partitions(vec![partition]);
        VoteRequest::default()
            .with_cluster_id(Some(StrBytes::from_string(cluster.to_owned())))
            .with_voter_id(BrokerId(to.id + 2 * i32::from(self == Question::VoteOfOtherVoter)))
            .with_topics(vec![topic])
    }

    fn api(self) -> (Api, i16) {
        match self {
            Question::ProducerId => (Api::InitProducerId, 4),
            Question::Metadata => (Api::Metadata, 12),
            Question::EndOfEpoch => (Api::OffsetForLeaderEpoch, 4),
            Question::LogStart => (Api::ListOffsets, 7),
            Question::Quorum => (Api::DescribeQuorum, 2),
            Question::VoteOfOtherVoter | Question::VoteOfOtherDirectory | Question::VoteOfOtherCluster => {
                (Api::Vote, 2)
            }
            Question::LeaderOfOtherCluster => (Api::BeginQuorumEpoch, 1),
        }
    }

    fn read<A: Decodable + HeaderVersion>(self, frame: Bytes) -> Result<A, String> {
        read(frame, self.api().1, self as i32)
    }
}

/// Only a leader knows which voters lack committed records. A node without voters names the nodes that it has heard of.
fn judge_metadata(answer: &MetadataResponse, node: &NodeState) -> Result<(), String> {
    let partition = only(answer.topics.iter().flat_map(|topic| &topic.partitions))?;
    let ids = |brokers: &[BrokerId]| brokers.iter().map(|broker| broker.0).collect::<Vec<_>>();
    expect("the leader and its epoch", (partition.leader_id.0, partition.leader_epoch), (node.leader, node.epoch))?;
    expect("the controller", answer.controller_id.0, node.leader)?;
    if node.voters.is_empty() {
        return Ok(());
    }
    let end_of = |id: i32| node.replicas.iter().find(|row| row.0 == id).map(|row| row.2);
    let is_in_sync = |id: &i32| *id == node.leader || end_of(*id).is_none_or(|end| end >= node.high_watermark);
    expect("the list of replicas", &ids(&partition.replica_nodes), &node.voters)?;
    expect(
        "the list of replicas in sync",
        ids(&partition.isr_nodes),
        node.voters.iter().copied().filter(is_in_sync).collect(),
    )
}

fn judge_quorum(quorum: &describe_quorum_response::PartitionData, node: &NodeState) -> Result<(), String> {
    expect("the leader and its epoch", (quorum.leader_id.0, quorum.leader_epoch), (node.leader, node.epoch))?;
    if node.replicas.is_empty() {
        return Ok(());
    }
    let rows = [(true, &quorum.current_voters), (false, &quorum.observers)].into_iter();
    let rows =
        rows.flat_map(|(is_voter, rows)| rows.iter().map(move |row| (row.replica_id.0, is_voter, row.log_end_offset)));
    expect("the high watermark", quorum.high_watermark, node.high_watermark)?;
    expect("the list of ids, rights to vote and log ends", &rows.collect(), &node.replicas)
}

fn only<T>(mut partitions: impl Iterator<Item = T>) -> Result<T, String> {
    partitions
        .next()
        .filter(|_| partitions.next().is_none())
        .ok_or_else(|| "the answer has no single partition".to_owned())
}

fn expect<T: PartialEq + std::fmt::Debug>(what: &str, found: T, right: T) -> Result<(), String> {
    if found == right { Ok(()) } else { Err(format!("{what} is {found:?}, expected {right:?}")) }
}

const OTHER_CLUSTER: &str = "another-cluster";
