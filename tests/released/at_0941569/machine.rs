//! `kraftbed::machine` as released. Generated; never edit it.

use crate::*;

use kraftbed::machine::{self as _};
fn machine_Command(it: machine::Command) -> machine::kv::Command { it }
fn machine_KvMachine(it: machine::KvMachine) -> machine::kv::KvMachine { it }
fn machine_LogMachine(it: machine::LogMachine) -> machine::log::LogMachine { it }
fn machine_MonotonicMachine(it: machine::MonotonicMachine) -> machine::monotonic::MonotonicMachine { it }
#[derive(Debug)] struct machine_StateMachine_required;
impl machine::StateMachine for machine_StateMachine_required { fn apply(self: &mut Self, _: &record::batch::RecordBatch, _: &mut Vec<String>) { loop {} } fn digest(self: &Self) -> u64 { loop {} } }
#[derive(Debug)] struct machine_StateMachine_all;
impl machine::StateMachine for machine_StateMachine_all { fn apply(self: &mut Self, _: &record::batch::RecordBatch, _: &mut Vec<String>) { loop {} } fn digest(self: &Self) -> u64 { loop {} } }
fn machine_StateMachine_dyn(_: &dyn machine::StateMachine) {}
use kraftbed::machine::kv::{self as _};
use kraftbed::machine::log::{self as _};
use kraftbed::machine::monotonic::{self as _};
fn machine_kv_Command(it: &machine::kv::Command) { match it { machine::kv::Command::Put { key, value } => { let _: *const u32 = key; let _: *const u64 = value; }, machine::kv::Command::Cas { key, from, to } => { let _: *const u32 = key; let _: *const Option<u64> = from; let _: *const u64 = to; } } }
fn machine_kv_Command_encode(a: machine::kv::Command, b: u64, c: usize) -> bytes::Bytes { machine::kv::Command::encode(a, b, c) }
fn machine_kv_Command_parse(a: &[u8]) -> Option<(u64, machine::kv::Command)> { machine::kv::Command::parse(a) }
fn machine_kv_Command_key(a: machine::kv::Command) -> u32 { machine::kv::Command::key(a) }
fn machine_kv_Command_traits(it: machine::kv::Command) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn machine_kv_KvMachine(it: &machine::kv::KvMachine) { match it { machine::kv::KvMachine { .. } => () } }
fn machine_kv_KvMachine_new(a: quirk::Quirks) -> machine::kv::KvMachine { machine::kv::KvMachine::new(a) }
fn machine_kv_KvMachine_get<'s>(a: &'s machine::kv::KvMachine, b: u32) -> Option<u64> { machine::kv::KvMachine::get(a, b) }
fn machine_kv_KvMachine_execute<'s>(a: &'s mut machine::kv::KvMachine, b: ids::Offset, c: machine::kv::Command) -> Option<u64> { machine::kv::KvMachine::execute(a, b, c) }
fn machine_kv_KvMachine_traits(it: machine::kv::KvMachine) -> impl Clone + Debug + Default + Send + Sync + machine::StateMachine + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn machine_log_LogMachine(it: &machine::log::LogMachine) { match it { machine::log::LogMachine { .. } => () } }
fn machine_log_LogMachine_traits(it: machine::log::LogMachine) -> impl Debug + Default + Send + Sync + machine::StateMachine + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn machine_monotonic_MonotonicMachine(it: &machine::monotonic::MonotonicMachine) { match it { machine::monotonic::MonotonicMachine { .. } => () } }
fn machine_monotonic_MonotonicMachine_gaps<'s>(a: &'s machine::monotonic::MonotonicMachine) -> u64 { machine::monotonic::MonotonicMachine::gaps(a) }
fn machine_monotonic_MonotonicMachine_traits(it: machine::monotonic::MonotonicMachine) -> impl Debug + Default + Send + Sync + machine::StateMachine + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
