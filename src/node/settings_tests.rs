//! Tests of [`crate::node::settings`], beginning with the files of Kafka's Raft README.

use super::*;

const README_2: &str = "broker.id=2\nlisteners=PLAINTEXT://localhost:9093\n\
    quorum.bootstrap.servers=localhost:9092,localhost:9093,localhost:9094\nquorum.bootstrap.voters=1,2,3\n\
    log.dirs=/tmp/raft-logs-2\nverbose=true\nzookeeper.connect=localhost:2181\n";

fn read(text: &str) -> Result<ServerConfig, String> {
    let properties = Properties::parse(text.as_bytes()).expect("well-formed");
    ServerConfig::of(&properties).map_err(|error| error.to_string())
}

fn voters(config: &ServerConfig) -> Vec<String> {
    let voters = config.node.raft.voters.iter();
    voters.map(|voter| format!("{}@{}", voter.key.id, voter.endpoints[0].endpoint)).collect()
}

#[test]
fn the_files_of_the_readme_start_three_nodes() {
    let config = read(README_2).expect("as in the README");
    assert_eq!(config.node.raft.id, ReplicaId(2));
    assert_eq!(voters(&config), ["1@localhost:9092", "2@localhost:9093", "3@localhost:9094"]);
    assert_eq!(config.log_dir, "/tmp/raft-logs-2");
    assert_eq!(config.listeners, config.node.advertised);
    assert!(config.node.verbose);
    assert_eq!(config.warnings, [""; 0]);
    assert_eq!(config.ignored, ["line 7: zookeeper.connect has no effect"]);
    assert_eq!(&*config.node.cluster_id, "AAAAAAAAAAAAAAAAAAAAAA");
    assert_eq!(config.node.raft.election_timeout, Duration::from_secs(1), "today's default");
}

#[test]
fn a_property_sets_the_distance_of_recovery_points() {
    let bytes = |line| read(&format!("{README_2}{line}")).expect("valid").node.raft.recovery_point_bytes;
    assert_eq!(["", "kraftbed.recovery.point.bytes=4096"].map(bytes), [1 << 20, 4096]);
}

#[test]
fn times_above_31_bits_are_refused() {
    let read = |millis: &str| read(&README_2.replace("verbose=true", &format!("quorum.fetch.timeout.ms={millis}")));
    assert_eq!(read("2147483647").expect("32 bits").node.raft.fetch_timeout, Duration::from_millis(2_147_483_647));
    let error = read("2147483648").expect_err("too long");
    assert_eq!(error, "line 6: quorum.fetch.timeout.ms: expected at most 2147483647 milliseconds, found 2147483648");
}

#[test]
fn all_generations_of_keys_give_the_same_configuration() {
    let merged = "broker.id=2\nlisteners=PLAINTEXT://localhost:9093\nlog.dirs=d\n\
        quorum.voters=1@localhost:9092,2@localhost:9093,3@localhost:9094\nquorum.fetch.timeout.ms=77\n";
    let today = "node.id=2\nprocess.roles=controller\nlisteners=PLAINTEXT://localhost:9093\nlog.dirs=d\n\
        controller.listener.names=PLAINTEXT\ncontroller.quorum.fetch.timeout.ms=77\n\
        controller.quorum.voters=1@localhost:9092,2@localhost:9093,3@localhost:9094\n";
    for text in [merged, today] {
        let config = read(text).expect("well-formed");
        assert_eq!(voters(&config), voters(&read(README_2).expect("as in the README")));
        assert_eq!(config.node.raft.fetch_timeout, Duration::from_millis(77));
        assert_eq!(config.warnings, [""; 0]);
    }
}

#[test]
fn a_node_without_configured_voters_is_the_only_voter() {
    let mut config = read("node.id=0\nlisteners=PLAINTEXT://:9092\nlog.dirs=d").expect("well-formed");
    assert!(config.needs_host_name());
    config.name_host("machine");
    assert_eq!(voters(&config), ["0@machine:9092"]);
    assert_eq!(config.node.advertised[0].endpoint, Endpoint::new("machine", 9092));
    assert_eq!(config.node.raft.listeners, config.node.advertised);
    assert_eq!(config.listeners[0].endpoint, Endpoint::new("", 9092), "every address is bound");
    assert_eq!(config.warnings, ["no voters are named, so node 0 is the only one"]);
}

#[test]
fn a_node_without_listeners_listens_on_loopback() {
    for rest in ["", "quorum.voters=1@127.0.0.1:9092", "controller.quorum.bootstrap.servers=h:9092"] {
        let config = read(&format!("node.id=1\nlog.dirs=d\n{rest}")).expect("well-formed");
        assert_eq!(config.listeners[0].endpoint, Endpoint::new("localhost", 9092), "{rest}");
        assert_eq!(config.node.advertised, config.listeners, "{rest}");
    }
}

#[test]
fn a_node_that_other_machines_look_for_needs_listeners() {
    for rest in ["quorum.voters=1@h:9092,2@i:9092", "advertised.listeners=PLAINTEXT://h:9092"] {
        let told = read(&format!("node.id=1\nlog.dirs=d\n{rest}")).expect_err("it cannot be reached").to_string();
        assert!(told.starts_with("listeners is missing") && told.contains("its address is h:9092"), "{told}");
    }
}

#[test]
fn waiting_requests_have_a_bound_unless_it_is_turned_off() {
    let bound = |line: &str| read(&format!("node.id=1\nlog.dirs=d\n{line}")).map(|config| config.node.queued_bytes_max);
    assert_eq!(bound(""), Ok(64 << 20));
    assert_eq!(bound("queued.max.request.bytes=1000"), Ok(1000));
    assert_eq!(bound("queued.max.request.bytes=-1"), Ok(usize::MAX));
    let told = bound("queued.max.request.bytes=1M").expect_err("no number").to_string();
    assert_eq!(told, "line 3: queued.max.request.bytes: expected a number, found \"1M\"");
}

#[test]
fn an_address_that_differs_from_the_list_of_voters_causes_a_warning() {
    let config = read("node.id=1\nlisteners=PLAINTEXT://h:9092\nlog.dirs=d\nquorum.voters=1@h:9093,2@i:9093");
    assert_eq!(
        config.expect("well-formed").warnings,
        ["the voters' list has node 1 at h:9093, but it is advertised at h:9092"]
    );
    let config = read("node.id=1\nlisteners=PLAINTEXT://127.0.0.1:9092\nlog.dirs=d\nquorum.voters=1@localhost:9092");
    assert_eq!(config.expect("well-formed").warnings, [""; 0], "both are this machine");
}

#[test]
fn tls_and_voters_at_one_address_are_refused() {
    let refused = |listeners: &str, voters: &str| {
        let text = format!("node.id=1\nlisteners={listeners}\nlog.dirs=d\nquorum.voters={voters}");
        read(&text).expect_err("it cannot work").to_string()
    };
    let told = refused("SSL://h:9092", "1@h:9092");
    assert!(told.contains("expected a plaintext listener, found SSL"), "{told}");
    let told = refused("PLAINTEXT://h:9092", "1@h:9092,2@h:9092");
    assert!(told.contains("voters 1 and 2 are both at h:9092"), "{told}");
}

#[test]
fn a_listener_on_every_interface_is_advertised_as_the_quorum_knows_it() {
    for host in ["", "0.0.0.0", "[::]"] {
        let text = format!("node.id=1\nlisteners=PLAINTEXT://{host}:9092\nlog.dirs=d\nquorum.voters=1@h:9092,2@i:9092");
        let config = read(&text).expect("well-formed");
        assert_eq!(config.node.advertised[0].endpoint, Endpoint::new("h", 9092), "{host:?}");
        assert_eq!(config.warnings, [""; 0]);
    }
}

/// On the other machines, `localhost` is another node.
#[test]
fn a_node_that_the_voters_list_calls_localhost_is_advertised_by_its_name() {
    for host in ["localhost", "127.0.0.1", "0.0.0.0"] {
        let text = format!("node.id=1\nlisteners=PLAINTEXT://:9092\nlog.dirs=d\nquorum.voters=1@{host}:9092,2@i:9092");
        let mut config = read(&text).expect("well-formed");
        config.name_host("machine");
        assert_eq!(config.node.advertised[0].endpoint, Endpoint::new("machine", 9092), "{host}");
        assert_eq!(config.warnings, [""; 0]);
    }
}

#[test]
fn peers_use_the_controller_listener() {
    let config = read(
        "node.id=1\nlog.dirs=d\nlisteners=PLAINTEXT://:9092,CONTROLLER://[::1]:9093\n\
         advertised.listeners=PLAINTEXT://example.org:19092\ncontroller.listener.names=CONTROLLER\n\
         controller.quorum.voters=1@[::1]:9093,2@other:9093",
    )
    .expect("well-formed");
    let named: Vec<String> = config.node.advertised.iter().map(|at| format!("{}://{}", at.name, at.endpoint)).collect();
    assert_eq!(named, ["CONTROLLER://[::1]:9093", "PLAINTEXT://example.org:19092"]);
    assert_eq!(&*config.node.raft.voters.find(ReplicaId(2)).expect("a voter").endpoints[0].name, "CONTROLLER");
}

/// A file may have both keys. (Kafka: `KafkaConfig.validateValues` requires at least one of them.)
#[test]
fn bootstrap_servers_may_stand_beside_the_voters() {
    let text = "node.id=1\nlog.dirs=d\nlisteners=PLAINTEXT://a:1\ncontroller.quorum.voters=1@a:1,2@b:1\n\
                controller.quorum.bootstrap.servers=a:1,b:1";
    let config = read(text).expect("well-formed");
    assert_eq!((config.node.raft.voters.len(), config.node.raft.bootstrap.len()), (2, 2));
    assert_eq!(config.warnings, [""; 0]);
}

#[test]
fn contradictions_name_both_places() {
    let base = "log.dirs=d\nlisteners=PLAINTEXT://h:1\n";
    let cases = [
        ("node.id=1\nbroker.id=2", "line 3 and line 4: node.id is \"1\" and broker.id is \"2\""),
        (
            "node.id=1\nquorum.voters=1@a:1\ncontroller.quorum.voters=1@b:1",
            "line 5 and line 4: controller.quorum.voters is \"1@b:1\" and quorum.voters is \"1@a:1\"",
        ),
        (
            "node.id=1\nquorum.bootstrap.servers=a:1,b:2\nquorum.bootstrap.voters=1,2,3",
            "line 4 and line 5: 2 servers and 3 voters cannot be paired",
        ),
        ("node.id=1\nquorum.voters=1@a:1,1@b:1", "line 4: quorum.voters: voter 1 is named twice"),
        ("node.id=-1", "line 3: node.id: expected a node id of 0 or more, found \"-1\""),
        ("node.id=1\nquorum.voters=1@a", "line 4: quorum.voters: expected host:port, found \"a\""),
        ("node.id=1\nquorum.voters=1@a:1;2@b:2", "line 4: quorum.voters: expected host:port, found \"a:1;2@b:2\""),
        ("node.id=1\nquorum.voters=1@a:1 2@b:2", "line 4: quorum.voters: expected host:port, found \"a:1 2@b:2\""),
        ("node.id=1\nverbose=yes", "line 4: verbose: expected true or false, found \"yes\""),
        (
            "node.id=1\nquorum.election.jitter.max.ms=5\nquorum.election.backoff.max.ms=6",
            "line 5 and line 4: quorum.election.backoff.max.ms is \"6\" and quorum.election.jitter.max.ms is \"5\"",
        ),
        ("", "node.id (or broker.id) is missing"),
    ];
    for (text, error) in cases {
        assert_eq!(read(&format!("{base}{text}")).expect_err("a contradiction"), error);
    }
    assert_eq!(read("node.id=1").expect_err("none"), "log.dirs is missing");
}

#[test]
fn unknown_keys_are_warned_about_with_the_nearest_known_one() {
    let config = read("node.id=1\nlog.dirs=d\nlisteners=PLAINTEXT://h:1\nmax.conections=10\nlog.dirs=e\nzzz=1");
    let config = config.expect("well-formed");
    assert_eq!(
        config.warnings,
        [
            "log.dirs is set at line 2 and again at line 5; the last value counts",
            "line 4: max.conections is no known key; the nearest known key is max.connections",
            "line 6: zzz is no known key",
            "no voters are named, so node 1 is the only one",
        ]
    );
    assert_eq!(config.log_dir, "e");
}

#[test]
fn a_misspelt_key_never_makes_a_node_lead_alone_or_leave_its_directory() {
    for (found, meant) in [
        ("controller.quorum.voter", "controller.quorum.voters"),
        ("CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "controller.quorum.bootstrap.servers"),
        ("metadata.log.dirs", "metadata.log.dir"),
        ("clusterId", "cluster.id"),
    ] {
        let told = read(&format!("node.id=1\nlog.dirs=d\n{found}=x")).expect_err("it is misspelt");
        assert_eq!(told, format!("line 3: expected the key {meant}, found {found}"));
    }
    read("node.id=1\nlog.dirs=d\nclient.id=x\nbootstrap.servers=h:1").expect("these are keys of clients");
}

#[test]
fn kafkas_other_keys_of_the_metadata_log_are_known_and_have_no_effect() {
    for key in ["metadata.log.segment.ms", "metadata.max.idle.interval.ms", "internal.metadata.log.segment.bytes"] {
        let config = read(&format!("{key}=500\n{README_2}")).expect("well-formed");
        assert_eq!(config.warnings, [""; 0]);
        assert!(config.ignored.contains(&format!("line 1: {key} has no effect")), "{:?}", config.ignored);
    }
}

/// The file may be another one than the user meant. A comparison of such a line with every known key takes minutes.
#[test]
fn a_line_of_megabytes_is_an_unknown_key() {
    let config = read(&format!("node.id=1\nlog.dirs=d\nlisteners=PLAINTEXT://h:1\n{}\n", "x".repeat(8 << 20)));
    assert!(config.expect("well-formed").warnings[0].ends_with("xxx is no known key"));
}

/// The relevant lines of Kafka's sample file for a node that is both broker and controller.
const COMBINED: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ninter.broker.listener.name=PLAINTEXT\n\
    advertised.listeners=PLAINTEXT://localhost:9092\ncontroller.listener.names=CONTROLLER\nlog.dirs=d\n\
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL\n";

const BROKER: &str = "process.roles=broker\nnode.id=2\ncontroller.quorum.voters=1@h:9093\nlog.dirs=d\n\
    listeners=PLAINTEXT://localhost:9092\ncontroller.listener.names=CONTROLLER\n";

const CONTROLLER: &str = "process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@h:9093\nlog.dirs=d\n\
    listeners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n";

fn advertised(config: &ServerConfig) -> Vec<String> {
    config.node.advertised.iter().map(|at| format!("{}://{}", at.name, at.endpoint)).collect()
}

/// `key` with another value, or without the line if there is none.
fn with(text: &str, key: &str, value: &str) -> String {
    let others = text.lines().filter(|line| !line.starts_with(&format!("{key}=")));
    let others: String = others.map(|line| format!("{line}\n")).collect();
    if value.is_empty() { others } else { format!("{others}{key}={value}\n") }
}

#[test]
fn kafkas_roles_are_served_without_a_warning() {
    let config = read(COMBINED).expect("as Kafka ships it");
    assert_eq!(advertised(&config), ["CONTROLLER://localhost:9093", "PLAINTEXT://localhost:9092"]);
    assert_eq!((config.warnings, config.ignored), (vec![], vec![]));
    let config = read(CONTROLLER).expect("as Kafka ships it");
    assert_eq!(advertised(&config), ["CONTROLLER://h:9093"]);
    assert_eq!(config.warnings, [""; 0]);
    let config = read(BROKER).expect("as Kafka ships it");
    assert_eq!(voters(&config), ["1@h:9093"]);
    assert_eq!(&*config.node.raft.voters.find(ReplicaId(1)).expect("a voter").endpoints[0].name, "CONTROLLER");
    assert_eq!(config.warnings, [""; 0]);
}

/// Kafka: `KafkaConfig.validateValues`.
#[test]
fn roles_that_contradict_the_listeners_or_voters_are_refused() {
    let cases = [
        (BROKER, "node.id", "1", "node 1 is a voter, but process.roles makes it only a broker"),
        (BROKER, "controller.listener.names", "", "controller.listener.names is missing"),
        (
            BROKER,
            "controller.listener.names",
            "PLAINTEXT",
            "PLAINTEXT is among the listeners of a node that is only a broker",
        ),
        (
            BROKER,
            "controller.quorum.voters",
            "",
            "controller.quorum.voters (or controller.quorum.bootstrap.servers) is missing",
        ),
        (
            BROKER,
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT",
            "CONTROLLER is not in listener.security.protocol.map",
        ),
        (BROKER, "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL", "has as SSL"),
        (BROKER, "control.plane.listener.name", "CONTROLLER", "has controller.listener.names instead"),
        (CONTROLLER, "node.id", "7", "node 7 is not a voter, but process.roles makes it a controller"),
        (
            CONTROLLER,
            "listeners",
            "CONTROLLER://:9093,PLAINTEXT://:9092",
            "PLAINTEXT is not in controller.listener.names",
        ),
        (
            COMBINED,
            "listeners",
            "PLAINTEXT://:9092,CONTROLLER://:9092",
            "PLAINTEXT and CONTROLLER have the same address",
        ),
        (CONTROLLER, "controller.listener.names", "CONTROLLER,OTHER", "OTHER is not among the listeners"),
        (CONTROLLER, "controller.quorum.voters", "", "is missing"),
        (COMBINED, "node.id", "7", "node 7 is not a voter, but process.roles makes it a controller"),
        (COMBINED, "controller.listener.names", "", "controller.listener.names is missing"),
        (COMBINED, "controller.listener.names", "OTHER", "OTHER is not among the listeners"),
        (COMBINED, "inter.broker.listener.name", "INTERNAL", "INTERNAL is not among the listeners"),
        (COMBINED, "security.inter.broker.protocol", "PLAINTEXT", "exclude each other"),
        (COMBINED, "advertised.listeners", "PLAINTEXT://0.0.0.0:9092", "to which clients cannot connect"),
        (COMBINED, "advertised.listeners", "PLAINTEXT://h:0", "to which clients cannot connect"),
        (COMBINED, "process.roles", "broker,voter", "expected broker or controller, found \"voter\""),
    ];
    for (file, key, value, reason) in cases {
        let told = read(&with(file, key, value)).expect_err(&format!("{key}={value}"));
        assert!(told.contains(reason), "{key}={value}: {told}");
    }
}

/// A listener is never served in plain text if the file demands TLS or SASL for it.
#[test]
fn a_listener_of_another_protocol_is_refused_by_name() {
    let read = |listeners: &str, map: &str| {
        let text = format!("node.id=1\nlog.dirs=d\nlisteners={listeners}\n");
        read(&with(&text, "listener.security.protocol.map", map)).map(|config| advertised(&config))
    };
    let mapped = "PLAINTEXT:PLAINTEXT,CLIENTS:SSL,INSIDE:SASL_PLAINTEXT,OPEN:plaintext";
    for (listeners, map, reason) in [
        ("SSL://h:1", "", "expected a plaintext listener, found SSL: kraftbed has neither TLS nor SASL"),
        ("sasl_ssl://h:1", "", "found SASL_SSL"),
        ("CLIENTS://h:1", mapped, "found CLIENTS, which listener.security.protocol.map has as SSL"),
        (
            "PLAINTEXT://h:1,inside://h:2",
            mapped,
            "found INSIDE, which listener.security.protocol.map has as SASL_PLAINTEXT",
        ),
        ("PLAINTEXT://h:1", "PLAINTEXT:SSL", "found PLAINTEXT, which listener.security.protocol.map has as SSL"),
        ("CLIENTS://h:1", "", "CLIENTS is not in listener.security.protocol.map"),
        ("SSL://h:1", mapped, "SSL is not in listener.security.protocol.map"),
        ("PLAINTEXT://h:1", "PLAINTEXT:TLS", "TLS is no security protocol"),
        ("PLAINTEXT://h:1", "PLAINTEXT", "expected NAME:PROTOCOL, found \"PLAINTEXT\""),
    ] {
        let told = read(listeners, map).expect_err(listeners);
        assert!(told.contains(reason), "{listeners} {map}: {told}");
    }
    assert_eq!(read("open://h:1", mapped), Ok(vec!["OPEN://h:1".into()]));
}

#[test]
fn traffic_between_brokers_is_plain() {
    let told = read(&format!("{README_2}security.inter.broker.protocol=SSL")).expect_err("there is no TLS");
    assert_eq!(
        told,
        "line 8: security.inter.broker.protocol: expected PLAINTEXT, found \"SSL\": kraftbed has neither TLS nor SASL"
    );
}

/// Bootstrap servers name no voters. (KIP-853.)
#[test]
fn bootstrap_servers_serve_controllers_and_brokers() {
    let bootstrapped = |text: &str, servers: &str| {
        read(&with(&with(text, "controller.quorum.voters", ""), "controller.quorum.bootstrap.servers", servers))
    };
    for (file, at) in [(COMBINED, "localhost:9093"), (CONTROLLER, "127.0.0.1:9093")] {
        let config = bootstrapped(file, at).expect("its own bootstrap server");
        assert_eq!(voters(&config), [""; 0], "only its directory can make it a voter");
        assert_eq!(config.warnings, [""; 0]);
    }
    // Another machine has that port, too.
    for at in ["localhost:9093,localhost:9094", "h:9093", "localhost:9094"] {
        let config = bootstrapped(CONTROLLER, at).expect(at);
        assert!(config.node.raft.voters.is_empty() && config.warnings.is_empty(), "{config:?}");
    }
    let config = bootstrapped(BROKER, "a:1,b:2").expect("an observer");
    assert_eq!(config.node.raft.bootstrap, [Endpoint::new("a", 1), Endpoint::new("b", 2)]);
    assert!(config.node.raft.voters.is_empty());
    assert_eq!(config.warnings, [""; 0]);
}

/// Kafka accepts these numbers. With them, a quorum would elect no leader, or serve no client.
#[test]
fn a_limit_leaves_room_for_the_quorum_itself() {
    let text = format!("{README_2}quorum.fetch.timeout.ms=0\nquorum.request.timeout.ms=0\nmax.connections=0\n");
    let config = read(&text).expect("well-formed").node;
    assert_eq!([config.raft.fetch_timeout, config.raft.request_timeout], [Duration::from_millis(50); 2]);
    assert_eq!(config.connections_max, 7);
}

#[test]
fn negative_numbers_are_read_as_in_kafka() {
    let read = |key: &str, value: &str| read(&with(README_2, key, value));
    let idle = |value: &str| read("connections.max.idle.ms", value).expect(value).connection_idle_max;
    assert_eq!([idle("-1"), idle("-9223372036854775808")], [Duration::MAX; 2], "for ever");
    assert_eq!([idle("0"), idle("9000")], [Duration::ZERO, Duration::from_secs(9)]);
    assert_eq!(idle("9223372036854775807").as_millis(), i64::MAX as u128);
    assert_eq!(read("max.connections", "2147483647").expect("Kafka's default").node.connections_max, i32::MAX as usize);
    // Kafka: `ConfigDef.Range.atLeast`.
    for key in ["max.connections", "socket.request.max.bytes", "fetch.max.bytes", "quorum.fetch.timeout.ms"] {
        assert!(read(key, "-1").is_err(), "{key}");
    }
    for key in ["socket.request.max.bytes", "quorum.fetch.max.bytes", "internal.metadata.max.batch.size.in.bytes"] {
        assert!(read(key, "0").is_err(), "{key}");
    }
}

/// Kafka: `KafkaConfig.metadataLogDir`.
#[test]
fn the_first_of_several_directories_has_the_log() {
    let dirs = |text: &str| {
        let config = read(&format!("node.id=1\n{text}")).expect("well-formed");
        (config.log_dir, config.other_log_dirs)
    };
    assert_eq!(dirs("log.dirs=a, b,c"), ("a".into(), vec!["b".into(), "c".into()]));
    assert_eq!(dirs("log.dirs=a,b\nmetadata.log.dir=b"), ("b".into(), vec!["a".into()]));
    assert_eq!(dirs("log.dir=a\nmetadata.log.dir=b"), ("b".into(), vec!["a".into()]));
    assert_eq!(dirs("metadata.log.dir=b"), ("b".into(), vec![]));
}

#[test]
fn a_name_that_java_reads_in_another_way_causes_a_warning() {
    for (name, expected) in [
        ("dätä", "cluster.id is read as ISO-8859-1, as in Java: dÃ¤tÃ¤. For dätä, write d\\u00e4t\\u00e4"),
        ("\"mine\"", "cluster.id is \"mine\", as in Java: quotes are part of a value"),
        ("a # big", "cluster.id is a # big, as in Java: # begins a comment only at the start of a line"),
        ("a${USER}", "cluster.id is a${USER}, as in Java: ~ and $ are not replaced"),
    ] {
        let text = format!("node.id=1\nlisteners=PLAINTEXT://h:1\nquorum.voters=1@h:1\nlog.dirs=d\ncluster.id={name}");
        assert_eq!(read(&text).expect("well-formed").warnings, [format!("line 5: {expected}")]);
    }
    let plain = "node.id=1\nlisteners=PLAINTEXT://h:1\nquorum.voters=1@h:1\nlog.dirs=/a b/c~1$\ncluster.id=it's no.#1";
    assert_eq!(read(plain).expect("well-formed").warnings, [] as [&str; 0]);
}

#[test]
fn a_response_is_never_larger_than_its_receiver_accepts() {
    let text = format!("{README_2}fetch.max.bytes=2147483647\nquorum.fetch.max.bytes=2147483647\n");
    let config = read(&text).expect("well-formed").node;
    assert_eq!([config.fetch_bytes_max, config.raft.fetch_bytes_max], [64 << 20; 2]);
}

#[test]
fn a_parked_fetch_is_answered_before_its_sender_gives_up() {
    let wait = |line: &str| {
        let config = read(&README_2.replace("verbose=true", line)).expect("well-formed");
        config.node.raft.fetch_max_wait.as_millis()
    };
    assert_eq!(wait("verbose=true"), 500);
    assert_eq!(wait("quorum.fetch.timeout.ms=300"), 150);
    assert_eq!(wait("quorum.request.timeout.ms=400"), 200);
}
