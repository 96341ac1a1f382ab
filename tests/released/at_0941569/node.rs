//! `kraftbed::node` as released. Generated; never edit it.

use crate::*;

fn node_Gateway(it: &node::Gateway) { match it { node::Gateway { .. } => () } }
fn node_Gateway_new(a: ids::ReplicaId, b: Vec<ids::Endpoint>, c: &str) -> node::Gateway { node::Gateway::new(a, b, c) }
fn node_Gateway_on_opened<'s>(a: &'s mut node::Gateway, b: protocol::ConnectionId) { node::Gateway::on_opened(a, b) }
fn node_Gateway_on_closed<'s>(a: &'s mut node::Gateway, b: protocol::ConnectionId) { node::Gateway::on_closed(a, b) }
fn node_Gateway_has<'s>(a: &'s node::Gateway, b: protocol::ConnectionId) -> bool { node::Gateway::has(a, b) }
fn node_Gateway_on_frame<'s>(a: &'s mut node::Gateway, b: protocol::ConnectionId, c: &bytes::Bytes, d: Option<(ids::ReplicaId, ids::Epoch)>, e: &mut Vec<node::Output>) -> Option<(u64, node::gateway::CoreRequest)> { node::Gateway::on_frame(a, b, c, d, e) }
fn node_Gateway_check<'s>(a: &'s node::Gateway, b: u64, c: &node::gateway::Done) -> Result<(), String> { node::Gateway::check(a, b, c) }
fn node_Gateway_on_done<'s>(a: &'s mut node::Gateway, b: u64, c: node::gateway::Done, d: &mut Vec<node::Output>) -> bool { node::Gateway::on_done(a, b, c, d) }
fn node_Gateway_traits(it: node::Gateway) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_Input(it: &node::Input) { match it { node::Input::Opened { connection, listener } => { let _: *const protocol::ConnectionId = connection; let _: *const usize = listener; }, node::Input::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; }, node::Input::PeerFrame { connection, frame, decoded } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; let _: *const node::overhear::DecodedFrame = decoded; }, node::Input::Closed { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Input::DiskDone { seq } => { let _: *const log::DiskSeq = seq; }, node::Input::Loaded { load, bytes } => { let _: *const log::LoadId = load; let _: *const Result<bytes::Bytes, log::Gone> = bytes; }, node::Input::Tick => (), node::Input::Resign => (), node::Input::Shutdown { deadline } => { let _: *const time::Instant = deadline; } } }
fn node_Output(it: &node::Output) { match it { node::Output::Connect { connection, endpoint } => { let _: *const protocol::ConnectionId = connection; let _: *const ids::Endpoint = endpoint; }, node::Output::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const protocol::frame::Frame = frame; }, node::Output::Close { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::Hold { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::Resume { connection } => { let _: *const protocol::ConnectionId = connection; }, node::Output::File(f0) => { let _: *const log::queue::QueuedOp = f0; }, node::Output::Load { load, range } => { let _: *const log::LoadId = load; let _: *const log::FileRange = range; }, node::Output::Applied { batches, end, machine } => { let _: *const Vec<record::batch::RecordBatch> = batches; let _: *const ids::Offset = end; let _: *const u64 = machine; }, node::Output::Printed(f0) => { let _: *const String = f0; }, node::Output::Complaint { about, line } => { let _: *const &'static str = about; let _: *const String = line; }, node::Output::Note(f0) => { let _: *const raft::note::Note = f0; }, node::Output::Stopped => () } }
fn node_Properties(it: &node::Properties) { match it { node::Properties { .. } => () } }
fn node_Properties_parse(a: &[u8]) -> Result<node::Properties, node::properties::MalformedEscape> { node::Properties::parse(a) }
fn node_Properties_set_override<'s>(a: &'s mut node::Properties, b: &str, c: &str) { node::Properties::set_override(a, b, c) }
fn node_Properties_find<'s>(a: &'s node::Properties, b: &str) -> Option<&'s node::properties::Property> { node::Properties::find(a, b) }
fn node_Properties_iter<'s>(a: &'s node::Properties) -> impl Iterator<Item = &'s node::properties::Property> { node::Properties::iter(a) }
fn node_Properties_repeated<'s>(a: &'s node::Properties) -> impl Iterator<Item = &'s (String, node::properties::Origin, node::properties::Origin)> { node::Properties::repeated(a) }
fn node_Properties_traits(it: node::Properties) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::node::records::{self as _};
fn node_api_serve(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &bytes::Bytes, d: Option<&node::overhear::DecodedFrame>, e: &mut prng::Prng) -> Result<node::exchange::Handled, record::batch::DecodeError> { node::api::serve(a, b, c, d, e) }
fn node_exchange_Listing(it: &node::exchange::Listing) { match it { node::exchange::Listing { .. } => () } }
fn node_exchange_Listing_on_answer(a: node::exchange::Listing, b: &node::exchange::Context<'_>, c: raft::Ticket, d: raft::TicketResponse) -> node::exchange::Handled { node::exchange::Listing::on_answer(a, b, c, d) }
fn node_exchange_Listing_traits(it: node::exchange::Listing) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_PartitionPlace(it: &node::exchange::PartitionPlace) { match it { node::exchange::PartitionPlace { topic, partition } => { let _: *const usize = topic; let _: *const usize = partition; } } }
fn node_exchange_PartitionPlace_traits(it: node::exchange::PartitionPlace) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_exchange_PendingResponse(it: &node::exchange::PendingResponse) { match it { node::exchange::PendingResponse::Raft => (), node::exchange::PendingResponse::Produce { response, place, is_silent } => { let _: *const kafka_protocol::messages::produce_response::ProduceResponse = response; let _: *const node::exchange::PartitionPlace = place; let _: *const bool = is_silent; }, node::exchange::PendingResponse::Fetch { response, place } => { let _: *const kafka_protocol::messages::fetch_response::FetchResponse = response; let _: *const node::exchange::PartitionPlace = place; }, node::exchange::PendingResponse::ListOffsets(f0) => { let _: *const node::exchange::Listing = f0; } } }
fn node_fetch_fetched(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::fetch_response::FetchResponse, c: node::exchange::PartitionPlace, d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::fetch::fetched(a, b, c, d) }
fn node_gateway_CoreRequest(it: &node::gateway::CoreRequest) { match it { node::gateway::CoreRequest::Append { value } => { let _: *const bytes::Bytes = value; }, node::gateway::CoreRequest::Read { from, limit } => { let _: *const ids::Offset = from; let _: *const u64 = limit; } } }
fn node_gateway_CoreRequest_traits(it: node::gateway::CoreRequest) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_gateway_Errand(it: node::gateway::Errand) -> node::gateway::CoreRequest { it }
fn node_gateway_Gateway(it: node::gateway::Gateway) -> node::Gateway { it }
fn node_namesakes_DuplicateIds(it: &node::namesakes::DuplicateIds) { match it { node::namesakes::DuplicateIds { .. } => () } }
fn node_namesakes_DuplicateIds_see<'s>(a: &'s mut node::namesakes::DuplicateIds, b: &raft::Input, c: &raft::voters::VoterSet) { node::namesakes::DuplicateIds::see(a, b, c) }
fn node_namesakes_DuplicateIds_take<'s>(a: &'s mut node::namesakes::DuplicateIds) -> Option<ids::ReplicaId> { node::namesakes::DuplicateIds::take(a) }
fn node_namesakes_DuplicateIds_traits(it: node::namesakes::DuplicateIds) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_namesakes_Namesakes(it: node::namesakes::Namesakes) -> node::namesakes::DuplicateIds { it }
fn node_node_Node_traits(it: node::node::Node) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_offsets_Listing(it: node::offsets::Listing) -> node::exchange::Listing { it }
fn node_overhear_DecodedFrame(it: &node::overhear::DecodedFrame) { match it { node::overhear::DecodedFrame::Request(f0) => { let _: *const std::rc::Rc<node::overhear::Overheard> = f0; }, node::overhear::DecodedFrame::Response(f0) => { let _: *const std::rc::Rc<raft::message::Response> = f0; } } }
fn node_overhear_DecodedFrame_traits(it: node::overhear::DecodedFrame) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_overhear_Overheard(it: &node::overhear::Overheard) { match it { node::overhear::Overheard { api, version, correlation, request } => { let _: *const protocol::versions::Api = api; let _: *const i16 = version; let _: *const i32 = correlation; let _: *const raft::message::Request = request; } } }
fn node_overhear_Overheard_traits(it: node::overhear::Overheard) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_overhear_PeerRequest(it: node::overhear::PeerRequest) -> node::overhear::Overheard { it }
fn node_overhear_answer(a: &bytes::Bytes, b: &node::overhear::Overheard, c: &node::translate::Names) -> Option<raft::message::Response> { node::overhear::answer(a, b, c) }
fn node_overhear_request(a: &bytes::Bytes, b: &node::translate::Names) -> Option<node::overhear::Overheard> { node::overhear::request(a, b) }
fn node_partitions_PartitionPlace(it: node::partitions::PartitionPlace) -> node::exchange::PartitionPlace { it }
fn node_partitions_PartitionSearch<'a>(it: &node::partitions::PartitionSearch<'a>) { match it { node::partitions::PartitionSearch { ours, error, .. } => { let _: *const Option<node::exchange::PartitionPlace> = ours; let _: *const i16 = error; } } }
fn node_partitions_PartitionSearch_judge<'s>(a: &'s mut node::partitions::PartitionSearch<'_>, b: (&kafka_protocol::messages::TopicName, uuid::Uuid), c: i32, d: node::exchange::PartitionPlace) -> i16 { node::partitions::PartitionSearch::judge(a, b, c, d) }
fn node_peer_request_DecodedFrame(it: node::peer_request::DecodedFrame) -> node::overhear::DecodedFrame { it }
fn node_peer_request_Overheard(it: node::peer_request::Overheard) -> node::overhear::Overheard { it }
fn node_peer_request_PeerRequest(it: node::peer_request::PeerRequest) -> node::overhear::Overheard { it }
fn node_peer_request_answer(a: &bytes::Bytes, b: &node::overhear::Overheard, c: &node::translate::Names) -> Option<raft::message::Response> { node::peer_request::answer(a, b, c) }
fn node_peer_request_request(a: &bytes::Bytes, b: &node::translate::Names) -> Option<node::overhear::Overheard> { node::peer_request::request(a, b) }
fn node_peers_Outcome(it: &node::peers::Outcome) { match it { node::peers::Outcome::Replica(f0, f1) => { let _: *const raft::CallId = f0; let _: *const Result<raft::message::Response, raft::CallError> = f1; }, node::peers::Outcome::Listeners(f0) => { let _: *const Result<node::listener_calls::ListenerResponse, raft::CallError> = f0; } } }
fn node_peers_Outcome_traits(it: node::peers::Outcome) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn node_peers_PeerResponse(it: node::peers::PeerResponse) -> node::peers::Outcome { it }
fn node_peers_Peers_send<'s>(a: &'s mut node::peers::Peers, b: raft::Destination, c: node::peers::Body, d: &node::translate::Names, e: &mut Vec<node::Output>) -> Option<node::peers::Outcome> { node::peers::Peers::send(a, b, c, d, e) }
fn node_peers_Peers_on_closed<'s>(a: &'s mut node::peers::Peers, b: protocol::ConnectionId) -> Option<node::peers::Outcome> { node::peers::Peers::on_closed(a, b) }
fn node_peers_Peers_on_frame<'s>(a: &'s mut node::peers::Peers, b: protocol::ConnectionId, c: bytes::Bytes, d: Option<node::overhear::DecodedFrame>, e: &node::translate::Names, f: &mut Vec<node::Output>) -> Option<node::peers::Outcome> { node::peers::Peers::on_frame(a, b, c, d, e, f) }
fn node_produce_produced(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::produce_response::ProduceResponse, c: node::exchange::PartitionPlace, d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::produce::produced(a, b, c, d) }
fn node_properties_Properties(it: node::properties::Properties) -> node::Properties { it }
fn node_records_fetch(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::fetch_request::FetchRequest) -> node::exchange::Handled { node::records::fetch(a, b, c) }
fn node_records_fetched(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::fetch_response::FetchResponse, c: (usize, usize), d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::records::fetched(a, b, c, d) }
fn node_records_list_offsets(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::list_offsets_request::ListOffsetsRequest) -> node::exchange::Handled { node::records::list_offsets(a, b, c) }
fn node_records_listed_offsets(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::list_offsets_response::ListOffsetsResponse, c: (usize, usize), d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::records::listed_offsets(a, b, c, d) }
fn node_records_produce(a: &node::exchange::Context<'_>, b: raft::Ticket, c: kafka_protocol::messages::produce_request::ProduceRequest, d: usize) -> node::exchange::Handled { node::records::produce(a, b, c, d) }
fn node_records_produced(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::produce_response::ProduceResponse, c: (usize, usize), d: raft::TicketResponse) -> node::exchange::OutgoingResponse { node::records::produced(a, b, c, d) }
fn node_records_produced_silently(a: &raft::TicketResponse) -> node::exchange::OutgoingResponse { node::records::produced_silently(a) }
fn node_settings_ServerConfig_of(a: &node::Properties) -> Result<node::settings::ServerConfig, node::settings::SettingsError> { node::settings::ServerConfig::of(a) }
