//! Each command that kraftbed prints repeats its run, with random options and awkward names.
//!
//! The commands come from the terminal, the page, the JSON and the JUnit report. A shell runs them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use kraftbed::prng::Prng;
use regex_lite::Regex;
use serde_json::Value;

use crate::foreign::toy;
use crate::known_lists::KNOWN;
use crate::plants::showing;
use crate::program::{Answer, Desk};
use crate::{cases, swarm, tested};

const SCENARIO: &str = r#"{"about": "Nodes stop.", "version": 1, "voters": 3, "duration": "3s",
    "workload": [{"clients": 1, "kind": "append", "rate": "5/s"}], "waive": ["no_busy_loop"],
    "faults": {"kill": "strong", "power": "strong", "pause": "strong", "every": "300ms"}}"#;

const PARTS_OF_NAMES: &[&str] = &[
    "a", "  ", "'", "\"", "$HOME", "`id`", "\\", "\n", "\t", "é", "<b>&amp;", "*", "!", "#", "\u{a0}", "\u{ffff}", "-",
];

const OPTIONS: &[&str] = &[
    "--without kill",
    "--without power,pause",
    "--power-loss ordered",
    "--strict",
    "--waive said_only_durable",
    "--events-max 400",
    "--core-timeout 90.5s --core-memory 3GiB",
];

/// The code under test, which the cases take in turn.
const CODE: [&str; 3] =
    ["--plant vote_answered_before_sync", "--plant restarts_as_leader", "--core toy --upgrade-to toy"];

/// The words of a command that name a scenario and its options.
fn random_words(desk: &Desk, case: u64) -> Vec<String> {
    let mut prng = Prng::new(case, 0);
    let mut name = || String::from_iter((0..4).map(|_| *prng.pick(PARTS_OF_NAMES)));
    let (scenario, list) = (format!("./{}/{}.json", name(), name()), format!("./{}.list", name()));
    desk.write(&scenario, SCENARIO);
    desk.write(&list, r#"{"about": "No finding.", "findings": []}"#);
    let mut words = vec![scenario];
    let options = OPTIONS.iter().filter(|_| prng.chance(1, 3)).chain([&CODE[case as usize % CODE.len()]]);
    words.extend(options.flat_map(|option| option.split(' ')).map(str::to_owned));
    if prng.chance(2, 3) {
        words.extend(["--known".to_owned(), prng.pick(&[list, "none".to_owned()]).clone()]);
    }
    words
}

fn call(desk: &Desk, command: &str, words: &[String], more: &str) -> Answer {
    let all = [command].into_iter().chain(words.iter().map(String::as_str)).chain(more.split(' '));
    let answer = desk.call(&Vec::from_iter(all));
    assert_ne!(answer.code, 2, "{words:?} {more}: {}", answer.stderr);
    answer
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

fn in_text(text: &str) -> Vec<String> {
    let commands = text.lines().filter_map(|line| line.strip_prefix("replay: ").or(line.strip_prefix("replay=")));
    commands.map(str::to_owned).collect()
}

fn in_json(value: &Value) -> Vec<String> {
    match value {
        Value::Array(items) => items.iter().flat_map(in_json).collect(),
        Value::Object(members) => {
            let own = value["replay"].as_str().map(str::to_owned);
            members.values().flat_map(in_json).chain(own).collect()
        }
        _ => Vec::new(),
    }
}

fn in_page(page: &str) -> Vec<String> {
    let pattern = Regex::new(r#"(?:data-replay="|<code>)([^"<]* run [^"<]*)"#).expect("a pattern");
    let unescaped = |escaped: &str| in_report(&format!("<p>replay: {escaped}</p>"));
    pattern.captures_iter(page).flat_map(|found| unescaped(&found[1])).collect()
}

fn in_report(report: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(report).expect("XML");
    document.descendants().filter(|node| node.is_text()).filter_map(|node| node.text()).flat_map(in_text).collect()
}

/// The commands of a sweep or a merge that has written this folder and `report.xml`.
fn of_sweep(desk: &Desk, answer: &Answer, folder: &str) -> BTreeSet<String> {
    let result = json(&desk.read(&format!("{folder}/sweep.json")));
    let (page, report) = (in_page(&desk.read(&format!("{folder}/index.html"))), in_report(&desk.read("report.xml")));
    for commands in [&page, &report] {
        assert!(commands.len() as u64 >= result["runs_made"].as_u64().expect("a number"), "{commands:?}");
    }
    BTreeSet::from_iter([in_text(&answer.printed), in_text(&answer.stderr), in_json(&result), page, report].concat())
}

/// The output of a command in a shell, which finds the tested program by its name, too.
fn in_shell(desk: &Desk, command: &str) -> Value {
    let program = tested::program();
    let script = format!("PATH=\"$0:$PATH\"; {command} --output-format json");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script]).arg(Path::new(&program).parent().expect("a folder")).current_dir(&desk.folder);
    let answer = Answer::of(shell.output().expect("a shell"));
    assert!(answer.code != 2 && !answer.stderr.contains("may differ"), "{command}: {}", answer.stderr);
    json(&answer.printed)
}

fn assert_repeated(desk: &Desk, commands: &BTreeSet<String>, runs: &[Value]) {
    let by_seed = BTreeMap::from_iter(runs.iter().map(|run| (run["seed"].as_u64(), run)));
    for command in commands {
        let again = in_shell(desk, command);
        let run = by_seed[&again["seed"].as_u64()];
        assert_eq!([&again["digest"], &again["verdict"]], [&run["digest"], &run["verdict"]], "{command}");
    }
}

#[test]
fn the_commands_of_sweeps_and_merges_repeat_their_runs() {
    let mut verdicts = BTreeSet::new();
    for case in cases::sample(9, 0..63) {
        let desk = Desk::new("printed/sweep");
        let (words, mut commands) = (random_words(&desk, case), BTreeSet::new());
        for share in ["1", "2"] {
            let flags =
                format!("--seeds 2 --seed-base {case} --partition slice:{share}/2 -o {share} --junit report.xml");
            commands.extend(of_sweep(&desk, &call(&desk, "sweep", &words, &flags), share));
        }
        commands.extend(of_sweep(&desk, &call(&desk, "merge", &[], "1 2 -o joined --junit report.xml"), "joined"));
        let result = json(&desk.read("joined/sweep.json"));
        let runs = result["runs"].as_array().expect("runs");
        assert_repeated(&desk, &commands, runs);
        verdicts.extend(runs.iter().map(|run| run["verdict"].to_string()));
    }
    assert!(verdicts.len() >= 3, "passed, failed and undecided runs are needed: {verdicts:?}");
}

#[test]
fn the_commands_of_single_results_repeat_their_runs() {
    for case in cases::sample(6, 100..142) {
        let desk = Desk::new("printed/run");
        let words = random_words(&desk, case);
        let until = if case % 2 == 0 { " --until 1.25s" } else { "" };
        let run = json(&call(&desk, "run", &words, &format!("--junit report.xml --output json{until}")).printed);
        let folder = run["folder"].as_str().expect("a folder").to_owned();
        let stored = json(&desk.read(&format!("{folder}/verdict.json")));
        assert_eq!(stored["options"], run["options"]);
        let commands = [in_json(&run), in_json(&stored), in_report(&desk.read("report.xml"))].concat();
        assert_eq!(commands.len(), 3, "{commands:?}");
        assert_repeated(&desk, &BTreeSet::from_iter(commands), &[run]);

        call(&desk, "sweep", &words, "--seeds 1 --keep all");
        let stored = json(&desk.read(&format!("{}/verdict.json", folder.trim_end_matches("-until"))));
        assert_repeated(&desk, &BTreeSet::from_iter(in_json(&stored)), &[stored]);
    }
}

#[test]
fn the_command_of_a_run_that_met_a_known_finding_has_its_workaround() {
    let (desk, core) = (Desk::new("printed/known"), toy("--vote-twice"));
    desk.write("foreign.json", swarm::SCENARIO);
    desk.write("known.json", KNOWN);
    let (seed, _) = showing(&desk, &["foreign.json", "--core", &core], "FAILED epochs_and_votes_move_forward");
    let words = ["foreign.json", "--core", &core, "--seed-base", &seed].map(str::to_owned);
    call(&desk, "sweep", &words, "--seeds 1 --known known.json -o shard");
    let mut commands = of_sweep(&desk, &call(&desk, "merge", &[], "shard -o joined --junit report.xml"), "joined");
    let result = json(&desk.read("joined/sweep.json"));
    let of_finding = commands.take(result["known"][0]["replay"].as_str().expect("a finding")).expect("its command");
    assert_eq!(in_shell(&desk, &of_finding)["known"]["findings"][0]["name"], "votes_twice");
    assert_repeated(&desk, &commands, result["runs"].as_array().expect("runs"));
}

#[test]
fn results_and_reports_name_each_waiver() {
    let desk = Desk::new("printed/waivers");
    desk.write("stops.json", SCENARIO);
    for (command, words, result) in [
        ("run", "stops.json --waive said_only_durable", "sim-results/stops/1/verdict.json"),
        ("sweep", "stops.json --waive said_only_durable --seeds 1 -o shard", "shard/sweep.json"),
        ("merge", "shard -o joined", "joined/sweep.json"),
    ] {
        call(&desk, command, &[], &format!("{words} --junit report.xml"));
        let (result, report) = (json(&desk.read(result)), desk.read("report.xml"));
        let of_scenario = result.get("waived_by_scenario").unwrap_or(&result["waived_by_scenarios"]["stops.json"]);
        assert_eq!([&result["options"]["waive"][0], &of_scenario[0]], ["said_only_durable", "no_busy_loop"]);
        assert!(report.contains(r#"<property name="waived" value="no_busy_loop, said_only_durable"/>"#), "{report}");
    }
}
