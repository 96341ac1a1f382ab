//! Bugs that are injected into the source of a core, as data. Each file `SET/NAME.toml` here is a [`List`].
//!
//! | set | bugs |
//! |---|---|
//! | `regression` | from the history of Raft libraries, and from the rules of Raft; the checks were improved with them |
//! | `real` | of released versions, by ticket; a default sweep must find each |
//! | `fixed` | from the histories of Kafka and etcd, by the rule at the top of each file; for a score |
//! | `unseen` | for a score; once a check is changed for one of them, a new score needs a new set |
//!
//! `cargo test --test cores injected` runs the [`Test`] of each bug that has one. `cargo bench --bench bugs` sweeps.
#![allow(dead_code, reason = "the tests read some keys, and the benchmark reads others")]

pub mod inject;

use std::collections::BTreeMap;
use std::path::Path;

use serde::Deserialize;

/// The bugs of one source.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct List {
    /// `SET/NAME`.
    #[serde(skip)]
    pub name: String,
    /// The shipped core that has the unchanged source. Our node and the kits' examples have none.
    pub core: Option<String>,
    /// A list of released bugs needs none.
    pub source: Option<Source>,
    /// The core's settings in all runs, such as `+sync_on_start`.
    #[serde(default)]
    pub settings: String,
    /// The runs of a sweep; by default 1,000.
    pub runs: Option<u64>,
    /// A sweep is made in this many parts. Each ends at its first failure, and none begins after the bug is found.
    pub slices: Option<u64>,
    #[serde(rename = "bug")]
    pub bugs: BTreeMap<String, Bug>,
}

impl List {
    /// The language of the edits. A list of released bugs has none, and counts as Rust.
    pub fn language(&self) -> Language {
        let has = |folder: &str, file: &str| Path::new(&format!("{ROOT}/src/{folder}/{file}")).exists();
        match &self.source {
            Some(Source::Kafka) => Language::Java,
            Some(Source::Module(_) | Source::Modules(_)) => Language::Go,
            Some(Source::Folder(folder)) if has(folder, "go.mod") => Language::Go,
            Some(Source::Folder(folder)) if !has(folder, "Cargo.toml.in") => Language::Python,
            Some(Source::Folder(_) | Source::Crate(_) | Source::Node) | None => Language::Rust,
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub enum Language {
    Go,
    Java,
    Python,
    Rust,
}

/// The code that the edits change, in a copy.
#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// This repository. Its bugs can only be swept.
    Node,
    /// An adapter in Python, Go or Rust, or a kit's example, by its path below `src`.
    Folder(String),
    /// The core's library in Go, as `MODULE@VERSION`.
    Module(String),
    /// A checkout of several such modules, by their folders.
    Modules(BTreeMap<String, String>),
    /// The core's library in Rust, in the version that its adapter pins.
    Crate(String),
    /// Files are named without the folders of their packages, unless two have the same name.
    Kafka,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Bug {
    pub edits: Vec<Edit>,
    /// In place of edits: the released core that has the bug.
    pub core: Option<String>,
    /// A sweep must report this known finding.
    pub finding: Option<String>,
    /// A sweep must violate one of these. Without them or a finding, any failure counts, and the bug may survive.
    pub properties: Vec<String>,
    /// Replaces the runs of the list.
    pub runs: Option<u64>,
    /// How the bug does harm. It is printed if the bug survives.
    pub harm: Option<String>,
    pub test: Option<Test>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edit {
    pub file: String,
    /// Each of these texts, and then `old`, is the first one behind the one before. Without them, `old` must be unique.
    #[serde(default)]
    pub after: Vec<String>,
    pub old: String,
    /// `$OLD` stands for the old text. In Go, in Kafka, in a crate and in our node, `$ON` is true while this bug is tried. The
    /// bugs that have it in every edit share one build. Go also has `pick($ON, NEW, $OLD)` for values.
    pub new: String,
}

/// Some seed must violate the property with the bug, and pass without it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Test {
    /// The name of a shipped scenario, or of a file in `tests/bugs/scenarios`.
    pub scenario: String,
    pub property: String,
    pub kind: Option<String>,
    /// A part of the violation's message.
    pub message: Option<String>,
    /// The budget of the search; by default 200.
    pub seeds: Option<u64>,
    /// Further settings of the core.
    #[serde(default)]
    pub settings: String,
    /// The properties that would fail first.
    #[serde(default)]
    pub waive: Vec<String>,
}

/// The lists of all sets, by name.
pub fn lists() -> Vec<List> {
    let mut lists = Vec::new();
    for set in ["fixed", "real", "regression", "unseen"] {
        for entry in std::fs::read_dir(format!("{ROOT}/tests/bugs/{set}")).expect(set) {
            let file = entry.expect("a file").path();
            let list = toml::from_str(&inject::read(&file)).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
            lists.push(List { name: format!("{set}/{}", file.file_stem().expect("a name").display()), ..list });
        }
    }
    lists.sort_by(|one, other| one.name.cmp(&other.name));
    lists
}

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
