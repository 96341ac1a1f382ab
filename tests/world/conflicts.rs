//! The few operations that a reader is shown of each planted bug that clients alone can tell.

use kraftbed::campaign::{Library, Named};
use kraftbed::time::Instant;
use serde_json::Value;

use crate::cases;
use crate::program::{Answer, Desk, ROOT};
use crate::{golden, seeds};

/// The properties that know nothing but what clients asked and were told.
const HISTORY_JUDGES: [&str; 3] = ["kv_linearizable", "log_linearizable", "producers_in_order"];

/// What a terminal shows at a glance.
const OPERATIONS_MAX: usize = 10;

/// A section has a small history, the message about it, and the operations that conflict.
#[test]
fn conflicts_are_told_as_written_down() {
    let desk = Desk::new("stored conflicts");
    golden::sections("conflicts.txt", |_, section| {
        let history = String::from_iter(section.split_inclusive('\n').filter(|line| line.starts_with('{')));
        desk.write("history.jsonl", &history);
        let facts = desk.json(&["check", "history.jsonl"], 1)["histories"][0].take();
        let text = |value: &Value| value.as_str().expect("a text").to_owned();
        let row = |told: &Value| format!("client {} {} {}", told["client"], text(&told["f"]), text(&told["told"]));
        let rows = Vec::from_iter(facts["core"].as_array().expect("a list").iter().map(row));
        format!("{history}{}\n{}\n", text(&facts["message"]), rows.join("; "))
    });
}

#[test]
fn a_conflict_is_a_few_operations_and_the_same_everywhere() {
    let mut planted = Library::new(format!("{ROOT}/scenarios")).planted().expect("they ship");
    planted.retain(|named| HISTORY_JUDGES.contains(&named.scenario.expect().violates.as_deref().unwrap_or_default()));
    assert!(planted.len() >= 12, "{} plants are caught by what clients were told alone", planted.len());
    let (desk, planted) = (Desk::new("conflicts"), cases::sample(3, planted));
    for named in &planted {
        let name = &named.name;
        let (seed, answer) = run_with_conflict(&desk, named);
        assert_eq!(answer.code, 0, "{name}: {}", answer.stdout);
        let folder = format!("sim-results/{name}/{seed}");
        let json = |file| serde_json::from_str::<Value>(&desk.read(&format!("{folder}/{file}"))).expect("JSON");
        let [verdict, facts] = ["verdict.json", "linearizability.json"].map(json);
        is_told_wherever_it_failed(&desk, &folder, &answer.stdout, &facts);
        is_what_check_says(&desk, &folder, &facts);
        is_on_the_page(&desk, &folder, &facts);
        assert_eq!((&facts["version"], &facts["verdict"]), (&1.into(), &"not_linearizable".into()), "{name}");
        assert_eq!((&verdict["verdict"], &verdict["message"]), (&"violated".into(), &facts["message"]), "{name}");
        assert!((1..=OPERATIONS_MAX).contains(&facts["core"].as_array().expect("a list").len()), "{name}: {facts}");
    }
}

/// A failure may also contradict only the order of the commits. The history alone then has no conflict.
/// A seed with which the report has a conflict, and the answer of that run, which also writes `junit.xml`.
fn run_with_conflict(desk: &Desk, named: &Named) -> (u64, Answer) {
    let budget = named.scenario.expect().within_seeds.expect("a budget");
    let found = seeds::find(&format!("conflict of {}", named.name), budget, |seed| {
        let answer = desk.call(&["run", &named.name, "--seed", &seed.to_string(), "--junit", "junit.xml"]);
        if answer.stdout.contains("the operations that conflict:") { Ok((seed, answer)) } else { Err(answer.stdout) }
    });
    found.unwrap_or_else(|miss| panic!("{miss}"))
}

fn is_what_check_says(desk: &Desk, folder: &str, facts: &Value) {
    let told = desk.json(&["check", &format!("{folder}/history.jsonl")], 1);
    for key in ["model", "operations", "verdict", "message", "core"] {
        assert_eq!(told["histories"][0][key], facts[key], "{folder}: {key}");
    }
}

/// Terminal and summary show the operations that conflict, and not how the run went on for seconds. To a build server a bug that
/// was caught as expected is no failure.
fn is_told_wherever_it_failed(desk: &Desk, folder: &str, stdout: &str, facts: &Value) {
    assert!(desk.read("junit.xml").contains("failures=\"0\""), "{folder}");
    for text in [stdout, &desk.read(&format!("{folder}/summary.txt"))] {
        let (_, rest) = text.split_once("the operations that conflict:\n\n").expect("a table");
        let rows: Vec<&str> = rest.lines().skip(1).take_while(|line| !line.is_empty()).collect();
        for told in facts["core"].as_array().expect("a list") {
            let invoked = Instant(told["invoked"].as_u64().expect("a time")).to_string();
            let client = format!("  {} ", told["client"]);
            let is_it = |row: &&str| row.starts_with(&client) && row.contains(&invoked);
            assert!(rows.iter().any(is_it), "{folder}: {told} is missing\n{text}");
        }
        assert!(!text.contains("the last events"), "{folder}: what happened at the end says nothing\n{text}");
    }
}

/// The page shows the same operations, in the same order.
fn is_on_the_page(desk: &Desk, folder: &str, facts: &Value) {
    let made = desk.call(&["report", folder]);
    assert_eq!(made.code, 0, "{}", made.stderr);
    let page = std::fs::read_to_string(desk.folder.join(folder).join("report.html")).expect("a page");
    let (_, rest) = page.split_once("id=\"data\">").expect("data");
    let data: Value = serde_json::from_str(rest.split("</script>").next().expect("an end")).expect("JSON");
    let number = |value: &Value| value.as_u64().expect("a number") as usize;
    let marks = |index: &Value| {
        let [place, text] = [0, 1].map(|column| number(&data["operations"][number(&index[0])][column]));
        let is_append = data["texts"][text].as_str().expect("a text").starts_with("append ");
        (index[0].clone(), data["places"][place].clone(), is_append)
    };
    let shown: Vec<_> = data["finding"]["conflict"].as_array().expect("a list").iter().map(marks).collect();
    let core = facts["core"].as_array().expect("a list").iter();
    let mark = |told: &Value| (told["index"].clone(), format!("c{}", told["client"]).into(), told["f"] == "append");
    let expected: Vec<_> = core.map(mark).collect();
    assert_eq!(shown, expected, "{folder}: the page shows another core");
}
