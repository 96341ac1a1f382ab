//! Applications with a SQL database, an HTTP service or another server, and as an executable jar.

use super::{ONE_JVM, fails_with, maven, project};
use crate::ROOT;
use crate::support::program::{folder, printed, shell};

#[test]
fn an_outbox_outside_the_transaction_of_its_payment_loses_a_receipt() {
    let project = project("application-outbox", "shop");
    shell(&project, "sed -i '/insert into outbox/i database.commit();' src/main/java/shop/Payments.java");
    let words = ["reaches receipts", "a transaction that inserts 1 row into payments", "shop on n5"];
    fails_with(&project, "ShopTest#eachOrderIsPaidOnce", &[ONE_JVM], &words);
}

#[test]
fn dependencies_have_addresses_and_faults_and_keep_their_disks() {
    let project = project("application-services", "shop");
    let told = maven(&project, "ServicesTest#passes*", &[REPEATS_RUNS, "-Dkraftbed.seeds=4"]).unwrap();
    assert_eq!(told.matches("passes 4 runs").count(), 3, "{told}");
    let words = [
        "reaches bank only once",
        "answers POST /charges with",
        "reads one record again and again",
        "answers GET /refused from n1 by the status 400",
        "A connection to journal.invalid and to localhost:7000 has failed",
        // The recorded replay of that run has messages of another protocol than Kafka's.
        "lines ==> expected",
        "(at ServicesTest.java:",
    ];
    let told = fails_with(&project, "ServicesTest,!ServicesTest#passes*", &[ONE_JVM], &words);
    assert!(told.contains("Tests run: 4, Failures: 4, Errors: 0"));
}

#[test]
fn an_executable_jar_runs_with_its_pool_jpa_flyway_and_the_settings_for_postgresql() {
    let project = folder("application-boot");
    let kit = printed(&project, "core maven --application kit-repository", 0);
    let version = kit.lines().find_map(|line| line.strip_prefix("kraftbed:kraftbed-application:")).expect("a version");
    shell(&project, &format!("cp -R '{ROOT}/tests/cores/applications/boot/.' ."));
    shell(&project, &format!("sed -i s/KIT_VERSION/{version}/ pom.xml && mvn -B -q package -DskipTests"));
    let words = [
        "booksEachRecordOnce passes 5 runs",
        "has no result",
        "exhausted for in-",
        "Tests run: 2, Failures: 1, Errors: 0",
    ];
    let told = fails_with(&project, "LedgerTest", &[REPEATS_RUNS, "-Dkraftbed.seeds=5"], &words);
    assert!(!told.contains("u001b") && !told.contains(" --- ["), "the log lines have no colours and no prefix");
}

const REPEATS_RUNS: &str = "-Dkraftbed.options=--jobs 1 --check-determinism 0.3";
