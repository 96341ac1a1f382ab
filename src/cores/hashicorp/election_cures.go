// The cures of elections and of transfers of leadership. cures.go says what a cure is.

package main

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// candidateOfHalfVote is the stored candidate between the two writes of a vote. The library leaves the old one there.
// The cure reports every write that it changes, also if the same candidate follows: the run differs from one without it.
func (s *store) candidateOfHalfVote(term uint64) []byte {
	const text = "store a vote of epoch %d for node %d, its candidate of an earlier epoch"
	old := s.values.Candidate
	if term != s.values.VoteTerm && len(old) > 0 && s.cures(clearOldCandidate, text, term, nodeOf(old)) {
		return nil
	}
	return old
}

// beforeVote runs before the library handles a request for a vote or a pre-vote.
func (s *server) beforeVote(candidate *raft.RPCHeader, term, lastTerm, lastIndex uint64) {
	s.forgetLeaderOfCandidate(candidate)
	// Only a log that is ahead can have a promotion that this node has missed.
	ownTerm := max(s.store.logs[s.store.last].Term, s.store.newestSnapshot().Term)
	if lastTerm < ownTerm || lastTerm == ownTerm && lastIndex <= s.store.end() {
		return
	}
	s.stopUsingUpTerms(nodeOf(candidate.ID), term)
	if term >= s.raft.CurrentTerm() {
		s.passAsVoter(candidate)
	}
}

// passAsVoter gives a candidate the id of a voter. The library checks the id, and votes for the address.
func (s *server) passAsVoter(candidate *raft.RPCHeader) {
	voters, node := s.voters(), nodeOf(candidate.ID)
	if len(voters) > 0 && !slices.Contains(voters, node) &&
		s.store.cures(voteForNonvoters, "refuse node %d as a nonvoter, although its log is ahead", node) {
		candidate.ID = []byte(idOf(voters[0]))
	}
}

// stopUsingUpTerms turns pre-votes on at a candidate that has used up the term of a voter that it does not know.
func (s *server) stopUsingUpTerms(voter int, term uint64) {
	if s.raft.State() != raft.Candidate || term > s.raft.CurrentTerm() || slices.Contains(s.voters(), voter) {
		return
	}
	if isDisabled := field[bool](s.raft, "preVoteDisabled"); *isDisabled &&
		s.store.cures(preVoteWhenOutdated, "go on using up the epochs of node %d, a voter that it does not know", voter) {
		*isDisabled = false
	}
}

// forgetLeaderOfCandidate acts at a candidate that still names a leader, after a transfer or a snapshot.
func (s *server) forgetLeaderOfCandidate(rival *raft.RPCHeader) {
	if s.raft.State() != raft.Candidate || !s.mayKeepLeader {
		return
	}
	if leader := field[raft.ServerID](s.raft, "leaderID"); *leader != "" && *leader != raft.ServerID(rival.ID) &&
		s.store.cures(forgetOldLeader, "refuse another candidate, because it still names the leader %s", *leader) {
		*leader, *field[raft.ServerAddress](s.raft, "leaderAddr") = "", ""
	}
}

func (s *server) beforeTimeoutNow(request *raft.TimeoutNowRequest) {
	s.mayKeepLeader = true
	if !slices.Contains(s.voters(), s.node.ID) && s.store.cures(refuseLateTransfer, "campaign, although it is no voter") {
		// The library answers such a version with an error.
		request.ProtocolVersion = raft.ProtocolVersionMax + 1
	}
}

// isTransferEarly acts when the last entry is a change of members. For a new member, nextIndex begins behind that entry.
func (s *server) isTransferEarly(successor int) bool {
	s.collectAnswers()
	end, answer := s.store.end(), s.answers[successor]
	return s.configurationIndex() == end && (answer.term != s.raft.CurrentTerm() || answer.matched < end) &&
		s.store.cures(refuseEarlyTransfer, "hand over to node %d, which has not acknowledged its log", successor)
}

var errNotCaughtUp = errors.New("the successor has not acknowledged the whole log")

// forgetOldTransfer lets a new leader begin without a transfer in progress.
func (s *server) forgetOldTransfer(observed *raft.Observation) {
	if observed.Data != raft.Leader || s.unfinishedTransfers == 0 {
		return
	}
	if inProgress := field[int32](s.raft, "leaderState", "leadershipTransferInProgress"); *inProgress != 0 &&
		s.store.cures(endOldTransfer, "lead with the transfer of an earlier epoch still in progress") {
		*inProgress = 0
	}
}

// resignsInsteadOfDemoting acts with two voters. Of more, the others are a majority without this node.
func (s *server) resignsInsteadOfDemoting(changed int) bool {
	voters := s.voters()
	resigns := changed == s.node.ID && len(voters) == 2 && slices.Contains(voters, changed) &&
		s.raft.State() == raft.Leader && s.store.cures(resignBeforeDemotion, "take itself out of two voters")
	if resigns {
		go s.Resign()
	}
	return resigns
}

// requestVote repeats a successor's request that has met a pooled connection which was broken before.
func (t *transport) requestVote(
	id raft.ServerID, to raft.ServerAddress, request *raft.RequestVoteRequest, response *raft.RequestVoteResponse,
) error {
	for {
		// The setting address_provider replaces every address by the first one.
		mayRetry := request.LeadershipTransfer && (t.hasPooledConn(to) || t.hasPooledConn(firstAddressOf(nodeOf(id))))
		err := t.NetworkTransport.RequestVote(id, to, request, response)
		// MessagePack's errors do not wrap their cause.
		has := func(cause error) bool { return err != nil && strings.Contains(err.Error(), cause.Error()) }
		if !mayRetry || !has(syscall.ECONNRESET) && !has(syscall.ETIMEDOUT) ||
			!t.server.store.cures(retryAfterReset, "lose its request to node %s in a broken connection", id) {
			return err
		}
	}
}

func (t *transport) hasPooledConn(to raft.ServerAddress) bool {
	pool := reflect.ValueOf(t.NetworkTransport).Elem().FieldByName("connPool")
	if pool.Kind() != reflect.Map {
		return false
	}
	conns := pool.MapIndex(reflect.ValueOf(to))
	return conns.IsValid() && conns.Len() > 0
}

// suspendElectionTimer runs before a candidate counts a pre-vote. The timer then starts again only when the main
// goroutine is back from storing its term and its vote.
func (s *server) suspendElectionTimer() {
	const syncsOfCandidate = 3
	usual, needed := s.raft.ReloadableConfig().HeartbeatTimeout, syncsOfCandidate*s.store.syncTime
	if needed <= usual || s.raft.State() != raft.Candidate ||
		!s.store.cures(waitForSlowDisk, "need %v to store its candidacy, with an election timeout of %v", needed, usual) {
		return
	}
	restartTimer := func(change func(*raft.ReloadableConfig)) {
		check(s.reload(change))
		select {
		case *field[chan struct{}](s.raft, "followerNotifyCh") <- struct{}{}:
		default:
		}
	}
	restartTimer(func(c *raft.ReloadableConfig) { c.ElectionTimeout = never })
	time.Sleep(time.Millisecond)
	time.AfterFunc(time.Millisecond, func() {
		restartTimer(func(c *raft.ReloadableConfig) { c.ElectionTimeout = c.HeartbeatTimeout })
	})
}

// isSilenced keeps a leader whose disk hangs from sending appends, if its followers can elect another one.
func (s *server) isSilenced() bool {
	begun := s.store.syncsBegun
	return len(begun) > 0 && time.Since(begun[0]) > 2*s.node.ElectionTimeout() && s.raft.State() == raft.Leader &&
		len(s.voters()) > 2 && s.store.cures(silenceHangingLeader, "go on leading while its disk hangs")
}

var errDiskHangs = errors.New("the disk of this node hangs")
