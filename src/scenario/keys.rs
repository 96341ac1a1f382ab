//! Every key of the language, object by object, in the order in which a resolved scenario writes them.
//!
//! This is the one place where keys are listed: the reader refuses all others, and a test compares `scenarios/schema.json`
//! with it.

use crate::client::work::{Kind, Reads};
use crate::client::workload::Acks;
use crate::scenario::fault::Family;
use crate::scenario::quorum_keys;
use crate::scenario::script::{Advertised, Format};
use crate::scenario::settings::SETTINGS;
use crate::scenario::{Fault, snapshot_keys};

/// The scenario itself. By `about`, readers and the library recognise a file as a scenario. `$schema` is for editors, and changes
/// nothing.
pub const SCENARIO: &[&str] = &[
    "about",
    "version",
    "seed",
    "voters",
    "observers",
    "quorum",
    "core",
    "core_settings",
    "roles",
    "regions",
    "upgrade",
    "settings",
    "node_settings",
    "workload",
    "faults",
    "datagram",
    "shuffle_ties",
    "steps",
    "duration",
    "until",
    "plant",
    "beyond_budget",
    "waive",
    "strict",
    "expect",
    "outage_threshold",
    "kept",
    "covers_within",
    "data_bytes_max",
    "weight",
    "main_fault",
    "needs_pre_vote",
    "power_loss",
    "branches",
    "decisions",
    "otherwise",
    "$schema",
];

pub(crate) const ROLE: &[&str] = &["nodes", "core"];

pub(crate) const REGION: &[&str] = &["nodes", "clients", "to"];

/// An entry of a region's `to`, if it is an object.
pub(crate) const ROUTE: &[&str] = &["latency", "bandwidth"];

pub(crate) const KEPT: &[&str] = &["failure", "found_in", "failed", "tried", "runs"];

pub(crate) const UPGRADE: &[&str] = &["to", "after"];

/// One entry of `workload`.
pub const WORK: &[&str] = &["clients", "kind", "operations", "rate", "value_bytes", "reads", "acks"];

/// The keys of `faults` that are not kinds of fault.
pub const SWARM: &[&str] = &[
    "swarm",
    "odds",
    "every",
    "aimed",
    "held",
    "spot_checks",
    "outage",
    "mixed_settings",
    "examined",
    "tight_bounds",
    "staggered",
    "rot_while_running",
    "backup",
    "wrong_disks",
    "drawn_settings",
];

/// One entry of `steps`.
pub const STEP: &[&str] = &["at", "after", "when", "leader_of", "let", "do"];

/// An entry of `steps` that repeats others.
pub(crate) const REPEAT: &[&str] = &["repeat", "steps"];

/// `when`, and with `at_most` also `until`.
pub const CONDITION: &[&str] = &[
    "high_watermark_over",
    "high_watermark_gains",
    "high_watermark_times",
    "high_watermark_ahead_of",
    "log_start_over",
    "log_start_ahead_of",
    "acknowledged",
    "voters",
    "leader",
    "elapsed",
    "on",
    "at_most",
];

/// The actions of `do`. `heal` and `upgrade` may stand alone as strings. The faults from `slow_sync` to `task_stall` are those of
/// `script::impairment`.
pub const ACTIONS: &[&str] = &[
    "crash",
    "power",
    "kill",
    "shutdown",
    "pause",
    "restart",
    "wipe",
    "rot",
    "resign",
    "isolate",
    "partition",
    "connect_only",
    "cut",
    "cut_one_way",
    "slow_sync",
    "failed_sync",
    "disk_full",
    "drift",
    "jump",
    "jitter",
    "stall",
    "reset",
    "drop",
    "duplicate",
    "reorder",
    "task_stall",
    "add_voter",
    "remove_voter",
    "upgrade",
    "reformat",
    "move",
    "advertise",
    "heal",
    "one_of",
];

/// Keys that may stand beside the name of an action.
pub const ACTION_OPTIONS: &[&str] =
    &["within", "by", "odds", "during", "lasting", "refused", "with", "controllers", "to", "as"];

/// The values of `with`.
pub(crate) const FORMATS: &[(&str, Format)] = &[
    ("no_initial_controllers", Format::NoInitialControllers),
    ("initial_controllers", Format::InitialControllers),
    ("new_voter", Format::NewVoter),
    ("standalone", Format::Standalone),
];

/// The values of `as`.
pub(crate) const ADVERTISED: &[(&str, Advertised)] = &[
    ("unreachable", Advertised::Unreachable),
    ("localhost", Advertised::Localhost),
    ("other_node", Advertised::OtherNode),
    ("no_host", Advertised::NoHost),
    ("own", Advertised::Own),
];

/// The values of `refused`: Kafka's names and codes.
pub(crate) const REFUSALS: &[(&str, i16)] = &[
    ("REQUEST_TIMED_OUT", 7),
    ("UNSUPPORTED_VERSION", 35),
    ("INVALID_REQUEST", 42),
    ("INVALID_UPDATE_VERSION", 95),
    ("DUPLICATE_VOTER", 126),
    ("VOTER_NOT_FOUND", 127),
];

/// Words that name nodes, and may therefore not be bound by `let`.
pub const TARGETS: &[&str] = &["leader", "voters", "followers", "observers", "all", "rest", "majority"];

pub const EXPECT: &[&str] = &["leader_changes", "longest_outage", "violates", "within_seeds"];

/// An entry of `decisions`.
pub const DECISION: &[&str] = &["stream", "n", "is", "are"];

/// Streams of draws; an `N` stands for a number.
pub const STREAMS: &[&str] = &[
    "answers",
    "audit",
    "clock N",
    "compression N",
    "disk N",
    "drills",
    "fault N",
    "goals",
    "link N>N",
    "nemesis",
    "operator",
    "outage",
    "restart N",
    "role N",
    "script",
    "slips",
    "spot checks",
    "stops",
    "ties",
];

/// Words for the choices 1 and 0.
pub const CHOICES: &[(&str, u64)] =
    &[("drop", 1), ("reset", 1), ("stall", 1), ("fail", 1), ("yes", 1), ("deliver", 0), ("no", 0)];

/// The reads of clients between writes, by name.
pub const READS: &[(&str, Reads)] = &[("none", Reads::None), ("committed", Reads::Committed), ("tail", Reads::Tail)];

/// The acknowledgements that clients can want, as Kafka spells them.
pub const ACKS: &[(&str, Acks)] = &[("all", Acks::All), ("0", Acks::None)];

/// Whether this is the name of a stream.
pub fn is_stream(name: &str) -> bool {
    STREAMS.contains(&stream_shape(name).as_str())
}

/// A name with `N` for each of its numbers.
pub fn stream_shape(name: &str) -> String {
    let mut shape = String::new();
    for letter in name.chars() {
        let letter = if letter.is_ascii_digit() { 'N' } else { letter };
        if letter != 'N' || !shape.ends_with('N') {
            shape.push(letter);
        }
    }
    shape
}

/// The keys of `settings`.
pub fn settings() -> Vec<&'static str> {
    SETTINGS.iter().map(|setting| setting.name).chain(snapshot_keys::NAMES).chain(quorum_keys::SETTINGS).collect()
}

/// The keys of `faults`.
pub fn faults() -> Vec<&'static str> {
    SWARM.iter().copied().chain(Fault::ALL.iter().map(|kind| kind.name())).collect()
}

/// The action that brings a kind of fault about in a step, if there is one.
pub(crate) fn action_for(kind: Fault) -> Option<&'static str> {
    let name = if kind == Fault::Power { "crash" } else { kind.name() };
    ACTIONS.contains(&name).then_some(name)
}

/// The families that `swarm` can name.
pub fn families() -> Vec<&'static str> {
    Family::ALL.map(Family::name).to_vec()
}

/// The workloads of clients, by name.
pub fn work_kinds() -> Vec<(&'static str, Kind)> {
    Kind::ALL.map(|kind| (kind.name(), kind)).to_vec()
}

/// The words of a table.
pub fn words<T>(table: &[(&'static str, T)]) -> Vec<&'static str> {
    table.iter().map(|(word, _)| *word).collect()
}

/// The word for a value of a table.
pub fn word_for<T: PartialEq>(table: &[(&'static str, T)], value: &T) -> &'static str {
    let row = table.iter().find(|(_, candidate)| candidate == value);
    row.expect("invariant: every value of the language has a word").0
}
