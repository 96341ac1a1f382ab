//! The steps about voters: goals for the operator, and disks that are formatted anew.

use crate::scenario::plan::Target;
use crate::scenario::voter_step::{Format, Verb, VoterStep};
use crate::sim::faults::enacted::nodes;
use crate::sim::operator::Goal;
use crate::sim::world::World;

impl World<'_> {
    pub(super) fn act_on_voters(&mut self, step: &VoterStep) {
        let goal = match step.verb {
            Verb::Reformat(format) => return self.reformat(step, format),
            Verb::Upgrade => {
                self.enact(|| step.clone().pack());
                return self.operator_wants(Goal::Upgrade, step.refused);
            }
            Verb::Add => Goal::Add,
            Verb::Remove => Goal::Remove,
        };
        for host in self.resolve(&step.target, &[]) {
            self.enact(|| VoterStep { target: Target::Id(host.0), ..step.clone() }.pack());
            self.operator_wants(goal(host), step.refused);
        }
    }

    fn reformat(&mut self, step: &VoterStep, format: Format) {
        let mut controllers = step.controllers.as_ref().map(|controllers| self.resolve(controllers, &[]));
        if let Some(controllers) = &mut controllers {
            controllers.sort();
            controllers.dedup();
        }
        for host in self.resolve(&step.target, &[]) {
            let done = VoterStep {
                controllers: controllers.as_deref().map(nodes),
                ..VoterStep::new(step.verb, Target::Id(host.0))
            };
            if self.try_wipe(host, done.pack()) {
                self.choose_format(host, format, controllers.clone());
            }
        }
    }
}
