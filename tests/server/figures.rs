//! The figures that the load tools and `bench` print, against the log on disk. Seeds draw the options. No test asserts a speed.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Output, Stdio};
use std::time::{SystemTime, UNIX_EPOCH};

use bytes::Bytes;
use kraftbed::internal::record::Batches;
use kraftbed::prng::Prng;
use kraftbed::record::RecordBatch;
use serde_json::Value;

use crate::commands::run;
use crate::folder;
use crate::quorum::Quorum;
use crate::snapshots::with_snapshots;
use crate::tested;

/// A record in the files of a node.
struct Stored {
    offset: u64,
    millis: i64,
    value: Bytes,
}

/// The batches of clients in a node's directory.
fn batches_in(directory: &Path) -> Vec<RecordBatch> {
    let entries = fs::read_dir(directory.join("__cluster_metadata-0")).expect("the node has a log").flatten();
    let mut files =
        Vec::from_iter(entries.map(|entry| entry.path()).filter(|path| path.extension() == Some("log".as_ref())));
    files.sort();
    let segments = Vec::from_iter(files.iter().map(|file| Bytes::from(fs::read(file).expect("a segment"))));
    let batches = segments.iter().flat_map(|segment| Batches::of(segment).map_while(Result::ok));
    batches.filter(|batch| !batch.is_control()).collect()
}

fn records_in(directory: &Path) -> Vec<Stored> {
    let mut records = Vec::new();
    for batch in batches_in(directory) {
        records.extend(batch.records().map(|record| record.expect("a valid record")).map(|record| Stored {
            offset: batch.base_offset().0 + u64::from(record.offset_delta),
            millis: batch.header.base_timestamp.0 + record.timestamp_delta,
            value: record.value.expect("a value"),
        }));
    }
    records
}

/// The end of a load tool's run.
struct Loaded {
    output: Output,
    /// The longest log of the nodes that were not killed.
    records: Vec<Stored>,
    started_millis: i64,
}

/// Runs a tool whose only bootstrap server is the leader. With three nodes, that leader is killed after its first records.
fn load(name: &str, nodes: usize, line: &str) -> Loaded {
    let mut quorum = Quorum::start_as(name, nodes, with_snapshots(&[]));
    let (leader, _) = quorum.await_leader(0);
    let mut command = tested::command();
    command.args(line.split_whitespace()).args(["--topic", "__cluster_metadata", "--bootstrap-server"]);
    command.arg(format!("localhost:{}", quorum.port(leader))).current_dir(folder::of_this_run().join(name));
    let started_millis = SystemTime::now().duration_since(UNIX_EPOCH).expect("a clock").as_millis() as i64;
    let tool = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary can be run");
    let mut running = Vec::from_iter(1..=nodes);
    if nodes == 3 {
        quorum.wait_for("records", || (quorum.said(leader, "stdout").lines().count() > 50).then_some(()));
        quorum.kill(running.remove(leader - 1));
    }
    let output = tool.wait_with_output().expect("the process is ours");
    assert_eq!(output.status.code(), Some(0), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    running.iter().for_each(|&id| _ = quorum.terminate(id));
    let logs = running.iter().map(|&id| records_in(&quorum.log_directory(id)));
    Loaded { output, records: logs.max_by_key(Vec::len).expect("a node"), started_millis }
}

impl Loaded {
    /// A record may be late, but never early.
    fn assert_pace(&self, rate: u64, line: &str) {
        let mut times = Vec::from_iter(self.records.iter().map(|record| record.millis - self.started_millis));
        times.sort();
        for (index, millis) in (0..).zip(times) {
            assert!(millis + 3 >= index * 1000 / rate as i64, "{line}: record {index} was sent after {millis} ms");
        }
    }
}

fn number(value: &Value) -> f64 {
    value.as_f64().expect("a number")
}

fn assert_near(printed: &Value, counted: f64) {
    assert!((number(printed) - counted).abs() <= counted * 1e-6, "{printed} is printed, {counted} is counted");
}

#[test]
fn the_figures_of_producer_perf_test_are_those_of_the_log() {
    for seed in 0..8 {
        let mut prng = Prng::new(seed, 0);
        let nodes = if seed % 4 == 0 { 3 } else { 1 };
        let (count, rate) = (prng.range(300..500), prng.range(300..600));
        let clients = if seed % 2 == 1 { prng.range(100..250) } else { prng.range(1..4) };
        let acks = if nodes == 3 { "all" } else { *prng.pick(&["all", "1", "0"]) };
        let payload = *prng.pick(&["--record-size 1", "--record-size 300", "--payload-monotonic"]);
        let more = *prng.pick(&["", "--key-distribution range --record-key-range 9", "--in-flight 50", "--history h"]);
        let line = format!(
            "producer-perf-test --num-records {count} --throughput {rate} --clients {clients} {payload} {more} \
             --command-property acks={acks} --verify --consume --strict --output-format json"
        );
        let loaded = load("figures-perf", nodes, &line);
        let printed: Value = serde_json::from_slice(&loaded.output.stdout).expect("one object");
        let bytes: usize = loaded.records.iter().map(|record| record.value.len()).sum();
        assert_eq!(loaded.records.len() as u64, count, "{line}");
        for figures in [&printed, &printed["consume"]] {
            assert_eq!((&figures["records"], &figures["bytes"]), (&count.into(), &bytes.into()), "{line}: {printed}");
            assert_near(&figures["records_per_second"], count as f64 / number(&figures["seconds"]));
            assert_near(&figures["mb_per_second"], bytes as f64 / number(&figures["seconds"]) / f64::from(1 << 20));
        }
        assert!(number(&printed["seconds"]) >= (count - 1) as f64 / rate as f64, "{line}: {printed}");
        loaded.assert_pace(rate, &line);
    }
}

#[test]
fn verifiable_producer_prints_the_records_of_the_log() {
    for seed in 0..3 {
        let mut prng = Prng::new(seed, 1);
        let (count, rate, prefix) = (prng.range(200..300), prng.range(150..400), prng.below(99));
        let line = format!(
            "verifiable-producer --max-messages {count} --throughput {rate} --value-prefix {prefix} --history h"
        );
        let loaded = load("figures-verifiable", if seed == 0 { 3 } else { 1 }, &line);
        let stored = BTreeMap::from_iter(loaded.records.iter().map(|record| (record.offset, &record.value[..])));
        let events = serde_json::Deserializer::from_slice(&loaded.output.stdout).into_iter::<Value>();
        let events = Vec::from_iter(events.map(|event| event.expect("JSON")));
        let acked = Vec::from_iter(events.iter().filter(|event| event["name"] == "producer_send_success"));
        for event in &acked {
            let found = event["offset"].as_u64().and_then(|offset| stored.get(&offset).copied());
            assert_eq!(found, event["value"].as_str().map(str::as_bytes), "{line}: {event}");
        }
        let sum = events.last().expect("a sum");
        assert_eq!((&sum["sent"], &sum["acked"]), (&count.into(), &acked.len().into()), "{line}");
        loaded.assert_pace(rate, &line);
        let (out, error, code) = run(&["check", "--model", "producer", "figures-verifiable/h"]);
        assert!(code == Some(0) && !out.contains("note: "), "{line}: {out}{error}");
    }
}

/// The node refuses batches of this size, and with `acks=0` the producer does not learn of that.
#[test]
fn lost_records_are_not_called_verified() {
    let quorum = Quorum::start("figures-lost", 1);
    let line = format!(
        "producer-perf-test --topic __cluster_metadata --bootstrap-server {} --num-records 1 --record-size 9000000 \
         --throughput -1 --command-property acks=0 max.request.size=10000000 --verify",
        quorum.bootstrap()
    );
    for (more, exit) in [("", 0), (" --strict", 1)] {
        let (out, error, code) = run(&Vec::from_iter(format!("{line}{more}").split_whitespace()));
        assert!(out.contains("LOST: 1 acknowledged records, 0 read back, 1 missing"), "{out}{error}");
        assert_eq!((code, out.contains("verified")), (Some(exit), false), "{out}{error}");
    }
}

#[test]
fn a_row_of_bench_is_the_load_in_the_log() {
    for seed in 0..2 {
        let mut prng = Prng::new(seed, 2);
        let (clients, bytes) = (prng.range(2..40), prng.range(1..200));
        let in_flight = clients * prng.range(1..4) + prng.range(1..clients);
        let data = folder::of_this_run().join("figures-bench");
        let _ = fs::remove_dir_all(&data);
        let line = format!(
            "bench --nodes 1 --base-port 31720 --time 200ms --in-flight {in_flight}/{clients} --record-bytes {bytes} \
             --override log.dirs=figures-bench --output-format json"
        );
        let (out, error, code) = run(&Vec::from_iter(line.split_whitespace()));
        assert_eq!(code, Some(0), "{line}: {error}");
        let row = serde_json::from_str::<Value>(&out).expect("one object")["rows"][0].clone();
        let mut producers: Vec<(i64, Vec<u64>)> = Vec::new();
        for batch in batches_in(&data) {
            let (id, records) = (batch.header.producer_id, u64::from(batch.header.record_count));
            match producers.iter_mut().find(|(known, _)| *known == id) {
                Some((_, batches)) => batches.push(records),
                // The first record only opens the connection.
                None => producers.push((id, Vec::new())),
            }
        }
        // The warm-up has as many producers.
        assert_eq!(producers.len() as u64, 2 * clients, "{line}");
        let measured = || producers[clients as usize..].iter().map(|(_, batches)| batches);
        assert_eq!(row["records"], measured().flatten().sum::<u64>(), "{line}");
        assert_eq!(row["in_flight"], measured().map(|batches| batches[0]).sum::<u64>(), "{line}");
        assert!(records_in(&data).iter().all(|record| row["record_bytes"] == record.value.len()), "{line}");
        assert_near(&row["records_per_second"], number(&row["records"]) / number(&row["seconds"]));
    }
}
