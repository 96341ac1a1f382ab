//! The released types for lists of known findings. They lack the fields that came later.
#![allow(clippy::needless_update, reason = "a new field of a list needs no line here")]

use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use crate::campaign::findings::{FindingSearch, Search, search_lists};
use crate::campaign::known::{Cured, FindingList, Found, ListedFinding, ListedViolation, ShownBy, Tally};
use crate::campaign::{Library, Named};
use crate::cli::simulate::known::Arguments;
use crate::outcome::Outcome;
use crate::report::schema::sweep::KnownViolation;
use crate::sim::foreign::turns::wait;
use crate::sim::monitor::circumstances;

/// The findings of a file, or of several.
#[derive(Clone, Debug, Default)]
pub struct Known {
    /// The core and the version that have them.
    pub about: String,
    /// The core on which `core findings` looks for them.
    pub core: Option<String>,
    /// The findings. The first that fits a violation counts.
    pub findings: Vec<Finding>,
    /// The value of `--known` that chose this list.
    pub asked: Option<PathBuf>,
}

/// A finding that is known.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "ListedFinding")]
pub struct Finding {
    /// A word for it.
    pub name: String,
    /// The core's fault, in a sentence.
    pub about: String,
    /// The ticket in the core's tracker; `None` where a search found none.
    pub ticket: Option<String>,
    /// The setting of the adapter that takes it away; `None` if there is none.
    pub cure: Option<String>,
    /// The runs that show it.
    pub shown_by: ShownBy,
    /// The violations by which it shows.
    pub violations: Vec<Symptom>,
    /// The built-in lists that have it, by path; empty for a list of the user, which is for all cores.
    pub lists: Vec<&'static str>,
}

/// A violation by which a finding shows.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "ListedViolation")]
pub struct Symptom {
    pub property: String,
    /// The kind of violation.
    pub kind: String,
    /// Facts that the violation must have. Of the words in `circumstances` it may have more.
    pub facts: BTreeMap<String, Value>,
    /// The scenario's name, if the violation is of a demand that only this scenario makes.
    pub scenario: Option<String>,
}

/// The searches for one finding.
#[derive(Clone, Debug)]
pub struct Searched {
    /// The finding, as the first list says it.
    pub finding: Finding,
    /// By the number of the list.
    pub searches: Vec<Search>,
    /// The lists that have the finding, by number.
    pub listed: Vec<usize>,
}

impl Known {
    /// The findings for these cores: those of a file, none for `none`, or else those that come with kraftbed.
    pub fn choose<'a>(asked: Option<&Path>, cores: impl IntoIterator<Item = &'a str>) -> Result<Known, String> {
        // The core without a name gets the entries for all versions, so a file has them also where no core plays.
        FindingList::choose(asked, cores.into_iter().chain([""])).map(Known::from)
    }

    /// The lists of all versions of a core that comes with kraftbed, or the list of a file.
    pub fn lists(asked: Option<&Path>, name: &str) -> Result<Vec<Known>, String> {
        Ok(FindingList::lists(asked, name)?.into_iter().map(Known::from).collect())
    }

    /// The finding by which a run ended, and its violation in words.
    pub fn finding<'o>(&self, named: &Named, outcome: &'o Outcome) -> Option<(&Finding, &'o str)> {
        self.list().finding(named, outcome).and_then(|(found, violation)| Some((self.own(found)?, &*violation.message)))
    }

    /// Makes a run, and makes it again with a cure for as long as it ends in a known finding. `None` if `run` gives none.
    ///
    /// A finding that is recognised at its cause need not list its violations. So a run that still fails is made once more
    /// with the cures of all those findings, which a sweep has on from the start. `found` does not name them.
    pub fn run<'a, T: Borrow<Outcome>, E>(
        &self,
        named: &'a Named,
        mut run: impl FnMut(&Named) -> Result<Option<T>, E>,
    ) -> Result<Option<Cured<'a, T>>, E> {
        wait(self.take_turns(named, async |named: &Named| run(named)))
    }

    /// The same, while other runs have their turns.
    pub async fn take_turns<'a, T: Borrow<Outcome>, E>(
        &self,
        named: &'a Named,
        run: impl AsyncFnMut(&Named) -> Result<Option<T>, E>,
    ) -> Result<Option<Cured<'a, T>>, E> {
        Ok(self.list().without_reports(named, run).await?.map(Cured::from))
    }

    /// The findings of a run, for its results.
    pub fn violations(&self, found: Vec<Found>) -> Vec<KnownViolation> {
        self.list().violations(found)
    }

    /// The findings that have not occurred, although their scenarios had enough runs.
    pub fn gone(&self, tally: &Tally, scenarios: &[Named], runs_of: &BTreeMap<String, u64>) -> Vec<&Finding> {
        self.list().gone(tally, scenarios, runs_of).into_iter().filter_map(|gone| self.own(gone)).collect()
    }

    pub(super) fn list(&self) -> FindingList {
        let Known { about, core, findings, asked } = self.clone();
        let findings = findings.into_iter().map(Finding::listed).collect();
        FindingList { about, core, findings, asked, ..Default::default() }
    }

    fn own(&self, listed: &ListedFinding) -> Option<&Finding> {
        self.findings.iter().find(|own| own.name == listed.name)
    }
}

impl Finding {
    /// Its ticket, for people.
    pub fn ticket(&self) -> &str {
        self.ticket.as_deref().unwrap_or("none found")
    }

    fn listed(self) -> ListedFinding {
        let Finding { name, about, ticket, cure, shown_by, mut violations, lists } = self;
        let model = violations.first_mut().and_then(|first| first.facts.remove(POWER_LOSS));
        let power_loss = model.and_then(|model| serde_json::from_value(model).ok());
        let listed = |Symptom { property, kind, mut facts, scenario }| {
            let words = facts.remove(circumstances::FACT).and_then(|words| serde_json::from_value(words).ok());
            ListedViolation {
                property,
                kind,
                facts,
                scenario,
                circumstances: words.unwrap_or_default(),
                ..Default::default()
            }
        };
        let violations = violations.into_iter().map(listed).collect();
        ListedFinding { name, about, ticket, cure, power_loss, shown_by, violations, lists, ..Default::default() }
    }
}

impl<'de> Deserialize<'de> for Known {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Known, D::Error> {
        FindingList::deserialize(deserializer)?.resolved().map(Known::from).map_err(D::Error::custom)
    }
}

impl From<FindingList> for Known {
    fn from(FindingList { about, core, findings, asked, .. }: FindingList) -> Known {
        Known { about, core, findings: findings.into_iter().map(Finding::from).collect(), asked }
    }
}

impl From<ListedFinding> for Finding {
    fn from(
        ListedFinding { name, about, ticket, cure, power_loss, shown_by, violations, lists, .. }: ListedFinding,
    ) -> Finding {
        let mut violations: Vec<Symptom> = violations.into_iter().map(Symptom::from).collect();
        if let Some((first, model)) = violations.first_mut().zip(power_loss) {
            first.facts.insert(POWER_LOSS.to_owned(), model.into());
        }
        Finding { name, about, ticket, cure, shown_by, violations, lists }
    }
}

impl From<ListedViolation> for Symptom {
    fn from(
        ListedViolation { property, kind, mut facts, scenario, circumstances: words, .. }: ListedViolation,
    ) -> Symptom {
        if !words.is_empty() {
            facts.insert(circumstances::FACT.to_owned(), words.into());
        }
        Symptom { property, kind, facts, scenario }
    }
}

impl Searched {
    /// The lists whose core has lost the finding: all its seeds were tried.
    pub fn gone(&self) -> impl Iterator<Item = usize> {
        self.search().gone().collect::<Vec<_>>().into_iter()
    }

    /// The lists that lack the finding, although their core shows it.
    pub fn unlisted(&self) -> impl Iterator<Item = usize> {
        self.search().unlisted().collect::<Vec<_>>().into_iter()
    }

    fn search(&self) -> FindingSearch {
        let Searched { finding, searches, listed } = self.clone();
        FindingSearch { finding: finding.listed(), searches, listed }
    }
}

/// Looks for each finding of these lists in the core of each list. `tell` is called before a core is built, and before each search.
pub fn search(lists: &[Known], library: &Library, tell: &(dyn Fn(&str) + Sync)) -> Result<Vec<Searched>, String> {
    let found = search_lists(&lists.iter().map(Known::list).collect::<Vec<_>>(), library, tell)?;
    let released =
        |FindingSearch { finding, searches, listed }| Searched { finding: Finding::from(finding), searches, listed };
    Ok(found.into_iter().map(released).collect())
}

impl Arguments {
    /// The findings that are known of the cores of these scenarios.
    pub fn of(&self, scenarios: &[Named]) -> Result<Known, String> {
        self.list_for(scenarios).map(Known::from)
    }

    /// The findings that are known of this core.
    pub fn of_core(&self, core: &str) -> Result<Known, String> {
        self.list_for_core(core).map(Known::from)
    }
}

/// The fact of its first symptom in which a [`Finding`] keeps the field of this name.
const POWER_LOSS: &str = "power_loss";
