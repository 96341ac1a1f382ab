//! The terminal shows little for a sweep that passes, and the way to the cause for a failure.

use std::fs;

use crate::foreign::toy_in_one_file;
use crate::plants::showing;
use crate::program::{Answer, Desk};

fn call(desk: &Desk, line: &str) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    let is_command = |line: &&str| line.starts_with("replay: ") || line.contains("; to list them: ");
    let wide = answer.printed.lines().filter(|line| !is_command(line)).find(|line| line.chars().count() > 120);
    assert_eq!(wide, None, "{line}");
    answer
}

/// Saves the toy with one change as the program `core`.
fn change_toy(desk: &Desk, right: &str, wrong: &str) {
    let toy = toy_in_one_file();
    assert_eq!(toy.matches(right).count(), 1, "{right}");
    desk.write("core.py", toy.replace(right, wrong));
}

#[test]
fn a_sweep_that_passes_has_eight_lines_at_most() {
    let desk = Desk::new("quiet sweep");
    for line in ["sweep --seeds 4", "sweep --seeds 2 --core toy"] {
        let (brief, verbose) = (call(&desk, line), desk.call(&Vec::from_iter(line.split(' ').chain(["--verbose"]))));
        assert!(brief.code == 0 && brief.printed.ends_with("\nPASSED\n"), "{}", brief.printed);
        assert!(brief.printed.lines().count() + brief.stderr.lines().count() <= 8, "{}{}", brief.stderr, brief.printed);
        assert!(verbose.stdout.contains("\nfaults: ") && !brief.stdout.contains("\nfaults: "), "{}", verbose.stdout);
    }
}

#[test]
fn short_help_is_short() {
    let desk = Desk::new("short help");
    let [short, long] = ["sweep -h", "sweep --help"].map(|line| call(&desk, line).printed.lines().count());
    assert!(short <= 30 && long > 3 * short, "{short} and {long} lines");
}

/// The toy keeps the name of its former leader in a new term.
fn keep_former_leader(desk: &Desk) {
    change_toy(desk, "self.follow(None)", "self.follow(self.leader)");
}

fn sweep_changed_toy(desk: &Desk, flags: &[&str]) -> Answer {
    let sweep =
        ["sweep", "check_faults", "--core", "python3 core.py", "--strict", "--seeds", "2", "--check-determinism", "0"];
    desk.call(&[&sweep, flags].concat())
}

#[test]
fn a_stale_name_is_not_reported_as_two_leaders_and_not_in_kafkas_words() {
    let desk = Desk::new("stale name");
    keep_former_leader(&desk);
    let told = sweep_changed_toy(&desk, &[]).stdout;
    assert!(told.contains("FAILED one_leader_per_epoch: node ") && told.contains(" as leader of epoch "), "{told}");
    assert!(told.contains("\nthe logs on disk; "), "{told}");
    for word in ["two leaders", "votes once", "quorum-state", "Produce", "Fetch", "Partition"] {
        assert!(!told.contains(word), "{word}: {told}");
    }
}

#[test]
fn lists_and_baselines_match_a_kind_that_was_split_since() {
    let desk = Desk::new("split kind");
    keep_former_leader(&desk);
    let known = r#"{ "about": "An older list.", "findings": [{
        "name": "stale_name", "about": "Two leaders.", "shown_by": { "scenario": "check_faults", "seeds": 2 },
        "violations": [{ "property": "one_leader_per_epoch", "kind": "two_leaders" }]
    }] }"#;
    desk.write("known.json", known);
    let listed = sweep_changed_toy(&desk, &["--known", "known.json"]);
    assert!(listed.stdout.contains("\nKNOWN stale_name: "), "{}{}", listed.stdout, listed.stderr);

    assert_eq!(sweep_changed_toy(&desk, &[]).code, 1);
    let stored = desk.read("sim-results/sweep/sweep.json");
    assert!(stored.contains("wrong_leader_named"), "{stored}");
    desk.write("older.json", stored.replace("wrong_leader_named", "two_leaders"));
    let compared = sweep_changed_toy(&desk, &["--baseline", "older.json"]);
    assert_eq!(compared.code, 0, "{}{}", compared.stdout, compared.stderr);
    assert!(compared.stdout.contains("\nOLD one_leader_per_epoch: ") && !compared.stdout.contains("GONE"));
}

#[test]
fn an_exception_in_an_adapter_is_printed_first() {
    let desk = Desk::new("exception");
    change_toy(&desk, "if kind == \"kill\":", "if kind == \"tick\": raise KeyError(7)\n        if kind == \"kill\":");
    for words in [["run", "check_calm", "--core", "python3 core.py"].as_slice(), &["core", "check", "python3 core.py"]]
    {
        let told = desk.call(words);
        let first = told.stdout.lines().next().unwrap_or_default();
        assert!(told.code == 1 && first.contains("KeyError: 7"), "{}{}", told.stdout, told.stderr);
        assert!(!told.stdout.contains("speak when asked"), "{}", told.stdout);
    }
}

#[test]
fn a_quorum_that_elects_no_leader_says_who_waits_for_whom() {
    let desk = Desk::new("waits");
    let (seed, _) = showing(&desk, &["removed_voter_never_campaigns"], "n1 refuses");
    let told = call(&desk, &format!("run removed_voter_never_campaigns --seed {seed}")).stdout;
    assert!(told.starts_with("CAUGHT as expected by leader_emerges: no node leads "), "{told}");
    for part in
        ["asks n1 for a pre-vote", "n1 refuses, because its log is longer", "not campaign, because it is no voter"]
    {
        assert!(told.contains(part), "{part}: {told}");
    }
    // A page that is made from the stored files has the logs and the waits.
    let result = format!("sim-results/removed_voter_never_campaigns/{seed}");
    let page = desk.folder.join(&result).join("report.html");
    fs::remove_file(&page).unwrap();
    assert_eq!(call(&desk, &format!("report {result}")).code, 0);
    let page = fs::read_to_string(page).unwrap();
    assert!(page.contains("its log is longer") && page.contains(r#","appended",0,"#));
}
