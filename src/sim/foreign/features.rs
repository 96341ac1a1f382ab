//! The features of the protocol: optional outputs and promises that a core lists in `hello_ok`.
//!
//! The protocol keeps its version. `hello` lists the features that the simulator knows, `hello_ok` those that the core
//! has, and each side ignores names that it does not know. A feature is a variant of [`Feature`], and its outputs are
//! variants of [`FeatureOutput`]. They are not in [`super::messages`], because the types there are frozen.

use serde::Deserialize;
use serde_json::Value;

use crate::digest::Digest;
use crate::sim::foreign::blob::Blob;
use crate::sim::foreign::entries::Stored;
use crate::sim::foreign::labels::Label;
use crate::sim::foreign::members::Members;

/// An optional part of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Feature {
    /// The core writes its log lines as outputs, if the `settings` of `start` ask for them.
    Log,
    /// The first view of a process follows its repairs, and shows the log and the role that its files give.
    Recovery,
    /// The core writes `leadership`. Its view is up to date before that output, and before `applied` and `read_ok`.
    Listener,
    /// The core votes, resigns and hands over as KIP-595 says.
    Elections,
    /// The core takes snapshots, cleans its log and sends snapshots to its peers, if the `settings` of `start` ask for it.
    Snapshots,
    /// The core's voters change as KIP-853 says, if the `settings` of `start` ask for it.
    Voters,
    /// The core raises `kraft.version` from 0 to 1 when the operator asks for it.
    KraftUpgrade,
    /// An observer adds itself to the voters, if the `settings` of `start` ask for it.
    AutoJoin,
    /// A core with its own files and messages tells what each write stores.
    Entries,
    /// It tells what each message promises.
    Labels,
    /// Its voters change by entries, if the `settings` of `start` ask for it.
    Members,
    /// A change of its members counts when a node applies it, and not when the node appends it.
    MembersWhenApplied,
    /// It can change several voters at once.
    JointChanges,
    /// `hello_ok` has the field of this name.
    Settings,
    Promises,
}

impl Feature {
    pub(crate) const ALL: &[Feature] = &[
        Feature::Log,
        Feature::Recovery,
        Feature::Listener,
        Feature::Elections,
        Feature::Snapshots,
        Feature::Voters,
        Feature::KraftUpgrade,
        Feature::AutoJoin,
        Feature::Entries,
        Feature::Labels,
        Feature::Members,
        Feature::MembersWhenApplied,
        Feature::JointChanges,
        Feature::Settings,
        Feature::Promises,
    ];

    /// Its name in `features`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Feature::Log => "log",
            Feature::Recovery => "recovery",
            Feature::Listener => "listener",
            Feature::Elections => "elections",
            Feature::Snapshots => "snapshots",
            Feature::Voters => "voters",
            Feature::KraftUpgrade => "kraft_upgrade",
            Feature::AutoJoin => "auto_join",
            Feature::Entries => "entries",
            Feature::Labels => "labels",
            Feature::Members => "members",
            Feature::MembersWhenApplied => "members_when_applied",
            Feature::JointChanges => "joint_changes",
            Feature::Settings => "settings",
            Feature::Promises => "promises",
        }
    }

    /// The features that an answer to `hello` lists. Further fields have always been allowed there, so `features` of
    /// another type is no error.
    pub(crate) fn listed_in(greeting: &[u8]) -> Vec<Feature> {
        let greeting: Value = serde_json::from_slice(greeting).unwrap_or_default();
        let names = greeting[0]["features"].as_array().map_or(&[][..], Vec::as_slice);
        Feature::ALL.iter().copied().filter(|feature| names.iter().any(|name| name == feature.name())).collect()
    }
}

/// An output that belongs to a feature.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum FeatureOutput {
    /// A line of the core's own log. A run is the same with and without it.
    Log {
        #[serde(default)]
        level: Option<String>,
        text: String,
    },
    /// The core tells its application the leader of an epoch, or that it knows none.
    Leadership {
        epoch: u32,
        #[serde(default)]
        leader: Option<u32>,
    },
    /// A step in the life of a snapshot, which has `size` bytes by then.
    Snapshot {
        event: SnapshotEvent,
        end: u64,
        epoch: u32,
        #[serde(default)]
        size: u64,
    },
    /// The state machine is replaced by that of a snapshot.
    Restored {
        end: u64,
        epoch: u32,
        #[serde(default)]
        values: Vec<Blob>,
    },
    /// The log begins at this offset from now on.
    Cleaned {
        start: u64,
    },
    Keys(ToldKeys),
    /// The last operation on a file has stored this.
    Stored(Box<Stored>),
    /// A process has found this in its files.
    Recovered(Box<Stored>),
    /// The meaning of the next `send`.
    Label(Box<Label>),
    /// The members in force.
    Members(Members),
    ChangeOk {
        in_reply_to: u64,
    },
}

/// The voters in force and the node's vote, with their directory ids.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct ToldKeys {
    pub voters: Vec<(u32, Option<String>)>,
    pub kraft_version: i16,
    #[serde(default)]
    pub vote: Option<String>,
}

/// The `event` of the output `snapshot`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SnapshotEvent {
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
}

impl FeatureOutput {
    /// The `type` of each variant.
    pub(super) const TYPES: &[&str] = &[
        "log",
        "leadership",
        "snapshot",
        "restored",
        "cleaned",
        "keys",
        "stored",
        "recovered",
        "label",
        "members",
        "change_ok",
    ];

    /// Whether it does something, or tells something new, for `no_busy_loop`.
    pub(super) fn is_effect(&self) -> bool {
        !matches!(self, FeatureOutput::Log { .. })
    }

    /// Adds its content to the checksum of an answer.
    pub(super) fn fold(&self, digest: &mut Digest) {
        match self {
            FeatureOutput::Log { .. } => {}
            FeatureOutput::Leadership { epoch, leader } => {
                digest.bytes(b"leadership");
                digest.word(u64::from(*epoch));
                digest.word(leader.map_or(u64::MAX, u64::from));
            }
            FeatureOutput::Snapshot { event, end, epoch, size } => {
                digest.bytes(b"snapshot");
                [*event as u64, *end, u64::from(*epoch), *size].into_iter().for_each(|word| digest.word(word));
            }
            FeatureOutput::Restored { end, epoch, values } => {
                digest.bytes(b"restored");
                digest.word(*end);
                digest.word(u64::from(*epoch));
                values.iter().for_each(|value| digest.bytes(&value.0));
            }
            FeatureOutput::Cleaned { start } => {
                digest.bytes(b"cleaned");
                digest.word(*start);
            }
            FeatureOutput::Stored(stored) | FeatureOutput::Recovered(stored) => stored.fold(digest),
            FeatureOutput::Label(label) => label.fold(digest),
            FeatureOutput::Members(members) => members.fold(digest),
            FeatureOutput::ChangeOk { in_reply_to } => digest.word(*in_reply_to),
            FeatureOutput::Keys(keys) => {
                digest.bytes(b"keys");
                digest.word(keys.kraft_version as u64);
                keys.voters.iter().for_each(|(id, _)| digest.word(u64::from(*id)));
                let directories = keys.voters.iter().map(|(_, directory)| directory).chain([&keys.vote]);
                directories.for_each(|text| digest.bytes(text.as_deref().unwrap_or_default().as_bytes()));
            }
        }
    }
}
