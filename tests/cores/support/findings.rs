//! A shipped core meets its known findings, and its workarounds act only at their causes.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use kraftbed::internal::adapters::built_in_command;
use kraftbed::internal::campaign::FindingList;
use serde_json::Value;

use crate::seeds;
use crate::support::program::{call, call_line, folder, read_json};
use crate::support::runs::play_shipped;

/// A run that meets a known finding, in the scenario that the core's list names for it.
pub fn meets(core: &str, finding: &str) -> Result<(String, u64), String> {
    let lists = FindingList::lists(None, core.split([':', ' ']).next().expect("a name")).expect("the core's lists");
    let runs = lists.into_iter().flat_map(|list| list.findings).find(|it| it.name == finding).expect(finding).shown_by;
    // A process for each seed would take hours with whole Kafka, so sweeps propose the seeds.
    let proposed = (2..=10 * runs.seeds).step_by(SWEEP_RUNS).flat_map(|base| {
        let (folder, base, count) = (folder(&format!("{core} {finding}")), base.to_string(), SWEEP_RUNS.to_string());
        let sweep = ["sweep", &runs.scenario, "--core", core, "--seed-base", &base, "--seeds", &count];
        call(&folder, &[&sweep[..], &["--jobs", "1", "--check-determinism", "0"]].concat());
        let result = read_json(&folder.join("sim-results/sweep/sweep.json"));
        let has_it = |run: &&Value| run["known"].as_array().into_iter().flatten().any(|met| met["name"] == finding);
        let meeting = result["runs"].as_array().expect("the runs").iter().filter(has_it);
        Vec::from_iter(meeting.map(|run| run["seed"].as_u64().expect("a seed")))
    });
    seeds::find_among(&format!("{core}: {finding}"), std::iter::once(1).chain(proposed), |seed| {
        match findings(core, &runs.scenario, seed)? {
            found if found.iter().any(|name| name == finding) => Ok((runs.scenario.clone(), seed)),
            others => Err(format!("{others:?}")),
        }
    })
}

/// The names of the known findings that a run meets, if it passes with their cures.
pub fn findings(core: &str, scenario: &str, seed: u64) -> Result<Vec<String>, String> {
    let arguments = ["run", scenario, "--seed", &seed.to_string(), "--core", core, "--output", "json"];
    let (code, told) = call(&folder(&format!("{core} {scenario}")), &arguments);
    assert_ne!(code, 2, "{told}");
    let told: Value = serde_json::from_str(&told).expect("JSON");
    let all = told["known"]["findings"].as_array().into_iter().flatten();
    let names = all.map(|finding| finding["name"].as_str().expect("a name").to_owned());
    if code == 0 { Ok(names.collect()) } else { Err(told.to_string()) }
}

/// A default sweep has all reporting workarounds on. Each of its runs is repeated with only those that have reported.
pub fn keeps_digests(core: &str, runs: u64) {
    let folder = folder(&format!("causes-{}-{runs}", core.replace(':', "-")));
    let (_, printed) =
        call_line(&folder, &format!("sweep --core {core} --seeds {runs} --jobs 1 --check-determinism 0"));
    let sweep = fs::read(folder.join("sim-results/sweep/sweep.json")).unwrap_or_else(|_| panic!("{printed}"));
    let sweep: Value = serde_json::from_slice(&sweep).expect("JSON");
    assert!(sweep["passed"] == runs, "{printed}");
    let known = list_of(core);
    let cure_of = |met: &Value| known.findings.iter().find(|finding| met["name"] == *finding.name)?.cure.as_ref();
    for run in sweep["runs"].as_array().expect("the runs") {
        let met = run["known"].as_array().into_iter().flatten();
        // A run with a waived property has no equal.
        let Some(cures) = met.map(cure_of).collect::<Option<BTreeSet<_>>>() else { continue };
        let core = cures.iter().fold(core.to_owned(), |core, cure| format!("{core} +{cure}"));
        let scenario = Path::new(run["scenario"].as_str().expect("a path")).file_stem().expect("a name");
        let (scenario, seed) = (scenario.to_string_lossy(), run["seed"].as_u64().expect("a seed"));
        let digest = play_shipped(&scenario, &core, seed).outcome.digest;
        assert_eq!(run["digest"], format!("{digest:#018x}"), "{scenario} --seed {seed} --core '{core}'");
    }
}

/// `src/cores/README.md` counts these exceptions, and one that only Kafka 3.9 has.
pub fn recognises_causes(core: &str) {
    let by_symptom = [
        "moved_voters_are_not_found",
        "observer_stays_with_unreachable_leader",
        "removed_follower_blocks_election",
        "removed_leader_blocks_election",
        "slow_network_outlasts_lease",
        "unreachable_address_is_recorded",
    ];
    let reporting = reporting_cures(core);
    for finding in list_of(core).findings {
        let reports = finding.cure.is_some_and(|cure| reporting.contains(&cure));
        assert_eq!(reports, !by_symptom.contains(&&*finding.name), "{core}: {}", finding.name);
    }
}

/// The list of a core, with the cures of today's adapter. A name without a version gets that of the newest one.
pub fn list_of(core: &str) -> FindingList {
    let mut lists = FindingList::lists(None, core.split(':').next().expect("a name")).expect("the shipped lists");
    lists.retain(|list| !core.contains(':') || list.core.as_deref() == Some(core));
    lists.pop().expect("a list")
}

fn reporting_cures(core: &str) -> Vec<String> {
    let (command, mut shell) = (built_in_command(core, &|_| ()).expect("the core is built"), Command::new("sh"));
    let mut adapter = shell.args(["-c", &command]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("sh");
    let hello = r#"[{"type":"hello","protocol":1,"features":["cures","settings"]}]"#;
    writeln!(adapter.stdin.take().expect("a pipe"), "{hello}").expect("the adapter reads");
    let answer: Value = serde_json::from_slice(&adapter.wait_with_output().expect("an answer").stdout).expect("JSON");
    serde_json::from_value(answer[0]["cures"]["reporting"].clone()).unwrap_or_else(|_| panic!("{core}: {answer}"))
}

/// The runs of each sweep that looks for a finding.
const SWEEP_RUNS: usize = 30;
