//! The key that the result of a run on real nodes has in addition, and its words for people.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::check::final_state::checked;
use crate::report::schema::flags::RunFlags;

/// A simulated run lacks the key.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct RealKey {
    /// The properties that have judged the real nodes. Such a result has the digest 0, counts no messages, and has real time in
    /// the place of virtual time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checked: Option<Vec<String>>,
}

impl RealKey {
    /// The key of a run or a sweep with these options and marks.
    pub fn of(flags: &RunFlags, exercised: &BTreeMap<String, u64>) -> RealKey {
        RealKey { checked: flags.real.then(|| checked(exercised).into_iter().map(str::to_owned).collect()) }
    }

    /// Names and values for a page; none for a simulated run.
    pub fn facts(&self) -> Vec<(&'static str, String)> {
        let Some(checked) = &self.checked else { return Vec::new() };
        let checked = if checked.is_empty() { "nothing".to_owned() } else { checked.join(", ") + "; nothing else" };
        vec![("checked", checked), ("real nodes", LIMITS.to_owned())]
    }

    /// The same as lines for a terminal.
    pub fn lines(&self) -> String {
        self.facts().into_iter().map(|(name, value)| format!("{name}: {value}\n")).collect()
    }
}

const LIMITS: &str = "a run does not replay exactly, and most properties need the simulator";
