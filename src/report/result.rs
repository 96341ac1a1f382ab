//! Reads the results of `run`: `verdict.json`, `linearizability.json` and the trace.

use std::fmt;

use serde::Deserialize;
use serde_json::{Map, Value};

use crate::check::Details;
use crate::history::explain::headline::capitalized;
use crate::history::explain::labels;
use crate::history::explain::steps::Steps;
use crate::history::operation::{Invocation, Operation};
use crate::outcome::core_build::{CoreBuild, StoredBuilds};
use crate::report::availability::measured::MeasuredKey;
use crate::report::chances::Chances;
use crate::report::content::KeyMarks;
use crate::report::plots::Plots;
use crate::report::schema::disks::Disks;
use crate::report::schema::history::{CoreOperation, HistoryVerdict};
use crate::report::schema::read::Misfit;
use crate::report::schema::real::RealKey;
use crate::report::schema::run::{CuredRun, RunVerdict};
use crate::report::schema::sweep::KnownViolation;
use crate::report::schema::why::WhyFile;
use crate::report::story::brokers::Focus;
use crate::report::story::causes::{self, DefectLookup};
use crate::report::story::mentions::Mentions;
use crate::report::story::past::Past;
use crate::report::story::{Story, logged, logs, waits};
use crate::report::{Finding, Prefix, Report, finding, html, listing, schema};
use crate::time::Instant;
use crate::trace::core_log::LogLine;
use crate::trace::states::NodeStates;
use crate::trace::{Event, EventKind};

/// The content of `verdict.json`.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    /// The verdict in one word.
    pub verdict: String,
    /// The property that did not hold.
    pub property: Option<String>,
    /// The violation in a sentence.
    pub message: Option<String>,
    /// The violation as data; `None` in the results of commit 50809fa as well.
    pub details: Option<Details>,
    /// When.
    pub at: Option<Instant>,
    /// How many events were simulated.
    pub events: u64,
    /// The line that makes the run again.
    pub replay: Option<String>,
    /// Scenario and seed.
    pub title: String,
    /// Everything else worth showing, by name.
    pub facts: Vec<(String, String)>,
}

/// The conflicting operations in `linearizability.json`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Core {
    /// The conflict in a sentence.
    pub message: String,
    /// The same as data; `None` in the results of commit 50809fa.
    pub details: Option<Details>,
    /// The operations, by index in the history, each with its request and its answer in words.
    pub operations: Vec<(usize, String)>,
    /// Why no order of them works.
    pub orders: Vec<String>,
}

/// A result that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// Where, in what file.
    pub what: String,
    /// The text that was found.
    pub found: String,
    /// The expected text.
    pub expected: &'static str,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: found {}, expected {}", self.what, self.found, self.expected)
    }
}

impl std::error::Error for ReadError {}

impl Summary {
    /// Reads the text of a `verdict.json`. Where a field has another type than it should, it counts as absent, unless no
    /// page can do without it.
    pub fn parse(text: &str) -> Result<Summary, ReadError> {
        let mut value: Value = serde_json::from_str(text).map_err(|error| ReadError {
            what: "JSON".into(),
            found: error.to_string(),
            expected: "one object, as `run` writes it",
        })?;
        if !value.is_object() {
            value = Value::Object(Map::new());
        }
        loop {
            let Misfit { place, found, .. } = match schema::read::read::<RunVerdict>(&value) {
                Ok(verdict) => return Ok(Summary::of(verdict, &value)),
                Err(misfit) => misfit,
            };
            if let Some((name, expected)) = NEEDED.into_iter().find(|(name, _)| value.get(name).is_none()) {
                return Err(ReadError { what: format!("\"{name}\""), found: "nothing".to_owned(), expected });
            }
            let field = place.split(['.', '[']).next().unwrap_or_default();
            let needed = NEEDED.into_iter().find(|(name, _)| *name == field);
            let removed = value.as_object_mut().and_then(|object| object.remove(field));
            if needed.is_some() || removed.is_none() {
                let expected = needed.map_or("a verdict, as `run` writes it", |(_, expected)| expected);
                return Err(ReadError { what: format!("\"{place}\""), found, expected });
            }
        }
    }

    fn of(verdict: RunVerdict, whole: &Value) -> Summary {
        let builds = StoredBuilds::deserialize(whole).unwrap_or_default();
        let disks = Disks::deserialize(whole).unwrap_or_default();
        let is_cured = verdict.known.as_ref().is_some_and(|cured| cured.verdict == "passed");
        let cured = if is_cured { ": passed without this known finding" } else { "" };
        Summary {
            title: format!("{}, seed {}{cured}", verdict.scenario, verdict.seed),
            facts: facts(&verdict, &builds, &disks, &RealKey::deserialize(whole).unwrap_or_default()),
            verdict: verdict.verdict,
            property: verdict.property,
            message: verdict.message,
            details: schema::details_of(verdict.kind, verdict.facts),
            at: verdict.at_nanoseconds.map(Instant),
            events: verdict.events,
            replay: verdict.replay,
        }
    }
}

impl Core {
    /// Reads the text of a `linearizability.json`; `None` if no operations conflict, or if they are unknown.
    pub fn parse(text: &str) -> Option<Core> {
        Core::of(serde_json::from_str(text).ok()?)
    }

    /// The conflict of a verdict; `None` as in [`Core::parse`].
    pub fn of(verdict: HistoryVerdict) -> Option<Core> {
        let known = |operation: CoreOperation| Some((operation.index?, operation.told));
        let operations: Vec<(usize, String)> = verdict.core.into_iter().filter_map(known).collect();
        let details = schema::details_of(verdict.kind, verdict.facts);
        (!operations.is_empty()).then_some(Core {
            message: verdict.message?,
            details,
            operations,
            orders: verdict.orders,
        })
    }
}

/// The page of a run, from its `verdict.json`, the core in its `linearizability.json`, and its trace. `replay` is the
/// command that repeats the run, for a verdict without one.
pub fn page_of(verdict: &str, core: Option<&Core>, events: &[Event], replay: &str) -> Result<String, ReadError> {
    page_of_run(verdict, core, (events, NodeStates::NONE), &[], replay, &|_| None, None)
}

/// The same, with the states of the nodes, the log lines of the run's cores, and the result of `why`.
pub(crate) fn page_of_run(
    verdict: &str,
    core: Option<&Core>,
    (events, states): (&[Event], &NodeStates),
    log: &[LogLine],
    replay: &str,
    about: DefectLookup<'_>,
    why: Option<&WhyFile>,
) -> Result<String, ReadError> {
    let mut summary = Summary::parse(verdict)?;
    summary.replay.get_or_insert_with(|| replay.to_owned());
    check_order(events)?;
    let history = operations(events)?;
    let past = Past::with_states(events, states).zip(summary.details.as_ref());
    let story = past.as_ref().map(|(past, details)| Story::of_past(past, details));
    let end = story.as_ref().and_then(|story| story.moments.last()).map_or(0, |last| last.row);
    let contested = past.as_ref().and_then(|(past, details)| logs::contested(details, &logs::at(past, end)));
    let focus = past.as_ref().map(|(past, details)| Focus::of(past, details));
    let told = past.as_ref().zip(story.as_ref());
    let found = told.map_or(Vec::new(), |((past, details), story)| causes::all(past, story, details, about));
    let leads = found.into_iter().map(|(sentence, row)| (capitalized(&sentence), Some(row))).collect();
    let names = told.and_then(|((past, _), story)| causes::names(past, story));
    let logged = told.zip(focus.as_ref()).map(|(((past, _), story), focus)| logged::lines(past, story, focus, log));
    let subjects = focus.iter().flat_map(Focus::named);
    let subjects = subjects.map(|(kind, name)| (kind, Mentions::of(&name, events, states, log), name)).collect();
    let logged = logged.unwrap_or_default();
    let waits = past.map_or(Vec::new(), |(past, details)| waits::of_violation(&past, details));
    let mut finding = finding::with_story(&summary, core, events, &history, story);
    let of_history = of_history(&history, core, &mut finding);
    let is_about_conflict = core.is_some_and(|core| finding::is_about(&summary, core));
    let operations = finding::shown(&history);
    let availability = serde_json::from_str::<MeasuredKey>(verdict).unwrap_or_default().availability;
    let plots = Plots::of_run(&operations, events, &states.courses).map(|it| it.explaining(availability.as_ref()));
    let Summary { title, facts, .. } = summary;
    Ok(html::page(&Report {
        title,
        finding,
        facts,
        events,
        operations,
        log,
        states,
        contested,
        focus,
        waits,
        leads,
        names,
        logged,
        subjects,
        is_about_conflict,
        availability,
        plots,
        chances: why.map(|why| Chances::of(why, events)),
        ..of_history
    }))
}

/// The keys and the long answers of a run's operations. If they conflict, also their longest valid order, which ends the finding.
fn of_history(history: &[Operation], core: Option<&Core>, finding: &mut Finding) -> Report<'static> {
    let conflict = core.iter().flat_map(|core| &core.operations).map(|(index, _)| *index);
    let conflict = Vec::from_iter(conflict.filter(|&index| index < history.len()));
    let steps = if conflict.is_empty() { Steps::default() } else { Steps::of_run(history, &conflict) };
    if let Some(stop) = steps.stop_in(&conflict) {
        finding.prefix = Some(Prefix { sentence: stop.sentence.clone(), order: stop.last_steps.clone() });
    }
    let checked = history.iter().enumerate().filter(|(_, it)| !matches!(it.ask, Invocation::Authored { .. }));
    let all = listing::keys_of_run(checked.clone().map(|(index, it)| (index, it.ask.on_key().map(|asked| asked.key))));
    let answers = checked.filter_map(|(index, it)| Some((index, labels::long_answer_of_log(it)?))).collect();
    Report { keys: KeyMarks { all, ..KeyMarks::default() }, answers, ..Report::default() }.with_steps(steps)
}

/// Refuses a trace whose events are out of order.
fn check_order(events: &[Event]) -> Result<(), ReadError> {
    for pair in events.windows(2) {
        if pair[0].id >= pair[1].id || pair[0].at > pair[1].at {
            return Err(ReadError {
                what: format!("event {} of the trace", pair[1].id.0),
                found: format!("it after event {}, at {} after {}", pair[0].id.0, pair[1].at, pair[0].at),
                expected: "events in ascending order of number and time",
            });
        }
    }
    Ok(())
}

/// The operations of a trace, each as its last event has it.
fn operations(events: &[Event]) -> Result<Vec<Operation>, ReadError> {
    let mut operations: Vec<Operation> = Vec::new();
    for event in events {
        let EventKind::Operation { index, operation } = &event.kind else { continue };
        match *index {
            known if known < operations.len() => operations[known] = operation.clone(),
            next if next == operations.len() => operations.push(operation.clone()),
            _ => {
                return Err(ReadError {
                    what: format!("event {} of the trace", event.id.0),
                    found: format!("operation {index} after {} others", operations.len()),
                    expected: "operations numbered from 0 in the order in which they are asked",
                });
            }
        }
    }
    Ok(operations)
}

/// The facts that the page lists, by their names there.
fn facts(verdict: &RunVerdict, builds: &StoredBuilds, disks: &Disks, real: &RealKey) -> Vec<(String, String)> {
    let number = |number: Option<u64>| number.map_or(String::new(), |number| number.to_string());
    let text = |text: &Option<String>| text.clone().unwrap_or_default();
    let faults: Vec<String> = verdict.faults.iter().map(|(name, count)| format!("{name} ×{count}")).collect();
    // A real run names its few checks instead, and has no simulated disks.
    let is_simulated = real.checked.is_none();
    let left_out = verdict.unjudged.iter().flatten().filter(|it| is_simulated && !builds.cannot_apply.contains(it));
    let facts = [
        ("scenario", verdict.scenario.clone()),
        ("seed", verdict.seed.to_string()),
        ("core", text(&verdict.core)),
        ("known findings", verdict.known.as_ref().map_or(String::new(), known)),
        ("not checked", Vec::from_iter(left_out.map(String::as_str)).join(", ")),
        ("cannot apply", builds.cannot_apply.join(", ")),
        ("injected", verdict.plants.join(", ")),
        ("digest", verdict.digest.map_or(String::new(), |digest| digest.to_string())),
        ("messages", number(verdict.messages)),
        ("operations", number(verdict.operations)),
        ("leader changes", number(verdict.leader_changes)),
        ("faults", faults.join(", ")),
        if is_simulated { disks.fact() } else { Default::default() },
        ("signature", text(&verdict.signature)),
        ("kraftbed", verdict.kraftbed.clone()),
        ("commit", verdict.commit.clone()),
    ];
    let known = facts.into_iter().chain(real.facts()).chain(builds.core_builds.iter().map(CoreBuild::fact));
    let known = known.filter(|(_, value)| !value.is_empty());
    known.map(|(name, value)| (name.to_owned(), value)).collect()
}

/// The known findings of a run, and the verdict of the run that was made again. A finding may have no cure.
fn known(cured: &CuredRun) -> String {
    let finding = |found: &KnownViolation| {
        format!("{} ({}): {}", found.name, found.ticket.as_deref().unwrap_or("no ticket"), found.message)
    };
    let findings: Vec<String> = cured.findings.iter().map(finding).collect();
    format!("{} when made again without {}", cured.verdict, findings.join("; "))
}

/// The fields of a `verdict.json` that every page needs, and what they should be.
const NEEDED: [(&str, &str); 3] =
    [("verdict", "a word such as \"violated\""), ("scenario", "the name of a scenario"), ("seed", "a number")];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{self, ClientId, Invocation, Outcome};
    use crate::ids::Epoch;
    use crate::raft::view::RoleKind;
    use crate::trace::event::{Message, State};
    use crate::trace::{EventId, Place, codec};

    const VERDICT: &str = r#"{"verdict": "violated", "scenario": "calm", "seed": 18446744073709551615, "plants": ["a", "b"],
        "at_nanoseconds": 5, "message": "m", "property": "p", "faults": {"kill": 2}, "digest": null}"#;

    fn event(id: u64, at: u64, kind: EventKind) -> Event {
        Event { id: EventId(id), cause: None, at: Instant(at), place: Place::Client(0), kind }
    }

    fn operation(index: usize) -> EventKind {
        let operation = history::Operation {
            client: ClientId(0),
            ask: Invocation::Tail,
            invoked: Instant(1),
            returned: None,
            outcome: Outcome::Open,
        };
        EventKind::Operation { index, operation }
    }

    #[test]
    fn a_verdict_is_read() {
        let summary = Summary::parse(VERDICT).expect("a verdict");
        assert_eq!(summary.title, "calm, seed 18446744073709551615");
        let facts: Vec<&str> = summary.facts.iter().map(|(_, value)| value.as_str()).collect();
        assert_eq!(facts, ["calm", "18446744073709551615", "a, b", "kill ×2"]);
    }

    #[test]
    fn what_is_no_verdict_is_told() {
        for (text, expected) in [
            ("", "JSON: found EOF"),
            ("[]", "\"verdict\": found nothing, expected a word"),
            (r#"{"verdict": "passed", "scenario": 7, "seed": 1}"#, "\"scenario\": found 7, expected the name"),
            (r#"{"verdict": "passed", "scenario": "x", "seed": -1}"#, "\"seed\": found -1, expected a number"),
        ] {
            let told = Summary::parse(text).expect_err(text).to_string();
            assert!(told.starts_with(expected), "{told}");
        }
    }

    /// Only the page loses what was changed by hand.
    #[test]
    fn a_field_of_another_type_counts_as_absent() {
        let text = r#"{"verdict": "passed", "scenario": "x", "seed": 1, "events": "many", "plants": [7], "faults": {"kill": -1},
            "message": [], "operations": 3, "digest": "0x1"}"#;
        let summary = Summary::parse(text).expect("a verdict");
        assert_eq!((summary.events, summary.message), (0, None));
        let facts: Vec<&str> = summary.facts.iter().map(|(_, value)| value.as_str()).collect();
        assert_eq!(facts, ["x", "1", "3"]);
    }

    #[test]
    fn events_out_of_order_are_told() {
        for (events, expected) in [
            (vec![event(1, 0, EventKind::Tick), event(1, 0, EventKind::Tick)], "event 1 of the trace: found it after"),
            (vec![event(1, 5, EventKind::Tick), event(2, 4, EventKind::Tick)], "event 2 of the trace: found it after"),
            (vec![event(3, 5, operation(1))], "event 3 of the trace: found operation 1 after 0 others"),
        ] {
            let told = page_of(VERDICT, None, &events, "").expect_err("out of order").to_string();
            assert!(told.starts_with(expected), "{told}");
        }
    }

    /// A page is made of whatever the decoder lets pass, or refused with words.
    #[test]
    fn damaged_traces_are_no_panic() {
        let sent = EventKind::Sent { to: Place::Node(1), message: Message::described("Fetch@4 98..99 hw=98") };
        let state = EventKind::State(State::Role { role: RoleKind::Leader, epoch: Epoch(4), log_end: None });
        let events = [event(1, 5, operation(0)), event(2, 6, sent), event(3, 7, state), event(4, 8, operation(0))];
        let bytes = codec::encode(&events);
        let mut made = 0;
        for at in 0..bytes.len() {
            for flip in [1, 2, 0x40, 0x80] {
                let mut bytes = bytes.clone();
                bytes[at] ^= flip;
                let page = codec::decode(&bytes).ok().map(|events| page_of(VERDICT, None, &events, ""));
                made += u32::from(page.is_some_and(|page| page.is_ok()));
            }
        }
        assert!(made > 20, "most texts and places may be others: {made}");
    }
}
