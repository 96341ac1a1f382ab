//! A node on the disk of another quorum. That quorum had the same cluster id, node ids and addresses, as two quorums have that were
//! set up from the same files.
//!
//! Its disk takes no time and has no faults, because only the messages of this node matter to the run.

use bytes::Bytes;

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId};
use crate::log::{CLUSTER_METADATA_ID, FileName, FileOp, FileRange, Layout, QuorumState, SnapshotSettings};
use crate::node::Node;
use crate::node::output::Output;
use crate::node::settings::VoterSource;
use crate::node::start::{self, Decision, Machine, ReadError, Refusal};
use crate::raft::KRAFT_VERSIONS;
use crate::record::{BatchBuilder, ControlRecord, VoterRecord};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::hosts::config::meta_of;
use crate::sim::roster::Roster;
use crate::time::{Now, Timestamp};

/// The process, and its disk.
#[derive(Debug)]
pub(crate) struct Outsider {
    pub node: Node,
    pub disk: Disk,
    /// The end of the log that it has brought.
    pub first_end: Offset,
}

/// The log of the other quorum, which has one epoch.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OtherLog {
    pub epoch: Epoch,
    pub end: Offset,
    /// The leader that the node remembers.
    pub leader: Option<HostId>,
    /// The random number in its first batch.
    number: u64,
}

impl OtherLog {
    /// Draws a log that may look like a part of one with this last epoch and end, or may go beyond it.
    pub fn draw(stream: &mut Stream, (epoch, end): (Epoch, Offset), others: &[HostId]) -> OtherLog {
        let epoch = if stream.chance(1, 2) { epoch.0.max(1) } else { stream.between(1, u64::from(epoch.0) + 2) as u32 };
        OtherLog {
            epoch: Epoch(epoch),
            end: Offset(FIRST_RECORDS_MAX + stream.between(1, 2 * end.0.clamp(1, RECORDS_MAX))),
            leader: stream.chance(2, 3).then(|| others[stream.index(others.len())]),
            number: stream.between(0, u64::from(u32::MAX)),
        }
    }

    /// The segment: the first batch, and one with all records of clients.
    fn encode(&self, controls: &[ControlRecord]) -> Bytes {
        let first = BatchBuilder::first_of_log(self.epoch, Timestamp(0), controls, self.number);
        let mut records = BatchBuilder::new(Timestamp(0));
        (first.end().0..self.end.0).for_each(|_| records.push(None, Some(b"other")));
        let mut bytes = Vec::new();
        first.copy_to(&mut bytes);
        records.build_at(first.end(), self.epoch).copy_to(&mut bytes);
        bytes.into()
    }
}

impl Host {
    /// Starts a process with this machine's configuration, on a disk with this log.
    pub(crate) fn start_outsider(
        &mut self,
        plan: &Plan,
        (log, snapshots): (OtherLog, SnapshotSettings),
        now: Now,
        out: &mut Vec<Output>,
    ) -> Result<(), Refusal> {
        let settings = self.start_settings(plan, snapshots);
        let mut machine = OtherDisk(Disk::default());
        self.other_files(plan, log, settings.source).iter().for_each(|op| machine.0.carry_out(op));
        let (files, prng) = (machine.0.listing(), self.incarnation_prng(plan));
        let Decision { repairs, ready } = start::decide(settings, &files, &mut machine, prng, now.wall)?;
        let OtherDisk(mut disk) = machine;
        repairs.operations.iter().for_each(|op| disk.carry_out(op));
        self.outsider = Some(Box::new(Outsider { node: ready.into_node(now, out), disk, first_end: log.end }));
        Ok(())
    }

    /// The operations that write the files of this node in the other quorum. Without a static list, all nodes were voters there.
    fn other_files(&self, plan: &Plan, log: OtherLog, source: VoterSource) -> Vec<FileOp> {
        let (roster, is_dynamic) = (Roster::initial(plan), source != VoterSource::List);
        let nodes = if is_dynamic { roster.nodes().collect() } else { roster.voters().to_vec() };
        let voters: Vec<ReplicaId> = nodes.iter().map(|node| ReplicaId(node.0)).collect();
        let record = |&node: &HostId| VoterRecord {
            id: ReplicaId(node.0),
            directory: meta_of(plan, node, OTHER_DISK).directory_id,
            endpoints: vec![self.configured_listener(node)],
            kraft_versions: KRAFT_VERSIONS,
        };
        let leader = log.leader.map(|node| ReplicaId(node.0)).filter(|id| voters.contains(id));
        let (first_leader, granting) = (leader.unwrap_or(voters[0]), voters.clone());
        let mut controls = vec![ControlRecord::LeaderChange { leader: first_leader, voters: voters.clone(), granting }];
        if is_dynamic {
            controls
                .extend([ControlRecord::KRaftVersion(1), ControlRecord::Voters(nodes.iter().map(record).collect())]);
        }
        let state = QuorumState { epoch: log.epoch, leader, vote: None, version: u8::from(is_dynamic), voters };
        let write = |file, content: Bytes| FileOp::Write { file, at: 0, bytes: vec![content] };
        let mut operations = Layout::format(&meta_of(plan, self.id, OTHER_DISK), CLUSTER_METADATA_ID);
        operations.push(write(FileName::QuorumState, state.to_text().into()));
        operations.push(write(FileName::Segment(Offset::ZERO), log.encode(&controls)));
        operations
    }
}

/// The disk as a start sees it.
struct OtherDisk(Disk);

impl Machine for OtherDisk {
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError> {
        Ok(self.0.read(range))
    }

    fn has_file(&self, _: &str) -> bool {
        false
    }

    fn resolves(&self, _: &Endpoint) -> bool {
        true
    }
}

/// The number of a disk that no machine gets in this quorum.
const OTHER_DISK: u64 = u64::MAX;

/// LEADER_CHANGE, KRAFT_VERSION and KRAFT_VOTERS.
const FIRST_RECORDS_MAX: u64 = 3;

/// A longer log of this quorum does not make the other log longer.
const RECORDS_MAX: u64 = 500;
