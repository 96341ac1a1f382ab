//! R11: a replica that may have forgotten its votes neither votes nor campaigns.
//!
//! # After a loss of synced data
//!
//! The replica is *recovering*. The `recovering` marker on its disk has the highest epoch in which it may have taken part.
//! The replica moves to a later epoch, and only fetches. The recovery ends when its log is flushed up to a high watermark
//! from a leader of an epoch after the marked one, because no committed record can be missing then.
//!
//! # Without a quorum-state file
//!
//! The voter is either new, or it has lost its disk: its votes, and records that it had acknowledged. It cannot tell
//! which, so it asks all other voters for their epochs. Until all have answered, it is *unsure*: it neither votes nor
//! campaigns, follows no leader, adopts no epoch, and answers requests as a node in epoch 0.
//!
//! | highest epoch known | the voter | what it does |
//! |---|---|---|
//! | 0 | is new | writes a quorum-state of epoch 0 and is an ordinary voter |
//! | m > 0 | has lost its disk | writes the `recovering` marker m, then a quorum-state of epoch m + 1, and earns its vote back (R11) |
//!
//! **Why all of them.** With five voters A to E: (1) B votes for A in epoch 1; (2) B loses its disk, hears from C, D
//! and E that no epoch is known, and takes itself for new; (3) B votes for C in epoch 1; (4) D votes for C, E for A:
//! both lead epoch 1. The script `an_emptied_voter_hears_all_others` replays it.
//!
//! **Why the epochs of incoming requests do not count.** A request may be older than the vote that this voter forgot.
//!
//! **Why a log is no proof.** A voter that has lost only its quorum-state has its records, but has forgotten its vote.
//!
//! A directory can be formatted with a quorum-state that says that its voter is new
//! ([`crate::log::QuorumState::NEW_VOTER`]). That voter asks no others.
//!
//! **Invariants**
//! - An unsure voter is in epoch 0, without a leader or a vote, in memory and on disk.
//! - The marker is durable before any frame leaves, and so is its removal.

pub(super) mod state;

use std::time::Duration;

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::{DiskOp, Recovered};
use crate::plant::Plant;
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::{Context, next_epoch};
use crate::raft::message::{ErrorCode, FetchRequest, SaidHighWatermark};
use crate::raft::recovering::state::{Inquiry, Loss};
use crate::raft::role::next::Transition;
use crate::raft::{Note, Request, Response, VoteRight};

/// Takes the state of R11 from the disk, at the start of the replica.
pub(super) fn on_start(ctx: &mut Context, recovered: &Recovered) {
    if has_forgotten_votes(ctx, recovered) {
        ctx.vote_recovery.inquiry = Some(Inquiry::default());
    }
    if let Some(above) = recovered.recovering {
        begin(ctx, above);
    }
}

/// The least epoch in which a recovering replica starts; `None` for other replicas.
pub(super) fn start_epoch(ctx: &Context) -> Option<Epoch> {
    ctx.vote_recovery.loss.map(|loss| epoch_to_recover_in(ctx, loss.above))
}

/// Asks every voter that has not answered and can be reached. Any node answers a Fetch of epoch 0 with its own epoch.
pub(super) fn ask_for_epochs(ctx: &mut Context) {
    let unheard: Vec<ReplicaId> = unheard(ctx).collect();
    for voter in unheard {
        let request = FetchRequest {
            replica: Some(ctx.key),
            epoch: Epoch::ZERO,
            offset: Some(Offset::ZERO),
            last_epoch: Some(Epoch::ZERO),
            high_watermark: SaidHighWatermark::Known(None),
            max_wait: Duration::ZERO,
            max_bytes: 0,
        };
        ctx.send_to_voter(voter, SentRequest::Epoch, Request::Fetch(request));
    }
}

/// Handles a voter's answer. Only two errors contain the voter's epoch. After any other answer the voter is asked again
/// later.
pub(super) fn on_epoch_answer(ctx: &mut Context, from: Peer, response: &Response) {
    let names_epoch = matches!(response.error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch);
    match (from, &mut ctx.vote_recovery.inquiry) {
        (Peer::Replica(voter), Some(inquiry)) if names_epoch => inquiry.hear(voter, response.epoch),
        _ => ctx.back_off(from),
    }
}

/// Decides whether this voter is new, once all others have answered. If it has lost its disk, it moves to an epoch
/// without a leader: the current leader learns of that epoch and steps down, and the next leader can end the recovery.
pub(super) fn conclude_inquiry(ctx: &mut Context) -> Option<Transition> {
    let inquiry = ctx.vote_recovery.inquiry.as_ref()?;
    let missing = unheard(ctx).count();
    let hears_majority = ctx.plants().contains(Plant::EmptiedAsksMajority);
    let is_over = missing == 0 || (hears_majority && ctx.voters().len() - missing >= ctx.voters().majority());
    if !is_over {
        return None;
    }
    let marker = ctx.vote_recovery.loss.map(|loss| loss.above).unwrap_or_default();
    let known = inquiry.epoch_max().max(ctx.log.last_epoch()).max(marker);
    ctx.vote_recovery.inquiry = None;
    if known == Epoch::ZERO {
        ctx.note(Note::NewVoter);
        ctx.write_election();
        return None;
    }
    // The marker is on disk before the quorum-state: a crash between the two must not leave an ordinary voter.
    begin(ctx, known);
    Some(Transition::Unattached { epoch: epoch_to_recover_in(ctx, known), leader: None })
}

/// Handles the high watermark in a fetch response. The first one from a leader after the marked epoch is the offset that
/// the log must reach.
pub(super) fn on_fetched(ctx: &mut Context, told: Option<Offset>) {
    let (epoch, quirks, end) = (ctx.election.epoch, ctx.plants(), ctx.log.end());
    let told = told.or(quirks.contains(Plant::RecoversWithoutHighWatermark).then_some(end));
    if let Some(Loss { above, until_flushed: until @ None }) = &mut ctx.vote_recovery.loss
        && (epoch > *above || quirks.contains(Plant::RecoversInSameEpoch))
    {
        *until = told;
    }
}

/// An install never ends the recovery (R17): only an answer to a Fetch from the new log does.
pub(super) fn on_installed(ctx: &mut Context) {
    if let Some(loss) = &mut ctx.vote_recovery.loss {
        loss.until_flushed = None;
    }
}

/// Ends the recovery once the log is flushed up to that offset.
pub(super) fn try_end(ctx: &mut Context) {
    let flushed = ctx.log.flushed();
    let known = if ctx.plants().contains(Plant::RecoversTooEarly) { Offset(u64::MAX) } else { flushed };
    let is_over = ctx.vote_recovery.loss.is_some_and(|loss| loss.until_flushed.is_some_and(|until| until <= known));
    if is_over {
        ctx.vote_recovery.loss = None;
        // The recovery point on disk may be above the end of this log, because it dates from before the loss. The
        // next start would then miss records that no replica has.
        ctx.recovery_point = flushed;
        ctx.disk(DiskOp::RecoveryPoint(flushed));
        let unmarked = ctx.disk(DiskOp::Recovering(None));
        ctx.gate.close_until(unmarked);
        ctx.note(Note::Recovered);
    }
}

/// Repeats a note while this voter does not vote, because the quorum is short of one voter and may wait for it.
pub(super) fn remind(ctx: &mut Context) {
    if !ctx.vote_recovery.withholds_vote() || !ctx.is_voter() {
        ctx.vote_recovery.reminder = None;
        return;
    }
    let now = ctx.instant();
    if ctx.vote_recovery.reminder.is_some_and(|reminder| reminder <= now) {
        let above = ctx.vote_recovery.loss.map(|loss| loss.above).filter(|_| !ctx.vote_recovery.is_unsure());
        let silent = match above {
            None => unheard(ctx).collect(),
            Some(_) => ctx.unanswered.iter().map(|&(voter, _)| voter).collect(),
        };
        ctx.note(Note::VoteWithheld { above, silent });
        ctx.vote_recovery.reminder = None;
    }
    ctx.vote_recovery.reminder.get_or_insert(now + REMINDER_PERIOD);
}

/// Whether a voter may vote, and what it waits for if not.
pub(super) fn vote_right(ctx: &Context) -> VoteRight {
    match (&ctx.vote_recovery.inquiry, ctx.vote_recovery.loss) {
        (Some(_), _) => VoteRight::Unsure { unheard: unheard(ctx).collect() },
        (None, Some(Loss { above, .. })) => VoteRight::Recovering { above },
        (None, None) => VoteRight::Voter,
    }
}

/// Starts the recovery of a replica that has forgotten its votes in the epochs up to `above`.
fn begin(ctx: &mut Context, above: Epoch) {
    ctx.vote_recovery.loss = Some(Loss { above, until_flushed: None });
    if !ctx.plants().contains(Plant::RecoveringIsForgotten) {
        let marked = ctx.disk(DiskOp::Recovering(Some(above)));
        ctx.gate.close_until(marked);
    }
    ctx.note(Note::Recovering { above });
}

/// Whether this is a voter without a quorum-state that has other voters to ask for their epochs.
fn has_forgotten_votes(ctx: &Context, recovered: &Recovered) -> bool {
    let has_log = recovered.end > recovered.start;
    let votes_at_once = ctx.plants().contains(Plant::EmptiedVotesAtOnce)
        || (has_log && ctx.plants().contains(Plant::LogVouchesForVotes));
    recovered.quorum.is_none() && ctx.is_voter() && !ctx.is_only_voter() && !votes_at_once
}

/// The voters that have not answered, in the order of their ids; none unless this replica is unsure.
fn unheard(ctx: &Context) -> impl Iterator<Item = ReplicaId> {
    let inquiry = ctx.vote_recovery.inquiry.as_ref();
    let voters = inquiry.into_iter().flat_map(|_| ctx.remote_voters().map(|voter| voter.key.id));
    voters.filter(move |&voter| inquiry.is_some_and(|inquiry| !inquiry.has_heard(voter)))
}

/// The epoch to which a recovering voter moves if it may have taken part in epochs up to `above`. It is a later one,
/// because only the leader of a later epoch can end the recovery, and the current leader would otherwise stay. An
/// observer has no vote to earn back. It stays in its epoch, because the leader would not learn of a later one from it.
fn epoch_to_recover_in(ctx: &Context, above: Epoch) -> Epoch {
    match !ctx.is_voter() || ctx.plants().contains(Plant::RecoversInSameEpoch) {
        true => above,
        false => next_epoch(above).unwrap_or(above),
    }
}

/// How often a voter reports that it does not vote, 10 s.
const REMINDER_PERIOD: Duration = Duration::from_secs(10);
