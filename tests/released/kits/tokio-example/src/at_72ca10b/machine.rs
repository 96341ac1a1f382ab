//! `kit::machine` as released. Generated; never edit it.

use crate::*;

use kit::machine::{self as _};
fn machine_Snapshot(it: &machine::Snapshot) { match it { machine::Snapshot { end, epoch, .. } => { let _: *const u64 = end; let _: *const u64 = epoch; } } }
fn machine_Snapshot_traits(it: machine::Snapshot) -> impl Clone + Copy + Debug + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn machine_Snapshot_traits1<'de>(it: machine::Snapshot) -> impl serde::de::Deserialize<'de> { it }
fn machine_apply(a: u64, b: Option<Bytes>) { machine::apply(a, b) }
fn machine_end() -> u64 { machine::end() }
fn machine_restore(a: machine::Snapshot) { machine::restore(a) }
fn machine_snapshot(a: u64) -> machine::Snapshot { machine::snapshot(a) }
