//! The faults of a recorded run, as actions that the steps of a scenario can repeat.
//!
//! Faults that links and disks draw for themselves are not among them: no action has these effects.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Moment, Target};
use crate::sim::HostId;
use crate::sim::client_hosts::ClientHosts;
use crate::sim::cluster::Cluster;
use crate::time::Instant;
use crate::trace::recorder::Trace;

/// An action, and the time at which it was carried out. Its targets are ids.
pub type TimedAction = (Instant, Action);

/// The actions so far, if the run is recorded.
#[derive(Debug, Default)]
pub struct Enacted {
    actions: Option<Vec<TimedAction>>,
    /// Nodes that were asked to stop. No action says yet when they start again.
    stopped: BTreeSet<u32>,
}

impl Enacted {
    /// An empty list, which is only filled in a recorded run.
    pub fn new(trace: Trace) -> Enacted {
        Enacted { actions: (trace == Trace::Recorded).then(Vec::new), stopped: BTreeSet::new() }
    }

    /// All actions, in order.
    pub(crate) fn actions(&self) -> &[TimedAction] {
        self.actions.as_deref().unwrap_or_default()
    }

    /// Records an action that was given at this time. One that has waited for its moment goes before the later ones.
    pub(super) fn record(&mut self, at: Instant, action: Action) {
        let Some(actions) = &mut self.actions else { return };
        match action {
            Action::Shutdown { target: Target::Id(id), .. } => _ = self.stopped.insert(id),
            Action::Restart(Target::Id(id)) => _ = self.stopped.remove(&id),
            _ => {}
        }
        actions.insert(actions.partition_point(|(earlier, _)| *earlier <= at), (at, action));
    }

    /// The faults are over. Random ones end with them, so no step that repeats such a fault may last longer.
    pub(super) fn end_at(&mut self, now: Instant) {
        for (at, action) in self.actions.iter_mut().flatten() {
            let lasting = match action {
                Action::Timed { lasting, .. } | Action::Pause { lasting, .. } => lasting,
                Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } => &mut impairment.lasting,
                _ => continue,
            };
            *lasting = lasting.map(|lasting| lasting.min(now.since(*at)));
        }
    }

    /// Records the start of a node that was asked to stop. After other faults the actions themselves say when nodes start.
    pub(crate) fn record_restart(&mut self, now: Instant, host: HostId) {
        if self.stopped.contains(&host.0) {
            self.record(now, Action::Restart(Target::Id(host.0)));
        }
    }
}

impl Cluster<'_> {
    /// Records a step that is no fault: a goal of the operator.
    pub(crate) fn record_step(&mut self, action: Action) {
        self.faults.enacted.record(self.now, action);
    }
}

/// A cut of these links: one action for those between nodes, and one for those between nodes and clients.
pub(super) fn of_cuts(
    links: &[(HostId, HostId)],
    nodes: usize,
    clients: ClientHosts,
    lasting: Option<Duration>,
) -> Vec<Action> {
    let (nodes, clients) = (nodes as u32, clients.operator_number() as u32);
    // A step cannot name the operator by a number.
    let links = links.iter().map(|(from, to)| (from.0, to.0)).filter(|(from, to)| *from.max(to) < nodes + clients);
    let (between_nodes, of_clients): (BTreeSet<_>, BTreeSet<_>) = links.partition(|(from, to)| *from.max(to) < nodes);
    let between_nodes = (!between_nodes.is_empty()).then(|| of_cut(&between_nodes, nodes, lasting));
    let of_clients = (!of_clients.is_empty()).then(|| of_clients_cut(&of_clients, nodes, clients, lasting));
    between_nodes.into_iter().chain(of_clients).collect()
}

/// These hosts as a target. The clients come after `node_count` nodes.
pub(super) fn nodes_or_clients(hosts: &[HostId], node_count: usize) -> Target {
    let target = |host: &HostId| match host.0.checked_sub(node_count as u32) {
        Some(client) => Target::Clients(vec![client]),
        None => Target::Id(host.0),
    };
    Target::List(hosts.iter().map(target).collect())
}

/// A kill or a power loss.
pub(crate) fn of_crash(kind: Fault, host: HostId, lasting: Option<Duration>) -> Action {
    let target = Target::Id(host.0);
    timed(if kind == Fault::Power { Action::Crash(target) } else { Action::Kill(target) }, lasting)
}

/// The death of a node in its next recovery.
pub(crate) fn dies_in_recovery(kind: Fault, host: HostId) -> Action {
    let action = Box::new(of_crash(kind, host, None));
    Action::Timed { action, during: Some(Moment::Recovery), lasting: None }
}

/// An action whose effect ends after a time, if one is given.
pub(crate) fn timed(action: Action, lasting: Option<Duration>) -> Action {
    match lasting {
        None => action,
        Some(_) => Action::Timed { action: Box::new(action), during: None, lasting },
    }
}

/// A wrong clock: by how many milliseconds, or parts per million.
pub(crate) fn of_clock(kind: Fault, host: HostId, by: i64) -> Action {
    let impairment = Impairment { kind, by: (by, by), odds: (1, 1), lasting: None };
    Action::Impair { impairment, nodes: Target::Id(host.0) }
}

/// A cut of these links, in the fewest words.
fn of_cut(links: &BTreeSet<(u32, u32)>, hosts: u32, lasting: Option<Duration>) -> Action {
    let is_mutual = links.iter().all(|&(from, to)| links.contains(&(to, from)));
    let mut ends: BTreeMap<u32, Vec<HostId>> = BTreeMap::new();
    for (from, to) in links.iter().copied().filter(|(from, to)| !is_mutual || from < to) {
        ends.entry(from).or_default().push(HostId(to));
    }
    let ids = |ids: &dyn Fn(u32) -> bool| -> Vec<HostId> { (0..hosts).filter(|id| ids(*id)).map(HostId).collect() };
    // If the cut divides all nodes, these are the sides of the first node and of the others.
    let others = ids(&|id| links.contains(&(0, id)));
    let side = ids(&|id| !links.contains(&(0, id)));
    let crosses = |(from, to): &(u32, u32)| others.contains(&HostId(*from)) != others.contains(&HostId(*to));
    let is_partition = is_mutual && links.iter().all(crosses) && links.len() == 2 * side.len() * others.len();
    let action = match (is_partition, &side[..], &others[..]) {
        (true, [one], _) | (true, _, [one]) => Action::Isolate(Target::Id(one.0)),
        (true, ..) => Action::Partition(vec![nodes(&side), nodes(&others)]),
        (false, ..) => {
            let is_same = ends.values().all(|to| ends.values().next() == Some(to));
            let pairs = match (is_same, ends.values().next()) {
                (true, Some(to)) => vec![(nodes(&ends.keys().copied().map(HostId).collect::<Vec<_>>()), nodes(to))],
                _ => ends.into_iter().map(|(from, to)| (Target::Id(from), nodes(&to))).collect(),
            };
            if is_mutual { Action::Cut(pairs) } else { Action::CutOneWay(pairs) }
        }
    };
    timed(action, lasting)
}

/// A cut of these links between nodes and clients. Clients that are cut off from the same nodes stand together.
fn of_clients_cut(links: &BTreeSet<(u32, u32)>, nodes: u32, clients: u32, lasting: Option<Duration>) -> Action {
    let is_mutual = links.iter().all(|&(from, to)| links.contains(&(to, from)));
    let ends = |is_meant: &dyn Fn(u32, u32) -> bool| {
        let mut clients_by_nodes: BTreeMap<Vec<HostId>, Vec<u32>> = BTreeMap::new();
        for client in 0..clients {
            let cut_off: Vec<HostId> = (0..nodes).filter(|&node| is_meant(nodes + client, node)).map(HostId).collect();
            if !cut_off.is_empty() {
                clients_by_nodes.entry(cut_off).or_default().push(client);
            }
        }
        clients_by_nodes.into_iter().map(|(ids, numbers)| {
            let is_all = numbers.len() == clients as usize;
            (Target::Clients(if is_all { Vec::new() } else { numbers }), self::nodes(&ids))
        })
    };
    let to_nodes = ends(&|client, node| links.contains(&(client, node)));
    let action = match is_mutual {
        true => Action::Cut(to_nodes.collect()),
        false => {
            let to_clients = ends(&|client, node| links.contains(&(node, client)));
            Action::CutOneWay(to_nodes.chain(to_clients.map(|(clients, nodes)| (nodes, clients))).collect())
        }
    };
    timed(action, lasting)
}

/// These nodes by their ids.
pub(crate) fn nodes(hosts: &[HostId]) -> Target {
    match hosts {
        [one] => Target::Id(one.0),
        several => Target::List(several.iter().map(|host| Target::Id(host.0)).collect()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(links: &[(u32, u32)]) -> String {
        let links = links.iter().copied().collect();
        crate::scenario::write::action(&of_cut(&links, 4, Some(Duration::from_secs(1)))).to_line()
    }

    #[test]
    fn cuts_are_written_in_the_fewest_words() {
        let mutual = |pairs: &[(u32, u32)]| cut(&pairs.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect::<Vec<_>>());
        assert_eq!(mutual(&[(0, 2), (1, 2), (2, 3)]), r#"{"isolate": 2, "lasting": "1s"}"#);
        assert_eq!(mutual(&[(0, 1), (0, 2), (3, 1), (3, 2)]), r#"{"partition": [[0, 3], [1, 2]], "lasting": "1s"}"#);
        assert_eq!(
            mutual(&[(0, 1), (0, 2), (1, 2), (1, 3)]),
            r#"{"cut": [[0, [1, 2]], [1, [2, 3]]], "lasting": "1s"}"#
        );
        assert_eq!(cut(&[(0, 3), (1, 3)]), r#"{"cut_one_way": [[[0, 1], 3]], "lasting": "1s"}"#);
    }

    #[test]
    fn clients_that_are_cut_off_from_the_same_nodes_stand_together() {
        // Three nodes, 0 to 2, and the clients 0 to 2, which are the hosts 3 to 5.
        let cut = |links: &[(u32, u32)]| {
            let action = of_clients_cut(&links.iter().copied().collect(), 3, 3, None);
            crate::scenario::write::action(&action).to_line()
        };
        assert_eq!(cut(&[(3, 1), (1, 3), (4, 1), (1, 4), (5, 1), (1, 5)]), r#"{"cut": [["clients", 1]]}"#);
        assert_eq!(
            cut(&[(3, 0), (0, 3), (4, 1), (1, 4), (5, 0), (0, 5)]),
            r#"{"cut": [[{"clients": [0, 2]}, 0], [{"clients": [1]}, 1]]}"#
        );
        assert_eq!(cut(&[(0, 4), (2, 4)]), r#"{"cut_one_way": [[[0, 2], {"clients": [1]}]]}"#);
    }
}
