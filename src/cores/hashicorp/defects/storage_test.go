// Defects around failed writes, and around RestoreCommittedLogs.

package defects

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// appendConfigurationEntry takes the new configuration even if dispatchLogs could not store it. Here one of two voters
// then takes itself for the only one.
func TestFailedWriteChangesVoters(t *testing.T) {
	run(t, options{voters: 2, nonvoters: 1}, func(cl *cluster, a, b, _ *node) {
		a.log = slowLog{a.log, a}
		a.restart()
		cl.elect(a)
		cl.lose(event{kind: logWrite, from: a})
		err := a.RemoveServer(b.id, 0, 0).Error()
		cl.isolate(a)

		if eventually(func() bool { return a.Apply([]byte("1"), 0).Error() == nil }) {
			cl.Fatalf("the removal of b has failed (%v), but a commits alone, with the members %v", err, members(a))
		}
	})
}

// appendEntries updates the end of the log only after StoreLogs, although DeleteRange has already shortened it.
func TestFailedWriteKeepsOldEnd(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, _ *node) {
		a.log = slowLog{a.log, a}
		a.restart()
		cl.elect(a)
		cl.isolate(a)
		a.propose("lost", "lost")
		cl.elect(b)
		b.commit("1")
		cl.lose(event{kind: logWrite, from: a})
		time.Sleep(patience)
		cl.heal()

		if !eventually(func() bool { return slices.Equal(a.applied(), b.applied()) }) {
			cl.Fatalf("a has applied %q, the leader %q, %v after the last error", a.applied(), b.applied(), patience)
		}
	})
}

// appendEntries limits the commit index by the end of the log, and not by that of the request. After each failed
// truncation the leader begins one entry earlier, until its request ends before the conflict.
func TestCommitPassesMatchedEntries(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, _ *node) {
		a.log = undeletableLog{a.log}
		a.restart()
		cl.elect(a)
		a.commit(slices.Repeat([]string{"1"}, a.config.MaxAppendEntries)...)
		cl.isolate(a)
		a.propose("lost")
		cl.elect(b)
		cl.heal()
		time.Sleep(15 * time.Minute)

		if slices.Contains(a.applied(), "lost") {
			cl.Fatal("a has applied a command that no other node has")
		}
	})
}

type undeletableLog struct{ raft.LogStore }

func (undeletableLog) DeleteRange(_, _ uint64) error { return errors.New("the disk is full") }

// BootstrapCluster stores the term before the configuration, and HasExistingState takes that term for a whole state.
// A failed write leaves the same state as a crash between the two.
func TestTornBootstrapLeavesNoVoters(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		cl := &cluster{T: t}
		a := cl.add("a", options{})
		a.log = slowLog{a.log, a}
		alone := raft.Configuration{Servers: []raft.Server{{ID: a.id, Address: a.address()}}}
		cl.lose(event{kind: logWrite, from: a})
		_ = raft.BootstrapCluster(a.config, a.log, a.store, a.snapshots, a.transport, alone)
		cl.heal()
		a.start()
		defer cl.shutdown()
		err := a.BootstrapCluster(alone).Error()

		if !eventually(a.leads) {
			cl.Fatalf("a does not lead in %v: it has the members %v, and the second bootstrap says: %v", patience, members(a), err)
		}
	})
}

// NewRaft looks for configurations only behind the entries that restoreFromCommittedLogs has replayed.
func TestReplaySkipsVoters(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.restoreCommittedLogs()
		cl.elect(a)
		a.commit("1")
		for _, n := range cl.nodes {
			n.restart()
		}

		if !eventually(func() bool { return a.leads() || b.leads() || c.leads() }) {
			cl.Fatalf("no node leads %v after a restart: a has the members %v", patience, members(a))
		}
	})
}

// restoreFromCommittedLogs writes to a channel for 128 batches, before NewRaft starts the goroutine that reads it.
func TestLongReplayBlocksStart(t *testing.T) {
	run(t, options{voters: 1, nonvoters: 2}, func(cl *cluster, a, _, _ *node) {
		cl.restoreCommittedLogs()
		cl.isolate(a)
		cl.elect(a)
		commands := slices.Repeat([]string{"1"}, 129*a.config.MaxAppendEntries)
		a.commit(commands...)
		cl.must(a.Shutdown().Error())
		started := make(chan struct{}, 1)
		go func() {
			a.start()
			started <- struct{}{}
		}()

		if !eventually(func() bool { return len(started) > 0 }) {
			cl.Fatalf("NewRaft does not return in %v, with %d commands in the log", patience, len(commands))
		}
	})
}

// restoreCommittedLogs turns the option on, by a restart of all nodes.
func (cl *cluster) restoreCommittedLogs() {
	for _, n := range cl.nodes {
		var first raft.Log
		cl.must(n.log.GetLog(1, &first))
		n.log, n.config.RestoreCommittedLogs = raft.NewInmemCommitTrackingStore(), true
		cl.must(n.log.StoreLog(&first))
		n.restart()
	}
}
