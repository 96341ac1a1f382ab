//! Which nodes a step means, at the time at which it acts.

use std::collections::{BTreeMap, BTreeSet};

use crate::interpreter::HostId;
use crate::interpreter::cluster::{ClusterState, Driver};
use crate::interpreter::conditions::Conditions;
use crate::interpreter::words::named;
use crate::outcome::missed::MissCause;
use crate::scenario::script::Target;
use crate::sort::Sort;

/// The nodes that the other parts of an action or of a `let` have named. Only `any` and `rest` leave out any nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct Taken {
    for_any: BTreeSet<HostId>,
    for_rest: BTreeSet<HostId>,
    /// Whether one of those parts is a region. Then `rest` has clients, too.
    has_region: bool,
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

/// The nodes at the two ends of a pair. `earlier` are those of the pairs before it, which `rest` leaves out. If one end
/// is a single node, `any` draws another for the other end, because no node has a link with itself.
pub(super) fn resolve_pair(
    driver: &mut impl Driver,
    (one, other): &(Target, Target),
    earlier: &mut BTreeSet<HostId>,
) -> [Vec<HostId>; 2] {
    let (targets, mut ends) = ([one, other], [Vec::new(), Vec::new()]);
    for end in if turn_of(one, &Turns::new()) > turn_of(other, &Turns::new()) { [1, 0] } else { [0, 1] } {
        let for_any = if let [only] = ends[1 - end][..] { BTreeSet::from([only]) } else { BTreeSet::new() };
        let has_region = driver.progress().is_region(targets[1 - end]);
        ends[end] = resolve(driver, targets[end], &Taken { for_any, for_rest: earlier.clone(), has_region });
        earlier.extend(&ends[end]);
    }
    ends
}

/// The nodes of each group, or of each entry of a list. `any` and `rest` leave out the other groups, wherever they stand.
pub(super) fn resolve_each(driver: &mut impl Driver, targets: &[Target], taken: &Taken) -> Vec<Vec<HostId>> {
    let (mut taken, mut resolved) = (taken.clone(), vec![Vec::new(); targets.len()]);
    let mut turns = Vec::from_iter(targets.iter().map(|target| turn_of(target, &Turns::new())).zip(0..));
    turns.sort_stable();
    taken.has_region |= targets.iter().any(|target| driver.progress().is_region(target));
    for (_, index) in turns {
        resolved[index] = resolve(driver, &targets[index], &taken);
        taken.add(&resolved[index]);
    }
    resolved
}

/// The nodes of each group of a partition. A node belongs to the first group that has it.
pub(super) fn resolve_partition(driver: &mut impl Driver, targets: &[Target]) -> Vec<Vec<HostId>> {
    let (mut groups, mut earlier) = (resolve_each(driver, targets, &Taken::default()), Vec::new());
    for (group, target) in groups.iter_mut().zip(targets) {
        let twice = named_singly(driver, target).into_iter().find(|host| earlier.contains(host));
        if let Some(host) = twice {
            let node = named(&[host], driver.cluster().node_count());
            let why = format!("{node} is in two groups, and counts only in the first; `connect_only` makes a bridge");
            driver.miss(MissCause::Text, why);
        }
        group.retain(|host| !earlier.contains(host));
        earlier.extend_from_slice(group);
    }
    groups
}

/// The nodes on which an action acts. Without any, the step has missed.
pub(super) fn resolve_victims(driver: &mut impl Driver, target: &Target) -> Vec<HostId> {
    let nodes = resolve_nodes(driver, target, &Taken::default());
    expect_some(driver, nodes)
}

/// The same with the clients of the target.
pub(super) fn resolve_hosts(driver: &mut impl Driver, target: &Target) -> Vec<HostId> {
    let hosts = resolve(driver, target, &Taken::default());
    expect_some(driver, hosts)
}

fn expect_some(driver: &mut impl Driver, hosts: Vec<HostId>) -> Vec<HostId> {
    if hosts.is_empty() {
        driver.miss(MissCause::StateOfRun, "the target of the step is no node at this time".to_owned());
    }
    hosts
}

/// The nodes of a target, ascending.
pub(super) fn resolve_sorted(driver: &mut impl Driver, target: &Target) -> Vec<HostId> {
    let mut hosts = resolve_nodes(driver, target, &Taken::default());
    hosts.sort_stable();
    hosts
}

/// [`resolve`] without the clients of regions.
pub(super) fn resolve_nodes(driver: &mut impl Driver, target: &Target, taken: &Taken) -> Vec<HostId> {
    let mut hosts = resolve(driver, target, taken);
    hosts.retain(|host| host.index() < driver.cluster().node_count());
    hosts
}

/// The nodes and the clients of the workload, ascending.
pub(super) fn all_hosts(cluster: &impl ClusterState) -> Vec<HostId> {
    (0..(cluster.node_count() + cluster.client_count()) as u32).map(HostId).collect()
}

/// The hosts of a target at this time, each once, in the order of the text. A region has its nodes and its clients.
pub(super) fn resolve(driver: &mut impl Driver, target: &Target, taken: &Taken) -> Vec<HostId> {
    match target {
        Target::Any(from) => {
            let taken = &Taken { has_region: false, ..taken.clone() };
            let mut hosts = match driver.progress().is_region(from) {
                true => resolve_nodes(driver, from, taken),
                false => resolve(driver, from, taken),
            };
            hosts.retain(|host| !taken.for_any.contains(host));
            match hosts.is_empty() {
                true => hosts,
                false => vec![hosts[driver.draw(hosts.len())]],
            }
        }
        Target::Rest => {
            let cluster = driver.cluster();
            let all = if taken.has_region { all_hosts(cluster) } else { cluster.nodes().collect() };
            all.into_iter().filter(|host| !taken.for_rest.contains(host)).collect()
        }
        Target::RegionOf(of) => {
            let nodes = resolve_nodes(driver, of, taken);
            driver.progress().regions_of(&nodes)
        }
        Target::List(targets) => {
            let mut hosts = Vec::new();
            for host in resolve_each(driver, targets, taken).concat() {
                hosts.extend((!hosts.contains(&host)).then_some(host));
            }
            hosts
        }
        fixed => fixed_nodes(driver, fixed).unwrap_or_else(|| {
            let why = r#"the step finds no leader; to wait for one, add "when": {"leader": "agreed"}"#;
            driver.miss(MissCause::StateOfRun, why.to_owned());
            Vec::new()
        }),
    }
}

/// The nodes that a target has by their ids or names, and not by a word such as `voters`.
fn named_singly(driver: &impl Driver, target: &Target) -> Vec<HostId> {
    match target {
        Target::Id(_) | Target::Name(_) | Target::Leader => fixed_nodes(driver, target),
        Target::List(targets) => Some(targets.iter().flat_map(|it| named_singly(driver, it)).collect()),
        _ => None,
    }
    .unwrap_or_default()
}

fn fixed_nodes(driver: &impl Driver, target: &Target) -> Option<Vec<HostId>> {
    Conditions { cluster: driver.cluster(), progress: driver.progress() }.hosts_of(target)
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
        Target::RegionOf(of) => turn_of(of, of_names),
        Target::List(targets) => targets.iter().map(|target| turn_of(target, of_names)).max().unwrap_or(Turn::Fixed),
        Target::Name(name) => of_names.get(name.as_str()).copied().unwrap_or(Turn::Fixed),
        _ => Turn::Fixed,
    }
}
