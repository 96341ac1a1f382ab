//! [`RunFlags`]: the options of a command that change a run or its verdict. Results store them in the key `options`.
//!
//! Each use of the options is a function here that names every field. So a new option does not compile until printed commands,
//! `merge`, baselines, `shrink` and `keep` all handle it. Do not write `..` in these functions.

use std::collections::BTreeSet;
use std::fmt::Display;

use serde::{Deserialize, Serialize};

use crate::report::schema::Hexadecimal;
use crate::text::plain;
use crate::time::Instant;

/// Each field is named after its flag. The JSON lacks the options that were not given.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RunFlags {
    /// `--core`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core: Option<String>,
    /// `--core-memory`, in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core_memory_bytes: Option<u64>,
    /// `--core-patch`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core_patch: Option<String>,
    /// `--core-timeout`, in nanoseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core_timeout_ns: Option<u64>,
    /// `--events-max`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events_max: Option<u64>,
    /// `--known`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub known: Option<KnownFlag>,
    /// `--node-program`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_program: Option<String>,
    /// Each `--plant`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub plant: Vec<String>,
    /// `--power-loss`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub power_loss: Option<String>,
    /// `--real`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub real: bool,
    /// Each `KEY=VALUE`, in the given order, because a later one may replace an earlier one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub set: Vec<String>,
    /// `--strict`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub strict: bool,
    /// `--until`, in nanoseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until_ns: Option<u64>,
    /// `--upgrade-to`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub upgrade_to: Option<String>,
    /// Each `--waive`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub waive: BTreeSet<String>,
    /// Each `--without`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub without: BTreeSet<String>,
}

/// The value of `--known`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KnownFlag {
    #[serde(rename = "none")]
    NoFindings,
    /// `hash` is that of the file's text. Results without the key `options` do not have it.
    File { hash: Option<Hexadecimal>, path: FilePath },
}

/// A path, which need not be UTF-8.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum FilePath {
    Text(String),
    Bytes(Vec<u8>),
}

/// The keys of `verdict.json` and of `run --output-format json`.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct FlagsOfRun {
    /// The options that decide the run.
    pub options: RunFlags,
    /// The waivers that the scenario's text has.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub waived_by_scenario: Vec<String>,
}

impl RunFlags {
    /// For printed commands: the options as words of a shell, each with a space before it.
    pub fn words(&self) -> String {
        let RunFlags {
            core,
            core_memory_bytes,
            core_patch,
            core_timeout_ns,
            events_max,
            known,
            node_program,
            plant,
            power_loss,
            real,
            set,
            strict,
            until_ns,
            upgrade_to,
            waive,
            without,
        } = self;
        let known = known.as_ref().map(|known| format!(" --known {}", plain::path_word(known.value())));
        [
            String::from(if *real { " --real" } else { "" }),
            repeated("--node-program", node_program),
            repeated("--core", core),
            repeated("--core-patch", core_patch),
            repeated("--upgrade-to", upgrade_to),
            known.unwrap_or_default(),
            repeated("--set", set),
            repeated("--plant", plant),
            repeated("--power-loss", power_loss),
            repeated("--without", without),
            String::from(if *strict { " --strict" } else { "" }),
            repeated("--waive", waive),
            repeated("--until", until_ns.map(Instant)),
            repeated("--events-max", events_max),
            repeated("--core-timeout", core_timeout_ns.map(Instant)),
            repeated("--core-memory", core_memory_bytes),
        ]
        .concat()
    }

    /// For `merge`: the options that all shards of a sweep must share, each with its value in words.
    pub fn shared_by_shards(&self) -> Vec<(&'static str, String)> {
        let RunFlags {
            core,
            // Each machine may need other limits. A run that exceeds one is undecided, and never passes.
            core_memory_bytes: _,
            core_timeout_ns: _,
            core_patch,
            events_max,
            known,
            node_program,
            plant,
            power_loss,
            real,
            set,
            strict,
            until_ns,
            upgrade_to,
            waive,
            without,
        } = self;
        vec![
            ("the list of injected bugs", listed(plant, "none")),
            ("--events-max", listed(events_max, "the default")),
            ("--known", listed(known.as_ref().map(KnownFlag::content), "the default")),
            ("the core", listed(core, "kraftbed's own")),
            ("--real", String::from(if *real { "on" } else { "off" })),
            ("--node-program", listed(node_program, "none")),
            ("--core-patch", listed(core_patch, "none")),
            ("--upgrade-to", listed(upgrade_to, "none")),
            ("--power-loss", listed(power_loss, "the default")),
            ("--set", listed(set, "none")),
            ("--without", listed(without, "none")),
            ("--strict", String::from(if *strict { "on" } else { "off" })),
            ("--waive", listed(waive, "none")),
            ("--until", listed(until_ns.map(Instant), "none")),
        ]
    }

    /// For baselines: the options that can hide a bug which is still there. The core, its patch and the plants are the code under
    /// test, which a later sweep is meant to change.
    pub fn conditions(&self) -> RunFlags {
        RunFlags {
            core: None,
            core_memory_bytes: None,
            core_patch: None,
            core_timeout_ns: None,
            events_max: self.events_max,
            known: self.known.as_ref().map(|known| KnownFlag::new(known.value(), None)),
            node_program: None,
            plant: Vec::new(),
            power_loss: self.power_loss.clone(),
            real: self.real,
            set: self.set.clone(),
            strict: self.strict,
            until_ns: self.until_ns,
            upgrade_to: self.upgrade_to.clone(),
            waive: self.waive.clone(),
            without: self.without.clone(),
        }
    }

    /// For `shrink`: the options that the file of one run cannot hold, so that its command needs them. That file is a
    /// `smaller.json` or a resolved scenario.
    pub fn beside_resolved_file(&self) -> RunFlags {
        RunFlags {
            core: None,
            core_memory_bytes: self.core_memory_bytes,
            core_patch: None,
            core_timeout_ns: self.core_timeout_ns,
            events_max: self.events_max,
            known: self.known.clone(),
            node_program: self.node_program.clone(),
            plant: Vec::new(),
            power_loss: None,
            real: self.real,
            set: Vec::new(),
            strict: false,
            until_ns: self.until_ns,
            upgrade_to: None,
            waive: BTreeSet::new(),
            without: BTreeSet::new(),
        }
    }

    /// For `keep`: the options that the sweep of a kept file needs. That file does not name the code under test.
    pub fn beside_kept_file(&self) -> RunFlags {
        RunFlags {
            core: self.core.clone(),
            core_memory_bytes: self.core_memory_bytes,
            core_patch: self.core_patch.clone(),
            core_timeout_ns: self.core_timeout_ns,
            // The file's rate was measured with runs that went on to their end.
            events_max: None,
            until_ns: None,
            known: self.known.clone(),
            node_program: self.node_program.clone(),
            plant: self.plant.clone(),
            power_loss: None,
            real: self.real,
            set: Vec::new(),
            strict: false,
            upgrade_to: self.upgrade_to.clone(),
            waive: BTreeSet::new(),
            without: BTreeSet::new(),
        }
    }
}

impl KnownFlag {
    /// `value` is the word after the flag.
    pub fn new(value: &[u8], hash: Option<u64>) -> KnownFlag {
        if value == NO_FINDINGS {
            return KnownFlag::NoFindings;
        }
        let path = String::from_utf8(value.to_vec()).map_or_else(|_| FilePath::Bytes(value.to_vec()), FilePath::Text);
        KnownFlag::File { hash: hash.map(Hexadecimal), path }
    }

    /// The word after the flag.
    pub fn value(&self) -> &[u8] {
        match self {
            KnownFlag::NoFindings => NO_FINDINGS,
            KnownFlag::File { path: FilePath::Text(path), .. } => path.as_bytes(),
            KnownFlag::File { path: FilePath::Bytes(path), .. } => path,
        }
    }

    /// Each machine may have the file at a path of its own.
    fn content(&self) -> String {
        match self {
            KnownFlag::NoFindings => "none".to_owned(),
            KnownFlag::File { hash: Some(hash), .. } => format!("a file with hash {hash}"),
            KnownFlag::File { hash: None, .. } => "a file".to_owned(),
        }
    }
}

impl FlagsOfRun {
    /// The properties of a suite in a JUnit report.
    pub fn properties(&self) -> Vec<(&'static str, String)> {
        let waived = BTreeSet::from_iter(self.options.waive.iter().chain(&self.waived_by_scenario));
        let properties = [("options", self.options.words().trim_start().to_owned()), ("waived", listed(waived, ""))];
        properties.into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }
}

/// The flag once for each value.
fn repeated(flag: &str, values: impl IntoIterator<Item = impl Display>) -> String {
    values.into_iter().map(|value| format!(" {flag} {}", plain::word(value.to_string()))).collect()
}

fn listed(values: impl IntoIterator<Item = impl Display>, if_empty: &str) -> String {
    let values = Vec::from_iter(values.into_iter().map(|value| value.to_string()));
    if values.is_empty() { if_empty.to_owned() } else { values.join(", ") }
}

const NO_FINDINGS: &[u8] = b"none";
