//! Sweeps with `--coverage`, and their results.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::support::program::{call, call_line, shell};

/// The output of a sweep that passes.
pub fn sweep(folder: &Path, arguments: &[&str]) -> Value {
    let (code, told) = call(folder, &[&["sweep", "--output", "json"], arguments].concat());
    assert_eq!(code, 0, "{told}");
    serde_json::from_str(&told).expect("JSON")
}

/// The coverage of two runs in two processes. They must be the same runs as without counters.
pub fn measure(folder: &Path, core: &str) -> Value {
    let arguments = ["check_calm", "--seeds", "2", "--jobs", "2", "--core", core, "--coverage"];
    let [without, with] = [&arguments[..7], &arguments].map(|arguments| sweep(folder, arguments));
    assert_eq!(with["digest"], without["digest"]);
    let coverage = &with["coverage"][0];
    let [reached, total, lost] = ["reached", "total", "lost_processes"].map(|key| coverage[key].as_u64().expect(key));
    assert!(total / 10 < reached && reached < total && lost == 0, "{reached} of {total}, {lost} lost");
    assert!(folder.join(coverage["page"].as_str().expect("a page")).is_file());
    coverage.clone()
}

pub fn column<'a>(rows: &'a Value, key: &str) -> Vec<&'a str> {
    rows.as_array().expect("a list").iter().map(|row| row[key].as_str().expect("a text")).collect()
}

pub fn profile(folder: &Path, coverage: &Value) -> String {
    fs::read_to_string(folder.join(coverage["profile"].as_str().expect("a path"))).expect("the profile")
}

/// The command that the refusal of a core without counters shows between these two texts.
pub fn advice(folder: &Path, (from, to): (&str, &str)) -> String {
    call_line(folder, "core new toy");
    shell(folder, "echo python3 toy/toy.py >plain; chmod +x plain");
    let (code, told) = call_line(folder, "sweep --coverage --core ./plain");
    assert!(
        code == 2 && told.starts_with("kraftbed: --coverage cannot measure ./plain: it wrote no counters"),
        "{told}"
    );
    told.split_once(from).and_then(|(_, rest)| rest.split_once(to)).expect(&told).0.trim().to_owned()
}
