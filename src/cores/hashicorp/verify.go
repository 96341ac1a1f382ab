// The cures of VerifyLeader. The library still decides. They doubt its success only if it had enough responses, and
// needed one of the wrong kind. A success without enough responses is another bug, and reaches the judge.

package main

import (
	"reflect"
	"slices"

	"github.com/hashicorp/raft"
)

// A call is a request whose success the library counts for VerifyLeader.
type call struct {
	peer         int
	hasSucceeded *bool
}

func (s *server) noteCall(peer raft.ServerID, hasSucceeded *bool) {
	if s.node.IsOn(verifyWithVoters) || s.node.IsOn(verifyWithNewRequests) {
		s.calls = append(s.calls, call{nodeOf(peer), hasSucceeded})
	}
}

// verifyLeader repeats a doubtful verification with a barrier.
func (s *server) verifyLeader() error {
	open := slices.DeleteFunc(slices.Clone(s.calls), func(c call) bool { return *c.hasSucceeded })
	sent, voters, hadStalls := len(s.calls), s.voters(), s.node.HasStalls()
	future := s.raft.VerifyLeader()
	if err := await(future); err != nil || !hasQuorum(future) {
		return err
	}
	for _, voters := range [][]int{voters, s.voters()} {
		all, ofVoters := s.confirmations(slices.Concat(open, s.calls[sent:]), voters)
		_, valid := s.confirmations(s.calls[sent:], voters)
		majority := len(voters)/2 + 1
		neededNonvoter := all >= majority && ofVoters < majority
		// A stalled goroutine may count a response that has arrived before the read.
		neededEarlier := (ofVoters >= majority || hadStalls) && valid < majority
		if neededNonvoter && s.node.IsOn(verifyWithVoters) || neededEarlier && s.node.IsOn(verifyWithNewRequests) {
			return await(s.raft.Barrier(0))
		}
	}
	return nil
}

// hasQuorum says whether the library has counted as many responses as it wanted.
func hasQuorum(verification raft.Future) bool {
	fields := reflect.Indirect(reflect.ValueOf(verification))
	votes, wanted := fields.FieldByName("votes"), fields.FieldByName("quorumSize")
	return votes.CanInt() && wanted.CanInt() && wanted.Int() > 0 && votes.Int() >= wanted.Int()
}

// confirmations counts this node, and the peers with a successful call.
func (s *server) confirmations(calls []call, voters []int) (all, ofVoters int) {
	nodes := map[int]bool{s.node.ID: true}
	for _, c := range calls {
		if *c.hasSucceeded {
			nodes[c.peer] = true
		}
	}
	for _, voter := range voters {
		if nodes[voter] {
			ofVoters++
		}
	}
	return len(nodes), ofVoters
}
