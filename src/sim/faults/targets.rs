//! Which nodes a step means, at the time at which it acts.

use crate::scenario::script::Target;
use crate::sim::HostId;
use crate::sim::world::World;

impl World<'_> {
    /// The nodes at the two ends of a pair. `named` are those of the pairs before it, which `rest` leaves out. If one end
    /// is a single node, `any` draws another for the other end, because no node has a link with itself.
    pub(crate) fn resolve_pair(&mut self, pair: &(Target, Target), named: &mut Vec<HostId>) -> [Vec<HostId>; 2] {
        let (one, other) = pair;
        let is_any = |end: &Target| matches!(end, Target::Any(_));
        if is_any(one) && !is_any(other) && !has_rest(other) {
            let others = self.resolve_end(other, &[], named);
            let some = self.resolve_end(one, &others, named);
            return [some, others];
        }
        let some = self.resolve_end(one, &[], named);
        let others = self.resolve_end(other, &some, named);
        [some, others]
    }

    /// The nodes at one end of a pair, with those at the `opposite` end if they are known.
    fn resolve_end(&mut self, end: &Target, opposite: &[HostId], named: &mut Vec<HostId>) -> Vec<HostId> {
        let hosts = match (end, opposite) {
            _ if has_rest(end) => self.resolve(end, named),
            (Target::Any(_), [_]) => self.resolve(end, opposite),
            _ => self.resolve(end, &[]),
        };
        named.extend(&hosts);
        hosts
    }

    /// The nodes of a target at this time. `named` are those that `rest` leaves out and `any` does not draw.
    pub(crate) fn resolve(&mut self, target: &Target, named: &[HostId]) -> Vec<HostId> {
        match target {
            Target::Any(from) => {
                let mut hosts = self.resolve(from, named);
                hosts.retain(|host| !named.contains(host));
                match hosts.is_empty() {
                    true => hosts,
                    false => vec![hosts[self.faults.script.stream.index(hosts.len())]],
                }
            }
            Target::Rest => self.hosts.iter().map(|host| host.id).filter(|host| !named.contains(host)).collect(),
            Target::List(targets) => {
                let mut hosts: Vec<HostId> = Vec::new();
                for target in targets {
                    let taken: Vec<HostId> = named.iter().chain(&hosts).copied().collect();
                    let more: Vec<HostId> = self.resolve(target, &taken);
                    hosts.extend(more.into_iter().filter(|host| !taken.contains(host) || !named.contains(host)));
                }
                hosts.dedup();
                hosts
            }
            Target::Leader if self.hosts.leader().is_none() => {
                self.recorder.fault(self.now, None, || "the step finds no leader, because no node leads".to_owned());
                Vec::new()
            }
            exact => self.cluster().resolve_exactly(exact),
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
