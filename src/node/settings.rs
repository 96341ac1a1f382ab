//! Converts a server's properties to a [`ServerConfig`]. The keys of three generations of Kafka are accepted:
//!
//! | | README of 2020 | merged in September 2020 | today |
//! |---|---|---|---|
//! | node | `broker.id` | `broker.id` | `node.id` |
//! | quorum | `quorum.bootstrap.servers` with `quorum.bootstrap.voters` | `quorum.voters` | `controller.quorum.voters` |
//! | addresses | `listeners` | `listeners` | and `advertised.listeners`, `controller.listener.names` |
//! | timeouts | `quorum.*` | `quorum.*` | `controller.quorum.*` |
//!
//! The defaults are today's for every generation. If two keys for the same setting have different values, the file is
//! refused with both places. Unknown keys only cause warnings, because Kafka's own files contain hundreds of keys. But a
//! misspelt key is refused if the node would otherwise lead alone, or start in another directory.

mod controller;
pub(crate) mod keys;
mod listeners;
mod misread;
pub(crate) mod properties;
mod quorum;
mod roles;
pub(crate) mod server;
mod snapshots;

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use crate::ids::{Endpoint, Listener, ReplicaId, uuid_from_text};
use crate::log::SnapshotSettings;
use crate::node::Config;
use crate::node::config::MachineKind;
use crate::node::node::kafka::KafkaWrites;
use crate::node::settings::properties::{Origin, Properties, Property};
use crate::raft::{self, VoterSet};

pub(crate) use controller::Controller;
pub(crate) use keys::{has_effect, is_provider_key};
pub(crate) use misread::misreading;
pub(crate) use server::{Membership, VoterSource};

/// The configuration of a server and its node.
#[derive(Clone, Debug)]
pub struct ServerConfig {
    /// The configuration of the node.
    pub node: Config,
    /// The data directory, as the file names it.
    pub log_dir: String,
    /// The other directories in `log.dirs`. Kafka stores partitions there, but never this log.
    pub other_log_dirs: Vec<String>,
    /// The addresses to bind, in the same order as `node.advertised`. `node::Input::Opened` uses their indexes. An
    /// empty host stands for all interfaces.
    pub listeners: Vec<Listener>,
    /// Whether `cluster.id` was given. If not, the node takes the cluster id of its formatted data directory.
    pub names_cluster: bool,
    /// The size at which a new segment begins, in bytes. (`metadata.log.segment.bytes`, 1 GiB.)
    pub segment_bytes: u64,
    /// How long a connection may be idle before it is closed. (`connections.max.idle.ms`, 10 min.)
    pub connection_idle_max: Duration,
    /// When the node takes snapshots, and which records it keeps.
    pub(crate) snapshots: SnapshotSettings,
    pub(crate) membership: Membership,
    /// Whether clients may write to a log that Kafka has written.
    pub(crate) kafka_writes: KafkaWrites,
    /// Warnings for the operator, one sentence each.
    pub warnings: Vec<String>,
    /// Keys of Kafka that have no effect here, one sentence each. They are shown on request.
    pub ignored: Vec<String>,
}

/// Why properties are no valid configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingsError {
    /// The places of the wrong properties, in the order of the message.
    pub at: Vec<Origin>,
    /// The value expected and the value found.
    pub reason: String,
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, origin) in self.at.iter().enumerate() {
            write!(f, "{}{origin}", if index == 0 { "" } else { " and " })?;
        }
        write!(f, "{}{}", if self.at.is_empty() { "" } else { ": " }, self.reason)
    }
}

impl std::error::Error for SettingsError {}

impl ServerConfig {
    /// Converts properties to a configuration.
    pub fn of(properties: &Properties) -> Result<ServerConfig, SettingsError> {
        let settings = Settings { properties };
        settings.check_spelling()?;
        let mut warnings = settings.unknown_keys();
        warnings.extend(settings.misread_texts());
        let (id, roles) = (settings.replica_id()?, settings.roles()?);
        let mut own = settings.listening(roles, &mut warnings)?;
        settings.check_broker_traffic(roles, &own.bound)?;
        let quorum = settings.quorum(id, roles, &own, &mut warnings)?;
        settings.check_default_listener(&own, quorum.address_of(id))?;
        own.set_address(id, roles, &quorum, &mut warnings);
        let membership = settings.membership(roles, quorum.source, &own, &mut warnings)?;
        let mut raft = raft::Config::new(id, quorum::voter_set(id, quorum.members, &own));
        raft.bootstrap = quorum.bootstrap;
        raft.listeners = own.advertised;
        settings.timeouts(&mut raft)?;
        let mut node = Config::new(raft);
        settings.names_and_limits(&mut node)?;
        settings.limit_connections(&mut node, &membership)?;
        let (log_dir, other_log_dirs) = settings.log_dirs()?;
        Ok(ServerConfig {
            node,
            log_dir,
            other_log_dirs,
            listeners: own.bound,
            names_cluster: settings.given("cluster.id").is_some(),
            segment_bytes: settings.number("metadata.log.segment.bytes")?.unwrap_or(1 << 30),
            connection_idle_max: settings.idle_max()?,
            snapshots: settings.snapshots(&mut warnings)?,
            membership,
            kafka_writes: settings.kafka_writes()?,
            warnings,
            ignored: settings.ignored_keys(),
        })
    }

    /// Whether a listener must be advertised under the host name of this machine.
    pub fn needs_host_name(&self) -> bool {
        self.node.advertised.iter().any(|at| at.endpoint.host.is_empty())
    }

    /// Sets the host of all advertised listeners that have none. (Kafka: `ListenerInfo.withWildcardHostnamesResolved`.)
    pub fn name_host(&mut self, host: &str) {
        let name = |listeners: &mut [Listener]| {
            listeners.iter_mut().filter(|at| at.endpoint.host.is_empty()).for_each(|at| at.endpoint.host = host.into());
        };
        name(&mut self.node.advertised);
        name(&mut self.node.raft.listeners);
        let voters = self.node.raft.voters.iter().cloned().map(|mut voter| {
            name(&mut voter.endpoints);
            voter
        });
        self.node.raft.voters = VoterSet::new(voters.collect());
    }
}

struct Settings<'a> {
    properties: &'a Properties,
}

impl Settings<'_> {
    fn replica_id(&self) -> Result<ReplicaId, SettingsError> {
        let property = self.one_of(&["node.id", "broker.id"])?;
        let property = property.ok_or_else(|| missing("node.id (or broker.id)"))?;
        replica_id(property, property.value.trim())
    }

    fn timeouts(&self, raft: &mut raft::Config) -> Result<(), SettingsError> {
        // With shorter ones, a healthy leader cannot answer in time.
        const TIMEOUT_MIN: Duration = Duration::from_millis(50);
        let duration = |name: &str, field: &mut Duration| -> Result<(), SettingsError> {
            let (today, past) = (format!("controller.quorum.{name}"), format!("quorum.{name}"));
            if let Some(property) = self.one_of(&[&today, &past])? {
                *field = milliseconds(property)?;
            }
            Ok(())
        };
        // The prototype used this name for the setting that is called backoff today.
        let backoff = ["controller.quorum.election.backoff.max.ms", "quorum.election.backoff.max.ms"];
        if let Some(property) = self.one_of(&[backoff[0], backoff[1], "quorum.election.jitter.max.ms"])? {
            raft.election_backoff_max = milliseconds(property)?;
        }
        duration("election.timeout.ms", &mut raft.election_timeout)?;
        duration("fetch.timeout.ms", &mut raft.fetch_timeout)?;
        duration("request.timeout.ms", &mut raft.request_timeout)?;
        duration("retry.backoff.ms", &mut raft.retry_backoff)?;
        raft.fetch_timeout = raft.fetch_timeout.max(TIMEOUT_MIN);
        raft.request_timeout = raft.request_timeout.max(TIMEOUT_MIN);
        // The leader must answer a waiting fetch before the follower gives up the request or the leader. Otherwise an idle quorum
        // elects one leader after another.
        let patience = raft.fetch_timeout.min(raft.request_timeout) / 2;
        raft.fetch_max_wait = raft.fetch_max_wait.min(patience).max(Duration::from_millis(1));
        let fetch = ["controller.quorum.fetch.max.bytes", "quorum.fetch.max.bytes"];
        self.bytes(&fetch, &mut raft.fetch_bytes_max)?;
        raft.fetch_bytes_max = raft.fetch_bytes_max.min(RECORDS_BYTES_MAX);
        self.bytes(&["internal.metadata.max.batch.size.in.bytes"], &mut raft.batch_bytes_max)
    }

    /// Voters that connect early take places, too. With fewer places than that, the node would serve no client.
    fn limit_connections(&self, node: &mut Config, membership: &Membership) -> Result<(), SettingsError> {
        let Some(count) = self.number::<usize>("max.connections")? else { return Ok(()) };
        let may_grow = membership.source != VoterSource::List && membership.voters.can_vote;
        let voters = match may_grow && self.given(quorum::BOOTSTRAP_SERVERS).is_some() {
            true => node.raft.bootstrap.len().max(VOTERS_EXPECTED),
            false => node.raft.voters.len(),
        };
        node.connections_max = count.max(3 * voters.saturating_sub(1) + 1);
        Ok(())
    }

    fn names_and_limits(&self, node: &mut Config) -> Result<(), SettingsError> {
        if let Some(cluster) = self.given("cluster.id") {
            node.cluster_id = cluster.value.trim().into();
        }
        if let Some(topic) = self.given("kraftbed.topic") {
            node.topic = topic.value.trim().into();
        }
        if let Some(id) = self.given("kraftbed.topic.id") {
            let expected = || wrong(id, format!("expected 22 characters of base64, found {:?}", id.value));
            node.topic_id = uuid_from_text(id.value.trim()).ok_or_else(expected)?;
        }
        if let Some(machine) = self.given("kraftbed.machine") {
            node.machine = match machine.value.trim() {
                "log" => MachineKind::Log,
                "kv" => MachineKind::Kv,
                "monotonic" => MachineKind::Monotonic,
                other => return Err(wrong(machine, format!("expected log, kv or monotonic, found {other:?}"))),
            };
        }
        node.verbose = self.is_on("verbose")?;
        if let Some(count) = self.number("kraftbed.producers.max")? {
            node.raft.producers_max = count;
        }
        node.raft.recovery_point_bytes =
            self.number("kraftbed.recovery.point.bytes")?.unwrap_or(node.raft.recovery_point_bytes);
        if let Some(millis) = self.number("log.message.timestamp.before.max.ms")? {
            node.timestamp_before_max = Duration::from_millis(millis);
        }
        if let Some(millis) = self.number("log.message.timestamp.after.max.ms")? {
            node.timestamp_after_max = Duration::from_millis(millis);
        }
        self.bytes(&["socket.request.max.bytes"], &mut node.frame_bytes_max)?;
        self.limit_queued_requests(node)?;
        self.bytes(&["fetch.max.bytes"], &mut node.fetch_bytes_max)?;
        node.fetch_bytes_max = node.fetch_bytes_max.min(RECORDS_BYTES_MAX);
        Ok(())
    }

    /// In Kafka, a number below 1 means no limit.
    fn limit_queued_requests(&self, node: &mut Config) -> Result<(), SettingsError> {
        let Some(property) = self.given("queued.max.request.bytes") else { return Ok(()) };
        let bytes = usize::try_from(signed_number(property)?).ok();
        node.queued_bytes_max = bytes.filter(|&bytes| bytes > 0).unwrap_or(usize::MAX);
        Ok(())
    }

    /// The directory of the log, and the other directories in `log.dirs`. (Kafka: `KafkaConfig.metadataLogDir`.)
    fn log_dirs(&self) -> Result<(String, Vec<String>), SettingsError> {
        let dirs = self.given("log.dirs").or_else(|| self.given("log.dir"));
        let mut named: Vec<String> = dirs.iter().flat_map(|dirs| items(&dirs.value)).map(str::to_owned).collect();
        let own = match (self.given("metadata.log.dir"), dirs) {
            (Some(own), _) => own.value.trim().to_owned(),
            (None, None) => return Err(missing("log.dirs")),
            (None, Some(dirs)) => {
                named.first().cloned().ok_or_else(|| wrong(dirs, "expected a directory, found nothing".into()))?
            }
        };
        named.retain(|dir| *dir != own);
        Ok((own, named))
    }

    /// How long a connection may be idle. In Kafka, a negative number means no limit.
    fn idle_max(&self) -> Result<Duration, SettingsError> {
        const KEY: &str = "connections.max.idle.ms";
        let Some(property) = self.given(KEY) else { return Ok(Duration::from_secs(600)) };
        let millis = signed_number(property)?;
        Ok(u64::try_from(millis).map_or(Duration::MAX, Duration::from_millis))
    }

    /// The first of these keys that is set. If a second one is set, it must have the same value.
    fn one_of(&self, keys: &[&str]) -> Result<Option<&Property>, SettingsError> {
        let mut set = keys.iter().filter_map(|key| self.properties.find(key));
        let Some(first) = set.next() else { return Ok(None) };
        match set.find(|other| other.value.trim() != first.value.trim()) {
            None => Ok(Some(first)),
            Some(other) => Err(SettingsError {
                at: vec![first.origin, other.origin],
                reason: format!("{} is {:?} and {} is {:?}", first.key, first.value, other.key, other.value),
            }),
        }
    }

    fn given(&self, key: &str) -> Option<&Property> {
        self.properties.find(key).filter(|property| !property.value.trim().is_empty())
    }

    /// A property that is false unless it is set.
    fn is_on(&self, key: &str) -> Result<bool, SettingsError> {
        let Some(property) = self.given(key) else { return Ok(false) };
        let value = property.value.trim().to_ascii_lowercase();
        value.parse().map_err(|_| wrong(property, format!("expected true or false, found {value:?}")))
    }

    fn number<T: FromStr>(&self, key: &str) -> Result<Option<T>, SettingsError> {
        self.given(key).map(number).transpose()
    }

    /// A number of bytes. Kafka requires at least one.
    fn bytes(&self, keys: &[&str], field: &mut usize) -> Result<(), SettingsError> {
        let Some(property) = self.one_of(keys)? else { return Ok(()) };
        *field = number(property)?;
        match *field {
            0 => Err(wrong(property, "expected a number of 1 or more, found \"0\"".into())),
            _ => Ok(()),
        }
    }
}

fn endpoint(property: &Property, text: &str) -> Result<Endpoint, SettingsError> {
    Endpoint::parse_url(text).ok_or_else(|| wrong(property, format!("expected host:port, found {text:?}")))
}

fn replica_id(property: &Property, text: &str) -> Result<ReplicaId, SettingsError> {
    let id = text.trim().parse().ok().and_then(ReplicaId::from_i32);
    id.ok_or_else(|| wrong(property, format!("expected a node id of 0 or more, found {text:?}")))
}

fn number<T: FromStr>(property: &Property) -> Result<T, SettingsError> {
    let text = property.value.trim();
    text.parse().map_err(|_| wrong(property, format!("expected a number of 0 or more, found {text:?}")))
}

fn signed_number(property: &Property) -> Result<i64, SettingsError> {
    let text = property.value.trim();
    text.parse().map_err(|_| wrong(property, format!("expected a number, found {text:?}")))
}

/// A time in milliseconds. In Kafka it is a 32-bit number.
fn milliseconds(property: &Property) -> Result<Duration, SettingsError> {
    let millis: u64 = number(property)?;
    let most = i32::MAX as u64;
    match millis <= most {
        true => Ok(Duration::from_millis(millis)),
        false => Err(wrong(property, format!("expected at most {most} milliseconds, found {millis}"))),
    }
}

fn items(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn wrong(property: &Property, reason: String) -> SettingsError {
    SettingsError { at: vec![property.origin], reason: format!("{}: {reason}", property.key) }
}

fn missing(key: &str) -> SettingsError {
    SettingsError { at: Vec::new(), reason: format!("{key} is missing") }
}

/// The most bytes of records in a response, whatever the file says, 64 MiB. Replicas refuse responses of more than 100 MiB, and
/// would ask for the same again and again.
const RECORDS_BYTES_MAX: usize = 64 << 20;

/// The voters for which a node of a dynamic quorum leaves room.
const VOTERS_EXPECTED: usize = 9;

#[cfg(test)]
#[path = "settings_tests.rs"]
mod tests;
