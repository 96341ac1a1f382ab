//! Which nodes a step means, at the time at which it acts.

use std::collections::{BTreeMap, BTreeSet};

use crate::outcome::missed::MissCause;
use crate::scenario::script::Target;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::script::script::Script;
use crate::sort::Sort;

/// The nodes that the other parts of an action or of a `let` have named. Only `any` and `rest` leave out any nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Taken {
    for_any: BTreeSet<HostId>,
    for_rest: BTreeSet<HostId>,
}

/// The order in which targets get their nodes, because the later ones leave out the nodes of the earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Turn {
    Fixed,
    Any,
    Rest,
}

/// The turn of each name.
pub(super) type Turns<'a> = BTreeMap<&'a str, Turn>;

impl Taken {
    /// Both `any` and `rest` leave out these nodes.
    pub fn all(hosts: &[HostId]) -> Taken {
        let mut taken = Taken::default();
        taken.add(hosts);
        taken
    }

    /// The same for further nodes.
    pub fn add(&mut self, hosts: &[HostId]) {
        self.for_any.extend(hosts);
        self.for_rest.extend(hosts);
    }
}

impl Script {
    /// The nodes at the two ends of a pair. `named` are those of the pairs before it, which `rest` leaves out. If one end
    /// is a single node, `any` draws another for the other end, because no node has a link with itself.
    pub(crate) fn resolve_pair(
        &mut self,
        cluster: &mut Cluster<'_>,
        (one, other): &(Target, Target),
        named: &mut BTreeSet<HostId>,
    ) -> [Vec<HostId>; 2] {
        let (targets, mut ends) = ([one, other], [Vec::new(), Vec::new()]);
        for end in if turn_of(one, &Turns::new()) > turn_of(other, &Turns::new()) { [1, 0] } else { [0, 1] } {
            let for_any = if let [only] = ends[1 - end][..] { BTreeSet::from([only]) } else { BTreeSet::new() };
            ends[end] = self.resolve(cluster, targets[end], &Taken { for_any, for_rest: named.clone() });
            named.extend(&ends[end]);
        }
        ends
    }

    /// The nodes of each group, or of each entry of a list. `any` and `rest` leave out the other groups, wherever they stand.
    pub(crate) fn resolve_each(
        &mut self,
        cluster: &mut Cluster<'_>,
        targets: &[Target],
        taken: &Taken,
    ) -> Vec<Vec<HostId>> {
        let (mut taken, mut resolved) = (taken.clone(), vec![Vec::new(); targets.len()]);
        let mut turns = Vec::from_iter(targets.iter().map(|target| turn_of(target, &Turns::new())).zip(0..));
        turns.sort_stable();
        for (_, index) in turns {
            resolved[index] = self.resolve(cluster, &targets[index], &taken);
            taken.add(&resolved[index]);
        }
        resolved
    }

    /// The nodes of each group of a partition. A node belongs to the first group that has it.
    pub(crate) fn resolve_partition(&mut self, cluster: &mut Cluster<'_>, targets: &[Target]) -> Vec<Vec<HostId>> {
        let (mut groups, mut earlier) = (self.resolve_each(cluster, targets, &Taken::default()), Vec::new());
        for (group, target) in groups.iter_mut().zip(targets) {
            let twice = self.named_singly(cluster, target).into_iter().find(|host| earlier.contains(host));
            if let Some(host) = twice {
                let node = cluster.hosts().named(&[host]);
                let why =
                    format!("{node} is in two groups, and counts only in the first; `connect_only` makes a bridge");
                self.miss(cluster, MissCause::Text, why);
            }
            group.retain(|host| !earlier.contains(host));
            earlier.extend_from_slice(group);
        }
        groups
    }

    /// The nodes on which an action acts. Without any, the step has missed.
    pub(crate) fn resolve_victims(&mut self, cluster: &mut Cluster<'_>, target: &Target) -> Vec<HostId> {
        let hosts = self.resolve(cluster, target, &Taken::default());
        if hosts.is_empty() {
            self.miss(cluster, MissCause::StateOfRun, "the target of the step is no node at this time".to_owned());
        }
        hosts
    }

    /// The nodes of a target, ascending.
    pub(crate) fn resolve_sorted(&mut self, cluster: &mut Cluster<'_>, target: &Target) -> Vec<HostId> {
        let mut hosts = self.resolve(cluster, target, &Taken::default());
        hosts.sort_stable();
        hosts
    }

    /// The nodes of a target at this time, each once, in the order of the text.
    pub(crate) fn resolve(&mut self, cluster: &mut Cluster<'_>, target: &Target, taken: &Taken) -> Vec<HostId> {
        match target {
            Target::Any(from) => {
                let mut hosts = self.resolve(cluster, from, taken);
                hosts.retain(|host| !taken.for_any.contains(host));
                match hosts.is_empty() {
                    true => hosts,
                    false => vec![hosts[self.stream.index(hosts.len())]],
                }
            }
            Target::Rest => cluster.roster().nodes().filter(|host| !taken.for_rest.contains(host)).collect(),
            Target::List(targets) => {
                let mut hosts = Vec::new();
                for host in self.resolve_each(cluster, targets, taken).concat() {
                    hosts.extend((!hosts.contains(&host)).then_some(host));
                }
                hosts
            }
            fixed => self.conditions(cluster).nodes_of(fixed).unwrap_or_else(|| {
                let why = r#"the step finds no leader; to wait for one, add "when": {"leader": "agreed"}"#;
                self.miss(cluster, MissCause::StateOfRun, why.to_owned());
                Vec::new()
            }),
        }
    }

    /// The nodes that a target has by their ids or names, and not by a word such as `voters`.
    fn named_singly(&self, cluster: &Cluster<'_>, target: &Target) -> Vec<HostId> {
        match target {
            Target::Id(_) | Target::Name(_) | Target::Leader => self.conditions(cluster).nodes_of(target),
            Target::List(targets) => Some(targets.iter().flat_map(|it| self.named_singly(cluster, it)).collect()),
            _ => None,
        }
        .unwrap_or_default()
    }
}

/// Whether a target depends on nodes that have a name already. `before` are the names before it in the same `let`.
pub fn leaves_out_named(target: &Target, before: &[(String, Target)]) -> bool {
    turn_of(target, &turns_of(before)) != Turn::Fixed
}

/// The turn of each name of a `let`. A target with an earlier name of the same `let` gets its nodes after that name.
pub(super) fn turns_of(bind: &[(String, Target)]) -> Turns<'_> {
    let mut turns = Turns::new();
    for (name, target) in bind {
        turns.insert(name, turn_of(target, &turns));
    }
    turns
}

fn turn_of(target: &Target, of_names: &Turns<'_>) -> Turn {
    match target {
        Target::Rest => Turn::Rest,
        Target::Any(from) => turn_of(from, of_names).max(Turn::Any),
        Target::List(targets) => targets.iter().map(|target| turn_of(target, of_names)).max().unwrap_or(Turn::Fixed),
        Target::Name(name) => of_names.get(name.as_str()).copied().unwrap_or(Turn::Fixed),
        _ => Turn::Fixed,
    }
}
