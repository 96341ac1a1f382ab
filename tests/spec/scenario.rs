//! Specification of `scenario`: every shipped file parses, draws within its ranges, and survives being resolved; and what
//! is wrong with a scenario is said in exactly these words.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::{Path, PathBuf};

use goldenscript::{Command, Context, Runner};
use kraftbed::check;
use kraftbed::internal::scenario::{
    ACTION_OPTIONS, ACTIONS, CHOICES, CONDITION, DECISION, EXPECT, Plan, READS, SCENARIO, SETTINGS, STEP, STREAMS,
    WORK, families, faults, is_stream, parse_duration, parse_rate, parse_ratio, parse_signed, settings, words,
    work_kinds,
};
use kraftbed::plant::{Plant, Plants};
use kraftbed::prng::Prng;
use kraftbed::scenario::{Scenario, ScenarioError};

use crate::cases;

#[test]
fn every_shipped_scenario_draws_with_every_seed() {
    for (name, scenario) in shipped() {
        let raw = serde_json::from_str(&read(&format!("scenarios/{name}.json"))).expect("is JSON");
        for seed in cases::sample(10, 0..100) {
            let plan = scenario.plan(seed, &name);
            assert_eq!((plan.name.as_str(), plan.seed), (name.as_str(), seed));
            assert_within_ranges(&raw, &plan);
            assert!(plan.faults.values().all(|strength| (1..=3).contains(strength)), "{name}");
            assert_eq!(plan, scenario.plan(seed, &name), "{name} draws otherwise a second time");
        }
    }
}

/// Every number that the file gives a range is drawn within it, everything else is as the file says or the default.
fn assert_within_ranges(raw: &serde_json::Value, plan: &Plan) {
    let number = |value: &serde_json::Value| {
        let nanos = value.as_str().and_then(parse_duration).map(|duration| duration.as_nanos() as u64);
        value.as_u64().or(nanos)
    };
    let ends = |value: &serde_json::Value, default: (u64, u64)| match value {
        serde_json::Value::Null => default,
        serde_json::Value::Array(ends) => (number(&ends[0]).expect("a number"), number(&ends[1]).expect("a number")),
        one => (number(one).expect("a number"), number(one).expect("a number")),
    };
    let assert_between = |what: &str, drawn: u64, (least, most): (u64, u64)| {
        assert!((least..=most).contains(&drawn), "{}: {what} is {drawn}, not in {least}..={most}", plan.name);
    };
    assert_between("voters", plan.voters.into(), ends(&raw["voters"], (0, 0)));
    assert_between("observers", plan.observers.into(), ends(&raw["observers"], (0, 0)));
    assert_between(
        "duration",
        plan.duration.as_nanos() as u64,
        ends(&raw["duration"], (30_000_000_000, 30_000_000_000)),
    );
    for setting in SETTINGS {
        let range = ends(&raw["settings"][setting.name], setting.default);
        let (least, most) = (setting.read)(&plan.settings);
        assert_between(setting.name, least, range);
        assert_between(setting.name, most, range);
        assert!(setting.bounds.0 <= least && most <= setting.bounds.1, "{}", setting.name);
    }
}

#[test]
fn a_resolved_scenario_is_a_scenario_and_draws_the_same_plan() {
    // A `Plan` has no place for the key `quorum`. `tests/world/voter_scenarios.rs` resolves full plans.
    let is_dynamic = |name: &str| read(&format!("scenarios/{name}.json")).contains(r#""quorum": "dynamic""#);
    for (name, scenario) in shipped().into_iter().filter(|(name, _)| !is_dynamic(name)) {
        for seed in cases::sample(5, 0..50) {
            let plan = scenario.plan(seed, &name);
            let text = plan.to_scenario_text();
            let resolved = parse("scenario.json", &text);
            assert_eq!(resolved.seed(), Some(seed));
            for other_seed in [seed, seed + 1] {
                let again = Plan { hash: plan.hash, seed, ..resolved.plan(other_seed, &name) };
                assert_eq!(again, plan, "{name} is resolved to\n{text}");
            }
        }
    }
}

#[test]
fn every_plant_has_a_scenario_that_names_what_must_catch_it() {
    let shipped = shipped();
    for &plant in Plant::ALL {
        let scenario = &shipped[&format!("planted/{plant}")];
        assert_eq!(scenario.plants(), Plants::NONE.and(plant), "{plant}");
        let is_soon = scenario.expect().within_seeds.map(|seeds| seeds <= 1000);
        assert_eq!(scenario.expect().violates.is_none(), plant.is_harmless(), "{plant}");
        assert_eq!(is_soon, (!plant.is_harmless()).then_some(true), "{plant} must be caught within 1000 seeds");
    }
    let elsewhere = shipped.iter().filter(|(name, _)| !name.starts_with("planted/"));
    elsewhere.for_each(|(name, scenario)| assert!(scenario.plants().is_empty(), "{name} plants a bug"));
}

#[test]
fn bare_names_are_unique() {
    let mut names: Vec<String> =
        shipped().into_keys().map(|path| path.rsplit('/').next().unwrap_or_default().into()).collect();
    names.sort();
    assert!(names.windows(2).all(|pair| pair[0] != pair[1]), "a bare name means two files: {names:?}");
}

#[test]
fn every_block_of_the_language_by_example_is_a_scenario() {
    let pages = read("scenarios/README.md") + &read("scenarios/REFERENCE.md");
    let blocks: Vec<&str> = pages.split("```json\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    assert!(blocks.len() >= 10, "the language has more to show");
    for block in &blocks {
        let scenario = parse("example.json", block);
        for seed in 0..20 {
            scenario.plan(seed, "example");
        }
        let block = serde_json::from_str(block).expect("is JSON");
        assert_eq!(Schema::shipped().objection(&block), None);
    }
    let page_of_keys = read("scenarios/KEYS.md");
    for word in SCENARIO.iter().chain(ACTIONS).chain(CONDITION) {
        assert!(page_of_keys.contains(&format!("| `{word}` |")), "the page of keys lacks {word}");
    }
    let described = &Schema::shipped().root["definitions"]["settings"]["properties"];
    for name in settings() {
        let description = described[name]["description"].as_str().unwrap_or_default();
        assert!(description.contains("Default: "), "the schema does not give the default of {name}");
    }
}

#[test]
fn schema_and_reader_know_the_same_keys() {
    let schema = Schema::shipped();
    let actions = ACTIONS.iter().chain(ACTION_OPTIONS).copied();
    let lists: [(&str, Vec<&str>); 9] = [
        ("/properties", SCENARIO.to_vec()),
        ("/definitions/settings/properties", settings()),
        ("/definitions/work/properties", WORK.to_vec()),
        ("/definitions/faults/properties", faults()),
        ("/definitions/step/properties", STEP.to_vec()),
        ("/definitions/condition/properties", CONDITION.to_vec()),
        ("/definitions/action/anyOf/1/properties", actions.collect()),
        ("/definitions/expect/properties", EXPECT.to_vec()),
        ("/definitions/decision/properties", DECISION.to_vec()),
    ];
    for (pointer, known) in lists {
        let properties = schema.root.pointer(pointer).and_then(serde_json::Value::as_object).expect("is an object");
        let listed: BTreeSet<&str> = properties.keys().map(String::as_str).collect();
        assert_eq!(listed, known.into_iter().collect::<BTreeSet<_>>(), "{pointer}");
    }
    let enums: [(&str, Vec<&str>); 4] = [
        ("/definitions/choice/anyOf/2/enum", words(CHOICES)),
        (
            "/definitions/faults/properties/swarm/items/enum",
            [families(), vec!["disk_full", "move", "advertise", "task_stall"]].concat(),
        ),
        ("/definitions/work/properties/kind/enum", [words(&work_kinds()), vec!["operator"]].concat()),
        ("/definitions/work/properties/reads/enum", words(READS)),
    ];
    for (pointer, known) in enums {
        assert_eq!(schema.root.pointer(pointer), Some(&serde_json::json!(known)), "{pointer}");
    }
    // `Plant` has only the released plants, but every plant has a scenario.
    let plant_of = |(name, _): (String, Scenario)| {
        let scenario: serde_json::Value = serde_json::from_str(&read(&format!("scenarios/{name}.json"))).ok()?;
        Some(scenario["plant"].as_str()?.to_owned())
    };
    let known = Plant::ALL.iter().map(|plant| plant.name().to_owned());
    let plants: BTreeSet<String> = shipped().into_iter().filter_map(plant_of).chain(known).collect();
    let listed = schema.root.pointer("/definitions/plant/enum").cloned().unwrap_or_default();
    assert_eq!(serde_json::from_value::<BTreeSet<String>>(listed).expect("is a list of names"), plants);
    let streams = format!("^({})$", STREAMS.join("|").replace('N', "[0-9]+"));
    assert_eq!(schema.root["definitions"]["decision"]["properties"]["stream"]["pattern"], streams.as_str());
}

/// Whatever the reader takes the schema takes: shipped scenarios are damaged in every way that JSON allows. And whatever
/// the reader does not take it refuses with a place, what was found and what was expected.
#[test]
fn what_the_reader_takes_the_schema_takes() {
    let schema = Schema::shipped();
    let mut prng = Prng::new(1, 0);
    let (mut taken, mut refused) = (0, 0);
    let texts: Vec<String> = shipped().keys().map(|name| read(&format!("scenarios/{name}.json"))).collect();
    let pages = read("scenarios/README.md") + &read("scenarios/REFERENCE.md");
    let blocks = pages.split("```json\n").skip(1).filter_map(|rest| rest.split("```").next());
    for text in texts.iter().map(String::as_str).chain(blocks) {
        for _ in cases::sample(20, 0..100) {
            let mut value = serde_json::from_str(text).expect("is JSON");
            damage(&mut value, &mut prng);
            let damaged = serde_json::to_string_pretty(&value).expect("is JSON");
            match try_parse("x.json", &damaged) {
                Ok(scenario) => {
                    taken += 1;
                    scenario.plan(prng.word(), "x");
                    assert_eq!(schema.objection(&value), None, "the reader takes, the schema does not:\n{damaged}");
                }
                Err(error) => {
                    refused += 1;
                    assert!(error.at.line >= 1 && error.at.column >= 1, "{error}");
                    assert!(!error.found.is_empty() && !error.expected.is_empty(), "{error}");
                }
            }
        }
    }
    assert!(taken > 500 && refused > 2_000, "{taken} taken, {refused} refused");
}

/// Changes one thing somewhere in a value.
fn damage(value: &mut serde_json::Value, prng: &mut Prng) {
    let length = value.as_array().map_or(0, Vec::len).max(value.as_object().map_or(0, serde_json::Map::len));
    if length > 0 && prng.chance(7, 8) {
        let at = prng.below(length as u64) as usize;
        match value {
            serde_json::Value::Array(list) => match prng.below(8) {
                0 => list.truncate(at),
                1 => list.push(list[at].clone()),
                _ => damage(&mut list[at], prng),
            },
            serde_json::Value::Object(members) => {
                let key = members.keys().nth(at).expect("invariant: below the length").clone();
                let other = *prng.pick(&[SCENARIO, WORK, STEP, CONDITION, ACTIONS]);
                match prng.below(8) {
                    0 => drop(members.remove(&key)),
                    1 => drop(members.insert((*prng.pick(other)).to_owned(), members[&key].clone())),
                    _ => damage(&mut members[&key], prng),
                }
            }
            _ => {}
        }
        return;
    }
    let pool = [
        "null",
        "true",
        "[false, true]",
        "0",
        "1",
        "3",
        "[1, 5]",
        "1.5",
        "-1",
        "18446744073709551615",
        "\"\"",
        "\"1s\"",
        "\"1.5ms\"",
        "[\"1s\", \"2s\"]",
        "\"20/s\"",
        "\"1/3\"",
        "\"leader\"",
        "\"all\"",
        "\"agreed\"",
        "\"any\"",
        "{\"any\": \"voters\"}",
        "{\"not\": 1}",
        "[0, 1]",
        "[]",
        "{}",
        "\"heal\"",
        "{\"kill\": 1}",
        "{\"drift\": 1, \"by\": \"-5ms/s\", \"lasting\": \"2s\"}",
        "{\"stall\": [[0, 1]], \"by\": [\"1ms\", \"9ms\"], \"odds\": \"1/2\"}",
        "\"weak\"",
        "\"drop\"",
        "{\"keep\": [0, 4]}",
        "\"canary\"",
        "\"none\"",
        "{\"at_least\": 1}",
        "[[0], [1]]",
    ];
    let word: &str = pool[prng.below(pool.len() as u64) as usize];
    *value = serde_json::from_str(word).expect("is JSON");
}

#[test]
fn shipped_and_resolved_scenarios_conform_to_the_schema() {
    let schema = Schema::shipped();
    for (name, scenario) in shipped() {
        let text = read(&format!("scenarios/{name}.json"));
        let resolved = scenario.plan(1, &name).to_scenario_text();
        for text in [text, resolved] {
            let value = serde_json::from_str(&text).expect("is JSON");
            assert_eq!(schema.objection(&value), None, "{name}:\n{text}");
        }
    }
    let cut = |clients: u32| {
        let workload = format!(r#"[{{"clients": {clients}, "kind": "append", "rate": "1/s"}}]"#);
        let steps = r#"[{"do": {"cut": [[{"clients": [0, 2]}, "leader"]]}}]"#;
        format!(r#"{{"about": "x", "version": 1, "voters": 3, "workload": {workload}, "steps": {steps}}}"#)
    };
    Scenario::parse("cut", &cut(3), &[]).expect("clients can be cut off by number");
    assert_eq!(schema.objection(&serde_json::from_str(&cut(3)).expect("is JSON")), None);
    let error = Scenario::parse("cut", &cut(2), &[]).expect_err("the first client has the number 0");
    assert_eq!((error.key.as_str(), error.found.as_str()), ("steps[0].do.cut[0][0].clients[1]", "2"));
    assert!(error.expected.ends_with("(the fewest clients that can be drawn count)"), "{}", error.expected);
    let misspelt = serde_json::json!({"about": "x", "version": 1, "voters": 3, "steps": [{"do": {"kil": 0}}]});
    assert_ne!(schema.objection(&misspelt), None, "the schema accepts anything");
}

#[test]
fn golden_scripts() {
    for script in [
        "errors_say_where_which_key_what_and_what_instead",
        "draws_depend_on_the_seed_and_the_key_alone",
        "steps_put_faults_on_single_nodes_and_links",
        "steps_repeat_and_actions_have_odds",
    ] {
        goldenscript::run(&mut Script, Path::new("tests/golden/scenario").join(script)).expect("script holds");
    }
}

/// Runs `text`, `with`, `draw`, `resolve` and `steps`.
struct Script;

impl Runner for Script {
    type Command = Command;

    fn run(&mut self, command: &Command, _: &Context) -> Result<String, Box<dyn Error>> {
        let mut args = command.consume_args();
        let seed: u64 = args.take_key("seed").unwrap_or("1").parse()?;
        let datagram = args.take_key("datagram").map_or(String::new(), |is_on| format!("\"datagram\": {is_on}, "));
        let argument = args.next_pos().unwrap_or_default().to_string();
        args.reject_next()?;
        let text = match command.name.as_str() {
            "text" => argument,
            "steps" => {
                format!("{{\"about\": \"x\", \"version\": 1, \"voters\": 3, {datagram}\"steps\": [{argument}]}}")
            }
            _ => format!("{{\"about\": \"x\", \"version\": 1, \"voters\": 3, {argument}}}"),
        };
        let scenario = match try_parse("x.json", &text) {
            Ok(scenario) => scenario,
            Err(error) => return Ok(error.to_string()),
        };
        match command.name.as_str() {
            "draw" => Ok(scenario.plan(seed, "x").to_string()),
            "resolve" => Ok(scenario.plan(seed, "x").to_scenario_text()),
            "steps" => Ok(steps(&scenario.plan(seed, "x").to_string())),
            name => Err(format!("{name} found nothing wrong").into()),
        }
    }
}

/// The steps, as the header of a run shows them.
fn steps(header: &str) -> String {
    header.lines().skip_while(|line| !line.starts_with("step")).map(|line| format!("{line}\n")).collect()
}

/// As much of JSON Schema (draft-07) as `scenarios/schema.json` uses.
struct Schema {
    root: serde_json::Value,
}

impl Schema {
    fn shipped() -> Schema {
        Schema { root: serde_json::from_str(&read("scenarios/schema.json")).expect("is JSON") }
    }

    /// Why a value does not conform.
    fn objection(&self, value: &serde_json::Value) -> Option<String> {
        self.objection_to(value, &self.root)
    }

    fn objection_to(&self, value: &serde_json::Value, schema: &serde_json::Value) -> Option<String> {
        if let Some(reference) = schema["$ref"].as_str() {
            let target = self.root.pointer(reference.trim_start_matches('#')).expect("the reference leads somewhere");
            return self.objection_to(value, target);
        }
        if let Some(choices) = schema["anyOf"].as_array() {
            let objections: Vec<Option<String>> =
                choices.iter().map(|choice| self.objection_to(value, choice)).collect();
            if objections.iter().all(Option::is_some) {
                return Some(format!("{value}: {objections:?}"));
            }
        }
        if let Some(all) = schema["allOf"].as_array()
            && let Some(objection) = all.iter().find_map(|part| self.objection_to(value, part))
        {
            return Some(objection);
        }
        let is_good = is_of_type(value, schema) && is_within_bounds(value, schema) && fits_pattern(value, schema);
        if !is_good {
            return Some(format!("{value} is not {schema}"));
        }
        let items = value.as_array().into_iter().flatten();
        items.map(|item| self.objection_to(item, &schema["items"])).find_map(|objection| objection).or_else(|| {
            value.as_object().into_iter().flatten().find_map(|(name, member)| {
                match (&schema["properties"][name], &schema["additionalProperties"]) {
                    (serde_json::Value::Null, serde_json::Value::Bool(false)) => Some(format!("unknown key {name}")),
                    (serde_json::Value::Null, others) => self.objection_to(member, others),
                    (known, _) => self.objection_to(member, known),
                }
            })
        })
    }
}

fn is_of_type(value: &serde_json::Value, schema: &serde_json::Value) -> bool {
    let is_type = match schema["type"].as_str() {
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        Some("string") => value.is_string(),
        Some("integer") => value.is_u64(),
        Some("boolean") => value.is_boolean(),
        None => true,
        Some(other) => panic!("the schema has a type {other} that this test does not know"),
    };
    let is_listed = schema["enum"].as_array().is_none_or(|values| values.contains(value));
    is_type && is_listed && schema.get("const").is_none_or(|constant| constant == value)
}

fn is_within_bounds(value: &serde_json::Value, schema: &serde_json::Value) -> bool {
    let within = |size: Option<u64>, least: &str, most: &str| {
        size.is_none_or(|size| {
            schema[least].as_u64().is_none_or(|least| size >= least)
                && schema[most].as_u64().is_none_or(|most| size <= most)
        })
    };
    let has_required = value.as_object().is_none_or(|members| {
        let required = schema["required"].as_array().into_iter().flatten();
        required.filter_map(serde_json::Value::as_str).all(|key| members.contains_key(key))
    });
    has_required
        && within(value.as_array().map(|list| list.len() as u64), "minItems", "maxItems")
        && within(value.as_str().map(|text| text.chars().count() as u64), "minLength", "maxLength")
        && within(value.as_u64(), "minimum", "maximum")
}

/// Each pattern of the schema stands for a reader.
fn fits_pattern(value: &serde_json::Value, schema: &serde_json::Value) -> bool {
    let (Some(pattern), Some(text)) = (schema["pattern"].as_str(), value.as_str()) else { return true };
    match pattern {
        r"^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$" => parse_duration(text).is_some(),
        r"^[0-9]+/([0-9]+(\.[0-9]+)?)?(ns|us|ms|s|m|h)$" => parse_rate(text).is_some(),
        r"^-?[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)(/s)?$" => parse_signed(text.trim_end_matches("/s")).is_some(),
        "^[0-9]+/[0-9]+$" => parse_ratio(text).is_some(),
        streams if streams.starts_with("^(answers|") => is_stream(text),
        other => panic!("the schema has a pattern {other} that this test does not know"),
    }
}

/// A file of the repository.
fn read(path: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect("is a text")
}

fn parse(file: &str, text: &str) -> Scenario {
    try_parse(file, text).unwrap_or_else(|error| panic!("{error}"))
}

fn try_parse(file: &str, text: &str) -> Result<Scenario, ScenarioError> {
    let properties: Vec<&str> = check::all().iter().map(|(name, _)| *name).collect();
    Scenario::parse(file, text, &properties)
}

/// All scenario files by their path below `scenarios/` without `.json`.
fn shipped() -> BTreeMap<String, Scenario> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios");
    let mut scenarios = BTreeMap::new();
    for path in json_files(&root) {
        let below = path.strip_prefix(&root).expect("lies below").with_extension("").display().to_string();
        if below == "schema" {
            continue;
        }
        let file = format!("scenarios/{below}.json");
        scenarios.insert(below, parse(&file, &read(&file)));
    }
    scenarios
}

fn json_files(folder: &Path) -> Vec<PathBuf> {
    let entries = walkdir::WalkDir::new(folder).sort_by_file_name().into_iter();
    let paths = entries.map(|entry| entry.expect("is readable").into_path());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "json")).collect()
}
