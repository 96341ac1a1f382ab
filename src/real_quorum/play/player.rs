//! The phases of a real run: start, faults, healing, settling, end.

use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::thread::sleep;
use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::check::{LEADER_CHANGES, LONGEST_OUTAGE, UNTIL};
use crate::digest::Digest;
use crate::ids::{Endpoint, Offset, ReplicaId};
use crate::interpreter::cluster::{ClusterState, Process};
use crate::interpreter::demands::outage_over;
use crate::interpreter::progress::{Progress, SCRIPT_POLL};
use crate::interpreter::routes::Routes;
use crate::interpreter::steps::{Turn, play_next};
use crate::interpreter::{HostId, clients};
use crate::node::wire::names::client_id;
use crate::outcome::missed::{ENDS_AT_ONCE, MissCause};
use crate::prng::Prng;
use crate::real_quorum::links::{FaultId, Links};
use crate::real_quorum::members::{Members, QuorumKind, ScenarioNodes, SystemError, system};
use crate::real_quorum::play::clients::Clients;
use crate::real_quorum::play::journal::{Seen, SharedJournal};
use crate::real_quorum::play::nodes::Nodes;
use crate::real_quorum::play::operator::Operator;
use crate::real_quorum::play::site::Site;
use crate::real_quorum::play::stalls::StallWatch;
use crate::real_quorum::play::{Options, RealRun, properties, verdict};
use crate::real_quorum::relay::Relay;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::server::clock::Clock;
use crate::server::data::storage::random_uuid;
use crate::time::Instant;
use crate::trace::event::Act;
use crate::trace::quorum::Access;
use crate::trace::run_timeline::EntryKind;

/// A run under way. The fields end in their order: the threads, the processes, the relays, and then the ports and the folder.
#[derive(Debug)]
pub(super) struct Player<'p> {
    pub plan: &'p Plan,
    pub clock: Clock,
    pub journal: SharedJournal,
    /// The journal's facts at the last look. They do not change while a step looks at them.
    pub seen: Seen,
    /// By node: the last start that its disk has had.
    pub log_starts: Vec<Offset>,
    pub progress: Progress,
    /// The random choices of steps.
    pub draws: Prng,
    pub links: Links,
    pub link_faults: Vec<LastingFault>,
    pub fault_counts: BTreeMap<Fault, u64>,
    /// The last step that has begun a fault without an end, and its time, unless a later action may have ended that fault.
    pub open_ended: Option<(usize, Instant)>,
    pub healed_at: Option<Instant>,
    pub stalls: StallWatch,
    pub clients: Clients,
    /// Only if the voters may change.
    pub operator: Option<Operator>,
    pub nodes: Nodes,
    _relays: Vec<Relay>,
    _site: Site,
}

/// The cuts or the impairments of one action.
#[derive(Debug)]
pub(super) struct LastingFault {
    pub id: FaultId,
    pub step: usize,
    /// `None` for a cut.
    pub impairment: Option<Fault>,
    pub until: Option<Instant>,
    pub has_ended: bool,
}

/// The reason for the end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// Every node has the whole log, up to this offset, and the clients are done.
    Quiet {
        end: Offset,
    },
    /// The journal has a violation, or the reason why the run cannot be judged.
    Decided,
    Unwanted,
}

/// Plays a plan that [`refusal`](super::refusal) accepts, until it ends or `is_wanted` returns false. If the machine refuses a port,
/// a file or a process, the run is undecided.
pub(crate) fn run(plan: &Plan, options: &Options, is_wanted: &dyn Fn() -> bool) -> RealRun {
    match Player::start(plan, options) {
        Ok(mut player) => {
            let ending = player.play(is_wanted);
            player.finish(ending)
        }
        Err(error) => verdict::not_begun(plan, &error),
    }
}

impl<'p> Player<'p> {
    fn start(plan: &'p Plan, options: &Options) -> Result<Player<'p>, SystemError> {
        let ids = 0..plan.node_count() as u16;
        let site = Site::reserve(&options.root, ids.end)?;
        let relay = |node| Relay::start(SocketAddr::from((Ipv4Addr::LOCALHOST, site.first_port + node)));
        let relays = ids.clone().map(relay).collect::<io::Result<Vec<_>>>();
        let relays = relays.map_err(|source| system("make a relay", source))?;
        let endpoints = Vec::from_iter(relays.iter().map(Relay::endpoint));
        let members =
            Members::prepare_scenario(settings_of_nodes(plan, options, &site, &endpoints)?, &options.interrupt)?;
        let prng = |stream: &str| Prng::new(plan.seed, Digest::of(stream.as_bytes()));
        let planned = clients::planned(plan, &endpoints, |stream, count| prng(stream).below(count as u64) as usize);
        let of_nodes = ids.clone().map(|node| client_id(ReplicaId(node.into())));
        let client_ids = of_nodes.chain(planned.iter().map(|(config, _)| config.client_id.clone()));
        let links = Links::new(client_ids, Routes::of(plan), prng("links"));
        for (node, relay) in ids.clone().zip(&relays) {
            relay.guard(members.ports(node));
            relay.follow(&links, HostId(node.into()));
        }
        let addresses = endpoints.into_iter().zip(ids.map(|node| members.plan().properties_file(node))).collect();
        let journal = SharedJournal::new(plan);
        let mut nodes = Nodes::new(members, &journal);
        nodes.tend()?;
        let operator = plan.may_change_voters().then(|| Operator::start(addresses, &journal)).transpose();
        let clock = journal.lock().clock;
        Ok(Player {
            plan,
            clock,
            seen: Seen::default(),
            log_starts: vec![Offset::ZERO; relays.len()],
            progress: Progress::new(plan),
            draws: prng("script"),
            links,
            link_faults: Vec::new(),
            fault_counts: BTreeMap::new(),
            open_ended: None,
            healed_at: None,
            stalls: StallWatch::start(clock).map_err(|source| system("start a thread", source))?,
            clients: Clients::start(plan, planned, &journal).map_err(|source| system("start a client", source))?,
            operator: operator.map_err(|source| system("start the operator", source))?,
            journal,
            nodes,
            _relays: relays,
            _site: site,
        })
    }

    fn play(&mut self, is_wanted: &dyn Fn() -> bool) -> Ending {
        let mut is_goal_reached = false;
        while is_wanted() {
            if let Err(error) = self.nodes.tend() {
                self.journal.lock().give_up(error.to_string());
            }
            self.end_link_faults();
            self.look();
            self.judge_current_outage();
            if self.journal.lock().is_decided() {
                return Ending::Decided;
            }
            if self.healed_at.is_some() {
                if let Some(ending) = self.follow_settling() {
                    return ending;
                }
            } else if let Turn::Acted = play_next(self, self.plan) {
                continue;
            } else {
                is_goal_reached = is_goal_reached || self.progress.has_reached_goal(self, self.plan) || self.is_late();
                if is_goal_reached && !self.has_timed_fault() && !self.journal.lock().is_decided() {
                    self.heal_cluster();
                }
            }
            sleep(SCRIPT_POLL);
        }
        Ending::Unwanted
    }

    /// Takes the newest facts from the journal.
    pub fn look(&mut self) {
        self.seen.clone_from(&self.journal.lock().seen);
        for node in self.nodes.all() {
            let Some(status) = self.status(node) else { continue };
            self.progress.reached(node, status.high_watermark, status.log_end);
            self.log_starts[node.index()] = status.log_start;
        }
        let access = Vec::from_iter(self.nodes.all().map(|node| self.access_of(node)));
        let log_end = |node| self.status(HostId(node)).map(|status| status.log_end);
        let mut journal = self.journal.lock();
        let now = journal.now();
        journal.watch.on_access(now, |node| (access[node as usize], log_end(node)));
    }

    fn access_of(&self, node: HostId) -> Access {
        let is_cut = |other: HostId| self.links.is_cut((node, other)) || self.links.is_cut((other, node));
        let mut clients = (0..self.client_count()).map(|client| HostId((self.node_count() + client) as u32));
        Access {
            is_paused: self.nodes.is_paused(node),
            is_voter: self.seen.voters.contains(&node),
            is_outside: false,
            lacks_clients: clients.len() > 0 && clients.all(is_cut),
            cut_from: self.nodes.all().filter(|&other| other != node && is_cut(other)).map(|other| other.0).collect(),
        }
    }

    /// Reports a condition that has not come true in time. If that is waived, the faults end.
    fn is_late(&mut self) -> bool {
        let (now, status) = (self.now(), || self.progress.words(self.seen.acknowledged_writes));
        let late = match &self.plan.until {
            Some(until) => {
                let owed = until.at_most.unwrap_or(self.plan.duration);
                (now >= Instant::ZERO + owed).then(|| Kind::UntilNotTrue { owed, status: status() })
            }
            None => {
                let (step, owed) = (self.progress.present_step() + 1, self.patience());
                let is_stuck = self.progress.could_act_at(self.plan).is_some_and(|could_act| now >= could_act + owed);
                is_stuck.then(|| Kind::StepStuck { step, owed, status: status() })
            }
        };
        late.inspect(|kind| self.journal.lock().findings.note(UNTIL, now, Some((None, kind)))).is_some()
    }

    /// A run should end in an outage that is too long, so that its result shows the cluster that is stuck.
    fn judge_current_outage(&self) {
        let (now, mut journal) = (self.now(), self.journal.lock());
        let may_exceed = |limit: &Duration| journal.measured.may_have_outage(&journal.course, now, *limit);
        let Some(limit) = self.plan.expect.longest_outage.filter(may_exceed) else { return };
        if let Some(kind) = journal.availability(now).and_then(|measured| outage_over(limit, &measured)) {
            journal.findings.note(LONGEST_OUTAGE, now, Some((None, &kind)));
        }
    }

    fn has_timed_fault(&self) -> bool {
        self.nodes.has_timed_fault() || self.link_faults.iter().any(|fault| !fault.has_ended && fault.until.is_some())
    }

    /// Ends all faults: heals the links, starts all nodes, and lets the clients finish.
    fn heal_cluster(&mut self) {
        let is_stopped = |node| self.nodes.process(node) != Process::Running || self.nodes.is_paused(node);
        let is_open_cut = |fault: &LastingFault| !fault.has_ended && fault.impairment.is_none();
        let has_endless_fault = self.nodes.all().any(is_stopped) || self.link_faults.iter().any(is_open_cut);
        let (now, hits, mut journal) = (self.now(), self.links.hits(), self.journal.lock());
        journal.add_fault(None, Act::remark([], "the faults are over"));
        journal.timeline.add(now, EntryKind::EndOfFaults);
        if let Some(limits) = self.plan.expect.leader_changes {
            let found = journal.leaders.unexpected_changes(limits, journal.first_commit.unwrap_or_default());
            journal.findings.note(LEADER_CHANGES, now, found.as_ref().map(|kind| (None, kind as _)));
        }
        if let Some((step, _)) = self.open_ended.filter(|(_, at)| now.since(*at) <= AT_ONCE) {
            journal.add_miss(step, MissCause::Text, ENDS_AT_ONCE.to_owned());
        }
        for &LastingFault { id, step, impairment, .. } in &self.link_faults {
            if let Some(kind) = impairment.filter(|kind| !hits.contains_key(&(id, *kind))) {
                journal.add_miss(step, MissCause::StateOfRun, format!("`{}` hits no message", kind.name()));
            }
        }
        (journal.course.load_end, journal.course.end_heals) = (Some(now), has_endless_fault);
        drop(journal);
        self.healed_at = Some(now);
        self.links.heal(|_| true);
        self.clients.finish();
        if let Err(error) = self.nodes.restart(&Vec::from_iter(self.nodes.all())) {
            self.journal.lock().give_up(error.to_string());
        }
    }

    /// The longest wait for progress that a correct cluster owes. It allows for a busy machine.
    pub fn patience(&self) -> Duration {
        let settings = self.nodes.all().map(|node| self.plan.settings_of(node.0));
        let round = settings.map(|it| it.fetch_timeout + it.election_timeout * 2 + it.request_timeout).max();
        PATIENCE_MIN.max(round.unwrap_or_default() * ELECTION_ROUNDS)
    }
}

fn settings_of_nodes(
    plan: &Plan,
    options: &Options,
    site: &Site,
    endpoints: &[Endpoint],
) -> Result<ScenarioNodes, SystemError> {
    let cluster_id = random_uuid().map_err(|error| system("draw a cluster id", io::Error::other(error.to_string())))?;
    let node = |(node, endpoint): (u32, &Endpoint)| (endpoint.clone(), properties::of(plan, node, &cluster_id));
    Ok(ScenarioNodes {
        kind: if plan.quorum.is_dynamic { QuorumKind::Dynamic } else { QuorumKind::Static },
        voters: plan.voters as u16,
        nodes: (0..).zip(endpoints).map(node).collect(),
        first_port: site.first_port,
        directory: site.folder().to_owned(),
        program: options.program.clone(),
    })
}

const PATIENCE_MIN: Duration = Duration::from_secs(30);

const ELECTION_ROUNDS: u32 = 10;

/// A fault that ends within this time has had no effect.
const AT_ONCE: Duration = Duration::from_millis(20);
