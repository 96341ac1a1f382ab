//! Runs in the process of the tests. The runs of one thread share a process of their core.

use std::convert::Infallible;

use kraftbed::campaign::{Library, Named};
use kraftbed::internal::adapters::{fit, open, run};
use kraftbed::internal::campaign::{FindingList, LastRun};
use kraftbed::internal::scenario::Plan;
use kraftbed::internal::sim::{Finished, RunOptions};
use kraftbed::outcome::Outcome;
use kraftbed::scenario::Scenario;

use crate::swarm::SCENARIO;
use crate::{ROOT, seeds};

/// Builds and starts a core. The error names a tool that is missing.
pub fn build(core: &str) {
    open(core, &|_| ()).unwrap_or_else(|trouble| panic!("{core}: {trouble}"));
}

pub fn play(core: &str, seed: u64) -> Outcome {
    build(core);
    let mut scenario = Scenario::parse("foreign.json", SCENARIO, &[]).expect("the text is a scenario");
    scenario.set_core(core);
    run(&scenario.plan(seed, "foreign"), RunOptions::default()).outcome
}

/// A shipped scenario or a file, with a core that is ready to play it.
pub fn shipped(name: &str, core: &str) -> Named {
    build(core);
    let mut named = Library::new(format!("{ROOT}/scenarios")).find(name).expect("a scenario").remove(0);
    named.scenario.set_core(core);
    named
}

pub fn play_named(named: &Named, seed: u64) -> Finished {
    run(&fit(named.scenario.plan(seed, &named.name)), RunOptions::default())
}

pub fn play_shipped(name: &str, core: &str, seed: u64) -> Finished {
    play_named(&shipped(name, core), seed)
}

/// Repeats a run with the cure of each known finding in which it ends.
pub fn play_cured<'a>(named: &'a Named, seed: u64, known: &FindingList) -> LastRun<'a, Outcome> {
    let play = async |named: &Named| Ok::<_, Infallible>(Some(play_named(named, seed).outcome));
    let Ok(cured) = kraftbed::internal::sim::wait(known.without_reports(named, play));
    cured.expect("every run is made")
}

/// A run that ends with a violation of this kind.
pub fn violating(named: &Named, kind: &str) -> Outcome {
    let search = seeds::find(&format!("{kind} in {}", named.name), 100, |seed| match play_named(named, seed).outcome {
        outcome if outcome.details().is_some_and(|it| it.kind == kind) => Ok(outcome),
        other => Err(format!("{:?}", other.verdict)),
    });
    seeds::all([search]).remove(0)
}

/// Nodes 0 to 2 begin as voters. Node 3 is added, the leader is removed, and the three that remain commit records.
pub fn changes(quorum: &str, core: &str, nodes: &[u32]) -> Plan {
    let cores: Vec<String> = nodes.iter().map(|node| format!(r#""{node}": "{core} +rest_when_idle""#)).collect();
    let upgrade = if quorum == "static" { r#""upgrade", "# } else { "" };
    let text = format!(
        r#"{{
            "about": "Voters change.", "version": 1, "voters": 3, "observers": 1, "quorum": "{quorum}", "core": {{ {} }},
            "settings": {{ "cleanup": "delete", "snapshot_bytes": 1024, "retention_bytes": 0 }},
            "workload": [{{ "clients": 1, "kind": "append", "rate": "10/s" }}], "faults": {{ "drawn_settings": true }},
            "steps": [
                {{ "when": {{ "high_watermark_over": 5, "on": "all" }}, "do": [{upgrade}{{ "add_voter": 3 }}] }},
                {{ "when": {{ "voters": 4 }}, "do": {{ "remove_voter": "leader" }} }}
            ],
            "until": {{ "voters": 3, "high_watermark_gains": 20, "on": "all", "at_most": "30s" }}
        }}"#,
        cores.join(", ")
    );
    Scenario::parse("changes.json", &text, &[]).expect("a scenario").plan(1, "changes")
}
