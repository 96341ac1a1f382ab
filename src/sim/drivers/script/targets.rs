//! Which nodes a step means, at the time at which it acts.

use crate::scenario::script::Target;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::script::script::Script;
use crate::sort::Sort;

impl Script {
    /// The nodes at the two ends of a pair. `named` are those of the pairs before it, which `rest` leaves out. If one end
    /// is a single node, `any` draws another for the other end, because no node has a link with itself.
    pub(crate) fn resolve_pair(
        &mut self,
        cluster: &mut Cluster<'_>,
        pair: &(Target, Target),
        named: &mut Vec<HostId>,
    ) -> [Vec<HostId>; 2] {
        let (one, other) = pair;
        let is_any = |end: &Target| matches!(end, Target::Any(_));
        if (has_rest(one) || is_any(one) && !is_any(other)) && !has_rest(other) {
            let others = self.resolve_end(cluster, other, &[], named);
            let some = self.resolve_end(cluster, one, &others, named);
            return [some, others];
        }
        let some = self.resolve_end(cluster, one, &[], named);
        let others = self.resolve_end(cluster, other, &some, named);
        [some, others]
    }

    /// The nodes of each group of a partition. A node belongs to the first group that names it. `any` chooses among the
    /// nodes that are left then, and `rest` takes the others, wherever they stand.
    pub(crate) fn resolve_groups(&mut self, cluster: &mut Cluster<'_>, groups: &[Target]) -> Vec<Vec<HostId>> {
        let (mut named, mut resolved) = (Vec::new(), vec![Vec::new(); groups.len()]);
        let mut turns = Vec::from_iter(groups.iter().enumerate());
        turns.sort_stable_by_key(|(_, group)| (has_rest(group), leaves_out_named(group, &[])));
        for (index, group) in turns {
            let mut hosts = self.resolve(cluster, group, &named);
            hosts.retain(|host| !named.contains(host));
            named.extend(&hosts);
            resolved[index] = hosts;
        }
        resolved
    }

    /// The nodes on which an action acts. Without any, the step has missed.
    pub(crate) fn resolve_victims(&mut self, cluster: &mut Cluster<'_>, target: &Target) -> Vec<HostId> {
        let hosts = self.resolve(cluster, target, &[]);
        if hosts.is_empty() {
            self.miss(cluster, "the target of the step is no node at this time".to_owned());
        }
        hosts
    }

    /// The nodes of a target, ascending.
    pub(crate) fn resolve_sorted(&mut self, cluster: &mut Cluster<'_>, target: &Target) -> Vec<HostId> {
        let mut hosts = self.resolve(cluster, target, &[]);
        hosts.sort_stable();
        hosts.dedup();
        hosts
    }

    /// The nodes at one end of a pair, with those at the `opposite` end if they are known.
    fn resolve_end(
        &mut self,
        cluster: &mut Cluster<'_>,
        end: &Target,
        opposite: &[HostId],
        named: &mut Vec<HostId>,
    ) -> Vec<HostId> {
        let hosts = match (end, opposite) {
            _ if has_rest(end) => self.resolve(cluster, end, named),
            (Target::Any(_), [_]) => self.resolve(cluster, end, opposite),
            _ => self.resolve(cluster, end, &[]),
        };
        named.extend(&hosts);
        hosts
    }

    /// The nodes of a target at this time. `named` are those that `rest` leaves out and `any` does not draw.
    pub(crate) fn resolve(&mut self, cluster: &mut Cluster<'_>, target: &Target, named: &[HostId]) -> Vec<HostId> {
        match target {
            Target::Any(from) => {
                let mut hosts = self.resolve(cluster, from, named);
                hosts.retain(|host| !named.contains(host));
                match hosts.is_empty() {
                    true => hosts,
                    false => vec![hosts[self.stream.index(hosts.len())]],
                }
            }
            Target::Rest => cluster.hosts().iter().map(|host| host.id).filter(|host| !named.contains(host)).collect(),
            Target::List(targets) => {
                let mut hosts: Vec<HostId> = Vec::new();
                for target in targets {
                    let taken: Vec<HostId> = named.iter().chain(&hosts).copied().collect();
                    let more: Vec<HostId> = self.resolve(cluster, target, &taken);
                    hosts.extend(more.into_iter().filter(|host| !taken.contains(host) || !named.contains(host)));
                }
                hosts.dedup();
                hosts
            }
            Target::Leader if self.conditions(cluster).leader().is_none() => {
                self.miss(cluster, "the step finds no leader, because no node leads".to_owned());
                Vec::new()
            }
            exact => self.conditions(cluster).resolve_exactly(exact),
        }
    }
}

/// Whether a target depends on nodes that have a name already. `before` are the names before it in the same `let`.
pub fn leaves_out_named(target: &Target, before: &[(String, Target)]) -> bool {
    match target {
        Target::Any(_) | Target::Rest => true,
        Target::List(targets) => targets.iter().any(|target| leaves_out_named(target, before)),
        // A second name for the same nodes gets them after the first one.
        Target::Name(name) => {
            (0..before.len()).any(|at| before[at].0 == *name && leaves_out_named(&before[at].1, &before[..at]))
        }
        _ => false,
    }
}

/// Whether a target has the word `rest` in it.
fn has_rest(target: &Target) -> bool {
    match target {
        Target::Rest => true,
        Target::List(targets) => targets.iter().any(has_rest),
        Target::Any(from) => has_rest(from),
        _ => false,
    }
}
