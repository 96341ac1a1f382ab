//! The requests of the operator for its goals, one at a time, each on a connection of its own.

use std::time::Duration;

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::client::Output;
use crate::client::quorum_info::{self, QuorumInfo, Versions};
use crate::client::voter_changes::{ChangeRequest, ChangeResponse};
use crate::ids::{DirectoryId, ReplicaId, ReplicaKey};
use crate::outcome::missed::MissCause;
use crate::protocol::errors::{self, NONE, REQUEST_TIMED_OUT};
use crate::protocol::{ConnectionId, Frame};
use crate::raft::message::{ChangeError, VoterChange};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::operator::{Call, Goal, Operator, Wish};
use crate::sim::hosts::Hosts;
use crate::sim::hosts::addresses::{at_host, for_clients};
use crate::sim::hosts::config::client_listener;
use crate::sim::net::{Arrival, Packet};
use crate::sim::scheduled::Timer;
use crate::trace::event::Act;

/// The next step towards a goal, by a leader's description.
#[derive(Debug)]
enum Need {
    Nothing,
    /// The leader shows the change, which is not committed.
    Commit,
    Request(ChangeRequest),
}

impl Operator {
    /// The change of the request under way.
    pub(crate) fn asked_change(&self) -> Option<VoterChange> {
        let (request, _) = self.call.as_ref()?.change.as_ref()?;
        Some(change_of(request))
    }

    /// Draws a goal, gives up the call under way, or begins the next one, whichever is due.
    pub(crate) fn on_timer(&mut self, cluster: &mut Cluster<'_>) {
        self.draw_goal(cluster);
        let (now, leader, changes_members) =
            (cluster.now(), cluster.hosts().leader(), cluster.membership().changes_members());
        if self.due != Some(now) {
            return;
        }
        self.due = None;
        if changes_members {
            self.change_members(cluster);
        } else if cluster.cores().evidence.is_of_server() {
            self.change_server_members(cluster);
        } else if self.call.is_some() {
            self.end_call(cluster, None);
        } else if !self.wishes.is_empty() {
            let to = self.next_node.or(leader).unwrap_or(HostId(0));
            self.begin_call(cluster, to, None);
        }
    }

    /// Handles a packet for the operator's host.
    pub(crate) fn on_packet(&mut self, cluster: &mut Cluster<'_>, arrival: Arrival) {
        let Arrival { host, connection, parcel, .. } = arrival;
        let Some(call) = self.call.as_mut().filter(|call| call.connection == connection) else { return };
        match parcel {
            Packet::Syn | Packet::Window { .. } => {}
            Packet::Accepted => {
                call.is_sent = true;
                let frame = match &call.change {
                    Some((request, _)) => request.encode(None, cluster.plan().settings.request_timeout),
                    None => Frame::of(quorum_info::ask_quorum(Versions::WITH_DIRECTORIES)),
                };
                cluster.send(host, Output::Frame { connection, frame });
            }
            Packet::Frame { bytes, .. } => self.end_call(cluster, Some(bytes)),
            Packet::Closed => self.end_call(cluster, None),
        }
    }

    /// Sets the time until the next call, or until the end of the one under way.
    pub(super) fn wake_after(&mut self, cluster: &mut Cluster<'_>, wait: impl FnOnce(&Plan) -> Duration) {
        let at = cluster.now() + wait(cluster.plan());
        self.due = Some(at);
        cluster.set_timer(at, Timer::Operator);
    }

    fn begin_call(&mut self, cluster: &mut Cluster<'_>, to: HostId, change: Option<(ChangeRequest, Option<usize>)>) {
        // A leader may wait for a new voter and then for the commit, and a follower for that leader.
        let patience = cluster.plan().settings.request_timeout * if change.is_some() { 3 } else { 1 };
        let (host, connection) = (self.host, ConnectionId(ConnectionId::FIRST_OUTBOUND.0 + self.calls));
        self.calls += 1;
        self.call = Some(Call { connection, to, change, is_sent: false });
        let endpoint = for_clients(cluster.plan(), to, client_listener(cluster.plan(), to));
        cluster.send(host, Output::Connect { connection, endpoint });
        self.wake_after(cluster, |_| patience);
    }

    /// Ends the call under way, with its response or without one.
    fn end_call(&mut self, cluster: &mut Cluster<'_>, response: Option<Bytes>) {
        let Some(Call { connection, to, change, is_sent }) = self.call.take() else { return };
        let (host, nodes) = (self.host, cluster.hosts().len() as u32);
        let other = HostId((to.0 + 1) % nodes);
        match (&change, &response) {
            (Some(_), Some(_)) => {}
            (None, Some(frame)) => {
                let named = quorum_info::read_leader(Versions::WITH_DIRECTORIES, frame.clone()).ok();
                let leader = named.and_then(|(leader, _)| u32::try_from(leader?).ok()).filter(|&id| id < nodes);
                self.next_node = Some(leader.map_or(other, HostId));
            }
            (_, None) => self.next_node = Some(other),
        }
        cluster.send(host, Output::Close { connection });
        self.wake_after(cluster, pause_between_calls);
        match (change, response) {
            (Some((request, place)), response) if is_sent => {
                self.on_outcome(cluster, to, (&request, place), response.and_then(|frame| request.read(&frame).ok()));
            }
            (None, Some(frame)) => match quorum_info::read_quorum(Versions::WITH_DIRECTORIES, frame) {
                Ok(quorum) => self.on_described(cluster, to, quorum),
                Err(_) => self.on_not_described(cluster, to, other),
            },
            _ => {}
        }
    }

    fn on_described(&mut self, cluster: &mut Cluster<'_>, leader: HostId, quorum: QuorumInfo) {
        self.act_by(cluster, leader, &quorum);
        self.described = Some(quorum);
    }

    /// A new leader describes nothing before its first commit. So that changes reach it then, the operator sometimes goes by the
    /// last description.
    fn on_not_described(&mut self, cluster: &mut Cluster<'_>, from: HostId, other: HostId) {
        let (leader, is_ours) = (cluster.hosts().leader(), cluster.cores().hello(from).is_none());
        // A leader that has resigned may still name itself. Kafka's error always names node 0.
        self.next_node = self.next_node.filter(|next| is_ours && *next != from).or(Some(other));
        let is_mistake = self.wishes.front().is_some_and(|wish| wish.refusal.is_some());
        if let Some(leader) = leader.filter(|_| !is_mistake && self.receivers.chance(1, 3))
            && let Some(quorum) = self.described.take()
        {
            self.act_by(cluster, leader, &quorum);
        }
    }

    fn act_by(&mut self, cluster: &mut Cluster<'_>, leader: HostId, quorum: &QuorumInfo) {
        let (Some(first), second) = (self.wishes.front().copied(), self.wishes.get(1).copied()) else { return };
        match self.need(cluster, first, quorum) {
            Need::Nothing => {
                cluster.note(|| first.goal.remark("has reached its goal to"));
                self.end_wish(cluster, 0);
            }
            Need::Request(request) if self.may_ask(cluster, first, &request, quorum) => {
                self.ask_for(cluster, leader, request, 0)
            }
            Need::Request(_) if matches!(first.goal, Goal::Remove(_)) => {
                let why = format!("the operator does not {}: too few sound voters would remain", first.goal);
                self.drop_goal(cluster, MissCause::StateOfRun, why);
            }
            Need::Request(_) => {}
            Need::Commit => {
                let is_apart = |second: &Wish| second.goal.node() != first.goal.node() && second.refusal.is_none();
                if let Some(second) = second.filter(is_apart)
                    && let Need::Request(request) = self.need(cluster, second, quorum)
                    && self.may_ask(cluster, second, &request, quorum)
                {
                    self.ask_for(cluster, leader, request, 1);
                }
            }
        }
    }

    fn need(&self, cluster: &Cluster<'_>, wish: Wish, quorum: &QuorumInfo) -> Need {
        let Some(node) = wish.goal.node() else {
            let is_reached = wish.refusal.is_none() && cluster.membership().is_dynamic();
            return if is_reached { Need::Nothing } else { Need::Request(UPGRADE) };
        };
        let (id, key) = (ReplicaId(node.0), cluster.hosts()[node].key());
        let row = quorum.voters.iter().find(|row| row.id == id.as_i32());
        let shown = row.map(|row| match row.directory {
            directory if directory == [0; 16] => key,
            directory => ReplicaKey { id, directory: Some(DirectoryId(directory)) },
        });
        let committed = cluster.membership().committed.iter().copied().find(|voter| voter.id == id);
        // The tool reads the node's file. A cure may correct that of another core, so there the operator names the right host.
        let (host, has_cores) = (&cluster.hosts()[node], cluster.cores().has_any());
        let named = |listener| if has_cores { at_host(&host.addresses.listens_at, listener) } else { listener };
        let add = || ChangeRequest::Add {
            key,
            listeners: host.config(cluster.plan()).advertised.into_iter().map(named).collect(),
        };
        match (wish.goal, shown) {
            (Goal::Add(_), _) if wish.refusal.is_some() => Need::Request(add()),
            (_, shown) if wish.refusal.is_some() => Need::Request(ChangeRequest::Remove { key: shown.unwrap_or(key) }),
            (Goal::Add(_), None) => Need::Request(add()),
            (_, Some(shown)) if shown != key || wish.goal == Goal::Remove(node) => {
                Need::Request(ChangeRequest::Remove { key: shown })
            }
            _ if committed == shown || !cluster.membership().is_dynamic() => Need::Nothing,
            _ => Need::Commit,
        }
    }

    fn may_ask(&self, cluster: &Cluster<'_>, wish: Wish, request: &ChangeRequest, quorum: &QuorumInfo) -> bool {
        let is_last = quorum.voters.len() == 1 && matches!(request, ChangeRequest::Remove { .. });
        wish.refusal.is_some() || (!is_last && Budget::of(cluster, Some(self)).may_change_voters(&change_of(request)))
    }

    /// A third of the requests go to any node of kraftbed's own, which forwards them.
    fn ask_for(&mut self, cluster: &mut Cluster<'_>, leader: HostId, request: ChangeRequest, place: usize) {
        let is_ours = |node: &HostId| cluster.cores().hello(*node).is_none();
        // Kafka's controller serves UpdateFeatures, and its Raft core does not.
        let may_forward = request != UPGRADE || is_ours(&leader);
        let others: Vec<HostId> = cluster.roster().nodes().filter(|node| may_forward && is_ours(node)).collect();
        let forwards = !others.is_empty() && self.wishes[place].refusal.is_none() && self.receivers.chance(1, 3);
        let to = if forwards { others[self.receivers.index(others.len())] } else { leader };
        let slip = self.wishes[place].refusal.is_none().then(|| self.draw_slip(cluster, &request)).flatten();
        let (request, place) = slip.map_or((request, Some(place)), |slip| (slip, None));
        let what = in_words(&request, place, cluster.hosts());
        cluster.note(|| Act::remark([to.0], format!("the operator asks n{} to {what}", to.0)));
        self.begin_call(cluster, to, Some((request, place)));
    }

    fn on_outcome(
        &mut self,
        cluster: &mut Cluster<'_>,
        from: HostId,
        (request, place): (&ChangeRequest, Option<usize>),
        response: Option<ChangeResponse>,
    ) {
        let (what, node) = (in_words(request, place, cluster.hosts()), from.0);
        let words = || match &response {
            None => format!("the operator gets no answer from n{node} to its request to {what}"),
            Some(ChangeResponse { error: NONE, .. }) => format!("the operator's request to {what} succeeds at n{node}"),
            Some(ChangeResponse { error, message }) => {
                let reason = message.as_ref().map_or(String::new(), |message| format!(": {message}"));
                format!("the operator's request to {what} ends at n{node} with {}{reason}", errors::describe(*error))
            }
        };
        cluster.note(|| Act::remark([node], words()));
        let error = response.map_or(REQUEST_TIMED_OUT, |response| response.error);
        let Some(place) = place else { return };
        let Some(wish) = self.wishes.get_mut(place) else { return };
        wish.last_error = Some(error);
        let is_unknown = ChangeError::leaves_outcome_open(error);
        match (wish.refusal, wish.goal, request) {
            (Some(REQUEST_TIMED_OUT), ..) if is_unknown => self.end_wish(cluster, place),
            (Some(expected), ..) if !is_unknown || error == expected => {
                let what = ObservedEvent::MistakeAnswered { change: &change_of(request), expected, error };
                cluster.show(Some(from), what);
                self.end_wish(cluster, place);
            }
            // Kafka answers an upgrade before it is committed, so only the next description ends that goal.
            (None, Goal::Add(_), ChangeRequest::Add { .. }) | (None, Goal::Remove(_), _) if error == NONE => {
                self.end_wish(cluster, place);
            }
            _ => {}
        }
    }

    pub(crate) fn end_wish(&mut self, cluster: &mut Cluster<'_>, place: usize) {
        self.wishes.remove(place);
        self.joins.on_goal_ended();
        self.next_node = None;
        self.progressed_at = cluster.now();
        self.wake_after(cluster, |_| Duration::ZERO);
    }
}

fn in_words(request: &ChangeRequest, place: Option<usize>, hosts: &Hosts) -> String {
    match request {
        ChangeRequest::Add { key, .. } if place.is_none() => format!("add n{} with a wrong directory id", key.id),
        ChangeRequest::Remove { key } if place.is_none() => format!("remove n{} with a wrong directory id", key.id),
        ChangeRequest::Upgrade { is_dry_run: true, .. } => "upgrade the quorum, as a dry run".to_owned(),
        ChangeRequest::Add { key, .. } => Goal::Add(HostId(key.id.0)).to_string(),
        ChangeRequest::Remove { key } if *key == hosts.present_key(*key) => Goal::Remove(HostId(key.id.0)).to_string(),
        ChangeRequest::Remove { key } => format!("remove the dead key of n{}", key.id),
        ChangeRequest::Upgrade { .. } => Goal::Upgrade.to_string(),
    }
}

fn change_of(request: &ChangeRequest) -> VoterChange {
    match request.clone() {
        ChangeRequest::Add { key, listeners } => VoterChange::Add { key, listeners, waits_for_commit: true },
        ChangeRequest::Remove { key } => VoterChange::Remove { key },
        ChangeRequest::Upgrade { level, is_dry_run } => VoterChange::Upgrade { level, is_dry_run },
    }
}

pub(super) fn pause_between_calls(plan: &Plan) -> Duration {
    (plan.settings.fetch_timeout / 16).max(PAUSE_MIN)
}

const UPGRADE: ChangeRequest = ChangeRequest::Upgrade { level: 1, is_dry_run: false };

/// The shortest pause between two attempts.
const PAUSE_MIN: Duration = Duration::from_millis(10);
