//! The library API: a scenario is text, a run is a value.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::atomic::AtomicBool;

use kraftbed::campaign::{Library, Run, Sweep};
use kraftbed::check::{Interests, ObservedEvent, Property, Seen, Violation};
use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::{Exit, Verdict};
use kraftbed::plant::Plant;
use kraftbed::scenario::Scenario;

use crate::cases;
use crate::program::Desk;

#[test]
fn a_scenario_written_here_runs_and_is_judged() {
    let text = r#"{
        "about": "Three voters elect a leader and keep ten records, while one of them is cut off.",
        "version": 1,
        "voters": 3,
        "workload": [{ "clients": 1, "kind": "append", "operations": 10 }],
        "steps": [
            { "when": { "leader": "agreed" }, "let": { "victim": { "any": "followers" } }, "do": { "isolate": "victim" } },
            { "after": "2s", "do": "heal" }
        ],
        "duration": "5s"
    }"#;
    let scenario = Scenario::parse("embedded.json", text, &[]).expect("the text above is a scenario");

    let finished = Run::new(&scenario).seed(7).finish();

    assert_eq!(finished.outcome.verdict, Verdict::Passed);
    assert!(finished.outcome.operations >= 10, "every operation that was asked for has ended");
    assert_eq!(finished.disks.len(), 3, "each node leaves its files in Kafka's layout");
}

#[test]
fn a_run_whose_core_cannot_be_started_says_which() {
    let light = Library::built_in().find("light").expect("it ships").remove(0).scenario;
    let verdict = Run::new(&light).core("no-such-core").finish().outcome.verdict;
    assert!(matches!(&verdict, Verdict::Undecided(why) if why.contains("no-such-core")), "{verdict:?}");
}

/// Counts the commits that it is shown.
#[derive(Clone, Debug, Default)]
struct Commits(Rc<Cell<u64>>);

impl Property for Commits {
    fn name(&self) -> &'static str {
        "commits"
    }

    fn interests(&self) -> Interests {
        Interests::COMMITTED
    }

    fn observe(&mut self, _: &Seen<'_>) -> Result<(), Violation> {
        self.0.set(self.0.get() + 1);
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.0.get()
    }
}

#[test]
fn every_scenario_runs_with_a_property_of_the_program() {
    for named in cases::sample(8, Library::built_in().sound().expect("they ship")) {
        let commits = Commits::default();
        let outcome = Run::new(&named.scenario).seed(1).property(commits.clone()).finish().outcome;
        let without = run(&named.scenario.plan(1, &named.name), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "{}", named.path);
        assert_eq!((&outcome.scenario, outcome.digest), (&named.name, without.digest));
        assert!(commits.exercised() > 0 || outcome.operations == 0, "{}: the property saw no commit", named.path);
    }
}

#[test]
fn a_property_of_the_program_judges_another_core() {
    let (light, commits) = (Library::built_in().find("light").expect("it ships").remove(0), Commits::default());
    let outcome = Run::new(&light.scenario).core("toy").property(commits.clone()).finish().outcome;
    assert_eq!(outcome.verdict, Verdict::Passed);
    assert_ne!(outcome.digest, Run::new(&light.scenario).finish().outcome.digest, "kraftbed's own nodes played it");
    assert!(commits.exercised() > 0);
}

/// Notes the name of each kind of event that it is shown.
#[derive(Clone, Debug, Default)]
struct KindsSeen(Rc<RefCell<BTreeSet<&'static str>>>);

impl Property for KindsSeen {
    fn name(&self) -> &'static str {
        "kinds_seen"
    }

    fn interests(&self) -> Interests {
        Interests::ALL
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let kind = match seen.observation.what {
            ObservedEvent::SnapshotNamed { .. } => "snapshot",
            ObservedEvent::ChangeAnswered { .. } => "change of voters",
            ObservedEvent::FileOperation { .. } => "file operation",
            _ => "other",
        };
        self.0.borrow_mut().insert(kind);
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.0.borrow().len() as u64
    }
}

#[test]
fn a_property_of_the_program_sees_snapshots_files_and_changes_of_voters() {
    let seen = KindsSeen::default();
    for folder in ["snapshots", "voters"] {
        for named in Library::built_in().find(folder).expect("they ship").into_iter().take(3) {
            let outcome = Run::new(&named.scenario).seed(1).property(seen.clone()).finish().outcome;
            assert_eq!(outcome.digest, Run::new(&named.scenario).seed(1).finish().outcome.digest, "{}", named.path);
        }
    }
    assert_eq!(*seen.0.borrow(), BTreeSet::from(["change of voters", "file operation", "other", "snapshot"]));
}

fn sweep_of(name: &str) -> Sweep {
    Sweep::new(Library::built_in().find(name).expect("it ships")).seeds(4)
}

#[test]
fn a_sweep_of_a_program_has_the_runs_and_the_verdict_of_the_command() {
    let result = sweep_of("light")
        .seed_base(5)
        .plant(Plant::AcksWhenFlushed)
        .set("voters=5")
        .power_loss("ordered")
        .without("pause")
        .waive("clients_are_answered")
        .finish()
        .expect("valid options");
    let command = "sweep light --seeds 4 --seed-base 5 --plant acks_when_flushed --set voters=5 --power-loss ordered \
                   --without pause --waive clients_are_answered";
    let printed =
        Desk::new("embedded-sweep").json(&Vec::from_iter(command.split_whitespace()), result.exit.code().into());
    assert_eq!(result.exit, Exit::Violated);
    assert_eq!(printed["digest"], format!("0x{:016x}", result.digest));
    assert_eq!(printed["failed"], result.failed);
}

#[test]
fn a_sweep_of_a_program_does_not_pass_without_a_judged_run() {
    let exit = |sweep: Sweep| sweep.finish().expect("valid options").exit;
    assert_eq!(exit(sweep_of("light")), Exit::Passed);
    assert_eq!(exit(sweep_of("light").seeds(0)), Exit::NothingSelected);
    assert_eq!(exit(Sweep::new(Vec::new())), Exit::NothingSelected);
    assert_eq!(exit(sweep_of("light").events_max(10)), Exit::Undecided);
    let interrupted = sweep_of("light").finish_watched(&AtomicBool::new(true), &|_| {});
    assert_eq!(interrupted.expect("valid options").exit, Exit::Interrupted);
}

#[test]
fn a_sweep_of_a_program_refuses_wrong_options() {
    for (sweep, words) in [
        (sweep_of("light").waive("one_leader_per_epoc"), "did you mean one_leader_per_epoch"),
        (sweep_of("light").without("paus"), "did you mean pause"),
        (sweep_of("light").set("voters"), "expected KEY=VALUE"),
        (sweep_of("light").set("voters=many"), "voters"),
        (sweep_of("light").power_loss("ext4"), "posix"),
        (sweep_of("light").partition(3, 2), "found share 3 of 2"),
        (sweep_of("light").core("no-such-core"), "no-such-core"),
    ] {
        let error = sweep.finish().expect_err(words).to_string();
        assert!(error.contains(words), "{error}");
    }
}
