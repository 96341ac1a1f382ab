//! Runs the test of each bug in `tests/bugs` that has one.

use std::path::Path;

use kraftbed::campaign::Known;
use kraftbed::outcome::Verdict;

use crate::bugs::inject::{Build, Injector};
use crate::bugs::{List, Source, Test, lists};
use crate::libraries::{call, folder};
use crate::{KAFKA, ROOT, is_there, play_cured, seeds, shipped};

#[test]
fn bugs_in_kafka_violate_their_properties() {
    if is_there(KAFKA, &["javac", "mvn"]) {
        are_caught(|list| list.source == Some(Source::Kafka));
    }
}

#[test]
fn bugs_in_go_violate_their_properties() {
    if is_there("etcd", &["go"]) {
        are_caught(is_go);
    }
}

#[test]
fn other_bugs_violate_their_properties() {
    are_caught(|list| list.source != Some(Source::Kafka) && !is_go(list));
}

#[test]
fn nightly_a_checkout_fails_if_it_shows_a_finding_far_more_often_than_its_release() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let list = lists().into_iter().find(|list| list.name == "regression/hashicorp_lookalikes").expect("the list");
    let checkout = Injector::new(&list).edited("frequent", &["BootstrapCluster stores no entry"]);
    let (core, folder) = (format!("hashicorp:{} +live_bootstrap=false", checkout.display()), folder("more frequent"));
    let sweep = ["sweep", "hashicorp_replay", "--seeds", "40", "--core", &core, "--junit", "j.xml"];
    let risen = "the known finding torn_bootstrap_leaves_no_voters has become more frequent";
    for command in [&sweep[..], &["merge", "sim-results", "-o", "joined", "--junit", "j.xml"]] {
        let (code, told) = call(&folder, command);
        assert!(code == 1 && told.contains(risen) && told.contains("40 passed"), "{told}");
        assert!(std::fs::read_to_string(folder.join("j.xml")).expect("the report").contains(risen));
    }
}

fn is_go(list: &List) -> bool {
    match &list.source {
        Some(Source::Folder(path)) => Path::new(&format!("{ROOT}/src/{path}/go.mod")).exists(),
        other => matches!(other, Some(Source::Module(_) | Source::Modules(_))),
    }
}

fn are_caught(is_wanted: fn(&List) -> bool) {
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
        play_cured(&named, seed, &Known::choose(None, [core.trim()]).expect("the core's list")).made
    };
    let seed = seeds::find(&name, test.seeds.unwrap_or(200), |seed| {
        let outcome = play(&changed, seed);
        let kind = outcome.details.as_ref().map_or("", |details| &details.kind);
        let is_caught = matches!(&outcome.verdict, Verdict::Violated(it) if it.property == test.property)
            && test.kind.as_ref().is_none_or(|expected| expected == kind)
            && test.message.as_ref().is_none_or(|part| outcome.verdict.message().is_some_and(|it| it.contains(part)));
        is_caught.then_some(seed).ok_or_else(|| format!("{kind} {:?}", outcome.verdict))
    })?;
    match play(&injector.without_bug(), seed).verdict {
        Verdict::Passed => Ok(()),
        other => Err(format!("{name}: seed {seed} also fails without the bug: {other:?}")),
    }
}
