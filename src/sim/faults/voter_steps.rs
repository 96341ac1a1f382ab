//! The steps about voters: goals for the operator, and disks that are formatted anew.

use crate::scenario::script::{Action, Format, Target};
use crate::sim::HostId;
use crate::sim::drivers::operator::Goal;
use crate::sim::faults::enacted::nodes;
use crate::sim::world::World;
use crate::sort::Sort;

impl World<'_> {
    /// Gives the operator a goal for each of these nodes.
    pub(super) fn give_goals(&mut self, target: &Target, goal: fn(HostId) -> Goal, refused: Option<i16>) {
        for host in self.resolve(target, &[]) {
            self.give_goal(goal(host), refused);
        }
    }

    /// Gives the operator a goal, and records it as a step.
    pub(crate) fn give_goal(&mut self, goal: Goal, refused: Option<i16>) {
        self.faults.enacted.record(self.now, || match goal {
            Goal::Add(node) => Action::AddVoter { nodes: Target::Id(node.0), refused },
            Goal::Remove(node) => Action::RemoveVoter { nodes: Target::Id(node.0), refused },
            Goal::Admit(_) => unreachable!("only the end of the faults gives this goal"),
            Goal::Upgrade => Action::UpgradeQuorum { refused },
        });
        self.operator_wants(goal, refused);
    }

    pub(super) fn reformat(&mut self, target: &Target, format: Format, controllers: Option<&Target>) {
        let mut controllers = controllers.map(|controllers| self.resolve(controllers, &[]));
        if let Some(controllers) = &mut controllers {
            controllers.sort_stable();
            controllers.dedup();
        }
        for host in self.resolve(target, &[]) {
            let done =
                Action::Reformat { nodes: Target::Id(host.0), format, controllers: controllers.as_deref().map(nodes) };
            if self.try_wipe(host, done) {
                self.hosts[host].choose_format(&self.plan, format, controllers.clone());
            }
        }
    }
}
