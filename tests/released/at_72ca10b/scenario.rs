//! `kraftbed::scenario` as released. Generated; never edit it.

use crate::*;

fn scenario_steps_ScriptReader_steps<'s, 'a>(a: &'s mut scenario::steps::ScriptReader<'a, '_>, b: &scenario::reader::Node<'a>) -> Result<Vec<scenario::plan::Step>, scenario::error::ScenarioError> { scenario::steps::ScriptReader::steps(a, b) }
fn scenario_steps_ScriptReader_until<'s, 'a>(a: &'s scenario::steps::ScriptReader<'a, '_>, b: &scenario::reader::Node<'a>) -> Result<scenario::plan::Condition, scenario::error::ScenarioError> { scenario::steps::ScriptReader::until(a, b) }
