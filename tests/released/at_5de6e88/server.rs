//! `kraftbed::server` as released. Generated; never edit it.

use crate::*;

use kraftbed::server::{self as _};
use kraftbed::server::addresses::{self as _};
use kraftbed::server::admin::{self as _};
use kraftbed::server::binding::{self as _};
use kraftbed::server::client::{self as _};
use kraftbed::server::client_config::{self as _};
use kraftbed::server::clock::{self as _};
use kraftbed::server::connection::{self as _};
use kraftbed::server::console::{self as _};
use kraftbed::server::disk::{self as _};
use kraftbed::server::entropy::{self as _};
use kraftbed::server::files::{self as _};
use kraftbed::server::hits::{self as _};
use kraftbed::server::limit_counters::{self as _};
use kraftbed::server::load::{self as _};
use kraftbed::server::members::{self as _};
use kraftbed::server::metrics::{self as _};
use kraftbed::server::network::{self as _};
use kraftbed::server::quorum::{self as _};
use kraftbed::server::relay::{self as _};
use kraftbed::server::release::{self as _};
use kraftbed::server::run::{self as _};
use kraftbed::server::signals::{self as _};
use kraftbed::server::start::{self as _};
use kraftbed::server::storage::{self as _};
use kraftbed::server::vote_right_monitor::{self as _};
fn server_addresses_Addresses(it: &server::addresses::Addresses) { match it { server::addresses::Addresses { .. } => () } }
fn server_addresses_Addresses_new(a: server::addresses::Policy, b: std::sync::Arc<mio::Waker>) -> server::addresses::Addresses { server::addresses::Addresses::new(a, b) }
fn server_addresses_Addresses_trust<'s>(a: &'s mut server::addresses::Addresses, b: &ids::Endpoint) { server::addresses::Addresses::trust(a, b) }
fn server_addresses_Addresses_of<'s>(a: &'s mut server::addresses::Addresses, b: &ids::Endpoint, c: time::Instant) -> server::addresses::Found { server::addresses::Addresses::of(a, b, c) }
fn server_addresses_Addresses_collect<'s>(a: &'s mut server::addresses::Addresses, b: time::Instant) -> bool { server::addresses::Addresses::collect(a, b) }
fn server_addresses_Addresses_traits(it: server::addresses::Addresses) -> impl Debug + Send + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_addresses_Found(it: &server::addresses::Found) { match it { server::addresses::Found::Addresses(f0) => { let _: *const Vec<std::net::SocketAddr> = f0; }, server::addresses::Found::Later => (), server::addresses::Found::Refused => () } }
fn server_addresses_Found_traits(it: server::addresses::Found) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_addresses_Policy(it: &server::addresses::Policy) { match it { server::addresses::Policy::Trusted => (), server::addresses::Policy::All => () } }
fn server_addresses_Policy_traits(it: server::addresses::Policy) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_addresses_host_name() -> Option<String> { server::addresses::host_name() }
fn server_addresses_resolve(a: &ids::Endpoint) -> std::io::Result<Vec<std::net::SocketAddr>> { server::addresses::resolve(a) }
fn server_admin_Undescribed(it: &server::admin::Undescribed) { match it { server::admin::Undescribed { .. } => () } }
fn server_admin_Undescribed_traits(it: server::admin::Undescribed) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_admin_describe(a: &[ids::Endpoint], b: client::quorum_info::Bootstrap, c: server::client_config::Patience, d: impl FnMut(&server::admin::Undescribed)) -> Result<(String, client::quorum_info::QuorumInfo), server::admin::Undescribed> { server::admin::describe(a, b, c, d) }
fn server_admin_leader(a: &ids::Endpoint) -> Result<(Option<i32>, i32), server::admin::Undescribed> { server::admin::leader(a) }
fn server_admin_objections(a: &client::quorum_info::QuorumInfo) -> Vec<(i32, String)> { server::admin::objections(a) }
fn server_admin_quorum(a: &ids::Endpoint) -> Result<client::quorum_info::QuorumInfo, server::admin::Undescribed> { server::admin::quorum(a) }
fn server_binding_BindError(it: &server::binding::BindError) { match it { server::binding::BindError { listener, source } => { let _: *const ids::Listener = listener; let _: *const std::io::Error = source; } } }
fn server_binding_BindError_traits(it: server::binding::BindError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_binding_BindError_traits1(it: server::run::ServeError) -> impl From<server::binding::BindError> { it }
fn server_binding_bind(a: &ids::Listener) -> Result<Vec<mio::net::TcpListener>, server::binding::BindError> { server::binding::bind(a) }
fn server_binding_check_free(a: &ids::Listener) -> Result<(), server::binding::BindError> { server::binding::check_free(a) }
fn server_binding_raise_descriptor_limit() -> usize { server::binding::raise_descriptor_limit() }
fn server_client_Client(it: &server::client::Client) { match it { server::client::Client { .. } => () } }
fn server_client_Client_new(a: client::config::Config, b: prng::Prng) -> std::io::Result<server::client::Client> { server::client::Client::new(a, b) }
fn server_client_Client_with_clock(a: client::config::Config, b: prng::Prng, c: server::clock::Clock) -> std::io::Result<server::client::Client> { server::client::Client::with_clock(a, b, c) }
fn server_client_Client_now<'s>(a: &'s server::client::Client) -> time::Instant { server::client::Client::now(a) }
fn server_client_Client_ask<'s>(a: &'s mut server::client::Client, b: client::Invocation) -> std::io::Result<client::Completion> { server::client::Client::ask(a, b) }
fn server_client_Client_traits(it: server::client::Client) -> impl Debug + Send { it }
fn server_client_config_ConfigException(it: &server::client_config::ConfigException) { match it { server::client_config::ConfigException(f0) => { let _: *const String = f0; } } }
fn server_client_config_ConfigException_traits(it: server::client_config::ConfigException) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_client_config_Patience(it: &server::client_config::Patience) { match it { server::client_config::Patience { answer, whole } => { let _: *const std::time::Duration = answer; let _: *const std::time::Duration = whole; } } }
fn server_client_config_Patience_read(a: &node::properties::Properties) -> Result<server::client_config::Patience, server::client_config::ConfigException> { server::client_config::Patience::read(a) }
fn server_client_config_Patience_traits(it: server::client_config::Patience) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: &str = server::client_config::SECURITY_PROTOCOL;
fn server_client_config_check_protocol(a: &str) -> Result<(), server::client_config::ConfigException> { server::client_config::check_protocol(a) }
fn server_client_config_invalid<T>(a: &str, b: &str, c: &str) -> Result<T, server::client_config::ConfigException> { server::client_config::invalid(a, b, c) }
fn server_client_config_number(a: &str, b: Option<&str>, c: i64, d: std::ops::RangeInclusive<i64>) -> Result<i64, server::client_config::ConfigException> { server::client_config::number(a, b, c, d) }
fn server_clock_Clock(it: &server::clock::Clock) { match it { server::clock::Clock { .. } => () } }
fn server_clock_Clock_start() -> server::clock::Clock { server::clock::Clock::start() }
fn server_clock_Clock_now<'s>(a: &'s server::clock::Clock) -> time::Now { server::clock::Clock::now(a) }
fn server_clock_Clock_monotonic<'s>(a: &'s server::clock::Clock) -> time::Instant { server::clock::Clock::monotonic(a) }
fn server_clock_Clock_until<'s>(a: &'s server::clock::Clock, b: time::Instant) -> std::time::Duration { server::clock::Clock::until(a, b) }
fn server_clock_Clock_traits(it: server::clock::Clock) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_clock_wall() -> time::Timestamp { server::clock::wall() }
fn server_connection_Connection(it: &server::connection::Connection) { match it { server::connection::Connection { socket, stage, is_held, is_readable, is_writable, is_queued, used_at, .. } => { let _: *const mio::net::TcpStream = socket; let _: *const server::connection::Stage = stage; let _: *const bool = is_held; let _: *const bool = is_readable; let _: *const bool = is_writable; let _: *const bool = is_queued; let _: *const time::Instant = used_at; } } }
fn server_connection_Connection_may_read<'s>(a: &'s server::connection::Connection) -> bool { server::connection::Connection::may_read(a) }
fn server_connection_Connection_is_choked<'s>(a: &'s server::connection::Connection) -> bool { server::connection::Connection::is_choked(a) }
fn server_connection_Connection_is_abandoned<'s>(a: &'s server::connection::Connection) -> bool { server::connection::Connection::is_abandoned(a) }
fn server_connection_Connection_begin_turn<'s>(a: &'s mut server::connection::Connection) { server::connection::Connection::begin_turn(a) }
fn server_connection_Connection_read<'s>(a: &'s mut server::connection::Connection, b: time::Instant) -> server::connection::Incoming { server::connection::Connection::read(a, b) }
fn server_connection_Connection_is_drained<'s>(a: &'s server::connection::Connection) -> bool { server::connection::Connection::is_drained(a) }
fn server_connection_Connection_write<'s>(a: &'s mut server::connection::Connection, b: time::Instant) -> std::io::Result<()> { server::connection::Connection::write(a, b) }
fn server_connection_Connection_traits(it: server::connection::Connection) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_connection_Incoming_traits(it: server::connection::Incoming) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_connection_Stage(it: &server::connection::Stage) { match it { server::connection::Stage::Connecting { others } => { let _: *const std::collections::VecDeque<std::net::SocketAddr> = others; }, server::connection::Stage::Open => (), server::connection::Stage::Closing => () } }
fn server_connection_Stage_traits(it: server::connection::Stage) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_console_Console(it: &server::console::Console) { match it { server::console::Console { .. } => () } }
fn server_console_Console_new(a: ids::ReplicaId, b: server::console::Log) -> server::console::Console { server::console::Console::new(a, b) }
fn server_console_Console_print<'s>(a: &'s mut server::console::Console, b: &str) { server::console::Console::print(a, b) }
fn server_console_Console_flush<'s>(a: &'s mut server::console::Console) { server::console::Console::flush(a) }
fn server_console_Console_log<'s>(a: &'s server::console::Console, b: server::console::Level, c: &str, d: impl std::fmt::Display) { server::console::Console::log(a, b, c, d) }
fn server_console_Console_note<'s>(a: &'s server::console::Console, b: &raft::note::Note) { server::console::Console::note(a, b) }
fn server_console_Console_traits(it: server::console::Console) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_console_Level(it: &server::console::Level) { match it { server::console::Level::Debug => (), server::console::Level::Info => (), server::console::Level::Warn => (), server::console::Level::Error => () } }
fn server_console_Level_traits(it: server::console::Level) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe + std::str::FromStr { it }
fn server_console_Log(it: &server::console::Log) { match it { server::console::Log(f0) => { let _: *const server::console::Level = f0; } } }
fn server_console_Log_line(a: server::console::Log, b: server::console::Level, c: impl std::fmt::Display, d: impl std::fmt::Display) { server::console::Log::line(a, b, c, d) }
fn server_console_Log_traits(it: server::console::Log) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_disk_Disk(it: &server::disk::Disk) { match it { server::disk::Disk { .. } => () } }
fn server_disk_Disk_start(a: server::files::DataDirectory, b: std::sync::Arc<mio::Waker>) -> std::io::Result<server::disk::Disk> { server::disk::Disk::start(a, b) }
fn server_disk_Disk_push<'s>(a: &'s mut server::disk::Disk, b: log::queue::QueuedOp) { server::disk::Disk::push(a, b) }
fn server_disk_Disk_has_work<'s>(a: &'s server::disk::Disk) -> bool { server::disk::Disk::has_work(a) }
fn server_disk_Disk_work<'s>(a: &'s mut server::disk::Disk, b: &mut Vec<log::DiskSeq>) -> Result<(), server::files::FileError> { server::disk::Disk::work(a, b) }
fn server_disk_Disk_hand_over<'s>(a: &'s mut server::disk::Disk) { server::disk::Disk::hand_over(a) }
fn server_disk_Disk_collect<'s>(a: &'s mut server::disk::Disk, b: &mut Vec<log::DiskSeq>) -> Result<(), server::files::FileError> { server::disk::Disk::collect(a, b) }
fn server_disk_Disk_syncs<'s>(a: &'s server::disk::Disk) -> &'s node::metrics::Histogram { server::disk::Disk::syncs(a) }
fn server_disk_Disk_read<'s>(a: &'s server::disk::Disk, b: log::layout::FileRange) -> Result<Option<bytes::Bytes>, server::files::FileError> { server::disk::Disk::read(a, b) }
fn server_disk_Disk_root<'s>(a: &'s server::disk::Disk) -> &'s std::path::Path { server::disk::Disk::root(a) }
fn server_disk_Disk_traits(it: server::disk::Disk) -> impl Debug + Send { it }
fn server_entropy_bytes<const COUNT: usize>() -> std::io::Result<[u8; COUNT]> { server::entropy::bytes() }
fn server_entropy_prng() -> std::io::Result<prng::Prng> { server::entropy::prng() }
fn server_files_DataDirectory(it: &server::files::DataDirectory) { match it { server::files::DataDirectory { .. } => () } }
fn server_files_DataDirectory_open(a: &std::path::Path) -> Result<server::files::DataDirectory, server::files::FileError> { server::files::DataDirectory::open(a) }
fn server_files_DataDirectory_root<'s>(a: &'s server::files::DataDirectory) -> &'s std::path::Path { server::files::DataDirectory::root(a) }
fn server_files_DataDirectory_list<'s>(a: &'s server::files::DataDirectory) -> Result<Vec<(log::layout::FileName, u64)>, server::files::FileError> { server::files::DataDirectory::list(a) }
fn server_files_DataDirectory_read<'s>(a: &'s server::files::DataDirectory, b: log::layout::FileRange) -> Result<Option<bytes::Bytes>, server::files::FileError> { server::files::DataDirectory::read(a, b) }
fn server_files_DataDirectory_perform<'s>(a: &'s mut server::files::DataDirectory, b: &log::layout::FileOp) -> Result<(), server::files::FileError> { server::files::DataDirectory::perform(a, b) }
fn server_files_DataDirectory_take_sync_times<'s>(a: &'s mut server::files::DataDirectory) -> impl Iterator<Item = std::time::Duration> { server::files::DataDirectory::take_sync_times(a) }
fn server_files_DataDirectory_traits(it: server::files::DataDirectory) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_files_FileError(it: &server::files::FileError) { match it { server::files::FileError { operation, path, source } => { let _: *const &'static str = operation; let _: *const std::path::PathBuf = path; let _: *const std::io::Error = source; } } }
fn server_files_FileError_traits(it: server::files::FileError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_files_FileError_traits1(it: server::run::ServeError) -> impl From<server::files::FileError> { it }
fn server_files_FileError_traits2(it: server::start::StartError) -> impl From<server::files::FileError> { it }
fn server_files_FileError_traits3(it: server::storage::StorageError) -> impl From<server::files::FileError> { it }
fn server_files_has_log_besides(a: &server::files::DataDirectory, b: &std::path::Path) -> bool { server::files::has_log_besides(a, b) }
fn server_files_read_range(a: &std::path::Path, b: log::layout::FileRange) -> Result<Option<bytes::Bytes>, server::files::FileError> { server::files::read_range(a, b) }
fn server_hits_Hits(it: server::hits::Hits) -> server::limit_counters::LimitCounters { it }
fn server_hits_LimitCounters(it: server::hits::LimitCounters) -> server::limit_counters::LimitCounters { it }
fn server_limit_counters_Hits(it: server::limit_counters::Hits) -> server::limit_counters::LimitCounters { it }
fn server_limit_counters_LimitCounters(it: &server::limit_counters::LimitCounters) { match it { server::limit_counters::LimitCounters { .. } => () } }
fn server_limit_counters_LimitCounters_add<'s>(a: &'s mut server::limit_counters::LimitCounters, b: &'static str, c: time::Instant, d: impl std::fmt::Display) { server::limit_counters::LimitCounters::add(a, b, c, d) }
fn server_limit_counters_LimitCounters_count<'s>(a: &'s mut server::limit_counters::LimitCounters, b: &'static str) { server::limit_counters::LimitCounters::count(a, b) }
fn server_limit_counters_LimitCounters_counts<'s>(a: &'s server::limit_counters::LimitCounters) -> impl Iterator<Item = (&'static str, u64)> { server::limit_counters::LimitCounters::counts(a) }
fn server_limit_counters_LimitCounters_take_warnings<'s>(a: &'s mut server::limit_counters::LimitCounters) -> Vec<String> { server::limit_counters::LimitCounters::take_warnings(a) }
fn server_limit_counters_LimitCounters_traits(it: server::limit_counters::LimitCounters) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::server::load::drive::{self as _};
use kraftbed::server::load::histogram::{self as _};
use kraftbed::server::load::ledger::{self as _};
use kraftbed::server::load::myself::{self as _};
use kraftbed::server::load::pace::{self as _};
use kraftbed::server::load::payload::{self as _};
use kraftbed::server::load::perf::{self as _};
use kraftbed::server::load::random::{self as _};
use kraftbed::server::load::reading::{self as _};
use kraftbed::server::load::settings::{self as _};
use kraftbed::server::load::stats::{self as _};
use kraftbed::server::load::verifiable::{self as _};
fn server_load_drive_Drive(it: &server::load::drive::Drive) { match it { server::load::drive::Drive { .. } => () } }
fn server_load_drive_Drive_new(a: &client::producer::settings::Settings, b: u32, c: prng::Prng) -> std::io::Result<server::load::drive::Drive> { server::load::drive::Drive::new(a, b, c) }
fn server_load_drive_Drive_catch_signals<'s>(a: &'s mut server::load::drive::Drive) -> std::io::Result<()> { server::load::drive::Drive::catch_signals(a) }
fn server_load_drive_Drive_stops_asked<'s>(a: &'s server::load::drive::Drive) -> usize { server::load::drive::Drive::stops_asked(a) }
fn server_load_drive_Drive_clock<'s>(a: &'s server::load::drive::Drive) -> server::clock::Clock { server::load::drive::Drive::clock(a) }
fn server_load_drive_Drive_now<'s>(a: &'s server::load::drive::Drive) -> time::Instant { server::load::drive::Drive::now(a) }
fn server_load_drive_Drive_timestamp<'s>(a: &'s server::load::drive::Drive, b: time::Instant) -> time::Timestamp { server::load::drive::Drive::timestamp(a, b) }
fn server_load_drive_Drive_push<'s>(a: &'s mut server::load::drive::Drive, b: usize, c: time::Instant, d: &record::writer::Shape<'_>, e: impl FnMut(&mut [u8])) -> Result<(), client::producer::accumulator::Refused> { server::load::drive::Drive::push(a, b, c, d, e) }
fn server_load_drive_Drive_is_due<'s>(a: &'s server::load::drive::Drive, b: usize, c: time::Instant) -> bool { server::load::drive::Drive::is_due(a, b, c) }
fn server_load_drive_Drive_take_trouble<'s>(a: &'s mut server::load::drive::Drive) -> Option<String> { server::load::drive::Drive::take_trouble(a) }
fn server_load_drive_Drive_flush<'s>(a: &'s mut server::load::drive::Drive) { server::load::drive::Drive::flush(a) }
fn server_load_drive_Drive_is_idle<'s>(a: &'s server::load::drive::Drive) -> bool { server::load::drive::Drive::is_idle(a) }
fn server_load_drive_Drive_turn<'s>(a: &'s mut server::load::drive::Drive, b: std::time::Duration) -> std::io::Result<()> { server::load::drive::Drive::turn(a, b) }
fn server_load_drive_Drive_next_ended<'s>(a: &'s mut server::load::drive::Drive) -> Option<(usize, client::producer::Ended)> { server::load::drive::Drive::next_ended(a) }
fn server_load_drive_Drive_counters<'s>(a: &'s server::load::drive::Drive) -> client::producer::Counters { server::load::drive::Drive::counters(a) }
fn server_load_drive_Drive_traits(it: server::load::drive::Drive) -> impl Debug + Send { it }
fn server_load_histogram_Latencies(it: &server::load::histogram::Latencies) { match it { server::load::histogram::Latencies { .. } => () } }
fn server_load_histogram_Latencies_new() -> server::load::histogram::Latencies { server::load::histogram::Latencies::new() }
fn server_load_histogram_Latencies_record<'s>(a: &'s mut server::load::histogram::Latencies, b: std::time::Duration, c: u64) { server::load::histogram::Latencies::record(a, b, c) }
fn server_load_histogram_Latencies_count<'s>(a: &'s server::load::histogram::Latencies) -> u64 { server::load::histogram::Latencies::count(a) }
fn server_load_histogram_Latencies_quantile_us<'s>(a: &'s server::load::histogram::Latencies, b: f64) -> u64 { server::load::histogram::Latencies::quantile_us(a, b) }
fn server_load_histogram_Latencies_percentiles<'s>(a: &'s server::load::histogram::Latencies) -> server::load::histogram::Percentiles { server::load::histogram::Latencies::percentiles(a) }
fn server_load_histogram_Latencies_clear<'s>(a: &'s mut server::load::histogram::Latencies) { server::load::histogram::Latencies::clear(a) }
fn server_load_histogram_Latencies_traits(it: server::load::histogram::Latencies) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_histogram_Percentiles(it: &server::load::histogram::Percentiles) { match it { server::load::histogram::Percentiles { mean_us, p50_us, p75_us, p95_us, p99_us, p999_us, p9999_us, max_us } => { let _: *const f64 = mean_us; let _: *const u64 = p50_us; let _: *const u64 = p75_us; let _: *const u64 = p95_us; let _: *const u64 = p99_us; let _: *const u64 = p999_us; let _: *const u64 = p9999_us; let _: *const u64 = max_us; } } }
fn server_load_histogram_Percentiles_traits(it: server::load::histogram::Percentiles) -> impl Clone + Copy + Debug + Default + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_ledger_DeliveryGuarantee(it: &server::load::ledger::DeliveryGuarantee) { match it { server::load::ledger::DeliveryGuarantee::ExactlyOnce => (), server::load::ledger::DeliveryGuarantee::AtLeastOnce => () } }
fn server_load_ledger_DeliveryGuarantee_traits(it: server::load::ledger::DeliveryGuarantee) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_ledger_Ledger(it: &server::load::ledger::Ledger) { match it { server::load::ledger::Ledger { .. } => () } }
fn server_load_ledger_Ledger_new(a: client::producer::settings::Acks) -> server::load::ledger::Ledger { server::load::ledger::Ledger::new(a) }
fn server_load_ledger_Ledger_note<'s>(a: &'s mut server::load::ledger::Ledger, b: usize, c: &client::producer::Ended) { server::load::ledger::Ledger::note(a, b, c) }
fn server_load_ledger_Ledger_close(a: server::load::ledger::Ledger) -> server::load::ledger::Report { server::load::ledger::Ledger::close(a) }
fn server_load_ledger_Ledger_traits(it: server::load::ledger::Ledger) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_ledger_Promise(it: server::load::ledger::Promise) -> server::load::ledger::DeliveryGuarantee { it }
fn server_load_ledger_Report(it: &server::load::ledger::Report) { match it { server::load::ledger::Report { acked, found, missing, duplicated, misplaced, reordered, forged, surfaced, foreign, first_wrong } => { let _: *const u64 = acked; let _: *const u64 = found; let _: *const u64 = missing; let _: *const u64 = duplicated; let _: *const u64 = misplaced; let _: *const u64 = reordered; let _: *const u64 = forged; let _: *const u64 = surfaced; let _: *const u64 = foreign; let _: *const Option<String> = first_wrong; } } }
fn server_load_ledger_Report_is_clean<'s>(a: &'s server::load::ledger::Report) -> bool { server::load::ledger::Report::is_clean(a) }
fn server_load_ledger_Report_traits(it: server::load::ledger::Report) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_myself_Plan(it: &server::load::myself::Plan) { match it { server::load::myself::Plan { throughput, record_bytes } => { let _: *const u32 = throughput; let _: *const usize = record_bytes; } } }
fn server_load_myself_Plan_traits(it: server::load::myself::Plan) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_myself_SelfLoad(it: &server::load::myself::SelfLoad) { match it { server::load::myself::SelfLoad { .. } => () } }
fn server_load_myself_SelfLoad_new(a: server::load::myself::Plan, b: &str, c: prng::Prng) -> server::load::myself::SelfLoad { server::load::myself::SelfLoad::new(a, b, c) }
fn server_load_myself_SelfLoad_claim<'s>(a: &'s mut server::load::myself::SelfLoad, b: time::Instant) { server::load::myself::SelfLoad::claim(a, b) }
fn server_load_myself_SelfLoad_resign<'s>(a: &'s mut server::load::myself::SelfLoad) { server::load::myself::SelfLoad::resign(a) }
fn server_load_myself_SelfLoad_work<'s>(a: &'s mut server::load::myself::SelfLoad, b: time::Now) { server::load::myself::SelfLoad::work(a, b) }
fn server_load_myself_SelfLoad_deadline<'s>(a: &'s server::load::myself::SelfLoad) -> Option<time::Instant> { server::load::myself::SelfLoad::deadline(a) }
fn server_load_myself_SelfLoad_owns<'s>(a: &'s server::load::myself::SelfLoad, b: protocol::ConnectionId) -> bool { server::load::myself::SelfLoad::owns(a, b) }
fn server_load_myself_SelfLoad_next_input<'s>(a: &'s mut server::load::myself::SelfLoad) -> Option<node::Input> { server::load::myself::SelfLoad::next_input(a) }
fn server_load_myself_SelfLoad_on_frame<'s>(a: &'s mut server::load::myself::SelfLoad, b: time::Instant, c: protocol::ConnectionId, d: &protocol::frame::Frame) -> Option<String> { server::load::myself::SelfLoad::on_frame(a, b, c, d) }
fn server_load_myself_SelfLoad_on_closed<'s>(a: &'s mut server::load::myself::SelfLoad, b: time::Instant, c: protocol::ConnectionId) { server::load::myself::SelfLoad::on_closed(a, b, c) }
fn server_load_myself_SelfLoad_hold<'s>(a: &'s mut server::load::myself::SelfLoad, b: protocol::ConnectionId) { server::load::myself::SelfLoad::hold(a, b) }
fn server_load_myself_SelfLoad_resume<'s>(a: &'s mut server::load::myself::SelfLoad, b: protocol::ConnectionId) { server::load::myself::SelfLoad::resume(a, b) }
fn server_load_myself_SelfLoad_traits(it: server::load::myself::SelfLoad) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_pace_Pace(it: &server::load::pace::Pace) { match it { server::load::pace::Pace::Unlimited => (), server::load::pace::Pace::PerSecond(f0) => { let _: *const f64 = f0; } } }
fn server_load_pace_Pace_of(a: f64) -> server::load::pace::Pace { server::load::pace::Pace::of(a) }
fn server_load_pace_Pace_part(a: server::load::pace::Pace, b: usize) -> server::load::pace::Pace { server::load::pace::Pace::part(a, b) }
fn server_load_pace_Pace_due(a: server::load::pace::Pace, b: time::Instant, c: u64) -> time::Instant { server::load::pace::Pace::due(a, b, c) }
fn server_load_pace_Pace_due_by(a: server::load::pace::Pace, b: time::Instant, c: time::Instant) -> u64 { server::load::pace::Pace::due_by(a, b, c) }
fn server_load_pace_Pace_traits(it: server::load::pace::Pace) -> impl Clone + Copy + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_payload_Keys(it: &server::load::payload::Keys) { match it { server::load::payload::Keys::None => (), server::load::payload::Keys::Range(f0) => { let _: *const u32 = f0; }, server::load::payload::Keys::Random(f0) => { let _: *const u32 = f0; } } }
fn server_load_payload_Keys_traits(it: server::load::payload::Keys) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_payload_Payloads(it: &server::load::payload::Payloads) { match it { server::load::payload::Payloads { .. } => () } }
fn server_load_payload_Payloads_new(a: server::load::payload::Source, b: server::load::payload::Keys, c: u64, d: u32, e: u32) -> server::load::payload::Payloads { server::load::payload::Payloads::new(a, b, c, d, e) }
fn server_load_payload_Payloads_next<'s>(a: &'s mut server::load::payload::Payloads, b: time::Timestamp) -> (record::writer::Shape<'s>, impl FnMut(&'s mut [u8])) { server::load::payload::Payloads::next(a, b) }
fn server_load_payload_Payloads_value_number<'s>(a: &'s server::load::payload::Payloads) -> u64 { server::load::payload::Payloads::value_number(a) }
fn server_load_payload_Payloads_advance<'s>(a: &'s mut server::load::payload::Payloads) { server::load::payload::Payloads::advance(a) }
fn server_load_payload_Payloads_traits(it: server::load::payload::Payloads) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_payload_Source(it: &server::load::payload::Source) { match it { server::load::payload::Source::Letters(f0) => { let _: *const usize = f0; }, server::load::payload::Source::Texts(f0) => { let _: *const Vec<bytes::Bytes> = f0; }, server::load::payload::Source::Numbers => (), server::load::payload::Source::Named(f0) => { let _: *const usize = f0; } } }
fn server_load_payload_Source_traits(it: server::load::payload::Source) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_payload_delimiter(a: &str) -> Result<String, String> { server::load::payload::delimiter(a) }
fn server_load_payload_read(a: &std::path::Path) -> Result<String, String> { server::load::payload::read(a) }
fn server_load_payload_split(a: &str, b: &str) -> Vec<bytes::Bytes> { server::load::payload::split(a, b) }
fn server_load_perf_After(it: server::load::perf::After) -> server::load::perf::FollowUp { it }
fn server_load_perf_FollowUp(it: &server::load::perf::FollowUp) { match it { server::load::perf::FollowUp { verify, consume, history } => { let _: *const bool = verify; let _: *const bool = consume; let _: *const bool = history; } } }
fn server_load_perf_FollowUp_traits(it: server::load::perf::FollowUp) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_perf_Line(it: &server::load::perf::Line) { match it { server::load::perf::Line::Progress(f0) => { let _: *const String = f0; }, server::load::perf::Line::Trouble(f0) => { let _: *const String = f0; }, server::load::perf::Line::Begins => (), server::load::perf::Line::Ends => () } }
fn server_load_perf_Line_traits(it: server::load::perf::Line) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_perf_Plan(it: &server::load::perf::Plan) { match it { server::load::perf::Plan { settings, clients, records, warmup, pace, in_flight_records_max, connects_first, time_limit, source, keys, seed, interval_ms, after } => { let _: *const client::producer::settings::Settings = settings; let _: *const u32 = clients; let _: *const u64 = records; let _: *const u64 = warmup; let _: *const server::load::pace::Pace = pace; let _: *const Option<u64> = in_flight_records_max; let _: *const bool = connects_first; let _: *const Option<std::time::Duration> = time_limit; let _: *const server::load::payload::Source = source; let _: *const server::load::payload::Keys = keys; let _: *const u64 = seed; let _: *const u64 = interval_ms; let _: *const server::load::perf::FollowUp = after; } } }
fn server_load_perf_Plan_traits(it: server::load::perf::Plan) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_perf_Summary(it: &server::load::perf::Summary) { match it { server::load::perf::Summary { totals, acked, failed, bytes, took, latencies, corrected, counters, report, consumed, history, unread } => { let _: *const Vec<String> = totals; let _: *const u64 = acked; let _: *const u64 = failed; let _: *const u64 = bytes; let _: *const std::time::Duration = took; let _: *const server::load::histogram::Percentiles = latencies; let _: *const Option<server::load::histogram::Percentiles> = corrected; let _: *const client::producer::Counters = counters; let _: *const Option<server::load::ledger::Report> = report; let _: *const Option<server::load::reading::Consumed> = consumed; let _: *const Option<history::recorder::Recorder> = history; let _: *const Option<server::load::reading::ReadError> = unread; } } }
fn server_load_perf_Summary_traits(it: server::load::perf::Summary) -> impl Debug + Send + Sync { it }
fn server_load_perf_run(a: &server::load::perf::Plan, b: prng::Prng, c: &mut dyn FnMut(server::load::perf::Line)) -> Result<server::load::perf::Summary, server::load::reading::ReadError> { server::load::perf::run(a, b, c) }
fn server_load_random_SplittableRandom(it: &server::load::random::SplittableRandom) { match it { server::load::random::SplittableRandom { .. } => () } }
fn server_load_random_SplittableRandom_new(a: u64) -> server::load::random::SplittableRandom { server::load::random::SplittableRandom::new(a) }
fn server_load_random_SplittableRandom_below<'s>(a: &'s mut server::load::random::SplittableRandom, b: u32) -> u32 { server::load::random::SplittableRandom::below(a, b) }
fn server_load_random_SplittableRandom_letters<'s>(a: &'s mut server::load::random::SplittableRandom, b: &mut [u8]) { server::load::random::SplittableRandom::letters(a, b) }
fn server_load_random_SplittableRandom_traits(it: server::load::random::SplittableRandom) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_reading_Consumed(it: &server::load::reading::Consumed) { match it { server::load::reading::Consumed { began, took, records, bytes, fetches } => { let _: *const time::Instant = began; let _: *const std::time::Duration = took; let _: *const u64 = records; let _: *const u64 = bytes; let _: *const u64 = fetches; } } }
fn server_load_reading_Consumed_traits(it: server::load::reading::Consumed) -> impl Clone + Copy + Debug + Default + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_reading_Fetched<'a>(it: &server::load::reading::Fetched<'a>) { match it { server::load::reading::Fetched { from, batches, asked, told } => { let _: *const ids::Offset = from; let _: *const &'a [record::batch::RecordBatch] = batches; let _: *const time::Instant = asked; let _: *const time::Instant = told; } } }
fn server_load_reading_Fetched_traits<'a>(it: server::load::reading::Fetched<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_reading_ReadError(it: &server::load::reading::ReadError) { match it { server::load::reading::ReadError::System(f0) => { let _: *const std::io::Error = f0; }, server::load::reading::ReadError::Refused { error } => { let _: *const i16 = error; }, server::load::reading::ReadError::Unreadable { reason } => { let _: *const String = reason; } } }
fn server_load_reading_ReadError_traits(it: server::load::reading::ReadError) -> impl Debug + From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_load_reading_ReadError_traits1(it: campaign::bench::BenchError) -> impl From<server::load::reading::ReadError> { it }
fn server_load_reading_Reader(it: &server::load::reading::Reader) { match it { server::load::reading::Reader { .. } => () } }
fn server_load_reading_Reader_new(a: &client::producer::settings::Settings, b: prng::Prng, c: server::clock::Clock) -> std::io::Result<server::load::reading::Reader> { server::load::reading::Reader::new(a, b, c) }
fn server_load_reading_Reader_now<'s>(a: &'s server::load::reading::Reader) -> time::Instant { server::load::reading::Reader::now(a) }
fn server_load_reading_Reader_end<'s>(a: &'s mut server::load::reading::Reader) -> Result<ids::Offset, server::load::reading::ReadError> { server::load::reading::Reader::end(a) }
fn server_load_reading_Reader_read<'s>(a: &'s mut server::load::reading::Reader, b: ids::Offset, c: ids::Offset, d: impl FnMut(&server::load::reading::Fetched<'_>)) -> Result<server::load::reading::Consumed, server::load::reading::ReadError> { server::load::reading::Reader::read(a, b, c, d) }
fn server_load_reading_Reader_traits(it: server::load::reading::Reader) -> impl Debug + Send { it }
fn server_load_settings_ProducerProperties(it: &server::load::settings::ProducerProperties) { match it { server::load::settings::ProducerProperties { .. } => () } }
fn server_load_settings_ProducerProperties_set<'s>(a: &'s mut server::load::settings::ProducerProperties, b: &str, c: &str) { server::load::settings::ProducerProperties::set(a, b, c) }
fn server_load_settings_ProducerProperties_find<'s>(a: &'s server::load::settings::ProducerProperties, b: &str) -> Option<&'s str> { server::load::settings::ProducerProperties::find(a, b) }
fn server_load_settings_ProducerProperties_unknown<'s>(a: &'s server::load::settings::ProducerProperties) -> impl Iterator<Item = &'s str> { server::load::settings::ProducerProperties::unknown(a) }
fn server_load_settings_ProducerProperties_settings<'s>(a: &'s server::load::settings::ProducerProperties, b: &str) -> Result<client::producer::settings::Settings, server::client_config::ConfigException> { server::load::settings::ProducerProperties::settings(a, b) }
fn server_load_settings_ProducerProperties_traits(it: server::load::settings::ProducerProperties) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_settings_endpoint(a: &str) -> Result<ids::Endpoint, server::client_config::ConfigException> { server::load::settings::endpoint(a) }
fn server_load_stats_Part(it: &server::load::stats::Part) { match it { server::load::stats::Part::Whole => (), server::load::stats::Part::Steady => () } }
fn server_load_stats_Part_traits(it: server::load::stats::Part) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_stats_Stats(it: &server::load::stats::Stats) { match it { server::load::stats::Stats { .. } => () } }
fn server_load_stats_Stats_new(a: time::Instant, b: u64, c: u64, d: server::load::stats::Part) -> server::load::stats::Stats { server::load::stats::Stats::new(a, b, c, d) }
fn server_load_stats_Stats_silence<'s>(a: &'s mut server::load::stats::Stats) { server::load::stats::Stats::silence(a) }
fn server_load_stats_Stats_record<'s>(a: &'s mut server::load::stats::Stats, b: time::Instant, c: time::Instant, d: u64, e: u64, f: &mut Vec<String>) { server::load::stats::Stats::record(a, b, c, d, e, f) }
fn server_load_stats_Stats_records<'s>(a: &'s server::load::stats::Stats) -> u64 { server::load::stats::Stats::records(a) }
fn server_load_stats_Stats_bytes<'s>(a: &'s server::load::stats::Stats) -> u64 { server::load::stats::Stats::bytes(a) }
fn server_load_stats_Stats_elapsed_ms<'s>(a: &'s server::load::stats::Stats, b: time::Instant) -> u64 { server::load::stats::Stats::elapsed_ms(a, b) }
fn server_load_stats_Stats_total_line<'s>(a: &'s server::load::stats::Stats, b: time::Instant) -> String { server::load::stats::Stats::total_line(a, b) }
fn server_load_stats_Stats_traits(it: server::load::stats::Stats) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_stats_fixed(a: f64, b: usize) -> String { server::load::stats::fixed(a, b) }
fn server_load_stats_millis(a: time::Instant) -> u64 { server::load::stats::millis(a) }
fn server_load_verifiable_Event(it: &server::load::verifiable::Event) { match it { server::load::verifiable::Event::Started => (), server::load::verifiable::Event::Acked { record, offset } => { let _: *const server::load::verifiable::Record = record; let _: *const i64 = offset; }, server::load::verifiable::Event::Failed { record, class, message } => { let _: *const server::load::verifiable::Record = record; let _: *const &'static str = class; let _: *const &'static str = message; }, server::load::verifiable::Event::Trouble(f0) => { let _: *const String = f0; }, server::load::verifiable::Event::Stopped => (), server::load::verifiable::Event::Summed { sent, acked, took } => { let _: *const u64 = sent; let _: *const u64 = acked; let _: *const std::time::Duration = took; } } }
fn server_load_verifiable_Event_traits(it: server::load::verifiable::Event) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_verifiable_Plan(it: &server::load::verifiable::Plan) { match it { server::load::verifiable::Plan { settings, records, pace, value_prefix, repeating_keys, create_time, history } => { let _: *const client::producer::settings::Settings = settings; let _: *const Option<u64> = records; let _: *const server::load::pace::Pace = pace; let _: *const Option<i32> = value_prefix; let _: *const Option<i32> = repeating_keys; let _: *const Option<i64> = create_time; let _: *const bool = history; } } }
fn server_load_verifiable_Plan_traits(it: server::load::verifiable::Plan) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_verifiable_Record(it: &server::load::verifiable::Record) { match it { server::load::verifiable::Record { key, value } => { let _: *const Option<String> = key; let _: *const String = value; } } }
fn server_load_verifiable_Record_traits(it: server::load::verifiable::Record) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_load_verifiable_run(a: &server::load::verifiable::Plan, b: prng::Prng, c: &mut dyn FnMut(server::load::verifiable::Event)) -> std::io::Result<Option<history::recorder::Recorder>> { server::load::verifiable::run(a, b, c) }
fn server_members_Ended(it: server::members::Ended) -> server::members::ExitedNode { it }
fn server_members_ExitedNode(it: &server::members::ExitedNode) { match it { server::members::ExitedNode { node, status, last_line } => { let _: *const u16 = node; let _: *const std::process::ExitStatus = status; let _: *const String = last_line; } } }
fn server_members_ExitedNode_traits(it: server::members::ExitedNode) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_members_Members(it: &server::members::Members) { match it { server::members::Members { .. } => () } }
fn server_members_Members_prepare(a: server::members::Plan) -> Result<server::members::Members, server::members::SystemError> { server::members::Members::prepare(a) }
fn server_members_Members_plan<'s>(a: &'s server::members::Members) -> &'s server::members::Plan { server::members::Members::plan(a) }
fn server_members_Members_launch<'s>(a: &'s mut server::members::Members, b: u16) -> Result<u32, server::members::SystemError> { server::members::Members::launch(a, b) }
fn server_members_Members_is_running<'s>(a: &'s server::members::Members, b: u16) -> bool { server::members::Members::is_running(a, b) }
fn server_members_Members_running<'s>(a: &'s server::members::Members) -> Vec<u16> { server::members::Members::running(a) }
fn server_members_Members_process_id<'s>(a: &'s server::members::Members, b: u16) -> Option<u32> { server::members::Members::process_id(a, b) }
fn server_members_Members_resident_bytes<'s>(a: &'s server::members::Members, b: u16) -> u64 { server::members::Members::resident_bytes(a, b) }
fn server_members_Members_signal<'s>(a: &'s server::members::Members, b: u16, c: server::members::Signal) { server::members::Members::signal(a, b, c) }
fn server_members_Members_kill<'s>(a: &'s mut server::members::Members, b: u16) { server::members::Members::kill(a, b) }
fn server_members_Members_await_end<'s>(a: &'s mut server::members::Members, b: u16, c: std::time::Duration) -> Option<std::process::ExitStatus> { server::members::Members::await_end(a, b, c) }
fn server_members_Members_ended<'s>(a: &'s mut server::members::Members) -> Vec<server::members::ExitedNode> { server::members::Members::ended(a) }
fn server_members_Members_last_line<'s>(a: &'s server::members::Members, b: u16) -> String { server::members::Members::last_line(a, b) }
fn server_members_Members_wipe<'s>(a: &'s server::members::Members, b: u16) -> Result<(), server::members::SystemError> { server::members::Members::wipe(a, b) }
fn server_members_Members_leader<'s>(a: &'s server::members::Members, b: &[u16]) -> Option<(i32, u16)> { server::members::Members::leader(a, b) }
fn server_members_Members_traits(it: server::members::Members) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_members_Plan(it: &server::members::Plan) { match it { server::members::Plan { nodes, base_port, advertised, metrics_base_port, directory, overrides } => { let _: *const u16 = nodes; let _: *const u16 = base_port; let _: *const Vec<ids::Endpoint> = advertised; let _: *const Option<u16> = metrics_base_port; let _: *const std::path::PathBuf = directory; let _: *const Vec<(String, String)> = overrides; } } }
fn server_members_Plan_bootstrap<'s>(a: &'s server::members::Plan) -> String { server::members::Plan::bootstrap(a) }
fn server_members_Plan_clients_endpoints<'s>(a: &'s server::members::Plan) -> Vec<ids::Endpoint> { server::members::Plan::clients_endpoints(a) }
fn server_members_Plan_endpoint<'s>(a: &'s server::members::Plan, b: u16) -> ids::Endpoint { server::members::Plan::endpoint(a, b) }
fn server_members_Plan_metrics<'s>(a: &'s server::members::Plan, b: u16) -> Option<ids::Endpoint> { server::members::Plan::metrics(a, b) }
fn server_members_Plan_log_directory<'s>(a: &'s server::members::Plan, b: u16) -> std::path::PathBuf { server::members::Plan::log_directory(a, b) }
fn server_members_Plan_properties_file<'s>(a: &'s server::members::Plan, b: u16) -> std::path::PathBuf { server::members::Plan::properties_file(a, b) }
fn server_members_Plan_said_file<'s>(a: &'s server::members::Plan, b: u16) -> std::path::PathBuf { server::members::Plan::said_file(a, b) }
fn server_members_Plan_ids<'s>(a: &'s server::members::Plan) -> impl Iterator<Item = u16> { server::members::Plan::ids(a) }
fn server_members_Plan_traits(it: server::members::Plan) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
use kraftbed::server::members::Signal as _;
fn server_members_SystemError(it: &server::members::SystemError) { match it { server::members::SystemError { what, source } => { let _: *const String = what; let _: *const std::io::Error = source; } } }
fn server_members_SystemError_traits(it: server::members::SystemError) -> impl Debug + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_members_SystemError_traits1(it: campaign::bench::BenchError) -> impl From<server::members::SystemError> { it }
fn server_members_SystemError_traits2(it: campaign::torture::round_error::RoundError) -> impl From<server::members::SystemError> { it }
fn server_members_SystemError_traits3(it: server::quorum::QuorumError) -> impl From<server::members::SystemError> { it }
fn server_members_end_with(a: u32) -> std::io::Result<()> { server::members::end_with(a) }
fn server_members_system(a: impl Into<String>, b: std::io::Error) -> server::members::SystemError { server::members::system(a, b) }
fn server_metrics_Watched<'a>(it: &server::metrics::Watched<'a>) { match it { server::metrics::Watched { node, hits, connections, syncs, standing } => { let _: *const &'a node::node::Node = node; let _: *const &'a server::limit_counters::LimitCounters = hits; let _: *const usize = connections; let _: *const &'a node::metrics::Histogram = syncs; let _: *const &'a server::vote_right_monitor::VoteRightMonitor = standing; } } }
fn server_metrics_Watched_traits<'a>(it: server::metrics::Watched<'a>) -> impl Debug { it }
fn server_metrics_Watchers(it: &server::metrics::Watchers) { match it { server::metrics::Watchers { .. } => () } }
fn server_metrics_Watchers_listen(a: &str, b: std::sync::Arc<mio::Waker>) -> std::io::Result<server::metrics::Watchers> { server::metrics::Watchers::listen(a, b) }
fn server_metrics_Watchers_answer<'s>(a: &'s server::metrics::Watchers, b: &server::metrics::Watched<'_>) { server::metrics::Watchers::answer(a, b) }
fn server_metrics_Watchers_traits(it: server::metrics::Watchers) -> impl Debug + Send + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_network_Event(it: &server::network::Event) { match it { server::network::Event::Opened { connection, listener } => { let _: *const protocol::ConnectionId = connection; let _: *const usize = listener; }, server::network::Event::Frame { connection, frame } => { let _: *const protocol::ConnectionId = connection; let _: *const bytes::Bytes = frame; }, server::network::Event::Closed { connection } => { let _: *const protocol::ConnectionId = connection; }, server::network::Event::Woken => (), server::network::Event::Signalled => () } }
fn server_network_Event_connection<'s>(a: &'s server::network::Event) -> Option<protocol::ConnectionId> { server::network::Event::connection(a) }
fn server_network_Event_traits(it: server::network::Event) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_network_Limits_traits(it: server::network::Limits) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_network_Network(it: &server::network::Network) { match it { server::network::Network { .. } => () } }
fn server_network_Network_connect<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId, c: &ids::Endpoint, d: time::Instant) { server::network::Network::connect(a, b, c, d) }
fn server_network_Network_new(a: server::network::Limits) -> std::io::Result<server::network::Network> { server::network::Network::new(a) }
fn server_network_Network_waker<'s>(a: &'s server::network::Network) -> std::sync::Arc<mio::Waker> { server::network::Network::waker(a) }
fn server_network_Network_watch_signals<'s>(a: &'s mut server::network::Network, b: &mut impl mio::event::Source) -> std::io::Result<()> { server::network::Network::watch_signals(a, b) }
fn server_network_Network_trust<'s>(a: &'s mut server::network::Network, b: &ids::Endpoint, c: time::Instant) { server::network::Network::trust(a, b, c) }
fn server_network_Network_listen<'s>(a: &'s mut server::network::Network, b: usize, c: &ids::Listener) -> Result<Vec<std::net::SocketAddr>, server::binding::BindError> { server::network::Network::listen(a, b, c) }
fn server_network_Network_wait<'s>(a: &'s mut server::network::Network, b: Option<std::time::Duration>, c: time::Instant) -> std::io::Result<()> { server::network::Network::wait(a, b, c) }
fn server_network_Network_deadline<'s>(a: &'s server::network::Network) -> Option<time::Instant> { server::network::Network::deadline(a) }
fn server_network_Network_next_event<'s>(a: &'s mut server::network::Network) -> Option<server::network::Event> { server::network::Network::next_event(a) }
fn server_network_Network_hits<'s>(a: &'s mut server::network::Network) -> &'s mut server::limit_counters::LimitCounters { server::network::Network::hits(a) }
fn server_network_Network_take_failure<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId) -> Option<std::io::Error> { server::network::Network::take_failure(a, b) }
fn server_network_Network_connections<'s>(a: &'s server::network::Network) -> usize { server::network::Network::connections(a) }
fn server_network_Network_send<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId, c: protocol::frame::Frame) { server::network::Network::send(a, b, c) }
fn server_network_Network_close<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId, c: time::Instant) { server::network::Network::close(a, b, c) }
fn server_network_Network_hold<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId) { server::network::Network::hold(a, b) }
fn server_network_Network_resume<'s>(a: &'s mut server::network::Network, b: protocol::ConnectionId) { server::network::Network::resume(a, b) }
fn server_network_Network_is_drained<'s>(a: &'s server::network::Network) -> bool { server::network::Network::is_drained(a) }
fn server_network_Network_flush<'s>(a: &'s mut server::network::Network) { server::network::Network::flush(a) }
fn server_network_Network_traits(it: server::network::Network) -> impl Debug + Send { it }
fn server_quorum_Event_traits(it: server::quorum::Event) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_quorum_QuorumError_traits(it: server::quorum::QuorumError) -> impl Debug + From<server::members::SystemError> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_relay_Relay(it: &server::relay::Relay) { match it { server::relay::Relay { .. } => () } }
fn server_relay_Relay_start(a: std::net::SocketAddr) -> std::io::Result<server::relay::Relay> { server::relay::Relay::start(a) }
fn server_relay_Relay_endpoint<'s>(a: &'s server::relay::Relay) -> ids::Endpoint { server::relay::Relay::endpoint(a) }
fn server_relay_Relay_cut<'s>(a: &'s server::relay::Relay) { server::relay::Relay::cut(a) }
fn server_relay_Relay_cut_so_far<'s>(a: &'s server::relay::Relay) -> u64 { server::relay::Relay::cut_so_far(a) }
fn server_relay_Relay_traits(it: server::relay::Relay) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_release_Bootstrap(it: &server::release::Bootstrap) { match it { server::release::Bootstrap { .. } => () } }
fn server_release_Bootstrap_wanted(a: Option<&str>, b: &[String]) -> Result<server::release::Bootstrap, String> { server::release::Bootstrap::wanted(a, b) }
fn server_release_Bootstrap_release<'s>(a: &'s server::release::Bootstrap) -> &'static str { server::release::Bootstrap::release(a) }
fn server_release_Bootstrap_traits(it: server::release::Bootstrap) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_run_Options(it: &server::run::Options) { match it { server::run::Options { file, overrides, directory_id, log_level, metrics, self_load } => { let _: *const std::path::PathBuf = file; let _: *const Vec<(String, String)> = overrides; let _: *const Option<ids::DirectoryId> = directory_id; let _: *const server::console::Level = log_level; let _: *const Option<String> = metrics; let _: *const Option<server::load::myself::Plan> = self_load; } } }
fn server_run_Options_traits(it: server::run::Options) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_run_ServeError(it: &server::run::ServeError) { match it { server::run::ServeError::Configuration(f0) => { let _: *const String = f0; }, server::run::ServeError::Start(f0) => { let _: *const server::start::StartError = f0; }, server::run::ServeError::Bind(f0) => { let _: *const server::binding::BindError = f0; }, server::run::ServeError::Metrics(f0, f1) => { let _: *const String = f0; let _: *const std::io::Error = f1; }, server::run::ServeError::File(f0) => { let _: *const server::files::FileError = f0; }, server::run::ServeError::System(f0) => { let _: *const std::io::Error = f0; } } }
fn server_run_ServeError_traits(it: server::run::ServeError) -> impl Debug + From<server::binding::BindError> + From<server::files::FileError> + From<server::start::StartError> + From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_run_Server(it: &server::run::Server) { match it { server::run::Server { .. } => () } }
fn server_run_Server_start(a: node::settings::ServerConfig, b: &server::run::Options) -> Result<server::run::Server, server::run::ServeError> { server::run::Server::start(a, b) }
fn server_run_Server_run<'s>(a: &'s mut server::run::Server) -> Result<(), server::run::ServeError> { server::run::Server::run(a) }
fn server_run_Server_traits(it: server::run::Server) -> impl Debug { it }
fn server_run_serve(a: &server::run::Options) -> Result<(), server::run::ServeError> { server::run::serve(a) }
const _: std::time::Duration = server::signals::REPEATED_WITHIN;
fn server_signals_Signals(it: &server::signals::Signals) { match it { server::signals::Signals { .. } => () } }
fn server_signals_Signals_catch() -> std::io::Result<server::signals::Signals> { server::signals::Signals::catch() }
fn server_signals_Signals_end_at_once_while<'s>(a: &'s server::signals::Signals, b: &std::sync::Arc<std::sync::atomic::AtomicBool>) -> std::io::Result<()> { server::signals::Signals::end_at_once_while(a, b) }
fn server_signals_Signals_number<'s>(a: &'s server::signals::Signals) -> i32 { server::signals::Signals::number(a) }
fn server_signals_Signals_source<'s>(a: &'s mut server::signals::Signals) -> &'s mut mio::net::UnixStream { server::signals::Signals::source(a) }
fn server_signals_Signals_take<'s>(a: &'s mut server::signals::Signals) -> usize { server::signals::Signals::take(a) }
fn server_signals_Signals_traits(it: server::signals::Signals) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_start_StartError(it: &server::start::StartError) { match it { server::start::StartError::Planted(f0) => { let _: *const quirk::Quirk = f0; }, server::start::StartError::OtherNode { found, configured } => { let _: *const ids::ReplicaId = found; let _: *const ids::ReplicaId = configured; }, server::start::StartError::OtherCluster { found, configured } => { let _: *const String = found; let _: *const String = configured; }, server::start::StartError::OtherDirectory { found, configured } => { let _: *const ids::DirectoryId = found; let _: *const ids::DirectoryId = configured; }, server::start::StartError::OtherLog { found, configured } => { let _: *const String = found; let _: *const String = configured; }, server::start::StartError::OtherVoters { found, configured, file, is_alone } => { let _: *const String = found; let _: *const String = configured; let _: *const std::path::PathBuf = file; let _: *const bool = is_alone; }, server::start::StartError::MissingFile { file, next } => { let _: *const log::layout::FileName = file; let _: *const ids::Offset = next; }, server::start::StartError::Recovery(f0) => { let _: *const log::recovery::RecoveryError = f0; }, server::start::StartError::File(f0) => { let _: *const server::files::FileError = f0; }, server::start::StartError::Randomness(f0) => { let _: *const std::io::Error = f0; } } }
fn server_start_StartError_traits(it: server::start::StartError) -> impl Debug + From<log::recovery::RecoveryError> + From<server::files::FileError> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_start_StartError_traits1(it: server::run::ServeError) -> impl From<server::start::StartError> { it }
fn server_start_start(a: node::settings::ServerConfig, b: Option<ids::DirectoryId>, c: &mut server::files::DataDirectory, d: &server::console::Console, e: &server::clock::Clock, f: &mut Vec<node::Output>) -> Result<node::node::Node, server::start::StartError> { server::start::start(a, b, c, d, e, f) }
fn server_storage_FormatOptions(it: &server::storage::FormatOptions) { match it { server::storage::FormatOptions { cluster_id, formatted, voter, bootstrap } => { let _: *const String = cluster_id; let _: *const server::storage::Formatted = formatted; let _: *const server::storage::Voter = voter; let _: *const server::release::Bootstrap = bootstrap; } } }
fn server_storage_FormatOptions_traits(it: server::storage::FormatOptions) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_storage_Formatted(it: &server::storage::Formatted) { match it { server::storage::Formatted::Refuse => (), server::storage::Formatted::Ignore => () } }
fn server_storage_Formatted_traits(it: server::storage::Formatted) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_storage_Info(it: &server::storage::Info) { match it { server::storage::Info { found, metadata, problems } => { let _: *const Vec<String> = found; let _: *const Option<String> = metadata; let _: *const Vec<String> = problems; } } }
fn server_storage_Info_traits(it: server::storage::Info) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_storage_StorageError(it: &server::storage::StorageError) { match it { server::storage::StorageError::Configuration(f0) => { let _: *const server::run::ServeError = f0; }, server::storage::StorageError::BlankClusterId => (), server::storage::StorageError::Unsupported(f0) => { let _: *const String = f0; }, server::storage::StorageError::Formatted { directory } => { let _: *const std::path::PathBuf = directory; }, server::storage::StorageError::Other { file, what, expected, found } => { let _: *const std::path::PathBuf = file; let _: *const &'static str = what; let _: *const String = expected; let _: *const String = found; }, server::storage::StorageError::NoVoter { node } => { let _: *const ids::ReplicaId = node; }, server::storage::StorageError::Used { directory, file } => { let _: *const std::path::PathBuf = directory; let _: *const log::layout::FileName = file; }, server::storage::StorageError::Read { file, why } => { let _: *const std::path::PathBuf = file; let _: *const String = why; }, server::storage::StorageError::Start(f0) => { let _: *const server::start::StartError = f0; } } }
fn server_storage_StorageError_traits(it: server::storage::StorageError) -> impl Debug + From<server::files::FileError> + Send + Sync + std::error::Error + std::fmt::Display { it }
fn server_storage_Voter(it: &server::storage::Voter) { match it { server::storage::Voter::Unknown => (), server::storage::Voter::New => () } }
fn server_storage_Voter_traits(it: server::storage::Voter) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn server_storage_format(a: &std::path::Path, b: &server::storage::FormatOptions, c: &dyn Fn(&str)) -> Result<String, server::storage::StorageError> { server::storage::format(a, b, c) }
fn server_storage_info(a: &std::path::Path, b: &dyn Fn(&str)) -> Result<server::storage::Info, server::storage::StorageError> { server::storage::info(a, b) }
fn server_storage_random_uuid() -> Result<String, server::storage::StorageError> { server::storage::random_uuid() }
fn server_vote_right_monitor_VoteRightMonitor(it: &server::vote_right_monitor::VoteRightMonitor) { match it { server::vote_right_monitor::VoteRightMonitor { .. } => () } }
fn server_vote_right_monitor_VoteRightMonitor_new(a: String) -> server::vote_right_monitor::VoteRightMonitor { server::vote_right_monitor::VoteRightMonitor::new(a) }
fn server_vote_right_monitor_VoteRightMonitor_taken_back<'s>(a: &'s server::vote_right_monitor::VoteRightMonitor) -> impl Iterator<Item = (ids::ReplicaId, u64)> { server::vote_right_monitor::VoteRightMonitor::taken_back(a) }
fn server_vote_right_monitor_VoteRightMonitor_log<'s>(a: &'s mut server::vote_right_monitor::VoteRightMonitor, b: raft::note::Note, c: &node::node::Node, d: &server::console::Console) -> Option<raft::note::Note> { server::vote_right_monitor::VoteRightMonitor::log(a, b, c, d) }
fn server_vote_right_monitor_VoteRightMonitor_traits(it: server::vote_right_monitor::VoteRightMonitor) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
