//! The stories of twelve failures, each of another kind, as `run` prints them.
//!
//! A heading in `tests/golden/stories.txt` has the planted bug, and the `kind` and `facts` of a `verdict.json`. The
//! folder `stories` beside it has the `trace.kbed` of that run, with most routine events left out.
#![expect(clippy::disallowed_methods, reason = "traces are files")]

use kraftbed::check::Details;
use kraftbed::internal::report::{Story, story_lines};
use kraftbed::internal::trace;
use kraftbed::internal::trace::{Event, Trace, timeline_line};
use serde_json::Value;

use crate::plants::{play, shipped};
use crate::program::{Desk, ROOT};
use crate::{golden, seeds};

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
