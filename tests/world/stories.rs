//! The stories of twelve failures, each of another kind, as `run` prints them, and the events that every story must have.
//!
//! A heading in `tests/golden/stories.txt` has the planted bug, and the `kind` and `facts` of a `verdict.json`. The
//! folder `stories` beside it has the `trace.kbed` of that run, with most routine events left out.
#![expect(clippy::disallowed_methods, reason = "traces are files")]

use kraftbed::campaign::Library;
use kraftbed::check::Details;
use kraftbed::internal::report::{Story, story_lines};
use kraftbed::internal::trace;
use kraftbed::internal::trace::{Event, EventKind, Place, Trace, timeline_line};
use serde_json::{Value, json};

use crate::plants::{caught, play, shipped, showing};
use crate::program::{Desk, ROOT, unfolded};
use crate::{cases, golden, seeds};

#[test]
fn stories_are_told_as_written_down_and_new_runs_have_them_too() {
    let mut searches = Vec::new();
    golden::sections("stories.txt", |heading, _| {
        let (name, kind, facts): (String, _, _) = serde_json::from_str(heading).expect(heading);
        let bytes = std::fs::read(format!("{ROOT}/tests/golden/stories/{name}.kbed")).expect(&name);
        let trace = trace::decode(&bytes).expect(&name);
        let details = Details { kind, facts };
        let stored = story(&details, &trace).expect(&name);
        searches.push(is_told_of_a_new_run(&name, &details, &stored, &trace));
        format!("\n{stored}")
    });
    seeds::all(searches);
}

#[test]
fn a_wrong_answer_stands_in_its_story_with_its_request() {
    let desk = Desk::new("stories/answer");
    let workload = r#"[{"clients": 1, "kind": "append", "rate": "5/s"}]"#;
    let scenario = format!(r#"{{"about": "x", "version": 1, "voters": 3, "duration": "3s", "workload": {workload}}}"#);
    desk.write("early.json", &scenario);
    let told = desk.call(&["run", "early.json", "--plant", "acks_when_flushed"]).stdout;
    let steps = ["are acknowledged", "requests append c0-0", "append c0-0 ⇒ at 1 (by n", "VIOLATED"];
    assert!(steps.map(|step| told.find(step).unwrap_or_else(|| panic!("{step}: {told}"))).is_sorted(), "{told}");
}

#[test]
fn a_wrong_answer_to_a_search_shows_the_time_that_was_asked_for() {
    let desk = Desk::new("stories/fields");
    let run = ["run", "dense_clients", "--seed", "2", "--plant", "search_ends_at_batch", "--trace"];
    let lines = desk.call(&[&run[..], &["--output-format", "json"]].concat()).stdout;
    let mut events = Vec::from_iter(lines.lines().map(|line| serde_json::from_str::<Value>(line).expect(line)));
    assert_eq!(events.pop().expect("the result")["seed"], 2);
    assert_eq!(events.len(), desk.read("sim-results/dense_clients/2/events.jsonl").lines().count());
    let cause = |event: &Value| &events[event["cause"].as_u64().expect("a cause") as usize];
    let response = cause(cause(events.last().expect("the violation")));
    let id = response["what"].as_str().and_then(|what| what.rsplit_once('#')).expect("a correlation id").1;
    let is_request = |event: &&Value| {
        event["kind"] == "sent"
            && event["place"] == response["to"]
            && event["what"].as_str().is_some_and(|what| what.ends_with(id))
    };
    let request = events.iter().rfind(is_request).expect("the request");
    assert_eq!([&request["message"], &response["message"]], ["ListOffsetsRequest", "ListOffsetsResponse"]);
    let asked = &request["fields"]["timestamp"];
    let (offset, found) = (&response["fields"]["offset"], &response["fields"]["timestamp"]);
    assert!(asked.is_i64() && offset.is_u64() && found.is_i64(), "{asked} {response}");
    let told = desk.call(&run).stdout;
    let (trace, story) = told.split_once("the events that led to it").expect("a story");
    for words in [format!("timestamp={asked})"), format!("offset={offset}"), format!("timestamp={found})")] {
        assert!(trace.contains(&words) && story.contains(&words), "{words}: {story}");
    }
    let right = format!("timestamp={found}); expected offset {} of epoch", offset.as_u64().expect("a number") + 1);
    assert!(unfolded(story).contains(&right), "{right}: {story}");
    let client = request["place"].as_str().expect("a client");
    let of_client = desk.call(&["report", "sim-results/dense_clients/2", "--subject", client]).stdout;
    assert!(of_client.contains(&format!("timestamp={asked})")), "{of_client}");
    assert!(of_client.contains(&format!("timestamp={found})")), "{of_client}");
}

#[test]
fn the_story_of_a_request_has_its_client_and_the_expected_answer() {
    let properties = ["answers_are_right", "clients_are_answered", "honest_clients_are_served", "reads_are_confirmed"];
    for (name, kind, story, trace) in planted_stories(&properties) {
        let told = story_lines(&story, &trace);
        let is_request = |event: &Event| {
            matches!((event.place, &event.kind), (Place::Client(_), EventKind::Sent { to: Place::Node(_), .. }))
        };
        assert!(story.moments.iter().any(|moment| is_request(&trace[moment.row])), "{name}, {kind}: {told}");
        let words = match kind.as_str() {
            "answer_wrong" | "spot_check_failed" => " expected ",
            "response_wrong" => "; a correct node ",
            "answer_missing" | "response_late" => ", and does not answer",
            _ => ", after ",
        };
        assert!(story.moments.iter().any(|moment| moment.what.contains(words)), "{name}, {kind}: {told}");
    }
}

#[test]
fn the_story_of_a_standstill_has_the_last_fault() {
    for (name, kind, story, trace) in
        planted_stories(&["leader_emerges", "nodes_catch_up", "majority_goes_on", "until"])
    {
        let is_fault = |event: &Event| matches!(&event.kind, EventKind::Fault(act) if act.kind.is_some());
        let has_fault = story.moments.iter().any(|moment| is_fault(&trace[moment.row]));
        assert_eq!(has_fault, trace.iter().any(is_fault), "{name}, {kind}: {}", story_lines(&story, &trace));
    }
}

#[test]
fn an_unanswered_request_is_in_its_story_however_long_ago_it_came() {
    for (kind, waived) in [("response_late", "answers_are_right"), ("request_forgotten", "clients_are_answered")] {
        let desk = Desk::new(&format!("stories/{kind}"));
        let run = ["dense_clients", "--plant", "waiting_loads_forgotten", "--waive", waived];
        let text = if kind == "response_late" { "has not answered a client's" } else { "has never answered a" };
        let told = unfolded(&showing(&desk, &run, text).1.stdout);
        let arrival = told.lines().find(|line| line.ends_with(", and does not answer")).expect(&told);
        let (client, request) = arrival.split_once("gets from ").and_then(|it| it.1.split_once(": ")).expect(arrival);
        let request = request.trim_end_matches(", and does not answer");
        assert!(request.starts_with("Fetch"), "{told}");
        assert!(told.lines().any(|line| line.contains(client) && line.contains(&format!("{request} ("))), "{told}");
    }
}

#[test]
fn a_page_shows_only_a_sound_result_of_why_for_its_own_run() {
    let (desk, folder) = (Desk::new("stories/why"), "sim-results/restarts_as_leader/1");
    let run = || desk.call(&["run", "restarts_as_leader", "--seed", "1"]);
    run();
    let verdict: Value = serde_json::from_str(&desk.read(&format!("{folder}/verdict.json"))).expect("JSON");
    let why = json!({ "chances": [], "conclusion": "No moment stands out.", "decisive": [], "digest": verdict["digest"],
        "limit": null, "property": "p", "runs": 8, "version": 1 });
    let is_shown = || desk.read(&format!("{folder}/report.html")).contains("No moment stands out.");
    let report = |key: &str, value: Value| {
        let mut changed = why.clone();
        changed[key] = value;
        desk.write(&format!("{folder}/why.json"), changed.to_string());
        desk.call(&["report", folder])
    };
    let impossible = json!([{ "at_nanoseconds": 0, "event": 7, "failed": 9, "runs": 8 }]);
    for (key, value, error) in [
        ("runs", json!("many"), r#""runs": found "many", expected a number"#),
        ("version", json!(2), r#""version": found 2, expected 1"#),
        ("chances", impossible, "event 7: found 9 failed runs, expected at most its 8 runs"),
    ] {
        let answer = report(key, value);
        assert!(
            answer.code == 2 && unfolded(&answer.stderr).contains(&format!("why.json: {error}")),
            "{}",
            answer.stderr
        );
    }
    assert!(report("digest", json!("0x0000000000000001")).code == 0 && !is_shown());
    assert!(report("runs", json!(8)).code == 0 && is_shown());
    run();
    assert!(is_shown(), "a replay keeps the result");
}

/// The name, the kind of violation, the story and the trace of the planted scenarios that violate one of these properties.
fn planted_stories(properties: &[&str]) -> Vec<(String, String, Story, Vec<Event>)> {
    let mut planted = Library::new(format!("{ROOT}/scenarios")).planted().expect("they ship");
    planted.retain(|named| named.scenario.expect().violates.as_deref().is_some_and(|it| properties.contains(&it)));
    seeds::all(cases::sample(6, planted).into_iter().map(|named| {
        let outcome = caught(&named, Trace::Recorded)?.outcome;
        let details = outcome.details().cloned().expect("a violation has details");
        let story =
            Story::of(&details, &outcome.trace).ok_or(format!("{}: no story of {}", named.name, details.kind))?;
        Ok((named.name, details.kind, story, outcome.trace))
    }))
}

/// The stored traces are converted from sentences. A new run must give the story all the facts that they give.
fn is_told_of_a_new_run(name: &str, details: &Details, stored: &str, trace: &[Event]) -> Result<(), String> {
    let (named, quoted) = (shipped(name), String::from_iter(trace.iter().map(timeline_line)));
    let own =
        Vec::from_iter(stored.split(|letter: char| !letter.is_alphabetic()).filter(|word| !quoted.contains(word)));
    seeds::find(&format!("story of {name}"), 1000, |seed| {
        let outcome = play(&named, seed, Trace::Recorded).outcome;
        let alike =
            outcome.details().cloned().filter(|new| new.kind == details.kind).ok_or("no failure of this kind")?;
        let told = story(&alike, &outcome.trace).ok_or("no story")?;
        own.iter().find(|word| !told.contains(**word)).map_or(Ok(()), |word| Err(format!("no {word:?} in {told}")))
    })
}

fn story(details: &Details, trace: &[Event]) -> Option<String> {
    Story::of(details, trace).map(|story| story_lines(&story, trace))
}
