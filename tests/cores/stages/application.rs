//! `mvn test` of Kafka applications: correct ones pass and replay, and each usual mistake fails with its story.

mod libraries;
mod postgres;
mod services;
mod speed;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::debugger::follow;
use crate::support::program::{folder, printed, read_json, shell};
use crate::{ROOT, tested};

#[test]
fn correct_applications_pass_and_replay() {
    let project = project("application-correct", "shop");
    let options = "-Dkraftbed.options=--jobs 1 --check-determinism 0.3";
    let told = maven(&project, "ShopTest,CorrectTest", &["-Dkraftbed.seeds=6", options]).unwrap();
    assert_eq!(told.matches("passes 6 runs").count(), 6, "{told}");
}

#[test]
fn each_mistake_fails_with_its_story() {
    let project = project("application-mistakes", "shop");
    for (test, words) in [
        ("commitsBeforeItProcesses", ["has no result", "commits offset"]),
        ("commitsAutomaticallyWhileWorkersProcess", ["has no result", "commits offset"]),
        ("processesOneKeyInParallel", ["in the order of its key", "calls send with"]),
        ("commitsOffsetsOutsideItsTransaction", ["reaches out only once", "commits its transaction, with NO offsets"]),
        ("insertsRowsWithNewIds", ["reaches payments only once", "after a rebalance"]),
        ("livesOnWithoutItsConsumerThread", ["\"main\" has ended", "its thread \"main\" dies of"]),
        ("awaitsATaskOfItsOwnFullPool", ["in FutureTask.get for \"worker\"", "\"worker\" waits since"]),
        ("countsInStreamsWithoutTransactions", ["but was: <{customer", "reads offset"]),
    ] {
        fails_with(&project, &format!("MistakesTest#{test}"), &[ONE_JVM], &words);
    }
}

#[test]
fn the_mistake_of_the_guide_replays_and_shrinks_and_is_kept() {
    let (project, test) = (project("application-guide", "shop"), "ShopTest#eachOrderGetsAnInvoice");
    shell(&project, FORGETS_ITS_SEND);
    let words =
        ["has no result", "calls send with", "killed", "callback onPartitionsAssigned(", ", key invoice for order "];
    let told = fails_with(&project, test, &[ONE_JVM], &words);
    let seed = told.split_whitespace().find(|word| word.starts_with("-Dkraftbed.seed=")).expect("a replay");
    let headline = told.lines().find(|line| line.starts_with("the assertion")).expect("a message");
    let options = [seed, ONE_JVM, SHRINK, "-Dkraftbed.keep", LONG_TIME];
    let told = fails_with(&project, test, &options, &[headline, "left after", "src/test/kraftbed/"]);
    let smaller = told.split_whitespace().find(|word| word.ends_with("smaller.json'")).expect("a replay");
    fails_with(&project, test, &[&smaller.replace('\'', "")], &["has no result", smaller]);
    fails_with(&project, test, &[ONE_JVM], &["-Dkraftbed.scenario='src/test/kraftbed/"]);
}

#[test]
fn a_baseline_knows_a_check_in_another_line_and_no_other_check() {
    let (project, test) = (project("application-baseline", "shop"), "ChecksTest#failsInItsSecondCheck");
    let source = "src/test/java/shop/ChecksTest.java";
    fails_with(&project, test, &[ONE_JVM], &["expected: <1> but was: <0>"]);
    shell(&project, &format!("cp sim-results/*/sweep/sweep.json before.json && sed -i '1G' {source}"));
    let compared = format!("{ONE_JVM} --baseline before.json");
    assert!(!maven(&project, test, &[&compared]).unwrap().contains("older kraftbed"));

    let before = fs::read_to_string(project.join("before.json")).expect("a baseline");
    let origin = read_json(&project.join("before.json"))["failures"][0]["facts"]["origin"].take();
    let origin = origin.as_str().expect("an origin");
    let older = before.replace(&format!(": {origin}"), "").replace("\"origin\"", "\"other\"");
    fs::write(project.join("older.json"), older).expect("a file");
    let told = maven(&project, test, &[&format!("{ONE_JVM} --baseline older.json")]).unwrap();
    assert!(told.contains("older kraftbed"), "{told}");

    shell(&project, &format!("sed -i 's/paid = 1/paid = 0/' {source}"));
    fails_with(&project, test, &[&compared], &["expected: <1> but was: <0>"]);
}

#[test]
fn a_debugger_steps_over_a_send_that_waits_for_the_brokers() {
    let mut maven = Command::new("mvn");
    maven.args("--batch-mode --quiet test -Dtest=ShopTest#eachOrderGetsAnInvoice -Dkraftbed.seed=1".split(' '));
    maven.arg("-Dkraftbed.debug=0").env("KRAFTBED", tested::program());
    maven.current_dir(project("application-debugger", "shop"));
    let (lines, told) = follow(&mut maven, &["at shop.Invoices 39", "call order toString", "over"]);
    assert!(lines[1].contains("topic = orders") && lines[2] == "main main:40", "{lines:#?}");
    assert!(told.contains("eachOrderGetsAnInvoice passes"), "{told}");
}

#[test]
fn a_defect_of_an_old_streams_is_named_as_kafkas() {
    let options = [ONE_JVM, "-Dkafka.version=3.4.0", "-Dkraftbed.seeds=30"];
    fails_with(&project("application-14172", "shop"), "ShopTest#eachOrderIsCountedOnce", &options, &["KAFKA-14172"]);
}

#[test]
fn a_listener_of_spring_boot_must_await_its_send() {
    let project = project("application-spring", "spring");
    let pom = fs::read_to_string(project.join("pom.xml")).expect("a POM");
    let (from, to) =
        (pom.find("<groupId>org.apache.kafka").expect("Kafka"), pom.find("<groupId>kraftbed").expect("kit"));
    let spring = "<groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-kafka</artifactId>\
        <version>4.1.0</version></dependency><dependency>";
    fs::write(project.join("pom.xml"), [&pom[..from], spring, &pom[to..]].concat()).expect("a file");
    shell(&project, "rm -r src/*/java/shop");
    fails_with(&project, "SpringTest#forgetsItsSend", &[ONE_JVM], &["has no result"]);
    maven(&project, "SpringTest#awaitsItsSend", &[ONE_JVM, "-Dkraftbed.seeds=3"]).unwrap();
}

#[test]
fn a_cluster_with_two_cores_is_judged_and_a_role_needs_whole_servers() {
    let folder = folder("application-cores");
    let write = |keys: &str| {
        let workload = r#""workload": [{"clients": 1, "kind": "producer", "rate": "1/s"}]"#;
        let text = format!(r#"{{"about": "Cores.", "version": 1, "voters": 1, "duration": "5s", {workload}, {keys}}}"#);
        fs::write(folder.join("cores.json"), text).expect("a file");
    };
    write(r#""observers": 1, "core": {"0": "kafka-server:4.3.1", "1": "kafka-server:4.4.0"}"#);
    assert!(printed(&folder, "run cores.json", 0).contains("\nPASSED"));
    write(r#""roles": {"shop": {"core": "toy"}}"#);
    assert!(printed(&folder, "run cores.json", 4).contains("needs a cluster of whole servers"));
}

/// The project of `core new`, with the tests of this package from `tests/cores/applications`.
fn project(name: &str, package: &str) -> PathBuf {
    let folder = folder(name);
    printed(&folder, "core new . --kit kafka-application", 0);
    shell(&folder, &format!("cp -r '{ROOT}/tests/cores/applications/{package}' src/test/java"));
    folder
}

/// The output of Maven, which is an error if a test fails.
fn maven(project: &Path, tests: &str, options: &[&str]) -> Result<String, String> {
    let mut maven = Command::new("mvn");
    maven.args(["--batch-mode", "--quiet", "test", &format!("-Dtest={tests}")]).args(options);
    match options.contains(&SHRINK) {
        true => maven.env("KRAFTBED", format!("{ROOT}/tests/cores/applications/short-searches")),
        false => maven.env("KRAFTBED", tested::program()),
    };
    let output = maven.env("PROGRAM", tested::program()).current_dir(project).output().expect("Maven starts");
    let told = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    println!("{told}");
    if output.status.success() { Ok(told) } else { Err(told) }
}

#[track_caller]
fn fails_with(project: &Path, test: &str, options: &[&str], texts: &[&str]) -> String {
    let told = maven(project, test, options).expect_err(test);
    let unfolded = Vec::from_iter(told.split_whitespace()).join(" ");
    for text in texts {
        assert!(told.contains(text) || unfolded.contains(text), "the failure of {test} lacks {text}");
    }
    told
}

/// The mistake of the guide.
const FORGETS_ITS_SEND: &str = r"sed -i 's/\.get();/;/' src/main/java/shop/Invoices.java";

const SHRINK: &str = "-Dkraftbed.shrink";

/// The script `short-searches` ends the searches long before this time, also on a busy machine.
const LONG_TIME: &str = "-Dkraftbed.time=1h";

/// The start of a JVM costs as much as five runs.
const ONE_JVM: &str = "-Dkraftbed.options=--jobs 1 --check-determinism 0";
