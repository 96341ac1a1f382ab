//! The account of a run that makes no progress: the state of each node, and the requests that it repeats.

use crate::check::Details;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::story::beliefs::{self, Belief};
use crate::report::story::logs::{self, NodeLog};
use crate::report::story::past::Past;
use crate::report::story::{loops, threads};
use crate::sort::Sort;
use crate::text::plain::rounded;
use crate::trace::states::{Purpose, Wait};
use crate::trace::{Place, words};

/// A node or a client, with sentences that follow its name.
pub(crate) type Waiter = (String, Vec<String>);

/// The waits that explain a violation. A trace has those at the end of the run, which say nothing about earlier connections.
pub(crate) fn of_violation(past: &Past<'_>, details: &Details) -> Vec<Waiter> {
    if loops::connections(past, details).is_some() { Vec::new() } else { of(past) }
}

/// The nodes and clients that wait, and then their threads.
pub(super) fn of(past: &Past<'_>) -> Vec<Waiter> {
    [of_nodes(past), threads::of_run(&past.states.dumps, past.trace[past.last()].place)].concat()
}

/// Every node, and the first and the last client that wait. Empty unless a property about progress is violated.
fn of_nodes(past: &Past<'_>) -> Vec<Waiter> {
    let logs = logs::at(past, past.last());
    let shows_raft = !logs.is_empty() && past.states.brokers.is_empty();
    let has_blocked = past.states.waits.iter().any(|wait| wait.purpose == Purpose::BlockedTasks);
    if !crate::check::is_liveness(past.violation().property) || !shows_raft && !has_blocked {
        return Vec::new();
    }
    let beliefs = beliefs::of(past, past.last());
    let has_leader = beliefs.iter().any(|belief| belief.role == RoleKind::Leader.name());
    let nodes = beliefs.iter().map(|belief| {
        let own = state(belief, logs.get(&belief.node), has_leader);
        let place = Place::Node(belief.node);
        (words::place(place), [own].into_iter().chain(cycle(past, belief.node)).chain(requests(past, place)).collect())
    });
    let mut clients = Vec::from_iter(past.states.waits.iter().map(|wait| wait.from));
    clients.retain(|place| matches!(place, Place::Client(_)));
    clients.dedup();
    let clients = clients.into_iter().map(|client| (words::place(client), requests(past, client)));
    let mut clients = clients.filter(|(_, requests)| !requests.is_empty());
    // The operator has the last number.
    nodes.chain(clients.next()).chain(clients.next_back()).collect()
}

/// `is follower of n2 in epoch 3, with the voters n1 n2`.
fn state(belief: &Belief, log: Option<&NodeLog>, has_leader: bool) -> String {
    let Some(role) = RoleKind::ALL.into_iter().find(|role| role.name() == belief.role) else {
        return format!("is {}", belief.role);
    };
    let leader = belief.leader.filter(|_| role == RoleKind::Follower).map(|leader| format!(" of n{leader}"));
    let epoch = belief.epoch.map(|epoch| format!(" in epoch {epoch}"));
    let voters = log.and_then(NodeLog::voters_in_words).map(|voters| format!(", with the voters {voters}"));
    let is_observer = log.and_then(|log| log.voters).is_some_and(|(counted, _)| !counted.contains(belief.node));
    let outside = is_observer.then_some(match role {
        RoleKind::Follower | RoleKind::Unattached if !has_leader => "; it does not campaign, because it is no voter",
        _ => "; it is no voter",
    });
    let vote = belief.vote.filter(|_| !has_leader).map(|candidate| format!(", and has voted for n{candidate}"));
    let parts = [leader, epoch, voters, vote, outside.map(str::to_owned)];
    format!("is {}{}", belief.role, parts.into_iter().flatten().collect::<String>())
}

/// The roles through which a node goes again and again, if it has done so lately.
fn cycle(past: &Past<'_>, node: u32) -> Option<String> {
    // Each role, the newest first, with its event and the reason that the node has noted just before.
    let (mut roles, mut reason) = (Vec::new(), None);
    for (row, _, note) in past.notes().filter(|(_, of, _)| *of == node) {
        match note {
            Note::Became { role, .. } => roles.push((*role, row, reason.take())),
            Note::CheckQuorumFailed { .. } => reason = Some(words::note(note)),
            _ => {}
        }
    }
    roles.dedup_by_key(|(role, ..)| *role);
    roles.reverse();
    let rounds = |length: usize| {
        roles.iter().zip(roles.iter().skip(length)).take_while(|(one, other)| one.0 == other.0).count() / length + 1
    };
    let (length, rounds) =
        (2..=CYCLE_ROLES_MAX).map(|length| (length, rounds(length))).find(|(_, n)| *n >= ROUNDS_MIN)?;
    let at = |index: usize| past.trace[roles[index].1].at;
    let every = at(0).since(at(length * (rounds - 1))) / (rounds as u32 - 1);
    let named = roles[..length].iter().rev().map(|(role, _, reason)| match reason {
        Some(reason) => format!("{} ({reason})", role.name()),
        None => role.name().to_owned(),
    });
    let is_current = past.trace[past.last()].at.since(at(0)) <= every * 2;
    is_current.then(|| {
        format!("has been {}, {rounds} times, every {:?}", Vec::from_iter(named).join(", then "), rounded(every))
    })
}

/// A sentence for each group of blocked tasks, and for each request of a node or client. Receivers that react alike share one.
fn requests(past: &Past<'_>, from: Place) -> Vec<String> {
    let now = past.trace[past.last()].at;
    let own = past.states.waits.iter().filter(|wait| wait.from == from);
    let (blocked, mut waits): (Vec<_>, Vec<_>) = own.partition(|wait| wait.purpose == Purpose::BlockedTasks);
    waits.sort_stable_by_key(|wait| std::cmp::Reverse(wait.sent_at));
    // A request that is not repeated belongs to an earlier role, unless it is the last one.
    let newest = waits.first().map(|wait| wait.sent_at);
    let is_current = |wait: &&Wait| wait.every.is_some_and(|every| now.since(wait.sent_at) <= every * 3);
    waits.retain(|wait| is_current(wait) || Some(wait.sent_at) == newest);
    let key = |wait: &&'_ Wait| (wait.purpose, wait.request.clone(), wait.reaction.clone());
    waits.sort_stable_by_key(|wait| (key(wait), wait.to));
    let sentence = |alike: &[&Wait]| {
        let (wait, to) = (alike[0], Vec::from_iter(alike.iter().map(|wait| words::place(wait.to))).join(" "));
        let request = match wait.purpose {
            Purpose::Connection => format!("connects to {}", wait.request),
            Purpose::PreVote => format!("asks {to} for a pre-vote ({})", wait.request),
            Purpose::Vote => format!("asks {to} for a vote ({})", wait.request),
            Purpose::Other | Purpose::Message => format!("sends {to} {}", wait.request),
            Purpose::BlockedTasks => return format!("has {}", wait.request),
        };
        let when = match wait.every.filter(|_| is_current(&wait)) {
            Some(every) => format!(" every {:?}", rounded(every)),
            None => format!(", last {:?} ago", rounded(now.since(wait.sent_at))),
        };
        match (wait.to, alike.len()) {
            _ if wait.reaction.is_empty() => format!("{request}{when}"),
            (Place::World, _) => format!("{request}{when}; no node {}", wait.reaction),
            (_, 1) => format!("{request}{when}; {to} {}", wait.reaction),
            _ => format!("{request}{when}; each {}", wait.reaction),
        }
    };
    let requests = waits.chunk_by(|one, other| key(one) == key(other)).take(REQUESTS_MAX);
    blocked.chunks(1).chain(requests).map(sentence).collect()
}

/// A lone voter that resigns goes through five roles.
const CYCLE_ROLES_MAX: usize = 8;
const ROUNDS_MIN: usize = 3;

/// The most sentences about the requests of one node.
const REQUESTS_MAX: usize = 4;
