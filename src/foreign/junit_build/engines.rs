//! Adds the parts of JUnit that build tools add to a class path.

use crate::foreign::junit_build::class_path::{ClassPath, Fetch};
use crate::foreign::kafka_build::layout;

impl ClassPath {
    pub fn complete_junit(&mut self, fetch: Fetch<'_>) -> Result<(), String> {
        if self.jar("junit-platform-console-standalone").is_some() {
            return Ok(());
        }
        let name = self.jar(COMMONS).map(|jar| layout::file_name(jar)).ok_or(NO_JUNIT)?;
        let platform = name[COMMONS.len()..].trim_start_matches('-').trim_end_matches(".jar").to_owned();
        // From JUnit 6 on, all parts have one version.
        let jupiter = platform.strip_prefix("1.").map_or(platform.clone(), |minor| format!("5.{minor}"));
        let parts = [
            ["org.junit.platform", "junit-platform-engine", &platform, ""],
            ["org.junit.platform", "junit-platform-launcher", &platform, ""],
            ["org.junit.jupiter", "junit-jupiter-api", &jupiter, ""],
            ["org.junit.jupiter", "junit-jupiter-engine", &jupiter, ""],
        ];
        let missing = Vec::from_iter(parts.into_iter().filter(|[_, artifact, ..]| self.jar(artifact).is_none()));
        if !missing.is_empty() {
            self.entries.extend(fetch("JUnit's launcher", &missing)?);
        }
        Ok(())
    }
}

const COMMONS: &str = "junit-platform-commons";

const NO_JUNIT: &str = "the class path has no jar of junit-platform-commons; expected the tests and JUnit 5 or later. \
    Tests of JUnit 4 need junit-vintage-engine";
