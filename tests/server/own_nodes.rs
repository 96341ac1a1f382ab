//! `bench`, `torture` and `quorum start` touch only their own nodes, and each tool ends at one Ctrl-C with its result so far.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::Child;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::commands::run;
use crate::quorum::{Quorum, free_ports};
use crate::{folder, shell, tested};

const MISSPELT: &str = "--override controller.quorum.fetch.timout.ms=500";

/// A command that runs in a new folder, and writes its output to files there.
pub struct Tool {
    pub process: Child,
    pub folder: PathBuf,
}

impl Tool {
    pub fn start(name: &str, line: &str) -> Tool {
        let folder = folder::of_this_run().join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("target/tmp can be written");
        let file = |name: &str| File::create(folder.join(name)).expect("target/tmp can be written");
        let mut command = tested::command();
        command.args(line.split(' ')).current_dir(&folder).stdout(file("out")).stderr(file("error"));
        Tool { process: command.spawn().expect("the binary can be run"), folder }
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.folder.join(file)).unwrap_or_default()
    }

    pub fn wait_for<T>(&mut self, what: &str, mut ask: impl FnMut(&mut Tool) -> Option<T>) -> T {
        let end = Instant::now() + Duration::from_secs(90);
        loop {
            if let Some(answer) = ask(self) {
                return answer;
            }
            assert!(Instant::now() < end, "expected {what}:\n{}{}", self.read("out"), self.read("error"));
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    pub fn await_exit(&mut self) -> Option<i32> {
        self.wait_for("its end", |tool| tool.process.try_wait().expect("the process is ours")).code()
    }

    pub fn interrupt(&mut self) -> Option<i32> {
        signal("INT", &self.process.id().to_string());
        self.await_exit()
    }

    /// The process of a node that the tool has started.
    pub fn await_node(&mut self, node: u16) -> String {
        let (parent, file) = (format!("\0--parent\0{}\0", self.process.id()), format!("node-{node}.properties"));
        self.wait_for("a node", |_| {
            let mut processes = fs::read_dir("/proc").expect("Linux").flatten();
            let is_it = |line: String| line.contains(&parent) && line.contains(&file);
            let found = processes.find(|entry| fs::read_to_string(entry.path().join("cmdline")).is_ok_and(is_it))?;
            found.file_name().into_string().ok()
        })
    }

    /// Whether the leader of `bench` has got records, which this node has printed.
    fn has_printed_records(&self, node: u16) -> bool {
        let log = self.read(&format!("sim-results/bench/data-{}/3-nodes/node-{node}.log", self.process.id()));
        log.contains("AAAAAAAAAA")
    }
}

impl Drop for Tool {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

pub fn signal(name: &str, process: &str) {
    assert!(shell::kill().args(["-s", name, process]).status().expect("a shell starts").success());
}

#[test]
fn a_server_on_a_used_port_gets_no_connection() {
    for (tool, port_above_base, exit) in
        [("bench", 0, 2), ("bench", 100, 2), ("torture", 0, 2), ("quorum start --dir quorum", 0, 1)]
    {
        let port = free_ports(1)[0];
        let stranger = TcpListener::bind(("127.0.0.1", port)).expect("a free port");
        stranger.set_nonblocking(true).expect("a socket");
        // Where the stranger has the port of the metrics, another test may have that of the node.
        let base = port - port_above_base;
        let mut tool = Tool::start("used-port", &format!("{tool} --nodes 1 --base-port {base}"));
        assert_eq!(tool.await_exit(), Some(exit), "{}", tool.read("error"));
        let names = |port: u16| tool.read("error").contains(&format!("node 1 cannot listen on port {port}: "));
        assert!(names(port) || names(base), "{}", tool.read("error"));
        assert_eq!(stranger.accept().map(drop).map_err(|error| error.kind()), Err(ErrorKind::WouldBlock));
    }
}

#[test]
fn torture_warns_of_a_misspelt_key_and_ends_although_its_node_hangs() {
    let line = format!("torture --nodes 1 --base-port {} --fault cut_connections --dir q {MISSPELT}", free_ports(1)[0]);
    let mut tool = Tool::start("torture-interrupted", &line);
    tool.wait_for("a round", |tool| tool.read("out").contains("round   1").then_some(()));
    assert!(tool.read("error").contains("controller.quorum.fetch.timout.ms"), "{}", tool.read("error"));
    signal("STOP", &tool.await_node(1));
    assert_eq!(tool.interrupt(), Some(130), "{}{}", tool.read("out"), tool.read("error"));
    let result: Value = serde_json::from_str(&tool.read("q/torture.json")).expect("a result");
    assert!(result["passed"].as_u64() >= Some(1) && result["failed"] == 0, "{result}");
}

#[test]
fn an_interrupted_bench_confirms_no_threshold() {
    let line = format!("bench --nodes 1 --base-port 31700 --time 1h --threshold p99<1us {MISSPELT}");
    let mut tool = Tool::start("bench-interrupted", &line);
    let data = tool.folder.join(format!("sim-results/bench/data-{}", tool.process.id()));
    tool.wait_for("a measurement", |_| data.exists().then_some(()));
    assert_eq!(tool.interrupt(), Some(130));
    let error = tool.read("error");
    assert!(error.contains("? p99<1us: not all rows") && error.contains("fetch.timout.ms"), "{error}");
    assert!(tool.read("out").contains("result: "), "{}", tool.read("out"));
}

#[test]
fn bench_names_a_node_that_hangs() {
    let line = "bench --nodes 3 --base-port 31710 --record-bytes 10 --in-flight 1 --time 300ms --rounds 99";
    let mut tool = Tool::start("bench-hangs", &format!("{line} --override verbose=true"));
    tool.wait_for("a load", |tool| (1..=3).any(|node| tool.has_printed_records(node)).then_some(()));
    signal("STOP", &tool.await_node(2));
    assert_eq!(tool.await_exit(), Some(2));
    assert!(tool.read("error").contains("node 2 has not served its metrics"), "{}", tool.read("error"));
}

#[test]
fn an_interrupted_load_tool_writes_its_own_history() {
    for (tool, exit) in [("producer-perf-test --num-records 999999 --record-size 20", 130), ("verifiable-producer", 0)]
    {
        for does_node_hang in [false, true] {
            let quorum = Quorum::start("load-interrupted", 1);
            let file = quorum.properties(1).with_file_name("history.jsonl");
            fs::write(&file, "{\"kraftbed_history\":1}\n").expect("target/tmp can be written");
            let common =
                format!("--topic __cluster_metadata --throughput 100 --bootstrap-server {}", quorum.bootstrap());
            let line = format!("{tool} {common} --history ../load-interrupted/history.jsonl");
            let mut tool = Tool::start("load-interrupted-tool", &line);
            quorum.wait_for("records", || (quorum.said(1, "stdout").lines().count() > 20).then_some(()));
            assert_eq!(fs::read(&file).expect("a file"), b"", "a kill would leave the older history");
            if does_node_hang {
                quorum.signal(1, "STOP");
            }
            assert_eq!(tool.interrupt(), Some(exit), "{}", tool.read("error"));
            let (out, error, code) = run(&["check", "--model", "producer", file.to_str().expect("text")]);
            assert_eq!(code, Some(0), "{out}{error}");
            assert_eq!(out.contains("no read covers the last"), does_node_hang, "{out}");
        }
    }
}
