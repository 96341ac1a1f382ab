package main

import "go.etcd.io/raft/v3"

// storage is the journal as the core sees it. Settings give it the habits of the stores of etcd and CockroachDB.
type storage struct {
	*journal
	node *node
	// A node that begins outside the cluster has no members until it applies the first entry or a snapshot.
	beginsOutside bool
	// The index up to which the log is about to be compacted.
	compactTo uint64
	// Whether the last request for a snapshot was refused.
	isPreparing bool
}

func (s *storage) InitialState() (hardState, confState, error) {
	if s.beginsOutside {
		return s.MemoryStorage.InitialState()
	}
	return s.journal.InitialState()
}

// Entries returns fewer entries than it may with short_reads, like a store that counts their size in another way.
func (s *storage) Entries(first, end, bytesMax uint64) ([]entry, error) {
	s.maybeCompactBefore(first)
	if s.node.settings.IsOn("short_reads") && s.node.draws(lateOneIn) {
		end -= (end - first) / 2
	}
	return s.journal.Entries(first, end, bytesMax)
}

func (s *storage) Term(index uint64) (uint64, error) {
	s.maybeCompactBefore(index + 1)
	return s.journal.Term(index)
}

// Snapshot is made from the state machine with snapshot_on_demand, and is then sometimes not ready at the first request.
func (s *storage) Snapshot() (none snapshot, err error) {
	if !s.node.settings.IsOn("snapshot_on_demand") {
		return s.journal.Snapshot()
	}
	if s.isPreparing = !s.isPreparing && s.node.draws(lateOneIn); s.isPreparing {
		return none, raft.ErrSnapshotTemporarilyUnavailable
	}
	return s.node.presentSnapshot(), nil
}

// maybeCompactBefore acts like etcd, which compacts on another goroutine: the core gets ErrCompacted for an entry that FirstIndex
// has just promised.
func (s *storage) maybeCompactBefore(read uint64) {
	if read <= s.compactTo && s.node.draws(2) {
		s.compact()
	}
}

func (s *storage) compact() {
	// A snapshot of the leader may have come first.
	if first, _ := s.FirstIndex(); s.compactTo >= first {
		check(s.Compact(s.compactTo))
	}
	s.compactTo = 0
}
