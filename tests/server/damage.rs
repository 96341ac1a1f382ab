//! Real nodes with damaged files, and with reads that fail or hang.

use std::fs;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;
use std::process::Command;
use std::thread::sleep;
use std::time::Duration;

use kraftbed::ids::{Endpoint, Offset};
use kraftbed::internal::client::{Completion, Config, Invocation};
use kraftbed::internal::server::Client;
use kraftbed::prng::Prng;

use crate::quorum::{Quorum, free_ports};
use crate::snapshots::{await_line, files, fill, strays, with_snapshots};
use crate::voters::{ACCEPT_LOSS, STANDALONE, assert_refused, done, dynamic};
use crate::{client, get, metric, numbers, read_all, read_from, repository, with_arguments};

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
    let kept = fs::read_dir(&strays(&quorum, 1)[0]).expect("a folder").flatten().next().expect("a copy").path();
    let from: usize = kept.to_string_lossy().rsplit('-').next().and_then(|at| at.parse().ok()).expect("a position");
    assert!(from <= 1000 && damaged[from..].starts_with(&fs::read(kept).expect("a copy")));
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
        assert_eq!(
            expected.split([':', ',']).next(),
            Some(ending),
            "{setup}, {role}, {harm}:\n{}",
            quorum.said(id, "stderr")
        );
        assert!(strays(&quorum, id).is_empty() || role == "last checkpoint", "no record is set aside");
        if ending == "needs an operator" {
            fs::write(&file, &intact).expect("a file of this test");
            assert_eq!(start(&mut quorum, id), "goes on", "after the file is put back");
        } else if ending == "repairs" {
            let records = intact.iter().rposition(|byte| *byte != 0).expect("a batch");
            assert!(fs::read(&file).expect("the segment").starts_with(&intact[..records]), "the same bytes are back");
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
        assert_eq!(start(&mut quorum, id), "needs an operator");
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

pub fn base_of(segment: &std::path::Path) -> Offset {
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
    let is_over = |log: &String| ["Exiting: ", "] started", "It knows no other node"].iter().any(|it| log.contains(it));
    let log = quorum.wait_for("a start", || Some(quorum.said(id, "stderr").split_off(before)).filter(is_over));
    match () {
        () if log.contains("Exiting: ") => {
            assert_eq!(quorum.await_end(id).code(), Some(1));
            "needs an operator"
        }
        () if log.contains("It knows no other node") => {
            quorum.kill(id);
            "needs an operator"
        }
        () if log.contains("The log is repaired") => "repairs",
        () => "goes on",
    }
}

/// Three stopped voters with the same records in one segment. Returns the content of that segment too.
fn three_stopped_voters(name: &str) -> (Quorum, Vec<u8>) {
    let mut quorum = Quorum::start(name, 3);
    fill(&quorum, 3, 0..3000);
    let last_record = |id| fs::read(&files(&quorum, id, "log")[0]).ok()?.windows(4).position(|it| it == b"2999");
    let end = quorum.wait_for("all copies", || last_record(1).and(last_record(2)).and(last_record(3)));
    (1..=3).for_each(|id| assert!(quorum.terminate(id).success()));
    let records = fs::read(&files(&quorum, 1, "log")[0]).expect("a segment")[..end].to_vec();
    (quorum, records)
}

fn flip(file: &std::path::Path, at: u64) {
    let (file, mut byte) = (fs::File::options().read(true).write(true).open(file).expect("a file of this test"), [0]);
    file.read_exact_at(&mut byte, at)
        .and_then(|()| file.write_all_at(&[byte[0] ^ 1], at))
        .expect("a file of this test");
}

#[test]
fn three_damaged_voters_heal_without_an_operator() {
    let (mut quorum, records) = three_stopped_voters("all-damaged");
    (1..=3).for_each(|id| flip(&files(&quorum, id, "log")[0], 5000 * id as u64));
    (1..=3).for_each(|id| quorum.launch(id));
    (1..=3).for_each(|id| await_line(&quorum, id, "The log is repaired"));
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3000));
    for id in 1..=3 {
        assert!(fs::read(&files(&quorum, id, "log")[0]).expect("a segment").starts_with(&records));
        assert!(strays(&quorum, id).is_empty());
    }
}

/// The others commit new records at the offsets that they have given up. These are no copies of the damaged batch.
#[test]
fn a_damaged_node_keeps_its_bytes_when_its_peers_give_the_records_up() {
    let (mut quorum, _) = three_stopped_voters("given-up-by-peers");
    (1..=3).for_each(|id| flip(&files(&quorum, id, "log")[0], 5000));
    let damaged = fs::read(&files(&quorum, 3, "log")[0]).expect("a segment");
    (1..=2).for_each(|id| drop(done(&quorum, id, ACCEPT_LOSS)));
    (1..=2).for_each(|id| quorum.launch(id));
    fill(&quorum, 2, 0..100);
    quorum.launch(3);
    await_line(&quorum, 3, "has other records, although these were committed");
    assert!(fs::read(&files(&quorum, 3, "log")[0]).expect("a segment") == damaged);
}

#[test]
fn a_node_that_cannot_heal_says_what_it_waits_for() {
    let (mut quorum, _) = three_stopped_voters("no-copy");
    (1..=2).for_each(|id| flip(&files(&quorum, id, "log")[0], 5000));
    assert_refused(&quorum, 1, "storage allow-vote -c FILE", "This command would give up 2");
    let metrics = free_ports(1)[0];
    quorum.launch_as(1, &with_arguments(&["--metrics", &format!("localhost:{metrics}")]));
    quorum.launch(2);
    let replies = [format!(":{} has no intact copy", quorum.port(2)), format!(":{} does not answer", quorum.port(3))];
    let names_peers = |(_, text): &(_, String)| replies.iter().all(|reply| text.contains(reply));
    let (status, text) = quorum.wait_for("the replies", || get(metrics, "/healthz").filter(names_peers));
    let offset = metric(metrics, "kraftbed_repair_start_offset").expect("a metric");
    assert!(status == 503 && text.contains(&format!("from offset {offset} ")), "{text}");
    await_line(&quorum, 1, &format!("damaged records, from offset {offset} "));
    quorum.launch(3);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3000));
    quorum.wait_for("a node that is ready", || get(metrics, "/healthz").filter(|(status, _)| *status == 200));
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
fn a_running_leader_fetches_a_segment_that_it_has_lost() {
    let (quorum, leader, epoch) = with_cold_records("lost-segment");
    let segment = files(&quorum, leader, "log").remove(0);
    let intact = fs::read(&segment).expect("a segment");
    fs::remove_file(&segment).expect("a file of this test");
    fetch_first_records(&quorum, leader);
    await_line(&quorum, leader, "Repaired __cluster_metadata-0/00000000000000000000.log");
    assert!(fs::read(&segment).expect("the segment") == intact);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3000));
    assert_eq!(quorum.await_leader(0), (leader, epoch));
}

/// These fill three segments and a half.
const RECORDS: u32 = 3300;
