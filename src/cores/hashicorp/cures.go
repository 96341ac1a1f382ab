// Cures: switches that take one known finding away, so that a run can go on to whatever lies behind it. known/all.json
// names the cure of each finding. Those in this file are off until a run has met their finding.
// A cure acts only where the cause of its finding is present, so that another bug with that symptom survives it.

package main

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

const (
	endOldTransfer        = "end_old_transfer"
	retryAfterReset       = "retry_after_reset"
	waitForSlowDisk       = "wait_for_slow_disk"
	keepLogBehindSnapshot = "keep_log_behind_snapshot"
	commitOnlyMatched     = "commit_only_matched"
	queueHeartbeats       = "queue_heartbeats"
	dropLateVote          = "drop_late_vote"
	dropConflictingLog    = "drop_conflicting_log"
	trustSnapshot         = "trust_snapshot"
	skipOlderSnapshots    = "skip_older_snapshots"
	resignBeforeDemotion  = "resign_before_demotion"
	voteForNonvoters      = "vote_for_nonvoters"
	verifyWithVoters      = "verify_with_voters"
	verifyWithNewRequests = "verify_with_new_requests"
	dropUnansweredAppend  = "drop_unanswered_append"
	endFailedPipeline     = "end_failed_pipeline"
	keepSnapshotVoters    = "keep_snapshot_voters"
	keepLaterVoters       = "keep_later_voters"
	refuseLateTransfer    = "refuse_late_transfer"
	forgetOldLeader       = "forget_old_leader"
	preVoteWhenOutdated   = "pre_vote_when_outdated"
	silenceHangingLeader  = "silence_hanging_leader"
	// Users' lists may name this one. It bypasses VerifyLeader, and so hides every bug there.
	barrierReads = "barrier_reads"
)

var cures = []string{
	queueHeartbeats, barrierReads, dropConflictingLog, trustSnapshot, skipOlderSnapshots, resignBeforeDemotion,
	voteForNonvoters, clearOldCandidate, endOldTransfer, retryAfterReset, waitForSlowDisk, verifyWithVoters,
	verifyWithNewRequests, dropUnansweredAppend, endFailedPipeline, keepSnapshotVoters, preVoteWhenOutdated,
	silenceHangingLeader, keepLaterVoters, refuseLateTransfer, dropLateVote, keepLogBehindSnapshot, commitOnlyMatched,
	forgetOldLeader,
}

// queuesHeartbeat leaves a heartbeat to the main goroutine if either of the two could change term or role meanwhile.
func (s *server) queuesHeartbeat(request *raft.AppendEntriesRequest) bool {
	switch term, state := s.raft.CurrentTerm(), s.raft.State(); {
	case !s.node.IsOn(queueHeartbeats) || request.Term < term:
		return false
	case request.Term > term || s.node.HasStalls():
		return true
	case state == raft.Candidate:
		// The library lets no heartbeat of the same term change the target of a transfer.
		return !field[atomic.Bool](s.raft, "candidateFromLeadershipTransfer").Load()
	default:
		return s.store.values.Term != term || state != raft.Follower
	}
}

// noteFastHeartbeat records a candidacy that ends without waking the main goroutine.
func (s *server) noteFastHeartbeat(request *raft.AppendEntriesRequest) {
	if s.shown.Role == kit.Candidate && request.Term > s.shown.Term {
		s.overtakenTerm = s.shown.Term
	}
}

// dropsVote withholds a vote for such a candidacy, until the node campaigns again.
func (s *server) dropsVote(request *raft.RequestVoteRequest) bool {
	return s.node.IsOn(dropLateVote) && request.Term == s.overtakenTerm && s.shown.Role == kit.Follower
}

// intercepts may change a request. It returns true if it has answered in the library's place.
func (s *server) intercepts(rpc raft.RPC) bool {
	switch request := rpc.Command.(type) {
	case *raft.AppendEntriesRequest:
		// A lone voter asks for no vote. Refused as a leader, it campaigns in the term after its own.
		s.stopUsingUpTerms(nodeOf(request.ID), request.Term+1)
		s.limitCommitToRequest(request)
		s.skipEntriesOfSnapshot(request)
	case *raft.RequestVoteRequest:
		s.stopUsingUpTerms(nodeOf(request.ID), request.Term)
		s.forgetLeaderOfTransfer()
		s.passAsVoter(&request.RPCHeader)
	case *raft.RequestPreVoteRequest:
		s.forgetLeaderOfTransfer()
		s.passAsVoter(&request.RPCHeader)
	case *raft.TimeoutNowRequest:
		s.transferFrom = raft.ServerID(request.ID)
		if s.node.IsOn(refuseLateTransfer) && !slices.Contains(s.voters(), s.node.ID) {
			rpc.Respond(&raft.TimeoutNowResponse{}, raft.ErrNotVoter)
			return true
		}
	case *raft.InstallSnapshotRequest:
		if s.node.IsOn(skipOlderSnapshots) && request.LastLogIndex < s.shown.CommitIndex {
			go func() {
				_, err := io.Copy(io.Discard, rpc.Reader)
				rpc.Respond(&raft.InstallSnapshotResponse{Term: s.raft.CurrentTerm(), Success: true}, err)
			}()
			return true
		}
	}
	return false
}

// limitCommitToRequest acts if the log goes on behind the request, with entries of an earlier leader.
func (s *server) limitCommitToRequest(request *raft.AppendEntriesRequest) {
	end, term := request.PrevLogEntry, request.PrevLogTerm
	for _, entry := range request.Entries {
		end, term = entry.Index, entry.Term
	}
	next, goesOn := s.store.logs[end+1]
	if s.node.IsOn(commitOnlyMatched) && goesOn && next.Term < request.Term && s.store.logs[end].Term == term {
		request.LeaderCommitIndex = min(request.LeaderCommitIndex, end)
	}
}

// skipEntriesOfSnapshot spares the library the lookup of compacted entries. They are committed, so they match.
func (s *server) skipEntriesOfSnapshot(request *raft.AppendEntriesRequest) {
	previous, covered := request.PrevLogEntry, s.store.newestSnapshot().Index
	if !s.node.IsOn(trustSnapshot) || previous > covered || previous == s.store.end() {
		return
	}
	if _, isThere := s.store.logs[max(previous, 1)]; isThere {
		return
	}
	request.LeaderCommitIndex = min(request.LeaderCommitIndex, previous+uint64(len(request.Entries)))
	request.Entries = slices.DeleteFunc(request.Entries, func(entry *raft.Log) bool { return entry.Index <= covered })
	request.PrevLogEntry = 0
}

// passAsVoter gives a candidate the id of a voter. The library checks the id, and votes for the address.
func (s *server) passAsVoter(candidate *raft.RPCHeader) {
	voters := s.Members().Voters
	if s.node.IsOn(voteForNonvoters) && len(voters) > 0 && !slices.Contains(voters, nodeOf(candidate.ID)) {
		candidate.ID = []byte(idOf(voters[0]))
	}
}

// forgetLeaderOfTransfer acts at a candidate that still names the leader which asked it to take over.
func (s *server) forgetLeaderOfTransfer() {
	if !s.node.IsOn(forgetOldLeader) || s.raft.State() != raft.Candidate {
		return
	}
	if leader := field[raft.ServerID](s.raft, "leaderID"); *leader == s.transferFrom {
		*leader, *field[raft.ServerAddress](s.raft, "leaderAddr") = "", ""
	}
}

// stopUsingUpTerms turns pre-votes on at a candidate that has used up the term of a voter that it does not know.
func (s *server) stopUsingUpTerms(voter int, term uint64) {
	if s.node.IsOn(preVoteWhenOutdated) && s.raft.State() == raft.Candidate && term <= s.raft.CurrentTerm() &&
		!slices.Contains(s.voters(), voter) {
		*field[bool](s.raft, "preVoteDisabled") = false
	}
}

// hideCoveredVoters keeps the library from taking its voters from stored entries that a snapshot covers.
func (s *store) hideCoveredVoters(stored []*raft.Log) {
	for i, entry := range stored {
		isCovered := entry.Index <= s.newestSnapshot().Index
		if isCovered && entry.Type == raft.LogConfiguration && s.node.IsOn(keepSnapshotVoters) {
			stored[i] = &raft.Log{Index: entry.Index, Term: entry.Term, Type: raft.LogNoop}
		}
	}
}

// keepVotersOfLog gives the library back a configuration from behind the snapshot that it installs. Its first call
// after it has taken the snapshot's configuration is for the compaction.
func (s *server) keepVotersOfLog(installed raft.SnapshotMeta) {
	entry := s.store.logs[s.configurationIndex()]
	if !s.node.IsOn(keepLaterVoters) || entry.Index <= installed.Index {
		return
	}
	s.log.beforeCompaction = func() {
		if s.configurationIndex() == installed.ConfigurationIndex {
			s.setConfiguration(raft.DecodeConfiguration(entry.Data), entry.Index)
			s.log.beforeCompaction = nil
		}
	}
}

// keepsLogBehindSnapshot makes the library compact a log that continues the installed snapshot, and not delete it.
func (s *store) keepsLogBehindSnapshot() bool {
	newest := s.newestSnapshot()
	return s.node.IsOn(keepLogBehindSnapshot) && s.last > newest.Index &&
		(s.first > newest.Index || s.logs[newest.Index].Term == newest.Term)
}

// isOvertaken completes skip_older_snapshots, for a request that has waited while the node stored later entries.
// An own snapshot that the leader's has overtaken is always dropped, because the library would take it for its last.
func (s *sink) isOvertaken() bool {
	if s.isOwn {
		return s.meta.Index < s.server.store.newestSnapshot().Index
	}
	return s.server.node.IsOn(skipOlderSnapshots) && s.meta.Index < s.server.shown.CommitIndex
}

var errOvertaken = errors.New("the node has committed entries behind this snapshot")

// isSilenced keeps a leader whose disk hangs from sending appends, so that its followers elect another one.
func (s *server) isSilenced() bool {
	begun := s.store.syncsBegun
	return len(begun) > 0 && s.node.IsOn(silenceHangingLeader) && time.Since(begun[0]) > 2*s.node.ElectionTimeout()
}

var errDiskHangs = errors.New("the disk of this node hangs")

// conflictingLog returns the entries to delete together with storing a snapshot, and makes the library forget them.
func (s *server) conflictingLog(snapshot kit.Snapshot) *span {
	if !s.node.IsOn(dropConflictingLog) || snapshot.Index <= s.store.newestSnapshot().Index ||
		s.store.logs[snapshot.Index].Term == snapshot.Term || s.store.last <= s.shown.CommitIndex {
		return nil
	}
	s.setLastEntry(snapshot.Index, snapshot.Term)
	s.log.open()
	return &span{s.store.first, s.store.last}
}

// resignsInsteadOfDemoting acts with two voters. Of more, the others are a majority without this node.
func (s *server) resignsInsteadOfDemoting(changed int) bool {
	if !s.node.IsOn(resignBeforeDemotion) || changed != s.node.ID || len(s.voters()) > 2 {
		return false
	}
	go s.Resign()
	return true
}

// forgetOldTransfer lets a new leader begin without a transfer in progress.
func (s *server) forgetOldTransfer(observed *raft.Observation) {
	if observed.Data == raft.Leader && s.unfinishedTransfers > 0 && s.node.IsOn(endOldTransfer) {
		*field[int32](s.raft, "leaderState", "leadershipTransferInProgress") = 0
	}
}

// retried repeats a call that has met a pooled connection that a partition or a restart of the peer has broken.
func (s *server) retried(call func() error) error {
	for retries := 0; ; retries++ {
		err := call()
		// MessagePack's errors do not wrap their cause.
		has := func(cause error) bool { return err != nil && strings.Contains(err.Error(), cause.Error()) }
		isBroken := has(syscall.ECONNRESET) || has(syscall.ETIMEDOUT)
		if !isBroken || !s.node.IsOn(retryAfterReset) || retries == pooledConnsMax {
			return err
		}
	}
}

// fitTimeoutToDisk extends an election timeout that ends before the candidate has stored its term and its vote.
func (s *server) fitTimeoutToDisk() {
	const syncsOfCandidate = 3
	config, needed := s.raft.ReloadableConfig(), syncsOfCandidate*s.store.syncTime
	if s.node.IsOn(waitForSlowDisk) && config.ElectionTimeout < needed {
		config.ElectionTimeout = 2 * needed
		check(s.raft.ReloadConfig(config))
	}
}

func (s *server) setConfiguration(latest raft.Configuration, index uint64) {
	*field[raft.Configuration](s.raft, "configurations", "latest") = latest
	*field[uint64](s.raft, "configurations", "latestIndex") = index
	field[atomic.Value](s.raft, "latestConfiguration").Store(latest.Clone())
}

func (s *server) setLastEntry(index, term uint64) {
	*field[uint64](s.raft, "lastLogIndex"), *field[uint64](s.raft, "lastLogTerm") = index, term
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
