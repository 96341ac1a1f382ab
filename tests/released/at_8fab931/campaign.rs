//! `kraftbed::campaign` as released. Generated; never edit it.

use crate::*;

fn campaign_usage_GroupUsage(it: &campaign::usage::GroupUsage) { match it { campaign::usage::GroupUsage { cpu, resident_bytes, .. } => { let _: *const std::time::Duration = cpu; let _: *const u64 = resident_bytes; } } }
fn campaign_usage_GroupUsage_of(a: u32) -> campaign::usage::GroupUsage { campaign::usage::GroupUsage::of(a) }
fn campaign_usage_GroupUsage_is_runnable<'s>(a: &'s campaign::usage::GroupUsage) -> bool { campaign::usage::GroupUsage::is_runnable(a) }
fn campaign_usage_GroupUsage_traits(it: campaign::usage::GroupUsage) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
