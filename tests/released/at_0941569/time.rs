//! `kraftbed::time` as released. Generated; never edit it.

use crate::*;

use kraftbed::time::{self as _};
fn time_Instant(it: &time::Instant) { match it { time::Instant(f0) => { let _: *const u64 = f0; } } }
const fn time_Instant_ZERO() -> time::Instant { time::Instant::ZERO }
fn time_Instant_earliest<const N: usize>(a: [Option<time::Instant>; N]) -> Option<time::Instant> { time::Instant::earliest(a) }
fn time_Instant_since(a: time::Instant, b: time::Instant) -> std::time::Duration { time::Instant::since(a, b) }
fn time_Instant_saturating_sub(a: time::Instant, b: std::time::Duration) -> time::Instant { time::Instant::saturating_sub(a, b) }
fn time_Instant_traits(it: time::Instant) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Display + std::hash::Hash + std::ops::Add<std::time::Duration> + std::ops::AddAssign<std::time::Duration> + std::ops::Sub + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn time_Now(it: &time::Now) { match it { time::Now { monotonic, wall } => { let _: *const time::Instant = monotonic; let _: *const time::Timestamp = wall; } } }
fn time_Now_traits(it: time::Now) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn time_Timestamp(it: &time::Timestamp) { match it { time::Timestamp(f0) => { let _: *const i64 = f0; } } }
fn time_Timestamp_traits(it: time::Timestamp) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::hash::Hash + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
