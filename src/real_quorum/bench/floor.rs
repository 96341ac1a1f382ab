//! The pull floor: processes that replicate bytes by pull, with the syncs of a quorum and nothing else.
//!
//! A client streams records of one size to the leader. All bytes that have arrived form one batch: it leaves to the followers
//! whose fetches are parked, is written to a preallocated file, and synced. A follower writes and syncs the bytes that it gets
//! and fetches again, which is the acknowledgement. The leader tells the client how many bytes a majority holds. No elections, no
//! checksums, no requests, no validation.
//!
//! ```text
//!  client ──▶ leader      'C', then length u32 + value, again and again
//!  client ◀── leader      bytes committed, u64
//!  follower ──▶ leader    'F', then its offset u64, again and again
//!  follower ◀── leader    length u32 + bytes
//! ```

#![expect(clippy::disallowed_methods, reason = "real processes, files, sockets and time")]

mod client;

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use mio::{Events, Interest, Poll, Token};

use crate::os::usage::cpu_time_of;
use crate::real_quorum::bench::appender::{Appender, Writes};
use crate::real_quorum::bench::floor::client::Client;
use crate::real_quorum::bench::round::{Cost, Round, Schedule};
use crate::real_quorum::members::{SystemError, system};
use crate::report::bench::case::Load;
use crate::server::signals::Interrupt;

/// The floor of one case.
#[derive(Clone, Debug)]
pub(super) struct Floor<'a> {
    /// Processes, the leader included.
    pub nodes: u16,
    /// Bytes of a record's value.
    pub record_bytes: usize,
    /// The load; the floor has one client that does the work of all.
    pub load: Load,
    pub writes: Writes,
    /// Where the files are.
    pub directory: &'a Path,
}

/// Processes that end with the value.
#[derive(Debug, Default)]
struct Processes(Vec<Child>);

impl Drop for Processes {
    fn drop(&mut self) {
        for process in &mut self.0 {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

impl Floor<'_> {
    /// Starts the processes, loads them, and ends them.
    pub fn measure(&self, schedule: Schedule, interrupt: &Interrupt) -> Result<Round, SystemError> {
        let files: Vec<PathBuf> =
            (0..self.nodes).map(|node| self.directory.join(format!("floor-{node}.tmp"))).collect();
        let measured =
            self.measure_with(&files, schedule, interrupt).map_err(|source| system("measure the floor", source));
        files.iter().for_each(|file| drop(std::fs::remove_file(file)));
        measured
    }

    fn measure_with(&self, files: &[PathBuf], schedule: Schedule, interrupt: &Interrupt) -> io::Result<Round> {
        let (program, writes) = (std::env::current_exe()?, self.writes);
        let frame_bytes = self.record_bytes + LENGTH_BYTES;
        let mut processes = Processes::default();
        let mut leader = Command::new(&program)
            .args([
                "bench-floor",
                "lead",
                "--frame-bytes",
                &frame_bytes.to_string(),
                "--nodes",
                &self.nodes.to_string(),
            ])
            .args(["--writes", writes.name(), "--file"])
            .arg(&files[0])
            .stdout(Stdio::piped())
            // As for nodes: a Ctrl-C in the terminal reaches only `bench`, which keeps what it has measured.
            .process_group(0)
            .spawn()?;
        let said = leader.stdout.take().expect("invariant: it was asked to be piped");
        processes.0.push(leader);
        let mut port = String::new();
        BufReader::new(said).read_line(&mut port)?;
        for file in &files[1..] {
            let mut follower = Command::new(&program);
            follower
                .args(["bench-floor", "follow", "--port", port.trim(), "--writes", writes.name(), "--file"])
                .arg(file);
            processes.0.push(follower.process_group(0).spawn()?);
        }
        let port = port.trim().parse().map_err(|_| io::Error::other("the leader of the floor did not say its port"))?;
        let cpu_time =
            || processes.0.iter().map(Child::id).chain([std::process::id()]).map(cpu_time_of).sum::<Duration>();
        let mut client = Client::connect(port, frame_bytes, self.load)?;
        client.run(schedule.warm_up(), interrupt)?;
        let before = cpu_time();
        let round = client.run(schedule, interrupt)?;
        Ok(Round {
            cost: Cost { cpu_seconds: cpu_time().saturating_sub(before).as_secs_f64(), ..Cost::default() },
            ..round
        })
    }
}

/// A follower, until its leader is gone.
pub(crate) fn follow(port: u16, file: &Path, writes: Writes) -> io::Result<()> {
    let mut log = Appender::create(file, writes)?;
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    stream.set_nodelay(true)?;
    stream.write_all(b"F")?;
    let mut bytes = Vec::new();
    loop {
        stream.write_all(&log.end.to_be_bytes())?;
        let mut length = [0; LENGTH_BYTES];
        if stream.read_exact(&mut length).is_err() {
            return Ok(());
        }
        bytes.resize(u32::from_be_bytes(length) as usize, 0);
        stream.read_exact(&mut bytes)?;
        log.append(&bytes)?;
    }
}

/// The leader: says its port on stdout, waits for its followers and one client, and serves until that one is gone.
pub(crate) fn lead(file: &Path, nodes: u16, frame_bytes: usize, writes: Writes) -> io::Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    println!("{}", listener.local_addr()?.port());
    let mut leader = Leader {
        log: Appender::create(file, writes)?,
        frame_bytes,
        tail: VecDeque::new(),
        fresh: Vec::new(),
        end: 0,
        told: 0,
        peers: Vec::new(),
    };
    let mut poll = Poll::new()?;
    while leader.peers.len() < usize::from(nodes) {
        let (mut stream, _) = listener.accept()?;
        stream.set_nodelay(true)?;
        let mut kind = [0];
        stream.read_exact(&mut kind)?;
        stream.set_nonblocking(true)?;
        let mut stream = mio::net::TcpStream::from_std(stream);
        let token = Token(leader.peers.len());
        poll.registry().register(&mut stream, token, Interest::READABLE | Interest::WRITABLE)?;
        let follower = (kind[0] == b'F').then_some(Follower { offset: 0, is_waiting: false });
        leader.peers.push(Peer { stream, follower, input: Vec::new(), has_more: false, output: Vec::new(), sent: 0 });
    }
    let mut events = Events::with_capacity(64);
    while leader.turn()? {
        // The poll does not report the bytes again that a turn has left in a socket.
        poll.poll(&mut events, leader.peers.iter().any(|peer| peer.has_more).then_some(Duration::ZERO))?;
    }
    Ok(())
}

struct Leader {
    log: Appender,
    frame_bytes: usize,
    /// Batches that a follower may not have: offset and bytes.
    tail: VecDeque<(u64, Vec<u8>)>,
    fresh: Vec<u8>,
    end: u64,
    /// Bytes that the client knows as committed.
    told: u64,
    peers: Vec<Peer>,
}

struct Peer {
    stream: mio::net::TcpStream,
    /// `None` for the client.
    follower: Option<Follower>,
    input: Vec<u8>,
    /// Whether the last turn has ended before the socket was empty.
    has_more: bool,
    output: Vec<u8>,
    sent: usize,
}

#[derive(Clone, Copy)]
struct Follower {
    /// Everything below is durable there.
    offset: u64,
    is_waiting: bool,
}

impl Leader {
    /// Reads the bytes that have arrived, sends, syncs, and tells the client; `false` when a peer is gone.
    fn turn(&mut self) -> io::Result<bool> {
        for index in 0..self.peers.len() {
            if !self.peers[index].read()? {
                return Ok(false);
            }
            self.take_in(index);
        }
        let batch = std::mem::take(&mut self.fresh);
        if !batch.is_empty() {
            let base = self.end;
            self.end += batch.len() as u64;
            self.tail.push_back((base, batch));
        }
        self.serve();
        self.tell()?;
        if self.log.end < self.end {
            let (_, batch) = self.tail.back().expect("invariant: what is not in the file was just pushed");
            self.log.append(batch)?;
            self.tell()?;
        }
        Ok(true)
    }

    fn take_in(&mut self, index: usize) {
        let peer = &mut self.peers[index];
        match &mut peer.follower {
            Some(follower) => {
                if let Some((offset, _)) = peer.input.split_first_chunk() {
                    *follower = Follower { offset: u64::from_be_bytes(*offset), is_waiting: true };
                    peer.input.drain(..8);
                }
            }
            None => {
                let whole = peer.input.len() / self.frame_bytes * self.frame_bytes;
                self.fresh.extend(peer.input.drain(..whole));
            }
        }
    }

    /// Answers the fetches that wait, and drops the batches that every process has.
    fn serve(&mut self) {
        let end = self.end;
        for peer in &mut self.peers {
            let Some(follower) = &mut peer.follower else { continue };
            if !follower.is_waiting || follower.offset == end {
                continue;
            }
            follower.is_waiting = false;
            let wanted = self.tail.iter().filter(|(base, _)| *base >= follower.offset);
            let at = peer.output.len();
            peer.output.extend_from_slice(&[0; LENGTH_BYTES]);
            for (_, batch) in wanted {
                let has_some = peer.output.len() > at + LENGTH_BYTES;
                if has_some && peer.output.len() - at + batch.len() > FETCH_BYTES {
                    break;
                }
                peer.output.extend_from_slice(batch);
            }
            let length = u32::try_from(peer.output.len() - at - LENGTH_BYTES).expect("invariant: a fetch is small");
            peer.output[at..at + LENGTH_BYTES].copy_from_slice(&length.to_be_bytes());
        }
        let needed = self.peers.iter().filter_map(|peer| peer.follower).map(|follower| follower.offset).min();
        let needed = needed.unwrap_or(self.log.end).min(self.log.end);
        while self.tail.front().is_some_and(|(base, batch)| base + batch.len() as u64 <= needed) {
            self.tail.pop_front();
        }
    }

    /// Tells the client what a majority holds, and lets everything leave.
    fn tell(&mut self) -> io::Result<()> {
        let mut held: Vec<u64> =
            self.peers.iter().filter_map(|peer| peer.follower).map(|follower| follower.offset).collect();
        held.push(self.log.end);
        held.sort_by(|one, other| other.cmp(one));
        let committed = held[held.len() / 2];
        if committed > self.told {
            self.told = committed;
            let client = self.peers.iter_mut().find(|peer| peer.follower.is_none());
            let client = client.expect("invariant: a client is among the peers");
            client.output.extend_from_slice(&committed.to_be_bytes());
        }
        self.peers.iter_mut().try_for_each(Peer::write)
    }
}

impl Peer {
    /// Reads what there is; `false` at the end.
    fn read(&mut self) -> io::Result<bool> {
        let mut total = 0;
        self.has_more = false;
        while total < TURN_BYTES {
            let at = self.input.len();
            self.input.resize(at + READ_BYTES, 0);
            let read = self.stream.read(&mut self.input[at..]);
            self.input.truncate(at + *read.as_ref().unwrap_or(&0));
            match read {
                Ok(0) => return Ok(false),
                Ok(count) => total += count,
                Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(true),
                Err(error) if error.kind() == ErrorKind::ConnectionReset => return Ok(false),
                Err(error) => return Err(error),
            }
        }
        self.has_more = true;
        Ok(true)
    }

    fn write(&mut self) -> io::Result<()> {
        while self.sent < self.output.len() {
            match self.stream.write(&self.output[self.sent..]) {
                Ok(count) => self.sent += count,
                Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(()),
                // The next read from this connection notices that the peer is gone.
                Err(error) if matches!(error.kind(), ErrorKind::BrokenPipe | ErrorKind::ConnectionReset) => break,
                Err(error) => return Err(error),
            }
        }
        self.output.clear();
        self.sent = 0;
        Ok(())
    }
}

const LENGTH_BYTES: usize = 4;

/// Bytes read at once.
const READ_BYTES: usize = 64 << 10;

/// Bytes read from one peer in a turn.
const TURN_BYTES: usize = 1 << 20;

/// Bytes of an answer to a fetch, 1 MiB.
const FETCH_BYTES: usize = 1 << 20;
