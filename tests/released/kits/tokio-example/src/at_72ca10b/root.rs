//! `kit` as released. Generated; never edit it.

use crate::*;

fn Bytes(it: &Bytes) { match it { Bytes { .. } => () } }
fn Bytes_traits(it: Bytes) -> impl Clone + Debug + Default + Eq + PartialEq + Send + Sync + for<'f> From<&'f [u8]> + serde::Serialize + std::fmt::Display + std::ops::Deref + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Bytes_traits1<'de>(it: Bytes) -> impl serde::de::Deserialize<'de> { it }
#[derive(Debug)] struct Core_required;
impl Core for Core_required { type Request = (); fn hello() -> Hello { loop {} } fn start(_: Start) -> impl std::future::Future<Output = Self> + Send { async { loop {} } } fn on_request(self: &Self, _: Self::Request, _: network::Caller) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } fn append(self: &Self, _: Bytes) -> impl std::future::Future<Output = Result<u64, Failure>> + Send { async { loop {} } } fn read(self: &Self) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } }
#[derive(Debug)] struct Core_all;
impl Core for Core_all { type Request = (); fn hello() -> Hello { loop {} } fn start(_: Start) -> impl std::future::Future<Output = Self> + Send { async { loop {} } } fn on_request(self: &Self, _: Self::Request, _: network::Caller) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } fn append(self: &Self, _: Bytes) -> impl std::future::Future<Output = Result<u64, Failure>> + Send { async { loop {} } } fn read(self: &Self) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn change_voters(self: &Self, _: std::collections::BTreeSet<NodeId>) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn resign(self: &Self) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } fn shutdown(self: &Self) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } }
fn Fact(it: &Fact) { match it { Fact::Role => (), Fact::Epoch => (), Fact::Leader => (), Fact::Vote => (), Fact::HighWatermark => (), Fact::LogEnd => () } }
const fn Fact_ALL() -> [Fact; 6] { Fact::ALL }
fn Fact_traits(it: Fact) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Failure(it: &Failure) { match it { Failure::Refused => (), Failure::Unknown => (), Failure::Unsupported => () } }
fn Failure_traits(it: Failure) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Feature(it: &Feature) { match it { Feature::Log => (), Feature::Settings => (), Feature::Promises => (), Feature::BackgroundSyncs => (), Feature::TaskStalls => (), Feature::Entries => (), Feature::Labels => (), Feature::Snapshots => (), Feature::Members => (), Feature::MembersWhenApplied => (), Feature::JointChanges => (), Feature::InitialState => (), Feature::SeparateVoteWrites => (), Feature::ResumedLeadership => () } }
fn Feature_traits(it: Feature) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Hello(it: &Hello) { match it { Hello { name, version, libraries, reads, view, observers, faults, features, settings, promises, .. } => { let _: *const &'static str = name; let _: *const &'static str = version; let _: *const std::collections::BTreeMap<&'static str, &'static str> = libraries; let _: *const Reads = reads; let _: *const Vec<Fact> = view; let _: *const bool = observers; let _: *const Vec<&'static str> = faults; let _: *const Vec<Feature> = features; let _: *const std::collections::BTreeMap<&'static str, Setting> = settings; let _: *const std::collections::BTreeMap<&'static str, Vec<&'static str>> = promises; } } }
fn Hello_new(a: &'static str, b: &'static str) -> Hello { Hello::new(a, b) }
fn Hello_traits(it: Hello) -> impl Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn NodeId(it: NodeId) -> u64 { it }
fn Reads(it: &Reads) { match it { Reads::Linearizable => (), Reads::Committed => () } }
fn Reads_traits(it: Reads) -> impl Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Setting(it: &Setting) { match it { Setting::Switch(f0, f1) => { let _: *const bool = f0; let _: *const bool = f1; }, Setting::Number(f0, f1) => { let _: *const u64 = f0; let _: *const u64 = f1; } } }
const fn Setting_ON_OR_OFF() -> Setting { Setting::ON_OR_OFF }
const fn Setting_OFF() -> Setting { Setting::OFF }
fn Setting_traits(it: Setting) -> impl Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Start(it: &Start) { match it { Start { node, voters, observers, files, .. } => { let _: *const NodeId = node; let _: *const std::collections::BTreeSet<NodeId> = voters; let _: *const std::collections::BTreeSet<NodeId> = observers; let _: *const std::collections::BTreeMap<String, Bytes> = files; } } }
fn Start_number<'s>(a: &'s Start, b: &str) -> Option<u64> { Start::number(a, b) }
fn Start_is_on<'s>(a: &'s Start, b: &str) -> bool { Start::is_on(a, b) }
fn Start_election_timeout<'s>(a: &'s Start) -> std::time::Duration { Start::election_timeout(a) }
fn Start_traits(it: Start) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn serve<C: Core>() -> std::io::Result<()> { kit::serve::<C>() }
