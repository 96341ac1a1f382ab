//! The tests of the bugs in `tests/bugs`.

use std::path::Path;

use kraftbed::internal::campaign::FindingList;
use kraftbed::outcome::Verdict;

use crate::bugs::inject::{Build, Injector};
use crate::bugs::{Language, List, Test, lists};
use crate::support::runs::{play_cured, shipped};
use crate::{ROOT, seeds};

/// Runs the test of each bug in these lists.
pub fn are_caught(is_wanted: fn(&List) -> bool) {
    let searches = lists().into_iter().filter(is_wanted).flat_map(|list| {
        let injector = Injector::new(&list);
        let tests = list.bugs.iter().filter_map(|(name, bug)| Some((name, bug.test.as_ref()?)));
        Vec::from_iter(tests.map(|(name, test)| search(&injector, &list, name, test)))
    });
    assert!(!seeds::all(searches).is_empty(), "no such bug has a test");
}

fn search(injector: &Injector<'_>, list: &List, name: &str, test: &Test) -> Result<(), String> {
    let (changed, name) = (injector.with_bug(name), format!("{}: {name}", list.name));
    let own = format!("{ROOT}/tests/bugs/scenarios/{}", test.scenario);
    let scenario = if Path::new(&own).exists() { &own } else { &test.scenario };
    let play = |build: &Build, seed| {
        let Build::Core(core) = build else { panic!("{name} has a test, but a bug of our node can only be swept") };
        let core = format!("{core} {}", format!("{} {}", list.settings, test.settings).trim());
        let mut named = shipped(scenario, core.trim());
        test.waive.iter().for_each(|property| named.scenario.waive(property));
        play_cured(&named, seed, &FindingList::choose(None, [core.trim()]).expect("the core's list")).made
    };
    let first_seed = || {
        seeds::find(&name, test.seeds.unwrap_or(200), |seed| {
            let outcome = play(&changed, seed);
            let kind = outcome.details().map_or("", |details| &details.kind);
            let is_caught = matches!(&outcome.verdict, Verdict::Violated(it) if it.property == test.property)
                && test.kind.as_ref().is_none_or(|expected| expected == kind)
                && test
                    .message
                    .as_ref()
                    .is_none_or(|part| outcome.verdict.message().is_some_and(|it| it.contains(part)));
            is_caught.then_some(seed).ok_or_else(|| format!("{kind} {:?}", outcome.verdict))
        })
    };
    let seed = after_switch(list, first_seed)?;
    let unchanged = injector.without_bug();
    match after_switch(list, || play(&unchanged, seed).verdict) {
        Verdict::Passed => Ok(()),
        other => Err(format!("{name}: seed {seed} also fails without the bug: {other:?}")),
    }
}

/// A core in Go reads the switch of its bugs only at its start. A new thread gets a new process.
fn after_switch<T: Send>(list: &List, runs: impl FnOnce() -> T + Send) -> T {
    match list.language() {
        Language::Go => std::thread::scope(|scope| scope.spawn(runs).join().expect("no run panics")),
        _ => runs(),
    }
}
