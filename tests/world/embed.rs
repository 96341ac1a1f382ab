//! The library API: a scenario is text, a run is a value.

use std::cell::Cell;
use std::rc::Rc;

use kraftbed::campaign::{Library, Run};
use kraftbed::check::{Detailed, Interests, Property, Seen};
use kraftbed::foreign::run_full;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;
use kraftbed::sim::{RunOptions, run};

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

/// Otherwise kraftbed's own nodes would pass in the name of the other core.
#[test]
fn a_run_that_does_not_start_the_core_of_its_scenario_is_undecided() {
    let text = r#"{ "about": "Another core.", "version": 1, "voters": 3, "core": "no-such-core", "duration": "1s" }"#;
    let scenario = Scenario::parse("core.json", text, &[]).expect("the text above is a scenario");
    let verdict = run(&scenario.draw(1, "core"), RunOptions::default()).outcome.verdict;
    assert!(matches!(&verdict, Verdict::Undecided(why) if why.contains("no-such-core")), "{verdict:?}");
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

impl Property<Detailed> for Commits {
    fn name(&self) -> &'static str {
        "commits"
    }

    fn statement(&self) -> &'static str {
        "It always holds."
    }

    fn interests(&self) -> Interests {
        Interests::COMMITTED
    }

    fn observe(&mut self, _: &Seen<'_>) -> Result<(), Detailed> {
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
        let without = run_full(&named.scenario.draw_full(1, &named.name), RunOptions::default()).outcome;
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
