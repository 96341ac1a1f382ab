// The operations of clients and of the operator, as calls of the library's API.

package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

const transferAttempts = 3

func (s *server) Append(value []byte) (uint64, error) {
	s.mayCallSoon()
	if s.node.IsOn("notify_channel") && !s.isNotifiedLeader {
		return 0, fmt.Errorf("%w: NotifyCh has announced no leadership", kit.ErrRefused)
	}
	s.openEntries++
	defer func() { s.openEntries-- }()
	applied, err := s.await("Apply", func() raft.Future { return s.raft.Apply(value, s.node.RequestTimeout()) })
	if err != nil {
		return 0, err
	}
	future := applied.(raft.ApplyFuture)
	if future.Response() != future.Index() {
		panic(fmt.Sprintf("the entry %d has the response of the entry %v", future.Index(), future.Response()))
	}
	return future.Index(), nil
}

// AwaitRead needs one barrier in each term, after which the state machine has all entries of earlier leaders.
// Later reads only verify that the node still leads.
func (s *server) AwaitRead() error {
	s.mayCallSoon()
	term := s.raft.CurrentTerm()
	if s.barrierTerm != term || s.node.IsOn(barrierReads) {
		err := s.awaitBarrier()
		if err == nil {
			s.barrierTerm = term
		}
		return err
	}
	err := s.verifyLeader(term)
	if err == nil && s.raft.CurrentTerm() != term {
		return raft.ErrLeadershipLost
	}
	return err
}

// awaitBarrier gives up behind a long queue, because the library's timeout ends when the barrier is queued. A short
// queue gets no timer, which would cost a step.
func (s *server) awaitBarrier() error {
	const shortBatchesMax = 4
	queued := s.openEntries + int(s.shown.LastIndex) - int(s.shown.CommitIndex)
	s.openEntries++
	defer func() { s.openEntries-- }()
	if queued <= shortBatchesMax*s.node.Number("append_entries", 1) {
		return s.barrier()
	}
	done := make(chan error, 1)
	go func() { done <- s.barrier() }()
	select {
	case err := <-done:
		return err
	case <-time.After(4 * s.node.ElectionTimeout()):
		return fmt.Errorf("%w: the barrier waits behind %d entries", kit.ErrRefused, queued)
	}
}

func (s *server) barrier() error {
	future, err := s.await("Barrier", func() raft.Future { return s.raft.Barrier(s.node.RequestTimeout()) })
	if err != nil {
		return err
	}
	s.machine.passBarrier(future.(raft.IndexFuture).Index())
	return nil
}

func (s *server) Resign() {
	hasTransferred := s.firstTransfer()
	for attempts := 1; !hasTransferred && attempts < transferAttempts && s.raft.State() == raft.Leader; attempts++ {
		// A named voter may be down, so after a failure the library chooses.
		hasTransferred = s.transfers(s.raft.LeadershipTransfer)
	}
}

// Shutdown lets a leader wait for its successor, which may need this node's vote.
func (s *server) Shutdown() {
	if s.raft.State() == raft.Leader && s.firstTransfer() {
		timeout := s.node.ElectionTimeout()
		for begin := time.Now(); s.shown.Leader == kit.None && time.Since(begin) < timeout; {
			time.Sleep(timeout / 50)
		}
	}
	s.stop()
	if !s.node.IsOn(extraCallsSetting) {
		check(s.raft.Shutdown().Error())
		return
	}
	go s.callAnything()
	check(s.raft.Shutdown().Error())
	check(s.raft.Shutdown().Error()) // A second call must return too.
	go s.callAnything()
	s.checkCallsAfterShutdown()
}

// firstTransfer may name any node. If that is no other voter, the library must refuse, and then chooses itself.
func (s *server) firstTransfer() bool {
	if !s.node.IsOn("named_successor") {
		return s.transfers(s.raft.LeadershipTransfer)
	}
	named := s.anyNode()
	canLead := named != s.node.ID && slices.Contains(s.voters(), named)
	toNamed := func() raft.Future { return s.raft.LeadershipTransferToServer(idOf(named), s.addressOf(named)) }
	return s.transfers(toNamed) || !canLead && s.transfers(s.raft.LeadershipTransfer)
}

// transfers returns whether a transfer of leadership has succeeded.
func (s *server) transfers(begin func() raft.Future) bool {
	s.unfinishedTransfers++
	_, err := s.mustReturn("LeadershipTransfer", begin)
	if errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		// The library returns the error of a transfer just before it allows the next transfer.
		time.Sleep(time.Millisecond)
		_, err = s.mustReturn("LeadershipTransfer", begin)
	}
	if err != nil {
		return false
	}
	s.unfinishedTransfers--
	return true
}

// await marks the errors that the library returns before it has written an entry.
func (s *server) await(name string, call func() raft.Future) (raft.Future, error) {
	future, err := s.mustReturn(name, call)
	for _, refusal := range []error{raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress, raft.ErrEnqueueTimeout} {
		if errors.Is(err, refusal) {
			return future, fmt.Errorf("%w: %w", kit.ErrRefused, err)
		}
	}
	return future, err
}
