//! Conditions that hold after every step, whatever peers and clients send. If one fails, this is a bug of ours, so the
//! replica panics.
//!
//! Each check looks at a few fields, or at each voter once. It repeats a rule that another file implements, so that a
//! simulation notices a mistake before it has visible effects. Planted bugs break some of these rules on purpose, and
//! must be caught by their effects on others. So with any plant on, these checks are off.

use crate::log::DiskSeq;
use crate::raft::calls::{Calls, SentRequest};
use crate::raft::context::{Context, Election, next_epoch};
use crate::raft::role::Role;
use crate::raft::role::prospective::Prospective;
use crate::raft::step::Effect;
use crate::time::Instant;

/// Checks the state after a step that has emitted the effects `said`.
pub(super) fn check(role: &Role, ctx: &Context, said: &[Effect]) {
    if !ctx.plants().is_empty() || ctx.shutdown.is_closing() {
        return;
    }
    check_log(ctx);
    check_gate(ctx, said);
    check_calls(role, ctx, &ctx.calls);
    check_election(role, ctx);
    check_timers(role, ctx);
    if let Role::Leader(leader) = role {
        leader.check(ctx);
    }
}

/// Committed records lie within the log, and applied records are committed. The log contains no later epoch than the
/// election state. All records below the recovery point are durable.
fn check_log(ctx: &Context) {
    assert!(ctx.high_watermark.is_none_or(|known| known <= ctx.committed), "the high watermark was never committed");
    assert!(ctx.applier.applied() <= ctx.committed, "the machine has applied uncommitted records");
    assert!(ctx.committed <= ctx.log.end(), "committed records are missing");
    let is_covered = ctx.snapshots.named.first().is_none_or(|oldest| ctx.log.start() <= oldest.id.end);
    assert!(is_covered, "the log has a gap after its oldest snapshot");
    let is_behind = ctx.log.last_epoch() <= ctx.election.epoch || ctx.vote_recovery.is_unsure();
    assert!(is_behind, "the log knows a later epoch than the election");
    assert!(
        ctx.vote_recovery.is_recovering() || ctx.recovery_point.certain <= ctx.log.flushed(),
        "the recovery point lies above the flushed end"
    );
}

/// R5, R12: no frame leaves before the election state and the recovered state are durable.
fn check_gate(ctx: &Context, said: &[Effect]) {
    let is_durable = ctx.frames_wait_for <= ctx.disk_done;
    assert!(ctx.gate.is_open() == is_durable, "the gate is open if and only if the state in frames is durable");
    assert!(is_durable || !said.iter().any(Effect::is_frame), "a frame has left before the state in it is durable");
}

/// R4: a role only awaits answers that it can use. R2: a fetch under way names exactly the durable end of the log.
fn check_calls(role: &Role, ctx: &Context, calls: &Calls) {
    for asked in calls.outstanding() {
        let fits = match (asked, role) {
            (SentRequest::Vote, Role::Prospective(_) | Role::Candidate(_)) => true,
            (SentRequest::BeginQuorumEpoch, Role::Leader(_)) => true,
            (SentRequest::Probe, Role::Leader(_) | Role::Prospective(_)) => true,
            (SentRequest::Notice, Role::Follower(_) | Role::Unattached(_)) => true,
            (SentRequest::EndQuorumEpoch, Role::Resigned(_)) => true,
            (SentRequest::Epoch, Role::Unattached(_)) => ctx.vote_recovery.is_unsure(),
            (SentRequest::Fetch(from), Role::Follower(_) | Role::Unattached(_)) => {
                from == ctx.log.end() && from == ctx.log.flushed()
            }
            (SentRequest::FetchSnapshot, Role::Follower(_)) => ctx.snapshots.download().is_some(),
            _ => false,
        };
        assert!(fits, "a {} awaits an answer to {asked:?}", role.kind().name());
    }
}

/// The vote and the leader that each role may have. (Kafka: the constructors of `EpochState`.)
fn check_election(role: &Role, ctx: &Context) {
    let (leader, vote) = (ctx.election.leader, ctx.election.vote);
    let is_me = leader == Some(ctx.key.id);
    let is_sound = match role {
        // A lone voter that has reached the last possible epoch keeps itself as leader.
        Role::Unattached(_) | Role::Prospective(_) => !is_me || ctx.is_only_voter(),
        Role::Follower(_) => leader.is_some() && !is_me,
        Role::Candidate(_) => leader.is_none() && vote.is_some_and(|vote| vote.admits(ctx.key)),
        Role::Leader(_) => is_me && vote.is_none() && ctx.log.last_epoch() == ctx.election.epoch,
        Role::Resigned(_) => is_me && ctx.high_watermark.is_none(),
    };
    assert!(is_sound, "a {} of leader {leader:?} and vote {vote:?}", role.kind().name());
    let is_blank = ctx.election == Election::default() && ctx.written == ctx.election;
    let is_patient = is_blank && matches!(role, Role::Unattached(_));
    assert!(
        !ctx.vote_recovery.is_unsure() || is_patient,
        "an unsure {} in epoch {}",
        role.kind().name(),
        ctx.election.epoch
    );
    let may_recover = matches!(role, Role::Unattached(_) | Role::Follower(_));
    assert!(!ctx.vote_recovery.is_recovering() || may_recover, "a recovering {}", role.kind().name());
}

/// A replica that may campaign has a running election timer that is not too long. Others have none, or do not use it.
fn check_timers(role: &Role, ctx: &Context) {
    let election_max = ctx.instant() + 2 * ctx.election_timeout();
    let runs = |deadline: Instant, most: Instant| ctx.instant() < deadline && deadline <= most;
    let is_sound = match role {
        Role::Unattached(unattached) => match unattached.election_deadline {
            Some(deadline) => ctx.may_campaign() && runs(deadline, election_max),
            None => !ctx.may_campaign(),
        },
        Role::Follower(follower) => {
            let most = ctx.instant() + ctx.fetch_timeout().max(ctx.config.election_backoff_max);
            !ctx.may_campaign() || runs(follower.fetch_deadline, most)
        }
        Role::Prospective(prospective) => {
            ctx.may_campaign() && runs(prospective.election_deadline, election_max) && is_open(prospective, ctx)
        }
        Role::Candidate(candidate) => {
            let is_asking = ctx.may_campaign() && ctx.gate.is_open();
            !is_asking || (runs(candidate.election_deadline, election_max) && !candidate.tally.is_won())
        }
        Role::Resigned(resigned) => runs(resigned.election_deadline, election_max),
        Role::Leader(_) => true,
    };
    assert!(is_sound, "a {} with a wrong election timer", role.kind().name());
}

/// Whether the pre-vote is undecided, or was won while a rival goes first or no later epoch is possible.
fn is_open(Prospective { tally, yields, .. }: &Prospective, ctx: &Context) -> bool {
    !tally.is_lost() && (!tally.is_won() || *yields || next_epoch(ctx.election.epoch).is_none())
}

/// The value before the first disk operation of an incarnation.
pub(super) const NOTHING: DiskSeq = DiskSeq(0);
