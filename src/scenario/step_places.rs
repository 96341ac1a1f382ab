//! The places of steps in a scenario's file, for the timeline and for the messages about steps that have no effect.

use std::collections::{BTreeMap, BTreeSet};

use crate::scenario::draw::Draws;
use crate::scenario::drawn::Plan;
use crate::scenario::reader::{Node, Reader};
use crate::scenario::scenario::read;
use crate::scenario::{Fault, Scenario, idle_steps, repeats};

impl Scenario {
    /// The place of each step of this seed's plan, as `FILE:LINE:COLUMN`. The repetitions of a step have one place.
    pub(crate) fn places_of_steps(&self, seed: u64) -> Vec<String> {
        self.places(Draws::Seeded(seed))
    }

    /// For each step of this seed's plan, its number among the steps in the file, from 1.
    pub(crate) fn numbers_of_steps(&self, seed: u64) -> Vec<usize> {
        let mut numbers = BTreeMap::new();
        for place in self.places(Draws::Most) {
            let next = numbers.len() + 1;
            numbers.entry(place).or_insert(next);
        }
        self.places_of_steps(seed).iter().map(|place| numbers[place]).collect()
    }

    /// A warning for each step that can never do all that it says, and for each random fault that can never act, with its place.
    pub(crate) fn step_warnings(&self) -> BTreeSet<String> {
        let (plan, places) = self.plan_with_places(Draws::Most);
        let warning =
            |(step, why): (usize, &str)| format!("{}: this step can never act as written: {why}", places[step]);
        idle_steps::all(&plan).into_iter().map(warning).chain(self.fault_warnings()).collect()
    }

    /// The plans at both ends of all ranges, each with the places of its steps.
    pub(crate) fn extremes(&self) -> [(Plan, Vec<String>); 2] {
        [Draws::Least, Draws::Most].map(|draws| self.plan_with_places(draws))
    }

    /// The place of a key at the top of the file; without that key, the file's name.
    pub(crate) fn place_of_key(&self, name: &str) -> String {
        self.key(Draws::Most, name).map_or_else(|| self.file.clone(), |node| self.place(&node))
    }

    fn plan_with_places(&self, draws: Draws) -> (Plan, Vec<String>) {
        let properties = Vec::from_iter(self.properties.iter().map(String::as_str));
        let plan = read(&Reader { file: &self.file, draws, properties: &properties }, &self.root);
        (self.overridden(plan.expect("invariant: both ends of its ranges were read")), self.places(draws))
    }

    /// A resolved or a kept scenario names all faults that a swarm has drawn, and its author has chosen none of them.
    fn fault_warnings(&self) -> Vec<String> {
        let faults = self.key(Draws::Most, "faults").filter(|_| self.seed().is_none() && self.kept.is_none());
        let Some(faults) = faults.and_then(|node| self.reader(Draws::Most).open_object(&node).ok()) else {
            return Vec::new();
        };
        let warning = |(kind, why): (Fault, &str)| {
            Some(format!("{}: `{}` can never act: {why}", self.place(&faults.get(kind.name())?), kind.name()))
        };
        let idle = idle_steps::random_faults(&self.least);
        let has_steps_in_some_runs = self.least.steps.is_empty() && !self.places(Draws::Most).is_empty();
        idle.into_iter().filter(|_| !has_steps_in_some_runs).filter_map(warning).collect()
    }

    fn places(&self, draws: Draws) -> Vec<String> {
        let unroll = |list| repeats::unroll(&self.reader(draws), &list);
        let steps = self.key(draws, "steps").map(unroll).transpose();
        let steps = steps.expect("invariant: both ends of its ranges were read").unwrap_or_default();
        steps.iter().map(|step| self.place(step)).collect()
    }

    fn place(&self, node: &Node<'_>) -> String {
        format!("{}:{}:{}", self.file, node.value.at.line, node.value.at.column)
    }

    fn key(&self, draws: Draws, name: &str) -> Option<Node<'_>> {
        self.reader(draws).open_object(&Node { path: String::new(), value: &self.root }).ok()?.get(name)
    }

    fn reader(&self, draws: Draws) -> Reader<'_> {
        Reader { file: &self.file, draws, properties: &[] }
    }
}
