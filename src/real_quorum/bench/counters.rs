//! Reads the cost of a load from the metrics of a node.

use std::io::{self, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::time::Duration;

use crate::ids::Endpoint;
use crate::real_quorum::bench::round::Cost;

/// The sums of the node whose metrics are at this endpoint. It has no CPU times.
pub(super) fn read(endpoint: &Endpoint) -> io::Result<Cost> {
    let mut connected = Err(io::ErrorKind::AddrNotAvailable.into());
    for address in (&*endpoint.host, endpoint.port).to_socket_addrs()? {
        connected = connected.or_else(|_| TcpStream::connect_timeout(&address, ANSWER_WITHIN));
    }
    let (mut stream, mut page) = (connected?, String::new());
    stream.set_read_timeout(Some(ANSWER_WITHIN))?;
    stream.write_all(b"GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")?;
    stream.take(PAGE_BYTES_MAX).read_to_string(&mut page)?;
    let sample = |name: &str| page.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    let phase = |phase: &str| sample(&format!("kraftbed_commit_phase_seconds_total{{phase=\"{phase}\"}}"));
    let syncs = sample("kraftbed_fsync_seconds_count");
    Ok(Cost {
        syncs: syncs
            .ok_or_else(|| io::Error::other("found another answer, expected the metrics of a kraftbed node"))?,
        committed: sample("kraftbed_committed_records_total").unwrap_or_default(),
        waiting_seconds: phase("waiting").unwrap_or_default(),
        sync_seconds: phase("sync").unwrap_or_default(),
        replication_seconds: phase("replication").unwrap_or_default(),
        ..Cost::default()
    })
}

const ANSWER_WITHIN: Duration = Duration::from_secs(2);

const PAGE_BYTES_MAX: u64 = 4 << 20;
