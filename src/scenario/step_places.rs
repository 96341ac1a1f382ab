//! The places of steps in a scenario's file, for the messages about steps that have no effect.

use std::collections::BTreeSet;

use crate::scenario::draw::Draws;
use crate::scenario::reader::{Node, Reader};
use crate::scenario::scenario::read;
use crate::scenario::{Scenario, idle_steps, repeats};

impl Scenario {
    /// The place of a step of this seed's plan, as `FILE:LINE:COLUMN`. The repetitions of a step have one place.
    pub(crate) fn place_of_step(&self, seed: u64, step: usize) -> String {
        self.places(Draws::Seeded(seed)).swap_remove(step)
    }

    /// A warning for each step that can never do all that it says, with its place.
    pub(crate) fn step_warnings(&self) -> BTreeSet<String> {
        let properties = Vec::from_iter(self.properties.iter().map(String::as_str));
        let most = read(&Reader { file: &self.file, draws: Draws::Most, properties: &properties }, &self.root);
        let plan = self.overridden(most.expect("invariant: both ends of its ranges were read"));
        let places = self.places(Draws::Most);
        let warning =
            |(step, why): (usize, &str)| format!("{}: this step can never act as written: {why}", places[step]);
        idle_steps::all(&plan).into_iter().map(warning).collect()
    }

    fn places(&self, draws: Draws) -> Vec<String> {
        let (reader, root) =
            (Reader { file: &self.file, draws, properties: &[] }, Node { path: String::new(), value: &self.root });
        let list = reader.open_object(&root).ok().and_then(|scenario| scenario.get("steps"));
        let steps =
            list.map(|list| repeats::unroll(&reader, &list).expect("invariant: both ends of its ranges were read"));
        let place = |step: Node<'_>| format!("{}:{}:{}", self.file, step.value.at.line, step.value.at.column);
        steps.into_iter().flatten().map(place).collect()
    }
}
