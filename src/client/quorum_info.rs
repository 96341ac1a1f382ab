//! Describes a quorum: asks as Kafka's AdminClient does, and prints as `kafka-metadata-quorum.sh` does.
//!
//! This module has no I/O: it encodes requests, decodes responses to [`QuorumInfo`], and formats that as lines. Three
//! requests follow each other: ApiVersions, because brokers of several versions are supported; DescribeCluster, for the
//! cluster id and the leader's endpoint; and DescribeQuorum, which only the leader answers. (Kafka:
//! `MetadataQuorumCommand`, `KafkaAdminClient.describeMetadataQuorum`.) ListOffsets adds the start of the log, which only our
//! nodes tell.

use bytes::Bytes;
use kafka_protocol::messages as kafka;
use kafka_protocol::messages::describe_quorum_request as asked;
use kafka_protocol::messages::describe_quorum_response as told;
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::protocol::{Decodable, Encodable, StrBytes};

use crate::ids::{Endpoint, Offset, uuid_to_text};
use crate::protocol::schema::{Shape, answers};
use crate::protocol::special::EARLIEST;
use crate::protocol::versions::highest_common;
use crate::protocol::{Api, codec, schema};
use crate::text::plain;

/// The kind of endpoint that the user gave to a tool. (KIP-919.)
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bootstrap {
    /// `--bootstrap-server`: brokers.
    Servers,
    /// `--bootstrap-controller`: controllers.
    Controllers,
}

/// A cluster's id and its controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterInfo {
    /// `cluster.id`.
    pub cluster_id: String,
    /// The node to ask for the state of the quorum: our leader, or any of Kafka's brokers. `None` while there is none.
    pub controller: Option<Endpoint>,
}

/// The state of a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct QuorumInfo {
    /// The leader's node id, −1 if unknown.
    pub leader: i32,
    /// The leader's epoch.
    pub epoch: i32,
    /// The high watermark, −1 if unknown.
    pub high_watermark: i64,
    /// The voters, in the leader's order.
    pub voters: Vec<ReplicaInfo>,
    /// The observers that fetch.
    pub observers: Vec<ReplicaInfo>,
    /// Node ids and their endpoints, `NAME://host:port`.
    pub nodes: Vec<(i32, Vec<String>)>,
}

/// The state of one replica.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReplicaInfo {
    /// Node id.
    pub id: i32,
    /// Directory id; zeros if unknown.
    pub directory: [u8; 16],
    /// End of its log, −1 if unknown.
    pub end: i64,
    /// When it last fetched: wall clock in milliseconds, −1 for never.
    pub last_fetch: i64,
    /// When its log last reached the end of the leader's log: wall clock in milliseconds, −1 for never.
    pub last_caught_up: i64,
}

/// Why a response cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminError {
    /// The broker answered with this error code.
    Refused(i16),
    /// The broker does not support the API.
    Unserved,
    /// The bytes are no valid response.
    Malformed(String),
}

/// The newest versions of the requests that both the broker and this module support.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Versions {
    cluster: i16,
    quorum: i16,
    /// Kafka's controllers do not serve ListOffsets.
    offsets: Option<i16>,
}

impl Versions {
    /// Those of every node whose voters can change.
    pub(crate) const WITH_DIRECTORIES: Versions = Versions { cluster: 1, quorum: 2, offsets: None };
}

/// The ApiVersions request, as a frame with its length.
pub fn ask_versions() -> Bytes {
    request(Api::ApiVersions, 0, &kafka::ApiVersionsRequest::default())
}

/// Decodes the versions that a broker supports.
pub fn read_versions(frame: Bytes) -> Result<Versions, AdminError> {
    let body: kafka::ApiVersionsResponse = response(Api::ApiVersions, &frame, &schema::API_VERSIONS_RESPONSE, 0)?;
    refused(body.error_code)?;
    let newest = |api: Api| {
        let theirs = body.api_keys.iter().find(|theirs| theirs.api_key == api.key());
        let common = theirs.and_then(|theirs| highest_common(api.spoken(), (theirs.min_version, theirs.max_version)));
        common.ok_or(AdminError::Unserved)
    };
    let offsets = newest(Api::ListOffsets).ok();
    Ok(Versions { cluster: newest(Api::DescribeCluster)?, quorum: newest(Api::DescribeQuorum)?, offsets })
}

/// Whether a response to [`ask_versions`] has the API with this key.
pub(crate) fn read_support(key: i16, frame: &Bytes) -> Result<bool, AdminError> {
    let body: kafka::ApiVersionsResponse = response(Api::ApiVersions, frame, &schema::API_VERSIONS_RESPONSE, 0)?;
    refused(body.error_code).map(|()| body.api_keys.iter().any(|api| api.api_key == key))
}

/// The ApiVersions request for the features. Versions below 4 leave out those whose lowest level is 0.
pub(crate) fn ask_features() -> Bytes {
    let body = kafka::ApiVersionsRequest::default()
        .with_client_software_name(StrBytes::from_static_str("kraftbed"))
        .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
    request(Api::ApiVersions, 4, &body)
}

/// Decodes a feature, as its line of `kafka-features.sh describe`; `None` if the node lacks it.
pub(crate) fn read_feature(name: &str, frame: &Bytes) -> Result<Option<String>, AdminError> {
    // A node that lacks the version answers in version 0, with the error after the correlation id.
    refused(frame.get(4..6).map_or(0, |error| i16::from_be_bytes([error[0], error[1]])))?;
    let body: kafka::ApiVersionsResponse = response(Api::ApiVersions, frame, &schema::API_VERSIONS_RESPONSE, 4)?;
    let finalized = body.finalized_features.iter().find(|feature| &*feature.name == name);
    let level = finalized.map_or(0, |feature| feature.max_version_level);
    let epoch = if body.finalized_features_epoch < 0 { "-".into() } else { body.finalized_features_epoch.to_string() };
    Ok(body.supported_features.iter().find(|feature| &*feature.name == name).map(|feature| {
        format!(
            "Feature: {name:40}  SupportedMinVersion: {:<15}  SupportedMaxVersion: {:<15}  FinalizedVersionLevel: {level:<15}  \
             Epoch: {epoch}",
            feature.min_version, feature.max_version
        )
    }))
}

/// The DescribeCluster request.
pub fn ask_cluster(versions: Versions, bootstrap: Bootstrap) -> Bytes {
    let mut body = kafka::DescribeClusterRequest::default();
    if versions.cluster >= 1 {
        body.endpoint_type = if bootstrap == Bootstrap::Controllers { 2 } else { 1 };
    }
    request(Api::DescribeCluster, versions.cluster, &body)
}

/// Decodes the cluster id and the controller.
pub fn read_cluster(versions: Versions, frame: Bytes) -> Result<ClusterInfo, AdminError> {
    let body: kafka::DescribeClusterResponse =
        response(Api::DescribeCluster, &frame, &answers::DESCRIBE_CLUSTER_RESPONSE, versions.cluster)?;
    refused(body.error_code)?;
    let controller = body.brokers.iter().find(|broker| broker.broker_id == body.controller_id);
    let controller = controller.and_then(|at| Some(Endpoint::new(&at.host, u16::try_from(at.port).ok()?)));
    Ok(ClusterInfo { cluster_id: body.cluster_id.to_string(), controller })
}

/// The DescribeQuorum request.
pub fn ask_quorum(versions: Versions) -> Bytes {
    let topic = asked::TopicData::default()
        .with_topic_name(StrBytes::from_static_str("__cluster_metadata").into())
        .with_partitions(vec![asked::PartitionData::default()]);
    let body = kafka::DescribeQuorumRequest::default().with_topics(vec![topic]);
    request(Api::DescribeQuorum, versions.quorum, &body)
}

/// Decodes the state of the quorum. A node that does not lead refuses the request; [`read_leader`] finds the leader in
/// the refusal.
pub fn read_quorum(versions: Versions, frame: Bytes) -> Result<QuorumInfo, AdminError> {
    let (partition, nodes) = read_partition(versions, frame)?;
    refused(partition.error_code)?;
    let listener = |at: &told::Listener| match at.host.contains(':') {
        true => format!("{}://[{}]:{}", at.name, at.host, at.port),
        false => format!("{}://{}:{}", at.name, at.host, at.port),
    };
    let nodes = nodes.iter().map(|node| (node.node_id.0, node.listeners.iter().map(listener).collect()));
    Ok(QuorumInfo {
        leader: partition.leader_id.0,
        epoch: partition.leader_epoch,
        high_watermark: partition.high_watermark,
        voters: partition.current_voters.iter().map(replica).collect(),
        observers: partition.observers.iter().map(replica).collect(),
        nodes: nodes.collect(),
    })
}

/// The leader and its epoch as the answering node knows them, whether or not that node leads.
pub fn read_leader(versions: Versions, frame: Bytes) -> Result<(Option<i32>, i32), AdminError> {
    let (partition, _) = read_partition(versions, frame)?;
    Ok((Some(partition.leader_id.0).filter(|&leader| leader >= 0), partition.leader_epoch))
}

/// The reason that the answering node gives for not voting; `None` if it votes. Kafka's nodes never give a reason.
pub fn read_objection(versions: Versions, frame: Bytes) -> Result<Option<String>, AdminError> {
    let (partition, _) = read_partition(versions, frame)?;
    let words = partition.error_message.map(|message| message.to_string());
    Ok(words.filter(|words| words.starts_with(DOES_NOT_VOTE)))
}

/// The ListOffsets request for the start of the log; `None` if the node does not serve it.
pub(crate) fn ask_log_start(versions: Versions) -> Option<Bytes> {
    let topic = ListOffsetsTopic::default()
        .with_name(StrBytes::from_static_str("__cluster_metadata").into())
        .with_partitions(vec![ListOffsetsPartition::default().with_timestamp(EARLIEST)]);
    let body = kafka::ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![topic]);
    Some(request(Api::ListOffsets, versions.offsets?, &body))
}

/// Decodes the start of the log. Kafka's brokers answer that they do not know the topic.
pub(crate) fn read_log_start(versions: Versions, frame: &Bytes) -> Option<Offset> {
    let body: kafka::ListOffsetsResponse =
        response(Api::ListOffsets, frame, &answers::LIST_OFFSETS_RESPONSE, versions.offsets?).ok()?;
    let partition = body.topics.first()?.partitions.first()?;
    Offset::from_i64(partition.offset).filter(|_| partition.error_code == 0)
}

fn read_partition(versions: Versions, frame: Bytes) -> Result<(told::PartitionData, Vec<told::Node>), AdminError> {
    let mut body: kafka::DescribeQuorumResponse =
        response(Api::DescribeQuorum, &frame, &answers::DESCRIBE_QUORUM_RESPONSE, versions.quorum)?;
    refused(body.error_code)?;
    let partition = body.topics.pop().and_then(|mut topic| topic.partitions.pop());
    let partition = partition.ok_or_else(|| AdminError::Malformed("no partition in the answer".into()))?;
    Ok((partition, body.nodes))
}

fn replica(state: &told::ReplicaState) -> ReplicaInfo {
    ReplicaInfo {
        id: state.replica_id.0,
        directory: *state.replica_directory_id.as_bytes(),
        end: state.log_end_offset,
        last_fetch: state.last_fetch_timestamp,
        last_caught_up: state.last_caught_up_timestamp,
    }
}

impl QuorumInfo {
    /// The lines of `describe --status`. `None` if the leader is not among the voters; Kafka's tool fails then, too.
    pub(crate) fn status(&self, cluster_id: &str) -> Option<String> {
        let leader = self.leader()?;
        let last = self.voters.iter().min_by_key(|voter| voter.end)?;
        let lag_ms = match (leader.last_caught_up, last.last_caught_up) {
            _ if last.id == leader.id => 0,
            (-1, _) | (_, -1) => -1,
            (leader, last) => leader - last,
        };
        let lines = [
            ("ClusterId:", plain::line(cluster_id)),
            ("LeaderId:", self.leader.to_string()),
            ("LeaderEpoch:", self.epoch.to_string()),
            ("HighWatermark:", self.high_watermark.to_string()),
            ("MaxFollowerLag:", (leader.end - last.end).to_string()),
            ("MaxFollowerLagTimeMs:", lag_ms.to_string()),
            ("CurrentVoters:", self.list(&self.voters)),
            ("CurrentObservers:", self.list(&self.observers)),
        ];
        Some(lines.map(|(name, value)| format!("{name:24}{value}")).join("\n"))
    }

    /// The table of `describe --replication`. Times are milliseconds, or "… ms ago" if `now` is given.
    pub(crate) fn replication(&self, now: Option<i64>) -> Option<String> {
        let leader = self.leader()?;
        let time = |at: i64| match now {
            Some(now) if at >= 0 => format!("{} ms ago", (now - at).max(0)),
            _ => at.to_string(),
        };
        let row = |replica: &ReplicaInfo, status: &str| {
            [
                replica.id.to_string(),
                uuid_to_text(replica.directory),
                replica.end.to_string(),
                (leader.end - replica.end).to_string(),
                time(replica.last_fetch),
                time(replica.last_caught_up),
                status.to_owned(),
            ]
        };
        let mut rows = vec![COLUMNS.map(String::from), row(leader, "Leader")];
        let followers = self.voters.iter().filter(|voter| voter.id != self.leader);
        rows.extend(followers.map(|replica| row(replica, "Follower")));
        rows.extend(self.observers.iter().map(|replica| row(replica, "Observer")));
        Some(table(&rows))
    }

    /// A sentence for each replica that the leader cannot serve from a log with this start.
    pub(crate) fn below(&self, start: Offset) -> impl Iterator<Item = (i32, String)> {
        let replicas = self.voters.iter().chain(&self.observers);
        replicas.filter(move |replica| start > Offset::ZERO && replica.end < start.as_i64()).map(move |replica| {
            let known = match replica.end {
                ..0 => format!("It has fetched no records from this leader. If its log ends below {start}, where the leader's begins,"),
                end => format!("Its log ends at {end}, and the leader's begins at {start}, so"),
            };
            (replica.id, format!("{known} it needs a snapshot. It fetches one while it runs, unless it has records and kraftbed.log.cleanup=keep"))
        })
    }

    fn leader(&self) -> Option<&ReplicaInfo> {
        self.voters.iter().find(|voter| voter.id == self.leader)
    }

    fn list(&self, replicas: &[ReplicaInfo]) -> String {
        let replicas = replicas.iter().map(|replica| {
            let mut text = format!("{{\"id\": {}", replica.id);
            if replica.directory != [0; 16] {
                text += &format!(", \"directoryId\": \"{}\"", uuid_to_text(replica.directory));
            }
            let endpoints = self.nodes.iter().find(|(id, _)| *id == replica.id).map(|(_, endpoints)| endpoints);
            if let Some(endpoints) = endpoints.filter(|endpoints| !endpoints.is_empty()) {
                text += &format!(", \"endpoints\": [\"{}\"]", plain::line(endpoints.join("\", \"")));
            }
            text + "}"
        });
        format!("[{}]", replicas.collect::<Vec<_>>().join(", "))
    }
}

/// Columns as wide as their widest cell, each with a tab behind it. (Kafka: `ToolsUtils.prettyPrintTable`.)
fn table(rows: &[[String; 7]]) -> String {
    let widths: [usize; 7] = std::array::from_fn(|column| rows.iter().map(|row| row[column].len()).max().unwrap_or(0));
    let line = |row: &[String; 7]| -> String {
        row.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}\t")).collect()
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}

fn request<T: Encodable>(api: Api, version: i16, body: &T) -> Bytes {
    let frame = codec::encode_request(api, version, 0, &StrBytes::from_static_str("kraftbed-admin"), body);
    frame.parts.concat().into()
}

fn response<T: Decodable>(api: Api, frame: &Bytes, shape: &Shape, version: i16) -> Result<T, AdminError> {
    let decoded = codec::decode_response_frame(api, shape, version, frame);
    decoded.map(|(_, body)| body).map_err(|error| AdminError::Malformed(error.to_string().trim_end().to_owned()))
}

fn refused(code: i16) -> Result<(), AdminError> {
    match code {
        0 => Ok(()),
        code => Err(AdminError::Refused(code)),
    }
}

/// How the error message of our nodes begins if the node does not vote. Kafka's nodes use the field for the general
/// text of an error code.
const DOES_NOT_VOTE: &str = "This node does not vote";

/// The table's header.
const COLUMNS: [&str; 7] =
    ["NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status"];

#[cfg(test)]
mod tests {
    use super::*;

    fn replica(id: i32, directory: u8, end: i64, time: i64) -> ReplicaInfo {
        ReplicaInfo { id, directory: [directory; 16], end, last_fetch: time, last_caught_up: time }
    }

    fn quorum() -> QuorumInfo {
        QuorumInfo {
            leader: 1,
            epoch: 4,
            high_watermark: 163,
            voters: vec![replica(0, 0, 160, 900), replica(1, 1, 164, 1000), replica(2, 0, 164, -1)],
            observers: vec![replica(3, 2, 164, 990)],
            nodes: vec![
                (0, vec!["CONTROLLER://127.0.0.1:25102".into()]),
                (1, vec!["A://a:1".into(), "B://b:2".into()]),
            ],
        }
    }

    #[test]
    fn status_has_kafkas_words() {
        let lines = [
            "ClusterId:              4L6g3nShT-eMCtK--X86sw",
            "LeaderId:               1",
            "LeaderEpoch:            4",
            "HighWatermark:          163",
            "MaxFollowerLag:         4",
            "MaxFollowerLagTimeMs:   100",
            "CurrentVoters:          [{\"id\": 0, \"endpoints\": [\"CONTROLLER://127.0.0.1:25102\"]}, {\"id\": 1, \
             \"directoryId\": \"AQEBAQEBAQEBAQEBAQEBAQ\", \"endpoints\": [\"A://a:1\", \"B://b:2\"]}, {\"id\": 2}]",
            "CurrentObservers:       [{\"id\": 3, \"directoryId\": \"AgICAgICAgICAgICAgICAg\"}]",
        ];
        assert_eq!(quorum().status("4L6g3nShT-eMCtK--X86sw").unwrap(), lines.join("\n"));
    }

    #[test]
    fn a_cluster_cannot_forge_lines() {
        let mut quorum = quorum();
        quorum.nodes = vec![(0, vec!["A://\u{1b}[2J\nLeaderId:\t0:1".into()])];
        let status = quorum.status("x\nLeaderId:               9").unwrap();
        assert_eq!(status.lines().filter(|line| line.starts_with("LeaderId:")).count(), 1, "{status}");
        assert!(!status.contains('\u{1b}'), "{status}");
    }

    #[test]
    fn replication_is_a_table_with_the_leader_first() {
        let lines = [
            "NodeId\tDirectoryId           \tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t",
            "1     \tAQEBAQEBAQEBAQEBAQEBAQ\t164         \t0  \t5 ms ago          \t5 ms ago             \tLeader  \t",
            "0     \tAAAAAAAAAAAAAAAAAAAAAA\t160         \t4  \t105 ms ago        \t105 ms ago           \tFollower\t",
            "2     \tAAAAAAAAAAAAAAAAAAAAAA\t164         \t0  \t-1                \t-1                   \tFollower\t",
            "3     \tAgICAgICAgICAgICAgICAg\t164         \t0  \t15 ms ago         \t15 ms ago            \tObserver\t",
        ];
        assert_eq!(quorum().replication(Some(1005)).unwrap(), lines.join("\n"));
    }

    #[test]
    fn a_leader_that_is_no_voter_cannot_be_described() {
        let quorum = QuorumInfo { leader: 7, ..quorum() };
        assert_eq!((quorum.status("x"), quorum.replication(None)), (None, None));
    }
}
