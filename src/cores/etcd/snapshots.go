package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// maybeSnapshot saves the state machine if that is due, and compacts the log.
func (n *node) maybeSnapshot() {
	if !n.settings.IsOn("snapshots") || n.unsavedBytes < max(1, n.settings.Number("snapshot_bytes", 0)) {
		return
	}
	n.unsavedBytes = 0
	end := n.clients.end()
	saved, err := n.journal.CreateSnapshot(end, pointer(n.members), n.state())
	check(err)
	n.journal.rewrite()
	n.out.Begin("sync_names").End()
	n.tellSnapshot("snapshot", saved).Text("event", "saved").End()
	n.out.Begin("cleaned").Number("start", end).End()
	// As in etcd, some entries stay in memory for followers that are a little behind.
	n.storage.compactTo = end - min(end, n.settings.Number("entries_kept", 0))
	if !n.settings.IsOn("late_compaction") {
		n.storage.compact()
	}
}

// state is the content of a snapshot: the digest of all values.
func (n *node) state() []byte { return binary.BigEndian.AppendUint32(nil, n.clients.digest) }

// presentSnapshot has all applied entries, and is not saved.
func (n *node) presentSnapshot() snapshot {
	term, err := n.journal.Term(n.clients.end())
	check(err)
	metadata := &pb.SnapshotMetadata{ConfState: n.members, Index: set(n.clients.end()), Term: set(term)}
	return pass(&pb.Snapshot{Data: n.state(), Metadata: pass(metadata)})
}

// install replaces the state machine by a snapshot of the leader, which the journal has stored.
func (n *node) install(received snapshot) {
	n.tellSnapshot("snapshot", received).Text("event", "installed").End()
	n.clients.failAppends("a snapshot hides whether the record is committed")
	n.restore(received)
}

// restore gives the state machine the state of a snapshot, which may be empty.
func (n *node) restore(from snapshot) {
	_, n.members, _ = n.storage.InitialState()
	if !raft.IsEmptySnap(from) {
		n.clients.restore(get(from.Metadata.Index), binary.BigEndian.Uint32(from.Data))
		n.unsavedBytes = 0
		n.tellSnapshot("restored", from).End()
	}
	// The library has restored its voters by itself, and the judge compares those with the log.
	voters := n.core.Status().Config.Voters
	n.tellMembers(membersOf(voters[0].Slice(), voters[1].Slice()))
}

func (n *node) tellSnapshot(kind string, of snapshot) *output {
	return n.out.Begin(kind).Number("end", get(of.Metadata.Index)).Number("epoch", get(of.Metadata.Term))
}
