//! The links and processes of a run with `tight_bounds`, and the bounds that follow from its timeouts.

use crate::check::event::ObservedEvent;
use crate::check::reach::{Bounds, Nodes, Reach};
use crate::sim::HostId;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::operator::Operator;
use crate::sim::limits::{delay_max, fetch_timeout_max, prompt};

/// Shows the judge the present faults, unless slow links or disks could cause timeouts by themselves.
pub(super) fn show_reach(cluster: &mut Cluster<'_>, operator: Option<&Operator>) {
    let settings = &cluster.plan().shortest_settings();
    let is_fast = || settings.latency.1.max(settings.sync.1).max(settings.read.1) <= delay_max(settings);
    if !(cluster.plan().dense.tight_bounds && cluster.plan().has_only_cuts_and_stops() && is_fast()) {
        return;
    }
    let select = |holds: &dyn Fn(HostId) -> bool| -> Nodes {
        cluster.roster().nodes().filter(|&node| holds(node)).fold(0, |all, node| all | 1 << node.0)
    };
    let is_member = |node: HostId| !cluster.membership().has_joins() || cluster.roster().is_voter(node);
    let runs = |node: HostId| is_member(node) && cluster.hosts()[node].view().is_some();
    let receivers = |from| select(&|to| runs(from) && runs(to) && (from == to || !cluster.network().is_cut(from, to)));
    let is_undisturbed = cluster.roster().nodes().all(is_member)
        || cluster.cores().all_promise(cluster.plan(), Promise::HarmlessRemoval);
    let is_settled = is_undisturbed && operator.is_none_or(|operator| operator.voters_are_settled(cluster));
    let reach = Reach {
        receivers: cluster.roster().nodes().map(receivers).collect(),
        starts: cluster.hosts().iter().map(|host| host.starts).collect(),
        members: select(&is_member),
        voters: select(&|node| is_settled && cluster.roster().is_voter(node)),
        bounds: bounds(cluster),
    };
    cluster.show(None, ObservedEvent::Reach(&reach));
}

/// The first voter that misses the leader may be refused by those that have not yet, and asks again after an election timer.
fn bounds(cluster: &Cluster<'_>) -> Bounds {
    let (settings, slack) = (&cluster.plan().settings, prompt(cluster.plan()) + cluster.cores().rounding());
    let (election, fetch, request) =
        (settings.election_timeout, fetch_timeout_max(cluster.plan()), settings.request_timeout);
    let contact = request + election * 3 + slack;
    if cluster.cores().keeps_kafkas_timers() {
        return Bounds {
            contact,
            // A node that is refused follows its old leader for another fetch timeout.
            campaign: fetch * 2 + election * 2 + settings.election_backoff_max + slack,
            step_down: Some(fetch * 3 / 2),
            has_pre_vote: settings.old_voters == 0 && cluster.plan().upgrade.is_none(),
        };
    }
    Bounds {
        contact,
        // Other cores draw a timer of up to three timeouts, and may need nearly two of them to miss the leader.
        campaign: election * 8 + slack,
        step_down: cluster.cores().all_promise(cluster.plan(), Promise::LeaderStepsDown).then_some(election * 3),
        has_pre_vote: cluster.cores().all_promise(cluster.plan(), Promise::HarmlessIsolation),
    }
}
