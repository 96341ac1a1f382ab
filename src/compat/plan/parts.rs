//! The released functions of the simulator's parts and of the scenario's reader that name a plan or its steps.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::WorkDone;
use crate::compat::plan::full_plan::FullPlan;
use crate::compat::plan::plan::{KEYS_MISSING, Plan, is_incomplete};
use crate::compat::plan::script::{Condition, EnactedAction, Step, all};
use crate::ids::Listener;
use crate::node;
use crate::scenario::reader::Node;
use crate::scenario::steps::ScriptReader;
use crate::scenario::{ScenarioError, drawn as live};
use crate::sim::cluster::faults::enacted::Enacted;
use crate::sim::decide::Decider;
use crate::sim::drivers::ending::drills::Drills;
use crate::sim::drivers::ending::settle::Settle;
use crate::sim::drivers::nemesis::nemesis::Nemesis;
use crate::sim::drivers::script::script::Script;
use crate::sim::foreign::assignment::settings_for;
use crate::sim::foreign::messages::Setting;
use crate::sim::foreign::{Cores, ForeignNodes};
use crate::sim::hosts::config;
use crate::sim::hosts::work::WorkCounter;
use crate::sim::image::CrashModel;
use crate::sim::limits;
use crate::sim::{HostId, World};
use crate::trace::recorder::Trace;

impl<'p> World<'p> {
    /// A world at time zero: machines with empty disks, switched off.
    pub fn new(plan: &'p Plan, trace: Trace) -> World<'p> {
        World::with_foreign_nodes(plan, trace, ForeignNodes::none())
    }

    /// The same, with other cores on some nodes.
    pub fn with_foreign_nodes(plan: &'p Plan, trace: Trace, foreign_nodes: ForeignNodes<'p>) -> World<'p> {
        world(&plan.live(), trace, foreign_nodes)
    }

    /// Like [`World::new`], with every key of the scenario.
    pub fn with_full_plan(plan: &'p FullPlan, trace: Trace) -> World<'p> {
        world(&plan.live(), trace, ForeignNodes::none())
    }
}

fn world<'p>(plan: &live::Plan, trace: Trace, foreign_nodes: ForeignNodes<'p>) -> World<'p> {
    let mut world = World::of(plan, trace, foreign_nodes);
    if is_incomplete(plan) {
        world.cluster.monitor_mut().give_up(KEYS_MISSING.to_owned());
    }
    world
}

impl Cores {
    /// The plan that these cores can play: without faults that one of them cannot take, without observers where one has
    /// none, without properties that cannot be judged, and with clients that append and read.
    pub fn fit(&self, plan: &Plan) -> Plan {
        self.fitted(plan.live()).into()
    }

    /// Why these cores cannot play the plan, for example because its script has a fault that one of them cannot take.
    pub fn refuse(&self, plan: &Plan) -> Option<String> {
        self.refusal(&plan.live())
    }
}

impl Decider {
    /// The decider of a plan. It records choices if the run is recorded.
    pub fn new(plan: &Plan, trace: Trace) -> Decider {
        Decider::of(&plan.live(), trace)
    }
}

impl Nemesis {
    /// The nemesis of a plan.
    pub fn new(plan: &Plan, decider: &Decider) -> Nemesis {
        Nemesis::of(&plan.live(), decider)
    }
}

impl Script {
    /// The script of a plan, before its first step.
    pub fn new(plan: &Plan, decider: &Decider) -> Script {
        Script::of(&plan.live(), decider)
    }
}

impl Settle {
    /// The state at the start of a run.
    pub fn new(plan: &Plan) -> Settle {
        Settle::of(&plan.live())
    }
}

impl Drills {
    /// The limit for an answer after the drill.
    pub fn answer_within(&self, plan: &Plan) -> Duration {
        self.answer_limit(&plan.live())
    }
}

impl Enacted {
    /// All actions, in order.
    pub fn into_actions(self) -> Vec<EnactedAction> {
        self.actions().iter().map(|(at, action)| (*at, action.clone().into())).collect()
    }
}

impl WorkCounter {
    /// The result, with the limits of this plan.
    pub fn done(&self, plan: &Plan) -> WorkDone {
        self.with_limits(&plan.live())
    }
}

impl<'a> ScriptReader<'a, '_> {
    /// All steps.
    pub fn steps(&mut self, node: &Node<'a>) -> Result<Vec<Step>, ScenarioError> {
        self.read_steps(node).map(all)
    }

    /// The condition that ends the faults.
    pub fn until(&self, node: &Node<'a>) -> Result<Condition, ScenarioError> {
        self.read_condition(node).map(Into::into)
    }
}

/// The configuration of a node of this plan.
pub fn node_config(plan: &Plan, id: HostId) -> node::Config {
    config::node_config(&plan.live(), id)
}

/// The most connections that a node may open within a second.
pub fn connects_max(plan: &Plan) -> u64 {
    config::connects_max(&plan.live())
}

/// Where a host listens to clients: at its only listener, or at its second: `n3:9093`.
pub fn client_listener(plan: &Plan, id: HostId) -> Listener {
    config::client_listener(&plan.live(), id)
}

/// The effects that a power loss may have under this plan's faults.
pub fn crash_model(plan: &Plan) -> CrashModel {
    config::crash_model(&plan.live())
}

/// The limit for an answer in a quiet cluster: a few round trips and a few syncs.
pub fn prompt(plan: &Plan) -> Duration {
    limits::prompt(&plan.live())
}

/// The times of a scenario by the names of the protocol, and the settings behind the command of the node's core.
pub fn settings(plan: &Plan, host: HostId) -> BTreeMap<&str, Setting> {
    settings_for(&plan.settings, plan.cores.get(&host.0).map_or("", String::as_str), &[])
}
