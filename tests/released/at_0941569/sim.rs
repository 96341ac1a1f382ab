//! `kraftbed::sim` as released. Generated; never edit it.

use crate::*;

use kraftbed::sim::{self as _};
fn sim_Finished(it: &sim::Finished) { match it { sim::Finished { outcome, history, disks, decisions, actions, core_log } => { let _: *const outcome::Outcome = outcome; let _: *const Vec<history::Operation> = history; let _: *const Vec<Vec<(String, Vec<u8>)>> = disks; let _: *const scenario::plan::Decisions = decisions; let _: *const Vec<sim::world::EnactedAction> = actions; let _: *const String = core_log; } } }
fn sim_Finished_traits(it: sim::Finished) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_Holdings(it: sim::Holdings) -> sim::world::size::WorldSize { it }
fn sim_HostId(it: &sim::HostId) { match it { sim::HostId(f0) => { let _: *const u32 = f0; } } }
fn sim_HostId_index(a: sim::HostId) -> usize { sim::HostId::index(a) }
fn sim_HostId_traits(it: sim::HostId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = sim::NODES_MAX;
fn sim_RunOptions(it: sim::RunOptions) -> sim::run::RunOptions { it }
fn sim_World<'p>(it: sim::World<'p>) -> sim::world::world::World<'p> { it }
fn sim_WorldSize(it: sim::WorldSize) -> sim::world::size::WorldSize { it }
use kraftbed::sim::audit::{self as _};
use kraftbed::sim::boot::{self as _};
use kraftbed::sim::clients::{self as _};
use kraftbed::sim::clock::{self as _};
use kraftbed::sim::connections::{self as _};
use kraftbed::sim::court::{self as _};
use kraftbed::sim::coverage::{self as _};
use kraftbed::sim::decide::{self as _};
use kraftbed::sim::disk::{self as _};
use kraftbed::sim::doses::{self as _};
use kraftbed::sim::drills::{self as _};
use kraftbed::sim::examination::{self as _};
use kraftbed::sim::falls::{self as _};
use kraftbed::sim::fault_counts::{self as _};
use kraftbed::sim::foreign::{self as _};
use kraftbed::sim::holdings::{self as _};
use kraftbed::sim::host::{self as _};
use kraftbed::sim::image::{self as _};
use kraftbed::sim::marks::{self as _};
use kraftbed::sim::nemesis::{self as _};
use kraftbed::sim::network::{self as _};
fn sim_not_run(a: &scenario::plan::Plan, b: sim::foreign::core::CoreError) -> sim::Finished { sim::not_run(a, b) }
use kraftbed::sim::peer_requests::{self as _};
use kraftbed::sim::queue::{self as _};
use kraftbed::sim::recorder::{self as _};
use kraftbed::sim::rot::{self as _};
fn sim_run(a: &scenario::plan::Plan, b: sim::run::RunOptions) -> sim::Finished { sim::run(a, b) }
use kraftbed::sim::run::{self as _};
fn sim_run_full_with(a: &scenario::FullPlan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run_full_with(a, b, c, d) }
use kraftbed::sim::run_judge::{self as _};
fn sim_run_while(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: impl Fn() -> bool) -> sim::Finished { sim::run_while(a, b, c) }
fn sim_run_with(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::run_with(a, b, c, d) }
fn sim_run_with_properties(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: Vec<Box<dyn check::Property<check::Detailed>>>) -> sim::Finished { sim::run_with_properties(a, b, c) }
use kraftbed::sim::script::{self as _};
use kraftbed::sim::settle::{self as _};
use kraftbed::sim::shelf::{self as _};
use kraftbed::sim::storage::{self as _};
async fn sim_take_turns(a: &scenario::plan::Plan, b: sim::run::RunOptions, c: &mut sim::foreign::assignment::Cores, d: impl Fn() -> bool) -> sim::Finished { sim::take_turns(a, b, c, d).await }
use kraftbed::sim::wiretap::{self as _};
use kraftbed::sim::world::{self as _};
fn sim_clients_Clients(it: sim::clients::Clients) -> sim::world::clients::Clients { it }
fn sim_clock_Clock(it: &sim::clock::Clock) { match it { sim::clock::Clock { .. } => () } }
fn sim_clock_Clock_new(a: i64) -> sim::clock::Clock { sim::clock::Clock::new(a) }
fn sim_clock_Clock_drift_ppm<'s>(a: &'s sim::clock::Clock) -> i64 { sim::clock::Clock::drift_ppm(a) }
fn sim_clock_Clock_drift<'s>(a: &'s mut sim::clock::Clock, b: time::Instant, c: i64) { sim::clock::Clock::drift(a, b, c) }
fn sim_clock_Clock_drifts<'s>(a: &'s sim::clock::Clock) -> bool { sim::clock::Clock::drifts(a) }
fn sim_clock_Clock_jump<'s>(a: &'s mut sim::clock::Clock, b: i64) { sim::clock::Clock::jump(a, b) }
fn sim_clock_Clock_read<'s>(a: &'s sim::clock::Clock, b: time::Instant) -> time::Now { sim::clock::Clock::read(a, b) }
fn sim_clock_Clock_true_time<'s>(a: &'s sim::clock::Clock, b: time::Instant) -> time::Instant { sim::clock::Clock::true_time(a, b) }
fn sim_clock_Clock_traits(it: sim::clock::Clock) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_connections_Connection(it: &sim::connections::Connection) { match it { sim::connections::Connection { ends, lanes, is_accepted, is_in_backlog, awaited, .. } => { let _: *const [sim::connections::End; 2] = ends; let _: *const [sim::connections::Direction; 2] = lanes; let _: *const bool = is_accepted; let _: *const bool = is_in_backlog; let _: *const u32 = awaited; } } }
fn sim_connections_Connection_traits(it: sim::connections::Connection) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_connections_Connections(it: &sim::connections::Connections) { match it { sim::connections::Connections { .. } => () } }
fn sim_connections_Connections_open<'s>(a: &'s mut sim::connections::Connections, b: [sim::connections::End; 2]) -> u32 { sim::connections::Connections::open(a, b) }
fn sim_connections_Connections_served<'s>(a: &'s mut sim::connections::Connections, b: u32) { sim::connections::Connections::served(a, b) }
fn sim_connections_Connections_release<'s>(a: &'s mut sim::connections::Connections, b: u32) { sim::connections::Connections::release(a, b) }
fn sim_connections_Connections_in_order<'s>(a: &'s sim::connections::Connections) -> Vec<u32> { sim::connections::Connections::in_order(a) }
fn sim_connections_Connections_last_arrival<'s>(a: &'s sim::connections::Connections) -> Option<time::Instant> { sim::connections::Connections::last_arrival(a) }
fn sim_connections_Connections_half_open<'s>(a: &'s sim::connections::Connections, b: sim::HostId) -> usize { sim::connections::Connections::half_open(a, b) }
fn sim_connections_Connections_count<'s>(a: &'s sim::connections::Connections) -> usize { sim::connections::Connections::count(a) }
fn sim_connections_Connections_traits(it: sim::connections::Connections) -> impl Debug + Default + std::ops::Index<u32> + std::ops::IndexMut<u32> + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_connections_Direction(it: &sim::connections::Direction) { match it { sim::connections::Direction { last, in_flight, blocked, is_timing_out, is_broken } => { let _: *const time::Instant = last; let _: *const std::collections::VecDeque<sim::connections::Packet> = in_flight; let _: *const usize = blocked; let _: *const bool = is_timing_out; let _: *const bool = is_broken; } } }
fn sim_connections_Direction_traits(it: sim::connections::Direction) -> impl Debug + Default + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_connections_End(it: &sim::connections::End) { match it { sim::connections::End { host, id, is_open, is_held } => { let _: *const sim::HostId = host; let _: *const protocol::ConnectionId = id; let _: *const bool = is_open; let _: *const bool = is_held; } } }
fn sim_connections_End_traits(it: sim::connections::End) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_connections_Lane(it: sim::connections::Lane) -> sim::connections::Direction { it }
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
fn sim_coverage_Coverage(it: &sim::coverage::Coverage) { match it { sim::coverage::Coverage { .. } => () } }
fn sim_coverage_Coverage_noted<'s>(a: &'s mut sim::coverage::Coverage, b: &'static str) { sim::coverage::Coverage::noted(a, b) }
fn sim_coverage_Coverage_changed<'s>(a: &'s mut sim::coverage::Coverage, b: raft::view::RoleKind, c: raft::view::RoleKind) { sim::coverage::Coverage::changed(a, b, c) }
fn sim_coverage_Coverage_hit<'s>(a: &'s mut sim::coverage::Coverage, b: scenario::fault::FaultKind, c: raft::view::RoleKind) { sim::coverage::Coverage::hit(a, b, c) }
fn sim_coverage_Coverage_ended<'s>(a: &'s mut sim::coverage::Coverage, b: &node::node::Node) { sim::coverage::Coverage::ended(a, b) }
fn sim_coverage_Coverage_carries_out<'s>(a: &'s mut sim::coverage::Coverage, b: &log::FileOp, c: &sim::disk::Disk) { sim::coverage::Coverage::carries_out(a, b, c) }
fn sim_coverage_Coverage_recovered<'s>(a: &'s mut sim::coverage::Coverage, b: &[log::recovery::Cut]) { sim::coverage::Coverage::recovered(a, b) }
fn sim_coverage_Coverage_by_name<'s>(a: &'s sim::coverage::Coverage) -> impl Iterator<Item = (String, u64)> { sim::coverage::Coverage::by_name(a) }
fn sim_coverage_Coverage_traits(it: sim::coverage::Coverage) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_decide_Decider(it: &sim::decide::Decider) { match it { sim::decide::Decider { .. } => () } }
fn sim_decide_Decider_new(a: &scenario::plan::Plan, b: sim::recorder::Trace) -> sim::decide::Decider { sim::decide::Decider::new(a, b) }
fn sim_decide_Decider_stream<'s>(a: &'s sim::decide::Decider, b: &str) -> sim::decide::Stream { sim::decide::Decider::stream(a, b) }
fn sim_decide_Decider_decisions<'s>(a: &'s sim::decide::Decider) -> scenario::plan::Decisions { sim::decide::Decider::decisions(a) }
fn sim_decide_Decider_traits(it: sim::decide::Decider) -> impl Clone + Debug { it }
fn sim_decide_Stream(it: &sim::decide::Stream) { match it { sim::decide::Stream { .. } => () } }
fn sim_decide_Stream_turn_to<'s>(a: &'s mut sim::decide::Stream, b: impl FnOnce() -> String) { sim::decide::Stream::turn_to(a, b) }
fn sim_decide_Stream_decide<'s>(a: &'s mut sim::decide::Stream, b: scenario::plan::Choice, c: impl FnOnce(&mut prng::Prng) -> scenario::plan::Choice) -> scenario::plan::Choice { sim::decide::Stream::decide(a, b, c) }
fn sim_decide_Stream_between<'s>(a: &'s mut sim::decide::Stream, b: u64, c: u64) -> u64 { sim::decide::Stream::between(a, b, c) }
fn sim_decide_Stream_pause<'s>(a: &'s mut sim::decide::Stream, b: u64, c: u64) -> u64 { sim::decide::Stream::pause(a, b, c) }
fn sim_decide_Stream_maybe<'s>(a: &'s mut sim::decide::Stream, b: (u64, u64), c: u64, d: u64) -> Option<u64> { sim::decide::Stream::maybe(a, b, c, d) }
fn sim_decide_Stream_around_zero<'s>(a: &'s mut sim::decide::Stream, b: u32) -> i64 { sim::decide::Stream::around_zero(a, b) }
fn sim_decide_Stream_chance<'s>(a: &'s mut sim::decide::Stream, b: u64, c: u64) -> bool { sim::decide::Stream::chance(a, b, c) }
fn sim_decide_Stream_index<'s>(a: &'s mut sim::decide::Stream, b: usize) -> usize { sim::decide::Stream::index(a, b) }
fn sim_decide_Stream_some_index<'s>(a: &'s mut sim::decide::Stream, b: usize) -> Option<usize> { sim::decide::Stream::some_index(a, b) }
fn sim_decide_Stream_traits(it: sim::decide::Stream) -> impl Debug { it }
fn sim_decide_pick(a: &mut prng::Prng, b: u64, c: u64) -> u64 { sim::decide::pick(a, b, c) }
fn sim_disk_CacheMismatch(it: &sim::disk::CacheMismatch) { match it { sim::disk::CacheMismatch { .. } => () } }
fn sim_disk_CacheMismatch_traits(it: sim::disk::CacheMismatch) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_disk_Disk(it: &sim::disk::Disk) { match it { sim::disk::Disk { files, names, durable_names, pending, queue, current, causes } => { let _: *const sim::disk::Files = files; let _: *const litemap::LiteMap<log::FileName, sim::disk::FileNumber> = names; let _: *const litemap::LiteMap<log::FileName, sim::disk::FileNumber> = durable_names; let _: *const Vec<sim::disk::EntryChange> = pending; let _: *const log::queue::FileQueue = queue; let _: *const Option<log::queue::QueuedOp> = current; let _: *const std::collections::VecDeque<(log::DiskSeq, trace::EventId)> = causes; } } }
fn sim_disk_Disk_carry_out<'s>(a: &'s mut sim::disk::Disk, b: &log::FileOp) { sim::disk::Disk::carry_out(a, b) }
fn sim_disk_Disk_needs_space<'s>(a: &'s sim::disk::Disk, b: &log::FileOp) -> bool { sim::disk::Disk::needs_space(a, b) }
fn sim_disk_Disk_listing<'s>(a: &'s sim::disk::Disk) -> Vec<(log::FileName, u64)> { sim::disk::Disk::listing(a) }
fn sim_disk_Disk_last_segment<'s>(a: &'s sim::disk::Disk) -> Option<(log::FileName, sim::disk::FileNumber)> { sim::disk::Disk::last_segment(a) }
fn sim_disk_Disk_into_contents(a: sim::disk::Disk) -> Vec<(String, Vec<u8>)> { sim::disk::Disk::into_contents(a) }
fn sim_disk_Disk_into_files(a: sim::disk::Disk) -> Vec<(log::FileName, Vec<u8>)> { sim::disk::Disk::into_files(a) }
fn sim_disk_Disk_read<'s>(a: &'s sim::disk::Disk, b: log::FileRange) -> bytes::Bytes { sim::disk::Disk::read(a, b) }
fn sim_disk_Disk_load<'s>(a: &'s sim::disk::Disk, b: log::FileRange) -> Result<bytes::Bytes, log::Gone> { sim::disk::Disk::load(a, b) }
fn sim_disk_Disk_is_durable<'s>(a: &'s sim::disk::Disk, b: log::FileName, c: usize) -> bool { sim::disk::Disk::is_durable(a, b, c) }
fn sim_disk_Disk_cut_by<'s>(a: &'s sim::disk::Disk, b: log::FileName, c: u64) -> Option<bool> { sim::disk::Disk::cut_by(a, b, c) }
fn sim_disk_Disk_push<'s>(a: &'s mut sim::disk::Disk, b: log::queue::QueuedOp, c: Option<trace::EventId>) { sim::disk::Disk::push(a, b, c) }
fn sim_disk_Disk_cause<'s>(a: &'s sim::disk::Disk) -> Option<trace::EventId> { sim::disk::Disk::cause(a) }
fn sim_disk_Disk_complete<'s>(a: &'s mut sim::disk::Disk, b: log::DiskSeq) { sim::disk::Disk::complete(a, b) }
fn sim_disk_Disk_is_idle<'s>(a: &'s sim::disk::Disk) -> bool { sim::disk::Disk::is_idle(a) }
fn sim_disk_Disk_forget_queue<'s>(a: &'s mut sim::disk::Disk) { sim::disk::Disk::forget_queue(a) }
fn sim_disk_Disk_traits(it: sim::disk::Disk) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_disk_EntryChange(it: &sim::disk::EntryChange) { match it { sim::disk::EntryChange::Create(f0, f1) => { let _: *const log::FileName = f0; let _: *const sim::disk::FileNumber = f1; }, sim::disk::EntryChange::Rename(f0, f1, f2) => { let _: *const log::FileName = f0; let _: *const log::FileName = f1; let _: *const sim::disk::FileNumber = f2; }, sim::disk::EntryChange::Remove(f0) => { let _: *const log::FileName = f0; } } }
fn sim_disk_EntryChange_name<'s>(a: &'s sim::disk::EntryChange) -> log::FileName { sim::disk::EntryChange::name(a) }
fn sim_disk_EntryChange_directory<'s>(a: &'s sim::disk::EntryChange) -> log::layout::Directory { sim::disk::EntryChange::directory(a) }
fn sim_disk_EntryChange_apply<'s>(a: &'s sim::disk::EntryChange, b: &mut litemap::LiteMap<log::FileName, sim::disk::FileNumber>) { sim::disk::EntryChange::apply(a, b) }
fn sim_disk_EntryChange_traits(it: sim::disk::EntryChange) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_disk_File(it: &sim::disk::File) { match it { sim::disk::File { cache, platter_length, parted } => { let _: *const Vec<u8> = cache; let _: *const usize = platter_length; let _: *const Option<sim::disk::CacheMismatch> = parted; } } }
fn sim_disk_File_durable<'s>(a: &'s sim::disk::File) -> std::borrow::Cow<'s, [u8]> { sim::disk::File::durable(a) }
fn sim_disk_File_settle<'s>(a: &'s mut sim::disk::File, b: Vec<u8>) { sim::disk::File::settle(a, b) }
fn sim_disk_File_is_dirty<'s>(a: &'s sim::disk::File) -> bool { sim::disk::File::is_dirty(a) }
fn sim_disk_File_traits(it: sim::disk::File) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_disk_FileNumber(it: sim::disk::FileNumber) -> usize { it }
fn sim_disk_Files(it: &sim::disk::Files) { match it { sim::disk::Files { .. } => () } }
fn sim_disk_Files_count<'s>(a: &'s sim::disk::Files) -> usize { sim::disk::Files::count(a) }
fn sim_disk_Files_iter_mut<'s>(a: &'s mut sim::disk::Files) -> impl Iterator<Item = (sim::disk::FileNumber, &'s mut sim::disk::File)> { sim::disk::Files::iter_mut(a) }
fn sim_disk_Files_copy<'s>(a: &'s sim::disk::Files, b: impl Fn(sim::disk::FileNumber, &sim::disk::File) -> bool) -> sim::disk::Files { sim::disk::Files::copy(a, b) }
fn sim_disk_Files_traits(it: sim::disk::Files) -> impl Clone + Debug + Default + Send + Sync + std::ops::Index<usize> + std::ops::IndexMut<usize> + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_disk_Parted(it: sim::disk::Parted) -> sim::disk::CacheMismatch { it }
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
fn sim_foreign_Core(it: sim::foreign::Core) -> sim::foreign::core::Core { it }
fn sim_foreign_CoreError(it: sim::foreign::CoreError) -> sim::foreign::core::CoreError { it }
fn sim_foreign_Cores(it: sim::foreign::Cores) -> sim::foreign::assignment::Cores { it }
fn sim_foreign_Foreign(it: sim::foreign::Foreign) -> sim::foreign::node::Foreign { it }
fn sim_foreign_ForeignNodes<'c>(it: sim::foreign::ForeignNodes<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_Pipe(it: sim::foreign::Pipe) -> Box<dyn FnMut(&[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>>> { it }
fn sim_foreign_Rule(it: sim::foreign::Rule) -> sim::foreign::core::Rule { it }
fn sim_foreign_Seats<'c>(it: sim::foreign::Seats<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_Trouble(it: sim::foreign::Trouble) -> sim::foreign::core::CoreError { it }
use kraftbed::sim::foreign::assignment::{self as _};
use kraftbed::sim::foreign::blob::{self as _};
use kraftbed::sim::foreign::core::{self as _};
use kraftbed::sim::foreign::host::{self as _};
use kraftbed::sim::foreign::messages::{self as _};
use kraftbed::sim::foreign::node::{self as _};
use kraftbed::sim::foreign::reader::{self as _};
use kraftbed::sim::foreign::seats::{self as _};
use kraftbed::sim::foreign::turns::{self as _};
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
fn sim_foreign_blob_Blob(it: &sim::foreign::blob::Blob) { match it { sim::foreign::blob::Blob(f0) => { let _: *const bytes::Bytes = f0; } } }
fn sim_foreign_blob_Blob_parse(a: &[u8]) -> Option<sim::foreign::blob::Blob> { sim::foreign::blob::Blob::parse(a) }
fn sim_foreign_blob_Blob_write<'s>(a: &'s sim::foreign::blob::Blob, b: &mut Vec<u8>) { sim::foreign::blob::Blob::write(a, b) }
fn sim_foreign_blob_Blob_traits(it: sim::foreign::blob::Blob) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_blob_Blob_traits1<'de>(it: sim::foreign::blob::Blob) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_core_Core(it: &sim::foreign::core::Core) { match it { sim::foreign::core::Core { .. } => () } }
fn sim_foreign_core_Core_open(a: sim::foreign::core::Pipe) -> Result<sim::foreign::core::Core, sim::foreign::core::CoreError> { sim::foreign::core::Core::open(a) }
fn sim_foreign_core_Core_hello<'s>(a: &'s sim::foreign::core::Core) -> &'s sim::foreign::messages::Hello { sim::foreign::core::Core::hello(a) }
async fn sim_foreign_core_Core_ask<'s>(a: &'s mut sim::foreign::core::Core, b: Vec<u8>) -> Result<(sim::foreign::messages::Answer, u32), sim::foreign::core::CoreError> { sim::foreign::core::Core::ask(a, b).await }
fn sim_foreign_core_Core_broken<'s>(a: &'s sim::foreign::core::Core, b: sim::foreign::core::Rule, c: &str) -> sim::foreign::core::CoreError { sim::foreign::core::Core::broken(a, b, c) }
fn sim_foreign_core_Core_traits(it: sim::foreign::core::Core) -> impl Debug { it }
fn sim_foreign_core_CoreError(it: &sim::foreign::core::CoreError) { match it { sim::foreign::core::CoreError::Silent(f0) => { let _: *const String = f0; }, sim::foreign::core::CoreError::Broken(f0, f1) => { let _: *const sim::foreign::core::Rule = f0; let _: *const String = f1; } } }
fn sim_foreign_core_CoreError_traits(it: sim::foreign::core::CoreError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_core_Pipe(it: sim::foreign::core::Pipe) -> Box<dyn FnMut(&[u8]) -> std::task::Poll<Result<Vec<u8>, sim::foreign::core::CoreError>>> { it }
fn sim_foreign_core_Rule(it: &sim::foreign::core::Rule) { match it { sim::foreign::core::Rule::SpeakWhenAsked => (), sim::foreign::core::Rule::OneAnswerEach => (), sim::foreign::core::Rule::ValidJson => (), sim::foreign::core::Rule::SameAnswers => (), sim::foreign::core::Rule::NoClock => (), sim::foreign::core::Rule::Strangers => (), sim::foreign::core::Rule::FilesAreOutputs => (), sim::foreign::core::Rule::TicksWork => (), sim::foreign::core::Rule::ReferencesExist => (), sim::foreign::core::Rule::CompleteView => (), sim::foreign::core::Rule::EndsWithInput => () } }
fn sim_foreign_core_Rule_demand(a: sim::foreign::core::Rule) -> &'static str { sim::foreign::core::Rule::demand(a) }
fn sim_foreign_core_Rule_broken(a: sim::foreign::core::Rule, b: impl std::fmt::Display) -> sim::foreign::core::CoreError { sim::foreign::core::Rule::broken(a, b) }
fn sim_foreign_core_Rule_traits(it: sim::foreign::core::Rule) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_core_Trouble(it: sim::foreign::core::Trouble) -> sim::foreign::core::CoreError { it }
fn sim_foreign_core_difference(a: &[u8], b: &[u8]) -> (String, String) { sim::foreign::core::difference(a, b) }
fn sim_foreign_core_is_switch(a: &str) -> bool { sim::foreign::core::is_switch(a) }
fn sim_foreign_core_shown(a: &[u8]) -> String { sim::foreign::core::shown(a) }
fn sim_foreign_core_split_settings(a: &str) -> (&str, Vec<&str>) { sim::foreign::core::split_settings(a) }
fn sim_foreign_core_with_setting(a: &str, b: &str) -> String { sim::foreign::core::with_setting(a, b) }
fn sim_foreign_messages_Address(it: &sim::foreign::messages::Address) { match it { sim::foreign::messages::Address { world, node, now } => { let _: *const u32 = world; let _: *const Option<u32> = node; let _: *const Option<u64> = now; } } }
fn sim_foreign_messages_Address_traits(it: sim::foreign::messages::Address) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Answer(it: &sim::foreign::messages::Answer) { match it { sim::foreign::messages::Answer { kind, text, next, outputs } => { let _: *const Option<String> = kind; let _: *const Option<String> = text; let _: *const Option<u64> = next; let _: *const Vec<sim::foreign::messages::Output> = outputs; } } }
fn sim_foreign_messages_Answer_is_empty<'s>(a: &'s sim::foreign::messages::Answer) -> bool { sim::foreign::messages::Answer::is_empty(a) }
fn sim_foreign_messages_Answer_traits(it: sim::foreign::messages::Answer) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Answer_traits1<'de>(it: sim::foreign::messages::Answer) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Disk(it: &sim::foreign::messages::Disk) { match it { sim::foreign::messages::Disk::Blocking => () } }
fn sim_foreign_messages_Disk_traits(it: sim::foreign::messages::Disk) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Disk_traits1<'de>(it: sim::foreign::messages::Disk) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Fact(it: &sim::foreign::messages::Fact) { match it { sim::foreign::messages::Fact::Role => (), sim::foreign::messages::Fact::Epoch => (), sim::foreign::messages::Fact::Leader => (), sim::foreign::messages::Fact::Vote => (), sim::foreign::messages::Fact::HighWatermark => (), sim::foreign::messages::Fact::LogEnd => (), sim::foreign::messages::Fact::Voters => () } }
fn sim_foreign_messages_Fact_name(a: sim::foreign::messages::Fact) -> &'static str { sim::foreign::messages::Fact::name(a) }
fn sim_foreign_messages_Fact_traits(it: sim::foreign::messages::Fact) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Fact_traits1<'de>(it: sim::foreign::messages::Fact) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Facts(it: &sim::foreign::messages::Facts) { match it { sim::foreign::messages::Facts { role, epoch, leader, vote, high_watermark, log_end, voters } => { let _: *const Option<raft::view::RoleKind> = role; let _: *const Option<u32> = epoch; let _: *const Option<Option<u32>> = leader; let _: *const Option<Option<u32>> = vote; let _: *const Option<Option<u64>> = high_watermark; let _: *const Option<u64> = log_end; let _: *const Option<Vec<u32>> = voters; } } }
fn sim_foreign_messages_Facts_tell<'s>(a: &'s sim::foreign::messages::Facts, b: sim::foreign::messages::Fact) -> bool { sim::foreign::messages::Facts::tell(a, b) }
fn sim_foreign_messages_Facts_traits(it: sim::foreign::messages::Facts) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Facts_traits1<'de>(it: sim::foreign::messages::Facts) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Fields<'a>(it: &sim::foreign::messages::Fields<'a>) { match it { sim::foreign::messages::Fields::Nothing {  } => (), sim::foreign::messages::Fields::Hello { protocol } => { let _: *const u32 = protocol; }, sim::foreign::messages::Fields::Start(f0) => { let _: *const Box<sim::foreign::messages::Start<'a>> = f0; }, sim::foreign::messages::Fields::Message { src, bytes } => { let _: *const u32 = src; let _: *const sim::foreign::blob::Blob = bytes; }, sim::foreign::messages::Fields::Connection { connection } => { let _: *const i64 = connection; }, sim::foreign::messages::Fields::Frame { connection, bytes } => { let _: *const i64 = connection; let _: *const sim::foreign::blob::Blob = bytes; }, sim::foreign::messages::Fields::Append { msg_id, value } => { let _: *const u64 = msg_id; let _: *const sim::foreign::blob::Blob = value; }, sim::foreign::messages::Fields::Read { msg_id, offset, limit } => { let _: *const u64 = msg_id; let _: *const u64 = offset; let _: *const u64 = limit; } } }
fn sim_foreign_messages_Fields_traits<'a>(it: sim::foreign::messages::Fields<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Format(it: &sim::foreign::messages::Format) { match it { sim::foreign::messages::Format::Opaque => (), sim::foreign::messages::Format::Kafka => () } }
fn sim_foreign_messages_Format_traits(it: sim::foreign::messages::Format) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Format_traits1<'de>(it: sim::foreign::messages::Format) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Hello(it: &sim::foreign::messages::Hello) { match it { sim::foreign::messages::Hello { kind, protocol, name, version, wire, files, disk, operations, reads, records, view, observers, faults } => { let _: *const String = kind; let _: *const u32 = protocol; let _: *const String = name; let _: *const String = version; let _: *const sim::foreign::messages::Format = wire; let _: *const sim::foreign::messages::Format = files; let _: *const sim::foreign::messages::Disk = disk; let _: *const Vec<sim::foreign::messages::Operation> = operations; let _: *const sim::foreign::messages::Reads = reads; let _: *const sim::foreign::messages::Records = records; let _: *const Vec<sim::foreign::messages::Fact> = view; let _: *const bool = observers; let _: *const Vec<scenario::fault::FaultKind> = faults; } } }
fn sim_foreign_messages_Hello_traits(it: sim::foreign::messages::Hello) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Hello_traits1<'de>(it: sim::foreign::messages::Hello) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Message<'a>(it: &sim::foreign::messages::Message<'a>) { match it { sim::foreign::messages::Message { kind, to, fields } => { let _: *const &'static str = kind; let _: *const Option<sim::foreign::messages::Address> = to; let _: *const sim::foreign::messages::Fields<'a> = fields; } } }
fn sim_foreign_messages_Message_line<'s>(a: &'s sim::foreign::messages::Message<'_>) -> Vec<u8> { sim::foreign::messages::Message::line(a) }
fn sim_foreign_messages_Message_traits<'a>(it: sim::foreign::messages::Message<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Operation(it: &sim::foreign::messages::Operation) { match it { sim::foreign::messages::Operation::Append => (), sim::foreign::messages::Operation::Read => () } }
fn sim_foreign_messages_Operation_traits(it: sim::foreign::messages::Operation) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Operation_traits1<'de>(it: sim::foreign::messages::Operation) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Output(it: &sim::foreign::messages::Output) { match it { sim::foreign::messages::Output::Send { dest, bytes } => { let _: *const u32 = dest; let _: *const sim::foreign::blob::Blob = bytes; }, sim::foreign::messages::Output::Connect { connection, address } => { let _: *const i64 = connection; let _: *const String = address; }, sim::foreign::messages::Output::Frame { connection, bytes } => { let _: *const i64 = connection; let _: *const sim::foreign::blob::Blob = bytes; }, sim::foreign::messages::Output::Close { connection } => { let _: *const i64 = connection; }, sim::foreign::messages::Output::Write { file, at, bytes } => { let _: *const String = file; let _: *const u64 = at; let _: *const sim::foreign::blob::Blob = bytes; }, sim::foreign::messages::Output::Truncate { file, length } => { let _: *const String = file; let _: *const u64 = length; }, sim::foreign::messages::Output::Rename { file, to } => { let _: *const String = file; let _: *const String = to; }, sim::foreign::messages::Output::Remove { file } => { let _: *const String = file; }, sim::foreign::messages::Output::Sync { file } => { let _: *const String = file; }, sim::foreign::messages::Output::SyncNames {  } => (), sim::foreign::messages::Output::AppendOk { in_reply_to, offset } => { let _: *const u64 = in_reply_to; let _: *const u64 = offset; }, sim::foreign::messages::Output::ReadOk { in_reply_to, records, end } => { let _: *const u64 = in_reply_to; let _: *const Vec<(u64, sim::foreign::blob::Blob)> = records; let _: *const u64 = end; }, sim::foreign::messages::Output::Error { in_reply_to, code, text } => { let _: *const u64 = in_reply_to; let _: *const u32 = code; let _: *const String = text; }, sim::foreign::messages::Output::Applied { end, digest } => { let _: *const u64 = end; let _: *const u64 = digest; }, sim::foreign::messages::Output::View(f0) => { let _: *const sim::foreign::messages::Facts = f0; }, sim::foreign::messages::Output::Stopped {  } => (), sim::foreign::messages::Output::Crashed { text } => { let _: *const String = text; } } }
fn sim_foreign_messages_Output_traits(it: sim::foreign::messages::Output) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Output_traits1<'de>(it: sim::foreign::messages::Output) -> impl serde::de::Deserialize<'de> { it }
const _: u32 = sim::foreign::messages::PROTOCOL;
fn sim_foreign_messages_Reads(it: &sim::foreign::messages::Reads) { match it { sim::foreign::messages::Reads::Linearizable => (), sim::foreign::messages::Reads::Committed => () } }
fn sim_foreign_messages_Reads_traits(it: sim::foreign::messages::Reads) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Reads_traits1<'de>(it: sim::foreign::messages::Reads) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Records(it: &sim::foreign::messages::Records) { match it { sim::foreign::messages::Records::All => (), sim::foreign::messages::Records::New => () } }
fn sim_foreign_messages_Records_traits(it: sim::foreign::messages::Records) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Records_traits1<'de>(it: sim::foreign::messages::Records) -> impl serde::de::Deserialize<'de> { it }
fn sim_foreign_messages_Setting(it: &sim::foreign::messages::Setting) { match it { sim::foreign::messages::Setting::Time(f0) => { let _: *const u64 = f0; }, sim::foreign::messages::Setting::Switch(f0) => { let _: *const bool = f0; } } }
fn sim_foreign_messages_Setting_traits(it: sim::foreign::messages::Setting) -> impl Clone + Copy + Debug + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_messages_Start<'a>(it: &sim::foreign::messages::Start<'a>) { match it { sim::foreign::messages::Start { seed, voters, observers, settings, files, cluster_id, directory_id } => { let _: *const u64 = seed; let _: *const &'a [u32] = voters; let _: *const &'a [u32] = observers; let _: *const std::collections::BTreeMap<&'a str, sim::foreign::messages::Setting> = settings; let _: *const std::collections::BTreeMap<String, sim::foreign::blob::Blob> = files; let _: *const String = cluster_id; let _: *const String = directory_id; } } }
fn sim_foreign_messages_Start_traits<'a>(it: sim::foreign::messages::Start<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_node_Foreign(it: &sim::foreign::node::Foreign) { match it { sim::foreign::node::Foreign { has_facts, is_announced, is_recovering, next, is_blocked, is_asked, behind, inbox, syncs, gateway, told, peers, opened, .. } => { let _: *const bool = has_facts; let _: *const bool = is_announced; let _: *const bool = is_recovering; let _: *const Option<time::Instant> = next; let _: *const bool = is_blocked; let _: *const bool = is_asked; let _: *const std::collections::VecDeque<sim::foreign::messages::Output> = behind; let _: *const std::collections::VecDeque<(node::Input, Option<sim::HostId>)> = inbox; let _: *const u64 = syncs; let _: *const node::Gateway = gateway; let _: *const Option<sim::foreign::node::ToldRecords> = told; let _: *const std::collections::BTreeMap<sim::HostId, sim::foreign::node::Peer> = peers; let _: *const u64 = opened; } } }
fn sim_foreign_node_Foreign_new(a: &node::config::Config, b: node::Gateway) -> sim::foreign::node::Foreign { sim::foreign::node::Foreign::new(a, b) }
fn sim_foreign_node_Foreign_learn<'s>(a: &'s mut sim::foreign::node::Foreign, b: sim::foreign::messages::Facts) -> Result<Vec<raft::note::Note>, String> { sim::foreign::node::Foreign::learn(a, b) }
fn sim_foreign_node_Foreign_is_effect<'s>(a: &'s sim::foreign::node::Foreign, b: &sim::foreign::messages::Output) -> bool { sim::foreign::node::Foreign::is_effect(a, b) }
fn sim_foreign_node_Foreign_view<'s>(a: &'s sim::foreign::node::Foreign) -> raft::view::View<'s> { sim::foreign::node::Foreign::view(a) }
fn sim_foreign_node_Foreign_leader<'s>(a: &'s sim::foreign::node::Foreign, b: &[sim::foreign::messages::Fact]) -> Option<(ids::ReplicaId, ids::Epoch)> { sim::foreign::node::Foreign::leader(a, b) }
fn sim_foreign_node_Foreign_deadline<'s>(a: &'s sim::foreign::node::Foreign) -> Option<time::Instant> { sim::foreign::node::Foreign::deadline(a) }
fn sim_foreign_node_Foreign_is_busy<'s>(a: &'s sim::foreign::node::Foreign) -> bool { sim::foreign::node::Foreign::is_busy(a) }
fn sim_foreign_node_Foreign_traits(it: sim::foreign::node::Foreign) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_node_Peer(it: &sim::foreign::node::Peer) { match it { sim::foreign::node::Peer { connection, is_open, waiting } => { let _: *const protocol::ConnectionId = connection; let _: *const bool = is_open; let _: *const Vec<bytes::Bytes> = waiting; } } }
fn sim_foreign_node_Peer_traits(it: sim::foreign::node::Peer) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_node_ToldRecords(it: &sim::foreign::node::ToldRecords) { match it { sim::foreign::node::ToldRecords { .. } => () } }
fn sim_foreign_node_ToldRecords_asked<'s>(a: &'s mut sim::foreign::node::ToldRecords, b: u64, c: ids::Offset, d: u64) { sim::foreign::node::ToldRecords::asked(a, b, c, d) }
fn sim_foreign_node_ToldRecords_answer<'s>(a: &'s mut sim::foreign::node::ToldRecords, b: u64, c: Vec<(ids::Offset, bytes::Bytes)>) -> Result<Vec<(ids::Offset, bytes::Bytes)>, String> { sim::foreign::node::ToldRecords::answer(a, b, c) }
fn sim_foreign_node_ToldRecords_traits(it: sim::foreign::node::ToldRecords) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_foreign_reader_answer(a: &[u8]) -> Option<sim::foreign::messages::Answer> { sim::foreign::reader::answer(a) }
fn sim_foreign_seats_Cores(it: sim::foreign::seats::Cores) -> sim::foreign::assignment::Cores { it }
fn sim_foreign_seats_ForeignNodes<'c>(it: sim::foreign::seats::ForeignNodes<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
fn sim_foreign_seats_Question(it: sim::foreign::seats::Question) -> sim::foreign::assignment::Question { it }
fn sim_foreign_seats_Seats<'c>(it: sim::foreign::seats::Seats<'c>) -> sim::foreign::assignment::ForeignNodes<'c> { it }
const _: u32 = sim::foreign::seats::WORLD;
fn sim_foreign_seats_settings(a: &scenario::plan::Plan, b: sim::HostId) -> std::collections::BTreeMap<&str, sim::foreign::messages::Setting> { sim::foreign::seats::settings(a, b) }
fn sim_foreign_turns_in_turn<R: std::future::Future<Output = ()>>(a: impl IntoIterator<Item = R>) { sim::foreign::turns::in_turn(a) }
fn sim_foreign_turns_wait<R: std::future::Future>(a: R) -> R::Output { sim::foreign::turns::wait(a) }
fn sim_holdings_Holdings(it: sim::holdings::Holdings) -> sim::world::size::WorldSize { it }
fn sim_holdings_WorldSize(it: sim::holdings::WorldSize) -> sim::world::size::WorldSize { it }
fn sim_host_Boot(it: &sim::host::Boot) { match it { sim::host::Boot { format, recovery, repairs } => { let _: *const std::collections::VecDeque<log::FileOp> = format; let _: *const Option<log::recovery::Recovery> = recovery; let _: *const u64 = repairs; } } }
fn sim_host_Boot_traits(it: sim::host::Boot) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_CrashMoment(it: &sim::host::CrashMoment) { match it { sim::host::CrashMoment::AnySync => (), sim::host::CrashMoment::Tearing { sectors } => { let _: *const usize = sectors; } } }
fn sim_host_CrashMoment_traits(it: sim::host::CrashMoment) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_Deferred(it: &sim::host::Deferred) { match it { sim::host::Deferred::Disk => (), sim::host::Deferred::Boot => (), sim::host::Deferred::Load(f0) => { let _: *const u32 = f0; } } }
fn sim_host_Deferred_traits(it: sim::host::Deferred) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_Fall(it: sim::host::Fall) -> sim::host::PlannedCrash { it }
fn sim_host_Host(it: &sim::host::Host) { match it { sim::host::Host { id, clock, disk, marks, state, incarnation, starts, is_paused, continues_at, timer, stream, wipes, effort, disk_due, has_cut_log, dies_in_boot_after, falls_in_sync, loads, waiting } => { let _: *const sim::HostId = id; let _: *const sim::clock::Clock = clock; let _: *const sim::disk::Disk = disk; let _: *const sim::marks::Marks = marks; let _: *const sim::host::State = state; let _: *const u32 = incarnation; let _: *const u32 = starts; let _: *const bool = is_paused; let _: *const Option<time::Instant> = continues_at; let _: *const Option<time::Instant> = timer; let _: *const sim::decide::Stream = stream; let _: *const u64 = wipes; let _: *const sim::host::WorkCounter = effort; let _: *const time::Instant = disk_due; let _: *const bool = has_cut_log; let _: *const Option<(u64, scenario::fault::FaultKind)> = dies_in_boot_after; let _: *const Option<sim::host::PlannedCrash> = falls_in_sync; let _: *const sim::host::Loads = loads; let _: *const std::collections::VecDeque<sim::host::Deferred> = waiting; } } }
fn sim_host_Host_new(a: &scenario::plan::Plan, b: &sim::decide::Decider, c: sim::HostId) -> sim::host::Host { sim::host::Host::new(a, b, c) }
fn sim_host_Host_presence<'s>(a: &'s sim::host::Host) -> sim::network::HostState { sim::host::Host::presence(a) }
fn sim_host_Host_node<'s>(a: &'s sim::host::Host) -> Option<&'s node::node::Node> { sim::host::Host::node(a) }
fn sim_host_Host_view<'s>(a: &'s sim::host::Host) -> Option<raft::view::View<'s>> { sim::host::Host::view(a) }
fn sim_host_Host_role<'s>(a: &'s sim::host::Host) -> Option<raft::view::RoleKind> { sim::host::Host::role(a) }
fn sim_host_Host_deadline<'s>(a: &'s sim::host::Host) -> Option<time::Instant> { sim::host::Host::deadline(a) }
fn sim_host_Host_is_up<'s>(a: &'s sim::host::Host) -> bool { sim::host::Host::is_up(a) }
fn sim_host_Host_is_started<'s>(a: &'s sim::host::Host) -> bool { sim::host::Host::is_started(a) }
fn sim_host_Host_begin_boot<'s>(a: &'s mut sim::host::Host, b: &scenario::plan::Plan) { sim::host::Host::begin_boot(a, b) }
fn sim_host_Host_recovery_options<'s>(a: &'s sim::host::Host, b: &scenario::plan::Plan) -> log::recovery::RecoveryOptions { sim::host::Host::recovery_options(a, b) }
fn sim_host_Host_incarnation_prng<'s>(a: &'s sim::host::Host, b: &scenario::plan::Plan) -> prng::Prng { sim::host::Host::incarnation_prng(a, b) }
fn sim_host_Host_meta<'s>(a: &'s sim::host::Host, b: &scenario::plan::Plan) -> log::MetaProperties { sim::host::Host::meta(a, b) }
fn sim_host_Host_traits(it: sim::host::Host) -> impl Debug { it }
fn sim_host_Loads(it: &sim::host::Loads) { match it { sim::host::Loads { .. } => () } }
fn sim_host_Loads_begin<'s>(a: &'s mut sim::host::Loads, b: log::LoadId, c: log::FileRange) -> u32 { sim::host::Loads::begin(a, b, c) }
fn sim_host_Loads_end<'s>(a: &'s mut sim::host::Loads, b: u32) -> (log::LoadId, log::FileRange) { sim::host::Loads::end(a, b) }
fn sim_host_Loads_fill<'s>(a: &'s mut sim::host::Loads, b: u32, c: Result<bytes::Bytes, log::Gone>) { sim::host::Loads::fill(a, b, c) }
fn sim_host_Loads_take_early<'s>(a: &'s mut sim::host::Loads, b: u32) -> Option<Result<bytes::Bytes, log::Gone>> { sim::host::Loads::take_early(a, b) }
fn sim_host_Loads_count<'s>(a: &'s sim::host::Loads) -> usize { sim::host::Loads::count(a) }
fn sim_host_Loads_traits(it: sim::host::Loads) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_Moment(it: sim::host::Moment) -> sim::host::CrashMoment { it }
fn sim_host_PlannedCrash(it: &sim::host::PlannedCrash) { match it { sim::host::PlannedCrash { kind, moment, restart } => { let _: *const scenario::fault::FaultKind = kind; let _: *const sim::host::CrashMoment = moment; let _: *const sim::host::PlannedRestart = restart; } } }
fn sim_host_PlannedCrash_traits(it: sim::host::PlannedCrash) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_PlannedRestart(it: &sim::host::PlannedRestart) { match it { sim::host::PlannedRestart::Drawn => (), sim::host::PlannedRestart::After(f0) => { let _: *const std::time::Duration = f0; }, sim::host::PlannedRestart::ByStep => () } }
fn sim_host_PlannedRestart_traits(it: sim::host::PlannedRestart) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_State(it: &sim::host::State) { match it { sim::host::State::Down => (), sim::host::State::Dark => (), sim::host::State::Booting(f0) => { let _: *const Box<sim::host::Boot> = f0; }, sim::host::State::Up(f0) => { let _: *const Box<node::node::Node> = f0; }, sim::host::State::Foreign(f0) => { let _: *const Box<sim::foreign::node::Foreign> = f0; } } }
fn sim_host_State_traits(it: sim::host::State) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_Toil(it: sim::host::Toil) -> sim::host::WorkCounter { it }
fn sim_host_Waiting(it: sim::host::Waiting) -> sim::host::Deferred { it }
fn sim_host_WorkCounter(it: &sim::host::WorkCounter) { match it { sim::host::WorkCounter { .. } => () } }
fn sim_host_WorkCounter_effort<'s>(a: &'s sim::host::WorkCounter) -> check::Effort { sim::host::WorkCounter::effort(a) }
fn sim_host_WorkCounter_ticks<'s>(a: &'s mut sim::host::WorkCounter, b: time::Instant) -> u64 { sim::host::WorkCounter::ticks(a, b) }
fn sim_host_WorkCounter_stepped<'s>(a: &'s mut sim::host::WorkCounter, b: time::Instant, c: usize) { sim::host::WorkCounter::stepped(a, b, c) }
fn sim_host_WorkCounter_continues<'s>(a: &'s mut sim::host::WorkCounter, b: time::Instant) { sim::host::WorkCounter::continues(a, b) }
fn sim_host_WorkCounter_has_just_continued<'s>(a: &'s sim::host::WorkCounter, b: time::Instant) -> bool { sim::host::WorkCounter::has_just_continued(a, b) }
fn sim_host_WorkCounter_holds<'s>(a: &'s mut sim::host::WorkCounter, b: usize) { sim::host::WorkCounter::holds(a, b) }
fn sim_host_WorkCounter_spins<'s>(a: &'s mut sim::host::WorkCounter) { sim::host::WorkCounter::spins(a) }
fn sim_host_WorkCounter_connects<'s>(a: &'s mut sim::host::WorkCounter) { sim::host::WorkCounter::connects(a) }
fn sim_host_WorkCounter_done<'s>(a: &'s sim::host::WorkCounter, b: &scenario::plan::Plan) -> check::Effort { sim::host::WorkCounter::done(a, b) }
fn sim_host_WorkCounter_traits(it: sim::host::WorkCounter) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_host_client_listener(a: &scenario::plan::Plan, b: sim::HostId) -> ids::Listener { sim::host::client_listener(a, b) }
fn sim_host_connects_max(a: &scenario::plan::Plan) -> u64 { sim::host::connects_max(a) }
fn sim_host_crash_model(a: &scenario::plan::Plan) -> sim::image::CrashModel { sim::host::crash_model(a) }
fn sim_host_host_at(a: &ids::Endpoint, b: usize) -> Option<sim::HostId> { sim::host::host_at(a, b) }
fn sim_host_liberties(a: &scenario::plan::Plan) -> sim::image::CrashModel { sim::host::liberties(a) }
fn sim_host_listener(a: sim::HostId) -> ids::Listener { sim::host::listener(a) }
fn sim_host_node_config(a: &scenario::plan::Plan, b: sim::HostId) -> node::config::Config { sim::host::node_config(a, b) }
fn sim_image_CrashModel(it: &sim::image::CrashModel) { match it { sim::image::CrashModel { torn, sectors, entries } => { let _: *const bool = torn; let _: *const bool = sectors; let _: *const bool = entries; } } }
fn sim_image_CrashModel_traits(it: sim::image::CrashModel) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_image_Liberties(it: sim::image::Liberties) -> sim::image::CrashModel { it }
fn sim_image_Loss(it: &sim::image::Loss) { match it { sim::image::Loss { kinds } => { let _: *const Vec<scenario::fault::FaultKind> = kinds; } } }
fn sim_image_Loss_traits(it: sim::image::Loss) -> impl Clone + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = sim::image::SECTOR_BYTES;
fn sim_image_imagine(a: &sim::disk::Disk, b: ids::Offset, c: sim::image::CrashModel, d: &mut sim::decide::Stream) -> sim::disk::Disk { sim::image::imagine(a, b, c, d) }
fn sim_image_lose_power(a: &mut sim::disk::Disk, b: sim::image::CrashModel, c: &mut sim::decide::Stream) -> sim::image::Loss { sim::image::lose_power(a, b, c) }
fn sim_image_unsynced_sectors(a: &sim::disk::Disk) -> usize { sim::image::unsynced_sectors(a) }
fn sim_marks_DamagePoint(it: &sim::marks::DamagePoint) { match it { sim::marks::DamagePoint { segment, at } => { let _: *const ids::Offset = segment; let _: *const usize = at; } } }
fn sim_marks_DamagePoint_traits(it: sim::marks::DamagePoint) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_marks_Marks(it: &sim::marks::Marks) { match it { sim::marks::Marks { damage, .. } => { let _: *const check::Damage = damage; } } }
fn sim_marks_Marks_begin_boot<'s>(a: &'s mut sim::marks::Marks) { sim::marks::Marks::begin_boot(a) }
fn sim_marks_Marks_reread<'s>(a: &'s mut sim::marks::Marks, b: &sim::disk::Disk, c: &check::MarkLog) { sim::marks::Marks::reread(a, b, c) }
fn sim_marks_Marks_follow<'s>(a: &'s mut sim::marks::Marks, b: &log::FileOp, c: &sim::disk::Disk) { sim::marks::Marks::follow(a, b, c) }
fn sim_marks_Marks_rot<'s>(a: &'s mut sim::marks::Marks, b: &sim::disk::Disk, c: Option<sim::marks::DamagePoint>, d: &check::MarkLog) { sim::marks::Marks::rot(a, b, c, d) }
fn sim_marks_Marks_place<'s>(a: &'s sim::marks::Marks, b: usize) -> (ids::Offset, usize, usize) { sim::marks::Marks::place(a, b) }
fn sim_marks_Marks_complete<'s>(a: &'s mut sim::marks::Marks, b: &sim::disk::Disk) { sim::marks::Marks::complete(a, b) }
fn sim_marks_Marks_audit_from<'s>(a: &'s sim::marks::Marks) -> ids::Offset { sim::marks::Marks::audit_from(a) }
fn sim_marks_Marks_on_audited<'s>(a: &'s mut sim::marks::Marks) { sim::marks::Marks::on_audited(a) }
fn sim_marks_Marks_share<'s>(a: &'s mut sim::marks::Marks, b: &check::MarkLog) { sim::marks::Marks::share(a, b) }
fn sim_marks_Marks_unshared<'s>(a: &'s sim::marks::Marks) -> usize { sim::marks::Marks::unshared(a) }
fn sim_marks_Marks_view<'s>(a: &'s sim::marks::Marks) -> check::DiskView<'s> { sim::marks::Marks::view(a) }
fn sim_marks_Marks_traits(it: sim::marks::Marks) -> impl Debug + Default + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_marks_Rotten(it: sim::marks::Rotten) -> sim::marks::DamagePoint { it }
fn sim_nemesis_Nemesis(it: &sim::nemesis::Nemesis) { match it { sim::nemesis::Nemesis { .. } => () } }
fn sim_nemesis_Nemesis_new(a: &scenario::plan::Plan, b: &sim::decide::Decider) -> sim::nemesis::Nemesis { sim::nemesis::Nemesis::new(a, b) }
fn sim_nemesis_Nemesis_under_way<'s>(a: &'s sim::nemesis::Nemesis) -> usize { sim::nemesis::Nemesis::under_way(a) }
fn sim_nemesis_Nemesis_stop<'s>(a: &'s mut sim::nemesis::Nemesis) { sim::nemesis::Nemesis::stop(a) }
fn sim_nemesis_Nemesis_traits(it: sim::nemesis::Nemesis) -> impl Debug { it }
fn sim_network_Arrival(it: &sim::network::Arrival) { match it { sim::network::Arrival { host, from, connection, parcel } => { let _: *const sim::HostId = host; let _: *const sim::HostId = from; let _: *const protocol::ConnectionId = connection; let _: *const sim::connections::Packet = parcel; } } }
fn sim_network_Arrival_traits(it: sim::network::Arrival) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_network_FlowControl(it: &sim::network::FlowControl) { match it { sim::network::FlowControl::Hold => (), sim::network::FlowControl::Resume => () } }
fn sim_network_FlowControl_traits(it: sim::network::FlowControl) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_network_Hold(it: sim::network::Hold) -> sim::network::FlowControl { it }
fn sim_network_HostState(it: &sim::network::HostState) { match it { sim::network::HostState::Up => (), sim::network::HostState::Paused => (), sim::network::HostState::Down => (), sim::network::HostState::Dark => () } }
fn sim_network_HostState_traits(it: sim::network::HostState) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_network_Network(it: &sim::network::Network) { match it { sim::network::Network { delivered, .. } => { let _: *const u64 = delivered; } } }
fn sim_network_Network_mend<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: sim::HostId) { sim::network::Network::mend(a, b, c, d) }
fn sim_network_Network_mend_all<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: impl Fn(sim::HostId, sim::HostId) -> bool) { sim::network::Network::mend_all(a, b, c) }
fn sim_network_Network_host_continues<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId) { sim::network::Network::host_continues(a, b, c) }
fn sim_network_Network_datagram_receiver<'s>(a: &'s sim::network::Network, b: u32) -> Option<sim::HostId> { sim::network::Network::datagram_receiver(a, b) }
fn sim_network_Network_datagram<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: u32, d: sim::network::HostState) -> Option<sim::network::Arrival> { sim::network::Network::datagram(a, b, c, d) }
fn sim_network_Network_new(a: &scenario::plan::Plan, b: &sim::decide::Decider, c: usize) -> sim::network::Network { sim::network::Network::new(a, b, c) }
fn sim_network_Network_calm<'s>(a: &'s mut sim::network::Network, b: (std::time::Duration, std::time::Duration)) { sim::network::Network::calm(a, b) }
fn sim_network_Network_connect<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: protocol::ConnectionId, e: Option<sim::HostId>) { sim::network::Network::connect(a, b, c, d, e) }
fn sim_network_Network_send<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: protocol::ConnectionId, e: sim::connections::Packet) { sim::network::Network::send(a, b, c, d, e) }
fn sim_network_Network_close<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: protocol::ConnectionId) { sim::network::Network::close(a, b, c, d) }
fn sim_network_Network_connections<'s>(a: &'s sim::network::Network) -> usize { sim::network::Network::connections(a) }
fn sim_network_Network_has_late_packets<'s>(a: &'s sim::network::Network, b: time::Instant) -> bool { sim::network::Network::has_late_packets(a, b) }
fn sim_network_Network_peer<'s>(a: &'s sim::network::Network, b: sim::HostId, c: protocol::ConnectionId) -> Option<sim::HostId> { sim::network::Network::peer(a, b, c) }
fn sim_network_Network_hold<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: protocol::ConnectionId, e: sim::network::FlowControl) { sim::network::Network::hold(a, b, c, d, e) }
fn sim_network_Network_host_down<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: sim::network::HostState) { sim::network::Network::host_down(a, b, c, d) }
fn sim_network_Network_cut<'s>(a: &'s mut sim::network::Network, b: sim::HostId, c: sim::HostId) { sim::network::Network::cut(a, b, c) }
fn sim_network_Network_heal<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: sim::HostId, d: sim::HostId) { sim::network::Network::heal(a, b, c, d) }
fn sim_network_Network_heal_all<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: impl Fn(sim::HostId, sim::HostId) -> bool) { sim::network::Network::heal_all(a, b, c) }
fn sim_network_Network_reset_one<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: impl FnOnce(usize) -> usize) -> bool { sim::network::Network::reset_one(a, b, c) }
fn sim_network_Network_receiver<'s>(a: &'s sim::network::Network, b: u32, c: usize) -> sim::HostId { sim::network::Network::receiver(a, b, c) }
fn sim_network_Network_arrive<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: u32, d: usize, e: sim::network::HostState) -> Option<sim::network::Arrival> { sim::network::Network::arrive(a, b, c, d, e) }
fn sim_network_Network_lane_timeout<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: u32, d: usize) { sim::network::Network::lane_timeout(a, b, c, d) }
fn sim_network_Network_connect_timeout<'s>(a: &'s mut sim::network::Network, b: &mut sim::world::context::WorldContext<'_>, c: u32) { sim::network::Network::connect_timeout(a, b, c) }
fn sim_network_Network_traits(it: sim::network::Network) -> impl Debug { it }
fn sim_network_Packet(it: sim::network::Packet) -> sim::connections::Packet { it }
fn sim_network_Parcel(it: sim::network::Parcel) -> sim::connections::Packet { it }
fn sim_network_Presence(it: sim::network::Presence) -> sim::network::HostState { it }
fn sim_network_Scene<'a>(it: sim::network::Scene<'a>) -> sim::world::context::WorldContext<'a> { it }
fn sim_peer_requests_Heard(it: &sim::peer_requests::Heard) { match it { sim::peer_requests::Heard::Asked(f0) => { let _: *const std::rc::Rc<node::overhear::Overheard> = f0; }, sim::peer_requests::Heard::Answered(f0, f1) => { let _: *const std::rc::Rc<node::overhear::Overheard> = f0; let _: *const std::rc::Rc<raft::message::Response> = f1; }, sim::peer_requests::Heard::Nothing => () } }
fn sim_peer_requests_Heard_request<'s>(a: &'s sim::peer_requests::Heard) -> Option<std::rc::Rc<node::overhear::Overheard>> { sim::peer_requests::Heard::request(a) }
fn sim_peer_requests_Heard_describe<'s>(a: &'s sim::peer_requests::Heard, b: &[u8]) -> String { sim::peer_requests::Heard::describe(a, b) }
fn sim_peer_requests_Heard_into_decoded(a: sim::peer_requests::Heard) -> Option<node::overhear::DecodedFrame> { sim::peer_requests::Heard::into_decoded(a) }
fn sim_peer_requests_Heard_traits(it: sim::peer_requests::Heard) -> impl Clone + Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_peer_requests_PeerMessage(it: sim::peer_requests::PeerMessage) -> sim::peer_requests::Heard { it }
fn sim_peer_requests_PeerRequests(it: &sim::peer_requests::PeerRequests) { match it { sim::peer_requests::PeerRequests { .. } => () } }
fn sim_peer_requests_PeerRequests_new(a: node::translate::Names) -> sim::peer_requests::PeerRequests { sim::peer_requests::PeerRequests::new(a) }
fn sim_peer_requests_PeerRequests_hear<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId, c: protocol::ConnectionId, d: &bytes::Bytes) -> sim::peer_requests::Heard { sim::peer_requests::PeerRequests::hear(a, b, c, d) }
fn sim_peer_requests_PeerRequests_delivered<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId, c: protocol::ConnectionId, d: std::rc::Rc<node::overhear::Overheard>) { sim::peer_requests::PeerRequests::delivered(a, b, c, d) }
fn sim_peer_requests_PeerRequests_waiting<'s>(a: &'s sim::peer_requests::PeerRequests) -> usize { sim::peer_requests::PeerRequests::waiting(a) }
fn sim_peer_requests_PeerRequests_forget<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId) { sim::peer_requests::PeerRequests::forget(a, b) }
fn sim_peer_requests_PeerRequests_closed<'s>(a: &'s mut sim::peer_requests::PeerRequests, b: sim::HostId, c: protocol::ConnectionId) { sim::peer_requests::PeerRequests::closed(a, b, c) }
fn sim_peer_requests_PeerRequests_traits(it: sim::peer_requests::PeerRequests) -> impl Debug + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_peer_requests_Wiretap(it: sim::peer_requests::Wiretap) -> sim::peer_requests::PeerRequests { it }
fn sim_peer_requests_describe_answer(a: &[u8]) -> String { sim::peer_requests::describe_answer(a) }
fn sim_peer_requests_describe_request(a: &raft::message::Request) -> String { sim::peer_requests::describe_request(a) }
fn sim_queue_Queue<T>(it: &sim::queue::Queue<T>) { match it { sim::queue::Queue { .. } => () } }
fn sim_queue_Queue_new<T>(a: Option<sim::decide::Stream>) -> sim::queue::Queue<T> { sim::queue::Queue::new(a) }
fn sim_queue_Queue_push<'s, T>(a: &'s mut sim::queue::Queue<T>, b: time::Instant, c: T) { sim::queue::Queue::push(a, b, c) }
fn sim_queue_Queue_pop<'s, T>(a: &'s mut sim::queue::Queue<T>) -> Option<(time::Instant, T)> { sim::queue::Queue::pop(a) }
fn sim_queue_Queue_peek<'s, T>(a: &'s sim::queue::Queue<T>) -> Option<(time::Instant, &'s T)> { sim::queue::Queue::peek(a) }
fn sim_queue_Queue_len<'s, T>(a: &'s sim::queue::Queue<T>) -> usize { sim::queue::Queue::len(a) }
fn sim_queue_Queue_is_empty<'s, T>(a: &'s sim::queue::Queue<T>) -> bool { sim::queue::Queue::is_empty(a) }
fn sim_queue_Queue_traits<T: Debug>(it: sim::queue::Queue<T>) -> impl Debug { it }
fn sim_recorder_Recorder(it: &sim::recorder::Recorder) { match it { sim::recorder::Recorder { .. } => () } }
fn sim_recorder_Recorder_new(a: sim::recorder::Trace) -> sim::recorder::Recorder { sim::recorder::Recorder::new(a) }
fn sim_recorder_Recorder_is_on<'s>(a: &'s sim::recorder::Recorder) -> bool { sim::recorder::Recorder::is_on(a) }
fn sim_recorder_Recorder_caused_by<'s>(a: &'s mut sim::recorder::Recorder, b: Option<trace::EventId>) { sim::recorder::Recorder::caused_by(a, b) }
fn sim_recorder_Recorder_cause<'s>(a: &'s sim::recorder::Recorder) -> Option<trace::EventId> { sim::recorder::Recorder::cause(a) }
fn sim_recorder_Recorder_record<'s>(a: &'s mut sim::recorder::Recorder, b: time::Instant, c: trace::Place, d: impl FnOnce() -> trace::EventKind) -> Option<trace::EventId> { sim::recorder::Recorder::record(a, b, c, d) }
fn sim_recorder_Recorder_begin<'s>(a: &'s mut sim::recorder::Recorder, b: time::Instant, c: trace::Place, d: impl FnOnce() -> trace::EventKind) { sim::recorder::Recorder::begin(a, b, c, d) }
fn sim_recorder_Recorder_into_events(a: sim::recorder::Recorder) -> Vec<trace::Event> { sim::recorder::Recorder::into_events(a) }
fn sim_recorder_Recorder_events<'s>(a: &'s sim::recorder::Recorder) -> &'s [trace::Event] { sim::recorder::Recorder::events(a) }
fn sim_recorder_Recorder_traits(it: sim::recorder::Recorder) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_recorder_Trace(it: &sim::recorder::Trace) { match it { sim::recorder::Trace::Digest => (), sim::recorder::Trace::Recorded => () } }
fn sim_recorder_Trace_traits(it: sim::recorder::Trace) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_run_Finished(it: sim::run::Finished) -> sim::Finished { it }
fn sim_run_RunOptions(it: &sim::run::RunOptions) { match it { sim::run::RunOptions { trace, until, events_max } => { let _: *const sim::recorder::Trace = trace; let _: *const Option<time::Instant> = until; let _: *const Option<u64> = events_max; } } }
fn sim_run_RunOptions_traits(it: sim::run::RunOptions) -> impl Clone + Copy + Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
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
fn sim_settle_delay_max(a: &scenario::plan::Settings) -> std::time::Duration { sim::settle::delay_max(a) }
fn sim_settle_prompt(a: &scenario::plan::Plan) -> std::time::Duration { sim::settle::prompt(a) }
fn sim_wiretap_Heard(it: sim::wiretap::Heard) -> sim::peer_requests::Heard { it }
fn sim_wiretap_PeerMessage(it: sim::wiretap::PeerMessage) -> sim::peer_requests::Heard { it }
fn sim_wiretap_PeerRequests(it: sim::wiretap::PeerRequests) -> sim::peer_requests::PeerRequests { it }
fn sim_wiretap_Wiretap(it: sim::wiretap::Wiretap) -> sim::peer_requests::PeerRequests { it }
fn sim_wiretap_describe_answer(a: &[u8]) -> String { sim::wiretap::describe_answer(a) }
fn sim_wiretap_describe_request(a: &raft::message::Request) -> String { sim::wiretap::describe_request(a) }
const _: usize = sim::world::CLIENTS_MAX;
fn sim_world_EnactedAction(it: sim::world::EnactedAction) -> (time::Instant, scenario::plan::Action) { it }
fn sim_world_Happening(it: &sim::world::Happening) { match it { sim::world::Happening::Arrive { connection, lane } => { let _: *const u32 = connection; let _: *const u8 = lane; }, sim::world::Happening::Datagram { slot } => { let _: *const u32 = slot; }, sim::world::Happening::LaneTimeout { connection, lane } => { let _: *const u32 = connection; let _: *const u8 = lane; }, sim::world::Happening::ConnectTimeout { connection } => { let _: *const u32 = connection; }, sim::world::Happening::Timer { host } => { let _: *const sim::HostId = host; }, sim::world::Happening::ClientTimer { client } => { let _: *const u32 = client; }, sim::world::Happening::Disk { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Boot { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Load { host, incarnation, load } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; let _: *const u32 = load; }, sim::world::Happening::Restart { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Continue { host, incarnation } => { let _: *const sim::HostId = host; let _: *const u32 = incarnation; }, sim::world::Happening::Nemesis => (), sim::world::Happening::Relief { number } => { let _: *const u32 = number; }, sim::world::Happening::Lasted { number } => { let _: *const u32 = number; }, sim::world::Happening::Script => (), sim::world::Happening::Phase => () } }
fn sim_world_Happening_traits(it: sim::world::Happening) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_ScheduledEvent(it: sim::world::ScheduledEvent) -> sim::world::Happening { it }
fn sim_world_World<'p>(it: sim::world::World<'p>) -> sim::world::world::World<'p> { it }
fn sim_world_WorldSize(it: sim::world::WorldSize) -> sim::world::size::WorldSize { it }
use kraftbed::sim::world::awaited_role::{self as _};
use kraftbed::sim::world::boot::{self as _};
use kraftbed::sim::world::clients::{self as _};
use kraftbed::sim::world::context::{self as _};
use kraftbed::sim::world::crashes::{self as _};
use kraftbed::sim::world::drills::{self as _};
use kraftbed::sim::world::enacted::{self as _};
use kraftbed::sim::world::examination::{self as _};
use kraftbed::sim::world::files_at_rest::{self as _};
use kraftbed::sim::world::hits::{self as _};
use kraftbed::sim::world::impaired::{self as _};
use kraftbed::sim::world::nemesis::{self as _};
use kraftbed::sim::world::planned_crashes::{self as _};
use kraftbed::sim::world::rot::{self as _};
use kraftbed::sim::world::script::{self as _};
use kraftbed::sim::world::settle::{self as _};
use kraftbed::sim::world::size::{self as _};
use kraftbed::sim::world::storage::{self as _};
use kraftbed::sim::world::targets::{self as _};
use kraftbed::sim::world::world::{self as _};
fn sim_world_awaited_role_WaitingFault(it: &sim::world::awaited_role::WaitingFault) { match it { sim::world::awaited_role::WaitingFault { .. } => () } }
fn sim_world_awaited_role_WaitingFault_draw(a: u64, b: scenario::fault::FaultKind, c: &mut sim::decide::Stream) -> Option<sim::world::awaited_role::WaitingFault> { sim::world::awaited_role::WaitingFault::draw(a, b, c) }
fn sim_world_awaited_role_WaitingFault_traits(it: sim::world::awaited_role::WaitingFault) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_clients_Clients(it: &sim::world::clients::Clients) { match it { sim::world::clients::Clients { .. } => () } }
fn sim_world_clients_Clients_new(a: &scenario::plan::Plan, b: &sim::decide::Decider, c: usize) -> sim::world::clients::Clients { sim::world::clients::Clients::new(a, b, c) }
fn sim_world_clients_Clients_len<'s>(a: &'s sim::world::clients::Clients) -> usize { sim::world::clients::Clients::len(a) }
fn sim_world_clients_Clients_is_empty<'s>(a: &'s sim::world::clients::Clients) -> bool { sim::world::clients::Clients::is_empty(a) }
fn sim_world_clients_Clients_ended<'s>(a: &'s sim::world::clients::Clients) -> u64 { sim::world::clients::Clients::ended(a) }
fn sim_world_clients_Clients_unfinished<'s>(a: &'s sim::world::clients::Clients) -> u64 { sim::world::clients::Clients::unfinished(a) }
fn sim_world_clients_Clients_are_done<'s>(a: &'s sim::world::clients::Clients) -> bool { sim::world::clients::Clients::are_done(a) }
fn sim_world_clients_Clients_patience<'s>(a: &'s sim::world::clients::Clients) -> std::time::Duration { sim::world::clients::Clients::patience(a) }
fn sim_world_clients_Clients_answered<'s>(a: &'s sim::world::clients::Clients) -> time::Instant { sim::world::clients::Clients::answered(a) }
fn sim_world_clients_Clients_history<'s>(a: &'s sim::world::clients::Clients) -> &'s [history::Operation] { sim::world::clients::Clients::history(a) }
fn sim_world_clients_Clients_into_history(a: sim::world::clients::Clients) -> Vec<history::Operation> { sim::world::clients::Clients::into_history(a) }
fn sim_world_clients_Clients_traits(it: sim::world::clients::Clients) -> impl Debug { it }
fn sim_world_context_WorldContext<'a>(it: &sim::world::context::WorldContext<'a>) { match it { sim::world::context::WorldContext { now, queue, plan, fault_counts } => { let _: *const time::Instant = now; let _: *const &'a mut sim::queue::Queue<sim::world::Happening> = queue; let _: *const &'a scenario::plan::Plan = plan; let _: *const &'a mut sim::doses::Doses = fault_counts; } } }
fn sim_world_context_WorldContext_traits<'a>(it: sim::world::context::WorldContext<'a>) -> impl Debug { it }
fn sim_world_drills_Drills(it: sim::world::drills::Drills) -> sim::drills::Drills { it }
fn sim_world_enacted_Enacted(it: &sim::world::enacted::Enacted) { match it { sim::world::enacted::Enacted { .. } => () } }
fn sim_world_enacted_Enacted_new(a: sim::recorder::Trace) -> sim::world::enacted::Enacted { sim::world::enacted::Enacted::new(a) }
fn sim_world_enacted_Enacted_into_actions(a: sim::world::enacted::Enacted) -> Vec<sim::world::EnactedAction> { sim::world::enacted::Enacted::into_actions(a) }
fn sim_world_enacted_Enacted_traits(it: sim::world::enacted::Enacted) -> impl Debug + Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_enacted_EnactedAction(it: sim::world::enacted::EnactedAction) -> (time::Instant, scenario::plan::Action) { it }
const _: &[(scenario::fault::FaultKind, [u64; 6])] = sim::world::hits::HITS;
fn sim_world_impaired_Held<T>(it: &sim::world::impaired::Held<T>) { match it { sim::world::impaired::Held { .. } => () } }
fn sim_world_impaired_Held_traits<T>(it: sim::world::impaired::Held<T>) -> impl Send where T: Send { it }
fn sim_world_impaired_Held_traits1<T>(it: sim::world::impaired::Held<T>) -> impl Sync where T: Sync { it }
fn sim_world_impaired_Held_traits2<T>(it: sim::world::impaired::Held<T>) -> impl std::panic::UnwindSafe where T: std::panic::UnwindSafe { it }
fn sim_world_impaired_Held_traits3<T>(it: sim::world::impaired::Held<T>) -> impl std::panic::RefUnwindSafe where T: std::panic::RefUnwindSafe { it }
fn sim_world_impaired_Held_traits4<T: Clone>(it: sim::world::impaired::Held<T>) -> impl Clone { it }
fn sim_world_impaired_Held_traits5<T: Copy>(it: sim::world::impaired::Held<T>) -> impl Copy { it }
fn sim_world_impaired_Held_traits6<T: Debug>(it: sim::world::impaired::Held<T>) -> impl Debug { it }
fn sim_world_impaired_Impaired<T>(it: &sim::world::impaired::Impaired<T>) { match it { sim::world::impaired::Impaired { .. } => () } }
fn sim_world_impaired_Impaired_traits<T>(it: sim::world::impaired::Impaired<T>) -> impl Send where T: Send { it }
fn sim_world_impaired_Impaired_traits1<T>(it: sim::world::impaired::Impaired<T>) -> impl Sync where T: Sync { it }
fn sim_world_impaired_Impaired_traits2<T>(it: sim::world::impaired::Impaired<T>) -> impl std::panic::UnwindSafe where T: std::panic::UnwindSafe { it }
fn sim_world_impaired_Impaired_traits3<T>(it: sim::world::impaired::Impaired<T>) -> impl std::panic::RefUnwindSafe where T: std::panic::RefUnwindSafe { it }
fn sim_world_impaired_Impaired_traits4<T: Debug>(it: sim::world::impaired::Impaired<T>) -> impl Debug { it }
fn sim_world_impaired_Impaired_traits5<T>(it: sim::world::impaired::Impaired<T>) -> impl Default { it }
fn sim_world_impaired_Link(it: sim::world::impaired::Link) -> (sim::HostId, sim::HostId) { it }
fn sim_world_nemesis_Nemesis(it: sim::world::nemesis::Nemesis) -> sim::nemesis::Nemesis { it }
fn sim_world_script_Script(it: sim::world::script::Script) -> sim::script::Script { it }
fn sim_world_settle_Settle(it: sim::world::settle::Settle) -> sim::settle::Settle { it }
fn sim_world_settle_delay_max(a: &scenario::plan::Settings) -> std::time::Duration { sim::world::settle::delay_max(a) }
fn sim_world_settle_prompt(a: &scenario::plan::Plan) -> std::time::Duration { sim::world::settle::prompt(a) }
fn sim_world_size_Holdings(it: sim::world::size::Holdings) -> sim::world::size::WorldSize { it }
fn sim_world_size_WorldSize(it: &sim::world::size::WorldSize) { match it { sim::world::size::WorldSize { happenings, connections, requests, loads, nameless_files, faults, marks, entries } => { let _: *const usize = happenings; let _: *const usize = connections; let _: *const usize = requests; let _: *const usize = loads; let _: *const usize = nameless_files; let _: *const usize = faults; let _: *const usize = marks; let _: *const usize = entries; } } }
fn sim_world_size_WorldSize_traits(it: sim::world::size::WorldSize) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_targets_leaves_out_named(a: &scenario::plan::Target, b: &[(String, scenario::plan::Target)]) -> bool { sim::world::targets::leaves_out_named(a, b) }
const _: usize = sim::world::world::CLIENTS_MAX;
fn sim_world_world_ScheduledEvent(it: sim::world::world::ScheduledEvent) -> sim::world::Happening { it }
fn sim_world_world_World<'p>(it: &sim::world::world::World<'p>) { match it { sim::world::world::World { .. } => () } }
