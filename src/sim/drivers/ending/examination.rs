//! The examination of a quiet cluster: the examiner is one more client, and reports its findings to the judge.

use std::sync::Arc;

use crate::check::Examined;
use crate::check::event::ObservedEvent;
use crate::examiner::truth::{Cleaning, StoredBatch, StoredSnapshot};
use crate::examiner::{Examiner, Finding, ProbeSet, Truth};
use crate::ids::Offset;
use crate::log::checkpoint::read_epochs;
use crate::log::{Cleanup, FileName, FileRange};
use crate::record::{Batches, Compression};
use crate::sim::HostId;
use crate::sim::cluster::{Cluster, FAST_READ};
use crate::sim::disk::Disk;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::workload::kafka::input_of;
use crate::sim::hosts::addresses::at_host;
use crate::sim::hosts::config::{client_listener, listener};
use crate::sim::limits::prompt;
use crate::sim::net::Arrival;

impl Ending {
    /// Lets the examiner send a set of requests. It knows the leader and the committed records.
    pub(crate) fn begin_examination(&mut self, cluster: &mut Cluster<'_>, probes: ProbeSet) {
        let Some(leader) = cluster.hosts().leader().filter(|_| !cluster.cores().has_any()) else { return };
        let Some(view) = cluster.hosts()[leader].view() else { return };
        let Some(config) = cluster.hosts()[leader].node().map(|node| node.config()) else { return };
        // The limit also counts the examiner's connections. Without room, its requests would wait behind those of clients.
        // Hosts that have lost power send no close, so other nodes still count their old connections.
        let half_open = cluster.roster().nodes().map(|node| cluster.network().connections.half_open(node)).max();
        // With a second listener, each node keeps another connection for its calls about listeners.
        let others = cluster.clients().len()
            + cluster.hosts().len() * cluster.plan().settings.listeners
            + half_open.unwrap_or(0);
        // Later probes ask about batches of the first ones. If there was no room for those, there may be room now.
        let lacks_first = probes != ProbeSet::Calm && self.examiner.is_none();
        if lacks_first || others + CONNECTIONS_TO_LEADER > config.connections_max {
            let what = ObservedEvent::Examined { finding: None, prompt: self.drills.answer_limit(cluster.plan()) };
            return cluster.show(None, what);
        }
        let Some(voters) = cluster.monitor().ledger().voters(leader.index()) else { return };
        let truth = Truth {
            nodes: cluster
                .hosts()
                .iter()
                .map(|host| at_host(&host.addresses.listens_at, client_listener(cluster.plan(), host.id)).endpoint)
                .collect(),
            peers: cluster.hosts().iter().map(|host| host.peer_listener().endpoint).collect(),
            peer_listener: listener(leader).name,
            voters: voters.iter().map(|voter| voter.key).collect(),
            leader: leader.index(),
            epoch: view.epoch.as_i32(),
            end: cluster.monitor().ledger().committed_end(),
            topic: config.topic.to_string().into(),
            topic_id: config.topic_id,
            cluster: config.cluster_id.to_string().into(),
            inflated_bytes_max: config.inflated_bytes_max,
            batch_bytes_max: config.raft.batch_bytes_max,
            connections_max: config.connections_max,
            producers_max: config.raft.producers_max,
            // Only the first probes ask about the log.
            log: if probes == ProbeSet::Calm { stored_batches(&cluster.hosts()[leader].disk) } else { Arc::default() },
            now: cluster.hosts()[leader].clock.read(cluster.now()).wall,
            variant: cluster.plan().seed,
            cleaning: self.cleaning_of(cluster, leader).unwrap_or_default(),
        };
        let mut outputs = Vec::new();
        let examiner = self.examiner.get_or_insert_with(|| Examiner::of(truth.clone()));
        if !examiner.is_done() {
            // An answer is missing, which the judge reports.
            return;
        }
        examiner.begin_set(cluster.now(), truth, probes, &mut outputs);
        self.settle.examined_at = cluster.now();
        let host = cluster.clients().examiner();
        outputs.into_iter().for_each(|output| cluster.send(host, output));
    }

    /// Delivers a packet to the examiner.
    pub(crate) fn deliver_to_examiner(&mut self, cluster: &mut Cluster<'_>, arrival: Arrival) {
        let Some(input) = input_of(arrival) else { return };
        let cleaning = self.examiner.as_ref().and_then(|examiner| self.changed_cleaning(cluster, examiner.truth()));
        let Some(examiner) = &mut self.examiner else { return };
        cleaning.into_iter().for_each(|cleaning| examiner.on_cleaning(cleaning));
        let mut outputs = Vec::new();
        let finding = examiner.step(cluster.now(), input, &mut outputs);
        let is_done = examiner.is_done();
        let host = cluster.clients().examiner();
        outputs.into_iter().for_each(|output| cluster.send(host, output));
        if let Some(finding) = finding {
            self.settle.examined_at = cluster.now();
            self.found(cluster, finding);
        }
        if is_done {
            let prompt = self.drills.answer_limit(cluster.plan());
            cluster.show(None, ObservedEvent::Examined { finding: None, prompt });
        }
    }

    /// The leader's start and snapshots, if they differ from those that the examiner knows.
    fn changed_cleaning(&self, cluster: &Cluster<'_>, truth: &Truth) -> Option<Cleaning> {
        let replica = cluster.hosts()[HostId(truth.leader as u32)].node()?.replica();
        let known = truth.cleaning.snapshots.iter().map(|snapshot| snapshot.id);
        let is_same =
            replica.view().log_start == truth.cleaning.start && replica.snapshots().map(|(id, _)| id).eq(known);
        if is_same { None } else { self.cleaning_of(cluster, HostId(truth.leader as u32)) }
    }

    /// The start and the snapshots that a node serves. The properties of storage compare them with its files.
    fn cleaning_of(&self, cluster: &Cluster<'_>, node: HostId) -> Option<Cleaning> {
        let (host, settings) = (&cluster.hosts()[node], cluster.snapshots());
        let replica = host.node()?.replica();
        let start = replica.view().log_start;
        let before = start.0.checked_sub(1).and_then(|last| cluster.monitor().ledger().committed_at(Offset(last)));
        let first = host.marks.view().log.find(start).and_then(|index| host.marks.batch(&host.disk, index));
        let stored = |(id, length)| {
            let file = host.disk.load(FileRange { file: FileName::Snapshot(id), at: 0, length }).unwrap_or_default();
            StoredSnapshot { id, file }
        };
        let listed = read_epochs(host.disk.content(FileName::LeaderEpochCheckpoint)).unwrap_or_default();
        let is_unlisted = before.is_some_and(|mark| listed.epoch_at(Offset(mark.end.0 - 1)).is_none());
        Some(Cleaning {
            start,
            may_move: settings.cleanup == Cleanup::Delete,
            starts_with_zstd: first.is_some_and(|batch| batch.compression() == Some(Compression::Zstd)),
            epoch_before: before.map_or(0, |mark| mark.epoch.as_i32()),
            has_lost_epoch_before: host.has_had_damage && is_unlisted,
            snapshots: replica.snapshots().map(stored).collect(),
            chunk_bytes: settings.chunk_bytes,
        })
    }

    fn found(&mut self, cluster: &mut Cluster<'_>, finding: Finding) {
        let Finding { question, node, took, lie, read, flushed, may_wait } = finding;
        let host = &cluster.hosts()[HostId(node as u32)];
        let durable = host.marks.view().durable_end();
        let is_early = flushed.is_some_and(|end| end > durable);
        let lie =
            lie.or_else(|| is_early.then(|| format!("it is acknowledged, but the durable log ends at {durable}")));
        let examined = Examined { question, node, took, lie };
        // A search by time may read all segments one after another.
        let reads = FAST_READ * host.disk.names.len() as u32;
        let prompt = if may_wait { self.drills.answer_limit(cluster.plan()) } else { prompt(cluster.plan()) + reads };
        let syncs = cluster
            .monitor()
            .upkeep()
            .segment_syncs
            .iter()
            .rev()
            .take_while(|&&at| cluster.now().since(at) <= took)
            .count();
        let prompt = prompt + cluster.plan().settings.sync.1 * syncs as u32;
        let what = ObservedEvent::Examined { finding: Some(&examined), prompt };
        cluster.show(None, what);
        if let Some((from, batches, high_watermark)) = read {
            let what = ObservedEvent::Consumed { from, batches: &batches, high_watermark };
            cluster.show(None, what);
        }
    }
}

/// The batches in the segments of a disk.
fn stored_batches(disk: &Disk) -> Arc<[StoredBatch]> {
    let mut stored = Vec::new();
    for (file, length) in disk.listing().into_iter().filter(|(file, _)| matches!(file, FileName::Segment(_))) {
        let bytes = disk.read(FileRange { file, at: 0, length });
        stored.extend(Batches::of(&bytes).map_while(Result::ok).map(|batch| StoredBatch {
            base: batch.base_offset(),
            end: batch.end(),
            epoch: batch.leader_epoch().as_i32(),
            max_timestamp: batch.header.max_timestamp,
        }));
    }
    stored.into()
}

/// The most connections that the examiner has to a leader at once.
const CONNECTIONS_TO_LEADER: usize = 9;
