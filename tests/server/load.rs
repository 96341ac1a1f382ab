//! The load tools on real nodes: processes of the built binary, their output lines and exit codes, and what they find when a
//! leader is killed under them.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

use crate::folder;
use crate::quorum::{Quorum, Start, free_ports};
use crate::repository;
use crate::shell;
use crate::tested;

const TOPIC: [&str; 2] = ["--topic", "__cluster_metadata"];

/// The built binary with a command and the topic.
fn tool(command: &str) -> Command {
    let mut tool = tested::command();
    tool.arg(command).args(TOPIC);
    tool
}

fn perf(quorum: &Quorum, arguments: &str) -> Command {
    let mut tool = tool("producer-perf-test");
    tool.args(["--bootstrap-server", &quorum.bootstrap()]).args(arguments.split_whitespace());
    tool
}

fn run(mut command: Command) -> Output {
    command.output().expect("the binary can be run")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("text")
}

/// The last line of what succeeded.
fn last_line(output: &Output) -> String {
    assert_eq!(output.status.code(), Some(0), "{}{}", text(&output.stdout), text(&output.stderr));
    text(&output.stdout).lines().last().expect("a line").to_owned()
}

/// As Kafka's system tests read it: the last line, cut at commas, then at blanks. (`ProducerPerformanceService`.)
fn parsed(line: &str) -> Vec<f64> {
    let parts = line.split(',').map(|part| part.split_whitespace().next().expect("a number first"));
    parts.map(|number| number.parse().unwrap_or_else(|_| panic!("{number} in {line}"))).collect()
}

#[test]
fn the_last_line_is_what_kafkas_system_tests_parse() {
    let quorum = Quorum::start("load-lines", 1);
    let output = run(perf(&quorum, "--num-records 20000 --throughput -1 --record-size 10 --verify"));
    let line = last_line(&output);
    let numbers = parsed(&line);
    assert_eq!((numbers[0], numbers.len()), (20000.0, 8), "{line}");
    let found = text(&output.stdout);
    assert!(found.contains("verified: 20000 acknowledged records, 20000 read back, 0 missing, 0 twice"), "{found}");
    let output = run(perf(&quorum, "--num-records 300 --warmup-records 100 --throughput -1 --payload-monotonic"));
    assert!(
        text(&output.stdout).starts_with(
            "Warmup first 100 records. Steady state results will print after the complete test summary.\n"
        )
    );
    let line = last_line(&output);
    assert!(line.starts_with("200 steady state records sent, "), "{line}");
}

/// A test may take hours.
#[test]
fn figures_are_shown_even_if_the_history_cannot_be_written() {
    let quorum = Quorum::start("load-full", 1);
    let output = run(perf(&quorum, "--num-records 20 --throughput -1 --record-size 10 --history /dev/full"));
    assert_eq!(output.status.code(), Some(1), "{}", text(&output.stderr));
    assert!(text(&output.stdout).starts_with("20 records sent, "), "{}", text(&output.stdout));
    assert!(text(&output.stderr).contains("cannot write /dev/full"), "{}", text(&output.stderr));
}

/// A history is most interesting if the quorum has died.
#[test]
fn a_history_is_written_even_if_the_log_cannot_be_read_back() {
    let mut quorum = Quorum::start("load-dies", 1);
    let file = folder::of_this_run().join("load-dies/history.jsonl");
    quorum.await_leader(0);
    let mut load = perf(&quorum, "--num-records 20 --throughput 10 --record-size 20 --output json --history");
    // The tool also waits that long for the first answer, and ends without it.
    load.arg(&file).args(["--command-property", "delivery.timeout.ms=5000", "request.timeout.ms=2000", "linger.ms=0"]);
    let load = load.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the binary can be run");
    quorum.wait_for("a record", || (!quorum.said(1, "stdout").is_empty()).then_some(()));
    quorum.kill(1);
    let output = load.wait_with_output().expect("it ends");
    assert!(text(&output.stdout).contains("\"records\""), "{}", text(&output.stdout));
    assert!(std::fs::read_to_string(&file).is_ok_and(|history| history.contains("append")), "{}", file.display());
}

#[test]
fn records_of_every_kind_are_acknowledged_and_found() {
    let quorum = Quorum::start("load-kinds", 1);
    for arguments in [
        "--record-size 100 --command-property acks=1 --clients 3 --throughput -1",
        "--record-size 100 --command-property acks=0 --throughput -1",
        "--record-size 5000 --command-property batch.size=0 linger.ms=0 --throughput -1",
        "--payload-monotonic --in-flight 1 --command-property linger.ms=0 --throughput -1",
        "--record-size 10 --key-distribution random --record-key-range 7 --throughput 20000",
        "--record-size 10 --producer-props linger.ms=0 --throughput -1 --warmup-records 50",
    ] {
        let output = run(perf(&quorum, &format!("--num-records 500 --verify --output json {arguments}")));
        let line = last_line(&output);
        assert_eq!(text(&output.stdout).trim_end(), line, "a program reads stdout");
        let json: Value = serde_json::from_str(&line).expect("one object");
        let verify = &json["verify"];
        assert_eq!((&json["records"], &json["failed"]), (&Value::from(500), &Value::from(0)), "{arguments}: {json}");
        assert_eq!(
            (&verify["clean"], &verify["found"]),
            (&Value::from(true), &Value::from(500)),
            "{arguments}: {json}"
        );
        assert_eq!(json["corrected"].is_null(), arguments.contains("--throughput -1"), "{arguments}: {json}");
    }
}

/// With `acks=0` the broker does not answer, so a latency ends when the batch has left, and not with the next record.
#[test]
fn records_without_acknowledgements_end_when_they_have_left() {
    let quorum = Quorum::start("load-unacknowledged", 1);
    quorum.await_leader(0);
    let arguments = "--num-records 2 --record-size 10 --throughput 0.2 --command-property acks=0 --output json";
    let json: Value = serde_json::from_str(&last_line(&run(perf(&quorum, arguments)))).expect("one object");
    let longest_us = json["latency"]["max_us"].as_u64().expect("a number");
    assert!(longest_us < 4_500_000, "{json}");
}

#[test]
fn a_leader_killed_under_load_costs_no_record_and_no_order() {
    let mut quorum = Quorum::start("load-killed", 3);
    let (leader, epoch) = quorum.await_leader(0);
    let history = folder::of_this_run().join("load-killed.jsonl");
    let mut command = perf(&quorum, "--num-records 6000 --throughput 1500 --record-size 64 --verify --strict");
    command.args(["--output", "json", "--reporting-interval", "200", "--history"]).arg(&history);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut tool = command.spawn().expect("the binary can be run");
    let mut progress = BufReader::new(tool.stderr.take().expect("a pipe")).lines();
    let window = progress.find(|line| line.as_ref().is_ok_and(|line| line.contains("records sent")));
    assert!(window.is_some(), "a window's line");
    quorum.kill(leader);
    let rest: Vec<String> = progress.map(|line| line.expect("text")).collect();
    let output = tool.wait_with_output().expect("the process is ours");
    assert_eq!(output.status.code(), Some(0), "{}\n{}", text(&output.stdout), rest.join("\n"));
    let json: Value = serde_json::from_str(&text(&output.stdout)).expect("one object");
    assert_eq!(json["verify"]["found"], Value::from(6000), "{json}");
    assert_eq!(
        (&json["verify"]["duplicated"], &json["verify"]["reordered"]),
        (&Value::from(0), &Value::from(0)),
        "{json}"
    );
    assert_ne!(quorum.await_leader(epoch).0, leader);
    let lines = std::fs::read_to_string(&history).expect("a history was written");
    let is_acked = |line: &&str| line.contains("\"f\":\"append\"") && line.contains("\"outcome\":\"ok\"");
    assert_eq!(lines.lines().filter(is_acked).count(), 6000);
    is_one_log(&history, "producer");
    quorum.launch(leader);
}

/// `check` finds nothing wrong with a history.
fn is_one_log(history: &Path, model: &str) {
    let mut check = tested::command();
    check.arg("check").arg(history).args(["--model", model]);
    let output = run(check);
    assert_eq!(output.status.code(), Some(0), "{}{}", text(&output.stdout), text(&output.stderr));
}

#[test]
fn a_verifiable_producer_tells_what_became_of_each_record() {
    let quorum = Quorum::start("load-verifiable", 1);
    let mut command = tool("verifiable-producer");
    // As Kafka's README has it, with a scheme in front of the address.
    command.args(["--bootstrap-server", &format!("http://localhost:{}", quorum.port(1))]);
    // Scripts put their own arguments behind their defaults: the last one counts.
    command.args(["--max-messages", "9", "--value-prefix", "3", "--repeating-keys", "2", "--max-messages", "5"]);
    let history = folder::of_this_run().join("load-verifiable.jsonl");
    command.arg("--history").arg(&history);
    let output = run(command);
    is_one_log(&history, "log");
    let lines: Vec<String> = text(&output.stdout).lines().map(str::to_owned).collect();
    assert_eq!((output.status.code(), lines.len()), (Some(0), 8), "{lines:#?}");
    let events: Vec<Value> = lines.iter().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let names: Vec<&str> = events.iter().map(|event| event["name"].as_str().expect("a name")).collect();
    let acked = "producer_send_success";
    assert_eq!(names, ["startup_complete", acked, acked, acked, acked, acked, "shutdown_complete", "tool_data"]);
    let told: Vec<String> = events[1..6].iter().map(|event| format!("{}={}", event["key"], event["value"])).collect();
    assert_eq!(told.join(" ").replace('"', ""), "0=3.0 1=3.1 0=3.2 1=3.3 0=3.4");
    let offsets: Vec<i64> = events[1..6].iter().map(|event| event["offset"].as_i64().expect("an offset")).collect();
    assert!(offsets.windows(2).all(|pair| pair[0] + 1 == pair[1]), "{offsets:?}");
    assert_eq!((&events[7]["sent"], &events[7]["acked"]), (&Value::from(5), &Value::from(5)));
}

#[test]
fn a_producer_that_waits_says_why() {
    let quorum = Quorum::start("load-waits", 1);
    let closed = format!("127.0.0.1:{}", free_ports(1)[0]);
    for (server, topic, expected) in [
        (
            quorum.bootstrap(),
            "nosuch",
            "PartitionException; trying again. The only topic of a kraftbed node is __cluster_metadata".to_owned(),
        ),
        (closed.clone(), "__cluster_metadata", format!("to {closed}: Connection refused (os error 111); trying")),
    ] {
        let mut command = tested::command();
        command.args(["verifiable-producer", "--bootstrap-server", &server, "--topic", topic, "--max-messages", "1"]);
        let mut process = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the binary can be run");
        let first = BufReader::new(process.stderr.take().expect("a pipe")).lines().next().expect("a line");
        process.kill().and_then(|()| process.wait()).expect("the process is ours");
        let first = first.expect("text");
        assert!(first.contains(&expected), "{first}");
    }
}

#[test]
fn a_signal_ends_a_verifiable_producer_with_its_sum() {
    let quorum = Quorum::start("load-signal", 1);
    let mut command = tool("verifiable-producer");
    command.args(["--bootstrap-server", &quorum.bootstrap(), "--throughput", "200"]).stdout(Stdio::piped());
    let mut process = command.spawn().expect("the binary can be run");
    let mut lines = BufReader::new(process.stdout.take().expect("a pipe")).lines();
    let first_acked = lines.find(|line| line.as_ref().is_ok_and(|line| line.contains("producer_send_success")));
    assert!(first_acked.is_some(), "a record is acknowledged");
    let sent = shell::kill().arg(process.id().to_string()).status().expect("a shell starts");
    assert!(sent.success(), "the process is ours");
    let rest: Vec<String> = lines.map(|line| line.expect("text")).collect();
    assert_eq!(process.wait().expect("the process is ours").code(), Some(0), "{rest:#?}");
    assert!(rest[rest.len() - 2].contains("shutdown_complete"), "{rest:#?}");
    let sum: Value = serde_json::from_str(&rest[rest.len() - 1]).expect("JSON");
    assert_eq!((&sum["name"], &sum["target_throughput"]), (&Value::from("tool_data"), &Value::from(200)));
    assert_eq!(sum["sent"], sum["acked"], "what was sent was waited for");
}

#[test]
fn arguments_are_refused_as_kafka_refuses_them() {
    let refused = |arguments: &str, code: i32, reason: &str| {
        let mut command = tested::command();
        let output = run({
            command.arg("producer-perf-test").args(arguments.split_whitespace());
            command
        });
        let said = text(&output.stdout) + &text(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{said}");
        assert!(said.contains(reason), "expected {reason:?} in {said}");
    };
    let all = "--topic t --num-records 10 --throughput -1 --record-size 10";
    refused("", 0, "This tool is used to verify the producer performance.");
    refused(all, 1, "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or");
    refused(&format!("{all} --payload-monotonic --bootstrap-server l:1"), 1, "cannot be used with");
    refused(&format!("{all} --warmup-records 10 --bootstrap-server l:1"), 1, "must be strictly fewer than");
    refused(
        &format!("{all} --producer-props bootstrap.servers=l:1 acks=7"),
        1,
        "Option --producer-props has been deprecated and will be removed in a future version. Use --command-property \
         instead.\nException in thread \"main\" org.apache.kafka.common.config.ConfigException: Invalid value 7 for \
         configuration acks: String must be one of: all, -1, 0, 1",
    );
}

#[test]
fn a_link_named_like_a_script_behaves_as_the_script() {
    let folder = folder::of_this_run().join("load-links");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("target/tmp can be written");
    for (name, expected) in [
        ("kafka-producer-perf-test.sh", "verify the producer performance"),
        ("kafka-verifiable-producer", "produces increasing integers"),
    ] {
        let link = folder.join(name);
        std::os::unix::fs::symlink(tested::program(), &link).expect("a link can be made");
        let output = run(Command::new(link));
        assert_eq!(output.status.code(), Some(0), "no arguments show the help");
        assert!(text(&output.stdout).contains(expected), "{}", text(&output.stdout));
    }
}

#[test]
fn a_server_loads_itself_while_it_leads() {
    let arguments = ["--self-load", "--throughput", "2000", "--record-size", "100"].map(str::to_owned).into();
    let quorum = Quorum::start_as("load-self", 1, Start { arguments, ..Start::default() });
    let printed = |stream: &str| stream.lines().find(|line| line.starts_with("Throughput")).map(str::to_owned);
    let line = quorum.wait_for("the line of the raft test server", || printed(&quorum.said(1, "stdout")));
    let numbers: Vec<f64> = line.split([' ', ',']).filter_map(|word| word.parse().ok()).collect();
    assert!((150_000.0..250_000.0).contains(&numbers[0]), "{line}");
    assert_eq!(numbers.len(), 4, "{line}");
}

/// Steps 3 and 4 of the server's page, with the shipped `producer.properties`: on free ports, and with fewer records.
#[test]
fn the_steps_of_kafkas_raft_readme_work_as_the_page_shows_them() {
    let quorum = Quorum::start("page", 3);
    quorum.await_leader(0);
    let page = repository::read("src/server/README.md");
    let config = quorum.properties(1).with_file_name("producer.properties");
    let shipped = repository::read("scenarios/quorum/producer.properties");
    std::fs::write(&config, shipped.replace("localhost:9092", &quorum.bootstrap())).expect("target/tmp can be written");
    let step = |name: &str, more: &[&str]| {
        let line = page.lines().find_map(|line| line.strip_prefix(&format!("$ kraftbed {name} "))).expect("a command");
        let mut command = tested::command();
        let line = line.replace("localhost:9092", &quorum.bootstrap());
        command.arg(name).args(line.split(' ')).args(more).arg("--command-config").arg(&config);
        last_line(&run(command))
    };
    let summary: Value = serde_json::from_str(&step("verifiable-producer", &["--max-messages", "3"])).expect("JSON");
    assert_eq!((&summary["sent"], &summary["acked"]), (&3.into(), &3.into()));
    for id in 1..=3 {
        let printed = || Some(quorum.said(id, "stdout")).filter(|said| said.matches('\n').count() == 3);
        let printed = quorum.wait_for("three records on stdout", printed);
        let values: Vec<&str> = printed.lines().filter_map(|line| line.split(": ").nth(1)).collect();
        assert_eq!(values, ["0", "1", "2"]);
    }
    let measured = step("producer-perf-test", &["--num-records", "100"]);
    assert!(measured.starts_with("100 records sent, "), "{measured}");
}
