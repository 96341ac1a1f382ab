//! [`Scenario`]: a checked scenario whose ranges are still open.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;

use crate::check::kinds;
use crate::digest::Digest;
use crate::plant::{Plant, Plants};
use crate::scenario::bandwidth::Bandwidth;
use crate::scenario::branch::{Branch, Branches};
use crate::scenario::decisions::read_decisions;
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::draw::Draws;
use crate::scenario::drawn::{COVERS_WITHIN, Decisions, DefaultDraw, Expect, NODES_MAX, Plan};
use crate::scenario::error::{ScenarioError, either, nearest};
use crate::scenario::expect::read_expect;
use crate::scenario::json::{Shape, Value};
use crate::scenario::kept::Kept;
use crate::scenario::names::read_core;
use crate::scenario::node_settings::NodeSettings;
use crate::scenario::outages::read_threshold;
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::quorum_keys::{OperatorKeys, QuorumKeys};
use crate::scenario::reader::{DAY, Node, Object, Reader, optional};
use crate::scenario::settings::{SETTINGS, Settings, Unit};
use crate::scenario::snapshot_keys::SnapshotKeys;
use crate::scenario::steps::ScriptReader;
use crate::scenario::swarm::{ClusterTraits, read_faults};
use crate::scenario::sweep_keys::{SweepKeys, Turns};
use crate::scenario::upgrade::{Upgrade, WrittenUpgrade};
use crate::scenario::workload::read_workload;
use crate::scenario::{Fault, bandwidth, core_settings, keys, regions, repeats, roles, voter_rules};
use crate::sort::IntoMap;

pub use crate::scenario::workload::CLIENTS_MAX;

/// A scenario that was read and checked. Ranges are still ranges; a seed settles them.
///
/// **Invariants.** The text was read without complaint at the least and at the most of every range, so it can be drawn
/// with every seed.
#[derive(Clone, Debug)]
pub struct Scenario {
    pub(super) file: String,
    pub(super) hash: u64,
    pub(crate) root: Value,
    pub(super) properties: Vec<String>,
    /// The plan at the least of every range: for everything that no seed changes.
    pub(crate) least: Plan,
    /// The most observers that a seed gives it.
    observers_most: u32,
    /// The length of its text, with all repetitions of steps.
    bytes: usize,
    sweep: SweepKeys,
    pub(crate) kept: Option<Kept>,
    /// The core of all nodes to which the text gives none.
    core: Option<String>,
    /// Cores that are played instead of those of the text: the new one by the one in the text.
    replaced_cores: BTreeMap<String, String>,
    /// The core of the upgrade that the text names.
    written_upgrade: Option<String>,
    /// The core of the upgrade that counts instead.
    upgrade_to: Option<String>,
    /// Properties that are waived beside those of the text.
    waived: Vec<String>,
    /// The random faults that are left out, whatever the text says.
    pub(crate) without: Vec<Fault>,
    /// Whether warnings fail, whatever the text says.
    pub(crate) strict: bool,
    /// The branches of a command.
    pub(crate) branches: Vec<Branch>,
    /// The model that counts instead of that of the text.
    power_loss: Option<PowerLoss>,
    /// The keys that count instead of those of the text.
    pub(crate) snapshots: Option<SnapshotKeys>,
    /// The operator of a dynamic quorum that counts instead of the quorum of the text.
    pub(crate) operator: Option<OperatorKeys>,
}

impl Scenario {
    /// Reads and checks a text. `file` is how errors name it; `properties` are the names that `waive` and `violates` may use.
    pub fn parse(file: &str, text: &str, properties: &[&str]) -> Result<Scenario, ScenarioError> {
        let root = Value::parse(text).map_err(|error| ScenarioError {
            file: file.into(),
            at: error.at,
            key: String::new(),
            found: "text that is not JSON".into(),
            expected: format!("JSON ({})", error.rule),
        })?;
        let observers_most = read(&Reader { file, draws: Draws::Most, properties }, &root)?.observers;
        let mut least = read(&Reader { file, draws: Draws::Least, properties }, &root)?;
        let sweep = SweepKeys::read(&Reader { file, draws: Draws::Least, properties }, &root, &least)?;
        let hash = Digest::of(text.as_bytes());
        least.hash = hash;
        core_settings::read(&Reader { file, draws: Draws::Least, properties }, &root)?;
        let written_upgrade = WrittenUpgrade::read(&Reader { file, draws: Draws::Least, properties }, &root)?.to;
        let kept = Kept::read(&Reader { file, draws: Draws::Least, properties }, &root)?;
        let bytes = text.len() + repeats::added_bytes(&Reader { file, draws: Draws::Most, properties }, &root)?;
        let properties = properties.iter().map(|name| name.to_string()).collect();
        Ok(Scenario {
            file: file.into(),
            hash,
            root,
            properties,
            least,
            observers_most,
            bytes,
            sweep,
            kept,
            core: None,
            replaced_cores: BTreeMap::new(),
            written_upgrade,
            upgrade_to: None,
            waived: Vec::new(),
            without: Vec::new(),
            strict: false,
            branches: Vec::new(),
            power_loss: None,
            snapshots: None,
            operator: None,
        })
    }

    /// Settles every range with this seed, even if the text pins another one: see [`Scenario::seed`]. `name` is the
    /// scenario's name: its file name without `.json`.
    #[doc(hidden)]
    pub fn plan(&self, seed: u64, name: &str) -> Plan {
        let properties: Vec<&str> = self.properties.iter().map(String::as_str).collect();
        let reader = Reader { file: &self.file, draws: Draws::Seeded(seed), properties: &properties };
        let drawn = read(&reader, &self.root);
        let mut plan = drawn.expect("invariant: what was read at both ends of every range can be drawn between them");
        plan.name = name.into();
        plan.hash = self.hash;
        plan.seed = seed;
        plan.waive.extend(self.waived.iter().filter(|name| !plan.waive.contains(name)).cloned().collect::<Vec<_>>());
        for core in plan.cores.values_mut() {
            if let Some(other) = self.replaced_cores.get(core) {
                *core = core_settings::in_place_of(core, other);
            }
        }
        if let Some(core) = &self.core {
            let nodes = 0..plan.voters + plan.observers;
            nodes.for_each(|node| _ = plan.cores.entry(node).or_insert_with(|| core.clone()));
        }
        let settings = core_settings::read(&reader, &self.root).expect("invariant: both ends of its ranges were read");
        plan.cores.values_mut().for_each(|core| *core = core_settings::with_defaults(core, &settings));
        plan.dense.drawn_settings = plan.dense.drawn_settings.filter(|_| !plan.cores.is_empty());
        plan.upgrade = self.draw_upgrade(&reader, &plan, &settings);
        self.overridden(plan)
    }

    /// The number of plans to draw for an overview of all seeds. Each plan reads the whole text, so a huge scenario gets fewer.
    pub(crate) fn sample_size(&self, usual: u64) -> u64 {
        ((SAMPLE_BYTES_MAX / self.bytes) as u64).clamp(1, usual)
    }

    /// The name of its file, without folder and extension.
    pub(crate) fn name(&self) -> String {
        Path::new(&self.file).file_stem().unwrap_or_default().to_string_lossy().into_owned()
    }

    /// `None` without a core to begin with, or without one to go on with.
    fn draw_upgrade(&self, reader: &Reader<'_>, plan: &Plan, settings: &[String]) -> Option<Upgrade> {
        let to = self.upgrade().filter(|_| !plan.cores.is_empty())?;
        let written = WrittenUpgrade::read(reader, &self.root).expect("invariant: both ends of its range were read");
        let to = core_settings::in_place_of(written.to.as_deref().unwrap_or_default(), to);
        Some(Upgrade {
            to: core_settings::with_defaults(&to, settings),
            after: written.after(reader.draws, plan.duration),
        })
    }

    /// The plan with the keys that count instead of those of the text.
    pub(crate) fn overridden(&self, mut plan: Plan) -> Plan {
        plan.power_loss = self.power_loss.unwrap_or(plan.power_loss);
        plan.faults.retain(|fault, _| !self.without.contains(fault));
        plan.strict |= self.strict;
        plan.branches.given.clone_from(&self.branches);
        plan.snapshots = self.snapshots.unwrap_or(plan.snapshots);
        plan.quorum.is_dynamic |= self.operator.is_some();
        plan.operator = self.operator.or(plan.operator);
        plan
    }

    /// The plan of seed 1 with every random fault that other seeds may switch on, and with datagrams if they may have them.
    pub(crate) fn draw_with_all_faults(&self, name: &str) -> Plan {
        let mut plan = self.plan(1, name);
        // At the least of every range, a swarm has all its kinds on that the smallest cluster allows.
        plan.faults.extend(&self.least.faults);
        // Seed 1 may have left out an action that has odds.
        plan.steps.extend(self.least.steps.iter().cloned());
        for other in (2..=self.sample_size(SEEDS_FOR_FAULTS)).map(|seed| self.plan(seed, name)) {
            plan.faults.extend(other.faults);
            plan.datagram |= other.datagram;
        }
        self.overridden(plan)
    }

    /// Whether this fault is the main fault, a step injects it, or the scenario may need the random fault for the result that it expects.
    pub(crate) fn needs(&self, fault: Fault) -> bool {
        let plan = self.draw_with_all_faults("");
        let has_aim = plan.expect.violates.is_some() || plan.expect.leader_changes.is_some_and(|(least, _)| least > 0);
        plan.steps.iter().flat_map(|step| &step.actions).any(|action| action.injects(fault))
            || self.main_fault() == Some(fault)
            || has_aim && plan.faults.contains_key(&fault)
    }

    /// Lets another core than ours play the nodes, by its name or its command: those to which the text gives none, or
    /// all, if the text gives the same to all.
    pub fn set_core(&mut self, core: &str) {
        self.core = Some(core.to_owned());
        if let Some(common) = self.least.common_core() {
            self.replaced_cores = BTreeMap::from([(common.to_owned(), core.to_owned())]);
        }
    }

    /// Lets the nodes of other cores come back from a restart with this core, whatever the text says.
    pub(crate) fn set_upgrade(&mut self, core: &str) {
        self.upgrade_to = Some(core.to_owned());
    }

    /// The core of the upgrade.
    pub(crate) fn upgrade(&self) -> Option<&str> {
        self.chosen_upgrade().or(self.written_upgrade.as_deref())
    }

    /// The core of the upgrade, if it is not that of the text.
    pub(crate) fn chosen_upgrade(&self) -> Option<&str> {
        self.upgrade_to.as_deref()
    }

    /// Replaces all cores but ours.
    #[doc(hidden)]
    pub fn change_cores(&mut self, change: impl Fn(&str) -> String) {
        self.core = self.core.as_deref().map(&change);
        self.upgrade_to = self.upgrade().map(&change);
        let texts: BTreeSet<&String> = self.least.cores.values().collect();
        for text in texts {
            let core = change(self.replaced_cores.get(text).unwrap_or(text));
            self.replaced_cores.insert(text.clone(), core);
        }
    }

    /// Waives a property, or one kind of violation, in addition to those of the text.
    pub fn waive(&mut self, property: &str) {
        self.waived.push(property.to_owned());
    }

    /// The properties that are waived in addition to those of the text.
    pub(crate) fn waived(&self) -> &[String] {
        &self.waived
    }

    /// Chooses what a power loss may do, whatever the text says.
    pub(crate) fn set_power_loss(&mut self, model: PowerLoss) {
        self.power_loss = Some(model);
    }

    /// Whether every seed keeps metadata in order.
    pub(crate) fn is_always_ordered(&self) -> bool {
        self.power_loss.unwrap_or(self.least.power_loss) == PowerLoss::Ordered
    }

    /// All cores but ours that play nodes, from the start or after an upgrade.
    pub fn cores(&self) -> impl Iterator<Item = &str> {
        self.cores_of_cluster().chain(self.cores_of_roles())
    }

    pub(crate) fn cores_of_roles(&self) -> impl Iterator<Item = &str> {
        self.least.roles.iter().map(|role| role.core.as_str())
    }

    /// The cores of the voters and observers.
    pub(crate) fn cores_of_cluster(&self) -> impl Iterator<Item = &str> {
        let of_text = self.least.cores.values().map(|text| self.replaced_cores.get(text).unwrap_or(text).as_str());
        let has_any = self.core.is_some() || !self.least.cores.is_empty();
        of_text.chain(self.core()).chain(self.upgrade().filter(|_| has_any))
    }

    /// The core that was set, or that plays instead of the one which the text gives to all nodes.
    pub(crate) fn core(&self) -> Option<&str> {
        let replaced = || self.replaced_cores.get(self.least.common_core()?).map(String::as_str);
        self.core.as_deref().or_else(replaced)
    }

    /// Why it exists, one sentence.
    pub fn about(&self) -> &str {
        &self.least.about
    }

    /// The hash of its text: with commit and seed it names a result.
    pub(crate) fn hash(&self) -> u64 {
        self.hash
    }

    /// The seed that it pins: it replaces the default 1, and a sweep runs the scenario once.
    pub fn seed(&self) -> Option<u64> {
        self.sweep.seed
    }

    /// The kind of fault that it injects again and again, while other kinds are rare or absent.
    pub(crate) fn main_fault(&self) -> Option<Fault> {
        self.sweep.main_fault
    }

    /// Whether a correct core without pre-votes would fail the scenario's expectations.
    pub(crate) fn needs_pre_vote(&self) -> bool {
        self.sweep.needs_pre_vote
    }

    /// The runs that a sweep gives it.
    pub(crate) fn turns(&self) -> Turns {
        self.sweep.turns
    }

    /// Gives it one run in each round, whatever the text says.
    pub(crate) fn ignore_weight(&mut self) {
        self.sweep.turns = Turns::Weight(1);
    }

    /// The number of its observers: least and most.
    pub(crate) fn observers(&self) -> (u32, u32) {
        (self.least.observers, self.observers_most)
    }

    /// The bugs that it plants.
    #[doc(hidden)]
    pub fn plants(&self) -> Plants {
        self.least.plants
    }

    /// The expected result of a run.
    pub fn expect(&self) -> &Expect {
        &self.least.expect
    }

    /// After how many seeds a sweep demands that everything was reached. A scenario with a seed of its own has one run.
    pub(crate) fn covers_within(&self) -> u64 {
        if self.seed().is_some() || self.kept.is_some() { 1 } else { self.least.covers_within }
    }

    /// After how many runs a sweep counts a planted bug as missed. A scenario with a seed of its own has one run.
    pub(crate) fn catches_within(&self) -> u64 {
        if self.seed().is_some() { 1 } else { self.least.expect.seeds_to_catch() }
    }
}

/// Reads a whole scenario in one way: at the least or the most of every range, or drawn.
pub(super) fn read(reader: &Reader<'_>, root: &Value) -> Result<Plan, ScenarioError> {
    let root = Node { path: String::new(), value: root };
    let object = reader.object(&root, keys::SCENARIO)?;
    let about = read_about(reader, &object)?;
    check_version(reader, &object)?;
    let (voters, observers) = read_members(reader, &object)?;
    let datagram = optional(&object, "datagram", false, |node| reader.truth(node))?;
    let beyond_budget = optional(&object, "beyond_budget", false, |node| reader.truth(node))?;
    let voters_most = reader.at(Draws::Most).number(&reader.require(&object, "voters")?, 1, VOTERS_MAX)? as u32;
    let workload = optional(&object, "workload", Vec::new(), |node| read_workload(reader, node, datagram))?;
    let clients = workload.iter().map(|work| work.clients).sum();
    let section = |name| object.get(name).map(|node| reader.open_object(&node)).transpose();
    let dense = section("faults")?.map(|it| DenseKeys::read(reader, &it)).transpose()?.unwrap_or_default();
    // A dynamic quorum may grow, so only its run can tell whether a disk may be lost.
    let takes_losses = beyond_budget || dense.backup || QuorumKeys::is_always_dynamic(reader, &object)?;
    let cluster = ClusterTraits { voters, voters_most, clients, datagram, beyond_budget: takes_losses };
    let roles = optional(&object, "roles", Vec::new(), |node| roles::read(reader, node, voters + observers))?;
    let hosts = regions::Cluster { nodes: voters + observers + roles::node_count(&roles), clients, roles: &roles };
    let regions = optional(&object, "regions", Vec::new(), |node| regions::read(reader, node, &hosts))?;
    let mut script = ScriptReader::new(reader, cluster, voters + observers).with_roles(&roles).with_regions(&regions);
    let settings = optional(&object, "settings", Settings::default(), |node| read_settings(reader, node))?;
    let own_settings = |node: Node<'_>| NodeSettings::read(reader, &node, &settings, voters + observers);
    let snapshot_keys = |settings: Object<'_>| SnapshotKeys::read(reader, &settings, voters + observers);
    let given_outage_threshold = read_threshold(reader, &object)?;
    let mut plan = Plan {
        name: String::new(),
        about,
        hash: 0,
        seed: 0,
        voters,
        observers,
        roles,
        regions,
        cores: optional(&object, "core", BTreeMap::new(), |node| read_cores(reader, node, voters + observers))?,
        node_settings: object.get("node_settings").map(own_settings).transpose()?.unwrap_or_default(),
        settings,
        snapshots: section("settings")?.map(snapshot_keys).transpose()?.unwrap_or_default(),
        quorum: QuorumKeys::read(reader, &object)?,
        upgrade: None,
        workload,
        operator: OperatorKeys::read(reader, &object)?,
        faults: optional(&object, "faults", BTreeMap::new(), |node| read_faults(reader, node, cluster))?,
        dense: dense.with_default(reader, &object)?,
        power_loss: optional(&object, "power_loss", PowerLoss::default(), |node| PowerLoss::read(reader, node))?,
        steps: optional(&object, "steps", Vec::new(), |node| script.read_steps(node))?,
        duration: optional(&object, "duration", DURATION, |node| reader.duration(node, 1, DAY))?,
        until: object.get("until").map(|node| script.read_condition(&node)).transpose()?,
        waive: optional(&object, "waive", Vec::new(), |node| read_waive(reader, node))?,
        strict: optional(&object, "strict", false, |node| reader.truth(node))?,
        expect: optional(&object, "expect", Expect::default(), |node| {
            read_expect(reader, node, given_outage_threshold)
        })?,
        plants: optional(&object, "plant", Plants::NONE, |node| read_plant(reader, node))?,
        beyond_budget,
        datagram,
        shuffle_ties: optional(&object, "shuffle_ties", false, |node| reader.truth(node))?,
        decisions: optional(&object, "decisions", Decisions::new(), |node| read_decisions(reader, node))?,
        branches: optional(&object, "branches", Branches::default(), |node| Branches::read(reader, node))?,
        otherwise: optional(&object, "otherwise", DefaultDraw::Seed, |node| reader.word(node, OTHERWISE))?,
        covers_within: optional(&object, "covers_within", COVERS_WITHIN, |node| reader.number(node, 1, u64::MAX))?,
        data_bytes_max: object.get("data_bytes_max").map(|node| reader.number(&node, 1, u64::MAX)).transpose()?,
        given_outage_threshold,
    };
    check_whole(reader, &object, &plan)?;
    voter_rules::check(reader, &object, &mut plan)?;
    Ok(plan)
}

/// The numbers of voters and of observers.
fn read_members(reader: &Reader<'_>, object: &Object<'_>) -> Result<(u32, u32), ScenarioError> {
    let voters = reader.number(&reader.require(object, "voters")?, 1, VOTERS_MAX)? as u32;
    let observers = optional(object, "observers", 0, |node| reader.number(node, 0, OBSERVERS_MAX))? as u32;
    if voters + observers > NODES_MAX {
        let node = object.get("observers").map_or_else(|| reader.require(object, "voters"), Ok)?;
        let found = format!("{} nodes", voters + observers);
        return Err(reader.refuse(&node, found, format!("at most {NODES_MAX}, voters and observers together")));
    }
    Ok((voters, observers))
}

fn check_version(reader: &Reader<'_>, object: &Object<'_>) -> Result<(), ScenarioError> {
    if let Some(node) = object.get("$schema") {
        reader.text(&node)?;
    }
    let version = reader.require(object, "version")?;
    if version.as_number() != Some(VERSION) {
        return Err(reader.wrong(&version, format!("{VERSION}, the only version of the language")));
    }
    Ok(())
}

/// Rules that bind several keys.
fn check_whole(reader: &Reader<'_>, object: &Object<'_>, plan: &Plan) -> Result<(), ScenarioError> {
    let violates = plan.expect.violates.is_some();
    if plan.beyond_budget && plan.waive.is_empty() && !violates {
        let node = reader.require(object, "beyond_budget")?;
        return Err(reader.refuse(
            &node,
            "no waived property",
            r#""waive" to list what need not hold beyond the budget"#,
        ));
    }
    let is_harmful = plan.plants.each().any(|plant| !plant.is_harmless());
    if violates && !is_harmful && !plan.beyond_budget {
        let expect = reader.object(&reader.require(object, "expect")?, keys::EXPECT)?;
        let node = reader.require(&expect, "violates")?;
        return Err(reader.refuse(
            &node,
            "a violation without an injected bug",
            r#""plant" with the bug that causes it, or "beyond_budget": true"#,
        ));
    }
    if plan.dense.tight_bounds && !plan.has_only_cuts_and_stops() {
        let expected = "only steps that cut, heal, kill, crash, restart or change the voters";
        return Err(reader.refuse(&reader.require(object, "faults")?, "tight bounds beside other faults", expected));
    }
    if plan.dense.tight_bounds && (!plan.regions.is_empty() || plan.lowest_bandwidth().is_some()) {
        let (found, expected) = ("tight bounds beside regions or a bandwidth", "a local network, for which they hold");
        return Err(reader.refuse(&reader.require(object, "faults")?, found, expected));
    }
    let has_swarm = object.get("faults").is_some_and(|faults| match &faults.value.shape {
        Shape::Object(members) => members.iter().any(|member| member.name == "swarm"),
        _ => false,
    });
    if has_swarm && let Some(expect) = object.get("expect") {
        let expect = reader.object(&expect, keys::EXPECT)?;
        if let Some(node) = expect.get("leader_changes").filter(|node| !matches!(node.value.shape, Shape::Object(_))) {
            let expected = r#"{"at_least": …, "at_most": …}: a swarm has no exact number of them"#;
            return Err(reader.wrong(&node, expected));
        }
    }
    Ok(())
}

fn read_about(reader: &Reader<'_>, object: &Object<'_>) -> Result<String, ScenarioError> {
    let expected = "one sentence that says why this scenario exists";
    let Some(node) = object.get("about") else {
        return Err(reader.refuse(object.node(), r#"no key "about""#, expected));
    };
    let about = reader.text(&node)?;
    match about.trim() {
        "" => Err(reader.wrong(&node, expected)),
        _ => Ok(about.into()),
    }
}

/// One core for all nodes, or some nodes by id, each with its own.
fn read_cores(reader: &Reader<'_>, node: &Node<'_>, nodes: u32) -> Result<BTreeMap<u32, String>, ScenarioError> {
    if !matches!(node.value.shape, Shape::Object(_)) {
        let core = read_core(reader, node)?;
        return Ok((0..nodes).map(|node| (node, core.clone())).into_map());
    }
    let mut cores = BTreeMap::new();
    for (name, value) in reader.open_object(node)?.entries() {
        cores.insert(reader.node_id(name, &value, nodes)?, read_core(reader, &value)?);
    }
    Ok(cores)
}

fn read_settings(reader: &Reader<'_>, node: &Node<'_>) -> Result<Settings, ScenarioError> {
    let object = reader.object(node, &keys::settings())?;
    let mut settings = Settings::default();
    for setting in SETTINGS {
        let Some(node) = object.get(setting.name) else { continue };
        let (least, most) = setting.bounds;
        let value = match setting.unit {
            Unit::Span => reader.span(&node, least, most)?,
            Unit::Duration => {
                let nanos = reader.duration(&node, least, most)?.as_nanos() as u64;
                (nanos, nanos)
            }
            Unit::Bytes => {
                let size = reader.size(&node, least, most)?;
                (size, size)
            }
            Unit::Bandwidth => {
                let bytes = bandwidth::read(reader, &node)?.map_or(0, Bandwidth::bytes_per_second);
                (bytes, bytes)
            }
            Unit::PartsPerMillion | Unit::Count => {
                let number = reader.number(&node, least, most)?;
                (number, number)
            }
        };
        (setting.write)(&mut settings, value);
    }
    for setting in SETTINGS.iter().filter(|setting| object.get(setting.name).is_none()) {
        let default = settings.default_of(setting);
        (setting.write)(&mut settings, default);
    }
    Ok(settings)
}

fn read_waive(reader: &Reader<'_>, node: &Node<'_>) -> Result<Vec<String>, ScenarioError> {
    let entries = reader.list(node, "a list of properties")?;
    let mut waived = Vec::new();
    for entry in &entries {
        let kind = entry.as_text().and_then(kinds::explanation);
        let property = kind.map_or_else(|| reader.property(entry), |kind| Ok(kind.word.to_owned()))?;
        // Results of commit 5de6e88 can name a property twice.
        if !waived.contains(&property) {
            waived.push(property);
        }
    }
    Ok(waived)
}

fn read_plant(reader: &Reader<'_>, node: &Node<'_>) -> Result<Plants, ScenarioError> {
    let entries = match &node.value.shape {
        Shape::List(_) => reader.list(node, "a list of injected bugs")?,
        _ => vec![node.clone()],
    };
    let known = Plant::ALL.iter().map(|plant| plant.name()).collect::<Vec<_>>();
    let mut plants = Plants::NONE;
    for entry in entries {
        let name = reader.text(&entry)?;
        let Some(plant) = Plant::parse(name) else {
            let near = nearest(name, &known).map(|near| format!("{near:?}"));
            return Err(reader.wrong(&entry, near.unwrap_or_else(|| format!("one of {}", either(&known)))));
        };
        plants = plants.and(plant);
    }
    Ok(plants)
}

/// The words of `otherwise`.
pub const OTHERWISE: &[(&str, DefaultDraw)] = &[("seed", DefaultDraw::Seed), ("neutral", DefaultDraw::Neutral)];

/// The version of the language.
const VERSION: u64 = 1;

/// How long faults run unless the scenario says otherwise.
const DURATION: Duration = Duration::from_secs(30);

/// Most voters.
pub const VOTERS_MAX: u64 = 9;

const OBSERVERS_MAX: u64 = 16;

const SAMPLE_BYTES_MAX: usize = 4 << 20;

/// The number of seeds whose plans show the faults that need more voters than the fewest, or datagrams.
const SEEDS_FOR_FAULTS: u64 = 32;
