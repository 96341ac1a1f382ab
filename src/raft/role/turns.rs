//! R30: voters that have lost their leader take turns, so that the first election that can be won is held at once, and by one voter.
//!
//! A pre-vote shows the receiver that its sender, the *rival*, has given up the leader, and how long the rival's log is.
//!
//! | the rival's log is | a voter that has given up its leader, too |
//! |---|---|
//! | shorter | asks the rival for its pre-vote at once, because the rival would grant it by now |
//! | longer, or as long with a lower id | starts no election before its election timeout, so that the two do not split the votes |
//!
//! Kafka has neither rule. There, (1) A times out first, and B refuses because it still counts on the leader; (2) B times out, and A
//! refuses because of its longer log; (3) both follow the dead leader for another fetch timeout. The script
//! `the_longer_log_asks_again_when_its_rival_times_out` replays it.
//!
//! A follower that hears its leader ignores all rivals, so a voter that is cut off still disturbs no other.

use std::cmp::Ordering;

use crate::ids::ReplicaKey;
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::VoteRequest;
use crate::raft::role::Role;

/// The replica has refused a pre-vote of its own epoch.
pub(in crate::raft) fn on_refused(role: &mut Role, ctx: &Context, rival: ReplicaKey, request: &VoteRequest) {
    let is_behind = compare_logs(ctx, request) == Ordering::Less;
    if !is_behind || !ctx.voters().contains(rival) || !ctx.may_campaign() {
        return;
    }
    match role {
        Role::Follower(_) if ctx.plants().contains(Plant::LongerLogWaitsForLeader) => {}
        // The follower's own pre-vote came too early. Its leader has had a whole fetch timeout already.
        Role::Follower(follower) if follower.has_given_up => follower.fetch_deadline = ctx.instant(),
        Role::Prospective(_) if ctx.plants().contains(Plant::RefusedPreVoteNotRepeated) => {}
        // The rival's refusal may still be under way.
        Role::Prospective(prospective) if !prospective.to_ask_again.contains(&rival.id) => {
            prospective.to_ask_again.push(rival.id);
        }
        _ => {}
    }
}

/// The replica has granted a pre-vote of its own epoch.
pub(in crate::raft) fn on_granted(role: &mut Role, ctx: &Context, rival: ReplicaKey, request: &VoteRequest) {
    let Role::Prospective(prospective) = role else { return };
    let goes_first = match compare_logs(ctx, request) {
        Ordering::Greater => true,
        Ordering::Equal => rival.id < ctx.key.id,
        Ordering::Less => false,
    };
    // A leader that resigns gives its successors their turns.
    let has_turn = prospective.leader_resigned || ctx.plants().contains(Plant::RivalsSplitVotes);
    prospective.yields |= goes_first && !has_turn && ctx.voters().contains(rival);
}

/// How the rival's log compares with this replica's.
fn compare_logs(ctx: &Context, request: &VoteRequest) -> Ordering {
    let own = (Some(ctx.log.last_epoch()), Some(ctx.log.end()));
    (request.last_epoch, request.last_offset).cmp(&own)
}
