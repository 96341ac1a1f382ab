//! The page of a sweep lists the properties, and its counts are true.

use serde_json::Value;

use crate::program::{Desk, FAILS};

/// The part of a page between two texts.
fn between<'a>(page: &'a str, first: &str, last: &str) -> &'a str {
    let part = page.split_once(first).and_then(|(_, rest)| rest.split_once(last));
    part.unwrap_or_else(|| panic!("no {first} in {page}")).0
}

fn properties(page: &str) -> &str {
    between(page, "<h2>Properties</h2>", "</section>")
}

/// The row of a table that names this property.
fn row<'a>(page: &'a str, property: &str) -> &'a str {
    let rows: Vec<&str> = properties(page).lines().filter(|row| row.contains(&format!(">{property}<"))).collect();
    assert_eq!(rows.len(), 1, "{property}: {rows:?}");
    rows[0]
}

/// A folder with `idle.json`, which has no clients, and `busy.json`, which has one.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    for (file, clients) in [("idle.json", ""), ("busy.json", r#"{ "clients": 1, "kind": "append", "rate": "5/s" }"#)] {
        let keys = r#""about": "Calm.", "version": 1, "voters": 3, "duration": "3s", "waive": ["no_busy_loop"]"#;
        desk.write(file, format!(r#"{{ {keys}, "workload": [{clients}] }}"#));
    }
    desk
}

#[test]
fn a_property_counts_the_runs_in_which_it_was_checked() {
    let desk = desk("counted properties");
    let told = desk.call(&["sweep", "idle.json", "busy.json", "--seeds", "5"]);
    assert!(
        told.code == 0 && told.stdout.contains("\npage: sim-results/sweep/index.html\ndigest 0x"),
        "{}",
        told.stdout
    );
    assert!(told.stdout.contains(" runs per CPU-second\n"), "{}", told.stdout);
    let page = desk.read("sim-results/sweep/index.html");
    let marks = &serde_json::from_str::<Value>(&desk.read("sim-results/sweep/sweep.json")).expect("JSON")["exercised"];
    for (property, runs) in [("one_leader_per_epoch", 5), ("acked_writes_survive", 2)] {
        assert_eq!(marks[format!("judged:{property}")], runs);
        let cells =
            format!(">{runs}</td><td class=\"number\" title=\"{} checks\">", marks[format!("property:{property}")]);
        assert!(row(&page, property).contains(&cells), "{}", row(&page, property));
    }
    assert!(row(&page, "kv_linearizable").contains("Needs clients that read and write keys."));
    assert!(row(&page, "no_busy_loop").contains("Switched off by the scenarios."));
    for (property, _) in kraftbed::check::all() {
        row(&page, property);
    }
    assert!(!page.contains("id=\"violated\"") && !page.contains("id=\"failures\""));
}

#[test]
fn merged_shards_have_the_properties_of_the_whole_sweep() {
    let desk = desk("merged properties");
    let sweep = |more: &[&str]| desk.call(&[&["sweep", "busy.json", "--seeds", "2", "--core", "toy"], more].concat());
    sweep(&["--index", "whole"]);
    sweep(&["--index", "one", "--partition", "slice:1/2"]);
    sweep(&["--index", "two", "--partition", "slice:2/2"]);
    let told = desk.call(&["merge", "one", "two", "-o", "both"]);
    assert!(told.code == 0 && told.stdout.contains("\npage: both/index.html\n"), "{}{}", told.stdout, told.stderr);
    let (whole, both) = (desk.read("whole/index.html"), desk.read("both/index.html"));
    assert_eq!(properties(&whole), properties(&both));
    assert!(row(&both, "files_are_in_order").contains("Cannot apply"), "{}", properties(&both));
    assert!(row(&both, "voters_follow_log").contains("Needs the feature `members`"), "{}", properties(&both));
}

#[test]
fn a_sweep_of_an_earlier_version_shows_its_checks_without_runs() {
    let desk = desk("earlier properties");
    let told = desk.call(&["sweep", "busy.json", "--seeds", "1", "--index", "old"]).stdout;
    assert!(told.starts_with("1 run of busy.json\n1 run: 1 passed"), "{told}");
    let mut file: Value = serde_json::from_str(&desk.read("old/sweep.json")).expect("JSON");
    file["exercised"].as_object_mut().expect("marks").retain(|mark, _| !mark.starts_with("judged:"));
    desk.write("old/sweep.json", file.to_string());
    assert_eq!(desk.call(&["merge", "old", "-o", "new"]).code, 0);
    let page = desk.read("new/index.html");
    assert!(
        row(&page, "one_leader_per_epoch").contains(">–</td><td class=\"number\" title=\""),
        "{}",
        properties(&page)
    );
}

#[test]
fn a_violated_property_comes_first_and_its_group_names_three_scenarios() {
    let desk = Desk::new("violated properties");
    let names = ["a.json", "b.json", "c.json", "d.json", "e.json"];
    for name in names {
        std::fs::copy(desk.folder.join(FAILS), desk.folder.join(name)).expect("a copy");
    }
    assert_eq!(desk.call(&[&["sweep", "--seeds", "5"], &names[..]].concat()).code, 1);
    let page = desk.read("sim-results/sweep/index.html");
    let first = properties(&page).lines().find(|line| line.starts_with("<tr")).expect("a row");
    assert_eq!(first, row(&page, "leaders_are_elected"));
    assert!(first.contains("in 5 runs: <a href=\"#way0\">") && first.contains("checked in 5 runs"), "{first}");
    let group = between(&page, "<article id=\"way0\"", "</article>");
    let (named, folded) = group.split_once("<summary>and 2 more scenarios</summary>").expect("a fold");
    assert_eq!([named, folded].map(|part| part.matches("&nbsp;×1").count()), [3, 2], "{group}");
}
