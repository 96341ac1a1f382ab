//! The judge of whole Kafka is tested by breaking Kafka. One build has all mistakes, and flags of the core switch one on.
//!
//! `KRAFTBED_MISTAKES` selects the mistakes whose name or file contains one of its words.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use kraftbed::outcome::Verdict;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::seeds;
use crate::support::findings::list_of;
use crate::support::program::{folder, printed, read_json, shell};
use crate::support::runs::play_shipped;

/// An entry of a table in `tests/cores/mistakes`, whose README describes the fields.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Mistake {
    class: Option<String>,
    old: String,
    new: String,
    caught_by: String,
    next_to: Vec<String>,
    scenario: Option<String>,
    settings: BTreeMap<String, serde_json::Value>,
    unit_test: Option<String>,
    #[serde(skip)]
    name: String,
    #[serde(skip)]
    file: String,
    /// The flags that switch the mistake on.
    #[serde(skip)]
    flags: String,
    /// The reason why the judge must let a generated mistake pass.
    #[serde(skip)]
    allowed_because: Option<String>,
}

/// The file `requests.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Requests {
    /// Each type of request gets one error of each list, in turns.
    errors: Vec<Vec<String>>,
    edit: Mistake,
    types: BTreeMap<String, Mistake>,
    survivors: BTreeMap<String, String>,
}

#[test]
fn the_judge_catches_each_mistake() {
    let words = std::env::var("KRAFTBED_MISTAKES").unwrap_or_default();
    let mut mistakes = [written(), generated()].concat();
    mistakes.retain(|it| it.unit_test.is_none());
    let folder = folder("kafka-server-mistakes");
    let patch = write_patch(&folder, &mistakes);
    mistakes.retain(|it| words.split(' ').any(|word| it.name.contains(word) || it.file.contains(word)));
    assert!(!mistakes.is_empty(), "no mistake has one of the words {words}");
    let cures = list_of(RELEASE).findings.into_iter().filter_map(|finding| finding.cure);
    // All runs are played in this process, whose one JVM stays warm.
    let core = cures.fold(format!("{RELEASE} patch:{patch}"), |core, cure| format!("{core} +{cure}"));
    let (mut sweep, mut controls) = (None, BTreeMap::new());
    seeds::all(mistakes.iter().map(|mistake| {
        let place = mistake.scenario.as_ref().map(|scenario| format!(" in {scenario}"));
        let runs = if place.is_some() { SHORT_RUNS } else { SWEEP_RUNS };
        let name = format!("kafka-mistakes: {}{}", mistake.name, place.unwrap_or_default());
        let mut scenario = |seed: u64| match &mistake.scenario {
            Some(scenario) => own_or_shipped(scenario),
            None => sweep.get_or_insert_with(|| default_sweep(&folder))[&seed].clone(),
        };
        let core = mistake.settings.iter().fold(core.clone(), |core, (key, value)| format!("{core} +{key}={value}"));
        let (seed, core) = match mistake.allowed_because {
            Some(_) => (1, format!("{core} {}", mistake.flags)),
            None => (seeds::find(&name, runs, |seed| catches(mistake, &scenario(seed), &core, seed))?, core),
        };
        let control = controls.entry((scenario(seed), core, seed));
        match control.or_insert_with_key(|(scenario, core, seed)| play_shipped(scenario, core, *seed).outcome.verdict) {
            Verdict::Passed => Ok(seed),
            other => Err(format!("{name}: seed {seed} must pass without the mistake, or with a survivor: {other:?}")),
        }
    }));
}

#[test]
fn each_workaround_has_a_mistake_next_to_it() {
    let list = read_json(&Path::new(crate::ROOT).join("src/cores/kafka-server/known/all.json"));
    let findings = list["findings"].as_array().into_iter().flatten().filter(|it| it["cure"].is_string());
    let mut names = Vec::from_iter(findings.map(|it| it["name"].as_str().expect("a name").to_owned()));
    let mut covered = Vec::from_iter(written().into_iter().flat_map(|mistake| mistake.next_to));
    names.sort();
    covered.sort();
    covered.dedup();
    assert_eq!(covered, names);
    for test in written().into_iter().filter_map(|mistake| mistake.unit_test) {
        let (class, method) = test.split_once('.').expect("a class and a method");
        let search = format!("grep -rq --include {class}.java 'void {method}(' tests/java");
        shell(Path::new(crate::ROOT), &search);
    }
}

fn catches(mistake: &Mistake, scenario: &str, core: &str, seed: u64) -> Result<u64, String> {
    let verdict = play_shipped(scenario, &format!("{core} {}", mistake.flags), seed).outcome.verdict;
    let told = format!("{verdict:?}");
    println!("{}, seed {seed}: {told}", mistake.name);
    if matches!(verdict, Verdict::Violated(_)) && told.contains(&mistake.caught_by) { Ok(seed) } else { Err(told) }
}

fn own_or_shipped(scenario: &str) -> String {
    let own = directory().join(format!("scenarios/{scenario}.json"));
    if own.exists() { own.display().to_string() } else { scenario.to_owned() }
}

/// The scenario of each seed. With the patch, this sweep would repeat its runs to compare them with the release.
fn default_sweep(folder: &Path) -> BTreeMap<u64, String> {
    printed(folder, &format!("sweep --core kafka-server --seeds {SWEEP_RUNS} --jobs 1 --check-determinism 0"), 0);
    let sweep = read_json(&folder.join("sim-results/sweep/sweep.json"));
    let runs = sweep["runs"].as_array().into_iter().flatten().map(|run| {
        let scenario = Path::new(run["scenario"].as_str().expect("a path")).file_stem().expect("a name");
        (run["seed"].as_u64().expect("a seed"), scenario.to_string_lossy().into_owned())
    });
    runs.collect()
}

/// All mistakes that are not generated. An entry without an edit has that of its gross namesake.
fn written() -> Vec<Mistake> {
    let entries = fs::read_dir(directory()).expect("a folder").flatten();
    let mut files = Vec::from_iter(entries.map(|entry| entry.file_name().to_string_lossy().into_owned()));
    files.retain(|file| file != REQUESTS && Path::new(file).extension().is_some_and(|it| it == "toml"));
    files.sort();
    let gross: BTreeMap<String, Mistake> = table(GROSS);
    let mistakes = files.iter().flat_map(|file| {
        table::<BTreeMap<String, Mistake>>(file).into_iter().map(|(name, own)| {
            let Mistake { class, old, new, caught_by, .. } = gross.get(&name).unwrap_or(&own).clone();
            let caught_by = if own.caught_by.is_empty() { caught_by } else { own.caught_by };
            let new = new.replace("$ON", &format!("mistakes.Mistake.isOn(\"{name}\")"));
            Mistake { class, old, new, caught_by, flags: format!("+{name}"), name, file: file.clone(), ..own }
        })
    });
    mistakes.collect()
}

/// For each type of request: a server that sometimes gives no answer, and servers that sometimes give a wrong error.
fn generated() -> Vec<Mistake> {
    let Requests { errors, edit, types, mut survivors } = table(REQUESTS);
    let mut all = Vec::new();
    for (turn, (request, own)) in types.into_iter().enumerate() {
        for answer in errors.iter().map(|list| &*list[turn % list.len()]).chain(["no_answer"]) {
            let name = format!("{request}_gets_{answer}");
            all.push(Mistake {
                flags: format!("+mistake_in_{request} +gets_{answer}"),
                allowed_because: survivors.remove(&name),
                scenario: own.scenario.clone().or(edit.scenario.clone()),
                settings: own.settings.clone(),
                file: REQUESTS.to_owned(),
                name,
                ..edit.clone()
            });
        }
    }
    assert!(survivors.is_empty(), "these survivors are not generated: {survivors:?}");
    all
}

/// Returns the folder of the patch.
fn write_patch(folder: &Path, mistakes: &[Mistake]) -> String {
    let mut edits = Vec::from_iter(mistakes.iter().map(|it| (it.class.as_ref().expect(&it.name), &it.old, &it.new)));
    edits.sort();
    edits.dedup();
    for (class, old, new) in edits {
        let files = ["java", "scala"].map(|language| folder.join(format!("patch/{class}.{language}")));
        if !files.iter().any(|file| file.exists()) {
            printed(folder, &format!("core source {RELEASE} {class} patch"), 0);
        }
        let file = files.iter().find(|file| file.exists()).expect("a source");
        let source = fs::read_to_string(file).expect("the source");
        assert!(source.contains(old), "{class} lacks {old}");
        fs::write(file, source.replace(old, &new.replace("$OLD", old))).expect("the source can be changed");
    }
    fs::copy(directory().join("java/mistakes/Mistake.java"), folder.join("patch/Mistake.java"))
        .expect("the folder can be written");
    folder.join("patch").display().to_string()
}

fn table<T: DeserializeOwned>(file: &str) -> T {
    let text = fs::read_to_string(directory().join(file)).expect(file);
    toml::from_str(&text).unwrap_or_else(|why| panic!("{file}: {why}"))
}

fn directory() -> PathBuf {
    Path::new(crate::ROOT).join("tests/cores/mistakes")
}

const RELEASE: &str = "kafka-server:4.3.1";
const GROSS: &str = "kafka.toml";
const REQUESTS: &str = "requests.toml";

/// The runs within which a default sweep must catch a gross mistake, and a short scenario any other mistake.
const SWEEP_RUNS: u64 = 30;
const SHORT_RUNS: u64 = 8;
