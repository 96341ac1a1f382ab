//! Decodes the requests of clients and their responses for the trace. This runs only if the run is recorded.
//!
//! The examiner sends every version, and also broken frames. A frame that cannot be decoded has no content.

use bytes::Bytes;
use kafka_protocol::messages::{
    FetchRequest, FetchResponse, InitProducerIdResponse, ListOffsetsRequest, ListOffsetsResponse, MetadataRequest,
    MetadataResponse, ProduceRequest, ProduceResponse,
};
use kafka_protocol::protocol::Decodable;

use crate::protocol::codec::{RequestStart, decode_request, decode_response_frame};
use crate::protocol::schema::{self, Shape, answers};
use crate::protocol::{Api, errors};
use crate::record::BatchHeader;
use crate::trace::event::Content;

/// The fields of a request that begins in this way.
pub(super) fn of_request(start: RequestStart, frame: &Bytes) -> Option<Content> {
    let frame = Frame::of(start, frame)?;
    match frame.api {
        Api::Produce => produce_request(&frame.request(&schema::PRODUCE_REQUEST)?),
        Api::Fetch => fetch_request(&frame.request(&schema::FETCH_REQUEST)?),
        Api::ListOffsets => list_offsets_request(&frame.request(&schema::LIST_OFFSETS_REQUEST)?),
        Api::Metadata => Some(metadata_request(&frame.request(&schema::METADATA_REQUEST)?)),
        _ => None,
    }
}

/// The fields of the response to such a request.
pub(super) fn of_response(start: RequestStart, frame: &Bytes) -> Option<Content> {
    let frame = Frame::of(start, frame)?;
    match frame.api {
        Api::Produce => produce_response(&frame.response(&answers::PRODUCE_RESPONSE)?),
        Api::Fetch => fetch_response(&frame.response(&schema::FETCH_RESPONSE)?),
        Api::ListOffsets => list_offsets_response(&frame.response(&answers::LIST_OFFSETS_RESPONSE)?),
        Api::Metadata => Some(metadata_response(&frame.response(&answers::METADATA_RESPONSE)?)),
        Api::InitProducerId => Some(producer_id_response(&frame.response(&answers::INIT_PRODUCER_ID_RESPONSE)?)),
        _ => None,
    }
}

/// The name of an error code; `None` if there is no error.
pub(super) fn error_name(code: i16) -> Option<String> {
    (code != errors::NONE).then(|| errors::name(code))
}

/// A frame of a version that nodes serve.
struct Frame<'f> {
    api: Api,
    version: i16,
    bytes: &'f Bytes,
}

impl Frame<'_> {
    fn of(RequestStart { key, version, .. }: RequestStart, bytes: &Bytes) -> Option<Frame<'_>> {
        let api = Api::find(key).filter(|api| api.offer().serves(version))?;
        Some(Frame { api, version, bytes })
    }

    fn request<T: Decodable>(&self, shape: &Shape) -> Option<T> {
        decode_request(self.api, shape, self.version, self.bytes).ok()
    }

    fn response<T: Decodable>(&self, shape: &Shape) -> Option<T> {
        decode_response_frame(self.api, shape, self.version, self.bytes).ok().map(|(_, response)| response)
    }
}

fn produce_request(request: &ProduceRequest) -> Option<Content> {
    let batches = headers(request.topic_data.first()?.partition_data.first()?.records.as_ref());
    Some(Content::ProduceRequest {
        acks: request.acks,
        timeout_ms: request.timeout_ms,
        records: batches.iter().map(|batch| u64::from(batch.record_count)).sum(),
        producer_id: batches.first().map(|batch| batch.producer_id),
        sequence: batches.first().map(|batch| batch.base_sequence),
    })
}

fn produce_response(response: &ProduceResponse) -> Option<Content> {
    let partition = response.responses.first()?.partition_responses.first()?;
    Some(Content::ProduceResponse {
        error: error_name(partition.error_code),
        base_offset: partition.base_offset,
        leader: partition.current_leader.leader_id.0,
        leader_epoch: partition.current_leader.leader_epoch,
    })
}

fn fetch_request(request: &FetchRequest) -> Option<Content> {
    let partition = request.topics.first()?.partitions.first()?;
    Some(Content::FetchRequest {
        leader_epoch: partition.current_leader_epoch,
        offset: partition.fetch_offset,
        max_wait_ms: request.max_wait_ms,
        max_bytes: request.max_bytes,
    })
}

fn fetch_response(response: &FetchResponse) -> Option<Content> {
    let partition = response.responses.first()?.partitions.first()?;
    let batches = headers(partition.records.as_ref());
    Some(Content::FetchResponse {
        error: error_name(partition.error_code),
        high_watermark: partition.high_watermark,
        log_start_offset: partition.log_start_offset,
        first_offset: batches.first().map(|batch| batch.base_offset.0),
        end_offset: batches.last().map(|batch| batch.base_offset.0 + u64::from(batch.last_offset_delta) + 1),
    })
}

fn list_offsets_request(request: &ListOffsetsRequest) -> Option<Content> {
    let partition = request.topics.first()?.partitions.first()?;
    Some(Content::ListOffsetsRequest { leader_epoch: partition.current_leader_epoch, timestamp: partition.timestamp })
}

fn list_offsets_response(response: &ListOffsetsResponse) -> Option<Content> {
    let partition = response.topics.first()?.partitions.first()?;
    Some(Content::ListOffsetsResponse {
        error: error_name(partition.error_code),
        offset: partition.offset,
        timestamp: partition.timestamp,
        leader_epoch: partition.leader_epoch,
    })
}

fn metadata_request(request: &MetadataRequest) -> Content {
    let names = request.topics.as_ref().map(|topics| topics.iter().filter_map(|topic| topic.name.as_ref()));
    Content::MetadataRequest {
        topics: names.map(|names| names.take(TOPICS_MAX).map(|name| name.to_string()).collect()),
    }
}

fn metadata_response(response: &MetadataResponse) -> Content {
    let topic = response.topics.first();
    let partition = topic.and_then(|topic| topic.partitions.first());
    let of_topic = topic.and_then(|topic| error_name(topic.error_code));
    Content::MetadataResponse {
        error: of_topic.or_else(|| error_name(partition?.error_code)),
        brokers: response.brokers.iter().map(|broker| broker.node_id.0).collect(),
        leader: partition.map(|partition| partition.leader_id.0),
        leader_epoch: partition.map(|partition| partition.leader_epoch),
    }
}

fn producer_id_response(response: &InitProducerIdResponse) -> Content {
    let (producer_id, producer_epoch) = (response.producer_id.0, response.producer_epoch);
    Content::InitProducerIdResponse { error: error_name(response.error_code), producer_id, producer_epoch }
}

fn headers(records: Option<&Bytes>) -> Vec<BatchHeader> {
    records.map_or(Vec::new(), |bytes| BatchHeader::of_valid_batches(bytes).collect())
}

/// The examiner names thousands of topics in one request.
const TOPICS_MAX: usize = 8;
