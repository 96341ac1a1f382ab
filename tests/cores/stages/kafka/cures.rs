//! The cures of Kafka's adapter change no run in which they do not act, and may fail to fit.
//!
//! `tests/bugs/regression/kafka_lookalikes.toml` shows that they hide no other bug.

use std::fs;

use kraftbed::internal::campaign::FindingList;
use kraftbed::outcome::Verdict;

use crate::support::findings::{keeps_digests, recognises_causes};
use crate::support::patches::patch;
use crate::support::program::{call_line, folder};
use crate::support::runs::{build, play_cured, play_shipped, shipped, violating};
use crate::{KAFKA, seeds};

/// The cures that a sweep switches on from the start.
const REPORTING: &str = "+rest_as_observer +sync_on_append +drop_late_acknowledgement +follow_known_leader \
    +name_leader_endpoints +epoch_from_snapshot +drop_empty_batch";

#[test]
fn reporting_cures_change_no_run_in_which_they_prevent_nothing() {
    for scenario in ["light", "two_records_at_one_offset", "kill_in_install"] {
        let [plain, cured] = ["", REPORTING].map(|cures| play_shipped(scenario, &format!("{KAFKA} {cures}"), 1));
        assert_eq!(plain.outcome.digest, cured.outcome.digest, "{scenario}");
    }
}

/// A torn offset has the same symptom, and its cure does not help here.
#[test]
fn truncated_records_before_an_empty_segment_are_known() {
    build(KAFKA);
    let named = shipped("power_loss_in_new_segment", KAFKA);
    let known = FindingList::choose(None, [KAFKA]).expect("the shipped list");
    let cured = play_cured(&named, violating(&named, "durable_records_cut").seed, &known);
    assert_eq!(cured.made.verdict, Verdict::Passed);
    assert_eq!(cured.found[0].name, "truncated_records_return");
}

/// One process for both: the patch renames a field of one cure, and the other findings have reporting cures.
#[test]
fn a_sweep_counts_what_cures_report_and_goes_on_without_a_cure_that_does_not_fit() {
    let folder = folder("unfit");
    patch(&folder, "KRaftControlRecordStateMachine", ("nextOffset", "firstUnread"));
    let shown = [
        ("two_records_at_one_offset", "truncation_hides_voter_changes"),
        ("observer_starts_alone", "observer_spins_without_leader"),
        ("observer_loses_its_leader", "observer_spins_after_fetch_timeout"),
        ("commit_before_sync", "single_voter_commits_before_it_syncs"),
        ("removed_voter_answers_late", "removed_voter_stops_leader"),
        ("new_observer_restarts", "leader_without_address_answers"),
        ("truncation_to_snapshot", "truncation_leaves_no_epoch"),
    ];
    let scenarios = shown.map(|(scenario, _)| scenario).join(" ");
    let sweep = format!("sweep {scenarios} --seeds 7 --jobs 1 --verbose --core {KAFKA} --core-patch my-patch");
    let search = seeds::find("seven findings in one sweep", 20, |seed| {
        let (code, printed) = call_line(&folder, &format!("{sweep} --seed-base {seed}"));
        assert_eq!(code, 0, "{printed}");
        let has_all = shown.iter().all(|(_, finding)| printed.contains(&format!("\nKNOWN {finding}: ")));
        if has_all { Ok(printed) } else { Err(printed) }
    });
    let printed = seeds::all([search]).remove(0);
    let unfit =
        "the workaround +reread_voters does not fit this build: it has no KRaftControlRecordStateMachine.nextOffset";
    assert!(printed.contains(unfit), "{printed}");
    // A repeated run would count the findings too, with the judge's words in place of the cure's.
    let index = fs::read_to_string(folder.join("sim-results/sweep/sweep.json")).expect("the result");
    assert!(index.contains(" would poll without a pause") && index.contains(" would commit before it syncs"));
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes(KAFKA);
    keeps_digests(KAFKA, 300);
}
