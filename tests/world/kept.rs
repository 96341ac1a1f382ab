//! `kraftbed keep`, the sweep of its files, and the warning of a replay that passes.

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk};

const PLANT: &str = "--plant restarts_as_leader";

/// A desk with `kills.json`, in which the leader may restart.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(&format!("kept/{name}"));
    desk.write("kills.json", kills(""));
    desk
}

fn kills(key: &str) -> String {
    format!(
        r#"{{ "about": "A node restarts.", "version": 1, "voters": 3, "duration": "200ms", {key}
              "settings": {{ "election_timeout": "100ms", "fetch_timeout": "200ms", "fetch_max_wait": "50ms", "request_timeout": "200ms" }},
              "steps": [{{ "when": {{ "leader": "agreed" }}, "do": {{ "kill": {{ "any": "voters" }}, "lasting": "10ms" }} }}] }}"#
    )
}

#[track_caller]
fn call(desk: &Desk, line: &str, code: i32) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    assert_eq!(answer.code, code, "{line}: {}{}", answer.stdout, answer.stderr);
    answer
}

/// The folder of a result that has failed.
fn failure(desk: &Desk, flags: &str) -> String {
    let told = call(desk, &format!("sweep kills.json --seeds 30 --max-fail 1 {flags}"), 1).stdout;
    told.lines().find_map(|line| line.strip_prefix("files: ")).expect("a result").to_owned()
}

#[test]
fn a_kept_failure_fails_for_new_seeds_and_passes_without_its_bug() {
    let desk = desk("ours");
    let result = failure(&desk, PLANT);
    for jobs in [1, 3] {
        call(&desk, &format!("keep {result} --to tests --time-limit 1h --jobs {jobs}"), 0);
    }
    let text = desk.read("tests/leaders_are_elected.json");
    assert_eq!(desk.read("tests/leaders_are_elected-2.json"), text, "threads change nothing, and no file is replaced");
    let file: serde_json::Value = serde_json::from_str(&text).expect("JSON");
    assert!(["seed", "plant", "expect", "decisions"].iter().all(|key| file.get(key).is_none()), "{text}");
    let [failed, tried, runs] = ["failed", "tried", "runs"].map(|key| file["kept"][key].as_u64().expect("a number"));
    assert!(failed * 3 > tried * 2, "the original fails for a third of the seeds: {text}");
    let worth = format!("-2.json: 0 of {runs} runs fail; {failed} of {tried} did when this was kept\n");
    assert!(call(&desk, "sweep tests", 0).stdout.contains(&worth));
    let told = call(&desk, &format!("sweep tests --seed-base 500 --jobs 1 {PLANT}"), 1).stdout;
    assert_eq!(told.matches(&format!(" of {runs} runs fail; ")).count(), 2, "each file has all its runs: {told}");
}

#[test]
fn a_limit_of_runs_gives_the_same_file_with_any_number_of_jobs() {
    let desk = desk("runs");
    let result = failure(&desk, PLANT);
    let [one, three] = [1, 3].map(|jobs| {
        call(&desk, &format!("keep {result} --out {jobs} --runs-max 90 --jobs {jobs}"), 0);
        desk.read(&format!("{jobs}/leaders_are_elected.json"))
    });
    assert_eq!(one, three);
    let file: serde_json::Value = serde_json::from_str(&one).expect("JSON");
    assert_eq!(file["kept"]["tried"], 30, "the last third of the runs measures the rate");
}

/// The application kit makes these calls.
#[test]
fn a_program_gets_the_story_and_the_files_of_a_failure_as_json() {
    let desk = desk("json");
    let json = |line: &str, code| {
        let answer = call(&desk, &format!("{line} --output-format json --quiet"), code);
        assert!(!answer.stderr.contains("replay: "), "{}", answer.stderr);
        serde_json::from_str::<serde_json::Value>(&answer.printed).expect("only JSON")
    };
    let text = |json: &serde_json::Value, key: &str| json[key].as_str().expect(key).to_owned();
    let seed = text(&json(&format!("sweep kills.json --seeds 30 --max-fail 1 {PLANT}"), 1)["failures"][0], "seed_text");
    let run = json(&format!("run kills.json --seed {seed} {PLANT}"), 1);
    let folder = text(&run, "folder");
    assert!(text(&run, "causes").contains("starts again"), "{run}");
    assert!(desk.read(&format!("{folder}/summary.txt")).contains(&text(&run, "causes")));

    let shrunk = json(&format!("shrink {folder}"), 0);
    let again = json(&format!("run {}", text(&shrunk, "file")), 0);
    assert!(shrunk["limit"].is_null() && shrunk["message"] == again["message"], "{shrunk}");
    assert!(text(&shrunk, "causes").starts_with(&text(&again, "causes")), "{shrunk}");
    assert_eq!(json(&format!("shrink {folder} --events-max 1"), 0)["limit"], "events");

    let kept = json(&format!("keep {folder} --time-limit 1h"), 0);
    let file: serde_json::Value = serde_json::from_str(&desk.read(&text(&kept, "file"))).expect("JSON");
    assert!(
        ["failed", "tried", "runs"].iter().all(|key| kept[key].is_u64() && kept[key] == file["kept"][key]),
        "{kept}"
    );
}

#[test]
fn the_failure_of_another_core_is_kept_after_its_code_has_changed() {
    let desk = desk("toy");
    let bug = toy_in_one_file()
        .replace("self.change(*json.loads(line[9:]))", "self.change(*json.loads(line[9:])); self.vote = None");
    desk.write("core.py", &bug);
    desk.write("core", "#!/bin/sh\nexec python3 core.py");
    let executable = std::os::unix::fs::PermissionsExt::from_mode(0o755);
    std::fs::set_permissions(desk.folder.join("core"), executable).expect("a file");
    let result = failure(&desk, "--core ./core");
    desk.write(
        "core.py",
        bug.replace("self.random.randrange(wait)", "(self.random.random(), self.random.randrange(wait))[1]"),
    );
    let told = call(&desk, &format!("keep {result} --core ./core --time-limit 1h"), 0).stdout;
    assert!(told.ends_with(" sweep kept --core ./core\n"), "{told}");
    let text = desk.read("kept/recovery_keeps_durable.json");
    assert!(
        !text.contains("./core") && !text.contains("answers_are_right"),
        "no command, and no waiver of this core: {text}"
    );
    assert!(call(&desk, "sweep kept --core ./core --jobs 1 --max-fail 1", 1).stdout.contains(" failed in one way"));
    call(&desk, "sweep kept --core toy", 0);
    assert!(call(&desk, "sweep kept", 0).stdout.contains("but with toy, and this sweep tests kraftbed's own node"));
}

#[test]
fn shards_share_the_runs_of_kept_files_beside_those_of_other_scenarios() {
    let desk = desk("shards");
    desk.write("kept/old.json", kills(r#""kept": { "failure": "until", "failed": 14, "tried": 60, "runs": 9 },"#));
    let sweep = |flags: &str| call(&desk, &format!("sweep kept kills.json --seeds 4 {flags}"), 0).stdout;
    let whole = sweep("--index whole");
    assert!(sweep("--partition slice:1/2 --index one").contains("when this was kept, so a pass needs 9 runs\n"));
    sweep("--partition slice:2/2 --index two");
    let merged = call(&desk, "merge one two --junit junit.xml", 0).stdout;
    let digest = whole.lines().find(|line| line.starts_with("digest ")).expect("a digest");
    assert!(merged.contains("kept/old.json: 0 of 9 runs fail; 14 of 60 did when this was kept\n13 runs "), "{merged}");
    assert!(merged.contains(digest) && desk.read("junit.xml").contains("<testsuite name=\"old\""), "{merged}");
    assert!(call(&desk, "sweep kept --seeds 20", 0).stdout.contains(": 0 of 20 runs fail;"));
}

#[test]
fn a_sweep_without_names_runs_the_folder_kept() {
    let desk = desk("unnamed");
    desk.write("mine/calm.json", r#"{ "about": "Calm.", "version": 1, "voters": 1, "duration": "200ms" }"#);
    let sweep = format!("sweep --library mine --seeds 2 --seed-base 5a1c09e {PLANT}");
    call(&desk, &sweep, 0);
    desk.write("kept/old.json", kills(r#""kept": { "failure": "until", "failed": 20, "tried": 60, "runs": 30 },"#));
    let told = call(&desk, &sweep, 1).stdout;
    assert!(told.starts_with("32 runs of the scenarios in the folder mine, and 1 file in the folder kept\n"), "{told}");
}

#[test]
fn a_kept_file_that_is_left_out_or_waived_does_not_pass() {
    let desk = desk("left out");
    desk.write("calm.json", r#"{ "about": "Calm.", "version": 1, "voters": 1, "duration": "200ms" }"#);
    desk.write("kept/old.json", kills(r#""kept": { "failure": "until", "failed": 20, "tried": 60, "runs": 3 },"#));
    let told = call(&desk, "sweep calm.json kept --seeds 1 --without kill", 7).stdout;
    assert!(told.ends_with("not tested: the kept file kept/old.json is left out\nMISSED\n"), "{told}");
    let told = call(&desk, "sweep kept --waive until", 7).stdout;
    assert!(told.ends_with("kept/old.json has a failure that --waive turns off\nMISSED\n"), "{told}");
}

#[test]
fn an_empty_folder_of_kept_files_is_named() {
    let desk = desk("empty");
    desk.write("kept/.gitkeep", "");
    assert!(call(&desk, "sweep kills.json kept --seeds 1", 0).stderr.contains("no scenario is in kept"));
}

#[test]
fn shrink_and_keep_take_the_options_of_a_result() {
    let desk = desk("options");
    let result = failure(&desk, &format!("{PLANT} --known none --core-timeout 7s --waive no_busy_loop"));
    let shrunk = call(&desk, &format!("shrink {result} --events-max 1"), 0).stdout;
    assert!(shrunk.contains("smaller.json --known none --core-timeout 7s\n"), "{shrunk}");
    let kept = call(&desk, &format!("keep {result} --runs-max 90 --core-timeout 9s"), 0).stdout;
    assert!(kept.ends_with(&format!(" sweep kept --known none {PLANT} --core-timeout 9s\n")), "{kept}");
    assert!(desk.read("kept/leaders_are_elected.json").contains("no_busy_loop"));
}

#[test]
fn a_failure_that_no_other_seed_shows_promises_nothing() {
    let desk = desk("rare");
    let result = failure(&desk, PLANT);
    let resolved = format!("{result}/scenario.json");
    desk.write(&resolved, desk.read(&resolved).replace("\"restarts_as_leader\"", ""));
    let replay = call(&desk, &format!("run {result}"), 0).stderr;
    assert!(replay.contains("failed leaders_are_elected before") && replay.contains("`keep`"), "{replay}");
    let hurried = call(&desk, &format!("keep {result} --time-limit 1ms"), 3).stderr;
    assert!(
        hurried.contains("no file is written") && !desk.folder.join("kept/leaders_are_elected.json").exists(),
        "{hurried}"
    );
    let told = call(&desk, &format!("keep {result} --runs-max 60"), 3).stdout;
    assert!(told.contains("\nTOO RARE kept/leaders_are_elected.json: 0 of 20 new seeds fail"), "{told}");
    assert!(
        desk.read("kept/leaders_are_elected.json").contains(r#"{"any": "voters"}"#),
        "the original is the fallback"
    );
    assert!(call(&desk, "sweep kept", 0).stdout.contains("a pass proves nothing"));
    assert!(call(&desk, "keep kills.json", 4).stderr.contains("does not fail"));
}

#[test]
fn only_the_replay_of_a_failure_is_told_that_it_proves_no_fix() {
    let desk = desk("replays");
    let result = failure(&desk, PLANT);
    let seed = result.rsplit('/').next().expect("a seed");
    let is_doubted = |line: &str| call(&desk, line, 0).stderr.contains("its passing proves no fix");
    assert!(is_doubted(&format!("run kills.json --seed {seed}")));
    assert!(!is_doubted(&format!("run {result}-2")), "that result has passed");
    assert!(!is_doubted("run kills.json --seed 99"));
    desk.write("shrunk.json", kills(r#""seed": 5,"#));
    assert!(is_doubted("run shrunk.json"));
}
