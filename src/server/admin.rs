//! Asks the nodes of a running quorum about its state: one request at a time, each with a time limit.
//!
//! The callers are commands that may wait for an answer, so blocking sockets are enough.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "real sockets, and time to wait for them")]

pub(crate) mod changes;
pub(crate) mod majority;

use std::fmt;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use bytes::Bytes;

use crate::client::outcome::{AttemptResult, outcome_of_read};
use crate::client::quorum_info::{self, AdminError, Bootstrap, QuorumInfo, Versions};
use crate::ids::{Endpoint, Offset};
use crate::protocol::errors;
use crate::server::client_config::Patience;
use crate::server::net::addresses::resolve;

/// Why a quorum could not be described.
#[derive(Debug)]
pub struct Undescribed {
    /// The endpoint that was tried last.
    endpoint: Option<Endpoint>,
    why: String,
    retry: RetryReason,
}

/// Whether another attempt may succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum RetryReason {
    /// No: the answer would be the same.
    None,
    /// A node may begin to listen there.
    Reachable,
    /// The node answers, and may soon know more.
    Settled,
    /// The same, and it says what it waits for.
    Explained,
}

impl fmt::Display for Undescribed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.endpoint {
            Some(at) => write!(f, "{at}: {}", self.why),
            None => f.write_str(&self.why),
        }
    }
}

impl std::error::Error for Undescribed {}

/// The cluster's id, the state of its quorum, and the endpoint that has described it.
///
/// A quorum that answers without a leader gets all the time that `patience` allows; the reason for the wait is printed once.
/// If no node answers, the wait ends after a few seconds.
pub(crate) fn describe(
    servers: &[Endpoint],
    bootstrap: Bootstrap,
    patience: Patience,
    mut on_wait: impl FnMut(&Undescribed),
) -> Result<(String, QuorumInfo, Endpoint), Undescribed> {
    let begun = Instant::now();
    let mut is_told = false;
    loop {
        let mut failures = Vec::new();
        for server in servers {
            match at_any_address(server, patience.answer, |connection| describe_from(connection, bootstrap, patience)) {
                Ok(found) => return Ok(found),
                Err(error) => failures.push(error),
            }
        }
        let Some(failure) = failures.into_iter().max_by_key(|failure| failure.retry) else {
            return Err(Undescribed {
                endpoint: None,
                why: "no bootstrap server is named".into(),
                retry: RetryReason::None,
            });
        };
        let within = match failure.retry {
            RetryReason::None => Duration::ZERO,
            RetryReason::Reachable => patience.whole.min(SILENCE_MAX),
            RetryReason::Settled | RetryReason::Explained => patience.whole,
        };
        if begun.elapsed() + PAUSE > within {
            return Err(failure);
        }
        let is_long = failure.retry >= RetryReason::Settled && begun.elapsed() > QUIET;
        if is_long && !std::mem::replace(&mut is_told, true) {
            on_wait(&failure);
        }
        std::thread::sleep(PAUSE);
    }
}

/// Asks at one address of a name after the other, until one gives the result. The name can stand for several nodes.
fn at_any_address<'a, T>(
    endpoint: &'a Endpoint,
    patience: Duration,
    ask: impl Fn(Connection<'a>) -> Result<T, Undescribed>,
) -> Result<T, Undescribed> {
    let unreached = |error: io::Error| failure(endpoint, &error.to_string(), RetryReason::Reachable);
    let mut failures = Vec::new();
    for address in resolve(endpoint).map_err(unreached)? {
        match connect(address, patience).map_err(unreached).and_then(|stream| ask(Connection { endpoint, stream })) {
            Ok(found) => return Ok(found),
            Err(error) => failures.push(error),
        }
    }
    // Any answer says more than an address without a listener. Of equal failures, the first counts.
    let weight = |failure: &Undescribed| (failure.retry != RetryReason::Reachable, failure.retry);
    Err(failures.into_iter().rev().max_by_key(weight).expect("invariant: a name that is resolved has an address"))
}

fn connect(address: SocketAddr, patience: Duration) -> io::Result<TcpStream> {
    // A socket takes 0 for "for ever".
    let patience = patience.max(Duration::from_millis(1));
    let stream = TcpStream::connect_timeout(&address, patience)?;
    stream.set_read_timeout(Some(patience))?;
    stream.set_write_timeout(Some(patience))?;
    Ok(stream)
}

fn describe_from(
    mut connection: Connection<'_>,
    bootstrap: Bootstrap,
    patience: Patience,
) -> Result<(String, QuorumInfo, Endpoint), Undescribed> {
    let versions = connection.versions()?;
    let frame = connection.ask(&quorum_info::ask_cluster(versions, bootstrap))?;
    let cluster = quorum_info::read_cluster(versions, frame);
    if cluster == Err(AdminError::Refused(errors::MISMATCHED_ENDPOINT_TYPE)) {
        return Err(connection.failure(&other_endpoint_type(bootstrap), RetryReason::None));
    }
    let cluster = connection.judge(cluster)?;
    let Some(controller) = cluster.controller else {
        return Err(match connection.objection(versions)? {
            Some(why) => connection.failure(&why, RetryReason::Explained),
            None => connection.failure("no leader is known", RetryReason::Settled),
        });
    };
    // A leader that is gone is named until the others have elected the next one.
    let quorum = quorum_within(&controller, patience.answer);
    let quorum = quorum.map_err(|error| Undescribed { retry: error.retry.max(RetryReason::Settled), ..error })?;
    Ok((cluster.cluster_id, quorum, controller))
}

/// Kafka's brokers and controllers each refuse a tool that asks for the other type. (KIP-919.)
fn other_endpoint_type(asked: Bootstrap) -> String {
    let (found, expected, option) = match asked {
        Bootstrap::Servers => ("controller", "broker", "--bootstrap-controller"),
        Bootstrap::Controllers => ("broker", "controller", "--bootstrap-server"),
    };
    let error = errors::describe(errors::MISMATCHED_ENDPOINT_TYPE);
    format!("this endpoint is of type {found}, not {expected}: use {option} for it ({error})")
}

/// The leader and epoch that the node at `endpoint` knows.
pub fn leader(endpoint: &Endpoint) -> Result<(Option<i32>, i32), Undescribed> {
    leader_within(endpoint, Patience::default().answer)
}

/// Whether a node answers at once at `endpoint`, whose quorum has held an election.
pub(crate) fn is_in_quorum(endpoint: &Endpoint) -> bool {
    leader_within(endpoint, OBJECTIONS_WITHIN).is_ok_and(|(_, epoch)| epoch > 0)
}

fn leader_within(endpoint: &Endpoint, timeout: Duration) -> Result<(Option<i32>, i32), Undescribed> {
    let mut connection = Connection::open(endpoint, timeout)?;
    let versions = connection.versions()?;
    let frame = connection.ask(&quorum_info::ask_quorum(versions))?;
    connection.judge(quorum_info::read_leader(versions, frame))
}

/// The quorum as the node at `endpoint` describes it; only the leader answers.
pub fn quorum(endpoint: &Endpoint) -> Result<QuorumInfo, Undescribed> {
    quorum_within(endpoint, Patience::default().answer)
}

/// The start of the log of the leader at `endpoint`; `None` if it does not tell at once, as Kafka never does.
pub(crate) fn log_start(endpoint: &Endpoint) -> Option<Offset> {
    let mut connection = Connection::open(endpoint, OBJECTIONS_WITHIN).ok()?;
    let versions = connection.versions().ok()?;
    quorum_info::read_log_start(versions, &connection.ask(&quorum_info::ask_log_start(versions)?).ok()?)
}

/// Which voters do not vote at present, and why, as they say themselves. Nodes that do not answer at once are passed over.
pub fn objections(quorum: &QuorumInfo) -> Vec<(i32, String)> {
    let end = Instant::now() + OBJECTIONS_WITHIN;
    let mut found = Vec::new();
    for (node, listeners) in quorum.nodes.iter().filter(|(node, _)| *node != quorum.leader) {
        let left = end.saturating_duration_since(Instant::now());
        let endpoint = listeners.first().and_then(|at| Endpoint::parse(at.split_once("://")?.1));
        let Some(endpoint) = endpoint.filter(|_| !left.is_zero()) else { continue };
        let asked = Connection::open(&endpoint, left).and_then(|mut connection| {
            let versions = connection.versions()?;
            connection.objection(versions)
        });
        found.extend(asked.ok().flatten().map(|why| (*node, why)));
    }
    found
}

fn quorum_within(endpoint: &Endpoint, patience: Duration) -> Result<QuorumInfo, Undescribed> {
    let mut connection = Connection::open(endpoint, patience)?;
    let versions = connection.versions()?;
    let frame = connection.ask(&quorum_info::ask_quorum(versions))?;
    connection.judge(quorum_info::read_quorum(versions, frame))
}

/// One connection to one node.
struct Connection<'a> {
    endpoint: &'a Endpoint,
    stream: TcpStream,
}

impl<'a> Connection<'a> {
    /// `patience` is for the connection, and again for each answer.
    fn open(endpoint: &'a Endpoint, patience: Duration) -> Result<Connection<'a>, Undescribed> {
        at_any_address(endpoint, patience, Ok)
    }

    fn versions(&mut self) -> Result<Versions, Undescribed> {
        let frame = self.ask(&quorum_info::ask_versions())?;
        self.judge(quorum_info::read_versions(frame))
    }

    /// Why the node does not vote, if it is a voter and says so.
    fn objection(&mut self, versions: Versions) -> Result<Option<String>, Undescribed> {
        let frame = self.ask(&quorum_info::ask_quorum(versions))?;
        self.judge(quorum_info::read_objection(versions, frame))
    }

    fn ask(&mut self, request: &Bytes) -> Result<Bytes, Undescribed> {
        let exchange = self.stream.write_all(request).and_then(|()| self.read_frame());
        exchange.map_err(|error| self.failure(&silence(&error), RetryReason::Reachable))
    }

    fn read_frame(&mut self) -> io::Result<Bytes> {
        let mut length = [0; 4];
        self.stream.read_exact(&mut length)?;
        let length = u32::from_be_bytes(length);
        if length > ANSWER_BYTES_MAX {
            return Err(io::Error::new(io::ErrorKind::InvalidData, format!("an answer of {length} bytes")));
        }
        let mut frame = vec![0; length as usize];
        self.stream.read_exact(&mut frame)?;
        Ok(frame.into())
    }

    fn judge<T>(&self, answer: Result<T, AdminError>) -> Result<T, Undescribed> {
        answer.map_err(|error| match error {
            AdminError::Refused(code) => {
                let is_passing = outcome_of_read(code) == AttemptResult::Retry;
                self.failure(&errors::describe(code), if is_passing { RetryReason::Settled } else { RetryReason::None })
            }
            AdminError::Unserved => self.failure("DescribeQuorum is not served here", RetryReason::None),
            AdminError::Malformed(what) => self.failure(&what, RetryReason::None),
        })
    }

    fn failure(&self, why: &str, retry: RetryReason) -> Undescribed {
        failure(self.endpoint, why, retry)
    }
}

fn failure(endpoint: &Endpoint, why: &str, retry: RetryReason) -> Undescribed {
    Undescribed { endpoint: Some(endpoint.clone()), why: why.to_owned(), retry }
}

/// Words for a timeout, which the operating system reports as a resource that is temporarily unavailable.
fn silence(error: &io::Error) -> String {
    match error.kind() {
        io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => "it does not answer".to_owned(),
        io::ErrorKind::UnexpectedEof => "it has closed the connection; its log may say why".to_owned(),
        _ => error.to_string(),
    }
}

/// How long to look for a node that listens.
const SILENCE_MAX: Duration = Duration::from_secs(3);
/// How long an election may take before the user is told that something is waited for.
const QUIET: Duration = Duration::from_secs(1);
/// How long to ask the voters of a quorum that has a leader.
const OBJECTIONS_WITHIN: Duration = Duration::from_secs(1);
/// Between two attempts.
const PAUSE: Duration = Duration::from_millis(100);
/// Largest answer that is read, 1 MiB.
const ANSWER_BYTES_MAX: u32 = 1 << 20;
