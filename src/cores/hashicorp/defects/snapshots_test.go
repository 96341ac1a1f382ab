// Defects around snapshots. A small TrailingLogs keeps the logs of these tests short.

package defects

import (
	"io"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// installSnapshot keeps a log that conflicts with the snapshot. appendEntries then finds the wrong term at the
// snapshot's index, and the leader sends the snapshot again.
func TestInstallKeepsConflictingLog(t *testing.T) {
	run(t, options{voters: 3, trailingLogs: 2}, func(cl *cluster, a, b, _ *node) {
		cl.elect(a)
		cl.isolate(a)
		a.propose("lost", "lost", "lost", "lost")
		cl.elect(b)
		b.commit("1", "2", "3")
		cl.must(b.Snapshot().Error())
		b.commit("4")
		cl.heal()

		if !eventually(func() bool { return slices.Equal(a.applied(), b.applied()) }) {
			cl.Fatalf("a does not catch up in %v, with %d snapshots: it has applied %q, the leader %q",
				patience, b.transport.snapshotsSent.Load(), a.applied(), b.applied())
		}
	})
}

// installSnapshot drains the data of a snapshot that it refuses, on the main goroutine and without a deadline.
func TestOldSnapshotBlocksLeader(t *testing.T) {
	run(t, options{voters: 3}, func(cl *cluster, a, b, c *node) {
		cl.elect(a)
		request := raft.InstallSnapshotRequest{Term: a.CurrentTerm(), SnapshotVersion: raft.SnapshotVersionMax, Size: 1}
		request.ProtocolVersion = raft.ProtocolVersionMax
		cl.isolate(a)
		cl.elect(b)
		// The request of the former leader arrives, and its data does not.
		data, connection := io.Pipe()
		defer func() { cl.must(connection.Close()) }()
		go func() {
			_ = a.transport.InmemTransport.InstallSnapshot(b.id, b.address(), &request, &raft.InstallSnapshotResponse{}, data)
		}()
		time.Sleep(time.Second)
		go b.Apply([]byte("1"), patience)

		if !eventually(func() bool { return len(c.applied()) > 0 || c.leads() }) {
			cl.Fatalf("b and c reach each other, but for %v b commits nothing, and is still %v", patience, b.State())
		}
	})
}

// appendEntries takes the previous term from the snapshot only if no entry follows it. So a follower that has
// compacted its log up to its snapshot cannot replace the first entry behind it.
func TestAppendAtSnapshotRefused(t *testing.T) {
	run(t, options{voters: 3, trailingLogs: 2}, func(cl *cluster, a, b, _ *node) {
		cl.elect(a)
		a.commit("1")
		cl.isolate(a)
		a.propose("lost", "lost")
		cl.must(a.Snapshot().Error())
		cl.elect(b)
		b.commit("2")
		cl.heal()

		if !eventually(func() bool { return slices.Equal(a.applied(), b.applied()) }) {
			cl.Fatalf("a refuses the entries behind its snapshot for %v: it has applied %q, the leader %q",
				patience, a.applied(), b.applied())
		}
	})
}

// installSnapshot restores a snapshot even if the state machine is already beyond it.
func TestOlderSnapshotInstalled(t *testing.T) {
	run(t, options{voters: 3, trailingLogs: 1}, func(cl *cluster, a, _, c *node) {
		cl.elect(a)
		cl.lose(event{entries.response(), c, a})
		a.commit("1")
		slowWrite := cl.hold(event{kind: snapshotWrite, from: a})
		a.Snapshot()
		slowWrite.await()
		a.commit("2")
		time.Sleep(time.Second)
		before := c.applied()
		slowWrite.release()
		cl.heal()
		time.Sleep(patience)

		if after := c.applied(); len(after) < len(before) {
			cl.Fatalf("the state machine of c goes back from %q to %q, and stays there for %v", before, after, patience)
		}
	})
}

// takeSnapshot calls setLastSnapshot even if installSnapshot has stored a newer snapshot meanwhile. As a leader, the
// node then finds no term for the entry at the newer snapshot, and sends that snapshot again and again.
func TestOwnSnapshotOvertaken(t *testing.T) {
	run(t, options{voters: 3, trailingLogs: 1}, func(cl *cluster, a, b, c *node) {
		// InmemSnapshotStore would keep only the snapshot that was begun last.
		files, err := raft.NewFileSnapshotStore(cl.TempDir(), 2, io.Discard)
		cl.must(err)
		c.snapshots = files
		c.restart()
		cl.elect(a)
		a.commit("1")
		time.Sleep(time.Second)
		slowWrite := cl.hold(event{kind: snapshotWrite, from: c})
		c.Snapshot()
		slowWrite.await()
		cl.lose(event{entries, a, c}, event{snapshot, a, c})
		a.commit("2", "3", "4", "5")
		cl.must(a.Snapshot().Error())
		time.Sleep(time.Second)
		cl.lose(event{entries, a, b})
		a.commit("6")
		slowWrite.release()
		time.Sleep(time.Second)
		cl.isolate(a)
		cl.elect(c)
		c.propose("7")

		if !eventually(func() bool { return slices.Contains(b.applied(), "7") }) {
			cl.Fatalf("two of three voters commit nothing for %v: c has sent %d snapshots, and b has applied %q",
				patience, c.transport.snapshotsSent.Load(), b.applied())
		}
	})
}

// appendEntries stores entries that an installed snapshot covers, and processConfigurationLogEntry takes a
// configuration among them for the latest one.
func TestLateAppendRestoresOldVoters(t *testing.T) {
	run(t, options{voters: 3, nonvoters: 2, trailingLogs: 1}, func(cl *cluster, a, _, c *node) {
		cl.elect(a)
		lateAppend := cl.holdPastTimeout(event{entries, a, c})
		cl.lose(event{entries, a, c})
		for _, added := range cl.nodes[3:] {
			cl.must(a.AddVoter(added.id, added.address(), 0, 0).Error())
			lateAppend.await()
		}
		a.commit("1")
		cl.must(a.Snapshot().Error())
		time.Sleep(time.Second)
		lateAppend.release()
		cl.heal()
		a.commit("2")
		time.Sleep(patience)

		if !slices.Equal(members(c), members(a)) {
			cl.Fatalf("c has applied %q, and has the members %v; the leader has %v", c.applied(), members(c), members(a))
		}
	})
}

// installSnapshot takes the snapshot's configuration for the latest one, although it keeps a later one in the log.
func TestInstallForgetsLaterVoters(t *testing.T) {
	run(t, options{voters: 3, nonvoters: 1, trailingLogs: 2}, func(cl *cluster, a, _, c *node) {
		cl.elect(a)
		cl.lose(event{entries.response(), c, a})
		a.commit("1", "2", "3")
		slowWrite := cl.hold(event{kind: snapshotWrite, from: a})
		a.Snapshot()
		slowWrite.await()
		cl.lose(event{kind: entries.response(), to: a})
		a.AddVoter("d", "d", 0, 0)
		time.Sleep(time.Second)
		slowWrite.release()
		time.Sleep(5 * time.Second)
		cl.heal()
		a.commit("4")
		time.Sleep(patience)

		if !slices.Equal(members(c), members(a)) {
			cl.Fatalf("c has applied %q, and has the members %v; the leader has %v", c.applied(), members(c), members(a))
		}
	})
}

func members(n *node) []raft.Server { return n.GetConfiguration().Configuration().Servers }
