//! `kraftbed junit` on a Maven project with a test for each verdict, and on tests of Kafka.

mod builds;
mod causes;
mod engines;
mod limits;
mod sweeps;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::ROOT;
use crate::support::debugger::follow_same_run;
use crate::support::patches::patch;
use crate::support::program::{folder, printed, read_json, succeed};

#[test]
fn each_test_gets_its_verdict_also_in_shares() {
    let folder = project("junit-verdicts");
    printed(&folder, "junit --seeds 60 --jobs 1 --check-determinism 1 --junit report.xml", 1);
    let tests = results(&folder, "junit");
    for (name, test) in tests.as_object().expect("the tests") {
        let expected = match name.split_once('#').expect("a method") {
            ("shop.FlakyTest", _) => "flaky",
            (_, "beginsWith[2]") => "always_fails",
            (_, "hasATightTimeout") => "times_out",
            (_, "startsAProcess") => "not_simulated",
            (_, "isDisabled") => "skipped",
            _ => "passed",
        };
        assert_eq!(test["verdict"], expected, "{name}: {}", test["troubles"]);
    }
    assert!(!tests.to_string().contains("other_digest"));
    let [report, page] =
        ["report.xml", "sim-results/junit/index.html"].map(|it| fs::read_to_string(folder.join(it)).expect(it));
    assert!(report.contains(r#"tests="16" failures="6" errors="2""#) && report.contains(r#"skipped="1""#), "{report}");
    crate::junit_schema::assert_valid(&report);
    assert!(page.contains("&lt;b&gt;items") && page.contains("stays blocked"), "{page}");
    for (name, words) in [
        ("FlakyTest#deadlocks", ["for a lock (Stock) that \"clerk\" holds", "in Stock.addSafely:"]),
        ("FlakyTest#missesItsSignal", ["in Object.wait, without a timeout", "woken by \"main\", has ended"]),
        (
            "FlakyTest#missesItsSignalUntilTheTimeout",
            ["when the test becomes overdue", "in FlakyTest.missesItsSignal:"],
        ),
        ("OtherVerdictsTest#hasATightTimeout", ["in CountDownLatch.await, at most until", "held up by the simulator"]),
    ] {
        let trouble = &tests[format!("shop.{name}")]["troubles"][0];
        let [story, files] = ["story", "folder"].map(|key| trouble[key].as_str().expect(key));
        assert!(words.iter().all(|it| story.contains(it)), "{story}");
        assert!(folder.join(files).join("run.threads.txt").is_file(), "{name}");
    }
    for (method, race) in [
        ("losesAnUpdate", "two threads race on the field Stock.items"),
        ("sleepsInPlaceOfWaiting", "does not get to the following place in time"),
        ("deadlocks", "two threads race on the monitor of a Stock"),
        ("missesItsSignal", "two threads race on the field FlakyTest.isReady"),
    ] {
        let story = story(&tests, &format!("FlakyTest#{method}"));
        assert!([story, &report, &page].iter().all(|it| it.contains(race)), "{story}");
    }

    printed(&folder, "junit #hasATightTimeout --seeds 60", 3);
    for share in [1, 2] {
        printed(&folder, &format!("junit --tag mocks --seeds 60 --partition slice:{share}/2 --index {share}"), 0);
    }
    printed(&folder, "merge 1", 7);
    printed(&folder, "merge 1 2", 0);
    let name = "shop.SoundTest#mocksClassesInterfacesAndStatics";
    assert_eq!(digests(&results(&folder, "sweep")[name]), digests(&tests[name]));
    assert!(printed(&folder, "junit SoundTest,Typo", 2).contains("no test matches \"Typo\""));
    printed(&folder, "junit #beginsWith[1] --seeds 100000000 --time-limit 10s --complete --jobs 1", 7);
}

#[test]
fn a_failure_replays_at_any_log_level_and_shrinks_to_its_line_and_its_fix_passes() {
    let folder = project("junit-failure");
    let told = printed(&folder, "junit FlakyTest.losesAnUpdate --seeds 60 --jobs 1 --coverage --no-shrink", 1);
    assert!(told.contains("Stock.addSafely  shop/Stock.java") && !told.contains("threads race"), "{told}");
    let test = &results(&folder, "junit")["shop.FlakyTest#losesAnUpdate"];
    let (seed, files) =
        (test["troubles"][0]["seed"].to_string(), test["troubles"][0]["folder"].as_str().expect("a path"));
    let (replay, digest) =
        (format!("junit #losesAnUpdate --seed {seed}"), test["runs"][&seed]["digest"].as_str().expect("a digest"));
    let runs = test["runs"].as_object().expect("the runs").values();
    let (passed, failed): (Vec<_>, Vec<_>) = runs.partition(|run| run["outcome"] == "passed");
    assert!(failed.iter().all(|run| passed.iter().all(|other| run["digest"] != other["digest"])), "{test}");
    for options in ["-Dorg.slf4j.simpleLogger.defaultLogLevel=debug", "--log-level debug"] {
        assert!(printed(&folder, &format!("{replay} {options}"), 1).contains(digest), "{options}");
    }
    assert!(fs::read_to_string(folder.join(files).join("run.log")).expect("a log").contains("DEBUG Stock: adds to 0"));
    assert_eq!(follow_same_run(&folder, &replay, &["at shop.Stock 20", "call this toString", "over"]).len(), 3);

    let story = printed(&folder, &format!("shrink {files}"), 0);
    assert!(
        ["fails with 1 of its", "in add(Stock.java:20)", "race on the field Stock.items"]
            .iter()
            .all(|it| story.contains(it)),
        "{story}"
    );
    assert!(printed(&folder, &format!("junit --delays {files}/smaller.json"), 1).contains("race on the field"));

    let stock = folder.join("src/main/java/shop/Stock.java");
    let fixed = fs::read_to_string(&stock).expect("a source").replace("void add()", "synchronized void add()");
    fs::write(stock, fixed).expect("the copy can be written");
    printed(&folder, "junit #losesAnUpdate --seeds 60 --jobs 1", 0);
}

#[test]
fn a_debugger_steps_across_waits_and_evaluates_in_the_same_run() {
    let folder = project("junit-debugger");
    fs::copy(format!("{ROOT}/tests/cores/debugger/SteppedTest.java"), folder.join("src/test/java/SteppedTest.java"))
        .expect("a copy");
    let session = [
        ("at stepped.SteppedTest 24", "main waits:24"),
        ("over", "main waits:25"),
        ("into", "main pause:49"),
        ("out", "main waits:26"),
        ("frames holder", "holder pause:49"),
        ("call this toString", "\"count 0\""),
        ("call shared toString", "throws java.lang.IllegalStateException"),
        ("call latch await", "throws kraftbed.jvm.threads.Fiber$NeedsNode"),
        ("into", "main waits:27"),
        ("over", "main waits:28"),
        ("over", "main waits:29"),
        ("call shared toString", "\"[count 1]\""),
        ("over", "main waits:30"),
        ("into", "main waits:31"),
        ("at stepped.SteppedTest 43", " add:43"),
        ("over", "virtual add:44"),
        ("over", "virtual add:45"),
    ];
    for seed in [0, 3] {
        let lines = follow_same_run(&folder, &format!("junit SteppedTest --seed {seed}"), &session.map(|it| it.0));
        assert!(seed != 0 || lines == session.map(|it| it.1), "{lines:#?}");
    }
}

#[test]
fn a_story_names_the_race_or_the_last_reads() {
    let folder = project("junit-races");
    fs::copy(
        format!("{ROOT}/tests/cores/junit_races/RacesTest.java"),
        folder.join("src/test/java/shop/RacesTest.java"),
    )
    .expect("a file");
    let told = printed(&folder, "junit RacesTest --jobs 1 --check-determinism 0", 1);
    let tests = results(&folder, "junit");
    let expected: [(&str, &[&str]); 8] = [
        ("addsToAStaticField", &["race on the field RacesTest.total", "reads 0", "writes 1", "(RacesTest.java:34)"]),
        ("claimsWithAnUpdater", &["race on the field RacesTest.owner", "compareAndSet(0, 1), which returns false"]),
        ("iterates", &["race on the ArrayList in RacesTest.orders", "\"clerk\" calls add(\"<milk>\")"]),
        ("checksAndThenActs", &["race on a ConcurrentHashMap", "containsKey(\"tea\"), which returns false"]),
        ("failsInATask", &["race on the field RacesTest.name", "A: at 0 ms, \"pool-1-thread-1\" reads null"]),
        ("verifiesTooEarly", &["candidates for a race", "\"clerk\" calls add(", "verifiesTooEarly(RacesTest.java:82)"]),
        ("racesOnlyWithTheClock", &["the test passes, but no two operations were found"]),
        (
            "failsWithoutDelays",
            &[
                "last read of the RacesTest$Counter in RacesTest.made",
                "\"clerk\" calls set(7)",
                "\"main\" calls get(), which returns 7",
                "\"manager\" is started, but has not run yet",
            ],
        ),
    ];
    for (method, parts) in expected {
        let story = story(&tests, &format!("RacesTest#{method}"));
        assert!(parts.iter().all(|part| story.contains(part)) && story.lines().count() <= 40, "{method}:\n{told}");
        assert!(story.lines().all(|line| told.contains(line)), "{told}");
        let is_confirmable = parts[0].starts_with("race on ");
        assert_eq!(story.contains("two threads race"), is_confirmable, "{method}:\n{told}");
    }
    let late = printed(&folder, "junit #overlapsOnlyIfATaskIsLate --seeds 100 --jobs 1 --check-determinism 0", 1);
    assert!(late.contains("1 test with a wrong result") && !late.contains("tight time bound"), "{late}");
    assert!(printed(&folder, "junit #failsWithoutDelays --seed 0", 1).contains("\"clerk\" calls set(7)"));
}

#[test]
fn a_failure_that_a_release_has_stored_replays_and_shrinks() {
    let (folder, files) = (project("junit-released"), "second/shop.FlakyTest.losesAnUpdate/6");
    succeed(Command::new("cp").args(["-r", &format!("{ROOT}/tests/stored/fb8a05ca/junit/.")]).arg(&folder));
    for (command, code) in [(format!("junit --delays {files}/smaller.json"), 1), (format!("shrink {files}"), 0)] {
        let told = printed(&folder, &command, code);
        assert!(told.contains("in add(Stock.java:20)") && told.contains("expected: <2> but was: <1>"), "{told}");
    }
}

#[test]
fn state_that_outlives_a_run_is_named_with_its_line() {
    let folder = project("junit-difference");
    let test = r#"class LeakTest { int runs; @org.junit.jupiter.api.Test void leaks() {
        if (java.security.Security.getProviders()[0].put("seen", "yes") == null) runs++; else runs--; } }"#;
    fs::write(folder.join("src/test/java/LeakTest.java"), test).expect("a file");
    let told = printed(&folder, "junit LeakTest --seeds 2 --jobs 1 --check-determinism 1", 6);
    assert!(told.contains("in the second run:") && told.contains("(LeakTest.java:2)"), "{told}");
}

#[test]
fn tests_of_kafka_pass_and_replay_and_notice_a_patch() {
    let folder = folder("junit-kafka");
    patch(
        &folder,
        "org.apache.kafka.common.utils.Utils",
        ("return number & 0x7fffffff;", "return number & 0x7fffffff; } static void added() {"),
    );
    let test = "class NewTest { @org.junit.jupiter.api.Test void seesThePatch() { Utils.added(); } }";
    fs::write(folder.join("my-patch/NewTest.java"), format!("package org.apache.kafka.common.utils; {test}"))
        .expect("a file");
    let tests = "NewTest TransactionsTest#testFencingOnSendOffsets[1] KafkaProducerTest#testMetadataFetch \
        RocksDBStoreTest#shouldPutAll StreamThreadTest#shouldNotCommitBeforeTheCommitInterval[1]";
    let options = "--kafka 4.3.1 --core-patch my-patch --seeds 2 --jobs 1 --check-determinism 1";
    let told = printed(&folder, &format!("junit {tests} {options}"), 0);
    assert!(told.contains("6 tests in 18 runs: 6 passed"), "{told}");
}

#[test]
fn tests_of_the_oldest_and_the_newest_release_pass() {
    for version in ["4.0.0", "4.4.0"] {
        let line = format!("junit FetchRequestMaxBytesTest --kafka {version} --seeds 1 --jobs 1");
        printed(&folder("junit-releases"), &line, 0);
    }
}

fn project(name: &str) -> PathBuf {
    let folder = folder(name);
    succeed(Command::new("cp").args(["-r", &format!("{ROOT}/tests/cores/junit_project/.")]).arg(&folder));
    folder
}

fn results(folder: &Path, name: &str) -> Value {
    read_json(&folder.join("sim-results").join(name).join("tests.json"))["tests"].take()
}

fn story<'a>(tests: &'a Value, name: &str) -> &'a str {
    tests[format!("shop.{name}")]["troubles"][0]["story"].as_str().expect(name)
}

fn digests(test: &Value) -> Vec<&Value> {
    test["runs"].as_object().expect("the runs").values().map(|run| &run["digest"]).collect()
}
