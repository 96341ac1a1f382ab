//! Makes the run of `run` with the workarounds of known findings, and says which findings it has met.

use std::borrow::Borrow;

use crate::campaign::Named;
use crate::campaign::known::cures::Attempt;
use crate::campaign::known::met::{LastRun, MetFinding};
use crate::campaign::known::{FindingList, ListedFinding};
use crate::cli::simulate::known::Again;
use crate::outcome::{Outcome, Verdict};
use crate::report::schema::run::CuredRun;
use crate::sim::adapter_protocol::answer::Prevented;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::runner::Played;
use crate::text::plain;
use crate::text::stack;

/// The run to show: the first one, unless a later one has not passed.
pub(crate) struct Shown {
    /// With the workarounds that have acted in it.
    pub named: Named,
    pub played: Played,
    pub first_digest: u64,
    /// `None` if no run has met a known finding.
    pub known: Option<Again>,
}

/// Plays a seed as a sweep does. `replay_of` gives the command that repeats a scenario.
pub(crate) fn play(
    known: &FindingList,
    named: &Named,
    mut play: impl FnMut(&Named) -> Played,
    replay_of: impl Fn(&Named) -> String,
) -> Shown {
    let (mut first, mut later, mut suspected, mut reports) = (None, None, None, Vec::new());
    let attempt = async |named: &Named, attempt| {
        let mut played = play(named);
        let made = Ended::of(&mut played);
        if attempt == 0 {
            suspected = known.finding(named, &made.outcome).map(|(finding, _)| finding);
            (first, later, reports) = (Some(played), None, Vec::new());
        } else {
            later = Some(played);
        }
        reports.extend(made.reports.iter().map(|report| report.finding.clone()));
        Some(made)
    };
    let cured = wait(known.by_causes(named, attempt)).expect("invariant: every run is made");
    let (LastRun { named: last, made: Ended { mut outcome, .. }, found }, first) =
        (cured, first.expect("invariant: a run"));
    let is_uncured = known.pass_if_uncured(&last, &mut outcome);
    let mut text = suspected.map_or(String::new(), |suspected| acquittal(suspected, &found));
    text.extend(found.iter().map(|found| in_words(known, found, &reports)));
    text.extend(
        suspected.map(|_| if is_uncured { ENDED_AT_FINDING.to_owned() } else { ending(&outcome.verdict, &found) }),
    );
    let first_digest = first.finished.outcome.digest;
    let (shown, played) = match later.filter(|_| outcome.verdict != Verdict::Passed) {
        Some(later) => (last.clone(), later),
        None => (known.with_cures(named, first.prevented.iter().map(|report| report.cure.as_str())), first),
    };
    let known = (!text.is_empty()).then(|| {
        let (replay, verdict) = (replay_of(&last), outcome.exit().word().to_owned());
        let result = CuredRun { findings: known.violations(found), replay, verdict };
        Again { exit: outcome.exit_expecting(last.scenario.expect()), outcome, text, result }
    });
    Shown { named: shown.into_owned(), played, first_digest, known }
}

/// A line if the first run has ended in a violation of this finding, and its workaround has not helped.
fn acquittal(suspected: &ListedFinding, found: &[MetFinding]) -> String {
    let (name, cure) = (plain::line(&suspected.name), suspected.cure.as_deref().unwrap_or_default());
    match found.iter().any(|found| found.name == suspected.name) {
        true => String::new(),
        false => {
            format!("this is not the known finding {name}: the violation also occurs with its workaround, +{cure}\n")
        }
    }
}

/// The lines about a finding. `reported` has the names of those that their workarounds have reported.
fn in_words(known: &FindingList, found: &MetFinding, reported: &[String]) -> String {
    let Some(finding) = known.findings.iter().find(|finding| finding.name == found.name) else { return String::new() };
    let (name, about) = (plain::line(&finding.name), plain::line(finding.description()));
    let cure = match &finding.cure {
        Some(cure) if finding.is_cure_unfit => format!("its workaround +{cure} does not fit this build"),
        Some(cure) if reported.contains(&found.name) => {
            format!(
                "its workaround +{cure} has acted: {}; --known none turns it off",
                plain::line(stack::headline(&found.message))
            )
        }
        Some(cure) => format!("its workaround is +{cure}"),
        None => "it has no workaround, so the property is waived".to_owned(),
    };
    format!("KNOWN {name}: {about}{}\nticket: {}; {cure}\n", finding.effect_note(), plain::line(finding.ticket()))
}

/// The last line, if the first run has ended in a known violation.
fn ending(verdict: &Verdict, found: &[MetFinding]) -> String {
    let how = if found.iter().all(|it| it.cure.is_some()) { "with the workaround" } else { "without the property" };
    match verdict {
        Verdict::Passed => format!("PASSED when the run was repeated {how}\n"),
        Verdict::Violated(_) | Verdict::Undecided(_) => format!("the result above is that of the run repeated {how}\n"),
    }
}

/// The last line, if the workaround of the last run's finding does not fit.
const ENDED_AT_FINDING: &str = "PASSED: the run has ended at this known finding, and nothing after it was checked\n";

/// A run without its trace.
struct Ended {
    outcome: Outcome,
    reports: Vec<Prevented>,
}

impl Ended {
    fn of(played: &mut Played) -> Ended {
        let trace = std::mem::take(&mut played.finished.outcome.trace);
        let outcome = played.finished.outcome.clone();
        played.finished.outcome.trace = trace;
        Ended { outcome, reports: played.prevented.clone() }
    }
}

impl Borrow<Outcome> for Ended {
    fn borrow(&self) -> &Outcome {
        &self.outcome
    }
}

impl Attempt for Ended {
    fn reports(&self) -> &[Prevented] {
        &self.reports
    }
}
