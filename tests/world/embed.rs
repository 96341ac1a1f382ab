//! The library API: a scenario is text, a run is a value.

use std::cell::Cell;
use std::rc::Rc;

use kraftbed::campaign::{Library, Run};
use kraftbed::check::{Interests, Property, Seen, Violation};
use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::cases;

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
