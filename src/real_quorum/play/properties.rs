//! The settings of a scenario, as the properties of a real node.

use std::time::Duration;

use crate::scenario::drawn::Plan;

/// The properties of one node, beside its addresses and its directory.
pub(super) fn of(plan: &Plan, node: u32, cluster_id: &str) -> Vec<(String, String)> {
    let (settings, snapshots) = (plan.settings_of(node), plan.snapshots);
    let millis = |time: Duration| time.as_nanos().div_ceil(1_000_000).to_string();
    let has_keys = plan.workload.iter().any(|work| work.kind.is_about_keys());
    let mut properties = vec![
        ("cluster.id", cluster_id.to_owned()),
        ("controller.quorum.election.timeout.ms", millis(settings.election_timeout)),
        ("controller.quorum.fetch.timeout.ms", millis(settings.fetch_timeout)),
        ("controller.quorum.election.backoff.max.ms", millis(settings.election_backoff_max)),
        ("controller.quorum.request.timeout.ms", millis(settings.request_timeout)),
        ("controller.quorum.retry.backoff.ms", millis(settings.retry_backoff)),
        ("controller.quorum.fetch.max.bytes", settings.fetch_bytes_max.to_string()),
        ("controller.quorum.fetch.snapshot.max.bytes", snapshots.chunk_bytes.to_string()),
        ("controller.quorum.auto.join.enable", plan.quorum.auto_join.to_string()),
        ("metadata.log.segment.bytes", settings.segment_bytes.to_string()),
        ("metadata.log.max.record.bytes.between.snapshots", snapshots.snapshot_bytes(plan.duration).to_string()),
        ("metadata.log.max.snapshot.interval.ms", millis(snapshots.snapshot_interval)),
        ("max.connections", settings.connections_max.to_string()),
        ("kraftbed.machine", if has_keys { "kv" } else { "log" }.to_owned()),
        ("kraftbed.producers.max", settings.producers_max.to_string()),
        ("kraftbed.recovery.point.bytes", settings.recovery_point_bytes.to_string()),
    ];
    if snapshots.state_bytes > 0 {
        properties.push(("kraftbed.snapshot.min.bytes", snapshots.state_bytes.to_string()));
    }
    if snapshots.cleans {
        properties.push(("kraftbed.log.cleanup", "delete".to_owned()));
        properties.push(("metadata.max.retention.bytes", snapshots.retention_bytes.to_string()));
        properties.push(("metadata.max.retention.ms", millis(snapshots.retention)));
    }
    properties.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

/// The rows of [`crate::scenario::settings::SETTINGS`] that have a property above.
pub(super) const USED_SETTINGS: [&str; 10] = [
    "election_timeout",
    "fetch_timeout",
    "election_backoff_max",
    "request_timeout",
    "retry_backoff",
    "fetch_bytes_max",
    "segment_bytes",
    "connections_max",
    "producers_max",
    "recovery_point_bytes",
];

/// A real node raises a shorter fetch or request timeout to this one.
pub(super) const TIMEOUT_MIN: Duration = Duration::from_millis(50);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::scenario::settings::{SETTINGS, Unit};

    #[test]
    fn exactly_the_used_settings_change_a_property() {
        let scenario = Scenario::parse("calm.json", r#"{ "about": "Calm.", "version": 1, "voters": 3 }"#, &[]);
        let usual = scenario.expect("a scenario").plan(1, "calm");
        for setting in SETTINGS {
            let mut changed = usual.clone();
            let value = setting.default.1 + if setting.unit == Unit::Duration { 1_000_000 } else { 1 };
            (setting.write)(&mut changed.settings, (value, value));
            let is_used = of(&changed, 0, "id") != of(&usual, 0, "id");
            assert_eq!(is_used, USED_SETTINGS.contains(&setting.name), "{}", setting.name);
        }
    }
}
