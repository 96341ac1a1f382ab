//! A baseline passes no other failure, a proven hang fails, and a story names no false cause.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{project, results, story};
use crate::ROOT;
use crate::support::program::{printed, read_json, shell};

#[test]
fn a_failure_is_old_in_another_line_and_any_other_failure_is_new() {
    let folder = project_with("junit-changed", "ChangedTest");
    let sweep = format!("junit ChangedTest --seeds 20 {QUICK}");
    printed(&folder, &format!("{sweep} --out before"), 1);

    // The edit moves all lines, renumbers the lambdas, and changes a number in a message.
    let source = folder.join("src/test/java/shop/ChangedTest.java");
    let edited = fs::read_to_string(&source).expect("a source").replace("not 5 ms", "not 5000 ms");
    let edited =
        edited.replacen("    @Test", "    void first() {\n        Runnable unused = () -> { };\n    }\n\n    @Test", 1);
    fs::write(&source, edited).expect("a file");
    let told = printed(&folder, &format!("{sweep} --baseline before --coverage"), 0);
    assert!(told.contains("AssertionFailedError at ChangedTest.java:") && !told.contains("older kraftbed"), "{told}");

    let told = printed(&folder, &format!("{sweep} --baseline before -Dchanged=true"), 1);
    assert_eq!(whole_result(&folder)["old_tests"], json!([]), "{told}");
    assert!(told.contains("an update is lost") && told.contains("\nold: AssertionFailedError at "), "{told}");
    assert!(told.contains("a further test fails with AssertionFailedError"), "{told}");
}

#[test]
fn a_baseline_of_a_release_loads_and_says_what_it_cannot_tell() {
    let folder = project("junit-older-baseline");
    let baseline = format!("{ROOT}/tests/stored/fb8a05ca/junit/second");
    let told = printed(&folder, &format!("junit #losesAnUpdate --seeds 8 {QUICK} --baseline {baseline}"), 0);
    assert!(told.contains("OLD shop.FlakyTest#losesAnUpdate") && told.contains("older kraftbed"), "{told}");
}

#[test]
fn a_lost_signal_fails_despite_a_short_timeout_and_idle_threads_fail_nothing() {
    let folder = project_with("junit-waits", "WaitsTest");
    printed(&folder, &format!("junit WaitsTest -Dfixed=true --seeds 200 {QUICK} --out correct"), 3);
    let told = printed(&folder, &format!("junit WaitsTest --seeds 600 {QUICK} --baseline correct"), 1);
    for (name, test) in results(&folder, "junit").as_object().expect("the tests") {
        let is_correct = name.ends_with("#outwaitsAnImpatientClerk");
        assert_eq!(test["verdict"], if is_correct { "times_out" } else { "flaky" }, "{name}: {told}");
        assert_eq!(test["troubles"][0]["category"], if is_correct { "tight_time_bound" } else { "hang" }, "{name}");
    }
    assert_eq!(whole_result(&folder)["categories"]["hang"].as_array().map(Vec::len), Some(7), "{told}");
}

#[test]
fn tight_time_bounds_are_listed_apart_from_races() {
    let folder = project_with("junit-bounds", "BoundsTest");
    let told = printed(&folder, &format!("junit BoundsTest #deadlocks --seeds 100 {QUICK}"), 1);
    let names = |methods: &[&str]| Vec::from_iter(methods.iter().map(|method| format!("shop.BoundsTest#{method}")));
    let expected = json!({
        "wrong_result": names(&["losesAnUpdateBesideASleep", "losesAnUpdateToATimer"]),
        "hang": ["shop.FlakyTest#deadlocks"],
        "tight_time_bound": names(&["measuresItsTime", "readsBeforeAnExpiry", "sleepsForAThread"]),
    });
    assert_eq!(whole_result(&folder)["categories"], expected, "{told}");
    assert!(told.contains("3 tests with only a tight time bound: "), "{told}");
    let page = fs::read_to_string(folder.join("sim-results/junit/index.html")).expect("a page");
    let places = ["losesAnUpdateToATimer is", "deadlocks is", "measuresItsTime is"].map(|it| page.find(it).expect(it));
    assert!(places.is_sorted(), "{page}");
}

#[test]
fn leftovers_fail_no_test_and_a_thread_that_dies_under_delays_is_named() {
    let folder = project_with("junit-background", "BackgroundTest");
    let told = printed(&folder, "junit BackgroundTest --jobs 1 --check-determinism 1 --junit report.xml", 0);
    let dying = whole_result(&folder)["dying_threads"].take();
    assert_eq!(
        Vec::from_iter(dying.as_object().expect("tests").keys()),
        ["shop.BackgroundTest#losesAThreadUnderDelays"]
    );
    let [report, page] =
        ["report.xml", "sim-results/junit/index.html"].map(|it| fs::read_to_string(folder.join(it)).expect(it));
    assert!([&told, &report, &page].iter().all(|it| it.contains("dies of NullPointerException")), "{told}");
    let replay = told.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a replay line");
    shell(&folder, &format!("{replay} | grep 'has died of'"));
}

#[test]
fn a_story_confirms_no_race_on_a_bystander() {
    let folder = project_with("junit-bystanders", "BystandersTest");
    let told = printed(&folder, "junit BystandersTest --jobs 1 --check-determinism 0", 1);
    let tests = results(&folder, "junit");
    for method in ["readsAFlagInItsCleanUp", "readsAFlagInAFinallyBlock"] {
        assert!(story(&tests, &format!("BystandersTest#{method}")).contains("no two operations were found"), "{told}");
    }
    let story = story(&tests, "BystandersTest#readsAFlagBeforeItsAssertion");
    assert!(story.contains("candidates for a race") && !told.contains("two threads race"), "{told}");
}

#[test]
fn a_jar_without_delays_is_named_and_can_be_included() {
    let folder = project("junit-jar");
    let goal = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath";
    shell(&folder, &format!("mvn --quiet test-compile {goal} -Dmdep.outputFile=jars"));
    shell(&folder, "jar cf stock-1.0.jar -C target/classes . && echo :target/test-classes:stock-1.0.jar >>jars");
    let sweep = format!("junit #losesAnUpdate --class-path @jars --seeds 60 {QUICK}");
    let told = printed(&folder, &sweep, 0);
    assert_eq!(whole_result(&folder)["undelayed_jars"], json!(["stock-1.0.jar"]), "{told}");
    assert!(told.contains("--delay-in stock-1.0"), "{told}");

    let told = printed(&folder, &format!("{sweep} --delay-in stock-1.0"), 1);
    assert!(!told.contains("no delays at"), "{told}");
    let replay = told.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a replay line");
    shell(&folder, &format!("{replay} | grep '^FAILED'"));
    assert!(printed(&folder, &format!("{sweep} --delay-in stok"), 2).contains("found \"stok\""));
}

fn project_with(name: &str, class: &str) -> PathBuf {
    let folder = project(name);
    let (source, copy) =
        (format!("{ROOT}/tests/cores/junit_gate/{class}.java"), format!("src/test/java/shop/{class}.java"));
    fs::copy(source, folder.join(copy)).expect("a copy");
    folder
}

fn whole_result(folder: &Path) -> Value {
    read_json(&folder.join("sim-results/junit/tests.json"))
}

const QUICK: &str = "--jobs 1 --no-shrink --check-determinism 0";
