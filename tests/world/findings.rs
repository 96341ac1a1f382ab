//! A known finding hides no new one: circumstances, cures that do not help, and the list that a command gets.
#![expect(clippy::disallowed_methods, reason = "cores, lists and scenarios are files")]

use std::path::Path;

use kraftbed::internal::campaign::FindingList;
use serde_json::{Value, json};

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk, ROOT};

/// The toy under another name and version. A node fails at its first tick, in the life that the third argument counts from 0.
/// The switch `mended` takes that away; with `half_mended` the node fails in another way.
const ADAPTER: &str = r#"
import json, sys
name, version, life, path = sys.argv[1:]
toy = {"__name__": "toy"}
exec(open(path).read(), toy)
toy["HELLO"].update(name=name, version=version)
adapter, failures = toy["Adapter"](toy["HELLO"], toy["Node"]), {}
def answer(message):
    place = message.get("world"), message.get("node")
    if message["type"] == "start":
        fails = int(bool(message["files"])) == int(life) and not message["settings"].get("mended")
        failures[place] = fails and ("second" if message["settings"].get("half_mended") else "first")
    if message["type"] == "tick" and failures[place]:
        return {"outputs": [{"type": "crashed", "text": failures[place]}]}
    return adapter.answer(message)
for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
"#;

const SCENARIO: &str = r#"{
    "about": "A node is killed and starts again.",
    "version": 1, "voters": 3,
    "settings": { "election_timeout": "300ms" },
    "workload": [{ "clients": 1, "kind": "append", "rate": "5/s" }],
    "steps": [{ "at": "2s", "do": { "kill": "all", "lasting": "100ms" } }],
    "duration": "4s"
}"#;

const FAILS_AT_ONCE: &str = "python3 adapter.py toy 1 0 toy.py";
const FAILS_AFTER_RESTART: &str = "python3 adapter.py toy 1 1 toy.py";

/// A folder with the adapter, the scenario, and a list of one finding.
fn desk(name: &str, cure: Option<&str>, circumstances: &[&str]) -> Desk {
    let desk = Desk::new(name);
    let violation = json!({
        "property": "never_panics", "kind": "panicked", "facts": { "assertion": "first", "epoch": null },
        "circumstances": circumstances,
    });
    let list = json!({ "about": "One finding.", "findings": [{
        "name": "fails", "about": "A node fails.", "ticket": null, "cure": cure,
        "shown_by": { "scenario": "kill", "seeds": 10 }, "violations": [violation],
    }] });
    let toy = toy_in_one_file();
    let files = [("adapter.py", ADAPTER), ("toy.py", &toy), ("kill.json", SCENARIO), ("list.json", &list.to_string())];
    for (file, text) in files {
        desk.write(file, text);
    }
    desk
}

fn run(desk: &Desk, core: &str) -> Answer {
    desk.call(&["run", "kill.json", "--core", core, "--known", "list.json"])
}

fn run_json(desk: &Desk, core: &str, code: i32) -> Value {
    desk.json(&["run", "kill.json", "--core", core, "--known", "list.json"], code)
}

/// The first line that gives a verdict.
fn headline(answer: &Answer) -> &str {
    let is_verdict = |line: &&str| ["PASSED", "FAILED", "KNOWN"].iter().any(|word| line.starts_with(word));
    answer.stdout.lines().find(is_verdict).unwrap_or_else(|| panic!("{}{}", answer.stdout, answer.stderr))
}

#[test]
fn a_finding_matches_only_in_its_circumstances() {
    let desk = desk("circumstances", Some("mended"), &["voter", "restarted_after_kill"]);
    let known = run(&desk, FAILS_AFTER_RESTART);
    assert!(known.code == 0 && headline(&known).starts_with("KNOWN fails: "), "{}", known.stdout);
    assert!(known.stdout.ends_with("\nPASSED when the run was repeated with the workaround\n"), "{}", known.stdout);
    let counts = ["PASSED", "KNOWN", "replay: "].map(|word| known.stdout.matches(word).count());
    assert_eq!(counts, [1, 1, 1], "{}", known.stdout);
    // The cure would take this failure away too.
    let new = run_json(&desk, FAILS_AT_ONCE, 1);
    assert_eq!(new["known"], Value::Null);
    assert_eq!(new["facts"]["circumstances"], json!(["unattached", "voter", "log_not_grown"]));
}

#[test]
fn a_finding_without_a_cure_waives_nothing_in_other_circumstances() {
    let desk = desk("circumstances without cure", None, &["restarted"]);
    assert_eq!(run_json(&desk, FAILS_AT_ONCE, 1)["known"], Value::Null);
}

#[test]
fn a_finding_that_needs_posix_does_not_match_on_an_ordered_disk() {
    let desk = desk("needs posix", Some("mended"), &[]);
    let file = desk.folder.join("list.json");
    let list = std::fs::read_to_string(&file).expect("the list");
    let write = |model: &str| {
        let text = list.replace(r#""cure""#, &format!(r#""power_loss": "{model}", "cure""#));
        std::fs::write(&file, text).expect("the folder can be written");
    };
    write("posix");
    let known = run(&desk, FAILS_AT_ONCE);
    assert!(known.code == 0 && headline(&known).contains("only under POSIX's model"), "{}", known.stdout);
    let ordered = ["run", "kill.json", "--core", FAILS_AT_ONCE, "--known", "list.json", "--power-loss", "ordered"];
    assert_eq!(desk.json(&ordered, 1)["known"], Value::Null);
    write("xfs");
    assert!(desk.call(&ordered).stderr.contains(r#""power_loss": "xfs" is no model"#));
}

#[test]
fn a_violation_that_survives_the_cure_is_not_the_finding() {
    let desk = desk("survives", Some("useless"), &[]);
    let told = run(&desk, FAILS_AT_ONCE);
    assert!(told.code == 1 && headline(&told).starts_with("FAILED never_panics"), "{}", told.stdout);
    assert!(told.stdout.contains("this is not the known finding fails") && !told.stdout.contains("KNOWN"));
    assert_eq!(run_json(&desk, FAILS_AT_ONCE, 1)["known"], Value::Null);

    let sweep = desk.call(&["sweep", "kill.json", "--seeds", "2", "--core", FAILS_AT_ONCE, "--known", "list.json"]);
    assert!(sweep.code == 1 && !sweep.stdout.contains("KNOWN"), "{}", sweep.stdout);
    let read = |file: &str| std::fs::read_to_string(desk.folder.join("sim-results/sweep").join(file)).expect(file);
    let index: Value = serde_json::from_str(&read("sweep.json")).expect("JSON");
    assert_eq!(index["known"], Value::Null);
    assert!(index["runs"][0]["replay"].as_str().is_some_and(|line| line.contains("+useless")), "{index}");
    assert!(!read("index.html").contains("Known: "));

    let check = desk.call(&["core", "check", FAILS_AT_ONCE, "--known", "list.json"]);
    assert!(check.code == 1 && !check.stdout.lines().any(|line| line.starts_with("known")), "{}", check.stdout);
}

#[test]
fn a_new_violation_behind_a_known_one_is_the_result() {
    let desk = desk("behind", Some("half_mended"), &[]);
    let told = run(&desk, FAILS_AT_ONCE);
    assert!(headline(&told).starts_with("FAILED") && headline(&told).contains("second"), "{}", told.stdout);
    assert_eq!(["FAILED", "replay: "].map(|word| told.stdout.matches(word).count()), [1, 1], "{}", told.stdout);
    let result = run_json(&desk, FAILS_AT_ONCE, 1);
    assert_eq!(result["facts"]["assertion"], "second");
    assert_eq!(result["known"]["findings"][0]["name"], "fails");
}

#[test]
fn an_unknown_circumstance_is_refused() {
    let told = run(&desk("unknown circumstance", None, &["restartet"]), FAILS_AT_ONCE);
    assert_eq!(told.code, 2);
    assert!(
        told.stderr.contains(r#"no circumstance is called "restartet"; did you mean "restarted"?"#),
        "{}",
        told.stderr
    );
}

#[test]
fn a_command_gets_the_list_of_the_version_that_it_reports() {
    let desk = desk("reported version", None, &[]);
    let toy = desk.folder.join("toy.py");
    let list_of = |name: &str, version: &str| {
        let (adapter, toy) = (desk.folder.join("adapter.py"), toy.display().to_string());
        let [adapter, toy] = [adapter.display().to_string(), toy].map(kraftbed::internal::text::word);
        let core = format!("python3 {adapter} {name} {version} 2 {toy}");
        kraftbed::internal::adapters::open(&core, &|_| ()).expect("the adapter starts");
        FindingList::choose(None, [core.as_str()]).expect("a list").core
    };
    assert_eq!(list_of("kafka", "4.3.1").as_deref(), Some("kafka:4.3.1"));
    assert_eq!(list_of("Kafka", "3.9.2-SNAPSHOT").as_deref(), Some("kafka:3.9.0"));
    assert_eq!(list_of("kafka", "4.10.0").as_deref(), Some("kafka:4.4.0"));
    assert_eq!(list_of("kafka", "3.8.1"), None);
    assert_eq!(list_of("other", "4.3.1"), None);

    let notes = |version: &str| {
        desk.call(&["run", "kill.json", "--core", &format!("python3 adapter.py kafka {version} 2 toy.py")]).stderr
    };
    assert!(
        notes("5.0.0").contains("kafka 5.0.0 is newer than all lists of known findings; the list of kafka 4.4 is used")
    );
    assert!(!notes("4.3.1").contains("newer"));
}

#[test]
fn every_shipped_finding_names_its_circumstances() {
    for list in FindingList::lists(None, "kafka").expect("the shipped lists") {
        for violation in list.findings.iter().flat_map(|finding| &finding.violations) {
            assert!(!violation.circumstances.is_empty(), "{:?}: {}", list.core, violation.kind);
        }
    }
}

#[test]
fn the_file_of_one_version_gives_its_findings_to_any_core() {
    let file = |name: &str| Path::new(ROOT).join("src/cores/kafka/known").join(name);
    let entries = |known: Result<FindingList, String>| -> Vec<String> {
        let mut findings = known.expect("a list").findings;
        // Only the file of all versions has ranges, and both have been narrowed to the core's version.
        findings.iter_mut().flat_map(|it| &mut it.violations).for_each(|listed| listed.versions = Default::default());
        findings.iter().map(|it| format!("{} {:?}", it.name, it.violations)).collect()
    };
    let shipped = |core: &str| entries(FindingList::choose(None, [core]));
    assert_ne!(shipped("kafka:3.9.0"), shipped("kafka:4.3.1"));
    for core in ["kafka:3.9.0", "kafka:4.0.0", "kafka:4.1.2", "kafka:4.3.1", "kafka:5.0.0"] {
        assert_eq!(entries(FindingList::choose(Some(&file("4.3.json")), [core])), shipped("kafka:4.3.1"), "{core}");
        assert_eq!(entries(FindingList::choose(Some(&file("all.json")), [core])), shipped(core), "{core}");
    }
}

/// Gives the adapter a workaround `mended` that reports. It acts at a restart, so it does not help a node that fails in its first life.
fn desk_with_reporting_cure(name: &str) -> Desk {
    let desk = desk(name, Some("mended"), &[]);
    let hello =
        r#"toy["HELLO"].update(features=[*toy["HELLO"]["features"], "cures"], cures={"reporting": ["mended"]}, "#;
    let start = r#"    if message["type"] == "start" and message["settings"].get("mended"):
        failures[place] = life == "0" and "first"
        cured = [{"cure": "mended", "finding": "fails", "text": "a node would fail"}] if message["files"] else []
        return {**adapter.answer(message), "cured": cured}
    if message["type"] == "start":"#;
    let adapter =
        ADAPTER.replace(r#"toy["HELLO"].update("#, hello).replace(r#"    if message["type"] == "start":"#, start);
    desk.write("adapter.py", &adapter);
    desk
}

#[test]
fn many_known_findings_take_five_lines_and_the_other_outputs_have_all() {
    let desk = desk_with_reporting_cure("many findings");
    let names = Vec::from_iter((10..50).map(|number| format!("a_node_fails_in_the_way_{number}")));
    let report = r#"[{"cure": "mended", "finding": "fails", "text": "a node would fail"}]"#;
    let reports = format!(r#"[{{"cure": "mended", "finding": name, "text": "harm"}} for name in {names:?}]"#);
    desk.write("adapter.py", desk.read("adapter.py").replace(report, &reports));
    let finding = |name: &str| json!({ "name": name, "about": "Harm.", "ticket": null, "cure": "mended", "shown_by": { "scenario": "kill", "seeds": 1 } });
    let findings = Vec::from_iter(names.iter().map(String::as_str).chain(["is_fixed"]).map(finding));
    desk.write("list.json", json!({ "about": "Many findings.", "findings": findings }).to_string());
    let sweep = ["sweep", "kill.json", "--seeds", "1", "--core", FAILS_AFTER_RESTART, "--known", "list.json"];
    let brief = desk.call(&sweep).printed;
    let known = brief.lines().skip_while(|line| !line.starts_with("KNOWN: 40 findings, "));
    let known = Vec::from_iter(known.take_while(|line| !line.starts_with("1 run: 1 passed")));
    assert!(known.len() == 5 && known[4].starts_with("GONE: is_fixed"), "{brief}");
    let page = desk.read("sim-results/sweep/index.html");
    let [verbose, json] =
        [["--verbose"].as_slice(), &["--output", "json"]].map(|more| desk.call(&[&sweep, more].concat()));
    for output in [page, verbose.stdout, json.stdout] {
        assert!(names.iter().all(|name| output.contains(name)), "{output}");
    }
}

#[test]
fn a_finding_whose_workaround_reports_excuses_no_violation() {
    let desk = desk_with_reporting_cure("reporting");
    let known = run(&desk, FAILS_AFTER_RESTART);
    assert!(known.code == 0 && known.stdout.contains("+mended has acted: a node would fail"), "{}", known.stdout);
    assert!(!known.stdout.contains("repeated") && !known.stdout.contains("violation"), "{}", known.stdout);
    assert_eq!(run_json(&desk, FAILS_AFTER_RESTART, 0)["known"]["findings"][0]["name"], "fails");
    assert_eq!(desk.call(&["run", "kill.json", "--core", FAILS_AFTER_RESTART, "--known", "none"]).code, 1);
    // This failure has the listed symptom.
    let new = run(&desk, FAILS_AT_ONCE);
    assert!(new.code == 1 && !new.stdout.contains("known finding") && !new.stdout.contains("KNOWN"), "{}", new.stdout);
}

#[test]
fn an_adapter_that_lacks_the_workaround_of_a_finding_fails() {
    let desk = desk("missing cure", Some("new_switch"), &[]);
    assert_eq!(run(&desk, FAILS_AT_ONCE).code, 1);
    let list = desk.read("list.json").replace(r#""findings""#, r#""old_symptoms_of": "kafka", "findings""#);
    desk.write("list.json", list.replace(r#""cure""#, r#""older_adapters": {"cure": "mended"}, "cure""#));
    let failed = run(&desk, FAILS_AT_ONCE);
    assert!(failed.code == 1 && failed.stdout.contains("with its workaround, +new_switch"), "{}", failed.printed);
}
