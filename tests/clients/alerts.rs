//! The shipped Prometheus rules, tested by `promtool` on the metrics that real nodes give in each state.
//!
//! A state is scraped once. The test then holds these samples for three minutes, and keeps the age of each timestamp.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::Command;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use libtest_mimic::Failed;
use serde_json::json;

use crate::client::run;
use crate::quorum::{Quorum, Start, free_ports};
use crate::snapshots::kraftbed;

const RULES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/quorum/alerts.yml");

const LAST_FETCH: &str = "kraftbed_follower_last_fetch_timestamp_seconds";

/// Three voters and their ports for metrics.
struct Watched {
    quorum: Quorum,
    ports: Vec<u16>,
}

pub fn each_outage_raises_its_alerts() -> Result<(), Failed> {
    let mut nodes = Watched { quorum: Quorum::prepare("alerts", 3, Start::default()), ports: free_ports(3) };
    (1..=3).for_each(|id| nodes.launch(id));
    let (leader, _) = nodes.quorum.await_leader(0);
    let (first, second) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    nodes.produce(leader)?;
    for id in [first, second] {
        nodes.await_sample(leader, &format!("kraftbed_follower_lag{{replica=\"{id}\"}} 0"));
        nodes.await_sample(id, "kraftbed_may_vote 1");
    }
    nodes.expect("healthy", &[])?;

    nodes.quorum.kill(first);
    nodes.expect("a node is down", &["NodeDown"])?;
    nodes.produce(leader)?;
    nodes.expect("a voter lacks records", &["NodeDown", "VoterLags"])?;

    nodes.quorum.kill(second);
    nodes.await_sample(leader, "kraftbed_role{role=\"leader\"} 0");
    nodes.expect("no majority runs", &["NodeDown", "NoLeader"])?;

    // A node with a new disk waits for the voter that is down.
    fs::remove_dir_all(nodes.quorum.log_directory(first))?;
    nodes.launch(first);
    nodes.await_sample(first, "kraftbed_withholds_vote 1");
    nodes.expect("a voter waits", &["NodeDown", "NoLeader", "VoteWithheld"])?;

    [leader, first].into_iter().for_each(|id| nodes.quorum.kill(id));
    nodes.expect("all nodes are down", &["NodeDown", "NoLeader"])
}

impl Watched {
    fn launch(&mut self, id: usize) {
        let metrics = format!("127.0.0.1:{}", self.ports[id - 1]);
        let arguments = ["--metrics", &metrics, "--override", "cluster.id=alerts"].map(String::from).into();
        self.quorum.launch_as(id, &Start { arguments, shell: String::new() });
    }

    fn produce(&self, leader: usize) -> Result<String, Failed> {
        let server = format!("localhost:{}", self.quorum.port(leader));
        let words =
            ["verifiable-producer", "--topic", "__cluster_metadata", "--max-messages", "5", "--bootstrap-server"];
        run(kraftbed(&[&words[..], &[&server]].concat()), "")
    }

    fn scrape(&self, id: usize) -> Option<String> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.ports[id - 1])).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(10))).ok()?;
        stream.write_all(b"GET /metrics HTTP/1.1\r\n\r\n").ok()?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer).ok()?;
        Some(answer.split_once("\r\n\r\n")?.1.to_owned())
    }

    fn await_sample(&self, id: usize, sample: &str) {
        self.quorum.wait_for(sample, || self.scrape(id)?.lines().any(|line| line == sample).then_some(()));
    }

    /// Exactly these alerts must fire in the present state.
    fn expect(&self, state: &str, alerts: &[&str]) -> Result<(), Failed> {
        let now = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs_f64();
        let mut input = Vec::new();
        for id in 1..=3 {
            let page = self.scrape(id);
            let up = format!("up {}", u8::from(page.is_some()));
            for sample in page.iter().flat_map(|page| page.lines()).chain([&*up]).filter(|line| !line.starts_with('#'))
            {
                let (series, value) = sample.rsplit_once(' ').ok_or("a sample")?;
                let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
                let values = match name {
                    LAST_FETCH => format!("{:.0}+15x12", value.parse::<f64>()? - now),
                    _ => format!("{value}+0x12"),
                };
                input.push(
                    json!({"series": format!("{name}{{job=\"kraftbed\",instance=\"{id}\",{labels}"), "values": values}),
                );
            }
        }
        let firing = |alert| json!({"labels": format!("{{alertname=\"Kraftbed{alert}\"}}"), "value": 1});
        let query = json!({
            "expr": "group by (alertname) (ALERTS{alertstate=\"firing\"})",
            "eval_time": "3m",
            "exp_samples": Vec::from_iter(alerts.iter().map(firing)),
        });
        let test = json!({"name": state, "interval": "15s", "input_series": input, "promql_expr_test": [query]});
        // JSON is YAML, too.
        let file = self.quorum.properties(1).with_file_name("test.yml");
        fs::write(&file, json!({"rule_files": [RULES], "evaluation_interval": "15s", "tests": [test]}).to_string())?;
        let mut promtool = Command::new("promtool");
        promtool.args(["test", "rules"]).arg(file);
        run(promtool, "").map(drop)
    }
}
