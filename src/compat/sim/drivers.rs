//! The released items of the drivers. A program can make these types, but no world has them, so they stay in their first state.

use std::time::Duration;

use crate::compat::plan::plan::Plan;
use crate::history::Operation;
use crate::sim::HostId;
use crate::sim::decide::Decider;
use crate::sim::drivers::script::script::Script;
use crate::sim::drivers::workload::Workload;
use crate::sim::drivers::workload::kafka::{KafkaClients, planned_clients};
use crate::time::Instant;

/// All clients.
#[derive(Debug)]
pub struct Clients {
    count: usize,
    unfinished: usize,
    patience: Duration,
}

impl Clients {
    /// The clients of a plan, each with its share of its group's work.
    pub fn new(plan: &Plan, decider: &Decider, nodes: usize) -> Clients {
        let plan = plan.live();
        let planned = planned_clients(&plan, decider, nodes);
        let (count, clients) = (planned.len(), KafkaClients::new(&plan, planned));
        Clients { count, unfinished: clients.unfinished(), patience: clients.patience(&plan) }
    }

    /// The operator has the number after those of the workload.
    pub fn operator_number(&self) -> usize {
        self.count
    }

    /// The number of clients.
    pub fn len(&self) -> usize {
        self.count
    }

    /// Whether there are no clients.
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Operations that have ended.
    pub fn ended(&self) -> u64 {
        0
    }

    /// The clients that are not done.
    pub fn unfinished(&self) -> u64 {
        self.unfinished as u64
    }

    /// Whether all clients have done their work.
    pub fn are_done(&self) -> bool {
        self.unfinished == 0
    }

    /// The longest time after the faults without a successful operation.
    pub fn patience(&self) -> Duration {
        self.patience
    }

    /// The time of the last successful operation.
    pub fn answered(&self) -> Instant {
        Instant::ZERO
    }

    /// All operations with their answers.
    pub fn history(&self) -> &[Operation] {
        &[]
    }

    /// All operations with their answers.
    pub fn into_history(self) -> Vec<Operation> {
        Vec::new()
    }
}

impl Script {
    /// The progress, for messages.
    pub fn status(&self) -> String {
        self.progress.words(0)
    }

    /// Whether this node stays down until a step starts it. In a world, the node's host knows that.
    pub fn keeps_down(&self, _host: HostId) -> bool {
        false
    }

    /// A node has started, by a step or by itself.
    pub fn on_started(&mut self, _host: HostId) {}

    /// Lets every node start again by itself, because the faults are over.
    pub fn keep_none_down(&mut self) {}
}
