//! Our nodes and Kafka's Raft test servers form one quorum on real sockets. Each leader writes records of its own.

use std::fs;
use std::path::PathBuf;

use bytes::Bytes;
use kraftbed::internal::log::escape;
use kraftbed::internal::record::Batches;
use kraftbed::internal::text::word;
use kraftbed::record::RecordBatch;
use libtest_mimic::Failed;
use serde_json::Value;

use crate::java::{Kafka, Test, expect};
use crate::quorum::{Quorum, Start};

pub const TESTS: [Test; 2] = [
    ("test_servers_form_a_quorum_with_one_node_of_ours", |kafka| play(kafka, [Side::Ours, Side::Kafka, Side::Kafka])),
    ("test_server_forms_a_quorum_with_two_nodes_of_ours", |kafka| play(kafka, [Side::Kafka, Side::Ours, Side::Ours])),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    Ours,
    Kafka,
}

/// Kills the leader until each side has led. Each killed node misses records, and then catches up. Node 1 is alone on its side,
/// so it catches up with a leader of the other side, and it needs the other side for each commit.
fn play(kafka: &Kafka, sides: [Side; 3]) -> Result<(), Failed> {
    let mut quorum = Quorum::prepare(&format!("{}-mixed-{:?}", kafka.name, sides[0]), 3, Start::default());
    for id in IDS {
        fs::write(quorum.properties(id), properties(&quorum, id))?;
        quorum.launch_as(id, &start(kafka, sides[id - 1], id));
    }
    let mut killed = Vec::new();
    while !(killed.contains(&Side::Ours) && killed.contains(&Side::Kafka)) {
        if killed.len() == KILLS_MAX {
            return Err(format!("only one side has led: {killed:?}").into());
        }
        let leader = await_copies(&quorum, &IDS)?;
        quorum.kill(leader);
        killed.push(sides[leader - 1]);
        await_copies(&quorum, &Vec::from_iter(IDS.into_iter().filter(|id| *id != leader)))?;
        quorum.launch_as(leader, &start(kafka, sides[leader - 1], leader));
    }
    await_copies(&quorum, &IDS).map(drop)
}

/// Waits until these nodes have new records of a leader among them, and compares their logs up to there. Returns that leader.
fn await_copies(quorum: &Quorum, ids: &[usize]) -> Result<usize, Failed> {
    // The start of a JVM must not use up the time for the commit.
    ids.iter().for_each(|&id| quorum.await_listening(id));
    let length_before = ids.iter().map(|&id| log(quorum, id).len()).max().unwrap_or(0);
    let (leader, logs) = quorum.wait_for("new records on all running nodes", || {
        let (leader, epoch) = election(quorum, ids[0]).filter(|(leader, _)| ids.contains(leader))?;
        let logs = Vec::from_iter(ids.iter().map(|&id| log(quorum, id)));
        let is_of_leader = |batch: &RecordBatch| u64::from(batch.header.leader_epoch.0) == epoch && !batch.is_control();
        let has_new_records =
            |log: &Vec<RecordBatch>| log.len() > length_before && log.last().is_some_and(is_of_leader);
        logs.iter().all(has_new_records).then_some((leader, logs))
    });
    // Two batches are equal if all their bytes are.
    for other in &logs[1..] {
        expect(logs[0].iter().zip(other).find(|(first, other)| first != other), None)?;
    }
    Ok(leader)
}

/// The leader and the epoch in a node's `quorum-state`.
fn election(quorum: &Quorum, id: usize) -> Option<(usize, u64)> {
    let state: Value = serde_json::from_slice(&fs::read(partition(quorum, id).join("quorum-state")).ok()?).ok()?;
    Some((state["leaderId"].as_u64()? as usize, state["leaderEpoch"].as_u64()?))
}

fn log(quorum: &Quorum, id: usize) -> Vec<RecordBatch> {
    let segment = Bytes::from(fs::read(partition(quorum, id).join("00000000000000000000.log")).unwrap_or_default());
    Batches::of(&segment).map_while(Result::ok).collect()
}

/// The folder of a node's log. Only Kafka names it after the topic.
fn partition(quorum: &Quorum, id: usize) -> PathBuf {
    let of_kafka = quorum.log_directory(id).join(format!("{TOPIC}-0"));
    if of_kafka.exists() { of_kafka } else { quorum.log_directory(id).join("__cluster_metadata-0") }
}

fn properties(quorum: &Quorum, id: usize) -> String {
    let voters = IDS.map(|id| format!("{id}@127.0.0.1:{}", quorum.port(id))).join(",");
    // Node 1 tries more often, so that it wins most elections in which it takes part.
    let election_timeout_ms = if id == 1 { 400 } else { 2000 };
    format!(
        "node.id={id}\nlisteners=CONTROLLER://127.0.0.1:{}\ncontroller.listener.names=CONTROLLER\n\
         controller.quorum.voters={voters}\ncontroller.quorum.election.timeout.ms={election_timeout_ms}\nlog.dirs={}\n",
        quorum.port(id),
        escape(&quorum.log_directory(id).display().to_string())
    )
}

fn start(kafka: &Kafka, side: Side, id: usize) -> Start {
    let load = "--throughput 20 --record-size 100";
    match side {
        // Kafka's test server has these three values in its code.
        Side::Ours => {
            let names = format!(
                "--override cluster.id=AAAAAAAAAAAAAAAAAAAAAA --override kraftbed.topic={TOPIC} \
                 --override kraftbed.topic.id=AAAAAAAAAAAAAAAAAAAAAg"
            );
            let arguments = format!("--self-load {load} {names}").split(' ').map(str::to_owned).collect();
            Start { arguments, ..Start::default() }
        }
        Side::Kafka => {
            let java = kafka.class("kafka.tools.TestRaftServer", &["--replica-directory-id", &format!("{id:021}A")]);
            let words = [java.get_program()].into_iter().chain(java.get_args()).map(|it| word(it.as_encoded_bytes()));
            let shell = format!("exec {} {load} --config \"$2\"", Vec::from_iter(words).join(" "));
            Start { shell, ..Start::default() }
        }
    }
}

const IDS: [usize; 3] = [1, 2, 3];
const TOPIC: &str = "__raft_performance_test";
const KILLS_MAX: usize = 30;
