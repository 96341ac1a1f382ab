//! `kraftbed::ids` as released. Generated; never edit it.

use crate::*;

use kraftbed::ids::{self as _};
fn ids_DirectoryId(it: &ids::DirectoryId) { match it { ids::DirectoryId(f0) => { let _: *const [u8; 16] = f0; } } }
fn ids_DirectoryId_to_text(a: ids::DirectoryId) -> String { ids::DirectoryId::to_text(a) }
fn ids_DirectoryId_parse(a: &str) -> Option<ids::DirectoryId> { ids::DirectoryId::parse(a) }
fn ids_DirectoryId_traits(it: ids::DirectoryId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_Endpoint(it: &ids::Endpoint) { match it { ids::Endpoint { host, port } => { let _: *const std::sync::Arc<str> = host; let _: *const u16 = port; } } }
fn ids_Endpoint_new(a: &str, b: u16) -> ids::Endpoint { ids::Endpoint::new(a, b) }
fn ids_Endpoint_parse(a: &str) -> Option<ids::Endpoint> { ids::Endpoint::parse(a) }
fn ids_Endpoint_traits(it: ids::Endpoint) -> impl Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_Epoch(it: &ids::Epoch) { match it { ids::Epoch(f0) => { let _: *const u32 = f0; } } }
const fn ids_Epoch_ZERO() -> ids::Epoch { ids::Epoch::ZERO }
fn ids_Epoch_next(a: ids::Epoch) -> ids::Epoch { ids::Epoch::next(a) }
fn ids_Epoch_as_i32(a: ids::Epoch) -> i32 { ids::Epoch::as_i32(a) }
fn ids_Epoch_from_i32(a: i32) -> Option<ids::Epoch> { ids::Epoch::from_i32(a) }
fn ids_Epoch_traits(it: ids::Epoch) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_Listener(it: &ids::Listener) { match it { ids::Listener { name, endpoint } => { let _: *const std::sync::Arc<str> = name; let _: *const ids::Endpoint = endpoint; } } }
fn ids_Listener_traits(it: ids::Listener) -> impl Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_Offset(it: &ids::Offset) { match it { ids::Offset(f0) => { let _: *const u64 = f0; } } }
const fn ids_Offset_ZERO() -> ids::Offset { ids::Offset::ZERO }
fn ids_Offset_as_i64(a: ids::Offset) -> i64 { ids::Offset::as_i64(a) }
fn ids_Offset_from_i64(a: i64) -> Option<ids::Offset> { ids::Offset::from_i64(a) }
fn ids_Offset_traits(it: ids::Offset) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::ops::Add<u64> + std::ops::AddAssign<u64> + std::ops::Sub + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_ReplicaId(it: &ids::ReplicaId) { match it { ids::ReplicaId(f0) => { let _: *const u32 = f0; } } }
fn ids_ReplicaId_as_i32(a: ids::ReplicaId) -> i32 { ids::ReplicaId::as_i32(a) }
fn ids_ReplicaId_from_i32(a: i32) -> Option<ids::ReplicaId> { ids::ReplicaId::from_i32(a) }
fn ids_ReplicaId_traits(it: ids::ReplicaId) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_ReplicaKey(it: &ids::ReplicaKey) { match it { ids::ReplicaKey { id, directory } => { let _: *const ids::ReplicaId = id; let _: *const Option<ids::DirectoryId> = directory; } } }
fn ids_ReplicaKey_of(a: ids::ReplicaId) -> ids::ReplicaKey { ids::ReplicaKey::of(a) }
fn ids_ReplicaKey_admits<'s>(a: &'s ids::ReplicaKey, b: ids::ReplicaKey) -> bool { ids::ReplicaKey::admits(a, b) }
fn ids_ReplicaKey_traits(it: ids::ReplicaKey) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn ids_uuid_from_text(a: &str) -> Option<[u8; 16]> { ids::uuid_from_text(a) }
fn ids_uuid_to_text(a: [u8; 16]) -> String { ids::uuid_to_text(a) }
