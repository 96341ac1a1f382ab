//! The runs of the list and of the tickets show their findings, and fixed versions pass them.

use std::path::Path;

use kraftbed::internal::campaign::FindingList;
use kraftbed::outcome::Verdict;
use regex_lite::{NoExpand, Regex};

use crate::support::program::call_line;
use crate::support::runs::{build, play_cured, play_named, play_shipped, shipped, violating};
use crate::support::shown::{self, Shown};
use crate::support::tickets::tickets;
use crate::{KAFKA, ROOT, repository, seeds};

#[test]
fn each_finding_has_a_run_that_shows_it_and_the_cure_takes_it_away() {
    seeds::all(shown::findings().into_iter().map(|finding| {
        let Shown { scenario, seed, core, message } = shown::search(&finding)?;
        if !tickets().contains(&finding) {
            return Ok(());
        }
        let word = if core.contains(' ') { format!("'{core}'") } else { core.to_owned() };
        let run = format!("{scenario} --seed {seed} --core {word}");
        let place = format!(r"\b{scenario} --seed \d+ --core ('[^']*'|[\w:.]+)");
        let ticket = format!("defects/tickets/{finding}");
        is_on_page(&ticket, &place, &run)?;
        match play_named(&shipped(&scenario, core), seed).outcome.verdict {
            Verdict::Violated(it) => {
                is_on_page(&ticket, "(?m)^FAILED .*", &format!("FAILED {}: {message}", it.property))
            }
            other => Err(format!("{finding}: {other:?}")),
        }
    }));
}

/// Demands the true text in each place of the page that matches the pattern, or writes it there for `.ci/rewrite`.
fn is_on_page(page: &str, place: &str, true_text: &str) -> Result<(), String> {
    let page = format!("src/cores/kafka/{page}.md");
    let (text, place) = (repository::read(&page), Regex::new(place).expect("a pattern"));
    match place.replace_all(&text, NoExpand(true_text)) {
        _ if !place.is_match(&text) => Err(format!("{page} lacks {true_text:?}")),
        rewritten if rewritten == text => Ok(()),
        rewritten if std::env::var("UPDATE_GOLDENFILES").is_ok_and(|value| value == "1") => {
            std::fs::write(Path::new(ROOT).join(&page), &*rewritten).map_err(|why| format!("{page}: {why}"))
        }
        _ => Err(format!("{page} is stale: expected {true_text:?}, which .ci/rewrite writes")),
    }
}

/// The findings that need an unusual disk, and one that does not.
#[test]
fn metadata_in_order_takes_away_only_the_findings_that_need_posix() {
    let ends_with = |expected: i32, scenario: &str, seed: u64| {
        let line = format!("run {scenario} --seed {seed} --core {KAFKA} --known none --power-loss ordered");
        let (code, printed) = call_line(Path::new(env!("CARGO_TARGET_TMPDIR")), &line);
        if code == expected { Ok(()) } else { Err(printed) }
    };
    seeds::all([seeds::find("a torn offset, in order", 20, |seed| ends_with(1, "power_loss_tears_offset", seed))]);
    let findings = ["truncated_records_return", "cleaning_leaves_hole", "recovery_trusts_unsynced_snapshot"];
    for Shown { scenario, seed, .. } in seeds::all(findings.map(shown::search)) {
        assert_eq!(ends_with(0, &scenario, seed), Ok(()));
    }
}

/// The versions after the fixes of KAFKA-18723 and KAFKA-19354 pass the runs that show these findings.
#[test]
fn late_responses_and_few_bootstrap_servers_do_no_harm_since_their_fixes() {
    let fixed = ["late_response_has_other_records", "observer_ignores_named_leader"];
    for Shown { scenario, seed, .. } in seeds::all(fixed.map(shown::search)) {
        let outcome = play_shipped(&scenario, &format!("{KAFKA} +rest_as_observer"), seed).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "{scenario}");
    }
}

/// Version 4.1.0 has a voter that polls without a pause. The list of 4.3 knows an observer that does, and must not hide the voter.
#[test]
fn a_voter_that_spins_is_not_taken_for_a_known_observer() {
    let core = "kafka:4.1.0";
    build(core);
    let list = format!("{ROOT}/src/cores/kafka/known/4.3.json");
    let known = FindingList::choose(Some(Path::new(&list)), [core]).expect("the list of another version");
    let named = shipped("fetch_waits", core);
    let shown = shown::search("follower_spins_while_its_fetch_waits").expect("a run");
    let cured = play_cured(&named, shown.seed, &known);
    assert!(matches!(cured.made.verdict, Verdict::Violated(_)), "{:?}", cured.found);
}

/// The observer polls without a pause until it has found a leader. That is reported at the end of the run, when it follows one.
#[test]
fn a_short_spin_has_the_role_in_which_it_happened() {
    let core = "kafka:3.9.0";
    let named = shipped("observer_loses_its_leader", &format!("{core} +keep_vote"));
    let details = violating(&named, "idle_ticks").details().cloned().expect("a violation");
    assert_eq!(details.facts.texts("circumstance")[..2], ["unattached", "observer"]);
}
