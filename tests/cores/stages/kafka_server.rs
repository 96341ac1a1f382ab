//! Whole Apache Kafka: it passes, it replays, and injected bugs are caught.

mod gravest;

use std::fs;
use std::ops::RangeInclusive;
use std::path::Path;

use crate::support::debugger::follow_same_run;
use crate::support::findings::{keeps_digests, meets, recognises_causes};
use crate::support::patches::{make_checkout, patch};
use crate::support::program::{call, call_line, folder, printed, read_json};
use crate::support::tickets::maven;
use crate::{purposes, seeds};

#[test]
fn each_scenario_of_whole_kafka_reaches_its_situation() {
    purposes::prove(&purposes::scripted("brokers/"), Some("kafka-server"), 3);
}

#[test]
fn a_run_after_another_replays_in_a_fresh_jvm_with_requests_leaders_and_log_lines() {
    let folder = folder("kafka-server");
    let core = "kafka_partition_leader --core kafka-server";
    let summary = printed(&folder, &format!("sweep {core} --seeds 2 --seed-base 1 --verbose {ONE_JVM}"), 0);
    for list in ["types of requests", "methods of Admin", "server settings"] {
        assert!(summary.contains(&format!("\n{list}: ")), "{summary}");
    }
    let sweep = read_json(&folder.join("sim-results/sweep/sweep.json"));
    let trace = printed(&folder, &format!("run {core} --seed 2 --trace"), 0);
    let digest = sweep["runs"][1]["digest"].as_str().expect("a digest");
    for words in [
        digest,
        "Produce request",
        "Fetch response",
        "leads the partition numbers-0",
        "is acknowledged at offset",
        "Kafka Server started",
    ] {
        assert!(trace.contains(words), "the trace lacks {words}");
    }
}

#[test]
fn a_debugger_steps_in_a_broker_in_the_same_run() {
    let run = "run kafka_partition_leader --core kafka-server:4.3.1 --seed 2";
    let session = ["in kafka.server.KafkaApis handleProduceRequest", "over", "into", "out", "out"];
    let lines = follow_same_run(&folder("kafka-server-debugger"), run, &session);
    assert!(lines[3].contains(" handleProduceRequest:") && lines[4].contains(" handle:"), "{lines:#?}");
}

#[test]
fn a_failure_that_a_release_has_stored_replays() {
    let folder = folder("kafka-server-released");
    let result = format!("{}/tests/stored/fb8a05ca/kafka/kafka_duplicates/1", crate::ROOT);
    let (code, told) = call(&folder, &["run", &result, "--known", "none"]);
    assert!(code == 1 && told.contains("FAILED topics_keep_promises: duplicated record"), "{told}");
}

#[test]
fn the_oldest_and_the_newest_release_pass_with_any_number_of_jobs() {
    for core in ["kafka-server:3.9.0", "kafka-server:4.4.0"] {
        let folder = folder(&core.replace(':', "-"));
        let [one, two] = [1, 2].map(|jobs| {
            let sweep = "sweep kafka_partition_leader --seeds 8 --check-determinism 0";
            printed(&folder, &format!("{sweep} --core {core} --jobs {jobs}"), 0);
            read_json(&folder.join("sim-results/sweep/sweep.json"))["digest"].take()
        });
        assert!(one.is_string() && one == two, "{core}: {one} and {two}");
    }
}

#[test]
fn a_leader_that_waits_for_no_replica_is_caught_and_the_failure_is_kept() {
    let folder = folder("kafka-server-acks");
    patch(&folder, "ProduceRequest", ("this.acks = data.acks();", "this.acks = 1;"));
    let core = "--core kafka-server --core-patch my-patch";
    let sweep = format!("sweep kafka_partition_leader {core}");
    let (seed, _) = failure_of_sweep(&folder, &sweep, 1..=40, &["FAILED topics_keep_promises"]);
    printed(&folder, &format!("keep sim-results/kafka_partition_leader/{seed} --jobs 1 --runs-max 48"), 0);
    printed(&folder, &format!("sweep kept {core} {ONE_JVM} --max-fail 1"), 1);
    printed(&folder, &format!("sweep kept --core kafka-server {ONE_JVM} --partition slice:1/10"), 0);
}

#[test]
fn a_send_that_never_expires_shows_the_thread_of_its_producer_when_it_becomes_overdue() {
    let folder = folder("kafka-server-overdue");
    patch(&folder, "ProducerBatch", ("return deliveryTimeoutMs <=", "return false && deliveryTimeoutMs <="));
    let sweep = "sweep kafka_long_outage --core kafka-server --core-patch my-patch";
    let (_, told) = failure_of_sweep(&folder, sweep, 1..=20, &["ends within its timeout, in Producer."]);
    for words in ["becomes overdue:", "\"kafka-producer-network-thread | ", "Sender.runOnce:"] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn a_patch_in_scala_whose_transactions_never_time_out_is_caught_and_coverage_names_the_code_of_brokers() {
    let folder = folder("kafka-server-scala");
    patch(&folder, "TransactionStateManager", ("txnMetadata.txnTimeoutMs < now", "txnMetadata.txnTimeoutMs < 0"));
    let sweep = "sweep kafka_partition_leader --core kafka-server --core-patch my-patch --coverage";
    let (_, told) = failure_of_sweep(&folder, sweep, 1..=60, &["a transaction may hang"]);
    assert!(told.contains("my-patch/TransactionStateManager.scala"), "{told}");
    let summary = fs::read_to_string(folder.join("sim-results/sweep/coverage/summary.txt")).expect("a summary");
    assert!(summary.contains("kafka/server/") && summary.contains("org/apache/kafka/controller/"), "{summary}");
}

#[test]
fn a_checkout_and_an_upgrade_pass() {
    let folder = folder("kafka-server-upgrade");
    make_checkout(&folder.join("kafka"), "kafka-server");
    let sweep = "sweep kafka_rolling_restart --seeds 4 --core kafka-server:./kafka --upgrade-to kafka-server:4.4.0";
    printed(&folder, &format!("{sweep} {ONE_JVM}"), 0);
}

#[test]
fn a_default_sweep_finds_the_late_end_of_a_transaction_in_3_9() {
    // With `--known none`, other defects end a third of the runs.
    let folder = folder("kafka-server-17754");
    let mut list = read_json(&Path::new(crate::ROOT).join("src/cores/kafka-server/known/all.json"));
    list["findings"].as_array_mut().expect("a list").retain(|finding| finding["ticket"] != "KAFKA-17754");
    fs::write(folder.join("others.json"), list.to_string()).expect("a file");
    let kinds = ["kind: aborted_read", "kind: torn_transaction"];
    failure_of_sweep(&folder, "sweep --core kafka-server:3.9.1 --known others.json", 1..=300, &kinds);
}

#[test]
fn the_last_replica_in_sync_loses_records_only_without_eligible_replicas() {
    let folder = folder("kafka-server-last-replica");
    let sweep = |scenario| printed(&folder, &format!("sweep {scenario} --core kafka-server --seeds 8 {ONE_JVM}"), 0);
    assert!(sweep("kafka_last_replica").contains("WARNING unprotected_loss"));
    assert!(!sweep("kafka_last_replica_eligible").contains("WARNING unprotected_loss"));
}

#[test]
fn sweeps_meet_the_defects_of_brokers() {
    let names = ["deleted_topic_keeps_configs", "removed_leader_goes_on"];
    seeds::all(names.map(|name| meets("kafka-server", name)));
}

#[test]
fn each_test_of_the_defects_fails_until_the_fixes_are_applied() {
    let folder = folder("kafka-server-defects");
    printed(&folder, "core ticket all-server all", 0);
    let copy = folder.join("all");
    let (tests, passed) = maven(&copy, "-P!fixed", "4.3.1-released");
    assert_eq!(passed, 0);
    // Only `format_does_not_sync_bootstrap` is gone in the newest release.
    assert_eq!(maven(&copy, "-P4.4.0", "4.4.0-released"), (tests, 1));
    assert_eq!(maven(&copy, "-Pfixed", "4.3.1-fixed"), (tests, tests));
}

#[test]
fn the_test_of_a_backport_fails_on_the_newest_4_1_and_4_2_and_passes_with_the_fix() {
    let folder = folder("kafka-server-backport");
    let told = printed(&folder, "core ticket directory_assignment_erases_eligible_leaders ticket", 0);
    assert!(told.contains("--core kafka-server:4.1.2 "), "{told}");
    let copy = folder.join("ticket");
    assert_eq!(maven(&copy, "-P!fixed", "4.1.2-released"), (1, 0));
    assert_eq!(maven(&copy, "-Dkafka=4.2.2", "4.2.2-released"), (1, 0));
    assert_eq!(maven(&copy, "-Pfixed", "4.1.2-fixed"), (1, 1));
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("kafka-server:4.3.1");
    keeps_digests("kafka-server:4.3.1", 32);
}

/// The seed and the output of a run of this sweep that fails with one of these texts. The name of the folder is the key of a hint.
///
/// The run of the hint is played alone, as a share of the sweep. The whole sweep runs only if the hint is out of date.
fn failure_of_sweep(folder: &Path, sweep: &str, range: RangeInclusive<u64>, texts: &[&str]) -> (u64, String) {
    let (first, runs) = (*range.start(), range.count());
    let sweep = format!("{sweep} --seed-base {first} --seeds {runs} {ONE_JVM}");
    let failing_seeds = std::iter::once_with(|| {
        let (code, told) = call_line(folder, &format!("{sweep} --max-fail 8"));
        assert!(VIOLATED.contains(&code), "{told}");
        let result = read_json(&folder.join("sim-results/sweep/sweep.json"));
        let failures = result["failures"].as_array().into_iter().flatten();
        Vec::from_iter(failures.map(|failure| failure["seed"].as_u64().expect("a seed")))
    });
    let name = folder.file_name().expect("a name").to_string_lossy();
    let search = seeds::find_among(&name, std::iter::once(first).chain(failing_seeds.flatten()), |seed| {
        let (code, told) = call_line(folder, &format!("{sweep} --partition slice:{}/{runs}", seed - first + 1));
        assert_ne!(code, 2, "{told}");
        let told = Vec::from_iter(told.split_whitespace()).join(" ");
        if VIOLATED.contains(&code) && texts.iter().any(|text| told.contains(text)) {
            Ok((seed, told))
        } else {
            Err(told)
        }
    });
    seeds::all([search]).remove(0)
}

/// The exit codes for a violation of safety, and of liveness.
const VIOLATED: [i32; 2] = [1, 5];

/// The start of a JVM costs as much as five runs.
const ONE_JVM: &str = "--jobs 1 --check-determinism 0";
