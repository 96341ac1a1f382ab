//! Snapshots between kraftbed and Kafka: its tool reads ours, its consumers read a cleaned log, and our node follows its controller.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use kraftbed::ids::Offset;
use kraftbed::internal::log::escape;
use kraftbed::internal::real_quorum::stored_batches;
use libtest_mimic::Failed;

use crate::client::{TOPIC, run};
use crate::java::{CONSOLE_CONSUMER, Kafka, expect};
use crate::quorum::{Quorum, Start};
use crate::tested;
use crate::tools::Tool;

/// `kafka-dump-log` prints for our snapshots the lines that our tool prints, apart from their content in words.
pub fn dump_log_reads_our_snapshots(kafka: &Kafka) -> Result<(), Failed> {
    let (mut quorum, _) = cleaned(&format!("{}-snapshots", kafka.name))?;
    quorum.terminate(1);
    let files = files(&quorum.log_directory(1), "checkpoint");
    let names: Vec<String> = files.iter().map(|file| file.display().to_string()).collect();
    let arguments = ["--files", &names.join(","), "--deep-iteration"];
    let theirs = kafka.run(kafka.dump_log, &arguments)?;
    expect(theirs.matches("isvalid: false").count(), 0)?;
    expect(["SnapshotHeader", "SnapshotFooter"].map(|record| theirs.matches(record).count()), [files.len(); 2])?;
    let ours = run(kraftbed(&[&["dump-log"][..], &arguments].concat()), "")?;
    expect(ours.lines().filter(|line| !line.starts_with("kraftbed ")).collect::<Vec<_>>(), theirs.lines().collect())
}

/// `auto.offset.reset` decides, as with a topic of Kafka after its retention.
pub fn java_reads_a_cleaned_log(kafka: &Kafka) -> Result<(), Failed> {
    let (quorum, first) = cleaned(&format!("{}-cleaned", kafka.name))?;
    let consume = |reset: &str| {
        let from = format!("--bootstrap-server {} --topic {TOPIC} --partition 0 --offset 1", quorum.bootstrap());
        let line = format!("{from} --max-messages 1 --consumer-property auto.offset.reset={reset}");
        let output = kafka
            .class(CONSOLE_CONSUMER, &line.split(' ').collect::<Vec<_>>())
            .args(["--timeout-ms", "40000"])
            .output();
        output.map(|output| [output.stdout, output.stderr].map(|said| String::from_utf8_lossy(&said).into_owned()))
    };
    expect(consume("earliest")?[0].lines().last(), Some(&first))?;
    let [_, refused] = consume("none")?;
    if refused.contains("OffsetOutOfRangeException") { Ok(()) } else { Err(refused.into()) }
}

pub fn kcat_reads_a_cleaned_log() -> Result<(), Failed> {
    let (quorum, first) = cleaned("kcat-cleaned")?;
    let consume = |from: &str, reset: &str| {
        let mut kcat = Tool::Kcat.program("kcat");
        kcat.args(["-b", &quorum.bootstrap(), "-C", "-t", TOPIC, "-p", "0", "-c", "1", "-e", "-o", from]);
        kcat.args(["-X", &format!("auto.offset.reset={reset}")]);
        run(kcat, "").map_err(|error| format!("{error:?}"))
    };
    let first = Ok(format!("{first}\n"));
    expect([consume("beginning", "error"), consume("1", "earliest")], [first.clone(), first])?;
    expect(consume("1", "latest"), Ok(String::new()))?;
    expect(consume("1", "error").is_err_and(|error| error.contains("Offset out of range")), true)
}

/// A lone voter that has removed records, and the first value that it has left.
fn cleaned(name: &str) -> Result<(Quorum, String), Failed> {
    let properties = ["kraftbed.log.cleanup=delete", "metadata.max.retention.bytes=8000", SMALL_SNAPSHOTS];
    let arguments = properties.iter().flat_map(|&pair| ["--override".to_owned(), pair.to_owned()]).collect();
    let quorum = Quorum::start_as(name, 1, Start { arguments, ..Start::default() });
    let load = format!("verifiable-producer --topic {TOPIC} --max-messages 600 --throughput 500 --bootstrap-server");
    run(kraftbed(&load.split(' ').chain([&*quorum.bootstrap()]).collect::<Vec<_>>()), "")?;
    // The last record may have begun a snapshot.
    std::thread::sleep(std::time::Duration::from_secs(1));
    let log = stored_batches(&quorum.log_directory(1), Offset::ZERO, Offset(u64::MAX))?;
    let first = log.first().filter(|batch| batch.base_offset() > Offset(1)).ok_or("no record was removed")?;
    let value = first.records().next().ok_or("an empty batch")??.value.unwrap_or_default();
    Ok((quorum, String::from_utf8(value.to_vec())?))
}

/// Kafka's leader answers an empty log with its snapshot. Node 1 is Kafka's, and node 2 is ours.
pub fn observer_follows_a_controller(kafka: &Kafka) -> Result<(), Failed> {
    let mut quorum = Quorum::prepare(&format!("{}-observer", kafka.name), 2, Start::default());
    let [theirs, ours] = [1, 2].map(|id| quorum.log_directory(id));
    let voters = format!("controller.quorum.bootstrap.servers=localhost:{}", quorum.port(1));
    let controller = format!("process.roles=controller\nlisteners=CONTROLLER://localhost:{}", quorum.port(1));
    let controller = format!("{controller}\nmetadata.max.idle.interval.ms=20\n{SMALL_SNAPSHOTS}");
    let broker = format!("process.roles=broker\nlisteners=PLAINTEXT://localhost:{}", quorum.port(2));
    let broker = format!("{broker}\ncluster.id={CLUSTER}\ncontroller.quorum.fetch.snapshot.max.bytes=100");
    for (id, own) in [(1, controller), (2, broker)] {
        let directory = escape(&quorum.log_directory(id).display().to_string());
        let shared = format!("node.id={id}\n{voters}\ncontroller.listener.names=CONTROLLER\nlog.dirs={directory}");
        fs::write(quorum.properties(id), format!("{shared}\n{own}\n"))?;
    }
    let file = quorum.properties(1).display().to_string();
    kafka.run("kafka.tools.StorageTool", &["format", "--standalone", "-t", CLUSTER, "-c", &file])?;
    let log = File::create(quorum.properties(1).with_file_name("1.stderr"))?;
    let _controller = Process(kafka.class("kafka.Kafka", &[&file]).stdout(log.try_clone()?).stderr(log).spawn()?);
    quorum.wait_for("a snapshot of Kafka", || (files(&theirs, "checkpoint").len() > 1).then_some(()));
    let read = |directory: &Path, from| stored_batches(directory, from, Offset(u64::MAX)).unwrap_or_default();
    for _ in 0..2 {
        let wanted = read(&theirs, Offset::ZERO).last().ok_or("Kafka has no records")?.end() + 20;
        quorum.launch(2);
        quorum.wait_for("Kafka's new records", || read(&ours, Offset::ZERO).pop().filter(|last| last.end() > wanted));
        quorum.kill(2);
    }
    let copied = read(&ours, Offset::ZERO);
    expect(read(&theirs, copied[0].base_offset()).starts_with(&copied), true)?;
    let [snapshot] = &files(&ours, "checkpoint")[..] else { return Err(quorum.said(2, "stderr").into()) };
    expect(fs::read(snapshot)?, fs::read(theirs.join(snapshot.strip_prefix(&ours)?))?)?;
    // Our tool asks Kafka for nothing that it does not serve.
    let at = format!("localhost:{}", quorum.port(1));
    let status = run(kraftbed(&["quorum", "--bootstrap-controller", &at, "describe", "--status"]), "")?;
    expect(status.lines().last().is_some_and(|last| last.starts_with("CurrentObservers:       [{\"id\": 2")), true)
}

/// A process that ends with its test.
pub struct Process(pub Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// The files of a node's partition that have this extension, sorted.
fn files(log_directory: &Path, extension: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(log_directory.join("__cluster_metadata-0")).into_iter().flatten().flatten();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    files.sort();
    files
}

pub fn kraftbed(arguments: &[&str]) -> Command {
    let mut command = tested::command();
    command.args(arguments);
    command
}

const SMALL_SNAPSHOTS: &str = "metadata.log.max.record.bytes.between.snapshots=2000";

pub const CLUSTER: &str = "4L6g3nShT-eMCtK--X86sw";
