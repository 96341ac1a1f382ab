//! Drills: one request to a quiet cluster, or one fault in it, with a known correct reaction.
//!
//! Every run that reaches its calm period ends with a drill, drawn from its seed:
//! - the leader is asked to *resign*, or to *stop*: its successor must take over at once;
//! - one follower is *cut off* from all other nodes for two fetch timeouts: no other node may change. With a core that has its
//!   own timers it may be cut off from the leader alone, so that the others get its requests for votes;
//! - the leader is *cut off* from all other voters: it must resign, and the others must elect another.
//!
//! Clients can reach every node during a drill. Meanwhile the examiner sends requests that must succeed, and requests
//! that must be refused. Afterwards links are healed, a stopped node starts again, and the cluster must become quiet
//! again. Then the examiner asks the leader, which may be another one, about the time before the drill. If the scenario
//! has slow reads, one more request then searches a log whose disk is slow again.
//!
//! Another core is drilled if it has the feature `elections` or makes the drill's promise, and only with faults that it can take. It
//! has no examiner. A leader that promises a prompt handover may get an append just before it resigns.

use std::time::Duration;

use crate::check::event::ObservedEvent;
use crate::check::{Drill, Evidence, Handover};
use crate::examiner::ProbeSet;
use crate::ids::Epoch;
use crate::raft::RoleKind;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::decide::{Decider, Stream};
use crate::sim::drivers::ending::Ending;
use crate::sim::hosts::PlannedRestart;
use crate::sim::limits::{Clocks, SLOW_READ, by_any_clock, fetch_timeout_max, prompt};
use crate::time::Instant;
use crate::trace::event::{Act, Deed};

/// The drill of a run, and its progress.
#[derive(Debug)]
pub struct Drills {
    stream: Stream,
    stage: Stage,
    /// Whether the examiner has begun its last requests.
    is_examined: bool,
    /// Whether reads take [`SLOW_READ`], for the examiner's very last request.
    reads_slowly: bool,
    /// The leader, if a follower is cut off from it alone.
    cut_only_from: Option<HostId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// No drill has begun.
    Before,
    /// A node is cut off, at the latest until this time. `led` is the epoch that it led.
    Cut { node: HostId, until: Instant, led: Option<Epoch> },
    /// The drill is over, and the cluster must become quiet again.
    Over { since: Instant },
}

/// The drills. The first is the neutral draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Resign,
    Stop,
    CutFollower,
    CutLeader,
}

/// The fault with which a drill begins.
#[derive(Debug)]
pub(crate) struct DrillFault {
    /// Its event in the trace.
    pub what: Act,
    pub effect: Effect,
    /// The requests that the examiner sends meanwhile.
    pub probes: Option<ProbeSet>,
}

impl Drills {
    /// No drill has begun.
    pub fn new(decider: &Decider) -> Drills {
        Drills {
            stream: decider.stream("drills"),
            stage: Stage::Before,
            is_examined: false,
            reads_slowly: false,
            cut_only_from: None,
        }
    }

    /// Whether the drill has begun, so that later changes are its effects.
    pub fn have_begun(&self) -> bool {
        self.stage != Stage::Before
    }

    /// The end of the drill.
    pub fn over_since(&self) -> Option<Instant> {
        match self.stage {
            Stage::Over { since } => Some(since),
            Stage::Before | Stage::Cut { .. } => None,
        }
    }

    /// The limit for an answer. A leader that is cut off refuses requests only when it resigns.
    pub(crate) fn answer_limit(&self, plan: &Plan) -> Duration {
        match self.stage {
            Stage::Cut { led: Some(_), .. } => resigns_within(plan) + prompt(plan),
            _ if self.reads_slowly => SLOW_READ * 2 + prompt(plan),
            _ => prompt(plan),
        }
    }
}

impl ForeignNodes<'_> {
    /// The limit for a new leader, if the followers must notice the loss of the old one by themselves.
    fn elected_within(&self, plan: &Plan) -> Duration {
        let settings = &plan.settings;
        let rounds = match self.has_any() {
            // KIP-595 lets a candidate that has lost back off. Without a pre-vote, votes are also split more often.
            true => (settings.election_timeout * 2 + settings.election_backoff_max) * ELECTIONS * 2,
            false => settings.election_timeout * 2 * ELECTIONS,
        };
        by_any_clock(fetch_timeout_max(plan) + rounds, Clocks::Slow, plan) + prompt(plan)
    }
}

impl Ending {
    /// Draws a drill, tells the judge of it, and returns its fault. A single voter has no other node to cut off or to lead next.
    pub(crate) fn draw_drill(&mut self, cluster: &mut Cluster<'_>, leader: HostId) -> Option<DrillFault> {
        self.drills.stage = Stage::Over { since: cluster.now() };
        cluster.monitor_mut().leaders_mut().stop_counting();
        let epoch = cluster.hosts()[leader].view().filter(|_| cluster.cores().evidence.has(Evidence::VIEW))?.epoch;
        let kinds: &[Kind] = match cluster.roster().voters().len() {
            1 => return None,
            2 => &[Kind::Resign, Kind::Stop],
            // Without a pre-vote, a follower that is cut off begins new epochs.
            _ if cluster.plan().settings.old_voters > 0 => &[Kind::Resign, Kind::Stop, Kind::CutLeader],
            _ => &[Kind::Resign, Kind::Stop, Kind::CutFollower, Kind::CutLeader],
        };
        let kinds: Vec<Kind> = kinds.iter().copied().filter(|&kind| self.can_drill(cluster, kind)).collect();
        if kinds.is_empty() {
            return None;
        }
        Some(match kinds[self.drills.stream.index(kinds.len())] {
            Kind::Resign => {
                self.maybe_leave_followers_behind(cluster, leader);
                self.hand_over(cluster, leader, epoch, None)
            }
            Kind::Stop => {
                let within = cluster.plan().settings.fetch_timeout * 2;
                self.hand_over(cluster, leader, epoch, Some(within))
            }
            Kind::CutFollower => self.cut_off_follower(cluster, leader),
            Kind::CutLeader => self.cut_off_leader(cluster, leader, epoch),
        })
    }

    /// Whether the cores of all nodes can take this drill.
    fn can_drill(&self, cluster: &Cluster<'_>, kind: Kind) -> bool {
        let (fault, promise) = match kind {
            Kind::Resign => (Fault::Resign, Promise::PromptHandover),
            Kind::Stop => (Fault::Shutdown, Promise::PromptHandover),
            Kind::CutFollower => (Fault::Isolate, Promise::HarmlessIsolation),
            Kind::CutLeader => (Fault::Isolate, Promise::LeaderStepsDown),
        };
        let core = |host| cluster.cores().hello(host).map(|hello| (&hello.name, &hello.version));
        let is_promised =
            |host| cluster.cores().keeps_kafkas_timers() || cluster.cores().promises(cluster.plan(), host, promise);
        let takes = |host| core(host).is_none() || cluster.cores().can_take(host, fault) && is_promised(host);
        // KIP-996 lets a follower campaign without a pre-vote when it meets a voter of an older version.
        let is_uniform = cluster.roster().nodes().all(|host| core(host) == core(HostId(0)));
        cluster.roster().nodes().all(takes) && (is_uniform || kind != Kind::CutFollower)
    }

    /// In half of the cases, gives an append to a leader that promises a prompt handover. Its successor must then get that record first.
    fn maybe_leave_followers_behind(&mut self, cluster: &mut Cluster<'_>, leader: HostId) {
        let has_clients = cluster.cores().evidence.has(Evidence::CLIENTS);
        if has_clients
            && cluster.cores().promises(cluster.plan(), leader, Promise::PromptHandover)
            && self.drills.stream.chance(1, 2)
        {
            cluster.note(|| Act::remark_on(leader.0, "gets an append, just before it resigns"));
            cluster.request_of_core(leader, OwnRequest::Append);
        }
    }

    /// Asks the leader to resign, or to stop within a time.
    fn hand_over(
        &mut self,
        cluster: &mut Cluster<'_>,
        leader: HostId,
        epoch: Epoch,
        stop_within: Option<Duration>,
    ) -> DrillFault {
        let settings = &cluster.plan().settings;
        // The second successor waits this long, each later one twice as long as the one before.
        let backoff_max = cluster.plan().shortest_settings().election_backoff_max;
        let second_waits = backoff_max / 2u32.pow(cluster.roster().voters().len() as u32 - 2);
        // A leader that resigns and does not stop ends its epoch after an election timeout, and campaigns as well.
        let others_wait = match stop_within {
            Some(_) => second_waits,
            None => second_waits.min(cluster.hosts()[leader].settings.election_timeout),
        };
        // A successor may have restarted since the leader last sent it a request. The first message on the old connection
        // then fails, and the leader sends the second one after its back-off.
        let told_again_after = by_any_clock(settings.retry_backoff, Clocks::Slow, cluster.plan());
        let handover = Handover {
            epoch,
            stops: stop_within.map(|_| leader.index()),
            stop_deadline: by_any_clock(stop_within.unwrap_or_default(), Clocks::Fast, cluster.plan()),
            prompt: prompt(cluster.plan()) * 2 + told_again_after + cluster.cores().rounding(),
            alone_for: by_any_clock(others_wait, Clocks::Fast, cluster.plan())
                .saturating_sub(cluster.cores().rounding()),
            elected_within: cluster.cores().elected_within(cluster.plan()),
        };
        cluster.show(None, ObservedEvent::HandedOver(&handover));
        let (drill, effect) = match stop_within {
            Some(within) => {
                (Deed::StopDrill, Effect::Shutdown { host: leader, within, restart: PlannedRestart::Drawn })
            }
            None => (Deed::ResignDrill, Effect::Resign { host: leader }),
        };
        DrillFault { what: Act::on(leader.0, drill), effect, probes: None }
    }

    /// Begins the examiner's next set of requests after the drill: first `Recovered`, then `SlowReads` if the scenario has slow reads.
    /// Returns false if no set is left.
    pub(crate) fn begin_last_examination(&mut self, cluster: &mut Cluster<'_>) -> bool {
        if cluster.cores().has_any() {
            return !std::mem::replace(&mut self.drills.is_examined, true) && self.ask_calm_cluster(cluster);
        }
        if self.drills.reads_slowly {
            return false;
        }
        if std::mem::replace(&mut self.drills.is_examined, true) {
            self.drills.reads_slowly = cluster.plan().settings.read.1 >= SLOW_READ;
            if self.drills.reads_slowly {
                cluster.slow_down_reads();
                self.begin_examination(cluster, ProbeSet::SlowReads);
            }
            return self.drills.reads_slowly;
        }
        cluster.show(None, ObservedEvent::Drilled(Drill::Recovered));
        self.begin_examination(cluster, ProbeSet::Recovered);
        true
    }

    fn cut_off_follower(&mut self, cluster: &mut Cluster<'_>, leader: HostId) -> DrillFault {
        let others: Vec<HostId> = cluster.roster().voters().iter().copied().filter(|&voter| voter != leader).collect();
        let node = others[self.drills.stream.index(others.len())];
        let lasts = if cluster.cores().keeps_kafkas_timers() {
            fetch_timeout_max(cluster.plan())
        } else {
            notices_within(cluster.plan())
        };
        if !cluster.cores().keeps_kafkas_timers() && self.drills.stream.index(2) == 1 {
            self.drills.cut_only_from = Some(leader);
            cluster.note(|| {
                Act::remark(
                    [node.0, leader.0],
                    format!("the next cut is only between n{} and the leader n{}", node.0, leader.0),
                )
            });
        }
        cluster.show(None, ObservedEvent::Drilled(Drill::FollowerCut { node: node.index() }));
        self.cut_off(cluster, node, lasts * 2, None, ProbeSet::FollowerCut(node.index()))
    }

    fn cut_off_leader(&mut self, cluster: &mut Cluster<'_>, leader: HostId, epoch: Epoch) -> DrillFault {
        let notices_within = if cluster.cores().keeps_kafkas_timers() {
            resigns_within(cluster.plan())
        } else {
            notices_within(cluster.plan())
        };
        let (resigns_within, elected_within) =
            (notices_within + cluster.cores().rounding(), cluster.cores().elected_within(cluster.plan()));
        let drill = Drill::LeaderCut { node: leader.index(), epoch, resigns_within, elected_within };
        let at_most = resigns_within.max(elected_within) + prompt(cluster.plan());
        cluster.show(None, ObservedEvent::Drilled(drill));
        self.cut_off(cluster, leader, at_most, Some(epoch), ProbeSet::LeaderCut(resigns_within))
    }

    fn cut_off(
        &mut self,
        cluster: &Cluster<'_>,
        node: HostId,
        at_most: Duration,
        led: Option<Epoch>,
        probes: ProbeSet,
    ) -> DrillFault {
        self.drills.stage = Stage::Cut { node, until: cluster.now() + at_most, led };
        let effect = Effect::Cut { kind: Fault::Isolate, links: self.cut_links(cluster, node, led), lasting: None };
        DrillFault { what: Act::on(node.0, Deed::IsolationDrill), effect, probes: Some(probes) }
    }

    /// Whether a node is still cut off. It is reconnected when its time is over. A leader is reconnected earlier, when
    /// it has resigned and another node leads.
    pub(crate) fn drill_lasts(&mut self, cluster: &mut Cluster<'_>) -> bool {
        let Stage::Cut { node, until, led } = self.drills.stage else { return false };
        let has_another = led.is_some_and(|before| {
            let leads = |view: &crate::raft::View<'_>| view.role == RoleKind::Leader;
            let is_succeeded = |view: &crate::raft::View<'_>| leads(view) && view.epoch > before;
            cluster.hosts().iter().filter_map(|host| host.view()).any(|view| is_succeeded(&view))
                && !cluster.hosts()[node].view().is_some_and(|view| leads(&view))
        });
        let has_answers = self.examiner.as_ref().is_none_or(|examiner| examiner.is_done());
        if cluster.now() < until && !(has_another && has_answers) {
            return true;
        }
        cluster.heal(&self.cut_links(cluster, node, led));
        cluster.note(|| Act::remark_on(node.0, "is reconnected"));
        cluster.show(None, ObservedEvent::Drilled(Drill::Healed));
        self.drills.stage = Stage::Over { since: cluster.now() };
        false
    }

    /// Both directions of the links that are cut. Observers go on fetching from a leader, because their fetches must not keep it in
    /// office.
    fn cut_links(&self, cluster: &Cluster<'_>, node: HostId, led: Option<Epoch>) -> Vec<(HostId, HostId)> {
        let is_cut = |other: &HostId| *other != node && (led.is_none() || cluster.roster().is_voter(*other));
        let others = cluster
            .roster()
            .nodes()
            .filter(is_cut)
            .filter(|other| self.drills.cut_only_from.is_none_or(|it| it == *other));
        others.flat_map(|other| [(node, other), (other, node)]).collect()
    }
}

/// Check-quorum gives a leader one and a half fetch timeouts after the last fetch. (Kafka:
/// `LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR`.)
fn resigns_within(plan: &Plan) -> Duration {
    by_any_clock(fetch_timeout_max(plan) * 3 / 2, Clocks::Slow, plan) + prompt(plan)
}

/// The time within which a node with its own timers notices that it is cut off.
fn notices_within(plan: &Plan) -> Duration {
    by_any_clock(plan.settings.election_timeout * 3, Clocks::Slow, plan) + prompt(plan)
}

/// The most election rounds that followers need.
const ELECTIONS: u32 = 4;
