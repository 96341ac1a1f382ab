//! Three real controllers of Kafka on loopback, without brokers and clients.
#![expect(clippy::disallowed_types, reason = "real servers have ports, and run in real time")]

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::support::program::succeed;

/// The processes end when the value is dropped.
pub struct Controllers {
    folder: PathBuf,
    processes: Vec<Child>,
}

impl Controllers {
    /// Returns when each controller knows a leader. `property` is a further line of their configuration.
    pub fn start(folder: &Path, class_path: &str, property: &str) -> Controllers {
        let listeners = NODES.map(|_| TcpListener::bind("127.0.0.1:0").expect("a free port"));
        let addresses = listeners.each_ref().map(|listener| listener.local_addr().expect("an address"));
        let voters = NODES.map(|node| format!("{node}@{}", addresses[node])).join(",");
        for node in NODES {
            let text = format!(
                "process.roles=controller\nnode.id={node}\ncontroller.quorum.voters={voters}\nlisteners=CONTROLLER://{}\n\
                 controller.listener.names=CONTROLLER\nlog.dirs=n{node}\n{property}\n",
                addresses[node]
            );
            fs::write(folder.join(properties(node)), text).expect("a file");
            let format = ["kafka.tools.StorageTool", "format", "-t", CLUSTER, "-c", &properties(node)];
            succeed(java(folder, class_path).args(format));
        }
        drop(listeners);
        let mut controllers = Controllers { folder: folder.to_owned(), processes: Vec::new() };
        for node in NODES {
            let log = File::create(folder.join(format!("n{node}.log"))).expect("a file");
            let mut command = java(folder, class_path);
            command.args(["kafka.Kafka", &properties(node)]).stdout(log.try_clone().expect("a file")).stderr(log);
            controllers.processes.push(command.spawn().expect("Java starts"));
        }
        NODES.into_iter().for_each(|node| controllers.await_leader(node));
        controllers
    }

    /// The number of epochs that begin in this time.
    pub fn epochs_within(&mut self, time: Duration) -> u64 {
        let before = self.epoch();
        sleep(time);
        let are_running = self.processes.iter_mut().all(|process| matches!(process.try_wait(), Ok(None)));
        assert!(are_running, "a controller has ended: see {}", self.folder.display());
        self.epoch() - before
    }

    fn epoch(&self) -> u64 {
        let epochs = NODES.into_iter().filter_map(|node| self.state(node, "leaderEpoch"));
        epochs.max().expect("a quorum-state")
    }

    fn await_leader(&self, node: usize) {
        let began = Instant::now();
        while self.state(node, "leaderId").is_none() {
            assert!(began.elapsed() < START_WITHIN, "node {node} knows no leader: see {}", self.folder.display());
            sleep(Duration::from_millis(20));
        }
    }

    /// A number in the node's file `quorum-state`, unless it is missing or -1.
    fn state(&self, node: usize, key: &str) -> Option<u64> {
        let bytes = fs::read(self.folder.join(format!("n{node}/__cluster_metadata-0/quorum-state"))).ok()?;
        serde_json::from_slice::<Value>(&bytes).ok()?[key].as_u64()
    }
}

impl Drop for Controllers {
    fn drop(&mut self) {
        for process in &mut self.processes {
            let _ = process.kill().and_then(|()| process.wait());
        }
    }
}

/// A small JVM, with one thread for garbage and a quick compiler.
fn java(folder: &Path, class_path: &str) -> Command {
    let mut command = Command::new("java");
    command.args(["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", class_path]).current_dir(folder);
    command
}

fn properties(node: usize) -> String {
    format!("n{node}.properties")
}

const NODES: [usize; 3] = [0, 1, 2];

const CLUSTER: &str = "4L6g3nShT-eMCtK--X86sw";

const START_WITHIN: Duration = Duration::from_secs(180);
