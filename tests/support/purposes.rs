//! The purpose of each shipped scenario with steps, as marks that most of its runs must reach, or as a bug that it must catch.

use kraftbed::campaign::{Library, Named, Run};
use kraftbed::check;
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;
use regex_lite::Regex;
use serde_json::{Value, json};

use crate::repository;

use Purpose::{Catches, IsRefused, Reaches};

/// The evidence that a scenario does what its `about` says.
#[derive(Clone, Copy, Debug)]
enum Purpose {
    /// Most runs reach all these marks, before the examiner begins. `a|b` is reached if one of the two is.
    Reaches(&'static str),
    /// Most runs fail with this injected bug.
    Catches(&'static str),
    /// Most runs pass, and fail if the option `refused` names another error.
    IsRefused,
}

/// The scenarios with steps in these folders, each with its text.
pub fn scripted(folder: &str) -> Vec<(Named, Value)> {
    let prefix = format!("scenarios/{folder}");
    let all = Library::built_in().all().expect("they ship").into_iter().filter(|it| it.path.starts_with(&prefix));
    let with_text = all.map(|named| {
        let text: Value = serde_json::from_str(&repository::read(&named.path)).expect("JSON");
        (named, text)
    });
    with_text.filter(|(_, text)| text["steps"].is_array()).collect()
}

/// Demands the purpose of each scenario in most of so many seeds, and that no scenario lacks one. Without a row, the purpose is the
/// scenario's main fault.
pub fn prove(scenarios: &[(Named, Value)], core: Option<&str>, seeds: u64) {
    let mut unproven = Vec::new();
    for (named, text) in scenarios.iter().filter(|(named, _)| core.is_none() || is_playable(named, core)) {
        let row = PURPOSES.iter().find(|(name, _)| *name == named.name).map(|(_, purpose)| *purpose);
        let mut text = text.clone();
        text["faults"]["examined"] = json!(false);
        let play = |text: &Value, seed| play(named, text, core, seed);
        let fails = |text: &Value, seed| matches!(play(text, seed).verdict, Verdict::Violated(_));
        let shows_purpose = |&seed: &u64| match (row, text["main_fault"].as_str()) {
            (Some(Reaches(marks)), _) => has_all(&play(&text, seed), marks),
            (Some(Catches(plant)), _) => fails(&with_key(&text, "plant", plant), seed),
            (Some(IsRefused), _) => !fails(&text, seed) && fails(&with_other_refusal(&text), seed),
            (None, Some(kind)) => has_all(&play(&text, seed), &format!("fault:{kind}")),
            (None, None) => panic!("{} needs a row in PURPOSES", named.path),
        };
        let most = seeds as usize / 2 + 1;
        let shown = (1..=seeds).filter(shows_purpose).take(most).count();
        unproven.extend((shown < most).then(|| format!("{}: {row:?} in {shown} of {seeds} runs", named.path)));
    }
    assert!(unproven.is_empty(), "{}", unproven.join("\n"));
}

/// Whether a sweep with this core has the scenario. A core may lack the scenario's main fault.
fn is_playable(named: &Named, core: Option<&str>) -> bool {
    let mut kept = vec![named.clone()];
    kraftbed::internal::campaign::play(&mut kept, core, &|_| ()).expect("the core starts");
    !kept.is_empty()
}

fn play(named: &Named, text: &Value, core: Option<&str>, seed: u64) -> Outcome {
    let properties = Vec::from_iter(check::all().iter().chain(&check::OF_SCENARIOS).map(|(name, _)| *name));
    let scenario = Scenario::parse(&named.path, &text.to_string(), &properties).expect("a scenario");
    core.into_iter().fold(Run::new(&scenario).seed(seed), Run::core).finish().outcome
}

fn with_key(text: &Value, key: &str, value: &str) -> Value {
    let mut changed = text.clone();
    changed[key] = json!(value);
    changed
}

fn with_other_refusal(text: &Value) -> Value {
    let refusal = Regex::new(r#""refused":"[A-Z_]+""#).expect("a pattern");
    let changed = refusal.replace_all(&text.to_string(), r#""refused":"INVALID_UPDATE_VERSION""#).into_owned();
    serde_json::from_str(&changed).expect("JSON")
}

fn has_all(outcome: &Outcome, marks: &str) -> bool {
    marks.split(' ').all(|any| any.split('|').any(|mark| has_reached(outcome, mark)))
}

fn has_reached(outcome: &Outcome, mark: &str) -> bool {
    let is_dose = outcome.doses.keys().any(|kind| mark.strip_prefix("fault:") == Some(kind.name()));
    let is_change = mark == "leader_change" && outcome.leader_changes > 0;
    is_dose || is_change || outcome.exercised.get(mark).is_some_and(|count| *count > 0)
}

const PURPOSES: &[(&str, Purpose)] = &[
    // addresses
    ("all_voters_move", Catches("moved_voters_not_searched")),
    ("one_bootstrap_name", Reaches("voters:removed fault:wipe")),
    ("upgrade_without_host", Reaches("fault:advertise voters:upgraded voters:list_removed")),
    ("wrong_advertised_address", Catches("address_recorded_untried")),
    // availability
    ("distant_leader", Reaches("fault:shutdown leader_change")),
    ("distant_voter", Reaches("fault:jitter fault:stall")),
    ("leader_disk_slow", Reaches("fault:slow_sync")),
    ("leader_isolated", Reaches("fault:isolate leader_change")),
    ("leader_killed", Reaches("fault:kill leader_change")),
    ("leader_shut_down", Reaches("fault:shutdown leader_change")),
    ("new_voter_on_thin_link", Reaches("snapshot:downloading voters:added")),
    ("region_lost", Reaches("fault:kill leader_change")),
    ("rolling_restart", Reaches("fault:shutdown leader_change")),
    ("stalling_regions", Reaches("fault:stall fault:kill leader_change")),
    // clients, clocks
    ("idempotent_producers", Reaches("leader_change fault:kill property:producers_in_order")),
    ("late_fetches_confirm_nothing", Reaches("fault:cut_one_way leader_change property:reads_are_confirmed")),
    ("pauses", Reaches("fault:pause note:check_quorum_failed")),
    // dense
    ("dense_absent_voters", Reaches("voters:changed_in_run snapshot:installed")),
    ("dense_datagrams", Reaches("fault:duplicate snapshot:installed")),
    ("dense_downloads", Reaches("fault:jitter snapshot:downloading")),
    ("dense_idle_logs", Reaches("snapshot:installed")),
    ("dense_leader_faults", Reaches("leader_change")),
    ("dense_long_tails", Reaches("leader_change snapshot:installed")),
    ("dense_observers", Reaches("fault:cut note:check_quorum_failed")),
    ("dense_resignations", Reaches("fault:resign leader_change fault:cut")),
    ("dense_restarts_of_all", Reaches("fault:kill|fault:power voters:changed_in_run")),
    ("dense_stalled_followers", Reaches("fault:task_stall snapshot:installed")),
    // elections
    ("leader_cut_off", Reaches("note:check_quorum_failed leader_change")),
    ("leader_heard_by_none", Reaches("note:check_quorum_failed leader_change")),
    ("one_way_cuts", Reaches("fault:cut_one_way note:vote_refused")),
    ("resignations", Reaches("fault:resign fault:shutdown leader_change")),
    ("slow_votes", Reaches("fault:slow_sync leader_change")),
    ("transfer_fails", Reaches("fault:kill fault:resign left:resigned")),
    // kafka
    ("canElectNewLeaderAfterOldLeaderFailure", Reaches("fault:kill|fault:shutdown leader_change")),
    ("canElectNewLeaderAfterOldLeaderPartitionedAway", Reaches("fault:isolate leader_change")),
    ("canMakeProgressAfterBackToBackLeaderFailures", Reaches("fault:isolate leader_change")),
    ("canMakeProgressIfMajorityIsReachable", Reaches("fault:cut")),
    ("canRecoverAfterAllNodesKilled", Catches("restarts_as_leader")),
    ("canRecoverFromSingleNodeCommittedDataLoss", Reaches("fault:wipe note:recovered")),
    ("leadershipAssignedOnlyOnceWithNetworkPartitionIfThereExistsMajority", Catches("pre_vote_skipped")),
    ("leadershipWillNotChangeDuringNetworkPartitionIfMajorityStillReachable", Catches("pre_vote_skipped")),
    // lasting
    ("candidate_hears_nothing", Reaches("fault:cut_one_way leader_change property:service_is_steady")),
    ("follower_loses_link", Catches("pre_vote_skipped")),
    ("leader_stays_away", Reaches("leader_change property:service_is_steady")),
    ("long_absence", Reaches("fault:kill|fault:isolate property:service_is_steady")),
    ("removed_voter_returns", Reaches("voters:removed changed:follower_to_prospective")),
    // mistakes
    ("change_in_static_quorum", IsRefused),
    ("duplicate_voter", IsRefused),
    ("format_with_old_key", Reaches("voters:new_key voters:added")),
    ("last_voter", IsRefused),
    ("new_voter_is_behind", IsRefused),
    ("new_voter_is_down", IsRefused),
    ("unknown_voter", IsRefused),
    // replication
    ("diverging_tails", Reaches("leader_change note:diverged")),
    ("late_duplicates", Reaches("fault:duplicate leader_change")),
    ("late_follower", Reaches("fault:kill|fault:isolate property:nodes_catch_up")),
    // snapshots
    ("cleaned_by_age", Reaches("snapshot:log_cleaned fault:offset|fault:jump")),
    ("cleaned_datagrams", Reaches("snapshot:downloading fault:drop|fault:duplicate|fault:reorder")),
    ("cleaned_diverging_tails", Reaches("leader_change snapshot:installed")),
    ("cleaned_five_voters", Reaches("leader_change snapshot:installed")),
    ("cleaned_full_disks", Reaches("fault:disk_full snapshot:saved")),
    ("cleaned_key_values", Reaches("snapshot:installed property:kv_linearizable")),
    ("cleaned_logs", Reaches("snapshot:log_cleaned snapshot:installed")),
    ("cleaned_observers", Reaches("fault:wipe snapshot:installed")),
    ("cleaned_producers", Reaches("snapshot:installed leader_change property:producers_in_order")),
    ("cleaned_single_voter", Reaches("snapshot:log_cleaned snapshot:installed")),
    ("cleaned_slow_disks", Reaches("fault:slow_sync snapshot:log_cleaned snapshot:downloading")),
    ("crashes_in_installs", Reaches("stopped_in:install stopped_in:snapshot stopped_in:cleaning")),
    ("crashes_in_snapshots", Reaches("stopped_in:snapshot|stopped_in:cleaning|stopped_in:download|stopped_in:install")),
    ("restarts_after_install", Reaches("snapshot:installed fault:power")),
    ("slow_downloads", Reaches("snapshot:downloading leader_change")),
    ("snapshot_then_leader", Reaches("snapshot:installed leader_change")),
    // storage
    ("between_file_operations", Reaches("stopped_before:rename stopped_before:create|stopped_before:remove")),
    ("emptied_while_alone", Reaches("fault:wipe note:recovered|note:new_voter")),
    ("flooded_disk", Catches("slow_disks_fill_memory")),
    ("hanging_disk", Reaches("fault:slow_sync leader_change")),
    ("restarts_of_all", Catches("appends_not_synced")),
    ("rotten_former_leader", Reaches("fault:rot repair:cut_uncommitted|note:recovered")),
    ("slow_leader_cut_off", Reaches("fault:slow_sync fault:cut fault:kill")),
    ("slower_leader", Reaches("fault:slow_sync")),
    // voters
    ("changes_in_lost_tails", Reaches("voters:reverted")),
    ("leader_removes_itself", Reaches("voters:leader_removed|voters:removed voters:added")),
    ("voters_from_snapshots", Reaches("voters:changed_in_run snapshot:installed")),
    // servers
    ("server_absent", Reaches("fault:kill|fault:power")),
    ("server_alone", Reaches("fault:task_stall fault:kill fault:power")),
    ("server_blackout", Reaches("fault:task_stall fault:kill|fault:power")),
    ("server_disk_errors", Reaches("fault:disk_full|fault:failed_sync")),
    ("server_files", Reaches("fault:kill fault:power stopped_before:write|stopped_before:sync")),
    ("server_lagging", Reaches("fault:isolate fault:kill")),
    ("server_leader", Reaches("fault:isolate|fault:pause|fault:kill")),
    ("server_members", Reaches("fault:task_stall fault:kill|fault:power")),
    ("server_pauses", Reaches("fault:pause")),
    ("server_quiet", Reaches("stopped_before:write|stopped_before:sync")),
    ("server_restarts", Reaches("fault:task_stall fault:kill|fault:power")),
    // Each seed of a swarm turns on only some kinds.
    (
        "server_swarm",
        Reaches("fault:kill|fault:power|fault:pause|fault:cut|fault:cut_one_way|fault:isolate|fault:reset"),
    ),
    // brokers
    ("kafka_controller", Reaches("fault:kill|fault:shutdown|fault:isolate|fault:pause")),
    ("kafka_defaults", Reaches("fault:power|fault:shutdown|fault:isolate")),
    ("kafka_disk_errors", Reaches("fault:disk_full|fault:failed_sync")),
    ("kafka_expiry", Reaches("fault:kill|fault:shutdown|fault:isolate")),
    ("kafka_last_replica", Reaches("fault:cut fault:power")),
    ("kafka_last_replica_eligible", Reaches("fault:cut fault:power")),
    ("kafka_long_outage", Reaches("fault:kill|fault:isolate|fault:pause|fault:cut")),
    ("kafka_new_disk", Reaches("fault:wipe")),
    ("kafka_partition_leader", Reaches("fault:kill|fault:shutdown|fault:isolate|fault:pause")),
    ("kafka_power", Reaches("fault:power")),
    ("kafka_restart_on_bad_disk", Reaches("fault:disk_full|fault:failed_sync fault:shutdown|fault:kill")),
    ("kafka_restarts", Reaches("fault:task_stall fault:kill|fault:power")),
    ("kafka_rolling_restart", Reaches("fault:shutdown fault:task_stall")),
    ("kafka_tiered_storage", Reaches("fault:kill|fault:shutdown|fault:isolate|fault:wipe")),
    ("kafka_voters", Reaches("fault:kill|fault:shutdown|fault:isolate|fault:pause")),
];
