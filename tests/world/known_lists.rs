//! Lists of known findings: how they are read, what sweeps make of them, and the table of `core findings`.
#![expect(clippy::disallowed_methods, reason = "lists and scenarios are files")]

use kraftbed::internal::campaign::FindingList;

use crate::cases;
use crate::foreign::{toy, toy_in_one_file};
use crate::plants::showing;
use crate::program::Desk;
use crate::seeds;
use crate::swarm::SCENARIO;

/// A list of findings as users write it, for the toy that votes twice.
pub const KNOWN: &str = r#"{
    "about": "What the toy does, and is known.",
    "findings": [{
        "name": "votes_twice",
        "about": "A voter grants its vote of one epoch to two candidates.",
        "ticket": "TOY-1",
        "cure": "vote_once",
        "shown_by": { "scenario": "foreign", "seeds": 10 },
        "violations": [
            { "property": "epochs_and_votes_move_forward", "kind": "durable_vote_changed" }
        ]
    }]
}"#;

/// A finding counts as gone only after all the seeds that its list names.
fn shown_within_three_seeds(list: &str) -> String {
    list.replace(r#""seeds": 10"#, r#""seeds": 3"#)
}

#[test]
fn lists_and_cores_are_read_as_people_write_them() {
    let desk = Desk::new("known lists");
    let core = toy("--vote-twice");
    let core_of_all = SCENARIO.replace("\"voters\"", "\"core\": \"no-such-core\", \"voters\"");
    let utf_16: Vec<u8> = format!("\u{feff}{KNOWN}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let files = [
        ("foreign.json", SCENARIO.as_bytes()),
        ("of_all.json", core_of_all.as_bytes()),
        ("notepad.json", &utf_16),
        ("typo.json", &KNOWN.replace("vote_once", "vote-once").into_bytes()),
        ("etcd.json", &KNOWN.replace("\"findings\"", "\"core\": \"etcd\", \"findings\"").into_bytes()),
    ];
    for (file, bytes) in files {
        desk.write(file, bytes);
    }
    let (seed, _) = showing(&desk, &["foreign.json", "--core", &core], "FAILED epochs_and_votes_move_forward");
    let run =
        |scenario: &str, known: &str| desk.call(&["run", scenario, "--seed", &seed, "--core", &core, "--known", known]);
    let known = run("foreign.json", "notepad.json");
    assert_eq!(known.code, 0, "{}{}", known.stdout, known.stderr);
    assert!(known.stdout.contains("--known notepad.json") && known.stdout.contains("\nKNOWN "), "{}", known.stdout);
    let refused = run("foreign.json", "typo.json");
    assert_eq!(refused.code, 2, "{}", refused.stderr);
    let told = "typo.json: the finding \"votes_twice\": \"cure\" is \"vote-once\"";
    assert!(refused.stderr.contains(told), "{}", refused.stderr);
    assert!(run("foreign.json", "etcd.json").stderr.contains("lists findings of etcd, which runs on no node here"));
    // The flag takes the place of the core of all nodes, and the line that replays the cured run has its switch.
    let replaced = desk.json(&["run", "of_all.json", "--seed", &seed, "--core", &core, "--known", "notepad.json"], 0);
    assert!(replaced["known"]["replay"].to_string().contains("--vote-twice +vote_once'"), "{replaced}");
    let unknown = desk.call(&["run", "foreign.json", "--core", "Kafka:4.3.1"]);
    assert_eq!(unknown.code, 2, "{}", unknown.stderr);
    let told = unknown.stderr;
    assert!(told.contains("cannot be started") && told.contains("kafka:VERSION"), "{told}");
}

#[test]
fn an_entry_holds_for_the_versions_that_it_names() {
    let desk = Desk::new("known versions");
    let file = desk.folder.join("known.json");
    let write = |head: &str, of_finding: &str, of_violation: &str| {
        let text = KNOWN.replace("\"findings\"", &format!("{head} \"findings\""));
        let text = text.replace("\"ticket\"", &format!("\"versions\": {of_finding}, \"ticket\""));
        let text = text.replace("\"kind\"", &format!("\"versions\": {of_violation}, \"kind\""));
        std::fs::write(&file, text).expect("the folder can be written");
    };
    let violations = |known: FindingList| known.findings.first().map(|finding| finding.violations.len());
    let cores = r#""cores": ["kafka:3.9.0", "kafka:4.9.0"],"#;
    write(cores, r#"{"since": "4.0", "before": "4.10"}"#, r#"{"since": "4.1"}"#);
    let of = |core| violations(FindingList::choose(Some(&file), [core]).expect("a list"));
    let found = ["kafka:3.9.1", "kafka:4.0.0", "kafka:4.9.2", "kafka:4.10.0", "./no-version"].map(of);
    assert_eq!(found, [None, Some(0), Some(1), None, None]);
    let lists = FindingList::lists(Some(&file), "kafka").expect("a list for each version");
    assert_eq!(lists[1].core.as_deref(), Some("kafka:4.9.0"));
    assert_eq!(lists.into_iter().map(violations).collect::<Vec<_>>(), [None, Some(1)]);

    for (head, versions, told) in [
        ("", r#"{"since": "4.0.x"}"#, r#""since" is "4.0.x", expected a text with two or three numbers, such as"#),
        ("", "[]", r#""versions" is [], expected an object"#),
        ("", r#"{"before": 4.1}"#, r#""before" is 4.1, expected a text with two or three numbers"#),
        ("", r#"{"since": "4.1", "before": "4.1"}"#, r#""before" is "4.1", expected a version after 4.1.0 at line"#),
        ("", r#"{"until": "4.1"}"#, r#""versions" is {"until":"4.1"}, expected an object with "since", "before""#),
        ("", r#"["4.0", "4.1"]"#, r#""versions" is ["4.0","4.1"], expected an object"#),
        (r#""cores": ["4.1"],"#, "{}", r#""cores" has "4.1", expected a core with its version"#),
        (r#""core": "toy", "cores": ["kafka:4.1.0"],"#, "{}", r#"it has "core" and "cores", expected one of them"#),
        (r#""include": "kafka:2.8.0","#, "{}", r#""include" is "kafka:2.8.0", expected a core with a shipped list"#),
    ] {
        write(head, versions, "{}");
        let refused = desk.call(&["run", "standard", "--known", "known.json"]);
        assert_eq!((refused.code, refused.stderr.lines().count()), (2, 1), "{}", refused.stderr);
        assert!(refused.stderr.contains(&format!("known.json: {told}")), "{}", refused.stderr);
    }
}

/// The first seed of the sweep below that shows the finding.
fn smallest_known(sweep: &serde_json::Value) -> (&str, u64) {
    let known = &sweep["known"][0];
    (known["name"].as_str().expect("a name"), known["seed"].as_u64().expect("a seed"))
}

#[test]
fn a_sweep_says_that_a_finding_counts_its_cause() {
    let desk = Desk::new("known window");
    let known = KNOWN.replace(r#""cure""#, r#""counts_window": true, "cure""#);
    for (file, text) in [("foreign.json", SCENARIO), ("known.json", known.as_str())] {
        desk.write(file, text);
    }
    let core = toy("--vote-twice");
    let sweep = desk.call(&["sweep", "foreign.json", "--seeds", "10", "--core", &core, "--known", "known.json"]);
    assert!(sweep.stdout.contains("TOY-1; counts the cause"), "{}{}", sweep.stdout, sweep.stderr);
}

#[test]
fn known_findings_are_counted_apart_and_cured() {
    let desk = Desk::new("known");
    for (file, text) in [("foreign.json", SCENARIO), ("known.json", KNOWN)] {
        desk.write(file, text);
    }
    let core = toy("--vote-twice");
    let sweep = |known: &str| {
        desk.call(&["sweep", "foreign.json", "--seeds", "10", "--max-fail", "1", "--core", &core, "--known", known])
    };
    let all = sweep("none");
    assert_eq!(all.code, 1, "{}{}", all.stdout, all.stderr);
    let new = sweep("known.json");
    assert_eq!(new.code, 0, "{}{}", new.stdout, new.stderr);
    let is_told = |line: &str| line.starts_with("KNOWN votes_twice: ") && line.ends_with("TOY-1");
    assert!(new.stdout.lines().any(is_told), "{}", new.stdout);
    assert!(new.stdout.contains("10 runs: 10 passed, 0 failed"), "{}", new.stdout);

    let index = desk.read("sim-results/sweep/sweep.json");
    let index: serde_json::Value = serde_json::from_str(&index).expect("JSON");
    let (name, seed) = smallest_known(&index);
    assert_eq!((name, &index["known"][0]["ticket"]), ("votes_twice", &"TOY-1".into()));
    let page = desk.read("sim-results/sweep/index.html");
    assert!(page.contains("Known: votes_twice"), "the page shows the finding");
    assert!(page.contains("violated, known") && page.contains("\"#known0\">votes_twice"), "its property has not held");
    assert_eq!(desk.call(&["merge", "sim-results/sweep", "-o", "joined"]).code, 0, "the result is read again");

    let seed = &seed.to_string();
    let told = desk.json(&["run", "foreign.json", "--seed", seed, "--core", &core, "--known", "known.json"], 0);
    assert_eq!((&told["verdict"], &told["known"]["verdict"]), (&"violated".into(), &"passed".into()));
    assert_eq!(told["known"]["findings"][0]["name"], "votes_twice");
    let run = desk.call(&["run", "foreign.json", "--seed", seed, "--core", &core, "--known", "known.json"]);
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    assert!(
        run.stdout.contains("\nKNOWN ") && run.stdout.ends_with("repeated with the workaround\n"),
        "{}",
        run.stdout
    );
    assert!(told["known"]["replay"].to_string().contains("+vote_once'"), "that replay line carries the cure: {told}");
    if cases::are_all() {
        core_check_knows_the_finding(&desk);
    }

    desk.write("known.json", shown_within_three_seeds(KNOWN));
    let cured = |seeds: &str| {
        let core = toy("");
        desk.call(&["sweep", "foreign.json", "--seeds", seeds, "--core", &core, "--known", "known.json"]).stdout
    };
    assert!(cured("3").contains("GONE votes_twice"), "all seeds that the list names were tried");
    assert!(!cured("2").contains("GONE"), "one more seed could show it");
}

fn core_check_knows_the_finding(desk: &Desk) {
    // The check has one faulty run, with a fixed seed. So the search shifts the toy's own seeds, until two candidates meet.
    let check = |known: &str| desk.call(&["core", "check", "python3 shifted.py --vote-twice", "--known", known]);
    seeds::all([seeds::find("two candidates in core check", 50, |seed| {
        let shifted = format!("Random({seed} + int(start['seed']))");
        desk.write("shifted.py", toy_in_one_file().replace(r#"Random(start["seed"])"#, &shifted));
        let told = check("none");
        if told.code == 1 && told.stdout.starts_with("FAILED  check_faults") { Ok(()) } else { Err(told.stdout) }
    })]);
    let checked = check("known.json");
    assert_eq!(checked.code, 0, "{}{}", checked.stdout, checked.stderr);
    assert!(checked.stdout.starts_with("known   check_faults, seed 1: votes_twice: "), "{}", checked.stdout);
}

/// Each core has its own findings, and a cure reaches the cores that the scenario names.
#[test]
fn findings_of_one_core_in_a_mixed_quorum_are_known() {
    let desk = Desk::new("known_mixed");
    let bad = toy("--vote-twice");
    let core = format!(r#""core": {{ "0": "{bad}", "1": "{bad}", "2": "{}" }}, "voters""#, toy(""));
    for (file, text) in [("mixed.json", SCENARIO.replace("\"voters\"", &core).as_str()), ("known.json", KNOWN)] {
        desk.write(file, text);
    }
    let (seed, _) = showing(&desk, &["mixed.json"], "FAILED epochs_and_votes_move_forward");
    let sweep = |known: &str| {
        desk.call(&["sweep", "mixed.json", "--seed-base", &seed, "--seeds", "1", "--known", known, "--output", "json"])
    };
    assert_eq!(sweep("none").code, 1, "the finding shows");
    let new = sweep("known.json");
    assert_eq!(new.code, 0, "{}{}", new.stdout, new.stderr);
    let told: serde_json::Value = serde_json::from_str(&new.stdout).expect("JSON");
    assert_eq!(smallest_known(&told).0, "votes_twice");
}

#[test]
fn a_table_says_how_soon_findings_show_and_which_are_gone() {
    let desk = Desk::new("findings");
    let list = |core: &str| KNOWN.replacen("\"findings\"", &format!("\"core\": \"{core}\", \"findings\""), 1);
    std::fs::create_dir(desk.folder.join("library")).expect("the folder can be made");
    let files = [
        ("library/foreign.json", SCENARIO.to_owned()),
        ("bad.json", list(&toy("--vote-twice"))),
        ("good.json", shown_within_three_seeds(&list(&toy("")))),
    ];
    for (file, text) in files {
        desk.write(file, text);
    }
    let findings = |known: &str| desk.call(&["core", "findings", "toy", "--known", known, "--library", "library"]);
    let seen = findings("bad.json");
    assert_eq!(seen.code, 0, "{}{}", seen.stdout, seen.stderr);
    assert!(seen.stdout.contains("\n| `votes_twice` | TOY-1 | `foreign` | "), "{}", seen.stdout);
    assert!(!seen.stdout.contains("not in"), "{}", seen.stdout);
    let swept = desk.call(&[
        "sweep",
        "--library",
        "library",
        "--core",
        &toy("--vote-twice"),
        "--known",
        "bad.json",
        "--seeds",
        "10",
    ]);
    assert_eq!(swept.code, 0, "{}{}", swept.stdout, swept.stderr);
    let general =
        ["core", "findings", "toy", "--known", "bad.json", "--library", "library", "--general", "sim-results"];
    let table = desk.call(&general).stdout;
    let cells: Vec<&str> = table.lines().last().expect("a row").split('|').map(str::trim).collect();
    assert_eq!(cells[5], format!("run {}", cells[4]), "the sweep has one scenario, so run N has seed N: {table}");
    let gone = findings("good.json");
    assert_eq!(gone.code, 7, "{}{}", gone.stdout, gone.stderr);
    assert!(
        gone.stdout.contains("| not in 3 |") && gone.stderr.contains("GONE votes_twice"),
        "{}{}",
        gone.stdout,
        gone.stderr
    );
}

#[test]
fn a_finding_is_gone_only_with_all_its_variants() {
    let desk = Desk::new("known variants");
    let list = KNOWN.replace("\"violations\"", r#""variants": [{ "scenario": "other", "seeds": 1 }], "violations""#);
    for (file, text) in
        [("foreign.json", SCENARIO), ("other.json", SCENARIO), ("known.json", &list.replace(": 10", ": 1"))]
    {
        desk.write(file, text);
    }
    let sweep = |scenarios: &[&str]| {
        desk.call(&[&["sweep", "--seeds", "2", "--core", &toy(""), "--known", "known.json"], scenarios].concat()).stdout
    };
    let half = sweep(&["foreign.json"]);
    assert!(
        half.contains("not seen: votes_twice; another variant of it may remain, and needs 1 run of other\n")
            && !half.contains("GONE"),
        "{half}"
    );
    assert!(sweep(&["foreign.json", "other.json"]).contains("GONE votes_twice: 1 run of foreign and 1 run of other"));
}

#[test]
fn a_known_finding_that_has_become_more_frequent_fails_against_a_baseline() {
    let desk = Desk::new("known baseline");
    for (file, text) in [("foreign.json", SCENARIO), ("known.json", KNOWN)] {
        desk.write(file, text);
    }
    let sweep = |flag: &str, more: &[&str]| {
        let core = toy(flag);
        desk.call(
            &[&["sweep", "foreign.json", "--seeds", "16", "--core", &core, "--known", "known.json"], more].concat(),
        )
    };
    assert_eq!(sweep("", &["--index", "base"]).code, 0);
    let told = "the known finding votes_twice has become more frequent: ";
    // A rise counts only if many of the 16 runs show the finding.
    seeds::all([seeds::find("a frequent finding", 20, |seed| {
        let first = (16 * seed - 15).to_string();
        let more = ["--seed-base", &first, "--index", "risen", "--baseline", "base", "--junit", "j.xml"];
        let risen = sweep("--vote-twice", &more);
        if risen.code == 1 && risen.stdout.contains(told) { Ok(()) } else { Err(risen.stdout + &risen.stderr) }
    })]);
    assert!(desk.read("j.xml").contains(told));
    let merge = |baseline: &str| desk.call(&["merge", "risen", "-o", "joined", "--baseline", baseline]).code;
    assert_eq!([merge("base"), merge("risen")], [1, 1], "a rise stays until it is accepted");
    assert_eq!(desk.call(&["merge", "risen", "-o", "accepted", "--accept", "--junit", "j.xml"]).code, 0);
    assert!(desk.read("j.xml").contains("<skipped message=\"the run has met the known finding votes_twice: "));
    assert_eq!(merge("accepted"), 0);
}
