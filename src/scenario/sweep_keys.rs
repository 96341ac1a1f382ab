//! The keys that a sweep reads before it draws anything: `seed`, `weight`, `main_fault` and `needs_pre_vote`.

use crate::scenario::drawn::Plan;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::reader::{Node, Object, Reader, optional};
use crate::scenario::{Fault, keys};

/// The values of the keys.
#[derive(Clone, Copy, Debug)]
pub(super) struct SweepKeys {
    /// The seed that the text pins.
    pub seed: Option<u64>,
    pub turns: Turns,
    pub main_fault: Option<Fault>,
    pub needs_pre_vote: bool,
}

/// The runs that a sweep gives to a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turns {
    /// So many runs in each round.
    Weight(u64),
    /// Two of every hundred runs, outside the rounds.
    Reserved,
}

impl SweepKeys {
    /// `least` is the scenario's plan at the least of every range.
    pub fn read(reader: &Reader<'_>, root: &Value, least: &Plan) -> Result<SweepKeys, ScenarioError> {
        let object = reader.object(&Node { path: String::new(), value: root }, keys::SCENARIO)?;
        let expected = "a whole number from 0 to 2^64 - 1; ranges are drawn from the seed, not the seed from them";
        let number = |node: Node<'_>| {
            node.as_number().or_else(|| node.as_text()?.parse().ok()).ok_or_else(|| reader.wrong(&node, expected))
        };
        let weight = optional(&object, "weight", 1, |node| {
            let weight = node.as_number().filter(|weight| (1..=WEIGHT_MAX).contains(weight));
            weight.ok_or_else(|| reader.wrong(node, format!("a whole number from 1 to {WEIGHT_MAX}")))
        })?;
        let seed = object.get("seed").map(number).transpose()?;
        let main_fault = read_main_fault(reader, &object, least)?;
        let turns = match (seed, main_fault) {
            (Some(_), _) => Turns::Weight(1),
            (None, Some(_)) => Turns::Reserved,
            (None, None) => Turns::Weight(weight),
        };
        let needs_pre_vote = optional(&object, "needs_pre_vote", false, |node| match node.value.shape {
            Shape::Truth(truth) => Ok(truth),
            _ => Err(reader.wrong(node, "true or false")),
        })?;
        Ok(SweepKeys { seed, turns, main_fault, needs_pre_vote })
    }
}

fn read_main_fault(reader: &Reader<'_>, object: &Object<'_>, least: &Plan) -> Result<Option<Fault>, ScenarioError> {
    let Some(node) = object.get("main_fault") else { return Ok(None) };
    if let Some(other) = object.get("weight").or_else(|| object.get("kept")) {
        let expected = format!(r#"no "{}" beside "main_fault", which gives two of every 100 runs"#, other.path);
        return Err(reader.wrong(&other, expected));
    }
    let kind = reader.word(&node, &Vec::from_iter(Fault::ALL.iter().map(|&kind| (kind.name(), kind))))?;
    let mut actions = least.steps.iter().flat_map(|step| &step.actions);
    match least.faults.contains_key(&kind) || actions.any(|action| action.injects(kind)) {
        true => Ok(Some(kind)),
        false => Err(reader.wrong(&node, r#"a kind of fault that "faults" or a step injects"#)),
    }
}

const WEIGHT_MAX: u64 = 1_000;
