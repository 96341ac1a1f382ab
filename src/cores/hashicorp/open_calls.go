// Every call of the library's API must return.
//
// A call may rightly wait for a disk, a stalled goroutine, a snapshot or a commit, and for any time. So only the time
// counts in which the library's main goroutine sleeps, and the node waits for none of these.

package main

import (
	"container/list"
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/hashicorp/raft"
)

type openCalls struct {
	all  list.List // Of *openCall, the oldest first.
	idle time.Duration
}

type openCall struct {
	name   string
	begun  time.Time
	idle   time.Duration // At its beginning.
	future raft.Future   // nil until the library has taken the call.
}

// The longest wait is that of a transfer with the long timeouts of reload_timeouts, which is nine election timeouts.
const idleTimeoutsMax = 10

// mustReturn makes a call, and waits for its future.
func (s *server) mustReturn(name string, call func() raft.Future) (raft.Future, error) {
	open := &openCall{name: name, begun: time.Now(), idle: s.calls.idle}
	place := s.calls.all.PushBack(open)
	defer s.calls.all.Remove(place)
	term := s.ledTerm
	future := call()
	open.future = future
	err := future.Error()
	if name == "AddVoter" && err == nil {
		for earlier := place.Prev(); earlier != nil; earlier = earlier.Prev() {
			s.endOutdatedVerify(earlier.Value.(*openCall))
		}
	}
	if name == "VerifyLeader" && errors.Is(err, raft.ErrLeadershipLost) {
		s.lostVerifyTerms = append(s.lostVerifyTerms, term)
	}
	return future, err
}

// checkOpenCalls runs when the main goroutine wakes. It has no scheduling point.
func (s *server) checkOpenCalls(slept time.Duration) {
	awaitsCommit := s.raft.State() == raft.Leader && s.raft.CommitIndex() < s.store.end()
	if awaitsCommit || s.loop.hasStalls || s.node.HasStalls() || len(s.store.syncsBegun) > 0 || s.machine.isPersisting {
		return
	}
	// A longer sleep may have been a pause of the process.
	s.calls.idle += min(slept, s.node.ElectionTimeout())
	oldest := s.calls.all.Front()
	if oldest == nil {
		return
	}
	// VerifyLeader may wait for a heartbeat in a dead connection.
	call, limit := oldest.Value.(*openCall), idleTimeoutsMax*s.node.ElectionTimeout()+s.node.RequestTimeout()
	if waited := s.calls.idle - call.idle; waited > limit {
		s.node.Crash(fmt.Sprintf("a call of %s does not return, although the node has been idle for %v since",
			call.name, waited.Round(time.Millisecond)))
	}
}

// checkCallsAfterShutdown runs when the library's goroutines have ended, so that no further future gets a response.
func (s *server) checkCallsAfterShutdown() {
	time.Sleep(time.Millisecond)
	if s.node.HasStalls() {
		return
	}
	// A timer may have begun a call at this very moment.
	for open := s.calls.all.Front(); open != nil && time.Since(open.Value.(*openCall).begun) > 0; open = open.Next() {
		name := open.Value.(*openCall).name
		if !s.isBuffered(name) || !s.store.cures(abandonBufferedCalls, "wait for ever for %s after Shutdown", name) {
			s.node.Crash(fmt.Sprintf("a call of %s does not return after Shutdown", name))
		}
	}
}

// isBuffered says whether a channel of the library still holds a request of this call's kind.
func (s *server) isBuffered(call string) bool {
	holds := func(channel string) bool { return reflect.ValueOf(s.raft).Elem().FieldByName(channel).Len() > 0 }
	switch call {
	case "VerifyLeader":
		return holds("verifyCh")
	case "LeadershipTransfer":
		return holds("leadershipTransferCh")
	case "Apply", "Barrier":
		return holds("applyCh") || holds("fsmMutateCh")
	case "AddVoter", "AddNonvoter", "DemoteVoter", "RemoveServer":
		return holds("fsmMutateCh")
	}
	return false
}
