//! The pages of the scenario keys, the faults and the properties, from the schema and from `kraftbed list`.

use serde_json::Value;

use crate::generated::page::{Page, table};
use crate::program::Desk;
use crate::repository;

/// The headings of the page of keys, each with the place of its object in the schema.
const OBJECTS: &[(&str, &str)] = &[
    ("The scenario", ""),
    ("Settings", "/definitions/settings"),
    ("Groups of clients", "/definitions/work"),
    ("Random faults", "/definitions/faults"),
    ("Steps", "/definitions/step"),
    ("Repeated steps", "/definitions/steps/items/anyOf/1"),
    ("Conditions", "/definitions/condition"),
    ("Actions", "/definitions/action/anyOf/1"),
    ("The object of during", "/definitions/action/anyOf/1/properties/during/anyOf/1"),
    ("The expected result", "/definitions/expect"),
    ("The object of leader_changes", "/definitions/expect/properties/leader_changes/anyOf/1"),
    ("A role", "/properties/roles/additionalProperties"),
    ("A region", "/properties/regions/additionalProperties"),
    ("A link between regions", "/definitions/link"),
    ("An upgrade", "/properties/upgrade"),
    ("A decision", "/definitions/decision"),
];

/// Only the kinds of fault are more, and these have their own page.
const CHOICES_MAX: usize = 20;

#[test]
fn the_page_of_keys_has_the_schema() {
    let schema: Value = repository::read("scenarios/schema.json").parse().expect("JSON");
    let kinds = ["number", "duration", "rate", "bandwidth", "truth", "odds", "switch", "strength"];
    let kind = |name: &str| [name.to_owned(), text(&schema["definitions"][name]["description"])];
    let mut keys = format!("## Values\n\n{}", table(["value", "written as"], kinds.map(kind)));
    for (heading, pointer) in OBJECTS {
        let properties = schema.pointer(pointer).expect(pointer)["properties"].as_object().expect(pointer);
        // The page of faults has the kinds, whose value is only a strength.
        let described = properties.iter().filter(|(_, property)| property["$ref"] != "#/definitions/strength");
        let rows = described.map(|(key, property)| {
            let description =
                property["description"].as_str().unwrap_or_else(|| panic!("{pointer}: {key} has no description"));
            [format!("`{key}`"), value_in_words(property), description.to_owned()]
        });
        keys += &format!("\n## {heading}\n\n{}", table(["key", "value", "meaning"], rows));
    }
    set_only_block("scenarios/KEYS.md", "keys", &keys);
}

#[test]
fn the_page_of_faults_has_the_list() {
    let row =
        |fault: Value| [code(&fault["name"]), code(&fault["family"]), code(&fault["step"]), text(&fault["about"])];
    let faults = table(["kind", "family", "action", "effect"], listed("faults").into_iter().map(row));
    set_only_block("scenarios/FAULTS.md", "faults", &faults);
}

#[test]
fn the_page_of_properties_has_the_list() {
    let row = |property: Value| {
        let exception = match [&property["not_for_kafka"], &property["not_for_libraries"]].map(Value::is_string) {
            [true, true] => " Not for Kafka's Raft client or libraries.",
            [true, false] => " Not for Kafka's Raft client.",
            [false, true] => " Not for libraries.",
            [false, false] => "",
        };
        [code(&property["name"]), text(&property["about"]) + exception]
    };
    let properties = table(["property", "statement"], listed("properties").into_iter().map(row));
    set_only_block("scenarios/PROPERTIES.md", "properties", &properties);
}

fn set_only_block(path: &str, name: &str, block: &str) {
    let mut page = Page::read(path);
    page.set_block(name, block);
    page.finish();
}

fn listed(what: &str) -> Vec<Value> {
    Desk::new(&format!("generated/{what}")).json(&["list", what], 0)[what].as_array().expect("a list").clone()
}

/// The values that a part of the schema allows.
fn value_in_words(schema: &Value) -> String {
    if let Some(reference) = schema["$ref"].as_str() {
        return match reference.rsplit('/').next().expect("a name") {
            "settings" | "faults" | "expect" => "object".to_owned(),
            "work" => "group of clients".to_owned(),
            "plant" => "name".to_owned(),
            name => name.to_owned(),
        };
    }
    if let Some(choices) = schema["enum"].as_array() {
        if choices.len() > CHOICES_MAX {
            return "name".to_owned();
        }
        return Vec::from_iter(choices.iter().filter(|choice| choice.is_string()).map(code)).join(", ");
    }
    if let Some(choices) = schema["anyOf"].as_array() {
        return Vec::from_iter(choices.iter().map(value_in_words)).join("; or ");
    }
    match schema["type"].as_str() {
        Some("array") if schema["items"]["type"] == "array" => "list of pairs of targets".to_owned(),
        Some("array") => format!("list of {}", value_in_words(&schema["items"])),
        Some("string") => "text".to_owned(),
        Some("integer") => "whole number".to_owned(),
        Some("boolean") => "`true`, `false`".to_owned(),
        Some(other) => other.to_owned(),
        None if schema["allOf"].is_array() => value_in_words(&schema["allOf"][0]),
        None => format!("`{}`", schema["const"]),
    }
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

/// Empty for null.
fn code(value: &Value) -> String {
    value.as_str().map_or(String::new(), |word| format!("`{word}`"))
}
