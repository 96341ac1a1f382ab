//! The cures of Kafka's adapter hide no other mistake, change no run in which they do not act, and may fail to fit.

use std::fs;

use kraftbed::campaign::Library;
use kraftbed::foreign::{fit_full, open, run_full};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;
use kraftbed::sim::RunOptions;

use crate::mistakes::write_patch;
use crate::patches::{call, folder, patch};
use crate::{KAFKA, ROOT, is_there, play_shipped};

/// Another mistake with the symptom of a known finding. `at` and `by` are as in `mistakes.rs`.
struct Lookalike {
    name: &'static str,
    cure: &'static str,
    class: &'static str,
    at: &'static [&'static str],
    by: &'static str,
    /// The name of a shipped scenario, or the text of another one.
    scenario: &'static str,
    /// The kind of the violation.
    kind: &'static str,
}

const LOOKALIKES: &[Lookalike] = &[
    Lookalike {
        name: "an observer spins while it has a leader",
        cure: "rest_as_observer",
        class: "KafkaRaftClient",
        at: &["long pollFollowerAsObserver(", "maybeSendFetchToBestNode(state, currentTimeMs)"],
        by: "$ * (ON ? 0 : 1)",
        scenario: "observer_loses_its_leader",
        kind: "idle_ticks",
    },
    Lookalike {
        name: "an observer spins before its election timeout",
        cure: "rest_as_observer",
        class: "KafkaRaftClient",
        at: &["long pollUnattachedCommon(", "Math.min(", "fetchBackoffMs"],
        by: "ON ? 0 : $",
        scenario: "observer_starts_alone",
        kind: "idle_ticks",
    },
    Lookalike {
        name: "a leader never resigns after its removal",
        cure: "resign_when_removed",
        class: "RemoveVoterHandler",
        at: &["leaderState.requestResign()"],
        by: "if (!ON) $",
        scenario: LEADER_REMOVES_ITSELF,
        kind: "removed_leader_stays",
    },
    Lookalike {
        name: "a single voter never syncs",
        cure: "sync_on_append",
        class: "KafkaRaftClient",
        at: &["void flushLeaderLog(", "log.flush(false)"],
        by: "if (!ON) $",
        scenario: "commit_before_sync",
        kind: "committed_on_minority",
    },
    Lookalike {
        name: "a leader refuses the acknowledgement of a voter",
        cure: "drop_late_acknowledgement",
        class: "LeaderState",
        at: &["ReplicaState ensureValidVoter(", "state == null"],
        by: "ON || $",
        scenario: "removed_voter_answers_late",
        kind: "panicked",
    },
    Lookalike {
        name: "a Fetch response lacks the leader's endpoints",
        cure: "name_leader_endpoints",
        class: "RaftUtil",
        at: &["FetchResponseData singletonFetchResponse(", "apiVersion >= 17"],
        by: "!ON && $",
        scenario: OBSERVER_JOINS,
        kind: "panicked",
    },
    Lookalike {
        name: "a follower starts unattached although it has the leader's address",
        cure: "follow_known_leader",
        class: "QuorumState",
        at: &["void initialize(", "leaderEndpoints.isEmpty()"],
        by: "ON || $",
        scenario: OBSERVER_RESTARTS,
        kind: "panicked",
    },
    Lookalike {
        name: "a log with a snapshot forgets its epochs",
        cure: "epoch_from_snapshot",
        class: "KafkaRaftLog",
        at: &["int lastFetchedEpoch(", "log.latestEpoch()"],
        by: "ON && latestSnapshotId().isPresent() ? Optional.empty() : $",
        scenario: "truncation_to_snapshot",
        kind: "panicked",
    },
    Lookalike {
        name: "a snapshot drops all voters",
        cure: "keep_committed_voters",
        class: "TreeMapLogHistory",
        at: &["void truncateOldEntries(", "lesserValues.size() > ", "1"],
        by: "(ON ? 0 : $)",
        scenario: "snapshot_below_voter_record",
        kind: "voters_differ_from_log",
    },
];

const LEADER_REMOVES_ITSELF: &str = r#"{ "about": "The removal is committed in time.", "version": 1,
    "voters": 3, "quorum": "dynamic", "duration": "3s",
    "workload": [{ "clients": 1, "kind": "append", "rate": "5/s" }],
    "steps": [{ "when": { "high_watermark_over": 5, "on": "all" }, "do": { "remove_voter": "leader" } }] }"#;

const OBSERVER_JOINS: &str = r#"{ "about": "An observer knows no voters.", "version": 1,
    "voters": 1, "observers": 1, "quorum": "dynamic", "duration": "2s" }"#;

const OBSERVER_RESTARTS: &str = r#"{ "about": "An observer starts with a known leader.", "version": 1,
    "voters": 1, "observers": 1, "duration": "3s", "waive": ["restarts_keep_roles"],
    "steps": [{ "at": "2s", "do": { "kill": 1, "lasting": "100ms" } }] }"#;

/// The cures that a sweep switches on from the start.
const REPORTING: &str = "+rest_as_observer +sync_on_append +drop_late_acknowledgement +follow_known_leader \
    +name_leader_endpoints +epoch_from_snapshot";

#[test]
fn a_cure_leaves_another_mistake_with_the_same_symptom_alone() {
    if !is_there(KAFKA, &["javac", "mvn"]) {
        return;
    }
    let folder = folder("lookalikes");
    let (patch, switch) = (folder.join("patch"), folder.join("switch"));
    write_patch(&patch, &switch, LOOKALIKES.iter().map(|it| (it.name, it.class, it.at, it.by)));
    let core = format!("{KAFKA} patch:{} {REPORTING}", patch.display());
    open(&core, &|_| ()).unwrap_or_else(|trouble| panic!("{core}: {trouble}"));
    let mut wrong = Vec::new();
    for Lookalike { name, cure, scenario, kind, .. } in LOOKALIKES {
        let shipped = Library::new(format!("{ROOT}/scenarios")).find(scenario).map(|mut it| it.remove(0).scenario);
        let mut scenario = shipped
            .unwrap_or_else(|_| Scenario::parse("own.json", scenario, &["restarts_keep_roles"]).expect("a scenario"));
        scenario.set_core(&format!("{core} +{cure}"));
        let [without, with] = ["", name].map(|mistake| {
            fs::write(&switch, mistake).expect("target/tmp can be written");
            run_full(&fit_full(scenario.draw_full(1, "lookalike")), RunOptions::default()).outcome
        });
        let found = with.details.as_ref().map_or("", |details| &details.kind);
        if without.verdict != Verdict::Passed || found != *kind {
            wrong.push(format!("{name}: {:?} without it, and {found} {:?} with it", without.verdict, with.verdict));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn reporting_cures_change_no_run_in_which_they_prevent_nothing() {
    if !is_there(KAFKA, &["javac", "mvn"]) {
        return;
    }
    for scenario in ["light", "two_records_at_one_offset", "kill_in_install"] {
        let [plain, cured] = ["", REPORTING].map(|cures| play_shipped(scenario, &format!("{KAFKA} {cures}"), 1));
        assert_eq!(plain.outcome.digest, cured.outcome.digest, "{scenario}");
    }
}

/// One process for both: the patch renames a field of one cure, and the other findings have reporting cures.
#[test]
fn a_sweep_counts_what_cures_report_and_goes_on_without_a_cure_that_does_not_fit() {
    if !is_there(KAFKA, &["javac", "mvn"]) {
        return;
    }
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
    let (code, printed) =
        call(&folder, &format!("sweep {scenarios} --seeds 7 --jobs 1 --core {KAFKA} --core-patch my-patch"));
    assert_eq!(code, 0, "{printed}");
    let unfit =
        "the workaround +reread_voters does not fit this build: it has no KRaftControlRecordStateMachine.nextOffset";
    assert!(printed.contains(unfit), "{printed}");
    // A repeated run would count the findings too, with the judge's words in place of the cure's.
    let index = fs::read_to_string(folder.join("sim-results/sweep/sweep.json")).expect("the result");
    assert!(index.contains(" would poll without a pause") && index.contains(" would commit before it syncs"));
    for (_, finding) in shown {
        assert!(printed.contains(&format!("\nKNOWN {finding}: ")), "{finding}: {printed}");
    }
}
