//! The links and processes of a run with `tight_bounds`, and the bounds that follow from its timeouts.

use crate::check::event::ObservedEvent;
use crate::check::reach::{Bounds, Nodes, Reach};
use crate::sim::HostId;
use crate::sim::drivers::ending::limits::{delay_max, prompt};
use crate::sim::foreign::declared::Promise;
use crate::sim::world::World;

impl World<'_> {
    /// Shows the judge the present faults, unless slow links or disks could cause timeouts by themselves.
    pub(crate) fn show_reach(&mut self) {
        let settings = &self.plan.settings;
        let is_fast = || settings.latency.1.max(settings.sync.1).max(settings.read.1) <= delay_max(settings);
        if !(self.plan.dense.tight_bounds
            && self.plan.has_only_cuts_and_stops()
            && self.ending.settle.is_restful
            && is_fast())
        {
            return;
        }
        let select = |holds: &dyn Fn(HostId) -> bool| -> Nodes {
            self.roster.nodes().filter(|&node| holds(node)).fold(0, |all, node| all | 1 << node.0)
        };
        let is_member = |node: HostId| !self.membership.has_joins() || self.roster.is_voter(node);
        let runs = |node: HostId| is_member(node) && self.hosts[node].view().is_some();
        let receivers = |from| select(&|to| runs(from) && runs(to) && (from == to || !self.network.is_cut(from, to)));
        let is_undisturbed = self.roster.nodes().all(is_member) || self.all_promise(Promise::HarmlessRemoval);
        let is_settled = is_undisturbed && self.voters_are_settled();
        let reach = Reach {
            receivers: self.roster.nodes().map(receivers).collect(),
            starts: self.hosts.iter().map(|host| host.starts).collect(),
            members: select(&is_member),
            voters: select(&|node| is_settled && self.roster.is_voter(node)),
            bounds: self.bounds(),
        };
        self.run_judge.show(&self.hosts, self.now, None, ObservedEvent::Reach(&reach));
    }

    /// The first voter that misses the leader may be refused by those that have not yet, and asks again after an election timer.
    fn bounds(&self) -> Bounds {
        let (settings, slack) = (&self.plan.settings, prompt(&self.plan) + self.foreign_nodes.rounding());
        let (election, fetch, request) = (settings.election_timeout, settings.fetch_timeout, settings.request_timeout);
        let contact = request + election * 3 + slack;
        if self.foreign_nodes.keeps_kafkas_timers() {
            return Bounds {
                contact,
                // A node that is refused follows its old leader for another fetch timeout.
                campaign: fetch * 2 + election * 2 + settings.election_backoff_max + slack,
                step_down: Some(fetch * 3 / 2),
                has_pre_vote: settings.old_voters == 0 && self.plan.upgrade.is_none(),
            };
        }
        Bounds {
            contact,
            // Other cores draw a timer of up to three timeouts, and may need nearly two of them to miss the leader.
            campaign: election * 8 + slack,
            step_down: self.all_promise(Promise::LeaderStepsDown).then_some(election * 3),
            has_pre_vote: self.all_promise(Promise::HarmlessIsolation),
        }
    }

    /// Whether the cores of all nodes make this promise in this run.
    pub(crate) fn all_promise(&self, promise: Promise) -> bool {
        self.roster.nodes().all(|node| self.foreign_nodes.promises(&self.plan, node, promise))
    }
}
