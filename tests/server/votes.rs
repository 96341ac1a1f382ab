//! Voters whose directories are new, emptied or old copies: nothing acknowledged is lost, and people are told what to do.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use kraftbed::internal::record::Batches;

use crate::quorum::{Quorum, Start, free_ports};
use crate::snapshots::{await_line, strays};
use crate::voters::{ACCEPT_LOSS, done};
use crate::{client, get, metric, numbers, produce, read_all, tested, with_arguments};

/// The command that a node's log names, as a shell takes it.
fn way_out(quorum: &Quorum, id: usize) -> String {
    quorum.wait_for("a warning that names the way out", || {
        let log = quorum.said(id, "stderr");
        let warning = log.lines().rfind(|line| line.contains("WARN [QuorumState"))?;
        Some(warning.split("and run  ").nth(1)?.split("  which").next()?.to_owned())
    })
}

fn shell(command: &str) -> Output {
    Command::new("sh").args(["-c", command]).output().expect("a shell")
}

/// `quorum describe --status`, with these properties of the client.
fn describe(quorum: &Quorum, properties: &str) -> Output {
    let file = quorum.log_directory(1).with_extension("client");
    fs::write(&file, properties).expect("target/tmp can be written");
    let mut command = tested::command();
    command.args(["quorum", "--bootstrap-server", &quorum.bootstrap(), "--command-config"]).arg(file);
    command.args(["describe", "--status"]).output().expect("the binary can be run")
}

/// Does what the node's log asks for.
fn allow_vote(quorum: &Quorum, command: &str) {
    let asked = shell(command);
    let text = String::from_utf8_lossy(&asked.stdout);
    assert_eq!(asked.status.code(), Some(1), "nothing is done before the user has read what may be lost: {asked:?}");
    assert!(text.contains("acknowledged records that only they hold are lost"), "{text}");
    let again = text.lines().last().expect("a command").trim();
    assert_eq!(again, format!("{command} --accept-data-loss"));
    let done = shell(again);
    assert_eq!(done.status.code(), Some(0), "{done:?}\n{}", quorum.bootstrap());
}

pub fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("target/tmp can be written");
    for entry in fs::read_dir(from).expect("a directory of this test") {
        let entry = entry.expect("a directory of this test");
        match entry.path().is_dir() {
            true => copy(&entry.path(), &to.join(entry.file_name())),
            false => drop(fs::copy(entry.path(), to.join(entry.file_name())).expect("target/tmp can be written")),
        }
    }
}

fn wipe(quorum: &Quorum, id: usize) {
    fs::remove_dir_all(quorum.log_directory(id)).expect("the data of this test");
}

/// Writes 5,000 batches with one record each.
fn write_batches(quorum: &Quorum) {
    let mut load = tested::command();
    load.args(["producer-perf-test", "--topic", "__cluster_metadata", "--num-records", "5000", "--record-size", "9"]);
    load.args(["--throughput", "-1", "--bootstrap-server", &quorum.bootstrap()]);
    load.args(["--command-property", "batch.size=1", "linger.ms=0"]);
    let loaded = load.output().expect("the binary can be run");
    assert!(loaded.status.success(), "{loaded:?}");
}

/// The followers of a leader.
fn others(leader: usize) -> [usize; 2] {
    [leader % 3 + 1, (leader + 1) % 3 + 1]
}

#[test]
fn an_emptied_voter_elects_no_node_that_lacks_records() {
    let mut quorum = Quorum::start("emptied", 3);
    let mut speaker = client(&quorum, 3);
    produce(&mut speaker, &numbers(0..10));
    let (leader, epoch) = quorum.await_leader(0);
    let [old, lost] = others(leader);
    quorum.terminate(old);
    produce(&mut speaker, &numbers(10..20));
    quorum.kill(lost);
    quorum.kill(leader);
    wipe(&quorum, lost);
    quorum.launch(lost);
    quorum.launch(old);
    // Every ten seconds: meanwhile the two could have elected a leader without half of the records.
    let command = way_out(&quorum, lost);
    assert!(command.contains("storage allow-vote --config "), "{command}");
    let log = quorum.said(lost, "stderr");
    assert!(log.contains(&format!("It waits for node {leader} (localhost:{}). Start", quorum.port(leader))), "{log}");
    quorum.launch(leader);
    quorum.await_leader(epoch);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..20));
}

#[test]
fn a_voter_whose_leader_dies_while_it_copies_the_log_names_the_way_out() {
    let mut quorum = Quorum::start("copies", 3);
    let (leader, epoch) = quorum.await_leader(0);
    write_batches(&quorum);
    let [other, lost] = others(leader);
    quorum.kill(lost);
    wipe(&quorum, lost);
    // With one batch in each response, this takes a second or more, also in a folder in memory.
    let metrics = free_ports(1)[0];
    let at = format!("localhost:{metrics}");
    quorum.launch_as(lost, &with_arguments(&["--override", "quorum.fetch.max.bytes=1", "--metrics", &at]));
    quorum.await_leader(epoch);
    quorum.wait_for("a node that copies the log", || {
        let log = quorum.said(lost, "stderr");
        log.split("has lost records").nth(1)?.contains("Completed transition to Follower").then_some(())
    });
    // An update that waits for this answer must not stop another voter yet.
    assert_eq!(get(metrics, "/healthz").map(|(status, _)| status), Some(503));
    [leader, other].into_iter().for_each(|id| quorum.kill(id));
    // On a slow machine, an earlier warning may say that nothing needs to be done, because the leader still worked.
    quorum.wait_for("a warning that names the nodes to start", || {
        let log = quorum.said(lost, "stderr");
        let last = log.lines().rfind(|line| line.contains("WARN [QuorumState"))?;
        last.contains("waits for a leader that has it. Start node ").then_some(())
    });
    way_out(&quorum, lost);
}

/// Otherwise a node that is started again and again deposes one leader after the other.
#[test]
fn a_voter_that_copies_lost_records_may_be_started_again_without_an_election() {
    let mut quorum = Quorum::start("copies-again", 3);
    let (leader, epoch) = quorum.await_leader(0);
    write_batches(&quorum);
    let [lost, _] = others(leader);
    assert!(quorum.terminate(lost).success());
    let segment = quorum.log_directory(lost).join("__cluster_metadata-0/00000000000000000000.log");
    let segment = fs::File::options().write(true).open(segment).expect("a file of this test");
    segment.set_len(10_000).expect("a file of this test");
    // Without its recovery point, the node cannot know which records to ask for, and copies them from a leader.
    fs::remove_file(quorum.log_directory(lost).join("recovery-point-offset-checkpoint")).expect("a file of this test");
    // With one batch in each response, this takes a second or more.
    let slowly = with_arguments(&["--override", "quorum.fetch.max.bytes=1"]);
    quorum.launch_as(lost, &slowly);
    quorum.await_leader(epoch);
    let losses = |quorum: &Quorum| {
        let log = quorum.said(lost, "stderr");
        log.lines().filter_map(|line| Some(line.split_once("of an epoch above ")?.1.to_owned())).collect::<Vec<_>>()
    };
    let first = losses(&quorum);
    assert!(quorum.terminate(lost).success());
    quorum.launch_as(lost, &slowly);
    let both = quorum.wait_for("the second start", || Some(losses(&quorum)).filter(|losses| losses.len() == 2));
    assert_eq!(both, [first.clone(), first].concat());
}

/// An update that waits for this answer would stop the next node, and some records might be on one disk only.
#[test]
fn a_voter_that_was_down_is_ready_when_it_has_the_records() {
    let mut quorum = Quorum::start("was-down", 3);
    let (leader, _) = quorum.await_leader(0);
    let [late, _] = others(leader);
    assert!(quorum.terminate(late).success());
    write_batches(&quorum);
    let metrics = free_ports(1)[0];
    let at = format!("localhost:{metrics}");
    // With one batch in each response, this takes a second or more.
    quorum.launch_as(late, &with_arguments(&["--override", "quorum.fetch.max.bytes=1", "--metrics", &at]));
    let health = || get(metrics, "/healthz");
    let unready = quorum.wait_for("a follower", || health().filter(|(_, text)| text.contains("copies the log")));
    assert_eq!(unready.0, 503);
    // It syncs each response. One by one, that could take minutes on a slow disk.
    assert!(quorum.terminate(late).success());
    quorum.launch_as(late, &with_arguments(&["--metrics", &at]));
    quorum.wait_for("a node that is ready", || health().filter(|(status, _)| *status == 200));
    assert!(metric(metrics, "kraftbed_log_end_offset") > Some(5000));
}

#[test]
fn a_quorum_of_which_one_node_never_starts_needs_one_command_a_node() {
    let metrics = free_ports(1)[0];
    let mut quorum = Quorum::prepare("never-started", 3, with_arguments(&["--log-level", "info"]));
    quorum.launch_as(1, &with_arguments(&["--metrics", &format!("localhost:{metrics}")]));
    quorum.launch(2);
    let commands = [1, 2].map(|id| way_out(&quorum, id));
    let (status, health) = get(metrics, "/healthz").expect("an answer");
    assert!(
        status == 503 && health.contains(&format!("It waits for node 3 (localhost:{})", quorum.port(3))),
        "{health}"
    );
    assert_eq!(metric(metrics, "kraftbed_may_vote"), Some(0));
    assert_eq!(metric(metrics, "kraftbed_vote_waits_for{voter=\"3\"}"), Some(1));
    let described = describe(&quorum, "default.api.timeout.ms=500\nrequest.timeout.ms=500\n");
    let told = String::from_utf8_lossy(&described.stderr);
    assert!(told.contains("This node does not vote") && told.contains("It waits for node 3"), "{told}");
    let refused = shell(&format!("{} --accept-data-loss", commands[0]));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("another process is using"), "{refused:?}");
    for (id, command) in [1, 2].into_iter().zip(&commands) {
        assert!(quorum.terminate(id).success());
        allow_vote(&quorum, command);
        quorum.launch(id);
    }
    let (_, epoch) = quorum.await_leader(0);
    produce(&mut client(&quorum, 2), &numbers(0..5));
    // It comes after all, and finds that it has missed an epoch.
    quorum.launch(3);
    quorum.await_leader(epoch);
    quorum.wait_for("a third voter that votes", || quorum.said(3, "stderr").contains("votes again").then_some(()));
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..5));
}

#[test]
fn a_node_that_lacks_an_old_file_of_its_log_fetches_that_file() {
    // Each batch has a file of its own.
    let start = with_arguments(&["--override", "metadata.log.segment.bytes=1"]);
    let mut quorum = Quorum::start_as("missing-file", 3, start);
    let mut speaker = client(&quorum, 3);
    for number in 0..9 {
        produce(&mut speaker, &numbers(number..number + 1));
    }
    quorum.wait_for("all records", || (quorum.said(1, "stdout").lines().count() >= 9).then_some(()));
    assert!(quorum.terminate(1).success());
    let partition = quorum.log_directory(1).join("__cluster_metadata-0");
    let segments = || {
        let entries = fs::read_dir(&partition).expect("a directory of this test");
        let files = entries.map(|entry| entry.expect("a directory of this test").path());
        let mut segments: Vec<_> = files.filter(|file| file.extension().is_some_and(|kind| kind == "log")).collect();
        segments.sort();
        segments
    };
    let before = segments();
    let intact = fs::read(&before[1]).expect("a segment");
    let mut assert_repaired = |repairs: usize| {
        quorum.launch(1);
        let line = "The log is repaired, so this node votes again";
        quorum.wait_for(line, || (quorum.said(1, "stderr").matches(line).count() == repairs).then_some(()));
        assert!(quorum.terminate(1).success());
        assert!(segments().starts_with(&before) && fs::read(&before[1]).expect("a segment") == intact);
    };
    fs::rename(&before[1], before[1].with_extension("log.gz")).expect("the file is there");
    assert_repaired(1);
    // Programs that rotate logs leave an empty file.
    fs::write(&before[1], "").expect("a file of this test");
    assert_repaired(2);
}

#[test]
fn the_directory_of_another_node_is_not_allowed_to_vote() {
    let quorum = Quorum::prepare("not-mine", 3, Start::default());
    let storage = |arguments: &[&str]| {
        let mut command = tested::command();
        command.arg("storage").args(arguments).arg("--config").arg(quorum.properties(1));
        command.output().expect("the binary can be run")
    };
    assert!(storage(&["format", "--cluster-id", "c"]).status.success());
    let refused = storage(&["allow-vote", "--accept-data-loss", "--override", "broker.id=2"]);
    let told = String::from_utf8_lossy(&refused.stderr);
    assert!(told.contains("the log directory belongs to node 1, but this node is configured as 2"), "{told}");
    assert!(!quorum.log_directory(1).join("__cluster_metadata-0/quorum-state").exists(), "nothing was changed");
}

/// With that leader, the node would campaign after two seconds, before a node that has the records.
#[test]
fn a_node_that_is_allowed_to_vote_forgets_a_leader_that_is_gone() {
    let quorum = Quorum::prepare("forgets-leader", 3, Start::default());
    let storage = |arguments: &[&str]| {
        let mut command = tested::command();
        command.arg("storage").args(arguments).arg("--config").arg(quorum.properties(1));
        command.output().expect("the binary can be run").status.success()
    };
    assert!(storage(&["format", "--cluster-id", "c"]));
    let partition = quorum.log_directory(1).join("__cluster_metadata-0");
    let write = |name: &str, text: &str| fs::write(partition.join(name), text).expect("target/tmp can be written");
    write("recovering", "0\n3\n");
    write(
        "quorum-state",
        "{\"clusterId\":\"\",\"leaderId\":3,\"leaderEpoch\":4,\"votedId\":-1,\"appliedOffset\":0,\"currentVoters\":\
         [{\"voterId\":1},{\"voterId\":2},{\"voterId\":3}],\"data_version\":0}",
    );
    assert!(storage(&["allow-vote", "--accept-data-loss"]));
    let state = fs::read_to_string(partition.join("quorum-state")).expect("it is there");
    let epoch = state.split("\"leaderId\":-1,\"leaderEpoch\":").nth(1).and_then(|rest| rest.split(',').next());
    // The clock gives it.
    assert!(epoch.and_then(|epoch| epoch.parse::<u32>().ok()) > Some(100_000_000), "{state}");
}

#[test]
fn a_quorum_that_works_tells_of_a_voter_that_waits() {
    let mut quorum = Quorum::start("waits", 5);
    produce(&mut client(&quorum, 5), &numbers(0..5));
    let (leader, _) = quorum.await_leader(0);
    let [gone, emptied] = [leader % 5 + 1, (leader + 1) % 5 + 1];
    quorum.kill(gone);
    quorum.kill(emptied);
    wipe(&quorum, emptied);
    quorum.launch(emptied);
    quorum.wait_for("a description that names both nodes", || {
        let described = describe(&quorum, "");
        let (out, told) = (String::from_utf8_lossy(&described.stdout), String::from_utf8_lossy(&described.stderr));
        assert!(out.is_empty() || out.contains(&format!("LeaderId:               {leader}\n")), "{out}{told}");
        let is_told = told.starts_with(&format!("node {emptied}: This node does not vote"));
        (is_told && told.contains(&format!("It waits for node {gone} ("))).then_some(())
    });
    produce(&mut client(&quorum, 5), &numbers(5..10));
}

#[test]
fn two_lost_disks_of_three_take_nothing_along_while_the_third_is_there() {
    let mut quorum = Quorum::start("two-lost", 3);
    produce(&mut client(&quorum, 3), &numbers(0..20));
    let (leader, epoch) = quorum.await_leader(0);
    let lost = others(leader);
    for id in lost {
        quorum.kill(id);
        wipe(&quorum, id);
    }
    lost.into_iter().for_each(|id| quorum.launch(id));
    // Both ask for it, and both are helped at once, as people do.
    let commands = lost.map(|id| way_out(&quorum, id));
    for (id, command) in lost.into_iter().zip(&commands) {
        assert!(quorum.terminate(id).success());
        allow_vote(&quorum, command);
    }
    lost.into_iter().for_each(|id| quorum.launch(id));
    assert_eq!(quorum.await_leader(epoch).0, leader, "only this node has the records");
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..20));
    for id in lost {
        let mark = quorum.log_directory(id).join("vote-allowed");
        quorum.wait_for("an end of the patience", || (!mark.exists()).then_some(()));
    }
}

/// If its epochs were used again, the logs would differ, and no node would notice.
#[test]
fn a_node_that_was_given_up_keeps_its_log_until_it_is_set_aside() {
    let mut quorum = Quorum::start("given-up", 3);
    let mut speaker = client(&quorum, 3);
    for number in 0..20 {
        produce(&mut speaker, &numbers(number..number + 1));
    }
    let (given_up, epoch) = quorum.await_leader(0);
    // The followers alone can commit the records, while the leader's own disk is still busy.
    let segment = quorum.log_directory(given_up).join("__cluster_metadata-0/00000000000000000000.log");
    quorum.wait_for("a batch in the leader's files", || Batches::of(&fs::read(&segment).ok()?.into()).next()?.ok());
    let lost = others(given_up);
    (1..=3).for_each(|id| quorum.kill(id));
    for id in lost {
        wipe(&quorum, id);
        quorum.launch(id);
    }
    let commands = lost.map(|id| way_out(&quorum, id));
    for (id, command) in lost.into_iter().zip(&commands) {
        assert!(quorum.terminate(id).success());
        allow_vote(&quorum, command);
        quorum.launch(id);
    }
    quorum.await_leader(epoch);
    produce(&mut client(&quorum, 3), &numbers(100..105));
    quorum.launch(given_up);
    await_line(&quorum, given_up, "storage allow-vote");
    assert!(quorum.terminate(given_up).success());
    done(&quorum, given_up, ACCEPT_LOSS);
    assert_eq!(strays(&quorum, given_up).len(), 1);
    quorum.launch(given_up);
    await_line(&quorum, given_up, "votes again");
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(100..105));
}

#[test]
fn a_leader_tells_of_a_directory_restored_from_an_old_copy() {
    let ports = free_ports(3);
    let mut quorum = Quorum::prepare("old-copy", 3, Start::default());
    let start = |id: usize| with_arguments(&["--metrics", &format!("localhost:{}", ports[id - 1])]);
    (1..=3).for_each(|id| quorum.launch_as(id, &start(id)));
    let mut speaker = client(&quorum, 3);
    produce(&mut speaker, &numbers(0..5));
    let (leader, _) = quorum.await_leader(0);
    let [restored, _] = others(leader);
    let (data, kept) = (quorum.log_directory(restored), quorum.log_directory(restored).with_extension("copy"));
    assert!(quorum.terminate(restored).success());
    copy(&data, &kept);
    quorum.launch(restored);
    produce(&mut speaker, &numbers(5..10));
    let lag = format!("kraftbed_follower_lag{{replica=\"{restored}\"}}");
    quorum.wait_for("a follower without lag", || (metric(ports[leader - 1], &lag) == Some(0)).then_some(()));
    quorum.kill(restored);
    wipe(&quorum, restored);
    fs::rename(&kept, &data).expect("target/tmp can be written");
    quorum.launch(restored);
    let counted = format!("kraftbed_acknowledgements_taken_back_total{{voter=\"{restored}\"}}");
    quorum.wait_for("a leader that counts", || (metric(ports[leader - 1], &counted) >= Some(1)).then_some(()));
    let log = quorum.said(leader, "stderr");
    assert!(log.contains(&format!("Node {restored} has lost records that it had acknowledged")), "{log}");
}

/// As commit 50809fa left them, which knew nothing of asking: in a rolling upgrade, and on the way back, nodes go on at once.
#[test]
fn voters_that_have_voted_before_vote_at_once() {
    let mut quorum = Quorum::prepare("voted-before", 3, Start::default());
    for id in [1, 2] {
        let partition = quorum.log_directory(id).join("__cluster_metadata-0");
        fs::create_dir_all(&partition).expect("target/tmp can be written");
        let write = |name: &str, text: &str| fs::write(partition.join(name), text).expect("target/tmp can be written");
        let meta = format!(
            "#\nnode.id={id}\ndirectory.id=hzHqSOBgS9qsQ7SMuMp6X{id}\nversion=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAAA\n"
        );
        write("../meta.properties", &meta);
        write("partition.metadata", "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ");
        write(
            "quorum-state",
            "{\"clusterId\":\"\",\"leaderId\":3,\"leaderEpoch\":4,\"votedId\":-1,\"appliedOffset\":0,\"currentVoters\":\
             [{\"voterId\":1},{\"voterId\":2},{\"voterId\":3}],\"data_version\":0}",
        );
        quorum.launch(id);
    }
    let (_, epoch) = quorum.await_leader(4);
    assert!(epoch > 4);
    produce(&mut client(&quorum, 2), &numbers(0..3));
}

#[test]
fn a_new_node_of_another_cluster_says_why_it_gets_no_records() {
    let mut quorum = Quorum::prepare("other-cluster", 2, Start::default());
    quorum.launch_as(1, &with_arguments(&["--override", "cluster.id=ours"]));
    quorum.launch(2);
    let why = format!("localhost:{} belongs to another cluster than this node", quorum.port(1));
    quorum.wait_for("the reason", || quorum.said(2, "stderr").contains(&why).then_some(()));
}

#[test]
fn leftovers_without_data_are_formatted_over() {
    let mut quorum = Quorum::prepare("leftovers", 1, Start::default());
    let partition = quorum.log_directory(1).join("__cluster_metadata-0");
    fs::create_dir_all(&partition).expect("target/tmp can be written");
    let write = |name: &str, text: &str| fs::write(partition.join(name), text).expect("target/tmp can be written");
    write("partition.metadata", "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ");
    write("leader-epoch-checkpoint", "0\n0\n");
    write("00000000000000000000.log", "");
    quorum.launch(1);
    produce(&mut client(&quorum, 1), &numbers(0..3));
    assert!(quorum.terminate(1).success());
    // Where there is data, an id that is missing is no reason to begin anew.
    fs::remove_file(quorum.log_directory(1).join("meta.properties")).expect("the data of this test");
    quorum.launch(1);
    assert_eq!(quorum.await_end(1).code(), Some(1));
    assert!(quorum.said(1, "stderr").contains("expected a formatted directory"), "{}", quorum.said(1, "stderr"));
}
