//! The key `kept`: the failure for which a scenario is a regression test, and the number of its runs in a sweep.

use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::keys;
use crate::scenario::reader::{Node, Reader};

/// The measurement that `kraftbed keep` has made with the bug.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Kept {
    /// The signature of the violation.
    pub failure: String,
    /// The name of the core that had it, for messages alone; `None` for kraftbed's own.
    pub found_in: Option<String>,
    /// So many of the `tried` runs had it.
    pub failed: u64,
    pub tried: u64,
    /// The runs that miss the bug less than once in 1,000 sweeps; `None` if it was too rare to tell.
    pub runs: Option<u64>,
}

impl Kept {
    pub(super) fn read(reader: &Reader<'_>, root: &Value) -> Result<Option<Kept>, ScenarioError> {
        let scenario = reader.open_object(&Node { path: String::new(), value: root })?;
        let Some(node) = scenario.get("kept") else { return Ok(None) };
        if let Some(seed) = scenario.get("seed") {
            return Err(reader.wrong(&seed, r#"no seed beside "kept", which asks for many"#));
        }
        let object = reader.object(&node, keys::KEPT)?;
        let tried = reader.number(&reader.require(&object, "tried")?, 0, u64::MAX)?;
        Ok(Some(Kept {
            failure: reader.text(&reader.require(&object, "failure")?)?.to_owned(),
            found_in: object.get("found_in").map(|node| reader.text(&node).map(str::to_owned)).transpose()?,
            failed: reader.number(&reader.require(&object, "failed")?, 0, tried)?,
            tried,
            runs: object.get("runs").map(|node| reader.number(&node, 1, u32::MAX.into())).transpose()?,
        }))
    }

    /// The value of the key.
    pub fn to_value(&self) -> Value {
        let counts =
            [("failed", self.failed), ("tried", self.tried)].into_iter().chain(self.runs.map(|it| ("runs", it)));
        Value::object([("failure", Value::text(&*self.failure))])
            .with_members(self.found_in.iter().map(|name| ("found_in", Value::text(name))))
            .with_members(counts.map(|(key, it)| (key, Value::number(it))))
    }

    /// The runs that a sweep gives the scenario.
    pub fn sweep_runs(&self) -> u64 {
        self.runs.unwrap_or(RUNS_WITHOUT_PROMISE)
    }
}

/// The runs of a kept file whose failure was too rare to tell how many it needs.
pub(crate) const RUNS_WITHOUT_PROMISE: u64 = 100;
