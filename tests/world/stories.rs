//! The stories of twelve failures, as `run` prints them. After a change to stories, read the differences in `tests/golden/stories.txt`.

#![expect(clippy::disallowed_methods, reason = "reads and writes the golden file")]

use std::fs;

use kraftbed::campaign::Library;
use kraftbed::foreign::run_full;
use kraftbed::report::story::{Story, text};
use kraftbed::sim::RunOptions;
use kraftbed::sim::recorder::Trace;

use crate::plants::CAUGHT;
use crate::program::ROOT;

/// Planted bugs, each with another kind of story.
const TOLD: [&str; 12] = [
    "acks_when_flushed",
    "any_fetch_confirms",
    "cleaning_syncs_once",
    "commits_older_epoch",
    "commits_wake_nobody",
    "cut_off_leader_stays",
    "emptied_asks_majority",
    "last_successor_first",
    "recovers_too_early",
    "restarts_as_leader",
    "superseded_answer_obeyed",
    "vote_ignores_log_length",
];

#[test]
fn stories_are_told_as_written_down() {
    let told: String = TOLD.iter().map(|name| format!("# {name}\n\n{}\n", story(name))).collect();
    let golden = format!("{ROOT}/tests/golden/stories.txt");
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(&golden, &told).expect("the file is written");
    }
    let written = fs::read_to_string(&golden).unwrap_or_default();
    let lines = told.lines().zip(written.lines().chain(std::iter::repeat("")));
    let differences: Vec<_> = lines.filter(|(told, written)| told != written).take(3).collect();
    assert!(told == written, "{differences:#?}; UPDATE_GOLDENFILES=1 writes the file anew; read it, and commit it");
}

fn story(name: &str) -> String {
    let (_, seed) = CAUGHT.into_iter().find(|(caught, _)| *caught == name).expect("it is a planted bug");
    let named = Library::new(format!("{ROOT}/scenarios")).find(name).expect("it ships").remove(0);
    let outcome =
        run_full(&named.scenario.draw_full(seed, name), RunOptions { trace: Trace::Recorded, ..RunOptions::default() })
            .outcome;
    let details = outcome.details.as_ref().unwrap_or_else(|| panic!("{name}: seed {seed} has no details"));
    let story =
        Story::of(details, &outcome.trace).unwrap_or_else(|| panic!("{name}: there is no story of {details:?}"));
    text::lines(&story, &outcome.trace)
}
