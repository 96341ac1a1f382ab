//! The commands on the page of findings show their findings, and fixed versions pass them.

use std::path::Path;

use kraftbed::campaign::Known;
use kraftbed::campaign::known::Cured;
use kraftbed::outcome::Verdict;

use crate::support::program::call_line;
use crate::support::runs::{build, play_cured, play_named, play_shipped, shipped, violating};
use crate::support::tickets::{Shown, findings_of_the_page};
use crate::{KAFKA, ROOT, seeds};

#[test]
fn every_command_of_the_page_shows_its_finding_and_the_cure_takes_it_away() {
    build(KAFKA);
    seeds::all(findings_of_the_page().into_iter().map(|Shown { text, finding, scenario, seed, core, failure }| {
        let (named, known) = (shipped(scenario, core), Known::choose(None, [core]).expect("the core's list"));
        let shows = |seed| {
            let Cured { found, made, .. } = play_cured(&named, seed, &known);
            let first = found.first().filter(|first| first.name == finding && made.verdict == Verdict::Passed);
            first.map(|it| (seed, it.message.clone())).ok_or_else(|| format!("{found:?}, and then {:?}", made.verdict))
        };
        let (found, message) = shows(seed).or_else(|_| seeds::find(finding, 200, shows))?;
        let mut true_text = text.replace(&format!("{scenario} --seed {seed} "), &format!("{scenario} --seed {found} "));
        if let Some(line) = failure.filter(|line| !line.contains(&message))
            && let Verdict::Violated(violation) = play_named(&named, found).outcome.verdict
        {
            true_text = true_text.replace(line, &format!("FAILED {}: {message}", violation.property));
        }
        let page = if text.starts_with("# ") { &format!("defects/tickets/{finding}") } else { "FINDINGS" };
        is_on_page(&format!("src/cores/kafka/{page}.md"), text, &true_text)
    }));
}

/// Compares a part of a page with the true text, or replaces it for `.ci/rewrite`.
fn is_on_page(page: &str, shown: &str, true_text: &str) -> Result<(), String> {
    let file = Path::new(ROOT).join(page);
    match shown.lines().zip(true_text.lines()).find(|(old, new)| old != new) {
        Some(_) if std::env::var("UPDATE_GOLDENFILES").is_ok_and(|value| value == "1") => {
            let text = std::fs::read_to_string(&file).expect(page).replace(shown, true_text);
            std::fs::write(file, text).map_err(|why| format!("{page}: {why}"))
        }
        Some((old, new)) => Err(format!("{page} shows {old:?}; expected {new:?}, which .ci/rewrite writes")),
        None => Ok(()),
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
    for scenario in ["power_loss_after_truncation", "power_loss_in_cleaning", "kill_after_download"] {
        let shown = findings_of_the_page().into_iter().find(|it| it.scenario == scenario).expect(scenario);
        assert_eq!(ends_with(0, scenario, shown.seed), Ok(()));
    }
}

/// The versions after the fixes of KAFKA-18723 and KAFKA-19354 pass the runs that show these findings.
#[test]
fn late_responses_and_few_bootstrap_servers_do_no_harm_since_their_fixes() {
    let fixed = ["late_response_has_other_records", "observer_ignores_named_leader"];
    for Shown { scenario, seed, .. } in findings_of_the_page().into_iter().filter(|it| fixed.contains(&it.finding)) {
        let outcome = play_shipped(scenario, &format!("{KAFKA} +rest_as_observer"), seed).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "{scenario}");
    }
}

/// Version 4.1.0 has a voter that polls without a pause. The list of 4.3 knows an observer that does, and must not hide the voter.
#[test]
fn a_voter_that_spins_is_not_taken_for_a_known_observer() {
    let core = "kafka:4.1.0";
    build(core);
    let list = format!("{ROOT}/src/cores/kafka/known/4.3.json");
    let known = Known::choose(Some(Path::new(&list)), [core]).expect("the list of another version");
    let named = shipped("fetch_waits", core);
    let shown = findings_of_the_page().into_iter().find(|it| it.scenario == named.name).expect("a finding");
    let cured = play_cured(&named, shown.seed, &known);
    assert!(matches!(cured.made.verdict, Verdict::Violated(_)), "{:?}", cured.found);
}

/// The observer polls without a pause until it has found a leader. That is reported at the end of the run, when it follows one.
#[test]
fn a_short_spin_has_the_role_in_which_it_happened() {
    let core = "kafka:3.9.0";
    let named = shipped("observer_loses_its_leader", &format!("{core} +keep_vote"));
    let details = violating(&named, "idle_ticks").details.expect("a violation");
    assert_eq!(details.facts.texts("circumstance")[..2], ["unattached", "observer"]);
}
