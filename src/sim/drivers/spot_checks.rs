//! Sends [spot checks](crate::examiner::spot_check) to kraftbed's own nodes, and compares each answer with the node as it leaves.
//!
//! Each check has a connection of its own, from the examiner's host, which is idle during the faults. No fault cuts that host off, so
//! a node that is cut off gets spot checks, too.

use bytes::Bytes;
use litemap::LiteMap;

use crate::check::event::ObservedEvent;
use crate::client::Output;
use crate::examiner::spot_check::{NodeState, Question, Receiver};
use crate::ids::{Epoch, Offset};
use crate::protocol::ConnectionId;
use crate::raft::Replica;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::decide::{Decider, Stream};
use crate::sim::net::{Acceptor, Arrival, Packet};

/// The spot checks under way.
#[derive(Debug)]
pub(crate) struct SpotChecks {
    stream: Stream,
    begun: u64,
    /// By node, which has at most one: the connection, and the epoch whose end is asked for.
    open: LiteMap<HostId, (ConnectionId, Epoch)>,
}

impl SpotChecks {
    /// No check has begun.
    pub fn new(decider: &Decider) -> SpotChecks {
        SpotChecks { stream: decider.stream("spot checks"), begun: 0, open: LiteMap::new() }
    }

    /// Draws whether this node gets a spot check; without a node, the leader or any other.
    pub(crate) fn maybe_begin(&mut self, cluster: &mut Cluster<'_>, node: Option<HostId>) {
        let Some((some, all)) = cluster.plan().dense.spot_checks.filter(|_| !cluster.cores().has_any()) else { return };
        if !self.stream.chance(some, all) {
            return;
        }
        let drawn = self.stream.index(2 * cluster.hosts().len());
        let Some(node) = node.or(cluster.hosts().get(drawn).map(|host| host.id)).or_else(|| cluster.hosts().leader())
        else {
            return;
        };
        if self.open.contains_key(&node) || !cluster.hosts()[node].is_up() {
            return;
        }
        self.begun += 1;
        let (connection, host) = (ConnectionId(FIRST_CONNECTION + self.begun), cluster.clients().examiner());
        self.open.insert(node, (connection, Epoch::ZERO));
        cluster.connect(host, connection, Acceptor::Host(node));
    }

    /// Handles a packet for the examiner's host if it belongs to a spot check, and returns whether it does.
    pub(crate) fn try_deliver(&mut self, cluster: &mut Cluster<'_>, arrival: &Arrival) -> bool {
        let Arrival { from: node, connection, .. } = *arrival;
        if self.open.get(&node).is_none_or(|open| open.0 != connection) {
            return false;
        }
        match &arrival.parcel {
            Packet::Accepted => self.send_questions(cluster, node, connection),
            Packet::Frame { bytes, .. }
                if Question::answered_by(bytes).is_some_and(|it| Question::FIRST.contains(&it)) => {}
            _ => self.close(cluster, node),
        }
        true
    }

    /// Judges a frame that a node sends, if it answers a spot check.
    pub(crate) fn judge_response(&mut self, cluster: &mut Cluster<'_>, node: HostId, to: HostId, frame: &Bytes) {
        let Some(&(_, asked)) = self.open.get(&node).filter(|_| to == cluster.clients().examiner()) else {
            return;
        };
        let (Some(question), Some(running)) = (Question::answered_by(frame), cluster.hosts()[node].node()) else {
            return;
        };
        let judged = question.judge(frame.clone(), &state_of(running.replica(), asked));
        let what = match &judged {
            Ok(Some(id)) => ObservedEvent::ProducerId(*id),
            Ok(None) => ObservedEvent::SpotCheck { question: question.words(), wrong: None },
            Err(wrong) => ObservedEvent::SpotCheck { question: question.words(), wrong: Some(wrong) },
        };
        cluster.show(Some(node), what);
    }

    /// Closes the connection to a node. A node that has lost power would never close it.
    pub(crate) fn close(&mut self, cluster: &mut Cluster<'_>, node: HostId) {
        let Some((connection, _)) = self.open.remove(&node) else { return };
        cluster.send(cluster.clients().examiner(), Output::Close { connection });
    }

    fn send_questions(&mut self, cluster: &mut Cluster<'_>, node: HostId, connection: ConnectionId) {
        let Some(running) = cluster.hosts()[node].node() else { return };
        let (config, epoch, stream) = (running.config(), running.replica().view().epoch, &mut self.stream);
        let to =
            Receiver { id: node.0 as i32, epoch: epoch.as_i32(), cluster: &config.cluster_id, topic: &config.topic };
        let asked = Epoch(epoch.0.saturating_sub(stream.index(4) as u32));
        // Half of the checks end with the first of these questions.
        let last = Question::LAST[stream.index(2 * Question::LAST.len() - 2).saturating_sub(Question::LAST.len() - 2)];
        let frames: Vec<_> =
            Question::FIRST.into_iter().chain([last]).map(|it| it.encode(to, asked.as_i32())).collect();
        self.open.insert(node, (connection, asked));
        for frame in frames {
            cluster.send(cluster.clients().examiner(), Output::Frame { connection, frame });
        }
    }
}

fn state_of(replica: &Replica, asked: Epoch) -> NodeState {
    let (published, (epoch, end)) = (replica.published(), replica.end_of_epoch(asked));
    let offset = |offset: Option<Offset>| offset.map_or(-1, Offset::as_i64);
    NodeState {
        is_leader: published.is_leader,
        leader: published.leader.map_or(-1, |leader| leader.as_i32()),
        epoch: published.epoch.as_i32(),
        log_start: published.log_start.as_i64(),
        high_watermark: offset(published.high_watermark),
        voters: published.voters.iter().map(|voter| voter.key.id.as_i32()).collect(),
        replicas: replica.progress().iter().map(|row| (row.key.id.as_i32(), row.is_voter, offset(row.end))).collect(),
        end_of_epoch: (epoch.as_i32(), end.as_i64()),
    }
}

/// The examiner numbers its own connections far below this.
const FIRST_CONNECTION: u64 = 1 << 40;
