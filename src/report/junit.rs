//! JUnit's XML, which every build server reads: a suite is a scenario, a case is a seed.
//!
//! The type of a failure is the property. Undecided and missing runs are errors. A run is skipped if the baseline has
//! its failure too, if it has met a known finding, or if it is undecided because a step has missed by chance.
//!
//! The properties of a case are `digest`, `events`, `verdict`, and for a violation `kind` and `facts`. A case whose text
//! has no command has the property `replay`. A suite names its `options`, and in `waived` each waiver of a flag or of its scenario.

use std::fmt::Write;
use std::time::Duration;

use crate::check::{Details, kinds};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::report::index::baseline::Comparison;
use crate::report::index::{Index, Nondeterminism, Run, Swept, not_caught, untested};
use crate::report::schema;
use crate::report::schema::baseline::RisenFinding;
use crate::report::schema::sweep::KnownViolation;
use crate::report::xml::{self, Cause, Ending, TestCase, TestSuite};
use crate::scenario::drawn::Expect;
use crate::text::stack;

/// The cases of one scenario.
#[derive(Clone, Debug, Default)]
pub struct Suite {
    /// The name of the scenario, or its path if another scenario has the same name.
    pub name: String,
    /// Properties of the whole suite, as pairs of name and value.
    pub properties: Vec<(&'static str, String)>,
    /// Its seeds.
    pub cases: Vec<Case>,
}

/// One run.
#[derive(Clone, Debug)]
pub struct Case {
    pub seed: u64,
    /// Real time.
    pub wall_ms: u64,
    /// Properties of the case, as pairs of name and value.
    pub properties: Vec<(&'static str, String)>,
    /// The failure, if any.
    pub problem: Option<Problem>,
}

/// Why a case did not pass.
#[derive(Clone, Debug)]
pub struct Problem {
    /// Whether the run is undecided: an error in JUnit's words, and no failure.
    pub is_error: bool,
    /// The violated property; otherwise `undecided`, `nondeterminism`, `not_caught` or `missed`.
    pub kind: String,
    /// In a sentence.
    pub message: String,
    /// The broken rule, the replay command, and the events that led to the failure.
    pub text: String,
}

impl Suite {
    /// The suite of a sweep that a signal or its time limit has left without any run. Build servers would show an empty one as passed.
    pub(crate) fn without_runs() -> Suite {
        let message = "missing: all runs of a sweep that was cut short".to_owned();
        let problem = Problem { is_error: true, kind: "missed".to_owned(), text: message.clone(), message };
        let case = Case { seed: 0, wall_ms: 0, properties: Vec::new(), problem: Some(problem) };
        Suite { name: "kraftbed".to_owned(), properties: Vec::new(), cases: vec![case] }
    }
}

impl Case {
    /// The case of a single run, whose scenario may expect a violation. `causes` are the events that led to it, as text.
    pub fn of(outcome: &Outcome, expect: &Expect, wall: Duration, replay: &str, causes: &str) -> Case {
        let problem = match &outcome.verdict {
            Verdict::Passed => {
                let within = expect.seeds_to_catch();
                expect.violates.as_ref().map(|property| Problem::of_escape(property, 1, within))
            }
            Verdict::Violated(_) if outcome.as_expected(expect) == Some(true) => None,
            Verdict::Undecided(why) => Some(Problem::new(None, None, why, (replay, ""))),
            Verdict::Violated(violation) => {
                let details = outcome.details();
                Some(Problem::new(Some(violation.property), details, &violation.message, (replay, causes)))
            }
        };
        let wall_ms = u64::try_from(wall.as_millis()).unwrap_or(u64::MAX);
        let mut properties = facts(outcome.digest, outcome.events, outcome.exit(), outcome.details());
        properties.extend(problem.is_none().then(|| ("replay", replay.to_owned())));
        Case { seed: outcome.seed, wall_ms, properties, problem }
    }

    /// The same, if the run has met these known findings.
    pub(crate) fn with_findings(mut self, findings: &[KnownViolation]) -> Case {
        self.properties.extend(findings.iter().map(|found| (KNOWN, format!("{}: {}", found.name, found.message))));
        self
    }

    /// The same, if the run should have had another digest.
    pub fn with_digests(mut self, (expected, found): (u64, u64)) -> Case {
        if expected != found {
            self.problem.get_or_insert(Problem::of_digests((expected, found)));
        }
        self
    }
}

impl Problem {
    /// A problem with what it takes to look into it. It has the broken rule if the details name a kind of violation.
    pub fn new(
        property: Option<&str>,
        details: Option<&Details>,
        message: &str,
        (replay, causes): (&str, &str),
    ) -> Problem {
        let kind = property.unwrap_or("undecided");
        let rule = details.map_or(String::new(), |details| kinds::rule_line(kind, Some(details)));
        // The causes begin with the stack of a crash.
        let headline = stack::headline(message);
        let told =
            stack::in_lines(message).filter(|_| causes.is_empty()).map_or(headline.clone(), |it| it.join("\n  "));
        let mut text = format!("{kind}: {told}\n{rule}replay: {replay}\n");
        if !causes.is_empty() {
            write!(text, "\n{causes}").expect("invariant: writing to a string succeeds");
        }
        Problem { is_error: property.is_none(), kind: kind.to_owned(), message: headline, text }
    }

    /// A seed that came out differently the second time.
    fn of_digests((first, second): (u64, u64)) -> Problem {
        let message = format!("digests 0x{first:016x} and 0x{second:016x}");
        Problem { is_error: true, kind: "nondeterminism".to_owned(), text: message.clone(), message }
    }

    /// A planted bug that no run caught.
    fn of_escape(property: &str, runs: u64, within: u64) -> Problem {
        let message = not_caught(property, runs, within);
        let is_error = Exit::of_escape(runs, within) == Exit::Undecided;
        Problem { is_error, kind: "not_caught".to_owned(), text: message.clone(), message }
    }

    /// Missing runs, and marks that no run reached, if the command ends with [`Exit::Missed`] because of them. Runs are
    /// missing after a panic or a signal, too.
    pub(crate) fn of_gaps(index: &Index, exit: Exit) -> Option<Problem> {
        let is_lacking = matches!(exit, Exit::Missed | Exit::Panicked | Exit::Interrupted | Exit::Terminated);
        if !is_lacking || !index.escaped().is_empty() {
            return None;
        }
        let missing = index.missing_words().map(|missing| format!("missing: {missing}"));
        let interrupted = index.interrupted_shares().into_iter().map(|share| format!("interrupted: {share}"));
        let marks = index.never_exercised().into_iter().map(|what| format!("never exercised: {what}"));
        let untested = untested::lines(index);
        let lines: Vec<String> = missing.into_iter().chain(interrupted).chain(marks).chain(untested).collect();
        let message = lines.first().map_or("missing: runs of a sweep that was cut short", String::as_str).to_owned();
        Some(Problem { is_error: true, kind: "missed".to_owned(), message, text: lines.join("\n") })
    }
}

/// The runs of an index as suites, without those of scenarios that had no run. The command that made them ends with `exit`.
/// A run with an old failure is skipped.
pub(crate) fn suites(index: &Index, exit: Exit, comparison: Option<&Comparison>) -> Vec<Suite> {
    let flags = &index.flags;
    let of = |swept: &Swept| {
        let core = index.maker.core.iter().map(|core| ("core", core.clone()));
        let options = flags.of_scenario(index, swept).properties();
        properties(&swept.path, swept.hash, &index.maker.version).into_iter().chain(core).chain(options).collect()
    };
    // Build servers tell cases apart by their names, and scenarios of different folders may have the same one.
    let name = |swept: &Swept| match index.scenarios.iter().filter(|other| other.name == swept.name).count() {
        1 => swept.name.clone(),
        _ => swept.path.strip_suffix(".json").unwrap_or(&swept.path).to_owned(),
    };
    let suite = |swept: &Swept| Suite { name: name(swept), properties: of(swept), cases: Vec::new() };
    let mut suites: Vec<Suite> = index.scenarios.iter().map(suite).collect();
    let (ways, by_chance) = (index.ways(), index.undecided_by_chance());
    for run in &index.runs {
        let trouble = run.trouble.as_deref().filter(|_| !index.is_as_expected(run));
        let problem = trouble.map(|trouble| {
            let way = ways.iter().find(|way| std::ptr::eq(way.smallest, run));
            let known = way.and_then(|way| index.failures.get(way.trouble.signature.as_deref()?));
            let causes = known.map_or("", |failure| &failure.causes);
            let (property, details) = (trouble.property.as_deref(), trouble.details.as_ref());
            Problem::new(property, details, &trouble.message, (&trouble.replay, causes))
        });
        let (problem, excuse) = if comparison.is_some_and(|comparison| comparison.is_old(run)) {
            (None, problem.map(|problem| (OLD, format!("{}: {}", problem.kind, problem.message))))
        } else if by_chance.contains(&(run.scenario, run.seed)) {
            (None, problem.map(|problem| (BY_CHANCE, problem.message)))
        } else {
            (problem, None)
        };
        let replay = problem.is_none().then(|| ("replay", flags.replay(index, run)));
        let problem = problem.or_else(|| nondeterminism(index, run));
        let details = run.trouble.as_deref().and_then(|trouble| trouble.details.as_ref());
        let properties =
            facts(run.digest, run.events, run.exit, details).into_iter().chain(excuse).chain(replay).collect();
        let case = Case { seed: run.seed, wall_ms: run.wall_ms, properties, problem };
        suites[run.scenario].cases.push(case.with_findings(&run.known));
    }
    // A planted bug that no run caught concerns all runs: the last one reports it.
    for (swept, runs, _) in index.escaped() {
        // Scenarios of different folders may have the same name.
        let of_it = index.scenarios.iter().zip(&mut suites).find(|(known, _)| std::ptr::eq(*known, swept));
        let last = of_it.and_then(|(_, suite)| suite.cases.last_mut()).filter(|case| case.problem.is_none());
        let (property, within) = swept.expects.as_ref().expect("invariant: only what is expected can escape");
        last.into_iter().for_each(|case| case.problem = Some(Problem::of_escape(property, runs, *within)));
    }
    comparison.into_iter().for_each(|comparison| report_risen(&mut suites, index, &comparison.report.more_frequent));
    report_risen(&mut suites, index, &index.risen_since_release());
    suites.retain(|suite| !suite.cases.is_empty());
    // Missing runs and marks concern the whole sweep: its last passed case reports them.
    let last = suites.iter_mut().flat_map(|suite| &mut suite.cases).rfind(|case| case.problem.is_none());
    last.into_iter().for_each(|case| case.problem = Problem::of_gaps(index, exit));
    suites
}

/// A known finding that has become more frequent fails the first passed case that has met it.
fn report_risen(suites: &mut [Suite], index: &Index, findings: &[RisenFinding]) {
    for risen in findings {
        for run in index.runs.iter().filter(|run| run.known.iter().any(|found| found.name == risen.name)) {
            let mut cases = suites[run.scenario].cases.iter_mut();
            if let Some(case) = cases.find(|case| case.seed == run.seed && case.problem.is_none()) {
                let (kind, text) = ("more_frequent".to_owned(), format!("replay: {}", risen.replay));
                case.problem = Some(Problem { is_error: false, kind, message: risen.words(), text });
                break;
            }
        }
    }
}

/// Properties of all seeds of a scenario: its path, its hash, and the version that ran it.
pub fn properties(path: &str, hash: u64, version: &str) -> Vec<(&'static str, String)> {
    let hash = format!("0x{hash:016x}");
    vec![("scenario", path.to_owned()), ("scenario_hash", hash), ("kraftbed", version.to_owned())]
}

fn facts(digest: u64, events: u64, exit: Exit, details: Option<&Details>) -> Vec<(&'static str, String)> {
    let digest = format!("0x{digest:016x}");
    let mut facts = vec![("digest", digest), ("events", events.to_string()), ("verdict", exit.word().to_owned())];
    facts.extend(
        details
            .into_iter()
            .flat_map(|details| [("kind", details.kind.clone()), ("facts", schema::compact(&details.facts))]),
    );
    facts
}

/// That a seed came out differently the second time.
fn nondeterminism(index: &Index, run: &Run) -> Option<Problem> {
    let name = &index.scenarios[run.scenario].name;
    let differs = |found: &&Nondeterminism| found.scenario == *name && found.seed == run.seed;
    index.nondeterminism.iter().find(differs).map(|found| Problem::of_digests(found.digests))
}

/// The document of a sweep, whose command ends with `exit`.
pub(crate) fn of_sweep(index: &Index, exit: Exit, comparison: Option<&Comparison>) -> String {
    if index.runs.is_empty() && index.is_partial() {
        xml::unfinished()
    } else {
        document(&suites(index, exit, comparison))
    }
}

/// The document.
pub fn document(suites: &[Suite]) -> String {
    let case = |case: &Case| {
        let ending = case.problem.clone().map(Ending::from).or_else(|| skipped(case)).unwrap_or(Ending::Passed);
        TestCase {
            name: format!("seed {}", case.seed),
            wall_ms: case.wall_ms,
            properties: case.properties.clone(),
            ending,
        }
    };
    let suite = |Suite { name, properties, cases }: &Suite| TestSuite {
        name: name.clone(),
        properties: properties.clone(),
        cases: cases.iter().map(case).collect(),
    };
    xml::document(&Vec::from_iter(suites.iter().map(suite)))
}

/// The ending of a case whose properties have a reason why it has neither passed nor failed.
fn skipped(case: &Case) -> Option<Ending> {
    case.properties.iter().find_map(|(name, value)| match *name {
        OLD => Some(Ending::of_old(value)),
        BY_CHANCE => Some(Ending::Skipped(value.clone())),
        KNOWN => Some(Ending::Skipped(format!("the run has met the known finding {value}"))),
        _ => None,
    })
}

impl From<Problem> for Ending {
    fn from(Problem { is_error, kind, message, text }: Problem) -> Ending {
        let cause = Cause { kind, message, text };
        if is_error { Ending::Error(cause) } else { Ending::Failure(cause) }
    }
}

/// The property of a case whose failure the baseline has too.
const OLD: &str = "old_failure";

/// The property of a case that is undecided because a step has missed by chance.
const BY_CHANCE: &str = "missed_by_chance";

/// The property of a case for each known finding that its run has met.
const KNOWN: &str = "known_finding";

#[cfg(test)]
mod tests {
    use super::*;

    fn suite(message: &str) -> Suite {
        let causes = "time  n2\n1s    → n3  Fetch@4\n";
        let failed = Problem::new(Some("leaders_are_elected"), None, message, ("kraftbed run light --seed 2", causes));
        let case =
            |seed, wall_ms, problem| Case { seed, wall_ms, properties: vec![("digest", "0x01".into())], problem };
        let cases = vec![
            case(1, 1007, None),
            case(2, 12, Some(failed)),
            case(3, 0, Some(Problem::new(None, None, "over", ("kraftbed run light --seed 3", "")))),
        ];
        Suite { name: "light".into(), properties: vec![("scenario", "a \"b\".json".into())], cases }
    }

    #[test]
    fn a_suite_is_a_scenario_and_a_case_a_seed() {
        let expected = "\
<?xml version=\"1.0\" encoding=\"UTF-8\"?>
<testsuites name=\"kraftbed\" tests=\"3\" failures=\"1\" errors=\"1\" time=\"1.019\">
  <testsuite name=\"light\" tests=\"3\" failures=\"1\" errors=\"1\" time=\"1.019\">
    <properties>
      <property name=\"scenario\" value=\"a &quot;b&quot;.json\"/>
    </properties>
    <testcase name=\"seed 1\" classname=\"light\" time=\"1.007\">
      <system-out>digest=0x01
</system-out>
    </testcase>
    <testcase name=\"seed 2\" classname=\"light\" time=\"0.012\">
      <failure type=\"leaders_are_elected\" message=\"two leaders\">leaders_are_elected: two leaders
replay: kraftbed run light --seed 2

time  n2
1s    → n3  Fetch@4
</failure>
      <system-out>digest=0x01
</system-out>
    </testcase>
    <testcase name=\"seed 3\" classname=\"light\" time=\"0.000\">
      <error type=\"undecided\" message=\"over\">undecided: over
replay: kraftbed run light --seed 3
</error>
      <system-out>digest=0x01
</system-out>
    </testcase>
  </testsuite>
</testsuites>
";
        assert_eq!(document(&[suite("two leaders")]), expected);
    }

    #[test]
    fn no_message_breaks_the_document() {
        let harmless = document(&[suite("harmless")]);
        for hostile in
            ["</failure><testcase name=\"x\"/>", "]]>", "\" type=\"x", "&lt;&#0;", "\0\u{1b}[1m\u{ffff}\r\u{85}"]
        {
            let text = document(&[suite(hostile)]);
            for mark in ["<", ">", "\""] {
                assert_eq!(text.matches(mark).count(), harmless.matches(mark).count(), "{mark} for {hostile:?}");
            }
            let is_legal = |c: char| c == '\n' || !c.is_control() && c != '\u{ffff}';
            assert!(text.chars().all(is_legal), "{text:?}");
        }
    }
}
