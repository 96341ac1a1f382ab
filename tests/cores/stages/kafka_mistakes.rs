//! The judge of whole Kafka is tested by breaking Kafka. One build has all mistakes, and a flag of the core switches one on.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde::Deserialize;

use crate::support::program::{call, folder, printed};

/// An entry of `tests/cores/mistakes/kafka.toml`.
#[derive(Deserialize)]
struct Mistake {
    class: String,
    old: String,
    new: String,
    caught_by: String,
}

#[test]
fn a_default_sweep_catches_each_gross_mistake_within_30_runs() {
    let mistakes: BTreeMap<String, Mistake> = toml::from_str(include_str!("../mistakes/kafka.toml")).expect("a table");
    let folder = folder("kafka-server-mistakes");
    mistakes.iter().for_each(|(name, mistake)| add_to_patch(&folder, name, mistake));
    fs::write(folder.join("patch/Mistake.java"), include_str!("../mistakes/Mistake.java"))
        .expect("the folder can be written");
    let sweep = |core: &str| {
        let options = "--core-patch patch --seeds 30 --max-fail 1 --jobs 1 --check-determinism 0".split(' ');
        let (code, told) = call(&folder, &Vec::from_iter(["sweep", "--core", core].into_iter().chain(options)));
        (code, Vec::from_iter(told.split_whitespace()).join(" "))
    };
    let (code, told) = sweep("kafka-server");
    assert_eq!(code, 0, "with all mistakes off: {told}");
    let survivors = Vec::from_iter(mistakes.iter().filter_map(|(name, mistake)| {
        let (_, told) = sweep(&format!("kafka-server +{name}"));
        let mut violations = told.split("FAILED ").skip(1).filter_map(|rest| rest.split_once(" the rule: "));
        let is_caught = violations.any(|(message, _)| message.contains(&mistake.caught_by));
        (!is_caught).then(|| format!("{name}: {told}"))
    }));
    assert!(survivors.is_empty(), "{}", survivors.join("\n\n"));
}

fn add_to_patch(folder: &Path, name: &str, Mistake { class, old, new, .. }: &Mistake) {
    let file = folder.join(format!("patch/{class}.java"));
    if !file.exists() {
        printed(folder, &format!("core source kafka-server:4.3.1 {class} patch"), 0);
    }
    let source = fs::read_to_string(&file).expect("the source");
    assert!(source.contains(old), "{class} lacks {old}");
    let new = new.replace("$OLD", old).replace("$ON", &format!("mistakes.Mistake.isOn(\"{name}\")"));
    fs::write(file, source.replace(old, &new)).expect("the source can be changed");
}
