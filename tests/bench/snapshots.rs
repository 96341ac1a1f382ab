//! The effect of snapshots on real nodes. `cargo bench --bench snapshots` measures both parts; an argument names one.
//!
//! - `restart [MIB]`: how long a single voter needs from its start to its first acknowledgement, and its memory. It keeps a log of a
//!   tenth of that size, and then of that size: 5,120 MiB unless given. Before each start, the log is dropped from the page cache.
//! - `cleaning [ROUNDS]`: the throughput of three nodes that take no snapshots, that keep their log, and that clean it, in turn.
#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "real processes, files, ports and clocks")]

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use kraftbed::client::{Completion, Config, Delivery, Invocation};
use kraftbed::ids::Endpoint;
use kraftbed::prng::Prng;
use kraftbed::server::client::Client;
use rustix::process::{Pid, Signal, kill_process};

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| !word.starts_with("--")).collect();
    let number = words.get(1).map(|word| word.parse().expect("a number"));
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("snapshots-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("target/tmp can be written");
    if words.first().is_none_or(|part| part == "restart") {
        restart(&folder, number.unwrap_or(5 << 10));
    }
    if words.first().is_none_or(|part| part == "cleaning") {
        cleaning(&folder, number.unwrap_or(7));
    }
    fs::remove_dir_all(&folder).expect("the data of this run");
}

fn restart(folder: &Path, mebibytes: u64) {
    let port = TcpListener::bind("127.0.0.1:0").and_then(|free| free.local_addr()).expect("a free port").port();
    let text = format!("node.id=1\nlisteners=PLAINTEXT://localhost:{port}\nlog.dirs=data\n");
    let text = format!("{text}controller.quorum.voters=1@localhost:{port}\n");
    fs::write(folder.join("node.properties"), text).expect("target/tmp can be written");
    let mut node = Node::start(folder, port);
    println!("{:>10} {:>10} {:>16} {:>16}", "log, MiB", "after", "serves after, s", "most memory, MiB");
    for size in [mebibytes / 10, mebibytes] {
        let filled = node.load(size.saturating_sub(node.mebibytes())).wait().expect("the load runs");
        assert!(filled.success(), "the load has failed");
        for (name, signal) in [("SIGTERM", Signal::TERM), ("kill -9", Signal::KILL)] {
            // The node ends under load, with records that no snapshot covers.
            let (before, mut load) = (node.mebibytes(), node.load(1 << 10));
            while node.mebibytes() < before + 40 {
                assert!(load.try_wait().expect("the load runs").is_none(), "the load has failed");
                sleep(Duration::from_millis(10));
            }
            kill_process(Pid::from_child(&node.process), signal).expect("the process is ours");
            load.kill().and_then(|()| load.wait()).and_then(|_| node.process.wait()).expect("the processes are ours");
            node.files().for_each(|file| evict(&file));
            node = Node::start(folder, port);
            let seconds = node.served_after.as_secs_f64();
            println!("{:>10} {name:>10} {seconds:>16.3} {:>16}", node.mebibytes(), node.memory_max() >> 20);
        }
    }
}

/// A single voter that serves.
struct Node {
    folder: PathBuf,
    port: u16,
    process: Child,
    served_after: Duration,
}

impl Node {
    fn start(folder: &Path, port: u16) -> Node {
        let mut config = Config::new(vec![Endpoint::new("localhost", port)], "bench", TOPIC);
        (config.delivery, config.retry_backoff) = (Delivery::ExactlyOnce, Duration::from_millis(2));
        config.operation_timeout = Duration::from_secs(600);
        let mut client = Client::new(config, Prng::new(1, 0)).expect("a poll can be made");
        let began = Instant::now();
        let process = program(folder, "serve node.properties --log-level warn").spawn().expect("the program starts");
        let mut node = Node { folder: folder.into(), port, process, served_after: Duration::ZERO };
        let told = client.ask(Invocation::Produce { values: vec!["first".into()] }).expect("polling works");
        assert!(matches!(told, Completion::Produced { .. }), "{told:?}");
        node.served_after = began.elapsed();
        node
    }

    /// Starts a producer of records of 1 KiB, in batches of Kafka's default size.
    fn load(&self, mebibytes: u64) -> Child {
        let (records, port) = ((mebibytes << 10).max(1), self.port);
        let load =
            format!("--num-records {records} --record-size 1024 --throughput -1 --bootstrap-server localhost:{port}");
        let mut command = program(&self.folder, &format!("producer-perf-test --topic {TOPIC} {load}"));
        command.stdout(Stdio::null()).spawn().expect("the program starts")
    }

    fn files(&self) -> impl Iterator<Item = PathBuf> {
        let entries = fs::read_dir(self.folder.join("data/__cluster_metadata-0")).expect("the node has a log");
        entries.flatten().map(|entry| entry.path())
    }

    /// The size of its files.
    fn mebibytes(&self) -> u64 {
        self.files().filter_map(|file| fs::metadata(file).ok()).map(|file| file.len()).sum::<u64>() >> 20
    }

    /// The most memory since its start, in bytes; 0 where the system has no `/proc`.
    fn memory_max(&self) -> u64 {
        let status = fs::read_to_string(format!("/proc/{}/status", self.process.id())).unwrap_or_default();
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        line.and_then(|line| line.trim().strip_suffix(" kB")?.parse::<u64>().ok()).unwrap_or(0) << 10
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        let _ = self.process.kill().and_then(|()| self.process.wait());
    }
}

/// Drops a file from the page cache, where the system can.
fn evict(path: &Path) {
    let file = File::open(path).expect("the node has stopped");
    file.sync_all().expect("the disk works");
    #[cfg(target_os = "linux")]
    rustix::fs::fadvise(&file, 0, None, rustix::fs::Advice::DontNeed).expect("it is a plain file");
}

fn cleaning(folder: &Path, rounds: u64) {
    let never = format!("--override metadata.log.max.record.bytes.between.snapshots={}", i64::MAX);
    let ways = [("no snapshots", &*never), ("keep", ""), ("delete", "--clean")];
    println!("{:<14} {:>14} {:>10} {:>10}   records of 1 KiB a second", "", "median", "least", "most");
    let mut rates = [const { Vec::new() }; 3];
    for round in 0..rounds as usize {
        // Each way is the first one in turn, because a disk may slow down under load.
        for way in (0..3).map(|way| (way + round) % 3) {
            let line =
                format!("bench --nodes 3 --record-bytes 1024 --in-flight 1000 --time 3s --output json {}", ways[way].1);
            let output = program(folder, &line).output().expect("the program starts");
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            let result: serde_json::Value = serde_json::from_slice(&output.stdout).expect("one JSON object");
            rates[way].push(result["rows"][0]["records_per_second"].as_f64().expect("a rate"));
        }
    }
    let row = |name: &str, mut figures: Vec<f64>, digits: usize| {
        figures.sort_by(f64::total_cmp);
        let (median, least, most) = (figures[figures.len() / 2], figures[0], figures[figures.len() - 1]);
        println!("{name:<14} {median:>14.digits$} {least:>10.digits$} {most:>10.digits$}");
    };
    let shares = |of: usize, to: usize| rates[of].iter().zip(&rates[to]).map(|(of, to)| of / to).collect();
    ways.iter().zip(&rates).for_each(|((name, _), rates)| row(name, rates.clone(), 0));
    row("keep / none", shares(1, 0), 2);
    row("delete / keep", shares(2, 1), 2);
}

fn program(folder: &Path, line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kraftbed"));
    command.args(line.split_whitespace()).current_dir(folder).stdin(Stdio::null());
    command
}

const TOPIC: &str = "__cluster_metadata";
