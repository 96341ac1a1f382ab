//! The memory of a node has a bound, whatever its clients send or fail to read, and the other clients are still served.

use std::fs;
use std::io::{ErrorKind, Write};
use std::net::TcpStream;

use crate::commands::run;
use crate::quorum::{Quorum, Start, free_ports};
use crate::{client, metric, numbers, produce, with_arguments};

/// Nodes with this `queued.max.request.bytes`. Each prints only the id of its process.
fn bounded(name: &str, count: usize, bytes: usize, more: &[&str]) -> Quorum {
    let bound = format!("--override=queued.max.request.bytes={bytes}");
    let start = with_arguments(&[&[&bound, "--override=verbose=false"], more].concat());
    Quorum::start_as(name, count, Start { shell: "echo $$".into(), ..start })
}

/// Writes records with the load tool, and reads them back. All must be acknowledged.
fn write(quorum: &Quorum, clients: usize, records: usize, record_bytes: usize) {
    let line = format!(
        "producer-perf-test --topic __cluster_metadata --throughput -1 --strict --verify --bootstrap-server {} --clients \
         {clients} --num-records {records} --record-size {record_bytes}",
        quorum.bootstrap()
    );
    let (out, error, code) = run(&Vec::from_iter(line.split(' ')));
    assert_eq!(code, Some(0), "{out}{error}{}", quorum.said(1, "stderr"));
}

/// Connections that have sent these bytes, as far as the node and the operating system take them.
fn senders(quorum: &Quorum, count: usize, bytes: &[u8]) -> Vec<TcpStream> {
    let send = |_| {
        let mut stream = TcpStream::connect(("127.0.0.1", quorum.port(1))).expect("it listens");
        stream.set_nonblocking(true).expect("a socket");
        match stream.write_all(bytes) {
            Err(error) if error.kind() != ErrorKind::WouldBlock => panic!("cannot send: {error}"),
            _ => stream,
        }
    };
    (0..count).map(send).collect()
}

/// A consumer's Fetch of version 4 for so many bytes from offset 0.
fn fetch(bytes_max: i32) -> Vec<u8> {
    let topic = b"__cluster_metadata";
    let header = [0, 1, 0, 4, 0, 0, 0, 1, 0, 0];
    let [consumer, wait_ms, bytes_min, one, partition] = [-1, 100, 1, 1, 0].map(i32::to_be_bytes);
    let (bytes_max, offset) = (bytes_max.to_be_bytes(), 0_i64.to_be_bytes());
    let limits = [&consumer[..], &wait_ms, &bytes_min, &bytes_max, &[0]].concat();
    let topics = [&one[..], &[0, topic.len() as u8], topic, &one, &partition, &offset, &bytes_max].concat();
    let request = [&header[..], &limits, &topics].concat();
    [&(request.len() as u32).to_be_bytes()[..], &request].concat()
}

#[track_caller]
fn assert_peak_below(quorum: &Quorum, mebibytes: u64) {
    let status = fs::read_to_string(format!("/proc/{}/status", quorum.said(1, "stdout").trim())).expect("Linux");
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).expect("the node runs");
    let kibibytes: u64 = peak.trim_end_matches("kB").trim().parse().expect("a number");
    assert!(kibibytes >> 10 < mebibytes, "the node took {} MiB, expected less than {mebibytes}", kibibytes >> 10);
}

#[test]
fn many_producers_of_large_records_wait_for_memory() {
    let quorum = bounded("memory-producers", 1, 8 << 20, &[]);
    write(&quorum, 200, 200, 1_000_000);
    // The end of the log takes 32 MiB of it.
    assert_peak_below(&quorum, 100);
}

#[test]
fn requests_above_the_bound_are_committed_by_all_voters() {
    let quorum = bounded("memory-tiny", 3, 1, &[]);
    write(&quorum, 10, 20, 200_000);
    write(&quorum, 10, 200, 10);
}

#[test]
fn clients_that_stall_within_a_request_lose_their_memory_to_others() {
    let quorum = bounded("memory-stalled", 1, 8 << 20, &[]);
    let beginning = |length: u32| [&length.to_be_bytes()[..], &vec![0; 900_000]].concat();
    let _stalled = [senders(&quorum, 100, &beginning(1_000_000)), senders(&quorum, 100, &beginning(90_000_000))];
    produce(&mut client(&quorum, 1), &numbers(0..1));
    write(&quorum, 1, 2, 1_000_000);
    assert!(quorum.said(1, "stderr").contains("its request arrives too slowly"), "{}", quorum.said(1, "stderr"));
    assert_peak_below(&quorum, 70);
}

#[test]
fn consumers_that_do_not_read_lose_their_memory_to_others() {
    let port = free_ports(1)[0];
    let metrics = format!("--metrics=localhost:{port}");
    let quorum = bounded("memory-consumers", 1, 8 << 20, &[&metrics]);
    // More than the node keeps in memory, so that each response is read from the disk.
    write(&quorum, 1, 500, 100_000);
    let _stalled = senders(&quorum, 20, &fetch(10_000_000).repeat(16));
    let closed = || metric(port, "kraftbed_limit_hits_total{limit=\"stalled clients\"}");
    quorum.wait_for("a consumer that is closed", || closed().filter(|&count| count > 0));
    write(&quorum, 1, 10, 100);
    assert_peak_below(&quorum, 160);
}
