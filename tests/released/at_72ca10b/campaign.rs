//! `kraftbed::campaign` as released. Generated; never edit it.

use crate::*;

fn campaign_Run(it: &campaign::Run) { match it { campaign::Run { .. } => () } }
fn campaign_Run_new(a: &scenario::scenario::Scenario) -> campaign::Run { campaign::Run::new(a) }
fn campaign_Run_seed(a: campaign::Run, b: u64) -> campaign::Run { campaign::Run::seed(a, b) }
fn campaign_Run_core(a: campaign::Run, b: &str) -> campaign::Run { campaign::Run::core(a, b) }
fn campaign_Run_options(a: campaign::Run, b: sim::run::RunOptions) -> campaign::Run { campaign::Run::options(a, b) }
fn campaign_Run_finish(a: campaign::Run) -> sim::Finished { campaign::Run::finish(a) }
fn campaign_Run_property(a: campaign::Run, b: impl check::Property<check::Detailed> + 'static) -> campaign::Run { campaign::Run::property(a, b) }
fn campaign_Run_traits(it: campaign::Run) -> impl Debug { it }
fn campaign_shrink_trials_Trials_first<'s>(a: &'s mut campaign::shrink::trials::Trials<'_>, b: &[scenario::plan::Plan], c: u64) -> Option<(scenario::plan::Plan, campaign::shrink::trials::Failed)> { campaign::shrink::trials::Trials::first(a, b, c) }
fn campaign_usage_descendants_cpu_time() -> std::time::Duration { campaign::usage::descendants_cpu_time() }
