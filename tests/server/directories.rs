//! Nodes on the directories of earlier releases, and on Kafka's directories with snapshots, also damaged ones.

use std::path::{Path, PathBuf};
use std::{fs, io};

use flate2::read::GzDecoder;
use kraftbed::ids::Offset;
use walkdir::WalkDir;

use crate::kafka_logs::UNPROTECTED;
use crate::quorum::{Quorum, Start};
use crate::snapshots::{await_line, damage, files, fill, strays, with_snapshots};
use crate::voters::{ACCEPT_LOSS, done};
use crate::{client, numbers, produce, read_all, read_from, with_arguments};

/// Each release has written the numbers below 600 in two epochs, and was killed.
#[test]
fn directories_of_earlier_releases_open_whole_and_stay_whole() {
    for (commit, snapshot) in [("50809fa", None), ("5de6e88", None), ("72ca10b", Some(322))] {
        let mut quorum = Quorum::prepare(commit, 1, with_snapshots(&["kraftbed.machine=monotonic"]));
        copy_released(commit, &quorum.log_directory(1));
        quorum.launch(1);
        assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..600));
        if let Some(offset) = snapshot {
            await_line(&quorum, 1, &format!("Restored the state from the snapshot at offset {offset},"));
        }
        await_line(&quorum, 1, "Took a snapshot");
        fill(&quorum, 1, 600..1000);
        quorum.kill(1);
        quorum.launch(1);
        assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..1000));
        await_line(&quorum, 1, "Restored the state from the snapshot");
        assert_eq!(strays(&quorum, 1), [] as [PathBuf; 0]);
    }
}

/// Each quorum has the numbers below 200, and had other ports. The dynamic one grew from node 1.
#[test]
fn quorums_of_f4dfce89_go_on_with_their_records() {
    goes_on("f4dfce89/static/node", 3, Voters::Listed, Cleanup::Keep);
    goes_on("f4dfce89/cleaned/node", 3, Voters::Listed, Cleanup::Delete { start: Offset(78), first_number: 77 });
    goes_on("f4dfce89/dynamic/node", 3, Voters::InLog, Cleanup::Keep);
    goes_on("f4dfce89/own-bootstrap-server/node", 1, Voters::InLog, Cleanup::Keep);
}

/// `quorum start` has run twice in each folder, and kcat has written the numbers below 200. The nodes of `killed` got
/// SIGKILL after the last write, so their recovery points lag, and their segments end with zeros.
#[test]
fn quorums_of_b0662cff_go_on_with_their_records() {
    goes_on("b0662cff/static/node-", 3, Voters::Listed, Cleanup::Keep);
    goes_on("b0662cff/killed/node-", 3, Voters::Listed, Cleanup::Keep);
    goes_on("b0662cff/cleaned/node-", 3, Voters::Listed, Cleanup::Delete { start: Offset(81), first_number: 80 });
    goes_on("b0662cff/dynamic/node-", 3, Voters::InLog, Cleanup::Keep);
}

enum Voters {
    /// In the properties of each node.
    Listed,
    InLog,
}

enum Cleanup {
    Keep,
    /// The log begins at `start`, with this number.
    Delete {
        start: Offset,
        first_number: u32,
    },
}

/// Starts nodes on the stored directories whose paths are `stem` and the node's id.
fn goes_on(stem: &str, count: usize, voters: Voters, cleanup: Cleanup) {
    let (property, start, first_number) = match cleanup {
        Cleanup::Keep => (None, Offset::ZERO, 0),
        Cleanup::Delete { start, first_number } => (Some("kraftbed.log.cleanup=delete"), start, first_number),
    };
    let mut quorum = Quorum::prepare(&stem.replace('/', "-"), count, with_snapshots(property.as_slice()));
    for id in 1..=count {
        copy_released(&format!("{stem}{id}"), &quorum.log_directory(id));
        if let Voters::InLog = voters {
            use_bootstrap_servers(&quorum, id, &quorum.bootstrap());
        }
        quorum.launch(id);
    }
    produce(&mut client(&quorum, count), &numbers(200..210));
    assert_eq!(read_from(&mut client(&quorum, count), start), numbers(first_number..210), "{stem}");
    assert!((1..=count).all(|id| strays(&quorum, id).is_empty()), "{stem}");
}

/// Copies a folder that a release has written. A file that is stored with gzip is unpacked.
pub fn copy_released(name: &str, to: &Path) {
    let from = bytes("written-by").join(name);
    for entry in WalkDir::new(&from) {
        let stored = entry.expect("a folder of tests/bytes").into_path();
        let copied = to.join(stored.strip_prefix(&from).expect("found below the folder"));
        if stored.is_dir() {
            fs::create_dir_all(copied).expect("target/tmp can be written");
            continue;
        }
        let content = fs::read(&stored).expect("a file of tests/bytes");
        if stored.extension().is_some_and(|extension| extension == "gz") {
            let mut unpacked = fs::File::create(copied.with_extension("")).expect("target/tmp can be written");
            io::copy(&mut GzDecoder::new(&content[..]), &mut unpacked).expect("a file of gzip");
        } else {
            fs::write(copied, content).expect("target/tmp can be written");
        }
    }
}

/// Replaces the list of voters in the properties of a node.
pub fn use_bootstrap_servers(quorum: &Quorum, id: usize, servers: &str) {
    let text = fs::read_to_string(quorum.properties(id)).expect("a file of this test");
    let others = Vec::from_iter(text.lines().filter(|line| !line.starts_with("quorum.bootstrap."))).join("\n");
    let text = format!("{others}\ncontroller.quorum.bootstrap.servers={servers}\n");
    fs::write(quorum.properties(id), text).expect("a file of this test");
}

#[test]
fn a_lone_voter_goes_on_after_kafkas_snapshot() {
    let cases: [(&str, Harm, usize); 4] = [
        ("missing", |log| fs::remove_file(log).expect("a file of this test"), 0),
        ("empty", |log| cut(log, 0), 1),
        ("cut", |log| cut(log, 5000), 1),
        ("damaged", damage, 1),
    ];
    for (name, harm, segments) in cases {
        let mut quorum = kafkas(&format!("kafka-{name}"), 1, with_arguments(&["--override", UNPROTECTED]));
        let log = files(&quorum, 1, "log").remove(0);
        harm(&log);
        if matches!(name, "cut" | "damaged") {
            let harmed = fs::read(&log).expect("a file of this test");
            quorum.launch(1);
            assert_eq!(quorum.await_end(1).code(), Some(1), "{name}");
            assert!(fs::read(&log).is_ok_and(|left| left == harmed), "{name}: Kafka's log is cut without consent");
            done(&quorum, 1, ACCEPT_LOSS);
        }
        quorum.launch(1);
        // Offset 150 has the record of the new leader.
        assert_eq!(produce(&mut client(&quorum, 1), &numbers(0..1)), Offset(151), "{name}");
        let said = quorum.said(1, "stderr");
        let aside = strays(&quorum, 1).into_iter().flat_map(|folder| fs::read_dir(folder).expect("a folder").flatten());
        let aside = Vec::from_iter(aside.map(|entry| entry.file_name().to_string_lossy().into_owned()));
        let count = |ending| aside.iter().filter(|file| file.ends_with(ending)).count();
        // The log does not continue the three older snapshots.
        assert_eq!([count(".checkpoint"), count(".log")], [3, segments], "{name}: {aside:?}: {said}");
        quorum.kill(1);
        quorum.launch(1);
        assert_eq!(read_from(&mut client(&quorum, 1), Offset(150)), numbers(0..1), "{name}");
    }
}

/// The name of the damaged snapshot proves that the offsets below 150 are committed.
#[test]
fn a_lone_voter_does_not_go_back_to_an_older_snapshot() {
    let mut quorum = kafkas("kafka-older", 1, Start::default());
    fs::remove_file(&files(&quorum, 1, "log")[0]).expect("a file of this test");
    damage(&files(&quorum, 1, "checkpoint")[3]);
    quorum.launch(1);
    assert_eq!(quorum.await_end(1).code(), Some(1));
    await_line(&quorum, 1, "00000000000000000150-0000000005.checkpoint");
    assert_eq!(files(&quorum, 1, "checkpoint").len(), 4, "a refused start removes nothing");
}

#[test]
fn three_voters_go_on_after_kafkas_snapshot() {
    let mut quorum = kafkas("kafka-three", 3, with_snapshots(&[UNPROTECTED]));
    (1..=3).for_each(|id| fs::remove_file(&files(&quorum, id, "log")[0]).expect("a file of this test"));
    files(&quorum, 3, "checkpoint").iter().for_each(|snapshot| damage(snapshot));
    (1..=3).for_each(|id| quorum.launch(id));
    assert!(produce(&mut client(&quorum, 3), &numbers(0..1)) > Offset(150));
    await_line(&quorum, 3, "Installed the leader's snapshot at offset 150, epoch 5");
    let [whole, fetched] = [1, 3].map(|id| files(&quorum, id, "checkpoint").pop().and_then(|file| fs::read(file).ok()));
    assert_eq!(whole, fetched);
}

#[test]
fn kafkas_log_gets_no_snapshot_of_ours() {
    let mut quorum = kafkas("kafka-metadata", 1, with_snapshots(&["kraftbed.log.cleanup=delete", UNPROTECTED]));
    files(&quorum, 1, "checkpoint").iter().for_each(|snapshot| fs::remove_file(snapshot).expect("a file of this test"));
    fs::write(quorum.log_directory(1).join("bootstrap.checkpoint"), "").expect("a file of this test");
    quorum.launch(1);
    fill(&quorum, 1, 0..400);
    await_line(&quorum, 1, "This directory has Kafka's metadata");
    assert_eq!(files(&quorum, 1, "checkpoint"), [] as [PathBuf; 0]);
}

type Harm = fn(&Path);

/// Stopped voters, each with a copy of a partition of Kafka: a log from 0 to 171, and snapshots at 34, 74, 123 and 150.
fn kafkas(name: &str, count: usize, start: Start) -> Quorum {
    let quorum = Quorum::prepare(name, count, start);
    for id in 1..=count {
        let partition = quorum.log_directory(id).join(PARTITION);
        copy(&bytes("kraft-version-0/node0").join(PARTITION), &partition, |file| !file.ends_with("quorum-state"));
        let state = "{\"clusterId\":\"\",\"leaderId\":-1,\"leaderEpoch\":6,\"votedId\":-1,\"appliedOffset\":0,\
                     \"currentVoters\":[],\"data_version\":0}";
        fs::write(partition.join("quorum-state"), state).expect("target/tmp can be written");
        let meta = format!("version=1\nnode.id={id}\ncluster.id=kafka\n");
        fs::write(quorum.log_directory(id).join("meta.properties"), meta).expect("target/tmp can be written");
    }
    quorum
}

fn copy(from: &Path, to: &Path, is_wanted: fn(&Path) -> bool) {
    fs::create_dir_all(to).expect("target/tmp can be written");
    let entries = fs::read_dir(from).expect("a folder of tests/bytes").flatten();
    for entry in entries.filter(|entry| entry.path().is_file() && is_wanted(&entry.path())) {
        let content = fs::read(entry.path()).expect("a file of tests/bytes");
        fs::write(to.join(entry.file_name()), content).expect("target/tmp can be written");
    }
}

fn cut(file: &Path, length: u64) {
    fs::File::options().write(true).open(file).and_then(|file| file.set_len(length)).expect("a file of this test");
}

fn bytes(folder: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/bytes").join(folder)
}

const PARTITION: &str = "__cluster_metadata-0";
