//! Decides whether a peer's response has the batches of a hole, or proves that they were never committed.
//!
//! A batch with a valid checksum and the offset of the hole is the missing one if any of these holds:
//! - `leader-epoch-checkpoint` has its epoch for that offset;
//! - that file is lost, and both logs have the same epoch at a later offset, the *witness*;
//! - both nodes know that the offset is committed, and this node or its snapshot has reached the batch's epoch;
//! - the damaged bytes have its checksum or its records, and its epoch fits the batch before.
//!
//! A batch is uncommitted if a peer lacks it, and has a later last epoch. The leader of that epoch had every batch that was
//! committed before, and no later commit has counted this node.

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::{EpochIndex, EpochStart, LogIdentity};
use crate::node::repair::message::{CopyRequest, CopyResponse, Holding};
use crate::plant::{Plant, Plants};
use crate::raft::{ErrorCode, Fetched, ResponseBody};
use crate::record::{HEADER_BYTES, RecordBatch};

/// A hole, and all that the node knows of its own log.
#[derive(Clone, Debug)]
pub(crate) struct Wanted<'a> {
    pub offset: Offset,
    /// No batch is needed from this offset on.
    pub until: Offset,
    pub bytes_max: usize,
    /// The epochs of the log, as far as they are known.
    pub epochs: &'a EpochIndex,
    /// The epoch of the record before the hole.
    pub previous_epoch: Option<Epoch>,
    /// The first offset from the hole on whose epoch is known.
    pub witness: Option<EpochStart>,
    pub committed: Offset,
    pub last_epoch: Epoch,
    pub identity: Option<LogIdentity>,
    /// The epoch in the node's quorum-state; `None` if that file is lost.
    pub vote_epoch: Option<Epoch>,
    /// The epoch of a snapshot that may be ahead of the log and of the quorum-state, because a repair has fetched it.
    pub snapshot_epoch: Option<Epoch>,
    /// The damaged bytes. They are needed only if the epoch or the id of the log is unknown.
    pub bytes: Bytes,
    pub plants: Plants,
}

/// The meaning of a peer's response for a hole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The peer has given the batches.
    Gives,
    /// The peer has given exactly the bytes that the node has. So the epoch checkpoint is wrong.
    HasSameBytes,
    /// The peer has this later epoch in place of the batch.
    ProvesUncommitted(Epoch),
    /// The peer has another batch, although the node knows its own to be committed.
    Contradicts,
    /// The peer has a batch at that offset, and nothing shows whether it is the missing one.
    HasUnprovenBatch,
    Lacks,
    /// The peer's log begins behind the hole.
    HasCleaned,
    /// The peer runs Kafka or an earlier release, and does not lead.
    DoesNotLead,
    HasOtherLog,
    /// The peer has no leader, and this node has lost the id of its log.
    MayHaveOtherLog,
    Silent,
}

/// The facts in a response, whichever program has sent it.
struct Offer<'a> {
    batches: &'a [RecordBatch],
    start: Offset,
    committed: Offset,
    last_epoch: Epoch,
    /// Whether the peer has the witness with the same epoch; `None` if the response does not show that.
    has_witness: Option<bool>,
}

impl Wanted<'_> {
    /// The request for a peer that has last named this epoch.
    pub fn request(&self, epoch: Epoch) -> CopyRequest {
        CopyRequest {
            epoch: epoch.max(self.previous_epoch.unwrap_or_default()),
            offset: self.offset,
            previous_epoch: self.previous_epoch.unwrap_or_default(),
            witness: self.witness.map_or(self.offset, |witness| witness.start),
            bytes_max: self.bytes_max,
            chunk: None,
        }
    }

    /// Judges a response. There are batches only with [`Reply::Gives`].
    pub fn judge(&self, response: &CopyResponse) -> (Reply, Vec<RecordBatch>) {
        let offer = match self.offer_of(response) {
            Ok(offer) => offer,
            Err(reply) => return (reply, Vec::new()),
        };
        let proven = self.proven(&offer);
        let reply = if proven.is_empty() { self.reply_without_batches(&offer) } else { Reply::Gives };
        (reply, proven)
    }

    /// A node that has lost `meta.properties` cannot tell a peer from a stray node of another quorum (R28). Like an empty node, it
    /// believes only a quorum that has a leader. A node that still has its vote cannot wait for a leader, because the election may
    /// need that vote.
    fn may_have_other_log(&self, peer: &Holding) -> bool {
        let has_lost_identity = self.identity.is_none() && self.vote_epoch.is_none();
        has_lost_identity && peer.identity.and_then(LogIdentity::final_id).is_some() && !peer.has_leader
    }

    fn offer_of<'r>(&self, CopyResponse { fetched, holding }: &'r CopyResponse) -> Result<Offer<'r>, Reply> {
        let ResponseBody::Fetch(body) = &fetched.body else { return Err(Reply::Silent) };
        let batches = if let Fetched::Records(batches) = &body.found { &batches[..] } else { &[] };
        let Some(holding) = holding else {
            let is_out_of_range = match fetched.error {
                ErrorCode::None => false,
                ErrorCode::OffsetOutOfRange => true,
                ErrorCode::InconsistentClusterId => return Err(Reply::HasOtherLog),
                ErrorCode::UnknownServerError => return Err(Reply::Lacks),
                _ => return Err(Reply::DoesNotLead),
            };
            let has_cleaned = matches!(body.found, Fetched::Snapshot(_)) || body.log_start > self.offset;
            let has_diverged = matches!(body.found, Fetched::Diverging { .. }) && self.previous_epoch.is_some();
            let at_hole = self.witness.filter(|witness| witness.start == self.offset).zip(batches.first());
            let has_witness = match () {
                () if has_cleaned => None,
                () if has_diverged || is_out_of_range => Some(false),
                () => at_hole.map(|(witness, first)| witness.epoch == first.leader_epoch()),
            };
            let start = if has_cleaned { body.log_start.max(self.offset + 1) } else { body.log_start };
            let committed = body.high_watermark.unwrap_or_default();
            return Ok(Offer { batches, start, committed, last_epoch: fetched.epoch, has_witness });
        };
        if self.may_have_other_log(holding) {
            return Err(Reply::MayHaveOtherLog);
        }
        let other_id = self.identity.zip(holding.identity).filter(|(own, other)| own.id() != other.id());
        if other_id.is_some_and(|(own, _)| own.final_id().is_some()) {
            return Err(Reply::HasOtherLog);
        }
        let has_witness = self.witness.and_then(|witness| match holding.witness_epoch {
            _ if other_id.is_some() || witness.start >= holding.end => Some(false),
            epoch => Some(epoch? == witness.epoch),
        });
        let batches = if other_id.is_some() { &[] } else { batches };
        Ok(Offer {
            batches,
            start: holding.start,
            committed: holding.committed,
            last_epoch: holding.last_epoch,
            has_witness,
        })
    }

    /// The batches of an offer that belong into the hole, up to the requested size.
    fn proven(&self, offer: &Offer<'_>) -> Vec<RecordBatch> {
        let (mut proven, mut next, mut size_bytes) = (Vec::new(), self.offset, 0);
        for batch in offer.batches {
            size_bytes += batch.size_bytes();
            let is_needed = next < self.until && (proven.is_empty() || size_bytes <= self.bytes_max);
            if !is_needed || batch.base_offset() != next || !self.is_proven(batch, offer) {
                break;
            }
            next = batch.end();
            proven.push(batch.clone());
        }
        proven
    }

    fn is_proven(&self, batch: &RecordBatch, offer: &Offer<'_>) -> bool {
        if self.plants.contains(Plant::RepairIgnoresEpoch) {
            return true;
        }
        if self.may_begin_other_log(batch) {
            return false;
        }
        if let Some(epoch) = self.epochs.epoch_at(batch.base_offset()) {
            return epoch == batch.leader_epoch();
        }
        let is_witnessed =
            offer.has_witness == Some(true) && self.witness.is_some_and(|it| batch.base_offset() <= it.start);
        // After `storage allow-vote`, the peers may have committed another batch at this offset, in a much later epoch.
        let stored_epoch = self.last_epoch.max(self.snapshot_epoch.unwrap_or_default());
        let is_too_new = self.vote_epoch.is_some_and(|epoch| epoch.max(stored_epoch) < batch.leader_epoch());
        let is_committed = batch.end() <= self.committed.min(offer.committed) && !is_too_new;
        is_witnessed || is_committed || self.resembles(batch)
    }

    /// Another quorum may have a first batch of the same epoch (R28). A node that has not stored the id of its log can tell that
    /// batch from its own only by the damaged bytes.
    fn may_begin_other_log(&self, batch: &RecordBatch) -> bool {
        let Some(checksum) = self.bytes.get(CHECKSUM_FIELD).filter(|checksum| *checksum != [0; 4]) else {
            return false;
        };
        // The records and one byte of the checksum may both be damaged. Three equal bytes are no chance.
        let wrong_bytes = checksum.iter().zip(batch.header.crc.to_be_bytes()).filter(|(own, right)| *own != right);
        let is_own = self.resembles(batch) || wrong_bytes.count() <= 1;
        self.identity.is_none() && batch.base_offset() == Offset::ZERO && !is_own
    }

    /// A producer may send the same records again in a later epoch, but no batch of a producer begins an epoch.
    fn resembles(&self, batch: &RecordBatch) -> bool {
        let has_checksum = self.bytes.get(CHECKSUM_FIELD) == Some(&batch.header.crc.to_be_bytes());
        let has_records = self.bytes.get(HEADER_BYTES..batch.size_bytes()) == Some(&batch.body);
        let has_epoch = batch.is_control() || self.previous_epoch.is_none_or(|epoch| epoch == batch.leader_epoch());
        batch.base_offset() == self.offset && has_epoch && (has_checksum || has_records)
    }

    fn reply_without_batches(&self, offer: &Offer<'_>) -> Reply {
        let first = offer.batches.first();
        if first.is_some_and(|batch| self.bytes.starts_with(&batch.encode_header()) && self.resembles(batch)) {
            return Reply::HasSameBytes;
        }
        if offer.start > self.offset {
            return Reply::HasCleaned;
        }
        let witness = self.witness.map_or(self.offset, |witness| witness.start);
        let is_overruled = offer.last_epoch > self.last_epoch || witness < offer.committed;
        let is_careless = self.plants.contains(Plant::RepairCutsWithoutProof);
        match offer.has_witness {
            Some(false) if is_careless => Reply::ProvesUncommitted(offer.last_epoch),
            Some(false) if is_overruled && self.offset < self.committed => Reply::Contradicts,
            Some(false) if is_overruled => Reply::ProvesUncommitted(offer.last_epoch),
            _ if first.is_some_and(|batch| self.may_begin_other_log(batch)) => Reply::HasUnprovenBatch,
            _ if first.is_some() && self.epochs.epoch_at(self.offset).is_none() => Reply::HasUnprovenBatch,
            _ => Reply::Lacks,
        }
    }
}

impl Reply {
    /// A word for the metrics.
    pub fn name(self) -> &'static str {
        self.name_and_words().0
    }

    /// The rest of a sentence about the peer.
    pub fn words(self) -> &'static str {
        self.name_and_words().1
    }

    fn name_and_words(self) -> (&'static str, &'static str) {
        match self {
            Reply::Gives | Reply::HasSameBytes => ("gives", "has given earlier records"),
            Reply::ProvesUncommitted(_) => ("replaced", "has later records in their place"),
            Reply::Contradicts => ("contradicts", "has other records, although these were committed"),
            Reply::HasUnprovenBatch => ("unproven", "has records there, which may be other ones"),
            Reply::Lacks => ("lacks", "has no intact copy"),
            Reply::HasCleaned => ("cleaned", "has removed them"),
            Reply::DoesNotLead => ("not_leader", "gives records only while it leads"),
            Reply::HasOtherLog => ("other_log", "belongs to another quorum"),
            Reply::MayHaveOtherLog => ("no_leader", "has no leader, and may belong to another quorum"),
            Reply::Silent => ("silent", "does not answer"),
        }
    }
}

/// The place of the checksum in the header of a batch.
const CHECKSUM_FIELD: std::ops::Range<usize> = 17..21;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    /// Whether a node of epoch 4 without its epoch checkpoint takes the committed batch at offset 11 with this epoch.
    fn takes_committed_batch(batch_epoch: u32, snapshot_epoch: u32) -> bool {
        let (offset, committed) = (Offset(11), Offset(12));
        let wanted = Wanted {
            offset,
            until: Offset(16),
            bytes_max: 1,
            epochs: &EpochIndex::default(),
            previous_epoch: Some(Epoch(3)),
            witness: Some(EpochStart { epoch: Epoch(2), start: Offset(16) }),
            committed,
            last_epoch: Epoch(4),
            identity: None,
            vote_epoch: Some(Epoch(4)),
            snapshot_epoch: Some(Epoch(snapshot_epoch)),
            bytes: Bytes::new(),
            plants: Plants::NONE,
        };
        let mut builder = BatchBuilder::new(Timestamp(0));
        builder.push(None, Some(b"value"));
        let batches = &[builder.build_at(offset, Epoch(batch_epoch))];
        let offer = Offer { batches, start: offset, committed, last_epoch: Epoch(6), has_witness: Some(false) };
        !wanted.proven(&offer).is_empty()
    }

    #[test]
    fn a_committed_batch_of_a_later_epoch_fills_a_hole_only_if_the_snapshot_has_reached_that_epoch() {
        assert!(takes_committed_batch(4, 2));
        assert!(!takes_committed_batch(5, 2));
        assert!(takes_committed_batch(5, 5));
        assert!(!takes_committed_batch(6, 5));
    }
}
