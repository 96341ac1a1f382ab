//! The state of the model: the faults that must be in force, and what the trace has shown of each node.

use std::collections::BTreeMap;

use kraftbed::internal::trace::{Event, EventKind, Place};
use serde_json::Value;

/// Nanoseconds since the start of the run.
pub type Time = u64;

/// The end of a fault that has no `lasting`.
pub const OPEN: Time = u64::MAX;
pub const MILLISECOND: Time = 1_000_000;

/// The first thing in a run that contradicts the reference.
pub type Objection = Result<(), String>;

pub struct Model<'a> {
    pub scenario: &'a Value,
    pub now: Time,
    pub nodes: Vec<Node>,
    /// Each direction of a link has its own entry. Cuts that have ended stay.
    pub cuts: Vec<Cut>,
    pub impairments: Vec<Impairment>,
    pub names: BTreeMap<String, Vec<Place>>,
    pub previous: PreviousStep,
    pub acknowledged: u64,
    pub draws: &'a mut Draws,
}

#[derive(Default)]
pub struct Node {
    // The demands of the steps.
    pub down_until: Time,
    pub paused_until: Time,
    /// After `shutdown`: the latest time for the end of the process, and the time for which the node then stays down.
    pub stopping: Option<(Time, Time)>,
    pub planned: Vec<PlannedCrash>,
    pub must_run_by: Option<Time>,
    /// The node whose first address it has; `None` for a new address.
    pub address: Option<u32>,

    // The facts of the trace.
    pub runs_since: Option<Time>,
    pub is_paused: bool,
    pub leads_since: Option<Time>,
    /// The epoch, and the leader that the node knows in it.
    pub view: (u64, Option<u32>),
    /// The largest that it has had.
    pub high_watermark: u64,
    pub has_log_start: bool,
}

/// A `crash` or `kill` with `during`.
pub struct PlannedCrash {
    /// The first word of the file operations that the node may not complete; `None` for a recovery.
    pub operation: Option<&'static str>,
    /// An operation may be under way when the step acts.
    pub completed: u32,
    /// The end of its `at_most`.
    pub deadline: Time,
    pub lasting: Time,
}

pub struct Cut {
    pub link: (Place, Place),
    pub begin: Time,
    pub end: Time,
}

/// A fault of one node or of one link.
pub struct Impairment {
    pub kind: String,
    /// One node or two, ascending.
    pub on: Vec<Place>,
    pub by: Time,
    pub begin: Time,
    pub end: Time,
    /// The messages or operations that the fault should have hit, and the hits in the trace.
    pub chances: u32,
    pub hits: u32,
}

#[derive(Clone, Copy, Default)]
pub struct PreviousStep {
    pub at: Time,
    pub high_watermark: u64,
    pub acknowledged: u64,
}

/// The results of the random choices of a scenario. [`Draws::try_next`] goes through all combinations.
#[derive(Default)]
pub struct Draws {
    /// Each choice, and the number of its alternatives.
    chosen: Vec<(usize, usize)>,
    used: usize,
}

impl Draws {
    pub fn below(&mut self, alternatives: usize) -> usize {
        if self.used == self.chosen.len() {
            self.chosen.push((0, alternatives));
        }
        self.used += 1;
        self.chosen[self.used - 1].0
    }

    /// Returns false after the last combination.
    pub fn try_next(&mut self) -> bool {
        self.used = 0;
        while let Some((choice, alternatives)) = self.chosen.pop() {
            if choice + 1 < alternatives {
                self.chosen.push((choice + 1, alternatives));
                return true;
            }
        }
        false
    }
}

impl<'a> Model<'a> {
    pub fn new(scenario: &'a Value, draws: &'a mut Draws) -> Model<'a> {
        let count = number(&scenario["voters"]) + number(&scenario["observers"]);
        let nodes = (0..count as u32).map(|id| Node { address: Some(id), ..Node::default() }).collect();
        let (cuts, impairments, names, previous) = Default::default();
        Model { scenario, now: 0, nodes, cuts, impairments, names, previous, acknowledged: 0, draws }
    }

    pub fn node(&mut self, place: Place) -> &mut Node {
        &mut self.nodes[id(place) as usize]
    }

    pub fn all(&self) -> Vec<Place> {
        (0..self.nodes.len() as u32).map(Place::Node).collect()
    }

    /// The leader of the highest epoch.
    pub fn leader(&self) -> Option<Place> {
        let leaders = (0..).zip(&self.nodes).filter(|(_, node)| node.leads_since.is_some());
        leaders.max_by_key(|(_, node)| node.view.0).map(|(id, _)| Place::Node(id))
    }

    pub fn high_watermark(&self) -> u64 {
        self.nodes.iter().map(|node| node.high_watermark).max().unwrap_or(0)
    }

    /// Whether the scenario has random faults. These may stop nodes and cut links that no step names.
    pub fn has_random_faults(&self) -> bool {
        !self.scenario["faults"]["every"].is_null()
    }

    /// Whether a step has one of these actions.
    pub fn has_action(&self, names: &[&str]) -> bool {
        let steps = self.scenario["steps"].as_array().expect("a list").iter();
        let mut actions = steps.flat_map(|step| step["do"].as_array().expect("a list"));
        actions.any(|action| names.iter().any(|name| !action[name].is_null()))
    }
}

pub fn id(place: Place) -> u32 {
    if let Place::Node(id) = place { id } else { panic!("{place:?} is no node") }
}

pub fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_else(|| panic!("{value} is no number"))
}

/// A time such as `"250ms"`; `None` if the key is absent.
pub fn time(value: &Value) -> Option<Time> {
    Some(value.as_str()?.strip_suffix("ms")?.parse::<Time>().ok()? * MILLISECOND)
}

/// The sentence of a fault, or of another act of the simulator.
pub fn sentence(event: &Event) -> Option<String> {
    if let EventKind::Fault(act) = &event.kind { Some(act.to_string()) } else { None }
}

/// The nodes that a sentence names, in its order.
pub fn nodes_in(sentence: &str) -> Vec<Place> {
    let words = sentence.split([' ', ':', ',']);
    words.filter_map(|word| word.strip_prefix('n')?.parse().ok()).map(Place::Node).collect()
}

/// An objection unless the law holds.
pub fn demand(holds: bool, objection: impl FnOnce() -> String) -> Objection {
    if holds { Ok(()) } else { Err(objection()) }
}
