//! The two special kinds of cure that an adapter can declare.
//!
//! A *reporting* cure changes nothing in a run until it prevents the violation of its finding, and then says so. Sweeps and
//! single runs switch it on from the start. They need no second run, which would have another schedule, and could miss another bug.
//! An *unfit* cure cannot work with this build of the core. A run that meets its finding
//! ends there: a waived property would let the consequences of the finding look like new failures.
//!
//! With the feature `cures`, the field of that name in `hello_ok` can have two keys:
//!
//! - `"reporting": ["rest"]`. When such a cure prevents a violation, the answer to that message has
//!   `"cured":[{"cure":"rest","finding":"spins","text":"node 3 would spin"}]`. If the sweep's list lacks that finding,
//!   the run is repeated without the cure.
//! - `"unfit": {"rest": "it has no field timer"}`. kraftbed names these cures before the first run. A run that ends at
//!   such a finding counts as passed. The list must name its violations.

use std::borrow::{Borrow, Cow};
use std::collections::BTreeSet;
use std::convert::Infallible;

use serde::{Deserialize, Serialize};

use crate::adapters::builds;
use crate::campaign::Named;
use crate::campaign::known::met::{LastRun, MetFinding, Recognised};
use crate::campaign::known::{FindingList, ListedFinding};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::sim::adapter_protocol::answer::Prevented;
use crate::sim::adapter_protocol::core::with_setting;

/// The effect of a cure when the cause of its finding occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CureEffect {
    /// The cure changes the behaviour of the core, so that the harm does not occur.
    Repairs,
    /// The harm occurs, and the checks accept it.
    Excuses,
}

impl ListedFinding {
    /// The words that follow the finding in any output; empty if the list does not say what the cure does.
    pub fn effect_note(&self) -> &'static str {
        match self.cure_effect.filter(|_| !self.is_cure_unfit) {
            Some(CureEffect::Repairs) => " (repaired)",
            Some(CureEffect::Excuses) => " (only excused)",
            None => "",
        }
    }
}

/// A run that knows the reports of its cures.
pub(crate) trait Attempt: Borrow<Outcome> {
    fn reports(&self) -> &[Prevented];
}

impl FindingList {
    /// Runs a seed with the reporting cures, and again with a further cure for each finding that is recognised by its violation.
    /// `run` also gets the number of the attempt, which is 0 again if a cure has reported an unlisted finding. `None` if `run` gives none.
    pub(crate) async fn by_causes<'a, T: Attempt>(
        &self,
        named: &'a Named,
        mut run: impl AsyncFnMut(&Named, usize) -> Option<T>,
    ) -> Option<LastRun<'a, T>> {
        let mut reporting = self.reporting_cures(named);
        loop {
            let (mut attempts, mut prevented) = (0, Vec::new());
            let attempt = async |named: &Named| {
                let made = run(named, attempts).await;
                let reports = made.iter().flat_map(Attempt::reports);
                prevented.extend(reports.filter(|report| reporting.contains(report.cure.as_str())).cloned());
                attempts += 1;
                Ok::<_, Infallible>(made)
            };
            let Ok(cured) = self.by_symptoms(named, &reporting, attempt).await;
            let mut cured = cured?;
            match prevented.iter().find(|report| self.reported(named, report).is_none()) {
                Some(unlisted) => _ = reporting.remove(unlisted.cure.as_str()),
                None => {
                    prevented.into_iter().for_each(|report| cured.add_prevented(self, report));
                    return Some(cured);
                }
            }
        }
    }

    /// For a caller whose runs do not give the reports of their cures: the reporting cures come last, if the run still fails.
    pub async fn without_reports<'a, T: Borrow<Outcome>, E>(
        &self,
        named: &'a Named,
        mut run: impl AsyncFnMut(&Named) -> Result<Option<T>, E>,
    ) -> Result<Option<LastRun<'a, T>>, E> {
        let Some(first) = self.by_symptoms(named, &BTreeSet::new(), &mut run).await? else { return Ok(None) };
        let reporting = self.reporting_cures(&first.named);
        if reporting.is_empty() || first.made.borrow().exit_expecting(named.scenario.expect()) != Exit::Violated {
            return Ok(Some(first));
        }
        let with_all = self.with_cures(&first.named, reporting).into_owned();
        let Some(last) = self.by_symptoms(&with_all, &BTreeSet::new(), run).await? else { return Ok(None) };
        if last.made.borrow().digest == first.made.borrow().digest {
            return Ok(Some(first));
        }
        let found = [first.found, last.found].concat();
        Ok(Some(LastRun { named: Cow::Owned(last.named.into_owned()), made: last.made, found }))
    }

    /// The scenario with these switches. A repair is on only in the cores that have its defect. Other cures are on in all
    /// cores, because the check that accepts a harm can run in another core than the defect.
    pub fn with_cures<'a, 'c>(&self, named: &'a Named, cures: impl IntoIterator<Item = &'c str>) -> Cow<'a, Named> {
        let mut named = Cow::Borrowed(named);
        for cure in cures {
            let cured = Vec::from_iter(self.findings.iter().filter(|it| it.cure.as_deref() == Some(cure)));
            // The core of a role inherits its switches from the cluster.
            let is_local = |it: &&ListedFinding| {
                it.cure_effect == Some(CureEffect::Repairs)
                    && !named.scenario.cores_of_roles().any(|core| it.is_in(core))
            };
            let is_for_all = cured.is_empty() || !cured.iter().all(is_local);
            named.to_mut().scenario.change_cores(|core| match is_for_all || cured.iter().any(|it| it.is_in(core)) {
                true => with_setting(core, cure),
                false => core.to_owned(),
            });
        }
        named
    }

    /// Notes the cures that do not fit these cores, which have been opened. Returns a line for the user about each.
    pub fn note_unfit_cures<'a>(&mut self, cores: impl IntoIterator<Item = &'a str>) -> BTreeSet<String> {
        let mut lines = BTreeSet::new();
        for core in cores {
            let unfit = builds::declared(core).cures.unfit;
            for finding in self.findings.iter_mut().filter(|finding| finding.is_open(core)) {
                let Some((cure, why)) = finding.cure.as_ref().and_then(|cure| unfit.get_key_value(cure)) else {
                    continue;
                };
                finding.is_cure_unfit = true;
                lines.insert(format!(
                    "the workaround +{cure} does not fit this build: {why}; a run that meets {} ends there",
                    finding.name
                ));
            }
        }
        lines
    }

    /// Lets the last run of a seed pass if it has ended in a finding whose cure does not fit. Returns whether it has.
    pub fn pass_if_uncured(&self, named: &Named, outcome: &mut Outcome) -> bool {
        let is_uncured = self.finding(named, outcome).is_some_and(|(finding, _)| finding.is_cure_unfit);
        if is_uncured {
            outcome.verdict = Verdict::Passed;
        }
        is_uncured
    }

    /// The cures of this list that are not yet on, and that all cores of the cluster, or the core of a role, declare as reporting.
    pub(crate) fn reporting_cures(&self, named: &Named) -> BTreeSet<&str> {
        let cores: BTreeSet<&str> = named.scenario.cores().collect();
        let declared = |core| builds::declared(core).cures.reporting;
        let of_cluster =
            Vec::from_iter(BTreeSet::from_iter(named.scenario.cores_of_cluster()).into_iter().map(declared));
        let of_roles = Vec::from_iter(named.scenario.cores_of_roles().flat_map(declared));
        let reports = |cure: &&String| of_roles.contains(cure) || of_cluster.iter().all(|all| all.contains(cure));
        let open = self.findings.iter().filter(|finding| cores.iter().any(|core| finding.is_open(core)));
        open.filter_map(|finding| finding.cure.as_ref()).filter(reports).map(String::as_str).collect()
    }

    /// The listed finding of a report; `None` if this list does not know it of these cores, so that the cure hides a new failure.
    fn reported(&self, named: &Named, report: &Prevented) -> Option<&ListedFinding> {
        let is_open = |finding: &&ListedFinding| named.scenario.cores().any(|core| finding.is_open(core));
        let is_named = |it: &&ListedFinding| it.name == report.finding && it.cure.as_ref() == Some(&report.cure);
        self.findings.iter().filter(is_named).find(is_open)
    }
}

impl<T> LastRun<'_, T> {
    /// Counts a finding that a cure has prevented. The scenario gets only the cures that have acted, which give the same run.
    fn add_prevented(&mut self, known: &FindingList, Prevented { cure, finding, text }: Prevented) {
        if self.found.iter().all(|found| found.name != finding) {
            self.named = Cow::Owned(known.with_cures(&self.named, [cure.as_str()]).into_owned());
            self.found.push(MetFinding {
                name: finding,
                cure: Some(cure),
                message: text,
                recognised: Recognised::ByCause,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adapters::lists;
    use crate::campaign::known::parse;
    use crate::scenario::Scenario;

    #[test]
    fn an_upgrade_has_a_repair_only_in_the_release_with_the_defect() {
        let cores = ["kafka-server:4.0.0", "kafka-server:4.0.2"];
        let text = r#"{"about": "An upgrade.", "version": 1, "voters": 3, "core": "kafka-server:4.0.0"}"#;
        let mut scenario = Scenario::parse("upgrade.json", text, &[]).expect("a scenario");
        scenario.set_upgrade(cores[1]);
        let named = Named { name: String::new(), path: String::new(), scenario };
        let known = FindingList::choose(None, cores).expect("the shipped list");
        let cured = known.with_cures(&named, ["keep_pending_group", "allow_empty_removal"]);
        let expected =
            ["kafka-server:4.0.0 +keep_pending_group +allow_empty_removal", "kafka-server:4.0.2 +allow_empty_removal"];
        assert_eq!(BTreeSet::from_iter(cured.scenario.cores()), BTreeSet::from(expected));
    }

    #[test]
    fn results_say_of_each_finding_of_whole_kafka_whether_it_is_repaired() {
        let list = lists::of_core("kafka-server:4.3.1").expect("a shipped list");
        let known = parse(&list.path, list.text).expect("a valid list");
        assert!(known.findings.iter().all(|finding| finding.cure_effect.is_some()));
        let found = |name: &str| MetFinding {
            name: name.to_owned(),
            cure: None,
            message: "harm".to_owned(),
            recognised: Recognised::ByCause,
        };
        let told = known.violations(vec![found("commit_overtakes_send"), found("removal_from_empty_group_throws")]);
        assert_eq!([&told[0].message, &told[1].message], ["harm (repaired)", "harm (only excused)"]);
    }
}
