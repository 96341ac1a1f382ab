//! `kraftbed::client` as released. Generated; never edit it.

use crate::*;

fn client_Audit(it: &client::Audit) { match it { client::Audit::ReadAll => (), client::Audit::Skip => () } }
fn client_Audit_traits(it: client::Audit) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Brief(it: &client::Brief) { match it { client::Brief { client, kind, operations, pace, value_bytes, reads, audit } => { let _: *const history::ClientId = client; let _: *const client::Kind = kind; let _: *const Option<u64> = operations; let _: *const Option<std::time::Duration> = pace; let _: *const usize = value_bytes; let _: *const client::Reads = reads; let _: *const client::Audit = audit; } } }
fn client_Brief_traits(it: client::Brief) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_ClientWork(it: client::ClientWork) -> client::Brief { it }
fn client_Examiner(it: &client::Examiner) { match it { client::Examiner { .. } => () } }
fn client_Examiner_new(a: client::Truth) -> client::Examiner { client::Examiner::new(a) }
fn client_Examiner_begin<'s>(a: &'s mut client::Examiner, b: time::Instant, c: client::Truth, d: client::Paper, e: &mut Vec<client::Output>) { client::Examiner::begin(a, b, c, d, e) }
fn client_Examiner_is_done<'s>(a: &'s client::Examiner) -> bool { client::Examiner::is_done(a) }
fn client_Examiner_unanswered<'s>(a: &'s client::Examiner) -> Option<&'static str> { client::Examiner::unanswered(a) }
fn client_Examiner_step<'s>(a: &'s mut client::Examiner, b: time::Instant, c: client::Input, d: &mut Vec<client::Output>) -> Option<client::Finding> { client::Examiner::step(a, b, c, d) }
fn client_Examiner_traits(it: client::Examiner) -> impl Debug { it }
fn client_Finding(it: &client::Finding) { match it { client::Finding { question, node, took, lie, read, flushed, may_wait } => { let _: *const &'static str = question; let _: *const usize = node; let _: *const std::time::Duration = took; let _: *const Option<String> = lie; let _: *const Option<(ids::Offset, Vec<record::batch::RecordBatch>, ids::Offset)> = read; let _: *const Option<ids::Offset> = flushed; let _: *const bool = may_wait; } } }
fn client_Finding_traits(it: client::Finding) -> impl Clone + Debug + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Kind(it: &client::Kind) { match it { client::Kind::Append => (), client::Kind::Producer => (), client::Kind::Kv => (), client::Kind::Cas => () } }
const fn client_Kind_ALL() -> [client::Kind; 4] { client::Kind::ALL }
fn client_Kind_is_about_keys(a: client::Kind) -> bool { client::Kind::is_about_keys(a) }
fn client_Kind_name(a: client::Kind) -> &'static str { client::Kind::name(a) }
fn client_Kind_parse(a: &str) -> Option<client::Kind> { client::Kind::parse(a) }
fn client_Kind_traits(it: client::Kind) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_Paper(it: &client::Paper) { match it { client::Paper::Calm => (), client::Paper::FollowerCut(f0) => { let _: *const usize = f0; }, client::Paper::LeaderCut(f0) => { let _: *const std::time::Duration = f0; }, client::Paper::Recovered => (), client::Paper::SlowReads => () } }
fn client_Paper_traits(it: client::Paper) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_ProbeSet(it: client::ProbeSet) -> client::Paper { it }
fn client_Reads(it: &client::Reads) { match it { client::Reads::None => (), client::Reads::Committed => (), client::Reads::Tail => () } }
fn client_Reads_traits(it: client::Reads) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn client_client_Client_new(a: client::config::Config, b: client::Brief, c: prng::Prng, d: std::rc::Rc<std::cell::RefCell<client::values::Reader>>) -> client::client::Client { client::client::Client::new(a, b, c, d) }
fn client_examiner_Examiner(it: client::examiner::Examiner) -> client::Examiner { it }
fn client_examiner_Finding(it: client::examiner::Finding) -> client::Finding { it }
fn client_examiner_Paper(it: client::examiner::Paper) -> client::Paper { it }
fn client_examiner_ProbeSet(it: client::examiner::ProbeSet) -> client::Paper { it }
fn client_objects_Objects_new(a: &client::Brief) -> client::objects::Objects { client::objects::Objects::new(a) }
fn client_outcome_outcome_of(a: protocol::versions::Api, b: i16) -> client::outcome::AttemptResult { client::outcome::outcome_of(a, b) }
fn client_workload_Audit(it: client::workload::Audit) -> client::Audit { it }
fn client_workload_Brief(it: client::workload::Brief) -> client::Brief { it }
fn client_workload_ClientWork(it: client::workload::ClientWork) -> client::Brief { it }
fn client_workload_Kind(it: client::workload::Kind) -> client::Kind { it }
fn client_workload_Reads(it: client::workload::Reads) -> client::Reads { it }
fn client_workload_Workload_new(a: client::Brief, b: prng::Prng) -> client::workload::Workload { client::workload::Workload::new(a, b) }
fn client_workload_Workload_brief<'s>(a: &'s client::workload::Workload) -> &'s client::Brief { client::workload::Workload::brief(a) }
