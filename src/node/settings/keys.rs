//! The known keys of properties files, and the warnings about all others.

use strsim::levenshtein;

use crate::node::settings::{Settings, SettingsError};

/// Whether a node uses the value of this key.
pub(crate) fn has_effect(key: &str) -> bool {
    KEYS.contains(&key)
}

/// Whether this key defines config providers, in the properties of a node or of a client.
pub(crate) fn is_provider_key(key: &str) -> bool {
    key == "config.providers" || key.starts_with("config.providers.")
}

impl Settings<'_> {
    /// Refuses an unknown key that is nearly one of [`VITAL`], unless the setting is also given under a right name.
    pub(super) fn check_spelling(&self) -> Result<(), SettingsError> {
        let unset = VITAL.iter().filter(|names| names.iter().all(|name| self.properties.find(name).is_none()));
        for meant in unset.copied().flatten() {
            let is_near = |key: &str| {
                let key = key.to_ascii_lowercase();
                key.len().abs_diff(meant.len()) <= TYPOS_MAX && levenshtein(meant, &key) <= TYPOS_MAX
            };
            if let Some(found) = self.properties.iter().find(|found| !has_effect(&found.key) && is_near(&found.key)) {
                let reason = format!("expected the key {meant}, found {}", found.key);
                return Err(SettingsError { at: vec![found.origin], reason });
            }
        }
        Ok(())
    }

    /// One sentence for each key that is set twice, and one for each unknown key.
    pub(super) fn unknown_keys(&self) -> Vec<String> {
        let repeated = self.properties.repeated();
        let repeated = repeated
            .map(|(key, first, last)| format!("{key} is set at {first} and again at {last}; the last value counts"));
        let is_known = |key: &str| has_effect(key) || IGNORED.contains(&key) || is_provider_key(key);
        let unknown = self.properties.iter().filter(|property| !is_known(&property.key));
        let unknown = unknown.map(|property| {
            let distance_max = property.key.len() / 3;
            // The lengths alone exclude most keys. Without this, a file with a very long line would take minutes.
            let is_near = |known: &&&str| known.len().abs_diff(property.key.len()) <= distance_max;
            let nearest =
                KEYS.iter().chain(IGNORED).filter(is_near).min_by_key(|known| levenshtein(known, &property.key));
            let nearest = nearest.filter(|known| levenshtein(known, &property.key) <= distance_max);
            let hint = nearest.map_or(String::new(), |known| format!("; the nearest known key is {known}"));
            format!("{}: {} is no known key{hint}", property.origin, property.key)
        });
        repeated.chain(unknown).collect()
    }

    /// One sentence for each key that is known to Kafka but has no effect here.
    pub(super) fn ignored_keys(&self) -> Vec<String> {
        let ignored = self.properties.iter().filter(|property| IGNORED.contains(&&property.key[..]));
        ignored.map(|property| format!("{}: {} has no effect", property.origin, property.key)).collect()
    }
}

/// The settings whose default puts a node into another quorum or directory, each with all its names.
const VITAL: &[&[&str]] = &[
    &[
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "quorum.voters",
        "quorum.bootstrap.servers",
        "quorum.bootstrap.voters",
    ],
    &["cluster.id"],
    &["metadata.log.dir"],
];

/// The most wrong characters in a key that counts as misspelt.
const TYPOS_MAX: usize = 3;

/// The keys that have an effect.
pub(crate) const KEYS: &[&str] = &[
    "advertised.listeners",
    "broker.id",
    "cluster.id",
    "connections.max.idle.ms",
    "control.plane.listener.name",
    "controller.listener.names",
    "controller.quorum.auto.join.enable",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.election.backoff.max.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.max.bytes",
    "controller.quorum.fetch.snapshot.max.bytes",
    "controller.quorum.fetch.timeout.ms",
    "controller.quorum.request.timeout.ms",
    "controller.quorum.retry.backoff.ms",
    "controller.quorum.voters",
    "fetch.max.bytes",
    "inter.broker.listener.name",
    "internal.metadata.max.batch.size.in.bytes",
    "kraftbed.log.cleanup",
    "kraftbed.machine",
    "kraftbed.producers.max",
    "kraftbed.protect.kafka.log",
    "kraftbed.recovery.point.bytes",
    "kraftbed.snapshot.min.bytes",
    "kraftbed.topic",
    "kraftbed.topic.id",
    "listener.security.protocol.map",
    "listeners",
    "log.dir",
    "log.dirs",
    "log.message.timestamp.after.max.ms",
    "log.message.timestamp.before.max.ms",
    "max.connections",
    "metadata.log.dir",
    "metadata.log.max.record.bytes.between.snapshots",
    "metadata.log.max.snapshot.interval.ms",
    "metadata.log.segment.bytes",
    "metadata.max.retention.bytes",
    "metadata.max.retention.ms",
    "node.id",
    "process.roles",
    "queued.max.request.bytes",
    "quorum.bootstrap.servers",
    "quorum.bootstrap.voters",
    "quorum.election.backoff.max.ms",
    "quorum.election.jitter.max.ms",
    "quorum.election.timeout.ms",
    "quorum.fetch.max.bytes",
    "quorum.fetch.timeout.ms",
    "quorum.request.timeout.ms",
    "quorum.retry.backoff.ms",
    "quorum.voters",
    "security.inter.broker.protocol",
    "socket.request.max.bytes",
    "verbose",
];

/// Kafka's keys that have no effect here: those of its sample files, and those of its quorum and metadata log in 3.9 to 4.4.
const IGNORED: &[&str] = &[
    "controller.quorum.append.linger.ms",
    "group.initial.rebalance.delay.ms",
    "internal.metadata.delete.delay.millis",
    "internal.metadata.log.segment.bytes",
    "internal.metadata.max.fetch.size.in.bytes",
    "log.retention.bytes",
    "log.retention.check.interval.ms",
    "log.retention.hours",
    "log.segment.bytes",
    "metadata.log.segment.min.bytes",
    "metadata.log.segment.ms",
    "metadata.max.idle.interval.ms",
    "num.io.threads",
    "num.network.threads",
    "num.partitions",
    "num.recovery.threads.per.data.dir",
    "offsets.topic.replication.factor",
    "quorum.append.linger.ms",
    "share.coordinator.state.topic.min.isr",
    "share.coordinator.state.topic.replication.factor",
    "socket.receive.buffer.bytes",
    "socket.send.buffer.bytes",
    "transaction.state.log.min.isr",
    "transaction.state.log.replication.factor",
    "zookeeper.connect",
    "zookeeper.connection.timeout.ms",
];
