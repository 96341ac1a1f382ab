//! `kraftbed junit` as the gate of a project: baselines, JSON, and sweeps that are cut short.

use std::fs;

use serde_json::{Value, json};

use super::{project, results};
use crate::support::program::{printed, shell};

#[test]
fn with_a_baseline_only_new_failures_fail() {
    let folder = project("junit-baseline");
    let sweep = "junit #losesAnUpdate,#startsAProcess --seeds 40 --jobs 1 --no-shrink --check-determinism 0";
    printed(&folder, sweep, 1);

    // An edit moves the lines of the known failure.
    let source = folder.join("src/test/java/shop/FlakyTest.java");
    fs::write(&source, "\n\n".to_owned() + &fs::read_to_string(&source).expect("a source")).expect("a file");
    let compared = format!("{sweep} --baseline sim-results/junit --seed-base 100");
    let told =
        printed(&folder, &format!("{compared} --max-fail 1 --complete --junit report.xml --output-format json"), 0);
    let output = serde_json::Deserializer::from_str(&told).into_iter::<Value>().next().expect("output").expect("JSON");
    assert_eq!(output["old_tests"], json!(["shop.FlakyTest#losesAnUpdate", "shop.OtherVerdictsTest#startsAProcess"]));
    assert_eq!([&output["verdict"], &output["baseline"]["new"]], [&json!("passed"), &json!(0)]);
    let report = fs::read_to_string(folder.join("report.xml")).expect("a report");
    assert_eq!(report.matches("<skipped message=\"the baseline has").count(), 2, "{report}");
    crate::junit_schema::assert_valid(&report);

    // The results replace the baseline, and still a repeated command fails again.
    for _ in 0..2 {
        let told = printed(&folder, &format!("{compared} #deadlocks"), 1);
        assert!(
            told.contains("FAILED shop.FlakyTest#deadlocks") && told.contains("OLD shop.FlakyTest#loses"),
            "{told}"
        );
    }

    let stock = folder.join("src/main/java/shop/Stock.java");
    fs::write(&stock, fs::read_to_string(&stock).expect("a source").replace("items++", "items--")).expect("a file");
    let told = printed(&folder, &format!("{compared} --date 2030-01-31"), 1);
    assert!(told.contains("#losesAnUpdate always fails") && told.contains("clock starts at 2030-01-31"), "{told}");
}

#[test]
fn a_test_for_which_no_seed_has_run_has_not_passed() {
    let folder = project("junit-cut");
    let sweep = "junit #beginsWith,#hasATightTimeout --jobs 1 --no-shrink";
    printed(&folder, &format!("{sweep} --max-fail 1"), 1);
    let tests = results(&folder, "junit");
    let verdicts = ["beginsWith[1]", "beginsWith[2]", "hasATightTimeout"]
        .map(|it| &tests[format!("shop.OtherVerdictsTest#{it}")]["verdict"]);
    assert_eq!(verdicts, ["not_run", "always_fails", "not_run"]);
    let told = printed(&folder, &format!("{sweep} --time-limit 1ms --baseline sim-results/junit"), 3);
    assert!(told.contains("#hasATightTimeout has not run, because the sweep was cut short"), "{told}");
}

#[test]
fn a_long_class_path_stays_out_of_the_replay_line() {
    let folder = project("junit-class-path");
    let goal = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath";
    shell(&folder, &format!("mvn --quiet test-compile {goal} -Dmdep.outputFile=jars"));
    let jars = fs::read_to_string(folder.join("jars")).expect("a class path");
    let line =
        format!("junit #beginsWith[2] --seeds 0 --no-shrink --class-path target/test-classes:target/classes:{jars}");
    let told = printed(&folder, &line, 1);
    let replay = told.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a replay line");
    assert!(!replay.contains(".jar"), "{replay}");
    shell(&folder, &format!("{replay} --output-format json | grep '\"verdict\": \"violated\"'"));
}
