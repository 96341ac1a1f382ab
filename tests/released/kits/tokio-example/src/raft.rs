//! A small Raft for tokio: figure 2 of the Raft paper, with pre-votes and linearizable reads. Its voters never change.
//!
//! One task owns the state, and takes events from a channel. Each call to a peer has a task of its own. A [`Host`]
//! supplies the network, the disk and the state machine. Indexes begin at 0, and an *end* is a number of entries.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

// The only line that knows the kit. `tokio::spawn` works too, but its tasks are reordered and stalled less often.
use kit::tasks::spawn;
use serde::{Deserialize, Serialize};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until};

pub type NodeId = u64;

pub trait Host: Send + Sync + 'static {
    /// `None` if no response comes in time.
    fn call(&self, peer: NodeId, request: Request) -> impl Future<Output = Option<Response>> + Send;
    /// Returns when the change is durable.
    fn save(&self, change: &Change) -> impl Future<Output = ()> + Send;
    fn apply(&self, index: usize, entry: &Entry);
    /// For monitoring: the state may have changed.
    fn observe(&self, state: &State);
}

pub struct Config {
    pub id: NodeId,
    pub peers: Vec<NodeId>,
    pub election_timeout: Duration,
    pub batch_entries_max: usize,
}

/// The handle of a running node.
pub struct Raft(mpsc::UnboundedSender<Event>);

impl Raft {
    pub fn start(config: Config, durable: Durable, host: impl Host) -> Self {
        let (events, inbox) = mpsc::unbounded_channel();
        let state = State { durable, role: Role::Follower, leader: None, commit_end: 0 };
        host.observe(&state);
        let node = Node { config, state, host: Arc::new(host), events: events.clone(), deadline: Instant::now() };
        spawn(node.run(inbox));
        Self(events)
    }

    pub async fn on_request(&self, peer: NodeId, request: Request) -> Option<Response> {
        let (reply, response) = oneshot::channel();
        self.0.send(Event::Request(peer, request, reply)).ok()?;
        response.await.ok()
    }

    /// Returns the index of the new entry when it is applied.
    pub async fn propose(&self, command: Vec<u8>) -> Result<usize, ProposeError> {
        let (client, result) = oneshot::channel();
        self.0.send(Event::Proposal(command, client)).or(Err(ProposeError::NotLeader))?;
        result.await.unwrap_or(Err(ProposeError::LeadershipLost))
    }

    /// Waits until all that was committed before this call is applied. Returns false if the node does not lead.
    pub async fn read_barrier(&self) -> bool {
        let (reader, confirmed) = oneshot::channel();
        self.0.send(Event::Read(reader)).is_ok() && confirmed.await.is_ok()
    }
}

pub enum ProposeError {
    NotLeader,
    /// A later leader may still commit the entry.
    LeadershipLost,
}

#[derive(Serialize, Deserialize)]
pub enum Request {
    PreVote { term: u64, log: Position },
    Vote { term: u64, log: Position },
    Append { term: u64, previous: Position, entries: Vec<Entry>, commit_end: usize },
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Response {
    PreVote { term: u64, is_granted: bool },
    Vote { term: u64, is_granted: bool },
    Appended { term: u64, end: usize },
    Refused { term: u64, retry_from: usize },
}

impl Response {
    fn term(self) -> u64 {
        match self {
            Self::PreVote { term, .. } | Self::Vote { term, .. } => term,
            Self::Appended { term, .. } | Self::Refused { term, .. } => term,
        }
    }
}

/// The end of a log, and the term of its last entry. A greater position is more up to date.
#[derive(Clone, Copy, PartialEq, PartialOrd, Serialize, Deserialize)]
pub struct Position {
    pub term: u64,
    pub end: usize,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    pub command: Option<Vec<u8>>,
}

#[derive(Serialize, Deserialize)]
pub enum Change {
    Vote { term: u64, vote: Option<NodeId> },
    Entries { from: usize, entries: Vec<Entry> },
}

/// The result of all saved changes.
#[derive(Default)]
pub struct Durable {
    pub term: u64,
    pub vote: Option<NodeId>,
    pub log: Vec<Entry>,
}

impl Durable {
    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Vote { term, vote } => (self.term, self.vote) = (term, vote),
            Change::Entries { from, entries } => drop(self.log.splice(from.., entries)),
        }
    }

    fn position(&self, end: usize) -> Position {
        Position { term: self.log[..end].last().map_or(0, |entry| entry.term), end }
    }

    fn last(&self) -> Position {
        self.position(self.log.len())
    }
}

pub struct State {
    pub durable: Durable,
    pub role: Role,
    pub leader: Option<NodeId>,
    pub commit_end: usize,
}

pub enum Role {
    Follower,
    PreCandidate { votes: BTreeSet<NodeId> },
    Candidate { votes: BTreeSet<NodeId> },
    Leader(Leader),
}

#[derive(Default)]
pub struct Leader {
    followers: BTreeMap<NodeId, Progress>,
    /// Proposals that wait for the next write.
    unsaved: Vec<Entry>,
    /// By the index of their entry.
    clients: BTreeMap<usize, Client>,
    /// By their number. A read waits until a majority has answered a request that was sent after it.
    readers: BTreeMap<u64, oneshot::Sender<()>>,
    last_read: u64,
}

#[derive(Clone, Copy, Default)]
struct Progress {
    next: usize,
    matched_end: usize,
    confirmed_read: u64,
    open_calls: usize,
}

type Client = oneshot::Sender<Result<usize, ProposeError>>;

enum Event {
    Request(NodeId, Request, oneshot::Sender<Response>),
    CallEnded { peer: NodeId, term: u64, call: Call, response: Option<Response> },
    Proposal(Vec<u8>, Client),
    Read(oneshot::Sender<()>),
}

enum Call {
    Vote,
    Append { last_read: u64 },
}

struct Node<H> {
    config: Config,
    state: State,
    host: Arc<H>,
    events: mpsc::UnboundedSender<Event>,
    /// The time of a leader's next heartbeat, or of another node's next election.
    deadline: Instant,
}

impl<H: Host> Node<H> {
    async fn run(mut self, mut inbox: mpsc::UnboundedReceiver<Event>) {
        self.postpone_election();
        loop {
            tokio::select! {
                Some(event) = inbox.recv() => self.on_event(event).await,
                () = sleep_until(self.deadline) => match self.state.role {
                    Role::Leader(_) => self.send_heartbeats(),
                    _ => self.ask_for_pre_votes().await,
                },
            }
            // Events that have arrived meanwhile share one write.
            for _ in 0..inbox.len() {
                if let Ok(event) = inbox.try_recv() {
                    self.on_event(event).await;
                }
            }
            self.save_proposals().await;
            self.make_progress();
        }
    }

    async fn on_event(&mut self, event: Event) {
        match event {
            Event::Request(peer, request, reply) => {
                let _ = reply.send(self.on_request(peer, request).await);
            }
            Event::CallEnded { peer, term, call, response } => {
                if let Some(response) = response {
                    self.on_term(response.term()).await;
                }
                match (call, response) {
                    _ if term != self.state.durable.term => {}
                    (Call::Vote, Some(Response::PreVote { is_granted: true, .. })) => self.count_pre_vote(peer).await,
                    (Call::Vote, Some(Response::Vote { is_granted: true, .. })) => self.count_vote(peer),
                    (Call::Vote, _) => {}
                    (Call::Append { last_read }, _) => self.on_append_ended(peer, response, last_read),
                }
            }
            Event::Proposal(command, client) => match &mut self.state.role {
                Role::Leader(leader) => {
                    leader.clients.insert(self.state.durable.log.len() + leader.unsaved.len(), client);
                    leader.unsaved.push(Entry { term: self.state.durable.term, command: Some(command) });
                }
                _ => drop(client.send(Err(ProposeError::NotLeader))),
            },
            Event::Read(reader) => {
                if let Role::Leader(leader) = &mut self.state.role {
                    leader.last_read += 1;
                    leader.readers.insert(leader.last_read, reader);
                }
            }
        }
    }

    async fn on_request(&mut self, peer: NodeId, request: Request) -> Response {
        let peer_term = match request {
            Request::PreVote { term, .. } | Request::Vote { term, .. } | Request::Append { term, .. } => term,
        };
        self.on_term(peer_term).await;
        let Durable { term, vote, .. } = self.state.durable;
        match request {
            Request::PreVote { log, .. } => Response::PreVote { term, is_granted: log >= self.state.durable.last() },
            Request::Vote { log, .. } => {
                let is_up_to_date = log >= self.state.durable.last();
                let is_granted = peer_term == term && vote.is_none_or(|vote| vote == peer) && is_up_to_date;
                if is_granted {
                    self.save(Change::Vote { term, vote: Some(peer) }).await;
                    self.postpone_election();
                }
                Response::Vote { term, is_granted }
            }
            Request::Append { .. } if peer_term < term => Response::Refused { term, retry_from: 0 },
            Request::Append { previous, entries, commit_end, .. } => {
                (self.state.role, self.state.leader) = (Role::Follower, Some(peer));
                self.host.observe(&self.state);
                self.postpone_election();
                self.on_entries(previous, entries, commit_end).await
            }
        }
    }

    async fn on_entries(&mut self, previous: Position, mut entries: Vec<Entry>, commit_end: usize) -> Response {
        let Durable { term, ref log, .. } = self.state.durable;
        if previous.end > log.len() {
            return Response::Refused { term, retry_from: log.len() };
        }
        let own = self.state.durable.position(previous.end);
        if own != previous {
            return Response::Refused { term, retry_from: log.partition_point(|entry| entry.term < own.term) };
        }
        // A late request must not cut off newer entries, so the log changes only from the first difference on.
        let end = previous.end + entries.len();
        let known = log[previous.end..].iter().zip(&entries).take_while(|(own, new)| own.term == new.term).count();
        if known < entries.len() {
            self.save(Change::Entries { from: previous.end + known, entries: entries.split_off(known) }).await;
        }
        self.commit(commit_end.min(end));
        Response::Appended { term, end }
    }

    async fn on_term(&mut self, term: u64) {
        if term > self.state.durable.term {
            if matches!(self.state.role, Role::Leader(_)) {
                self.postpone_election();
            }
            (self.state.role, self.state.leader) = (Role::Follower, None);
            self.save(Change::Vote { term, vote: None }).await;
        }
    }

    /// A node whose log is too short to win must not raise the term: it could keep a slower node from ever winning.
    async fn ask_for_pre_votes(&mut self) {
        (self.state.role, self.state.leader) = (Role::PreCandidate { votes: BTreeSet::new() }, None);
        self.host.observe(&self.state);
        self.postpone_election();
        let (term, log) = (self.state.durable.term, self.state.durable.last());
        for &peer in &self.config.peers {
            self.call(peer, Call::Vote, Request::PreVote { term, log });
        }
        self.count_pre_vote(self.config.id).await;
    }

    async fn count_pre_vote(&mut self, voter: NodeId) {
        let Role::PreCandidate { votes } = &mut self.state.role else { return };
        votes.insert(voter);
        if votes.len() >= self.majority() {
            self.campaign().await;
        }
    }

    async fn campaign(&mut self) {
        let term = self.state.durable.term + 1;
        tracing::info!(term, "campaigning");
        self.state.role = Role::Candidate { votes: BTreeSet::new() };
        self.save(Change::Vote { term, vote: Some(self.config.id) }).await;
        self.postpone_election();
        for &peer in &self.config.peers {
            self.call(peer, Call::Vote, Request::Vote { term, log: self.state.durable.last() });
        }
        self.count_vote(self.config.id);
    }

    fn count_vote(&mut self, voter: NodeId) {
        let Role::Candidate { votes } = &mut self.state.role else { return };
        votes.insert(voter);
        if votes.len() < self.majority() {
            return;
        }
        tracing::info!(term = self.state.durable.term, "leading");
        let progress = Progress { next: self.state.durable.log.len(), ..Progress::default() };
        let followers = self.config.peers.iter().map(|&peer| (peer, progress)).collect();
        // The entries of earlier terms are committed with this one.
        let unsaved = vec![Entry { term: self.state.durable.term, command: None }];
        self.state.role = Role::Leader(Leader { followers, unsaved, ..Leader::default() });
        self.state.leader = Some(self.config.id);
        self.host.observe(&self.state);
        self.send_heartbeats();
    }

    async fn save_proposals(&mut self) {
        let Role::Leader(leader) = &mut self.state.role else { return };
        let entries = std::mem::take(&mut leader.unsaved);
        if !entries.is_empty() {
            self.save(Change::Entries { from: self.state.durable.log.len(), entries }).await;
        }
    }

    fn on_append_ended(&mut self, peer: NodeId, response: Option<Response>, last_read: u64) {
        let Role::Leader(leader) = &mut self.state.role else { return };
        let progress = leader.followers.get_mut(&peer).expect("invariant: every peer is a follower");
        progress.open_calls -= 1;
        match response {
            Some(Response::Appended { end, .. }) => {
                progress.matched_end = progress.matched_end.max(end);
                progress.next = progress.matched_end;
            }
            Some(Response::Refused { retry_from, .. }) => progress.next = retry_from.max(progress.matched_end),
            _ => return,
        }
        progress.confirmed_read = progress.confirmed_read.max(last_read);
    }

    /// Commits entries, confirms reads, and calls each follower that is behind and has no open call.
    fn make_progress(&mut self) {
        let Role::Leader(leader) = &self.state.role else { return };
        let (log_end, last_read) = (self.state.durable.log.len(), leader.last_read);
        let replicated = self.reached_by_majority(log_end, leader.followers.values().map(|peer| peer.matched_end));
        let confirmed = self.reached_by_majority(last_read, leader.followers.values().map(|peer| peer.confirmed_read));
        // An entry of an earlier term can be overwritten although a majority has it: figure 8 of the paper.
        if self.state.durable.position(replicated).term == self.state.durable.term {
            self.commit(replicated);
            self.confirm_reads(confirmed);
        }
        self.replicate(|peer| peer.open_calls == 0 && (peer.next < log_end || peer.confirmed_read < last_read));
    }

    fn confirm_reads(&mut self, last: u64) {
        let Role::Leader(leader) = &mut self.state.role else { return };
        while let Some(reader) = leader.readers.first_entry().filter(|reader| *reader.key() <= last) {
            let _ = reader.remove().send(());
        }
    }

    fn send_heartbeats(&mut self) {
        self.deadline = Instant::now() + self.config.election_timeout / 4;
        self.replicate(|_| true);
    }

    fn replicate(&mut self, is_due: impl Fn(&Progress) -> bool) {
        let State { role: Role::Leader(leader), durable, commit_end, .. } = &mut self.state else { return };
        let mut requests = Vec::new();
        for (&peer, progress) in leader.followers.iter_mut().filter(|(_, progress)| is_due(progress)) {
            progress.open_calls += 1;
            let previous = durable.position(progress.next);
            let entries = durable.log[progress.next..].iter().take(self.config.batch_entries_max).cloned().collect();
            requests.push((peer, Request::Append { term: durable.term, previous, entries, commit_end: *commit_end }));
        }
        let last_read = leader.last_read;
        requests.into_iter().for_each(|(peer, request)| self.call(peer, Call::Append { last_read }, request));
    }

    fn commit(&mut self, end: usize) {
        let indexes = self.state.commit_end..end;
        self.state.commit_end = self.state.commit_end.max(end);
        self.host.observe(&self.state);
        for index in indexes {
            self.host.apply(index, &self.state.durable.log[index]);
            if let Role::Leader(leader) = &mut self.state.role
                && let Some(client) = leader.clients.remove(&index)
            {
                let _ = client.send(Ok(index));
            }
        }
    }

    fn call(&self, peer: NodeId, call: Call, request: Request) {
        let (host, events, term) = (self.host.clone(), self.events.clone(), self.state.durable.term);
        spawn(async move {
            let response = host.call(peer, request).await;
            let _ = events.send(Event::CallEnded { peer, term, call, response });
        });
    }

    async fn save(&mut self, change: Change) {
        self.host.save(&change).await;
        self.state.durable.apply(change);
        self.host.observe(&self.state);
    }

    fn postpone_election(&mut self) {
        let timeout = self.config.election_timeout;
        self.deadline = Instant::now() + rand::random_range(timeout..timeout * 2);
    }

    fn reached_by_majority<T: Ord + Copy>(&self, own: T, peers: impl Iterator<Item = T>) -> T {
        let mut values: Vec<T> = peers.chain([own]).collect();
        values.sort_unstable();
        values[values.len() - self.majority()]
    }

    fn majority(&self) -> usize {
        let voters = self.config.peers.len() + 1;
        voters / 2 + 1
    }
}
