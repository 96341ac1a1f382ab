//! The versions of a core for which an entry in a list of known findings holds.

use serde::Deserialize;
use serde_json::Value;

use crate::adapters::lists::Version;

/// Ranges of versions; a fix with backports leaves several. Without a range, the entry holds for every core.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(try_from = "Value")]
pub struct Versions(Vec<Range>);

impl Versions {
    /// Whether a core of this version is in a range; `None` for a core that names no version.
    pub fn contain(&self, version: Option<Version>) -> bool {
        self.0.is_empty() || self.0.iter().any(|range| range.contains(version))
    }
}

impl TryFrom<Value> for Versions {
    type Error = String;

    fn try_from(value: Value) -> Result<Versions, String> {
        let ranges = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
        let is_range =
            |range: &Value| range.as_object().is_some_and(|it| it.keys().all(|key| key == "since" || key == "before"));
        if ranges.is_empty() || !ranges.iter().all(is_range) {
            return Err(format!(
                r#""versions" is {value}, expected an object with "since", "before" or both, or a list of such objects"#
            ));
        }
        ranges.iter().map(Range::parse).collect::<Result<_, _>>().map(Versions)
    }
}

#[derive(Clone, Copy, Debug)]
struct Range {
    /// The first version of the range.
    since: Option<Version>,
    /// The first version after it.
    before: Option<Version>,
}

impl Range {
    fn parse(ends: &Value) -> Result<Range, String> {
        let parse = |key: &str, end: &Value| {
            let is_whole = |version: &Version| *end == version.series() || *end == version.to_string();
            end.as_str().and_then(Version::parse).filter(is_whole).ok_or_else(|| {
                format!(r#""{key}" is {end}, expected a text with two or three numbers, such as "4.3" or "4.3.1""#)
            })
        };
        let end = |key: &str| ends.get(key).map(|end| parse(key, end)).transpose();
        match (end("since")?, end("before")?) {
            (Some(since), Some(before)) if before <= since => {
                Err(format!(r#""before" is {}, expected a version after {since}"#, ends["before"]))
            }
            (since, before) => Ok(Range { since, before }),
        }
    }

    /// A snapshot may have the new defects of its release already, and still lack the fixes of that release.
    fn contains(self, version: Option<Version>) -> bool {
        self.since.is_none_or(|since| version.is_some_and(|version| since <= version.release()))
            && self.before.is_none_or(|before| version.is_some_and(|version| version < before))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_backport_ends_a_range_at_a_patch_release_and_snapshots_keep_the_entry() {
        let ranges = json!([{"since": "4.0", "before": "4.1.2"}, {"since": "4.2", "before": "4.2.1"}]);
        let versions = Versions::try_from(ranges).expect("two ranges");
        for inside in ["4.0.0-SNAPSHOT", "4.0.9", "4.1.1", "4.1.2-SNAPSHOT", "4.2.0", "4.2.1-SNAPSHOT"] {
            assert!(versions.contain(Version::parse(inside)), "{inside}");
        }
        for outside in ["3.9.2", "4.1.2", "4.1.3-SNAPSHOT", "4.1.10", "4.2.1", "4.3.0", "unknown"] {
            assert!(!versions.contain(Version::parse(outside)), "{outside}");
        }
    }
}
