//! The coverage of a sweep: marks that its runs should reach, and those that no run reached.
//!
//! A sweep that never tore a batch says nothing about torn batches. So once every scenario of a sweep has had the number
//! of runs that it declares (`covers_within`), each property, each kind of fault that its runs may switch on, each note
//! of the replica and each exit from a role must have been exercised at least once; otherwise the sweep does not pass.
//! Scenarios that may switch on all kinds of fault, and have small files and little memory, must also reach the marks of
//! [`crate::campaign::marks`].

use std::collections::BTreeSet;
use std::panic::resume_unwind;

use crate::campaign::library::Named;
use crate::campaign::marks::{DEMANDED, DEMANDED_WITH_CLEANING, DEMANDED_WITH_OPERATOR, RARE};
use crate::campaign::sweep::{SweepSettings, SweptRuns, plan_for};
use crate::check::counter::Counter;
use crate::check::{self, ExercisedBy};
use crate::client::work::Reads;
use crate::client::workload::Acks;
use crate::plant::{Plant, Plants};
use crate::raft::RoleKind;
use crate::scenario::Fault;
use crate::scenario::drawn::{Plan, Work};

/// Everything that the runs of these scenarios should reach, by the names that [`SweptRuns::exercised`] counts.
///
/// Properties, notes and roles are demanded only where some scenario lets at least three voters meet faults of the network and
/// of processes: nothing else promises an election that fails or logs that diverge.
pub fn expected(scenarios: &[Named], seed_base: u64) -> BTreeSet<String> {
    let mut expected = BTreeSet::new();
    for named in scenarios.iter().filter(|named| !has_own_runs(named)) {
        let drawn = (0..named.scenario.sample_size(DRAWS))
            .map(|draw| plan_for(named, seed_base.wrapping_add(draw), Plants::NONE));
        let drawn: Vec<Plan> = drawn.collect();
        let (mut faults, mut properties) = (BTreeSet::new(), BTreeSet::new());
        for plan in &drawn {
            faults.extend(plan.faults.keys().copied());
            let due = check::descriptions()
                .filter(|property| !is_waived(&plan.waive, property.name) && exercises(plan, property.exercised_by));
            properties.extend(due.map(|property| Counter::Checks.mark(property.name)));
        }
        let is_rough = [Fault::Isolate, Fault::Stall, Fault::Kill].iter().all(|kind| faults.contains(kind));
        // Foreign cores take no notes, and may lack some roles.
        let first = named.scenario.plan(seed_base, &named.name);
        let is_certain = |kind: &&Fault| first.cores.is_empty() || !OF_FILES.contains(*kind);
        expected.extend(faults.iter().filter(is_certain).map(|kind| Counter::Fault.mark(kind.name())));
        if first.cores.is_empty() && (faults.contains(&Fault::Rot) || faults.contains(&Fault::Wipe)) {
            expected.extend(["recovering", "recovered"].map(|note| Counter::Note.mark(note)));
        }
        // Other clusters cannot reach every property: a single voter has no successor, and with datagrams there is no calm.
        if is_rough && first.voters >= 3 && !first.datagram {
            expected.extend(properties);
        }
        if is_rough && first.voters >= 3 && first.cores.is_empty() {
            expected.extend(NOTES.iter().map(|note| Counter::Note.mark(note)));
            expected.extend(RoleKind::ALL.iter().map(|role| Counter::Left.mark(role.name())));
            let has_all =
                Fault::ALL.iter().all(|kind| !kind.is_in_swarms() || kind.needs_datagrams() || faults.contains(kind));
            let is_examined = !is_waived(&first.waive, "answers_are_right") && !first.workload.is_empty();
            if has_all && is_examined && drawn.iter().any(fills_files_and_memory) {
                let of_cleaning = if drawn.iter().any(cleans_often) { DEMANDED_WITH_CLEANING } else { &[] };
                let has_operator = drawn.iter().any(|plan| plan.operator.is_some());
                let of_operator = if has_operator { DEMANDED_WITH_OPERATOR } else { &[] };
                for (counter, names) in DEMANDED.iter().chain(of_cleaning).chain(of_operator) {
                    expected.extend(names.iter().map(|name| counter.mark(name)));
                }
            }
        }
    }
    expected
}

/// The same on so many threads. The marks of a scenario take longer than a short run, because they need many plans.
pub(crate) fn expected_in_parallel(scenarios: &[Named], seed_base: u64, jobs: usize) -> BTreeSet<String> {
    let shares = scenarios.chunks(scenarios.len().div_ceil(jobs.max(1)).max(1));
    std::thread::scope(|scope| {
        let threads = Vec::from_iter(shares.map(|share| scope.spawn(move || expected(share, seed_base))));
        threads.into_iter().flat_map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
    })
}

/// Expected marks that no run reached; empty while there are too few runs to expect them.
pub(crate) fn missing_marks(sweep: &SweptRuns, options: &SweepSettings) -> Vec<String> {
    if !is_due(sweep, options) {
        return Vec::new();
    }
    let expected = expected_in_parallel(&options.scenarios, options.seed_base, options.jobs);
    expected.into_iter().filter(|what| !was_reached(sweep, what)).collect()
}

/// Marks that no run reached, but that are too rare to expect, each with the reason; empty while there are too few runs.
pub(crate) fn silent_marks(sweep: &SweptRuns, options: &SweepSettings) -> Vec<(&'static str, &'static str)> {
    // They are marks of kraftbed's own nodes.
    let has_ours = options.scenarios.iter().any(|named| named.scenario.cores().next().is_none());
    if !is_due(sweep, options) || !has_ours {
        return Vec::new();
    }
    RARE.iter().filter(|(what, _)| !was_reached(sweep, what)).copied().collect()
}

/// Whether every scenario has had the runs that its marks need.
fn is_due(sweep: &SweptRuns, options: &SweepSettings) -> bool {
    // Real nodes report no marks.
    if options.real.is_some() {
        return false;
    }
    let has_had_its_runs = |named: &Named| {
        let runs = sweep.runs_of.get(&named.path).copied().unwrap_or(0);
        runs >= named.scenario.covers_within()
    };
    let is_due = options.scenarios.iter().all(has_had_its_runs) && !options.scenarios.iter().all(has_own_runs);
    // A planted bug ends runs early. A sweep that was cut short may lack marks only because it lacks runs.
    is_due && !sweep.partial && options.plants.is_empty()
}

/// Whether a scenario has a seed of its own. Then it has one run, which need not reach anything.
fn has_own_runs(named: &Named) -> bool {
    named.scenario.seed().is_some() || named.scenario.kept.is_some()
}

fn was_reached(sweep: &SweptRuns, what: &str) -> bool {
    sweep.exercised.get(what).is_some_and(|&count| count > 0)
}

fn is_waived(waive: &[String], property: &str) -> bool {
    waive.iter().any(|waived| waived == property)
}

/// Whether a run writes several segments, and reaches the limits of its nodes' memory. With the default sizes, it does neither.
fn fills_files_and_memory(plan: &Plan) -> bool {
    plan.settings.segment_bytes <= SEGMENT_BYTES_SMALL && plan.settings.log_tail_bytes <= LOG_TAIL_BYTES_SMALL
}

/// Whether a node that is away for a second may need a snapshot.
fn cleans_often(plan: &Plan) -> bool {
    let keys = &plan.snapshots;
    keys.cleans && keys.snapshot_bytes(plan.duration).max(keys.retention_bytes) <= SNAPSHOT_BYTES_SMALL
}

/// Whether the plan contains what exercises a property.
fn exercises(plan: &Plan, needed: ExercisedBy) -> bool {
    let any = |fits: fn(&Work) -> bool| plan.workload.iter().any(fits);
    match needed {
        ExercisedBy::AnyPlan => true,
        ExercisedBy::AnyClient => !plan.workload.is_empty(),
        ExercisedBy::Appends => any(|work| !work.kind.is_about_keys()),
        ExercisedBy::AcknowledgedAppends => any(|work| !work.kind.is_about_keys() && work.acks != Acks::None),
        ExercisedBy::AcknowledgedWrites => any(|work| work.acks != Acks::None),
        ExercisedBy::TailReads => any(|work| !work.kind.is_about_keys() && work.reads == Reads::Tail),
        ExercisedBy::LogReads => any(|work| matches!(work.reads, Reads::Tail | Reads::Committed)),
        ExercisedBy::KeyOperations => any(|work| work.kind.is_about_keys()),
        ExercisedBy::Snapshots => plan.snapshots.are_set() && plan.cores.is_empty(),
        ExercisedBy::Cleaning => plan.snapshots.cleans && plan.cores.is_empty(),
        ExercisedBy::VoterChanges => plan.quorum.is_dynamic && plan.cores.is_empty(),
        ExercisedBy::Handovers => plan.cores.is_empty(),
        ExercisedBy::WholeServer => !plan.cores.is_empty(),
        ExercisedBy::TightBounds => plan.dense.tight_bounds,
        ExercisedBy::DeclaredLimits | ExercisedBy::Assertions | ExercisedBy::Topics => false,
        ExercisedBy::WrongDisks => plan.dense.wrong_disks,
        ExercisedBy::Outage => plan.dense.outage,
        ExercisedBy::CanaryPlant => plan.plants.contains(Plant::Canary),
    }
}

/// Faults that hit only what a node has written and not synced, or the repairs of its recovery. Another core may leave no room for
/// them: one that creates its only file at its first start can lose no name later.
const OF_FILES: [Fault; 4] = [Fault::Torn, Fault::LostSectors, Fault::LostEntries, Fault::KillInRecovery];

/// The number of seeds whose plans show which faults a scenario may switch on.
const DRAWS: u64 = 64;

/// The largest sizes in `standard`, whose runs show which marks a sweep must reach.
const SEGMENT_BYTES_SMALL: u64 = 32_768;
const LOG_TAIL_BYTES_SMALL: usize = 262_144;

const SNAPSHOT_BYTES_SMALL: u64 = 2_048;

/// The notes that need only faults of the network and of processes. The others need a damaged or lost disk, or are in [`RARE`], except
/// for `contradiction`: only golden scripts reach it, because honest peers on streams do not contradict themselves.
const NOTES: [&str; 8] =
    ["became", "leads", "voted", "vote_refused", "diverged", "high_watermark", "check_quorum_failed", "stale_answer"];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    /// Otherwise, no sweep of these scenarios could pass.
    #[test]
    fn a_property_is_expected_only_if_clients_do_what_it_judges() {
        let judged = ["acked_writes_survive", "honest_clients_are_served", "producers_in_order"];
        for (workload, is_expected) in [
            ("", [false, false, false]),
            (r#"{ "clients": 1, "kind": "append", "rate": "1/s", "acks": "0" }"#, [false, true, false]),
            (r#"{ "clients": 1, "kind": "append", "rate": "1/s" }"#, [true, true, true]),
        ] {
            let text = format!(
                r#"{{ "about": "Rough.", "version": 1, "voters": 3, "workload": [{workload}],
                    "faults": {{ "isolate": "weak", "stall": "weak", "kill": "weak" }} }}"#
            );
            let scenario = Scenario::parse("rough.json", &text, &[]).expect("a scenario");
            let named = Named { name: "rough".to_owned(), path: "rough.json".to_owned(), scenario };
            let expected = expected(&[named], 1);
            let found = judged.map(|property| expected.contains(&Counter::Checks.mark(property)));
            assert_eq!(found, is_expected, "{workload}");
        }
    }

    /// With the default sizes, the log of a run is one segment. Otherwise, no sweep of such a scenario could pass.
    #[test]
    fn marks_that_need_small_sizes_are_expected_only_with_small_sizes() {
        for (settings, is_expected) in [("", false), (r#""segment_bytes": 4096, "log_tail_bytes": 16384"#, true)] {
            let text = format!(
                r#"{{ "about": "All faults.", "version": 1, "voters": 3, "settings": {{ {settings} }},
                    "workload": [{{ "clients": 3, "kind": "append", "rate": "20/s" }}],
                    "faults": {{ "swarm": ["network", "disk", "process", "clock"] }} }}"#
            );
            let scenario = Scenario::parse("all.json", &text, &[]).expect("a scenario");
            let named = Named { name: "all".to_owned(), path: "all.json".to_owned(), scenario };
            let expected = expected(&[named], 1);
            for mark in ["truncated:whole_segment", "limit:unflushed bytes"] {
                assert_eq!(expected.contains(mark), is_expected, "{mark} with {settings:?}");
            }
            assert!(expected.contains("fault:rot") && expected.contains("note:diverged"), "{expected:?}");
        }
    }
}
