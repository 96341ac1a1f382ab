//! `kit::facts` as released. Generated; never edit it.

use crate::*;

use kit::facts::{self as _};
fn facts_Entry(it: &facts::Entry) { match it { facts::Entry { .. } => () } }
fn facts_Entry_new(a: u64, b: Option<&[u8]>) -> facts::Entry { facts::Entry::new(a, b) }
fn facts_Entry_members(a: u64, b: facts::Members) -> facts::Entry { facts::Entry::members(a, b) }
fn facts_Entry_traits(it: facts::Entry) -> impl Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_Members(it: &facts::Members) { match it { facts::Members { voters, outgoing } => { let _: *const std::collections::BTreeSet<NodeId> = voters; let _: *const std::collections::BTreeSet<NodeId> = outgoing; } } }
fn facts_Members_traits(it: facts::Members) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_Role(it: &facts::Role) { match it { facts::Role::Follower => (), facts::Role::Prospective => (), facts::Role::Candidate => (), facts::Role::Leader => (), facts::Role::Resigned => () } }
fn facts_Role_traits(it: facts::Role) -> impl Clone + Copy + Default + PartialEq + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_SnapshotEvent(it: &facts::SnapshotEvent) { match it { facts::SnapshotEvent::Saved => (), facts::SnapshotEvent::Downloading => (), facts::SnapshotEvent::Abandoned => (), facts::SnapshotEvent::Installing => (), facts::SnapshotEvent::Installed => () } }
fn facts_SnapshotEvent_traits(it: facts::SnapshotEvent) -> impl Clone + Copy + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_Stored(it: &facts::Stored) { match it { facts::Stored { .. } => () } }
fn facts_Stored_vote(a: facts::Stored, b: u64, c: Option<NodeId>) -> facts::Stored { facts::Stored::vote(a, b, c) }
fn facts_Stored_entries(a: facts::Stored, b: u64, c: impl IntoIterator<Item = facts::Entry>) -> facts::Stored { facts::Stored::entries(a, b, c) }
fn facts_Stored_snapshot(a: facts::Stored, b: machine::Snapshot) -> facts::Stored { facts::Stored::snapshot(a, b) }
fn facts_Stored_start(a: facts::Stored, b: u64) -> facts::Stored { facts::Stored::start(a, b) }
fn facts_Stored_traits(it: facts::Stored) -> impl Default + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_View(it: &facts::View) { match it { facts::View { role, epoch, leader, vote, high_watermark, log_end } => { let _: *const facts::Role = role; let _: *const u64 = epoch; let _: *const Option<NodeId> = leader; let _: *const Option<NodeId> = vote; let _: *const u64 = high_watermark; let _: *const u64 = log_end; } } }
fn facts_View_traits(it: facts::View) -> impl Clone + Copy + Default + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn facts_cleaned(a: u64) { facts::cleaned(a) }
fn facts_members(a: facts::Members) { facts::members(a) }
fn facts_recovered(a: &facts::Stored) { facts::recovered(a) }
fn facts_snapshot(a: facts::SnapshotEvent, b: machine::Snapshot) { facts::snapshot(a, b) }
fn facts_stored(a: &str, b: &facts::Stored) { facts::stored(a, b) }
fn facts_view(a: facts::View) { facts::view(a) }
