//! Nodes on the configuration files and data directories that people have from Kafka.

use std::fs;
use std::io::Write;
use std::net::TcpStream;
use std::time::Duration;

use kraftbed::ids::Endpoint;
use kraftbed::internal::client::Config;
use kraftbed::internal::log::escape;
use kraftbed::internal::server::Client;
use kraftbed::prng::Prng;

use crate::quorum::{Quorum, Start, free_ports};
use crate::voters::{STANDALONE, await_voters, done};
use crate::{numbers, produce, read_all, tested};

/// `config/kraft/controller.properties` of Kafka 3.9, without comments and what means nothing here.
const CONTROLLER: &str = "process.roles=controller
node.id=1
controller.quorum.bootstrap.servers=localhost:9093
listeners=CONTROLLER://:9093
advertised.listeners=CONTROLLER://localhost:9093
controller.listener.names=CONTROLLER
log.dirs=/tmp/kraft-controller-logs
";

/// `broker.properties` beside it.
const BROKER: &str = "process.roles=broker
node.id=2
controller.quorum.bootstrap.servers=localhost:9093
listeners=PLAINTEXT://localhost:9092
inter.broker.listener.name=PLAINTEXT
advertised.listeners=PLAINTEXT://localhost:9092
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT
log.dirs=/tmp/kraft-broker-logs
";

/// `server.properties` beside it.
const SERVER: &str = "process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
inter.broker.listener.name=PLAINTEXT
advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT
log.dirs=/tmp/kraft-combined-logs
";

/// Asks for the brokers: size, Metadata version 1, correlation id 7, no client id, all topics.
const METADATA: &[u8] = b"\0\0\0\x0e\0\x03\0\x01\0\0\0\x07\xff\xff\xff\xff\xff\xff";

/// A client that knows one port.
fn client_of(port: u16) -> Client {
    let mut config = Config::new(vec![Endpoint::new("localhost", port)], "tests-server", "__cluster_metadata");
    config.operation_timeout = Duration::from_secs(30);
    Client::new(config, Prng::new(1, 0)).expect("a poll can be made")
}

/// Gives a node that file, with ports and a directory of this test.
fn give(quorum: &Quorum, id: usize, text: &str, clients: u16, controllers: u16) {
    let text = text.replace("9092", &clients.to_string()).replace("9093", &controllers.to_string());
    let lines = text.lines().filter(|line| !line.starts_with("log.dirs="));
    let lines: String = lines.map(|line| format!("{line}\n")).collect();
    let text = format!("{lines}log.dirs={}\n", escape(&quorum.log_directory(id).display().to_string()));
    fs::write(quorum.properties(id), text).expect("target/tmp can be written");
}

#[test]
fn kafka_s_sample_files_start_a_quorum() {
    let mut quorum = Quorum::prepare("samples", 2, Start::default());
    let (controllers, clients) = (quorum.port(1), quorum.port(2));
    // The broker finds the controller by its address, or by the voters that older files name.
    let voters = BROKER.replace("bootstrap.servers=", "voters=1@");
    give(&quorum, 1, CONTROLLER, clients, controllers);
    done(&quorum, 1, STANDALONE);
    for broker in [BROKER, &voters] {
        give(&quorum, 2, &format!("{broker}\ncluster.id=c"), clients, controllers);
        for id in 1..=2 {
            quorum.launch(id);
            quorum.await_listening(id);
        }
        produce(&mut client_of(clients), &numbers(0..3));
        for id in 1..=2 {
            quorum.terminate(id);
        }
    }
    assert_eq!(read_all(&mut client_of_combined(&mut quorum, controllers)), [numbers(0..3), numbers(0..3)].concat());
}

/// Kafka 4's `server.properties` has a bootstrap server in place of the voter.
#[test]
fn kafka_s_sample_files_start_as_its_quickstart_says() {
    let combined = SERVER.replace("voters=1@", "bootstrap.servers=");
    for (name, first) in [("quickstart", &*combined), ("quickstart-apart", CONTROLLER)] {
        let mut quorum = Quorum::prepare(name, 2, Start::default());
        let (controllers, clients) = (quorum.port(1), quorum.port(2));
        give(&quorum, 1, first, clients, controllers);
        done(&quorum, 1, STANDALONE);
        quorum.launch(1);
        if first == CONTROLLER {
            give(&quorum, 2, BROKER, clients, controllers);
            done(&quorum, 2, "storage format -t c -c FILE");
            quorum.launch(2);
        }
        produce(&mut client_of(clients), &numbers(0..3));
        await_voters(&quorum, &[1]);
        assert!(!quorum.said(1, "stderr").contains("WARN"), "{}", quorum.said(1, "stderr"));
    }
}

/// The same data under the file for combined mode.
fn client_of_combined(quorum: &mut Quorum, controllers: u16) -> Client {
    let clients = free_ports(1)[0];
    give(quorum, 1, SERVER, clients, controllers);
    quorum.launch(1);
    quorum.await_listening(1);
    client_of(clients)
}

#[test]
fn a_refused_order_of_directories_leaves_nothing_in_the_way() {
    let mut quorum = Quorum::prepare("directories", 1, Start::default());
    let text = fs::read_to_string(quorum.properties(1)).expect("it was written");
    let (first, second) = (quorum.log_directory(1), quorum.log_directory(1).with_extension("second"));
    let dirs = |first: &str, more: &str| format!("{text}log.dirs={}\n{more}\n", escape(first));
    let (first, second) = (first.to_str().expect("text"), second.to_str().expect("text"));
    let mut run = |text: String| {
        fs::write(quorum.properties(1), text).expect("target/tmp can be written");
        quorum.launch(1);
        quorum.await_listening(1);
        produce(&mut client_of(quorum.port(1)), &numbers(0..1));
        assert!(quorum.terminate(1).success());
        quorum.properties(1)
    };
    let file = run(dirs(&format!("{first},{second}"), ""));
    fs::write(&file, dirs(&format!("{second},{first}"), "")).expect("target/tmp can be written");
    let refused = tested::command().arg("serve").arg(&file).output().expect("it runs");
    let log = String::from_utf8_lossy(&refused.stderr);
    assert!(log.contains(&format!("there is a log in {first}, but")), "{log}");
    assert_eq!(refused.status.code(), Some(1));
    // However the path is written, it is the same directory.
    run(dirs(&format!("{second},{first}/"), &format!("metadata.log.dir={}", escape(first))));
}

#[test]
fn the_id_that_an_older_directory_lacks_is_added() {
    let mut quorum = Quorum::prepare("no-directory-id", 1, Start::default());
    let meta = quorum.log_directory(1).join("meta.properties");
    fs::create_dir_all(quorum.log_directory(1)).expect("target/tmp can be written");
    let before = "#\n#Wed Mar 01 10:00:00 UTC 2023\ncluster.id=my cluster\nversion=1\nnode.id=1\n";
    fs::write(&meta, before).expect("target/tmp can be written");
    quorum.launch(1);
    quorum.await_listening(1);
    produce(&mut client_of(quorum.port(1)), &numbers(0..1));
    let after = fs::read_to_string(&meta).expect("it is there");
    let has = |start: &str| after.lines().any(|line| line.starts_with(start));
    assert!(["cluster.id=my cluster", "node.id=1", "directory.id="].into_iter().all(has), "{after}");
}

#[test]
fn a_client_beyond_the_limit_is_served_when_another_leaves() {
    let start = Start { arguments: vec!["--override".into(), "max.connections=3".into()], shell: String::new() };
    let quorum = Quorum::start_as("crowded", 3, start);
    // More than there are seats, before the voters have found one another. Each has asked something, so that a seat that
    // a voter leaves goes to one of them.
    let ports = (1..=3).flat_map(|id| [quorum.port(id); 8]);
    let connect = |port| {
        let mut client = TcpStream::connect(("127.0.0.1", port)).expect("the backlog has room");
        client.write_all(METADATA).expect("the request is short");
        client
    };
    let crowd: Vec<TcpStream> = ports.map(connect).collect();
    quorum.await_leader(0);
    let port = quorum.port(1);
    let waits = std::thread::spawn(move || produce(&mut client_of(port), &numbers(0..1)));
    std::thread::sleep(Duration::from_secs(1));
    assert!(!waits.is_finished(), "all seats are taken");
    drop(crowd);
    waits.join().expect("it is served once there is a seat");
}
