//! `kraftbed::client` as released. Generated; never edit it.

use crate::*;

use kraftbed::client::{self as _};
fn client_Ask(it: client::Ask) -> client::Invocation { it }
fn client_AskId(it: client::AskId) -> client::OperationId { it }
fn client_Audit(it: client::Audit) -> client::workload::Audit { it }
fn client_Brief(it: client::Brief) -> client::workload::ClientWork { it }
fn client_Client(it: client::Client) -> client::client::Client { it }
fn client_ClientWork(it: client::ClientWork) -> client::workload::ClientWork { it }
fn client_Completion(it: &client::Completion) { match it { client::Completion::Produced { base } => { let _: *const ids::Offset = base; }, client::Completion::Fetched { from, batches, high_watermark } => { let _: *const ids::Offset = from; let _: *const Vec<record::batch::RecordBatch> = batches; let _: *const Option<ids::Offset> = high_watermark; }, client::Completion::Tail { end } => { let _: *const ids::Offset = end; }, client::Completion::Failed { error } => { let _: *const i16 = error; }, client::Completion::Open => (), client::Completion::Unreadable { reason } => { let _: *const String = reason; } } }
fn client_Completion_traits(it: client::Completion) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Config(it: client::Config) -> client::config::Config { it }
fn client_Delivery(it: client::Delivery) -> client::config::Delivery { it }
fn client_Event(it: client::Event) -> client::client::Event { it }
fn client_Examiner(it: client::Examiner) -> client::examiner::Examiner { it }
fn client_Finding(it: client::Finding) -> client::examiner::Finding { it }
fn client_Input(it: &client::Input) { match it { client::Input::Ask { id, ask } => { let _: *const client::OperationId = id; let _: *const client::Invocation = ask; }, client::Input::Opened { connection } => { let _: *const protocol::ConnectionId = connection; }, client::Input::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; }, client::Input::Closed { connection } => { let _: *const protocol::ConnectionId = connection; }, client::Input::Tick => () } }
fn client_Input_traits(it: client::Input) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Invocation(it: &client::Invocation) { match it { client::Invocation::Produce { values } => { let _: *const Vec<bytes::Bytes> = values; }, client::Invocation::Fetch { from } => { let _: *const ids::Offset = from; }, client::Invocation::Tail => () } }
fn client_Invocation_traits(it: client::Invocation) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Kind(it: client::Kind) -> client::workload::Kind { it }
fn client_OperationId(it: &client::OperationId) { match it { client::OperationId(f0) => { let _: *const u64 = f0; } } }
fn client_OperationId_traits(it: client::OperationId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Output(it: &client::Output) { match it { client::Output::Connect { connection, endpoint } => { let _: *const protocol::ConnectionId = connection; let _: *const ids::Endpoint = endpoint; }, client::Output::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const protocol::frame::Frame = frame; }, client::Output::Close { connection } => { let _: *const protocol::ConnectionId = connection; }, client::Output::Told { id, told } => { let _: *const client::OperationId = id; let _: *const client::Completion = told; } } }
fn client_Output_traits(it: client::Output) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Paper(it: client::Paper) -> client::examiner::ProbeSet { it }
fn client_ProbeSet(it: client::ProbeSet) -> client::examiner::ProbeSet { it }
fn client_Reads(it: client::Reads) -> client::workload::Reads { it }
fn client_Session(it: client::Session) -> client::session::Session { it }
fn client_Told(it: client::Told) -> client::Completion { it }
fn client_Truth(it: &client::Truth) { match it { client::Truth { nodes, peers, voters, leader, epoch, end, topic, topic_id, cluster, inflated_bytes_max, batch_bytes_max, connections_max, producers_max, log, now, variant } => { let _: *const Vec<ids::Endpoint> = nodes; let _: *const Vec<ids::Endpoint> = peers; let _: *const usize = voters; let _: *const usize = leader; let _: *const i32 = epoch; let _: *const ids::Offset = end; let _: *const String = topic; let _: *const [u8; 16] = topic_id; let _: *const String = cluster; let _: *const usize = inflated_bytes_max; let _: *const usize = batch_bytes_max; let _: *const usize = connections_max; let _: *const usize = producers_max; let _: *const std::sync::Arc<[client::examiner::StoredBatch]> = log; let _: *const time::Timestamp = now; let _: *const u64 = variant; } } }
fn client_Truth_traits(it: client::Truth) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Workload(it: client::Workload) -> client::workload::Workload { it }
use kraftbed::client::client::{self as _};
use kraftbed::client::cluster::{self as _};
use kraftbed::client::config::{self as _};
use kraftbed::client::connection_pool::{self as _};
use kraftbed::client::consume::{self as _};
use kraftbed::client::contact::{self as _};
use kraftbed::client::examiner::{self as _};
use kraftbed::client::link::{self as _};
use kraftbed::client::objects::{self as _};
use kraftbed::client::operation::{self as _};
use kraftbed::client::outcome::{self as _};
use kraftbed::client::producer::{self as _};
use kraftbed::client::producer_identity::{self as _};
use kraftbed::client::quorum_info::{self as _};
use kraftbed::client::session::{self as _};
use kraftbed::client::table::{self as _};
use kraftbed::client::values::{self as _};
use kraftbed::client::wire::{self as _};
use kraftbed::client::workload::{self as _};
fn client_client_Client(it: &client::client::Client) { match it { client::client::Client { .. } => () } }
fn client_client_Client_new(a: client::config::Config, b: client::workload::ClientWork, c: prng::Prng, d: std::rc::Rc<std::cell::RefCell<client::values::Reader>>) -> client::client::Client { client::client::Client::new(a, b, c, d) }
fn client_client_Client_id<'s>(a: &'s client::client::Client) -> history::ClientId { client::client::Client::id(a) }
fn client_client_Client_step<'s>(a: &'s mut client::client::Client, b: time::Instant, c: client::Input, d: &mut Vec<client::Output>, e: &mut Vec<client::client::Event>) { client::client::Client::step(a, b, c, d, e) }
fn client_client_Client_deadline<'s>(a: &'s client::client::Client) -> Option<time::Instant> { client::client::Client::deadline(a) }
fn client_client_Client_finish<'s>(a: &'s mut client::client::Client) { client::client::Client::finish(a) }
fn client_client_Client_is_done<'s>(a: &'s client::client::Client) -> bool { client::client::Client::is_done(a) }
fn client_client_Client_workload<'s>(a: &'s client::client::Client) -> &'s client::workload::Workload { client::client::Client::workload(a) }
fn client_client_Client_traits(it: client::client::Client) -> impl Clone + Debug { it }
fn client_client_Event_record<'s>(a: &'s client::client::Event, b: time::Instant, c: history::ClientId, d: &mut history::recorder::Recorder) -> Option<usize> { client::client::Event::record(a, b, c, d) }
fn client_client_Event_traits(it: client::client::Event) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_cluster_Cluster(it: &client::cluster::Cluster) { match it { client::cluster::Cluster { .. } => () } }
fn client_cluster_Cluster_new(a: &[ids::Endpoint], b: usize) -> client::cluster::Cluster { client::cluster::Cluster::new(a, b) }
fn client_cluster_Cluster_leader<'s>(a: &'s client::cluster::Cluster) -> Option<&'s ids::Endpoint> { client::cluster::Cluster::leader(a) }
fn client_cluster_Cluster_epoch<'s>(a: &'s client::cluster::Cluster) -> i32 { client::cluster::Cluster::epoch(a) }
fn client_cluster_Cluster_endpoint_count<'s>(a: &'s client::cluster::Cluster) -> usize { client::cluster::Cluster::endpoint_count(a) }
fn client_cluster_Cluster_endpoints<'s>(a: &'s client::cluster::Cluster) -> &'s [ids::Endpoint] { client::cluster::Cluster::endpoints(a) }
fn client_cluster_Cluster_next_endpoint<'s>(a: &'s mut client::cluster::Cluster) -> ids::Endpoint { client::cluster::Cluster::next_endpoint(a) }
fn client_cluster_Cluster_doubt<'s>(a: &'s mut client::cluster::Cluster) { client::cluster::Cluster::doubt(a) }
fn client_cluster_Cluster_doubt_endpoint<'s>(a: &'s mut client::cluster::Cluster, b: &ids::Endpoint) { client::cluster::Cluster::doubt_endpoint(a, b) }
fn client_cluster_Cluster_learn<'s>(a: &'s mut client::cluster::Cluster, b: Vec<(i32, ids::Endpoint)>, c: i32, d: i32) { client::cluster::Cluster::learn(a, b, c, d) }
fn client_cluster_Cluster_follow<'s>(a: &'s mut client::cluster::Cluster, b: Option<client::wire::Hint>) -> bool { client::cluster::Cluster::follow(a, b) }
fn client_cluster_Cluster_traits(it: client::cluster::Cluster) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_config_Config(it: &client::config::Config) { match it { client::config::Config { bootstrap, client_id, topic, delivery, acks, request_timeout, operation_timeout, retry_backoff, fetch_wait_max, fetch_bytes_max, produce_in_flight_max, reads_anywhere, compression, wall_origin, quirks } => { let _: *const Vec<ids::Endpoint> = bootstrap; let _: *const String = client_id; let _: *const String = topic; let _: *const client::config::Delivery = delivery; let _: *const client::producer::settings::Acks = acks; let _: *const std::time::Duration = request_timeout; let _: *const std::time::Duration = operation_timeout; let _: *const std::time::Duration = retry_backoff; let _: *const std::time::Duration = fetch_wait_max; let _: *const usize = fetch_bytes_max; let _: *const usize = produce_in_flight_max; let _: *const bool = reads_anywhere; let _: *const record::compress::Compression = compression; let _: *const time::Timestamp = wall_origin; let _: *const quirk::Quirks = quirks; } } }
fn client_config_Config_new(a: Vec<ids::Endpoint>, b: &str, c: &str) -> client::config::Config { client::config::Config::new(a, b, c) }
fn client_config_Config_traits(it: client::config::Config) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_config_Delivery(it: &client::config::Delivery) { match it { client::config::Delivery::AtMostOnce => (), client::config::Delivery::ExactlyOnce => () } }
fn client_config_Delivery_traits(it: client::config::Delivery) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = client::config::PRODUCE_IN_FLIGHT_MAX;
fn client_connection_pool_ConnectionPool(it: &client::connection_pool::ConnectionPool) { match it { client::connection_pool::ConnectionPool { .. } => () } }
fn client_connection_pool_ConnectionPool_new(a: client::cluster::Cluster, b: client::link::ClientIdentity, c: &str, d: std::time::Duration, e: protocol::ConnectionId) -> client::connection_pool::ConnectionPool { client::connection_pool::ConnectionPool::new(a, b, c, d, e) }
fn client_connection_pool_ConnectionPool_topic<'s>(a: &'s client::connection_pool::ConnectionPool) -> &'s kafka_protocol::protocol::StrBytes { client::connection_pool::ConnectionPool::topic(a) }
fn client_connection_pool_ConnectionPool_cluster<'s>(a: &'s client::connection_pool::ConnectionPool) -> &'s client::cluster::Cluster { client::connection_pool::ConnectionPool::cluster(a) }
fn client_connection_pool_ConnectionPool_doubt<'s>(a: &'s mut client::connection_pool::ConnectionPool) { client::connection_pool::ConnectionPool::doubt(a) }
fn client_connection_pool_ConnectionPool_follow<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: Option<client::wire::Hint>) -> bool { client::connection_pool::ConnectionPool::follow(a, b) }
fn client_connection_pool_ConnectionPool_deadline<'s>(a: &'s client::connection_pool::ConnectionPool) -> Option<time::Instant> { client::connection_pool::ConnectionPool::deadline(a) }
fn client_connection_pool_ConnectionPool_on_opened<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant, c: protocol::ConnectionId, d: &mut Vec<client::Output>) { client::connection_pool::ConnectionPool::on_opened(a, b, c, d) }
fn client_connection_pool_ConnectionPool_on_frame<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant, c: protocol::ConnectionId, d: &bytes::Bytes, e: &mut Vec<client::Output>) -> Result<Option<(client::link::RequestPurpose, client::wire::Response)>, client::wire::Malformed> { client::connection_pool::ConnectionPool::on_frame(a, b, c, d, e) }
fn client_connection_pool_ConnectionPool_software<'s>(a: &'s client::connection_pool::ConnectionPool, b: protocol::ConnectionId) -> protocol::software::Software { client::connection_pool::ConnectionPool::software(a, b) }
fn client_connection_pool_ConnectionPool_oldest_call<'s>(a: &'s client::connection_pool::ConnectionPool, b: protocol::ConnectionId) -> Option<client::link::RequestPurpose> { client::connection_pool::ConnectionPool::oldest_call(a, b) }
fn client_connection_pool_ConnectionPool_on_metadata<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: i16, c: Vec<(i32, ids::Endpoint)>, d: i32, e: i32) -> bool { client::connection_pool::ConnectionPool::on_metadata(a, b, c, d, e) }
fn client_connection_pool_ConnectionPool_search_again<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant) { client::connection_pool::ConnectionPool::search_again(a, b) }
fn client_connection_pool_ConnectionPool_on_lost<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: protocol::ConnectionId, c: time::Instant) -> Vec<client::link::RequestPurpose> { client::connection_pool::ConnectionPool::on_lost(a, b, c) }
fn client_connection_pool_ConnectionPool_has<'s>(a: &'s client::connection_pool::ConnectionPool, b: protocol::ConnectionId) -> bool { client::connection_pool::ConnectionPool::has(a, b) }
fn client_connection_pool_ConnectionPool_late<'s>(a: &'s client::connection_pool::ConnectionPool, b: time::Instant) -> Vec<protocol::ConnectionId> { client::connection_pool::ConnectionPool::late(a, b) }
fn client_connection_pool_ConnectionPool_wake<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant) { client::connection_pool::ConnectionPool::wake(a, b) }
fn client_connection_pool_ConnectionPool_reach_leader<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant, c: &mut Vec<client::Output>) -> Option<protocol::ConnectionId> { client::connection_pool::ConnectionPool::reach_leader(a, b, c) }
fn client_connection_pool_ConnectionPool_reach_any<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant, c: &mut prng::Prng, d: &mut Vec<client::Output>) -> Option<protocol::ConnectionId> { client::connection_pool::ConnectionPool::reach_any(a, b, c, d) }
fn client_connection_pool_ConnectionPool_ready<'s>(a: &'s client::connection_pool::ConnectionPool) -> Vec<protocol::ConnectionId> { client::connection_pool::ConnectionPool::ready(a) }
fn client_connection_pool_ConnectionPool_send<'s>(a: &'s mut client::connection_pool::ConnectionPool, b: time::Instant, c: protocol::ConnectionId, d: client::link::RequestPurpose, e: &client::wire::Request, f: std::time::Duration, g: &mut Vec<client::Output>) { client::connection_pool::ConnectionPool::send(a, b, c, d, e, f, g) }
fn client_connection_pool_ConnectionPool_traits(it: client::connection_pool::ConnectionPool) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_connection_pool_Contact(it: client::connection_pool::Contact) -> client::connection_pool::ConnectionPool { it }
fn client_connection_pool_backoff(a: &mut prng::Prng, b: std::time::Duration) -> std::time::Duration { client::connection_pool::backoff(a, b) }
fn client_consume_check(a: ids::Offset, b: &bytes::Bytes, c: i64, d: usize) -> Result<(), String> { client::consume::check(a, b, c, d) }
fn client_consume_read(a: ids::Offset, b: &bytes::Bytes, c: i64) -> client::Completion { client::consume::read(a, b, c) }
fn client_contact_ConnectionPool(it: client::contact::ConnectionPool) -> client::connection_pool::ConnectionPool { it }
fn client_contact_Contact(it: client::contact::Contact) -> client::connection_pool::ConnectionPool { it }
fn client_contact_backoff(a: &mut prng::Prng, b: std::time::Duration) -> std::time::Duration { client::contact::backoff(a, b) }
fn client_examiner_Examiner(it: &client::examiner::Examiner) { match it { client::examiner::Examiner { .. } => () } }
fn client_examiner_Examiner_new(a: client::Truth) -> client::examiner::Examiner { client::examiner::Examiner::new(a) }
fn client_examiner_Examiner_is_done<'s>(a: &'s client::examiner::Examiner) -> bool { client::examiner::Examiner::is_done(a) }
fn client_examiner_Examiner_unanswered<'s>(a: &'s client::examiner::Examiner) -> Option<&'static str> { client::examiner::Examiner::unanswered(a) }
fn client_examiner_Examiner_begin<'s>(a: &'s mut client::examiner::Examiner, b: time::Instant, c: client::Truth, d: client::examiner::ProbeSet, e: &mut Vec<client::Output>) { client::examiner::Examiner::begin(a, b, c, d, e) }
fn client_examiner_Examiner_step<'s>(a: &'s mut client::examiner::Examiner, b: time::Instant, c: client::Input, d: &mut Vec<client::Output>) -> Option<client::examiner::Finding> { client::examiner::Examiner::step(a, b, c, d) }
fn client_examiner_Examiner_traits(it: client::examiner::Examiner) -> impl Debug { it }
const _: &str = client::examiner::FLOOD_CLIENT;
fn client_examiner_Finding(it: &client::examiner::Finding) { match it { client::examiner::Finding { question, node, took, lie, read, flushed, may_wait } => { let _: *const &'static str = question; let _: *const usize = node; let _: *const std::time::Duration = took; let _: *const Option<String> = lie; let _: *const Option<(ids::Offset, Vec<record::batch::RecordBatch>, ids::Offset)> = read; let _: *const Option<ids::Offset> = flushed; let _: *const bool = may_wait; } } }
fn client_examiner_Finding_traits(it: client::examiner::Finding) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_examiner_Paper(it: client::examiner::Paper) -> client::examiner::ProbeSet { it }
fn client_examiner_ProbeSet(it: &client::examiner::ProbeSet) { match it { client::examiner::ProbeSet::Calm => (), client::examiner::ProbeSet::FollowerCut(f0) => { let _: *const usize = f0; }, client::examiner::ProbeSet::LeaderCut(f0) => { let _: *const std::time::Duration = f0; }, client::examiner::ProbeSet::Recovered => (), client::examiner::ProbeSet::SlowReads => () } }
fn client_examiner_ProbeSet_traits(it: client::examiner::ProbeSet) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_examiner_StoredBatch(it: &client::examiner::StoredBatch) { match it { client::examiner::StoredBatch { base, end, epoch, max_timestamp } => { let _: *const ids::Offset = base; let _: *const ids::Offset = end; let _: *const i32 = epoch; let _: *const time::Timestamp = max_timestamp; } } }
fn client_examiner_StoredBatch_traits(it: client::examiner::StoredBatch) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_examiner_Truth(it: client::examiner::Truth) -> client::Truth { it }
fn client_link_Call(it: client::link::Call) -> client::link::RequestPurpose { it }
fn client_link_ClientIdentity(it: &client::link::ClientIdentity) { match it { client::link::ClientIdentity { .. } => () } }
fn client_link_ClientIdentity_new(a: &str, b: i32) -> client::link::ClientIdentity { client::link::ClientIdentity::new(a, b) }
fn client_link_ClientIdentity_traits(it: client::link::ClientIdentity) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_link_Link(it: &client::link::Link) { match it { client::link::Link { .. } => () } }
fn client_link_Link_connect(a: protocol::ConnectionId, b: ids::Endpoint, c: time::Instant, d: &mut Vec<client::Output>) -> client::link::Link { client::link::Link::connect(a, b, c, d) }
fn client_link_Link_endpoint<'s>(a: &'s client::link::Link) -> &'s ids::Endpoint { client::link::Link::endpoint(a) }
fn client_link_Link_is_ready<'s>(a: &'s client::link::Link) -> bool { client::link::Link::is_ready(a) }
fn client_link_Link_software<'s>(a: &'s client::link::Link) -> protocol::software::Software { client::link::Link::software(a) }
fn client_link_Link_deadline<'s>(a: &'s client::link::Link) -> Option<time::Instant> { client::link::Link::deadline(a) }
fn client_link_Link_oldest<'s>(a: &'s client::link::Link) -> Option<client::link::RequestPurpose> { client::link::Link::oldest(a) }
fn client_link_Link_into_outstanding(a: client::link::Link) -> impl Iterator<Item = client::link::RequestPurpose> { client::link::Link::into_outstanding(a) }
fn client_link_Link_on_opened<'s>(a: &'s mut client::link::Link, b: &mut client::link::ClientIdentity, c: time::Instant, d: &mut Vec<client::Output>) { client::link::Link::on_opened(a, b, c, d) }
fn client_link_Link_send<'s>(a: &'s mut client::link::Link, b: client::link::RequestPurpose, c: &client::wire::Request, d: &mut client::link::ClientIdentity, e: time::Instant, f: &mut Vec<client::Output>) { client::link::Link::send(a, b, c, d, e, f) }
fn client_link_Link_on_frame<'s>(a: &'s mut client::link::Link, b: &bytes::Bytes, c: &mut client::link::ClientIdentity, d: time::Instant, e: &mut Vec<client::Output>) -> Result<Option<(client::link::RequestPurpose, client::wire::Response)>, client::wire::Malformed> { client::link::Link::on_frame(a, b, c, d, e) }
fn client_link_Link_traits(it: client::link::Link) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_link_RequestPurpose(it: &client::link::RequestPurpose) { match it { client::link::RequestPurpose::Negotiation => (), client::link::RequestPurpose::Refresh => (), client::link::RequestPurpose::Identity => (), client::link::RequestPurpose::Operation(f0) => { let _: *const client::OperationId = f0; } } }
fn client_link_RequestPurpose_traits(it: client::link::RequestPurpose) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_link_Voice(it: client::link::Voice) -> client::link::ClientIdentity { it }
fn client_objects_Objects(it: &client::objects::Objects) { match it { client::objects::Objects { .. } => () } }
fn client_objects_Objects_new(a: &client::workload::ClientWork) -> client::objects::Objects { client::objects::Objects::new(a) }
fn client_objects_Objects_keys<'s>(a: &'s client::objects::Objects) -> std::ops::Range<u32> { client::objects::Objects::keys(a) }
fn client_objects_Objects_draw<'s>(a: &'s mut client::objects::Objects, b: &mut prng::Prng) -> history::Invocation { client::objects::Objects::draw(a, b) }
fn client_objects_Objects_on_told<'s>(a: &'s mut client::objects::Objects, b: &history::Completion) { client::objects::Objects::on_told(a, b) }
fn client_objects_Objects_traits(it: client::objects::Objects) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_operation_Attempt(it: &client::operation::Attempt) { match it { client::operation::Attempt::Waiting => (), client::operation::Attempt::Resting(f0) => { let _: *const time::Instant = f0; }, client::operation::Attempt::Sent(f0) => { let _: *const protocol::ConnectionId = f0; } } }
fn client_operation_Attempt_traits(it: client::operation::Attempt) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_operation_Batch(it: &client::operation::Batch) { match it { client::operation::Batch { stamp, bytes } => { let _: *const Option<record::ProducerStamp> = stamp; let _: *const bytes::Bytes = bytes; } } }
fn client_operation_Batch_traits(it: client::operation::Batch) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_operation_Operation(it: &client::operation::Operation) { match it { client::operation::Operation { id, ask, deadline, attempt, is_in_doubt, is_for_leader, error, batch } => { let _: *const client::OperationId = id; let _: *const client::Invocation = ask; let _: *const time::Instant = deadline; let _: *const client::operation::Attempt = attempt; let _: *const bool = is_in_doubt; let _: *const bool = is_for_leader; let _: *const i16 = error; let _: *const Option<client::operation::Batch> = batch; } } }
fn client_operation_Operation_new(a: client::OperationId, b: client::Invocation, c: time::Instant) -> client::operation::Operation { client::operation::Operation::new(a, b, c) }
fn client_operation_Operation_is_produce<'s>(a: &'s client::operation::Operation) -> bool { client::operation::Operation::is_produce(a) }
fn client_operation_Operation_is_sent<'s>(a: &'s client::operation::Operation) -> bool { client::operation::Operation::is_sent(a) }
fn client_operation_Operation_stamp<'s>(a: &'s client::operation::Operation) -> Option<record::ProducerStamp> { client::operation::Operation::stamp(a) }
fn client_operation_Operation_seal<'s>(a: &'s mut client::operation::Operation, b: time::Timestamp, c: record::compress::Compression, d: Option<record::ProducerStamp>) { client::operation::Operation::seal(a, b, c, d) }
fn client_operation_Operation_given_up<'s>(a: &'s client::operation::Operation) -> client::Completion { client::operation::Operation::given_up(a) }
fn client_operation_Operation_traits(it: client::operation::Operation) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_outcome_AttemptResult(it: &client::outcome::AttemptResult) { match it { client::outcome::AttemptResult::Ok => (), client::outcome::AttemptResult::Failed => (), client::outcome::AttemptResult::Retry => (), client::outcome::AttemptResult::Open => () } }
fn client_outcome_AttemptResult_traits(it: client::outcome::AttemptResult) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_outcome_Certain(it: client::outcome::Certain) -> client::outcome::AttemptResult { it }
fn client_outcome_outcome_of_produce(a: protocol::software::Software, b: i16) -> client::outcome::AttemptResult { client::outcome::outcome_of_produce(a, b) }
fn client_outcome_outcome_of_read(a: i16) -> client::outcome::AttemptResult { client::outcome::outcome_of_read(a) }
fn client_producer_Accumulator(it: client::producer::Accumulator) -> client::producer::accumulator::Accumulator { it }
fn client_producer_Acks(it: client::producer::Acks) -> client::producer::settings::Acks { it }
fn client_producer_Counters(it: &client::producer::Counters) { match it { client::producer::Counters { requests, retries, batch_bytes, disconnects } => { let _: *const u64 = requests; let _: *const u64 = retries; let _: *const u64 = batch_bytes; let _: *const u64 = disconnects; } } }
fn client_producer_Counters_traits(it: client::producer::Counters) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_Ended(it: &client::producer::Ended) { match it { client::producer::Ended { fate, first_record, records, batch_bytes, crc, stamp, attempts, runs } => { let _: *const client::producer::Fate = fate; let _: *const u64 = first_record; let _: *const u32 = records; let _: *const usize = batch_bytes; let _: *const u32 = crc; let _: *const Option<record::ProducerStamp> = stamp; let _: *const u32 = attempts; let _: *const Vec<client::producer::Run> = runs; } } }
fn client_producer_Ended_traits(it: client::producer::Ended) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_Fate(it: &client::producer::Fate) { match it { client::producer::Fate::Acked { base } => { let _: *const Option<ids::Offset> = base; }, client::producer::Fate::Failed { error } => { let _: *const i16 = error; }, client::producer::Fate::Open { error } => { let _: *const i16 = error; } } }
fn client_producer_Fate_traits(it: client::producer::Fate) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_Idempotence(it: client::producer::Idempotence) -> client::producer::settings::Idempotence { it }
fn client_producer_Producer(it: client::producer::Producer) -> client::producer::producer::Producer { it }
fn client_producer_Refused(it: client::producer::Refused) -> client::producer::accumulator::Refused { it }
fn client_producer_Run(it: &client::producer::Run) { match it { client::producer::Run { at, records, value_bytes } => { let _: *const time::Instant = at; let _: *const u32 = records; let _: *const u64 = value_bytes; } } }
fn client_producer_Run_traits(it: client::producer::Run) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_Settings(it: client::producer::Settings) -> client::producer::settings::Settings { it }
use kraftbed::client::producer::accumulator::{self as _};
use kraftbed::client::producer::exception::{self as _};
use kraftbed::client::producer::producer::{self as _};
use kraftbed::client::producer::settings::{self as _};
fn client_producer_accumulator_Accumulator(it: &client::producer::accumulator::Accumulator) { match it { client::producer::accumulator::Accumulator { .. } => () } }
fn client_producer_accumulator_Accumulator_new(a: &client::producer::settings::Settings) -> client::producer::accumulator::Accumulator { client::producer::accumulator::Accumulator::new(a) }
fn client_producer_accumulator_Accumulator_push<'s>(a: &'s mut client::producer::accumulator::Accumulator, b: time::Instant, c: &record::writer::Shape<'_>, d: impl FnMut(&mut [u8])) -> Result<Option<client::producer::accumulator::Collected>, client::producer::accumulator::Refused> { client::producer::accumulator::Accumulator::push(a, b, c, d) }
fn client_producer_accumulator_Accumulator_open_since<'s>(a: &'s client::producer::accumulator::Accumulator) -> Option<time::Instant> { client::producer::accumulator::Accumulator::open_since(a) }
fn client_producer_accumulator_Accumulator_is_exhausted<'s>(a: &'s client::producer::accumulator::Accumulator) -> bool { client::producer::accumulator::Accumulator::is_exhausted(a) }
fn client_producer_accumulator_Accumulator_take<'s>(a: &'s mut client::producer::accumulator::Accumulator) -> Option<client::producer::accumulator::Collected> { client::producer::accumulator::Accumulator::take(a) }
fn client_producer_accumulator_Accumulator_pushed<'s>(a: &'s client::producer::accumulator::Accumulator) -> u64 { client::producer::accumulator::Accumulator::pushed(a) }
fn client_producer_accumulator_Accumulator_release<'s>(a: &'s mut client::producer::accumulator::Accumulator, b: usize, c: Option<bytes::Bytes>) { client::producer::accumulator::Accumulator::release(a, b, c) }
fn client_producer_accumulator_Accumulator_traits(it: client::producer::accumulator::Accumulator) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_accumulator_Collected(it: &client::producer::accumulator::Collected) { match it { client::producer::accumulator::Collected { writer, runs, created, first_record, memory_bytes } => { let _: *const record::writer::BatchWriter = writer; let _: *const Vec<client::producer::Run> = runs; let _: *const time::Instant = created; let _: *const u64 = first_record; let _: *const usize = memory_bytes; } } }
fn client_producer_accumulator_Collected_traits(it: client::producer::accumulator::Collected) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_accumulator_Refused(it: &client::producer::accumulator::Refused) { match it { client::producer::accumulator::Refused::Full => (), client::producer::accumulator::Refused::TooLarge { bytes } => { let _: *const usize = bytes; } } }
fn client_producer_accumulator_Refused_traits(it: client::producer::accumulator::Refused) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_exception_exception_of(a: i16) -> (&'static str, &'static str) { client::producer::exception::exception_of(a) }
fn client_producer_producer_Producer(it: &client::producer::producer::Producer) { match it { client::producer::producer::Producer { .. } => () } }
fn client_producer_producer_Producer_new(a: client::producer::settings::Settings, b: prng::Prng) -> client::producer::producer::Producer { client::producer::producer::Producer::new(a, b) }
fn client_producer_producer_Producer_settings<'s>(a: &'s client::producer::producer::Producer) -> &'s client::producer::settings::Settings { client::producer::producer::Producer::settings(a) }
fn client_producer_producer_Producer_counters<'s>(a: &'s client::producer::producer::Producer) -> client::producer::Counters { client::producer::producer::Producer::counters(a) }
fn client_producer_producer_Producer_take_refusal<'s>(a: &'s mut client::producer::producer::Producer) -> Option<i16> { client::producer::producer::Producer::take_refusal(a) }
fn client_producer_producer_Producer_push<'s>(a: &'s mut client::producer::producer::Producer, b: time::Instant, c: &record::writer::Shape<'_>, d: impl FnMut(&mut [u8])) -> Result<(), client::producer::accumulator::Refused> { client::producer::producer::Producer::push(a, b, c, d) }
fn client_producer_producer_Producer_is_due<'s>(a: &'s client::producer::producer::Producer, b: time::Instant) -> bool { client::producer::producer::Producer::is_due(a, b) }
fn client_producer_producer_Producer_is_exhausted<'s>(a: &'s client::producer::producer::Producer) -> bool { client::producer::producer::Producer::is_exhausted(a) }
fn client_producer_producer_Producer_flush<'s>(a: &'s mut client::producer::producer::Producer) { client::producer::producer::Producer::flush(a) }
fn client_producer_producer_Producer_is_idle<'s>(a: &'s client::producer::producer::Producer) -> bool { client::producer::producer::Producer::is_idle(a) }
fn client_producer_producer_Producer_step<'s>(a: &'s mut client::producer::producer::Producer, b: time::Instant, c: client::Input, d: &mut Vec<client::Output>) { client::producer::producer::Producer::step(a, b, c, d) }
fn client_producer_producer_Producer_on_drained<'s>(a: &'s mut client::producer::producer::Producer) { client::producer::producer::Producer::on_drained(a) }
fn client_producer_producer_Producer_has_ended<'s>(a: &'s client::producer::producer::Producer) -> bool { client::producer::producer::Producer::has_ended(a) }
fn client_producer_producer_Producer_next_ended<'s>(a: &'s mut client::producer::producer::Producer) -> Option<client::producer::Ended> { client::producer::producer::Producer::next_ended(a) }
fn client_producer_producer_Producer_deadline<'s>(a: &'s client::producer::producer::Producer) -> Option<time::Instant> { client::producer::producer::Producer::deadline(a) }
fn client_producer_producer_Producer_traits(it: client::producer::producer::Producer) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_settings_Acks(it: &client::producer::settings::Acks) { match it { client::producer::settings::Acks::None => (), client::producer::settings::Acks::Leader => (), client::producer::settings::Acks::All => () } }
fn client_producer_settings_Acks_code(a: client::producer::settings::Acks) -> i16 { client::producer::settings::Acks::code(a) }
fn client_producer_settings_Acks_traits(it: client::producer::settings::Acks) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_settings_Idempotence(it: &client::producer::settings::Idempotence) { match it { client::producer::settings::Idempotence::On => (), client::producer::settings::Idempotence::Off => () } }
fn client_producer_settings_Idempotence_traits(it: client::producer::settings::Idempotence) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_settings_Settings(it: &client::producer::settings::Settings) { match it { client::producer::settings::Settings { bootstrap, client_id, topic, acks, idempotence, batch_bytes, linger, in_flight_max, buffer_bytes_max, request_bytes_max, retries, retry_backoff, request_timeout, delivery_timeout, block_max, first_connection } => { let _: *const Vec<ids::Endpoint> = bootstrap; let _: *const String = client_id; let _: *const String = topic; let _: *const client::producer::settings::Acks = acks; let _: *const client::producer::settings::Idempotence = idempotence; let _: *const usize = batch_bytes; let _: *const std::time::Duration = linger; let _: *const usize = in_flight_max; let _: *const usize = buffer_bytes_max; let _: *const usize = request_bytes_max; let _: *const u32 = retries; let _: *const std::time::Duration = retry_backoff; let _: *const std::time::Duration = request_timeout; let _: *const std::time::Duration = delivery_timeout; let _: *const std::time::Duration = block_max; let _: *const protocol::ConnectionId = first_connection; } } }
fn client_producer_settings_Settings_new(a: Vec<ids::Endpoint>, b: &str, c: &str) -> client::producer::settings::Settings { client::producer::settings::Settings::new(a, b, c) }
fn client_producer_settings_Settings_traits(it: client::producer::settings::Settings) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_producer_identity_ProducerIdentity(it: &client::producer_identity::ProducerIdentity) { match it { client::producer_identity::ProducerIdentity::None => (), client::producer_identity::ProducerIdentity::Resting(f0) => { let _: *const time::Instant = f0; }, client::producer_identity::ProducerIdentity::Asked => (), client::producer_identity::ProducerIdentity::Held { id, epoch, next_sequence } => { let _: *const i64 = id; let _: *const i16 = epoch; let _: *const i32 = next_sequence; } } }
fn client_producer_identity_ProducerIdentity_on_response<'s>(a: &'s mut client::producer_identity::ProducerIdentity, b: i16, c: i64, d: i16, e: impl FnOnce() -> time::Instant) { client::producer_identity::ProducerIdentity::on_response(a, b, c, d, e) }
fn client_producer_identity_ProducerIdentity_wake<'s>(a: &'s mut client::producer_identity::ProducerIdentity, b: time::Instant) { client::producer_identity::ProducerIdentity::wake(a, b) }
fn client_producer_identity_ProducerIdentity_stamp<'s>(a: &'s mut client::producer_identity::ProducerIdentity, b: u32) -> Option<record::ProducerStamp> { client::producer_identity::ProducerIdentity::stamp(a, b) }
fn client_producer_identity_ProducerIdentity_has_numbered(a: client::producer_identity::ProducerIdentity, b: record::ProducerStamp) -> bool { client::producer_identity::ProducerIdentity::has_numbered(a, b) }
fn client_producer_identity_ProducerIdentity_give_up<'s>(a: &'s mut client::producer_identity::ProducerIdentity, b: record::ProducerStamp) { client::producer_identity::ProducerIdentity::give_up(a, b) }
fn client_producer_identity_ProducerIdentity_deadline(a: client::producer_identity::ProducerIdentity) -> Option<time::Instant> { client::producer_identity::ProducerIdentity::deadline(a) }
fn client_producer_identity_ProducerIdentity_traits(it: client::producer_identity::ProducerIdentity) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_AdminError(it: &client::quorum_info::AdminError) { match it { client::quorum_info::AdminError::Refused(f0) => { let _: *const i16 = f0; }, client::quorum_info::AdminError::Unserved => (), client::quorum_info::AdminError::Malformed(f0) => { let _: *const String = f0; } } }
fn client_quorum_info_AdminError_traits(it: client::quorum_info::AdminError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_Bootstrap(it: &client::quorum_info::Bootstrap) { match it { client::quorum_info::Bootstrap::Servers => (), client::quorum_info::Bootstrap::Controllers => () } }
fn client_quorum_info_Bootstrap_traits(it: client::quorum_info::Bootstrap) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_ClusterInfo(it: &client::quorum_info::ClusterInfo) { match it { client::quorum_info::ClusterInfo { cluster_id, controller } => { let _: *const String = cluster_id; let _: *const Option<ids::Endpoint> = controller; } } }
fn client_quorum_info_ClusterInfo_traits(it: client::quorum_info::ClusterInfo) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_QuorumInfo(it: &client::quorum_info::QuorumInfo) { match it { client::quorum_info::QuorumInfo { leader, epoch, high_watermark, voters, observers, nodes } => { let _: *const i32 = leader; let _: *const i32 = epoch; let _: *const i64 = high_watermark; let _: *const Vec<client::quorum_info::ReplicaInfo> = voters; let _: *const Vec<client::quorum_info::ReplicaInfo> = observers; let _: *const Vec<(i32, Vec<String>)> = nodes; } } }
fn client_quorum_info_QuorumInfo_status<'s>(a: &'s client::quorum_info::QuorumInfo, b: &str) -> Option<String> { client::quorum_info::QuorumInfo::status(a, b) }
fn client_quorum_info_QuorumInfo_replication<'s>(a: &'s client::quorum_info::QuorumInfo, b: Option<i64>) -> Option<String> { client::quorum_info::QuorumInfo::replication(a, b) }
fn client_quorum_info_QuorumInfo_traits(it: client::quorum_info::QuorumInfo) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_ReplicaInfo(it: &client::quorum_info::ReplicaInfo) { match it { client::quorum_info::ReplicaInfo { id, directory, end, last_fetch, last_caught_up } => { let _: *const i32 = id; let _: *const [u8; 16] = directory; let _: *const i64 = end; let _: *const i64 = last_fetch; let _: *const i64 = last_caught_up; } } }
fn client_quorum_info_ReplicaInfo_traits(it: client::quorum_info::ReplicaInfo) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_Versions(it: &client::quorum_info::Versions) { match it { client::quorum_info::Versions { .. } => () } }
fn client_quorum_info_Versions_traits(it: client::quorum_info::Versions) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_quorum_info_ask_cluster(a: client::quorum_info::Versions, b: client::quorum_info::Bootstrap) -> bytes::Bytes { client::quorum_info::ask_cluster(a, b) }
fn client_quorum_info_ask_quorum(a: client::quorum_info::Versions) -> bytes::Bytes { client::quorum_info::ask_quorum(a) }
fn client_quorum_info_ask_versions() -> bytes::Bytes { client::quorum_info::ask_versions() }
fn client_quorum_info_read_cluster(a: client::quorum_info::Versions, b: bytes::Bytes) -> Result<client::quorum_info::ClusterInfo, client::quorum_info::AdminError> { client::quorum_info::read_cluster(a, b) }
fn client_quorum_info_read_leader(a: client::quorum_info::Versions, b: bytes::Bytes) -> Result<(Option<i32>, i32), client::quorum_info::AdminError> { client::quorum_info::read_leader(a, b) }
fn client_quorum_info_read_objection(a: client::quorum_info::Versions, b: bytes::Bytes) -> Result<Option<String>, client::quorum_info::AdminError> { client::quorum_info::read_objection(a, b) }
fn client_quorum_info_read_quorum(a: client::quorum_info::Versions, b: bytes::Bytes) -> Result<client::quorum_info::QuorumInfo, client::quorum_info::AdminError> { client::quorum_info::read_quorum(a, b) }
fn client_quorum_info_read_versions(a: bytes::Bytes) -> Result<client::quorum_info::Versions, client::quorum_info::AdminError> { client::quorum_info::read_versions(a) }
fn client_session_Session(it: &client::session::Session) { match it { client::session::Session { .. } => () } }
fn client_session_Session_new(a: client::config::Config, b: prng::Prng) -> client::session::Session { client::session::Session::new(a, b) }
fn client_session_Session_step<'s>(a: &'s mut client::session::Session, b: time::Instant, c: client::Input, d: &mut Vec<client::Output>) { client::session::Session::step(a, b, c, d) }
fn client_session_Session_deadline<'s>(a: &'s client::session::Session) -> Option<time::Instant> { client::session::Session::deadline(a) }
fn client_session_Session_take_unfair_refusal<'s>(a: &'s mut client::session::Session) -> Option<i16> { client::session::Session::take_unfair_refusal(a) }
fn client_session_Session_under_way<'s>(a: &'s client::session::Session) -> usize { client::session::Session::under_way(a) }
fn client_session_Session_traits(it: client::session::Session) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_table_Next(it: &client::table::Next) { match it { client::table::Next::Ask(f0) => { let _: *const client::Invocation = f0; }, client::table::Next::End(f0) => { let _: *const history::Outcome = f0; } } }
fn client_table_Next_traits(it: client::table::Next) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_table_Table(it: &client::table::Table) { match it { client::table::Table { .. } => () } }
fn client_table_Table_new(a: history::ClientId, b: usize, c: quirk::Quirks) -> client::table::Table { client::table::Table::new(a, b, c) }
fn client_table_Table_begin<'s>(a: &'s mut client::table::Table, b: &history::Invocation) -> Option<client::Invocation> { client::table::Table::begin(a, b) }
fn client_table_Table_on_told<'s>(a: &'s mut client::table::Table, b: &client::Completion) -> Option<client::table::Next> { client::table::Table::on_told(a, b) }
fn client_table_Table_traits(it: client::table::Table) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_values_Reader(it: &client::values::Reader) { match it { client::values::Reader { .. } => () } }
fn client_values_Reader_new(a: quirk::Quirks) -> client::values::Reader { client::values::Reader::new(a) }
fn client_values_Reader_read<'s>(a: &'s mut client::values::Reader, b: ids::Offset, c: &[record::batch::RecordBatch]) -> history::Completion { client::values::Reader::read(a, b, c) }
fn client_values_Reader_traits(it: client::values::Reader) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_values_decode(a: &[u8]) -> u64 { client::values::decode(a) }
fn client_values_encode(a: u64, b: usize) -> bytes::Bytes { client::values::encode(a, b) }
fn client_values_read(a: ids::Offset, b: &[record::batch::RecordBatch]) -> history::Completion { client::values::read(a, b) }
fn client_wire_Api(it: client::wire::Api) -> protocol::versions::Api { it }
fn client_wire_Hint(it: &client::wire::Hint) { match it { client::wire::Hint { leader, epoch, endpoint } => { let _: *const i32 = leader; let _: *const i32 = epoch; let _: *const Option<ids::Endpoint> = endpoint; } } }
fn client_wire_Hint_traits(it: client::wire::Hint) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_wire_Malformed(it: &client::wire::Malformed) { match it { client::wire::Malformed { api, what } => { let _: *const protocol::versions::Api = api; let _: *const String = what; } } }
fn client_wire_Malformed_traits(it: client::wire::Malformed) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_wire_Request(it: &client::wire::Request) { match it { client::wire::Request::ApiVersions => (), client::wire::Request::Metadata { topic } => { let _: *const kafka_protocol::protocol::StrBytes = topic; }, client::wire::Request::InitProducerId => (), client::wire::Request::Produce { topic, records, timeout, acks } => { let _: *const kafka_protocol::protocol::StrBytes = topic; let _: *const bytes::Bytes = records; let _: *const std::time::Duration = timeout; let _: *const i16 = acks; }, client::wire::Request::Fetch { topic, leader_epoch, from, wait_max, bytes_max } => { let _: *const kafka_protocol::protocol::StrBytes = topic; let _: *const i32 = leader_epoch; let _: *const ids::Offset = from; let _: *const std::time::Duration = wait_max; let _: *const usize = bytes_max; }, client::wire::Request::Tail { topic, leader_epoch } => { let _: *const kafka_protocol::protocol::StrBytes = topic; let _: *const i32 = leader_epoch; } } }
fn client_wire_Request_is_answered<'s>(a: &'s client::wire::Request) -> bool { client::wire::Request::is_answered(a) }
fn client_wire_Request_api<'s>(a: &'s client::wire::Request) -> protocol::versions::Api { client::wire::Request::api(a) }
fn client_wire_Request_traits(it: client::wire::Request) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_wire_Response(it: &client::wire::Response) { match it { client::wire::Response::ApiVersions { error, apis, software } => { let _: *const i16 = error; let _: *const Vec<(i16, i16, i16)> = apis; let _: *const protocol::software::Software = software; }, client::wire::Response::Metadata { error, brokers, leader, epoch } => { let _: *const i16 = error; let _: *const Vec<(i32, ids::Endpoint)> = brokers; let _: *const i32 = leader; let _: *const i32 = epoch; }, client::wire::Response::InitProducerId { error, id, epoch } => { let _: *const i16 = error; let _: *const i64 = id; let _: *const i16 = epoch; }, client::wire::Response::Produce { error, base, hint } => { let _: *const i16 = error; let _: *const i64 = base; let _: *const Option<client::wire::Hint> = hint; }, client::wire::Response::Fetch { error, high_watermark, records, hint } => { let _: *const i16 = error; let _: *const i64 = high_watermark; let _: *const bytes::Bytes = records; let _: *const Option<client::wire::Hint> = hint; }, client::wire::Response::Tail { error, end } => { let _: *const i16 = error; let _: *const i64 = end; } } }
fn client_wire_Response_traits(it: client::wire::Response) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: i16 = client::wire::UNSUPPORTED_VERSION;
fn client_wire_batch_bytes(a: &record::batch::RecordBatch) -> bytes::Bytes { client::wire::batch_bytes(a) }
fn client_wire_decode(a: protocol::versions::Api, b: i16, c: &bytes::Bytes) -> Result<(i32, client::wire::Response), client::wire::Malformed> { client::wire::decode(a, b, c) }
fn client_wire_encode(a: &client::wire::Request, b: i16, c: i32, d: &kafka_protocol::protocol::StrBytes) -> protocol::frame::Frame { client::wire::encode(a, b, c, d) }
fn client_workload_Acks(it: client::workload::Acks) -> client::producer::settings::Acks { it }
fn client_workload_Audit(it: &client::workload::Audit) { match it { client::workload::Audit::ReadAll => (), client::workload::Audit::Skip => () } }
fn client_workload_Audit_traits(it: client::workload::Audit) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_workload_Brief(it: client::workload::Brief) -> client::workload::ClientWork { it }
fn client_workload_ClientWork(it: &client::workload::ClientWork) { match it { client::workload::ClientWork { client, kind, operations, pace, value_bytes, reads, audit } => { let _: *const history::ClientId = client; let _: *const client::workload::Kind = kind; let _: *const Option<u64> = operations; let _: *const Option<std::time::Duration> = pace; let _: *const usize = value_bytes; let _: *const client::workload::Reads = reads; let _: *const client::workload::Audit = audit; } } }
fn client_workload_ClientWork_traits(it: client::workload::ClientWork) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_workload_Kind(it: &client::workload::Kind) { match it { client::workload::Kind::Append => (), client::workload::Kind::Producer => (), client::workload::Kind::Kv => (), client::workload::Kind::Cas => () } }
const fn client_workload_Kind_ALL() -> [client::workload::Kind; 4] { client::workload::Kind::ALL }
fn client_workload_Kind_is_about_keys(a: client::workload::Kind) -> bool { client::workload::Kind::is_about_keys(a) }
fn client_workload_Kind_name(a: client::workload::Kind) -> &'static str { client::workload::Kind::name(a) }
fn client_workload_Kind_parse(a: &str) -> Option<client::workload::Kind> { client::workload::Kind::parse(a) }
fn client_workload_Kind_traits(it: client::workload::Kind) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_workload_Reads(it: &client::workload::Reads) { match it { client::workload::Reads::None => (), client::workload::Reads::Committed => (), client::workload::Reads::Tail => () } }
fn client_workload_Reads_traits(it: client::workload::Reads) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_workload_Workload(it: &client::workload::Workload) { match it { client::workload::Workload { .. } => () } }
fn client_workload_Workload_new(a: client::workload::ClientWork, b: prng::Prng) -> client::workload::Workload { client::workload::Workload::new(a, b) }
fn client_workload_Workload_brief<'s>(a: &'s client::workload::Workload) -> &'s client::workload::ClientWork { client::workload::Workload::brief(a) }
fn client_workload_Workload_appends_in_flight_max<'s>(a: &'s client::workload::Workload) -> usize { client::workload::Workload::appends_in_flight_max(a) }
fn client_workload_Workload_asked<'s>(a: &'s client::workload::Workload) -> u64 { client::workload::Workload::asked(a) }
fn client_workload_Workload_next<'s>(a: &'s mut client::workload::Workload, b: time::Instant) -> Option<(u64, history::Invocation)> { client::workload::Workload::next(a, b) }
fn client_workload_Workload_on_returned<'s>(a: &'s mut client::workload::Workload, b: u64, c: &history::Outcome) { client::workload::Workload::on_returned(a, b, c) }
fn client_workload_Workload_deadline<'s>(a: &'s client::workload::Workload) -> Option<time::Instant> { client::workload::Workload::deadline(a) }
fn client_workload_Workload_finish<'s>(a: &'s mut client::workload::Workload) { client::workload::Workload::finish(a) }
fn client_workload_Workload_is_done<'s>(a: &'s client::workload::Workload) -> bool { client::workload::Workload::is_done(a) }
fn client_workload_Workload_traits(it: client::workload::Workload) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
