//! The addresses, identities, configurations and limits that a plan gives its nodes.

use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::log::MetaProperties;
use crate::node;
use crate::node::config::MachineKind;
use crate::prng::Prng;
use crate::raft::{self, Voter, VoterSet};
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::settings::Settings;
use crate::sim::HostId;
use crate::sim::image::CrashModel;
use crate::sim::roster::Roster;

/// The identity of a machine's disk after so many replacements.
pub(crate) fn meta_of(plan: &Plan, id: HostId, wipes: u64) -> MetaProperties {
    let mut prng = Prng::new(plan.seed, crate::digest::Digest::of(format!("directory {} {wipes}", id.0).as_bytes()));
    let mut directory = [0u8; 16];
    directory[..8].copy_from_slice(&prng.word().to_be_bytes());
    directory[8..].copy_from_slice(&prng.word().to_be_bytes());
    MetaProperties {
        cluster_id: crate::ids::uuid_to_text([0; 16]).into(),
        node_id: ReplicaId(id.0),
        directory_id: DirectoryId(directory),
    }
}

/// The configuration of a node of this plan. A node may have other settings than the plan.
pub(crate) fn node_config(plan: &Plan, settings: &Settings, id: HostId) -> node::Config {
    let roster = Roster::initial(plan);
    let voter = |&host: &HostId| Voter { key: ReplicaKey::of(ReplicaId(host.0)), endpoints: vec![listener(host)] };
    let mut raft = raft::Config::new(ReplicaId(id.0), VoterSet::new(roster.voters().iter().map(voter).collect()));
    raft.listeners = vec![listener(id)];
    raft.listeners.extend((settings.listeners > 1).then(|| client_listener(plan, id)));
    raft.election_timeout = settings.election_timeout;
    raft.fetch_timeout = settings.fetch_timeout;
    raft.election_backoff_max = settings.election_backoff_max;
    raft.request_timeout = settings.request_timeout;
    raft.retry_backoff = settings.retry_backoff;
    raft.fetch_max_wait = settings.fetch_max_wait;
    raft.fetch_bytes_max = settings.fetch_bytes_max;
    raft.log_tail_bytes_max = settings.log_tail_bytes;
    // With little memory for the log, the other limits are low, too, so that clients reach them.
    let has_little_memory = settings.log_tail_bytes < LITTLE_MEMORY_BYTES;
    raft.unflushed_bytes_max = unflushed_bytes_max(settings);
    if has_little_memory {
        // The fetches of all replicas and of the examiner wait at the same time.
        raft.parked_max = roster.node_count() + 2;
    }
    raft.recovery_point_bytes = settings.recovery_point_bytes;
    raft.producers_max = settings.producers_max;
    raft.plants = plan.plants;
    let mut config = node::Config::new(raft);
    config.connections_max = settings.connections_max;
    if has_little_memory {
        config.requests_in_flight_max = 2;
    }
    // Enough for the batches of these clients. Small limits are cheap to examine.
    config.inflated_bytes_max = 2 * BATCH_BYTES + 64 * value_bytes_max(plan);
    config.raft.batch_bytes_max = config.raft.batch_bytes_max.min(config.inflated_bytes_max);
    config.machine = machine_kind(plan);
    config
}

/// The state machine of all nodes.
pub(crate) fn machine_kind(plan: &Plan) -> MachineKind {
    if plan.workload.iter().any(|work| work.kind.is_about_keys()) { MachineKind::Kv } else { MachineKind::Log }
}

/// The most bytes of records that may be in a leader's memory and not yet durable: its limit, which the last batch may
/// pass, and the answer to a fetch from before its election.
pub(super) fn unflushed_bytes_allowed(plan: &Plan) -> u64 {
    let settings = &plan.settings;
    let batch_bytes = BATCH_BYTES + BATCH_VALUES * value_bytes_max(plan);
    (unflushed_bytes_max(settings) + settings.fetch_bytes_max + batch_bytes) as u64
}

fn unflushed_bytes_max(settings: &Settings) -> usize {
    settings.log_tail_bytes / 16
}

fn value_bytes_max(plan: &Plan) -> usize {
    plan.workload.iter().map(|work| work.value_bytes).max().unwrap_or(0)
}

/// The most connections that a node may open within a second: to each other node one in each back-off of a fast clock,
/// and more after changes of its role or superseded requests. The search for moved voters adds as many probes. Where
/// addresses vary, the limit is for the sum. Elsewhere it holds for the probes and for the other connections apart.
pub(crate) fn connects_max(plan: &Plan) -> u64 {
    let others = Roster::initial(plan).node_count().saturating_sub(1) as u64;
    let pauses = 1_000_000_000 / plan.shortest_settings().retry_backoff.as_nanos().max(1) as u64;
    let probes = if plan.varies_addresses() { pauses } else { 0 };
    others * ((pauses + probes) * 6 / 5 + CONNECTS_BESIDES)
}

/// Simulated clients send smaller batches than these bytes and so many values.
const BATCH_BYTES: usize = 16 << 10;
const BATCH_VALUES: usize = 8;

/// Below this size of the log's tail in memory, all limits of a node are low.
const LITTLE_MEMORY_BYTES: usize = 256 << 10;

/// Where a host listens to clients: at its only listener, or at its second: `n3:9093`.
pub(crate) fn client_listener(plan: &Plan, id: HostId) -> Listener {
    match plan.settings.listeners {
        1 => listener(id),
        _ => Listener { name: "CLIENTS".into(), endpoint: Endpoint::new(&format!("n{}", id.0), CLIENT_PORT) },
    }
}

/// Where a host listens to other hosts, and to clients if it has one listener: `n3:9092`.
pub fn listener(id: HostId) -> Listener {
    Listener { name: "PLAINTEXT".into(), endpoint: Endpoint::new(&format!("n{}", id.0), PORT) }
}

/// The effects that a power loss may have under this plan's faults.
pub(crate) fn crash_model(plan: &Plan) -> CrashModel {
    let is_on = |kind| plan.faults.contains_key(&kind);
    CrashModel { torn: is_on(Fault::Torn), sectors: is_on(Fault::LostSectors), entries: is_on(Fault::LostEntries) }
}

pub(super) const PORT: u16 = 9092;
pub(super) const CLIENT_PORT: u16 = 9093;

/// Connections to one node within a second that do not follow a failure.
const CONNECTS_BESIDES: u64 = 25;
