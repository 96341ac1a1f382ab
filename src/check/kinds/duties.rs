//! The kinds of violation in which another core omits a step that is due, or takes one without a reason.

use std::time::Duration;

use crate::check::kinds::table::kinds;
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;

kinds! { on node;
    // votes_are_fair
    VoteIgnored "vote_ignored" { epoch: Epoch, candidate_node: usize, what: &'static str, owed: Duration }
        ("node {node} has no reason to refuse node {candidate_node} its {what} in epoch {epoch}, but has not answered within {owed:?}")
        [rule: "A voter answers a request that it can grant. If a core ignores candidates while it has a leader, its adapter \
                declares the habit `leases`."]
        [remedy: "node {node} grants the {what}"]

    // leaders_are_heeded
    AppendRefusedWithoutReason "append_refused_without_reason" { epoch: Epoch, leader_node: usize, offset: Offset }
        ("node {node} refuses an append of leader {leader_node} in epoch {epoch}, although it has the leader's entry before offset {offset}")
        [rule: "A follower accepts the entries of its leader if they continue its log. If a follower of a core refuses entries to \
                get a snapshot, its adapter declares the habit `early_snapshots`."]
        [remedy: "node {node} accepts the append"]
    AppendIgnored "append_ignored" { epoch: Epoch, leader_node: usize, owed: Duration }
        ("node {node} has not answered an append of leader {leader_node} in epoch {epoch} within {owed:?}")
        [rule: "A node accepts or refuses each append of its own epoch or a later one."]

    // timers_are_kept
    ResignsWithoutReason "resigns_without_reason" { epoch: Epoch, silence: Duration }
        ("node {node} stops leading epoch {epoch} without a reason: no majority of its voters has been silent for more than {silence:?}")
        [rule: "A leader resigns only if it is asked to, is removed, learns of a later epoch, or has not heard from a majority \
                for a while."]
        [remedy: "node {node} goes on leading"]
    CampaignsWithoutReason "campaigns_without_reason" { epoch: Epoch, waited: Duration, cause: &'static str, timeout: Duration }
        ("node {node} campaigns {waited:?} after it {cause} in epoch {epoch}; its timeout is {timeout:?}")
        [rule: "A voter campaigns only when its leader says so, or a timeout after it last heard a leader or granted a vote. If an \
                adapter makes nodes campaign on its own, it declares the habit `unprompted_campaigns`."]
        [remedy: "node {node} restarts its election timer, and waits for it"]
    NeverCampaigns "never_campaigns" { epoch: Epoch, owed: Duration }
        ("node {node} is a voter in epoch {epoch}, and has not campaigned, although it has had no message for {owed:?}")
        [rule: "A voter that hears no leader campaigns when its election timeout has passed."]
    OrderToCampaignIgnored "order_to_campaign_ignored" { epoch: Epoch, owed: Duration }
        ("node {node} has not campaigned within {owed:?} after its leader in epoch {epoch} ordered that")
        [rule: "A voter campaigns at once when its leader hands the leadership to it."]
    WinnerDoesNotLead "winner_does_not_lead" { epoch: Epoch, owed: Duration }
        ("node {node} has had the votes of a majority in epoch {epoch} for more than {owed:?}, and is still a candidate")
        [rule: "A candidate leads as soon as a majority of the voters has granted its votes."]

    // requests_are_timely
    VoterLeftOut "voter_left_out" { role: RoleKind, epoch: Epoch, voter_node: usize, owed: Duration }
        ("node {node} is {} in epoch {epoch}, and has sent nothing to voter {voter_node} for more than {owed:?}", role.name())
        [rule: "A candidate asks every voter for its vote, and a leader sends every voter a message before that voter's timer \
                fires. If a core waits after a call has failed, its adapter declares the habit `calls_time_out`."]
    FollowerGetsNoEntries "follower_gets_no_entries"
        { epoch: Epoch, follower_node: usize, matched_offset: Offset, end_offset: Offset, owed: Duration }
        ("node {node} leads epoch {epoch}, and has sent neither entries nor a snapshot to node {follower_node} for {owed:?}, although \
          that node answers it, and has acknowledged its log only below {matched_offset} of {end_offset}")
        [rule: "A leader sends its entries, or a snapshot, to every member that answers it and lacks them."]

    // clients_are_answered
    CallUnanswered "call_unanswered" { call: &'static str, epoch: Epoch, reason: &'static str, owed: Duration, waited: Duration }
        ("node {node} has not answered {call} that reached it as the leader of epoch {epoch}, although it {reason} for {owed:?}")
        [rule: "A call to a leader returns when its entry is committed, and fails when the leadership ends. If a core leaves the \
                calls of a former leader open, its adapter declares the habit `abandons_calls`."]

    // requests_keep_rules
    AppendMisnamesEntry "append_misnames_entry" { epoch: Epoch, follower_node: usize, offset: Offset, named_epoch: Epoch, entry_epoch: Epoch }
        ("node {node} leads epoch {epoch}, and tells node {follower_node} that its entry at offset {offset} is of epoch {named_epoch}; \
          its log has epoch {entry_epoch} there")
        [rule: "An append names the epoch that the entry before it has in the leader's log."]
    NonvoterAsked "nonvoter_asked" { epoch: Epoch, asked_node: usize }
        ("node {node} campaigns in epoch {epoch}, and asks node {asked_node} for its vote, which is no voter in its log")
        [rule: "A candidate asks only its voters for their votes."]

    // leader_change_is_true
    FirstEntryMissing "first_entry_missing" { epoch: Epoch, owed: Duration }
        ("node {node} has led epoch {epoch} for more than {owed:?}, and has appended no entry of it, although its log is not committed")
        [rule: "A new leader appends an entry of its own epoch at once, because it cannot commit the earlier entries without one. \
                If the leader waits for a client, its adapter declares the habit `no_first_entry`."]

    // retained_records_survive
    NeedlessSnapshot "needless_snapshot" { epoch: Epoch, follower_node: usize, matched_offset: Offset, start_offset: Offset }
        ("node {node} leads epoch {epoch}, and sends a snapshot to node {follower_node}, which has acknowledged its log below \
          {matched_offset}, although it has the entries from {start_offset} on")
        [rule: "A leader sends a snapshot only to a follower whose next entry it has cleaned. If a core sends one earlier, its \
                adapter declares the habit `early_snapshots`."]

    // disk_is_bounded
    NextSnapshotMissing "next_snapshot_missing" { snapshot_offset: Offset, applied_offset: Offset, owed: Duration }
        ("node {node} has applied its log up to {applied_offset}, and its newest snapshot ends at {snapshot_offset}; the next one has \
          been due for {owed:?}")
        [rule: "A node takes a snapshot when its log has grown by the size that its settings give."]

    // voter_changes_have_reasons
    MemberChangeNotRequested "member_change_not_requested" { change: &'static str, voter_node: usize, voters_offset: Offset }
        ("node {node} {change} voter {voter_node} at offset {voters_offset}, although no request to it has asked for that")
        [rule: "A leader adds or removes a voter only when a request asks for that."]
}
