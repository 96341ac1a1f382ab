//! Limits of scenarios: the reader, the schema and the page name the same ones, and what is above them is refused while it is read.

use std::fs;

use kraftbed::internal::scenario::{CLIENTS_MAX, NODES_MAX, OPERATIONS_MAX, VALUE_BYTES_MAX, VOTERS_MAX};
use kraftbed::scenario::{Scenario, ScenarioError};

/// A scenario in which one of the values is this.
fn with(key: &str, value: u64) -> Result<Scenario, ScenarioError> {
    let or = |name: &str, otherwise: u64| if name == key { value } else { otherwise };
    let text = format!(
        r#"{{ "about": "Limits.", "version": 1, "voters": {}, "observers": {},
            "workload": [{{ "clients": {}, "kind": "append", "operations": {}, "value_bytes": {} }}] }}"#,
        or("voters", 1),
        or("observers", 0),
        or("clients", 1),
        or("operations", 1),
        or("value_bytes", 16),
    );
    Scenario::parse("limits.json", &text, &[])
}

fn read(path: &str) -> String {
    fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect("is a text")
}

#[test]
fn limits_are_the_same_in_reader_schema_and_page() {
    let schema: serde_json::Value = serde_json::from_str(&read("scenarios/schema.json")).expect("is JSON");
    let page = read("scenarios/KEYS.md");
    let has_limit = |key: &str, most: u64| {
        let mut rows = page.lines().filter(|row| row.starts_with(&format!("| `{key}` |")));
        rows.any(|row| [" ", "."].iter().any(|end| row.contains(&format!("t most {most}{end}"))))
    };
    let work = "/definitions/work/properties";
    let limits = [
        ("voters", "/properties", VOTERS_MAX, "voters"),
        ("clients", work, CLIENTS_MAX.into(), "workload"),
        ("operations", work, OPERATIONS_MAX, "operations"),
        ("value_bytes", work, VALUE_BYTES_MAX, "value_bytes"),
    ];
    for (key, place, most, row) in limits {
        with(key, most).unwrap_or_else(|error| panic!("{key} may be {most}: {error}"));
        let refusal = with(key, most + 1).expect_err("it is above the limit").to_string();
        assert!(refusal.contains(&format!("to {most}")), "{refusal}");
        let limit = schema.pointer(&format!("{place}/{key}/allOf/1/maximum"));
        assert_eq!(limit.and_then(serde_json::Value::as_u64), Some(most), "{key} in the schema");
        assert!(has_limit(row, most), "{key} is not on the page with {most}");
    }
    let nodes = u64::from(NODES_MAX);
    with("observers", nodes - 1).expect("with one voter these are as many nodes as there may be");
    let refusal = with("observers", nodes).expect_err("one more").to_string();
    assert!(refusal.contains(&format!("at most {nodes}")), "{refusal}");
    assert!(has_limit("observers", nodes));
}
