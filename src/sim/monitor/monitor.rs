//! The state of the monitor.

use crate::check::event::ObservedEvent;
use crate::check::server_event::ServerEvent;
use crate::check::{Ledger, Violation};
use crate::interpreter::demands::Leaders;
use crate::node::wire::names::Names;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::{Decider, Stream};
use crate::sim::hosts::config::node_config;
use crate::sim::monitor::ClusterView;
use crate::sim::monitor::attempts::Attempts;
use crate::sim::monitor::busy_loops::Activity;
use crate::sim::monitor::change_frames::ArrivedChange;
use crate::sim::monitor::coverage::Coverage;
use crate::sim::monitor::deliveries::FrameTimes;
use crate::sim::monitor::exchanges::Exchanges;
use crate::sim::monitor::history::History;
use crate::sim::monitor::labels::Claims;
use crate::sim::monitor::logs::RecordedLog;
use crate::sim::monitor::nodes::WatchedNode;
use crate::sim::monitor::peer_requests::PeerRequests;
use crate::sim::monitor::quorum::WatchedQuorum;
use crate::sim::monitor::replay::Replay;
use crate::sim::monitor::run_digest::RunDigest;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::upkeep::Upkeep;
use crate::sim::roster::Roster;
use crate::trace::recorder::{Recorder, Trace};

/// Watches a cluster, judges it, and records its run.
#[derive(Debug)]
pub(crate) struct Monitor {
    pub(super) run_judge: RunJudge,
    pub(super) recorder: Recorder,
    pub(super) digest: RunDigest,
    pub(super) coverage: Coverage,
    pub(super) leaders: Leaders,
    pub(super) exchanges: Exchanges,
    /// A demand that whole servers have missed. It waits for their audit.
    pub(super) missed_demand: Option<Violation>,
    pub(super) history: History,
    pub(super) attempts: Attempts,
    pub(super) quorum: WatchedQuorum,
    pub(super) upkeep: Upkeep,
    pub(super) peer_requests: PeerRequests,
    /// [`Plan::varies_addresses`], which reads all steps.
    pub(super) varies_addresses: bool,
    pub(super) arrived_changes: Vec<ArrivedChange>,
    pub(super) claims: Claims,
    pub(super) frame_times: FrameTimes,
    pub(super) replay: Replay,
    /// Draws the audits, and the looks at files.
    pub(super) audits: Stream,
    pub(super) nodes: Vec<WatchedNode>,
    /// By node.
    pub(super) logs: Vec<RecordedLog>,
}

impl Monitor {
    /// A monitor that has seen nothing.
    pub fn new(plan: &Plan, decider: &Decider, trace: Trace) -> Monitor {
        let roster = Roster::initial(plan);
        Monitor {
            run_judge: RunJudge::of(plan),
            recorder: Recorder::new(trace),
            digest: RunDigest::new(),
            coverage: Coverage::default(),
            leaders: Leaders::default(),
            exchanges: Exchanges::default(),
            missed_demand: None,
            history: History::default(),
            attempts: Attempts::new(plan),
            quorum: WatchedQuorum::new(plan),
            upkeep: Upkeep::default(),
            varies_addresses: plan.varies_addresses(),
            peer_requests: PeerRequests::new(Names::of(&node_config(plan, &plan.settings, HostId(0)))),
            arrived_changes: Vec::new(),
            claims: Claims::new(),
            frame_times: FrameTimes::default(),
            replay: Replay::default(),
            audits: decider.stream("audit"),
            nodes: roster.nodes().map(|_| WatchedNode::default()).collect(),
            logs: roster.nodes().map(|_| RecordedLog::default()).collect(),
        }
    }

    /// Shows the judge an event of a whole server, with the history so far.
    pub fn show_server(&mut self, cluster: &ClusterView<'_>, host: Option<HostId>, event: ServerEvent<'_>) {
        let what = ObservedEvent::Server { event: &event, history: self.history.operations() };
        self.run_judge.show(cluster, host, what);
    }

    /// The state of a node in the search for busy loops.
    pub fn activity(&mut self, host: HostId) -> &mut Activity {
        &mut self.nodes[host.index()].activity
    }

    /// The records that the judge knows to be committed, and the voters of each node.
    pub fn ledger(&self) -> &Ledger {
        self.run_judge.ledger()
    }

    /// The operations of all clients so far.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// The work on snapshots and cleaning since the end of the faults.
    pub fn upkeep(&self) -> &Upkeep {
        &self.upkeep
    }

    /// The number of requests between replicas that were delivered and not answered.
    pub fn waiting_requests(&self) -> usize {
        self.peer_requests.waiting()
    }

    /// The judge, and its verdict so far.
    pub fn run_judge(&self) -> &RunJudge {
        &self.run_judge
    }

    /// The judge, to show it an event or to end the run.
    pub fn run_judge_mut(&mut self) -> &mut RunJudge {
        &mut self.run_judge
    }

    /// The trace so far.
    pub fn recorder(&self) -> &Recorder {
        &self.recorder
    }

    /// The digest of the events so far.
    pub fn digest(&self) -> &RunDigest {
        &self.digest
    }

    /// The digest, to add an event.
    pub fn digest_mut(&mut self) -> &mut RunDigest {
        &mut self.digest
    }

    /// The marks that the run has reached.
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// The marks, to count one.
    pub fn coverage_mut(&mut self) -> &mut Coverage {
        &mut self.coverage
    }

    /// The leaders so far.
    pub fn leaders(&self) -> &Leaders {
        &self.leaders
    }

    /// The leaders, to end the count of elections.
    pub fn leaders_mut(&mut self) -> &mut Leaders {
        &mut self.leaders
    }

    /// The history, to add facts about its operations.
    pub fn history_mut(&mut self) -> &mut History {
        &mut self.history
    }

    /// The times that the clients saw, to add one.
    pub fn attempts_mut(&mut self) -> &mut Attempts {
        &mut self.attempts
    }
}
