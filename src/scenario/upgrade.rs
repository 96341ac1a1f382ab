//! The key `upgrade`: the core with which nodes come back from a restart, on the same disk.
//!
//! A text may name the core, the time, or both. The flag `--upgrade-to` gives the core, and the seed draws a missing time.

use std::time::Duration;

use crate::scenario::draw::Draws;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::keys;
use crate::scenario::names::read_core;
use crate::scenario::reader::{DAY, Node, Reader};
use crate::scenario::text::show_duration;

/// The upgrade of a run. It concerns the nodes that begin with another core than kraftbed's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upgrade {
    /// The name or the command of the later core, with its settings.
    pub to: String,
    /// A node has the later core from its first restart at or after this time on.
    pub after: Duration,
}

/// The key as a text has it.
#[derive(Clone, Debug, Default)]
pub(super) struct WrittenUpgrade {
    pub to: Option<String>,
    after: Option<Duration>,
}

impl Upgrade {
    pub(super) fn to_value(&self) -> Value {
        Value::object([("to", Value::text(&*self.to)), ("after", Value::text(show_duration(self.after)))])
    }
}

impl WrittenUpgrade {
    pub(super) fn read(reader: &Reader<'_>, root: &Value) -> Result<WrittenUpgrade, ScenarioError> {
        let scenario = reader.open_object(&Node { path: String::new(), value: root })?;
        let Some(node) = scenario.get("upgrade") else { return Ok(WrittenUpgrade::default()) };
        let object = reader.object(&node, keys::UPGRADE)?;
        Ok(WrittenUpgrade {
            to: object.get("to").map(|node| read_core(reader, &node)).transpose()?,
            after: object.get("after").map(|node| reader.duration(&node, 0, DAY)).transpose()?,
        })
    }

    /// The time of the text, or one in the first half of the faults. Half of the seeds draw 0, because a run that ends
    /// by a condition can be much shorter than its duration.
    pub(super) fn after(&self, draws: Draws, duration: Duration) -> Duration {
        let millis = draws.between("upgrade.after", 0, duration.as_millis() as u64 / 2);
        self.after.unwrap_or(Duration::from_millis(millis * draws.between("upgrade.after at all", 0, 1)))
    }
}
