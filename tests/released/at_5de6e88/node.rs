//! `kraftbed::node` as released. Generated; never edit it.

use crate::*;

use kraftbed::node::{self as _};
fn node_Config(it: node::Config) -> node::config::Config { it }
fn node_Gateway(it: node::Gateway) -> node::gateway::Gateway { it }
fn node_Input(it: &node::Input) { match it { node::Input::Opened { connection, listener } => { let _: *const protocol::ConnectionId = connection; let _: *const usize = listener; }, node::Input::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; }, node::Input::PeerFrame { connection, frame, decoded } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; let _: *const node::peer_request::DecodedFrame = decoded; }, node::Input::Closed { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Input::DiskDone { seq } => { let _: *const log::DiskSeq = seq; }, node::Input::Loaded { load, bytes } => { let _: *const log::LoadId = load; let _: *const Result<bytes::Bytes, log::Gone> = bytes; }, node::Input::Tick => (), node::Input::Resign => (), node::Input::Shutdown { deadline } => { let _: *const time::Instant = deadline; } } }
fn node_Input_traits(it: node::Input) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_Node(it: node::Node) -> node::node::Node { it }
fn node_Output(it: &node::Output) { match it { node::Output::Connect { connection, endpoint } => { let _: *const protocol::ConnectionId = connection; let _: *const ids::Endpoint = endpoint; }, node::Output::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const protocol::frame::Frame = frame; }, node::Output::Close { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::Hold { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::Resume { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::File(f0) => { let _: *const log::queue::QueuedOp = f0; }, node::Output::Load { load, range } => { let _: *const log::LoadId = load; let _: *const log::layout::FileRange = range; }, node::Output::Applied { batches, end, machine } => { let _: *const Vec<record::batch::RecordBatch> = batches; let _: *const ids::Offset = end; let _: *const u64 = machine; }, node::Output::Printed(f0) => { let _: *const String = f0; }, node::Output::Complaint { about, line } => { let _: *const &'static str = about; let _: *const String = line; }, node::Output::Note(f0) => { let _: *const raft::note::Note = f0; }, node::Output::Stopped => () } }
fn node_Output_traits(it: node::Output) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_Properties(it: node::Properties) -> node::properties::Properties { it }
fn node_ServerConfig(it: node::ServerConfig) -> node::settings::ServerConfig { it }
fn node_SettingsError(it: node::SettingsError) -> node::settings::SettingsError { it }
use kraftbed::node::answers::{self as _};
use kraftbed::node::api::{self as _};
use kraftbed::node::config::{self as _};
use kraftbed::node::connection_limiter::{self as _};
use kraftbed::node::coordinators::{self as _};
use kraftbed::node::describe::{self as _};
use kraftbed::node::errors::{self as _};
use kraftbed::node::exchange::{self as _};
use kraftbed::node::fetch::{self as _};
use kraftbed::node::gateway::{self as _};
use kraftbed::node::listener_calls::{self as _};
use kraftbed::node::listeners::{self as _};
use kraftbed::node::metrics::{self as _};
use kraftbed::node::namesakes::{self as _};
use kraftbed::node::node::{self as _};
use kraftbed::node::offsets::{self as _};
use kraftbed::node::overhear::{self as _};
use kraftbed::node::partitions::{self as _};
use kraftbed::node::peer_request::{self as _};
use kraftbed::node::peers::{self as _};
use kraftbed::node::produce::{self as _};
use kraftbed::node::properties::{self as _};
use kraftbed::node::replica_fetch::{self as _};
use kraftbed::node::seats::{self as _};
use kraftbed::node::settings::{self as _};
use kraftbed::node::standing::{self as _};
use kraftbed::node::tally::{self as _};
use kraftbed::node::times::{self as _};
use kraftbed::node::translate::{self as _};
use kraftbed::node::vote_right::{self as _};
fn node_answers_answer(a: protocol::versions::Api, b: i16, c: bytes::Bytes, d: ids::Epoch, e: &node::translate::Names) -> Result<raft::message::Response, record::batch::DecodeError> { node::answers::answer(a, b, c, d, e) }
fn node_answers_batches(a: bytes::Bytes, b: usize) -> Result<Vec<record::batch::RecordBatch>, record::batch::DecodeError> { node::answers::batches(a, b) }
fn node_answers_detached(a: bytes::Bytes, b: usize) -> bytes::Bytes { node::answers::detached(a, b) }
fn node_api_answer(a: &node::exchange::Context<'_>, b: raft::Ticket, c: node::exchange::PendingResponse, d: raft::TicketResponse) -> node::exchange::Handled { node::api::answer(a, b, c, d) }
fn node_api_serve(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &bytes::Bytes, d: Option<&node::peer_request::DecodedFrame>, e: &mut prng::Prng) -> Result<node::exchange::Handled, record::batch::DecodeError> { node::api::serve(a, b, c, d, e) }
fn node_api_unknown_api_versions(a: i32) -> protocol::frame::Frame { node::api::unknown_api_versions(a) }
fn node_config_Config_new(a: raft::config::Config) -> node::config::Config { node::config::Config::new(a) }
fn node_config_Config_fit_connections<'s>(a: &'s mut node::config::Config, b: usize) { node::config::Config::fit_connections(a, b) }
fn node_config_Config_traits(it: node::config::Config) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_config_MachineKind(it: &node::config::MachineKind) { match it { node::config::MachineKind::Log => (), node::config::MachineKind::Kv => (), node::config::MachineKind::Monotonic => () } }
fn node_config_MachineKind_traits(it: node::config::MachineKind) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_connection_limiter_Asker(it: node::connection_limiter::Asker) -> node::connection_limiter::RequestSource { it }
fn node_connection_limiter_ConnectionLimiter(it: &node::connection_limiter::ConnectionLimiter) { match it { node::connection_limiter::ConnectionLimiter { .. } => () } }
fn node_connection_limiter_ConnectionLimiter_new(a: usize, b: usize) -> node::connection_limiter::ConnectionLimiter { node::connection_limiter::ConnectionLimiter::new(a, b) }
fn node_connection_limiter_ConnectionLimiter_take<'s>(a: &'s mut node::connection_limiter::ConnectionLimiter, b: protocol::ConnectionId) -> Option<protocol::ConnectionId> { node::connection_limiter::ConnectionLimiter::take(a, b) }
fn node_connection_limiter_ConnectionLimiter_on_request<'s>(a: &'s mut node::connection_limiter::ConnectionLimiter, b: protocol::ConnectionId, c: node::connection_limiter::RequestSource, d: &bytes::Bytes) -> bool { node::connection_limiter::ConnectionLimiter::on_request(a, b, c, d) }
fn node_connection_limiter_ConnectionLimiter_is_waiting<'s>(a: &'s node::connection_limiter::ConnectionLimiter, b: protocol::ConnectionId) -> bool { node::connection_limiter::ConnectionLimiter::is_waiting(a, b) }
fn node_connection_limiter_ConnectionLimiter_admit<'s>(a: &'s mut node::connection_limiter::ConnectionLimiter) -> Option<(protocol::ConnectionId, bytes::Bytes)> { node::connection_limiter::ConnectionLimiter::admit(a) }
fn node_connection_limiter_ConnectionLimiter_leave<'s>(a: &'s mut node::connection_limiter::ConnectionLimiter, b: protocol::ConnectionId) { node::connection_limiter::ConnectionLimiter::leave(a, b) }
fn node_connection_limiter_ConnectionLimiter_traits(it: node::connection_limiter::ConnectionLimiter) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_connection_limiter_RequestSource(it: &node::connection_limiter::RequestSource) { match it { node::connection_limiter::RequestSource::Voter => (), node::connection_limiter::RequestSource::Anybody => (), node::connection_limiter::RequestSource::Stranger => () } }
fn node_connection_limiter_RequestSource_traits(it: node::connection_limiter::RequestSource) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_connection_limiter_Seats(it: node::connection_limiter::Seats) -> node::connection_limiter::ConnectionLimiter { it }
fn node_coordinators_find_coordinator(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::find_coordinator_request::FindCoordinatorRequest) -> node::exchange::Handled { node::coordinators::find_coordinator(a, b) }
fn node_coordinators_init_producer_id(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::init_producer_id_request::InitProducerIdRequest, c: &mut prng::Prng) -> node::exchange::Handled { node::coordinators::init_producer_id(a, b, c) }
fn node_coordinators_offset_fetch(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::offset_fetch_request::OffsetFetchRequest) -> node::exchange::Handled { node::coordinators::offset_fetch(a, b) }
fn node_describe_cluster(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::describe_cluster_request::DescribeClusterRequest) -> node::exchange::Handled { node::describe::cluster(a, b) }
fn node_describe_metadata(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::metadata_request::MetadataRequest) -> node::exchange::Handled { node::describe::metadata(a, b) }
fn node_describe_quorum(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::describe_quorum_request::DescribeQuorumRequest) -> node::exchange::Handled { node::describe::quorum(a, b) }
fn node_describe_update_voter(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::update_raft_voter_request::UpdateRaftVoterRequest) -> node::exchange::Handled { node::describe::update_voter(a, b) }
const _: i16 = node::errors::BROKER_NOT_AVAILABLE;
const _: i16 = node::errors::CLUSTER_AUTHORIZATION_FAILED;
const _: i16 = node::errors::COORDINATOR_LOAD_IN_PROGRESS;
const _: i16 = node::errors::COORDINATOR_NOT_AVAILABLE;
const _: i16 = node::errors::CORRUPT_MESSAGE;
const _: i16 = node::errors::DUPLICATE_SEQUENCE_NUMBER;
const _: i16 = node::errors::FENCED_LEADER_EPOCH;
const _: i16 = node::errors::FETCH_SESSION_ID_NOT_FOUND;
const _: i16 = node::errors::GROUP_AUTHORIZATION_FAILED;
const _: i16 = node::errors::INCONSISTENT_CLUSTER_ID;
const _: i16 = node::errors::INVALID_PRODUCER_EPOCH;
const _: i16 = node::errors::INVALID_RECORD;
const _: i16 = node::errors::INVALID_REQUEST;
const _: i16 = node::errors::INVALID_REQUIRED_ACKS;
const _: i16 = node::errors::INVALID_TIMESTAMP;
const _: i16 = node::errors::INVALID_TOPIC_EXCEPTION;
const _: i16 = node::errors::INVALID_VOTER_KEY;
const _: i16 = node::errors::KAFKA_STORAGE_ERROR;
const _: i16 = node::errors::LEADER_NOT_AVAILABLE;
const _: i16 = node::errors::MESSAGE_TOO_LARGE;
const _: i16 = node::errors::NETWORK_EXCEPTION;
const _: i16 = node::errors::NONE;
const _: i16 = node::errors::NOT_COORDINATOR;
const _: i16 = node::errors::NOT_ENOUGH_REPLICAS;
const _: i16 = node::errors::NOT_ENOUGH_REPLICAS_AFTER_APPEND;
const _: i16 = node::errors::NOT_LEADER_OR_FOLLOWER;
const _: i16 = node::errors::OFFSET_NOT_AVAILABLE;
const _: i16 = node::errors::OFFSET_OUT_OF_RANGE;
const _: i16 = node::errors::OUT_OF_ORDER_SEQUENCE_NUMBER;
const _: i16 = node::errors::POLICY_VIOLATION;
const _: i16 = node::errors::RECORD_LIST_TOO_LARGE;
const _: i16 = node::errors::REQUEST_TIMED_OUT;
const _: i16 = node::errors::THROTTLING_QUOTA_EXCEEDED;
const _: i16 = node::errors::TOPIC_AUTHORIZATION_FAILED;
const _: i16 = node::errors::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
const _: i16 = node::errors::UNKNOWN_LEADER_EPOCH;
const _: i16 = node::errors::UNKNOWN_PRODUCER_ID;
const _: i16 = node::errors::UNKNOWN_SERVER_ERROR;
const _: i16 = node::errors::UNKNOWN_TOPIC_ID;
const _: i16 = node::errors::UNKNOWN_TOPIC_OR_PARTITION;
const _: i16 = node::errors::UNSUPPORTED_COMPRESSION_TYPE;
const _: i16 = node::errors::UNSUPPORTED_ENDPOINT_TYPE;
const _: i16 = node::errors::UNSUPPORTED_FOR_MESSAGE_FORMAT;
const _: i16 = node::errors::UNSUPPORTED_VERSION;
const _: i16 = node::errors::VOTER_NOT_FOUND;
fn node_errors_blame(a: raft::Refusal) -> Option<&'static str> { node::errors::blame(a) }
fn node_errors_describe(a: i16) -> String { node::errors::describe(a) }
fn node_errors_first_error(a: impl Iterator<Item = i16>) -> i16 { node::errors::first_error(a) }
fn node_errors_name(a: i16) -> String { node::errors::name(a) }
fn node_errors_of_defect(a: record::record::Defect) -> i16 { node::errors::of_defect(a) }
fn node_errors_of_produce(a: raft::Refusal) -> i16 { node::errors::of_produce(a) }
fn node_errors_of_read(a: raft::Refusal) -> i16 { node::errors::of_read(a) }
fn node_exchange_Caller(it: &node::exchange::Caller) { match it { node::exchange::Caller { connection, slot, listener, api, version, correlation } => { let _: *const protocol::ConnectionId = connection; let _: *const protocol::connection::Slot = slot; let _: *const usize = listener; let _: *const protocol::versions::Api = api; let _: *const i16 = version; let _: *const i32 = correlation; } } }
fn node_exchange_Caller_traits(it: node::exchange::Caller) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_Context<'a>(it: &node::exchange::Context<'a>) { match it { node::exchange::Context { now, config, names, replica, listeners, times, caller } => { let _: *const time::Now = now; let _: *const &'a node::config::Config = config; let _: *const &'a node::translate::Names = names; let _: *const &'a raft::replica::Replica = replica; let _: *const &'a node::listeners::Listeners = listeners; let _: *const &'a node::times::TimeIndex = times; let _: *const node::exchange::Caller = caller; } } }
fn node_exchange_Context_endpoint_of<'s>(a: &'s node::exchange::Context<'_>, b: &raft::view::Published<'_>, c: ids::ReplicaId) -> Option<ids::Endpoint> { node::exchange::Context::endpoint_of(a, b, c) }
fn node_exchange_Context_quorum_endpoint_of<'s>(a: &'s node::exchange::Context<'_>, b: &raft::view::Published<'_>, c: ids::ReplicaId) -> Option<ids::Endpoint> { node::exchange::Context::quorum_endpoint_of(a, b, c) }
fn node_exchange_Context_leader_at<'s>(a: &'s node::exchange::Context<'_>, b: &raft::view::Published<'_>) -> Option<node::translate::LeaderAt> { node::exchange::Context::leader_at(a, b) }
fn node_exchange_Context_respond<'s, T: kafka_protocol::protocol::Encodable>(a: &'s node::exchange::Context<'_>, b: &T) -> protocol::frame::Frame { node::exchange::Context::respond(a, b) }
fn node_exchange_Context_decode<'s, T: kafka_protocol::protocol::Decodable>(a: &'s node::exchange::Context<'_>, b: &protocol::schema::Shape, c: &bytes::Bytes) -> Result<T, record::batch::DecodeError> { node::exchange::Context::decode(a, b, c) }
fn node_exchange_Context_traits<'a>(it: node::exchange::Context<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_Handled(it: &node::exchange::Handled) { match it { node::exchange::Handled::Reply(f0) => { let _: *const node::exchange::OutgoingResponse = f0; }, node::exchange::Handled::Wait(f0, f1) => { let _: *const node::exchange::PendingResponse = f0; let _: *const raft::Input = f1; }, node::exchange::Handled::Learned(f0, f1, f2) => { let _: *const node::exchange::OutgoingResponse = f0; let _: *const ids::ReplicaId = f1; let _: *const Vec<ids::Listener> = f2; } } }
fn node_exchange_Handled_frame(a: protocol::frame::Frame, b: i16) -> node::exchange::Handled { node::exchange::Handled::frame(a, b) }
fn node_exchange_Handled_silenced(a: node::exchange::Handled) -> node::exchange::Handled { node::exchange::Handled::silenced(a) }
fn node_exchange_Handled_traits(it: node::exchange::Handled) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_OutgoingResponse(it: &node::exchange::OutgoingResponse) { match it { node::exchange::OutgoingResponse::Frame(f0, f1) => { let _: *const protocol::frame::Frame = f0; let _: *const i16 = f1; }, node::exchange::OutgoingResponse::Last(f0, f1) => { let _: *const protocol::frame::Frame = f0; let _: *const i16 = f1; }, node::exchange::OutgoingResponse::Silent => (), node::exchange::OutgoingResponse::Close => (), node::exchange::OutgoingResponse::Refusal(f0, f1) => { let _: *const Box<node::exchange::OutgoingResponse> = f0; let _: *const String = f1; } } }
fn node_exchange_OutgoingResponse_because(a: node::exchange::OutgoingResponse, b: impl Into<String>) -> node::exchange::OutgoingResponse { node::exchange::OutgoingResponse::because(a, b) }
fn node_exchange_OutgoingResponse_traits(it: node::exchange::OutgoingResponse) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_PendingResponse(it: &node::exchange::PendingResponse) { match it { node::exchange::PendingResponse::Raft => (), node::exchange::PendingResponse::Produce { response, place, is_silent } => { let _: *const kafka_protocol::messages::produce_response::ProduceResponse = response; let _: *const node::partitions::PartitionPlace = place; let _: *const bool = is_silent; }, node::exchange::PendingResponse::Fetch { response, place } => { let _: *const kafka_protocol::messages::fetch_response::FetchResponse = response; let _: *const node::partitions::PartitionPlace = place; }, node::exchange::PendingResponse::ListOffsets(f0) => { let _: *const node::offsets::Listing = f0; } } }
fn node_exchange_PendingResponse_traits(it: node::exchange::PendingResponse) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_Question(it: node::exchange::Question) -> node::exchange::PendingResponse { it }
fn node_exchange_Reply(it: node::exchange::Reply) -> node::exchange::OutgoingResponse { it }
fn node_exchange_Served(it: node::exchange::Served) -> node::exchange::Handled { it }
fn node_exchange_leader_id(a: &raft::view::Published<'_>) -> kafka_protocol::messages::BrokerId { node::exchange::leader_id(a) }
fn node_fetch_fetch(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::fetch_request::FetchRequest) -> node::exchange::Handled { node::fetch::fetch(a, b, c) }
fn node_fetch_fetched(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::fetch_response::FetchResponse, c: node::partitions::PartitionPlace, d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::fetch::fetched(a, b, c, d) }
fn node_gateway_Done(it: &node::gateway::Done) { match it { node::gateway::Done::Appended { at } => { let _: *const ids::Offset = at; }, node::gateway::Done::Read { records, end } => { let _: *const Vec<(ids::Offset, bytes::Bytes)> = records; let _: *const ids::Offset = end; }, node::gateway::Done::Failed { code } => { let _: *const u32 = code; } } }
fn node_gateway_Done_traits(it: node::gateway::Done) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_gateway_Errand(it: &node::gateway::Errand) { match it { node::gateway::Errand::Append { value } => { let _: *const bytes::Bytes = value; }, node::gateway::Errand::Read { from, limit } => { let _: *const ids::Offset = from; let _: *const u64 = limit; } } }
fn node_gateway_Errand_traits(it: node::gateway::Errand) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_gateway_Gateway(it: &node::gateway::Gateway) { match it { node::gateway::Gateway { .. } => () } }
fn node_gateway_Gateway_new(a: ids::ReplicaId, b: Vec<ids::Endpoint>, c: &str) -> node::gateway::Gateway { node::gateway::Gateway::new(a, b, c) }
fn node_gateway_Gateway_on_opened<'s>(a: &'s mut node::gateway::Gateway, b: protocol::ConnectionId) { node::gateway::Gateway::on_opened(a, b) }
fn node_gateway_Gateway_on_closed<'s>(a: &'s mut node::gateway::Gateway, b: protocol::ConnectionId) { node::gateway::Gateway::on_closed(a, b) }
fn node_gateway_Gateway_has<'s>(a: &'s node::gateway::Gateway, b: protocol::ConnectionId) -> bool { node::gateway::Gateway::has(a, b) }
fn node_gateway_Gateway_on_frame<'s>(a: &'s mut node::gateway::Gateway, b: protocol::ConnectionId, c: &bytes::Bytes, d: Option<(ids::ReplicaId, ids::Epoch)>, e: &mut Vec<node::Output>) -> Option<(u64, node::gateway::Errand)> { node::gateway::Gateway::on_frame(a, b, c, d, e) }
fn node_gateway_Gateway_check<'s>(a: &'s node::gateway::Gateway, b: u64, c: &node::gateway::Done) -> Result<(), String> { node::gateway::Gateway::check(a, b, c) }
fn node_gateway_Gateway_on_done<'s>(a: &'s mut node::gateway::Gateway, b: u64, c: node::gateway::Done, d: &mut Vec<node::Output>) -> bool { node::gateway::Gateway::on_done(a, b, c, d) }
fn node_gateway_Gateway_traits(it: node::gateway::Gateway) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_listener_calls_ListenerRequest(it: &node::listener_calls::ListenerRequest) { match it { node::listener_calls::ListenerRequest::Tell { epoch, voter, listeners } => { let _: *const ids::Epoch = epoch; let _: *const ids::ReplicaKey = voter; let _: *const Vec<ids::Listener> = listeners; }, node::listener_calls::ListenerRequest::Ask => () } }
fn node_listener_calls_ListenerRequest_api<'s>(a: &'s node::listener_calls::ListenerRequest) -> protocol::versions::Api { node::listener_calls::ListenerRequest::api(a) }
fn node_listener_calls_ListenerRequest_encode<'s>(a: &'s node::listener_calls::ListenerRequest, b: i16, c: i32, d: &node::translate::Names) -> protocol::frame::Frame { node::listener_calls::ListenerRequest::encode(a, b, c, d) }
fn node_listener_calls_ListenerRequest_read<'s>(a: &'s node::listener_calls::ListenerRequest, b: i16, c: bytes::Bytes) -> Result<node::listener_calls::ListenerResponse, record::batch::DecodeError> { node::listener_calls::ListenerRequest::read(a, b, c) }
fn node_listener_calls_ListenerRequest_traits(it: node::listener_calls::ListenerRequest) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_listener_calls_ListenerResponse(it: &node::listener_calls::ListenerResponse) { match it { node::listener_calls::ListenerResponse::Told(f0) => { let _: *const i16 = f0; }, node::listener_calls::ListenerResponse::Known(f0) => { let _: *const Vec<(ids::ReplicaId, Vec<ids::Listener>)> = f0; } } }
fn node_listener_calls_ListenerResponse_traits(it: node::listener_calls::ListenerResponse) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_listeners_Listeners(it: &node::listeners::Listeners) { match it { node::listeners::Listeners { .. } => () } }
fn node_listeners_Listeners_new(a: ids::ReplicaKey) -> node::listeners::Listeners { node::listeners::Listeners::new(a) }
fn node_listeners_Listeners_of<'s>(a: &'s node::listeners::Listeners, b: ids::ReplicaId) -> Option<&'s [ids::Listener]> { node::listeners::Listeners::of(a, b) }
fn node_listeners_Listeners_ids<'s>(a: &'s node::listeners::Listeners) -> impl Iterator<Item = ids::ReplicaId> { node::listeners::Listeners::ids(a) }
fn node_listeners_Listeners_is_mute<'s>(a: &'s node::listeners::Listeners, b: ids::ReplicaId) -> bool { node::listeners::Listeners::is_mute(a, b) }
fn node_listeners_Listeners_learn<'s>(a: &'s mut node::listeners::Listeners, b: ids::ReplicaId, c: Vec<ids::Listener>) { node::listeners::Listeners::learn(a, b, c) }
fn node_listeners_Listeners_next_call<'s>(a: &'s mut node::listeners::Listeners, b: time::Instant, c: &node::config::Config, d: &raft::view::Published<'_>) -> Option<(raft::Destination, node::listener_calls::ListenerRequest)> { node::listeners::Listeners::next_call(a, b, c, d) }
fn node_listeners_Listeners_on_answer<'s>(a: &'s mut node::listeners::Listeners, b: time::Instant, c: Result<node::listener_calls::ListenerResponse, raft::CallError>, d: &node::config::Config, e: &raft::view::Published<'_>) { node::listeners::Listeners::on_answer(a, b, c, d, e) }
fn node_listeners_Listeners_are_complete<'s>(a: &'s node::listeners::Listeners, b: &node::config::Config, c: &raft::view::Published<'_>) -> bool { node::listeners::Listeners::are_complete(a, b, c) }
fn node_listeners_Listeners_deadline<'s>(a: &'s node::listeners::Listeners) -> Option<time::Instant> { node::listeners::Listeners::deadline(a) }
fn node_listeners_Listeners_traits(it: node::listeners::Listeners) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: std::time::Duration = node::listeners::PAUSE_MAX;
const _: std::time::Duration = node::listeners::PAUSE_MIN;
fn node_metrics_Histogram(it: &node::metrics::Histogram) { match it { node::metrics::Histogram { .. } => () } }
fn node_metrics_Histogram_add<'s>(a: &'s mut node::metrics::Histogram, b: std::time::Duration) { node::metrics::Histogram::add(a, b) }
fn node_metrics_Histogram_up_to<'s>(a: &'s node::metrics::Histogram) -> impl Iterator<Item = (std::time::Duration, u64)> { node::metrics::Histogram::up_to(a) }
fn node_metrics_Histogram_count<'s>(a: &'s node::metrics::Histogram) -> u64 { node::metrics::Histogram::count(a) }
fn node_metrics_Histogram_sum<'s>(a: &'s node::metrics::Histogram) -> std::time::Duration { node::metrics::Histogram::sum(a) }
fn node_metrics_Histogram_traits(it: node::metrics::Histogram) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_metrics_Metrics(it: &node::metrics::Metrics) { match it { node::metrics::Metrics { .. } => () } }
fn node_metrics_Metrics_count_request<'s>(a: &'s mut node::metrics::Metrics, b: protocol::versions::Api, c: i16) { node::metrics::Metrics::count_request(a, b, c) }
fn node_metrics_Metrics_count_limit<'s>(a: &'s mut node::metrics::Metrics, b: &'static str) { node::metrics::Metrics::count_limit(a, b) }
fn node_metrics_Metrics_count_commit<'s>(a: &'s mut node::metrics::Metrics, b: std::time::Duration) { node::metrics::Metrics::count_commit(a, b) }
fn node_metrics_Metrics_requests<'s>(a: &'s node::metrics::Metrics) -> impl Iterator<Item = (protocol::versions::Api, i16, u64)> { node::metrics::Metrics::requests(a) }
fn node_metrics_Metrics_limits<'s>(a: &'s node::metrics::Metrics) -> impl Iterator<Item = (&'static str, u64)> { node::metrics::Metrics::limits(a) }
fn node_metrics_Metrics_commits<'s>(a: &'s node::metrics::Metrics) -> &'s node::metrics::Histogram { node::metrics::Metrics::commits(a) }
fn node_metrics_Metrics_traits(it: node::metrics::Metrics) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_metrics_Tally(it: node::metrics::Tally) -> node::metrics::Metrics { it }
fn node_namesakes_Namesakes(it: &node::namesakes::Namesakes) { match it { node::namesakes::Namesakes { .. } => () } }
fn node_namesakes_Namesakes_see<'s>(a: &'s mut node::namesakes::Namesakes, b: &raft::Input, c: &raft::voters::VoterSet) { node::namesakes::Namesakes::see(a, b, c) }
fn node_namesakes_Namesakes_take<'s>(a: &'s mut node::namesakes::Namesakes) -> Option<ids::ReplicaId> { node::namesakes::Namesakes::take(a) }
fn node_namesakes_Namesakes_traits(it: node::namesakes::Namesakes) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_node_Node(it: &node::node::Node) { match it { node::node::Node { .. } => () } }
fn node_node_Node_recover(a: node::config::Config, b: log::recovery::Recovered, c: log::layout::Layout, d: prng::Prng, e: time::Now, f: &mut Vec<node::Output>) -> node::node::Node { node::node::Node::recover(a, b, c, d, e, f) }
fn node_node_Node_step<'s>(a: &'s mut node::node::Node, b: time::Now, c: node::Input, d: &mut Vec<node::Output>) { node::node::Node::step(a, b, c, d) }
fn node_node_Node_deadline<'s>(a: &'s node::node::Node) -> Option<time::Instant> { node::node::Node::deadline(a) }
fn node_node_Node_replica<'s>(a: &'s node::node::Node) -> &'s raft::replica::Replica { node::node::Node::replica(a) }
fn node_node_Node_knows_listeners<'s>(a: &'s node::node::Node) -> bool { node::node::Node::knows_listeners(a) }
fn node_node_Node_oldest_request<'s>(a: &'s node::node::Node) -> Option<(time::Instant, protocol::versions::Api)> { node::node::Node::oldest_request(a) }
fn node_node_Node_metrics<'s>(a: &'s node::node::Node) -> &'s node::metrics::Metrics { node::node::Node::metrics(a) }
fn node_node_Node_take_namesake<'s>(a: &'s mut node::node::Node) -> Option<ids::ReplicaId> { node::node::Node::take_namesake(a) }
fn node_node_Node_tally<'s>(a: &'s node::node::Node) -> &'s node::metrics::Metrics { node::node::Node::tally(a) }
fn node_node_Node_config<'s>(a: &'s node::node::Node) -> &'s node::config::Config { node::node::Node::config(a) }
fn node_node_Node_traits(it: node::node::Node) -> impl Debug { it }
fn node_offsets_Listing(it: &node::offsets::Listing) { match it { node::offsets::Listing { .. } => () } }
fn node_offsets_Listing_on_answer(a: node::offsets::Listing, b: &node::exchange::Context<'_>, c: raft::Ticket, d: raft::TicketResponse) -> node::exchange::Handled { node::offsets::Listing::on_answer(a, b, c, d) }
fn node_offsets_Listing_traits(it: node::offsets::Listing) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_offsets_ends_of_epochs(a: &node::exchange::Context<'_>, b: &kafka_protocol::messages::offset_for_leader_epoch_request::OffsetForLeaderEpochRequest) -> node::exchange::Handled { node::offsets::ends_of_epochs(a, b) }
fn node_offsets_list_offsets(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::list_offsets_request::ListOffsetsRequest) -> node::exchange::Handled { node::offsets::list_offsets(a, b, c) }
fn node_overhear_DecodedFrame(it: node::overhear::DecodedFrame) -> node::peer_request::DecodedFrame { it }
fn node_overhear_Overheard(it: node::overhear::Overheard) -> node::peer_request::PeerRequest { it }
fn node_overhear_PeerRequest(it: node::overhear::PeerRequest) -> node::peer_request::PeerRequest { it }
fn node_overhear_answer(a: &bytes::Bytes, b: &node::peer_request::PeerRequest, c: &node::translate::Names) -> Option<raft::message::Response> { node::overhear::answer(a, b, c) }
fn node_overhear_describe(a: &[u8]) -> Option<String> { node::overhear::describe(a) }
fn node_overhear_request(a: &bytes::Bytes, b: &node::translate::Names) -> Option<node::peer_request::PeerRequest> { node::overhear::request(a, b) }
fn node_partitions_PartitionPlace(it: &node::partitions::PartitionPlace) { match it { node::partitions::PartitionPlace { topic, partition } => { let _: *const usize = topic; let _: *const usize = partition; } } }
fn node_partitions_PartitionPlace_traits(it: node::partitions::PartitionPlace) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_partitions_PartitionSearch<'a>(it: &node::partitions::PartitionSearch<'a>) { match it { node::partitions::PartitionSearch { ours, error, .. } => { let _: *const Option<node::partitions::PartitionPlace> = ours; let _: *const i16 = error; } } }
fn node_partitions_PartitionSearch_new<'a>(a: &'a node::exchange::Context<'a>, b: i16) -> node::partitions::PartitionSearch<'a> { node::partitions::PartitionSearch::new(a, b) }
fn node_partitions_PartitionSearch_judge<'s>(a: &'s mut node::partitions::PartitionSearch<'_>, b: (&kafka_protocol::messages::TopicName, uuid::Uuid), c: i32, d: node::partitions::PartitionPlace) -> i16 { node::partitions::PartitionSearch::judge(a, b, c, d) }
fn node_partitions_PartitionSearch_traits<'a>(it: node::partitions::PartitionSearch<'a>) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_partitions_deadline_after(a: &node::exchange::Context<'_>, b: i32) -> time::Instant { node::partitions::deadline_after(a, b) }
fn node_partitions_wait(a: &node::exchange::Context<'_>, b: i32) -> time::Instant { node::partitions::wait(a, b) }
fn node_peer_request_DecodedFrame(it: &node::peer_request::DecodedFrame) { match it { node::peer_request::DecodedFrame::Request(f0) => { let _: *const std::rc::Rc<node::peer_request::PeerRequest> = f0; }, node::peer_request::DecodedFrame::Response(f0) => { let _: *const std::rc::Rc<raft::message::Response> = f0; } } }
fn node_peer_request_DecodedFrame_traits(it: node::peer_request::DecodedFrame) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_peer_request_Overheard(it: node::peer_request::Overheard) -> node::peer_request::PeerRequest { it }
fn node_peer_request_PeerRequest(it: &node::peer_request::PeerRequest) { match it { node::peer_request::PeerRequest { api, version, correlation, request } => { let _: *const protocol::versions::Api = api; let _: *const i16 = version; let _: *const i32 = correlation; let _: *const raft::message::Request = request; } } }
fn node_peer_request_PeerRequest_traits(it: node::peer_request::PeerRequest) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_peer_request_answer(a: &bytes::Bytes, b: &node::peer_request::PeerRequest, c: &node::translate::Names) -> Option<raft::message::Response> { node::peer_request::answer(a, b, c) }
fn node_peer_request_describe(a: &[u8]) -> Option<String> { node::peer_request::describe(a) }
fn node_peer_request_request(a: &bytes::Bytes, b: &node::translate::Names) -> Option<node::peer_request::PeerRequest> { node::peer_request::request(a, b) }
fn node_peers_Body(it: &node::peers::Body) { match it { node::peers::Body::Replica(f0, f1) => { let _: *const raft::CallId = f0; let _: *const raft::message::Request = f1; }, node::peers::Body::Listeners(f0) => { let _: *const node::listener_calls::ListenerRequest = f0; } } }
fn node_peers_Body_traits(it: node::peers::Body) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_peers_Outcome(it: node::peers::Outcome) -> node::peers::PeerResponse { it }
fn node_peers_PeerResponse(it: &node::peers::PeerResponse) { match it { node::peers::PeerResponse::Replica(f0, f1) => { let _: *const raft::CallId = f0; let _: *const Result<raft::message::Response, raft::CallError> = f1; }, node::peers::PeerResponse::Listeners(f0) => { let _: *const Result<node::listener_calls::ListenerResponse, raft::CallError> = f0; } } }
fn node_peers_PeerResponse_traits(it: node::peers::PeerResponse) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_peers_Peers(it: &node::peers::Peers) { match it { node::peers::Peers { .. } => () } }
fn node_peers_Peers_new(a: i32) -> node::peers::Peers { node::peers::Peers::new(a) }
fn node_peers_Peers_send<'s>(a: &'s mut node::peers::Peers, b: raft::Destination, c: node::peers::Body, d: &node::translate::Names, e: &mut Vec<node::Output>) -> Option<node::peers::PeerResponse> { node::peers::Peers::send(a, b, c, d, e) }
fn node_peers_Peers_forget_unsent<'s>(a: &'s mut node::peers::Peers, b: impl Fn(raft::CallId) -> bool) { node::peers::Peers::forget_unsent(a, b) }
fn node_peers_Peers_leave_listeners<'s>(a: &'s mut node::peers::Peers, b: &mut Vec<node::Output>) { node::peers::Peers::leave_listeners(a, b) }
fn node_peers_Peers_on_opened<'s>(a: &'s mut node::peers::Peers, b: protocol::ConnectionId, c: &node::translate::Names, d: &mut Vec<node::Output>) { node::peers::Peers::on_opened(a, b, c, d) }
fn node_peers_Peers_on_closed<'s>(a: &'s mut node::peers::Peers, b: protocol::ConnectionId) -> Option<node::peers::PeerResponse> { node::peers::Peers::on_closed(a, b) }
fn node_peers_Peers_on_frame<'s>(a: &'s mut node::peers::Peers, b: protocol::ConnectionId, c: bytes::Bytes, d: Option<node::peer_request::DecodedFrame>, e: &node::translate::Names, f: &mut Vec<node::Output>) -> Option<node::peers::PeerResponse> { node::peers::Peers::on_frame(a, b, c, d, e, f) }
fn node_peers_Peers_traits(it: node::peers::Peers) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_produce_produce(a: &node::exchange::Context<'_>, b: raft::Ticket, c: kafka_protocol::messages::produce_request::ProduceRequest, d: usize) -> node::exchange::Handled { node::produce::produce(a, b, c, d) }
fn node_produce_produced(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::produce_response::ProduceResponse, c: node::partitions::PartitionPlace, d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::produce::produced(a, b, c, d) }
fn node_produce_produced_silently(a: &node::exchange::Context<'_>, b: &raft::TicketResponse) -> node::exchange::OutgoingResponse { node::produce::produced_silently(a, b) }
fn node_properties_MalformedEscape(it: &node::properties::MalformedEscape) { match it { node::properties::MalformedEscape { line, found } => { let _: *const usize = line; let _: *const String = found; } } }
fn node_properties_MalformedEscape_traits(it: node::properties::MalformedEscape) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_properties_Origin(it: &node::properties::Origin) { match it { node::properties::Origin::Line(f0) => { let _: *const usize = f0; }, node::properties::Origin::Override => () } }
fn node_properties_Origin_traits(it: node::properties::Origin) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_properties_Properties(it: &node::properties::Properties) { match it { node::properties::Properties { .. } => () } }
fn node_properties_Properties_parse(a: &[u8]) -> Result<node::properties::Properties, node::properties::MalformedEscape> { node::properties::Properties::parse(a) }
fn node_properties_Properties_set_override<'s>(a: &'s mut node::properties::Properties, b: &str, c: &str) { node::properties::Properties::set_override(a, b, c) }
fn node_properties_Properties_find<'s>(a: &'s node::properties::Properties, b: &str) -> Option<&'s node::properties::Property> { node::properties::Properties::find(a, b) }
fn node_properties_Properties_iter<'s>(a: &'s node::properties::Properties) -> impl Iterator<Item = &'s node::properties::Property> { node::properties::Properties::iter(a) }
fn node_properties_Properties_repeated<'s>(a: &'s node::properties::Properties) -> impl Iterator<Item = &'s (String, node::properties::Origin, node::properties::Origin)> { node::properties::Properties::repeated(a) }
fn node_properties_Properties_traits(it: node::properties::Properties) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_properties_Property(it: &node::properties::Property) { match it { node::properties::Property { key, value, origin } => { let _: *const String = key; let _: *const String = value; let _: *const node::properties::Origin = origin; } } }
fn node_properties_Property_as_utf8<'s>(a: &'s node::properties::Property) -> Option<String> { node::properties::Property::as_utf8(a) }
fn node_properties_Property_traits(it: node::properties::Property) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_replica_fetch_read_request(a: &[u8], b: i16, c: &node::translate::Names) -> Option<raft::message::FetchRequest> { node::replica_fetch::read_request(a, b, c) }
fn node_replica_fetch_read_response(a: &bytes::Bytes, b: i16, c: ids::Epoch, d: &node::translate::Names) -> Option<raft::message::Response> { node::replica_fetch::read_response(a, b, c, d) }
fn node_replica_fetch_write_request(a: &raft::message::FetchRequest, b: i16, c: i32, d: &node::translate::Names) -> Option<protocol::frame::Frame> { node::replica_fetch::write_request(a, b, c, d) }
fn node_replica_fetch_write_response(a: i16, b: i32, c: &raft::message::Response, d: &raft::message::FetchResponse, e: Option<&node::translate::LeaderAt>, f: &node::translate::Names) -> Option<protocol::frame::Frame> { node::replica_fetch::write_response(a, b, c, d, e, f) }
fn node_seats_Asker(it: node::seats::Asker) -> node::connection_limiter::RequestSource { it }
fn node_seats_ConnectionLimiter(it: node::seats::ConnectionLimiter) -> node::connection_limiter::ConnectionLimiter { it }
fn node_seats_RequestSource(it: node::seats::RequestSource) -> node::connection_limiter::RequestSource { it }
fn node_seats_Seats(it: node::seats::Seats) -> node::connection_limiter::ConnectionLimiter { it }
fn node_settings_ServerConfig(it: &node::settings::ServerConfig) { match it { node::settings::ServerConfig { node, log_dir, other_log_dirs, listeners, names_cluster, segment_bytes, connection_idle_max, warnings, ignored } => { let _: *const node::config::Config = node; let _: *const String = log_dir; let _: *const Vec<String> = other_log_dirs; let _: *const Vec<ids::Listener> = listeners; let _: *const bool = names_cluster; let _: *const u64 = segment_bytes; let _: *const std::time::Duration = connection_idle_max; let _: *const Vec<String> = warnings; let _: *const Vec<String> = ignored; } } }
fn node_settings_ServerConfig_of(a: &node::properties::Properties) -> Result<node::settings::ServerConfig, node::settings::SettingsError> { node::settings::ServerConfig::of(a) }
fn node_settings_ServerConfig_needs_host_name<'s>(a: &'s node::settings::ServerConfig) -> bool { node::settings::ServerConfig::needs_host_name(a) }
fn node_settings_ServerConfig_name_host<'s>(a: &'s mut node::settings::ServerConfig, b: &str) { node::settings::ServerConfig::name_host(a, b) }
fn node_settings_ServerConfig_traits(it: node::settings::ServerConfig) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_settings_SettingsError(it: &node::settings::SettingsError) { match it { node::settings::SettingsError { at, reason } => { let _: *const Vec<node::properties::Origin> = at; let _: *const String = reason; } } }
fn node_settings_SettingsError_traits(it: node::settings::SettingsError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_standing_names(a: &raft::replica::Replica, b: &[ids::ReplicaId]) -> String { node::standing::names(a, b) }
fn node_standing_why_no_vote(a: &raft::replica::Replica) -> Option<String> { node::standing::why_no_vote(a) }
fn node_tally_Histogram(it: node::tally::Histogram) -> node::metrics::Histogram { it }
fn node_tally_Metrics(it: node::tally::Metrics) -> node::metrics::Metrics { it }
fn node_tally_Tally(it: node::tally::Tally) -> node::metrics::Metrics { it }
fn node_times_TimeIndex(it: &node::times::TimeIndex) { match it { node::times::TimeIndex { .. } => () } }
fn node_times_TimeIndex_push<'s>(a: &'s mut node::times::TimeIndex, b: &record::batch::RecordBatch) { node::times::TimeIndex::push(a, b) }
fn node_times_TimeIndex_search_from<'s>(a: &'s node::times::TimeIndex, b: time::Timestamp) -> ids::Offset { node::times::TimeIndex::search_from(a, b) }
fn node_times_TimeIndex_max_timestamp<'s>(a: &'s node::times::TimeIndex) -> Option<time::Timestamp> { node::times::TimeIndex::max_timestamp(a) }
fn node_times_TimeIndex_end<'s>(a: &'s node::times::TimeIndex) -> ids::Offset { node::times::TimeIndex::end(a) }
fn node_times_TimeIndex_first_epoch<'s>(a: &'s node::times::TimeIndex) -> Option<ids::Epoch> { node::times::TimeIndex::first_epoch(a) }
fn node_times_TimeIndex_traits(it: node::times::TimeIndex) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_translate_Fetcher(it: &node::translate::Fetcher) { match it { node::translate::Fetcher::Replica => (), node::translate::Fetcher::Consumer => () } }
fn node_translate_Fetcher_traits(it: node::translate::Fetcher) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_translate_LeaderAt(it: &node::translate::LeaderAt) { match it { node::translate::LeaderAt { id, endpoint } => { let _: *const ids::ReplicaId = id; let _: *const ids::Endpoint = endpoint; } } }
fn node_translate_LeaderAt_traits(it: node::translate::LeaderAt) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_translate_Names(it: &node::translate::Names) { match it { node::translate::Names { cluster, topic, topic_id, client } => { let _: *const kafka_protocol::protocol::StrBytes = cluster; let _: *const kafka_protocol::messages::TopicName = topic; let _: *const uuid::Uuid = topic_id; let _: *const kafka_protocol::protocol::StrBytes = client; } } }
fn node_translate_Names_of(a: &node::config::Config) -> node::translate::Names { node::translate::Names::of(a) }
fn node_translate_Names_traits(it: node::translate::Names) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_translate_Refused(it: &node::translate::Refused) { match it { node::translate::Refused::Message(f0) => { let _: *const raft::message::ErrorCode = f0; }, node::translate::Refused::Partition(f0) => { let _: *const raft::message::ErrorCode = f0; } } }
fn node_translate_Refused_traits(it: node::translate::Refused) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_translate_answer(a: protocol::versions::Api, b: i16, c: i32, d: &raft::message::Response, e: Option<&node::translate::LeaderAt>, f: &node::translate::Names) -> protocol::frame::Frame { node::translate::answer(a, b, c, d, e, f) }
fn node_translate_api_of(a: &raft::message::Request) -> protocol::versions::Api { node::translate::api_of(a) }
fn node_translate_call(a: &raft::message::Request, b: i16, c: i32, d: &node::translate::Names) -> Option<protocol::frame::Frame> { node::translate::call(a, b, c, d) }
fn node_translate_empty_body(a: protocol::versions::Api, b: ids::Offset, c: Option<ids::Offset>) -> raft::message::ResponseBody { node::translate::empty_body(a, b, c) }
fn node_translate_epoch_of(a: &raft::message::Request) -> ids::Epoch { node::translate::epoch_of(a) }
fn node_translate_fetch(a: &kafka_protocol::messages::fetch_request::FetchRequest, b: i16, c: &node::translate::Names) -> Result<raft::message::Request, node::translate::Refused> { node::translate::fetch(a, b, c) }
fn node_translate_fetch_endpoint(a: &node::translate::LeaderAt) -> kafka_protocol::messages::fetch_response::NodeEndpoint { node::translate::fetch_endpoint(a) }
fn node_translate_fetcher(a: &kafka_protocol::messages::fetch_request::FetchRequest, b: i16) -> node::translate::Fetcher { node::translate::fetcher(a, b) }
fn node_translate_refuse(a: protocol::versions::Api, b: i16, c: i32, d: raft::message::ErrorCode) -> protocol::frame::Frame { node::translate::refuse(a, b, c, d) }
fn node_translate_request(a: protocol::versions::Api, b: i16, c: &bytes::Bytes, d: &node::translate::Names) -> Result<Result<raft::message::Request, node::translate::Refused>, record::batch::DecodeError> { node::translate::request(a, b, c, d) }
fn node_translate_text(a: &str) -> kafka_protocol::protocol::StrBytes { node::translate::text(a) }
fn node_vote_right_names(a: &raft::replica::Replica, b: &[ids::ReplicaId]) -> String { node::vote_right::names(a, b) }
fn node_vote_right_why_no_vote(a: &raft::replica::Replica) -> Option<String> { node::vote_right::why_no_vote(a) }
