//! Known findings: violations of another core that a sweep counts apart, so that it fails for new ones alone.
//!
//! A file lists them, for one version of a core or for several (`FindingList`). Each finding names the violations by
//! which it shows, their circumstances, and its *cure*: a setting of the adapter that takes it away. If the cure reports when it
//! acts (`cures`), the finding is recognised at its cause, and no violation counts as that finding.
//!
//! Other findings are recognised by their violations. Such a run is made again with the cure, because a run ends at its first
//! violation, and others may lie behind it. Without a cure, the violated property is waived in that run. The last of these runs gives
//! the result of the seed. A violation that survives the cure was not that finding.
//!
//! Where several cores play the nodes, each has its own list, and a finding belongs only to nodes of its core.

pub(crate) mod assessment;
pub(crate) mod catalog;
pub(crate) mod cures;
pub(crate) mod entry;
pub(crate) mod met;
mod reading;
pub(crate) mod spelling;
pub(crate) mod versions;

use std::borrow::{Borrow, Cow};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use crate::adapters::lists::{self, Version};
use crate::campaign::Named;
use crate::campaign::known::assessment::{Assessment, UnhandledFinding};
use crate::campaign::known::met::{LastRun, MetFinding, Recognised};
use crate::campaign::known::reading::{parse, read, shipped};
use crate::campaign::known::versions::Versions;
use crate::check::{Details, Fact, Violation, kinds};
use crate::outcome::{Outcome, Verdict};
use crate::report::schema::sweep::KnownViolation;
use crate::scenario::Scenario;
use crate::scenario::drawn::Plan;
use crate::scenario::power_loss::PowerLoss;
use crate::sim::adapter_protocol::core::{split_settings, with_setting};
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::monitor::circumstances;
use crate::text::plain::counted;

/// The findings of a file, or of several.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindingList {
    /// The core and the version that have them.
    pub about: String,
    /// The core on which `core findings` looks for them.
    pub core: Option<String>,
    /// In place of `core`, in a file for several versions: a core of each version.
    #[serde(default)]
    pub cores: Vec<String>,
    /// A core whose shipped findings follow those of the file. They hold for all cores, as the file's own do.
    pub include: Option<String>,
    /// Stored lists can have this key, which has no effect.
    #[serde(default, rename = "old_symptoms_of")]
    pub(crate) _old_symptoms_of: IgnoredAny,
    /// The releases that the assessments are about, the oldest first; empty if these are the versions of the cores.
    #[serde(default)]
    pub releases: Vec<String>,
    /// The findings. The first that fits a violation counts.
    pub findings: Vec<ListedFinding>,
    /// Further findings, which only `list findings` reads.
    #[serde(default)]
    pub unhandled: Vec<UnhandledFinding>,
    /// The value of `--known` that chose this list.
    #[serde(skip)]
    pub asked: Option<PathBuf>,
    #[serde(skip)]
    pub text_hash: Option<u64>,
}

/// A finding that is known.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedFinding {
    /// A word for it.
    pub name: String,
    /// The versions of the core that have it.
    #[serde(default)]
    pub versions: Versions,
    /// The core's fault, in a sentence.
    pub about: String,
    /// The ticket in the core's tracker; `None` where a search found none.
    pub ticket: Option<String>,
    /// The setting of the adapter that takes it away; `None` if there is none.
    pub cure: Option<String>,
    /// `None` if the list does not say it.
    pub cure_effect: Option<cures::CureEffect>,
    /// Stored lists can have this key, which has no effect.
    #[serde(default, rename = "older_adapters")]
    pub(crate) _older_adapters: IgnoredAny,
    /// Whether the adapter says that the cure cannot work with this build of the core.
    #[serde(skip)]
    pub is_cure_unfit: bool,
    /// Whether it is a shipped finding that a file includes.
    #[serde(skip)]
    pub is_included: bool,
    /// Whether one of its words is misspelt. Then it never counts as gone.
    #[serde(skip)]
    pub is_misspelt: bool,
    /// Whether its cause is in many runs in which it does no harm.
    #[serde(default)]
    pub counts_window: bool,
    /// Whether only the test of an application shows it. `shown_by` then names that test, which `core findings` cannot run.
    #[serde(default)]
    pub needs_application: bool,
    /// The finding of which this one is a further symptom.
    pub same_cause_as: Option<String>,
    /// The strictest model of a power loss under which it shows: `posix`, or `ordered` as without the field.
    pub power_loss: Option<String>,
    /// The runs that show it.
    pub shown_by: ShownBy,
    /// The runs that show other ways to its cause, which a fix of the first can leave open.
    #[serde(default)]
    pub variants: Vec<ShownBy>,
    /// The property that it can violate, for a finding without `violations`.
    pub threatens: Option<String>,
    /// The violations by which it shows. A finding whose cure reports needs them only where that cure can be unfit.
    #[serde(default)]
    pub violations: Vec<ListedViolation>,
    /// `None` if another list has the assessment, or if a user's list has none.
    pub assessment: Option<Assessment>,
    /// The built-in lists that have it, by path; empty for a list of the user, which is for all cores.
    #[serde(skip)]
    pub lists: Vec<&'static str>,
}

/// The runs that show a finding, unless it is gone.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShownBy {
    /// The scenario's name.
    pub scenario: String,
    /// After so many seeds without it, the finding counts as gone.
    pub seeds: u64,
}

/// A violation by which a finding shows.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedViolation {
    pub property: String,
    /// The kind of violation.
    pub kind: String,
    /// Facts that the violation must have; `null` for one that it must not have.
    #[serde(default)]
    pub facts: BTreeMap<String, Value>,
    /// Words that must all be among the circumstances of the violation.
    #[serde(default)]
    pub circumstances: Vec<String>,
    /// The scenario's name, if the violation is of a demand that only this scenario makes.
    pub scenario: Option<String>,
    /// The versions of the core in which the finding shows in this way.
    #[serde(default)]
    pub versions: Versions,
}

/// The known findings of a sweep.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// By name.
    pub seen: BTreeMap<String, Seen>,
    /// The cures with which runs were made, by the scenario's path and the seed.
    pub cures: BTreeMap<(String, u64), Vec<String>>,
}

/// The runs that ended in a known finding.
#[derive(Clone, Debug)]
pub struct Seen {
    /// How many.
    pub runs: u64,
    /// The smallest seed, with the path of its scenario.
    pub smallest: (u64, String),
    /// The violation of that run.
    pub message: String,
}

impl Tally {
    /// Counts the findings of a run. `named` is the scenario as its last run played it.
    pub fn note(&mut self, named: &Named, seed: u64, found: &[MetFinding]) {
        // A cure that did not help is not among the findings, but the last run had it, as a switch of every core.
        let switches: Vec<Vec<&str>> = named.scenario.cores_of_cluster().map(|core| split_settings(core).1).collect();
        let common = switches.first().into_iter().flatten().filter(|one| switches.iter().all(|of| of.contains(one)));
        let mut cures: Vec<String> = found.iter().filter_map(|found| found.cure.clone()).collect();
        let tried: Vec<String> = common.map(|&one| one.to_owned()).filter(|one| !cures.contains(one)).collect();
        cures.extend(tried);
        if !cures.is_empty() {
            self.cures.insert((named.path.clone(), seed), cures);
        }
        for MetFinding { name, message, .. } in found {
            let this = (seed, named.path.clone());
            let new = || Seen { runs: 0, smallest: this.clone(), message: message.clone() };
            let seen = self.seen.entry(name.clone()).or_insert_with(new);
            seen.runs += 1;
            if this < seen.smallest {
                (seen.smallest, seen.message) = (this, message.clone());
            }
        }
    }

    /// The scenario with the cores that played this seed last.
    pub fn played(&self, named: &Named, seed: u64) -> Named {
        let mut named = named.clone();
        for cure in self.cures.get(&(named.path.clone(), seed)).into_iter().flatten() {
            named.scenario.change_cores(|core| with_setting(core, cure));
        }
        named
    }
}

impl FindingList {
    /// The findings for these cores: those of a file, none for `none`, or else those that come with kraftbed.
    pub fn choose<'a>(asked: Option<&Path>, cores: impl IntoIterator<Item = &'a str>) -> Result<FindingList, String> {
        let cores = cores.into_iter();
        if let Some(file) = asked {
            return Ok(read(file)?.of_versions(&Vec::from_iter(cores.map(lists::version))));
        }
        let lists = cores.filter_map(|core| Some((lists::of_core(core)?, lists::version(core))));
        BTreeSet::from_iter(lists).into_iter().try_fold(FindingList::default(), |all, (list, version)| {
            let mut own = parse(&list.path, list.text)?.of_versions(&[version]);
            own.core = list.core.clone().or(own.core);
            Ok(all.with(&list.path, own))
        })
    }

    /// The list of each version: of a file, or else of a core that comes with kraftbed.
    pub fn lists(asked: Option<&Path>, name: &str) -> Result<Vec<FindingList>, String> {
        match asked.map(read).transpose()? {
            Some(list) if list.cores.is_empty() => Ok(vec![list]),
            Some(list) => Ok(list.cores.iter().map(|core| list.clone().of_core(core)).collect()),
            None => lists::of_all_versions(name).map(shipped).collect(),
        }
    }

    /// The list with the findings that it includes.
    pub fn resolved(mut self) -> Result<FindingList, String> {
        let Some(core) = self.include.take() else { return Ok(self) };
        let wrong = || format!("\"include\" is {core:?}, expected a core with a shipped list, such as \"kafka:4.3.1\"");
        let list = lists::of_core(&core).ok_or_else(wrong)?;
        let included = parse(&list.path, list.text)?.of_core(&core).findings;
        self.findings.extend(included.into_iter().map(|finding| ListedFinding { is_included: true, ..finding }));
        Ok(self)
    }

    /// The entries that hold for one of these versions.
    fn of_versions(mut self, versions: &[Option<Version>]) -> FindingList {
        let holds = |ranges: &Versions| versions.iter().any(|version| ranges.contain(*version));
        self.findings.retain(|finding| holds(&finding.versions));
        self.findings.iter_mut().for_each(|finding| finding.violations.retain(|listed| holds(&listed.versions)));
        self
    }

    /// The list of one core, as a file without versions has it.
    fn of_core(self, core: &str) -> FindingList {
        let mut list = self.of_versions(&[lists::version(core)]);
        for finding in &mut list.findings {
            finding.versions = Versions::default();
            finding.violations.iter_mut().for_each(|listed| listed.versions = Versions::default());
        }
        FindingList { core: Some(core.to_owned()), cores: Vec::new(), ..list }
    }

    /// Adds a built-in list. A finding of several lists has the same name in all.
    fn with(mut self, path: &'static str, list: FindingList) -> FindingList {
        for mut finding in list.findings {
            match self.findings.iter_mut().find(|known| known.name == finding.name) {
                Some(known) => known.lists.push(path),
                None => {
                    finding.lists.push(path);
                    self.findings.push(finding);
                }
            }
        }
        FindingList { about: list.about, core: list.core, ..self }
    }

    /// The finding by which a run ended, and its violation. A violation that comes back in spite of the cure is
    /// new. Expected violations and those of kraftbed's own nodes are no findings.
    pub fn finding<'o>(&self, named: &Named, outcome: &'o Outcome) -> Option<(&ListedFinding, &'o Violation)> {
        let Verdict::Violated(violation) = &outcome.verdict else { return None };
        if self.findings.is_empty() || outcome.as_expected(named.scenario.expect()) == Some(true) {
            return None;
        }
        let plan = named.scenario.plan(outcome.seed, &named.name);
        let cores = accused_cores(&plan, violation.node, outcome.details());
        let is_waived = plan.waive.iter().any(|name| name == violation.property);
        let is_open = |finding: &&ListedFinding| match finding.cure {
            Some(_) => cores.iter().any(|core| finding.is_open(core)),
            None => !is_waived && cores.iter().any(|core| finding.is_open(core)),
        };
        let can_show = |finding: &&ListedFinding| !finding.needs_posix() || plan.power_loss == PowerLoss::Posix;
        let mut fitting =
            self.findings.iter().filter(is_open).filter(can_show).filter(|finding| finding.fits(named, outcome));
        // Two findings may show in the same way. The scenario of one shows that one.
        let first = fitting.next()?;
        let is_shown = |finding: &&ListedFinding| finding.all_shown_by().any(|runs| runs.scenario == named.name);
        let found = std::iter::once(first).chain(fitting).find(is_shown).unwrap_or(first);
        Some((found, violation))
    }

    /// Makes a run, and makes it again with a cure for as long as it ends in a known finding. `None` if `run` gives none.
    /// `cures` are on in each run, and the scenario of the result lacks them.
    async fn by_symptoms<'a, T: Borrow<Outcome>, E>(
        &self,
        named: &'a Named,
        cures: &BTreeSet<&str>,
        mut run: impl AsyncFnMut(&Named) -> Result<Option<T>, E>,
    ) -> Result<Option<LastRun<'a, T>>, E> {
        let (mut named, mut found) = (Cow::Borrowed(named), Vec::new());
        let mut suspected: Option<(&ListedFinding, Option<String>)> = None;
        loop {
            let played = self.with_cures(&named, cures.iter().copied());
            let Some(made) = run(&played).await? else { return Ok(None) };
            let next = self.finding(&played, made.borrow());
            if let Some((finding, signature)) = suspected.take() {
                // Two findings can have one signature, in different circumstances.
                let is_same = next.is_none() && signature == made.borrow().signature();
                if is_same || finding.fits(&named, made.borrow()) {
                    found.pop();
                }
            }
            let Some((finding, violation)) = next else {
                return Ok(Some(LastRun { named, made, found }));
            };
            let (name, cure, message) = (finding.name.clone(), finding.cure.clone(), violation.message.clone());
            let recognised = Recognised::BySymptom { property: violation.property };
            if finding.is_cure_unfit {
                found.push(MetFinding { name, cure: None, message, recognised });
                return Ok(Some(LastRun { named, made, found }));
            }
            finding.cure(&mut named.to_mut().scenario, made.borrow());
            found.push(MetFinding { name, cure, message, recognised });
            suspected = Some((finding, made.borrow().signature()));
        }
    }

    /// The same for a run that has been made: `again` makes the further ones.
    pub fn go_on<'a>(
        &self,
        (named, outcome): (&'a Named, Outcome),
        mut again: impl FnMut(&Named) -> Outcome,
    ) -> LastRun<'a, Outcome> {
        let mut first = Some(outcome);
        let run = async |named: &Named| Ok::<_, Infallible>(Some(first.take().unwrap_or_else(|| again(named))));
        let Ok(cured) = wait(self.by_symptoms(named, &BTreeSet::new(), run));
        cured.expect("invariant: every run is made")
    }

    /// The findings of a run, for its results.
    pub fn violations(&self, found: Vec<MetFinding>) -> Vec<KnownViolation> {
        let violation = |MetFinding { name, message, .. }| {
            let listed = self.findings.iter().find(|known| known.name == name);
            let message = message + listed.map_or("", ListedFinding::effect_note);
            KnownViolation { ticket: listed.and_then(|known| known.ticket.clone()), message, name }
        };
        found.into_iter().map(violation).collect()
    }

    /// The findings that have not occurred, although the scenarios of all their variants had enough runs. `runs_of` has the number of
    /// runs of each scenario, by its path.
    pub fn gone(&self, tally: &Tally, scenarios: &[Named], runs_of: &BTreeMap<String, u64>) -> Vec<&ListedFinding> {
        let unseen = self.unseen(tally, scenarios, runs_of).into_iter();
        unseen.filter(|(_, untried)| untried.is_empty()).map(|(finding, _)| finding).collect()
    }

    /// The findings that have not occurred, although one of their scenarios had enough runs; each with the variants that had too few.
    /// Runs of a core that has the cure do not count.
    pub fn unseen(
        &self,
        tally: &Tally,
        scenarios: &[Named],
        runs_of: &BTreeMap<String, u64>,
    ) -> Vec<(&ListedFinding, Vec<&ShownBy>)> {
        let is_tried = |finding: &ListedFinding, wanted: &ShownBy| {
            let is_open = |named: &Named| named.scenario.cores().any(|core| finding.is_open(core));
            let can_show = |named: &Named| !finding.needs_posix() || !named.scenario.is_always_ordered();
            let shows_it = |named: &&Named| named.name == wanted.scenario && is_open(named) && can_show(named);
            scenarios.iter().filter(shows_it).filter_map(|named| runs_of.get(&named.path)).sum::<u64>() >= wanted.seeds
        };
        let unseen =
            self.findings.iter().filter(|finding| !tally.seen.contains_key(&finding.name) && !finding.is_misspelt);
        let tried = unseen.filter(|finding| finding.all_shown_by().any(|runs| is_tried(finding, runs)));
        tried
            .map(|finding| (finding, finding.all_shown_by().filter(|runs| !is_tried(finding, runs)).collect()))
            .collect()
    }
}

impl ListedFinding {
    /// The runs that show each of its variants.
    pub fn all_shown_by(&self) -> impl Iterator<Item = &ShownBy> {
        std::iter::once(&self.shown_by).chain(&self.variants)
    }

    /// Whether a run ended in one of its violations.
    fn fits(&self, named: &Named, outcome: &Outcome) -> bool {
        let (Verdict::Violated(violation), Some(details)) = (&outcome.verdict, outcome.details()) else { return false };
        self.violations.iter().any(|listed| {
            let is_here = listed.scenario.as_ref().is_none_or(|scenario| *scenario == named.name);
            crate::check::present_name(&listed.property) == violation.property && listed.fits(details) && is_here
        })
    }

    /// Whether a core has it, as far as is known, and not its cure.
    fn is_open(&self, core: &str) -> bool {
        self.is_in(core) && self.cure.as_ref().is_none_or(|cure| with_setting(core, cure) != core)
    }

    fn is_in(&self, core: &str) -> bool {
        let is_listed = lists::of_core(core).is_some_and(|list| self.lists.contains(&list.path.as_str()));
        (self.lists.is_empty() || is_listed) && self.versions.contain(lists::version(core))
    }

    /// Takes it out of a scenario in which a run ended with it: by its cure, or else without the property that it violated.
    fn cure(&self, scenario: &mut Scenario, outcome: &Outcome) {
        match (&self.cure, &outcome.verdict) {
            (Some(cure), _) => scenario.change_cores(|core| with_setting(core, cure)),
            (None, Verdict::Violated(violation)) => scenario.waive(violation.property),
            (None, Verdict::Passed | Verdict::Undecided(_)) => {}
        }
    }

    /// Whether it shows only under POSIX's model of a power loss.
    pub fn needs_posix(&self) -> bool {
        self.power_loss.as_deref() == Some(PowerLoss::Posix.name())
    }

    /// The fault of the core, and the disks that it needs, for people.
    pub fn description(&self) -> String {
        let disks = " It shows only under POSIX's model of a power loss, not with --power-loss ordered.";
        format!("{}{}", self.about, if self.needs_posix() { disks } else { "" })
    }

    /// Its ticket, for people.
    pub fn ticket(&self) -> &str {
        self.ticket.as_deref().unwrap_or("none found")
    }
}

impl ListedViolation {
    fn fits(&self, details: &Details) -> bool {
        let has = |(name, expected): (&String, &Value)| {
            details.facts.get(name).map_or(expected.is_null(), |fact| is(fact, expected))
        };
        let holds = |word: &String| circumstances::holds(details, word);
        let is_kind = self.kind == details.kind || kinds::before_split(details).is_some_and(|it| it.kind == self.kind);
        is_kind && self.facts.iter().all(has) && self.circumstances.iter().all(holds)
    }
}

/// `10 runs of one and 3 runs of another`.
pub(crate) fn runs_in_words<'a>(runs: impl IntoIterator<Item = &'a ShownBy>) -> String {
    let words = |runs: &ShownBy| format!("{} of {}", counted(runs.seeds, "run"), runs.scenario);
    runs.into_iter().map(words).collect::<Vec<_>>().join(" and ")
}

/// The core that the accused node had at a violation. If no node is accused, all cores that had played until then.
fn accused_cores(plan: &Plan, accused: Option<usize>, details: Option<&Details>) -> Vec<String> {
    let holds = |word| details.is_some_and(|details| circumstances::holds(details, word));
    let later = plan.upgrade.as_ref().map(|upgrade| upgrade.to.clone());
    let first = (0..plan.node_count()).filter_map(|node| plan.core_of(node));
    match accused {
        Some(_) if holds(circumstances::UPGRADED) => later.into_iter().collect(),
        Some(node) => plan.core_of(node as u32).into_iter().collect(),
        None => first.chain(later.filter(|_| holds(circumstances::UPGRADE_BEGUN))).collect(),
    }
}

fn is(fact: &Fact, expected: &Value) -> bool {
    match (fact, expected) {
        (Fact::Number(number), expected) => expected.as_u64() == Some(*number),
        (Fact::Text(text), expected) => expected.as_str() == Some(text),
        (Fact::List(facts), Value::Array(expected)) => {
            facts.len() == expected.len() && facts.iter().zip(expected).all(|(fact, expected)| is(fact, expected))
        }
        (Fact::List(_), _) => false,
    }
}
