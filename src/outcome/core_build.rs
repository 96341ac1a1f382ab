//! The build of another core that has played a run. A run repeats exactly only with the same build.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::digest::Digest;

/// A core as it describes itself in `hello_ok`. Results keep a list of these under the key `core_builds`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CoreBuild {
    /// The core as the user or the scenario names it, without switches: `etcd`, or a command.
    pub core: String,
    /// The hash of each jar or module, by its name.
    pub libraries: BTreeMap<String, String>,
    /// The name of the code under test.
    pub name: String,
    /// The compiler, interpreter or virtual machine, with its version; empty if the core does not say.
    pub runtime: String,
    /// The version of the code under test.
    pub version: String,
}

/// The keys of a result file about the cores. Both are absent if kraftbed's own core played all nodes.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct StoredBuilds {
    /// The cores that have played nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub core_builds: Vec<CoreBuild>,
    /// The unjudged properties that are about other kinds of core. The others lack facts that the
    /// cores could show.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub cannot_apply: Vec<String>,
}

impl CoreBuild {
    /// The code in words, without the runtime: `kafka 4.3.1, libraries 5e1f09c2`.
    pub fn code(&self) -> String {
        let mut digest = Digest::new();
        self.libraries.values().for_each(|hash| digest.word(Digest::of(hash.as_bytes())));
        let libraries = (!self.libraries.is_empty()).then(|| format!(", libraries {:08x}", digest.value() as u32));
        let patch = self.libraries.get("patch").map(|hash| format!(" with patch {hash:.8}"));
        format!("{} {}{}{}", self.name, self.version, patch.unwrap_or_default(), libraries.unwrap_or_default())
    }

    /// The row for the table of facts on a page.
    pub fn fact(&self) -> (&'static str, String) {
        ("core build", format!("{self} (started as {})", self.core))
    }
}

impl fmt::Display for CoreBuild {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma = if self.runtime.is_empty() { "" } else { ", " };
        write!(f, "{}{comma}{}", self.code(), self.runtime)
    }
}
