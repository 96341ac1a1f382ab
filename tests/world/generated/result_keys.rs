//! The page of the keys in JSON results, from the types that write these results.
//!
//! The code reads lines, not syntax, because rustfmt decides where lines begin.

use regex_lite::Regex;

use crate::generated::documentation::without_links;
use crate::generated::page::{Page, table};
use crate::repository;

/// The headings of the page, each with its modules below `src`. `module::Name` takes only one struct of a module.
const SECTIONS: &[(&str, &[&str])] = &[
    ("verdict.json, and the output of run", &["report/schema/run", "report/schema/disks", "report/schema/real"]),
    (
        "sweep.json, and the output of sweep",
        &["report/schema/sweep", "report/index/scenarios_run", "report/schema/mildest"],
    ),
    ("Options of a result", &["report/schema/flags", "report/index/commands", "outcome/core_build"]),
    ("Warnings and missed steps", &["report/schema/warnings"]),
    (
        "Availability",
        &[
            "report/availability/measured",
            "history/availability/parts",
            "history/availability/catch_ups",
            "report/availability/table",
            "report/availability/distribution",
            "report/availability/conditions",
        ],
    ),
    ("Baselines", &["report/schema/baseline"]),
    ("Shards and kept files", &["report/schema/shards", "report/index/kept"]),
    ("Coverage of code", &["outcome/coverage"]),
    ("linearizability.json, and the output of check", &["report/schema/history"]),
    (
        "tests.json, and the output of junit",
        &["junit/reports", "junit/results", "junit/run::Ending", "junit/run::MetLimit", "junit/deaths"],
    ),
    ("The output of shrink and keep", &["report/schema/searches"]),
    ("why.json, and the output of why and diff", &["report/schema/why"]),
    ("The output of compare", &["report/schema/compare"]),
    ("The output of a sweep with several values", &["report/schema/values"]),
    ("The output of hunt", &["report/schema/hunt"]),
    ("The output of list", &["report/schema/list", "campaign/known/entry"]),
    ("The output of bench", &["report/schema/bench"]),
    ("The output of producer-perf-test", &["report/schema/perf"]),
    ("The output of torture", &["report/schema/torture"]),
];

/// The enums that are values of keys, each with its module below `src`.
const CHOICES: &[(&str, &str)] = &[
    ("Category", "junit/run"),
    ("Component", "campaign/known/assessment"),
    ("Contrast", "report/comparison/contrast"),
    ("CureEffect", "campaign/known/cures"),
    ("DownloadEnding", "history/availability/catch_ups"),
    ("Evidence", "campaign/known/assessment"),
    ("Figure", "report/availability/figure"),
    ("Group", "campaign/known/assessment"),
    ("KnownFlag", "report/schema/flags"),
    ("LeaderLoss", "history/availability/parts"),
    ("Limit", "report/schema/searches"),
    ("MissCause", "outcome/missed"),
    ("Obstacle", "report/comparison/obstacle"),
    ("Outcome", "junit/run"),
    ("PartKind", "history/availability/parts"),
    ("RefusalReason", "history/availability/parts"),
    ("Return", "history/availability/catch_ups"),
    ("RoundFailure", "history/availability/parts"),
    ("Scope", "report/schema/baseline"),
    ("Status", "report/schema/baseline"),
    ("Stop", "report/schema/shards"),
    ("Tried", "campaign/known/entry"),
    ("Verdict", "junit/results"),
];

#[test]
fn the_page_of_result_keys_has_the_fields_of_the_structs() {
    let mut text = String::new();
    for (heading, modules) in SECTIONS {
        text += &format!("## {heading}\n\n");
        for path in *modules {
            let (module, only) = path.split_once("::").map_or((*path, None), |(module, name)| (module, Some(name)));
            let source = repository::read(&format!("src/{module}.rs"));
            let is_wanted = |item: &&str| only.is_none_or(|name| item.contains(&format!("struct {name} {{")));
            let objects = String::from_iter(source.split("\n}\n").filter(is_wanted).filter_map(object));
            assert!(!objects.is_empty(), "{path} has no struct for JSON");
            text += &objects;
        }
    }
    text += "## Choices\n\n";
    text.extend(CHOICES.iter().map(|(name, module)| choice(name, &repository::read(&format!("src/{module}.rs")))));
    for kind in
        Regex::new(r"(?m)^\|[^|]*\| (?:list of |object of )*([A-Z]\w+)").expect("a pattern").captures_iter(&text)
    {
        assert!(text.contains(&format!("**{}.**", &kind[1])), "the page does not describe {}", &kind[1]);
    }
    let mut page = Page::read("sim-results/KEYS.md");
    page.set_block("keys", &text);
    page.finish();
}

/// The description and the table of an item of the source; `None` unless the item is a struct for JSON.
fn object(item: &str) -> Option<String> {
    let opening =
        Regex::new(r"\n(?:pub(?:\(\w+\))? )?struct (\w+)(?:<'a>)? \{\n").expect("a pattern").captures(item)?;
    let whole = opening.get(0).expect("a match");
    let (head, body) = (item[..whole.start()].rsplit("\n\n").next()?, &item[whole.end()..]);
    if !head.contains("Serialize") {
        return None;
    }
    let (mut rows, mut above) = (Vec::new(), String::new());
    let field = Regex::new(r"^    (?:pub(?:\(\w+\))? )?(\w+): (.*),$").expect("a pattern");
    for line in body.lines() {
        match field.captures(line) {
            Some(field) => rows.extend(row(&field[1], &field[2], &std::mem::take(&mut above))),
            None => above += &format!("{line}\n"),
        }
    }
    Some(format!("**{}.** {}\n\n{}\n", &opening[1], comment(head), table(["key", "value", "meaning"], rows)))
}

/// The description of an enum whose variants are written in snake case, and a list of its values.
fn choice(name: &str, source: &str) -> String {
    let (before, after) = source.split_once(&format!(" enum {name} {{\n")).expect(name);
    let (head, body) = (before.rsplit("\n\n").next().expect(name), after.split("\n}").next().expect(name));
    let variant = Regex::new(r"^    ([A-Z]\w*)(.*),$").expect("a pattern");
    let word_boundary = Regex::new(r"(.)([A-Z])").expect("a pattern");
    let (mut values, mut above) = (String::new(), String::new());
    for line in body.lines() {
        let Some(found) = variant.captures(line) else {
            above += &format!("{line}\n");
            continue;
        };
        let snake_case = word_boundary.replace_all(&found[1], "${1}_$2").to_lowercase();
        let word = renamed(&above).unwrap_or(&snake_case);
        let is_word = found[2].is_empty() || head.contains("#[serde(tag = ");
        let value = if is_word { format!("`{word}`") } else { format!("an object with the key `{word}`") };
        values += &match comment(&above).as_str() {
            "" => format!("- {value}\n"),
            meaning => format!("- {value}: {meaning}\n"),
        };
        above.clear();
    }
    format!("**{name}.** {}\n\n{values}\n", comment(head))
}

fn renamed(attributes: &str) -> Option<&str> {
    attributes.split_once("rename = \"").and_then(|(_, rest)| rest.split('"').next())
}

/// `above` has the comment and the attributes of the field.
fn row(name: &str, rust_type: &str, above: &str) -> Option<[String; 3]> {
    if above.contains("#[serde(skip)]") {
        return None;
    }
    let is_flattened = above.contains("#[serde(flatten)]");
    assert!(is_flattened || !comment(above).is_empty(), "the key {name} has no description");
    let key = if is_flattened { "all keys of".to_owned() } else { format!("`{}`", renamed(above).unwrap_or(name)) };
    let without_value = if above.contains("skip_serializing_if") || above.contains("#[flag(") {
        ", or absent"
    } else if rust_type.starts_with("Option<") {
        ", or null"
    } else {
        ""
    };
    let value = json_type(rust_type) + without_value;
    Some([key, value, comment(above)])
}

fn json_type(rust_type: &str) -> String {
    let rust_type = rust_type.trim_start_matches("&'a ").trim_start_matches("&'static ");
    if let Some(elements) = rust_type.strip_prefix('[') {
        return format!("list of {}", json_type(elements.split([';', ']']).next().expect("a type")));
    }
    match rust_type.strip_suffix('>').and_then(|generic| generic.split_once('<')) {
        Some(("Vec" | "BTreeSet", element)) => format!("list of {}", json_type(element)),
        Some(("BTreeMap", both)) => format!("object of {}", json_type(both.split_once(", ").expect("two types").1)),
        Some(("Option" | "Box", inner)) => json_type(inner),
        Some(("Cow", _)) => "text".to_owned(),
        Some((name, _)) => name.to_owned(),
        None => match rust_type {
            "String" | "str" | "char" | "Date" | "PathBuf" | "Exit" | "Hexadecimal" | "Severity" => "text".to_owned(),
            "u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64" | "f64" | "Nanoseconds" | "Instant" => {
                "number".to_owned()
            }
            "Facts" => "object".to_owned(),
            "Value" => "any JSON".to_owned(),
            "bool" => "true or false".to_owned(),
            tuple if tuple.starts_with('(') => "list".to_owned(),
            name => name.to_owned(),
        },
    }
}

/// The lines `///` as one line.
fn comment(lines: &str) -> String {
    let lines = lines.lines().filter_map(|line| line.trim_start().strip_prefix("/// "));
    without_links(&Vec::from_iter(lines).join(" "))
}
