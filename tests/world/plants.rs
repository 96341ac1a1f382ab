//! One pinned seed for each planted bug: the property that its scenario names catches it there.
//!
//! `kraftbed hunt` finds the seeds: the column `seeds` is the smallest that is caught.

use kraftbed::campaign::Library;
use kraftbed::foreign::run_full;
use kraftbed::outcome::Verdict;
use kraftbed::quirk::Quirk;
use kraftbed::scenario::Scenario;
use kraftbed::sim::{RunOptions, run};

use crate::program::ROOT;

/// A planted scenario and a seed that its property catches.
pub const CAUGHT: [(&str, u64); 140] = [
    ("acks_one_early", 2),
    ("acks_tell_next_offset", 1),
    ("acks_when_flushed", 1),
    ("added_voter_lacks_endpoints", 2),
    ("address_recorded_untried", 1),
    ("adds_voter_that_is_behind", 4),
    ("answers_votes_of_others", 1),
    ("any_answer_proves_address", 1),
    ("any_fetch_confirms", 7),
    ("appends_not_synced", 1),
    ("appends_wake_nobody", 2),
    ("begin_quorum_erases_vote", 1),
    ("canary", 53),
    ("cas_judged_early", 1),
    ("change_acked_at_append", 1),
    ("change_before_own_commit", 1),
    ("cleaning_syncs_once", 1),
    ("cleans_beyond_snapshot", 1),
    ("clients_sent_to_peers", 2),
    ("closed_connections_kept", 1),
    ("commits_older_epoch", 1),
    ("commits_wake_nobody", 2),
    ("completion_vouches_for_all", 1),
    ("confirms_before_own_commit", 3),
    ("confirms_unasked", 93),
    ("confirms_wait_for_fetches", 2),
    ("cut_off_leader_stays", 5),
    ("damage_keeps_index", 5),
    ("describes_end_as_committed", 1),
    ("directory_ids_ignored", 1),
    ("divergence_keeps_tail", 1),
    ("diverging_fetch_counts", 59),
    ("diverging_raises_high_watermark", 1),
    ("download_ends_early", 1),
    ("dry_run_upgrades", 11),
    ("duplicate_acked_at_end", 1),
    ("emptied_asks_majority", 1),
    ("emptied_voter_keeps_key", 1),
    ("emptied_votes_at_once", 1),
    ("epochs_never_end", 2),
    ("failed_cas_sets", 1),
    ("feature_range_in_v3", 1),
    ("fetch_at_start_unchecked", 6),
    ("fetch_trusts_epoch", 2),
    ("fetches_during_install", 1),
    ("fetches_never_wait", 2),
    ("flush_commits_nothing", 1),
    ("follower_grants_pre_votes", 2),
    ("former_key_forgotten", 12),
    ("gets_skip_tail", 12),
    ("inflates_without_limit", 2),
    ("install_skips_truncation", 11),
    ("last_successor_first", 1),
    ("later_epoch_restarts_timer", 5),
    ("later_epoch_served", 2),
    ("leader_address_never_changes", 1),
    ("leader_not_searched", 1),
    ("leader_restores_snapshot", 1),
    ("leader_speaks_before_durable", 1),
    ("log_vouches_for_votes", 5),
    ("moved_voters_not_searched", 1),
    ("observer_asks_only_leader", 1),
    ("observer_fetches_unflushed", 1),
    ("observers_confirm_reads", 1),
    ("observers_keep_leader", 5),
    ("old_snapshots_stay", 1),
    ("one_batch_remembered", 2),
    ("pre_vote_ignores_log", 1),
    ("pre_vote_required", 1),
    ("pre_vote_skipped", 8),
    ("producer_ids_begin_anew", 1),
    ("producer_ids_repeat", 2),
    ("producers_forgotten_at_failover", 1),
    ("reads_keep_batch_heads", 1),
    ("reads_uncommitted", 2),
    ("reasons_one_version_late", 5),
    ("records_unchecked", 2),
    ("recovered_counts_unsynced", 1),
    ("recovering_is_forgotten", 1),
    ("recovering_observer_votes", 4),
    ("recovering_votes", 1),
    ("recovers_in_same_epoch", 1),
    ("recovers_too_early", 5),
    ("recovers_without_high_watermark", 1),
    ("recovery_point_stays", 1),
    ("refused_fetch_repeated", 1),
    ("removed_leader_counts_itself", 1),
    ("removed_node_rejoins", 4),
    ("removed_voter_never_campaigns", 1),
    ("removes_before_rename", 1),
    ("resignation_told_once", 53),
    ("resigned_forever", 1),
    ("restarts_as_leader", 1),
    ("retention_ignored", 1),
    ("retries_as_somebody_else", 1),
    ("retry_acked_early", 1),
    ("retry_fetches_unflushed", 9),
    ("search_ends_at_batch", 2),
    ("segment_name_not_synced", 1),
    ("sequence_gaps_accepted", 9),
    ("sequences_never_wrap", 2),
    ("silent_batches_answered", 2),
    ("silent_producers_not_told", 2),
    ("single_voter_counts_appended", 1),
    ("slow_disks_fill_memory", 1),
    ("snapshot_before_indexes", 1),
    ("snapshot_end_inclusive", 1),
    ("snapshot_ends_inside_batch", 1),
    ("snapshot_interval_ignored", 1),
    ("snapshot_omits_producers", 1),
    ("snapshot_renamed_unsynced", 1),
    ("snapshot_skips_checksums", 9),
    ("snapshot_voters_from_log_end", 1),
    ("stale_producers_accepted", 2),
    ("starts_without_snapshot", 2),
    ("succession_ignored", 6),
    ("superseded_answer_obeyed", 5),
    ("tells_end_as_high_watermark", 76),
    ("topic_ids_one_version_late", 2),
    ("truncation_forgets_producers", 1),
    ("truncation_keeps_voters", 1),
    ("two_changes_at_once", 1),
    ("unknown_said_refused", 1),
    ("vote_answered_before_sync", 1),
    ("vote_ignores_log_epoch", 21),
    ("vote_ignores_log_length", 17),
    ("vote_keeps_timer", 8),
    ("vote_not_written", 1),
    ("voter_jump_refused", 1),
    ("voters_count_when_committed", 1),
    ("voters_wait_with_clients", 2),
    ("votes_only_for_known_voters", 96),
    ("waiting_batches_forgotten", 5),
    ("waiting_loads_forgotten", 2),
    ("waiting_reads_forgotten", 19),
    ("waiting_reads_never_end", 2),
    ("waiting_retries_not_woken", 5),
    ("waiting_tails_forgotten", 11),
    ("whole_log_in_memory", 1),
    ("zstd_for_old_consumers", 2),
];

/// Harmless plants are never accused; so many seeds of each are tried.
const SEEDS_OF_HARMLESS: u64 = 4;

#[test]
fn every_plant_is_caught_at_its_pinned_seed_by_the_property_that_its_scenario_names() {
    let library = Library::new(format!("{ROOT}/scenarios"));
    for (name, seed) in CAUGHT {
        let named = library.find(name).unwrap_or_else(|error| panic!("{error}")).remove(0);
        let expected = named.scenario.expect().violates.clone().expect("a planted scenario names a property");
        match run_full(&named.scenario.draw_full(seed, name), RunOptions::default()).outcome.verdict {
            Verdict::Violated(violation) => assert_eq!(violation.property, expected, "{name}: {violation}"),
            verdict => panic!("{name} seed {seed} is {verdict:?}; `kraftbed hunt {name}` finds another seed"),
        }
    }
}

/// `kraftbed hunt --standard-seeds 20 --output json > sim-results/summary/hunt.json` makes the table anew.
#[test]
fn the_committed_table_of_the_hunt_has_every_plant_with_its_property() {
    let table: serde_json::Value =
        serde_json::from_str(include_str!("../../sim-results/summary/hunt.json")).expect("JSON");
    let rows = table["plants"].as_array().expect("a list");
    for named in Library::new(format!("{ROOT}/scenarios")).planted().expect("they ship") {
        let row = rows.iter().find(|row| row["scenario"] == format!("scenarios/planted/{}.json", named.name));
        let row = row.unwrap_or_else(|| panic!("the table lacks {}", named.name));
        assert_eq!(row["property"].as_str(), named.scenario.expect().violates.as_deref(), "{}", named.name);
        assert_eq!(row["as_expected"], true, "{}", named.name);
    }
}

#[test]
fn harmless_plants_are_never_accused() {
    let library = Library::new(format!("{ROOT}/scenarios"));
    for plant in Quirk::ALL.iter().filter(|plant| plant.is_harmless()) {
        let named = library.find(plant.name()).unwrap_or_else(|error| panic!("{error}")).remove(0);
        for seed in 1..=SEEDS_OF_HARMLESS {
            let outcome = run(&named.scenario.draw(seed, plant.name()), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "{plant} seed {seed}");
        }
    }
}

#[test]
fn every_plant_that_does_harm_has_a_pinned_seed() {
    let pinned = |plant: &&Quirk| CAUGHT.iter().any(|(name, _)| *name == plant.name());
    let missing: Vec<&str> =
        Quirk::ALL.iter().filter(|plant| !plant.is_harmless() && !pinned(plant)).map(|plant| plant.name()).collect();
    assert!(missing.is_empty(), "no pinned seed for {missing:?}");
}

/// The leader is cut off after it has appended the batch. A client that is refused appends it again at the next leader.
#[test]
fn a_refusal_of_an_appended_batch_is_caught_without_clients() {
    let text = r#"{
        "about": "A cluster without faults.", "version": 1, "voters": 3, "duration": "1s",
        "plant": "unknown_said_refused"
    }"#;
    let scenario = Scenario::parse("refused.json", text, &[]).expect("a scenario");
    match run(&scenario.draw(1, "refused"), RunOptions::default()).outcome.verdict {
        Verdict::Violated(violation) => assert_eq!(violation.property, "answers_are_right", "{violation}"),
        verdict => panic!("{verdict:?}"),
    }
}
