//! The adapter's declarations, and how the settings of a run become openraft's `Config`.
//!
//! | setting | in openraft |
//! |---|---|
//! | `pre_vote` | `enable_pre_vote` |
//! | `check_quorum` | `quorum_loss_probe_interval`, three election timeouts |
//! | `payload_entries` | `max_payload_entries` |
//! | `entries_kept` | `max_in_snapshot_log_to_keep` |
//! | `save_committed` | The storage writes the committed log id. |

use kit::{Fact, Feature, Hello, Setting, Start};
use openraft::{Config, SnapshotPolicy};

pub fn hello() -> Hello {
    let mut hello = Hello::new("openraft", env!("OPENRAFT_VERSION"));
    let hash = option_env!("KRAFTBED_LIBRARY_HASH").or(option_env!("OPENRAFT_CHECKSUM"));
    hello.libraries.extend(hash.map(|hash| ("openraft", hash)));
    hello.view.extend(Fact::ALL);
    hello.observers = true;
    hello.faults.extend(["resign", "shutdown"]);
    hello.features.extend([Feature::Entries, Feature::Labels, Feature::Snapshots, Feature::Members]);
    hello.features.extend([Feature::JointChanges, Feature::InitialState]);
    // Only the alpha resumes an epoch. But the feature also lets a leader learn of an earlier leader's commit, which
    // later versions take even from an append that they refuse.
    hello.features.push(Feature::ResumedLeadership);
    hello.settings.extend([
        ("pre_vote", Setting::ON_OR_OFF),
        ("check_quorum", Setting::ON_OR_OFF),
        ("save_committed", Setting::ON_OR_OFF),
        ("payload_entries", Setting::Number(1, 300)),
        ("entries_kept", Setting::Number(0, 100)),
        ("no_leader_restore", Setting::OFF),
        ("sync_after_snapshot", Setting::OFF),
    ]);
    hello.promises.extend([
        ("datagram_reads", vec![]),
        ("prompt_handover", vec![]),
        ("harmless_isolation", vec!["pre_vote", "check_quorum"]),
    ]);
    hello
}

pub fn config(start: &Start) -> Config {
    let defaults = Config::default();
    let timeout_ms = start.election_timeout().as_millis() as u64;
    let snapshot_policy = match start.number("snapshot_bytes") {
        Some(bytes) if start.is_on("snapshots") => SnapshotPolicy::LogsSinceLast(bytes.div_ceil(ENTRY_BYTES).max(1)),
        _ => SnapshotPolicy::Never,
    };
    let config = Config {
        // A follower first waits for the leader's lease, which is the maximum. So it campaigns after 1.5 to 2 timeouts.
        election_timeout_min: timeout_ms / 2,
        election_timeout_max: timeout_ms,
        heartbeat_interval: timeout_ms / 3,
        install_snapshot_timeout: timeout_ms,
        // Retries renew the leases of followers. The longest delay lets them replace a leader that hears no response.
        backoff: format!("{}ms ...{}ms", timeout_ms / 4, 3 * timeout_ms).into(),
        snapshot_policy,
        max_payload_entries: start.number("payload_entries").unwrap_or(defaults.max_payload_entries),
        max_in_snapshot_log_to_keep: start.number("entries_kept").unwrap_or(defaults.max_in_snapshot_log_to_keep),
        quorum_loss_probe_interval: start.is_on("check_quorum").then_some(3 * timeout_ms),
        enable_pre_vote: Some(start.is_on("pre_vote")),
        enable_leader_restore: Some(!start.is_on("no_leader_restore")),
        ..defaults
    };
    config.validate().unwrap_or_else(|error| panic!("openraft refuses the settings: {error}"))
}

/// Scenarios give the distance between snapshots in bytes, and openraft takes it in entries.
const ENTRY_BYTES: u64 = 100;
