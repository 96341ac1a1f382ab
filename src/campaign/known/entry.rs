//! The record of a finding as `list findings` prints it, with `--output-format json` too.

use serde::Serialize;

use crate::adapters::lists::Version;
use crate::adapters::name::DEFAULT_VERSION;
use crate::adapters::shipped::Adapter;
use crate::campaign::known::assessment::{Advice, Component, Evidence, Group};
use crate::campaign::known::catalog::{Catalog, Handling, Record};
use crate::campaign::known::cures::CureEffect;
use crate::campaign::known::{ListedFinding, ShownBy};

/// A finding in a shipped core, from `list findings`. Each key is present, and null if it has no value.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FindingEntry {
    /// The defect, in a sentence or two.
    pub about: String,
    /// A way to avoid the harm.
    pub advice: Option<AdviceEntry>,
    /// Of Kafka: the part whose release decides.
    pub component: Option<Component>,
    /// The settings and events that the harm needs.
    pub conditions: Option<String>,
    /// The core whose list has the record.
    pub core: &'static str,
    /// The first report of the defect, or `kraftbed`.
    pub credit: String,
    /// The evidence for the release of `--core`; null without that option, or if the release is not affected.
    pub evidence: Option<Evidence>,
    /// Whether a run that meets the finding fails, because the list of the release lacks the finding.
    pub fails_runs: bool,
    /// The table of the finding on the page of its core.
    pub group: Option<Group>,
    /// The effect on a cluster or a client.
    pub harm: String,
    /// The name, which `list findings NAME` takes.
    pub name: String,
    /// A lower rank is graver.
    pub rank: u32,
    /// Whether unmodified servers have shown the defect outside the simulator.
    pub real_servers: Option<String>,
    /// The affected releases, the oldest first.
    pub releases: Vec<ReleaseEntry>,
    /// The same releases as ranges, such as `4.0.0 to 4.4.0`.
    pub releases_in_words: ReleaseWords,
    /// The reason why the finding has no ticket, or details of its cause.
    pub remark: Option<String>,
    /// The command whose runs meet the finding.
    pub reproduce: Option<String>,
    /// The finding of which this one is a further symptom.
    pub same_cause_as: Option<String>,
    /// The ticket in the core's own tracker.
    pub ticket: Option<String>,
    /// The flag of the adapter that keeps the finding from failing a run.
    pub workaround: Option<String>,
    /// The effect of the workaround.
    pub workaround_effect: Option<CureEffect>,
    /// The command that writes a JUnit test and a fix.
    pub write_test: Option<String>,
}

/// A way for an operator to avoid the harm of a finding.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct AdviceEntry {
    /// The advice.
    pub text: String,
    /// The trial and its result.
    pub trial: Option<String>,
    /// Whether the advice was tried. An untried advice only follows from the cause.
    pub tried: Tried,
}

/// The part of an advice that a trial has covered.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Tried {
    Yes,
    InPart,
    No,
}

/// A release that has a finding.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct ReleaseEntry {
    /// The evidence for this release.
    pub evidence: Evidence,
    /// The version, such as `4.3.1`.
    pub release: String,
}

/// The releases of a finding as ranges, such as `4.0.0 to 4.4.0`; empty for none.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct ReleaseWords {
    /// All releases with the finding.
    pub affected: String,
    /// The releases with the evidence `inferred`.
    pub inferred: String,
    /// A remark on the releases that the ranges cannot express.
    pub note: Option<String>,
    /// The releases with the evidence `read`.
    pub read: String,
    /// The releases with the evidence `run`.
    pub run: String,
}

impl FindingEntry {
    /// `asked` is the release of `--core`, and `program` is the first word of each command.
    pub fn new(record: &Record, catalog: &Catalog, asked: Option<&str>, program: &str) -> FindingEntry {
        let (assessment, listed) = (record.assessment.clone(), record.listed());
        let release = |release: &String| ReleaseEntry { evidence: record.evidence(release), release: release.clone() };
        let is_affected = |release: &&str| record.affected.iter().any(|affected| affected == release);
        let same_cause_as = listed.and_then(|finding| finding.same_cause_as.clone());
        let has_test = matches!(assessment.group, Some(Group::Ticket | Group::Backport | Group::Symptom));
        let affected_version = asked.filter(is_affected).and_then(Version::parse);
        let has_workaround =
            |finding: &ListedFinding| affected_version.is_none() || finding.versions.contain(affected_version);
        let sweep = |runs: &ShownBy| {
            let core = core_to_run(record, asked);
            format!("{program} sweep {} --core {core} --seeds {}", runs.scenario, runs.seeds)
        };
        FindingEntry {
            about: record.about.clone(),
            advice: assessment.advice.map(AdviceEntry::from),
            component: assessment.component,
            conditions: assessment.conditions,
            core: record.core.name,
            credit: assessment.credit,
            evidence: asked.filter(is_affected).map(|release| record.evidence(release)),
            group: assessment.group,
            harm: assessment.harm,
            name: record.name.clone(),
            rank: assessment.rank,
            real_servers: assessment.real_servers,
            releases: record.affected.iter().map(release).collect(),
            releases_in_words: ReleaseWords::new(record, catalog),
            remark: assessment.remark,
            reproduce: runs_that_show(record).map(sweep),
            same_cause_as,
            ticket: record.ticket.clone(),
            workaround: listed.and_then(|finding| finding.cure.clone()),
            workaround_effect: listed.and_then(|finding| finding.cure_effect),
            fails_runs: !listed.is_some_and(has_workaround),
            write_test: has_test.then(|| format!("{program} core ticket {} ticket", record.name)),
        }
    }
}

impl From<Advice> for AdviceEntry {
    fn from(Advice { text, tried: trial, in_part }: Advice) -> AdviceEntry {
        let tried = match trial {
            Some(_) if in_part => Tried::InPart,
            Some(_) => Tried::Yes,
            None => Tried::No,
        };
        AdviceEntry { text, trial, tried }
    }
}

impl ReleaseWords {
    fn new(record: &Record, catalog: &Catalog) -> ReleaseWords {
        let with = |evidence: Evidence| {
            let chosen = record.affected.iter().filter(|release| record.evidence(release) == evidence);
            catalog.words(&Vec::from_iter(chosen))
        };
        ReleaseWords {
            affected: catalog.words(&Vec::from_iter(&record.affected)),
            inferred: with(Evidence::Inferred),
            note: record.assessment.releases.note.clone(),
            read: with(Evidence::Read),
            run: with(Evidence::Run),
        }
    }
}

/// `None` if no sweep shows the finding.
fn runs_that_show(record: &Record) -> Option<&ShownBy> {
    match &record.handling {
        Handling::Known(finding) => Some(&finding.shown_by).filter(|_| !finding.needs_application),
        Handling::Unhandled(finding) => finding.shown_by.as_ref(),
    }
}

/// The core in a release in which a run has shown the finding, or else in an affected release. The release that the user has
/// named comes first, then Kafka's default release, and then the newest one.
fn core_to_run(record: &Record, asked: Option<&str>) -> String {
    let is_kafka = matches!(record.core.adapter, Adapter::Kafka(_));
    let run = &record.assessment.releases.run;
    let candidates = if run.is_empty() { &record.affected } else { run };
    let mut preferred = asked.into_iter().chain(is_kafka.then_some(DEFAULT_VERSION));
    let release = preferred.find(|release| candidates.iter().any(|candidate| candidate == release));
    let has_versions = is_kafka || record.core.package.is_some();
    match release.or(candidates.last().map(String::as_str)).filter(|_| has_versions) {
        Some(release) => format!("{}:{release}", record.core.name),
        None => record.core.name.to_owned(),
    }
}
