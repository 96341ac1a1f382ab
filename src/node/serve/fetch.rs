//! Answers a consumer's Fetch: reads committed records from the requested offset on.

use kafka_protocol::messages::{FetchRequest, FetchResponse, fetch_request, fetch_response};

use crate::ids::{Epoch, Offset};
use crate::node::serve::errors;
use crate::node::serve::exchange::{Context, Handled, OutgoingResponse, PartitionPlace, PendingResponse, leader_id};
use crate::node::serve::partitions::{PartitionSearch, deadline_after};
use crate::node::wire::translate;
use crate::plant::Plant;
use crate::protocol::codec;
use crate::protocol::special::READ_COMMITTED;
use crate::raft::step::Input;
use crate::raft::{ReadLimits, Refusal, Ticket, TicketResponse};
use crate::record::Compression;

/// Handles a consumer's Fetch. The requested position in our partition becomes a read.
pub(crate) fn fetch(cx: &Context<'_>, ticket: Ticket, asked: &FetchRequest) -> Handled {
    let respond = |response: &FetchResponse, error: i16| {
        let frame = codec::encode_fetch_response(cx.caller.version, cx.caller.correlation, response, None, &[]);
        Handled::frame(frame, error)
    };
    // This node keeps no fetch sessions, and says so with session id 0. So it serves every full request, whatever its
    // session id, and knows the session of no incremental one. (Kafka: `FetchManager.newContext`.)
    if !FULL_FETCH_EPOCHS.contains(&asked.session_epoch) {
        let error = errors::FETCH_SESSION_ID_NOT_FOUND;
        return respond(&FetchResponse::default().with_error_code(error), error);
    }
    let ids_from = 13 + i16::from(cx.config.raft.plants.contains(Plant::TopicIdsOneVersionLate));
    let mut search = PartitionSearch::new(cx, ids_from);
    let (mut position, mut has_errors) = (None, false);
    let mut topics = Vec::with_capacity(asked.topics.len());
    for (index, topic) in asked.topics.iter().enumerate() {
        let mut partitions = Vec::with_capacity(topic.partitions.len());
        for (within, partition) in topic.partitions.iter().enumerate() {
            let error = search.judge(
                (&topic.topic, topic.topic_id),
                partition.partition,
                PartitionPlace { topic: index, partition: within },
            );
            match error {
                errors::NONE => position = Some(partition),
                _ => has_errors = true,
            }
            partitions.push(blank_partition(partition.partition, error, asked.isolation_level));
        }
        let answer = fetch_response::FetchableTopicResponse::default().with_topic(topic.topic.clone());
        topics.push(answer.with_topic_id(topic.topic_id).with_partitions(partitions));
    }
    let response = FetchResponse::default().with_responses(topics);
    let (Some(place), Some(position)) = (search.ours, position) else {
        return respond(&response, search.error);
    };
    let Some(from) = Offset::from_i64(position.fetch_offset) else {
        return Handled::Reply(fetched(cx, response, place, TicketResponse::Refused(Refusal::OutOfRange)));
    };
    let epoch = Epoch::from_i32(position.current_leader_epoch);
    let limits = read_limits(cx, asked, position, has_errors);
    Handled::Wait(PendingResponse::Fetch { response, place }, Input::Read { ticket, epoch, from, limits })
}

fn blank_partition(index: i32, error: i16, isolation_level: i8) -> fetch_response::PartitionData {
    // There are no transactions, so no transaction was aborted.
    let aborted = (isolation_level == READ_COMMITTED).then(Vec::new);
    fetch_response::PartitionData::default()
        .with_partition_index(index)
        .with_error_code(error)
        .with_high_watermark(-1)
        .with_last_stable_offset(-1)
        .with_log_start_offset(-1)
        .with_aborted_transactions(aborted)
}

/// The limits of a read: the smaller ones of the client's and the node's. A response with errors is sent without
/// waiting.
fn read_limits(
    cx: &Context<'_>,
    asked: &FetchRequest,
    position: &fetch_request::FetchPartition,
    has_errors: bool,
) -> ReadLimits {
    let bytes = |wish: i32| usize::try_from(wish).unwrap_or(0);
    // A read returns at least one batch, whatever the limit. With 0, it would not wait for that batch.
    let partition_bytes_max = bytes(position.partition_max_bytes).max(1);
    let own_bytes_max = cx.config.fetch_bytes_max.min(cx.config.consumer_share_bytes);
    let bytes_max = bytes(asked.max_bytes).min(partition_bytes_max).min(own_bytes_max);
    match has_errors {
        true => ReadLimits { bytes_min: 0, bytes_max, deadline: cx.now.monotonic },
        false => ReadLimits {
            bytes_min: bytes(asked.min_bytes).min(bytes_max),
            bytes_max,
            deadline: deadline_after(cx, asked.max_wait_ms),
        },
    }
}

/// Completes the response with the records of the read, or with its error.
pub fn fetched(
    cx: &Context<'_>,
    mut response: FetchResponse,
    place: PartitionPlace,
    answer: TicketResponse,
) -> OutgoingResponse {
    let partition = &mut response.responses[place.topic].partitions[place.partition];
    let mut found = Vec::new();
    match answer {
        TicketResponse::Records { batches, start, high_watermark } => {
            partition.high_watermark = high_watermark.map_or(-1, Offset::as_i64);
            // There are no transactions, so all committed records are stable.
            partition.last_stable_offset = partition.high_watermark;
            partition.log_start_offset = start.as_i64();
            found = batches;
        }
        TicketResponse::Refused(refusal) => {
            partition.error_code = errors::of_read(refusal);
            let published = cx.replica.published();
            if matches!(partition.error_code, errors::NOT_LEADER_OR_FOLLOWER | errors::FENCED_LEADER_EPOCH) {
                partition.current_leader = fetch_response::LeaderIdAndEpoch::default()
                    .with_leader_id(leader_id(&published))
                    .with_leader_epoch(published.epoch.as_i32());
                response.node_endpoints = cx.leader_at(&published).iter().map(translate::fetch_endpoint).collect();
            }
            if refusal == Refusal::OutOfRange && published.log_start > Offset::ZERO {
                partition.log_start_offset = published.log_start.as_i64();
                // Kafka's clients ignore this field. A client that keeps a state machine can fetch the snapshot.
                if let Some((id, _)) = cx.replica.snapshots().last() {
                    (partition.snapshot_id.end_offset, partition.snapshot_id.epoch) =
                        (id.end.as_i64(), id.epoch.as_i32());
                }
            }
        }
        other => unreachable!("a read is answered with {other:?}"),
    }
    if cx.caller.version < FETCH_ZSTD_FROM && !cx.config.raft.plants.contains(Plant::ZstdForOldConsumers) {
        // The client can read the records before the first zstd batch. (KIP-110.)
        let readable = found.iter().take_while(|batch| batch.compression() != Some(Compression::Zstd)).count();
        if readable == 0 && !found.is_empty() {
            partition.error_code = errors::UNSUPPORTED_COMPRESSION_TYPE;
        }
        found.truncate(readable);
    }
    let error = partition.error_code;
    let (version, correlation) = (cx.caller.version, cx.caller.correlation);
    OutgoingResponse::Frame(
        codec::encode_fetch_response(version, correlation, &response, Some((place.topic, place.partition)), &found),
        error,
    )
}

/// The session epochs of a full request: 0 asks for a new session, and −1 for none. (Kafka: `FetchMetadata.isFull`.)
const FULL_FETCH_EPOCHS: [i32; 2] = [0, -1];

/// The first version of Fetch whose clients support zstd.
const FETCH_ZSTD_FROM: i16 = 10;
