//! The adapter's declarations, and how the settings of a run become openraft's `Config`.
//!
//! | setting | in openraft |
//! |---|---|
//! | `pre_vote` | `enable_pre_vote` |
//! | `check_quorum` | `quorum_loss_probe_interval`, three election timeouts |
//! | `real_timeouts` | `heartbeat_interval` is a sixth of `election_timeout_max`, as by default, and not a third. |
//! | `payload_entries` | `max_payload_entries` |
//! | `entries_kept` | `max_in_snapshot_log_to_keep` |
//! | `save_committed` | The storage writes the committed log id. |
//! | `read_entries` | The storage returns no more entries for one append. |
//! | `pipeline` | The network sends several appends before the first response. |
//! | `read_index` | `ReadIndex`. Otherwise reads rely on half of the lease, because clocks drift. The alpha always has it. |
//! | `fast_reads` | `enable_relaxed_read` and `enable_local_lease_read`, after the alpha |
//! | `channel_size` | the sizes of all three channels. For the alpha, seeds draw no small ones. |
//! | `apply_buffer` | `enable_unbounded_state_machine_buffer`, after the alpha |
//! | `batch_entries` | `max_append_entries` and `api_batch_capacity` |
//! | `linger` | `api_batch_linger_ms` is 1. |
//! | `early_broadcast` | `broadcast_submitted_on_append` |
//! | `few_heartbeats` | `heartbeat_min_interval` |
//! | `timed_snapshots` | The application triggers snapshots and purges, too. |
//! | `purge_entries` | `purge_batch_size` |
//! | `log_reversion` | `allow_log_reversion`, although no node loses its log |
//! | `keep_backoff` | `reset_backoff_on_transfer_leader` is off. |
//! | `quick_step_down` | `removed_leader_step_down` has no delay. |
//! | `late_storage` | Reads of the log, the state machine and callbacks of flushes may be late, and callbacks overtake each other. |
//! | `stray_calls` | Each node makes [calls at random](crate::stray_calls), in any role, and [changes addresses](crate::needless_changes). |
//! | `best_successor` | `resign` hands over to the voter with the longest log. Otherwise it first tries a transfer to any node, a campaign of any node, or a pause of heartbeats. |

use kit::{Extensions, Fact, Feature, Hello, Limit, Setting, Start};
use openraft::raft::linearizable_read::LinearizerOption;
use openraft::{Config, ReadPolicy, SnapshotPolicy, StepDownPolicy};

use crate::cures;
use crate::store::Store;

pub fn hello() -> Hello {
    let mut hello = Hello::new("openraft", env!("OPENRAFT_VERSION"));
    let hash = option_env!("KRAFTBED_LIBRARY_HASH").or(option_env!("OPENRAFT_CHECKSUM"));
    hello.libraries.extend(hash.map(|hash| ("openraft", hash)));
    hello.view.extend(Fact::ALL);
    hello.observers = true;
    hello.faults.extend(["resign", "shutdown", "disk_full"]);
    hello.features.extend([Feature::Entries, Feature::Labels, Feature::Snapshots, Feature::Members]);
    hello.features.extend([Feature::JointChanges, Feature::InitialState]);
    hello.features.extend(cfg!(alpha).then_some(Feature::ResumedLeadership));
    hello.settings.extend([
        ("pre_vote", Setting::ON_OR_OFF),
        ("check_quorum", Setting::ON_OR_OFF),
        ("save_committed", Setting::ON_OR_OFF),
        ("pipeline", Setting::ON_OR_OFF),
        ("read_index", Setting::ON_OR_OFF),
        ("fast_reads", Setting::ON_OR_OFF),
        ("apply_buffer", Setting::ON_OR_OFF),
        ("linger", Setting::ON_OR_OFF),
        ("early_broadcast", Setting::ON_OR_OFF),
        ("few_heartbeats", Setting::ON_OR_OFF),
        ("timed_snapshots", Setting::ON_OR_OFF),
        ("log_reversion", Setting::ON_OR_OFF),
        ("keep_backoff", Setting::ON_OR_OFF),
        ("quick_step_down", Setting::ON_OR_OFF),
        ("late_storage", Setting::ON_OR_OFF),
        ("stray_calls", Setting::ON_OR_OFF),
        ("best_successor", Setting::ON_OR_OFF),
        ("purge_entries", Setting::Number(0, 7)),
        ("read_entries", Setting::Number(1, 4096)),
        ("channel_size", Setting::Number(if cfg!(alpha) { cures::DEFAULT_CHANNEL_SIZE_MIN } else { 1 }, 65536)),
        ("batch_entries", Setting::Number(0, 4096)),
        ("payload_entries", Setting::Number(1, 300)),
        ("entries_kept", Setting::Number(0, 100)),
    ]);
    hello.settings.extend(cures::ALL.map(|switch| (switch, Setting::OFF)));
    hello.promises.extend([
        ("datagram_reads", vec![]),
        ("confirmed_reads", vec!["read_index"]),
        ("proved_commits", vec![]),
        ("harmless_removal", vec![]),
        ("prompt_reads", vec![]),
        ("prompt_handover", vec!["best_successor"]),
        ("harmless_isolation", vec!["pre_vote", "check_quorum"]),
    ]);
    hello
}

pub fn extensions() -> Extensions {
    let mut extensions = Extensions::default();
    (extensions.joins, extensions.disk_errors) = (true, true);
    // A planned purge waits for the appends under way, and a follower that needs its entries gets a snapshot meanwhile.
    let habits = ["leases", "calls_time_out", "abandons_calls", "early_snapshots"].map(|habit| (habit, vec![]));
    extensions.habits = Some(habits.into_iter().chain([("unprompted_campaigns", vec!["stray_calls"])]).collect());
    extensions.limits.insert("entries_per_append", Limit::Setting("payload_entries"));
    // The library's defaults, with pre-votes and a leader that steps down without a majority.
    let flags = ["pre_vote", "check_quorum", "read_index", "best_successor", "real_timeouts"];
    extensions.deployed.extend(flags.map(|flag| (flag, true.into())));
    let numbers = [
        ("purge_entries", 1),
        ("read_entries", 4096),
        ("channel_size", 65536),
        ("batch_entries", 4096),
        ("payload_entries", 300),
        ("entries_kept", 1000),
    ];
    extensions.deployed.extend(numbers.map(|(name, number): (_, u64)| (name, number.into())));
    extensions
}

#[cfg(alpha)]
pub fn read_option(_: &Start) -> LinearizerOption {
    ReadPolicy::ReadIndex.into()
}

#[cfg(not(alpha))]
pub fn read_option(start: &Start) -> LinearizerOption {
    const RENEW_LEASE_AT_ONCE: bool = true;
    let option = match start.is_on("read_index") {
        true => ReadPolicy::ReadIndex.into(),
        false => LinearizerOption::new(Some(start.election_timeout() / 2), RENEW_LEASE_AT_ONCE),
    };
    option.with_relaxed(start.is_on("fast_reads"))
}

pub fn config(start: &Start, store: &Store) -> Config {
    let defaults = Config::default();
    let timeout_ms = start.election_timeout().as_millis() as u64;
    let snapshot_policy = match start.number("snapshot_bytes") {
        Some(bytes) if start.is_on("snapshots") => SnapshotPolicy::LogsSinceLast(bytes.div_ceil(ENTRY_BYTES).max(1)),
        _ => SnapshotPolicy::Never,
    };
    let channel_size = cures::channel_size(start);
    let config = Config {
        // A follower first waits for the leader's lease, which is the maximum. So it campaigns after 1.5 to 2 timeouts.
        election_timeout_min: timeout_ms / 2,
        election_timeout_max: timeout_ms,
        heartbeat_interval: if start.is_on("real_timeouts") { timeout_ms / 6 } else { timeout_ms / 3 },
        install_snapshot_timeout: timeout_ms,
        // As documented, a leader that hears no response goes on sending, which renews the leases of its followers.
        // The longest delay lets them replace it.
        backoff: format!("{}ms ...{}ms", timeout_ms / 4, 3 * timeout_ms).into(),
        snapshot_policy,
        max_payload_entries: start.number("payload_entries").unwrap_or(defaults.max_payload_entries),
        max_in_snapshot_log_to_keep: start.number("entries_kept").unwrap_or(defaults.max_in_snapshot_log_to_keep),
        quorum_loss_probe_interval: start.is_on("check_quorum").then_some(3 * timeout_ms),
        enable_pre_vote: Some(start.is_on("pre_vote")),
        enable_leader_restore: Some(store.restores_leader),
        removed_leader_step_down: StepDownPolicy::After(if start.is_on("quick_step_down") {
            0
        } else {
            timeout_ms / 2
        }),
        purge_batch_size: start.number("purge_entries").unwrap_or(defaults.purge_batch_size),
        allow_log_reversion: Some(start.is_on("log_reversion")),
        reset_backoff_on_transfer_leader: Some(!start.is_on("keep_backoff")),
        heartbeat_min_interval: start.is_on("few_heartbeats").then_some(timeout_ms / 12),
        api_channel_size: channel_size,
        notification_channel_size: channel_size,
        state_machine_channel_size: channel_size,
        max_append_entries: start.number("batch_entries"),
        api_batch_capacity: start.number("batch_entries").map_or(defaults.api_batch_capacity, Into::into),
        api_batch_linger_ms: u64::from(start.is_on("linger")).into(),
        broadcast_submitted_on_append: Some(start.is_on("early_broadcast")),
        #[cfg(not(alpha))]
        enable_unbounded_state_machine_buffer: Some(start.is_on("apply_buffer")),
        #[cfg(not(alpha))]
        enable_relaxed_read: Some(start.is_on("fast_reads")),
        #[cfg(not(alpha))]
        enable_local_lease_read: Some(start.is_on("fast_reads")),
        ..defaults
    };
    config.validate().unwrap_or_else(|error| panic!("openraft refuses the settings: {error}"))
}

/// Scenarios give the distance between snapshots in bytes, and openraft takes it in entries.
const ENTRY_BYTES: u64 = 100;
