//! A quorum survives its addresses: wrong ones, new ones, a voter at two of them, and one name for several nodes.

use std::fs;
use std::net::TcpListener;
use std::process::Command;
use std::thread::sleep;
use std::time::Duration;

use kraftbed::ids::Endpoint;
use kraftbed::internal::log::escape;
use kraftbed::internal::server::ask_quorum;

use crate::quorum::{Quorum, Start, free_ports};
use crate::snapshots::await_line;
use crate::voters::{QUICK, STANDALONE, assert_torture_passes, done, dynamic};
use crate::{client, numbers, produce, read_all, skipped, tail};

/// Writes the properties of a node.
fn configure(quorum: &Quorum, id: usize, listener: &str, more: &str) {
    let directory = escape(&quorum.log_directory(id).display().to_string());
    let text =
        format!("node.id={id}\nlisteners=PLAINTEXT://{listener}\ncluster.id=c\nlog.dirs={directory}\n{QUICK}{more}\n");
    fs::write(quorum.properties(id), text).expect("target/tmp can be written");
}

fn address(quorum: &Quorum, id: usize) -> String {
    format!("127.0.0.1:{}", quorum.port(id))
}

/// The property that names the addresses of these nodes as bootstrap servers.
fn servers(quorum: &Quorum, ids: impl Iterator<Item = usize>) -> String {
    let addresses: Vec<String> = ids.map(|id| address(quorum, id)).collect();
    format!("controller.quorum.bootstrap.servers={}\n", addresses.join(","))
}

/// Starts the first `count` nodes as the voters of a dynamic quorum, and writes ten records.
fn found(quorum: &mut Quorum, count: usize, host: &str) {
    let voter = |id| format!("{id}@{}:{}", address(quorum, id), done(quorum, id, "storage random-uuid").trim());
    let voters = (1..=count).map(voter).collect::<Vec<_>>().join(",");
    for id in 1..=count {
        configure(quorum, id, &format!("{host}:{}", quorum.port(id)), &servers(quorum, 1..=count));
        done(quorum, id, &format!("storage format -t c -c FILE --initial-controllers {voters}"));
        quorum.launch(id);
    }
    produce(&mut client(quorum, count), &numbers(0..10));
}

/// Restarts a node, and gives it time to tell the leader its address.
fn restart(quorum: &mut Quorum, id: usize) {
    quorum.await_listening(id);
    assert!(quorum.terminate(id).success());
    quorum.launch(id);
    quorum.await_listening(id);
    sleep(UPDATE_WITHIN);
}

/// Waits until the leader lists the voters from 1 on at the addresses of these nodes.
fn await_addresses(quorum: &Quorum, places: &[usize]) {
    let listener = |&place: &usize| vec![format!("PLAINTEXT://{}", address(quorum, place))];
    let expected: Vec<(i32, Vec<String>)> = (1..).zip(places.iter().map(listener)).collect();
    quorum.wait_for(&format!("the voters {expected:?}"), || {
        let described = |&place: &usize| ask_quorum(&Endpoint::new("127.0.0.1", quorum.port(place))).ok();
        places.iter().find_map(described).filter(|info| info.nodes == expected)
    });
}

/// The quorum takes ten more records, and still has the first ten.
fn assert_works(quorum: &Quorum, count: usize) {
    let mut client = client(quorum, count);
    produce(&mut client, &numbers(10..20));
    assert_eq!(read_all(&mut client), numbers(0..20));
}

#[test]
fn a_wrong_advertised_port_is_not_recorded_and_corrected_files_bring_a_leader() {
    let mut quorum = Quorum::prepare("wrong-port", 5, Start::default());
    found(&mut quorum, 5, "127.0.0.1");
    let (leader, servers) = (quorum.await_leader(0).0, servers(&quorum, 1..=5));
    for (id, port) in (1..=5).filter(|&id| id != leader).chain([leader]).zip(free_ports(5)) {
        await_addresses(&quorum, &[1, 2, 3, 4, 5]);
        let wrong = format!("{servers}advertised.listeners=PLAINTEXT://127.0.0.1:{port}");
        configure(&quorum, id, &address(&quorum, id), &wrong);
        restart(&mut quorum, id);
    }
    (1..=5).for_each(|id| quorum.kill(id));
    for id in 1..=5 {
        configure(&quorum, id, &address(&quorum, id), &servers);
        quorum.launch(id);
    }
    assert_works(&quorum, 5);
    await_addresses(&quorum, &[1, 2, 3, 4, 5]);
}

#[test]
fn a_listener_without_a_host_keeps_its_address_after_the_upgrade() {
    let mut quorum = Quorum::prepare("hostless-upgrade", 3, Start::default());
    let voters = [1, 2, 3].map(|id| format!("{id}@{}", address(&quorum, id))).join(",");
    for id in 1..=3 {
        configure(&quorum, id, &format!(":{}", quorum.port(id)), &format!("controller.quorum.voters={voters}"));
        quorum.launch(id);
    }
    produce(&mut client(&quorum, 3), &numbers(0..10));
    done(&quorum, 1, "features --bootstrap-server ALL upgrade --feature kraft.version=1");
    for id in 1..=3 {
        await_line(&quorum, id, "(kraft.version 1)");
        configure(&quorum, id, &format!(":{}", quorum.port(id)), &servers(&quorum, 1..=3));
        restart(&mut quorum, id);
    }
    await_addresses(&quorum, &[1, 2, 3]);
    assert_works(&quorum, 3);
}

#[test]
fn a_listener_without_a_host_keeps_the_address_of_the_initial_controllers() {
    let mut quorum = Quorum::prepare("hostless-initial", 3, Start::default());
    found(&mut quorum, 3, "");
    restart(&mut quorum, 1);
    await_addresses(&quorum, &[1, 2, 3]);
    assert_works(&quorum, 3);
}

#[test]
fn all_voters_move_at_once_and_keep_their_records() {
    // The nodes 4 to 6 only lend their ports.
    let mut quorum = Quorum::prepare("all-move", 6, Start::default());
    found(&mut quorum, 3, "127.0.0.1");
    // The second move gives each voter the address that another one had.
    for places in [[4, 5, 6], [5, 6, 4]] {
        (1..=3).for_each(|id| quorum.kill(id));
        for (id, place) in (1..).zip(places) {
            configure(&quorum, id, &address(&quorum, place), &servers(&quorum, 4..=6));
            quorum.launch(id);
        }
        await_addresses(&quorum, &places);
    }
    assert_works(&quorum, 6);
}

#[test]
fn a_copy_of_a_voter_does_not_make_the_log_grow() {
    let mut quorum = Quorum::prepare("copied-voter", 3, Start::default());
    found(&mut quorum, 2, "127.0.0.1");
    let follower = 3 - quorum.await_leader(0).0;
    quorum.signal(follower, "STOP");
    let copied = Command::new("cp").arg("-R").args([follower, 3].map(|id| quorum.log_directory(id))).status();
    quorum.signal(follower, "CONT");
    assert!(copied.expect("cp starts").success());
    configure(&quorum, 3, &address(&quorum, 3), &format!("{}node.id={follower}", servers(&quorum, 1..=2)));
    let before = tail(&mut client(&quorum, 2));
    quorum.launch(3);
    quorum.await_listening(3);
    sleep(UPDATE_WITHIN * 3);
    // On a busy machine, an election may add a record.
    let after = tail(&mut client(&quorum, 2));
    assert!(after < before + 5, "the idle log has grown from {before} to {after}");
    await_addresses(&quorum, &[1, 2]);
}

/// `localhost` with the port of node 1, where node 2 leads at the second address, `::1`. `None` without IPv6, except in CI.
fn leader_at_second_address(name: &str) -> Option<(Quorum, String)> {
    if let Err(error) = TcpListener::bind("[::1]:0") {
        assert!(std::env::var_os("CI").is_none(), "{name} needs ::1: {error}");
        skipped::without(format_args!("::1: {error}"));
        return None;
    }
    let mut quorum = Quorum::prepare(name, 3, Start::default());
    let at = format!("[::1]:{}", quorum.port(1));
    configure(&quorum, 2, &at, &format!("controller.quorum.bootstrap.servers={at}"));
    done(&quorum, 2, STANDALONE);
    quorum.launch(2);
    quorum.await_leader(0);
    let name = format!("localhost:{}", quorum.port(1));
    Some((quorum, name))
}

/// Each tool, and node 3 as a new voter, finds the leader by this name alone.
fn assert_leader_is_found(quorum: &mut Quorum, name: &str) {
    fs::write(quorum.properties(3), "request.timeout.ms=1000\ndelivery.timeout.ms=20000\n")
        .expect("target/tmp can be written");
    for (tool, words, success) in [
        ("quorum", "describe --status", "LeaderId"),
        ("features", "describe", "kraft.version"),
        ("verifiable-producer", "--topic __cluster_metadata --max-messages 1", "producer_send_success"),
        (
            "producer-perf-test",
            "--topic __cluster_metadata --num-records 5 --record-size 20 --throughput -1",
            "5 records sent",
        ),
    ] {
        let out = done(quorum, 3, &format!("{tool} --bootstrap-server {name} --command-config FILE {words}"));
        assert!(out.contains(success), "{tool}: {out}");
    }
    let joins = format!("controller.quorum.bootstrap.servers={name}\ncontroller.quorum.auto.join.enable=true");
    configure(quorum, 3, &address(quorum, 3), &joins);
    quorum.launch(3);
    await_line(quorum, 3, "This node is a voter");
}

#[test]
fn node_and_tools_pass_an_address_that_knows_no_leader() {
    let Some((mut quorum, name)) = leader_at_second_address("name-leaderless") else { return };
    let lost = format!("controller.quorum.bootstrap.servers={}", address(&quorum, 2));
    configure(&quorum, 1, &address(&quorum, 1), &lost);
    quorum.launch(1);
    quorum.await_listening(1);
    produce(&mut client(&quorum, 1), &numbers(0..1));
    assert_leader_is_found(&mut quorum, &name);
}

#[test]
fn node_and_tools_pass_an_address_that_is_silent() {
    let Some((mut quorum, name)) = leader_at_second_address("name-silent") else { return };
    let _silent = TcpListener::bind(address(&quorum, 1)).expect("the port is free");
    assert_leader_is_found(&mut quorum, &name);
}

#[test]
fn the_log_says_that_the_bootstrap_servers_know_no_leader() {
    let mut quorum = dynamic("no-leader-known", 2, "");
    (1..=2).for_each(|id| quorum.launch(id));
    await_line(&quorum, 1, &format!("the bootstrap servers {} have named none", quorum.bootstrap()));
}

#[test]
fn torture_moves_one_voter_or_all_and_loses_nothing() {
    assert_torture_passes("torture-move-node", 29_020, "--rounds 2 --fault move_node");
    assert_torture_passes("torture-move-all", 29_040, "--rounds 2 --fault move_all");
}

/// The time in which a node tells the leader its address. A test waits for it where nothing is to happen.
const UPDATE_WITHIN: Duration = Duration::from_secs(1);
