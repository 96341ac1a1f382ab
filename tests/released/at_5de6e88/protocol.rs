//! `kraftbed::protocol` as released. Generated; never edit it.

use crate::*;

use kraftbed::protocol::{self as _};
fn protocol_Api(it: protocol::Api) -> protocol::versions::Api { it }
fn protocol_ConnectionId(it: &protocol::ConnectionId) { match it { protocol::ConnectionId(f0) => { let _: *const u64 = f0; } } }
const fn protocol_ConnectionId_FIRST_OUTBOUND() -> protocol::ConnectionId { protocol::ConnectionId::FIRST_OUTBOUND }
fn protocol_ConnectionId_is_outbound(a: protocol::ConnectionId) -> bool { protocol::ConnectionId::is_outbound(a) }
fn protocol_ConnectionId_traits(it: protocol::ConnectionId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_Frame(it: protocol::Frame) -> protocol::frame::Frame { it }
fn protocol_FrameCutter(it: protocol::FrameCutter) -> protocol::frame::FrameCutter { it }
fn protocol_FrameError(it: protocol::FrameError) -> protocol::frame::FrameError { it }
fn protocol_Software(it: protocol::Software) -> protocol::software::Software { it }
use kraftbed::protocol::codec::{self as _};
use kraftbed::protocol::connection::{self as _};
use kraftbed::protocol::errors::{self as _};
use kraftbed::protocol::fetch_writer::{self as _};
use kraftbed::protocol::fields::{self as _};
use kraftbed::protocol::frame::{self as _};
use kraftbed::protocol::old_voters::{self as _};
use kraftbed::protocol::schema::{self as _};
use kraftbed::protocol::software::{self as _};
use kraftbed::protocol::special::{self as _};
use kraftbed::protocol::versions::{self as _};
fn protocol_codec_RequestStart(it: &protocol::codec::RequestStart) { match it { protocol::codec::RequestStart { key, version, correlation } => { let _: *const i16 = key; let _: *const i16 = version; let _: *const i32 = correlation; } } }
fn protocol_codec_RequestStart_parse(a: &[u8]) -> Result<protocol::codec::RequestStart, record::batch::DecodeError> { protocol::codec::RequestStart::parse(a) }
fn protocol_codec_RequestStart_traits(it: protocol::codec::RequestStart) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_codec_begin_request(a: protocol::versions::Api, b: i16, c: i32, d: &str) -> bytes::BytesMut { protocol::codec::begin_request(a, b, c, d) }
fn protocol_codec_client_id(a: &[u8]) -> String { protocol::codec::client_id(a) }
fn protocol_codec_decode_request<T: kafka_protocol::protocol::Decodable>(a: protocol::versions::Api, b: &protocol::schema::Shape, c: i16, d: &bytes::Bytes) -> Result<T, record::batch::DecodeError> { protocol::codec::decode_request(a, b, c, d) }
fn protocol_codec_decode_response<T: kafka_protocol::protocol::Decodable>(a: protocol::versions::Api, b: &protocol::schema::Shape, c: i16, d: bytes::Bytes) -> Result<T, record::batch::DecodeError> { protocol::codec::decode_response(a, b, c, d) }
fn protocol_codec_decode_response_frame<T: kafka_protocol::protocol::Decodable>(a: protocol::versions::Api, b: &protocol::schema::Shape, c: i16, d: &bytes::Bytes) -> Result<(i32, T), record::batch::DecodeError> { protocol::codec::decode_response_frame(a, b, c, d) }
fn protocol_codec_encode_fetch_response(a: i16, b: i32, c: &kafka_protocol::messages::fetch_response::FetchResponse, d: Option<(usize, usize)>, e: &[record::batch::RecordBatch]) -> protocol::frame::Frame { protocol::codec::encode_fetch_response(a, b, c, d, e) }
fn protocol_codec_encode_request<T: kafka_protocol::protocol::Encodable>(a: protocol::versions::Api, b: i16, c: i32, d: &kafka_protocol::protocol::StrBytes, e: &T) -> protocol::frame::Frame { protocol::codec::encode_request(a, b, c, d, e) }
fn protocol_codec_encode_response<T: kafka_protocol::protocol::Encodable>(a: protocol::versions::Api, b: i16, c: i32, d: &T) -> protocol::frame::Frame { protocol::codec::encode_response(a, b, c, d) }
fn protocol_codec_put_varint(a: &mut bytes::BytesMut, b: u32) { protocol::codec::put_varint(a, b) }
fn protocol_codec_sealed(a: bytes::BytesMut, b: usize) -> bytes::Bytes { protocol::codec::sealed(a, b) }
fn protocol_connection_Common(it: &protocol::connection::Common) { match it { protocol::connection::Common { .. } => () } }
fn protocol_connection_Common_of(a: &kafka_protocol::messages::api_versions_response::ApiVersionsResponse) -> protocol::connection::Common { protocol::connection::Common::of(a) }
fn protocol_connection_Common_version<'s>(a: &'s protocol::connection::Common, b: protocol::versions::Api) -> Option<i16> { protocol::connection::Common::version(a, b) }
fn protocol_connection_Common_traits(it: protocol::connection::Common) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_connection_Inbound(it: &protocol::connection::Inbound) { match it { protocol::connection::Inbound { listener, is_held, client, .. } => { let _: *const usize = listener; let _: *const bool = is_held; let _: *const Option<String> = client; } } }
fn protocol_connection_Inbound_new(a: usize) -> protocol::connection::Inbound { protocol::connection::Inbound::new(a) }
fn protocol_connection_Inbound_open_slot<'s>(a: &'s mut protocol::connection::Inbound) -> protocol::connection::Slot { protocol::connection::Inbound::open_slot(a) }
fn protocol_connection_Inbound_take_back_slot<'s>(a: &'s mut protocol::connection::Inbound) { protocol::connection::Inbound::take_back_slot(a) }
fn protocol_connection_Inbound_answer<'s>(a: &'s mut protocol::connection::Inbound, b: protocol::connection::Slot, c: Option<protocol::frame::Frame>) { protocol::connection::Inbound::answer(a, b, c) }
fn protocol_connection_Inbound_next_frame<'s>(a: &'s mut protocol::connection::Inbound) -> Option<protocol::frame::Frame> { protocol::connection::Inbound::next_frame(a) }
fn protocol_connection_Inbound_in_flight<'s>(a: &'s protocol::connection::Inbound) -> usize { protocol::connection::Inbound::in_flight(a) }
fn protocol_connection_Inbound_traits(it: protocol::connection::Inbound) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_connection_Outbound(it: &protocol::connection::Outbound) { match it { protocol::connection::Outbound::Connecting => (), protocol::connection::Outbound::Negotiating { version, correlation } => { let _: *const i16 = version; let _: *const i32 = correlation; }, protocol::connection::Outbound::Ready(f0) => { let _: *const protocol::connection::Common = f0; } } }
fn protocol_connection_Outbound_traits(it: protocol::connection::Outbound) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: i16 = protocol::connection::REPLICA_FETCH_VERSION_MIN;
fn protocol_connection_Slot(it: &protocol::connection::Slot) { match it { protocol::connection::Slot(f0) => { let _: *const u64 = f0; } } }
fn protocol_connection_Slot_traits(it: protocol::connection::Slot) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: i16 = protocol::errors::BROKER_NOT_AVAILABLE;
const _: i16 = protocol::errors::CLUSTER_AUTHORIZATION_FAILED;
const _: i16 = protocol::errors::COORDINATOR_LOAD_IN_PROGRESS;
const _: i16 = protocol::errors::COORDINATOR_NOT_AVAILABLE;
const _: i16 = protocol::errors::CORRUPT_MESSAGE;
const _: i16 = protocol::errors::DUPLICATE_SEQUENCE_NUMBER;
const _: i16 = protocol::errors::FENCED_LEADER_EPOCH;
const _: i16 = protocol::errors::FETCH_SESSION_ID_NOT_FOUND;
const _: i16 = protocol::errors::GROUP_AUTHORIZATION_FAILED;
const _: i16 = protocol::errors::INCONSISTENT_CLUSTER_ID;
const _: i16 = protocol::errors::INVALID_PRODUCER_EPOCH;
const _: i16 = protocol::errors::INVALID_RECORD;
const _: i16 = protocol::errors::INVALID_REQUEST;
const _: i16 = protocol::errors::INVALID_REQUIRED_ACKS;
const _: i16 = protocol::errors::INVALID_TIMESTAMP;
const _: i16 = protocol::errors::INVALID_TOPIC_EXCEPTION;
const _: i16 = protocol::errors::INVALID_VOTER_KEY;
const _: i16 = protocol::errors::KAFKA_STORAGE_ERROR;
const _: i16 = protocol::errors::LEADER_NOT_AVAILABLE;
const _: i16 = protocol::errors::MESSAGE_TOO_LARGE;
const _: i16 = protocol::errors::NETWORK_EXCEPTION;
const _: i16 = protocol::errors::NONE;
const _: i16 = protocol::errors::NOT_COORDINATOR;
const _: i16 = protocol::errors::NOT_ENOUGH_REPLICAS;
const _: i16 = protocol::errors::NOT_ENOUGH_REPLICAS_AFTER_APPEND;
const _: i16 = protocol::errors::NOT_LEADER_OR_FOLLOWER;
const _: i16 = protocol::errors::OFFSET_NOT_AVAILABLE;
const _: i16 = protocol::errors::OFFSET_OUT_OF_RANGE;
const _: i16 = protocol::errors::OUT_OF_ORDER_SEQUENCE_NUMBER;
const _: i16 = protocol::errors::POLICY_VIOLATION;
const _: i16 = protocol::errors::RECORD_LIST_TOO_LARGE;
const _: i16 = protocol::errors::REQUEST_TIMED_OUT;
const _: i16 = protocol::errors::THROTTLING_QUOTA_EXCEEDED;
const _: i16 = protocol::errors::TOPIC_AUTHORIZATION_FAILED;
const _: i16 = protocol::errors::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
const _: i16 = protocol::errors::UNKNOWN_LEADER_EPOCH;
const _: i16 = protocol::errors::UNKNOWN_PRODUCER_ID;
const _: i16 = protocol::errors::UNKNOWN_SERVER_ERROR;
const _: i16 = protocol::errors::UNKNOWN_TOPIC_ID;
const _: i16 = protocol::errors::UNKNOWN_TOPIC_OR_PARTITION;
const _: i16 = protocol::errors::UNSUPPORTED_COMPRESSION_TYPE;
const _: i16 = protocol::errors::UNSUPPORTED_ENDPOINT_TYPE;
const _: i16 = protocol::errors::UNSUPPORTED_FOR_MESSAGE_FORMAT;
const _: i16 = protocol::errors::UNSUPPORTED_VERSION;
const _: i16 = protocol::errors::VOTER_NOT_FOUND;
fn protocol_errors_describe(a: i16) -> String { protocol::errors::describe(a) }
fn protocol_errors_name(a: i16) -> String { protocol::errors::name(a) }
fn protocol_fetch_writer_FetchWriter(it: &protocol::fetch_writer::FetchWriter) { match it { protocol::fetch_writer::FetchWriter { buffer, .. } => { let _: *const bytes::BytesMut = buffer; } } }
fn protocol_fetch_writer_FetchWriter_begin(a: i16, b: i32, c: &[record::batch::RecordBatch]) -> protocol::fetch_writer::FetchWriter { protocol::fetch_writer::FetchWriter::begin(a, b, c) }
fn protocol_fetch_writer_FetchWriter_finish(a: protocol::fetch_writer::FetchWriter) -> protocol::frame::Frame { protocol::fetch_writer::FetchWriter::finish(a) }
fn protocol_fetch_writer_FetchWriter_records<'s>(a: &'s mut protocol::fetch_writer::FetchWriter, b: &[record::batch::RecordBatch]) { protocol::fetch_writer::FetchWriter::records(a, b) }
fn protocol_fetch_writer_FetchWriter_traits(it: protocol::fetch_writer::FetchWriter) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_fetch_writer_encode_fetch_response(a: i16, b: i32, c: &kafka_protocol::messages::fetch_response::FetchResponse, d: Option<(usize, usize)>, e: &[record::batch::RecordBatch]) -> protocol::frame::Frame { protocol::fetch_writer::encode_fetch_response(a, b, c, d, e) }
const _: u8 = protocol::fields::EMPTY_TEXT;
fn protocol_fields_Fields<'a>(it: &protocol::fields::Fields<'a>) { match it { protocol::fields::Fields { rest } => { let _: *const &'a [u8] = rest; } } }
fn protocol_fields_Fields_bytes<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>, b: usize) -> Option<&'a [u8]> { protocol::fields::Fields::bytes(a, b) }
fn protocol_fields_Fields_array<'s, 'a, const N: usize>(a: &'s mut protocol::fields::Fields<'a>) -> Option<[u8; N]> { protocol::fields::Fields::array(a) }
fn protocol_fields_Fields_expect<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>, b: u8) -> Option<()> { protocol::fields::Fields::expect(a, b) }
fn protocol_fields_Fields_u8<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<u8> { protocol::fields::Fields::u8(a) }
fn protocol_fields_Fields_i16<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<i16> { protocol::fields::Fields::i16(a) }
fn protocol_fields_Fields_i32<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<i32> { protocol::fields::Fields::i32(a) }
fn protocol_fields_Fields_i64<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<i64> { protocol::fields::Fields::i64(a) }
fn protocol_fields_Fields_varint<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<u32> { protocol::fields::Fields::varint(a) }
fn protocol_fields_Fields_compact_bytes<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<&'a [u8]> { protocol::fields::Fields::compact_bytes(a) }
fn protocol_fields_Fields_compact_text<'s, 'a>(a: &'s mut protocol::fields::Fields<'a>) -> Option<&'a str> { protocol::fields::Fields::compact_text(a) }
fn protocol_fields_Fields_traits<'a>(it: protocol::fields::Fields<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: u8 = protocol::fields::NO_ELEMENTS;
const _: u8 = protocol::fields::NO_TAGS;
const _: u8 = protocol::fields::NULL;
const _: u8 = protocol::fields::ONE_ELEMENT;
fn protocol_frame_Frame(it: &protocol::frame::Frame) { match it { protocol::frame::Frame { parts } => { let _: *const smallvec::SmallVec<[bytes::Bytes; 1]> = parts; } } }
fn protocol_frame_Frame_of(a: bytes::Bytes) -> protocol::frame::Frame { protocol::frame::Frame::of(a) }
fn protocol_frame_Frame_size_bytes<'s>(a: &'s protocol::frame::Frame) -> usize { protocol::frame::Frame::size_bytes(a) }
fn protocol_frame_Frame_into_payload(a: protocol::frame::Frame) -> bytes::Bytes { protocol::frame::Frame::into_payload(a) }
fn protocol_frame_Frame_payload<'s>(a: &'s protocol::frame::Frame) -> bytes::Bytes { protocol::frame::Frame::payload(a) }
fn protocol_frame_Frame_traits(it: protocol::frame::Frame) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_frame_FrameCutter(it: &protocol::frame::FrameCutter) { match it { protocol::frame::FrameCutter { .. } => () } }
fn protocol_frame_FrameCutter_new(a: usize) -> protocol::frame::FrameCutter { protocol::frame::FrameCutter::new(a) }
fn protocol_frame_FrameCutter_is_empty<'s>(a: &'s protocol::frame::FrameCutter) -> bool { protocol::frame::FrameCutter::is_empty(a) }
fn protocol_frame_FrameCutter_push<'s>(a: &'s mut protocol::frame::FrameCutter, b: &[u8]) { protocol::frame::FrameCutter::push(a, b) }
fn protocol_frame_FrameCutter_next_frame<'s>(a: &'s mut protocol::frame::FrameCutter) -> Result<Option<bytes::Bytes>, protocol::frame::FrameError> { protocol::frame::FrameCutter::next_frame(a) }
fn protocol_frame_FrameCutter_traits(it: protocol::frame::FrameCutter) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_frame_FrameError(it: &protocol::frame::FrameError) { match it { protocol::frame::FrameError { found, allowed } => { let _: *const i32 = found; let _: *const usize = allowed; } } }
fn protocol_frame_FrameError_traits(it: protocol::frame::FrameError) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = protocol::frame::LENGTH_BYTES;
fn protocol_old_voters_api_versions(a: &[u8], b: i16) -> Option<protocol::frame::Frame> { protocol::old_voters::api_versions(a, b) }
const _: protocol::schema::Shape = protocol::schema::API_VERSIONS_REQUEST;
const _: protocol::schema::Shape = protocol::schema::API_VERSIONS_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::BEGIN_QUORUM_EPOCH_REQUEST;
const _: protocol::schema::Shape = protocol::schema::BEGIN_QUORUM_EPOCH_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::DESCRIBE_CLUSTER_REQUEST;
const _: protocol::schema::Shape = protocol::schema::DESCRIBE_QUORUM_REQUEST;
const _: usize = protocol::schema::ELEMENTS_MAX;
const _: protocol::schema::Shape = protocol::schema::END_QUORUM_EPOCH_REQUEST;
const _: protocol::schema::Shape = protocol::schema::END_QUORUM_EPOCH_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::FETCH_REQUEST;
const _: protocol::schema::Shape = protocol::schema::FETCH_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::FIND_COORDINATOR_REQUEST;
const _: protocol::schema::Shape = protocol::schema::INIT_PRODUCER_ID_REQUEST;
const _: protocol::schema::Shape = protocol::schema::LIST_OFFSETS_REQUEST;
const _: protocol::schema::Shape = protocol::schema::METADATA_REQUEST;
const _: protocol::schema::Shape = protocol::schema::OFFSET_FETCH_REQUEST;
const _: protocol::schema::Shape = protocol::schema::OFFSET_FOR_LEADER_EPOCH_REQUEST;
const _: protocol::schema::Shape = protocol::schema::PRODUCE_REQUEST;
fn protocol_schema_Shape(it: &protocol::schema::Shape) { match it { protocol::schema::Shape { .. } => () } }
fn protocol_schema_Shape_check<'s>(a: &'s protocol::schema::Shape, b: i16, c: &[u8]) -> Result<(), record::batch::DecodeError> { protocol::schema::Shape::check(a, b, c) }
fn protocol_schema_Shape_check_start<'s>(a: &'s protocol::schema::Shape, b: i16, c: &[u8]) -> Result<usize, record::batch::DecodeError> { protocol::schema::Shape::check_start(a, b, c) }
fn protocol_schema_Shape_traits(it: protocol::schema::Shape) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: protocol::schema::Shape = protocol::schema::UPDATE_RAFT_VOTER_REQUEST;
const _: protocol::schema::Shape = protocol::schema::UPDATE_RAFT_VOTER_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::VOTE_REQUEST;
const _: protocol::schema::Shape = protocol::schema::VOTE_RESPONSE;
use kraftbed::protocol::schema::answers::{self as _};
const _: protocol::schema::Shape = protocol::schema::answers::DESCRIBE_CLUSTER_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::answers::DESCRIBE_QUORUM_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::answers::INIT_PRODUCER_ID_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::answers::LIST_OFFSETS_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::answers::METADATA_RESPONSE;
const _: protocol::schema::Shape = protocol::schema::answers::PRODUCE_RESPONSE;
fn protocol_software_Software(it: &protocol::software::Software) { match it { protocol::software::Software::Kafka => (), protocol::software::Software::Kraftbed => () } }
fn protocol_software_Software_of(a: &kafka_protocol::messages::api_versions_response::ApiVersionsResponse) -> protocol::software::Software { protocol::software::Software::of(a) }
fn protocol_software_Software_sign(a: kafka_protocol::messages::api_versions_response::ApiVersionsResponse) -> kafka_protocol::messages::api_versions_response::ApiVersionsResponse { protocol::software::Software::sign(a) }
fn protocol_software_Software_traits(it: protocol::software::Software) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: i64 = protocol::special::EARLIEST;
const _: i64 = protocol::special::EARLIEST_LOCAL;
const _: i64 = protocol::special::LATEST;
const _: i64 = protocol::special::LATEST_TIERED;
const _: i64 = protocol::special::NEWEST;
const _: i8 = protocol::special::READ_COMMITTED;
fn protocol_versions_Api(it: &protocol::versions::Api) { match it { protocol::versions::Api::Produce => (), protocol::versions::Api::Fetch => (), protocol::versions::Api::ListOffsets => (), protocol::versions::Api::Metadata => (), protocol::versions::Api::OffsetFetch => (), protocol::versions::Api::FindCoordinator => (), protocol::versions::Api::ApiVersions => (), protocol::versions::Api::InitProducerId => (), protocol::versions::Api::OffsetForLeaderEpoch => (), protocol::versions::Api::Vote => (), protocol::versions::Api::BeginQuorumEpoch => (), protocol::versions::Api::EndQuorumEpoch => (), protocol::versions::Api::DescribeQuorum => (), protocol::versions::Api::DescribeCluster => (), protocol::versions::Api::UpdateRaftVoter => () } }
const fn protocol_versions_Api_OF_SESSIONS() -> [protocol::versions::Api; 6] { protocol::versions::Api::OF_SESSIONS }
const fn protocol_versions_Api_ALL() -> [protocol::versions::Api; 6] { protocol::versions::Api::ALL }
fn protocol_versions_Api_versions(a: protocol::versions::Api) -> (i16, i16) { protocol::versions::Api::versions(a) }
fn protocol_versions_Api_key(a: protocol::versions::Api) -> i16 { protocol::versions::Api::key(a) }
fn protocol_versions_Api_find(a: i16) -> Option<protocol::versions::Api> { protocol::versions::Api::find(a) }
fn protocol_versions_Api_offer(a: protocol::versions::Api) -> &'static protocol::versions::Offer { protocol::versions::Api::offer(a) }
fn protocol_versions_Api_spoken(a: protocol::versions::Api) -> (i16, i16) { protocol::versions::Api::spoken(a) }
fn protocol_versions_Api_traits(it: protocol::versions::Api) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &[protocol::versions::Offer] = protocol::versions::OFFERS;
fn protocol_versions_Offer(it: &protocol::versions::Offer) { match it { protocol::versions::Offer { api, name, min, max, served_from, flexible_from, min_reason, max_reason, spoken } => { let _: *const protocol::versions::Api = api; let _: *const &'static str = name; let _: *const i16 = min; let _: *const i16 = max; let _: *const i16 = served_from; let _: *const i16 = flexible_from; let _: *const &'static str = min_reason; let _: *const &'static str = max_reason; let _: *const Option<(i16, i16)> = spoken; } } }
fn protocol_versions_Offer_serves<'s>(a: &'s protocol::versions::Offer, b: i16) -> bool { protocol::versions::Offer::serves(a, b) }
fn protocol_versions_Offer_is_flexible<'s>(a: &'s protocol::versions::Offer, b: i16) -> bool { protocol::versions::Offer::is_flexible(a, b) }
fn protocol_versions_Offer_traits(it: protocol::versions::Offer) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn protocol_versions_highest_common(a: (i16, i16), b: (i16, i16)) -> Option<i16> { protocol::versions::highest_common(a, b) }
