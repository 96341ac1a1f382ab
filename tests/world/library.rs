//! Scenarios as people save and name them: in other encodings, with other line ends, beside folders of other programs.

use crate::plants::showing;
use crate::program::Desk;

const CALM: &str = r#"{
  "about": "Größe: one node is cut off.",
  "version": 1,
  "voters": 3,
  "faults": { "cut": "weak" },
  "duration": "1s"
}
"#;

fn utf_16(text: &str, mark: &str, of: fn(u16) -> [u8; 2]) -> Vec<u8> {
    format!("{mark}{text}").encode_utf16().flat_map(of).collect()
}

#[test]
fn one_scenario_runs_alike_however_it_is_saved() {
    let desk = Desk::new("saved");
    let last = CALM.replace("  \"about\": \"Größe: one node is cut off.\",\n", "");
    let last = last.replace("\"1s\"\n", "\"1s\",\n  \"about\": \"Größe: one node is cut off.\"\n");
    let files = [
        ("calm.json", CALM.as_bytes().to_vec()),
        ("marked.json", format!("\u{feff}{CALM}").into_bytes()),
        ("windows.JSON", CALM.replace('\n', "\r\n").into_bytes()),
        ("powershell.json", utf_16(CALM, "\u{feff}", u16::to_le_bytes)),
        ("java.json", utf_16(CALM, "\u{feff}", u16::to_be_bytes)),
        ("last.json", last.into_bytes()),
    ];
    let mut digests = Vec::new();
    for (name, bytes) in files {
        desk.write(&format!("mine/{name}"), bytes);
        let told = desk.json(&["run", &format!("mine/{name}")], 0);
        digests.push((told["digest"].clone(), name));
    }
    assert!(digests.iter().all(|(digest, _)| *digest == digests[0].0), "{digests:?}");
    let told = desk.call(&["list", "scenarios", "--library", "mine"]);
    assert_eq!(told.stdout.matches("Größe: one node").count(), digests.len(), "{}", told.stdout);
    assert_eq!(desk.call(&["run", "windows", "--library", "mine"]).code, 0, "an ending in capitals is one");

    let half = &utf_16(CALM, "\u{feff}", u16::to_le_bytes)[..101];
    desk.write("half.json", half);
    let told = desk.call(&["run", "half.json"]);
    let expected = "kraftbed: half.json: line 3: expected UTF-16, found half a letter at the end\n";
    assert_eq!((told.code, told.stderr.as_str()), (2, expected));

    desk.write("mine/unmarked.json", utf_16(CALM, "", u16::to_le_bytes));
    for words in [["run", "mine/unmarked.json"], ["sweep", "mine"]] {
        let told = desk.call(&words);
        assert!(told.code == 2 && told.stderr.contains("as in UTF-16 without the mark"), "{}", told.printed);
    }
}

#[test]
fn known_bugs_are_planted_beside_scenarios_of_the_user() {
    let desk = Desk::new("hunt beside");
    std::fs::remove_file(desk.folder.join("scenarios")).expect("it is a link");
    desk.write("scenarios/calm.json", CALM);
    let words = ["hunt", "restarts_as_leader", "--standard-seeds", "0"];
    let hunted = desk.call(&words);
    assert_eq!(hunted.code, 0, "{}", hunted.stderr);
    // The user may plant bugs as well.
    let planted = r#"{ "about": "Mine.", "version": 1, "voters": 3, "duration": "5s", "faults": { "power": "strong" },
        "plant": "restarts_as_leader", "expect": { "violates": "leaders_are_elected" } }"#;
    desk.write("scenarios/planted/mine.json", planted);
    let hunted = desk.call(&words);
    assert_eq!(hunted.code, 0, "{}", hunted.stderr);
    assert!(hunted.stdout.contains("mine "), "{}", hunted.stdout);
    // A bug without a scenario there is not passed over.
    let missing = desk.call(&["hunt", "restarts_as_leader", "canary", "--standard-seeds", "0"]);
    assert_eq!((missing.code, missing.stdout.as_str()), (2, ""), "{}", missing.stderr);
    assert!(missing.stderr.contains("no scenario for the injected bug canary is among"), "{}", missing.stderr);
    // The library may be another folder, and the scenario may have a seed of its own.
    let pinned = r#"{ "about": "Mine, smaller.", "version": 1, "seed": 4531, "voters": 1, "duration": "1s", "otherwise": "neutral",
        "steps": [{ "at": "60ms", "do": { "kill": 0, "lasting": "1s" } }],
        "plant": "restarts_as_leader", "expect": { "violates": "leaders_are_elected" } }"#;
    desk.write("others/planted/mine.json", pinned);
    let told = desk.json(&[&words[..], &["--library", "others"]].concat(), 0);
    assert_eq!(told["plants"][0]["seeds_to_catch"], 1, "{told}");
}

/// `core check` prints a line with `check_calm` to repeat a failure, wherever the adapter's author works.
#[test]
fn scenarios_of_the_program_are_found_beside_those_of_the_user() {
    let desk = Desk::new("program beside");
    std::fs::remove_file(desk.folder.join("scenarios")).expect("it is a link");
    desk.write("scenarios/calm.json", CALM);
    let told = desk.call(&["run", "check_calm"]);
    assert_eq!(told.code, 0, "{}", told.stderr);
    assert_eq!(desk.call(&["run", "check_calm", "--library", "scenarios"]).code, 2, "this folder alone was asked for");
}

/// Kubernetes mounts a ConfigMap as a hidden folder whose name changes, and links to its files.
#[test]
fn a_mounted_scenario_is_one_scenario() {
    let desk = Desk::new("mounted");
    desk.write("mine/..2026_12_23/calm.json", CALM);
    desk.write("mine/lost+found/broken.json", "{");
    std::os::unix::fs::symlink("..2026_12_23/calm.json", desk.folder.join("mine/calm.json")).expect("a link");
    let told = desk.call(&["list", "scenarios", "--library", "mine"]);
    assert_eq!((told.stdout.lines().count(), told.code), (1, 0), "{}{}", told.stdout, told.stderr);
    assert!(told.stdout.starts_with("mine/calm.json "), "{}", told.stdout);
}

/// Projects have folders called `clients` or `storage`, with JSON in them, and files called `light`.
#[test]
fn what_other_programs_have_does_not_hide_the_library() {
    let desk = Desk::new("namesakes");
    let expected = desk.call(&["sweep", "clients", "--seeds", "1", "--output", "json"]);
    assert_eq!(expected.code, 0, "{}", expected.stderr);
    desk.write("clients/package.json", "{ \"name\": \"a client\", \"version\": \"1.0.0\" }");
    desk.write("light", "#!/bin/sh\n");
    let told = desk.call(&["sweep", "clients", "--seeds", "1"]);
    assert_eq!(told.code, 0, "{}", told.stderr);
    assert_eq!(desk.call(&["run", "light"]).code, 0);
    // A path with a dot in front is a place.
    let told = desk.call(&["sweep", "./clients", "--seeds", "1"]);
    assert!(told.code == 2 && told.stderr.contains("clients/package.json:1:"), "{}", told.stderr);
    // A folder with a scenario is meant, one with a mistake too.
    desk.write("clients/own.json", CALM.replace("3,", "3"));
    let told = desk.call(&["sweep", "clients", "--seeds", "1"]);
    assert!(told.code == 2 && told.stderr.starts_with("kraftbed: clients/own.json:"), "{}", told.stderr);
}

/// `report` takes the folder of a result, so `run` and `shrink` do as well. The line after `replay:` has arguments of `run`.
#[test]
fn a_result_can_be_run_again_and_made_smaller_by_its_folder() {
    let desk = Desk::new("result folder");
    let (seed, failed) = showing(&desk, &["light", "--plant", "restarts_as_leader"], "FAILED");
    let result = &format!("sim-results/light/{seed}");
    assert_eq!(failed.code, 1, "{}", failed.stderr);
    let replay =
        failed.stdout.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a line that repeats the run");
    let words: Vec<&str> = replay.split(' ').skip(2).collect();
    assert!(words.contains(&"--scenario-hash"), "{replay}");
    let digest = |told: &str| told.rsplit_once("digest ").expect("a digest").1.to_owned();
    let again = desk.call(&["run", result]);
    assert_eq!((again.code, digest(&again.stdout)), (1, digest(&failed.stdout)), "{}", again.stderr);
    assert_eq!(desk.call(&["shrink", result, "-o", "one.json"]).code, 0);
    let shrunk = desk.call(&[&["shrink"], &words[..], &["-o", "two.json"]].concat());
    assert_eq!((shrunk.code, shrunk.stderr.as_str()), (0, ""));
}
