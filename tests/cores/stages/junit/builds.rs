//! `kraftbed junit` follows the builds of Maven and Gradle.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::results;
use crate::support::program::{folder, printed, shell, succeed};
use crate::{ROOT, tested};

#[test]
fn a_reactor_runs_with_the_settings_of_surefire_and_is_built_again_only_after_a_change() {
    let top = reactor("junit reactor");
    let told = printed(&top, &format!("{SWEEP} --junit report.xml"), 1);
    let mut expected = VERDICTS.to_vec();
    expected
        .extend(["app:depot.SettingsTest#hasClassPath passed", "app@lenient:depot.LenientTest#hasNoAssertions passed"]);
    expected.sort();
    assert_eq!(verdicts(&top), expected, "{told}");
    for setting in ["rerunFailingTestsCount", "org.jacoco", "UseG1GC", "-Xmx64m", "security.manager", "of resting"] {
        assert_eq!(told.matches(setting).count(), 1, "{setting}: {told}");
    }
    assert!(!told.contains("LEFT OUT app:depot.LenientTest"), "{told}");
    assert!(!told.contains("hush") && !told.contains("-Ddepot"), "{told}");
    shell(&top, "test -z \"$(grep -r hush sim-results report.xml)\"; test ! -e app/target/surefire-reports");

    // Under a time limit, no module takes all the time. The other execution would fail `hasOptions`.
    printed(&top, "junit #hasOptions ShelfTest --seeds 100000000 --time-limit 60s --complete --jobs 1", 7);

    let replay = "junit app:SettingsTest#hasOptions --seed 0 --no-shrink";
    assert!(!printed(&top, replay, 0).contains("with Maven"));
    assert!(printed(&top, "junit ap:SettingsTest", 2).contains("ap is no module of the build"));
    shell(&top, "echo depot.file=edited > app/tests.properties; rm -r resting/target");
    assert!(printed(&top, replay, 1).contains("but was: <edited>"));
    assert!(!top.join("resting/target").exists());
}

#[test]
fn a_module_is_built_in_its_reactor_and_the_wrapper_also_fetches_the_launcher() {
    let top = reactor("junit-module");
    fs::write(top.join("mvnw"), "echo \"$@\" >> calls.log; exec mvn \"$@\"").expect("a file");
    let mut command = Command::new(tested::program());
    // With new settings, the cache has no jars.
    command.env("MAVEN_ARGS", format!("-Dcall={}", std::process::id())).current_dir(top.join("app"));
    let listed = succeed(command.args(["junit", "--list"]));
    assert!(listed.contains("\ndepot.SettingsTest#hasOptions") && !listed.contains("ShelfTest"), "{listed}");
    let calls = fs::read_to_string(top.join("calls.log")).expect("the wrapper's log");
    assert!(calls.contains(" test\n") && calls.contains("build-classpath"), "{calls}");
}

#[test]
fn a_module_of_a_profile_runs_as_on_java_8_and_without_its_broken_wrapper() {
    let top = reactor("junit-profile");
    shell(&top, "echo 'echo no network; exit 1' > mvnw; mkdir -p old/bin; touch old/bin/java");
    fs::write(top.join("old/release"), "JAVA_VERSION=\"1.8.0_402\"").expect("a file");
    let told = printed(&top.join("optional"), "junit --seeds 0 --jobs 1 --build-option=-Djvm=old/bin/java", 0);
    assert!(told.contains("2 passed") && told.matches("the installed mvn: no network").count() == 1, "{told}");
}

#[test]
fn gradle_gives_the_same_settings() {
    let (top, gradle) = (reactor("junit gradle"), succeed(&mut Command::new(format!("{ROOT}/.ci/gradle"))));
    shell(&top, &format!("find . -name pom.xml -delete; cp '{ROOT}'/tests/cores/junit_builds/gradle/* ."));
    fs::write(top.join("gradlew"), format!("exec '{}' \"$@\"", gradle.trim_end())).expect("a file");
    let told = printed(&top, SWEEP, 1);
    assert_eq!(verdicts(&top), VERDICTS, "{told}");
    assert!(!told.contains("with Maven"), "{told}");
    for setting in ["jacocoagent.jar", "UseG1GC", "of resting", "--build-option=nightTest"] {
        assert_eq!(told.matches(setting).count(), 1, "{setting}: {told}");
    }
    assert!(!printed(&top, "junit base:ShelfTest --seed 1", 0).contains("with Gradle"));
}

#[test]
fn a_test_that_kafka_does_not_publish_is_explained_before_anything_is_built() {
    let told =
        printed(&folder("junit-unpublished"), "junit --kafka 4.1.0 ShareConsumerTest#testSubscribePollUnsubscribe", 2);
    assert!(told.contains("kafka-clients-integration-tests") && !told.contains("rewriting"), "{told}");
}

fn reactor(name: &str) -> PathBuf {
    let folder = folder(name);
    succeed(Command::new("cp").args(["-r", &format!("{ROOT}/tests/cores/junit_builds/maven/.")]).arg(&folder));
    folder
}

/// Name and verdict of each test that has run.
fn verdicts(folder: &Path) -> Vec<String> {
    let tests = results(folder, "junit");
    let run = tests.as_object().expect("the tests").iter().filter(|(_, test)| test["runs"]["0"].is_object());
    run.map(|(name, test)| format!("{name} {}", test["verdict"].as_str().expect("a verdict"))).collect()
}

const SWEEP: &str = "junit --seeds 60 --jobs 1 --no-shrink --check-determinism 0";

/// Those of both builds. The race shows that threads also switch at the plain fields of a sibling module.
const VERDICTS: [&str; 4] = [
    "app:depot.SettingsTest#hasFolders passed",
    "app:depot.SettingsTest#hasOptions passed",
    "app:depot.SettingsTest#racesInASibling flaky",
    "base:depot.ShelfTest#counts passed",
];
