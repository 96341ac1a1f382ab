//! The keys about the model of a power loss, in `verdict.json` and in `run --output-format json`.

use serde::{Deserialize, Serialize};

use crate::scenario::drawn::Plan;
use crate::scenario::power_loss::PowerLoss;

/// The keys about the model of a power loss. Both are absent for most runs.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Disks {
    /// `ordered`, if the run had that model.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub power_loss: Option<String>,
    /// The result of the same seed with `--power-loss ordered`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_ordered: Option<OrderedRun>,
}

/// A run that failed under POSIX's model, made again with metadata in order.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OrderedRun {
    /// The violated property.
    pub property: Option<String>,
    /// Whether it fails with the same signature.
    pub same_failure: bool,
    /// The word of its exit code.
    pub verdict: String,
}

impl Disks {
    /// The keys for a run of this plan.
    pub fn of(plan: &Plan, with_ordered: Option<OrderedRun>) -> Disks {
        let model = Some(plan.power_loss).filter(|model| *model != PowerLoss::default());
        Disks { power_loss: model.map(|model| model.name().to_owned()), with_ordered }
    }

    /// The row for the table of facts on a page; the value is empty if there is nothing to say.
    pub fn fact(&self) -> (&'static str, String) {
        let model = self.power_loss.as_ref().map(|model| format!("--power-loss {model}"));
        ("disks", self.with_ordered.as_ref().map(OrderedRun::words).or(model).unwrap_or_default())
    }
}

impl OrderedRun {
    /// The result for people. A run that passes proves nothing about other seeds, so the words name this one.
    pub fn words(&self) -> String {
        let result = match (&self.property, self.verdict.as_str()) {
            _ if self.same_failure => "also fails in this way".to_owned(),
            (Some(property), _) => format!("fails in another way ({property})"),
            (None, "passed") => "passes".to_owned(),
            (None, _) => "is undecided".to_owned(),
        };
        format!("this seed {result} with --power-loss ordered, a model that is close to ext4 and XFS")
    }
}
