package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
)

// sentSnapshot is a snapshot whose result the core waits for. The simulated network does not tell whether a message has arrived,
// so a snapshot counts as failed unless its receiver sends any message before the next tick. As with a real transport, either
// report can be wrong: the leader then sends the snapshot again, or the follower refuses the next entries.
type sentSnapshot struct {
	to     uint64
	status raft.SnapshotStatus
}

func (n *node) confirmSnapshots(receiver uint64) {
	for i, sent := range n.snapshotsSent {
		if sent.to == receiver {
			n.snapshotsSent[i].status = raft.SnapshotFinish
		}
	}
}

func (n *node) reportSnapshots() {
	for _, sent := range n.snapshotsSent {
		n.core.ReportSnapshot(sent.to, sent.status)
	}
	n.snapshotsSent = nil
}

// maybeSnapshot saves the state machine if that is due, and compacts the log. The state is the digest of all values.
func (n *node) maybeSnapshot() {
	if !n.settings.IsOn("snapshots") || n.unsavedBytes < max(1, n.settings.Number("snapshot_bytes", 0)) {
		return
	}
	n.unsavedBytes = 0
	end := n.clients.end()
	saved, err := n.journal.CreateSnapshot(end, pointer(n.members), binary.BigEndian.AppendUint32(nil, n.clients.digest))
	check(err)
	n.journal.rewrite()
	n.out.Begin("sync_names").End()
	n.tellSnapshot("snapshot", saved).Text("event", "saved").End()
	n.out.Begin("cleaned").Number("start", end).End()
	// As in etcd, some entries stay in memory for followers that are a little behind.
	if first, _ := n.journal.FirstIndex(); end >= first+n.settings.Number("entries_kept", 0) {
		check(n.journal.Compact(end - n.settings.Number("entries_kept", 0)))
	}
}

// install replaces the state machine by a snapshot of the leader, which the journal has stored.
func (n *node) install(received snapshot) {
	n.tellSnapshot("snapshot", received).Text("event", "installed").End()
	n.clients.failAppends("a snapshot hides whether the record is committed")
	n.restore(received)
}

// restore gives the state machine the state of a snapshot, which may be empty.
func (n *node) restore(from snapshot) {
	_, n.members, _ = n.journal.InitialState()
	if !raft.IsEmptySnap(from) {
		n.clients.restore(get(from.Metadata.Index), binary.BigEndian.Uint32(from.Data))
		n.unsavedBytes = 0
		n.tellSnapshot("restored", from).End()
	}
	n.tellMembers()
}

func (n *node) tellSnapshot(kind string, of snapshot) *output {
	return n.out.Begin(kind).Number("end", get(of.Metadata.Index)).Number("epoch", get(of.Metadata.Term))
}
