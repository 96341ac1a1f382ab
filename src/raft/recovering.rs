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
//! | m > 0 | has lost its disk | takes a new key, writes the `recovering` marker m, then a quorum-state of epoch m + 1, and earns its vote back (R11) |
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
//! # In a dynamic quorum (R24)
//!
//! The voters that a replica could ask may have been replaced long ago: (1) the voters A, B and C have become B, D and E, and A and
//! C have stopped in epoch 1; (2) E commits with B in epoch 3; (3) B is formatted anew, hears epoch 1 from A and C, and helps a
//! leader of epoch 2 to commit another record at that offset. So a key that may have forgotten its promises is never used again.
//! The old key is a dead voter, and the new one an observer.
//!
//! | without a quorum-state | the replica |
//! |---|---|
//! | is the only voter, or a broker | goes on |
//! | is named by the bootstrap checkpoint, and has no voter record | asks the other first voters; takes a new key at the first epoch above 0 |
//! | is named by a static list | asks its voters, as above: it may have voted by its id, and an upgrade may be truncated |
//! | otherwise | takes a new key at once |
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
use crate::raft::recovering::state::{Inquiry, InquiryKind, Loss};
use crate::raft::recovery_point;
use crate::raft::role::next::Transition;
use crate::raft::{Note, Request, Response, VoteRight, Voter, VoterSet, membership};

/// Takes the state of R11 from the disk, at the start of the replica.
pub(super) fn on_start(ctx: &mut Context, recovered: &Recovered) {
    if has_forgotten_votes(ctx, recovered) {
        ctx.vote_recovery.inquiry = needed_inquiry(ctx);
        if !ctx.vote_recovery.is_unsure() && renew_key(ctx) {
            ctx.write_election();
        }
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
    let Some(inquiry) = &ctx.vote_recovery.inquiry else { return };
    let voters = unheard(ctx).map(|id| (Peer::Replica(id), inquiry.voters.find(id).and_then(Voter::destination)));
    let servers = ctx.bootstrap_servers().filter(|_| inquiry.kind == InquiryKind::Initial);
    let peers = voters.chain(servers.map(|peer| (peer, ctx.destination(peer))));
    for (peer, to) in
        Vec::from_iter(peers.filter_map(|(peer, to)| Some((peer, to.filter(|_| ctx.calls.is_ready(peer))?))))
    {
        let request = FetchRequest {
            replica: Some(ctx.key),
            epoch: Epoch::ZERO,
            offset: Some(Offset::ZERO),
            last_epoch: Some(Epoch::ZERO),
            high_watermark: SaidHighWatermark::Known(None),
            max_wait: Duration::ZERO,
            max_bytes: 0,
        };
        ctx.send(peer, to, SentRequest::Epoch, Request::Fetch(request));
    }
}

/// Handles a voter's answer. Only two errors contain the voter's epoch. After any other answer the voter is asked again
/// later.
pub(super) fn on_epoch_answer(ctx: &mut Context, from: Peer, response: &Response) {
    let names_epoch = matches!(response.error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch);
    match &mut ctx.vote_recovery.inquiry {
        Some(inquiry) if names_epoch => inquiry.hear(from, response.epoch),
        _ => return ctx.back_off(from),
    }
    // A bootstrap server may soon know a later epoch, or its name may lead to another node.
    if matches!(from, Peer::Bootstrap(_)) && response.epoch == Epoch::ZERO {
        ctx.calls.back_off(from, ctx.instant() + ctx.election_timeout());
    }
}

/// The transition that is due. A recovering replica that may vote later moves to an epoch without a leader: the current leader
/// learns of that epoch and steps down, and the next leader can end the recovery.
pub(super) fn poll(ctx: &mut Context) -> Option<Transition> {
    let known = conclude_inquiry(ctx);
    let epoch = known.max(start_epoch(ctx)).filter(|epoch| *epoch > ctx.election.epoch)?;
    (!ctx.vote_recovery.is_unsure()).then_some(Transition::Unattached { epoch, leader: None })
}

/// Decides whether this voter is new, once enough others have answered. If it is not, returns the highest known epoch.
fn conclude_inquiry(ctx: &mut Context) -> Option<Epoch> {
    let inquiry = ctx.vote_recovery.inquiry.as_ref()?;
    let marker = ctx.vote_recovery.loss.map(|loss| loss.above).unwrap_or_default();
    let (kind, known) = (inquiry.kind, inquiry.epoch_max().max(ctx.log.last_epoch()).max(marker));
    let missing = unheard(ctx).count();
    let is_over = match kind {
        InquiryKind::Static if ctx.plants().contains(Plant::EmptiedAsksMajority) => {
            inquiry.voters.len() - missing >= inquiry.voters.majority()
        }
        InquiryKind::Static => missing == 0,
        InquiryKind::Initial => missing == 0 || known > Epoch::ZERO,
        InquiryKind::Endless => false,
    };
    if !is_over {
        return None;
    }
    if known == Epoch::ZERO {
        ctx.vote_recovery.inquiry = None;
        ctx.calls.forget_all();
        ctx.note(Note::NewVoter);
        ctx.write_election();
        return None;
    }
    if !renew_key(ctx) {
        return None;
    }
    if kind == InquiryKind::Static {
        // The marker is on disk before the quorum-state: a crash between the two must not leave an ordinary voter.
        begin(ctx, known);
    }
    Some(known)
}

/// Handles the high watermark in a fetch response. The first one from a leader after the marked epoch is the offset that
/// the log must reach.
pub(super) fn on_fetched(ctx: &mut Context, told: Option<Offset>) {
    let (epoch, plants, end) = (ctx.election.epoch, ctx.plants(), ctx.log.end());
    let told = told.or(plants.contains(Plant::RecoversWithoutHighWatermark).then_some(end));
    if let Some(Loss { above, until_flushed: until @ None }) = &mut ctx.vote_recovery.loss
        && (epoch > *above || plants.contains(Plant::RecoversInSameEpoch))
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
        recovery_point::write(ctx, flushed);
        let unmarked = ctx.disk(DiskOp::Recovering(None));
        ctx.gate.close_until(unmarked);
        ctx.note(Note::Recovered);
    }
}

/// Repeats a note while this voter does not vote, because the quorum is short of one voter and may wait for it.
pub(super) fn remind(ctx: &mut Context) {
    if !ctx.vote_recovery.withholds_vote() || !ctx.may_become_voter() {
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

/// The question of a replica without a quorum-state; `None` if it takes a new key at once.
fn needed_inquiry(ctx: &Context) -> Option<Inquiry> {
    let is_initial = ctx.voters.kraft_version() > 0 && ctx.voters.last_offset().is_none();
    let (kind, voters) = if is_initial && ctx.is_voter() {
        (InquiryKind::Initial, ctx.voters())
    } else if ctx.config.voters.contains(ctx.key) {
        (InquiryKind::Static, &ctx.config.voters)
    } else {
        return None;
    };
    Some(Inquiry { kind, voters: voters.clone(), heard: Vec::new() })
}

/// Ends the inquiry with a new key. Returns false if the replica may take none, and so stays unsure for ever.
fn renew_key(ctx: &mut Context) -> bool {
    let may_go_on = membership::take_new_key(ctx);
    let endless = Inquiry { kind: InquiryKind::Endless, voters: VoterSet::default(), heard: Vec::new() };
    ctx.vote_recovery.inquiry = (!may_go_on).then_some(endless);
    may_go_on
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

/// Whether this replica has no quorum-state, and other voters may have counted on it.
fn has_forgotten_votes(ctx: &Context, recovered: &Recovered) -> bool {
    let has_log = recovered.end > recovered.start;
    let votes_at_once = ctx.plants().contains(Plant::EmptiedVotesAtOnce)
        || (has_log && ctx.plants().contains(Plant::LogVouchesForVotes));
    let may_have_voted = ctx.config.membership.can_vote;
    recovered.quorum.is_none() && may_have_voted && !ctx.is_only_voter() && !votes_at_once
}

/// The voters that have not answered, in the order of their ids; none unless this replica is unsure.
fn unheard(ctx: &Context) -> impl Iterator<Item = ReplicaId> {
    ctx.vote_recovery.inquiry.iter().flat_map(|inquiry| {
        inquiry.voters.keys().map(|key| key.id).filter(|id| *id != ctx.key.id && !inquiry.has_heard(Peer::Replica(*id)))
    })
}

/// The epoch to which a recovering voter moves if it may have taken part in epochs up to `above`. It is a later one,
/// because only the leader of a later epoch can end the recovery, and the current leader would otherwise stay. A broker,
/// or an observer of static voters, has no vote to earn back, and stays in its epoch.
fn epoch_to_recover_in(ctx: &Context, above: Epoch) -> Epoch {
    match !ctx.may_become_voter() || ctx.plants().contains(Plant::RecoversInSameEpoch) {
        true => above,
        false => next_epoch(above).unwrap_or(above),
    }
}

/// How often a voter reports that it does not vote, 10 s.
const REMINDER_PERIOD: Duration = Duration::from_secs(10);
