//! `kit` as released. Generated; never edit it.

use crate::*;

#[derive(Debug)] struct Core_all;
impl Core for Core_all { type Request = (); fn hello() -> Hello { loop {} } fn extensions() -> Extensions { loop {} } fn start(_: Start) -> impl std::future::Future<Output = Self> + Send { async { loop {} } } fn on_request(self: &Self, _: Self::Request, _: network::Caller) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } fn append(self: &Self, _: Bytes) -> impl std::future::Future<Output = Result<u64, Failure>> + Send { async { loop {} } } fn read(self: &Self) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn change_voters(self: &Self, _: std::collections::BTreeSet<NodeId>) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn add_member(self: &Self, _: NodeId) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn remove_member(self: &Self, _: NodeId) -> impl std::future::Future<Output = Result<(), Failure>> + Send { async { loop {} } } fn resign(self: &Self) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } fn shutdown(self: &Self) -> impl std::future::Future<Output = ()> + Send { async { loop {} } } }
fn Extensions(it: &Extensions) { match it { Extensions { joins, disk_errors, limits, .. } => { let _: *const bool = joins; let _: *const bool = disk_errors; let _: *const std::collections::BTreeMap<&'static str, Limit> = limits; } } }
fn Extensions_traits(it: Extensions) -> impl Default + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn Limit(it: &Limit) { match it { Limit::Number(f0) => { let _: *const u64 = f0; }, Limit::Setting(f0) => { let _: *const &'static str = f0; }, _ => () } }
fn Limit_traits(it: Limit) -> impl Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
