// Cures: switches that take one known finding away, so that a run can go on to whatever lies behind it. A sweep turns
// them all on. A cure acts only where the cause of its finding is present, and reports that. Until then it only looks,
// and calls nothing with a scheduling point, so the run stays the same.

package main

import (
	"fmt"
	"reflect"
	"slices"

	"kraftbed/kit"
)

// A cure has the name of its switch, and that of its finding in known/all.json.
type cure struct{ name, finding string }

var (
	abandonBufferedCalls  = newCure("abandon_buffered_calls", "buffered_call_outlives_shutdown")
	clearOldCandidate     = newCure("clear_old_candidate", "torn_vote_skips_log_check")
	commitOnlyMatched     = newCure("commit_only_matched", "commit_passes_matched_entries")
	drainOldSnapshot      = newCure("drain_old_snapshot", "old_snapshot_blocks_leader")
	dropConflictingLog    = newCure("drop_conflicting_log", "install_keeps_conflicting_log")
	dropLateVote          = newCure("drop_late_vote", "late_vote_elects_second_leader")
	dropOldRefusal        = newCure("drop_old_refusal", "old_verify_deposes_leader")
	dropOvertakenSnapshot = newCure("drop_overtaken_snapshot", "own_snapshot_overtaken")
	dropUnansweredAppend  = newCure("drop_unanswered_append", "timed_out_append_renews_lease")
	dropUnwrittenVoters   = newCure("drop_unwritten_voters", "failed_write_changes_voters")
	endFailedPipeline     = newCure("end_failed_pipeline", "failed_pipeline_blocks_replication")
	endOutdatedVerify     = newCure("end_outdated_verify", "verify_ignores_new_voters")
	endOldTransfer        = newCure("end_old_transfer", "transfer_never_ends")
	finishBootstrap       = newCure("finish_bootstrap", "torn_bootstrap_leaves_no_voters")
	forgetOldLeader       = newCure("forget_old_leader", "candidate_keeps_old_leader")
	forgetTruncatedLog    = newCure("forget_truncated_log", "failed_write_keeps_old_end")
	keepLaterVoters       = newCure("keep_later_voters", "install_forgets_later_voters")
	keepLogBehindSnapshot = newCure("keep_log_behind_snapshot", "install_deletes_acknowledged_entries")
	keepSnapshotVoters    = newCure("keep_snapshot_voters", "late_append_restores_old_voters")
	limitReplay           = newCure("limit_replay", "long_replay_blocks_start")
	preVoteWhenOutdated   = newCure("pre_vote_when_outdated", "outdated_voter_delays_election")
	queueHeartbeats       = newCure("queue_heartbeats", "heartbeat_races_main_loop")
	readReplayedVoters    = newCure("read_replayed_voters", "replay_skips_voters")
	refuseEarlyTransfer   = newCure("refuse_early_transfer", "transfer_trusts_next_index")
	refuseLateTransfer    = newCure("refuse_late_transfer", "late_transfer_reaches_nonvoter")
	resignBeforeDemotion  = newCure("resign_before_demotion", "demoted_leader_blocks_election")
	retryAfterReset       = newCure("retry_after_reset", "stale_connection_delays_handover")
	silenceHangingLeader  = newCure("silence_hanging_leader", "hanging_disk_keeps_leader")
	skipOlderSnapshots    = newCure("skip_older_snapshots", "older_snapshot_installed")
	trustSnapshot         = newCure("trust_snapshot", "append_at_snapshot_refused")
	verifyWithNewRequests = newCure("verify_with_new_requests", "verify_counts_earlier_responses")
	verifyWithVoters      = newCure("verify_with_voters", "verify_counts_nonvoters")
	voteForNonvoters      = newCure("vote_for_nonvoters", "new_voter_gets_no_vote")
	waitForSlowDisk       = newCure("wait_for_slow_disk", "slow_disk_outlasts_election")
)

// Users' lists may name this switch. It bypasses VerifyLeader, and so hides every bug there.
const barrierReads = "barrier_reads"

var cureNames []string

func newCure(name, finding string) cure {
	cureNames = append(cureNames, name)
	return cure{name, finding}
}

// cures is the last condition before a cure acts. It says whether the cure is on, and reports the first use. The text
// continues "node 2 would".
func (c *content) cures(it cure, prevented string, arguments ...any) bool {
	if !c.node.IsOn(it.name) {
		return false
	}
	if !slices.Contains(c.reported, it) {
		c.reported = append(c.reported, it)
		text := fmt.Sprintf("node %d would %s", c.node.ID, fmt.Sprintf(prevented, arguments...))
		c.node.Cured(kit.Cure{Switch: it.name, Finding: it.finding, Text: text})
	}
	return true
}

// A signal wakes the goroutines that a cure holds back.
type signal struct{ waiters []chan struct{} }

func (s *signal) wait() {
	woken := make(chan struct{})
	s.waiters = append(s.waiters, woken)
	<-woken
}

func (s *signal) wakeAll() {
	for _, woken := range s.waiters {
		close(woken)
	}
	s.waiters = nil
}

// field returns the address of a private field.
func field[Type any](of any, path ...string) *Type {
	value := reflect.ValueOf(of)
	for _, name := range path {
		if value = reflect.Indirect(value).FieldByName(name); !value.IsValid() {
			panic(fmt.Sprintf("the adapter needs the field %s, which this version of the library lacks", name))
		}
	}
	return reflect.NewAt(value.Type(), value.Addr().UnsafePointer()).Interface().(*Type)
}
