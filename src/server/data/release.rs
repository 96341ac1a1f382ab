//! The metadata version and the features that `storage format` accepts and prints, as Kafka's tool does.
//!
//! They change nothing in a node, because its log holds no feature records. But scripts pass these flags and read the
//! tool's output, and a mistyped version must fail as it does with Kafka's tool. (Kafka 4.3: `MetadataVersion`,
//! `Feature`, `Formatter`.)

use std::collections::BTreeMap;
use std::fmt;

/// A metadata version, and the level of each feature.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bootstrap {
    release: Release,
    levels: BTreeMap<&'static str, i16>,
    /// The level of `kraft.version`, if one was asked for. It has no feature record.
    kraft_version: Option<i16>,
}

impl Bootstrap {
    /// Combines `--release-version` and `--feature`. If a feature is given several times, the last level counts.
    pub fn wanted(release: Option<&str>, features: &[String]) -> Result<Bootstrap, String> {
        let named = release.map(Release::parse).transpose()?;
        let mut wanted = BTreeMap::new();
        for feature in features {
            let (name, level) = name_and_level(feature)?;
            wanted.insert(name, level);
        }
        let release = match (wanted.remove(METADATA_VERSION), named) {
            (Some(_), Some(_)) => {
                return Err("Use --release-version instead of --feature metadata.version=X to avoid ambiguity.".into());
            }
            (Some(level), None) => Release::of_level(level)?,
            (None, named) => named.unwrap_or(Release::LAST),
        };
        if let Some(name) = wanted.keys().find(|name| FEATURES.iter().all(|(known, _)| known != *name)) {
            let known = FEATURES.map(|(name, _)| name).join(", ");
            return Err(format!("Unsupported feature: {name}. Supported features are: {known}"));
        }
        let mut levels = BTreeMap::new();
        for (name, since) in FEATURES {
            let level = match wanted.get(name) {
                Some(&level) => checked(name, level, since, release)?,
                None => default_level(since, release),
            };
            levels.insert(name, level);
        }
        let kraft_version = levels.remove(KRAFT_VERSION).filter(|_| wanted.contains_key(KRAFT_VERSION));
        Ok(Bootstrap { release, levels, kraft_version })
    }

    /// The full name of the metadata version, such as `4.0-IV3`.
    pub fn release(&self) -> &'static str {
        self.release.name()
    }

    /// The level of `kraft.version`, if one was asked for.
    pub(crate) fn kraft_version(&self) -> Option<i16> {
        self.kraft_version
    }
}

impl fmt::Display for Bootstrap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Release { level: release } = self.release;
        let features = self.levels.iter().filter(|(_, level)| **level > 0).map(|(name, level)| (*name, *level));
        let records = [(METADATA_VERSION, release)].into_iter().chain(features).map(|(name, level)| {
            format!("ApiMessageAndVersion(FeatureLevelRecord(name='{name}', featureLevel={level}) at version 0)")
        });
        let records = records.collect::<Vec<_>>().join(", ");
        write!(f, "BootstrapMetadata(records=[{records}], metadataVersionLevel={release}, source=format command)")
    }
}

/// Parses the value of `--feature`.
pub(crate) fn name_and_level(feature: &str) -> Result<(&str, i16), String> {
    let wrong = |why: &str| format!("Can't parse feature=level string {feature}: {why}");
    let (name, level) = feature.split_once('=').ok_or_else(|| wrong("equals sign not found."))?;
    let level = level.trim();
    let level = level.parse().map_err(|_| wrong(&format!("unable to parse {level} as a short.")))?;
    Ok((name.trim(), level))
}

/// The level that Kafka gives a feature without a `--feature` flag.
fn default_level(since: &[i16], release: Release) -> i16 {
    since.iter().filter(|&&first| first <= release.level).count() as i16
}

/// Refuses a level that the feature does not have, or that the metadata version does not allow.
fn checked(name: &str, level: i16, since: &[i16], release: Release) -> Result<i16, String> {
    let level_max = if name == KRAFT_VERSION { 1 } else { since.len() as i16 };
    if !(0..=level_max).contains(&level) {
        return Err(format!("No feature:{name} with feature level {level}"));
    }
    if name == ELIGIBLE_LEADERS && level > 0 && release.level < ELIGIBLE_LEADERS_NEED {
        return Err(format!(
            "{name} could not be set to {level} because it depends on {METADATA_VERSION} level {ELIGIBLE_LEADERS_NEED}"
        ));
    }
    Ok(level)
}

/// A metadata version, by its level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Release {
    level: i16,
}

impl Release {
    const LAST: Release = Release { level: FIRST_LEVEL + RELEASES.len() as i16 - 1 };

    /// Finds a version by its name. A release such as `4.0` or `4.0.1` means the last version of 4.0.
    fn parse(name: &str) -> Result<Release, String> {
        let parts: Vec<&str> = name.split('.').collect();
        let key = if parts.len() > 2 { parts[..2].join(".") } else { name.to_owned() };
        let is_it = |known: &str| known == key || known.split('-').next() == Some(&key);
        match RELEASES.iter().rposition(|known| is_it(known)) {
            Some(index) => Ok(Release { level: FIRST_LEVEL + index as i16 }),
            None => {
                let known = RELEASES.join(", ");
                Err(format!("Unknown {METADATA_VERSION} '{name}'. Supported {METADATA_VERSION} are: {known}"))
            }
        }
    }

    fn of_level(level: i16) -> Result<Release, String> {
        let last = Release::LAST.level;
        match (FIRST_LEVEL..=last).contains(&level) {
            true => Ok(Release { level }),
            false => Err(format!(
                "No MetadataVersion with feature level {level}. Valid feature levels are from {FIRST_LEVEL} to {last}."
            )),
        }
    }

    fn name(self) -> &'static str {
        RELEASES[(self.level - FIRST_LEVEL) as usize]
    }
}

const METADATA_VERSION: &str = "metadata.version";
pub(crate) const KRAFT_VERSION: &str = "kraft.version";
const ELIGIBLE_LEADERS: &str = "eligible.leader.replicas.version";
/// The metadata version that eligible leader replicas depend on: 4.0-IV1.
const ELIGIBLE_LEADERS_NEED: i16 = 23;

/// The features of Kafka 4.3, by name. For each level above 0, the metadata version from which it is the default:
/// `kraft.version` has none, because the other flags decide it.
const FEATURES: [(&str, &[i16]); 6] = [
    (ELIGIBLE_LEADERS, &[26]),
    ("group.version", &[22]),
    (KRAFT_VERSION, &[]),
    ("share.version", &[28]),
    ("streams.version", &[29]),
    ("transaction.version", &[24, 24]),
];

/// The level of the first release.
const FIRST_LEVEL: i16 = 7;

const RELEASES: [&str; 24] = [
    "3.3-IV3", "3.4-IV0", "3.5-IV0", "3.5-IV1", "3.5-IV2", "3.6-IV0", "3.6-IV1", "3.6-IV2", "3.7-IV0", "3.7-IV1",
    "3.7-IV2", "3.7-IV3", "3.7-IV4", "3.8-IV0", "3.9-IV0", "4.0-IV0", "4.0-IV1", "4.0-IV2", "4.0-IV3", "4.1-IV0",
    "4.1-IV1", "4.2-IV0", "4.2-IV1", "4.3-IV0",
];

#[cfg(test)]
mod tests {
    use super::*;

    fn wanted(release: Option<&str>, features: &[&str]) -> Result<Bootstrap, String> {
        let features: Vec<String> = features.iter().map(|&feature| feature.to_owned()).collect();
        Bootstrap::wanted(release, &features)
    }

    /// The expected text is what kafka-storage of 4.3.1 prints, without what all records have in common.
    #[test]
    fn records_are_listed_as_by_kafka_4_3() {
        for (release, features, name, expected) in [
            (None, &[][..], "4.3-IV0", "30 eligible.leader.replicas=1 group=1 share=1 streams=1 transaction=2"),
            (Some("4.0"), &[], "4.0-IV3", "25 group=1 transaction=2"),
            (Some("4.0.1"), &["kraft.version=0"], "4.0-IV3", "25 group=1 transaction=2"),
            (None, &["kraft.version=0", " metadata.version = 25"], "4.0-IV3", "25 group=1 transaction=2"),
            (Some("3.3"), &[], "3.3-IV3", "7"),
            (Some("4.1"), &[], "4.1-IV1", "27 eligible.leader.replicas=1 group=1 transaction=2"),
            (
                Some("4.2-IV0"),
                &["transaction.version=0", "share.version=1"],
                "4.2-IV0",
                "28 eligible.leader.replicas=1 group=1 share=1",
            ),
            (None, &["group.version=0"], "4.3-IV0", "30 eligible.leader.replicas=1 share=1 streams=1 transaction=2"),
        ] {
            let bootstrap = wanted(release, features).expect(name);
            assert_eq!(bootstrap.release(), name);
            let (level, rest) = expected.split_once(' ').unwrap_or((expected, ""));
            let mut records = vec![("metadata", level)];
            records.extend(rest.split_whitespace().map(|feature| feature.split_once('=').expect("a level")));
            let records = records.iter().map(|(name, level)| {
                let record = format!("FeatureLevelRecord(name='{name}.version', featureLevel={level})");
                format!("ApiMessageAndVersion({record} at version 0)")
            });
            let records = records.collect::<Vec<_>>().join(", ");
            let end = format!("metadataVersionLevel={level}, source=format command)");
            assert_eq!(bootstrap.to_string(), format!("BootstrapMetadata(records=[{records}], {end}"));
        }
    }

    #[test]
    fn what_kafka_refuses_is_refused() {
        for (release, feature, expected) in [
            (
                Some("9.9"),
                "group.version=1",
                "Unknown metadata.version '9.9'. Supported metadata.version are: 3.3-IV3, ",
            ),
            (Some("4"), "group.version=1", "Unknown metadata.version '4'. "),
            (Some(""), "group.version=1", "Unknown metadata.version ''. "),
            (None, "kraft.version=2", "No feature:kraft.version with feature level 2"),
            (
                None,
                "nonsense=1",
                "Unsupported feature: nonsense. Supported features are: eligible.leader.replicas.version, ",
            ),
            (None, "group.version", "Can't parse feature=level string group.version: equals sign not found."),
            (
                None,
                "group.version=x",
                "Can't parse feature=level string group.version=x: unable to parse x as a short.",
            ),
            (None, "group.version=9", "No feature:group.version with feature level 9"),
            (None, "group.version=-1", "No feature:group.version with feature level -1"),
            (None, "metadata.version=99", "No MetadataVersion with feature level 99. "),
            (None, "metadata.version=31", "No MetadataVersion with feature level 31. "),
            (
                Some("3.9"),
                "eligible.leader.replicas.version=1",
                "eligible.leader.replicas.version could not be set to 1 because it depends on metadata.version level 23",
            ),
            (Some("4.0"), "metadata.version=25", "Use --release-version instead of --feature metadata.version=X"),
        ] {
            let error = wanted(release, &[feature]).expect_err(feature);
            assert!(error.starts_with(expected), "{error}");
        }
    }
}
