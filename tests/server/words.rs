//! The tools of a real quorum tell a new user what the next command needs, in lines that fit a terminal.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Stdio;

use crate::quorum::free_ports;
use crate::{folder, repository, shell, tested};

/// Runs a quorum of one node in this folder until it leads. Returns the output, and the node's `cluster.id`.
fn start(directory: &Path, more: &[&str]) -> (String, String) {
    let mut command = tested::command();
    command.args(["quorum", "start", "--nodes", "1", "--base-port", &free_ports(1)[0].to_string()]).args(more);
    let mut process = command.arg("--dir").arg(directory).stdout(Stdio::piped()).spawn().expect("it can be run");
    let lines = BufReader::new(process.stdout.take().expect("piped")).lines().map(|line| line.expect("text"));
    let told = Vec::from_iter(lines.take_while(|line| !line.starts_with("bootstrap.servers="))).join("\n");
    shell::kill().arg(process.id().to_string()).status().expect("a shell starts");
    assert!(process.wait().expect("the process is ours").success(), "{told}");
    let properties = std::fs::read_to_string(directory.join("node-1.properties")).expect("it was written");
    let ids = Vec::from_iter(properties.lines().filter_map(|line| line.strip_prefix("cluster.id=")));
    assert_eq!(ids.len(), 1, "{properties}");
    (told, ids[0].to_owned())
}

#[test]
fn a_quorum_names_its_topic_and_keeps_a_cluster_id_of_its_own() {
    let [one, other, named] = ["one", "other", "named"].map(|name| folder::of_this_run().join("own-id").join(name));
    let _ = std::fs::remove_dir_all(folder::of_this_run().join("own-id"));
    let (told, id) = start(&one, &[]);
    assert!(told.ends_with("the only topic is __cluster_metadata"), "{told}");
    let log = std::fs::read_to_string(one.join("node-1.log")).expect("the node has run");
    assert!(log.contains("The only topic is __cluster_metadata"), "{log}");
    assert_eq!(start(&one, &[]).1, id);
    assert_ne!(start(&other, &[]).1, id);
    let (told, id) = start(&named, &["--override", "cluster.id=mine", "--override", "kraftbed.topic=events"]);
    assert!(told.ends_with("the only topic is events") && id == "mine", "{told}");
    assert!(told.contains("node 1 leads in epoch "), "{told}");
    assert_eq!(start(&named, &[]).1, "mine");
}

/// The leader, the epoch and the ports differ from the README's.
#[test]
fn the_readme_shows_what_a_quorum_prints_at_its_start() {
    let (told, _) = start(&folder::of_this_run().join("readme-quorum"), &[]);
    let page = repository::read("README.md");
    let (_, shown) = page.split_once("$ kraftbed quorum start\n…\n").expect("the README starts a quorum");
    let (shown, _) = shown.split_once("\nbootstrap.servers=").expect("the README shows the addresses");
    let wording = |text: &str| text.replace(char::is_numeric, "");
    assert!(wording(&told).ends_with(&wording(shown)), "the README shows\n{shown}\nthe command prints\n{told}");
}

#[test]
fn the_tables_of_bench_fit_100_columns() {
    let mut told = String::new();
    for base in (32_110..32_700).step_by(97) {
        let mut command = tested::command();
        command.args("bench --nodes 1 --record-bytes 1024 --in-flight 1000/10 --time 100ms --base-port".split(' '));
        let output = command.arg(base.to_string()).current_dir(folder::of_this_run()).output().expect("it can be run");
        told = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        // Other programs may use these ports.
        if output.status.success() {
            break;
        }
    }
    let head = Vec::from_iter(
        told.lines()
            .find(|line| line.starts_with("nodes"))
            .unwrap_or_default()
            .split("  ")
            .map(str::trim)
            .filter(|it| !it.is_empty()),
    );
    assert!(head.starts_with(&["nodes", "bytes", "load", "records/s"]), "{told}");
    assert!(told.lines().all(|line| line.len() <= 100 || line.starts_with("kraftbed: [")), "{told}");
}
