//! The features of the protocol: what it has gained beyond its first messages and outputs.
//!
//! The protocol keeps its version. `hello` lists the features that the simulator knows, `hello_ok` those that the core
//! has, and each side ignores names that it does not know. A feature is a variant of [`Feature`], and its outputs are
//! variants of [`FeatureOutput`]. They are not in [`super::messages`], because the types there are frozen.

use serde::Deserialize;
use serde_json::Value;

use crate::digest::Digest;

/// An optional part of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Feature {
    /// The core writes its log lines as outputs, if the `settings` of `start` ask for them.
    Log,
}

impl Feature {
    pub(crate) const ALL: &[Feature] = &[Feature::Log];

    /// Its name in `features`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Feature::Log => "log",
        }
    }

    /// The features that an answer to `hello` lists. Further fields have always been allowed there, so `features` of
    /// another type is no error.
    pub(super) fn listed_in(greeting: &[u8]) -> Vec<Feature> {
        let greeting: Value = serde_json::from_slice(greeting).unwrap_or_default();
        let names = greeting[0]["features"].as_array().map_or(&[][..], Vec::as_slice);
        Feature::ALL.iter().copied().filter(|feature| names.iter().any(|name| name == feature.name())).collect()
    }
}

/// An output that belongs to a feature.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum FeatureOutput {
    /// A line of the core's own log. A run is the same with and without it.
    Log {
        #[serde(default)]
        level: Option<String>,
        text: String,
    },
}

impl FeatureOutput {
    /// The `type` of each variant.
    pub(super) const TYPES: &[&str] = &["log"];

    /// Whether it does something, or tells something new, for `no_busy_loop`.
    pub(super) fn is_effect(&self) -> bool {
        match self {
            FeatureOutput::Log { .. } => false,
        }
    }

    /// Adds its content to the checksum of an answer.
    pub(super) fn fold(&self, _digest: &mut Digest) {
        match self {
            FeatureOutput::Log { .. } => {}
        }
    }
}
