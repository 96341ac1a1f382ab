//! Handles Produce: checks the batch for our partition record by record, and proposes it to the replica.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages::produce_response::{
    BatchIndexAndErrorMessage, LeaderIdAndEpoch, NodeEndpoint, PartitionProduceResponse, TopicProduceResponse,
};
use kafka_protocol::messages::{BrokerId, ProduceRequest, ProduceResponse};

use crate::node::serve::errors;
use crate::node::serve::exchange::{Context, Handled, OutgoingResponse, PartitionPlace, PendingResponse, leader_id};
use crate::node::serve::partitions::{PartitionSearch, deadline_after};
use crate::node::serve::usual_frames;
use crate::node::wire::fetched::detached;
use crate::node::wire::names::LeaderAt;
use crate::node::wire::translate;
use crate::plant::Plant;
use crate::raft::step::Input;
use crate::raft::{Acks, Proposed, Ticket, TicketResponse};
use crate::record::{ClientLimits, Compression, Fault, INFLATED_BYTES_MAX, RecordBatch, RejectedRecord};
use crate::time::Timestamp;

/// Handles a Produce. The batch for our partition becomes a proposal.
pub(crate) fn produce(cx: &Context<'_>, ticket: Ticket, asked: ProduceRequest, frame_bytes: usize) -> Handled {
    let mut search = PartitionSearch::new(cx, 13);
    let mut records = None;
    let mut topics = Vec::with_capacity(asked.topic_data.len());
    for (index, topic) in asked.topic_data.into_iter().enumerate() {
        let mut partitions = Vec::with_capacity(topic.partition_data.len());
        for (within, partition) in topic.partition_data.into_iter().enumerate() {
            let error = search.judge(
                (&topic.name, topic.topic_id),
                partition.index,
                PartitionPlace { topic: index, partition: within },
            );
            if error == errors::NONE {
                records = partition.records;
            }
            let answer = PartitionProduceResponse::default().with_index(partition.index).with_error_code(error);
            partitions.push(answer.with_base_offset(-1));
        }
        let answer = TopicProduceResponse::default().with_name(topic.name).with_topic_id(topic.topic_id);
        topics.push(answer.with_partition_responses(partitions));
    }
    let response = ProduceResponse::default().with_responses(topics);
    let proposal = Proposal {
        acks: asked.acks,
        timeout_ms: asked.timeout_ms,
        is_transactional: asked.transactional_id.is_some(),
        records: records.unwrap_or_default(),
        frame_bytes,
    };
    propose(cx, ticket, proposal, response, search.ours.ok_or(search.error))
}

/// The same for a Produce that names our partition alone.
pub(super) fn produce_usual(
    cx: &Context<'_>,
    ticket: Ticket,
    asked: &usual_frames::Produce<'_>,
    frame: &Bytes,
) -> Handled {
    let partitions = vec![PartitionProduceResponse::default().with_base_offset(-1)];
    let topic = TopicProduceResponse::default().with_name(cx.names.topic.clone()).with_partition_responses(partitions);
    let (acks, timeout_ms, records) = (asked.acks, asked.timeout_ms, frame.slice_ref(asked.records));
    let proposal = Proposal { acks, timeout_ms, is_transactional: false, records, frame_bytes: frame.len() };
    let place = PartitionPlace { topic: 0, partition: 0 };
    propose(cx, ticket, proposal, ProduceResponse::default().with_responses(vec![topic]), Ok(place))
}

/// The part of a Produce that is about our partition.
struct Proposal {
    acks: i16,
    timeout_ms: i32,
    is_transactional: bool,
    records: Bytes,
    frame_bytes: usize,
}

/// `place` is that of our partition in the response, or else the first error in it.
fn propose(
    cx: &Context<'_>,
    ticket: Ticket,
    asked: Proposal,
    mut response: ProduceResponse,
    place: Result<PartitionPlace, i16>,
) -> Handled {
    let is_silent = asked.acks == 0 && !cx.config.raft.plants.contains(Plant::SilentBatchesAnswered);
    let unless_silent = |served: Handled| if is_silent { served.silenced() } else { served };
    let place = match place {
        Ok(place) => place,
        Err(error) => return unless_silent(Handled::frame(cx.respond(&response), error)),
    };
    let acks = match asked.acks {
        0 => Acks::None,
        1 => Acks::Leader,
        -1 => Acks::All,
        _ => return refused(cx, response, place, Refused::new(errors::INVALID_REQUIRED_ACKS, "acks is -1, 0 or 1")),
    };
    if asked.is_transactional {
        let why = Refused::new(errors::INVALID_RECORD, "there are no transactions here");
        return unless_silent(refused(cx, response, place, why));
    }
    match batch(cx, asked.records, asked.frame_bytes) {
        Ok(batch) => {
            response.responses[place.topic].partition_responses[place.partition].error_code = errors::NONE;
            let deadline = deadline_after(cx, asked.timeout_ms);
            let pending = PendingResponse::Produce { response, place, is_silent };
            Handled::Wait(pending, Input::Propose { ticket, acks, deadline, batches: vec![batch] })
        }
        Err(why) => unless_silent(refused(cx, response, place, why)),
    }
}

/// Refuses a Produce that would have become a proposal. Kafka answers a write to an internal topic with the same error, which no
/// client retries.
pub(crate) fn forbid(cx: &Context<'_>, handled: Handled, why: String) -> Handled {
    let Handled::Wait(PendingResponse::Produce { response, place, is_silent }, _) = handled else { return handled };
    let refusal = refused(cx, response, place, Refused::new(errors::INVALID_TOPIC_EXCEPTION, why));
    if is_silent { refusal.silenced() } else { refusal }
}

/// The only batch for a partition, checked record by record. (Kafka from Produce 3 on:
/// `ProduceRequest.validateRecords`, one batch per partition.)
fn batch(cx: &Context<'_>, records: Bytes, frame_bytes: usize) -> Result<RecordBatch, Refused> {
    let batch_bytes_max = cx.config.raft.batch_bytes_max;
    if records.len() > batch_bytes_max {
        let why = format!("the batch has {} bytes, at most {batch_bytes_max} are allowed", records.len());
        return Err(Refused::new(errors::MESSAGE_TOO_LARGE, why));
    }
    let records = detached(records, frame_bytes);
    let batch = RecordBatch::parse_produced(&records).map_err(|error| {
        // A wrong checksum means damage in transit, so a retry can succeed. Any other error would come again.
        let is_damaged = error.fault == Fault::Checksum;
        let code = if is_damaged { errors::CORRUPT_MESSAGE } else { errors::INVALID_RECORD };
        Refused::new(code, error.to_string())
    })?;
    if batch.compression() == Some(Compression::Zstd) && cx.caller.version < PRODUCE_ZSTD_FROM {
        let why = format!("zstd comes with Produce from version {PRODUCE_ZSTD_FROM} on");
        return Err(Refused::new(errors::UNSUPPORTED_COMPRESSION_TYPE, why));
    }
    if cx.config.raft.plants.contains(Plant::RecordsUnchecked) {
        return Ok(batch);
    }
    batch.validate_from_client(&limits(cx)).map_err(|invalid| Refused {
        error: errors::of_defect(invalid.defect),
        why: invalid.reason,
        rejected: invalid.rejected,
    })
}

/// The limits for a batch that arrives now. Kafka also compares timestamps with the leader's clock.
fn limits(cx: &Context<'_>) -> ClientLimits {
    let (now, config) = (cx.now.wall.0, cx.config);
    let is_unlimited = config.raft.plants.contains(Plant::InflatesWithoutLimit);
    let millis = |duration: Duration| i64::try_from(duration.as_millis()).unwrap_or(i64::MAX);
    ClientLimits {
        inflated_bytes_max: if is_unlimited { INFLATED_BYTES_MAX } else { config.inflated_bytes_max },
        earliest: Timestamp(now.saturating_sub(millis(config.timestamp_before_max))),
        latest: Timestamp(now.saturating_add(millis(config.timestamp_after_max))),
    }
}

/// Why the batch is not proposed to the replica.
struct Refused {
    error: i16,
    why: String,
    rejected: Vec<RejectedRecord>,
}

impl Refused {
    fn new(error: i16, why: impl Into<String>) -> Refused {
        Refused { error, why: why.into(), rejected: Vec::new() }
    }
}

fn refused(cx: &Context<'_>, mut response: ProduceResponse, place: PartitionPlace, refused: Refused) -> Handled {
    let Refused { error, why, rejected } = refused;
    let partition = &mut response.responses[place.topic].partition_responses[place.partition];
    partition.error_code = error;
    if cx.caller.version >= REASONS_FROM + i16::from(cx.config.raft.plants.contains(Plant::ReasonsOneVersionLate)) {
        partition.error_message = Some(translate::text(&why));
        let record_error = |record: RejectedRecord| {
            let index = i32::try_from(record.index).expect("invariant: a batch has fewer than 2^31 records");
            let reason = Some(translate::text(&record.reason));
            BatchIndexAndErrorMessage::default().with_batch_index(index).with_batch_index_error_message(reason)
        };
        partition.record_errors = rejected.into_iter().map(record_error).collect();
    }
    Handled::Reply(OutgoingResponse::Frame(cx.respond(&response), error).because(why))
}

/// The reply to a Produce with `acks=0`: nothing, or a closed connection after an error.
pub fn produced_silently(cx: &Context<'_>, answer: &TicketResponse) -> OutgoingResponse {
    match answer {
        _ if cx.config.raft.plants.contains(Plant::SilentProducersNotTold) => OutgoingResponse::Silent,
        TicketResponse::Proposed(_) => OutgoingResponse::Silent,
        TicketResponse::Refused(refusal) => match errors::blame(*refusal) {
            Some(why) => OutgoingResponse::Close.because(why),
            None => OutgoingResponse::Close,
        },
        _ => OutgoingResponse::Close,
    }
}

/// The reply to a Produce, from the outcome of its proposal.
pub fn produced(
    cx: &Context<'_>,
    mut response: ProduceResponse,
    place: PartitionPlace,
    answer: TicketResponse,
) -> OutgoingResponse {
    let partition = &mut response.responses[place.topic].partition_responses[place.partition];
    let published = cx.replica.published();
    let mut why = None;
    partition.log_start_offset = published.log_start.as_i64();
    match answer {
        TicketResponse::Proposed(Proposed::Committed(base) | Proposed::Appended(base) | Proposed::Duplicate(base)) => {
            let is_next = cx.config.raft.plants.contains(Plant::AcksTellNextOffset);
            partition.base_offset = base.as_i64() + i64::from(is_next);
        }
        // The batch may still be committed by a later leader. This is the only error that leaves the outcome open.
        TicketResponse::Proposed(Proposed::Unknown)
            if !published.is_leader && cx.config.raft.plants.contains(Plant::UnknownSaidRefused) =>
        {
            partition.error_code = errors::NOT_LEADER_OR_FOLLOWER;
        }
        TicketResponse::Proposed(Proposed::Unknown) => partition.error_code = errors::REQUEST_TIMED_OUT,
        TicketResponse::Refused(refusal) => {
            partition.error_code = errors::of_produce(refusal);
            why = errors::blame(refusal);
            partition.error_message = why.filter(|_| cx.caller.version >= REASONS_FROM).map(translate::text);
        }
        other => unreachable!("a proposal is answered with {other:?}"),
    }
    let (error, offsets) = (partition.error_code, (partition.base_offset, partition.log_start_offset));
    if error == errors::NOT_LEADER_OR_FOLLOWER && cx.caller.version >= 10 {
        partition.current_leader = LeaderIdAndEpoch::default()
            .with_leader_id(leader_id(&published))
            .with_leader_epoch(published.epoch.as_i32());
        response.node_endpoints = cx.leader_at(&published).into_iter().map(produce_endpoint).collect();
    }
    let is_ours = |topic: &TopicProduceResponse| topic.name == cx.names.topic && topic.partition_responses.len() == 1;
    let is_alone = matches!(&response.responses[..], [topic] if is_ours(topic));
    let usual = (is_alone && error == errors::NONE)
        .then(|| usual_frames::write_produced(cx.caller.version, cx.caller.correlation, offsets, cx.names));
    let reply = OutgoingResponse::Frame(usual.flatten().unwrap_or_else(|| cx.respond(&response)), error);
    match why {
        Some(why) => reply.because(why),
        None => reply,
    }
}

fn produce_endpoint(at: LeaderAt) -> NodeEndpoint {
    let endpoint = NodeEndpoint::default().with_node_id(BrokerId(at.id.as_i32()));
    endpoint.with_host(translate::text(&at.endpoint.host)).with_port(i32::from(at.endpoint.port))
}

/// The first version of Produce that may carry zstd. (Kafka: `ProduceRequest.validateRecords`.)
const PRODUCE_ZSTD_FROM: i16 = 7;
/// The first version of Produce whose responses contain reasons. (KIP-467.)
const REASONS_FROM: i16 = 8;
