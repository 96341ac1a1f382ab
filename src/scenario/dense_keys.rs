//! The keys of `faults` that make a run dense: how often random faults come, what they aim at, and which one outlasts the others.
//! Further switches of `faults` stand here too.
//!
//! `scenarios/schema.json` explains each.

use std::time::Duration;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::reader::{DAY, Node, Object, Reader};
use crate::scenario::text::show_duration;

/// The values of the keys. By default all are off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DenseKeys {
    /// The mean time between two random faults.
    pub every: Option<Duration>,
    /// The share of the faults of single nodes that wait for a critical moment.
    pub aimed: Option<(u64, u64)>,
    /// The share of the frames that are held back, of those that a node sends just after such a moment.
    pub held: Option<(u64, u64)>,
    /// The share of those moments and of the random faults after which a node gets a spot check.
    pub spot_checks: Option<(u64, u64)>,
    /// Whether one fault lasts until the other nodes have shown that they go on.
    pub outage: bool,
    /// Whether each node draws sizes and timeouts of its own.
    pub mixed_settings: bool,
    /// Whether `examined` is false: the run ends as soon as the cluster is quiet.
    pub ends_early: bool,
    /// Whether `service_is_steady` judges the time of the faults.
    pub tight_bounds: bool,
    /// Whether `staggered` is false: no node draws a fetch timeout of its own.
    pub equal_timeouts: bool,
    /// Whether `rot` also damages the files of a node that goes on running.
    pub rot_while_running: bool,
    /// Whether the operator of the only voter has a backup, so that `rot` may hit that voter.
    pub backup: bool,
    /// Whether a node that loses its disk first runs on the disk of another quorum.
    pub wrong_disks: bool,
    /// With `Some(false)`, other cores run as they are deployed. A plan has `None` if that changes none of its cores.
    pub drawn_settings: Option<bool>,
}

impl DenseKeys {
    pub(super) fn read(reader: &Reader<'_>, faults: &Object<'_>) -> Result<DenseKeys, ScenarioError> {
        let share = |name| {
            let share = faults.get(name).map(|node| reader.ratio(&node)).transpose()?;
            Ok(share.filter(|(numerator, _)| *numerator > 0))
        };
        let is_on = |name, usual| faults.get(name).map_or(Ok(usual), |node| switch(reader, &node));
        Ok(DenseKeys {
            every: faults.get("every").map(|node| reader.duration(&node, 1_000_000, DAY)).transpose()?,
            aimed: share("aimed")?,
            held: share("held")?,
            spot_checks: share("spot_checks")?,
            outage: is_on("outage", false)?,
            mixed_settings: is_on("mixed_settings", false)?,
            ends_early: !is_on("examined", true)?,
            tight_bounds: is_on("tight_bounds", false)?,
            equal_timeouts: !is_on("staggered", true)?,
            rot_while_running: is_on("rot_while_running", false)?,
            backup: is_on("backup", false)?,
            wrong_disks: is_on("wrong_disks", false)?,
            drawn_settings: faults.get("drawn_settings").map(|node| switch(reader, &node)).transpose()?,
        })
    }

    /// Gives `drawn_settings` its default. A scenario measures unless it has random faults. One that reproduces a failure, or tests
    /// an application, looks for bugs even without them.
    pub(super) fn with_default(self, reader: &Reader<'_>, scenario: &Object<'_>) -> Result<DenseKeys, ScenarioError> {
        let faults = scenario.get("faults").map(|node| reader.open_object(&node)).transpose()?;
        let is_fault = |name: &str| !["examined", "staggered"].contains(&name);
        let has_random_faults = faults.is_some_and(|faults| faults.entries().any(|(name, _)| is_fault(name)));
        let looks_for_bugs =
            has_random_faults || ["seed", "kept", "roles"].iter().any(|key| scenario.get(key).is_some());
        Ok(DenseKeys { drawn_settings: self.drawn_settings.or((!looks_for_bugs).then_some(false)), ..self })
    }

    /// Whether other cores get the settings of a deployment in place of drawn ones.
    pub fn is_deployed(&self) -> bool {
        self.drawn_settings == Some(false)
    }

    /// The keys that differ from their defaults.
    pub(super) fn members(&self) -> Vec<(&'static str, Value)> {
        let share = |share: Option<(u64, u64)>| share.map(|(some, all)| Value::text(format!("{some}/{all}")));
        let truth = |truth: bool| truth.then(|| Value::new(Shape::Truth(true)));
        let members = [
            ("every", self.every.map(|every| Value::text(show_duration(every)))),
            ("aimed", share(self.aimed)),
            ("held", share(self.held)),
            ("spot_checks", share(self.spot_checks)),
            ("outage", truth(self.outage)),
            ("mixed_settings", truth(self.mixed_settings)),
            ("tight_bounds", truth(self.tight_bounds)),
            ("rot_while_running", truth(self.rot_while_running)),
            ("backup", truth(self.backup)),
            ("wrong_disks", truth(self.wrong_disks)),
            ("staggered", self.equal_timeouts.then(|| Value::new(Shape::Truth(false)))),
            ("examined", self.ends_early.then(|| Value::new(Shape::Truth(false)))),
            ("drawn_settings", self.drawn_settings.map(|is_drawn| Value::new(Shape::Truth(is_drawn)))),
        ];
        members.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// All keys at their defaults, except `drawn_settings`, whose default depends on the scenario.
    pub fn simplest(self) -> DenseKeys {
        DenseKeys { drawn_settings: self.drawn_settings, ..DenseKeys::default() }
    }

    /// All keys at their defaults, and then each one.
    pub fn simpler(self) -> [DenseKeys; 11] {
        [
            self.simplest(),
            DenseKeys { ends_early: false, ..self },
            DenseKeys { equal_timeouts: false, ..self },
            DenseKeys { rot_while_running: false, ..self },
            DenseKeys { wrong_disks: false, ..self },
            DenseKeys { outage: false, ..self },
            DenseKeys { spot_checks: None, ..self },
            DenseKeys { mixed_settings: false, ..self },
            DenseKeys { held: None, ..self },
            DenseKeys { aimed: None, ..self },
            DenseKeys { every: None, ..self },
        ]
    }
}

/// `true`, `false`, or the odds with which the seed draws `true`.
fn switch(reader: &Reader<'_>, node: &Node<'_>) -> Result<bool, ScenarioError> {
    let wrong = |_| reader.wrong(node, r#"true or false without quotes, or odds from "0/1" to "1/1", such as "1/2""#);
    if node.as_text().is_none() {
        return reader.truth(node).map_err(wrong);
    }
    let (some, all) = reader.ratio(node).map_err(wrong)?;
    Ok(reader.draws.between(&node.path, 1, all) <= some)
}
