//! The versions of a core for which an entry in a list of known findings holds.

use serde::Deserialize;
use serde_json::Value;

use crate::foreign::lists::Version;

/// A range of versions. Without both ends it holds for every core, also for one that names no version.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(try_from = "Value")]
pub(crate) struct Versions {
    /// The first version of the range.
    since: Option<Version>,
    /// The first version after it.
    before: Option<Version>,
}

impl Versions {
    /// Whether a core of this version is in the range; `None` for a core that names no version.
    pub fn contain(self, version: Option<Version>) -> bool {
        self.since.is_none_or(|since| version.is_some_and(|version| since <= version))
            && self.before.is_none_or(|before| version.is_some_and(|version| version < before))
    }
}

impl TryFrom<Value> for Versions {
    type Error = String;

    fn try_from(value: Value) -> Result<Versions, String> {
        let ends = value.as_object().filter(|ends| ends.keys().all(|key| key == "since" || key == "before"));
        let wrong = || format!(r#""versions" is {value}, expected an object with "since", "before" or both"#);
        let ends = ends.ok_or_else(wrong)?;
        let parse = |key: &str, end: &Value| {
            let version = end.as_str().and_then(Version::parse).filter(|version| *end == version.to_string());
            version.ok_or_else(|| format!(r#""{key}" is {end}, expected a text with two numbers, such as "4.3""#))
        };
        let end = |key: &str| ends.get(key).map(|end| parse(key, end)).transpose();
        match (end("since")?, end("before")?) {
            (Some(since), Some(before)) if before <= since => {
                Err(format!(r#""before" is "{before}", expected a version after {since}"#))
            }
            (since, before) => Ok(Versions { since, before }),
        }
    }
}
