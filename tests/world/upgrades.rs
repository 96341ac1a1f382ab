//! Upgrades: nodes come back from a restart with a later version of the toy, on the same disk.

use serde_json::{Value, json};

use crate::foreign::toy_in_one_file;
use crate::program::Desk;

const LATER: &str = "python3 later.py";

/// A desk with `later.py`, version 2 of the toy with this change.
fn desk(name: &str, (of, by): (&str, &str)) -> Desk {
    let desk = Desk::new(name);
    let toy = toy_in_one_file();
    assert!(toy.contains(of));
    let later = toy.replace(r#""version": "1""#, r#""version": "2""#).replace(of, by);
    desk.write("later.py", later);
    desk
}

fn write(desk: &Desk, file: &str, content: &Value) {
    desk.write(file, content.to_string());
}

/// Node 0 restarts at 2, 4 and 6 seconds.
fn restarts(upgrade: &Value) -> Value {
    let steps = ["2s", "4s", "6s"].map(|at| json!({"at": at, "do": [{"kill": 0}, {"restart": 0}]}));
    json!({"about": "Restarts.", "version": 1, "voters": 3, "core": "toy", "upgrade": upgrade, "steps": steps, "duration": "7s"})
}

#[test]
fn a_node_is_upgraded_by_its_first_restart_after_the_time_and_stays_so() {
    let desk = desk("upgrade time", ("", ""));
    write(&desk, "restarts.json", &restarts(&json!({"to": LATER, "after": "3s"})));
    let run = desk.call(&["run", "restarts.json", "--trace"]);
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    let starts = run.stdout.lines().filter(|line| line.contains("n0     starts"));
    let cores: Vec<&str> = starts.filter_map(|line| Some(line.rsplit_once(": ")?.1.split_once(',')?.0)).collect();
    assert_eq!(cores[..4], ["as toy 1", "as toy 1", "upgraded to toy 2", "as toy 2"]);
    let refused = desk.call(&["run", "restarts.json", "--run-commands", "no"]);
    assert!(refused.code == 2 && refused.stderr.contains(LATER), "{}", refused.stderr);
    let chosen = desk.call(&["run", "restarts.json", "--run-commands", "no", "--upgrade-to", "python3 ./later.py"]);
    assert_eq!(chosen.code, 0, "{}", chosen.stderr);
}

#[test]
fn a_version_that_cannot_read_the_old_disk_is_caught_and_replayed() {
    let desk = desk("upgrade disk", (r#"start["files"].get("journal", "")"#, r#""""#));
    assert_eq!(desk.call(&["run", "rolling_upgrade"]).code, 0, "without the flag, it is a rolling restart");
    let run = desk.json(&["run", "rolling_upgrade", "--core", "toy", "--upgrade-to", LATER], 1);
    assert!(run["facts"]["circumstances"].as_array().is_some_and(|words| words.contains(&json!("upgraded"))), "{run}");
    let replay = run["replay"].as_str().expect("a line");
    assert!(replay.contains("--core toy --upgrade-to 'python3 later.py' --core-build"), "{replay}");
    let verdict = std::fs::read_to_string(desk.folder.join("sim-results/rolling_upgrade/1/verdict.json"));
    let verdict: Value = serde_json::from_str(&verdict.expect("a result")).expect("JSON");
    assert_eq!(verdict["core"], "toy, then python3 later.py");
    assert_eq!(verdict["core_builds"].as_array().map(Vec::len), Some(2));
    assert_eq!(desk.json(&["run", "sim-results/rolling_upgrade/1"], 1)["digest"], run["digest"]);
    let smaller = desk.call(&["shrink", "sim-results/rolling_upgrade/1", "--events-max", "5000"]);
    assert!(smaller.stdout.contains(r#""upgrade""#), "{}{}", smaller.stdout, smaller.stderr);
}

#[test]
fn a_cure_reaches_the_later_core() {
    let crash = "    def on_start(self, start):\n        if not start['settings'].get('cure'): self.outputs.append({'type': 'crashed', 'text': 'no'})\n";
    let desk = desk("upgrade cure", ("    def on_start(self, start):\n", crash));
    write(&desk, "restarts.json", &restarts(&json!({"after": "0s"})));
    let run = desk.json(&["run", "restarts.json", "--upgrade-to", LATER], 1);
    let violation = json!({"property": run["property"], "kind": run["kind"], "circumstances": ["upgraded"]});
    let finding = json!({"name": "crash", "about": "A crash.", "ticket": null, "cure": "cure", "violations": [violation],
        "shown_by": {"scenario": "restarts", "seeds": 1}});
    write(&desk, "known.json", &json!({"about": "One.", "findings": [finding]}));
    // The earlier core has the cure, so only the accused node's later core makes this the finding.
    let cured = ["run", "restarts.json", "--core", "toy +cure", "--upgrade-to", LATER, "--known", "known.json"];
    assert!(desk.json(&cured, 0)["known"].to_string().contains("--upgrade-to 'python3 later.py +cure'"));
}

#[test]
fn an_upgrade_needs_two_cores_that_share_their_formats() {
    let desk = desk("upgrade refused", (r#""name": "toy""#, r#""name": "other""#));
    let other = desk.call(&["sweep", "--core", "toy", "--upgrade-to", LATER]);
    assert!(other.code == 2 && other.stderr.contains("toy 1 cannot be upgraded to other 2"), "{}", other.stderr);
    let alone = desk.call(&["run", "standard", "--upgrade-to", "toy"]);
    assert!(alone.code == 2 && alone.stderr.contains("needs a core to begin with"), "{}", alone.stderr);
}
