//! Timeouts, sizes and limits by name, with their meaning, default and bounds.

use std::time::Duration;

use crate::log::producers::PRODUCERS_MAX;
use crate::scenario::bandwidth::{BYTES_PER_SECOND_MAX, Bandwidth, UNLIMITED};
use crate::scenario::text::show_duration;

/// Timeouts, sizes and limits of every node and of the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub election_timeout: Duration,
    pub fetch_timeout: Duration,
    pub election_backoff_max: Duration,
    pub request_timeout: Duration,
    pub retry_backoff: Duration,
    pub fetch_max_wait: Duration,
    pub fetch_bytes_max: usize,
    pub log_tail_bytes: usize,
    pub segment_bytes: u64,
    pub preallocate_bytes: u64,
    pub recovery_point_bytes: usize,
    /// One-way network latency: least and most.
    pub latency: (Duration, Duration),
    /// Duration of a sync: least and most.
    pub sync: (Duration, Duration),
    /// Duration of a read of records that are no longer in memory: least and most.
    ///
    /// Half of the reads above 200us return the bytes from the time when they began. Reads that begin after the faults
    /// take at most 200us. If the range reaches 600ms, the reads for the examiner's last request take 600ms.
    pub read: (Duration, Duration),
    /// Of each direction between two hosts, unless their regions have a bandwidth. `None` is unlimited.
    pub bandwidth: Option<Bandwidth>,
    /// Of each node's disk, for writes and reads together. `None` is unlimited.
    pub disk_bandwidth: Option<Bandwidth>,
    /// Largest drift of a clock, parts per million.
    pub drift_ppm: u32,
    /// Listeners of each node. Clients connect to the last one.
    pub listeners: usize,
    /// Connections that a node serves at once.
    pub connections_max: usize,
    /// Idempotent producers that a node remembers.
    pub producers_max: usize,
    /// So many voters, from node 0 on, offer other nodes only older versions of the quorum's APIs. A number above
    /// that of the voters means all of them. Voters with another core keep their own versions.
    pub old_voters: usize,
    /// The newest version of Fetch that they offer. With 17 they offer version 1 of Vote, BeginQuorumEpoch and
    /// EndQuorumEpoch (KIP-853). Below 17 they offer version 0, and each new connection needs a second ApiVersions request.
    pub old_fetch_version: usize,
}

/// The unit of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Nanoseconds, spelled as a duration.
    Duration,
    /// Nanoseconds, two of them: least and most of something that varies all the time.
    Span,
    Bytes,
    /// Bytes in a second; 0 is unlimited.
    Bandwidth,
    PartsPerMillion,
    Count,
}

/// One setting. Numbers are nanoseconds, bytes, parts per million or counts.
#[derive(Clone, Copy)]
pub struct Setting {
    /// Its key under `settings`.
    pub name: &'static str,
    /// The meaning, in one line.
    pub about: &'static str,
    pub unit: Unit,
    /// The default; for a span least and most, otherwise the same twice.
    pub default: (u64, u64),
    /// The bounds of every value, both included.
    pub bounds: (u64, u64),
    pub read: fn(&Settings) -> (u64, u64),
    /// Writes it into the settings.
    pub write: fn(&mut Settings, (u64, u64)),
}

impl Setting {
    /// A value of this setting in words: `500ms`, `1ms to 5ms`, `65536`.
    pub fn show(&self, value: (u64, u64)) -> String {
        match self.unit {
            Unit::Duration => show_duration(Duration::from_nanos(value.0)),
            Unit::Span => {
                format!("{} to {}", self.show_one(value.0), self.show_one(value.1))
            }
            Unit::Bytes | Unit::Bandwidth | Unit::PartsPerMillion | Unit::Count => self.show_one(value.0),
        }
    }

    /// One number of this setting in words.
    pub fn show_one(&self, number: u64) -> String {
        match self.unit {
            Unit::Duration | Unit::Span => show_duration(Duration::from_nanos(number)),
            Unit::Bandwidth => Bandwidth::new(number).map_or_else(|| UNLIMITED.to_owned(), |it| it.to_string()),
            Unit::Bytes | Unit::PartsPerMillion | Unit::Count => number.to_string(),
        }
    }
}

impl Default for Settings {
    /// Kafka's defaults (`QuorumConfig`) for timeouts, a quick machine and sizes for a short run for the rest.
    fn default() -> Settings {
        let mut settings = Settings {
            election_timeout: Duration::ZERO,
            fetch_timeout: Duration::ZERO,
            election_backoff_max: Duration::ZERO,
            request_timeout: Duration::ZERO,
            retry_backoff: Duration::ZERO,
            fetch_max_wait: Duration::ZERO,
            fetch_bytes_max: 0,
            log_tail_bytes: 0,
            segment_bytes: 0,
            preallocate_bytes: 0,
            recovery_point_bytes: 0,
            latency: (Duration::ZERO, Duration::ZERO),
            sync: (Duration::ZERO, Duration::ZERO),
            read: (Duration::ZERO, Duration::ZERO),
            bandwidth: None,
            disk_bandwidth: None,
            drift_ppm: 0,
            listeners: 0,
            connections_max: 0,
            producers_max: 0,
            old_voters: 0,
            old_fetch_version: 0,
        };
        for setting in SETTINGS {
            (setting.write)(&mut settings, setting.default);
        }
        settings
    }
}

impl Settings {
    /// The default of a setting, given the others. A fetch may wait for half of the shorter timeout, as with a real node:
    /// otherwise followers give up a leader that works.
    pub fn default_of(&self, setting: &Setting) -> (u64, u64) {
        match setting.name {
            FETCH_MAX_WAIT => {
                let half = self.fetch_timeout.min(self.request_timeout) / 2;
                duration(half.clamp(Duration::from_nanos(setting.bounds.0), Duration::from_nanos(setting.default.0)))
            }
            _ => setting.default,
        }
    }

    /// The settings that a header and a resolved scenario list: all but the bandwidths without a limit.
    pub(super) fn listed(&self) -> impl Iterator<Item = &'static Setting> {
        SETTINGS
            .iter()
            .filter(move |setting| setting.unit != Unit::Bandwidth || (setting.read)(self) != setting.default)
    }

    /// Those that matter if no node has kraftbed's core: the times that a core is told, the network and the disks. The others
    /// have their defaults.
    pub(crate) fn for_other_cores(&self) -> Settings {
        Settings {
            election_timeout: self.election_timeout,
            fetch_timeout: self.fetch_timeout,
            election_backoff_max: self.election_backoff_max,
            request_timeout: self.request_timeout,
            retry_backoff: self.retry_backoff,
            fetch_max_wait: self.fetch_max_wait,
            latency: self.latency,
            sync: self.sync,
            read: self.read,
            bandwidth: self.bandwidth,
            disk_bandwidth: self.disk_bandwidth,
            drift_ppm: self.drift_ppm,
            ..Settings::default()
        }
    }

    /// The same settings, with the defaults for the times that only Kafka's variant of Raft has.
    pub(crate) fn without_kafkas_times(&self) -> Settings {
        let Settings { fetch_timeout, election_backoff_max, retry_backoff, .. } = Settings::default();
        let mut settings = Settings { fetch_timeout, election_backoff_max, retry_backoff, ..self.clone() };
        let wait = SETTINGS.iter().find(|it| it.name == FETCH_MAX_WAIT).expect("invariant: it is a setting");
        settings.fetch_max_wait = Duration::from_nanos(settings.default_of(wait).0);
        settings
    }
}

/// All settings, in the order in which they are written.
pub const SETTINGS: &[Setting] = &[
    Setting {
        name: "election_timeout",
        about: "how long a voter without a leader waits, and up to as much again",
        read: |settings| duration(settings.election_timeout),
        write: |settings, (nanos, _)| settings.election_timeout = Duration::from_nanos(nanos),
        ..timeout(1000)
    },
    Setting {
        name: "fetch_timeout",
        about: "how long a follower waits for its leader's answer",
        read: |settings| duration(settings.fetch_timeout),
        write: |settings, (nanos, _)| settings.fetch_timeout = Duration::from_nanos(nanos),
        ..timeout(2000)
    },
    Setting {
        name: "election_backoff_max",
        about: "longest wait of a successor that the leader did not prefer",
        read: |settings| duration(settings.election_backoff_max),
        write: |settings, (nanos, _)| settings.election_backoff_max = Duration::from_nanos(nanos),
        ..timeout(1000)
    },
    Setting {
        name: "request_timeout",
        about: "how long a request to a peer may take",
        read: |settings| duration(settings.request_timeout),
        write: |settings, (nanos, _)| settings.request_timeout = Duration::from_nanos(nanos),
        ..timeout(2000)
    },
    Setting {
        name: "retry_backoff",
        about: "pause before a peer that failed is asked again",
        read: |settings| duration(settings.retry_backoff),
        write: |settings, (nanos, _)| settings.retry_backoff = Duration::from_nanos(nanos),
        ..timeout(20)
    },
    Setting {
        name: FETCH_MAX_WAIT,
        about: "longest time that the leader holds a fetch while it has no new records",
        read: |settings| duration(settings.fetch_max_wait),
        write: |settings, (nanos, _)| settings.fetch_max_wait = Duration::from_nanos(nanos),
        ..timeout(500)
    },
    Setting {
        name: "fetch_bytes_max",
        about: "bytes of records in one answer to a fetch",
        read: |settings| bytes(settings.fetch_bytes_max as u64),
        write: |settings, (bytes, _)| settings.fetch_bytes_max = bytes as usize,
        ..size(1 << 20, 1 << 10)
    },
    Setting {
        name: "log_tail_bytes",
        about: "bytes of the log kept in memory; what is older is read from disk",
        read: |settings| bytes(settings.log_tail_bytes as u64),
        write: |settings, (bytes, _)| settings.log_tail_bytes = bytes as usize,
        ..size(32 << 20, 1 << 10)
    },
    Setting {
        name: "segment_bytes",
        about: "size at which a segment rolls",
        read: |settings| bytes(settings.segment_bytes),
        write: |settings, (bytes, _)| settings.segment_bytes = bytes,
        ..size(1 << 20, 1 << 10)
    },
    Setting {
        name: "preallocate_bytes",
        about: "zeros kept ahead of the end of the active segment",
        read: |settings| bytes(settings.preallocate_bytes),
        write: |settings, (bytes, _)| settings.preallocate_bytes = bytes,
        ..size(16 << 10, 0)
    },
    Setting {
        name: "recovery_point_bytes",
        about: "bytes flushed between two writes of the recovery point",
        read: |settings| bytes(settings.recovery_point_bytes as u64),
        write: |settings, (bytes, _)| settings.recovery_point_bytes = bytes as usize,
        ..size(1 << 20, 256)
    },
    Setting {
        name: "latency",
        about: "one-way delay of the network without faults, least and most",
        read: |settings| span(settings.latency),
        write: |settings, ends| settings.latency = (Duration::from_nanos(ends.0), Duration::from_nanos(ends.1)),
        ..varying(200, 2_000)
    },
    Setting {
        name: "sync",
        about: "duration of a sync without faults, least and most",
        read: |settings| span(settings.sync),
        write: |settings, ends| settings.sync = (Duration::from_nanos(ends.0), Duration::from_nanos(ends.1)),
        ..varying(100, 5_000)
    },
    Setting {
        name: "read",
        about: "duration of a read of records that are no longer in memory, least and most",
        read: |settings| span(settings.read),
        write: |settings, ends| settings.read = (Duration::from_nanos(ends.0), Duration::from_nanos(ends.1)),
        ..varying(20, 200)
    },
    Setting {
        name: LINK_BANDWIDTH,
        about: "bandwidth of each direction between two hosts, unless their regions have one",
        read: |settings| bandwidth(settings.bandwidth),
        write: |settings, (bytes, _)| settings.bandwidth = Bandwidth::new(bytes),
        ..UNLIMITED_BANDWIDTH
    },
    Setting {
        name: "disk_bandwidth",
        about: "bandwidth of each disk, for writes and reads together",
        read: |settings| bandwidth(settings.disk_bandwidth),
        write: |settings, (bytes, _)| settings.disk_bandwidth = Bandwidth::new(bytes),
        ..UNLIMITED_BANDWIDTH
    },
    Setting {
        name: "drift_ppm",
        about: "largest drift of a clock, parts per million",
        unit: Unit::PartsPerMillion,
        default: (10_000, 10_000),
        bounds: (0, 200_000),
        read: |settings| (u64::from(settings.drift_ppm), u64::from(settings.drift_ppm)),
        write: |settings, (ppm, _)| settings.drift_ppm = ppm as u32,
    },
    Setting {
        name: "listeners",
        about: "listeners of each node; with two, clients connect to the second",
        read: |settings| count(settings.listeners),
        write: |settings, (count, _)| settings.listeners = count as usize,
        ..counted(1, (1, 2))
    },
    Setting {
        name: "connections_max",
        about: "connections that a node serves at once; further ones wait",
        read: |settings| count(settings.connections_max),
        write: |settings, (count, _)| settings.connections_max = count as usize,
        ..counted(1000, (16, 1_000_000))
    },
    Setting {
        name: "producers_max",
        about: "idempotent producers that a node remembers",
        read: |settings| count(settings.producers_max),
        write: |settings, (count, _)| settings.producers_max = count as usize,
        ..counted(PRODUCERS_MAX as u64, (1, 1_000_000))
    },
    Setting {
        name: "old_voters",
        about: "voters that offer other nodes only older versions of the quorum's APIs, without pre-votes",
        read: |settings| count(settings.old_voters),
        write: |settings, (count, _)| settings.old_voters = count as usize,
        ..counted(0, (0, 9))
    },
    Setting {
        name: "old_fetch_version",
        about: "newest version of Fetch that old voters offer",
        read: |settings| count(settings.old_fetch_version),
        write: |settings, (version, _)| settings.old_fetch_version = version as usize,
        ..counted(17, (13, 17))
    },
];

/// A timeout with this default in milliseconds: a millisecond to an hour.
const fn timeout(millis: u64) -> Setting {
    let default = millis * MILLISECOND;
    Setting { unit: Unit::Duration, default: (default, default), bounds: (MILLISECOND, HOUR), ..BLANK }
}

/// A size with this default and least value in bytes: up to a gibibyte.
const fn size(default: u64, least: u64) -> Setting {
    Setting { unit: Unit::Bytes, default: (default, default), bounds: (least, 1 << 30), ..BLANK }
}

/// A number with this default and these bounds.
const fn counted(default: u64, bounds: (u64, u64)) -> Setting {
    Setting { unit: Unit::Count, default: (default, default), bounds, ..BLANK }
}

/// A delay that varies between these by default, in microseconds.
const fn varying(least: u64, most: u64) -> Setting {
    Setting { unit: Unit::Span, default: (least * 1_000, most * 1_000), bounds: (0, 60_000 * MILLISECOND), ..BLANK }
}

const UNLIMITED_BANDWIDTH: Setting = Setting { unit: Unit::Bandwidth, bounds: (0, BYTES_PER_SECOND_MAX), ..BLANK };

const BLANK: Setting = Setting {
    name: "",
    about: "",
    unit: Unit::Bytes,
    default: (0, 0),
    bounds: (0, 0),
    read: |_| (0, 0),
    write: |_, _| {},
};

pub(super) const FETCH_MAX_WAIT: &str = "fetch_max_wait";
pub(crate) const LINK_BANDWIDTH: &str = "bandwidth";
const MILLISECOND: u64 = 1_000_000;
const HOUR: u64 = 3_600_000 * MILLISECOND;

fn duration(duration: Duration) -> (u64, u64) {
    span((duration, duration))
}

fn span((least, most): (Duration, Duration)) -> (u64, u64) {
    (least.as_nanos() as u64, most.as_nanos() as u64)
}

fn bytes(bytes: u64) -> (u64, u64) {
    (bytes, bytes)
}

fn bandwidth(limit: Option<Bandwidth>) -> (u64, u64) {
    bytes(limit.map_or(0, Bandwidth::bytes_per_second))
}

fn count(count: usize) -> (u64, u64) {
    (count as u64, count as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_setting_keeps_what_is_written() {
        for setting in SETTINGS {
            let mut settings = Settings::default();
            assert_eq!((setting.read)(&settings), setting.default, "{}", setting.name);
            (setting.write)(&mut settings, setting.bounds);
            let (least, most) = (setting.read)(&settings);
            assert_eq!(least, setting.bounds.0, "{}", setting.name);
            assert_eq!(most == setting.bounds.1, setting.unit == Unit::Span, "{}", setting.name);
            assert!(setting.bounds.0 <= setting.default.0 && setting.default.1 <= setting.bounds.1, "{}", setting.name);
        }
    }
}
