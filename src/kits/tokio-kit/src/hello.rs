//! A core's declarations in its answer to `hello`. kraftbed's manual describes each field.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::{Value, json};

#[derive(Serialize)]
pub struct Hello {
    pub name: &'static str,
    pub version: &'static str,
    /// A hash for each library, by its name.
    pub libraries: BTreeMap<&'static str, &'static str>,
    pub reads: Reads,
    /// The fields of [`View`](crate::facts::View) that the adapter fills. The others are not sent.
    pub view: Vec<Fact>,
    /// Whether the core has nodes that copy the log and do not vote.
    pub observers: bool,
    pub faults: Vec<&'static str>,
    pub features: Vec<Feature>,
    pub settings: BTreeMap<&'static str, Setting>,
    /// Each promise, with the switches that it needs.
    pub promises: BTreeMap<&'static str, Vec<&'static str>>,
    protocol: u32,
    wire: &'static str,
    files: &'static str,
    disk: &'static str,
    operations: [&'static str; 2],
    records: &'static str,
}

impl Hello {
    /// A core with linearizable reads that shows no fact, and takes the faults that need no code in the adapter.
    pub fn new(name: &'static str, version: &'static str) -> Self {
        let network = ["cut", "cut_one_way", "isolate", "reset", "stall", "jitter", "drop", "duplicate", "reorder"];
        let process = ["pause", "kill", "kill_in_recovery", "drift"];
        let disk = ["slow_sync", "failed_sync", "power", "torn", "lost_sectors", "lost_entries"];
        Self {
            name,
            version,
            libraries: BTreeMap::new(),
            reads: Reads::Linearizable,
            view: Vec::new(),
            observers: false,
            faults: [&network[..], &process, &disk].concat(),
            features: vec![
                Feature::Log,
                Feature::Settings,
                Feature::Promises,
                Feature::BackgroundSyncs,
                Feature::TaskStalls,
            ],
            settings: BTreeMap::new(),
            promises: BTreeMap::new(),
            protocol: 1,
            wire: "opaque",
            files: "opaque",
            disk: "blocking",
            operations: ["append", "read"],
            records: "new",
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    Linearizable,
    /// A read may miss the newest records.
    Committed,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    Role,
    Epoch,
    Leader,
    Vote,
    HighWatermark,
    LogEnd,
}

impl Fact {
    pub const ALL: [Self; 6] = [Self::Role, Self::Epoch, Self::Leader, Self::Vote, Self::HighWatermark, Self::LogEnd];
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Feature {
    Log,
    Settings,
    Promises,
    BackgroundSyncs,
    TaskStalls,
    /// The adapter describes its storage by [`Stored`](crate::facts::Stored). Otherwise the kit drops these.
    Entries,
    /// The adapter describes its messages by [`Label`](crate::network::Label). Otherwise the kit drops these.
    Labels,
    Snapshots,
    Members,
    MembersWhenApplied,
    JointChanges,
    InitialState,
    SeparateVoteWrites,
    ResumedLeadership,
}

/// The lowest and the highest value that a run draws. A `+` word can choose any other.
#[derive(Serialize)]
#[serde(untagged)]
pub enum Setting {
    Switch(bool, bool),
    Number(u64, u64),
}

impl Setting {
    pub const ON_OR_OFF: Self = Self::Switch(false, true);
    pub const OFF: Self = Self::Switch(false, false);
}

/// Further declarations, for [`Core::extensions`](crate::Core::extensions). Begin with the default, which has none.
#[derive(Default)]
#[non_exhaustive]
pub struct Extensions {
    /// With [`Feature::Members`]: nodes join and leave the cluster, by `add_member` and `remove_member`.
    pub joins: bool,
    /// Writes and syncs can fail, see [`files`](crate::files). After such an error the node may panic.
    pub disk_errors: bool,
    /// The judge holds the labels against these limits, such as `entries_per_append`.
    pub limits: BTreeMap<&'static str, Limit>,
    /// The values of the settings in production, each a boolean or a number. A run that measures gets them, and the other
    /// flags are off. Without any, every run draws its settings.
    pub deployed: BTreeMap<&'static str, Value>,
    /// Each of the protocol's habits that the core has, with the switches that turn it on. With `None`, a step that a habit may
    /// explain causes only a warning.
    pub habits: Option<BTreeMap<&'static str, Vec<&'static str>>>,
}

#[derive(Serialize)]
#[serde(untagged)]
#[non_exhaustive]
pub enum Limit {
    Number(u64),
    /// The name of a number in [`Hello::settings`].
    Setting(&'static str),
}

/// The fields of `hello_ok`. These features are no variants of [`Feature`], because adapters may match on all of them.
pub(crate) fn declaration(hello: &Hello, extensions: &Extensions, reporting_cures: &[&str]) -> Value {
    let has_limits = !extensions.limits.is_empty();
    let further = [
        ("blocked_tasks", true),
        ("joins", extensions.joins),
        ("directories", extensions.disk_errors),
        ("disk_errors", extensions.disk_errors),
        ("limits", has_limits),
        ("deployed", !extensions.deployed.is_empty()),
        ("habits", extensions.habits.is_some()),
        ("cures", !reporting_cures.is_empty()),
    ];
    let further = further.into_iter().filter(|(_, is_declared)| *is_declared).map(|(name, _)| json!(name));
    let mut fields = json!(hello);
    fields["features"] = hello.features.iter().map(|feature| json!(feature)).chain(further).collect();
    if has_limits {
        fields["limits"] = json!(extensions.limits);
    }
    if !extensions.deployed.is_empty() {
        fields["deployed"] = json!(extensions.deployed);
    }
    if let Some(habits) = &extensions.habits {
        fields["habits"] = json!(habits);
    }
    if !reporting_cures.is_empty() {
        fields["cures"] = json!({ "reporting": reporting_cures });
    }
    fields
}
