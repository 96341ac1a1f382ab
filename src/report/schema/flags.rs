//! [`RunFlags`]: the options of a command that change a run or its verdict. Results store them in the key `options`.
//!
//! A flag is declared here once, as a field: its word and its [`Use`]s, its place on the command line, and its key in results.
//! Printed commands, `merge`, baselines, `shrink` and `keep` all follow from that. `campaign::flags` applies it to a scenario.
//!
//! The flags with `skip` belong to groups of arguments that other commands share, or that only some commands have.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::report::schema::Hexadecimal;
use crate::report::schema::flag_values::{self as values, FlagValue, Nanoseconds, listed};
use crate::text::plain;

/// Makes the struct, and the functions that go through all its fields.
macro_rules! run_flags {
    (
        $(#[$outer:meta])*
        $visibility:vis struct RunFlags {
            $(#[doc = $doc:literal] #[flag($flag:literal, $($uses:ident),+)] $(#[$arg:meta])* pub $field:ident: $kind:ty,)*
        }
    ) => {
        $(#[$outer])*
        $visibility struct RunFlags {
            $(#[doc = $doc] $(#[$arg])* pub $field: $kind,)*
        }

        impl RunFlags {
            /// Each flag with its uses and its value, in the order of printed commands.
            fn each(&self) -> Vec<(&'static str, &'static [Use], &dyn FlagValue)> {
                vec![$(($flag, &[$(Use::$uses),+], &self.$field)),*]
            }

            /// The flags with this use.
            fn only(&self, wanted: Use) -> RunFlags {
                let mut flags = RunFlags::default();
                $(if [$(Use::$uses),+].contains(&wanted) {
                    flags.$field.clone_from(&self.$field);
                })*
                flags
            }
        }

        impl From<RunFlags> for Map<String, Value> {
            fn from(flags: RunFlags) -> Map<String, Value> {
                let mut given = Map::new();
                $(if flags.$field != <$kind>::default() {
                    given.insert(stringify!($field).to_owned(), serde_json::json!(flags.$field));
                })*
                given
            }
        }
    };
}

run_flags! {

/// Each key is named after its flag. A result lacks the options that were not given.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, clap::Args)]
#[serde(default, into = "Map<String, Value>")]
#[group(skip)]
#[command(about = None, long_about = None)]
pub struct RunFlags {
    /// `--real`.
    #[flag("--real", Shards, Baseline, ResolvedFile, KeptFile)]
    #[arg(skip)]
    pub real: bool,
    /// `--node-program`.
    #[flag("--node-program", Shards, ResolvedFile, KeptFile)]
    #[arg(skip)]
    pub node_program: Option<String>,
    /// `--core`.
    #[flag("--core", Shards, KeptFile)]
    #[arg(skip)]
    pub core: Option<String>,
    /// `--core-patch`.
    #[flag("--core-patch", Shards, KeptFile)]
    #[arg(skip)]
    pub core_patch: Option<String>,
    /// `--upgrade-to`.
    #[flag("--upgrade-to", Shards, Baseline, KeptFile)]
    #[arg(skip)]
    pub upgrade_to: Option<String>,
    /// `--known`.
    #[flag("--known", Shards, Baseline, ResolvedFile, KeptFile)]
    #[arg(skip)]
    pub known: Option<KnownFlag>,
    /// Each `KEY=VALUE`, in the given order, because a later one may replace an earlier one.
    #[flag("--set", Shards, Baseline)]
    #[arg(long, value_name = "KEY=VALUE", value_parser = values::key_and_value)]
    #[arg(help = "Give a key of the scenario this value, as in settings.fetch_timeout=1s or steps.0.at=3s. VALUE is JSON, or \
        else a string. May be given several times. The names of the result's default folders then end in -set-HASH. \
        `sweep` compares several values on the same seeds, as in settings.fetch_timeout=2s,1s.")]
    pub set: Vec<String>,
    /// Each `--plant`.
    #[flag("--plant", Shards, KeptFile)]
    #[arg(long, value_parser = values::plant)]
    #[arg(help = "Inject this bug of `kraftbed list plants`, in addition to the scenario's.")]
    pub plant: Vec<String>,
    /// `--power-loss`.
    #[flag("--power-loss", Shards, Baseline)]
    #[arg(long, value_name = "MODEL", value_parser = values::power_loss)]
    #[arg(help = "The model of a power loss: posix (all that POSIX allows) or ordered (metadata stays in order, close to ext4 \
        and XFS). [default: that of the scenario, or else posix]")]
    pub power_loss: Option<String>,
    /// Each `--without`.
    #[flag("--without", Shards, Baseline)]
    #[arg(long, value_name = "FAULT", value_parser = values::fault, value_delimiter = ',')]
    #[arg(help = "Leave out this kind of `kraftbed list faults`. A scenario that needs the fault, such as one with a step for \
        it, is skipped. May be given several times.")]
    pub without: Vec<String>,
    /// `--strict`.
    #[flag("--strict", Shards, Baseline)]
    #[arg(long)]
    #[arg(help = "Fail at a warning: a harmless departure of your core from the Raft paper. The cores of kraftbed always fail \
        there.")]
    pub strict: bool,
    /// Each `--waive`.
    #[flag("--waive", Shards, Baseline)]
    #[arg(long, value_name = "NAME", value_parser = values::property, value_delimiter = ',')]
    #[arg(help = "Do not check this property, or this kind of violation, to see the failures behind a bug that ends most runs \
        early. May be given several times.")]
    pub waive: Vec<String>,
    /// Each `--branch`, in the order of the run.
    #[flag("--branch", Shards, Baseline)]
    #[arg(long, value_name = "EVENT:SALT", value_parser = values::branch)]
    #[arg(help = "Draw other random numbers from this event on, as in 5120:1 or 2.5s:1. Each salt gives other numbers, and the \
        salt 0 those of the seed again. May be given several times, in the order of the run.")]
    pub branch: Vec<String>,
    /// `--until`, in nanoseconds.
    #[flag("--until", Shards, Baseline, ResolvedFile)]
    #[arg(skip)]
    pub until_ns: Option<Nanoseconds>,
    /// `--events-max`.
    #[flag("--events-max", Shards, Baseline, ResolvedFile)]
    #[arg(skip)]
    pub events_max: Option<u64>,
    /// `--core-timeout`, in nanoseconds.
    #[flag("--core-timeout", ResolvedFile, KeptFile)]
    #[arg(skip)]
    pub core_timeout_ns: Option<Nanoseconds>,
    /// `--core-memory`, in bytes.
    #[flag("--core-memory", ResolvedFile, KeptFile)]
    #[arg(skip)]
    pub core_memory_bytes: Option<u64>,
}

}

/// The places in which a flag counts, beside the command that replays a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Use {
    /// All shards of a sweep must agree on it. Each machine may need other limits: a run that exceeds one never passes.
    Shards,
    /// It can hide a bug that is still there. The core, its patch and the plants are the code under test, which a later sweep is
    /// meant to change.
    Baseline,
    /// The file of one run cannot hold it, so the command for a `smaller.json` or a resolved scenario needs it.
    ResolvedFile,
    /// The sweep of a kept file needs it. That file does not name the code under test, and its rate was measured with runs that
    /// went on to their end.
    KeptFile,
}

/// The value of `--known`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KnownFlag {
    #[serde(rename = "none")]
    NoFindings,
    /// `hash` is that of the file's text.
    ///
    /// Results without the key `options` do not have it.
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
        self.each().into_iter().map(|(flag, _, value)| value.as_arguments(flag)).collect()
    }

    /// For `merge`: the options that all shards of a sweep must share, each with its value in words.
    pub fn shared_by_shards(&self) -> Vec<(&'static str, String)> {
        let shared = self.each().into_iter().filter(|(_, uses, _)| uses.contains(&Use::Shards));
        shared.map(|(flag, _, value)| (flag, value.in_words())).collect()
    }

    /// For baselines: the options that can hide a bug which is still there. The list of findings may change.
    pub fn conditions(&self) -> RunFlags {
        let known = self.known.as_ref().map(|known| KnownFlag::new(known.value(), None));
        RunFlags { known, ..self.only(Use::Baseline) }
    }

    /// For `shrink`: the options that the command for the file of one run needs.
    pub fn beside_resolved_file(&self) -> RunFlags {
        self.only(Use::ResolvedFile)
    }

    /// For `keep`: the options that the sweep of a kept file needs.
    pub fn beside_kept_file(&self) -> RunFlags {
        self.only(Use::KeptFile)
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
}

impl FlagValue for Option<KnownFlag> {
    fn as_arguments(&self, flag: &str) -> String {
        self.iter().map(|known| format!(" {flag} {}", plain::path_word(known.value()))).collect()
    }

    /// Each machine may have the file at a path of its own.
    fn in_words(&self) -> String {
        match self {
            None => "the default".to_owned(),
            Some(KnownFlag::NoFindings) => "none".to_owned(),
            Some(KnownFlag::File { hash: Some(hash), .. }) => format!("a file with hash {hash}"),
            Some(KnownFlag::File { hash: None, .. }) => "a file".to_owned(),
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

const NO_FINDINGS: &[u8] = b"none";
