//! Real nodes with damaged files, and with reads that fail or hang.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::thread::sleep;
use std::time::Duration;

use kraftbed::ids::{Endpoint, Offset};
use kraftbed::internal::client::{Completion, Config, Invocation};
use kraftbed::internal::server::Client;
use kraftbed::prng::Prng;

use crate::quorum::Quorum;
use crate::snapshots::{await_line, files, fill, strays, with_snapshots};
use crate::voters::{ACCEPT_LOSS, STANDALONE, assert_refused, done, dynamic};
use crate::{client, numbers, read_all, read_from, repository};

/// Kills an idle node a second after it has acknowledged a few records, and flips a bit. Returns the segment's content.
fn killed_and_damaged(name: &str) -> (Quorum, Vec<u8>) {
    let mut quorum = Quorum::start(name, 1);
    fill(&quorum, 1, 0..300);
    sleep(Duration::from_secs(1));
    quorum.kill(1);
    let segment = &files(&quorum, 1, "log")[0];
    let mut bytes = fs::read(segment).expect("a segment");
    bytes[1000] ^= 1;
    fs::write(segment, &bytes).expect("a file of this test");
    (quorum, bytes)
}

#[test]
fn the_only_voter_refuses_to_start_without_a_record_that_it_synced_a_second_ago() {
    let (mut quorum, damaged) = killed_and_damaged("damaged-idle");
    quorum.launch(1);
    assert_eq!(quorum.await_end(1).code(), Some(1));
    await_line(&quorum, 1, "synced data is missing");
    assert!(fs::read(&files(&quorum, 1, "log")[0]).expect("a segment") == damaged);
}

#[test]
fn the_only_voter_gives_up_records_only_with_consent() {
    let (mut quorum, damaged) = killed_and_damaged("damaged-consent");
    fs::remove_file(quorum.log_directory(1).join("recovery-point-offset-checkpoint")).expect("a recovery point");
    quorum.launch(1);
    assert_eq!(quorum.await_end(1).code(), Some(1), "a missing recovery point is no consent");
    assert_refused(&quorum, 1, "storage allow-vote -c FILE", "Nothing was changed");
    assert!(fs::read(&files(&quorum, 1, "log")[0]).expect("a segment") == damaged);
    done(&quorum, 1, ACCEPT_LOSS);
    quorum.launch(1);
    assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..60));
    assert!(fs::read(strays(&quorum, 1)[0].join("00000000000000000000.log")).expect("the segment") == damaged);
}

#[test]
fn the_bytes_that_recovery_cuts_off_are_kept_aside() {
    let (mut quorum, damaged) = killed_and_damaged("damaged-cut");
    let point = quorum.log_directory(1).join("recovery-point-offset-checkpoint");
    fs::write(point, "0\n1\n__cluster_metadata 0 0\n").expect("a file of this test");
    quorum.launch(1);
    await_line(&quorum, 1, " on are kept in ");
    let copy = fs::read_dir(&strays(&quorum, 1)[0]).expect("a folder").flatten().next().expect("a copy").path();
    let from: usize = copy.to_string_lossy().rsplit('-').next().and_then(|at| at.parse().ok()).expect("a position");
    let kept = fs::read(copy).expect("a copy");
    let (same, rest) = damaged[from..].split_at(kept.len());
    assert!(from <= 1000 && kept == same && rest.iter().all(|byte| *byte == 0));
    assert!(kept.len() < 1 << 20, "the reserved space is left out");
}

/// A case of `tests/golden/damage.txt`: the quorum, the file, and its harm.
const SAMPLE: [(&str, &str, &str); 8] = [
    ("1 static delete", "first index", "zeros"),
    ("1 static delete", "last checkpoint", "removed"),
    ("1 static keep", "leader-epoch-checkpoint", "word3"),
    ("1 static keep", "meta.properties", "removed"),
    ("1 dynamic keep", "last log", "last.records"),
    ("3 static keep", "second log", "removed"),
    ("3 static keep", "first log", "first.crc"),
    ("3 dynamic delete", "last log", "zeros"),
];

#[test]
fn damage_ends_on_real_processes_as_in_the_simulator() {
    let endings = repository::read("tests/golden/damage.txt");
    for (number, (setup, role, harm)) in SAMPLE.into_iter().enumerate() {
        let rows =
            endings.lines().filter_map(|line| line.strip_prefix(&format!("{setup} | {role} | "))?.split_once(" | "));
        let expected = rows.into_iter().find(|(_, harms)| harms.split(' ').any(|it| it == harm)).expect("a case").0;
        let (mut quorum, id) = stopped_last_voter(&format!("damage-{number}"), setup);
        let (file, first_segment) = (file_of(&quorum, id, role), files(&quorum, id, "log").remove(0));
        let intact = fs::read(&file).expect("a file of this test");
        match harmed(&intact, harm) {
            Some(content) => fs::write(&file, content).expect("a file of this test"),
            None => fs::remove_file(&file).expect("a file of this test"),
        }
        let ending = start(&mut quorum, id);
        assert_eq!(expected.split(':').next(), Some(ending), "{setup}, {role}, {harm}:\n{}", quorum.said(id, "stderr"));
        if ending == "refuses" {
            assert!(strays(&quorum, id).is_empty(), "a refusal changes nothing");
            fs::write(&file, intact).expect("a file of this test");
            assert_eq!(start(&mut quorum, id), "goes on", "after the file is put back");
        } else if ending == "fetches again" {
            let kept = strays(&quorum, id).pop().and_then(|folder| fs::read(folder.join(file.file_name()?)).ok());
            assert!(kept == harmed(&intact, harm) || harm == "zeros", "a file with records is set aside whole");
            await_line(&quorum, id, "this node votes again");
        }
        assert!(first_segment.exists() || id > 1, "the only voter removes no segment");
        let newest = read_from(&mut client(&quorum, id), base_of(files(&quorum, id, "log").last().expect("a segment")));
        assert!(newest.is_empty() || numbers(0..RECORDS).ends_with(&newest), "{setup}, {role}, {harm}");
        if setup.ends_with("keep") {
            assert_eq!(read_all(&mut client(&quorum, id)), numbers(0..RECORDS));
        }
    }
}

#[test]
fn the_only_voter_keeps_its_records_without_its_meta_properties() {
    for setup in ["1 static keep", "1 dynamic keep"] {
        let (mut quorum, id) = stopped_last_voter("lost-meta", setup);
        fs::remove_file(file_of(&quorum, id, "meta.properties")).expect("a file of this test");
        assert_eq!(start(&mut quorum, id), "refuses");
        await_line(&quorum, id, "run `storage format --no-initial-controllers`, and then `storage allow-vote`");
        done(&quorum, id, "storage format -t c -c FILE --no-initial-controllers");
        done(&quorum, id, "storage allow-vote --config FILE --accept-data-loss");
        quorum.launch(id);
        assert_eq!(read_all(&mut client(&quorum, id)), numbers(0..RECORDS), "{setup}");
    }
}

/// A quorum with several segments and snapshots, and the id of its last voter, which has stopped.
fn stopped_last_voter(name: &str, setup: &str) -> (Quorum, usize) {
    let [voters, kind, cleanup] = setup.split(' ').collect::<Vec<_>>()[..] else { panic!("{setup}") };
    let count: usize = voters.parse().expect("a number");
    let limit = if cleanup == "delete" { "metadata.max.retention.bytes=42000\n" } else { "" };
    let bytes = if cleanup == "delete" { 12_000 } else { 4_000 };
    let more =
        format!("metadata.log.max.record.bytes.between.snapshots={bytes}\nkraftbed.log.cleanup={cleanup}\n{limit}");
    let mut quorum = dynamic(name, count, &more);
    for id in 1..=count {
        let voter = |id: usize| format!("{id}@localhost:{}", quorum.port(id));
        match (kind, count) {
            ("static", _) => {
                let (file, voters) = (quorum.properties(id), (1..=count).map(voter).collect::<Vec<_>>().join(","));
                let text = fs::read_to_string(&file).expect("a file of this test");
                fs::write(file, format!("{text}controller.quorum.voters={voters}\n")).expect("a file of this test");
            }
            (_, 1) => drop(done(&quorum, id, STANDALONE)),
            _ => {
                let voters: Vec<String> =
                    (1..=count).map(|id| format!("{}:{id}AAAAAAAAAAAAAAAAAAAAA", voter(id))).collect();
                done(&quorum, id, &format!("storage format -t c -c FILE -I {}", voters.join(",")));
            }
        }
        quorum.launch(id);
    }
    fill(&quorum, count, 0..RECORDS);
    let last = (RECORDS - 1).to_string();
    let has_last =
        |file: &PathBuf| fs::read(file).is_ok_and(|bytes| bytes.windows(last.len()).any(|it| it == last.as_bytes()));
    quorum.wait_for("the last record", || files(&quorum, count, "log").last().filter(|file| has_last(file)).map(drop));
    assert!(quorum.terminate(count).success());
    // The log has grown since its last snapshot. The next start must remove nothing for that reason.
    let text = fs::read_to_string(quorum.properties(count)).expect("a file of this test");
    fs::write(quorum.properties(count), text.replace("retention.bytes=42000", "retention.bytes=-1")).expect("a file");
    (quorum, count)
}

fn file_of(quorum: &Quorum, id: usize, role: &str) -> PathBuf {
    match role.split_once(' ') {
        Some(("last", extension)) => files(quorum, id, extension).pop().expect("a file"),
        Some((place, extension)) => files(quorum, id, extension).remove(usize::from(place == "second")),
        None if role == "meta.properties" => quorum.log_directory(id).join(role),
        None => quorum.log_directory(id).join("__cluster_metadata-0").join(role),
    }
}

fn base_of(segment: &std::path::Path) -> Offset {
    Offset(segment.file_stem().and_then(|stem| stem.to_str()?.parse().ok()).expect("the name of a segment"))
}

fn harmed(intact: &[u8], harm: &str) -> Option<Vec<u8>> {
    let at = match harm {
        "removed" => return None,
        "zeros" => return Some(vec![0; intact.len()]),
        "word3" => 4,
        "first.crc" => 20,
        _ => intact.len() - 1,
    };
    let mut flipped = intact.to_vec();
    flipped[at] ^= 1;
    Some(flipped)
}

/// Starts a node, and returns the words for the result.
fn start(quorum: &mut Quorum, id: usize) -> &'static str {
    let before = quorum.said(id, "stderr").len();
    quorum.launch(id);
    let is_over = |log: &String| log.contains("Exiting: ") || log.contains("Awaiting connections");
    let log = quorum.wait_for("a start", || Some(quorum.said(id, "stderr").split_off(before)).filter(is_over));
    match () {
        () if log.contains("Exiting: ") => {
            assert_eq!(quorum.await_end(id).code(), Some(1));
            "refuses"
        }
        () if log.contains("ERROR") => "fetches again",
        () => "goes on",
    }
}

/// Three nodes that have their oldest records only on disk, and their leader with its epoch.
fn with_cold_records(name: &str) -> (Quorum, usize, u32) {
    let mut quorum =
        Quorum::start_as(name, 3, with_snapshots(&["metadata.log.max.record.bytes.between.snapshots=5000"]));
    fill(&quorum, 3, 0..3000);
    (1..=3).for_each(|id| assert!(quorum.terminate(id).success()));
    let (_, epoch) = quorum.await_leader(0);
    (1..=3).for_each(|id| quorum.launch(id));
    let (leader, epoch) = quorum.await_leader(epoch);
    (quorum, leader, epoch)
}

/// Asks a node for its first records, and waits two seconds at most.
fn fetch_first_records(quorum: &Quorum, id: usize) -> Completion {
    let mut config =
        Config::new(vec![Endpoint::new("localhost", quorum.port(id))], "tests-server", "__cluster_metadata");
    config.operation_timeout = Duration::from_secs(2);
    let mut consumer = Client::new(config, Prng::new(1, 0)).expect("a poll can be made");
    consumer.invoke(Invocation::Fetch { from: Offset::ZERO }).expect("polling works")
}

#[test]
fn a_read_that_hangs_deposes_no_leader() {
    let (quorum, leader, epoch) = with_cold_records("hanging-read");
    let segment = files(&quorum, leader, "log").remove(0);
    fs::remove_file(&segment).expect("a file of this test");
    // Opening a pipe takes until it has a writer.
    assert!(Command::new("mkfifo").arg(&segment).status().expect("mkfifo starts").success());
    let told = fetch_first_records(&quorum, leader);
    assert!(!matches!(&told, Completion::Fetched { batches, .. } if !batches.is_empty()), "the read hangs");
    sleep(Duration::from_secs(1));
    fill(&quorum, 3, 3000..3020);
    assert_eq!(quorum.await_leader(0), (leader, epoch));
}

#[test]
fn a_leader_whose_read_fails_hands_over() {
    let (quorum, leader, epoch) = with_cold_records("failing-read");
    let segment = files(&quorum, leader, "log").remove(0);
    fs::remove_file(&segment).and_then(|()| fs::create_dir(&segment)).expect("a file of this test");
    fetch_first_records(&quorum, leader);
    await_line(&quorum, leader, "The log is damaged at offset 0");
    assert_ne!(quorum.await_leader(epoch).0, leader);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3000));
}

/// These fill three segments and a half.
const RECORDS: u32 = 3300;
