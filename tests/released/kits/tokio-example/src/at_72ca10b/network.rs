//! `kit::network` as released. Generated; never edit it.

use crate::*;

use kit::network::{self as _};
fn network_Caller(it: &network::Caller) { match it { network::Caller { node, .. } => { let _: *const NodeId = node; } } }
fn network_Caller_reply(a: network::Caller, b: network::Label, c: impl serde::Serialize) { network::Caller::reply(a, b, c) }
fn network_Caller_traits(it: network::Caller) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn network_Label(it: &network::Label) { match it { network::Label { .. } => () } }
fn network_Label_other(a: &'static str) -> network::Label { network::Label::other(a) }
fn network_Label_vote_request(a: u64, b: network::LogEnd) -> network::Label { network::Label::vote_request(a, b) }
fn network_Label_vote_response(a: u64, b: bool) -> network::Label { network::Label::vote_response(a, b) }
fn network_Label_pre_vote_request(a: u64, b: network::LogEnd) -> network::Label { network::Label::pre_vote_request(a, b) }
fn network_Label_pre_vote_response(a: u64, b: bool) -> network::Label { network::Label::pre_vote_response(a, b) }
fn network_Label_append_request(a: u64, b: std::ops::Range<u64>, c: u64) -> network::Label { network::Label::append_request(a, b, c) }
fn network_Label_append_response(a: u64, b: Option<u64>) -> network::Label { network::Label::append_response(a, b) }
fn network_Label_traits(it: network::Label) -> impl Clone + Copy + Default + Send + Sync + serde::Serialize + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn network_LogEnd(it: &network::LogEnd) { match it { network::LogEnd { end, last_epoch } => { let _: *const u64 = end; let _: *const u64 = last_epoch; } } }
fn network_LogEnd_traits(it: network::LogEnd) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
async fn network_call<R: serde::de::DeserializeOwned>(a: NodeId, b: network::Label, c: impl serde::Serialize, d: std::time::Duration) -> Option<R> { network::call(a, b, c, d).await }
fn network_send(a: NodeId, b: network::Label, c: impl serde::Serialize) { network::send(a, b, c) }
