// Follows the library's main goroutine, and has the cures of its races with heartbeats.
//
// That goroutine reads the clock of a metric before and after each select. The adapter replaces this clock. So a cure
// sees a request in the very state in which the library handles it.

package main

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

type mainLoop struct {
	waiting  []raft.RPC
	requests chan raft.RPC // It has only the first of those, so it is empty when the library has taken that one.

	isAwake   bool
	sleptAt   time.Time
	event     event // The last one.
	hasStalls bool  // Since the goroutine has begun to wait. A vote may then be on its way to it.

	heartbeats     []*fastHeartbeat
	heartbeatEnded signal
	// A heartbeat has ended a candidacy, and the goroutine still waits for votes.
	isOvertaken bool

	// Private fields of the library.
	lastContact *time.Time
	isSuccessor *atomic.Bool
}

// An event has woken the main goroutine.
type event struct {
	leaderTerm    uint64 // Of an append or a snapshot.
	isSnapshot    bool
	isTimeoutNow  bool
	mayChangeRole bool // Or the term.
}

// A fastHeartbeat is being handled on a goroutine of the transport.
type fastHeartbeat struct {
	term        uint64
	changesRole bool // Or the term.
}

func (e event) racesWith(h *fastHeartbeat) bool {
	return e.leaderTerm != h.term && (e.mayChangeRole || h.changesRole)
}

func (l *mainLoop) offer(rpc raft.RPC) {
	if l.waiting = append(l.waiting, rpc); len(l.waiting) == 1 {
		l.requests <- rpc
	}
}

// takenRequest is nil if the library has taken none.
func (l *mainLoop) takenRequest() any {
	if len(l.waiting) == 0 || len(l.requests) > 0 {
		return nil
	}
	taken := l.waiting[0].Command
	if l.waiting = slices.Delete(l.waiting, 0, 1); len(l.waiting) > 0 {
		l.requests <- l.waiting[0]
	}
	return taken
}

func (s *server) followMainLoop() {
	l := &s.loop
	l.lastContact = field[time.Time](s.raft, "lastContact")
	l.isSuccessor = field[atomic.Bool](s.raft, "candidateFromLeadershipTransfer")
	workBegan := field[time.Time](s.raft, "mainThreadSaturation", "workBegan")
	*field[func() time.Time](s.raft, "mainThreadSaturation", "nowFn") = func() time.Time {
		switch works := !workBegan.IsZero(); {
		case works && !l.isAwake:
			s.checkOpenCalls(time.Since(l.sleptAt))
			s.onWake(l.takenRequest())
		case !works && l.isAwake:
			l.isAwake, l.isOvertaken, l.hasStalls = false, false, s.node.HasStalls()
			l.sleptAt = time.Now()
		}
		return time.Now()
	}
}

func (s *server) onWake(request any) {
	l := &s.loop
	l.isAwake, l.event = true, s.eventOf(request)
	for slices.ContainsFunc(l.heartbeats, l.event.racesWith) &&
		s.store.cures(queueHeartbeats, "go on while a heartbeat is being handled, and either may change its role") {
		l.heartbeatEnded.wait()
	}
	s.beforeRequest(request)
}

func (s *server) eventOf(request any) (e event) {
	var term uint64
	switch request := request.(type) {
	case *raft.AppendEntriesRequest:
		term, e.leaderTerm = request.Term, request.Term
	case *raft.InstallSnapshotRequest:
		term, e.leaderTerm, e.isSnapshot = request.Term, request.Term, true
	case *raft.RequestVoteRequest:
		term = request.Term
	case *raft.TimeoutNowRequest:
		e.isTimeoutNow, e.mayChangeRole = true, true
	case nil:
		// This may be the timer of a follower.
		e.mayChangeRole = s.node.HasStalls() || time.Since(*s.loop.lastContact) >= s.raft.ReloadableConfig().HeartbeatTimeout
	}
	e.mayChangeRole = e.mayChangeRole || term > s.raft.CurrentTerm() || s.raft.State() != raft.Follower
	return e
}

// onHeartbeat leaves a heartbeat to the main goroutine if the two would race.
func (s *server) onHeartbeat(rpc raft.RPC, fastPath func(raft.RPC)) {
	l, term, state := &s.loop, s.raft.CurrentTerm(), s.raft.State()
	h := &fastHeartbeat{term: rpc.Command.(*raft.AppendEntriesRequest).Term}
	if h.term < term || state == raft.Shutdown {
		fastPath(rpc)
		return
	}
	h.changesRole = h.term > term || state != raft.Follower && !l.isSuccessor.Load()
	if s.races(h) && s.store.cures(queueHeartbeats, "handle a heartbeat of epoch %d beside a change of its role", h.term) {
		l.offer(rpc)
		return
	}
	l.isOvertaken = l.isOvertaken || h.changesRole && state == raft.Candidate && !l.isAwake
	l.heartbeats = append(l.heartbeats, h)
	fastPath(rpc)
	l.heartbeats = slices.DeleteFunc(l.heartbeats, func(other *fastHeartbeat) bool { return other == h })
	l.heartbeatEnded.wakeAll()
}

func (s *server) races(h *fastHeartbeat) bool {
	switch l, state := &s.loop, s.raft.State(); {
	case slices.ContainsFunc(l.heartbeats, func(other *fastHeartbeat) bool { return other.term != h.term }):
		return true
	case l.isAwake && l.event.isTimeoutNow && l.isSuccessor.Load():
		// The library lets no heartbeat of the same term change the target of a transfer.
		return h.changesRole
	case l.isAwake:
		return l.event.racesWith(h)
	default:
		// The main goroutine would stay in the loop of the former role.
		return h.changesRole && (state == raft.Leader || state == raft.Candidate && (l.hasStalls || s.node.HasStalls()))
	}
}

// isLateResponse says whether the library would count a response for a candidacy that a heartbeat has ended.
func (s *server) isLateResponse() bool {
	s.loop.hasStalls = s.loop.hasStalls || s.node.HasStalls()
	return s.loop.isOvertaken
}

func (s *server) withholdLateVote(request *raft.RequestVoteRequest, response *raft.RequestVoteResponse) {
	if s.isLateResponse() && response.Granted && request.Term < s.store.values.Term &&
		s.store.cures(dropLateVote, "count a vote of epoch %d as a follower of a later one", request.Term) {
		response.Granted = false
	}
}

func (s *server) withholdLatePreVote(request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse) {
	if s.isLateResponse() && (response.Granted || response.Term > request.Term) &&
		s.store.cures(queueHeartbeats, "act on a pre-vote after a heartbeat has made it a follower") {
		response.Term, response.Granted = request.Term, false
	}
}
