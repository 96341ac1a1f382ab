//! Nodes that share their log with Kafka: they refuse writes, and warn.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::{fs, thread};

use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::{ApiKey, ApiVersionsResponse};
use kafka_protocol::protocol::Encodable;
use kraftbed::internal::client::{Completion, Invocation};

use crate::quorum::{Quorum, Start};
use crate::snapshots::{await_line, fill, with_snapshots};
use crate::{client, numbers, read_all};

pub const UNPROTECTED: &str = "kraftbed.protect.kafka.log=false";

#[test]
fn a_write_to_kafkas_directory_is_refused_unless_the_protection_is_off() {
    let mut quorum = Quorum::start("kafkas-log", 1);
    fill(&quorum, 1, 0..20);
    quorum.terminate(1);
    // `kafka-storage.sh format` leaves this file.
    fs::write(quorum.log_directory(1).join("bootstrap.checkpoint"), "").expect("a file of this test");
    quorum.launch(1);
    let told = client(&quorum, 1).invoke(Invocation::Produce { values: vec!["20".into()] }).expect("polling works");
    assert!(matches!(told, Completion::Failed { error: 17 }), "{told:?}");
    assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..20));
    quorum.terminate(1);
    quorum.launch_as(1, &with_snapshots(&["kraftbed.log.cleanup=delete", UNPROTECTED]));
    await_line(&quorum, 1, "does not clean its log");
    fill(&quorum, 1, 20..80);
    assert_eq!(read_all(&mut client(&quorum, 1)), numbers(0..80));
}

#[test]
fn a_voter_among_controllers_warns() {
    let mut quorum = Quorum::prepare("among-controllers", 2, Start::default());
    let controller = TcpListener::bind(("127.0.0.1", quorum.port(2))).expect("a free port");
    thread::spawn(move || controller.incoming().flatten().for_each(|peer| drop(offer_registration(peer))));
    quorum.launch(1);
    await_line(&quorum, 1, "This node is a voter among Kafka's controllers");
}

/// Answers an ApiVersions with a request that only Kafka's controllers serve.
fn offer_registration(mut peer: TcpStream) -> std::io::Result<()> {
    let mut size = [0; 4];
    peer.read_exact(&mut size)?;
    let mut request = vec![0; u32::from_be_bytes(size) as usize];
    peer.read_exact(&mut request)?;
    let (version, mut response) = (i16::from_be_bytes([request[2], request[3]]), request[4..8].to_vec());
    let offered = vec![ApiVersion::default().with_api_key(ApiKey::BrokerRegistration as i16)];
    ApiVersionsResponse::default().with_api_keys(offered).encode(&mut response, version).expect("a known version");
    peer.write_all(&[&(response.len() as u32).to_be_bytes()[..], &response].concat())
}
