//! The runs with which the stage and the tickets show the findings in Kafka's Raft client.
//!
//! The list of known findings names the scenario, and a search finds the seed. The tickets follow these runs.

use kraftbed::internal::campaign::{FindingList, LastRun};
use kraftbed::outcome::Verdict;

use crate::support::runs::{play_cured, shipped};
use crate::{KAFKA, seeds};

/// A run that meets a finding first, and passes with the workarounds.
pub struct Shown {
    pub scenario: String,
    pub seed: u64,
    pub core: &'static str,
    pub message: String,
}

/// The names of the findings in all versions.
pub fn findings() -> Vec<String> {
    let mut names = Vec::from_iter(lists().into_iter().flat_map(|list| list.findings).map(|finding| finding.name));
    names.sort();
    names.dedup();
    names
}

/// The run that shows this finding.
pub fn search(finding: &str) -> Result<Shown, String> {
    let other = |rows: &[(&str, &'static str)]| rows.iter().find(|row| row.0 == finding).map(|row| row.1);
    let listed = lists().into_iter().flat_map(|list| list.findings).find(|it| it.name == finding).expect(finding);
    let scenario = other(OTHER_SCENARIOS).unwrap_or(&listed.shown_by.scenario);
    let core = other(OTHER_CORES).unwrap_or(KAFKA);
    let (named, known) = (shipped(scenario, core), FindingList::choose(None, [core]).expect("the core's list"));
    seeds::find(&format!("kafka: {finding}"), 200, |seed| {
        let LastRun { found, made, .. } = play_cured(&named, seed, &known);
        let first = found.first().filter(|first| first.name == finding && made.verdict == Verdict::Passed);
        let shown = first.map(|it| Shown { scenario: scenario.to_owned(), seed, core, message: it.message.clone() });
        shown.ok_or_else(|| format!("{found:?}, and then {:?}", made.verdict))
    })
}

fn lists() -> Vec<FindingList> {
    FindingList::lists(None, "kafka").expect("the lists that come with the core")
}

/// These tickets show the harm, which the list's scenario does not reach.
const OTHER_SCENARIOS: &[(&str, &str)] = &[
    ("restarted_loser_fails", "loser_of_three_restarts"),
    ("restarted_voter_vouches_for_unsynced_records", "acknowledged_record_is_lost"),
];

/// The findings that need another version, or the workaround of a finding that would come first.
const OTHER_CORES: &[(&str, &str)] = &[
    ("bootstrap_name_stays_at_one_node", "kafka:4.3.1 +rest_as_observer"),
    ("candidates_retry_in_step", "kafka:3.9.0 +keep_vote"),
    ("follower_spins_while_its_fetch_waits", "kafka:4.1.0"),
    ("late_response_has_other_records", "kafka:4.0.0 +rest_as_observer"),
    ("late_snapshot_stays_below_start", "kafka:3.9.0 +keep_vote"),
    ("leader_replaces_vote", "kafka:3.9.0"),
    ("observer_ignores_named_leader", "kafka:4.1.0 +rest_as_observer +rest_when_idle"),
    ("removed_voter_does_not_look_for_leader", "kafka:3.9.0 +keep_vote"),
    ("restarted_loser_fails", "kafka:4.3.1 +real_fetch_wait"),
    ("returning_voter_deposes_leader", "kafka:3.9.0 +keep_vote"),
    ("single_candidate_fails_to_start_again", "kafka:3.9.0"),
    ("snapshot_inside_batch", "kafka:3.9.0 +keep_vote"),
    ("voter_update_cannot_be_sent", "kafka:3.9.0 +keep_vote"),
];
