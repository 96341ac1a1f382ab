//! The features of the protocol: optional outputs and promises that a core lists in `hello_ok`.
//!
//! The protocol keeps its version. `hello` lists the features that the simulator knows, `hello_ok` those that the core
//! has, and each side ignores names that it does not know. A feature is a variant of [`Feature`], and its outputs are
//! variants of [`Output`](super::answer::Output).
//!
//! # Features for Kafka's formats
//!
//! - `recovery`. The first `view` after `start` follows all repairs, and comes before the node acts. With files
//!   `kafka`, `recovery_keeps_durable` and `restarts_keep_roles` then compare it with the segments,
//!   `leader-epoch-checkpoint` and `quorum-state`.
//! - `listener`. The output `leadership`, with `epoch` and `leader` (a node or `null`), whenever the core tells its
//!   application of a leader. The view is up to date before it, and before `applied` and `read_ok`. With files `kafka`,
//!   `leadership_announced_once` and `consumers_see_committed` check these three outputs.
//! - `elections`. The core votes, resigns and hands over as KIP-595 and KIP-996 say. With wire and files `kafka`,
//!   `votes_are_fair` checks it; with `listener`, so does `leader_change_is_true`. A run ends with a drill: the leader
//!   resigns or stops, or a node is cut off. `handover_is_prompt` and both `cut_off_*` properties check the reaction. A
//!   follower is cut off only if all nodes have one version.
//! - `kraft_upgrade`. With `voters`: the core answers UpdateFeatures, and raises `kraft.version` from 0 to 1.
//! - `auto_join`. With `voters`: if `settings` has `"auto_join": true`, an observer adds itself to the voters.
//! - `addresses`. With wire `kafka`: nodes move, and advertise wrong addresses. In such runs `start` has `hosts` (the
//!   present host of each node, by id), `advertised_host` and `bootstrap_hosts`.
//! - `no_ops`. With the setting `no_op_ms`, a leader appends a record with one zero byte at that interval, and leaves it out of
//!   `read_ok`. The message `end_no_ops` ends these appends, so that the cluster can become quiet after the faults.

use serde_json::Value;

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
    /// The core takes its own address and those of its peers from `start`.
    Addresses,
    /// `hello_ok` has the field of this name, and answers may have `cured`.
    Cures,
    /// The output `begin_sync`, and the message `synced`.
    BackgroundSyncs,
    /// Files have paths, and each directory has its own sync.
    Directories,
    /// With `directories`: failed writes and syncs reach the core.
    DiskErrors,
    /// The message `reset`.
    Resets,
    /// A node has several goroutines or tasks, and stalls single ones between `stall_tasks` and `resume_tasks`.
    TaskStalls,
    /// A new node stores an epoch and entries before its first view.
    InitialState,
    /// The core stores its epoch and its vote in several writes.
    SeparateVoteWrites,
    /// A leader that restarts may lead its epoch again.
    ResumedLeadership,
    /// The core is a whole key-value server. The next seven features need this one.
    KeyValues,
    /// The message `get_local`.
    LocalReads,
    /// The outputs `watching` and `watched`.
    Watches,
    /// The message `delete`, and `watched` without a value.
    Deletes,
    /// The message `set_up`.
    SetUp,
    /// The output `leads`.
    Leaders,
    /// The server notices a changed byte in its files, so it gets that kind of `rot` at random.
    DetectsChangedBytes,
    /// The same for a file that has lost its end.
    DetectsLostTails,
    /// The messages `add_member` and `remove_member`, for a whole server or with `members`.
    Joins,
    /// `start` says which names and bytes are not durable, for workarounds.
    UnsyncedFiles,
    /// The message `list_blocked`.
    BlockedTasks,
    /// `hello_ok` has the field of this name.
    Limits,
    /// A whole server has this field, too, and runs clients of its own.
    Workload,
    /// A whole server has this field, too, and the outputs `held`, `happened` and `broken`.
    Assertions,
    /// A whole server has the setting of this name, the output `paused`, and the message `end_pauses`.
    RarePauses,
    /// The message `resumed`.
    Backlogs,
    /// The core is a whole server that only its workload calls.
    Server,
    /// A whole server's observers run like its voters, for the whole run.
    FixedObservers,
    /// The output `leads` may name a partition.
    Partitions,
    /// A whole server has the outputs `listen`, `connect`, `frame` and `close`.
    Streams,
    /// Messages have `wall_offset`.
    WallClock,
    /// A sweep confirms the core's failures in a new process.
    FreshReplays,
    /// A whole server has the output `topic_event`.
    Topics,
    /// With `streams`: the output and the message `window`.
    FlowControl,
    /// Answers list the steps of threads, if the `settings` of `start` ask for them.
    ThreadSteps,
    /// Answers of a recorded run have the field of this name, and clients get `list_blocked`, too.
    ThreadDumps,
    /// The messages to a whole server and its clients have `true_now` and `faults`.
    FaultReports,
    /// `hello_ok` has the field of this name.
    Deployed,
    /// The setting `no_op_ms`, and the message `end_no_ops`.
    NoOps,
    /// `hello_ok` has the field of this name.
    Habits,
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
        Feature::Addresses,
        Feature::Cures,
        Feature::BackgroundSyncs,
        Feature::Directories,
        Feature::DiskErrors,
        Feature::Resets,
        Feature::TaskStalls,
        Feature::InitialState,
        Feature::SeparateVoteWrites,
        Feature::ResumedLeadership,
        Feature::KeyValues,
        Feature::LocalReads,
        Feature::Watches,
        Feature::Deletes,
        Feature::SetUp,
        Feature::Leaders,
        Feature::DetectsChangedBytes,
        Feature::DetectsLostTails,
        Feature::Joins,
        Feature::UnsyncedFiles,
        Feature::BlockedTasks,
        Feature::Limits,
        Feature::Workload,
        Feature::Assertions,
        Feature::RarePauses,
        Feature::Backlogs,
        Feature::Server,
        Feature::FixedObservers,
        Feature::Partitions,
        Feature::Streams,
        Feature::WallClock,
        Feature::FreshReplays,
        Feature::Topics,
        Feature::FlowControl,
        Feature::ThreadSteps,
        Feature::ThreadDumps,
        Feature::FaultReports,
        Feature::Deployed,
        Feature::NoOps,
        Feature::Habits,
    ];

    /// The features that `start` switches on in its `settings`. An adapter's own setting cannot have their names.
    pub(crate) const SWITCHES: [Feature; 7] = [
        Feature::Log,
        Feature::Snapshots,
        Feature::Voters,
        Feature::AutoJoin,
        Feature::Members,
        Feature::Joins,
        Feature::ThreadSteps,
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
            Feature::Addresses => "addresses",
            Feature::Cures => "cures",
            Feature::BackgroundSyncs => "background_syncs",
            Feature::Directories => "directories",
            Feature::DiskErrors => "disk_errors",
            Feature::Resets => "resets",
            Feature::TaskStalls => "task_stalls",
            Feature::InitialState => "initial_state",
            Feature::SeparateVoteWrites => "separate_vote_writes",
            Feature::ResumedLeadership => "resumed_leadership",
            Feature::KeyValues => "key_values",
            Feature::LocalReads => "local_reads",
            Feature::Watches => "watches",
            Feature::Deletes => "deletes",
            Feature::SetUp => "set_up",
            Feature::Leaders => "leaders",
            Feature::DetectsChangedBytes => "detects_changed_bytes",
            Feature::DetectsLostTails => "detects_lost_tails",
            Feature::Joins => "joins",
            Feature::UnsyncedFiles => "unsynced_files",
            Feature::BlockedTasks => "blocked_tasks",
            Feature::Limits => "limits",
            Feature::Workload => "workload",
            Feature::Assertions => "assertions",
            Feature::RarePauses => "rare_pauses",
            Feature::Backlogs => "backlogs",
            Feature::Server => "server",
            Feature::FixedObservers => "fixed_observers",
            Feature::Partitions => "partitions",
            Feature::Streams => "streams",
            Feature::WallClock => "wall_clock",
            Feature::FreshReplays => "fresh_replays",
            Feature::Topics => "topics",
            Feature::FlowControl => "flow_control",
            Feature::ThreadSteps => "thread_steps",
            Feature::ThreadDumps => "thread_dumps",
            Feature::FaultReports => "fault_reports",
            Feature::Deployed => "deployed",
            Feature::NoOps => "no_ops",
            Feature::Habits => "habits",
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
