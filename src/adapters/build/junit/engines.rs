//! Adds JUnit's launcher to a class path, and an engine for each of Jupiter, JUnit 3 or 4, and TestNG that is there.
//!
//! A framework that is older than its engine allows is replaced by the oldest release that fits.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::adapters::build::junit::class_path::{ClassPath, Fetch};
use crate::adapters::build::junit::project::Module;
use crate::adapters::build::kafka::layout;

/// A group, an artifact and a version.
type Jar = [String; 3];

impl Module {
    /// A sentence for each jar that the tests get in a newer version than the build gives them.
    pub fn replaced_frameworks(&self) -> BTreeSet<String> {
        let sentence = |(old, [_, artifact, version]): (PathBuf, Jar)| {
            format!("{} is too old for kraftbed, so the tests run with {artifact} {version}", layout::file_name(&old))
        };
        self.class_path.replacements().into_iter().map(sentence).collect()
    }
}

impl ClassPath {
    /// Fails if the class path has no framework for tests.
    pub fn complete_junit(&mut self, fetch: Fetch<'_>) -> Result<(), String> {
        let (old, new): (Vec<_>, BTreeSet<_>) = self.replacements().into_iter().unzip();
        let missing = self.missing()?;
        let jars = Vec::from_iter(new.iter().chain(&missing).map(|[group, name, version]| [group, name, version, ""]));
        if !jars.is_empty() {
            let place = self.entries.iter().position(|it| old.contains(it)).unwrap_or(self.entries.len());
            self.entries.retain(|it| !old.contains(it));
            self.entries.splice(place..place, fetch("JUnit's launcher and engines", &jars)?);
        }
        Ok(())
    }

    fn missing(&self) -> Result<Vec<Jar>, String> {
        let has = |artifact: &str| self.jar(artifact).is_some();
        let has_junit_4 = self.entries.iter().any(|it| is_junit_4(it));
        let mut needed = Vec::new();
        if has("testng") {
            needed.push(jar("org.junit.support", "testng-engine", "1.0.6"));
            needed.push(jar("com.beust", "jcommander", "1.72"));
        } else if !(has_junit_4 || has(COMMONS) || has(STANDALONE)) {
            return Err(NO_FRAMEWORK.to_owned());
        }
        if !has(STANDALONE) {
            let parts = [COMMONS, "junit-platform-engine", "junit-platform-launcher"].into_iter();
            let engines = [("junit-jupiter-engine", has("junit-jupiter-api")), ("junit-vintage-engine", has_junit_4)];
            let engines = engines.into_iter().filter(|(_, is_needed)| *is_needed).map(|(engine, _)| engine);
            needed.extend(parts.chain(engines).filter_map(|artifact| self.part_of_junit(artifact)));
            needed.push(jar("org.opentest4j", "opentest4j", "1.3.0"));
            if has_junit_4 && !has("hamcrest") && !has("hamcrest-all") {
                needed.push(jar("org.hamcrest", "hamcrest-core", "1.3"));
            }
        }
        needed.retain(|[_, artifact, _]| !has(artifact));
        Ok(needed)
    }

    fn replacements(&self) -> Vec<(PathBuf, Jar)> {
        let has_old_platform = self.jar(COMMONS).is_some_and(|it| is_older(it, self.oldest_platform()));
        let has_old_junit = self.entries.iter().any(|it| is_junit_4(it) && is_older(it, OLDEST_JUNIT));
        let oldest = |entry: &Path| match layout::artifact(layout::file_name(entry)) {
            _ if is_junit_4(entry) => Some(jar("junit", "junit", OLDEST_JUNIT)),
            "hamcrest-core" if has_old_junit => Some(jar("org.hamcrest", "hamcrest-core", "1.3")),
            "testng" => Some(jar("org.testng", "testng", "6.14.3")),
            "opentest4j" if has_old_platform => Some(jar("org.opentest4j", "opentest4j", "1.3.0")),
            "junit-platform-surefire-provider" => None,
            artifact => self.part_of_junit(artifact).filter(|_| has_old_platform),
        };
        let newer = |entry: &PathBuf| Some((entry.clone(), oldest(entry).filter(|[.., it]| is_older(entry, it))?));
        self.entries.iter().filter_map(newer).collect()
    }

    /// In the version that fits the other parts.
    fn part_of_junit(&self, artifact: &str) -> Option<Jar> {
        let platform = match self.jar(COMMONS) {
            Some(own) if is_older(own, self.oldest_platform()) => self.oldest_platform(),
            own => own.and_then(|it| version(it)).unwrap_or(USUAL_PLATFORM),
        };
        let family = artifact.strip_prefix("junit-")?.split('-').next()?;
        let version = match (family, platform.strip_prefix("1.")) {
            // Earlier engines of 5.6 cannot read the version "4.13.1".
            ("vintage", Some(minor)) if minor.starts_with("6.") => "5.6.3".to_owned(),
            ("jupiter" | "vintage", Some(minor)) => format!("5.{minor}"),
            // From JUnit 6 on, all parts have one version.
            ("jupiter" | "vintage" | "platform", _) => platform.to_owned(),
            _ => return None,
        };
        Some(jar(&format!("org.junit.{family}"), artifact, &version))
    }

    /// Before 5.5, Jupiter has no place at which the adapter sees the call of a test's method.
    fn oldest_platform(&self) -> &'static str {
        if self.jar("testng").is_some() { "1.7.0" } else { "1.5.0" }
    }
}

fn jar(group: &str, artifact: &str, version: &str) -> Jar {
    [group, artifact, version].map(str::to_owned)
}

/// Also JUnit 3. Other projects have modules that are called "junit".
fn is_junit_4(entry: &Path) -> bool {
    let name = layout::file_name(entry);
    ["junit-3.8", "junit-4.", "junit-dep-4.", "junit.jar", "junit4.jar"].iter().any(|start| name.starts_with(start))
}

fn version(jar: &Path) -> Option<&str> {
    let name = layout::file_name(jar);
    name[layout::artifact(name).len()..].strip_prefix('-')?.strip_suffix(".jar")
}

fn is_older(jar: &Path, than: &str) -> bool {
    let numbers = |version: &str| Vec::from_iter(version.split(['.', '-']).map_while(|it| it.parse::<u32>().ok()));
    version(jar).is_some_and(|own| numbers(own) < numbers(than))
}

const COMMONS: &str = "junit-platform-commons";

const STANDALONE: &str = "junit-platform-console-standalone";

/// For a project that has only JUnit 4 or TestNG.
const USUAL_PLATFORM: &str = "1.13.4";

const OLDEST_JUNIT: &str = "4.12";

const NO_FRAMEWORK: &str = "the class path has no jar of junit-platform-commons, junit or testng; \
    expected the tests together with JUnit or TestNG";
