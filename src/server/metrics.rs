//! Monitoring of a node: `/metrics` as Prometheus text, and `/healthz` for readiness probes.
//!
//! A thread of its own speaks HTTP/1.1 and holds no state of the node. For each request it asks the node's thread, which costs
//! the node a channel operation and, at most a few times a second, the making of a text. A node that does not answer within a
//! second counts as unhealthy.
//!
//! Requests are served one at a time, with one second and 8 KiB for each: a slow or hostile client delays other HTTP clients and
//! never the node.

use std::fmt::{self, Write as _};
use std::io::{self, Read, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::Duration;

use mio::Waker;

use crate::ids::{Endpoint, Offset};
use crate::node::Node;
use crate::node::metrics::Histogram;
use crate::node::repair::wait::Wait;
use crate::node::vote_right::why_no_vote;
use crate::raft::view::{Progress, RoleKind, VoteRight};
use crate::server::clock::Clock;
use crate::server::commit_phases::PhaseTotals;
use crate::server::net::addresses::resolve;
use crate::server::net::limit_counters::LimitCounters;
use crate::server::snapshot_monitor::SnapshotMonitor;
use crate::server::vote_right_monitor::VoteRightMonitor;

/// The requests of HTTP clients, until the node's thread answers them.
#[derive(Debug)]
pub struct Watchers {
    questions: Receiver<Question>,
}

/// One request.
#[derive(Debug)]
struct Question {
    about: About,
    answer: Sender<Answer>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum About {
    Metrics,
    Health,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Method {
    Get,
    /// Gets the head of the answer to GET.
    Head,
}

/// A status line's code and words, and a body.
type Answer = (&'static str, String);

/// The state from which the answers are made.
#[derive(Debug)]
pub struct Watched<'a> {
    pub node: &'a Node,
    /// Limits of its network that were hit.
    pub hits: &'a LimitCounters,
    /// Its connections, both ways.
    pub connections: usize,
    /// How long syncs took.
    pub syncs: &'a Histogram,
    /// The state of the node's right to vote.
    pub standing: &'a VoteRightMonitor,
}

impl Watchers {
    /// Listens at `HOST:PORT`. `waker` interrupts the node's poll when a request arrives.
    pub fn listen(at: &str, waker: Arc<Waker>) -> io::Result<Watchers> {
        let invalid = || io::Error::new(io::ErrorKind::InvalidInput, format!("expected HOST:PORT, found {at:?}"));
        let endpoint = Endpoint::parse(at).ok_or_else(invalid)?;
        let listener = bind(&resolve(&endpoint)?)?;
        let (asker, questions) = channel();
        thread::Builder::new().name("kraftbed-metrics".into()).spawn(move || {
            let clock = Clock::start();
            loop {
                match listener.accept() {
                    Ok((stream, _)) => drop(serve(stream, &asker, &waker, &clock)),
                    Err(_) => thread::park_timeout(ACCEPT_BACKOFF),
                }
            }
        })?;
        Ok(Watchers { questions })
    }

    /// Answers the requests that have arrived.
    pub(in crate::server) fn answer(&self, watched: &Watched<'_>, snapshots: &SnapshotMonitor, phases: PhaseTotals) {
        self.answer_with(|about| match about {
            About::Metrics => ("200 OK", watched.metrics(snapshots, phases)),
            About::Health => watched.health(snapshots),
        });
    }

    /// The same for a node that stands still in its start.
    pub(in crate::server) fn answer_while_waiting(&self, wait: &Wait) {
        self.answer_with(|about| match about {
            About::Metrics => {
                let mut page = Page::default();
                page.may_vote(false);
                page.repair(Some(wait));
                ("200 OK", page.text)
            }
            About::Health => ("503 Service Unavailable", format!("not ready: the log is damaged\n{wait}\n")),
        });
    }

    fn answer_with(&self, answer_to: impl Fn(About) -> Answer) {
        for Question { about, answer } in self.questions.try_iter() {
            // The receiver is gone if the request timed out.
            let _ = answer.send(answer_to(about));
        }
    }
}

/// Listens at the first address that this machine has. A port in use is an error, which the next address would hide.
fn bind(addresses: &[SocketAddr]) -> io::Result<TcpListener> {
    let mut last = io::Error::from(io::ErrorKind::AddrNotAvailable);
    for address in addresses {
        match TcpListener::bind(address) {
            Err(error) if error.kind() != io::ErrorKind::AddrInUse => last = error,
            bound => return bound,
        }
    }
    Err(last)
}

fn serve(mut stream: TcpStream, asker: &Sender<Question>, waker: &Waker, clock: &Clock) -> io::Result<()> {
    let (method, path) = read_request(&mut stream, clock)?.unzip();
    let (status, body) = match path.as_deref() {
        Some("/metrics") => ask(About::Metrics, asker, waker),
        Some("/healthz") => ask(About::Health, asker, waker),
        Some(_) => ("404 Not Found", "there are /metrics and /healthz\n".into()),
        None => ("400 Bad Request", "expected GET /metrics or GET /healthz\n".into()),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\nContent-Length: {}\r\n\
         Connection: close\r\n\r\n",
        body.len()
    );
    let body = if method == Some(Method::Head) { "" } else { &body };
    stream.set_write_timeout(Some(PATIENCE))?;
    stream.write_all(&[head.as_bytes(), body.as_bytes()].concat())
}

fn ask(about: About, asker: &Sender<Question>, waker: &Waker) -> Answer {
    let (answer, answered) = channel();
    let silence = ("503 Service Unavailable", String::from("the node does not answer\n"));
    if asker.send(Question { about, answer }).is_err() || waker.wake().is_err() {
        return silence;
    }
    answered.recv_timeout(PATIENCE).unwrap_or(silence)
}

/// The method and the path of a request, once the whole head is there; `None` when it is something else.
fn read_request(stream: &mut TcpStream, clock: &Clock) -> io::Result<Option<(Method, String)>> {
    let (deadline, mut head) = (clock.monotonic() + PATIENCE, Vec::new());
    loop {
        let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
        let mut request = httparse::Request::new(&mut headers);
        match request.parse(&head) {
            Ok(httparse::Status::Complete(_)) => return Ok(method_and_path(&request)),
            Ok(httparse::Status::Partial) => {}
            Err(_) => return Ok(None),
        }
        let left = clock.until(deadline);
        if left.is_zero() || head.len() >= HEAD_BYTES_MAX {
            return Ok(None);
        }
        stream.set_read_timeout(Some(left))?;
        let mut bytes = [0; 1024];
        match stream.read(&mut bytes)? {
            0 => return Ok(None),
            count => head.extend_from_slice(&bytes[..count]),
        }
    }
}

fn method_and_path(request: &httparse::Request<'_, '_>) -> Option<(Method, String)> {
    let method = match request.method? {
        "GET" => Method::Get,
        "HEAD" => Method::Head,
        _ => return None,
    };
    let path = request.path?.split('?').next()?;
    Some((method, path.to_owned()))
}

impl Watched<'_> {
    /// A node is ready while a leader is at work, because only then can the quorum serve clients. A voter must also vote, and each
    /// node must have the committed records. Otherwise a rolling update, which waits for this answer, stops the next voter too early:
    /// the others may be too few to elect a leader, or lack records.
    fn health(&self, snapshots: &SnapshotMonitor) -> Answer {
        let replica = self.node.replica();
        let why = why_no_vote(replica);
        let (has_leader, state) = match replica.published().leader {
            Some(leader) if replica.has_active_leader() => (true, format!("node {leader} leads")),
            Some(leader) => (false, format!("node {leader} was the last leader")),
            None => (false, "no leader is known".into()),
        };
        let is_behind = has_leader && !replica.is_caught_up();
        let why = why.or_else(|| snapshots.obstacle(replica.view().log_end));
        let misplaced = |recorded| format!("The voters have this node at {recorded}, which it does not advertise");
        let why = why.or_else(|| replica.other_recorded_address().map(misplaced));
        // The only voter stays ready, because no other node could serve its clients.
        let wait = self.node.repair_wait().map(|wait| wait.to_string());
        let why = why.or_else(|| wait.clone().filter(|_| replica.voters().len() > 1));
        let remark = wait.map(|wait| wait + "\n").unwrap_or_default();
        match why.or_else(|| is_behind.then(|| "This node still copies the log".to_owned())) {
            None if has_leader => ("200 OK", format!("ready: {state}\n{remark}")),
            None => ("503 Service Unavailable", format!("not ready: {state}\n")),
            Some(why) => ("503 Service Unavailable", format!("not ready: {state}\n{why}\n")),
        }
    }

    fn metrics(&self, snapshots: &SnapshotMonitor, phases: PhaseTotals) -> String {
        let mut page = Page::default();
        self.replica(&mut page);
        self.followers(&mut page);
        self.votes(&mut page);
        self.snapshots(snapshots, &mut page);
        page.repair(self.node.repair_wait().as_ref());
        page.family("kraftbed_connections", "gauge", "Connections that stand or are being made");
        page.sample("kraftbed_connections", &[], self.connections);
        self.histograms(&mut page);
        page.commit_phases(phases);
        let metrics = self.node.metrics();
        page.family("kraftbed_requests_total", "counter", "Answered requests by API and Kafka's error code");
        for (api, error, count) in metrics.requests() {
            page.sample("kraftbed_requests_total", &[("api", &api), ("error", &error)], count);
        }
        page.family("kraftbed_limit_hits_total", "counter", "How often a limit was hit");
        for (limit, count) in metrics.limits().chain(self.hits.counts()) {
            page.sample("kraftbed_limit_hits_total", &[("limit", &limit)], count);
        }
        page.text
    }

    fn replica(&self, page: &mut Page) {
        let replica = self.node.replica();
        let (view, published) = (replica.view(), replica.published());
        page.family("kraftbed_role", "gauge", "1 for the role that the node has");
        for role in RoleKind::ALL {
            page.sample("kraftbed_role", &[("role", &role.name())], u8::from(role == view.role));
        }
        let offset = |offset: Option<Offset>| offset.map_or(-1, Offset::as_i64);
        let leader = published.leader.map_or(-1, |leader| i64::from(leader.as_i32()));
        for (name, help, value) in [
            ("kraftbed_epoch", "Epoch", i64::from(view.epoch.as_i32())),
            ("kraftbed_leader_id", "Leader of the epoch, -1 while unknown", leader),
            ("kraftbed_voters", "Number of voters, 0 while unknown", view.voters.len() as i64),
            ("kraftbed_kraft_version", "1 in a dynamic quorum, 0 in a static one", replica.kraft_version().into()),
            ("kraftbed_high_watermark", "High watermark, -1 while unknown", offset(view.high_watermark)),
            ("kraftbed_log_start_offset", "Start of the log", view.log_start.as_i64()),
            ("kraftbed_log_end_offset", "End of the log", view.log_end.as_i64()),
            ("kraftbed_log_flushed_offset", "End of what is durable", view.flushed.as_i64()),
        ] {
            page.family(name, "gauge", help);
            page.sample(name, &[], value);
        }
    }

    /// Only the leader knows the other replicas.
    fn followers(&self, page: &mut Page) {
        let replica = self.node.replica();
        let (view, progress) = (replica.view(), replica.progress());
        let own = view.key.id;
        // A node whose disk was replaced has two rows: the leader remembers an observer for five minutes, and a voter until its
        // removal. The voter counts, so that an alert shows that it is gone.
        let rank = |row: &Progress| (row.is_voter, row.last_fetch);
        let counts = |row: &Progress| {
            progress.iter().filter(|other| other.key.id == row.key.id).map(rank).max() == Some(rank(row))
        };
        let others: Vec<&Progress> = progress.iter().filter(|row| row.key.id != own && counts(row)).collect();
        page.family("kraftbed_follower_is_voter", "gauge", "1 for a replica that is a voter, 0 for an observer");
        for row in &others {
            page.sample("kraftbed_follower_is_voter", &[("replica", &row.key.id)], u8::from(row.is_voter));
        }
        page.family("kraftbed_follower_lag", "gauge", "Records that a replica lacks, as its leader knows");
        for row in &others {
            // A voter that has not fetched since the election may lack the whole log.
            let lag = view.log_end.as_i64() - row.end.unwrap_or(view.log_start).as_i64();
            page.sample("kraftbed_follower_lag", &[("replica", &row.key.id)], lag.max(0));
        }
        let name = "kraftbed_follower_last_fetch_timestamp_seconds";
        page.family(name, "gauge", "When a replica last fetched; 0 if it has not since the election");
        for row in &others {
            let millis = row.last_fetch.map_or(0, |fetch| fetch.0.unsigned_abs());
            page.sample(name, &[("replica", &row.key.id)], Seconds(Duration::from_millis(millis)));
        }
    }

    fn votes(&self, page: &mut Page) {
        let right = self.node.replica().vote_right();
        page.may_vote(right == VoteRight::Voter);
        page.family("kraftbed_withholds_vote", "gauge", "1 for a voter that does not vote yet; /healthz says why");
        page.sample("kraftbed_withholds_vote", &[], u8::from(!matches!(right, VoteRight::Voter | VoteRight::Observer)));
        page.family("kraftbed_vote_waits_for", "gauge", "1 for a voter that must answer before this one votes");
        if let VoteRight::Unsure { unheard } = &right {
            for voter in unheard {
                page.sample("kraftbed_vote_waits_for", &[("voter", voter)], 1);
            }
        }
        let name = "kraftbed_acknowledgements_taken_back_total";
        page.family(name, "counter", "How often a voter lacked records that it had acknowledged to this node");
        for (voter, count) in self.standing.taken_back() {
            page.sample(name, &[("voter", &voter)], count);
        }
    }

    fn snapshots(&self, SnapshotMonitor { taken, installed, .. }: &SnapshotMonitor, page: &mut Page) {
        let (end, bytes) = self.node.replica().snapshots().last().map_or((0, 0), |(id, bytes)| (id.end.0, bytes));
        for (name, help, value) in [
            ("kraftbed_snapshot_end_offset", "End of the newest snapshot, 0 without one", end),
            ("kraftbed_snapshot_bytes", "Size of the newest snapshot", bytes),
            ("kraftbed_snapshots_taken_total", "Snapshots that this node has taken", taken.count),
            ("kraftbed_snapshots_taken_bytes_total", "Their size together", taken.bytes),
            ("kraftbed_snapshots_installed_total", "Snapshots of leaders that have replaced the log", installed.count),
            ("kraftbed_snapshots_installed_bytes_total", "Their size together", installed.bytes),
        ] {
            page.family(name, if name.ends_with("_total") { "counter" } else { "gauge" }, help);
            page.sample(name, &[], value);
        }
    }

    fn histograms(&self, page: &mut Page) {
        page.histogram("kraftbed_fsync_seconds", "How long a sync of a file took", self.syncs);
        let commits = self.node.metrics().commits();
        page.histogram("kraftbed_commit_seconds", "From a Produce with acks=all to its commit", commits);
    }
}

/// Prometheus text, version 0.0.4.
#[derive(Debug, Default)]
struct Page {
    text: String,
}

impl Page {
    fn commit_phases(&mut self, PhaseTotals { records, waiting, sync, replication }: PhaseTotals) {
        self.family(
            "kraftbed_committed_records_total",
            "counter",
            "Records that this node has committed as the leader",
        );
        self.sample("kraftbed_committed_records_total", &[], records);
        let help = "The time of these records from their append to their commit, by phase";
        self.family("kraftbed_commit_phase_seconds_total", "counter", help);
        for (phase, time) in [("waiting", waiting), ("sync", sync), ("replication", replication)] {
            self.sample("kraftbed_commit_phase_seconds_total", &[("phase", &phase)], time.as_secs_f64());
        }
    }

    fn family(&mut self, name: &str, kind: &str, help: &str) {
        let _ = writeln!(self.text, "# HELP {name} {help}\n# TYPE {name} {kind}");
    }

    fn sample(&mut self, name: &str, labels: &[(&str, &dyn fmt::Display)], value: impl fmt::Display) {
        self.text.push_str(name);
        for (index, (label, content)) in labels.iter().enumerate() {
            let _ = write!(self.text, "{}{label}=\"{content}\"", if index == 0 { '{' } else { ',' });
        }
        let _ = writeln!(self.text, "{} {value}", if labels.is_empty() { "" } else { "}" });
    }

    fn may_vote(&mut self, may_vote: bool) {
        self.family("kraftbed_may_vote", "gauge", "1 for a voter that votes, 0 for one that waits, and for observers");
        self.sample("kraftbed_may_vote", &[], u8::from(may_vote));
    }

    fn repair(&mut self, wait: Option<&Wait>) {
        let (start, end) = wait.map_or((-1, -1), |wait| (wait.offsets.start.as_i64(), wait.offsets.end.as_i64()));
        for (name, help, value) in [
            (
                "kraftbed_repair_start_offset",
                "First damaged record that no other node has given, -1 without one",
                start,
            ),
            ("kraftbed_repair_end_offset", "End of the records that may be damaged with it, -1 without one", end),
        ] {
            self.family(name, "gauge", help);
            self.sample(name, &[], value);
        }
        self.family(
            "kraftbed_repair_asked",
            "gauge",
            "1 for a node that was asked for these records, with its last reply",
        );
        for (peer, reply) in wait.iter().flat_map(|wait| &wait.asked) {
            self.sample("kraftbed_repair_asked", &[("peer", peer), ("reply", &reply.name())], 1);
        }
    }

    fn histogram(&mut self, name: &str, help: &str, histogram: &Histogram) {
        self.family(name, "histogram", help);
        let bucket = format!("{name}_bucket");
        for (bound, count) in histogram.up_to() {
            self.sample(&bucket, &[("le", &Seconds(bound))], count);
        }
        self.sample(&bucket, &[("le", &"+Inf")], histogram.count());
        self.sample(&format!("{name}_sum"), &[], Seconds(histogram.sum()));
        self.sample(&format!("{name}_count"), &[], histogram.count());
    }
}

/// A duration in seconds, to the microsecond.
struct Seconds(Duration);

impl fmt::Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:06}", self.0.as_secs(), self.0.subsec_micros())
    }
}

/// How long a client may take to send its request and to take the answer, and the node to answer, 1 s each.
const PATIENCE: Duration = Duration::from_secs(1);

/// Bytes of a request's head at most, 8 KiB.
const HEAD_BYTES_MAX: usize = 8 << 10;

const HEADERS_MAX: usize = 128;

/// How long nothing is accepted after the system refused, 100 ms.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_prometheus_text() {
        let mut page = Page::default();
        page.family("a", "gauge", "What it is");
        page.sample("a", &[("x", &1), ("y", &"z")], 7);
        let mut histogram = Histogram::default();
        histogram.add(Duration::from_micros(1_500_020));
        page.histogram("h", "Times", &histogram);
        let lines: Vec<&str> = page.text.lines().collect();
        assert_eq!(
            lines[..5],
            ["# HELP a What it is", "# TYPE a gauge", "a{x=\"1\",y=\"z\"} 7", "# HELP h Times", "# TYPE h histogram"]
        );
        assert_eq!(lines[5], "h_bucket{le=\"0.000016\"} 0");
        assert_eq!(lines[lines.len() - 3..], ["h_bucket{le=\"+Inf\"} 1", "h_sum 1.500020", "h_count 1"]);
    }
}
