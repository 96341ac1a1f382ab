//! R28: two logs that began apart are never taken for one.
//!
//! Raft takes two logs for equal up to a record whose offset and epoch they share. That holds only within one quorum: (1) quorum A
//! has 100 records of epoch 1, and quorum B has 300; (2) a node with A's disk fetches from offset 100 of B's leader; (3) its log has
//! records of both, and B counts it as a copy. The script `a_log_of_another_quorum_is_refused` replays it.
//!
//! So each request carries the [`LogIdentity`] of its sender. A request without one passes: it comes from an empty log, from Kafka or
//! from an earlier release.
//!
//! A deposed leader of a new quorum has a first batch of its own, too, which was never committed. So the ids may differ within one
//! quorum, as long as one of them is tentative.
//!
//! | the sender's id | the receiver's other id | the receiver |
//! |---|---|---|
//! | final | final | refuses |
//! | final | tentative | refuses a Fetch of the epoch that it leads |
//! | tentative | final | refuses a request that could make the sender its leader |
//! | tentative | any | as the leader, answers a Fetch with a divergence at offset 0 |
//!
//! **Invariants**
//! - A log with a tentative id has no record of a client, because a leader appends none before its id is final. So giving such a log
//!   up loses nothing.
//! - A final id reaches the disk before the records and snapshots that follow it.

pub(super) mod state;

use crate::ids::Offset;
use crate::log::{LogId, LogIdentity, Writer};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::{Request, membership};
use crate::record::{BatchBuilder, ControlRecord, RecordBatch};

/// The batch with which a leader begins its epoch.
pub(super) fn first_of_epoch(ctx: &mut Context, records: &[ControlRecord]) -> RecordBatch {
    let (base, epoch, time) = (ctx.log.end(), ctx.election.epoch, ctx.now.wall);
    match base == Offset::ZERO {
        true => BatchBuilder::first_of_log(epoch, time, records, ctx.prng.word()),
        false => BatchBuilder::control(base, epoch, time, records),
    }
}

/// Follows a batch that is about to be appended.
pub(super) fn on_append(ctx: &mut Context, batch: &RecordBatch) {
    let state = &mut ctx.identity;
    let is_settled = state.beginning.writer.is_some() && batch.base_offset() > Offset::ZERO;
    if is_settled {
        return;
    }
    state.beginning.add(batch);
    if let Some(id) = state.beginning.id.filter(|id| Some(*id) != state.log.map(LogIdentity::id)) {
        state.log = Some(LogIdentity::Tentative(id));
    }
    // A voter among Kafka's controllers may lead, and must then add nothing that Kafka cannot read.
    let can_vote = ctx.config.membership.can_vote;
    ctx.snapshots.is_kafkas |= can_vote && state.beginning.writer == Some(Writer::KafkaController);
    if !batch.is_control() {
        on_commit(ctx);
    }
}

/// The first batch is committed.
pub(super) fn on_commit(ctx: &mut Context) {
    if let Some(LogIdentity::Tentative(id)) = ctx.identity.log {
        store(ctx, id);
    }
}

/// Follows a truncation to this end.
pub(super) fn on_truncation(ctx: &mut Context, end: Offset) {
    if end == Offset::ZERO {
        ctx.identity.beginning = Default::default();
        ctx.identity.log.take_if(|identity| identity.final_id().is_none());
    }
}

/// Takes the id of the leader whose snapshot is about to replace the log.
pub(super) fn on_install(ctx: &mut Context, leaders: Option<LogId>, writer: Writer) {
    let own = ctx.identity.final_id();
    (ctx.identity.beginning.id, ctx.identity.beginning.writer) = (None, Some(writer));
    match leaders.filter(|_| own.is_none()) {
        Some(id) => store(ctx, id),
        None => ctx.identity.log = own.map(LogIdentity::Final),
    }
}

/// Whether a sender with this identity belongs to another quorum, as the table above has it.
pub(super) fn refuses(ctx: &Context, request: &Request, sender: Option<LogIdentity>) -> bool {
    let Some(sender) = sender.filter(|sender| differs(ctx, Some(sender.id()))) else { return false };
    let (is_senders_final, is_own_final) = (sender.final_id().is_some(), ctx.identity.final_id().is_some());
    match request {
        Request::Fetch(_) if ctx.plants().contains(Plant::LeaderServesOtherLog) => false,
        Request::Fetch(fetch) => {
            let leads_its_epoch = ctx.election.leader == Some(ctx.key.id) && fetch.epoch == ctx.election.epoch;
            is_senders_final && (is_own_final || leads_its_epoch)
        }
        _ if !is_own_final => false,
        _ if is_senders_final => true,
        Request::Vote(vote) => vote.last_epoch >= Some(ctx.log.last_epoch()),
        Request::BeginQuorumEpoch(_) | Request::EndQuorumEpoch(_) => request.epoch() >= ctx.election.epoch,
    }
}

/// Whether a replica that fetches with this identity must give up all its batches.
pub(super) fn must_begin_again(ctx: &Context, sender: Option<LogIdentity>) -> bool {
    matches!(sender, Some(LogIdentity::Tentative(id)) if differs(ctx, Some(id)))
}

/// Whether this log and another one both have ids, and these differ.
pub(super) fn differs(ctx: &Context, other: Option<LogId>) -> bool {
    ctx.identity.log.zip(other).is_some_and(|(own, other)| own.id() != other)
        && !ctx.plants().contains(Plant::LogsHaveNoId)
}

fn store(ctx: &mut Context, id: LogId) {
    ctx.identity.log = Some(LogIdentity::Final(id));
    ctx.persist();
    membership::write_meta(ctx);
}
