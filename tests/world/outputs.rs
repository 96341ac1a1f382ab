//! What runs leave for machines: the index of a sweep, and shards joined into one.
#![expect(clippy::disallowed_methods, reason = "the tests wait for a sweep's files")]

use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde_json::Value;

use crate::program::{Desk, FAILS};
use crate::shell;

fn json(desk: &Desk, path: &str) -> Value {
    serde_json::from_str(&desk.read(path)).expect("JSON")
}

/// An index without the fields that depend on the machine and the shards.
fn comparable(mut index: Value) -> Value {
    for key in ["shards", "joined"] {
        index.as_object_mut().expect("an object").remove(key);
    }
    for run in index["runs"].as_array_mut().expect("a list") {
        run.as_object_mut().expect("an object").remove("wall_ms");
    }
    index
}

const MIXED: [&str; 5] = ["sweep", "light", FAILS, "--seeds", "8"];

fn sweep(desk: &Desk, more: &[&str]) {
    let answer = desk.call(&[&MIXED, more].concat());
    assert!([0, 1].contains(&answer.code), "{}", answer.stderr);
}

#[test]
fn shards_joined_are_the_whole_sweep() {
    let desk = Desk::new("merge");
    sweep(&desk, &["--index", "whole", "--jobs", "2"]);
    for share in ["1", "2", "3"] {
        sweep(&desk, &["--index", &format!("shard{share}/sweep"), "--partition", &format!("slice:{share}/3")]);
    }
    let answer = desk.call(&["merge", "shard3", "shard1", "shard2/sweep", "-o", "joined", "--junit", "junit.xml"]);
    assert_eq!(
        (answer.code, answer.stdout.lines().last()),
        (1, Some("VIOLATED")),
        "{}{}",
        answer.stdout,
        answer.stderr
    );
    let (whole, joined) = (json(&desk, "whole/sweep.json"), json(&desk, "joined/sweep.json"));
    assert!(whole["digest"].as_str().is_some_and(|digest| answer.stdout.contains(digest)), "{}", answer.stdout);
    assert_eq!(joined["shards"].as_array().map(Vec::len), Some(3));
    assert_eq!(comparable(joined), comparable(whole));
    assert_eq!(desk.read("junit.xml").matches("<testcase ").count(), 8);

    // Failures are printed even if the result cannot be written.
    let answer = desk.call(&["merge", "shard1", "shard2", "shard3", "-o", "junit.xml/below"]);
    assert!(answer.code == 1 && answer.stderr.contains("cannot write junit.xml/"), "{}", answer.stderr);

    let answer = desk.call(&["merge", "shard1", "shard3", "-o", "two"]);
    assert!(answer.stdout.contains("missing: slice:2/3: 1 of 3 shares"), "{}", answer.stdout);
    assert_eq!(json(&desk, "two/sweep.json")["partial"], true);
    // The second job was killed while it wrote its result.
    std::fs::create_dir(desk.folder.join("empty")).expect("it can be made");
    let answer = desk.call(&["merge", "shard1", "empty", "shard3", "-o", "three"]);
    assert!(answer.stdout.contains("missing: slice:2/3: 1 of 3 shares"), "{}{}", answer.stdout, answer.stderr);
    assert!(answer.stderr.contains("empty: found no sweep.json"), "{}", answer.stderr);
    assert_eq!(desk.call(&["merge", "empty", "-o", "three"]).code, 2);
    // What was joined can be joined on.
    assert_eq!(desk.call(&["merge", "two", "shard2", "-o", "again"]).code, 1);
    assert_eq!(json(&desk, "again/sweep.json"), json(&desk, "joined/sweep.json"));
}

/// Shards of a folder and of a scenario in it can be joined, too.
#[test]
fn a_scenario_that_is_named_twice_is_swept_once() {
    let desk = Desk::new("twice");
    desk.write("mine/a.json", CALM);
    desk.write("mine/b.json", CALM);
    for share in ["1", "2"] {
        let words = ["sweep", "mine", "mine/b.json", "--seeds", "8", "--index", share, "--partition"];
        assert_eq!(desk.call(&[&words[..], &[&format!("slice:{share}/2")]].concat()).code, 0);
    }
    let joined = desk.call(&["merge", "1", "2", "-o", "joined"]);
    assert_eq!(joined.code, 0, "{}", joined.stderr);
    assert_eq!(json(&desk, "joined/sweep.json")["scenarios"].as_array().map(Vec::len), Some(2));
}

/// Each machine has the file at a path of its own.
#[test]
fn shards_may_have_their_known_findings_at_different_paths() {
    let desk = Desk::new("known-paths");
    desk.write("calm.json", CALM);
    for share in ["1", "2"] {
        let known = format!("machine{share}/known.json");
        desk.write(&known, r#"{ "about": "None.", "core": null, "findings": [] }"#);
        let words = ["sweep", "calm.json", "--seeds", "2", "--index", share, "--known", &known, "--partition"];
        assert_eq!(desk.call(&[&words[..], &[&format!("slice:{share}/2")]].concat()).code, 0);
    }
    let joined = desk.call(&["merge", "1", "2", "-o", "joined"]);
    assert_eq!(joined.code, 0, "{}", joined.stderr);
}

/// A planted scenario expects the failure that another scenario has by accident.
#[test]
fn an_unexpected_failure_has_its_own_folder() {
    let desk = Desk::new("own folder");
    let planted = "scenarios/planted/restarts_as_leader.json";
    assert_eq!(desk.call(&["sweep", FAILS, planted, "--seeds", "8"]).code, 1);
    let index = json(&desk, "sim-results/sweep/sweep.json");
    let failures = index["failures"].as_array().expect("a list");
    assert_eq!((failures.len(), &failures[0]["as_expected"]), (2, &false.into()));
    assert_eq!(failures[0]["signature"], failures[1]["signature"]);
    let folder = failures[0]["folder"].as_str().expect("a folder");
    let verdict = json(&desk, &format!("sim-results/sweep/{folder}/verdict.json"));
    assert_eq!(verdict["scenario_file"], failures[0]["scenario"]);
}

/// A joined index is about all shares of the sweep, so a missing share has not passed.
#[test]
fn a_share_that_is_missing_is_named_and_has_not_passed() {
    let desk = Desk::new("missing");
    desk.write("calm.json", CALM);
    let share = |share: &str, folder: &str| {
        let words = ["sweep", "calm.json", "--seeds", "12", "--partition", share, "--index", folder];
        assert_eq!(desk.call(&words).code, 0);
    };
    share("slice:2/12", "second");
    share("slice:5/12", "fifth");
    let alone = desk.call(&["merge", "second", "-o", "alone", "--junit", "alone.xml"]);
    assert_eq!(alone.code, 7, "{}", alone.stdout);
    let report = desk.read("alone.xml");
    assert!(report.contains("errors=\"1\"") && report.contains("message=\"missing: slice:1/12, "), "{report}");
    let named = "slice:1/12, slice:3/12, slice:4/12, slice:5/12, slice:6/12, slice:7/12, slice:8/12, slice:9/12";
    assert!(alone.stdout.contains(&format!("missing: {named} and 3 more: 11 of 12 shares\n")), "{}", alone.stdout);
    assert!(alone.stdout.contains("1 run of 1 of 12 shares: 1 passed"), "{}", alone.stdout);
    let index = json(&desk, "alone/sweep.json");
    assert_eq!((&index["verdict"], &index["joined"]), (&"missed".into(), &true.into()));
    let missing = index["missing_shares"].as_array().expect("a list");
    assert_eq!((missing.len(), &missing[10]), (11, &"slice:12/12".into()));
    let two = desk.call(&["merge", "alone", "fifth", "-o", "two"]);
    assert!(two.code == 7 && two.stdout.contains("and 2 more: 10 of 12 shares"), "{}", two.stdout);
    // The share itself is all that was asked of that sweep.
    assert_eq!(json(&desk, "second/sweep.json")["verdict"], "passed");
}

/// Starts a sweep of `calm.json`, and waits until it has made a run.
fn under_way(desk: &Desk, mut sweep: Command) -> Child {
    sweep.args(ONE_JOB).args(["--keep", "all"]).stdout(Stdio::null()).stderr(Stdio::null());
    let mut process = sweep.spawn().expect("it starts");
    while !desk.folder.join("sim-results/calm").exists() {
        assert_eq!(process.try_wait().expect("the process is ours"), None, "the sweep has ended without a run");
        std::thread::sleep(Duration::from_millis(10));
    }
    process
}

/// A job that was killed made some of its runs. The others have not passed.
#[test]
fn a_share_that_was_interrupted_has_not_passed() {
    let desk = Desk::new("killed");
    desk.write("calm.json", CALM);
    let words = ["sweep", "calm.json", "--seeds", "1000000", "--index", "shard", "--junit", "shard.xml"];
    let mut sweep = under_way(&desk, desk.command(&words));
    assert!(shell::kill().args(["-TERM", &sweep.id().to_string()]).status().expect("a shell starts").success());
    assert_eq!(sweep.wait().expect("it ends").code(), Some(143));
    assert!(desk.read("shard.xml").contains("errors=\"1\""), "most runs are missing");
    let joined = desk.call(&["merge", "shard", "-o", "joined", "--junit", "killed.xml"]);
    assert!(joined.code == 7 && joined.stdout.contains("interrupted: slice:1/1\n"), "{}", joined.stdout);
    assert!(desk.read("killed.xml").contains("message=\"interrupted: slice:1/1\""));

    let limited = ["sweep", "calm.json", "--seeds", "1000000", "--time-limit", "100ms", "--index", "limited"];
    assert_eq!(desk.call(&limited).code, 0);
    assert_eq!(desk.call(&["merge", "limited", "-o", "joined"]).code, 0);
    let complete = ["--complete", "--junit", "junit.xml"];
    for words in [&limited[..], &["merge", "limited", "-o", "joined"]] {
        assert_eq!(desk.call(&[words, &complete].concat()).code, 7);
        assert!(desk.read("junit.xml").contains("errors=\"1\""), "{words:?}");
    }
}

/// The same command may have tested another version of a core yesterday.
#[test]
fn a_killed_job_leaves_no_earlier_result_of_its_share() {
    let desk = Desk::new("killed again");
    desk.write("calm.json", CALM);
    let job = |seeds: &str, number: &str| {
        let mut job = desk.command(&["sweep", "calm.json", "--seeds", seeds, "--partition", "auto/2"]);
        job.env("KRAFTBED_SHARD", number).stdout(Stdio::null());
        job
    };
    for number in ["0", "1"] {
        assert!(job("8", number).status().expect("it starts").success());
    }
    let mut killed = under_way(&desk, job("1000000", "1"));
    killed.kill().expect("it runs");
    killed.wait().expect("it ends");
    let joined = desk.call(&["merge", "sim-results/shards/1-of-2"]);
    assert!(joined.code == 7 && joined.stdout.contains("missing: slice:2/2"), "{}", joined.stdout);
    assert!(!desk.folder.join("sim-results/shards/2-of-2/sweep.json").exists());
}

const CALM: &str = "{ \"about\": \"Nothing happens.\", \"version\": 1, \"voters\": 3, \"duration\": \"1s\" }";

/// A job may be killed, or its disk may be full, while an earlier index is there.
#[test]
fn an_index_is_replaced_at_once() {
    let desk = Desk::new("at once");
    desk.write("calm.json", CALM);
    assert_eq!(desk.call(&["sweep", "calm.json", "--seeds", "1", "--index", "one"]).code, 0);
    let before = desk.read("one/sweep.json");
    std::fs::hard_link(desk.folder.join("one/sweep.json"), desk.folder.join("kept.json")).expect("a second name");
    assert_eq!(desk.call(&["sweep", "calm.json", "--seeds", "2", "--index", "one"]).code, 0);
    assert_ne!(desk.read("one/sweep.json"), before);
    assert_eq!(desk.read("kept.json"), before, "the earlier file was not written to");
}

/// What can be counted from the runs must be what the file says, whatever of it was changed by hand.
#[test]
fn an_index_that_contradicts_itself_is_refused() {
    let desk = Desk::new("changed");
    sweep(&desk, &["--index", "true"]);
    let one = desk.read("true/sweep.json");
    assert_eq!(desk.call(&["merge", "true", "-o", "out"]).code, 1);
    let first = json(&desk, "true/sweep.json");
    let failed = first["runs"].as_array().expect("a list").iter().find(|run| run["verdict"] != "passed").expect("one");
    let signature = failed["signature"].as_str().expect("a text");
    let changes = [
        (
            "\"verdict\": \"violated\"",
            "\"verdict\": \"passed\"",
            "says \"verdict\" is \"passed\", and its runs come to \"violated\"",
        ),
        ("\"runs_made\": 8", "\"runs_made\": 80", "says \"runs_made\" is 80, and its runs come to 8"),
        ("\"undecided\": 0", "\"undecided\": 1", "says \"undecided\" is 1"),
        ("\"partial\": false", "\"partial\": true", "says \"partial\" is true"),
        ("\"never_exercised\": []", "\"never_exercised\": [\"left:leader\"]", "in \"never_exercised[0]\""),
        ("\"partition\":\"slice:1/1\"", "\"partition\":\"slice:1/65537\"", "expected slice:m/n, n at most 65536"),
        (",\"verdict\":\"violated\"", ",\"verdict\":\"undecided\"", "expected \"violated\" beside that property"),
        (
            ",\"verdict\":\"violated\"",
            ",\"verdict\":\"passed\"",
            "says \"verdict\" is \"violated\", and its runs come to \"passed\"",
        ),
        (signature, "another", "expected the signature of its property, kind and facts"),
    ];
    for (from, to, expected) in changes {
        assert!(one.contains(from), "{from} in {one}");
        desk.write("changed/sweep.json", one.replace(from, to));
        let answer = desk.call(&["merge", "changed", "-o", "never"]);
        assert_eq!(answer.code, 2, "{to}: {}", answer.stdout);
        assert!(answer.stderr.contains(expected), "{to}: {}", answer.stderr);
        assert!(!desk.folder.join("never").exists());
    }
}

#[test]
fn nothing_is_written_over_what_was_read_or_just_written() {
    let desk = Desk::new("written over");
    desk.write("calm.json", CALM);
    let sweep = ["sweep", "calm.json", "--seeds", "1", "--index", "one"];
    assert_eq!(desk.call(&sweep).code, 0);
    std::os::unix::fs::symlink("one", desk.folder.join("link")).expect("a link");
    let refusals: [(&[&str], &str); 5] = [
        (&["merge", "one", "-o", "one"], "cannot write one/sweep.json: it is one/sweep.json, which is read"),
        (&["merge", "one", "-o", "link"], "cannot write link/sweep.json: it is one/sweep.json"),
        (&["merge", "one", "-o", "two", "--junit", "two/../two/sweep.json"], "it is two/sweep.json"),
        (&["merge", "one", "-o", "two", "--junit", "one/sweep.json"], "it is one/sweep.json"),
        (
            &["sweep", "calm.json", "--seeds", "1", "--index", "two", "--junit", "two/index.html"],
            "it is two/index.html",
        ),
    ];
    let before = desk.read("one/sweep.json");
    for (words, expected) in refusals {
        let answer = desk.call(words);
        assert_eq!(answer.code, 2, "{words:?}: {}", answer.stdout);
        assert!(answer.stderr.contains(expected), "{words:?}: {}", answer.stderr);
        assert!(!desk.folder.join("two").exists(), "{words:?}");
    }
    assert_eq!(desk.read("one/sweep.json"), before);
    assert_eq!(desk.call(&["merge", "one", "-o", "two", "--junit", "a/new/folder/junit.xml"]).code, 0);
}

#[test]
fn what_is_no_shard_of_one_sweep_is_refused() {
    let desk = Desk::new("refusals");
    sweep(&desk, &["--index", "one"]);
    sweep(&desk, &["--index", "planted", "--seed-base", "100", "--plant", "restarts_as_leader"]);
    sweep(&desk, &["--index", "later", "--seed-base", "100"]);
    sweep(&desk, &["--index", "third", "--partition", "slice:3/3"]);
    sweep(&desk, &["--index", "half", "--partition", "slice:1/2"]);
    desk.call(&[&MIXED[..], &["--index", "none1", "--partition", "slice:30/30"]].concat());
    let turned = ["sweep", FAILS, "light", "--seeds", "8", "--index", "turned", "--partition", "slice:3/3"];
    desk.call(&turned);
    for (seed, duration) in [("1", "2s"), ("2", "3s")] {
        let calm = format!(
            "{{ \"about\": \"Nothing happens.\", \"version\": 1, \"voters\": 3, \"duration\": \"{duration}\" }}"
        );
        desk.write("own.json", &calm);
        let words = ["sweep", "own.json", "--seeds", "1", "--seed-base", seed, "--index", &format!("own{seed}")];
        assert_eq!(desk.call(&words).code, 0);
    }
    let one = desk.read("one/sweep.json");
    let program = json(&desk, "one/sweep.json")["program"].as_str().expect("a digest").to_owned();
    desk.write("built/sweep.json", one.replace(&program, "0x0123456789abcdef"));
    desk.write("older/sweep.json", one.replacen("\"kraftbed\": \"", "\"kraftbed\": \"0.", 1));
    desk.write(
        "changed/sweep.json",
        one.replacen(r#":1,"seed_text":"1","verdict""#, r#":9,"seed_text":"9","verdict""#, 1),
    );
    desk.write("newer/sweep.json", one.replacen("\"version\": 1", "\"version\": 2", 1));
    desk.write("short/sweep.json", &one[..one.len() / 2]);
    desk.write("bare/sweep.json", "{\"version\": 1}");
    let refusals = [
        (["one", "one"], "one and one overlap: both ran scenarios/light.json with seed 1"),
        (["one", "planted"], "--plant differs: none in one, restarts_as_leader in planted"),
        (["one", "later"], "--seed-base differs: 1 in one, 100 in later"),
        (["third", "half"], "the number of shares differs: 3 in third, 2 in half"),
        (["third", "turned"], "their lists of scenarios differ, first at scenarios/light.json"),
        (["none1", "none1"], "none1 and none1 are the same share, slice:30/30"),
        (["one", "built"], "the program's digest differs"),
        (["one", "older"], "the version of kraftbed differs"),
        (["one", "changed"], "changed/sweep.json says digest"),
        (["one", "newer"], "newer/sweep.json has schema version 2; this program reads version 1"),
        (["one", "short"], "short/sweep.json is no JSON"),
        (["one", "bare"], "bare/sweep.json \"kraftbed\": found nothing, expected a text"),
        (["one", "nowhere"], "nowhere: found no sweep.json, there or in sweep/"),
        (["own1", "own2"], "own.json differs: hash 0x"),
    ];
    for (words, expected) in refusals {
        let answer = desk.call(&["merge", words[0], words[1], "-o", "out"]);
        assert_eq!(answer.code, 2, "{words:?}: {}", answer.stdout);
        assert!(answer.stderr.contains(expected), "{words:?}: {}", answer.stderr);
        assert_eq!(answer.stderr.lines().count(), 1, "{}", answer.stderr);
        assert!(!desk.folder.join("out").exists(), "{words:?}: nothing is written");
    }
}

#[test]
fn the_index_can_be_read_by_people() {
    let desk = Desk::new("index");
    sweep(&desk, &[]);
    let (page, index) = (desk.read("sim-results/sweep/index.html"), json(&desk, "sim-results/sweep/sweep.json"));
    let (_, policy) = page.split_once("Content-Security-Policy\" content=\"").expect("a policy");
    let policy = policy.split('"').next().expect("an end");
    assert!(policy.starts_with("default-src 'none'; script-src 'sha256-"), "{policy}");
    assert!(!policy.contains("unsafe") && !policy.contains("http"), "{policy}");
    for loaded in ["src=", "http://", "https://", "url(", "@import", " style=", " onclick"] {
        assert!(!page.contains(loaded), "{loaded}");
    }
    let heat = page.split("<table id=\"heat\"").nth(1).and_then(|rest| rest.split("</table>").next()).expect("a map");
    assert_eq!(heat.matches("<td class=").count(), 8, "a cell a run");
    let failed = index["failed"].as_u64().expect("a number") as usize;
    assert!(failed > 0);
    assert_eq!(heat.matches(">✗</td>").count(), failed, "a sign, not a colour alone");
    assert!(page.contains("<article id=\"way0\""), "a way to fail");
    assert!(page.contains("<a href=\"./../restarts_as_leader/1/report.html\">"), "its smallest seed");
    assert!(page.contains("title=\"power was given: in "), "faults that were given");
    assert!(page.contains("<td>became</td>"), "marks of the protocol");
}

/// The number alone does not say what happened.
#[test]
fn unexpected_changes_of_leader_are_told_with_every_leader() {
    let desk = Desk::new("leader changes");
    let text = r#"{ "about": "The leader is killed.", "version": 1, "voters": 3, "duration": "8s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "5/s" }],
        "steps": [{ "at": "3s", "do": { "kill": "leader" } }], "expect": { "leader_changes": 3 } }"#;
    desk.write("changes.json", text);
    let told = desk.call(&["run", "changes.json"]);
    assert_eq!(told.code, 1, "{}", told.stderr);
    for expected in ["leads epoch 1\n", "leads epoch 2\n", "faults before it: kill ×1\n"] {
        assert!(told.stdout.contains(expected), "{}", told.stdout);
    }
    desk.write("calm.json", CALM);
    assert!(desk.call(&["run", "calm.json"]).stdout.contains("\nfaults: none\n"));
}

/// A sweep computes for ten seconds before its first line of progress, on all processors unless it is told otherwise.
const ONE_JOB: [&str; 2] = ["--jobs", "1"];
