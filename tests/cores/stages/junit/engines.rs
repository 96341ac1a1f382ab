//! Each kind of test of JUnit 3 to 6 and of TestNG gets a name, a verdict, and delays only in its own method.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use super::results;
use crate::ROOT;
use crate::support::program::{folder, printed, shell};

#[test]
fn every_test_of_a_mixture_of_engines_runs_or_is_listed_and_its_name_replays() {
    let libraries = "org.junit.jupiter:junit-jupiter-params:6.0.1 org.junit.platform:junit-platform-suite:6.0.1 \
        org.junit.platform:junit-platform-engine:6.0.1 \
        junit:junit:4.13.2 org.testng:testng:7.10.2 org.junit.support:testng-engine:1.0.6 pl.pragmatists:JUnitParams:1.1.1";
    let folder = project("junit-engines", "jupiter vintage testng others", libraries);
    let options = "--jvm-option=-XX:+PrintCommandLineFlags --jvm-option=-Xlog:gc";
    let told =
        printed(&folder, &format!("junit *Test* --tag any()|none() {SWEEP} {options} -Dtestng.parallel=methods"), 1);
    assert!(told.contains("testng.parallel asks for parallel execution"), "{told}");
    let tests = results(&folder, "junit");
    assert_verdicts(&tests, |_| true);
    let report = fs::read_to_string(folder.join("report.xml")).expect("a report");
    for words in ["on holiday", "the test has no invocations"] {
        assert!(report.contains(words), "{words}: {report}");
    }
    for name in
        ["jupiter.TemplateTest$Box#fits[2][1][2]", "jupiter.OrderTest$Undeclared#b", "vintage.RowsTest#second[2]"]
    {
        let digest = tests[name]["runs"]["2"]["digest"].as_str().expect(name);
        assert!(printed(&folder, &format!("junit {name} --seed 2"), 0).contains(digest), "{name}");
    }
    let told = printed(&folder, "junit TemplateTest#isNarrow[3] RowsTest#first[3] --seeds 0", 3);
    assert!(told.contains("2 without a result") && told.contains("no invocation of this number"), "{told}");

    let listed = printed(&folder, "junit --list", 0);
    let has = |name: &str| listed.lines().any(|line| line == name);
    assert!(["jupiter.OrderTest$Late#reads", "vintage.FourTest$Plain#races"].into_iter().all(has), "{listed}");
    let left_out = "jupiter.KindsTest$BadStart#waits jupiter.KindsTest#repeats testng.PlainTest#rests \
        vintage.FourTest$Plain#rests";
    assert!(!left_out.split(' ').any(has), "{listed}");
    for words in ["isPrivate is left out", "waits is left out: the build excludes **/*$*"] {
        assert!(listed.contains(words), "{listed}");
    }
    let listed = printed(&folder, "junit --list %regex[(?!testng).*/Plain.*#re.{1,3}] KindsTest#repeats", 0);
    let names = Vec::from_iter(listed.lines().filter(|line| line.contains('#')));
    assert_eq!(names, ["jupiter.KindsTest#repeats", "jupiter.PlainTest#rests"]);
}

#[test]
fn old_releases_of_junit_4_and_testng_run_without_the_platform() {
    let libraries = "junit:junit:4.11 org.testng:testng:6.9.10";
    let folder = project("junit-old-engines", "vintage testng", libraries);
    let told = printed(&folder, &format!("junit --tag any()|none() {SWEEP}"), 1);
    assert!(told.contains("junit-4.11.jar is too old") && told.contains("testng 6.14.3"), "{told}");
    assert_verdicts(&results(&folder, "junit"), |name| name.starts_with("vintage") || name.starts_with("testng"));
}

#[test]
fn the_first_release_of_jupiter_runs_and_a_stopped_jvm_is_explained() {
    let folder = project("junit-old-jupiter", "jupiter/PlainTest.java", "org.junit.jupiter:junit-jupiter-api:5.0.0");
    printed(&folder, &format!("junit {SWEEP}"), 1);
    assert_verdicts(&results(&folder, "junit"), |name| name.starts_with("jupiter.PlainTest"));
    for (option, words) in [("--jvm-option=-XX:+Typo", "VM option 'Typo'"), ("--core-timeout 1ms", "of real time")] {
        let told = printed(&folder, &format!("junit {option}"), 2);
        assert!(told.contains(words) && !told.contains("the core"), "{told}");
    }
}

fn assert_verdicts(tests: &Value, is_expected: fn(&str) -> bool) {
    let rows = include_str!("../../junit_engines/verdicts.txt").lines().filter_map(|line| line.split_once(": "));
    let expected =
        BTreeMap::from_iter(rows.filter(|(name, _)| is_expected(name)).map(|(name, it)| (name, it.to_owned())));
    let mut found = BTreeMap::new();
    for (name, test) in tests.as_object().expect("the tests").iter().filter(|(_, test)| test["runs"]["0"].is_object()) {
        let trouble = &test["troubles"][0];
        let [verdict, place, story] =
            [&test["verdict"], &trouble["place"], &trouble["story"]].map(|it| it.as_str().unwrap_or_default());
        assert!(!["at org.testng", "at org.junit", "at junit."].iter().any(|it| story.contains(it)), "{story}");
        found.insert(name.as_str(), format!("{verdict} {place}").trim_end().to_owned());
    }
    assert_eq!(found, expected);
}

/// A Maven project with these files of `junit_engines`, and these coordinates.
fn project(name: &str, sources: &str, libraries: &str) -> PathBuf {
    let (folder, inputs) = (folder(name), format!("{ROOT}/tests/cores/junit_engines"));
    shell(
        &folder,
        &format!("mkdir -p src/test/java; for it in common {sources}; do cp -r '{inputs}'/$it src/test/java; done"),
    );
    let dependency = |coordinates: &str| {
        let parts = ["groupId", "artifactId", "version"].iter().zip(coordinates.split(':'));
        format!("<dependency>{}</dependency>", String::from_iter(parts.map(|(tag, it)| format!("<{tag}>{it}</{tag}>"))))
    };
    let pom = format!(
        "<project><modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>engines</artifactId>\
         <version>1</version><properties><maven.compiler.source>17</maven.compiler.source>\
         <maven.compiler.target>17</maven.compiler.target><excludedGroups>slow, java.lang.Cloneable</excludedGroups>\
         </properties><dependencies>{}</dependencies></project>",
        String::from_iter(libraries.split(' ').map(dependency))
    );
    fs::write(folder.join("pom.xml"), pom).expect("a file");
    folder
}

const SWEEP: &str = "--seeds 10 --jobs 1 --no-shrink --junit report.xml";
