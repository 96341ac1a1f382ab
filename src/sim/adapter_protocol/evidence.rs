//! The evidence that another core provides to the judge, and the promises that it makes.

use std::time::Duration;

use crate::check::core_step::Promises;
use crate::check::{Allowances, Evidence};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::core::Core;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Fact, Format, Hello, Operation, Reads};
use crate::sim::roster::Roster;

impl ForeignNodes<'_> {
    /// The rules that the features of a node's core relax.
    pub(crate) fn allowances(&self, plan: &Plan, host: HostId) -> Allowances {
        Allowances {
            separate_vote_writes: self.has_feature(host, Feature::SeparateVoteWrites),
            resumed_leadership: self.has_feature(host, Feature::ResumedLeadership),
            no_ops: self.has_feature(host, Feature::NoOps),
            task_stalls: self.has_feature(host, Feature::TaskStalls),
            habits: self.habits(plan, host),
            is_warned: self.are_plain_raft(),
            has_got_disk_error: false,
        }
    }

    /// The promises of a node's core that are judged during the faults, by the messages that reach the node.
    pub(crate) fn standing_promises(&self, plan: &Plan, host: HostId) -> Promises {
        let makes = |promise| self.evidence.has(Evidence::MESSAGES) && self.promises(plan, host, promise);
        let timeouts = plan.settings.election_timeout * 3 + self.rounding();
        // Kafka restarts its timer of 1.5 fetch timeouts when a majority has fetched since the last restart.
        let of_kafka = self.keeps_kafkas_timers().then(|| plan.settings.fetch_timeout * 3 + self.rounding());
        Promises {
            steps_down_within: of_kafka.or(makes(Promise::LeaderStepsDown).then_some(timeouts)),
            handover_ends_within: makes(Promise::HandoverGivesUp).then_some(timeouts),
            caught_up_successor: makes(Promise::CaughtUpSuccessor),
            confirmed_reads: makes(Promise::ConfirmedReads),
            prompt_reads: makes(Promise::PromptReads),
            applies_before_campaign: makes(Promise::AppliesBeforeCampaign),
            adopts_epochs: makes(Promise::AdoptsEpochs),
            proved_commits: makes(Promise::ProvedCommits),
            limits: self.core(host).map(|it| it.declared.limits(plan, &self.core_text(plan, host))).unwrap_or_default(),
        }
    }

    /// Whether the node has another core, which makes this promise with the settings of this run. An upgrade must keep it.
    pub(crate) fn promises(&self, plan: &Plan, host: HostId, promise: Promise) -> bool {
        let first = plan.cores.get(&host.0).map_or("", String::as_str);
        let texts = [first, plan.upgrade.as_ref().map_or("", |upgrade| &upgrade.to)];
        let mut cores = self.cores_of(host).zip(texts).peekable();
        cores.peek().is_some() && cores.all(|(core, text)| core.declared.promises(promise, plan, text))
    }

    /// Whether all nodes hold their elections as KIP-595 says. Other cores count only with the election timeout.
    pub(crate) fn keeps_kafkas_timers(&self) -> bool {
        self.evidence.has(Evidence::ELECTIONS | Evidence::WIRE)
    }

    /// The time that another core may need on top of each limit, or be early by: its clock counts milliseconds.
    pub(crate) fn rounding(&self) -> Duration {
        if self.has_any() { ROUNDING } else { Duration::ZERO }
    }

    /// Whether clients may read the end of the log although messages travel as datagrams.
    pub(crate) fn has_datagram_reads(&self, plan: &Plan) -> bool {
        let evidence = self.evidence;
        plan.datagram
            && !evidence.has(Evidence::WIRE)
            && evidence.has(Evidence::READS)
            && self.all_promise(plan, Promise::DatagramReads)
    }

    /// Whether the cores of all nodes make this promise in this run.
    pub(crate) fn all_promise(&self, plan: &Plan, promise: Promise) -> bool {
        Roster::initial(plan).members().all(|node| self.promises(plan, node, promise))
    }

    /// Whether the observers are members, and not spare nodes.
    pub(crate) fn has_fixed_observers(&self) -> bool {
        self.has_feature(HostId(0), Feature::FixedObservers)
    }

    /// Whether the nodes are whole servers, and the core of this node or client has the feature.
    pub(crate) fn is_server_with(&self, host: HostId, feature: Feature) -> bool {
        self.evidence.is_of_server() && self.has_feature(host, feature)
    }

    /// Whether the core of this node or client has the feature.
    pub(crate) fn has_streams(&self, host: HostId) -> bool {
        self.is_server_with(host, Feature::Streams)
    }

    pub(crate) fn have_flow_control(&self, ends: [HostId; 2]) -> bool {
        ends.into_iter().all(|host| self.has_feature(host, Feature::FlowControl))
    }
}

/// The evidence that a core provides, from its description of itself.
pub(super) fn evidence_of(hello: &Hello) -> Evidence {
    let facts = [
        (Fact::Role, Evidence::ROLE),
        (Fact::Epoch, Evidence::EPOCH),
        (Fact::Leader, Evidence::LEADER),
        (Fact::Vote, Evidence::VOTE),
        (Fact::HighWatermark, Evidence::HIGH_WATERMARK),
        (Fact::LogEnd, Evidence::LOG_END),
    ];
    let has = |operation| hello.operations.contains(&operation);
    let has_clients = has(Operation::Append) && has(Operation::Read);
    let rest = [
        (hello.files == Format::Kafka, Evidence::FILES),
        (hello.wire == Format::Kafka, Evidence::WIRE),
        (has_clients, Evidence::CLIENTS),
        (has_clients && hello.reads == Reads::Linearizable, Evidence::READS),
    ];
    let facts = facts.into_iter().map(|(fact, evidence)| (hello.view.contains(&fact), evidence));
    let shown = facts.chain(rest).filter(|(is_shown, _)| *is_shown);
    shown.fold(Evidence::NONE, |all, (_, evidence)| all | evidence)
}

/// The same, with the evidence that comes with its features and promises.
pub(super) fn all_evidence_of(core: &Core) -> Evidence {
    let topics = if core.has(Feature::Topics) { Evidence::TOPICS } else { Evidence::NONE };
    if core.has(Feature::KeyValues) {
        return Evidence::KEYS | topics | if core.has(Feature::Watches) { Evidence::WATCHES } else { Evidence::NONE };
    }
    if core.has(Feature::Server) {
        return Evidence::SERVER | topics;
    }
    let Hello { wire, files, observers, .. } = *core.hello();
    // The judge could not compare such entries with the batches of another core in the same quorum.
    let has_entries = core.has(Feature::Entries) && (wire, files) == (Format::Opaque, Format::Opaque);
    let of_drills = Evidence::HANDOVER | Evidence::ISOLATION | Evidence::STEP_DOWN;
    let features = [
        (core.has(Feature::Recovery), Evidence::RECOVERY),
        (core.has(Feature::Listener), Evidence::LISTENER),
        (core.has(Feature::Elections), Evidence::ELECTIONS),
        (core.has(Feature::Elections) && wire == Format::Kafka, of_drills),
        (has_entries, Evidence::LOG | Evidence::RECOVERY | Evidence::LISTENER),
        (core.has(Feature::Snapshots), Evidence::SNAPSHOTS),
        (core.has(Feature::Members) && observers, Evidence::MEMBERS),
        (core.has(Feature::Labels), Evidence::MESSAGES),
    ];
    let promises = Promise::ALL.map(|promise| (core.declared.may_promise(promise), promise.evidence()));
    let shown = features.into_iter().chain(promises).filter(|(is_shown, _)| *is_shown);
    shown.fold(evidence_of(core.hello()), |all, (_, evidence)| all | evidence)
}

/// Whether the evidence has a fact of a view that some property uses.
pub(crate) fn has_facts(shown: Evidence) -> bool {
    shown & (Evidence::VIEW | Evidence::VOTE) != Evidence::NONE
}

/// A millisecond for each step and each sync of an election.
const ROUNDING: Duration = Duration::from_millis(20);
