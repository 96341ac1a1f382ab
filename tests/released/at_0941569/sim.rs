//! `kraftbed::sim` as released. Generated; never edit it.

use crate::*;

fn sim_Finished(it: &sim::Finished) { match it { sim::Finished { outcome, history, disks, decisions, actions, core_log } => { let _: *const outcome::Outcome = outcome; let _: *const Vec<history::Operation> = history; let _: *const Vec<Vec<(String, Vec<u8>)>> = disks; let _: *const scenario::plan::Decisions = decisions; let _: *const Vec<sim::world::EnactedAction> = actions; let _: *const String = core_log; } } }
fn sim_Finished_traits(it: sim::Finished) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_not_run(a: &scenario::plan::Plan, b: sim::foreign::core::CoreError) -> sim::Finished { sim::not_run(a, b) }
fn sim_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { sim::run(a, b) }
fn sim_run_full_with(a: &scenario::FullPlan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run_full_with(a, b, c, d) }
fn sim_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { sim::run_while(a, b, c) }
fn sim_run_with(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run_with(a, b, c, d) }
fn sim_run_with_properties(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: Vec<Box<dyn check::Property<check::Detailed>>>) -> sim::Finished { sim::run_with_properties(a, b, c) }
async fn sim_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::take_turns(a, b, c, d).await }
fn sim_connections_Direction(it: &sim::connections::Direction) { match it { sim::connections::Direction { last, in_flight, blocked, is_timing_out, is_broken } => { let _: *const time::Instant = last; let _: *const std::collections::VecDeque<sim::connections::Packet> = in_flight; let _: *const usize = blocked; let _: *const bool = is_timing_out; let _: *const bool = is_broken; } } }
fn sim_connections_Packet(it: &sim::connections::Packet) { match it { sim::connections::Packet::Syn => (), sim::connections::Packet::Accepted => (), sim::connections::Packet::Frame { bytes, sent, decoded } => { let _: *const bytes::Bytes = bytes; let _: *const Option<trace::EventId> = sent; let _: *const Option<node::overhear::DecodedFrame> = decoded; }, sim::connections::Packet::Closed => () } }
fn sim_connections_Packet_traits(it: sim::connections::Packet) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_court_Court(it: &sim::court::Court) { match it { sim::court::Court { .. } => () } }
fn sim_court_Court_new(a: &check::Options) -> sim::court::Court { sim::court::Court::new(a) }
fn sim_court_Court_see<'s>(a: &'s mut sim::court::Court, b: &[sim::host::Host], c: time::Instant, d: Option<sim::HostId>, e: check::ObservedEvent<'_>) { sim::court::Court::see(a, b, c, d, e) }
fn sim_court_Court_accuse<'s>(a: &'s mut sim::court::Court, b: check::Detailed) { sim::court::Court::accuse(a, b) }
fn sim_court_Court_give_up<'s>(a: &'s mut sim::court::Court, b: String) { sim::court::Court::give_up(a, b) }
fn sim_court_Court_is_over<'s>(a: &'s sim::court::Court) -> bool { sim::court::Court::is_over(a) }
fn sim_court_Court_close<'s>(a: &'s mut sim::court::Court, b: &check::End<'_>) { sim::court::Court::close(a, b) }
fn sim_court_Court_violation<'s>(a: &'s sim::court::Court) -> Option<&'s check::Violation> { sim::court::Court::violation(a) }
fn sim_court_Court_details<'s>(a: &'s sim::court::Court) -> Option<&'s check::Details> { sim::court::Court::details(a) }
fn sim_court_Court_verdict<'s>(a: &'s sim::court::Court) -> outcome::Verdict { sim::court::Court::verdict(a) }
fn sim_court_Court_judge<'s>(a: &'s sim::court::Court) -> &'s check::Judge { sim::court::Court::judge(a) }
fn sim_court_Court_traits(it: sim::court::Court) -> impl Debug { it }
fn sim_court_RunJudge(it: sim::court::RunJudge) -> sim::court::Court { it }
fn sim_coverage_Coverage_carries_out<'s>(a: &'s mut sim::coverage::Coverage, b: &log::FileOp, c: &sim::disk::Disk) { sim::coverage::Coverage::carries_out(a, b, c) }
fn sim_disk_Disk(it: &sim::disk::Disk) { match it { sim::disk::Disk { files, names, durable_names, pending, queue, current, causes } => { let _: *const sim::disk::Files = files; let _: *const litemap::LiteMap<log::FileName, sim::disk::FileNumber> = names; let _: *const litemap::LiteMap<log::FileName, sim::disk::FileNumber> = durable_names; let _: *const Vec<sim::disk::EntryChange> = pending; let _: *const log::queue::FileQueue = queue; let _: *const Option<log::queue::QueuedOp> = current; let _: *const std::collections::VecDeque<(log::DiskSeq, trace::EventId)> = causes; } } }
fn sim_disk_Disk_carry_out<'s>(a: &'s mut sim::disk::Disk, b: &log::FileOp) { sim::disk::Disk::carry_out(a, b) }
fn sim_disk_Disk_needs_space<'s>(a: &'s sim::disk::Disk, b: &log::FileOp) -> bool { sim::disk::Disk::needs_space(a, b) }
fn sim_disk_Disk_listing<'s>(a: &'s sim::disk::Disk) -> Vec<(log::FileName, u64)> { sim::disk::Disk::listing(a) }
fn sim_disk_Disk_last_segment<'s>(a: &'s sim::disk::Disk) -> Option<(log::FileName, sim::disk::FileNumber)> { sim::disk::Disk::last_segment(a) }
fn sim_disk_Disk_into_files(a: sim::disk::Disk) -> Vec<(log::FileName, Vec<u8>)> { sim::disk::Disk::into_files(a) }
fn sim_disk_Disk_read<'s>(a: &'s sim::disk::Disk, b: log::FileRange) -> bytes::Bytes { sim::disk::Disk::read(a, b) }
fn sim_disk_Disk_load<'s>(a: &'s sim::disk::Disk, b: log::FileRange) -> Result<bytes::Bytes, log::Gone> { sim::disk::Disk::load(a, b) }
fn sim_disk_Disk_is_durable<'s>(a: &'s sim::disk::Disk, b: log::FileName, c: usize) -> bool { sim::disk::Disk::is_durable(a, b, c) }
fn sim_disk_Disk_cut_by<'s>(a: &'s sim::disk::Disk, b: log::FileName, c: u64) -> Option<bool> { sim::disk::Disk::cut_by(a, b, c) }
fn sim_disk_EntryChange(it: &sim::disk::EntryChange) { match it { sim::disk::EntryChange::Create(f0, f1) => { let _: *const log::FileName = f0; let _: *const sim::disk::FileNumber = f1; }, sim::disk::EntryChange::Rename(f0, f1, f2) => { let _: *const log::FileName = f0; let _: *const log::FileName = f1; let _: *const sim::disk::FileNumber = f2; }, sim::disk::EntryChange::Remove(f0) => { let _: *const log::FileName = f0; } } }
fn sim_disk_EntryChange_name<'s>(a: &'s sim::disk::EntryChange) -> log::FileName { sim::disk::EntryChange::name(a) }
fn sim_disk_EntryChange_apply<'s>(a: &'s sim::disk::EntryChange, b: &mut litemap::LiteMap<log::FileName, sim::disk::FileNumber>) { sim::disk::EntryChange::apply(a, b) }
fn sim_doses_Doses(it: &sim::doses::Doses) { match it { sim::doses::Doses { .. } => () } }
fn sim_doses_Doses_give<'s>(a: &'s mut sim::doses::Doses, b: scenario::fault::FaultKind) { sim::doses::Doses::give(a, b) }
fn sim_doses_Doses_new(a: bool) -> sim::doses::Doses { sim::doses::Doses::new(a) }
fn sim_doses_Doses_count_and_tell<'s>(a: &'s mut sim::doses::Doses, b: scenario::fault::FaultKind, c: impl FnOnce() -> String) { sim::doses::Doses::count_and_tell(a, b, c) }
fn sim_doses_Doses_take_told<'s>(a: &'s mut sim::doses::Doses) -> Vec<(scenario::fault::FaultKind, String)> { sim::doses::Doses::take_told(a) }
fn sim_doses_Doses_count<'s>(a: &'s mut sim::doses::Doses, b: scenario::fault::FaultKind) { sim::doses::Doses::count(a, b) }
fn sim_doses_Doses_of<'s>(a: &'s sim::doses::Doses, b: scenario::fault::FaultKind) -> u64 { sim::doses::Doses::of(a, b) }
fn sim_doses_Doses_to_map<'s>(a: &'s sim::doses::Doses) -> std::collections::BTreeMap<scenario::fault::FaultKind, u64> { sim::doses::Doses::to_map(a) }
fn sim_doses_Doses_traits(it: sim::doses::Doses) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_doses_FaultCounts(it: sim::doses::FaultCounts) -> sim::doses::Doses { it }
fn sim_drills_Drills(it: &sim::drills::Drills) { match it { sim::drills::Drills { .. } => () } }
fn sim_drills_Drills_new(a: &sim::decide::Decider) -> sim::drills::Drills { sim::drills::Drills::new(a) }
fn sim_drills_Drills_have_begun<'s>(a: &'s sim::drills::Drills) -> bool { sim::drills::Drills::have_begun(a) }
fn sim_drills_Drills_over_since<'s>(a: &'s sim::drills::Drills) -> Option<time::Instant> { sim::drills::Drills::over_since(a) }
fn sim_drills_Drills_answer_within<'s>(a: &'s sim::drills::Drills, b: &scenario::plan::Plan) -> std::time::Duration { sim::drills::Drills::answer_within(a, b) }
fn sim_drills_Drills_traits(it: sim::drills::Drills) -> impl Debug { it }
fn sim_fault_counts_Doses(it: sim::fault_counts::Doses) -> sim::doses::Doses { it }
fn sim_fault_counts_FaultCounts(it: sim::fault_counts::FaultCounts) -> sim::doses::Doses { it }
fn sim_foreign_CoreError(it: sim::foreign::CoreError) -> sim::foreign::core::CoreError { it }
fn sim_foreign_Cores(it: sim::foreign::Cores) -> sim::foreign::assignment::Cores { it }
fn sim_foreign_ForeignNodes<'c>(it: sim::foreign::ForeignNodes<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_Pipe(it: sim::foreign::Pipe) -> Box<dyn FnMut(&[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>>> { it }
fn sim_foreign_Seats<'c>(it: sim::foreign::Seats<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_Trouble(it: sim::foreign::Trouble) -> sim::foreign::core::CoreError { it }
use kraftbed::sim::foreign::assignment::{self as _};
fn sim_foreign_assignment_Cores(it: &sim::foreign::assignment::Cores) { match it { sim::foreign::assignment::Cores { .. } => () } }
fn sim_foreign_assignment_Cores_trouble<'s>(a: &'s sim::foreign::assignment::Cores) -> Option<&'s sim::foreign::core::CoreError> { sim::foreign::assignment::Cores::trouble(a) }
fn sim_foreign_assignment_Cores_new(a: Vec<sim::foreign::core::Core>, b: Vec<Option<usize>>) -> sim::foreign::assignment::Cores { sim::foreign::assignment::Cores::new(a, b) }
fn sim_foreign_assignment_Cores_error<'s>(a: &'s sim::foreign::assignment::Cores) -> Option<&'s sim::foreign::core::CoreError> { sim::foreign::assignment::Cores::error(a) }
fn sim_foreign_assignment_Cores_evidence<'s>(a: &'s sim::foreign::assignment::Cores) -> check::Evidence { sim::foreign::assignment::Cores::evidence(a) }
fn sim_foreign_assignment_Cores_fit<'s>(a: &'s sim::foreign::assignment::Cores, b: &scenario::plan::Plan) -> scenario::plan::Plan { sim::foreign::assignment::Cores::fit(a, b) }
fn sim_foreign_assignment_Cores_refuse<'s>(a: &'s sim::foreign::assignment::Cores, b: &scenario::plan::Plan) -> Option<String> { sim::foreign::assignment::Cores::refuse(a, b) }
fn sim_foreign_assignment_Cores_traits(it: sim::foreign::assignment::Cores) -> impl Debug { it }
fn sim_foreign_assignment_ForeignNodes<'c>(it: &sim::foreign::assignment::ForeignNodes<'c>) { match it { sim::foreign::assignment::ForeignNodes { evidence, .. } => { let _: *const check::Evidence = evidence; } } }
fn sim_foreign_assignment_ForeignNodes_are_taken<'s>(a: &'s sim::foreign::assignment::ForeignNodes<'_>) -> bool { sim::foreign::assignment::ForeignNodes::are_taken(a) }
fn sim_foreign_assignment_ForeignNodes_none<'c>() -> sim::foreign::assignment::ForeignNodes<'c> { sim::foreign::assignment::ForeignNodes::none() }
fn sim_foreign_assignment_ForeignNodes_new<'c>(a: &'c mut sim::foreign::assignment::Cores, b: usize) -> sim::foreign::assignment::ForeignNodes<'c> { sim::foreign::assignment::ForeignNodes::new(a, b) }
fn sim_foreign_assignment_ForeignNodes_hello<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId) -> Option<&'s sim::foreign::messages::Hello> { sim::foreign::assignment::ForeignNodes::hello(a, b) }
fn sim_foreign_assignment_ForeignNodes_is_log_end_told<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId) -> bool { sim::foreign::assignment::ForeignNodes::is_log_end_told(a, b) }
fn sim_foreign_assignment_ForeignNodes_has_any<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>) -> bool { sim::foreign::assignment::ForeignNodes::has_any(a) }
fn sim_foreign_assignment_ForeignNodes_ask<'s, 'c>(a: &'s mut sim::foreign::assignment::ForeignNodes<'c>, b: (sim::HostId, u32), c: u64, d: &sim::foreign::messages::Message<'_>) { sim::foreign::assignment::ForeignNodes::ask(a, b, c, d) }
fn sim_foreign_assignment_ForeignNodes_have_questions<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>) -> bool { sim::foreign::assignment::ForeignNodes::have_questions(a) }
async fn sim_foreign_assignment_ForeignNodes_next_answer<'s, 'c>(a: &'s mut sim::foreign::assignment::ForeignNodes<'c>) -> Option<(sim::foreign::assignment::Question, Result<(sim::foreign::messages::Answer, u32), sim::foreign::core::CoreError>)> { sim::foreign::assignment::ForeignNodes::next_answer(a).await }
fn sim_foreign_assignment_ForeignNodes_breaks<'s, 'c>(a: &'s mut sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId, c: sim::foreign::core::Rule, d: &str) -> sim::foreign::core::CoreError { sim::foreign::assignment::ForeignNodes::breaks(a, b, c, d) }
fn sim_foreign_assignment_ForeignNodes_is_alive<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId) -> bool { sim::foreign::assignment::ForeignNodes::is_alive(a, b) }
async fn sim_foreign_assignment_ForeignNodes_end<'s, 'c>(a: &'s mut sim::foreign::assignment::ForeignNodes<'c>) -> Result<(), sim::foreign::core::CoreError> { sim::foreign::assignment::ForeignNodes::end(a).await }
fn sim_foreign_assignment_ForeignNodes_file<'s, 'c>(a: &'s mut sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId, c: &str) -> log::FileName { sim::foreign::assignment::ForeignNodes::file(a, b, c) }
fn sim_foreign_assignment_ForeignNodes_name<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId, c: log::FileName) -> String { sim::foreign::assignment::ForeignNodes::name(a, b, c) }
fn sim_foreign_assignment_ForeignNodes_path<'s, 'c>(a: &'s sim::foreign::assignment::ForeignNodes<'c>, b: sim::HostId, c: log::FileName) -> String { sim::foreign::assignment::ForeignNodes::path(a, b, c) }
fn sim_foreign_assignment_ForeignNodes_traits<'c>(it: sim::foreign::assignment::ForeignNodes<'c>) -> impl Debug { it }
fn sim_foreign_assignment_Question(it: &sim::foreign::assignment::Question) { match it { sim::foreign::assignment::Question { host, incarnation, kind, now, .. } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; let _: *const &'static str = kind; let _: *const u64 = now; } } }
fn sim_foreign_assignment_Question_traits(it: sim::foreign::assignment::Question) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_assignment_Seats<'c>(it: sim::foreign::assignment::Seats<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
const _: u32 = sim::foreign::assignment::WORLD;
fn sim_foreign_assignment_settings(a: &scenario::plan::Plan, b: sim::HostId) -> std::collections::BTreeMap<&str, sim::foreign::messages::Setting> { sim::foreign::assignment::settings(a, b) }
fn sim_foreign_core_Core_open(a: sim::foreign::core::Pipe) -> Result<sim::foreign::core::Core, sim::foreign::core::CoreError> { sim::foreign::core::Core::open(a) }
async fn sim_foreign_core_Core_ask<'s>(a: &'s mut sim::foreign::core::Core, b: Vec<u8>) -> Result<(sim::foreign::messages::Answer, u32), sim::foreign::core::CoreError> { sim::foreign::core::Core::ask(a, b).await }
fn sim_foreign_core_Core_broken<'s>(a: &'s sim::foreign::core::Core, b: sim::foreign::core::Rule, c: &str) -> sim::foreign::core::CoreError { sim::foreign::core::Core::broken(a, b, c) }
fn sim_foreign_core_CoreError(it: &sim::foreign::core::CoreError) { match it { sim::foreign::core::CoreError::Silent(f0) => { let _: *const String = f0; }, sim::foreign::core::CoreError::Broken(f0, f1) => { let _: *const sim::foreign::core::Rule = f0; let _: *const String = f1; } } }
fn sim_foreign_core_CoreError_traits(it: sim::foreign::core::CoreError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_core_Pipe(it: sim::foreign::core::Pipe) -> Box<dyn FnMut(&[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>>> { it }
fn sim_foreign_core_Rule_broken(a: sim::foreign::core::Rule, b: impl std::fmt::Display) -> sim::foreign::core::CoreError { sim::foreign::core::Rule::broken(a, b) }
fn sim_foreign_core_Trouble(it: sim::foreign::core::Trouble) -> sim::foreign::core::CoreError { it }
fn sim_foreign_node_Foreign(it: &sim::foreign::node::Foreign) { match it { sim::foreign::node::Foreign { has_facts, is_announced, is_recovering, next, is_blocked, is_asked, behind, inbox, syncs, gateway, told, peers, opened, .. } => { let _: *const bool = has_facts; let _: *const bool = is_announced; let _: *const bool = is_recovering; let _: *const Option<time::Instant> = next; let _: *const bool = is_blocked; let _: *const bool = is_asked; let _: *const std::collections::VecDeque<sim::foreign::messages::Output> = behind; let _: *const std::collections::VecDeque<(node::Input, Option<sim::HostId>)> = inbox; let _: *const u64 = syncs; let _: *const node::Gateway = gateway; let _: *const Option<sim::foreign::node::ToldRecords> = told; let _: *const std::collections::BTreeMap<sim::HostId, sim::foreign::node::Peer> = peers; let _: *const u64 = opened; } } }
fn sim_foreign_node_Foreign_new(a: &node::config::Config, b: node::Gateway) -> sim::foreign::node::Foreign { sim::foreign::node::Foreign::new(a, b) }
fn sim_foreign_seats_Cores(it: sim::foreign::seats::Cores) -> sim::foreign::assignment::Cores { it }
fn sim_foreign_seats_ForeignNodes<'c>(it: sim::foreign::seats::ForeignNodes<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_seats_Question(it: sim::foreign::seats::Question) -> sim::foreign::assignment::Question { it }
fn sim_foreign_seats_Seats<'c>(it: sim::foreign::seats::Seats<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_host_Boot(it: &sim::host::Boot) { match it { sim::host::Boot { format, recovery, repairs } => { let _: *const std::collections::VecDeque<log::FileOp> = format; let _: *const Option<log::recovery::Recovery> = recovery; let _: *const u64 = repairs; } } }
fn sim_host_Loads_begin<'s>(a: &'s mut sim::host::Loads, b: log::LoadId, c: log::FileRange) -> u32 { sim::host::Loads::begin(a, b, c) }
fn sim_host_Loads_end<'s>(a: &'s mut sim::host::Loads, b: u32) -> (log::LoadId, log::FileRange) { sim::host::Loads::end(a, b) }
fn sim_host_State_traits(it: sim::host::State) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_WorkCounter_effort<'s>(a: &'s sim::host::WorkCounter) -> check::Effort { sim::host::WorkCounter::effort(a) }
fn sim_host_WorkCounter_done<'s>(a: &'s sim::host::WorkCounter, b: &scenario::plan::Plan) -> check::Effort { sim::host::WorkCounter::done(a, b) }
fn sim_host_connects_max(a: &scenario::plan::Plan) -> u64 { sim::host::connects_max(a) }
fn sim_host_liberties(a: &scenario::plan::Plan) -> sim::image::CrashModel { sim::host::liberties(a) }
fn sim_marks_Marks_begin_boot<'s>(a: &'s mut sim::marks::Marks) { sim::marks::Marks::begin_boot(a) }
fn sim_marks_Marks_follow<'s>(a: &'s mut sim::marks::Marks, b: &log::FileOp, c: &sim::disk::Disk) { sim::marks::Marks::follow(a, b, c) }
fn sim_nemesis_Nemesis(it: &sim::nemesis::Nemesis) { match it { sim::nemesis::Nemesis { .. } => () } }
fn sim_nemesis_Nemesis_new(a: &scenario::plan::Plan, b: &sim::decide::Decider) -> sim::nemesis::Nemesis { sim::nemesis::Nemesis::new(a, b) }
fn sim_nemesis_Nemesis_under_way<'s>(a: &'s sim::nemesis::Nemesis) -> usize { sim::nemesis::Nemesis::under_way(a) }
fn sim_nemesis_Nemesis_stop<'s>(a: &'s mut sim::nemesis::Nemesis) { sim::nemesis::Nemesis::stop(a) }
fn sim_nemesis_Nemesis_traits(it: sim::nemesis::Nemesis) -> impl Debug { it }
fn sim_network_Arrival(it: &sim::network::Arrival) { match it { sim::network::Arrival { host, from, connection, parcel } => { let _: *const sim::HostId = host; let _: *const sim::HostId = from; let _: *const protocol::ConnectionId = connection; let _: *const sim::connections::Packet = parcel; } } }
fn sim_network_Network_send<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: protocol::ConnectionId, e: sim::connections::Packet) { sim::network::Network::send(a, b, c, d, e) }
fn sim_network_Network_heal<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: sim::HostId) { sim::network::Network::heal(a, b, c, d) }
fn sim_network_Network_heal_all<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: impl Fn(sim::HostId, sim::HostId) -> bool) { sim::network::Network::heal_all(a, b, c) }
fn sim_network_Packet(it: sim::network::Packet) -> sim::connections::Packet { it }
fn sim_network_Parcel(it: sim::network::Parcel) -> sim::connections::Packet { it }
fn sim_peer_requests_Heard(it: &sim::peer_requests::Heard) { match it { sim::peer_requests::Heard::Asked(f0) => { let _: *const std::rc::Rc<node::overhear::Overheard> = f0; }, sim::peer_requests::Heard::Answered(f0, f1) => { let _: *const std::rc::Rc<node::overhear::Overheard> = f0; let _: *const std::rc::Rc<raft::message::Response> = f1; }, sim::peer_requests::Heard::Nothing => () } }
fn sim_peer_requests_Heard_request<'s>(a: &'s sim::peer_requests::Heard) -> Option<std::rc::Rc<node::overhear::Overheard>> { sim::peer_requests::Heard::request(a) }
fn sim_peer_requests_Heard_describe<'s>(a: &'s sim::peer_requests::Heard, b: &[u8]) -> String { sim::peer_requests::Heard::describe(a, b) }
fn sim_peer_requests_Heard_into_decoded(a: sim::peer_requests::Heard) -> Option<node::overhear::DecodedFrame> { sim::peer_requests::Heard::into_decoded(a) }
fn sim_peer_requests_Heard_traits(it: sim::peer_requests::Heard) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_peer_requests_PeerMessage(it: sim::peer_requests::PeerMessage) -> sim::peer_requests::Heard { it }
fn sim_peer_requests_PeerRequests_hear<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId, c: protocol::ConnectionId, d: &bytes::Bytes) -> sim::peer_requests::Heard { sim::peer_requests::PeerRequests::hear(a, b, c, d) }
fn sim_peer_requests_PeerRequests_delivered<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId, c: protocol::ConnectionId, d: std::rc::Rc<node::overhear::Overheard>) { sim::peer_requests::PeerRequests::delivered(a, b, c, d) }
fn sim_run_Finished(it: sim::run::Finished) -> sim::Finished { it }
fn sim_run_not_run(a: &scenario::plan::Plan, b: sim::foreign::core::CoreError) -> sim::Finished { sim::run::not_run(a, b) }
fn sim_run_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { sim::run::run(a, b) }
fn sim_run_run_full_with(a: &scenario::FullPlan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run::run_full_with(a, b, c, d) }
fn sim_run_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { sim::run::run_while(a, b, c) }
fn sim_run_run_with(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run::run_with(a, b, c, d) }
fn sim_run_run_with_properties(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: Vec<Box<dyn check::Property<check::Detailed>>>) -> sim::Finished { sim::run::run_with_properties(a, b, c) }
async fn sim_run_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run::take_turns(a, b, c, d).await }
fn sim_run_judge_Court(it: sim::run_judge::Court) -> sim::court::Court { it }
fn sim_run_judge_RunJudge(it: sim::run_judge::RunJudge) -> sim::court::Court { it }
fn sim_script_Script(it: &sim::script::Script) { match it { sim::script::Script { .. } => () } }
fn sim_script_Script_new(a: &scenario::plan::Plan, b: &sim::decide::Decider) -> sim::script::Script { sim::script::Script::new(a, b) }
fn sim_script_Script_is_done<'s>(a: &'s sim::script::Script) -> bool { sim::script::Script::is_done(a) }
fn sim_script_Script_keeps_down<'s>(a: &'s sim::script::Script, b: sim::HostId) -> bool { sim::script::Script::keeps_down(a, b) }
fn sim_script_Script_on_started<'s>(a: &'s mut sim::script::Script, b: sim::HostId) { sim::script::Script::on_started(a, b) }
fn sim_script_Script_keep_none_down<'s>(a: &'s mut sim::script::Script) { sim::script::Script::keep_none_down(a) }
fn sim_script_Script_status<'s>(a: &'s sim::script::Script) -> String { sim::script::Script::status(a) }
fn sim_script_Script_reached<'s>(a: &'s mut sim::script::Script, b: sim::HostId, c: Option<ids::Offset>, d: ids::Offset) { sim::script::Script::reached(a, b, c, d) }
fn sim_script_Script_knows_commit<'s>(a: &'s mut sim::script::Script, b: ids::Epoch) { sim::script::Script::knows_commit(a, b) }
fn sim_script_Script_first_commit<'s>(a: &'s sim::script::Script) -> Option<ids::Epoch> { sim::script::Script::first_commit(a) }
fn sim_script_Script_traits(it: sim::script::Script) -> impl Debug { it }
fn sim_settle_Settle(it: &sim::settle::Settle) { match it { sim::settle::Settle { .. } => () } }
fn sim_settle_Settle_new(a: &scenario::plan::Plan) -> sim::settle::Settle { sim::settle::Settle::new(a) }
fn sim_settle_Settle_has_begun<'s>(a: &'s sim::settle::Settle) -> bool { sim::settle::Settle::has_begun(a) }
fn sim_settle_Settle_is_over<'s>(a: &'s sim::settle::Settle) -> bool { sim::settle::Settle::is_over(a) }
fn sim_settle_Settle_took<'s>(a: &'s sim::settle::Settle) -> Option<std::time::Duration> { sim::settle::Settle::took(a) }
fn sim_settle_Settle_for_judge<'s>(a: &'s sim::settle::Settle) -> Option<check::Settle> { sim::settle::Settle::for_judge(a) }
fn sim_settle_Settle_traits(it: sim::settle::Settle) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_wiretap_Heard(it: sim::wiretap::Heard) -> sim::peer_requests::Heard { it }
fn sim_wiretap_PeerMessage(it: sim::wiretap::PeerMessage) -> sim::peer_requests::Heard { it }
fn sim_world_Happening(it: &sim::world::Happening) { match it { sim::world::Happening::Arrive { connection, lane } => { let _: *const u32 = connection; let _: *const u8 = lane; }, sim::world::Happening::Datagram { slot } => { let _: *const u32 = slot; }, sim::world::Happening::LaneTimeout { connection, lane } => { let _: *const u32 = connection; let _: *const u8 = lane; }, sim::world::Happening::ConnectTimeout { connection } => { let _: *const u32 = connection; }, sim::world::Happening::Timer { host } => { let _: *const sim::HostId = host; }, sim::world::Happening::ClientTimer { client } => { let _: *const u32 = client; }, sim::world::Happening::Disk { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Boot { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Load { host, incarnation, load } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; let _: *const u32 = load; }, sim::world::Happening::Restart { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Continue { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Nemesis => (), sim::world::Happening::Relief { number } => { let _: *const u32 = number; }, sim::world::Happening::Lasted { number } => { let _: *const u32 = number; }, sim::world::Happening::Script => (), sim::world::Happening::Phase => () } }
fn sim_world_Happening_traits(it: sim::world::Happening) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_ScheduledEvent(it: sim::world::ScheduledEvent) -> sim::world::Happening { it }
fn sim_world_context_WorldContext<'a>(it: &sim::world::context::WorldContext<'a>) { match it { sim::world::context::WorldContext { now, queue, plan, fault_counts } => { let _: *const time::Instant = now; let _: *const &'a mut sim::queue::Queue<sim::world::Happening> = queue; let _: *const &'a scenario::plan::Plan = plan; let _: *const &'a mut sim::doses::Doses = fault_counts; } } }
fn sim_world_drills_Drills(it: sim::world::drills::Drills) -> sim::drills::Drills { it }
fn sim_world_enacted_Enacted_into_actions(a: sim::world::enacted::Enacted) -> Vec<sim::world::EnactedAction> { sim::world::enacted::Enacted::into_actions(a) }
fn sim_world_nemesis_Nemesis(it: sim::world::nemesis::Nemesis) -> sim::nemesis::Nemesis { it }
fn sim_world_script_Script(it: sim::world::script::Script) -> sim::script::Script { it }
fn sim_world_settle_Settle(it: sim::world::settle::Settle) -> sim::settle::Settle { it }
fn sim_world_world_ScheduledEvent(it: sim::world::world::ScheduledEvent) -> sim::world::Happening { it }
fn sim_world_world_World_with_seats<'p>(a: &'p scenario::plan::Plan, b: sim::recorder::Trace, c: sim::foreign::assignment::ForeignNodes<'p>) -> sim::world::world::World<'p> { sim::world::world::World::with_seats(a, b, c) }
fn sim_world_world_World_finish(a: sim::world::world::World<'_>) -> sim::Finished { sim::world::world::World::finish(a) }
fn sim_world_world_World_begin<'s>(a: &'s mut sim::world::world::World<'_>) { sim::world::world::World::begin(a) }
fn sim_world_world_World_largest_node<'s>(a: &'s sim::world::world::World<'_>) -> usize { sim::world::world::World::largest_node(a) }
fn sim_world_world_World_with_foreign_nodes<'p>(a: &'p scenario::plan::Plan, b: sim::recorder::Trace, c: sim::foreign::assignment::ForeignNodes<'p>) -> sim::world::world::World<'p> { sim::world::world::World::with_foreign_nodes(a, b, c) }
fn sim_world_world_World_with_full_plan<'p>(a: &'p scenario::FullPlan, b: sim::recorder::Trace) -> sim::world::world::World<'p> { sim::world::world::World::with_full_plan(a, b) }
fn sim_world_world_World_next<'s, 'p>(a: &'s sim::world::world::World<'p>) -> Option<(sim::world::Happening, Option<sim::HostId>)> { sim::world::world::World::next(a) }
