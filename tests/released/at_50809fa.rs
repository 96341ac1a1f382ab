//! The items that only commit 50809fa had. Generated, but for the last line; never edit it.
//!
//! Its other items are those of 5de6e88, and `src/compat/upgrading.rs` lists how they changed.

use crate::*;

fn campaign_check_peak_rss_bytes() -> u64 { campaign::check::peak_rss_bytes() }
fn cli_show_outcome_json(a: &outcome::Outcome, b: &str) -> serde_json::Value { cli::show::outcome_json(a, b) }
fn cli_show_quoted(a: &str) -> String { cli::show::quoted(a) }
fn cli_stdout_name_of(a: &std::path::Path) -> String { cli::stdout::name_of(a) }
fn client_outcome_outcome_of(a: client::wire::Api, b: i16) -> client::outcome::Certain { client::outcome::outcome_of(a, b) }
fn history_engine_words_kind(a: &str) -> Option<&'static str> { history::engine::words::kind(a) }
use kraftbed::history::format::etcd::{self as _};
const _: &[u8] = history::format::etcd::MARK;
fn history_format_etcd_mark(a: &[u8]) -> Option<usize> { history::format::etcd::mark(a) }
fn history_format_etcd_read<'b>(a: &'b [u8], b: &'b history::format::allowance::Allowance<'b>) -> Result<history::format::pair::Recording, history::format::wrong::Bad> { history::format::etcd::read(a, b) }
fn history_format_pair_Deed(it: &history::format::pair::Deed) { match it { history::format::pair::Deed::Read => (), history::format::pair::Deed::Write => (), history::format::pair::Deed::Cas => (), history::format::pair::Deed::Get => (), history::format::pair::Deed::Put => (), history::format::pair::Deed::Append => (), history::format::pair::Deed::Enqueue => (), history::format::pair::Deed::Dequeue => (), history::format::pair::Deed::Add => (), history::format::pair::Deed::Remove => (), history::format::pair::Deed::Contains => (), history::format::pair::Deed::Acquire => (), history::format::pair::Deed::Release => () } }
fn history_format_pair_Deed_parse(a: &[u8]) -> Option<history::format::pair::Deed> { history::format::pair::Deed::parse(a) }
fn history_format_pair_Deed_name(a: history::format::pair::Deed) -> &'static str { history::format::pair::Deed::name(a) }
fn history_format_pair_Deed_traits(it: history::format::pair::Deed) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::node::records::{self as _};
fn node_records_fetch(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::fetch_request::FetchRequest) -> node::exchange::Served { node::records::fetch(a, b, c) }
fn node_records_fetched(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::fetch_response::FetchResponse, c: (usize, usize), d: raft::Answer) -> node::exchange::Reply { node::records::fetched(a, b, c, d) }
fn node_records_list_offsets(a: &node::exchange::Context<'_>, b: raft::Ticket, c: &kafka_protocol::messages::list_offsets_request::ListOffsetsRequest) -> node::exchange::Served { node::records::list_offsets(a, b, c) }
fn node_records_listed_offsets(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::list_offsets_response::ListOffsetsResponse, c: (usize, usize), d: raft::Answer) -> node::exchange::Reply { node::records::listed_offsets(a, b, c, d) }
fn node_records_produce(a: &node::exchange::Context<'_>, b: raft::Ticket, c: kafka_protocol::messages::produce_request::ProduceRequest, d: usize) -> node::exchange::Served { node::records::produce(a, b, c, d) }
fn node_records_produced(a: &node::exchange::Context<'_>, b: kafka_protocol::messages::produce_response::ProduceResponse, c: (usize, usize), d: raft::Answer) -> node::exchange::Reply { node::records::produced(a, b, c, d) }
fn node_records_produced_silently(a: &raft::Answer) -> node::exchange::Reply { node::records::produced_silently(a) }
fn server_load_settings_ConfigException(it: &server::load::settings::ConfigException) { match it { server::load::settings::ConfigException(f0) => { let _: *const String = f0; } } }
fn server_load_settings_ConfigException_traits(it: server::load::settings::ConfigException) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_Toil_effort<'s>(a: &'s sim::host::Toil) -> check::Effort { sim::host::Toil::effort(a) }
fn sim_host_connects_max(a: &scenario::plan::Plan) -> u64 { sim::host::connects_max(a) }
fn sim_host_liberties(a: &scenario::plan::Plan) -> sim::image::Liberties { sim::host::liberties(a) }
fn sim_marks_Marks_begin_boot<'s>(a: &'s mut sim::marks::Marks) { sim::marks::Marks::begin_boot(a) }
fn sim_wiretap_Heard_request<'s>(a: &'s sim::wiretap::Heard) -> Option<std::rc::Rc<node::overhear::Overheard>> { sim::wiretap::Heard::request(a) }
const _: campaign::torture::Fault = campaign::torture::Fault::WipeFollower;
