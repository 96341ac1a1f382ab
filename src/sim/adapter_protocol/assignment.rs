//! Which nodes of a world are played by which core, and the questions that wait for these cores.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::check::Evidence;
use crate::log::FileName;
use crate::scenario::Fault;
use crate::scenario::core_settings::{CoreSetting, TIMES, settings_of};
use crate::scenario::drawn::Plan;
use crate::scenario::settings::Settings;
use crate::sim::HostId;
use crate::sim::adapter_protocol::answer::{Answer, Prevented};
use crate::sim::adapter_protocol::core::{Core, CoreError};
use crate::sim::adapter_protocol::entries::Contents;
use crate::sim::adapter_protocol::evidence::{all_evidence_of, evidence_of, has_facts};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::file_limits::Usage;
use crate::sim::adapter_protocol::labels::Labels;
use crate::sim::adapter_protocol::messages::{Address, Fact, Fields, Format, Hello, Message, Setting};
use crate::sim::adapter_protocol::{Rule, upgrade};
use crate::sort::IntoMap;
use crate::trace::states::Wait;

/// The foreign cores of a run, and which node has which.
#[derive(Debug)]
pub struct Cores {
    pub(crate) cores: Vec<Core>,
    /// By voter and observer: the index of its core; `None` for our own.
    pub(crate) of: Vec<Option<usize>>,
    /// The same for the nodes of roles. Their cores decide neither the evidence nor the features of the cluster.
    pub(crate) of_roles: Vec<usize>,
    /// The index of the core that runs the clients of a workload.
    pub(crate) of_clients: Option<usize>,
    /// The index of the core that the voters and observers have after an upgrade.
    upgrade: Option<usize>,
    /// Whether none of them comes with kraftbed.
    pub(crate) are_users_own: bool,
    /// Whether their answers are compared with those of another run.
    pub(crate) are_compared: bool,
    error: Option<CoreError>,
}

/// The foreign nodes of a world, with their cores, the names of their files, and the questions to their cores.
#[derive(Debug)]
pub struct ForeignNodes<'c> {
    cores: Option<&'c mut Cores>,
    /// The evidence that all nodes of the world provide.
    pub evidence: Evidence,
    /// By node: the names of its files, by number, and their numbers by name.
    files: Vec<(Vec<String>, BTreeMap<String, usize>)>,
    /// An upper bound for the files of all these nodes.
    pub(super) usage_most: Usage,
    /// The nodes whose core knows them.
    alive: BTreeSet<HostId>,
    /// The nodes that have the core of the upgrade.
    upgraded: BTreeSet<HostId>,
    /// The questions of the current event, in order.
    questions: VecDeque<Question>,
    /// The cores that play a node, and have neither served a client nor shown a fact so far.
    unjudged: BTreeSet<usize>,
    pub(crate) contents: Contents,
    pub(crate) labels: Labels,
    /// Their blocked tasks at the end of a recorded run.
    pub(crate) blocked: Vec<Wait>,
}

/// A message to a node's core that waits for its answer.
#[derive(Debug)]
pub struct Question {
    /// The node.
    pub host: HostId,
    /// The process that asks. If it has ended by the time of the answer, the answer is dropped.
    pub incarnation: u32,
    /// The message's type.
    pub kind: &'static str,
    /// Its time, by the node's own clock, in milliseconds.
    pub now: u64,
    core: usize,
    line: Vec<u8>,
}

impl Cores {
    /// `of` names the core of each node by its index; `None` is our own.
    pub fn new(cores: Vec<Core>, of: Vec<Option<usize>>) -> Cores {
        assert!(of.iter().flatten().all(|&core| core < cores.len()), "a node has a core that is not there");
        let (of_roles, of_clients) = (Vec::new(), of.first().copied().flatten());
        Cores { cores, of, of_roles, of_clients, upgrade: None, are_users_own: false, are_compared: false, error: None }
    }

    /// The same cores, of which this one plays the foreign nodes after an upgrade.
    pub(crate) fn with_upgrade(self, upgrade: Option<usize>) -> Cores {
        Cores { upgrade, ..self }
    }

    /// Why the nodes cannot be upgraded.
    pub(crate) fn refuse_upgrade(&self) -> Option<String> {
        let Some(later) = self.upgrade.map(|core| self.cores[core].hello()) else {
            return Some(
                "the scenario has an upgrade whose core was not started: use `kraftbed::campaign::Run`".to_owned(),
            );
        };
        if let Some(Hello { name, version, .. }) = self.without(Feature::Directories)
            && self.players().any(|(core, _)| self.cores[core].has(Feature::Directories))
        {
            return Some(format!("{name} {version} lacks the feature `directories`, which the other version has"));
        }
        self.hellos().find_map(|earlier| upgrade::refuse(earlier, later))
    }

    /// The error that ended the run early. These cores must not be used again.
    pub fn error(&self) -> Option<&CoreError> {
        self.error.as_ref()
    }

    /// The reports of cures since the last call.
    pub(crate) fn take_prevented(&mut self) -> Vec<Prevented> {
        self.cores.iter_mut().flat_map(|core| core.prevented.drain(..)).collect()
    }

    /// The warnings about the spelling in their answers so far.
    pub(crate) fn warnings(&self) -> impl Iterator<Item = String> {
        self.cores.iter().flat_map(Core::warnings)
    }

    /// The evidence that all nodes provide to the judge.
    pub fn evidence(&self) -> Evidence {
        let ours = if self.hellos().next().is_some() { Evidence::NONE } else { Evidence::OURS };
        let of = |(index, _)| all_evidence_of(&self.cores[index]) | ours;
        self.players().map(of).fold(Evidence::ALL, |all, one| all & one)
    }

    /// A core that plays a node, and lacks this feature.
    pub(super) fn without(&self, feature: Feature) -> Option<&Hello> {
        self.players().find(|(core, _)| !self.cores[*core].has(feature)).map(|(_, hello)| hello)
    }

    /// The cores that play nodes.
    pub(super) fn hellos(&self) -> impl Iterator<Item = &Hello> {
        self.players().map(|(_, hello)| hello)
    }

    /// The same, each with its index.
    pub(super) fn players(&self) -> impl Iterator<Item = (usize, &Hello)> {
        let plays = |core: usize| (0..self.of.len()).any(|node| self.may_play(core, node));
        self.cores.iter().map(Core::hello).enumerate().filter(move |(core, _)| plays(*core))
    }

    /// Whether a core plays a node, from the start or after an upgrade.
    pub(super) fn may_play(&self, core: usize, node: usize) -> bool {
        self.of.get(node).copied().flatten().is_some_and(|first| first == core || self.upgrade == Some(core))
    }

    async fn ask(&mut self, core: usize, line: Vec<u8>) -> Result<Answer, CoreError> {
        if let Some(error) = &self.error {
            return Err(error.clone());
        }
        let answer = self.cores[core].reply(line).await;
        self.error = answer.as_ref().err().cloned();
        answer
    }
}

impl<'c> ForeignNodes<'c> {
    /// No foreign node.
    pub fn none() -> ForeignNodes<'c> {
        ForeignNodes {
            cores: None,
            evidence: Evidence::ALL,
            files: Vec::new(),
            usage_most: Usage::default(),
            alive: BTreeSet::new(),
            upgraded: BTreeSet::new(),
            questions: VecDeque::new(),
            unjudged: BTreeSet::new(),
            contents: Contents::default(),
            labels: Labels::default(),
            blocked: Vec::new(),
        }
    }

    /// The foreign nodes of a world with this many nodes. `cores` assigns more nodes if the observers were left out.
    pub fn new(cores: &'c mut Cores, nodes: usize) -> ForeignNodes<'c> {
        let members = nodes - cores.of_roles.len();
        assert!(cores.of.len() >= members, "every node has a core, ours or another");
        let evidence = cores.evidence();
        let unjudged = cores.of[..members].iter().flatten().copied().collect();
        ForeignNodes {
            cores: Some(cores),
            evidence,
            files: vec![Default::default(); nodes],
            unjudged,
            ..ForeignNodes::none()
        }
    }

    /// The core's description of itself; `None` for kraftbed's own nodes.
    pub fn hello(&self, host: HostId) -> Option<&Hello> {
        self.core(host).map(Core::hello)
    }

    /// Whether only the needs of Raft and their own promises bind the cores. Kafka's messages bind a core to Kafka's rules.
    pub(crate) fn are_plain_raft(&self) -> bool {
        self.cores.as_ref().is_some_and(|cores| cores.are_users_own) && !self.evidence.has(Evidence::WIRE)
    }

    /// The first core of a foreign node, and that of the upgrade.
    pub(super) fn cores_of(&self, host: HostId) -> impl Iterator<Item = &Core> {
        self.cores.iter().flat_map(move |cores| {
            let first = self.first_core(host);
            first.into_iter().chain(first.and(cores.upgrade)).map(|core| &cores.cores[core])
        })
    }

    /// The core that a node has at present. Clients keep their first core.
    pub(crate) fn core(&self, host: HostId) -> Option<&Core> {
        Some(&self.cores.as_ref()?.cores[self.index_of_core(host)?])
    }

    pub(crate) fn index_of_core(&self, host: HostId) -> Option<usize> {
        if self.is_upgraded(host) { self.cores.as_ref()?.upgrade } else { self.first_core(host) }
    }

    fn first_core(&self, host: HostId) -> Option<usize> {
        let cores = self.cores.as_ref()?;
        match host.index().checked_sub(self.files.len() - cores.of_roles.len()) {
            None => cores.of[host.index()],
            Some(behind_members) => cores.of_roles.get(behind_members).copied().or(cores.of_clients),
        }
    }

    /// The text of the core that runs the clients, with its settings.
    pub(crate) fn text_of_clients(&self, plan: &Plan) -> Option<String> {
        let cores = self.cores.as_ref()?;
        let of_role = cores.of_roles.iter().position(|core| Some(*core) == cores.of_clients);
        plan.core_of(of_role.map_or(0, |index| self.files.len() - cores.of_roles.len() + index) as u32)
    }

    /// Gives a node that is down the core of the upgrade, for good. Returns false if it has that core already.
    pub(crate) fn upgrade(&mut self, host: HostId) -> bool {
        assert!(!self.is_alive(host), "the earlier core has been told to forget the node");
        self.upgraded.insert(host)
    }

    pub(super) fn is_upgraded(&self, host: HostId) -> bool {
        self.upgraded.contains(&host)
    }

    /// Whether the voters and observers have more than one other core.
    pub(crate) fn has_several_cores(&self) -> bool {
        self.cores.as_ref().is_some_and(|cores| cores.players().count() > 1)
    }

    /// Whether the core of a node has this feature. kraftbed's own node has none.
    pub(crate) fn has_feature(&self, host: HostId, feature: Feature) -> bool {
        self.core(host).is_some_and(|core| core.has(feature))
    }

    /// Whether the cores' answers are compared with those of another run.
    pub(crate) fn is_compared(&self) -> bool {
        self.cores.as_ref().is_some_and(|cores| cores.are_compared)
    }

    /// Whether every node can install snapshots, also after an upgrade. Otherwise no node may clean its log.
    pub(crate) fn all_have_snapshots(&self) -> bool {
        self.cores.as_ref().is_none_or(|cores| cores.without(Feature::Snapshots).is_none())
    }

    /// Switches off the changes of voters that one of the cores cannot follow.
    pub(crate) fn fit_quorum(&self, plan: &mut Plan) {
        self.cores.iter().for_each(|cores| cores.fit_quorum(plan));
    }

    /// Whether a node tells the end of its log. Another core may not.
    pub fn is_log_end_told(&self, host: HostId) -> bool {
        self.hello(host).is_none_or(|hello| hello.view.contains(&Fact::LogEnd))
    }

    /// Whether the core of this foreign node can take this kind of fault.
    pub(crate) fn can_take(&self, host: HostId, kind: Fault) -> bool {
        self.hello(host).is_some_and(|hello| hello.lists(kind))
    }

    /// A node has served a client, or shown a fact.
    pub(crate) fn note_judged(&mut self, host: HostId) {
        if let Some(core) = self.first_core(host) {
            self.unjudged.remove(&core);
        }
    }

    /// A node has told a view. Only facts that its core has declared are judged.
    pub(crate) fn tells_view(&mut self, host: HostId) {
        if !self.unjudged.is_empty() && self.hello(host).is_some_and(|hello| has_facts(evidence_of(hello))) {
            self.note_judged(host);
        }
    }

    /// Whether one of the cores has served no client and shown no fact.
    pub(crate) fn has_unjudged_core(&self) -> bool {
        !self.unjudged.is_empty()
    }

    /// Whether there is a foreign node.
    pub fn has_any(&self) -> bool {
        self.cores.is_some()
    }

    /// Asks the core of a node's process something, at this time of the node.
    pub fn ask(&mut self, (host, incarnation): (HostId, u32), now: u64, message: &Message<'_>) {
        let core = self.index_of_core(host).expect("invariant: only foreign nodes ask");
        match message.kind {
            "start" => self.alive.insert(host),
            "kill" => self.alive.remove(&host),
            _ => true,
        };
        self.questions.push_back(Question { host, incarnation, kind: message.kind, now, core, line: message.line() });
    }

    /// Adds fields to the message of the last question.
    pub(crate) fn extend_question(&mut self, fields: &[u8]) {
        let line = &mut self.questions.back_mut().expect("invariant: the caller has asked").line;
        let end = line.split_off(line.len() - "}]".len());
        line.extend(fields.iter().chain(&end));
    }

    /// Whether a question to a core has no answer yet.
    pub fn have_questions(&self) -> bool {
        !self.questions.is_empty()
    }

    /// The first question that has no answer yet, with the answer.
    pub(crate) async fn next_reply(&mut self) -> Option<(Question, Result<Answer, CoreError>)> {
        let mut question = self.questions.pop_front()?;
        let cores = self.cores.as_mut().expect("invariant: only foreign nodes ask");
        let answer = cores.ask(question.core, std::mem::take(&mut question.line)).await;
        Some((question, answer))
    }

    /// Asks a node's core outside an event. The questions that a finished run has left stay unsent.
    pub(crate) async fn ask_at_once(&mut self, host: HostId, message: &Message<'_>) -> Result<Answer, CoreError> {
        let core = self.index_of_core(host).expect("invariant: only foreign nodes ask");
        self.cores.as_mut().expect("invariant: only foreign nodes ask").ask(core, message.line()).await
    }

    /// A core has broken a rule; it is asked nothing more.
    pub fn breaks(&mut self, host: HostId, rule: Rule, what: &str) -> CoreError {
        let core = self.index_of_core(host).expect("invariant: only foreign nodes break rules");
        let cores = self.cores.as_mut().expect("invariant: only foreign nodes break rules");
        let error = cores.cores[core].broken(rule, what);
        cores.error.get_or_insert(error).clone()
    }

    /// Whether the core has a process of this node.
    pub fn is_alive(&self, host: HostId) -> bool {
        self.alive.contains(&host)
    }

    /// Tells every core that the run is over.
    pub async fn end(&mut self) -> Result<(), CoreError> {
        let Some(cores) = &mut self.cores else { return Ok(()) };
        let to = Some(Address { world: WORLD, node: None, now: None });
        for core in 0..cores.cores.len() {
            let answer = cores.ask(core, Message { kind: "end", to, fields: Fields::Nothing {} }.line()).await?;
            if !answer.is_empty() {
                return Err(cores.cores[core].broken(Rule::ValidJson, "the answer to `end` must be {}"));
            }
        }
        Ok(())
    }

    /// The file of that name on a node's disk. The log and the votes of a core that keeps them as Kafka does have the
    /// names under which the judge finds them.
    pub fn file(&mut self, host: HostId, name: &str) -> FileName {
        let is_kafka = self.hello(host).is_some_and(|hello| hello.files == Format::Kafka);
        if is_kafka && let Some(known) = FileName::parse(&format!("{DIRECTORY}{name}")) {
            return known;
        }
        let (names, numbers) = &mut self.files[host.index()];
        let number = numbers.get(name).copied().unwrap_or_else(|| {
            numbers.insert(name.to_owned(), names.len());
            names.push(name.to_owned());
            names.len() - 1
        });
        FileName::Numbered(u32::try_from(number).expect("invariant: fewer than 2³² names"))
    }

    /// The core's name for a file.
    pub fn name(&self, host: HostId, file: FileName) -> String {
        match file {
            FileName::Numbered(number) => self.files[host.index()].0[number as usize].clone(),
            known => known.to_string().trim_start_matches(DIRECTORY).to_owned(),
        }
    }

    /// Where a file lies, for people and for results.
    pub fn path(&self, host: HostId, file: FileName) -> String {
        match file {
            FileName::Numbered(_) => self.name(host, file),
            known => known.to_string(),
        }
    }
}

/// The times of a scenario by the names of the protocol, the settings behind the command of a core, and those that the
/// seed has drawn for it.
pub fn settings_for<'c>(
    settings: &Settings,
    core: &'c str,
    drawn: &'c [(String, CoreSetting)],
) -> BTreeMap<&'c str, Setting> {
    let drawn = drawn.iter().map(|(name, value)| (name.as_str(), *value));
    let of_core = drawn.chain(settings_of(core)).map(|(name, value)| match value {
        CoreSetting::Switch(is_on) => (name, Setting::Switch(is_on)),
        CoreSetting::Number(number) => (name, Setting::Time(number)),
    });
    let times = [
        settings.election_timeout,
        settings.fetch_timeout,
        settings.election_backoff_max,
        settings.request_timeout,
        settings.retry_backoff,
        settings.fetch_max_wait,
    ];
    let times = TIMES.into_iter().zip(times.map(|time| Setting::Time(time.as_millis() as u64)));
    let mut all: BTreeMap<&str, Setting> = of_core.chain(times).into_map();
    all.retain(|_, value| !matches!(value, Setting::Switch(false)));
    all
}

/// Adds the settings for a core with Kafka's wire: the limit of a Fetch, and the time until which random faults can depose a
/// leader. Until then an adapter may stall its core's threads, and break no expectation.
pub(crate) fn add_wire_settings(plan: &Plan, all: &mut BTreeMap<&str, Setting>) {
    all.insert("fetch_bytes_max", Setting::Time(plan.settings.fetch_bytes_max as u64));
    let deposing = [Fault::Cut, Fault::CutOneWay, Fault::Isolate, Fault::Pause];
    let has_expectation = plan.until.is_some() || plan.expect.leader_changes.is_some();
    if !has_expectation && deposing.iter().any(|kind| plan.faults.contains_key(kind)) {
        let by_slowest_clock = plan.duration.saturating_sub(plan.duration * plan.settings.drift_ppm / 1_000_000);
        all.entry("random_faults_ms").or_insert(Setting::Time(by_slowest_clock.as_millis() as u64));
    }
}

/// The number of the world in every message. A caller whose process plays several worlds replaces it.
pub const WORLD: u32 = 0;

/// Where Kafka keeps the log and the votes.
const DIRECTORY: &str = "__cluster_metadata-0/";
