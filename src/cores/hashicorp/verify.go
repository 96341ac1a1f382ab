// The followers' answers, and the cures of VerifyLeader. The library still decides. The cures doubt its success only
// if it had enough responses, and needed one of the wrong kind. A success without enough responses is another bug, and
// reaches the judge.

package main

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// A call is an append, a heartbeat or a snapshot for a follower.
type call struct {
	peer      int
	term, end uint64
	sent      moment
}

// A moment orders the calls, answers and reads of one node.
type moment uint64

// An answer sums up the successful calls to one follower.
type answer struct {
	sent, came    moment // The latest of each.
	term, matched uint64
	contact       time.Time // Without the calls in pipelines.
}

func (s *server) nextMoment() moment {
	s.moment++
	return s.moment
}

func (s *server) beginAppend(peer raft.ServerID, request *raft.AppendEntriesRequest) call {
	return call{nodeOf(peer), request.Term, request.PrevLogEntry + uint64(len(request.Entries)), s.nextMoment()}
}

func (s *server) noteAnswer(c call, contact time.Time) {
	a := s.answers[c.peer]
	a.sent, a.came = max(a.sent, c.sent), s.nextMoment()
	if c.term > a.term || c.term == a.term && c.end > a.matched {
		a.term, a.matched = c.term, c.end
	}
	if !contact.IsZero() {
		a.contact = contact
	}
	s.answers[c.peer] = a
	s.changed.wakeAll()
}

func (s *server) collectAnswers() {
	for _, p := range s.pipelines {
		p.collectAnswers()
	}
}

// verifyLeader holds a doubtful success back, until a majority of the voters has answered later requests.
func (s *server) verifyLeader(term uint64) error {
	s.collectAnswers()
	begin, voters, hadStalls := s.nextMoment(), s.voters(), s.node.HasStalls()
	if future, err := s.await("VerifyLeader", s.raft.VerifyLeader); err != nil || !hasQuorum(future) {
		return err
	}
	s.collectAnswers()
	if !s.doubts(begin, voters, hadStalls) && !s.doubts(begin, s.voters(), hadStalls) {
		return nil
	}
	for !s.hasMajority(s.voters(), func(a answer) bool { return a.sent > begin }) {
		if s.raft.State() != raft.Leader || s.raft.CurrentTerm() != term {
			return raft.ErrLeadershipLost
		}
		s.changed.wait()
	}
	return nil
}

func (s *server) doubts(begin moment, voters []int, hadStalls bool) bool {
	if s.hasMajority(voters, func(a answer) bool { return a.sent > begin }) {
		return false
	}
	hasCome, counted := func(a answer) bool { return a.came > begin }, 1
	for _, a := range s.answers {
		if hasCome(a) {
			counted++
		}
	}
	hasVoters := s.hasMajority(voters, hasCome)
	// A stalled goroutine may count a response that has arrived before the read.
	return !hasVoters && counted > len(voters)/2 && s.store.cures(verifyWithVoters, "confirm a read with a nonvoter") ||
		(hasVoters || hadStalls) && s.store.cures(verifyWithNewRequests, "confirm a read with a request from before it")
}

var errOldRefusal = errors.New("the refused call is of an earlier term")

// dropsOldRefusal keeps a refused call of an earlier leadership from failing a VerifyLeader of that leadership.
func (s *server) dropsOldRefusal(refused call, peerTerm uint64) bool {
	isOld := refused.term < min(s.ledTerm, peerTerm) && s.shown.Role == kit.Leader
	return isOld && slices.Contains(s.lostVerifyTerms, refused.term) &&
		s.store.cures(dropOldRefusal, "step down because a VerifyLeader of term %d fails", refused.term)
}

// endOutdatedVerify fails a VerifyLeader that is still open when a voter, which was added after it, is committed.
func (s *server) endOutdatedVerify(open *openCall) {
	if open.name != "VerifyLeader" || open.future == nil {
		return
	}
	hasResponse := field[bool](open.future, "deferError", "responded")
	if !*hasResponse && s.store.cures(endOutdatedVerify, "wait for its former voters to confirm a read") {
		*hasResponse = true
		*field[chan error](open.future, "deferError", "errCh") <- fmt.Errorf("%w: the voters have changed", kit.ErrRefused)
	}
}

// hasQuorum says whether the library has counted as many responses as it wanted.
func hasQuorum(verification raft.Future) bool {
	fields := reflect.Indirect(reflect.ValueOf(verification))
	votes, wanted := fields.FieldByName("votes"), fields.FieldByName("quorumSize")
	return votes.CanInt() && wanted.CanInt() && wanted.Int() > 0 && votes.Int() >= wanted.Int()
}

// hasMajority counts this node, and the voters with such an answer.
func (s *server) hasMajority(voters []int, counts func(answer) bool) bool {
	isMissing := func(voter int) bool { return voter != s.node.ID && !counts(s.answers[voter]) }
	return len(slices.DeleteFunc(slices.Clone(voters), isMissing)) > len(voters)/2
}
